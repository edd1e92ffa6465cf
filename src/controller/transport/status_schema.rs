//! The fields of a status that a CRD does not store.
//!
//! A field is named by a path such as `nodes.maintenance.taints`, in which the items of a list have no part. A value that an enum lacks
//! follows its field, as in `nodes.phase=Done`.

use std::collections::BTreeSet;

use serde_json::Value;

/// Returns what the schema in the server's OpenAPI document lacks; `None` if it has no DrainPlan.
pub fn undeclared(document: &Value) -> Option<BTreeSet<String>> {
    let schemas = document.pointer("/components/schemas")?.as_object()?;
    let (_, served) = schemas.iter().find(|(name, _)| name.ends_with(".DrainPlan"))?;
    let crd = serde_json::to_value(drainplan_model::api::crd()).ok()?;
    let ours = crd.pointer("/spec/versions/0/schema/openAPIV3Schema/properties/status")?;
    let mut lacking = BTreeSet::new();
    compare(ours, served.pointer("/properties/status")?, "", &mut lacking);
    Some(lacking)
}

fn compare(ours: &Value, served: &Value, path: &str, lacking: &mut BTreeSet<String>) {
    if served.get("x-kubernetes-preserve-unknown-fields") == Some(&Value::Bool(true)) {
        return;
    }
    if let Some((ours, served)) = ours.get("items").zip(served.get("items")) {
        return compare(ours, served, path, lacking);
    }
    let values = |schema: &Value| schema.get("enum").and_then(Value::as_array).cloned();
    if let Some((ours, served)) = values(ours).zip(values(served)) {
        let new = ours.iter().filter(|value| !served.contains(value)).filter_map(Value::as_str);
        lacking.extend(new.map(|value| format!("{path}={value}")));
    }
    for (name, field) in ours.get("properties").and_then(Value::as_object).into_iter().flatten() {
        let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
        match served.get("properties").and_then(|fields| fields.get(name)) {
            Some(served) => compare(field, served, &path, lacking),
            None => _ = lacking.insert(path),
        }
    }
}

/// Returns the fields that the API server names when it refuses a status for its schema.
pub fn refused(message: &str) -> BTreeSet<String> {
    let mut fields = BTreeSet::new();
    for complaint in [": field not declared in schema", ": Unsupported value"] {
        for (at, _) in message.match_indices(complaint) {
            let before =
                message.get(..at).and_then(|text| text.rsplit([' ', '\n']).next()).unwrap_or_default();
            // Several complaints are in brackets, and so is the index or the key of an item.
            let parts = before.trim_start_matches(['[', '.']).split('[');
            let path: String = parts.map(|part| part.rsplit(']').next().unwrap_or_default()).collect();
            fields.extend(path.strip_prefix("status.").map(str::to_owned));
        }
    }
    fields
}

/// Removes a field from a status, or from a part of it.
pub fn remove(value: &mut Value, path: &str) {
    match (value, path.split_once('.')) {
        (Value::Array(items), _) => items.iter_mut().for_each(|item| remove(item, path)),
        (Value::Object(fields), None) => _ = fields.remove(path),
        (Value::Object(fields), Some((name, rest))) => {
            fields.get_mut(name).into_iter().for_each(|it| remove(it, rest));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn document_of(crd: &str) -> Value {
        let crd: Value = serde_saphyr::from_str(crd).unwrap();
        let schema = &crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"];
        json!({"components": {"schemas": {"dev.drainplan.v1alpha1.DrainPlan": schema}}})
    }

    #[test]
    fn finds_the_fields_and_the_values_that_a_crd_lacks() {
        let today = include_str!("../../../crds/drainplan.yaml");
        assert_eq!(undeclared(&document_of(today)), Some(BTreeSet::new()));
        let mut document = document_of(today);
        let status = "/components/schemas/dev.drainplan.v1alpha1.DrainPlan/properties/status/properties";
        for (parent, field) in [("", "columns"), ("/nodes/items/properties", "deadline")] {
            let fields = document.pointer_mut(&format!("{status}{parent}")).unwrap();
            fields.as_object_mut().unwrap().remove(field).unwrap();
        }
        assert_eq!(Vec::from_iter(undeclared(&document).unwrap()), ["columns", "nodes.deadline"]);
        let lacking = undeclared(&document_of(&today.replace("- Skipped", "- Other"))).unwrap();
        assert!(lacking.contains("nodes.phase=Skipped"), "{lacking:?}");
        assert_eq!(undeclared(&json!({"components": {"schemas": {}}})), None);
    }

    #[test]
    fn reads_the_fields_from_a_refusal() {
        for (message, fields) in [
            (
                "failed to create typed patch object (/p; Kind=DrainPlan): .status.columns: field not declared in schema",
                "columns",
            ),
            (
                "errors:\n  .status.a: field not declared in schema\n  .status.nodes[name=\"x.y\"].b: field not declared in schema",
                "a nodes.b",
            ),
            (
                "\"p\" is invalid: [status.nodes[0].canary: Unsupported value: \"New\": supported values: \"Old\"]",
                "nodes.canary",
            ),
            (".spec.x: field not declared in schema", ""),
            ("the object has been modified", ""),
        ] {
            assert_eq!(Vec::from_iter(refused(message)).join(" "), fields);
        }
    }

    #[test]
    fn removes_a_field_from_each_item() {
        let mut status = json!({"nodes": [{"a": {"b": 1, "c": 2}}, {"name": "x"}], "b": 3});
        remove(&mut status, "nodes.a.b");
        assert_eq!(status, json!({"nodes": [{"a": {"c": 2}}, {"name": "x"}], "b": 3}));
    }
}
