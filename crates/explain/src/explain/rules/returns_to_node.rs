//! Pods that a cordon does not keep away from their node.

use drainplan_model::api::{Outlook, Remedy, compose};
use drainplan_model::cluster::Node;

use super::case::Case;
use crate::explain::facts::owners;
use crate::explain::judgement::{Explanation, Treatment};
use crate::explain::messages;

/// The remedy for pods that belong to their node.
pub const SKIP: &str = "if the pod belongs to its node, write a rule with action Skip in spec.pods.rules";

/// An evicted pod would return to its node: the pod tolerates the cordon, and no other node admits it. A full node counts as
/// another node.
///
/// A custom controller may make another pod than this one, so the plan tries. A command tries too, as `kubectl drain` does.
pub fn returns_to_node(case: &Case<'_, '_>) -> Option<Explanation> {
    let cluster = case.snapshot.cluster;
    let pod = case.pod;
    let owner = pod.owner.as_ref()?;
    let node = pod.node.as_ref()?;
    let placement = pod.placement.as_ref()?;
    let may_return = placement.tolerates_cordon()
        && cluster.knows_all_nodes()
        && !owner.is_custom()
        && !case.policy.is_command;
    if case.treatment == Treatment::Ignore || pod.terminating() || !may_return {
        return None;
    }
    let others = || cluster.nodes().filter(|other| other.name != *node).map(AsRef::as_ref);
    // Most pods find such a node among the first.
    if others().any(|other: &Node| other.is_ready() && placement.admits(other)) {
        return None;
    }
    let fitting: Vec<&Node> = others().filter(|other| placement.admits(other)).collect();
    let names = messages::list(&fitting, |other| other.name.to_string());
    let (but, bring) = match fitting.len() {
        0 => (String::new(), String::new()),
        1 => (format!(" ({names} would fit, but is not Ready)"), format!("bring {names} back, or ")),
        _ => (format!(" ({names} would fit, but are not Ready)"), format!("bring one of {names} back, or ")),
    };
    Some(Explanation {
        outlook: if fitting.is_empty() { Outlook::NeverClears } else { Outlook::MayClear },
        message: compose!(
            "This pod tolerates the cordon (node.kubernetes.io/unschedulable), and its node selector, node affinity and \
             tolerations allow no other Ready node{but}. After an eviction, its replacement would return to {node}."
        ),
        remedy: Remedy::other(format!(
            "{bring}remove that toleration from {}, or let it run on another node; {SKIP}",
            owners::top_name(cluster, owner)
        ))
        .or_edit_plan(),
    })
}
