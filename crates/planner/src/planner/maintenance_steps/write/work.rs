//! The record of one piece of work. It begins with the request and ends with the claim, in the same patches.

use drainplan_model::api::{DrainPlanSpec, JobStep, MaintenanceState, NodeReason, WaitFor, syntax};
use drainplan_model::cluster::{Claim, Node};
use jiff::SignedDuration;

use super::failure;
use super::record::{abandon, expect_no_boot, watch_for, withdraw};
use crate::planner::context::Context;
use crate::planner::health::comparison::Health;
use crate::planner::maintenance::next::Effect;
use crate::planner::maintenance::record::{
    AFTER_JOB, AFTER_RESTART, Boot, Failure, FailureKind, MAX_CAUSE, NodeRecord, Progress, Reach, Requester,
    Soak, Versions, Watch, WorkResult, reboot_required_since, short,
};
use crate::planner::maintenance::request::{self, WorkRequest};
use crate::planner::maintenance::status::Conclusion;
use crate::planner::maintenance_steps::begun;
use crate::planner::messages;
use crate::planner::needs::selection::fault_on;
use crate::planner::stored::last_result::digest;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::as_stored;

/// How many earlier plans a record names.
const MAX_EARLIER_PLANS: usize = 8;

/// The work of a plan on a node.
#[derive(Clone, Copy)]
pub struct Work<'a> {
    pub spec: &'a DrainPlanSpec,
    pub state: &'a NodeState,
    pub claim: &'a str,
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
        record.begun |= begun::shows_on_node(node, self.state);
        if self.state.has_any_restart(node)
            && !self.state.maintenance.booted_again
            && Versions::of(node) != record.before
        {
            record.after = Some(Versions::of(node));
        }
        record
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
            routine: spec.has_routine_work() && fault_on(spec, node).is_none(),
            spec: digest(spec),
            ordered_at: as_stored(state.drained_at.unwrap_or(ctx.now)).0,
            boot_id: if kind == WaitFor::Reboot { state.boot_id.as_deref().map(short) } else { None },
            previous_success: known.and_then(|known| known.state.last_success),
            requester: known.and_then(|known| Requester::of(&known.plan)).map(Box::new),
            before,
            baseline: state.baseline().bounded(),
            progress: Progress::Requested,
            ..NodeRecord::default()
        };
        let listed = known.and_then(|known| known.plan.status.as_ref()?.needs.as_ref()?.node(&node.name));
        record.needed_since = reboot_required_since(node).or(listed.map(|need| need.since.0));
        let Some(earlier) = earlier else { return record };
        record.needed_since = earlier.unmet_need().or(record.needed_since);
        record.earlier_success = earlier.last_success();
        record.earlier_reboot = earlier.last_reboot();
        record.resize.clone_from(&earlier.resize);
        record.failure.clone_from(&earlier.failure);
        record.last_failure.clone_from(&earlier.last_failure);
        let may_stay_off = spec.has_maintenance() && !spec.expects_return();
        if earlier.watch.is_some() && !may_stay_off {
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
                state: MaintenanceState::Unhealthy,
                only_pods: unhealthy.only_pods,
                boot: earlier.watch.as_ref().map_or_default(Watch::boot),
                ..failure
            });
            first.stops = first.stops.max(earlier.reach());
        }
        record.failure = record.failure.map(|failure| failure.inherited(ctx.now));
        record
    }

    /// Returns the record for the end of the claim. `end` is the conclusion, and whether the node is in doubt.
    pub fn end(
        self,
        ctx: &Context<'_>,
        node: &Node,
        stored: Option<NodeRecord>,
        end: (Conclusion, bool),
    ) -> NodeRecord {
        let mut record = self.record(ctx, node, stored);
        record.spec = digest(self.spec);
        record.finished_at = Some(as_stored(self.state.finished_at.unwrap_or(ctx.now)).0);
        record.settle(end, ctx.now, |record, effect| match effect {
            Effect::RecordWithdrawal => withdraw(ctx, node, record),
            Effect::RecordFailure => {
                self.begin_soaks(ctx, record);
                record.after.get_or_insert_with(|| Versions::of(node));
                self.fail(ctx, node, record);
            }
            Effect::RecordCancellation => {
                self.begin_soaks(ctx, record);
                record.after = Some(Versions::of(node));
                record.result = Some(WorkResult::Failed);
                watch_for(ctx, node, record, SignedDuration::ZERO);
            }
            Effect::RecordSuccess => {
                self.begin_soaks(ctx, record);
                record.after = Some(Versions::of(node));
                self.succeed(ctx, node, record);
            }
            _ => abandon(ctx, node, record),
        });
        record
    }

    /// The soak for another plan begins anew too, because nothing has watched the node during this work.
    fn begin_soaks(self, ctx: &Context<'_>, record: &mut NodeRecord) {
        for soak in record.soaks.values_mut().filter(|soak| !soak.passed) {
            soak.since = as_stored(ctx.now).0;
        }
        record.soaks.extend(soak_of(self.spec, self.state).map(|soak| (record.plan.clone(), soak)));
    }

    fn succeed(self, ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
        let is_request_late = self.state.maintenance.ordered.is_none()
            && WorkRequest::on(node).is_some_and(|request| request.awaits_restart(node));
        if is_request_late {
            // The request has reached the Node after the decision that the node is done.
            return abandon(ctx, node, record);
        }
        // A long status has only the name of a node that is done.
        let has_restarted = self.state.has_any_restart(node)
            || WorkRequest::on(node).is_some_and(|request| request.has_restarted(node));
        let is_declined = request::is_declined(node) && !has_restarted;
        record.result = Some(if is_declined { WorkResult::NotNeeded } else { WorkResult::Succeeded });
        if let Some(failure) =
            record.failure.as_mut().filter(|it| !it.needs_cordon() && it.plan == record.plan)
        {
            // Each edit of the spec allows one more attempt.
            failure.spec.clone_from(&record.spec);
        }
        let mut time = record.soaks.get(&record.plan).map_or(SignedDuration::ZERO, |soak| soak.time);
        if self.spec.may_miss_reboot() {
            time = time.max(AFTER_JOB);
        }
        if has_restarted && (self.spec.expects_return() || record.kind.is_some_and(WaitFor::restarts)) {
            time = time.max(AFTER_RESTART);
        }
        record.baseline.ignore_labels_and_taints();
        watch_for(ctx, node, record, time);
        expect_no_boot(node, record);
        if let Some(watch) = &mut record.watch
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
        let is_unstable =
            self.state.has_any_restart(node) && state.has_awaited_restart(self.spec, node) && !is_of_job;
        // A request can reach the Node after the decision that has failed it.
        let requested = state.maintenance.ordered.or(WorkRequest::on(node).map(|request| request.kind));
        let inherits_watch = record.watched_until.is_some();
        let is_broken = (requested.is_some() || inherits_watch) && (is_unstable || !health.is_good());
        let cause = match health.problem(ctx) {
            Some(problem) => problem.cause(MAX_CAUSE),
            None if is_of_job => state
                .message
                .as_ref()
                .map_or_else(|| "its Job failed".to_owned(), |said| said.cause(MAX_CAUSE)),
            None if state.maintenance.booted_again => messages::BOOTED_AGAIN.to_owned(),
            None if is_unstable => "its pods did not stay Ready".to_owned(),
            None if requested == Some(WaitFor::Reboot) => {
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
        // The request counts, because an edited spec may wait for something else.
        let has_restarted = match requested {
            Some(WaitFor::Reboot) => state.has_rebooted(node),
            Some(WaitFor::Upgrade) => state.was_upgraded(node) && state.has_awaited_restart(self.spec, node),
            _ => false,
        };
        let new = Failure {
            stops: if is_broken { record.reach() } else { Reach::OwnPlan },
            only_pods: health.machine.is_none(),
            kind,
            boot: if state.maintenance.booted_again { Boot::ByHand } else { Boot::None },
            work_done: has_restarted || state.maintenance.work_done,
            ..record.new_failure(at, messages::bounded(cause, MAX_CAUSE))
        };
        failure::add(ctx, node, record, new);
        if (requested.is_some_and(WaitFor::restarts) || inherits_watch) && !is_broken {
            // The reboot may still come, and break the node.
            watch_for(ctx, node, record, AFTER_RESTART);
        }
    }
}

/// Returns the soak that begins when the work on a node has ended, if the node is a canary.
pub fn soak_of(spec: &DrainPlanSpec, state: &NodeState) -> Option<Soak> {
    if state.canary.is_none() || !spec.expects_return() {
        return None;
    }
    Some(Soak { since: as_stored(state.finished_at?).0, time: spec.canary()?.soak(), passed: false })
}
