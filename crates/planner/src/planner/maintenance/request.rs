//! The request for a maintenance. It is stored on the Node, so it outlives its plan.
//!
//! Removing the label does not end a request, because a tool may have read the label already.

use drainplan_model::api::{WaitFor, names};
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::planner::stored::plan_state::has_changed;

/// The annotation [`names::ORDER`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct WorkRequest {
    /// The claim that has given the request.
    pub claim: String,
    pub kind: WaitFor,
    #[serde(rename = "bootID")]
    pub boot_id: Option<String>,
    pub kubelet_version: Option<String>,
    pub deadline: Timestamp,
    /// Whether only a Job gets the request. The annotation comes before the start of the Job, which only the plan's status shows.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_job: bool,
    /// Whether the claim has taken over the request from a plan that is gone. The new plan still has to give its own.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub inherited: bool,
}

impl WorkRequest {
    /// Returns the request on a node. The request of another claim is ignored.
    pub fn on(node: &Node) -> Option<Self> {
        let request: Self = serde_json::from_str(node.annotations.get(names::ORDER)?).ok()?;
        Claim::on(node).is_none_or(|claim| Claim::parse(&request.claim) == Some(claim)).then_some(request)
    }

    /// Returns the request on a node whose reboot or upgrade may still come, or has not ended.
    pub fn outstanding(node: &Node, now: Timestamp) -> Option<Self> {
        let request = Self::on(node)?;
        let is_back = request.is_carried_out(node) && node.is_ready();
        (request.kind.restarts() && now < request.deadline && !is_back).then_some(request)
    }

    /// Returns the request under the claim of a plan that has taken it over.
    pub fn inherited_by(self, claim: &str) -> Self {
        Self { claim: claim.to_owned(), inherited: true, ..self }
    }

    /// Whether somebody may be carrying it out. Without the status of its plan, nobody knows whether its Job has started.
    /// `maintenance_steps/begun.rs` has the other tests for that.
    pub fn may_be_under_way(&self, node: &Node) -> bool {
        self.by_job || begun_in_boot(node).is_some() || !node.is_ready()
    }

    /// Whether the node has another boot ID than at the time of the request.
    pub fn has_rebooted(&self, node: &Node) -> bool {
        has_changed(self.boot_id.as_deref(), &node.boot_id)
    }

    /// Whether this requests a reboot or an upgrade, and that has happened.
    pub fn has_restarted(&self, node: &Node) -> bool {
        self.kind.restarts() && self.is_carried_out(node)
    }

    /// Whether this requests a reboot or an upgrade that may still come, even after the deadline.
    pub fn awaits_restart(&self, node: &Node) -> bool {
        self.kind.restarts() && !self.is_carried_out(node) && !is_declined(node)
    }

    /// Whether the node shows that the work was done.
    pub fn is_carried_out(&self, node: &Node) -> bool {
        match self.kind {
            WaitFor::Reboot => self.has_rebooted(node),
            WaitFor::Upgrade => has_changed(self.kubelet_version.as_deref(), &node.kubelet_version),
            WaitFor::Release => {
                let released = node.annotations.get(names::RELEASE).zip(Claim::parse(&self.claim));
                released.is_some_and(|(plan, claim)| **plan == *claim.plan)
            }
            WaitFor::Nothing | WaitFor::Deletion | WaitFor::Replacement => false,
        }
    }
}

/// Returns the kernel's boot ID at which the reboot agent has begun to carry out the request of the node's claim.
pub fn begun_in_boot(node: &Node) -> Option<&str> {
    let (claim, boot_id) = node.annotations.get(names::REBOOTING)?.rsplit_once('/')?;
    (**node.annotations.get(names::CLAIM)? == *claim).then_some(boot_id)
}

/// Whether the reboot agent has begun to carry out the request of the node's claim, and the node still has its old boot ID.
pub fn is_rebooting(node: &Node) -> bool {
    begun_in_boot(node).is_some() && WorkRequest::on(node).is_some_and(|request| !request.has_rebooted(node))
}

/// Whether the reboot agent has declined the request of the node's claim, and will never carry it out.
pub fn is_declined(node: &Node) -> bool {
    let declined = node.annotations.get(names::REBOOT_DECLINED);
    declined.is_some() && declined == node.annotations.get(names::CLAIM) && begun_in_boot(node).is_none()
}
