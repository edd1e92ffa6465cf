//! What is begun, what waits, and what is believed of two states of one object.

use std::sync::Arc;

use drainplan_explain::memory::{Permission, Right};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodeCounts, names};
use drainplan_model::cluster::{ObjectEvent, ObjectKind, OwnerRef, PodKey, Scale, WireObject};
use jiff::{SignedDuration, Timestamp};
use kube::core::Status;
use serde_json::json;

use super::*;
use crate::planner::PodDeletion;

mod handover;
mod no_effect;
mod stale_watch;

const START: Timestamp = Timestamp::constant(1_800_000_000, 0);

fn at(millis: u64) -> Now {
    let steady = Duration::from_millis(millis);
    Now { wall: START + SignedDuration::try_from(steady).unwrap(), steady }
}

fn plan(version: u64, suspend: bool) -> DrainPlan {
    serde_json::from_value(json!({
        "apiVersion": "drainplan.dev/v1alpha1",
        "kind": "DrainPlan",
        "metadata": {"name": "p", "uid": "uid-p", "generation": 1, "resourceVersion": version.to_string(),
            "creationTimestamp": "2027-01-15T07:00:00Z"},
        "spec": {"nodes": {"names": ["a"]}, "afterDrain": {"then": "Uncordon"}, "suspend": suspend},
    }))
    .unwrap()
}

fn node(version: u64) -> WireObject {
    let node = json!({"metadata": {"name": "a", "uid": "uid-a", "resourceVersion": version.to_string(),
        "creationTimestamp": "2027-01-15T07:00:00Z"}});
    WireObject::decode(ObjectKind::Node, &node.to_string())
}

/// An reconciler that has listed everything: one node, one plan.
fn synced() -> Reconciler {
    let mut reconciler = Reconciler::new(Cluster::with_news(), Settings::default(), 1);
    reconciler.observe(ObjectEvent::Listed(node(5)), at(0));
    for kind in ObjectKind::ALL {
        reconciler.observe(ObjectEvent::ListCompleted(kind), at(0));
    }
    assert!(
        reconciler.decide(true, at(0)).is_none() && reconciler.take_requests().is_empty(),
        "the plans are not listed yet"
    );
    reconciler.observe_plan(PlanChange::Listing, at(0));
    reconciler.observe_plan(PlanChange::Listed(ObservedPlan::Readable(Arc::new(plan(7, false)))), at(0));
    reconciler.observe_plan(PlanChange::Complete, at(0));
    reconciler
}

/// The same, when it acts already.
fn leading() -> Reconciler {
    let mut reconciler = synced();
    assert!(reconciler.decide(true, at(0)).is_none());
    assert!(matches!(reconciler.take_requests().as_slice(), [Request::ListPlans]));
    reconciler.conclude(Outcome::Plans(Ok(vec![ObservedPlan::Readable(Arc::new(plan(7, false)))])), at(0));
    reconciler
}

fn turn(reconciler: &mut Reconciler, now: Now) -> Vec<Request> {
    let decisions = reconciler.decide(true, now).unwrap();
    reconciler.follow(decisions, Duration::ZERO, now);
    reconciler.take_requests()
}

fn write_of(requests: &[Request]) -> StatusWrite {
    let [Request::WriteStatus(write)] = requests else { panic!("{requests:?}") };
    StatusWrite::clone(write)
}

/// The server has released node a.
fn released(version: u64) -> Outcome {
    Outcome::Node { name: "a".into(), change: NodeChange::Release, result: Ok(Box::new(node(version))) }
}

fn refused(write: &StatusWrite) -> Outcome {
    let failure = Failure { code: Some(409), message: "the object has been modified (409)".into() };
    let (counted, events) = (write.counted.clone(), write.events.clone());
    Outcome::Status { uid: "uid-p".into(), counted, events, result: Err(failure) }
}

#[test]
fn only_the_leader_decides() {
    let mut reconciler = synced();
    assert!(reconciler.decide(false, at(5)).is_none());
    assert_eq!(reconciler.decide_at(), at(5).steady + Duration::from_secs(30));
}

