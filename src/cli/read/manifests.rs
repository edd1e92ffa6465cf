//! Makes a cluster of manifests: the pods that their workloads will have are made from the templates.

use std::collections::BTreeMap;

use drainplan_model::cluster::{BudgetKey, Cluster, Files, Manifest, Notes, ObjectKind, Scale, Text};
use foldhash::{HashMap, HashSet};
use serde_json::{Value, json};

use crate::cli::read::object_fields::{kind, text};

/// The budgets as the API server or a file has them.
pub type Budgets = BTreeMap<BudgetKey, Value>;

/// More pods of one workload say nothing new.
const MAX_REPLICAS: i64 = 1000;
/// How many pods are made for all workloads together. Each workload gets at least [`MIN_REPLICAS`], if it wants them.
const MAX_PODS: i64 = 20_000;
const MIN_REPLICAS: i64 = 10;

/// The namespace, kind and name of a workload.
pub type WorkloadName = (String, String, String);

/// How an object gets its pods.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Maker {
    /// A StatefulSet, ReplicaSet or ReplicationController.
    Itself,
    Deployment,
    /// A custom resource with a pod template, such as a Rollout. It is taken to have a scale, unless its definition is known.
    Custom,
    DaemonSet,
    Job,
    CronJob,
}

impl Maker {
    fn of(object: &Value) -> Option<Self> {
        let api_version = text(object, "/apiVersion");
        match (ObjectKind::of(api_version, kind(object)), kind(object)) {
            (Some(_), "StatefulSet" | "ReplicaSet" | "ReplicationController") => Some(Self::Itself),
            (Some(_), "Deployment") => Some(Self::Deployment),
            (Some(_), "DaemonSet") => Some(Self::DaemonSet),
            (Some(_), "Job") => Some(Self::Job),
            (None, "CronJob") if api_version == "batch/v1" => Some(Self::CronJob),
            (None, _) => object.pointer("/spec/template/spec/containers").map(|_| Self::Custom),
            _ => None,
        }
    }

    /// Returns how many pods an object has when it has the fewest. `least` is what its autoscaler allows.
    fn pods(self, object: &Value, least: Option<i64>) -> Option<i64> {
        let number = |pointer| object.pointer(pointer).and_then(Value::as_i64);
        match self {
            Self::Itself | Self::Deployment => Some(least.or(number("/spec/replicas")).unwrap_or(1)),
            // Only its definition has the default. That of Argo Rollouts is known.
            Self::Custom => least.or(number("/spec/replicas")).or((kind(object) == "Rollout").then_some(1)),
            Self::DaemonSet => Some(1),
            // In a dump, a Job without pods has ended or not begun.
            Self::Job | Self::CronJob => text(object, "/metadata/uid").is_empty().then_some(1),
        }
    }
}

/// Whether an object makes pods.
pub fn has_pods(object: &Value) -> bool {
    Maker::of(object).is_some()
}

/// Returns the cluster that has these objects, and notes what is skipped. A workload without pods gets those that it will have.
pub fn cluster(manifests: &[&Manifest], notes: &mut Notes) -> Cluster {
    let with_pods = owners(manifests);
    let scaled_to = least_replicas(manifests);
    let wanted = |object: &Value| {
        let maker = Maker::of(object)?;
        let name = name(object);
        if with_pods.contains(&name) {
            return None;
        }
        Some((maker, maker.pods(object, scaled_to.get(&name).copied())?))
    };
    let all: Vec<i64> = manifests.iter().filter_map(|manifest| Some(wanted(&manifest.object)?.1)).collect();
    let most = most_pods(&all);
    let mut files = Files::default();
    let mut scales = Vec::new();
    // A definition says only whether an owner of pods has a scale. Repositories have many others, and patches of them.
    let makers = manifests.iter().filter(|of| has_pods(&of.object)).map(|of| kind(&of.object));
    let owner_kinds: HashSet<&str> =
        makers.chain(with_pods.iter().map(|(_, kind, _)| kind.as_str())).collect();
    let is_needed = |object: &Value| {
        kind(object) != "CustomResourceDefinition" || owner_kinds.contains(text(object, "/spec/names/kind"))
    };
    for Manifest { object, file, document } in manifests.iter().filter(|of| is_needed(&of.object)) {
        let mut add = |object: &Value| files.add_object_of(file, *document, &object.to_string());
        match wanted(object) {
            Some((maker, replicas)) => {
                made_by(maker, object, replicas, most).for_each(|made| add(&made));
                scales.extend((maker == Maker::Custom).then(|| (Text::from(uid(object)), replicas)));
            }
            // A pod in a manifest was never started. In the cluster it will be Ready.
            None if kind(object) == "Pod" && text(object, "/status/phase").is_empty() => {
                add(&with(object, &json!({"status": ready()})));
            }
            None => add(object),
        }
    }
    let (mut cluster, of_cluster) = files.finish();
    scales.retain(|(uid, _)| cluster.scale(uid).is_none());
    for (uid, replicas) in scales {
        cluster.record_scale(
            uid.clone(),
            Scale::Replicas { uid, replicas: i32::try_from(replicas).unwrap_or(0) },
        );
    }
    for message in of_cluster.skipped {
        // Environments may share an object.
        if !notes.skipped.contains(&message) {
            notes.skip(|| message);
        }
    }
    notes.more_skipped += of_cluster.more_skipped;
    cluster
}

