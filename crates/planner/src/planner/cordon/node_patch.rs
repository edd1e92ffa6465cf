//! Patches of nodes.
//!
//! Claim, cordon, label and taint change together, in one JSON patch that tests the resourceVersion. So a patch never
//! overwrites the change of somebody else.

use std::collections::BTreeMap;

use drainplan_model::api::names;
use drainplan_model::cluster::{Node, Text};
use serde::Serialize;
use serde_json::{Value, json};

use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::stored::marks::{self, Mark, has_taint};

/// The keys of the taints that plans set.
const TAINTS: [&str; 2] = [names::PENDING_TAINT, names::DRAINING_TAINT];

/// The new values of labels or annotations. `None` removes one.
type Changes = BTreeMap<&'static str, Option<String>>;

/// The changes of one node. The last change of a key counts.
pub struct Patch<'a> {
    node: &'a Node,
    annotations: Changes,
    labels: Changes,
    spec: Vec<Value>,
}

impl<'a> Patch<'a> {
    pub fn of(node: &'a Node) -> Self {
        Self { node, annotations: Changes::new(), labels: Changes::new(), spec: Vec::new() }
    }

    pub fn annotate(&mut self, key: &'static str, value: &str) {
        change(&mut self.annotations, key, self.node.annotations.get(key), Some(value));
    }

    pub fn annotate_json(&mut self, key: &'static str, value: &impl Serialize) {
        self.annotate(key, &serde_json::to_string(value).unwrap_or_default());
    }

    pub fn annotate_if_absent(&mut self, key: &'static str, value: &str) {
        if !self.annotations.get(key).map_or(self.node.annotations.contains_key(key), Option::is_some) {
            self.annotate(key, value);
        }
    }

