//! A plan that waits says what would fail.

use std::collections::BTreeSet;

use drainplan_model::cluster::{Admission, Intermediaries, LocalKind, LocalVolume, Quota};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::machines::*;
use super::*;
use crate::planner::Announcement;
use crate::planner::draft::foreseen::Foreseen;

/// Returns three nodes whose agents work, and the plan of docs/guides/reboots.md with changes.
pub(super) fn weekly(changes: &Value) -> World {
    let mut spec = json!({"nodes": {"when": [{"label": names::REBOOT_REQUIRED}]}, "repeat": "WhenNeeded",
        "windows": [{"schedule": "0 22 * * SAT", "duration": "8h"}]});
    json_patch::merge(&mut spec, changes);
    let mut world = fleet(&["a", "b", "c"], "Reboot", &spec);
    world.settings.rehearses = true;
    for name in ["a", "b", "c"] {
        world.set_node(name, |node| {
            _ = node.annotations.insert(names::REBOOT_AGENT.into(), format!("agent-{name}").into());
        });
    }
    world.run(None);
    world
}

fn blocked(changes: &Value) -> World {
    let mut world = weekly(changes).service("db", &["a", "b"], Some(("maxUnavailable", 0)));
    world.run(None);
    world
}

fn warning(world: &World) -> &str {
    &world.status("p").warnings[0].message
}

#[test]
fn a_plan_that_would_work_has_no_warning() {
    let world = weekly(&json!({}));
    assert!(world.warned().is_empty() && world.chat.is_empty());
    assert_eq!(world.cluster.marked_nodes().count(), 0, "each decision visits these");
}

#[test]
fn the_columns_and_conditions_name_each_budget_that_would_block() {
    let mut world = blocked(&json!({}));
    let failure = |world: &World| {
        world.status("p").condition("PreflightPassed").map(|it| (it.status.clone(), it.message.clone()))
    };
    assert_eq!(world.status("p").blocked_on.as_deref(), Some("shop/db"));
    assert_eq!(failure(&world), Some(("False".into(), "2 of 3 nodes would be blocked, by shop/db".into())));

    for number in 0..104 {
        world = world.service(&format!("app{number}"), &["c"], Some(("maxUnavailable", 0)));
    }
    world.wait(10);
    world.run(None);
    let status = world.status("p");
    assert_eq!(status.blocked_on.as_deref(), Some("shop/db +104"));
    assert_eq!((status.would_block.len(), status.problems.as_ref().unwrap().omitted), (100, 101));
    assert_eq!(Foreseen::as_written(status).omitted, 5, "a new leader counts as many");
    assert_eq!(failure(&weekly(&json!({}))), None);
}

#[test]
fn a_reason_without_a_budget_names_each_of_its_workloads() {
    let mut world = weekly(&json!({})).service("cache", &["a"], None).service("index", &["a"], None);
    for name in ["cache-0", "index-0"] {
        world
            .set_pod(name, |pod| pod.local_volumes = [LocalVolume::named("tmp", LocalKind::EmptyDir)].into());
    }
    world.run(None);
    let status = world.status("p");
    let entries = ["LocalData", "LocalData of ReplicaSet shop/cache", "LocalData of ReplicaSet shop/index"];
    assert_eq!(status.would_block, entries);
    assert_eq!(Foreseen::as_written(status).would_block(), entries);
    assert_eq!(status.problems().iter().find(|it| it.is_foreseen_cause()).unwrap().nodes, ["a"]);
}

/// Adds the ResourceQuota `cap`, which counts one pod.
fn limit_pods(world: &mut World, hard: i32) {
    let quota = json!({"metadata": {"namespace": "shop", "name": "cap"},
        "spec": {"hard": {"pods": hard.to_string()}}, "status": {"used": {"pods": "1"}}});
    let admission = Admission { quotas: Vec::from_iter(Quota::of(&quota)), ..Admission::default() };
    world.cluster.set_intermediaries(Intermediaries { admission, ..Intermediaries::default() });
}

