//! `waitFor: Replacement`, and the new nodes of `waitFor: Deletion`. The fuzzer's `rolls.rs` has whole rolls.

use drainplan_model::api::StallReason;
use drainplan_model::cluster::{Karpenter, Machine, NODE_POOL, REMOVAL_TAINTS};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::machines::*;
use super::*;

const NODES: [&str; 3] = ["a", "b", "c"];

fn spec(changes: &Value) -> Value {
    let mut spec =
        json!({"nodes": {"when": [{"label": names::REPLACEMENT_REQUIRED}]}, "repeat": "WhenNeeded"});
    json_patch::merge(&mut spec, changes);
    spec
}

/// All nodes have drifted, and no decision has seen that yet.
fn pool(changes: &Value) -> World {
    let mut world = fleet(&NODES, "Replacement", &spec(changes));
    for name in NODES {
        world.add_label(name, NODE_POOL, "default");
    }
    world.drift(&NODES);
    world
}

impl World {
    fn drift(&mut self, nodes: &[&str]) {
        let mut karpenter = Karpenter::default();
        for name in nodes {
            let (claim, node) = (format!("claim-{name}").into(), Some((*name).into()));
            karpenter.add_claim(Machine { claim, node, drifted_since: Some(self.now), ..Machine::default() });
        }
        self.cluster.karpenter = Some(Arc::new(karpenter));
    }

    fn edit_karpenter(&mut self, edit: impl FnOnce(&mut Karpenter)) {
        edit(Arc::make_mut(self.cluster.karpenter.as_mut().unwrap()));
        self.run(None);
    }

    fn held(&self) -> Vec<&str> {
        let held = self.cluster.nodes().filter(|node| node.annotations.contains_key(names::DO_NOT_DISRUPT));
        held.map(|node| &*node.name).collect()
    }

    /// A node joins with a Ready pod of the DaemonSet, and the old one is deleted.
    fn replace(&mut self, old: &str, new: &str) {
        self.join(new);
        self.cluster.apply_pod(Pod { created: Some(self.now), ..agent(new) });
        self.wait(30);
        self.cluster.delete_node(old);
    }

    fn delete_plan_now(&mut self, plan: &str) {
        let now = self.now;
        self.edit_plan(plan, |plan| plan.metadata.deletion_timestamp = Some(Time(now)));
        self.run(None);
    }

    fn said_of(&self, node: &str) -> String {
        self.node_status("p", node).said().unwrap().whole()
    }
}

/// The DaemonSet crashes on the node that has replaced `a`, and has stalled the plan.
fn with_bad_image(mut world: World) -> World {
    world.run(None);
    world.replace("a", "new");
    world.crash("agent-new");
    assert!(world.awaited_by("p").contains("pod shop/agent-new"), "{}", world.awaited_by("p"));
    world.after(120);
    assert_eq!(
        (world.status("p").stall(), world.in_progress()),
        (Some(StallReason::NewNodeUnhealthy), vec![])
    );
    world
}

#[test]
fn the_label_follows_the_drift_without_a_plan() {
    let mut world = World::new().node("a").node("b");
    let since = world.now;
    world.drift(&["a"]);
    world.after(60);
    assert_eq!(world.cluster.node("a").unwrap().replacement_required_since(), Some(since));
    assert!(!world.cluster.node("b").unwrap().needs_replacement() && world.held().is_empty());
    let need =
        crate::planner::Audit::new(Some(&[]), world.now).need(world.cluster.node("a").unwrap()).unwrap();
    assert_eq!(
        (need.work, need.plan, need.since),
        (drainplan_model::api::WaitFor::Replacement, None, Some(since))
    );

    world.cluster.karpenter = None;
    world.after(60);
    assert!(world.cluster.node("a").unwrap().needs_replacement(), "nothing says that the drift has ended");
    world.drift(&[]);
    world.after(60);
    assert!(!world.cluster.node("a").unwrap().needs_replacement() && world.marks("a").is_empty());
}

