//! Cases on a real machine: a guest with its own kernel and systemd. They run one after the other, on the same guest.

use std::process::Child;
use std::time::Duration;

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, PlanPhase, names};
use harness::PlanRun;
use serde_json::json;

use super::cluster::{Cluster, save_values};
use super::reboots::GUIDE;

/// How long a reboot may take on an emulated processor of a busy machine.
const TIMEOUT: Duration = Duration::from_mins(15);
const COMPONENT_IS_READY: &str =
    "kubectl --namespace drainplan-reboot rollout status daemonset/drainplan-reboot --timeout=10m";

/// Installs the chart. Returns the process of the controller.
pub async fn set_up(cluster: &Cluster) -> Result<Child> {
    cluster.sh("kubectl label node simulated pool=system").await?;
    cluster
        .install("--set components.jobs=true,components.reboot=true --set nodeSelector.pool=system,reboot.nodeSelector.pool=workers")
        .await?;
    let controller = cluster
        .bash("exec testbed controller --jobs-namespace drainplan-jobs &>$LOGS/controller.log")?
        .spawn()?;
    cluster.sh(COMPONENT_IS_READY).await?;
    Ok(controller)
}

/// Runs a script as root in the guest.
async fn guest(cluster: &Cluster, script: &str) -> Result<String> {
    cluster.sh(&format!("testbed guest sh -e <<'SCRIPT'\n{script}\nSCRIPT")).await
}

/// Waits until a condition holds in the guest.
async fn guest_until(cluster: &Cluster, condition: &str) -> Result<()> {
    guest(cluster, &format!("timeout 300 sh -c 'until {condition}; do sleep 1; done'")).await.map(drop)
}

/// Counts in the guest, because a plan cannot tell one reboot from three.
async fn boots(cluster: &Cluster) -> Result<usize> {
    Ok(guest(cluster, "journalctl --list-boots --quiet").await?.lines().count())
}

/// Fails unless the guest has rebooted once and in order since it had so many boots, and is in service again.
async fn rebooted_once(cluster: &Cluster, before: usize) -> Result<()> {
    cluster.nodes_are_clean().await?;
    cluster.sh(COMPONENT_IS_READY).await?;
    let reboots = boots(cluster).await? - before;
    ensure!(reboots == 1, "the guest has rebooted {reboots} times");
    let audit = guest(
        cluster,
        "journalctl --boot -1 --lines 60 | grep -q 'Reached target reboot.target'; dpkg --audit",
    )
    .await?;
    ensure!(audit.is_empty(), "{audit}");
    Ok(())
}

/// Waits until the status says all this about the guest.
async fn says(plan: &PlanRun, parts: &[&str]) -> Result<()> {
    let has_all = |status: &DrainPlanStatus| {
        let mut messages = status.nodes.iter().filter_map(|node| node.message.as_deref());
        status.run_has_ended() || messages.any(|message| parts.iter().all(|part| message.contains(part)))
    };
    plan.shows(&format!("{parts:?}"), TIMEOUT, has_all).await?;
    ensure!(
        !plan.statuses().iter().any(DrainPlanStatus::run_has_ended),
        "the plan has ended without saying {parts:?}"
    );
    Ok(())
}

