//! Replacements that start first in the drains of others.

use drainplan_explain::explain::{Clock, Explainer};
use drainplan_model::api::{IntOrPercent, Outlook, PodPolicy};
use drainplan_model::cluster::{
    Admission, Autoscaler, ContainerTrouble, Deletion, Intermediaries, Karpenter, Machine, NODE_POOL,
    NodeBudget, NodeTerm, Placement, Protection, Quota, REMOVAL_TAINTS, RevisionService, Taint,
};

use super::surge::{Change, NOTHING};
use super::*;
use crate::planner::{
    Evict, HelpedWorkload, Helper, HelperMode, MoveEnd, MoveStep, Namespaces, PodPatch, preview_moves,
};

pub(super) fn nodes() -> World {
    let mut world = World::new().node("a").node("b").node("spare");
    world.settings.helper = Some(Helper::default());
    world
}

/// The only pod of a Deployment is on a cordoned node.
pub(super) fn blocked() -> World {
    let mut world = nodes().deployment("queue", &["a"]);
    world.cordon("a");
    world
}

/// The same pod has left its ReplicaSet, and its replacement is not Ready.
pub(super) fn moving() -> World {
    let mut world = blocked();
    assert_eq!(world.next_moves(), ["begun queue-0"]);
    world.sync("queue", false);
    world
}

pub(super) fn crash(pod: &mut Pod) {
    let trouble = ContainerTrouble {
        restarts: 3,
        waiting: Some("CrashLoopBackOff".into()),
        ..ContainerTrouble::default()
    };
    (pod.ready, pod.trouble) = (false, Some(Box::new(trouble)));
}

pub(super) fn taint(node: &mut Node, key: &str) {
    node.taints.push(Taint { key: key.into(), value: "".into(), effect: "NoSchedule".into() });
}

fn by_hash() -> Selector {
    let values = vec!["5d4f".into()];
    Selector {
        requirements: vec![Requirement { key: names::TEMPLATE_HASH.into(), operator: Operator::In, values }],
    }
}

impl World {
    pub(super) fn cordon(&mut self, node: &str) {
        self.set_node(node, |node| node.unschedulable = true);
    }

    /// Shows that another program evicts the pods of a node.
    pub(super) fn drain(&mut self, node: &str) {
        self.cordon(node);
        let evicted = Pod { was_evicted: true, ..pod("evicted", "other", Some(node)) };
        self.cluster.apply_pod(evicted.clone());
        self.cluster.delete_pod(&evicted.key());
    }

    /// Steps until a pod goes back to its ReplicaSet, and returns why.
    pub(super) fn next_end(&mut self) -> Option<MoveEnd> {
        (0..8).flat_map(|_| self.step()).find_map(|request| match request {
            Request::PatchPod(patch) => match patch.step {
                MoveStep::HandBack { end, .. } => Some(end),
                _ => None,
            },
            _ => None,
        })
    }

    pub(super) fn helper(&mut self) -> &mut Helper {
        self.settings.helper.as_mut().unwrap()
    }

    pub(super) fn helped_workload(&self, name: &str) -> HelpedWorkload {
        self.decide().helped.into_iter().find(|workload| *workload.name == *name).unwrap()
    }

    pub(super) fn second_budget(&mut self) {
        self.cluster.apply_budget(Pdb { name: "again".into(), ..pdb("queue", "maxUnavailable", 1) });
    }

    fn scale_by_memory(&mut self) {
        let autoscaler = Autoscaler {
            name: "queue".into(),
            min_replicas: 1,
            max_replicas: None,
            scaled_object: None,
            scales_down: false,
            counts_memory: true,
        };
        let autoscalers = [(("shop".into(), "Deployment".into(), "queue".into()), autoscaler)].into();
        self.cluster.set_intermediaries(Intermediaries { autoscalers, ..Intermediaries::default() });
    }

