//! What the server has answered while a watch is behind, and what is believed after a restore of etcd.

use super::*;

fn pod(uid: &str) -> WireObject {
    let pod = json!({"metadata": {"namespace": "shop", "name": "web-0", "uid": uid, "resourceVersion": "5"},
        "spec": {"nodeName": "a"}, "status": {"phase": "Running"}});
    WireObject::decode(ObjectKind::Pod, &pod.to_string())
}

fn on_node_a(reconciler: &Reconciler) -> Vec<&str> {
    reconciler.cluster().pods_on("a").map(|pod| &*pod.uid).collect()
}

/// Begins an eviction, if nothing speaks against it, and brings its answer.
fn evict(reconciler: &mut Reconciler, answer: EvictionAnswer, now: Now) -> bool {
    reconciler.queue(None, Request::Evict(eviction()), now);
    let begun = !reconciler.take_requests().is_empty();
    if begun {
        reconciler.conclude(Outcome::Eviction { eviction: eviction(), answer }, now);
    }
    begun
}

fn version(reconciler: &Reconciler) -> Option<&str> {
    reconciler.plans().by_name("p").and_then(|plan| plan.metadata.resource_version.as_deref())
}

fn seen(version: u64) -> ObservedPlan {
    ObservedPlan::Readable(Arc::new(plan(version, false)))
}

#[test]
fn trusts_the_api_server_that_a_pod_is_gone() {
    let mut reconciler = leading();
    reconciler.observe(ObjectEvent::Applied(pod("uid-web-0")), at(0));
    assert!(evict(&mut reconciler, EvictionAnswer::PodNotFound, at(10)));
    assert!(on_node_a(&reconciler).is_empty());
    // Events from before its end are still on their way.
    reconciler.observe(ObjectEvent::Applied(pod("uid-web-0")), at(20));
    assert!(on_node_a(&reconciler).is_empty());
    reconciler.observe(ObjectEvent::Deleted(pod("uid-web-0")), at(30));
    reconciler.observe(ObjectEvent::Applied(pod("uid-reborn")), at(40));
    assert_eq!(on_node_a(&reconciler), ["uid-reborn"]);
}

#[test]
fn a_list_after_an_etcd_restore_brings_pods_back() {
    let mut reconciler = leading();
    reconciler.observe(ObjectEvent::Applied(pod("uid-web-0")), at(0));
    reconciler.observe(ObjectEvent::ListStarted(ObjectKind::Pod), at(5));
    assert!(evict(&mut reconciler, EvictionAnswer::PodNotFound, at(10)));
    reconciler.observe(ObjectEvent::Listed(pod("uid-web-0")), at(20));
    reconciler.observe(ObjectEvent::ListCompleted(ObjectKind::Pod), at(20));
    assert!(on_node_a(&reconciler).is_empty(), "the answer came after this list had begun");
    reconciler.observe(ObjectEvent::ListStarted(ObjectKind::Pod), at(30));
    reconciler.observe(ObjectEvent::Listed(pod("uid-web-0")), at(30));
    assert_eq!(on_node_a(&reconciler), ["uid-web-0"]);
}

#[test]
fn checks_a_terminating_pod_again_after_30_seconds() {
    for answer in [EvictionAnswer::AlreadyTerminating, EvictionAnswer::Accepted] {
        let mut reconciler = leading();
        reconciler.observe(ObjectEvent::Applied(pod("uid-web-0")), at(0));
        assert!(evict(&mut reconciler, answer, at(0)));
        let mut is_going = |now: Now| {
            reconciler.decide(true, now).unwrap();
            reconciler.memory().evictions.is_in_flight("uid-web-0")
        };
        assert!(is_going(at(100)) && is_going(at(29_999)) && !is_going(at(30_000)));
    }
}

#[test]
fn retries_an_unsent_eviction_soon() {
    let mut reconciler = leading();
    for now in [0, 200, 400, 600, 800, 1000] {
        assert!(evict(&mut reconciler, EvictionAnswer::NotSent, at(now)), "{now}");
        assert!(!evict(&mut reconciler, EvictionAnswer::NotSent, at(now + 50)));
    }
}

#[test]
fn waits_longer_before_the_same_patch_is_sent_again() {
    let mut reconciler = leading();
    let known = reconciler.plans().by_name("p").unwrap().metadata.clone();
    // The plan is gone, and the watch does not say so.
    let mut asks = Vec::new();
    for now in 0..10_000 {
        reconciler.queue(Some(&known), Request::RemoveFinalizer(Box::default()), at(now));
        if !reconciler.take_requests().is_empty() {
            asks.push(now);
            reconciler.conclude(Outcome::Finalizer { uid: "uid-p".into(), result: Ok(None) }, at(now));
        }
    }
    assert_eq!(asks, [0, 101, 302, 703, 1504, 3105, 6306]);
}

