//! The nodes of a run: one row for each, and one column for each step.

use std::cmp::Reverse;

use console::{Style, truncate_str};
use drainplan_model::api::words::{count, span};
use drainplan_model::api::{
    DrainPlanSpec, DrainPlanStatus, NodeCounts, NodePhase, NodeStatus, Problem, WaitFor, visible_line,
};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use unicode_width::UnicodeWidthStr as _;

use super::problems::Pen;
use crate::cli::terminal::table::padded;

/// The width of the bar of a drain.
const BAR: usize = 8;

/// Returns the worst that is wrong with a node now.
pub fn trouble<'s>(status: &'s DrainPlanStatus, node: &NodeStatus) -> Option<&'s Problem> {
    status.problems().iter().find(|it| it.is_trouble() && !it.foreseen && it.is_on(&node.name))
}

/// Returns at most `room` lines. Without a spec, they are those of `drain`, which prints a line of its own for each node that has ended.
pub fn table(
    pen: &Pen<'_>,
    spec: Option<&DrainPlanSpec>,
    status: &DrainPlanStatus,
    room: usize,
) -> Vec<String> {
    let is_shown = |node: &&NodeStatus| {
        if spec.is_some() { node.phase != NodePhase::Pending } else { node.phase.is_in_progress() }
    };
    let mut nodes: Vec<&NodeStatus> = status.nodes.iter().filter(is_shown).collect();
    // Nodes with a problem keep their rows longest, and then those in progress.
    nodes.sort_by_cached_key(|node| {
        (trouble(status, node).is_none(), node.phase.has_ended(), Reverse(&node.finished_at))
    });
    if status.ended_run().is_some() && pen.layout.height.is_some() {
        nodes = between_runs(status, nodes);
    }
    if nodes.is_empty() || room < 3 {
        return Vec::new();
    }
    let counts = status.node_counts.clone().unwrap_or_default();
    let total = usize::try_from(counts.total).unwrap_or(0);
    nodes.truncate(if total < room { room - 1 } else { room - 2 });
    nodes.sort_by_key(|node| (node.started_at.is_none(), &node.started_at, &node.name));

    let mut rows = vec![(Style::new().dim(), header(spec))];
    rows.extend(nodes.iter().map(|node| row(pen, node, trouble(status, node))));
    let mut lines = aligned(pen, &rows);
    if total > nodes.len() && spec.is_some() {
        lines.extend(pen.cut_prose("· ", &Style::new().dim(), &others(&counts, total - nodes.len()), 1));
    }
    lines
}

/// Returns the nodes that still need attention. If the run had none, one node stands for all that are done.
fn between_runs<'s>(status: &DrainPlanStatus, mut nodes: Vec<&'s NodeStatus>) -> Vec<&'s NodeStatus> {
    let is_notable = |node: &NodeStatus| trouble(status, node).is_some() || node.phase != NodePhase::Done;
    if !nodes.iter().any(|node| is_notable(node)) {
        return nodes.into_iter().filter(|node| !node.is_up_to_date()).take(1).collect();
    }
    // A row shows how the run has left its node, which would contradict a node that is healthy by now.
    let has_healed = |node: &NodeStatus| {
        node.update.as_ref().is_some_and(|it| it.done_at.is_some())
            && status.stopped_by.iter().any(|it| it.name == node.name && it.problem.is_none())
    };
    nodes.retain(|node| is_notable(node) && !has_healed(node));
    nodes
}

fn header(spec: Option<&DrainPlanSpec>) -> [String; 6] {
    let work = match spec.map(DrainPlanSpec::wait_for) {
        Some(WaitFor::Reboot) => "REBOOT",
        Some(WaitFor::Upgrade) => "UPGRADE",
        _ => "WORK",
    };
    let part = spec.map_or("", DrainPlanSpec::updated_part).to_uppercase();
    ["  NODE", "DRAIN", work, "HEALTH", &part, "STAGE"].map(str::to_owned)
}

/// Describes the nodes without a row.
fn others(counts: &NodeCounts, more: usize) -> String {
    let which = match usize::try_from(counts.pending).unwrap_or(0) {
        0 if counts.done == counts.total => ", also done".to_owned(),
        0 => String::new(),
        pending if pending == more => ", not started".to_owned(),
        pending => format!(", {pending} of them not started"),
    };
    count(more, "more node") + &which
}

