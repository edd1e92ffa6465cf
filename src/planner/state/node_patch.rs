//! Patches of nodes.
//!
//! Claim, cordon, label and taint change together, in one JSON patch that tests the resourceVersion. So a patch never
//! overwrites the change of somebody else.

use serde_json::{Value, json};

use super::claims::Claim;
use super::marks::{self, Mark};
use super::plan_state::NodeState;
use crate::api::{DrainPlanSpec, NodePhase, NodeReason, OnNodeTimeout, Then, names};
use crate::cluster::Node;
use crate::planner::request::{NodeChange, Request};

/// The keys of the taints that plans set.
const TAINTS: [&str; 2] = [names::PENDING_TAINT, names::DRAINING_TAINT];

/// Returns how to release a node that a plan no longer works on. `state` is the node's last state in the plan, if any.
pub fn release(plan: &str, spec: &DrainPlanSpec, node: &Node, state: Option<&NodeState>) -> NodeChange {
    let keep = || NodeChange::KeepCordoned { plan: plan.to_owned() };
    let Some(state) = state else { return uncordon(plan, node) };
    let done = state.was_done();
    let lost = state.maintenance_failed();
    // A suspended plan keeps no node cordoned because of a timeout.
    let keeps_late_nodes = spec.on_node_timeout() == OnNodeTimeout::KeepCordoned && !spec.suspend;
    if ((done || lost) && spec.then() == Some(Then::KeepCordoned))
        || (done && state.maintenance.signal_returned)
    {
        keep()
    } else if state.maintenance.left_cordoned && !node.is_cordoned_by_others() {
        NodeChange::LeaveCordoned { plan: plan.to_owned() }
    } else if lost || (done && spec.has_maintenance()) || state.phase == NodePhase::Maintenance {
        uncordon_if_ready(plan, node)
    } else if state.ended_by(NodeReason::TimedOut) && reached_its_deadline(spec, state) && keeps_late_nodes {
        keep()
    } else if state.ended_by(NodeReason::UncordonedByHand) {
        NodeChange::Release
    } else {
        uncordon(plan, node)
    }
}

/// Whether the node reached its own deadline, not that of the plan. Times in a status have whole seconds.
fn reached_its_deadline(spec: &DrainPlanSpec, state: &NodeState) -> bool {
    let Some((started, finished)) = state.started_at.zip(state.finished_at) else { return true };
    let seconds = finished.as_second().saturating_sub(started.as_second());
    seconds >= spec.node_timeout().value().as_secs()
}

/// Returns the change that uncordons a node. After maintenance, a node that is not Ready stays cordoned.
pub fn uncordon(plan: &str, node: &Node) -> NodeChange {
    if has_drained_label(node) { uncordon_if_ready(plan, node) } else { NodeChange::Uncordon }
}

fn uncordon_if_ready(plan: &str, node: &Node) -> NodeChange {
    let ours = node.unschedulable && !node.is_cordoned_by_others();
    if ours && &*node.ready != "True" {
        return NodeChange::LeaveCordoned { plan: plan.to_owned() };
    }
    NodeChange::Uncordon
}

/// Returns the patch for a change.
pub fn patch(node: &Node, change: NodeChange) -> Request {
    patch_keeping(node, change, &[])
}

/// Returns the patch for a change. If it removes the claim, some marks stay.
pub fn patch_keeping(node: &Node, change: NodeChange, kept: &[Mark]) -> Request {
    let mut ops =
        vec![json!({"op": "test", "path": "/metadata/resourceVersion", "value": &*node.resource_version})];
    match &change {
        NodeChange::Claim { claim } => claim_node(&mut ops, node, claim),
        NodeChange::AnnounceMaintenance { claim } => announce_maintenance(&mut ops, node, claim),
        NodeChange::AddMarks { claim, marks } => add_marks(&mut ops, node, claim, marks),
        NodeChange::ClaimAgain { claim } => {
            restore_claim(&mut ops, node, claim);
            cordon(&mut ops, node);
        }
        NodeChange::UncordonEarly => {
            remove_label(&mut ops, node);
            remove_own_cordon(&mut ops, node);
        }
        NodeChange::Uncordon => {
            remove_claim(&mut ops, node, kept);
            remove_own_cordon(&mut ops, node);
        }
        NodeChange::KeepCordoned { plan } => {
            remove_claim(&mut ops, node, kept);
            if node.unschedulable {
                ops.push(annotate(names::KEPT_CORDONED, plan));
            }
        }
        NodeChange::LeaveCordoned { plan } => {
            remove_claim(&mut ops, node, kept);
            add_annotations(&mut ops, node);
            ops.push(annotate(names::LEFT_CORDONED, plan));
            cordon(&mut ops, node);
        }
        NodeChange::Release => remove_claim(&mut ops, node, kept),
        NodeChange::AddPendingTaint => add_taints(&mut ops, node, &[names::PENDING_TAINT]),
        NodeChange::AddDrainingTaints => add_taints(&mut ops, node, &TAINTS),
        NodeChange::RemovePendingTaint => remove_taint(&mut ops, node),
        NodeChange::DropStaleAnnotation => {
            remove_annotation(&mut ops, node, names::KEPT_CORDONED);
            remove_annotation(&mut ops, node, names::LEFT_CORDONED);
        }
        NodeChange::Record { value } => {
            add_annotations(&mut ops, node);
            ops.push(annotate(names::LAST_RESULT, value));
        }
        NodeChange::DropStaleLabel => {
            remove_label(&mut ops, node);
            remove_marks(&mut ops, node, &[]);
        }
    }
    Request::PatchNode { node: node.name.clone(), change, patch: Value::Array(ops) }
}

