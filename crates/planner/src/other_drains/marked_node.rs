//! The pods of one node that somebody else may be draining.

use std::sync::Arc;

use drainplan_explain::explain::{Explainer, Judgement, Treatment, Wait};
use drainplan_model::api::{after, compose};
use drainplan_model::cluster::{Cluster, DrainSign, Node, Pod};
use jiff::SignedDuration;

use super::drainer;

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
    pub fn with_sign(
        cluster: &'a Cluster,
        explainer: &Explainer<'_>,
        node: &'a Arc<Node>,
        sign: DrainSign,
    ) -> Self {
        let policy = drainer::policy();
        let mut marked =
            Self { node, sign, has_evictable: false, has_pods: false, waiting: Vec::new(), judged: 0 };
        for pod in cluster.pods_on(&node.name) {
            if pod.finished_by_itself() {
                continue;
            }
            marked.add_pod(explainer, pod, explainer.judge(pod, &policy));
            if !marked.looks_drained() {
                // A drainer would have evicted this pod. So nobody waits for the others.
                marked.waiting.clear();
                break;
            }
        }
        marked
    }

    /// Records whether a pod stays on the node, waits, or could be evicted now.
    fn add_pod(&mut self, explainer: &Explainer<'_>, pod: &'a Arc<Pod>, mut judgement: Judgement) {
        self.judged += 1;
        if judgement.treatment != Treatment::Evict {
            return;
        }
        self.has_pods = true;

        if drainer::is_accepted(&judgement)
            && let Some(wait) = wait_of_returned_pod(explainer, self.node, pod)
        {
            judgement.wait = Some(wait);
            self.waiting.push((pod, judgement));
        } else if drainer::wait(pod, &judgement).is_some() {
            if let Some(wait) = &mut judgement.wait {
                explainer.offer_help(pod, wait);
                add_deadline_of_karpenter(explainer.cluster(), self.node, pod, wait);
            }
            self.waiting.push((pod, judgement));
        } else if !pod.tolerates_cordon() {
            // A pod that tolerates the cordon does not count: it may have been evicted already, and have come back.
            self.has_evictable = true;
        }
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

/// Says when Karpenter deletes a pod whose eviction is still refused.
fn add_deadline_of_karpenter(cluster: &Cluster, node: &Node, pod: &Pod, wait: &mut Wait) {
    let claim = cluster.intermediaries().node_claims.get(&node.name);
    let Some(end) = claim.and_then(|claim| claim.drain_ends_at).filter(|_| !pod.terminating()) else {
        return;
    };
    wait.message = compose!(
        "{} Karpenter deletes the pod at {} whatever its PDB says, because of the terminationGracePeriod of its NodeClaim.",
        wait.message,
        after(end, -SignedDuration::from_secs(pod.grace_seconds.into()))
    );
}

/// Returns why evictions do not help, if the pod has come back to its cordoned node.
fn wait_of_returned_pod(explainer: &Explainer<'_>, node: &Node, pod: &Pod) -> Option<Wait> {
    if !has_come_back(node, pod) {
        return None;
    }
    let wait = explainer.came_back(pod)?;
    let message = "This pod tolerates the cordon, and has started on the node since the cordon. \
                   After an eviction it may come back again.";
    let remedy = "remove the toleration of node.kubernetes.io/unschedulable, or of all taints, \
                  from the workload of the pod";
    Some(Wait { message: message.into(), remedy: remedy.to_owned(), ..wait })
}

/// Whether a pod of a workload has started on a node despite its cordon. A Job may be what maintains the node.
fn has_come_back(node: &Node, pod: &Pod) -> bool {
    let Some(cordoned) = node.cordon.since else { return false };
    let Some(created) = pod.created else { return false };
    let is_of_job = pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "Job");
    pod.tolerates_cordon() && !is_of_job && created >= cordoned
}
