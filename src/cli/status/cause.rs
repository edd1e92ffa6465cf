//! What a person reads first: the worst thing that holds a plan now, and one command.

use jiff::Timestamp;
use kube::ResourceExt as _;

use super::waiting::WaitingGroup;
use crate::api::words::{instant, list};
use crate::api::{
    CheckStatus, DrainPlan, DrainPlanStatus, Outlook, PlanWarning, StallReason, StopEnd, StoppingNode,
    WaitingPod, WarningReason, condition, shell_word,
};
use crate::planner::Calendar;

/// The worst thing that holds a plan.
#[derive(Default)]
pub struct Cause<'a> {
    pub message: String,
    /// A sentence that ends with a command. Some messages have their remedy in them.
    pub remedy: Option<String>,
    /// The part of the status that the message tells, so that no table repeats it.
    pub pod: Option<&'a WaitingPod>,
    pub check: Option<&'a CheckStatus>,
}

impl<'a> Cause<'a> {
    /// Returns `None` if only time holds the plan, or if the plan is over.
    pub fn of(plan: &'a DrainPlan) -> Option<Self> {
        let status = plan.status.as_ref()?;
        if status.finished_at.is_some()
            || plan.metadata.deletion_timestamp.is_some()
            || plan.spec.preflight_only
        {
            return None;
        }
        if let Some((first, others)) = status.stopped_by.split_first() {
            return Some(Self::of_stop(plan, first, others));
        }
        let stall = status.stalled_reason().and_then(StallReason::parse);
        if stall.is_some_and(|stall| stall != StallReason::AllBlocked) {
            return Some(Self::said(&status.condition(condition::STALLED)?.message));
        }
        Self::of_warning(status, PlanWarning::holds_plan)
            .or_else(|| Self::of_check(status))
            .or_else(|| Self::of_pods(status))
            .or_else(|| Self::of_warning(status, PlanWarning::foresees_failure))
    }

    fn said(message: &str) -> Self {
        Self { message: message.to_owned(), ..Self::default() }
    }

    fn of_stop(plan: &DrainPlan, node: &StoppingNode, others: &[StoppingNode]) -> Self {
        let StoppingNode { name, cause, .. } = node;
        let is_own = node.plan == plan.name_any();
        let by = if is_own { String::new() } else { format!(" by plan {}", node.plan) };
        let mut message = format!(
            "The plan has stopped, because the maintenance of node {name}{by} failed at {}. ",
            instant(node.failed_at.0)
        );
        match &node.problem {
            Some(problem) => message.extend(["Now ", problem, "."]),
            None => message.extend(["At that time, ", cause, ". Now the node is healthy."]),
        }
        if !node.outlook.is_empty() {
            message.extend([" ", &node.outlook]);
        }
        if let Some(at) = &node.recovers_at {
            message.extend([" That is at ", &instant(at.0), "."]);
        }
        if !others.is_empty() {
            let names: Vec<&String> = others.iter().map(|other| &other.name).collect();
            message.extend([" The plan also waits for ", &list(&names), "."]);
        }
        let first = if node.problem.is_some() { "Repair the node" } else { "Correct the cause" };
        let end = StopEnd::parse(&node.ends_by);
        let remedy = if let Some(retry) = &node.retried_by {
            format!("Wait for its retry: kubectl drainplan status {}", shell_word(retry))
        } else if end == Some(StopEnd::Acceptance) {
            format!(
                "Remove or correct the update on the other nodes, then run: kubectl drainplan resume {} --accept",
                shell_word(&plan.name_any())
            )
        } else if end == Some(StopEnd::Recovery) {
            let first = if node.problem.is_some() {
                "If you reboot the node to repair it, then run"
            } else {
                "To return the node now"
            };
            format!("{first}: kubectl drainplan retry {}", shell_word(&node.plan))
        } else if is_own {
            format!("{first}, then run: kubectl drainplan retry {}", shell_word(&node.plan))
        } else {
            format!("{first}, then run: kubectl uncordon {}", shell_word(name))
        };
        Self { message, remedy: Some(remedy), ..Self::default() }
    }

