//! Advances the records of all nodes before the first plan has its turn. No plan needs to exist for that.

use std::sync::Arc;

use jiff::Timestamp;

use super::format::{Failure, NodeRecord, QUIET, Reach, State, Watch, WorkResult, short};
use super::health::Health;
use super::watch::{self, Finding};
use super::work::{self, MAX_CAUSE, Work};
use crate::api::{WaitFor, after, names};
use crate::cluster::{Node, Text};
use crate::planner::context::{Context, Unhealthy};
use crate::planner::cordon::{keepers, release};
use crate::planner::messages;
use crate::planner::request::{NodeChange, Request};
use crate::planner::state::claims::Claim;
use crate::planner::state::node_patch::Patch;
use crate::planner::state::plan_state::NodeState;
use crate::planner::state::seconds::as_stored;

/// For each so many nodes of a run that have passed their watch, one late failure stops no plan.
const PASSED_PER_FAILURE: usize = 50;
/// Beside the first one of each plan, late failures cordon at most one of so many nodes. They may be a whole cluster that still serves.
const NODES_PER_CORDON: usize = 5;

/// What follows from one look at a record.
enum Next {
    /// Each decision looks at the node.
    Look,
    /// Nothing happens unless the node or its pods change.
    Rest,
    /// The same, until this time.
    RestUntil(Timestamp),
    /// Plans wait for the node.
    Hold(Unhealthy),
    /// The node fails, and is cordoned.
    Fail(WorkResult, Unhealthy),
}

/// Finds the nodes that hold plans. Returns the patches of the records that have changed.
pub fn follow_all(ctx: &mut Context<'_>) -> Vec<Request> {
    let mut patches = Vec::new();
    if !ctx.mode.knows_all_plans {
        return patches;
    }
    ctx.cache.records.update(ctx.cluster, ctx.now);
    let mut failing = Vec::new();
    for (node, stored) in due_records(ctx) {
        let mut record = NodeRecord::clone(&stored);
        let next = step(ctx, node, &mut record);
        let patch = write(node, &stored, &record);
        if let Some(failure) = &record.failure {
            ctx.found.failures.insert(node.name.clone(), failure.clone());
        }
        match next {
            Next::Rest | Next::RestUntil(_) if patch.is_some() || record.failure.is_some() => {}
            Next::Rest => _ = ctx.cache.records.due.remove(&node.name),
            Next::RestUntil(at) => ctx.cache.records.rest(&node.name, at),
            Next::Look => {}
            Next::Hold(unhealthy) => _ = ctx.found.unhealthy.insert(node.name.clone(), unhealthy),
            Next::Fail(result, unhealthy) => {
                ctx.found.unhealthy.insert(node.name.clone(), unhealthy.clone());
                failing.push((node, record, result, unhealthy));
            }
        }
        patches.extend(patch);
    }
    for name in &ctx.cache.records.unreadable {
        if let Some(failure) = ctx.cluster.node(name).and_then(|node| Failure::of_marks(node)) {
            ctx.found.failures.insert(name.clone(), Failure { stops: Reach::AllPlans, ..failure });
        }
    }
    // Nodes fail one by one, because each failure counts for the next. Only the first patch of a node is sent.
    if let Some((node, record, result, unhealthy)) =
        failing.into_iter().find(|it| may_cordon(ctx, it.0, &it.1))
    {
        patches.insert(0, fail(ctx, node, record, result, &unhealthy));
    }
    patches
}

fn due_records<'a>(ctx: &Context<'a>) -> Vec<(&'a Node, Arc<NodeRecord>)> {
    let known = &ctx.cache.records;
    known
        .due
        .iter()
        .filter_map(|name| Some((&**ctx.cluster.node(name)?, Arc::clone(known.all.get(name)?))))
        .collect()
}

