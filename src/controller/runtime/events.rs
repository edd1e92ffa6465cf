//! Publishes Kubernetes Events, which `kubectl describe` and `kubectl get events` show.
//!
//! Each event is an object of its own. kube's `Recorder` is not used: it merges events with the same reason within six
//! minutes into a series and keeps only the first note. Here the notes differ: they name the budget and the numbers.
//!
//! The API server deletes an event an hour after its last write. An event about a lasting state is therefore renewed: [`Series`].

use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use futures::{FutureExt as _, StreamExt as _};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::ObjectReference;
use k8s_openapi::api::events::v1::Event;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{MicroTime, ObjectMeta};
use kube::api::{Patch, PatchParams, PostParams};
use kube::{Api, Client};
use serde_json::json;
use tokio::sync::mpsc;
use tokio::time::timeout;
use tracing::warn;

use crate::api::visible_line;
use crate::api::words::shorten;
use crate::controller::process::metrics::{EventResult, Metrics};
use crate::controller::transport::call::{CallError, REQUEST_TIMEOUT, with_timeout};
use crate::controller::transport::rate_limit::RateLimit;
use crate::planner::{PlanEvent, Severity};

/// `reportingController` of every event.
const REPORTER: &str = "drainplan.dev/controller";
/// Namespace for events on cluster-scoped objects.
const CLUSTER_NAMESPACE: &str = "default";
/// Maximum length of a note, in bytes.
const NOTE_LIMIT: usize = 1024;
/// The bytes of a name that leave room for the time in the 58 that the server keeps of a `generateName`.
const PREFIX_LIMIT: usize = 42;
/// Maximum length of `reportingInstance`, in bytes.
const INSTANCE_LIMIT: usize = 128;
/// Length of the queue: every node of a large plan may change its phase at once.
const QUEUE: usize = 1024;
/// How many events are sent at once. With slow admission webhooks each takes seconds.
const PARALLEL: usize = 10;
/// How long the process still sends queued events when it shuts down.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(3);

/// Time between two writes of an event that is renewed. It lives for an hour after each, so one write may fail.
pub const RENEWAL: Duration = Duration::from_mins(20);

/// An event and the object that it is about. With the object's uid, `kubectl describe` finds the event.
type Queued = (ObjectReference, PlanEvent);

/// One occurrence of an event that is renewed. All occurrences with one `id` share an event object, and must have the same note.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Series {
    pub id: u64,
    /// The number of this occurrence, from 1.
    pub count: i32,
}

impl Series {
    /// Returns the next occurrence of the event with this identity, which must include its note.
    pub fn next(identity: &impl Hash, last: Option<Self>) -> Self {
        let id = hash(identity);
        let earlier = last.filter(|last| last.id == id).map_or(0, |last| last.count);
        Self { id, count: earlier.saturating_add(1) }
    }
}

