//! Metrics of plans, and of what pods wait for in any drain.
//!
//! They are computed at each scrape, because the age of a wait grows without any event. A decision only stores shared
//! pointers to the plans here.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, Finding, Needs, NodePhase, NodeStatus, Outlook, PlanPhase, Reason,
    StallReason, WaitingPod, condition, syntax,
};
use drainplan_model::cluster::BudgetKey;
use drainplan_planner::other_drains::{Blocker, Stuck};
use drainplan_planner::planner::{CordonedNode, Waits};
use foldhash::HashMap;
use jiff::Timestamp;
use kube::ResourceExt as _;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, EncodeMetric as _};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Unit;

use super::nodes::Nodes;
use super::runs;

/// Maximum number of budgets that metrics name. A cluster may have any number of them.
const MAX_BUDGETS: usize = 50;

const PLAN_PHASES: [PlanPhase; 9] = [
    PlanPhase::Invalid,
    PlanPhase::NoNodes,
    PlanPhase::Pending,
    PlanPhase::Checked,
    PlanPhase::Scheduled,
    PlanPhase::Running,
    PlanPhase::Suspended,
    PlanPhase::Completed,
    PlanPhase::Failed,
];

/// Collector for the plans that the leader has last seen. Clones share the same plans.
#[derive(Debug, Clone, Default)]
pub struct PlanSeries {
    plans: Arc<Mutex<Vec<PlanSample>>>,
    budget_problems: Arc<Mutex<Vec<(BudgetKey, Finding)>>>,
    held_nodes: Arc<Mutex<Vec<(BudgetKey, usize)>>>,
    blocked_nodes: Arc<Mutex<BTreeMap<Reason, usize>>>,
    other_drains: Arc<Mutex<Vec<Stuck>>>,
    cordoned: Arc<Mutex<Vec<CordonedNode>>>,
    pub(super) nodes: Arc<Mutex<Nodes>>,
    is_leader: Arc<AtomicBool>,
}

#[derive(Debug)]
struct PlanSample {
    plan: Arc<DrainPlan>,
    waits: Waits,
    blocked: BlockedPods,
}

/// Since when a budget has blocked a pod, by namespace, budget and pod. A new reason of the same budget does not reset
/// the time.
type BlockedPods = BTreeMap<(String, String, String), Timestamp>;

impl PlanSeries {
    /// Replaces all plans; see [`super::Metrics::set_plans`].
    pub fn set(&self, plans: Vec<Arc<DrainPlan>>, waits: &HashMap<&str, &Waits>) {
        let mut samples = self.plans.lock().unwrap_or_else(PoisonError::into_inner);
        let old = std::mem::take(&mut *samples);
        let mut old: HashMap<String, PlanSample> =
            old.into_iter().map(|sample| (uid(&sample.plan).to_owned(), sample)).collect();
        for plan in plans {
            let waits = waits.get(uid(&plan)).map(|waits| (*waits).clone());
            let (old_waits, blocked) = match old.remove(uid(&plan)) {
                Some(old) if Arc::ptr_eq(&old.plan, &plan) => (old.waits, old.blocked),
                Some(old) => (old.waits, blocked_pods(&plan, &old.blocked)),
                None => (Waits::default(), blocked_pods(&plan, &BlockedPods::default())),
            };
            samples.push(PlanSample { waits: waits.unwrap_or(old_waits), blocked, plan });
        }
        samples.sort_by_key(|sample| sample.plan.name_any());
    }

    /// Replaces the problems of budgets; see [`super::Metrics::set_budget_problems`].
    pub fn set_budget_problems(&self, problems: Vec<(BudgetKey, Finding)>) {
        *self.budget_problems.lock().unwrap_or_else(PoisonError::into_inner) = problems;
    }

    /// Keeps the budgets that hold the most nodes; see [`super::Metrics::set_held_nodes`].
    pub fn set_held_nodes(&self, mut held: Vec<(BudgetKey, usize)>, by_reason: BTreeMap<Reason, usize>) {
        *self.blocked_nodes.lock().unwrap_or_else(PoisonError::into_inner) = by_reason;
        held.sort_by_key(|(_, nodes)| std::cmp::Reverse(*nodes));
        held.truncate(MAX_BUDGETS);
        *self.held_nodes.lock().unwrap_or_else(PoisonError::into_inner) = held;
    }

