//! Which change of a budget corrects a problem. Each change is tried on a copy of the cluster before it is proposed.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display, Formatter};
use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_explain::explain::{BudgetProblem, Clock, Explainer};
use drainplan_model::api::Finding;
use drainplan_model::cluster::GitManager;
use drainplan_model::cluster::{BudgetKey, Cluster, ObjectEvent, ObjectKind, Pdb, Pod, Text, WireObject};
use jiff::Timestamp;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// The fields of a spec that a repair may change.
const FIELDS: [&str; 4] = ["maxUnavailable", "minAvailable", "selector", "unhealthyPodEvictionPolicy"];
/// Labels that differ from pod to pod, or from one version of a workload to the next.
const GENERATED_LABELS: [&str; 4] = [
    "pod-template-hash",
    "controller-revision-hash",
    "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
];

/// A problem that blocks drains.
pub struct Diagnosis {
    pub budget: BudgetKey,
    pub problem: BudgetProblem,
    /// The merge patch that corrects the budget, if one does.
    pub patch: Option<Value>,
    /// Whether the problem is gone once all patches are applied. The patch of another budget may be enough.
    pub is_correctable: bool,
    /// Whether the correction lets a pod go down that is the only one of its workload.
    pub frees_only_pod: bool,
    pub notes: Vec<Note>,
}

/// What to know before a budget is changed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Note {
    /// The patch lets the only pod go. The remedy of the problem says that too.
    OnlyPod,
    NoPodSelected,
    NotCreatedAgain,
    ManagedBy(String),
    InEnvironment(String),
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::OnlyPod => write!(f, "its only pod is down while it is replaced"),
            Self::NoPodSelected => write!(f, "it then selects no pod: you can also delete it"),
            Self::NotCreatedAgain => write!(
                f,
                "nothing creates its pods again when they are evicted: run them by a Deployment or another controller first"
            ),
            Self::ManagedBy(tool) => {
                write!(f, "{tool} manages it: make the same change there, or it is taken back")
            }
            Self::InEnvironment(name) => write!(f, "found in the environment {name}"),
        }
    }
}

impl Serialize for Note {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// Returns the problems that block drains, the worst first. `raw` has the budgets as the API server or a file has them.
pub fn diagnose(cluster: &Cluster, raw: &BTreeMap<BudgetKey, Value>, now: Timestamp) -> Vec<Diagnosis> {
    let mut patient = Patient { cluster: cluster.clone(), specs: BTreeMap::new(), now };
    let mut found = Vec::new();
    for (key, object) in raw {
        patient.specs.insert(key.clone(), object.clone());
        found.extend(patient.problems(key).into_iter().map(|problem| (key.clone(), problem)));
    }
    for key in raw.keys() {
        patient.heal(key);
    }
    let patch = |key: &BudgetKey| {
        let before = raw.get(key)?.get("spec")?;
        let after = patient.specs.get(key)?.get("spec")?;
        let changed = FIELDS.iter().filter(|field| before.get(field) != after.get(field));
        let changes: serde_json::Map<String, Value> = changed
            .map(|field| ((*field).to_owned(), after.get(field).cloned().unwrap_or_default()))
            .collect();
        (!changes.is_empty()).then(|| json!({"spec": changes}))
    };
    let mut with_notes = BTreeSet::new();
    let diagnosis = |(budget, problem): (BudgetKey, BudgetProblem)| {
        let is_correctable = patient.problems(&budget).iter().all(|left| left.finding != problem.finding);
        let patch = if is_correctable { patch(&budget) } else { None };
        // One budget may have several problems, and has one patch.
        let mut notes = Vec::new();
        if let Some(patch) = &patch
            && with_notes.insert(budget.clone())
        {
            let pods = running_pods(cluster, &budget);
            if patch.pointer("/spec/selector").is_some() && !patient.has_pods(&budget) {
                notes.push(Note::NoPodSelected);
            } else if pods.iter().any(|pod| pod.owner.is_none()) {
                notes.push(Note::NotCreatedAgain);
            } else if pods.len() == 1 {
                notes.push(Note::OnlyPod);
            }
            notes.extend(raw.get(&budget).and_then(manager).map(Note::ManagedBy));
        }
        let frees_only_pod = is_correctable && holds_only_pod(cluster, &budget, problem.finding);
        Diagnosis { budget, problem, patch, is_correctable, frees_only_pod, notes }
    };
    found.sort_by(|(a, of_a), (b, of_b)| (of_a.finding, a).cmp(&(of_b.finding, b)));
    found.into_iter().map(diagnosis).collect()
}

fn running_pods<'c>(cluster: &'c Cluster, key: &BudgetKey) -> Vec<&'c Arc<Pod>> {
    let selected = cluster.budget(key).into_iter().flat_map(|pdb| budget::selected(cluster, pdb));
    selected.filter(|pod| !pod.finished()).collect()
}

