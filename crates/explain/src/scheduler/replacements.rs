//! Which pods of a node would find no other node.

use std::sync::Arc;

use drainplan_model::cluster::{Cluster, Node, Pod, Text};
use foldhash::HashMap;

use super::fit::Fit;
use super::load::Load;
use super::neighbours::{Moves, Scene};
use super::reach::{ANYWHERE, Reach};
use super::unknown::uses_devices;

/// Returns those pods whose replacements find no other node, if the pods leave their node in this order.
///
/// A pod is taken to find one where that is uncertain: it follows other pods, may come back, or needs what is not modelled.
#[must_use]
pub fn without_other_node<'p>(cluster: &Cluster, node: &Node, pods: &[&'p Pod]) -> Vec<&'p Pod> {
    let all: Vec<Arc<Node>> = cluster.nodes().cloned().collect();
    without_node_among(cluster, node, pods, &all)
}

/// Answers like [`without_other_node`] if only the `candidates` can take pods.
#[must_use]
pub fn without_node_among<'p>(
    cluster: &Cluster,
    node: &Node,
    pods: &[&'p Pod],
    candidates: &[Arc<Node>],
) -> Vec<&'p Pod> {
    let mut search = Search::new(cluster, node, pods, candidates);
    let mut left = pods.to_vec();
    left.retain(|pod| is_certain(cluster, pod) && !search.place(pod));
    // The pods that have found a node may have evened out a spread.
    left.retain(|pod| pod.placement.as_ref().is_none_or(|of| of.spread.is_empty()) || !search.place(pod));
    left
}

/// Returns the pods on the `candidates` that the replacements of these pods would preempt, if they leave their node in this order.
#[must_use]
pub fn preempted_among(
    cluster: &Cluster,
    node: &Node,
    pods: &[&Pod],
    candidates: &[Arc<Node>],
) -> Vec<Arc<Pod>> {
    let mut search = Search::new(cluster, node, pods, candidates);
    for pod in pods.iter().filter(|pod| is_certain(cluster, pod)) {
        search.place(pod);
    }
    search.victims
}

/// Whether a node could take a pod when it is empty, Ready and uncordoned.
#[must_use]
pub fn fits_when_back(cluster: &Cluster, pod: &Pod, node: &Node) -> bool {
    Reach::of(cluster, pod).is_open(&node.back_in_service()) && has_room_when_empty(cluster, pod, node)
}

/// Whether a node has the resources for a pod beside its DaemonSet pods and static pods.
pub(super) fn has_room_when_empty(cluster: &Cluster, pod: &Pod, node: &Node) -> bool {
    let staying = cluster.pods_on(&node.name).map(AsRef::as_ref).filter(|pod| pod.stays());
    Load::of(staying).leaves_room(&node.allocatable, &pod.placement.as_deref().unwrap_or(&ANYWHERE).requests)
}

/// Whether the model knows all that decides about the next node of a pod.
pub(super) fn is_certain(cluster: &Cluster, pod: &Pod) -> bool {
    let is_known = pod.placement.as_ref().is_none_or(|of| of.near.is_empty() && of.unmodelled.is_none());
    is_known && !uses_devices(cluster, pod) && pod.owner.is_some() && !pod.tolerates_cordon()
}

/// Where the pods of a node have gone so far.
pub(super) struct Search<'a> {
    pub(super) cluster: &'a Cluster,
    drained: Option<&'a str>,
    candidates: &'a [Arc<Node>],
    pub(super) moves: Moves,
    loads: HashMap<&'a Text, Load>,
    may_preempt: bool,
    victims: Vec<Arc<Pod>>,
}

impl<'a> Search<'a> {
    fn new(cluster: &'a Cluster, node: &'a Node, pods: &[&Pod], candidates: &'a [Arc<Node>]) -> Self {
        let moves = pods.iter().map(|pod| (pod.uid.clone(), None)).collect();
        Self {
            cluster,
            drained: Some(&node.name),
            candidates,
            moves,
            loads: HashMap::default(),
            may_preempt: true,
            victims: Vec::new(),
        }
    }

    /// Begins a search in which no pod preempts another.
    pub(super) fn without_preemption(cluster: &'a Cluster, candidates: &'a [Arc<Node>]) -> Self {
        let (moves, loads, victims) = Default::default();
        Self { cluster, drained: None, candidates, moves, loads, may_preempt: false, victims }
    }

    /// Puts a pod on a node. Returns whether there is one.
    pub(super) fn place(&mut self, pod: &Pod) -> bool {
        let Some((node, victims)) = self.find_node(pod) else { return false };
        let load = self.loads.entry(node).or_default();
        load.count(pod, 1);
        self.moves.insert(pod.uid.clone(), Some(node.clone()));
        for victim in victims {
            load.count(&victim, -1);
            self.moves.insert(victim.uid.clone(), None);
            self.victims.push(victim);
        }
        true
    }

    /// Whether a pod for which [`Self::place`] has found no node could preempt such a victim on any node.
    pub(super) fn can_preempt(&self, pod: &Pod, counts: impl Fn(&Pod) -> bool) -> bool {
        let scene = Scene { cluster: self.cluster, moves: &self.moves, drained: self.drained };
        let mut fit = Fit::new(scene, pod);
        let mut preemptions =
            self.candidates.iter().filter_map(|node| fit.preemption(node, self.loads.get(&node.name)?));
        preemptions.any(|preemption| preemption.victims.iter().any(|victim| counts(victim)))
    }

    /// Returns a node with room, or else the one where preemption costs least, with its victims.
    fn find_node(&mut self, pod: &Pod) -> Option<(&'a Text, Vec<Arc<Pod>>)> {
        let cluster = self.cluster;
        let mut fit = Fit::new(Scene { cluster, moves: &self.moves, drained: self.drained }, pod);
        for node in self.candidates {
            let load = self
                .loads
                .entry(&node.name)
                .or_insert_with(|| Load::of(cluster.pods_on(&node.name).map(AsRef::as_ref)));
            if fit.misfit(node, load).is_none() {
                return Some((&node.name, Vec::new()));
            }
        }
        if !self.may_preempt {
            return None;
        }
        let preempt = |node: &'a Arc<Node>| Some((node, fit.preemption(node, self.loads.get(&node.name)?)?));
        let (node, cheapest) = self.candidates.iter().filter_map(preempt).min_by_key(|(_, it)| it.cost)?;
        Some((&node.name, cheapest.victims.into_iter().cloned().collect()))
    }
}
