//! When cluster-autoscaler fails to delete a node, it removes its taint and the cordon, whoever has set that cordon.

use drainplan_model::api::names;
use drainplan_model::cluster::Node;

use super::node_patch::Patch;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::stored::keepers;

/// Notes the taint on a node that a plan keeps cordoned, and restores the cordon once if both are gone.
pub fn guard_cordon(node: &Node) -> Option<Request> {
    let mut patch = Patch::of(node);
    if node.unschedulable && node.has_removal_taint() && keepers::has_plan(node) {
        patch.annotate(names::REMOVAL_SEEN, "true");
    } else {
        patch.remove(&[names::REMOVAL_SEEN]);
    }
    if keepers::has_lost_cordon(node) {
        patch.set_cordon(true);
        // Pods may have arrived, so the plan has to ask for the maintenance anew.
        patch.set_label(names::STATE, None);
    }
    (!patch.is_empty()).then(|| patch.into_request(NodeChange::GuardCordon))
}