    /// Lets nodes drift in a NodePool whose budget allows so many.
    pub(super) fn drift_with_budget(&mut self, nodes: &[&str], budget: i32) {
        let budgets = vec![NodeBudget { nodes: IntOrPercent::Int(budget), times: None }];
        let mut karpenter =
            Karpenter { budgets: [("default".into(), budgets)].into(), ..Karpenter::default() };
        for name in nodes {
            let (node, pool) = (Some((*name).into()), "default".into());
            karpenter.add_claim(Machine { node, pool, drifted_since: Some(self.now), ..Machine::default() });
            self.set_node(name, |node| node.labels = node.labels.with(NODE_POOL, Some("default")));
        }
        self.cluster.karpenter = Some(Arc::new(karpenter));
    }
}

#[test]
fn the_taint_of_a_drainer_or_a_cordon_without_an_evictable_pod_starts_a_move() {
    let signs: [(Change<Node>, bool); 5] = [
        (|_| (), false),
        (|node| node.unschedulable = true, true),
        (|node| taint(node, REMOVAL_TAINTS[1]), true),
        (|node| taint(node, "aws-node-termination-handler/spot-itn"), true),
        (|node| taint(node, REMOVAL_TAINTS[0]), false),
    ];
    for (number, (sign, begins)) in signs.into_iter().enumerate() {
        let mut world = nodes().deployment("queue", &["a"]);
        world.set_node("a", sign);
        assert_eq!(world.next_moves().len(), usize::from(begins), "sign {number}");
    }
}

#[test]
fn only_selected_nodes_and_namespaces_get_help() {
    let scopes: [fn(&mut World); 4] = [
        |world| world.settings.helper = None,
        |world| world.helper().nodes = by_hash(),
        |world| world.helper().namespaces = Namespaces::Named(["mail".into()].into()),
        |world| world.helper().namespaces = Namespaces::Selected(by_hash()),
    ];
    for narrow in scopes {
        let mut world = blocked();
        narrow(&mut world);
        assert_eq!(world.next_moves(), NOTHING);
    }
}

#[test]
fn says_why_a_pod_stays_blocked() {
    let obstacles: [(Change<World>, &str); 7] = [
        (
            |world| {
                let only = NodeTerm { names: Some(vec!["a".into()]), ..NodeTerm::default() };
                let placement = Placement { terms: vec![only], ..Placement::default() };
                world.change_pod("queue-0", |pod| pod.placement = Some(Arc::new(placement)));
            },
            "can run only on node a",
        ),
        (
            |world| {
                let (annotation, value) = (names::DO_NOT_DISRUPT.into(), "true".into());
                let protection =
                    Protection { annotation, value, lasts: None, for_karpenter: None, since: None };
                world.change_pod("queue-0", |pod| pod.protection = Some(Box::new(protection)));
            },
            "protected by karpenter.sh/do-not-disrupt",
        ),
        (
            |world| {
                let service =
                    RevisionService { namespace: "shop".into(), name: "stable".into(), selector: by_hash() };
                world.cluster.set_intermediaries(Intermediaries {
                    revision_services: vec![service],
                    ..Intermediaries::default()
                });
            },
            "Service stable selects the label pod-template-hash",
        ),
        (
            |world| {
                world
                    .cluster
                    .apply_budget(Pdb { selector: Some(by_hash()), ..pdb("queue", "minAvailable", 1) });
            },
            "PDB shop/queue selects the label pod-template-hash",
        ),
        (
            |world| {
                world.cluster.apply_workload(workload("other", 1));
                world.cluster.apply_pod(pod("other-0", "other", Some("b")));
                world.cluster.apply_budget(Pdb {
                    selector: Some(Selector::default()),
                    ..pdb("queue", "maxUnavailable", 0)
                });
            },
            "also selects pod other-0 of another workload",
        ),
        (
            |world| world.change_pod("queue-0", |pod| pod.claims = ["data".into()].into()),
            "PersistentVolumeClaim data",
        ),
        (
            |world| {
                world.second_budget();
                world.change_pod("queue-0", |pod| pod.local_volumes = empty_dirs(&["cache"]));
            },
            "--delete-emptydir-data",
        ),
    ];
    for (add, why) in obstacles {
        let mut world = blocked();
        world.change_pod("queue-0", |pod| pod.labels = pod.labels.with(names::TEMPLATE_HASH, Some("5d4f")));
        add(&mut world);
        assert_eq!(world.next_moves(), NOTHING, "{why}");
        let obstacle = world.helped_workload("queue").obstacle.unwrap_or_default();
        assert!(obstacle.contains(why), "{obstacle}");
    }
}

