//! `kubectl drainplan forecast`: when a plan will be done, and what would make it faster.

use std::collections::BTreeMap;

use anyhow::{Context as _, bail, ensure};
use jiff::Timestamp;
use kube::api::ListParams;
use kube::{Api, ResourceExt as _};

use super::args::{self, Format, Global, Scope};
use super::doctor::manifests;
use super::dry_run;
use super::new_plan::create::manifest;
use super::output::{Exit, Outcome, say, warn};
use super::source::{self, Source};
use super::table::{self, Table, instant, paragraph};
use super::threads::Threads;
use super::view::screen::Spinner;
use crate::api::{DrainPlan, visible_line};
use crate::cluster::{self, Accept, Cluster, Files, Manifest, Notes, only_plan};
use crate::controller::transport::{devices, intermediaries};
use crate::forecast::{
    Assumptions, Forecast, NodeForecast, NotChecked, Progress, Question, forecast_on, lay_over, new_plan,
    page, span,
};

/// How many nodes the table shows.
const MAX_NODES: usize = 100;
/// The name of a plan from flags.
const NAMELESS: &str = "new-plan";

pub(super) async fn run(global: &Global, arguments: &args::Forecast) -> anyhow::Result<Outcome> {
    let now = Timestamp::now();
    let (name, from_file, plan_file) = match (&arguments.plan, &arguments.file) {
        (Some(name), _) => (name.clone(), None, Vec::new()),
        (None, Some(path)) => {
            let (file, text) = source::read(path)?;
            let plan = only_plan(&file, &text)?;
            (plan.name_any(), Some(plan), objects(&file, &text)?)
        }
        (None, None) if arguments.spec.has_nodes() => {
            let text = manifest(NAMELESS, &arguments.spec.to_spec(Some("Uncordon"))?)?.to_string();
            (
                NAMELESS.to_owned(),
                Some(only_plan("the command line", &text)?),
                objects("the command line", &text)?,
            )
        }
        (None, None) if global.from.len() > 1 => {
            bail!(
                "name a plan, or its file with -f FILE. Write the name before --from, or it counts as a file"
            )
        }
        (None, None) => bail!("name a plan, or its file with -f FILE, or select nodes with -l SELECTOR"),
    };
    let source = Source::open(global).await?;
    let namespace = match (&global.namespace, &source) {
        (Some(namespace), _) => namespace,
        (None, Source::Live(live)) => live.default_namespace(),
        (None, Source::Files { .. }) => "default",
    };
    let mut with = Vec::new();
    for path in &arguments.with {
        let (file, text) = source::read(path)?;
        let mut objects = objects(&file, &text)?;
        manifests::set_namespace(&mut objects, namespace);
        with.push((file, objects));
    }
    if let Source::Live(live) = &source {
        for manifests in with.iter().map(|(_, objects)| objects).chain([&plan_file]) {
            dry_run::check(live, manifests).await?;
        }
    }
    let (mut cluster, mut plans) = load(&source).await?;
    if let Some(plan) = from_file {
        plans.retain(|other| other.name_any() != name);
        plans.push(new_plan(plan, now));
    }
    let is_deleted = |plan: &DrainPlan| plan.name_any() == name && plan.metadata.deletion_timestamp.is_some();
    ensure!(
        !plans.iter().any(is_deleted),
        "plan {name} is being deleted; `kubectl drainplan status {name}` says what it waits for"
    );
    for (file, objects) in &with {
        lay_file_over(&mut cluster, file, objects)?;
    }
    if cluster.nodes().next().is_none() {
        bail!(if global.from.is_empty() {
            "the cluster has no nodes, or you may not list them"
        } else {
            "the files have no nodes: they need nodes, pods, budgets and workloads"
        });
    }
    let assumptions = Assumptions {
        termination: arguments.termination.as_ref().map(|text| text.0),
        maintenance: arguments.maintenance.as_ref().map(|text| text.0),
        ..Assumptions::default()
    };
    let settings = source.settings().await;
    if settings.is_none() && arguments.max_cordoned_nodes.is_none() {
        warn(
            "cannot read the Lease of the controller, so no limit is assumed; write --max-cordoned-nodes if it has one",
        );
    }
    let mut settings = settings.unwrap_or_default();
    if let Some(limit) = &arguments.max_cordoned_nodes {
        settings.max_cordoned_nodes = limit.clone();
    }
    let question = Question { cluster, plans, plan: name, now, settings, assumptions };
    let mut report = simulate(&question, global.output)?;
    if let Source::Files { warnings, .. } = source {
        report.not_checked.extend(warnings.into_iter().map(|message| NotChecked {
            reason: "Files",
            pods: 0,
            message,
        }));
    }
    let fits = report.ends_at.is_some() && report.fits_window != Some(false);
    let would_fail = report.warnings.iter().any(crate::api::PlanWarning::foresees_failure);
    let exit = if fits && !would_fail && report.nodes.iter().all(|node| !node.blocked) {
        Exit::Success
    } else {
        Exit::Blocked
    };
    if global.output == Format::Html {
        return Ok(Outcome::page(page(&report), exit));
    }
    Outcome::of(global.output, &report, exit, || advice(&report, table::width()))
}

