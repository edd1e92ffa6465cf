//! Moves that must not begin, or must not last, because they would harm somebody.

use drainplan_model::cluster::{
    Cloud, Namespace, PersistentVolume, Placement, PodKey, Protection, REMOVAL_TAINTS, Resources, Spread,
};

use super::helpers::{blocked, crash, moving, nodes, taint};
use super::surge::{Change, NOTHING};
use super::*;
use crate::planner::{HelperMode, MoveEnd, Namespaces};

pub(super) fn protect(pod: &mut Pod) {
    let (annotation, value) = (names::DO_NOT_DISRUPT.into(), "true".into());
    pod.protection =
        Some(Box::new(Protection { annotation, value, lasts: None, for_karpenter: None, since: None }));
}

fn obstacle(world: &World) -> String {
    world.helped_workload("queue").obstacle.unwrap_or_default()
}

#[test]
fn a_cordon_for_debugging_starts_nothing() {
    let mut world = blocked().service("web", &["a"], None);
    world.change_pod("queue-0", crash);
    assert_eq!(world.next_moves(), NOTHING);
    world.drain("a");
    assert_eq!(world.next_moves(), ["begun queue-0"]);
}

#[test]
fn an_eviction_counts_only_until_the_uncordon() {
    let mut world = nodes().deployment("queue", &["a"]).service("web", &["a"], None);
    world.drain("a");
    world.set_node("a", |node| node.unschedulable = false);
    world.cordon("a");
    assert_eq!(world.next_moves(), NOTHING);
}

#[test]
fn the_controller_has_a_pod_deleted_only_after_a_sign_of_a_real_drain() {
    let signs: [Change<World>; 2] =
        [|world| world.drain("a"), |world| world.set_node("a", |node| taint(node, REMOVAL_TAINTS[1]))];
    for sign in signs {
        let mut world = blocked();
        world.helper().is_unattended = true;
        world.change_pod("queue-0", crash);
        assert_eq!(world.next_moves(), NOTHING);
        assert!(obstacle(&world).contains("only after it has seen an eviction"));
        sign(&mut world);
        assert_eq!(world.next_moves(), ["begun queue-0"]);
    }
}

#[test]
fn a_move_ends_when_nobody_would_begin_it() {
    let changes: [(Change<World>, &str); 4] = [
        (|world| world.cluster.delete_budget(&pdb("queue", "minAvailable", 1).key()), "no PDB needs"),
        (|world| world.cluster.apply_budget(pdb("queue", "maxUnavailable", 1)), "no PDB needs"),
        (|world| world.change_pod("queue-0", protect), "protected by"),
        (
            |world| world.helper().namespaces = Namespaces::Selected(pdb("queue", "", 0).selector.unwrap()),
            "namespace",
        ),
    ];
    for (change, why) in changes {
        let mut world = blocked();
        world.cluster.apply_namespace(Namespace { name: "shop".into(), ..Namespace::default() });
        world.helper().is_unattended = true;
        assert_eq!(world.next_moves(), ["begun queue-0"]);
        world.sync("queue", false);
        change(&mut world);
        world.report_budgets();
        let end = world.next_end().unwrap();
        assert!(crate::planner::cause_of_end(&end).contains(why), "{end:?}");
        assert!(world.memory.attempts.setback(&("queue-deployment".into(), "a".into()), world.now).is_none());
    }
}

#[test]
fn the_controller_leaves_the_moves_of_unblock_in_other_namespaces_alone() {
    let mut world = moving();
    world.settings.helper = None;
    assert_eq!(world.next_end(), None);
}

#[test]
fn a_move_ends_with_its_plan_although_the_node_stays_cordoned() {
    let mut world = World::new().node("a").node("spare").deployment("queue", &["a"]);
    world.cordon("a");
    world = world.plan("p", &over(&["a"], &json!({"pods": {"surge": "WhenBlocked"}})));
    assert_eq!(world.next_moves(), ["begun queue-0"]);
    world.sync("queue", false);
    world.plans.readable.clear();
    assert!(matches!(world.next_end(), Some(MoveEnd::Unwanted(_))));
    assert!(world.cordoned("a"));
}

