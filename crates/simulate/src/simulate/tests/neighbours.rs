//! The chart's plan beside the imitated Longhorn, and in small clusters.

use drainplan_model::api::{DrainPlanStatus, NodePhase, PlanPhase};
use drainplan_planner::planner::{Settings, chat_notices};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::simulate::{
    DrainPolicy, Longhorn, NodeSetup, OwnerKind, PlanEdit, ScenarioStep, Timing, TraceEvent, WorkloadSetup,
    World,
};

const CLAIM: &str = "data-0-db-0";

fn cluster(nodes: usize, workload: WorkloadSetup) -> World {
    let mut world =
        World::new(Timestamp::constant(1_800_000_000, 0), Timing::default(), Settings::default(), 1);
    for number in 0..nodes {
        world.add_node(&NodeSetup::new(&format!("n{number}"), "workers", 8));
    }
    world.add_workload(workload);
    world.add_process();
    wait(&mut world, 1);
    world
}

/// Returns nodes with Longhorn, and a database that uses the claim [`CLAIM`].
fn with_longhorn(nodes: usize, longhorn: Longhorn) -> World {
    let mut database = WorkloadSetup::deployment("shop", "db", 1);
    database.kind = OwnerKind::StatefulSet { parallel: false };
    database.template.claims = 1;
    let mut world = cluster(nodes, database);
    world.apply(ScenarioStep::StartLonghorn(Box::new(longhorn)));
    wait(&mut world, 1);
    world
}

fn longhorn(policy: DrainPolicy) -> Longhorn {
    Longhorn::new(policy, SignedDuration::from_mins(2))
}

fn wait(world: &mut World, minutes: i64) {
    world.run(world.now() + SignedDuration::from_mins(minutes));
}

/// Applies the chart's plan, with changes, when all nodes need a reboot.
fn patch_day(world: &mut World, changes: &Value) {
    let mut spec: Value =
        serde_saphyr::from_str(include_str!("../../../../../charts/drainplan/reboot-plan.yaml")).unwrap();
    spec["nodes"]["selector"] = json!({"matchLabels": {"pool": "workers"}});
    json_patch::merge(&mut spec, changes);
    for node in nodes(world, false) {
        world.apply(ScenarioStep::RequireReboot(node));
    }

    wait(world, 1);
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "p"}, "spec": spec});
    world.apply(ScenarioStep::CreatePlan(serde_json::from_value(plan).unwrap()));
}

fn nodes(world: &World, rebooted: bool) -> Vec<String> {
    let nodes = world.store().cluster().nodes().filter(|node| (&*node.boot_id != "boot-1") == rebooted);
    nodes.map(|node| node.name.to_string()).collect()
}

fn status(world: &World) -> Option<&DrainPlanStatus> {
    world.store().plan("p")?.status.as_ref()
}

fn run_until(world: &mut World, mut is_reached: impl FnMut(&World) -> bool) {
    let until = world.now() + SignedDuration::from_hours(24);
    while !is_reached(world) {
        assert!(world.step(until), "{:#?}", status(world));
        world.take_trace();
    }
}

fn has_ended(world: &World) -> bool {
    status(world).is_some_and(DrainPlanStatus::run_has_ended)
}

#[test]
fn nine_nodes_of_ten_are_patched_before_the_blocked_one_is_tried_again() {
    let mut world =
        with_longhorn(10, longhorn(DrainPolicy::BlockIfContainsLastReplica).with_volume(CLAIM, &["n0"]));
    patch_day(&mut world, &json!({}));
    run_until(&mut world, |world| {
        status(world).is_some_and(|it| it.nodes.iter().any(|node| node.times_unanswered > 0))
    });
    assert_eq!(nodes(&world, false), ["n0"]);
    run_until(&mut world, has_ended);
    let problem = &status(&world).unwrap().problems()[0];
    let text = problem.to_message().whole();
    assert!(
        problem.is_on("n0") && text.contains("last healthy replica") && text.contains("timeouts.operator"),
        "{text}"
    );
}

#[test]
fn after_two_silent_nodes_the_next_run_begins_with_the_untried_ones() {
    let each_window =
        json!({"repeat": "EachWindow", "windows": [{"schedule": "0 * * * *", "duration": "40m"}]});
    for mut changes in [json!({}), each_window] {
        changes["timeouts"] = json!({"operator": "30s", "node": "5m"});
        let volumes = longhorn(DrainPolicy::BlockIfContainsLastReplica)
            .with_volume(CLAIM, &["n0"])
            .with_volume("old", &["n1"]);
        let mut world = with_longhorn(4, volumes);
        patch_day(&mut world, &changes);
        run_until(&mut world, has_ended);
        assert_eq!(nodes(&world, true), [""; 0]);
        let untried = status(&world).unwrap().problems().iter().find(|it| it.reason == "NotTried").unwrap();
        assert!(
            untried.nodes == ["n2", "n3"] && untried.message.to_string().contains("n0 and n1"),
            "{untried:?}"
        );
        run_until(&mut world, |world| world.store().cluster().node("n0").unwrap().unschedulable);
        assert_eq!(nodes(&world, true), ["n2", "n3"]);
    }
}

