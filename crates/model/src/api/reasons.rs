//! Reasons: why a pod waits, why a node is in its phase, what is wrong with a budget.
//!
//! The names are part of the API. A newer controller may have more of them.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Whether waiting helps.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
pub enum Outlook {
    /// Yes: the pod can be evicted after some time, and nobody has to do anything.
    WillClear,
    /// Perhaps: something has to recover first.
    MayClear,
    /// No: somebody has to change something.
    NeverClears,
}

/// What a remedy asks for first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum RemedyKind {
    /// Nothing has to change.
    Wait,
    /// A PodDisruptionBudget has to change.
    EditBudget,
    /// The spec of the plan has to change.
    EditPlan,
    /// Something else has to be checked or repaired.
    Other,
}

macro_rules! reasons {
    ($(#[$doc:meta])* $name:ident { $($(#[$variant_doc:meta])* $variant:ident,)* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name { $($(#[$variant_doc])* $variant,)* }

        impl $name {
            /// All values, in order of precedence.
            pub const ALL: &[Self] = &[$(Self::$variant,)*];

            /// Returns the value with this name; `None` for one that only a newer controller knows.
            #[must_use]
            pub fn parse(text: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|reason| reason.as_str() == text)
            }

            /// Returns the name, as users read it.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => stringify!($variant),)* }
            }
        }

        impl AsRef<str> for $name {
            fn as_ref(&self) -> &str {
                self.as_str()
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.as_str())
            }
        }
    };
}
pub(super) use reasons;

reasons! {
    /// Why a pod waits. If several reasons apply, the first one in this order is reported.
    Reason {
        /// The namespace is being deleted, and the API server refuses evictions in it (403).
        NamespaceTerminating,
        /// An annotation asks not to evict the pod, and the plan honors it.
        Protected,
        /// The pod has no controller, and the plan does not evict such pods.
        Unmanaged,
        /// The pod has emptyDir volumes, and the plan does not evict such pods.
        LocalData,
        /// A rule of the plan, or a label of the pod, waits for the pod to finish.
        AwaitingCompletion,
        /// Other pods leave the node first: those with a lower order, or those that an operator moves.
        AwaitingOrder,
        /// The controller has no permission to evict the pod.
        Forbidden,
        /// The budget never allows an eviction, and the plan moves the pod with an extra replica.
        AwaitingSurge,
        /// Several budgets select the pod, and the API server refuses its eviction (500).
        MultipleBudgets,
        /// The budget never allows an eviction, and an operator moves the pod when it notices the drain.
        AwaitingOperator,
        /// The disruption controller cannot compute the budget.
        BudgetSyncFailed,
        /// The budget can never allow an eviction, even when all pods are healthy.
        BudgetNeverAllows,
        /// No pod of the budget has a controller that wants pods, so the budget expects none and allows no eviction.
        BudgetCountsNone,
        /// The pod would be created again on the same node, or find no other node.
        ReturnsToNode,
        /// The owner wants fewer pods than there are, and will delete some.
        OwnerScalingDown,
        /// The disruption controller has not updated the budget's status for 30 s.
        BudgetStale,
        /// The budget allows an eviction only because an owner has lost all its pods and no longer counts.
        BudgetShrunk,
        /// An owner has fewer pods than it wants, and creates none.
        ReplacementMissing,
        /// The scheduler finds no node for a replacement.
        ReplacementPending,
        /// Pods of the budget are not Ready, although they were created more than 10 minutes ago.
        BudgetUnhealthy,
        /// The budget allows no eviction now, because pods are being replaced or are starting.
        BudgetExhausted,
        /// The API server refused the eviction because of the budget's status (403, cause DisruptionBudget).
        BudgetRefused,
        /// No budget holds the pod, and the plan waits until the replacement for another pod of its owner is Ready.
        AwaitingReplacement,
        /// The pod has ended, and finalizers keep its object.
        FinalizerHolds,
        /// The pod was deleted, and no kubelet confirms that its containers have ended.
        KubeletUnreachable,
        /// The pod is terminating, within its grace period.
        Terminating,
        /// The pod is terminating, and its grace period ended more than 30 s ago.
        TerminatingOverdue,
        /// An admission webhook or policy denied the eviction.
        AdmissionDenied,
        /// An admission webhook did not respond.
        AdmissionUnavailable,
        /// The API server has too many requests.
        ApiThrottled,
        /// The API server refused the eviction for another reason, which the message quotes.
        ServerError,
    }
}

