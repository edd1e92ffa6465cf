//! The writes of statuses: how often, and what the ones in progress say.

use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::{DrainPlan, DrainPlanStatus};
use drainplan_model::cluster::Text;
use foldhash::{HashMap, HashSet};

use super::plans::PlanStore;
use crate::planner::{StatusChange, compare_status};

/// The shortest pause between two writes of a status in which no phase has changed.
const MIN_PAUSE: Duration = Duration::from_secs(1);
/// How much longer the pause is for each waiting pod in the status. Hundreds of them make 200 kB, which is much work for the
/// API server.
const PAUSE_PER_POD: Duration = Duration::from_millis(10);
/// How long at most a status is not built again that had nothing worth a write.
const UNCHANGED_PAUSE: Duration = Duration::from_millis(250);

/// The next report and the write in progress of each plan, by uid.
#[derive(Debug, Default)]
pub struct StatusWrites {
    /// From when on a status is written in which no phase has changed.
    next: HashMap<String, Duration>,
    /// When the pause of all unchanged statuses ends. With ends of their own, the decision for one plan would always find
    /// another one in its pause, and ask for the next decision.
    unchanged_until: Duration,
    in_progress: HashMap<String, PendingStatus>,
    /// The last status that was sent, and the plan in the response, if the API server has stored something else.
    altered: HashMap<String, (DrainPlanStatus, Arc<DrainPlan>)>,
}

/// What a status says that is being written.
#[derive(Debug)]
struct PendingStatus {
    sent: DrainPlanStatus,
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
    /// Returns when to write the status of a plan.
    pub fn when(&mut self, uid: &str, plan: &DrainPlan, status: &DrainPlanStatus, now: Duration) -> When {
        match (self.change(uid, plan, status), self.due(uid, now)) {
            (StatusChange::None, None) => {
                if self.unchanged_until <= now {
                    self.unchanged_until = now + UNCHANGED_PAUSE;
                }
                self.next.insert(uid.to_owned(), self.unchanged_until);
                When::Never
            }
            (StatusChange::None, Some(_)) => When::Never,
            (StatusChange::Soon, Some(due)) => When::Later(due),
            _ => When::Now,
        }
    }

    /// Returns how much a write would change. The API server may keep fields of other managers, and a webhook may change a
    /// status. The same write would have the same result again.
    fn change(&self, uid: &str, plan: &DrainPlan, status: &DrainPlanStatus) -> StatusChange {
        let change = compare_status(plan.status.as_ref(), status);
        match self.altered.get(uid) {
            Some((sent, stored)) if change != StatusChange::None && stored.status == plan.status => {
                change.min(compare_status(Some(sent), as_sent(status).as_ref().unwrap_or(status)))
            }
            _ => change,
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

    /// Returns the nodes in progress in those statuses, each after the uid of its plan.
    pub fn nodes_in_progress(&self) -> Vec<(String, Text)> {
        let nodes = self
            .in_progress
            .iter()
            .flat_map(|(uid, status)| status.nodes.iter().map(move |node| (uid, node)));
        nodes.map(|(uid, node)| (uid.clone(), node.as_str().into())).collect()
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
        self.in_progress.insert(uid, PendingStatus { sent: status.clone(), nodes, owners, pause });
    }

    /// A write has ended. `stored` is the plan in the response.
    pub fn end(&mut self, uid: &str, stored: Option<&Arc<DrainPlan>>, plans: &PlanStore, now: Duration) {
        self.next.retain(|_, next| *next > now);
        self.altered.retain(|other, _| other != uid && plans.by_uid(other).is_some());
        let pending = self.in_progress.remove(uid);
        self.next.insert(uid.to_owned(), now + pending.as_ref().map_or(MIN_PAUSE, |status| status.pause));
        if let (Some(PendingStatus { sent, .. }), Some(stored)) = (pending, stored)
            && stored.status.as_ref() != Some(&sent)
            && serde_json::to_vec(&stored.status).ok() != serde_json::to_vec(&sent).ok()
            && let Some(sent) = as_sent(&sent)
        {
            self.altered.insert(uid.to_owned(), (sent, Arc::clone(stored)));
        }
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

/// Returns a status as a request has it: its times have whole seconds.
fn as_sent(status: &DrainPlanStatus) -> Option<DrainPlanStatus> {
    serde_json::to_value(status).and_then(serde_json::from_value).ok()
}

/// Returns how many evictions a status counts.
pub fn evicted_pods(status: Option<&DrainPlanStatus>) -> i32 {
    status.and_then(|status| status.pod_counts.as_ref()).map_or(0, |counts| counts.evicted)
}

/// Returns the nodes whose evictions a status counts.
pub fn nodes_with_evictions(status: &DrainPlanStatus) -> HashSet<&str> {
    let started = status.nodes.iter().filter(|node| node.started_at.is_some()).map(|node| &node.name);
    let yielded = status.notes.yielded.iter().map(|node| &node.name);
    let unanswered = status.notes.unanswered.iter().map(|node| &node.name);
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
            writes.end("uid", None, &PlanStore::default(), now);
            assert_eq!(writes.due("uid", now), Some(now + Duration::from_secs(pause)), "{pods} waiting pods");
        }
    }
}