#[test]
fn the_plan_lifts_one_hold_and_evicts_nothing() {
    let mut world = pool(&json!({})).service("web", &["a", "a", "b"], Some(("minAvailable", 2)));
    world.step();
    assert_eq!(world.held(), NODES, "the first patch brings the hold");
    world.run(None);
    assert_eq!((world.in_progress(), world.held(), world.cordoned("a")), (vec!["a"], vec!["b", "c"], true));
    assert_eq!(world.cluster.pods_on("a").filter(|pod| !pod.stays()).count(), 2);
    assert!(world.cluster.nodes().all(|node| node.taints.is_empty()));
    world.replace("a", "new");
    world.run(None);
    assert_eq!(world.state("a"), "Done -");
}

#[test]
fn the_hold_of_a_person_stays_and_is_named() {
    let mut world = pool(&json!({}));
    world.set_node("a", |node| drop(node.annotations.insert(names::DO_NOT_DISRUPT.into(), "true".into())));
    world.run(None);
    assert_eq!(world.in_progress(), ["b"]);
    assert!(
        world.said_of("a").contains("kubectl annotate node a karpenter.sh/do-not-disrupt-"),
        "{}",
        world.said_of("a")
    );
    world.delete_plan_now("p");
    assert_eq!((world.held(), world.cordoned("b")), (vec!["a"], false));
}

#[test]
fn a_hold_that_somebody_removes_comes_back() {
    let mut world = pool(&json!({"suspend": true}));
    world.run(None);
    world.set_node("a", |node| drop(node.annotations.remove(names::DO_NOT_DISRUPT)));
    world.run(None);
    assert_eq!(world.held(), NODES);
}

#[test]
fn a_hold_ends_with_its_last_plan() {
    let paused = json!({"suspend": true});
    let mut world = pool(&paused).plan("q", &fleet_plan("Replacement", &spec(&paused)));
    world.run(None);
    assert_eq!(&*world.marks("a")[names::HELD_BY], "p,q");
    world.delete_plan_now("p");
    assert_eq!((&*world.marks("a")[names::HELD_BY], world.held()), ("q", NODES.to_vec()));
    world.delete_plan_now("q");
    assert!(world.held().is_empty() && !world.marks("a").contains_key(names::HELD_BY));
}

#[test]
fn a_reboot_and_a_hold_do_not_end_each_other() {
    for hold_ends_first in [false, true] {
        let mut world = pool(&json!({"suspend": true}));
        world.run(None);
        let reboot =
            json!({"nodes": {"selector": null, "names": ["a"]}, "afterDrain": {"awaitNodePods": false}});
        let mut world = world.plan("reboot", &fleet_plan("Reboot", &reboot));
        world.run(None);
        if hold_ends_first {
            world.delete_plan_now("p");
            assert_eq!(world.held(), ["a"]);
        }
        world.reboot("a");
        world.after(10);
        assert_eq!(world.phase("reboot"), PlanPhase::Completed);
        assert_eq!(world.held().contains(&"a"), !hold_ends_first);
    }
}

#[test]
fn at_its_deadline_a_node_is_held_again_and_stays_cordoned_while_karpenter_has_it() {
    let mut world = pool(&json!({"repeat": "Once", "maxFailedNodes": 0}));
    world.run(None);
    world.add_taint("a", REMOVAL_TAINTS[1]);
    let (created, unready) = (world.now, Some("no such image".to_owned()));
    let machine =
        Machine { claim: "stuck".into(), pool: "default".into(), created, unready, ..Machine::default() };
    world.edit_karpenter(|karpenter| karpenter.add_claim(machine));
    world.after(60);
    assert_eq!((world.held(), world.in_progress(), world.cordoned("a")), (NODES.to_vec(), vec!["a"], true));
    assert!(
        world.errors().contains("NodeClaim stuck") && world.errors().contains("no such image"),
        "{}",
        world.errors()
    );

    world.set_node("a", |node| node.taints.clear());
    world.after(1);
    assert_eq!((world.state("a").as_str(), world.cordoned("a")), ("Failed TimedOut", false));
    assert_eq!((world.phase("p"), world.held()), (PlanPhase::Failed, NODES.to_vec()));
    world.delete_plan_now("p");
    assert!(world.held().is_empty());
}

