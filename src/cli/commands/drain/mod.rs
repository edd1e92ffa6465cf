//! `kubectl drainplan drain`: empties nodes as `kubectl drain` does, without a controller in the cluster.

mod dry_run;
mod losses;
mod missing_flags;
mod outage;
mod plan;
mod progress;
mod result;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use drainplan_model::api::{DrainPlanSpec, DrainPlanStatus, IntOrPercent, names};
use drainplan_model::cluster::{Claim, ObjectKind};
use drainplan_planner::planner::{Claimant, CordonedNode};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::Node;
use kube::api::ListParams;
use kube::{Api, ResourceExt};
use outage::{Outage, patience};
use progress::Progress;
use result::DrainReport;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use crate::cli::args::drain::{Drain, DryRun};
use crate::cli::args::timeout::Timeout;
use crate::cli::args::{Format, Global};
use crate::cli::read::live::{Live, USER_AGENT};
use crate::cli::read::{controller_lease, node_names};
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Outcome, say, warn};
use crate::cli::terminal::screen::{Screen, Spinner};
use crate::controller::command::{Command, DrainEvent, on_interrupt};
use crate::controller::process::health::Health;
use crate::controller::transport::call::SLOW_ANSWER;
use crate::controller::transport::connection::url_path::segment;

/// How often waiting pods are looked at again, and the live view is renewed.
const TICK: Duration = Duration::from_millis(250);
/// How long the lists may take at least. `--timeout` is the time for a node, and the lists of a large cluster need longer than some.
const MIN_LIST_TIME: Duration = Duration::from_mins(1);
/// How often the user is told what a drain waits for before it begins.
const LIST_REPORTS: Duration = Duration::from_secs(10);

pub async fn run(global: &Global, arguments: &Drain) -> anyhow::Result<Outcome> {
    let live = Live::connect(global).await?;
    say(global.output, &live.context_line());
    let nodes = select(&live, arguments).await?;
    if nodes.is_empty() {
        let selector = arguments.selector().unwrap_or_default();
        warn(&format!(
            "no node has the labels {selector}, so nothing is drained; kubectl get nodes --show-labels lists them"
        ));
        return DrainReport::new(&BTreeMap::new(), &[], None, &BTreeSet::new(), false).outcome(global, false);
    }
    let mut plan = plan::of(arguments);
    let policy = plan.spec.pod_policy();
    let jobs = controller_lease::settings(live.once()).await.unwrap_or_default().jobs_namespace;
    let (mut command, news) =
        Command::start_at(jobs, live.target(), USER_AGENT, plan.clone(), &nodes).await?;
    sync(&mut command, &nodes, &arguments.timeout).await?;
    let forbidden = command.health().forbidden_kinds();
    let knows_budgets = !forbidden.contains(&ObjectKind::PodDisruptionBudget.name());
    if let Some(unknown) = unknown_kinds(forbidden) {
        let effect = match arguments.dry_run {
            DryRun::None => "the drain works, and explains less about waiting pods",
            DryRun::Client => "more pods may have to wait than shown; --dry-run=server asks the API server",
            DryRun::Server => "the answers of the API server count, not the explanations",
        };
        warn(&format!("no permission to list {unknown}: {effect}"));
    }
    let refused = missing_flags::find(command.cluster(), &nodes, arguments, &policy);
    for (node, problem) in &refused {
        eprintln!(
            "error: {}",
            drainplan_model::api::visible_line(&format!("node {node} is not touched: {problem}"))
        );
    }
    let is_cordoned = |name: &&String| {
        let node = command.cluster().node(name);
        node.is_some_and(|node| node.unschedulable && Claim::on(node).is_none())
    };
    let cordoned: BTreeSet<String> = nodes.iter().filter(is_cordoned).cloned().collect();
    let nodes: Vec<String> = nodes.into_iter().filter(|node| !refused.contains_key(node)).collect();
    let to_evict = |node: &String| (node.clone(), losses::leaving(command.cluster(), node, &policy).len());
    let pods_before: BTreeMap<String, usize> = nodes.iter().chain(refused.keys()).map(to_evict).collect();
    let report = |nodes: &[String], status: Option<&DrainPlanStatus>| {
        DrainReport::new(&refused, nodes, status, &cordoned, arguments.uncordon).with_untouched(&pods_before)
    };
    if nodes.is_empty() {
        return report(&[], None).outcome(global, false);
    }
    if arguments.disable_eviction {
        warn(&losses::broken_budgets(command.cluster(), &nodes, &policy, knows_budgets));
    }
    let at_once = nodes_at_once(arguments.concurrency.as_ref(), nodes.len());
    plan.spec.nodes.names.clone_from(&nodes);
    if arguments.dry_run != DryRun::None {
        let how = (global, arguments.dry_run);
        return dry_run::run(how, &live, command.cluster(), &plan.spec, refused.is_empty()).await;
    }
    for loss in losses::sentences(command.cluster(), &nodes, &policy) {
        warn(&loss);
    }
    if arguments.uncordon {
        for node in nodes
            .iter()
            .filter(|node| cordoned.contains(*node))
            .filter_map(|node| command.cluster().node(node))
        {
            say(
                global.output,
                &earlier_cordon(Claimant { plan: &plan, node }, &global.connection.cluster_flags()),
            );
        }
    }
    if at_once < nodes.len() {
        say(global.output, &format!("draining {} nodes, {at_once} at a time\n", nodes.len()));
    }
    let interrupt = on_interrupt().context("cannot listen for signals")?;
    let health = command.health();
    let interrupted = interrupt.clone();
    let progress = Progress::new(Layout::new(global), cordoned.clone(), &policy);
    let progress = progress.on(Screen::open(global.output));
    let drain = command.run(nodes.clone(), interrupt);
    let show = show(global.output, news, progress, health, &arguments.timeout, &interrupted);
    let (plan, ()) = tokio::try_join!(drain, show)?;
    if plan.metadata.finalizers.iter().flatten().next().is_some() {
        warn(&format!(
            "the API server has not confirmed that the nodes are released: the annotation {} has no effect after 3 minutes",
            names::CLAIM
        ));
    }
    let mut report = report(&nodes, plan.status.as_ref());
    // Without an answer, the plan's last status counts.
    let _ =
        tokio::time::timeout(SLOW_ANSWER, report.look_at_nodes(&Api::all(live.once()), arguments.uncordon))
            .await;
    // Ctrl-C also ends a `tee` behind this command, and the report says which nodes stay cordoned.
    report.outcome(global, interrupted.is_cancelled()).map(Outcome::must_be_seen)
}

