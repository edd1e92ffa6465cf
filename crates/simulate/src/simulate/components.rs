//! What the simulated controllers, operators and kubelets remember.

use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::memory::Attempts;
use drainplan_model::cluster::{OwnerRef, Pod, PodKey, Text};
use drainplan_planner::planner::{Focus, Helper};
use foldhash::{HashMap, HashSet};
use jiff::Timestamp;

use super::setup::{Delay, NodeSetup, Template, WorkloadSetup};

/// A workload and its controller.
#[derive(Debug)]
pub struct Owner {
    pub(super) setup: WorkloadSetup,
    /// The reference that its pods have to their controller.
    pub(super) reference: Option<Arc<OwnerRef>>,
    /// The uid of a Deployment. Its pods refer to its ReplicaSet.
    pub(super) deployment: Option<Text>,
    pub(super) template: Arc<Template>,
    /// How many pods it has created.
    pub(super) created: u64,
    /// One of its pods, if it was copied from a real cluster. New pods are like it.
    pub(super) model: Option<Arc<Pod>>,
    /// The copied pods of a custom resource, if each has its own name and claims. A replacement has them too.
    pub(super) instances: Vec<Arc<Pod>>,
    /// What else the real cluster has shown of it.
    pub(super) seen: Seen,
    /// The number of the first pod of a StatefulSet.
    pub(super) first_ordinal: i32,
    /// The uids of the pods of a Job that have succeeded. They still count after their deletion.
    pub(super) succeeded: BTreeSet<Text>,
    /// The uids of those that were deleted before their end. Each has taken one retry.
    pub(super) failed: BTreeSet<Text>,
}

/// The state of a workload in a real cluster.
#[derive(Debug, Default)]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
pub struct Seen {
    /// The pods of a StatefulSet, by name. Each replacement is like the pod with its name.
    pub(super) members: HashMap<Text, Arc<Pod>>,
    /// The pods that do not become Ready, or keep crashing.
    pub(super) broken: Vec<Arc<Pod>>,
    /// Its newest pod fails, and only older ones are Ready, as after the loss of an image or a Secret.
    pub(super) breaks_new_pods: bool,
    /// A quota refuses one of its pods already, so it competes for each place that an eviction frees.
    pub(super) awaits_quota: bool,
    /// Why the controller does not create its missing pods.
    pub(super) refusal: Option<Refusal>,
    /// One of its pods is among [`Admissions::stuck_pods`].
    pub(super) has_stuck_pod: bool,
    /// Only its budgets suggest an operator.
    pub(super) is_operator_guessed: bool,
}

/// What an operator remembers.
#[derive(Debug, Default)]
pub struct Operator {
    /// Uids of the pods whose eviction was requested.
    pub(super) requested: BTreeSet<Text>,
    pub(super) roles: Option<Roles>,
}

/// The label by which the operator of a database assigns roles, and its values.
#[derive(Debug, Clone)]
pub struct Roles {
    pub(super) label: Text,
    pub(super) primary: Text,
    pub(super) replica: Option<Text>,
}

/// The kubelet of a node.
#[derive(Debug, Default)]
pub struct Kubelet {
    /// Since when it does not report.
    pub(super) silent_since: Option<Timestamp>,
    /// Steps of pods that wait until it reports again.
    pub(super) parked: Vec<(PodKey, Text, PodStep)>,
}

/// The progress of a pod through its life.
#[derive(Debug, Clone)]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
pub struct PodState {
    pub(super) template: Arc<Template>,
    /// The workload, by namespace and name.
    pub(super) owner: Option<String>,
    /// The kubelet has started it.
    pub(super) begun: bool,
    /// The kubelet is stopping it.
    pub(super) ending: bool,
    /// Its container is in a crash loop.
    pub(super) failing: bool,
    /// Its machine has rebooted, and the kubelet has not reported that for the pod yet.
    pub(super) rebooted: bool,
}

impl PodState {
    pub(super) fn new(template: Arc<Template>, owner: Option<String>) -> Self {
        Self { template, owner, begun: false, ending: false, failing: false, rebooted: false }
    }
}

/// A step in the life of a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PodStep {
    Start,
    Ready,
    Complete,
    /// The kubelet reports a new container after a reboot.
    Restart,
    /// The container crashes because of a bad update.
    #[cfg(any(test, feature = "faults"))]
    Crash,
    /// A crash loop ends.
    #[cfg(any(test, feature = "faults"))]
    Recover,
    End,
    /// Somebody removes the finalizer.
    Release,
}

