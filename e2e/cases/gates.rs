//! Conditions for the start of a node, and the owners of evicted pods.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, PlanPhase, condition};
use harness::{CaseEnv, Check, Request, Template, allowed, node_of, uid};
use k8s_openapi::api::apps::v1::ReplicaSet;
use k8s_openapi::api::core::v1::{Node, ResourceQuota};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{Condition, Time};
use kube::api::{DeleteParams, ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, alone, shared};
use super::support::{TIMEOUT, idles, over, report, says, without_room};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(does_not_trust_a_shrunk_budget),
        shared!(stops_evicting_pods_that_return),
        shared!(waits_for_replacements_before_the_next_node),
        alone!(unhealthy_nodes_stop_a_plan),
        shared!(says_what_the_next_node_waits_for),
    ]
}

fn find<'s>(status: &'s DrainPlanStatus, type_: &str) -> Option<&'s Condition> {
    status.conditions.iter().find(|condition| condition.type_ == type_)
}

/// Changes the ReplicaSet, so that its controller retries at once instead of after a growing delay.
async fn wake_replica_set_controller(env: &CaseEnv) -> Result<()> {
    let sets: Api<ReplicaSet> = Api::namespaced(env.client(), &env.name);
    for set in sets.list(&ListParams::default()).await? {
        let patch = Patch::Merge(json!({"metadata": {"annotations": {"e2e.drainplan.dev/nudge": "1"}}}));
        sets.patch(&set.name_any(), &PatchParams::default(), &patch).await?;
    }
    Ok(())
}

/// Three Deployments of one replica under one budget, and a quota that prevents replacements: after the first eviction the budget allows
/// another one, but BudgetShrunk holds it until the quota is gone.
async fn does_not_trust_a_shrunk_budget(env: CaseEnv) -> Result<()> {
    const APPS: [&str; 3] = ["one", "three", "two"];
    let [a] = env.nodes(["a"], 110).await?;
    env.namespace.budget("all", &APPS, json!({"maxUnavailable": 1})).await?;
    // The disruption controller counts a replacement before it is Ready. Otherwise its late write could refuse the next eviction.
    let template = Template::new().sim("ready-after", "3s");
    for app in APPS {
        env.namespace.deployment(app, 1, &template).await?;
    }
    for app in APPS {
        env.namespace.all_ready(app, 1).await?;
    }
    env.namespace.budget_allows("all", 3, 1).await?;
    env.nodes(["spare"], 110).await?;
    env.namespace.refuse_new_pods().await?;

    let plan = env.plan("plan", over(&[a], "15m", "Uncordon")).await?;
    env.shows("BudgetShrunk/MayClear", &plan, "").await?;
    env.namespace.budget_until("all", "refilled", |budget| allowed(budget) == Some(1)).await?;
    ensure!(env.accepted()?.len() == 1, "evicted although an owner is missing: {:#?}", env.evictions()?);
    let remembers = |status: &DrainPlanStatus| {
        status.moved.iter().any(|of| (of.evicted, of.ready_before, of.budget_expected) == (1, 1, Some(3)))
    };
    plan.shows("the owner that was moved", TIMEOUT, remembers).await?;

    let quotas: Api<ResourceQuota> = Api::namespaced(env.client(), &env.name);
    quotas.delete("full", &DeleteParams::default()).await?;
    wake_replica_set_controller(&env).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == 3, "the server accepted {:?}", env.accepted()?);
    let refused: Vec<String> =
        env.evictions()?.iter().filter(|eviction| eviction.code != 201).map(Request::line).collect();
    ensure!(refused.is_empty(), "refused: {refused:#?}");
    ensure!(status.moved.len() <= 1, "still remembered although whole: {:?}", status.moved);
    Ok(())
}

