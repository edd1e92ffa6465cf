use serde_json::json;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tokio::time::timeout;

use super::*;
use crate::controller::transport::fake::{Connection, FakeApi, Mode};

const PATH: &str = "/apis/coordination.k8s.io/v1/namespaces/ns/leases/drainplan";
const HOUR: Duration = Duration::from_hours(1);

struct Replica {
    leadership: watch::Receiver<Leadership>,
    connection: Connection,
    metrics: Metrics,
    stop: Option<oneshot::Sender<()>>,
    lease: ReleaseHandle,
    etcd_restores: watch::Receiver<u32>,
    signature: String,
    task: JoinHandle<Result<(), DuplicateIdentity>>,
}

fn start(api: &FakeApi, name: &str) -> Replica {
    start_as(api, Identity::named(name))
}

fn start_as(api: &FakeApi, identity: Identity) -> Replica {
    let (client, connection) = api.client();
    let metrics = Metrics::new();
    let signature = identity.signature().to_owned();
    let health = Health::new(HOUR, []);
    let (elector, leadership) = Elector::new(client, "ns", "drainplan", identity, health, metrics.clone());
    let (stop, stopped) = oneshot::channel::<()>();
    let (lease, etcd_restores) = (elector.release_handle(), elector.etcd_restores());
    let task = tokio::spawn(elector.run(async move {
        let _ = stopped.await;
    }));
    Replica { leadership, connection, metrics, stop: Some(stop), lease, etcd_restores, signature, task }
}

impl Replica {
    /// Waits for a state in virtual time. Returns how long that took.
    async fn until(&mut self, what: &str, state: impl Fn(&Leadership) -> bool) -> Duration {
        let start = Instant::now();
        let in_time = timeout(HOUR, self.leadership.wait_for(|now| state(now))).await.is_ok();
        assert!(in_time, "never {what}: {:?}", self.leadership.borrow());
        start.elapsed()
    }
    async fn until_leader(&mut self) -> Duration {
        self.until("leads", Leadership::is_leader).await
    }
    async fn until_follower_of(&mut self, leader: &str) -> Duration {
        let of_leader = |holder: &str| holder == leader || holder.starts_with(&format!("{leader}_"));
        self.until("follows", |now| now.holder.as_deref().is_some_and(of_leader) && !now.is_leader()).await
    }
    async fn stop(&mut self) {
        self.stop.take().unwrap().send(()).unwrap();
        (&mut self.task).await.unwrap().unwrap();
    }
    /// Waits until the elector ends because another process has the same name.
    async fn fails(&mut self) -> (Duration, DuplicateIdentity) {
        let start = Instant::now();
        let ended = timeout(HOUR, &mut self.task).await.expect("the elector never ends");
        (start.elapsed(), ended.unwrap().unwrap_err())
    }
    fn is_leader(&self) -> bool {
        self.leadership.borrow().is_leader()
    }
    fn time_left(&self) -> Option<Duration> {
        self.leadership.borrow().time_left()
    }
    fn count(&self, series: &str) -> Option<u64> {
        let text = self.metrics.encode().unwrap();
        text.lines().find_map(|line| line.strip_prefix(series)?.trim().parse().ok())
    }
}

impl Drop for Replica {
    fn drop(&mut self) {
        self.task.abort();
    }
}

fn spec(api: &FakeApi) -> LeaseSpec {
    serde_json::from_value::<Lease>(api.get(PATH).unwrap()).unwrap().spec.unwrap()
}

#[tokio::test(start_paused = true)]
async fn creates_the_lease_and_renews_it_every_retry() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    assert_eq!(a.until_leader().await, Duration::ZERO);
    assert_eq!(a.time_left(), Some(Duration::from_secs(10)));
    let first = spec(&api);
    assert_eq!(first.holder_identity.as_ref(), Some(&a.signature));
    assert_eq!((first.lease_duration_seconds, first.lease_transitions), (Some(15), Some(0)));
    let requests = api.take_log();
    assert_eq!(requests.len(), 2, "{requests:?}");

    // A minute of renewals: one request each, and never less left than deadline - retry.
    let end = Instant::now() + Duration::from_mins(1);
    while Instant::now() < end {
        a.leadership.changed().await.unwrap();
        assert_eq!(a.time_left(), Some(Duration::from_secs(10)));
    }
    let requests = api.take_log();
    assert_eq!(requests.len(), 30);
    assert!(requests.iter().all(|request| request.starts_with("PUT ")), "{requests:?}");
    let renewed = spec(&api);
    assert!(renewed.renew_time > first.renew_time);
    assert_eq!((renewed.acquire_time, renewed.lease_transitions), (first.acquire_time, Some(0)));
    assert_eq!(a.count("drainplan_leader_transitions_total"), Some(1));
}

