//! The only callers of [`next`]. Each stores the state that it returns.

use drainplan_model::api::MaintenanceState;
use jiff::Timestamp;

use super::next::{Effect, Evidence, next};
use super::record::{Failure, NodeRecord, Progress};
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
    /// Returns the state of the maintenance. A watch goes on beside a failure, and beside unfinished work.
    #[must_use]
    pub fn state(&self) -> MaintenanceState {
        match (self.progress, &self.failure, &self.watch) {
            (Progress::Requested, ..) => MaintenanceState::Requested,
            (_, Some(failure), _) => failure.state,
            (Progress::Unfinished, ..) => MaintenanceState::Unfinished,
            (.., Some(watch)) if watch.unhealthy_since.is_some() => MaintenanceState::Unhealthy,
            (.., Some(_)) => MaintenanceState::Watched,
            (.., None) => MaintenanceState::Over,
        }
    }

    /// Makes a transition. `carry_out` gets its effect, which begins or ends the failure and the watch.
    pub(in crate::planner) fn see(
        &mut self,
        evidence: Evidence,
        now: Timestamp,
        carry_out: impl FnOnce(&mut Self, Effect),
    ) -> Effect {
        let (state, effect) = next(self.state(), evidence, now);
        carry_out(self, effect);
        self.enter(state);
        effect
    }

    /// Ends the work of a claim.
    pub(in crate::planner) fn settle(
        &mut self,
        (conclusion, is_in_doubt): (Conclusion, bool),
        now: Timestamp,
        carry_out: impl FnOnce(&mut Self, Effect),
    ) {
        let (releasing, _) = next(self.state(), Evidence::LetGo, now);
        self.enter(releasing);
        self.begun = false;
        let inherited = self.failure.as_ref().map(|failure| failure.state);
        let (state, effect) = next(releasing, Evidence::Settled { conclusion, is_in_doubt, inherited }, now);
        carry_out(self, effect);
        self.enter(state);
    }

    fn enter(&mut self, state: MaintenanceState) {
        self.progress = state.into();
        if state.is_failure()
            && let Some(failure) = &mut self.failure
        {
            failure.state = state;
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
