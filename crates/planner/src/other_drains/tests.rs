//! What the survey reports about small fleets after some time.

use drainplan_explain::explain::{Clock, Explainer, Thresholds};
use drainplan_explain::memory::Memory;
use drainplan_model::api::names;
use drainplan_model::cluster::{DrainSign, NODE_POOL, ObjectEvent, ObjectKind, WireObject};
use serde_json::{Value, json};

use super::fleet::{Fleet, cordon, taint};

fn starting() -> Value {
    json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}})
}

#[test]
fn reads_the_signs_of_others_and_not_its_own() {
    let condition = |reason: &str| json!({"status": {"conditions": [{"type": "DrainInProgress", "status": "True", "reason": reason}]}});
    let annotated = |key: &str| json!({"metadata": {"annotations": {key: "p/uid/1/2027-01-01T00:00:00Z"}}, "spec": {"unschedulable": true}});
    let group = json!({"spec": {"taints": [{"key": "eks.amazonaws.com/nodegroup", "value": "gpu", "effect": "NoSchedule"}]}});
    let rows = [
        (json!({}), None),
        (cordon(), Some(false)),
        (taint("karpenter.sh/disrupted"), Some(true)),
        (taint("ToBeDeletedByClusterAutoscaler"), Some(true)),
        (taint("cloud.google.com/impending-node-termination"), Some(true)),
        (taint("DeletionCandidateOfClusterAutoscaler"), None),
        (taint("eks.amazonaws.com/nodegroup"), Some(false)),
        (group, None),
        (taint("aws-node-termination-handler/spot-itn"), Some(false)),
        (taint("remediator.kubernetes.azure.com/unschedulable"), Some(false)),
        (json!({"spec": {"unschedulable": true}, "status": condition("KubectlDrain")["status"]}), Some(true)),
        (condition(names::CONDITION_REASON), None),
        (annotated(names::CLAIM), None),
        (annotated(names::KEPT_CORDONED), None),
        (annotated(names::LEFT_CORDONED), None),
    ];
    for (changes, means_drain) in rows {
        let mut fleet = Fleet::default();
        let cluster = &fleet.node("a", &changes).cluster;
        let sign = DrainSign::on(cluster.node("a").unwrap());
        assert_eq!(sign.map(|sign| sign.means_drain()), means_drain, "{changes}");
        assert_eq!(cluster.has_drain_sign("a"), means_drain.is_some(), "{changes}");
    }
}

#[test]
fn a_cordoned_node_is_reported_a_minute_after_its_last_eviction_until_the_drain_goes_on() {
    let mut fleet = Fleet::default();
    fleet.node("a", &cordon()).held("db", "a").pod("web", 0, "a", &json!({}));
    assert_eq!(fleet.after(3600), [""; 0], "nobody evicts web-0");
    assert_eq!(fleet.remove("web-0").after(60), [""; 0]);
    assert_eq!(fleet.after(10), ["BudgetNeverAllows 1"]);
    let notes: Vec<String> = fleet.stuck[0].events().map(|event| event.note).collect();
    let seen = "PDB shop/db blocks node a: it can never allow an eviction. Node a is cordoned, but not by drainplan, and no pod \
                on it can be evicted.";
    assert!(
        notes[0].starts_with(&format!("{seen} 1 pod waits for this PDB; db-0: PDB shop/db")),
        "{notes:?}"
    );
    assert!(notes[1].starts_with(&format!("{seen} Pod shop/db-0 waits: PDB shop/db")), "{notes:?}");
    let is_whole = |note: &String| note.starts_with("PDB shop/db ") && note.contains("maxUnavailable: 1");
    assert!(notes.len() == 3 && notes.iter().all(is_whole), "{notes:?}");
    assert_eq!(fleet.budget("db", 1, 1, 0).after(10), [""; 0]);
    assert_eq!(fleet.budget("db", 1, 0, 0).after(70), ["BudgetNeverAllows 1"]);
    assert_eq!(fleet.node("a", &json!({})).after(10), [""; 0]);
    assert_eq!(fleet.survey.next_step(&fleet.cluster, fleet.clock()), None, "nothing is left to look at");
}

