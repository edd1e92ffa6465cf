//! Which nodes are canaries.
//!
//! In an upgrade the control plane goes before all workers, and shows little about them. So it has one canary of its own.

use drainplan_model::api::{CanaryPhase, DrainPlanSpec};
use drainplan_model::cluster::Text;

use super::upgrades;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::stored::plan_state::{NodeState, PlanState};

/// Returns the canaries in a phase. Another node takes the place of one that was not drained.
pub fn in_phase(plan_state: &PlanState, phase: CanaryPhase) -> impl Iterator<Item = (&Text, &NodeState)> {
    let counts = |state: &NodeState| state.is_in_progress() || state.was_done();
    plan_state.nodes.iter().filter(move |(_, state)| state.canary == Some(phase) && counts(state))
}

/// Whether all canaries that are observed together have been started.
pub fn are_started(spec: &DrainPlanSpec, plan_state: &PlanState, ctx: &Context<'_>) -> bool {
    let Some(canary) = spec.canary() else { return false };
    let observed = || in_phase(plan_state, CanaryPhase::Observed);
    observed().count() >= canary.nodes() || observed().any(|(name, _)| upgrades::goes_first(spec, ctx, name))
}

/// With Karpenter the canaries are new nodes, which `gates/new_nodes.rs` waits for.
fn has_canaries(spec: &DrainPlanSpec) -> bool {
    spec.canary().is_some() && !spec.method().adds_nodes_first
}

/// Whether a node becomes a canary if it is started now.
pub fn is_needed(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text) -> bool {
    let group = |name| upgrades::goes_first(&draft.plan.spec, ctx, name);
    has_canaries(&draft.plan.spec) && passed(draft, ctx).all(|name| group(name) != group(node))
}

/// Returns the canaries that have passed. One with an earlier target version shows nothing about the present one.
fn passed<'r>(draft: &'r PlanDraft<'_>, ctx: &'r Context<'_>) -> impl Iterator<Item = &'r Text> {
    let target = draft.plan.spec.target_version();
    let counts = move |name: &&Text| {
        target
            .zip(ctx.cluster.node(name))
            .is_none_or(|(target, node)| target.is_reached_by(&node.kubelet_version))
    };
    in_phase(&draft.state, CanaryPhase::Passed).map(|(name, _)| name).filter(counts)
}

/// Whether a canary is still to be chosen.
pub fn is_chosen_next(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let is_worker = |name: &Text| !upgrades::goes_first(&draft.plan.spec, ctx, name);
    let has_passed = passed(draft, ctx).any(is_worker);
    has_canaries(&draft.plan.spec) && !has_passed && !are_started(&draft.plan.spec, &draft.state, ctx)
}

/// Whether a node would show less than others as a canary: a pod that is broken already is not observed.
pub fn is_doubtful(ctx: &Context<'_>, node: &str) -> bool {
    ctx.cluster.pods_on(node).any(|pod| pod.stays_unready())
}
