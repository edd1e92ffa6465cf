//! Tools that do not know the kind DrainPlan, such as kstatus and Argo CD, read every state of a plan correctly.

#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::fs;
use std::time::Duration;

use drainplan_model::api::DrainPlan;
use drainplan_planner::planner::Settings;
use drainplan_simulate::simulate::{
    BudgetSetup, NodeSetup, ScenarioStep, Timing, TraceEvent, WorkloadSetup, World,
};
use gitops::{Script, condition, judge, kstatus};
use harness::gitops;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

const START: Timestamp = Timestamp::constant(1_800_000_000, 0);

/// Returns every state of a plan on a small simulated cluster, from its creation on.
fn course(spec: &Value, budget: i32, more: &[(u64, ScenarioStep)]) -> Vec<Value> {
    let mut world = World::new(START, Timing::default(), Settings::default(), 1);
    world.add_node(&NodeSetup::new("a", "old", 4));
    world.add_workload(WorkloadSetup::deployment("shop", "web", 2));
    world.add_budget(&BudgetSetup::max_unavailable("shop", "web", budget));
    world.run(START + SignedDuration::from_secs(20));
    world.add_node(&NodeSetup::new("spare", "new", 10));
    world.add_process();
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "p"}, "spec": spec});
    let plan: DrainPlan = serde_json::from_value(plan).unwrap();
    let at = |seconds| START + SignedDuration::from_secs(seconds);
    world.schedule(at(21), ScenarioStep::CreatePlan(Box::new(plan)));
    for (seconds, act) in more {
        world.schedule(at(i64::try_from(*seconds).unwrap()), act.clone());
    }
    world.take_trace();
    let mut states = Vec::new();
    while world.step(at(200)) {
        for fact in world.take_trace() {
            match fact {
                TraceEvent::StepApplied(ScenarioStep::CreatePlan(_)) => {
                    let mut new = serde_json::to_value(&**world.store().plan("p").unwrap()).unwrap();
                    new["status"] = new_status();
                    states.push(new);
                }
                TraceEvent::StatusWritten { plan, .. } => states.push(serde_json::to_value(&*plan).unwrap()),
                _ => {}
            }
        }
        // Includes the states between a change by the user and the next status.
        if let Some(now) = world.store().plan("p") {
            let now = serde_json::to_value(&**now).unwrap();
            let known = states.last().map(|last| last["metadata"].clone());
            if now.get("status").is_some() && known != Some(now["metadata"].clone()) {
                states.push(now);
            }
        }
    }
    states
}

/// Returns the status that the server gives a new plan.
fn new_status() -> Value {
    let crd = serde_json::to_value(drainplan_model::api::crd()).unwrap();
    crd.pointer("/spec/versions/0/schema/openAPIV3Schema/properties/status/default").unwrap().clone()
}

fn over(changes: &Value) -> Value {
    let mut spec =
        json!({"nodes": {"names": ["a"]}, "timeouts": {"node": "20s"}, "afterDrain": {"then": "Uncordon"}});
    for (key, value) in changes.as_object().unwrap() {
        spec[key] = value.clone();
    }
    spec
}

/// Returns the results in order, without repetitions.
fn read(states: &[Value], by: impl Fn(&Value) -> String) -> Vec<String> {
    let mut read: Vec<String> = states.iter().map(by).collect();
    read.dedup();
    read
}

#[test]
fn tools_read_every_state_correctly() {
    let none = json!({"nodes": {"selector": {"matchLabels": {"pool": "nobody"}}}});
    let invalid = json!({"windows": [{"schedule": "99 * * * *", "duration": "1h"}]});
    // The window opens on 1 January; the test starts on 15 January.
    let closed = json!({"windows": [{"schedule": "0 0 1 1 *", "duration": "1h"}]});
    let suspended = json!({"suspend": true});
    let edit = |seconds, edit| vec![(seconds, ScenarioStep::EditPlan("p".to_owned(), edit))];
    let resumed = edit(60, drainplan_simulate::simulate::PlanEdit::Suspend(false));
    let named = edit(60, drainplan_simulate::simulate::PlanEdit::Names(vec!["a".to_owned()]));
    let table = [
        ("it completes", json!({}), 1, vec![], vec!["InProgress", "Current"], vec!["Progressing", "Healthy"]),
        (
            "its pods never clear",
            json!({}),
            0,
            vec![],
            vec!["InProgress", "Failed"],
            vec!["Progressing", "Degraded"],
        ),
        (
            "it selects no node",
            none,
            1,
            vec![],
            vec!["InProgress", "Failed"],
            vec!["Progressing", "Degraded"],
        ),
        (
            "it selects no node and is told better",
            json!({"nodes": {"names": ["nowhere"]}, "windows": [], "suspend": false}),
            1,
            named,
            vec!["InProgress", "Failed", "InProgress", "Current"],
            vec!["Progressing", "Degraded", "Progressing", "Healthy"],
        ),
        (
            "nobody can read it",
            invalid,
            1,
            vec![],
            vec!["InProgress", "Failed"],
            vec!["Progressing", "Degraded"],
        ),
        ("its window is shut", closed, 1, vec![], vec!["InProgress"], vec!["Progressing", "Suspended"]),
        (
            "it is suspended",
            suspended.clone(),
            1,
            vec![],
            vec!["InProgress"],
            vec!["Progressing", "Suspended"],
        ),
        (
            "it is suspended and goes on",
            suspended,
            1,
            resumed,
            vec!["InProgress", "Current"],
            vec!["Progressing", "Suspended", "Progressing", "Healthy"],
        ),
        (
            "it is deleted",
            json!({}),
            1,
            vec![(22, ScenarioStep::DeletePlan("p".to_owned()))],
            vec!["InProgress", "Terminating"],
            vec!["Progressing"],
        ),
    ];
    let script = Script::load().unwrap();
    for (what, changes, budget, more, by_kstatus, by_argo) in table {
        let states = course(&over(&changes), budget, &more);
        let wrong = states.iter().find_map(|plan| judge(&script, plan).unwrap().map(|wrong| (wrong, plan)));
        assert!(wrong.is_none(), "{what}: {wrong:#?}");
        assert_eq!(read(&states, |plan| kstatus(plan).to_owned()), by_kstatus, "{what}");
        assert_eq!(read(&states, |plan| script.health(plan).unwrap().0), by_argo, "{what}");
    }
}