#[test]
fn a_taint_that_means_a_drain_needs_no_quiet_minute() {
    let mut fleet = Fleet::default();
    fleet.node("a", &taint("karpenter.sh/disrupted")).held("db", "a").pod("web", 0, "a", &json!({}));
    assert_eq!(fleet.after(0), ["BudgetNeverAllows 1"]);
    let seen = "Node a is being drained, but not by drainplan (taint karpenter.sh/disrupted).";
    assert!(fleet.stuck[0].sentence().unwrap().starts_with(seen));
}

#[test]
fn the_rules_of_plans_hold_no_pod_and_pods_that_stay_hide_nothing() {
    let of_plans = [
        json!({"metadata": {"ownerReferences": null}}),
        json!({"spec": {"volumes": [{"name": "data", "emptyDir": {}}]}}),
        json!({"metadata": {"annotations": {"karpenter.sh/do-not-disrupt": "true"}}}),
    ];
    for changes in of_plans {
        let mut fleet = Fleet::default();
        fleet.node("a", &taint("karpenter.sh/disrupted")).pod("web", 0, "a", &changes);
        assert_eq!(fleet.after(600), [""; 0], "{changes}");
        fleet.budget("db", 1, 0, 0).pod("db", 0, "a", &changes);
        assert_eq!(fleet.after(10).len(), 1, "{changes}");
        assert!(fleet.stuck[0].first[0].wait.reason.is_about_budgets(), "{changes}");
    }
    let staying = [
        json!({"metadata": {"annotations": {"kubernetes.io/config.mirror": "x"}}}),
        json!({"status": {"phase": "Succeeded"}}),
        json!({"spec": {"tolerations": [{"operator": "Exists"}]}}),
    ];
    for changes in staying {
        let mut fleet = Fleet::default();
        fleet.node("a", &cordon()).held("db", "a").pod("web", 0, "a", &changes);
        assert_eq!(fleet.after(60), ["BudgetNeverAllows 1"], "{changes}");
    }
}

#[test]
fn a_pod_that_does_not_end_is_reported_after_five_minutes() {
    let mut fleet = Fleet::default();
    let deleted =
        json!({"metadata": {"deletionTimestamp": fleet.clock().wall, "deletionGracePeriodSeconds": 30}});
    fleet.node("a", &taint("ToBeDeletedByClusterAutoscaler")).pod("web", 0, "a", &deleted);
    assert_eq!(fleet.after(290), [""; 0]);
    assert_eq!(fleet.after(10), ["TerminatingOverdue 1"]);
    assert_eq!(fleet.stuck[0].events().count(), 2, "on the node and on the pod");
}

/// Each of the nodes has only a pod of one budget, which is exhausted all the time while the upgrade goes on.
#[test]
fn five_hundred_cordoned_nodes_are_reported_only_when_their_upgrade_stops() {
    const NODES: usize = 500;
    let mut fleet = Fleet::default();
    fleet.node("new", &json!({})).budget("web", NODES + 1, 1, 1).pod("web", NODES, "new", &starting());
    for number in 0..NODES {
        let node = format!("old-{number}");
        fleet.node(&node, &cordon()).pod("web", number, &node, &json!({}));
    }
    let mut last = NODES;
    for number in 0..3 {
        assert_eq!(fleet.after(180), [""; 0]);
        fleet.pod("web", last, "new", &json!({})).pod("web", number, "new", &starting());
        last = number;
    }
    assert_eq!(fleet.after(300), [""; 0]);
    assert_eq!(fleet.after(10), ["BudgetExhausted 497"]);
    assert_eq!((fleet.stuck[0].nodes, fleet.stuck[0].events().count()), (497, 11));
}

