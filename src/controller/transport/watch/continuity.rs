//! Whether a watch has missed changes, and the proof that it has caught up.
//!
//! A gap begins when a watch fails, or when nothing was heard of it for too long. An accepted request does not end the gap: a
//! restarted API server answers 200, and sends its 410 as the first event. An event does not end it either, because more old
//! ones may follow. There are two proofs:
//!
//! - **A list** that was requested after the failure.
//! - **A resourceVersion** that was the newest one after the failure, once the watch has reached it. `kube` keeps bookmarks to
//!   itself, but each request of a watch names the version that the one before has reached.
//!
//! A slow renewal is no gap: the watch continues from its version, so its changes are only as late as every other answer.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::{Stream, StreamExt as _, stream};
use http::{Request, Response, Uri};
use http_body_util::{BodyStream, StreamBody};
use hyper::body::{Bytes, Frame};
use kube::Client;
use kube::api::ListParams;
use kube::client::Body;
use kube::core::{ListMeta, Status};
use serde::Deserialize;
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout};
use tower::service_fn;

use super::requests::{WATCH_SECONDS, parameter, with_parameter};
use crate::controller::process::health::Health;
use crate::controller::transport::observation::Observation;

/// How late the API server may end a watch.
const LATENESS: Duration = Duration::from_secs(4);
/// A watch that began with a list is renewed after this time without an event. Even a slow answer then comes before the view is
/// too old for decisions.
const IDLE_AFTER_LIST: Duration = Duration::from_secs(10);
/// The length of a watch that catches up. The API server sends a bookmark 2 s before the end, and none on a shorter watch.
const CATCH_UP_SECONDS: u32 = 3;
/// After so many of these watches without any progress, a list has to do. A busy API server may miss one bookmark. Before
/// Kubernetes 1.31 the bookmarks for a kind without changes can be minutes behind.
const MAX_IDLE_STEPS: u32 = 2;
/// After a longer list, the watch also has to catch up with the changes during that list.
const QUICK_LIST: Duration = Duration::from_secs(1);

/// Follows the watch of one kind, and reports its gaps to the main loop. Clones share the state.
#[derive(Clone)]
pub struct Continuity {
    kind: &'static str,
    sender: mpsc::Sender<Observation>,
    health: Health,
    state: Arc<Mutex<State>>,
}

struct State {
    phase: Phase,
    /// Whether the main loop waits for a proof.
    has_gap: bool,
    /// Whether the last list was the beginning of a watch.
    is_list_streamed: bool,
    /// When the API server last sent something.
    heard: Instant,
    /// How long the present watch may be silent.
    max_silence: Duration,
}

#[derive(Clone, Copy)]
enum Phase {
    /// Changes may be missing, and nothing has been done about it yet.
    Failed,
    /// A list is complete, and its observation period has not begun.
    Listed { began: Instant },
    /// A short watch runs from one version, and should reach the newest one.
    CatchingUp { from: u64, newest: u64, idle_steps: u32, follows_list: bool },
    /// Changes arrive when they happen.
    Current,
}

impl State {
    fn is_overdue(&self) -> bool {
        matches!(self.phase, Phase::Current) && self.heard.elapsed() > self.max_silence
    }
}

impl Continuity {
    pub fn new(kind: &'static str, sender: mpsc::Sender<Observation>, health: Health) -> Self {
        let heard = Instant::now();
        let max_silence = IDLE_AFTER_LIST + LATENESS;
        let state =
            State { phase: Phase::Failed, has_gap: false, is_list_streamed: false, heard, max_silence };
        Self { kind, sender, health, state: Arc::new(Mutex::new(state)) }
    }

    /// Begins a gap. The main loop makes no decision until it ends.
    pub async fn interrupt(&self) {
        let had_gap = {
            let mut state = self.state();
            state.phase = Phase::Failed;
            std::mem::replace(&mut state.has_gap, true)
        };
        if !had_gap {
            self.send(Observation::WatchInterrupted(self.kind)).await;
        }
    }

    /// Takes in that a list was passed on to the main loop.
    pub async fn listed(&self, began: Instant) {
        let is_streamed = self.state().is_list_streamed;
        if is_streamed {
            self.state().max_silence = IDLE_AFTER_LIST + LATENESS;
            self.confirm().await;
        } else {
            let mut state = self.state();
            state.phase = Phase::Listed { began };
            if !state.has_gap {
                self.report_received();
            }
        }
    }

    /// Whether there was a list since the last watch that worked, and no failure after it.
    pub fn follows_list(&self) -> bool {
        matches!(self.state().phase, Phase::Listed { .. } | Phase::CatchingUp { follows_list: true, .. })
    }

    /// Reports that the view is current, and ends a gap.
    pub async fn confirm(&self) {
        let had_gap = {
            let mut state = self.state();
            state.phase = Phase::Current;
            state.heard = Instant::now();
            std::mem::take(&mut state.has_gap)
        };
        self.report_received();
        if had_gap {
            self.send(Observation::WatchCaughtUp(self.kind)).await;
        }
    }