#[test]
fn the_status_repeats_karpenters_reason() {
    let mut world = pool(&json!({}));
    let now = world.now.to_string();
    let event = |kind: &str, name: &str, message: &str| json!({"involvedObject": {"kind": kind, "name": name}, "message": message, "lastTimestamp": now});
    let hold =
        event("Node", "a", "Disruption is blocked through the \"karpenter.sh/do-not-disrupt\" annotation");
    world.edit_karpenter(|karpenter| karpenter.add_event(&hold));
    assert_eq!(world.said_of("a"), "waits for Karpenter to begin");
    let of_budget =
        |reason| format!("No allowed disruptions for disruption reason {reason} due to blocking budget");
    let (consolidation, drift) = (of_budget("Underutilized"), of_budget("Drifted"));
    world.edit_karpenter(|karpenter| karpenter.add_event(&event("NodePool", "default", &consolidation)));
    assert_eq!(world.said_of("a"), "waits for Karpenter to begin");
    world.edit_karpenter(|karpenter| karpenter.add_event(&event("NodePool", "default", &drift)));
    assert!(world.said_of("a").ends_with(&format!("Karpenter said: {drift}")));
}

#[test]
fn a_machine_that_joins_is_no_replacement_before_the_taint() {
    let mut world = pool(&json!({}));
    let (created, unready) = (world.now, Some("Node not registered with cluster".to_owned()));
    let machine =
        Machine { claim: "other".into(), pool: "default".into(), created, unready, ..Machine::default() };
    world.edit_karpenter(|karpenter| karpenter.add_claim(machine.clone()));
    assert_eq!(world.said_of("a"), "waits for Karpenter to begin");
}

#[test]
fn no_budget_is_blamed_for_a_node_with_a_termination_grace_period() {
    let mut world = pool(&json!({})).service("web", &["a", "b"], Some(("maxUnavailable", 1)));
    world.run(None);
    world.set_pod("web-1", |pod| pod.ready = false);
    world.run(None);
    assert!(world.said_of("a").contains("PDB shop/web"), "{}", world.said_of("a"));
    world.edit_karpenter(|karpenter| {
        karpenter.joined.values_mut().for_each(|it| it.drain_limit = Some(SignedDuration::from_hours(1)));
    });
    assert!(
        world.said_of("a").starts_with("waits for Karpenter to begin; 1 pod left"),
        "{}",
        world.said_of("a")
    );
}

/// A forecast has no Events of Karpenter, and a real Event can be older than the turn of the node.
#[test]
fn the_status_names_the_budget_that_keeps_karpenter_from_beginning() {
    let mut world = pool(&json!({})).service("web", &["a", "b"], Some(("maxUnavailable", 1)));
    world.run(None);
    assert_eq!(world.said_of("a"), "waits for Karpenter to begin; 1 pod left");
    world.crash("web-1");
    world.after(1);
    let said = world.said_of("a");
    assert!(
        said.starts_with("waits for Karpenter to begin, which pod shop/web-0 prevents: PDB shop/web")
            && said.contains("expected 2, healthy 1, desired 1")
            && said.contains("kubectl describe pod/web-1"),
        "{said}"
    );
}

#[test]
fn karpenter_also_waits_for_a_pod_that_the_server_would_evict() {
    let mut world = pool(&json!({})).service("web", &["a", "b"], Some(("maxUnavailable", 1)));
    world.run(None);
    world.crash("web-0");
    world.after(1);
    let said = world.said_of("a");
    assert!(
        said.contains("the status of PDB shop/web allows no disruption (healthy 1, desired 1)")
            && said.contains("kubectl describe pdb/web -n shop"),
        "{said}"
    );
}

