//! Sentences about checks and Jobs.

use drainplan_model::api::words::list;
use drainplan_model::api::{
    Check, CheckResult, CheckStatus, DrainPlanSpec, JobPhase, JobStatus, JobStep, Message, PlanDuration,
    WaitFor, compose,
};
use jiff::Timestamp;

use super::remedies;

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
pub fn check_outdated() -> String {
    "it has had no recent result".to_owned()
}

/// Checks do not pass.
pub fn checks_failing(first: &CheckStatus, others: &[&CheckStatus]) -> Message {
    let verb = match first.result {
        CheckResult::Passing => "passes",
        CheckResult::Failing => "fails",
        CheckResult::NoObjects => "finds nothing to test",
        CheckResult::Forbidden => "lacks a permission",
        CheckResult::Error => "has an error",
        CheckResult::Invalid => "is invalid",
        CheckResult::Outdated => "is outdated",
        CheckResult::Unknown => return compose!("check {} has not been evaluated yet", first.name),
    };
    let since = first.since.as_ref().map_or_default(|since| compose!(" since {}", since.0));
    let others: Vec<&String> = others.iter().map(|check| &check.name).collect();
    let others =
        if others.is_empty() { String::new() } else { format!(" (also not passing: {})", list(&others)) };
    compose!("check {} {verb}{}{others}: {}", first.name, since, first.message)
}

/// A check passes, but not for long enough.
pub fn check_must_last(name: &str, until: Timestamp) -> Message {
    compose!("check {name} passes, and must go on passing until {}", until)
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

/// A Job has not ended. `is_late`: it has reached its deadline.
pub fn awaiting_job(job: &JobStatus, problem: Option<&str>, is_late: bool) -> Message {
    let detail = problem.map_or_default(|problem| format!(": {problem}"));
    let text = match (job.phase, problem) {
        (JobPhase::Pending, Some(_)) => format!("{} cannot be created{detail}", the_job(job)),
        (JobPhase::Pending, None) => format!("{} has not started", the_job(job)),
        _ if is_late => format!("{} had not ended at its deadline, and is deleted{detail}", the_job(job)),
        (_, Some(_)) => format!("waits for {}{detail}", the_job(job)),
        (_, None) => return compose!("waits for {}", the_job(job)).with(remedies::log_of_job(job)),
    };
    let message = Message::from(text);
    if problem.is_some() && job.phase != JobPhase::Pending {
        message.with(remedies::look_at_job(job))
    } else {
        message
    }
}

/// A Job has failed.
pub fn job_failed(job: &JobStatus, how: &str) -> String {
    format!("{} failed: {how}", the_job(job))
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
    format!("{} was cut off ({how}), and {missing}", the_job(job))
}

/// A template that runs on the node does not admit it.
pub fn job_not_admitted(template: &str, step: JobStep, field: &str) -> String {
    format!(
        "the Job of the template {template} ({step}) has to run on this node, and its {field} does not allow that: change the \
         template, or leave the node out of spec.nodes"
    )
}

/// A Job is gone without a result.
pub fn job_deleted(job: &JobStatus) -> String {
    format!("{} was deleted before its result was known, and is not run again", the_job(job))
}

/// A Job has failed after the plan was finished with its node.
pub fn job_failed_too(before: Option<Message>, job: &JobStatus) -> Message {
    Message::join([before.unwrap_or_default(), ended_job(job)], ". Then ")
}

/// Says how a Job has ended without success, and where to read why.
pub fn ended_job(job: &JobStatus) -> Message {
    let look = if job.not_started { remedies::look_at_job(job) } else { remedies::log_of_job(job) };
    Message::from(job.message.as_str()).with(look)
}

/// A failed Job ends the plan.
pub fn job_ends_plan(node: &str) -> String {
    format!("a Job for node {node} failed, so the plan drains no more nodes")
}

/// A node has rebooted soon after its Job and its uncordon.
pub fn rebooted_after_job() -> Message {
    compose!(
        "the machine rebooted after its Job had ended and the plan had uncordoned the node. If the Job reboots machines, the plan \
         needs afterDrain.waitFor: Reboot"
    )
}
