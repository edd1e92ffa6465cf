//! `spec.jobs`. The fuzzer checks that each Job runs once, whatever crashes.

use drainplan_explain::memory::JobView;
use drainplan_model::api::{JobPhase, JobStep, condition};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::machines::*;
use super::*;
use crate::planner::{JobAction, JobRequest};

fn with_jobs(wait_for: &str, changes: &Value) -> World {
    let mut spec = json!({"jobs": {"beforeDrain": "x", "maintenance": "y", "afterReturn": "z"}, "afterDrain": {"then": "Uncordon"}});
    json_patch::merge(&mut spec, changes);
    let mut world = fleet(&["a", "b"], wait_for, &spec);
    world.run(None);
    world
}

pub(super) fn failed(how: &str, is_cut_off: bool) -> JobView {
    JobView::Failed { how: how.to_owned(), is_cut_off }
}

impl World {
    pub(super) fn step_job(&mut self, JobRequest { job, action, .. }: &JobRequest) {
        let view = match action {
            JobAction::Create => JobView::Created {
                namespace: "jobs".into(),
                uid: format!("uid-{}", job.name),
                is_on_node: true,
            },
            JobAction::Run | JobAction::Withdraw => JobView::Running(None),
            JobAction::Settle if self.has_busy_jobs && job.may_change_machine() => JobView::Running(None),
            JobAction::Settle => JobView::Settled,
        };
        self.memory.jobs.record(job.name.clone(), view, self.now);
    }

    /// Returns the nodes and steps of the Jobs that run.
    pub(super) fn running(&self) -> Vec<(&str, JobStep)> {
        let running = self.status("p").jobs.iter().filter(|job| job.phase == JobPhase::Running);
        running.map(|job| (job.node.as_str(), job.step)).collect()
    }

    /// Ends the only Job that runs.
    pub(super) fn ends(&mut self, step: JobStep, view: JobView) {
        assert_eq!(self.running(), [("a", step)], "{}", self.condition_message(condition::READY));
        let job = self.status("p").jobs.iter().find(|job| job.phase == JobPhase::Running).unwrap();
        self.memory.jobs.record(job.name.clone(), view, self.now);
        self.run(None);
    }

    pub(super) fn message_of(&self, node: &str) -> &str {
        self.node_status("p", node).message.as_deref().unwrap()
    }
}

#[test]
fn jobs_run_before_the_cordon_on_the_empty_node_and_before_the_uncordon() {
    let mut world = with_jobs("Nothing", &json!({}));
    assert_eq!((world.state("a").as_str(), world.cordoned("a")), ("Draining AwaitingJob", false));
    world.ends(JobStep::BeforeDrain, JobView::Succeeded);
    world.ends(JobStep::Maintenance, JobView::Succeeded);
    assert!(world.cordoned("a") && !world.announced("a"));
    world.ends(JobStep::AfterReturn, JobView::Succeeded);
    assert_eq!((world.state("a").as_str(), world.cordoned("a")), ("Done -", false));
    assert_eq!(world.running(), [("b", JobStep::BeforeDrain)]);
}

#[test]
fn the_label_calls_for_the_reboot_only_after_the_job() {
    let mut world = with_jobs("Reboot", &json!({}));
    world.ends(JobStep::BeforeDrain, JobView::Succeeded);
    assert!(!world.announced("a"));
    world.ends(JobStep::Maintenance, JobView::Succeeded);
    assert!(world.running().is_empty());
    world.maintain("a");
    world.ends(JobStep::AfterReturn, JobView::Succeeded);
    assert_eq!(world.state("a"), "Done -");
}

#[test]
fn a_job_that_is_cut_off_is_judged_by_the_reboot() {
    for reboots in [true, false] {
        let mut world = with_jobs("Reboot", &json!({}));
        world.ends(JobStep::BeforeDrain, JobView::Succeeded);
        world.ends(JobStep::Maintenance, failed("exit code 143", true));
        world.after(500);
        assert_eq!((world.state("a").as_str(), world.announced("a")), ("Maintenance AwaitingJob", false));
        if reboots {
            world.reboot("a");
            world.restart("agent-a");
        }
        world.after(if reboots { 10 } else { 100 });
        world.ends(JobStep::AfterReturn, JobView::Succeeded);
        assert_eq!(world.state("a"), if reboots { "Done -" } else { "Failed MaintenanceJobFailed" });
        assert_eq!(world.cordoned("a"), !reboots);
    }
}