#[test]
fn a_full_quota_is_the_remedy_only_if_it_has_refused_the_replacement() {
    for (failure, is_cause) in [
        ("exceeded quota: cap, requested: pods=1", true),
        ("exceeded quota: cap-2, requested: pods=1", false),
        ("admission webhook denied the request", false),
    ] {
        let mut world = weekly(&json!({"pods": {"surge": "WhenBlocked"}})).deployment("queue", &["a"]);
        limit_pods(&mut world, 1);
        let set = Workload::clone(world.cluster.workload("queue").unwrap());
        world.cluster.apply_workload(Workload { replicas: 2, replica_failure: Some(failure.into()), ..set });
        world.run(None);
        let cause = world.status("p").problems().iter().find(|it| it.is_foreseen_cause()).unwrap();
        assert!(cause.message.whole().contains(failure), "{cause:?}");
        assert_eq!(cause.message.whole().contains("in ResourceQuota shop/cap"), is_cause, "{cause:?}");
    }
}

#[test]
fn a_warning_that_foresees_no_failure_blocks_nothing() {
    let mut world = weekly(&json!({"pods": {"surge": "WhenBlocked"}}));
    world.cluster.unread.kinds.extend([Quota::PLURAL.to_owned()]);
    world.wait(3600);
    world.run(None);
    assert_eq!((world.warned(), &world.status("p").blocked_on), (vec!["QuotasUnread"], &None));
}

#[test]
fn a_quota_without_room_for_a_move_would_block() {
    for (hard, would_block) in [(2, vec![]), (1, vec!["BudgetNeverAllows of shop/queue"])] {
        let pods = json!({"pods": {"surge": "WhenBlocked", "rules": [{"allow": ["Restart"]}]}});
        let mut world = weekly(&pods).deployment("queue", &["a"]);
        world.allow_deletions("true");
        limit_pods(&mut world, hard);
        world.run(None);
        assert_eq!(world.status("p").would_block, would_block);
        if !would_block.is_empty() {
            let said = warning(&world);
            assert!(said.contains("ResourceQuota cap has no room") && !said.contains("restart"), "{said}");
            let cause = world.status("p").problems().iter().find(|it| it.is_foreseen_cause()).unwrap();
            assert!(
                cause.message.remedies[0].text.starts_with("raise pods in ResourceQuota shop/cap"),
                "{cause:?}"
            );
        }
    }
}

#[test]
fn a_plan_that_would_fail_has_no_eta_of_an_earlier_simulation() {
    let once = json!({"repeat": null, "nodes": {"when": null}, "afterDrain": {"reboot": "Always"}});
    for (mut world, has_eta) in [(weekly(&once), true), (blocked(&once), false)] {
        let ends_at = Some(world.now + jiff::SignedDuration::from_hours(200));
        let course = drainplan_explain::memory::ExpectedCourse { ends_at, ..Default::default() };
        world.memory.expected.insert(world.plans.readable[0].metadata.uid.clone().unwrap(), course);
        world.run(None);
        assert_eq!(world.status("p").expected_end.is_some(), has_eta);
    }
}

#[test]
fn a_further_cause_gets_an_event() {
    let world = blocked(&json!({}));
    let before = world.status("p").clone();
    let mut world = world.service("mail", &["c"], Some(("maxUnavailable", 0)));
    world.wait(10);
    world.run(None);
    let events = events_between("p", Some(&before), world.status("p"));
    assert!(
        events.iter().any(|it| it.reason == "NodesWouldBlock" && it.note.contains("shop/mail")),
        "{events:?}"
    );
}

/// Returns the notes of the Events for tenants about a plan that takes all nodes in each window.
fn announced(world: &World) -> Vec<String> {
    let plan = Arc::clone(&world.plans.readable[0]);
    let mut announcement = Announcement::of(&plan, &world.cluster, world.now).unwrap();
    assert!(announcement.check_next(3, &world.cluster, &world.memory, &world.settings, world.now));
    announcement.into_events().into_iter().map(|event| event.note).collect()
}

