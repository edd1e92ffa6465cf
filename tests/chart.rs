//! The values of the chart fit the CRD, and are the same for Helm and for git.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value, json};

/// The limits that mean the same in a CRD and for Helm. Values are merged into defaults, so nothing is required.
const LIMITS: [&str; 7] =
    ["minimum", "maximum", "minLength", "maxLength", "maxItems", "maxProperties", "pattern"];

/// The fields and values that only a stored plan may keep.
const OLD_NAMES: [&str; 3] = ["handOff", "Return", "Keep"];

fn path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(file)
}

fn documents(file: &str) -> Vec<Value> {
    serde_saphyr::from_multiple(&fs::read_to_string(path(file)).unwrap()).unwrap()
}

/// Returns the JSON schema for a part of the CRD. `null` is allowed everywhere, because it removes a default of the chart.
fn for_helm(crd: &Value) -> Value {
    let mut schema: Map<String, Value> =
        LIMITS.iter().filter_map(|key| Some(((*key).to_owned(), crd.get(key)?.clone()))).collect();
    let types = crd.get("type").map_or(json!(["integer", "string", "null"]), |only| json!([only, "null"]));
    schema.insert("type".into(), types);
    if let Some(values) = crd["enum"].as_array() {
        let present = values.iter().filter(|value| !OLD_NAMES.iter().any(|old| *value == old));
        schema.insert("enum".into(), present.cloned().chain([Value::Null]).collect());
    }
    if let Some(fields) = crd["properties"].as_object() {
        let present = fields.iter().filter(|(name, _)| !OLD_NAMES.contains(&name.as_str()));
        schema.insert(
            "properties".into(),
            present.map(|(name, field)| (name.clone(), for_helm(field))).collect(),
        );
        schema.insert("additionalProperties".into(), json!(false));
    }
    for inner in ["items", "additionalProperties"] {
        schema.extend(crd.get(inner).map(|part| (inner.to_owned(), for_helm(part))));
    }
    schema.into()
}

#[test]
fn the_crd_is_that_of_the_code() {
    let written = fs::read_to_string(path("crds/drainplan.yaml")).unwrap();
    let expected = serde_saphyr::to_string(&drainplan_model::api::crd()).unwrap();
    assert!(written == expected, "crds/drainplan.yaml is out of date: run make generate");
}

#[test]
fn the_schema_of_the_plan_is_that_of_the_crd() {
    const KEY: &str = "\n  \"definitions\": ";
    let crd = &documents("crds/drainplan.yaml")[0];
    let mut spec = for_helm(&crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]);
    spec["$comment"] = json!("make generate writes this from the CRD.");
    let definitions = json!({"planSpec": spec});
    let file = path("charts/drainplan/values.schema.json");
    let written = fs::read_to_string(&file).unwrap();
    let by_hand = written.split_once(KEY).unwrap().0;
    let expected = format!("{by_hand}{KEY}{}\n}}\n", format!("{definitions:#}").replace('\n', "\n  "));
    if std::env::var_os("GENERATE").is_some() {
        fs::write(file, expected).unwrap();
    } else {
        assert!(written == expected, "charts/drainplan/values.schema.json is out of date: run make generate");
    }
}

#[test]
fn the_samples_for_git_change_no_node() {
    assert_eq!(documents("manifests/gitops/workers.yaml")[0]["spec"]["preflightOnly"], true);
    // Flux would wait in vain for a plan that the chart does not create.
    let checks = &documents("manifests/flux/drainplan.yaml")[0]["spec"]["healthChecks"];
    assert!(checks.as_array().unwrap().iter().all(|check| check["kind"] != "DrainPlan"), "{checks}");
    let values = json!({"maxCordonedNodes": "20%"});
    assert_eq!(documents("manifests/flux/drainplan/release.yaml")[2]["spec"]["values"], values);
    assert_eq!(
        documents("manifests/argocd/drainplan.yaml")[0]["spec"]["source"]["helm"]["valuesObject"],
        values
    );
}