    /// Removes annotations.
    pub fn remove(&mut self, keys: &[&'static str]) {
        for key in keys {
            change(&mut self.annotations, key, self.node.annotations.get(*key), None);
        }
    }

    pub fn set_label(&mut self, key: &'static str, value: Option<&str>) {
        change(&mut self.labels, key, self.node.labels.get(key), value);
    }

    /// Cordons or uncordons the node. Only the module `cordon` decides that.
    pub fn set_cordon(&mut self, is_cordoned: bool) {
        match (self.node.unschedulable, is_cordoned) {
            (false, true) => {
                self.spec.push(json!({"op": "add", "path": "/spec/unschedulable", "value": true}));
            }
            (true, false) => {
                self.remove(&[names::REMOVAL_SEEN]);
                self.spec.push(json!({"op": "remove", "path": "/spec/unschedulable"}));
            }
            _ => {}
        }
    }

    /// Sets more marks for other programs.
    pub fn add_marks(&mut self, new: &[Mark]) {
        for mark in new {
            self.set_mark(*mark, Some(marks::VALUE));
        }
        if !new.is_empty() {
            self.list_marks(self.listed_marks().chain(new.iter().copied()).collect());
        }
    }

    /// Sets the marks for autoscalers. Each is set once, so the controller never fights over one.
    pub fn keep_autoscalers_away(&mut self) {
        let mut missing = marks::FOR_AUTOSCALERS.to_vec();
        missing.retain(|mark| mark.on(self.node).is_none() && self.listed_marks().all(|set| set != *mark));
        self.add_marks(&missing);
    }

    /// Keeps Karpenter away for these plans. Without any, the annotation goes, unless it also protects other work on the node.
    pub fn hold_for(&mut self, plans: &[&str], is_in_work: bool) {
        let mark = marks::NO_KARPENTER;
        let was_held = marks::held_by(self.node).next().is_some();
        if !plans.is_empty() {
            self.annotate(names::HELD_BY, &plans.join(","));
            self.set_mark(mark, Some(marks::VALUE));
            return;
        }
        self.remove(&[names::HELD_BY]);
        if was_held && mark.on(self.node) == Some(marks::VALUE) && self.listed_marks().all(|set| set != mark)
        {
            if is_in_work { self.add_marks(&[mark]) } else { self.set_mark(mark, None) }
        }
    }

    /// Returns our marks after the changes so far.
    fn listed_marks(&self) -> impl Iterator<Item = Mark> {
        let stored = self.node.annotations.get(names::MARKS).map(AsRef::as_ref);
        marks::listed(self.annotations.get(names::MARKS).map_or(stored, Option::as_deref).unwrap_or_default())
    }

    /// Removes all that a node has only while a plan works on it, except the claim and the marks in `kept`.
    pub fn remove_work(&mut self, kept: &[Mark]) {
        self.remove(&[
            names::RELEASE,
            names::ORDER,
            names::REBOOTING,
            names::REBOOT_DELAYED,
            names::REBOOT_DECLINED,
        ]);
        self.remove_label_and_marks(kept);
        self.remove_taints();
    }

    /// A mark with another value belongs to whoever changed it.
    fn remove_label_and_marks(&mut self, kept: &[Mark]) {
        self.set_label(names::STATE, None);
        let unchanged = marks::ours(self.node).filter(|mark| mark.on(self.node) == Some(marks::VALUE));
        let (kept, removed): (Vec<Mark>, Vec<Mark>) = unchanged.partition(|mark| kept.contains(mark));
        let is_held = marks::held_by(self.node).next().is_some();
        for mark in removed.into_iter().filter(|mark| !is_held || *mark != marks::NO_KARPENTER) {
            self.set_mark(mark, None);
        }
        self.list_marks(kept);
    }

    fn set_mark(&mut self, mark: Mark, value: Option<&str>) {
        match mark {
            Mark::Label(key) => self.set_label(key, value),
            Mark::Annotation(key) => {
                change(&mut self.annotations, key, self.node.annotations.get(key), value);
            }
        }
    }

    fn list_marks(&mut self, marks: Vec<Mark>) {
        let keys: Vec<&str> = marks.into_iter().map(Mark::key).collect();
        if keys.is_empty() {
            self.remove(&[names::MARKS]);
        } else {
            self.annotate(names::MARKS, &keys.join(","));
        }
    }

    fn add_taints(&mut self, keys: &[&str]) {
        let missing = keys.iter().filter(|key| !has_taint(self.node, key));
        let taints = missing.map(|key| json!({"key": key, "effect": "PreferNoSchedule"}));
        if self.node.taints.is_empty() {
            self.spec.push(json!({"op": "add", "path": "/spec/taints", "value": taints.collect::<Value>()}));
        } else {
            self.spec
                .extend(taints.map(|taint| json!({"op": "add", "path": "/spec/taints/-", "value": taint})));
        }
    }

    /// Removes the taints by their index. The test of the resourceVersion proves that the index is right.
    fn remove_taints(&mut self) {
        let ours =
            self.node.taints.iter().enumerate().rev().filter(|(_, taint)| TAINTS.contains(&&*taint.key));
        self.spec
            .extend(ours.map(|(index, _)| json!({"op": "remove", "path": format!("/spec/taints/{index}")})));
    }

    pub fn is_empty(&self) -> bool {
        self.annotations.is_empty() && self.labels.is_empty() && self.spec.is_empty()
    }

    /// Returns the request. `change` says what the patch is for.
    pub fn into_request(self, change: NodeChange) -> Request {
        Request::PatchNode { node: self.node.name.clone(), change, patch: self.into_json() }
    }

    pub fn into_json(self) -> Value {
        let Self { node, annotations, labels, spec } = self;
        let mut ops = vec![
            json!({"op": "test", "path": "/metadata/resourceVersion", "value": &*node.resource_version}),
        ];
        let has_labels = node.labels.iter().next().is_some();
        for (map, exists, changes) in
            [("annotations", node.annotated, annotations), ("labels", has_labels, labels)]
        {
            if !exists && !changes.is_empty() {
                ops.push(json!({"op": "add", "path": format!("/metadata/{map}"), "value": {}}));
            }
            for (key, value) in changes {
                let path = format!("/metadata/{map}/{}", key.replace('/', "~1"));
                ops.push(match value {
                    Some(value) => json!({"op": "add", "path": path, "value": value}),
                    None => json!({"op": "remove", "path": path}),
                });
            }
        }
        ops.extend(spec);
        Value::Array(ops)
    }
}

fn change(changes: &mut Changes, key: &'static str, old: Option<&Text>, new: Option<&str>) {
    if old.map(AsRef::as_ref) == new {
        changes.remove(key);
    } else {
        changes.insert(key, new.map(ToOwned::to_owned));
    }
}

fn request(node: &Node, change: NodeChange, edit: impl FnOnce(&mut Patch<'_>)) -> Request {
    let mut patch = Patch::of(node);
    edit(&mut patch);
    patch.into_request(change)
}

pub fn add_pending_taint(node: &Node) -> Request {
    request(node, NodeChange::AddPendingTaint, |patch| patch.add_taints(&[names::PENDING_TAINT]))
}

pub fn add_draining_taints(node: &Node) -> Request {
    request(node, NodeChange::AddDrainingTaints, |patch| patch.add_taints(&TAINTS))
}

pub fn add_mark(node: &Node, claim: String, mark: Mark) -> Request {
    request(node, NodeChange::AddMarks { claim, marks: vec![mark] }, |patch| patch.add_marks(&[mark]))
}

pub fn remove_taints(node: &Node) -> Request {
    let mut patch = Patch::of(node);
    patch.remove_taints();
    patch.into_request(NodeChange::RemovePendingTaint)
}

pub fn drop_stale_label(node: &Node) -> Request {
    request(node, NodeChange::DropStaleLabel, |patch| patch.remove_label_and_marks(&[]))
}
