//! Which nodes need a plan? `nodes.when` and the target version say it, and `repeat: WhenNeeded` acts on it without a person.
//!
//! [`watched`] finds the nodes with a signal, [`verdict`] judges each by its record and the time, and [`survey`] sums that up.
//! [`standing`] starts the runs. `docs/windows.md` has the rules.

pub mod known;
pub mod standing;
pub mod survey;
mod verdict;
mod watched;

use std::sync::Arc;

use self::survey::Survey;
use crate::api::{NodeReason, StallReason, WarningReason};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::gates::hold::{Ends, Hold, Scope};
use crate::planner::messages;
use crate::planner::state::plan_state::{PlanState, Warning};
use crate::planner::state::selection::RemainingNodes;

/// Finds the nodes that need a plan, and stalls the plan if it must not act on that.
pub fn observe(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    let spec = &draft.plan.spec;
    if let Some(problem) = spec.signal_problem() {
        draft.stall(StallReason::InvalidSpec, problem);
        return;
    }
    if spec.nodes.when.is_empty() && !spec.is_standing() {
        return;
    }
    let survey = survey(draft, ctx);
    survey.changes_at.into_iter().for_each(|at| ctx.wake(at));
    if !draft.is_preflight() {
        let records = survey.records.iter().take(standing::MAX_RECORDS);
        let patches = records
            .filter_map(|(name, record)| Some(record.clone().write(ctx.cluster.node(name)?, draft.name())));
        let patches: Vec<_> = patches.collect();
        draft.actions.requests.extend(patches);
    }
    let has_run = draft.state.started_at.is_some() && draft.state.finished.is_none();
    if survey.selected == 0
        && spec.is_standing()
        && spec.nodes.selector.is_some()
        && !spec.nodes.may_be_none()
        && !has_run
    {
        draft.stall(StallReason::NoNodes, messages::no_nodes(&spec.nodes));
    }
    let limit = spec.max_signalled(survey.selected);
    if survey.faulty.len() > limit && (draft.state.finished.is_none() || spec.is_standing()) {
        let message = messages::too_many_signals(&survey.faulty, &survey.kept_out, survey.selected, limit);
        draft.stall(StallReason::TooManySignals, message);
        draft.state.idle_since = None;
    } else if spec.may_keep_nodes_out() && survey.kept_out.len() >= limit && !survey.wanted.is_empty() {
        draft.stall(StallReason::TooManySignals, messages::too_many_kept_out(&survey.kept_out, limit));
        draft.state.idle_since = None;
    }
    draft.targets.needs = Some(survey);
}

fn survey(draft: &PlanDraft<'_>, ctx: &mut Context<'_>) -> Arc<Survey> {
    let known = ctx.cache.needs.entry(draft.uid().to_owned()).or_default();
    let (read, has_changed) = known.watched.update(draft.plan, ctx.cluster);
    known.visited += read;
    let still_holds = |(of, survey): &(Arc<PlanState>, Arc<Survey>)| {
        Arc::ptr_eq(of, &draft.known.state)
            && !has_changed
            && !survey.is_momentary
            && survey.changes_at.is_none_or(|at| ctx.now < at)
    };
    let (_, survey) = known.survey.take().filter(still_holds).unwrap_or_else(|| {
        known.visited += known.watched.nodes.len();
        (
            Arc::clone(&draft.known.state),
            Arc::new(Survey::of(draft.plan, draft.written, draft.is_preflight(), &known.watched, ctx.now)),
        )
    });
    known.survey = Some((Arc::clone(&draft.known.state), Arc::clone(&survey)));
    survey
}

/// Names the nodes whose maintenance has not ended their need.
pub fn need_remains(draft: &PlanDraft<'_>) -> Option<String> {
    let unhelped = &draft.targets.needs.as_ref()?.unhelped;
    (!unhelped.is_empty()).then(|| messages::need_remains(unhelped))
}

/// Warns in a preflight if `nodes.maxSignalled` would not stop a false alarm on all nodes.
pub fn no_signal_limit(draft: &PlanDraft<'_>) -> Option<Warning> {
    let selected = draft.targets.needs.as_ref().filter(|_| draft.is_preflight())?.selected;
    let limit = draft.plan.spec.max_signalled(selected);
    let is_unlimited = draft.plan.spec.nodes.watches_faults() && (1..=limit).contains(&selected);
    is_unlimited.then(|| (WarningReason::NoSignalLimit, messages::no_signal_limit(limit, selected)))
}

/// Leaves only those pending nodes in the run that need the plan. A node that was started is finished whatever its signal does.
pub fn narrow(draft: &mut PlanDraft<'_>) {
    let Some(needs) = &draft.targets.needs else { return };
    if draft.is_preflight() && (draft.repeats() || !draft.findings.window.is_open()) {
        // Any node may need the plan by the time it runs.
        return;
    }
    let by_name: Vec<_> =
        needs.wanted.keys().filter(|name| draft.targets.remaining.contains(name)).cloned().collect();
    let mut in_order = by_name.clone();
    in_order.sort_by_key(|name| draft.targets.selection.position(name));
    draft.targets.remaining = Arc::new(RemainingNodes { by_name, in_order });
}

/// Holds a node whose signal has not held for long enough.
pub fn hold(draft: &PlanDraft<'_>, node: &Node) -> Option<Hold> {
    let at = draft.targets.needs.as_ref()?.wanted.get(&node.name)?.ripe_at?;
    Some(Hold::new(
        NodeReason::AwaitingSignal,
        Scope::Unavailable,
        Ends::At(at),
        messages::signal_must_last(at),
    ))
}

/// Whether the signal of a node has cleared, or has begun anew, before the plan has cordoned the node.
pub fn has_cleared(draft: &PlanDraft<'_>, node: &Node) -> bool {
    let is_due =
        |needs: &Arc<Survey>| needs.wanted.get(&node.name).is_some_and(|wanted| wanted.ripe_at.is_none());
    draft.targets.needs.as_ref().is_some_and(|needs| !is_due(needs))
}

/// Whether a node is drained and kept out, because its fault has come back after the last maintenance.
pub fn has_returned(draft: &PlanDraft<'_>, node: &Node) -> bool {
    draft
        .targets
        .needs
        .as_ref()
        .and_then(|needs| needs.wanted.get(&node.name))
        .is_some_and(|wanted| wanted.has_returned)
}
