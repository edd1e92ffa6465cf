//! `kubectl drainplan forecast`: when a plan will be done, and what would make it faster. Without a plan, whether the next upgrade
//! by the provider of the nodes will succeed.

mod server_check;
pub mod text;
pub mod upgrade;

use std::path::PathBuf;

use anyhow::{anyhow, bail, ensure};
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::{self, Accept, Cluster, Manifest, Notes, only_plan};
use drainplan_planner::planner::{Calendar, Settings};
use drainplan_simulate::forecast::upgrade::{Changes as UpgradeChanges, UpgradeQuestion};
use drainplan_simulate::forecast::{
    Assumptions, Forecast, Progress, Question, Verdict, forecast_on, lay_over, new_plan, page,
};
use jiff::Timestamp;
use kube::ResourceExt as _;
use text::{advice, first_answer};

use crate::cli::args::{self, Format, Global};
use crate::cli::read::plans::Known;
use crate::cli::read::source::{self, DUMP, Source};
use crate::cli::read::{manifests, object_fields};
use crate::cli::show::headline;
use crate::cli::show::problems::Pen;
use crate::cli::steps::new_plan::manifest;
use crate::cli::steps::threads::Threads;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome, say, warn};
use crate::cli::terminal::screen::Spinner;

/// The name of a plan from flags.
const NAMELESS: &str = "new-plan";

/// The kinds that could change a verdict, and that `--with` does not apply.
const NOT_APPLIED: [&str; 5] = [
    "DaemonSet",
    "MutatingWebhookConfiguration",
    "NodePool",
    "ResourceQuota",
    "ValidatingWebhookConfiguration",
];

/// What the command line asks about.
enum Subject {
    /// The name of a plan in the cluster.
    Existing(String),
    /// A plan from a file or from flags, with all objects of that file.
    New(Box<DrainPlan>, Vec<Manifest>),
    /// The upgrade by a provider, with what the flags change in it.
    Upgrade(UpgradeChanges),
}

/// A file of `--with`.
struct Changes {
    file: String,
    objects: Vec<Manifest>,
}

pub async fn run(global: &Global, arguments: &args::Forecast) -> anyhow::Result<Outcome> {
    let mut subject = Subject::of(global, arguments)?;
    let files = upgrade::Files::read(arguments)?;
    let source = Source::open(global).await?;
    let now = source.now();
    let changes = read_changes(global, &source, &arguments.with)?;
    validate(&source, &subject, &changes).await?;

    let mut cluster = source::for_forecast(&source).await?;
    // The controller would not complete the names in a file.
    if let Subject::New(plan, _) = &mut subject
        && arguments.file.is_none()
    {
        for name in &mut plan.spec.nodes.names {
            *name = source::whole_name(&cluster, name)?.to_owned();
        }
    }
    for Changes { file, objects } in &changes {
        lay_file_over(&mut cluster, file, objects, now)?;
    }
    if cluster.node_count() == 0 {
        match source {
            Source::Live(_) => bail!("the cluster has no nodes, or you may not list them"),
            Source::Files { .. } => {
                bail!("the files have no nodes; {DUMP}")
            }
        }
    }
    let assumptions = Assumptions {
        termination: arguments.termination.as_ref().map(|text| text.0),
        startup: arguments.startup.as_ref().map(|text| text.0),
        maintenance: arguments.maintenance.as_ref().map(|text| text.0),
        ..Assumptions::default()
    };
    let (plan, plans) = match subject {
        Subject::Existing(name) => {
            let Known { plans, gaps } = source::plans_for_forecast(&source).await?;
            let is_unknown = !gaps.is_empty() && plans.iter().all(|it| it.name_any() != name);
            cluster.unread.objects.extend(gaps);
            ensure!(!is_unknown, "cannot read plan {name}; if you have its file, write -f FILE");
            (name, plans)
        }
        Subject::New(plan, _) => {
            let Known { mut plans, gaps } = source::plans_for_forecast(&source).await?;
            cluster.unread.objects.extend(gaps);
            (add(*plan, &mut plans, now), plans)
        }
        Subject::Upgrade(changes) => {
            let question = UpgradeQuestion {
                cluster,
                now,
                provider: arguments.provider(),
                settings: files.settings,
                changes,
                assumptions,
            };
            let report = upgrade::simulate(global, arguments, question)?;
            let mut report = report.ok_or_else(|| needs_plan(global))?;
            report.inputs.cluster = source.describe(global);
            return upgrade::outcome(global, report, &files.accepted, arguments.all);
        }
    };
    if plans.iter().any(|other| other.name_any() == plan && other.metadata.deletion_timestamp.is_some()) {
        bail!("plan {plan} is being deleted; `kubectl drainplan status {plan}` says what it waits for");
    }
    if global.namespace.is_some() && arguments.with.is_empty() {
        warn("the forecast of a DrainPlan is about all namespaces, whatever -n says");
    }
    if let Some(hint) = upgrade::hint(arguments, &cluster) {
        warn(&hint);
    }
    let settings = settings(&source, arguments).await;
    let question = Question { cluster, plans, plan, now, settings, assumptions };

    let layout = Layout::new(global).at(now);
    let layout = if arguments.all { layout } else { layout.on_one_screen() };
    let pen = &Pen { layout: &layout, wording: headline::with_windows(layout.wording(), &question.plans) };
    let report = simulate(&question, global.output, pen)?;
    if global.output == Format::Html {
        return Ok(Outcome::page(page(&report), exit(&report)));
    }
    Outcome::of(global.output, &report, exit(&report), || advice(&report, pen))
}

