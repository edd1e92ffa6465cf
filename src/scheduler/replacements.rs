//! Which pods of a node would find no other node.

use foldhash::HashMap;

use super::fit::Fit;
use super::load::Load;
use super::neighbours::{Moves, Scene};
use super::unknown::uses_devices;
use crate::cluster::{Cluster, Node, Pod, Text};

/// Returns those pods whose replacements find no other node, if the pods leave their node in this order.
///
/// A pod is taken to find one where that is uncertain: it follows other pods, may come back, or needs what is not modelled.
#[must_use]
pub fn without_other_node<'p>(cluster: &Cluster, node: &Node, pods: &[&'p Pod]) -> Vec<&'p Pod> {
    let is_certain = |pod: &&Pod| {
        let is_known = pod.placement.as_ref().is_none_or(|of| of.near.is_empty() && of.unmodelled.is_none());
        is_known && !uses_devices(cluster, pod) && pod.owner.is_some() && !pod.tolerates_cordon()
    };
    let mut moves: Moves = pods.iter().map(|pod| (pod.uid.clone(), None)).collect();
    let mut loads: HashMap<&Text, Load> = HashMap::default();
    let mut finds_node = |pod: &Pod| {
        let mut fit = Fit::new(Scene { cluster, moves: &moves, drained: Some(&node.name) }, pod);
        let load_of = |other: &Node| Load::of(cluster.pods_on(&other.name).map(AsRef::as_ref));
        let free = cluster.nodes().find(|other| {
            fit.misfit(other, loads.entry(&other.name).or_insert_with(|| load_of(other))).is_none()
        });
        let by_force = || {
            cluster
                .nodes()
                .find_map(|other| Some((other, fit.preemption(other, loads.get(&other.name)?)?.victims)))
        };
        let Some((other, victims)) = free.map(|other| (other, Vec::new())).or_else(by_force) else {
            return false;
        };
        let victims: Vec<_> = victims.into_iter().cloned().collect();
        let load = loads.entry(&other.name).or_default();
        load.count(pod, 1);
        moves.insert(pod.uid.clone(), Some(other.name.clone()));
        for victim in victims {
            load.count(&victim, -1);
            moves.insert(victim.uid.clone(), None);
        }
        true
    };
    let mut left: Vec<&Pod> = pods.iter().copied().filter(is_certain).collect();
    left.retain(|pod| !finds_node(pod));
    // The pods that have found a node may have evened out a spread.
    left.retain(|pod| pod.placement.as_ref().is_none_or(|of| of.spread.is_empty()) || !finds_node(pod));
    left
}
