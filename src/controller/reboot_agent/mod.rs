//! When does the machine of a node reboot?
//!
//! The agent marks its node when the machine needs a reboot, and has it rebooted when a plan has drained the node.
//!
//! The agent has no rights on the machine. A second container next to it has them, and no access to the API server. The two
//! exchange files in a shared directory: `required` exists while the machine needs a reboot, and `reboot` asks for it.
//! `agent` is empty while the agent works, and has its problem otherwise. The readiness probe of the pod prints it, so the kubelet
//! reports it in an event.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context as _;
use k8s_openapi::api::core::v1::Node;
use kube::api::{Patch, PatchParams};
use kube::{Api, Client};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use crate::api::names::{FIELD_MANAGER, REBOOT_REQUIRED, REBOOTING};
use crate::api::{DrainPlan, syntax};
use crate::cluster;
use crate::controller::process::error_text::sentence;
use crate::controller::process::shutdown;
use crate::controller::transport::call::{CallError, REQUEST_TIMEOUT, with_timeout};
use crate::controller::transport::connection::{Access, Pings};
use crate::planner::Claim;
use crate::planner::agent::{Machine, Step, next};

/// The file that exists while the machine needs a reboot.
const REQUIRED: &str = "required";
/// The file that asks for the reboot.
const REBOOT: &str = "reboot";
/// The file with the problem of the agent. It is written at each look, so that its age shows an agent that hangs.
const PROBLEM: &str = "agent";
/// The file in which Linux shows its boot ID, also to containers.
const BOOT_ID: &str = "/proc/sys/kernel/random/boot_id";
const CANNOT_RECORD: &str = "the agent reboots nothing, because it cannot set the annotation drainplan.dev/rebooting; the admission \
                             policy drainplan-reboot must be of the same version as the agent";
/// How often the agent looks at the file.
const INTERVAL: Duration = Duration::from_secs(5);
/// How often the agent reads its node while the node has the label and no plan works on it. After an update all nodes of a
/// cluster may have the label.
const IDLE_INTERVAL: Duration = Duration::from_mins(1);
/// How often in a row the agent sets a label that does not stay.
const MAX_LABELS: u32 = 3;

/// The flags of the agent.
pub struct RebootAgent {
    pub access: Access,
    pub node: String,
    /// The shared directory.
    pub directory: PathBuf,
}

/// Runs the agent until SIGTERM or SIGINT.
///
/// # Errors
/// When the kubeconfig or the shared directory cannot be used.
pub async fn run(agent: RebootAgent) -> anyhow::Result<()> {
    let shutdown = shutdown::on_signals().context("cannot listen for signals")?;
    anyhow::ensure!(agent.directory.is_dir(), "there is no directory {}", agent.directory.display());
    let agent_name = concat!("drainplan-reboot-agent/", env!("CARGO_PKG_VERSION"));
    let target = agent.access.target().await?;
    tracing::info!("{}", target.describe());
    let client = target.connect(agent_name, Pings::default(), None).await?;
    shutdown.run_until_cancelled(Box::pin(follow_machine(&client, &agent))).await;
    Ok(())
}

/// Looks at the shared directory again and again, and at the node when that is needed.
async fn follow_machine(client: &Client, agent: &RebootAgent) {
    // An earlier agent may have set the label, so the node is always read at first.
    let mut last = None;
    let mut labelled = 0;
    let mut problem = String::new();
    let mut failures = 0_u32;
    loop {
        let is_required = agent.directory.join(REQUIRED).exists();
        let is_due = last.as_ref().is_none_or(|(seen, state, at): &(bool, State, Instant)| {
            *seen != is_required
                || match state {
                    // Most machines need no reboot, and then the API server is not asked.
                    State::Unlabelled => is_required,
                    State::Idle => at.elapsed() >= IDLE_INTERVAL,
                    State::Claimed => true,
                    State::Failed => at.elapsed() >= INTERVAL.saturating_mul(failures).min(IDLE_INTERVAL),
                }
        });
        if is_due {
            problem.clear();
            let tries_label = matches!(last, None | Some((_, State::Failed, _)));
            let state = step(client, agent, is_required, tries_label, &mut labelled).await;
            failures = if state.is_ok() { 0 } else { failures.saturating_add(1) };
            let state = state.unwrap_or_else(|error| {
                problem = sentence(&error);
                tracing::warn!(node = agent.node, "{problem}");
                State::Failed
            });
            last = Some((is_required, state, Instant::now()));
        }
        if let Err(error) = report(&agent.directory, &problem) {
            tracing::warn!(node = agent.node, %error, "cannot write to the shared directory; the pod is not Ready");
        }
        sleep(INTERVAL).await;
    }
}

/// Replaces the file with the problem at once, so that no probe reads half of it.
fn report(directory: &Path, problem: &str) -> std::io::Result<()> {
    let new = directory.join(PROBLEM).with_extension("new");
    std::fs::write(&new, problem)?;
    std::fs::rename(new, directory.join(PROBLEM))
}

/// What the agent has last seen of its node.
enum State {
    Unlabelled,
    /// The machine needs a reboot or the node has the label, and no plan works on it.
    Idle,
    /// A plan has claimed the node.
    Claimed,
    /// The last step has failed.
    Failed,
}

