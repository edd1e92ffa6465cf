//! Watches pods in protobuf, like the components of Kubernetes.
//!
//! Most traffic of a large cluster is for pods, and drainplan reads a sixth of their fields. In protobuf the others are skipped
//! at once, while JSON has to be read to its end. The API server also saves time: it encodes a changed pod once for all
//! watches with the same format. `kube` only reads JSON.

mod fields;
mod message;
#[cfg(test)]
mod properties;
mod response;

use std::time::Duration;

use drainplan_model::cluster::WireObject;
use futures::{Stream, TryStreamExt as _, stream};
use http::header::{ACCEPT, CONTENT_TYPE};
use http::{HeaderValue, Request};
use http_body_util::BodyExt as _;
use kube::api::{ListParams, VersionMatch, WatchParams};
use kube::core::Status;
use kube::runtime::watcher::{Config, Error, Event, InitialListStrategy, Result};
use kube::{Api, Client, Resource};
use response::{Body, Change, List};
use tokio::time::timeout;

const PROTOBUF: HeaderValue = HeaderValue::from_static("application/vnd.kubernetes.protobuf");
/// From this minor version on, the API server sends a list object by object. Older ones encode all of it first, which needs
/// much memory.
const SENDS_LISTS_IN_PARTS: u32 = 33;
/// The length of a watch in seconds, if the configuration has none.
const DEFAULT_TIMEOUT: u32 = 290;
/// How much longer than a watch its connection may be silent.
const LATENESS: Duration = Duration::from_secs(5);

/// Lists and watches pods like [`kube::runtime::watcher()`].
///
/// With `streaming_lists()`, all pods are requested as one list without pages. `sendInitialEvents` would cost the API server
/// three times as much CPU time.
pub fn watcher<K: Resource>(
    pods: Api<K>,
    config: Config,
) -> impl Stream<Item = Result<Event<WireObject>>> + Send + 'static {
    let request = kube::core::Request::new(pods.resource_url());
    let watcher = Watcher { client: pods.into_client(), request, config };
    stream::unfold((watcher, StreamState::Unknown), |(watcher, mut state)| async {
        Some((watcher.next(&mut state).await, (watcher, state)))
    })
}

struct Watcher {
    client: Client,
    request: kube::core::Request,
    config: Config,
}

enum StreamState {
    /// The pods have to be listed.
    Unknown,
    Listing(List),
    /// All changes until this version are known.
    Known(String),
    Watching {
        version: String,
        body: Body,
        buffer: Vec<u8>,
    },
}

impl Watcher {
    /// Returns the next event. After an error it goes on where it was, if that is possible.
    async fn next(&self, state: &mut StreamState) -> Result<Event<WireObject>> {
        loop {
            match std::mem::replace(state, StreamState::Unknown) {
                StreamState::Unknown => {
                    *state = StreamState::Listing(self.first_list().await.map_err(Error::InitialListFailed)?);
                    return Ok(Event::Init);
                }
                StreamState::Listing(mut list) => {
                    if let Some(pod) = self.in_time(list.next()).await.map_err(Error::InitialListFailed)? {
                        *state = StreamState::Listing(list);
                        return Ok(Event::InitApply(pod));
                    }
                    let next = list.metadata.continue_.filter(|token| !token.is_empty());
                    if let Some(token) = next {
                        let next = self.list(self.page().continue_token(&token)).await;
                        *state = StreamState::Listing(next.map_err(Error::InitialListFailed)?);
                    } else {
                        let version = list.metadata.resource_version.ok_or(Error::NoResourceVersion)?;
                        *state = StreamState::Known(version);
                        return Ok(Event::InitDone);
                    }
                }
                StreamState::Known(version) => match self.watch(&version).await {
                    Ok(body) => *state = StreamState::Watching { version, body, buffer: Vec::new() },
                    Err(error) => {
                        *state = StreamState::Known(version);
                        return Err(Error::WatchStartFailed(error));
                    }
                },
                StreamState::Watching { version, mut body, mut buffer } => {
                    let change = timeout(self.silence(), response::next_change(&mut body, &mut buffer)).await;
                    let version_of = |pod: &WireObject| pod.resource_version().to_owned();
                    let (version, event) = match change {
                        Ok(Ok(Some(Change::Applied(pod)))) => (version_of(&pod), Some(Event::Apply(pod))),
                        Ok(Ok(Some(Change::Deleted(pod)))) => (version_of(&pod), Some(Event::Delete(pod))),
                        Ok(Ok(Some(Change::Bookmark(pod)))) => (version_of(&pod), None),
                        Ok(Ok(Some(Change::Failed(status)))) => {
                            // Without the version, only a list helps.
                            if status.code != 410 {
                                *state = StreamState::Known(version);
                            }
                            return Err(Error::WatchError(status.boxed()));
                        }
                        Ok(Err(error)) => {
                            *state = StreamState::Known(version);
                            return Err(Error::WatchFailed(kube::Error::ReadEvents(error)));
                        }
                        // The API server ends each watch after some time. A dead connection stays silent.
                        Ok(Ok(None)) | Err(_) => {
                            *state = StreamState::Known(version);
                            continue;
                        }
                    };
                    if version.is_empty() {
                        return Err(Error::NoResourceVersion);
                    }
                    *state = StreamState::Watching { version, body, buffer };
                    if let Some(event) = event {
                        return Ok(event);
                    }
                }
            }
        }
    }

