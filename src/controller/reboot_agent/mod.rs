//! When does the machine of a node reboot?
//!
//! The agent marks its node when the machine needs a reboot, and has it rebooted when a plan has drained the node.
//!
//! The agent has no rights on the machine. A second container next to it has them, and gets no token. The two
//! exchange files in a shared directory.

#[cfg(target_os = "linux")]
pub mod machine;
mod shared;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use drainplan_model::api::names::{
    DRAINED, FIELD_MANAGER, ORDER, REBOOT_AGENT, REBOOT_DECLINED, REBOOT_DELAYED, REBOOT_REQUIRED,
    REBOOT_REQUIRED_SINCE, REBOOTING, STATE,
};
use drainplan_model::api::words::instant;
use drainplan_model::api::{DrainPlan, syntax};
use drainplan_model::cluster;
use drainplan_model::cluster::Claim;
use drainplan_planner::planner::agent::{Machine, Step, next};
use drainplan_planner::planner::has_drained_label;
use futures::{Stream, StreamExt as _};
use k8s_openapi::api::core::v1::Node;
use kube::api::{Patch, PatchParams};
use kube::runtime::{WatchStreamExt as _, watcher};
use kube::{Api, Client};
use serde_json::{Value, json};
use shared::Host;
use tokio::time::{Instant, sleep};

use crate::controller::process::error_text::sentence;
use crate::controller::process::shutdown;
use crate::controller::transport::call::{CallError, REQUEST_TIMEOUT, with_timeout};
use crate::controller::transport::connection::{Access, Pings};

/// The file in which Linux shows its boot ID, also to containers.
const BOOT_ID: &str = "/proc/sys/kernel/random/boot_id";
const CANNOT_RECORD: &str = "the reboot component reboots nothing, because it cannot set the annotation drainplan.dev/rebooting; check the \
                             admission policy drainplan-reboot and your admission webhooks";
/// How often the agent looks at the shared directory, and reads a node that is drained.
const INTERVAL: Duration = Duration::from_secs(5);
/// How often it looks at the shared directory while its node is drained.
const DRAINED_INTERVAL: Duration = Duration::from_millis(200);
/// How often the agent checks that its node still has the label. After an update all nodes of a cluster may have it.
const LABELLED_INTERVAL: Duration = Duration::from_mins(5);
/// The longest pause after a failure.
const MAX_PAUSE: Duration = Duration::from_mins(1);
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
    let changes = changes_while_drained(&client, &agent.node).boxed();
    shutdown.run_until_cancelled(Box::pin(follow_machine(&client, &agent, changes))).await;
    Ok(())
}

/// Yields when the node gets or loses the label `state=drained`, or changes in between. The API server sends nothing about an idle
/// node. A failure yields too, so that the agent then finds its order by reading the node.
fn changes_while_drained(client: &Client, node: &str) -> impl Stream<Item = ()> + use<> {
    let only = watcher::Config::default()
        .fields(&format!("metadata.name={node}"))
        .labels(&format!("{STATE}={DRAINED}"));
    watcher(Api::<Node>::all(client.clone()), only).default_backoff().touched_objects().map(|change| {
        if let Err(error) = change {
            tracing::warn!(%error, "cannot watch the node; a reboot may begin a minute late");
        }
    })
}

/// Looks at the shared directory again and again, and at the node when that is needed.
async fn follow_machine(client: &Client, agent: &RebootAgent, mut changes: impl Stream<Item = ()> + Unpin) {
    // The label may be from before a restart of the agent, so the node is always read at first.
    let mut last = None;
    let mut has_changed = false;
    let mut labelled = 0;
    let mut problem = String::new();
    let mut failures = 0_u32;
    loop {
        let host = Host::read(&agent.directory);
        let is_due = last.as_ref().is_none_or(|(seen, state, at): &(Host, LastSeen, Instant)| {
            *seen != host
                || match state {
                    // Most machines need no reboot, and then the API server is not asked.
                    LastSeen::Unlabelled => has_changed || host.needs_reboot,
                    LastSeen::Labelled => has_changed || at.elapsed() >= LABELLED_INTERVAL,
                    LastSeen::Drained => has_changed || at.elapsed() >= INTERVAL,
                    LastSeen::Failed => at.elapsed() >= INTERVAL.saturating_mul(failures).min(MAX_PAUSE),
                }
        });
        if is_due {
            problem.clear();
            let tries_label = matches!(last, None | Some((_, LastSeen::Failed, _)));
            let state = step(client, agent, &host, tries_label, &mut labelled).await;
            failures = if state.is_ok() { 0 } else { failures.saturating_add(1) };
            let state = state.unwrap_or_else(|error| {
                problem = sentence(&error);
                tracing::warn!(node = agent.node, "{problem}");
                LastSeen::Failed
            });
            last = Some((host, state, Instant::now()));
        }
        if let Err(error) = shared::write(&agent.directory, shared::PROBLEM, &problem) {
            tracing::warn!(node = agent.node, %error, "cannot write to the shared directory; the pod is not Ready");
        }
        let pause = if matches!(last, Some((_, LastSeen::Drained, _))) { DRAINED_INTERVAL } else { INTERVAL };
        has_changed = tokio::select! {
            Some(()) = changes.next() => true,
            () = sleep(pause) => false,
        };
    }
}

