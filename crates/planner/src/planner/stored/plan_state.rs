//! The fields of a status that the planner reads back. The rest of a status is a report.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::api::{
    CanaryPhase, DrainPlan, DrainPlanStatus, JobStatus, LastRun, MaintainedNode, MaintenanceStatus, Message,
    MovedOwner, NewNodes, NodeNames, NodePhase, NodeReason, NodeStage, NodeStatus, PlanPhase, Predictions,
    Problem, ReturnedPod, SurgedDeployment, UnansweredNode, WarningReason, WorseNode, YieldedNode, migration,
    names,
};
use drainplan_model::cluster::{Claim, Node, Text};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

/// How many warnings a status lists.
pub const MAX_WARNINGS: usize = 10;

/// The state of a plan, as its status has it.
#[derive(Debug, Clone, PartialEq)]
pub struct PlanState {
    /// The number of the run, counted from 1.
    pub run: i32,
    /// The last run that has ended, if the plan repeats.
    pub last: Option<LastRun>,
    /// The last run whose results are all stored on its nodes, with `repeat: WhenNeeded`.
    pub recorded_run: Option<i32>,
    /// When the run started.
    pub started_at: Option<Timestamp>,
    /// When and how the run ended.
    pub finished: Option<(Timestamp, PlanPhase)>,
    /// When a preflight over many nodes ran last.
    pub preflight_at: Option<Timestamp>,
    /// Since when no node is in progress and none can be started.
    pub idle_since: Option<Timestamp>,
    /// From when on the results of checks count; `None` while a node is being released.
    pub checks_from: Option<Timestamp>,
    /// Since when only checks keep the plan from going on.
    pub awaiting_checks_since: Option<Timestamp>,
    /// The seconds of that wait before it was paused.
    pub awaited_checks_seconds: i32,
    /// Since when the plan waits for its turn among the plans that share a check.
    pub awaiting_turn_since: Option<Timestamp>,
    /// The canaries that were deleted before they had passed.
    pub lost_canaries: Vec<String>,
    /// The nodes that are worse after their maintenance, and the last one that was deleted, in all runs.
    pub worse_nodes: Vec<WorseNode>,
    /// What the nodes need that take the place of deleted ones. It outlasts a failed run while nodes need maintenance.
    pub new_nodes: Option<NewNodes>,
    /// When the last maintenance began that has succeeded, in all runs.
    pub last_success: Option<Timestamp>,
    /// `None` until a node with predictable pods starts.
    pub predictions: Option<Predictions>,
    /// Nodes that were maintained within a day, in all runs.
    pub maintained: Vec<MaintainedNode>,
    /// The Jobs of nodes, in the order in which they were added.
    pub jobs: Vec<JobStatus>,
    /// How many starts of nodes have had Jobs, in all runs.
    pub job_attempts: i32,
    /// Names in `nodes.names` that have never matched a node.
    pub missing: BTreeSet<String>,
    /// How many members the control plane had when the run started.
    pub control_plane_members: Option<i32>,
    /// The risks that the run has taken, and what it has cost.
    pub warnings: Vec<Problem>,
    /// Nodes that were started or have ended, by name.
    pub nodes: BTreeMap<Text, NodeState>,
    /// More nodes that have ended. The status has only their names.
    pub unlisted: Arc<UnlistedNodes>,
    /// Nodes that were uncordoned to resolve a deadlock, in that order.
    pub yielded: Vec<YieldedNode>,
    /// Nodes that were uncordoned because an operator did not move its pod.
    pub unanswered: Vec<UnansweredNode>,
    /// Deployments that still have a replica that an earlier release has added.
    pub surges: Vec<SurgedDeployment>,
    /// Owners whose pods the plan moves, by uid, until their replacements are Ready.
    pub moved: BTreeMap<Text, Arc<MovedOwner>>,
}

/// A plan and the state in its status.
#[derive(Debug, Clone)]
pub struct KnownPlan {
    pub plan: Arc<DrainPlan>,
    pub state: Arc<PlanState>,
}

impl KnownPlan {
    pub fn name(&self) -> &str {
        self.plan.metadata.name.as_deref().unwrap_or_default()
    }

    pub fn uid(&self) -> &str {
        self.plan.metadata.uid.as_deref().unwrap_or_default()
    }

    /// Returns up to when a person has accepted the lost nodes and the new nodes of the plan.
    pub fn accepted_until(&self) -> Option<Timestamp> {
        self.plan.metadata.annotations.as_ref()?.get(names::LOSSES_ACCEPTED)?.parse().ok()
    }

