//! The main loop: observations go into the [`Reconciler`], requests come out, and their outcomes go back in.
//!
//! One task owns the reconciler. So nothing is locked, and each decision is based on one consistent state. Requests run in
//! tasks of their own.

use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::time::Duration;

use drainplan_model::cluster::Cluster;
use drainplan_planner::planner::Settings;
use drainplan_planner::reconciler::{Now, Outcome, Reconciler};
use foldhash::HashSet;
use futures::future::OptionFuture;
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::api_worker::ApiWorker;
use super::chat::Notifier;
use super::events::Publisher;
use super::forecasts::Forecaster;
use super::leadership::Leadership;
use super::node_conditions::NodeConditions;
use super::reporter::Reporter;
use super::request_log::{log_outcome, log_request};
use crate::controller::process::health::Health;
use crate::controller::process::metrics::Metrics;
use crate::controller::transport::api_server::Facts;
use crate::controller::transport::clock::Clock;
use crate::controller::transport::heartbeats::{Link, Members};
use crate::controller::transport::observation::Observation;

/// How long the loop waits for outcomes during the shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);
/// How often the loop checks whether a stale view of the cluster is fresh again.
const STALE_VIEW_CHECK: Duration = Duration::from_millis(100);

/// The main loop and its state.
pub struct MainLoop {
    reconciler: Reconciler,
    observations: mpsc::Receiver<Observation>,
    leadership: watch::Receiver<Leadership>,
    worker: ApiWorker,
    in_progress: JoinSet<Outcome>,
    reporter: Reporter,
    forecaster: Forecaster,
    /// `None` in a command, whose user may not patch the status of nodes, and with `--read-only`.
    node_conditions: Option<NodeConditions>,
    is_read_only: bool,
    metrics: Metrics,
    health: Health,
    /// Whether this replica is the leader and its view of the cluster is too old for decisions.
    is_view_stale: bool,
    /// Tells the watches whether no plan is in progress.
    is_idle: watch::Sender<bool>,
    started: Instant,
    clock: Clock,
    /// `None` in a command.
    control_plane: Option<Link>,
    server: watch::Receiver<Facts>,
}

impl MainLoop {
    pub fn new(
        settings: Settings,
        observations: mpsc::Receiver<Observation>,
        leadership: watch::Receiver<Leadership>,
        worker: ApiWorker,
        publisher: Publisher,
        metrics: Metrics,
        health: Health,
    ) -> Self {
        Self {
            forecaster: Forecaster::new(settings.clone()),
            node_conditions: (!settings.is_command && !settings.is_read_only).then(NodeConditions::default),
            is_read_only: settings.is_read_only,
            reconciler: Reconciler::new(
                Cluster::with_news(),
                settings,
                RandomState::new().build_hasher().finish(),
            ),
            observations,
            leadership,
            server: worker.server().subscribe(),
            worker,
            in_progress: JoinSet::new(),
            reporter: Reporter::new(publisher, metrics.clone()),
            metrics,
            health,
            is_view_stale: false,
            is_idle: watch::Sender::new(false),
            started: Instant::now(),
            clock: Clock::default(),
            control_plane: None,
        }
    }

    /// Takes the heartbeats of the members and the API server's time into account.
    pub(in crate::controller) fn follow_control_plane(mut self, link: Link, clock: Clock) -> Self {
        self.control_plane = Some(link);
        self.clock = clock;
        self.observe_heartbeats();
        self
    }

    /// Reports whether no plan is in progress.
    pub fn report_idle(mut self, is_idle: watch::Sender<bool>) -> Self {
        self.is_idle = is_idle;
        self
    }

    /// Reports budgets that would block the next drain, with one event on each in `interval`. Zero means never.
    pub fn review_budgets(mut self, interval: Duration) -> Self {
        self.reporter.review_budgets(interval);
        self
    }

