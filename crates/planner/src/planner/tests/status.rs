//! What the status says, and when it is worth a write.

use super::*;
use crate::planner::{StatusChange, compare_status, events_between};

#[test]
fn does_not_write_a_status_for_budget_numbers_alone() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a", "a", "b"], Some(("maxUnavailable", 1)))
        .plan("p", &over(&["a"], &json!({})));
    for _ in 0..4 {
        world.step();
    }
    world.step();
    let before = world.status("p").clone();
    world.wait(1);
    let again = world.decide().plans.remove(0).status.unwrap();
    assert_eq!(compare_status(Some(&before), &again), StatusChange::None);
    let mut other = again.clone();
    other.budgets[0].numbers.current_healthy += 1;
    assert_eq!(compare_status(Some(&before), &other), StatusChange::None);
    other.nodes[0].pods_left += 1;
    assert_eq!(compare_status(Some(&before), &other), StatusChange::Soon);
    other.nodes[0].phase = NodePhase::Done;
    assert_eq!(compare_status(Some(&before), &other), StatusChange::Now);
}

#[test]
fn names_a_waiting_pod_with_its_budget_and_numbers() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a", "a", "b"], Some(("maxUnavailable", 1)))
        .plan("p", &over(&["a"], &json!({})));
    for _ in 0..4 {
        world.step();
    }
    world.step();
    let node = world.node_status("p", "a");
    assert_eq!((node.pods_left, node.waiting.len()), (2, 2), "{node:#?}");
    let waiting = node.waiting.iter().find(|pod| pod.reason == "BudgetExhausted").unwrap().clone();
    assert_eq!(waiting.budgets, ["web"]);
    assert!(waiting.message.contains("shop/web"), "{}", waiting.message);
    assert_eq!(world.status("p").blocked_on.as_deref(), Some("shop/web"));
    assert_eq!(world.status("p").budgets[0].numbers.disruptions_allowed, 0);
    world.wait(10);
    world.step();
    let later =
        world.node_status("p", "a").waiting.iter().find(|pod| pod.reason == "BudgetExhausted").unwrap();
    assert_eq!(later.since, waiting.since);
}

#[test]
fn the_status_of_a_large_plan_has_all_nodes() {
    let mut world = World::new();
    let mut names: Vec<String> = Vec::new();
    for number in 0..5000 {
        let name = format!("node-{number:04}.with-a-long-name.example.internal");
        world.set_node(&name, |_| {});
        names.push(name);
    }
    let listed: Vec<&str> = names.iter().map(String::as_str).collect();
    world = world.plan("p", &over(&listed, &json!({})));
    world.edit_plan("p", |plan| {
        let done = names.iter().take(4999).collect();
        plan.status = Some(DrainPlanStatus {
            phase: Some(PlanPhase::Running),
            started_at: Some(k8s_openapi::apimachinery::pkg::apis::meta::v1::Time(START)),
            more_done: done,
            ..DrainPlanStatus::default()
        });
    });
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
    assert_eq!(world.status("p").progress.as_deref(), Some("5000/5000"));
    let size = serde_json::to_string(world.status("p")).unwrap().len();
    assert!(size < 512 * 1024, "{size} bytes");
    assert_eq!(world.changes.len(), 2, "only the last node was left to do");
}

#[test]
fn counts_pods_evicted_from_nodes_that_are_no_longer_listed() {
    let names: Vec<String> = (0..200).map(|number| format!("n{number:03}")).collect();
    let nodes: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut world = names.iter().fold(World::new(), |world, name| world.node(name));
    world = world.service("web", &nodes, None);
    world = world.plan("p", &over(&nodes, &json!({"pace": {"maxConcurrentNodes": 50}})));
    while world.status_of("p").is_none_or(|status| status.finished_at.is_none()) {
        world.step();
        world.replace_going(Some("spare"));
        world.wait(1);
    }
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 200));
    assert!(!world.status("p").more_done.is_empty());
    assert_eq!(world.status("p").pod_counts.as_ref().unwrap().evicted, 200);
}

