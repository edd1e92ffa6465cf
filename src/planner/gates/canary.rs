//! `pace.canary`: the first nodes go alone, and the others start when these have stayed well for a time.
//!
//! A canary is a watched node that the others wait for. `node_record/soak.rs` keeps its time.
//!
//! In an upgrade the control plane goes before all workers, and shows little about them. So it has one canary of its own.

use jiff::{SignedDuration, Timestamp};

use super::control_plane;
use super::hold::{Ends, Hold, Scope};
use crate::api::{
    Canary, CanaryPhase, DrainPlanSpec, Message, NodePhase, NodeReason, WarningReason, after, compose,
};
use crate::cluster::{Node, Text};
use crate::planner::context::{Context, SoakEnd};
use crate::planner::draft::PlanDraft;
use crate::planner::lifecycle::transition::{self, Next};
use crate::planner::lifecycle::vanished;
use crate::planner::messages;
use crate::planner::node_record::format::QUIET;
use crate::planner::state::plan_state::{KnownPlan, NodeState, PlanState};

/// After so many canaries that were deleted, the plan tries no other. It would update all nodes as canaries, and observe none.
const MAX_LOST: usize = 3;
/// How long the cordon of a failed canary is tried.
const CORDON_TIME: SignedDuration = SignedDuration::from_secs(30);

/// Returns the canaries in a phase. Another node takes the place of one that was not drained.
fn in_phase(plan_state: &PlanState, phase: CanaryPhase) -> impl Iterator<Item = (&Text, &NodeState)> {
    let counts = |state: &NodeState| state.is_in_progress() || state.was_done();
    plan_state.nodes.iter().filter(move |(_, state)| state.canary == Some(phase) && counts(state))
}

/// Whether all canaries that are observed together have been started.
pub fn are_started(spec: &DrainPlanSpec, plan_state: &PlanState, ctx: &Context<'_>) -> bool {
    let Some(canary) = spec.canary() else { return false };
    let observed = || in_phase(plan_state, CanaryPhase::Observed);
    observed().count() >= canary.nodes()
        || observed().any(|(name, _)| control_plane::goes_first(spec, ctx, name))
}

/// Whether a node becomes a canary if it is started now.
pub fn is_needed(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text) -> bool {
    let group = |name| control_plane::goes_first(&draft.plan.spec, ctx, name);
    draft.plan.spec.canary().is_some() && passed(draft, ctx).all(|name| group(name) != group(node))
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
    let is_worker = |name: &Text| !control_plane::goes_first(&draft.plan.spec, ctx, name);
    let has_passed = passed(draft, ctx).any(is_worker);
    draft.plan.spec.canary().is_some() && !has_passed && !are_started(&draft.plan.spec, &draft.state, ctx)
}

/// Whether a node would show less than others as a canary: a pod that is broken already is not observed.
pub fn is_doubtful(ctx: &Context<'_>, node: &str) -> bool {
    ctx.cluster.pods_on(node).any(|pod| pod.stays_unready())
}

/// Holds a node until the canaries have passed.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    draft.plan.spec.canary()?;
    if draft.state.lost_canaries.len() >= MAX_LOST
        && in_phase(&draft.state, CanaryPhase::Observed).next().is_none()
    {
        let message = messages::canaries_lost(&draft.state.lost_canaries);
        let if_failed = Some(messages::no_canary_passed(&draft.state.lost_canaries));
        return Some(Hold {
            if_failed: if_failed.map(Message::from),
            ..Hold::new(NodeReason::AwaitingCanary, Scope::Plan, Ends::ByChange, message)
        });
    }
    let observed: Vec<&Text> = in_phase(&draft.state, CanaryPhase::Observed).map(|(name, _)| name).collect();
    if observed.is_empty() {
        return of_earlier_run(draft, ctx);
    }
    let joins = || {
        !are_started(&draft.plan.spec, &draft.state, ctx)
            && !control_plane::goes_first(&draft.plan.spec, ctx, &node.name)
    };
    let message = (!joins()).then(|| messages::awaiting_canary(&observed, draft.findings.canary.as_ref()))?;
    // A worker is the canary if no member of the control plane could be started. The other workers then do not wait for the members.
    let delays_workers = observed.iter().any(|name| ctx.cluster.is_control_plane(name));
    let ends = match in_phase(&draft.state, CanaryPhase::Observed)
        .map(|(name, state)| end_of(draft.known, ctx, name, state))
        .max()
    {
        Some(SoakEnd::At(at)) if are_started(&draft.plan.spec, &draft.state, ctx) => Ends::At(at),
        _ => Ends::by_itself_if(are_started(&draft.plan.spec, &draft.state, ctx)),
    };
    Some(Hold { delays_workers, ..Hold::new(NodeReason::AwaitingCanary, Scope::Plan, ends, message) })
}

/// Holds a node for a canary that no status lists: it has recovered after its run, or its plan was created again.
fn of_earlier_run(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    ctx.found.soaks.get(draft.name())?.iter().find_map(|(name, end)| {
        let SoakEnd::At(at) = *end else { return None };
        let why = compose!("{name}: {}", messages::canary_soaks(at));
        Some(Hold::new(
            NodeReason::AwaitingCanary,
            Scope::Plan,
            Ends::At(at),
            messages::awaiting_canary(&[], Some(&why)),
        ))
    })
}

