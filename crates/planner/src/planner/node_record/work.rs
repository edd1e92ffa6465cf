//! The record while a plan has the node. It changes together with the order and with the end of the claim, in the same patches.

use jiff::SignedDuration;

use super::health::Health;
use super::{daemon_pods, failure, watch};
use crate::api::{DrainPlanSpec, JobStep, NodeReason, WaitFor, after, syntax};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::messages;
use crate::planner::needs::selection::fault_on;
use crate::planner::stored::claims::Claim;
use crate::planner::stored::last_result::digest;
use crate::planner::stored::order::{self, Order};
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::record::{
    Baseline, Failure, FailureKind, NodeRecord, QUIET, Reach, Requester, Soak, State, Versions, WorkResult,
    reboot_required_since, short,
};
use crate::planner::stored::seconds::as_stored;

/// How many bytes of its cause a failure stores.
pub const MAX_CAUSE: usize = 400;
/// How many earlier plans a record names.
const MAX_EARLIER_PLANS: usize = 8;

/// The work of a plan on a node.
#[derive(Clone, Copy)]
pub struct Work<'a> {
    pub spec: &'a DrainPlanSpec,
    pub state: &'a NodeState,
    pub claim: &'a str,
}

/// Whether a plan reboots, upgrades or runs a maintenance Job on nodes that have no fault.
pub fn has_routine_work(spec: &DrainPlanSpec) -> bool {
    let when = &spec.nodes.when;
    (spec.awaits_restart() || spec.job(JobStep::Maintenance).is_some())
        && (when.is_empty() || when.iter().any(|signal| !signal.is_fault()))
}

