//! `dump`, and what commands say when kinds cannot be listed, with a server that has the objects of `tests/dumps/karpenter.json`.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::{Value, json};

use super::support::{Ended, Home, Server, kubeconfig, list, status};

const PLAN: [&str; 5] = ["forecast", "--nodes", "n1", "-o", "json"];

/// Starts the cluster. `other` may answer in its place, by the last word of the path.
fn cluster(
    name: &str,
    other: impl Fn(&str) -> Option<(u16, Value)> + Clone + Send + Sync + 'static,
) -> (Home, Server) {
    let objects: Value = serde_json::from_str(include_str!("../dumps/karpenter.json")).unwrap();
    let server = Server::start(move |request| {
        let plural = request.path.rsplit('/').next().unwrap();
        let is_listed = |object: &&Value| object["kind"].as_str().unwrap().to_lowercase() + "s" == plural;
        let items = objects["items"].as_array().unwrap().iter().filter(is_listed);
        other(plural).unwrap_or_else(|| (200, list(&items.cloned().collect::<Vec<_>>())))
    });
    let home = Home::new(name);
    home.write(".kube/config", &kubeconfig(&[("a", &server.url, "t")]));
    (home, server)
}

fn refusing(kinds: &'static [&str], code: u16) -> impl Fn(&str) -> Option<(u16, Value)> + Clone {
    move |plural| kinds.contains(&plural).then(|| status(code, "not now"))
}

fn dump(home: &Home, flags: &[&str]) -> Ended {
    let ended = home.plugin(&[&["dump"], flags].concat());
    home.write("dump.json", &ended.stdout);
    ended
}

fn from_dump(home: &Home, words: &[&str]) -> Ended {
    home.plugin(&[words, &["--from", "dump.json"]].concat())
}

#[test]
fn a_command_says_that_it_cannot_list_the_plans() {
    for (code, why) in [(403, "you may not list DrainPlans"), (500, "cannot list the plans: not now")] {
        let (home, _server) = cluster("unlisted-plans", refusing(&["drainplans"], code));
        let forecast = home.plugin(&PLAN);
        assert!(forecast.stdout.contains(why), "{forecast:#?}");
        for words in [&PLAN[..], &["explain", "--all"], &["nodes"], &["forecast", "kernel"]] {
            let ended = home.plugin(words);
            assert!(ended.stderr.contains(why), "{words:?}: {ended:#?}");
        }
        home.plugin(&["forecast", "kernel"]).fails_with("cannot read plan kernel");
        let overview = home.plugin(&["status"]);
        let said = overview.stdout + &overview.stderr;
        assert!(said.contains(why) && !said.contains("no plan is running"), "{said}");
    }
}

#[test]
fn the_status_of_a_failed_plan_says_that_a_retry_may_exist() {
    let failed = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "kernel"},
        "spec": {"nodes": {"names": ["n1"]}}, "status": {"phase": "Failed"}});
    let (home, _server) = cluster("unlisted-retry", move |word| match word {
        "kernel" => Some((200, failed.clone())),
        other => refusing(&["drainplans"], 403)(other),
    });
    let ended = home.plugin(&["status", "kernel"]);
    assert!(ended.stderr.contains("it is not known whether a later plan"), "{ended:#?}");
}

#[test]
fn one_unreadable_plan_hides_no_other_from_a_forecast() {
    let plan = |name: &str, order: &str| {
        json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": name, "uid": name},
            "spec": {"nodes": {"names": ["n1"]}, "pace": {"order": order}}})
    };
    let plans = list(&[plan("newer", "Random"), plan("kernel", "Fastest")]);
    let (home, _server) =
        cluster("newer-plan", move |word| (word == "drainplans").then(|| (200, plans.clone())));
    let ended = home.plugin(&["forecast", "kernel", "-o", "json"]);
    assert!(
        ended.stdout.contains(r#""plan": "kernel""#) && ended.stdout.contains("plan newer is left out"),
        "{ended:#?}"
    );
}

#[test]
fn a_cluster_without_the_definition_has_no_plans() {
    let (home, _server) = cluster("no-definition", refusing(&["drainplans", "resourceslices"], 404));
    assert_eq!(dump(&home, &[]).stderr, "");
    for words in [&PLAN[..], &["explain", "--all"], &["nodes"], &["status"]] {
        for ended in [home.plugin(words), from_dump(&home, words)] {
            let doubts = ["DrainPlans", "the plans"].iter().any(|it| ended.stderr.contains(it));
            assert!(ended.code != Some(1) && !doubts, "{words:?}: {ended:#?}");
        }
    }
}

#[test]
fn a_dump_has_the_claims_of_karpenter() {
    let forecast = |refused: &'static [&'static str]| {
        let (home, _server) = cluster("node-claims", refusing(refused, 403));
        dump(&home, &[]);
        let live = home.plugin(&["forecast"]).stdout;
        assert_eq!(from_dump(&home, &["forecast"]).stdout, live);
        live
    };
    assert_ne!(forecast(&[]), forecast(&["nodeclaims"]));
}

