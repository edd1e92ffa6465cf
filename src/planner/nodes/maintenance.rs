//! Nodes in maintenance: empty, and waiting for a reboot, an upgrade, a release or their deletion.
//!
//! The boot ID and the kubelet's version are written to the status before the label announces the maintenance. So no reboot
//! is missed.
//!
//! A cordon does not keep every pod away. A node on which pods have arrived is not announced. If it is announced already, its
//! maintenance may have begun and goes on; the status names the pods.

use jiff::Timestamp;

use super::judge;
use super::node_pods::NodePods;
use crate::api::{NodePhase, NodeReason, Then, WaitFor, names};
use crate::cluster::{Node, Text};
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::request::NodeChange;
use crate::planner::state::claims::Claim;
use crate::planner::state::node_patch;
use crate::planner::state::plan_state::NodeState;

/// The progress of maintenance, with a sentence.
enum Progress {
    Over(String),
    Waiting(String),
}

/// Ends the drain of an empty node: the node is done, or its maintenance begins.
pub fn begin(draft: &PlanDraft<'_>, node: &Node, state: &mut NodeState, now: Timestamp) {
    state.drained_at = Some(now);
    if draft.plan.spec.wait_for() == WaitFor::Nothing {
        state.end(NodePhase::Done, None, now);
        return;
    }
    state.phase = NodePhase::Maintenance;
    remember(state, node);
    state.message = Some(match progress(draft, node, state) {
        Progress::Over(why) => why,
        Progress::Waiting(awaited) => messages::in_maintenance(&awaited, draft.maintenance_deadline(state)),
    });
}

/// Advances a node in maintenance. Returns false if the plan gives up the node.
pub fn step(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>, name: &Text, state: &mut NodeState) -> bool {
    let now = ctx.now;
    let Some(node) = ctx.cluster.node(name).filter(|node| *node.uid == *state.uid).cloned() else {
        end_deleted(draft, name, state, now);
        return true;
    };
    let selected = draft.selection.contains(&node.name);
    let claimed_by_other = Claim::on(&node).is_some_and(|claim| claim.uid != draft.uid());
    if !selected || claimed_by_other {
        return false;
    }
    // `drained_at` is missing only if the status was unreadable. The timeout then starts now.
    state.drained_at.get_or_insert(now);
    remember(state, &node);
    let deadline = draft.maintenance_deadline(state).unwrap_or(Timestamp::MAX);
    ctx.wake(deadline);
    let arrived = arrived_pods(draft, ctx, &node);
    let progress = match (progress(draft, &node, state), &arrived) {
        (Progress::Waiting(awaited), Some(pods)) => {
            Progress::Waiting(messages::pods_arrived(pods, node_patch::is_announced(&node), &awaited))
        }
        (progress, _) => progress,
    };
    match progress {
        Progress::Over(why) => {
            state.end(NodePhase::Done, None, now);
            state.message = Some(why);
        }
        Progress::Waiting(awaited) if now >= deadline => {
            let (timeout, is_ready) = (draft.plan.spec.maintenance_timeout(), &*node.ready == "True");
            let message = messages::maintenance_timed_out(&timeout, &node.name, is_ready, &awaited);
            state.fail(NodeReason::MaintenanceTimedOut, message, now);
        }
        Progress::Waiting(awaited) => {
            state.message = Some(messages::in_maintenance(&awaited, draft.maintenance_deadline(state)));
            state.reason = arrived.is_some().then(|| NodeReason::PodsArrived.to_string());
            if arrived.is_none() || node_patch::is_announced(&node) {
                announce(draft, &node, state);
            }
        }
    }
    true
}

