//! What the commands say about a plan: its deletion, and a spec that does not mean what it seems to.

use serde_json::{Value, json};

use super::support::{Ended, Home, Server, kubeconfig, list, status};

fn plan(uid: &str, status: &Value) -> Value {
    json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "a", "uid": uid},
        "spec": {"nodes": {"names": ["a"]}}, "status": status})
}

fn completed(uid: &str) -> Value {
    plan(uid, &json!({"phase": "Completed", "finishedAt": "2026-12-01T10:00:00Z"}))
}

/// Runs `status --watch`. It reads `first`, and then its watch lists `later`.
fn watch(home: &Home, first: Value, later: Vec<Value>, format: &str) -> Ended {
    let server = Server::start(move |request| match request.path.rsplit('/').next() {
        Some("a") => (200, first.clone()),
        Some("drainplans") => (200, list(&later)),
        _ => status(404, "not found"),
    });
    home.write(".kube/config", &kubeconfig(&[("a", &server.url, "t")]));
    home.plugin(&["status", "a", "--watch", "-o", format])
}

#[test]
fn a_watch_exits_with_3_if_its_plan_is_deleted_unfinished() {
    let (home, running) = (Home::new("deleted"), plan("old", &json!({"phase": "Running"})));
    for later in [vec![], vec![completed("new")]] {
        let ended = watch(&home, running.clone(), later.clone(), "table");
        assert!(ended.code == Some(3) && ended.stdout.starts_with("plan a was deleted before"), "{ended:#?}");
        let ended = watch(&home, running.clone(), later, "json");
        assert_eq!((ended.code, &*ended.stdout), (Some(3), ""));
        assert!(ended.stderr.contains("plan a was deleted before"), "{ended:#?}");
    }
    for (first, later) in [(running, vec![completed("old")]), (completed("old"), vec![])] {
        let ended = watch(&home, first, later, "table");
        assert!(ended.code == Some(0) && ended.stdout.starts_with("a has completed"), "{ended:#?}");
    }
}

#[test]
fn resume_does_not_say_that_a_stalled_plan_continues() {
    let home = Home::new("resume");
    let stalled = json!({"type": "Stalled", "status": "True", "reason": "NewNodeUnhealthy", "message": "",
        "lastTransitionTime": "2026-12-01T10:00:00Z"});
    for (conditions, expected) in [
        (json!([]), "plan a continues"),
        (json!([stalled]), "plan a is not suspended, but stalled with NewNodeUnhealthy"),
    ] {
        let stored = plan("a", &json!({"phase": "Running", "conditions": conditions}));
        let server = Server::start(move |_| (200, stored.clone()));
        home.write(".kube/config", &kubeconfig(&[("a", &server.url, "t")]));
        let ended = home.plugin(&["resume", "a"]);
        assert!(ended.stdout.contains(expected), "{ended:#?}");
    }
}

#[test]
fn status_says_that_a_plan_waits_for_drift() {
    let ready = json!({"type": "Ready", "status": "False", "reason": "AwaitingDrift", "message": "",
        "lastTransitionTime": "2026-12-01T10:00:00Z"});
    let stored = plan(
        "a",
        &json!({"phase": "Scheduled", "conditions": [ready], "needs": {"needed": 0, "selected": 1}}),
    );
    let server = Server::start(move |request| match request.path.rsplit('/').next() {
        Some("a") => (200, stored.clone()),
        _ => status(404, "not found"),
    });
    let home = Home::new("awaits-drift");
    home.write(".kube/config", &kubeconfig(&[("a", &server.url, "t")]));
    let ended = home.plugin(&["status", "a"]);
    assert!(ended.stdout.contains("a waits for a drifted node"), "{ended:#?}");
}

#[test]
fn create_warns_of_a_spec_that_means_something_else() {
    let home = Home::new("create-warns");
    let warnings = |flags: &[&str]| {
        let ended =
            home.plugin(&[&["create", "a", "-l", "pool=a", "--then=Uncordon", "--dry-run"], flags].concat());
        assert_eq!(ended.code, Some(0), "{ended:#?}");
        ended.stderr
    };
    assert!(warnings(&["--concurrency=201"]).contains("at most 200 nodes"));
    assert_eq!(warnings(&["--concurrency=200"]), "");
}