impl Work<'_> {
    /// Returns the record of this work. `stored` may be that of earlier work.
    pub fn record(self, ctx: &Context<'_>, node: &Node, stored: Option<NodeRecord>) -> NodeRecord {
        let mut record = match stored {
            Some(record) if record.is_in_work() && record.claim == self.claim => record,
            earlier => self.new_record(ctx, node, earlier),
        };
        record.timeout = self.spec.maintenance_timeout().value();
        if self.spec.ignores_node_pods() {
            record.baseline.ignore_pods();
        }
        if order::begun_in_boot(node).is_some() || !node.is_ready() || self.has_restarted(node) {
            record.state = State::Begun;
        }
        if self.has_restarted(node)
            && !self.state.maintenance.booted_again
            && Versions::of(node) != record.before
        {
            record.after = Some(Versions::of(node));
        }
        record
    }

    fn has_restarted(self, node: &Node) -> bool {
        self.state.has_rebooted(node) || self.state.was_upgraded(node)
    }

    fn new_record(self, ctx: &Context<'_>, node: &Node, earlier: Option<NodeRecord>) -> NodeRecord {
        let Self { spec, state, claim } = self;
        let mut before = if state.has_rebooted(node) { Versions::default() } else { Versions::of(node) };
        if let Some(version) = &state.kubelet_version {
            before.kubelet = short(version);
        }
        let plan = Claim::parse(claim).map_or("", |claim| claim.plan);
        let (known, kind) = (ctx.plan_named(plan), state.maintenance.ordered.unwrap_or(spec.wait_for()));
        let mut record = NodeRecord {
            plan: plan.to_owned(),
            claim: claim.to_owned(),
            kind: Some(kind),
            routine: has_routine_work(spec) && fault_on(spec, node).is_none(),
            spec: digest(spec),
            ordered_at: as_stored(state.drained_at.unwrap_or(ctx.now)).0,
            boot_id: state.boot_id.as_deref().filter(|_| kind == WaitFor::Reboot).map(short),
            previous_success: known.and_then(|known| known.state.last_success),
            requester: known.and_then(|known| Requester::of(&known.plan)).map(Box::new),
            before,
            baseline: daemon_pods::baseline(state).bounded(),
            state: State::Ordered,
            ..NodeRecord::default()
        };
        let listed = known.and_then(|known| known.plan.status.as_ref()?.needs.as_ref()?.node(&node.name));
        record.needed_since = reboot_required_since(node).or(listed.map(|need| need.since.0));
        let Some(earlier) = earlier else { return record };
        record.needed_since = earlier.unmet_need().or(record.needed_since);
        record.earlier_success = earlier.last_success();
        record.earlier_reboot = earlier.last_reboot();
        record.resize.clone_from(&earlier.resize);
        record.failure =
            earlier.failure.clone().map(|failure| Failure { healthy_since: None, stable: None, ..failure });
        record.last_failure.clone_from(&earlier.last_failure);
        let may_stay_off = spec.has_maintenance() && !spec.expects_return();
        if matches!(earlier.state, State::Watched(_)) && !may_stay_off {
            record.watched_until = earlier.watched_until;
            record.routine |= earlier.routine;
            let soaks = earlier.soaks.clone().into_iter().filter(|(plan, _)| *plan != record.plan);
            record.soaks = soaks.take(MAX_EARLIER_PLANS).collect();
        }
        if record.watched_until.is_some() || record.failure.is_some() {
            let plans = std::iter::once(&earlier.plan).chain(&earlier.earlier_plans);
            let others = plans.filter(|plan| **plan != record.plan && syntax::is_subdomain(plan));
            record.earlier_plans = others.take(MAX_EARLIER_PLANS).cloned().collect();
        }
        // New work must not hide what the last work has done to the node, so it counts as a retry.
        if let Some(unhealthy) = ctx.found.unhealthy.get(&node.name) {
            let cause = unhealthy.cause.cause(MAX_CAUSE);
            let failure = earlier.new_failure(unhealthy.since, cause);
            if record.failure.is_none() {
                record.last_failure = Some(Box::new(failure::to_remember(node, &earlier, &failure)));
            }
            let first = record.failure.get_or_insert(Failure {
                retried: true,
                only_pods: unhealthy.only_pods,
                ..failure
            });
            first.stops = first.stops.max(earlier.reach());
        }
        record
    }

    /// Returns the record for the end of the claim. `is_left` says that the node stays cordoned because it is in doubt.
    pub fn end(
        self,
        ctx: &Context<'_>,
        node: &Node,
        stored: Option<NodeRecord>,
        is_left: bool,
    ) -> NodeRecord {
        let state = self.state;
        let mut record = self.record(ctx, node, stored);
        record.spec = digest(self.spec);
        record.finished_at = Some(as_stored(state.finished_at.unwrap_or(ctx.now)).0);
        if state.is_withdrawn() && !is_left {
            record.result = Some(WorkResult::Unfinished);
            watch_for(ctx, node, &mut record, SignedDuration::ZERO);
            expect_no_boot(node, &mut record);
            return record;
        }
        if !state.was_done() && !state.maintenance_failed() && !state.is_withdrawn() {
            abandon(ctx, node, &mut record);
            return record;
        }
        // The soak for another plan begins anew, because nothing has watched the node during this work.
        for soak in record.soaks.values_mut().filter(|soak| !soak.passed) {
            soak.since = as_stored(ctx.now).0;
        }
        record.soaks.extend(soak_of(self.spec, state).map(|soak| (record.plan.clone(), soak)));
        if !is_left || record.after.is_none() {
            record.after = Some(Versions::of(node));
        }
        if is_left {
            self.fail(ctx, node, &mut record);
        } else if state.maintenance_failed() {
            record.result = Some(WorkResult::Failed);
            watch_for(ctx, node, &mut record, SignedDuration::ZERO);
        } else if state.maintenance.ordered.is_none()
            && Order::on(node).is_some_and(|order| order.awaits_restart(node))
        {
            // The order has reached the Node after the decision that the node is done.
            abandon(ctx, node, &mut record);
        } else {
            self.succeed(ctx, node, &mut record);
        }
        record
    }

    fn succeed(self, ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
        // A long status has only the name of a node that is done.
        let has_restarted =
            self.has_restarted(node) || Order::on(node).is_some_and(|order| order.has_restarted(node));
        let is_declined = order::is_declined(node) && !has_restarted;
        record.result = Some(if is_declined { WorkResult::NotNeeded } else { WorkResult::Succeeded });
        if let Some(failure) = record.failure.as_mut().filter(|it| it.retried && it.plan == record.plan) {
            // Each edit of the spec allows one more attempt.
            failure.spec.clone_from(&record.spec);
        }
        let mut time = record.soaks.get(&record.plan).map_or(SignedDuration::ZERO, |soak| soak.time);
        if self.spec.may_miss_reboot() {
            time = time.max(watch::AFTER_JOB);
        }
        if has_restarted && (self.spec.expects_return() || record.kind.is_some_and(WaitFor::restarts)) {
            time = time.max(watch::AFTER_RESTART);
        }
        watch_for(ctx, node, record, time);
        expect_no_boot(node, record);
        if let State::Watched(watch) = &mut record.state
            && self.spec.may_miss_reboot()
        {
            watch.boot_id =
                Some(short(self.state.maintenance.last_boot_id.as_deref().unwrap_or(&node.boot_id)));
        }
    }

    fn fail(self, ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
        let state = self.state;
        let health = Health::of(ctx, node, &record.baseline);
        let is_of_job = state.ended_by(NodeReason::MaintenanceJobFailed);
        // A node that has timed out after its restart was never stable, although it may be between two crashes now.
        let is_unstable = self.has_restarted(node) && state.has_restarted(self.spec, node) && !is_of_job;
        // An order can reach the Node after the decision that has failed it.
        let ordered = state.maintenance.ordered.or(Order::on(node).map(|order| order.kind));
        let inherits_watch = record.watched_until.is_some();
        let is_broken = (ordered.is_some() || inherits_watch) && (is_unstable || !health.is_good());
        let cause = match health.problem(ctx) {
            Some(problem) => problem.cause(MAX_CAUSE),
            None if is_of_job => state
                .message
                .as_ref()
                .map_or_else(|| "its Job failed".to_owned(), |said| said.cause(MAX_CAUSE)),
            None if state.maintenance.booted_again => messages::BOOTED_AGAIN.to_owned(),
            None if is_unstable => "its pods did not stay Ready".to_owned(),
            None if ordered == Some(WaitFor::Reboot) => {
                "the machine had not rebooted within timeouts.maintenance".to_owned()
            }
            None => "the work was not done within timeouts.maintenance".to_owned(),
        };
        let at = record.finished_at.unwrap_or_default();
        record.result = Some(WorkResult::Failed);
        let kind = if state.maintenance.booted_again {
            FailureKind::Undone
        } else if is_of_job || self.spec.job(JobStep::AfterReturn).is_some() {
            FailureKind::Job
        } else {
            FailureKind::Health
        };
        // The order counts, because an edited spec may wait for something else.
        let has_restarted = match ordered {
            Some(WaitFor::Reboot) => state.has_rebooted(node),
            Some(WaitFor::Upgrade) => state.was_upgraded(node) && state.has_restarted(self.spec, node),
            _ => false,
        };
        let new = Failure {
            stops: if is_broken { record.reach() } else { Reach::OwnPlan },
            only_pods: health.machine.is_none(),
            kind: Some(kind),
            work_done: has_restarted || state.maintenance.work_done,
            ..record.new_failure(at, messages::bounded(cause, MAX_CAUSE))
        };
        failure::add(ctx, node, record, new);
        if (ordered.is_some_and(WaitFor::restarts) || inherits_watch) && !is_broken {
            // The reboot may still come, and break the node.
            watch_for(ctx, node, record, watch::AFTER_RESTART);
        } else {
            record.state = State::Ended;
        }
    }
}

