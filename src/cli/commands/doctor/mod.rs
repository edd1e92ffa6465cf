//! `kubectl drainplan doctor`: which budgets will block the next drain, and how to correct them.

mod await_status;
mod backup;
mod destinations;
mod environments;
mod examination;
mod fix;
mod inputs;
mod of_dump;
pub mod offline;
mod operators;
pub mod pre_stop;
mod present_blockers;
mod providers;
pub mod repairs;
mod report;
mod variables;
mod versions;

use anyhow::ensure;
use drainplan_model::cluster::{Cluster, ObjectKind};
use examination::Examination;
use fix::Fix;
use jiff::Timestamp;

use crate::cli::args::{Doctor, Global, Scope};
use crate::cli::read::accepted::Accepted;
use crate::cli::read::live::Live;
use crate::cli::terminal::output::{Outcome, say_on_stderr};

pub async fn run(global: &Global, arguments: &Doctor) -> anyhow::Result<Outcome> {
    let accepted = &Accepted::read(arguments.ignore.as_deref())?;
    if !global.from.is_empty() {
        return offline::run(global, arguments, accepted);
    }
    let live = Live::connect(global).await?;
    if arguments.fix || arguments.restore.is_some() {
        say_on_stderr(&live.context_line());
    }
    match &arguments.restore {
        Some(file) => backup::restore(&live, file).await,
        None => examine_and_fix(global, arguments, accepted, &live).await,
    }
}

/// Reports the problems of a live cluster. With `--fix` it corrects the budgets, and reports which problems are left.
async fn examine_and_fix(
    global: &Global,
    arguments: &Doctor,
    accepted: &Accepted,
    live: &Live,
) -> anyhow::Result<Outcome> {
    let scope = match &global.namespace {
        Some(namespace) => Scope::One(namespace.clone()),
        None => Scope::All,
    };
    let names = &arguments.names;
    let cluster = live.read(&scope).await?;
    let before = Examination::of(live, &scope, names, &cluster).await?;
    if let Scope::One(namespace) = &scope
        && before.budgets.is_empty()
    {
        check_namespace(&cluster, namespace, arguments)?;
    }
    let remarks = pre_stop::of_live(live, &scope, &cluster).await?;

    let fix = Fix::of(&before, arguments, accepted);
    fix.show_spared(global);
    if !arguments.fix || fix.is_empty() {
        return before
            .report(global, names, &cluster, remarks, Timestamp::now())
            .outcome(global, arguments, accepted);
    }
    // The cluster is read again below, and two copies of a large one need much memory.
    drop(cluster);

    fix.show();
    if !arguments.yes && !fix.confirm()? {
        return Ok(Outcome::success("nothing was changed\n".to_owned()));
    }
    fix.apply(global, live).await?;

    let cluster = await_status::read_cluster(live, &scope, &fix).await?;
    let after = Examination::of(live, &scope, names, &cluster).await?;
    let fixed = before.fixed_in(&after);
    after
        .report(global, names, &cluster, remarks, Timestamp::now())
        .with_fixed(&fixed)
        .outcome(global, arguments, accepted)
}

/// Fails for a mistyped namespace, which has no budgets and would therefore look healthy.
fn check_namespace(cluster: &Cluster, name: &str, arguments: &Doctor) -> anyhow::Result<()> {
    if cluster.pods().next().is_some() || cluster.namespace(name).is_some() {
        return Ok(());
    }
    ensure!(
        !cluster.is_listed(ObjectKind::Namespace),
        "there is no namespace {name}; kubectl get namespaces lists them"
    );
    // Without the list of namespaces, an empty one looks like a missing one.
    ensure!(!arguments.strict, "namespace {name} has no pod and no PDB, and may not exist");
    Ok(())
}
