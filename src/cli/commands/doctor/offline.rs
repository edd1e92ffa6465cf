//! `doctor --from`: checks manifests and dumps. A budget whose pods are not in the files is never passed unseen.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use anyhow::ensure;
use drainplan_explain::budget;
use drainplan_explain::explain::BudgetProblem;
use drainplan_model::api::{Finding, Reason, shell_word, visible_line};
use drainplan_model::cluster::{
    BudgetKey, Cluster, Dump, Labels, Manifest, Notes, Operator, OwnerRef, Pdb, Text,
};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::environments::{self, Environment};
use super::inputs::Inputs;
use super::present_blockers::{Present, Statement};
use super::repairs::{self, Diagnosis, Note};
use super::report::DoctorReport;
use super::{of_dump, operators, pre_stop, providers};
use crate::cli::args::{Doctor, Global};
use crate::cli::read::accepted::Accepted;
use crate::cli::read::manifests::{self, Budgets, WorkloadName};
use crate::cli::read::object_fields;
use crate::cli::read::source;
use crate::cli::terminal::output::{Outcome, warn};
use crate::cli::terminal::screen::Spinner;
use crate::cli::terminal::table;

/// Why a budget is not checked if a number of pods is a variable without a default.
const VARIABLE_UNKNOWN: &str = "VariableUnknown";

/// Finds the budgets in files that would block a drain. What cannot be read makes the command fail.
pub fn run(global: &Global, arguments: &Doctor, accepted: &Accepted) -> anyhow::Result<Outcome> {
    let mut notes = Notes::default();
    let namespace = global.namespace.as_deref();
    let inputs = Inputs::read(&global.from, namespace.unwrap_or("default"), &mut notes)?;
    let spinner = Spinner::start("checking the PDBs");
    let report = of_dump::report(global, &inputs.manifests).transpose();
    let is_dump = report.is_some();
    let report = report.unwrap_or_else(|| check(&inputs, namespace, Timestamp::now(), &mut notes));
    drop(spinner);
    for problem in source::skipped(&notes) {
        warn(&problem);
    }
    let mut report = report?;
    report.notes.extend(inputs.assumptions());
    if let Some((_, files)) = &mut report.upgrade_hint {
        for path in &global.from {
            files.extend([" --from ", &visible_line(&shell_word(&path.to_string_lossy()))]);
        }
    }
    let Inputs { manifests, not_read, hidden_errors, .. } = inputs;
    if hidden_errors > 0 {
        report.unchecked_sources.insert("a part of the hidden folders".to_owned());
        report.is_incomplete = true;
    }
    // Without objects there is no report that could name them.
    if manifests.is_empty() {
        for source in &not_read {
            warn(&format!("not read: {source}"));
        }
    }
    report.not_read = not_read;
    if let Some(command) = notes.unrendered.first() {
        let folders = super::report::count(notes.unrendered.len(), "folder");
        let note = format!(
            "Not checked: the Helm charts, remote bases or plugins of {folders}. Render each one, as in: {command} | kubectl drainplan doctor --from -"
        );
        ensure!(!manifests.is_empty(), "{note}");
        report.notes.push(note);
        report.unchecked_sources.insert(format!("the charts, bases or plugins of {folders}"));
        report.unrendered = notes.unrendered;
        report.is_incomplete = true;
    }
    ensure!(!manifests.is_empty(), "there is no Kubernetes object to check in these files");
    report.unreadable = notes.skipped.len() + notes.more_skipped;
    if report.budgets == 0
        && !is_dump
        && let Some(namespace) = namespace
    {
        // A mistyped namespace has no budgets, and would look healthy.
        let is_in_it = |of: &Manifest| {
            let is_namespace = object_fields::kind(&of.object) == "Namespace";
            object_fields::text(
                &of.object,
                if is_namespace { "/metadata/name" } else { "/metadata/namespace" },
            ) == namespace
        };
        ensure!(manifests.iter().any(is_in_it), "no object of these files is in namespace {namespace}");
    }
    report.outcome(global, arguments, accepted)
}

