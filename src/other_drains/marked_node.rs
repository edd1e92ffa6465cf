//! The pods of one node that somebody else may be draining.

use std::sync::Arc;

use foldhash::HashSet;

use crate::api::{Eviction, Outlook, PodPolicy, Protected};
use crate::cluster::{Cluster, DrainSign, Node, Pdb, Pod};
use crate::explain::{Explainer, Judgement, Treatment, Wait};

/// The status code of an eviction that the API server accepts.
const ACCEPTED: u16 = 201;

/// Returns the policy of a drainer with unknown rules: only what the API server refuses holds a pod.
fn policy() -> PodPolicy {
    PodPolicy {
        unmanaged: Some(Eviction::Evict),
        empty_dir: Some(Eviction::Evict),
        protected: Some(Protected::Ignore),
        // No remedy names a field of a plan.
        is_command: true,
        ..PodPolicy::default()
    }
}

/// A node with a sign of somebody else's drain.
#[derive(Debug)]
pub struct MarkedNode<'a> {
    pub node: &'a Arc<Node>,
    pub sign: DrainSign,
    /// Whether a pod is left that could be evicted now.
    pub has_evictable: bool,
    /// Whether any pod is left that a drain would evict, also one that tolerates the cordon.
    pub has_pods: bool,
    /// The pods that a budget holds, or that are terminating. None are listed unless the node looks drained.
    pub waiting: Vec<(&'a Arc<Pod>, Judgement)>,
    /// How many pods were judged.
    pub judged: usize,
}

impl<'a> MarkedNode<'a> {
    /// Judges the pods of a node, if it is marked.
    #[must_use]
    pub fn of(cluster: &'a Cluster, explainer: &Explainer<'_>, node: &'a Arc<Node>) -> Option<Self> {
        Some(Self::with_sign(cluster, explainer, node, DrainSign::on(node)?))
    }

    /// Judges the pods of a node as if it had this sign.
    pub(crate) fn with_sign(
        cluster: &'a Cluster,
        explainer: &Explainer<'_>,
        node: &'a Arc<Node>,
        sign: DrainSign,
    ) -> Self {
        let policy = policy();
        let mut marked =
            Self { node, sign, has_evictable: false, has_pods: false, waiting: Vec::new(), judged: 0 };
        for pod in cluster.pods_on(&node.name).filter(|pod| !pod.finished_by_itself()) {
            marked.judged += 1;
            let mut judgement = explainer.judge(pod, &policy);
            marked.has_pods |= judgement.treatment == Treatment::Evict;
            if judgement.treatment == Treatment::Evict
                && judgement.verdict.code == ACCEPTED
                && has_come_back(node, pod)
                && let Some(wait) = explainer.came_back(pod)
            {
                let message = "This pod tolerates the cordon, and has started on the node since the cordon. After an eviction it may come back again.".to_owned();
                let remedy = "remove the toleration of node.kubernetes.io/unschedulable, or of all taints, from the workload of the pod".to_owned();
                judgement.wait = Some(Wait { message: message.into(), remedy, ..wait });
                marked.waiting.push((pod, judgement));
                continue;
            }
            if wait(pod, &judgement).is_some() {
                marked.waiting.push((pod, judgement));
                continue;
            }
            // A pod that tolerates the cordon may have been evicted already, and have come back.
            marked.has_evictable |= judgement.treatment == Treatment::Evict && !pod.tolerates_cordon();
            if !marked.looks_drained() {
                marked.waiting.clear();
                break;
            }
        }
        marked
    }

    /// Whether the sign means a drain, or no pod is left that could be evicted now.
    #[must_use]
    pub fn looks_drained(&self) -> bool {
        self.sign.means_drain() || !self.has_evictable
    }

    /// Returns the waiting pods, and why each of them waits.
    pub fn waits(&self) -> impl Iterator<Item = (&'a Arc<Pod>, &Wait)> {
        self.waiting.iter().filter_map(|(pod, judgement)| Some((*pod, judgement.wait.as_ref()?)))
    }
}

/// Whether a pod of a workload has started on a node despite its cordon. A Job may be what maintains the node.
fn has_come_back(node: &Node, pod: &Pod) -> bool {
    let is_of_job = pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "Job");
    pod.tolerates_cordon() && !is_of_job && node.cordon.since.is_some_and(|since| pod.created >= Some(since))
}

/// Returns why any drainer has to wait for a pod. drainplan itself also waits for some pods whose eviction would be accepted.
fn wait<'j>(pod: &Pod, judgement: &'j Judgement) -> Option<&'j Wait> {
    let is_held = pod.terminating() || judgement.verdict.code != ACCEPTED;
    judgement.wait.as_ref().filter(|_| judgement.treatment == Treatment::Evict && is_held)
}

/// Returns how many nodes a budget keeps from ever being drained, whether they are marked or not.
#[must_use]
pub fn nodes_held_by(cluster: &Cluster, explainer: &Explainer<'_>, budget: &Pdb) -> usize {
    let mut held = HashSet::default();
    let policy = policy();
    let is_for_ever = |wait: &Wait| wait.outlook == Outlook::NeverClears && wait.reason.is_about_budgets();
    for pod in cluster.pods_selected_by(budget) {
        let Some(node) = pod.node.as_ref().filter(|node| !held.contains(node)) else { continue };
        if wait(pod, &explainer.judge(pod, &policy)).is_some_and(is_for_ever) {
            held.insert(node);
        }
    }
    held.len()
}
