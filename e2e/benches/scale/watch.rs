//! The watches of the benchmark itself.

use std::fmt::Debug;
use std::future::ready;

use futures::{Stream, StreamExt as _};
use kube::runtime::watcher::{Config, Error, Event, watcher};
use kube::{Api, Resource};
use serde::de::DeserializeOwned;

/// Watches objects, and lists them again if the watch has expired. A list of a large cluster can take so long that it expires at once.
pub fn events<K>(api: Api<K>, config: Config) -> impl Stream<Item = Result<Event<K>, Error>>
where
    K: Resource + Clone + DeserializeOwned + Debug + Send + 'static,
{
    watcher(api, config)
        .filter(|event| ready(!matches!(event, Err(Error::WatchError(status)) if status.code == 410)))
}
