//! Records every event of a watch, and waits for conditions on the record.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use futures::StreamExt as _;
use kube::api::{ListParams, WatchEvent, WatchParams};
use kube::core::Status;
use kube::{Api, Resource, ResourceExt as _};
use serde::de::DeserializeOwned;
use tokio::sync::watch;
use tokio::task::AbortHandle;
use tokio::time::{Instant, timeout_at};

/// Timeout for everything that a test merely waits for. It ends a test that has failed, and no busy machine reaches it.
pub const TIMEOUT: Duration = Duration::from_mins(5);
/// How often a request is repeated while the server says that it is not ready for it.
const NOT_READY_RETRY: Duration = Duration::from_millis(200);

/// Result of a check of a record.
pub enum Check<T> {
    /// The condition is met.
    Found(T),
    /// The condition is not met yet. Describes the present state.
    NotYet(String),
    /// The condition cannot be met any more, with the reason.
    Never(String),
}

/// All events of a watch so far.
pub struct Record<K> {
    /// Every event, in order. The first ones are the objects of the initial list.
    pub events: Vec<Seen<K>>,
    /// The present objects, by namespace and name.
    pub now: BTreeMap<String, Arc<K>>,
    /// Why the watch has failed, if it has.
    broken: Option<String>,
}

/// One event.
pub struct Seen<K> {
    /// Whether the object was deleted.
    pub deleted: bool,
    pub object: Arc<K>,
}

impl<K: Resource<DynamicType = ()>> Record<K> {
    fn apply(&mut self, object: K, deleted: bool) {
        let object = Arc::new(object);
        if deleted {
            self.now.remove(&key(&*object));
        } else {
            self.now.insert(key(&*object), Arc::clone(&object));
        }
        self.events.push(Seen { deleted, object });
    }

    /// Calls `look` with all objects as they were after each event since the initial list.
    pub fn replay(&self, listed: usize, mut look: impl FnMut(&BTreeMap<String, Arc<K>>, &Seen<K>)) {
        let mut objects = BTreeMap::new();
        for (index, seen) in self.events.iter().enumerate() {
            if seen.deleted {
                objects.remove(&key(&*seen.object));
            } else {
                objects.insert(key(&*seen.object), Arc::clone(&seen.object));
            }
            if index + 1 >= listed {
                look(&objects, seen);
            }
        }
    }
}

fn key<K: Resource<DynamicType = ()>>(object: &K) -> String {
    match object.namespace() {
        Some(namespace) => format!("{namespace}/{}", object.name_any()),
        None => object.name_any(),
    }
}

/// A watch that records until it is dropped.
pub struct Recorder<K> {
    record: Arc<Mutex<Record<K>>>,
    changed: watch::Receiver<()>,
    task: AbortHandle,
    listed: usize,
}

