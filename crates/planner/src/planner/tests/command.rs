//! `kubectl drainplan drain`: a plan that only its process knows, beside the plans of a controller.

use super::*;

/// A command drains node `a`, which has one pod that its budget does not allow to leave.
fn draining(changes: &Value) -> World {
    let mut world = World::new().node("a").node("b").service("web", &["a"], Some(("maxUnavailable", 0)));
    world.settings.is_command = true;
    let mut spec = over(&["a"], changes);
    spec["pods"] = json!({"whenBlocked": "EvictOthers"});
    spec["timeouts"]["node"] = json!("1h");
    world = world.plan("alice@host", &spec);
    for _ in 0..3 {
        world.step();
    }
    assert!(world.cordoned("a"));
    world
}

fn claim(world: &World) -> String {
    world.marks("a")[names::CLAIM].to_string()
}

#[test]
fn renews_its_claim_every_minute() {
    let mut world = draining(&json!({}));
    assert_eq!(claim(&world), "alice@host/uid-alice@host/1/2027-01-15T08:00:00Z/2027-01-15T08:03:00Z");
    world.wait(59);
    world.step();
    assert!(claim(&world).ends_with("/2027-01-15T08:03:00Z"));
    assert_eq!(world.decide().wake_at.unwrap(), START + SignedDuration::from_secs(60));
    world.wait(1);
    world.step();
    assert!(claim(&world).ends_with("/2027-01-15T08:04:00Z"));
    assert!(world.cordoned("a") && !world.marks("a").contains_key(names::WAS_CORDONED));
}

#[test]
fn leaves_only_a_cordon() {
    let mut world = draining(&json!({"afterDrain": {"then": "KeepCordoned"}}));
    world.cluster.apply_budget(pdb("web", "maxUnavailable", 1));
    world.report_budgets();
    world.run(Some("b"));
    assert_eq!(world.phase("alice@host"), PlanPhase::Completed);
    assert!(world.cordoned("a") && world.marks("a").is_empty());
}

#[test]
fn does_not_touch_what_belongs_to_plans() {
    let mut world = draining(&json!({}));
    world.set_node("b", |node| {
        node.unschedulable = true;
        node.annotations.insert(names::CLAIM.into(), "kernel/uid-kernel/1/2027-01-15T07:00:00Z".into());
        node.taints
            .push(drainplan_model::cluster::Taint { key: names::PENDING_TAINT.into(), ..Default::default() });
    });
    world.edit_plan("alice@host", |plan| plan.spec.nodes.names.push("b".to_owned()));
    world.wait(600);
    world.step();
    assert!(world.changes.iter().all(|(node, _)| node == "a"), "{:?}", world.changes);
    let held = world.node_status("alice@host", "b").message.clone();
    assert_eq!(held.as_deref(), Some("reserved by plan kernel"));
}

#[test]
fn a_controller_waits_for_a_command_until_its_claim_has_ended() {
    let mut world = draining(&json!({}));
    // Its process was killed, and a controller has a plan for the same node.
    world.plans.readable.clear();
    world.settings.is_command = false;
    world = world.plan("kernel", &over(&["a"], &json!({"timeouts": {"node": "1h"}})));
    world.step();
    let held = world.node_status("kernel", "a").message.clone();
    assert_eq!(held.as_deref(), Some("reserved by `kubectl drainplan drain` of alice@host"));
    world.wait(30);
    assert_eq!(world.decide().wake_at, Some(START + SignedDuration::from_secs(180)));
    assert!(world.cordoned("a"));
    world.wait(150);
    world.step();
    assert!(world.cordoned("a") && world.marks("a").is_empty());
}

