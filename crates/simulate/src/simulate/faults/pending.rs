//! The faults that are still to come.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use drainplan_explain::memory::Memory;
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::{PodKey, Text};
use jiff::Timestamp;

use super::longhorn_volumes::Longhorn;
use super::scenario::{CallFault, NewPods, ScenarioStep, Update};
use crate::simulate::call::CallKind;
use crate::simulate::process::Stream;
use crate::simulate::setup::{Delay, NodeSetup};

/// What the autoscaler remembers between two scans.
#[derive(Debug)]
pub struct Autoscaler {
    /// The model of new nodes. They get its name with a number.
    pub template: NodeSetup,
    pub added: usize,
    pub unneeded_since: BTreeMap<Text, Timestamp>,
}

/// An event that only a scenario causes.
#[derive(Debug)]
pub enum FaultEvent {
    Step(ScenarioStep),
    /// A partition ends.
    Heal {
        process: usize,
        life: u32,
    },
    /// A failed watch continues.
    Resume {
        process: usize,
        life: u32,
        stream: Stream,
    },
    /// The reboot agent looks at its node.
    Agent(Text),
    /// The autoscaler looks at the cluster.
    Autoscaler(Box<Autoscaler>),
    /// Longhorn looks at the cluster.
    Longhorn(Box<Longhorn>),
    /// A command decides.
    Command {
        plan: Box<DrainPlan>,
        memory: Box<Memory>,
        killed_at: Timestamp,
    },
    /// The readiness probe of the pod with this uid asks the workload that it depends on.
    Probe(PodKey, Text),
    /// A volume is detached.
    Detach(Text),
    /// A machine is back, and its Node was deleted.
    Register {
        node: NodeSetup,
        upgraded: bool,
        well: Delay,
    },
}

/// The faults that wait for a request or a maintenance.
#[derive(Debug, Default)]
pub struct PendingFaults {
    /// The faults of the next requests of each kind.
    pub(super) calls: Vec<(CallKind, CallFault)>,
    /// The faults of requests on their way to the API server, by call.
    pub(super) on_arrival: BTreeMap<u64, CallFault>,
    /// After how many requests the leader dies, and when it starts again.
    pub(super) crash_after: Option<(u32, Duration)>,
    /// What the maintenance does to the machines, by the name of the plan.
    pub(super) updates: BTreeMap<String, Update>,
    /// The machines that an update has broken, and how long their pods run before they crash.
    pub(super) broken: BTreeMap<Text, Duration>,
    /// The reboots that machines need, by node.
    pub(super) reboots: BTreeMap<Text, Reboot>,
    /// The machines on which a package manager holds its lock.
    pub(super) locked: BTreeSet<String>,
    /// The kernel of the next boot, by node.
    pub(in crate::simulate) kernels: BTreeMap<String, String>,
    /// The revision of each DaemonSet with a rolling update.
    pub(super) rollouts: BTreeMap<String, String>,
    /// The workloads whose new pods fail.
    pub(super) new_pods: BTreeMap<String, NewPods>,
    /// What the pods of each workload need to be Ready.
    pub(super) dependencies: BTreeMap<String, Dependency>,
    pub(super) hooks: Hooks,
}

/// A workload that another one needs, and whether it has a Ready pod.
#[derive(Debug)]
pub struct Dependency {
    pub(super) needed: String,
    pub(super) is_met: bool,
}

/// A reboot that a machine needs.
#[derive(Debug)]
pub struct Reboot {
    /// The boot that it ends.
    pub(super) boot_id: Text,
    /// The boot in which the agent has last asked for a reboot.
    pub(super) asked_in: Option<Text>,
    /// Whether the next look of the agent is scheduled.
    pub(super) is_awake: bool,
}

/// The checks that fail, and the Jobs of the API server.
#[derive(Debug, Default)]
pub struct Hooks {
    /// Queries that return something, and templates that are missing.
    pub(super) failing: BTreeSet<String>,
    pub(super) is_image_missing: bool,
    pub(super) jobs: BTreeMap<String, Job>,
}

#[derive(Debug)]
pub struct Job {
    pub(super) uid: String,
    /// The name of its template says what it does: `succeeds`, `fails`, `hangs`, or `completes`, which needs no reboot. `works` is cut
    /// off by the maintenance of its plan, and `orders` succeeds some seconds before that maintenance. `picky` runs only in the zone east.
    pub(super) template: String,
    /// `None` until it is started.
    pub(super) ends_at: Option<Timestamp>,
}