/// Returns the error for a command line without a plan, if no provider replaces the nodes.
fn needs_plan(global: &Global) -> anyhow::Error {
    if global.from.len() > 1 {
        return anyhow!(
            "name a plan, or its file with -f FILE. Write the name before --from, or it counts as a file"
        );
    }
    anyhow!(
        "no node belongs to EKS, GKE, AKS or Karpenter: name a plan, or its file with -f FILE, or select nodes with -l SELECTOR"
    )
}

impl Subject {
    fn of(global: &Global, arguments: &args::Forecast) -> anyhow::Result<Self> {
        let is_new_plan = arguments.spec.has_nodes() && !arguments.names_upgrade();
        ensure!(
            global.output != Format::Markdown
                || !(is_new_plan || arguments.plan.is_some() || arguments.file.is_some()),
            "only the forecast of an upgrade has Markdown: use -o html for a plan"
        );
        if let Some(name) = &arguments.plan {
            return Ok(Self::Existing(name.clone()));
        }
        if let Some(path) = &arguments.file {
            let (file, text) = source::read(path)?;
            return Self::parse(&file, &text);
        }
        if is_new_plan {
            ensure!(
                arguments.ignore.is_none(),
                "--ignore is for the upgrade by a provider: add --provider or --pools"
            );
            ensure!(
                !arguments.unblock,
                "--unblock is for the upgrade by a provider: add --provider, or --set pods.surge=WhenBlocked for a plan"
            );
            let plan = manifest(NAMELESS, &arguments.spec.to_spec(Some("Uncordon"))?)?;
            return Self::parse("the command line", &plan.to_string());
        }
        // `forecast --from dump.json kernel` takes the name of the plan for a file.
        let is_name =
            |path: &PathBuf| !path.exists() && path.extension().is_none() && path.as_os_str() != "-";
        if global.from.iter().skip(1).any(is_name) {
            return Err(needs_plan(global));
        }
        let changes = match arguments.to_upgrade_changes() {
            Err(_) if !arguments.names_upgrade() => return Err(needs_plan(global)),
            changes => changes?,
        };
        ensure!(
            changes.is_empty() || arguments.names_upgrade(),
            "to change the settings of a provider, name it, as in --provider eks. To forecast a new plan instead, select its nodes \
             with -l SELECTOR"
        );
        Ok(Self::Upgrade(changes))
    }

    fn parse(file: &str, text: &str) -> anyhow::Result<Self> {
        let plan = only_plan(file, text)?;
        Calendar::of(&plan.spec).map_err(|problem| anyhow!("{file}: {problem}"))?;
        Ok(Self::New(Box::new(plan), objects(file, text)?))
    }
}

/// Puts a new plan among those of the cluster, in place of one with its name. Returns the name.
fn add(plan: DrainPlan, plans: &mut Vec<DrainPlan>, now: Timestamp) -> String {
    let name = plan.name_any();
    plans.retain(|other| other.name_any() != name);
    plans.push(new_plan(plan, now));
    name
}

fn read_changes(global: &Global, source: &Source, paths: &[PathBuf]) -> anyhow::Result<Vec<Changes>> {
    let default_namespace = match source {
        Source::Live(live) => live.default_namespace(),
        Source::Files { .. } => "default",
    };
    let mut changes = Vec::new();
    for path in paths {
        let (file, text) = source::read(path)?;
        let mut objects = objects(&file, &text)?;
        object_fields::set_namespace(&mut objects, global.namespace.as_deref().unwrap_or(default_namespace));
        changes.push(Changes { file, objects });
    }
    Ok(changes)
}