    /// Whether somebody deletes the plan.
    pub fn is_being_deleted(&self) -> bool {
        self.plan.metadata.deletion_timestamp.is_some()
    }

    /// Whether the plan has the finalizer. It makes sure that the nodes are released before the plan is gone.
    pub fn has_finalizer(&self) -> bool {
        self.plan.metadata.finalizers.iter().flatten().any(|finalizer| finalizer == names::FINALIZER)
    }

    /// Whether the spec has changed since the last status.
    pub fn has_new_spec(&self) -> bool {
        self.plan.status.as_ref().and_then(|status| status.observed_generation)
            != self.plan.metadata.generation
    }

    /// Whether the plan is in a run, or before its first one.
    pub fn is_active(&self) -> bool {
        self.state.finished.is_none()
            && self.plan.metadata.deletion_timestamp.is_none()
            && !self.is_restored()
    }

    /// Whether a plan of this name had ended, and this one is a copy of it that has not started.
    pub fn is_restored(&self) -> bool {
        if self.state.started_at.is_some() || self.plan.spec.repeats() {
            return false;
        }
        let ended =
            self.plan.metadata.annotations.as_ref().and_then(|all| all.get(names::ENDED)?.split_once('/'));
        ended.is_some_and(|(name, uid)| name == self.name() && uid != self.uid())
    }

    /// Whether the plan only checks its nodes.
    pub fn is_preflight(&self) -> bool {
        self.plan.spec.preflight_only && self.state.started_at.is_none()
    }

    /// Returns the claim that the plan has had on a node of its status.
    pub fn claim_for(&self, node: &NodeState) -> String {
        Claim::value(self.name(), self.uid(), self.state.run, node.started_at.unwrap_or_default(), None)
    }

    /// Whether a node is a canary that the plan observes now.
    pub fn observes(&self, node: &Node) -> bool {
        let state = self.state.nodes.get(&node.name).filter(|state| *state.uid == *node.uid);
        self.is_active() && self.plan.spec.canary().is_some() && state.is_some_and(NodeState::is_observed)
    }
}

/// Nodes that have ended and of which a long status has only the names, each list by name.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct UnlistedNodes {
    pub done: NodeNames,
    pub failed: NodeNames,
    pub skipped: NodeNames,
    /// How many pods were evicted from these nodes.
    pub evicted: i32,
}

/// The state of a node that was started or has ended.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct NodeState {
    /// The uid of the node. Empty if nobody has seen the node.
    pub uid: String,
    /// Only `transition::apply` changes it. A plan keeps no state for a Pending node.
    pub phase: NodePhase,
    /// Stage, reason and message of a node in progress are not read back: each decision derives them.
    pub stage: Option<NodeStage>,
    pub reason: Option<NodeReason>,
    pub message: Option<Message>,
    pub started_at: Option<Timestamp>,
    /// When the node was empty. Its maintenance starts then.
    pub drained_at: Option<Timestamp>,
    /// The boot ID at the start of maintenance.
    pub boot_id: Option<String>,
    /// The kubelet's version at the start of maintenance.
    pub kubelet_version: Option<String>,
    /// Only `maintenance/` changes its state, and reads its flags.
    pub maintenance: MaintenanceStatus,
    pub canary: Option<CanaryPhase>,
    pub finished_at: Option<Timestamp>,
    /// How many pods were evicted from the node.
    pub evicted: i32,
    /// Pods that came back although the node is cordoned.
    pub returned: Vec<ReturnedPod>,
    /// The budgets whose pods go first, because the other nodes have too little room.
    pub awaiting_room: Vec<String>,
    /// Pods that tolerate the cordon.
    pub tolerating: Vec<ReturnedPod>,
    /// Since when the empty node waits for the replacements of these pods.
    pub empty_since: Option<Timestamp>,
    /// How often the node was released because of its operators.
    pub times_unanswered: i32,
    /// The uids of pods whose operators have not reacted yet.
    pub awaited: Vec<String>,
    /// Since when these operators could react.
    pub awaited_since: Option<Timestamp>,
    /// The budgets whose role no pod on another node has yet.
    pub switchovers: Vec<String>,
    /// Since when all their operators have reacted, or when the last switchover has ended.
    pub switchovers_since: Option<Timestamp>,
    /// Since when the pods that were left at the deadline are deleted.
    pub deleting_since: Option<Timestamp>,
    /// The VolumeAttachments that nothing used when the drain began.
    pub unused_attachments: Vec<String>,
}