/// Removes the annotation of an earlier plan from a node that somebody has uncordoned since.
pub fn drop_stale_annotation(node: &Node) -> Option<Request> {
    let stale = !node.unschedulable && is_left_cordoned(node);
    stale.then(|| patch(node, NodeChange::DropStaleAnnotation))
}

/// Whether an annotation says that a plan has left the node cordoned.
pub fn is_left_cordoned(node: &Node) -> bool {
    [names::KEPT_CORDONED, names::LEFT_CORDONED].iter().any(|name| node.annotations.contains_key(*name))
}

/// Whether a plan keeps the node cordoned, as its spec says.
pub fn is_kept_by(node: &Node, plan: &str) -> bool {
    node.unschedulable && node.annotations.get(names::KEPT_CORDONED).is_some_and(|by| **by == *plan)
}

/// Whether the node has the label of nodes in maintenance.
#[must_use]
pub fn has_drained_label(node: &Node) -> bool {
    node.labels.get(names::STATE).is_some()
}

/// Whether the node has the taint `drainplan.dev/pending`.
#[must_use]
pub fn has_pending_taint(node: &Node) -> bool {
    has_taint(node, names::PENDING_TAINT)
}

/// Whether the node has the taint `drainplan.dev/draining`.
pub fn has_draining_taint(node: &Node) -> bool {
    has_taint(node, names::DRAINING_TAINT)
}

fn has_taint(node: &Node, key: &str) -> bool {
    node.taints.iter().any(|taint| &*taint.key == key)
}

fn add_taints(ops: &mut Vec<Value>, node: &Node, keys: &[&str]) {
    let missing = keys.iter().filter(|key| !has_taint(node, key));
    let taints = missing.map(|key| json!({"key": key, "effect": "PreferNoSchedule"}));
    if node.taints.is_empty() {
        ops.push(json!({"op": "add", "path": "/spec/taints", "value": taints.collect::<Value>()}));
    } else {
        ops.extend(taints.map(|taint| json!({"op": "add", "path": "/spec/taints/-", "value": taint})));
    }
}

/// Removes the taints by their index. The test of the resourceVersion proves that the index is right.
fn remove_taint(ops: &mut Vec<Value>, node: &Node) {
    for (index, _) in node.taints.iter().enumerate().rev().filter(|(_, taint)| TAINTS.contains(&&*taint.key))
    {
        ops.push(json!({"op": "remove", "path": format!("/spec/taints/{index}")}));
    }
}

fn claim_node(ops: &mut Vec<Value>, node: &Node, claim: &str) {
    add_annotations(ops, node);
    ops.push(annotate(names::CLAIM, claim));
    if node.unschedulable && Claim::on(node).is_some() {
        // A command renews its claim, or takes over that of a killed one.
        return;
    }
    remove_taint(ops, node);
    remove_annotation(ops, node, names::RELEASE);
    remove_label(ops, node);
    remove_marks(ops, node, &[]);
    // An earlier plan left this cordon after maintenance, or somebody removed an earlier claim of ours.
    let ours = node.annotations.contains_key(names::LEFT_CORDONED) || node.cordon.ours;
    remove_annotation(ops, node, names::LEFT_CORDONED);
    if node.unschedulable && !ours {
        ops.push(annotate(names::WAS_CORDONED, "true"));
        return;
    }
    remove_annotation(ops, node, names::WAS_CORDONED);
    cordon(ops, node);
}