/// Checks each environment by itself.
fn check(
    inputs: &Inputs,
    namespace: Option<&str>,
    now: Timestamp,
    notes: &mut Notes,
) -> anyhow::Result<DoctorReport> {
    let manifests = &inputs.manifests;
    let environments = environments::split(manifests, notes)?;
    let names: Vec<String> = environments.iter().map(|of| of.name.clone()).collect();
    // A forecast would take all files for one cluster.
    let is_one_cluster =
        names.len() == 1 && manifests.iter().filter(|of| Dump::is_record(&of.object)).count() <= 1;
    let mut report = DoctorReport::default();
    if names.len() > 1 {
        let names = table::names(&names).replace(',', ", ");
        report.notes.push(format!(
            "Several files define the same objects, so these environments are checked one by one: {names}."
        ));
    }
    // Whether each budget is checked in at least one environment, by its file.
    let mut checked: BTreeMap<(String, BudgetKey), bool> = BTreeMap::new();
    let mut by_status = BTreeSet::new();
    for Environment { name, manifests } in environments {
        let is_selected = |of: &str| namespace.is_none_or(|namespace| namespace == of);
        let mut files = manifests::budget_files(&manifests);
        files.retain(|key, _| is_selected(&key.namespace));
        let mut budgets = manifests::budgets(&manifests);
        budgets.retain(|key, _| files.contains_key(key));
        let mut services = pre_stop::services(&manifests);
        services.retain(|service| service.metadata.namespace.as_deref().is_some_and(is_selected));
        let cluster = manifests::cluster(&manifests, notes);
        let (mut found, mut present) = examine(&cluster, &budgets, &with_custom_resources(&manifests), now);
        let amounts = unknown_amounts(inputs, &manifests);
        if !amounts.is_empty() {
            for budget in budgets.keys().filter_map(|key| cluster.budget(key)) {
                if let Some(variable) = variable_of(&cluster, budget, &amounts) {
                    withdraw(budget, variable, &mut found, &mut present);
                }
            }
        }
        report.unchecked_sources.extend(operators::undecided(&manifests));
        for (diagnosis, file) in operators::blocking_budgets(&manifests, &budgets) {
            if is_selected(&diagnosis.budget.namespace) {
                files.insert(diagnosis.budget.clone(), file);
                found.push(diagnosis);
            }
        }
        if !name.is_empty() {
            for diagnosis in &mut found {
                diagnosis.notes.push(Note::InEnvironment(name.clone()));
            }
        }
        let unchecked: BTreeSet<_> =
            present.not_checked.iter().map(|of| (&*of.namespace, &*of.name)).collect();
        for (key, file) in &files {
            let is_checked = !unchecked.contains(&(&*key.namespace, &*key.name));
            *checked.entry(((*file).to_owned(), key.clone())).or_default() |= is_checked;
            let has_no_pods = |budget: &&Arc<Pdb>| budget::selected(&cluster, budget).next().is_none();
            by_status.extend(
                cluster.budget(key).filter(has_no_pods).filter(|of| has_status(of)).map(|_| key.clone()),
            );
        }
        report.add(&found, present, pre_stop::remarks(&cluster, &services), &files);
        if is_one_cluster && let Some(hint) = providers::hint(&cluster) {
            report.upgrade_hint = Some((hint, String::new()));
        }
    }
    if report.has_findings() && manifests.iter().any(|manifest| manifests::scaled(&manifest.object).is_some())
    {
        report.notes.push(
            "A workload with an autoscaler counts with the fewest replicas that the autoscaler allows."
                .to_owned(),
        );
    }
    report.budgets = checked.len();
    report.is_of_manifests = true;
    report.is_incomplete = !report.unchecked_sources.is_empty();
    note_deployers(&mut report, manifests);
    // The workload of a shared budget need not be in each environment.
    report.not_checked.retain(|of| {
        let key = BudgetKey { namespace: of.namespace.as_str().into(), name: of.name.as_str().into() };
        of.reason == VARIABLE_UNKNOWN
            || checked.get(&(of.file.clone().unwrap_or_default(), key)) != Some(&true)
    });
    if !by_status.is_empty() {
        let budgets = super::report::count(by_status.len(), "PDB");
        report.notes.push(format!(
            "The files have only the status of {budgets}. It does not show whether different selectors match the same pods."
        ));
    }
    Ok(report)
}

