//! The only callers of [`next`]. Each stores the state that it returns.

use drainplan_model::api::MaintenanceState;
use jiff::Timestamp;

use super::next::{Effect, Evidence, next};
use super::record::{Failure, NodeRecord};
use super::status::Conclusion;
use crate::planner::stored::plan_state::NodeState;

impl NodeState {
    /// Begins the maintenance of a node that the plan has emptied.
    pub(in crate::planner) fn begin_maintenance(&mut self) {
        self.maintenance.state = Some(MaintenanceState::Empty);
    }

    /// Makes a transition while the plan waits for the node. A node that the plan has not emptied begins as `Offered`.
    pub(in crate::planner) fn see(&mut self, evidence: Evidence, now: Timestamp) -> Effect {
        let (state, effect) =
            next(self.maintenance.state.unwrap_or(MaintenanceState::Offered), evidence, now);
        self.maintenance.state = Some(state);
        effect
    }
}

impl NodeRecord {
    /// Makes a transition. `carry_out` gets its effect, and still finds the earlier state in the record.
    pub(in crate::planner) fn see(
        &mut self,
        evidence: Evidence,
        now: Timestamp,
        carry_out: impl FnOnce(&mut Self, Effect),
    ) -> Effect {
        let (state, effect) = next(self.state, evidence, now);
        carry_out(self, effect);
        self.state = state;
        if state.is_failure()
            && let Some(failure) = &mut self.failure
        {
            failure.state = state;
        }
        // The watch goes on beside other states. When they end, it may have ended too, or have found a problem.
        if self.watch.is_none() && state == MaintenanceState::Watched {
            (self.state, _) = next(state, Evidence::NotWatched, now);
        } else if self.unhealthy_since().is_some() {
            (self.state, _) = next(state, Evidence::Worse, now);
        }
        debug_assert!(self.fits_its_state(), "after {evidence:?}: {self:?}");
        effect
    }

    /// Ends the work of a claim.
    pub(in crate::planner) fn settle(
        &mut self,
        (conclusion, is_in_doubt): (Conclusion, bool),
        now: Timestamp,
        carry_out: impl FnOnce(&mut Self, Effect),
    ) {
        (self.state, _) = next(self.state, Evidence::LetGo, now);
        self.begun = false;
        let inherited = self.failure.as_ref().map(|failure| failure.state);
        self.see(Evidence::Settled { conclusion, is_in_doubt, inherited }, now, carry_out);
    }

    /// Whether the record has the failure and the watch that its state needs.
    pub(super) fn fits_its_state(&self) -> bool {
        let failure = self.failure.as_ref().map(|failure| failure.state);
        match self.state {
            MaintenanceState::Requested => {
                self.watch.is_none() && failure.is_none_or(MaintenanceState::is_failure)
            }
            MaintenanceState::Watched | MaintenanceState::Unhealthy => {
                self.watch.is_some() && failure.is_none()
            }
            MaintenanceState::Unfinished => failure.is_none(),
            MaintenanceState::Over => self.watch.is_none() && failure.is_none(),
            state => state.is_failure() && failure == Some(state),
        }
    }
}

impl Failure {
    /// Returns the failure as new work inherits it. The healthy time of the node counts anew after that work.
    pub(in crate::planner) fn inherited(self, now: Timestamp) -> Self {
        let (state, _) = next(self.state, Evidence::NewWork, now);
        Self { state, healthy_since: None, stable: None, ..self }
    }
}
