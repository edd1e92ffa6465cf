//! The samples with Jobs that do the maintenance. Only `systemctl` is replaced in them; the nodes have stand-ins for the rest.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodePhase, PlanPhase, names};
use harness::{Check, PlanRun, Recorder, cordoned, node_of, terminating, uid};
use k8s_openapi::api::core::v1::{Node, Pod};
use kube::{Api, ResourceExt as _};

use super::cluster::{Cluster, STATE, TIMEOUT};
use super::reboots::{RESTART, edited, ensure_reboots};
use super::requests;

pub const NAMESPACE: &str = "drainplan-jobs";
pub const COMPONENT: &str = "--set components.jobs=true";
const MAINTENANCE: &str = "--selector drainplan.dev/job=maintenance";
/// The sample that upgrades kubelets, and its plan.
pub const UPGRADE: &str = "upgrade-kubelet";
/// The version that the cases write into that sample. The testbed has such a kubelet.
pub const VERSION: &str = "1.34.3";
/// The reboot command of the samples.
pub const REBOOT: &str = "systemd-run --on-active=20 --timer-property=AccuracySec=1 systemctl reboot";
pub const KUBELET_RESTART: [(&str, &str); 2] =
    [("systemctl daemon-reload", "true"), ("systemctl restart kubelet", "restart-this-kubelet")];

/// Applies a sample with some texts replaced. Its plan has the name of the file.
pub async fn apply(cluster: &Cluster, name: &str, replacements: &[(&str, &str)]) -> Result<PlanRun> {
    let plan = PlanRun::watch(cluster.client.clone(), name).await?;
    let version = format!("v{VERSION}");
    let mut replacements = replacements.to_vec();
    if name == UPGRADE {
        replacements.push(("vX.Y.Z", &version));
    }
    let sample = edited(&format!("manifests/samples/jobs/{name}.yaml"), &replacements)?;
    cluster.sh(&format!("kubectl apply -f {sample}")).await?;
    Ok(plan)
}

/// Waits until all recorded pods of maintenance Jobs have these nodes and last phases. `expected` is sorted.
pub async fn ended_as(pods: &Recorder<Pod>, expected: &[(&str, &str)]) -> Result<()> {
    let what = format!("the pods of the Jobs are {expected:?}");
    let found = pods.until(&what, TIMEOUT, |record| {
        let mut last = BTreeMap::new();
        for seen in &record.events {
            let pod = &*seen.object;
            if pod.labels().get(names::JOB).is_some_and(|step| step != "maintenance") {
                continue;
            }
            let phase = pod.status.as_ref().and_then(|status| status.phase.as_deref());
            last.insert(uid(pod), (node_of(pod), phase.unwrap_or_default()));
        }
        let mut ends: Vec<(&str, &str)> = last.into_values().collect();
        ends.sort_unstable();
        if ends == expected {
            Check::Found(())
        } else if ends.len() > expected.len() {
            Check::Never(format!("{ends:?}"))
        } else {
            Check::NotYet(format!("{ends:?}"))
        }
    });
    found.await
}

/// Fails unless the script of a sample began so many times on n1, n2 and n3. A kubelet could repeat it within one pod.
async fn ensure_runs(cluster: &Cluster, expected: &str) -> Result<()> {
    let count = format!("grep --count --no-filename '^apt-get .*update$' {STATE}/n?/log/stand-ins | xargs");
    cluster.prints(&count, expected).await
}

/// Fails unless exactly these nodes were ever recorded with a cordon. `expected` is sorted.
fn ensure_ever_cordoned(nodes: &Recorder<Node>, expected: &[&str]) -> Result<()> {
    let names: BTreeSet<String> = nodes.with(|record| {
        let cordons = record.events.iter().filter(|seen| cordoned(&seen.object));
        cordons.map(|seen| seen.object.name_any()).collect()
    });
    ensure!(names.iter().map(String::as_str).eq(expected.iter().copied()), "{names:?} were cordoned");
    Ok(())
}

/// Fails unless all kubelets have the version of the sample.
pub async fn ensure_upgraded(cluster: &Cluster) -> Result<()> {
    let versions = "kubectl get nodes --output 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}'";
    cluster.prints(versions, &format!("v{VERSION} v{VERSION} v{VERSION}")).await
}

/// Returns the `kubectl logs` command in a message.
fn logs_command(message: &str) -> Option<&str> {
    let rest = message.get(message.find("kubectl logs")?..)?;
    let command = rest.split(['`', ')', ';', ',', '\n']).next()?;
    Some(command.split(". ").next()?.trim_end_matches('.'))
}

/// Runs the sample with a command that fails after the drain. Only n1 may be touched.
async fn fails_on_the_first_node(cluster: &Cluster) -> Result<()> {
    let nodes = Recorder::start(Api::<Node>::all(cluster.client.clone()), None).await?;
    let pods = Recorder::start(Api::<Pod>::all(cluster.client.clone()), None).await?;
    let wrong =
        [KUBELET_RESTART[0], KUBELET_RESTART[1], ("kubeadm upgrade node", "apt-get install kubeadm=1.34.99")];
    let plan = apply(cluster, UPGRADE, &wrong).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    plan.holds_nothing(TIMEOUT).await?;

    let first = status.nodes.iter().find(|node| node.name == "n1").context("n1 is not in the status")?;
    let message = first.message.as_deref().unwrap_or_default();
    ensure!(first.reason.as_deref() == Some("MaintenanceJobFailed"), "{first:#?}");
    ensure!(message.contains("exit code 100"), "no exit code in {message:?}");
    let command = logs_command(message).with_context(|| format!("no command in {message:?}"))?;
    let output = cluster.sh(command).await?;
    ensure!(output.contains("there is no version 1.34.99 of kubeadm"), "{command} prints {output}");
    println!("  {message}");

    cluster.prints("kubectl get node n1 --output jsonpath={.spec.unschedulable}", "true").await?;
    ensure_ever_cordoned(&nodes, &["n1"])?;
    pods.with(|record| {
        let mut others = 0;
        for seen in record.events.iter().filter(|seen| matches!(node_of(&seen.object), "n2" | "n3")) {
            ensure!(!seen.deleted && !terminating(&seen.object), "{} was removed", seen.object.name_any());
            others += 1;
        }
        ensure!(others > 0, "n2 and n3 have no pods");
        Ok(())
    })
}

