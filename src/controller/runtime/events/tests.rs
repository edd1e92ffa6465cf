use drainplan_planner::planner::{Severity, Subject};

use super::*;
use crate::controller::transport::fake::{FakeApi, Mode};

fn plan_event(note: &str) -> (ObjectReference, PlanEvent) {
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
    let (regarding, event) = plan_event(note);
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
    assert_eq!(event["reportingController"], "drainplan.dev/controller");
    assert_eq!(event["reportingInstance"], "pod-1");
    assert!(event["note"].as_str().unwrap().contains("shop/web"));
    assert!(events[1]["note"].as_str().unwrap().contains("shop/db"));
    assert_eq!(counted(&metrics, "published"), Some(2));
}

#[tokio::test]
async fn events_on_namespaced_objects_are_in_their_namespace() {
    let api = FakeApi::default();
    let (publisher, worker) = publisher(api.client().0, &Metrics::new());
    let (mut budget, event) = plan_event("allows 0 disruptions");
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
        let (regarding, event) = plan_event("still so");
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