#[tokio::test(start_paused = true)]
async fn one_of_two_replicas_is_the_leader() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    let mut b = start(&api, "b");
    b.until_follower_of("a").await;
    tokio::time::advance(Duration::from_mins(2)).await;
    a.until("renewed", |now| now.time_left() == Some(Duration::from_secs(10))).await;
    assert!(a.is_leader() && !b.is_leader());
}

#[tokio::test(start_paused = true)]
async fn two_replicas_that_start_together_are_not_both_leaders() {
    let api = FakeApi::default();
    let (a, b) = (start(&api, "a"), start(&api, "b"));
    let (mut of_a, mut of_b) = (a.leadership.clone(), b.leadership.clone());
    for _ in 0..50 {
        let changed = async {
            tokio::select! { _ = of_a.changed() => {}, _ = of_b.changed() => {} }
        };
        timeout(HOUR, changed).await.unwrap();
        assert!(!a.is_leader() || !b.is_leader());
    }
    assert!(a.is_leader() || b.is_leader());
}

#[tokio::test(start_paused = true)]
async fn notices_at_the_next_renewal_that_another_client_took_the_lease() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    api.edit(PATH, |lease| lease["spec"]["holderIdentity"] = json!("other"));
    let took = a.until("stops", |now| !now.is_leader()).await;
    assert!(took <= Duration::from_secs(2), "{took:?}");
    assert_eq!(a.until_follower_of("other").await, Duration::ZERO);
    assert_eq!(a.count("drainplan_leader"), Some(0));
    assert_eq!(a.count("drainplan_lease_writes_total{result=\"conflict\"}"), Some(1));
}

#[tokio::test(start_paused = true)]
async fn leads_again_soon_after_another_client_changed_a_label() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    api.edit(PATH, |lease| lease["metadata"]["labels"] = json!({"team": "nodes"}));
    let changed = Instant::now();
    while a.count("drainplan_lease_writes_total{result=\"conflict\"}") == Some(0) {
        timeout(HOUR, a.leadership.changed()).await.unwrap().unwrap();
    }
    a.until_leader().await;
    assert!(changed.elapsed() <= Duration::from_secs(2));
    assert_eq!(
        api.get(PATH).unwrap()["metadata"]["labels"],
        json!({"drainplan.dev/controller": "true", "team": "nodes"})
    );
    assert_eq!(spec(&api).lease_transitions, Some(0));
}

#[tokio::test(start_paused = true)]
async fn stops_before_another_replica_leads_when_the_server_is_unreachable() {
    for fault in [Mode::Silent, Mode::Refusing(500), Mode::Refusing(403)] {
        let api = FakeApi::default();
        let mut a = start(&api, "a");
        a.until_leader().await;
        let sent = Instant::now();
        let mut b = start(&api, "b");
        b.until_follower_of("a").await;
        a.connection.set(fault);
        a.until("stops", |now| !now.is_leader()).await;
        assert_eq!(sent.elapsed(), Duration::from_secs(10), "{fault:?}");
        assert_eq!(a.count("drainplan_leader"), Some(0));
        b.until_leader().await;
        let taken = sent.elapsed();
        assert!(taken >= Duration::from_secs(15) && taken <= Duration::from_secs(18), "{fault:?}: {taken:?}");
        assert_eq!(spec(&api).lease_transitions, Some(1));
        a.connection.set(Mode::Serving);
        a.until_follower_of("b").await;
    }
}

#[tokio::test(start_paused = true)]
async fn finds_a_renewal_whose_response_was_lost() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    a.connection.set(Mode::LosingResponses);
    let version = |api: &FakeApi| api.get(PATH).unwrap()["metadata"]["resourceVersion"].clone();
    let before = version(&api);
    a.leadership.mark_unchanged();
    let arrived = async {
        while version(&api) == before {
            tokio::time::advance(Duration::from_millis(100)).await;
        }
    };
    timeout(HOUR, arrived).await.unwrap();
    a.connection.set(Mode::Serving);
    a.until("renewed", |now| now.time_left() == Some(Duration::from_secs(10))).await;
    assert_eq!(a.count("drainplan_lease_writes_total{result=\"conflict\"}"), Some(0));
    assert_eq!(a.count("drainplan_leader_transitions_total"), Some(1));
}