fn with(object: &Value, changes: &Value) -> Value {
    let mut object = object.clone();
    json_patch::merge(&mut object, changes);
    object
}

/// Returns how many pods a workload gets at most, if the workloads want these numbers.
fn most_pods(wanted: &[i64]) -> i64 {
    let fits =
        |most: &i64| wanted.iter().map(|replicas| (*replicas).clamp(0, *most)).sum::<i64>() <= MAX_PODS;
    (MIN_REPLICAS..=MAX_REPLICAS).rev().find(fits).unwrap_or(MIN_REPLICAS)
}

fn of_budgets<'m>(manifests: &[&'m Manifest]) -> impl Iterator<Item = &'m Manifest> {
    let is_budget =
        |object: &Value| kind(object) == "PodDisruptionBudget" && text(object, "/apiVersion") == "policy/v1";
    manifests.iter().copied().filter(move |manifest| is_budget(&manifest.object))
}

/// Returns the budgets among the objects.
pub fn budgets(manifests: &[&Manifest]) -> Budgets {
    of_budgets(manifests).map(|budget| (key(&budget.object), budget.object.clone())).collect()
}

/// Returns the file of each budget.
pub fn budget_files<'m>(manifests: &[&'m Manifest]) -> BTreeMap<BudgetKey, &'m str> {
    of_budgets(manifests).map(|budget| (key(&budget.object), &*budget.file)).collect()
}

/// Returns the workloads that own an object: those have their pods in the files, or get them by a ReplicaSet.
fn owners(manifests: &[&Manifest]) -> HashSet<WorkloadName> {
    let of_pods = manifests.iter().filter(|of| kind(&of.object) == "Pod" || has_pods(&of.object));
    let owned = of_pods.flat_map(|Manifest { object, .. }| {
        let owners = object.pointer("/metadata/ownerReferences").and_then(Value::as_array);
        let namespace = text(object, "/metadata/namespace");
        owners.into_iter().flatten().map(move |owner| {
            (namespace.to_owned(), text(owner, "/kind").to_owned(), text(owner, "/name").to_owned())
        })
    });
    owned.collect()
}