/// Counts the pods that a drain would remove from the node now. Returns their names, if there are any.
fn arrived_pods(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Vec<String>> {
    let pods = judge::pods_of(node, ctx, draft);
    let names = pods.pods.iter().map(|judged| format!("{}/{}", judged.pod.namespace, judged.pod.name));
    let names: Vec<String> = names.collect();
    // The plan does not evict them, so none of them waits.
    draft.pods.insert(node.name.clone(), NodePods::counted(pods.numbers(ctx.memory)));
    (!names.is_empty()).then_some(names)
}

/// Ends the maintenance of a node whose object was deleted.
fn end_deleted(draft: &PlanDraft<'_>, name: &str, state: &mut NodeState, now: Timestamp) {
    if draft.plan.spec.wait_for() == WaitFor::Deletion {
        state.end(NodePhase::Done, None, now);
        state.message = Some("the Node object was deleted".to_owned());
    } else {
        let message = format!("node {name} was deleted during maintenance");
        state.end(NodePhase::Skipped, Some((NodeReason::NodeGone, message)), now);
    }
}

/// Stores the boot ID and the kubelet version, unless they are stored.
fn remember(state: &mut NodeState, node: &Node) {
    let known = |text: &Text| (!text.is_empty()).then(|| text.to_string());
    state.boot_id = state.boot_id.take().or_else(|| known(&node.boot_id));
    state.kubelet_version = state.kubelet_version.take().or_else(|| known(&node.kubelet_version));
}

/// Whether maintenance is over, and what the node waits for if not.
fn progress(draft: &PlanDraft<'_>, node: &Node, state: &NodeState) -> Progress {
    let is_ready = &*node.ready == "True";
    let has_changed = |before: Option<&String>, now: &Text| {
        before.is_some_and(|before| !before.is_empty() && !now.is_empty() && **before != **now)
    };
    let if_ready = |event: String| {
        if is_ready {
            Progress::Over(format!("{event}, and the node is Ready"))
        } else {
            Progress::Waiting(messages::not_ready(&event, &node.ready))
        }
    };
    match draft.plan.spec.wait_for() {
        WaitFor::Nothing => Progress::Over("the plan no longer waits for maintenance".to_owned()),
        WaitFor::Release => released(draft, node, is_ready),
        WaitFor::Deletion => Progress::Waiting("waits for the deletion of the Node object".to_owned()),
        WaitFor::Reboot if has_changed(state.boot_id.as_ref(), &node.boot_id) => {
            if_ready("rebooted".to_owned())
        }
        WaitFor::Reboot => Progress::Waiting(messages::not_rebooted(&node.boot_id)),
        WaitFor::Upgrade if has_changed(state.kubelet_version.as_ref(), &node.kubelet_version) => {
            let before = state.kubelet_version.as_deref().unwrap_or_default();
            if_ready(messages::upgraded(before, &node.kubelet_version))
        }
        WaitFor::Upgrade => Progress::Waiting(messages::not_upgraded(&node.kubelet_version)),
    }
}

/// A node that is not Ready is not uncordoned, even if somebody has released it.
fn released(draft: &PlanDraft<'_>, node: &Node, is_ready: bool) -> Progress {
    let released_for = node.annotations.get(names::RELEASE);
    if released_for.is_none_or(|plan| **plan != *draft.name()) {
        return Progress::Waiting(messages::not_released(
            &node.name,
            draft.name(),
            released_for.map(AsRef::as_ref),
        ));
    }
    if is_ready || draft.plan.spec.then() == Some(Then::KeepCordoned) {
        return Progress::Over("released".to_owned());
    }
    Progress::Waiting(messages::not_ready("released", &node.ready))
}

/// Announces the maintenance by the label of the node.
fn announce(draft: &mut PlanDraft<'_>, node: &Node, state: &NodeState) {
    if node_patch::is_announced(node) && Claim::on(node).is_some() {
        return;
    }
    let since = state.started_at.or(state.drained_at).unwrap_or_default();
    let claim = Claim::value(draft.name(), draft.uid(), draft.state.run, since, None);
    draft.patch_node(node, NodeChange::AnnounceMaintenance { claim });
}