#[test]
fn shortens_only_the_report() {
    let pod = |number: usize| drainplan_model::api::WaitingPod {
        remedy: Some("x".repeat(100)),
        remedy_kind: Some(drainplan_model::api::RemedyKind::Other),
        namespace: "n".repeat(63),
        pod: format!("{number}-{}", "p".repeat(200)),
        budgets: vec!["b".repeat(253)],
        reason: "BudgetExhausted".to_owned(),
        outlook: drainplan_model::api::Outlook::WillClear,
        message: "\u{e9}".repeat(500),
        since: k8s_openapi::apimachinery::pkg::apis::meta::v1::Time(START),
    };
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &over(&["a"], &json!({})));
    for _ in 0..3 {
        world.step();
    }
    let mut status = world.status("p").clone();
    let one = status.nodes[0].clone();
    status.nodes.clear();
    for number in 0..300 {
        let mut node = one.clone();
        node.name = format!("node-{number}");
        node.message = Some("m".repeat(1000));
        node.waiting = (0..20).map(pod).map(Arc::new).collect();
        if number >= 100 {
            node.phase = NodePhase::Done;
        }
        status.nodes.push(node);
    }
    crate::planner::report::size_limit::apply(&mut status, 100, SignedDuration::ZERO);
    let size = serde_json::to_string(&status).unwrap().len();
    assert!(size < 512 * 1024, "{size} bytes");
    assert_eq!(status.nodes.iter().filter(|node| node.phase == NodePhase::Draining).count(), 100);
    assert_eq!(status.nodes.len() + status.more_done.len(), 300);
    assert!(
        status
            .nodes
            .iter()
            .all(|node| node.waiting.len() + usize::try_from(node.more_waiting).unwrap() == 20)
    );
}

#[test]
fn refuses_a_plan_with_too_many_nodes() {
    let mut world = World::new()
        .plan("p", &over(&[], &json!({"nodes": {"selector": {"matchLabels": {"pool": "workers"}}}})));
    for number in 0..5001 {
        world.set_node(&format!("node-{number}"), |_| {});
    }
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Invalid);
    assert!(world.status("p").conditions.iter().any(|c| c.type_ == "Stalled" && c.reason == "TooManyNodes"));
    assert!(world.changes.is_empty());
}

#[test]
fn conditions_follow_the_rules_of_kstatus() {
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &over(&["a"], &json!({})));
    world.step();
    let of = |world: &World| -> Vec<(String, String)> {
        world.status("p").conditions.iter().map(|c| (c.type_.clone(), c.status.clone())).collect()
    };
    let pair = |type_: &str, status: &str| (type_.to_owned(), status.to_owned());
    assert_eq!(
        of(&world),
        [
            pair("Ready", "False"),
            pair("Reconciling", "True"),
            pair("DrainBlocked", "False"),
            pair("NodesHealthy", "True")
        ]
    );
    let flipped = world.status("p").conditions[0].last_transition_time.clone();
    world.wait(5);
    world.run(None);
    assert_eq!(of(&world), [pair("Ready", "True"), pair("DrainBlocked", "False")]);
    assert_ne!(world.status("p").conditions[0].last_transition_time, flipped);
    assert!(world.status("p").conditions.iter().all(|c| c.observed_generation == Some(1)));
}

#[test]
fn publishes_each_event_once() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a", "b"], Some(("minAvailable", 2)))
        .plan("p", &over(&["a"], &json!({})));
    let mut told: Vec<String> = Vec::new();
    let mut last: Option<DrainPlanStatus> = None;
    for seconds in [0, 1, 30, 60, 61] {
        world.now = START + SignedDuration::from_secs(seconds);
        world.run(None);
        let new = world.status("p").clone();
        told.extend(
            events_between("p", last.as_ref(), &new).into_iter().map(|notice| notice.reason.to_owned()),
        );
        last = Some(new);
    }
    assert_eq!(told.first().map(String::as_str), Some("Running"));
    assert_eq!(told.last().map(String::as_str), Some("Failed"));
    let mut counted: BTreeMap<String, usize> = BTreeMap::new();
    for reason in told {
        *counted.entry(reason).or_default() += 1;
    }
    // On the plan and on the node; on the pod and on its budget.
    let expected = [
        ("AllBlocked", 1),
        ("BudgetNeverAllows", 2),
        ("Failed", 1),
        ("NodeBlocked", 2),
        ("NodeFailed", 2),
        ("Running", 1),
    ];
    assert_eq!(counted, expected.map(|(reason, times)| (reason.to_owned(), times)).into());
}