/// A pod tolerates the cordon and prefers its node: when it has returned twice, it is not evicted again, ReturnsToNode.
async fn stops_evicting_pods_that_return(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 110).await?;
    let template = Template::new().drawn_to(&a);
    env.namespace.deployment("web", 1, &template).await?;
    env.namespace.all_ready("web", 1).await?;
    // The node would be empty, and done, between two of these pods.
    let stays =
        Template::new().only_on(&[&a]).annotation("cluster-autoscaler.kubernetes.io/safe-to-evict", "false");
    env.namespace.job("report", &stays).await?;
    env.namespace.all_ready("report", 1).await?;
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(std::slice::from_ref(&a), "15m", "Uncordon")).await?;
    let returns = async {
        env.shows("ReturnsToNode/MayClear", &plan, "web-").await?;
        Ok(env.accepted()?.len())
    };
    let evicted = plan.times_out_after("node", returns).await?;
    // The exact number depends on the speed of the machine.
    ensure!(evicted >= 2, "evicted {evicted} times");
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let node = report(&status, &a)?;
    ensure!(node.reason.as_deref() == Some("TimedOut"), "{node:?}");
    ensure!(env.accepted()?.len() == evicted, "evicted again: {:#?}", env.evictions()?);
    env.node_becomes(&a, false, &[]).await
}

/// The evicted pods of the first node fit on no node: the second node is not touched, and the status quotes the scheduler. With a new node
/// the plan continues.
async fn waits_for_replacements_before_the_next_node(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 2).await?;
    env.namespace.deployment("web", 4, &Template::new().sim("ready-after", "500ms")).await?;
    let pods = env.namespace.all_ready("web", 4).await?;
    let record = env.record_nodes().await?;

    let mut spec = without_room(over(&[a.clone(), b.clone()], "15m", "KeepCordoned"));
    spec["pods"] = json!({"unbudgeted": "AllAtOnce"});
    let plan = env.plan("plan", spec).await?;
    let short = "Deployment web has 2 of 4 pods Ready: the scheduler finds no node for web-";
    says(&plan, &["why no other node starts: ", "pace.awaitReplacements", short]).await?;
    idles(&plan).await?;
    let touched = record.with(|record| {
        let of_b = record.events.iter().filter(|seen| seen.object.name_any() == b);
        of_b.filter(|seen| harness::cordoned(&seen.object)).count()
    });
    ensure!(touched == 0, "{b} was cordoned while pods of {a} were not back");
    let moved = |status: &DrainPlanStatus| {
        status.moved.iter().any(|of| (of.name.as_str(), of.evicted, of.ready_before) == ("web", 2, 4))
    };
    plan.shows("the owner that was moved", TIMEOUT, moved).await?;

    env.nodes(["spare"], 110).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let accepted = env.accepted()?;
    let missed: Vec<String> = pods.iter().map(uid).filter(|uid| !accepted.contains(uid)).collect();
    ensure!(missed.is_empty() && accepted.len() == 4, "accepted {accepted:?}, never evicted: {missed:?}");
    let back = env.namespace.all_ready("web", 4).await?;
    ensure!(back.iter().all(|pod| node_of(pod) == env.named("spare")), "not all on the spare node");
    Ok(())
}

fn at(time: Option<&Time>) -> Result<jiff::Timestamp> {
    time.map(|time| time.0).context("the time is missing")
}

/// Sets the condition DiskPressure of a node.
async fn set_disk_pressure(env: &CaseEnv, node: &str, on: bool) -> Result<()> {
    let nodes: Api<Node> = Api::all(env.client());
    let pressure = json!({"type": "DiskPressure", "status": if on { "True" } else { "False" }});
    let patch: Patch<Value> = Patch::Strategic(json!({"status": {"conditions": [pressure]}}));
    nodes.patch_status(node, &PatchParams::default(), &patch).await?;
    Ok(())
}

/// Returns the nodes that are not Ready or have a pressure condition.
async fn unhealthy(env: &CaseEnv) -> Result<Vec<String>> {
    let nodes = Api::<Node>::all(env.client()).list(&ListParams::default()).await?;
    let ill = |node: &Node| {
        let conditions = node.status.iter().filter_map(|status| status.conditions.as_ref()).flatten();
        let pairs = conditions.map(|condition| (condition.type_.as_str(), condition.status.as_str()));
        let (ready, pressed) = pairs.fold((false, false), |(ready, pressed), (type_, status)| {
            let on = status == "True";
            (ready || (on && type_ == "Ready"), pressed || (on && type_.ends_with("Pressure")))
        });
        !ready || pressed
    };
    Ok(nodes.items.iter().filter(|node| ill(node)).map(kube::ResourceExt::name_any).collect())
}

