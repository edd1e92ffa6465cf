//! What the next decision can reuse.

pub mod known_capacity;
pub mod known_disks;
pub mod known_needs;
pub mod known_pods;
pub mod known_records;
pub mod known_rehearsal;
pub mod last_search;
pub mod long_preflight;

use std::sync::Arc;

use drainplan_explain::explain;
use drainplan_model::api::DrainPlan;
use foldhash::HashMap;

use self::known_capacity::KnownCapacity;
use self::known_disks::KnownDisks;
use self::known_needs::KnownNeeds;
use self::known_pods::KnownPods;
use self::known_records::KnownRecords;
use self::known_rehearsal::KnownRehearsal;
use self::long_preflight::LongPreflight;
use crate::planner::needs::selection::Selections;
use crate::planner::stored::plan_state::{KnownPlan, PlanState};

/// What a decision has found out, for the next one. With an empty cache a decision is the same, and takes longer.
#[derive(Debug, Default)]
pub struct Cache {
    pub(super) explained: explain::Cache,
    pub(super) selections: Selections,
    pub(super) known_pods: KnownPods,
    pub(super) known_capacity: KnownCapacity,
    pub(super) known_disks: KnownDisks,
    /// Preflights over many nodes, by the uid of the plan. With an empty cache they begin again.
    pub(super) preflights: HashMap<String, LongPreflight>,
    /// The rehearsals of waiting plans, by the uid of the plan. With an empty cache they are due at once.
    pub(super) rehearsals: HashMap<String, KnownRehearsal>,
    /// What is known about the signals of nodes, by the uid of the plan.
    pub(super) needs: HashMap<String, KnownNeeds>,
    pub(super) records: KnownRecords,
    /// The plans of the last decision, in order.
    plans: Vec<KnownPlan>,
}

impl Cache {
    /// Forgets all that does not decide when a report is renewed.
    pub fn clear(&mut self) {
        *self = Self { rehearsals: std::mem::take(&mut self.rehearsals), ..Self::default() };
    }

    /// Returns how many nodes the decisions with this cache have visited in order to find the nodes of their plans.
    #[must_use]
    pub fn visited_nodes(&self) -> usize {
        self.selections.visited + self.needs.values().map(|known| known.visited).sum::<usize>()
    }

    /// Returns the states of the plans, and whether a plan has changed since the last decision.
    pub fn read_plans(&mut self, plans: &[&Arc<DrainPlan>]) -> (Vec<KnownPlan>, bool) {
        let has_changed = self
            .plans
            .iter()
            .map(|known| Arc::as_ptr(&known.plan))
            .ne(plans.iter().map(|plan| Arc::as_ptr(plan)));
        if has_changed {
            self.plans = plans.iter().map(|plan| self.read_plan(plan)).collect();
            self.keep_only(plans);
        }
        (self.plans.clone(), has_changed)
    }

    fn read_plan(&self, plan: &Arc<DrainPlan>) -> KnownPlan {
        match self.plans.iter().find(|known| Arc::ptr_eq(&known.plan, plan)) {
            Some(known) => known.clone(),
            None => KnownPlan { plan: Arc::clone(plan), state: Arc::new(PlanState::of(plan)) },
        }
    }

    /// Forgets what is known about other plans.
    fn keep_only(&mut self, plans: &[&Arc<DrainPlan>]) {
        let uids: Vec<&String> = plans.iter().filter_map(|plan| plan.metadata.uid.as_ref()).collect();
        self.selections.keep_only(plans);
        self.preflights.retain(|uid, _| uids.contains(&uid));
        self.rehearsals.retain(|uid, _| uids.contains(&uid));
        self.needs.retain(|uid, _| uids.contains(&uid));
        self.known_capacity.refusals.retain(|uid, _| uids.contains(&uid));
        self.known_capacity.searches.retain(|uid, _| uids.contains(&uid));
        self.known_capacity.unavailable.retain(|uid, _| uids.contains(&uid));
        self.known_capacity.shut_nodes.retain(|uid, _| uids.contains(&uid));
    }
}
