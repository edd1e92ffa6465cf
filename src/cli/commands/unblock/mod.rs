//! `kubectl drainplan unblock`: moves and restarts pods while somebody else drains.

mod lines;

use std::collections::BTreeSet;
use std::sync::Arc;

use anyhow::{bail, ensure};
use drainplan_explain::budget;
use drainplan_explain::explain::{Clock, Explainer, policy_of_helper};
use drainplan_explain::memory::Right;
use drainplan_model::api::words::{count, list};
use drainplan_model::api::{PlanDuration, Reason};
use drainplan_model::cluster::{Cluster, Pod, Quota};
use drainplan_planner::planner::{
    HelpedWorkload, Helper, HelperMode, MoveStep, Namespaces, preview_moves, workload_name,
};
use jiff::{SignedDuration, Timestamp};
use lines::Told;
use serde::Serialize;

use crate::cli::args::Global;
use crate::cli::args::unblock::Unblock;
use crate::cli::read::live::USER_AGENT;
use crate::cli::read::source::{self, Source};
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome, confirm, say, warn};
use crate::cli::terminal::screen::{Screen, Spinner};
use crate::controller::command::unblock::{News, Unblocker};

/// What the command would do. Scripts read its JSON, so its keys stay.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Preview {
    /// The selected nodes that are cordoned, or have the taint of a drainer.
    leaving_nodes: Vec<String>,
    /// The workloads on all selected nodes that need help.
    workloads: Vec<HelpedWorkload>,
    /// The workloads whose PDBs allow no eviction until their operators have moved the pods.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    left_to_operators: BTreeSet<String>,
    /// Whether a move could be refused by a ResourceQuota that could not be listed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    quotas_unread: bool,
}

/// What the command has done.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct Done {
    moves: usize,
    restarts: usize,
    handed_back: usize,
}

pub async fn run(global: &Global, arguments: &Unblock) -> anyhow::Result<Outcome> {
    let helper = helper(global, arguments);
    let source = Source::open(global).await?;
    let Source::Live(live) = &source else {
        return listed(global, &Preview::of(&source::for_forecast(&source).await?, &helper, source.now())?);
    };
    say(global.output, &live.context_line());
    let spinner = Spinner::start("reading the cluster");
    let mut unblocker = Box::pin(Unblocker::start(live.target(), USER_AGENT, helper.clone())).await?;
    drop(spinner);
    let mut cluster = unblocker.cluster().clone();
    live.read_quotas(&mut cluster).await;
    let preview = Preview::of(&cluster, &helper, Timestamp::now())?;
    let has_budgets = cluster.karpenter.as_ref().is_some_and(|karpenter| !karpenter.budgets.is_empty());
    if !has_budgets
        && cluster.nodes().any(|node| node.is_of_karpenter() && helper.nodes.matches(&node.labels))
    {
        warn(
            "NodeClaims, NodePools or Events cannot be read, so a drifted node of Karpenter gets help only when you cordon it",
        );
    }
    drop(cluster);
    if arguments.dry_run {
        return listed(global, &preview);
    }
    let (right, verbs) =
        if arguments.restart { (Right::Delete, "patch and delete") } else { (Right::Surge, "patch") };
    let namespace = global.namespace.as_deref();
    if !unblocker.may(right, namespace).await? {
        bail!(
            "you may not {verbs} pods in {}; manifests/plugin/unblock-role.yaml has the rights",
            namespace
                .map_or("all namespaces: choose one with -n".to_owned(), |name| format!("namespace {name}"))
        );
    }
    let layout = Layout::new(global);
    say(global.output, &(preview.text(&layout) + "\n"));
    if !arguments.yes {
        say(global.output, &lines::consequences(arguments.restart, &layout));
    }
    if !arguments.yes && !confirm("Continue?")? {
        return Ok(Outcome::success("Nothing was changed.\n".to_owned()));
    }
    let mut done = Done::default();
    let followed = follow(global, &helper, &mut unblocker, &mut done).await;
    let spinner = Spinner::start("handing the pods back to their ReplicaSets");
    let handed_back = unblocker.hand_back(HelperMode::HandBackOwn).await;
    drop(spinner);
    followed?;
    done.handed_back = handed_back?;
    Outcome::of(global.output, &done, Exit::Success, || {
        let mut parts = vec![format!("Started {} first", count(done.moves, "replacement"))];
        parts.extend((done.restarts > 0).then(|| format!("restarted {}", count(done.restarts, "pod"))));
        parts.extend(
            (done.handed_back > 0)
                .then(|| format!("handed {} back at the end", count(done.handed_back, "pod"))),
        );
        list(&parts) + ".\n"
    })
}

fn helper(global: &Global, arguments: &Unblock) -> Helper {
    let named = |name: &String| Namespaces::Named([name.as_str().into()].into());
    Helper {
        nodes: arguments.selector.as_ref().map_or_default(Into::into),
        namespaces: global.namespace.as_ref().map_or(Namespaces::All, named),
        timeout: arguments
            .timeout
            .as_ref()
            .map(|it| it.0.as_ref().map_or(SignedDuration::MAX, PlanDuration::value)),
        deletes_data: arguments.delete_emptydir_data,
        restarts: arguments.restart,
        ..Helper::default()
    }
}