impl Reason {
    /// Whether the pod has been deleted, and its object still exists.
    #[must_use]
    pub fn is_terminating(self) -> bool {
        matches!(
            self,
            Self::FinalizerHolds | Self::KubeletUnreachable | Self::Terminating | Self::TerminatingOverdue
        )
    }

    /// Whether the plan, the pod's spec or a wrong budget keeps the pod on its node, whatever becomes of the budget's other pods.
    #[must_use]
    pub fn keeps_pod(self) -> bool {
        self <= Self::ReturnsToNode
    }

    /// Whether the pod waits because of a budget.
    #[must_use]
    pub fn is_about_budgets(self) -> bool {
        matches!(
            self,
            Self::AwaitingSurge
                | Self::MultipleBudgets
                | Self::AwaitingOperator
                | Self::BudgetSyncFailed
                | Self::BudgetNeverAllows
                | Self::BudgetCountsNone
                | Self::OwnerScalingDown
                | Self::BudgetStale
                | Self::BudgetShrunk
                | Self::ReplacementMissing
                | Self::ReplacementPending
                | Self::BudgetUnhealthy
                | Self::BudgetExhausted
                | Self::BudgetRefused
        )
    }
}

reasons! {
    /// Why a node is in its phase.
    NodeReason {
        /// The plan only checks its nodes, and this one could be drained.
        PreflightOnly,
        /// No window is open.
        AwaitingWindow,
        /// The rest of the window is shorter than timeouts.node.
        WindowTooShort,
        /// More nodes are unhealthy than pace.maxUnhealthyNodes allows.
        AwaitingHealth,
        /// Owners of evicted pods have fewer available pods than before.
        AwaitingReplacements,
        /// Pods of the node would find no room before the nodes in progress are back.
        AwaitingCapacity,
        /// The previous node has been done for less than pace.soak.
        AwaitingSoak,
        /// A check does not pass, or has not passed for long enough.
        AwaitingCheck,
        /// Another plan with the same check has a node in progress, or has waited longer.
        AwaitingOtherPlan,
        /// A Job for this node or for an earlier one has not ended.
        AwaitingJob,
        /// The canaries have not stayed well for pace.canary.soak yet.
        AwaitingCanary,
        /// In an upgrade the control-plane nodes go first.
        AwaitingControlPlane,
        /// A control-plane node waits until the other ones have shown that they are alive.
        AwaitingMembers,
        /// The clocks of the controller and of the API server are minutes apart.
        ClockSkew,
        /// A budget over DaemonSet pods would have too few Ready pods without this node.
        AwaitingDaemonSet,
        /// The condition, taint or label of the node has not held for as long as nodes.when asks.
        AwaitingSignal,
        /// The node is not Ready, so nobody can reboot or upgrade it.
        NodeNotReady,
        /// A pod on the node can never be evicted, its operator did not move it in time, or a Job of the plan cannot run there.
        Blocked,
        /// The node is not started, because it needs an operator that has not reacted on two other nodes.
        NotTried,
        /// Another plan works on the node, or another tool is removing it.
        ClaimedByOther,
        /// Somebody else has cordoned the node, and nodes.whenCordoned is Skip.
        CordonedByOther,
        /// As many nodes are in progress as the plan, or the controller, allows.
        AwaitingSlot,
        /// Nodes with another value of pace.topologyKey are finished first.
        AwaitingDomain,
        /// Another control-plane node is unhealthy, in progress or missing, or there is no other.
        ControlPlaneAtRisk,
        /// The API server refuses to cordon the node.
        CordonRefused,
        /// All pods have left the node, and volumes are still attached to it.
        VolumesAttached,
        /// All pods have left the node, and the replacement of one may still be scheduled to it.
        PodsMayReturn,
        /// Pods have arrived on the cordoned node since it was empty.
        PodsArrived,
        /// The empty node waits until load balancers have dropped it.
        LeavingLoadBalancers,
        /// The node is Ready after its maintenance, and its DaemonSet pods, static pods or devices are not.
        AwaitingNodePods,
        /// The node still has its signal after a reboot or another maintenance.
        AwaitingRecovery,
        /// The node has reached its deadline, and the pods that are left are being deleted.
        DeletingPods,
        /// The kubelet had afterDrain.kubeletVersion already, or a newer version. Or a retry has found the node healthy, with nothing to do.
        UpToDate,
        /// The condition or taint of the node has come back after its repair, so the node was drained and stays cordoned.
        SignalReturned,
        /// The node was deleted.
        NodeGone,
        /// Somebody uncordoned the node while it was being drained, or before its maintenance had begun.
        UncordonedByHand,
        /// The node was not empty at its deadline.
        TimedOut,
        /// The maintenance of the node had not ended at its deadline.
        MaintenanceTimedOut,
        /// The Job before the drain has failed. The node was not cordoned.
        JobFailed,
        /// The Job for the maintenance, or the one after it, has failed.
        MaintenanceJobFailed,
        /// The canary had not stayed well for pace.canary.soak at its deadline.
        CanaryFailed,
        /// The plan ended before the node was started.
        PlanEnded,
        /// Another node is unhealthy after its maintenance, or has failed.
        AwaitingEarlierNode,
        /// The reboot component has declined the order, because the machine needs no reboot.
        RebootDeclined,
        /// The node was back, and then unhealthy for timeouts.maintenance. Or it was unhealthy, and booted again without a request.
        FailedAfterReturn,
        /// The plan has withdrawn its request, because a lock held the reboot or no container of the Job started.
        MaintenanceNotBegun,
    }
}