fn in_each_window(changes: &Value) -> World {
    let mut spec =
        json!({"repeat": "EachWindow", "nodes": {"when": null}, "afterDrain": {"reboot": "Always"}});
    json_patch::merge(&mut spec, changes);
    let mut world = blocked(&spec);
    world.allow_deletions("true");
    world.wait(10);
    world.run(None);
    world
}

#[test]
fn the_impact_and_the_tenant_learn_of_deletions_at_the_deadline() {
    for (on_timeout, is_deleted) in [("DeletePods", true), ("Uncordon", false)] {
        let world = in_each_window(&json!({"onNodeTimeout": on_timeout}));
        let (status, notes) = (world.status("p"), announced(&world));
        assert_eq!(status.impact.iter().any(|it| it.reason == "PodsDeleted"), is_deleted);
        assert_eq!(status.would_block.is_empty(), is_deleted);
        let fate = if is_deleted { "so it deletes them at the deadline" } else { "db blocks the run" };
        assert!(notes[0].contains(fate), "{notes:?}");
    }
}

#[test]
fn a_tenant_reads_of_no_move_that_would_find_no_room() {
    let mut world = in_each_window(&json!({"pods": {"surge": "WhenBlocked"}}));
    for name in ["b", "c"] {
        world.set_node(name, |node| node.unschedulable = true);
    }
    world.wait(10);
    world.run(None);
    assert!(!world.status("p").would_block.is_empty());
    assert!(announced(&world)[0].contains("db blocks the run"), "{:?}", announced(&world));
}

#[test]
fn a_tenant_reads_that_the_run_waits_for_its_job() {
    let mut world = in_each_window(&json!({"pods": {"rules": [{"action": "AwaitCompletion"}]}}));
    world.cluster.apply_job(super::losses::job(None));
    world.cluster.apply_pod(super::running_jobs::backup());
    let notes = announced(&world);
    assert!(notes.iter().any(|it| it.contains("waits for the end of the pods of Job backup")), "{notes:?}");
}

#[test]
fn a_status_explains_one_cause_of_each_reason_first() {
    let mut world = blocked(&json!({}));
    for number in 0..9 {
        world = world.service(&format!("app{number}"), &["a", "b"], Some(("maxUnavailable", 0)));
    }
    world.cluster.apply_pod(Pod { local_volumes: empty_dirs(&["tmp"]), ..pod("zoo-0", "zoo", Some("c")) });
    world.wait(10);
    world.run(None);
    let causes = world.status("p").problems().iter().filter(|it| it.is_foreseen_cause());
    let reasons: Vec<&str> = causes.map(|it| &*it.reason).collect();
    assert_eq!(reasons, [&["BudgetNeverAllows"; 3][..], &["LocalData"]].concat());
    assert!(world.status("p").condition("PreflightPassed").unwrap().message.contains("shop/app8"));
}

#[test]
fn a_failure_that_only_the_simulation_finds_is_told_and_has_no_eta() {
    let mut world =
        weekly(&json!({"repeat": "Once", "nodes": {"when": null}, "afterDrain": {"reboot": "Always"}}));
    let cause = drainplan_model::api::Problem::error("ReplacementPending", "").about(["shop/db".to_owned()]);
    let failure = drainplan_explain::memory::ExpectedCourse {
        ends_at: Some(world.now),
        blocked: vec!["c".into()],
        causes: vec![cause],
        generation: world.plans.readable[0].metadata.generation,
        ..Default::default()
    };
    world.memory.expected.insert("uid-p".into(), failure);
    world.run(None);
    let status = world.status("p");
    assert_eq!((status.blocked_on.as_deref(), &status.expected_end), (Some("shop/db"), &None));
    assert_eq!(
        status.condition("PreflightPassed").unwrap().message,
        "1 of 3 nodes would be blocked, by shop/db"
    );
    assert!(warning(&world).contains("has not emptied c"), "{}", warning(&world));

    world.edit_plan("p", |plan| plan.metadata.generation = Some(99));
    world.run(None);
    assert!(
        world.status("p").condition("PreflightPassed").is_none(),
        "the simulation was about another spec"
    );
}

