//! The report of `doctor`.

use std::collections::BTreeSet;

use serde::Serialize;
use serde_json::Value;

use super::pauses::Unpaused;
use super::repairs::Diagnosis;
use crate::api::{kubectl_object, shell_word, visible_line};
use crate::cli::args::Format;
use crate::cli::output::{Exit, Outcome};
use crate::cli::table::{self, Table};
use crate::cluster::BudgetKey;

/// How many remarks the table names.
const MAX_REMARKS: usize = 10;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
pub struct DoctorReport {
    findings: Vec<Found>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    remarks: Vec<Unpaused>,
}

#[derive(Debug, Serialize)]
struct Found {
    namespace: String,
    name: String,
    finding: &'static str,
    message: String,
    /// The merge patch that corrects the budget.
    patch: Option<Value>,
    fixed: bool,
    /// What to know before the budget is changed.
    notes: Vec<String>,
    #[serde(skip)]
    remedy: String,
    /// Whether the patches of all budgets together correct this problem.
    #[serde(skip)]
    is_correctable: bool,
}

impl DoctorReport {
    pub fn new(left: &[Diagnosis], fixed: &[Diagnosis], remarks: Vec<Unpaused>) -> Self {
        let found = |of: &Diagnosis, fixed| Found {
            namespace: of.budget.namespace.to_string(),
            name: of.budget.name.to_string(),
            finding: of.problem.finding.as_str(),
            message: of.problem.message.clone(),
            patch: of.patch.clone(),
            fixed,
            notes: of.notes.clone(),
            remedy: of.problem.remedy.clone(),
            is_correctable: of.is_correctable,
        };
        let left = left.iter().map(|of| found(of, false));
        Self { findings: left.chain(fixed.iter().map(|of| found(of, true))).collect(), remarks }
    }

    /// Returns the outcome for manifests: nobody can patch them.
    pub fn outcome_of_manifests(mut self, format: Format, budgets: usize) -> anyhow::Result<Outcome> {
        if format == Format::Table {
            for found in &mut self.findings {
                (found.patch, found.is_correctable) = (None, false);
            }
        }
        self.outcome(format, budgets)
    }

    /// Returns the outcome of the command. `budgets` is how many were examined.
    pub fn outcome(&self, format: Format, budgets: usize) -> anyhow::Result<Outcome> {
        let is_blocked = self.findings.iter().any(|found| !found.fixed);
        let exit = if is_blocked { Exit::Blocked } else { Exit::Success };
        Outcome::of(format, self, exit, || self.table(budgets, table::width()))
    }

    pub fn table(&self, budgets: usize, width: usize) -> String {
        let mut table = Table::new(&["NAMESPACE", "BUDGET", "FINDING"], width);
        let mut corrected = BTreeSet::new();
        let (fixed, left): (Vec<&Found>, Vec<&Found>) = self.findings.iter().partition(|found| found.fixed);
        for found in &left {
            table.row(vec![found.namespace.clone(), found.name.clone(), found.finding.to_owned()]);
            table.sentence(&found.message);
            match &found.patch {
                Some(_) if !corrected.insert((&found.namespace, &found.name)) => {
                    table.remedy("the same change corrects this too");
                }
                Some(patch) => {
                    table.command(format!(
                        "kubectl patch {} -n {} --type merge -p {}",
                        kubectl_object("pdb", &found.name),
                        shell_word(&found.namespace),
                        shell_word(&patch.to_string())
                    ));
                }
                None if found.is_correctable => {
                    table.remedy("the change of the other budget corrects this one too");
                }
                None => table.remedy(&found.remedy),
            }
            for note in &found.notes {
                table.sentence(&format!("Note: {note}."));
            }
        }
        let names = |found: &[&Found]| {
            let names: BTreeSet<String> =
                found.iter().map(|found| format!("{}/{}", found.namespace, found.name)).collect();
            names.into_iter().collect::<Vec<_>>()
        };
        let mut text = table.render();
        if !fixed.is_empty() {
            text.extend(["corrected: ", &visible_line(&names(&fixed).join(", ")), "\n"]);
        }
        let blocking = names(&left).len();
        let fixable: Vec<&Found> = left.iter().filter(|found| found.is_correctable).copied().collect();
        let summary = match (blocking, names(&fixable).len()) {
            (0, _) => format!("none of {} blocks a drain\n", count(budgets, "budget")),
            (blocking, 0) => format!("{} of {} will block a drain\n", blocking, count(budgets, "budget")),
            (blocking, fixable) => format!(
                "\n{blocking} of {} will block a drain; `kubectl drainplan doctor --fix` corrects {fixable} of them\n",
                count(budgets, "budget")
            ),
        };
        self.remarks(width) + &text + &summary
    }

    /// Names the workloads that may lose requests. They come first, so that the last line is about the budgets.
    fn remarks(&self, width: usize) -> String {
        if self.remarks.is_empty() {
            return String::new();
        }
        let mut table = Table::new(&["NAMESPACE", "NO PRESTOP PAUSE", "BEHIND SERVICE"], width);
        for Unpaused { namespace, kind, name, services, .. } in self.remarks.iter().take(MAX_REMARKS) {
            let services: Vec<String> = services.iter().cloned().collect();
            table.row(vec![namespace.clone(), format!("{kind} {name}"), table::names(&services)]);
        }
        if let Some(more) = self.remarks.len().checked_sub(MAX_REMARKS).filter(|more| *more > 0) {
            table.sentence(&format!("and {more} more (-o json lists all)"));
        }
        table.sentence("These pods block no drain, but requests may fail when they are evicted: they get SIGTERM while the Service still sends to them.");
        table.remedy(
            "unless the program waits itself, give a container lifecycle: {preStop: {sleep: {seconds: 5}}}",
        );
        table.render() + "\n"
    }
}

/// Shows why and how a patch changes a budget, and what to know before.
pub fn difference(key: &BudgetKey, patch: &Value, budget: Option<&Value>, found: &[&Diagnosis]) -> String {
    let mut lines = vec![format!("{}/{}", key.namespace, key.name)];
    lines.extend(found.iter().map(|of| format!("  {}", of.problem.message)));
    for (field, after) in patch.get("spec").and_then(Value::as_object).into_iter().flatten() {
        let before =
            budget.and_then(|budget| budget.get("spec")?.get(field)).filter(|value| !value.is_null());
        for (mark, value) in [("-", before), ("+", Some(after).filter(|value| !value.is_null()))] {
            if let Some(value) = value {
                lines.push(format!("  {mark} {field}: {value}"));
            }
        }
    }
    lines.extend(found.iter().flat_map(|of| &of.notes).map(|note| format!("  ! {note}")));
    lines.iter().map(|line| visible_line(line).into_owned() + "\n").collect()
}

pub fn count(number: usize, what: &str) -> String {
    if number == 1 { format!("1 {what}") } else { format!("{number} {what}s") }
}
