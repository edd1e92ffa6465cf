//! `kubectl drainplan nodes`: which nodes are patched, and why the others are not.

use anyhow::{bail, ensure};
use drainplan_model::api::words::{count, list, plural, span};
use drainplan_model::api::{Command, DrainPlan, Problem, Remedy, compose, names};
use drainplan_model::cluster::Cluster;
use drainplan_planner::planner::{Audit, NodeBlocker, NodeReport};
use jiff::Timestamp;
use serde::Serialize;

use crate::cli::args::{Format, Global, Nodes};
use crate::cli::read::controller_lease;
use crate::cli::read::plans::{Known, hint_for_name};
use crate::cli::read::source::{DUMP, Source, whole_name};
use crate::cli::show::problems::Pen;
use crate::cli::show::{headline, plan_problems};
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome, warn};
use crate::cli::terminal::table::{Table, paragraph};

/// How many different blockers the text explains.
const MAX_BLOCKERS: usize = 10;
const REBOOT_NAMESPACE: &str = "drainplan-reboot";
const UNKNOWN: &str = "unknown";

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Serialize)]
struct NodesReport<'a> {
    nodes: &'a [NodeReport],
}

pub async fn run(global: &Global, arguments: &Nodes) -> anyhow::Result<Outcome> {
    let source = Source::open_unchecked(global).await?;
    let (mut cluster, plans) = tokio::try_join!(source.read_nodes(), read_plans(global, &source))?;
    ensure!(cluster.node_count() > 0, "there are no nodes, or you may not list them; for --from, {DUMP}");
    read_agents(&source, &mut cluster).await;
    let now = source.now();
    let audit = Audit::new(plans.as_deref(), now).with_agents(&cluster);
    let wanted: Vec<&str> =
        arguments.names.iter().map(|name| whole_name(&cluster, name)).collect::<Result<_, _>>()?;
    for name in &wanted {
        if cluster.node(name).is_none() {
            bail!("there is no node {name}{}", hint_for_name(plans.iter().flatten(), name, global));
        }
    }
    let selected = cluster
        .nodes()
        .filter(|node| wanted.is_empty() || wanted.contains(&&*node.name))
        .filter(|node| arguments.selector.as_ref().is_none_or(|labels| labels.select(&node.labels)));
    let mut nodes: Vec<NodeReport> = selected.map(|node| audit.report(node)).collect();
    ensure!(!nodes.is_empty(), "no node has these labels; kubectl get nodes --show-labels lists them");

    let mut summary = summary(&nodes);
    let mut exit = Exit::Success;
    if let Some(limit) = arguments.overdue {
        let all = count(nodes.len(), "node");
        nodes.retain(|node| node.is_overdue(limit, now));
        summary = format!(
            "{} of {all} {} overdue after {}.",
            nodes.len(),
            plural(nodes.len(), "is", "are"),
            span(limit)
        );
        if !nodes.is_empty() {
            exit = Exit::Blocked;
        }
    }
    let plans = plans.as_deref().unwrap_or_default();
    Outcome::of(global.output, &NodesReport { nodes: &nodes }, exit, || {
        text(&nodes, &summary, (&cluster, plans), global.output == Format::Wide, &Layout::new(global).at(now))
    })
}

/// Adds the pods of the reboot component, or says why they are unknown.
async fn read_agents(source: &Source, cluster: &mut Cluster) {
    if !cluster
        .nodes()
        .any(|node| node.annotations.get(names::REBOOT_AGENT).is_some_and(|pod| !pod.is_empty()))
    {
        return;
    }
    let problem = match source {
        Source::Live(live) => {
            live.read_pods(REBOOT_NAMESPACE, cluster).await.err().map(|error| format!("{error:#}"))
        }
        Source::Files { dump: Some(dump), .. } if dump.namespaces.contains(REBOOT_NAMESPACE) => None,
        Source::Files { dump: Some(dump), .. } => dump.missing_namespaces(),
        Source::Files { .. } => {
            cluster.pods().next().is_none().then(|| format!("the files have no pods; {DUMP}"))
        }
    };
    if let Some(problem) = problem {
        warn(&format!("it is not known whether the reboot component works: {problem}"));
    }
}

/// Returns the plans, and says what is not known about them.
async fn read_plans(global: &Global, source: &Source) -> anyhow::Result<Option<Vec<DrainPlan>>> {
    let Some(listed) = source.plans().await? else {
        warn("you may not list DrainPlans, so the next windows and the blockers are unknown");
        return Ok(None);
    };
    if listed.is_empty() && source.may_lack_objects() {
        warn("the files have no DrainPlans, so the next windows and the blockers are unknown");
        return Ok(None);
    }
    if !listed.is_empty()
        && !source.may_lack_objects()
        && let Some(leases) = source.leases().await
        && let Some(problem) = controller_lease::problem_of(&leases, source.now())
    {
        warn(&Layout::new(global).line(&problem));
    }
    Ok(Some(Known::readable(listed).plans))
}

pub fn summary(nodes: &[NodeReport]) -> String {
    let needed = nodes.iter().filter(|node| node.needed == Some(true)).count();
    let unknown = nodes.iter().filter(|node| node.needed.is_none()).count();
    let why = "neither a working reboot component nor a plan reports it";
    if unknown == nodes.len() {
        return format!("It is not known which nodes need maintenance, because {why}.");
    }
    let known = format!(
        "{needed} of {} {} maintenance.",
        count(nodes.len(), "node"),
        plural(needed, "needs", "need")
    );
    if unknown == 0 {
        known
    } else {
        format!("{known} For {}, that is not known, because {why}.", count(unknown, "node"))
    }
}