#[test]
fn max_surge_limits_the_extra_pods() {
    for (placed, max_surge, begun) in
        [(["a", "a", "a"], 2, 2), (["a", "a", "a"], 9, 3), (["a", "b", "spare"], 9, 2)]
    {
        let mut world = nodes().deployment("db", &placed);
        world.edit_deployment("db", |of| of.surge.max = max_surge);
        world.cordon("a");
        world.cordon("b");
        assert_eq!(world.next_moves().len(), begun);
        world.sync("db", true);
        assert_eq!(world.next_moves(), NOTHING);
    }
}

#[test]
fn a_slow_budget_gets_help_if_it_needs_more_than_half_of_the_limit() {
    for (seconds, limit, begins) in [(100, None, false), (160, None, true), (100, Some(9), true)] {
        let mut world = nodes().deployment_under("jvm", &["a"; 4], Some(("maxUnavailable", 1)));
        (0..4).for_each(|number| {
            world.change_pod(&format!("jvm-{number}"), |pod| pod.startup_seconds = Some(seconds));
        });
        world.helper().timeout = limit.map(SignedDuration::from_mins);
        world.drain("a");
        assert_eq!(world.next_moves().len(), usize::from(begins), "{seconds} s");
    }
}

#[test]
fn the_pods_of_a_drained_node_get_their_room_first() {
    let mut world = blocked().service("web", &["a"], None);
    world.drain("a");
    world.set_node("b", |node| node.ready = "False".into());
    world.set_node("spare", |node| {
        node.allocatable = drainplan_model::cluster::Resources::new([("pods".into(), 1000)]);
    });
    assert_eq!(world.next_moves(), NOTHING);
    assert!(world.helped_workload("queue").delay.unwrap().contains("no node has room"));
    world.set_node("b", |node| node.ready = "True".into());
    assert_eq!(world.next_moves(), ["begun queue-0"]);
}

#[test]
fn a_move_ends_by_itself_whoever_has_begun_it() {
    let endings: [(Change<World>, MoveEnd); 4] = [
        (|world| world.set_node("a", |node| node.unschedulable = false), MoveEnd::Uncordon),
        (|world| world.scale("queue", 0), MoveEnd::Rollout),
        (
            |world| {
                let set = Workload::clone(world.cluster.workload("queue").unwrap());
                world.cluster.apply_workload(Workload { name: "next".into(), uid: "next".into(), ..set });
            },
            MoveEnd::Rollout,
        ),
        (|world| world.edit_deployment("queue", |of| of.surge.max = 0), MoveEnd::Surplus),
    ];
    for (end, expected) in endings {
        let mut world = moving();
        (world.settings.helper, world.memory.attempts) = Default::default();
        world.wait(300);
        assert_eq!(world.next_moves(), NOTHING);
        end(&mut world);
        assert_eq!(world.next_end(), Some(expected));
    }
}

#[test]
fn a_replacement_that_crashes_is_tried_three_times_and_again_when_the_upgrade_goes_on() {
    let mut world = blocked();
    world.cordon("b");
    let attempts = |world: &mut World| {
        let mut begun = 0;
        while world.next_moves() == ["begun queue-0"] {
            begun += 1;
            world.sync("queue", false);
            world.change_pod("queue-new-10", crash);
            world.wait(121);
            assert_eq!(world.next_moves(), ["failed queue-0"]);
            world.sync("queue", false);
            assert_eq!(world.next_moves(), NOTHING, "the next attempt waits");
            world.wait(301);
        }
        begun
    };
    assert_eq!(attempts(&mut world), 3);
    world.wait(100_000);
    assert_eq!(attempts(&mut world), 0);
    assert!(world.helped_workload("queue").delay.unwrap().contains("CrashLoopBackOff"));
    world.cluster.delete_node("b");
    assert_eq!(attempts(&mut world), 3);
}

