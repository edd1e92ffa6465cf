//! The nodes that a pod can use, whatever runs there.

use std::hash::{Hash, Hasher};
use std::sync::{Arc, LazyLock};

use drainplan_model::cluster::{
    Cluster, Node, NodeTerm, Operator, PersistentVolume, Placement, Pod, Selector, Toleration,
};

pub(super) const HOSTNAME: &str = "kubernetes.io/hostname";

/// The placement of a pod that has none.
pub(super) static ANYWHERE: LazyLock<Placement> = LazyLock::new(Placement::default);

/// The nodes that the selectors, the tolerations and the volumes of a pod allow. Equal for pods that differ only in other ways.
#[derive(Debug, Clone)]
pub struct Reach<'a> {
    placement: Option<Arc<Placement>>,
    volumes: Vec<&'a [NodeTerm]>,
}

impl<'a> Reach<'a> {
    /// Returns the reach of a pod, and of its replacement.
    #[must_use]
    pub fn of(cluster: &'a Cluster, pod: &Pod) -> Self {
        Self { placement: pod.placement.clone(), volumes: volume_affinities(cluster, pod) }
    }

    /// Whether the labels and the name of a node allow the pod. The taints of a node in maintenance may pass.
    #[must_use]
    pub fn selects(&self, node: &Node) -> bool {
        self.placement().selects(node)
            && self.volumes.iter().all(|terms| terms.iter().any(|term| term.matches(node)))
    }

    /// Whether the pod can use a node now, if that has room.
    #[must_use]
    pub fn is_open(&self, node: &Node) -> bool {
        !node.unschedulable
            && node.is_ready()
            && self.placement().tolerates_taints(node)
            && self.selects(node)
    }

    fn placement(&self) -> &Placement {
        self.placement.as_deref().unwrap_or(&ANYWHERE)
    }

    fn key(&self) -> (&Selector, &[NodeTerm], &[Toleration], &[&'a [NodeTerm]]) {
        let Placement { labels, terms, tolerations, .. } = self.placement();
        (labels, terms, tolerations, &self.volumes)
    }
}

impl PartialEq for Reach<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl Eq for Reach<'_> {}

impl Hash for Reach<'_> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key().hash(state);
    }
}

/// Returns the node affinity of each volume that the replacement of a pod has too.
pub(super) fn volume_affinities<'a>(cluster: &'a Cluster, pod: &Pod) -> Vec<&'a [NodeTerm]> {
    let volumes = pod.lasting_claims().filter_map(|claim| cluster.volumes.of_claim(&claim));
    volumes.map(|volume| &*volume.nodes).filter(|terms| !terms.is_empty()).collect()
}

/// Whether the spec or a volume of a pod names this node and no other. A new node would not help such a pod.
#[must_use]
pub fn is_tied_to(cluster: &Cluster, pod: &Pod, node: &Node) -> bool {
    pod.placement.as_ref().is_some_and(|of| names_only(&of.labels, node) || allow_only(&of.terms, node))
        || pod
            .lasting_claims()
            .any(|claim| cluster.volumes.of_claim(&claim).is_some_and(|volume| is_local_to(volume, node)))
}

/// Whether only this node can use a volume.
#[must_use]
pub fn is_local_to(volume: &PersistentVolume, node: &Node) -> bool {
    allow_only(&volume.nodes, node)
}

/// Whether the terms of a node affinity name this node and no other.
pub(super) fn allow_only(terms: &[NodeTerm], node: &Node) -> bool {
    let is_only = |term: &NodeTerm| {
        names_only(&term.labels, node)
            || term.names.as_ref().is_some_and(|names| names.iter().all(|name| *name == node.name))
    };
    !terms.is_empty() && terms.iter().all(is_only)
}

fn names_only(selector: &Selector, node: &Node) -> bool {
    selector.requirements.iter().any(|wanted| {
        let own = node.labels.get(&wanted.key).filter(|own| &*wanted.key == HOSTNAME || **own == node.name);
        wanted.operator == Operator::In
            && own.is_some_and(|own| wanted.values.iter().all(|value| value == own))
    })
}