#[test]
fn builds_no_status_while_one_is_being_written() {
    let mut reconciler = leading();
    let write = write_of(&turn(&mut reconciler, at(10)));
    assert_eq!(reconciler.decide(true, at(20)).unwrap().plans[0].status, None);
    reconciler.conclude(refused(&write), at(30));
    assert!(reconciler.decide_at() < at(40).steady);
    assert!(reconciler.decide(true, at(40)).unwrap().plans[0].status.is_some());
}

#[test]
fn changes_of_pods_wake_only_a_plan_in_progress() {
    let pod = || {
        let pod = json!({"metadata": {"namespace": "shop", "name": "web-1", "uid": "uid-1", "resourceVersion": "9"}});
        ObjectEvent::Applied(WireObject::decode(ObjectKind::Pod, &pod.to_string()))
    };
    let next_after = |status: &serde_json::Value, event: ObjectEvent| {
        let (mut reconciler, mut plan) = (synced(), plan(8, false));
        plan.status = serde_json::from_value(status.clone()).unwrap();
        reconciler.observe_plan(PlanChange::Applied(ObservedPlan::Readable(Arc::new(plan))), at(0));
        assert!(reconciler.decide(false, at(5)).is_none());
        reconciler.observe(event, at(100));
        reconciler.decide_at()
    };
    let time = "2027-01-15T07:30:00Z";
    let ended = json!({"finishedAt": time});
    let last_run = json!({"run": 1, "finishedAt": time, "phase": "Completed", "nodeCounts": NodeCounts::default(),
        "podsEvicted": 0, "message": ""});
    let scheduled =
        |run: i32| json!({"phase": "Scheduled", "startedAt": time, "run": run, "lastRun": last_run});
    // A run that a window has interrupted still waits for replacements.
    for in_progress in [json!(null), json!({"phase": "Checked"}), scheduled(2)] {
        assert!(next_after(&in_progress, pod()) < at(200).steady, "{in_progress}");
    }
    for idle in [&ended, &json!({"phase": "Scheduled"}), &scheduled(1)] {
        assert_eq!(next_after(idle, pod()), at(30_005).steady, "{idle}");
    }
    // A plan that is gone may have left something on a pod or a node.
    let marked = json!({"metadata": {"namespace": "shop", "name": "web-1", "uid": "uid-1", "resourceVersion": "9",
        "annotations": {names::DELETION_COST: names::DELETED_FIRST.to_string()}}});
    let marked = WireObject::decode(ObjectKind::Pod, &marked.to_string());
    assert!(next_after(&ended, ObjectEvent::Applied(marked)) < at(200).steady);
    let cordoned = json!({"metadata": {"name": "a", "uid": "uid-a", "resourceVersion": "6"}, "spec": {"unschedulable": true}});
    let node = WireObject::decode(ObjectKind::Node, &cordoned.to_string());
    assert!(next_after(&ended, ObjectEvent::Applied(node)) < at(200).steady);
}

#[test]
fn a_new_leader_reads_the_plans_first() {
    let mut reconciler = synced();
    assert!(reconciler.decide(true, at(5)).is_none());
    assert!(matches!(reconciler.take_requests().as_slice(), [Request::ListPlans]));
    assert!(reconciler.decide(true, at(10)).is_none(), "it is under way");
    let failure = Failure { code: None, message: "no answer".into() };
    reconciler.conclude(Outcome::Plans(Err(failure)), at(20));
    assert!(reconciler.decide(true, at(25)).is_none());
    let again = reconciler.decide_at();
    assert!(again > at(100).steady && again < at(200).steady, "{again:?}");
    assert!(reconciler.decide(true, at(200)).is_none());
    let other = || DrainPlan {
        metadata: kube::core::ObjectMeta {
            name: Some("q".into()),
            uid: Some("uid-q".into()),
            ..plan(8, false).metadata
        },
        ..plan(8, false)
    };
    // One plan is gone, another one is seen only after the list was asked for.
    reconciler.observe_plan(PlanChange::Applied(ObservedPlan::Readable(Arc::new(other()))), at(205));
    reconciler.conclude(Outcome::Plans(Ok(vec![])), at(210));
    assert!(reconciler.plans().by_uid("uid-p").is_none() && reconciler.plans().by_uid("uid-q").is_some());
    assert!(reconciler.decide(true, at(215)).is_some());
    // Leadership was lost and comes again.
    assert!(reconciler.decide(false, at(220)).is_none());
    assert!(reconciler.decide(true, at(225)).is_none());
}

