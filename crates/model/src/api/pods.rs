//! `spec.pods`: which pods may be evicted, in which order, and how.
#![allow(dead_code, reason = "KubeSchema copies the structs, and nobody reads the skipped field of the copy")]

use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Loss, PlanDuration, PodRule};

/// Which pods may be evicted, and how.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
pub struct PodPolicy {
    /// Whether to evict pods that have no controller, such as a ReplicaSet. Nothing replaces these pods. Default: Refuse.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<UnmanagedEviction>")]
    pub unmanaged: Option<Eviction>,
    /// Whether to evict all pods with emptyDir volumes, which deletes the data in these volumes. To allow that only for some pods, use
    /// rules[].allow. Default: Refuse.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub empty_dir: Option<Eviction>,
    /// Whether to honor the annotations karpenter.sh/do-not-disrupt and cluster-autoscaler.kubernetes.io/safe-to-evict=false. The field
    /// also applies to pods with eviction responders. Default: Honor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub protected: Option<Protected>,
    /// Whether to honor PodDisruptionBudgets (PDBs) that select DaemonSet pods, which a maintenance stops. See
    /// docs/reference/drainplan.md#pdbs-for-daemonset-pods. Default: Honor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub daemon_set_budgets: Option<DaemonSetBudgets>,
    /// Overrides the terminationGracePeriodSeconds of each evicted pod. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1))]
    pub grace_period_seconds: Option<i64>,
    /// What to do with a node that has a pod which can never be evicted. Default: SkipNode.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when_blocked: Option<WhenBlocked>,
    /// Whether to move blocked pods of Deployments: the replacement starts first, so that the PodDisruptionBudget (PDB) allows the
    /// eviction. This field needs the component manifests/components/surge. See docs/reference/moves.md. Default: Never.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub surge: Option<Surge>,
    /// How to evict pods that no PodDisruptionBudget selects. Default: OneAtATime.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unbudgeted: Option<Unbudgeted>,
    /// How long the plan waits at most for each replacement, with unbudgeted: OneAtATime. The last Ready pod of a workload can stay longer.
    /// See docs/reference/drainplan.md#the-last-ready-pod. Default: 2m.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unbudgeted_wait: Option<PlanDuration>,
    /// Rules that evict, skip or wait for certain pods, or allow a loss for them. A pod gets its action from the first matching rule that
    /// has one, and its order likewise. Without an action, the plan follows the pod's label cluster.x-k8s.io/drain, if its value is skip or
    /// wait-completed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = PodPolicy::MAX_RULES))]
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
    #[serde(skip)]
    pub node_fate: NodeFate,
    #[serde(skip)]
    pub counts_on: CountsOn,
}

/// What becomes of a node after its drain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum NodeFate {
    /// The node takes pods again. The user of `drain` decides that later, and is expected to uncordon it.
    #[default]
    Returns,
    StaysCordoned,
    /// The node is deleted, with its disks and the pods that are still there.
    Deleted,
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
    /// Evict a pod if its annotation cluster-autoscaler.kubernetes.io/safe-to-evict is true, or if
    /// cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes lists all its emptyDir volumes.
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
    /// Do not evict the annotated pods.
    #[default]
    Honor,
    /// Evict the annotated pods.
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
    /// Move no pod.
    #[default]
    Never,
    /// Move a pod if its PDB can never allow the eviction, or needs more than half of timeouts.node for the pods of one node.
    WhenBlocked,
    /// Also move the only pod of a Deployment without a PDB.
    Singletons,
}

/// How to evict pods that no PodDisruptionBudget selects.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum Unbudgeted {
    /// Evict all these pods at once. A workload whose replicas share a node is then down until they have started again.
    AllAtOnce,
    /// Evict the next pod of a workload when the replacement of the previous one is Ready. The plan does not wait for a replacement that
    /// fits on no node, unless it knows of an autoscaler.
    #[default]
    OneAtATime,
}

impl PodPolicy {
    /// The most rules that a plan has.
    pub const MAX_RULES: usize = 500;

    /// Whether a rule allows the restart of some pods.
    #[must_use]
    pub fn restarts(&self) -> bool {
        self.rules.iter().any(|rule| rule.allow.contains(&Loss::Restart))
    }

    /// Returns the policy that allows these losses for all pods, and has the defaults otherwise.
    #[must_use]
    pub fn allowing(losses: &[Loss]) -> Self {
        Self { rules: vec![PodRule { allow: losses.to_vec(), ..PodRule::default() }], ..Self::default() }
    }

    /// Returns the policy without moves and restarts. A plan restarts no pod that could move, even if its move fails.
    #[must_use]
    pub fn without_help(&self) -> Self {
        let mut without = Self { surge: None, ..self.clone() };
        for rule in &mut without.rules {
            rule.allow.retain(|loss| *loss != Loss::Restart);
        }
        without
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