#[test]
fn each_command_refuses_a_schedule_with_two_day_fields() {
    let home = Home::new("two-day-fields");
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a", "uid": "a"},
        "status": {"conditions": [{"type": "Ready", "status": "True"}]}});
    let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"namespace": "t", "name": "web", "uid": "web"},
        "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "web"}}}});
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "t", "name": "done", "uid": "done"},
        "spec": {"nodeName": "a"}, "status": {"phase": "Succeeded"}});
    home.write("cluster.json", &list(&[node, budget, pod]));
    let commands = |schedule: &str| {
        let spec = json!({"nodes": {"names": ["a"]}, "afterDrain": {"then": "Uncordon"},
            "windows": [{"schedule": schedule, "duration": "6h"}]});
        let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "a"}, "spec": spec});
        home.write("plan.json", &plan);
        let create = ["create", "a", "-l", "pool=a", "--then=Uncordon", "--dry-run", "--window-duration=6h"];
        [
            home.plugin(&[&create[..], &["--window", schedule]].concat()),
            home.plugin(&["windows", "-f", "plan.json"]),
            home.plugin(&["forecast", "--from", "cluster.json", "-f", "plan.json"]),
        ]
    };
    for ended in commands("0 22 1-7 * SAT") {
        ended.fails_with("for the first Saturday write \"0 22 * * SAT#1\"");
    }
    for ended in commands("0 22 * * SAT#1") {
        assert_eq!(ended.code, Some(0), "{ended:#?}");
    }
}

#[test]
fn status_lists_the_other_plans_if_one_cannot_be_read() {
    let good = plan("good", &json!({"phase": "Running"}));
    let mut bad = good.clone();
    json_patch::merge(
        &mut bad,
        &json!({"metadata": {"name": "newer"}, "spec": {"pace": {"order": "Random"}}}),
    );
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a", "uid": "a"}});
    let server = Server::start(move |request| match request.path.rsplit('/').next() {
        Some("drainplans") => (200, list(&[bad.clone(), good.clone()])),
        Some("nodes") => (200, list(std::slice::from_ref(&node))),
        _ => (200, list(&[])),
    });
    let home = Home::new("unreadable-plan");
    home.write(".kube/config", &kubeconfig(&[("a", &server.url, "t")]));
    let ended = home.plugin(&["status"]);
    assert!(ended.code == Some(3) && ended.stdout.contains("a is running"), "{ended:#?}");
    assert!(
        ["cannot read plan newer (", "Random", "No controller seems to be running"]
            .iter()
            .all(|part| ended.stdout.contains(part)),
        "{ended:#?}"
    );
}

#[test]
fn forecast_respects_the_limit_of_the_controller() {
    let home = Home::new("forecast-limit");
    let nodes = ["a", "b", "c", "d"].map(|name| {
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "uid": name},
            "status": {"conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"bootID": name}}})
    });
    home.write("nodes.json", &json!({"apiVersion": "v1", "kind": "List", "items": nodes}));
    home.write("pod.yaml", "{apiVersion: v1, kind: Pod, metadata: {name: done, namespace: shop, uid: done}, status: {phase: Succeeded}}");
    let forecast = |limit: &str| {
        let line = format!(
            "forecast --nodes=a,b,c,d --concurrency=4 --set=pace.canary.nodes=0 --wait-for=Reboot -o json --from nodes.json pod.yaml {limit}"
        );
        home.plugin(&line.split_whitespace().collect::<Vec<_>>())
    };
    for (limit, minutes) in [("", 5), ("--max-cordoned-nodes=2", 10), ("--max-cordoned-nodes=20%", 20)] {
        let ended = forecast(limit);
        let answer: Value = serde_json::from_str(&ended.stdout).unwrap();
        assert_eq!(answer["seconds"].as_i64().map(|seconds| seconds / 60), Some(minutes), "{ended:#?}");
    }
    assert_eq!(forecast("--max-cordoned-nodes=0").code, Some(2));
}
