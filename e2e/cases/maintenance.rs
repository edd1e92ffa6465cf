//! Nodes in maintenance.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, PlanPhase, condition, names};
use harness::{
    CaseEnv, Check, PlanRun, Recorder, Template, boot_id, cordoned, drainplan_keys, node_of, nodes,
};
use k8s_openapi::api::core::v1::{Node, PersistentVolume, Pod};
use k8s_openapi::api::events::v1::Event;
use k8s_openapi::api::storage::v1::VolumeAttachment;
use kube::api::{DeleteParams, Patch, PatchParams, PostParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, alone, shared};
use super::drain_command::{run, text};
use super::support::{TIMEOUT, report};
use super::windows::from_now;

pub fn cases() -> Vec<Case> {
    vec![
        shared!(annotation_ends_maintenance),
        alone!(detects_a_reboot_from_before_its_start),
        shared!(leaves_an_unready_node_cordoned_after_maintenance),
        shared!(upgrade_and_deletion_end_maintenance),
        shared!(deleted_plan_leaves_unreleased_nodes_cordoned),
        shared!(sample_script_releases_nodes),
        shared!(sample_daemon_set_runs_on_nodes_in_maintenance),
        shared!(waits_for_detached_volumes),
        shared!(kubectl_wait_sees_failed_maintenance),
        shared!(exclusion_and_suspension_do_not_end_maintenance),
        shared!(commands_say_that_a_deletion_waits_for_the_reboot),
    ]
}

/// Returns a plan that waits for maintenance of these nodes.
fn with_maintenance(nodes: &[String], wait_for: &str, timeout: &str) -> Value {
    json!({
        "nodes": {"names": nodes},
        "timeouts": {"node": "15m", "maintenance": timeout},
        "afterDrain": {"waitFor": wait_for},
    })
}

/// Creates nodes with one pod each, and room for the pods elsewhere.
async fn with_pods<const N: usize>(env: &CaseEnv, suffixes: [&str; N]) -> Result<[String; N]> {
    let nodes = env.nodes(suffixes, 1).await?;
    let count = u32::try_from(N)?;
    env.namespace.deployment("web", count, &Template::new()).await?;
    env.namespace.all_ready("web", N).await?;
    env.nodes(["spare"], 110).await?;
    Ok(nodes)
}

async fn node(env: &CaseEnv, name: &str) -> Result<Node> {
    Ok(Api::<Node>::all(env.client()).get(name).await?)
}

fn ready(status: &DrainPlanStatus) -> (String, String, String) {
    let found = status.conditions.iter().find(|condition| condition.type_ == condition::READY);
    found.map_or_else(Default::default, |it| (it.status.clone(), it.reason.clone(), it.message.clone()))
}

/// Makes the kubelet report that it is not ready.
async fn becomes_unready(env: &CaseEnv, node: &str) -> Result<()> {
    env.annotate_node(node, "sim.drainplan.dev/kubelet", Some("not-ready")).await?;
    let node = format!("node/{node}");
    let wait = ["wait", "--for=condition=Ready=False", &node, "--timeout=5m"];
    env.installation.testbed.kubectl(&wait).await.map(drop)
}

async fn release(env: &CaseEnv, plan: &PlanRun, node: &str) -> Result<()> {
    env.annotate_node(node, names::RELEASE, Some(&plan.name)).await
}