#[tokio::test(start_paused = true)]
async fn replaces_a_dead_leader_after_the_duration_in_its_lease() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    a.task.abort();
    // The dead leader's clock is years ahead, and its lease lasts 40 s.
    api.edit(PATH, |lease| {
        lease["spec"]["renewTime"] = json!("2099-01-01T00:00:00.000000Z");
        lease["spec"]["leaseDurationSeconds"] = json!(40);
    });
    let mut b = start(&api, "b");
    let took = b.until_leader().await;
    assert!(took >= Duration::from_secs(40) && took <= Duration::from_secs(42), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn takes_a_released_lease_at_the_next_read() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    let mut b = start(&api, "b");
    b.until_follower_of("a").await;
    a.stop().await;
    assert!(!a.is_leader());
    let took = b.until_leader().await;
    assert!(took <= Duration::from_secs(2), "{took:?}");
    assert_eq!(spec(&api).lease_transitions, Some(1));
}

#[tokio::test(start_paused = true)]
async fn a_follower_does_not_release_the_lease() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    let mut b = start(&api, "b");
    b.until_follower_of("a").await;
    b.stop().await;
    assert_eq!(spec(&api).holder_identity.as_ref(), Some(&a.signature));
}

#[tokio::test(start_paused = true)]
async fn a_failed_release_does_not_delay_the_shutdown() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    a.connection.set(Mode::Silent);
    let start = Instant::now();
    a.stop().await;
    assert!(start.elapsed() < Duration::from_secs(4));
    assert!(!a.is_leader());
}

#[tokio::test(start_paused = true)]
async fn of_two_processes_with_one_name_the_second_ends_with_an_error() {
    for kind in [Identity::named, Identity::of_pod] {
        let api = FakeApi::default();
        let mut first = start_as(&api, kind("a"));
        first.until_leader().await;
        let mut second = start_as(&api, kind("a"));
        let leadership = second.leadership.clone();
        let (took, error) = second.fails().await;
        assert!(took <= Duration::from_secs(8), "{took:?}");
        let message = error.to_string();
        assert!(
            message.starts_with("another process uses the identity a: ")
                && message.contains(&first.signature)
        );
        assert_eq!(second.count("drainplan_leader_transitions_total"), Some(0));
        assert!(!leadership.borrow().is_leader());
        assert!(first.is_leader());
        assert_eq!(spec(&api).holder_identity.as_ref(), Some(&first.signature));
    }
}

#[tokio::test(start_paused = true)]
async fn a_process_of_the_same_name_waits_until_the_lease_expires() {
    let api = FakeApi::default();
    let mut first = start(&api, "a");
    first.until_leader().await;
    let sent = Instant::now();
    let mut second = start(&api, "a");
    second.until_follower_of("a").await;
    first.connection.set(Mode::Silent);
    first.until("stops", |now| !now.is_leader()).await;
    assert_eq!(sent.elapsed(), Duration::from_secs(10));
    second.until_leader().await;
    assert!(sent.elapsed() >= Duration::from_secs(15), "{:?}", sent.elapsed());
    // The first process reaches the server again and finds its name in use.
    first.connection.set(Mode::Serving);
    let (took, _) = first.fails().await;
    // Its last renewal waits for a response until the timeout.
    assert!(took <= Duration::from_secs(8), "{took:?}");
    assert!(second.is_leader());
    assert_eq!(spec(&api).holder_identity.as_ref(), Some(&second.signature));
}

#[tokio::test(start_paused = true)]
async fn a_restarted_container_does_not_wait_until_the_lease_expires() {
    let api = FakeApi::default();
    let mut dead = start_as(&api, Identity::of_pod("a"));
    dead.until_leader().await;
    dead.task.abort();
    let mut again = start_as(&api, Identity::of_pod("a"));
    let took = again.until_leader().await;
    // No request of the killed process arrives after 3.5 s.
    assert!(took >= Duration::from_millis(3500) && took <= Duration::from_secs(6), "{took:?}");
    assert_eq!(spec(&api).lease_transitions, Some(1));
}

/// The last renewal of a killed process may arrive after its successor has read the lease.
#[tokio::test(start_paused = true)]
async fn one_late_renewal_of_a_killed_process_is_no_duplicate() {
    let api = FakeApi::default();
    let mut dead = start_as(&api, Identity::of_pod("a"));
    dead.until_leader().await;
    dead.task.abort();
    let mut again = start_as(&api, Identity::of_pod("a"));
    again.until_follower_of("a").await;
    api.edit(PATH, |lease| lease["spec"]["renewTime"] = json!("2026-01-01T00:00:00.000000Z"));
    let took = again.until_leader().await;
    assert!(took >= Duration::from_millis(3500) && took <= Duration::from_secs(8), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn two_processes_on_one_host_are_two_replicas() {
    let api = FakeApi::default();
    let mut first = start_as(&api, Identity::of_host("laptop"));
    first.until_leader().await;
    let mut second = start_as(&api, Identity::of_host("laptop"));
    second.until_follower_of("laptop").await;
    tokio::time::advance(Duration::from_mins(1)).await;
    first.stop().await;
    second.until_leader().await;
}

#[tokio::test(start_paused = true)]
async fn another_replica_takes_a_released_lease() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    let mut b = start(&api, "b");
    b.until_follower_of("a").await;
    a.lease.release().await;
    assert!(!a.is_leader());
    let took = b.until_leader().await;
    assert!(took <= Duration::from_secs(2), "{took:?}");
    a.until_follower_of("b").await;
    assert_eq!(spec(&api).lease_transitions, Some(1));
}

#[tokio::test(start_paused = true)]
async fn takes_a_released_lease_again_after_its_duration() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    a.until_leader().await;
    a.lease.release().await;
    assert_eq!(spec(&api).holder_identity, None);
    let took = a.until_leader().await;
    assert_eq!(took, Duration::from_secs(15));
    // A follower has nothing to release.
    let mut b = start(&api, "b");
    b.until_follower_of("a").await;
    b.lease.release().await;
    assert_eq!(spec(&api).holder_identity.as_ref(), Some(&a.signature));
}

