//! The workloads that lose all their Ready pods in a simulation, for how long, and why.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_explain::explain::runs_only_once;
use drainplan_explain::scheduler::is_tied_to;
use drainplan_model::cluster::{Cluster, Pod, RestartPolicy, Text};
use foldhash::{HashMap, HashSet};
use jiff::Timestamp;

use crate::forecast::answer::objects::ObjectName;
use crate::forecast::question::pod_times::has_volume_for_one_node;

/// Why a workload has no Ready pod. The worst causes come first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Why {
    NoController,
    Tied,
    NoRoom,
    /// The provider has deleted its pods at the time limit, or without a drain.
    Forced,
    OneReplica,
    /// It has one replica, and a volume that no second one could use.
    OneVolume,
    /// The only replica of a Deployment with the strategy Recreate.
    NeverTwice,
    LaxBudget,
    OnOneNode,
    /// It has no budget, and its last pod leaves before the replacement of an earlier one is Ready.
    NotAwaited,
}

/// The times without a Ready pod of one workload.
#[derive(Debug, Clone)]
pub struct Outage {
    pub workload: ObjectName,
    pub why: Why,
    /// The sum of the times that have ended.
    pub seconds: i64,
    /// Since when it has no Ready pod. After the simulation, that is for good.
    pub since: Option<Timestamp>,
}

#[derive(Debug, Default)]
pub struct Outages {
    /// By the uid of the workload.
    known: HashMap<Text, Outage>,
    forced: HashSet<Text>,
    /// The workloads whose pods run to completion, and were stopped before.
    pub lost_work: BTreeSet<ObjectName>,
}

impl Outages {
    /// Notes that the provider deletes a pod that its budget has not let go.
    pub fn force(&mut self, cluster: &Cluster, pod: &Pod) {
        self.forced.insert(uid_of_workload(cluster, pod).clone());
    }

    /// Takes in a pod that has changed or is gone. `before` is the cluster at the start.
    pub fn see(&mut self, before: &Cluster, cluster: &Cluster, pod: &Pod, now: Timestamp) {
        if pod.stays() || pod.finished_by_itself() {
            return;
        }
        let is_leaving =
            pod.terminating() || cluster.pod(&pod.key()).is_none_or(|known| known.uid != pod.uid);
        let was_leaving =
            || before.pod(&pod.key()).is_some_and(|known| known.uid == pod.uid && known.terminating());
        if pod.restart_policy != RestartPolicy::Always {
            if is_leaving && pod.node.is_some() && !was_leaving() {
                self.lost_work.insert(ObjectName::of_workload(cluster, pod));
            }
            return;
        }
        let uid = uid_of_workload(cluster, pod);
        let has_ready_pod =
            if pod.owner.is_some() { cluster.count_pods_of(uid).ready > 0 } else { !is_leaving };
        if let Some(outage) = self.known.get_mut(uid) {
            if has_ready_pod && let Some(since) = outage.since.take() {
                outage.seconds += now.duration_since(since).as_secs();
            }
            if outage.since.is_some() && pod.finds_no_node() {
                outage.why = outage.why.min(Why::NoRoom);
            }
        }
        // The upgrade is not to blame for a workload that is down already.
        let was_ready = || pod.owner.is_none() || before.count_pods_of(uid).ready > 0;
        if is_leaving && pod.ready && !has_ready_pod && !was_leaving() && was_ready() {
            let why = if self.forced.contains(uid) { Why::Forced } else { why(before, cluster, pod) };
            let new =
                || Outage { workload: ObjectName::of_workload(cluster, pod), why, seconds: 0, since: None };
            self.known.entry(uid.clone()).or_insert_with(new).since.get_or_insert(now);
        }
    }

    /// Returns the outages by their cause, the longest first. Without `with_forced`, workloads that have lost pods by force are left out.
    pub fn by_cause(&self, with_forced: bool) -> BTreeMap<Why, Vec<&Outage>> {
        let mut causes: BTreeMap<Why, Vec<&Outage>> = BTreeMap::new();
        for (uid, outage) in &self.known {
            if with_forced || !self.forced.contains(uid) {
                causes.entry(outage.why).or_default().push(outage);
            }
        }
        for outages in causes.values_mut() {
            outages.sort_by_key(|outage| (outage.since.is_none(), -outage.seconds, &outage.workload));
        }
        causes
    }
}

fn uid_of_workload<'c>(cluster: &'c Cluster, pod: &'c Pod) -> &'c Text {
    cluster.workload_of(pod).map_or(&pod.uid, |owner| &owner.uid)
}

/// Says why the departure of a pod leaves its workload without a Ready one.
fn why(before: &Cluster, cluster: &Cluster, pod: &Pod) -> Why {
    let Some(workload) = cluster.workload_of(pod) else { return Why::NoController };
    if pod.node.as_ref().and_then(|name| before.node(name)).is_some_and(|node| is_tied_to(before, pod, node))
    {
        return Why::Tied;
    }
    let replicas = before.pods_of(&workload.uid).filter(|pod| !pod.terminating() && !pod.finished());
    let nodes: Vec<&Option<Text>> = replicas.map(|pod| &pod.node).collect();
    if nodes.len() <= 1 && runs_only_once(before, pod) {
        if has_volume_for_one_node(before, pod) { Why::OneVolume } else { Why::NeverTwice }
    } else if nodes.len() <= 1 {
        Why::OneReplica
    } else if cluster.budgets_of(pod).next().is_some() {
        Why::LaxBudget
    } else if nodes.iter().all(|node| **node == pod.node) {
        Why::OnOneNode
    } else {
        Why::NotAwaited
    }
}