/// Returns the budgets and workloads whose number of pods is a variable without a default.
fn unknown_amounts<'i>(inputs: &'i Inputs, objects: &[&Manifest]) -> BTreeMap<WorkloadName, &'i str> {
    let mut amounts: BTreeMap<_, _> = objects
        .iter()
        .filter_map(|of| Some((manifests::name(&of.object), inputs.unknown_amount(of)?)))
        .collect();
    // An autoscaler decides for its workload, and then a Rollout for its Deployment.
    let scaled = objects.iter().filter_map(|of| Some((of, manifests::scaled(&of.object)?.0)));
    let rolled =
        objects.iter().filter_map(|of| Some((of, manifests::referred(&of.object, "/spec/workloadRef")?)));
    for (of, target) in scaled.chain(rolled) {
        match amounts.get(&manifests::name(&of.object)).copied() {
            Some(variable) => amounts.insert(target, variable),
            None => amounts.remove(&target),
        };
    }
    amounts
}

/// Returns the first of these variables that a budget or one of its workloads has.
fn variable_of<'v>(
    cluster: &Cluster,
    budget: &Pdb,
    amounts: &BTreeMap<WorkloadName, &'v str>,
) -> Option<&'v str> {
    let of = |kind: &str, name: &str| {
        amounts.get(&(budget.namespace.to_string(), kind.to_owned(), name.to_owned())).copied()
    };
    let mut workloads = budget::selected(cluster, budget).filter_map(|pod| cluster.workload_of(pod));
    of("PodDisruptionBudget", &budget.name)
        .or_else(|| workloads.find_map(|owner| of(&owner.kind, &owner.name)))
}

/// Lists a budget as not checked, unless it blocks with each value of the variable.
fn withdraw(budget: &Pdb, variable: &str, found: &mut Vec<Diagnosis>, present: &mut Present) {
    let key = budget.key();
    if !budget::requires_all(budget) {
        found.retain(|of| of.budget != key || of.problem.finding != Finding::NeverAllows);
    }
    let is_listed = |of: &Statement| *of.namespace == *key.namespace && *of.name == *key.name;
    if !found.iter().any(|of| of.budget == key) && !present.not_checked.iter().any(is_listed) {
        let message = format!("The answer depends on {variable}, which has no default.");
        let remedy = "write a default, as in ${name:=2}, or run doctor on the cluster";
        present.not_checked.push(Statement::new(budget, VARIABLE_UNKNOWN, message, remedy));
    }
}

/// Says that the objects by which Flux and Argo CD deploy other objects are not followed.
fn note_deployers(report: &mut DoctorReport, objects: &[Manifest]) {
    let is_deployer = |of: &&Manifest| {
        let group = object_fields::text(&of.object, "/apiVersion").split('/').next().unwrap_or_default();
        matches!(
            (group, object_fields::kind(&of.object)),
            ("kustomize.toolkit.fluxcd.io" | "helm.toolkit.fluxcd.io", _)
                | ("argoproj.io", "Application" | "ApplicationSet")
        )
    };
    let deployers: Vec<&Manifest> = objects.iter().filter(is_deployer).collect();
    let Some(first) = deployers.first() else { return };
    let (_, kind, name) = manifests::name(&first.object);
    let objects = super::report::count(deployers.len(), "object");
    report.notes.push(format!(
        "Not checked: the paths, patches and charts of {objects} of Flux or Argo CD, such as {kind} {name}. Name such a path with --from, or pipe the output of helm template into --from -."
    ));
    report.unchecked_sources.insert(format!("{objects} of Flux or Argo CD"));
    report.is_incomplete |=
        report.budgets == 0 || deployers.iter().any(|of| of.object.pointer("/spec/patches/0").is_some());
}

/// Whether the disruption controller has computed the present spec. `kubectl create --dry-run` writes a status of zeros.
fn has_status(budget: &Pdb) -> bool {
    budget.status.observed_generation > 0 && !budget.behind()
}

/// Returns the namespaces in which an operator may create pods that the files do not show.
fn with_custom_resources<'m>(manifests: &[&'m Manifest]) -> BTreeSet<&'m str> {
    let is_custom = |object: &&Value| {
        let group = object_fields::text(object, "/apiVersion").split_once('/').map_or("", |(group, _)| group);
        group.contains('.') && !group.ends_with(".k8s.io")
    };
    let objects = manifests.iter().map(|of| &of.object).filter(is_custom);
    objects.map(|object| object_fields::text(object, "/metadata/namespace")).collect()
}