    /// With a notifier, reports that nodes need a reboot while no repeating plan for reboots exists.
    pub fn require_reboot_plan(mut self, notifier: Option<Notifier>) -> Self {
        self.reporter.require_reboot_plan(notifier);
        self
    }

    /// Reports what holds the drains of others. `None` switches that off.
    pub fn explain_other_drains(mut self, notifier: Option<Notifier>) -> Self {
        if let Some(notifier) = notifier {
            self.reporter.explain_other_drains(notifier);
        }
        self
    }

    /// Runs until `stop`, and then waits for the outcomes of the requests in progress. Returns whether all have come: the
    /// server may still carry out the others.
    ///
    /// # Errors
    /// When a request ended without an outcome. The reconciler would wait for it forever.
    pub async fn run(mut self, stop: impl Future<Output = ()>) -> anyhow::Result<bool> {
        let mut stop = std::pin::pin!(stop);
        self.observe_server();
        // A closed channel means that a watch or the lease has ended. Then the process is about to shut down.
        let mut is_closed = false;
        let result = loop {
            // Do not wait for the timer if a decision is due. It may fire 2 ms late.
            let has_decided = (self.is_view_stale || self.decide_at() <= Instant::now()) && self.decide();
            if self.send_requests() {
                // Otherwise their tasks could wait until this one has taken in all that has arrived.
                tokio::task::yield_now().await;
            }
            if has_decided {
                self.follow_up();
                self.send_requests();
            }
            self.health.loop_active();
            let mut wake_at = self.decide_at();
            if self.is_view_stale {
                wake_at = wake_at.min(Instant::now() + STALE_VIEW_CHECK);
            }
            tokio::select! {
                () = &mut stop => break Ok(()),
                observation = self.observations.recv(), if !is_closed => match observation {
                    Some(observation) => self.observe(observation),
                    None => is_closed = true,
                },
                Some(outcome) = self.in_progress.join_next() => match outcome {
                    Ok(outcome) => {
                        // Most queued observations are older than the outcome, and must not overwrite it.
                        self.observe_queued();
                        self.conclude(outcome);
                    }
                    Err(error) => break Err(anyhow::anyhow!("a request ended abnormally: {error}")),
                },
                changed = self.leadership.changed(), if !is_closed => match changed {
                    Ok(()) => self.reconciler.decide_soon(self.now()),
                    Err(_) => is_closed = true,
                },
                courses = self.forecaster.result() => self.reconciler.expect(courses, self.now()),
                Some(()) = OptionFuture::from(self.node_conditions.as_mut().map(NodeConditions::changed)) => {
                    self.reconciler.decide_soon(self.now());
                }
                Some(Ok(())) = OptionFuture::from(self.control_plane.as_mut().map(|link| link.heartbeats.changed())) => {
                    self.observe_heartbeats();
                }
                Ok(()) = self.server.changed() => self.observe_server(),
                () = tokio::time::sleep_until(wake_at) => {}
            }
        };
        let all_answered = tokio::time::timeout(SHUTDOWN_TIMEOUT, self.finish_requests()).await.is_ok();
        if !all_answered {
            tracing::warn!("some requests had no response yet when the controller ended");
        }
        result.map(|()| all_answered)
    }

    /// Waits for the requests in progress, and writes the statuses that count their evictions.
    async fn finish_requests(&mut self) {
        loop {
            let has_unreported = !self.reconciler.memory().evictions.unreported().is_empty();
            if has_unreported && self.leadership.borrow().is_leader() && !self.is_view_stale {
                self.reconciler.report_evictions(self.now());
                self.send_requests();
            }
            let Some(outcome) = self.in_progress.join_next().await else { break };
            self.observe_queued();
            if let Ok(outcome) = outcome {
                self.conclude(outcome);
            }
        }
    }

    /// Takes in observations until every kind of object was listed once.
    pub async fn sync(&mut self) {
        while self.reconciler.cluster().not_listed().next().is_some() {
            let Some(observation) = self.observations.recv().await else { break };
            self.observe(observation);
        }
    }