/// The server evicts a Pending pod without a look at its budgets.
#[test]
fn karpenter_also_waits_for_a_pending_pod_with_two_budgets() {
    let mut world = pool(&json!({})).service("web", &["a", "b"], Some(("maxUnavailable", 1)));
    world.run(None);
    world.cluster.apply_pod(Pod { phase: PodPhase::Pending, ready: false, ..pod("web-0", "web", Some("a")) });
    let second = Pdb { name: "second".into(), uid: "uid-second".into(), ..pdb("web", "maxUnavailable", 2) };
    world.cluster.apply_budget(second);
    world.after(1);
    let said = world.said_of("a");
    assert!(
        said.contains("which pod shop/web-0 prevents: the PDBs shop/second and shop/web all select it")
            && said.contains("Let only one PDB select the pod"),
        "{said}"
    );
}

#[test]
fn a_node_that_karpenter_has_taken_by_itself_uses_the_slot() {
    let mut world = pool(&json!({}));
    world.add_taint("c", REMOVAL_TAINTS[1]);
    world.run(None);
    assert_eq!(world.in_progress(), ["c"]);
    let machine = Machine {
        claim: "early".into(),
        pool: "default".into(),
        unready: Some(String::new()),
        ..Machine::default()
    };
    world.edit_karpenter(|karpenter| karpenter.add_claim(machine));
    assert!(world.said_of("c").contains("NodeClaim early"), "{}", world.said_of("c"));
    world.replace("c", "new");
    world.crash("agent-new");
    assert_eq!(world.in_progress(), [""; 0]);
}

#[test]
fn a_workload_that_crashes_only_on_a_new_node_stops_the_first_turn() {
    for crashes_on_old_nodes in [false, true] {
        let mut world = pool(&json!({"suspend": true})).service("web", &["a", "b"], None);
        world.run(None);
        world.replace("c", "new");
        world.set_pod("web-1", |pod| pod.node = Some("new".into()));
        world.crash("web-1");
        if crashes_on_old_nodes {
            world.crash("web-0");
        }
        world.edit_plan("p", |plan| plan.spec.suspend = false);
        world.run(None);
        world.after(120);
        assert_eq!(
            world.errors().contains("pod shop/web-1 keeps crashing"),
            !crashes_on_old_nodes,
            "{}",
            world.errors()
        );
        assert_eq!(world.in_progress().len(), usize::from(crashes_on_old_nodes));
    }
}

#[test]
fn a_plan_waits_until_it_can_read_node_claims() {
    let mut world = fleet(&NODES, "Replacement", &spec(&json!({"repeat": "Once"})));
    world.run(None);
    assert!(world.errors().contains("components.karpenter=true"), "{}", world.errors());
    world.drift(&NODES);
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
}

#[test]
fn a_reverted_node_goes_unless_the_plan_is_paused() {
    let mut world = with_bad_image(pool(&json!({})));
    let exclusion = json!([{"start": world.now.to_string(), "end": (world.now + SignedDuration::from_hours(1)).to_string()}]);
    world.edit_plan("p", |plan| plan.spec.exclusions = serde_json::from_value(exclusion).unwrap());
    world.drift(&["new"]);
    world.run(None);
    assert_eq!(world.held(), ["new"]);
    world.after(3600);
    assert!(
        world.held().is_empty() && world.errors().contains("Karpenter may replace it now"),
        "{}",
        world.errors()
    );
    world.edit_karpenter(|karpenter| karpenter.joined.get_mut("new").unwrap().unready = Some(String::new()));
    assert!(world.errors().contains("kubectl delete nodeclaim claim-new"), "{}", world.errors());
    world.replace("new", "newer");
    world.after(10);
    assert_eq!((world.errors().as_str(), world.status("p").notes.new_nodes.is_none()), ("", true));
}

