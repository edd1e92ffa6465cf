//! Builders for test objects, and functions to read them.

use anyhow::{Result, ensure};
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::ResourceExt as _;
use serde_json::{Map, Value, json};

use crate::Recorder;

/// The readiness gate of pods that a test holds.
pub(super) const HELD: &str = "e2e.drainplan.dev/released";

/// The pod template of a workload.
#[derive(Clone)]
pub struct Template {
    labels: Map<String, Value>,
    annotations: Map<String, Value>,
    finalizers: Vec<String>,
    volumes: Vec<Value>,
    mounts: Vec<Value>,
    affinity: Option<Value>,
    node: Option<String>,
    apart: bool,
    gates: Vec<Value>,
    tolerations: Vec<Value>,
    restart_policy: &'static str,
}

impl Default for Template {
    fn default() -> Self {
        Self::new()
    }
}

impl Template {
    pub fn new() -> Self {
        Self {
            labels: Map::new(),
            annotations: Map::new(),
            finalizers: Vec::new(),
            volumes: Vec::new(),
            mounts: Vec::new(),
            affinity: None,
            node: None,
            apart: false,
            gates: Vec::new(),
            tolerations: Vec::new(),
            restart_policy: "Always",
        }
    }

    /// Sets what the simulated kubelet does with the pods, such as `ready-after: 3s`.
    #[must_use]
    pub fn sim(mut self, hint: &str, value: &str) -> Self {
        self.annotations.insert(format!("sim.drainplan.dev/{hint}"), json!(value));
        self
    }

    /// Adds a label.
    #[must_use]
    pub fn label(mut self, name: &str, value: &str) -> Self {
        self.labels.insert(name.to_owned(), json!(value));
        self
    }

    /// Adds an annotation.
    #[must_use]
    pub fn annotation(mut self, name: &str, value: &str) -> Self {
        self.annotations.insert(name.to_owned(), json!(value));
        self
    }

    /// Adds a finalizer that nobody removes.
    #[must_use]
    pub fn finalizer(mut self, finalizer: &str) -> Self {
        self.finalizers.push(finalizer.to_owned());
        self
    }

    /// Adds an emptyDir volume.
    #[must_use]
    pub fn empty_dir(mut self, name: &str) -> Self {
        self.volumes.push(json!({"name": name, "emptyDir": {}}));
        self
    }

    /// Adds the `hostPath` volume `host`, which the container mounts at `/data`.
    #[must_use]
    pub fn host_path(mut self, path: &str) -> Self {
        self.volumes.push(json!({"name": "host", "hostPath": {"path": path}}));
        self.mounts.push(json!({"name": "host", "mountPath": "/data"}));
        self
    }

    /// Adds a volume from a PersistentVolumeClaim.
    #[must_use]
    pub fn claim(mut self, name: &str) -> Self {
        self.volumes.push(json!({"name": name, "persistentVolumeClaim": {"claimName": name}}));
        self
    }