pub async fn a_failed_job_stops_the_plan_and_a_good_one_upgrades_kubelets(cluster: &Cluster) -> Result<()> {
    cluster.create("web").await?;
    cluster.install(COMPONENT).await?;
    cluster.rolled_out("web").await?;
    let pods = cluster.record_pods(NAMESPACE).await?;

    let ((), answers) = requests::during(cluster, "web", async {
        fails_on_the_first_node(cluster).await?;
        ended_as(&pods, &[("n1", "Failed")]).await?;
        // The new plan has the same name, and the failed Job is still there.
        cluster.sh(&format!("kubectl uncordon n1; kubectl delete drainplan {UPGRADE} --timeout=1m")).await?;
        let plan = apply(cluster, UPGRADE, &KUBELET_RESTART).await?;
        plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
    })
    .await?;
    answers.none_failed("a failed Job and three upgrades")?;
    cluster.nodes_are_clean().await?;
    ensure_upgraded(cluster).await?;
    ended_as(&pods, &[("n1", "Failed"), ("n1", "Succeeded"), ("n2", "Succeeded"), ("n3", "Succeeded")])
        .await?;
    ensure_runs(cluster, "2 1 1").await
}

pub async fn an_upgrade_restarts_the_runtime_under_its_job(cluster: &Cluster) -> Result<()> {
    let upgrade_n2 = format!(
        "testbed exec n2 /usr/local/sbin/apt-get install kubelet={VERSION}; testbed restart-kubelet n2
        kubectl wait node/n2 --for='jsonpath={{.status.nodeInfo.kubeletVersion}}=v{VERSION}' --timeout=2m"
    );
    cluster.sh(&upgrade_n2).await?;
    cluster.install(COMPONENT).await?;
    let nodes = Recorder::start(Api::<Node>::all(cluster.client.clone()), None).await?;
    let pods = cluster.record_pods(NAMESPACE).await?;
    let as_k3s = [KUBELET_RESTART[0], (KUBELET_RESTART[1].0, "restart-this-runtime")];
    let plan = apply(cluster, UPGRADE, &as_k3s).await?;

    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("3/3"), "{status:#?}");
    let n2 = status.nodes.iter().find(|node| node.name == "n2").context("n2 is not in the status")?;
    ensure!(n2.phase == NodePhase::Done && n2.reason.as_deref() == Some("UpToDate"), "{n2:#?}");
    cluster.nodes_are_clean().await?;
    ensure_upgraded(cluster).await?;
    ensure_ever_cordoned(&nodes, &["n1", "n3"])?;
    ended_as(&pods, &[("n1", "Failed"), ("n3", "Failed")]).await?;
    let ends = "{.items[*].status.containerStatuses[*].state.terminated['reason','exitCode']}";
    let ends =
        format!(r#"kubectl --namespace {NAMESPACE} get pods {MAINTENANCE} --output "jsonpath={ends}""#);
    cluster.prints(&ends, "Unknown Unknown 255 255").await?;
    cluster
        .prints(&format!("kubectl --namespace {NAMESPACE} get jobs {MAINTENANCE} --output name | wc -l"), "2")
        .await?;
    ensure_runs(cluster, "1 0 1").await?;
    ensure_reboots([0, 0, 0])
}

pub async fn a_job_updates_each_node_and_reboots_if_needed(cluster: &Cluster) -> Result<()> {
    cluster.install(COMPONENT).await?;
    // n1 asks for a reboot, n2 has only a new kernel, and n3 needs no reboot.
    cluster
        .sh("testbed exec n1 touch /var/run/reboot-required; testbed exec n2 touch /boot/vmlinuz-new")
        .await?;
    let pods = cluster.record_pods(NAMESPACE).await?;
    // The report of a slow kubelet may come too late. On n1 the Job succeeds, and the reboot
    // follows. On n2 the reboot cuts the Job off.
    let reboot = format!("test $NODE_NAME = n1 || {{ {RESTART}; sleep inf; }}");
    let plan = apply(cluster, "update-and-reboot", &[(REBOOT, reboot.as_str())]).await?;
    ended_as(&pods, &[("n1", "Succeeded")]).await?;
    let drained = r"jsonpath={.metadata.labels.drainplan\.dev/state}=drained";
    cluster.sh(&format!("kubectl wait node/n1 --for='{drained}' --timeout=1m; testbed restart n1")).await?;

    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("3/3"), "{status:#?}");
    cluster.nodes_are_clean().await?;
    ended_as(&pods, &[("n1", "Succeeded"), ("n2", "Failed"), ("n3", "Succeeded")]).await?;
    ensure_runs(cluster, "1 1 1").await?;
    ensure_reboots([1, 1, 0])
}