/// A step of the maintenance of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WorkStep {
    /// The name of the plan.
    Begin(String),
    /// The machine is running again.
    Back {
        upgraded: bool,
        well: Delay,
    },
    Well,
    /// The Node is deleted, and a new one joins after this time.
    Delete(Delay),
    Release(String),
}

/// Something that a maintenance does to a node.
#[derive(Debug, Clone)]
pub enum NodeStep {
    Add(NodeSetup),
    Delete(String),
    /// The machine is down for `away`, and Ready `well` later.
    Reboot {
        node: String,
        away: Duration,
        well: Delay,
    },
    /// The same, with another version of the kubelet.
    Upgrade {
        node: String,
        away: Duration,
        well: Delay,
    },
    /// Ends the maintenance of a node for a plan, by the annotation.
    Release(String, String),
}

/// What the simulated API server remembers about quotas, and about the pods that it has refused.
#[derive(Debug, Default)]
pub struct Admissions {
    /// The indexes of the quotas, by namespace.
    pub(super) quotas: HashMap<Text, Vec<usize>>,
    /// How many pods each namespace with a quota had at the start.
    pub(super) pods_at_start: HashMap<Text, usize>,
    /// How much more than at the start the pods use, by the index of a quota and the name of its entry.
    pub(super) spent: HashMap<(usize, Text), i128>,
    /// Why and since when a controller cannot create its pod, by its key.
    pub(super) refused: BTreeMap<String, (Refusal, Timestamp)>,
    /// The uids of the Pending pods that the real scheduler does not place, although this one would.
    pub(super) stuck_pods: HashSet<Text>,
    /// The claims of the disks for one node that several pods use.
    pub(super) common_disks: HashSet<PodKey>,
}

/// Why a pod gets no replacement that runs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Refusal {
    /// The quota with this namespace and name has too little of this entry left.
    Quota(Text, Text, Text),
    /// The quota limits an entry for which the pod has no amount.
    Unspecified(Text, Text),
    /// The webhook with this name fails closed, and its Service has no Ready pod.
    Webhook(Text, PodKey),
    /// The template names a node that is gone.
    NoNode(Text),
    /// The controller has failed before the simulation began, with this message.
    Failing(Text),
    /// A pod was missing before the simulation began, and nothing says why.
    Missing,
    /// Another pod keeps the disk of this claim attached to the old node.
    Attached(PodKey),
    /// The template of a StatefulSet has changed, and no pod of it is Ready.
    Untried,
    /// The pod runs once, and its owner is neither a Job nor has it replicas.
    RunsOnce,
}

impl Refusal {
    /// Whether it applies only in the worst case.
    #[must_use]
    pub fn is_doubtful(&self) -> bool {
        matches!(self, Self::Missing | Self::Untried | Self::RunsOnce)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Quota(namespace, name, entry) => {
                write!(f, "exceeded quota: {name}, for {entry} in namespace {namespace}")
            }
            Self::Unspecified(name, entry) => write!(f, "quota {name} requires {entry}, which the pod lacks"),
            Self::Webhook(name, PodKey { namespace, name: service }) => {
                write!(
                    f,
                    "webhook {name} fails closed, and its Service {namespace}/{service} has no Ready pod"
                )
            }
            Self::NoNode(node) => write!(f, "its template has nodeName: {node}, and that node is gone"),
            Self::Failing(message) => write!(f, "its controller fails already: {message}"),
            Self::Missing => f.write_str("its controller has not created a pod that is missing now"),
            Self::Attached(PodKey { name, .. }) => {
                write!(f, "another pod keeps the disk of claim {name} attached to the old node")
            }
            Self::Untried => {
                f.write_str("an eviction rolls out its changed template, which no pod has run yet")
            }
            Self::RunsOnce => f.write_str("its pods run once, and their owner need not replace them"),
        }
    }
}

/// A helper that runs.
#[derive(Debug)]
pub(super) struct RunningHelper {
    pub helper: Helper,
    /// Without one, it judges all nodes after each change.
    pub focus: Option<Focus>,
    pub attempts: Attempts,
    pub due: Option<Timestamp>,
    /// Whether a move waits, perhaps for room. Any pod may then matter.
    pub has_delay: bool,
}
