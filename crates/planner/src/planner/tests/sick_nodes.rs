//! Signals that outlast a repair, a drain or a kubelet, and what the chat says about them.

use drainplan_model::api::{IntOrPercent, NeedState};

use super::standing::{labelled, repairing};
use super::*;

const HOUR: i64 = 3600;

fn keeping_out() -> Value {
    json!({"afterDrain": {"waitFor": "Nothing", "then": "KeepCordoned"}, "pods": {"whenBlocked": "EvictOthers"}})
}

#[test]
fn a_repaired_node_is_uncordoned_when_its_fault_has_cleared() {
    let mut world = repairing(&json!({}));
    world.sicken("a");
    world.maintain("a");
    assert_eq!((&*world.state("a"), world.cordoned("a")), ("Maintenance AwaitingRecovery", true));
    world.report("a", false);
    world.run(None);
    assert_eq!((&*world.state("a"), world.cordoned("a")), ("Done -", false));
}

#[test]
fn a_node_whose_fault_outlasts_the_repair_is_kept_out() {
    let mut world = repairing(&json!({}));
    world.sicken("a");
    world.maintain("a");
    world.after(600);
    world.after(48 * HOUR);
    assert_eq!((world.need("a"), world.drains("a")), (Some(NeedState::KeptOut), 1));
    assert!(!world.changes.iter().any(|(_, change)| *change == NodeChange::Uncordon));
    let said = world.chat.last().unwrap();
    assert!(said.starts_with("could not repair a node") && said.contains("kubectl uncordon a"), "{said}");
}

#[test]
fn the_drain_of_a_sick_node_is_tried_again_behind_its_cordon_and_reported_once() {
    let mut world = repairing(&keeping_out()).service("db", &["a"], Some(("maxUnavailable", 0)));
    world.sicken("a");
    world.after(60);
    assert_eq!((world.need("a"), &*world.ready()), (Some(NeedState::AwaitingRetry), "False Failed"));
    let said = world.chat.clone();
    assert!(said.last().unwrap().starts_with("has failed: PDB shop/db has blocked a"), "{said:#?}");
    assert_eq!(said.iter().filter(|it| it.contains("can never allow an eviction")).count(), 1, "{said:#?}");
    for _ in 0..3 {
        world.after(HOUR);
        world.after(60);
    }
    assert_eq!((world.drains("a"), &world.chat), (4, &said));

    world.cluster.apply_budget(pdb("db", "maxUnavailable", 1));
    world.report_budgets();
    world.after(HOUR);
    assert_eq!((world.evicted.len(), world.need("a")), (1, Some(NeedState::KeptOut)));
    assert!(!world.changes.iter().any(|(_, change)| *change == NodeChange::Uncordon));
    assert!(
        world.chat.last().unwrap().starts_with("has completed")
            && world.status("p").notes.reported.is_empty()
    );
}

#[test]
fn a_plan_that_still_fails_says_so_again_every_six_days() {
    let mut world = repairing(&keeping_out()).service("db", &["a"], Some(("maxUnavailable", 0)));
    world.sicken("a");
    world.after(60);
    let mut days = Vec::new();
    for day in 1..=13 {
        world.chat.clear();
        world.after(24 * HOUR);
        world.after(60);
        for said in &world.chat {
            assert!(said.starts_with("has failed") && said.contains("PDB shop/db"), "{said}");
            days.push(day);
        }
    }
    assert_eq!(days, [6, 12]);
}

#[test]
fn a_dead_node_with_a_signal_is_reported_once() {
    let mut world = repairing(&json!({}));
    world.set_node("a", |node| node.ready = "Unknown".into());
    world.sicken("a");
    world.after(HOUR);
    assert_eq!(world.chat.len(), 1);
    assert!(
        world.chat[0]
            .starts_with("cannot drain a node: a needs maintenance (condition Sick), but is not Ready")
    );
}

#[test]
fn the_message_about_a_dead_node_does_not_replace_that_about_a_blocked_one() {
    let mut world = labelled(&json!({})).service("db", &["b"], Some(("maxUnavailable", 0)));
    world.set_node("a", |node| node.ready = "Unknown".into());
    for node in ["a", "b", "c"] {
        world.add_label(node, "patch", "");
    }
    world.run(None);
    for words in ["cannot drain a node: a needs maintenance", "PDB shop/db"] {
        assert_eq!(world.chat.iter().filter(|said| said.contains(words)).count(), 1, "{:#?}", world.chat);
    }
}

#[test]
fn a_reboot_during_the_drain_is_the_maintenance_if_it_ends_the_signal() {
    for (clears, state) in [(true, "Done -"), (false, "Maintenance -")] {
        let mut world = repairing(&json!({"timeouts": {"node": "15m"}})).service("web", &["a"], None);
        world.report("a", true);
        world.run(None);
        world.wait(60);
        while !world.cordoned("a") {
            world.step();
        }
        world.reboot("a");
        assert_eq!((&*world.state("a"), world.announced("a")), ("Draining AwaitingRecovery", false));
        world.report("a", !clears);
        world.after(300);
        assert_eq!(
            (&*world.state("a"), world.cordoned("a"), world.announced("a")),
            (state, !clears, !clears)
        );
    }
}

#[test]
fn a_label_on_a_whole_pool_keeps_out_only_as_many_nodes_as_allowed() {
    let mut spec = keeping_out();
    spec["pace"] = json!({"maxConcurrentNodes": 3});
    let mut world = labelled(&spec);
    for node in ["a", "b", "c"] {
        world.add_label(node, "patch", "");
    }
    let cordoned = |world: &World| ["a", "b", "c"].map(|node| world.cordoned(node));
    world.run(None);
    world.after(HOUR);
    assert_eq!(cordoned(&world), [true, false, false]);
    assert!(
        world.chat.last().unwrap().starts_with("is stalled: the plan keeps 1 node cordoned (a)"),
        "{:?}",
        world.chat
    );
    world.uncordon_by_hand("a");
    assert_eq!(cordoned(&world), [false, true, false]);
    world.change_spec(|spec| spec.nodes.max_signalled = Some(IntOrPercent::Int(2)));
    assert_eq!(cordoned(&world), [false, true, true]);
}

#[test]
fn new_nodes_that_need_the_plan_run_after_run_point_to_their_image() {
    for (age, is_warned) in [(60, true), (2 * HOUR, false)] {
        let mut world = labelled(&json!({"afterDrain": {"waitFor": "Nothing", "then": "Uncordon"}}));
        let warned = ["x", "y"].map(|node| {
            world.join(node);
            world.after(age);
            world.add_label(node, "patch", "");
            world.run(None);
            world.has_warning("p", "NewNodesNeedPlan")
        });
        assert_eq!(warned, [false, is_warned]);
    }
}

#[test]
fn a_change_of_the_spec_ends_the_pause_after_a_failed_drain() {
    let mut world = labelled(&json!({})).service("db", &["a"], Some(("maxUnavailable", 0)));
    world.add_label("a", "patch", "");
    world.run(None);
    world.after(60);
    assert_eq!(world.need("a"), Some(NeedState::AwaitingRetry));
    world.change_spec(|spec| spec.max_failed_nodes = Some(IntOrPercent::Int(1)));
    assert_eq!(world.status("p").run, Some(2));
}