#[test]
fn blocked_nodes_are_told_once_and_until_they_are_free() {
    let always =
        |repeat| json!({"repeat": repeat, "nodes": {"when": null}, "afterDrain": {"reboot": "Always"}});
    let version =
        json!({"nodes": {"when": null}, "afterDrain": {"waitFor": "Upgrade", "kubeletVersion": "v1.37.2"}});
    for changes in [json!({}), always("Once"), always("EachWindow"), version] {
        let mut world = blocked(&changes);
        let said = warning(&world);
        assert!(
            said.starts_with("2 of 3 nodes would be blocked; PDB shop/db would block a and b")
                && said.contains("maxUnavailable: 1"),
            "{said}"
        );
        assert_eq!(world.status("p").blocked_on.as_deref(), Some("shop/db"));
        let others = world.status("p").conditions.iter().filter(|it| it.type_ != "PreflightPassed");
        assert!(others.eq(&weekly(&changes).status("p").conditions));
        let before = world.status_of("p");
        world.after(3600);
        assert_eq!((world.status_of("p"), world.chat.len(), world.changes.len()), (before, 1, 0));

        world.cluster.apply_budget(pdb("db", "maxUnavailable", 1));
        world.report_budgets();
        world.after(10);
        assert!(world.warned().is_empty() && world.status("p").blocked_on.is_none());
    }
}

#[test]
fn a_run_is_rehearsed_with_autoscalers_at_their_minimum() {
    let with_minimum = |min_replicas| {
        let mut world = weekly(&json!({})).service("web", &["a", "b", "c"], Some(("minAvailable", 2)));
        let mut known = world.cluster.intermediaries().clone();
        let autoscaler = drainplan_model::cluster::Autoscaler {
            name: "web".into(),
            min_replicas,
            max_replicas: None,
            scaled_object: None,
            scales_down: true,
            counts_memory: false,
        };
        known.autoscalers.insert(("shop".into(), "ReplicaSet".into(), "web".into()), autoscaler);
        world.cluster.set_intermediaries(known);
        world.run(None);
        world.after(600);
        world
    };
    assert!(with_minimum(3).warned().is_empty());
    let world = with_minimum(2);
    let said = warning(&world);
    assert!(said.contains("PDB shop/web") && said.contains("is at its minimum"), "{said}");
    assert_eq!(world.status("p").blocked_on.as_deref(), Some("shop/web"));
}

#[test]
fn a_failed_run_names_its_cause_whatever_is_foreseen() {
    let mut world = blocked(&json!({"windows": null}));
    world.set_node("a", |node| _ = node.annotations.remove(names::REBOOT_AGENT));
    world.add_label("a", names::REBOOT_REQUIRED, "true");
    for _ in 0..40 {
        world.after(30);
    }
    let failed = world.chat.iter().find(|said| said.contains("has failed"));
    assert!(failed.is_some_and(|said| said.contains("shop/db")), "{:#?}", world.chat);
    let problems = world.status("p").problems();
    let is_listed = |reason| problems.iter().filter(|it| it.reason == reason && it.is_on("a")).count() == 1;
    assert!(is_listed("BudgetNeverAllows") && is_listed("NoRebootAgent"), "{problems:#?}");
}

#[test]
fn a_run_does_not_make_a_warning_news_again() {
    let mut world = blocked(&json!({"windows": null}));
    world.after(3600);
    world.add_label("c", names::REBOOT_REQUIRED, "true");
    world.run(None);
    world.maintain("c");
    assert_eq!(world.warned(), ["NodesWouldBlock"]);
    assert_eq!(
        world.chat.iter().filter(|said| said.contains("would be blocked")).count(),
        1,
        "{:#?}",
        world.chat
    );
}