#[test]
fn a_failed_maintenance_is_undone_and_ends_the_plan() {
    let mut world = with_jobs("Upgrade", &json!({}));
    world.ends(JobStep::BeforeDrain, JobView::Succeeded);
    world.ends(JobStep::Maintenance, failed("exit code 100", false));
    assert_eq!(world.phase("p"), PlanPhase::Running);
    world.ends(JobStep::AfterReturn, JobView::Succeeded);
    assert_eq!(
        world.message_of("a"),
        "Job a-maintenance-uidp-1 (jobs.maintenance) failed: exit code 100. While the Job exists, read its log: \
         kubectl logs -n jobs job/a-maintenance-uidp-1 --all-containers"
    );
    assert_eq!(
        (world.phase("p"), world.cordoned("a"), world.cordoned("b")),
        (PlanPhase::Failed, true, false)
    );
}

#[test]
fn a_failed_preparation_fails_only_its_node_unless_the_undoing_fails_too() {
    for undone in [JobView::Succeeded, failed("exit code 2", false)] {
        let mut world = with_jobs("Reboot", &json!({}));
        world.ends(JobStep::BeforeDrain, failed("exit code 1", false));
        assert_eq!((world.state("a").as_str(), world.claimed("a")), ("Failed JobFailed", false));
        world.ends(JobStep::AfterReturn, undone.clone());
        if undone == JobView::Succeeded {
            assert_eq!(world.running(), [("b", JobStep::BeforeDrain)]);
        } else {
            assert_eq!((world.phase("p"), world.cordoned("a")), (PlanPhase::Failed, false));
            assert!(
                world.message_of("a").contains("exit code 1")
                    && world.message_of("a").contains("exit code 2")
            );
        }
    }
}

#[test]
fn a_deleted_plan_waits_for_its_jobs() {
    for (view, stays) in [(JobView::Succeeded, false), (failed("exit code 1", false), true)] {
        let mut world = with_jobs("Nothing", &json!({}));
        world.ends(JobStep::BeforeDrain, JobView::Succeeded);
        world.edit_plan("p", |plan| plan.metadata.deletion_timestamp = Some(Time(START)));
        world.after(30);
        assert!(
            world.claimed("a")
                && world
                    .condition_message(condition::READY)
                    .starts_with("the plan is deleted when its Jobs have ended; node a: waits for Job")
        );
        world.ends(JobStep::Maintenance, view);
        assert_eq!((world.claimed("a"), world.cordoned("a")), (false, stays));
        assert!(world.plans.readable[0].metadata.finalizers.is_some());
        world.ends(JobStep::AfterReturn, JobView::Succeeded);
        assert!(world.plans.readable[0].metadata.finalizers.is_none());
    }
}

#[test]
fn a_repeating_plan_waits_for_a_person_after_a_failed_job() {
    let windows = json!([{"schedule": "0 * * * *", "duration": "30m"}]);
    let mut world = with_jobs(
        "Reboot",
        &json!({"repeat": "EachWindow", "windows": windows, "jobs": {"beforeDrain": null}}),
    );
    world.ends(JobStep::Maintenance, failed("exit code 1", false));
    world.after(3600);
    assert_eq!(world.status("p").stalled_reason(), Some("NodeNotBack"));
    world.set_node("a", |node| node.unschedulable = false);
    world.run(None);
    assert_eq!(
        (world.status("p").run, world.status("p").jobs[0].name.as_str()),
        (Some(2), "a-maintenance-uidp-2")
    );
}

/// Returns a plan that evicts all pods, after its first steps on a node whose pod `shop/job-0` has the label of Jobs.
fn with_labelled_pod(jobs_namespace: Option<&str>, (api_version, kind): (&str, &str)) -> World {
    let rules = json!({"pods": {"rules": [{"action": "Evict"}]}});
    let mut world = World::new().node("a").service("job", &["a"], None).plan("p", &over(&["a"], &rules));
    world.settings.jobs_namespace = jobs_namespace.map(Into::into);
    world.set_pod("job-0", |pod| {
        pod.restart_policy = drainplan_model::cluster::RestartPolicy::Never;
        pod.labels = Labels::new([(names::JOB.into(), "maintenance".into())]);
        pod.owner =
            Some(Arc::new(OwnerRef { api_version: api_version.into(), kind: kind.into(), ..owner("other") }));
    });
    world.run(None);
    world
}