/// Does the next step. `labelled` counts how often the label was set since the node last had it. With `tries_label` the
/// agent finds out whether it could write to its node, so that a missing permission shows before a reboot is needed.
async fn step(
    client: &Client,
    agent: &RebootAgent,
    is_required: bool,
    tries_label: bool,
    labelled: &mut u32,
) -> anyhow::Result<State> {
    let nodes: Api<Node> = Api::all(client.clone());
    let node = with_timeout(REQUEST_TIMEOUT, nodes.get(&agent.node)).await.context("cannot read the node")?;
    let node = cluster::Node::from_json(&serde_json::to_string(&node)?).context("cannot read the node")?;
    let plans: Api<DrainPlan> = Api::all(client.clone());
    let plan = match Claim::on(&node) {
        Some(Claim { plan, .. }) if syntax::is_subdomain(plan) => {
            with_timeout(REQUEST_TIMEOUT, plans.get_opt(plan)).await.context("cannot read the plan")?
        }
        // The annotation may have any text, but no plan has another name.
        _ => None,
    };
    let mut has_label = node.labels.get(REBOOT_REQUIRED).is_some();
    if has_label || !is_required {
        *labelled = 0;
    }
    // Without the file, only the boot ID of the Node shows a reboot.
    let boot_id = std::fs::read_to_string(BOOT_ID).unwrap_or_default();
    let step = next(&node, plan.as_ref(), &Machine { needs_reboot: is_required, boot_id: boot_id.trim() });
    if step != Step::Reboot {
        // The other container may not have read the request for a withdrawn order yet.
        let _ = std::fs::remove_file(agent.directory.join(REBOOT));
    }
    match step {
        Step::Wait if tries_label => {
            label(&nodes, &agent.node, true, true).await?;
            patch(&nodes, &agent.node, json!({"annotations": {REBOOTING: ""}}), true)
                .await
                .context(CANNOT_RECORD)?;
        }
        Step::Record(value) if !record(&nodes, &node, &value).await? => {}
        Step::Wait => {}
        Step::Label(true) if *labelled >= MAX_LABELS => anyhow::bail!(
            "the machine needs a reboot, but a webhook or another program removes the label {REBOOT_REQUIRED}; \
             allow the label, and delete this pod"
        ),
        Step::Label(wanted) => {
            label(&nodes, &agent.node, wanted, false).await?;
            has_label = wanted;
            *labelled += u32::from(wanted);
            let done = if wanted { "set" } else { "removed" };
            tracing::info!(node = agent.node, "{done} the label {REBOOT_REQUIRED}");
        }
        Step::Record(_) | Step::Reboot => {
            std::fs::write(agent.directory.join(REBOOT), "").context("cannot ask for the reboot")?;
            tracing::info!(node = agent.node, "the node is drained: asked for the reboot");
        }
    }
    Ok(match Claim::on(&node) {
        _ if !has_label => State::Unlabelled,
        Some(_) => State::Claimed,
        None => State::Idle,
    })
}

/// Sets or removes the label.
async fn label(nodes: &Api<Node>, node: &str, wanted: bool, dry_run: bool) -> anyhow::Result<()> {
    let metadata = json!({"labels": {REBOOT_REQUIRED: wanted.then_some("true")}});
    patch(nodes, node, metadata, dry_run)
        .await
        .with_context(|| format!("cannot change the label {REBOOT_REQUIRED}"))
}

/// Records on the node that the agent acts. Returns false if the node has changed since it was read: the order may be withdrawn.
async fn record(nodes: &Api<Node>, node: &cluster::Node, value: &str) -> anyhow::Result<bool> {
    let metadata = json!({"resourceVersion": &*node.resource_version, "annotations": {REBOOTING: value}});
    match patch(nodes, &node.name, metadata, false).await {
        Ok(()) => Ok(true),
        Err(error) if error.code() == Some(409) => Ok(false),
        Err(error) => Err(error).context(CANNOT_RECORD),
    }
}

async fn patch(nodes: &Api<Node>, node: &str, metadata: Value, dry_run: bool) -> Result<(), CallError> {
    let params = PatchParams { field_manager: Some(FIELD_MANAGER.into()), dry_run, ..PatchParams::default() };
    let patch = Patch::Merge(json!({"metadata": metadata}));
    with_timeout(REQUEST_TIMEOUT, nodes.patch(node, &params, &patch)).await.map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::controller::transport::fake::FakeApi;

    #[tokio::test(start_paused = true)]
    async fn sets_a_label_that_does_not_stay_three_times() {
        let directory = std::env::temp_dir().join(format!("drainplan-agent-{}", std::process::id()));
        std::fs::create_dir_all(&directory).unwrap();
        std::fs::write(directory.join(REQUIRED), "").unwrap();
        let api = FakeApi::default();
        api.restore("/api/v1/nodes/a", json!({"metadata": {"name": "a", "resourceVersion": "5"}}));
        let agent = RebootAgent { access: Access::default(), node: "a".to_owned(), directory };
        let _ = tokio::time::timeout(Duration::from_hours(1), follow_machine(&api.client().0, &agent)).await;
        let problem = std::fs::read_to_string(agent.directory.join(PROBLEM)).unwrap();
        std::fs::remove_dir_all(&agent.directory).unwrap();
        assert!(problem.contains("another program removes the label"), "{problem}");
        assert_eq!(api.take_log().iter().filter(|request| request.starts_with("PATCH")).count(), 3);
    }
}
