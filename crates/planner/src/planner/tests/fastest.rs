//! `pace.order: Fastest`.

use drainplan_model::cluster::ContainerTrouble;

use super::*;

/// Returns the nodes that the plan `p` has in progress.
pub fn ready_message(world: &World) -> &str {
    &world.status("p").conditions.iter().find(|condition| condition.type_ == "Ready").unwrap().message
}

/// A service: its name, the nodes of its pods, their seconds until Ready, and its `maxUnavailable`.
type Service<'a> = (&'a str, &'a [&'a str], u16, Option<i32>);

fn fleet(nodes: &[&str], services: &[Service<'_>], at_once: usize) -> World {
    let mut world = nodes.iter().fold(World::new().node("spare"), |world, name| world.node(name));
    for (name, on, startup, budget) in services {
        world = world.service(name, on, budget.map(|pods| ("maxUnavailable", pods)));
        for pod in world.cluster.pods_of(name).cloned().collect::<Vec<_>>() {
            world.cluster.apply_pod(Pod { startup_seconds: Some(*startup), ..Pod::clone(&pod) });
        }
    }
    let pace = json!({"order": "Fastest", "maxConcurrentNodes": at_once, "awaitReplacements": true});
    world.plan("p", &over(nodes, &json!({"pace": pace, "timeouts": {"node": "15m"}})))
}

/// Decides until a pod is evicted. It ends, and its replacement starts on the spare node.
fn move_a_pod(world: &mut World, owner: &str, replacement: &str) {
    let before = world.evicted.len();
    for _ in 0..10 {
        if world.evicted.len() == before {
            world.step();
        }
    }
    assert_eq!(world.evicted.len(), before + 1);
    world.replace_going(None);
    let new = pod(replacement, owner, Some("spare"));
    world.cluster.apply_pod(Pod { ready: false, created: Some(world.now), ..new });
    world.report_budgets();
    world.wait(1);
}

fn edit_pod(world: &mut World, name: &str, edit: impl FnOnce(&mut Pod)) {
    let mut pod = Pod::clone(world.cluster.pods().find(|pod| &*pod.name == name).unwrap());
    edit(&mut pod);
    world.cluster.apply_pod(pod);
    world.report_budgets();
}

fn crash(pod: &mut Pod) {
    pod.trouble = Some(Box::new(ContainerTrouble { restarts: 1, ..ContainerTrouble::default() }));
}

#[test]
fn drains_nodes_together_that_share_no_budget_and_begins_with_the_longest_way() {
    let services = [("web", &["a", "b"][..], 10, Some(1)), ("db", &["c", "d", "e"], 200, Some(1))];
    let mut world = fleet(&["a", "b", "c", "d", "e"], &services, 1);
    world.step();
    assert_eq!(world.in_progress(), ["c"]);
    let mut world = fleet(&["a", "b", "c", "d", "e"], &services, 2);
    world.step();
    assert_eq!(world.in_progress(), ["a", "c"]);
}

#[test]
fn starts_no_node_that_would_spend_its_time_behind_others() {
    let nodes = ["a", "b", "c", "d", "e"];
    let mut world = fleet(&nodes, &[("db", &nodes, 300, Some(1))], 5);
    world.step();
    assert_eq!(world.in_progress(), ["a", "b"]);
    assert!(ready_message(&world).contains("will need PDB shop/db"), "{}", ready_message(&world));
}

/// `web` has pods on a, b and c, and `other` on d. The replacement for a is starting.
fn after_the_first_node() -> World {
    let services = [("web", &["a", "b", "c"][..], 60, None), ("other", &["d"], 5, None)];
    let mut world = fleet(&["a", "b", "c", "d"], &services, 1);
    move_a_pod(&mut world, "web", "first");
    world
}

#[test]
fn a_starting_replacement_holds_back_only_the_nodes_of_its_owner() {
    let mut world = after_the_first_node();
    world.run(Some("spare"));
    assert_eq!(world.evicted, ["web-0", "other-0"]);
    assert!(world.in_progress().is_empty() && world.status("p").idle_since.is_none());
    assert!(
        ready_message(&world).contains("why no other node starts: pods that this plan moved"),
        "{}",
        ready_message(&world)
    );
}

#[test]
fn a_replacement_in_trouble_holds_back_all_nodes() {
    let troubles: [fn(&mut World); 4] = [
        |world| edit_pod(world, "first", crash),
        |world| edit_pod(world, "first", |pod| pod.node = None),
        |world| world.cluster.delete_pod(&pod("first", "web", None).key()),
        |world| world.wait(2 * 60 + 30),
    ];
    for (number, trouble) in troubles.into_iter().enumerate() {
        let mut world = after_the_first_node();
        trouble(&mut world);
        world.run(Some("spare"));
        assert_eq!(world.evicted, ["web-0"], "trouble {number}");
        assert!(!world.cordoned("d"), "trouble {number}");
        assert!(ready_message(&world).contains("overdue or in trouble"), "{}", ready_message(&world));
    }
}

#[test]
fn after_a_good_replacement_the_next_node_starts_early_and_keeps_that_pod() {
    let mut world = after_the_first_node();
    world.run(Some("spare"));
    edit_pod(&mut world, "first", |pod| pod.ready = true);
    move_a_pod(&mut world, "web", "second");
    world.cluster.apply_workload(workload("late", 1));
    world.cluster.apply_pod(pod("late-0", "late", Some("c")));
    world.run(Some("spare"));
    assert_eq!(world.in_progress(), ["c"]);
    assert_eq!(world.evicted, ["web-0", "other-0", "web-1", "late-0"]);
    assert_eq!(world.node_status("p", "c").waiting[0].reason, "AwaitingReplacement");

    edit_pod(&mut world, "second", crash);
    world.run(Some("spare"));
    assert_eq!(world.evicted.len(), 4, "no second replica is lost");
    edit_pod(&mut world, "second", |pod| pod.ready = true);
    world.run(Some("spare"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn another_domain_does_not_pass_nodes_that_wait_for_a_replacement() {
    let services = [("web", &["a", "b"][..], 60, None), ("other", &["c"], 5, None)];
    let mut world = fleet(&["a", "b", "c"], &services, 1);
    world.set_node("c", |node| node.labels = Labels::new([("pool".into(), "other".into())]));
    world.edit_plan("p", |plan| plan.spec.pace.as_mut().unwrap().topology_key = Some("pool".to_owned()));
    move_a_pod(&mut world, "web", "first");
    world.run(Some("spare"));
    assert_eq!(world.evicted, ["web-0"]);
    edit_pod(&mut world, "first", |pod| pod.ready = true);
    world.run(Some("spare"));
    assert_eq!(world.evicted, ["web-0", "web-1", "other-0"]);
}
