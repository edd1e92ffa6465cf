//! What becomes of a cordon when its claim ends.

use jiff::Timestamp;

use super::keepers::{self, Details, Keeper};
use super::order::{self, Order};
use super::rules::Claimant;
use crate::api::{
    DrainPlan, DrainPlanSpec, JobPhase, JobStatus, NodePhase, NodeReason, NodeSignal, OnNodeTimeout, Then,
    WaitFor, names,
};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::request::{NodeChange, Request};
use crate::planner::state::claims::Claim;
use crate::planner::state::marks::Mark;
use crate::planner::state::node_patch::{Patch, has_drained_label};
use crate::planner::state::plan_state::NodeState;
use crate::planner::state::record;
use crate::planner::state::seconds::as_stored;
use crate::planner::state::selection::shows;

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

/// A claim that ends.
pub struct Release<'a> {
    node: &'a Node,
    /// The name of the plan.
    name: &'a str,
    /// `None` if the plan is gone.
    plan: Option<&'a DrainPlan>,
    pub ending: Ending,
    at: Timestamp,
    /// Whether a status says how the maintenance has ended.
    has_result: bool,
    /// The keepers whose reason for the cordon has ended with the success of the plan.
    lifted: Vec<Keeper<'a>>,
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

impl Work<'_> {
    fn ending(&self, ctx: &Context<'_>, node: &Node) -> Ending {
        let (state, job) = (self.state, self.job.map(|job| job.phase));
        let is_unstarted = self.job.is_some_and(|job| job.uid.is_none());
        let order = Order::on(node).filter(|order| !(order.by_job && is_unstarted));
        // An order can reach the Node after the decision that has ended the node. A status without the uid has only the phase.
        let is_settled = state.maintenance_failed()
            || (state.was_done() && (state.maintenance.ordered.is_some() || state.uid.is_empty()));
        let is_open = !is_settled && (order.is_some() || has_drained_label(node));
        if job == Some(JobPhase::Running) || (is_open && Order::outstanding(node, ctx.now).is_some()) {
            return Ending::Outstanding;
        }
        let (spec, keeps) = (&self.plan.spec, self.keeps_cordon(ctx));
        let is_in_doubt = match &order {
            _ if state.maintenance_failed() => keeps || order.is_some() || !node.is_ready(),
            Some(order) if is_open => {
                let is_finished = match order.kind {
                    WaitFor::Nothing => job == Some(JobPhase::Succeeded),
                    WaitFor::Release => order.is_carried_out(node),
                    WaitFor::Reboot | WaitFor::Upgrade | WaitFor::Deletion => false,
                };
                !is_finished || !is_healthy(ctx, spec, node)
            }
            _ if state.was_done() => spec.has_maintenance() && !keeps && !node.is_ready(),
            _ => is_open || (node.annotations.contains_key(names::MARKS) && !node.is_ready()),
        };
        if state.maintenance.left_cordoned
            || job == Some(JobPhase::Failed)
            || (node.unschedulable && is_in_doubt)
        {
            Ending::Failed
        } else if !keeps || !node.unschedulable {
            Ending::Over
        } else if ctx.mode.annotates_cordons {
            Ending::Kept
        } else {
            Ending::KeptByCommand
        }
    }

    /// Whether the spec wants the node to stay cordoned.
    fn keeps_cordon(&self, ctx: &Context<'_>) -> bool {
        let (spec, state) = (&self.plan.spec, self.state);
        let command_ends =
            !ctx.mode.annotates_cordons && (self.is_over || state.ended_by(NodeReason::Blocked));
        if state.ended_by(NodeReason::TimedOut) && reached_its_deadline(spec, state) {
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
    let Some((started, finished)) = state.started_at.zip(state.finished_at) else { return true };
    finished.as_second().saturating_sub(started.as_second()) >= state.drain_time(spec).as_secs()
}

/// Whether a node can take pods. All its own pods count, because nothing says which of them an earlier maintenance has broken.
pub fn is_healthy(ctx: &Context<'_>, spec: &DrainPlanSpec, node: &Node) -> bool {
    let ignores_pods = spec.after_drain.as_ref().is_some_and(|after| after.await_node_pods == Some(false));
    node.is_ready()
        && !node.lacks_network()
        && node.startup_taints().next().is_none()
        && (ignores_pods || !ctx.cluster.pods_on(&node.name).any(|pod| pod.stays_unready()))
}

/// Whether the agent has asked for a reboot that has not come, under this claim or under one that has failed.
fn is_about_to_reboot(node: &Node) -> bool {
    let earlier = Details::on(node).and_then(|details| details.rebooting_from);
    earlier.as_deref() == Some(&*node.boot_id)
        || (order::begun_in_boot(node).is_some()
            && Order::on(node).is_some_and(|order| !order.has_rebooted(node)))
}

impl<'a> Release<'a> {
    /// Returns the end of the claim of a plan, or of this command.
    pub fn by_plan(ctx: &Context<'_>, node: &'a Node, work: &Work<'a>) -> Self {
        let (plan, state, ending) = (work.plan, work.state, work.ending(ctx, node));
        let has_succeeded = state.phase == NodePhase::Done
            && state.reason.is_none()
            && matches!(ending, Ending::Over | Ending::Kept);
        let mut lifted = if has_succeeded { keepers::of(node) } else { Vec::new() };
        lifted.retain(|keeper| Claimant { plan, node }.may_lift(keeper));
        lifted.retain(|keeper| match keeper {
            Keeper::Failure { .. } => is_healthy(ctx, &plan.spec, node) && !is_about_to_reboot(node),
            Keeper::Signal { signals, .. } => {
                node.is_ready() && !signals.iter().any(|signal| shows(node, signal))
            }
            Keeper::Plan { .. } | Keeper::Command | Keeper::Foreign => true,
        });
        let name = plan.metadata.name.as_deref().unwrap_or_default();
        let has_result = state.maintenance_failed() || state.was_done();
        Self {
            node,
            name,
            plan: Some(plan),
            ending,
            at: state.finished_at.unwrap_or(ctx.now),
            has_result,
            lifted,
        }
    }

    /// Returns the end of a claim whose plan is gone, or whose command was killed.
    pub fn of_orphan(node: &'a Node, claim: Claim<'a>, now: Timestamp) -> Self {
        // Earlier releases have stored no order, and only the marks tell of their Jobs.
        let was_in_maintenance = Order::on(node).is_some()
            || has_drained_label(node)
            || node.annotations.contains_key(names::MARKS);
        let ending = if Order::outstanding(node, now).is_some() {
            Ending::Outstanding
        } else if claim.expires.is_some() {
            Ending::KeptByCommand
        } else if was_in_maintenance && node.unschedulable {
            Ending::Failed
        } else {
            Ending::Over
        };
        Self { node, name: claim.plan, plan: None, ending, at: now, has_result: false, lifted: Vec::new() }
    }

    /// Returns the next patch. The marks in `kept` stay on the node.
    pub fn patch(&self, kept: &[Mark]) -> Option<Request> {
        let (node, plan) = (self.node, self.name.to_owned());
        let mut remaining = keepers::of(node);
        remaining.retain(|keeper| !self.lifted.contains(keeper));
        let mut patch = self.without_claim(kept, &remaining);
        let change = match self.ending {
            Ending::Outstanding => return withdraw_label(node),
            Ending::Failed => {
                let spec = self.plan.map(|plan| &plan.spec);
                self.keep(
                    &mut patch,
                    &remaining,
                    spec.filter(|spec| spec.then() == Some(Then::KeepCordoned)),
                );
                patch.annotate_if_absent(names::LEFT_CORDONED, &plan);
                patch.set_cordon(true);
                NodeChange::LeaveCordoned { plan }
            }
            Ending::Kept => {
                self.keep(&mut patch, &remaining, self.plan.map(|plan| &plan.spec));
                NodeChange::KeepCordoned { plan }
            }
            Ending::Over if node.unschedulable && remaining.is_empty() => {
                if keepers::include_a_plan(node) {
                    record::end_keeping_out(&mut patch, node);
                }
                patch.set_cordon(false);
                NodeChange::Uncordon
            }
            Ending::Over | Ending::KeptByCommand => NodeChange::Release,
        };
        Some(patch.into_request(change))
    }

    /// Returns a patch that removes the claim, and all marks but those of the remaining keepers.
    fn without_claim(&self, kept: &[Mark], remaining: &[Keeper<'_>]) -> Patch<'a> {
        let node = self.node;
        let mut patch = Patch::of(node);
        patch.remove(&[names::CLAIM]);
        patch.remove_work(kept);
        if Order::on(node).is_some_and(|order| order.has_rebooted(node)) {
            // The next plan could claim the node before the agent looks, and wait for a reboot that the machine no longer needs.
            patch.set_label(names::REBOOT_REQUIRED, None);
        }
        let needed = remaining.iter().flat_map(|keeper| match keeper {
            Keeper::Failure { .. } if keepers::is_left(node) => {
                &[names::LEFT_CORDONED, names::CORDON_DETAILS][..]
            }
            Keeper::Failure { .. } | Keeper::Signal { .. } | Keeper::Plan { .. } => {
                &[names::KEPT_CORDONED, names::CORDON_DETAILS]
            }
            // The field manager names these keepers.
            Keeper::Command if node.cordon.command => &[],
            Keeper::Foreign if node.cordon.foreign && !node.cordon.ours => &[],
            Keeper::Command | Keeper::Foreign => &[names::WAS_CORDONED],
        });
        let needed: Vec<&str> = needed.copied().collect();
        for key in keepers::MARKS.into_iter().filter(|key| !needed.contains(key)) {
            patch.remove(&[key]);
        }
        patch
    }

    /// Marks a node that stays cordoned. `spec` is that of the plan, if it asks for the cordon. An earlier keeper keeps its name.
    fn keep(&self, patch: &mut Patch<'_>, remaining: &[Keeper<'_>], spec: Option<&DrainPlanSpec>) {
        let mut signals = Vec::new();
        if let Some(spec) = spec {
            patch.annotate_if_absent(names::KEPT_CORDONED, self.name);
            signals.extend(spec.nodes.when.iter().filter(|signal| shows(self.node, signal)).cloned());
            if signals.is_empty() {
                signals.clone_from(&spec.nodes.when);
            }
        }
        if self.ending == Ending::Failed
            || !signals.is_empty()
            || spec.is_some_and(DrainPlanSpec::is_standing)
        {
            let unfinished = match self.node.annotations.get(names::LEFT_CORDONED) {
                Some(plan) if **plan != *self.name => keepers::unfinished_by(self.node).is_some(),
                _ => self.ending == Ending::Failed && !self.has_result,
            };
            store_details(patch, self.node, remaining, self.at, signals, unfinished);
        }
    }
}

/// Stores since when a node is kept out, and adds signals to those of an earlier keeper.
fn store_details(
    patch: &mut Patch<'_>,
    node: &Node,
    earlier: &[Keeper<'_>],
    at: Timestamp,
    mut signals: Vec<NodeSignal>,
    unfinished: bool,
) {
    for keeper in earlier {
        match keeper {
            // Unknown signals must stay unknown, so that only a person ends this cordon.
            Keeper::Signal { signals: known, .. } if known.is_empty() => return,
            Keeper::Signal { signals: known, .. } => {
                signals.retain(|signal| !known.contains(signal));
                signals.extend_from_slice(known);
            }
            _ => {}
        }
    }
    let rebooting_from = is_about_to_reboot(node).then(|| node.boot_id.to_string());
    patch.annotate_json(
        names::CORDON_DETAILS,
        &Details { since: as_stored(at).0, signals, rebooting_from, unfinished },
    );
}

fn withdraw_label(node: &Node) -> Option<Request> {
    let mut patch = Patch::of(node);
    patch.set_label(names::STATE, None);
    (!patch.is_empty()).then(|| patch.into_request(NodeChange::WithdrawLabel))
}

/// Cordons a node that has broken after its claim had ended. The claim of another plan stays, and inherits this cordon.
pub fn leave_cordoned(node: &Node, plan: &str, now: Timestamp) -> Request {
    let (mut patch, earlier) = (Patch::of(node), keepers::of(node));
    if earlier.is_empty() {
        patch.remove(&keepers::MARKS);
    }
    if Claim::on(node).is_none() {
        patch.remove_work(&[]);
    }
    patch.annotate_if_absent(names::LEFT_CORDONED, plan);
    store_details(&mut patch, node, &earlier, now, Vec::new(), keepers::unfinished_by(node).is_some());
    patch.set_cordon(true);
    patch.into_request(NodeChange::LeaveCordoned { plan: plan.to_owned() })
}

/// Removes the marks of a cordon from an unclaimed node that somebody has uncordoned.
pub fn drop_stale_marks(node: &Node) -> Option<Request> {
    if node.unschedulable {
        return None;
    }
    let mut patch = Patch::of(node);
    patch.remove(&keepers::MARKS);
    patch.remove(&[names::REBOOTING]);
    (!patch.is_empty()).then(|| patch.into_request(NodeChange::DropStaleAnnotation))
}
