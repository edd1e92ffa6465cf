//! The morning after: how long each node took, and how the last runs ended.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::page::Page;
use crate::api::words::{instant, span};
use crate::api::{LongestWait, NodeStatus, PlanPhase};

/// The most lines of a message.
const MAX_LINES: usize = 5;

fn between(from: Option<&Time>, to: Option<&Time>) -> String {
    from.zip(to).map_or_else(|| "-".to_owned(), |(from, to)| span(to.0.duration_since(from.0)))
}

/// Lists the nodes of a run that has ended, in the order of their start.
pub(super) fn nodes(page: &Page<'_>) -> Option<String> {
    let status = page.status;
    let mut nodes: Vec<&NodeStatus> = status.nodes.iter().collect();
    nodes.sort_by_key(|node| (node.started_at.is_none(), &node.started_at, &node.name));
    let mut table = page.table(&["NODE", "PHASE", "TOOK", "DRAIN", "PODS", "LONGEST WAIT"]);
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
            node.name.clone(),
            format!("{:?}", node.phase),
            between(node.started_at.as_ref(), node.finished_at.as_ref()),
            between(node.started_at.as_ref(), node.drained_at.as_ref()),
            node.pods_evicted.to_string(),
            node.longest_wait.as_ref().map_or_else(|| "-".to_owned(), wait),
        ]);
        if let Some(reason) = &node.reason {
            // The table of waiting pods has the details.
            let message = node.message.as_ref().filter(|_| node.waiting.is_empty());
            let text = message.map_or_else(|| reason.clone(), |message| format!("{reason}: {message}"));
            table.shortened("  ", &text, MAX_LINES, "kubectl describe drainplan shows the full text");
        }
    }
    let more = status.more_done.len() + status.more_failed.len() + status.more_skipped.len();
    if more > 0 {
        table.sentence(&format!("and {more} more nodes, of which the status keeps only the names"));
    }
    let title = status.ended_run().map(|last| format!("History: the nodes of run {}.\n", last.run));
    (!nodes.is_empty()).then(|| title.unwrap_or_default() + &table.render())
}

/// Lists the last runs of a repeating plan.
pub(super) fn runs(page: &Page<'_>) -> Option<String> {
    let status = page.status;
    let runs = status.runs();
    let mut table = page.table(&["RUN", "RESULT", "STARTED", "TOOK", "NODES", "PODS"]);
    for run in &runs {
        table.row(vec![
            run.run.to_string(),
            format!("{:?}", run.phase),
            run.started_at.as_ref().map_or_else(|| "-".to_owned(), |at| instant(at.0)),
            between(run.started_at.as_ref(), Some(&run.finished_at)),
            format!("{}/{}", run.node_counts.done, run.node_counts.total),
            run.pods_evicted.to_string(),
        ]);
        // The headline has the message of a run that has just ended.
        if run.phase != PlanPhase::Completed && run.run != status.current_run() {
            table.shortened("  ", &run.message, 3, "-o yaml has more");
        }
    }
    (!runs.is_empty()).then(|| format!("History: the last runs.\n{}", table.render()))
}
