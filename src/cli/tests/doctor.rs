//! What doctor proposes for the common mistakes in budgets.

use drainplan_model::api::Finding;
use drainplan_model::cluster::{Manifest, Notes};
use serde_json::{Value, json};

use super::NOW;
use crate::cli::commands::doctor::{pre_stop, repairs};
use crate::cli::read::manifests;
use crate::cli::read::object_fields;

fn budget(name: &str, app: &str, field: &str, value: &Value) -> Value {
    json!({
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": name},
        "spec": {field: value, "selector": {"matchLabels": {"app": app}}},
    })
}

fn deployment(name: &str, replicas: u32, more: &Value) -> Value {
    let mut labels = json!({"app": name});
    json_patch::merge(&mut labels, more);
    json!({
        "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name},
        "spec": {"replicas": replicas, "template": {"metadata": {"labels": labels}}},
    })
}

/// Returns finding and patch for each budget.
fn diagnose(objects: Vec<Value>) -> Vec<(String, Finding, Option<Value>)> {
    let manifest = |object| Manifest { object, file: "web.yaml".to_owned(), document: 1 };
    let mut manifests: Vec<Manifest> = objects.into_iter().map(manifest).collect();
    object_fields::set_namespace(&mut manifests, "shop");
    let manifests: Vec<&Manifest> = manifests.iter().collect();
    let budgets = manifests::budgets(&manifests);
    let found = repairs::diagnose(&manifests::cluster(&manifests, &mut Notes::default()), &budgets, NOW);
    found.into_iter().map(|of| (of.budget.name.to_string(), of.problem.finding, of.patch)).collect()
}

#[test]
fn lets_one_pod_leave_at_a_time() {
    let one = json!({"spec": {"maxUnavailable": 1, "minAvailable": null}});
    for (field, value, patch) in [
        ("minAvailable", json!(2), one.clone()),
        ("minAvailable", json!("100%"), one),
        ("maxUnavailable", json!(0), json!({"spec": {"maxUnavailable": 1}})),
        ("maxUnavailable", json!("0%"), json!({"spec": {"maxUnavailable": 1}})),
    ] {
        let objects = vec![budget("web", "web", field, &value), deployment("web", 2, &json!({}))];
        assert_eq!(
            diagnose(objects),
            [("web".to_owned(), Finding::NeverAllows, Some(patch))],
            "{field} {value}"
        );
    }
    let objects = vec![budget("web", "web", "minAvailable", &json!(1)), deployment("web", 2, &json!({}))];
    assert_eq!(diagnose(objects), []);
}

/// A pod of its own says nothing about the workloads beside it.
#[test]
fn checks_workloads_beside_a_bare_pod() {
    let pod =
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "tool", "labels": {"app": "tool"}}});
    let objects =
        vec![budget("web", "web", "minAvailable", &json!(2)), deployment("web", 2, &json!({})), pod];
    assert_eq!(diagnose(objects).len(), 1);
}

/// A drain leaves these pods on their node, whatever the budget says.
#[test]
fn ignores_budgets_of_daemon_sets() {
    let owner = json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "name": "agent", "uid": "d", "controller": true});
    let pod = json!({
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "agent-x", "labels": {"app": "agent"}, "ownerReferences": [owner]},
    });
    assert_eq!(diagnose(vec![budget("agent", "agent", "maxUnavailable", &json!(1)), pod]), []);
}

#[test]
fn an_autoscaler_may_choose_fewer_replicas() {
    let autoscaler = json!({
        "apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"},
        "spec": {"minReplicas": 2, "scaleTargetRef": {"kind": "Deployment", "name": "web"}},
    });
    let objects =
        vec![budget("web", "web", "minAvailable", &json!(2)), deployment("web", 5, &json!({})), autoscaler];
    assert_eq!(diagnose(objects).len(), 1);
}

/// The budget that protects less gives up exactly the shared pods.
#[test]
fn one_of_two_budgets_keeps_the_pods() {
    let mut wide = budget("wide", "", "maxUnavailable", &json!(1));
    wide["spec"]["selector"] = json!({"matchLabels": {"tier": "front"}});
    let tier = json!({"tier": "front"});
    let objects = vec![
        budget("web", "web", "minAvailable", &json!(2)),
        wide,
        deployment("web", 3, &tier),
        deployment("api", 2, &tier),
    ];
    let found = diagnose(objects);
    let without_web = json!({"spec": {"selector": {
        "matchLabels": {"tier": "front"}, "matchExpressions": [{"key": "app", "operator": "NotIn", "values": ["web"]}],
    }}});
    let patches: Vec<_> =
        found.iter().filter_map(|(name, _, patch)| Some((name.as_str(), patch.clone()?))).collect();
    assert_eq!((found.len(), patches), (2, vec![("wide", without_web)]));
}

/// Without the shared pods, a budget may require more pods than it has left.
#[test]
fn corrects_what_the_first_change_reveals() {
    let tier = json!({"tier": "front"});
    let mut wide = budget("all", "", "minAvailable", &json!(4));
    wide["spec"]["selector"] = json!({"matchLabels": {"tier": "front"}});
    let objects = vec![
        budget("x", "x", "maxUnavailable", &json!(1)),
        wide,
        deployment("x", 2, &tier),
        deployment("api", 3, &tier),
    ];
    let found = diagnose(objects);
    let patch =
        found.iter().find_map(|(name, _, patch)| if name == "all" { patch.clone() } else { None }).unwrap();
    assert_eq!(patch["spec"]["maxUnavailable"], json!(1), "{found:?}");
}

#[test]
fn lets_all_pods_without_a_controller_go() {
    let pod = |name: &str| {
        json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "uid": name, "labels": {"app": "tool"}},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
        })
    };
    let objects = vec![budget("tool", "tool", "maxUnavailable", &json!(1)), pod("a"), pod("b")];
    let patch = json!({"spec": {"minAvailable": 0, "maxUnavailable": null}});
    assert_eq!(diagnose(objects), [("tool".to_owned(), Finding::CountsNone, Some(patch))]);
}

#[test]
fn remarks_on_pods_behind_a_service_that_stop_at_once() {
    let service = |name: &str, spec: Value| json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec});
    let mut paused = deployment("paused", 2, &json!({"tier": "front"}));
    paused["spec"]["template"]["spec"] =
        json!({"containers": [{}, {"lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}]});
    let objects = [
        deployment("web", 2, &json!({"tier": "front"})),
        deployment("db", 2, &json!({})),
        deployment("worker", 2, &json!({})),
        paused,
        service("web", json!({"selector": {"app": "web"}})),
        service("front", json!({"selector": {"tier": "front"}})),
        service("headless", json!({"selector": {"app": "db"}, "clusterIP": "None"})),
        service("no-selector", json!({"selector": {}})),
        service("other", json!({"selector": {"app": "worker", "tier": "back"}})),
    ];
    let mut manifests =
        objects.map(|object| Manifest { object, file: "web.yaml".to_owned(), document: 1 }).to_vec();
    object_fields::set_namespace(&mut manifests, "shop");
    let manifests: Vec<&Manifest> = manifests.iter().collect();
    let services = pre_stop::services(&manifests);
    let remarks = pre_stop::remarks(&manifests::cluster(&manifests, &mut Notes::default()), &services);
    let web = json!({"namespace": "shop", "kind": "Deployment", "name": "web", "remark": "NoPreStopPause", "services": ["front", "web"]});
    assert_eq!(json!(remarks), json!([web]));
}
