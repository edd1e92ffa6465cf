//! `forecast` without a plan: the next upgrade of each node pool by its provider.

use anyhow::{anyhow, bail, ensure};
use console::Style;
use drainplan_model::api::Problem;
use drainplan_model::api::words::MAX_NAMES;
use drainplan_model::cluster::{Cluster, FileError};
use drainplan_planner::planner::selects;
use drainplan_simulate::forecast::upgrade::{
    NoUpgradeForecast, Outline, PoolProblem, PoolSettings, Provider, UpgradeForecast, UpgradeQuestion,
    forecast, read_pools, together,
};
use drainplan_simulate::forecast::{NotChecked, Progress, markup, page_with};
use jiff::Timestamp;

use crate::cli::args::{self, Format, Global};
use crate::cli::read::accepted::Accepted;
use crate::cli::read::source::{self, whole_name};
use crate::cli::show::problems::{Pen, text_of};
use crate::cli::steps::threads::Threads;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};
use crate::cli::terminal::screen::Spinner;
use crate::cli::terminal::table::{Table, paragraph};

/// How many problems the text has without `--all`.
const MAX_PROBLEMS: usize = 10;

/// The files of `--pools` and `--ignore`.
pub struct Files {
    pub settings: Vec<PoolSettings>,
    pub accepted: Accepted,
}

impl Files {
    pub fn read(arguments: &args::Forecast) -> anyhow::Result<Self> {
        let mut settings = Vec::new();
        for path in &arguments.pools {
            let (file, text) = source::read(path).map_err(|error| match error.downcast_ref() {
                Some(FileError::NotText { file }) => {
                    anyhow!("{file} is no text; for a plan of Terraform, name the output of terraform show -json PLAN")
                }
                _ => error,
            })?;
            settings
                .extend(read_pools(&text, Timestamp::now()).map_err(|problem| anyhow!("{file} {problem}"))?);
        }
        Ok(Self { settings, accepted: Accepted::read(arguments.ignore.as_deref())? })
    }
}

/// Returns `None` if no provider is named, and no node has the label of one.
pub fn simulate(
    global: &Global,
    arguments: &args::Forecast,
    mut question: UpgradeQuestion,
) -> anyhow::Result<Option<UpgradeForecast>> {
    let cluster = &question.cluster;
    for name in question.changes.nodes.iter_mut().flat_map(|nodes| &mut nodes.names) {
        *name = whole_name(cluster, name)?.to_owned();
        ensure!(cluster.node(name).is_some(), "there is no node {name}; kubectl get nodes lists all nodes");
    }
    question.changes.has_excuses = arguments.ignore.is_some() || global.namespace.is_some();
    if let Some(name) = &global.namespace {
        // A mistyped namespace has no problems, and would pass.
        let exists = cluster.namespace(name).is_some() || cluster.pods().any(|pod| *pod.namespace == **name);
        ensure!(exists, "there is no namespace {name}, or it has no pod; kubectl get namespaces lists them");
    }
    let spinner = Spinner::start("simulating the upgrades");
    let threads = Threads::for_pods(cluster.pod_count_of_all(), |progress: Progress| {
        spinner.say(&progress.to_string());
    });
    let mut report = match forecast(&question, &threads) {
        Err(NoUpgradeForecast::NoPool) if !arguments.names_upgrade() => return Ok(None),
        Err(NoUpgradeForecast::NoPool) => {
            bail!(
                "no node is selected, or all are of the control plane or of no pool; kubectl get nodes --show-labels lists all nodes"
            )
        }
        report => report?,
    };
    (report.inputs.pools, report.inputs.with) =
        (source::file_names(&arguments.pools), source::file_names(&arguments.with));
    report.inputs.flags = flags(arguments, &question);
    Ok(Some(report))
}

/// Returns the flags whose effect the sentences about the strategies do not show.
fn flags(arguments: &args::Forecast, question: &UpgradeQuestion) -> Vec<String> {
    let times = [("--termination", arguments.termination), ("--startup", arguments.startup)];
    let times = times.into_iter().filter_map(|(flag, time)| Some(format!("{flag} {}s", time?.0.as_secs())));
    let help = [("--unblock", question.changes.unblocks), ("--restart", question.changes.restarts)];
    times.chain(help.into_iter().filter(|(_, is_given)| *is_given).map(|(flag, _)| flag.to_owned())).collect()
}

