//! Names of labels, annotations, taints and finalizers.
//!
//! The comment of a name with the prefix `drainplan.dev/` is its entry in the manual, in the form `Kind on object: Meaning.`

/// Field manager of all writes, as `metadata.managedFields` shows it.
pub const FIELD_MANAGER: &str = "drainplan";
/// Field manager of the writes of `kubectl drainplan`. The controller respects a cordon with this manager like that of any person.
/// It must not begin with `kubectl`: Flux takes back the changes of such managers, and a stopped plan would go on.
pub const COMMAND_FIELD_MANAGER: &str = "drainplan-command";
/// Field manager of a replica that 0ba36e99 or an earlier release has added for a while. Whoever changes `spec.replicas` next becomes its
/// manager, so the Deployment itself says whether that replica is still to be taken back.
pub const SURGE_FIELD_MANAGER: &str = "drainplan-surge";
/// Annotation of Kubernetes on pods: a ReplicaSet with too many Ready pods deletes those with the lowest cost first.
pub const DELETION_COST: &str = "controller.kubernetes.io/pod-deletion-cost";
/// The cost of a pod that its ReplicaSet is to delete at the end of a move. Nobody else uses this number, so the pod itself says who has set it.
pub const DELETED_FIRST: i32 = -2_147_483_647;
/// Label of Kubernetes by which the ReplicaSets of a Deployment tell their pods apart.
pub const TEMPLATE_HASH: &str = "pod-template-hash";
/// Annotation on a Pod: The pod has left its ReplicaSet, so that its replacement starts first. This JSON has the ReplicaSet, the
/// `pod-template-hash` and the time. See docs/reference/moves.md.
pub const MOVE: &str = "drainplan.dev/move";
/// Annotation on a Pod: The pod is about to be deleted past its PDBs, so no other pod of these PDBs is. The value is the time of
/// this mark. See docs/reference/moves.md#restarts.
pub const RESTART: &str = "drainplan.dev/restart";
/// Label of Kubernetes on the pods of a Job.
pub const JOB_NAME: &str = "batch.kubernetes.io/job-name";
/// The label in which each namespace has its name.
pub const NAMESPACE_NAME: &str = "kubernetes.io/metadata.name";
/// Label of Cluster API that says how a drain treats a pod.
pub const DRAIN: &str = "cluster.x-k8s.io/drain";
/// Annotation on a Node: One plan has reserved the node. The reservation has the form `PLAN/UID/RUN/SINCE`, and that of a command also has
/// `/EXPIRES`.
pub const CLAIM: &str = "drainplan.dev/plan";
/// Annotation on a Node: With `true`, a person or another program wants the cordon, so no plan lifts it. With `drain`, the cordon is from
/// `kubectl drainplan drain`.
pub const WAS_CORDONED: &str = "drainplan.dev/was-cordoned";
/// Value of `WAS_CORDONED` for a cordon of `kubectl drainplan drain`.
pub const BY_DRAIN: &str = "drain";
/// Annotation on a Node: The named plan keeps the node cordoned, because its spec says so, or because a fault came back after a repair.
pub const KEPT_CORDONED: &str = "drainplan.dev/kept-cordoned";
/// Annotation on a Node: The named plan has left the node cordoned, because the maintenance has failed or has no result.
pub const LEFT_CORDONED: &str = "drainplan.dev/left-cordoned";
/// Annotation on a Node: This JSON says since when a plan keeps the node cordoned, and for which entries of `nodes.when`. `unfinished`
/// marks a maintenance without a result. While the node has the boot ID in `rebootingFrom`, a requested reboot is overdue.
pub const CORDON_DETAILS: &str = "drainplan.dev/cordon-details";
/// Annotation on a Node: An autoscaler has tainted the cordoned node. If the autoscaler lifts the cordon with its taint, drainplan cordons
/// the node again. The value is `true`.
pub const REMOVAL_SEEN: &str = "drainplan.dev/removal-seen";
/// Annotation on a plan: A person has accepted the nodes that were lost, or were new and unhealthy, up to this time.
pub const LOSSES_ACCEPTED: &str = "drainplan.dev/losses-accepted";
/// Annotation on a plan: The plan with this `NAME/UID` has ended, so a restore from a backup does not run it again.
pub const ENDED: &str = "drainplan.dev/ended";
/// Annotation on a Node: A maintenance is requested. This JSON has the reservation, the kind, the boot ID, the kubelet version and the
/// deadline.
pub const ORDER: &str = "drainplan.dev/order";
/// Annotation on a Node: The reboot component has begun to carry out the maintenance request. The value is `RESERVATION/BOOT-ID`.
pub const REBOOTING: &str = "drainplan.dev/rebooting";
/// Annotation on a Node: The reboot component says what delays the requested reboot, such as a lock of dpkg.
pub const REBOOT_DELAYED: &str = "drainplan.dev/reboot-delayed";
/// Annotation on a Node: The reboot component declines the maintenance request of this reservation, because the machine needs no reboot.
pub const REBOOT_DECLINED: &str = "drainplan.dev/reboot-declined";
/// Annotation on a plan: With `true`, a plan that names its nodes accepts that a machine needs no reboot. `retry` sets it.
pub const IF_REQUIRED: &str = "drainplan.dev/if-required";
/// Annotation on a plan: This user has asked for the plan. The chat and the records of its nodes repeat the first 200 bytes.
pub const REQUESTED_BY: &str = "drainplan.dev/requested-by";
/// Annotation on a plan: This text says why somebody has asked for the plan. The chat and the records of its nodes repeat the first 200
/// bytes.
pub const REASON: &str = "drainplan.dev/reason";
/// Annotation on a Node: This JSON is the record of the last maintenance, which outlasts the plan. It has the state, the times, the
/// versions of kernel and kubelet, what worked before, the observation period, and the last failure.
pub const MAINTENANCE: &str = "drainplan.dev/maintenance";
/// Annotation on a Node: The reboot component works on the node, as long as the named pod is Ready. The value is empty if the
/// component does not run in a pod.
pub const REBOOT_AGENT: &str = "drainplan.dev/reboot-agent";
/// Label on the Lease: The plugin finds a Lease with another name by this label.
pub const CONTROLLER_LEASE: &str = "drainplan.dev/controller";
/// Annotation on the Lease: The leader has this value for --max-cordoned-nodes.
pub const MAX_CORDONED_NODES: &str = "drainplan.dev/max-cordoned-nodes";
/// Annotation on the Lease: The leader has this value for --jobs-namespace.
pub const JOBS_IN: &str = "drainplan.dev/jobs-namespace";
/// Annotation on the Lease: This says whether the leader has --read-only.
pub const READ_ONLY: &str = "drainplan.dev/read-only";
/// Annotation on the Lease: The leader has this value for --require-reboot-plan.
pub const REQUIRES_REBOOT_PLAN: &str = "drainplan.dev/require-reboot-plan";
/// Annotation on the Lease: The leader has this version and commit.
pub const VERSION: &str = "drainplan.dev/version";
/// Annotation on the Lease: This text says why chat messages do not arrive.
pub const CHAT_PROBLEM: &str = "drainplan.dev/chat-problem";
/// Annotation on a Node: This JSON has the last result of each standing plan, by name. It outlasts the plan, so a new plan with that name
/// uses it.
pub const LAST_RESULT: &str = "drainplan.dev/last-result";
/// Annotation on a Node: Set it to the name of a plan with `waitFor: Release`, to end the maintenance.
pub const RELEASE: &str = "drainplan.dev/release";
/// Annotation on a Node: The plan has set these labels and annotations of other programs. The keys have commas between them.
pub const MARKS: &str = "drainplan.dev/marks";
/// Annotation that keeps cluster-autoscaler from removing a node.
pub const SCALE_DOWN_DISABLED: &str = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
/// Annotation that keeps Karpenter from removing a node, or from evicting a pod.
pub const DO_NOT_DISRUPT: &str = "karpenter.sh/do-not-disrupt";
/// Label that keeps the node health checks of medik8s from remediating a node.
pub const NO_REMEDIATION: &str = "remediation.medik8s.io/exclude-from-remediation";
/// Label of Kubernetes that takes a node out of external load balancers.
pub const NO_LOAD_BALANCERS: &str = "node.kubernetes.io/exclude-from-external-load-balancers";
/// Label on a Node: With the value `drained`, the node is empty, and its maintenance may begin.
pub const STATE: &str = "drainplan.dev/state";
/// Value of the label `STATE`.
pub const DRAINED: &str = "drained";
/// Label on a Node: The machine needs a reboot. The reboot component sets this label.
pub const REBOOT_REQUIRED: &str = "drainplan.dev/reboot-required";
/// Annotation on a Node: The machine has needed a reboot since this time.
pub const REBOOT_REQUIRED_SINCE: &str = "drainplan.dev/reboot-required-since";
/// Label on a Node: With the value `true`, the NodeClaim of the node has drifted. See docs/guides/karpenter.md.
pub const REPLACEMENT_REQUIRED: &str = "drainplan.dev/replacement-required";
/// Annotation on a Node: The NodeClaim has drifted since this time.
pub const REPLACEMENT_REQUIRED_SINCE: &str = "drainplan.dev/replacement-required-since";
/// Annotation on a Node: These plans keep Karpenter away from the node until its turn, with `karpenter.sh/do-not-disrupt`.
/// Their names have commas between them.
pub const HELD_BY: &str = "drainplan.dev/held-by";
/// Taint on a Node: The node will be drained soon, so evicted pods should go elsewhere. The effect is `PreferNoSchedule`.
pub const PENDING_TAINT: &str = "drainplan.dev/pending";
/// Taint on a Node: A cordoned node gets this second `PreferNoSchedule` taint, so that pods which tolerate the cordon go elsewhere, even
/// to a node that will be drained next.
pub const DRAINING_TAINT: &str = "drainplan.dev/draining";
/// Reason of the node conditions that a plan sets, such as `DrainInProgress`.
pub const CONDITION_REASON: &str = "DrainPlan";
/// Finalizer on a plan: The plan may have reserved nodes, which the controller must clean up.
pub const FINALIZER: &str = "drainplan.dev/nodes";
/// Label on a Namespace: Set it to `true`, to let restarts and `onNodeTimeout: DeletePods` delete pods there.
pub const ALLOW_DELETE: &str = "drainplan.dev/allow-delete";
/// Label on a Job: The Job and its pod belong to this step of a plan, so no drain evicts the pod. Anybody can write the label, so it counts
/// only in the namespace for Jobs.
pub const JOB: &str = "drainplan.dev/job";
/// Namespace of the Jobs of plans in the manifests and in the chart.
pub const JOBS_NAMESPACE: &str = "drainplan-jobs";
/// Annotation on a CronJob: With `true`, the Jobs from this template run on the drained node, and with `false` on another one. A template
/// with access to its host needs one of the two values.
pub const ON_NODE: &str = "drainplan.dev/on-node";
/// Annotation on a Job: The controller has started the Job, and never starts it again.
pub const JOB_STARTED: &str = "drainplan.dev/started";
/// Annotation on a Job: The controller has seen the containers running. This outlasts the pod, which goes with a deleted Node.
pub const JOB_RAN: &str = "drainplan.dev/ran";
/// Annotation on a Job: The controller ends the Job, because no container has started. The value says why.
pub const JOB_WITHDRAWN: &str = "drainplan.dev/withdrawn";
/// Termination message of a Job whose update needs no reboot and no upgrade.
pub const JOB_COMPLETE: &str = "complete";
/// Prefix of all these names.
pub const PREFIX: &str = "drainplan.dev/";
