//! The reasons in `status.problems`.

use super::reasons::{ImpactKind, NodeReason, Reason, StallReason, WarningReason, reasons};
use super::{NodeStage, condition};

reasons! {
    /// The reason of a problem that is no wait, stall, warning or impact.
    ProblemReason {
        /// A node is unhealthy after its maintenance. If that lasts, the reason becomes `WatchedNodeUnhealthy`.
        NodeUnhealthy,
        /// A standing plan keeps nodes cordoned, as its spec says.
        KeptOut,
        /// Nodes stay cordoned, because their requested maintenance has no result.
        LeftCordoned,
        /// kured has cordoned nodes, and no longer runs.
        CordonedByKured,
        /// The run has evicted pods that had not finished their work.
        WorkCutOff,
        /// Since the run, all replicas of a workload are on one node.
        ReplicasShareNode,
        /// The plan is paused.
        Suspended,
        /// The plan is being deleted, and waits for nodes or Jobs.
        Deleting,
    }
}

impl ProblemReason {
    /// Returns every reason that this version gives a problem of a status.
    pub fn of_all_kinds() -> impl Iterator<Item = &'static str> {
        let own = Self::ALL.iter().map(|it| it.as_str());
        own.chain(Reason::ALL.iter().map(|it| it.as_str()))
            .chain(NodeReason::ALL.iter().map(|it| it.as_str()))
            .chain(NodeStage::ALL.iter().map(|it| it.as_str()))
            .chain(StallReason::ALL.iter().map(|it| it.as_str()))
            .chain(WarningReason::ALL.iter().map(|it| it.as_str()))
            .chain(ImpactKind::ALL.iter().map(|it| it.as_str()))
            .chain([condition::NOTHING_NEEDED, condition::NODES_HELD, condition::AWAITING_RETRY])
    }
}
