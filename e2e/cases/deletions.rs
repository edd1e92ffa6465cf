//! Pods that are deleted past their PDBs: by a restart, or at the deadline of their node as the last resort.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{PlanPhase, names};
use harness::{CaseEnv, Recorder, Request, Template, TestNamespace, ensure_always_ready, node_of};
use k8s_openapi::api::core::v1::{Namespace, Pod};
use k8s_openapi::api::events::v1::Event;
use kube::api::{Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, alone, shared};
use super::paste::{printed, run_confirmed};
use super::support::{TIMEOUT, over, report};
use super::surge::{as_controller, denied, ensure_only_pods_are_written, event, install};

const MEMBERS: [&str; 3] = ["db-0", "db-1", "db-2"];
const GATE: &str = "example.com/in-sync";

pub fn cases() -> Vec<Case> {
    vec![
        shared!(deletes_pods_at_the_deadline_where_allowed),
        alone!(deletes_nothing_without_the_component),
        shared!(restarts_the_members_of_a_stateful_set_one_at_a_time),
        shared!(spares_a_quorum_and_evicts_the_held_pods_at_the_deadline),
        alone!(the_component_may_only_mark_pods),
    ]
}

pub async fn allow(env: &CaseEnv, namespace: &str) -> Result<()> {
    let label = Patch::Merge(json!({"metadata": {"labels": {names::ALLOW_DELETE: "true"}}}));
    Api::<Namespace>::all(env.client()).patch(namespace, &PatchParams::default(), &label).await?;
    Ok(())
}

fn with_deletion(nodes: &[String], timeout: &str) -> Value {
    let mut spec = over(nodes, timeout, "Uncordon");
    spec["onNodeTimeout"] = json!("DeletePods");
    spec
}

/// Creates a Deployment with one pod, and a budget that never allows its eviction.
async fn blocked(namespace: &TestNamespace, name: &str, template: &Template) -> Result<()> {
    namespace.budget(name, &[name], json!({"minAvailable": 1})).await?;
    namespace.deployment(name, 1, template).await?;
    namespace.all_ready(name, 1).await?;
    namespace.budget_allows(name, 1, 0).await
}

fn deletions(env: &CaseEnv, namespace: &str) -> Result<Vec<Request>> {
    env.audit().requests(|request| {
        request.resource == "pods"
            && request.verb == "delete"
            && request.namespace == namespace
            && request.is_from_controller()
    })
}

/// onNodeTimeout DeletePods: a pod whose budget never allows an eviction is deleted at the deadline, and its budget gets an event with the
/// numbers. A pod with local data and one in a namespace without the label stay.
///
/// Three blocked pods: one is deleted, one has data that the plan does not delete, one is in a namespace without the label.
async fn deletes_pods_at_the_deadline_where_allowed(env: CaseEnv) -> Result<()> {
    install(&env, "delete-pods").await?;
    allow(&env, &env.name).await?;
    let other = env.another_namespace("other").await?;
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    let spec = |changes: Value| {
        let mut spec = with_deletion(&nodes, "15m");
        spec["pods"] = changes;
        spec
    };
    blocked(&env.namespace, "queue", &Template::new()).await?;
    blocked(&env.namespace, "cache", &Template::new().empty_dir("data")).await?;
    blocked(&other, "ledger", &Template::new()).await?;
    env.nodes(["spare"], 110).await?;

    let events = Recorder::start(Api::<Event>::namespaced(env.client(), &env.name), None).await?;
    let plan = env.plan("first", spec(json!({"whenBlocked": "EvictOthers"}))).await?;
    plan.shows("the held pods", TIMEOUT, |status| {
        status.problems().iter().any(|it| it.objects == [format!("{}/ledger", other.name)])
    })
    .await?;
    let label = printed(&env, &format!("status {} --all", plan.name), names::ALLOW_DELETE).await?;
    plan.times_out_after("node", env.node_has_conditions(a, &["DrainInProgress"])).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let left: Vec<&str> = report(&status, a)?.waiting.iter().map(|pod| pod.reason.as_str()).collect();
    ensure!(left.len() == 2 && left.contains(&"LocalData"), "left are {left:?}");
    event(&events, "BudgetOverridden", "PDB queue allowed no eviction: expected 1, healthy 1, desired 1")
        .await?;
    event(&events, "PodDeleted", "at the deadline").await?;
    let deleted = deletions(&env, &env.name)?;
    ensure!(
        deleted.len() == 1 && deleted.iter().all(|of| of.name.starts_with("queue-")),
        "deleted: {deleted:#?}"
    );
    ensure!(deletions(&env, &other.name)?.is_empty(), "pods of {} were deleted", other.name);
    let stays = |pods: Vec<Pod>| pods.iter().all(|pod| node_of(pod) == a);
    ensure!(stays(env.namespace.all_ready("cache", 1).await?) && stays(other.all_ready("ledger", 1).await?));

    // With the label, and with leave to lose the data, the others are deleted too.
    run_confirmed(&env, &label).await?;
    env.node_becomes(a, false, &[]).await?;
    let plan = env.plan("second", spec(json!({"emptyDir": "Evict"}))).await?;
    plan.times_out_after("node", env.node_has_conditions(a, &["DrainInProgress"])).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(deletions(&env, &env.name)?.len() == 2 && deletions(&env, &other.name)?.len() == 1);
    ensure!(env.evictions()?.iter().all(|eviction| eviction.code != 201), "a budget has allowed an eviction");
    Ok(())
}