/// `waitFor: Release`: the node has the label during maintenance, and may be uncordoned. A release for another plan does not count. Then
/// the next node starts.
async fn annotation_ends_maintenance(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a", "b"]).await?;
    let [a, b] = &nodes;
    let watched = env.record_nodes().await?;
    let plan = env.plan("plan", with_maintenance(&nodes, "Release", "10m")).await?;
    let status = plan.starts_maintenance(a, TIMEOUT).await?;
    ensure!(status.drained_at.is_some() && status.deadline.is_some(), "it is {status:?}");
    let message = status.message.unwrap_or_default();
    let how = format!("kubectl annotate node {a} drainplan.dev/release={} --overwrite", plan.name);
    ensure!(message.ends_with(&how), "\"{how}\" is missing in: {message}");
    env.node_in_maintenance(a).await?;
    env.node_has_conditions(a, &["Drained", "MaintenanceInProgress"]).await?;
    env.node_has_conditions(b, &["MaintenancePlanned"]).await?;
    plan.until("says that it waits for the maintenance", TIMEOUT, |status| {
        let said = ready(status);
        if said.1 == "AwaitingMaintenance" { Check::Found(()) } else { Check::NotYet(format!("{said:?}")) }
    })
    .await?;
    ensure!(!cordoned(&node(&env, b).await?), "{b} has its turn while {a} is in maintenance");

    // An administrator may uncordon a node in maintenance.
    env.set_cordon(a, false).await?;
    env.annotate_node(a, names::RELEASE, Some("another-plan")).await?;
    plan.until("says whose release that is", TIMEOUT, |status| match report(status, a) {
        Ok(node)
            if node
                .message
                .as_ref()
                .is_some_and(|it| it.contains("it is released for plan another-plan")) =>
        {
            Check::Found(())
        }
        other => Check::NotYet(format!("{other:?}")),
    })
    .await?;
    release(&env, &plan, a).await?;
    env.node_becomes(a, false, &[]).await?;
    plan.starts_maintenance(b, TIMEOUT).await?;
    env.node_in_maintenance(b).await?;
    release(&env, &plan, b).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    for node in &nodes {
        ensure!(report(&status, node)?.phase == NodePhase::Done);
        env.node_becomes(node, false, &[]).await?;
    }
    // No node has the label without the claim.
    let lone = watched.with(|record| {
        let ours = record.events.iter().filter(|seen| nodes.contains(&seen.object.name_any()));
        let lone = |node: &Node| {
            node.labels().contains_key(names::STATE) && !node.annotations().contains_key(names::CLAIM)
        };
        ours.filter(|seen| lone(&seen.object)).count()
    });
    ensure!(lone == 0, "{lone} times the label was there without a claim");
    Ok(())
}

/// `waitFor: Reboot`: the boot ID changes while no controller runs. The new one compares it with the recorded one.
async fn detects_a_reboot_from_before_its_start(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a"]).await?;
    let [a] = &nodes;
    let plan = env.plan("plan", with_maintenance(&nodes, "Reboot", "10m")).await?;
    let before = plan.starts_maintenance(a, TIMEOUT).await?;
    env.node_in_maintenance(a).await?;
    let boot = boot_id(&node(&env, a).await?);
    ensure!(before.boot_id.is_some() && before.boot_id == boot, "{:?} is not {boot:?}", before.boot_id);
    env.installation.controller.kill()?;
    nodes::tells(env.client(), a, json!({"bootID": "another-boot"})).await?;
    env.installation.controller.start().await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let report = report(&status, a)?;
    ensure!(report.message.as_deref() == Some("rebooted, and the node is Ready"), "{report:?}");
    ensure!(report.boot_id == boot, "{:?} was compared with instead of {boot:?}", report.boot_id);
    env.node_becomes(a, false, &[]).await
}

/// Waits for the event with this reason about an object with this name.
async fn event(events: &Recorder<Event>, reason: &str, about: &str) -> Result<Event> {
    events
        .until(&format!("an event {reason} about {about}"), TIMEOUT, |record| {
            let found = record.now.values().find(|event| {
                event.reason.as_deref() == Some(reason)
                    && event.regarding.as_ref().and_then(|object| object.name.as_deref()) == Some(about)
            });
            match found {
                Some(event) => Check::Found((**event).clone()),
                None => Check::NotYet(format!("{} events", record.now.len())),
            }
        })
        .await
}