    /// Replaces the waits in other drains; see [`super::Metrics::set_other_drains`].
    pub fn set_other_drains(&self, stuck: Vec<Stuck>) {
        *self.other_drains.lock().unwrap_or_else(PoisonError::into_inner) = stuck;
    }

    /// Replaces the cordoned nodes; see [`super::Metrics::set_cordoned`].
    pub fn set_cordoned(&self, nodes: Vec<CordonedNode>) {
        *self.cordoned.lock().unwrap_or_else(PoisonError::into_inner) = nodes;
    }

    /// Forgets everything when this replica is no longer the leader.
    pub fn set_leader(&self, is_leader: bool) {
        self.is_leader.store(is_leader, Ordering::Relaxed);
        if !is_leader {
            self.plans.lock().unwrap_or_else(PoisonError::into_inner).clear();
            self.set_budget_problems(Vec::new());
            self.set_held_nodes(Vec::new(), BTreeMap::new());
            self.set_other_drains(Vec::new());
        }
    }

    fn encode_at(&self, now: Timestamp, encoder: &mut DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
        let plans = self.plans.lock().unwrap_or_else(PoisonError::into_inner);
        // A decision that was in progress when the lease was lost may have stored plans since.
        let others = self.other_drains.lock().unwrap_or_else(PoisonError::into_inner);
        let cordoned = self.cordoned.lock().unwrap_or_else(PoisonError::into_inner);
        let (plans, others, cordoned): (&[_], &[_], &[_]) = if self.is_leader.load(Ordering::Relaxed) {
            (&plans, &others, &cordoned)
        } else {
            (&[], &[], &[])
        };
        encode_phases(plans, encoder)?;
        encode_not_back(plans, encoder)?;
        encode_cordoned(cordoned, encoder)?;
        encode_needs(plans, now, encoder)?;
        encode_nodes(plans, encoder)?;
        encode_waits(plans, others, encoder)?;
        encode_oldest(plans, others, now, encoder)?;
        encode_budgets(plans, others, now, encoder)?;
        encode_held_nodes(&self.held_nodes.lock().unwrap_or_else(PoisonError::into_inner), encoder)?;
        encode_blocked_nodes(&self.blocked_nodes.lock().unwrap_or_else(PoisonError::into_inner), encoder)?;
        let problems = self.budget_problems.lock().unwrap_or_else(PoisonError::into_inner);
        encode_budget_problems(&problems, encoder)
    }
}

impl Collector for PlanSeries {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
        let now = Timestamp::now();
        self.encode_at(now, &mut encoder)?;
        // Thousands of nodes are encoded from copies, so that no decision waits for a scrape.
        let (mut plans, mut nodes) = (Vec::new(), Nodes::default());
        if self.is_leader.load(Ordering::Relaxed) {
            let samples = self.plans.lock().unwrap_or_else(PoisonError::into_inner);
            plans.extend(samples.iter().map(|sample| Arc::clone(&sample.plan)));
            nodes = self.nodes.lock().unwrap_or_else(PoisonError::into_inner).clone();
        }
        runs::encode(&plans, now, &mut encoder)?;
        nodes.encode(&plans, now, &mut encoder)
    }
}

fn encode_phases(plans: &[PlanSample], encoder: &mut DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
    let mut family =
        encoder.encode_descriptor("plans", "The number of plans in each phase.", None, MetricType::Gauge)?;
    for phase in PLAN_PHASES {
        let is_in_phase =
            |sample: &&PlanSample| status(sample).is_some_and(|status| status.phase == Some(phase));
        gauge(plans.iter().filter(is_in_phase).count())
            .encode(family.encode_family(&[("phase", format!("{phase:?}"))])?)?;
    }
    Ok(())
}

