//! The deletion of a pod past its PDBs: a restart, or the last resort at the deadline of its node.
//!
//! The API server has no lock for the pods of a PDB. So the pod is marked first. Right before the deletion, the pods of each PDB are
//! listed. The deletion then has the pod's resourceVersion in the first list as a precondition, so the pod has its mark from that list
//! until it is deleted. Of two such deletions, the one with the later list sees either the other mark, or that the other pod is down.

use drainplan_explain::explain::{Clock, Quorum};
use drainplan_model::cluster::{Pod, PodKey, Text};
use jiff::Timestamp;

use super::event::PlanEvent;

/// One such deletion.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PodDeletion {
    pub pod: PodKey,
    /// The uid of the pod. A new pod with the same name is another pod.
    pub uid: Text,
    pub node: Text,
    /// The uid of the plan; `None` for a helper.
    pub plan: Option<String>,
    /// The uid of the owner that the status of that plan lists.
    pub owner: Option<Text>,
    /// What the PDBs of the pod must keep. Without any, the pod needs no mark.
    pub quorums: Vec<Quorum>,
    /// Whether it is a restart.
    pub is_restart: bool,
    /// Events to publish once the pod is deleted.
    pub events: Vec<PlanEvent>,
}

impl PodDeletion {
    /// Whether a new list of the pods of one of its quorums allows the deletion.
    #[must_use]
    pub fn is_allowed_by(&self, quorum: &Quorum, listed: &[&Pod], now: Timestamp) -> bool {
        listed.iter().any(|pod| pod.uid == self.uid && pod.restart_mark.is_some() && !pod.terminating())
            && quorum.holds_without(&self.uid, listed.iter().copied(), &Clock::new(now))
    }
}
