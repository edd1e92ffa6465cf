//! The reasons of Kubernetes Events.

use super::reasons::reasons;

reasons! {
    /// The reason of an Event. An Event about a wait, a stall or a warning has the reason of that cause instead.
    EventReason {
        /// Normal, on the plan. The plan waits for its next window.
        AwaitingWindow,
        /// Normal, on the plan. A run has begun, or goes on after a pause.
        Running,
        /// Normal, on the plan. Somebody has suspended the plan.
        Suspended,
        /// Normal, on the plan. A run has ended, and no node has failed.
        Completed,
        /// Warning, on the plan. A run has failed.
        Failed,
        /// Warning, on the plan and the node. The plan cannot start the node, for example because of a PDB.
        NodeBlocked,
        /// Normal, on the plan and the node. The drain of the node has begun.
        NodeDraining,
        /// Normal, on the plan and the node. The node is done, and had no maintenance.
        NodeDrained,
        /// Normal, on the plan and the node. The node is empty, and waits for its maintenance.
        NodeInMaintenance,
        /// Normal, on the plan and the node. The maintenance of the node has succeeded.
        NodeMaintenanceEnded,
        /// Warning, on the plan and the node. The drain or the maintenance has failed.
        NodeFailed,
        /// Warning, on the plan and the node. The plan leaves the node out, for example because it was deleted.
        NodeSkipped,
        /// Normal, on the plan and the node. The plan has interrupted its work, and has uncordoned the node.
        NodeUncordoned,
        /// Normal, on the plan and the node. The plan has interrupted its work, and the node may stay cordoned.
        NodeGivenUp,
        /// Warning, on the plan and the node. The plan has uncordoned the node for a while, because evicted pods need it.
        NodeYielded,
        /// Warning, on the plan and the node. The node stays cordoned, because its maintenance has failed or has no result.
        NodeLeftCordoned,
        /// Normal, on the plan. A failed node is healthy again, so the plan no longer waits for it.
        NodeRecovered,
        /// Warning, on the plan and the node. The plan deletes the pods that are left at the deadline.
        DeletingPods,
        /// Warning, on the plan and the PDB. The plan has deleted a pod although the PDB allowed no eviction.
        BudgetOverridden,
        /// Warning, on the pod. The plan has deleted the pod at the deadline of its node.
        PodDeleted,
        /// On a workload. The Event says when the next run of a plan begins, and what that run does to the pods. It is a Warning if the pods block the run, are restarted or are deleted.
        DrainAnnounced,
        /// Normal, on the pod and its plan. The pod has left its ReplicaSet, so that its replacement starts first.
        PodMoving,
        /// Warning after a failure, and else Normal, on the pod and its plan. The move has ended, and the pod stays on its node.
        PodNotMoved,
        /// Warning, on the pod, its PDBs and its plan. A plan or `unblock --restart` has restarted the pod, which no eviction and no move could free.
        PodRestarted,
        /// Normal, on the plan. A Job for a node has started.
        JobStarted,
        /// Normal, on the plan. A Job for a node has succeeded.
        JobSucceeded,
        /// Warning, on the plan. A Job for a node has failed.
        JobFailed,
        /// Warning, on a PDB. The PDB would block the next drain. This Event needs no plan.
        WouldBlockDrain,
        /// Warning, on the plan. The controller is read-only, so it does not run the plan.
        ReadOnly,
        /// Warning, on the plan. The controller cannot read the plan, perhaps because the plan is for a newer version.
        Unreadable,
    }
}
