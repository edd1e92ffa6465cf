//! DaemonSet pods and static pods. They stay on a node during its maintenance, and the node is back only with them.
//!
//! A pod is found again by its DaemonSet or by its static name, because it may have been created anew. For a moment after a reboot
//! the pods still show their old status. So they count only with other containers than before. No clocks of machines are compared.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};

use crate::api::{DrainPlanSpec, after};
use crate::cluster::{Cluster, Node, Pod};
use crate::planner::context::Context;
use crate::planner::lifecycle::devices;
use crate::planner::messages;
use crate::planner::state::plan_state::NodeState;
use crate::planner::state::seconds::next_second;

/// How long the pods must stay Ready after a reboot or an upgrade. A crashing container without a probe is Ready between its crashes.
const SETTLING: SignedDuration = SignedDuration::from_secs(10);
/// How many bytes of a status the pods of the nodes in progress may take: about 200 nodes with 15 pods each.
const MAX_BYTES: usize = 192 * 1024;

/// Returns the key of a pod in the status, if the pod stays.
fn key(pod: &Pod) -> Option<String> {
    if pod.mirror {
        return Some(format!("{}/pod/{}", pod.namespace, pod.name));
    }
    pod.daemon_set().map(|owner| daemon_set_key(&pod.namespace, &owner.name))
}

/// Returns the key of a DaemonSet's pods in the status.
pub fn daemon_set_key(namespace: &str, name: &str) -> String {
    format!("{namespace}/daemonset/{name}")
}

/// Returns a short text that changes when a container of the pod starts, or the pod is created anew.
fn containers(pod: &Pod) -> String {
    let uid_end = pod.uid.get(pod.uid.len().saturating_sub(4)..).unwrap_or_default();
    format!("{uid_end}/{}/{}", pod.running.since, pod.restarts())
}

/// Returns the pods that a node must have again after its maintenance.
pub fn record(spec: &DrainPlanSpec, cluster: &Cluster, node: &Node) -> BTreeMap<String, String> {
    if !spec.awaits_node_pods() {
        return BTreeMap::new();
    }
    let ready = cluster.pods_on(&node.name).filter(|pod| pod.ready && !pod.terminating());
    ready.filter_map(|pod| Some((key(pod)?, containers(pod)))).collect()
}

/// Returns about how many bytes these pods have as JSON.
pub fn size(pods: &BTreeMap<String, String>) -> usize {
    pods.iter().map(|(key, containers)| key.len() + containers.len() + 6).sum()
}

/// Whether the pods of one more node like this fit into the status. The first node always fits.
pub fn fit(spec: &DrainPlanSpec, cluster: &Cluster, node: &Node, in_progress: usize) -> bool {
    in_progress == 0 || size(&record(spec, cluster, node)) * (in_progress + 1) <= MAX_BYTES
}

/// Returns how long the pods of a node must stay Ready before the node is back.
pub fn settling(node: &Node, state: &NodeState) -> SignedDuration {
    let has_restarted = state.has_rebooted(node) || state.was_upgraded(node);
    if has_restarted && !state.maintenance.node_pods.is_empty() { SETTLING } else { SignedDuration::ZERO }
}

/// Why a node is not well.
pub enum NotHealthy {
    /// The node or some of its pods are not Ready. The sentence names them.
    NotReady(String),
    /// All are Ready, but not for long enough. The sentence names the pod that started last.
    Settling { until: Timestamp, last: Option<String> },
}

impl NotHealthy {
    /// Describes it. `time` is how long the node has to stay well.
    pub fn describe(self, time: SignedDuration) -> String {
        match self {
            Self::NotReady(why) => why,
            Self::Settling { until, last } => messages::settling(time, until, last.as_deref()),
        }
    }
}

