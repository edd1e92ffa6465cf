//! A small fleet with the marks of other drainers, for tests. Those of `controller` and `cli` use it too.

#![allow(clippy::indexing_slicing, clippy::must_use_candidate, reason = "only tests use it")]

use std::time::Duration;

use drainplan_model::cluster::{Cluster, ObjectEvent, ObjectKind, PodKey, WireObject};
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::other_drains::{Stuck, Survey};
use crate::reconciler::Now;

/// A cluster, and a survey that has seen it until `now`.
#[derive(Default)]
pub struct Fleet {
    pub cluster: Cluster,
    pub survey: Survey,
    pub now: Duration,
    pub visited: usize,
    pub steps: usize,
    pub stuck: Vec<Stuck>,
}

pub fn cordon() -> Value {
    json!({"spec": {"unschedulable": true}})
}

pub fn taint(key: &str) -> Value {
    json!({"spec": {"taints": [{"key": key, "value": "unschedulable", "effect": "NoSchedule"}]}})
}

impl Fleet {
    pub fn clock(&self) -> Now {
        Now { wall: Timestamp::constant(1_800_000_000, 0) + self.now, steady: self.now }
    }

    fn apply(&mut self, kind: ObjectKind, name: &str, mut object: Value, changes: &Value) {
        let meta = json!({"name": name, "uid": format!("{}-{name}", kind.name()), "generation": 1});
        json_patch::merge(&mut object, &json!({"metadata": meta}));
        if kind != ObjectKind::Node {
            object["metadata"]["namespace"] = json!("shop");
        }
        json_patch::merge(&mut object, changes);
        self.cluster.observe(ObjectEvent::Listed(WireObject::decode(kind, &object.to_string())));
    }

    pub fn node(&mut self, name: &str, changes: &Value) -> &mut Self {
        let node = json!({"status": {"conditions": [{"type": "Ready", "status": "True"}]}});
        self.apply(ObjectKind::Node, name, node, changes);
        self
    }

    /// Adds a Ready pod of the StatefulSet `app`.
    pub fn pod(&mut self, app: &str, number: usize, node: &str, changes: &Value) -> &mut Self {
        let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": app, "controller": true,
            "uid": format!("StatefulSet-{app}")});
        let pod = json!({
            "metadata": {"labels": {"app": app}, "ownerReferences": [owner], "creationTimestamp": self.clock().wall},
            "spec": {"nodeName": node},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
        });
        self.apply(ObjectKind::Pod, &format!("{app}-{number}"), pod, changes);
        self
    }

    /// Adds a StatefulSet and its budget, of whose pods so many are not Ready.
    pub fn budget(
        &mut self,
        app: &str,
        replicas: usize,
        max_unavailable: usize,
        unready: usize,
    ) -> &mut Self {
        let selector = json!({"matchLabels": {"app": app}});
        let set = json!({"spec": {"replicas": replicas, "selector": selector}});
        self.apply(ObjectKind::StatefulSet, app, set, &json!({}));
        let budget = json!({
            "spec": {"maxUnavailable": max_unavailable, "selector": selector},
            "status": {"observedGeneration": 1, "expectedPods": replicas, "currentHealthy": replicas - unready,
                "desiredHealthy": replicas - max_unavailable, "disruptionsAllowed": max_unavailable - unready},
        });
        self.apply(ObjectKind::PodDisruptionBudget, app, budget, &json!({}));
        self
    }

    /// Adds a pod that can never be evicted.
    pub fn held(&mut self, app: &str, node: &str) -> &mut Self {
        self.budget(app, 1, 0, 0).pod(app, 0, node, &json!({}))
    }

    pub fn remove(&mut self, pod: &str) -> &mut Self {
        self.cluster.delete_pod(&PodKey { namespace: "shop".into(), name: pod.into() });
        self
    }

    /// Lets time pass, with each step that is due. Returns reason and number of pods of what is reported then.
    pub fn after(&mut self, seconds: u64) -> Vec<String> {
        let end = self.now + Duration::from_secs(seconds);
        while let Some(due) = self.survey.next_step(&self.cluster, self.clock()).filter(|due| *due <= end) {
            self.now = self.now.max(due);
            let surveyed = self.survey.step(&self.cluster, self.clock());
            self.visited += surveyed.visited;
            self.steps += 1;
            if let Some(stuck) = surveyed.result {
                self.stuck = stuck;
            }
        }
        self.now = end;
        self.stuck.iter().map(|stuck| format!("{} {}", stuck.first[0].wait.reason, stuck.pods)).collect()
    }
}
