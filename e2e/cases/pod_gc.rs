//! Tests `docs/troubleshooting/drain-stuck.md#pods-stuck-in-terminating` with the pod garbage collection of a real controller manager.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::PlanPhase;
use harness::{CaseEnv, Check, Recorder, Template, TestNamespace, Testbed, nodes, terminating, uid};
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use kube::api::{Patch, PatchParams};
use serde_json::json;

use super::case::{Case, slow};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![slow!(pod_gc_deletes_orphans), slow!(pod_gc_deletes_finished_pods_above_the_threshold)]
}

/// Waits until the pods are deleted, and returns their last states.
async fn gone(record: &Recorder<Pod>, uids: &BTreeSet<String>) -> Result<Vec<Pod>> {
    record
        .until("the pods are collected", TIMEOUT, |record| {
            let left = record.now.values().filter(|pod| uids.contains(&uid(&***pod))).count();
            if left > 0 {
                return Check::NotYet(format!("{left} are left"));
            }
            let last = |uid: &String| {
                let mut of = record.events.iter().filter(|seen| self::uid(&*seen.object) == *uid);
                of.next_back().map(|seen| (*seen.object).clone())
            };
            Check::Found(uids.iter().filter_map(last).collect())
        })
        .await
}

/// Whether pod garbage collection has marked the pod.
fn collected(pod: &Pod) -> bool {
    let status = pod.status.as_ref();
    let phase = status.and_then(|status| status.phase.as_deref());
    let conditions = status.and_then(|status| status.conditions.as_ref());
    let mut conditions = conditions.into_iter().flatten();
    phase == Some("Failed")
        && conditions
            .any(|it| it.type_ == "DisruptionTarget" && it.reason.as_deref() == Some("DeletionByPodGC"))
}

/// Terminating and running pods of a deleted node: pod garbage collection marks them Failed and deletes them, long after the plan has
/// ended.
async fn pod_gc_deletes_orphans(env: CaseEnv) -> Result<()> {
    let [drained, other] = env.nodes(["a", "b"], 2).await?;
    let never = Template::new().sim("terminate", "never");
    env.namespace.deployment("web", 2, &never.clone().only_on(&[&drained, &env.named("spare")])).await?;
    env.namespace.deployment("db", 2, &never.only_on(&[&other, &env.named("spare")])).await?;
    let going = env.namespace.all_ready("web", 2).await?;
    let running = env.namespace.all_ready("db", 2).await?;
    env.nodes(["spare"], 110).await?;
    let record = Recorder::start(env.namespace.pods(), None).await?;

    let plan = env.plan("plan", over(std::slice::from_ref(&drained), "15m", "Uncordon")).await?;
    env.namespace
        .pods_until("web", "both are going", |pods| pods.iter().filter(|pod| terminating(pod)).count() == 2)
        .await?;
    env.delete_node(&drained).await?;
    env.delete_node(&other).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;

    let uids: BTreeSet<String> = going.iter().chain(&running).map(uid).collect();
    let last = gone(&record, &uids).await?;
    for pod in &last {
        ensure!(collected(pod), "{} was not collected but ended as {:?}", pod.name_any(), pod.status);
    }
    ensure!(last.len() == 4, "{} pods were seen to go", last.len());
    Ok(())
}

/// Too many finished pods for the controller manager: it first deletes those that a kubelet evicted, then the oldest.
async fn pod_gc_deletes_finished_pods_above_the_threshold(env: CaseEnv) -> Result<()> {
    const ARGUMENT: &str = "kube-controller-manager:terminated-pod-gc-threshold=3";
    let testbed =
        Testbed::up_with(&format!("{}-gc", env.installation.testbed.name()), &["--arg", ARGUMENT]).await?;
    let labels = serde_json::Map::from_iter([("pool".to_owned(), json!("gc"))]);
    nodes::create(testbed.client(), &["gc-node".to_owned()], &labels, 110).await?;
    let namespace = TestNamespace::create(testbed.client(), "gc", labels).await?;
    let template = Template::new().never_restarted().sim("complete-after", "0s");
    let record = Recorder::start(namespace.pods(), None).await?;
    let mut uids = Vec::new();
    for number in 0..3 {
        uids.push(uid(&namespace.pod(&format!("pod-{number}"), &template).await?));
    }
    finished(&record, 3).await?;
    // The number of finished pods is still below the threshold. The newest one counts as evicted by its kubelet.
    let evicted = json!({"status": {"phase": "Failed", "reason": "Evicted"}});
    namespace.pods().patch_status("pod-2", &PatchParams::default(), &Patch::Merge(evicted)).await?;
    for number in 3..5 {
        uids.push(uid(&namespace.pod(&format!("pod-{number}"), &template).await?));
    }
    // Two pods are above the threshold: first the evicted one is deleted, then the oldest.
    let going = [0, 2].iter().filter_map(|number| uids.get(*number).cloned()).collect();
    gone(&record, &going).await?;
    let left: BTreeSet<String> =
        record.with(|record| record.now.values().map(|pod| pod.name_any()).collect());
    let expected = ["pod-1", "pod-3", "pod-4"].map(str::to_owned);
    ensure!(left == BTreeSet::from(expected), "{left:?} are left");
    Ok(())
}

async fn finished(record: &Recorder<Pod>, count: usize) -> Result<()> {
    record
        .until(&format!("{count} finished pods"), TIMEOUT, |record| {
            let phase = |pod: &Pod| pod.status.as_ref().and_then(|status| status.phase.clone());
            let done = record.now.values().filter(|pod| phase(pod).as_deref() == Some("Succeeded")).count();
            if done == count { Check::Found(()) } else { Check::NotYet(format!("{done} are")) }
        })
        .await
        .context("pods that finish at once")
}