#[test]
fn lists_a_node_less_often_while_the_watch_is_behind() {
    let mut reconciler = leading();
    let mut lists = 0;
    for now in 0..10_000 {
        reconciler.queue(None, Request::ListPods { node: "a".into(), since: START }, at(now));
        if !reconciler.take_requests().is_empty() {
            lists += 1;
            let pods = Ok(vec!["uid-unseen".to_owned()]);
            reconciler.conclude(Outcome::Listed { node: "a".into(), since: START, pods }, at(now));
        }
    }
    assert!((5..=7).contains(&lists), "{lists}");
}

#[test]
fn does_not_repeat_a_status_write_without_effect() {
    let mut reconciler = leading();
    let mut writes = 0;
    for now in (5..10_000).step_by(5) {
        let requests = turn(&mut reconciler, at(now));
        for request in requests.into_iter().filter(|request| matches!(request, Request::WriteStatus(_))) {
            let write = write_of(&[request]);
            let (counted, events) = (write.counted, write.events);
            // An older definition of the resource knows none of the fields.
            let result = Ok(Arc::new(plan(7, false)));
            reconciler.conclude(Outcome::Status { uid: "uid-p".into(), counted, events, result }, at(now));
            writes += 1;
        }
    }
    assert_eq!(writes, 10, "only the start time makes a new status, once a second");
}

#[test]
fn accepts_older_plans_after_an_etcd_restore() {
    let mut reconciler = leading();
    assert_eq!(version(&reconciler), Some("7"));
    reconciler.observe_plan(PlanChange::Listing, at(10));
    reconciler.observe_plan(PlanChange::Listed(seen(3)), at(10));
    reconciler.observe_plan(PlanChange::Complete, at(10));
    assert_eq!(version(&reconciler), Some("3"));
    reconciler.observe_plan(PlanChange::Applied(seen(4)), at(20));
    assert_eq!(version(&reconciler), Some("4"));
}

#[test]
fn keeps_its_own_write_over_an_earlier_list() {
    let mut reconciler = leading();
    let write = |version| Outcome::Finalizer {
        uid: "uid-p".into(),
        result: Ok(Some(Arc::new(plan(version, false)))),
    };
    reconciler.observe_plan(PlanChange::Listing, at(10));
    reconciler.conclude(write(9), at(10));
    reconciler.observe_plan(PlanChange::Listed(seen(8)), at(10));
    reconciler.observe_plan(PlanChange::Complete, at(10));
    assert_eq!(version(&reconciler), Some("9"));
    reconciler.observe_plan(PlanChange::Applied(seen(8)), at(20));
    assert_eq!(version(&reconciler), Some("9"), "the watch goes on from the list");
    // The next list was asked for after that answer.
    reconciler.observe_plan(PlanChange::Listing, at(30));
    reconciler.observe_plan(PlanChange::Listed(seen(8)), at(30));
    assert_eq!(version(&reconciler), Some("8"));
}

#[test]
fn a_new_leader_trusts_its_list_except_for_later_changes() {
    for (meanwhile, listed, believed) in [(None, 3, "3"), (Some(9), 8, "9"), (Some(9), 10, "10")] {
        let mut reconciler = synced();
        assert!(reconciler.decide(true, at(0)).is_none());
        if let Some(version) = meanwhile {
            reconciler.observe_plan(PlanChange::Applied(seen(version)), at(5));
        }
        reconciler.conclude(Outcome::Plans(Ok(vec![seen(listed)])), at(10));
        assert_eq!(version(&reconciler), Some(believed));
    }
}

#[test]
fn keeps_patched_nodes_over_an_earlier_list() {
    let mut reconciler = leading();
    let version = |reconciler: &Reconciler| {
        reconciler.cluster().node("a").map(|node| node.resource_version.to_string())
    };
    let patched = |version| Outcome::Node {
        name: "a".into(),
        change: NodeChange::Release,
        result: Ok(Box::new(node(version))),
    };
    reconciler.observe(ObjectEvent::ListStarted(ObjectKind::Node), at(10));
    reconciler.conclude(patched(9), at(10));
    reconciler.observe(ObjectEvent::Listed(node(5)), at(10));
    reconciler.observe(ObjectEvent::ListCompleted(ObjectKind::Node), at(10));
    assert_eq!(version(&reconciler).as_deref(), Some("9"), "it was patched after the list had begun");
    reconciler.observe(ObjectEvent::ListStarted(ObjectKind::Node), at(20));
    reconciler.observe(ObjectEvent::Listed(node(3)), at(20));
    assert_eq!(version(&reconciler).as_deref(), Some("3"), "etcd was restored");
}