/// Whether a problem of a budget holds a pod that is the only one of its workload. A pod without an owner is its own workload.
fn holds_only_pod(cluster: &Cluster, key: &BudgetKey, finding: Finding) -> bool {
    let mut workloads: BTreeMap<&Text, Vec<&Arc<Pod>>> = BTreeMap::new();
    for pod in running_pods(cluster, key) {
        if !pod.terminating() && pod.daemon_set().is_none() {
            let uid = cluster.workload_of(pod).map_or(&pod.uid, |workload| &workload.uid);
            workloads.entry(uid).or_default().push(pod);
        }
    }
    let is_held = |pod: &Arc<Pod>| match finding {
        // Such a pod is down already.
        Finding::BlocksUnhealthy => false,
        Finding::Overlaps => cluster.budgets_of(pod).nth(1).is_some(),
        _ => true,
    };
    workloads.values().any(|pods| matches!(pods.as_slice(), [only] if is_held(only)))
}

/// Returns the tool that wrote a budget, and would write it again.
fn manager(budget: &Value) -> Option<String> {
    let release = || budget.pointer("/metadata/annotations")?.get(GitManager::HELM_RELEASE)?.as_str();
    GitManager::of(budget)
        .map(|manager| manager.to_string())
        .or_else(|| Some(format!("Helm release {}", release()?)))
}

/// A copy of the cluster on which repairs are tried.
struct Patient {
    cluster: Cluster,
    specs: BTreeMap<BudgetKey, Value>,
    now: Timestamp,
}

