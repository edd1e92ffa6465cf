//! What the status of a plan stores about the maintenance of a node, and what other folders may ask about it.

use drainplan_model::api::{DrainPlanSpec, KubeletVersion, MaintenanceStatus, NodeStatus, WaitFor};
use drainplan_model::cluster::Node;
use jiff::{SignedDuration, Timestamp};

use super::record::Baseline;
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::{KnownPlan, NodeState, PlanState};
use crate::planner::stored::seconds::{as_stored, next_second};

/// How a status says that the maintenance of a node has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Conclusion {
    /// The plan has given up the node, or is gone.
    None,
    Succeeded,
    Failed,
    /// The plan has taken back its request, because the work had not begun.
    Withdrawn,
}

/// The time of a drain. A node has these from its start on.
impl NodeState {
    /// Stores what the maintenance has to know of the node's start. `has_signal_returned` says that its fault has outlasted the last
    /// maintenance, so that it gets no other one.
    pub fn note_start(&mut self, spec: &DrainPlanSpec, node: &Node, has_signal_returned: bool) {
        self.copy_keepers(node);
        self.maintenance.signal_returned = has_signal_returned;
        self.maintenance.target_version = spec.target_version().map(|target| target.to_string());
    }

    /// Copies the annotations that say who else wants the node cordoned. A Node that registers again has lost them.
    pub fn copy_keepers(&mut self, node: &Node) {
        self.maintenance.inherited_cordon = keepers::as_annotations(node);
    }

    /// Lets the node leave its load balancers before its pods are evicted.
    pub fn leave_load_balancers_first(&mut self) {
        self.maintenance.excluded_first = true;
    }

    /// Returns how long its pods wait for load balancers before they are evicted, if they do.
    pub fn time_for_load_balancers(&self, spec: &DrainPlanSpec) -> Option<SignedDuration> {
        if self.maintenance.excluded_first { spec.leave_load_balancers() } else { None }
    }

    /// Returns since when load balancers could drop the node. That time begins when the node is first seen with their label.
    pub fn excluded_since(&mut self, has_label: bool, now: Timestamp) -> Option<Timestamp> {
        if has_label {
            self.maintenance.excluded_since.get_or_insert_with(|| next_second(now));
        }
        self.maintenance.excluded_since.as_ref().map(|since| since.0)
    }

    /// Returns how long its drain may take: `timeouts.node`, and the time in which its pods wait for load balancers.
    #[must_use]
    pub fn drain_time(&self, spec: &DrainPlanSpec) -> SignedDuration {
        spec.node_timeout().value().saturating_add(self.time_for_load_balancers(spec).unwrap_or_default())
    }

    /// Returns from when the time of its drain counts: its start, or the end of the last interruption.
    #[must_use]
    pub fn drain_counts_from(&self) -> Option<Timestamp> {
        match &self.maintenance.resumed_at {
            Some(at) if self.drained_at.is_none() => Some(at.0),
            _ => self.started_at,
        }
    }

    /// Returns when its maintenance must be over.
    pub fn maintenance_deadline(&self, spec: &DrainPlanSpec) -> Option<Timestamp> {
        let resumed_at = self.maintenance.resumed_at.as_ref().map(|at| at.0);
        resumed_at.or(self.drained_at)?.checked_add(spec.maintenance_timeout().value()).ok()
    }

    /// Notes whether a suspension holds back its drain or its maintenance.
    pub fn set_paused(&mut self, is_paused: bool) {
        self.maintenance.paused = is_paused;
    }

    /// Lets the time of its drain or maintenance begin anew when the plan is resumed.
    pub fn end_pause(&mut self, spec: &DrainPlanSpec, now: Timestamp) {
        if self.maintenance.paused && !spec.suspend {
            self.maintenance.paused = false;
            self.restart_clock(now);
        }
    }

    /// Gives its drain or its maintenance the whole time once more.
    pub fn restart_clock(&mut self, now: Timestamp) {
        self.maintenance.resumed_at = Some(as_stored(now));
    }
}

impl NodeState {
    pub fn conclusion(&self) -> Conclusion {
        if self.is_withdrawn() {
            Conclusion::Withdrawn
        } else if self.maintenance_failed() {
            Conclusion::Failed
        } else if self.was_done() {
            Conclusion::Succeeded
        } else {
            Conclusion::None
        }
    }

    /// Whether the plan has requested a reboot or an upgrade of the node. No edit takes that back.
    pub fn has_requested_restart(&self) -> bool {
        self.maintenance.ordered.is_some_and(WaitFor::restarts)
    }

    /// Whether the node has rebooted or was upgraded, whatever the plan waits for.
    pub fn has_any_restart(&self, node: &Node) -> bool {
        self.has_rebooted(node) || self.was_upgraded(node)
    }

    /// Whether the reboot or the upgrade has happened that this spec waits for.
    pub fn has_awaited_restart(&self, spec: &DrainPlanSpec, node: &Node) -> bool {
        match (spec.target_version(), spec.wait_for()) {
            (Some(target), _) => {
                let mut versions = self.target_version(spec).into_iter().chain([target]);
                versions.any(|version| version.matches(&node.kubelet_version))
            }
            (None, WaitFor::Upgrade) => self.was_upgraded(node),
            (None, _) => self.has_rebooted(node),
        }
    }