fn encode_not_back(plans: &[PlanSample], encoder: &mut DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
    let help = "The value is 1 while a repeating plan waits for a node that has failed its maintenance, and otherwise 0.";
    let mut family = encoder.encode_descriptor("node_not_back", help, None, MetricType::Gauge)?;
    for sample in plans {
        let waits =
            status(sample).and_then(DrainPlanStatus::stalled_reason) == Some(condition::NODE_NOT_BACK);
        gauge(usize::from(waits)).encode(family.encode_family(&[("plan", sample.plan.name_any())])?)?;
    }
    Ok(())
}

fn encode_cordoned(nodes: &[CordonedNode], encoder: &mut DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
    let help = "The value is 1 for each node that drainplan has cordoned, with the reason. The series outlives its plan.";
    let mut family = encoder.encode_descriptor("node_cordoned", help, None, MetricType::Gauge)?;
    for node in nodes {
        // The name comes from an annotation, which may have any text.
        let plan = if syntax::is_subdomain(&node.plan) { &node.plan } else { "" };
        gauge(1).encode(family.encode_family(&[
            ("node", &*node.name),
            ("reason", node.reason),
            ("plan", plan),
        ])?)?;
    }
    Ok(())
}

/// Encodes what the plans with `nodes.when` or `repeat: WhenNeeded` know about their nodes, until they end.
fn encode_needs(
    plans: &[PlanSample],
    now: Timestamp,
    encoder: &mut DescriptorEncoder<'_>,
) -> Result<(), fmt::Error> {
    let mut family = |name, help, unit, value: &dyn Fn(&DrainPlanStatus, &Needs) -> i64| {
        let mut family = encoder.encode_descriptor(name, help, unit, MetricType::Gauge)?;
        for sample in plans.iter().filter(|sample| !sample.plan.spec.preflight_only) {
            let Some(status) = status(sample).filter(|status| status.finished_at.is_none()) else { continue };
            let Some(needs) = &status.needs else { continue };
            ConstGauge::new(value(status, needs))
                .encode(family.encode_family(&[("plan", sample.plan.name_any())])?)?;
        }
        Ok(())
    };
    family(
        "plan_nodes_needed",
        "The number of nodes that need the plan, without those that it keeps cordoned.",
        None,
        &|_, needs| needs.needed.into(),
    )?;
    family(
        "plan_oldest_need",
        "The longest time for which a node has needed the plan, or 0.",
        Some(&Unit::Seconds),
        &|_, needs| {
            needs.oldest_since.as_ref().map_or(0, |since| now.duration_since(since.0).as_secs().max(0))
        },
    )?;
    family(
        "plan_nodes_kept_out",
        "The number of nodes that a standing plan keeps cordoned.",
        None,
        &|_, needs| needs.kept_out.into(),
    )?;
    let help = "The value is 1 while the plan starts no node because of nodes.maxSignalled, and otherwise 0.";
    family("plan_too_many_signals", help, None, &|status, _| {
        (status.stall() == Some(StallReason::TooManySignals)).into()
    })
}

fn encode_nodes(plans: &[PlanSample], encoder: &mut DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
    let help = "The number of nodes of the plan in each phase.";
    let mut nodes = encoder.encode_descriptor("nodes", help, None, MetricType::Gauge)?;
    for sample in plans {
        let name = sample.plan.name_any();
        for (phase, count) in status(sample).map(by_phase).into_iter().flatten() {
            let labels = [("plan", name.clone()), ("phase", format!("{phase:?}"))];
            ConstGauge::new(i64::from(count)).encode(nodes.encode_family(&labels)?)?;
        }
    }
    Ok(())
}

fn encode_waits(
    plans: &[PlanSample],
    others: &[Stuck],
    encoder: &mut DescriptorEncoder<'_>,
) -> Result<(), fmt::Error> {
    let help = "The number of waiting pods on the nodes that are in progress or blocked.";
    let mut pods = encoder.encode_descriptor("pods_waiting", help, None, MetricType::Gauge)?;
    let mut without_plan = Waits::new();
    for (why, count) in others.iter().flat_map(|stuck| &stuck.waits) {
        *without_plan.entry(*why).or_default() += count;
    }
    let of_plans = plans.iter().map(|sample| (sample.plan.name_any(), &sample.waits));
    for (name, waits) in of_plans.chain([(String::new(), &without_plan)]) {
        for ((reason, outlook), count) in waits {
            let labels =
                [("plan", name.clone()), ("reason", reason.to_string()), ("outlook", format!("{outlook:?}"))];
            gauge(*count).encode(pods.encode_family(&labels)?)?;
        }
    }
    Ok(())
}