/// Returns a plan that warns about node a, because the other pod of its budget is broken. Each decision is that of a new leader.
fn with_broken_database(changes: &Value) -> World {
    let mut world = weekly(changes).service("db", &["a", "b"], Some(("maxUnavailable", 1)));
    world.set_pod("db-1", |pod| (pod.ready, pod.created) = (false, None));
    world.report_budgets();
    world.after(3600);
    assert_eq!(world.status("p").would_block, ["BudgetUnhealthy of shop/db"]);
    world
}

#[test]
fn a_new_leader_keeps_the_warning_during_a_run() {
    let mut world = with_broken_database(&json!({"windows": null}));
    for name in ["a", "b"] {
        world.add_label(name, names::REBOOT_REQUIRED, "true");
    }
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
    assert_eq!(world.status("p").would_block, ["BudgetUnhealthy of shop/db"]);
}

/// Returns that plan after the repair of the database, while another plan holds a node.
fn with_held_node(name: &str) -> World {
    let mut world = with_broken_database(&json!({}));
    let written = world.status_of("p");
    world.set_pod("db-1", |pod| pod.ready = true);
    world.report_budgets();
    let away = json!({"nodes": {"names": [name]}, "afterDrain": {"waitFor": "Release"}});
    let mut world = world.plan("repair", &away);
    world.run(Some("c"));
    world.edit_plan("p", |plan| plan.status = written);
    world.after(10);
    assert!(world.claimed(name));
    world
}

#[test]
fn a_new_leader_does_not_wait_for_a_node_that_was_not_blocked() {
    assert!(with_held_node("c").status("p").would_block.is_empty());
}

#[test]
fn a_new_leader_reports_new_warnings_beside_the_inherited_one() {
    let mut world = with_held_node("a");
    world.set_node("c", |node| node.annotations.clear());
    world.after(10);
    assert_eq!(world.warned(), ["NodesWouldBlock", "NoRebootAgent"]);

    let mut world = world.service("queue", &["b"], Some(("maxUnavailable", 0)));
    world.after(10);
    let status = world.status("p");
    assert_eq!(status.would_block, ["BudgetNeverAllows of shop/queue", "BudgetUnhealthy of shop/db"]);
    let causes = status.problems().iter().filter(|it| it.is_foreseen_cause());
    assert_eq!(
        causes.map(|it| it.objects.concat()).collect::<BTreeSet<_>>(),
        ["shop/db".into(), "shop/queue".into()].into()
    );
    assert!(world.chat.last().is_some_and(|said| said.contains("shop/queue")), "{:#?}", world.chat);
}

/// Nobody knows what a command evicts, so only its age tells that the cause is not the command's work.
#[test]
fn a_new_leader_counts_an_inherited_cause_as_older_than_a_drain() {
    let mut world = with_broken_database(&json!({}));
    let claim =
        format!("alice@host/uid-alice@host/1/{}/{}", world.now, world.now + SignedDuration::from_mins(3));
    world.set_node("c", |node| {
        node.unschedulable = true;
        node.annotations.insert(names::CLAIM.into(), claim.into());
    });
    world.after(10);
    assert_eq!(world.status("p").would_block, ["BudgetUnhealthy of shop/db"]);
}

#[test]
fn a_new_leader_keeps_the_warning_until_another_plan_has_released_the_node() {
    let mut world = with_held_node("a");
    assert_eq!(world.status("p").would_block, ["BudgetUnhealthy of shop/db"]);

    world.edit_plan("repair", |plan| plan.metadata.deletion_timestamp = Some(Time(START)));
    world.after(10);
    assert!(!world.claimed("a") && world.status("p").would_block.is_empty());
}

#[test]
fn the_sign_of_an_agent_counts_while_its_pod_is_ready() {
    let mut world = weekly(&json!({}));
    world.set_node("a", |node| node.annotations.clear());
    world.set_pod("agent-b", |pod| pod.ready = false);
    world.cluster.delete_pod(&agent("c").key());
    world.run(None);
    assert!(warning(&world).starts_with("3 of 3 nodes have no working reboot component (a, b and c)"));
}

