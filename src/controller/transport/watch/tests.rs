//! A watch of nodes against a model of the API server's watch cache: when does a gap begin, and when does it end?

use std::sync::{Arc, Mutex};

use futures::stream;
use http::{Request, Response};
use http_body_util::StreamBody;
use hyper::body::{Bytes, Frame};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tower::service_fn;

use super::requests::parameter;
use super::*;
use crate::cluster::ObjectEvent;

/// More objects than are listed again after each failure.
const MANY: usize = 501;
/// How long the server needs for each event that it replays.
const REPLAY: Duration = Duration::from_millis(300);

#[derive(Default)]
struct Server {
    nodes: usize,
    /// The version of etcd.
    newest: u64,
    /// A watch from an older version gets a 410.
    oldest: u64,
    /// The versions of the changes.
    changes: Vec<u64>,
    has_no_bookmarks: bool,
    garbles_changes: bool,
    list_takes: Duration,
    /// How long after its last event a watch ends, in place of its timeout.
    hangs_for: Option<Duration>,
    refuses_watches: bool,
    /// Closes the present connections in the middle of their responses.
    closed: CancellationToken,
    requests: usize,
}

fn node(name: &str, version: u64) -> Value {
    json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "resourceVersion": version.to_string()}})
}

impl Server {
    /// Returns the code, and the parts of the body with their times. The last one is empty.
    fn respond(&mut self, uri: &http::Uri) -> (u16, Vec<(Duration, String)>) {
        self.requests += 1;
        let failure = |code: u16| json!({"kind": "Status", "status": "Failure", "code": code});
        // The type comes first, as from the API server.
        let event = |kind: &str, object: Value| format!("{{\"type\": \"{kind}\", \"object\": {object}}}\n");
        let modified = if self.garbles_changes { "GARBLED" } else { "MODIFIED" };
        if parameter(uri, "watch") != Some(true) {
            let is_whole = parameter(uri, "limit") != Some(1);
            let (count, takes) = if is_whole { (self.nodes, self.list_takes) } else { (1, Duration::ZERO) };
            let items: Vec<Value> = (0..count).map(|number| node(&number.to_string(), 1)).collect();
            let list = json!({"metadata": {"resourceVersion": self.newest.to_string()}, "items": items});
            // Somebody changes a node during a slow list.
            if !takes.is_zero() {
                self.change();
            }
            return (200, vec![(takes, list.to_string())]);
        }
        let Some(from) = parameter::<u64>(uri, "resourceVersion").filter(|_| !self.refuses_watches) else {
            return (403, vec![(Duration::ZERO, failure(403).to_string())]);
        };
        if from < self.oldest {
            return (200, vec![(REPLAY, event("ERROR", failure(410)))]);
        }
        let missed = self.changes.iter().filter(|version| **version > from).zip(1..);
        let mut parts: Vec<_> =
            missed.map(|(version, turn)| (REPLAY * turn, event(modified, node("0", *version)))).collect();
        let length = Duration::from_secs(parameter(uri, "timeoutSeconds").unwrap());
        if let Some(hangs_for) = self.hangs_for.take() {
            parts.push((hangs_for, String::new()));
            return (200, parts);
        }
        if !self.has_no_bookmarks && self.newest > from {
            parts.push((
                length.saturating_sub(Duration::from_secs(2)),
                event("BOOKMARK", node("", self.newest)),
            ));
        }
        parts.push((length, String::new()));
        (200, parts)
    }

    fn change(&mut self) {
        self.newest += 1;
        self.changes.push(self.newest);
    }

    /// Breaks the connections. Then two nodes change, and an object of another kind.
    fn break_and_change(&mut self) {
        std::mem::take(&mut self.closed).cancel();
        self.change();
        self.change();
        self.newest += 1;
    }
}

struct Setup {
    server: Arc<Mutex<Server>>,
    observations: mpsc::Receiver<Observation>,
    health: Health,
    _tasks: BackgroundTasks,
}

impl Setup {
    /// Starts a watch, and waits for its first list.
    async fn new(nodes: usize, command: Option<Reach>) -> Self {
        let server = Arc::new(Mutex::new(Server { nodes, newest: 10, ..Server::default() }));
        let shared = Arc::clone(&server);
        let service = service_fn(move |request: Request<kube::client::Body>| {
            let mut server = shared.lock().unwrap();
            let ((code, parts), closed) = (server.respond(request.uri()), server.closed.clone());
            let start = Instant::now();
            let body = stream::iter(parts).then(move |(at, part)| {
                closed.clone().run_until_cancelled_owned(sleep_until(start + at)).map(|sent| match sent {
                    Some(()) => Ok(Frame::data(Bytes::from(part))),
                    None => Err(std::io::Error::from(std::io::ErrorKind::UnexpectedEof)),
                })
            });
            std::future::ready(Response::builder().status(code).body(StreamBody::new(body.boxed())))
        });
        let (sender, observations) = mpsc::channel(QUEUE);
        let (client, metrics) = (&Client::new(service, ""), &Metrics::new());
        let (health, mut tasks) = (Health::new(Duration::MAX, ["Node"]), BackgroundTasks::default());
        let etcd_restores = watch::channel(0).1;
        Watches { client, sender, metrics, health: &health, etcd_restores, tasks: &mut tasks, command }
            .watch::<kinds::Node>();
        let mut setup = Self { server, observations, health, _tasks: tasks };
        assert_eq!(setup.during(1).await, ["list"]);
        setup
    }

