//! A cluster with twenty tenants, as its platform team and its tenants see it with kubectl alone.

use std::sync::Arc;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{PlanPhase, condition};
use futures::future::try_join_all;
use harness::{CaseEnv, Check, Recorder, Template, TestNamespace};
use k8s_openapi::api::events::v1::Event;
use kube::Api;
use serde_json::json;

use super::case::{Case, own};
use super::deletions::allow;
use super::support::{TIMEOUT, over};
use super::surge::{ensure_only_pods_are_written, install};

pub fn cases() -> Vec<Case> {
    vec![own!(tenants_read_what_a_run_does_to_their_pods)]
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Healthy,
    ShutDeployment,
    ShutStatefulSet,
}

async fn tenant(env: &CaseEnv, number: usize) -> Result<(TestNamespace, Kind)> {
    let namespace = env.another_namespace(&format!("team{number:02}")).await?;
    let kind = match number % 4 {
        0 | 1 => Kind::ShutDeployment,
        2 => Kind::ShutStatefulSet,
        _ => Kind::Healthy,
    };
    let allowed = i32::from(kind == Kind::Healthy);
    namespace.budget("app", &["app"], json!({"maxUnavailable": allowed})).await?;
    if kind == Kind::ShutStatefulSet {
        namespace.stateful_set("app", 2, &Template::new()).await?;
    } else {
        namespace.deployment("app", 2, &Template::new()).await?;
    }
    namespace.all_ready("app", 2).await?;
    namespace.budget_allows("app", 2, allowed).await?;
    Ok((namespace, kind))
}

/// Waits until each tenant has an Event in its own namespace that has the words for its kind.
async fn all_read(
    events: &Recorder<Event>,
    tenants: &[(TestNamespace, Kind)],
    words: impl Fn(Kind) -> &'static str,
) -> Result<()> {
    let told = events.until("each tenant has its Event", TIMEOUT, |record| {
        let has_read = |(namespace, kind): &&(TestNamespace, Kind)| {
            let own = record
                .now
                .values()
                .filter(|event| event.metadata.namespace.as_ref() == Some(&namespace.name));
            own.filter_map(|event| event.note.as_deref()).any(|note| note.contains(words(*kind)))
        };
        match tenants.iter().find(|tenant| !has_read(tenant)) {
            Some((namespace, kind)) => Check::NotYet(format!("{} lacks “{}”", namespace.name, words(*kind))),
            None => Check::Found(()),
        }
    });
    told.await
}

/// Twenty tenants, of which fifteen block: the day before, `kubectl get` names a PDB and each tenant reads its fate. The second revision
/// completes by moves and restarts, which each tenant reads beforehand and afterwards.
async fn tenants_read_what_a_run_does_to_their_pods(env: CaseEnv) -> Result<()> {
    for component in ["surge", "delete-pods"] {
        install(&env, component).await?;
    }
    let nodes = env.nodes(["a", "b", "c", "d", "e", "f"], 110).await?;
    let tenants = try_join_all((0..20).map(|number| tenant(&env, number))).await?;
    env.nodes(["spare"], 110).await?;
    let events = Recorder::start(Api::<Event>::all(env.client()), None).await?;
    let opens =
        (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(12)).strftime("0 %H * * *").to_string();
    let mut spec = over(&nodes, "15m", "KeepCordoned");
    spec["windows"] = json!([{"schedule": opens, "duration": "8h"}]);
    let plan = env.plan("kernel", spec).await?;

    plan.shows("each blocking tenant", TIMEOUT, |status| status.would_block.len() == 15).await?;
    let testbed = &env.installation.testbed;
    let row = testbed.kubectl(&["get", "drainplan", &plan.name]).await?;
    ensure!(row.contains("/app +14"), "{row}");
    let described = testbed.kubectl(&["describe", "drainplan", &plan.name]).await?;
    ensure!(described.contains("set spec.pods.surge: WhenBlocked"), "{described}");
    ensure!(described.lines().count() <= 200, "{} lines: {described}", described.lines().count());
    let is_shut = |kind| kind != Kind::Healthy;
    all_read(
        &events,
        &tenants,
        |kind| if is_shut(kind) { "app blocks the run" } else { "The run evicts pods" },
    )
    .await?;
    all_read(
        &events,
        &tenants,
        |kind| if is_shut(kind) { "would block a drain" } else { "drains nodes from" },
    )
    .await?;

    for (namespace, _) in tenants.iter().filter(|(_, kind)| *kind == Kind::ShutStatefulSet) {
        allow(&env, &namespace.name).await?;
    }
    let capped = &tenants.first().context("no tenant")?.0.name;
    testbed.kubectl(&["create", "quota", "cap", "-n", capped, "--hard=pods=2"]).await?;
    plan.change(json!({"pods": {"surge": "WhenBlocked", "rules": [{"allow": ["Restart"]}]}})).await?;
    plan.shows("that a quota has no room for a move", TIMEOUT, |status| {
        status.would_block == [format!("BudgetNeverAllows of {capped}/app")]
            && status.warnings.iter().any(|it| it.message.contains("ResourceQuota cap has no room"))
    })
    .await?;
    testbed.kubectl(&["delete", "quota", "cap", "-n", capped]).await?;
    plan.shows("no failure", TIMEOUT, |status| status.condition(condition::PREFLIGHT_PASSED).is_none())
        .await?;
    let beforehand = |kind| match kind {
        Kind::Healthy => "The run evicts pods",
        Kind::ShutDeployment => "The run moves the pods of Deployment app",
        Kind::ShutStatefulSet => "The run restarts the pods of StatefulSet app",
    };
    all_read(&events, &tenants, beforehand).await?;

    plan.change(json!({"windows": null})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    for (reason, kind) in [("PodMoving", Kind::ShutDeployment), ("PodRestarted", Kind::ShutStatefulSet)] {
        for (namespace, _) in tenants.iter().filter(|tenant| tenant.1 == kind) {
            let what = format!("{} has {reason} for both pods", namespace.name);
            let told = events.until(&what, TIMEOUT, |record| {
                let is_own = |event: &&Arc<Event>| {
                    event.metadata.namespace.as_ref() == Some(&namespace.name)
                        && event.reason.as_deref() == Some(reason)
                        && event.regarding.as_ref().is_some_and(|it| it.kind.as_deref() == Some("Pod"))
                };
                match record.now.values().filter(is_own).count() {
                    2.. => Check::Found(()),
                    fewer => Check::NotYet(format!("{fewer} Events")),
                }
            });
            told.await?;
        }
    }
    ensure_only_pods_are_written(&env)
}
