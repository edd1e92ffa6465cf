//! The report of `explain`: for each pod, whether it can be evicted now, and why not.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::explain::{Clock, Explainer, Judgement, Treatment, Wait};
use drainplan_explain::memory::Memory;
use drainplan_model::api::{ClusterFlags, Message, Outlook, PlanWarning, PodPolicy, Problem, Remedy};
use drainplan_model::cluster::{BudgetKey, Claim, Cluster, Pod, PodKey};
use drainplan_planner::planner::{Settings, workload_name};
use jiff::Timestamp;
use serde::Serialize;

/// The response to a dry-run eviction.
#[derive(Debug, Clone, Serialize)]
pub struct Verified {
    pub code: u16,
    pub reason: String,
    pub message: String,
}

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
pub struct ExplainReport {
    pub pods: Vec<PodReport>,
    /// What the drain would cost. Only a dry run has it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub impact: Vec<PlanWarning>,
    /// The same with all objects. `explain node` has here what plans say about the node itself.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<Problem>,
    #[serde(skip)]
    pub flags: ClusterFlags,
    /// How many pods can be evicted together. Some may share a budget.
    #[serde(skip)]
    pub at_once: usize,
    /// Plans that drain nodes with pods that can be evicted now, and these nodes.
    #[serde(skip)]
    pub plans: BTreeMap<String, BTreeSet<String>>,
}

#[derive(Debug, Serialize)]
pub struct PodReport {
    pub namespace: String,
    pub name: String,
    pub node: Option<String>,
    pub action: &'static str,
    pub eviction: Eviction,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verified: Option<Verified>,
    pub reason: Option<&'static str>,
    pub outlook: Option<Outlook>,
    pub message: String,
    pub remedy: String,
    /// The message with its times.
    #[serde(skip)]
    pub said: Message,
    /// The remedy with its command.
    #[serde(skip)]
    pub step: Option<Remedy>,
    /// Such as `Deployment shop/web`.
    #[serde(skip)]
    pub workload: String,
}

/// The expected response to an eviction, whatever the action is.
#[derive(Debug, Serialize)]
pub struct Eviction {
    pub code: u16,
    pub budgets: Vec<String>,
}

impl ExplainReport {
    /// Explains the pods, for a drain with this policy.
    pub fn new(
        cluster: &Cluster,
        memory: &Memory,
        pods: &[Arc<Pod>],
        verified: BTreeMap<PodKey, Verified>,
        now: Timestamp,
        policy: &PodPolicy,
    ) -> Self {
        Self::judged_by(cluster, memory, pods, verified, now, &Settings::default(), |explainer, pod| {
            explainer.judge(pod, policy)
        })
    }

    /// Explains the pods, each for its own kind of drain.
    pub fn judged_by(
        cluster: &Cluster,
        memory: &Memory,
        pods: &[Arc<Pod>],
        mut verified: BTreeMap<PodKey, Verified>,
        now: Timestamp,
        settings: &Settings,
        judge: impl Fn(&Explainer<'_>, &Pod) -> Judgement,
    ) -> Self {
        let clock = Clock::new(now);
        let explainer = Explainer::new(cluster, memory, &clock, &settings.thresholds)
            .with_jobs_in(settings.jobs_namespace.as_deref());
        let mut evictable = Evictable::default();
        let mut plans: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        let describe = |pod: &Arc<Pod>| {
            let judgement = judge(&explainer, pod);
            if judgement.wait.is_none() && judgement.treatment != Treatment::Ignore {
                evictable.add(&judgement);
                if let Some((plan, node)) = draining_plan(cluster, pod) {
                    plans.entry(plan).or_default().insert(node);
                }
            }
            let remark = || (None, None, explainer.remark(pod, &judgement), String::new());
            let (reason, outlook, message, remedy) = judgement.wait.as_ref().map_or_else(remark, |wait| {
                (
                    Some(wait.reason.as_str()),
                    Some(wait.outlook),
                    wait.message.whole(),
                    wait.next_step().to_string(),
                )
            });
            PodReport {
                said: judgement.wait.as_ref().map_or_default(|wait| wait.message.clone()),
                step: judgement.wait.as_ref().map(Wait::next_step),
                workload: workload_name(cluster, pod),
                namespace: pod.namespace.to_string(),
                name: pod.name.to_string(),
                node: pod.node.as_ref().map(ToString::to_string),
                action: match judgement.treatment {
                    Treatment::Evict => "Evict",
                    Treatment::Ignore => "Ignore",
                    Treatment::Refuse => "Refuse",
                },
                eviction: Eviction {
                    code: judgement.verdict.code,
                    budgets: judgement.verdict.budgets.iter().map(ToString::to_string).collect(),
                },
                verified: verified.remove(&pod.key()),
                reason,
                outlook,
                message,
                remedy,
            }
        };
        let pods = pods.iter().map(describe).collect();
        Self {
            pods,
            impact: Vec::new(),
            problems: Vec::new(),
            flags: ClusterFlags::default(),
            at_once: evictable.at_once(cluster, &explainer),
            plans,
        }
    }

    /// Whether a pod waits for more than time.
    pub fn is_blocked(&self) -> bool {
        self.pods.iter().any(|pod| pod.outlook.is_some_and(|outlook| outlook != Outlook::WillClear))
    }
}

/// Returns the plan that drains the pod's node, and the node.
fn draining_plan(cluster: &Cluster, pod: &Pod) -> Option<(String, String)> {
    let node = cluster.node(pod.node.as_ref()?)?;
    Some((Claim::on(node)?.plan.to_owned(), node.name.to_string()))
}

/// The pods that can be evicted now, and how many evictions they need from each budget.
#[derive(Default)]
struct Evictable {
    pods: usize,
    needed: BTreeMap<BudgetKey, usize>,
}

impl Evictable {
    fn add(&mut self, judgement: &Judgement) {
        self.pods += 1;
        for budget in &judgement.spends {
            *self.needed.entry(budget.clone()).or_default() += 1;
        }
    }

    /// Returns how many of them the budgets allow together.
    fn at_once(&self, cluster: &Cluster, explainer: &Explainer<'_>) -> usize {
        let too_many = self.needed.iter().map(|(key, needed)| {
            let allowed =
                cluster.budget(key).map_or(0, |budget| explainer.budget_state(budget).evictions_allowed);
            needed.saturating_sub(usize::try_from(allowed).unwrap_or_default())
        });
        self.pods.saturating_sub(too_many.sum())
    }
}
