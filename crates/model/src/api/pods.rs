//! `spec.pods`: which pods may be evicted, in which order, and how.
#![allow(dead_code, reason = "KubeSchema copies the structs, and nobody reads the skipped field of the copy")]

use std::collections::BTreeMap;

use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{DrainPlanSpec, PlanDuration, RequirementOperator, name_rules, names};

/// Which pods may be evicted, and how.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
pub struct PodPolicy {
    /// Whether to evict pods that have no controller, such as a ReplicaSet. Nothing replaces these pods. Default: Refuse.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<UnmanagedEviction>")]
    pub unmanaged: Option<Eviction>,
    /// Whether to evict pods with emptyDir volumes. An eviction deletes the data in these volumes. The field does not apply to
    /// hostPath volumes. See docs/reference/blocked-pods.md#data-on-the-node. Default: Refuse.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub empty_dir: Option<Eviction>,
    /// Whether to honor the annotations that ask not to evict a pod: karpenter.sh/do-not-disrupt and
    /// cluster-autoscaler.kubernetes.io/safe-to-evict=false. The field also applies to pods with eviction responders. Default:
    /// Honor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub protected: Option<Protected>,
    /// Whether to honor PodDisruptionBudgets (PDBs) that select DaemonSet pods. The plan does not evict DaemonSet pods, but a
    /// maintenance such as a reboot stops them. See docs/reference/gates.md#pdbs-for-daemonset-pods. Default: Honor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub daemon_set_budgets: Option<DaemonSetBudgets>,
    /// How many seconds each evicted pod gets to terminate. The value overrides the pod's terminationGracePeriodSeconds. No
    /// default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1))]
    pub grace_period_seconds: Option<i64>,
    /// What to do with a node that has a pod which can never be evicted. Default: SkipNode.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when_blocked: Option<WhenBlocked>,
    /// Whether to start the replacement of a pod before its eviction, when its PodDisruptionBudget (PDB) can never allow that
    /// eviction, or is too slow for timeouts.node. No Deployment or PDB is changed. This field needs the component
    /// manifests/components/surge. See docs/reference/moves.md. Default: Never.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub surge: Option<Surge>,
    /// How to evict pods that no PodDisruptionBudget selects. Default: OneAtATime.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unbudgeted: Option<Unbudgeted>,
    /// How long the plan waits at most for a replacement pod to be Ready before it evicts the next pod of the workload. This field
    /// applies only with unbudgeted: OneAtATime. The last Ready pod of a workload stays longer while a replacement has failed. See
    /// docs/reference/blocked-pods.md#the-last-ready-pod. Default: 2m.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unbudgeted_wait: Option<PlanDuration>,
    /// Rules that evict, skip or wait for certain pods. The first rule that matches a pod applies. If no rule matches, the plan
    /// follows the pod's label cluster.x-k8s.io/drain, if the label has the value skip or wait-completed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 50))]
    pub rules: Vec<PodRule>,
    /// Whether this is the policy of `kubectl drainplan drain`. It also evicts finished pods, as `kubectl drain` does, and messages
    /// name its flags.
    #[serde(skip)]
    pub is_command: bool,
    /// `drain --disable-eviction`: pods are deleted, whatever their budgets say.
    #[serde(skip)]
    pub deletes_pods: bool,
    /// `drain --skip-wait-for-delete-timeout`: a pod is no longer awaited so many seconds after it should have been gone.
    #[serde(skip)]
    pub skip_terminating_after: Option<u32>,
    /// The plan's nodes are deleted after their drain, with their disks.
    #[serde(skip)]
    pub deletes_nodes: bool,
    #[serde(skip)]
    pub counts_on: CountsOn,
}

/// The cordoned nodes on which a plan counts for a replacement that fits no other node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum CountsOn {
    /// Those that are uncordoned after their drain.
    #[default]
    Returning,
    /// None, because the plan's nodes take no pods again.
    None,
    /// All, because the plan may leave pods without a node.
    All,
}

/// Whether to evict certain pods.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum Eviction {
    /// Do not evict these pods. They block the drain of their node.
    #[default]
    Refuse,
    /// Evict these pods.
    Evict,
    /// Evict a pod only if its annotation cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes lists all its emptyDir
    /// volumes, or if its annotation cluster-autoscaler.kubernetes.io/safe-to-evict is true.
    IfMarkedSafe,
}