#[test]
fn a_late_response_does_not_restore_a_deleted_object() {
    let mut reconciler = leading();
    reconciler.observe(ObjectEvent::Deleted(node(9)), at(10));
    reconciler.conclude(released(8), at(20));
    assert!(reconciler.cluster().node("a").is_none());
    reconciler.observe_plan(PlanChange::Deleted { name: "p".into(), uid: Some("uid-p".into()) }, at(30));
    let result = Ok(Some(Arc::new(plan(10, false))));
    reconciler.conclude(Outcome::Finalizer { uid: "uid-p".into(), result }, at(40));
    assert!(reconciler.plans().by_uid("uid-p").is_none());
}

#[test]
fn sends_a_request_once_and_retries_after_a_failure() {
    let mut reconciler = leading();
    assert_eq!(reconciler.decide_at(), Duration::from_millis(5));
    let write = write_of(&turn(&mut reconciler, at(5)));
    assert_eq!(turn(&mut reconciler, at(10)).len(), 0, "it is under way");
    assert!(reconciler.conclude(refused(&write), at(20)).is_none());
    assert_eq!(turn(&mut reconciler, at(30)).len(), 0, "it waits");
    let again = reconciler.decide_at();
    assert!(again >= Duration::from_millis(120) && again <= Duration::from_millis(140), "{again:?}");
    write_of(&turn(&mut reconciler, at(140)));
}

#[test]
fn publishes_events_after_the_status_is_written() {
    let mut reconciler = leading();
    let write = write_of(&turn(&mut reconciler, at(5)));
    let mut written = plan(8, false);
    written.status = Some(write.status.clone());
    let (counted, events) = (write.counted, write.events.clone());
    let outcome = Outcome::Status { uid: "uid-p".into(), counted, events, result: Ok(Arc::new(written)) };
    let published = reconciler.conclude(outcome, at(20)).unwrap().events;
    assert_eq!(published, write.events);
    assert!(!published.is_empty());
    assert_eq!(reconciler.plans().by_uid("uid-p").unwrap().status.as_ref(), Some(&write.status));
    // The watch is behind our own write.
    reconciler.observe_plan(PlanChange::Applied(ObservedPlan::Readable(Arc::new(plan(7, true)))), at(30));
    assert!(!reconciler.plans().by_uid("uid-p").unwrap().spec.suspend);
    reconciler.observe_plan(PlanChange::Applied(ObservedPlan::Readable(Arc::new(plan(9, true)))), at(30));
    assert!(reconciler.plans().by_uid("uid-p").unwrap().spec.suspend);
}

#[test]
fn ignores_watch_events_older_than_the_response_to_a_patch() {
    let mut reconciler = leading();
    let answer = released(9);
    reconciler.conclude(answer, at(10));
    reconciler.observe(ObjectEvent::Applied(node(8)), at(20));
    assert_eq!(&*reconciler.cluster().node("a").unwrap().resource_version, "9");
}