/// Leads from the forecast of a plan to that of a provider, if the flags only select nodes of that provider.
pub fn hint(arguments: &args::Forecast, cluster: &Cluster) -> Option<String> {
    let nodes = arguments.to_upgrade_changes().ok().filter(|changes| !changes.forces)?.nodes?;
    let name = Provider::of(cluster.nodes().find(|node| selects(&nodes, node))?)?.name();
    let flag = name.to_lowercase();
    Some(format!(
        "this is the forecast of a DrainPlan; for the upgrade of these nodes by {name}, add --provider {flag}"
    ))
}

pub fn outcome(
    global: &Global,
    mut report: UpgradeForecast,
    accepted: &Accepted,
    shows_all: bool,
) -> anyhow::Result<Outcome> {
    if let Some(namespace) = &global.namespace {
        report.narrow(namespace);
    }
    report.accept(|problem| accepted.accepts(&problem.object, &problem.reason));
    let unused = accepted.unused(|object| global.namespace.is_none() || object.namespace == global.namespace);
    report.not_checked.extend(unused.into_iter().map(|message| NotChecked {
        reason: "EntryUnused",
        pods: 0,
        message,
    }));

    let exit = if report.passes { Exit::Success } else { Exit::Blocked };
    let layout = Layout::new(global);
    Outcome::of(global.output, &report, exit, || match global.output {
        Format::Markdown => markup::markdown(&report.document()),
        Format::Html => page_with("Next upgrade", &markup::html(&report.document())),
        _ => text(&report, &layout, shows_all),
    })
}

/// Returns the verdict, a row for each pool, the problems, and what is assumed.
pub fn text(report: &UpgradeForecast, layout: &Layout, shows_all: bool) -> String {
    let pen = Pen { layout, wording: layout.wording() };
    let Outline { errors, doubts, unread, costs } = report.outline(shows_all);
    let each = |listed: &[(_, PoolProblem)]| {
        listed.iter().map(|(_, it)| it.problem.clone()).collect::<Vec<Problem>>()
    };
    let mut causes = each(&[errors, doubts].concat());
    let mut costs = if shows_all { each(&costs) } else { together(&costs) };
    let is_cut =
        causes.len() + costs.len() > MAX_PROBLEMS || costs.iter().any(|cost| cost.objects.len() > MAX_NAMES);
    let has_hidden_pools =
        report.outline(true).errors.len() > causes.iter().filter(|it| it.is_error()).count();
    let mut more = "";
    if !shows_all {
        causes.truncate(MAX_PROBLEMS);
        costs.truncate(MAX_PROBLEMS - causes.len());
        if is_cut {
            more = "  --all lists all of them.\n";
        } else if has_hidden_pools {
            more = "--all also lists the problems of the pools that keep their nodes.\n";
        }
    }
    let prose = |texts: Vec<String>| -> String {
        texts.iter().map(|text| text_of(&pen.prose("", &Style::new(), text))).collect()
    };
    let mut parts = vec![
        paragraph(&report.headline(), layout.width),
        pools(report, layout),
        pen.all(&causes) + &pen.unknown(&each(&unread)) + &pen.all(&costs) + more,
        prose(report.notes()),
        prose(report.assumptions()),
    ];
    parts.retain(|part| !part.is_empty());
    parts.join("\n")
}

fn pools(report: &UpgradeForecast, layout: &Layout) -> String {
    let mut table = Table::new(&["  POOL", "PROVIDER", "NODES", "TAKES", "RESULT"], layout.width);
    for pool in &report.pools {
        table.row(vec![
            layout.paint(&Style::new(), pool.mark()) + &pool.name,
            pool.how(),
            pool.nodes.len().to_string(),
            pool.takes(),
            pool.outcome(),
        ]);
    }
    table.render()
}