impl Default for PlanState {
    fn default() -> Self {
        Self::of_status(&DrainPlanStatus::default())
    }
}

impl PlanState {
    /// Reads the state from the status of a plan.
    #[must_use]
    pub fn of(plan: &DrainPlan) -> Self {
        plan.status.as_ref().map_or_default(Self::of_status)
    }

    fn of_status(status: &DrainPlanStatus) -> Self {
        let has_state = |node: &&NodeStatus| node.phase != NodePhase::Pending;
        let nodes = status.nodes.iter().filter(has_state);
        let nodes: BTreeMap<Text, NodeState> =
            nodes.map(|node| (Text::from(node.name.as_str()), NodeState::of(node))).collect();
        let unlisted = |names: &NodeNames| {
            let is_listed = nodes.keys().any(|name| names.has(name));
            if is_listed {
                names.iter().filter(|name| !nodes.contains_key(*name)).collect()
            } else {
                names.clone()
            }
        };
        let unlisted = UnlistedNodes {
            done: unlisted(&status.more_done),
            failed: unlisted(&status.more_failed),
            skipped: unlisted(&status.more_skipped),
            evicted: evicted_from_unlisted(status),
        };
        let is_end = |phase: PlanPhase| matches!(phase, PlanPhase::Completed | PlanPhase::Failed);
        let finished = status.finished_at.as_ref().map(|time| (time.0, status.phase));
        let finished =
            finished.or_else(|| status.ended_run().map(|last| (last.finished_at.0, Some(last.phase))));
        Self {
            run: status.current_run(),
            last: status.last_run.clone(),
            recorded_run: status.needs.as_ref().and_then(|needs| needs.recorded_run),
            started_at: status.started_at.as_ref().map(|time| time.0),
            finished: finished
                .map(|(at, phase)| (at, phase.filter(|phase| is_end(*phase)).unwrap_or(PlanPhase::Failed))),
            yielded: status.notes.yielded.clone(),
            unanswered: status.notes.unanswered.clone(),
            surges: status.surges.clone(),
            moved: status.moved.iter().map(|owner| (owner.uid.as_str().into(), Arc::clone(owner))).collect(),
            preflight_at: status.notes.preflight_at.as_ref().map(|time| time.0),
            idle_since: status.idle_since.as_ref().map(|time| time.0),
            checks_from: status.notes.checks_from.as_ref().map(|time| time.0),
            awaiting_checks_since: status.awaiting_checks_since.as_ref().map(|time| time.0),
            awaited_checks_seconds: status.notes.awaited_checks_seconds,
            awaiting_turn_since: status.notes.awaiting_turn_since.as_ref().map(|time| time.0),
            predictions: status.notes.predictions.clone(),
            lost_canaries: status.lost_canaries.clone(),
            worse_nodes: status.notes.worse_nodes.clone(),
            new_nodes: status.notes.new_nodes.clone(),
            last_success: status.notes.last_success.as_ref().map(|time| time.0),
            maintained: status.notes.maintained.clone(),
            jobs: status.jobs.clone(),
            job_attempts: status.notes.job_attempts,
            missing: status.missing_nodes.iter().cloned().collect(),
            control_plane_members: status.notes.control_plane_members,
            warnings: warnings_of(status),
            nodes,
            unlisted: Arc::new(unlisted),
        }
    }

    /// Removes a node that is started again from `yielded` and `unanswered`. Returns how many of its pods were evicted before.
    pub fn restart(&mut self, name: &str) -> i32 {
        let yielded = self.yielded.iter().find(|node| node.name == name).map(|node| node.pods_evicted);
        let unanswered = self.unanswered.iter().find(|node| node.name == name).map(|node| node.pods_evicted);
        self.yielded.retain(|node| node.name != name);
        self.unanswered.retain(|node| node.name != name);
        // The later entry includes the evictions of the earlier one.
        yielded.max(unanswered).unwrap_or(0)
    }

    /// Adds warnings, unless they are there. In a full list, the first warning of its kind replaces one of a kind that has several.
    pub fn warn_of(&mut self, warnings: impl IntoIterator<Item = Problem>) {
        for warning in warnings.into_iter().map(Problem::bounded) {
            let like =
                |one: &Problem| self.warnings.iter().filter(|other| other.reason == one.reason).count();
            if self.warnings.len() >= MAX_WARNINGS
                && like(&warning) == 0
                && let Some(spare) = self.warnings.iter().rposition(|old| like(old) > 1)
            {
                self.warnings.remove(spare);
            }
            let is_new = self.warnings.iter().all(|old| old.identity() != warning.identity());
            if self.warnings.len() < MAX_WARNINGS && is_new {
                self.warnings.push(warning);
            }
        }
    }

