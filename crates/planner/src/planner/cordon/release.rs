//! What becomes of a cordon when its claim ends.

use jiff::Timestamp;

use super::ending::{Ending, Work};
use super::node_patch::Patch;
use super::results;
use crate::api::{DrainPlan, DrainPlanSpec, NodePhase, NodeSignal, Then, names};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::needs::claimant::Claimant;
use crate::planner::needs::selection::shows;
use crate::planner::node_record::work;
use crate::planner::stored::claims::Claim;
use crate::planner::stored::keepers::{self, Details, Keeper, is_about_to_reboot};
use crate::planner::stored::marks::{self, Mark};
use crate::planner::stored::order::{self, Order};
use crate::planner::stored::reader;
use crate::planner::stored::record::NodeRecord;
use crate::planner::stored::seconds::as_stored;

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
    /// The record of the node, if the end of the claim changes it.
    record: Option<NodeRecord>,
}

/// Returns the record that a node gets with the end of a plan's claim.
fn next_record(
    ctx: &Context<'_>,
    node: &Node,
    work: &Work<'_>,
    ending: Ending,
    lifted: &[Keeper<'_>],
) -> Option<NodeRecord> {
    let spec = &work.plan.spec;
    let state = work.state;
    if !ctx.mode.knows_all_plans {
        return None;
    }
    let claim = node.annotations.get(names::CLAIM)?;
    let stored = ctx.record_of(node).ok()?;
    let lifts_failure = lifted.iter().any(|keeper| matches!(keeper, Keeper::Failure { .. }));
    // A reboot that the plan has not ordered may belong to the earlier record, whose watch or failure then judges it.
    let is_settled =
        stored.as_ref().is_none_or(|record| record.watch().is_none() && record.failure.is_none());
    let has_worked = state.maintenance.ordered.is_some()
        || state.maintenance_failed()
        || (state.was_done() && state.has_rebooted(node) && is_settled)
        || stored.as_ref().is_some_and(|record| record.is_in_work() && *record.claim == **claim);
    let mut record = if has_worked {
        work::Work { spec, state, claim }.end(ctx, node, stored, ending == Ending::Failed)
    } else if lifts_failure {
        stored?
    } else {
        return None;
    };
    if lifts_failure {
        work::mark_retried(ctx, spec, node, &mut record);
    }
    Some(record)
}

impl<'a> Release<'a> {
    /// Returns the end of the claim of a plan, or of this command.
    pub fn by_plan(ctx: &Context<'_>, node: &'a Node, work: &Work<'a>) -> Self {
        let Work { plan, state, .. } = *work;
        let ending = work.ending(ctx, node);
        let has_succeeded = state.phase == NodePhase::Done
            && state.reason.is_none()
            && matches!(ending, Ending::Over | Ending::Kept);
        let mut lifted = if has_succeeded { keepers::of(node) } else { Vec::new() };
        lifted.retain(|keeper| Claimant { plan, node }.may_lift(keeper));
        lifted.retain(|keeper| match keeper {
            Keeper::Failure { .. } => work.is_repaired(ctx, node) && !is_about_to_reboot(node),
            Keeper::Signal { signals, .. } => {
                node.is_ready() && !signals.iter().any(|signal| shows(node, signal))
            }
            Keeper::Plan { .. } | Keeper::Command | Keeper::Foreign => true,
        });
        let name = plan.metadata.name.as_deref().unwrap_or_default();
        let has_result = state.maintenance_failed() || state.is_withdrawn() || state.was_done();
        Self {
            node,
            name,
            plan: Some(plan),
            ending,
            at: state.finished_at.unwrap_or(ctx.now),
            has_result,
            record: next_record(ctx, node, work, ending, &lifted),
            lifted,
        }
    }

    /// Returns the end of a claim whose plan is gone, or whose command was killed.
    pub fn of_orphan(ctx: &Context<'_>, node: &'a Node, claim: Claim<'a>) -> Self {
        let now = ctx.now;

        let ending = if Order::outstanding(node, now).is_some() {
            Ending::Outstanding
        } else if claim.expires.is_some() {
            Ending::KeptByCommand
        } else if reader::was_in_maintenance(node) && node.unschedulable {
            Ending::Failed
        } else {
            Ending::Over
        };
        let mut record = ctx.record_of(node).ok().flatten().filter(NodeRecord::is_in_work);
        if let Some(record) = &mut record {
            work::abandon(ctx, node, record);
        }
        Self {
            node,
            name: claim.plan,
            plan: None,
            ending,
            at: now,
            has_result: false,
            lifted: Vec::new(),
            record,
        }
    }

    /// Returns the next patch. The marks in `kept` stay on the node.
    pub fn patch(&self, kept: &[Mark]) -> Option<Request> {
        let node = self.node;
        let plan = self.name.to_owned();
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
                    results::end_keeping_out(&mut patch, node);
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
        if self.ending == Ending::Over && remaining.is_empty() {
            patch.remove(&[names::REMOVAL_SEEN]);
        }
        let stops = self.record.as_ref().map_or_else(|| reader::holds_plans(node), NodeRecord::holds_plans);
        // An autoscaler that removed the empty node would end the stop.
        patch.remove_work(if stops { &marks::FOR_AUTOSCALERS } else { kept });
        if let Some(record) = &self.record {
            patch.annotate_json(names::MAINTENANCE, record);
        }
        if Order::on(node).is_some_and(|order| order.has_rebooted(node)) || order::is_declined(node) {
            // The next plan could claim the node before the agent looks, and wait for a reboot that the machine no longer needs.
            patch.set_label(names::REBOOT_REQUIRED, None);
        }
        drop_other_keepers(&mut patch, node, remaining);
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

/// Removes the marks of all keepers but these.
pub fn drop_other_keepers(patch: &mut Patch<'_>, node: &Node, remaining: &[Keeper<'_>]) {
    let needed: Vec<&str> = remaining.iter().flat_map(|keeper| marks_of(keeper, node)).copied().collect();
    for key in keepers::MARKS.into_iter().filter(|key| !needed.contains(key)) {
        patch.remove(&[key]);
    }
}

/// Returns the annotations that say who keeps a node cordoned.
fn marks_of(keeper: &Keeper<'_>, node: &Node) -> &'static [&'static str] {
    match keeper {
        Keeper::Failure { .. } if keepers::is_left(node) => &[names::LEFT_CORDONED, names::CORDON_DETAILS],
        Keeper::Failure { .. } | Keeper::Signal { .. } | Keeper::Plan { .. } => {
            &[names::KEPT_CORDONED, names::CORDON_DETAILS]
        }
        // The field manager names these keepers.
        Keeper::Command if node.cordon.command => &[],
        Keeper::Foreign if node.cordon.foreign && !node.cordon.ours => &[],
        Keeper::Command | Keeper::Foreign => &[names::WAS_CORDONED],
    }
}

/// Stores since when a node is kept out, and adds signals to those of an earlier keeper.
pub fn store_details(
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
    let rebooting_from = if is_about_to_reboot(node) { Some(node.boot_id.to_string()) } else { None };
    patch.annotate_json(
        names::CORDON_DETAILS,
        &Details { since: as_stored(at).0, signals, rebooting_from, unfinished },
    );
}

fn withdraw_label(node: &Node) -> Option<Request> {
    let mut patch = Patch::of(node);
    patch.set_label(names::STATE, None);
    if patch.is_empty() { None } else { Some(patch.into_request(NodeChange::WithdrawLabel)) }
}

/// Removes the marks of a cordon from an unclaimed node that somebody has uncordoned.
pub fn drop_stale_marks(node: &Node) -> Option<Request> {
    if node.unschedulable {
        return None;
    }
    let mut patch = Patch::of(node);
    patch.remove(&keepers::MARKS);
    patch.remove(&[names::REBOOTING]);
    if patch.is_empty() { None } else { Some(patch.into_request(NodeChange::DropStaleAnnotation)) }
}
