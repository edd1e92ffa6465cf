//! What a command can watch. Its user may lack permissions, and a gateway may hold back each response until its end.

use std::future::ready;
use std::time::Duration;

use drainplan_model::cluster::{Watched, WireObject, kinds};
use futures::{FutureExt as _, StreamExt as _, TryStreamExt as _, stream};
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::{ListParams, WatchEvent, WatchParams};
use kube::core::Status;
use kube::runtime::watcher::{Error, Event};
use kube::{Api, Client};
use tokio::time::{sleep, timeout};

use super::forwarder::is_forbidden;
use super::objects::Events;
use crate::controller::transport::call::SLOW_ANSWER;

/// The first event of a watch comes at most this much later than a list, unless something holds it back.
const FIRST_EVENT: Duration = Duration::from_secs(1);
/// The length of that watch. It outlasts the wait for its event, because a gateway would pass the event on at the end.
const PROBE_SECONDS: u32 = 30;
/// How many nodes have their pods listed at the same time.
const MAX_PARALLEL: usize = 8;

/// How to learn of changes.
#[derive(Debug, Clone, Default)]
pub struct Reach {
    /// Events may arrive only when their watch ends, so each watch ends after a second.
    pub is_held_back: bool,
    /// Only the pods of these nodes are read. Without budgets the others do not matter, and without a watch they are too many.
    pub only_pods_of: Option<Vec<String>>,
}

impl Reach {
    /// Asks the API server, for a drain of these nodes.
    pub async fn of(client: &Client, nodes: &[String]) -> Self {
        let Some(node) = nodes.first() else { return Self::default() };
        let watch = |field: &str| WatchParams::default().fields(&format!("{field}={node}"));
        let first_event = async {
            let events = Api::<Node>::all(client.clone())
                .watch(&watch("metadata.name").timeout(PROBE_SECONDS), "0")
                .await?;
            std::pin::pin!(events).try_next().await
        };
        let pod_event = async {
            let events =
                Api::<Pod>::all(client.clone()).watch(&watch("spec.nodeName").timeout(1), "0").await?;
            std::pin::pin!(events).try_next().await
        };
        let are_budgets_forbidden = async {
            let budgets = Api::<PodDisruptionBudget>::all(client.clone());
            let list = timeout(SLOW_ANSWER, budgets.list_metadata(&ListParams::default().limit(1))).await;
            matches!(list, Ok(Err(error)) if is_forbidden(&error))
        }
        .shared();
        let is_held_back = async {
            tokio::select! {
                event = first_event => !matches!(event, Ok(Some(WatchEvent::Added(_)))),
                () = are_budgets_forbidden.clone().then(|_| sleep(FIRST_EVENT)) => true,
            }
        };
        let sees_only_nodes = async {
            are_budgets_forbidden.clone().await
                && match timeout(SLOW_ANSWER, pod_event).await {
                    Ok(Ok(Some(WatchEvent::Error(status)))) => status.code == 403,
                    Ok(Err(error)) => is_forbidden(&error),
                    _ => false,
                }
        };
        let (is_held_back, sees_only_nodes) = tokio::join!(is_held_back, sees_only_nodes);
        Self { is_held_back, only_pods_of: sees_only_nodes.then(|| nodes.to_vec()) }
    }
}

/// Lists the pods of some nodes. Then it fails like a watch that is forbidden, so that the caller lists them again after a pause.
pub fn pods_of(pods: Api<Watched<kinds::Pod>>, nodes: Vec<String>) -> Events<WireObject> {
    let list = move |()| {
        let pods = pods.clone();
        let of_node = move |node: String| {
            let pods = pods.clone();
            async move { pods.list(&ListParams::default().fields(&format!("spec.nodeName={node}"))).await }
        };
        stream::iter(nodes.clone()).map(of_node).buffered(MAX_PARALLEL).try_collect::<Vec<_>>()
    };
    let events = |lists: Result<Vec<kube::api::ObjectList<Watched<kinds::Pod>>>, kube::Error>| match lists {
        Ok(lists) => {
            let pods = lists.into_iter().flatten().map(|pod| Event::InitApply(pod.into_object()));
            let forbidden = Status::failure("pods may not be watched", "Forbidden").with_code(403).boxed();
            let list =
                stream::iter(std::iter::once(Event::Init).chain(pods).chain([Event::InitDone]).map(Ok));
            list.chain(stream::once(ready(Err(Error::WatchStartFailed(kube::Error::Api(forbidden))))))
                .left_stream()
        }
        Err(error) => stream::once(ready(Err(Error::InitialListFailed(error)))).right_stream(),
    };
    stream::repeat(()).then(list).flat_map(events).boxed()
}
