//! Upgrades: today's programs carry to its end what a release has stored (`e2e/released/`).

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{
    Columns, DrainPlan, DrainPlanStatus, NewNodes, NodePhase, NodeReason, NodeStage, NodeStatus, PlanPhase,
    ProblemReason, Reason, StallReason, WarningReason, names,
};
use harness::{CaseEnv, Check, PlanRun, Recorder, Request, command, is_ready, nodes, program};
use jiff::SignedDuration;
use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::{ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, own};
use super::drain_command::{run, text};
use super::fleet::{boot, label};
use super::new_plans::answers;
use super::recorded::{api, restore};
use super::spellings::{apply_until, plan};
use super::support::{TIMEOUT, report, says};
use super::surge;

pub fn cases() -> Vec<Case> {
    vec![
        own!(finishes_what_3cfe0d1_stored),
        own!(finishes_what_4b890a5_stored),
        own!(finishes_what_b6490d3_stored),
        own!(finishes_what_06d7518_stored),
        own!(finishes_what_6b9bcee_stored),
        own!(finishes_what_feea125_stored),
        own!(finishes_what_564cd01_stored),
        own!(finishes_what_4b8324a2_stored),
        own!(finishes_what_0ba36e99_stored),
        own!(finishes_what_5b028c33_stored),
    ]
}

/// Pods with this annotation are not Ready.
const NOT_READY: &str = "sim.drainplan.dev/ready";
/// Pods with this annotation end by themselves.
const COMPLETES: &str = "sim.drainplan.dev/complete-after";
/// What a plan says about a node that has lost the label of its evicted pod.
const LOST_LABEL: &str = "lacks the label disk=ssd";

/// Plans in mid-drain, in maintenance and ended, and the marks on their nodes, as this [release](../released/README.md) stored them under
/// its CRD: after the upgrade each plan reaches its end, with its deadlines and its spec unchanged.
async fn finishes_what_3cfe0d1_stored(env: CaseEnv) -> Result<()> {
    let stored = upgrade_from(&env, "3cfe0d1").await?;
    env.installation.controller.start().await?;
    finish_plans(&env, &stored).await?;
    check_columns(&env, &stored).await
}

/// The same for this release, and a Deployment with an extra replica, which the plan and `doctor` name, and the backup of `doctor --fix`.
async fn finishes_what_4b890a5_stored(env: CaseEnv) -> Result<()> {
    surge::install(&env, "surge").await?;
    let stored = upgrade_from(&env, "4b890a5").await?;
    env.installation.controller.start().await?;
    finish_plans(&env, &stored).await?;
    finish_surge(&env, &stored).await?;
    check_columns(&env, &stored).await?;
    restore_backup(&env, "4b890a5").await
}

/// Today's programs finish the plans of that release, with a Job that runs, a canary that is observed, and a check that fails.
async fn finishes_what_b6490d3_stored(env: CaseEnv) -> Result<()> {
    finish_with_jobs(&env, "b6490d3", async { Ok(()) }).await
}

/// Today's programs finish the plans of that release. Its order outlives the plan, and no other plan uncordons the nodes that its standing
/// plans keep out.
async fn finishes_what_06d7518_stored(env: CaseEnv) -> Result<()> {
    finish_with_jobs(&env, "06d7518", Box::pin(finish_standing(&env))).await
}

/// The same for this release, with the orders on its nodes, and a drain that waits for an operator.
async fn finishes_what_6b9bcee_stored(env: CaseEnv) -> Result<()> {
    let more = async { tokio::try_join!(finish_standing(&env), finish_operated(&env)).map(drop) };
    finish_with_jobs(&env, "6b9bcee", Box::pin(more)).await
}

/// The same for this release, with nodes that are watched, unhealthy, failed and retried.
async fn finishes_what_feea125_stored(env: CaseEnv) -> Result<()> {
    let more = async {
        let watches = finish_watches(&env, &[("failed-later", "Retry"), ("each-window", "Recovery")]);
        tokio::try_join!(finish_standing(&env), finish_operated(&env), watches).map(drop)
    };
    finish_with_jobs(&env, "feea125", Box::pin(more)).await
}

/// The same for this release, with its problems, nodes that recover, a possible rollback, lost nodes, and a paused drain.
async fn finishes_what_564cd01_stored(env: CaseEnv) -> Result<()> {
    finish_with_jobs(&env, "564cd01", Box::pin(finish_plans_of_564cd01(&env))).await
}

/// The same for this release, with the sizes of machines, an accepted loss of CPUs, a late reboot, the problems of a run, and columns. As
/// in the other cases of releases, each plan gets `status.columns.phase`, and an ended plan keeps the rest of its status.
async fn finishes_what_4b8324a2_stored(env: CaseEnv) -> Result<()> {
    finish_with_jobs(&env, "4b8324a2", Box::pin(finish_plans_of_4b8324a2(&env))).await
}

/// The same for this release, with a roll of Karpenter's nodes, lost labels, nodes that have lost their records, watches of silent and of
/// cordoned nodes, and the plan of the chart after a failure.
async fn finishes_what_0ba36e99_stored(env: CaseEnv) -> Result<()> {
    install_karpenter(&env).await?;
    finish_with_jobs(&env, "0ba36e99", Box::pin(finish_plans_of_0ba36e99(&env))).await
}

