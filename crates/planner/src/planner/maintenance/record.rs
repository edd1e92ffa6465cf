//! The annotation [`names::MAINTENANCE`]. A kubelet can write it too, so no value is trusted to be small or printable.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::words::shorten;
use drainplan_model::api::{Capacity, DrainPlan, MaintenanceState, WaitFor, names};
use drainplan_model::cluster::{Claim, Node, Pod};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// How long the pods must stay Ready after a reboot or an upgrade. A crashing container without a probe is Ready between its crashes.
pub const SETTLING: SignedDuration = SignedDuration::from_secs(10);
/// How long a pod that has crashed twice must stay up, and a node whose failure is to end. It is twice the kubelet's longest back-off.
pub const QUIET: SignedDuration = SignedDuration::from_mins(10);

/// How long a node is watched after a reboot or an upgrade.
pub const AFTER_RESTART: SignedDuration = SignedDuration::from_hours(1);
/// For so long after its uncordon, the reboot of a node counts as the work of its Job.
pub const AFTER_JOB: SignedDuration = SignedDuration::from_mins(10);
/// How many bytes of its cause a failure stores.
pub const MAX_CAUSE: usize = 400;

/// The last maintenance of a node. Its keys say "ordered" for a request.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", remote = "Self")]
#[allow(clippy::struct_excessive_bools, reason = "independent facts, as the Node stores them")]
pub struct NodeRecord {
    #[serde(skip_serializing)]
    pub version: Version,
    /// Only `state.rs` changes it. [`Self::state`] follows from it, the failure and the watch.
    #[serde(rename = "state", skip_serializing)]
    pub progress: Progress,
    /// Whether the node has shown that the requested work has begun. Until then, a tool or a Job may act at any time.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub begun: bool,
    /// Whether an uncordon has changed the state since the annotation was written.
    #[serde(skip)]
    pub is_stale: bool,
    pub plan: String,
    /// The claim under which the work was done. It is empty if the record is derived from the marks of a cordon.
    pub claim: String,
    pub kind: Option<WaitFor>,
    /// Whether it is a reboot, an upgrade or a Job that no fault of the node has asked for.
    pub routine: bool,
    /// The digest of the plan's spec.
    pub spec: String,
    /// The plan's `timeouts.maintenance`.
    pub timeout: SignedDuration,
    pub ordered_at: Timestamp,
    /// The boot in which a reboot was requested.
    #[serde(rename = "bootID", skip_serializing_if = "Option::is_none")]
    pub boot_id: Option<String>,
    /// The `status.lastSuccess` of the plan at that time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub previous_success: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub finished_at: Option<Timestamp>,
    /// The earliest end of the watch. Work that interrupts a watch inherits it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub watched_until: Option<Timestamp>,
    /// The other plans whose watch or failure this work has inherited, the latest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub earlier_plans: Vec<String>,
    /// Since when the node has needed this work, or earlier work that has failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub needed_since: Option<Timestamp>,
    /// The end of the last earlier work that has succeeded.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub earlier_success: Option<Timestamp>,
    /// The same, without upgrades that have kept the kernel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub earlier_reboot: Option<Timestamp>,
    pub before: Versions,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<Versions>,
    pub baseline: Baseline,
    /// While it is there, a problem of the node counts as a result of the work.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub watch: Option<Watch>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<WorkResult>,
    /// The first failure that nothing has ended yet. It may be that of earlier work.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<Failure>,
    /// The last failure, also after its end. It stops nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_failure: Option<Box<LastFailure>>,
    /// The soak of a canary, by the name of the plan that waits for it.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub soaks: BTreeMap<String, Soak>,
    /// Whether a person has accepted the node as this work has left it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub accepted: bool,
    /// The last loss of CPUs or memory that a person has accepted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resize: Option<Resize>,
    /// The lost labels, new taints and new pressure conditions that a person has accepted with this work.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accepted_changes: Option<Box<AcceptedChanges>>,
    /// Who has asked for the plan, and why.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requester: Option<Box<Requester>>,
}

/// The annotation has the whole state, for those who read it.
impl Serialize for NodeRecord {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Annotation<'r> {
            version: Version,
            state: MaintenanceState,
            #[serde(flatten, with = "NodeRecord")]
            fields: &'r NodeRecord,
        }
        Annotation { version: self.version, state: self.state(), fields: self }.serialize(to)
    }
}