impl Preview {
    fn of(cluster: &Cluster, helper: &Helper, now: Timestamp) -> anyhow::Result<Self> {
        ensure!(
            cluster.nodes().any(|node| helper.nodes.matches(&node.labels)),
            "no node is selected; kubectl get nodes --show-labels lists all nodes"
        );
        if let Namespaces::Named(names) = &helper.namespaces
            && let Some(name) = names
                .iter()
                .find(|name| cluster.namespace(name).is_none() && cluster.pods_in(name).next().is_none())
        {
            bail!("namespace {name} has no pod, and may not exist; kubectl get namespaces lists them");
        }
        let clock = Clock::new(now);
        let explainer = Explainer::without_memory(cluster, &clock);
        let policy = policy_of_helper();
        let awaits_operator = |pod: &&Arc<Pod>| {
            cluster.budgets_of(pod).any(|it| budget::operator(cluster, it, pod).is_some())
                && helper.namespaces.contains(cluster, &pod.namespace)
                && explainer
                    .judge(pod, &policy)
                    .wait
                    .is_some_and(|wait| wait.reason == Reason::AwaitingOperator)
        };
        let nodes = cluster.nodes().filter(|node| helper.nodes.matches(&node.labels));
        let operated = nodes.flat_map(|node| cluster.pods_on(&node.name)).filter(awaits_operator);
        let workloads = preview_moves(&explainer, helper, cluster.nodes().map(AsRef::as_ref));
        let is_moved = |it: &HelpedWorkload| it.obstacle.is_none() && it.restart.is_none();
        Ok(Self {
            quotas_unread: cluster.unread.lacks(Quota::PLURAL) && workloads.iter().any(is_moved),
            left_to_operators: operated.map(|pod| workload_name(cluster, pod)).collect(),
            leaving_nodes: leaving_nodes(cluster, helper),
            workloads,
        })
    }

    fn text(&self, layout: &Layout) -> String {
        lines::preview(&self.leaving_nodes, &self.workloads, self.quotas_unread, layout)
            + &lines::left_to_operators(&self.left_to_operators, layout)
    }
}

fn leaving_nodes(cluster: &Cluster, helper: &Helper) -> Vec<String> {
    let nodes = cluster.nodes_with_drain_sign().filter(|node| helper.nodes.matches(&node.labels));
    nodes.map(|node| node.name.to_string()).collect()
}

fn listed(global: &Global, preview: &Preview) -> anyhow::Result<Outcome> {
    let is_blocked =
        preview.quotas_unread || preview.workloads.iter().any(|workload| workload.obstacle.is_some());
    Outcome::of(global.output, preview, if is_blocked { Exit::Blocked } else { Exit::Success }, || {
        preview.text(&Layout::new(global))
    })
}

/// Shows the moves until Ctrl-C.
async fn follow(
    global: &Global,
    helper: &Helper,
    unblocker: &mut Unblocker,
    done: &mut Done,
) -> anyhow::Result<()> {
    let interrupt = unblocker.on_interrupt(warn)?;
    let layout = Layout::new(global);
    let mut screen = Screen::open(global.output);
    if screen.is_none() {
        say(global.output, &format!("{}\n", lines::FOOTER));
    }
    let (mut told, mut warned) = (Told::default(), BTreeSet::new());
    loop {
        let news = tokio::select! {
            biased;
            () = interrupt.cancelled() => return Ok(()),
            news = unblocker.next() => news?,
        };
        let warning = match news {
            News::Decided(workloads) => {
                match &mut screen {
                    Some(screen) => screen.draw(|size| {
                        let nodes = leaving_nodes(unblocker.cluster(), helper);
                        lines::frame(&nodes, &workloads, &layout.live(size, Timestamp::now()))
                    }),
                    None => say(global.output, &told.changes(&workloads, &layout)),
                }
                continue;
            }
            News::Disconnected => {
                match &mut screen {
                    Some(screen) => {
                        screen.draw(|size| lines::disconnected(&layout.live(size, Timestamp::now())));
                    }
                    None => say(global.output, &told.disconnected(&layout)),
                }
                continue;
            }
            News::Restarted(deletion, Ok(())) => {
                done.restarts += 1;
                deletion
                    .events
                    .first()
                    .iter()
                    .for_each(|it| say(global.output, &lines::note(&it.note, &layout)));
                continue;
            }
            News::Patched(patch, Ok(())) => {
                done.moves += usize::from(matches!(patch.step, MoveStep::HandOver { .. }));
                if let (MoveStep::HandBack { .. }, Some(event)) = (&patch.step, patch.events.first()) {
                    say(global.output, &lines::note(&event.note, &layout));
                }
                continue;
            }
            News::Patched(_, Err(failure)) | News::Restarted(_, Err(failure))
                if failure.has_changed() || failure.code == Some(404) =>
            {
                continue;
            }
            News::Restarted(deletion, Err(failure)) => {
                format!(
                    "cannot delete pod {}/{}: {}",
                    deletion.pod.namespace, deletion.pod.name, failure.message
                )
            }
            News::Patched(patch, Err(failure)) => {
                format!("cannot patch pod {}/{}: {}", patch.pod.namespace, patch.pod.name, failure.message)
            }
            News::Forbidden(why) => why,
        };
        if warned.insert(warning.clone()) {
            warn(&warning);
        }
    }
}