#[test]
fn the_label_of_jobs_protects_no_pod_of_a_tenant() {
    for (jobs_namespace, owner) in [
        (Some(names::JOBS_NAMESPACE), ("batch/v1", "Job")),
        (None, ("batch/v1", "Job")),
        (Some("shop"), ("apps/v1", "ReplicaSet")),
        (Some("shop"), ("batch.volcano.sh/v1alpha1", "Job")),
    ] {
        assert_eq!(
            with_labelled_pod(jobs_namespace, owner).evicted,
            ["job-0"],
            "{jobs_namespace:?} {owner:?}"
        );
    }
}

#[test]
fn no_rule_evicts_the_pod_of_a_job() {
    let mut world = with_labelled_pod(Some("shop"), ("batch/v1", "Job"));
    assert_eq!(world.node_status("p", "a").waiting[0].reason, "AwaitingCompletion");
    world.set_pod("job-0", |pod| pod.phase = PodPhase::Failed);
    world.run(None);
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 0));
}

#[test]
fn a_preparation_is_undone_although_the_spec_has_lost_its_jobs() {
    for ends_first in [true, false] {
        let mut world = with_jobs("Nothing", &json!({}));
        if ends_first {
            world.ends(JobStep::BeforeDrain, JobView::Succeeded);
        }
        world.edit_plan("p", |plan| plan.spec.jobs = None);
        world.ends(if ends_first { JobStep::Maintenance } else { JobStep::BeforeDrain }, JobView::Succeeded);
        world.ends(JobStep::AfterReturn, JobView::Succeeded);
        assert_eq!(world.phase("p"), PlanPhase::Completed);
    }
}

#[test]
fn a_suspended_plan_starts_no_maintenance() {
    let mut world = with_jobs("Reboot", &json!({}));
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    world.ends(JobStep::BeforeDrain, JobView::Succeeded);
    assert!(
        world.running().is_empty()
            && world
                .message_of("a")
                .ends_with("has not started: the plan is suspended. To go on: kubectl drainplan resume p")
    );
    world.edit_plan("p", |plan| plan.spec.suspend = false);
    world.run(None);
    assert_eq!(world.running(), [("a", JobStep::Maintenance)]);
    world.set_node("a", |node| node.unschedulable = false);
    world.run(None);
    assert!(world.message_of("a").contains("somebody has uncordoned the node"), "{}", world.message_of("a"));
}

#[test]
fn a_later_plan_warns_of_a_node_that_was_left_cordoned() {
    let mut world = with_jobs("Nothing", &json!({"jobs": {"beforeDrain": null}}));
    world.ends(JobStep::Maintenance, failed("exit code 1", false));
    let mut world = world.plan("q", &over(&["a"], &json!({"preflightOnly": true})));
    world.run(None);
    assert_eq!(world.status("q").warnings[0].reason, "WasLeftCordoned");
}

#[test]
fn a_job_may_change_the_labels_that_select_its_node() {
    let mut world = with_jobs(
        "Nothing",
        &json!({"jobs": {"beforeDrain": null, "afterReturn": null}, "afterDrain": {"then": "KeepCordoned"}}),
    );
    world.add_label("a", "pool", "retired");
    world.run(None);
    world.ends(JobStep::Maintenance, JobView::Succeeded);
    assert_eq!((world.state("a").as_str(), world.cordoned("a")), ("Done -", true));
}

#[test]
fn a_job_that_had_to_wait_does_not_take_the_last_healthy_members() {
    let mut world =
        fleet(&["a", "b", "c"], "Reboot", &json!({"jobs": {"beforeDrain": "x", "maintenance": "y"}}));
    for node in ["a", "b", "c"] {
        world.add_label(node, "node-role.kubernetes.io/control-plane", "");
    }
    world.run(None);
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    world.ends(JobStep::BeforeDrain, JobView::Succeeded);
    world.set_node("b", |node| node.ready = "False".into());
    world.edit_plan("p", |plan| plan.spec.suspend = false);
    world.run(None);
    assert!(
        world.running().is_empty() && world.message_of("a").contains("has not started: "),
        "{}",
        world.message_of("a")
    );
    world.set_node("b", |node| node.ready = "True".into());
    world.run(None);
    assert_eq!(world.running(), [("a", JobStep::Maintenance)]);
}