    /// Requests all pods, or the first page of them.
    async fn first_list(&self) -> kube::Result<List> {
        if self.config.initial_list_strategy == InitialListStrategy::ListWatch {
            return self.list(self.page()).await;
        }
        let (server, mut newest) =
            futures::try_join!(self.client.apiserver_version(), self.list(self.params().limit(1)))?;
        // Some providers write 33+.
        let minor = server.minor.trim_end_matches(|letter: char| !letter.is_ascii_digit()).parse::<u32>();
        if !minor.is_ok_and(|minor| minor >= SENDS_LISTS_IN_PARTS) {
            return Err(kube::Error::Service("Kubernetes before 1.33 does not send a list in parts".into()));
        }
        // A list without a version may be read from etcd, which takes long for all pods at once. One that is not older than
        // the present version comes from the API server's memory.
        while self.in_time(newest.next()).await?.is_some() {}
        let version = newest.metadata.resource_version.unwrap_or_default();
        self.list(self.params().at(&version).matching(VersionMatch::NotOlderThan)).await
    }

    fn params(&self) -> ListParams {
        ListParams {
            label_selector: self.config.label_selector.clone(),
            field_selector: self.config.field_selector.clone(),
            ..ListParams::default()
        }
    }

    fn page(&self) -> ListParams {
        ListParams { limit: self.config.page_size, ..self.params() }
    }

    async fn list(&self, params: ListParams) -> kube::Result<List> {
        let body = self.send(self.request.list(&params)).await?;
        self.in_time(List::new(body)).await
    }

    async fn watch(&self, version: &str) -> kube::Result<Body> {
        let params = WatchParams {
            label_selector: self.config.label_selector.clone(),
            field_selector: self.config.field_selector.clone(),
            timeout: self.config.timeout,
            bookmarks: self.config.bookmarks,
            send_initial_events: false,
        };
        self.send(self.request.watch(&params, version)).await
    }

    async fn send(
        &self,
        request: std::result::Result<Request<Vec<u8>>, kube::core::request::Error>,
    ) -> kube::Result<Body> {
        let mut request = request.map_err(kube::Error::BuildRequest)?.map(kube::client::Body::from);
        request.headers_mut().insert(ACCEPT, PROTOBUF);
        let response = self.client.send(request).await?;
        if response.status().is_success() {
            if response
                .headers()
                .get(CONTENT_TYPE)
                .is_none_or(|kind| !kind.as_bytes().starts_with(PROTOBUF.as_bytes()))
            {
                return Err(kube::Error::Api(Status::failure("no protobuf", "").with_code(406).boxed()));
            }
            let body = response.into_body().into_data_stream().map_err(std::io::Error::other);
            return Ok(Box::pin(body.into_async_read()));
        }
        let code = response.status().as_u16();
        let refusal = response::refusal(code, &response.into_body().collect_bytes().await?);
        Err(kube::Error::Api(refusal.boxed()))
    }

    /// How long the API server may send nothing.
    fn silence(&self) -> Duration {
        Duration::from_secs(self.config.timeout.unwrap_or(DEFAULT_TIMEOUT).into()) + LATENESS
    }

