//! The last Ready pod of a workload stays while a replacement has failed, or is slow.

use drainplan_model::api::Outlook;
use drainplan_model::cluster::{ContainerTrouble, Placement, Resources, Running};

use super::rehearsal::weekly;
use super::*;

/// Both pods of `web` ran on `a`. The first one is evicted, and has no replacement yet.
fn half_drained() -> World {
    half_drained_with(&json!({"unbudgeted": "OneAtATime"}))
}

fn half_drained_with(pods: &Value) -> World {
    let spec = over(&["a"], &json!({"pods": pods, "timeouts": {"node": "30m"}}));
    let mut world = World::new().node("a").node("b").service("web", &["a", "a"], None).plan("p", &spec);
    world.run(None);
    assert_eq!(world.evicted, ["web-0"]);
    world
}

fn replacement(world: &World, waiting: Option<&str>) -> Pod {
    let trouble = ContainerTrouble { waiting: waiting.map(Into::into), ..ContainerTrouble::default() };
    let new = pod("web-new", "web", Some("b"));
    Pod { ready: false, created: Some(world.now), trouble: Some(Box::new(trouble)), ..new }
}

#[test]
fn a_failed_replacement_keeps_it_until_the_deadline_of_the_node() {
    let refuse = |world: &mut World| {
        let replica_failure = Some("violates PodSecurity".into());
        world.cluster.apply_workload(Workload { replica_failure, ..workload("web", 2) });
    };
    let crash = |world: &mut World| world.cluster.apply_pod(replacement(world, Some("CrashLoopBackOff")));
    let pull = |world: &mut World| world.cluster.apply_pod(replacement(world, Some("ImagePullBackOff")));
    let failures = [
        (refuse as fn(&mut World), "violates PodSecurity"),
        (crash, "CrashLoopBackOff"),
        (pull, "ImagePullBackOff"),
        (|_| {}, "no replacement is created"),
        (|world| world.cluster.apply_pod(replacement(world, None)), "web-new on b is not Ready"),
    ];
    for (fail, cause) in failures {
        let mut world = half_drained();
        fail(&mut world);
        world.after(1799);
        let waiting = &world.node_status("p", "a").waiting[0];
        assert_eq!((&*waiting.reason, waiting.outlook), ("AwaitingReplacement", Outlook::MayClear));
        assert!(waiting.message.contains(cause), "{}", waiting.message);
        world.after(1);
        assert_eq!((world.state("a"), world.evicted.len()), ("Failed TimedOut".to_owned(), 1), "{cause}");
    }
}

#[test]
fn a_replacement_between_two_crashes_does_not_count_as_ready() {
    let mut world = half_drained();
    let trouble = ContainerTrouble { restarts: 3, previous_run: Some(5), ..ContainerTrouble::default() };
    let running = Running { since: Running::seconds(START), ..Running::default() };
    world.cluster.apply_pod(Pod {
        trouble: Some(Box::new(trouble)),
        running,
        ..pod("web-new", "web", Some("b"))
    });
    world.after(599);
    assert_eq!(world.evicted.len(), 1);
    world.after(1);
    assert_eq!(world.evicted.len(), 2);
}

#[test]
fn it_leaves_when_the_replacement_works_or_needs_its_node() {
    let ready = |_: &World| pod("web-new", "web", Some("b"));
    for new in [ready, pending] {
        let mut world = half_drained();
        world.cluster.apply_pod(new(&world));
        world.after(120);
        assert_eq!(world.evicted, ["web-0", "web-1"]);
    }
}

#[test]
fn only_a_written_wait_lets_it_leave_before_a_slow_replacement() {
    for (pods, evictions) in [(json!({}), 1), (json!({"unbudgetedWait": "2m"}), 2)] {
        let mut world = half_drained_with(&pods);
        world.cluster.apply_pod(replacement(&world, None));
        world.after(300);
        assert_eq!((world.evicted.len(), world.errors()), (evictions, String::new()));
        world.set_pod("web-new", |pod| pod.ready = true);
        world.run(None);
        assert_eq!(world.evicted.len(), 2);
    }
}

fn pending(world: &World) -> Pod {
    let unschedulable = Some("0/2 nodes are available".into());
    Pod { node: None, phase: PodPhase::Pending, unschedulable, ..replacement(world, None) }
}

fn says_no_node_fits(world: &World) -> bool {
    world.node_status("p", "a").waiting.iter().any(|pod| pod.message.contains("fits no node"))
}

#[test]
fn a_replacement_that_fits_no_node_has_failed_unless_an_autoscaler_still_has_time() {
    let by_size = Placement { requests: Resources::new([("cpu".into(), 64_000)]), ..Placement::default() };
    for has_autoscaler in [false, true] {
        let mut world = half_drained();
        if has_autoscaler {
            world.add_label("a", "karpenter.sh/nodepool", "default");
        }
        world.cluster.apply_pod(Pod { placement: Some(Arc::new(by_size.clone())), ..pending(&world) });
        world.after(60);
        assert_eq!(says_no_node_fits(&world), !has_autoscaler);
        world.after(600);
        assert!(says_no_node_fits(&world) && world.evicted.len() == 1);
    }
}

#[test]
fn it_counts_on_no_node_that_stays_cordoned() {
    let keeps = json!({"afterDrain": {"then": "KeepCordoned"}});
    let accepts = json!({"afterDrain": {"then": "KeepCordoned"}, "pace": {"awaitCapacity": false}});
    for (changes, is_by_person, evictions) in [(keeps, false, 1), (json!({}), true, 1), (accepts, false, 2)] {
        let mut spec = over(&["a"], &changes);
        spec["timeouts"]["node"] = json!("30m");
        let mut world = World::new().node("a").node("b").service("web", &["a", "a"], None).plan("p", &spec);
        world.set_node("a", |node| (node.unschedulable, node.cordon.foreign) = (is_by_person, is_by_person));
        world.run(None);
        world.cluster.apply_pod(pending(&world));
        world.after(600);
        assert_eq!(world.evicted.len(), evictions, "{changes}");
    }
}

#[test]
fn a_waiting_plan_says_that_the_node_would_be_blocked() {
    let mut world = weekly(&json!({"pods": {"unbudgeted": "OneAtATime"}})).service("web", &["a", "b"], None);
    world.crash("web-1");
    assert!(world.errors().contains("AwaitingReplacement: "), "{}", world.errors());
    assert!(world.status("p").impact.is_empty(), "the plan would not take it down");
}
