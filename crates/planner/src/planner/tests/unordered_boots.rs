//! Boots that the plan has not seen coming: after a power cut, after the deadline, and by hand during a pause.

use super::bad_updates::weekly_spec;
use super::machines::*;
use super::recovery::{failed, ordered};
use super::*;

const NODES: [&str; 3] = ["a", "b", "c"];

fn suspend(world: &mut World, is_suspended: bool) {
    world.edit_plan("p", |plan| plan.spec.suspend = is_suspended);
    world.run(None);
}

/// Three of four machines were rebooted, and have then lost their power. `d` needs a reboot.
fn after_power_cut() -> World {
    let mut world = fleet(&["a", "b", "c", "d"], "Reboot", &weekly_spec(&json!({})));
    for name in NODES {
        world.require_reboot(name);
        world.boot(name, "6.2");
        world.after(10);
        world.after(30);
    }
    for name in NODES {
        world.change(name, |node| node.ready = "Unknown".into());
    }
    world.after(180);
    for name in NODES {
        world.boot(name, "6.2");
    }
    world.require_reboot("d");
    world.after(3600);
    assert_eq!(NODES.map(|name| world.cordoned(name)), [true, false, false]);
    assert!(
        world.errors().contains("booted again") && !world.errors().contains("earlier"),
        "{}",
        world.errors()
    );
    world.changes.clear();
    world
}

#[test]
fn one_command_ends_the_stop_after_a_power_cut_and_cordons_nothing() {
    let retry = |world: &mut World| {
        world.retry_if_required(&NODES);
        assert_eq!(world.phase("retry"), PlanPhase::Completed);
    };
    let accept = |world: &mut World| assert_eq!(world.accept_all().len(), 3);
    for command in [retry, accept] {
        let mut world = after_power_cut();
        command(&mut world);
        world.after(600);
        assert!(world.announced("d"), "{}", world.awaited_by("p"));
        assert_eq!(NODES.map(|name| world.cordoned(name)), [false; 3]);
        let is_cordon = |change: &NodeChange| {
            matches!(change, NodeChange::LeaveCordoned { .. } | NodeChange::Claim { .. })
        };
        assert!(!world.changes.iter().any(|(node, change)| node != "d" && is_cordon(change)));
    }
}

#[test]
fn the_remedy_says_whether_a_retry_lets_the_other_nodes_go_on() {
    assert!(after_power_cut().errors().contains("lets the other nodes go on"));
    for kernel in ["6.1", "6.2"] {
        let mut world = failed(&json!({}));
        world.boot("a", kernel);
        world.after(60);
        let said = world.errors();
        assert!(said.contains("only this node") && !said.contains("lets the other nodes go on"), "{said}");
        world.retry_if_required(&["a"]);
        world.after(600);
        assert!(!world.cordoned("b"), "{}", world.awaited_by("p"));
    }
}

#[test]
fn a_late_machine_with_the_same_kernel_was_not_rolled_back() {
    for (went_down, is_retried) in [(false, false), (true, false), (true, true)] {
        let mut world = ordered(&json!({}));
        world.change("a", |node| node.ready = if went_down { "Unknown" } else { "True" }.into());
        world.after(1200);
        world.boot("a", "6.1");
        if is_retried {
            world.retry_if_required(&["a"]);
        }
        world.after(1200);
        let said = world.errors();
        assert!(
            said.contains("came back late, with the same kernel") && !said.contains("earlier version"),
            "{said}"
        );
        assert!(said.contains("resume p --accept") && !said.contains("drainplan retry"), "{said}");
        world.accept_all();
        assert!(!world.cordoned("a") && world.announced("b"));
    }
}

#[test]
fn the_chat_hears_once_that_a_late_machine_needs_a_person() {
    let mut world = ordered(&json!({}));
    let set_ready = |world: &mut World, ready: &str| {
        world.change("a", |node| node.ready = ready.into());
        world.after(1200);
    };
    set_ready(&mut world, "Unknown");
    world.chat.clear();
    world.boot("a", "6.1");
    world.after(1200);
    set_ready(&mut world, "Unknown");
    set_ready(&mut world, "True");
    let [message] = world.chat.as_slice() else { panic!("{:#?}", world.chat) };
    assert!(message.contains("is still stalled") && message.contains("resume p --accept"), "{message}");
}