#[test]
fn a_rollout_on_a_new_node_that_has_drifted_again_lifts_no_hold() {
    let mut world = pool(&json!({}));
    world.run(None);
    world.replace("a", "new");
    world.drift(&["b", "c", "new"]);
    let created = Some(world.now);
    world.set_pod("agent-new", |pod| (pod.created, pod.ready) = (created, false));
    world.after(30);
    assert_eq!((world.held(), world.errors().as_str()), (vec!["b", "c", "new"], ""));
}

#[test]
fn a_late_rollout_on_a_new_node_gets_the_whole_timeout() {
    for wait_for in ["Deletion", "Replacement"] {
        let timeouts = json!({"timeouts": {"node": "24h", "maintenance": "20m"}});
        let mut world =
            if wait_for == "Deletion" { fleet(&NODES, wait_for, &timeouts) } else { pool(&timeouts) };
        world.run(None);
        world.replace("a", "new");
        world.edit_plan("p", |plan| plan.spec.suspend = true);
        world.after(3600);
        world.drift(&["b", "c", "new"]);
        world.set_pod("agent-new", |pod| pod.node = None);
        world.after(1);
        world.after(500);
        assert_ne!(world.status("p").stall(), Some(StallReason::NewNodeUnhealthy), "{wait_for}");
        world.after(700);
        assert!(world.errors().contains("new node new"), "{wait_for}: {}", world.errors());
    }
}

#[test]
fn a_moved_workload_that_fails_lifts_a_hold_only_after_a_wait_and_unless_accepted() {
    for is_accepted in [false, true] {
        let mut world = pool(&json!({})).service("web", &["a"], None);
        world.run(None);
        world.replace("a", "new");
        let created = Some(world.now);
        world.set_pod("web-0", |pod| (pod.node, pod.created) = (Some("new".into()), created));
        world.drift(&["b", "c", "new"]);
        if is_accepted {
            let now = world.now.to_string();
            world.edit_plan("p", |plan| {
                plan.metadata.annotations = Some([(names::LOSSES_ACCEPTED.to_owned(), now)].into());
            });
        }
        world.crash("web-0");
        assert!(world.held().contains(&"new"), "{is_accepted}");
        world.after(120);
        assert_eq!(world.held().contains(&"new"), is_accepted, "{}", world.errors());
    }
}

#[test]
fn a_failed_run_ends_its_watch_when_no_node_is_left() {
    let mut world = pool(&json!({"maxFailedNodes": 0}));
    world.run(None);
    world.after(60);
    assert!(world.status("p").run_has_ended() && world.status("p").notes.new_nodes.is_some());
    world.drift(&[]);
    world.after(1);
    assert_eq!(world.status("p").notes.new_nodes, None);
}

/// The broken node that had replaced `a` is gone, and has been for an hour.
fn with_lost_node(world: World) -> World {
    let mut world = with_bad_image(world);
    world.cluster.delete_node("new");
    world.after(3600);
    assert_eq!(
        (world.status("p").stall(), world.in_progress()),
        (Some(StallReason::NewNodeUnhealthy), vec![])
    );
    assert!(world.errors().contains("the new node new was broken, and is gone"), "{}", world.errors());
    world
}

#[test]
fn the_stop_for_a_broken_node_lasts_until_another_new_node_has_stayed_healthy() {
    for mut world in
        [pool(&json!({})), pool(&json!({"repeat": "Once"})), fleet(&NODES, "Deletion", &json!({}))]
            .map(with_lost_node)
    {
        world.replace("nothing", "newer");
        world.after(60);
        assert_eq!(world.in_progress().len(), 0);
        world.after(40);
        assert_eq!((world.in_progress(), world.errors().as_str()), (vec!["b"], ""));
    }
}

