//! Where other pods allow a pod to run (`interpodaffinity`, `podtopologyspread`).

use std::sync::Arc;

use drainplan_model::api::KubeletVersion;
use drainplan_model::cluster::{Cluster, Node, Placement, Pod, PodTerm, Spread, Text, ZONE};
use foldhash::HashMap;

/// Pods that are somewhere else than their objects say, by uid: on this node, or on none.
pub type Moves = HashMap<Text, Option<Text>>;

/// A cluster with changes that its objects do not show yet.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    pub cluster: &'a Cluster,
    pub moves: &'a Moves,
    /// A node that counts as cordoned.
    pub drained: Option<&'a str>,
}

impl<'a> Scene<'a> {
    /// Returns the name of the node on which a pod counts.
    pub(super) fn node_of<'p>(&'p self, pod: &'p Pod) -> Option<&'p Text> {
        if pod.finished() {
            return None;
        }
        self.moves.get(&pod.uid).unwrap_or(&pod.node).as_ref()
    }

    /// Whether a cordon keeps such pods away from a node.
    pub(super) fn is_closed(&self, node: &Node, placement: &Placement) -> bool {
        (node.unschedulable || self.drained == Some(&*node.name)) && !placement.tolerates_cordon()
    }

    /// Whether a term of a pod in the namespace `own` is about the pods of a namespace.
    fn covers(&self, term: &PodTerm, own: &Text, namespace: &Text) -> bool {
        let Some(selector) = &term.namespace_selector else {
            return term.namespaces.contains(namespace) || (term.namespaces.is_empty() && own == namespace);
        };
        let labels = self.cluster.namespace(namespace).map(|namespace| namespace.labels.clone());
        term.namespaces.contains(namespace) || selector.matches(&labels.unwrap_or_default())
    }

    /// Whether a term of the pod `of` is about another pod.
    fn matches(&self, term: &PodTerm, of: &Pod, other: &Pod) -> bool {
        term.pods.matches(&other.labels) && self.covers(term, &of.namespace, &other.namespace)
    }

    /// Returns the terms of anti-affinity that keep two pods apart, whichever of them has the term.
    fn terms_between<'p>(
        &'p self,
        pod: &'p Pod,
        placement: &'p Placement,
        other: &'p Pod,
    ) -> impl Iterator<Item = &'p PodTerm> {
        let own = placement.apart.iter().filter(|term| self.matches(term, pod, other));
        let its = other.placement.iter().flat_map(|its| &its.apart);
        own.chain(its.filter(|term| self.matches(term, other, pod)))
    }

    /// Returns the pods that the terms and constraints of a pod may be about, and those that may avoid it, each once.
    fn others(&self, pod: &'a Pod, placement: &'a Placement) -> Vec<&'a Arc<Pod>> {
        let cluster = self.cluster;
        let mut others: Vec<&Arc<Pod>> = cluster.pods_that_may_avoid(pod).collect();
        for spread in &placement.spread {
            others.extend(cluster.pods_matching(&pod.namespace, &spread.pods));
        }
        for term in placement.near.iter().chain(&placement.apart) {
            let all = term.namespace_selector.iter().flat_map(|_| cluster.namespaces_with_pods());
            let candidates = all.chain(&term.namespaces).chain([&pod.namespace]);
            for namespace in candidates.filter(|namespace| self.covers(term, &pod.namespace, namespace)) {
                others.extend(cluster.pods_matching(namespace, &term.pods));
            }
        }
        others.retain(|other| other.uid != pod.uid);
        others.sort_unstable_by_key(|other| Arc::as_ptr(other));
        others.dedup_by_key(|other| Arc::as_ptr(other));
        others
    }
}

/// Numbers of pods in the parts of a cluster, by key and value of the label that names a part.
#[derive(Default)]
struct Parts(HashMap<Text, HashMap<Text, i32>>);

impl Parts {
    fn count(&mut self, node: &Node, key: &Text, sign: i32) {
        if let Some(part) = node.labels.get(key) {
            *self.0.entry(key.clone()).or_default().entry(part.clone()).or_default() += sign;
        }
    }

    /// Returns the number in the part that a node is in; `None` if the node lacks the label.
    fn around(&self, node: &Node, key: &str) -> Option<i32> {
        let part = node.labels.get(key)?;
        Some(self.0.get(key).and_then(|parts| parts.get(part)).copied().unwrap_or(0))
    }

    fn sizes(&self) -> impl Iterator<Item = i32> {
        self.0.values().flat_map(HashMap::values).copied()
    }
}

/// The pods that matter to one pod, counted in each part of the cluster.
pub(super) struct Neighbours<'a> {
    scene: Scene<'a>,
    pod: &'a Pod,
    placement: &'a Placement,
    /// Pods that match all terms of its affinity.
    near: Parts,
    /// Pods that it avoids, and pods that avoid it.
    apart: Parts,
    /// For each of its spread constraints the pods, and the number in the emptiest part.
    spread: Vec<(Parts, i32)>,
}

