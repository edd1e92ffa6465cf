//! The component that reboots nodes. The test plays the machine.

use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use drainplan::api::{PlanPhase, names};
use harness::{CaseEnv, Check, Recorder, Template, nodes};
use k8s_openapi::api::core::v1::Pod;
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, own};
use super::support::TIMEOUT;

const NAMESPACE: &str = "drainplan-reboot";

pub fn cases() -> Vec<Case> {
    vec![own!(102, reboots_nodes_that_need_it)]
}

/// A process that is killed at the end.
struct Agent(Child);

impl Drop for Agent {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

/// Returns a plan over the nodes that need a reboot.
fn reboots() -> Value {
    json!({
        "nodes": {"selector": {"matchLabels": {names::REBOOT_REQUIRED: "true"}}, "whenNone": "Complete"},
        "afterDrain": {"waitFor": "Reboot"},
    })
}

async fn reboots_nodes_that_need_it(env: CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    env.installation.add_component("reboot").await?;
    let all = env.nodes(["a", "b"], 10).await?;
    let [a, b] = &all;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.all_ready("web", 2).await?;

    let quiet = env.plan("quiet", reboots()).await?;
    let status = quiet.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("0/0"), "it is {status:?}");

    // The agent has the token of the DaemonSet's pod on node a.
    let pod = pod_on(&env, a).await?;
    let create = ["create", "token", NAMESPACE, "--namespace", NAMESPACE];
    let bound = ["--bound-object-kind", "Pod", "--bound-object-name", pod.as_str()];
    let token = testbed.kubectl(&[&create[..], &bound[..]].concat()).await?;
    let kubeconfig = env.installation.kubeconfig_with("reboot-agent", token.trim())?;
    let shared = testbed.dir().join("shared");
    std::fs::create_dir(&shared)?;
    let log = std::fs::File::create(testbed.dir().join("logs/reboot-agent.log"))?;
    let mut command = Command::new(env!("CARGO_BIN_EXE_drainplan-controller"));
    command.args(["reboot-agent", "--node", a]).arg("--directory").arg(&shared);
    command.arg("--kubeconfig").arg(&kubeconfig).stdin(Stdio::null()).stderr(log);
    let _agent = Agent(command.spawn().context("cannot start the agent")?);

    std::fs::write(shared.join("required"), "")?;
    let label = format!("{}=true", names::REBOOT_REQUIRED);
    env.node_becomes(a, false, &[label]).await?;
    let plan = env.plan("reboots", reboots()).await?;
    plan.starts_maintenance(a, TIMEOUT).await?;
    let asked = async {
        while !shared.join("reboot").exists() {
            tokio::time::sleep(std::time::Duration::from_millis(100)).await;
        }
    };
    tokio::time::timeout(TIMEOUT, asked).await.context("the agent has not asked for the reboot")?;
    for file in ["required", "reboot"] {
        std::fs::remove_file(shared.join(file))?;
    }
    nodes::tells(env.client(), a, json!({"bootID": "another-boot"})).await?;
    // The plan waits for a new container of the agent's pod.
    let restarted = r#"[{"op": "replace", "path": "/status/containerStatuses/0/restartCount", "value": 1}]"#;
    testbed
        .kubectl(&[
            "patch",
            "pod",
            &pod,
            "--namespace",
            NAMESPACE,
            "--subresource=status",
            "--type=json",
            "--patch",
            restarted,
        ])
        .await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("1/1"), "it is {status:?}");
    env.node_becomes(a, false, &[]).await?;

    let kubeconfig = kubeconfig.display().to_string();
    let refused = [
        (vec!["label", "node", a, "pool=other"], "may change only the label drainplan.dev/reboot-required"),
        (vec!["annotate", "node", a, "drainplan.dev/release=x"], "may change only the label"),
        // `kubectl cordon` succeeds even if the server refuses it.
        (
            vec!["patch", "node", a, "--patch", r#"{"spec": {"unschedulable": true}}"#],
            "may change only the label",
        ),
        (
            vec!["label", "node", b, "drainplan.dev/reboot-required=true"],
            "only the node that its pod runs on",
        ),
    ];
    for (arguments, why) in refused {
        let arguments = [&["--kubeconfig", &kubeconfig][..], &arguments[..]].concat();
        let error =
            testbed.kubectl(&arguments).await.err().with_context(|| format!("{arguments:?} is allowed"))?;
        ensure!(format!("{error:#}").contains(why), "{arguments:?}: {error:#}");
    }
    Ok(())
}

/// Returns the name of the DaemonSet's pod on a node.
async fn pod_on(env: &CaseEnv, node: &str) -> Result<String> {
    let pods: Api<Pod> = Api::namespaced(env.client(), NAMESPACE);
    let recorder = Recorder::start(pods, Some(&format!("spec.nodeName={node}"))).await?;
    recorder
        .until("the DaemonSet has a pod", TIMEOUT, |record| match record.now.values().next() {
            Some(pod) => Check::Found(pod.name_any()),
            None => Check::NotYet("there is none".to_owned()),
        })
        .await
}
