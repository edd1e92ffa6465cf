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
    /// The cause, as one word, such as AwaitingSoak. docs/how-a-plan-works.md explains the causes.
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
    /// The node is cordoned and its pods are being evicted.
    Draining,
    /// The node is empty, and the plan waits for its maintenance.
    #[serde(alias = "HandedOff")]
    Maintenance,
    /// The node was drained, and its maintenance has ended. A node that already had afterDrain.kubeletVersion is Done without a
    /// drain.
    Done,
    /// The node was not drained, or its maintenance did not end in time. The reason says why.
    Failed,
    /// The node was deleted before it was done, or somebody else has cordoned it (nodes.whenCordoned: Skip).
    Skipped,
}

impl NodePhase {
    /// Returns the phases that may follow this one in a run. `docs/how-a-plan-works.md` draws them.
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
        /// The Job `jobs.beforeDrain` runs. The node is not cordoned yet.
        BeforeDrainJob,
        /// The plan claims and cordons the node.
        Cordoning,
        /// The pods leave the node.
        Evicting,
        /// The deadline has passed, and the plan deletes the pods that are left.
        Deleting,
        /// The pods are gone, and volumes are still attached.
        Detaching,
        /// The pods are gone, and the replacement of one may still be scheduled to the node.
        AwaitingReturns,
        /// The node is empty, and a gate holds its maintenance.
        Empty,
        /// Load balancers get their time to drop the node.
        LeavingLoadBalancers,
        /// The Job `jobs.maintenance` runs.
        MaintenanceJob,
        /// The plan waits for a new boot ID.
        AwaitingReboot,
        /// The plan waits for another version of the kubelet.
        AwaitingUpgrade,
        /// The plan waits for the annotation that releases the node.
        AwaitingRelease,
        /// The plan waits until the Node object is deleted.
        AwaitingDeletion,
        /// The Node object is gone, and the machine may register again.
        AwaitingRegistration,
        /// The work is done, and the node is not Ready.
        AwaitingReady,
        /// The node is Ready, and its DaemonSet pods, static pods or devices are not.
        AwaitingNodePods,
        /// The Job `jobs.afterReturn` runs.
        AfterReturnJob,
        /// The node is back, and still has a condition or a taint of `nodes.when`.
        AwaitingRecovery,
    }
}
