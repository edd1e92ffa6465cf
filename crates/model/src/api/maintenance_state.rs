//! The states of a maintenance. `docs/reference/drainplan.md#the-states-of-a-maintenance` draws them.

use serde::{Deserialize, Serialize};

/// How far the last maintenance of a node has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MaintenanceState {
    /// The node is drained, and the plan has not requested the work yet.
    Empty,
    /// A label or a Job has requested the work. The plan waits until it is done, and the node is Ready.
    Requested,
    /// The work is done, and the node is Ready. The plan waits for the node's own pods, and for its last Job.
    Returning,
    /// No plan waits for the node any more, but it still has its reservation. That takes one patch, unless a Job still runs, or the
    /// requested reboot or upgrade may still come.
    Releasing,
    /// The node is in service and healthy. A problem would still count as a result of the work.
    Watched,
    /// The node is in service, and worse than before the work. Routine work on other nodes waits.
    Unhealthy,
    /// The node is cordoned, because its plan has given it up without a result.
    Unfinished,
    /// The node is cordoned, because the work has failed or has broken it.
    Failed,
    /// The failed node is healthy again, and still cordoned.
    Recovering,
    /// The failed node is in service again. Its failure ends when it has stayed healthy.
    OnTrial,
    /// The failed node is in service with its earlier kernel or kubelet, or after a boot by hand. That says nothing about the update, so the failure lasts.
    RolledBack,
    /// It is the turn of a node that Karpenter replaces. The node is cordoned, and no plan keeps Karpenter away from it.
    Offered,
    /// Karpenter has tainted that node. No plan can stop the replacement any more.
    Leaving,
    /// Nothing is left to do or to observe.
    #[default]
    Over,
}

impl MaintenanceState {
    /// Whether the maintenance has a failure that nothing has ended yet.
    #[must_use]
    pub fn is_failure(self) -> bool {
        matches!(self, Self::Failed | Self::Recovering | Self::OnTrial | Self::RolledBack)
    }
}
