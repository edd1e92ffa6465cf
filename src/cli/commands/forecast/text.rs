//! The text of `kubectl drainplan forecast`.

use drainplan_model::api::words::{MAX_NAMES, count};
use drainplan_model::api::{PlanWarning, Wording, visible_line};
use drainplan_simulate::forecast::{Forecast, NodeForecast, Verdict, span};
use jiff::Timestamp;

use crate::cli::show::problems::Pen;
use crate::cli::terminal::table::{self, Table, paragraph};

/// How many nodes the table shows.
const MAX_NODES: usize = 100;
const MAX_BUDGETS: usize = 10;
/// With more nodes, the first sentence has left the screen, and is repeated at the end.
const NODES_ON_SCREEN: usize = 20;

/// Returns the first part of the text, which needs no advice: the end, the warnings and the nodes.
pub fn first_answer(forecast: &Forecast, pen: &Pen<'_>) -> String {
    let Pen { layout, wording } = pen;
    let width = layout.width;
    let mut parts = vec![paragraph(&headline(forecast, wording), width)];
    if let Some(deletions) = forecast.describe_deletions() {
        parts.push(paragraph(&format!("Warning: {deletions}."), width));
    }
    if let Some(why) = forecast.worst_failure() {
        parts.push(paragraph(&format!("In the worst case: {}.", wording.sentence(why)), width));
    }
    if !forecast.unread.is_empty() {
        parts.push(pen.unknown(&forecast.unread));
    }
    for warning in &forecast.warnings {
        parts.push(paragraph(&format!("Warning: {}.", wording.sentence(&warning.message)), width));
    }
    let is_long = forecast.problems.iter().any(|impact| impact.objects.len() > MAX_NAMES);
    if is_long && layout.height.is_some() {
        parts.push(pen.all(&forecast.problems) + "  --all lists all of them.\n");
    } else if !forecast.problems.is_empty() {
        parts.push(pen.with_all_objects(&forecast.problems));
    }
    if !forecast.nodes.is_empty() {
        parts.push(node_table(forecast, wording, width));
    }
    parts.join("\n")
}

fn node_table(forecast: &Forecast, wording: &Wording, width: usize) -> String {
    let length = forecast.starts_at.zip(forecast.ends_at).map(|(start, end)| end.duration_since(start));
    let format = if length.is_some_and(|length| length.as_hours() < 24) { "%H:%M:%S" } else { "%b %d %H:%M" };
    let time = |at: Option<Timestamp>| {
        at.map_or_else(|| "-".to_owned(), |at| at.to_zoned(wording.zone()).strftime(format).to_string())
    };
    let mut table = Table::new(&["NODE", "STARTS", "ENDS", "TAKES", "WAITS FOR"], width);
    for node in forecast.nodes.iter().take(MAX_NODES) {
        table.row(node_row(node, &time));
        if node.blocked
            && let Some(message) = &node.message
        {
            table.shortened("  ", &wording.sentence(message), 8, "-o json has all of it");
        }
    }
    if forecast.nodes.len() > MAX_NODES {
        table.sentence(&format!("and {} more nodes (-o json lists all)", forecast.nodes.len() - MAX_NODES));
    }
    table.render()
}

fn node_row(node: &NodeForecast, time: &impl Fn(Option<Timestamp>) -> String) -> Vec<String> {
    if node.blocked {
        return [node.name.as_str(), "-", "-", "-", "blocked"].map(str::to_owned).to_vec();
    }
    let takes = node.seconds().map_or_else(|| "-".to_owned(), span);
    let waits = match &node.reason {
        Some(reason) => format!("no drain ({reason})"),
        None => waits(node),
    };
    vec![node.name.clone(), time(node.starts_at), time(node.ends_at), takes, waits]
}

