//! What makes a node worse, and who waits for it.

use drainplan_model::cluster::{ContainerTrouble, Running};

use super::bad_updates::{watched, weekly, weekly_spec};
use super::machines::*;
use super::ownership::{condition, new_boot};
use super::*;

#[test]
fn a_reboot_does_not_spread_a_rollout_that_kubernetes_has_stopped() {
    let bad = |node| {
        let labels = Labels::new([("controller-revision-hash".into(), "2".into())]);
        Pod { uid: format!("new-{node}").into(), ready: false, labels, ..agent(node) }
    };
    let mut world = weekly(&json!({}));
    world.cluster.apply_pod(bad("c"));
    world.require_reboot("b");
    world.reboot("a");
    world.cluster.apply_pod(bad("a"));
    world.after(1200);
    world.after(1200);
    world.assert_stopped();
}

#[test]
fn a_pod_between_two_crashes_is_not_in_the_baseline() {
    for (ran_for, up_for, counts) in [(599, 599, false), (599, 600, true), (600, 5, true)] {
        let mut world = fleet(&["a"], "Reboot", &json!({}));
        world.set_pod("agent-a", |pod| {
            pod.running.since = Running::seconds(START) - up_for;
            pod.trouble = Some(Box::new(ContainerTrouble {
                restarts: 7,
                previous_run: Some(ran_for),
                ..ContainerTrouble::default()
            }));
        });
        world.run(None);
        assert_eq!(world.record_of("a")["baseline"]["pods"].is_array(), counts);
    }
}

#[test]
fn a_new_fault_makes_a_node_worse() {
    for (kind, is_old, holds) in [
        ("ReadonlyFilesystem", false, true),
        ("KernelDeadlock", false, true),
        ("Hung", false, true),
        ("KernelDeadlock", true, false),
        ("Other", false, false),
    ] {
        let mut world = fleet(&["a", "b", "c"], "Reboot", &weekly_spec(&json!({})));
        world.apply("sick", &weekly_spec(&json!({"nodes": {"when": [{"condition": "Hung", "for": "1h"}]}})));
        world.set_node("a", condition(kind, if is_old { "True" } else { "False" }));
        world.require_reboot("a");
        world.maintain("a");
        world.after(60);
        world.change("a", condition(kind, "True"));
        world.require_reboot("b");
        assert_eq!(world.announced("b"), !holds, "{kind}");
    }
}

#[test]
fn a_boot_that_nobody_has_ordered_needs_ten_quiet_minutes() {
    let mut world = watched();
    world.change("a", new_boot);
    world.require_reboot("b");
    world.after(599);
    assert!(!world.cordoned("b"));
    world.after(1);
    assert!(world.announced("b") && !world.cordoned("a"));
}

#[test]
fn of_the_nodes_that_lack_only_daemon_set_pods_one_fails() {
    let names: Vec<String> = (10..25).map(|number| format!("n{number}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut world = fleet(&names, "Reboot", &json!({}));
    world.run(None);
    for name in &names {
        world.maintain(name);
    }
    for name in &names {
        world.crash(&format!("agent-{name}"));
    }
    world.after(600);
    assert_eq!(names.iter().filter(|name| world.cordoned(name)).count(), 1);
}

#[test]
fn no_worse_node_holds_the_reboot_of_a_worse_node() {
    let mut world = watched();
    world.require_reboot("b");
    world.maintain("b");
    world.crash("agent-a");
    world.crash("agent-b");
    world.set_node("c", |node| _ = node.annotations.insert(names::REBOOT_AGENT.into(), "".into()));
    world.apply("now", &bad_updates::reboot_of(&["c", "a"]));
    assert!(world.announced("a") && !world.cordoned("c"));
}

#[test]
fn the_soak_of_a_canary_outlives_its_plan() {
    let changes = json!({"pace": {"canary": {"soak": "2h"}}});
    let mut world = weekly(&changes);
    world.maintain("a");
    world.plans.readable.clear();
    world.after(60);
    world.apply("p", &weekly_spec(&changes));
    world.require_reboot("b");
    world.after(7138);
    assert!(!world.cordoned("b") && world.awaited_by("p").starts_with("AwaitingCanary"));
    world.after(1);
    assert!(world.announced("b"));
}