impl<'de> Deserialize<'de> for NodeRecord {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        // With `remote`, serde has derived this function instead of the trait.
        Self::deserialize(from)
    }
}

/// How far the work itself has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(from = "MaintenanceState")]
pub enum Progress {
    /// The work still has its claim.
    Requested,
    /// The plan has given up the work, which may still happen.
    Unfinished,
    #[default]
    Ended,
}

impl From<MaintenanceState> for Progress {
    fn from(state: MaintenanceState) -> Self {
        match state {
            MaintenanceState::Requested => Self::Requested,
            MaintenanceState::Unfinished => Self::Unfinished,
            _ => Self::Ended,
        }
    }
}

/// Who has asked for a plan, and why. Whoever may write the plan can write anything here.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Requester {
    pub user: Option<String>,
    pub reason: Option<String>,
}

impl Requester {
    /// How many bytes of a name or a reason are kept.
    pub const MAX_TEXT: usize = 200;

    #[must_use]
    pub fn of(plan: &DrainPlan) -> Option<Self> {
        let read = |key| Some(shorten(plan.metadata.annotations.as_ref()?.get(key)?.clone(), Self::MAX_TEXT));
        Some(Self { user: read(names::REQUESTED_BY), reason: read(names::REASON) })
            .filter(|it| *it != Self::default())
    }
}

impl std::fmt::Display for Requester {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "requested by {}", self.user.as_deref().unwrap_or("an unknown user"))?;
        self.reason.iter().try_for_each(|reason| write!(f, ": {reason}"))
    }
}

/// A smaller machine that a person has accepted, because somebody may have resized the machines of a plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Resize {
    pub plan: String,
    pub at: Timestamp,
    pub before: Capacity,
    pub after: Capacity,
}

/// Changes of a node that a person has accepted, for the other nodes of a plan too.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcceptedChanges {
    pub plan: String,
    pub at: Timestamp,
    /// Such as `label disk`.
    pub changes: BTreeSet<String>,
}

/// The time for which a canary must stay healthy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Soak {
    pub since: Timestamp,
    pub time: SignedDuration,
    pub passed: bool,
}

/// What a record remembers of a failure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LastFailure {
    pub plan: String,
    pub ordered_at: Timestamp,
    pub at: Timestamp,
    pub cause: String,
    pub before: Versions,
    /// `None` if the machine went down, and was not seen with its update.
    pub after: Option<Versions>,
}

/// The format of a record. `api::migration` reads the earlier one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Version {
    #[default]
    #[serde(rename = "2")]
    Two,
}

/// What the work has come to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum WorkResult {
    Succeeded,
    /// The reboot component has declined the request.
    NotNeeded,
    /// The plan has given up the node, or is gone.
    Unfinished,
    Failed,
    /// The node was back, and did not stay healthy.
    FailedLater,
    /// The machine has rebooted after its Job had ended, with pods on it.
    RebootedLater,
}

/// The software of a node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Versions {
    pub kernel: String,
    pub kubelet: String,
}

/// What worked on a node before its maintenance.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Baseline {
    /// The keys of its DaemonSet pods and static pods.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub pods: BTreeSet<String>,
    /// Whether its other such pods count too, because nothing says which of them worked.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub all_pods: bool,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub devices: BTreeMap<String, i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub capacity: Option<Capacity>,
    /// The start-up taints that it had already.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub startup_taints: Vec<String>,
    /// The types of the conditions that it had already. If they are unknown, no condition counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub conditions: Option<Vec<String>>,
    /// The keys of its other taints. If they are unknown, no such taint counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub taints: Option<Vec<String>>,
    /// The labels that its evicted pods select, with the values that they accept.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, Vec<String>>,
}

