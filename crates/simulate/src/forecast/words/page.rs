//! The forecast as one page with a timeline. It needs no other file, no script and no network.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use drainplan_model::api::after;
use jiff::{SignedDuration, Timestamp};

use super::markup::{escape, page_with, paragraph, table};
use crate::forecast::answer::plan::{Forecast, NodeForecast, span};

/// The timeline is so many units long.
const LENGTH: i64 = 10_000;
/// How many colours there are for what nodes wait on. Each has a letter, too.
const COLOURS: usize = 8;
/// Fewer seconds after the last node need no explanation.
const SHORTEST_IDLE: i64 = 5;

/// Returns the page.
#[must_use]
pub fn page(forecast: &Forecast) -> String {
    page_with(&forecast.plan, &body(forecast))
}

/// Returns the content of the page, for pages that have a style already.
#[must_use]
pub fn body(forecast: &Forecast) -> String {
    let mut html = format!("<h1>{}: when will it be done?</h1>\n", escape(&forecast.plan));
    html += &answer(forecast);
    let causes = causes(forecast);
    // With blocked nodes, the plan ends long after its last drained node.
    let last = forecast.nodes.iter().filter(|node| !node.blocked).filter_map(|node| node.ends_at).max();
    if let (Some(start), Some(end)) = (forecast.starts_at, last) {
        html += "<h2>Nodes</h2>\n";
        html += &timeline(forecast, &causes, start, end);
        html += &legend(&causes);
        html += &idle_end(forecast, end);
    }
    html += &blocked(forecast);
    html += &rules_to_paste(forecast);
    html += &budgets(forecast, &causes);
    if let Some(advice) = forecast.describe_pace() {
        html += "<h2>The pace of the plan</h2>\n";
        html += &paragraph("", &advice);
    }
    html += &no_room(forecast);
    html.extend(forecast.not_checked.iter().map(|gap| paragraph("", &format!("Note: {}.", gap.message))));
    let origin = format!(
        "Simulated at {} on a copy of the cluster. {}",
        time(forecast.now),
        forecast.assumed.describe()
    );
    html + &paragraph("note", &origin)
}

fn answer(forecast: &Forecast) -> String {
    let (Some(start), Some(end), Some(seconds)) = (forecast.starts_at, forecast.ends_at, forecast.seconds)
    else {
        let why = forecast.message.as_deref().unwrap_or("no drain can begin");
        return paragraph("answer bad", &format!("The plan will not end: {why}"));
    };
    let mut html = format!(
        "<p class=\"answer\">Ends at <strong>{}</strong>, {} after its start at {}.</p>\n",
        time(end),
        span(seconds),
        time(start)
    );
    let bad = |text: String| paragraph("bad", &text);
    html.extend(forecast.fits_window.zip(forecast.window_closes_at.map(time)).map(|(fits, closes)| {
        if fits {
            paragraph("", &format!("It fits its window, which closes at {closes}."))
        } else {
            bad(format!("It does not fit its window, which closes at {closes}."))
        }
    }));
    let (blocked, all) = (forecast.blocked_nodes(), forecast.nodes.len());
    html.extend((blocked > 0).then(|| bad(format!("{blocked} of {all} nodes will not be drained."))));
    html.extend(forecast.describe_deletions().map(|deletions| bad(format!("Warning: {deletions}."))));
    html.extend(
        forecast.worst_failure().map(|why| bad(format!("The plan may fail. In the worst case: {why}."))),
    );
    html.extend(
        forecast.unread.iter().map(|unread| bad(format!("The result is unknown. {}.", unread.message))),
    );
    html.extend(forecast.describe_slowest().map(|slowest| paragraph("", &slowest)));
    html.extend(forecast.warnings.iter().map(|warning| bad(format!("Warning: {}.", warning.message))));
    html.extend(forecast.impact.iter().map(|impact| paragraph("", &format!("Impact: {}.", impact.message))));
    html
}