/// Advances one record.
fn step(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) -> Next {
    complete_from_status(ctx, node, record);
    look_for_recovery(ctx, node, record);
    match record.state.clone() {
        State::Ordered | State::Begun => {
            // Somebody has removed the claim and the order, or a controller of an earlier release has ended them.
            if !is_held(ctx, node) {
                work::abandon(ctx, node, record);
            }
            unattended(ctx, node, record).map_or(Next::Look, Next::Hold)
        }
        State::Watched(watch) => step_watch(ctx, node, record, watch),
        State::Ended => {
            record.failure.take_if(|failure| failure.retried);
            Next::Rest
        }
    }
}

/// Returns the problem of a node that no plan waits for any more, and whose watch has not begun. It also returns the problem of a
/// watched node that has a new order, until the work of that order begins.
fn unattended(ctx: &Context<'_>, node: &Node, record: &NodeRecord) -> Option<Unhealthy> {
    let state = ctx.plan_named(&record.plan).and_then(|known| known.state.nodes.get(&node.name));
    let is_still_watched = record.watched_until.is_some() && record.state == State::Ordered;
    let is_awaited = state.is_some_and(NodeState::is_in_progress) && !is_still_watched;
    if is_awaited || !record.kind.is_some_and(WaitFor::restarts) {
        return None;
    }
    let health = Health::of(ctx.cluster, node, &record.baseline);
    Some(Unhealthy {
        cause: health.problem(ctx)?,
        only_pods: health.machine.is_none(),
        since: as_stored(ctx.now).0,
        fails_at: after(record.ordered_at, record.timeout),
    })
}

fn is_held(ctx: &Context<'_>, node: &Node) -> bool {
    Claim::on(node).is_some() || ctx.taken.holders.contains_key(&node.name)
}

fn step_watch(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord, mut watch: Watch) -> Next {
    // The field may have been switched off to get past a pod.
    if watch.unhealthy_since.is_some()
        && ctx.plan_named(&record.plan).is_some_and(|it| it.plan.spec.ignores_node_pods())
    {
        record.baseline.ignore_pods();
    }
    let finding = watch::look(ctx, node, record, &mut watch);
    let bad_boot = watch.unhealthy_since.map(|_| short(&node.boot_id));
    // An uncordon accepts only a problem that was known. A machine that has recovered or rebooted meanwhile stays watched.
    if bad_boot.is_some() && bad_boot == watch.left_in_boot && !node.unschedulable {
        record.state = State::Ended;
        record.failure = None;
        return Next::Rest;
    }
    watch.left_in_boot = bad_boot.filter(|_| keepers::is_left(node));
    record.state = State::Watched(watch);
    let is_healthy = matches!(finding, Finding::Healthy | Finding::HealthyForNow);
    let is_on_trial = follow_retry(ctx, record, is_healthy);
    let until = record.watched_until.unwrap_or_default();
    if is_healthy && ctx.now >= until && !is_on_trial && !is_canary(ctx, node) {
        record.state = State::Ended;
    }
    match finding {
        Finding::Healthy => Next::RestUntil(until),
        Finding::HealthyForNow => Next::Look,
        Finding::Unhealthy(unhealthy) => Next::Hold(unhealthy),
        Finding::Overdue(unhealthy) => Next::Fail(WorkResult::FailedLater, unhealthy),
        Finding::RebootedAfterJob => {
            let now = as_stored(ctx.now).0;
            let cause = messages::rebooted_after_job(&node.name, false);
            Next::Fail(
                WorkResult::RebootedLater,
                Unhealthy { cause, only_pods: false, since: now, fails_at: now },
            )
        }
    }
}

fn is_canary(ctx: &Context<'_>, node: &Node) -> bool {
    ctx.plans.iter().any(|known| known.observes(node))
}

/// Ends a failure whose retry has stayed healthy. Returns whether that is still to come.
fn follow_retry(ctx: &Context<'_>, record: &mut NodeRecord, is_healthy: bool) -> bool {
    let Some(failure) = record.failure.as_mut().filter(|failure| failure.retried) else { return false };
    if !is_healthy {
        failure.healthy_since = None;
        return true;
    }
    let since = *failure.healthy_since.get_or_insert(as_stored(ctx.now).0);
    if !ctx.is_before(after(since, QUIET)) {
        record.failure = None;
    }
    record.failure.is_some()
}

