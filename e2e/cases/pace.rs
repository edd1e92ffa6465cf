//! The number of nodes that are drained at the same time, and the new nodes of their pods.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, PlanPhase, names};
use harness::{CaseEnv, PlanRun, Recorder, Template, cordoned, drainplan_keys, node_of, nodes, uid};
use k8s_openapi::api::core::v1::{Node, Pod};
use kube::ResourceExt as _;
use serde_json::{Value, json};

use super::case::{Case, shared};
use super::fleet::label;
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(pending_taint_moves_every_pod_once),
        shared!(drains_one_zone_after_the_other),
        shared!(never_drains_two_control_plane_nodes_at_once),
        shared!(younger_node_is_uncordoned_in_a_deadlock),
    ]
}

/// Returns the spec of a plan over these nodes with this pace.
fn paced(nodes: &[String], pace: &Value) -> Value {
    let mut spec = over(nodes, "15m", "Uncordon");
    if let Some(spec) = spec.as_object_mut() {
        spec.insert("pace".to_owned(), json!({"maxConcurrentNodes": pace}));
    }
    spec
}

/// Creates four nodes with two pods each, of two services with four replicas, and a spare node.
async fn eight_on_four(env: &CaseEnv) -> Result<([String; 4], BTreeSet<String>)> {
    let all = env.nodes(["a", "b", "c", "d"], 2).await?;
    let mut uids = BTreeSet::new();
    for app in ["web", "api"] {
        env.namespace.budget(app, &[app], json!({"maxUnavailable": 1})).await?;
        env.namespace.deployment(app, 4, &Template::new().sim("ready-after", "500ms")).await?;
    }
    for app in ["web", "api"] {
        uids.extend(env.namespace.all_ready(app, 4).await?.iter().map(uid));
        env.namespace.budget_allows(app, 4, 1).await?;
    }
    env.nodes(["spare"], 110).await?;
    for node in &all {
        nodes::resize(env.client(), node, 110).await?;
    }
    Ok((all, uids))
}

/// Fails unless every pod was evicted exactly once, none was refused, and no node carries anything of drainplan.
async fn ensure_moved_once(env: &CaseEnv, all: &[String], uids: &BTreeSet<String>) -> Result<()> {
    let evictions = env.evictions()?;
    ensure!(evictions.iter().all(|eviction| eviction.code == 201), "some were refused: {evictions:#?}");
    let accepted: BTreeSet<String> = env.accepted()?.into_iter().collect();
    ensure!(accepted == *uids, "the server accepted {accepted:?}, and the pods were {uids:?}");
    for node in all {
        env.node_becomes(node, false, &[]).await?;
    }
    Ok(())
}

/// Returns the highest number of nodes in progress in any status of the plan.
fn most_at_once(plan: &PlanRun) -> usize {
    let in_progress = |phase| matches!(phase, NodePhase::Draining | NodePhase::Maintenance);
    let counts = plan
        .statuses()
        .into_iter()
        .map(|status| status.nodes.iter().filter(|node| in_progress(node.phase)).count());
    counts.max().unwrap_or_default()
}