fn ready() -> Value {
    json!({"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]})
}

/// Returns namespace and name of a budget.
pub fn key(budget: &Value) -> BudgetKey {
    let of = |pointer| text(budget, pointer).into();
    BudgetKey { namespace: of("/metadata/namespace"), name: of("/metadata/name") }
}

pub fn name(object: &Value) -> WorkloadName {
    let of = |pointer| text(object, pointer).to_owned();
    (of("/metadata/namespace"), of("/kind"), of("/metadata/name"))
}

/// Returns the uid of an object, or makes one of its name.
fn uid(object: &Value) -> String {
    let (namespace, kind, name) = name(object);
    let own = text(object, "/metadata/uid");
    if own.is_empty() { format!("{kind}/{namespace}/{name}") } else { own.to_owned() }
}

/// Returns the workload that a HorizontalPodAutoscaler or a ScaledObject of KEDA scales, and its fewest replicas. A workload that
/// is scaled to zero blocks nothing, so the number is at least 1.
pub fn scaled(object: &Value) -> Option<(WorkloadName, i64)> {
    let least = match kind(object) {
        "HorizontalPodAutoscaler" => object.pointer("/spec/minReplicas"),
        "ScaledObject" => object.pointer("/spec/minReplicaCount"),
        _ => return None,
    };
    Some((referred(object, "/spec/scaleTargetRef")?, least.and_then(Value::as_i64).unwrap_or(1).max(1)))
}

/// Returns the workload that a field of an object refers to.
pub fn referred(object: &Value, pointer: &str) -> Option<WorkloadName> {
    let reference = object.pointer(pointer)?;
    let kind = Some(kind(reference)).filter(|kind| !kind.is_empty()).unwrap_or("Deployment");
    Some((
        text(object, "/metadata/namespace").to_owned(),
        kind.to_owned(),
        text(reference, "/name").to_owned(),
    ))
}

/// Returns the fewest replicas of the workloads that others scale. A Rollout with `workloadRef` runs the pods of a Deployment.
fn least_replicas(manifests: &[&Manifest]) -> HashMap<WorkloadName, i64> {
    let objects = || manifests.iter().map(|manifest| &manifest.object);
    let mut least: HashMap<WorkloadName, i64> = objects().filter_map(scaled).collect();
    for rollout in objects().filter(|object| kind(object) == "Rollout") {
        let replicas = Maker::Custom.pods(rollout, least.get(&name(rollout)).copied());
        least.extend(referred(rollout, "/spec/workloadRef").zip(replicas));
    }
    least
}

/// Returns a workload, the ReplicaSet or Job that it will have, and up to `most` of its pods.
fn made_by(maker: Maker, workload: &Value, replicas: i64, most: i64) -> impl Iterator<Item = Value> + use<> {
    let (namespace, kind, name) = name(workload);
    let uid = |part: &str| format!("{kind}/{namespace}/{name}/{part}");
    let reference = |of: &Value| {
        let uid = text(of, "/metadata/uid");
        json!([{"apiVersion": text(of, "/apiVersion"), "kind": text(of, "/kind"), "name": name, "uid": uid, "controller": true}])
    };
    let workload =
        with(workload, &json!({"metadata": {"uid": self::uid(workload)}, "spec": {"replicas": replicas}}));
    let spec = if maker == Maker::CronJob { "/spec/jobTemplate/spec" } else { "/spec" };
    let template = workload.pointer(&format!("{spec}/template")).cloned().unwrap_or_default();
    let between = match maker {
        Maker::Deployment => Some(("apps/v1", "ReplicaSet")),
        Maker::CronJob => Some(("batch/v1", "Job")),
        Maker::Itself | Maker::Custom | Maker::DaemonSet | Maker::Job => None,
    };
    let between = between.map(|(api_version, kind)| {
        json!({
            "apiVersion": api_version, "kind": kind,
            "metadata": {"namespace": namespace, "name": name, "uid": uid(kind), "ownerReferences": reference(&workload)},
            "spec": {"replicas": replicas, "template": template},
        })
    });
    let mut labels = template.pointer("/metadata/labels").cloned().unwrap_or_default();
    if matches!(maker, Maker::Job | Maker::CronJob) {
        json_patch::merge(&mut labels, &json!({"batch.kubernetes.io/job-name": name, "job-name": name}));
    }
    let uid = uid("Pod");
    let owner = reference(between.as_ref().unwrap_or(&workload));
    // Workloads of different kinds may have the same name.
    let prefix = if kind == "StatefulSet" { name } else { format!("{name}-{}", kind.to_lowercase()) };
    let pod = move |number| {
        json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {
                "namespace": namespace, "name": format!("{prefix}-{number}"), "uid": format!("{uid}/{number}"),
                "labels": labels, "ownerReferences": owner,
            },
            "spec": template.get("spec"),
            "status": ready(),
        })
    };
    std::iter::once(workload).chain(between).chain((0..replicas.min(most)).map(pod))
}
