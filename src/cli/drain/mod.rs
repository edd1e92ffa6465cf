//! `kubectl drainplan drain`: empties nodes as `kubectl drain` does, without a controller in the cluster.

mod missing_flags;
mod plan;
pub(super) mod pod_labels;
mod progress;
mod result;
pub(super) mod timeout;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::Node;
use kube::api::ListParams;
use kube::{Api, ResourceExt};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use super::args::{Drain, DryRun, Format, Global};
use super::explain_report::ExplainReport;
use super::live::{Live, USER_AGENT};
use super::output::{Exit, Outcome, say, warn};
use super::{explain_table, table, verify};
use crate::api::{DrainPlanStatus, PodPolicy, names};
use crate::cluster::{ObjectKind, Pod};
use crate::controller::command::{Command, News, on_interrupt};
use crate::controller::transport::connection::url_path::segment;
use crate::memory::Memory;
use crate::planner::Claim;
use progress::Progress;
use result::DrainReport;
use timeout::Timeout;

/// How often waiting pods are looked at again.
const TICK: Duration = Duration::from_secs(1);
/// How long the command looks at the nodes that are not drained, at the end.
const MAX_LOOK: Duration = Duration::from_secs(5);
/// How long the lists may take at least. `--timeout` is the time for a node, and the lists of a large cluster need longer than some.
const MIN_LIST_TIME: Duration = Duration::from_mins(1);
/// How often the user is told what a drain waits for before it begins.
const LIST_REPORTS: Duration = Duration::from_secs(10);

pub(super) async fn run(global: &Global, arguments: &Drain) -> anyhow::Result<Outcome> {
    let live = Live::connect(global).await?;
    say(global.output, &live.context_line());
    let nodes = select(&live, arguments).await?;
    let plan = plan::of(arguments);
    let policy = plan.spec.pod_policy();
    let (mut command, news) = Command::start_at(live.target(), USER_AGENT, plan).await?;
    let health = command.health();
    let reports = async {
        loop {
            tokio::time::sleep(LIST_REPORTS).await;
            if let Err(missing) = health.lists() {
                warn(&format!("no node is touched yet, {missing}"));
            }
        }
    };
    let gives_up = async {
        match &arguments.timeout.0 {
            Some(limit) => tokio::time::sleep(limit.value().unsigned_abs().max(MIN_LIST_TIME)).await,
            None => std::future::pending().await,
        }
    };
    tokio::select! {
        synced = command.sync(&nodes) => synced?,
        () = reports => {}
        () = gives_up => {
            let missing = health.lists().err().unwrap_or_default();
            anyhow::bail!("no node was touched, because the cluster could not be read in time; {missing}")
        }
    }
    if let Some(unknown) = unknown_kinds(command.health().forbidden_kinds()) {
        let effect = match arguments.dry_run {
            DryRun::None => "the drain works, and explains less about waiting pods",
            DryRun::Client => "more pods may have to wait than shown; --dry-run=server asks the API server",
            DryRun::Server => "the answers of the API server count, not the explanations",
        };
        warn(&format!("no permission to list {unknown}: {effect}"));
    }
    let refused = missing_flags::find(command.cluster(), &nodes, arguments, &policy);
    for (node, problem) in &refused {
        eprintln!("error: {}", crate::api::visible_line(&format!("node {node} is not touched: {problem}")));
    }
    let is_cordoned = |name: &&String| {
        let node = command.cluster().node(name);
        node.is_some_and(|node| node.unschedulable && Claim::on(node).is_none())
    };
    let cordoned: BTreeSet<String> = nodes.iter().filter(is_cordoned).cloned().collect();
    let nodes: Vec<String> = nodes.into_iter().filter(|node| !refused.contains_key(node)).collect();
    let report = |nodes: &[String], status: Option<&DrainPlanStatus>| {
        DrainReport::new(&refused, nodes, status, &cordoned, arguments.uncordon)
    };
    if nodes.is_empty() {
        return report(&[], None).outcome(global, false);
    }
    if arguments.dry_run != DryRun::None {
        return dry_run(global, arguments, &live, &command, &nodes, &policy, refused.is_empty()).await;
    }
    for node in cordoned.iter().filter(|node| arguments.uncordon && nodes.contains(node)) {
        let told = format!(
            "node/{node} was cordoned before, and stays so; kubectl uncordon {node}{} puts it back into service\n",
            global.cluster_flags()
        );
        say(global.output, &told);
    }
    if let Some(at_once) =
        arguments.concurrency.filter(|at_once| usize::try_from(*at_once).unwrap_or(0) < nodes.len())
    {
        say(global.output, &format!("draining {} nodes, {at_once} at a time\n", nodes.len()));
    }
    let interrupt = on_interrupt().context("cannot listen for signals")?;
    let (health, interrupted) = (command.health(), interrupt.clone());
    let is_silent = move || health.stale_view();
    let drain = command.run(nodes.clone(), interrupt);
    let show = show(global.output, news, is_silent, &arguments.timeout, &interrupted);
    let (plan, ()) = tokio::try_join!(drain, show)?;
    if plan.metadata.finalizers.iter().flatten().next().is_some() {
        warn(&format!(
            "the API server has not confirmed that the nodes are released: the annotation {} has no effect after 3 minutes",
            names::CLAIM
        ));
    }
    let mut report = report(&nodes, plan.status.as_ref());
    // Without an answer, the plan's last status counts.
    let _ = tokio::time::timeout(MAX_LOOK, report.look_at_nodes(&Api::all(live.once()))).await;
    report.outcome(global, interrupted.is_cancelled())
}

