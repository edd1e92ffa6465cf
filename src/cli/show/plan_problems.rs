//! The problems of a plan as the plugin shows them: those of its status, and those that only its spec tells.

use drainplan_model::api::{DrainPlan, Message, NodeReason, Problem, Remedy, compose};
use drainplan_planner::planner::Calendar;
use jiff::{SignedDuration, Timestamp};

/// A controller that can write acts on a deadline within seconds.
const OVERDUE: SignedDuration = SignedDuration::from_mins(1);

/// Returns the problems, the worst first.
pub fn of_plan(plan: &DrainPlan, now: Timestamp) -> Vec<Problem> {
    // The API server gives a new plan an empty status.
    let Some(status) = plan.status.as_ref().filter(|status| status.phase.is_some()) else {
        let text = "no controller has processed it. If that lasts, check that drainplan-controller runs, and without --read-only";
        return vec![Problem::info("New", text)];
    };
    let mut all = status.problems().to_vec();
    if status.observed_generation < plan.metadata.generation {
        all.push(Problem::warning(
            "Outdated",
            "the controller has not processed the last change of the spec yet",
        ));
    }
    if status.finished_at.is_none()
        && let Some(mut exclusion) = exclusion(plan, now)
    {
        // It says why no window is open.
        for closed in
            all.extract_if(.., |it| it.has(NodeReason::AwaitingWindow) && it.severity == exclusion.severity)
        {
            exclusion.message.remedies.extend(closed.message.remedies);
        }
        all.push(exclusion);
    }
    all.sort_by_key(|problem| problem.severity);
    all
}

/// Says why the status of a live plan cannot be up to date, if a node in progress is well past its deadline.
pub fn overdue(plan: &DrainPlan, now: Timestamp) -> Option<Message> {
    let in_progress = plan.status.as_ref()?.nodes.iter().filter(|node| node.phase.is_in_progress());
    let (deadline, name) =
        in_progress.filter_map(|node| Some((node.deadline.as_ref()?.0, &node.name))).min()?;
    (now.duration_since(deadline) > OVERDUE).then(|| {
        let text = compose!("the deadline of node {name} has passed at {}, and the controller has stored no result", deadline);
        text.with(Remedy::other("read the log of drainplan-controller; the API server may refuse its writes, as with an outdated CRD"))
    })
}

/// Whether the plan needs attention.
pub fn is_blocked(plan: &DrainPlan) -> bool {
    plan.status.as_ref().is_some_and(|status| status.problems().iter().any(Problem::is_error))
}

/// Names the exclusion that is in force, or that comes before the next window.
pub fn exclusion(plan: &DrainPlan, now: Timestamp) -> Option<Problem> {
    let (None, Some(next)) = Calendar::of(&plan.spec).ok()?.around(now) else { return None };
    let ahead = plan.spec.exclusions.iter().filter(|it| now < it.end.0 && Some(it.start.0) < next.opens);
    let first = ahead.min_by_key(|it| it.start.0)?;
    let name = plan.metadata.name.as_deref();
    Some(Problem::info(
        "Exclusion",
        compose!("an exclusion pauses plan {} from {} until {}", name, first.start.0, first.end.0),
    ))
}