    fn of_warning(status: &DrainPlanStatus, is_cause: fn(&PlanWarning) -> bool) -> Option<Self> {
        Some(Self::said(&status.warnings.iter().find(|warning| is_cause(warning))?.message))
    }

    fn of_check(status: &'a DrainPlanStatus) -> Option<Self> {
        status.awaiting_checks_since.as_ref()?;
        let check = status.checks.iter().find(|check| check.result.is_bad())?;
        let message = format!("Check {} does not pass: {}", check.name, check.message);
        Some(Self { message, check: Some(check), ..Self::default() })
    }

    fn of_pods(status: &'a DrainPlanStatus) -> Option<Self> {
        if status.run_has_ended() {
            return None;
        }
        let group = WaitingGroup::all(status).into_iter().next()?;
        let pod = group.worst().filter(|pod| pod.outlook != Outlook::WillClear)?;
        Some(Self {
            message: format!("{}: {}", group.names(), pod.message),
            pod: Some(pod),
            ..Self::default()
        })
    }
}

/// Sentences of which none repeats another. The message of the condition Ready quotes other parts of the status.
struct Sentences<'c> {
    cause: &'c str,
    all: Vec<String>,
}

impl Sentences<'_> {
    fn add(&mut self, title: &str, text: &str) {
        // The condition Ready leaves out this word.
        let core = text.strip_prefix("node ").unwrap_or(text);
        if !self.cause.contains(core) && self.all.iter().all(|earlier| !earlier.contains(core)) {
            self.all.push(format!("{title}{text}"));
        }
    }
}

/// Returns what else there is to say about a plan. Hints and impact never stand beside a cause.
pub fn sentences(plan: &DrainPlan, status: &DrainPlanStatus, cause: Option<&Cause<'_>>) -> Vec<String> {
    let mut sentences = Sentences { cause: cause.map_or("", |cause| &cause.message), all: Vec::new() };
    if cause.is_none() {
        sentences.add("", ready_message(status));
    }
    if status.stopped_by.is_empty()
        && cause.is_none_or(|cause| cause.pod.is_none() && cause.check.is_none())
        && !plan.spec.preflight_only
        && let Some(next) = &status.waiting_for
    {
        sentences.add("Next node: ", &next.message);
    }
    if let Some(at) = status.waiting_for.as_ref().and_then(|next| next.fails_at.as_ref()) {
        sentences.add(
            "Warning: unless a drain can begin within timeouts.idle, the pending nodes fail at ",
            &instant(at.0),
        );
    }
    if status.finished_at.is_none() {
        sentences.add("", &exclusion(plan, Timestamp::now()).unwrap_or_default());
    }
    for warning in &status.warnings {
        // A failed node blocks others, and its remedy comes first.
        let follows_from_stop =
            !status.stopped_by.is_empty() && warning.reason == WarningReason::NodesWouldBlock.as_str();
        if warning.reason != WarningReason::FasterOrder.as_str() && !follows_from_stop {
            sentences.add("Warning: ", &warning.message);
        }
    }
    if cause.is_none() {
        for impact in &status.impact {
            sentences.add("Impact: ", &impact.message);
        }
    }
    sentences.all
}

/// Returns the message of the condition Ready without the numbers of nodes, which have their own line.
fn ready_message(status: &DrainPlanStatus) -> &str {
    let message = status.condition(condition::READY).map_or("", |ready| &ready.message);
    let counts = status.node_counts.as_ref().map(ToString::to_string).unwrap_or_default();
    message.strip_prefix(&counts).unwrap_or(message).trim_start_matches("; ")
}

/// Names the exclusion that is in force, or that comes before the next window.
pub fn exclusion(plan: &DrainPlan, now: Timestamp) -> Option<String> {
    let (None, Some(next)) = Calendar::of(&plan.spec).ok()?.around(now) else { return None };
    let ahead = plan.spec.exclusions.iter().filter(|it| now < it.end.0 && Some(it.start.0) < next.opens);
    let first = ahead.min_by_key(|it| it.start.0)?;
    Some(format!(
        "An exclusion holds the plan from {} until {}",
        instant(first.start.0),
        instant(first.end.0)
    ))
}