    /// Takes over the nodes of commands whose process is gone, by their uids.
    pub fn take_over(&mut self, ended_commands: HashSet<String>) {
        self.reconciler.take_over(ended_commands);
    }

    /// Returns the observed cluster.
    pub fn cluster(&self) -> &Cluster {
        self.reconciler.cluster()
    }

    fn now(&self) -> Now {
        Now { wall: self.clock.now(), steady: self.started.elapsed() }
    }

    fn decide_at(&self) -> Instant {
        self.started + self.reconciler.decide_at()
    }

    /// Passes one observation to the reconciler.
    fn observe(&mut self, observation: Observation) {
        let now = self.now();
        let listed = observation.completed_list();
        observation.pass_to(&mut self.reconciler, &self.metrics, now);
        if let Some(kind) = listed {
            self.health.watch_listed(kind);
        }
    }

    fn observe_server(&mut self) {
        let facts = self.server.borrow_and_update().clone();
        self.reconciler.observe_server(facts.version.clone(), facts.unstored_fields(), self.now());
    }

    fn observe_heartbeats(&mut self) {
        if let Some(link) = &self.control_plane {
            self.reconciler.observe_heartbeats(link.heartbeats.borrow().clone(), self.now());
        }
    }

    /// Tells the reader of heartbeats which members there are.
    fn ask_for_heartbeats(&self) {
        if self.is_read_only {
            return;
        }
        let Some(link) = &self.control_plane else { return };
        let members = Members::of(self.reconciler.cluster(), self.reconciler.plans().any_in_progress());
        if *link.members.borrow() != members {
            link.members.send_replace(members);
        }
    }

    /// Takes in the observations that have arrived.
    pub fn observe_queued(&mut self) {
        for _ in 0..self.observations.len() {
            let Ok(observation) = self.observations.try_recv() else { break };
            self.observe(observation);
        }
    }

    /// Decides on everything that has been observed, if this replica is the leader. Returns whether it did.
    fn decide(&mut self) -> bool {
        self.observe_queued();
        if let Some(plan) = self.worker.own_plan() {
            plan.report_gone(self.reconciler.cluster());
        }
        self.is_idle.send_replace(self.reconciler.synced() && !self.reconciler.plans().any_in_progress());
        self.ask_for_heartbeats();
        self.reconciler.set_clock_skew(self.clock.skew());
        let started = Instant::now();
        let now = self.now();
        if let Some(outage) = self.health.take_outage() {
            self.reconciler.record_watch_gap(outage, now);
        }
        let is_leader = self.leadership.borrow().is_leader();
        let stale_view = if is_leader { self.health.stale_view() } else { None };
        if let Some(age) = stale_view
            && !self.is_view_stale
            && self.reconciler.synced()
        {
            tracing::warn!("no decisions for now: the view of the cluster is {} s old", age.as_secs());
        }
        self.is_view_stale = stale_view.is_some();
        let may_decide = is_leader && !self.is_view_stale;
        let Some(mut decisions) = self.reconciler.decide(may_decide, now) else { return false };
        if let Some(conditions) = &mut self.node_conditions {
            conditions.hold_finalizers(
                &mut decisions.plans,
                self.reconciler.cluster(),
                self.reconciler.plans(),
            );
        }
        let took = started.elapsed();
        self.reporter.decided(&self.reconciler, &decisions, took);
        self.reconciler.follow(decisions, took, now);
        true
    }

    /// Does what is due after a decision, but less urgent than its requests.
    fn follow_up(&mut self) {
        if self.is_read_only {
            self.reporter.report_not_run(&self.reconciler);
        } else if self.clock.skew().is_none() {
            self.forecaster.start_if_due(&self.reconciler);
        }
        if let Some(conditions) = &mut self.node_conditions {
            conditions.update(self.reconciler.cluster(), self.reconciler.plans(), &self.worker);
        }
        let now = self.now();
        self.reporter.step_budget_review(&mut self.reconciler, now);
        if !self.is_read_only {
            self.reporter.step_announcements(&mut self.reconciler, now);
        }
        self.reporter.step_other_drains(&mut self.reconciler, now);
        self.reporter.look_for_unplanned_nodes(&self.reconciler, now);
    }

