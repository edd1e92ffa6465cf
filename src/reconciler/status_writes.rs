//! The writes of statuses: how often, and what the ones in progress say.

use std::time::Duration;

use foldhash::{HashMap, HashSet};

use crate::api::DrainPlanStatus;
use crate::planner::StatusChange;

/// The shortest pause between two writes of a status in which no phase has changed.
const MIN_PAUSE: Duration = Duration::from_secs(1);
/// How much longer the pause is for each waiting pod in the status. Hundreds of them make 200 kB, which is much work for the
/// API server.
const PAUSE_PER_POD: Duration = Duration::from_millis(10);
/// How long a status is not built again that had nothing worth a write.
const UNCHANGED_PAUSE: Duration = Duration::from_millis(250);

/// The next report and the write in progress of each plan, by uid.
#[derive(Debug, Default)]
pub struct StatusWrites {
    /// From when on a status is written in which no phase has changed.
    next: HashMap<String, Duration>,
    in_progress: HashMap<String, PendingStatus>,
}

/// What a status says that is being written.
#[derive(Debug)]
struct PendingStatus {
    /// The nodes in progress.
    nodes: HashSet<String>,
    /// The uids of the owners of moved pods.
    owners: HashSet<String>,
    /// The pause after it.
    pause: Duration,
}

/// Whether to write a status.
pub enum When {
    Now,
    Later(Duration),
    Never,
}

impl StatusWrites {
    /// Returns when to write a status that has changed this much.
    pub fn when(&mut self, uid: &str, change: StatusChange, now: Duration) -> When {
        match (change, self.due(uid, now)) {
            (StatusChange::None, None) => {
                self.next.insert(uid.to_owned(), now + UNCHANGED_PAUSE);
                When::Never
            }
            (StatusChange::None, Some(_)) => When::Never,
            (StatusChange::Soon, Some(due)) => When::Later(due),
            _ => When::Now,
        }
    }

    /// Returns the plans whose next report has to wait.
    pub fn recent(&self, now: Duration) -> HashSet<String> {
        self.next.iter().filter(|(_, next)| **next > now).map(|(uid, _)| uid.clone()).collect()
    }

    /// Returns the plans whose status is being written.
    pub fn in_progress(&self) -> HashSet<String> {
        self.in_progress.keys().cloned().collect()
    }

    /// Returns when the report of a plan is due that had to wait.
    pub fn due(&self, uid: &str, now: Duration) -> Option<Duration> {
        self.next.get(uid).copied().filter(|next| *next > now)
    }

    /// Allows the next write of a plan at once. Returns false if it was allowed already.
    pub fn skip_pause(&mut self, uid: &str) -> bool {
        self.next.remove(uid).is_some()
    }

    /// Allows the next write of each plan at once.
    pub fn skip_all_pauses(&mut self) {
        self.next.clear();
    }

    /// A write begins.
    pub fn begin(&mut self, uid: String, status: &DrainPlanStatus) {
        let in_progress = status.nodes.iter().filter(|node| node.phase.is_in_progress());
        let nodes = in_progress.map(|node| node.name.clone()).collect();
        let owners = status.moved.iter().map(|owner| owner.uid.clone()).collect();
        let waiting = status.nodes.iter().flat_map(|node| &node.waiting);
        let pause = MIN_PAUSE + waiting.map(|_| PAUSE_PER_POD).sum::<Duration>();
        self.in_progress.insert(uid, PendingStatus { nodes, owners, pause });
    }

    /// A write has ended.
    pub fn end(&mut self, uid: &str, now: Duration) {
        self.next.retain(|_, next| *next > now);
        let pause = self.in_progress.remove(uid).map_or(MIN_PAUSE, |status| status.pause);
        self.next.insert(uid.to_owned(), now + pause);
    }

    /// Whether the status that is being written no longer lists this node as in progress.
    pub fn ends_node(&self, uid: &str, node: &str) -> bool {
        self.in_progress.get(uid).is_some_and(|status| !status.nodes.contains(node))
    }

    /// Whether the status that is being written no longer lists an owner of moved pods.
    pub fn drops_owner(&self, uid: &str, owner: &str) -> bool {
        self.in_progress.get(uid).is_some_and(|status| !status.owners.contains(owner))
    }
}

/// Returns how many evictions a status counts.
pub fn evicted_pods(status: Option<&DrainPlanStatus>) -> i32 {
    status.and_then(|status| status.pod_counts.as_ref()).map_or(0, |counts| counts.evicted)
}

/// Returns the nodes whose evictions a status counts.
pub fn nodes_with_evictions(status: &DrainPlanStatus) -> HashSet<&str> {
    let started = status.nodes.iter().filter(|node| node.started_at.is_some()).map(|node| &node.name);
    let yielded = status.yielded.iter().map(|node| &node.name);
    let unanswered = status.unanswered.iter().map(|node| &node.name);
    started.chain(yielded).chain(unanswered).map(String::as_str).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn writes_large_statuses_less_often() {
        let now = Duration::from_secs(10);
        for (pods, pause) in [(0, 1), (400, 5)] {
            let pod = json!({"namespace": "shop", "pod": "web", "reason": "BudgetExhausted", "outlook": "WillClear",
                "message": "", "since": "2026-01-15T07:00:00Z"});
            let node = json!({"name": "a", "phase": "Draining", "podsLeft": pods, "podsEvicted": 0, "waiting": vec![pod; pods]});
            let status: DrainPlanStatus = serde_json::from_value(json!({"nodes": [node]})).unwrap();
            assert_eq!(status.nodes[0].waiting.len(), pods);
            let mut writes = StatusWrites::default();
            writes.begin("uid".to_owned(), &status);
            writes.end("uid", now);
            assert_eq!(writes.due("uid", now), Some(now + Duration::from_secs(pause)), "{pods} waiting pods");
        }
    }
}