#[test]
fn publishes_an_event_about_a_cordoned_node_of_a_deleted_plan() {
    for (plan, there) in [("p", true), ("gone", false)] {
        let mut reconciler = leading();
        let change = || NodeChange::LeaveCordoned { plan: plan.to_owned() };
        let failure = Failure { code: Some(409), message: "it has changed".into() };
        let lost = Outcome::Node { name: "a".into(), change: change(), result: Err(failure) };
        assert!(reconciler.conclude(lost, at(10)).is_none());
        let answer = Outcome::Node { name: "a".into(), change: change(), result: Ok(Box::new(node(9))) };
        let told = reconciler.conclude(answer, at(20)).unwrap();
        assert_eq!(told.plan.is_some(), there);
        let notes: Vec<&str> = told.events.iter().map(|notice| notice.note.as_str()).collect();
        let note = format!(
            "node a stays cordoned after maintenance by plan {plan}, because it is not Ready (condition Ready is Unknown). To see \
             how it returns: kubectl drainplan nodes. To accept it, and let the other nodes get the same update: kubectl uncordon a"
        );
        assert_eq!(notes, [note.as_str(); 2], "on the plan and on the node");
    }
}

#[test]
fn confirms_an_empty_node_by_a_list() {
    let mut reconciler = leading();
    reconciler.memory.evictions.check_empty("a".into(), START);
    let listed = |pods: &[&str]| Outcome::Listed {
        node: "a".into(),
        since: START,
        pods: Ok(pods.iter().map(ToString::to_string).collect()),
    };
    reconciler.conclude(listed(&["uid-late"]), at(10));
    assert!(!reconciler.memory().evictions.is_empty_confirmed("a", START));
    reconciler.conclude(listed(&[]), at(20));
    assert!(reconciler.memory().evictions.is_empty_confirmed("a", START));
}

/// Of a pod on node a.
/// Whether the pod has to be read before its eviction.
fn looks_at(reconciler: &Reconciler, eviction: &Evict, now: Now) -> bool {
    reconciler.pod_watch.must_check(&reconciler.cluster, &reconciler.memory, eviction, now.steady)
}

fn eviction() -> Evict {
    Evict {
        pod: drainplan_model::cluster::PodKey { namespace: "shop".into(), name: "web-0".into() },
        uid: "uid-web-0".into(),
        node: "a".into(),
        spends: vec![],
        signals_operator: false,
        owner: None,
        grace_period_seconds: None,
        check_first: false,
    }
}

#[test]
fn respects_retry_after() {
    let mut reconciler = leading();
    let eviction = eviction();
    let status: Status = serde_json::from_value(json!({"code": 429, "reason": "TooManyRequests",
        "message": "busy", "details": {"retryAfterSeconds": 10, "causes": [{"reason": "DisruptionBudget"}]}}))
    .unwrap();
    let answer = EvictionAnswer::Refused(Box::new(status));
    reconciler.conclude(Outcome::Eviction { eviction, answer }, at(0));
    let refusal = reconciler.memory().evictions.refusal("uid-web-0").unwrap();
    assert_eq!((refusal.code, refusal.times, &*refusal.causes[0]), (429, 1, "DisruptionBudget"));
    assert_eq!(refusal.retry_at, START + SignedDuration::from_secs(10));
}

#[test]
fn asks_the_webhook_of_an_operator_rarely() {
    let mut reconciler = leading();
    let mut refuse = |message: &str, time: u64| {
        let status: Status = serde_json::from_value(json!({"code": 429, "message": message})).unwrap();
        let answer = EvictionAnswer::Refused(Box::new(status));
        let eviction = Evict { signals_operator: true, ..eviction() };
        reconciler.conclude(Outcome::Eviction { eviction, answer }, at(time));
        let refusal = reconciler.memory().evictions.refusal("uid-web-0").unwrap();
        refusal.retry_at.duration_since(at(time).wall).as_millis()
    };
    // Up to a fifth longer each time.
    let denied = "admission webhook \"vm.example.com\" denied the request: it is being moved";
    for (time, least) in [30, 60, 120, 240, 300, 300].into_iter().enumerate() {
        let wait = refuse(denied, time as u64);
        assert!((least * 1000..=least * 1200).contains(&wait), "{least} s: {wait} ms");
    }
    assert!((60_000..=72_000).contains(&refuse("too many requests", 7)), "others wait a minute at most");
}

