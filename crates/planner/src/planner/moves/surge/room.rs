//! The room that the moves and the restarts of one decision share.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_explain::explain::{Explainer, awaits_eviction};
use drainplan_explain::scheduler::ExtraRoom;
use drainplan_model::cluster::{Cluster, Node, Pod, Text};

use super::scene::{LeavingNode, Stage, Wanted};

/// That room. Few decisions need it, so it is searched only then.
pub struct Room<'r, 'a> {
    explainer: &'r Explainer<'a>,
    nodes: &'r [LeavingNode<'r>],
    wanted: BTreeSet<&'r Text>,
    /// The nodes that take pods.
    open: &'r OnceCell<Vec<Arc<Node>>>,
    left: Option<ExtraRoom<'r>>,
}

impl<'r, 'a> Room<'r, 'a> {
    pub fn new(
        explainer: &'r Explainer<'a>,
        nodes: &'r [LeavingNode<'r>],
        wanted: &Wanted<'r, '_>,
        open: &'r OnceCell<Vec<Arc<Node>>>,
    ) -> Self {
        let pods = wanted.moves.iter().map(|it| it.pod).chain(wanted.restarts.iter().map(|it| it.pod));
        let wanted = pods.map(|pod| &pod.uid).collect();
        Self { explainer, nodes, wanted, open, left: None }
    }

    /// Takes room for the replacement of a pod that stays meanwhile.
    pub fn take(&mut self, pod: &Pod) -> bool {
        !self.explainer.would_preempt(pod) && self.left().take(pod)
    }

    /// Takes room for the replacement of a pod that is deleted first, and whose node perhaps `returns`.
    pub fn take_place_of(&mut self, pod: &Pod, returns: bool) -> bool {
        !self.explainer.would_preempt(pod) && self.left().take_place_of(pod, returns)
    }

    /// Returns what the evicted pods leave over.
    fn left(&mut self) -> &mut ExtraRoom<'r> {
        self.left.get_or_insert_with(|| {
            let cluster = self.explainer.cluster();
            let takes_pods = || cluster.nodes().filter(|node| !node.is_leaving()).cloned().collect();
            let mut room = ExtraRoom::new(cluster, self.open.get_or_init(takes_pods));
            for pod in comes_first(cluster, self.nodes).filter(|pod| !self.wanted.contains(&pod.uid)) {
                room.reserve(pod);
            }
            room
        })
    }
}

/// Returns the pods that get their room first: those that wait for a node beside a moving pod, and those that drains will evict.
fn comes_first<'c>(cluster: &'c Cluster, nodes: &'c [LeavingNode<'_>]) -> impl Iterator<Item = &'c Arc<Pod>> {
    let emptied = nodes.iter().filter(|on| on.stage != Stage::Drifted).map(|on| on.node);
    let removed = cluster.nodes_with_drain_sign().map(AsRef::as_ref).filter(|node| node.has_removal_taint());
    let names: BTreeSet<&Text> = emptied.chain(removed).map(|node| &node.name).collect();
    let deployments: BTreeSet<&Text> =
        cluster.moving_pods().filter_map(|pod| Some(&cluster.deployment_of(pod)?.uid)).collect();
    let pending =
        deployments.into_iter().flat_map(|uid| cluster.pods_of(uid)).filter(|pod| pod.node.is_none());
    let leaving = names.into_iter().flat_map(|name| cluster.pods_on(name));
    pending.chain(leaving).filter(|pod| awaits_eviction(pod) && pod.moving.is_none())
}