#[test]
fn the_end_of_a_colleague_costs_no_attempt_but_a_failure_that_the_colleague_ends_does() {
    for (crashes, attempts) in [(false, 5), (true, 3)] {
        let mut world = blocked();
        let mut begun = 0;
        while begun < 5 && world.next_moves() == ["begun queue-0"] {
            begun += 1;
            world.sync("queue", false);
            if crashes {
                world.change_pod("queue-new-10", crash);
            }
            world.step();
            let own = std::mem::take(&mut world.memory.attempts);
            world.helper().mode = HelperMode::HandBackAll;
            assert_eq!(world.next_moves(), ["ended queue-0"]);
            world.sync("queue", false);
            (world.helper().mode, world.memory.attempts) = (HelperMode::Move, own);
            world.memory.attempts.expire(&world.cluster, world.now);
            world.wait(301);
        }
        assert_eq!(begun, attempts);
    }
}

#[test]
fn the_controller_ends_an_unused_move_and_tries_again_later_or_when_the_pool_goes_on() {
    let mut world = blocked().node("other-pool").service("web", &["b", "other-pool"], None);
    for name in ["a", "b"] {
        world.set_node(name, |node| node.labels = node.labels.with(Cloud::EKS.pool_label, Some("old")));
    }
    world.helper().is_unattended = true;
    world.cordon("b");
    world.cordon("other-pool");
    let goes_unused = |world: &mut World| {
        assert_eq!(world.next_moves(), ["begun queue-0"]);
        world.sync("queue", true);
        world.wait(599);
        assert_eq!(world.next_moves(), NOTHING);
        world.wait(1);
        assert_eq!(world.next_end(), Some(MoveEnd::Unused));
        world.sync("queue", true);
    };
    for minutes in [10, 20, 40, 80] {
        goes_unused(&mut world);
        world.wait(minutes * 60 - 1);
        assert_eq!(world.next_moves(), NOTHING);
        world.wait(1);
    }
    goes_unused(&mut world);
    world.step();
    world.cluster.delete_pod(&pod("web-1", "web", None).key());
    assert_eq!(world.next_moves(), NOTHING, "that node is in another pool");
    world.cluster.delete_pod(&pod("web-0", "web", None).key());
    assert_eq!(world.next_moves(), ["begun queue-0"]);
}

#[test]
fn no_move_opens_the_only_guard_of_a_protected_pod_on_a_leaving_node() {
    let mut world = nodes().deployment("queue", &["a", "b"]);
    world.change_pod("queue-1", protect);
    world.cordon("a");
    assert_eq!(world.next_moves(), ["begun queue-0"], "no drain reaches the protected pod");
    world.sync("queue", true);
    world.cordon("b");
    assert!(matches!(world.next_end(), Some(MoveEnd::Forbidden(_))));
    world.sync("queue", true);
    assert_eq!(world.next_moves(), NOTHING);
    assert!(obstacle(&world).contains("would let a drain evict pod queue-1"), "{}", obstacle(&world));
}

#[test]
fn only_volumes_that_two_nodes_can_use_allow_a_twin() {
    fn claim(world: &mut World, shared: bool, has_one_writer: bool, read_only_claims: u8) {
        let claim = Some(PodKey { namespace: "shop".into(), name: "data".into() });
        world.cluster.volumes.add(PersistentVolume {
            name: "pv".into(),
            claim,
            shared,
            has_one_writer,
            ..Default::default()
        });
        world.change_pod("queue-0", |pod| {
            (pod.claims, pod.read_only_claims) = (["data".into()].into(), read_only_claims);
        });
    }
    let volumes: [(Change<World>, &str); 6] = [
        (|world| claim(world, true, false, 0), ""),
        (|world| claim(world, true, true, 1), ""),
        (|world| claim(world, true, true, 0), "cannot be used on two nodes"),
        (|world| claim(world, false, true, 1), "cannot be used on two nodes"),
        (
            |world| world.change_pod("queue-0", |pod| pod.has_exclusive_disk = true),
            "cannot be used on two nodes",
        ),
        (
            |world| {
                world.change_pod("queue-0", |pod| {
                    pod.local_volumes = [LocalVolume::named("pg", LocalKind::HostPath)].into();
                });
            },
            "without the data in hostPath volume pg",
        ),
    ];
    for (add, why) in volumes {
        let mut world = blocked();
        world.helper().deletes_data = true;
        add(&mut world);
        assert!(obstacle(&world).contains(why), "{}", obstacle(&world));
        assert_eq!(world.next_moves().len(), usize::from(why.is_empty()), "{why}");
    }
}