fn examine(
    cluster: &Cluster,
    budgets: &Budgets,
    operated: &BTreeSet<&str>,
    now: Timestamp,
) -> (Vec<Diagnosis>, Present) {
    let mut found = repairs::diagnose(cluster, budgets, now);
    // No controller has seen the pods that are made from templates.
    found.retain(|diagnosis| diagnosis.problem.finding != Finding::Stale);
    let mistaken: foldhash::HashSet<BudgetKey> = found.iter().map(|of| of.budget.clone()).collect();
    let is_running = |budget: &&Arc<Pdb>| {
        has_status(budget) && budget::selected(cluster, budget).any(|pod| pod.node.is_some())
    };
    let (running, others): (Vec<_>, Vec<_>) =
        budgets.keys().filter_map(|key| cluster.budget(key)).partition(is_running);
    let mut present = Present::of(cluster, running.into_iter(), &found, now);
    let mut by_selector: foldhash::HashMap<_, Vec<&Pdb>> = foldhash::HashMap::default();
    for budget in cluster.budgets() {
        by_selector.entry((&budget.namespace, &budget.selector)).or_default().push(budget);
    }
    for budget in others.into_iter().filter(|budget| !mistaken.contains(&budget.key())) {
        let mut alike = by_selector.get(&(&budget.namespace, &budget.selector)).into_iter().flatten();
        let twin = alike.find(|other| other.name != budget.name).copied();
        match without_pods(cluster, budget, twin, operated, now) {
            Assessment::Passes => {}
            Assessment::Blocks(diagnosis) => found.push(diagnosis),
            Assessment::BlocksNow(statement) => present.blocked_now.push(statement),
            Assessment::Unknown(statement) => present.not_checked.push(statement),
        }
    }
    found.sort_by(|one, two| (one.problem.finding, &one.budget).cmp(&(two.problem.finding, &two.budget)));
    (found, present)
}

/// What the files show of a budget whose running pods they do not have.
enum Assessment {
    Passes,
    Blocks(Diagnosis),
    BlocksNow(Statement),
    Unknown(Statement),
}

/// What corrects a budget.
#[derive(Clone, Copy)]
enum Correction<'a> {
    OneAtATime,
    ByHand(&'a str),
}

fn blocks(budget: &Pdb, finding: Finding, why: &str, correction: Correction<'_>) -> Assessment {
    let message = format!("PDB {}/{} {why}.", budget.namespace, budget.name);
    let (remedy, patch) = match correction {
        Correction::OneAtATime => (
            "write maxUnavailable: 1, and no minAvailable",
            Some(json!({"spec": {"maxUnavailable": 1, "minAvailable": null}})),
        ),
        Correction::ByHand(remedy) => (remedy, None),
    };
    let problem = BudgetProblem { finding, message, remedy: remedy.to_owned() };
    Assessment::Blocks(Diagnosis {
        budget: budget.key(),
        problem,
        is_correctable: patch.is_some(),
        patch,
        frees_only_pod: false,
        notes: Vec::new(),
    })
}

fn unknown(budget: &Pdb, reason: &'static str, why: &str) -> Assessment {
    let remedy = "add the workloads of its pods to the files, or run doctor on the cluster";
    Assessment::Unknown(Statement::new(budget, reason, format!("{why}."), remedy))
}

