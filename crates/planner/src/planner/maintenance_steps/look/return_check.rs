//! Stores the baseline of a node in the status, and checks the node against it when it is back.
//!
//! For a moment after a reboot the pods still show their old status. So they count only with other containers than before. No clocks
//! of machines are compared.

use drainplan_model::api::{DrainPlanSpec, Message, after};
use drainplan_model::cluster::Node;
use jiff::{SignedDuration, Timestamp};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use crate::planner::context::Context;
use crate::planner::health::comparison::{self, Health};
use crate::planner::health::{admission, daemon_pods, devices, size};
use crate::planner::maintenance::record::{NodeRecord, SETTLING, Stable};
use crate::planner::messages;
use crate::planner::pods::cordoned_out;
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::NodeState;

/// How many start-up taints of a node a status remembers.
const MAX_TAINTS: usize = 10;

/// Stores what must work again after the maintenance: what works steadily now, and the baseline of a watched or failed node.
pub fn store_baseline(spec: &DrainPlanSpec, ctx: &Context<'_>, node: &Node, state: &mut NodeState) {
    let earlier = match ctx.record_of(node) {
        Ok(Some(NodeRecord { failure: Some(failure), .. })) => Some(failure.baseline),
        Ok(Some(record)) if record.is_in_work() || record.watch.is_some() => Some(record.baseline),
        _ => None,
    };
    let stored = &mut state.maintenance;
    stored.node_pods = daemon_pods::record(spec, ctx.cluster, node, |key, pod| {
        comparison::works_steadily(pod, ctx.now)
            || earlier.as_ref().is_some_and(|it| it.all_pods || it.pods.contains(key))
    });
    stored.devices = devices::record(spec, ctx.cluster, node);
    stored.capacity = size::record(spec, node);
    stored.startup_taints = startup_taints(node);
    stored.taints = admission::present_taints(node);
    let conditions = stored.conditions.insert(comparison::present_conditions(ctx, node));
    let Some(earlier) = earlier else { return };
    conditions.retain(|kind| earlier.conditions.as_ref().is_none_or(|old| old.contains(kind)));
    stored.startup_taints.retain(|key| earlier.startup_taints.contains(key));
    // A node that was not in service since has no pods that could name their labels.
    if keepers::is_left(node) {
        admission::inherit_labels(&earlier.labels, &mut stored.labels);
        if let Some((taints, old)) = stored.taints.as_mut().zip(earlier.taints.as_ref()) {
            taints.retain(|key| old.contains(key));
        }
    }
    if !spec.awaits_node_pods() {
        return;
    }
    let earlier = earlier.bounded();
    if let Some(before) = earlier.capacity
        && size::missing(ctx, node, &earlier).is_some()
    {
        stored.capacity = Some(before.max(node.capacity));
    }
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
    stored.capacity = None;
    stored.startup_taints = startup_taints(node);
    stored.conditions = None;
    stored.taints = None;
    stored.labels.clear();
    stored.booted_again = false;
}

fn startup_taints(node: &Node) -> Vec<String> {
    node.startup_taints().take(MAX_TAINTS).map(ToString::to_string).collect()
}

/// Returns how long the pods of a node must stay Ready before the node is back.
pub fn settling(node: &Node, state: &NodeState) -> SignedDuration {
    let has_restarted = state.has_any_restart(node);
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
    let mut health = Health::of(ctx, node, &state.baseline());
    // A pod that waits for this very node gets it by an early uncordon.
    health.pods.retain(|_, pod| {
        pod.and_then(|pod| cordoned_out::cause_of(ctx, pod)).is_none_or(|it| it.node == node.name)
    });
    let before = state.maintenance.well_since.as_ref().zip(state.maintenance.checksum);
    let before = before.map(|(since, checksum)| Stable { since: since.0, checksum });
    if let Some(why) = health.problem(ctx).or_else(|| outdated_pod(node, state, &health)) {
        state.maintenance.well_since = None;
        state.maintenance.checksum = None;
        return Err(NotHealthy::NotReady(why));
    }
    if time.is_zero() {
        return Ok(());
    }
    let Some(stable) = health.stable(before, ctx.now) else { return Ok(()) };
    state.maintenance.well_since = Some(Time(stable.since));
    state.maintenance.checksum = Some(stable.checksum);
    let until = after(stable.since, time);
    if !ctx.waits_until(until) {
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
        let pod = health.pods.get(key)?.filter(|pod| daemon_pods::containers(pod) == *before)?;
        Some(messages::pod_not_restarted(pod).into())
    })
}
