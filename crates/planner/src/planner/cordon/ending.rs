//! How the work of a claim has ended. That decides whether the claim still needs its cordon.

use crate::api::{DrainPlan, DrainPlanSpec, JobPhase, JobStatus, NodeReason, OnNodeTimeout, Then, WaitFor};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::needs::selection::fault_on;
use crate::planner::node_record::health::is_healthy;
use crate::planner::node_record::work::baseline_of_failure;
use crate::planner::stored::keepers;
use crate::planner::stored::marks::{self, has_drained_label};
use crate::planner::stored::order::{self, Order};
use crate::planner::stored::plan_state::NodeState;

/// How the work of a claim has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    /// A Job still works on the machine, or an ordered reboot may still come.
    Outstanding,
    /// The maintenance has failed, or nobody has seen it succeed.
    Failed,
    /// The plan keeps the node cordoned.
    Kept,
    /// A command leaves its cordon without an annotation, as `kubectl drain` does.
    KeptByCommand,
    /// The claim does not need the cordon any more.
    Over,
}

/// What the written status says about a node that its plan no longer works on.
pub struct Work<'a> {
    pub plan: &'a DrainPlan,
    /// The default state if the plan has given up the node.
    pub state: &'a NodeState,
    /// The Job for the maintenance.
    pub job: Option<&'a JobStatus>,
    /// Whether the run has ended, or the plan is being deleted.
    pub is_over: bool,
}

/// What has become of the maintenance.
enum Course {
    NotOrdered,
    /// It was ordered, and no status has its result. Earlier releases have given the order by the label alone.
    Open(Option<Order>),
    /// The plan takes the order back. That patch tests the resourceVersion, so the reboot component can no longer record that it acts.
    Withdrawn(Option<Order>),
    Succeeded,
    Failed {
        was_ordered: bool,
    },
}

impl Work<'_> {
    /// Decides how the claim ends.
    pub fn ending(&self, ctx: &Context<'_>, node: &Node) -> Ending {
        let job = self.job.map(|job| job.phase);
        if job == Some(JobPhase::Running) {
            return Ending::Outstanding;
        }
        let keeps = self.keeps_cordon(ctx, node);
        let is_in_doubt = match self.course(node) {
            Course::NotOrdered => marks::show_maintenance(node) && !node.is_ready(),
            Course::Open(_) if Order::outstanding(node, ctx.now).is_some() => return Ending::Outstanding,
            Course::Open(Some(order)) => !self.has_ended_well(ctx, node, &order),
            Course::Open(None) => true,
            Course::Withdrawn(order) => {
                order::begun_in_boot(node).is_some()
                    || !node.is_ready()
                    || order.is_some_and(|it| it.has_restarted(node))
            }
            Course::Succeeded => self.plan.spec.has_maintenance() && !keeps && !node.is_ready(),
            Course::Failed { was_ordered } => keeps || was_ordered || !node.is_ready(),
        };
        if self.state.maintenance.left_cordoned
            || (job == Some(JobPhase::Failed) && !self.state.is_withdrawn())
        {
            Ending::Failed
        } else if !keepers::is_cordoned(node) {
            Ending::Over
        } else if is_in_doubt {
            Ending::Failed
        } else if !keeps {
            Ending::Over
        } else if ctx.mode.annotates_cordons {
            Ending::Kept
        } else {
            Ending::KeptByCommand
        }
    }

    fn course(&self, node: &Node) -> Course {
        let state = self.state;
        let is_unstarted = self.job.is_some_and(|job| job.uid.is_none());
        let order = Order::on(node).filter(|order| !(order.by_job && is_unstarted));
        if state.is_withdrawn() {
            return Course::Withdrawn(order);
        }
        if state.maintenance_failed() {
            return Course::Failed { was_ordered: order.is_some() };
        }
        // An order can reach the Node after the decision that has ended the node. A status without the uid has only the phase.
        let knows_order = state.maintenance.ordered.is_some() || state.uid.is_empty();
        if state.was_done() && (knows_order || order.is_none()) {
            Course::Succeeded
        } else if order.is_some() || has_drained_label(node) {
            Course::Open(order)
        } else {
            Course::NotOrdered
        }
    }

    /// Whether work that the plan has given up is visibly done, and the node is healthy.
    fn has_ended_well(&self, ctx: &Context<'_>, node: &Node, order: &Order) -> bool {
        let is_finished = match order.kind {
            WaitFor::Nothing => self.job.is_some_and(|job| job.phase == JobPhase::Succeeded),
            WaitFor::Release => order.is_carried_out(node),
            // The order has reached the Node after an edit of `waitFor`. The watch shows whether the node stays healthy.
            WaitFor::Reboot | WaitFor::Upgrade => self.state.was_done() && order.is_carried_out(node),
            WaitFor::Deletion => false,
        };
        is_finished && self.is_repaired(ctx, node)
    }

    /// Whether all works on the node that worked before its failure, or else before its last maintenance.
    pub fn is_repaired(&self, ctx: &Context<'_>, node: &Node) -> bool {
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
