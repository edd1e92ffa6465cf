//! The tables about the present of a plan: nodes, needs, checks, Jobs and waiting pods.

use super::page::{BAR_WIDTH, Page, bar};
use super::waiting::WaitingGroup;
use crate::api::words::span;
use crate::api::{NeedState, NodePhase, NodeStatus};
use crate::cli::table::{self, instant};

/// How many nodes and groups of waiting pods are shown.
const MAX_NODES: usize = 20;
const MAX_GROUPS: usize = 12;
/// The most lines of a message.
const MAX_LINES: usize = 5;

/// Lists the nodes that are not done.
pub fn nodes(page: &Page<'_>) -> Option<String> {
    let status = page.status;
    let rank = |node: &NodeStatus| match node.phase {
        NodePhase::Draining | NodePhase::Maintenance => Some(0),
        NodePhase::Failed => Some(1),
        NodePhase::Pending => Some(2),
        NodePhase::Skipped => Some(3),
        NodePhase::Done => None,
    };
    let mut shown: Vec<(i32, &NodeStatus)> =
        status.nodes.iter().filter_map(|node| Some((rank(node)?, node))).collect();
    shown.sort_by_key(|(rank, node)| (*rank, &node.name));
    let more = shown.len().saturating_sub(MAX_NODES) + status.more_failed.len() + status.more_skipped.len();
    let mut table = page.table(&["NODE", "PHASE", "REASON", "PODS GONE", "DEADLINE", "STAGE"]);
    for (_, node) in shown.iter().take(MAX_NODES) {
        let (gone, total) = node.pods_gone();
        let pods = format!("{gone}/{total}");
        let active = node.phase.is_in_progress();
        table.row(vec![
            node.name.clone(),
            format!("{:?}", node.phase),
            node.reason.clone().unwrap_or_else(|| "-".to_owned()),
            if active && !page.is_narrow() {
                format!("{} {pods}", bar((gone, total), BAR_WIDTH))
            } else {
                pods
            },
            node.deadline.as_ref().map_or_else(|| "-".to_owned(), |at| instant(at.0)),
            node.stage.clone().unwrap_or_else(|| "-".to_owned()),
        ]);
        // The table below explains waiting pods.
        if let Some(message) = node.message.as_ref().filter(|_| !active && node.waiting.is_empty()) {
            table.shortened("  ", message, MAX_LINES, "kubectl describe drainplan shows the full text");
        }
    }
    if more > 0 {
        table.sentence(&format!("and {more} more"));
    }
    (!shown.is_empty()).then(|| table.render())
}

/// Lists the nodes that need the plan, or that it keeps out.
pub fn needs(page: &Page<'_>) -> Option<String> {
    let status = page.status;
    let needs =
        status.needs.as_ref().filter(|needs| status.finished_at.is_none() && !needs.nodes.is_empty())?;
    let mut table = page.table(&["NEEDED BY", "STATE", "CAUSE", "AGE", "UNTIL"]);
    // Nodes that need a person come first, so that a patch day does not hide them.
    let mut nodes: Vec<_> = needs.nodes.iter().filter(|node| !page.is_stopped_by(&node.name)).collect();
    nodes.sort_by_key(|node| node.state == NeedState::Due);
    for node in nodes.iter().take(MAX_NODES) {
        table.row(vec![
            node.name.clone(),
            format!("{:?}", node.state),
            if node.cause.is_empty() { "-".to_owned() } else { node.cause.clone() },
            span(jiff::Timestamp::now().duration_since(node.since.0)),
            node.until.as_ref().map_or_else(|| "-".to_owned(), |at| instant(at.0)),
        ]);
    }
    let all = nodes.len().max(usize::try_from(needs.needed.saturating_add(needs.kept_out)).unwrap_or(0));
    if all > MAX_NODES {
        table.sentence(&format!("and {} more; kubectl drainplan nodes lists all", all - MAX_NODES));
    }
    (!nodes.is_empty()).then(|| table.render())
}

/// Lists the checks and their results.
pub fn checks(page: &Page<'_>) -> Option<String> {
    let status = page.status;
    let mut table = page.table(&["CHECK", "RESULT", "SINCE"]);
    for check in &status.checks {
        let since = check.since.as_ref().map_or_else(|| "-".to_owned(), |at| instant(at.0));
        table.row(vec![check.name.clone(), format!("{:?}", check.result), since]);
        if !page.cause.as_ref().is_some_and(|cause| cause.check == Some(check)) {
            table.shortened(
                "  ",
                &check.message,
                MAX_LINES,
                "kubectl describe drainplan shows the full text",
            );
        }
    }
    (!status.checks.is_empty()).then(|| table.render())
}

/// Lists the Jobs of the nodes in progress.
pub fn jobs(page: &Page<'_>) -> Option<String> {
    let status = page.status;
    let mut table = page.table(&["JOB", "NODE", "PHASE", "SINCE"]);
    for job in status.jobs.iter().take(MAX_NODES) {
        table.row(vec![job.name.clone(), job.node.clone(), format!("{:?}", job.phase), instant(job.since.0)]);
    }
    if status.jobs.len() > MAX_NODES {
        table.sentence(&format!("and {} more", status.jobs.len() - MAX_NODES));
    }
    (!status.jobs.is_empty()).then(|| table.render())
}

/// Lists the waiting pods, grouped by reason and budgets. The worst groups come first.
pub fn waiting(page: &Page<'_>) -> Option<String> {
    let status = page.status;
    let groups = WaitingGroup::all(status);
    let not_listed: i32 = status.nodes.iter().fold(0, |sum, node| sum.saturating_add(node.more_waiting));
    let mut table = page.table(&["WAITING", "REASON", "BUDGET", "OUTLOOK", "SINCE"]);
    for group in groups.iter().take(MAX_GROUPS) {
        let Some(first) = group.worst() else { continue };
        table.row(vec![
            group.count(),
            group.reason.to_owned(),
            table::names(&group.budgets),
            format!("{:?}", first.outlook),
            group.since().map_or_else(|| "-".to_owned(), instant),
        ]);
        if page.cause.as_ref().is_some_and(|cause| cause.pod == Some(first)) {
            continue;
        }
        if status.ended_run().is_some() {
            // What helped during the run may be wrong advice by now.
            table.sentence(&group.names());
        } else {
            let whole = format!("kubectl drainplan explain pod {}/{}", first.namespace, first.pod);
            table.shortened("  ", &format!("{}: {}", group.names(), first.message), MAX_LINES, &whole);
        }
    }
    let rest: usize = groups.iter().skip(MAX_GROUPS).map(|group| group.pods.len()).sum();
    let rest = rest.saturating_add(usize::try_from(not_listed).unwrap_or(0));
    if rest > 0 {
        table.sentence(&format!("and {rest} more pods"));
    }
    let when = if status.run_has_ended() { "History: these pods were not evicted in time.\n" } else { "" };
    (!groups.is_empty()).then(|| format!("{when}{}", table.render()))
}
