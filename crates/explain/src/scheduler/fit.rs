//! Whether a pod fits a node, and which pods it would preempt.

use std::cmp::Reverse;
use std::sync::Arc;

use drainplan_model::cluster::{Node, NodeTerm, Placement, Pod};

use super::load::Load;
use super::neighbours::{Neighbours, Scene};
use super::reach::{ANYWHERE, volume_affinities};

/// Why a pod does not fit a node. The scheduler checks in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Misfit {
    Cordon,
    /// The pod does not tolerate a taint, or the node is not Ready.
    Taint,
    /// The node selector or the node affinity.
    Selector,
    HostPort,
    Resources,
    /// A volume of the pod is on other nodes.
    Volume,
    Spread,
    /// The affinity or anti-affinity of this pod, or the anti-affinity of another one.
    Affinity,
}

/// The pods that have to leave a node for one with a higher priority.
#[derive(Debug)]
pub struct Preemption<'a> {
    pub victims: Vec<&'a Arc<Pod>>,
    /// The scheduler takes the node with the lowest cost: victims whose budget allows no disruption, then the highest priority
    /// among the victims, then their number.
    pub cost: (usize, Option<i32>, usize),
}

/// A pod that looks for a node.
pub struct Fit<'a> {
    scene: Scene<'a>,
    pod: &'a Pod,
    placement: &'a Placement,
    /// The node affinity of each of its volumes.
    volumes: Vec<&'a [NodeTerm]>,
    neighbours: Neighbours<'a>,
}

impl<'a> Fit<'a> {
    /// Counts the pods that matter to this one. A pod that has a node stands for its replacement.
    #[must_use]
    pub fn new(scene: Scene<'a>, pod: &'a Pod) -> Self {
        let placement = pod.placement.as_deref().unwrap_or(&ANYWHERE);
        let volumes = volume_affinities(scene.cluster, pod);
        Self { scene, pod, placement, volumes, neighbours: Neighbours::find(scene, pod, placement) }
    }

    /// Returns why the pod does not fit a node whose pods have this load.
    #[must_use]
    pub fn misfit(&self, node: &Node, load: &Load) -> Option<Misfit> {
        let placement = self.placement;
        Some(match () {
            () if self.scene.is_closed(node, placement) => Misfit::Cordon,
            () if !node.is_ready() || !placement.tolerates_taints(node) => Misfit::Taint,
            () if !placement.selects(node) => Misfit::Selector,
            () if load.uses_any(&placement.ports) => Misfit::HostPort,
            () if !load.leaves_room(&node.allocatable, &placement.requests) => Misfit::Resources,
            () if !self.volumes.iter().all(|terms| terms.iter().any(|term| term.matches(node))) => {
                Misfit::Volume
            }
            () if !self.neighbours.stay_spread(node) => Misfit::Spread,
            () if !self.neighbours.allow(node) => Misfit::Affinity,
            () => return None,
        })
    }

    /// Returns the pods that the scheduler would delete to put the pod on a node (`defaultpreemption: SelectVictimsOnNode`). It
    /// takes away all with a lower priority, and gives back as many as possible: first those that a budget protects.
    pub fn preemption(&mut self, node: &Node, load: &Load) -> Option<Preemption<'a>> {
        let scene = self.scene;
        if self.placement.never_preempts || self.misfit(node, load)? <= Misfit::Selector {
            return None;
        }
        let is_lower = |other: &&Arc<Pod>| {
            other.priority() < self.pod.priority() && scene.node_of(other) == Some(&node.name)
        };
        let mut lower: Vec<&Arc<Pod>> = scene.cluster.pods_on(&node.name).filter(is_lower).collect();
        if lower.is_empty() {
            return None;
        }
        let is_protected =
            |pod: &Pod| scene.cluster.budgets_of(pod).any(|budget| budget.status.disruptions_allowed <= 0);
        lower.sort_by_cached_key(|pod| {
            (pod.terminating(), !is_protected(pod), Reverse(pod.priority()), pod.created)
        });
        let mut load = load.clone();
        let mut count = |fit: &mut Self, other: &Pod, sign| {
            load.count(other, sign);
            fit.neighbours.count(other, node, sign);
            fit.misfit(node, &load).is_none()
        };
        let fits = lower.iter().fold(false, |_, other| count(self, other, -1));
        let mut victims = Vec::new();
        for other in lower {
            if !count(self, other, 1) && fits {
                count(self, other, -1);
                victims.push(other);
            }
        }
        for victim in &victims {
            self.neighbours.count(victim, node, 1);
        }
        // Pods that are leaving anyway cost nothing.
        victims.retain(|victim| !victim.terminating());
        let protected = victims.iter().filter(|victim| is_protected(victim)).count();
        let cost = (protected, victims.iter().map(|victim| victim.priority()).max(), victims.len());
        fits.then_some(Preemption { victims, cost })
    }
}