/// Notes since when a failed node is healthy by itself. Only a plan with `repeat: EachWindow` goes on for that.
fn look_for_recovery(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
    let Some(failure) = &mut record.failure else { return };
    let Some(known) = ctx.plan_named(&failure.plan) else { return };
    let spec = &known.plan.spec;
    if !spec.repeats() || spec.is_standing() || failure.retried || is_held(ctx, node) {
        return;
    }
    let mut baseline = failure.baseline.clone();
    if spec.ignores_node_pods() {
        baseline.ignore_pods();
    }
    failure.stable = Health::of(ctx.cluster, node, &baseline).stable(failure.stable, ctx.now);
}

/// Earlier releases have kept the baseline of a failed node only in the status of its plan.
fn complete_from_status(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
    if node.annotations.contains_key(names::MAINTENANCE) {
        return;
    }
    let Some(known) = ctx.plan_named(&record.plan) else { return };
    let Some(state) = known.state.nodes.get(&node.name) else { return };
    if state.maintenance_failed() && *state.uid == *node.uid {
        let claim = known.claim_for(state);
        *record = Work { spec: &known.plan.spec, state, claim: &claim }.end(ctx, node, None, true);
    }
}

/// Returns the patch that stores a record, unless the node has it. What the marks of a cordon say need not be stored.
fn write(node: &Node, stored: &NodeRecord, record: &NodeRecord) -> Option<Request> {
    let text = node.annotations.get(names::MAINTENANCE).map_or("", Text::as_ref);
    let has_ended_failure = record.failure.is_none() && NodeRecord::stores_failure(text);
    if stored == record && !has_ended_failure {
        return None;
    }
    let value = record.to_json();
    let mut patch = Patch::of(node);
    patch.annotate(names::MAINTENANCE, &value);
    Some(patch.into_request(NodeChange::Record { value }))
}

fn may_cordon(ctx: &Context<'_>, node: &Node, record: &NodeRecord) -> bool {
    let failures = &ctx.found.failures;
    node.unschedulable
        || record.failure.is_some()
        || failures.len() < ctx.cluster.node_count() / NODES_PER_CORDON
        || failures
            .values()
            .all(|other| other.plan != record.plan || other.retried || other.stops == Reach::NoPlan)
}

/// Returns the patch that fails a node whose claim has ended.
pub fn fail(
    ctx: &Context<'_>,
    node: &Node,
    mut record: NodeRecord,
    result: WorkResult,
    unhealthy: &Unhealthy,
) -> Request {
    let cause = messages::bounded(unhealthy.cause.clone(), MAX_CAUSE);
    let mut failure = record.new_failure(as_stored(ctx.now).0, cause);
    failure.only_pods = unhealthy.only_pods;
    if result == WorkResult::RebootedLater {
        failure.stops = Reach::OwnPlan;
        failure.recovers_after = None;
    } else if !is_canary(ctx, node) && is_tolerated(ctx, &record) {
        failure.stops = Reach::NoPlan;
    }
    record.fail(failure);
    record.state = State::Ended;
    record.result = Some(result);
    release::leave_cordoned(ctx, node, &record)
}

/// Whether enough nodes of the same run have passed their watch to allow for one more unrelated fault.
fn is_tolerated(ctx: &Context<'_>, record: &NodeRecord) -> bool {
    let mut passed = 0;
    let mut failed = 0;
    for other in ctx.cache.records.all.values() {
        if other.run() == record.run() && other.state == State::Ended && other.watched_until.is_some() {
            passed += usize::from(other.result == Some(WorkResult::Succeeded));
            failed += usize::from(other.result == Some(WorkResult::FailedLater));
        }
    }
    failed < passed / PASSED_PER_FAILURE
}
