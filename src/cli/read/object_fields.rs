//! The fields of objects in files.

use drainplan_model::cluster::Manifest;
use serde_json::{Value, json};

/// Puts all objects without a namespace into this one, as `kubectl apply` does.
pub fn set_namespace(manifests: &mut [Manifest], namespace: &str) {
    for Manifest { object, .. } in manifests {
        let is_namespaced = !matches!(kind(object), "Namespace" | "Node" | "CustomResourceDefinition");
        if is_namespaced && text(object, "/metadata/namespace").is_empty() {
            json_patch::merge(object, &json!({"metadata": {"namespace": namespace}}));
        }
    }
}

/// Returns the kind of an object.
pub fn kind(object: &Value) -> &str {
    text(object, "/kind")
}

/// Returns a text, or an empty one.
pub fn text<'v>(object: &'v Value, pointer: &str) -> &'v str {
    object.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}
