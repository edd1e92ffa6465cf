//! The input of a rule: one pod.

use std::rc::Rc;

use drainplan_model::api::{PodAction, PodPolicy};
use drainplan_model::cluster::Pod;

use crate::budget::{Cause, Verdict};
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::moves::{Need, Owners};
use crate::explain::facts::restarts::{AwaitedSibling, Restart};
use crate::explain::judgement::Treatment;
use crate::explain::losses::PodLoss;
use crate::explain::snapshot::Snapshot;
use crate::memory::Refusal;

/// A pod, and everything that rules look at.
pub struct Case<'p, 'a> {
    pub snapshot: Snapshot<'a>,
    pub pod: &'p Pod,
    pub policy: &'p PodPolicy,
    /// The action that a rule of the plan, or a label of the pod, asks for.
    pub action: PodAction,
    pub treatment: Treatment,
    /// What the pod would lose, although nobody has allowed it.
    pub refused: &'p [PodLoss],
    pub verdict: &'p Verdict,
    /// The server's last refusal of an eviction of this pod.
    pub refusal: Option<&'a Refusal>,
    /// The one budget that does not allow the eviction now.
    pub blocked_by: Option<Rc<BudgetDetails<'a>>>,
    /// Why the replacement of the pod has to start first, and the owners for that move or what forbids it. `None` if nobody moves pods.
    pub surge: Option<(Need, Result<Owners<'a>, String>)>,
    /// Its restart, if nothing else can free it and the plan moves or restarts pods.
    pub restart: Option<&'p Restart>,
    /// Why that restart has to wait.
    pub awaited_sibling: Option<&'p AwaitedSibling>,
    /// The first budgets of a pod that has several.
    pub overlapping: &'p [Rc<BudgetDetails<'a>>],
}

impl<'a> Case<'_, 'a> {
    /// Returns the budget that does not allow the eviction now.
    pub fn budget(&self) -> Option<&BudgetDetails<'a>> {
        self.blocked_by.as_deref()
    }

    /// Returns the same budget, unless the server refuses because of a limit of its own (403), whatever the numbers.
    pub fn budget_by_numbers(&self) -> Option<&BudgetDetails<'a>> {
        let limit = matches!(self.verdict.cause, Cause::NegativeAllowance | Cause::TooManyDisruptedPods);
        if limit { None } else { self.budget() }
    }
}