    fn server(&self) -> std::sync::MutexGuard<'_, Server> {
        self.server.lock().unwrap()
    }

    /// Returns what the main loop learns within so many seconds.
    async fn during(&mut self, seconds: u64) -> Vec<&'static str> {
        let mut learned = Vec::new();
        let learn = async {
            while let Some(observation) = self.observations.recv().await {
                learned.extend(match &observation {
                    Observation::WatchInterrupted(_) => Some("interrupted"),
                    Observation::WatchCaughtUp(_) => Some("caught up"),
                    Observation::Object { event, .. } if matches!(**event, ObjectEvent::Applied(_)) => {
                        Some("change")
                    }
                    _ => observation.completed_list().map(|_| "list"),
                });
            }
        };
        timeout(Duration::from_secs(seconds), learn).await.unwrap_err();
        learned
    }
}

#[tokio::test(start_paused = true)]
async fn a_renewal_is_no_gap_and_costs_one_request() {
    let mut setup = Setup::new(MANY, None).await;
    let before = setup.server().requests;
    assert_eq!(setup.during(150).await, [""; 0]);
    assert_eq!((setup.server().requests - before, setup.health.stale_view()), (10, None));
}

#[tokio::test(start_paused = true)]
async fn many_objects_catch_up_without_a_list() {
    let mut setup = Setup::new(MANY, None).await;
    setup.server().break_and_change();
    assert_eq!(setup.during(4).await, ["interrupted", "change", "change", "caught up"]);
    assert_eq!((setup.during(60).await, setup.health.stale_view()), (vec![], None));
}

#[tokio::test(start_paused = true)]
async fn a_bookmark_after_an_unreadable_event_is_no_proof() {
    let mut setup = Setup::new(MANY, None).await;
    setup.server().break_and_change();
    setup.server().garbles_changes = true;
    assert_eq!(setup.during(4).await, ["interrupted", "list", "caught up"]);
}

#[tokio::test(start_paused = true)]
async fn few_objects_are_listed_again_at_once() {
    let mut setup = Setup::new(MANY - 1, None).await;
    setup.server().break_and_change();
    assert_eq!(setup.during(1).await, ["interrupted", "list", "caught up"]);
}

#[tokio::test(start_paused = true)]
async fn a_watch_that_has_missed_nothing_is_current_at_once() {
    let mut setup = Setup::new(MANY, None).await;
    std::mem::take(&mut setup.server().closed).cancel();
    assert_eq!(setup.during(1).await, ["interrupted", "caught up"]);
}

#[tokio::test(start_paused = true)]
async fn a_watch_that_a_restarted_server_accepts_is_no_proof() {
    let mut setup = Setup::new(MANY, None).await;
    setup.server().break_and_change();
    setup.server().oldest = 13;
    assert_eq!(setup.during(1).await, ["interrupted", "list", "caught up"]);
}

#[tokio::test(start_paused = true)]
async fn catches_up_with_the_changes_during_a_slow_list() {
    let mut setup = Setup::new(MANY, None).await;
    setup.server().break_and_change();
    setup.server().oldest = 13;
    setup.server().list_takes = Duration::from_secs(10);
    assert_eq!(setup.during(14).await, ["interrupted", "list", "change", "caught up"]);
}

#[tokio::test(start_paused = true)]
async fn lists_when_no_bookmark_reaches_the_newest_version() {
    let mut setup = Setup::new(MANY, None).await;
    setup.server().break_and_change();
    setup.server().has_no_bookmarks = true;
    assert_eq!(setup.during(10).await, ["interrupted", "change", "change", "list", "caught up"]);
}

#[tokio::test(start_paused = true)]
async fn lists_when_the_newest_version_is_lower() {
    let mut setup = Setup::new(MANY, None).await;
    std::mem::take(&mut setup.server().closed).cancel();
    setup.server().newest = 5;
    assert_eq!(setup.during(1).await, ["interrupted", "list", "caught up"]);
}

/// Without HTTP/2 pings nothing else notices a dead connection.
#[tokio::test(start_paused = true)]
async fn recovers_from_a_silent_watch_within_30_seconds() {
    let mut setup = Setup::new(MANY, None).await;
    setup.server().hangs_for = Some(Duration::from_hours(1));
    // The next watch, after 14 s, is the silent one.
    sleep(Duration::from_secs(15)).await;
    setup.server().change();
    assert_eq!(setup.during(29).await, ["interrupted", "change", "caught up"]);
}

#[tokio::test(start_paused = true)]
async fn a_command_that_may_not_watch_any_more_waits_for_one_list() {
    let mut setup = Setup::new(MANY, Some(Reach::default())).await;
    setup.server().refuses_watches = true;
    assert_eq!(setup.during(19).await, ["interrupted", "list", "caught up", "list"]);
}
