//! Is a node healthy? [`Health::of`] is the only answer: for the return, the watch, the canary and the retry.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};

use super::devices;
use super::format::{Baseline, QUIET, Stable, State};
use crate::api::{DrainPlanSpec, after};
use crate::cluster::{Cluster, Node, Pod};
use crate::planner::context::Context;
use crate::planner::messages;
use crate::planner::state::seconds::next_second;

/// A node whose maintenance is older shows how a DaemonSet does without the present update.
const UNTOUCHED_AFTER: SignedDuration = SignedDuration::from_hours(12);

/// How a node compares with its baseline.
pub struct Health<'a> {
    /// Why the node cannot take pods.
    pub machine: Option<String>,
    /// The pods that it should have, by their keys. `None` is a pod that does not exist.
    pub pods: BTreeMap<String, Option<&'a Pod>>,
    /// The devices of which it has too few.
    devices: Vec<String>,
}

impl<'a> Health<'a> {
    pub fn of(cluster: &'a Cluster, node: &Node, baseline: &Baseline) -> Self {
        if !node.is_ready() {
            let machine = Some(messages::node_not_ready(&node.ready));
            return Self { machine, pods: BTreeMap::new(), devices: Vec::new() };
        }
        let mut pods: BTreeMap<String, Option<&Pod>> =
            baseline.pods.iter().map(|key| (key.clone(), None)).collect();
        for (key, pod) in staying_pods(cluster, node) {
            if pods.contains_key(&key) || (baseline.all_pods && !pod.finished()) {
                pods.insert(key, Some(pod));
            }
        }
        pods.retain(|key, pod| is_ready(*pod) || is_wanted(cluster, node, key, pod.is_some()));
        let devices = devices::missing(cluster, node, &baseline.devices).collect();
        Self { machine: unusable(node, baseline), pods, devices }
    }

    pub fn is_good(&self) -> bool {
        self.machine.is_none() && self.devices.is_empty() && self.pods.values().all(|pod| is_ready(*pod))
    }

    /// Says what is wrong, if anything is.
    pub fn problem(&self, ctx: &Context<'_>) -> Option<String> {
        if self.is_good() {
            return None;
        }
        let mut lacking: Vec<_> = self.pods.iter().filter(|(_, pod)| !is_ready(**pod)).collect();
        // A failing pod tells more than those that wait for it.
        lacking.sort_by_key(|(_, pod)| !pod.is_some_and(Pod::is_failing));
        let mut problems = Vec::new();
        for (key, pod) in lacking {
            problems.push(match pod {
                Some(pod) => ctx.explainer.not_ready(pod),
                None => messages::pod_missing(key),
            });
        }
        problems.extend_from_slice(&self.devices);
        problems.extend(self.machine.clone());
        Some(messages::list(&problems))
    }

    /// Returns since when the node is healthy without a restart. The checksum also shows restarts that no decision has seen.
    pub fn stable(&self, before: Option<Stable>, now: Timestamp) -> Option<Stable> {
        if !self.is_good() {
            return None;
        }
        let mut checksum = 0;
        for pod in self.pods.values().flatten() {
            checksum +=
                i64::from(pod.running.since) + i64::from(pod.running.ready_since) + i64::from(pod.restarts());
        }
        let unchanged = before.filter(|before| before.checksum == checksum);
        Some(unchanged.unwrap_or(Stable { since: next_second(now).0, checksum }))
    }
}

/// Whether a node is healthy in the eyes of a plan.
pub fn is_healthy(cluster: &Cluster, spec: &DrainPlanSpec, node: &Node, mut baseline: Baseline) -> bool {
    if spec.ignores_node_pods() {
        baseline.ignore_pods();
    }
    Health::of(cluster, node, &baseline).is_good()
}

fn is_ready(pod: Option<&Pod>) -> bool {
    pod.is_some_and(|pod| pod.ready)
}

/// Returns the DaemonSet pods and static pods of a node, by keys that stay the same when a pod is created anew.
pub fn staying_pods<'a>(cluster: &'a Cluster, node: &Node) -> BTreeMap<String, &'a Pod> {
    let mut pods: BTreeMap<String, &Pod> = BTreeMap::new();
    for pod in cluster.pods_on(&node.name).filter(|pod| !pod.terminating()) {
        let key = match pod.daemon_set() {
            _ if pod.mirror => format!("{}/pod/{}", pod.namespace, pod.name),
            Some(owner) => daemon_set_key(&pod.namespace, &owner.name),
            None => continue,
        };
        // A DaemonSet that rolls out with maxSurge has two pods here.
        let best = pods.entry(key).or_insert(pod);
        if (pod.ready, pod.created) > (best.ready, best.created) {
            *best = pod;
        }
    }
    pods
}

/// Returns the key of a DaemonSet's pods.
pub fn daemon_set_key(namespace: &str, name: &str) -> String {
    format!("{namespace}/daemonset/{name}")
}

/// Says why a Ready node cannot take pods.
fn unusable(node: &Node, baseline: &Baseline) -> Option<String> {
    if node.lacks_network() {
        return Some("the node has the condition NetworkUnavailable".to_owned());
    }
    if node.lacks_etcd_vote() {
        return Some("the node has the condition EtcdIsVoter=False".to_owned());
    }
    let new = node.startup_taints().find(|key| !baseline.startup_taints.iter().any(|old| old == key))?;
    Some(format!("the node has the taint {new}"))
}

/// Whether a node should still have a pod. Only a DaemonSet can say that it should not.
fn is_wanted(cluster: &Cluster, node: &Node, key: &str, has_pod: bool) -> bool {
    let Some((namespace, name)) = key.split_once("/daemonset/") else { return true };
    cluster.daemon_set_named(namespace, name).is_some_and(|set| set.wants(node, has_pod))
}

/// Returns the revision of its DaemonSet that a pod runs.
pub fn revision(pod: &Pod) -> &str {
    pod.labels.get("controller-revision-hash").map_or("", AsRef::as_ref)
}

/// Whether most pods of the same DaemonSet and revision are broken on the nodes that no plan has maintained lately.
pub fn is_broken_elsewhere(ctx: &Context<'_>, pod: &Pod) -> bool {
    let Some(owner) = pod.daemon_set() else { return false };
    let mut known = ctx.cache.broken_daemon_sets.borrow_mut();
    *known.entry((owner.uid.clone(), revision(pod).to_owned())).or_insert_with(|| {
        let peers: Vec<_> = ctx
            .cluster
            .pods_of(&owner.uid)
            .filter(|peer| revision(peer) == revision(pod) && !peer.terminating() && is_untouched(ctx, peer))
            .collect();
        2 * peers.iter().filter(|peer| is_broken(peer, ctx.now)).count() > peers.len()
    })
}

fn is_untouched(ctx: &Context<'_>, pod: &Pod) -> bool {
    let Some(node) = pod.node.as_ref().and_then(|name| ctx.cluster.node(name)) else { return false };
    if !node.is_ready() || ctx.taken.in_maintenance.contains(&node.name) {
        return false;
    }
    ctx.cache.records.all.get(&node.name).is_none_or(|record| {
        record.state == State::Ended
            && record.failure.is_none()
            && ctx.now >= after(record.ordered_at, UNTOUCHED_AFTER)
    })
}

fn is_broken(pod: &Pod, now: Timestamp) -> bool {
    if pod.ready {
        pod.restarts() >= 2 && now.as_second() - i64::from(pod.running.since) < QUIET.as_secs()
    } else {
        !pod.just_starting(now)
    }
}
