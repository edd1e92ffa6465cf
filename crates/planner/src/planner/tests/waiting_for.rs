//! What the status says about the next node, about the stages of nodes, and about the remedies of pods.

use drainplan_model::api::RemedyKind;

use super::machines::*;
use super::*;
use crate::planner::gates::GATES;
use crate::planner::{Severity, events_between};

/// Returns the reason, and the seconds from the start until the wait ends.
fn waiting_for(world: &World) -> Option<(&str, Option<i64>)> {
    let waiting = world.status("p").waiting_for.as_ref()?;
    Some((&waiting.reason, waiting.until.as_ref().map(|at| at.0.duration_since(START).as_secs())))
}

fn stage<'w>(world: &'w World, node: &str) -> Option<&'w str> {
    world.status("p").nodes.iter().find(|known| known.name == node)?.stage.as_deref()
}

fn two_nodes(changes: &Value) -> World {
    World::new().node("a").node("b").plan("p", &over(&["a", "b"], changes))
}

#[test]
fn the_manual_lists_the_gates_in_their_order() {
    let table = include_str!("../../../../../docs/reference/drainplan.md")
        .split("\n| gate | reason ")
        .nth(1)
        .unwrap();
    let rows = table.lines().skip(2).take_while(|line| line.starts_with('|'));
    let listed: Vec<&str> = rows.filter_map(|row| row.split('|').nth(1)).map(str::trim).collect();
    assert_eq!(listed, GATES.iter().map(|gate| gate.0).collect::<Vec<_>>());
}

#[test]
fn follows_the_next_node_from_the_slot_to_the_soak() {
    let mut world = fleet(&["a", "b"], "Release", &json!({"pace": {"soak": "5m"}}));
    world.run(None);
    assert_eq!(waiting_for(&world), Some(("AwaitingSlot", None)));
    world.set_node("a", |node| _ = node.annotations.insert(names::RELEASE.into(), "p".into()));
    world.run(None);
    assert_eq!(waiting_for(&world), Some(("AwaitingSoak", Some(300))));
    world.after(300);
    assert_eq!((world.in_progress(), waiting_for(&world)), (vec!["b"], None));
}

#[test]
fn names_the_end_of_a_canary_and_of_an_exclusion() {
    let mut world = two_nodes(&json!({"pace": {"canary": {"soak": "10m"}}}));
    world.run(None);
    assert_eq!(waiting_for(&world), Some(("AwaitingCanary", Some(600))));
    let end = START + SignedDuration::from_hours(1);
    let mut world = two_nodes(&json!({"exclusions": [{"start": START.to_string(), "end": end.to_string()}]}));
    world.run(None);
    assert_eq!(waiting_for(&world), Some(("AwaitingWindow", Some(3600))));
}

#[test]
fn a_broken_canary_has_no_end_until_it_is_well_again() {
    let mut world = fleet(&["a", "b"], "Reboot", &json!({"pace": {"canary": {"soak": "10m"}}}));
    world.run(None);
    world.maintain("a");
    world.set_node("a", |node| node.ready = "False".into());
    world.after(60);
    assert_eq!(waiting_for(&world), Some(("AwaitingCanary", None)));
    world.set_node("a", |node| node.ready = "True".into());
    world.run(None);
    let left = waiting_for(&world).unwrap().1.unwrap() - world.now.duration_since(START).as_secs();
    assert!((600..=601).contains(&left), "{left}");
}

#[test]
fn a_plan_that_may_start_nothing_says_so() {
    for (changes, reason) in [
        (json!({"suspend": true}), "Suspended"),
        (json!({"preflightOnly": true}), "PreflightOnly"),
        (json!({"nodes": {"names": ["a", "typo"]}}), "NodesMissing"),
    ] {
        let mut world = two_nodes(&changes);
        world.run(None);
        assert_eq!(waiting_for(&world), Some((reason, None)));
    }
}

#[test]
fn a_blocked_node_does_not_hide_what_the_next_one_waits_for() {
    let world = World::new().node("a").node("b").node("c").service("db", &["a"], Some(("maxUnavailable", 0)));
    let mut world = world.plan("p", &over(&["a", "b", "c"], &json!({"pace": {"soak": "20s"}})));
    world.run(None);
    assert_eq!(waiting_for(&world), Some(("AwaitingSoak", Some(20))));
    world.after(20);
    assert_eq!(waiting_for(&world), Some(("Blocked", None)));
    assert!(world.status("p").waiting_for.as_ref().unwrap().message.starts_with("node a: not started"));
}

/// The only node of the control plane is never started.
fn only_member(timeouts: &Value) -> World {
    let mut world = World::new().node("a").node("b");
    world.add_label("a", "node-role.kubernetes.io/control-plane", "");
    world = world.plan("p", &over(&["a"], &json!({"timeouts": timeouts})));
    world.run(None);
    world
}

