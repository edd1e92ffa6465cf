//! The label and the taints of plans, and the labels and annotations of other programs that a node has during its maintenance.
//!
//! The annotation `drainplan.dev/marks` lists those of other programs that a plan has set. Only these are removed.

use drainplan_model::api::{DrainPlanSpec, names};
use drainplan_model::cluster::Node;

/// The value of all marks.
pub const VALUE: &str = "true";

/// A label or an annotation, by its key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Label(&'static str),
    Annotation(&'static str),
}

pub const NO_KARPENTER: Mark = Mark::Annotation(names::DO_NOT_DISRUPT);
/// These keep cluster-autoscaler and Karpenter away from the cordon on, and while other nodes wait for this one.
pub const FOR_AUTOSCALERS: [Mark; 2] = [Mark::Annotation(names::SCALE_DOWN_DISABLED), NO_KARPENTER];
/// The last one keeps medik8s away from a node that is not Ready.
const PROTECTIONS: [Mark; 3] = [FOR_AUTOSCALERS[0], FOR_AUTOSCALERS[1], Mark::Label(names::NO_REMEDIATION)];
pub const NO_LOAD_BALANCERS: Mark = Mark::Label(names::NO_LOAD_BALANCERS);

impl Mark {
    /// Returns the key of the label or annotation.
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            Self::Label(key) | Self::Annotation(key) => key,
        }
    }

    /// Returns its value on a node.
    #[must_use]
    pub fn on(self, node: &Node) -> Option<&str> {
        match self {
            Self::Label(key) => node.labels.get(key).map(AsRef::as_ref),
            Self::Annotation(key) => node.annotations.get(key).map(AsRef::as_ref),
        }
    }
}

/// Returns the marks that a plan has set on a node. Somebody may have removed or changed them since.
pub fn ours(node: &Node) -> impl Iterator<Item = Mark> {
    listed(node.annotations.get(names::MARKS).map_or("", AsRef::as_ref))
}

/// Whether a node has marks that only its maintenance brings.
pub fn show_maintenance(node: &Node) -> bool {
    ours(node).any(|mark| !FOR_AUTOSCALERS.contains(&mark))
}

/// Returns the marks in a value of the annotation.
pub fn listed(keys: &str) -> impl Iterator<Item = Mark> {
    let all = PROTECTIONS.into_iter().chain([NO_LOAD_BALANCERS]);
    all.filter(move |mark| keys.split(',').any(|key| key == mark.key()))
}

/// Returns the marks that a node in maintenance still needs. Each is set once, so the plan never fights over one.
pub fn missing(spec: &DrainPlanSpec, node: &Node) -> Vec<Mark> {
    let protections = if spec.expects_new_nodes() { &[] } else { &PROTECTIONS[..] };
    let wanted = protections.iter().copied().chain(spec.leave_load_balancers().map(|_| NO_LOAD_BALANCERS));
    wanted.filter(|mark| mark.on(node).is_none() && ours(node).all(|set| set != *mark)).collect()
}

/// Returns the plans that keep Karpenter away from a node until its turn.
pub fn held_by(node: &Node) -> impl Iterator<Item = &str> {
    node.annotations.get(names::HELD_BY).into_iter().flat_map(|plans| plans.split(','))
}

/// Whether somebody else keeps Karpenter away from a node. No plan removes that annotation.
#[must_use]
pub fn has_foreign_hold(node: &Node) -> bool {
    NO_KARPENTER.on(node) == Some(VALUE)
        && held_by(node).next().is_none()
        && ours(node).all(|mark| mark != NO_KARPENTER)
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

pub fn has_taint(node: &Node, key: &str) -> bool {
    node.taints.iter().any(|taint| &*taint.key == key)
}