/// Returns a hash that is the same in all replicas.
pub fn hash(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Queue of events to publish. Publishing never waits and never fails: events are only for people, the status has
/// everything that counts.
#[derive(Clone)]
pub struct Publisher {
    queue: mpsc::Sender<(Queued, Option<Series>)>,
    metrics: Metrics,
}

/// Sends the queued events to the API server.
pub struct Worker {
    queue: mpsc::Receiver<(Queued, Option<Series>)>,
    sender: Sender,
}

#[derive(Clone)]
struct Sender {
    client: Client,
    instance: Arc<str>,
    metrics: Metrics,
    rate_limit: RateLimit,
}

impl Publisher {
    /// Returns a publisher and its worker. `instance` is the name of this replica.
    #[must_use]
    pub fn new(client: Client, instance: &str, rate_limit: RateLimit, metrics: Metrics) -> (Self, Worker) {
        let (sender, queue) = mpsc::channel(QUEUE);
        let instance = Arc::from(shorten(instance.to_owned(), INSTANCE_LIMIT));
        let worker =
            Worker { queue, sender: Sender { client, instance, metrics: metrics.clone(), rate_limit } };
        (Self { queue: sender, metrics }, worker)
    }

    /// Queues an event about an object. When the queue is full, the event is dropped, logged and counted.
    pub fn publish(&self, regarding: ObjectReference, event: PlanEvent) {
        self.enqueue((regarding, event), None);
    }

    /// Queues the renewal of an event. The event is created if it does not exist.
    pub fn renew(&self, regarding: ObjectReference, event: PlanEvent, series: Series) {
        self.enqueue((regarding, event), Some(series));
    }

    fn enqueue(&self, event: Queued, series: Option<Series>) {
        if let Err(error) = self.queue.try_send((event, series)) {
            self.metrics.event(EventResult::Dropped);
            let (event, _) = error.into_inner();
            warn!("dropped an event, the queue is full or closed: {}", log_line(&event));
        }
    }
}

impl Worker {
    /// Sends events until `stop`, and then the queued ones, for 3 s at most.
    pub async fn run(mut self, stop: impl Future<Output = ()>) {
        let mut sending = FuturesUnordered::new();
        tokio::select! {
            biased;
            () = stop => self.queue.close(),
            () = async { while self.step(&mut sending).await {} } => return,
        }
        let flush = async { while self.step(&mut sending).await {} };
        if timeout(FLUSH_TIMEOUT, flush).await.is_err() {
            let lost = sending.len() + self.queue.len();
            (0..lost).for_each(|_| self.sender.metrics.event(EventResult::Dropped));
            warn!(
                "dropped {lost} events at shutdown: the API server did not accept them within {FLUSH_TIMEOUT:?}"
            );
        }
    }

    /// Waits until an event has been sent, or starts to send the next one. Returns false when the queue is closed and empty.
    async fn step(&mut self, sending: &mut FuturesUnordered<BoxFuture<'static, ()>>) -> bool {
        tokio::select! {
            biased;
            Some(()) = sending.next() => true,
            event = self.queue.recv(), if sending.len() < PARALLEL => match event {
                Some((event, series)) => {
                    sending.push(self.sender.clone().send(event, series).boxed());
                    true
                }
                None => sending.next().await.is_some(),
            },
        }
    }
}

impl Sender {
    async fn send(self, queued: Queued, series: Option<Series>) {
        let namespace = queued.0.namespace.as_deref().unwrap_or(CLUSTER_NAMESPACE);
        let api = Api::<Event>::namespaced(self.client.clone(), namespace);
        let event = event(&queued, namespace, &self.instance, Timestamp::now());
        let sent = match series {
            Some(series) => self.renew(&api, event, series).await,
            None => self.call(api.create(&PostParams::default(), &event)).await,
        };
        match sent {
            Ok(()) => self.metrics.event(EventResult::Published),
            Err(error) => {
                self.metrics.event(EventResult::Failed);
                warn!("cannot publish an event: {error}: {}", log_line(&queued));
            }
        }
    }

    /// Renews an event, which an earlier leader may have created. Without the permission to patch, it is created again once it has expired.
    async fn renew(&self, api: &Api<Event>, mut event: Event, series: Series) -> Result<(), CallError> {
        let name = format!("drainplan-{:016x}", series.id);
        // The API server refuses a series of one.
        let patch = json!({"series": {"count": series.count.max(2), "lastObservedTime": event.event_time}});
        let refusal = match self.call(api.patch(&name, &PatchParams::default(), &Patch::Merge(patch))).await {
            Err(error) if matches!(error.code(), Some(403 | 404)) => error,
            other => return other,
        };
        event.metadata.name = Some(name);
        event.metadata.generate_name = None;
        let created = self.call(api.create(&PostParams::default(), &event)).await;
        created.map_err(|error| if error.code() == Some(409) { refusal } else { error })
    }

    /// Sends a request. The rate limit and the request have one timeout together.
    async fn call(&self, request: impl Future<Output = Result<Event, kube::Error>>) -> Result<(), CallError> {
        let limited = async {
            if !self.rate_limit.wait(1, REQUEST_TIMEOUT).await {
                std::future::pending::<()>().await;
            }
            request.await.map(drop)
        };
        with_timeout(REQUEST_TIMEOUT, Box::pin(limited)).await
    }
}

fn event((regarding, event): &Queued, namespace: &str, instance: &str, now: Timestamp) -> Event {
    Event {
        metadata: ObjectMeta {
            generate_name: Some(generate_name(regarding.name.as_deref().unwrap_or("drainplan"), now)),
            namespace: Some(namespace.to_owned()),
            ..ObjectMeta::default()
        },
        event_time: Some(MicroTime(now)),
        reporting_controller: Some(REPORTER.to_owned()),
        reporting_instance: Some(instance.to_owned()),
        regarding: Some(regarding.clone()),
        type_: Some(event_type(event.severity).to_owned()),
        reason: Some(event.reason.to_owned()),
        action: Some(event.action.to_owned()),
        note: Some(shorten(visible_line(&event.note).into_owned(), NOTE_LIMIT)),
        ..Event::default()
    }
}

const fn event_type(severity: Severity) -> &'static str {
    match severity {
        Severity::Normal => "Normal",
        Severity::Warning => "Warning",
    }
}

