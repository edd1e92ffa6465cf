//! The writes of a plan that takes or holds a node.

use std::collections::BTreeMap;

use drainplan_model::api::names;
use drainplan_model::cluster::{Claim, Node};

use super::node_patch::Patch;
use crate::planner::decision::mode::Mode;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::maintenance::marks::holds_plans;
use crate::planner::maintenance::record::NodeRecord;
use crate::planner::maintenance::request::WorkRequest;
use crate::planner::stored::keepers::{self, Keeper};
use crate::planner::stored::marks::{self, Mark, has_drained_label};
use crate::planner::stored::plan_state::NodeState;

/// Whether the cordon of an unclaimed node in progress is that of this start, whose annotations somebody has removed.
pub fn was_stripped(mode: Mode, node: &Node) -> bool {
    let is_ours = if mode.claims_expire { node.cordon.command } else { node.cordon.ours };
    is_ours && keepers::MARKS.iter().all(|key| !node.annotations.contains_key(*key))
}

/// Claims and cordons a node, or renews the claim of a command.
pub fn take(mode: Mode, node: &Node, state: &NodeState, claim: String, expects_return: bool) -> Request {
    let mut patch = Patch::of(node);
    patch.annotate(names::CLAIM, &claim);
    if !node.unschedulable {
        patch.remove(&keepers::MARKS);
        patch.set_cordon(true);
    } else if Claim::on(node).is_some() && mode.claims_expire {
        // A command renews its claim, or takes over that of a killed one.
        return patch.into_request(NodeChange::Claim { claim });
    } else if was_stripped(mode, node) {
        restore(&mut patch, &state.maintenance.inherited_cordon);
    } else {
        mark_keepers(&mut patch, node);
    }
    patch.remove_work(if expects_return || holds_plans(node) { &marks::FOR_AUTOSCALERS } else { &[] });
    if expects_return {
        patch.keep_autoscalers_away();
    }
    if let Some(request) =
        WorkRequest::on(node).filter(|request| Claim::on(node).is_some() && request.claim != claim)
    {
        patch.annotate_json(names::ORDER, &request.inherited_by(&claim));
    }
    patch.into_request(NodeChange::Claim { claim })
}

/// Marks the keepers that have no annotation. Under a claim, a cordon without a mark belongs to the claim.
fn mark_keepers(patch: &mut Patch<'_>, node: &Node) {
    match keepers::of(node).last() {
        Some(Keeper::Foreign) => patch.annotate(names::WAS_CORDONED, "true"),
        Some(Keeper::Command) => patch.annotate(names::WAS_CORDONED, names::BY_DRAIN),
        _ => {}
    }
}

/// Puts back the annotations that a status has copied.
fn restore(patch: &mut Patch<'_>, copy: &BTreeMap<String, String>) {
    for key in keepers::MARKS.into_iter().chain([names::LAST_RESULT]) {
        if let Some(value) = copy.get(key) {
            patch.annotate_if_absent(key, value);
        }
    }
}

/// What a node in maintenance should have.
pub struct Wanted {
    pub claim: String,
    /// The marks for other programs that it lacks.
    pub marks: Vec<Mark>,
    pub request: Option<WorkRequest>,
    pub record: Option<NodeRecord>,
    pub has_label: bool,
    /// Whether the plan wants the reboot even if the machine needs none. After a refusal, that is a new request.
    pub insists: bool,
}

/// Returns the next patch of a node in maintenance. `written` is the node's state in the status that is written.
pub fn maintain(mode: Mode, node: &Node, written: &NodeState, wanted: Wanted) -> Option<Request> {
    let Wanted { claim, marks, request, record, has_label, insists } = wanted;
    let is_claimed = Claim::on(node).is_some();
    let is_new = !is_claimed && written.is_owed_cordon();
    let mut patch = Patch::of(node);
    if !is_claimed {
        patch.annotate(names::CLAIM, &claim);
        restore(&mut patch, &written.maintenance.inherited_cordon);
    }
    if (!is_claimed && !was_stripped(mode, node)) || keepers::was_cordoned_anew(node) {
        mark_keepers(&mut patch, node);
    }
    if let Some(request) = &request {
        patch.annotate_json(names::ORDER, request);
    }
    if let Some(record) = &record {
        patch.annotate_json(names::MAINTENANCE, record);
    }
    if insists {
        patch.remove(&[names::REBOOT_DECLINED]);
    }
    patch.set_label(names::STATE, has_label.then_some(names::DRAINED));
    patch.add_marks(&marks);
    let change = if is_new {
        patch.set_cordon(true);
        NodeChange::ClaimAgain { claim }
    } else if written.is_uncordoned_early() && node.unschedulable && !keepers::exist(node) {
        patch.set_cordon(false);
        NodeChange::UncordonEarly
    } else if has_label && !has_drained_label(node) {
        NodeChange::AnnounceMaintenance { claim }
    } else if !has_label && has_drained_label(node) && is_claimed {
        NodeChange::WithdrawLabel
    } else {
        NodeChange::AddMarks { claim, marks }
    };
    (!patch.is_empty()).then(|| patch.into_request(change))
}