/// An admission webhook on every write is slow, or dead with `failurePolicy: Ignore`, so that the server waits for it.
#[tokio::test(start_paused = true)]
async fn slow_writes_make_the_lease_longer() {
    for (seconds, first) in [(3, 5), (10, 25), (30, 100)] {
        let api = FakeApi::default();
        let mut a = start(&api, "a");
        a.connection.set(Mode::SlowWrites(Duration::from_secs(seconds)));
        let took = a.until_leader().await;
        assert!(took <= Duration::from_secs(first), "{seconds} s a write: leads after {took:?}");
        // The first success shows how slow writes are; until the second one the lease may run out once.
        tokio::time::sleep(Duration::from_mins(1)).await;
        a.until_leader().await;
        let mut lead = a.leadership.clone();
        let lost = timeout(Duration::from_mins(10), lead.wait_for(|now| !now.is_leader())).await;
        assert!(lost.is_err(), "{seconds} s a write: the lease was lost");
        // Another replica leads once the longer lease has expired.
        let duration = u64::try_from(spec(&api).lease_duration_seconds.unwrap()).unwrap();
        assert!((15 + seconds..=15 + 4 * seconds).contains(&duration), "{duration}");
        a.task.abort();
        let mut b = start(&api, "b");
        let took = b.until_leader().await;
        assert!(took >= Duration::from_secs(duration), "{took:?} of {duration} s");
    }
}

#[tokio::test(start_paused = true)]
async fn one_replica_leads_when_every_answer_is_slow() {
    for (seconds, has_led) in [(5, false), (5, true), (10, false), (10, true)] {
        let api = FakeApi::default();
        let mut a = start(&api, "a");
        if has_led {
            a.until_leader().await;
        }
        let b = start(&api, "b");
        for replica in [&a, &b] {
            replica.connection.set(Mode::Slow(Duration::from_secs(seconds)));
        }
        for second in 0..600 {
            tokio::time::sleep(Duration::from_secs(1)).await;
            let leaders = [&a, &b].iter().filter(|replica| replica.is_leader()).count();
            assert!(
                leaders == 1 || (leaders == 0 && second < 60),
                "{seconds} s an answer: {leaders} leaders after {second} s"
            );
        }
    }
}

#[tokio::test(start_paused = true)]
async fn waits_for_the_loss_of_the_lease() {
    let api = FakeApi::default();
    let mut a = start(&api, "a");
    assert!(timeout(HOUR, Leadership::lost(a.leadership.clone())).await.is_ok(), "not the leader yet");
    a.until_leader().await;
    assert!(
        timeout(Duration::from_mins(1), Leadership::lost(a.leadership.clone())).await.is_err(),
        "the lease is renewed"
    );
    a.connection.set(Mode::Silent);
    let start = Instant::now();
    timeout(HOUR, Leadership::lost(a.leadership.clone())).await.unwrap();
    assert!(start.elapsed() <= Duration::from_secs(10) && !a.is_leader());
}

#[tokio::test(start_paused = true)]
async fn leader_and_follower_notice_a_restore_of_etcd() {
    let api = FakeApi::default();
    let (mut a, mut b) = (start(&api, "a"), start(&api, "b"));
    a.until_leader().await;
    b.until_follower_of("a").await;
    let snapshot = api.get(PATH).unwrap();
    tokio::time::sleep(Duration::from_mins(1)).await;
    assert_eq!((*a.etcd_restores.borrow(), *b.etcd_restores.borrow()), (0, 0));
    api.restore(PATH, snapshot);
    tokio::time::sleep(Duration::from_mins(1)).await;
    assert_eq!((*a.etcd_restores.borrow(), *b.etcd_restores.borrow()), (1, 1));
    a.until_leader().await;
}