impl NodeReason {
    /// Whether a node with this reason ends its plan. The same maintenance might break the next node.
    #[must_use]
    pub fn is_failed_maintenance(self) -> bool {
        matches!(
            self,
            Self::MaintenanceTimedOut
                | Self::MaintenanceJobFailed
                | Self::CanaryFailed
                | Self::FailedAfterReturn
        )
    }

    /// Whether the plan leaves a node with this reason alone, as its spec says.
    #[must_use]
    pub fn needs_no_drain(self) -> bool {
        matches!(self, Self::UpToDate | Self::CordonedByOther)
    }

    /// Whether a preflight fails if a node has this reason. All reasons are named, so that the compiler asks about a new one.
    #[must_use]
    #[allow(clippy::enum_glob_use, reason = "the arms name all reasons")]
    pub fn fails_preflight(self) -> bool {
        use NodeReason::*;
        match self {
            Blocked | ControlPlaneAtRisk | NodeNotReady | AwaitingDaemonSet | AwaitingControlPlane => true,
            PreflightOnly | AwaitingWindow | WindowTooShort | AwaitingHealth | AwaitingReplacements
            | AwaitingCapacity | AwaitingSoak | AwaitingCheck | AwaitingJob | AwaitingCanary
            | AwaitingRecovery | AwaitingOtherPlan | CordonedByOther | UpToDate | ClaimedByOther
            | AwaitingSlot | AwaitingDomain | CordonRefused | VolumesAttached | PodsMayReturn
            | PodsArrived | LeavingLoadBalancers | AwaitingNodePods | DeletingPods | NodeGone
            | UncordonedByHand | TimedOut | MaintenanceTimedOut | JobFailed | MaintenanceJobFailed
            | CanaryFailed | AwaitingSignal | SignalReturned | PlanEnded | AwaitingEarlierNode
            | RebootDeclined | FailedAfterReturn | AwaitingMembers | ClockSkew | MaintenanceNotBegun
            | NotTried => false,
        }
    }
}

