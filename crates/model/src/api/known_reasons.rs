//! The reasons of a status as values. A status has them as text, because a newer controller may write others. This file parses that text,
//! so that all other code matches on enums.

use super::{
    DrainPlanStatus, ImpactKind, NodeReason, NodeStage, NodeStatus, PlanWarning, Problem, Reason,
    StallReason, StopEnd, StoppingNode, WaitingFor, WaitingPod, WarningReason,
};

impl DrainPlanStatus {
    /// Returns why the plan cannot go on. A run that has failed is `Stalled` too, but has no such reason.
    #[must_use]
    pub fn stall(&self) -> Option<StallReason> {
        StallReason::parse(self.stalled_reason()?)
    }
}

impl NodeStatus {
    /// Returns `reason`, unless only a newer controller knows it.
    #[must_use]
    pub fn known_reason(&self) -> Option<NodeReason> {
        NodeReason::parse(self.reason.as_deref()?)
    }

    /// Returns `stage`, unless only a newer controller knows it.
    #[must_use]
    pub fn known_stage(&self) -> Option<NodeStage> {
        NodeStage::parse(self.stage.as_deref()?)
    }

    /// Whether the node has this reason.
    #[must_use]
    pub fn has(&self, reason: NodeReason) -> bool {
        self.reason.as_deref() == Some(reason.as_str())
    }
}

impl WaitingPod {
    /// Returns `reason`, unless only a newer controller knows it.
    #[must_use]
    pub fn known_reason(&self) -> Option<Reason> {
        Reason::parse(&self.reason)
    }
}

impl WaitingFor {
    /// Returns `reason`, unless only a newer controller knows it.
    #[must_use]
    pub fn known_reason(&self) -> Option<NodeReason> {
        NodeReason::parse(&self.reason)
    }
}

impl PlanWarning {
    /// Returns `reason`, unless only a newer controller knows it.
    #[must_use]
    pub fn known_reason(&self) -> Option<WarningReason> {
        WarningReason::parse(&self.reason)
    }

    /// Whether it is about the next run.
    #[must_use]
    pub fn is_of_rehearsal(&self) -> bool {
        self.known_reason().is_some_and(WarningReason::is_of_rehearsal)
    }

    /// Whether it names a node that the plan waits for, or cannot take.
    #[must_use]
    pub fn holds_plan(&self) -> bool {
        matches!(
            self.known_reason(),
            Some(WarningReason::WatchedNodeUnhealthy | WarningReason::RecordUnreadable)
        )
    }

    /// Whether it says that the next run will not do its work, unless somebody changes something.
    #[must_use]
    pub fn foresees_failure(&self) -> bool {
        let reason = self.known_reason();
        self.is_of_rehearsal()
            && !matches!(
                reason,
                Some(
                    WarningReason::RebootUnknown
                        | WarningReason::UnknownTopologyKey
                        | WarningReason::QuotasUnread
                )
            )
    }
}

impl StoppingNode {
    /// Returns `endsBy`, unless only a newer controller knows it.
    #[must_use]
    pub fn end(&self) -> Option<StopEnd> {
        StopEnd::parse(&self.ends_by)
    }
}

impl Problem {
    /// Returns the reason, if the problem is that pods wait.
    #[must_use]
    pub fn pod_reason(&self) -> Option<Reason> {
        Reason::parse(&self.reason)
    }

    /// Returns the reason, if it is that of a warning.
    #[must_use]
    pub fn warning_reason(&self) -> Option<WarningReason> {
        WarningReason::parse(&self.reason)
    }

    /// Returns the reason, if the problem is a part of the impact.
    #[must_use]
    pub fn impact_kind(&self) -> Option<ImpactKind> {
        ImpactKind::parse(&self.reason)
    }
}