/// The same for this release, with a pod that is handed to its Deployment. Two plans would lose data under that release: one has a rule with
/// an order, and one is for Karpenter. Both wait until their rules allow these losses.
async fn finishes_what_5b028c33_stored(env: CaseEnv) -> Result<()> {
    install_karpenter(&env).await?;
    let more = async {
        let earlier = Box::pin(finish_plans_of_0ba36e99(&env));
        tokio::try_join!(earlier, finish_host_path(&env), finish_scratch(&env)).map(drop)
    };
    finish_with_jobs(&env, "5b028c33", Box::pin(more)).await?;

    // The stored move has ended by its eviction, and no other move has begun.
    let patches = env.audit().requests(|request| {
        request.is_from_controller()
            && request.verb == "patch"
            && request.name.starts_with("single-")
            && request.resource == "pods"
            && request.subresource.is_empty()
    })?;
    ensure!(patches.is_empty(), "{:#?}", patches.iter().map(Request::line).collect::<Vec<_>>());
    Ok(())
}

async fn install_karpenter(env: &CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    testbed.kubectl(&["apply", "-f", &folder("karpenter.yaml").display().to_string()]).await?;
    testbed.crds_established().await?;
    env.installation.add_component("karpenter").await
}

/// Finishes the plans of that release that `finish_with_jobs` leaves. Later releases have them too.
async fn finish_plans_of_0ba36e99(env: &CaseEnv) -> Result<()> {
    tokio::try_join!(
        Box::pin(finish_plans_of_4b8324a2(env)),
        finish_replacement(env),
        finish_labels(env),
        finish_lost_records(env),
        finish_silent(env),
        finish_cordoned(env),
        finish_chart_plan(env)
    )
    .map(drop)
}

/// Returns the reasons for which the pods of a node wait, in the order of their names.
fn reasons<'s>(status: &'s DrainPlanStatus, node: &str) -> Vec<&'s str> {
    let mut pods: Vec<_> = report(status, node).into_iter().flat_map(NodeStatus::waiting).collect();
    pods.sort_by_key(|pod| &pod.pod);
    pods.into_iter().map(|pod| pod.reason.as_str()).collect()
}

/// The pod with data in a hostPath volume stays when its turn has come, until its rule allows that loss.
async fn finish_host_path(env: &CaseEnv) -> Result<()> {
    let plan = PlanRun::watch(env.client(), "host-path").await?;
    env.installation.testbed.kubectl(&["delete", "pod/backup", "--namespace=shop"]).await?;
    plan.shows("that only the data keeps the node", TIMEOUT, |status| {
        reasons(status, "host-path") == [Reason::LocalData.as_str()]
    })
    .await?;
    let evictions = env.audit().evictions("shop")?;
    ensure!(!evictions.iter().any(|request| request.name.starts_with("database-")), "{evictions:?}");

    let selector = json!({"matchLabels": {"app": "database"}});
    let rule = json!({"podSelector": selector, "action": "Evict", "order": 1, "allow": ["NodeData"]});
    plan.change(json!({"pods": {"rules": [rule]}})).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(report(&status, "host-path")?.pods_evicted == 1, "plan host-path: {status:?}");
    env.node_becomes("host-path", false, &[]).await
}

/// The node that was offered to Karpenter is held again. Both nodes go only when the rules allow the losses of both their pods.
async fn finish_scratch(env: &CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let plan = PlanRun::watch(env.client(), "scratch").await?;
    let is_held = |node: &Node| node.annotations().contains_key(names::DO_NOT_DISRUPT);
    env.node_until("scratch", "node scratch is held again", is_held).await?;
    let nodes = Recorder::<Node>::start(Api::all(env.client()), None).await?;
    let losses = [Reason::LocalData.as_str(), Reason::Unmanaged.as_str()];
    plan.shows("both losses", TIMEOUT, |status| reasons(status, "scratch") == losses).await?;

    let rule = |app: &str, loss: &str| json!({"podSelector": {"matchLabels": {"app": app}}, "allow": [loss]});
    plan.change(json!({"pods": {"rules": [rule("cache", "EmptyDir")]}})).await?;
    plan.shows("the other loss in a new status", TIMEOUT, |status| {
        status.observed_generation == Some(2) && reasons(status, "scratch") == [Reason::Unmanaged.as_str()]
    })
    .await?;
    let was_offered = nodes.with(|record| {
        record
            .events
            .iter()
            .any(|seen| seen.object.name_any().starts_with("scratch") && !is_held(&seen.object))
    });
    ensure!(!was_offered, "a node of plan scratch has lost its hold");

    plan.change(json!({"pods": {"rules": [rule("cache", "EmptyDir"), rule("shell", "Unmanaged")]}})).await?;
    for name in ["scratch", "scratch-2"] {
        let is_offered = |node: &Node| nodes::cordoned(node) && !is_held(node);
        env.node_until(name, &format!("node {name} is offered"), is_offered).await?;
        testbed.kubectl(&["delete", "nodes,nodeclaims", name]).await?;
        let on_node = format!("--field-selector=spec.nodeName={name}");
        testbed.kubectl(&["delete", "pods", "--namespace=shop", &on_node, "--force"]).await?;
    }
    plan.shows("the end of its first run", TIMEOUT, |status| {
        let last = status.last_run.as_ref();
        last.is_some_and(|last| (last.run, last.phase, last.node_counts.done) == (1, PlanPhase::Completed, 2))
    })
    .await?;
    plan.holds_nothing(TIMEOUT).await
}