reasons! {
    /// Why a plan can do nothing at all: the reason of its condition `Stalled`, unless it has failed.
    StallReason {
        /// The spec makes no sense.
        InvalidSpec,
        /// The spec names nodes that do not exist.
        NodesMissing,
        /// The plan selects no node.
        NoNodes,
        /// The plan selects more nodes than a status can hold.
        TooManyNodes,
        /// No node is in progress, and all others have pods that cannot be evicted.
        AllBlocked,
        /// The maintenance of a node has failed.
        NodeNotBack,
        /// More nodes have a condition or a taint of nodes.when than nodes.maxSignalled allows.
        TooManySignals,
    }
}

reasons! {
    /// A risk that a plan takes in order to go on.
    WarningReason {
        /// Workers are upgraded before a control-plane node.
        VersionSkew,
        /// A budget over DaemonSet pods could never allow one node, and the plan takes one.
        DaemonSetBudgetExceeded,
        /// The eviction of a pod ends its Job for good.
        JobFails,
        /// With `pods.surge: Singletons`, the only pod of a Deployment is evicted, because an extra replica does not help.
        SingletonEvicted,
        /// `kubectl drainplan drain` leaves a pod on its node that has come back.
        PodCameBack,
        /// More nodes are in progress than the cluster can spare, and `pace.awaitCapacity` is not set.
        CapacityExceeded,
        /// A pod needs something that drainplan cannot count, such as resource claims, so its replacement may find no node.
        CapacityUnknown,
        /// The plan takes a node that an earlier plan has left cordoned after a failed maintenance.
        WasLeftCordoned,
        /// The plan takes a node that another plan or `kubectl drainplan drain` keeps cordoned.
        WasKeptCordoned,
        /// A node has rebooted more than once in one maintenance.
        RebootedAgain,
        /// A schedule restricts the day of month and the day of week, so its window opens when either matches.
        ScheduleMatchesEitherDay,
        /// `pace.maxConcurrentNodes` is more than a plan can have in progress.
        ConcurrencyLimited,
        /// The nodes of an upgrade have different versions, and the plan has no `afterDrain.kubeletVersion`.
        VersionsDiffer,
        /// Nodes have a newer version than `afterDrain.kubeletVersion`.
        NewerVersion,
        /// Nodes that match the selector have joined since the start of the run.
        NodesAddedLater,
        /// The plan maintains a node for the third time within 24 hours.
        MaintainedAgain,
        /// A template reaches its host, and does not say whether its Job runs on the drained node.
        JobRunsElsewhere,
        /// The plan maintains a node that somebody else has cordoned.
        CordonedByOther,
        /// A canary was deleted before it had passed.
        CanaryLost,
        /// The condition or taint of a node has come back after its repair.
        SignalReturned,
        /// A node has its label or its old version after its maintenance.
        NeedRemains,
        /// New nodes need the plan run after run, probably because of their image.
        NewNodesNeedPlan,
        /// `nodes.maxSignalled` can never be exceeded.
        NoSignalLimit,
        /// The run would end much sooner with `pace.order: Fastest`. This is a hint, and its event has the type Normal.
        FasterOrder,
        /// Nodes would be blocked if the waiting plan ran now.
        NodesWouldBlock,
        /// The plan relies on the reboot component, which does not work on some of its nodes.
        NoRebootAgent,
        /// The plan waits for a label with the prefix of drainplan that drainplan does not set.
        UnknownLabel,
        /// Nothing is known that would reboot the nodes. A tool of the user may do so.
        RebootUnknown,
        /// A volume is attached to a node although no pod uses it, so the plan does not wait until it is detached.
        UnusedAttachment,
        /// The window is too short to take a node out of its load balancers before their pods are evicted.
        NoTimeForLoadBalancers,
        /// A node has been unhealthy for two minutes after its boot, or for a minute during the watch after its maintenance.
        WatchedNodeUnhealthy,
        /// The plan goes on although the maintenance of a node has failed.
        FailurePassedOver,
        /// The record on a selected node is unreadable or too long.
        RecordUnreadable,
        /// A check of a waiting plan finds no object, may not read its objects, or has failed for ten minutes.
        CheckCannotPass,
        /// No selected node has the label in `pace.topologyKey`.
        UnknownTopologyKey,
        /// An empty node starts again, because a wait has left too little time for its maintenance.
        StartedAgain,
        /// A node was deleted while it was unhealthy after its maintenance.
        NodeLost,
        /// A workload has fewer Ready pods than before, ten minutes after the plan has finished its last node.
        WorkloadNotBack,
        /// kured runs on nodes that the plan reboots. A repeating plan starts no node meanwhile.
        KuredRuns,
        /// All nodes of a waiting plan have a newer version than `afterDrain.kubeletVersion`.
        VersionTooOld,
    }
}

