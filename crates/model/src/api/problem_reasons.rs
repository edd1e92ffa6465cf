//! The reasons in `status.problems`.

use super::reasons::{ImpactKind, NodeReason, Reason, StallReason, WarningReason, reasons};
use super::{NodeStage, condition};

reasons! {
    /// The reason of a problem that is no wait, stall, warning or impact.
    ProblemReason {
        /// A pod crashes after the reboot of its node, or a node has become unhealthy in its observation period. If that lasts, it becomes
        /// the error `WatchedNodeUnhealthy`, and goes to the chat. See docs/reference/drainplan.md#the-observation-period.
        NodeUnhealthy,
        /// A standing plan keeps nodes cordoned, as its spec says.
        KeptOut,
        /// Nodes stay cordoned, because their requested maintenance has no result.
        LeftCordoned,
        /// kured has cordoned nodes, and no longer runs.
        CordonedByKured,
        /// The run has evicted pods that run to completion, such as those of a Job, before they had finished. The warning stays
        /// until the next run.
        WorkCutOff,
        /// At the end of the run, all replicas of a workload were on one node. In a repeating plan, the warning ends when they have
        /// spread.
        ReplicasShareNode,
        /// Several workloads would block the next run, and `pods.surge` would get them through. See docs/reference/moves.md.
        MovesWouldHelp,
        /// The plan is suspended.
        Suspended,
        /// The plan is being deleted, and waits for its nodes or Jobs.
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
            .chain([
                condition::NOTHING_NEEDED,
                condition::AWAITING_DRIFT,
                condition::NODES_HELD,
                condition::AWAITING_RETRY,
            ])
    }
}