#[test]
fn a_broken_pod_is_removed_when_its_replacement_runs() {
    let mut world = blocked();
    world.change_pod("queue-0", |pod| pod.ready = false);
    assert_eq!(world.next_moves(), NOTHING, "it may recover");
    world.change_pod("queue-0", crash);
    assert_eq!(world.next_moves(), ["begun queue-0"]);
    world.sync("queue", false);
    world.change_pod("queue-new-10", |pod| pod.phase = PodPhase::Pending);
    assert_eq!(world.next_moves(), NOTHING, "the ReplicaSet would delete the Pending pod");
    world.change_pod("queue-new-10", |pod| pod.phase = PodPhase::Running);
    assert_eq!(world.next_moves(), ["removed queue-0"]);
}

#[test]
fn a_hand_back_removes_the_replacement_and_no_other_pod() {
    let mut world = nodes().deployment("queue", &["a", "b"]);
    world.cordon("a");
    world.next_moves();
    world.sync("queue", true);
    world.set_node("a", |node| node.unschedulable = false);
    assert_eq!(world.next_moves(), ["ended queue-0"]);
    world.sync("queue", true);
    assert_eq!(world.pod_names(), ["queue-0", "queue-1"]);
}

#[test]
fn a_helper_that_ends_leaves_the_drainer_its_turn_and_the_moves_of_others_alone() {
    let mut world = moving();
    let now = drainplan_model::cluster::Running::seconds(world.now);
    world.change_pod("queue-new-10", |pod| (pod.ready, pod.running.ready_since) = (true, now));
    world.helper().mode = HelperMode::HandBackOwn;
    assert_eq!(world.next_moves(), NOTHING);
    world.wait(15);
    assert_eq!(world.decide().cleanup.len(), 1);
    world.memory.attempts = drainplan_explain::memory::Attempts::default();
    assert_eq!(world.next_moves(), NOTHING);
    world.helper().mode = HelperMode::HandBackAll;
    assert_eq!(world.next_moves(), ["ended queue-0"]);
}

#[test]
fn beside_an_autoscaler_that_counts_memory_an_unused_move_ends_after_a_minute() {
    let mut world = blocked();
    world.scale_by_memory();
    assert_eq!(world.next_moves(), ["begun queue-0"]);
    world.sync("queue", true);
    world.wait(59);
    assert_eq!(world.next_moves(), NOTHING);
    world.wait(1);
    assert_eq!(world.next_moves(), ["failed queue-0"]);
}

#[test]
fn an_unused_move_ends_before_the_next_step_of_a_growing_autoscaler() {
    let mut world = blocked();
    world.scale_by_memory();
    assert_eq!(world.next_moves(), ["begun queue-0"]);
    world.sync("queue", true);
    world.wait(5);
    world.scale("queue", 2);
    world.sync("queue", true);
    world.wait(7);
    assert_eq!(world.next_moves(), NOTHING, "a drainer has its turn");
    world.wait(1);
    assert_eq!(world.next_moves(), ["failed queue-0"]);
}

#[test]
fn as_many_drifted_nodes_get_help_as_their_node_pool_allows() {
    for (budget, begun) in [(0, 0), (1, 1), (2, 2)] {
        let mut world = nodes().deployment("queue", &["a"]).deployment("mail", &["b"]);
        world.drift_with_budget(&["a", "b"], budget);
        let moves = world.next_moves().into_iter().filter(|done| done.starts_with("begun"));
        assert_eq!(moves.count(), begun);
    }
}

