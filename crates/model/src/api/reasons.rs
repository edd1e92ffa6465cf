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

/// Declares an enum of reasons. The comment of each value is its entry in the manual, which `make generate` writes.
macro_rules! reasons {
    ($(#[$doc:meta])* $name:ident { $($(#[doc = $meaning:literal])+ $variant:ident,)* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name { $($(#[doc = $meaning])+ $variant,)* }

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

            /// Returns the comment of the value.
            #[doc(hidden)]
            #[must_use]
            pub const fn meaning(self) -> &'static str {
                match self { $(Self::$variant => concat!($($meaning),+),)* }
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
        /// The pod has data on its node, in an emptyDir, hostPath or local volume, and the plan may not give that data up.
        LocalData,
        /// The plan waits for the pod to finish, because of a rule, a label of the pod, or a Job without a retry.
        AwaitingCompletion,
        /// Other pods leave the node first: those with a lower order, or those that an operator moves.
        AwaitingOrder,
        /// The controller has no permission to evict the pod.
        Forbidden,
        /// The pod cannot leave before its replacement has started. A plan or `unblock` moves the pod.
        AwaitingSurge,
        /// The PDB never allows an eviction, so the plan restarts the pod when the other pods of that PDB are available.
        AwaitingRestart,
        /// Several PDBs select the pod, and the API server refuses its eviction (500).
        MultipleBudgets,
        /// The PDB never allows an eviction, and an operator moves the pod when it notices the drain.
        AwaitingOperator,
        /// The disruption controller cannot compute the PDB.
        BudgetSyncFailed,
        /// The PDB can never allow an eviction, even when all pods are healthy.
        BudgetNeverAllows,
        /// No pod of the PDB has a controller that wants pods, so the PDB expects none and allows no eviction.
        BudgetCountsNone,
        /// The pod would be created again on the same node, or find no other node.
        ReturnsToNode,
        /// The owner wants fewer pods than there are, and will delete some.
        OwnerScalingDown,
        /// The disruption controller has not updated the PDB's status for 30 s.
        BudgetStale,
        /// The PDB allows an eviction only because an owner has lost all its pods and no longer counts.
        BudgetShrunk,
        /// An owner has fewer pods than it wants, and creates none.
        ReplacementMissing,
        /// The scheduler finds no node for a replacement.
        ReplacementPending,
        /// Pods of the PDB are broken. They are not Ready, and they have crashed, are older than 10 minutes, or are on a node that
        /// is not Ready.
        BudgetUnhealthy,
        /// The PDB allows no eviction now, because pods are being replaced or are starting.
        BudgetExhausted,
        /// The API server refused the eviction because of the PDB's status (403, cause DisruptionBudget).
        BudgetRefused,
        /// No PDB blocks the pod, and the plan waits until the replacement for another pod of its owner is Ready.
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
                | Self::AwaitingRestart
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
        /// The node could be drained, but the plan is only a dry run (`preflightOnly`).
        PreflightOnly,
        /// No window is open.
        AwaitingWindow,
        /// The rest of the window is shorter than timeouts.node.
        WindowTooShort,
        /// More nodes are unhealthy than pace.maxUnhealthyNodes allows.
        AwaitingHealth,
        /// Owners of evicted pods have fewer available pods than before.
        AwaitingReplacements,
        /// Pods of the node would find no free capacity before the nodes in progress are back, or none at all if the node takes no pods again.
        AwaitingCapacity,
        /// The previous node has been done for less than pace.soak.
        AwaitingSoak,
        /// A check does not pass, or has not passed for long enough.
        AwaitingCheck,
        /// Another plan goes first. See docs/reference/drainplan.md#several-plans.
        AwaitingOtherPlan,
        /// A Job for this node or for an earlier one has not ended, or its template cannot be read. See
        /// docs/guides/maintenance.md#run-jobs.
        AwaitingJob,
        /// The canaries are not back yet, or have not stayed healthy for pace.canary.soak.
        AwaitingCanary,
        /// In an upgrade the control-plane nodes go first.
        AwaitingControlPlane,
        /// The other control-plane nodes must first show that they are alive. See docs/reference/drainplan.md#control-planes.
        AwaitingMembers,
        /// The clocks of the controller and of the API server are minutes apart.
        ClockSkew,
        /// A PDB over DaemonSet pods would have too few Ready pods without this node.
        AwaitingDaemonSet,
        /// The condition, taint or label of the node has not lasted as long as nodes.when asks.
        AwaitingSignal,
        /// The node is not Ready, so nobody can reboot or upgrade it.
        NodeNotReady,
        /// A pod on the node can never be evicted, its operator did not move it in time, a Job of the plan cannot run there, or the
        /// reboot component does not work there.
        Blocked,
        /// The node is not started, because it needs an operator that has not reacted on two other nodes.
        NotTried,
        /// Another plan or its Job works on the node, or another tool is removing it.
        ClaimedByOther,
        /// Somebody else has cordoned the node, and nodes.whenCordoned is Skip.
        CordonedByOther,
        /// The node waits for its turn, usually because `pace.maxConcurrentNodes` nodes are in progress. The message names the cause. See
        /// docs/reference/drainplan.md#gates.
        AwaitingSlot,
        /// Nodes with another value of pace.topologyKey are finished first.
        AwaitingDomain,
        /// Another control-plane node is unhealthy, in progress or missing, or there is no other.
        ControlPlaneAtRisk,
        /// The API server refuses to cordon the node. The message quotes the cause, such as an admission policy or a missing RBAC
        /// right. The plan tries again every few seconds. `drain` fails the node if the server keeps denying the cordon for 3 s.
        CordonRefused,
        /// The pods are gone, but volumes are still attached to the node. See docs/reference/drainplan.md#after-the-drain.
        VolumesAttached,
        /// An evicted pod tolerates the cordon, and its replacement has no node yet. See docs/reference/drainplan.md#other-pods-that-wait.
        PodsMayReturn,
        /// New pods have arrived on the node after its drain. See docs/reference/drainplan.md#other-pods-that-wait.
        PodsArrived,
        /// The node is empty. The plan gives load balancers time to remove it (`afterDrain.leaveLoadBalancers`). See
        /// docs/reference/drainplan.md#autoscalers-and-load-balancers.
        LeavingLoadBalancers,
        /// The node is Ready after its maintenance, but not back. See docs/reference/drainplan.md#when-a-node-is-back.
        AwaitingNodePods,
        /// The node has rebooted or was maintained, and the plan waits until its fault has cleared. See
        /// docs/reference/drainplan.md#no-node-is-repaired-in-a-loop.
        AwaitingRecovery,
        /// The node has reached its deadline, and the plan deletes the remaining pods (`onNodeTimeout: DeletePods`). See
        /// docs/reference/drainplan.md#delete-the-pods-at-the-deadline.
        DeletingPods,
        /// The kubelet already had `afterDrain.kubeletVersion` or a newer version, the machine needed no reboot, or a retry has
        /// found no work. A dry run lists the node as `Pending`. See docs/guides/maintenance.md#upgrade-to-a-version.
        UpToDate,
        /// The fault of the node has come back within 24 hours of its repair. See
        /// docs/reference/drainplan.md#no-node-is-repaired-in-a-loop.
        SignalReturned,
        /// The Node object was deleted. See docs/reference/drainplan.md#the-node-object-is-deleted.
        NodeGone,
        /// Somebody has uncordoned the node. See docs/reference/drainplan.md#uncordon-one-node.
        UncordonedByHand,
        /// The node was not empty after `timeouts.node`, or when the plan reached `timeouts.plan`.
        TimedOut,
        /// After `timeouts.maintenance`, the maintenance had not happened, or the node or one of its pods was not Ready. This ends
        /// the run. See docs/guides/maintenance.md.
        MaintenanceTimedOut,
        /// The Job before the drain has failed. The node was not cordoned. See docs/guides/maintenance.md#the-three-jobs.
        JobFailed,
        /// The Job `jobs.maintenance` or `jobs.afterReturn` has failed, or the node has rebooted late. This ends the run. See
        /// docs/guides/maintenance.md#reboot-or-upgrade-the-node-in-a-job.
        MaintenanceJobFailed,
        /// The node went first as a canary, and has not stayed healthy. This ends the run. See docs/reference/drainplan.md#canaries.
        CanaryFailed,
        /// The plan ended before the node had its turn. You find this reason in the message of the condition `Ready`.
        PlanEnded,
        /// Another node is unhealthy after its maintenance, or has failed. See docs/reference/drainplan.md#after-a-failed-maintenance.
        AwaitingEarlierNode,
        /// The reboot component has declined the maintenance request, because the machine needs no reboot. Set `afterDrain.reboot: Always`.
        RebootDeclined,
        /// The node was back, and has broken in its observation period. This ends the run. See
        /// docs/reference/drainplan.md#the-observation-period.
        FailedAfterReturn,
        /// The maintenance had not begun at its deadline, for example because of a lock or a missing image. This counts as a failed drain.
        /// See docs/reference/drainplan.md#failures.
        MaintenanceNotBegun,
        /// It is the turn of the node, and it waits for Karpenter. See docs/guides/karpenter.md.
        AwaitingKarpenter,
        /// A new node is not healthy yet. See docs/reference/drainplan.md#new-nodes.
        AwaitingNewNode,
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
            | NotTried | AwaitingKarpenter | AwaitingNewNode => false,
        }
    }
}

