//! Tries a remedy on a copy of its budget, and completes it.
//!
//! Say the only pod of a Deployment crashes under `minAvailable: 1`. The obvious remedy is `maxUnavailable: 1`. But that budget
//! requires no pod and has no healthy one, so the Eviction API still refuses. The trial finds this, and adds
//! `unhealthyPodEvictionPolicy: AlwaysAllow`.

use std::fmt;
use std::sync::Arc;

use drainplan_model::api::words::number;
use drainplan_model::cluster::{Amount, Cluster, Pdb, Pod, PodPhase, Text, UnhealthyPolicy};
use foldhash::HashSet;

use crate::budget::{self, Imagined, Replicas};
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::owners::Owner;
use crate::explain::facts::unready;
use crate::explain::messages;

/// The number of a budget, as a remedy writes it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Field {
    MaxUnavailable(i32),
    MinAvailable(i32),
}

impl fmt::Display for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::MaxUnavailable(pods) => write!(f, "maxUnavailable: {pods}"),
            Self::MinAvailable(pods) => write!(f, "minAvailable: {pods}"),
        }
    }
}

/// A budget as a remedy would leave it.
#[derive(Clone)]
pub struct Trial<'d> {
    cluster: &'d Cluster,
    details: &'d BudgetDetails<'d>,
    budget: Pdb,
    /// The pods that it would still select.
    pods: Vec<&'d Arc<Pod>>,
}

impl<'d> Trial<'d> {
    /// Begins with the budget as it is.
    pub fn new(cluster: &'d Cluster, details: &'d BudgetDetails<'d>) -> Self {
        let pods = budget::selected(cluster, details.budget).collect();
        Self { cluster, details, budget: details.budget.clone(), pods }
    }

    /// Writes a number in place of the present one.
    pub fn with(mut self, field: Field) -> Self {
        (self.budget.max_unavailable, self.budget.min_available) = match field {
            Field::MaxUnavailable(pods) => (Some(Amount::Int(pods)), None),
            Field::MinAvailable(pods) => (None, Some(Amount::Int(pods))),
        };
        self
    }

    /// Takes the pods of these owners out of the budget.
    pub fn without<'o>(mut self, owners: impl IntoIterator<Item = &'o Owner<'o>>) -> Self {
        let gone: HashSet<&Text> = owners.into_iter().flat_map(|of| &of.pods).map(|pod| &pod.name).collect();
        self.pods.retain(|pod| !gone.contains(&pod.name));
        self
    }

    /// Returns the numbers with all pods Ready; `None` if a scale is unknown.
    pub fn numbers(&self, replicas: Replicas) -> Option<Imagined> {
        let uncounted: Vec<Text> =
            self.details.state.uncounted.iter().map(|of| of.owner.uid.clone()).collect();
        budget::imagine(self.cluster, &self.budget, &self.pods, &uncounted, replicas)
    }

    /// Whether the budget is known to allow no eviction at times, although all its pods are Ready.
    fn blocks(&self) -> bool {
        let numbers = self.numbers(Replicas::Fewest);
        numbers.is_some_and(|numbers| numbers.healthy > 0 && !numbers.allows_without(0))
    }

    /// Returns the number that allows one eviction. `maxUnavailable` is better, because it follows the replicas.
    pub fn allow_one(&self) -> Field {
        let one_at_a_time = Field::MaxUnavailable(1);
        match self.clone().with(one_at_a_time).numbers(Replicas::Fewest) {
            Some(numbers) if !numbers.allows_without(0) => {
                Field::MinAvailable(numbers.healthy.saturating_sub(1).max(0))
            }
            _ => one_at_a_time,
        }
    }

    /// Returns what else the pods need before they can leave. Each step begins with "; also".
    pub fn rest(self) -> String {
        let name = messages::budget(&self.budget);
        let mut steps = Vec::new();
        let mut trial = self;
        if trial.blocks() {
            let field = trial.allow_one();
            steps.push(format!("write {field} instead of {} in PDB {name}", messages::field(&trial.budget)));
            trial = trial.with(field);
        }
        steps.extend(trial.for_unhealthy_pods(&name));
        steps.iter().flat_map(|step| ["; also ", step]).collect()
    }

    /// Returns the steps for a budget whose broken or missing pods use up all that it allows.
    fn for_unhealthy_pods(&self, name: &str) -> Vec<String> {
        let selected: HashSet<&Text> = self.pods.iter().map(|pod| &pod.name).collect();
        let all_failing = &self.details.unhealthy.failing;
        let failing: Vec<&Pod> =
            all_failing.iter().copied().filter(|pod| selected.contains(&pod.name)).collect();
        let numbers = self.numbers(Replicas::Present).unwrap_or_else(|| self.numbers_by_pods());
        // A broken pod beyond the scale of its owner is missed by nobody.
        let ready = number(self.pods.iter().filter(|pod| pod.ready && !pod.terminating()).count());
        let down = number(self.details.need_help() - (all_failing.len() - failing.len()))
            .min(numbers.healthy.saturating_sub(ready));
        if down <= 0 || numbers.allows_without(down) {
            return Vec::new();
        }
        let healthy = numbers.healthy.saturating_sub(down);
        let mut steps = Vec::new();
        let lets_unready_go = self.budget.unhealthy_policy == UnhealthyPolicy::AlwaysAllow
            || (healthy >= numbers.required && numbers.required > 0);
        // No budget protects a pod that has never started.
        if !lets_unready_go && failing.iter().any(|pod| pod.phase != PodPhase::Pending) {
            steps.push(format!(
                "set unhealthyPodEvictionPolicy: AlwaysAllow in PDB {name}, or it keeps its unready pods"
            ));
        }
        if healthy > 0 && !failing.is_empty() {
            steps.push(unready::repair(self.cluster, &failing));
        }
        if healthy > 0 && !numbers.allows_without((down - number(failing.len())).max(0)) {
            steps.push(format!("bring back the missing and Pending pods of PDB {name}"));
        }
        steps
    }

    /// Returns the numbers if the owners, whose scale is unknown, want the pods that they have.
    fn numbers_by_pods(&self) -> Imagined {
        let healthy = number(self.pods.iter().filter(|pod| !pod.finished() && !pod.terminating()).count());
        Imagined { required: budget::desired_of(&self.budget, healthy).unwrap_or(0), healthy, counts: true }
    }
}

/// Joins two remedies with their trials. If one of them needs more steps than the other, only the shorter one is offered.
pub fn either((first, of_first): (String, Trial<'_>), (second, of_second): (String, Trial<'_>)) -> String {
    let (after_first, after_second) = (of_first.rest(), of_second.rest());
    if after_first == after_second {
        format!("{first}, or {second}{after_first}")
    } else if after_first.len() <= after_second.len() {
        first + &after_first
    } else {
        second + &after_second
    }
}