/// Computes the forecast on all cores. If the output is a table, its first part is printed as soon as it is known.
fn simulate(question: &Question, format: Format) -> anyhow::Result<Forecast> {
    let spinner = Spinner::start("simulating the plan");
    let show = |progress: Progress| spinner.say(&progress.to_string());
    let threads = Threads::for_pods(question.cluster.pod_count_of_all(), show);
    let print = |first: &Forecast| {
        if format == Format::Table {
            say(format, &first_answer(first, table::width()));
        }
    };
    Ok(forecast_on(question, &threads, print)?)
}

/// Reads a cluster with all that a forecast needs, and its plans.
pub(super) async fn load(source: &Source) -> anyhow::Result<(Cluster, Vec<DrainPlan>)> {
    let mut cluster = source.read(&Scope::All).await?;
    match source {
        Source::Live(live) => {
            live.read_volumes(&mut cluster).await?;
            cluster.set_devices(devices::read(&live.once()).await);
            cluster.set_intermediaries(intermediaries::read(&live.once()).await);
            let listed = Api::<DrainPlan>::all(live.once()).list(&ListParams::default()).await;
            // Without the controller, there are no other plans.
            Ok((cluster, listed.map(|list| list.items).unwrap_or_default()))
        }
        Source::Files { plans, .. } => {
            let plans = plans.iter().map(|json| serde_json::from_str(json));
            let plans = plans.collect::<Result<_, _>>().context("--from has an invalid DrainPlan")?;
            Ok((cluster, plans))
        }
    }
}

/// Returns the objects in the text of a file.
pub(super) fn objects(file: &str, text: &str) -> anyhow::Result<Vec<Manifest>> {
    let mut notes = Notes { refuses: true, ..Notes::default() };
    let objects = cluster::manifests(file, text, Accept::Valid, &mut notes);
    ensure!(notes.skipped.is_empty(), "{}", source::skipped(&notes).join("; "));
    Ok(objects)
}

/// Changes the cluster as a file of `--with` says.
fn lay_file_over(cluster: &mut Cluster, file: &str, objects: &[Manifest]) -> anyhow::Result<()> {
    let mut files = Files::default();
    for Manifest { object, document, .. } in objects {
        files.add_object_of(file, *document, &object.to_string());
    }
    let (manifests, notes) = files.finish();
    for warning in source::skipped(&notes) {
        warn(&warning);
    }
    if lay_over(cluster, &manifests).is_empty() {
        bail!(
            "{file} changes nothing: --with takes PodDisruptionBudgets, nodes, and workloads that exist with another number of replicas"
        );
    }
    for budget in manifests.budgets().filter(|budget| cluster.pods_selected_by(budget).next().is_none()) {
        warn(&format!(
            "{file}: budget {}/{} selects no pod; check its namespace and selector",
            budget.namespace, budget.name
        ));
    }
    Ok(())
}

/// Returns the first part of the text, which needs no advice: the end, the warnings and the nodes.
pub(super) fn first_answer(forecast: &Forecast, width: usize) -> String {
    let length = forecast.starts_at.zip(forecast.ends_at).map(|(start, end)| end.duration_since(start));
    let format = if length.is_some_and(|length| length.as_hours() < 24) { "%H:%M:%S" } else { "%b %d %H:%M" };
    let mut nodes = Table::new(&["NODE", "STARTS", "ENDS", "TAKES", "WAITS FOR"], width);
    for node in forecast.nodes.iter().take(MAX_NODES) {
        let time = |at: Option<Timestamp>| {
            at.filter(|_| !node.blocked).map_or_else(|| "-".to_owned(), |at| at.strftime(format).to_string())
        };
        let takes = node.starts_at.zip(node.ends_at).filter(|_| !node.blocked);
        nodes.row(vec![
            node.name.clone(),
            time(node.starts_at),
            time(node.ends_at),
            takes.map_or_else(|| "-".to_owned(), |(start, end)| span(end.duration_since(start).as_secs())),
            match &node.reason {
                _ if node.blocked => "blocked".to_owned(),
                Some(reason) => format!("no drain ({reason})"),
                None => waits(node),
            },
        ]);
        if let Some(message) = node.message.as_ref().filter(|_| node.blocked) {
            nodes.shortened("  ", message, 8, "-o json has all of it");
        }
    }
    if let Some(more) = forecast.nodes.len().checked_sub(MAX_NODES).filter(|more| *more > 0) {
        nodes.sentence(&format!("and {more} more nodes (-o json lists all)"));
    }
    let warnings = forecast
        .warnings
        .iter()
        .map(|warning| paragraph(&format!("Warning: {}.", visible_line(&warning.message)), width));
    let impact = forecast.impact.iter().map(|impact| table::impact(impact, width));
    let nodes = Some(nodes.render()).filter(|table| !table.is_empty());
    let texts =
        [paragraph(&headline(forecast), width)].into_iter().chain(warnings).chain(impact).chain(nodes);
    texts.collect::<Vec<_>>().join("\n")
}

