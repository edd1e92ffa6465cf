//! A plan with defaults loses no data and no work, and leaves no pod without a node. The fuzzer's `losses/` has whole runs.

use drainplan_model::cluster::{Job, NODE_POOL, NodeTerm, PersistentVolume, Placement, Taint};

use super::capacity::{claim, fleet};
use super::ownership::condition;
use super::running_jobs::{backup, pods_of_chart};
use super::*;

pub fn host_data() -> Arc<[LocalVolume]> {
    [LocalVolume::named("data", LocalKind::HostPath)].into()
}

/// Node `a` has the only pod of `db`. The plan has not begun.
pub fn with_database(changes: &Value) -> World {
    World::new().node("a").node("b").service("db", &["a"], None).plan("p", &over(&["a"], changes))
}

pub fn evicted(mut world: World) -> Vec<String> {
    world.run(Some("b"));
    world.evicted
}

fn only(key: &str, value: &str) -> Selector {
    Selector {
        requirements: vec![Requirement {
            key: key.into(),
            operator: Operator::In,
            values: vec![value.into()],
        }],
    }
}

fn selecting(key: &str, value: &str) -> impl Fn(&mut Pod) {
    let placement = Arc::new(Placement { labels: only(key, value), ..Placement::default() });
    move |pod| pod.placement = Some(Arc::clone(&placement))
}

#[test]
fn only_a_rule_that_allows_it_gives_up_host_data() {
    let waits = json!({"rules": [{"action": "AwaitCompletion", "atMost": "1s"}]});
    for (pods, is_evicted) in [
        (json!({}), false),
        (json!({"emptyDir": "Evict"}), false),
        (waits, false),
        (json!({"rules": [{"action": "Evict", "order": 10}]}), false),
        (json!({"rules": [{"allow": ["EmptyDir", "Unmanaged", "Protected"]}]}), false),
        (json!({"rules": [{"allow": ["NodeData"]}]}), true),
    ] {
        let mut world = with_database(&json!({"pods": pods}));
        world.set_pod("db-0", |pod| pod.local_volumes = host_data());
        world.run(Some("b"));
        world.after(5);
        assert_eq!(!world.evicted.is_empty(), is_evicted, "{pods}");
        let errors = world.errors();
        assert_eq!(errors.contains("hostPath volume data (/data)"), !is_evicted, "{pods}: {errors}");
        assert!(!errors.contains("emptyDir"), "{errors}");
    }
}

#[test]
fn host_data_is_safe_on_the_only_node_that_its_pod_can_use() {
    let world = |after_drain: Value, label_of_b: &str| {
        let mut world = with_database(&json!({"afterDrain": after_drain, "pace": {"awaitCapacity": false}}));
        world.add_label("a", "disk", "fast");
        world.add_label("b", "disk", label_of_b);
        world.set_pod("db-0", |pod| pod.local_volumes = host_data());
        world.set_pod("db-0", selecting("disk", "fast"));
        world
    };
    let reboot = json!({"waitFor": "Reboot"});
    assert_eq!(evicted(world(reboot.clone(), "slow")), ["db-0"]);
    assert!(evicted(world(reboot.clone(), "fast")).is_empty());
    assert!(evicted(world(json!({"waitFor": "Deletion"}), "slow")).is_empty());
    assert!(
        evicted(world(json!({"then": "KeepCordoned"}), "slow")).is_empty(),
        "the next node may have the label"
    );

    let mut growing = world(reboot, "slow");
    growing.add_label("a", NODE_POOL, "default");
    assert!(evicted(growing).is_empty(), "a new node would have the label too");
}

#[test]
fn a_local_volume_blocks_only_a_node_that_is_deleted() {
    for (wait_for, is_evicted) in [("Reboot", true), ("Deletion", false)] {
        let mut world =
            with_database(&json!({"afterDrain": {"waitFor": wait_for}, "pace": {"awaitCapacity": false}}));
        let nodes = vec![NodeTerm { names: Some(vec!["a".into()]), ..NodeTerm::default() }];
        let volume = claim(&mut world, "db-0");
        world.cluster.volumes.add(PersistentVolume { nodes, ..volume });
        assert_eq!(!evicted(world).is_empty(), is_evicted, "{wait_for}");
    }
}

