//! What earlier decisions have found out about the room in the cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_explain::scheduler::{Loads, Shortage, VolumeCounts};
use drainplan_model::cluster::{Pod, Text};
use foldhash::HashMap;

use super::last_search::LastSearch;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::hold::Hold;

/// The loads of the nodes, and the nodes that the cluster could not spare.
#[derive(Debug, Default)]
pub struct KnownCapacity {
    pub loads: Loads,
    pub volumes: VolumeCounts,
    /// By the uid of the plan.
    pub refusals: HashMap<String, Refusals>,
    /// By the uid of the plan.
    pub searches: HashMap<String, LastSearch>,
    /// How many pending nodes the last search could not take, by the uid of the plan. Only a forecast reads it.
    pub unavailable: HashMap<String, usize>,
    /// By the uid of the plan, and the name of the node. Only a forecast has them.
    pub shut_nodes: HashMap<String, HashMap<Text, ShutNode>>,
}

/// A pending node with a pod whose PDB never allows an eviction. Nobody edits a PDB in a forecast.
#[derive(Debug, Clone)]
pub struct ShutNode {
    pub pod: Arc<Pod>,
    pub hold: Hold,
    pub pods: EvictablePods,
}

/// The nodes that plans hold, and the pods that need another one.
#[derive(Debug, Clone, Default)]
pub struct Away {
    /// The [`drainplan_model::cluster::Cluster::room_revision`].
    pub revision: u64,
    /// Whether a pod lacks room if it might find none. That is enough to wait, but not for a warning.
    pub counts_risks: bool,
    pub nodes: BTreeSet<Text>,
    /// The nodes that this plan will uncordon.
    pub returning: Vec<Text>,
    pub pods: Vec<Arc<Pod>>,
}

/// The nodes that the cluster cannot spare. They hold until a pod or a node changes in a way that matters to the scheduler.
#[derive(Debug, Default)]
pub struct Refusals {
    away: Away,
    /// The pods that would leave each node, and the one without room.
    nodes: HashMap<Text, (Vec<Arc<Pod>>, Shortage)>,
}

impl Refusals {
    /// Forgets the answers, unless the same nodes and pods are away as when they were found.
    pub fn keep_for(&mut self, away: &Away) {
        let known = &self.away;
        if (known.revision, &known.nodes, &known.returning) != (away.revision, &away.nodes, &away.returning)
            || known.counts_risks != away.counts_risks
            || !are_same(&known.pods, &away.pods)
        {
            *self = Self { away: away.clone(), nodes: HashMap::default() };
        }
    }

    /// Returns the pod that lacks room if `pods` leave a node. Calls `find` unless that is known.
    pub fn get_or_find(
        &mut self,
        node: &Text,
        pods: &[Arc<Pod>],
        find: impl FnOnce() -> Option<Shortage>,
    ) -> Option<Shortage> {
        if let Some((_, shortage)) = self.nodes.get(node).filter(|(known, _)| are_same(known, pods)) {
            return Some(shortage.clone());
        }
        let shortage = find()?;
        self.nodes.insert(node.clone(), (pods.to_vec(), shortage.clone()));
        Some(shortage)
    }
}

fn are_same(these: &[Arc<Pod>], those: &[Arc<Pod>]) -> bool {
    these.iter().map(|pod| &pod.uid).eq(those.iter().map(|pod| &pod.uid))
}