    /// Returns the state of a node. Of an unlisted one only the phase is known.
    #[must_use]
    pub fn node(&self, name: &Text) -> Option<Cow<'_, NodeState>> {
        let phases = [NodePhase::Done, NodePhase::Failed, NodePhase::Skipped];
        let unlisted =
            || phases.into_iter().find(|phase| self.unlisted.of(*phase).binary_search(name).is_ok());
        let listed = self.nodes.get(name).map(Cow::Borrowed);
        listed.or_else(|| Some(Cow::Owned(NodeState { phase: unlisted()?, ..NodeState::default() })))
    }

    /// Stores the state of a node, also of one that was only listed by its name.
    pub fn replace_done(&mut self, name: &Text, state: NodeState) {
        if self.nodes.insert(name.clone(), state).is_none() && self.unlisted.contains(name) {
            let UnlistedNodes { done, failed, skipped, evicted } = &*self.unlisted;
            let [done, failed, skipped] =
                [done, failed, skipped].map(|names| names.iter().filter(|other| *other != name).collect());
            self.unlisted = Arc::new(UnlistedNodes { done, failed, skipped, evicted: *evicted });
        }
    }

    /// Returns how many nodes were started or have ended.
    #[must_use]
    pub fn node_count(&self) -> usize {
        let UnlistedNodes { done, failed, skipped, .. } = &*self.unlisted;
        self.nodes.len() + done.len() + failed.len() + skipped.len()
    }

    /// Returns how many nodes are in a phase.
    #[must_use]
    pub fn count(&self, phase: NodePhase) -> usize {
        self.nodes.values().filter(|node| node.phase == phase).count() + self.unlisted.of(phase).len()
    }

    /// Whether a node has the phase Maintenance.
    #[must_use]
    pub fn is_in_maintenance(&self, node: &str) -> bool {
        self.nodes.get(node).is_some_and(|state| state.phase == NodePhase::Maintenance)
    }

    /// Returns the nodes in progress.
    pub fn in_progress(&self) -> impl Iterator<Item = (&Text, &NodeState)> {
        self.nodes.iter().filter(|(_, node)| node.is_in_progress())
    }
}

/// Reads the warnings of a run. A preflight only foresees risks.
fn warnings_of(status: &DrainPlanStatus) -> Vec<Problem> {
    let mut warnings = migration::run_problems(status);
    warnings.retain(|warning| status.started_at.is_some() || warning.has(WarningReason::NewNodesNeedPlan));
    warnings
}

/// Returns how many pods were evicted from nodes that a status does not list: the rest of its total.
fn evicted_from_unlisted(status: &DrainPlanStatus) -> i32 {
    let total = status.pod_counts.as_ref().map_or(0, |counts| counts.evicted);
    let listed = status.nodes.iter().map(|node| node.pods_evicted);
    let listed = listed.chain(status.notes.yielded.iter().map(|node| node.pods_evicted));
    let listed = listed.chain(status.notes.unanswered.iter().map(|node| node.pods_evicted));
    total.saturating_sub(listed.fold(0, i32::saturating_add)).max(0)
}

impl UnlistedNodes {
    /// Whether a node is among them.
    #[must_use]
    pub fn contains(&self, node: &Text) -> bool {
        [&self.done, &self.failed, &self.skipped].into_iter().any(|names| names.has(node))
    }

    /// Returns the names of the nodes in a phase.
    #[must_use]
    pub fn of(&self, phase: NodePhase) -> &[Text] {
        match phase {
            NodePhase::Done => &self.done,
            NodePhase::Failed => &self.failed,
            NodePhase::Skipped => &self.skipped,
            NodePhase::Pending | NodePhase::Draining | NodePhase::Maintenance => &[],
        }
    }
}

impl NodeState {
    /// Returns the state of a node that has not been started.
    pub fn pending(uid: &str) -> Self {
        Self { uid: uid.to_owned(), ..Self::default() }
    }