/// Checks that a node and its recorded pods have been Ready for a time, without a restart. Records since when they are.
pub fn check_stable(
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    time: SignedDuration,
) -> Result<(), NotHealthy> {
    let pods = match ready_pods(ctx, node, state) {
        Ok(pods) => pods,
        Err(why) => {
            state.maintenance.well_since = None;
            state.maintenance.checksum = None;
            return Err(NotHealthy::NotReady(why));
        }
    };
    if time.is_zero() {
        return Ok(());
    }
    // The sum also shows restarts between two decisions, or while no controller ran.
    let of = |pod: &&Pod| {
        i64::from(pod.running.since) + i64::from(pod.running.ready_since) + i64::from(pod.restarts())
    };
    let checksum = Some(pods.iter().map(of).sum());
    if std::mem::replace(&mut state.maintenance.checksum, checksum) != checksum {
        state.maintenance.well_since = None;
    }
    let since = state.maintenance.well_since.get_or_insert_with(|| next_second(ctx.now)).0;
    let until = after(since, time);
    if ctx.now >= until {
        return Ok(());
    }
    ctx.wake(until);
    let last = pods.into_iter().max_by_key(|pod| (pod.running.since, pod.restarts()));
    Err(NotHealthy::Settling { until, last: last.map(messages::pod_with_restarts) })
}

/// Returns the recorded pods if the node and all of them are Ready and the node has its devices, or else a sentence about what is missing.
fn ready_pods<'a>(ctx: &Context<'a>, node: &Node, state: &NodeState) -> Result<Vec<&'a Pod>, String> {
    if !node.is_ready() {
        return Err(messages::node_not_ready(&node.ready));
    }
    let mut present: BTreeMap<String, Vec<&Pod>> = BTreeMap::new();
    for pod in ctx.cluster.pods_on(&node.name).filter(|pod| !pod.terminating()) {
        if let Some(key) = key(pod) {
            present.entry(key).or_default().push(pod);
        }
    }
    let has_rebooted = state.has_rebooted(node);
    let (mut ready, mut lacking) = (Vec::new(), Vec::new());
    for (key, before) in &state.maintenance.node_pods {
        let pods = present.get(key).map_or(&[][..], Vec::as_slice);
        // A DaemonSet that rolls out with maxSurge has two pods here.
        match pods.iter().find(|pod| pod.ready && !(has_rebooted && containers(pod) == *before)) {
            Some(pod) => ready.push(*pod),
            None if is_wanted(ctx.cluster, node, key, !pods.is_empty()) => lacking.push((key, pods.first())),
            None => {}
        }
    }
    // A failing pod tells more than those that wait for it.
    lacking.sort_by_key(|(_, pod)| !pod.is_some_and(|pod| pod.is_failing()));
    let describe = |(key, pod): &(&String, Option<&&Pod>)| match pod {
        Some(pod) if pod.ready => messages::pod_not_restarted(pod),
        Some(pod) => ctx.explainer.not_ready(pod),
        None => messages::pod_missing(key),
    };
    let devices = devices::missing(ctx.cluster, node, &state.maintenance.devices);
    let lacking: Vec<String> =
        lacking.iter().map(describe).chain(devices).chain(unusable(node, state)).collect();
    if lacking.is_empty() { Ok(ready) } else { Err(messages::list(&lacking)) }
}

/// Says why a Ready node cannot take pods.
fn unusable(node: &Node, state: &NodeState) -> Option<String> {
    if node.lacks_network() {
        return Some("the node has the condition NetworkUnavailable".to_owned());
    }
    let new =
        node.startup_taints().find(|key| !state.maintenance.startup_taints.iter().any(|old| old == key))?;
    Some(format!("the node has the taint {new}"))
}

/// Whether a node should still have a pod. Only a DaemonSet can say that it should not.
fn is_wanted(cluster: &Cluster, node: &Node, key: &str, has_pod: bool) -> bool {
    let Some((namespace, name)) = key.split_once("/daemonset/") else { return true };
    cluster.daemon_set_named(namespace, name).is_some_and(|set| set.wants(node, has_pod))
}