/// A rebooted node is not Ready at the deadline: MaintenanceTimedOut, the plan fails, and the node stays cordoned, with an annotation and
/// an event. The next node is not touched. The annotation is removed when somebody uncordons the node.
async fn leaves_an_unready_node_cordoned_after_maintenance(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a", "b"]).await?;
    let [a, b] = &nodes;
    let events = Recorder::start(Api::<Event>::all(env.client()), None).await?;
    let plan = env.plan("plan", with_maintenance(&nodes, "Reboot", "10m")).await?;
    plan.starts_maintenance(a, TIMEOUT).await?;
    env.node_in_maintenance(a).await?;
    becomes_unready(&env, a).await?;
    nodes::tells(env.client(), a, json!({"bootID": "another-boot"})).await?;
    plan.until("says that it is not Ready", TIMEOUT, |status| match report(status, a) {
        Ok(node) if node.message.as_ref().is_some_and(|it| it.contains("condition Ready is False")) => {
            Check::Found(())
        }
        other => Check::NotYet(format!("{other:?}")),
    })
    .await?;
    // A changed timeout applies to the running maintenance.
    plan.change(json!({"timeouts": {"maintenance": "1s"}})).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let failed = report(&status, a)?;
    ensure!(failed.reason.as_deref() == Some("MaintenanceTimedOut"), "{failed:?}");
    let left = format!("{}={}", names::LEFT_CORDONED, plan.name);
    env.node_becomes(a, true, &[left]).await?;
    for about in [a, &plan.name] {
        let event = event(&events, "NodeLeftCordoned", about).await?;
        let note = event.note.unwrap_or_default();
        ensure!(event.type_.as_deref() == Some("Warning") && note.contains("Ready is False"), "{note}");
    }
    let said = ready(&status).2;
    ensure!(said.contains("has timed out, so the plan drains no more nodes"), "{said}");
    env.node_becomes(b, false, &[]).await?;
    ensure!(
        status.node_counts.as_ref().is_some_and(|counts| counts.pending == 1),
        "{:?}",
        status.node_counts
    );

    // The node is Ready again and an administrator uncordons it. The controller then removes its annotation.
    env.annotate_node(a, "sim.drainplan.dev/kubelet", None).await?;
    env.set_cordon(a, false).await?;
    env.node_becomes(a, false, &[]).await
}

/// `waitFor: Upgrade` and `waitFor: Deletion`, in two plans.
async fn upgrade_and_deletion_end_maintenance(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a", "b"]).await?;
    let [a, b] = nodes.clone();
    let upgrades = env.plan("upgrades", with_maintenance(std::slice::from_ref(&a), "Upgrade", "10m")).await?;
    let deletes = env.plan("deletes", with_maintenance(std::slice::from_ref(&b), "Deletion", "10m")).await?;
    let before = upgrades.starts_maintenance(&a, TIMEOUT).await?.kubelet_version.context("no version")?;
    env.node_in_maintenance(&a).await?;
    nodes::tells(env.client(), &a, json!({"kubeletVersion": "v9.9.9"})).await?;
    let status = upgrades.ends(PlanPhase::Completed, TIMEOUT).await?;
    let said = report(&status, &a)?.message.clone().unwrap_or_default();
    ensure!(said == format!("kubelet upgraded from {before} to v9.9.9, and the node is Ready"), "{said}");
    env.node_becomes(&a, false, &[]).await?;

    deletes.starts_maintenance(&b, TIMEOUT).await?;
    env.node_in_maintenance(&b).await?;
    env.delete_node(&b).await?;
    let status = deletes.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(report(&status, &b)?.phase == NodePhase::Done, "{:?}", report(&status, &b));
    // A new node with the same name is not part of the plan.
    let [again] = env.nodes(["b"], 1).await?;
    env.node_becomes(&again, false, &[]).await
}

/// `suspend` and `status` say that a deleted plan waits for the reboot that it has ordered. After the reboot, the plan is gone and the node is
/// uncordoned.
async fn commands_say_that_a_deletion_waits_for_the_reboot(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a"]).await?;
    let [a] = &nodes;
    let plan = env.plan("plan", with_maintenance(&nodes, "Reboot", "10m")).await?;
    plan.starts_maintenance(a, TIMEOUT).await?;
    env.node_in_maintenance(a).await?;
    let stopped = text(&run(&env, &["suspend", &plan.name]).await?);
    ensure!(stopped.contains("A deletion of the plan waits for a requested reboot"), "{stopped}");
    plan.shows("the stop", TIMEOUT, |status| status.phase == Some(PlanPhase::Suspended)).await?;

    plan.delete().await?;
    let waits = format!("the plan is deleted when node {a} is back");
    plan.shows("the wait", TIMEOUT, |status| ready(status).2.contains(&waits)).await?;
    let overview: Value = serde_json::from_slice(&run(&env, &["status", "-o", "json"]).await?.stdout)?;
    let mut plans = overview["health"]["plans"].as_array().into_iter().flatten();
    let listed = plans.find(|listed| listed["name"] == plan.name).context("status does not list the plan")?;
    let said = listed["messages"].to_string();
    ensure!(
        listed["state"] == "Deleting" && said.contains(&waits) && !said.contains("(spec.suspend)"),
        "{listed}"
    );

    ensure!(run(&env, &["resume", &plan.name]).await?.status.success());
    env.node_in_maintenance(a).await?;
    nodes::tells(env.client(), a, json!({"bootID": "another-boot"})).await?;
    plan.gone(TIMEOUT).await?;
    env.node_becomes(a, false, &[]).await
}