/// A node outside the plan has DiskPressure, one more than maxUnhealthyNodes: no node is touched, and NodesHealthy names the node. The plan
/// continues when the pressure has ended.
async fn unhealthy_nodes_stop_a_plan(env: CaseEnv) -> Result<()> {
    let [a, full] = env.nodes(["a", "full"], 110).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.all_ready("web", 2).await?;
    set_disk_pressure(&env, &full, true).await?;
    let record = env.record_nodes().await?;
    let mut spec = over(std::slice::from_ref(&a), "15m", "Uncordon");
    // Other cases leave nodes behind.
    let ill = unhealthy(&env).await?.len() - 1;
    spec["pace"] = json!({"maxUnhealthyNodes": ill});
    let plan = env.plan("plan", spec).await?;
    let named = |status: &DrainPlanStatus| {
        let healthy = find(status, condition::NODES_HEALTHY);
        healthy.is_some_and(|found| {
            let parts = [format!("{full} DiskPressure"), format!("pace.maxUnhealthyNodes allows {ill}")];
            found.status == "False"
                && found.reason == "TooManyUnhealthy"
                && parts.iter().all(|part| found.message.contains(part))
        })
    };
    plan.shows("that a node is unhealthy", TIMEOUT, named).await?;
    idles(&plan).await?;
    env.ensure_untouched(&record, &a)?;
    set_disk_pressure(&env, &full, false).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(report(&status, &a)?.phase == NodePhase::Done, "{status:?}");
    Ok(())
}

/// `status.waitingFor` and `kubectl get` name the slot, the soak with its end, and the blocked node. A node has its stage, and
/// `timeouts.idle` ends the plan.
async fn says_what_the_next_node_waits_for(env: CaseEnv) -> Result<()> {
    let [blocked] = &env.nodes(["c"], 110).await?;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 0})).await?;
    env.namespace.deployment("db", 1, &Template::new().only_on(&[blocked])).await?;
    env.namespace.all_ready("db", 1).await?;
    let [a, b] = &env.nodes(["a", "b"], 110).await?;
    let mut spec = over(&[a.clone(), b.clone(), blocked.clone()], "15m", "Uncordon");
    // The new nodes of other cases are not Ready for a moment, which would change the reason.
    spec["pace"] = json!({"soak": "1h", "maxUnhealthyNodes": "100%"});
    spec["afterDrain"]["waitFor"] = json!("Release");
    let plan = env.plan("plan", spec).await?;
    let (name, testbed) = (env.named("plan"), &env.installation.testbed);
    let waits_for = |reason: &'static str| {
        plan.until(reason, TIMEOUT, move |status| match &status.waiting_for {
            Some(waiting) if waiting.reason == reason => Check::Found(status.clone()),
            other => Check::NotYet(format!("{other:?}")),
        })
    };
    let release = async |node: &str| {
        let stage = plan.starts_maintenance(node, TIMEOUT).await?.stage;
        ensure!(stage.as_deref() == Some("AwaitingRelease"), "{node} is in the stage {stage:?}");
        testbed.kubectl(&["annotate", "node", node, &format!("drainplan.dev/release={name}")]).await
    };
    waits_for("AwaitingSlot").await?;
    release(a).await?;

    let status = waits_for("AwaitingSoak").await?;
    let until = at(status.waiting_for.as_ref().and_then(|waiting| waiting.until.as_ref()))?;
    ensure!(
        until.duration_since(at(report(&status, a)?.finished_at.as_ref())?).as_hours() == 1,
        "{status:?}"
    );
    let table = testbed.kubectl(&["get", "drainplan", &name]).await?;
    ensure!(table.contains("NEXT NODE") && table.contains("AwaitingSoak"), "{table}");
    plan.change(json!({"pace": {"soak": null}})).await?;
    release(b).await?;

    plan.times_out_after("idle", waits_for("Blocked")).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    ensure!(
        status.waiting_for.is_none() && report(&status, blocked)?.phase == NodePhase::Failed,
        "{status:?}"
    );
    Ok(())
}
