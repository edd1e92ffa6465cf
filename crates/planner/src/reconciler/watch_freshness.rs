//! Whether a pod has to be read right before its eviction.
//!
//! The API server refuses an eviction with an old uid, but still takes one disruption from the budget. So a pod that may have been replaced
//! under the same name is read first. The server never reuses the generated name of a ReplicaSet's pod. For such a pod, the read would only delay the
//! eviction, and the watch shows whether the pod is terminating.

use std::time::Duration;

use drainplan_explain::memory::Memory;
use drainplan_model::cluster::{Cluster, ObjectEvent, ObjectKind, OwnerRef, Pod};

use crate::planner::Evict;

/// How old the last news of the pod watch may be.
const MAX_AGE: Duration = Duration::from_secs(1);
/// How long after a change of the leader the watch may lack the evictions of the last leader.
const SETTLING: Duration = Duration::from_secs(5);

/// How fresh the view of the pods is.
#[derive(Debug, Default)]
pub struct WatchFreshness {
    /// When the pod watch last brought a change. A list that is still being read does not count.
    last_change: Option<Duration>,
    leader_since: Duration,
}

impl WatchFreshness {
    /// This process has become the leader.
    pub fn start_leading(&mut self, now: Duration) {
        self.leader_since = now;
    }

    /// Takes in a change from a watch.
    pub fn observe(&mut self, change: &ObjectEvent, now: Duration) {
        match change {
            ObjectEvent::ListStarted(ObjectKind::Pod) => self.last_change = None,
            ObjectEvent::ListCompleted(ObjectKind::Pod) => self.last_change = Some(now),
            ObjectEvent::Applied(raw) | ObjectEvent::Deleted(raw) if raw.kind() == ObjectKind::Pod => {
                self.last_change = Some(now);
            }
            _ => {}
        }
    }

    fn is_fresh(&self, now: Duration) -> bool {
        self.last_change.is_some_and(|last| now < last + MAX_AGE) && now >= self.leader_since + SETTLING
    }

    /// Whether a pod has to be read before its eviction.
    pub fn must_check(&self, cluster: &Cluster, memory: &Memory, evict: &Evict, now: Duration) -> bool {
        let has_unique_name = cluster.pod(&evict.pod).is_some_and(|pod| has_unique_name(pod));
        !(has_unique_name && self.is_fresh(now) && !memory.evictions.was_sent(&evict.uid))
    }
}

/// Whether the API server has generated the name of a pod.
///
/// All controllers that use the pod templates of client-go set `generateName`, but some set a name as well
/// (`controller_utils.go: GetPodFromTemplate`). ReplicaSets, ReplicationControllers and Jobs do not.
fn has_unique_name(pod: &Pod) -> bool {
    let generates = |owner: &OwnerRef| {
        matches!(
            (&*owner.api_version, &*owner.kind),
            ("apps/v1", "ReplicaSet") | ("v1", "ReplicationController") | ("batch/v1", "Job")
        )
    };
    pod.name_is_generated && pod.owner.as_deref().is_some_and(generates)
}
