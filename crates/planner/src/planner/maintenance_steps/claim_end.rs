//! The end of a claim: its maintenance is `Releasing`. This decides whether the node stays cordoned, and what its record says.
//!
//! Say somebody suspends a plan whose node has the label for a reboot, and the deadline passes. The plan gives up the node, so the status
//! has no result. The label was withdrawn, but a tool may have read it. So the node is in doubt: it is left cordoned, and is `Unfinished`.
//! With the reboot component there is no doubt, because it records its start.

use drainplan_model::api::{
    DrainPlan, DrainPlanSpec, JobPhase, JobStatus, NodePhase, NodeReason, OnNodeTimeout, Then, WaitFor, names,
};
use drainplan_model::cluster::{Claim, Node};

use super::write::work::Work;
use super::{begun, write};
use crate::planner::context::Context;
use crate::planner::cordon::release::{Ending, Release};
use crate::planner::health::comparison::is_healthy;
use crate::planner::maintenance::marks::{is_about_to_reboot, was_in_maintenance};
use crate::planner::maintenance::next::{Effect, Evidence};
use crate::planner::maintenance::record::{Baseline, NodeRecord, OtherCordon};
use crate::planner::maintenance::request::{self, WorkRequest};
use crate::planner::maintenance::status::Conclusion;
use crate::planner::needs::claimant::Claimant;
use crate::planner::needs::selection::{fault_on, shows};
use crate::planner::stored::keepers::{self, Keeper};
use crate::planner::stored::marks::{has_drained_label, show_maintenance};
use crate::planner::stored::plan_state::NodeState;

/// What the written status says about a node that its plan no longer works on.
pub struct EndedNode<'a> {
    pub plan: &'a DrainPlan,
    /// The default state if the plan has given up the node.
    pub state: &'a NodeState,
    /// The Job for the maintenance.
    pub job: Option<&'a JobStatus>,
    /// Whether the run has ended, or the plan is being deleted.
    pub is_over: bool,
}

/// Returns the end of a claim whose plan is gone, or whose command was killed.
pub fn of_orphan<'a>(ctx: &Context<'_>, node: &'a Node, claim: Claim<'a>) -> Release<'a> {
    let is_ruled_out = WorkRequest::on(node).is_some_and(|request| begun::is_ruled_out(ctx, node, &request));
    let conclusion = if is_ruled_out { Conclusion::Withdrawn } else { Conclusion::None };
    let ending = if WorkRequest::outstanding(node, ctx.now).is_some() {
        Ending::Outstanding
    } else if claim.expires.is_some() {
        Ending::KeptByCommand
    } else if was_in_maintenance(node) && node.unschedulable && !is_ruled_out {
        Ending::InDoubt
    } else {
        Ending::Over
    };
    let stored = if ending == Ending::Outstanding { None } else { ctx.record_of(node).ok().flatten() };
    let mut record = stored.filter(NodeRecord::is_in_work);
    if let Some(record) = &mut record {
        write::record::settle(ctx, node, record, (conclusion, ending == Ending::InDoubt));
    }
    Release {
        node,
        name: claim.plan,
        plan: None,
        ending,
        at: ctx.now,
        has_result: false,
        lifted: Vec::new(),
        record,
    }
}

