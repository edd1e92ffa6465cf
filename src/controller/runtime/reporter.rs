//! The events and metrics that follow from decisions, and from the review of budgets.

use std::time::Duration;

use foldhash::HashSet;

use super::budget_review::{BudgetReview, DueEvent};
use super::events::Publisher;
use super::plan_events::{self, EventCooldown};
use crate::cluster::Cluster;
use crate::controller::process::metrics::Metrics;
use crate::planner::{Decisions, UnreadablePlan};
use crate::reconciler::{EventBatch, Now, Reconciler};

/// The source of the main loop's events and metrics.
pub struct Reporter {
    publisher: Publisher,
    event_cooldown: EventCooldown,
    /// The uid and the error of each unreadable plan that already has its event.
    reported: HashSet<(String, String)>,
    /// `None` when it is switched off.
    budget_review: Option<BudgetReview>,
    metrics: Metrics,
}

impl Reporter {
    pub fn new(publisher: Publisher, metrics: Metrics) -> Self {
        Self {
            publisher,
            event_cooldown: EventCooldown::default(),
            reported: HashSet::default(),
            budget_review: None,
            metrics,
        }
    }

    /// Switches on the review of budgets, unless `interval` is zero.
    pub fn review_budgets(&mut self, interval: Duration) {
        self.budget_review = BudgetReview::every(interval);
    }

    /// Reports a decision, before the reconciler follows it.
    pub fn decided(&mut self, reconciler: &Reconciler, decisions: &Decisions, took: Duration) {
        self.metrics.decision(took);
        self.update_plan_metrics(reconciler, decisions);
        self.report_unreadable_plans(reconciler);
    }

    /// Publishes the events of a plan.
    pub fn publish(&mut self, cluster: &Cluster, events: EventBatch) {
        plan_events::publish(&self.publisher, cluster, &mut self.event_cooldown, events);
    }

    /// Checks some more budgets for problems that would block the next drain.
    pub fn step_budget_review(&mut self, reconciler: &mut Reconciler, now: Now) {
        let Some(review) = &mut self.budget_review else { return };
        let reviewed = review.step(reconciler.cluster(), now);
        if review.is_in_progress() {
            reconciler.decide_soon(now);
        }
        reconciler.read_scales(reviewed.scales, now);
        if let Some(result) = reviewed.result {
            self.metrics.set_budget_problems(result.problems);
            for DueEvent { uid, event, series } in result.events {
                plan_events::renew_on_budget(&self.publisher, &uid, event, series);
            }
        }
    }

    fn update_plan_metrics(&self, reconciler: &Reconciler, decisions: &Decisions) {
        let waits = decisions.plans.iter();
        let waits = waits.filter_map(|decision| Some((decision.uid.as_str(), decision.waits.as_ref()?)));
        self.metrics.set_plans(reconciler.plans().view().readable, &waits.collect());
    }

    /// Publishes an event on each plan that cannot be read, once for each error.
    fn report_unreadable_plans(&mut self, reconciler: &Reconciler) {
        let key = |plan: &UnreadablePlan| (plan.uid().to_owned(), plan.message());
        for plan in reconciler.plans().unreadable().filter(|plan| !self.reported.contains(&key(plan))) {
            plan_events::publish_unreadable(&self.publisher, plan);
        }
        self.reported = reconciler.plans().unreadable().map(|plan| key(plan)).collect();
    }
}
