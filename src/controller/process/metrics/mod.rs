//! The controller's metrics. `make generate` writes `docs/reference/metrics.md` from their help texts.
//!
//! Labels have fixed values, except for the names of plans, of nodes and of the 50 budgets that block longest. Series with such a
//! name are computed at each scrape, so they end with the plan or the wait.

mod labels;
mod nodes;
mod plans;
mod runs;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, PoisonError};
use std::time::Duration;

use drainplan_model::api::{DrainPlan, Finding, Reason};
use drainplan_model::cluster::{BudgetKey, Cluster};
use drainplan_planner::other_drains::Stuck;
use drainplan_planner::planner::{CordonedNode, MoveStep, Unplanned, Waits};
use foldhash::HashMap;
use http::Method;
pub use labels::{EventResult, EvictionCause, PLAN_KIND, WriteResult, watched_kinds};
use plans::PlanSeries;
pub use plans::drain_durations;
use prometheus_client::encoding::text;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::metrics::info::Info;
use prometheus_client::registry::{Registry, Unit};

type Label = [(&'static str, &'static str); 1];
type Counters = Family<Label, Counter>;
type TwoLabels = [(&'static str, Cow<'static, str>); 2];

/// All metrics of the process. Clones share the same counters.
#[derive(Clone, Debug)]
pub struct Metrics {
    registry: Arc<Registry>,
    watch_events: Counters,
    watch_restarts: Counters,
    undecodable: Counters,
    decide: Histogram,
    node_drain: Histogram,
    evictions: Family<TwoLabels, Counter>,
    status_writes: Counters,
    node_patches: Counters,
    move_steps: Counters,
    extra_pods: Gauge,
    events: Counters,
    lease_writes: Counters,
    leader: Gauge,
    chat_broken: Gauge,
    unplanned_nodes: Gauge,
    reboot_plan_missing: Gauge,
    leader_transitions: Counter,
    marked_node_visits: Counter,
    plans: PlanSeries,
    api_requests: Family<TwoLabels, Counter>,
    api_request: Family<Label, Histogram, fn() -> Histogram>,
    was_leader: Arc<AtomicBool>,
}

impl Default for Metrics {
    fn default() -> Self {
        Self::new()
    }
}

impl Metrics {
    /// Registers every metric. Counters start at zero, so that `rate()` also sees their first increment.
    #[must_use]
    pub fn new() -> Self {
        let mut registry = Registry::with_prefix("drainplan");
        let metrics = Self {
            registry: Arc::default(),
            watch_events: counters(&mut registry, WATCH_EVENTS, "kind", watched_kinds()),
            watch_restarts: counters(&mut registry, WATCH_RESTARTS, "kind", watched_kinds()),
            undecodable: counters(&mut registry, UNDECODABLE, "kind", watched_kinds()),
            decide: seconds(&mut registry, DECIDE, latency()),
            node_drain: seconds(&mut registry, NODE_DRAIN, drain_duration()),
            evictions: evictions(&mut registry),
            status_writes: write_results(&mut registry, STATUS_WRITES),
            node_patches: write_results(&mut registry, NODE_PATCHES),
            move_steps: counters(&mut registry, MOVE_STEPS, "step", MoveStep::NAMES.into_iter()),
            extra_pods: Gauge::default(),
            events: counters(
                &mut registry,
                EVENTS,
                "result",
                EventResult::ALL.iter().map(|result| result.as_str()),
            ),
            lease_writes: write_results(&mut registry, LEASE_WRITES),
            leader: Gauge::default(),
            chat_broken: Gauge::default(),
            unplanned_nodes: Gauge::default(),
            reboot_plan_missing: Gauge::default(),
            leader_transitions: Counter::default(),
            marked_node_visits: Counter::default(),
            plans: PlanSeries::default(),
            api_requests: Family::default(),
            api_request: Family::new_with_constructor(latency),
            was_leader: Arc::default(),
        };
        registry.register(
            "leader",
            "The value is 1 while this replica is the leader, and otherwise 0",
            metrics.leader.clone(),
        );
        registry.register(
            "leader_transitions",
            "How often this replica has become the leader",
            metrics.leader_transitions.clone(),
        );
        registry.register(
            "marked_node_visits",
            "How often the controller has examined a node because another program may be draining it",
            metrics.marked_node_visits.clone(),
        );
        registry.register(
            "extra_pods",
            "The number of pods that have left their ReplicaSet, so that their replacements start first",
            metrics.extra_pods.clone(),
        );
        registry.register(
            "chat_broken",
            "The value is 1 while the URL of the chat is unusable, or the last message to it was lost",
            metrics.chat_broken.clone(),
        );
        registry.register(
            "nodes_without_reboot_plan",
            "The number of nodes that need a reboot, and that no plan for reboots selects",
            metrics.unplanned_nodes.clone(),
        );
        registry.register(
            "reboot_plan_missing",
            "The value is 1 while a node needs a reboot, and a required repeating plan for reboots is missing",
            metrics.reboot_plan_missing.clone(),
        );
        registry.register_collector(Box::new(metrics.plans.clone()));
        registry.register(
            "api_requests",
            "The number of requests to the API server. The code is the HTTP status code, or error",
            metrics.api_requests.clone(),
        );
        registry.register_with_unit(
            "api_request",
            "The time until the API server has sent the headers of its response",
            Unit::Seconds,
            metrics.api_request.clone(),
        );
        registry.register(
            "build",
            "The running version",
            Info::new([("version", env!("CARGO_PKG_VERSION"))]),
        );
        Self { registry: Arc::new(registry), ..metrics }
    }