impl<'a> EndedNode<'a> {
    /// Returns the end of the claim of a plan, or of this command.
    pub fn release(&self, ctx: &Context<'_>, node: &'a Node) -> Release<'a> {
        let ending = self.ending(ctx, node);
        let lifted = self.lifted_keepers(ctx, node, ending);
        let lifts_failure = lifted.iter().any(|keeper| matches!(keeper, Keeper::Failure { .. }));
        let mut record = self.record(ctx, node, ending, lifts_failure);
        let stays_cordoned = ending != Ending::Over || keepers::of(node).len() > lifted.len();
        if let Some(NodeRecord { watch: Some(watch), .. }) = &mut record
            && stays_cordoned
        {
            watch.cordon = Some(OtherCordon::Inherited);
        }
        Release {
            node,
            name: self.plan.metadata.name.as_deref().unwrap_or_default(),
            plan: Some(self.plan),
            ending,
            at: self.state.finished_at.unwrap_or(ctx.now),
            has_result: self.state.conclusion() != Conclusion::None,
            record,
            lifted,
        }
    }

    fn ending(&self, ctx: &Context<'_>, node: &Node) -> Ending {
        let job = self.job.map(|job| job.phase);
        if job == Some(JobPhase::Running) {
            return Ending::Outstanding;
        }
        let state = self.state;
        let keeps = self.keeps_cordon(ctx, node);
        let is_unstarted = self.job.is_some_and(|job| job.uid.is_none());
        let request = WorkRequest::on(node).filter(|request| !(request.by_job && is_unstarted));
        // A request can reach the Node after the decision that has ended the node. A status without the uid has only the phase.
        let knows_request = request.is_none() || state.maintenance.ordered.is_some() || state.uid.is_empty();
        let has_result = match state.conclusion() {
            Conclusion::None => false,
            Conclusion::Succeeded => knows_request,
            Conclusion::Failed | Conclusion::Withdrawn => true,
        };
        let is_open = !has_result && (request.is_some() || has_drained_label(node));
        if is_open && WorkRequest::outstanding(node, ctx.now).is_some() {
            return Ending::Outstanding;
        }
        let is_in_doubt = match state.conclusion() {
            _ if self.is_ruled_out(ctx, node) => false,
            _ if is_open => request.is_none_or(|request| !self.has_ended_well(ctx, node, &request)),
            Conclusion::None => show_maintenance(node) && !node.is_ready(),
            Conclusion::Succeeded => self.plan.spec.has_maintenance() && !keeps && !node.is_ready(),
            Conclusion::Failed => keeps || request.is_some() || !node.is_ready(),
            // The patch that takes the request back tests the resourceVersion, so the reboot component can no longer record that it acts.
            Conclusion::Withdrawn => {
                request::begun_in_boot(node).is_some()
                    || !node.is_ready()
                    || request.is_some_and(|it| it.has_restarted(node))
            }
        };
        if state.is_left_cordoned() || (job == Some(JobPhase::Failed) && !state.is_withdrawn()) {
            Ending::InDoubt
        } else if !keepers::is_cordoned(node) {
            Ending::Over
        } else if is_in_doubt {
            Ending::InDoubt
        } else if !keeps {
            Ending::Over
        } else if ctx.mode.annotates_cordons {
            Ending::Kept
        } else {
            Ending::KeptByCommand
        }
    }

    /// Whether the plan has given up a request that has provably had no effect. A node with the plan's fault stays out of service.
    fn is_ruled_out(&self, ctx: &Context<'_>, node: &Node) -> bool {
        self.state.conclusion() == Conclusion::None
            && WorkRequest::on(node).is_some_and(|request| begun::is_ruled_out(ctx, node, &request))
            && fault_on(&self.plan.spec, node).is_none()
    }

    /// Returns the keepers whose reason for the cordon has ended with the success of this plan.
    fn lifted_keepers(&self, ctx: &Context<'_>, node: &'a Node, ending: Ending) -> Vec<Keeper<'a>> {
        let has_succeeded = self.state.phase == NodePhase::Done
            && self.state.reason.is_none()
            && matches!(ending, Ending::Over | Ending::Kept);
        if !has_succeeded {
            return Vec::new();
        }
        let mut lifted = keepers::of(node);
        lifted.retain(|keeper| Claimant { plan: self.plan, node }.may_lift(keeper));
        lifted.retain(|keeper| match keeper {
            Keeper::Failure { .. } => self.is_repaired(ctx, node) && !is_about_to_reboot(node),
            Keeper::Signal { signals, .. } => {
                node.is_ready() && !signals.iter().any(|signal| shows(node, signal))
            }
            Keeper::Plan { .. } | Keeper::Command | Keeper::Foreign => true,
        });
        lifted
    }

    /// Returns the record that the node gets with the end of the claim, if that changes it.
    fn record(
        &self,
        ctx: &Context<'_>,
        node: &Node,
        ending: Ending,
        lifts_failure: bool,
    ) -> Option<NodeRecord> {
        let (spec, state) = (&self.plan.spec, self.state);
        if !ctx.mode.knows_all_plans || ending == Ending::Outstanding {
            return None;
        }
        let claim = node.annotations.get(names::CLAIM)?;
        let stored = ctx.record_of(node).ok()?;
        // A reboot that the plan has not requested may belong to the earlier record, whose watch or failure then judges it.
        let is_settled =
            stored.as_ref().is_none_or(|record| record.watch.is_none() && record.failure.is_none());
        let has_worked = state.maintenance.ordered.is_some()
            || state.maintenance_failed()
            || (state.was_done() && state.has_rebooted(node) && is_settled)
            || stored.as_ref().is_some_and(|record| record.is_in_work() && *record.claim == **claim);
        let mut record = if has_worked {
            let is_in_doubt = ending == Ending::InDoubt;
            let is_withdrawn = !is_in_doubt && self.is_ruled_out(ctx, node);
            let conclusion = if is_withdrawn { Conclusion::Withdrawn } else { state.conclusion() };
            Work { spec, state, claim }.end(ctx, node, stored, (conclusion, is_in_doubt))
        } else if lifts_failure {
            stored?
        } else {
            return None;
        };
        if lifts_failure {
            if record.is_in_work() {
                record.settle((Conclusion::None, false), ctx.now, |_, _| {});
            }
            record.see(Evidence::Retried, ctx.now, |record, effect| {
                if effect == Effect::BeginTrial {
                    write::record::begin_trial(ctx, spec, node, record);
                }
            });
        }
        Some(record)
    }

    /// Whether work that the plan has given up is visibly done, and the node is healthy.
    fn has_ended_well(&self, ctx: &Context<'_>, node: &Node, request: &WorkRequest) -> bool {
        let is_finished = match request.kind {
            WaitFor::Nothing => self.job.is_some_and(|job| job.phase == JobPhase::Succeeded),
            WaitFor::Release => request.is_carried_out(node),
            // The request has reached the Node after an edit of `waitFor`. The watch shows whether the node stays healthy.
            WaitFor::Reboot | WaitFor::Upgrade => self.state.was_done() && request.is_carried_out(node),
            WaitFor::Deletion | WaitFor::Replacement => false,
        };
        is_finished && self.is_repaired(ctx, node)
    }

    /// Whether all works on the node that worked before its failure, or else before its last maintenance.
    fn is_repaired(&self, ctx: &Context<'_>, node: &Node) -> bool {
        let Ok(record) = ctx.record_of(node) else { return false };
        is_healthy(ctx, &self.plan.spec, node, baseline_of_failure(record.as_ref()))
    }

    /// Whether the plan wants the node to stay cordoned.
    fn keeps_cordon(&self, ctx: &Context<'_>, node: &Node) -> bool {
        let spec = &self.plan.spec;
        let state = self.state;
        if (self.plan.metadata.deletion_timestamp.is_some() || state.is_withdrawn())
            && fault_on(spec, node).is_some()
        {
            return true;
        }
        let command_ends =
            !ctx.mode.annotates_cordons && (self.is_over || state.ended_by(NodeReason::Blocked));
        if state.is_withdrawn() || (state.ended_by(NodeReason::TimedOut) && reached_its_deadline(spec, state))
        {
            spec.on_node_timeout() == OnNodeTimeout::KeepCordoned
        } else if state.was_done() && state.maintenance.signal_returned {
            true
        } else {
            (state.was_done() || state.maintenance_failed() || command_ends)
                && spec.then() == Some(Then::KeepCordoned)
        }
    }
}

/// Whether the node reached its own deadline, not that of the plan. Times in a status have whole seconds.
fn reached_its_deadline(spec: &DrainPlanSpec, state: &NodeState) -> bool {
    let Some((started, finished)) = state.drain_counts_from().zip(state.finished_at) else { return true };
    finished.as_second().saturating_sub(started.as_second()) >= state.drain_time(spec).as_secs()
}

/// Returns what must work on a node before a plan lifts the cordon of its failure.
fn baseline_of_failure(record: Option<&NodeRecord>) -> Baseline {
    match record {
        Some(NodeRecord { failure: Some(failure), .. }) => failure.baseline.clone(),
        Some(record) => record.baseline.clone(),
        None => Baseline::unknown(),
    }
}
