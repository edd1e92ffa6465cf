//! `afterDrain.kubeletVersion`, and the order of upgrades among plans.

use drainplan_explain::memory::JobView;
use drainplan_model::api::{JobStep, condition};

use super::jobs::failed;
use super::machines::*;
use super::*;

const MEMBER: &str = "node-role.kubernetes.io/control-plane";

fn to_version(nodes: &[&str], changes: &Value) -> World {
    let mut spec = json!({"afterDrain": {"kubeletVersion": "1.38.0"}});
    json_patch::merge(&mut spec, changes);
    fleet(nodes, "Upgrade", &spec)
}

#[test]
fn a_node_with_the_version_is_done_without_cordon_job_canary_or_soak() {
    let mut world = to_version(
        &["a", "b", "c"],
        &json!({"pace": {"soak": "1h", "canary": {}}, "jobs": {"beforeDrain": "x"}}),
    );
    world.set_version("a", "v1.38.0+k3s1");
    world.set_version("c", "v1.38.1");
    world.run(None);
    assert_eq!([world.state("a"), world.state("c")], ["Done UpToDate", "Done UpToDate"]);
    assert_eq!(world.running(), [("b", JobStep::BeforeDrain)]);
    assert!(world.node_status("p", "b").canary.is_some() && world.changes.is_empty());
    world.assert_says("c (v1.38.1) is newer than afterDrain.kubeletVersion v1.38.0, and is not downgraded");
}