/// Returns the rest of the text: what would save time, and what is assumed.
pub(super) fn advice(forecast: &Forecast, width: usize) -> String {
    let mut budgets = Table::new(&["BUDGET", "NODES WAIT", "FASTER WITH", "SAVES"], width);
    for budget in &forecast.budgets {
        let faster = budget.faster_by.first();
        budgets.row(vec![
            format!("{}/{}", budget.namespace, budget.name),
            span(budget.seconds),
            faster.map_or_else(|| "-".to_owned(), |faster| faster.change.clone()),
            faster.map_or_else(|| "-".to_owned(), |faster| span(faster.seconds)),
        ]);
    }
    let mut room = Table::new(&["NO ROOM FOR", "PODS", "HOW LONG"], width);
    for pods in &forecast.no_room_for {
        room.row(vec![
            format!("{} in {}", pods.owner, pods.namespace),
            pods.pods.to_string(),
            pods.how_long(),
        ]);
    }
    let tables = [budgets.render(), room.render()];
    let tables = tables.into_iter().filter(|table| !table.is_empty());
    let mut assumption = forecast.assumed.describe();
    if forecast.assumed.termination_seconds.is_none() {
        assumption += " Write --termination 20s if your pods take that long.";
    }
    let wrapped = |text: &str| paragraph(text, width);
    let texts = tables
        .chain(forecast.describe_pace().map(|advice| wrapped(&advice)))
        .chain(
            forecast.not_checked.iter().map(|gap| wrapped(&format!("Note: {}.", visible_line(&gap.message)))),
        )
        .chain([wrapped(&assumption)]);
    texts.flat_map(|text| ["\n".to_owned(), text]).collect()
}

/// Says when the plan will be done, and whether that is in its window.
fn headline(forecast: &Forecast) -> String {
    let name = visible_line(&forecast.plan).into_owned();
    let blocked = forecast.blocked_nodes();
    let (Some(start), Some(end), Some(seconds)) = (forecast.starts_at, forecast.ends_at, forecast.seconds)
    else {
        let why = forecast.message.as_deref().unwrap_or("no drain can begin");
        return format!("{name} will not end: {}", visible_line(why));
    };
    if let Some(why) = forecast.message.as_ref().filter(|_| forecast.nodes.is_empty()) {
        return format!("{name} has nothing to do now: {}.", visible_line(why));
    }
    let is_held = forecast.not_checked.iter().any(|gap| gap.reason == "HeldNow");
    let result = match blocked {
        0 if is_held => "is held now (see the note). If it went on, it would be done".to_owned(),
        0 => "will be done".to_owned(),
        blocked => format!("will fail, with {blocked} of {} nodes blocked,", forecast.nodes.len()),
    };
    let window = match (forecast.fits_window, forecast.window_closes_at) {
        (Some(true), Some(closes)) => format!(" It fits its window, which closes at {}.", instant(closes)),
        (Some(false), Some(closes)) => {
            let then = if blocked == 0 { ", and goes on in the next one" } else { "" };
            format!(" It does not fit its window, which closes at {}{then}.", instant(closes))
        }
        _ => String::new(),
    };
    let slowest = forecast.describe_slowest().map(|slowest| format!(" {slowest}")).unwrap_or_default();
    format!(
        "{name} {result} at {}, {} after its start at {}.{window}{slowest}",
        instant(end),
        span(seconds),
        instant(start)
    )
}

/// Returns what a node waits for, the longest first.
fn waits(node: &NodeForecast) -> String {
    let mut sums: BTreeMap<&str, i64> = BTreeMap::new();
    for wait in &node.waits {
        let cause = wait.budget.as_deref().unwrap_or(&wait.reason);
        *sums.entry(cause).or_default() += wait.until.duration_since(wait.from).as_secs();
    }
    let mut sums: Vec<(&str, i64)> = sums.into_iter().collect();
    sums.sort_by_key(|(cause, seconds)| (-seconds, *cause));
    let sums: Vec<String> =
        sums.iter().map(|(cause, seconds)| format!("{cause} {}", span(*seconds))).collect();
    table::names(&sums).replace(',', ", ")
}
