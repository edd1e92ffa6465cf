//! `forecast` without a plan: the next upgrade of each node pool by its provider.

use std::collections::BTreeSet;

use anyhow::{bail, ensure};
use console::Style;

use crate::api::words::MAX_NAMES;
use crate::api::{Message, Problem, ProblemSeverity};
use crate::cli::args::{self, Global};
use crate::cli::read::source::{Source, whole_name};
use crate::cli::show::problems::{Pen, mark, text_of};
use crate::cli::steps::threads::Threads;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};
use crate::cli::terminal::screen::Spinner;
use crate::cli::terminal::table::{Table, paragraph};
use crate::cluster::{Cluster, Intermediaries};
use crate::controller::transport::intermediaries::read_node_claims;
use crate::forecast::upgrade::{
    Changes, NoUpgradeForecast, PoolForecast, PoolResult, Provider, UpgradeForecast, UpgradeQuestion,
    forecast,
};
use crate::forecast::{Assumptions, Progress, span};
use crate::planner::selects;

/// How many problems the text has without `--all`.
const MAX_PROBLEMS: usize = 10;

/// Returns `None` if no provider is named, and no node has the label of one.
pub async fn simulate(
    provider: Option<args::ProviderName>,
    mut changes: Changes,
    source: &Source,
    mut cluster: Cluster,
    assumptions: Assumptions,
) -> anyhow::Result<Option<UpgradeForecast>> {
    if let Source::Live(live) = source
        && cluster.nodes().any(|node| node.is_of_karpenter())
    {
        let node_claims = read_node_claims(&live.reader()).await;
        cluster.set_intermediaries(Intermediaries { node_claims, ..cluster.intermediaries().clone() });
    }
    for name in changes.nodes.iter_mut().flat_map(|nodes| &mut nodes.names) {
        *name = whole_name(&cluster, name)?.to_owned();
        ensure!(cluster.node(name).is_some(), "there is no node {name}; kubectl get nodes lists all nodes");
    }
    let question = UpgradeQuestion {
        cluster,
        now: source.now(),
        provider: provider.map(Into::into),
        changes,
        assumptions,
    };
    let _spinner = Spinner::start("simulating the upgrades");
    let threads = Threads::for_pods(question.cluster.pod_count_of_all(), drop::<Progress>);
    match forecast(&question, &threads) {
        Err(NoUpgradeForecast::NoPool) if question.provider.is_none() => Ok(None),
        Err(NoUpgradeForecast::NoPool) => {
            bail!("no node is selected; kubectl get nodes --show-labels lists all nodes")
        }
        report => Ok(Some(report?)),
    }
}

/// Leads from the forecast of a plan to that of a provider, if the flags only select nodes of that provider.
pub fn hint(arguments: &args::Forecast, cluster: &Cluster) -> Option<String> {
    let nodes = arguments.spec.to_upgrade_changes().ok()?.nodes?;
    let name = Provider::of(cluster.nodes().find(|node| selects(&nodes, node))?)?.name();
    let flag = name.to_lowercase();
    Some(format!(
        "this is the forecast of a DrainPlan; for the upgrade of these nodes by {name}, add --provider {flag}"
    ))
}

pub fn outcome(global: &Global, report: &UpgradeForecast, shows_all: bool) -> anyhow::Result<Outcome> {
    let exit = if report.succeeds() { Exit::Success } else { Exit::Blocked };
    Outcome::of(global.output, report, exit, || text(report, &Layout::new(global), shows_all))
}

/// Returns the verdict, a row for each pool, the problems, and what is assumed.
pub fn text(report: &UpgradeForecast, layout: &Layout, shows_all: bool) -> String {
    let width = layout.width;
    let pen = Pen { layout, wording: layout.wording() };
    let mut parts = vec![paragraph(&report.headline(), width), pools(report, layout)];
    let mut problems = problems(report);
    let is_long = problems.len() > MAX_PROBLEMS
        || problems.iter().any(|problem| !problem.is_error() && problem.objects.len() > MAX_NAMES);
    if shows_all {
        problems.iter_mut().filter(|it| !it.is_error() && !it.summary.is_empty()).for_each(list_all_objects);
        parts.push(pen.all(&problems));
    } else {
        problems.truncate(MAX_PROBLEMS);
        parts.push(pen.all(&problems) + if is_long { "  --all lists all of them.\n" } else { "" });
    }
    let prose = |text: String| text_of(&pen.prose("", &Style::new(), &text, usize::MAX));
    parts.push(report.not_checked.iter().map(|gap| prose(format!("Note: {}.", gap.message))).collect());
    let mut told = BTreeSet::new();
    let assumed = report.pools.iter().filter(|pool| told.insert(&pool.assumed.text));
    let assumed: String = assumed.map(|pool| prose(format!("Assumed: {}", pool.assumed.text))).collect();
    parts.push(
        assumed
            + &prose("New pods start as fast as the old ones, and no webhook refuses a request.".to_owned()),
    );
    parts.retain(|part| !part.is_empty());
    parts.join("\n")
}

fn pools(report: &UpgradeForecast, layout: &Layout) -> String {
    let mut table = Table::new(&["  POOL", "PROVIDER", "NODES", "TAKES", "RESULT"], layout.width);
    for pool in &report.pools {
        let sign = if pool.result == PoolResult::Succeeds { "✓ " } else { mark(ProblemSeverity::Error).0 };
        table.row(vec![
            layout.paint(&Style::new(), sign) + &pool.name,
            pool.provider.name().to_owned(),
            pool.nodes.len().to_string(),
            takes(pool),
            pool.summary.clone(),
        ]);
    }
    table.render()
}

/// Returns the time of an upgrade that ends. Seconds would promise too much for a long one.
fn takes(pool: &PoolForecast) -> String {
    match pool.result {
        PoolResult::Fails | PoolResult::LeavesNodes => "-".to_owned(),
        _ if pool.seconds >= 600 => span((pool.seconds + 30) / 60 * 60),
        _ => span(pool.seconds),
    }
}

/// Returns the problems of all pools, the errors first. Pools may share a problem.
fn problems(report: &UpgradeForecast) -> Vec<Problem> {
    let mut told = BTreeSet::new();
    let all = report.pools.iter().flat_map(|pool| &pool.problems);
    let mut problems: Vec<Problem> = all.filter(|problem| told.insert(problem.identity())).cloned().collect();
    problems.sort_by_key(|problem| problem.severity);
    problems
}

fn list_all_objects(problem: &mut Problem) {
    let remedies = std::mem::take(&mut problem.message.remedies);
    problem.message = remedies.into_iter().fold(problem.objects.join(", ").into(), Message::with);
}
