//! The morning after: how long each node took, and how the last runs ended.

use drainplan_model::api::words::span;
use drainplan_model::api::{DrainPlanStatus, LongestWait, NodeStatus};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use crate::cli::show::problems::Pen;
use crate::cli::terminal::table::Table;

fn between(from: Option<&Time>, to: Option<&Time>) -> String {
    from.zip(to).map_or_else(|| "-".to_owned(), |(from, to)| span(to.0.duration_since(from.0)))
}

/// Lists the nodes that have ended, in the order of their start.
pub(super) fn nodes(pen: &Pen<'_>, status: &DrainPlanStatus) -> String {
    let mut nodes: Vec<&NodeStatus> = status.nodes.iter().filter(|node| node.phase.has_ended()).collect();
    nodes.sort_by_key(|node| (node.started_at.is_none(), &node.started_at, &node.name));
    let mut table = Table::new(&["NODE", "PHASE", "TOOK", "DRAIN", "PODS", "LONGEST WAIT"], pen.layout.width);
    for node in &nodes {
        let wait = |LongestWait { reason, budget, seconds }: &LongestWait| {
            let time = span(jiff::SignedDuration::from_secs(*seconds));
            [Some(&time), Some(reason), budget.as_ref()]
                .into_iter()
                .flatten()
                .cloned()
                .collect::<Vec<_>>()
                .join(" ")
        };
        table.row(vec![
            pen.wording.node(&node.name).to_owned(),
            format!("{:?}", node.phase),
            between(node.started_at.as_ref(), node.finished_at.as_ref()),
            between(node.started_at.as_ref(), node.drained_at.as_ref()),
            node.pods_evicted.to_string(),
            node.longest_wait.as_ref().map_or_else(|| "-".to_owned(), wait),
        ]);
        if let Some(reason) = &node.reason {
            // The table of waiting pods has the details.
            let text = match node.said() {
                Some(said) if node.waiting.is_empty() => format!("{reason}: {}", pen.wording.text(&said)),
                _ => reason.clone(),
            };
            table.sentence(&text);
        }
    }
    let more = status.more_done.len() + status.more_failed.len() + status.more_skipped.len();
    if more > 0 {
        table.sentence(&format!("and {more} more nodes, of which the status keeps only the names"));
    }
    table.render()
}

/// Lists the last runs of a repeating plan.
pub(super) fn runs(pen: &Pen<'_>, status: &DrainPlanStatus) -> String {
    let runs = status.runs();
    let mut table = Table::new(&["RUN", "RESULT", "STARTED", "TOOK", "NODES", "PODS"], pen.layout.width);
    for run in &runs {
        table.row(vec![
            run.run.to_string(),
            format!("{:?}", run.phase),
            run.started_at.as_ref().map_or_else(|| "-".to_owned(), |at| pen.wording.time(at.0)),
            between(run.started_at.as_ref(), Some(&run.finished_at)),
            format!("{}/{}", run.node_counts.done, run.node_counts.total),
            run.pods_evicted.to_string(),
        ]);
    }
    if runs.is_empty() { String::new() } else { format!("History: the last runs.\n{}", table.render()) }
}
