//! What becomes of a cordon when its claim ends.

use drainplan_model::api::{DrainPlan, DrainPlanSpec, NodeSignal, Then, names};
use drainplan_model::cluster::Node;
use jiff::Timestamp;

use super::node_patch::Patch;
use super::results;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::maintenance::marks::{holds_plans, is_about_to_reboot, unfinished_by};
use crate::planner::maintenance::record::NodeRecord;
use crate::planner::maintenance::request::{self, WorkRequest};
use crate::planner::needs::selection::shows;
use crate::planner::stored::keepers::{self, Details, Keeper};
use crate::planner::stored::marks::{self, Mark};
use crate::planner::stored::seconds::as_stored;

/// How the work of a claim has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    /// A Job still works on the machine, or a requested reboot may still come.
    Outstanding,
    /// The maintenance has failed, or nobody has seen it succeed. The node is left cordoned.
    InDoubt,
    /// The plan keeps the node cordoned.
    Kept,
    /// A command leaves its cordon without an annotation, as `kubectl drain` does.
    KeptByCommand,
    /// The claim does not need the cordon any more.
    Over,
}

/// A claim that ends.
pub struct Release<'a> {
    pub node: &'a Node,
    /// The name of the plan.
    pub name: &'a str,
    /// `None` if the plan is gone.
    pub plan: Option<&'a DrainPlan>,
    pub ending: Ending,
    pub at: Timestamp,
    /// Whether a status says how the maintenance has ended.
    pub has_result: bool,
    /// The keepers whose reason for the cordon has ended with the success of the plan.
    pub lifted: Vec<Keeper<'a>>,
    /// The record of the node, if the end of the claim changes it.
    pub record: Option<NodeRecord>,
}

impl<'a> Release<'a> {
    /// Returns the next patch. The marks in `kept` stay on the node.
    pub fn patch(&self, kept: &[Mark]) -> Option<Request> {
        let node = self.node;
        let plan = self.name.to_owned();
        let mut remaining = keepers::of(node);
        remaining.retain(|keeper| !self.lifted.contains(keeper));
        let mut patch = self.without_claim(kept, &remaining);
        let change = match self.ending {
            Ending::Outstanding => return withdraw_label(node),
            Ending::InDoubt => {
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
        let stops = self.record.as_ref().map_or_else(|| holds_plans(node), NodeRecord::holds_plans);
        // An autoscaler that removed the empty node would end the stop.
        patch.remove_work(if stops { &marks::FOR_AUTOSCALERS } else { kept });
        if let Some(record) = &self.record {
            patch.annotate_json(names::MAINTENANCE, record);
        }
        if WorkRequest::on(node).is_some_and(|request| request.has_rebooted(node))
            || request::is_declined(node)
        {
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
        // The time of a failure or of a signal decides who may retry the node, so a plain cordon leaves it as it is.
        let has_time =
            remaining.iter().any(|it| matches!(it, Keeper::Failure { .. } | Keeper::Signal { .. }));
        if self.ending == Ending::InDoubt
            || !has_time
            || !signals.is_empty()
            || spec.is_some_and(DrainPlanSpec::is_standing)
        {
            let unfinished = match self.node.annotations.get(names::LEFT_CORDONED) {
                Some(plan) if **plan != *self.name => unfinished_by(self.node).is_some(),
                _ => self.ending == Ending::InDoubt && !self.has_result,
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