/// Returns a `generateName` for an object's name. The server accepts only a valid name with a dash at its end.
///
/// It has the time, because `kubectl describe` leaves events of this API in the order of their names.
fn generate_name(name: &str, now: Timestamp) -> String {
    let start = name.get(..name.floor_char_boundary(PREFIX_LIMIT)).unwrap_or_default();
    format!("{}-{:014x}-", start.trim_end_matches(['.', '-']), now.as_microsecond())
}

fn log_line((regarding, event): &Queued) -> String {
    let kind = regarding.kind.as_deref();
    let name = regarding.name.as_deref();
    let kind = kind.unwrap_or("object");
    let name = name.unwrap_or("without a name");
    format!("{} of {kind} {name}: {}", event.reason, event.note)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::controller::transport::fake::{FakeApi, Mode};
    use crate::planner::Subject;

    fn queued(note: &str) -> Queued {
        let regarding = ObjectReference {
            api_version: Some("drainplan.dev/v1alpha1".to_owned()),
            kind: Some("DrainPlan".to_owned()),
            name: Some("kernel".to_owned()),
            uid: Some("u1".to_owned()),
            ..ObjectReference::default()
        };
        let reason = "TimedOut";
        let action = "Uncordon";
        let note = note.to_owned();
        (regarding, PlanEvent { subject: Subject::Plan, severity: Severity::Warning, reason, action, note })
    }

    fn publish(publisher: &Publisher, note: &str) {
        let (regarding, event) = queued(note);
        publisher.publish(regarding, event);
    }

    fn publisher(client: Client, metrics: &Metrics) -> (Publisher, Worker) {
        Publisher::new(client, "pod-1", RateLimit::default(), metrics.clone())
    }

    fn counted(metrics: &Metrics, result: &str) -> Option<u64> {
        let series = format!("drainplan_events_total{{result=\"{result}\"}}");
        metrics.encode().unwrap().lines().find_map(|line| line.strip_prefix(&series)?.trim().parse().ok())
    }

    #[tokio::test]
    async fn events_on_cluster_scoped_objects_are_in_namespace_default() {
        let api = FakeApi::default();
        let metrics = Metrics::new();
        let (publisher, worker) = publisher(api.client().0, &metrics);
        publish(&publisher, "node-a was uncordoned after 15 min: shop/web allows 0 disruptions");
        publish(&publisher, "node-a was uncordoned after 15 min: shop/db allows 0 disruptions");
        drop(publisher);
        worker.run(std::future::pending()).await;
        let events = api.list("/apis/events.k8s.io/v1/namespaces/default/events/");
        assert_eq!(events.len(), 2, "{events:?}");
        let event = &events[0];
        assert!(event["metadata"]["name"].as_str().unwrap().starts_with("kernel-"));
        assert_eq!(event["metadata"]["namespace"], "default");
        assert_eq!((&event["type"], &event["reason"]), (&"Warning".into(), &"TimedOut".into()));
        assert_eq!((&event["action"], &event["regarding"]["uid"]), (&"Uncordon".into(), &"u1".into()));
        assert_eq!(event["reportingController"], REPORTER);
        assert_eq!(event["reportingInstance"], "pod-1");
        assert!(event["note"].as_str().unwrap().contains("shop/web"));
        assert!(events[1]["note"].as_str().unwrap().contains("shop/db"));
        assert_eq!(counted(&metrics, "published"), Some(2));
    }

    #[tokio::test]
    async fn events_on_namespaced_objects_are_in_their_namespace() {
        let api = FakeApi::default();
        let (publisher, worker) = publisher(api.client().0, &Metrics::new());
        let (mut budget, event) = queued("allows 0 disruptions");
        budget.namespace = Some("shop".to_owned());
        publisher.publish(budget, event);
        drop(publisher);
        worker.run(std::future::pending()).await;
        assert_eq!(api.list("/apis/events.k8s.io/v1/namespaces/shop/events/").len(), 1);
    }

    #[tokio::test]
    async fn all_leaders_renew_the_same_event() {
        const EVENTS: &str = "/apis/events.k8s.io/v1/namespaces/default/events";
        let api = FakeApi::default();
        for methods in [&["PATCH", "POST"][..], &["PATCH"]] {
            let (publisher, worker) = publisher(api.client().0, &Metrics::new());
            let (regarding, event) = queued("still so");
            publisher.renew(regarding, event, Series { id: 7, count: 1 });
            drop(publisher);
            worker.run(std::future::pending()).await;
            let log = api.take_log();
            assert_eq!(log.iter().map(|line| line.split(' ').next().unwrap()).collect::<Vec<_>>(), methods);
            assert_eq!(api.list(EVENTS).len(), 1);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn counts_a_failure_and_sends_the_next_event() {
        for fault in [Mode::Refusing(403), Mode::Silent] {
            let api = FakeApi::default();
            let metrics = Metrics::new();
            let (client, connection) = api.client();
            let (publisher, worker) = publisher(client, &metrics);
            connection.set(fault);
            publish(&publisher, "first");
            let task = tokio::spawn(worker.run(std::future::pending()));
            while counted(&metrics, "failed") == Some(0) {
                tokio::time::advance(Duration::from_millis(100)).await;
            }
            connection.set(Mode::Serving);
            publish(&publisher, "second");
            drop(publisher);
            task.await.unwrap();
            assert_eq!(counted(&metrics, "published"), Some(1), "{fault:?}");
        }
    }

    #[tokio::test]
    async fn drops_events_when_the_queue_is_full() {
        let api = FakeApi::default();
        let metrics = Metrics::new();
        let (publisher, worker) = publisher(api.client().0, &metrics);
        (0..QUEUE + 3).for_each(|_| publish(&publisher, "again"));
        assert_eq!(counted(&metrics, "dropped"), Some(3));
        drop(publisher);
        worker.run(std::future::pending()).await;
        assert_eq!(counted(&metrics, "published"), Some(QUEUE as u64));
    }

    #[tokio::test(start_paused = true)]
    async fn sends_queued_events_at_shutdown() {
        let api = FakeApi::default();
        let metrics = Metrics::new();
        let (publisher, worker) = publisher(api.client().0, &metrics);
        publish(&publisher, "last words");
        worker.run(std::future::ready(())).await;
        assert_eq!(counted(&metrics, "published"), Some(1));
        publish(&publisher, "too late");
        assert_eq!(counted(&metrics, "dropped"), Some(1));
    }

    #[tokio::test(start_paused = true)]
    async fn a_silent_server_does_not_delay_the_shutdown() {
        let api = FakeApi::default();
        let metrics = Metrics::new();
        let (client, connection) = api.client();
        connection.set(Mode::Silent);
        let (publisher, worker) = publisher(client, &metrics);
        (0..20).for_each(|_| publish(&publisher, "again"));
        let start = tokio::time::Instant::now();
        worker.run(std::future::ready(())).await;
        assert!(start.elapsed() <= FLUSH_TIMEOUT, "{:?}", start.elapsed());
        assert_eq!((counted(&metrics, "failed"), counted(&metrics, "dropped")), (Some(0), Some(20)));
    }

    #[test]
    fn generated_names_are_valid_and_in_the_order_of_time() {
        let long = format!("{}.example.com", "a".repeat(41));
        let [first, second] =
            [15, 16].map(|micros| generate_name(&long, Timestamp::from_microsecond(micros).unwrap()));
        assert_eq!(first, format!("{}-0000000000000f-", "a".repeat(41)));
        assert!(first < second);
    }

    #[test]
    fn cuts_a_long_note_between_characters() {
        let note = "é".repeat(600);
        let short = shorten(note, NOTE_LIMIT);
        assert!(short.len() <= NOTE_LIMIT && short.ends_with("é …"), "{}", short.len());
        assert_eq!(shorten("short".to_owned(), NOTE_LIMIT), "short");
        assert_eq!(shorten("x".repeat(NOTE_LIMIT), NOTE_LIMIT).len(), NOTE_LIMIT);
    }
}