/// Without the component the node is not touched, and the status names the component.
///
/// Without the component no node is touched, and the status names it.
async fn deletes_nothing_without_the_component(env: CaseEnv) -> Result<()> {
    env.installation.remove_component("delete-pods").await?;
    allow(&env, &env.name).await?;
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    blocked(&env.namespace, "queue", &Template::new()).await?;
    let watched = env.record_nodes().await?;
    let plan = env.plan("plan", with_deletion(&nodes, "15m")).await?;
    env.shows("Forbidden/NeverClears/delete", &plan, "queue-").await?;
    env.ensure_untouched(&watched, a)?;
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// Creates the StatefulSet `db` with three pods, under a PDB that requires all of them.
pub async fn database(env: &CaseEnv, template: &Template) -> Result<()> {
    env.namespace.budget("db", &["db"], json!({"minAvailable": "100%"})).await?;
    env.namespace.stateful_set("db", 3, template).await?;
    env.namespace.all_ready("db", 3).await?;
    env.namespace.budget_allows("db", 3, 0).await
}

/// Waits until a member of `db` is on a node, and lets it be Ready.
async fn let_start(env: &CaseEnv, name: &str, node: &str) -> Result<()> {
    let is_there = |pods: &[Pod]| pods.iter().any(|pod| pod.name_any() == name && node_of(pod) == node);
    env.namespace.pods_until("db", &format!("{name} on {node}"), is_there).await?;
    env.namespace.open_gate(name, GATE).await
}

/// allow Restart: the node stays untouched while the new pods would find no other. Then the plan restarts three members without waiting for
/// a deadline, and two of them are always Ready. Their PDB gets an Event, and no workload or PDB is written.
async fn restarts_the_members_of_a_stateful_set_one_at_a_time(env: CaseEnv) -> Result<()> {
    install(&env, "delete-pods").await?;
    allow(&env, &env.name).await?;
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("db", &["db"], json!({"minAvailable": "100%"})).await?;
    env.namespace.stateful_set("db", 3, &Template::new().gate(GATE)).await?;
    for name in MEMBERS {
        let_start(&env, name, &nodes[0]).await?;
    }
    env.namespace.budget_allows("db", 3, 0).await?;
    let events = Recorder::start(Api::<Event>::namespaced(env.client(), &env.name), None).await?;
    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let mut spec = over(&nodes, "15m", "KeepCordoned");
    spec["pace"] = json!({"awaitCapacity": false});
    spec["pods"] = json!({"rules": [{"allow": ["Restart"]}]});
    let plan = env.plan("plan", spec).await?;
    env.shows("AwaitingRestart/NeverClears", &plan, "db-0").await?;

    let [spare] = env.nodes(["spare"], 110).await?;
    env.shows("AwaitingRestart/WillClear", &plan, "db-1").await?;
    for name in MEMBERS {
        let_start(&env, name, &spare).await?;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.namespace.all_ready("db", 3).await?.iter().all(|pod| node_of(pod) == spare));
    ensure_always_ready(&watched, "db", 2)?;
    event(&events, "PodRestarted", "PDB db never allows an eviction").await?;
    ensure!(deletions(&env, &env.name)?.iter().filter(|request| request.code == 200).count() == 3);
    ensure_only_pods_are_written(&env)
}

/// onNodeTimeout DeletePods on two nodes at once takes one member of three at a time. A quota refuses the replacement of another pod, for
/// which a pod of a namespace without the label has waited. That pod is evicted, and both nodes are done.
async fn spares_a_quorum_and_evicts_the_held_pods_at_the_deadline(env: CaseEnv) -> Result<()> {
    install(&env, "delete-pods").await?;
    install(&env, "surge").await?;
    let (full, plain) = (env.another_namespace("full").await?, env.another_namespace("plain").await?);
    allow(&env, &env.name).await?;
    allow(&env, &full.name).await?;
    let [a] = env.nodes(["a"], 110).await?;
    blocked(&full, "queue", &Template::new()).await?;
    plain.deployment("web", 1, &Template::new()).await?;
    plain.all_ready("web", 1).await?;
    full.refuse_new_pods().await?;
    let [b] = env.nodes(["b"], 2).await?;
    database(&env, &Template::new().sim("ready-after", "2s")).await?;
    env.nodes(["spare"], 110).await?;

    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let mut spec = with_deletion(&[a.clone(), b], "15m");
    spec["pods"] = json!({"surge": "WhenBlocked"});
    spec["pace"] = json!({"maxConcurrentNodes": 2, "awaitReplacements": false});
    let plan = env.plan("plan", spec).await?;
    let is_held = plan.shows_waiting("the held pod", TIMEOUT, |_, pod| pod.pod.starts_with("web-"));
    plan.times_out_after("node", async { is_held.await.map(drop) }).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(deletions(&env, &plain.name)?.is_empty() && !deletions(&env, &full.name)?.is_empty());
    ensure_always_ready(&watched, "db", 2)
}

/// The component delete-pods lets the controller set the mark of a restart only in a namespace with the label, and change nothing else of a
/// pod. A plan with pods.surge does not take that right for its own.
async fn the_component_may_only_mark_pods(env: CaseEnv) -> Result<()> {
    env.installation.remove_component("surge").await?;
    install(&env, "delete-pods").await?;
    let nodes = env.nodes(["a"], 110).await?;
    blocked(&env.namespace, "queue", &Template::new()).await?;
    let pod = env.namespace.all_ready("queue", 1).await?.pop().context("no pod")?.name_any();
    let pods: Api<Pod> = Api::namespaced(as_controller(&env).await?, &env.name);
    let patch = async |metadata: Value| {
        pods.patch(&pod, &PatchParams::default().dry_run(), &Patch::Merge(json!({"metadata": metadata})))
            .await
    };
    let mark = json!({"annotations": {names::RESTART: "2027-01-01T00:00:00Z"}});
    denied(patch(mark.clone()).await, "only in namespaces with the label")?;
    allow(&env, &env.name).await?;
    harness::in_effect::rules(env.client()).await?;
    patch(mark.clone()).await?;
    for wrong in [
        json!({"labels": {"app": "other"}}),
        json!({"annotations": {"team": "a"}}),
        json!({"ownerReferences": null}),
    ] {
        denied(patch(wrong).await, "only change the annotation")?;
    }

    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", super::surge::with_surge(&nodes, "15m")).await?;
    plan.shows_waiting("the missing component", TIMEOUT, |_, pod| {
        pod.message.contains("components.surge=true")
    })
    .await?;
    install(&env, "surge").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let pod = env.namespace.all_ready("queue", 1).await?.pop().context("no pod")?.name_any();
    let change = |metadata: Value| Patch::Merge(json!({"metadata": metadata}));
    pods.patch(&pod, &PatchParams::default().dry_run(), &change(mark)).await?;
    denied(
        pods.patch(&pod, &PatchParams::default(), &change(json!({"labels": {"app": "other"}}))).await,
        "only hand a pod",
    )
}
