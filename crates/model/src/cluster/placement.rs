//! What a pod's spec says about the nodes it may run on. The pods of a template share it.

use std::cmp::Ordering;

use super::{Node, Resources, Selector, Text};

/// The taint of a cordoned node (`plugins/nodeunschedulable`).
const CORDON: &str = "node.kubernetes.io/unschedulable";

/// The nodes that a pod may run on, and what it needs there.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Placement {
    /// The node selector.
    pub labels: Selector,
    /// The terms of the required node affinity. The node must match one of them.
    pub terms: Vec<NodeTerm>,
    pub tolerations: Vec<Toleration>,
    /// What the containers request together.
    pub requests: Resources,
    /// The required pod affinity: such a pod must run in the same part of the cluster.
    pub near: Vec<PodTerm>,
    /// The required pod anti-affinity: no such pod may run in the same part of the cluster.
    pub apart: Vec<PodTerm>,
    /// The topology spread constraints with `DoNotSchedule`.
    pub spread: Vec<Spread>,
    /// The ports of its node that the containers use.
    pub ports: Vec<HostPort>,
    /// The scheduler deletes pods with a lower priority to make room.
    pub priority: i32,
    /// `preemptionPolicy: Never`.
    pub never_preempts: bool,
    /// The first thing in the spec that decides about its node, and that is not known here.
    pub unmodelled: Option<Unmodelled>,
}

/// Something about a pod that only the real scheduler understands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Unmodelled {
    OtherScheduler,
    ResourceClaims,
    Gates,
    Group,
    /// A toleration with the operator `Gt` or `Lt`.
    ComparingToleration,
    /// A disk that the spec names without a claim. It counts towards attach limits, and keeps other users of the disk away.
    InlineDisk,
    /// A setting that only kubelets support that declare it (`nodedeclaredfeatures`).
    NodeFeature,
    /// An extended resource that a DeviceClass provides instead of the node.
    Devices,
    /// A claim whose PersistentVolume is not known.
    UnknownVolume,
    /// A volume that has labels for its zone or region instead of a node affinity (`volumezone`).
    VolumeZone,
    /// An ephemeral volume that needs free storage on the next node.
    StorageCapacity,
    /// More volumes than other nodes are known to take (`nodevolumelimits`).
    AttachLimit,
}

impl Unmodelled {
    /// Returns its name for programs, and what to say about one pod and about several.
    #[must_use]
    pub const fn words(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::OtherScheduler => ("OtherScheduler", "has another scheduler", "have another scheduler"),
            Self::ResourceClaims => ("ResourceClaims", "uses resource claims", "use resource claims"),
            Self::Gates => ("SchedulingGates", "has scheduling gates", "have scheduling gates"),
            Self::Group => ("SchedulingGroup", "is scheduled in a group", "are scheduled in groups"),
            Self::ComparingToleration => {
                ("Tolerations", "has a toleration with Gt or Lt", "have tolerations with Gt or Lt")
            }
            Self::InlineDisk => ("InlineDisks", "has a disk without a claim", "have disks without claims"),
            Self::NodeFeature => (
                "NodeFeatures",
                "needs a feature that nodes must declare",
                "need features that nodes must declare",
            ),
            Self::Devices => {
                ("Devices", "requests a resource from a DeviceClass", "request resources from a DeviceClass")
            }
            Self::UnknownVolume => {
                ("UnknownVolumes", "has a claim without a known volume", "have claims without a known volume")
            }
            Self::VolumeZone => (
                "VolumeZones",
                "has a volume with zone labels instead of a node affinity",
                "have volumes with zone labels instead of a node affinity",
            ),
            Self::StorageCapacity => (
                "StorageCapacity",
                "needs storage for an ephemeral volume",
                "need storage for ephemeral volumes",
            ),
            Self::AttachLimit => (
                "AttachLimits",
                "has a volume that may exceed the attach limits of other nodes",
                "have volumes that may exceed the attach limits of other nodes",
            ),
        }
    }
}

/// A port of a node.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct HostPort {
    pub number: i32,
    pub protocol: Text,
    /// `None` for all addresses of the node.
    pub address: Option<Text>,
}

impl HostPort {
    /// Whether only one of the two can be used on a node.
    #[must_use]
    pub fn collides(&self, other: &Self) -> bool {
        let addresses = self.address.as_ref().zip(other.address.as_ref());
        (self.number, &self.protocol) == (other.number, &other.protocol)
            && addresses.is_none_or(|(one, two)| one == two)
    }
}

