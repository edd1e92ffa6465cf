//! The state of a maintenance after sequences from ordinary operations, as `docs/reference/drainplan.md#the-states-of-a-maintenance` draws it.

use drainplan_model::api::{JobStep, MaintenanceState};
use drainplan_model::cluster::Resources;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::bad_updates::weekly_spec;
use super::machines::*;
use super::*;

/// Returns the stored state of the maintenance of `a`.
fn state(world: &World) -> MaintenanceState {
    let listed = world.plans.readable.iter().flat_map(|plan| &plan.status).flat_map(|status| &status.nodes);
    let in_status = listed.filter(|node| node.name == "a").find_map(|node| node.maintenance.as_ref()?.state);
    in_status.unwrap_or_else(|| serde_json::from_value(world.record_of("a")["state"].take()).unwrap())
}

/// Returns three nodes with the kernel 6.1 and four GPUs on `a`. Only `a` needs a reboot, and is empty.
fn weekly_reboot(changes: &Value) -> World {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &weekly_spec(changes));
    for name in ["a", "b", "c"] {
        world.set_node(name, |node| node.kernel_version = "6.1".into());
    }
    world.set_node("a", |node| node.allocatable = Resources::new([("nvidia.com/gpu".into(), 4000)]));
    world.require_reboot("a");
    assert_eq!(state(&world), MaintenanceState::Requested);
    world
}

/// Lets the controller work until this minute after the start. A deleted plan goes with its finalizer.
fn until(world: &mut World, minute: i64) {
    let end = START + SignedDuration::from_mins(minute);
    while world.now < end {
        let seconds = end.duration_since(world.now).as_secs().min(10);
        world.after(seconds);
        world
            .plans
            .readable
            .retain(|it| it.metadata.deletion_timestamp.is_none() || it.metadata.finalizers.is_some());
    }
}

#[test]
fn a_boot_by_hand_during_a_long_pause_is_watched() {
    let mut world = weekly_reboot(&json!({}));
    world.remove_component("a");
    until(&mut world, 2);
    world.change_spec(|spec| spec.suspend = true);
    until(&mut world, 30);
    world.boot("a", "6.2");
    until(&mut world, 35);
    assert_eq!(state(&world), MaintenanceState::Watched);
}

#[test]
fn a_power_cut_before_the_node_is_back_leaves_the_request_open() {
    let mut world = weekly_reboot(&json!({}));
    until(&mut world, 3);
    world.boot("a", "6.2");
    world.crash("agent-a");
    until(&mut world, 6);
    world.change("a", |node| node.ready = "Unknown".into());
    until(&mut world, 12);
    assert_eq!(state(&world), MaintenanceState::Requested);
}

#[test]
fn a_healthy_node_does_not_recover_from_a_failed_job() {
    let mut world = weekly_reboot(&json!({"jobs": {"maintenance": "update"}}));
    until(&mut world, 4);
    world.ends(JobStep::Maintenance, super::jobs::failed("exit code 100", false));
    until(&mut world, 10);
    world.boot("a", "6.2");
    until(&mut world, 25);
    assert_eq!(state(&world), MaintenanceState::Failed);
}

#[test]
fn a_retry_after_a_rollback_of_the_kernel_does_not_end_the_failure() {
    let mut world = weekly_reboot(&json!({}));
    until(&mut world, 3);
    world.boot("a", "6.2");
    world.crash("agent-a");
    until(&mut world, 30);
    world.boot("a", "6.1");
    until(&mut world, 32);
    world.retry_if_required(&["a"]);
    until(&mut world, 50);
    assert_eq!(state(&world), MaintenanceState::RolledBack);
}

#[test]
fn a_job_that_outlasts_the_deadline_has_failed() {
    let spec = json!({"jobs": {"maintenance": "firmware"}, "afterDrain": {"then": "Uncordon"}});
    let mut world = fleet(&["a", "b"], "Nothing", &spec);
    world.run(None);
    until(&mut world, 13);
    assert_eq!(state(&world), MaintenanceState::Failed);
}

#[test]
fn a_node_that_reboots_despite_an_uncordon_is_unhealthy_after_two_restarts_of_its_pod() {
    let mut world = weekly_reboot(&json!({}));
    until(&mut world, 1);
    world.uncordon_by_hand("a");
    until(&mut world, 3);
    world.boot("a", "6.2");
    for minute in [15, 17] {
        until(&mut world, minute);
        world.crash("agent-a");
        until(&mut world, minute + 1);
        world.restart("agent-a");
    }
    until(&mut world, 24);
    assert_eq!(state(&world), MaintenanceState::Unhealthy);
}

#[test]
fn a_slow_boot_into_the_new_kernel_begins_a_recovery() {
    let mut world = weekly_reboot(&json!({}));
    until(&mut world, 1);
    world.change("a", |node| node.ready = "Unknown".into());
    until(&mut world, 26);
    world.boot("a", "6.2");
    until(&mut world, 32);
    assert_eq!(state(&world), MaintenanceState::Recovering);
}

#[test]
fn a_plan_that_is_stopped_and_deleted_leaves_its_reboot_unfinished() {
    let mut world = weekly_reboot(&json!({"repeat": "Once"}));
    world.remove_component("a");
    until(&mut world, 2);
    world.change_spec(|spec| spec.suspend = true);
    until(&mut world, 5);
    let now = Time(world.now);
    world.edit_plan("p", |plan| plan.metadata.deletion_timestamp = Some(now));
    until(&mut world, 40);
    assert_eq!(state(&world), MaintenanceState::Unfinished);
}

#[test]
fn a_retry_puts_a_node_that_has_its_gpus_again_on_trial() {
    let mut world = weekly_reboot(&json!({"repeat": "Once"}));
    until(&mut world, 3);
    world.report_gpus("a", 0);
    world.boot("a", "6.2");
    until(&mut world, 30);
    world.report_gpus("a", 4);
    until(&mut world, 55);
    world.retry_if_required(&["a"]);
    until(&mut world, 60);
    assert_eq!(state(&world), MaintenanceState::OnTrial);
}

#[test]
fn a_node_that_registers_again_is_not_back_before_its_pod_has_a_new_container() {
    let mut world = fleet(&["a", "b"], "Reboot", &json!({}));
    world.run(None);
    until(&mut world, 1);
    world.cluster.delete_node("a");
    until(&mut world, 4);
    world.join("a");
    world.reboot("a");
    until(&mut world, 7);
    assert_eq!(state(&world), MaintenanceState::Returning);
}