fn cordon(ops: &mut Vec<Value>, node: &Node) {
    if !node.unschedulable {
        ops.push(json!({"op": "add", "path": "/spec/unschedulable", "value": true}));
    }
}

fn remove_own_cordon(ops: &mut Vec<Value>, node: &Node) {
    if node.unschedulable && !node.is_cordoned_by_others() {
        ops.push(json!({"op": "remove", "path": "/spec/unschedulable"}));
    }
}

/// If somebody removed the claim, it is restored. A cordon that is not known to be ours then counts as foreign.
fn restore_claim(ops: &mut Vec<Value>, node: &Node, claim: &str) {
    if Claim::on(node).is_none() {
        add_annotations(ops, node);
        ops.push(annotate(names::CLAIM, claim));
        if node.unschedulable && !node.cordon.ours {
            ops.push(annotate(names::WAS_CORDONED, "true"));
        }
    }
}

fn announce_maintenance(ops: &mut Vec<Value>, node: &Node, claim: &str) {
    restore_claim(ops, node, claim);
    add_labels(ops, node);
    ops.push(json!({"op": "add", "path": label_path(names::STATE), "value": names::DRAINED}));
}

fn add_marks(ops: &mut Vec<Value>, node: &Node, claim: &str, new: &[Mark]) {
    restore_claim(ops, node, claim);
    if new.is_empty() {
        return;
    }
    add_labels(ops, node);
    ops.extend(new.iter().map(|mark| json!({"op": "add", "path": mark_path(*mark), "value": marks::VALUE})));
    let keys: Vec<&str> = marks::ours(node).chain(new.iter().copied()).map(Mark::key).collect();
    ops.push(annotate(names::MARKS, &keys.join(",")));
}

/// Removes the marks that a plan has set. One with another value belongs to whoever changed it.
fn remove_marks(ops: &mut Vec<Value>, node: &Node, kept: &[Mark]) {
    let unchanged = marks::ours(node).filter(|mark| mark.on(node) == Some(marks::VALUE));
    let (kept, removed): (Vec<Mark>, Vec<Mark>) = unchanged.partition(|mark| kept.contains(mark));
    ops.extend(removed.into_iter().map(|mark| json!({"op": "remove", "path": mark_path(mark)})));
    if kept.is_empty() {
        remove_annotation(ops, node, names::MARKS);
    } else {
        ops.push(annotate(names::MARKS, &kept.into_iter().map(Mark::key).collect::<Vec<_>>().join(",")));
    }
}

/// Creates the map of annotations if the node has none.
fn add_annotations(ops: &mut Vec<Value>, node: &Node) {
    if !node.annotated {
        ops.push(json!({"op": "add", "path": "/metadata/annotations", "value": {}}));
    }
}

/// Creates the map of labels if the node has none.
fn add_labels(ops: &mut Vec<Value>, node: &Node) {
    if node.labels.iter().next().is_none() {
        ops.push(json!({"op": "add", "path": "/metadata/labels", "value": {}}));
    }
}

fn remove_claim(ops: &mut Vec<Value>, node: &Node, kept: &[Mark]) {
    remove_annotation(ops, node, names::CLAIM);
    remove_annotation(ops, node, names::WAS_CORDONED);
    remove_annotation(ops, node, names::RELEASE);
    remove_label(ops, node);
    remove_marks(ops, node, kept);
    remove_taint(ops, node);
}

fn remove_label(ops: &mut Vec<Value>, node: &Node) {
    if has_drained_label(node) {
        ops.push(json!({"op": "remove", "path": label_path(names::STATE)}));
    }
}

fn label_path(name: &str) -> String {
    format!("/metadata/labels/{}", escape(name))
}

fn mark_path(mark: Mark) -> String {
    match mark {
        Mark::Label(key) => label_path(key),
        Mark::Annotation(key) => annotation_path(key),
    }
}

fn annotate(name: &str, value: &str) -> Value {
    json!({"op": "add", "path": annotation_path(name), "value": value})
}

fn remove_annotation(ops: &mut Vec<Value>, node: &Node, name: &str) {
    if node.annotations.contains_key(name) {
        ops.push(json!({"op": "remove", "path": annotation_path(name)}));
    }
}

fn annotation_path(name: &str) -> String {
    format!("/metadata/annotations/{}", escape(name))
}

/// Escapes a name as a part of a JSON pointer.
fn escape(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}