    /// Allows only nodes with these names.
    #[must_use]
    pub fn only_on(mut self, nodes: &[&str]) -> Self {
        self.affinity = Some(json!({"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
            "nodeSelectorTerms": [{"matchExpressions": [
                {"key": "kubernetes.io/hostname", "operator": "In", "values": nodes},
            ]}],
        }}}));
        self
    }

    /// Puts the pods on a node without the scheduler, even if the node is full.
    #[must_use]
    pub fn bound_to(mut self, node: &str) -> Self {
        self.node = Some(node.to_owned());
        self
    }

    /// Prefers this node, even when it is cordoned.
    #[must_use]
    pub fn drawn_to(mut self, node: &str) -> Self {
        self.affinity = Some(json!({"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [
            {"weight": 100, "preference": {"matchExpressions": [
                {"key": "kubernetes.io/hostname", "operator": "In", "values": [node]},
            ]}},
        ]}}));
        self.tolerates("node.kubernetes.io/unschedulable")
    }

    /// Allows only one of these pods per node.
    #[must_use]
    pub fn apart(mut self) -> Self {
        self.apart = true;
        self
    }

    /// Tolerates taints with this key.
    #[must_use]
    pub fn tolerates(mut self, taint: &str) -> Self {
        self.tolerations.push(json!({"key": taint, "operator": "Exists"}));
        self
    }

    /// Adds a readiness gate: the pod is Ready only when this condition is True.
    #[must_use]
    pub fn gate(mut self, condition: &str) -> Self {
        self.gates.push(json!({"conditionType": condition}));
        self
    }

    /// Keeps the pods from becoming Ready, except during [`releasing`](super::TestNamespace::releasing).
    #[must_use]
    pub fn held(self) -> Self {
        self.gate(HELD)
    }

    /// Sets restartPolicy Never, as Jobs require.
    #[must_use]
    pub fn never_restarted(mut self) -> Self {
        self.restart_policy = "Never";
        self
    }

    /// Returns the template as JSON, with the labels of the workload, for nodes with these labels.
    pub fn json(&self, labels: &Value, node_labels: &Map<String, Value>) -> Value {
        let mut spec = json!({
            "nodeSelector": node_labels,
            "restartPolicy": self.restart_policy,
            "terminationGracePeriodSeconds": 5,
            "automountServiceAccountToken": false,
            "volumes": self.volumes,
            "readinessGates": self.gates,
            "tolerations": self.tolerations,
            "containers": [{"name": "main", "image": "registry.example/main:1", "volumeMounts": self.mounts}],
        });
        let mut affinity = self.affinity.clone().unwrap_or_else(|| json!({}));
        if let (true, Some(affinity)) = (self.apart, affinity.as_object_mut()) {
            let siblings = json!({"requiredDuringSchedulingIgnoredDuringExecution": [
                {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": labels}},
            ]});
            affinity.insert("podAntiAffinity".to_owned(), siblings);
        }
        if let Some(spec) = spec.as_object_mut() {
            spec.insert("affinity".to_owned(), affinity);
            if let Some(node) = &self.node {
                spec.insert("nodeName".to_owned(), json!(node));
            }
        }
        let mut all_labels = self.labels.clone();
        all_labels.extend(labels.as_object().cloned().unwrap_or_default());
        json!({
            "metadata": {"labels": all_labels, "annotations": self.annotations, "finalizers": self.finalizers},
            "spec": spec,
        })
    }
}

/// Whether the pod's Ready condition is True.
pub fn is_ready(pod: &Pod) -> bool {
    let conditions = pod.status.as_ref().and_then(|status| status.conditions.as_ref());
    conditions.into_iter().flatten().any(|condition| condition.type_ == "Ready" && condition.status == "True")
}

/// Whether the pod was deleted but its object still exists.
pub fn terminating(pod: &Pod) -> bool {
    pod.metadata.deletion_timestamp.is_some()
}

/// Counts the Ready pods of a workload that are not terminating.
pub fn ready_pods<'a>(pods: impl Iterator<Item = &'a Pod>, app: &str) -> usize {
    pods.filter(|pod| owned_by(pod, app) && is_ready(pod) && !terminating(pod)).count()
}

/// Fails if a workload ever had fewer Ready pods.
pub fn ensure_always_ready(watched: &Recorder<Pod>, app: &str, promised: usize) -> Result<()> {
    let mut fewest = usize::MAX;
    watched.with(|record| {
        record.replay(watched.listed(), |pods, _| {
            fewest = fewest.min(ready_pods(pods.values().map(AsRef::as_ref), app));
        });
    });
    ensure!(fewest >= promised, "{app} had {fewest} Ready pods for a moment, instead of {promised}");
    Ok(())
}

/// Whether the pod belongs to this workload, by its label.
pub fn owned_by(pod: &Pod, app: &str) -> bool {
    pod.labels().get("app").is_some_and(|label| label == app)
}

/// Returns the name of the pod's node, or an empty string.
pub fn node_of(pod: &Pod) -> &str {
    pod.spec.as_ref().and_then(|spec| spec.node_name.as_deref()).unwrap_or_default()
}

/// Returns the uid of an object.
pub fn uid<K: kube::Resource>(object: &K) -> String {
    object.meta().uid.clone().unwrap_or_default()
}

/// Returns how many disruptions the budget allows, if its status is about the present spec.
pub fn allowed(budget: &PodDisruptionBudget) -> Option<i32> {
    let status = budget.status.as_ref()?;
    (status.observed_generation == budget.metadata.generation).then_some(status.disruptions_allowed).flatten()
}

/// Describes pods in one line.
pub fn describe_pods(pods: &[Pod]) -> String {
    if pods.is_empty() {
        return "no pods".to_owned();
    }
    let lines = pods.iter().map(|pod| {
        let name = pod.metadata.name.as_deref().unwrap_or_default();
        let phase = pod.status.as_ref().and_then(|status| status.phase.as_deref()).unwrap_or("-");
        let ready = if is_ready(pod) { "Ready" } else { "unready" };
        let going = if terminating(pod) { " terminating" } else { "" };
        format!("{name} {} on {} {phase} {ready}{going}", uid(pod), node_of(pod))
    });
    lines.collect::<Vec<_>>().join("; ")
}
