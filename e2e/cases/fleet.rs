//! Machines with pods that stay on them, for the cases of unattended maintenance.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase};
use harness::{CaseEnv, PlanRun, Template, is_ready, node_of, nodes};
use k8s_openapi::api::core::v1::{Node, Pod};
use kube::api::{ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::support::{TIMEOUT, report};

/// Returns a plan over these nodes, with changes to its spec.
pub fn maintaining(nodes: &[String], wait_for: &str, changes: &Value) -> Value {
    let mut spec = json!({
        "nodes": {"names": nodes},
        "timeouts": {"node": "15m", "maintenance": "10m"},
        "afterDrain": {"waitFor": wait_for},
        // Other cases have broken nodes too.
        "pace": {"maxUnhealthyNodes": "100%"},
    });
    json_patch::merge(&mut spec, changes);
    spec
}

/// Returns the changes with which a plan takes so many nodes at once from its start, so that only other gates hold them.
pub fn at_once(nodes: impl Into<Value>) -> Value {
    json!({"pace": {"maxConcurrentNodes": nodes.into(), "canary": {"nodes": 0}}})
}

/// Creates nodes that each run a Ready pod of the DaemonSet `agent`.
pub async fn with_agents<const N: usize>(env: &CaseEnv, suffixes: [&str; N]) -> Result<[String; N]> {
    let nodes = env.nodes(suffixes, 110).await?;
    env.namespace.daemon_set("agent", &Template::new()).await?;
    env.namespace.all_ready("agent", N).await?;
    Ok(nodes)
}

/// Gives nodes a role of the control plane, and the mirror of a static pod `etcd`.
pub async fn make_members(env: &CaseEnv, nodes: &[String], role: &str) -> Result<()> {
    for node in nodes {
        label(env, node, &format!("node-role.kubernetes.io/{role}"), Some("")).await?;
        let mut pod = Template::new()
            .annotation("kubernetes.io/config.mirror", "hash")
            .json(&json!({"app": "etcd"}), env.namespace.node_labels());
        json_patch::merge(
            &mut pod,
            &json!({"metadata": {"name": format!("etcd-{node}")}, "spec": {"nodeName": node}}),
        );
        env.namespace.add::<Pod>(pod).await?;
        pod_becomes(env, "etcd", node, true).await?;
    }
    Ok(())
}

/// Sets or removes a label of a node.
pub async fn label(env: &CaseEnv, node: &str, key: &str, value: Option<&str>) -> Result<()> {
    let patch = Patch::Merge(json!({"metadata": {"labels": {key: value}}}));
    Api::<Node>::all(env.client()).patch(node, &PatchParams::default(), &patch).await?;
    Ok(())
}

async fn pod_becomes(env: &CaseEnv, app: &str, node: &str, ready: bool) -> Result<()> {
    let has_state = |pods: &[Pod]| pods.iter().any(|pod| node_of(pod) == node && is_ready(pod) == ready);
    env.namespace.pods_until(app, &format!("Ready is {ready} on {node}"), has_state).await.map(drop)
}

/// Lets the pod of a workload on a node crash again and again, or ends that. Returns its name.
pub async fn set_crashing(env: &CaseEnv, app: &str, node: &str, crashes: bool) -> Result<String> {
    let filter = ListParams::default().labels(&format!("app={app}")).fields(&format!("spec.nodeName={node}"));
    let pods = env.namespace.pods().list(&filter).await?;
    let name = pods.items.first().with_context(|| format!("no pod of {app} on {node}"))?.name_any();
    let patch = json!({"metadata": {"annotations": {"sim.drainplan.dev/ready": crashes.then_some("never")}}});
    env.namespace.pods().patch(&name, &PatchParams::default(), &Patch::Merge(patch)).await?;
    pod_becomes(env, app, node, !crashes).await?;
    Ok(name)
}

/// Waits until a node is handed over, and lets its kubelet report a new boot and a new version. Its pods keep their status.
pub async fn boot(env: &CaseEnv, node: &str) -> Result<()> {
    env.node_in_maintenance(node).await?;
    let boot = format!("boot-{}", jiff::Timestamp::now().as_nanosecond());
    nodes::tells(env.client(), node, json!({"bootID": boot, "kubeletVersion": "v9.9.9"})).await
}

/// Reboots a node that is handed over. The pod of the workload comes back with a new container.
pub async fn reboot(env: &CaseEnv, app: &str, node: &str) -> Result<()> {
    boot(env, node).await?;
    set_crashing(env, app, node, true).await?;
    set_crashing(env, app, node, false).await.map(drop)
}

/// Waits until a status has shown a node with this reason.
pub async fn shows_reason(plan: &PlanRun, node: &str, reason: &str) -> Result<()> {
    let has_reason = |status: &DrainPlanStatus| {
        report(status, node).is_ok_and(|node| node.reason.as_deref() == Some(reason))
    };
    plan.shows(&format!("{node} with {reason}"), TIMEOUT, has_reason).await
}

/// Fails unless exactly these groups of nodes were in progress, one group after the other. Only the nodes in `among` count.
pub fn ensure_order(plan: &PlanRun, among: &[String], expected: &[&[&String]]) -> Result<()> {
    let statuses = plan.statuses();
    let in_progress = |status: &DrainPlanStatus| -> Vec<&String> {
        let is_in_progress =
            |name: &&String| report(status, name).is_ok_and(|node| NodePhase::is_in_progress(node.phase));
        among.iter().filter(is_in_progress).collect()
    };
    let mut seen: Vec<Vec<&String>> =
        statuses.iter().map(in_progress).filter(|nodes| !nodes.is_empty()).collect();
    seen.dedup();
    ensure!(seen == expected, "in progress were {seen:?}, not {expected:?}");
    Ok(())
}