#[test]
fn the_idle_time_is_that_of_a_node_unless_it_is_set() {
    for (timeouts, seconds) in [
        (json!({"node": "2m"}), 120),
        (json!({"node": "2m", "idle": "1h"}), 3600),
        (json!({"idle": "5s"}), 5),
    ] {
        let mut world = only_member(&timeouts);
        world.after(seconds - 1);
        assert_eq!(waiting_for(&world), Some(("ControlPlaneAtRisk", None)), "{timeouts}");
        world.after(1);
        assert_eq!((world.phase("p"), waiting_for(&world)), (PlanPhase::Failed, None), "{timeouts}");
        let message = world.status("p").nodes[0].message.as_deref().unwrap();
        assert!(
            message.ends_with(
                "Outage: true. Once the node has failed, only a new plan or the next run takes it"
            ),
            "{message}"
        );
    }
}

#[test]
fn a_plan_warns_once_when_it_has_idled_for_half_a_minute() {
    let mut world = only_member(&json!({"idle": "10m"}));
    let mut warnings = Vec::new();
    for seconds in [29, 1, 60] {
        let before = world.status("p").clone();
        world.after(seconds);
        let events = events_between("p", Some(&before), world.status("p"));
        warnings.push(
            events
                .iter()
                .filter(|event| event.severity == Severity::Warning && event.reason == "ControlPlaneAtRisk")
                .count(),
        );
    }
    assert_eq!(warnings, [0, 1, 0]);
    let fails_at = world.status("p").waiting_for.as_ref().unwrap().fails_at.as_ref().unwrap();
    assert_eq!(fails_at.0, START + SignedDuration::from_mins(10));
}

#[test]
fn a_node_passes_its_stages() {
    let mut world = fleet(&["a"], "Reboot", &json!({})).node("spare").service("web", &["a"], None);
    let mut stages = Vec::new();
    while world.evicted.is_empty() && stages.len() < 10 {
        world.step();
        stages.push(stage(&world, "a").unwrap().to_owned());
    }
    stages.dedup();
    assert_eq!(stages, ["Cordoning", "Evicting"]);
    world.run(Some("spare"));
    assert_eq!(stage(&world, "a"), Some("AwaitingReboot"));
    world.set_node("a", |node| (node.boot_id, node.ready) = ("new".into(), "False".into()));
    world.run(None);
    assert_eq!(stage(&world, "a"), Some("AwaitingReady"));
    world.set_node("a", |node| node.ready = "True".into());
    world.run(None);
    assert_eq!(stage(&world, "a"), Some("AwaitingNodePods"));
    world.cluster.delete_node("a");
    world.run(None);
    assert_eq!(stage(&world, "a"), Some("AwaitingRegistration"));
    world.after(24 * 3600);
    assert_eq!(stage(&world, "a"), None);
}

#[test]
fn a_waiting_pod_has_its_remedy_apart() {
    let mut world = World::new()
        .node("a")
        .service("db", &["a"], Some(("maxUnavailable", 0)))
        .plan("p", &over(&["a"], &json!({})));
    world.cluster.apply_pod(Pod { owner: None, ..pod("bare", "bare", Some("a")) });
    world.run(None);
    let pods = &world.status("p").nodes[0].waiting;
    let kinds: Vec<_> = pods.iter().map(|pod| (&*pod.pod, pod.remedy_kind)).collect();
    assert_eq!(kinds, [("bare", Some(RemedyKind::Other)), ("db-0", Some(RemedyKind::EditBudget))]);
    assert!(pods[1].remedy.as_ref().unwrap().starts_with("In PDB "));
    assert!(pods.iter().all(|pod| pod.message.ends_with(&format!(". {}", pod.remedy.as_ref().unwrap()))));
}

#[test]
fn the_remedies_leave_a_large_status_first() {
    let pod = json!({"namespace": "shop", "pod": "web", "reason": "LocalData", "outlook": "NeverClears", "message": "m".repeat(800),
        "remedy": "r".repeat(400), "remedyKind": "EditPlan", "since": "2026-01-15T07:00:00Z"});
    let node = |name: usize| json!({"name": name.to_string(), "phase": "Draining", "podsLeft": 20, "podsEvicted": 0, "waiting": vec![&pod; 20]});
    let mut status: DrainPlanStatus =
        serde_json::from_value(json!({"nodes": (0..20).map(node).collect::<Vec<_>>()})).unwrap();
    crate::planner::report::size_limit::apply(&mut status, 100, SignedDuration::ZERO);
    let pods: Vec<_> = status
        .nodes
        .iter()
        .flat_map(NodeStatus::waiting)
        .map(|pod| (pod.message.len(), &pod.remedy, pod.remedy_kind))
        .collect();
    assert_eq!(pods, vec![(800, &None, Some(RemedyKind::EditPlan)); 400]);
}
