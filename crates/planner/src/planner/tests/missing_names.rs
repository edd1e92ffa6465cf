//! Names of nodes that do not exist: mistakes, and nodes that have gone.

use super::*;

fn stalled(world: &World) -> Option<(String, String)> {
    let conditions = &world.status("p").conditions;
    let stalled = conditions.iter().find(|condition| condition.type_ == "Stalled")?;
    Some((stalled.reason.clone(), stalled.message.clone()))
}

fn write_names(world: &mut World, names: &[&str]) {
    world.edit_plan("p", |plan| {
        plan.spec.nodes.names = names.iter().map(ToString::to_string).collect();
        plan.metadata.generation = plan.metadata.generation.map(|generation| generation + 1);
    });
}

/// Open from 08:05 to 08:15.
fn tonight() -> Value {
    json!({"windows": [{"schedule": "5 8 * * *", "duration": "10m"}]})
}

#[test]
fn a_misspelt_name_stops_the_plan_before_it_changes_a_node() {
    let mut world =
        World::new().node("ghost").node("worker-1").plan("p", &over(&["worker-1", "gohst"], &json!({})));
    world.run(None);
    assert_eq!((world.phase("p"), world.changes.len()), (PlanPhase::Invalid, 0));
    let (reason, message) = stalled(&world).unwrap();
    let told = "1 name in nodes.names matches no node: gohst (did you mean ghost?). Correct nodes.names, or create the node; \
                the plan waits until then";
    assert_eq!((reason.as_str(), message.as_str()), ("NodesMissing", told));
    assert_eq!(world.status("p").missing_nodes, ["gohst"]);
    world.wait(3600);
    world.run(None);
    assert_eq!((world.phase("p"), world.changes.len()), (PlanPhase::Invalid, 0), "however long it takes");
    write_names(&mut world, &["worker-1", "ghost"]);
    world.run(None);
    assert_eq!((world.phase("p"), stalled(&world)), (PlanPhase::Completed, None));
    assert!(world.status("p").missing_nodes.is_empty());
}

#[test]
fn reports_a_misspelt_name_before_the_window_opens() {
    let mut world = World::new().node("a").plan("p", &over(&["a", "typo"], &tonight()));
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Invalid);
    // The node was only late.
    world = world.node("typo");
    world.run(None);
    assert_eq!((world.phase("p"), stalled(&world)), (PlanPhase::Scheduled, None));
    world.wait(300);
    world.run(None);
    assert_eq!(
        (world.phase("p"), world.status("p").progress.as_deref()),
        (PlanPhase::Completed, Some("2/2"))
    );
}

#[test]
fn skips_a_node_that_was_deleted_before_the_start() {
    let mut world = World::new().node("a").node("b").plan("p", &over(&["a", "b"], &tonight()));
    world.run(None);
    world.cluster.delete_node("b");
    world.run(None);
    assert_eq!((world.phase("p"), stalled(&world)), (PlanPhase::Scheduled, None));
    world.wait(300);
    world.run(None);
    let gone = world.node_status("p", "b");
    assert_eq!((gone.phase, gone.reason.as_deref()), (NodePhase::Skipped, Some("NodeGone")));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn a_deleted_node_stays_skipped_when_the_spec_changes() {
    let maintenance = json!({"afterDrain": {"waitFor": "Deletion"}});
    let mut world = World::new().node("a").node("b").plan("p", &over(&["a", "b"], &maintenance));
    world.run(None);
    world.cluster.delete_node("a");
    write_names(&mut world, &["b", "a"]);
    world.run(None);
    assert_eq!(world.node_status("p", "a").phase, NodePhase::Done);
    world.cluster.delete_node("b");
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn a_misspelt_name_added_later_prevents_completion() {
    let mut world = World::new()
        .node("a")
        .node("b")
        .service("web", &["a"], None)
        .plan("p", &over(&["a", "b"], &json!({})));
    for _ in 0..4 {
        world.step();
    }
    write_names(&mut world, &["a", "b", "typo"]);
    world.run(Some("c"));
    assert_eq!(world.status("p").progress.as_deref(), Some("2/2"), "the others go on");
    assert_eq!((world.phase("p"), stalled(&world).unwrap().0.as_str()), (PlanPhase::Invalid, "NodesMissing"));
    write_names(&mut world, &["a", "b"]);
    world.run(Some("c"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn checks_names_between_runs() {
    let repeated =
        json!({"repeat": "EachWindow", "windows": [{"schedule": "5 8,20 * * *", "duration": "10m"}]});
    let mut world = World::new().node("a").node("b").plan("p", &over(&["a", "b"], &repeated));
    world.wait(300);
    world.run(None);
    assert_eq!((world.phase("p"), world.status("p").run), (PlanPhase::Scheduled, Some(1)));
    write_names(&mut world, &["a", "b", "typo"]);
    world.run(None);
    assert_eq!((world.phase("p"), stalled(&world).unwrap().0.as_str()), (PlanPhase::Invalid, "NodesMissing"));
    world.wait(12 * 3600);
    world.run(None);
    assert_eq!(world.status("p").run, Some(1), "no run begins");
    write_names(&mut world, &["a", "b"]);
    world.run(None);
    assert_eq!((world.phase("p"), world.status("p").run), (PlanPhase::Scheduled, Some(2)));
    // One that has gone since is no mistake.
    world.cluster.delete_node("b");
    world.wait(12 * 3600);
    world.run(None);
    assert_eq!((world.phase("p"), world.status("p").run), (PlanPhase::Scheduled, Some(3)));
    assert_eq!(world.node_status("p", "b").phase, NodePhase::Skipped);
}

#[test]
fn suggests_the_only_similar_name() {
    let meant = |nodes: &[&str], name: &str| {
        let world = nodes.iter().fold(World::new(), |world, node| world.node(node));
        crate::planner::needs::selection::suggestion(&world.cluster, name).map(ToString::to_string)
    };
    let aws = ["ip-10-0-0-1.eu-west-1.compute.internal", "ip-10-0-7-2.eu-west-1.compute.internal"];
    assert_eq!(meant(&aws, "ip-10-0-0-1").as_deref(), Some(aws[0]));
    assert_eq!(meant(&["worker-1", "db-1"], "wroker-1").as_deref(), Some("worker-1"));
    assert_eq!(meant(&["worker-1", "worker-2"], "worker-3"), None);
    assert_eq!(meant(&["worker-1"], "spare"), None);
}
