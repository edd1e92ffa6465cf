//! The room that the moves and the restarts of one decision share.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::sync::Arc;

use super::nodes::{is_emptied, is_evicted};
use super::scene::{LeavingNode, Stage, Wanted};
use crate::cluster::{Cluster, Node, Pod, Text};
use crate::explain::Owners;
use crate::scheduler::ExtraRoom;

/// That room. Few decisions need it, so it is searched only then.
pub struct Room<'r> {
    cluster: &'r Cluster,
    nodes: &'r [LeavingNode<'r>],
    wanted: BTreeSet<&'r Text>,
    /// The nodes that take pods.
    open: &'r OnceCell<Vec<Arc<Node>>>,
    left: Option<ExtraRoom<'r>>,
    /// The uids of the workloads that would preempt a pod before all drains have ended.
    preempting: OnceCell<BTreeSet<&'r Text>>,
}

impl<'r> Room<'r> {
    pub fn new(
        cluster: &'r Cluster,
        nodes: &'r [LeavingNode<'r>],
        wanted: &Wanted<'r, '_>,
        open: &'r OnceCell<Vec<Arc<Node>>>,
    ) -> Self {
        let pods = wanted.moves.iter().map(|it| it.pod).chain(wanted.restarts.iter().map(|it| it.pod));
        let wanted = pods.map(|pod| &pod.uid).collect();
        Self { cluster, nodes, wanted, open, left: None, preempting: OnceCell::new() }
    }

    /// Takes room for the replacement of a pod that stays meanwhile.
    pub fn take(&mut self, pod: &Pod) -> bool {
        !self.would_preempt(pod) && self.left().take(pod)
    }

    /// Takes room for the replacement of a pod that is deleted first, and whose node perhaps `returns`.
    pub fn take_place_of(&mut self, pod: &Pod, returns: bool) -> bool {
        !self.would_preempt(pod) && self.left().take_place_of(pod, returns)
    }

    fn empty(&self) -> ExtraRoom<'r> {
        let takes_pods = || self.cluster.nodes().filter(|node| !node.is_leaving()).cloned().collect();
        ExtraRoom::new(self.cluster, self.open.get_or_init(takes_pods))
    }

    /// Returns what the evicted pods leave over.
    fn left(&mut self) -> &mut ExtraRoom<'r> {
        let room = self.left.take().unwrap_or_else(|| {
            let mut room = self.empty();
            for pod in comes_first(self.cluster, self.nodes).filter(|pod| !self.wanted.contains(&pod.uid)) {
                room.reserve(pod);
            }
            room
        });
        self.left.insert(room)
    }

    /// Whether the workload of a pod lacks room once all drains have ended, and would then preempt. Other processes take room at the same
    /// time, and one move opens the PDB for all its pods, so the room for the next replacement is not enough.
    fn would_preempt(&self, pod: &Pod) -> bool {
        let cluster = self.cluster;
        let preempting = || {
            let mut room = self.empty();
            let pods = all_that_need_room(cluster).into_iter().filter(|pod| room.preempts(pod));
            pods.filter_map(|pod| Some(&cluster.workload_of(pod)?.uid)).collect()
        };
        let workload = cluster.workload_of(pod).filter(|_| pod.priority() > 0);
        workload.is_some_and(|workload| self.preempting.get_or_init(preempting).contains(&workload.uid))
    }
}

/// Returns the pods that get their room first: those that wait for a node beside an extra pod, and those that drains will evict.
fn comes_first<'c>(cluster: &'c Cluster, nodes: &'c [LeavingNode<'_>]) -> impl Iterator<Item = &'c Arc<Pod>> {
    let emptied = nodes.iter().filter(|on| on.stage != Stage::Drifted).map(|on| on.node);
    let removed = cluster.nodes_with_drain_sign().map(AsRef::as_ref).filter(|node| node.has_removal_taint());
    let names: BTreeSet<&Text> = emptied.chain(removed).map(|node| &node.name).collect();
    let deployments: BTreeSet<&Text> =
        cluster.moving_pods().filter_map(|pod| Some(&cluster.deployment_of(pod)?.uid)).collect();
    let pending =
        deployments.into_iter().flat_map(|uid| cluster.pods_of(uid)).filter(|pod| pod.node.is_none());
    let leaving = names.into_iter().flat_map(|name| cluster.pods_on(name));
    pending.chain(leaving).filter(|pod| is_evicted(pod) && pod.moving.is_none())
}

/// Returns the Pending pods, and the pods without a replacement on the nodes that anybody empties. Each process finds the same order, in
/// which the pods that can preempt come last.
fn all_that_need_room(cluster: &Cluster) -> Vec<&Arc<Pod>> {
    let lacks_replacement = |pod: &&Arc<Pod>| match pod.moving {
        Some(_) => Owners::of(cluster, pod).is_some_and(|owners| !owners.has_all(cluster, |_| true)),
        None => is_evicted(pod) || (pod.terminating() && cluster.owner_lacks_pods(pod)),
    };
    let emptied = cluster.nodes().filter(|node| is_emptied(cluster, node));
    let leaving = emptied.flat_map(|node| cluster.pods_on(&node.name)).filter(lacks_replacement);
    let pending = cluster.pods().filter(|pod| pod.node.is_none() && pod.is_active());
    let mut pods: Vec<&Arc<Pod>> = pending.chain(leaving).collect();
    let has_begun = |pod: &Pod| pod.node.is_none() || pod.moving.is_some() || pod.terminating();
    pods.sort_by_key(|pod| (pod.priority() > 0, !has_begun(pod), &pod.namespace, &pod.name));
    pods
}
