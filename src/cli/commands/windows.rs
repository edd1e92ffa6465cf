//! `kubectl drainplan windows`: when the windows of a plan open and close.

use drainplan_model::api::{DrainPlan, Window, visible_line};
use drainplan_model::cluster::only_plan;
use drainplan_planner::planner::{Calendar, Open};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use kube::ResourceExt as _;
use serde::Serialize;

use crate::cli::args::{Global, Windows};
use crate::cli::read::live::Live;
use crate::cli::read::plans;
use crate::cli::read::source;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};
use crate::cli::terminal::table::Table;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct WindowsReport {
    open: bool,
    closes_at: Option<Timestamp>,
    upcoming: Vec<Upcoming>,
    /// Why the API server refuses the plan.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    problems: Vec<String>,
    #[serde(skip)]
    never: bool,
}

#[derive(Debug, Serialize)]
struct Upcoming {
    opens: Timestamp,
    closes: Option<Timestamp>,
}

pub async fn run(global: &Global, windows: &Windows) -> anyhow::Result<Outcome> {
    let plan = if let Some(path) = &windows.file {
        let (file, text) = source::read(path)?;
        only_plan(&file, &text)?
    } else {
        plans::get(&Live::connect(global).await?, windows.plan.as_deref().unwrap_or_default()).await?
    };
    let at = windows.at.unwrap_or_else(Timestamp::now);
    let report = report(&plan, at, windows.next)?;
    let exit = if report.problems.is_empty() { Exit::Success } else { Exit::Error };
    Outcome::of(global.output, &report, exit, || table(&plan, &report, at, &Layout::new(global)))
}

pub fn report(plan: &DrainPlan, at: Timestamp, next: usize) -> anyhow::Result<WindowsReport> {
    let calendar =
        Calendar::of(&plan.spec).map_err(|problem| anyhow::anyhow!("{}: {problem}", plan.name_any()))?;
    let (open, first) = calendar.around(at);
    let times = std::iter::successors(first, |open| calendar.following(open)).take(next);
    let upcoming =
        times.filter_map(|Open { opens, closes }| Some(Upcoming { opens: opens?, closes })).collect();
    Ok(WindowsReport {
        open: open.is_some(),
        closes_at: open.and_then(|open| open.closes),
        upcoming,
        problems: problems(plan),
        never: first.is_none(),
    })
}

/// Returns the errors about windows that are too short for a node. The API server refuses them.
fn problems(plan: &DrainPlan) -> Vec<String> {
    let needed = plan.spec.node_timeout();
    let short =
        |window: &&Window| window.duration.value() < needed.value() && !plan.spec.finishes_after_window();
    let problems = plan.spec.windows.iter().filter(short).map(|window| {
        format!(
            "The API server refuses this plan: window {} lasts {}, but timeouts.node is {needed}. Write a longer window, \
             a shorter timeouts.node, or onWindowEnd: Finish.",
            window.schedule, window.duration
        )
    });
    problems.collect()
}

pub fn table(plan: &DrainPlan, report: &WindowsReport, at: Timestamp, layout: &Layout) -> String {
    let zone = layout.wording().zone();
    let instant = |at: Timestamp| at.to_zoned(zone.clone()).strftime("%a %Y-%m-%d %H:%M %Z").to_string();
    let name = visible_line(&plan.name_any()).into_owned();
    let now = match (report.open, report.closes_at) {
        (true, Some(closes)) => {
            format!("At {}, a window of {name} is open until {}.", instant(at), instant(closes))
        }
        (true, None) if plan.spec.windows.is_empty() => {
            format!("{name} has no windows: it may drain nodes at any time.")
        }
        (true, None) => format!("At {}, a window of {name} is open, and does not close.", instant(at)),
        (false, _) if report.never => {
            format!("At {}, no window of {name} is open, and none ever opens.", instant(at))
        }
        (false, _) => format!("At {}, no window of {name} is open.", instant(at)),
    };
    let differs =
        |own: &TimeZone| report.upcoming.iter().any(|it| own.to_offset(it.opens) != zone.to_offset(it.opens));
    let own = plan
        .spec
        .time_zone()
        .or(plan.spec.windows.iter().all(|it| it.time_zone.is_none()).then_some(TimeZone::UTC))
        .filter(differs);
    let header =
        ["OPENS", "CLOSES", "DURATION"].into_iter().chain(own.as_ref().map(|_| "IN THE PLAN'S ZONE"));
    let mut table = Table::new(&header.collect::<Vec<_>>(), layout.width);
    for Upcoming { opens, closes } in &report.upcoming {
        table.row(vec![
            instant(*opens),
            closes.map_or_else(|| "-".to_owned(), instant),
            closes.map_or_else(|| "-".to_owned(), |closes| format!("{:#}", closes.duration_since(*opens))),
            own.as_ref().map_or_default(|zone| in_zone(*opens, *closes, zone)),
        ]);
    }
    for problem in &report.problems {
        table.sentence(problem);
    }
    format!("{now}\n{}", table.render())
}

fn in_zone(opens: Timestamp, closes: Option<Timestamp>, zone: &TimeZone) -> String {
    let local = |at: Timestamp| at.to_zoned(zone.clone()).strftime("%a %d %b %H:%M %Z").to_string();
    match closes {
        Some(closes) => format!("{} to {}", local(opens), local(closes)),
        None => local(opens),
    }
}
