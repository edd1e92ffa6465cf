//! `spec.checks`.

use drainplan_explain::memory::{CheckAnswer, CheckQuery};
use drainplan_model::api::{CheckResult, condition};

use super::machines::*;
use super::*;

/// Two nodes that are released by hand, and a check that must pass for a minute.
fn checked(changes: &Value) -> World {
    let mut spec =
        json!({"checks": [{"name": "ceph", "query": "q", "for": "1m"}], "timeouts": {"checks": "10m"}});
    json_patch::merge(&mut spec, changes);
    fleet(&["a", "b"], "Release", &spec)
}

impl World {
    /// Lets time pass, in which the check has this result.
    pub(super) fn reports(&mut self, result: CheckResult, seconds: i64) {
        self.answer = Some(result);
        self.run(None);
        (0..seconds).for_each(|_| self.after(1));
    }

    fn releases(&mut self, node: &str) {
        self.set_node(node, |node| drop(node.annotations.insert(names::RELEASE.into(), "p".into())));
        self.run(None);
        assert!(!self.cordoned(node));
    }

    pub(super) fn probe(&mut self, probe: Arc<CheckQuery>, at: Timestamp) {
        let result =
            if matches!(*probe, CheckQuery::Template(_)) { Some(CheckResult::Passing) } else { self.answer };
        if let Some(result) = result {
            let template = Some(Arc::new(self.template.clone()));
            let answer = CheckAnswer { template, ..CheckAnswer::new(result, "as the test says") };
            self.memory.probes.record(probe, answer, at, self.now);
        }
    }

    fn ready_has(&self, part: &str) {
        let message = self.condition_message(condition::READY);
        assert!(message.contains(part), "{message}");
    }
}

#[test]
fn a_check_that_turns_red_after_the_uncordon_holds_the_next_node() {
    let mut world = checked(&json!({}));
    world.reports(CheckResult::Passing, 59);
    assert!(world.in_progress().is_empty());
    world.reports(CheckResult::Passing, 300);
    world.releases("a");
    world.reports(CheckResult::Passing, 58);
    world.ready_has(
        "why no other node starts: check ceph passes, and must go on passing until 2027-01-15T08:06:59Z",
    );
    // The last answer is green when the minute is over. Only a new one counts.
    world.reports(CheckResult::Failing, 100);
    world.ready_has("check ceph does not pass: as the test says; the run fails at 2027-01-15T08:15:59Z");
    world.reports(CheckResult::Passing, 59);
    assert!(world.in_progress().is_empty());
    world.reports(CheckResult::Passing, 6);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_plan_completes_only_if_its_checks_pass_after_the_last_node() {
    for (result, phase) in
        [(CheckResult::Passing, PlanPhase::Completed), (CheckResult::Failing, PlanPhase::Failed)]
    {
        let mut world = checked(&json!({}));
        for node in ["a", "b"] {
            world.reports(CheckResult::Passing, 60);
            world.releases(node);
        }
        world.reports(result, 59);
        assert_eq!(world.phase("p"), PlanPhase::Running);
        world.ready_has("2 of 2 nodes done; check ceph ");
        world.reports(result, 541);
        assert_eq!(world.phase("p"), phase);
        world.ready_has(if phase == PlanPhase::Failed {
            "did not pass within 10m (timeouts.checks): check ceph fails"
        } else {
            "2 of 2"
        });
    }
}

#[test]
fn a_flapping_check_does_not_move_the_deadline() {
    let mut world = checked(&json!({}));
    for _ in 0..10 {
        assert_ne!(world.status_of("p").and_then(|status| status.phase), Some(PlanPhase::Failed));
        world.reports(CheckResult::Passing, 50);
        world.reports(CheckResult::Error, 10);
    }
    assert_eq!((world.phase("p"), world.cordoned("a")), (PlanPhase::Failed, false));
}

#[test]
fn an_old_result_blocks_and_a_restart_keeps_the_deadline() {
    let mut world = checked(&json!({}));
    world.reports(CheckResult::Passing, 30);
    world.answer = None;
    world.after(200);
    world.ready_has("check ceph does not pass: it has had no recent result");
    world.memory.probes = drainplan_explain::memory::CheckAnswers::default();
    world.after(370);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
}

#[test]
fn a_wrong_check_makes_the_plan_invalid_before_it_starts() {
    let mut world = checked(&json!({}));
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Pending);
    world.reports(CheckResult::Invalid, 0);
    assert_eq!((world.phase("p"), &world.status("p").started_at), (PlanPhase::Invalid, &None));
    let mut world = checked(&json!({"timeouts": {"checks": "1m"}}));
    world.reports(CheckResult::Passing, 0);
    world.ready_has("check ceph must pass for 1m, and timeouts.checks allows 1m");
}

#[test]
fn a_preflight_evaluates_checks_and_its_results_count() {
    let mut world = checked(&json!({"preflightOnly": true}));
    let passed = |world: &World| {
        let found =
            world.status("p").conditions.iter().find(|found| found.type_ == condition::PREFLIGHT_PASSED);
        found.map(|found| found.reason.clone())
    };
    world.run(None);
    assert_eq!(passed(&world), None);
    world.reports(CheckResult::Forbidden, 0);
    assert_eq!(passed(&world).unwrap(), "ChecksNotPassing");
    world.ready_has("check ceph does not pass: as the test says");
    world.reports(CheckResult::Passing, 120);
    assert_eq!(passed(&world).unwrap(), "NothingBlocks");
    world.edit_plan("p", |plan| plan.spec.preflight_only = false);
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
}

#[test]
fn the_waits_of_several_windows_add_up() {
    let mut world = checked(&json!({"windows": [{"schedule": "0 * * * *", "duration": "4m"}]}));
    for _ in 0..2 {
        world.reports(CheckResult::Failing, 240);
        assert_eq!(world.phase("p"), PlanPhase::Scheduled);
        world.after(3360);
    }
    world.reports(CheckResult::Failing, 119);
    assert_eq!(world.phase("p"), PlanPhase::Running);
    world.after(1);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
}
