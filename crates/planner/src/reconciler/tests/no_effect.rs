//! No write changes nothing, and no change waits because an earlier write had no effect.

use serde_json::Value;

use super::*;

/// A reconciler, and an API server that has its plan.
struct Setup {
    reconciler: Reconciler,
    stored: DrainPlan,
    /// What the API server does to a status before it stores it.
    alter: fn(&mut Value),
    /// The times of the writes of the status, and of those among them that changed nothing.
    writes: Vec<u64>,
    without_effect: Vec<u64>,
}

impl Setup {
    /// The node of the plan stays in the phase Draining, because no patch of it is answered.
    fn new(node_timeout: &str, alter: fn(&mut Value)) -> Self {
        let mut stored = plan(8, false);
        stored.spec.timeouts = serde_json::from_value(json!({"node": node_timeout})).unwrap();
        let mut setup =
            Self { reconciler: leading(), stored, alter, writes: Vec::new(), without_effect: Vec::new() };
        setup.announce(0);
        setup
    }

    /// Gives the stored plan a new version, which the watch reports.
    fn announce(&mut self, now: u64) {
        let version: u64 = self.stored.metadata.resource_version.as_ref().unwrap().parse().unwrap();
        self.stored.metadata.resource_version = Some((version + 1).to_string());
        let plan = ObservedPlan::Readable(Arc::new(self.stored.clone()));
        self.reconciler.observe_plan(PlanChange::Applied(plan), at(now));
    }

    /// Decides every 50 ms, and answers the writes of the status.
    fn run(&mut self, millis: std::ops::Range<u64>) {
        for now in millis.step_by(50) {
            for request in turn(&mut self.reconciler, at(now)) {
                let Request::WriteStatus(write) = request else { continue };
                let mut json = serde_json::to_value(&write.status).unwrap();
                (self.alter)(&mut json);
                let status = serde_json::from_value(json).unwrap();
                self.writes.push(now);
                if self.stored.status == status {
                    self.without_effect.push(now);
                } else {
                    self.stored.status = status;
                    self.announce(now);
                }
                let (counted, events, result) =
                    (write.counted, write.events, Ok(Arc::new(self.stored.clone())));
                self.reconciler
                    .conclude(Outcome::Status { uid: "uid-p".into(), counted, events, result }, at(now));
            }
        }
    }

    fn expect_end(&mut self, end: u64, now: u64) {
        let course = ExpectedCourse { ends_at: Some(at(end).wall), ..ExpectedCourse::default() };
        self.reconciler.expect(HashMap::from_iter([("uid-p".to_owned(), course)]), at(now));
    }

    fn status(&self) -> &DrainPlanStatus {
        self.stored.status.as_ref().unwrap()
    }
}

/// Another program owns a condition, so no write of the controller removes it.
fn add_condition(status: &mut Value) {
    let condition = json!({"type": "Approved", "status": "True", "reason": "Ticket", "message": "",
        "lastTransitionTime": "2027-01-15T07:00:00Z"});
    status["conditions"].as_array_mut().unwrap().push(condition);
}

#[test]
fn writes_an_expected_end_with_a_fraction_of_a_second_once() {
    let mut setup = Setup::new("15m", |_| {});
    setup.run(10..5_000);
    setup.expect_end(600_250, 5_000);
    setup.run(5_000..60_000);
    assert_eq!(setup.status().expected_end.as_ref().map(|end| end.0), Some(at(600_000).wall));
    assert_eq!(setup.without_effect, [0; 0]);
}

#[test]
fn writes_a_deadline_with_a_fraction_of_a_second_once() {
    let mut setup = Setup::new("15m500ms", |_| {});
    setup.run(10..5_000);
    setup.reconciler.record_watch_gap(Duration::from_millis(2_250), at(5_000));
    setup.run(5_000..60_000);
    assert_eq!(setup.status().nodes[0].deadline.as_ref().map(|end| end.0), Some(at(902_000).wall));
    assert_eq!(setup.without_effect, [0; 0]);
}

#[test]
fn does_not_repeat_a_status_that_the_server_stores_differently() {
    let drop_field: fn(&mut Value) = |status| drop(status.as_object_mut().unwrap().remove("progress"));
    for alter in [add_condition, drop_field] {
        let mut setup = Setup::new("15m", alter);
        setup.run(10..60_000);
        assert!(!setup.writes.is_empty());
        assert_eq!(setup.without_effect, [0; 0]);
    }
}

#[test]
fn writes_nothing_when_another_program_adds_a_condition() {
    let mut setup = Setup::new("15m", |_| {});
    setup.run(10..5_000);
    let mut status = serde_json::to_value(setup.status()).unwrap();
    add_condition(&mut status);
    setup.stored.status = serde_json::from_value(status).unwrap();
    setup.announce(5_000);
    setup.writes.clear();
    setup.run(5_000..10_000);
    assert_eq!(setup.writes, [0; 0]);
}