    /// Returns the client for the lists and watches of this kind.
    pub fn client(&self, client: Client) -> Client {
        let continuity = self.clone();
        let service = service_fn(move |request: Request<Body>| {
            let continuity = continuity.clone();
            let client = client.clone();
            async move {
                let is_watch = parameter(request.uri(), "watch") == Some(true);
                let is_list = !is_watch || parameter(request.uri(), "sendInitialEvents") == Some(true);
                let response = if is_list {
                    continuity.state().is_list_streamed = is_watch;
                    client.send(request).await?
                } else {
                    continuity.resume(&client, request).await?
                };
                let is_followed = is_watch && response.status().is_success();
                Ok::<_, kube::Error>(response.map(|body| {
                    StreamBody::new(if is_followed {
                        continuity.follow(body, is_list).boxed()
                    } else {
                        BodyStream::new(body).boxed()
                    })
                }))
            }
        });
        Client::new(service, "")
    }

    /// Sends the request of a watch that continues from a version.
    async fn resume(&self, client: &Client, request: Request<Body>) -> kube::Result<Response<Body>> {
        let (phase, has_gap, is_overdue) = {
            let state = self.state();
            (state.phase, state.has_gap, state.is_overdue())
        };
        let uri = request.uri().clone();
        let seconds = parameter(&uri, "timeoutSeconds").unwrap_or(WATCH_SECONDS);
        let response = match phase {
            Phase::Current if is_overdue => return Err(overdue()),
            Phase::Current => client.send(request).await?,
            // `kube` does not report a connection that was closed in the middle of a response.
            Phase::Failed if !has_gap => return Err(kube::Error::Service("the connection broke".into())),
            Phase::Listed { began } if !has_gap || began.elapsed() <= QUICK_LIST => {
                client.send(request).await?
            }
            _ => match self.catch_up(client, &uri, phase).await? {
                None => client.send(request).await?,
                Some(phase) => {
                    self.state().phase = phase;
                    return client.send(with_parameter(request, "timeoutSeconds", CATCH_UP_SECONDS)?).await;
                }
            },
        };
        if response.status().is_success() {
            self.state().max_silence = Duration::from_secs(seconds.into()) + LATENESS;
            self.confirm().await;
        }
        Ok(response)
    }

    /// Returns how a watch has to catch up, or `None` when it has. Fails with 410 when only a list can prove that.
    async fn catch_up(&self, client: &Client, uri: &Uri, phase: Phase) -> kube::Result<Option<Phase>> {
        let from = parameter::<u64>(uri, "resourceVersion");
        let follows_list = self.follows_list();
        let (newest, idle_steps) = match phase {
            Phase::CatchingUp { newest, .. } if from >= Some(newest) => return Ok(None),
            Phase::CatchingUp { from: before, newest, idle_steps, .. } => {
                (Some(newest), if from == Some(before) { idle_steps + 1 } else { 0 })
            }
            _ => (newest_version(client, uri.path()).await?, 0),
        };
        match from.zip(newest) {
            Some((from, newest)) if from == newest => Ok(None),
            Some((from, newest)) if from < newest && idle_steps < MAX_IDLE_STEPS => {
                Ok(Some(Phase::CatchingUp { from, newest, idle_steps, follows_list }))
            }
            _ if follows_list => Ok(None),
            // Also after a restore of etcd, when the newest version is the lower one.
            _ => {
                let status =
                    Status::failure("the watch does not reach the newest resourceVersion", "Expired");
                Err(kube::Error::Api(status.with_code(410).boxed()))
            }
        }
    }

    /// Passes on the response to a watch. Its end is a sign of life too, and may be the only one.
    fn follow(self, body: Body, begins_with_list: bool) -> impl Stream<Item = kube::Result<Frame<Bytes>>> {
        let frames =
            stream::unfold((self, BodyStream::new(body).fuse()), move |(continuity, mut body)| async move {
                let frame = loop {
                    match timeout(IDLE_AFTER_LIST, body.next()).await {
                        Ok(frame) => break continuity.take_in(frame.transpose()).transpose()?,
                        Err(_) if begins_with_list && matches!(continuity.state().phase, Phase::Current) => {
                            return None;
                        }
                        Err(_) => {}
                    }
                };
                Some((frame, (continuity, body)))
            });
        frames.fuse()
    }

    /// Takes in a part of the response to a watch. One that comes too late is old, for example after the process was frozen.
    fn take_in<T>(&self, frame: kube::Result<T>) -> kube::Result<T> {
        let mut state = self.state();
        let frame = if state.is_overdue() { Err(overdue()) } else { frame };
        if frame.is_err() {
            state.phase = Phase::Failed;
        } else if matches!(state.phase, Phase::Current) {
            state.heard = Instant::now();
            self.report_received();
        }
        frame
    }

    fn report_received(&self) {
        if let Some(time) = self.health.watch_received(self.kind) {
            tracing::info!(kind = self.kind, "the watch is in sync again after {time:.1?}");
        }
    }

    async fn send(&self, observation: Observation) {
        // Without a receiver the main loop has ended, and the watch ends with its next event.
        let _ = self.sender.send(observation).await;
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn overdue() -> kube::Error {
    kube::Error::Service("the watch was silent for too long".into())
}

/// Returns the newest resourceVersion of a kind, if that is a number. A list without a version is as new as etcd.
async fn newest_version(client: &Client, path: &str) -> kube::Result<Option<u64>> {
    #[derive(Deserialize)]
    struct List {
        metadata: ListMeta,
    }
    let request = kube::core::Request::new(path).list_metadata(&ListParams::default().limit(1));
    let list: List = client.request(request.map_err(kube::Error::BuildRequest)?).await?;
    Ok(list.metadata.resource_version.and_then(|version| version.parse().ok()))
}