#[test]
fn a_dump_records_what_it_could_not_list() {
    let kinds = &["drainplans", "horizontalpodautoscalers", "leases", "persistentvolumes", "services"];
    let (home, _server) = cluster("unread-kinds", refusing(kinds, 403));
    let ended = dump(&home, &[]);
    assert!(ended.code == Some(0) && ended.stderr.contains(&kinds.join(", ")), "{ended:#?}");
    let written: Value = serde_json::from_str(&ended.stdout).unwrap();
    let record = written["items"].as_array().unwrap().last().unwrap();
    assert!(record["kind"] == "Dump" && record["unread"].as_object().unwrap().keys().eq(kinds), "{record}");
    for (words, said) in [
        (&PLAN[..], "you may not list DrainPlans"),
        (&PLAN, "list persistentvolumes"),
        (&PLAN, "cannot read the Lease"),
        (&["status"], "you may not list DrainPlans"),
        (&["nodes"], "you may not list DrainPlans"),
        (&["explain", "--all"], "you may not list DrainPlans"),
        (&["doctor", "-o", "json"], "HorizontalPodAutoscaler. They could not be listed"),
        (&["doctor"], "preStop pauses are not checked"),
    ] {
        for ended in [home.plugin(words), from_dump(&home, words)] {
            assert!(ended.stdout.contains(said) || ended.stderr.contains(said), "{words:?}: {ended:#?}");
        }
    }
}

/// Answers the requests for one kind in turn.
fn pages(kind: &'static str, answers: Vec<(u16, Value)>) -> impl Fn(&str) -> Option<(u16, Value)> + Clone {
    let asked = Arc::new(AtomicUsize::new(0));
    move |plural| (plural == kind).then(|| answers[asked.fetch_add(1, Ordering::Relaxed)].clone())
}

fn page(name: &str, token: &str) -> (u16, Value) {
    (
        200,
        json!({"metadata": {"continue": token}, "items": [{"metadata": {"namespace": "d", "name": name, "uid": name}}]}),
    )
}

#[test]
fn no_command_reads_a_dump_that_has_failed() {
    for (kind, answers) in [
        ("jobs", vec![status(403, "not now")]),
        ("nodes", vec![status(403, "not now")]),
        ("services", vec![page("first", "more"), status(500, "not now")]),
    ] {
        let (home, _server) = cluster("failed-dump", pages(kind, answers));
        dump(&home, &[]).fails_with("the dump has failed");
        for command in ["budgets", "doctor", "forecast", "nodes", "status", "lab"] {
            from_dump(&home, &[command]).fails_with("write it again with kubectl drainplan dump");
        }
    }
}

#[test]
fn a_dump_goes_on_after_its_list_has_expired() {
    let mut expired = status(410, "too old");
    expired.1["metadata"] = json!({"continue": "the-rest"});
    let (home, _server) =
        cluster("expired-list", pages("jobs", vec![page("first", "more"), expired, page("last", "")]));
    let ended = dump(&home, &[]);
    let times = |name: &str| ended.stdout.matches(&format!(r#""name":"{name}""#)).count();
    assert_eq!((ended.code, times("first"), times("last")), (Some(0), 1, 1), "{ended:#?}");
}

#[test]
fn the_dump_of_one_namespace_gets_no_forecast() {
    let (home, server) = cluster("one-namespace", refusing(&["nodes", "namespaces"], 403));
    assert_eq!(dump(&home, &["-n", "d"]).code, Some(0));
    assert!(server.paths().contains(&"/api/v1/namespaces/d/pods".to_owned()));
    for words in
        [&["budgets", "-n", "d"][..], &["explain", "--all", "-n", "d"], &["doctor", "-n", "d", "-o", "json"]]
    {
        let dumped = from_dump(&home, words);
        assert_eq!(dumped.stdout, home.plugin(words).stdout);
        assert!(dumped.stderr.contains("no other namespace than d") && dumped.code != Some(1), "{dumped:#?}");
    }
    for command in ["forecast", "status", "lab"] {
        from_dump(&home, &[command]).fails_with("needs all namespaces");
    }
    from_dump(&home, &["doctor", "-n", "other"]).fails_with("the dump has no namespace other");
}

#[test]
fn what_cannot_work_with_a_dump_is_refused() {
    let (home, _server) = cluster("dump-usage", |_| None);
    dump(&home, &[]);
    from_dump(&home, &["import", "kured"]).fails_with("a dump lacks the settings of kured");
    assert_eq!([from_dump(&home, &["dump"]).code, home.plugin(&["dump", "-o", "yaml"]).code], [Some(2); 2]);
}
