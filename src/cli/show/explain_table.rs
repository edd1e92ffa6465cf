//! The report of `explain` as a table, for one pod and for `-o wide`. Pods that wait for the same reason form a group; the worst groups come first.

use std::cmp::Reverse;

use drainplan_planner::planner::remedies;
use unicode_width::UnicodeWidthStr as _;

use super::explain_report::{ExplainReport, PodReport};
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::table::{self, Table};

/// How many groups are shown, and how many pods of a group.
const MAX_GROUPS: usize = 20;
const MAX_PODS: usize = 5;
/// The most lines for one pod, and of these for its remedy, its message and each name.
const MAX_LINES: usize = 25;
const MAX_REMEDY_LINES: usize = 5;
const MAX_MESSAGE_LINES: usize = 8;
const MAX_NAME_LINES: usize = 3;
/// Where the rest of a shortened text is.
const FULL_TEXT: &str = "-o yaml shows the full text";

/// Returns the reason, namespace and budgets of a pod. Pods with the same ones form a group.
fn group_key(pod: &PodReport) -> (&str, &str, &[String]) {
    (pod.reason.unwrap_or_default(), &pod.namespace, &pod.eviction.budgets)
}

/// Formats a report for one selected pod, or for many.
pub fn text(report: &ExplainReport, is_one: bool, layout: &Layout) -> String {
    match report.pods.as_slice() {
        [pod] if is_one => one(pod, layout) + &plans(report, layout.width),
        _ => many(report, layout) + &plans(report, layout.width),
    }
}

/// Says that plans decide when they evict the pods that can be evicted now.
pub(super) fn plans(report: &ExplainReport, width: usize) -> String {
    let mut table = Table::new(&[], width);
    for (plan, nodes) in &report.plans {
        let nodes: Vec<String> = nodes.iter().cloned().collect();
        // The name is from an annotation, which may have any text.
        let plan = plan.trim_start_matches('-');
        table.sentence(&format!(
            "Plan {plan} drains {} and may delay pods, for example by spec.pods.rules.",
            table::names(&nodes)
        ));
        table.step(&remedies::look_at_plan(plan), &report.flags);
    }
    table.render()
}

/// Lists the waiting pods by group, and counts the others.
fn many(report: &ExplainReport, layout: &Layout) -> String {
    let verified = report.pods.iter().any(|pod| pod.verified.is_some());
    let mut waiting: Vec<&PodReport> = report.pods.iter().filter(|pod| pod.reason.is_some()).collect();
    waiting.sort_by_key(|pod| (Reverse(pod.outlook), group_key(pod), Reverse(pod.message.len()), &pod.name));
    let same = |a: &&PodReport, b: &&PodReport| (a.outlook, group_key(a)) == (b.outlook, group_key(b));
    let mut groups: Vec<&[&PodReport]> = waiting.chunk_by(same).collect();
    groups.sort_by_key(|group| Reverse((group.first().and_then(|pod| pod.outlook), group.len())));
    let mut table = Table::new(&header(verified), layout.width);
    for group in groups.iter().take(MAX_GROUPS) {
        show(&mut table, group, layout, verified);
    }
    let rest = groups.get(MAX_GROUPS..).unwrap_or_default();
    if !rest.is_empty() {
        table.sentence(&format!("and {} (-o yaml shows them): {}", pods(rest.concat().len()), counted(rest)));
    }
    let rows = table.render();
    let gap = if rows.is_empty() { "" } else { "\n" };
    format!("{rows}{gap}{}\n", summary(report, waiting.len()))
}

fn show(table: &mut Table, group: &[&PodReport], layout: &Layout, verified: bool) {
    for pod in group.iter().take(MAX_PODS) {
        table.row(row(pod, verified));
    }
    let Some(first) = group.first() else { return };
    let more = group.len().saturating_sub(MAX_PODS);
    if more > 0 {
        table.sentence(&format!("and {more} more for the same reason (-o yaml shows them)"));
    }
    let whose = if group.len() > 1 { format!("{}: ", first.name) } else { String::new() };
    table.shortened(
        "  ",
        &format!("{whose}{}", layout.wording().sentence(&first.message)),
        MAX_MESSAGE_LINES,
        FULL_TEXT,
    );
    if let Some(step) = &first.step {
        table.shortened("→ ", &step.text, MAX_REMEDY_LINES, FULL_TEXT);
        table.command_of(step, &layout.flags);
    }
}

fn pods(count: usize) -> String {
    if count == 1 { "1 more pod".to_owned() } else { format!("{count} more pods") }
}

/// Counts the pods of groups by reason: `12 BudgetExhausted, 3 Terminating`.
fn counted(groups: &[&[&PodReport]]) -> String {
    let mut counts: Vec<(&str, usize)> = Vec::new();
    for group in groups {
        let reason = group.first().and_then(|pod| pod.reason).unwrap_or_default();
        match counts.iter_mut().find(|(known, _)| *known == reason) {
            Some((_, count)) => *count += group.len(),
            None => counts.push((reason, group.len())),
        }
    }
    counts.iter().map(|(reason, count)| format!("{count} {reason}")).collect::<Vec<_>>().join(", ")
}

