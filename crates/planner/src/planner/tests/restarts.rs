//! Pods that are deleted one at a time, because no eviction and no move can free them.

use drainplan_explain::explain::{Clock, Explainer};
use drainplan_model::api::Outlook;
use drainplan_model::cluster::{Namespace, NodeTerm, Placement, RestartPolicy, Running};

use super::helpers::{crash, nodes};
use super::surge::{Change, NOTHING};
use super::unwanted_moves::protect;
use super::*;
use crate::planner::{Subject, preview_moves};

impl World {
    /// Lets the namespace and the component allow deletions.
    pub(super) fn allow_deletions(&mut self, label: &str) {
        let labels = Labels::new([(names::ALLOW_DELETE.into(), label.into())]);
        self.cluster.apply_namespace(Namespace { name: "shop".into(), labels, ..Namespace::default() });
        self.memory.delete_permissions.record(None, Permission::Granted, START);
    }

    fn marked_pods(&self) -> Vec<String> {
        self.cluster.marked_pods().map(|pod| pod.name.to_string()).collect()
    }

    fn first_message(&self, node: &str) -> &str {
        &self.node_status("p", node).waiting[0].message
    }
}

/// Three pods that cannot move, under a PDB that requires all of them.
fn database(placed: &[&str]) -> World {
    let mut world = nodes().service("db", placed, Some(("maxUnavailable", 0)));
    world.allow_deletions("true");
    world
}

fn with_plan(mut world: World, nodes: &[&str], changes: &Value) -> World {
    let mut spec = json!({"pods": {"rules": [{"allow": ["Restart"]}]}, "pace": {"maxConcurrentNodes": 2}, "timeouts": {"node": "10m"}});
    json_patch::merge(&mut spec, changes);
    world.settings.helper = None;
    world.plan("p", &over(nodes, &spec))
}

fn with_unblock(mut world: World) -> World {
    world.helper().restarts = true;
    world.cordon("a");
    world
}

fn tie(pod: &mut Pod) {
    let only = NodeTerm { names: Some(Vec::from_iter(pod.node.clone())), ..NodeTerm::default() };
    pod.placement = Some(Arc::new(Placement { terms: vec![only], ..Placement::default() }));
}

#[test]
fn a_plan_restarts_one_pod_of_a_budget_at_a_time_across_nodes() {
    let mut world = with_plan(database(&["a", "a", "b"]), &["a", "b"], &json!({}));
    for name in ["db-0", "db-1", "db-2"] {
        assert_eq!(world.next_moves(), [format!("deleted {name}")]);
        assert_eq!(world.next_moves(), NOTHING, "{name} is terminating");
        world.replace_going(Some("spare"));
        world.change_pod(&format!("{name}-again"), |pod| pod.ready = false);
        assert_eq!(world.next_moves(), NOTHING, "its replacement is not Ready");
        world.change_pod(&format!("{name}-again"), |pod| pod.ready = true);
    }
    world.run(None);
    assert_eq!(
        (world.phase("p"), world.marked_pods(), world.evicted.len()),
        (PlanPhase::Completed, vec![], 0)
    );
}

#[test]
fn the_next_pod_waits_for_min_ready_seconds() {
    let mut world = with_unblock(database(&["a", "b"]));
    world.cluster.apply_workload(Workload { min_ready_seconds: 30, ..workload("db", 2) });
    let now = Running::seconds(world.now);
    world.change_pod("db-1", |pod| pod.running.ready_since = now);
    assert_eq!(world.next_moves(), NOTHING);
    assert_eq!(world.decide().wake_at, Some(world.now + SignedDuration::from_secs(30)));
    world.wait(30);
    assert_eq!(world.next_moves(), ["deleted db-0"]);
}

#[test]
fn a_workload_whose_only_pod_is_gone_still_counts_for_its_budget() {
    let mut world = with_unblock(database(&["a"]).service("cache", &["a"], None));
    world.cluster.apply_budget(Pdb { selector: Some(Selector::default()), ..pdb("db", "maxUnavailable", 0) });
    world.report_budgets();
    assert_eq!(world.next_moves(), ["deleted cache-0"]);
    world.replace_going(None);
    assert_eq!(world.next_moves(), NOTHING);
}