impl<'a> Neighbours<'a> {
    pub fn find(scene: Scene<'a>, pod: &'a Pod, placement: &'a Placement) -> Self {
        let spread = placement.spread.iter().map(|_| (Parts::default(), 0)).collect();
        let mut found =
            Self { scene, pod, placement, near: Parts::default(), apart: Parts::default(), spread };
        for other in scene.others(pod, placement) {
            if let Some(node) = scene.node_of(other).and_then(|name| scene.cluster.node(name)) {
                found.count_without_minimum(other, node, 1);
            }
        }
        let mut counted = std::mem::take(&mut found.spread);
        for (spread, (parts, _)) in placement.spread.iter().zip(&mut counted) {
            found.add_empty_part(spread, parts);
        }
        found.spread = counted;
        found.find_minimums();
        found
    }

    /// Adds a part without pods, if there is one. The minimum is then 0, however many there are.
    fn add_empty_part(&self, spread: &Spread, parts: &mut Parts) {
        let (cluster, key) = (self.scene.cluster, &spread.topology_key);
        let is_empty =
            |node: &&Arc<Node>| parts.around(node, key) == Some(0) && self.takes_part(spread, node);
        let empty = if **key == *ZONE {
            let is_counted = |zone: &Text| parts.0.get(key).is_some_and(|zones| zones.contains_key(zone));
            cluster.zones().filter(|(zone, _)| !is_counted(zone)).flat_map(|(_, nodes)| nodes).find(is_empty)
        } else {
            cluster.nodes().find(is_empty)
        };
        if let Some(node) = empty {
            parts.count(node, key, 0);
        }
    }

    /// Counts a pod on its node no longer (-1), or again (1).
    pub fn count(&mut self, other: &Pod, node: &Node, sign: i32) {
        if self.count_without_minimum(other, node, sign) {
            self.find_minimums();
        }
    }

    /// Returns whether a spread constraint counts the pod.
    fn count_without_minimum(&mut self, other: &Pod, node: &Node, sign: i32) -> bool {
        let Self { scene, pod, placement, .. } = *self;
        if placement.near.iter().all(|term| scene.matches(term, pod, other)) {
            placement.near.iter().for_each(|term| self.near.count(node, &term.topology_key, sign));
        }
        for term in scene.terms_between(pod, placement, other) {
            self.apart.count(node, &term.topology_key, sign);
        }
        let mut is_counted = false;
        for (index, spread) in placement.spread.iter().enumerate() {
            let counts = (!spread.pods.requirements.is_empty() || empty_selector_counts(scene.cluster))
                && spread.pods.matches(&other.labels)
                && other.namespace == pod.namespace
                && !other.terminating()
                && self.takes_part(spread, node);
            if counts && let Some((parts, _)) = self.spread.get_mut(index) {
                parts.count(node, &spread.topology_key, sign);
                is_counted = true;
            }
        }
        is_counted
    }

    fn find_minimums(&mut self) {
        for (spread, (parts, least)) in self.placement.spread.iter().zip(&mut self.spread) {
            let has_enough = parts.sizes().count() >= spread.min_domains;
            *least = if has_enough { parts.sizes().min().unwrap_or(0) } else { 0 };
        }
    }

    /// Whether a node and its pods count for a spread constraint. By default a cordoned one does, although it takes no pod.
    fn takes_part(&self, spread: &Spread, node: &Node) -> bool {
        let placement = self.placement;
        let is_open =
            || node.is_ready() && placement.tolerates_taints(node) && !self.scene.is_closed(node, placement);
        placement.spread.iter().all(|any| node.labels.get(&any.topology_key).is_some())
            && (spread.ignores_affinity || placement.selects(node))
            && (!spread.honors_taints || is_open())
    }

    /// Whether the pods stay spread with one more on this node.
    pub fn stay_spread(&self, node: &Node) -> bool {
        self.placement.spread.iter().zip(&self.spread).all(|(spread, (parts, least))| {
            let own = i32::from(spread.pods.matches(&self.pod.labels));
            let skew = parts.around(node, &spread.topology_key).map(|pods| pods + own - least);
            skew.is_some_and(|skew| usize::try_from(skew).unwrap_or(0) <= spread.max_skew)
        })
    }

    /// Whether affinity and anti-affinity allow this node.
    pub fn allow(&self, node: &Node) -> bool {
        let terms = || self.placement.near.iter();
        let near = |term: &PodTerm| self.near.around(node, &term.topology_key);
        // The first pod of a group that wants to be together may run on any node with these labels.
        let is_first = || {
            terms().all(|term| near(term).is_some() && self.scene.matches(term, self.pod, self.pod))
                && self.near.sizes().all(|pods| pods == 0)
        };
        self.apart.0.keys().all(|key| self.apart.around(node, key).unwrap_or(0) == 0)
            && (terms().all(|term| near(term) > Some(0)) || is_first())
    }
}

/// Whether a spread constraint with an empty selector counts all pods of its namespace. Before Kubernetes 1.38, it counts none.
fn empty_selector_counts(cluster: &Cluster) -> bool {
    let versions = KubeletVersion::parse("1.38.0").zip(cluster.server_version.as_deref());
    versions.is_none_or(|(first, server)| !first.has_higher_minor_than(server))
}
