//! The warning about nodes that lack something after their maintenance, and have not failed yet.

use std::collections::BTreeSet;

use drainplan_model::api::{NodePhase, NodeStatus, Problem, ProblemReason, WarningReason, after, compose};
use jiff::SignedDuration;

use crate::planner::context::{Context, Unhealthy};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::health::comparison::Health;
use crate::planner::maintenance::record::Versions;
use crate::planner::messages;
use crate::planner::pods::cordoned_out;
use crate::planner::stored::seconds::as_stored;

/// When an unhealthy node in service is an error. Before, it is a warning, because the rollout of a DaemonSet looks the same.
const IN_SERVICE: SignedDuration = SignedDuration::from_mins(1);
/// The pods of a machine that has just booted get longer, and only those that fail are a warning meanwhile.
const AFTER_BOOT: SignedDuration = SignedDuration::from_mins(2);

/// Returns one problem for each such node.
pub fn problems(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Problem> {
    let listed = draft.plan.status.iter().flat_map(|status| &status.nodes);
    let mut problems: Vec<Problem> = listed.filter_map(|node| in_maintenance(draft, ctx, node)).collect();
    let watched: BTreeSet<&str> =
        draft.findings.stops.iter().filter(|stop| !stop.stalls()).map(|stop| &*stop.node).collect();
    problems.extend(watched.into_iter().filter_map(|name| in_service(ctx, name)));
    problems
}

fn in_maintenance(draft: &PlanDraft<'_>, ctx: &Context<'_>, listed: &NodeStatus) -> Option<Problem> {
    let since = listed.update.as_ref()?.done_at.as_ref()?.0;
    let state =
        draft.state.nodes.get(listed.name.as_str()).filter(|state| state.phase == NodePhase::Maintenance)?;
    let is_early = ctx.waits_until(after(since, AFTER_BOOT));
    let mut health = Health::of(ctx, ctx.cluster.node(&listed.name)?, &state.baseline());
    health.pods.retain(|_, pod| pod.is_none_or(|pod| cordoned_out::cause_of(ctx, pod).is_none()));
    if is_early && !health.is_broken(since) {
        return None;
    }
    let found = health.unhealthy(health.problem(ctx)?, since, state.maintenance_deadline(&draft.plan.spec)?);
    problem(ctx, &listed.name, &found, is_early)
}

fn in_service(ctx: &Context<'_>, name: &str) -> Option<Problem> {
    let found = ctx.found.unhealthy.get(name)?;
    let is_early = ctx.waits_until(after(found.since, IN_SERVICE));
    problem(ctx, name, found, is_early)
}

fn problem(ctx: &Context<'_>, name: &str, found: &Unhealthy, is_early: bool) -> Option<Problem> {
    let node = ctx.cluster.node(name)?;
    let record = ctx.cache.records.all.get(name);
    let update = record.and_then(|record| messages::update(&record.before, &Versions::of(node)));
    let deadline = (ctx.now < found.fails_at)
        .then(|| compose!(". Unless it recovers, the node can fail at {}", found.fails_at));
    let mut message = compose!("{}{}", found.cause, deadline);
    if !node.unschedulable && node.is_ready() {
        message = message.with(messages::remedies::keep_pods_away(name));
    }
    let problem = if is_early {
        Problem::warning(ProblemReason::NodeUnhealthy, message)
    } else {
        Problem::error(WarningReason::WatchedNodeUnhealthy, message)
    };
    let summary = messages::is_unhealthy(name, update.as_deref());
    Some(Problem { summary, since: Some(as_stored(found.since)), ..problem }.on([name]))
}