#[test]
fn the_tenant_reads_of_the_restart_on_its_pod_and_its_budget() {
    let mut world = with_plan(database(&["a"]), &["a"], &json!({}));
    let deletion = (0..8).flat_map(|_| world.step()).find_map(|request| match request {
        Request::Delete(deletion) => Some(deletion),
        _ => None,
    });
    let events = deletion.unwrap().events;
    assert!(matches!(
        Vec::from_iter(events.iter().map(|it| &it.subject))[..],
        [Subject::Plan, Subject::Pod { .. }, Subject::Budget { .. }]
    ));
    assert!(
        events.iter().all(|it| it.reason == "PodRestarted" && it.note.contains("the workload is down")),
        "{events:?}"
    );
    assert!(events[0].note.contains("was restarted by plan p"), "{events:?}");
}

#[test]
fn a_preview_names_the_broken_sibling_that_would_hold_a_restart() {
    let mut world = database(&["a", "b", "spare"]);
    world.helper().restarts = true;
    world.change_pod("db-1", crash);
    let (clock, helper) = (Clock::new(world.now), world.helper().clone());
    let explainer = Explainer::new(&world.cluster, &world.memory, &clock, &world.settings.thresholds);
    let preview = preview_moves(&explainer, &helper, world.cluster.nodes().map(AsRef::as_ref));
    assert!(preview[0].obstacle.as_ref().unwrap().contains("pod shop/db-1 is not Ready"), "{preview:?}");
}

#[test]
fn a_restart_needs_consent_twice_and_the_permission() {
    let lacks: [(Change<World>, &str); 3] = [
        (
            |world| world.allow_deletions("false"),
            "if its team agrees: kubectl label namespace shop drainplan.dev/allow-delete=true",
        ),
        (
            |world| {
                world.edit_plan("p", |plan| {
                    plan.spec.pods = serde_json::from_value(json!({"surge": "WhenBlocked"})).ok();
                });
            },
            "A rule with allow: [Restart] would restart it; then the workload is down",
        ),
        (World::forbid_deletions, "manifests/components/delete-pods"),
    ];
    for (lack, why) in lacks {
        let mut world = with_plan(database(&["a"]), &["a"], &json!({}));
        lack(&mut world);
        assert_eq!(world.next_moves(), NOTHING);
        assert!(
            !world.cordoned("a") && world.first_message("a").contains(why),
            "{}",
            world.first_message("a")
        );
    }
}

#[test]
fn unblock_offers_the_restart_and_names_the_consent_that_is_missing() {
    for (restarts, label) in [(false, "true"), (true, "false"), (false, "false")] {
        let mut world = with_unblock(database(&["a", "b"]));
        world.helper().restarts = restarts;
        world.allow_deletions(label);
        assert_eq!(world.next_moves(), NOTHING);
        let workload = world.helped_workload("db");
        let offer = workload.restart.unwrap();
        assert_eq!(
            (workload.obstacle.is_some(), offer.needs_flag, offer.needs_label),
            (true, !restarts, label == "false")
        );
        assert!(offer.cost.contains("short of one pod"), "{}", offer.cost);
    }
}

#[test]
fn a_pod_that_can_move_is_not_restarted() {
    let mut world = with_unblock(nodes().deployment("queue", &["a"]));
    world.allow_deletions("true");
    assert_eq!(world.next_moves(), ["begun queue-0"]);
}