#[test]
fn plans_that_would_never_reboot_a_node_say_so() {
    for (changes, said) in [
        (
            json!({"nodes": {"when": [{"label": "drainplan.dev/reboot-requried"}]}}),
            "The nearest label is drainplan.dev/reboot-required",
        ),
        (
            json!({"nodes": {"when": [{"label": "drainplan.io/reboot-required"}]}}),
            "drainplan sets no label drainplan.io/",
        ),
        (json!({"nodes": {"when": [{"label": "reboot-required"}]}}), "The nearest label is drainplan.dev/"),
        (json!({"pace": {"topologyKey": "zoen"}}), "no selected node has the label zoen"),
        (json!({"nodes": {"when": null}, "repeat": "EachWindow"}), "nothing that would reboot 3 of 3 nodes"),
        (json!({"afterDrain": {"waitFor": "Nothing", "then": "Uncordon"}}), "requests none"),
    ] {
        assert!(warning(&weekly(&changes)).contains(said), "{changes}");
    }
}

#[test]
fn a_preflight_checks_the_nodes_that_have_no_signal_yet() {
    blocked(&json!({"preflightOnly": true})).assert_says("preflight: 1 of 3 nodes can be drained");
}

#[test]
fn many_nodes_are_rehearsed_at_once_for_a_new_spec_and_slowly_afterwards() {
    let mut world = (0..497).fold(weekly(&json!({})), |world, number| world.node(&format!("n{number}")));
    let mut cache = Cache::default();
    let mut seconds_until = |world: &mut World, reason: &str| {
        let start = world.now;
        loop {
            let decisions =
                decide(&world.plans, &world.cluster, &world.memory, world.now, &world.settings, &mut cache);
            if decisions.plans[0]
                .status
                .iter()
                .flat_map(|status| &status.warnings)
                .any(|warning| warning.reason == reason)
            {
                return world.now.duration_since(start).as_secs();
            }
            world.now = decisions.wake_at.unwrap().min(world.now + SignedDuration::from_secs(10));
            assert!(world.now.duration_since(start).as_secs() < 1000);
        }
    };
    assert_eq!(seconds_until(&mut world, "NoRebootAgent"), 0);
    let mut world = world.service("db", &["a"], Some(("maxUnavailable", 0)));
    assert_eq!(seconds_until(&mut world, "NodesWouldBlock"), 100);
}

#[test]
fn a_rehearsal_of_many_nodes_remembers_only_its_last_pods() {
    let names: Vec<String> = (0..300).map(|number| format!("n{number}")).collect();
    let mut world =
        names.iter().fold(weekly(&json!({})), |world, name| world.node(name).service(name, &[name], None));
    let references = |world: &World| -> Vec<usize> {
        names.iter().flat_map(|name| world.cluster.pods_on(name)).map(std::sync::Arc::strong_count).collect()
    };
    let before = references(&world);
    let mut cache = Cache::default();
    for _ in 0..5 {
        _ = decide(&world.plans, &world.cluster, &world.memory, world.now, &world.settings, &mut cache);
        world.now += SignedDuration::from_secs(1);
    }
    let remembered = references(&world).iter().zip(&before).filter(|(now, before)| now > before).count();
    assert!(before.len() >= 300 && remembered <= 100, "{remembered} of {}", before.len());
}

#[test]
fn another_blocking_budget_is_news() {
    let mut world = blocked(&json!({})).service("queue", &["b", "c"], Some(("maxUnavailable", 0)));
    world.after(10);
    world.after(3600);
    assert_eq!(world.chat.len(), 2, "{:#?}", world.chat);
    assert!(world.chat[1].contains("shop/queue"));
}

