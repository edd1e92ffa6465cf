//! Work that has not begun is no failed maintenance.

use drainplan_explain::memory::JobView;
use drainplan_model::api::JobStep;

use super::bad_updates::weekly;
use super::ownership::condition;
use super::*;
use crate::planner::JobAction;

fn lock(world: &mut World) {
    assert!(world.announced("a"));
    world.change("a", |node| {
        node.annotations.insert(names::REBOOT_DELAYED.into(), "apt holds a lock".into());
    });
}

#[test]
fn a_lock_at_the_deadline_fails_only_the_drain() {
    let mut world = weekly(&json!({}));
    world.require_reboot("b");
    lock(&mut world);
    world.after(1200);
    assert_eq!(world.state("a"), "Failed MaintenanceNotBegun");
    assert!(world.message_of("a").contains("apt holds a lock"));
    assert!(!world.cordoned("a") && !world.announced("a") && world.announced("b"));
}

#[test]
fn the_rehearsal_counts_on_the_retry_of_an_unfinished_node() {
    let mut world = with_own_tool();
    world.settings.rehearses = true;
    for is_suspended in [true, false] {
        world.edit_plan("p", |plan| plan.spec.suspend = is_suspended);
        world.after(1);
        world.after(if is_suspended { 7200 } else { 1 });
    }
    lock(&mut world);
    world.after(1200);
    world.after(60);
    assert_eq!((world.state("a").as_str(), world.cordoned("a")), ("Failed MaintenanceNotBegun", true));
    assert!(world.errors().contains("apt holds a lock"), "{}", world.errors());
    assert!(!world.has_warning("p", "NodesWouldBlock"), "{}", world.errors());
    world.after(3600);
    assert!(world.announced("a"));
}

#[test]
fn the_attempts_back_off_to_one_a_day() {
    let mut world = weekly(&json!({}));
    for hours in [1, 2, 4, 8, 16, 24, 24] {
        lock(&mut world);
        world.after(1200);
        world.after(hours * 3600 - 1);
        assert!(!world.cordoned("a"), "{hours}");
        world.after(1);
    }
}

#[test]
fn a_reboot_that_begins_before_the_label_is_gone_keeps_the_cordon() {
    let mut world = weekly(&json!({}));
    world.require_reboot("b");
    lock(&mut world);
    world.wait(1200);
    world.step();
    assert_eq!(world.state("a"), "Failed MaintenanceNotBegun");
    let begun = format!("{}/boot", world.marks("a")[names::CLAIM]);
    world.change("a", |node| _ = node.annotations.insert(names::REBOOTING.into(), begun.into()));
    world.assert_stopped();
}

#[test]
fn a_node_with_a_fault_stays_cordoned() {
    let mut world = weekly(&json!({"nodes": {"when": [{"condition": "Hung", "for": "0s"}]}}));
    world.change("a", condition("Hung", "True"));
    lock(&mut world);
    world.after(1200);
    assert!(world.cordoned("a") && world.status("p").stopped_by.is_empty());
    world.after(3600);
    assert!(world.announced("a"));
}

#[test]
fn a_job_is_withdrawn_in_its_last_minute_and_only_a_proof_lifts_the_cordon() {
    for is_proven in [true, false] {
        let mut world = weekly(&json!({"jobs": {"maintenance": "update"}}));
        for (seconds, action) in [(1130, JobAction::Run), (10, JobAction::Withdraw)] {
            world.wait(seconds);
            assert!(world.step().iter().any(|it| matches!(it, Request::Job(job) if job.action == action)));
        }
        if is_proven {
            world.ends(JobStep::Maintenance, JobView::NotStarted("no image".to_owned()));
        }
        world.after(60);
        assert_eq!([world.cordoned("a"), !world.status("p").stopped_by.is_empty()], [!is_proven; 2]);
    }
}

/// Returns a weekly plan whose nodes a tool of the user labels and reboots. `a` has its request.
fn with_own_tool() -> World {
    let mut world = weekly(&json!({"nodes": {"when": [{"label": "new-kernel"}]}}));
    world.remove_component("a");
    world.add_label("a", "new-kernel", "true");
    world.run(None);
    world
}

/// apt hangs on `a`, and the plan is paused beyond its deadline.
fn paused_during_a_lock(has_component: bool) -> World {
    let mut world = if has_component { weekly(&json!({})) } else { with_own_tool() };
    world.require_reboot("b");
    world.add_label("b", "new-kernel", "true");
    if has_component {
        world.change("a", |node| _ = node.annotations.insert(names::REBOOT_AGENT.into(), "agent-a".into()));
    }
    lock(&mut world);
    world.change_spec(|spec| spec.suspend = true);
    world.change("a", |node| _ = node.annotations.remove(names::REBOOT_DELAYED));
    world.after(1200);
    world
}

#[test]
fn a_pause_frees_the_node_if_the_component_proves_that_no_reboot_has_begun() {
    let mut world = paused_during_a_lock(true);
    assert!(!world.cordoned("a") && !world.claimed("a"));
    world.change_spec(|spec| spec.suspend = false);
    lock(&mut world);
    world.after(1200);
    assert!(!world.cordoned("a") && world.announced("b"), "{}", world.awaited_by("p"));
}

#[test]
fn a_node_that_an_earlier_release_has_left_unfinished_is_freed_by_the_same_proof() {
    let mut world = paused_during_a_lock(false);
    assert!(world.cordoned("a"), "a tool of the user proves nothing");
    world.change("a", |node| _ = node.annotations.insert(names::REBOOT_AGENT.into(), "agent-a".into()));
    assert!(
        !world.cordoned("a") && world.marks("a").keys().eq([&names::REBOOT_AGENT.into()]),
        "{:?}",
        world.marks("a")
    );
    world.change_spec(|spec| spec.suspend = false);
    assert!(world.announced("a"), "it still needs its reboot");
}

#[test]
fn a_reboot_that_the_component_has_begun_keeps_the_cordon_through_a_pause() {
    let mut world = weekly(&json!({}));
    let begun = format!("{}/boot", world.marks("a")[names::CLAIM]);
    world.change("a", |node| {
        node.annotations.insert(names::REBOOT_AGENT.into(), "agent-a".into());
        node.annotations.insert(names::REBOOTING.into(), begun.into());
    });
    world.change_spec(|spec| spec.suspend = true);
    world.after(1200);
    world.after(7200);
    assert!(world.cordoned("a"));
}

#[test]
fn a_wait_that_will_fail_the_next_node_is_an_error_at_once() {
    let mut world = paused_during_a_lock(false);
    world.change_spec(|spec| spec.suspend = false);
    lock(&mut world);
    world.after(1200);
    assert!(world.errors().contains("kubectl uncordon a"), "{}", world.errors());
}
