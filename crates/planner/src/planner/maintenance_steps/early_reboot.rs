//! A reboot during the drain that ends the signal counts as the maintenance. A cloud does not wait for a slow drain.

use drainplan_model::api::{DrainPlanSpec, NodeReason, NodeStage, WaitFor, after};
use drainplan_model::cluster::Node;
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::health::comparison::is_healthy;
use crate::planner::maintenance::record::Baseline;
use crate::planner::needs::selection::shows;
use crate::planner::node_step::transition::{Next, Wait};
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::next_second;

/// How long a detector may take to notice the reboot.
const DETECTION: SignedDuration = SignedDuration::from_mins(5);

/// Stores the boot ID of a node whose drain begins.
pub fn remember(spec: &DrainPlanSpec, node: &Node, state: &mut NodeState) {
    if applies(spec) && !state.maintenance.signal_returned && !node.boot_id.is_empty() {
        state.boot_id = Some(node.boot_id.to_string());
    }
}

fn applies(spec: &DrainPlanSpec) -> bool {
    spec.wait_for() == WaitFor::Reboot && !spec.nodes.when.is_empty()
}

/// Returns what becomes of an empty node that has rebooted; `None` if the node needs its maintenance.
pub fn step(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    deadline: Timestamp,
) -> Option<Next> {
    if applies(spec) && state.has_rebooted(node) {
        let since = state.maintenance.ready_since.get_or_insert_with(|| next_second(ctx.now)).0;
        let (awaited, until) = match spec.nodes.when.iter().find(|signal| shows(node, signal)) {
            Some(signal) => (format!("the {signal} has cleared"), after(since, DETECTION).min(deadline)),
            None if is_healthy(ctx, spec, node, Baseline::unknown()) => {
                // The node has shown nothing about the maintenance of this plan.
                state.drained_at = Some(ctx.now);
                state.canary = None;
                return Some(Next::Done(Some(
                    "rebooted during the drain, so it no longer matches nodes.when".into(),
                )));
            }
            None => ("the node and its DaemonSet pods are Ready".to_owned(), deadline),
        };
        if ctx.waits_until(until) {
            let message = format!("rebooted during the drain; waits until {awaited}");
            return Some(Next::Stay(Wait::new(NodeStage::Empty, NodeReason::AwaitingRecovery, message)));
        }
    }
    state.boot_id = None;
    state.maintenance.ready_since = None;
    None
}
