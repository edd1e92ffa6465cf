//! The copy of a node's baseline in the status, and the return of the node. The status outlasts a Node that registers again.
//!
//! For a moment after a reboot the pods still show their old status. So they count only with other containers than before. No clocks
//! of machines are compared.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use crate::api::{DrainPlanSpec, Message, after};
use crate::cluster::{Cluster, Node, Pod};
use crate::planner::context::Context;
use crate::planner::messages;
use crate::planner::node_record::devices;
use crate::planner::node_record::format::{Baseline, NodeRecord, SETTLING, Stable, State};
use crate::planner::node_record::health::{self, Health};
use crate::planner::state::plan_state::NodeState;

/// How many start-up taints of a node a status remembers.
const MAX_TAINTS: usize = 10;
/// How many bytes of a status the pods of the nodes in progress may take: about 200 nodes with 15 pods each.
const MAX_BYTES: usize = 192 * 1024;

/// Returns a short text that changes when a container of the pod starts, or the pod is created anew.
fn containers(pod: &Pod) -> String {
    let uid_end = pod.uid.get(pod.uid.len().saturating_sub(4)..).unwrap_or_default();
    format!("{uid_end}/{}/{}", pod.running.since, pod.restarts())
}

/// Returns the Ready pods that stay on a node, as far as they count.
fn record(
    spec: &DrainPlanSpec,
    cluster: &Cluster,
    node: &Node,
    counts: impl Fn(&str, &Pod) -> bool,
) -> BTreeMap<String, String> {
    if !spec.awaits_node_pods() {
        return BTreeMap::new();
    }
    let ready =
        health::staying_pods(cluster, node).into_iter().filter(|(key, pod)| pod.ready && counts(key, pod));
    ready.map(|(key, pod)| (key, containers(pod))).collect()
}

/// Stores what must work again after the maintenance: what works steadily now, and the baseline of a watched or failed node.
pub fn store_baseline(spec: &DrainPlanSpec, ctx: &Context<'_>, node: &Node, state: &mut NodeState) {
    let earlier = match NodeRecord::on(node) {
        Ok(Some(NodeRecord { failure: Some(failure), .. })) => Some(failure.baseline),
        Ok(Some(record)) if record.state != State::Ended => Some(record.baseline),
        _ => None,
    };
    let stored = &mut state.maintenance;
    stored.node_pods = record(spec, ctx.cluster, node, |key, pod| {
        health::works_steadily(pod, ctx.now)
            || earlier.as_ref().is_some_and(|it| it.all_pods || it.pods.contains(key))
    });
    stored.devices = devices::record(spec, ctx.cluster, node);
    stored.startup_taints = startup_taints(node);
    let conditions = stored.conditions.insert(health::present_conditions(ctx, node));
    let Some(earlier) = earlier else { return };
    conditions.retain(|kind| earlier.conditions.as_ref().is_none_or(|old| old.contains(kind)));
    stored.startup_taints.retain(|key| earlier.startup_taints.contains(key));
    if !spec.awaits_node_pods() {
        return;
    }
    let earlier = earlier.bounded();
    for key in earlier.pods {
        stored.node_pods.entry(messages::bounded(key, 512)).or_default();
    }
    for (name, amount) in earlier.devices.into_iter().take(devices::MAX_RESOURCES) {
        let now = stored.devices.entry(messages::bounded(name, 320)).or_default();
        *now = amount.max(*now);
    }
}

/// Asks nothing of a node that it lacks now.
pub fn accept(node: &Node, state: &mut NodeState) {
    let stored = &mut state.maintenance;
    stored.node_pods.clear();
    stored.devices.clear();
    stored.startup_taints = startup_taints(node);
    stored.conditions = None;
    stored.booted_again = false;
}

fn startup_taints(node: &Node) -> Vec<String> {
    node.startup_taints().take(MAX_TAINTS).map(ToString::to_string).collect()
}

/// Returns the baseline that a status has.
pub fn baseline(state: &NodeState) -> Baseline {
    Baseline {
        pods: state.maintenance.node_pods.keys().cloned().collect(),
        all_pods: false,
        devices: state.maintenance.devices.clone(),
        startup_taints: state.maintenance.startup_taints.clone(),
        conditions: state.maintenance.conditions.clone(),
    }
}

/// Returns about how many bytes these pods have as JSON.
pub fn size(pods: &BTreeMap<String, String>) -> usize {
    pods.iter().map(|(key, containers)| key.len() + containers.len() + 6).sum()
}

/// Whether the pods of one more node like this fit into the status. The first node always fits.
pub fn fit(spec: &DrainPlanSpec, cluster: &Cluster, node: &Node, in_progress: usize) -> bool {
    in_progress == 0 || size(&record(spec, cluster, node, |_, _| true)) * (in_progress + 1) <= MAX_BYTES
}

/// Returns how long the pods of a node must stay Ready before the node is back.
pub fn settling(node: &Node, state: &NodeState) -> SignedDuration {
    let has_restarted = state.has_rebooted(node) || state.was_upgraded(node);
    if has_restarted && !state.maintenance.node_pods.is_empty() { SETTLING } else { SignedDuration::ZERO }
}

/// Why a node is not well.
pub enum NotHealthy {
    /// The node or some of its pods are not Ready. The sentence names them.
    NotReady(Message),
    /// All are Ready, but not for long enough. The sentence names the pod that started last.
    Settling { until: Timestamp, last: Option<String> },
}

impl NotHealthy {
    /// Describes it. `time` is how long the node has to stay well.
    pub fn describe(self, time: SignedDuration) -> Message {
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
    let health = Health::of(ctx, node, &baseline(state));
    let before = state.maintenance.well_since.as_ref().zip(state.maintenance.checksum);
    let before = before.map(|(since, checksum)| Stable { since: since.0, checksum });
    if let Some(why) = health.problem(ctx).or_else(|| outdated_pod(node, state, &health)) {
        state.maintenance.well_since = None;
        state.maintenance.checksum = None;
        return Err(NotHealthy::NotReady(why));
    }
    let Some(stable) = health.stable(before, ctx.now).filter(|_| !time.is_zero()) else { return Ok(()) };
    state.maintenance.well_since = Some(Time(stable.since));
    state.maintenance.checksum = Some(stable.checksum);
    let until = after(stable.since, time);
    if !ctx.is_before(until) {
        return Ok(());
    }
    let last = health.pods.into_values().flatten().max_by_key(|pod| (pod.running.since, pod.restarts()));
    Err(NotHealthy::Settling { until, last: last.map(messages::pod_with_restarts) })
}

/// Names a pod that still shows its status from before the reboot.
fn outdated_pod(node: &Node, state: &NodeState, health: &Health<'_>) -> Option<Message> {
    if !state.has_rebooted(node) {
        return None;
    }
    state.maintenance.node_pods.iter().find_map(|(key, before)| {
        let pod = health.pods.get(key)?.filter(|pod| containers(pod) == *before)?;
        Some(messages::pod_not_restarted(pod).into())
    })
}