#[test]
fn a_large_fleet_that_is_up_to_date_completes_with_a_short_status() {
    let names: Vec<String> = (0..300).map(|number| format!("n{number:03}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut world = to_version(&names, &json!({"afterDrain": {"kubeletVersion": "v1.37.2"}}));
    world.run(None);
    let status = world.status("p");
    assert_eq!((world.phase("p"), status.progress.as_deref()), (PlanPhase::Completed, Some("300/300")));
    assert_eq!((status.nodes.len(), world.changes.len()), (100, 0));
}

#[test]
fn the_upgrade_ends_only_at_the_target_version() {
    let mut world = to_version(&["a"], &json!({"afterDrain": {"awaitNodePods": false}}));
    world.run(None);
    world.set_version("a", "v1.37.9");
    world.run(None);
    assert_eq!(world.message_of("a"), "waits for the upgrade to v1.38.0; the kubelet is v1.37.9");
    world.set_version("a", "v1.38.0");
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn a_job_that_its_upgrade_kills_is_judged_by_the_version() {
    for target in [json!("1.38.0"), Value::Null] {
        for is_upgraded in [true, false] {
            let spec = json!({"jobs": {"maintenance": "y"}, "afterDrain": {"kubeletVersion": target}});
            let mut world = to_version(&["a"], &spec);
            world.run(None);
            world.ends(JobStep::Maintenance, failed("exit code 255 (Unknown)", true));
            // A new boot alone is no upgrade.
            world.set_node("a", |node| node.boot_id = "second".into());
            world.restart("agent-a");
            world.after(60);
            assert_eq!(world.state("a"), "Maintenance AwaitingJob");
            if is_upgraded {
                world.set_version("a", "v1.38.0");
                world.run(None);
            }
            world.after(if is_upgraded { 10 } else { 540 });
            let expected = if is_upgraded { "Done -" } else { "Failed MaintenanceJobFailed" };
            assert_eq!((world.state("a").as_str(), world.cordoned("a")), (expected, !is_upgraded));
        }
    }
}

#[test]
fn complete_does_not_replace_the_target_version() {
    for (target, phase) in [(json!("1.38.0"), PlanPhase::Running), (Value::Null, PlanPhase::Completed)] {
        let spec = json!({"jobs": {"maintenance": "y"}, "afterDrain": {"kubeletVersion": target}});
        let mut world = to_version(&["a"], &spec);
        world.run(None);
        world.ends(JobStep::Maintenance, JobView::Complete);
        assert_eq!(world.phase("p"), phase);
        if phase == PlanPhase::Running {
            world.assert_says("the Job has reported complete, but the kubelet is");
        }
    }
}

#[test]
fn different_versions_without_a_target_get_a_warning() {
    for is_preflight in [true, false] {
        let mut world = fleet(&["a", "b"], "Upgrade", &json!({"preflightOnly": is_preflight}));
        world.set_version("b", "v1.38.0");
        world.run(None);
        assert_eq!(world.warned(), ["VersionsDiffer"]);
        world.assert_says("(v1.37.2 and v1.38.0), so the plan may wait for an upgrade");
    }
}

#[test]
fn a_preflight_passes_over_the_pods_of_a_node_with_the_version() {
    let mut world = to_version(&["a", "b"], &json!({"preflightOnly": true}));
    world.set_version("a", "v1.38.0");
    world.cluster.apply_pod(Pod { owner: None, ..pod("bare", "bare", Some("a")) });
    world.run(None);
    assert_eq!(world.status("p").condition(condition::PREFLIGHT_PASSED).unwrap().status, "True");
    world.assert_says("1 of 1 node can be drained, with 0 evictions; node a: the kubelet is v1.38.0 already");
}

#[test]
fn a_run_names_later_nodes_unless_they_have_the_version() {
    let mut world = to_version(&["a"], &json!({}));
    world.run(None);
    world.join("new");
    world.join("old");
    world.set_version("new", "v1.38.0");
    world.maintain("a");
    assert_eq!((world.phase("p"), world.warned()), (PlanPhase::Completed, vec!["NodesAddedLater"]));
    world.assert_says("1 node joined after the start and was left out (old): only a new plan takes it");
}

/// Returns the plan `p` for the worker a, and the younger plan `servers` for the only member s.
fn agents_and_servers(of_servers: &Value) -> World {
    let mut world = to_version(&["a"], &json!({})).node("s");
    world.add_label("s", "pool", "servers");
    world.add_label("s", MEMBER, "");
    let mut spec = over(
        &["s"],
        &json!({"afterDrain": {"waitFor": "Upgrade"}, "pace": {"allowControlPlaneOutage": true}}),
    );
    json_patch::merge(&mut spec, of_servers);
    let mut world = world.plan("servers", &spec);
    world.run(None);
    world
}

#[test]
fn workers_wait_for_the_control_plane_of_another_plan_without_idling() {
    let mut world = agents_and_servers(&json!({}));
    world.after(1800);
    assert!(
        world
            .awaited_by("p")
            .starts_with("AwaitingControlPlane: plan servers upgrades control-plane node s first:")
    );
    assert!(world.status("p").idle_since.is_none() && !world.marked("a"));
    world.set_version("s", "v1.38.0");
    world.run(None);
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
}

#[test]
fn workers_idle_behind_a_suspended_plan() {
    let mut world = agents_and_servers(&json!({"suspend": true}));
    assert!(
        world
            .awaited_by("p")
            .contains("plan servers upgrades control-plane node s first, but that plan is suspended")
    );
    world.after(60);
    assert_eq!(world.state("a"), "Failed AwaitingControlPlane");
}

#[test]
fn no_worker_gets_a_higher_minor_version_than_the_control_plane() {
    let mut world = agents_and_servers(&json!({"preflightOnly": true}));
    assert_eq!(world.status("p").stalled_reason(), Some("AllBlocked"));
    assert!(
        world
            .awaited_by("p")
            .starts_with("AwaitingControlPlane: control-plane node s is v1.37.2, and no kubelet")
    );
    world.edit_plan("p", |plan| {
        plan.spec.after_drain.as_mut().unwrap().kubelet_version = Some("1.37.3".into());
    });
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
}

#[test]
fn two_plans_that_cannot_start_their_member_do_not_wait_for_ever() {
    let mut world = fleet(&["a", "s"], "Upgrade", &json!({})).plan("q", &fleet_plan("Upgrade", &json!({})));
    world.add_label("s", MEMBER, "");
    world.run(None);
    world.after(60);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
}

#[test]
fn workers_wait_for_a_member_whose_job_has_not_succeeded_also_for_a_patch_version() {
    let patch = json!({"waitFor": "Upgrade", "kubeletVersion": "1.37.3"});
    for (field, step, seconds, view) in [
        ("beforeDrain", JobStep::BeforeDrain, 0, failed("exit code 1", false)),
        ("maintenance", JobStep::Maintenance, 0, failed("exit code 1", false)),
        ("maintenance", JobStep::Maintenance, 1140, JobView::NotStarted("no image".to_owned())),
    ] {
        let servers = json!({"afterDrain": patch, "jobs": {field: "x"}, "timeouts": {"maintenance": "20m"}, "pace": {"allowControlPlaneOutage": true}});
        let mut world = to_version(&["a"], &servers).node("w");
        world.add_label("a", MEMBER, "");
        world.add_label("w", "pool", "agents");
        let mut world = world.plan("agents", &over(&["w"], &json!({"afterDrain": patch})));
        world.run(None);
        world.after(seconds);
        world.ends(step, view);
        world.after(30);
        assert!(!world.marked("w") && world.phase("p") == PlanPhase::Failed, "{field} {seconds}");
        assert!(
            world.awaited_by("agents").contains("node a is still v1.37.2"),
            "{}",
            world.awaited_by("agents")
        );
        world.set_version("a", "v1.37.3");
        world.run(None);
        assert!(world.cordoned("w"), "{field} {seconds}");
    }
}

#[test]
fn a_failed_job_of_the_member_is_not_blamed_on_the_version_of_workers() {
    let spec = json!({"repeat": "WhenNeeded", "maxFailedNodes": 0, "jobs": {"beforeDrain": "x"}, "pace": {"allowControlPlaneOutage": true}});
    let mut world = to_version(&["a", "w"], &spec);
    world.settings.rehearses = true;
    world.add_label("a", MEMBER, "");
    world.run(None);
    world.ends(JobStep::BeforeDrain, failed("exit code 100", false));
    world.after(30);
    let errors = world.status("p").problems().iter().filter(|problem| problem.is_error());
    assert_eq!(errors.map(|problem| &problem.reason).collect::<Vec<_>>(), ["JobFailed"]);
}

impl World {
    fn set_target(&mut self, version: &str) {
        self.edit_plan("p", |plan| {
            plan.spec.after_drain.as_mut().unwrap().kubelet_version = Some(version.to_owned());
            plan.metadata.generation = Some(plan.metadata.generation.unwrap_or_default() + 1);
        });
        self.run(None);
    }
}

/// Returns a plan that has started the worker `a` and has requested no upgrade yet, beside a control plane of v1.37.2.
fn before_the_request(repeat: &str, target: Option<&str>, is_empty: bool) -> World {
    let spec = json!({
        "repeat": repeat,
        "jobs": {"beforeDrain": "x", "maintenance": "y"},
        "afterDrain": {"kubeletVersion": target, "leaveLoadBalancers": "20s"},
    });
    let mut world = to_version(&["a"], &spec).node("s");
    world.add_label("s", MEMBER, "");
    world.add_label("s", "pool", "servers");
    world.run(None);
    if is_empty {
        world.ends(JobStep::BeforeDrain, JobView::Succeeded);
        assert_eq!(world.state("a"), "Maintenance LeavingLoadBalancers");
    }
    world
}

#[test]
fn a_new_version_must_pass_the_gates_on_a_started_node() {
    for (repeat, target) in [("WhenNeeded", Some("1.37.3")), ("Once", Some("1.37.3")), ("Once", None)] {
        for is_empty in [false, true] {
            let mut world = before_the_request(repeat, target, is_empty);
            world.set_target("1.38.0");
            if !is_empty {
                world.ends(JobStep::BeforeDrain, JobView::Succeeded);
            }
            world.after(30);
            assert_eq!((world.running(), world.cordoned("a")), (vec![], false), "{repeat} {is_empty}");
            assert!(world.awaited_by("p").contains("v1.38.0"), "{}", world.awaited_by("p"));
        }
    }
}

#[test]
fn a_new_version_repeats_the_job_before_the_drain() {
    for (version, step) in [("1.37.4", JobStep::BeforeDrain), ("v1.37.3", JobStep::Maintenance)] {
        let mut world = before_the_request("WhenNeeded", Some("1.37.3"), true);
        world.set_target(version);
        world.after(30);
        assert_eq!(world.running(), [("a", step)], "{version}");
    }
}

#[test]
fn a_reverted_version_upgrades_nothing() {
    let mut world = before_the_request("WhenNeeded", Some("1.37.3"), true);
    world.set_target("1.37.2");
    world.after(30);
    assert_eq!((world.running(), world.cordoned("a")), (vec![], false));
}

#[test]
fn a_standing_plan_finishes_the_version_that_it_has_requested() {
    let spec = json!({"repeat": "WhenNeeded", "jobs": {"maintenance": "y", "afterReturn": "z"}});
    let mut world = to_version(&["a"], &spec);
    world.run(None);
    world.set_target("1.38.1");
    world.ends(JobStep::Maintenance, JobView::Succeeded);
    assert!(world.message_of("a").contains("the upgrade to v1.38.0"), "{}", world.message_of("a"));

    world.set_version("a", "v1.38.0");
    world.run(None);
    world.after(10);
    assert_eq!(world.running(), [("a", JobStep::AfterReturn)]);
    world.wait(10);
    let version = world.step().into_iter().find_map(|request| match request {
        Request::Job(request) => request.kubelet_version,
        _ => None,
    });
    assert_eq!(version.as_deref(), Some("v1.38.0"));
}

#[test]
fn a_new_version_returns_to_the_control_plane_without_a_failed_run() {
    for version in ["v1.37.4", "v1.38.0"] {
        let spec = json!({
            "repeat": "WhenNeeded",
            "pace": {"allowControlPlaneOutage": true, "soak": "1m"},
            "afterDrain": {"kubeletVersion": "1.37.3"},
        });
        let mut world = to_version(&["s", "w"], &spec);
        world.add_label("s", MEMBER, "");
        world.run(None);
        for installed in ["v1.37.3", version] {
            assert_eq!(world.in_progress(), ["s"], "{version}");
            world.set_version("s", installed);
            world.run(None);
            world.after(10);
            world.set_target(version);
            world.after(60);
        }
        assert_eq!((world.in_progress(), world.errors().as_str()), (vec!["w"], ""));
    }
}

#[test]
fn no_kubelet_gets_ahead_of_an_api_server_that_has_no_node() {
    for (server, kubelet, starts) in [
        ("v1.37.9-eks-1a2b3c", "v1.37.2", false),
        ("v1.38.0", "v1.37.2", true),
        ("v1.37.9", "v1.38.0-rc.0", true),
    ] {
        let mut world = to_version(&["a"], &json!({"afterDrain": {"kubeletVersion": "1.38.1"}}));
        world.set_version("a", kubelet);
        world.cluster.server_version = Some(server.into());
        world.run(None);
        assert_eq!(world.cordoned("a"), starts, "{server} {kubelet}");
        assert_eq!(
            world.errors().contains("the API server is v1.37.9-eks-1a2b3c"),
            !starts,
            "{}",
            world.errors()
        );
    }
}

#[test]
fn a_crd_that_lacks_a_field_of_a_node_lets_no_further_node_start() {
    let mut world = fleet(&["a", "b"], "Reboot", &json!({}));
    world.run(None);
    world.memory.unstored_fields = vec!["columns".to_owned(), "nodes.maintenance.taints".to_owned()];
    world.maintain("a");
    world.after(3600);
    assert!(!world.cordoned("a") && !world.cordoned("b"));
    assert!(world.errors().contains("status.nodes.maintenance.taints"), "{}", world.errors());
    assert!(world.chat.iter().any(|told| told.contains("the CRD")), "{:?}", world.chat);
    world.memory.unstored_fields = vec!["columns".to_owned(), "nodes.waiting.remedy".to_owned()];
    world.run(None);
    assert!(world.announced("b"));
    assert_eq!((world.errors().as_str(), world.warned()), ("", vec!["StatusPruned"]));
}