#[test]
fn the_logs_and_programs_of_rook_block_no_reboot() {
    let mut world = with_database(&json!({}));
    world.set_pod("db-0", |pod| {
        (pod.labels, pod.local_volumes) = (pod.labels.with("rook_cluster", Some("rook-ceph")), host_data());
    });
    assert_eq!(evicted(world), ["db-0"]);
}

pub fn job(retries_left: Option<u32>) -> Job {
    let (namespace, name, uid) = ("shop".into(), "backup".into(), "backup".into());
    Job {
        namespace,
        name,
        uid,
        finished: false,
        ttl_seconds: None,
        parallelism: 2,
        retries_left,
        retries_per_index: None,
    }
}

/// Returns how many pods of a Job are evicted in 20 minutes.
fn evictions_of(job: Job, pods: &[&str], policy: &Value) -> usize {
    let spec = over(&["a"], &json!({"pods": policy, "timeouts": {"node": "30m"}}));
    let mut world = World::new().node("a").node("b").plan("p", &spec);
    world.cluster.apply_job(job);
    for name in pods {
        world.cluster.apply_pod(Pod {
            name: (*name).into(),
            uid: (*name).into(),
            index_failures: 1,
            ..backup()
        });
    }
    world.run(None);
    let has_warned = world.warned().contains(&"JobFails");
    let fails = world.cluster.pods().any(|pod| world.cluster.job_that_fails_with(pod).is_some());
    world.after(1200);
    assert!(has_warned || !fails || world.evicted.is_empty(), "{policy}");
    assert_eq!(
        world.errors().contains("Job backup has no retry left"),
        world.evicted.is_empty(),
        "{}",
        world.errors()
    );
    world.evicted.len()
}

#[test]
fn a_job_without_a_retry_is_awaited_unless_a_rule_of_the_user_decides() {
    let limited = json!({"rules": [{"action": "AwaitCompletion", "atMost": "10m"}]});
    for (policy, evictions) in [
        (json!({}), 0),
        (pods_of_chart(), 0),
        (json!({"rules": [{"action": "AwaitOperator"}]}), 0),
        (json!({"rules": [{"action": "Evict"}]}), 1),
        (limited, 1),
    ] {
        assert_eq!(evictions_of(job(Some(0)), &["one"], &policy), evictions, "{policy}");
        assert_eq!(evictions_of(job(Some(1)), &["one"], &policy), 1, "{policy}");
    }
}

#[test]
fn a_job_needs_a_retry_for_each_pod_on_the_node_and_for_each_index() {
    let at_once = json!({"unbudgeted": "AllAtOnce"});
    assert_eq!(evictions_of(job(Some(1)), &["one", "two"], &at_once), 0);
    assert_eq!(evictions_of(job(Some(2)), &["one", "two"], &at_once), 2);
    for (limit, evictions) in [(1, 0), (2, 1)] {
        assert_eq!(
            evictions_of(Job { retries_per_index: Some(limit), ..job(None) }, &["one"], &at_once),
            evictions
        );
    }
}

#[test]
fn replicas_without_a_budget_leave_one_at_a_time() {
    for (pods, at_once) in [(json!({}), 1), (json!({"unbudgeted": "AllAtOnce"}), 2)] {
        let spec = over(&["a"], &json!({"pods": pods}));
        let mut world = World::new().node("a").node("b").service("web", &["a", "a"], None).plan("p", &spec);
        world.run(None);
        assert_eq!(world.evicted.len(), at_once, "{pods}");
    }
}

/// Each of three nodes can take the pod of one other.
fn retiring(changes: &Value) -> World {
    let mut spec = json!({"afterDrain": {"then": "KeepCordoned"}, "pace": {"maxConcurrentNodes": 3}});
    json_patch::merge(&mut spec, changes);
    fleet(&[("a", 2, &[1]), ("b", 2, &[1]), ("c", 2, &[1])]).plan("p", &over(&["a", "b", "c"], &spec))
}

fn started(mut world: World) -> usize {
    (0..3).for_each(|_| drop(world.step()));
    world.in_progress().len()
}