#[test]
fn continues_the_drain_of_a_killed_command() {
    let next = |world: &mut World| {
        world.edit_plan("alice@host", |plan| {
            plan.metadata.uid = Some("uid-next".to_owned());
            plan.metadata.finalizers = None;
            plan.status = None;
        });
        for _ in 0..4 {
            world.step();
        }
    };
    // Its process is gone.
    let mut world = draining(&json!({}));
    world.settings.ended_commands.insert("uid-alice@host".to_owned());
    next(&mut world);
    assert!(claim(&world).starts_with("alice@host/uid-next/"));
    assert!(!world.marks("a").contains_key(names::WAS_CORDONED), "the cordon is still that of the command");
    assert!(world.changes.iter().all(|(_, change)| matches!(change, NodeChange::Claim { .. })));

    // Nobody knows whether it still runs until its claim has ended.
    let mut world = draining(&json!({}));
    next(&mut world);
    assert!(claim(&world).starts_with("alice@host/uid-alice@host/"));
    world.wait(180);
    for _ in 0..4 {
        world.step();
    }
    assert!(claim(&world).starts_with("alice@host/uid-next/") && world.cordoned("a"));
    assert!(world.changes.iter().all(|(_, change)| matches!(change, NodeChange::Claim { .. })));
}

#[test]
fn leaves_the_nodes_of_a_killed_command_alone() {
    let mut world = draining(&json!({}));
    world.set_node("b", |node| {
        node.unschedulable = true;
        node.annotations.insert(
            names::CLAIM.into(),
            "bob@host/uid-bob/1/2026-01-15T07:00:00Z/2026-01-15T07:03:00Z".into(),
        );
    });
    world.step();
    assert!(world.cordoned("b") && world.marks("b").contains_key(names::CLAIM));
}

#[test]
fn drains_the_only_control_plane_node() {
    let mut world = World::new();
    world.set_node("a", |node| {
        node.labels = Labels::new([("node-role.kubernetes.io/control-plane".into(), "".into())]);
    });
    world = world.service("web", &["a"], None).plan("p", &over(&["a"], &json!({})));
    world.step();
    assert!(!world.cordoned("a"), "a plan does not");
    world.settings.is_command = true;
    world.run(Some("b"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn outages_extend_the_timeout_by_at_most_its_length() {
    for (is_command, outages, minutes, deadline) in
        [(true, 1, 20, 80), (true, 1, 90, 120), (true, 30, 3, 120), (false, 1, 90, 150), (false, 30, 3, 150)]
    {
        let mut world = World::new().node("a").node("b").service("web", &["a"], None);
        world.settings.is_command = is_command;
        world = world.plan("p", &over(&["a"], &json!({"timeouts": {"node": "1h"}})));
        for _ in 0..4 {
            world.step();
        }
        for _ in 0..outages {
            world.wait(minutes * 60 + 1);
            world.memory.watch_gaps.record(world.now - SignedDuration::from_mins(minutes), world.now);
        }
        let deadline = START + SignedDuration::from_mins(deadline);
        world.wait(deadline.duration_since(world.now).as_secs() - 1);
        world.catch_up();
        world.step();
        assert_eq!(world.node_status("p", "a").deadline.as_ref().map(|at| at.0), Some(deadline));
        assert_eq!(world.node_status("p", "a").phase, NodePhase::Draining);
        world.wait(1);
        world.step();
        assert_eq!(world.node_status("p", "a").phase, NodePhase::Failed);
    }
}

#[test]
fn fails_within_seconds_if_its_cordon_is_denied_and_waits_in_an_outage() {
    for (is_denied, state) in [(true, "Failed CordonRefused"), (false, "Draining CordonRefused")] {
        let mut world = World::new().node("a").plan("p", &over(&["a"], &json!({"timeouts": {"node": "1h"}})));
        world.settings.is_command = true;
        world.memory.denied_cordons.extend(is_denied.then(|| ("a".into(), START)));
        for _ in 0..4 {
            world.memory.refused_cordons.insert("a".into(), (world.now, "not now".to_owned()));
            if let Some(status) = world.decide().plans.into_iter().find_map(|plan| plan.status) {
                world.edit_plan("p", |plan| plan.status = Some(status));
            }
            world.wait(1);
        }
        assert_eq!(world.state("a"), state);
    }
}