/// A term of a required pod affinity or anti-affinity.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct PodTerm {
    pub pods: Selector,
    /// Without these and `namespace_selector`, the term is about the namespace of the pod.
    pub namespaces: Vec<Text>,
    pub namespace_selector: Option<Selector>,
    /// The label whose value names the part of the cluster, such as a zone.
    pub topology_key: Text,
}

/// A topology spread constraint.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Spread {
    pub pods: Selector,
    /// The label whose value names the part of the cluster, such as a zone.
    pub topology_key: Text,
    /// By how many pods two parts may differ.
    pub max_skew: usize,
    /// With fewer parts, one more counts that has no pods.
    pub min_domains: usize,
    /// Nodes count that the pod does not select (`nodeAffinityPolicy: Ignore`).
    pub ignores_affinity: bool,
    /// Nodes do not count whose taints the pod does not tolerate (`nodeTaintsPolicy: Honor`).
    pub honors_taints: bool,
}

/// One term of a required node affinity.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct NodeTerm {
    /// Requirements on labels, without `Gt` and `Lt`.
    pub labels: Selector,
    /// The requirements with `Gt` and `Lt`: the key of a label, and how its value compares with a number.
    pub numbers: Vec<(Text, Ordering, i64)>,
    /// Names of nodes that are not allowed (`matchFields`).
    pub except: Vec<Text>,
    /// Names of allowed nodes (`matchFields`); `None` allows all names.
    pub names: Option<Vec<Text>>,
}

/// A toleration.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Toleration {
    /// Empty tolerates every key.
    pub key: Text,
    /// Tolerates every value (operator `Exists`).
    pub exists: bool,
    pub value: Text,
    /// Empty tolerates every effect.
    pub effect: Text,
}

impl Placement {
    /// Whether the labels and taints of the node allow the pod, apart from a cordon. Other pods on it, and volumes, may still not.
    #[must_use]
    pub fn admits(&self, node: &Node) -> bool {
        self.selects(node) && self.tolerates_taints(node)
    }

    /// Whether no taint of the node keeps the pod away, apart from a cordon.
    #[must_use]
    pub fn tolerates_taints(&self, node: &Node) -> bool {
        self.tolerates_all(node, |key| key == CORDON)
    }

    /// Whether no taint of the node keeps the pod away, apart from those with some keys.
    pub(super) fn tolerates_all(&self, node: &Node, is_ignored: impl Fn(&str) -> bool) -> bool {
        let hard = |effect: &str| matches!(effect, "NoSchedule" | "NoExecute");
        let mut taints = node.taints.iter().filter(|taint| hard(&taint.effect) && !is_ignored(&taint.key));
        taints.all(|taint| self.tolerates(&taint.key, &taint.value, &taint.effect))
    }

    /// Whether the labels and the name of the node allow the pod.
    #[must_use]
    pub fn selects(&self, node: &Node) -> bool {
        self.labels.matches(&node.labels)
            && (self.terms.is_empty() || self.terms.iter().any(|term| term.matches(node)))
    }

    /// Whether the pod may be scheduled to a cordoned node.
    #[must_use]
    pub fn tolerates_cordon(&self) -> bool {
        self.tolerates(CORDON, "", "NoSchedule")
    }

    /// Whether the pod tolerates one taint.
    #[must_use]
    pub fn tolerates(&self, key: &str, value: &str, effect: &str) -> bool {
        self.tolerations.iter().any(|toleration| {
            (toleration.effect.is_empty() || &*toleration.effect == effect)
                && (toleration.key.is_empty() || &*toleration.key == key)
                && (toleration.exists || &*toleration.value == value)
        })
    }
}

impl NodeTerm {
    /// Whether the node meets the term.
    #[must_use]
    pub fn matches(&self, node: &Node) -> bool {
        let holds = |(key, order, number): &(Text, Ordering, i64)| {
            node.labels
                .get(key)
                .and_then(|value| value.parse::<i64>().ok())
                .is_some_and(|value| value.cmp(number) == *order)
        };
        self.labels.matches(&node.labels)
            && self.numbers.iter().all(holds)
            && !self.except.contains(&node.name)
            && self.names.as_ref().is_none_or(|names| names.contains(&node.name))
    }
}