/// Returns when a canary of this run passes.
fn end_of(known: &KnownPlan, ctx: &Context<'_>, name: &Text, state: &NodeState) -> SoakEnd {
    let spec = &known.plan.spec;
    if state.is_in_progress() {
        return SoakEnd::Unknown;
    }
    if !spec.expects_return() {
        // The machine may be off or gone as planned, so only the time counts.
        let at = soaked_at(spec, state);
        return if ctx.is_before(at) { SoakEnd::At(at) } else { SoakEnd::Passed };
    }
    let is_watched = known.state.nodes.get(name).is_some_and(NodeState::was_done);
    let end = ctx.found.soaks.get(known.name()).and_then(|soaks| soaks.get(name));
    end.filter(|_| is_watched && !ctx.found.unhealthy.contains_key(name)).copied().unwrap_or(SoakEnd::Unknown)
}

/// Observes the canaries that are done. They pass together, or one fails at its deadline. Returns why one has not passed.
pub fn observe(known: &KnownPlan, ctx: &Context<'_>, plan_state: &mut PlanState) -> Option<Message> {
    known.plan.spec.canary()?;
    if known.has_new_spec() {
        plan_state.lost_canaries.clear();
    }
    let observed = in_phase(plan_state, CanaryPhase::Observed);
    let observed: Vec<(Text, NodeState)> =
        observed.map(|(name, state)| (name.clone(), state.clone())).collect();
    let mut all_pass = true;
    let mut first_awaited = None;
    for (name, mut state) in observed {
        if state.is_in_progress() {
            all_pass = false;
            continue;
        }
        let spec = &known.plan.spec;
        let is_gone = vanished::follow(spec, ctx, &name, &mut state).is_none();
        if is_gone && state.maintenance.removal_announced {
            // An autoscaler has removed the empty node. The next one becomes a canary.
            state.canary = None;
            lose(&name, plan_state);
        } else if let Some((why, deadline)) = awaited(known, ctx, &name, &state) {
            all_pass = false;
            first_awaited.get_or_insert_with(|| compose!("{name}: {}", why));
            if deadline.is_some_and(|at| !ctx.is_before(at)) {
                state.maintenance.left_cordoned = ctx.found.failures.get(&name).is_some_and(|it| !it.retried);
                let message = messages::canary_failed(&why);
                transition::apply(
                    plan_state,
                    &name,
                    state,
                    Next::Fail(NodeReason::CanaryFailed, message),
                    ctx.now,
                );
                continue;
            }
        }
        plan_state.nodes.insert(name, state);
    }
    lose_skipped(&known.plan.spec, plan_state);
    if all_pass && are_started(&known.plan.spec, plan_state, ctx) {
        plan_state.lost_canaries.clear();
        let is_observed =
            |state: &&mut NodeState| state.canary == Some(CanaryPhase::Observed) && state.was_done();
        for state in plan_state.nodes.values_mut().filter(is_observed) {
            state.canary = Some(CanaryPhase::Passed);
        }
    }
    first_awaited
}

/// Finds the canaries that were deleted during a maintenance from which they should have returned.
fn lose_skipped(spec: &DrainPlanSpec, plan_state: &mut PlanState) {
    let expects_return = spec.expects_return();
    let nodes = plan_state.nodes.iter_mut();
    let skipped = nodes.filter(|(_, state)| {
        expects_return && state.phase == NodePhase::Skipped && state.drained_at.is_some()
    });
    let lost: Vec<Text> =
        skipped.filter_map(|(name, state)| state.canary.take().map(|_| name.clone())).collect();
    for name in lost {
        lose(&name, plan_state);
    }
}

/// Records a canary that was deleted before it had passed.
fn lose(name: &str, plan_state: &mut PlanState) {
    plan_state.lost_canaries.push(name.to_owned());
    plan_state.warn(WarningReason::CanaryLost, messages::canary_lost(name));
}

/// Says why a canary that is done has not passed. Usually its watch fails it. The deadline is for a Node that is gone, or cannot be changed.
fn awaited(
    known: &KnownPlan,
    ctx: &Context<'_>,
    name: &Text,
    state: &NodeState,
) -> Option<(Message, Option<Timestamp>)> {
    let spec = &known.plan.spec;
    let latest = after(soaked_at(spec, state), spec.maintenance_timeout().value());
    let (why, deadline) = match end_of(known, ctx, name, state) {
        SoakEnd::Passed => return None,
        SoakEnd::At(at) => return Some((messages::canary_soaks(at), None)),
        _ if let Some(failure) =
            ctx.found.failures.get(name).filter(|it| !it.retried && Some(it.at) >= state.finished_at) =>
        {
            (failure.cause.as_str(), ctx.now)
        }
        _ if let Some(worse) = ctx.found.unhealthy.get(name) => {
            (worse.cause.text(), after(worse.fails_at, QUIET + CORDON_TIME))
        }
        _ if ctx.cluster.node(name).is_none() => ("its Node object was deleted", latest),
        _ if ctx.will_be_released(name) => return Some(("a plan works on it".into(), None)),
        SoakEnd::Unknown => ("its watch has not begun", latest),
    };
    Some((why.into(), Some(deadline)))
}

/// Returns when a canary passes at the earliest.
fn soaked_at(spec: &DrainPlanSpec, state: &NodeState) -> Timestamp {
    let soak = spec.canary().map_or(SignedDuration::ZERO, Canary::soak);
    after(state.finished_at.unwrap_or_default(), soak)
}
