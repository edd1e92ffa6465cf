//! `spec.afterDrain`: what happens to a node when it is empty.
#![allow(dead_code, reason = "KubeSchema copies the structs, and nobody reads the skipped field of the copy")]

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
#[x_kube(validation = Rule::new("!has(self.reboot) || (has(self.waitFor) && self.waitFor == 'Reboot')")
    .message(AfterDrain::REBOOT_NEEDS_WAIT))]
pub struct AfterDrain {
    /// If true, a node counts as empty only when its volumes are detached. Unused attachments and the volumes of pods that stay, such as
    /// DaemonSet pods, do not count. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_volumes_detached: Option<bool>,
    /// The maintenance to wait for on each empty node, which has the label drainplan.dev/state=drained meanwhile. A Job, the reboot
    /// component or your own tool has to do the work. Default: Nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wait_for: Option<WaitFor>,
    /// Which drained machines the reboot component reboots. This field needs waitFor: Reboot. Default: IfRequired.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reboot: Option<Reboot>,
    /// The version that each kubelet must have, with waitFor: Upgrade. The plan does not drain a node that has this version or a newer one.
    /// v1.35.2 also matches v1.35.2+k3s1. See docs/guides/maintenance.md#upgrade-to-a-version. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 63))]
    pub kubelet_version: Option<String>,
    /// If true, a node is back from its maintenance only when its DaemonSet pods and static pods are Ready again. It must also have its
    /// devices, CPUs and memory. New nodes that replace it need the same DaemonSet pods. See
    /// docs/reference/drainplan.md#when-a-node-is-back. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_node_pods: Option<bool>,
    /// How long external load balancers get to remove a node before its maintenance, and to add it again afterwards. This field needs
    /// waitFor. See docs/reference/drainplan.md#autoscalers-and-load-balancers. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub leave_load_balancers: Option<PlanDuration>,
    /// What to do with the node after its drain and maintenance. This field is required with waitFor: Nothing. Otherwise the
    /// default is Uncordon.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub then: Option<Then>,
    /// Whether a forecast has removed `jobs.maintenance` from its copy of the plan, and does the work of that Job itself.
    #[doc(hidden)]
    #[serde(skip)]
    pub has_simulated_job: bool,
}

impl AfterDrain {
    const VERSION_NEEDS_UPGRADE: &str =
        "afterDrain.kubeletVersion is the end of an upgrade: set afterDrain.waitFor: Upgrade";
    const NO_VERSION: &str =
        "afterDrain.kubeletVersion must be a whole version: write it like v1.35.2 or v1.35.2+k3s1";
    const REBOOT_NEEDS_WAIT: &str = "afterDrain.reboot applies to a reboot: set afterDrain.waitFor: Reboot";

    /// Returns why the schema would refuse `reboot` or `kubeletVersion`.
    #[must_use]
    pub fn problem(&self) -> Option<&'static str> {
        let lacks_wait = self.reboot.is_some() && self.wait_for != Some(WaitFor::Reboot);
        self.version_problem().or(lacks_wait.then_some(Self::REBOOT_NEEDS_WAIT))
    }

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
    /// A node is done when it is empty.
    #[default]
    Nothing,
    /// Wait until somebody annotates the node with drainplan.dev/release=PLAN, where PLAN is the name of the plan.
    Release,
    /// Wait until the node has a new boot ID and is Ready.
    Reboot,
    /// Wait until the node is Ready with afterDrain.kubeletVersion. Without that field, any change of the version counts.
    Upgrade,
    /// Wait until the Node object is deleted.
    Deletion,
    /// Let Karpenter replace each drifted node in its turn. The plan evicts no pod itself. See docs/guides/karpenter.md.
    Replacement,
}

impl WaitFor {
    /// Whether it is a reboot or an upgrade. Both end the programs on the node.
    #[must_use]
    pub fn restarts(self) -> bool {
        matches!(self, Self::Reboot | Self::Upgrade)
    }
}

/// How nodes are emptied. Code asks for the property that it depends on.
#[derive(Debug, Clone, Copy)]
pub struct Method {
    /// The plan evicts the pods. Otherwise it only says when another program may.
    pub evicts: bool,
    /// A new node is ready for the pods before they are evicted.
    pub adds_nodes_first: bool,
    /// The NodeClaims say which nodes need the plan, and the plan keeps Karpenter away from these nodes until their turn.
    pub follows_drift: bool,
}

impl Method {
    pub(super) const DRAIN: Self = Self { evicts: true, adds_nodes_first: false, follows_drift: false };
    pub(super) const KARPENTER: Self = Self { evicts: false, adds_nodes_first: true, follows_drift: true };
}

/// Which drained machines the reboot component reboots.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum Reboot {
    /// Reboot a machine only if its sentinel command says that it needs a reboot.
    IfRequired,
    /// Reboot each machine once, whether it needs a reboot or not.
    Always,
}

/// What to do with a node that is done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum Then {
    /// Leave the node cordoned.
    KeepCordoned,
    /// Uncordon the node, unless a person has cordoned it, or another plan keeps it cordoned for a fault.
    Uncordon,
}