    /// Returns all metrics in the OpenMetrics text format.
    pub fn encode(&self) -> Result<String, fmt::Error> {
        let mut out = String::new();
        text::encode(&mut out, &self.registry)?;
        Ok(out)
    }

    pub fn set_chat_broken(&self, is_broken: bool) {
        self.chat_broken.set(is_broken.into());
    }

    /// Records the nodes that need a reboot and have no plan.
    pub fn set_unplanned(&self, unplanned: &Unplanned) {
        self.unplanned_nodes.set(i64::try_from(unplanned.nodes.len()).unwrap_or(i64::MAX));
        self.reboot_plan_missing.set(unplanned.lacks_plan.into());
    }

    /// Counts an event of a watch.
    pub fn watch_event(&self, kind: &'static str) {
        count(&self.watch_events, "kind", kind);
    }

    /// Counts a watch that failed and is restarted.
    pub fn watch_restart(&self, kind: &'static str) {
        count(&self.watch_restarts, "kind", kind);
    }

    /// Counts an object that could not be read and is skipped.
    pub fn undecodable(&self, kind: &'static str) {
        count(&self.undecodable, "kind", kind);
    }

    /// Records the duration of one decision over all plans.
    pub fn decision(&self, took: Duration) {
        self.decide.observe(took.as_secs_f64());
    }

    /// Records how long a node took from its start until it was drained.
    pub fn node_drained(&self, took: Duration) {
        self.node_drain.observe(took.as_secs_f64());
    }

    /// Counts an eviction request. `code` is the HTTP status code, `timeout` or `error`.
    pub fn eviction(&self, code: Cow<'static, str>, cause: EvictionCause) {
        self.evictions.get_or_create(&eviction_labels(code, cause)).inc();
    }

    /// Counts a write of a plan's status.
    pub fn status_write(&self, result: WriteResult) {
        count(&self.status_writes, "result", result.as_str());
    }

    /// Counts a patch of a node.
    pub fn node_patch(&self, result: WriteResult) {
        count(&self.node_patches, "result", result.as_str());
    }

    /// Counts a patch of a pod.
    pub fn move_step(&self, step: &'static str) {
        count(&self.move_steps, "step", step);
    }

    /// Records how many pods have left their ReplicaSet.
    pub fn set_extra_pods(&self, pods: usize) {
        self.extra_pods.set(i64::try_from(pods).unwrap_or(i64::MAX));
    }

    /// Counts a Kubernetes Event.
    pub fn event(&self, result: EventResult) {
        count(&self.events, "result", result.as_str());
    }

    /// Counts a write of the leader lease.
    pub fn lease_write(&self, result: WriteResult) {
        count(&self.lease_writes, "result", result.as_str());
    }

    /// Records whether this replica is the leader. Only the leader reports on plans.
    pub fn set_leader(&self, is_leader: bool) {
        self.leader.set(i64::from(is_leader));
        self.plans.set_leader(is_leader);
        if !is_leader {
            self.set_unplanned(&Unplanned::default());
            self.set_extra_pods(0);
        }
        let was_leader = self.was_leader.swap(is_leader, Ordering::Relaxed);
        if is_leader && !was_leader {
            self.leader_transitions.inc();
        }
    }

    /// Replaces the plans that the next scrape reports on. `waits` has the waiting pods of each plan by its uid; a plan
    /// that is missing there keeps its previous numbers.
    pub fn set_plans(&self, plans: Vec<Arc<DrainPlan>>, waits: &HashMap<&str, &Waits>) {
        self.plans.set(plans, waits);
    }

    /// Replaces the problems of budgets that would block the next drain.
    pub fn set_budget_problems(&self, problems: Vec<(BudgetKey, Finding)>) {
        self.plans.set_budget_problems(problems);
    }

    /// Replaces the numbers of nodes that budgets keep from ever being drained, by budget and by reason.
    pub fn set_held_nodes(&self, held: Vec<(BudgetKey, usize)>, by_reason: BTreeMap<Reason, usize>) {
        self.plans.set_held_nodes(held, by_reason);
    }

    /// Replaces the waits in drains that others perform.
    pub fn set_other_drains(&self, stuck: Vec<Stuck>) {
        self.plans.set_other_drains(stuck);
    }

    /// Replaces the nodes that drainplan has cordoned.
    pub fn set_cordoned(&self, nodes: Vec<CordonedNode>) {
        self.plans.set_cordoned(nodes);
    }