/// Formats the table, the summary, and what holds the nodes.
pub fn text(
    nodes: &[NodeReport],
    summary: &str,
    (cluster, plans): (&Cluster, &[DrainPlan]),
    is_wide: bool,
    layout: &Layout,
) -> String {
    let wording =
        headline::with_windows(layout.wording(), plans).with_nodes(cluster.nodes().map(|node| &*node.name));
    let pen = Pen { layout, wording };
    let mut problems = blockers(nodes);
    for problem in about_plans(nodes, plans, layout.now) {
        if problems.iter().all(|known| known.identity() != problem.identity()) {
            problems.push(problem);
        }
    }
    problems.sort_by_key(|problem| problem.severity);
    format!("{}\n{}{}", rows(&pen, nodes, is_wide), paragraph(summary, layout.width), pen.all(&problems))
        .trim_start()
        .to_owned()
}

fn rows(pen: &Pen<'_>, nodes: &[NodeReport], is_wide: bool) -> String {
    let now = pen.wording.now;
    let is_narrow = pen.layout.width < 100 && !is_wide;
    let mut header =
        vec!["NODE", "KERNEL", "NEEDED", "NEXT", if is_narrow { "LAST" } else { "LAST MAINTENANCE" }];
    if is_wide {
        header.extend(["KUBELET", "LAST FAILURE"]);
        header.extend(nodes.iter().find_map(request_of).map(|_| "LAST REQUEST"));
    }
    let mut table = Table::new(&header, pen.layout.width);
    for node in nodes {
        let needed = match (node.needed, node.needed_since) {
            (Some(true), Some(since)) => format!("for {}", span(now.duration_since(since))),
            (Some(true), None) => "yes".to_owned(),
            (Some(false), _) => "no".to_owned(),
            (None, _) => UNKNOWN.to_owned(),
        };
        let next = match (&node.blocker, node.next_window) {
            (Some(blocker), _) if blocker.reason == "PlanStopped" => "Stalled".to_owned(),
            (Some(blocker), _) => blocker.reason.clone(),
            (None, Some(opens)) => pen.wording.time(opens),
            (None, None) if node.next_plan.is_some() => "now".to_owned(),
            (None, None) => "-".to_owned(),
        };
        let last = match &node.last_maintenance {
            Some(last) if is_narrow => last.result.clone(),
            Some(last) => {
                format!("{} {} ago, {}", last.result, span(now.duration_since(last.time)), last.plan)
            }
            None => UNKNOWN.to_owned(),
        };
        let kernel = if node.kernel_version.is_empty() { UNKNOWN } else { &node.kernel_version };
        let failure = node.last_failure.as_ref().map_or_else(
            || "-".to_owned(),
            |last| {
                let update = last.update.as_ref().map_or_default(|update| format!(" on {update}"));
                format!("{}{update}: {}", pen.wording.time(last.time), last.cause)
            },
        );
        let name = pen.wording.node(&node.name);
        table.row(vec![
            name.to_owned(),
            kernel.to_owned(),
            needed,
            next,
            last,
            node.kubelet_version.clone(),
            failure,
            request_of(node).unwrap_or_else(|| "-".to_owned()),
        ]);
    }
    table.render()
}

/// Says who has asked for the last maintenance, and why.
fn request_of(node: &NodeReport) -> Option<String> {
    let last = node.last_maintenance.as_ref()?;
    let parts: Vec<&str> =
        [&last.requested_by, &last.reason].into_iter().flatten().map(String::as_str).collect();
    (!parts.is_empty()).then(|| parts.join(": "))
}

/// Explains each blocker once, with its nodes.
fn blockers(nodes: &[NodeReport]) -> Vec<Problem> {
    let mut groups: Vec<(&Problem, Vec<&str>)> = Vec::new();
    let mut left_out = 0;
    for node in nodes {
        let Some(NodeBlocker { problem, .. }) = &node.blocker else { continue };
        if let Some((_, names)) = groups.iter_mut().find(|(known, _)| *known == problem) {
            names.push(&node.name);
        } else if groups.len() < MAX_BLOCKERS {
            groups.push((problem, vec![&node.name]));
        } else {
            left_out += 1;
        }
    }
    let named = |(problem, names): (&Problem, Vec<&str>)| {
        if problem.nodes.is_empty() {
            Problem { message: compose!("{}: {}", list(&names), problem.message), ..problem.clone() }
        } else {
            problem.clone()
        }
    };
    let mut problems: Vec<Problem> = groups.into_iter().map(named).collect();
    if left_out > 0 {
        let all = Remedy::run("list all", Command::drainplan(["nodes", "-o", "yaml"]));
        problems.push(Problem::info(
            "More",
            compose!("other causes block {}", count(left_out, "more node")).with(all),
        ));
    }
    problems
}

/// Says what delays or would spoil the windows that nodes wait for.
fn about_plans(nodes: &[NodeReport], plans: &[DrainPlan], now: Timestamp) -> Vec<Problem> {
    let is_awaited = |plan: &&DrainPlan| nodes.iter().any(|node| node.next_plan == plan.metadata.name);
    let mut problems = Vec::new();
    for plan in plans.iter().filter(is_awaited) {
        let all = plan.status.iter().flat_map(|status| status.problems().to_vec());
        problems.extend(all.filter(|it| it.foreseen && it.is_error() && !it.message.is_empty()));
        problems.extend(plan_problems::exclusion(plan, now));
    }
    problems
}
