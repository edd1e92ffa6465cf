//! Reads objects in versions that Kubernetes has removed. `helm template` often writes them, because it knows no cluster.

use serde_json::{Value, json};

use crate::cli::read::object_fields::kind;
use crate::cli::read::object_fields::text;

/// Converts an object to the present version of its kind. Returns the old version, if the object had one.
pub fn upgrade(object: &mut Value) -> Option<String> {
    let old = text(object, "/apiVersion");
    let changes = match (old, kind(object)) {
        // An empty selector selects no pod in this version, but all pods in `policy/v1`.
        ("policy/v1beta1", "PodDisruptionBudget") if has_empty_selector(object) => {
            json!({"apiVersion": "policy/v1", "spec": {"selector": null}})
        }
        ("policy/v1beta1", "PodDisruptionBudget") => json!({"apiVersion": "policy/v1"}),
        ("batch/v1beta1", "CronJob") => json!({"apiVersion": "batch/v1"}),
        (
            "apps/v1beta1" | "apps/v1beta2" | "extensions/v1beta1",
            "Deployment" | "StatefulSet" | "DaemonSet" | "ReplicaSet",
        ) => json!({"apiVersion": "apps/v1"}),
        _ => return None,
    };
    let old = old.to_owned();
    json_patch::merge(object, &changes);
    Some(old)
}

fn has_empty_selector(budget: &Value) -> bool {
    let selector = budget.pointer("/spec/selector").and_then(Value::as_object);
    selector.is_some_and(|parts| parts.values().all(|part| *part == json!({}) || *part == json!([])))
}
