//! `spec.afterDrain`: what happens to a node when it is empty.

use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{KubeletVersion, PlanDuration};

/// What happens to a node when it is empty.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("!has(self.leaveLoadBalancers) || (has(self.waitFor) && self.waitFor != 'Nothing')")
    .message("afterDrain.leaveLoadBalancers applies before a maintenance: set afterDrain.waitFor"))]
#[x_kube(validation = Rule::new("!has(self.kubeletVersion) || (has(self.waitFor) && self.waitFor == 'Upgrade')")
    .message(AfterDrain::VERSION_NEEDS_UPGRADE))]
#[x_kube(validation = Rule::new("!has(self.kubeletVersion) || \
        self.kubeletVersion.matches('^v?[0-9]{1,9}[.][0-9]{1,9}[.][0-9]{1,9}([-+][-+.0-9A-Za-z]+)?$')")
    .message(AfterDrain::NO_VERSION))]
pub struct AfterDrain {
    /// Wait until the node's volumes are detached before it counts as empty. Volumes of pods that stay on the node are
    /// ignored. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_volumes_detached: Option<bool>,
    /// The maintenance to wait for on each empty node. During maintenance the node has the label
    /// drainplan.dev/state=drained. Default: Nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wait_for: Option<WaitFor>,
    /// With waitFor: Upgrade, the version that each kubelet must have, such as v1.35.2. Without a suffix such as +k3s1 it matches any
    /// suffix. A node that has this version, or a newer one, is done without a drain. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 63))]
    pub kubelet_version: Option<String>,
    /// After a reboot, an upgrade or a release, wait until the DaemonSet pods and static pods that were Ready before are Ready
    /// again, and until the node has its extended resources again, such as nvidia.com/gpu. Default: true.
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

impl AfterDrain {
    const VERSION_NEEDS_UPGRADE: &str =
        "afterDrain.kubeletVersion is the end of an upgrade: set afterDrain.waitFor: Upgrade";
    const NO_VERSION: &str =
        "afterDrain.kubeletVersion must be a whole version: write it like v1.35.2 or v1.35.2+k3s1";

    /// Returns why the schema would refuse `kubeletVersion`. A plan in a file has not passed the schema.
    #[must_use]
    pub fn version_problem(&self) -> Option<&'static str> {
        let version = KubeletVersion::parse(self.kubelet_version.as_deref()?);
        let wrong_wait = (self.wait_for != Some(WaitFor::Upgrade)).then_some(Self::VERSION_NEEDS_UPGRADE);
        wrong_wait.or(version.is_none().then_some(Self::NO_VERSION))
    }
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
    /// Wait until the kubelet has afterDrain.kubeletVersion, or without that field any other version, and the node is Ready.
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