#[test]
fn a_move_for_karpenter_ends_after_ten_minutes_unless_the_drain_has_begun() {
    for has_begun in [false, true] {
        let mut world = nodes().deployment("queue", &["a"]);
        world.drift_with_budget(&["a"], 1);
        assert_eq!(world.next_moves(), ["begun queue-0"]);
        world.sync("queue", true);
        world.set_node("a", |node| {
            if has_begun {
                taint(node, REMOVAL_TAINTS[1]);
            }
        });
        world.wait(599);
        assert_eq!(world.next_moves(), NOTHING);
        world.wait(1);
        assert_eq!(world.next_moves().len(), usize::from(!has_begun));
    }
}

#[test]
fn a_drifted_node_that_stays_blocked_gets_no_move_and_takes_no_turn() {
    let mut world = nodes().deployment("queue", &["a"]).deployment("web", &["a"]).deployment("mail", &["b"]);
    world.second_budget();
    world.drift_with_budget(&["a", "b"], 1);
    assert!(world.helped_workload("queue").obstacle.unwrap().contains("needs a plan or a drain"));
    assert_eq!(world.next_moves(), ["begun mail-0"]);
}

#[test]
fn the_two_patches_undo_each_other_and_keep_other_owners() {
    let patch_of = |world: &mut World| match world.step().pop() {
        Some(Request::PatchPod(patch)) => patch,
        other => panic!("{other:?}"),
    };
    let mut world = blocked();
    world.change_pod("queue-0", |pod| pod.labels = pod.labels.with(names::TEMPLATE_HASH, Some("5d4f")));
    let over = patch_of(&mut world);
    world.set_node("a", |node| node.unschedulable = false);
    let back = patch_of(&mut world);
    let owners = json!([{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "queue", "uid": "queue", "controller": true},
        {"apiVersion": "v1", "kind": "ConfigMap", "name": "other", "uid": "other"}]);
    let before = json!({"metadata": {"uid": "uid-queue-0", "resourceVersion": "7", "ownerReferences": owners,
        "labels": {"app": "queue", names::TEMPLATE_HASH: "5d4f"}, "annotations": {"team": "shop"}}});
    let apply = |patch: &PodPatch, pod: &Value| {
        let mut pod = pod.clone();
        let change = patch.merge_patch(&serde_json::from_value(pod["metadata"].clone()).unwrap())?;
        json_patch::merge(&mut pod, &change);
        Some(pod)
    };
    let moved = apply(&over, &before).unwrap();
    assert_eq!(
        (&moved["metadata"]["ownerReferences"][0]["kind"], &moved["metadata"]["labels"]),
        (&json!("Deployment"), &json!({"app": "queue"}))
    );
    assert_eq!((apply(&over, &moved), apply(&back, &before)), (None, None));
    assert_eq!(apply(&back, &moved), Some(before));
}

#[test]
fn the_preview_expects_starting_pods_to_be_ready() {
    let mut world = nodes().deployment("queue", &["a"]);
    let now = world.now;
    world.change_pod("queue-0", |pod| {
        (pod.ready, pod.phase, pod.created) = (false, PodPhase::Pending, Some(now));
    });
    world.report_budgets();
    let (clock, thresholds) = (Clock::new(now), &world.settings.thresholds);
    let explainer = Explainer::new(&world.cluster, &world.memory, &clock, thresholds);
    let workloads = preview_moves(&explainer, &Helper::default(), world.cluster.nodes().map(AsRef::as_ref));
    assert!(matches!(&workloads[..], [HelpedWorkload { held_pods: 1, obstacle: None, .. }]), "{workloads:?}");
}