/// The values of [`Eviction`] that `unmanaged` may have.
#[derive(JsonSchema)]
enum UnmanagedEviction {
    /// Do not evict these pods. They block the drain of their node.
    Refuse,
    /// Evict these pods.
    Evict,
}

/// Whether to honor annotations that ask not to evict a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum Protected {
    /// Do not evict a pod that has one of these annotations.
    #[default]
    Honor,
    /// Evict the annotated pods like all other pods.
    Ignore,
}

/// Whether to honor PodDisruptionBudgets over DaemonSet pods.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum DaemonSetBudgets {
    /// Let a node wait until the PDBs allow its DaemonSet pods to be unavailable.
    #[default]
    Honor,
    /// Maintain a node even if that violates these PDBs.
    Ignore,
}

/// What to do with a node that has a pod which can never be evicted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum WhenBlocked {
    /// Do not cordon the node, and evict none of its pods.
    #[default]
    SkipNode,
    /// Cordon the node and evict its other pods. Use this value for a machine that is failing.
    EvictOthers,
}

/// Whether to start the replacement of a pod of a Deployment before its eviction.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum Surge {
    /// Start no replacement first.
    #[default]
    Never,
    /// Start the replacement first if the PDB of a pod can never allow its eviction, or needs more than half of timeouts.node for
    /// the pods of one node. The plan leaves a Deployment alone that forbids extra pods, for example with the strategy Recreate.
    WhenBlocked,
    /// Work like WhenBlocked, and also start the replacement first for a Deployment that has only one replica and no PDB.
    Singletons,
}

/// How to evict pods that no PodDisruptionBudget selects.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum Unbudgeted {
    /// Evict all these pods at once. A workload whose replicas share a node is then down until they have started again.
    AllAtOnce,
    /// Evict one pod of each workload at a time. Evict the next pod when the replacement of the previous pod is Ready. The plan
    /// does not wait for a replacement that fits on no node, unless it knows of an autoscaler.
    #[default]
    OneAtATime,
}

/// What to do with the pods that match.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("!has(self.atMost) || self.action == 'AwaitCompletion'")
    .message("atMost limits the wait for a pod to finish: set action: AwaitCompletion"))]
pub struct PodRule {
    /// The rule applies to pods in namespaces with these labels. Default: all namespaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub namespace_selector: Option<PodSelector>,
    /// The rule applies to pods with these labels. Default: all pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pod_selector: Option<PodSelector>,
    /// What to do with the pods that match the rule.
    pub action: PodAction,
    /// The order of evictions on a node. For example, pods with order 10 are evicted when the pods with order 0 are gone.
    /// Default: 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = -1000, max = 1000))]
    pub order: Option<i32>,
    /// How long the action AwaitCompletion waits, counted from when the plan starts the node. Then the plan evicts the pods, as
    /// their PodDisruptionBudgets allow. The value must be shorter than timeouts.node. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_most: Option<PlanDuration>,
}

/// What to do with pods that match a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum PodAction {
    /// Evict these pods, even if they lose the data in a hostPath volume or on a node that is deleted, or if their Job then fails.
    #[default]
    Evict,
    /// Leave these pods on the node. The node counts as empty although they still run.
    Skip,
    /// Wait until these pods have finished, instead of evicting them.
    AwaitCompletion,
    /// Cordon the node, and wait until the operator of these pods has moved them. timeouts.operator limits the wait. This action
    /// applies only if the PodDisruptionBudget of the pods never allows an eviction. Otherwise the plan evicts the pods.
    AwaitOperator,
}

impl PodRule {
    /// Returns how long the rule waits for its pods to finish, if it has a limit.
    #[must_use]
    pub fn completion_limit(&self) -> Option<&PlanDuration> {
        if self.action == PodAction::AwaitCompletion { self.at_most.as_ref() } else { None }
    }

    /// Whether the user has written `Evict`. A rule whose wait is over evicts too, but still has its `atMost`.
    #[must_use]
    pub fn accepts_losses(&self) -> bool {
        self.action == PodAction::Evict && self.at_most.is_none()
    }