fn row(pen: &Pen<'_>, node: &NodeStatus, trouble: Option<&Problem>) -> (Style, [String; 6]) {
    let (mark, style) = match (node.phase, trouble) {
        (_, Some(problem)) if !problem.is_error() => ("!", Style::new().yellow()),
        (NodePhase::Failed, _) | (_, Some(_)) => ("✗", Style::new().red()),
        (NodePhase::Done, None) => ("✓", Style::new().green()),
        (NodePhase::Draining | NodePhase::Maintenance, None) => ("▸", Style::new()),
        (NodePhase::Pending | NodePhase::Skipped, None) => ("·", Style::new().dim()),
    };
    let end = node.finished_at.as_ref().map_or(pen.wording.now, |at| at.0);
    let step = |from: Option<&Time>, to: Option<&Time>| match (from, to) {
        (Some(from), Some(to)) => lasting("✓", from, to.0),
        (Some(from), None) => lasting(mark, from, end),
        (None, _) => String::new(),
    };
    let mut drain = step(node.started_at.as_ref(), node.drained_at.as_ref());
    if node.phase == NodePhase::Draining {
        let (gone, all) = node.pods_gone();
        drain = format!("{} {gone}/{all} pods", bar(gone, all));
    }
    let done_at = node.update.as_ref().and_then(|update| update.done_at.as_ref());
    let has_work = node.update.is_some() || node.boot_id.is_some();
    let work_end =
        if node.phase == NodePhase::Done { done_at.or(node.finished_at.as_ref()) } else { done_at };
    let work = if has_work { step(node.drained_at.as_ref(), work_end) } else { String::new() };
    let health = match (node.phase, trouble.and_then(|it| it.since.as_ref())) {
        (NodePhase::Done, Some(since)) => lasting(mark, since, pen.wording.now),
        (NodePhase::Maintenance, _) => step(done_at, None),
        _ => done_at.map_or_default(|_| mark.to_owned()),
    };
    let version = node.update.as_ref().map(|it| {
        if it.before == it.after { it.after.clone() } else { format!("{} → {}", it.before, it.after) }
    });
    let name = truncate_str(pen.wording.node(&node.name), (pen.layout.width * 3 / 5).max(2), "…");
    let stage = node.stage.clone().or(node.reason.clone());
    let cells = [
        format!("{mark} {name}"),
        drain,
        work,
        health,
        version.unwrap_or_default(),
        stage.unwrap_or_default(),
    ];
    (style, cells.map(|cell| visible_line(&cell).into_owned()))
}

fn lasting(mark: &str, from: &Time, to: Timestamp) -> String {
    format!("{mark} {}", span(to.duration_since(from.0)))
}

/// Aligns a header and its rows. Empty columns are left out, and so are those that do not fit.
fn aligned(pen: &Pen<'_>, rows: &[(Style, [String; 6])]) -> Vec<String> {
    let mut lines = vec![String::new(); rows.len()];
    let mut used = 0;
    for column in 0..6 {
        let cells = rows.iter().filter_map(|(_, cells)| cells.get(column));
        let width = cells.clone().map(|cell| cell.width()).max().unwrap_or(0);
        if used + width <= pen.layout.width && cells.clone().skip(1).any(|cell| !cell.is_empty()) {
            used += width + 2;
            lines.iter_mut().zip(cells).for_each(|(line, cell)| line.push_str(&padded(cell, width + 2)));
        }
    }
    lines.iter().zip(rows).map(|(line, (style, _))| pen.layout.paint(style, line.trim_end())).collect()
}

/// Draws a bar. It is full only when everything is done, and empty only when nothing is.
fn bar(done: i32, total: i32) -> String {
    let [done, total] = [done, total].map(|number| usize::try_from(number).unwrap_or(0));
    let filled = match done {
        0 => 0,
        _ if done >= total => BAR,
        _ => (done * BAR / total).max(1),
    };
    "█".repeat(filled) + &"░".repeat(BAR - filled)
}