pub(super) fn summary(report: &ExplainReport, waiting: usize) -> String {
    let ignored = report.pods.iter().filter(|pod| pod.action == "Ignore").count();
    let free = report.pods.iter().filter(|pod| pod.reason.is_none() && pod.action != "Ignore").count();
    let count =
        |number: usize, one: &str, many: &str| format!("{number} {}", if number == 1 { one } else { many });
    let limit = if report.at_once < free {
        format!(", but their PDBs allow no more than {} of them at once", report.at_once)
    } else {
        String::new()
    };
    format!(
        "{}, {free} can be evicted now{limit}, {}.",
        count(waiting, "pod waits", "pods wait"),
        count(ignored, "stays on its node", "stay on their nodes")
    )
}

/// Describes one pod on one screen: as a row if that fits, else as a list of fields.
fn one(pod: &PodReport, layout: &Layout) -> String {
    let (width, message) = (layout.width, layout.wording().sentence(&pod.message));
    let verified = pod.verified.is_some();
    let mut table = Table::new(&header(verified), width);
    table.row(row(pod, verified));
    table.sentence(&message);
    let mut command = Table::new(&[], width);
    if let Some(step) = &pod.step {
        table.remedy(&step.text);
        command.command_of(step, &layout.flags);
    }
    let text = table.render();
    let width = width.max(table::MIN_WIDTH);
    let fits = text.lines().count() <= MAX_LINES && text.lines().all(|line| line.width() <= width);
    (if fits { text } else { fields(pod, &message, width) }) + &command.render()
}

fn fields(pod: &PodReport, message: &str, width: usize) -> String {
    let or_dash = |text: Option<&str>| text.unwrap_or("-").to_owned();
    let verified =
        pod.verified.as_ref().map(|verified| format!(", in a dry run {}", response(verified.code)));
    let outlook = pod.outlook.map(|outlook| format!(", {outlook:?}"));
    let rows = [
        ("NAMESPACE", pod.namespace.clone()),
        ("POD", pod.name.clone()),
        ("NODE", or_dash(pod.node.as_deref())),
        (
            "ACTION",
            format!(
                "{}; an eviction is {}{}",
                pod.action,
                response(pod.eviction.code),
                verified.unwrap_or_default()
            ),
        ),
        ("BUDGETS", budgets(&pod.eviction.budgets, width.saturating_sub(12) * (MAX_NAME_LINES - 1))),
        ("REASON", format!("{}{}", or_dash(pod.reason), outlook.unwrap_or_default())),
    ];
    let mut lines: Vec<String> = Vec::new();
    for (what, value) in rows {
        let mut marks = std::iter::once(what).chain(std::iter::repeat(""));
        let value =
            table::first(table::lines_of(&value, width.saturating_sub(12)), MAX_NAME_LINES, FULL_TEXT);
        lines.extend(value.into_iter().map(|line| format!("{:<12}{line}", marks.next().unwrap_or_default())));
    }
    let mut output = lines.join("\n") + "\n";
    let remedy = pod.step.as_ref().map_or("", |step| &step.text);
    for (text, mark, most) in [(message, "  ", MAX_MESSAGE_LINES), (remedy, "→ ", MAX_REMEDY_LINES)] {
        let lines = table::first(table::lines_of(text, width.saturating_sub(4)), most, FULL_TEXT);
        output += &table::marked(mark, &lines);
    }
    output
}

/// Returns as many names as fit, and the number of the others.
fn budgets(names: &[String], room: usize) -> String {
    let mut text = String::new();
    for (number, name) in names.iter().enumerate() {
        let left = names.len() - number;
        if number > 0 && text.width() + name.width() + 16 > room {
            return format!("{text} and {left} more");
        }
        text.extend([if number > 0 { ", " } else { "" }, name]);
    }
    if text.is_empty() { "-".to_owned() } else { text }
}

/// Says what the API server answers to an eviction.
fn response(code: u16) -> String {
    if (200..300).contains(&code) { "allowed".to_owned() } else { format!("refused ({code})") }
}

fn header(verified: bool) -> Vec<&'static str> {
    let head = ["NAMESPACE", "POD", "NODE", "ACTION", "EVICTION"].into_iter();
    head.chain(verified.then_some("VERIFIED")).chain(["BUDGETS", "REASON", "OUTLOOK"]).collect()
}

fn row(pod: &PodReport, verified: bool) -> Vec<String> {
    let or_dash = |text: Option<&str>| text.filter(|text| !text.is_empty()).unwrap_or("-").to_owned();
    let mut cells = vec![
        pod.namespace.clone(),
        pod.name.clone(),
        or_dash(pod.node.as_deref()),
        pod.action.to_owned(),
        response(pod.eviction.code),
    ];
    if verified {
        cells.push(pod.verified.as_ref().map_or_else(|| "-".to_owned(), |verified| response(verified.code)));
    }
    cells.push(table::names(&pod.eviction.budgets));
    cells.push(or_dash(pod.reason));
    cells.push(pod.outlook.map_or_else(|| "-".to_owned(), |outlook| format!("{outlook:?}")));
    cells
}
