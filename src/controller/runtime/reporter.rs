//! The events and metrics that follow from decisions, from the review of budgets, and from the survey of other drains.

use std::time::Duration;

use drainplan_model::api::{Command, Wording};
use drainplan_model::cluster::Cluster;
use drainplan_planner::other_drains::Survey;
use drainplan_planner::planner::{CordonedNode, Decisions, Unplanned, UnreadablePlan};
use drainplan_planner::reconciler::{EventBatch, Now, Reconciler};
use foldhash::HashSet;
use jiff::Timestamp;
use kube::ResourceExt as _;

use super::announcements::Announcer;
use super::budget_review::{BudgetReview, DueEvent};
use super::chat::Notifier;
use super::chat::message::ChatMessage;
use super::events::Publisher;
use super::missing_plan::MissingPlan;
use super::other_drains::Told;
use super::plan_events::{self, EventCooldown};
use crate::controller::process::metrics::Metrics;

/// The source of the main loop's events and metrics.
pub struct Reporter {
    publisher: Publisher,
    event_cooldown: EventCooldown,
    /// The uid and the error of each unreadable plan that already has its event.
    reported: HashSet<(String, String)>,
    /// `None` when it is switched off.
    budget_review: Option<BudgetReview>,
    announcer: Announcer,
    /// `None` when it is switched off.
    other_drains: Option<(Survey, Told, Notifier)>,
    /// `None` when no plan for reboots is required.
    missing_plan: Option<(MissingPlan, Notifier)>,
    /// When the nodes without a plan were last counted.
    counted_at: Option<Duration>,
    /// The uids of the plans that have their event about `--read-only`.
    not_run: HashSet<String>,
    /// The last change of a node that the metrics show.
    node_change: Option<u64>,
    metrics: Metrics,
}

impl Reporter {
    pub fn new(publisher: Publisher, metrics: Metrics) -> Self {
        Self {
            publisher,
            event_cooldown: EventCooldown::default(),
            reported: HashSet::default(),
            budget_review: None,
            announcer: Announcer::default(),
            other_drains: None,
            missing_plan: None,
            counted_at: None,
            not_run: HashSet::default(),
            node_change: None,
            metrics,
        }
    }

    /// Switches on the review of budgets, unless `interval` is zero.
    pub fn review_budgets(&mut self, interval: Duration) {
        self.budget_review = BudgetReview::every(interval);
    }

    /// Switches on the reports about the drains of others.
    pub fn explain_other_drains(&mut self, notifier: Notifier) {
        self.other_drains = Some((Survey::default(), Told::default(), notifier));
    }

    /// Switches on the report about a missing plan for reboots.
    pub fn require_reboot_plan(&mut self, notifier: Option<Notifier>) {
        self.missing_plan = notifier.map(|notifier| (MissingPlan::default(), notifier));
    }

    /// Reports a decision, before the reconciler follows it.
    pub fn decided(&mut self, reconciler: &Reconciler, decisions: &Decisions, took: Duration) {
        self.metrics.decision(took);
        self.metrics.set_extra_pods(decisions.helped.iter().map(|workload| workload.extra_pods).sum());
        self.update_plan_metrics(reconciler, decisions);
        self.report_unreadable_plans(reconciler);
        let change = Some(reconciler.cluster().last_node_change());
        let before = std::mem::replace(&mut self.node_change, change);
        if before != change {
            self.metrics.update_successes(reconciler.cluster(), before);
            self.metrics.set_cordoned(CordonedNode::all(reconciler.cluster()));
        }
    }

    /// Publishes the events of a plan.
    pub fn publish(&mut self, cluster: &Cluster, events: EventBatch) {
        plan_events::publish(&self.publisher, cluster, &mut self.event_cooldown, events);
    }

    /// Checks some more budgets for problems that would block the next drain.
    pub fn step_budget_review(&mut self, reconciler: &mut Reconciler, now: Now) {
        let Some(review) = &mut self.budget_review else { return };
        let reviewed = review.step(reconciler.cluster(), now);
        reconciler.decide_by(review.next_step(), now);
        reconciler.read_scales(reviewed.scales, now);
        if let Some(result) = reviewed.result {
            self.metrics.set_budget_problems(result.problems);
            self.metrics.set_held_nodes(result.held_nodes, result.blocked_nodes);
            for DueEvent { event, series } in result.events {
                plan_events::renew(&self.publisher, reconciler.cluster(), event, series);
            }
        }
    }

    /// Tells the teams about coming runs, unless the Events about budgets are switched off.
    pub fn step_announcements(&mut self, reconciler: &mut Reconciler, now: Now) {
        if self.budget_review.is_none() {
            return;
        }
        for (event, series) in self.announcer.step(reconciler, now) {
            plan_events::renew(&self.publisher, reconciler.cluster(), event, series);
        }
        if let Some(at) = self.announcer.next_step() {
            reconciler.decide_by(at, now);
        }
    }

    /// Looks at some more of the nodes that others drain.
    pub fn step_other_drains(&mut self, reconciler: &mut Reconciler, now: Now) {
        let Some((survey, told, notifier)) = &mut self.other_drains else { return };
        let surveyed = survey.step(reconciler.cluster(), now);
        self.metrics.marked_nodes_visited(surveyed.visited);
        if let Some(at) = survey.next_step(reconciler.cluster(), now) {
            reconciler.decide_by(at, now);
        }
        reconciler.read_scales(surveyed.scales, now);
        let Some(stuck) = surveyed.result else { return };
        for (object, event, series) in told.due_events(reconciler.cluster(), &stuck, now.steady) {
            self.publisher.renew(object, event, series);
        }
        if let Some((title, problem)) = told.due_message(&stuck, now.steady) {
            tracing::info!("{title}. {}", problem.message.whole());
            let wording = Wording::new(None, Timestamp::now());
            notifier.say(ChatMessage::new(title, &[problem], &wording, &Command::drainplan(["status"])));
        }
        self.metrics.set_other_drains(stuck);
    }

    /// Counts the nodes that need a reboot and have no plan, at most once a second. An unreadable plan may be theirs.
    pub fn look_for_unplanned_nodes(&mut self, reconciler: &Reconciler, now: Now) {
        if self.counted_at.is_some_and(|at| now.steady < at + Duration::from_secs(1)) {
            return;
        }
        self.counted_at = Some(now.steady);
        let plans = reconciler.plans().view().readable;
        let requires_plan = self.missing_plan.is_some() && reconciler.plans().unreadable().next().is_none();
        let unplanned = Unplanned::of(reconciler.cluster(), plans.iter().map(AsRef::as_ref), requires_plan);
        self.metrics.set_unplanned(&unplanned);
        if let Some((missing, notifier)) = &mut self.missing_plan
            && missing.is_news(unplanned.lacks_plan, now.steady)
        {
            let (title, wording) =
                ("drainplan has no plan for reboots", Wording::new(None, Timestamp::now()));
            tracing::warn!("{title}, although nodes need one");
            let problems = Vec::from_iter(unplanned.problem());
            notifier.say(ChatMessage::new(
                title.to_owned(),
                &problems,
                &wording,
                &Command::drainplan(["status"]),
            ));
        }
    }

    /// Publishes one event on each plan that has not ended: a read-only controller does not run it.
    pub fn report_not_run(&mut self, reconciler: &Reconciler) {
        let before = std::mem::take(&mut self.not_run);
        for plan in reconciler.plans().view().readable {
            let uid = plan.uid().unwrap_or_default();
            if !before.contains(&uid) && !plan.has_ended() {
                plan_events::publish_not_run(&self.publisher, &plan);
            }
            self.not_run.insert(uid);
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
