//! `spec.checks`: no node is started, and no plan completes, until all checks have passed for their time.
//!
//! The time counts from the last uncordon at the earliest, because operators report late. It ends with an answer that was asked for
//! after that time, never with the clock alone.

use drainplan_model::api::{CheckResult, Message, NodeReason, StallReason, after, compose};
use drainplan_model::cluster::Text;
use jiff::{SignedDuration, Timestamp};

use super::{shared_checks, window};
use crate::planner::context::Context;
use crate::planner::draft::findings::Stall;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::stored::seconds::next_second;

/// Returns from when on results count: from the moment at which the plan has released all nodes that it is finished with, and the
/// plans that share a check have released all of theirs.
pub fn counted_from(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Timestamp> {
    if draft.plan.spec.checks.is_empty() {
        return None;
    }
    let is_over = |node: &Text| draft.state.nodes.get(node).is_none_or(|state| !state.is_in_progress());
    let claimed = ctx.found.claimed.get(draft.uid()).into_iter().flatten();
    if claimed.chain(draft.written.in_progress().map(|(node, _)| node)).any(is_over)
        || shared_checks::is_other_busy(draft, ctx)
    {
        return None;
    }
    // Before the first node of a run, the results from its preflight or from before its window count.
    let is_first = draft.written.started_at.is_none() || draft.written.run != draft.state.run;
    let last_run = draft.state.last.as_ref().map(|last| &last.finished_at);
    let earlier = if is_first { last_run.or(draft.plan.metadata.creation_timestamp.as_ref()) } else { None };
    let from =
        earlier.map_or_else(|| next_second(ctx.now).0, |earlier| earlier.0.min(next_second(ctx.now).0));
    let from = draft.state.checks_from.unwrap_or(from);
    Some(shared_checks::last_return(draft, ctx).map_or(from, |other| other.max(from)))
}

/// Holds all nodes until the plan has its turn among those that share a check, and its checks have passed.
pub fn hold_start(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    shared_checks::hold(draft, ctx).or(hold(draft, ctx))
}

/// Holds all nodes until the checks have passed. A check that does not pass is reported before one that needs more time.
fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    if let Some(failing) = failing(draft) {
        return Some(waiting(failing));
    }
    let mut latest: Option<(Timestamp, &str)> = None;
    for (check, (_, sample)) in draft.plan.spec.checks.iter().zip(&draft.findings.hooks.checks) {
        let (Some(from), Some(sample)) = (draft.state.checks_from, sample) else {
            return Some(waiting("the checks count from the uncordon of the last node".to_owned()));
        };
        let until = after(from.max(sample.since), check.duration());
        if sample.asked_at < until {
            ctx.wake(until);
            latest = latest.max(Some((until, &check.name)));
        }
    }
    let (until, name) = latest?;
    let until = next_second(until).0;
    Some(Hold { ends: Ends::At(until), ..waiting(messages::check_must_last(name, until)) })
}

/// Returns a hold by the checks. `timeouts.checks` is its deadline.
pub fn waiting(message: impl Into<Message>) -> Hold {
    Hold::new(NodeReason::AwaitingCheck, Scope::Plan, Ends::ByItself, message)
}

/// Describes the checks that do not pass now.
pub fn failing(draft: &PlanDraft<'_>) -> Option<Message> {
    let statuses = draft.findings.hooks.checks.iter().map(|(status, _)| status);
    let mut failing: Vec<_> = statuses.filter(|status| status.result != CheckResult::Passing).collect();
    failing.sort_by_key(|status| status.result == CheckResult::Unknown);
    let (first, others) = failing.split_first()?;
    Some(messages::checks_failing(first, others))
}

/// The wait of a plan for its checks.
pub struct CheckWait {
    pub awaited: Option<Message>,
    pub since: Option<Timestamp>,
    /// The length of the wait before its last pause.
    pub earlier_seconds: i32,
    /// Since when the plan waits for another one that shares a check.
    pub turn_since: Option<Timestamp>,
}

/// Says whether only the checks keep the plan from going on.
///
/// A check that passes for a moment does not start the time again. Otherwise a flapping one could hold the plan for ever. Neither
/// does the end of a window, which may be shorter than the timeout. The turn of another plan starts it again, as a node of this one does.
pub fn wait(draft: &PlanDraft<'_>, ctx: &Context<'_>, completes_next: bool) -> CheckWait {
    let is_paused = draft.plan.spec.suspend
        || matches!(draft.findings.stalled, Some(Stall(StallReason::InvalidSpec, _)))
        || !(draft.findings.window.is_open() || completes_next);
    let is_busy = draft.state.in_progress().next().is_some();
    let with = |reason| draft.distinct_holds().find(|hold| hold.reason == reason).cloned();
    let (other_plan, check) = if completes_next {
        let check = hold(draft, ctx);
        let is_other_busy = check.is_some() && shared_checks::is_other_busy(draft, ctx);
        (is_other_busy.then(|| shared_checks::hold(draft, ctx)).flatten(), check)
    } else {
        (with(NodeReason::AwaitingOtherPlan), with(NodeReason::AwaitingCheck))
    };
    let may_go_on = !is_paused && (completes_next || window::hold(draft, ctx).is_none());
    let turn_since = shared_checks::awaits_turn_since(
        draft,
        ctx,
        may_go_on && (other_plan.is_some() || check.is_some()),
        completes_next,
    );
    let waits_for_other = other_plan.is_some();
    let why = if completes_next {
        other_plan.or(check)
    } else if is_busy {
        None
    } else {
        check
    };
    let mut wait = CheckWait {
        awaited: why.map(|hold| hold.message),
        turn_since,
        since: draft.state.awaiting_checks_since,
        earlier_seconds: draft.state.awaited_checks_seconds,
    };
    if is_busy || waits_for_other || draft.plan.spec.checks.is_empty() {
        wait.since = None;
        wait.earlier_seconds = 0;
    } else if is_paused {
        let waited = wait.since.take().map_or(0, |since| ctx.now.duration_since(since).as_secs().max(0));
        wait.earlier_seconds = wait.earlier_seconds.saturating_add(i32::try_from(waited).unwrap_or(i32::MAX));
    } else if wait.awaited.is_some() {
        wait.since.get_or_insert(next_second(ctx.now).0);
    }
    wait
}

/// Returns when the plan fails if the checks still hold it.
pub fn deadline(draft: &PlanDraft<'_>) -> Option<Timestamp> {
    let (Some(_), Some(since)) = (&draft.findings.hooks.awaited, draft.state.awaiting_checks_since) else {
        return None;
    };
    let waited = SignedDuration::from_secs(draft.state.awaited_checks_seconds.into());
    Some(after(since, draft.plan.spec.checks_timeout().value().saturating_sub(waited)))
}

/// Returns why the plan ends, if it has waited for `timeouts.checks`.
pub fn timed_out(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Message> {
    let deadline = deadline(draft)?;
    ctx.wake(deadline);
    if ctx.now < deadline {
        return None;
    }
    let awaited = draft.findings.hooks.awaited.as_ref()?;
    Some(compose!(
        "the checks did not pass within {} (timeouts.checks): {}",
        draft.plan.spec.checks_timeout().to_string(),
        awaited
    ))
}