/// Returns the rest of the text: what would save time, and what is assumed.
pub fn advice(forecast: &Forecast, Pen { layout, wording }: &Pen<'_>) -> String {
    let width = layout.width;
    let mut budgets = Table::new(&["BUDGET", "NODES WAIT", "FASTER WITH", "SAVES"], width);
    for budget in forecast.budgets.iter().take(MAX_BUDGETS) {
        let faster = budget.faster_by.first();
        budgets.row(vec![
            format!("{}/{}", budget.namespace, budget.name),
            span(budget.seconds),
            faster.map_or_else(|| "-".to_owned(), |faster| faster.change.clone()),
            faster.map_or_else(|| "-".to_owned(), |faster| span(faster.seconds)),
        ]);
    }
    if forecast.budgets.len() > MAX_BUDGETS {
        budgets.sentence(&format!("and {} more (-o json lists all)", forecast.budgets.len() - MAX_BUDGETS));
    }
    let mut room = Table::new(&["NO ROOM FOR", "PODS", "HOW LONG"], width);
    for pods in &forecast.no_room_for {
        room.row(vec![
            format!("{} in {}", pods.owner, pods.namespace),
            pods.pods.to_string(),
            pods.how_long(),
        ]);
    }
    let mut parts = vec![budgets.render(), room.render()];
    parts.retain(|table| !table.is_empty());
    if let Some(advice) = forecast.describe_pace() {
        parts.push(paragraph(&advice, width));
    }
    for gap in &forecast.not_checked {
        parts.push(paragraph(&format!("Note: {}.", wording.sentence(&gap.message)), width));
    }
    let mut assumption = forecast.assumed.describe();
    if forecast.assumed.termination_seconds.is_none() {
        assumption += " Write --termination 20s if your pods take that long.";
    }
    if forecast.result == Verdict::MayFail {
        assumption += " In the worst case pods use their whole grace period, and those that do not show their time to start take \
                       up to 5m, unless you write --startup.";
    }
    parts.push(paragraph(&assumption, width));
    if forecast.nodes.len() > NODES_ON_SCREEN {
        parts.push(paragraph(&headline(forecast, wording), width));
    }
    format!("\n{}", parts.join("\n"))
}

/// Says when the plan will be done, and whether that is in its window.
fn headline(forecast: &Forecast, wording: &Wording) -> String {
    let name = visible_line(&forecast.plan).into_owned();
    let blocked = forecast.blocked_nodes();
    let (Some(start), Some(end), Some(seconds)) = (forecast.starts_at, forecast.ends_at, forecast.seconds)
    else {
        let why = forecast.message.as_deref().unwrap_or("no drain can begin");
        return format!("{name} will not end by itself: {}", wording.sentence(why));
    };
    if forecast.nodes.is_empty()
        && let Some(why) = &forecast.message
    {
        let next_run = if forecast.result == Verdict::Fails { " Its next run would fail." } else { "" };
        return format!("{name} has nothing to do now: {}.{next_run}", wording.sentence(why));
    }
    let has_note = |reason| forecast.not_checked.iter().any(|gap| gap.reason == reason);
    let result = match blocked {
        0 if has_note("HeldNow") => {
            "is blocked now (see the note). If it went on, it would be done".to_owned()
        }
        0 if has_note("NewNodes") => {
            "depends on new nodes from the autoscaler. With them it will be done".to_owned()
        }
        0 if forecast.warnings.iter().any(PlanWarning::foresees_failure) => {
            "would fail (see the warning). With that corrected, it would be done".to_owned()
        }
        0 if forecast.result == Verdict::ForcesPods => "will delete pods, and be done".to_owned(),
        0 if forecast.result == Verdict::MayFail => {
            "may fail. If all goes as usual, it will be done".to_owned()
        }
        0 if forecast.result == Verdict::Unknown => {
            "could not be checked in full. By what was read, it will be done".to_owned()
        }
        0 => "will be done".to_owned(),
        blocked => format!("will fail, with {blocked} of {} blocked,", count(forecast.nodes.len(), "node")),
    };
    let window = match (forecast.fits_window, forecast.window_closes_at) {
        (Some(true), Some(closes)) if blocked == 0 => {
            format!(" It fits its window, which closes at {}.", wording.time(closes))
        }
        (Some(false), Some(closes)) => {
            let then = if blocked == 0 { ", and goes on in the next one" } else { "" };
            format!(" It does not fit its window, which closes at {}{then}.", wording.time(closes))
        }
        _ => String::new(),
    };
    let slowest = forecast.describe_slowest().map_or_default(|slowest| format!(" {slowest}"));
    format!(
        "{name} {result} at {}, {} after its start at {}.{window}{slowest}",
        wording.time(end),
        span(seconds),
        wording.time(start)
    )
}

/// Returns what a node waits for, the longest first.
fn waits(node: &NodeForecast) -> String {
    let mut sums = Vec::from_iter(node.seconds_by_cause());
    sums.sort_by_key(|(cause, seconds)| (-seconds, *cause));
    let sums: Vec<String> =
        sums.iter().map(|(cause, seconds)| format!("{cause} {}", span(*seconds))).collect();
    table::names(&sums).replace(',', ", ")
}