/// The nodes keep their turns and their holds, and the last node waits until the new node has the pod that the old nodes had.
async fn finish_replacement(env: &CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let plan = PlanRun::watch(env.client(), "replaced").await?;
    let nodes = Recorder::<Node>::start(Api::all(env.client()), None).await?;
    let new_nodes = plan
        .until("has its new nodes", TIMEOUT, |status| Check::Found(status.notes.new_nodes.clone()))
        .await?;
    ensure!(
        new_nodes.as_ref().is_some_and(|new| new.unhealthy_since.contains_key("replaced-new")),
        "the new nodes of plan replaced: {new_nodes:?}"
    );
    plan.change(json!({"timeouts": {"node": "2h"}})).await?;
    plan.shows("both turns and the same new node in a new status", TIMEOUT, |status| {
        let stage = |node| report(status, node).ok()?.stage.as_deref();
        let mut now = status.notes.new_nodes.clone();
        let broken = now.as_mut().and_then(|now| now.broken.take());
        status.observed_generation == Some(2)
            && now == new_nodes.clone().map(|stored| NewNodes { broken: None, ..stored })
            && broken.is_some_and(|node| node.name == "replaced-new")
            && stage("replaced-2") == Some(NodeStage::Replacing.as_str())
            && stage("replaced-3") == Some(NodeStage::AwaitingKarpenter.as_str())
    })
    .await?;

    testbed.kubectl(&["delete", "nodes,nodeclaims", "replaced-2", "replaced-3"]).await?;
    plan.shows("that the last node waits", TIMEOUT, |status| {
        let reason = status.waiting_for.as_ref().map(|wait| wait.reason.as_str());
        report(status, "replaced-3").is_ok_and(|node| node.phase == NodePhase::Done)
            && reason == Some(NodeReason::AwaitingNewNode.as_str())
    })
    .await?;
    let is_held = |node: &Node| node.annotations().contains_key(names::DO_NOT_DISRUPT);
    for (name, held) in [("replaced-2", false), ("replaced-3", false), ("replaced-4", true)] {
        let has_changed = nodes.with(|record| {
            record.events.iter().any(|seen| seen.object.name_any() == name && is_held(&seen.object) != held)
        });
        ensure!(!has_changed, "the hold of node {name} has changed");
    }

    let ready = format!("{NOT_READY}-");
    testbed.kubectl(&["annotate", "pods", "--namespace=shop", "--selector=app=agent", &ready]).await?;
    env.node_until("replaced-4", "node replaced-4 is offered", |node| {
        nodes::cordoned(node) && !is_held(node)
    })
    .await?;
    testbed.kubectl(&["delete", "nodes,nodeclaims", "replaced-4"]).await?;
    plan.shows("the end of its first run", TIMEOUT, |status| {
        let last = status.last_run.as_ref();
        last.is_some_and(|last| (last.run, last.phase, last.node_counts.done) == (1, PlanPhase::Completed, 4))
    })
    .await?;
    plan.holds_nothing(TIMEOUT).await
}