    fn of(node: &NodeStatus) -> Self {
        let time = |time: &Option<Time>| time.as_ref().map(|time| time.0);
        let has_ended = !node.phase.is_in_progress();
        Self {
            uid: node.uid.clone(),
            phase: node.phase,
            stage: None,
            reason: if has_ended { node.known_reason() } else { None },
            message: if has_ended { node.said() } else { None },
            started_at: time(&node.started_at),
            drained_at: time(&node.drained_at),
            boot_id: node.boot_id.clone(),
            kubelet_version: node.kubelet_version.clone(),
            maintenance: migration::maintenance_of(node),
            canary: node.canary,
            finished_at: time(&node.finished_at),
            evicted: node.pods_evicted,
            returned: node.returned.clone(),
            awaiting_room: node.awaiting_room.clone(),
            tolerating: node.tolerating.clone(),
            empty_since: time(&node.empty_since),
            times_unanswered: node.times_unanswered,
            awaited: node.awaiting_operators.clone(),
            awaited_since: time(&node.awaiting_operators_since),
            switchovers: node.switchovers.clone(),
            switchovers_since: time(&node.switchovers_since),
            deleting_since: time(&node.deleting_since),
            unused_attachments: node.unused_attachments.clone(),
        }
    }

    /// Returns the fields that [`Self::of`] reads, except `maintenance`. Those of the drain are left out when the node has ended.
    pub(in crate::planner) fn to_status(&self, name: &str) -> NodeStatus {
        let ended = Self::default();
        let drain = if self.is_in_progress() { self } else { &ended };
        NodeStatus {
            name: name.to_owned(),
            uid: self.uid.clone(),
            phase: self.phase,
            stage: self.stage.map(|stage| stage.to_string()),
            reason: self.reason.map(|reason| reason.to_string()),
            started_at: self.started_at.map(Time),
            drained_at: self.drained_at.map(Time),
            boot_id: self.boot_id.clone(),
            kubelet_version: self.kubelet_version.clone(),
            canary: self.canary,
            finished_at: self.finished_at.map(Time),
            pods_evicted: self.evicted,
            returned: drain.returned.clone(),
            awaiting_room: drain.awaiting_room.clone(),
            tolerating: drain.tolerating.clone(),
            empty_since: if self.phase == NodePhase::Draining { self.empty_since.map(Time) } else { None },
            times_unanswered: self.times_unanswered,
            awaiting_operators: drain.awaited.clone(),
            awaiting_operators_since: drain.awaited_since.map(Time),
            switchovers: drain.switchovers.clone(),
            switchovers_since: drain.switchovers_since.map(Time),
            deleting_since: drain.deleting_since.map(Time),
            unused_attachments: drain.unused_attachments.clone(),
            ..NodeStatus::default()
        }
    }

    /// Whether the node is Draining or in Maintenance.
    pub fn is_in_progress(&self) -> bool {
        self.phase.is_in_progress()
    }

    /// Whether the plan has drained the node and is done with it, or was done until an evicted pod moved to it.
    pub fn was_done(&self) -> bool {
        (self.phase == NodePhase::Done && !self.ended_by(NodeReason::UpToDate))
            || (self.phase == NodePhase::Failed && self.ended_by(NodeReason::PodsArrived))
    }

    /// Whether its maintenance has failed. The same maintenance might break the next node.
    pub fn maintenance_failed(&self) -> bool {
        self.reason.is_some_and(NodeReason::is_failed_maintenance)
    }

    /// Whether the plan has withdrawn its request, because the work had not begun.
    pub fn is_withdrawn(&self) -> bool {
        self.ended_by(NodeReason::MaintenanceNotBegun)
    }

    /// Whether it is a canary that the other nodes wait for.
    pub fn is_observed(&self) -> bool {
        self.canary == Some(CanaryPhase::Observed) && (self.is_in_progress() || self.was_done())
    }

    /// Whether the node has another boot ID than at the start of its maintenance.
    pub fn has_rebooted(&self, node: &Node) -> bool {
        has_changed(self.boot_id.as_deref(), &node.boot_id)
    }

    /// Whether its kubelet has another version than at the start of its maintenance.
    pub fn was_upgraded(&self, node: &Node) -> bool {
        has_changed(self.kubelet_version.as_deref(), &node.kubelet_version)
    }

    /// Whether the node ended for this reason.
    pub fn ended_by(&self, reason: NodeReason) -> bool {
        self.reason == Some(reason)
    }
}

/// Whether both values are known, and differ.
pub fn has_changed(before: Option<&str>, now: &str) -> bool {
    before.is_some_and(|before| !before.is_empty() && !now.is_empty() && before != now)
}