reasons! {
    /// Why a plan can do nothing at all: the reason of its condition `Stalled`, unless it has failed.
    StallReason {
        /// The spec is invalid. The message says what to correct.
        InvalidSpec,
        /// The spec names nodes that do not exist.
        NodesMissing,
        /// The plan selects no node.
        NoNodes,
        /// The plan selects more nodes than fit into its status.
        TooManyNodes,
        /// No node is in progress, and all others have pods that cannot be evicted.
        AllBlocked,
        /// The maintenance of a node has failed. See docs/reference/drainplan.md#after-a-failed-maintenance.
        NodeNotBack,
        /// More nodes have a condition or a taint of `nodes.when` than `nodes.maxSignalled` allows. See
        /// docs/reference/drainplan.md#too-many-faults-stop-the-plan.
        TooManySignals,
        /// The plan had ended, and was restored without its status. See docs/troubleshooting/plan-does-not-start.md#a-plan-was-restored-from-a-backup.
        Restored,
        /// The CRD is older than the controller, and cannot store the state of a node. See docs/troubleshooting/plan-does-not-start.md#an-outdated-crd.
        OutdatedCrd,
        /// A node that has taken the place of a deleted one is not healthy. See docs/reference/drainplan.md#new-nodes.
        NewNodeUnhealthy,
        /// The plan waits for Karpenter, but the controller cannot read NodeClaims. See docs/guides/karpenter.md#install.
        NodeClaimsUnreadable,
    }
}

