//! A plan drains no node that the reboot component would not reboot.

use super::machines::*;
use super::*;

/// Lets the pod of the DaemonSet on a node be its reboot agent.
fn sign(world: &mut World, name: &str) {
    let pod = format!("agent-{name}");
    world.set_node(name, |node| _ = node.annotations.insert(names::REBOOT_AGENT.into(), pod.into()));
}

fn is_untouched(world: &World, name: &str) -> bool {
    !world.changes.iter().any(|(node, change)| node == name && change.is_claim())
}

#[test]
fn a_machine_that_needs_no_reboot_is_done_without_a_drain() {
    let mut world = fleet(&["a", "b"], "Reboot", &json!({}));
    sign(&mut world, "a");
    sign(&mut world, "b");
    world.require_reboot("b");
    world.maintain("b");
    assert_eq!((world.phase("p"), world.state("a").as_str()), (PlanPhase::Completed, "Done UpToDate"));
    assert!(is_untouched(&world, "a"));
}

#[test]
fn a_node_without_a_working_component_waits_for_one() {
    let on_label = json!({"nodes": {"when": [{"label": names::REBOOT_REQUIRED}]}});
    for changes in [on_label, json!({"afterDrain": {"reboot": "Always"}})] {
        let mut world = fleet(&["a"], "Reboot", &changes);
        world.add_label("a", names::REBOOT_REQUIRED, "true");
        world.run(None);
        world.after(30);
        assert_eq!(world.state("a"), "Pending Blocked", "{changes}");
        assert!(world.message_of("a").contains("nothing would reboot it") && is_untouched(&world, "a"));
        sign(&mut world, "a");
        world.run(None);
        assert!(world.announced("a"));
    }
}

#[test]
fn a_node_whose_component_stays_broken_fails_without_a_drain() {
    let mut world = fleet(&["a"], "Reboot", &json!({}));
    sign(&mut world, "a");
    world.add_label("a", names::REBOOT_REQUIRED, "true");
    world.crash("agent-a");
    world.after(60);
    assert_eq!((world.phase("p"), world.state("a").as_str()), (PlanPhase::Failed, "Failed Blocked"));
    assert!(is_untouched(&world, "a"));
}

#[test]
fn a_node_is_drained_for_a_job_a_tool_a_cloud_or_a_fault() {
    let fault = json!({"when": [{"condition": "Hung", "for": "0s"}]});
    for (changes, has_component) in [
        (json!({"jobs": {"maintenance": "update"}}), true),
        (json!({}), false),
        (json!({"nodes": {"when": [{"label": "scheduled-maintenance"}]}}), true),
        (json!({"nodes": fault, "afterDrain": {"reboot": "Always"}}), false),
    ] {
        let mut world = fleet(&["a"], "Reboot", &changes);
        if has_component {
            sign(&mut world, "a");
        }
        world.add_label("a", "scheduled-maintenance", "true");
        world.change("a", ownership::condition("Hung", "True"));
        world.after(1);
        assert!(world.cordoned("a"), "{changes}");
    }
}

#[test]
fn a_retry_is_done_without_a_reboot_only_if_the_failed_node_is_healthy() {
    for (gpus, phase) in [(4, PlanPhase::Completed), (0, PlanPhase::Running)] {
        let mut world = bad_updates::without_gpus();
        world.report_gpus("a", gpus);
        let nodes = json!({"selector": null, "names": ["a"]});
        world.apply("retry", &json!({"nodes": nodes, "afterDrain": {"waitFor": "Reboot"}}));
        assert_eq!((world.phase("retry"), world.cordoned("a")), (phase, gpus == 0));
    }
}

#[test]
fn a_label_of_a_tool_has_time_to_go_after_the_reboot_by_another_plan() {
    let mut world = fleet(&["a"], "Reboot", &json!({}));
    world.add_label("a", "new-kernel", "true");
    world.run(None);
    world.maintain("a");
    assert_eq!(world.phase("p"), PlanPhase::Completed);
    let nodes = json!({"when": [{"label": "new-kernel"}]});
    world.apply(
        "weekly",
        &json!({"repeat": "WhenNeeded", "nodes": nodes, "afterDrain": {"waitFor": "Reboot"}}),
    );
    world.after(120);
    assert!(!world.cordoned("a"));
    world.after(200);
    assert!(world.cordoned("a"), "a label that stays counts");
}
