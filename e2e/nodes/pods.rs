//! What real kubelets do with all kinds of pods, and what they write.

use std::collections::BTreeMap;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{Outlook, PlanPhase};
use harness::{Check, Recorder, is_ready, node_of};
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use serde_json::json;

use super::cluster::{Cluster, STATE, TIMEOUT, over};

/// The pods that leave: their label `app`, and the exit code of their first container. 137 means SIGKILL.
const LEAVING: [(&str, Option<i32>); 7] = [
    ("web", Some(0)),
    ("deaf", Some(137)),
    ("sidecar", Some(0)),
    ("job", Some(143)),
    ("db", Some(0)),
    ("crashing", None),
    ("unpullable", None),
];
const STAYING: [&str; 2] = ["agent", "static"];

fn app(pod: &Pod) -> &str {
    pod.labels().get("app").map_or("", String::as_str)
}

/// Whether a pod is as well as it will ever be.
fn has_settled(pod: &Pod) -> bool {
    let container = pod.status.as_ref().and_then(|status| status.container_statuses.as_ref()?.first());
    let waiting =
        container.and_then(|container| container.state.as_ref()?.waiting.as_ref()?.reason.as_deref());
    match app(pod) {
        "crashing" => container.is_some_and(|container| container.restart_count > 0),
        "unpullable" => matches!(waiting, Some("ErrImagePull" | "ImagePullBackOff")),
        _ => is_ready(pod),
    }
}

/// Waits until n1 has a settled pod of each of the nine kinds. Returns the apps of its pods by their UIDs.
async fn nine_kinds(pods: &Recorder<Pod>) -> Result<BTreeMap<String, String>> {
    let found = pods.until("nine kinds of pods on n1", TIMEOUT, |record| {
        let on_node: Vec<&Pod> =
            record.now.values().map(AsRef::as_ref).filter(|pod| node_of(pod) == "n1").collect();
        let has = |kind: &&str| on_node.iter().any(|pod| app(pod) == *kind && has_settled(pod));
        match LEAVING.map(|(kind, _)| kind).into_iter().chain(STAYING).find(|kind| !has(kind)) {
            Some(missing) => Check::NotYet(format!("no {missing}")),
            None => {
                Check::Found(on_node.iter().map(|pod| (harness::uid(*pod), app(pod).to_owned())).collect())
            }
        }
    });
    found.await
}

pub async fn drains_nine_kinds_of_pods(cluster: &Cluster) -> Result<()> {
    cluster.install("").await?;
    let pods = cluster.record_pods("default").await?;
    let container = json!({"name": "main", "image": "busybox:1.37"});
    let fixed = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "static", "labels": {"app": "static"}},
        "spec": {"containers": [container]}});
    std::fs::write(format!("{STATE}/n1/static/static.json"), fixed.to_string())?;
    cluster.sh("kubectl cordon n2 n3").await?;
    cluster.create("web,deaf,sidecar,job,db,agent,crashing,unpullable").await?;
    cluster.rolled_out("web,db").await?;
    let before = nine_kinds(&pods).await?;
    cluster.sh("kubectl uncordon n2 n3").await?;

    cluster.complete("kinds", over(&["n1"])).await?;
    let left = "kubectl get pods --field-selector spec.nodeName=n1 --output 'jsonpath={.items[*].metadata.labels.app}'";
    cluster.prints(left, &STAYING.join(" ")).await?;
    pods.with(|record| {
        for (uid, kind) in &before {
            let last = record
                .events
                .iter()
                .rfind(|seen| harness::uid(&*seen.object) == *uid)
                .context("never seen")?;
            let Some((_, expected)) = LEAVING.iter().find(|(leaving, _)| leaving == kind) else {
                ensure!(!last.deleted && is_ready(&last.object), "{kind} was disturbed: {:#?}", last.object);
                continue;
            };
            // The simulated kubelets and the budgets of the simulation rely on these two.
            let status = last.object.status.as_ref().context("no status")?;
            let has_ended = matches!(status.phase.as_deref(), Some("Succeeded" | "Failed"));
            ensure!(
                last.deleted && has_ended && !is_ready(&last.object),
                "the last state of {kind}: {status:#?}"
            );
            let first = status.container_statuses.iter().flatten().next();
            let code = first.and_then(|first| Some(first.state.as_ref()?.terminated.as_ref()?.exit_code));
            ensure!(
                expected.is_none() || code == *expected,
                "{kind} has ended with {code:?}, not {expected:?}"
            );
        }
        Ok(())
    })?;
    cluster.rolled_out("web,deaf,sidecar,db,agent").await
}

pub async fn names_a_replacement_that_cannot_mount(cluster: &Cluster) -> Result<()> {
    cluster.install("").await?;
    cluster.deploy_on("n1", "mounting").await?;
    cluster.sh("kubectl delete configmap mounting").await?;
    let plan = cluster.plan("mount", over(&["n1"])).await?;
    let (_, pod) = plan
        .shows_waiting("MayClear", TIMEOUT, |_, pod| {
            pod.namespace == "default" && pod.outlook == Outlook::MayClear
        })
        .await?;
    ensure!(pod.message.contains("Still in ContainerCreating: mounting-"), "{pod:#?}");

    let (_, command) = pod.message.rsplit_once(": ").context("no command in the remedy")?;
    let events = cluster.sh(command).await?;
    ensure!(events.contains("FailedMount"), "{command} prints {events}");
    cluster.sh("kubectl create configmap mounting").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}