/// Returns the number of each budget or reason that drained nodes wait on, the most expensive budgets first.
fn causes(forecast: &Forecast) -> BTreeMap<String, usize> {
    let budgets = forecast.budgets.iter().map(|budget| format!("{}/{}", budget.namespace, budget.name));
    let waits = forecast.nodes.iter().filter(|node| !node.blocked).flat_map(|node| &node.waits);
    let others = waits.map(|wait| wait.cause().to_owned());
    let mut numbers = BTreeMap::new();
    for cause in budgets.chain(others) {
        let next = numbers.len();
        numbers.entry(cause).or_insert(next);
    }
    numbers
}

fn timeline(
    forecast: &Forecast,
    causes: &BTreeMap<String, usize>,
    start: Timestamp,
    end: Timestamp,
) -> String {
    let length = end.duration_since(start).as_secs().max(1);
    let at = |time: Timestamp| (time.duration_since(start).as_secs() * LENGTH / length).clamp(0, LENGTH);
    let bar = |class: &str, from: Timestamp, until: Timestamp, top: i64| {
        let width = (at(until) - at(from)).max(LENGTH / 500);
        format!(
            "<rect class=\"{class}\" x=\"{}\" width=\"{width}\" y=\"{top}\" height=\"{}\"/>",
            at(from),
            20 - 2 * top
        )
    };
    let ticks = [0, 1, 2, 3, 4].map(|part| {
        let tick = after(start, SignedDuration::from_secs(length * part / 4));
        format!("<span>{}</span>", tick.strftime(if length < 20 * 60 { "%H:%M:%S" } else { "%H:%M" }))
    });
    let mut html = format!(
        "<div class=\"timeline\">\n<div class=\"axis empty\"></div><div class=\"axis\">{}</div><div class=\"axis empty\"></div>\n",
        ticks.concat()
    );
    for node in forecast.nodes.iter().filter(|node| !node.blocked) {
        let (Some(from), Some(until)) = (node.starts_at, node.ends_at) else { continue };
        let waits = node.waits.iter().map(|wait| {
            let number = causes.get(wait.cause()).copied().unwrap_or_default();
            bar(&format!("c{}", number % COLOURS), wait.from, wait.until, 4)
        });
        let _ = writeln!(
            html,
            "<div class=\"name\">{name}</div><div><svg viewBox=\"0 0 {LENGTH} 20\" preserveAspectRatio=\"none\" role=\"img\" \
             aria-label=\"{name}: {starts} to {ends}\">{work}{waits}</svg></div><div class=\"waits\">{sums}</div>",
            name = escape(&node.name),
            starts = from.strftime("%H:%M:%S"),
            ends = until.strftime("%H:%M:%S"),
            work = bar("work", from, until, 0),
            waits = waits.collect::<String>(),
            sums = sums(node, causes),
        );
    }
    html + "</div>\n"
}

/// Says what the bars and letters of the timeline mean.
fn legend(causes: &BTreeMap<String, usize>) -> String {
    let by_number: BTreeMap<usize, &String> = causes.iter().map(|(cause, number)| (*number, cause)).collect();
    let mut html = "<ul class=\"legend\"><li><span class=\"key busy\">&nbsp;</span> the node is cordoned: drain and maintenance</li>".to_owned();
    for (number, cause) in by_number.iter().take(COLOURS) {
        let what = if cause.contains('/') { "waits for PDB" } else { "waits:" };
        let _ = write!(html, "<li>{} {what} {}</li>", key(*number), escape(cause));
    }
    if by_number.len() > COLOURS {
        html += "<li>more letters are in the table below</li>";
    }
    html + "<li>Times are in UTC. A wait can begin before its node does.</li></ul>\n"
}

/// Explains the time between the last drained node and the end of the plan.
fn idle_end(forecast: &Forecast, last: Timestamp) -> String {
    let idle = forecast.ends_at.map_or(0, |end| end.duration_since(last).as_secs());
    if idle < SHORTEST_IDLE {
        return String::new();
    }
    let why = if forecast.blocked_nodes() > 0 {
        "It waits for the nodes below, in case somebody frees them, and then gives up (<code>timeouts.idle</code>)."
    } else {
        "It waits until its last node and the moved pods have stayed healthy."
    };
    format!(
        "<p>The last node is done at {}. The plan goes on for {} after that. {why}</p>\n",
        time(last),
        span(idle)
    )
}