/// What the watch of a node has seen so far.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Watch {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unhealthy_since: Option<Timestamp>,
    /// When its last unhealthy time has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovered_at: Option<Timestamp>,
    /// The sum of the earlier unhealthy times.
    #[serde(skip_serializing_if = "SignedDuration::is_zero")]
    pub unhealthy_before: SignedDuration,
    /// The boot in which the node is unhealthy and left cordoned. A person who uncordons it then accepts it as it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub left_in_boot: Option<String>,
    /// The boot ID after a Job from which the plan has expected no reboot.
    #[serde(rename = "bootID", skip_serializing_if = "Option::is_none")]
    pub boot_id: Option<String>,
    /// The boot ID as last seen. It is absent while a requested reboot may still come, so that this boot does not count against the node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_boot: Option<String>,
    /// When the machine has last booted without a request.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub booted_at: Option<Timestamp>,
    /// Whether somebody may have undone the update.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub undone: bool,
    /// Whether the kubelet has been silent all the time since the node is unhealthy, as after a power cut.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub silent: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cordon: Option<OtherCordon>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub pods: BTreeMap<String, WatchedPod>,
}

/// The cordon of a watched node that is not there for its maintenance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum OtherCordon {
    /// The node has had it since before its return, so it was never in service with the update.
    Inherited,
    /// Somebody has cordoned and emptied the node while it was healthy.
    Emptied,
}

impl Watch {
    /// Returns what the boots without a request say about a failure that begins now.
    pub fn boot(&self) -> Boot {
        if self.silent {
            Boot::AfterSilence
        } else if self.undone && self.booted_at.is_some() {
            Boot::ByHand
        } else {
            Boot::None
        }
    }
}

/// What a boot without a request says about the update on a failed node. The worst comes last.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Boot {
    /// Nothing. The node was healthy until its kubelet went silent, and a power cut ends with a boot.
    AfterSilence,
    /// There was none yet.
    #[default]
    None,
    /// Somebody may have undone the update, also one that no version shows.
    ByHand,
}

/// One pod of the baseline during the watch.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct WatchedPod {
    /// Its restart count as last seen.
    pub restarts: i32,
    /// How many of these restarts count against the node.
    pub crashes: i32,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub crashed_at: Option<Timestamp>,
    /// The uid of the owner whose evicted pod it lacks. It does not count until that pod is back.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub awaits: Option<String>,
}

/// A maintenance that has failed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Failure {
    /// The state of the maintenance that has failed. It outlasts later work on the node.
    pub state: MaintenanceState,
    pub plan: String,
    pub at: Timestamp,
    pub cause: String,
    pub stops: Reach,
    /// The digest of the last spec of that plan that has failed on the node.
    pub spec: String,
    pub baseline: Baseline,
    /// Whether only pods and devices were broken.
    pub only_pods: bool,
    /// Since when the node is healthy in service again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub healthy_since: Option<Timestamp>,
    pub kind: FailureKind,
    /// Whether the node has shown that the requested work was done.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub work_done: bool,
    /// Whether it has shown that only after its deadline, and still has the same kernel.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub late: bool,
    /// The boot in which the node has failed, or has shown that work.
    #[serde(default, rename = "bootID", skip_serializing_if = "String::is_empty")]
    pub boot_id: String,
    #[serde(default)]
    pub boot: Boot,
    /// The rule for a failure of unknown kind: see `maintenance_steps/lost_records.rs`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovers_after: Option<SignedDuration>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stable: Option<Stable>,
}

/// What has failed. Only `Health` and `Accepted` can end by themselves.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum FailureKind {
    /// Only the marks of the cordon, or a status, have told of the failure.
    #[default]
    Unknown,
    /// The node was worse at its deadline, or its work was late.
    Health,
    /// A Job has failed, or the last Job could not check the node.
    Job,
    /// The maintenance before this one has failed too, or this one has failed again.
    Repeated,
    /// Somebody may have undone the update, so the health of the node says nothing about it.
    Undone,
    /// A person has accepted a node that must stay cordoned.
    Accepted,
}

/// Which plans a failure stops.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Reach {
    /// So many nodes have passed the same work that the cause is probably another one. Or only the cordon of the failure is left.
    NoPlan,
    #[default]
    OwnPlan,
    /// The routine work of each plan that selects the node.
    AllPlans,
}

/// Since when a node is healthy with the same containers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stable {
    pub since: Timestamp,
    pub checksum: i64,
}

impl NodeRecord {
    /// Returns the text of the annotation.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Whether a plan has requested this work, or work whose watch or failure it has inherited.
    pub(crate) fn has_work_of(&self, plan: &str) -> bool {
        self.plan == plan || self.earlier_plans.iter().any(|earlier| earlier == plan)
    }