#[test]
fn a_replacement_preempts_only_placeholders_even_beside_an_autoscaler() {
    for (priority_of_other, begun) in [(0, 0), (-1, 1), (100, 1)] {
        let mut world =
            World::new().node("a").node("spare").deployment("queue", &["a"]).service("web", &["spare"], None);
        world.settings.helper = Some(crate::planner::Helper::default());
        for name in ["a", "spare"] {
            world.set_node(name, |node| {
                node.labels = node.labels.with(Cloud::GKE.pool_label, Some("main"));
                node.allocatable = Resources::new([("pods".into(), 1000)]);
            });
        }
        for (name, priority) in [("queue-0", 100), ("web-0", priority_of_other)] {
            world.change_pod(name, |pod| {
                pod.placement = Some(Arc::new(Placement { priority, ..Placement::default() }));
            });
        }
        world.cordon("a");
        assert_eq!(world.next_moves().len(), begun, "{priority_of_other}");
    }
}

#[test]
fn a_workload_that_can_preempt_moves_only_if_the_pods_of_all_drains_fit() {
    // One move would open the PDB for both pods of `queue`. The helper has nothing to do with the drain of `web`.
    for (room, begun) in [(3, 0), (4, 1)] {
        let mut world = nodes().deployment("queue", &["a", "a"]).service("web", &["b", "spare"], None);
        world.set_node("spare", |node| node.allocatable = Resources::new([("pods".into(), room * 1000)]));
        for name in ["queue-0", "queue-1"] {
            world.change_pod(name, |pod| {
                pod.placement = Some(Arc::new(Placement { priority: 100, ..Placement::default() }));
            });
        }
        world.set_node("a", |node| node.labels = node.labels.with("pool", Some("helped")));
        let in_pool = Requirement { key: "pool".into(), operator: Operator::Exists, values: Vec::new() };
        world.helper().nodes = Selector { requirements: vec![in_pool] };
        world.drain("a");
        world.drain("b");
        assert_eq!(world.next_moves().len(), begun, "room for {room}");
    }
}

#[test]
fn no_move_gathers_the_replicas_in_one_zone_against_their_spread() {
    for (zones, by_revision, begun) in
        [(["x", "y", "x"], false, 0), (["x", "y", "x"], true, 1), (["x", "y", "z"], false, 1)]
    {
        let mut world = nodes().deployment("queue", &["a", "b"]);
        for (name, zone) in ["a", "b", "spare"].into_iter().zip(zones) {
            world.set_node(name, |node| node.labels = node.labels.with("zone", Some(zone)));
        }
        let mut pods = pdb("queue", "", 0).selector.unwrap();
        let revision = Requirement {
            key: names::TEMPLATE_HASH.into(),
            operator: Operator::In,
            values: vec!["5d".into()],
        };
        pods.requirements.extend(by_revision.then_some(revision));
        let spread = Spread {
            pods,
            topology_key: "zone".into(),
            max_skew: 1,
            min_domains: 1,
            ignores_affinity: false,
            honors_taints: false,
        };
        for name in ["queue-0", "queue-1"] {
            world.change_pod(name, |pod| {
                pod.labels = pod.labels.with(names::TEMPLATE_HASH, Some("5d"));
                pod.placement =
                    Some(Arc::new(Placement { spread: vec![spread.clone()], ..Placement::default() }));
            });
        }
        world.cordon("a");
        assert_eq!(obstacle(&world).contains("matchLabelKeys"), begun == 0, "{zones:?}");
        assert_eq!(world.next_moves().len(), begun, "{zones:?}");
    }
}

#[test]
fn a_row_says_what_the_budget_says_now() {
    let mut world = nodes().deployment("queue", &["a", "b"]);
    world.cordon("a");
    world.next_moves();
    world.sync("queue", true);
    assert!(world.helped_workload("queue").allows_eviction);
    world.change_pod("queue-1", |pod| pod.ready = false);
    let row = world.helped_workload("queue");
    assert_eq!((row.ready_pods, row.allows_eviction), (1, false));
}

#[test]
fn a_sibling_without_a_node_is_named() {
    let mut world = nodes().deployment_under("queue", &["a", "b"], Some(("maxUnavailable", 1)));
    world.change_pod("queue-1", |pod| {
        (pod.node, pod.ready, pod.phase) = (None, false, PodPhase::Pending);
        pod.unschedulable = Some("0/3 nodes are available".into());
    });
    world.cordon("a");
    assert!(obstacle(&world).contains("pod queue-1 finds no node"), "{}", obstacle(&world));
}
