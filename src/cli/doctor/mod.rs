//! `kubectl drainplan doctor`: which budgets will block the next drain, and how to correct them.

mod backup;
mod environments;
mod inputs;
pub(super) mod manifests;
pub(super) mod offline;
pub(super) mod pauses;
mod present;
pub(super) mod repairs;
mod report;
mod variables;
mod versions;

use std::collections::BTreeMap;
use std::io::Write as _;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use jiff::Timestamp;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::{ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::args::{Doctor, Global, Scope};
use super::failure::{self, sentence};
use super::live::Live;
use super::output::{self, Outcome, warn};
use crate::api::names::COMMAND_FIELD_MANAGER;
use crate::api::{Finding, visible};
use crate::budget::{self, Numbers};
use crate::cluster::{BudgetKey, Cluster, ObjectKind, Pdb};
use crate::controller::transport::connection::url_path::segment;
use manifests::{Budgets, key};
use present::Present;
use repairs::Diagnosis;
use report::DoctorReport;

/// How long the disruption controller may take to compute a changed budget, and how often it is asked.
const COMPUTED_WITHIN: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// An annotation that a budget has for a moment.
const COMPUTE_AGAIN: &str = "drainplan.dev/compute-again";

pub(super) async fn run(global: &Global, arguments: &Doctor) -> anyhow::Result<Outcome> {
    if !global.from.is_empty() {
        return offline::run(global, arguments);
    }
    let live = Live::connect(global).await?;
    if arguments.fix || arguments.restore.is_some() {
        say(&live.context_line());
    }
    if let Some(file) = &arguments.restore {
        return backup::restore(&live, file).await;
    }
    let scope = match &global.namespace {
        Some(namespace) => Scope::One(namespace.clone()),
        None => Scope::All,
    };
    let cluster = live.read(&scope).await?;
    let (found, budgets) = examine(&live, &scope, &cluster).await?;
    if let Scope::One(name) = &scope
        && budgets.is_empty()
        && cluster.pods().next().is_none()
        && cluster.namespace(name).is_none()
    {
        ensure!(
            !cluster.is_listed(ObjectKind::Namespace),
            "there is no namespace {name}; kubectl get namespaces lists them"
        );
        ensure!(!arguments.strict, "namespace {name} has no pod and no PDB, and may not exist");
    }
    let remarks = pauses::of_live(&live, &scope, &cluster).await?;
    let changes: BTreeMap<&BudgetKey, &Value> =
        found.iter().filter_map(|of| Some((&of.budget, of.patch.as_ref()?))).collect();
    if !arguments.fix || changes.is_empty() {
        return report_of(global, &cluster, &found, &budgets, remarks)
            .outcome(global.output, arguments.strict);
    }
    drop(cluster);
    if !confirm(&changes, &found, &budgets, arguments.yes)? {
        return Ok(Outcome::success("nothing was changed\n".to_owned()));
    }
    // Nothing is changed unless the API server accepts all of it.
    for (key, patch) in &changes {
        apply(&live, key, patch, true).await?;
    }
    let file = backup::write(&changes, &budgets)?;
    say(&format!(
        "the present PDBs are in {file}: kubectl drainplan doctor --restore {file}{} takes the changes back\n",
        global.connection.cluster_flags()
    ));
    for (key, patch) in &changes {
        apply(&live, key, patch, false).await?;
    }
    let overlaps = |of: &&Diagnosis| of.problem.finding == Finding::Overlaps && of.is_correctable;
    let neglected =
        found.iter().filter(overlaps).map(|of| &of.budget).filter(|key| !changes.contains_key(key));
    let neglected: Vec<&BudgetKey> = neglected.collect();
    for key in &neglected {
        compute_again(&live, key).await?;
    }
    for key in changes.keys() {
        await_computed(&live, key, "").await?;
    }
    let cluster = read_when_computed(&live, &scope, &neglected).await?;
    let (left, budgets) = examine(&live, &scope, &cluster).await?;
    let is_left = |of: &Diagnosis| {
        left.iter().any(|left| left.budget == of.budget && left.problem.finding == of.problem.finding)
    };
    let fixed: Vec<Diagnosis> = found.into_iter().filter(|of| !is_left(of)).collect();
    report_of(global, &cluster, &left, &budgets, remarks)
        .with_fixed(&fixed)
        .outcome(global.output, arguments.strict)
}

/// Returns the report about a cluster whose budgets have these mistakes.
fn report_of(
    global: &Global,
    cluster: &Cluster,
    found: &[Diagnosis],
    budgets: &Budgets,
    remarks: Vec<pauses::Unpaused>,
) -> DoctorReport {
    let known = budgets.keys().filter_map(|key| cluster.budget(key));
    let mut report = DoctorReport::default();
    report.cluster_flags = global.connection.cluster_flags();
    report.budgets = budgets.len();
    report.add(found, Present::of(cluster, known, found, Timestamp::now()), remarks, &BTreeMap::new());
    report
}

/// Reads the budgets as they are written, and finds the problems that block drains.
async fn examine(live: &Live, scope: &Scope, cluster: &Cluster) -> anyhow::Result<(Vec<Diagnosis>, Budgets)> {
    let api: Api<PodDisruptionBudget> = match scope {
        Scope::All => Api::all(live.once()),
        Scope::One(namespace) => Api::namespaced(live.once(), &segment(namespace)?),
    };
    let listed = api.list(&ListParams::default()).await;
    let listed = listed.map_err(|error| failure::listing("poddisruptionbudgets", live.server(), error))?;
    let budgets = listed.items.iter().map(|budget| {
        let object = serde_json::to_value(budget)?;
        Ok((key(&object), object))
    });
    let budgets = budgets.collect::<Result<Budgets, serde_json::Error>>()?;
    Ok((repairs::diagnose(cluster, &budgets, Timestamp::now()), budgets))
}

/// Shows the changes and asks whether to make them.
fn confirm(
    changes: &BTreeMap<&BudgetKey, &Value>,
    found: &[Diagnosis],
    budgets: &Budgets,
    is_agreed: bool,
) -> anyhow::Result<bool> {
    for (key, patch) in changes {
        let of_budget: Vec<&Diagnosis> = found.iter().filter(|of| of.budget == **key).collect();
        say(&report::difference(key, patch, budgets.get(*key), &of_budget));
    }
    if is_agreed {
        return Ok(true);
    }
    output::confirm(&format!("change {}?", report::count(changes.len(), "PDB")))
}

/// Tells the user something before the report, which alone is on the standard output.
fn say(text: &str) {
    let mut out = std::io::stderr().lock();
    // An error on a closed output cannot be reported anywhere.
    let _ = out.write_all(visible(text).as_bytes()).and_then(|()| out.flush());
}

async fn apply(live: &Live, key: &BudgetKey, patch: &Value, dry_run: bool) -> anyhow::Result<()> {
    let api: Api<PodDisruptionBudget> = Api::namespaced(live.once(), &key.namespace);
    let params =
        PatchParams { field_manager: Some(COMMAND_FIELD_MANAGER.into()), dry_run, ..PatchParams::default() };
    let patched = api.patch(&segment(&key.name)?, &params, &Patch::Merge(patch)).await;
    let stage = if dry_run {
        "nothing was changed: the API server does not accept the change of"
    } else {
        "cannot change"
    };
    patched.with_context(|| format!("{stage} PDB {}/{}", key.namespace, key.name)).map(drop)
}

/// Has the disruption controller compute a budget that it may have neglected for another one of the same pods
/// (`disruption.go: getPdbForPod`, before Kubernetes 1.38). Any change of the budget does that. This one leaves nothing behind.
async fn compute_again(live: &Live, key: &BudgetKey) -> anyhow::Result<()> {
    for value in [json!("true"), Value::Null] {
        apply(live, key, &json!({"metadata": {"annotations": {COMPUTE_AGAIN: value}}}), false).await?;
    }
    Ok(())
}

/// Reads the cluster when these budgets report the right numbers. Their spec is as before, so no generation shows that.
async fn read_when_computed(live: &Live, scope: &Scope, keys: &[&BudgetKey]) -> anyhow::Result<Cluster> {
    let cluster = live.read(scope).await?;
    let is_outdated = |budget: &&Arc<Pdb>| {
        let computed = budget::recompute(&cluster, budget, Timestamp::now());
        computed.sync_error.is_none()
            && computed.unread_scales.is_empty()
            && computed.numbers != Numbers::reported(budget)
    };
    let outdated: Vec<_> = keys.iter().filter_map(|key| cluster.budget(key)).filter(is_outdated).collect();
    if outdated.is_empty() {
        return Ok(cluster);
    }
    for budget in outdated {
        await_computed(live, &budget.key(), &budget.resource_version).await?;
    }
    live.read(scope).await
}

/// Waits until the disruption controller has computed the present spec of a budget, in another version than `outdated`.
async fn await_computed(live: &Live, key: &BudgetKey, outdated: &str) -> anyhow::Result<()> {
    let api: Api<PodDisruptionBudget> = Api::namespaced(live.once(), &key.namespace);
    let deadline = Instant::now() + COMPUTED_WITHIN;
    loop {
        let budget = match api.get(&segment(&key.name)?).await {
            Ok(budget) => budget,
            Err(error) => {
                bail!("cannot read PDB {}/{}: {}", key.namespace, key.name, sentence(&error.into()))
            }
        };
        let observed = budget.status.as_ref().and_then(|status| status.observed_generation);
        if observed >= budget.metadata.generation
            && budget.metadata.resource_version.as_deref() != Some(outdated)
        {
            return Ok(());
        }
        if Instant::now() > deadline {
            warn(&format!(
                "the disruption controller has not computed PDB {}/{} within {} s: is kube-controller-manager running?",
                key.namespace,
                budget.name_any(),
                COMPUTED_WITHIN.as_secs()
            ));
            return Ok(());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
