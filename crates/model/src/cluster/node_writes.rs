//! What the API server makes of a write to a node. The simulation and all tests without a server share this.

use serde_json::{Map, Value, json};

use super::{Cordon, Labels, Node, Taint, Text};

impl Node {
    /// Returns the node after a JSON patch of a field manager, or why the patch is invalid. The resourceVersion stays.
    pub fn patched(&self, patch: &Value, manager: &str) -> Result<Self, String> {
        let operations: json_patch::Patch =
            serde_json::from_value(patch.clone()).map_err(|error| error.to_string())?;
        let mut document = as_json(self);
        json_patch::patch(&mut document, &operations).map_err(|error| error.to_string())?;
        Ok(self.replaced(from_json(self, &document), manager))
    }

    /// Returns the node after a change by a person or by another program.
    #[must_use]
    pub fn edited(&self, edit: impl FnOnce(&mut Self)) -> Self {
        let mut new = self.clone();
        edit(&mut new);
        new.annotated |= !new.annotations.is_empty();
        self.replaced(new, "kubectl")
    }

    /// A field belongs to the manager that has last changed its value. A removed field has no manager.
    fn replaced(&self, new: Self, manager: &str) -> Self {
        let cordon = match (self.unschedulable, new.unschedulable) {
            (_, false) => Cordon::default(),
            (false, true) => Cordon::default().with_manager(manager),
            (true, true) => new.cordon,
        };
        Self { cordon, ..new }
    }
}

/// Stands for annotations of others, which [`Node`] does not keep.
const OTHERS: &str = "example.com/other";

/// Returns the fields of a node that a patch can change.
fn as_json(node: &Node) -> Value {
    let mut annotations: Map<String, Value> =
        node.annotations.iter().map(|(name, value)| (name.to_string(), json!(&**value))).collect();
    if node.annotated && annotations.is_empty() {
        annotations.insert(OTHERS.to_owned(), json!(""));
    }
    let labels: Map<String, Value> =
        node.labels.iter().map(|(key, value)| (key.to_string(), json!(&**value))).collect();
    let mut metadata = Map::new();
    if !labels.is_empty() {
        metadata.insert("labels".to_owned(), Value::Object(labels));
    }
    metadata.insert("resourceVersion".to_owned(), json!(&*node.resource_version));
    if node.annotated {
        metadata.insert("annotations".to_owned(), Value::Object(annotations));
    }
    let mut spec = Map::new();
    if node.unschedulable {
        spec.insert("unschedulable".to_owned(), json!(true));
    }
    if !node.taints.is_empty() {
        spec.insert("taints".to_owned(), node.taints.iter().map(taint_json).collect());
    }
    json!({"metadata": metadata, "spec": spec})
}

fn taint_json(taint: &Taint) -> Value {
    json!({"key": &*taint.key, "value": &*taint.value, "effect": &*taint.effect})
}

fn from_json(node: &Node, document: &Value) -> Node {
    let text =
        |value: &Value, key: &str| Text::from(value.get(key).and_then(Value::as_str).unwrap_or_default());
    let annotations = document.pointer("/metadata/annotations").and_then(Value::as_object);
    let ours = annotations.into_iter().flatten().filter(|(name, _)| *name != OTHERS);
    let taints = document.pointer("/spec/taints").and_then(Value::as_array);
    let labels = document.pointer("/metadata/labels").and_then(Value::as_object);
    let label =
        |(key, value): (&String, &Value)| (key.as_str().into(), value.as_str().unwrap_or_default().into());
    Node {
        labels: Labels::new(labels.into_iter().flatten().map(label)),
        annotations: ours
            .map(|(name, value)| (name.as_str().into(), value.as_str().unwrap_or_default().into()))
            .collect(),
        annotated: annotations.is_some_and(|annotations| !annotations.is_empty()),
        unschedulable: document.pointer("/spec/unschedulable").and_then(Value::as_bool).unwrap_or(false),
        taints: taints
            .into_iter()
            .flatten()
            .map(|taint| Taint {
                key: text(taint, "key"),
                value: text(taint, "value"),
                effect: text(taint, "effect"),
            })
            .collect(),
        ..node.clone()
    }
}