#[test]
fn a_changed_budget_does_not_retry_a_denied_eviction() {
    for (message, again) in [("guard denied the request: no", false), ("please try again later", true)] {
        let mut reconciler = leading();
        let pod = json!({"metadata": {"namespace": "shop", "name": "web-0", "uid": "uid-web-0",
            "labels": {"app": "web"}}, "spec": {"nodeName": "a"}, "status": {"phase": "Running"}});
        let budget = |allowed: i32| {
            let budget = json!({"metadata": {"namespace": "shop", "name": "web", "uid": "b", "generation": 1},
                "spec": {"minAvailable": 0, "selector": {"matchLabels": {"app": "web"}}},
                "status": {"observedGeneration": 1, "disruptionsAllowed": allowed, "currentHealthy": 1,
                    "desiredHealthy": 0, "expectedPods": 1}});
            ObjectEvent::Applied(WireObject::decode(ObjectKind::PodDisruptionBudget, &budget.to_string()))
        };
        reconciler
            .observe(ObjectEvent::Applied(WireObject::decode(ObjectKind::Pod, &pod.to_string())), at(0));
        reconciler.observe(budget(0), at(0));
        let status: Status = serde_json::from_value(json!({"code": 429, "message": message})).unwrap();
        let answer = EvictionAnswer::Refused(Box::new(status));
        reconciler.conclude(Outcome::Eviction { eviction: eviction(), answer }, at(5));
        reconciler.observe(budget(1), at(10));
        let refusal = reconciler.memory().evictions.refusal("uid-web-0").unwrap();
        assert_eq!(refusal.retry_at <= at(10).wall, again, "{message}");
    }
}

#[test]
fn counts_an_eviction_whose_pod_is_already_gone() {
    let mut reconciler = leading();
    let pod = json!({"metadata": {"namespace": "shop", "name": "web-0", "uid": "uid-web-0", "ownerReferences": [
        {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "uid-web", "controller": true}]},
        "spec": {"nodeName": "a"}});
    let pod = || WireObject::decode(ObjectKind::Pod, &pod.to_string());
    reconciler.observe(ObjectEvent::Applied(pod()), at(0));
    reconciler.queue(None, Request::Evict(eviction()), at(5));
    reconciler.observe(ObjectEvent::Deleted(pod()), at(10));
    reconciler.conclude(Outcome::Eviction { eviction: eviction(), answer: EvictionAnswer::Accepted }, at(20));
    assert_eq!(reconciler.memory().evictions.owner_last_evicted("uid-web"), Some(at(20).wall));
}

#[test]
fn reads_a_pod_first_unless_its_name_is_unique() {
    let raw = |name: &str, prefix: Option<&str>, (version, kind): (&str, &str)| {
        let pod = json!({"metadata": {"namespace": "shop", "name": name, "uid": format!("uid-{name}"),
            "generateName": prefix, "ownerReferences": [{"apiVersion": version, "kind": kind, "name": "web",
            "uid": "uid-web", "controller": true}]}, "spec": {"nodeName": "a"}});
        WireObject::decode(ObjectKind::Pod, &pod.to_string())
    };
    let set = ("apps/v1", "ReplicaSet");
    let pod = |name: &str, prefix: Option<&str>| ObjectEvent::Applied(raw(name, prefix, set));
    let of = |name: &str| Evict {
        pod: drainplan_model::cluster::PodKey { namespace: "shop".into(), name: name.into() },
        uid: format!("uid-{name}").into(),
        ..eviction()
    };
    let (drawn, other) = (of("web-x7k2p"), of("web-0"));
    let mut reconciler = leading();
    let mut looks = |eviction: &Evict, seen: u64, now: u64| {
        reconciler.observe(pod("web-x7k2p", Some("web-")), at(seen));
        reconciler.observe(pod("web-0", None), at(seen));
        looks_at(&reconciler, eviction, at(now))
    };
    assert!(looks(&drawn, 4000, 4999), "it has just begun to act");
    assert!(!looks(&drawn, 4500, 5000));
    assert!(!looks(&drawn, 9001, 10_000) && looks(&other, 9001, 10_000));
    assert!(looks(&drawn, 9000, 10_000), "the watch is silent");
    for (step, owner) in
        [("apps.kruise.io/v1alpha1", "CloneSet"), ("apps/v1", "StatefulSet")].into_iter().enumerate()
    {
        let now = at(11_000 + step as u64);
        reconciler.observe(ObjectEvent::Applied(raw("own-x7k2p", Some("own-"), owner)), now);
        assert!(looks_at(&reconciler, &of("own-x7k2p"), now), "{owner:?} chooses names itself");
    }
    reconciler.observe(ObjectEvent::ListStarted(ObjectKind::Pod), at(11_100));
    reconciler.observe(ObjectEvent::Listed(raw("web-x7k2p", Some("web-"), set)), at(11_200));
    assert!(looks_at(&reconciler, &drawn, at(11_200)), "a page says nothing of the others");
    reconciler.observe(ObjectEvent::ListCompleted(ObjectKind::Pod), at(11_300));
    assert!(!looks_at(&reconciler, &drawn, at(11_300)));
    reconciler.observe(pod("web-x7k2p", Some("web-")), at(9_500));
    reconciler.queue(None, Request::Evict(drawn.clone()), at(9500));
    assert!(matches!(
        reconciler.take_requests().as_slice(),
        [Request::Evict(Evict { check_first: false, .. })]
    ));
    reconciler.conclude(
        Outcome::Eviction { eviction: drawn.clone(), answer: EvictionAnswer::AlreadyTerminating },
        at(9600),
    );
    assert!(looks_at(&reconciler, &drawn, at(9700)), "it was tried before");
}