reasons! {
    /// A risk that a plan takes in order to go on.
    WarningReason {
        /// The plan upgrades workers before one of its control-plane nodes. Suspend the plan if the upgrade is to a new minor
        /// version.
        VersionSkew,
        /// A PDB for DaemonSet pods never allows a pod to be down. The plan still takes the nodes of these pods, one at a time. See
        /// docs/reference/drainplan.md#pdbs-for-daemonset-pods.
        DaemonSetBudgetExceeded,
        /// An eviction that a rule or `drain` asks for makes a Job fail permanently. See docs/reference/drainplan.md#jobs-without-a-retry.
        JobFails,
        /// The plan evicts the only pod of a Deployment despite `pods.surge: Singletons`, because its replacement cannot start first. See
        /// docs/reference/moves.md#which-pods.
        SingletonEvicted,
        /// The replacement of an evicted pod started on the drained node, and stays there. Only `kubectl drainplan drain` gives this
        /// warning. See docs/reference/drainplan.md#other-pods-that-wait.
        PodCameBack,
        /// So many nodes are in progress that the other nodes lack free capacity for the evicted pods. Set `pace.awaitCapacity`. See
        /// docs/reference/drainplan.md#free-capacity.
        CapacityExceeded,
        /// drainplan cannot predict where some pods fit, so the plan takes their nodes one at a time. See
        /// docs/reference/drainplan.md#pods-that-drainplan-cannot-place.
        CapacityUnknown,
        /// The plan takes a node that was kept cordoned after a failed or unfinished maintenance. The message says whether it will
        /// lift that cordon.
        WasLeftCordoned,
        /// The plan takes a node that another plan or `drain` keeps cordoned. The message says whether it will lift that cordon. See
        /// docs/reference/drainplan.md#which-nodes-stay-cordoned.
        WasKeptCordoned,
        /// A node has rebooted more than once in one maintenance. Check that only one tool reboots it, and that it does not crash.
        RebootedAgain,
        /// `pace.maxConcurrentNodes` allows more than 200 nodes, or more than the controller does. See
        /// docs/reference/chart.md#the-limit-of-cordoned-nodes.
        ConcurrencyLimited,
        /// The nodes have different kubelet versions at the start of an upgrade. Set `afterDrain.kubeletVersion`. See
        /// docs/guides/maintenance.md#upgrade-to-a-version.
        VersionsDiffer,
        /// A node has a newer version than `afterDrain.kubeletVersion`.
        NewerVersion,
        /// New nodes that match the selector joined during the run, and the run ended without them. Check whether they came from an
        /// old image. The warning leaves out nodes that have the version in `afterDrain.kubeletVersion`, and the new nodes of a
        /// standing plan or of a plan with `waitFor: Deletion`.
        NodesAddedLater,
        /// A repeating plan maintains a node for the third time within 24 hours. The usual cause is that the maintenance does not
        /// remove the label that selects the node. A plan keeps this count for up to 100 nodes.
        MaintainedAgain,
        /// The plan maintains a node that somebody else has cordoned. See docs/reference/drainplan.md#nodes.
        CordonedByOther,
        /// A canary was deleted before it had passed. See docs/reference/drainplan.md#canaries.
        CanaryLost,
        /// The condition or taint that reports a fault has returned after the repair. See
        /// docs/reference/drainplan.md#no-node-is-repaired-in-a-loop.
        SignalReturned,
        /// After its maintenance, a node still has the label or the old version for which a standing plan took it. See
        /// docs/reference/drainplan.md#no-node-is-repaired-in-a-loop.
        NeedRemains,
        /// New nodes have needed the plan in two runs in a row. Their image is probably out of date.
        NewNodesNeedPlan,
        /// `nodes.maxSignalled` allows all selected nodes to report a fault. A broken fault detector could therefore get all nodes drained.
        /// Only a preflight gives this warning. See docs/reference/drainplan.md#too-many-faults-stop-the-plan.
        NoSignalLimit,
        /// The run would end much sooner with `pace.order: Fastest`. This is only a hint, so its Event has the type Normal. See
        /// docs/reference/forecasts.md#forecast.
        FasterOrder,
        /// Nodes would be blocked if the waiting plan ran now. See docs/reference/forecasts.md#a-waiting-plan-is-rehearsed.
        NodesWouldBlock,
        /// The plan relies on the reboot component, which does not work on the named nodes. Install or upgrade it, or check its
        /// pods. See docs/guides/reboots.md#a-pod-of-the-reboot-component-is-not-ready.
        NoRebootAgent,
        /// `nodes.when` or `matchLabels` has a label that begins with `drainplan.`, but that drainplan never sets, or
        /// `reboot-required` without its prefix. Correct its spelling.
        UnknownLabel,
        /// drainplan knows of nothing that would reboot the nodes. A tool of yours may do so, so this warning changes no exit code.
        RebootUnknown,
        /// A volume is attached to the node, but neither a pod nor the kubelet uses it. The plan does not wait for this volume. If
        /// its VolumeAttachment stays, check the CSI driver.
        UnusedAttachment,
        /// The window is shorter than `timeouts.node` and `afterDrain.leaveLoadBalancers` together, so pods do not wait for their load
        /// balancers. See docs/reference/drainplan.md#autoscalers-and-load-balancers.
        NoTimeForLoadBalancers,
        /// A node has been unhealthy for a minute in its observation period, or for two minutes after its boot during a maintenance. See
        /// docs/reference/drainplan.md#the-observation-period.
        WatchedNodeUnhealthy,
        /// The plan goes on despite a failed node. See docs/reference/drainplan.md#after-a-failed-maintenance.
        FailurePassedOver,
        /// The annotation `drainplan.dev/maintenance` of a node is unreadable, or longer than 32 KiB. Check the node, and remove
        /// the annotation.
        RecordUnreadable,
        /// A check of a waiting plan finds no object or metric, may not read its objects, or has failed for ten minutes.
        CheckCannotPass,
        /// No selected node has the label in `pace.topologyKey`.
        UnknownTopologyKey,
        /// The plan has `pods.surge`, and the ResourceQuotas cannot be listed, so a full quota would only show during the run. Allow
        /// `list` and `watch` on `resourcequotas`.
        QuotasUnread,
        /// An empty node has waited for more than half of `timeouts.maintenance` before its maintenance could begin, so the plan
        /// takes it again. Raise the timeout if this happens often.
        StartedAgain,
        /// A node was deleted while it was unhealthy after its maintenance.
        NodeLost,
        /// A workload has not recovered ten minutes after its last node. The warning ends when it does.
        WorkloadNotBack,
        /// kured runs on nodes that the plan reboots. A repeating plan starts no node meanwhile, so `status` shows an error. Remove
        /// kured. Afterwards, the problem `CordonedByKured` names any node that it has left cordoned. See
        /// docs/guides/kured.md.
        KuredRuns,
        /// `afterDrain.kubeletVersion` of a waiting plan is older than the version of all selected nodes, so the plan does nothing.
        /// Correct the version.
        VersionTooOld,
        /// The CRD is older than the controller, and drops a part of the status that is only a report. See
        /// docs/troubleshooting/plan-does-not-start.md#an-outdated-crd.
        StatusPruned,
        /// The plan evicts the pods of Karpenter's nodes before new nodes exist. See docs/guides/karpenter.md.
        EvictsBeforeKarpenter,
        /// An earlier release has added a replica to a Deployment for `pods.surge`. Take it back with the command in the message. See
        /// docs/reference/moves.md#the-replicas-of-earlier-releases.
        ExtraReplica,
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
        /// The nodes store the data of a known system, such as Longhorn, and the plan has no check for it.
        CheckMissing,
        /// Members of a checked system can share a node, and the check runs only between nodes.
        MembersShareNode,
        /// Pods find room only on a node that an autoscaler adds.
        NeedsNewNodes,
        /// A replacement with a higher priority finds room only by preempting other pods, whatever their PDBs say.
        PodsPreempted,
        /// A StatefulSet does not create its evicted pods again, because an earlier pod is not Ready.
        PodsNotRecreated,
        /// A pod has data in a `hostPath` or local volume, and its replacement does not get that data.
        DataLeftBehind,
        /// The data in the emptyDir volumes of a pod is deleted.
        DataDeleted,
        /// The pods of a workload are restarted one at a time, although their PDB allows no eviction.
        PodsRestarted,
        /// No eviction of a workload's pods can succeed, so the plan deletes them at the deadline (`onNodeTimeout: DeletePods`).
        PodsDeleted,
        /// The replacements of a workload start before its pods leave. Only the forecast of an upgrade with `--unblock` names this.
        PodsMoved,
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
            Self::ConcurrencyLimited
                | Self::NeedRemains
                | Self::NoSignalLimit
                | Self::FailurePassedOver
                | Self::NodeLost
                | Self::KuredRuns
                | Self::VersionTooOld
                | Self::WatchedNodeUnhealthy
                | Self::RecordUnreadable
                | Self::WorkloadNotBack
                | Self::StatusPruned
                | Self::EvictsBeforeKarpenter
                | Self::ExtraReplica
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
                | Self::QuotasUnread
        )
    }
}

reasons! {
    /// What is wrong with a budget.
    Finding {
        /// The PDB can never allow an eviction, even when all pods are healthy, or allows none while an autoscaler is at its
        /// minimum. See docs/troubleshooting/drain-stuck.md#common-mistakes.
        NeverAllows,
        /// The disruption controller of Kubernetes cannot compute the status of the PDB, so the PDB allows no eviction.
        SyncFailed,
        /// Another PDB selects some of the same pods. The API server refuses to evict these pods.
        Overlaps,
        /// The PDB selects no pod.
        SelectsNothing,
        /// No selected pod belongs to a workload that wants at least one replica. The PDB then allows no eviction. See
        /// docs/reference/reasons.md#budgetcountsnone.
        CountsNone,
        /// The PDB blocks the eviction of pods that are not Ready. `unhealthyPodEvictionPolicy: AlwaysAllow` would allow these
        /// evictions.
        BlocksUnhealthy,
        /// The disruption controller has not updated the status of the PDB. Check that kube-controller-manager is running.
        Stale,
        /// The PDB selects pods of Jobs, which end by themselves.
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
