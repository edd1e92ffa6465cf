//! Sentences about checks and Jobs.

use jiff::Timestamp;

use super::maintenance::stays_cordoned;
use crate::api::words::{instant, list};
use crate::api::{
    Check, CheckResult, CheckStatus, DrainPlanSpec, JobPhase, JobStatus, JobStep, PlanDuration, WaitFor,
    names,
};

// --- checks ---

/// A check could never pass in time.
pub fn check_too_long(check: &Check, timeout: &PlanDuration) -> String {
    let duration = check.for_.as_ref().map_or_else(|| "2m".to_owned(), ToString::to_string);
    format!(
        "check {} must pass for {duration}, and timeouts.checks allows {timeout}: set a longer timeouts.checks",
        check.name
    )
}

/// A check has the wrong fields.
pub fn check_incomplete(name: &str) -> String {
    format!("check {name} needs either objects and expression, or query")
}

/// A check has had no answer for too long.
pub fn check_outdated(last: Timestamp) -> String {
    format!("its last result is from {}", instant(last))
}

/// Checks do not pass.
pub fn checks_failing(first: &CheckStatus, others: &[&CheckStatus]) -> String {
    let verb = match first.result {
        CheckResult::Passing => "passes",
        CheckResult::Failing => "fails",
        CheckResult::NoObjects => "finds no object",
        CheckResult::Forbidden => "lacks a permission",
        CheckResult::Error => "has an error",
        CheckResult::Invalid => "is invalid",
        CheckResult::Outdated => "is outdated",
        CheckResult::Unknown => return format!("check {} has not been evaluated yet", first.name),
    };
    let since = first.since.as_ref().map(|since| format!(" since {}", instant(since.0))).unwrap_or_default();
    let others: Vec<&String> = others.iter().map(|check| &check.name).collect();
    let others =
        if others.is_empty() { String::new() } else { format!(" (also not passing: {})", list(&others)) };
    format!("check {} {verb}{since}{others}: {}", first.name, first.message)
}

/// A check passes, but not for long enough.
pub fn check_must_last(name: &str, until: Timestamp) -> String {
    format!("check {name} passes, and must go on passing until {}", instant(until))
}

/// A plan with the same check works on a node.
pub fn other_plan_is_busy(plan: &str, check: &str, node: &str) -> String {
    format!("plan {plan} has the same check as {check} of this plan, and has node {node} in progress")
}

/// It is the turn of a plan with the same check.
pub fn other_plan_goes_first(plan: &str, check: &str) -> String {
    format!(
        "plan {plan} has the same check as {check} of this plan, and goes first because it has waited longer"
    )
}

// --- Jobs ---

fn the_job(job: &JobStatus) -> String {
    format!("Job {} ({})", job.name, job.step)
}

fn logs(job: &JobStatus) -> String {
    format!("kubectl logs -n {} job/{} --all-containers", job.namespace, job.name)
}

/// A Job has not ended. `is_late`: it has reached its deadline.
pub fn awaiting_job(job: &JobStatus, problem: Option<&str>, is_late: bool) -> String {
    let detail = problem.map(|problem| format!(": {problem}")).unwrap_or_default();
    match (job.phase, problem) {
        (JobPhase::Pending, Some(_)) => format!("{} cannot be created{detail}", the_job(job)),
        (JobPhase::Pending, None) => format!("{} has not started", the_job(job)),
        _ if is_late => format!("{} had not ended at its deadline, and is deleted{detail}", the_job(job)),
        (_, Some(_)) => format!("waits for {}{detail}", the_job(job)),
        (_, None) => format!("waits for {}; see `{}`", the_job(job), logs(job)),
    }
}

/// A Job has failed.
pub fn job_failed(job: &JobStatus, how: &str) -> String {
    format!("{} failed: {how}; see `{}`", the_job(job), logs(job))
}

/// A Job has ended without a started container.
pub fn job_not_started(job: &JobStatus, why: &str) -> String {
    format!("{} never started: {why}", the_job(job))
}

/// A reboot or an upgrade may have ended a Job.
pub fn job_interrupted(job: &JobStatus, how: &str, spec: &DrainPlanSpec) -> String {
    let missing = match (spec.target_version(), spec.wait_for()) {
        (Some(target), _) => &format!("the kubelet is not {target}"),
        (None, WaitFor::Upgrade) => "the kubelet has no new version",
        (None, _) => "the node has not rebooted",
    };
    format!("{} was cut off ({how}), and {missing}; see `{}`", the_job(job), logs(job))
}

/// A template that runs on the node does not admit it.
pub fn job_not_admitted(template: &str, step: JobStep, field: &str) -> String {
    format!(
        "the Job of the template {template} ({step}) has to run on this node, and its {field} does not allow that: change the \
         template, or leave the node out of spec.nodes"
    )
}

/// A template reaches its host, and the scheduler chooses that host.
pub fn job_runs_elsewhere(template: &str, step: JobStep, field: &str) -> String {
    format!(
        "the template {template} ({step}) has access to its host ({field}), and its Job may run on a node that is not drained. To \
         run the Job on the drained node, annotate the CronJob with {}: \"true\". To allow any node, use \"false\"",
        names::ON_NODE
    )
}

/// A Job is gone without a result.
pub fn job_deleted(job: &JobStatus) -> String {
    format!("{} was deleted before its result was known, and is not run again", the_job(job))
}

/// A Job has failed on a node in maintenance.
pub fn maintenance_job_failed(node: &str, why: &str, stays: bool) -> String {
    format!("{why}{}", stays_cordoned(node, stays))
}

/// Returns what the message of a failed node says about its Job, without the advice about the cordon.
pub fn failed_job_of(node: &str, message: Option<&str>) -> String {
    message.unwrap_or("its Job failed").replace(&stays_cordoned(node, true), "")
}

/// A Job has failed after the plan was finished with its node.
pub fn job_failed_too(before: Option<String>, job: &JobStatus) -> String {
    before.map_or_else(|| job.message.clone(), |before| format!("{before}. Then {}", job.message))
}

/// A failed Job ends the plan.
pub fn job_ends_plan(node: &str) -> String {
    format!("a Job for node {node} failed, so the plan drains no more nodes")
}

/// A node has rebooted soon after its Job and its uncordon.
pub fn rebooted_after_job(node: &str, stays: bool) -> String {
    format!(
        "the machine rebooted after its Job had ended and the plan had uncordoned the node. If the Job reboots machines, the plan \
         needs afterDrain.waitFor: Reboot{}",
        stays_cordoned(node, stays)
    )
}