/// Returns a plan whose Job for the maintenance of `a` still runs at its deadline.
fn overdue(wait_for: &str) -> World {
    let mut world = with_jobs(wait_for, &json!({}));
    world.ends(JobStep::BeforeDrain, JobView::Succeeded);
    world.has_busy_jobs = true;
    world.after(600);
    world
}

#[test]
fn a_job_outlasts_its_deadline_and_the_next_job_waits_for_its_end() {
    for wait_for in ["Nothing", "Reboot"] {
        let mut world = overdue(wait_for);
        assert_eq!(world.state("a"), "Failed MaintenanceJobFailed");
        assert!(world.message_of("a").contains("keeps running"), "{}", world.message_of("a"));
        assert!(world.errors().contains("job/a-maintenance-uidp-1"), "{}", world.errors());
        // A restarted controller knows nothing about the Job.
        world.memory.jobs = drainplan_explain::memory::JobViews::default();
        world.after(3600);
        assert!(world.running().is_empty() && world.phase("p") == PlanPhase::Running);
        assert!(world.cordoned("a") && world.marks("a").contains_key(names::LEFT_CORDONED));

        world.has_busy_jobs = false;
        world.after(10);
        world.ends(JobStep::AfterReturn, JobView::Succeeded);
        assert_eq!(
            (world.phase("p"), world.cordoned("a"), world.cordoned("b")),
            (PlanPhase::Failed, true, false)
        );
    }
}

#[test]
fn no_other_plan_takes_the_node_of_an_overdue_job() {
    let mut world = overdue("Reboot");
    world.apply(
        "retry",
        &json!({"nodes": {"selector": null, "names": ["a"]}, "afterDrain": {"waitFor": "Reboot"}}),
    );
    world.after(30);
    let waiting = world.node_status("retry", "a");
    assert_eq!((waiting.phase, waiting.reason.as_deref()), (NodePhase::Pending, Some("ClaimedByOther")));
    assert!(waiting.message.as_ref().unwrap().contains("kubectl delete job/a-maintenance-uidp-1 -n jobs"));

    world.has_busy_jobs = false;
    world.after(10);
    world.ends(JobStep::AfterReturn, JobView::Succeeded);
    assert!(world.announced("a"));
}

#[test]
fn neither_a_retry_nor_an_acceptance_uncordons_the_node_of_an_overdue_job() {
    let mut world = overdue("Upgrade");
    world.reboot("a");
    world.restart("agent-a");
    let upgraded = json!({"waitFor": "Upgrade", "kubeletVersion": "v1.38.0"});
    world.apply("retry", &json!({"nodes": {"selector": null, "names": ["a"]}, "afterDrain": upgraded}));
    world.after(300);
    assert!(world.cordoned("a"));

    let plans: Vec<DrainPlan> = world.plans.readable.iter().map(|plan| DrainPlan::clone(plan)).collect();
    let node = world.cluster.node("a").unwrap();
    let acceptance = crate::planner::Acceptance::of(&plans[0], &plans, node, world.now).unwrap();
    assert_eq!(acceptance.effect, "it cannot be accepted while Job jobs/a-maintenance-uidp-1 runs");
    assert_eq!(acceptance.patch, None);
}

#[test]
fn a_deleted_plan_waits_for_an_overdue_job() {
    let mut world = overdue("Nothing");
    world.edit_plan("p", |plan| plan.metadata.deletion_timestamp = Some(Time(START)));
    world.after(3600);
    assert!(world.running().is_empty() && world.plans.readable[0].metadata.finalizers.is_some());
    world.has_busy_jobs = false;
    world.after(10);
    world.ends(JobStep::AfterReturn, JobView::Succeeded);
    assert!(world.cordoned("a") && world.plans.readable[0].metadata.finalizers.is_none());
}