/// Starts the unit `inhibitor`, which blocks each shutdown.
async fn inhibit(cluster: &Cluster) -> Result<()> {
    guest(cluster, r#"systemd-run --collect --unit inhibitor systemd-inhibit --who backup --why 'a "full" backup' sleep inf"#).await?;
    guest_until(cluster, "systemd-inhibit --list | grep -q backup").await
}

/// Applies a sample, unchanged, and waits until its plan has completed.
async fn complete_sample(cluster: &Cluster, folder: &str, name: &str) -> Result<()> {
    let plan = PlanRun::watch(cluster.client.clone(), name).await?;
    cluster.sh(&format!("kubectl apply -f manifests/{folder}/{name}.yaml")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

pub async fn weekly_reboots_evict_and_reboot(cluster: &Cluster) -> Result<()> {
    let before = boots(cluster).await?;
    cluster
        .sh("kubectl cordon simulated
            kubectl create deployment web --image busybox:1.37 -- sh -c 'trap exit TERM; sleep inf & wait'
            kubectl rollout status deployment/web --timeout=5m
            kubectl uncordon simulated")
        .await?;
    // A logged-in user is no reason to wait.
    guest(cluster, "useradd visitor; systemd-run --uid visitor -p PAMName=login -p TTYPath=/dev/tty2 -p StandardInput=tty sleep inf").await?;
    guest_until(cluster, "loginctl list-sessions | grep -q visitor").await?;
    guest(cluster, "DPKG_MAINTSCRIPT_PACKAGE=linux-image /etc/kernel/postinst.d/unattended-upgrades").await?;

    // The guide says to change the window. The chart's Job needs the guest's real kubelet, and the controller runs outside.
    let from_now = jiff::Timestamp::now().strftime("%-M %-H * * *").to_string();
    save_values(GUIDE, &[("0 22 * * SAT", &from_now), ("Europe/Berlin", "UTC")])?;
    let plan = PlanRun::watch(cluster.client.clone(), "drainplan-reboot").await?;
    // Later cases need the Jobs of the set-up.
    let flags =
        "--set components.jobs=true,replicas=0,reboot.nodeSelector.pool=workers,nodeSelector.pool=workers";
    cluster.helm("0.1.0", flags).await?;
    cluster.follow(GUIDE, "2. Install the chart", &[]).await?;
    plan.starts_maintenance("guest", TIMEOUT).await?;
    let ordered = jiff::Timestamp::now();
    plan.shows("the end of a run", TIMEOUT, DrainPlanStatus::run_has_ended).await?;
    rebooted_once(cluster, before).await?;
    cluster
        .prints("kubectl get pods --selector app=web --output 'jsonpath={..nodeName}'", "simulated")
        .await?;

    // The clock of the guest is set in whole seconds.
    let began = guest(
        cluster,
        "journalctl --boot -1 --unit systemd-logind --output short-unix | grep -im1 reboot | cut -d. -f1",
    )
    .await?;
    println!("the reboot began about {} s after the order", began.parse::<i64>()? - ordered.as_second());
    plan.delete().await
}

pub async fn waits_for_apt_and_for_an_inhibitor(cluster: &Cluster) -> Result<()> {
    let before = boots(cluster).await?;
    guest(cluster, "touch /run/slow-update; offer-update; systemd-run --unit apt apt-get --yes install /srv/updates/update.deb").await?;
    let label = r"jsonpath={.metadata.labels.drainplan\.dev/reboot-required}";
    cluster.sh(&format!("kubectl wait node/guest --for='{label}' --timeout=10m")).await?;
    let plan = cluster
        .plan("apt", json!({"nodes": {"names": ["guest"]}, "afterDrain": {"waitFor": "Reboot"}}))
        .await?;
    says(&plan, &["apt-get holds /var/lib/dpkg/lock-frontend"]).await?;
    println!("{}", cluster.sh("kubectl drainplan status apt").await?);

    // A pod that starts during the order waits too.
    cluster.sh("kubectl --namespace drainplan-reboot rollout restart daemonset/drainplan-reboot").await?;
    cluster.sh(COMPONENT_IS_READY).await?;
    inhibit(cluster).await?;
    guest(cluster, "rm /run/slow-update").await?;
    says(&plan, &["the reboot is delayed: systemd has a blocking inhibitor", "backup"]).await?;
    ensure!(
        !cluster.sh("kubectl describe node guest").await?.contains(names::REBOOTING),
        "the agent has begun"
    );
    guest(cluster, "systemctl stop --no-block inhibitor").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    rebooted_once(cluster, before).await?;
    plan.delete().await
}

pub async fn without_privileges_waits_for_apt_too(cluster: &Cluster) -> Result<()> {
    let upgrade = |privileged: bool| {
        format!(
            "helm upgrade drainplan $PACKAGES/chart-$VERSION.tgz --namespace drainplan-system --reuse-values \
            --set reboot.plan.enabled=false,reboot.privileged={privileged}; {COMPONENT_IS_READY}"
        )
    };
    cluster.sh(&upgrade(false)).await?;
    let status = "grep CapEff /proc/$(pgrep --full '^/drainplan-controller machine run')/status";
    let capabilities = guest(cluster, status).await?;
    ensure!(capabilities.ends_with("0000000000000000"), "{capabilities}");
    waits_for_apt_and_for_an_inhibitor(cluster).await?;
    cluster.sh(&upgrade(true)).await.map(drop)
}

pub async fn an_uncordon_prevents_the_reboot(cluster: &Cluster) -> Result<()> {
    let before = boots(cluster).await?;
    let mut spec =
        json!({"nodes": {"names": ["guest"]}, "afterDrain": {"waitFor": "Reboot", "reboot": "Always"}});

    // The order waits for the machine.
    inhibit(cluster).await?;
    let plan = cluster.plan("late", spec.clone()).await?;
    says(&plan, &["blocking inhibitor"]).await?;
    cluster.sh("kubectl uncordon guest").await?;
    guest(cluster, "systemctl stop inhibitor").await?;
    is_cancelled(cluster, &plan).await?;

    // The order is not given yet.
    spec["afterDrain"]["leaveLoadBalancers"] = "30m".into();
    let plan = cluster.plan("early", spec).await?;
    plan.shows("the maintenance", TIMEOUT, |status| {
        status.nodes.iter().any(|node| node.phase == NodePhase::Maintenance)
    })
    .await?;
    cluster.sh("kubectl uncordon guest").await?;
    plan.change(json!({"afterDrain": {"leaveLoadBalancers": null}})).await?;
    is_cancelled(cluster, &plan).await?;

    guest(cluster, "test $(systemctl is-system-running) != stopping").await?;
    ensure!(boots(cluster).await? == before, "the guest has rebooted");
    Ok(())
}

/// Lets a plan reach its deadline. Its reason for the node says that the agent has recorded no reboot.
async fn is_cancelled(cluster: &Cluster, plan: &PlanRun) -> Result<()> {
    says(plan, &["somebody has uncordoned the node"]).await?;
    cluster.sh(COMPONENT_IS_READY).await?;
    plan.change(json!({"timeouts": {"maintenance": "30s"}})).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    ensure!(status.nodes[0].reason.as_deref() == Some("UncordonedByHand"), "{status:?}");
    cluster.nodes_are_clean().await
}

pub async fn the_sample_reboots_once_with_a_graceful_shutdown(cluster: &Cluster) -> Result<()> {
    let before = boots(cluster).await?;
    // unattended-upgrades limits the delay of a shutdown to 30 s.
    let settings = r"shutdownGracePeriod: 30s\nshutdownGracePeriodCriticalPods: 15s\n";
    guest(cluster, &format!("test ! -e /run/reboot-required; printf '{settings}' >>/etc/kubelet.yaml; systemctl restart kubelet")).await?;
    guest_until(cluster, "systemd-inhibit --list | grep -q kubelet").await?;
    complete_sample(cluster, "samples", "reboot").await?;
    rebooted_once(cluster, before).await
}

pub async fn the_update_job_succeeds_and_reboots(cluster: &Cluster) -> Result<()> {
    let before = boots(cluster).await?;
    // The Job must reboot by itself.
    cluster
        .sh(r#"kubectl --namespace drainplan-reboot patch daemonset drainplan-reboot \
                --patch '{"spec": {"template": {"spec": {"nodeSelector": {"pool": "system"}}}}}'
            kubectl --namespace drainplan-reboot wait pods --field-selector spec.nodeName=guest --for=delete --timeout=5m"#)
        .await?;
    let version = guest(
        cluster,
        "{ offer-update; dpkg -i /srv/updates/update.deb; } >&2; rm /run/reboot-required; offer-update",
    )
    .await?;
    complete_sample(cluster, "samples/jobs", "update-and-reboot").await?;
    rebooted_once(cluster, before).await?;
    ensure!(
        guest(cluster, "dpkg-query --show update").await?.ends_with(&version),
        "the update is not installed"
    );
    let jobs = "kubectl --namespace drainplan-jobs get jobs --output 'jsonpath={range .items[*]}{.status.succeeded}/{.status.failed} {end}'";
    cluster.prints(jobs, "1/").await
}
