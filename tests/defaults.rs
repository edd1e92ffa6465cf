//! The defaults in the descriptions of the CRD are those that the code applies.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test reports by failing")]

use std::collections::BTreeMap;

use drainplan_model::api::{Canary, DrainPlanSpec};
use jiff::SignedDuration;
use serde_json::{Value, json};

/// Returns the defaults that are one value, and not words such as "any name", by a path such as `checks[].for`.
fn documented_defaults() -> BTreeMap<String, String> {
    let crd = json!(drainplan_model::api::crd());
    defaults_in(&crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"], "")
}

fn defaults_in(schema: &Value, prefix: &str) -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    for (name, field) in schema["properties"].as_object().into_iter().flatten() {
        let text = field["description"].as_str().unwrap_or_default().replace('\n', " ");
        if text.starts_with("Deprecated") {
            continue;
        }
        let default = text.split_once("Default: ").or_else(|| text.split_once("the default is "));
        let default =
            default.and_then(|(_, rest)| rest.split(['.', ';']).next()?.split(" for a condition").next());
        if let Some(default) = default.filter(|it| !it.contains(' ') && *it != "none") {
            found.insert(format!("{prefix}{name}"), default.to_owned());
        }
        found.extend(defaults_in(field, &format!("{prefix}{name}.")));
        found.extend(defaults_in(&field["items"], &format!("{prefix}{name}[].")));
    }
    found
}

/// Returns all values of a spec as the planner reads them.
fn in_effect(spec: &Value) -> String {
    let spec: DrainPlanSpec = serde_json::from_value(spec.clone()).unwrap();
    let (pods, canary) = (spec.pod_policy(), spec.canary());
    let values: &[&dyn std::fmt::Debug] = &[
        &spec.nodes.may_be_none(),
        &spec.max_failed_nodes(1000),
        &spec.suspend,
        &spec.preflight_only,
        &spec.finishes_after_window(),
        &spec.skips_cordoned(),
        &spec.max_signalled(1000),
        &spec.repeats(),
        &spec.max_concurrent_nodes(1000),
        &spec.awaits_replacements(),
        &spec.awaits_capacity(),
        &spec.is_fastest(),
        &spec.soak(),
        &canary.map(Canary::nodes),
        &canary.map(Canary::soak),
        &spec.allows_control_plane_outage(),
        &spec.max_unhealthy_nodes(1000),
        &spec.node_timeout().value(),
        &spec.on_node_timeout(),
        &spec.idle_timeout().value(),
        &spec.operator_timeout().value(),
        &spec.termination_timeout().value(),
        &spec.maintenance_timeout().value(),
        &spec.checks_timeout().value(),
        &pods.unmanaged.unwrap_or_default(),
        &pods.empty_dir.unwrap_or_default(),
        &pods.protected.unwrap_or_default(),
        &pods.honors_daemon_set_budgets(),
        &pods.evicts_others(),
        &pods.surges(),
        &pods.one_at_a_time().map(|wait| wait.value()),
        &spec.wait_for(),
        &spec.then(),
        &spec.always_reboots(),
        &spec.awaits_volumes_detached(),
        &spec.awaits_node_pods(),
    ];
    format!("{values:?}")
}

/// Returns a spec without the field, in which the field has an effect.
fn without(field: &str) -> Value {
    let mut spec = json!({"nodes": {"names": ["a"]}, "pace": {"canary": {}}});
    if field != "afterDrain.waitFor" {
        spec["afterDrain"] = json!({"waitFor": "Reboot"});
    }
    if field == "pods.unbudgetedWait" {
        spec["pods"] = json!({"unbudgeted": "OneAtATime"});
    }
    spec
}

fn with(field: &str, value: Value) -> Value {
    let mut spec = without(field);
    *field.split('.').fold(&mut spec, |part, name| &mut part[name]) = value;
    spec
}

/// Returns a valid value that is not the default.
fn another(field: &str, default: &Value) -> Value {
    let crd = json!(drainplan_model::api::crd());
    let spec = &crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"];
    let schema = field.split('.').fold(spec, |schema, name| &schema["properties"][name]);
    match (schema["enum"].as_array(), default) {
        (Some(values), _) => values.iter().find(|value| *value != default).unwrap().clone(),
        (None, Value::Bool(is_set)) => json!(!is_set),
        (None, Value::String(text)) if !text.ends_with('%') => json!("7m"),
        (None, _) => json!(7),
    }
}

#[test]
fn an_absent_field_has_the_documented_value() {
    let defaults = documented_defaults().into_iter().filter(|(field, _)| !field.contains("[]"));
    let mut compared = 0;
    for (field, default) in defaults {
        let default = serde_json::from_str(&default).unwrap_or(Value::String(default));
        let absent = in_effect(&without(&field));
        assert_ne!(
            absent,
            in_effect(&with(&field, another(&field, &default))),
            "in_effect does not read {field}"
        );
        assert_eq!(
            absent,
            in_effect(&with(&field, default.clone())),
            "the default of {field} is not {default}"
        );
        compared += 1;
    }
    assert!(compared > 30, "only {compared} defaults");
}

#[test]
fn an_absent_field_of_a_signal_or_a_check_has_the_documented_value() {
    let spec = json!({
        "nodes": {"names": ["a"], "when": [{"condition": "KernelDeadlock"}]},
        "checks": [{"name": "up", "query": "up == 0"}],
    });
    let spec: DrainPlanSpec = serde_json::from_value(spec).unwrap();
    let defaults = documented_defaults();
    let duration = |field: &str| defaults[field].parse::<SignedDuration>().unwrap();
    assert_eq!(spec.checks[0].duration(), duration("checks[].for"));
    assert_eq!(spec.nodes.when[0].duration(), duration("nodes.when[].for"));
    assert_eq!(spec.nodes.when[0].status(), defaults["nodes.when[].status"].trim_matches('"'));
}