impl<K> Drop for Recorder<K> {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl<K> Recorder<K>
where
    K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned + Send + Sync + 'static,
{
    /// Lists the objects, and records every event after that list.
    pub async fn start(api: Api<K>, fields: Option<&str>) -> Result<Self> {
        let list_params =
            ListParams { field_selector: fields.map(ToOwned::to_owned), ..ListParams::default() };
        let deadline = Instant::now() + TIMEOUT;
        let list = loop {
            match api.list(&list_params).await {
                Err(kube::Error::Api(status)) if is_not_ready(&status) && Instant::now() < deadline => {
                    tokio::time::sleep(NOT_READY_RETRY).await;
                }
                list => break list.with_context(|| format!("cannot list {}", kind::<K>()))?,
            }
        };
        let version = list.metadata.resource_version.clone().unwrap_or_default();
        let mut record = Record { events: Vec::new(), now: BTreeMap::new(), broken: None };
        for object in list.items {
            record.apply(object, false);
        }
        let listed = record.events.len();
        let record = Arc::new(Mutex::new(record));
        let (tell, changed) = watch::channel(());
        let params = WatchParams { field_selector: fields.map(ToOwned::to_owned), ..WatchParams::default() };
        let task = tokio::spawn(follow(api, params, version, Arc::clone(&record), tell)).abort_handle();
        Ok(Self { record, changed, task, listed })
    }

    /// Reads the record so far.
    pub fn with<T>(&self, look: impl FnOnce(&Record<K>) -> T) -> T {
        look(&self.record.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns the number of events that come from the initial list.
    pub fn listed(&self) -> usize {
        self.listed
    }

    /// Returns a channel that changes with every event.
    pub fn changes(&self) -> watch::Receiver<()> {
        self.changed.clone()
    }

    /// Waits until `look` returns Found. Calls it after every event.
    pub async fn until<T>(
        &self,
        what: &str,
        within: Duration,
        mut look: impl FnMut(&Record<K>) -> Check<T>,
    ) -> Result<T> {
        let deadline = Instant::now() + within;
        let mut changed = self.changed.clone();
        loop {
            changed.borrow_and_update();
            let (sight, broken) = self.with(|record| (look(record), record.broken.clone()));
            let last = match sight {
                Check::Found(found) => return Ok(found),
                Check::Never(why) => bail!("{what}: {why}"),
                Check::NotYet(last) => last,
            };
            if let Some(broken) = broken {
                bail!("{what}: the watch of {} has ended: {broken}; seen last: {last}", kind::<K>());
            }
            match timeout_at(deadline, changed.changed()).await {
                Ok(_) => {}
                Err(_) => bail!("{what}: not within {} s; seen last: {last}", within.as_secs()),
            }
        }
    }
}

/// Whether the server is filling its cache, as after a change of a CRD. It then refuses lists and watches.
fn is_not_ready(status: &Status) -> bool {
    status.code == 429
}

fn kind<K: Resource<DynamicType = ()>>() -> String {
    K::plural(&()).into_owned()
}

async fn follow<K>(
    api: Api<K>,
    params: WatchParams,
    mut version: String,
    record: Arc<Mutex<Record<K>>>,
    tell: watch::Sender<()>,
) where
    K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned + Send + Sync + 'static,
{
    let deadline = Instant::now() + TIMEOUT;
    let is_repeated = |status: &Status| is_not_ready(status) && Instant::now() < deadline;
    let broken = loop {
        // The server ends each watch after a while. The next one starts at the last version, so that no event is
        // missed.
        let stream = match api.watch(&params, &version).await {
            Ok(stream) => stream,
            Err(kube::Error::Api(status)) if is_repeated(&status) => {
                tokio::time::sleep(NOT_READY_RETRY).await;
                continue;
            }
            Err(error) => break error.to_string(),
        };
        let mut stream = std::pin::pin!(stream);
        let mut failed = None;
        while let Some(event) = stream.next().await {
            let (object, deleted) = match event {
                Ok(WatchEvent::Added(object) | WatchEvent::Modified(object)) => (object, false),
                Ok(WatchEvent::Deleted(object)) => (object, true),
                Ok(WatchEvent::Bookmark(bookmark)) => {
                    version = bookmark.metadata.resource_version;
                    continue;
                }
                Ok(WatchEvent::Error(status)) | Err(kube::Error::Api(status)) if is_repeated(&status) => {
                    tokio::time::sleep(NOT_READY_RETRY).await;
                    break;
                }
                Ok(WatchEvent::Error(status)) => {
                    failed = Some(status.to_string());
                    break;
                }
                Err(error) => {
                    failed = Some(error.to_string());
                    break;
                }
            };
            version = object.resource_version().unwrap_or(version);
            record.lock().unwrap_or_else(PoisonError::into_inner).apply(object, deleted);
            tell.send_replace(());
        }
        if let Some(failed) = failed {
            break failed;
        }
    };
    record.lock().unwrap_or_else(PoisonError::into_inner).broken = Some(broken);
    tell.send_replace(());
}