#[test]
fn evicts_nothing_from_a_node_that_is_ending() {
    let mut reconciler = leading();
    let status = |phase: &str| -> DrainPlanStatus {
        serde_json::from_value(json!({"nodes": [{"name": "a", "uid": "uid-a", "phase": phase,
            "podsLeft": 1, "podsEvicted": 0}]}))
        .unwrap()
    };
    let known = Arc::clone(reconciler.plans().by_uid("uid-p").unwrap());
    let eviction = || Request::Evict(eviction());
    let deletion = PodDeletion {
        pod: PodKey { namespace: "shop".into(), name: "web-0".into() },
        uid: "uid-web-0".into(),
        node: "a".into(),
        plan: Some("uid-p".into()),
        owner: None,
        quorums: vec![],
        is_restart: false,
        events: vec![],
    };
    for (phase, goes) in [("Draining", true), ("Done", false)] {
        reconciler.status_writes.begin("uid-p".into(), &status(phase));
        for request in [eviction(), Request::Delete(Box::new(deletion.clone()))] {
            assert_eq!(reconciler.is_outdated("uid-p", &request), !goes, "{phase}: {request:?}");
        }
    }
    let give_back = Request::PatchNode { node: "a".into(), change: NodeChange::Uncordon, patch: json!([]) };
    assert!(!reconciler.is_outdated("uid-p", &give_back));
    // Once the write has failed, the status before it is all there is.
    let write = StatusWrite {
        plan: known.clone(),
        status: status("Done"),
        counted: HashSet::default(),
        events: vec![],
    };
    reconciler.conclude(refused(&write), at(20));
    assert!(!reconciler.is_outdated("uid-p", &eviction()));
}

