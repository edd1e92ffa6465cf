//! The steps of a scenario: what people, machines and networks do to the cluster.

use std::time::Duration;

use drainplan_model::api::{DrainPlan, OnNodeTimeout};
use drainplan_model::cluster::{PodKey, Text};

use super::longhorn_volumes::Longhorn;
use crate::simulate::call::CallKind;
use crate::simulate::components::NodeStep;
use crate::simulate::process::Stream;
use crate::simulate::setup::{BudgetSetup, Delay, NodeSetup, WorkloadSetup};

/// Something that people, machines or networks do to the cluster.
#[derive(Debug, Clone, PartialEq)]
pub enum ScenarioStep {
    // --- people ---
    Cordon(String),
    Uncordon(String),
    /// Puts a taint `key:NoSchedule` on a node.
    Taint(String, String),
    Untaint(String, String),
    /// Removes the label with this key from a node.
    Unlabel(String, String),
    /// Removes all annotations of a node, also the claim.
    StripAnnotations(String),
    /// Ends the maintenance of a node for a plan, by the annotation.
    Release(String, String),
    /// Removes the maintenance label of a node.
    StripLabel(String),
    /// Sets the annotation that keeps a claimed node cordoned.
    Veto(String),
    /// Runs `kubectl drainplan drain` with this plan, and kills the command after a while.
    Drain(Box<DrainPlan>, Duration),
    AddNode(NodeSetup),
    DeleteNode(String),
    AddWorkload(Box<WorkloadSetup>),
    /// Sets the scale of a workload, by namespace and name.
    Scale(String, i32),
    /// Changes the template of a Deployment.
    RollDeployment(String),
    /// The pods of the first workload are Ready only while the second one has a Ready pod.
    DependOn(String, String),
    /// Deletes the n-th pod of a workload.
    DeletePod(String, usize),
    /// Deletes the pods of a workload that are not Ready.
    DeleteUnreadyPods(String),
    /// New pods of a workload start, and never become Ready.
    BreakNewPods(String),
    /// New pods of a workload fail in a way that shows, or that ends (`None`).
    FailNewPods(String, Option<NewPods>),
    /// A DaemonSet replaces its pod on a node by one of this revision.
    RollOut {
        workload: String,
        node: String,
        revision: String,
    },
    /// A DaemonSet begins the rolling update to a revision, whose pods take so long to become Ready.
    UpdateDaemonSet {
        workload: String,
        revision: String,
        ready: Delay,
    },
    /// An autoscaler begins to remove nodes, and to add nodes like this one.
    StartAutoscaler(NodeSetup),
    /// Longhorn begins to run on all nodes.
    StartLonghorn(Box<Longhorn>),
    /// The images of Jobs cannot be pulled (true), or that ends.
    SetImageMissing(bool),
    /// Evicts the n-th pod of a workload.
    EvictPod(String, usize),
    /// Evicts the pod with this name and uid.
    EvictByName(PodKey, Text),
    /// Creates a budget, or changes the spec of the budget with this name.
    PutBudget(BudgetSetup),
    /// By namespace and name.
    DeleteBudget(String, String),
    CreatePlan(Box<DrainPlan>),
    EditPlan(String, PlanEdit),
    DeletePlan(String),
    /// Runs `kubectl drainplan resume --accept` for a plan.
    Accept(String),
    /// A query begins to return something or a template is missing (true), or that ends.
    SetFailing(String, bool),
    /// Deletes the Jobs of all plans.
    DeleteJobs,

