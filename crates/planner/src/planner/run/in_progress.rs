//! Gives each node in progress its step, and puts the results into the plan.

use drainplan_model::api::{NodePhase, NodeReason, YieldedNode};
use drainplan_model::cluster::{Claim, Text};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use crate::planner::context::Context;
use crate::planner::cordon::autoscaler;
use crate::planner::decision::request::Request;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::evictions::deadlock::Deadlock;
use crate::planner::gates::{slots, stops};
use crate::planner::lifecycle::{drain, repeated};
use crate::planner::maintenance_steps::{in_work, losses};
use crate::planner::messages;
use crate::planner::moves::returning_pods::Refilled;
use crate::planner::node_step::step::Step;
use crate::planner::node_step::transition::{self, Next, Requeue};
use crate::planner::stored::plan_state::NodeState;

/// Advances the nodes in progress, in the order of the plan. Nodes that are no longer selected come last.
///
/// A deleted plan goes on only with the nodes in maintenance, which may have a request.
pub fn step_nodes(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    let mut names: Vec<Text> = draft.state.in_progress().map(|(name, _)| name.clone()).collect();
    names.retain(|name| !draft.known.is_being_deleted() || draft.state.is_in_maintenance(name));
    names.sort_by_key(|name| {
        (!draft.targets.selection.contains(name), draft.targets.selection.position(name))
    });
    for name in names {
        let Some(state) = draft.state.nodes.remove(&name) else { continue };
        let jobs = draft.state.jobs.iter().filter(|job| *job.node == *name).cloned().collect();
        let mut step = Step { name, state, jobs, job_attempts: draft.state.job_attempts, ..Step::default() };
        let is_ours = |claim: Claim<'_>| claim.uid == draft.uid();
        let claimed = ctx.cluster.node(&step.name).filter(|node| Claim::on(node).is_some_and(is_ours));
        if let Some(node) = claimed {
            step.state.copy_keepers(node);
        }
        let next = if step.state.phase == NodePhase::Maintenance {
            in_work::step(draft, ctx, &mut step)
        } else {
            drain::step(draft, ctx, &mut step)
        };
        if ctx.mode.annotates_cordons
            && let Some(patch) = claimed.and_then(|node| autoscaler::guard_cordon(node))
        {
            // Only one patch of a node can succeed.
            step.requests.retain(|request| !matches!(request, Request::PatchNode { .. }));
            step.requests.push(patch);
        }
        if matches!(next, Next::Skip(..) | Next::Fail(..)) && ctx.cluster.node(&step.name).is_none() {
            losses::lose_in_maintenance(draft.known, ctx, &step.name, &mut draft.state);
            if let Some(stop) = stops::of_loss(draft, ctx) {
                draft.findings.stops.insert(0, stop);
            }
        }
        if matches!(next, Next::Done(_)) {
            losses::count_success(ctx, &step, &mut draft.state);
        }
        if matches!(next, Next::Maintain(_)) {
            ctx.taken.in_maintenance.insert(step.name.clone());
            repeated::record(&draft.plan.spec, &step.name, ctx.now, &mut draft.state);
        }
        finish(draft, ctx.now, step, next);
    }
}

fn finish(draft: &mut PlanDraft<'_>, now: Timestamp, step: Step, next: Next) {
    let Step {
        name,
        state,
        jobs,
        job_attempts,
        requests,
        pods,
        draining,
        pods_awaiting_status,
        refilled,
        is_offered,
        warning,
    } = step;
    draft.actions.offered.extend(is_offered.then(|| name.clone()));
    for job in jobs {
        match draft.state.jobs.iter_mut().find(|old| old.node == job.node && old.step == job.step) {
            Some(old) => *old = job,
            None => draft.state.jobs.push(job),
        }
    }
    draft.state.job_attempts = job_attempts;
    draft.actions.requests.extend(requests);
    if !matches!(next, Next::Requeue(_)) {
        draft.pods.extend(pods.map(|pods| (name.clone(), pods)));
    }
    draft.actions.draining.extend(draining);
    draft.actions.pods_awaiting_status.extend(pods_awaiting_status);
    draft.state.warn_of(warning);
    for (other, Refilled { uid, message, pods }) in refilled {
        let done =
            NodeState { uid, drained_at: None, ..draft.state.node(&other).unwrap_or_default().into_owned() };
        transition::apply(
            &mut draft.state,
            &other,
            done,
            Next::Fail(NodeReason::PodsArrived, message.into()),
            now,
        );
        draft.pods.insert(other, pods);
    }
    transition::apply(&mut draft.state, &name, state, next, now);
}

/// Releases a node: it is pending again and starts after the other one.
pub fn resolve_deadlock(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, deadlock: &Deadlock) {
    let Deadlock { node: name, earlier: to, replacement, .. } = deadlock;
    let Some(state) = draft.state.nodes.remove(name) else { return };
    draft.actions.draining.retain(|node| node.node != *name);
    draft.pods.remove(name);
    draft.waiting.holds.insert(name.clone(), slots::waiting(ctx, messages::yielded(to)));
    let yielded = YieldedNode {
        name: name.to_string(),
        uid: state.uid.clone(),
        to: to.to_string(),
        at: Time(ctx.now),
        pods_evicted: state.evicted,
        message: messages::yields(name, to, replacement),
    };
    transition::apply(&mut draft.state, name, state, Next::Requeue(Requeue::Deadlock(yielded)), ctx.now);
}
