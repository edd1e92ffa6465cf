//! Advances the records of all nodes before the first plan has its turn. No plan needs to exist for that.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;

use crate::api::{WaitFor, after, names};
use crate::cluster::{Node, Text};
use crate::planner::context::{Context, SoakEnd, Unhealthy};
use crate::planner::cordon::failed;
use crate::planner::cordon::node_patch::Patch;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::node_record::health::Health;
use crate::planner::node_record::recovery::{self, Recovered};
use crate::planner::node_record::watch::{self, Finding};
use crate::planner::node_record::work::{self, MAX_CAUSE};
use crate::planner::node_record::{failure, late_boot, released, soak};
use crate::planner::stored::claims::Claim;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::record::{FailureKind, NodeRecord, Reach, State, Watch, WorkResult, short};
use crate::planner::stored::seconds::as_stored;
use crate::planner::stored::{keepers, reader};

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
    Fail(FailureKind, Unhealthy),
}

/// Finds the nodes that hold plans. Returns the patches of the records that have changed.
pub fn follow_all(ctx: &mut Context<'_>) -> Vec<Request> {
    let mut patches = Vec::new();
    if !ctx.mode.knows_all_plans {
        return patches;
    }

    let canaries: Vec<_> = soak::observed(ctx).collect();
    let mut failing = Vec::new();
    for (node, stored) in due_records(ctx, canaries.iter().map(|(_, name, _)| *name)) {
        let mut record = NodeRecord::clone(&stored);
        released::complete_from_status(ctx, node, &mut record);
        for (known, _, state) in canaries.iter().filter(|(_, name, _)| **name == node.name) {
            soak::restore(ctx, node, &mut record, known, state);
        }
        let is_free = !is_held(ctx, node) && !record.is_in_work();
        let mut recovered = if is_free { recovery::look(ctx, node, &mut record) } else { None };
        let has_booted = is_free && late_boot::notice(ctx, node, &mut record);
        let mut next = step(ctx, node, &mut record);
        if has_booted && !matches!(next, Next::Hold(_) | Next::Fail(..)) {
            recovered = late_boot::passed(ctx, &record).map(Recovered::by_itself);
            ctx.found.booted.insert(node.name.clone(), recovered.is_some());
            next = Next::Look;
        }
        let mut is_soaking = false;
        for (plan, end) in soak::follow(ctx, &mut record) {
            is_soaking |= end != SoakEnd::Passed;
            ctx.found.soaks.entry(plan).or_default().insert(node.name.clone(), end);
        }
        let patch = match recovered {
            Some(recovered) => Some(failed::lift(node, &recovered, ctx.now)),
            None => write(node, &stored, &record),
        };
        if let Some(failure) = &record.failure {
            ctx.found.failures.insert(node.name.clone(), failure.clone());
        }
        match next {
            Next::Rest | Next::RestUntil(_) if patch.is_some() || record.failure.is_some() || is_soaking => {}
            Next::Rest => _ = ctx.cache.records.due.remove(&node.name),
            Next::RestUntil(at) => ctx.cache.records.rest(&node.name, at),
            Next::Look => {}
            Next::Hold(unhealthy) => _ = ctx.found.unhealthy.insert(node.name.clone(), unhealthy),
            Next::Fail(kind, unhealthy) => {
                ctx.found.unhealthy.insert(node.name.clone(), unhealthy.clone());
                failing.push((node, record, kind, unhealthy));
            }
        }
        patches.extend(patch);
    }
    for name in &ctx.cache.records.unreadable {
        if let Some(failure) = ctx.cluster.node(name).and_then(|node| reader::failure_without_record(node)) {
            ctx.found.failures.insert(name.clone(), failure);
        }
    }
    // Nodes fail one by one, because each failure counts for the next. Only the first patch of a node is sent.
    if let Some((node, record, kind, unhealthy)) =
        failing.into_iter().find(|it| may_cordon(ctx, it.0, &it.1, &it.3))
    {
        patches.insert(0, fail(ctx, node, record, kind, &unhealthy));
    }
    patches
}

/// Returns the records to look at. A canary without one gets an empty record.
fn due_records<'a>(
    ctx: &Context<'a>,
    canaries: impl Iterator<Item = &'a Text>,
) -> Vec<(&'a Node, Arc<NodeRecord>)> {
    let known = &ctx.cache.records;
    let mut names: BTreeSet<&Text> = canaries.filter(|name| !known.unreadable.contains(*name)).collect();
    names.extend(&known.due);
    let nodes = names.into_iter().filter_map(|name| ctx.cluster.node(name));
    nodes.map(|node| (&**node, known.all.get(&node.name).cloned().unwrap_or_default())).collect()
}

