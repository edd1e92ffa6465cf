//! Lists the objects of a cluster.

use std::future::ready;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use drainplan_model::cluster::{Cluster, Kind, ObjectEvent, Watched};
use futures::stream::TryReadyChunksError;
use futures::{StreamExt as _, TryStreamExt as _};
use kube::core::{ClusterResourceScope, NamespaceResourceScope};
use kube::runtime::watcher::{Config, Error, Event, InitialListStrategy};
use kube::{Api, Client};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::request_errors;
use crate::cli::args::Scope;
use crate::cli::terminal::output::warn;
use crate::controller::transport::connection::url_path::segment;
use crate::controller::transport::watch::{self, WATCH_SECONDS};

/// The longest silence in a list that is read in one piece. After it the list is read page by page, which takes longer.
const MAX_SILENCE: Duration = Duration::from_secs(15);
/// How many objects are passed on together, if they have all arrived.
const BATCH: usize = 64;
/// How many batches may wait until the cluster takes them in.
const QUEUE: usize = 4;

/// Lists in progress. They are decoded in parallel, and not kept as a whole: all pods may be a gigabyte.
pub struct Lists {
    reader: Reader,
    events: mpsc::Receiver<Vec<ObjectEvent>>,
    tasks: JoinSet<anyhow::Result<()>>,
}

impl Lists {
    /// `server` is the address of the API server, for messages.
    pub fn new(client: Client, server: &str, scope: &Scope) -> Self {
        let (sender, events) = mpsc::channel(QUEUE);
        let reader = Reader { client, server: server.to_owned(), scope: scope.clone(), sender };
        Self { reader, events, tasks: JoinSet::new() }
    }

    /// Starts to list namespaced objects.
    pub fn read<K: Kind<Scope = NamespaceResourceScope>>(&mut self) {
        let reader = self.reader.clone();
        self.tasks.spawn(async move { reader.read::<K>().await });
    }

    /// Starts to list objects without a namespace.
    pub fn read_cluster_scoped<K: Kind<Scope = ClusterResourceScope>>(&mut self) {
        let reader = self.reader.clone();
        self.tasks.spawn(async move { reader.read_cluster_scoped::<K>().await });
    }

    /// Adds the listed objects to the cluster.
    pub async fn add_to(mut self, cluster: &mut Cluster) -> anyhow::Result<()> {
        drop(self.reader);
        loop {
            tokio::select! {
                Some(events) = self.events.recv() => for event in events {
                    drop(cluster.observe(event));
                },
                Some(list) = self.tasks.join_next() => list??,
                else => return Ok(()),
            }
        }
    }
}

/// Lists the objects of one kind.
#[derive(Clone)]
struct Reader {
    client: Client,
    server: String,
    scope: Scope,
    sender: mpsc::Sender<Vec<ObjectEvent>>,
}

impl Reader {
    async fn read<K: Kind<Scope = NamespaceResourceScope>>(&self) -> anyhow::Result<()> {
        let client = self.client();
        let api = match &self.scope {
            Scope::All => Api::all(client),
            Scope::One(namespace) => {
                Api::namespaced(client, segment(namespace).context("cannot read the namespace")?)
            }
        };
        // The API server has all objects in memory. It reads each page after the first one from etcd.
        if self.scope == Scope::All && self.list::<K>(&api, Config::default().streaming_lists()).await.is_ok()
        {
            return Ok(());
        }
        self.pages(&api).await
    }

    /// A user with permissions for one namespace only continues without these objects.
    async fn read_cluster_scoped<K: Kind<Scope = ClusterResourceScope>>(&self) -> anyhow::Result<()> {
        match self.pages(&Api::<Watched<K>>::all(self.client())).await {
            Err(error) if self.scope != Scope::All && request_errors::is_forbidden(&error) => {
                warn(&format!("no permission to list {}; continuing without them", K::KIND.plural()));
                Ok(())
            }
            result => result,
        }
    }

    fn client(&self) -> Client {
        watch::client(&self.client)
    }

    async fn pages<K: Kind>(&self, api: &Api<Watched<K>>) -> anyhow::Result<()> {
        match self.list(api, Config::default()).await {
            // The list has expired between two pages. Read it again in one piece.
            Err(error) if request_errors::has_expired(&error) => {
                self.list(api, Config { page_size: None, ..Config::default() }).await
            }
            result => result,
        }
    }

    /// Reads the list that a watch begins with.
    async fn list<K: Kind>(&self, api: &Api<Watched<K>>, config: Config) -> anyhow::Result<()> {
        let is_in_pages = config.initial_list_strategy == InitialListStrategy::ListWatch;
        let max_silence = if is_in_pages { Duration::MAX } else { MAX_SILENCE };
        let events = watch::watch(api.clone(), config.timeout(WATCH_SECONDS));
        let listed = events.try_take_while(|event| ready(Ok(!matches!(event, Event::InitDone))));
        let mut batches = std::pin::pin!(listed.try_ready_chunks(BATCH));
        let mut has_begun = false;
        while let Some(batch) = timeout(max_silence, batches.next()).await? {
            let events = batch.map_err(|TryReadyChunksError(_, error)| match error {
                Error::InitialListFailed(error) => {
                    request_errors::listing(K::KIND.plural(), &self.server, error)
                }
                error => error.into(),
            })?;
            // A list that has ended early begins again, maybe forever.
            let begins = events.iter().any(|event| matches!(event, Event::Init));
            ensure!(!begins || !std::mem::replace(&mut has_begun, true), "the list has ended early");
            self.send(events.into_iter().map(|event| watch::object_event(K::KIND, event)).collect()).await;
        }
        self.send(vec![ObjectEvent::ListCompleted(K::KIND)]).await;
        Ok(())
    }

    async fn send(&self, events: Vec<ObjectEvent>) {
        // Without a receiver, another list has failed.
        drop(self.sender.send(events).await);
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::{ObjectKind, kinds};
    use http::{Request, Response};
    use kube::client::Body;
    use serde_json::json;
    use tower::service_fn;

    use super::*;

    /// Some proxies cut off watches. Their list would begin again and again.
    #[tokio::test]
    async fn reads_page_by_page_if_a_streamed_list_ends_early() {
        let server = service_fn(|request: Request<Body>| async move {
            let job = |name: &str| json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name, "namespace": "a", "uid": name, "resourceVersion": "7"}});
            let is_streamed = request.uri().query().is_some_and(|query| query.contains("sendInitialEvents"));
            let answer = if is_streamed {
                format!("{}\n", json!({"type": "ADDED", "object": job("first")}))
            } else {
                json!({"apiVersion": "batch/v1", "kind": "JobList", "metadata": {"resourceVersion": "7"}, "items": [job("first"), job("second")]}).to_string()
            };
            Ok::<_, std::convert::Infallible>(Response::new(Body::from(answer.into_bytes())))
        });
        let mut cluster = Cluster::new();
        let mut lists = Lists::new(Client::new(server, ""), "https://10.0.0.1", &Scope::All);
        lists.read::<kinds::Job>();
        timeout(Duration::from_secs(10), lists.add_to(&mut cluster)).await.unwrap().unwrap();
        assert!(cluster.is_listed(ObjectKind::Job) && cluster.job("second").is_some());
    }
}