    // --- machines ---
    /// The kubelet and everything else on the node stop.
    KubeletDies(String),
    KubeletReturns(String),
    /// An update needs a reboot, and the machine has the reboot component.
    RequireReboot(String),
    /// The reboot component shows on its node that it works.
    SignAgent(String),
    /// The machine needs no reboot any more, as after a reboot by hand. Its node may still have the label.
    RequireNoReboot(String),
    /// A package manager holds its lock on a machine (true), or releases it.
    SetLocked(String, bool),
    /// The next boot of a machine has this kernel.
    InstallKernel(String, String),
    /// The DaemonSet pods and static pods of a node stop working (true), or work again.
    SetNodePodsBroken(String, bool),
    /// The machine reboots: it is down for `away`, and Ready `well` later.
    Reboot {
        node: String,
        away: Duration,
        well: Delay,
    },
    /// The machine reboots with another version of the kubelet.
    Upgrade {
        node: String,
        away: Duration,
        well: Delay,
    },
    /// A volume is attached to a node for a while.
    Attach(String, String, Delay),
    /// A detector sets a condition of a node, by its type, to True or to False.
    SetCondition(String, String, bool),
    /// The kubelet reports disk pressure.
    NodePressed(String),
    NodeRelieved(String),
    /// The n-th pod of a workload is in a crash loop for a while.
    PodFails(String, usize, Duration),
    ManagerStops,
    ManagerStarts,
    SchedulerStops,
    SchedulerStarts,
    /// The controller loses the permission to evict pods.
    RevokePermission,
    GrantPermission,

    // --- the controller's processes, by number ---
    /// A process is killed and starts again after a while.
    Crash(usize, Duration),
    /// The leader dies right after so many more of its calls were carried out, and before it learns that.
    CrashAfterCalls(u32, Duration),
    /// A process has no connection to the API server for a while.
    Partition(usize, Duration),
    /// The leader stops gracefully and starts again after a while.
    HandOver(Duration),

    // --- watches of a process ---
    /// Events are delayed for a while.
    WatchStalls(usize, Stream, Duration),
    /// Events are lost for a while, unnoticed. Then the watch starts again with a list.
    WatchBreaks(usize, Stream, Duration),
    /// The last events are delivered again.
    WatchRepeats(usize, Stream, usize),
    /// The watch fails, and its process notices that. After a while it continues with the events that it has missed.
    WatchFails(usize, Stream, Duration),
    /// No process reaches the API server for a while. Then their watches list again, one after the other.
    ServerRestarts(Duration),

    /// All faults end: stopped components start, kubelets report again, and requests succeed.
    FaultsStop,

    // --- calls ---
    /// The next request of this kind has a fault.
    Call(CallKind, CallFault),
}

impl NodeStep {
    /// Returns the same step as a scenario names it, for the trace.
    pub fn to_scenario_step(&self) -> ScenarioStep {
        match self.clone() {
            Self::Add(setup) => ScenarioStep::AddNode(setup),
            Self::Delete(node) => ScenarioStep::DeleteNode(node),
            Self::Reboot { node, away, well } => ScenarioStep::Reboot { node, away, well },
            Self::Upgrade { node, away, well } => ScenarioStep::Upgrade { node, away, well },
            Self::Release(node, plan) => ScenarioStep::Release(node, plan),
        }
    }
}

/// How the new pods of a workload fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NewPods {
    AreRefused,
    Crash,
    LackImage,
}

/// A change of a plan's spec.
#[derive(Debug, Clone, PartialEq)]
pub enum PlanEdit {
    Suspend(bool),
    NodeTimeout(u64),
    MaintenanceTimeout(u64),
    PlanTimeout(Option<u64>),
    OnNodeTimeout(OnNodeTimeout),
    MaxFailedNodes(i32),
    /// Selects nodes by name.
    Names(Vec<String>),
    /// Allows the eviction of pods without a controller and with emptyDir data.
    AllowAll,
    /// Starts a run in each window, or only the present one.
    Repeat(bool),
    /// Ends `preflightOnly`.
    PreflightIsOver,
    /// Sets `afterDrain.kubeletVersion`.
    KubeletVersion(String),
}

/// A fault of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CallFault {
    /// It is lost on the way.
    Lost,
    /// It takes effect, but its response is lost.
    ResponseLost,
    /// It is delayed.
    Slow(Duration),
    /// It is refused with this code.
    Refused(u16),
    /// It takes effect, but its response reports an error.
    Misreported(u16),
}

/// What the reboots and upgrades of a plan do to their machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Update {
    /// The DaemonSet pods and static pods crash again and again, each time after they were Ready for so long.
    pub crashes_after: Option<Duration>,
    /// The Node is deleted while the machine is off, and registered again when it is back.
    pub deletes_node: bool,
}