/// Advances one record.
fn step(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) -> Next {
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
            record.failure.take_if(|failure| failure.is_on_trial());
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
    let health = Health::of(ctx, node, &record.baseline);
    Some(health.unhealthy(
        health.problem(ctx)?,
        as_stored(ctx.now).0,
        after(record.ordered_at, record.timeout),
    ))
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
    if bad_boot.is_some() && bad_boot == watch.left_in_boot && !keepers::is_cordoned(node) {
        record.state = State::Ended;
        record.failure = None;
        return Next::Rest;
    }
    watch.left_in_boot = bad_boot.filter(|_| keepers::is_left(node));
    record.state = State::Watched(watch);
    let is_healthy = matches!(finding, Finding::Healthy | Finding::HealthyForNow);
    let is_on_trial = recovery::follow_trial(ctx, node, record, is_healthy);
    let until = record.watched_until.unwrap_or_default();
    if is_healthy && ctx.now >= until && !is_on_trial && !is_canary(ctx, node, record) {
        record.state = State::Ended;
    }
    match finding {
        Finding::Healthy => Next::RestUntil(until),
        Finding::HealthyForNow => Next::Look,
        Finding::Unhealthy(unhealthy) => Next::Hold(unhealthy),
        Finding::Overdue(unhealthy) => Next::Fail(FailureKind::Health, unhealthy),
        Finding::Undone(unhealthy) => Next::Fail(FailureKind::Undone, unhealthy),
        Finding::RebootedAfterJob(unhealthy) => Next::Fail(FailureKind::Job, unhealthy),
    }
}

fn is_canary(ctx: &Context<'_>, node: &Node, record: &NodeRecord) -> bool {
    record.soaks.values().any(|soak| !soak.passed) || ctx.plans.iter().any(|known| known.observes(node))
}

/// Returns the patch that stores a record, unless the node has it. What the marks of a cordon say need not be stored.
fn write(node: &Node, stored: &NodeRecord, record: &NodeRecord) -> Option<Request> {
    let text = node.annotations.get(names::MAINTENANCE).map_or("", Text::as_ref);
    let has_ended_failure = record.failure.is_none() && NodeRecord::stores_failure(text);
    let mut patch = Patch::of(node);
    if record.watch().is_some() && record.holds_plans() {
        patch.keep_autoscalers_away();
    }
    if stored == record && !has_ended_failure && patch.is_empty() {
        return None;
    }
    let value = record.to_json();
    patch.annotate(names::MAINTENANCE, &value);
    Some(patch.into_request(NodeChange::Record { value }))
}

/// Whether a watched node may fail now. Otherwise it stays in service, and holds the plans.
fn may_cordon(ctx: &Context<'_>, node: &Node, record: &NodeRecord, unhealthy: &Unhealthy) -> bool {
    let failures = &ctx.found.failures;
    // Otherwise the retry of the first failed node would make the next one the first.
    if record.watch().is_some_and(|watch| watch.undone) && recovery::awaits_retry(ctx, node, unhealthy.since)
    {
        return false;
    }
    let is_first = failures
        .values()
        .all(|other| other.plan != record.plan || other.retried || other.stops == Reach::NoPlan);
    let has_room = node.unschedulable || failures.len() < ctx.cluster.node_count() / NODES_PER_CORDON;
    record.failure.is_some() || is_first || (has_room && !unhealthy.only_daemon_sets)
}

/// Returns the patch that fails a node whose claim has ended.
fn fail(
    ctx: &Context<'_>,
    node: &Node,
    mut record: NodeRecord,
    kind: FailureKind,
    unhealthy: &Unhealthy,
) -> Request {
    let cause = unhealthy.cause.cause(MAX_CAUSE);
    let mut new = record.new_failure(as_stored(ctx.now).0, cause);
    new.kind = Some(kind);
    new.only_pods = unhealthy.only_pods;
    new.work_done = record.result == Some(WorkResult::Succeeded)
        || record.watch().is_some_and(|it| it.last_boot.is_some());
    record.result = Some(WorkResult::FailedLater);
    if kind == FailureKind::Job {
        new.stops = Reach::OwnPlan;
        record.result = Some(WorkResult::RebootedLater);
    } else if !is_canary(ctx, node, &record)
        && failure::tolerance(ctx, |other| other.run() == record.run()) > 0
    {
        new.stops = Reach::NoPlan;
    }
    failure::add(ctx, node, &mut record, new);
    record.state = State::Ended;
    failed::leave_cordoned(ctx, node, &record)
}
