//! The decision of the reboot agent. The agent, the simulation and the search of all interleavings share it.

use drainplan_model::api::{DrainPlan, NodePhase, NodeStatus, WaitFor, names};
use drainplan_model::cluster::{Claim, Cluster, Node, Pod};

use super::maintenance::request::{self, WorkRequest};
use super::stored::keepers;
use super::stored::plan_state::has_changed;

/// Whether a pod belongs to the DaemonSet of the reboot component.
pub(super) fn is_component(pod: &Pod) -> bool {
    pod.daemon_set().is_some_and(|owner| &*owner.name == "drainplan-reboot")
}

/// Whether a node has a pod of the component, also one that does not work now.
pub(super) fn has_component(cluster: &Cluster, node: &Node) -> bool {
    let sign = node.annotations.get(names::REBOOT_AGENT);
    sign.is_some_and(|pod| pod.is_empty())
        || cluster.pods_on(&node.name).any(|pod| sign == Some(&pod.name) || is_component(pod))
}

/// What the agent knows about its machine.
pub struct Machine<'a> {
    pub needs_reboot: bool,
    /// The boot ID of the kernel. After a reboot, the Node may still show the old one.
    pub boot_id: &'a str,
}

/// What the agent does next.
#[derive(Debug, PartialEq, Eq)]
pub enum Step {
    Wait,
    /// Set or remove the label `reboot-required`.
    Label(bool),
    /// Store this value in [`names::REBOOTING`] unless the node has changed, and then ask for the reboot.
    Record(String),
    /// Go on asking for the reboot, which is recorded.
    Reboot,
    /// Ask the sentinel once more. If it says no, store this value in [`names::REBOOT_DECLINED`] unless the node has changed.
    Decline(String),
}

/// Decides what to do. `plan` is the one that the claim on the node names.
#[must_use]
pub fn next(node: &Node, plan: Option<&DrainPlan>, machine: &Machine<'_>) -> Step {
    let has_label = node.labels.get(names::REBOOT_REQUIRED).is_some();
    let Some((claim, plan, status)) = plan.and_then(|plan| requested_reboot(node, plan)) else {
        return if has_label == machine.needs_reboot {
            Step::Wait
        } else {
            Step::Label(machine.needs_reboot)
        };
    };
    if machine.needs_reboot && !has_label {
        return Step::Label(true);
    }
    // The controller withdraws the request in these cases, but it may be late or down.
    let is_withdrawn = !node.unschedulable || keepers::was_cordoned_anew(node) || plan.spec.suspend;
    if is_withdrawn || status.pods_left > 0 || request::is_declined(node) {
        return Step::Wait;
    }
    if !machine.needs_reboot && !plan.spec.always_reboots() {
        return if request::begun_in_boot(node).is_none() {
            Step::Decline(claim.to_string())
        } else {
            Step::Wait
        };
    }
    match request::begun_in_boot(node) {
        None => Step::Record(format!("{claim}/{}", machine.boot_id)),
        Some(boot_id) if boot_id == machine.boot_id => Step::Reboot,
        Some(_) => Step::Wait,
    }
}

/// Returns the claim, its plan and the node's status, if the label requests a reboot that has not happened.
fn requested_reboot<'a>(
    node: &'a Node,
    plan: &'a DrainPlan,
) -> Option<(Claim<'a>, &'a DrainPlan, &'a NodeStatus)> {
    let claim = Claim::on(node).filter(|claim| plan.metadata.uid.as_deref() == Some(claim.uid))?;
    let status = plan.status.as_ref()?.nodes.iter().find(|status| *status.name == *node.name)?;
    let kind = WorkRequest::on(node).map_or(plan.spec.wait_for(), |request| request.kind);
    let is_requested = node.labels.get(names::STATE).is_some_and(|state| **state == *names::DRAINED)
        && kind == WaitFor::Reboot
        && status.phase == NodePhase::Maintenance
        && !has_changed(status.boot_id.as_deref(), &node.boot_id);
    is_requested.then_some((claim, plan, status))
}