#[test]
fn a_change_of_the_spec_ends_the_pause_after_a_run_that_was_cut_short() {
    let volumes = longhorn(DrainPolicy::BlockIfContainsLastReplica)
        .with_volume(CLAIM, &["n0"])
        .with_volume("old", &["n1"]);
    let mut world = with_longhorn(3, volumes);
    patch_day(&mut world, &json!({"timeouts": {"node": "30s"}}));
    run_until(&mut world, has_ended);
    wait(&mut world, 3);
    assert_eq!(nodes(&world, true), [""; 0]);
    world.apply(ScenarioStep::EditPlan("p".into(), PlanEdit::NodeTimeout(60)));
    wait(&mut world, 3);
    assert_eq!(nodes(&world, true), ["n2"]);
}

#[test]
fn the_drain_policy_decides_about_the_node_with_the_last_replica() {
    for (policy, claim, is_done) in [
        (DrainPolicy::BlockIfContainsLastReplica, "detached", false),
        (DrainPolicy::AllowIfReplicaIsStopped, CLAIM, true),
        (DrainPolicy::AllowIfReplicaIsStopped, "detached", true),
        (DrainPolicy::AlwaysAllow, CLAIM, true),
        (DrainPolicy::BlockForEviction, CLAIM, true),
        (DrainPolicy::BlockForEvictionIfContainsLastReplica, CLAIM, true),
    ] {
        let mut world = with_longhorn(2, longhorn(policy).with_volume(claim, &["n0"]));
        patch_day(&mut world, &json!({"timeouts": {"operator": "90s", "idle": "5m"}}));
        run_until(&mut world, has_ended);
        let done = status(&world).unwrap().nodes.iter().filter(|node| node.phase == NodePhase::Done);
        assert_eq!(done.count(), 1 + usize::from(is_done), "{policy:?} {claim}");
    }
}

#[test]
fn the_plan_of_the_chart_keeps_one_of_two_replicas_ready() {
    for (changes, fewest) in [(json!({}), 1), (json!({"pods": {"unbudgeted": "AllAtOnce"}}), 0)] {
        let mut world = cluster(2, WorkloadSetup::deployment("shop", "web", 2));
        patch_day(&mut world, &changes);
        let mut seen = 2;
        run_until(&mut world, |world| {
            seen = seen
                .min(world.pods_of("shop/web").iter().filter(|pod| pod.ready && !pod.terminating()).count());
            has_ended(world)
        });
        assert_eq!((seen, nodes(&world, true).len()), (fewest, 2));
    }
}

/// Returns how many chat messages are sent in the next minutes.
fn messages_during(world: &mut World, minutes: i64) -> usize {
    let until = world.now() + SignedDuration::from_mins(minutes);
    let mut old = world.store().plan("p").unwrap().clone();
    let mut count = 0;
    while world.step(until) {
        for event in world.take_trace() {
            if let TraceEvent::StatusWritten { plan, .. } = event {
                let new = plan.status.as_ref().unwrap();
                count += chat_notices(&old, new).len();
                old = plan;
            }
        }
    }
    count
}

#[test]
fn a_workload_that_is_not_back_is_a_warning_until_it_recovers() {
    for repeat in ["WhenNeeded", "Once"] {
        let mut world = cluster(
            2,
            WorkloadSetup { placed: vec!["n1".into()], ..WorkloadSetup::deployment("shop", "cart", 1) },
        );
        world.apply(ScenarioStep::BreakNewPods("shop/cart".into()));
        patch_day(&mut world, &json!({"repeat": repeat}));
        run_until(&mut world, has_ended);
        let is_told = |world: &World| {
            let status = status(world).unwrap();
            assert_ne!(status.phase, Some(PlanPhase::Failed));
            let problem = status.problems().iter().find(|it| it.reason == "WorkloadNotBack");
            assert_eq!(problem.is_some(), status.warnings.iter().any(|it| it.reason == "WorkloadNotBack"));
            problem.is_some_and(|it| it.objects == ["Deployment shop/cart"])
        };
        wait(&mut world, 9);
        assert!(!is_told(&world));
        assert_eq!(messages_during(&mut world, 60), 1, "{repeat}");
        assert!(is_told(&world));
        for replicas in [0, 1] {
            world.apply(ScenarioStep::Scale("shop/cart".into(), replicas));
            wait(&mut world, 15);
            assert!(!is_told(&world), "{repeat}: a later fault is not the plan's");
        }
    }
}
