//! What a run will cost.

use drainplan_model::cluster::{Intermediaries, LoadBalancer, RestartPolicy};

use super::rehearsal::weekly;
use super::*;

/// Returns a cluster with one impact of each kind, and two workloads that are safe.
fn shop(changes: &Value) -> World {
    let mut spec = json!({"pods": {"unbudgeted": "OneAtATime"}});
    json_patch::merge(&mut spec, changes);
    let mut world = weekly(&spec)
        .service("cart", &["a"], None)
        .service("web", &["a", "b"], None)
        .service("api", &["c", "c"], Some(("maxUnavailable", 1)))
        .service("build", &["b"], None);
    let runner =
        OwnerRef { api_version: "ci.example.com/v1".into(), kind: "Runner".into(), ..owner("runner") };
    world.set_pod("build-0", |pod| {
        pod.restart_policy = RestartPolicy::Never;
        pod.owner = Some(Arc::new(runner));
    });
    let public = LoadBalancer { namespace: "shop".into(), name: "public".into(), local_targets: None };
    world
        .cluster
        .set_intermediaries(Intermediaries { load_balancers: vec![public], ..Intermediaries::default() });
    world.after(10);
    world
}

fn said(world: &World) -> Vec<&str> {
    world.status("p").impact.iter().map(|impact| impact.message.as_str()).collect()
}

#[test]
fn each_kind_has_one_line_and_is_no_failure() {
    let world = shop(&json!({}));
    let [down, lost, targets] = said(&world)[..] else { panic!("{:#?}", said(&world)) };
    assert!(down.starts_with("1 workload") && down.contains("shop/cart (one replica)"), "{down}");
    assert!(lost.contains("Runner shop/runner") && lost.contains("AwaitCompletion"), "{lost}");
    assert!(targets.contains("shop/public") && targets.contains("leaveLoadBalancers"), "{targets}");
    assert_eq!(world.status("p").conditions, weekly(&json!({})).status("p").conditions);
    assert!(world.warned().is_empty());
}

#[test]
fn rehearsal_preflight_and_commands_agree() {
    let world = shop(&json!({}));
    assert_eq!(said(&shop(&json!({"preflightOnly": true}))), said(&world));
    let spec = &world.plans.readable[0].spec;
    let of_command = impact_of(&world.cluster, spec, ["a", "b", "c"], &world.settings, world.now);
    assert_eq!(of_command, world.status("p").impact);
}

#[test]
fn the_remedies_end_the_impact() {
    let rule = json!({"podSelector": {"matchLabels": {"app": "build"}}, "action": "AwaitCompletion"});
    let mut world = shop(&json!({"afterDrain": {"leaveLoadBalancers": "3m"}, "pods": {"rules": [rule]}}));
    assert_eq!(said(&world).len(), 1);
    world.cluster.apply_pod(pod("cart-1", "cart", Some("b")));
    world.after(10);
    assert_eq!(said(&world), [""; 0]);
}

#[test]
fn a_pod_that_must_not_run_twice_gets_no_advice_to_run_a_second_replica() {
    for recreates in [false, true] {
        let mut world = weekly(&json!({})).deployment_under("cart", &["a"], None);
        world.edit_deployment("cart", |of| of.surge.recreates = recreates);
        world.after(10);
        let [down] = said(&world)[..] else { panic!("{:#?}", said(&world)) };
        assert_eq!(down.contains("second replica"), !recreates, "{down}");
    }
}

#[test]
fn the_chat_hears_of_each_kind_once() {
    let mut world = shop(&json!({}));
    for policy in [RestartPolicy::Always, RestartPolicy::Never] {
        world.set_pod("build-0", |pod| pod.restart_policy = policy);
        world.after(7200);
    }
    let [message] = world.chat.as_slice() else { panic!("{:#?}", world.chat) };
    assert!(
        ["no Ready pod", "will be lost", "LoadBalancer Service"].iter().all(|kind| message.contains(kind))
    );
}

