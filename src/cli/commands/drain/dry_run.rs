//! `drain --dry-run`: shows what a drain would do and what is lost by it, and changes nothing.

use std::collections::BTreeMap;

use drainplan_explain::explain::PodLoss;
use drainplan_explain::memory::{Memory, Right};
use drainplan_model::api::{DrainPlanSpec, Outlook, PodPolicy, Problem};
use drainplan_model::cluster::{Cluster, Pod};
use drainplan_planner::planner::{Settings, drains_without_room, impact_as_problems};
use jiff::Timestamp;

use super::losses;
use crate::cli::args::drain::DryRun;
use crate::cli::args::{Format, Global};
use crate::cli::read::live::Live;
use crate::cli::show::explain_report::ExplainReport;
use crate::cli::show::problems::Pen;
use crate::cli::show::{explain_causes, explain_table};
use crate::cli::steps::try_evictions;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};

/// Judges the pods of the nodes. `is_complete` is false if other nodes lack a flag.
pub async fn run(
    (global, how): (&Global, DryRun),
    live: &Live,
    cluster: &Cluster,
    spec: &DrainPlanSpec,
    is_complete: bool,
) -> anyhow::Result<Outcome> {
    // A drain reads scales when it needs them, so its lists have none.
    let mut with_scales = cluster.clone();
    live.read_scales(&mut with_scales).await;
    let cluster = &with_scales;
    let nodes = &spec.nodes.names;
    let policy = &spec.pod_policy();
    let mut memory = Memory::default();
    let pods: Vec<_> = nodes.iter().flat_map(|node| cluster.pods_on(node)).cloned().collect();
    let verified = match how {
        DryRun::Server if policy.deletes_pods => {
            let namespaces = pods.iter().map(|pod| pod.namespace.clone()).collect();
            try_evictions::check_permissions(live, &mut memory, Right::Delete, namespaces).await?;
            BTreeMap::new()
        }
        DryRun::Server => try_evictions::all(live, &pods, &mut memory).await?,
        DryRun::Client | DryRun::None => BTreeMap::new(),
    };
    let mut report = ExplainReport::new(cluster, &memory, &pods, verified, Timestamp::now(), policy);
    let layout = &Layout::new(global);
    report.flags = layout.flags.clone();
    report.problems =
        impact_as_problems(cluster, spec, nodes.iter().map(String::as_str), &Settings::default(), layout.now);
    report.impact = Problem::to_impact(&report.problems);
    let without_room = drains_without_room(cluster, spec, &Settings::default(), layout.now);
    report.problems.splice(..0, without_room.iter().cloned());
    let exit = if report.is_blocked() || !without_room.is_empty() || !is_complete {
        Exit::Blocked
    } else {
        Exit::Success
    };
    let note = if how == DryRun::Server { "(server dry run)" } else { "(dry run)" };
    Outcome::of(global.output, &report, exit, || {
        let mut text = String::new();
        for node in nodes {
            let is_cordoned = cluster.node(node).is_some_and(|node| node.unschedulable);
            text.extend(["node/", node, if is_cordoned { " already" } else { "" }, " cordoned ", note, "\n"]);
        }
        let evicted = || pods.iter().zip(&report.pods).filter(|(_, report)| report.action == "Evict");
        let lines = evicted().filter(|(pod, _)| !pod.terminating());
        text.extend(lines.map(|(pod, report)| would_be_evicted(cluster, pod, report.reason, policy)));
        for node in nodes.iter().filter(|node| !without_room.iter().any(|problem| problem.is_on(node))) {
            let mut here = evicted().filter(|(pod, _)| pod.node.as_deref() == Some(node));
            if here.all(|(_, report)| report.outlook.is_none_or(|outlook| outlook == Outlook::WillClear)) {
                text.extend(["node/", node, " drained ", note, "\n"]);
            }
        }
        let names = cluster.nodes().map(|node| &*node.name);
        let pen = &Pen { layout, wording: layout.wording().with_nodes(names) };
        let pods = if global.output == Format::Wide {
            explain_table::text(&report, false, layout)
        } else {
            explain_causes::text(&report, pen)
        };
        text + &pen.with_all_objects(&report.problems) + "\n" + &pods
    })
}

/// Says whether a pod can be evicted now, and what is lost then.
fn would_be_evicted(cluster: &Cluster, pod: &Pod, waits_for: Option<&str>, policy: &PodPolicy) -> String {
    let node = pod.node.as_deref().unwrap_or_default();
    let evicted = match waits_for {
        Some(reason) => format!("would wait on {node}, {reason}"),
        None => format!("would be {} from {node}", if policy.deletes_pods { "deleted" } else { "evicted" }),
    };
    let losses = losses::of(cluster, pod, policy).into_iter().filter_map(|loss| match loss {
        PodLoss::EmptyDir(_) => Some("the data in its emptyDir volumes is deleted".to_owned()),
        PodLoss::NodeData(volumes) => Some(format!("the data in its {} stays behind", volumes.first()?)),
        PodLoss::Unmanaged => Some("nothing creates it again".to_owned()),
        PodLoss::Protected(_) => None,
    });
    let job =
        cluster.job_that_fails_with(pod).map(|job| format!("Job {} fails and is not tried again", job.name));
    let lost: Vec<String> = job.into_iter().chain(losses).collect();
    let lost = if lost.is_empty() { String::new() } else { format!(": {}", lost.join(", ")) };
    format!("pod {}/{} {evicted} (dry run){lost}\n", pod.namespace, pod.name)
}
