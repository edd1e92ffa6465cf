//! Whether a replacement fits while its pod still runs, or takes the place of a pod that is restarted.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::cluster::{Cluster, Node, Pod, PodTerm, Selector, Spread, Text};

use super::growth::may_get_new_node;
use super::reach::{ANYWHERE, HOSTNAME, Reach};
use super::replacements::{Search, is_certain};

/// The room for the replacements of pods that no eviction has freed. No such replacement may preempt a pod.
pub struct ExtraRoom<'a>(Search<'a>);

impl<'a> ExtraRoom<'a> {
    /// Only the `candidates` take pods.
    #[must_use]
    pub fn new(cluster: &'a Cluster, candidates: &'a [Arc<Node>]) -> Self {
        Self(Search::without_preemption(cluster, candidates))
    }

    /// Keeps room for a pod that is Pending or about to be evicted, if there is any.
    pub fn reserve(&mut self, pod: &Pod) {
        self.0.moves.insert(pod.uid.clone(), None);
        self.0.place(pod);
    }

    /// Takes room for the replacement of a pod that stays meanwhile. Returns whether there is any, or an autoscaler may add some.
    pub fn take(&mut self, pod: &Pod) -> bool {
        let placement = pod.placement.as_deref().unwrap_or(&ANYWHERE);
        let mut selectors = placement
            .apart
            .iter()
            .map(|term| &term.pods)
            .chain(placement.spread.iter().map(|spread| &spread.pods));
        if selectors.any(Selector::reads_template_hash) {
            // The pod loses that label.
            self.0.moves.insert(pod.uid.clone(), None);
        }
        let twin = twin_of(pod);
        self.0.place(&twin) || (self.may_get_room(pod) && !self.would_preempt(&twin))
    }

    /// Takes room for the replacement of a pod that is deleted first. If its node `returns`, the replacement may wait for that node,
    /// unless another pod of its PDBs has to leave before then.
    pub fn take_place_of(&mut self, pod: &Pod, returns: bool) -> bool {
        self.0.moves.insert(pod.uid.clone(), None);
        if self.0.place(pod) {
            return true;
        }
        let cluster = self.0.cluster;
        let is_left = |other: &Arc<Pod>| {
            let has_place = self.0.moves.get(&other.uid).is_some_and(Option::is_some);
            other.node == pod.node && other.uid != pod.uid && other.is_active() && !has_place
        };
        let is_last = !cluster.budgets_of(pod).any(|budget| cluster.pods_selected_by(budget).any(is_left));
        ((returns && is_last) || self.may_get_room(pod)) && !self.would_preempt(pod)
    }

    /// Keeps room for a pod that is Pending or has to leave. Returns whether it would have to preempt another pod for that.
    pub fn preempts(&mut self, pod: &Pod) -> bool {
        self.0.moves.insert(pod.uid.clone(), None);
        !self.0.place(pod) && self.would_preempt(pod)
    }

    fn may_get_room(&self, pod: &Pod) -> bool {
        !is_certain(self.0.cluster, pod) || may_get_new_node(self.0.cluster, pod)
    }

    /// The scheduler preempts before an autoscaler adds a node. Pods with a negative priority only keep room free for that.
    fn would_preempt(&self, pod: &Pod) -> bool {
        pod.priority() > 0 && self.0.can_preempt(pod, |victim| victim.priority() >= 0)
    }
}

/// Returns the key of a hard topology spread against which a move could put all replicas into one domain. The moving pod counts for its
/// own domain, so the scheduler sees no skew until that pod is evicted.
#[must_use]
pub fn gathers_against<'p>(cluster: &Cluster, pod: &'p Pod) -> Option<&'p Text> {
    let gathers = |spread: &&Spread| {
        let key = &spread.topology_key;
        let domain = |pod: &Pod| cluster.node(pod.node.as_ref()?)?.labels.get(key);
        let replicas = cluster.workload_of(pod).into_iter().flat_map(|owner| cluster.pods_of(&owner.uid));
        let others = replicas.filter(|other| other.uid != pod.uid && other.is_active());
        let domains = Vec::from_iter(others.map(|other| domain(other)).collect::<BTreeSet<_>>());
        let [Some(theirs)] = domains[..] else { return false };
        let is_there = |node: &&Arc<Node>| !node.is_leaving() && node.labels.get(key) == Some(theirs);
        let there: Vec<Arc<Node>> = cluster.nodes().filter(is_there).cloned().collect();
        let fits_there = |is_gone: bool| {
            let mut search = Search::without_preemption(cluster, &there);
            search.moves.extend(is_gone.then(|| (pod.uid.clone(), None)));
            search.place(&twin_of(pod))
        };
        domain(pod) != Some(theirs) && fits_there(false) && !fits_there(true)
    };
    let mut spreads = pod.placement.as_ref()?.spread.iter().filter(|it| !it.pods.reads_template_hash());
    spreads.find(gathers).map(|spread| &spread.topology_key)
}

/// Returns the key of an anti-affinity that leaves no domain for one more replica, such as the zone for three replicas in three zones.
/// A new node is a new domain of the host name, and Karpenter may open another zone.
#[must_use]
pub fn repels_twin<'p>(cluster: &Cluster, pod: &'p Pod) -> Option<&'p Text> {
    cluster.node(pod.node.as_ref()?).filter(|node| !node.is_of_karpenter())?;
    let is_full = |term: &&PodTerm| {
        let replicas = cluster.workload_of(pod).into_iter().flat_map(|owner| cluster.pods_of(&owner.uid));
        let replicas = replicas.filter(|other| other.is_active() && term.pods.matches(&other.labels));
        let taken: BTreeSet<&Text> = replicas
            .filter_map(|other| cluster.node(other.node.as_ref()?)?.labels.get(&term.topology_key))
            .collect();
        let reach = Reach::of(cluster, pod);
        let mut nodes = cluster.nodes().filter(|node| reach.selects(node));
        !taken.is_empty()
            && nodes.all(|node| node.labels.get(&term.topology_key).is_some_and(|it| taken.contains(it)))
    };
    let is_about_twin = |term: &&PodTerm| {
        *term.topology_key != *HOSTNAME
            && !term.pods.reads_template_hash()
            && term.namespaces.is_empty()
            && term.namespace_selector.is_none()
    };
    pod.placement.as_ref()?.apart.iter().filter(is_about_twin).find(is_full).map(|term| &term.topology_key)
}

fn twin_of(pod: &Pod) -> Pod {
    Pod { uid: format!("after {}", pod.uid).into(), ..pod.clone() }
}