#[test]
fn the_chat_corrects_its_advice_when_a_repaired_node_boots() {
    let mut world = ordered(&json!({}));
    for ready in ["Unknown", "True"] {
        world.change("a", |node| node.ready = ready.into());
        world.after(1200);
    }
    let advises_retry = |world: &World| world.chat.last().unwrap().contains("kubectl drainplan retry p");
    assert!(advises_retry(&world), "{:#?}", world.chat);
    world.boot("a", "6.1");
    world.after(60);
    assert!(!advises_retry(&world) && world.chat.last().unwrap().contains("--accept"), "{:#?}", world.chat);
}

#[test]
fn an_accepted_node_is_due_like_the_others() {
    for is_retried in [false, true] {
        let mut world = failed(&json!({}));
        world.boot("a", "6.1");
        if is_retried {
            world.retry_if_required(&["a"]);
        }
        world.require_reboot("a");
        world.accept_all();
        world.after(600);
        let need = world.status("p").need_of("a").unwrap();
        assert!(
            need <= drainplan_model::api::NeedState::Due && !world.warned().contains(&"NeedRemains"),
            "{need:?}"
        );
    }
}

#[test]
fn the_boot_for_which_an_accepted_node_stays_cordoned_ends_that_cordon() {
    let mut world = ordered(&json!({}));
    world.after(1200);
    world.accept_all();
    world.after(600);
    assert!(world.cordoned("a"));
    world.boot("a", "6.2");
    world.after(600);
    assert!(!world.cordoned("a"));
}

/// The plan was paused with an order on `a`, until that order had ended.
fn paused(changes: &Value) -> World {
    let mut world = ordered(changes);
    world.remove_component("a");
    suspend(&mut world, true);
    world.after(2 * 3600);
    world.after(2 * 3600);
    assert!(world.cordoned("a") && !world.claimed("a"));
    assert!(world.status("p").problems().iter().any(|it| it.reason == "LeftCordoned" && it.is_on("a")));
    world
}

#[test]
fn a_reboot_by_hand_during_a_pause_ends_the_request() {
    for changes in [json!({}), json!({"repeat": "Once", "nodes": {"when": null}})] {
        let mut world = paused(&changes);
        world.boot("a", "6.1");
        world.after(59);
        assert!(world.cordoned("a"), "its pods may still show their old status");
        world.after(1);
        assert!(!world.cordoned("a") && world.record_of("a")["result"] == "Succeeded");
        suspend(&mut world, false);
        world.after(30);
        assert!(world.announced("b") && !world.cordoned("a"), "{}", world.awaited_by("p"));
    }
}

#[test]
fn the_node_of_such_a_reboot_is_checked_and_watched() {
    for well_for in [0, 60] {
        let mut world = paused(&json!({}));
        world.boot("a", "6.2");
        world.after(well_for);
        world.crash("agent-a");
        suspend(&mut world, false);
        world.after(1200);
        world.assert_stopped();
    }
}

#[test]
fn the_record_of_an_earlier_release_has_no_boot_id_so_the_label_tells() {
    let mut world = paused(&json!({}));
    let mut record = world.record_of("a");
    record.as_object_mut().unwrap().remove("bootID");
    world.change("a", |node| {
        node.annotations.insert(names::MAINTENANCE.into(), record.to_string().into());
    });
    world.after(600);
    assert!(world.cordoned("a"));
    world.boot("a", "6.1");
    world.after(60);
    assert!(!world.cordoned("a"));
}

#[test]
fn after_the_rollback_of_a_package_the_other_nodes_wait_for_an_acceptance() {
    // The node is not back yet, is watched, or has failed.
    for (well_for, worse_for) in [(0, 60), (10, 60), (0, 1200)] {
        let mut world = ordered(&json!({}));
        world.boot("a", "6.1");
        world.after(well_for);
        world.crash("agent-a");
        world.after(worse_for);
        world.boot("a", "6.1");
        world.after(10);
        world.retry_if_required(&["a"]);
        world.after(600);
        world.after(7200);
        assert!(!world.cordoned("a") && !world.cordoned("b"), "{well_for} {worse_for}");
        let said = world.errors();
        assert!(said.contains("resume p --accept") && !said.contains("earlier version"), "{said}");
        world.accept_all();
        assert!(world.announced("b"), "{}", world.awaited_by("p"));
    }
}

#[test]
fn a_boot_by_hand_during_the_trial_needs_an_acceptance_too() {
    let mut world = failed(&json!({}));
    world.restart("agent-a");
    world.after(600);
    assert!(!world.cordoned("a"));
    world.boot("a", "6.2");
    world.after(600);
    world.after(7200);
    assert!(!world.cordoned("b") && world.errors().contains("resume p --accept"), "{}", world.errors());
}
