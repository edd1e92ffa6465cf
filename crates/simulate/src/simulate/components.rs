//! What the simulated controllers, operators and kubelets remember.

use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;

use super::setup::{Delay, NodeSetup, Template, WorkloadSetup};
use crate::cluster::{Machine, OwnerRef, Pod, PodKey, Text};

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
    /// The number of the first pod of a StatefulSet.
    pub(super) first_ordinal: i32,
    /// The uids of the pods of a Job that have succeeded. They still count after their deletion.
    pub(super) succeeded: BTreeSet<Text>,
    /// The uids of those that were deleted before their end. Each has taken one retry.
    pub(super) failed: BTreeSet<Text>,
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

/// What Karpenter knows, and what it is doing.
#[derive(Debug, Clone)]
pub(super) struct KarpenterState {
    pub drifted: BTreeMap<Text, Timestamp>,
    /// How long a machine with the present image takes to join.
    pub joins: Delay,
    /// How many nodes the NodePool's budget allows at once.
    pub budget: usize,
    pub commands: BTreeMap<Text, Replacement>,
    /// How many machines it has started.
    pub machines: usize,
    pub next_poll: Timestamp,
    pub is_due: bool,
}

/// The replacement of one node.
#[derive(Debug, Clone)]
pub(super) enum Replacement {
    Starting { machine: Machine, joins: Delay },
    Draining,
}