#[test]
fn a_node_that_takes_no_pods_again_needs_room_for_its_pods_and_those_on_their_way() {
    assert_eq!(started(retiring(&json!({}))), 1);
    assert_eq!(started(retiring(&json!({"afterDrain": {"then": null, "waitFor": "Deletion"}}))), 1);
    assert_eq!(started(retiring(&json!({"afterDrain": {"then": "Uncordon"}}))), 3);
    assert_eq!(started(retiring(&json!({"pace": {"awaitCapacity": false}}))), 3);
}

#[test]
fn a_preflight_names_the_nodes_that_the_run_would_leave() {
    let mut world = retiring(&json!({"preflightOnly": true}));
    world.run(None);
    let is_named = |node| world.status("p").problems().iter().any(|it| it.is_error() && it.is_on(node));
    assert_eq!(["a", "b", "c"].map(is_named), [false, true, true], "{}", world.errors());
    assert!(world.errors().contains("it would stay cordoned after its drain"), "{}", world.errors());
    let status = serde_json::to_string(world.status("p")).unwrap();
    assert!(status.contains(r#""blockedOn":"2 nodes""#), "{status}");
}

#[test]
fn a_node_waits_until_another_has_joined() {
    let spec = over(&["a"], &json!({"afterDrain": {"then": "KeepCordoned"}}));
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &spec);
    world.after(30);
    assert!(world.errors().starts_with("AwaitingCapacity") && !world.cordoned("a"), "{}", world.errors());
    world.set_node("b", |_| {});
    assert_eq!(evicted(world), ["web-0"]);
}

#[test]
fn the_end_of_a_window_does_not_hide_that_a_node_lacks_room() {
    let windows = json!([{"schedule": "0 8 * * *", "duration": "90m", "timeZone": "UTC"}]);
    let spec =
        json!({"afterDrain": {"then": "KeepCordoned"}, "windows": windows, "timeouts": {"node": "1h"}});
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &over(&["a"], &spec));
    world.after(30);
    world.after(45 * 60);
    assert!(world.errors().starts_with("AwaitingCapacity"), "{}", world.errors());
    world.after(20 * 60);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
}

#[test]
fn the_cordon_of_a_person_outlasts_a_plan_that_uncordons() {
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &over(&["a"], &json!({})));
    world.set_node("a", |node| (node.unschedulable, node.cordon.foreign) = (true, true));
    assert!(evicted(world).is_empty());
}

#[test]
fn a_node_with_a_fault_is_drained_without_room() {
    let nodes = json!({"names": ["a"], "when": [{"condition": "Hung", "for": "0s"}], "maxSignalled": 1});
    let spec = over(&["a"], &json!({"nodes": nodes, "afterDrain": {"then": "KeepCordoned"}}));
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &spec);
    world.set_node("a", condition("Hung", "True"));
    assert_eq!(evicted(world), ["web-0"]);
}

#[test]
fn karpenter_brings_room_only_for_pods_that_its_nodes_would_take() {
    let operator = Pod {
        namespace: "kube-system".into(),
        labels: Labels::new([("app.kubernetes.io/name".into(), "karpenter".into())]),
        ..pod("karpenter", "karpenter", Some("system"))
    };
    for has_node in [false, true] {
        for ((key, value), is_evicted) in
            [(("kubernetes.io/os", "linux"), true), (("eks.amazonaws.com/nodegroup", "apps"), false)]
        {
            let spec = over(&["a"], &json!({"afterDrain": {"then": "KeepCordoned"}}));
            let mut world =
                World::new().node("a").node("system").service("web", &["a"], None).plan("p", &spec);
            world.cluster.apply_pod(operator.clone());
            world.add_label("a", key, value);
            world.set_pod("web-0", selecting(key, value));
            if has_node {
                world.add_label("system", NODE_POOL, "default");
                world.add_label("system", "kubernetes.io/os", "linux");
                world.set_node("system", |node| node.unschedulable = true);
            }
            assert_eq!(!evicted(world).is_empty(), is_evicted, "{key}, {has_node}");
        }
    }
}

