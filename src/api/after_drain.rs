//! `spec.afterDrain`: what happens to a node when it is empty.

use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::PlanDuration;

/// What happens to a node when it is empty.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("!has(self.leaveLoadBalancers) || (has(self.waitFor) && self.waitFor != 'Nothing')")
    .message("afterDrain.leaveLoadBalancers applies before a maintenance: set afterDrain.waitFor"))]
pub struct AfterDrain {
    /// Wait until the node's volumes are detached before it counts as empty. Volumes of pods that stay on the node are
    /// ignored. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_volumes_detached: Option<bool>,
    /// The maintenance to wait for on each empty node. During maintenance the node has the label
    /// drainplan.dev/state=drained. Default: Nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wait_for: Option<WaitFor>,
    /// After a reboot, an upgrade or a release, wait until the DaemonSet pods and static pods that were Ready before are Ready
    /// again. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_node_pods: Option<bool>,
    /// Take the empty node out of external load balancers, and begin its maintenance after this time. The node has the label
    /// node.kubernetes.io/exclude-from-external-load-balancers until its maintenance ends. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub leave_load_balancers: Option<PlanDuration>,
    /// What to do with the node at the end. Required with waitFor: Nothing; otherwise the default is Uncordon.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub then: Option<Then>,
}

/// Maintenance that a plan can wait for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum WaitFor {
    /// No maintenance; a node is done when it is empty.
    #[default]
    Nothing,
    /// Wait until somebody annotates the node with drainplan.dev/release=PLAN.
    Release,
    /// Wait until the node has a new boot ID and is Ready.
    Reboot,
    /// Wait until the kubelet has a new version and the node is Ready.
    Upgrade,
    /// Wait until the Node object is deleted.
    Deletion,
}

/// What to do with a node that is done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum Then {
    /// Leave the node cordoned. The annotation drainplan.dev/kept-cordoned names the plan.
    KeepCordoned,
    /// Uncordon the node, unless it was cordoned before the plan started it.
    Uncordon,
}