/// A plan is deleted while two nodes wait for their release: both stay cordoned, with an annotation and an Event.
async fn deleted_plan_leaves_unreleased_nodes_cordoned(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["well", "ill"]).await?;
    let [well, ill] = &nodes;
    let events = Recorder::start(Api::<Event>::all(env.client()), None).await?;
    let mut spec = with_maintenance(&nodes, "Release", "10m");
    spec["pace"] = json!({"maxConcurrentNodes": 2});
    let plan = env.plan("plan", spec).await?;
    for node in &nodes {
        plan.starts_maintenance(node, TIMEOUT).await?;
        env.node_in_maintenance(node).await?;
    }
    becomes_unready(&env, ill).await?;
    plan.delete().await?;
    plan.gone(TIMEOUT).await?;
    let left = [format!("{}={}", names::LEFT_CORDONED, plan.name)];
    env.node_becomes(well, true, &left).await?;
    env.node_becomes(ill, true, &left).await?;
    event(&events, "NodeLeftCordoned", ill).await?;
    env.annotate_node(ill, "sim.drainplan.dev/kubelet", None).await?;
    env.set_cordon(ill, false).await?;
    env.node_becomes(ill, false, &[]).await
}

/// manifests/samples/maintenance.sh works on two nodes in order, and ends with the plan. It does not release a node when its work fails.
async fn sample_script_releases_nodes(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a", "b"]).await?;
    let plan = env.plan("plan", with_maintenance(&nodes, "Release", "10m")).await?;
    // The script writes its steps to this file, in order.
    let done = env.installation.testbed.dir().join(format!("{}.done", env.name));
    let work = format!(
        "kubectl get nodes --selector drainplan.dev/state=drained --output name | grep -qx node/$1 && echo $1 >> {}",
        done.display()
    );
    let script = harness::in_repository("manifests/samples/maintenance.sh");
    let said = env.installation.testbed.run(&script, &[&plan.name, "sh", "-c", &work, "work"]).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("2/2"), "{status:?}");
    let worked: Vec<String> = std::fs::read_to_string(&done)?.lines().map(str::to_owned).collect();
    ensure!(worked == nodes, "it has worked on {worked:?} and said {said}");
    for node in &nodes {
        env.node_becomes(node, false, &[]).await?;
    }

    // When its work fails on a node, the script does not release it. It ends with the plan.
    let fails = env.plan("fails", with_maintenance(&nodes, "Release", "5s")).await?;
    let failed = env.installation.testbed.run(&script, &[&fails.name, "false"]).await;
    ensure!(failed.is_err(), "the script has succeeded: {failed:?}");
    let status = fails.ends(PlanPhase::Failed, TIMEOUT).await?;
    ensure!(report(&status, &nodes[0])?.reason.as_deref() == Some("MaintenanceTimedOut"), "{status:?}");
    Ok(())
}