#[test]
fn unblock_restarts_no_pod_that_would_lose_more_or_not_come_back() {
    let changes: [Change<World>; 10] = [
        |world| world.change_pod("db-0", |pod| pod.local_volumes = empty_dirs(&["data"])),
        |world| {
            world.helper().deletes_data = true;
            world.change_pod("db-0", |pod| {
                pod.local_volumes = [LocalVolume::named("pg", LocalKind::HostPath)].into();
            });
        },
        |world| world.change_pod("db-0", protect),
        |world| world.change_pod("db-0", |pod| pod.restart_policy = RestartPolicy::OnFailure),
        |world| world.change_pod("db-0", tie),
        |world| world.change_pod("db-1", crash),
        |world| {
            world
                .cluster
                .apply_workload(Workload { replica_failure: Some("denied".into()), ..workload("db", 2) });
        },
        |world| {
            world.cluster.apply_budget(Pdb {
                operator: Some(Arc::new(owner("main"))),
                ..pdb("db", "maxUnavailable", 0)
            });
        },
        |world| {
            for name in ["b", "spare"] {
                world.set_node(name, |node| node.ready = "False".into());
            }
        },
        |world| {
            let ordinals = Ordinals { rolls: true, ..Ordinals::default() };
            world.cluster.apply_workload(Workload {
                update_revision: Some("new".into()),
                ordinals,
                ..workload("db", 2)
            });
            world.change_pod("db-0", |pod| {
                pod.labels = pod.labels.with("controller-revision-hash", Some("old"));
            });
        },
    ];
    assert_eq!(with_unblock(database(&["a", "b"])).next_moves(), ["deleted db-0"]);
    for (number, change) in changes.into_iter().enumerate() {
        let mut world = with_unblock(database(&["a", "b"]));
        change(&mut world);
        assert_eq!(world.next_moves(), NOTHING, "change {number}");
    }
}

#[test]
fn on_a_node_that_has_only_drifted_unblock_restarts_nothing() {
    let mut world = database(&["a"]);
    world.helper().restarts = true;
    world.drift_with_budget(&["a"], 1);
    assert_eq!(world.next_moves(), NOTHING);
    assert!(world.helped_workload("db").obstacle.unwrap().contains("needs a plan or a drain"));
}

#[test]
fn a_tied_pod_is_restarted_only_if_its_node_returns_and_has_no_second_one() {
    for (placed, then, why) in [
        (["a", "b"], "Uncordon", ""),
        (["a", "b"], "KeepCordoned", "no plan expects that node back"),
        (["a", "a"], "Uncordon", "can run only on this node too"),
    ] {
        let mut world = with_plan(database(&placed), &["a"], &json!({"afterDrain": {"then": then}}));
        for name in ["db-0", "db-1"] {
            world.change_pod(name, tie);
        }
        assert_eq!(world.next_moves().len(), usize::from(why.is_empty()), "{why}");
        assert!(world.first_message("a").contains(why), "{}", world.first_message("a"));
    }
}

#[test]
fn a_broken_sibling_is_named() {
    let mut world = with_plan(database(&["a", "b"]), &["a"], &json!({}));
    world.change_pod("db-1", crash);
    assert_eq!(world.next_moves(), NOTHING);
    let wait = &world.node_status("p", "a").waiting[0];
    assert_eq!((&*wait.reason, wait.outlook), ("AwaitingRestart", Outlook::MayClear));
    assert!(wait.message.contains("pod shop/db-1 is not Ready (CrashLoopBackOff"), "{}", wait.message);
}

#[test]
fn of_two_marks_the_later_name_withdraws_and_any_mark_ends_after_a_minute() {
    let mut world = database(&["a", "b"]);
    let now = Running::seconds(world.now);
    for name in ["db-0", "db-1"] {
        world.change_pod(name, |pod| pod.restart_mark = Some(now));
    }
    world.step();
    assert_eq!(world.marked_pods(), ["db-0"]);
    world.helper().restarts = true;
    world.cordon("b");
    world.wait(59);
    assert_eq!(world.next_moves(), NOTHING);
    world.wait(1);
    assert_eq!(world.next_moves(), ["deleted db-1"]);
}

#[test]
fn a_preflight_names_the_restarts() {
    let mut world = with_plan(database(&["a", "b"]), &["a"], &json!({"preflightOnly": true}));
    world.run(None);
    let impact = &world.status("p").impact;
    assert!(
        impact.iter().any(|it| it.reason == "PodsRestarted" && it.message.contains("short of one pod")),
        "{impact:?}"
    );
}