/// Returns the soak that begins when the work on a node has ended, if the node is a canary.
pub fn soak_of(spec: &DrainPlanSpec, state: &NodeState) -> Option<Soak> {
    let canary = spec.canary().filter(|_| state.canary.is_some() && spec.expects_return())?;
    Some(Soak { since: as_stored(state.finished_at?).0, time: canary.soak(), passed: false })
}

/// Ends work whose result nobody has seen. The watch shows whether it has broken the node.
pub fn abandon(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
    record.result = Some(WorkResult::Unfinished);
    record.finished_at = Some(as_stored(ctx.now).0);
    let may_restart = record.kind.is_some_and(WaitFor::restarts);
    watch_for(ctx, node, record, if may_restart { watch::AFTER_RESTART } else { SignedDuration::ZERO });
    let has_restarted = Order::on(node).is_some_and(|order| order.has_restarted(node));
    if has_restarted {
        expect_no_boot(node, record);
    }
    if let Some(failure) = &mut record.failure {
        failure.work_done = has_restarted;
    }
}

/// Lets the watch count each further boot as one that nobody has ordered.
pub fn expect_no_boot(node: &Node, record: &mut NodeRecord) {
    if let State::Watched(watch) = &mut record.state {
        watch.last_boot = Some(short(&node.boot_id));
    }
}

/// Records that a plan lifts the cordon of a failure. The failure itself ends when the node has stayed healthy.
pub fn mark_retried(ctx: &Context<'_>, spec: &DrainPlanSpec, node: &Node, record: &mut NodeRecord) {
    let Some(failure) = &mut record.failure else { return };
    failure.retried = true;
    failure.stable = None;
    if record.plan == failure.plan {
        failure.spec.clone_from(&record.spec);
    }
    if !record.baseline.pods.is_superset(&failure.baseline.pods) {
        record.baseline = failure.baseline.clone();
    }
    if spec.ignores_node_pods() {
        record.baseline.ignore_pods();
    }
    record.timeout = spec.maintenance_timeout().value();
    failure.healthy_since = Some(as_stored(ctx.now).0);
    match &mut record.state {
        State::Watched(watch) => watch.left_in_boot = None,
        _ => watch_for(ctx, node, record, QUIET),
    }
    record.after = Some(Versions::of(node));
    expect_no_boot(node, record);
}

/// Ends the work. The node is watched for at least this time, and until a retried failure has ended.
pub fn watch_for(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord, time: SignedDuration) {
    let now = as_stored(ctx.now).0;
    let until = after(now, time).max(record.watched_until.unwrap_or(now));
    if until > now || record.failure.as_ref().is_some_and(|failure| failure.retried) {
        record.watched_until = Some(until);
        record.state = State::Watched(watch::begin(ctx.cluster, node, &record.baseline));
    } else {
        record.state = State::Ended;
    }
}

/// Returns what must work on a node before a plan lifts the cordon of its failure.
pub fn baseline_of_failure(record: Option<&NodeRecord>) -> Baseline {
    match record {
        Some(NodeRecord { failure: Some(failure), .. }) => failure.baseline.clone(),
        Some(record) => record.baseline.clone(),
        None => Baseline::unknown(),
    }
}
