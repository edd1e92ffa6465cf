//! A watch of nodes against a model of the API server's watch cache: when does a gap begin, and when does it end?

use std::sync::{Arc, Mutex};

use drainplan_model::cluster::ObjectEvent;
use futures::{TryStreamExt as _, stream};
use http::{Request, Response};
use http_body_util::StreamBody;
use hyper::body::{Bytes, Frame};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tower::service_fn;

use super::requests::parameter;
use super::*;

/// More objects than are listed again after each failure.
const MANY: usize = 501;
/// How long the server needs for each event that it replays.
const REPLAY: Duration = Duration::from_millis(300);

#[derive(Default)]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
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
    /// How long the headers of each response take.
    answer_takes: Duration,
    /// Whether a watch can begin with a list, which is empty.
    streams_lists: bool,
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
        if self.streams_lists && parameter(uri, "sendInitialEvents") == Some(true) {
            let mut end = node("", self.newest);
            end["metadata"]["annotations"] = json!({"k8s.io/initial-events-end": "true"});
            return (
                200,
                vec![(Duration::ZERO, event("BOOKMARK", end)), (Duration::from_mins(10), String::new())],
            );
        }
        let from = match parameter::<u64>(uri, "resourceVersion") {
            Some(from) if !self.refuses_watches => from,
            _ => return (403, vec![(Duration::ZERO, failure(403).to_string())]),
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
        let mut setup = Self::start(Server { nodes, newest: 10, ..Server::default() }, command);
        assert_eq!(setup.during(1).await, ["list"]);
        setup
    }

    fn start(server: Server, command: Option<Reach>) -> Self {
        let server = Arc::new(Mutex::new(server));
        let shared = Arc::clone(&server);
        let service = service_fn(move |request: Request<kube::client::Body>| {
            let mut server = shared.lock().unwrap();
            let ((code, parts), closed) = (server.respond(request.uri()), server.closed.clone());
            let start = Instant::now() + server.answer_takes;
            let body = stream::iter(parts).then(move |(at, part)| {
                closed.clone().run_until_cancelled_owned(sleep_until(start + at)).map(|sent| match sent {
                    Some(()) => Ok(Frame::data(Bytes::from(part))),
                    None => Err(std::io::Error::from(std::io::ErrorKind::UnexpectedEof)),
                })
            });
            // The end of a response has no data.
            let body = body.try_filter(|frame| {
                std::future::ready(frame.data_ref().is_some_and(|data| !data.is_empty()))
            });
            let response = Response::builder().status(code).body(StreamBody::new(body.boxed()));
            sleep_until(start).map(|()| response)
        });
        let (sender, observations) = mpsc::channel(QUEUE);
        let (client, metrics) = (&Client::new(service, ""), &Metrics::new());
        let (health, mut tasks) = (Health::new(Duration::MAX, ["Node"]), BackgroundTasks::default());
        let etcd_restores = watch::channel(0).1;
        Watches { client, sender, metrics, health: &health, etcd_restores, tasks: &mut tasks, command }
            .watch::<kinds::Node>();
        Self { server, observations, health, _tasks: tasks }
    }

    /// Asserts that decisions are possible for three minutes, and that a change arrives after that.
    async fn stays_current(&mut self) {
        for second in 0..180 {
            assert_eq!((self.during(1).await, self.health.stale_view()), (vec![], None), "after {second} s");
        }
        self.server().change();
        assert_eq!((self.during(45).await, self.health.take_outage()), (vec!["change"], None));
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

/// The times of slow answers.
const SLOW: [Duration; 3] = [Duration::from_secs(5), Duration::from_secs(10), Duration::from_secs(14)];

#[tokio::test(start_paused = true)]
async fn a_server_that_is_slow_from_the_start_causes_no_gap() {
    for answer_takes in SLOW {
        for streams_lists in [false, true] {
            let server = Server { newest: 10, answer_takes, streams_lists, ..Server::default() };
            let mut setup = Setup::start(server, None);
            assert_eq!(setup.during(2 * answer_takes.as_secs() + 1).await, ["list"]);
            setup.stays_current().await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_server_that_becomes_slow_causes_no_gap() {
    for answer_takes in SLOW {
        let mut setup = Setup::new(MANY, None).await;
        setup.server().answer_takes = answer_takes;
        setup.stays_current().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_gap_on_a_slow_server_ends_after_the_missed_changes() {
    for answer_takes in SLOW {
        let mut setup = Setup::new(MANY, None).await;
        setup.server().answer_takes = answer_takes;
        setup.server().break_and_change();
        assert_eq!(setup.during(120).await, ["interrupted", "change", "change", "caught up"]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_renewal_without_an_answer_is_a_gap() {
    let mut setup = Setup::new(MANY, None).await;
    setup.server().answer_takes = Duration::from_hours(1);
    assert_eq!(setup.during(30).await, ["interrupted"]);
}

#[tokio::test(start_paused = true)]
async fn tells_a_slow_server_from_a_gateway_that_holds_back_events() {
    for answer_takes in SLOW.into_iter().chain([Duration::ZERO]) {
        for holds_back in [false, true] {
            // The user may watch nodes, and nothing else.
            let server = service_fn(move |request: Request<kube::client::Body>| async move {
                let length = if holds_back { parameter(request.uri(), "timeoutSeconds") } else { None };
                let (code, body, held) = if request.uri().path().ends_with("/nodes") {
                    (200, json!({"type": "ADDED", "object": node("a", 1)}), length.unwrap_or(0))
                } else {
                    (403, json!({"kind": "Status", "status": "Failure", "code": 403}), 0)
                };
                sleep(answer_takes + Duration::from_secs(held)).await;
                Response::builder()
                    .status(code)
                    .body(kube::client::Body::from(format!("{body}\n").into_bytes()))
            });
            let reach = Box::pin(Reach::of(&Client::new(server, ""), &["a".to_owned()])).await;
            assert_eq!(
                (reach.is_held_back, reach.only_pods_of.is_some()),
                (holds_back, true),
                "{answer_takes:?}"
            );
        }
    }
}