#[test]
fn evicts_no_pod_of_an_owner_that_is_being_dropped() {
    let mut reconciler = leading();
    let status: DrainPlanStatus = serde_json::from_value(json!({
        "nodes": [{"name": "a", "uid": "uid-a", "phase": "Draining", "podsLeft": 1, "podsEvicted": 0}],
        "moved": [{"namespace": "shop", "apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "uid-web"}],
    }))
    .unwrap();
    reconciler.status_writes.begin("uid-p".into(), &status);
    let of = |owner: &str| Request::Evict(Evict { owner: Some(owner.into()), ..eviction() });
    assert!(!reconciler.is_outdated("uid-p", &of("uid-web")));
    assert!(reconciler.is_outdated("uid-p", &of("uid-api")));
    assert!(!reconciler.is_outdated("uid-p", &Request::Evict(eviction())), "it has no owner with a scale");
}

#[test]
fn reads_a_needed_scale_again_after_a_pause() {
    let mut reconciler = leading();
    let fleet = OwnerRef {
        api_version: "example.com/v1".into(),
        kind: "Fleet".into(),
        name: "web".into(),
        uid: "uid-fleet".into(),
    };
    let asks = |reconciler: &mut Reconciler, millis| {
        reconciler.read_scales(vec![("shop".into(), fleet.clone())], at(millis));
        reconciler.take_requests().len()
    };
    assert_eq!((asks(&mut reconciler, 0), asks(&mut reconciler, 1)), (1, 0), "it is under way");
    let scale = Scale::Replicas { uid: "uid-fleet".into(), replicas: 3 };
    reconciler.conclude(Outcome::Scale { owner: "uid-fleet".into(), scale }, at(10));
    assert_eq!(asks(&mut reconciler, 20), 0);
    assert!(reconciler.decide_at() <= at(5010).steady);
    assert_eq!(asks(&mut reconciler, 5010), 1);
}

/// Many pods may have an owner of their own, whose kind has no scale.
#[test]
fn a_changed_budget_asks_again_only_for_scales_that_exist() {
    let mut reconciler = leading();
    for (name, scale) in [
        ("fleet", Scale::Replicas { uid: "uid-fleet".into(), replicas: 1 }),
        ("runner", Scale::NoScale("runners do not implement the scale subresource".into())),
    ] {
        let json = json!({"metadata": {"namespace": "shop", "name": name, "uid": name, "labels": {"app": "web"},
            "ownerReferences": [{"apiVersion": "example.com/v1", "kind": "Owner", "name": name,
                "uid": format!("uid-{name}"), "controller": true}]}});
        reconciler
            .observe(ObjectEvent::Applied(WireObject::decode(ObjectKind::Pod, &json.to_string())), at(1));
        reconciler.conclude(Outcome::Scale { owner: format!("uid-{name}").into(), scale }, at(2));
    }
    let mut asked = |millis: u64| {
        let json = json!({"metadata": {"namespace": "shop", "name": "web", "uid": "uid-web",
                "resourceVersion": millis.to_string()},
            "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "web"}}},
            "status": {"currentHealthy": millis}});
        let budget = WireObject::decode(ObjectKind::PodDisruptionBudget, &json.to_string());
        reconciler.observe(ObjectEvent::Applied(budget), at(millis));
        format!("{:?}", reconciler.take_requests())
    };
    assert_eq!(asked(1000), "[]", "both were just read");
    let requests = asked(6000);
    assert!(requests.contains("uid-fleet") && !requests.contains("uid-runner"), "{requests}");
}

#[test]
fn keeps_the_finalizer_while_a_node_is_being_claimed_or_tainted() {
    let claim = NodeChange::Claim { claim: "p/uid-p/1/2027-01-15T08:00:00Z".into() };
    for change in [claim, NodeChange::AddPendingTaint] {
        let mut reconciler = leading();
        let known = Arc::clone(reconciler.plans().by_uid("uid-p").unwrap());
        let action = Request::PatchNode { node: "a".into(), change, patch: json!([]) };
        reconciler.queue(Some(&known.metadata), action, at(5));
        assert!(reconciler.is_outdated("uid-p", &Request::RemoveFinalizer(Box::default())));
        reconciler.conclude(released(9), at(10));
        assert!(!reconciler.is_outdated("uid-p", &Request::RemoveFinalizer(Box::default())));
    }
}

#[test]
fn checks_a_denied_permission_again() {
    let mut reconciler = leading();
    let pod = json!({"metadata": {"namespace": "shop", "name": "web-0", "uid": "uid-web-0", "resourceVersion": "5",
        "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "uid-web",
            "controller": true}]},
        "spec": {"nodeName": "a"}, "status": {"phase": "Running"}});
    reconciler.observe(ObjectEvent::Applied(WireObject::decode(ObjectKind::Pod, &pod.to_string())), at(0));
    let asks = |requests: &[Request]| -> Vec<Option<Text>> {
        let asks = requests.iter().filter_map(|request| match request {
            Request::CheckPermission { namespace, .. } => Some(namespace.clone()),
            _ => None,
        });
        asks.collect()
    };
    let answer = |right| Outcome::Permission { right: Right::Evict, namespace: None, answer: right };
    assert_eq!(asks(&turn(&mut reconciler, at(5))), [None]);
    assert_eq!(asks(&turn(&mut reconciler, at(10))), [], "it is under way");
    reconciler.conclude(answer(Ok(Permission::Denied { user: "x".into(), why: Text::default() })), at(20));
    assert_eq!(asks(&turn(&mut reconciler, at(30))), [Some("shop".into())], "the other question waits");
    assert_eq!(asks(&turn(&mut reconciler, at(200))), [None]);
    reconciler.conclude(answer(Ok(Permission::Granted)), at(210));
    assert_eq!(asks(&turn(&mut reconciler, at(220))), []);

    let eviction = eviction();
    let status = |json| serde_json::from_value::<Status>(json).unwrap();
    let by_budget = status(json!({"code": 403, "details": {"causes": [{"reason": "DisruptionBudget"}]}}));
    let without = status(json!({"code": 403, "reason": "Forbidden", "message": "no"}));
    for (status, asked) in [(by_budget, vec![]), (without, vec![None])] {
        let answer = EvictionAnswer::Refused(Box::new(status));
        reconciler.conclude(Outcome::Eviction { eviction: eviction.clone(), answer }, at(230));
        assert_eq!(asks(&turn(&mut reconciler, at(240))), asked);
    }
    // Nobody answers: what an eviction is answered has to tell.
    reconciler.conclude(answer(Err(Failure { code: None, message: "no answer".into() })), at(250));
    assert_eq!(reconciler.memory().permissions.of("shop"), Some(&Permission::Unanswered));
}

