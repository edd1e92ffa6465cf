//! `kubectl drainplan nodes`: which nodes are patched, and why the others are not.

use anyhow::ensure;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use kube::ResourceExt as _;
use serde::Serialize;

use super::args::{Global, Nodes};
use super::controller_lease;
use super::output::{Exit, Outcome, warn};
use super::source::Source;
use super::status::cause;
use super::table::{self, Table, paragraph, with_local_times};
use crate::api::words::{count, list, local_instant, plural, span};
use crate::api::{DrainPlan, names};
use crate::cluster::Cluster;
use crate::planner::{Audit, NodeBlocker, NodeReport};

/// How many different blockers the text explains.
const MAX_BLOCKERS: usize = 10;
const REBOOT_NAMESPACE: &str = "drainplan-reboot";
const UNKNOWN: &str = "unknown";

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Serialize)]
struct NodesReport<'a> {
    nodes: &'a [NodeReport],
}

pub(super) async fn run(global: &Global, arguments: &Nodes) -> anyhow::Result<Outcome> {
    let source = Source::open_unchecked(global).await?;
    let (mut cluster, plans) = tokio::try_join!(source.read_nodes(), read_plans(&source))?;
    ensure!(
        cluster.node_count() > 0,
        "there are no nodes; a file for --from needs the output of kubectl get nodes,drainplans,pods -n drainplan-reboot -o json"
    );
    read_agents(&source, &mut cluster).await;
    let now = Timestamp::now();
    let audit = Audit::new(plans.as_deref(), now).with_agents(&cluster);
    for name in &arguments.names {
        ensure!(cluster.node(name).is_some(), "there is no node {name}");
    }
    let selected = cluster
        .nodes()
        .filter(|node| arguments.names.is_empty() || arguments.names.iter().any(|name| **name == *node.name))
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
        let sentences = [vec![summary], blockers(&nodes, plans), about_plans(&nodes, plans, now)].concat();
        let sentences: String =
            sentences.iter().map(|sentence| paragraph(sentence, table::width())).collect();
        format!("{}\n{sentences}", rows(&nodes, plans, now)).trim_start().to_owned()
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
        Source::Files { .. } => cluster
            .pods()
            .next()
            .is_none()
            .then(|| format!("the files have no pods; add those of the namespace {REBOOT_NAMESPACE}")),
    };
    if let Some(problem) = problem {
        warn(&format!("it is not known whether the reboot component works: {problem}"));
    }
}

/// Returns the plans, and says what is not known about them.
async fn read_plans(source: &Source) -> anyhow::Result<Option<Vec<DrainPlan>>> {
    let Some(listed) = source.plans().await? else {
        warn("you may not list DrainPlans, so the next windows and the blockers are unknown");
        return Ok(None);
    };
    match source {
        Source::Files { .. } if listed.is_empty() => {
            warn("the files have no DrainPlans, so the next windows and the blockers are unknown");
            return Ok(None);
        }
        Source::Live(live) if !listed.is_empty() => {
            if let Some(problem) = controller_lease::problem(live.once()).await {
                warn(&problem);
            }
        }
        _ => {}
    }
    let mut plans = Vec::new();
    for plan in listed {
        match plan.0 {
            Ok(plan) => plans.push(plan),
            Err(invalid) => warn(&format!(
                "plan {} is left out: {}",
                invalid.metadata.name.unwrap_or_default(),
                invalid.error
            )),
        }
    }
    Ok(Some(plans))
}

fn summary(nodes: &[NodeReport]) -> String {
    let needed = nodes.iter().filter(|node| node.needed == Some(true)).count();
    let unknown = nodes.iter().filter(|node| node.needed.is_none()).count();
    let mut text = format!(
        "{needed} of {} {} a maintenance.",
        count(nodes.len(), "node"),
        plural(needed, "needs", "need")
    );
    if unknown > 0 {
        text.extend([
            " For ",
            &count(unknown, "node"),
            ", no working reboot component and no plan tells whether one is needed.",
        ]);
    }
    text
}

fn zone_of(node: &NodeReport, plans: &[DrainPlan]) -> Option<TimeZone> {
    plans.iter().find(|plan| plan.metadata.name == node.next_plan)?.spec.time_zone()
}

fn rows(nodes: &[NodeReport], plans: &[DrainPlan], now: Timestamp) -> String {
    let is_narrow = table::width() < 100;
    let last = if is_narrow { "LAST" } else { "LAST MAINTENANCE" };
    let mut table = Table::new(&["NODE", "KERNEL", "NEEDED", "NEXT", last], table::width());
    for node in nodes {
        let needed = match (node.needed, node.needed_since) {
            (Some(true), Some(since)) => format!("for {}", span(now.duration_since(since))),
            (Some(true), None) => "yes".to_owned(),
            (Some(false), _) => "no".to_owned(),
            (None, _) => UNKNOWN.to_owned(),
        };
        let next = match (&node.blocker, node.next_window) {
            (Some(blocker), _) => blocker.reason.clone(),
            (None, Some(opens)) => local_instant(opens, zone_of(node, plans).as_ref()),
            (None, None) if node.next_plan.is_some() => "now".to_owned(),
            (None, None) => "-".to_owned(),
        };
        let last = match &node.last_maintenance {
            Some(last) if is_narrow => format!("{} {}", last.result, last.time.strftime("%F")),
            Some(last) => {
                format!("{} {} ago, {}", last.result, span(now.duration_since(last.time)), last.plan)
            }
            None => UNKNOWN.to_owned(),
        };
        let kernel = if node.kernel_version.is_empty() { UNKNOWN } else { &node.kernel_version };
        table.row(vec![node.name.clone(), kernel.to_owned(), needed, next, last]);
    }
    table.render()
}

/// Explains each blocker once, with its nodes.
fn blockers(nodes: &[NodeReport], plans: &[DrainPlan]) -> Vec<String> {
    let mut groups: Vec<(&NodeBlocker, &NodeReport, Vec<&str>)> = Vec::new();
    let mut left_out = 0;
    for node in nodes {
        let Some(blocker) = &node.blocker else { continue };
        if let Some((.., names)) = groups.iter_mut().find(|(known, ..)| *known == blocker) {
            names.push(&node.name);
        } else if groups.len() < MAX_BLOCKERS {
            groups.push((blocker, node, vec![&node.name]));
        } else {
            left_out += 1;
        }
    }
    let mut sentences = Vec::new();
    for (blocker, first, names) in groups {
        sentences.push(format!(
            "{}: {}",
            list(&names),
            with_local_times(&blocker.message, zone_of(first, plans).as_ref())
        ));
    }
    if left_out > 0 {
        sentences.push(format!("-o yaml has the blockers of {}.", count(left_out, "more node")));
    }
    sentences
}

/// Says what delays or would spoil the windows that nodes wait for.
fn about_plans(nodes: &[NodeReport], plans: &[DrainPlan], now: Timestamp) -> Vec<String> {
    let mut sentences = Vec::new();
    for plan in plans {
        if !nodes.iter().any(|node| node.next_plan == plan.metadata.name && node.blocker.is_none()) {
            continue;
        }
        let warnings = plan
            .status
            .iter()
            .flat_map(|status| &status.warnings)
            .filter(|warning| warning.foresees_failure());
        for text in warnings.map(|warning| warning.message.clone()).chain(cause::exclusion(plan, now)) {
            sentences.push(format!(
                "Plan {}: {}",
                plan.name_any(),
                with_local_times(&text, plan.spec.time_zone().as_ref())
            ));
        }
    }
    sentences
}
