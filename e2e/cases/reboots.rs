//! The component that reboots nodes. The test plays the machine.

use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{PlanPhase, names};
use harness::{CaseEnv, Check, Recorder, Template, nodes};
use k8s_openapi::api::core::v1::Pod;
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, own};
use super::fleet::label;
use super::new_plans::answers;
use super::support::{TIMEOUT, says};

const NAMESPACE: &str = "drainplan-reboot";

pub fn cases() -> Vec<Case> {
    vec![own!(reboots_nodes_that_need_it), own!(the_agent_reboots_only_what_is_still_ordered)]
}

/// The real agent of a machine that needs a reboot. Its process is killed at the end.
struct Agent {
    process: Child,
    pod: String,
    kubeconfig: PathBuf,
    shared: PathBuf,
}

impl Agent {
    /// Starts it with the token of the DaemonSet's pod on a node.
    async fn start(env: &CaseEnv, node: &str) -> Result<Self> {
        let testbed = &env.installation.testbed;
        let pod = pod_on(env, node).await?;
        let kubeconfig = kubeconfig_of(env, &pod).await?;
        let shared = testbed.dir().join("shared");
        std::fs::create_dir(&shared)?;
        std::fs::write(shared.join("required"), "")?;
        let log = std::fs::File::create(testbed.dir().join("logs/reboot-agent.log"))?;
        let mut command = Command::new(harness::program("drainplan-controller")?);
        command.args(["reboot-agent", "--node", node]).arg("--directory").arg(&shared);
        command.arg("--kubeconfig").arg(&kubeconfig).stdin(Stdio::null()).stderr(log);
        Ok(Self { process: command.spawn().context("cannot start the agent")?, pod, kubeconfig, shared })
    }

    /// Waits until a shared file exists, and has a text.
    async fn writes(&self, file: &str, text: &str) -> Result<()> {
        let written = async {
            while !std::fs::read_to_string(self.shared.join(file)).is_ok_and(|found| found.contains(text)) {
                tokio::time::sleep(std::time::Duration::from_millis(100)).await;
            }
        };
        tokio::time::timeout(TIMEOUT, written)
            .await
            .with_context(|| format!("the agent has not written {file} {text}"))
    }

    /// Fails if the agent has asked for the reboot by the time at which it reports this problem.
    async fn ensure_waits(self, problem: &str) -> Result<()> {
        self.writes("agent", problem).await?;
        ensure!(!self.shared.join("reboot").exists(), "the agent has asked for the reboot");
        Ok(())
    }

    /// Plays the reboot.
    async fn reboot(&self, env: &CaseEnv, node: &str) -> Result<()> {
        env.node_until(node, "the sign of the agent", |node| {
            node.annotations().contains_key(names::REBOOT_AGENT)
        })
        .await?;
        std::fs::remove_file(self.shared.join("required"))?;
        nodes::tells(env.client(), node, json!({"bootID": "another-boot"})).await?;
        // The plan waits for a new container of the agent's pod.
        let restarted =
            r#"[{"op": "replace", "path": "/status/containerStatuses/0/restartCount", "value": 1}]"#;
        env.installation
            .testbed
            .kubectl(&[
                "patch",
                "pod",
                &self.pod,
                "--namespace",
                NAMESPACE,
                "--subresource=status",
                "--type=json",
                "--patch",
                restarted,
            ])
            .await?;
        Ok(())
    }
}

impl Drop for Agent {
    fn drop(&mut self) {
        let _ = self.process.kill().and_then(|()| self.process.wait());
        let _ = std::fs::remove_dir_all(&self.shared);
    }
}

/// Returns a plan over the nodes that need a reboot.
fn reboots() -> Value {
    json!({
        "nodes": {"selector": {"matchLabels": {names::REBOOT_REQUIRED: "true"}}, "whenNone": "Complete"},
        "afterDrain": {"waitFor": "Reboot"},
    })
}