#[test]
fn a_standing_plan_is_healthy_while_no_node_needs_it() {
    let standing = |label: &str, windows: Value| {
        let nodes = json!({"names": ["a"], "when": [{"label": label}]});
        over(&json!({"nodes": nodes, "repeat": "WhenNeeded", "windows": windows}))
    };
    let closed = json!([{"schedule": "0 0 1 1 *", "duration": "1h"}]);
    let table = [
        (standing("absent", json!([])), "Current", "Healthy", "NothingNeeded"),
        (standing("absent", closed.clone()), "Current", "Healthy", "NothingNeeded"),
        (standing("pool", closed), "InProgress", "Suspended", "AwaitingWindow"),
        // A drain does not remove the label.
        (standing("pool", json!([])), "InProgress", "Suspended", "NodesHeld"),
    ];
    let script = Script::load().unwrap();
    for (spec, by_kstatus, by_argo, reason) in table {
        let last = course(&spec, 1, &[]).pop().unwrap();
        let (health, message) = script.health(&last).unwrap();
        assert_eq!((kstatus(&last), &*health), (by_kstatus, by_argo), "{spec}: {message}");
        assert!(message.starts_with(reason), "{spec}: {message}");
    }
}

#[test]
fn a_new_generation_is_in_progress() {
    let states = course(&over(&json!({"nodes": {"selector": {"matchLabels": {"pool": "nobody"}}}})), 1, &[]);
    let mut stalled = states.last().unwrap().clone();
    assert_eq!((kstatus(&stalled), condition(&stalled, "Stalled")), ("Failed", Some("True")));
    let generation = stalled["metadata"]["generation"].as_i64().unwrap();
    stalled["metadata"]["generation"] = json!(generation + 1);
    assert_eq!(kstatus(&stalled), "InProgress");
    assert_eq!(Script::load().unwrap().health(&stalled).unwrap().0, "Progressing");
}

#[test]
fn a_new_plan_is_not_current() {
    let plan = json!({"metadata": {"name": "p", "generation": 1}, "status": new_status()});
    assert_eq!(kstatus(&plan), "InProgress");
    assert_eq!(
        kstatus(&json!({"metadata": {"name": "p", "generation": 1}})),
        "Current",
        "what the default is for"
    );
}

#[test]
fn broken_rules_are_noticed() {
    let states = course(&over(&json!({})), 1, &[]);
    let done = states.last().unwrap();
    let script = Script::load().unwrap();
    let with = |edit: &dyn Fn(&mut Value)| {
        let mut plan = done.clone();
        edit(&mut plan);
        judge(&script, &plan).unwrap()
    };
    assert_eq!(with(&|_| {}), None);
    let more = |kind: &'static str, status: &'static str| {
        move |plan: &mut Value| {
            let condition = json!({"type": kind, "status": status, "reason": "X", "message": "x",
                "observedGeneration": plan["status"]["observedGeneration"]});
            plan["status"]["conditions"].as_array_mut().unwrap().push(condition);
        }
    };
    for (kind, status) in
        [("Stalled", "True"), ("Stalled", "False"), ("Reconciling", "True"), ("Reconciling", "False")]
    {
        assert!(with(&more(kind, status)).is_some(), "{kind} {status}");
    }
    assert!(with(&|plan| plan["status"]["phase"] = json!("Running")).is_some());
    assert!(with(&|plan| plan["status"]["conditions"][0]["observedGeneration"] = json!(7)).is_some());
}

/// The examples use this kind and existing objects.
#[test]
fn examples_use_existing_objects() {
    let read = |file: &str| -> Value {
        let path = harness::in_repository("manifests").join(file);
        serde_saphyr::from_str(&fs::read_to_string(path).unwrap()).unwrap()
    };
    let written = read("gitops/workers.yaml");
    let plan: DrainPlan = serde_json::from_value(written.clone()).unwrap();
    assert_eq!(serde_json::to_value(plan).unwrap(), written);
    assert_eq!(read("gitops/kustomization.yaml")["resources"], json!(["workers.yaml"]));
    let check = &read("flux/kustomization.yaml")["spec"]["healthCheckExprs"][0];
    assert_eq!((&check["apiVersion"], &check["kind"]), (&written["apiVersion"], &written["kind"]));
    for key in ["current", "inProgress", "failed"] {
        assert!(check[key].as_str().unwrap().contains("status.observedGeneration"), "{key}");
    }
    let timeout: drainplan_model::api::PlanDuration =
        read("flux/kustomization.yaml")["spec"]["timeout"].as_str().unwrap().parse().unwrap();
    assert!(Duration::try_from(timeout.value()).unwrap() > Duration::from_hours(1));
    assert_eq!(read("argocd/application.yaml")["kind"], "Application");
}

/// Flux takes back changes of managers whose name begins with `kubectl`.
#[test]
fn flux_keeps_a_stopped_plan_stopped() {
    assert!(!drainplan_model::api::names::COMMAND_FIELD_MANAGER.starts_with("kubectl"));
}