/// Waits until a plan says that its node lacks the label that the evicted pod selects. Then the node gets that label, and is back.
async fn finish_with_label(env: &CaseEnv, name: &str) -> Result<()> {
    let plan = PlanRun::watch(env.client(), name).await?;
    plan.change(json!({"timeouts": {"node": "2h"}})).await?;
    plan.shows("the lost label in a new status", TIMEOUT, |status| {
        let message = report(status, name).ok().and_then(|node| node.message.as_deref());
        status.observed_generation == Some(2) && message.is_some_and(|text| text.contains(LOST_LABEL))
    })
    .await?;
    env.node_is_cordoned(name).await?;
    label(env, name, "disk", Some("ssd")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes(name, false, &[]).await
}

/// A node must get its label back, unless a person has accepted the same loss on another node of its plan. An old taint does not count.
async fn finish_labels(env: &CaseEnv) -> Result<()> {
    finish_with_label(env, "unlabelled").await?;
    label(env, "relabelled-2", "disk", None).await?;
    boot(env, "relabelled-2").await?;
    ends(env, "relabelled", PlanPhase::Completed).await?;
    env.node_becomes("relabelled-2", false, &[]).await
}

/// The status alone says what a node must have, both during its maintenance and after its failure.
async fn finish_lost_records(env: &CaseEnv) -> Result<()> {
    finish_with_label(env, "registered").await?;

    let plan = PlanRun::watch(env.client(), "unrecorded").await?;
    let status = decided_anew(&plan).await?;
    ensure!(status.stopped_by.iter().any(|node| node.name == "unrecorded"), "plan unrecorded: {status:?}");
    ensure!(status.stall() == Some(StallReason::NodeNotBack), "plan unrecorded: {status:?}");
    answers(env, "resume unrecorded --accept --yes", 0, &[LOST_LABEL, "it is uncordoned"]).await?;
    env.node_becomes("unrecorded", false, &[]).await
}

/// The watch of a silent node goes on, and a node that has failed by its silence recovers.
async fn finish_silent(env: &CaseEnv) -> Result<()> {
    env.node_becomes("silent", false, &protected()).await?;
    env.installation.testbed.kubelet("silent", "alive").await?;
    env.node_becomes("silent", false, &[]).await?;
    accept_failure(env, "power-cut", "Recovery").await
}

/// A person may switch off a node that they have emptied during its watch, but not a node that was never in service with its update.
async fn finish_cordoned(env: &CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    for node in ["emptied", "inherited"] {
        testbed.kubelet(node, "not-ready").await?;
    }
    // The controller sees the nodes in this order.
    env.node_becomes("inherited", true, &protected()).await?;
    let status = decided_anew(&PlanRun::watch(env.client(), "emptied").await?).await?;
    ensure!(status.notes.worse_nodes.is_empty(), "plan emptied: {status:?}");
    testbed.kubelet("inherited", "alive").await?;
    for node in ["emptied", "inherited"] {
        env.node_becomes(node, true, &[]).await?;
    }
    Ok(())
}

/// Only a changed spec retries a failed node, and new defaults change no spec. So the next run waits until a person has accepted the node.
async fn finish_chart_plan(env: &CaseEnv) -> Result<()> {
    let (name, second) = ("drainplan-reboot", "drainplan-reboot-2");
    let plan = PlanRun::watch(env.client(), name).await?;
    let status = decided_anew(&plan).await?;
    ensure!(status.stall() == Some(StallReason::NodeNotBack), "plan {name}: {status:?}");
    for status in plan.statuses() {
        let last = status.last_run.as_ref().map(|last| (last.run, last.phase));
        ensure!(
            status.run == Some(1) && last == Some((1, PlanPhase::Failed)),
            "plan {name} has started again: {status:?}"
        );
    }

    label(env, name, names::REBOOT_REQUIRED, None).await?;
    env.annotate_node(second, names::REBOOT_AGENT, Some("")).await?;
    answers(env, &format!("resume {name} --accept --yes"), 0, &["it is uncordoned"]).await?;
    boot(env, second).await?;
    label(env, second, names::REBOOT_REQUIRED, None).await?;
    plan.needs_nothing(TIMEOUT).await?;
    env.node_becomes(name, false, &[]).await?;
    env.node_becomes(second, false, &[]).await
}

/// Returns a status that today's controller has written. It pauses and resumes the plan, because any other change of the spec is a retry.
async fn decided_anew(plan: &PlanRun) -> Result<DrainPlanStatus> {
    plan.change(json!({"suspend": true})).await?;
    let generation = plan.change(json!({"suspend": null})).await?.metadata.generation;
    plan.until("has a new status", TIMEOUT, |status| {
        if status.observed_generation == generation {
            Check::Found(status.clone())
        } else {
            Check::NotYet(format!("it has that of generation {:?}", status.observed_generation))
        }
    })
    .await
}

/// Finishes the plans of that release that `finish_with_jobs` leaves. Later releases have them too.
async fn finish_plans_of_4b8324a2(env: &CaseEnv) -> Result<()> {
    tokio::try_join!(
        Box::pin(finish_plans_of_564cd01(env)),
        finish_sizes(env),
        finish_mixed(env),
        finish_late(env),
        finish_histories(env),
        finish_window(env)
    )
    .map(drop)
}

/// Finishes the plans of that release that `finish_with_jobs` leaves. Later releases have them too.
async fn finish_plans_of_564cd01(env: &CaseEnv) -> Result<()> {
    let failures = [("failed-later", "Recovery"), ("each-window", "Recovery"), ("undone", "Retry")];
    tokio::try_join!(
        finish_standing(env),
        finish_operated(env),
        finish_watches(env, &failures),
        finish_losses(env),
        finish_paused(env)
    )
    .map(drop)
}

/// A machine must get its stored CPUs back, unless a person has accepted the same loss on another node of its plan.
async fn finish_sizes(env: &CaseEnv) -> Result<()> {
    let all_nodes = Api::<Node>::all(env.client());
    let params = PatchParams::default();
    let cpus = |count: &str| Patch::Merge(json!({"status": {"capacity": {"cpu": count}}}));

    let smaller = PlanRun::watch(env.client(), "smaller").await?;
    smaller.change(json!({"timeouts": {"node": "2h"}})).await?;
    let misses_cpus = |status: &DrainPlanStatus| {
        let message = report(status, "smaller").ok().and_then(|node| node.message.as_deref());
        status.observed_generation == Some(2) && message.is_some_and(|text| text.contains("16 of 32 CPUs"))
    };
    smaller.shows("the lost CPUs in a new status", TIMEOUT, misses_cpus).await?;
    all_nodes.patch_status("smaller", &params, &cpus("32")).await?;
    smaller.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes("smaller", false, &[]).await?;

    all_nodes.patch_status("resized-2", &params, &cpus("16")).await?;
    boot(env, "resized-2").await?;
    ends(env, "resized", PlanPhase::Completed).await?;
    env.node_becomes("resized-2", false, &[]).await
}

/// The plan still knows of the success before its worse node.
async fn finish_mixed(env: &CaseEnv) -> Result<()> {
    let plan = PlanRun::watch(env.client(), "mixed").await?;
    env.installation.testbed.kubelet("mixed-2", "not-ready").await?;
    plan.change(json!({"timeouts": {"node": "2h"}})).await?;
    plan.shows("both successes in a new status", TIMEOUT, |status| {
        status.observed_generation == Some(2)
            && status.notes.last_success.is_some()
            && status.notes.worse_nodes.iter().any(|node| node.previous_success.is_some())
    })
    .await?;
    env.installation.testbed.kubelet("mixed-2", "alive").await?;
    env.node_becomes("mixed-2", false, &[]).await
}

/// The reboot after the deadline does not count as a rollback.
async fn finish_late(env: &CaseEnv) -> Result<()> {
    answers(env, "resume came-late --accept --yes", 0, &["it came back late", "it is uncordoned"]).await?;
    env.node_becomes("came-late", false, &[]).await
}

/// A status keeps the problems of its run, and a record keeps its requester and the earlier reboot.
async fn finish_histories(env: &CaseEnv) -> Result<()> {
    boot(env, "cut-off").await?;
    let status = ends(env, "cut-off", PlanPhase::Completed).await?;
    let problem = status.notes.run_problems.iter().find(|problem| problem.has(ProblemReason::WorkCutOff));
    ensure!(problem.is_some_and(|problem| problem.objects.len() == 1), "plan cut-off: {status:?}");

    boot(env, "again").await?;
    ends(env, "again", PlanPhase::Completed).await?;
    env.node_becomes("again", false, &[]).await?;
    let node = Api::<Node>::all(env.client()).get("again").await?;
    let record = node.annotations().get(names::MAINTENANCE).context("node again has no record")?;
    let record: Value = serde_json::from_str(record)?;
    ensure!(
        record["requester"] == json!({"user": "alice", "reason": "new firmware"})
            && record["earlierReboot"].is_string(),
        "the record of node again: {record}"
    );
    Ok(())
}

/// The column NEXT NODE has the window as long as the plan waits for it.
async fn finish_window(env: &CaseEnv) -> Result<()> {
    let next_node = |status: &DrainPlanStatus| status.columns.as_ref()?.next_node.clone();
    let plan = PlanRun::watch(env.client(), "leap-day").await?;
    plan.change(json!({"timeouts": {"node": "30m"}})).await?;
    plan.shows("the window in a new status", TIMEOUT, |status| {
        status.observed_generation == Some(2) && next_node(status).is_some_and(|at| at.contains("-02-29"))
    })
    .await?;
    plan.change(json!({"windows": null})).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(next_node(&status).is_none(), "plan leap-day: {status:?}");
    Ok(())
}

/// Each plan has the column PHASE. A plan that the release has ended gets its columns, and keeps the rest of its status.
async fn check_columns(env: &CaseEnv, stored: &BTreeMap<String, Value>) -> Result<()> {
    for plan in Api::<DrainPlan>::all(env.client()).list(&ListParams::default()).await? {
        let name = plan.name_any();
        let run = PlanRun::watch(env.client(), &name).await?;
        let now = run.until("has columns.phase", TIMEOUT, |status| {
            if status.columns.as_ref().is_some_and(|columns| columns.phase.is_some()) {
                Check::Found(status.clone())
            } else {
                Check::NotYet(format!("its columns are {:?}", status.columns))
            }
        });
        let now = now.await?;
        let before = stored.get(&name).map(|before| &before["status"]);
        if let Some(before) = before.filter(|before| before["finishedAt"].is_string()) {
            let mut expected: DrainPlanStatus = serde_json::from_value(before.clone())?;
            expected.columns = Some(Columns {
                phase: before["phase"].as_str().map(str::to_owned),
                nodes: expected.progress.clone(),
                next_node: expected.waiting_for.as_ref().map(|wait| wait.reason.clone()),
            });
            ensure!(now == expected, "the status of the ended plan {name} is {now:?}, and not {expected:?}");
        }
    }
    Ok(())
}

/// The lost nodes stop the plan until a person accepts them. Then its last node gets its turn.
async fn finish_losses(env: &CaseEnv) -> Result<()> {
    let plan = PlanRun::watch(env.client(), "losses").await?;
    plan.change(json!({"timeouts": {"node": "2h"}})).await?;
    plan.shows("the stop in a new status", TIMEOUT, |status| {
        status.observed_generation == Some(2)
            && status.stopped_by.iter().any(|node| node.ends_by == "Acceptance")
    })
    .await?;
    answers(env, "resume losses --accept --yes", 0, &["gone-2", "it was deleted"]).await?;
    env.node_in_maintenance("losses").await.map(drop)
}

/// The paused drain has kept its node, and goes on.
async fn finish_paused(env: &CaseEnv) -> Result<()> {
    let plan = PlanRun::watch(env.client(), "paused").await?;
    answers(env, "resume paused", 0, &["plan paused continues"]).await?;
    plan.shows("the same drain with a new deadline", TIMEOUT, |status| {
        let node = report(status, "paused").ok();
        node.and_then(|node| node.maintenance.as_ref()).is_some_and(|node| node.resumed_at.is_some())
    })
    .await?;
    env.installation.testbed.kubectl(&["delete", "pod/paused", "--namespace=default"]).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes("paused", false, &[]).await
}

/// The watches go on, and the failures keep their rules. `failures` has each failed node, with what ends its stop.
async fn finish_watches(env: &CaseEnv, failures: &[(&str, &str)]) -> Result<()> {
    let testbed = &env.installation.testbed;
    let protected = protected();
    env.node_becomes("retried", false, &protected).await?;
    for node in ["worse", "watched"] {
        testbed.kubelet(node, "not-ready").await?;
        env.node_becomes(node, false, &protected).await?;
        testbed.kubelet(node, "alive").await?;
        env.node_becomes(node, false, &[]).await?;
    }
    for &(name, end) in failures {
        accept_failure(env, name, end).await?;
    }
    Ok(())
}

/// Returns the marks of a node that is unhealthy during its watch.
fn protected() -> [String; 1] {
    [format!("{}={},{}", names::MARKS, names::SCALE_DOWN_DISABLED, names::DO_NOT_DISRUPT)]
}

/// Waits until a plan says that `end` ends the stop by its node, and accepts that node.
async fn accept_failure(env: &CaseEnv, name: &str, end: &str) -> Result<()> {
    let plan = PlanRun::watch(env.client(), name).await?;
    plan.shows(end, TIMEOUT, |status| status.stopped_by.iter().any(|node| node.ends_by == end)).await?;
    answers(env, &format!("resume {name} --accept --yes"), 0, &["it is uncordoned"]).await?;
    env.node_becomes(name, false, &[]).await
}

/// The other pod of the node still waits for the operator.
async fn finish_operated(env: &CaseEnv) -> Result<()> {
    let plan = PlanRun::watch(env.client(), "operated").await?;
    plan.change(json!({"timeouts": {"node": "2h"}})).await?;
    plan.shows("both pods in a new status", TIMEOUT, |status| {
        status.observed_generation == Some(2)
            && status.nodes.iter().any(|node| node.waiting.len() == 2 && node.awaiting_operators.len() == 1)
    })
    .await?;
    env.installation.testbed.kubectl(&["delete", "pdb/operated", "--namespace=default"]).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes("operated", false, &[]).await
}

/// Finishes the plans of a release that has Jobs. `more` finishes those that later releases have added.
async fn finish_with_jobs(
    env: &CaseEnv,
    release: &str,
    more: impl Future<Output = Result<()>>,
) -> Result<()> {
    surge::install(env, "surge").await?;
    env.installation.add_component("jobs").await?;
    let mut stored = upgrade_from(env, release).await?;
    let controller = env.installation.controller.with(&["--jobs-namespace", names::JOBS_NAMESPACE])?;
    controller.start().await?;
    stored.retain(|name, _| {
        !["job", "canary", "checked", "kept-out", "ordered", "stalled", "operated", "losses", "paused"]
            .contains(&name.as_str())
            && !["smaller", "mixed", "leap-day", "host-path", "scratch"].contains(&name.as_str())
            && !["replaced", "unlabelled", "registered", "unrecorded", "emptied", "drainplan-reboot"]
                .contains(&name.as_str())
    });
    tokio::try_join!(
        finish_plans(env, &stored),
        finish_job(env),
        finish_canary(env),
        finish_check(env),
        Box::pin(more)
    )?;
    finish_surge(env, &stored).await?;
    check_columns(env, &stored).await?;
    restore_backup(env, release).await
}

/// The label counts as an order, and the marks of the standing plans protect their nodes.
async fn finish_standing(env: &CaseEnv) -> Result<()> {
    let ordered = PlanRun::watch(env.client(), "ordered").await?;
    ordered.delete().await?;
    says(&ordered, &["the plan is deleted when node ordered is back"]).await?;
    boot(env, "ordered").await?;
    ordered.gone(TIMEOUT).await?;
    env.node_becomes("ordered", false, &[]).await?;

    for node in ["kept-out", "stalled"] {
        label(env, node, "later", Some("true")).await?;
    }
    let spec = json!({"nodes": {"selector": {"matchLabels": {"later": "true"}}}, "afterDrain": {"then": "Uncordon"}});
    let later = env.plan("later", spec).await?;
    later.ends(PlanPhase::Completed, TIMEOUT).await?;
    later.holds_nothing(TIMEOUT).await?;
    env.node_becomes("kept-out", true, &[format!("{}=kept-out", names::KEPT_CORDONED)]).await?;
    let marks = [format!("{}=stalled", names::LEFT_CORDONED), format!("{}=true", names::REBOOT_REQUIRED)];
    env.node_becomes("stalled", true, &marks).await?;
    says(&PlanRun::watch(env.client(), "stalled").await?, &["stalled failed its maintenance"]).await
}

/// The Job that runs is followed to its end, and only the one that was still to come is created.
async fn finish_job(env: &CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let (selector, end) = (format!("--selector={}=maintenance", names::JOB), format!("{COMPLETES}=100ms"));
    testbed.kubectl(&["annotate", "pods", "-n", names::JOBS_NAMESPACE, &selector, &end]).await?;
    boot(env, "job").await?;
    ends(env, "job", PlanPhase::Completed).await?;
    let pods =
        Api::<Pod>::namespaced(env.client(), names::JOBS_NAMESPACE).list(&ListParams::default()).await?;
    let mut steps: Vec<&String> = pods.iter().filter_map(|pod| pod.labels().get(names::JOB)).collect();
    steps.sort();
    ensure!(steps == ["after-return", "before-drain", "maintenance"], "pods of Jobs: {steps:?}");
    env.node_becomes("job", false, &[]).await
}

/// The canary is still observed, and is not maintained again.
async fn finish_canary(env: &CaseEnv) -> Result<()> {
    let plan = PlanRun::watch(env.client(), "canary").await?;
    plan.change(json!({"pace": {"canary": {"soak": "2h"}}})).await?;
    plan.shows("two hours from the end of the canary", TIMEOUT, |status| {
        let done = report(status, "canary").ok().and_then(|node| node.finished_at.as_ref());
        let until = status.waiting_for.as_ref().and_then(|wait| wait.until.as_ref());
        done.zip(until).is_some_and(|(done, until)| until.0 >= done.0 + SignedDuration::from_hours(2))
    })
    .await?;
    plan.change(json!({"pace": {"canary": {"soak": "1s"}}})).await?;
    boot(env, "follower").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes("canary", false, &[]).await?;
    env.node_becomes("follower", false, &[]).await
}

async fn finish_check(env: &CaseEnv) -> Result<()> {
    label(env, "checked", "repaired", Some("true")).await?;
    ends(env, "checked", PlanPhase::Completed).await.map(drop)
}

/// The move ends. If the release has added a replica for it, the plan and `doctor` print the command that takes this replica back.
async fn finish_surge(env: &CaseEnv, stored: &BTreeMap<String, Value>) -> Result<()> {
    let status = completes_with_new_pods(env, "surge").await?;
    env.node_becomes("surge", false, &[]).await?;
    let deployments = Api::<Deployment>::namespaced(env.client(), "default");
    let doctor = async || Ok::<_, anyhow::Error>(text(&run(env, &["doctor", "-n", "default"]).await?));
    if stored.get("surge").is_some_and(|plan| plan["status"]["surges"].is_array()) {
        let command = "scale deployment/single -n default --current-replicas=2 --replicas=1";
        let warning =
            status.warnings.iter().find(|it| it.known_reason() == Some(WarningReason::ExtraReplica));
        ensure!(warning.is_some_and(|it| it.message.contains(command)), "plan surge: {status:?}");
        answers(env, "status surge", 0, &["Deployment default/single", command]).await?;
        let report = doctor().await?;
        ensure!(report.contains(&format!("\n  kubectl {command}")), "doctor says: {report}");
        env.installation.testbed.kubectl(&command.split(' ').collect::<Vec<_>>()).await?;
    }
    let replicas = deployments.get("single").await?.spec.replicas;
    ensure!(replicas == Some(1), "the extra replica stays: {replicas:?}");
    let report = doctor().await?;
    ensure!(
        !report.contains("kubectl scale deployment/single -n default --current"),
        "doctor says: {report}"
    );
    Ok(())
}

async fn restore_backup(env: &CaseEnv, release: &str) -> Result<()> {
    let budgets: Api<PodDisruptionBudget> = Api::namespaced(env.client(), "shop");
    let allows_none = async || {
        let spec = serde_json::to_value(budgets.get("cart").await?.spec)?;
        anyhow::Ok(spec == json!({"maxUnavailable": 0, "selector": {"matchLabels": {"app": "cart"}}}))
    };
    ensure!(!allows_none().await?, "doctor --fix had not changed the PDB");
    let mut restore = Command::new(program("kubectl-drainplan")?);
    restore.args(["doctor", "--restore"]).arg(folder(release).join("doctor-backup.yaml"));
    restore.arg("--kubeconfig").arg(env.installation.testbed.kubeconfig());
    command(restore).await?;
    ensure!(allows_none().await?, "the PDB is not as it was before doctor --fix");
    Ok(())
}

/// Returns the folder of a release.
fn folder(release: &str) -> PathBuf {
    harness::in_repository("e2e/released").join(release)
}

/// Puts the objects of a release on the cluster under its CRD, and upgrades the CRD. Returns its plans by name, as they were stored.
async fn upgrade_from(env: &CaseEnv, release: &str) -> Result<BTreeMap<String, Value>> {
    let testbed = &env.installation.testbed;
    env.installation.kill_controller().await?;
    testbed.kubectl(&["delete", "crd", "drainplans.drainplan.dev"]).await?;
    testbed
        .kubectl(&["apply", "--server-side", "-f", &folder(release).join("crd.yaml").display().to_string()])
        .await?;
    testbed.kubectl(&["create", "namespace", "shop"]).await?;
    let cluster: Value =
        serde_saphyr::from_str(&std::fs::read_to_string(folder(release).join("cluster.yaml"))?)?;
    let objects = cluster["items"].as_array().context("cluster.yaml has no items")?;
    let first = objects.iter().find(|object| object["kind"] == "DrainPlan").context("no plan")?;
    apply_until(env, &plan("probe", &first["spec"]), "the old CRD is served", |answer| answer.is_accepted)
        .await?;

    // Otherwise owners create pods of their own before the recorded ones are there. A controller manager that was only paused
    // would do that too, because its watch of pods may catch up last.
    testbed.component("stop", "kube-controller-manager").await?;
    let stored = restore(&env.client(), objects).await?;
    testbed.component("start", "kube-controller-manager").await?;
    let pods = Recorder::<Pod>::start(Api::all(env.client()), None).await?;
    pods.until("the pods are as they were", TIMEOUT, |record| {
        let mut running = record.now.values().filter(|pod| !pod.annotations().contains_key(COMPLETES));
        match running.find(|pod| is_ready(pod) == pod.annotations().contains_key(NOT_READY)) {
            Some(pod) => Check::NotYet(pod.name_any()),
            None => Check::Found(()),
        }
    })
    .await?;

    // Only the stored boot ID tells of a reboot that no controller has seen.
    nodes::tells(env.client(), "reboot", json!({"bootID": "second-boot"})).await?;
    let crd = harness::in_repository("crds/drainplan.yaml").display().to_string();
    testbed.kubectl(&["apply", "--server-side", "-f", &crd]).await?;
    let old = json!({"nodes": {"names": ["a"]}, "handOff": {"until": "Rebooted"}});
    apply_until(env, &plan("probe", &old), "today's CRD is served", |answer| !answer.is_accepted).await?;
    for (name, before) in &stored {
        let now = api(&env.client(), before)?.get(name).await?;
        ensure!(
            now.data["status"] == before["status"],
            "the upgrade has changed the status of {name}: {now:?}"
        );
    }
    Ok(stored)
}

async fn ends(env: &CaseEnv, plan: &str, phase: PlanPhase) -> Result<DrainPlanStatus> {
    PlanRun::watch(env.client(), plan).await?.ends(phase, TIMEOUT).await
}

/// Carries the plans that all releases have to their ends.
async fn finish_plans(env: &CaseEnv, stored: &BTreeMap<String, Value>) -> Result<()> {
    finish_maintenance(env, stored).await?;
    finish_drain(env).await?;
    for (name, reason) in
        [("late-drain", "TimedOut"), ("late-reboot", "MaintenanceTimedOut"), ("lost", "MaintenanceTimedOut")]
    {
        let status = ends(env, name, PlanPhase::Failed).await?;
        ensure!(report(&status, name)?.reason.as_deref() == Some(reason), "plan {name}: {status:?}");
    }
    let yearly = PlanRun::watch(env.client(), "yearly").await?;
    yearly.change(json!({"suspend": true})).await?;
    let has_last_run = |status: &DrainPlanStatus| {
        let done = status.last_run.as_ref().map(|last| last.node_counts.done);
        status.phase == Some(PlanPhase::Suspended) && done == Some(1)
    };
    yearly.shows("the last run in a new status", TIMEOUT, has_last_run).await?;
    PlanRun::watch(env.client(), "preflight").await?.change(json!({"preflightOnly": false})).await?;
    ends(env, "preflight", PlanPhase::Completed).await?;

    for (name, before) in stored.iter().filter(|(name, _)| !["yearly", "preflight"].contains(&name.as_str()))
    {
        let now = api(&env.client(), before)?.get(name).await?;
        let is_same = now.data["spec"] == before["spec"] && now.metadata.generation == Some(1);
        ensure!(is_same, "the spec of plan {name} was written: {now:?}");
    }
    for node in ["mid-drain", "next", "reboot", "yearly", "preflight"] {
        env.node_becomes(node, false, &[]).await?;
    }
    env.node_becomes("release", true, &[]).await?;
    for (node, mark) in [
        ("upgrade", names::KEPT_CORDONED),
        ("late-drain", names::KEPT_CORDONED),
        ("kept", names::KEPT_CORDONED),
        ("late-reboot", names::LEFT_CORDONED),
        ("lost", names::LEFT_CORDONED),
    ] {
        env.node_becomes(node, true, &[format!("{mark}={node}")]).await?;
    }
    for name in stored.keys() {
        PlanRun::watch(env.client(), name).await?.holds_nothing(TIMEOUT).await?;
    }
    Ok(())
}

async fn finish_maintenance(env: &CaseEnv, stored: &BTreeMap<String, Value>) -> Result<()> {
    ends(env, "reboot", PlanPhase::Completed).await?;
    // The controller has decided for all plans by now, and these still wait.
    for name in ["upgrade", "release", "deletion"] {
        let before = stored.get(name).with_context(|| format!("no plan {name}"))?;
        let now = api(&env.client(), before)?.get(name).await?;
        for field in ["startedAt", "drainedAt", "deadline", "bootID", "kubeletVersion"] {
            let path = format!("/status/nodes/0/{field}");
            let (before, now) = (before.pointer(&path), now.data.pointer(&path));
            ensure!(
                before.is_some() && before == now,
                "{field} of plan {name} was {before:?} and is {now:?}"
            );
        }
        PlanRun::watch(env.client(), name).await?.starts_maintenance(name, TIMEOUT).await?;
        env.node_in_maintenance(name).await?;
    }
    nodes::tells(env.client(), "upgrade", json!({"kubeletVersion": "v9.9.9"})).await?;
    env.annotate_node("release", names::RELEASE, Some("release")).await?;
    env.delete_node("deletion").await?;
    for name in ["reboot", "upgrade", "release", "deletion"] {
        let status = ends(env, name, PlanPhase::Completed).await?;
        ensure!(report(&status, name)?.phase == NodePhase::Done, "plan {name}: {status:?}");
    }
    Ok(())
}

/// Lets each new pod be Ready, until a plan is completed.
async fn completes_with_new_pods(env: &CaseEnv, plan: &str) -> Result<DrainPlanStatus> {
    let pods: Api<Pod> = Api::namespaced(env.client(), "default");
    let record = Recorder::start(pods.clone(), None).await?;
    let start_pods = async {
        let mut helped: Vec<String> = Vec::new();
        loop {
            let new = record.until("a new pod is not Ready", TIMEOUT, |record| {
                let mut waits = record.now.values().filter(|pod| pod.annotations().contains_key(NOT_READY));
                let new = waits.find(|pod| !helped.contains(&pod.name_any()));
                new.map_or(Check::NotYet("there is none".to_owned()), |pod| Check::Found(pod.name_any()))
            });
            let name = new.await?;
            let ready = json!({"metadata": {"annotations": {NOT_READY: null}}});
            match pods.patch(&name, &PatchParams::default(), &Patch::Merge(ready)).await {
                // A ReplicaSet has deleted its surplus pod.
                Err(kube::Error::Api(status)) if status.code == 404 => {}
                patched => drop(patched?),
            }
            helped.push(name);
        }
    };
    tokio::select! {
        status = ends(env, plan, PlanPhase::Completed) => status,
        failure = start_pods => failure,
    }
}

async fn finish_drain(env: &CaseEnv) -> Result<()> {
    let status = completes_with_new_pods(env, "mid-drain").await?;
    let counts = (status.progress.as_deref(), report(&status, "mid-drain")?.pods_evicted);
    ensure!(
        counts == (Some("2/2"), 2),
        "one pod was evicted before the upgrade and one after it: {status:?}"
    );
    Ok(())
}