/// What the agent has last seen of its node.
enum LastSeen {
    Unlabelled,
    /// The node has the label `reboot-required`.
    Labelled,
    /// The node has the label `state=drained`, or has lost it and is still claimed.
    Drained,
    /// The last step has failed.
    Failed,
}

/// Does the next step. `labelled` counts how often the label was set since the node last had it. With `tries_label` the
/// agent finds out whether it could write to its node, so that a missing permission shows before a reboot is needed.
async fn step(
    client: &Client,
    agent: &RebootAgent,
    host: &Host,
    tries_label: bool,
    labelled: &mut u32,
) -> anyhow::Result<LastSeen> {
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
    if has_label || !host.needs_reboot {
        *labelled = 0;
    }
    // Without the file, only the boot ID of the Node shows a reboot.
    let boot_id = std::fs::read_to_string(BOOT_ID).unwrap_or_default();
    let mut step =
        next(&node, plan.as_ref(), &Machine { needs_reboot: host.needs_reboot, boot_id: boot_id.trim() });
    if matches!(step, Step::Label(_)) && !host.has_answered {
        step = Step::Wait;
    }
    follow_order(&nodes, &node, agent, host, &step).await?;
    match step {
        Step::Wait if tries_label => {
            label(&nodes, &agent.node, true, true).await?;
            patch(
                &nodes,
                &agent.node,
                json!({"annotations": {REBOOTING: "", REBOOT_DELAYED: "", REBOOT_DECLINED: ""}}),
                true,
            )
            .await
            .context(CANNOT_RECORD)?;
        }
        Step::Wait | Step::Record(_) | Step::Reboot | Step::Decline(_) => {}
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
    }
    sign(&nodes, &node).await?;
    date_label(&nodes, &node, has_label).await?;
    Ok(if has_drained_label(&node) || (Claim::on(&node).is_some() && node.annotations.contains_key(ORDER)) {
        LastSeen::Drained
    } else if has_label {
        LastSeen::Labelled
    } else {
        LastSeen::Unlabelled
    })
}

/// Asks for an ordered reboot unless the machine is busy, and takes the request back when the order ends.
async fn follow_order(
    nodes: &Api<Node>,
    node: &cluster::Node,
    agent: &RebootAgent,
    host: &Host,
    step: &Step,
) -> anyhow::Result<()> {
    let set = |file, exists| {
        shared::set(&agent.directory, file, exists).context("cannot write to the shared directory")
    };
    let is_ordered = matches!(step, Step::Record(_) | Step::Reboot);
    let may_begin = host.busy.is_none() && is_ordered;
    if !may_begin {
        set(shared::REBOOT, false)?;
    }
    set(shared::ORDERED, is_ordered)?;
    let delay = host.busy.as_deref().filter(|why| is_ordered && !why.is_empty());
    let mut annotations = serde_json::Map::new();
    if delay != node.annotations.get(REBOOT_DELAYED).map(AsRef::as_ref) {
        annotations.insert(REBOOT_DELAYED.into(), json!(delay));
    }
    if may_begin && let Step::Record(value) = step {
        annotations.insert(REBOOTING.into(), json!(value));
    }
    // Only an answer from after the order counts, because a Job may just have installed an update.
    set(shared::ASKED, matches!(step, Step::Decline(_)))?;
    match step {
        Step::Decline(claim) if host.has_declined => {
            _ = annotations.insert(REBOOT_DECLINED.into(), json!(claim));
        }
        Step::Decline(_) => {}
        _ => set(shared::DECLINED, false)?,
    }
    let is_recorded = annotations.is_empty() || record(nodes, node, annotations.into()).await?;
    if may_begin && is_recorded {
        set(shared::REBOOT, true)?;
        tracing::info!(node = agent.node, "the node is drained: asked for the reboot");
    }
    Ok(())
}