reasons! {
    /// What usually ends the stop of a plan.
    StopEnd {
        /// The node stays healthy for ten minutes.
        Recovery,
        /// A person retries or uncordons the node.
        Retry,
        /// A person runs `kubectl drainplan resume --accept`.
        Acceptance,
    }
}

reasons! {
    /// What a run costs even if it succeeds.
    ImpactKind {
        /// A workload has no Ready pod for a while.
        WorkloadDown,
        /// A pod that runs to completion is evicted.
        WorkLost,
        /// Nodes reboot while a load balancer sends requests to them.
        LoadBalancerTarget,
        /// The nodes hold the data of a known system, such as Longhorn, and the plan has no check for it.
        CheckMissing,
        /// Members of a checked system can share a node, and the check runs only between nodes.
        MembersShareNode,
        /// Pods find room only on a node that an autoscaler adds.
        NeedsNewNodes,
        /// A replacement with a higher priority finds room only by preempting other pods, whatever their PDBs say.
        PodsPreempted,
        /// A StatefulSet does not create its evicted pods again, because an earlier pod is not Ready.
        PodsNotRecreated,
    }
}

impl WarningReason {
    /// Whether the warning is about the spec or the present, and not about a risk that one run has taken.
    #[doc(hidden)]
    #[must_use]
    pub fn outlasts_run(self) -> bool {
        matches!(self, Self::NewNodesNeedPlan | Self::MaintainedAgain) || self.is_of_present()
    }

    /// Whether each decision derives the warning anew, so that it ends with its cause.
    #[doc(hidden)]
    #[must_use]
    pub fn is_of_present(self) -> bool {
        matches!(
            self,
            Self::ScheduleMatchesEitherDay
                | Self::ConcurrencyLimited
                | Self::JobRunsElsewhere
                | Self::NeedRemains
                | Self::NoSignalLimit
                | Self::FailurePassedOver
                | Self::NodeLost
                | Self::KuredRuns
                | Self::VersionTooOld
                | Self::WatchedNodeUnhealthy
                | Self::RecordUnreadable
                | Self::WorkloadNotBack
        )
    }

    /// Whether the rehearsal of a waiting plan gives this warning.
    #[must_use]
    pub fn is_of_rehearsal(self) -> bool {
        matches!(
            self,
            Self::NodesWouldBlock
                | Self::NoRebootAgent
                | Self::UnknownLabel
                | Self::RebootUnknown
                | Self::CheckCannotPass
                | Self::UnknownTopologyKey
        )
    }
}

reasons! {
    /// What is wrong with a budget.
    Finding {
        /// The budget can never allow an eviction, even when all pods are healthy.
        NeverAllows,
        /// The disruption controller cannot compute the budget.
        SyncFailed,
        /// Another budget selects some of the same pods.
        Overlaps,
        /// The budget selects no pod.
        SelectsNothing,
        /// None of its pods has a controller that wants pods, so the budget expects none and allows no eviction.
        CountsNone,
        /// The budget's unhealthyPodEvictionPolicy does not allow evicting pods that are not Ready.
        BlocksUnhealthy,
        /// The disruption controller has not updated the budget's status for 30 s.
        Stale,
        /// The budget selects pods of Jobs, which end by themselves and have no scale.
        SelectsJobs,
    }
}

impl Finding {
    /// Whether the problem keeps pods from being evicted.
    #[must_use]
    pub fn blocks_drains(self) -> bool {
        !matches!(self, Self::SelectsNothing | Self::SelectsJobs)
    }
}
