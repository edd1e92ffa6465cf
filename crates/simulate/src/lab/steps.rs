//! A drain as a list of steps, each with the state of all pods and budgets.

use std::ops::ControlFlow;

use drainplan_model::api::DrainPlanStatus;
use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;
use serde::Serialize;

use super::sentences::{self, Happening};
use super::state::State;
use crate::simulate::{TraceEvent, World};

/// What happens so soon after the beginning of a step belongs to it. The first eviction is an exception: it begins a step, so that
/// the step before shows the budget that allows it.
const STEP: SignedDuration = SignedDuration::from_millis(100);
/// More steps are not recorded.
const MAX_STEPS: usize = 500;
/// Each step has all pods, so the steps of larger clusters would need too much memory and time.
const MAX_PODS: usize = 1000;

/// Something happens.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Step {
    pub at: Timestamp,
    pub happenings: Vec<Happening>,
    /// The state after it.
    #[serde(flatten)]
    pub state: State,
}

/// Records the steps of a simulation.
pub struct Recorder {
    plan: String,
    status: DrainPlanStatus,
    steps: Vec<Step>,
    /// The latest state. It may differ from that of the last step: no step tells that a stopping pod is gone.
    latest: State,
    /// The last step has an eviction.
    has_evicted: bool,
    has_too_many_pods: bool,
}

impl Recorder {
    #[must_use]
    pub fn new(plan: &str) -> Self {
        Self {
            plan: plan.to_owned(),
            status: DrainPlanStatus::default(),
            steps: Vec::new(),
            latest: State::default(),
            has_evicted: false,
            has_too_many_pods: false,
        }
    }

    /// Records what has changed, or ends a simulation that is too large.
    pub fn record(&mut self, world: &World, trace: &[TraceEvent]) -> ControlFlow<()> {
        if world.store().cluster().pod_count_of_all() > MAX_PODS {
            self.has_too_many_pods = true;
            return ControlFlow::Break(());
        }
        let written = trace.iter().rev().find_map(|event| match event {
            TraceEvent::StatusWritten { plan, .. } if plan.name_any() == self.plan => plan.status.clone(),
            _ => None,
        });
        let state = State::of(world, written.as_ref().unwrap_or(&self.status));
        let mut happenings =
            if self.steps.is_empty() { Vec::new() } else { sentences::changes(&self.latest, &state) };
        if let Some(written) = written {
            happenings.extend(sentences::news(&self.status, &written));
            self.status = written;
        }
        let now = world.now();
        let is_full = self.steps.len() >= MAX_STEPS;
        let evicts = trace.iter().any(|event| matches!(event, TraceEvent::Evicted { code: 201, .. }));
        let may_join = self.has_evicted || !evicts;
        match self.steps.last_mut() {
            Some(last) if is_full || (may_join && now.duration_since(last.at) < STEP) => {
                last.happenings.extend(happenings);
                last.state.clone_from(&state);
            }
            Some(_) if happenings.is_empty() => {}
            _ => {
                self.steps.push(Step { at: now, happenings, state: state.clone() });
                self.has_evicted = evicts;
            }
        }
        self.latest = state;
        ControlFlow::Continue(())
    }

    /// Returns the steps, or why there are none.
    pub fn finish(mut self) -> Result<Vec<Step>, String> {
        if self.has_too_many_pods {
            let plan = self.plan;
            return Err(format!(
                "the steps of DrainPlan {plan} are shown only for clusters with at most {MAX_PODS} pods"
            ));
        }
        if let Some(last) = self.steps.last_mut() {
            last.state = self.latest;
        }
        Ok(self.steps)
    }
}