/// The DaemonSet of the released sample reboot.yaml has a pod on a node exactly while that is in maintenance.
async fn sample_daemon_set_runs_on_nodes_in_maintenance(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a"]).await?;
    let [a] = &nodes;
    let sample = std::fs::read_to_string(harness::in_repository("e2e/released/b6490d3/samples/reboot.yaml"))?;
    let set = sample.split("\n---\n").nth(1).context("no DaemonSet in the sample")?;
    let file = env.installation.testbed.dir().join(format!("{}.yaml", env.name));
    std::fs::write(&file, set)?;
    let pods = Recorder::start(Api::<Pod>::namespaced(env.client(), "kube-system"), None).await?;
    let file = file.display().to_string();
    env.installation.testbed.kubectl(&["apply", "--server-side", "-f", &file]).await?;

    let plan = env.plan("plan", with_maintenance(&nodes, "Reboot", "10m")).await?;
    plan.starts_maintenance(a, TIMEOUT).await?;
    pods.until("a pod of the sample runs on the node", TIMEOUT, |record| {
        match record.now.values().find(|pod| node_of(pod) == a) {
            Some(_) => Check::Found(()),
            None => Check::NotYet(format!("{} pods", record.now.len())),
        }
    })
    .await?;
    let elsewhere =
        pods.with(|record| record.now.values().filter(|pod| node_of(pod).ends_with("spare")).count());
    ensure!(elsewhere == 0, "{elsewhere} pods of it run on a node that is not in maintenance");
    // The simulated kubelet cannot reboot, so the test changes the boot ID.
    nodes::tells(env.client(), a, json!({"bootID": "another-boot"})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes(a, false, &[]).await?;
    ensure!(drainplan_keys(&node(&env, a).await?).is_empty());
    pods.until("its pod has gone", TIMEOUT, |record| {
        match record.now.values().find(|pod| node_of(pod) == a) {
            None => Check::Found(()),
            Some(pod) => Check::NotYet(format!("{:?}", pod.metadata.deletion_timestamp)),
        }
    })
    .await?;
    env.installation.testbed.kubectl(&["delete", "-f", &file]).await.map(drop)
}

/// A VolumeAttachment names the empty node: it stays Draining with VolumesAttached, which names attachment and volume, until the attachment
/// is deleted.
///
/// Nothing attaches volumes here, so the test creates a VolumeAttachment.
async fn waits_for_detached_volumes(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a"]).await?;
    let [a] = &nodes;
    let (volume, attachment) = (env.named("pv"), env.named("attachment"));
    let volumes: Api<PersistentVolume> = Api::all(env.client());
    let spec = json!({
        "capacity": {"storage": "1Gi"},
        "accessModes": ["ReadWriteOnce"],
        "csi": {"driver": "csi.example", "volumeHandle": volume},
        "claimRef": {"namespace": env.name, "name": "data"},
    });
    let object = json!({"metadata": {"name": volume}, "spec": spec});
    volumes.create(&PostParams::default(), &serde_json::from_value(object)?).await?;
    let attachments: Api<VolumeAttachment> = Api::all(env.client());
    let source = json!({"persistentVolumeName": volume});
    let object = json!({
        "metadata": {"name": attachment},
        "spec": {"attacher": "csi.example", "nodeName": a, "source": source},
    });
    attachments.create(&PostParams::default(), &serde_json::from_value(object)?).await?;
    let attached = Patch::Merge(json!({"status": {"attached": true}}));
    attachments.patch_status(&attachment, &PatchParams::default(), &attached).await?;
    let in_use = json!({"status": {"volumesInUse": [format!("kubernetes.io/csi/csi.example^{volume}")]}});
    Api::<Node>::all(env.client()).patch_status(a, &PatchParams::default(), &Patch::Merge(in_use)).await?;

    let plan = env.plan("plan", with_maintenance(&nodes, "Release", "10m")).await?;
    let message = plan
        .until("waits for the volume", TIMEOUT, |status| match report(status, a) {
            Ok(node) if node.reason.as_deref() == Some("VolumesAttached") => {
                Check::Found(node.message.clone().unwrap_or_default())
            }
            Ok(node) if node.phase == NodePhase::Maintenance => {
                Check::Never("it is in maintenance".to_owned())
            }
            other => Check::NotYet(format!("{other:?}")),
        })
        .await?;
    let named = format!("PersistentVolume {volume} (VolumeAttachment {attachment})");
    ensure!(message.contains(&named), "\"{named}\" is missing in: {message}");
    ensure!(env.accepted()?.len() == 1, "the pod has not gone before: {:#?}", env.evictions()?);
    ensure!(
        !drainplan_keys(&node(&env, a).await?).iter().any(|mark| mark.starts_with(names::STATE)),
        "it is in maintenance"
    );
    attachments.delete(&attachment, &DeleteParams::default()).await?;
    plan.starts_maintenance(a, TIMEOUT).await?;
    release(&env, &plan, a).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    volumes.delete(&volume, &DeleteParams::default()).await?;
    Ok(())
}

/// `kubectl wait --for=condition=Ready` returns when a plan completes after maintenance, and `--for=condition=Stalled` when maintenance
/// fails; neither returns earlier.
///
/// Waits with `kubectl wait`, as a pipeline does.
async fn kubectl_wait_sees_failed_maintenance(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a", "b"]).await?;
    let [a, b] = nodes.clone();
    let testbed = &env.installation.testbed;
    let good = env.plan("good", with_maintenance(std::slice::from_ref(&a), "Release", "10m")).await?;
    let object = format!("drainplan/{}", good.name);
    let arguments = ["wait", "--for=condition=Ready", &object, "--timeout=5m"];
    let works = async {
        good.starts_maintenance(&a, TIMEOUT).await?;
        env.node_in_maintenance(&a).await?;
        release(&env, &good, &a).await
    };
    let (waited, works) = tokio::join!(testbed.kubectl(&arguments), works);
    works?;
    ensure!(waited?.contains("condition met"));
    let status = good.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.conditions.iter().all(|it| it.type_ != condition::STALLED), "{:?}", status.conditions);
    env.node_becomes(&a, false, &[]).await?;

    let bad = env.plan("bad", with_maintenance(std::slice::from_ref(&b), "Reboot", "10m")).await?;
    bad.starts_maintenance(&b, TIMEOUT).await?;
    bad.times_out_after("maintenance", env.node_in_maintenance(&b)).await?;
    let object = format!("drainplan/{}", bad.name);
    testbed.kubectl(&["wait", "--for=condition=Stalled", &object, "--timeout=5m"]).await?;
    let status = bad.ends(PlanPhase::Failed, TIMEOUT).await?;
    ensure!(report(&status, &b)?.reason.as_deref() == Some("MaintenanceTimedOut"), "{status:?}");
    let running = |it: &DrainPlanStatus| it.phase == Some(PlanPhase::Running);
    let stalled = |it: &DrainPlanStatus| it.conditions.iter().any(|it| it.type_ == condition::STALLED);
    let early = bad.statuses().into_iter().find(|it| running(it) && stalled(it));
    ensure!(early.is_none(), "it was called Stalled while it ran: {early:?}");
    env.node_becomes(&b, true, &[format!("{}={}", names::LEFT_CORDONED, bad.name)]).await
}

