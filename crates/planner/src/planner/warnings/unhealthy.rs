//! The warning about nodes that lack something after their maintenance, and have not failed yet.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};

use crate::api::{Message, NodePhase, NodeStatus, Problem, WarningReason, after, compose};
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::node_record::daemon_pods;
use crate::planner::node_record::health::Health;
use crate::planner::stored::record::Versions;
use crate::planner::stored::seconds::as_stored;

/// A node in service that is unhealthy for less, as during the rollout of a DaemonSet, is not worth a warning.
const IN_SERVICE: SignedDuration = SignedDuration::from_mins(1);
/// The pods of a machine that has just booted get longer.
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
    if ctx.is_before(after(since, AFTER_BOOT)) {
        return None;
    }
    let lack =
        Health::of(ctx, ctx.cluster.node(&listed.name)?, &daemon_pods::baseline(state)).problem(ctx)?;
    Some(problem(ctx, &listed.name, &lack, since, draft.maintenance_deadline(state)?))
}

fn in_service(ctx: &Context<'_>, name: &str) -> Option<Problem> {
    let found =
        ctx.found.unhealthy.get(name).filter(|found| !ctx.is_before(after(found.since, IN_SERVICE)))?;
    Some(problem(ctx, name, &found.cause, found.since, found.fails_at))
}

fn problem(ctx: &Context<'_>, name: &str, lack: &Message, since: Timestamp, fails_at: Timestamp) -> Problem {
    let machine = ctx.cache.records.all.get(name).zip(ctx.cluster.node(name));
    let update = machine.and_then(|(record, node)| messages::update(&record.before, &Versions::of(node)));
    let deadline =
        (ctx.now < fails_at).then(|| compose!(". Unless it recovers, the node can fail at {}", fails_at));
    Problem {
        summary: messages::is_unhealthy(name, update.as_deref()),
        since: Some(as_stored(since)),
        ..Problem::error(WarningReason::WatchedNodeUnhealthy.as_str(), compose!("{}{}", lack, deadline))
    }
    .on([name])
}