    /// Returns the version that this node is upgraded to. A standing plan finishes an upgrade before it begins the next one.
    pub fn target_version<'a>(&'a self, spec: &'a DrainPlanSpec) -> Option<KubeletVersion<'a>> {
        let present = spec.target_version()?;
        match self.maintenance.target_version.as_deref().and_then(KubeletVersion::parse) {
            Some(at_start) if spec.is_standing() => Some(at_start),
            _ => Some(present),
        }
    }

    /// Returns what worked on the node before its maintenance. This copy outlasts a Node that registers again.
    pub fn baseline(&self) -> Baseline {
        Baseline {
            pods: self.maintenance.node_pods.keys().cloned().collect(),
            all_pods: false,
            devices: self.maintenance.devices.clone(),
            capacity: self.maintenance.capacity,
            startup_taints: self.maintenance.startup_taints.clone(),
            conditions: self.maintenance.conditions.clone(),
            taints: self.maintenance.taints.clone(),
            labels: self.maintenance.labels.clone(),
        }
    }

    /// Whether the plan lifts the cordon before the node's own pods are Ready, because evicted pods fit nowhere else.
    pub fn is_uncordoned_early(&self) -> bool {
        self.maintenance.uncordoned_early
    }

    /// Whether the machine has registered again, and its new Node object has to get the cordon of the old one.
    pub fn is_owed_cordon(&self) -> bool {
        self.maintenance.registered_again && !self.maintenance.uncordoned_early
    }

    /// Whether an autoscaler had announced the removal of the node when it was last seen.
    pub fn was_being_removed(&self) -> bool {
        self.maintenance.removal_announced
    }

    /// Whether the node stays cordoned, because its maintenance has failed.
    pub fn is_left_cordoned(&self) -> bool {
        self.maintenance.left_cordoned
    }

    pub fn set_left_cordoned(&mut self, is_left: bool) {
        self.maintenance.left_cordoned = is_left;
    }

    /// Returns what the status stores. The pods are left out once no decision needs them.
    pub fn maintenance_status(&self) -> Option<MaintenanceStatus> {
        let mut status = self.maintenance.clone();
        if !self.is_in_progress() && !self.maintenance_failed() && !self.is_observed() {
            status.node_pods.clear();
            status.devices.clear();
            status.startup_taints.clear();
            status.conditions = None;
            status.taints = None;
            status.labels.clear();
            status.well_since = None;
            status.checksum = None;
        }
        if !self.is_in_progress() {
            status.state = None;
            status.inherited_cordon.clear();
        }
        (status != MaintenanceStatus::default()).then_some(status)
    }
}

impl KnownPlan {
    /// Whether a node was started for another version than the spec has now. The gates and `jobs.beforeDrain` have checked only that one.
    pub fn has_new_target_for(&self, node: &NodeState) -> bool {
        let at_start = &node.maintenance.target_version;
        (at_start.is_some() || self.has_new_spec())
            && *at_start != self.plan.spec.target_version().map(|target| target.to_string())
    }
}

impl PlanState {
    /// Whether the maintenance of a node goes on even if the plan is deleted: a reboot or an upgrade may have been requested.
    #[must_use]
    pub fn outlives_plan(&self, spec: &DrainPlanSpec, node: &str) -> bool {
        let requested = self.nodes.get(node).and_then(|state| state.maintenance.ordered);
        self.is_in_maintenance(node) && requested.unwrap_or(spec.wait_for()).restarts()
    }
}

/// The maintenance of a node in a written status, for code that only reports it.
#[derive(Clone, Copy)]
pub struct ListedMaintenance<'a>(pub &'a NodeStatus);

impl ListedMaintenance<'_> {
    fn has(self, test: impl FnOnce(&MaintenanceStatus) -> bool) -> bool {
        self.0.maintenance.as_ref().is_some_and(test)
    }

    /// Whether the plan has requested the work, now or before the node has ended.
    #[must_use]
    pub fn was_requested(self) -> bool {
        self.has(|stored| stored.ordered.is_some())
    }

    /// Whether the plan has seen a new boot ID.
    #[must_use]
    pub fn has_rebooted(self) -> bool {
        self.has(|stored| stored.last_boot_id.is_some() && stored.last_boot_id != self.0.boot_id)
    }

    /// Returns since when the node is Ready after its work.
    #[must_use]
    pub fn returning_since(self) -> Option<Timestamp> {
        Some(self.0.maintenance.as_ref()?.ready_since.as_ref()?.0)
    }

    /// Whether all its own pods are Ready after the work, and only have to stay so.
    #[must_use]
    pub fn is_settling(self) -> bool {
        self.has(|stored| stored.well_since.is_some())
    }

    /// Whether the node may lack its label during the maintenance: it was uncordoned early, or has registered again.
    #[must_use]
    pub fn may_lack_label(self) -> bool {
        self.has(|stored| stored.uncordoned_early || stored.registered_again)
    }

    /// Whether the cordon may outlast a plan that gives up the node now.
    pub(in crate::planner) fn may_stay_cordoned(self) -> bool {
        self.has(|stored| stored.ordered.is_some() || !stored.inherited_cordon.is_empty())
    }

    pub(in crate::planner) fn is_left_cordoned(self) -> bool {
        self.has(|stored| stored.left_cordoned)
    }
}