#[test]
fn limits_the_budgets_of_a_pod() {
    let mut world = World::new().node("a").node("b");
    world = world.service("odd", &["a"], None).service("web", &["b", "b"], Some(("minAvailable", 2)));
    for number in 0..3000 {
        let name = format!("{}-{number}", "a-budget-of-the-team-with-the-long-name".repeat(3));
        let budget = pdb("odd", "maxUnavailable", 1);
        world.cluster.apply_budget(Pdb { name: name.as_str().into(), uid: name.as_str().into(), ..budget });
    }
    world = world.plan("p", &over(&["a", "b"], &json!({})));
    world.step();
    let odd = &world.node_status("p", "a").waiting[0];
    assert_eq!((odd.reason.as_str(), odd.budgets.len()), ("MultipleBudgets", 10));
    assert!(odd.message.starts_with("3000 PDBs select this pod"), "{}", odd.message);
    let waiting: Vec<usize> = world.status("p").nodes.iter().map(|node| node.waiting.len()).collect();
    assert_eq!(waiting, [1, 2]);
    assert!(world.status("p").budgets.iter().any(|budget| budget.name == "web"));
}

#[test]
fn counts_terminating_pods_separately() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a", "a", "a", "a"], Some(("maxUnavailable", 1)))
        .plan("p", &over(&["a"], &json!({})));
    for _ in 0..5 {
        world.step();
    }
    let of = |world: &World| {
        let node = world.node_status("p", "a");
        (node.pods_evicted, node.pods_terminating, node.pods_left)
    };
    assert_eq!(of(&world), (1, 1, 4));
    world.replace_going(Some("b"));
    world.step();
    world.step();
    assert_eq!(of(&world), (2, 1, 3));
}

#[test]
fn records_since_when_a_plan_is_suspended() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a"], None)
        .plan("p", &over(&["a"], &json!({"timeouts": {"node": "1h"}})));
    world.step();
    let since = |world: &World| world.status("p").suspended_at.as_ref().map(|at| at.0);
    assert_eq!(since(&world), None);
    world.wait(600);
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    world.step();
    let suspended = world.now;
    world.wait(600);
    world.step();
    assert_eq!((world.phase("p"), since(&world)), (PlanPhase::Suspended, Some(suspended)));
    world.edit_plan("p", |plan| plan.spec.suspend = false);
    world.step();
    assert_eq!(since(&world), None);
}

#[test]
fn escapes_control_characters_in_foreign_text() {
    let mut world = World::new().node("a").node("b").plan("p", &over(&["a"], &json!({})));
    world.set_node("a", |node| {
        node.unschedulable = true;
        node.annotations.insert(names::KEPT_CORDONED.into(), "x\u{1b}[2J\u{202e}y".into());
    });
    world.cluster.apply_pod(Pod { deletion: None, ..pod("web-0", "web", Some("a")) });
    for _ in 0..3 {
        world.step();
    }
    let status = serde_json::to_string(world.status("p")).unwrap();
    assert!(status.contains("plan x<U+001B>[2J<U+202E>y has kept this node cordoned"), "{status}");
    assert!(!status.contains('\u{202e}') && !status.contains("\\u001b"), "{status}");
}

#[test]
fn names_the_pod_that_matters_most_and_counts_as_the_plan_does() {
    let mut world = World::new()
        .node("a")
        .node("b")
        .service("api", &["a", "a"], Some(("maxUnavailable", 1)))
        .service("zoo", &["a"], None)
        .plan("p", &over(&["a"], &json!({"pods": {"whenBlocked": "EvictOthers"}})));
    world.cluster.apply_pod(Pod { local_volumes: empty_dirs(&["tmp"]), ..pod("zoo-0", "zoo", Some("a")) });
    for _ in 0..6 {
        world.step();
    }
    let status = world.status("p");
    assert_eq!(
        world.node_status("p", "a").message.as_deref(),
        Some("3 pods left, 2 waiting; first shop/zoo-0 (LocalData)")
    );
    assert_eq!(status.pod_counts.as_ref().map(|pods| (pods.waiting, pods.terminating)), Some((2, 1)));
    assert_eq!(status.blocked_on.as_deref(), Some("LocalData"), "PDB api will allow its next eviction");
}