/// Four nodes with spare room, one after the other: the next three have the pending taint, every pod moves once, and each node is written
/// three times.
async fn pending_taint_moves_every_pod_once(env: CaseEnv) -> Result<()> {
    let (all, uids) = eight_on_four(&env).await?;
    let record = env.record_nodes().await?;
    let plan = env.plan("plan", over(&all, "15m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(most_at_once(&plan) == 1, "{} nodes were in progress at once", most_at_once(&plan));
    ensure_moved_once(&env, &all, &uids).await?;

    let mark = format!("{}:PreferNoSchedule", names::PENDING_TAINT);
    let marked = |record: &Recorder<Node>, name: &str| {
        record.with(|seen| {
            let of = seen.events.iter().filter(|event| event.object.name_any() == name);
            let carrying: Vec<bool> = of
                .filter(|event| drainplan_keys(&event.object).contains(&mark))
                .map(|event| cordoned(&event.object))
                .collect();
            carrying
        })
    };
    for (number, node) in all.iter().enumerate() {
        let carrying = marked(&record, node);
        ensure!(
            carrying.is_empty() == (number == 0),
            "{node} had the pending taint {} times",
            carrying.len()
        );
        ensure!(!carrying.contains(&true), "{node} had the pending taint while it was cordoned");
    }
    let writes = env.audit().node_writes(&all[3])?;
    let ours = writes.iter().filter(|request| request.is_from_controller() && request.code == 200);
    let (of_status, ours): (Vec<_>, Vec<_>) = ours.partition(|request| request.subresource == "status");
    ensure!(of_status.len() <= 2, "DrainInProgress is set and removed, with {} writes", of_status.len());
    let ours = ours.len();
    ensure!(
        ours == 3,
        "{} must be written to when it is tainted, claimed and uncordoned, not {ours} times",
        all[3]
    );
    Ok(())
}

/// Returns the nodes that were in progress at the same time in any status of the plan.
fn together(plan: &PlanRun) -> BTreeSet<Vec<String>> {
    let of = |status: DrainPlanStatus| {
        let draining = status.nodes.into_iter().filter(|node| node.phase == NodePhase::Draining);
        draining.map(|node| node.name).collect()
    };
    plan.statuses().into_iter().map(of).collect()
}

/// topologyKey and maxConcurrentNodes 2 with two zones of two nodes: both nodes of a zone at once, never nodes of both zones.
async fn drains_one_zone_after_the_other(env: CaseEnv) -> Result<()> {
    let (all, uids) = eight_on_four(&env).await?;
    for (node, zone) in all.iter().zip(["one", "two", "two", "one"]) {
        label(&env, node, "zone", Some(zone)).await?;
    }
    let mut spec = paced(&all, &json!(2));
    spec["pace"]["topologyKey"] = json!("zone");
    let plan = env.plan("plan", spec).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let [a, b, c, d] = all.clone();
    let apart =
        [vec![a.clone(), d.clone()], vec![b.clone(), c.clone()], vec![a], vec![b], vec![c], vec![d], vec![]];
    let seen = together(&plan);
    ensure!(seen.iter().all(|nodes| apart.contains(nodes)), "in progress together: {seen:?}");
    ensure!(apart[..2].iter().all(|nodes| seen.contains(nodes)), "never two at once: {seen:?}");
    ensure_moved_once(&env, &all, &uids).await
}

/// maxConcurrentNodes 100% of four nodes, two of them control-plane nodes: these two are never drained at the same time.
async fn never_drains_two_control_plane_nodes_at_once(env: CaseEnv) -> Result<()> {
    let (all, uids) = eight_on_four(&env).await?;
    for node in &all[..2] {
        label(&env, node, "node-role.kubernetes.io/control-plane", Some("")).await?;
    }
    let plan = env.plan("plan", paced(&all, &json!("100%"))).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let both = |nodes: &Vec<String>| all[..2].iter().all(|node| nodes.contains(node));
    let seen = together(&plan);
    ensure!(!seen.iter().any(both), "both control-plane nodes were in progress together: {seen:?}");
    ensure!(seen.iter().any(|nodes| nodes.len() == 3), "the others had to wait: {seen:?}");
    ensure_moved_once(&env, &all, &uids).await
}

/// Creates two services of two replicas on nodes a and b, with one pod of each per node. They cannot run elsewhere.
async fn two_on_two(env: &CaseEnv) -> Result<[String; 2]> {
    let all = env.nodes(["a", "b"], 110).await?;
    env.nodes(["other"], 110).await?;
    let template = Template::new().sim("ready-after", "500ms").only_on(&[&all[0], &all[1]]).apart();
    for app in ["web", "api"] {
        env.namespace.budget(app, &[app], json!({"maxUnavailable": 1})).await?;
        env.namespace.deployment(app, 2, &template).await?;
    }
    for app in ["web", "api"] {
        env.namespace.all_ready(app, 2).await?;
        env.namespace.budget_allows(app, 2, 1).await?;
    }
    Ok(all)
}

/// Returns the nodes that were uncordoned for another node, in order, with that node.
fn yields(plan: &PlanRun) -> Vec<(String, String)> {
    let mut known = Vec::new();
    for node in plan.statuses().into_iter().flat_map(|status| status.notes.yielded) {
        if !known.contains(&node) {
            known.push(node);
        }
    }
    known.into_iter().map(|node| (node.name, node.to)).collect()
}

/// Two services of two replicas with anti-affinity on the only two nodes, both drained at once. A pod is broken, so that each node waits
/// for a budget that needs the other: the node that started later is uncordoned once, and both are drained in the end.
async fn younger_node_is_uncordoned_in_a_deadlock(env: CaseEnv) -> Result<()> {
    let all = two_on_two(&env).await?;
    let [a, b] = all.clone();
    // The eviction of a broken pod does not count for its budget. So the younger node loses it, while the older node
    // waits for that budget.
    let pods = env.namespace.all_ready("api", 2).await?;
    let broken = pods.iter().find(|pod| node_of(pod) == b).context("no pod of api on b")?;
    env.namespace.break_pod(&broken.name_any()).await?;
    env.namespace
        .pods_until("api", "one looping pod", |pods| pods.iter().any(|pod| restarts(pod) > 0))
        .await?;
    env.namespace.budget_allows("api", 2, 0).await?;

    let plan = env.plan("plan", paced(&all, &json!(2))).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(yields(&plan) == [(b, a)], "gave way: {:?}", yields(&plan));
    let evictions = env.evictions()?;
    ensure!(evictions.iter().all(|eviction| eviction.code == 201), "some were refused: {evictions:#?}");
    let counted = status.pod_counts.map(|counts| counts.evicted);
    ensure!(counted == i32::try_from(env.accepted()?.len()).ok(), "the plan counts {counted:?} evicted pods");
    for node in &all {
        env.node_becomes(node, false, &[]).await?;
    }
    Ok(())
}

fn restarts(pod: &Pod) -> i32 {
    let containers = pod.status.iter().filter_map(|status| status.container_statuses.as_ref()).flatten();
    containers.map(|container| container.restart_count).max().unwrap_or_default()
}
