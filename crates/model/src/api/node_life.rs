//! The life of a node in a plan: what it waits for before its start, its phases, and the stages within them.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::lenient;
use super::reasons::reasons;

/// Why the next node does not start.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct WaitingFor {
    /// The cause, as one word, such as AwaitingSoak. docs/reference/drainplan.md#gates explains the causes.
    #[schemars(regex(pattern = "^[A-Z][A-Za-z]{0,63}$"))]
    pub reason: String,
    /// The cause, as a sentence.
    pub message: String,
    /// When the wait ends if nothing goes wrong. The field is absent if the time is not known.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// The pending nodes fail at this time, unless a node can start earlier (timeouts.idle). The field appears when the plan has
    /// been idle for 30 s.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub fails_at: Option<Time>,
}

/// Phase of a node.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
pub enum NodePhase {
    /// The node has not been started.
    #[default]
    Pending,
    /// The plan cordons the node and evicts its pods.
    Draining,
    /// The node is empty, and the plan waits for its maintenance.
    #[serde(alias = "HandedOff")]
    Maintenance,
    /// The node was drained, and its maintenance has ended. A node that already had afterDrain.kubeletVersion is Done without a
    /// drain.
    Done,
    /// The drain or the maintenance has failed, or the node broke afterwards. The reason says why.
    Failed,
    /// The node was deleted before it was done, or somebody else has cordoned it (nodes.whenCordoned: Skip).
    Skipped,
}

impl NodePhase {
    /// Returns the phases that may follow this one in a run. `docs/reference/drainplan.md#phases` draws them.
    #[must_use]
    pub fn successors(self) -> &'static [Self] {
        match self {
            Self::Pending => &[Self::Draining, Self::Done, Self::Failed, Self::Skipped],
            Self::Draining => &[Self::Pending, Self::Maintenance, Self::Done, Self::Failed, Self::Skipped],
            Self::Maintenance => &[Self::Pending, Self::Done, Self::Failed, Self::Skipped],
            // A canary breaks, a pod moves to the drained node, or a Job fails that has outlasted its node.
            Self::Done | Self::Skipped => &[Self::Failed],
            Self::Failed => &[],
        }
    }

    /// Whether the plan works on the node, or waits for its maintenance.
    #[must_use]
    pub fn is_in_progress(self) -> bool {
        matches!(self, Self::Draining | Self::Maintenance)
    }

    /// Whether the plan is finished with the node.
    #[must_use]
    pub fn has_ended(self) -> bool {
        matches!(self, Self::Done | Self::Failed | Self::Skipped)
    }
}

reasons! {
    /// The step that a node in progress has reached. Each decision derives it anew.
    NodeStage {
        /// The plan waits for the Job `jobs.beforeDrain`. The node is not cordoned yet.
        BeforeDrainJob,
        /// The plan asks the API server to cordon the node.
        Cordoning,
        /// The plan evicts the pods. `status.nodes[].waiting` says why pods are still there.
        Evicting,
        /// The plan has deleted the pods at the deadline (`onNodeTimeout: DeletePods`), and waits until they are gone.
        Deleting,
        /// The plan waits until the volumes are detached.
        Detaching,
        /// Some evicted pods tolerate the cordon. The plan waits until their replacements have another node.
        AwaitingReturns,
        /// The node is cordoned, and Karpenter may replace it. See docs/guides/karpenter.md.
        AwaitingKarpenter,
        /// Karpenter has tainted the node. It starts a new node if the pods need one, evicts them, and deletes the old node.
        Replacing,
        /// The node is empty, but a gate delays the maintenance. For example, another control-plane node has failed.
        Empty,
        /// The plan waits until the time in `afterDrain.leaveLoadBalancers` has passed.
        LeavingLoadBalancers,
        /// The plan waits for the Job `jobs.maintenance`.
        MaintenanceJob,
        /// The plan waits until the node has a new boot ID.
        AwaitingReboot,
        /// The plan waits until the kubelet has `afterDrain.kubeletVersion`. Without that field, any change of the version counts.
        AwaitingUpgrade,
        /// The plan waits for the annotation `drainplan.dev/release`.
        AwaitingRelease,
        /// The plan waits until somebody deletes the Node object.
        AwaitingDeletion,
        /// The Node object is gone. The plan waits until the machine registers again.
        AwaitingRegistration,
        /// The work on the node is finished. The plan waits until the node is Ready.
        AwaitingReady,
        /// The plan waits until the node's DaemonSet pods and static pods are Ready, and it has its devices, CPUs and memory.
        AwaitingNodePods,
        /// The plan waits for the Job `jobs.afterReturn`.
        AfterReturnJob,
        /// The node is back, and still has a condition or a taint of `nodes.when`. See
        /// docs/reference/drainplan.md#no-node-is-repaired-in-a-loop.
        AwaitingRecovery,
    }
}