/// manifests/components/reboot: a plan without such a node completes. When a machine needs a reboot, its node gets the label and is
/// drained; then the agent asks for the reboot. The label is removed after it. The agent can change nothing else, and no other node.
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

    let agent = Agent::start(&env, a).await?;
    let label = format!("{}=true", names::REBOOT_REQUIRED);
    env.node_becomes(a, false, &[label]).await?;
    let plan = env.plan("reboots", reboots()).await?;
    plan.starts_maintenance(a, TIMEOUT).await?;
    agent.writes("reboot", "").await?;
    agent.reboot(&env, a).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("1/1"), "it is {status:?}");
    env.node_becomes(a, false, &[]).await?;

    let kubeconfig = agent.kubeconfig.display().to_string();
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

/// The real agent sees a stop and an uncordon without a controller, and does not reboot if it cannot record that. A plan that is deleted
/// after the order waits for its node.
async fn the_agent_reboots_only_what_is_still_ordered(env: CaseEnv) -> Result<()> {
    env.installation.add_component("reboot").await?;
    let [a] = &env.nodes(["a"], 10).await?;
    label(&env, a, names::REBOOT_REQUIRED, Some("true")).await?;
    let plan = env.plan("reboots", reboots()).await?;
    env.node_in_maintenance(a).await?;

    // A policy that does not know the annotation.
    admit(&env, a, "example.com/other").await?;
    Agent::start(&env, a).await?.ensure_waits("the reboot component reboots nothing").await?;
    admit(&env, a, names::REBOOTING).await?;

    env.installation.kill_controller().await?;
    answers(&env, &format!("suspend {}", plan.name), 0, &[a, "that has begun there goes on"]).await?;
    Agent::start(&env, a).await?.ensure_waits("").await?;
    env.set_cordon(a, false).await?;
    plan.change(json!({"suspend": false})).await?;
    Agent::start(&env, a).await?.ensure_waits("").await?;
    env.installation.controller.start().await?;
    env.node_until(a, "the label is withdrawn", |node| !node.labels().contains_key(names::STATE)).await?;

    env.set_cordon(a, true).await?;
    env.node_in_maintenance(a).await?;
    let agent = Agent::start(&env, a).await?;
    agent.writes("reboot", "").await?;
    plan.delete().await?;
    says(&plan, &["the plan is deleted when node", "the reboot component has asked the machine to reboot"])
        .await?;
    agent.reboot(&env, a).await?;
    plan.gone(TIMEOUT).await?;
    // The second cordon is that of a person.
    env.node_becomes(a, true, &[]).await
}

/// Changes which annotation the admission policy admits, and waits until the API server follows that.
async fn admit(env: &CaseEnv, node: &str, key: &str) -> Result<()> {
    let testbed = &env.installation.testbed;
    let patch = json!([{"op": "test", "path": "/spec/variables/3/name", "value": "record"},
        {"op": "replace", "path": "/spec/variables/3/expression", "value": format!("'{key}'")}]);
    testbed
        .kubectl(&[
            "patch",
            "validatingadmissionpolicy",
            NAMESPACE,
            "--type=json",
            "--patch",
            &patch.to_string(),
        ])
        .await?;
    let (kubeconfig, annotation) = (kubeconfig_of(env, &pod_on(env, node).await?).await?, format!("{key}=x"));
    let kubeconfig = kubeconfig.display().to_string();
    let admits = async |annotation| {
        testbed
            .kubectl(&["--kubeconfig", &kubeconfig, "annotate", "node", node, annotation, "--dry-run=server"])
            .await
            .is_ok()
    };
    let follows = async { while admits("example.com/never=x").await || !admits(&annotation).await {} };
    tokio::time::timeout(TIMEOUT, follows).await.context("the policy is not in effect")
}

/// Returns a kubeconfig with the token of a pod of the DaemonSet.
async fn kubeconfig_of(env: &CaseEnv, pod: &str) -> Result<PathBuf> {
    let create = [
        "create",
        "token",
        NAMESPACE,
        "--namespace",
        NAMESPACE,
        "--bound-object-kind",
        "Pod",
        "--bound-object-name",
        pod,
    ];
    env.installation.kubeconfig_with("reboot-agent", env.installation.testbed.kubectl(&create).await?.trim())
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