/// An exclusion starts and the plan is suspended while a node is in maintenance: it stays so until its release. The next node waits for the
/// end of the exclusion.
///
/// An exclusion and a suspension do not end a running maintenance.
async fn exclusion_and_suspension_do_not_end_maintenance(env: CaseEnv) -> Result<()> {
    let nodes = with_pods(&env, ["a", "b"]).await?;
    let [a, b] = &nodes;
    let plan = env.plan("plan", with_maintenance(&nodes, "Release", "10m")).await?;
    plan.starts_maintenance(a, TIMEOUT).await?;
    env.node_in_maintenance(a).await?;
    let (start, end) = (from_now(-1), from_now(3600));
    plan.change(json!({"exclusions": [{"start": start, "end": end}]})).await?;
    let shut = |status: &DrainPlanStatus| {
        let open = status.conditions.iter().find(|it| it.type_ == condition::WINDOW_OPEN);
        open.is_some_and(|open| open.status == "False")
    };
    plan.until("runs on although nothing is open", TIMEOUT, |status| match status.phase {
        Some(PlanPhase::Running) if shut(status) => Check::Found(()),
        Some(PlanPhase::Running) => Check::NotYet("it has not seen the exclusion".to_owned()),
        phase => Check::Never(format!("it is {phase:?}")),
    })
    .await?;
    env.node_in_maintenance(a).await?;
    release(&env, &plan, a).await?;
    env.node_becomes(a, false, &[]).await?;
    plan.until("waits for the end of the exclusion", TIMEOUT, |status| match status.phase {
        Some(PlanPhase::Scheduled) => Check::Found(()),
        phase => Check::NotYet(format!("{phase:?}")),
    })
    .await?;
    ensure!(!cordoned(&node(&env, b).await?), "{b} was taken during the exclusion");

    plan.change(json!({"exclusions": null})).await?;
    env.node_in_maintenance(b).await?;
    plan.change(json!({"suspend": true})).await?;
    plan.until("is suspended", TIMEOUT, |status| match status.phase {
        Some(PlanPhase::Suspended) => Check::Found(()),
        phase => Check::NotYet(format!("{phase:?}")),
    })
    .await?;
    env.node_until(b, "only the label is withdrawn", |node| {
        cordoned(node) && !node.labels().contains_key(names::STATE)
    })
    .await?;
    release(&env, &plan, b).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("2/2"), "{status:?}");
    env.node_becomes(b, false, &[]).await
}