/// Lets the API server check the new objects, if there is one.
async fn validate(source: &Source, subject: &Subject, changes: &[Changes]) -> anyhow::Result<()> {
    let Source::Live(live) = source else { return Ok(()) };
    for Changes { objects, .. } in changes {
        server_check::check(live, objects).await?;
    }
    if let Subject::New(_, objects) = subject {
        server_check::check(live, objects).await?;
    }
    Ok(())
}

/// Returns the settings of the controller, with the limit of the command line.
async fn settings(source: &Source, arguments: &args::Forecast) -> Settings {
    let known = source.settings().await;
    if known.is_none() && arguments.max_cordoned_nodes.is_none() {
        warn(
            "cannot read the Lease of the controller, so no limit is assumed; write --max-cordoned-nodes if it has one",
        );
    }
    let mut settings = known.unwrap_or_default();
    if let Some(limit) = &arguments.max_cordoned_nodes {
        settings.max_cordoned_nodes.clone_from(limit);
    }
    settings
}

fn exit(report: &Forecast) -> Exit {
    if report.result == Verdict::Succeeds { Exit::Success } else { Exit::Blocked }
}

/// Computes the forecast on all cores. If the output is a table, its first part is printed as soon as it is known.
fn simulate(question: &Question, format: Format, pen: &Pen<'_>) -> anyhow::Result<Forecast> {
    let spinner = Spinner::start("simulating the plan");
    let show = |progress: Progress| spinner.say(&progress.to_string());
    let threads = Threads::for_pods(question.cluster.pod_count_of_all(), show);
    let print = |first: &Forecast| {
        if format == Format::Table {
            say(format, &first_answer(first, pen));
        }
    };
    Ok(forecast_on(question, &threads, print)?)
}

/// Returns the objects in the text of a file.
pub fn objects(file: &str, text: &str) -> anyhow::Result<Vec<Manifest>> {
    let mut notes = Notes { refuses: true, ..Notes::default() };
    let objects = cluster::manifests(file, text, Accept::Valid, &mut notes);
    ensure!(notes.skipped.is_empty(), "{}", source::skipped(&notes).join("; "));
    Ok(objects)
}

/// Gives a manifest without `replicas` those of its workload, which an apply leaves alone.
fn with_replicas(cluster: &Cluster, manifest: &Manifest) -> Manifest {
    let mut manifest = manifest.clone();
    let (namespace, kind, name) = manifests::name(&manifest.object);
    let known = cluster
        .workloads()
        .find(|it| *it.name == name && *it.namespace == namespace && it.kind.name() == kind);
    if let Some(known) = known
        && manifest.object.pointer("/spec/replicas").is_none_or(serde_json::Value::is_null)
    {
        json_patch::merge(&mut manifest.object, &serde_json::json!({"spec": {"replicas": known.replicas}}));
    }
    manifest
}

/// Changes the cluster as a file of `--with` says.
fn lay_file_over(
    cluster: &mut Cluster,
    file: &str,
    objects: &[Manifest],
    now: Timestamp,
) -> anyhow::Result<()> {
    let mut notes = Notes::default();
    let completed: Vec<Manifest> = objects.iter().map(|manifest| with_replicas(cluster, manifest)).collect();
    let manifests = manifests::cluster(&Vec::from_iter(&completed), &mut notes);
    for warning in source::skipped(&notes) {
        warn(&warning);
    }
    if lay_over(cluster, &manifests, now).is_empty() {
        bail!(
            "{file} changes nothing: --with takes PodDisruptionBudgets, nodes, Deployments and StatefulSets"
        );
    }
    let is_in_file = |workload| objects.iter().any(|other| manifests::name(&other.object) == workload);
    for Manifest { object, .. } in objects {
        let (_, kind, name) = manifests::name(object);
        // An autoscaler counts by the replicas of its workload in the same file.
        if NOT_APPLIED.contains(&kind.as_str())
            || manifests::scaled(object).is_some_and(|(workload, _)| !is_in_file(workload))
        {
            cluster.unread.objects.push(format!("--with cannot apply {kind} {name} of {file}"));
        }
    }
    for budget in manifests.budgets().filter(|budget| cluster.pods_selected_by(budget).next().is_none()) {
        warn(&format!(
            "{file}: PDB {}/{} selects no pod; check its namespace and selector",
            budget.namespace, budget.name
        ));
    }
    Ok(())
}
