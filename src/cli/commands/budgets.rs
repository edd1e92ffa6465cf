//! `kubectl drainplan budgets`.

use drainplan_explain::budget::Numbers;
use drainplan_explain::explain::{BudgetProblem, Clock, Explainer};
use drainplan_model::api::Finding;
use drainplan_model::cluster::{Cluster, Pdb, Text};
use jiff::Timestamp;
use serde::Serialize;

use crate::cli::args::{Global, Scope};
use crate::cli::read::source::Source;
use crate::cli::terminal::output::{Exit, Outcome};
use crate::cli::terminal::table::{self, Table};

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
pub struct BudgetsReport {
    budgets: Vec<Budget>,
}

#[derive(Debug, Serialize)]
struct Budget {
    namespace: Text,
    name: Text,
    reported: PdbNumbers,
    computed: Computed,
    agrees: bool,
    findings: Vec<&'static str>,
    details: Vec<Detail>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
struct PdbNumbers {
    expected_pods: i32,
    current_healthy: i32,
    desired_healthy: i32,
    disruptions_allowed: i32,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Computed {
    #[serde(flatten)]
    numbers: PdbNumbers,
    sync_error: Option<String>,
    /// Owners whose scale could not be read. The numbers are then the reported ones.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unread_scales: Vec<String>,
}

#[derive(Debug, Serialize)]
struct Detail {
    finding: &'static str,
    message: String,
    remedy: String,
}

pub async fn run(global: &Global) -> anyhow::Result<Outcome> {
    let source = Source::open(global).await?;
    let scope = source.scope(global);
    let cluster = source.read(&scope).await?;
    let (report, blocked) = report(&cluster, &scope, source.now());
    // The text of the report can then use its memory.
    drop(cluster);
    let exit = if blocked { Exit::Blocked } else { Exit::Success };
    Outcome::of(global.output, &report, exit, || table(&report, &scope, table::width()))
}

/// Returns the report, and whether a finding blocks evictions.
pub fn report(cluster: &Cluster, scope: &Scope, now: Timestamp) -> (BudgetsReport, bool) {
    let clock = Clock::new(now);
    let mut budgets: Vec<&Pdb> =
        cluster.budgets().map(AsRef::as_ref).filter(|budget| scope.contains(&budget.namespace)).collect();
    budgets.sort_by(|a, b| (&a.namespace, &a.name).cmp(&(&b.namespace, &b.name)));
    let mut report = Vec::with_capacity(budgets.len());
    let mut blocked = false;
    for budgets in budgets.chunk_by(|a, b| a.namespace == b.namespace) {
        // An explainer keeps what it has found out about the namespace.
        let explainer = Explainer::without_memory(cluster, &clock);
        for budget in budgets {
            let found = explainer.problems(budget);
            blocked |= found.iter().any(|found| found.finding.blocks_drains());
            report.push(describe(&explainer, budget, found));
        }
    }
    (BudgetsReport { budgets: report }, blocked)
}

fn describe(explainer: &Explainer<'_>, budget: &Pdb, found: Vec<BudgetProblem>) -> Budget {
    let state = explainer.budget_state(budget);
    let computed = &state.computed;
    let reported = PdbNumbers::from(Numbers::reported(budget));
    let numbers = PdbNumbers::from(computed.numbers);
    let failed = (budget.status.sync_failed.is_some(), computed.sync_error.is_some());
    Budget {
        namespace: budget.namespace.clone(),
        name: budget.name.clone(),
        reported,
        computed: Computed {
            numbers,
            sync_error: computed.sync_error.clone(),
            unread_scales: computed
                .unread_scales
                .iter()
                .map(|(namespace, owner)| format!("{} {namespace}/{}", owner.kind, owner.name))
                .collect(),
        },
        agrees: reported == numbers && failed.0 == failed.1,
        findings: found.iter().map(|found| found.finding.as_str()).collect(),
        details: found
            .into_iter()
            .map(|found| Detail {
                finding: found.finding.as_str(),
                message: found.message,
                remedy: found.remedy,
            })
            .collect(),
    }
}

impl From<Numbers> for PdbNumbers {
    fn from(numbers: Numbers) -> Self {
        let Numbers { expected_pods, current_healthy, desired_healthy, disruptions_allowed } = numbers;
        Self { expected_pods, current_healthy, desired_healthy, disruptions_allowed }
    }
}

pub fn table(report: &BudgetsReport, scope: &Scope, width: usize) -> String {
    if report.budgets.is_empty() {
        return match scope {
            Scope::All => "No PodDisruptionBudgets found.\n".to_owned(),
            Scope::One(namespace) => format!("No PodDisruptionBudgets found in namespace {namespace}.\n"),
        };
    }
    let mut table =
        Table::new(&["NAMESPACE", "NAME", "ALLOWED", "EXPECTED", "HEALTHY", "DESIRED", "FINDINGS"], width);
    let mut differs = None;
    for budget in &report.budgets {
        let reported = budget.reported;
        let computed = budget.computed.numbers;
        let pairs = [
            (reported.disruptions_allowed, computed.disruptions_allowed),
            (reported.expected_pods, computed.expected_pods),
            (reported.current_healthy, computed.current_healthy),
            (reported.desired_healthy, computed.desired_healthy),
        ];
        differs = differs.or_else(|| pairs.into_iter().find(|(reported, computed)| reported != computed));
        let [allowed, expected, healthy, desired] =
            pairs.map(|(reported, computed)| both(reported, computed));
        // A PDB allows an eviction for a while if an autoscaler is above its minimum, or a move has added a pod.
        let finding = |name: &&str| {
            let is_later = *name == Finding::NeverAllows.as_str() && computed.disruptions_allowed > 0;
            format!("{name}{}", if is_later { "(later)" } else { "" })
        };
        let findings: Vec<String> = budget.findings.iter().map(finding).collect();
        table.row(vec![
            budget.namespace.to_string(),
            budget.name.to_string(),
            allowed,
            expected,
            healthy,
            desired,
            if findings.is_empty() { "-".to_owned() } else { findings.join(",") },
        ]);
        for detail in &budget.details {
            table.sentence(&detail.message);
            table.remedy(&detail.remedy);
        }
    }
    if let Some((reported, computed)) = differs {
        table.blank();
        table.sentence(&format!(
            "{}: the PDB reports {reported}, but {computed} is expected from its pods and their owners.",
            both(reported, computed)
        ));
    }
    table.render()
}

/// Returns `2`, or `2→1` when 2 is reported and 1 is expected.
fn both(reported: i32, computed: i32) -> String {
    if reported == computed { reported.to_string() } else { format!("{reported}→{computed}") }
}
