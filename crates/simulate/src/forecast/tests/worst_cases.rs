//! The worst cases of an upgrade that depend on the present time, or need many pods. `tests/verdicts.rs` of the plugin has the others.

use drainplan_model::api::IntOrPercent;

use super::upgrades::pool;
use super::*;
use crate::forecast::upgrade::{self, Provider};

const NODES: [&str; 3] = ["a", "b", "c"];

fn one_at_a_time() -> Value {
    json!({"maxUnavailable": 1})
}

#[test]
fn a_young_pod_that_is_late_may_never_be_ready() {
    for (bound, verdict) in [(5, Verdict::Succeeds), (480, Verdict::MayFail)] {
        let condition = json!({"type": "Ready", "status": "False", "lastTransitionTime": time(-bound)});
        let unready =
            json!({"metadata": {"creationTimestamp": time(-480)}, "status": {"conditions": [condition]}});
        let objects = pool(Provider::Eks).service("web", &NODES, 10).budget("web", &one_at_a_time());
        let pool = objects.change("Pod", "web-2", &unready).upgraded();
        assert_eq!(pool.result, verdict, "{pool:#?}");
    }
}

#[test]
fn a_node_that_has_just_joined_is_no_model_for_new_ones() {
    for (age, verdict) in [(60, Verdict::Succeeds), (3600, Verdict::Fails)] {
        let created = |age: i64| json!({"metadata": {"creationTimestamp": time(-age)}});
        let device = |count| json!({"status": {"allocatable": {"example.com/gpu": count}}});
        let wish = json!({"spec": {"containers": [{"resources": {"requests": {"example.com/gpu": "1"}}}]}});
        let objects = pool(Provider::Eks).service("model", &["a", "b"], 10).change("Pod", "model", &wish);
        let objects = objects.change("Node", "", &created(86_400)).change("Node", "", &device("1"));
        let objects = objects.change("Node", "c", &created(age)).change("Node", "c", &device("0"));
        let pool = objects.budget("model", &one_at_a_time()).upgraded();
        assert_eq!(pool.result, verdict, "{pool:#?}");
    }
}

#[test]
fn a_node_that_is_joining_uses_up_no_budget_of_karpenter() {
    let not = |kind| json!({"metadata": {"creationTimestamp": time(-20)}, "status": {"conditions": [{"type": kind, "status": "False"}]}});
    let objects = pool(Provider::Karpenter).service("web", &["a", "b"], 10).grace_period("1h");
    let pool =
        objects.change("Node", "c", &not("Ready")).change("NodeClaim", "c", &not("Initialized")).upgraded();
    assert_eq!(pool.result, Verdict::Succeeds, "{pool:#?}");
}

#[test]
fn later_drains_may_take_each_eviction_from_an_earlier_one() {
    let names = ["a", "b", "c", "d", "e", "f"];
    let objects =
        Objects::nodes(&names).change("Node", "", &json!({"status": {"allocatable": {"cpu": "8"}}}));
    let mut question =
        objects.service("api", &names.repeat(6), 180).budget("api", &json!({"maxUnavailable": 4})).question();
    (question.provider, question.changes.concurrency) = (Some(Provider::Eks), Some(IntOrPercent::Int(2)));
    let report = upgrade::forecast(&question, &OneByOne).unwrap();
    assert_eq!(report.result, Verdict::MayFail, "{report:#?}");
}

#[test]
fn no_looser_budget_is_advised_for_a_pod_that_cannot_stop_in_time() {
    let grace = json!({"spec": {"terminationGracePeriodSeconds": 1200}});
    let objects = pool(Provider::Eks).service("worker", &["a", "a", "b"], 5).change("Pod", "worker", &grace);
    let pool = objects.budget("worker", &one_at_a_time()).upgraded();
    let objects: Vec<&String> = pool.doubts.iter().flat_map(|doubt| &doubt.objects).collect();
    assert_eq!(objects, ["ReplicaSet shop/worker"], "{pool:#?}");
}

#[test]
fn a_small_machine_of_azure_may_take_no_further_disk() {
    for (cpus, verdict) in [("8", Verdict::Succeeds), ("2", Verdict::MayFail)] {
        let mut objects =
            pool(Provider::Aks).service("db", &["b", "c"].repeat(4), 10).budget("db", &one_at_a_time());
        for number in 0..8 {
            let (pod, claim) = (format!("db-{number}"), format!("data-{number}"));
            let volumes = json!({"spec": {"containers": [], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]}});
            let in_zone = json!({"matchExpressions": [{"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["east"]}]});
            objects = objects.change("Pod", &pod, &volumes);
            objects.0.push(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim},
                "spec": {"accessModes": ["ReadWriteMany"], "claimRef": {"namespace": "shop", "name": claim}, "csi": {"driver": "disk.csi.azure.com"},
                    "nodeAffinity": {"required": {"nodeSelectorTerms": [in_zone]}}}}));
        }
        let east = json!({"metadata": {"labels": {"topology.kubernetes.io/zone": "east"}}});
        let objects = objects.change("Node", "b", &east).change("Node", "c", &east);
        let pool = objects.change("Node", "", &json!({"status": {"allocatable": {"cpu": cpus}}})).upgraded();
        assert_eq!(pool.result, verdict, "{pool:#?}");
    }
}

#[test]
fn any_workload_may_lose_the_race_for_an_exceeded_quota() {
    let large = json!({"spec": {"containers": [{"resources": {"requests": {"cpu": "2"}}}]}});
    for (hard, verdict) in [("2900m", Verdict::MayFail), ("9", Verdict::Succeeds)] {
        let mut objects = pool(Provider::Eks)
            .service("batch", &["a"], 5)
            .change("Pod", "batch", &large)
            .service("web", &["b", "c"], 5);
        objects.0.push(json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"namespace": "shop", "name": "cap"},
            "spec": {"hard": {"cpu": hard}}, "status": {"used": {"cpu": "3"}}}));
        let pool = objects.budget("web", &one_at_a_time()).upgraded();
        assert_eq!(pool.result, verdict, "{pool:#?}");
    }
}
