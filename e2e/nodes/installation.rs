//! `docs/start/install.md` from the first command to the last.

use anyhow::{Result, ensure};
use drainplan_model::api::PlanPhase;

use super::cluster::{Cluster, NODES, TIMEOUT, over};
use super::requests;

const PAGE: &str = "docs/start/install.md";
const FIRST_PLAN: &str = "docs/start/first-plan.md";
const CONTROLLERS: &str =
    "kubectl get pods --namespace drainplan-system --field-selector status.phase=Running";

pub async fn installs_drains_upgrades_and_removes(cluster: &Cluster) -> Result<()> {
    cluster.install("").await?;
    cluster.deploy("web").await?;

    let before = cluster.sh(&format!("{CONTROLLERS} --output name")).await?;
    let (status, answers) =
        Box::pin(requests::during(cluster, "web", cluster.complete("all", over(&NODES)))).await?;
    answers.none_failed("a plan over all nodes")?;
    ensure!(status.progress.as_deref() == Some("3/3"), "{status:#?}");
    let after = cluster.sh(&format!("{CONTROLLERS} --output name")).await?;
    ensure!(
        before.lines().count() == 2 && before.lines().all(|pod| !after.contains(pod)),
        "{before} and then {after}"
    );
    cluster.follow(FIRST_PLAN, "Check the node", &[("worker-1", "n3")]).await?;
    let in_three_days =
        (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(72)).strftime("%w").to_string();
    cluster.follow(FIRST_PLAN, "Choose a window", &[("SAT", &in_three_days)]).await?;
    cluster.sh("kubectl wait drainplan/first --for=jsonpath='{.status.phase}'=Scheduled").await?;
    cluster.follow(FIRST_PLAN, "Drain the node", &[]).await?;

    // The new controller goes on with a plan that the old one has started.
    let mut spec = over(&["n3"]);
    spec["afterDrain"]["waitFor"] = "Release".into();
    let plan = cluster.plan("held", spec).await?;
    plan.starts_maintenance("n3", TIMEOUT).await?;
    cluster.publish("0.1.1").await?;
    cluster.helm("0.1.1", "").await?;
    let pods = cluster.record_pods("drainplan-system").await?;
    pods.until("only the new version runs", TIMEOUT, |record| {
        let images: Vec<_> =
            record.now.values().filter_map(|pod| pod.spec.as_ref()?.containers[0].image.as_ref()).collect();
        let is_new = images.len() == 2 && images.iter().all(|image| image.ends_with(":0.1.1"));
        if is_new { harness::Check::Found(()) } else { harness::Check::NotYet(format!("{images:?}")) }
    })
    .await?;
    cluster.sh("kubectl annotate node n3 drainplan.dev/release=held").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;

    // The page says to repeat the removal while the API server still sees a plan that is gone.
    let uninstall = "helm uninstall drainplan --namespace drainplan-system";
    let repeated = format!("until {uninstall}; do ((SECONDS < 90)); sleep 1; done");
    cluster.follow(PAGE, "Remove", &[(uninstall, &repeated)]).await?;
    cluster.nodes_are_clean().await?;
    let all = "namespaces,crds,clusterroles,clusterrolebindings,priorityclasses,validatingadmissionpolicies";
    let left = cluster.sh(&format!("kubectl get {all} --output name")).await?;
    ensure!(!left.contains("drainplan"), "something is left among {left}");
    Ok(())
}
