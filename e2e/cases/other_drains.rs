//! Drains that other programs perform, explained by a controller that may only read.

use anyhow::{Result, bail, ensure};
use harness::{CaseEnv, Check, Controller, Recorder, Request, Template, in_effect};
use k8s_openapi::api::events::v1::Event;
use kube::Api;
use serde_json::json;

use super::case::{Case, own};
use super::chat::Chat;
use super::metrics::value;
use super::new_plans::answers;
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![own!(explains_a_stuck_kubectl_drain_with_the_right_to_read)]
}

const VISITS: &str = "drainplan_marked_node_visits_total";

/// Waits until the metrics have these values. `None` means that the series does not exist.
async fn measures(controller: &Controller, expected: &[(&str, Option<f64>)]) -> Result<String> {
    let is_expected = |text: &str| expected.iter().all(|(series, wanted)| value(text, series) == *wanted);
    controller.answers("/metrics", &format!("{expected:?}"), TIMEOUT, is_expected).await
}

/// Waits for so many events with an action. Returns kind, name and note of each.
async fn published(events: &Recorder<Event>, action: &str, count: usize) -> Result<Vec<[String; 3]>> {
    let what = format!("{count} events with the action {action}");
    let found = events.until(&what, TIMEOUT, |record| {
        let of_action = record.now.values().filter(|event| event.action.as_deref() == Some(action));
        let told = of_action.filter_map(|event| {
            let object = event.regarding.clone()?;
            Some([object.kind?, object.name?, event.note.clone()?])
        });
        let mut told: Vec<_> = told.collect();
        told.sort();
        if told.len() >= count { Check::Found(told) } else { Check::NotYet(format!("{told:?}")) }
    });
    found.await
}

/// The real `kubectl drain` is stuck on a budget. A controller with the RBAC rules of the read-only overlay publishes events, metrics and
/// one chat message, and none about a node that is only cordoned. They end when the drain goes on. It runs no plan, and writes only events.
async fn explains_a_stuck_kubectl_drain_with_the_right_to_read(env: CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let overlay = harness::in_repository("overlays/read-only").display().to_string();
    let roles = ["apply", "--server-side", "--force-conflicts", "-k", &overlay];
    testbed.kubectl(&roles).await?;
    testbed
        .kubectl(&["scale", "-n", "drainplan-system", "deployment/drainplan-controller", "--replicas=0"])
        .await?;
    in_effect::rules(env.client()).await?;
    let since = jiff::Timestamp::now();
    let (mut chat, controller) = Chat::with_controller(&env, &["--read-only", "--budget-events=40s"]).await?;

    // The second node waits for its turn, as in an upgrade by EKS.
    let [later] = env.nodes(["later"], 10).await?;
    env.namespace.deployment("cache", 1, &Template::new()).await?;
    env.namespace.all_ready("cache", 1).await?;
    env.set_cordon(&later, true).await?;
    let [a] = env.nodes(["a"], 10).await?;
    for app in ["db", "web"] {
        env.namespace.deployment(app, 1, &Template::new()).await?;
        env.namespace.all_ready(app, 1).await?;
    }
    env.namespace.budget("db", &["db"], json!({"minAvailable": 1})).await?;
    env.namespace.budget_allows("db", 1, 0).await?;
    let [spare] = env.nodes(["spare"], 110).await?;
    let events = Recorder::start(Api::<Event>::all(env.client()), Some("type=Warning")).await?;

    let budget = format!("{{namespace=\"{}\",budget=\"db\"}}", env.namespace.name);
    let (blocking, held) = (
        format!("drainplan_budget_blocking_seconds{budget}"),
        format!("drainplan_budget_held_nodes{budget}"),
    );
    let waiting = "drainplan_pods_waiting{plan=\"\",reason=\"BudgetNeverAllows\",outlook=\"NeverClears\"}";
    let arguments = ["drain", &a, "--ignore-daemonsets", "--timeout=10m"];
    let mut drain = std::pin::pin!(testbed.kubectl(&arguments));
    let explained = async {
        let told = published(&events, "Explain", 3).await?;
        let kinds: Vec<&str> = told.iter().map(|[kind, ..]| kind.as_str()).collect();
        ensure!(kinds == ["Node", "Pod", "PodDisruptionBudget"], "{told:#?}");
        let seen = format!("Node {a} is cordoned, but not by drainplan");
        let start =
            format!("PDB {}/db blocks node {a}: it can never allow an eviction. {seen}", env.namespace.name);
        ensure!(
            told.iter().all(|[.., note]| note.starts_with(&start) && note.contains("at least 2 replicas")),
            "{told:#?}"
        );
        let described = testbed.kubectl(&["describe", "pdb", "-n", &env.namespace.name]).await?;
        ensure!(described.contains("BudgetNeverAllows"), "{described}");
        let metrics = measures(&controller, &[(waiting, Some(1.0)), (&held, Some(1.0))]).await?;
        ensure!(value(&metrics, &blocking).is_some(), "{metrics}");
        let title = format!("A drain waits for PDB {}/db\nCause: {seen}", env.namespace.name);
        ensure!(chat.has(1).await?[0].starts_with(&title), "{:#?}", chat.has(1).await?);
        let parts =
            [&format!("{a} Waiting cordon 1 pod"), "BudgetNeverAllows", &format!("evicted now: {later}.")];
        answers(&env, "status", 3, &parts).await?;

        env.plan("plan", over(std::slice::from_ref(&spare), "15m", "Uncordon")).await?;
        let refused = published(&events, "Wait", 1).await?;
        ensure!(refused[0][2].contains("the controller is read-only"), "{refused:?}");
        Ok(())
    };
    tokio::select! {
        ended = &mut drain => bail!("kubectl drain has ended: {ended:?}"),
        explained = explained => explained?,
    }

    let patch = json!({"spec": {"minAvailable": 0}}).to_string();
    testbed.kubectl(&["patch", "pdb", "db", "-n", &env.namespace.name, "--type=merge", "-p", &patch]).await?;
    drain.await?;
    let metrics = measures(&controller, &[(waiting, None), (&blocking, None), (&held, None)]).await?;
    ensure!(value(&metrics, VISITS) > Some(0.0), "{metrics}");
    answers(&env, "status", 3, &[&format!("{a} Empty cordon"), "The controller is read-only"]).await?;
    ensure!(
        published(&events, "Explain", 3).await?.len() == 3 && chat.has(1).await?.len() == 1,
        "more was reported"
    );

    let is_wrong = |it: &Request| {
        let is_event = it.resource == "events";
        it.received >= since
            && it.is_from_controller()
            && (it.code == 403 || it.is_write_of_controller() && !is_event)
    };
    let wrong: Vec<String> = env.audit().requests(is_wrong)?.iter().map(Request::line).collect();
    ensure!(wrong.is_empty(), "the controller has tried {wrong:#?}");
    Ok(())
}