    /// Returns what the node must have, and the plan that asks for it. A failure comes before later work.
    pub(crate) fn demands(&self) -> (&str, &Baseline) {
        self.failure.as_ref().map_or((&self.plan, &self.baseline), |it| (&it.plan, &it.baseline))
    }

    /// Whether recent work may be the cause of a problem on the node.
    pub(crate) fn is_suspect(&self) -> bool {
        self.begun || self.watch.is_some() || self.failure.is_some()
    }

    /// Returns the end of the watch, if the node is watched and was back by this time.
    pub(crate) fn end_of_watch_since(&self, time: Timestamp) -> Option<Timestamp> {
        if self.watch.is_some() && self.finished_at <= Some(time) { self.watched_until } else { None }
    }

    /// Whether the claim of the work has not ended.
    pub(crate) fn is_in_work(&self) -> bool {
        self.progress == Progress::Requested
    }

    /// Returns the end of the last work that has succeeded.
    pub(crate) fn last_success(&self) -> Option<Timestamp> {
        if self.result == Some(WorkResult::Succeeded) { self.finished_at } else { self.earlier_success }
    }

    /// Returns the end of the last such work that may have booted a new kernel. An upgrade of the kubelet alone has not.
    pub(crate) fn last_reboot(&self) -> Option<Timestamp> {
        let has_new_kernel = self.after.as_ref().is_some_and(|after| after.kernel != self.before.kernel);
        let has_rebooted = self.result == Some(WorkResult::Succeeded)
            && (self.kind != Some(WaitFor::Upgrade) || has_new_kernel);
        if has_rebooted { self.finished_at } else { self.earlier_reboot }
    }

    /// Returns since when the node needs work that has failed, and that nobody has accepted.
    pub(crate) fn unmet_need(&self) -> Option<Timestamp> {
        if self.failure.as_ref()?.needs_cordon() { self.needed_since } else { None }
    }

    /// Whether the node has a failure that stops a plan.
    pub(crate) fn stops_a_plan(&self) -> bool {
        self.failure.as_ref().is_some_and(|failure| failure.stops != Reach::NoPlan)
    }

    /// Returns the part of the claim that all nodes of a run share.
    pub(crate) fn run(&self) -> &str {
        self.claim.rsplit_once('/').map_or("", |(run, _)| run)
    }

    /// Whether a run of the plan with this uid has requested the work.
    pub(crate) fn is_of_run(&self, uid: &str, run: i32) -> bool {
        Claim::parse(&self.claim).is_some_and(|claim| claim.uid == uid && claim.run.parse() == Ok(run))
    }

    /// Returns which plans stop if this work has broken the node.
    pub(crate) fn reach(&self) -> Reach {
        if self.routine { Reach::AllPlans } else { Reach::OwnPlan }
    }

    /// Returns a failure of this work.
    pub(crate) fn new_failure(&self, at: Timestamp, cause: String) -> Failure {
        Failure {
            state: MaintenanceState::Failed,
            plan: self.plan.clone(),
            at,
            cause,
            stops: self.reach(),
            spec: self.spec.clone(),
            baseline: self.baseline.clone(),
            kind: FailureKind::Health,
            work_done: true,
            ..Failure::default()
        }
    }

    /// Returns since when the watched node is worse than before the work.
    #[must_use]
    pub fn unhealthy_since(&self) -> Option<Timestamp> {
        self.watch.as_ref()?.unhealthy_since
    }

    /// Returns when the watched node came back, or has last become healthy again.
    pub(crate) fn back_since(&self) -> Option<Timestamp> {
        self.watch.as_ref()?.recovered_at.or(self.finished_at)
    }

    /// Whether somebody else has cordoned and emptied the watched node while it was healthy. It may be about to leave the cluster.
    pub(crate) fn was_emptied(&self) -> bool {
        self.failure.is_none()
            && self.watch.as_ref().is_some_and(|watch| watch.cordon == Some(OtherCordon::Emptied))
    }

    /// Whether the failed node may be without its update, so that only a person can let the other nodes go on.
    pub(crate) fn needs_acceptance(&self, node: &Node) -> bool {
        self.is_rolled_back(node) || self.failure.as_ref().is_some_and(Failure::was_booted_by_hand)
    }

