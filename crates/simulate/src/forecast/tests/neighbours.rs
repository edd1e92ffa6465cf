//! Forecasts beside autoscalers and known operators.

use serde_json::{Value, json};

use super::{Forecast, Objects, forecast, over};

fn edit(objects: &mut Objects, name: &str, change: &Value) {
    json_patch::merge(objects.0.iter_mut().find(|it| it["metadata"]["name"] == name).unwrap(), change);
}

fn impact(forecast: &Forecast, reason: &str) -> Vec<String> {
    forecast.problems.iter().filter(|it| it.reason == reason).flat_map(|it| it.objects.clone()).collect()
}

#[test]
fn full_nodes_depend_on_an_autoscaler_if_one_is_known() {
    let labelled = |key: &str, value: &str| json!({"metadata": {"labels": {key: value}}});
    let critical = |key: &str, value: &str| json!({"metadata": {"labels": {key: value}}, "spec": {"priority": 2_000_000_000}});
    let taint = json!({"key": "DeletionCandidateOfClusterAutoscaler", "effect": "PreferNoSchedule"});
    for (object, change, is_known) in [
        ("a", labelled("cloud.google.com/gke-nodepool", "w"), true),
        ("a", labelled("eks.amazonaws.com/nodegroup", "w"), false),
        ("b", json!({"spec": {"taints": [taint]}}), true),
        ("other-0", critical("app.kubernetes.io/name", "aws-cluster-autoscaler"), true),
        ("other-0", critical("app.kubernetes.io/name", "karpenter"), true),
        ("other-0", labelled("app", "karpenter"), false),
        ("other-0", critical("k8s-app", "dns-autoscaler"), false),
    ] {
        let mut objects = Objects::nodes(&["a", "b"])
            .service("web", &["a"; 4], 5)
            .service("other", &["b"; 8], 5)
            .budget("web", &json!({"maxUnavailable": 2}));
        edit(&mut objects, object, &change);
        let answer = forecast(&objects.ask(&over(&["a"]))).unwrap();
        assert_eq!(answer.blocked_nodes(), usize::from(!is_known), "{change}");
        assert_eq!(impact(&answer, "NeedsNewNodes").len(), usize::from(is_known), "{change}");
        if is_known {
            assert!((300..320).contains(&answer.seconds.unwrap()), "{answer:#?}");
            assert!(answer.not_checked[0].message.contains("depends on 1 new node"), "{answer:#?}");
        }
    }
}

#[test]
fn beside_longhorn_the_advice_is_its_check_and_not_more_nodes() {
    for (group, is_longhorn) in [("longhorn.io", true), ("ci.example.dev", false)] {
        let mut objects = Objects::nodes(&["a", "b", "c"]).service("storage", &["a", "b"], 5);
        for (pod, kind) in [("storage-0", "InstanceManager"), ("storage-1", "ShareManager")] {
            let owner = json!({"apiVersion": format!("{group}/v1beta2"), "kind": kind, "name": pod, "uid": kind, "controller": true});
            edit(
                &mut objects,
                pod,
                &json!({"metadata": {"ownerReferences": [owner]}, "spec": {"restartPolicy": "Never"}}),
            );
        }
        let answer = forecast(
            &objects.ask(&json!({"nodes": {"names": ["a", "b"]}, "afterDrain": {"waitFor": "Release"}})),
        )
        .unwrap();
        assert_eq!(
            impact(&answer, "CheckMissing") == ["Longhorn (manifests/checks/longhorn.yaml)"],
            is_longhorn
        );
        assert_eq!(
            (impact(&answer, "WorkLost").is_empty(), answer.faster_by.is_empty()),
            (is_longhorn, is_longhorn),
            "{answer:#?}"
        );
    }
}

#[test]
fn a_single_instance_is_downtime_if_its_operator_is_known_to_move_it() {
    for (application, is_moved) in [("spilo", true), ("other", false)] {
        let mut objects = Objects::nodes(&["a", "b"])
            .service("db", &["a"], 5)
            .budget("master", &json!({"minAvailable": 1}));
        let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "db", "controller": true});
        edit(&mut objects, "db", &json!({"kind": "StatefulSet"}));
        let pod = json!({"metadata": {"labels": {"app": "master", "application": application}, "ownerReferences": [owner]},
            "spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-0"}}]}});
        edit(&mut objects, "db-0", &pod);
        let answer = forecast(&objects.ask(&over(&["a"]))).unwrap();
        assert_eq!(answer.blocked_nodes(), usize::from(!is_moved));
        assert_eq!(impact(&answer, "WorkloadDown") == ["StatefulSet shop/db (one instance)"], is_moved);
        assert!(!json!(answer).to_string().contains("enablePDB"), "only CloudNativePG has that setting");
    }
}

#[test]
fn an_instance_manager_needs_no_crd_in_the_dump_and_moves_to_no_other_node() {
    let mut objects = Objects::nodes(&["a", "b"])
        .service("manager", &["a"], 5)
        .budget("manager", &json!({"minAvailable": 1}));
    objects.0.retain(|object| object["kind"] != "ReplicaSet");
    let owner = json!({"apiVersion": "longhorn.io/v1beta2", "kind": "InstanceManager", "name": "a", "uid": "im", "controller": true});
    edit(&mut objects, "manager-0", &json!({"metadata": {"ownerReferences": [owner]}}));
    let answer = forecast(&objects.ask(&over(&["a", "b"]))).unwrap();
    let waits: Vec<_> = answer.nodes.iter().map(|node| (node.blocked, node.waits.len())).collect();
    assert_eq!(waits, [(false, 1), (false, 0)], "{answer:#?}");
}

#[test]
fn a_dead_node_that_needs_a_standing_plan_is_blocked() {
    let mut objects = Objects::nodes(&["a", "b", "c"]);
    for name in ["a", "b"] {
        edit(&mut objects, name, &json!({"metadata": {"labels": {"old": "true"}}}));
    }
    edit(&mut objects, "b", &json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}));
    let spec = json!({"nodes": {"names": ["a", "b", "c"], "when": [{"label": "old"}]}, "repeat": "WhenNeeded", "afterDrain": {"waitFor": "Reboot"}});
    let answer = forecast(&objects.ask(&spec)).unwrap();
    let nodes: Vec<_> = answer.nodes.iter().map(|node| (&*node.name, node.blocked)).collect();
    assert!(nodes.contains(&("a", false)) && nodes.contains(&("b", true)), "{answer:#?}");
}