#[test]
fn a_service_goes_to_zero_without_another_node() {
    let mut world = weekly(&all_at_once(&json!({}))).service("web", &["a", "a"], None);
    world.after(10);
    assert!(said(&world)[0].contains("shop/web (all replicas on one node)"));
    for name in ["b", "c"] {
        world.set_node(name, |node| node.unschedulable = true);
    }
    world.after(10);
    assert!(said(&world)[0].contains("shop/web (no room on other nodes)"));

    let retire = json!({"repeat": null, "nodes": {"when": null}, "afterDrain": {"waitFor": null, "then": "KeepCordoned"},
        "pace": {"awaitCapacity": false}});
    let mut world = weekly(&all_at_once(&retire)).service("web", &["a", "b"], None);
    world.after(10);
    assert!(said(&world)[0].contains("shop/web (no room on other nodes)"));
}

#[test]
fn replicas_on_two_nodes_are_named_if_they_can_leave_together() {
    for (changes, is_tied, cause) in [
        (all_at_once(&json!({})), false, Some("replicas can gather on one node")),
        (json!({}), false, None),
        (json!({"nodes": {"when": [{"condition": "Hung"}]}}), false, None),
        (all_at_once(&json!({})), true, None),
        (json!({"pace": {"maxConcurrentNodes": 2}}), true, Some("its nodes can be drained together")),
        (
            all_at_once(&json!({"pace": {"awaitReplacements": false}})),
            true,
            Some("replacements are not awaited"),
        ),
    ] {
        let mut world = weekly(&changes).service("web", &["a", "b"], None);
        if is_tied {
            world.tie("web-0");
            world.tie("web-1");
        }
        world.after(10);
        let objects: Vec<_> = world
            .status("p")
            .problems()
            .iter()
            .filter(|it| it.reason == "WorkloadDown")
            .flat_map(|it| it.objects.clone())
            .collect();
        assert_eq!(
            objects,
            Vec::from_iter(cause.map(|cause| format!("ReplicaSet shop/web ({cause})"))),
            "{changes}"
        );
    }
}

#[test]
fn a_known_system_needs_its_check_and_members_that_stay_apart() {
    let kinds = |checks: Value, is_tied| {
        let mut world =
            weekly(&json!({"checks": checks})).service("kafka", &["a", "b"], Some(("maxUnavailable", 1)));
        for name in ["kafka-0", "kafka-1"] {
            world.set_pod(name, |pod| {
                pod.labels = pod.labels.with("strimzi.io/component-type", Some("kafka"));
            });
            if is_tied {
                world.tie(name);
            }
        }
        let impact =
            impact_of(&world.cluster, &world.plans.readable[0].spec, ["a", "b"], &world.settings, world.now);
        impact.into_iter().map(|it| it.reason).collect::<Vec<_>>()
    };
    let own = json!([{"name": "own", "query": "kafka_server_replicamanager_underreplicatedpartitions > 0"}]);
    assert_eq!(kinds(json!([{"name": "other", "query": "up == 0"}]), true), ["CheckMissing"]);
    assert_eq!(kinds(own.clone(), false), ["MembersShareNode"]);
    assert_eq!(kinds(own, true), [""; 0]);
}

#[test]
fn a_replacement_would_preempt_a_member_of_a_database() {
    use drainplan_model::cluster::{Placement, Resources};
    let cpus = |amount: i64| Resources::new([("cpu".into(), amount * 1000), ("pods".into(), 1000)]);
    for (free, is_named) in [(0, true), (2, false)] {
        let mut world = weekly(&json!({})).service("db", &["b", "c"], Some(("maxUnavailable", 1))).service(
            "ingress",
            &["a"],
            None,
        );
        for name in ["a", "b", "c"] {
            let room = [("cpu".into(), (2 + free) * 1000), ("pods".into(), 110_000)];
            world.set_node(name, |node| node.allocatable = Resources::new(room));
        }
        for (name, priority) in [("db-0", 0), ("db-1", 0), ("ingress-0", 1000)] {
            let placement = Placement { requests: cpus(2), priority, ..Placement::default() };
            world.set_pod(name, |pod| pod.placement = Some(Arc::new(placement)));
        }
        world.after(10);
        let preempted = world.status("p").impact.iter().find(|it| it.reason == "PodsPreempted");
        assert_eq!(
            preempted.is_some_and(|it| it.message.contains("shop/db")),
            is_named,
            "{:?}",
            said(&world)
        );
    }
}