#[test]
fn the_stop_for_a_lost_node_ends_with_a_revert_or_an_acceptance() {
    let mut world = with_lost_node(pool(&json!({})));
    assert_eq!(world.held(), ["b", "c"]);
    world.drift(&[]);
    world.after(10);
    assert_eq!(world.errors(), "");
    world.drift(&["b"]);
    world.after(10);
    assert_eq!(world.in_progress(), ["b"]);

    let mut world = with_lost_node(pool(&json!({})));
    let created =
        world.status("p").notes.new_nodes.as_ref().unwrap().broken.as_ref().unwrap().created_at.0.to_string();
    world.edit_plan("p", |plan| {
        plan.metadata.annotations = Some([(names::LOSSES_ACCEPTED.to_owned(), created)].into());
    });
    world.after(10);
    assert_eq!((world.in_progress(), world.errors().as_str()), (vec!["b"], ""));
}

#[test]
fn a_plan_that_runs_once_waits_for_its_first_drifted_node() {
    let mut world = pool(&json!({"repeat": "Once"}));
    world.drift(&[]);
    world.after(3600);
    assert_eq!(world.phase("p"), PlanPhase::Scheduled);
    assert!(world.awaited_by("p").contains("no node of the plan has drifted"), "{}", world.awaited_by("p"));
    world.drift(&NODES);
    world.after(1);
    assert_eq!((world.in_progress(), world.held()), (vec!["a"], vec!["b", "c"]));
}

#[test]
fn the_canary_is_the_first_new_node() {
    let mut world = pool(&json!({"pace": {"canary": {"soak": "10m"}, "maxConcurrentNodes": 2}}));
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
    world.cluster.delete_node("a");
    world.after(1);
    assert_eq!(world.in_progress(), ["b"], "the pods of a have found room without a new node");
    world.replace("b", "new");
    world.after(500);
    assert!(world.awaited_by("p").contains("the new node new is the canary"), "{}", world.awaited_by("p"));
    world.after(100);
    assert_eq!(world.in_progress(), ["c"]);
}

#[test]
fn a_deletion_stops_for_a_crash_on_a_new_node_until_that_is_accepted() {
    let mut world = with_bad_image(fleet(&NODES, "Deletion", &json!({})));
    assert!(world.errors().contains("kubectl drainplan resume p --accept"), "{}", world.errors());
    let created = world.cluster.node("new").unwrap().created.unwrap().to_string();
    world.edit_plan("p", |plan| {
        plan.metadata.annotations = Some([(names::LOSSES_ACCEPTED.to_owned(), created)].into());
    });
    world.after(10);
    assert_eq!((world.in_progress(), world.errors().as_str()), (vec!["b"], ""));
}

#[test]
fn a_run_does_not_complete_with_a_broken_last_node() {
    let mut world = fleet(&["a"], "Deletion", &json!({}));
    world.run(None);
    world.replace("a", "new");
    world.crash("agent-new");
    world.after(120);
    assert_eq!(
        (world.phase("p"), world.status("p").stall()),
        (PlanPhase::Running, Some(StallReason::NewNodeUnhealthy))
    );
}

#[test]
fn only_pods_count_that_were_ready_and_are_awaited() {
    for was_ready in [false, true] {
        let mut world = fleet(&NODES, "Deletion", &json!({"afterDrain": {"awaitNodePods": !was_ready}}));
        world.set_pod("agent-a", |pod| pod.ready = was_ready);
        world.run(None);
        world.replace("a", "new");
        world.crash("agent-new");
        assert_eq!(world.in_progress(), ["b"]);
    }
}

#[test]
fn a_deletion_of_karpenters_nodes_names_the_replacement() {
    let mut world = fleet(&NODES, "Deletion", &json!({}));
    world.run(None);
    assert_eq!(world.warned(), [""; 0]);
    world.add_label("c", NODE_POOL, "default");
    world.after(1);
    assert_eq!(world.warned(), ["EvictsBeforeKarpenter"]);
}