#[test]
fn a_new_blocker_is_seen_while_another_plan_holds_a_node() {
    let away = json!({"nodes": {"names": ["c"]}, "afterDrain": {"waitFor": "Release"}});
    let mut world = weekly(&json!({})).plan("repair", &away);
    world.run(None);
    assert!(world.claimed("c"));
    let mut cache = Cache::default();
    let mut causes = |world: &World| {
        let decisions =
            decide(&world.plans, &world.cluster, &world.memory, world.now, &world.settings, &mut cache);
        decisions.plans.into_iter().find(|it| it.plan == "p").unwrap().status.unwrap().would_block
    };
    assert!(causes(&world).is_empty());
    let mut world = world.service("db", &["a", "b"], Some(("maxUnavailable", 0)));
    world.wait(10);
    assert_eq!(causes(&world), ["BudgetNeverAllows of shop/db"]);
}

#[test]
fn the_taint_of_a_lifted_cordon_takes_no_room_away() {
    let mut world = weekly(&json!({})).service("web", &["a", "a", "a"], Some(("maxUnavailable", 1)));
    for node in ["b", "c"] {
        world.add_taint(node, "node.kubernetes.io/unschedulable");
    }
    world.after(10);
    assert!(world.warned().is_empty(), "{}", warning(&world));
}

#[test]
fn a_plan_says_that_the_controller_allows_fewer_nodes() {
    let mut world = weekly(&json!({"pace": {"maxConcurrentNodes": 3}}));
    world.settings.max_cordoned_nodes = drainplan_model::api::IntOrPercent::Int(1);
    world.after(10);
    assert!(warning(&world).starts_with("the controller allows only 1 cordoned node"));
}

#[test]
fn a_budget_that_has_recovered_after_the_run_blocks_nothing() {
    let mut world = blocked(&json!({"windows": null, "timeouts": {"idle": "1m"}}));
    world.add_label("a", names::REBOOT_REQUIRED, "true");
    world.run(None);
    world.after(120);
    assert!(world.status("p").run_has_ended());
    assert_eq!(world.status("p").blocked_on.as_deref(), Some("shop/db"));
    world.cluster.apply_budget(pdb("db", "maxUnavailable", 1));
    world.report_budgets();
    world.after(10);
    assert_eq!(world.status("p").blocked_on, None);
}

#[test]
fn a_stopped_plan_names_its_node_as_it_is_now() {
    let mut world = weekly(&json!({"windows": null}));
    world.add_label("a", names::REBOOT_REQUIRED, "true");
    world.run(None);
    world.set_node("a", |node| node.ready = "Unknown".into());
    world.after(3601);
    assert_eq!(world.status("p").blocked_on.as_deref(), Some("node a"));
    assert!(world.status("p").stopped_by[0].problem.is_some());
    assert!(world.chat.iter().any(|said| said.contains("kubectl drainplan retry p")), "{:#?}", world.chat);
    world.set_node("a", |node| node.ready = "True".into());
    world.after(10);
    assert_eq!(world.status("p").stopped_by[0].problem, None);
}

#[test]
fn a_pod_behind_a_blocked_one_is_no_second_cause() {
    let last = json!({"podSelector": {"matchLabels": {"app": "web"}}, "action": "Evict", "order": 5});
    let mut world = weekly(&json!({"pods": {"rules": [last]}})).service("web", &["a"], None).service(
        "db",
        &["a"],
        Some(("maxUnavailable", 0)),
    );
    world.run(None);
    assert_eq!(world.status("p").would_block, ["BudgetNeverAllows of shop/db"]);
}

#[test]
fn nodes_of_another_architecture_are_named() {
    let mut world = weekly(&json!({}));
    world.set_node("c", |node| {
        node.annotations.remove(names::REBOOT_AGENT);
        node.labels = node.labels.with("kubernetes.io/arch", Some("arm64"));
    });
    world.run(None);
    let said = warning(&world);
    assert!(
        said.starts_with("the reboot component does not work on arm64, so nothing would reboot c."),
        "{said}"
    );
}