impl Patient {
    /// Calls a function with the explanations of this copy.
    fn explain<T>(&self, read: impl FnOnce(&Explainer<'_>) -> T) -> T {
        let clock = Clock::new(self.now);
        read(&Explainer::without_memory(&self.cluster, &clock))
    }

    /// Whether a budget selects a pod.
    fn has_pods(&self, key: &BudgetKey) -> bool {
        let budget = self.cluster.budget(key);
        budget.is_some_and(|budget| budget::selected(&self.cluster, budget).next().is_some())
    }

    /// Returns the problems of a budget that block drains.
    fn problems(&self, key: &BudgetKey) -> Vec<BudgetProblem> {
        let Some(budget) = self.cluster.budget(key) else { return Vec::new() };
        // A drain leaves the pods of DaemonSets where they are.
        let is_of_daemon_set = |pod: &Arc<Pod>| pod.daemon_set().is_some();
        let mut pods = budget::selected(&self.cluster, budget).peekable();
        if pods.peek().is_some() && pods.all(is_of_daemon_set) {
            return Vec::new();
        }
        let mut problems = self.explain(|explainer| explainer.problems(budget));
        problems.retain(|problem| problem.finding.blocks_drains());
        problems
    }

    /// Changes a budget until none of its problems is left, or none can be corrected.
    fn heal(&mut self, key: &BudgetKey) {
        let mut hopeless = BTreeSet::new();
        while let Some(problem) =
            self.problems(key).into_iter().find(|problem| !hopeless.contains(&problem.finding))
        {
            hopeless.insert(problem.finding);
            let Some(before) = self.specs.get(key).cloned() else { return };
            for changes in self.candidates(key, problem.finding) {
                self.write(key, &before, &changes);
                if self.problems(key).iter().all(|left| left.finding != problem.finding) {
                    break;
                }
                self.write(key, &before, &json!({}));
            }
        }
    }

    /// Writes a budget with a changed spec, as if the disruption controller had not seen it yet.
    fn write(&mut self, key: &BudgetKey, object: &Value, changes: &Value) {
        let mut object = object.clone();
        json_patch::merge(&mut object, &json!({"spec": changes}));
        let mut computed = object.clone();
        // A manifest may lack the namespace.
        json_patch::merge(&mut computed, &json!({"metadata": {"namespace": &*key.namespace}}));
        if changes.as_object().is_some_and(|changes| !changes.is_empty()) {
            json_patch::merge(&mut computed, &json!({"status": null}));
        }
        let decoded = WireObject::decode(ObjectKind::PodDisruptionBudget, &computed.to_string());
        self.cluster.observe(ObjectEvent::Applied(decoded));
        self.specs.insert(key.clone(), object);
    }

    /// Returns changes of the spec that may correct a problem, the best first.
    fn candidates(&self, key: &BudgetKey, finding: Finding) -> Vec<Value> {
        let Some(budget) = self.cluster.budget(key).filter(|budget| budget.operator.is_none()) else {
            return Vec::new();
        };
        let pods: Vec<&Arc<Pod>> = budget::selected(&self.cluster, budget).collect();
        let count = |counts: fn(&Pod) -> bool| {
            let counted = pods.iter().filter(|pod| !pod.finished() && counts(pod)).count();
            i32::try_from(counted).unwrap_or(i32::MAX)
        };
        // Nothing replaces a pod without an owner, so the last of these must be able to leave too.
        let alive = count(|_| true);
        let unowned = count(|pod| pod.owner.is_none());
        let leaving = unowned + i32::from(unowned < alive);
        let healthy = self.explain(|explainer| explainer.budget_state(budget).best_case.healthy);
        let one_at_a_time = json!({"maxUnavailable": 1, "minAvailable": null});
        let at_least = |pods: i32| json!({"minAvailable": pods.max(0), "maxUnavailable": null});
        match finding {
            Finding::NeverAllows => vec![one_at_a_time, at_least(healthy.saturating_sub(leaving))],
            Finding::SyncFailed => {
                let without_jobs = ["batch.kubernetes.io/job-name", "job-name"]
                    .map(|key| json!({"key": key, "operator": "DoesNotExist"}));
                vec![self.narrowed(key, without_jobs.to_vec()), one_at_a_time, at_least(alive - leaving)]
            }
            Finding::CountsNone => vec![at_least(alive - leaving)],
            Finding::BlocksUnhealthy => vec![json!({"unhealthyPodEvictionPolicy": "AlwaysAllow"})],
            Finding::Overlaps if !self.keeps_its_pods(budget, &pods) => {
                let exclusion = exclusion(&self.cluster, &pods);
                exclusion.map(|exclusion| self.narrowed(key, vec![exclusion])).into_iter().collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the selector with more requirements.
    fn narrowed(&self, key: &BudgetKey, more: Vec<Value>) -> Value {
        let expressions =
            self.specs.get(key).and_then(|object| object.pointer("/spec/selector/matchExpressions"));
        let expressions = expressions.and_then(Value::as_array).cloned().unwrap_or_default();
        json!({"selector": {"matchExpressions": expressions.into_iter().chain(more).collect::<Vec<_>>()}})
    }

    /// Whether this one of several budgets for the same pods stays: that of an operator, or else the one with fewer other pods, or else
    /// the one that protects more.
    fn keeps_its_pods(&self, budget: &Arc<Pdb>, pods: &[&Arc<Pod>]) -> bool {
        let rank = |budget: &Arc<Pdb>| {
            let best_case = self.explain(|explainer| explainer.budget_state(budget).best_case.clone());
            let pods = budget::selected(&self.cluster, budget).count();
            let is_operators = budget.operator.is_some();
            let allows = !best_case.never_allows;
            (is_operators, allows, Reverse(pods), best_case.required, Reverse(budget.name.clone()))
        };
        let rivals = pods.iter().flat_map(|pod| self.cluster.budgets_of(pod));
        let rivals: BTreeMap<&Text, &Arc<Pdb>> = rivals.map(|rival| (&rival.name, rival)).collect();
        rivals.into_values().max_by_key(|rival| rank(rival)).is_none_or(|best| best.name == budget.name)
    }
}

/// Returns a requirement that leaves out the pods that another budget selects too, and no others.
fn exclusion(cluster: &Cluster, pods: &[&Arc<Pod>]) -> Option<Value> {
    let (shared, own): (Vec<&Arc<Pod>>, Vec<&Arc<Pod>>) =
        pods.iter().partition(|pod| cluster.budgets_of(pod).nth(1).is_some());
    let labels = shared.first()?.labels.clone();
    let usable = labels.iter().filter(|(key, _)| !GENERATED_LABELS.contains(&&***key));
    let mut keys: Vec<&Text> = usable.map(|(key, _)| key).collect();
    // The usual names of applications come first.
    keys.sort_by_key(|key| {
        (!matches!(&***key, "app" | "app.kubernetes.io/name" | "app.kubernetes.io/instance"), *key)
    });
    keys.into_iter().find_map(|key| {
        let values: Option<BTreeSet<&Text>> = shared.iter().map(|pod| pod.labels.get(key)).collect();
        let values = values?;
        let leaves_others =
            own.iter().all(|pod| pod.labels.get(key).is_none_or(|value| !values.contains(value)));
        let values: Vec<&str> = values.into_iter().map(AsRef::as_ref).collect();
        leaves_others.then(|| json!({"key": &**key, "operator": "NotIn", "values": values}))
    })
}