/// Node `b` is full, and cluster-autoscaler has shown itself. The plan drains these nodes.
fn beside_autoscaler(nodes: &[&str], changes: &Value) -> World {
    let mut world = fleet(&[("a", 2, &[1]), ("b", 2, &[2])]).plan("p", &over(nodes, changes));
    let key = "DeletionCandidateOfClusterAutoscaler".into();
    let taint = Taint { key, value: "1".into(), effect: "PreferNoSchedule".into() };
    world.set_node("b", |node| node.taints.push(taint));
    world
}

#[test]
fn a_pool_of_gke_or_aks_brings_room_only_if_its_autoscaler_has_shown_itself() {
    for pool in ["cloud.google.com/gke-nodepool", "kubernetes.azure.com/agentpool"] {
        for is_seen in [false, true] {
            let mut world = beside_autoscaler(&["a"], &json!({"afterDrain": {"then": "KeepCordoned"}}));
            world.add_label("b", pool, "apps");
            if !is_seen {
                world.set_node("b", |node| node.taints.clear());
            }
            assert_eq!(started(world), usize::from(is_seen), "{pool}");
        }
    }
}

#[test]
fn an_autoscaler_brings_no_room_like_a_node_that_the_plan_takes_too() {
    assert_eq!(started(beside_autoscaler(&["a", "b"], &json!({"afterDrain": {"then": "KeepCordoned"}}))), 0);
}

#[test]
fn a_node_that_has_counted_on_an_autoscaler_is_given_back_unless_its_pods_get_a_node() {
    for after_drain in [json!({"then": "KeepCordoned"}), json!({"then": null, "waitFor": "Deletion"})] {
        for gets_node in [false, true] {
            let mut world =
                beside_autoscaler(&["a"], &json!({"afterDrain": after_drain, "timeouts": {"node": "5m"}}));
            let old = Pod::clone(world.cluster.pods_on("a").next().unwrap());
            world.run(None);
            let new = Pod { name: "new".into(), uid: "new".into(), node: None, ready: false, ..old };
            world.cluster.apply_pod(new.clone());
            world.after(299);
            assert_eq!(world.state("a"), "Draining AwaitingCapacity");
            assert!(!world.announced("a"));
            if gets_node {
                world.set_node("c", |_| {});
                world.cluster.apply_pod(Pod { node: Some("c".into()), ..new });
                world.run(None);
            }
            world.after(1);
            assert_eq!((world.cordoned("a"), world.state("a") == "Failed TimedOut"), (gets_node, !gets_node));
        }
    }
}

#[test]
fn the_instance_manager_of_longhorn_needs_no_other_node() {
    let spec = over(&["a"], &json!({"afterDrain": {"then": "KeepCordoned"}}));
    let mut world = World::new().node("a").plan("p", &spec);
    let manager = OwnerRef {
        api_version: "longhorn.io/v1beta2".into(),
        kind: "InstanceManager".into(),
        ..owner("manager")
    };
    world.cluster.apply_pod(Pod { owner: Some(Arc::new(manager)), ..pod("manager", "manager", Some("a")) });
    assert_eq!(evicted(world), ["manager"]);
}

#[test]
fn the_restart_of_a_pod_does_not_free_its_only_node() {
    let mut world = with_database(&json!({"afterDrain": {"then": "KeepCordoned"}}));
    world.add_label("a", "disk", "fast");
    world.set_pod("db-0", selecting("disk", "fast"));
    let deletion = drainplan_model::cluster::Deletion { at: START, grace_seconds: 0, cut_short: true };
    world.set_pod("db-0", |pod| pod.deletion = Some(deletion));
    // The first round sees it terminating, and the second one sees no pod.
    for _ in 0..2 {
        (0..5).for_each(|_| drop(world.step()));
        assert!(!world.cordoned("a") && world.errors().starts_with("AwaitingCapacity"), "{}", world.errors());
        world.replace_going(None);
    }
    world.cluster.apply_workload(workload("db", 0));
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn no_remedy_ties_a_pod_to_a_node_that_stays_cordoned() {
    for (then, ties) in [("Uncordon", true), ("KeepCordoned", false)] {
        let mut world = with_database(&json!({"afterDrain": {"then": then}}));
        world.set_pod("db-0", |pod| pod.local_volumes = host_data());
        world.run(None);
        assert_eq!(world.errors().contains("nodeSelector"), ties, "{}", world.errors());
    }
}