#[test]
fn no_node_stores_a_replacement() {
    let mut world = fleet(&NODES, "Deletion", &json!({}));
    world.run(None);
    let edited = serde_json::from_value(fleet_plan("Replacement", &spec(&json!({"repeat": null})))).unwrap();
    world.edit_plan("p", |plan| plan.spec = edited);
    world.drift(&NODES);
    for seconds in [1, 600] {
        world.after(seconds);
        assert!(
            world.marks("a").values().all(|value| !value.contains("Replacement")),
            "{:?}",
            world.marks("a")
        );
    }
}

#[test]
fn a_node_with_host_data_keeps_its_hold_until_a_rule_gives_the_data_up() {
    for (pods, in_progress) in [(json!({}), "b"), (json!({"rules": [{"allow": ["NodeData"]}]}), "a")] {
        let mut world = pool(&json!({"pods": pods})).service("db", &["a"], None);
        world.set_pod("db-0", |pod| {
            pod.local_volumes = [LocalVolume::named("data", LocalKind::HostPath)].into();
        });
        world.tie("db-0");
        world.run(None);
        assert_eq!(
            (world.in_progress(), world.held().contains(&"a")),
            (vec![in_progress], in_progress == "b")
        );
    }
}

#[test]
fn each_loss_keeps_the_hold_until_a_rule_or_a_setting_allows_it() {
    let settings = json!({"emptyDir": "Evict", "unmanaged": "Evict", "protected": "Ignore"});
    for (loss, edit) in super::consent::LOSSES {
        let by_rule = json!({"rules": [{"allow": [loss]}]});
        for (pods, is_held) in [(json!({}), true), (by_rule, false), (settings.clone(), loss == "NodeData")] {
            let mut world = pool(&json!({"pods": pods})).service("db", &["a"], None);
            world.set_pod("db-0", edit);
            world.run(None);
            assert_eq!(world.held().contains(&"a"), is_held, "{loss}: {pods}");
        }
    }
}

#[test]
fn a_node_with_host_data_has_its_hold_before_it_drifts() {
    for (pods, held) in [(json!({}), vec!["a"]), (json!({"rules": [{"allow": ["NodeData"]}]}), vec![])] {
        let mut world = pool(&json!({"pods": pods})).service("db", &["a"], None).service("web", &["b"], None);
        world.drift(&[]);
        world.set_pod("db-0", |pod| pod.local_volumes = super::losses::host_data());
        world.set_pod("web-0", |pod| pod.local_volumes = empty_dirs(&["tmp"]));
        world.run(None);
        assert_eq!(world.held(), held);
        world.set_pod("db-0", |pod| pod.node = Some("c".into()));
        world.run(None);
        assert!(!world.held().contains(&"a"));
        world.delete_plan_now("p");
        assert!(world.held().is_empty());
    }
}

#[test]
fn a_node_keeps_its_hold_until_its_job_without_a_retry_has_ended() {
    let mut world = pool(&json!({}));
    world.cluster.apply_job(super::losses::job(Some(0)));
    world.cluster.apply_pod(super::running_jobs::backup());
    world.run(None);
    assert_eq!((world.in_progress(), world.held()), (vec!["a"], NODES.to_vec()));
    assert!(world.said_of("a").contains("Job backup has no retry left"), "{}", world.said_of("a"));
    world.set_pod("backup-0", |pod| (pod.phase, pod.ready) = (PodPhase::Succeeded, false));
    world.run(None);
    assert_eq!(world.held(), ["b", "c"]);
}

#[test]
fn a_broken_new_node_with_host_data_keeps_its_hold_after_a_revert() {
    let mut world = with_bad_image(pool(&json!({}))).service("db", &["new"], None);
    world.set_pod("db-0", |pod| pod.local_volumes = [LocalVolume::named("data", LocalKind::HostPath)].into());
    world.drift(&["new"]);
    world.after(600);
    assert_eq!(world.held(), ["new"]);
    assert!(world.errors().contains("hostPath volume data"), "{}", world.errors());
}