/// Says what `--uncordon` does with a node that is cordoned already.
fn earlier_cordon(claimant: Claimant<'_>, cluster_flags: &str) -> String {
    let name = &claimant.node.name;
    let why = CordonedNode::of(claimant.node)
        .map_or_default(|node| format!(" ({})", drainplan_model::api::visible_line(&node.message)));
    if claimant.may_uncordon() {
        format!("node/{name} was cordoned before{why}, and is uncordoned if this drain succeeds\n")
    } else {
        format!(
            "node/{name} was cordoned before{why}, and stays so; kubectl uncordon {name}{cluster_flags} puts it back into service\n"
        )
    }
}

/// Returns how many nodes are drained at once, and warns if that is less than the user has asked for.
fn nodes_at_once(concurrency: Option<&IntOrPercent>, nodes: usize) -> usize {
    let most = DrainPlanSpec::MAX_CONCURRENT_NODES;
    let asked = concurrency.and_then(|asked| asked.of(nodes)).unwrap_or(nodes).max(1);
    if asked > most {
        warn(&format!(
            "at most {most} nodes are drained at once, not {asked}; the others stay in service until it is their turn"
        ));
    }
    asked.min(most)
}

/// Waits until the cluster is read, and says what is missing if that takes long.
async fn sync(command: &mut Command, nodes: &[String], timeout: &Timeout) -> anyhow::Result<()> {
    let _spinner = Spinner::start("reading the cluster");
    let health = command.health();
    let reports = async {
        loop {
            tokio::time::sleep(LIST_REPORTS).await;
            if let Err(missing) = health.lists() {
                warn(&format!("no node is touched yet, {missing}"));
            }
        }
    };
    tokio::select! {
        synced = command.sync(nodes) => synced,
        () = reports => Ok(()),
        () = tokio::time::sleep(patience(timeout).max(MIN_LIST_TIME)) => {
            let missing = health.lists().err().unwrap_or_default();
            anyhow::bail!("no node was touched, because the cluster could not be read in time; {missing}")
        }
    }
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
    let api: Api<Node> = Api::all(live.reader());
    if let Some(selector) = arguments.selector() {
        let found = api.list_metadata(&ListParams::default().labels(selector)).await;
        let found = found.with_context(|| format!("cannot list the nodes with the labels {selector}"))?;
        return Ok(found.items.iter().map(ResourceExt::name_any).collect());
    }
    let mut unknown = Vec::new();
    for name in &arguments.nodes {
        if !exists(&api, name).await? {
            unknown.push(name.clone());
        }
    }
    // Only a short name is worth a list of all nodes.
    let completed =
        if unknown.is_empty() { Vec::new() } else { node_names::complete(live, &unknown).await? };
    let mut nodes: Vec<String> = Vec::new();
    for name in &arguments.nodes {
        let whole = unknown.iter().zip(&completed).find(|(short, _)| *short == name).map(|(_, whole)| whole);
        ensure!(whole != Some(name), "there is no node {name}; kubectl get nodes lists the nodes");
        let name = whole.unwrap_or(name);
        if !nodes.contains(name) {
            nodes.push(name.clone());
        }
    }
    Ok(nodes)
}

