//! Adds a failure to a record, and finds out whether it is the second one in a row.

use drainplan_model::api::{WaitFor, WorseNode};
use drainplan_model::cluster::Node;
use jiff::Timestamp;

use crate::planner::context::{Context, Unhealthy};
use crate::planner::maintenance::record::{
    Failure, FailureKind, LastFailure, MAX_CAUSE, NodeRecord, Reach, Versions, Watch, WorkResult, short,
};
use crate::planner::needs::selection::selects;
use crate::planner::stored::seconds::as_stored;

/// For each so many nodes of a run that have passed their watch, one late failure stops no plan.
const PASSED_PER_FAILURE: usize = 50;

/// A maintenance among those of its plan.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Attempt {
    ordered_at: Timestamp,
    /// When the last maintenance was requested that had succeeded by then.
    previous_success: Option<Timestamp>,
}

impl Attempt {
    pub fn of_lost(node: &WorseNode) -> Self {
        Self {
            ordered_at: node.ordered_at.0,
            previous_success: node.previous_success.as_ref().map(|at| at.0),
        }
    }

    fn on(record: &NodeRecord, ordered_at: Timestamp) -> Self {
        Self {
            ordered_at,
            previous_success: if record.ordered_at == ordered_at { record.previous_success } else { None },
        }
    }
}

/// Adds a failure. An earlier one that has not ended keeps its plan, time, cause and baseline.
pub fn add(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord, mut new: Failure) {
    let has_failed = record.last_failure.as_ref().is_some_and(|last| last.ordered_at == record.ordered_at);
    match &record.failure {
        _ if new.kind != FailureKind::Health => {}
        // A reboot was late, and has broken the node. That is one failure.
        Some(first) if first.needs_cordon() && first.at > record.ordered_at => {
            new.kind = first.kind;
            new.work_done = first.work_done;
        }
        None if !has_failed && !follows_failure(ctx, record) => {}
        _ => new.kind = FailureKind::Repeated,
    }
    new.boot_id = short(&node.boot_id);
    record.last_failure = Some(Box::new(to_remember(node, record, &new)));
    record.failure = Some(match record.failure.take() {
        None => new,
        Some(first) => Failure {
            stops: first.stops.max(new.stops),
            only_pods: first.only_pods && new.only_pods,
            boot: first.boot.max(new.boot),
            spec: if first.plan == new.plan { new.spec } else { first.spec },
            plan: first.plan,
            at: first.at,
            cause: first.cause,
            baseline: first.baseline,
            ..new
        },
    });
}

/// Adds the failure of a watched node. It stops no plan if many other nodes of its run have passed, unless the node is a canary.
pub fn add_late(
    ctx: &Context<'_>,
    node: &Node,
    record: &mut NodeRecord,
    (kind, unhealthy): (FailureKind, &Unhealthy),
    is_canary: bool,
) {
    let mut new = record.new_failure(as_stored(ctx.now).0, unhealthy.cause.cause(MAX_CAUSE));
    new.kind = kind;
    new.only_pods = unhealthy.only_pods;
    new.boot = record.watch.as_ref().map_or_default(Watch::boot);
    new.work_done = record.result == Some(WorkResult::Succeeded)
        || record.watch.as_ref().is_some_and(|it| it.last_boot.is_some());
    record.result = Some(WorkResult::FailedLater);
    if kind == FailureKind::Job {
        new.stops = Reach::OwnPlan;
        record.result = Some(WorkResult::RebootedLater);
    } else if !is_canary && tolerance(ctx, |other| other.run() == record.run()) > 0 {
        new.stops = Reach::NoPlan;
    }
    add(ctx, node, record, new);
    record.watch = None;
}

/// Returns what stays of a failure. The versions are those before and with the update, whatever the node has run since.
pub fn to_remember(node: &Node, record: &NodeRecord, failure: &Failure) -> LastFailure {
    let (before, mut after) = match &record.last_failure {
        Some(first) if record.failure.is_some() => (first.before.clone(), first.after.clone()),
        _ if record.kind == Some(WaitFor::Reboot) && !failure.work_done && !node.is_ready() => {
            (record.before.clone(), None)
        }
        _ => (record.before.clone(), record.after.clone()),
    };
    if Versions::of(node) != before {
        after = Some(Versions::of(node));
    }
    let Failure { plan, at, cause, .. } = failure.clone();
    LastFailure { plan, ordered_at: record.ordered_at, at, cause, before, after }
}

/// Whether the plan went on after a failure or a loss, and this is its next maintenance. Work that was requested before that failure was
/// known belongs to the same incident.
fn follows_failure(ctx: &Context<'_>, record: &NodeRecord) -> bool {
    let listed = ctx.plan_named(&record.plan).map_or(&[][..], |known| &known.state.worse_nodes);
    is_second_in_a_row(ctx, &record.plan, listed, Attempt::on(record, record.ordered_at), record.ordered_at)
}

/// Whether no maintenance has succeeded between this one and the last one that had failed or lost its node by a time.
pub fn is_second_in_a_row(
    ctx: &Context<'_>,
    plan: &str,
    listed: &[WorseNode],
    this: Attempt,
    known_by: Timestamp,
) -> bool {
    let records = &ctx.cache.records.all;
    let failed = records.values().filter_map(|record| {
        let last = record.last_failure.as_ref().filter(|last| last.plan == plan)?;
        Some((Attempt::on(record, last.ordered_at), last.at))
    });
    let lost = listed.iter().filter_map(|node| Some((Attempt::of_lost(node), node.lost_at.as_ref()?.0)));
    let Some((other, _)) = failed.chain(lost).filter(|(_, at)| *at <= known_by).max() else { return false };
    let (first, second) = (this.min(other), this.max(other));
    let is_between = |at: Timestamp| first.ordered_at < at && at <= second.ordered_at;
    // The node of that success may be deleted. While it exists, its record says whether it has stayed healthy.
    let has_record =
        |at: Timestamp| records.values().any(|record| record.plan == plan && record.ordered_at == at);
    if second.previous_success.is_some_and(|at| is_between(at) && !has_record(at)) {
        return false;
    }
    let nodes = ctx.plan_named(plan).map(|known| &known.plan.spec.nodes);
    !records.iter().any(|(name, record)| {
        let is_selected =
            || nodes.zip(ctx.cluster.node(name)).is_some_and(|(nodes, node)| selects(nodes, node));
        clean_successes(record).any(is_between) && (record.plan == plan || is_selected())
    })
}

/// Returns when work has ended on a node that has neither failed nor become worse since.
fn clean_successes(record: &NodeRecord) -> impl Iterator<Item = Timestamp> {
    let failed = record.last_failure.as_ref().map(|last| last.ordered_at..=last.at);
    let last = if record.holds_plans() { None } else { record.last_success() };
    let ends = last.into_iter().chain(record.earlier_success);
    ends.filter(move |at| !failed.as_ref().is_some_and(|work| work.contains(at)))
}

/// Returns how many more unrelated faults the nodes of a run allow for that have passed their watch.
pub fn tolerance(ctx: &Context<'_>, is_of_run: impl Fn(&NodeRecord) -> bool) -> usize {
    let mut passed = 0;
    let mut failed = 0;
    for other in ctx.cache.records.all.values() {
        if !other.is_in_work() && other.watch.is_none() && other.watched_until.is_some() && is_of_run(other) {
            passed += usize::from(other.result == Some(WorkResult::Succeeded));
            failed += usize::from(other.result == Some(WorkResult::FailedLater));
        }
    }
    (passed / PASSED_PER_FAILURE).saturating_sub(failed)
}
