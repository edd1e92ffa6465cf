//! The first steps of a plan, which fill in its findings.

use drainplan_model::api::{AfterDrain, Problem, StallReason, WarningReason};
use drainplan_model::cluster::Text;

use super::targets;
use crate::planner::context::Context;
use crate::planner::draft::findings::Stall;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{check_queries, kured, stops};
use crate::planner::health::new_nodes;
use crate::planner::maintenance_steps::losses;
use crate::planner::messages;
use crate::planner::moves::owners;
use crate::planner::stored::fields;
use crate::planner::windows::calendar::Calendar;
use crate::planner::windows::window_state::WindowState;

/// Finds out whether the plan may work. The first cause that stalls it is reported.
pub fn look_around(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    if draft.known.is_restored() {
        draft.stall(StallReason::Restored, messages::restored(draft.name()));
    }
    check_spec(draft, ctx);
    if draft.plan.spec.method().follows_drift && ctx.cluster.karpenter.is_none() {
        draft.stall(StallReason::NodeClaimsUnreadable, messages::claims_unreadable());
    }
    read_hooks(draft, ctx);
    check_names(draft, ctx);
    if draft.is_between_runs() {
        owners::forget_recovered(ctx, &mut draft.state);
    }
    if draft.state.finished.is_some() || draft.stands_by() {
        check_hooks(draft);
    }
    targets::find_needs(draft, ctx);
    find_stops(draft, ctx);
    watch_new_nodes(draft, ctx);
    draft.findings.kured = kured::find(draft, ctx);
    check_crd(draft, ctx);
}

/// Looks at the nodes that have taken the place of deleted ones, and stalls the plan for one that stays unhealthy.
pub fn watch_new_nodes(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let (mut found, stall) = new_nodes::find(draft, ctx);
    if let Some(known) = &mut draft.state.new_nodes {
        known.unhealthy_since = std::mem::take(&mut found.unhealthy_since);
        known.broken = found.broken.take();
    }
    if draft.is_at_rest() && found.awaited.is_none() {
        // The last run has failed, and no node is left for another one.
        draft.state.new_nodes = None;
    }
    draft.findings.new_nodes = found;
    if let Some(why) = stall {
        draft.stall(StallReason::NewNodeUnhealthy, why);
        draft.state.idle_since = None;
    }
}

/// Stalls the plan if the CRD cannot store the state of its nodes, and warns if only a report is lost.
fn check_crd(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let fields = &ctx.memory.unstored_fields;
    if fields.is_empty() {
        return;
    }
    let needed: Vec<String> = fields.iter().filter(|field| !fields::is_report(field)).cloned().collect();
    if draft.is_preflight() || needed.is_empty() {
        draft
            .notes
            .problems
            .push(Problem::warning(WarningReason::StatusPruned, messages::outdated_crd(fields, false)));
    } else {
        draft.stall(StallReason::OutdatedCrd, messages::outdated_crd(&needed, true));
        // The pending nodes get their whole time when the CRD is right.
        draft.state.idle_since = None;
    }
}

/// Stalls the plan if its spec makes no sense, and reads its windows.
fn check_spec(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if draft.plan.spec.then().is_none() {
        // The schema requires this field, but a plan may be older than the schema.
        let message = "afterDrain.then is missing: write KeepCordoned or Uncordon".to_owned();
        draft.stall(StallReason::InvalidSpec, message);
    }
    if let Some(problem) = draft
        .plan
        .spec
        .after_drain
        .as_ref()
        .and_then(AfterDrain::problem)
        .or(draft.plan.spec.replacement_problem())
    {
        draft.stall(StallReason::InvalidSpec, problem.to_owned());
    }
    let problem = match Calendar::of(&draft.plan.spec) {
        Ok(calendar) => {
            draft.findings.window = WindowState::at(ctx.now, &calendar);
            draft.findings.window.changes().for_each(|change| ctx.wake(change));
            if draft.findings.window.is_never_open() {
                messages::awaiting_window(false, None)
            } else if draft.repeats()
                && !draft.plan.spec.is_standing()
                && draft.findings.window.never_closes()
            {
                messages::never_opens_again().into()
            } else {
                return;
            }
        }
        Err(problem) => problem.into(),
    };
    draft.stall(StallReason::InvalidSpec, problem);
}

fn read_hooks(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let answers = check_queries::answers(draft, ctx);
    draft.findings.hooks = answers.hooks;
    draft.actions.requests.extend(answers.requests);
    if let Some(why) = answers.invalid {
        draft.stall(StallReason::InvalidSpec, why);
    }
}

/// Stalls the plan for a wrong expression or template.
pub fn check_hooks(draft: &mut PlanDraft<'_>) {
    if let Some(why) = check_queries::why_invalid(draft) {
        draft.stall(StallReason::InvalidSpec, why);
    }
}

/// Finds names in the spec that have never matched a node. A typo must not count as a node that is done.
///
/// A node that existed once and was deleted since is not among them.
fn check_names(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    if draft.plan.spec.nodes.selector.is_some() {
        draft.state.missing.clear();
        return;
    }
    let is_new = draft.known.has_new_spec();
    let selection = ctx.cache.selections.select(draft.plan, ctx.cluster, draft.state.started_at);
    let is_missing = |name: &&Text| {
        ctx.cluster.node(name).is_none()
            && draft.state.node(name).is_none()
            && (is_new || draft.state.missing.contains(&***name))
    };
    draft.state.missing = selection.missing.iter().filter(is_missing).map(ToString::to_string).collect();
    let is_working = draft.state.started_at.is_some() && draft.state.finished.is_none();
    if !is_working
        && !draft.is_preflight()
        && let Some(Stall(reason, message)) = Stall::nodes_missing(ctx.cluster, &draft.state.missing)
    {
        draft.stall(reason, message);
    }
}

/// Finds the nodes that may have got a bad update.
fn find_stops(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let (found, passed_over) = stops::find(draft, ctx);
    draft.findings.stops = found;
    let passed_over = passed_over.map(|text| Problem::warning(WarningReason::FailurePassedOver, text));
    draft.notes.problems.extend(passed_over.into_iter().chain(stops::unreadable_records(draft, ctx)));
    losses::follow(draft.known, ctx, &mut draft.state);
    if let Some(stop) = stops::of_loss(draft, ctx) {
        draft.findings.stops.insert(0, stop);
    }
    if let Some(why) = stops::prevents_run(draft, ctx) {
        draft.stall(StallReason::NodeNotBack, why);
    }
}