async fn exists(api: &Api<Node>, name: &str) -> anyhow::Result<bool> {
    let problem = || format!("cannot read node {name}");
    Ok(api.get_metadata_opt(segment(name).with_context(problem)?).await.with_context(problem)?.is_some())
}

/// Shows what happens until the drain has ended. Fails when an outage of the API server ends it.
async fn show(
    format: Format,
    mut news: mpsc::UnboundedReceiver<DrainEvent>,
    mut progress: Progress,
    health: Health,
    timeout: &Timeout,
    interrupt: &CancellationToken,
) -> anyhow::Result<()> {
    let mut tick = tokio::time::interval(TICK);
    let mut outage = Outage::default();
    loop {
        let text = tokio::select! {
            received = news.recv() => match received {
                Some(news) => progress.take_in(news, Timestamp::now()),
                None => break,
            },
            _ = tick.tick() => {
                let silence = health.stale_view().map(|silence| (silence, health.watch_error()));
                if let Some(reason) = outage.ends_drain(&health, timeout, progress.status(), Timestamp::now()) {
                    anyhow::bail!(
                        "the drain has ended, because {reason}{}; cordoned nodes stay cordoned, and the same command continues the drain",
                        progress::last_error(health.watch_error().as_deref())
                    )
                }
                progress.tick(silence, Timestamp::now())
            }
            () = interrupt.cancelled(), if !progress.is_interrupted => {
                progress.is_interrupted = true;
                "interrupted: no more pods are evicted; Ctrl-C again ends at once\n".to_owned()
            }
        };
        say(format, &text);
    }
    progress.end(Timestamp::now());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::args::{self, parse};

    /// Returns how many of ten nodes the command says it drains at once. Its plan must agree.
    fn of_ten(concurrency: &str) -> Result<usize, String> {
        let words = ["kubectl-drainplan", "drain", "a", "--concurrency", concurrency];
        let parsed = parse(words.into_iter().map(Into::into)).map_err(|error| error.to_string())?;
        let args::Command::Drain(arguments) = parsed.command else { panic!() };
        let said = nodes_at_once(arguments.concurrency.as_ref(), 10);
        assert_eq!(said, plan::of(&arguments).spec.max_concurrent_nodes(10));
        Ok(said)
    }

    #[test]
    fn concurrency_is_a_number_or_a_percentage() {
        assert_eq!(["3", "25%", "1%", "100%"].map(of_ten), [3, 2, 1, 10].map(Ok));
        for wrong in ["0", "0%", "-1", "101%", "2.5%", "%", "half"] {
            let error = of_ten(wrong).unwrap_err();
            assert!(error.contains("--concurrency") && error.contains("from 1% to 100%"), "{wrong}: {error}");
        }
    }
}