/// `twin` is another budget with the same selector.
fn without_pods(
    cluster: &Cluster,
    budget: &Pdb,
    twin: Option<&Pdb>,
    operated: &BTreeSet<&str>,
    now: Timestamp,
) -> Assessment {
    let mut pods = budget::selected(cluster, budget).peekable();
    let has_templates = pods.peek().is_some();
    // A drain leaves the pods of DaemonSets where they are.
    if budget.selector.is_none() || (has_templates && pods.all(|pod| pod.stays())) {
        return Assessment::Passes;
    }
    let by_pods =
        budget::selected(cluster, budget).next().and_then(|pod| budget::operator(cluster, budget, pod));
    if let Some(operator) = budget.operator.as_deref().or(by_pods) {
        let why = format!(
            "The operator of {} {} manages it, and may move its pods itself",
            operator.kind, operator.name
        );
        return Assessment::Unknown(Statement::new(
            budget,
            Reason::AwaitingOperator.as_str(),
            why + ".",
            "check that this operator runs",
        ));
    }
    let selects_nothing = has_status(budget)
        && budget.status.sync_failed.is_none()
        && budget.status.expected_pods == 0
        && budget.status.current_healthy == 0;
    if !selects_nothing && let Some(twin) = twin {
        let why = format!(
            "has the same selector as PDB {}, so the API server evicts none of their pods",
            twin.name
        );
        return blocks(budget, Finding::Overlaps, &why, Correction::ByHand("delete one of the two PDBs"));
    }
    if has_status(budget) {
        return if selects_nothing { Assessment::Passes } else { by_status(budget) };
    }
    if has_templates {
        let unread = budget::recompute(cluster, budget, now).unread_scales;
        let why = |(_, owner): &(_, OwnerRef)| format!("{} {} is not in the files", owner.kind, owner.name);
        return unread
            .first()
            .map_or(Assessment::Passes, |owner| unknown(budget, "ScaleUnknown", &why(owner)));
    }
    if budget.min_available.is_none() && budget.max_unavailable.is_none() {
        return blocks(
            budget,
            Finding::NeverAllows,
            "has neither minAvailable nor maxUnavailable, so it allows no eviction",
            Correction::OneAtATime,
        );
    }
    if budget::requires_all(budget) {
        return blocks(
            budget,
            Finding::NeverAllows,
            "requires all its pods, so it blocks whatever it selects",
            Correction::OneAtATime,
        );
    }
    if !operated.contains(&*budget.namespace) && is_for_absent_part(cluster, budget) {
        return Assessment::Passes;
    }
    unknown(budget, "NoPods", "No workload in the files has a pod that it selects")
}

/// Whether a budget that lets pods go is for a part of a chart that is switched off, as `kafka-broker` is beside `kafka-controller`. Its name
/// ends with the component that it selects, and the rest of its selector matches the pods of another component.
fn is_for_absent_part(cluster: &Cluster, budget: &Pdb) -> bool {
    const COMPONENT: &str = "app.kubernetes.io/component";
    let wishes = budget.selector.iter().flat_map(|selector| &selector.requirements);
    let (components, others): (Vec<_>, Vec<_>) = wishes.cloned().partition(|wish| *wish.key == *COMPONENT);
    let is_in_name = |value: &Text| budget.name.ends_with(&format!("-{value}"));
    let is_named =
        components.iter().any(|wish| wish.operator == Operator::In && wish.values.iter().all(is_in_name));
    let is_of_chart = |labels: &Labels| {
        labels.get(COMPONENT).is_some()
            && others
                .iter()
                .all(|wish| wish.operator.holds(labels.get(&wish.key), |value| wish.values.contains(value)))
    };
    budget.max_unavailable.is_some()
        && is_named
        && !others.is_empty()
        && cluster.pods_in(&budget.namespace).any(|pod| is_of_chart(&pod.labels))
}

fn by_status(budget: &Pdb) -> Assessment {
    let status = &budget.status;
    let expected = status.expected_pods;
    let healthy = status.current_healthy;
    // Somebody may have edited the spec in the file.
    let desired = budget::desired_of(budget, expected).unwrap_or(status.desired_healthy);
    let details = format!(
        "kubectl drainplan doctor -n {} on the cluster says what to change",
        shell_word(&budget.namespace)
    );
    match &status.sync_failed {
        Some(why) if why.contains("daemonsets.apps") => unknown(
            budget,
            "NoPods",
            "It selects pods of a DaemonSet, which stay. The status does not show whether it has others",
        ),
        Some(why) => blocks(
            budget,
            Finding::SyncFailed,
            &format!("allows no eviction, because it cannot be computed: “{why}”"),
            Correction::ByHand(&details),
        ),
        None if expected > 0 && healthy > desired => Assessment::Passes,
        None if expected == 0 => blocks(
            budget,
            Finding::CountsNone,
            "expects none of its pods, so it allows no eviction",
            Correction::ByHand(&details),
        ),
        None if desired >= expected => {
            let why = format!(
                "can never allow an eviction: it requires {desired} of the {expected} pods in its status"
            );
            blocks(budget, Finding::NeverAllows, &why, Correction::OneAtATime)
        }
        None => {
            let message = format!(
                "By its status, PDB {}/{} allows no eviction now: {healthy} of {expected} pods are healthy, and it requires {desired}.",
                budget.namespace, budget.name
            );
            let remedy = format!(
                "repair its pods that are not Ready; kubectl drainplan doctor -n {} on the cluster names them",
                shell_word(&budget.namespace)
            );
            Assessment::BlocksNow(Statement::new(budget, Reason::BudgetUnhealthy.as_str(), message, remedy))
        }
    }
}