#[test]
fn the_preview_counts_a_quota_without_the_pods_that_have_a_replacement() {
    // `queue` and `mail` each have one lasting pod. A third pod of the namespace is terminating.
    for (owner, grace_left, hard, is_full) in
        [("mail", 10, 3, false), ("mail", 10, 2, true), ("mail", -10, 3, true), ("db", 10, 3, true)]
    {
        let mut world = nodes().deployment("queue", &["a"]).deployment_under("mail", &["b"], None);
        let at = world.now + jiff::SignedDuration::from_secs(grace_left);
        let deletion = Some(Deletion { at, grace_seconds: 30, cut_short: true });
        world.cluster.apply_pod(Pod { deletion, ..pod("old", owner, Some("b")) });
        let quota = json!({"metadata": {"namespace": "shop", "name": "cap"},
            "spec": {"hard": {"pods": hard.to_string()}}, "status": {"used": {"pods": "3"}}});
        let admission = Admission { quotas: Vec::from_iter(Quota::of(&quota)), ..Admission::default() };
        world.cluster.set_intermediaries(Intermediaries { admission, ..Intermediaries::default() });
        world.report_budgets();
        let clock = Clock::new(world.now);
        let explainer = Explainer::new(&world.cluster, &world.memory, &clock, &world.settings.thresholds);
        let workloads =
            preview_moves(&explainer, &Helper::default(), world.cluster.nodes().map(AsRef::as_ref));
        let obstacle = workloads[0].obstacle.as_deref().unwrap_or_default();
        assert_eq!(obstacle.contains("ResourceQuota cap"), is_full, "{owner}, {grace_left} s, {hard} pods");
    }
}

#[test]
fn says_at_once_why_a_replacement_does_not_start() {
    let mut world = moving();
    assert_eq!(world.helped_workload("queue").delay, None);
    world.change_pod("queue-new-10", crash);
    assert!(world.helped_workload("queue").delay.unwrap().contains("CrashLoopBackOff"));

    world.cluster.delete_pod(&pod("queue-new-10", "queue", None).key());
    let set = Workload::clone(world.cluster.workload("queue").unwrap());
    world.cluster.apply_workload(Workload { replica_failure: Some("exceeded quota".into()), ..set });
    world.report_budgets();
    assert!(world.helped_workload("queue").delay.unwrap().contains("exceeded quota"));
    let clock = Clock::new(world.now);
    let explainer = Explainer::new(&world.cluster, &world.memory, &clock, &world.settings.thresholds);
    let extra = world.cluster.moving_pods().next().unwrap();
    let wait = explainer.judge(extra, &PodPolicy::default()).wait.unwrap();
    assert!(wait.outlook == Outlook::MayClear && wait.message.whole().contains("exceeded quota"), "{wait:?}");
}

#[test]
fn a_move_that_this_process_ends_beside_a_broken_pod_has_not_failed() {
    let mut world = moving();
    world.change_pod("queue-new-10", crash);
    let (extra, now) = (Arc::clone(world.cluster.moving_pods().next().unwrap()), world.now);
    let place = (world.cluster.deployment_of(&extra).unwrap().uid.clone(), "a".into());
    world.memory.attempts.ended(&extra.uid);
    // The watch shows the move once more, and then its end.
    world.memory.attempts.expire(&world.cluster, now);
    world.cluster.apply_pod(Pod { moving: None, ..Pod::clone(&extra) });
    world.memory.attempts.expire(&world.cluster, now);
    assert_eq!(world.memory.attempts.setback(&place, now), None);
}

#[test]
fn a_moved_pod_is_not_called_blocked_while_its_eviction_is_on_its_way() {
    let mut world = moving();
    let extra = Arc::clone(world.cluster.moving_pods().next().unwrap());
    let eviction = Evict {
        pod: extra.key(),
        uid: extra.uid.clone(),
        node: "a".into(),
        spends: Vec::new(),
        signals_operator: false,
        owner: None,
        grace_period_seconds: None,
        check_first: false,
    };
    world.memory.evictions.sent(eviction.in_flight());
    let clock = Clock::new(world.now);
    let explainer = Explainer::new(&world.cluster, &world.memory, &clock, &world.settings.thresholds);
    let wait = explainer.judge(&extra, &drainplan_explain::explain::policy_of_helper()).wait;
    assert!(wait.as_ref().is_none_or(|wait| wait.outlook == Outlook::WillClear), "{wait:?}");
}