    /// Reads the nodes that have changed after the change with this number, or of all nodes.
    pub fn update_successes(&self, cluster: &Cluster, since: Option<u64>) {
        self.plans.nodes.lock().unwrap_or_else(PoisonError::into_inner).update(cluster, since);
    }

    /// Counts nodes that the survey of other drains has looked at.
    pub fn marked_nodes_visited(&self, nodes: usize) {
        self.marked_node_visits.inc_by(u64::try_from(nodes).unwrap_or_default());
    }

    /// Counts a request to the API server. Without a response, `code` is `None`.
    pub fn api_request(&self, method: &Method, code: Option<u16>, took: Duration) {
        let method = match *method {
            Method::GET => "GET",
            Method::POST => "POST",
            Method::PUT => "PUT",
            Method::PATCH => "PATCH",
            Method::DELETE => "DELETE",
            _ => "other",
        };
        let code = code.map_or(Cow::Borrowed("error"), |code| Cow::Owned(code.to_string()));
        self.api_requests.get_or_create(&[("method", Cow::Borrowed(method)), ("code", code)]).inc();
        self.api_request.get_or_create(&[("method", method)]).observe(took.as_secs_f64());
    }
}

const WATCH_EVENTS: (&str, &str) =
    ("watch_events", "The number of changed and deleted objects that API watches have delivered");
const WATCH_RESTARTS: (&str, &str) =
    ("watch_restarts", "The number of API watches that have failed and were restarted");
const UNDECODABLE: (&str, &str) =
    ("undecodable_objects", "The number of objects that the controller could not read. The log names them");
const EVICTIONS: (&str, &str) = (
    "eviction_requests",
    "The number of eviction requests. The code is the HTTP status code, timeout or error. After NoAnswer, the pod may still have been evicted",
);
const DECIDE: (&str, &str) =
    ("decide_duration", "The time that the controller needs to decide the next steps of all plans");
const NODE_DRAIN: (&str, &str) = (
    "node_drain_duration",
    "The time from the start of a node until it was empty. Failed nodes do not count",
);
const STATUS_WRITES: (&str, &str) = ("status_writes", "The number of writes to the status of plans");
const NODE_PATCHES: (&str, &str) = (
    "node_patches",
    "The number of patches that set or remove a reservation, a cordon, a taint or a condition",
);
const MOVE_STEPS: (&str, &str) = (
    "move_steps",
    "The number of patches of pods whose replacement starts first. A move is begun, and then ends without a patch if its pod is evicted",
);
const EVENTS: (&str, &str) =
    ("events", "The number of Kubernetes Events. An Event is dropped if the queue is full");
const LEASE_WRITES: (&str, &str) =
    ("lease_writes", "The number of writes to the Lease. A conflict means that another replica was faster");

fn counters(
    registry: &mut Registry,
    (name, help): (&str, &str),
    label: &'static str,
    values: impl Iterator<Item = &'static str>,
) -> Counters {
    let family = Counters::default();
    for value in values {
        let _ = family.get_or_create(&[(label, value)]);
    }
    registry.register(name, help, family.clone());
    family
}

fn write_results(registry: &mut Registry, name_and_help: (&str, &str)) -> Counters {
    counters(registry, name_and_help, "result", WriteResult::ALL.iter().map(|result| result.as_str()))
}

/// Registers eviction requests, with the usual code of each cause at zero.
fn evictions(registry: &mut Registry) -> Family<TwoLabels, Counter> {
    let family = Family::<TwoLabels, Counter>::default();
    for cause in EvictionCause::ALL {
        let _ = family.get_or_create(&eviction_labels(Cow::Borrowed(cause.usual_code()), *cause));
    }
    let _ = family.get_or_create(&eviction_labels(Cow::Borrowed("timeout"), EvictionCause::NoAnswer));
    registry.register(EVICTIONS.0, EVICTIONS.1, family.clone());
    family
}

fn eviction_labels(code: Cow<'static, str>, cause: EvictionCause) -> TwoLabels {
    [("code", code), ("cause", Cow::Borrowed(cause.as_str()))]
}

fn seconds(registry: &mut Registry, (name, help): (&str, &str), histogram: Histogram) -> Histogram {
    registry.register_with_unit(name, help, Unit::Seconds, histogram.clone());
    histogram
}

/// Buckets from a node without pods (1 s) to one whose budgets take all night (8 h).
fn drain_duration() -> Histogram {
    const MINUTE: f64 = 60.0;
    const HOUR: f64 = 60.0 * MINUTE;
    Histogram::new([
        1.0,
        5.0,
        15.0,
        30.0,
        MINUTE,
        2.0 * MINUTE,
        5.0 * MINUTE,
        10.0 * MINUTE,
        15.0 * MINUTE,
        30.0 * MINUTE,
        HOUR,
        2.0 * HOUR,
        4.0 * HOUR,
        8.0 * HOUR,
    ])
}

/// Buckets from a decision over an idle cluster (below 1 ms) to an API server that is about to time out (10 s).
fn latency() -> Histogram {
    Histogram::new([0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0])
}

fn count(family: &Counters, label: &'static str, value: &'static str) {
    family.get_or_create(&[(label, value)]).inc();
}
