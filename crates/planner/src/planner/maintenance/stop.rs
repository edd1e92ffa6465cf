//! Which plans a failure stops, and how that stop ends.

use drainplan_model::api::{Canary, DrainPlanSpec, MaintenanceState, Repeat, StopEnd, after};
use jiff::Timestamp;

use super::record::{Boot, Failure, FailureKind, QUIET, Reach};

/// How a stop ends.
pub struct WayOut {
    pub end: StopEnd,
    /// When the node has recovered, if it stays healthy.
    pub recovers_at: Option<Timestamp>,
    pub prospect: Prospect,
}

/// Why a stop does or does not need a person.
#[derive(Clone, Copy)]
pub enum Prospect {
    EndsByItself,
    /// It would end by itself if the requested work still came.
    AwaitsWork,
    JobFailed,
    SecondInARow,
    MayBeUndone,
    RolledBack,
    NeedsPerson,
}

impl Failure {
    /// Whether it stops a plan. `is_concerned` is told whether only pods and devices were broken, and says whether the routine work
    /// of that plan could do the same to other nodes.
    pub fn stops_plan(&self, has_failed_itself: bool, is_concerned: impl FnOnce(bool) -> bool) -> bool {
        match self.stops {
            Reach::NoPlan => false,
            Reach::OwnPlan => has_failed_itself,
            Reach::AllPlans => has_failed_itself || is_concerned(self.only_pods),
        }
    }

    /// Whether routine work has broken the node. Such a failure spares the nodes that have a fault.
    pub fn stops_routine_work(&self) -> bool {
        self.stops == Reach::AllPlans
    }

    /// Whether the node is cordoned, and stops a plan.
    pub fn stalls_a_plan(&self) -> bool {
        self.needs_cordon() && self.stops != Reach::NoPlan
    }

    /// Whether plans pass over it, because so many other nodes have passed the same work.
    pub fn is_tolerated(&self) -> bool {
        self.state == MaintenanceState::Failed
            && self.stops == Reach::NoPlan
            && self.kind != FailureKind::Accepted
    }

    /// Whether the machine has booted without a request since it was worse, and not only after a power cut.
    pub fn was_booted_by_hand(&self) -> bool {
        self.boot == Boot::ByHand
    }

    /// Notes a boot that neither the failed plan nor its retry has requested.
    pub fn note_boot(&mut self) {
        if self.boot == Boot::None {
            self.boot = Boot::ByHand;
        }
    }

    /// Returns when its trial ends, if the node is healthy and stays so.
    pub fn trial_ends_at(&self) -> Option<Timestamp> {
        Some(after(self.healthy_since?, QUIET))
    }

    /// Says how it ends. `author` is the spec of the plan that has failed, and `own` is the same if that plan asks.
    pub fn way_out(&self, author: Option<&DrainPlanSpec>, own: Option<&DrainPlanSpec>) -> WayOut {
        let recovery =
            |recovers_at| WayOut { end: StopEnd::Recovery, recovers_at, prospect: Prospect::EndsByItself };
        let may_end = self.may_end_by_itself(author);
        if may_end && self.work_done {
            return recovery(self.recovers_at());
        }
        if let Some(spec) = own
            && self.ends_by_waiting(spec)
        {
            return recovery(self.wait_ends_at(spec));
        }
        let prospect = match self.kind {
            _ if may_end => Prospect::AwaitsWork,
            _ if self.state == MaintenanceState::RolledBack => Prospect::RolledBack,
            FailureKind::Job => Prospect::JobFailed,
            FailureKind::Repeated => Prospect::SecondInARow,
            FailureKind::Undone => Prospect::MayBeUndone,
            FailureKind::Health | FailureKind::Accepted | FailureKind::Unknown => Prospect::NeedsPerson,
        };
        let end = if self.needs_cordon() { StopEnd::Retry } else { StopEnd::Acceptance };
        WayOut { end, recovers_at: None, prospect }
    }

    /// Whether it ends without a person once its work is done. Only a repeating plan is there to lift its cordon.
    pub fn may_end_by_itself(&self, author: Option<&DrainPlanSpec>) -> bool {
        matches!(self.kind, FailureKind::Health | FailureKind::Accepted)
            && self.state != MaintenanceState::RolledBack
            && author.is_some_and(DrainPlanSpec::repeats)
    }

    /// Returns when the node has recovered under its cordon, if it stays healthy.
    pub fn recovers_at(&self) -> Option<Timestamp> {
        Some(after(self.stable?.since, QUIET))
    }

    /// Whether the rule for failures of unknown kind applies to the plan with this spec: see `maintenance_steps/lost_records.rs`.
    pub fn ends_by_waiting(&self, spec: &DrainPlanSpec) -> bool {
        self.recovers_after.is_some() && spec.repeat == Some(Repeat::EachWindow)
    }

    /// Returns when the plan goes on by that rule, if the node stays healthy. In a plan with canaries, the node must also last through
    /// their soak.
    pub fn wait_ends_at(&self, spec: &DrainPlanSpec) -> Option<Timestamp> {
        let soak = spec.canary().map_or_default(Canary::soak);
        Some(after(self.stable?.since, self.recovers_after?.max(soak)))
    }
}