fn encode_oldest(
    plans: &[PlanSample],
    others: &[Stuck],
    now: Timestamp,
    encoder: &mut DescriptorEncoder<'_>,
) -> Result<(), fmt::Error> {
    let mut oldest: BTreeMap<(&str, Outlook), Timestamp> = BTreeMap::new();
    let of_plans = plans.iter().flat_map(|sample| waiting_pods(&sample.plan));
    let of_others = others.iter().flat_map(|stuck| {
        stuck.waits.keys().map(|(reason, outlook)| ((reason.as_str(), *outlook), stuck.since))
    });
    for (why, since) in of_plans.map(|pod| ((reason(pod), pod.outlook), pod.since.0)).chain(of_others) {
        let first = oldest.entry(why).or_insert(since);
        *first = (*first).min(since);
    }
    let help = "How long the oldest waiting pod has waited for this reason.";
    let unit = Some(&Unit::Seconds);
    let mut ages = encoder.encode_descriptor("oldest_waiting_pod", help, unit, MetricType::Gauge)?;
    for ((reason, outlook), since) in oldest {
        let labels = [("reason", reason.to_owned()), ("outlook", format!("{outlook:?}"))];
        ConstGauge::new(age(since, now)).encode(ages.encode_family(&labels)?)?;
    }
    Ok(())
}

fn encode_budgets(
    plans: &[PlanSample],
    others: &[Stuck],
    now: Timestamp,
    encoder: &mut DescriptorEncoder<'_>,
) -> Result<(), fmt::Error> {
    let help = "How long a PDB has blocked its oldest waiting pod. Only the 50 longest times have a series.";
    let unit = Some(&Unit::Seconds);
    let mut blocking = encoder.encode_descriptor("budget_blocking", help, unit, MetricType::Gauge)?;
    let mut budgets: BTreeMap<(&str, &str), Timestamp> = BTreeMap::new();
    let of_plans = plans.iter().flat_map(|sample| &sample.blocked);
    let of_plans = of_plans.map(|((namespace, budget, _), since)| ((&**namespace, &**budget), *since));
    let of_others = others.iter().filter_map(|stuck| match &stuck.blocker {
        Blocker::Budget(budget) => Some(((&*budget.namespace, &*budget.name), stuck.since)),
        Blocker::Node(_) => None,
    });
    for (budget, since) in of_plans.chain(of_others) {
        let first = budgets.entry(budget).or_insert(since);
        *first = (*first).min(since);
    }
    let mut longest: Vec<_> = budgets.into_iter().collect();
    longest.sort_by_key(|(_, since)| *since);
    for ((namespace, budget), since) in longest.into_iter().take(MAX_BUDGETS) {
        let labels = [("namespace", namespace), ("budget", budget)];
        ConstGauge::new(age(since, now)).encode(blocking.encode_family(&labels)?)?;
    }
    Ok(())
}

fn encode_held_nodes(
    held: &[(BudgetKey, usize)],
    encoder: &mut DescriptorEncoder<'_>,
) -> Result<(), fmt::Error> {
    let help = "The number of nodes that can never be drained because of a PDB, even if nobody tries. Only the 50 PDBs with the most have a series.";
    let mut family = encoder.encode_descriptor("budget_held_nodes", help, None, MetricType::Gauge)?;
    for (budget, nodes) in held {
        let labels = [("namespace", &*budget.namespace), ("budget", &*budget.name)];
        gauge(*nodes).encode(family.encode_family(&labels)?)?;
    }
    Ok(())
}

fn encode_blocked_nodes(
    nodes: &BTreeMap<Reason, usize>,
    encoder: &mut DescriptorEncoder<'_>,
) -> Result<(), fmt::Error> {
    let help = "The number of nodes that no drain could empty today because of a PDB. Each node counts for one reason. The metric is absent until all PDBs have been reviewed twice.";
    let mut family = encoder.encode_descriptor("blocked_nodes", help, None, MetricType::Gauge)?;
    for (reason, nodes) in nodes {
        gauge(*nodes).encode(family.encode_family(&[("reason", reason.as_str())])?)?;
    }
    Ok(())
}