    /// Whether it is the rule for running Jobs that the chart and the samples have, with any `atMost`.
    #[must_use]
    pub fn is_for_jobs(&self) -> bool {
        let Some(PodSelector { match_labels, match_expressions }) = &self.pod_selector else { return false };
        let selected = match_expressions.iter().map(|it| (it.key.as_str(), it.operator));
        let jobs = [
            (names::JOB_NAME, RequirementOperator::Exists),
            (names::DRAIN, RequirementOperator::DoesNotExist),
        ];
        selected.eq(jobs)
            && match_labels.is_empty()
            && self.namespace_selector.is_none()
            && self.order == Some(-1)
            && self.at_most.is_some()
    }
}

/// A label selector; an empty one matches everything.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PodSelector {
    /// Labels and values that must all match.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schemars(extend("maxProperties" = 8), transform = name_rules::labels)]
    pub match_labels: BTreeMap<String, String>,
    /// Requirements that must all match.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub match_expressions: Vec<PodRequirement>,
}

/// One requirement of a label selector.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) && size(self.values) > 0)")
    .message("operators In and NotIn need values"))]
#[x_kube(validation = Rule::new("self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0")
    .message("operators Exists and DoesNotExist take no values"))]
pub struct PodRequirement {
    /// Key of the label.
    #[schemars(length(min = 1, max = 317), transform = name_rules::label_key)]
    pub key: String,
    /// How the label is compared with the values.
    pub operator: RequirementOperator,
    /// Values to compare the label with. Leave this field out with Exists and DoesNotExist.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16), inner(length(max = 63)), transform = name_rules::label_values)]
    pub values: Vec<String>,
}

impl DrainPlanSpec {
    /// Returns `spec.pods`, or its defaults.
    #[must_use]
    pub fn pod_policy(&self) -> PodPolicy {
        let mut policy = self.pods.clone().unwrap_or_default();
        if !self.method().evicts {
            // Karpenter evicts these pods, so they block no node.
            policy.unmanaged = Some(Eviction::Evict);
            policy.empty_dir = Some(Eviction::Evict);
            policy.unbudgeted = Some(Unbudgeted::AllAtOnce);
        }
        policy.deletes_nodes = self.expects_new_nodes();
        policy.counts_on = if self.may_strand_pods() || self.nodes.watches_faults() {
            CountsOn::All
        } else if self.nodes_return() {
            CountsOn::Returning
        } else {
            CountsOn::None
        };
        policy
    }
}

impl PodPolicy {
    /// Whether pods without a controller are evicted.
    #[must_use]
    pub fn evicts_unmanaged(&self) -> bool {
        self.unmanaged == Some(Eviction::Evict)
    }

    /// Returns whether pods with emptyDir volumes are evicted.
    #[must_use]
    pub fn empty_dir(&self) -> Eviction {
        self.empty_dir.unwrap_or_default()
    }

    /// Whether no emptyDir volume may be deleted, not even one that is marked as safe.
    #[must_use]
    pub fn keeps_empty_dirs(&self) -> bool {
        self.empty_dir() == Eviction::Refuse
    }

    /// Whether an annotation can keep a pod from being evicted.
    #[must_use]
    pub fn honors_protection(&self) -> bool {
        self.protected != Some(Protected::Ignore)
    }

    /// Whether budgets over DaemonSet pods limit the nodes in maintenance.
    #[must_use]
    pub fn honors_daemon_set_budgets(&self) -> bool {
        self.daemon_set_budgets != Some(DaemonSetBudgets::Ignore)
    }

    /// Whether pods are evicted from a node that has other pods which can never be evicted.
    #[must_use]
    pub fn evicts_others(&self) -> bool {
        self.when_blocked == Some(WhenBlocked::EvictOthers)
    }

    /// Whether the plan starts the replacements of blocked pods first.
    #[must_use]
    pub fn surges(&self) -> bool {
        matches!(self.surge, Some(Surge::WhenBlocked | Surge::Singletons))
    }

    /// Returns how long to wait for the replacement of a pod without a budget; `None` if such pods are evicted all at
    /// once, as `kubectl drain` does.
    #[must_use]
    pub fn one_at_a_time(&self) -> Option<PlanDuration> {
        (self.unbudgeted.unwrap_or_default() == Unbudgeted::OneAtATime && !self.is_command)
            .then(|| self.unbudgeted_wait.clone().unwrap_or_else(|| PlanDuration::minutes(2)))
    }
}