/// Returns how long a node takes, and how long it waits for what.
fn sums(node: &NodeForecast, causes: &BTreeMap<String, usize>) -> String {
    let numbered = |(cause, seconds): (&str, i64)| (causes.get(cause).copied().unwrap_or_default(), seconds);
    let sums: BTreeMap<usize, i64> = node.seconds_by_cause().into_iter().map(numbered).collect();
    let sums = sums.into_iter().map(|(number, seconds)| format!(" {} {}", key(number), span(seconds)));
    format!("{}{}", span(node.seconds().unwrap_or_default()), sums.collect::<String>())
}

fn blocked(forecast: &Forecast) -> String {
    let row = |node: &NodeForecast| {
        vec![
            escape(&node.name),
            escape(node.message.as_deref().or(node.reason.as_deref()).unwrap_or_default()),
        ]
    };
    let rows: Vec<_> = forecast.nodes.iter().filter(|node| node.blocked).map(row).collect();
    section("Nodes that will not be drained", &["Node", "Why, and what to change"], &rows)
}

/// Returns the losses that the plan does not allow, each with the rules that would allow it.
fn rules_to_paste(forecast: &Forecast) -> String {
    let mut html = String::new();
    for problem in &forecast.problems {
        for remedy in problem.message.remedies.iter().filter(|remedy| !remedy.lines.is_empty()) {
            let lines: Vec<String> = remedy.lines.iter().map(|line| escape(line)).collect();
            let _ = writeln!(
                html,
                "<div class=\"problem\"><p>{}: {}.</p>\n<pre>{}</pre></div>",
                escape(&problem.message.whole_cause()),
                escape(&remedy.text),
                lines.join("\n")
            );
        }
    }
    html
}

fn budgets(forecast: &Forecast, causes: &BTreeMap<String, usize>) -> String {
    let mut rows = Vec::new();
    for budget in &forecast.budgets {
        let name = format!("{}/{}", budget.namespace, budget.name);
        let faster = budget.faster_by.first().map_or_else(
            || "–".to_owned(),
            |faster| format!("{} with <code>{}</code>", span(faster.seconds), escape(&faster.change)),
        );
        let key = key(causes.get(&name).copied().unwrap_or_default());
        rows.push(vec![format!("{key} {}", escape(&name)), span(budget.seconds), faster]);
    }
    let reasons: BTreeMap<_, _> = causes
        .iter()
        .filter(|(cause, _)| !cause.contains('/'))
        .map(|(cause, number)| (*number, cause))
        .collect();
    rows.extend(reasons.into_iter().map(|(number, cause)| {
        vec![format!("{} {}", key(number), escape(cause)), String::new(), String::new()]
    }));
    section("What nodes wait for", &["Budget or reason", "Nodes wait", "The plan ends earlier by"], &rows)
}

fn no_room(forecast: &Forecast) -> String {
    let rows = forecast.no_room_for.iter().map(|it| {
        vec![escape(&format!("{}/{}", it.namespace, it.owner)), it.pods.to_string(), it.how_long()]
    });
    section("Pods that find no room", &["Workload", "Pods", "How long"], &Vec::from_iter(rows))
}

/// Returns a table below its heading; nothing without rows.
fn section(title: &str, header: &[&str], rows: &[Vec<String>]) -> String {
    if rows.is_empty() { String::new() } else { format!("<h2>{title}</h2>\n{}", table("", header, rows)) }
}

/// Returns the letter of a cause on its colour. After Z come AA and AB.
fn key(number: usize) -> String {
    let letter = |number: usize| char::from(b'A' + u8::try_from(number % 26).unwrap_or(0));
    let first = number.checked_sub(26).map(|rest| letter(rest / 26));
    let text: String = first.into_iter().chain([letter(number)]).collect();
    format!("<span class=\"key c{}\">{text}</span>", number % COLOURS)
}

fn time(at: Timestamp) -> String {
    at.strftime("%a %-d %b %H:%M UTC").to_string()
}
