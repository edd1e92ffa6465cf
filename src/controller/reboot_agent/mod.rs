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
use kube::{Api, Client, ResourceExt as _};
use serde_json::json;
use tokio::time::{Instant, sleep};

use crate::api::names::{CLAIM, DRAINED, FIELD_MANAGER, REBOOT_REQUIRED, STATE};
use crate::api::{DrainPlan, WaitFor, syntax};
use crate::controller::process::error_text::sentence;
use crate::controller::process::shutdown;
use crate::controller::transport::call::{REQUEST_TIMEOUT, with_timeout};
use crate::controller::transport::connection::{Access, Pings};
use crate::planner::Claim;

/// The file that exists while the machine needs a reboot.
const REQUIRED: &str = "required";
/// The file that asks for the reboot.
const REBOOT: &str = "reboot";
/// The file with the problem of the agent. It is written at each look, so that its age shows an agent that hangs.
const PROBLEM: &str = "agent";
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

/// What the agent does next.
#[derive(Debug, PartialEq, Eq)]
enum Step {
    Wait,
    /// Set or remove the label.
    Label(bool),
    Reboot,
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
    shutdown.run_until_cancelled(follow_machine(&client, &agent)).await;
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
/// agent finds out whether it could set the label, so that a missing permission shows before a reboot is needed.
async fn step(
    client: &Client,
    agent: &RebootAgent,
    is_required: bool,
    tries_label: bool,
    labelled: &mut u32,
) -> anyhow::Result<State> {
    let nodes: Api<Node> = Api::all(client.clone());
    let node = with_timeout(REQUEST_TIMEOUT, nodes.get(&agent.node)).await.context("cannot read the node")?;
    let plans: Api<DrainPlan> = Api::all(client.clone());
    let plan = match claim(&node) {
        Some((plan, _)) if syntax::is_subdomain(plan) => {
            with_timeout(REQUEST_TIMEOUT, plans.get_opt(plan)).await.context("cannot read the plan")?
        }
        // The annotation may have any text, but no plan has another name.
        _ => None,
    };
    let mut has_label = node.labels().contains_key(REBOOT_REQUIRED);
    if has_label || !is_required {
        *labelled = 0;
    }
    match next(&node, plan.as_ref(), is_required) {
        Step::Wait if tries_label => label(&nodes, &agent.node, true, true).await?,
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
        Step::Reboot => {
            std::fs::write(agent.directory.join(REBOOT), "").context("cannot ask for the reboot")?;
            tracing::info!(node = agent.node, "the node is drained: asked for the reboot");
        }
    }
    Ok(match claim(&node) {
        _ if !has_label => State::Unlabelled,
        Some(_) => State::Claimed,
        None => State::Idle,
    })
}

/// Sets or removes the label.
async fn label(nodes: &Api<Node>, node: &str, wanted: bool, dry_run: bool) -> anyhow::Result<()> {
    let patch = json!({"metadata": {"labels": {REBOOT_REQUIRED: wanted.then_some("true")}}});
    let params = PatchParams { field_manager: Some(FIELD_MANAGER.into()), dry_run, ..PatchParams::default() };
    let patched = with_timeout(REQUEST_TIMEOUT, nodes.patch(node, &params, &Patch::Merge(&patch))).await;
    patched.map(drop).with_context(|| format!("cannot change the label {REBOOT_REQUIRED}"))
}

/// Whether the plan has seen the node with another boot ID than its present one.
fn has_rebooted(node: &Node, plan: &DrainPlan) -> bool {
    let mut nodes = plan.status.iter().flat_map(|status| &status.nodes);
    let before =
        nodes.find(|of| Some(&of.name) == node.metadata.name.as_ref()).and_then(|of| of.boot_id.as_ref());
    let present = node.status.as_ref().and_then(|status| Some(&status.node_info.as_ref()?.boot_id));
    before.zip(present).is_some_and(|(before, present)| before != present)
}

/// Returns the name and the uid of the plan that has claimed the node.
fn claim(node: &Node) -> Option<(&str, &str)> {
    let claim = Claim::parse(node.annotations().get(CLAIM)?)?;
    Some((claim.plan, claim.uid))
}

/// Decides what to do. `plan` is the one that the claim on the node names.
///
/// The label stays until the plan is done with the node: a plan gives up nodes that it no longer selects.
fn next(node: &Node, plan: Option<&DrainPlan>, is_required: bool) -> Step {
    let has_label = node.labels().contains_key(REBOOT_REQUIRED);
    let claim = claim(node);
    let awaits_reboot = plan.is_some_and(|plan| {
        plan.metadata.uid.as_deref() == claim.map(|(_, uid)| uid)
            && plan.spec.wait_for() == WaitFor::Reboot
            && !has_rebooted(node, plan)
    });
    let is_drained = node.labels().get(STATE).is_some_and(|state| state == DRAINED);
    match (is_required, has_label) {
        (true, false) => Step::Label(true),
        (true, true) if is_drained && awaits_reboot => Step::Reboot,
        (false, true) if claim.is_none() => Step::Label(false),
        _ => Step::Wait,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;
    use crate::controller::transport::fake::FakeApi;

    fn node(labels: &Value, claimed: bool) -> Node {
        let annotations =
            if claimed { json!({"drainplan.dev/plan": "p/uid-p/1/2027-01-15T08:00:00Z"}) } else { json!({}) };
        serde_json::from_value(
            json!({"metadata": {"name": "a", "labels": labels, "annotations": annotations}}),
        )
        .unwrap()
    }

    fn plan(uid: &str, wait_for: &str) -> DrainPlan {
        serde_json::from_value(json!({
            "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "p", "uid": uid},
            "spec": {"nodes": {"names": ["a"]}, "afterDrain": {"waitFor": wait_for}},
        }))
        .unwrap()
    }

    #[test]
    fn reboots_once_a_plan_waits_for_it() {
        let (bare, marked) = (json!({}), json!({REBOOT_REQUIRED: "true"}));
        let drained = json!({REBOOT_REQUIRED: "true", STATE: DRAINED});
        let reboot = plan("uid-p", "Reboot");
        assert_eq!(next(&node(&bare, false), None, false), Step::Wait);
        assert_eq!(next(&node(&bare, false), None, true), Step::Label(true));
        assert_eq!(next(&node(&marked, false), None, true), Step::Wait);
        assert_eq!(next(&node(&marked, true), Some(&reboot), true), Step::Wait, "not empty yet");
        assert_eq!(next(&node(&drained, true), Some(&reboot), true), Step::Reboot);
        assert_eq!(
            next(&node(&drained, true), Some(&reboot), false),
            Step::Wait,
            "rebooted, and still claimed"
        );
        assert_eq!(next(&node(&marked, false), None, false), Step::Label(false));
    }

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

    #[test]
    fn reboots_once_although_the_machine_asks_again() {
        let mut reboot = plan("uid-p", "Reboot");
        let of_node =
            json!({"name": "a", "phase": "Maintenance", "bootID": "first", "podsLeft": 0, "podsEvicted": 0});
        reboot.status = serde_json::from_value(json!({"nodes": [of_node]})).unwrap();
        let mut drained = node(&json!({REBOOT_REQUIRED: "true", STATE: DRAINED}), true);
        for (boot, expected) in [("first", Step::Reboot), ("second", Step::Wait)] {
            drained.status = serde_json::from_value(json!({"nodeInfo": {"bootID": boot}})).unwrap();
            assert_eq!(next(&drained, Some(&reboot), true), expected, "{boot} boot");
        }
    }

    #[test]
    fn does_not_disturb_other_maintenance() {
        let drained = node(&json!({REBOOT_REQUIRED: "true", STATE: DRAINED}), true);
        assert_eq!(next(&drained, Some(&plan("uid-p", "Release")), true), Step::Wait);
        assert_eq!(
            next(&drained, Some(&plan("uid-new", "Reboot")), true),
            Step::Wait,
            "another plan has its name"
        );
        assert_eq!(next(&drained, None, true), Step::Wait, "the plan is gone");
    }
}