#[test]
fn visits_only_marked_nodes_and_many_of_them_in_steps() {
    let mut fleet = Fleet::default();
    for number in 0..2000 {
        fleet.node(&format!("n{number}"), &json!({}));
    }
    fleet.after(3600);
    assert_eq!((fleet.steps, fleet.visited), (0, 0));
    fleet.node("n7", &cordon()).after(55);
    assert_eq!((fleet.steps, fleet.visited), (6, 6));
    for number in 0..2000 {
        fleet.node(&format!("n{number}"), &cordon());
    }
    fleet.after(5);
    assert_eq!((fleet.steps, fleet.visited), (10, 2006));
}

#[test]
fn follows_a_thousand_blockers_and_keeps_to_those_that_it_knows() {
    let mut fleet = Fleet::default();
    fleet.node("z", &taint("karpenter.sh/disrupted")).held("first", "z").after(0);
    fleet.node("a", &taint("karpenter.sh/disrupted"));
    for number in 0..1010 {
        fleet.held(&format!("app{number}"), "a");
    }
    assert_eq!(fleet.after(20).len(), 1000);
    assert_eq!(&*fleet.stuck[0].first[0].pod.name, "first-0");
}

#[test]
fn a_condition_that_has_outlasted_its_cordon_is_no_drain() {
    let mut fleet = Fleet::default();
    let conditions =
        json!([{"type": "Ready", "status": "True"}, {"type": "DrainInProgress", "status": "True"}]);
    fleet.node("a", &json!({"status": {"conditions": conditions}})).held("db", "a");
    assert_eq!(fleet.after(600), [""; 0]);
}

#[test]
fn reports_a_pod_that_has_come_back_to_a_cordoned_node() {
    let mut fleet = Fleet::default();
    let tolerant = json!({"spec": {"tolerations": [{"operator": "Exists"}]}});
    fleet.node("a", &json!({})).pod("mesh", 0, "a", &tolerant).after(10);
    let taint = json!({"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule", "timeAdded": fleet.clock().wall});
    fleet.node("a", &json!({"spec": {"unschedulable": true, "taints": [taint]}}));
    assert_eq!(fleet.after(600), [""; 0], "nobody has evicted the pod");
    fleet.pod("mesh", 1, "a", &tolerant).after(10);
    assert_eq!(fleet.stuck[0].events().map(|event| event.reason).collect::<Vec<_>>(), ["ReturnsToNode"; 2]);
}

#[test]
fn the_budget_of_an_operator_holds_only_the_nodes_of_karpenter() {
    let owner = json!({"apiVersion": "example.dev/v1", "kind": "Cluster", "name": "db", "uid": "db", "controller": true});
    let owned = json!({"metadata": {"ownerReferences": [owner]}});
    let budget = json!({"metadata": {"namespace": "shop", "name": "db", "uid": "pdb", "generation": 1, "ownerReferences": [owner]},
        "spec": {"minAvailable": 1, "selector": {"matchLabels": {"role": "primary"}}},
        "status": {"observedGeneration": 1, "expectedPods": 1, "currentHealthy": 1, "desiredHealthy": 1, "disruptionsAllowed": 0}});
    for (labels, held) in [(json!({}), 0), (json!({NODE_POOL: "main"}), 1)] {
        let mut primary = owned.clone();
        primary["metadata"]["labels"] = json!({"role": "primary"});
        let mut fleet = Fleet::default();
        fleet.node("a", &json!({"metadata": {"labels": labels}})).node("b", &json!({}));
        fleet.pod("db", 0, "a", &primary).pod("db", 1, "b", &owned);
        let wire = WireObject::decode(ObjectKind::PodDisruptionBudget, &budget.to_string());
        fleet.cluster.observe(ObjectEvent::Listed(wire));
        let (memory, clock, thresholds) =
            (Memory::default(), Clock::new(fleet.clock().wall), Thresholds::default());
        let explainer = Explainer::new(&fleet.cluster, &memory, &clock, &thresholds);
        let budget = fleet.cluster.budgets().next().unwrap();
        assert_eq!(super::nodes_held_by(&fleet.cluster, &explainer, budget).len(), held, "{labels}");
    }
}