#[test]
fn writes_a_status_again_that_somebody_has_changed() {
    let mut setup = Setup::new("15m", |status| status["blockedOn"] = json!("a webhook"));
    setup.run(10..5_000);
    setup.stored.status.as_mut().unwrap().progress = None;
    setup.announce(5_000);
    setup.run(5_000..6_000);
    assert_eq!(setup.status().progress.as_deref(), Some("0/1"));
}

#[test]
fn a_change_of_the_status_does_not_wait_after_writes_without_effect() {
    let mut setup = Setup::new("15m", |status| drop(status.as_object_mut().unwrap().remove("expectedEnd")));
    for now in (0..60_000).step_by(2_000) {
        setup.expect_end(600_000 + now * 60, now);
        setup.run(now..now + 2_000);
    }
    setup.reconciler.observe(ObjectEvent::Deleted(node(9)), at(60_000));
    setup.run(60_000..60_001);
    assert_eq!(setup.status().nodes[0].phase, drainplan_model::api::NodePhase::Skipped, "{:?}", setup.writes);
}

#[test]
fn another_patch_of_a_node_does_not_wait_after_patches_without_effect() {
    let mut reconciler = leading();
    let mut is_sent = |change: NodeChange, now: u64| {
        let request = Request::PatchNode { node: "a".into(), change: change.clone(), patch: json!([]) };
        let is_sent = reconciler.queue(None, request, at(now));
        if is_sent {
            // A webhook undoes the patch, so the node keeps its version.
            let result = Ok(Box::new(node(5)));
            reconciler.conclude(Outcome::Node { name: "a".into(), change, result }, at(now));
        }
        is_sent
    };
    let taints = (0..10_000).filter(|now| is_sent(NodeChange::AddPendingTaint, *now)).count();
    assert_eq!(taints, 7);
    assert!(is_sent(NodeChange::Uncordon, 10_000));
}

/// Returns a reconciler with two plans that have ended, whose statuses were last built 100 ms apart.
fn with_two_ended_plans() -> Reconciler {
    let mut reconciler = leading();
    for (name, now) in [("p", 1000), ("q", 1100)] {
        let mut ended = plan(9, false);
        (ended.metadata.name, ended.metadata.uid) = (Some(name.to_owned()), Some(format!("uid-{name}")));
        ended.metadata.annotations =
            Some([(drainplan_model::api::names::ENDED.to_owned(), format!("{name}/uid-{name}"))].into());
        let status = json!({"observedGeneration": ended.metadata.generation, "phase": "Completed", "finishedAt": "2027-01-15T07:00:00Z",
            "columns": {"phase": "Completed"}});
        ended.status = serde_json::from_value(status).unwrap();
        reconciler.observe_plan(PlanChange::Applied(ObservedPlan::Readable(Arc::new(ended))), at(now));
        assert_eq!(turn(&mut reconciler, at(now)), []);
    }
    reconciler
}

#[test]
fn a_plan_that_has_ended_without_columns_gets_them() {
    let (mut reconciler, mut ended) = (leading(), plan(9, false));
    let status = json!({"observedGeneration": 1, "phase": "Failed", "finishedAt": "2027-01-15T07:00:00Z"});
    ended.status = serde_json::from_value(status).unwrap();
    reconciler.observe_plan(PlanChange::Applied(ObservedPlan::Readable(Arc::new(ended))), at(1000));
    let [Request::WriteStatus(write), Request::MarkEnded { .. }] = &turn(&mut reconciler, at(1000))[..]
    else {
        panic!("no write")
    };
    let columns = write.status.columns.as_ref();
    assert_eq!(columns.and_then(|columns| columns.phase.as_deref()), Some("Failed"));
}

#[test]
fn two_plans_do_not_wake_each_other_for_ever() {
    let mut reconciler = with_two_ended_plans();
    let mut decisions = Vec::new();
    while reconciler.decide_at() < Duration::from_secs(20) {
        let now = u64::try_from(reconciler.decide_at().as_millis()).unwrap();
        turn(&mut reconciler, at(now));
        decisions.push(now);
    }
    assert_eq!(decisions, [1250]);
}

#[test]
fn two_plans_do_not_delay_a_handover_by_taking_turns() {
    let mut reconciler = with_two_ended_plans();
    reconciler.status_writes.skip_pause("uid-p");
    let hands_over = (1101..1110).any(|now| {
        let mut decisions = reconciler.decide(true, at(now)).unwrap();
        decisions.plans[0].requests.push(Request::HandOverLease { pod: "uid-own".into() });
        reconciler.follow(decisions, Duration::ZERO, at(now));
        matches!(reconciler.take_requests().as_slice(), [Request::HandOverLease { .. }])
    });
    assert!(hands_over);
}