    /// Whether the work has failed, or was given up.
    pub(crate) fn is_incomplete(&self) -> bool {
        matches!(self.result, Some(WorkResult::Failed | WorkResult::Unfinished))
    }

    /// Returns the result as the one word that `kubectl drainplan nodes` prints.
    pub(crate) fn result_name(&self) -> String {
        self.result.map_or_else(|| "InProgress".to_owned(), |result| format!("{result:?}"))
    }

    /// Whether plans wait for the node. An autoscaler that removed it would end their wait.
    pub(crate) fn holds_plans(&self) -> bool {
        self.stops_a_plan() || self.unhealthy_since().is_some()
    }

    /// Whether the node runs a version again that this work had replaced.
    pub(crate) fn went_back(&self, node: &Node) -> bool {
        self.after.as_ref().is_some_and(|after| self.before.are_on(after, node))
    }

    /// Whether the failed node came back after its deadline with the same kernel.
    pub(crate) fn came_back_late(&self, node: &Node) -> bool {
        let was_never_updated = self.last_failure.as_ref().is_some_and(|last| last.after.is_none());
        self.failure
            .as_ref()
            .is_some_and(|it| it.late || (it.work_done && was_never_updated && self.is_rolled_back(node)))
    }

    /// Whether the node runs the kernel or the kubelet again that it had before its last failure.
    pub(crate) fn is_rolled_back(&self, node: &Node) -> bool {
        self.last_failure.as_ref().is_some_and(|last| match &last.after {
            Some(after) => last.before.are_on(after, node),
            None => !last.before.kernel.is_empty() && last.before.kernel == short(&node.kernel_version),
        })
    }
}

/// Returns since when the reboot agent has asked for a reboot of its machine.
pub fn reboot_required_since(node: &Node) -> Option<Timestamp> {
    let since = node.annotations.get(names::REBOOT_REQUIRED_SINCE)?;
    if node.labels.get(names::REBOOT_REQUIRED).is_some() { since.parse().ok() } else { None }
}

impl Failure {
    /// Whether the node stays cordoned for this failure.
    pub fn needs_cordon(&self) -> bool {
        matches!(self.state, MaintenanceState::Failed | MaintenanceState::Recovering)
    }
}

impl WatchedPod {
    pub fn first_seen(pod: &Pod) -> Self {
        Self { restarts: pod.restarts(), ..Self::default() }
    }
}

impl Versions {
    pub fn of(node: &Node) -> Self {
        Self { kernel: short(&node.kernel_version), kubelet: short(&node.kubelet_version) }
    }

    /// Whether a node runs these versions rather than the other ones, in a part in which the two differ.
    pub fn are_on(&self, other: &Self, node: &Node) -> bool {
        let now = Self::of(node);
        (self.kernel != other.kernel && self.kernel == now.kernel)
            || (self.kubelet != other.kubelet && self.kubelet == now.kubelet)
    }
}

/// Cuts a text that a kubelet reports.
pub fn short(text: &str) -> String {
    text.chars().take(100).collect()
}

impl Baseline {
    /// How many bytes the pods of a baseline may take, with what their watch adds: about 50 pods.
    const POD_BYTES: usize = 8 * 1024;
    const BYTES_OF_WATCH: usize = 120;

    /// Returns the baseline of a node about which nothing was recorded.
    pub fn unknown() -> Self {
        Self { all_pods: true, ..Self::default() }
    }

    /// Makes it fit into a record. If pods are left out, all pods of the node count.
    pub fn bounded(mut self) -> Self {
        let mut bytes = 0;
        self.pods.retain(|key| {
            bytes += key.len() + Self::BYTES_OF_WATCH;
            bytes <= Self::POD_BYTES
        });
        self.all_pods |= bytes > Self::POD_BYTES;
        self
    }

    /// Leaves only what counts for a node in service, whose labels and taints people may change.
    pub fn ignore_labels_and_taints(&mut self) {
        self.labels.clear();
        self.taints = None;
    }

    /// Leaves only what counts with `awaitNodePods: false`.
    pub fn ignore_pods(&mut self) {
        self.pods.clear();
        self.all_pods = false;
        self.devices.clear();
        self.capacity = None;
    }
}