#[test]
fn a_stateful_set_creates_no_pod_behind_one_that_crashes() {
    for (parallel, crashing, is_named) in
        [(false, "db-0", true), (false, "db-2", false), (true, "db-0", false)]
    {
        let mut world = weekly(&json!({})).service("db", &["a", "b", "b"], None);
        let ordinals = Ordinals { parallel, ..Ordinals::default() };
        world.cluster.apply_workload(Workload {
            kind: WorkloadKind::StatefulSet,
            ordinals,
            ..workload("db", 3)
        });
        for name in ["db-0", "db-1", "db-2"] {
            let owner = OwnerRef { kind: "StatefulSet".into(), ..owner("db") };
            world.set_pod(name, |pod| pod.owner = Some(Arc::new(owner)));
        }
        world.crash(crashing);
        let named = world.status("p").impact.iter().any(|it| it.reason == "PodsNotRecreated");
        assert_eq!(named, is_named, "{:?}", said(&world));
    }
}

#[test]
fn data_in_a_host_path_are_named_unless_the_pod_returns_to_them() {
    let inline = |world: &mut World| {
        world.set_pod("db-0", |pod| {
            pod.local_volumes = [LocalVolume::named("data", LocalKind::HostPath)].into();
        });
    };
    let claimed = |world: &mut World| {
        let volume = super::capacity::claim(world, "db-0");
        world
            .cluster
            .volumes
            .add(drainplan_model::cluster::PersistentVolume { is_host_path: true, ..volume });
    };
    for add_data in [inline as fn(&mut World), claimed] {
        let mut world =
            weekly(&json!({"pods": {"rules": [{"allow": ["NodeData"]}]}})).service("db", &["a"], None);
        add_data(&mut world);
        world.after(10);
        assert!(
            said(&world)[0].contains("hostPath") && said(&world)[0].contains("shop/db"),
            "{:?}",
            said(&world)
        );
        world.tie("db-0");
        world.after(10);
        assert!(said(&world).iter().all(|it| !it.contains("hostPath")), "{:?}", said(&world));
    }
}

#[test]
fn only_replicas_that_the_run_has_evicted_are_said_to_share_a_node() {
    let spec = over(&["a", "b"], &json!({"pace": {"awaitReplacements": true, "soak": "1m"}}));
    let mut world =
        World::new().node("a").node("b").node("c").service("web", &["a", "c"], None).plan("p", &spec);
    world.run(None);
    world = world.service("new", &["c", "c"], None);
    world.cluster.apply_pod(pod("web-2", "web", Some("c")));
    for name in ["new-0", "new-1", "web-2"] {
        world.set_pod(name, |pod| pod.created = Some(START));
    }
    let shared = |world: &World| {
        let problems = world.status("p").problems().iter().filter(|it| it.reason == "ReplicasShareNode");
        problems.flat_map(|it| it.objects.clone()).collect::<Vec<_>>()
    };
    world.after(1);
    assert!(shared(&world).is_empty(), "a later drain may spread them again");
    world.after(60);
    assert_eq!(
        (world.phase("p"), shared(&world)),
        (PlanPhase::Completed, vec!["ReplicaSet shop/web".to_owned()])
    );
}

#[test]
fn the_chat_hears_of_empty_dirs_only_if_the_plan_deletes_them() {
    for (consent, is_told) in [("Refuse", false), ("IfMarkedSafe", true), ("Evict", true)] {
        let mut world = weekly(&json!({"pods": {"emptyDir": consent}})).service("web", &["a", "b"], None);
        world.set_pod("web-0", |pod| {
            pod.local_volumes = [LocalVolume::named("tmp", LocalKind::SafeEmptyDir)].into();
        });
        world.after(7200);
        let has_heard = world.chat.iter().any(|message| message.contains("will be deleted"));
        assert_eq!(has_heard, is_told, "{consent}: {:#?}", world.chat);
    }
}

fn impact_of<'n>(
    cluster: &Cluster,
    spec: &drainplan_model::api::DrainPlanSpec,
    nodes: impl IntoIterator<Item = &'n str>,
    settings: &Settings,
    now: Timestamp,
) -> Vec<drainplan_model::api::PlanWarning> {
    drainplan_model::api::Problem::to_impact(&crate::planner::impact_as_problems(
        cluster, spec, nodes, settings, now,
    ))
}
