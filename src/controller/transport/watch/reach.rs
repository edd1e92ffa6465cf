//! What a command can watch. Its user may lack permissions, and a gateway may hold back each response until its end.

use std::future::ready;
use std::time::Duration;

use futures::{StreamExt as _, TryStreamExt as _, stream};
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::{ListParams, WatchParams};
use kube::core::Status;
use kube::runtime::watcher::{Error, Event};
use kube::{Api, Client};
use tokio::time::timeout;

use super::forwarder::is_forbidden;
use super::objects::Events;
use crate::cluster::{Watched, WireObject, kinds};

/// The first event of a watch comes at once, unless something holds it back.
const FIRST_EVENT: Duration = Duration::from_secs(1);
/// How long the other questions may take.
const ANSWER: Duration = Duration::from_secs(5);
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
            let events =
                Api::<Node>::all(client.clone()).watch(&watch("metadata.name").timeout(5), "0").await?;
            std::pin::pin!(events).try_next().await
        };
        let pod_event = async {
            let events =
                Api::<Pod>::all(client.clone()).watch(&watch("spec.nodeName").timeout(1), "0").await?;
            std::pin::pin!(events).try_next().await
        };
        let sees_only_nodes = async {
            let budgets = Api::<PodDisruptionBudget>::all(client.clone());
            budgets
                .list_metadata(&ListParams::default().limit(1))
                .await
                .is_err_and(|error| is_forbidden(&error))
                && match pod_event.await {
                    Ok(Some(kube::api::WatchEvent::Error(status))) => status.code == 403,
                    event => event.is_err_and(|error| is_forbidden(&error)),
                }
        };
        let (first_event, sees_only_nodes) =
            tokio::join!(timeout(FIRST_EVENT, first_event), timeout(ANSWER, sees_only_nodes));
        Self {
            is_held_back: !matches!(first_event, Ok(Ok(Some(kube::api::WatchEvent::Added(_))))),
            only_pods_of: (sees_only_nodes == Ok(true)).then(|| nodes.to_vec()),
        }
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