/// Shows on the node that this agent works. The controller trusts the sign while the pod that it names is Ready.
async fn sign(nodes: &Api<Node>, node: &cluster::Node) -> anyhow::Result<()> {
    let pod = std::env::var("POD_NAME").unwrap_or_default();
    if node.annotations.get(REBOOT_AGENT).is_some_and(|sign| **sign == *pod) {
        return Ok(());
    }
    let signed = patch(nodes, &node.name, json!({"annotations": {REBOOT_AGENT: pod}}), false).await;
    signed.with_context(|| format!("cannot set the annotation {REBOOT_AGENT}"))
}

/// Stores since when the node has the label.
async fn date_label(nodes: &Api<Node>, node: &cluster::Node, has_label: bool) -> anyhow::Result<()> {
    let is_new = has_label && node.labels.get(REBOOT_REQUIRED).is_none();
    if !is_new && has_label == node.annotations.contains_key(REBOOT_REQUIRED_SINCE) {
        return Ok(());
    }
    let since = if has_label { Some(instant(jiff::Timestamp::now())) } else { None };
    let metadata = json!({"annotations": {REBOOT_REQUIRED_SINCE: since}});
    let dated = patch(nodes, &node.name, metadata, false).await;
    dated.with_context(|| format!("cannot set the annotation {REBOOT_REQUIRED_SINCE}"))
}

/// Sets or removes the label.
async fn label(nodes: &Api<Node>, node: &str, wanted: bool, dry_run: bool) -> anyhow::Result<()> {
    let metadata = json!({"labels": {REBOOT_REQUIRED: wanted.then_some("true")}});
    patch(nodes, node, metadata, dry_run)
        .await
        .with_context(|| format!("cannot change the label {REBOOT_REQUIRED}"))
}

/// Annotates the node. Returns false if the node has changed since it was read: the order may be withdrawn.
async fn record(nodes: &Api<Node>, node: &cluster::Node, annotations: Value) -> anyhow::Result<bool> {
    let metadata = json!({"resourceVersion": &*node.resource_version, "annotations": annotations});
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

    #[tokio::test]
    async fn keeps_the_label_until_the_sentinel_has_answered() {
        let directory = std::env::temp_dir().join(format!("drainplan-new-agent-{}", std::process::id()));
        std::fs::create_dir_all(&directory).unwrap();
        let agent = RebootAgent { access: Access::default(), node: "a".to_owned(), directory };
        let api = FakeApi::default();
        let annotations = json!({REBOOT_AGENT: "", REBOOT_REQUIRED_SINCE: "2026-12-01T00:00:00Z"});
        let metadata = json!({"name": "a", "resourceVersion": "5", "labels": {REBOOT_REQUIRED: "true"}, "annotations": annotations});
        api.restore("/api/v1/nodes/a", json!({"metadata": metadata}));
        for is_unknown in [true, false] {
            shared::set(&agent.directory, shared::UNKNOWN, is_unknown).unwrap();
            step(&api.client().0, &agent, &Host::read(&agent.directory), false, &mut 0).await.unwrap();
            assert_eq!(api.take_log().iter().any(|request| request.starts_with("PATCH")), !is_unknown);
        }
        std::fs::remove_dir_all(&agent.directory).unwrap();
    }

    #[tokio::test(start_paused = true)]
    async fn sets_a_label_that_does_not_stay_three_times() {
        let directory = std::env::temp_dir().join(format!("drainplan-agent-{}", std::process::id()));
        std::fs::create_dir_all(&directory).unwrap();
        std::fs::write(directory.join(shared::REQUIRED), "").unwrap();
        let api = FakeApi::default();
        api.restore(
            "/api/v1/nodes/a",
            json!({"metadata": {"name": "a", "resourceVersion": "5", "annotations": {REBOOT_AGENT: ""}}}),
        );
        let agent = RebootAgent { access: Access::default(), node: "a".to_owned(), directory };
        let _ = tokio::time::timeout(
            Duration::from_hours(1),
            follow_machine(&api.client().0, &agent, futures::stream::pending()),
        )
        .await;
        let problem = std::fs::read_to_string(agent.directory.join(shared::PROBLEM)).unwrap();
        std::fs::remove_dir_all(&agent.directory).unwrap();
        assert!(problem.contains("another program removes the label"), "{problem}");
        // Each label is followed by its time.
        assert_eq!(api.take_log().iter().filter(|request| request.starts_with("PATCH")).count(), 2 * 3);
    }
}