    /// Starts the requests that the reconciler wants now. Returns whether there are any.
    fn send_requests(&mut self) -> bool {
        let requests = self.reconciler.take_requests();
        let has_requests = !requests.is_empty();
        for request in requests {
            log_request(&request);
            self.in_progress.spawn(self.worker.clone().carry_out(request));
        }
        has_requests
    }

    /// Passes the outcome of a request to the reconciler, and publishes the events that follow from it.
    fn conclude(&mut self, outcome: Outcome) {
        log_outcome(&outcome, &self.reconciler);
        let now = self.now();
        if let Some(events) = self.reconciler.conclude(outcome, now) {
            self.reporter.publish(self.reconciler.cluster(), events);
        }
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::{ObjectEvent, ObjectKind, WireObject};
    use kube::runtime::watcher::Event;
    use serde_json::json;

    use super::*;
    use crate::controller::operator::lease::{Elector, Identity};
    use crate::controller::transport::fake::{FakeApi, Mode};
    use crate::controller::transport::rate_limit::RateLimit;

    /// The leader has listed a node and a plan. Its first request panics.
    #[tokio::test]
    async fn a_panic_in_a_request_ends_the_loop() {
        let (client, connection) = FakeApi::default().client();
        connection.set(Mode::Panicking);
        let metrics = Metrics::new();
        let health = Health::new(Duration::from_mins(1), []);
        let (_leadership, leadership) = watch::channel(Leadership::for_a_minute("a"));
        let (elector, _) =
            Elector::new(client.clone(), "ns", "a", Identity::of_host("a"), health.clone(), metrics.clone());
        let lease = elector.release_handle();
        let rate_limit = RateLimit::default();
        let (publisher, _worker) = Publisher::new(client.clone(), "a", rate_limit.clone(), metrics.clone());
        let worker = ApiWorker::new(client, leadership.clone(), lease, rate_limit, metrics.clone());
        let (observe, observations) = mpsc::channel(100);
        let main_loop =
            MainLoop::new(Settings::default(), observations, leadership, worker, publisher, metrics, health);
        let plan = serde_json::from_value(json!({
            "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
            "metadata": {"name": "p", "uid": "uid-p", "generation": 1, "resourceVersion": "7",
                "creationTimestamp": "2026-01-15T07:00:00Z"},
            "spec": {"nodes": {"names": ["a"]}, "afterDrain": {"then": "Uncordon"}},
        }));
        let node = json!({"metadata": {"name": "a", "uid": "uid-a", "resourceVersion": "5",
            "creationTimestamp": "2026-01-15T07:00:00Z"}});
        let node = ObjectEvent::Listed(WireObject::decode(ObjectKind::Node, &node.to_string()));
        for change in std::iter::once(node).chain(ObjectKind::ALL.map(ObjectEvent::ListCompleted)) {
            observe
                .send(Observation::Object { kind: ObjectKind::Node, event: Box::new(change) })
                .await
                .map_err(|_| "closed")
                .unwrap();
        }
        for event in [Event::Init, Event::InitApply(plan.unwrap()), Event::InitDone] {
            observe.send(Observation::Plan(Box::new(event))).await.map_err(|_| "closed").unwrap();
        }
        let result = tokio::time::timeout(Duration::from_secs(30), main_loop.run(std::future::pending()));
        let error = Box::pin(result).await.expect("the loop still runs").unwrap_err().to_string();
        assert!(error.starts_with("a request ended abnormally: ") && error.contains("panicked"), "{error}");
    }
}