#[test]
fn decides_at_once_when_a_budget_allows_an_eviction() {
    let budget = |version: u64, allowed: i32| {
        let json = json!({
            "metadata": {"namespace": "shop", "name": "web", "uid": "uid-web",
                "resourceVersion": version.to_string()},
            "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "web"}}},
            "status": {"disruptionsAllowed": allowed},
        });
        ObjectEvent::Applied(WireObject::decode(ObjectKind::PodDisruptionBudget, &json.to_string()))
    };
    let mut reconciler = leading();
    turn(&mut reconciler, at(100));
    reconciler.observe(budget(1, 0), at(101));
    assert_eq!(reconciler.decide_at(), at(105).steady);
    reconciler.observe(budget(2, 1), at(102));
    assert_eq!(reconciler.decide_at(), at(102).steady);
    // Decisions that take long leave as much time again to others.
    let decisions = reconciler.decide(true, at(103)).unwrap();
    reconciler.follow(decisions, Duration::from_millis(20), at(103));
    reconciler.observe(budget(3, 2), at(124));
    assert_eq!(reconciler.decide_at(), at(143).steady);
    // So it is when the budget's change has come before that of its pod.
    let pod = |version: u64, ready: &str| {
        let json = json!({
            "metadata": {"namespace": "shop", "name": "web-0", "uid": "uid-web-0", "labels": {"app": "web"},
                "resourceVersion": version.to_string()},
            "status": {"conditions": [{"type": "Ready", "status": ready}]},
        });
        ObjectEvent::Applied(WireObject::decode(ObjectKind::Pod, &json.to_string()))
    };
    turn(&mut reconciler, at(150));
    reconciler.observe(pod(1, "False"), at(151));
    assert_eq!(reconciler.decide_at(), at(155).steady);
    reconciler.observe(pod(2, "True"), at(152));
    assert_eq!(reconciler.decide_at(), at(152).steady);
    // After a quiet while nothing waits.
    turn(&mut reconciler, at(200));
    reconciler.observe(budget(4, 0), at(300));
    assert_eq!(reconciler.decide_at(), (at(300).steady + Duration::from_millis(1)));
}