fn encode_budget_problems(
    problems: &[(BudgetKey, Finding)],
    encoder: &mut DescriptorEncoder<'_>,
) -> Result<(), fmt::Error> {
    let help = "The value is 1 for each problem of a PDB that would block the next drain.";
    let mut family = encoder.encode_descriptor("budget_problems", help, None, MetricType::Gauge)?;
    for (budget, finding) in problems {
        let labels =
            [("namespace", &*budget.namespace), ("budget", &*budget.name), ("finding", finding.as_str())];
        gauge(1).encode(family.encode_family(&labels)?)?;
    }
    Ok(())
}

fn uid(plan: &DrainPlan) -> &str {
    plan.metadata.uid.as_deref().unwrap_or_default()
}

fn status(sample: &PlanSample) -> Option<&DrainPlanStatus> {
    sample.plan.status.as_ref()
}

/// Returns the waiting pods of nodes that have not ended. A preflight has none: nothing delays it.
fn waiting_pods(plan: &DrainPlan) -> impl Iterator<Item = &WaitingPod> {
    let status = plan.status.as_ref().filter(|status| !plan.spec.preflight_only && !status.run_has_ended());
    let has_not_ended = |node: &&NodeStatus| !node.phase.has_ended();
    let nodes = status.into_iter().flat_map(|status| &status.nodes);
    nodes.filter(has_not_ended).flat_map(NodeStatus::waiting)
}

/// Returns the pods that budgets block. A pod that `old` has keeps its time, even if the reason is another one now.
fn blocked_pods(plan: &DrainPlan, old: &BlockedPods) -> BlockedPods {
    let is_blocked = |pod: &&WaitingPod| pod.known_reason().is_some_and(Reason::is_about_budgets);
    let mut blocked = BlockedPods::new();
    for pod in waiting_pods(plan).filter(is_blocked) {
        for budget in &pod.budgets {
            let key = (pod.namespace.clone(), budget.clone(), pod.pod.clone());
            let since = old.get(&key).map_or(pod.since.0, |since| pod.since.0.min(*since));
            blocked.insert(key, since);
        }
    }
    blocked
}

/// Returns the seconds since `since`, at least 0: it may come from a machine whose clock is ahead.
fn age(since: Timestamp, now: Timestamp) -> f64 {
    now.duration_since(since).as_secs_f64().max(0.0)
}

fn gauge(count: usize) -> ConstGauge<i64> {
    ConstGauge::new(i64::try_from(count).unwrap_or(i64::MAX))
}

fn by_phase(status: &DrainPlanStatus) -> [(NodePhase, i32); 6] {
    let counts = status.node_counts.clone().unwrap_or_default();
    [
        (NodePhase::Pending, counts.pending),
        (NodePhase::Draining, counts.draining),
        (NodePhase::Maintenance, counts.maintenance),
        (NodePhase::Done, counts.done),
        (NodePhase::Failed, counts.failed),
        (NodePhase::Skipped, counts.skipped),
    ]
}

/// Returns how long the nodes took that are drained in `new` and were not in `old`.
pub fn drain_durations(old: Option<&DrainPlanStatus>, new: &DrainPlanStatus) -> Vec<Duration> {
    let was_drained = |node: &NodeStatus| {
        let old = old.into_iter().flat_map(|old| &old.nodes).find(|old| old.uid == node.uid);
        old.is_some_and(|old| old.drained_at == node.drained_at)
    };
    let drained = new.nodes.iter().filter(|node| node.drained_at.is_some() && !was_drained(node));
    let durations = drained.filter_map(|node| {
        let took = node.drained_at.as_ref()?.0.duration_since(node.started_at.as_ref()?.0);
        Duration::try_from(took).ok()
    });
    durations.collect()
}

/// Returns the label for a pod's reason: `Other` if only a newer version knows the reason.
fn reason(pod: &WaitingPod) -> &'static str {
    pod.known_reason().map_or("Other", Reason::as_str)
}