    async fn in_time<T>(&self, read: impl Future<Output = std::io::Result<T>>) -> kube::Result<T> {
        let read = timeout(self.silence(), read).await;
        read.unwrap_or_else(|elapsed| Err(elapsed.into())).map_err(kube::Error::ReadEvents)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;
    use std::sync::{Arc, Mutex};

    use drainplan_model::cluster::{Watched, kinds};
    use futures::StreamExt as _;
    use http::Response;
    use tower::service_fn;

    use super::response::tests::{event, field, object};
    use super::*;

    fn pod(name: &str, version: &str) -> Vec<u8> {
        field(1, &[field(1, name.as_bytes()), field(6, version.as_bytes())].concat())
    }

    fn list(version: &str, next: &str, names: &[&str]) -> Vec<u8> {
        let pods: Vec<u8> = names.iter().flat_map(|name| field(2, &pod(name, "1"))).collect();
        let metadata = field(1, &[field(2, version.as_bytes()), field(3, next.as_bytes())].concat());
        object("PodList", &[metadata, pods].concat())
    }

    fn change(kind: &str, name: &str, version: &str) -> Vec<u8> {
        event(kind, &object("Pod", &pod(name, version)))
    }

    fn expired() -> Vec<u8> {
        event("ERROR", &object("Status", &[field(3, b"too old"), vec![6 << 3, 0x9a, 0x03]].concat()))
    }

    /// Runs a watcher until the API server has given all these answers. Returns the queries, and what the watcher says.
    async fn run(config: Config, answers: Vec<(u16, Vec<u8>)>) -> (Vec<String>, Vec<String>) {
        let answers = Mutex::new(VecDeque::from(answers));
        let queries = Arc::new(Mutex::new(Vec::new()));
        let answers = Arc::new(answers);
        let log = Arc::clone(&queries);
        let server = service_fn(move |request: Request<kube::client::Body>| {
            let answer = answers.lock().unwrap().pop_front();
            let query = request.uri().query().unwrap_or("version").to_owned();
            let log = Arc::clone(&log);
            async move {
                let Some((code, body)) = answer else { return std::future::pending().await };
                log.lock().unwrap().push(query);
                let response = Response::builder()
                    .status(code)
                    .header(CONTENT_TYPE, PROTOBUF)
                    .body(kube::client::Body::from(body));
                response.map_err(|error| error.to_string())
            }
        });
        let pods: Api<Watched<kinds::Pod>> = Api::all(Client::new(server, ""));
        let mut events = std::pin::pin!(watcher(pods, config.timeout(15)));
        let mut said = Vec::new();
        while let Ok(Some(event)) = timeout(Duration::from_mins(1), events.next()).await {
            let name = |pod: &WireObject| pod.name().to_owned();
            said.push(match event {
                Ok(Event::Init) => "begin".to_owned(),
                Ok(Event::InitApply(pod)) => format!("listed {}", name(&pod)),
                Ok(Event::InitDone) => "end".to_owned(),
                Ok(Event::Apply(pod)) => format!("applied {}", name(&pod)),
                Ok(Event::Delete(pod)) => format!("deleted {}", name(&pod)),
                Err(Error::WatchStartFailed(_)) => "no watch".to_owned(),
                Err(Error::WatchError(_)) => "no such version".to_owned(),
                Err(error) => panic!("{error}"),
            });
        }
        let queries = queries.lock().unwrap().clone();
        (queries, said)
    }

    #[tokio::test(start_paused = true)]
    async fn lists_page_by_page_and_watches_from_there() {
        let watched = [change("MODIFIED", "a", "8"), change("BOOKMARK", "", "9")].concat();
        let answers = vec![
            (200, list("7", "p2", &["a"])),
            (200, list("7", "", &["b"])),
            (200, watched),
            (500, b"busy".to_vec()),
            (200, [change("DELETED", "b", "10"), expired()].concat()),
            (200, list("20", "", &[])),
        ];
        let (queries, said) = run(Config::default(), answers).await;
        let watch = |version| {
            format!("&watch=true&timeoutSeconds=15&allowWatchBookmarks=true&resourceVersion={version}")
        };
        let page = "&limit=500".to_owned();
        let expected =
            [page.clone(), format!("{page}&continue=p2"), watch("7"), watch("9"), watch("9"), page.clone()];
        assert_eq!(queries, expected);
        let expected = [
            "begin",
            "listed a",
            "listed b",
            "end",
            "applied a",
            "no watch",
            "deleted b",
            "no such version",
            "begin",
            "end",
        ];
        assert_eq!(said, expected);
    }
}
