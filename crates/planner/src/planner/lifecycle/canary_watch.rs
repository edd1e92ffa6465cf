//! Canaries that are done: they pass, fail, or are deleted.

use drainplan_model::api::{
    CanaryPhase, DrainPlanSpec, Message, NodePhase, NodeReason, Problem, WarningReason, after, compose,
};
use drainplan_model::cluster::Text;
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::{Context, SoakEnd};
use crate::planner::gates::canary::{end_of, soaked_at};
use crate::planner::maintenance::record::{Failure, QUIET};
use crate::planner::maintenance_steps::look::vanished;
use crate::planner::messages;
use crate::planner::node_step::transition::{self, Next};
use crate::planner::order::canaries::{are_started, in_phase};
use crate::planner::stored::plan_state::{KnownPlan, NodeState, PlanState};

/// How long the cordon of a failed canary is tried.
const CORDON_TIME: SignedDuration = SignedDuration::from_secs(30);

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
        if is_gone && state.was_being_removed() {
            // An autoscaler has removed the empty node. The next one becomes a canary.
            state.canary = None;
            lose(&name, plan_state);
        } else if let Some((why, deadline)) = awaited(known, ctx, &name, &state) {
            all_pass = false;
            first_awaited.get_or_insert_with(|| compose!("{name}: {}", why));
            if deadline.is_some_and(|at| !ctx.waits_until(at)) {
                state.set_left_cordoned(ctx.found.failures.get(&name).is_some_and(Failure::needs_cordon));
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
    plan_state.warn_of([Problem::warning(WarningReason::CanaryLost, messages::canary_lost(name)).on([name])]);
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
        _ if let Some(failure) = ctx
            .found
            .failures
            .get(name)
            .filter(|it| it.needs_cordon() && Some(it.at) >= state.finished_at) =>
        {
            (failure.cause.as_str(), ctx.now)
        }
        _ if let Some(worse) = ctx.found.unhealthy.get(name) => {
            (&*worse.cause.whole_cause(), after(worse.fails_at, QUIET + CORDON_TIME))
        }
        _ if ctx.cluster.node(name).is_none() => ("its Node object was deleted", latest),
        _ if ctx.will_be_released(name) => return Some(("a plan works on it".into(), None)),
        SoakEnd::Unknown => ("its observation period has not begun", latest),
    };
    Some((why.into(), Some(deadline)))
}