/// Names the kinds that the user may not list, the most important one first.
fn unknown_kinds(mut kinds: Vec<&str>) -> Option<String> {
    kinds.sort_by_key(|kind| (*kind != ObjectKind::PodDisruptionBudget.name(), *kind));
    let (first, others) = kinds.split_first()?;
    let more = if others.is_empty() { String::new() } else { format!(" and {} other kinds", others.len()) };
    Some(format!("{first}{more}"))
}

/// Returns the names of the nodes. The API server reads the selector.
async fn select(live: &Live, arguments: &Drain) -> anyhow::Result<Vec<String>> {
    let api: Api<Node> = Api::all(live.once());
    if let Some(selector) = &arguments.selector {
        let found = api.list_metadata(&ListParams::default().labels(selector)).await;
        let found = found.with_context(|| format!("cannot list the nodes with the labels {selector}"))?;
        ensure!(
            !found.items.is_empty(),
            "no node has the labels {selector}; kubectl get nodes --show-labels lists them"
        );
        return Ok(found.items.iter().map(ResourceExt::name_any).collect());
    }
    let mut nodes: Vec<String> = Vec::new();
    for name in &arguments.nodes {
        let problem = || format!("cannot read node {name}");
        let found =
            api.get_metadata_opt(&segment(name).with_context(problem)?).await.with_context(problem)?;
        ensure!(found.is_some(), "there is no node {name}; kubectl get nodes lists the nodes");
        if !nodes.contains(name) {
            nodes.push(name.clone());
        }
    }
    Ok(nodes)
}

/// Shows what a drain would do, and changes nothing.
async fn dry_run(
    global: &Global,
    arguments: &Drain,
    live: &Live,
    command: &Command,
    nodes: &[String],
    policy: &PodPolicy,
    is_complete: bool,
) -> anyhow::Result<Outcome> {
    let (cluster, mut memory) = (command.cluster(), Memory::default());
    let pods: Vec<_> = nodes.iter().flat_map(|node| cluster.pods_on(node)).cloned().collect();
    let verified = match arguments.dry_run {
        DryRun::Server => verify::all(live, &pods, &mut memory).await?,
        DryRun::Client | DryRun::None => BTreeMap::new(),
    };
    let report = ExplainReport::new(cluster, &memory, &pods, verified, Timestamp::now(), policy);
    let exit = if report.is_blocked() || !is_complete { Exit::Blocked } else { Exit::Success };
    Outcome::of(global.output, &report, exit, || {
        let mut text = String::new();
        for node in nodes {
            let is_cordoned = cluster.node(node).is_some_and(|node| node.unschedulable);
            let state = if is_cordoned { "is cordoned already" } else { "would be cordoned" };
            text.extend(["node/", node, " ", state, " (dry run)\n"]);
        }
        let evicted = pods
            .iter()
            .zip(&report.pods)
            .filter(|(pod, report)| report.action == "Evict" && !pod.terminating());
        text.extend(evicted.map(|(pod, report)| would_be_evicted(pod, report.reason)));
        text + "\n" + &explain_table::text(&report, false, table::width())
    })
}

/// Says whether a pod can be evicted now, and what is lost then.
fn would_be_evicted(pod: &Pod, waits_for: Option<&str>) -> String {
    let node = pod.node.as_deref().unwrap_or_default();
    let evicted = match waits_for {
        Some(reason) => format!("would wait on {node}, {reason}"),
        None => format!("would be evicted from {node}"),
    };
    let lost = [
        (pod.owner.is_none() && !pod.finished(), "nothing creates it again"),
        (!pod.empty_dirs.is_empty(), "the data in its emptyDir volumes is deleted"),
    ];
    let lost: Vec<&str> = lost.iter().filter(|(is_lost, _)| *is_lost).map(|(_, what)| *what).collect();
    let lost = if lost.is_empty() { String::new() } else { format!(": {}", lost.join(", ")) };
    format!("pod {}/{} {evicted} (dry run){lost}\n", pod.namespace, pod.name)
}

/// Shows what happens until the drain has ended. Fails when the API server has not answered for the time of a node.
async fn show(
    format: Format,
    mut news: mpsc::UnboundedReceiver<News>,
    is_silent: impl Fn() -> Option<Duration>,
    timeout: &Timeout,
    interrupt: &CancellationToken,
) -> anyhow::Result<()> {
    let limit = timeout.0.as_ref().map_or(Duration::MAX, |timeout| timeout.value().unsigned_abs());
    let mut progress = Progress::new(table::width());
    let mut tick = tokio::time::interval(TICK);
    let mut is_interrupted = false;
    loop {
        let text = tokio::select! {
            received = news.recv() => match received {
                Some(news) => progress.take_in(news, Timestamp::now()),
                None => return Ok(()),
            },
            _ = tick.tick() => {
                let silence = is_silent();
                if let Some(silence) = silence.filter(|silence| *silence > limit) {
                    anyhow::bail!(
                        "the drain has ended, because the API server has not answered for {} s (--timeout {timeout}); cordoned nodes \
                         stay cordoned, and the same command continues the drain",
                        silence.as_secs()
                    )
                }
                progress.tick(silence, Timestamp::now())
            }
            () = interrupt.cancelled(), if !is_interrupted => {
                is_interrupted = true;
                "interrupted: no more pods are evicted; Ctrl-C again ends at once\n".to_owned()
            }
        };
        say(format, &text);
    }
}
