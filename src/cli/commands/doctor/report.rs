//! The report of `doctor`.

use std::collections::{BTreeMap, BTreeSet};

pub use drainplan_model::api::words::count;
use drainplan_model::api::{ClusterFlags, Message, Remedy, kubectl_object, shell_word, visible_line};
use drainplan_model::cluster::BudgetKey;
use drainplan_simulate::forecast::upgrade::ObjectName;
use serde::Serialize;
use serde_json::Value;

use super::pre_stop::Unpaused;
use super::present_blockers::{Present, Statement};
use super::repairs::{Diagnosis, Note};
use crate::cli::args::{Doctor, Format, Global};
use crate::cli::read::accepted::Accepted;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};
use crate::cli::terminal::table::{self, Table};

/// How many unchecked budgets and unread sources the table names.
const MAX_UNCHECKED: usize = 10;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DoctorReport {
    /// Budgets that block by their configuration.
    findings: Vec<Found>,
    /// Budgets that block until something is repaired.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    blocked_now: BTreeSet<Statement>,
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub not_checked: BTreeSet<Statement>,
    /// The budgets whose findings the file of `--ignore` accepts.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    accepted: BTreeSet<ObjectName>,
    /// The pods that have left their ReplicaSet, and that no helper has handed back.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    overdue_moves: Vec<String>,
    /// The replicas that an earlier release has added. They block nothing.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    extra_replicas: Vec<Message>,
    /// How many pods wait for something else than a budget, by reason.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    other_waits: BTreeMap<&'static str, usize>,
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    remarks: BTreeSet<Unpaused>,
    /// How the files were read.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    /// The command that renders each chart, and each kustomization with a remote base. Only local resources are checked.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unrendered: Vec<String>,
    /// The URLs, charts and plugins of kustomizations, and the kustomizations that cannot be rendered without them.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub not_read: BTreeSet<String>,
    /// How many budgets there are, and how many files and objects cannot be read.
    #[serde(skip)]
    pub budgets: usize,
    #[serde(skip)]
    pub unreadable: usize,
    /// The sources that may have more budgets, in words.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub unchecked_sources: BTreeSet<String>,
    /// Whether a GitOps tool patches the objects, or deploys all budgets from elsewhere.
    #[serde(skip)]
    pub is_incomplete: bool,
    /// Whether the budgets are from manifests. No later run on the cluster judges those that are not checked.
    #[serde(skip)]
    pub is_of_manifests: bool,
    /// The flags that select the cluster, for commands to copy.
    #[serde(skip)]
    pub cluster_flags: String,
    /// The arguments that select the budgets.
    #[serde(skip)]
    pub selection: String,
    /// The sentence that leads to the forecast of an upgrade, and the arguments that name the files for it.
    #[serde(skip)]
    pub upgrade_hint: Option<(String, String)>,
    /// Whether the command line names the PDBs.
    #[serde(skip)]
    pub is_by_name: bool,
}

#[derive(Debug, Serialize)]
struct Found {
    kind: &'static str,
    namespace: String,
    name: String,
    finding: &'static str,
    message: String,
    /// The merge patch that corrects the budget.
    patch: Option<Value>,
    fixed: bool,
    /// What to know before the budget is changed.
    notes: Vec<Note>,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<String>,
    #[serde(skip)]
    remedy: String,
    /// Whether the patches of all budgets together correct this problem.
    #[serde(skip)]
    is_correctable: bool,
}

impl Found {
    fn new(of: &Diagnosis, file: Option<String>) -> Self {
        Self {
            kind: ObjectName::BUDGET,
            namespace: of.budget.namespace.to_string(),
            name: of.budget.name.to_string(),
            finding: of.problem.finding.as_str(),
            message: of.problem.message.clone(),
            patch: of.patch.clone(),
            fixed: false,
            notes: of.notes.clone(),
            remedy: of.problem.remedy.clone(),
            // Nobody can patch a manifest.
            is_correctable: of.is_correctable && file.is_none(),
            file,
        }
    }

    fn budget(&self) -> (&str, &str, Option<&str>) {
        (&self.namespace, &self.name, self.file.as_deref())
    }
}

impl DoctorReport {
    /// Adds what was found in one cluster. `files` has the file of each budget that is from one.
    pub fn add(
        &mut self,
        found: &[Diagnosis],
        present: Present,
        remarks: Vec<Unpaused>,
        files: &BTreeMap<BudgetKey, &str>,
    ) {
        let file = |key: &BudgetKey| files.get(key).map(|file| (*file).to_owned());
        // Environments may share a budget.
        let known: BTreeSet<_> = self.findings.iter().map(|of| (of.budget(), of.finding)).collect();
        let found = found.iter().map(|of| Found::new(of, file(&of.budget)));
        let new: Vec<Found> = found.filter(|of| !known.contains(&(of.budget(), of.finding))).collect();
        self.findings.extend(new);
        let with_file = |of: Statement| {
            let key = BudgetKey { namespace: of.namespace.as_str().into(), name: of.name.as_str().into() };
            Statement { file: file(&key), ..of }
        };
        self.blocked_now.extend(present.blocked_now.into_iter().map(with_file));
        self.not_checked.extend(present.not_checked.into_iter().map(with_file));
        for (reason, pods) in present.other_waits {
            *self.other_waits.entry(reason).or_default() += pods;
        }
        self.overdue_moves.extend(present.overdue_moves);
        self.extra_replicas.extend(present.extra_replicas);
        self.remarks.extend(remarks);
    }

    /// Adds the mistakes that were corrected.
    pub fn with_fixed(mut self, fixed: &[Diagnosis]) -> Self {
        self.findings.extend(fixed.iter().map(|of| Found { fixed: true, ..Found::new(of, None) }));
        self
    }

    /// Takes out the findings that are accepted, and names the entries that have accepted none.
    fn accept(&mut self, global: &Global, accepted: &Accepted) {
        let mut stays = |namespace: &str, name: &str, reason: &str| {
            let budget = ObjectName::new(ObjectName::BUDGET, Some(namespace), name);
            let is_accepted = accepted.accepts(&budget, reason);
            self.accepted.extend(is_accepted.then_some(budget));
            !is_accepted
        };
        self.findings.retain(|of| of.fixed || stays(&of.namespace, &of.name, of.finding));
        self.blocked_now.retain(|of| stays(&of.namespace, &of.name, of.reason));
        self.not_checked.retain(|of| stays(&of.namespace, &of.name, of.reason));
        let was_examined = |object: &ObjectName| {
            object.kind == ObjectName::BUDGET
                && !self.is_by_name
                && (global.namespace.is_none() || object.namespace == global.namespace)
        };
        self.notes.extend(accepted.unused(was_examined).iter().map(|note| format!("Note: {note}.")));
    }

    /// Returns the outcome of the command. A budget that is not checked counts as one that blocks if it is from manifests, or with `--strict`.
    pub fn outcome(
        mut self,
        global: &Global,
        arguments: &Doctor,
        accepted: &Accepted,
    ) -> anyhow::Result<Outcome> {
        self.accept(global, accepted);
        if let Some(file) = &arguments.ignore {
            self.selection.extend([" --ignore ", &visible_line(&shell_word(&file.to_string_lossy()))]);
        }
        if global.output == Format::Table {
            let wording = Layout::new(global).wording();
            let local = |it: Statement| Statement { message: wording.sentence(&it.message), ..it };
            self.blocked_now = self.blocked_now.into_iter().map(local).collect();
        }
        let is_blocked =
            self.has_findings() || !self.blocked_now.is_empty() || !self.overdue_moves.is_empty();
        let is_unjudged = self.is_of_manifests && self.not_checked.iter().any(|of| !of.has_known_operator);
        let is_blocked = is_blocked
            || is_unjudged
            || (arguments.strict && (self.is_incomplete || !self.not_checked.is_empty()));
        let exit = if is_blocked { Exit::Blocked } else { Exit::Success };
        let outcome = Outcome::of(global.output, &self, exit, || self.table(table::width()))?;
        Ok(if self.unreadable == 0 { outcome } else { outcome.failed() })
    }

    /// Whether a budget blocks by its configuration.
    pub fn has_findings(&self) -> bool {
        self.left().next().is_some()
    }

    fn left(&self) -> impl Iterator<Item = &Found> {
        self.findings.iter().filter(|found| !found.fixed)
    }

    pub fn table(&self, width: usize) -> String {
        let parts = [
            statements(&self.blocked_now, "BLOCKS NOW", usize::MAX, width, &self.cluster_flags),
            self.mistakes(width),
            statements(&self.not_checked, "NOT CHECKED", MAX_UNCHECKED, width, &self.cluster_flags),
            self.moves(width),
            self.extra_replicas(width),
            self.not_read(width),
            self.remarks(width) + &self.limits(width) + &self.summary(width),
        ];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n")
    }

    fn moves(&self, width: usize) -> String {
        if self.overdue_moves.is_empty() {
            return String::new();
        }
        let texts = self
            .overdue_moves
            .iter()
            .map(String::as_str)
            .chain(["This command hands such pods back as soon as it starts:"]);
        let texts: String = texts.map(|text| table::paragraph(&visible_line(text), width)).collect();
        format!("{texts}  kubectl drainplan unblock{}\n", self.cluster_flags)
    }

    fn extra_replicas(&self, width: usize) -> String {
        let flags = ClusterFlags { kubectl: self.cluster_flags.clone(), ..ClusterFlags::default() };
        let note = |message: &Message| {
            let text = format!("Note: {}. Take it back with this command:", message.whole_cause());
            let command = message.remedies.iter().find_map(|remedy| remedy.command.as_ref()?.line(&flags));
            table::paragraph(&text, width) + &command.map_or_default(|line| format!("  {line}\n"))
        };
        self.extra_replicas.iter().map(note).collect()
    }

    fn mistakes(&self, width: usize) -> String {
        let mut table = Table::new(&["NAMESPACE", "BUDGET", "FINDING"], width);
        let mut corrected = BTreeSet::new();
        for found in self.left() {
            table.row(vec![found.namespace.clone(), found.name.clone(), found.finding.to_owned()]);
            table.sentence(&in_file(found.file.as_deref(), &found.message));
            let patch = if found.is_correctable { found.patch.as_ref() } else { None };
            match patch {
                Some(_) if !corrected.insert(found.budget()) => {
                    table.remedy("the same change corrects this too");
                }
                Some(patch) => {
                    table.command(format!(
                        "kubectl patch {} -n {} --type merge -p {}{}",
                        kubectl_object("pdb", &found.name),
                        shell_word(&found.namespace),
                        shell_word(&patch.to_string()),
                        self.cluster_flags
                    ));
                }
                None if found.is_correctable => {
                    table.remedy("the change of the other PDB corrects this one too");
                }
                None => table.remedy(&found.remedy),
            }
            for note in found.notes.iter().filter(|note| found.is_correctable || **note != Note::OnlyPod) {
                table.sentence(&format!("Note: {note}."));
            }
        }
        table.render()
    }

    /// Lists the sources that were not read.
    fn not_read(&self, width: usize) -> String {
        // A line break would cut a URL.
        let line = |source: &String| {
            table::paragraph(
                &format!("Not read: {source}"),
                if source.contains(' ') { width } else { usize::MAX },
            )
        };
        let more = self.not_read.len().saturating_sub(MAX_UNCHECKED);
        let more = (more > 0).then(|| format!("and {more} more (-o json lists all)\n"));
        self.not_read.iter().take(MAX_UNCHECKED).map(line).chain(more).collect()
    }

    /// Says what else may keep a drain from ending.
    fn limits(&self, width: usize) -> String {
        let reasons: Vec<String> =
            self.other_waits.iter().map(|(reason, pods)| format!("{pods} {reason}")).collect();
        let others = (!reasons.is_empty()).then(|| {
            let reasons = reasons.join(", ");
            format!("Some pods wait for other things than PDBs: {reasons}. This command says what each one waits for:")
        });
        let passes =
            !self.has_findings() && self.blocked_now.is_empty() && self.budgets > self.not_checked.len();
        let unknown = (passes && self.upgrade_hint.is_none())
            .then(|| "Only PDBs were checked. The command forecast simulates a whole drain.".to_owned());
        let texts = self.notes.iter().chain(&unknown).chain(&others);
        let command =
            others.as_ref().map(|_| format!("  kubectl drainplan explain --all{}\n", self.cluster_flags));
        let upgrade = self.upgrade_hint.as_ref().map(|(hint, files)| {
            table::paragraph(hint, width)
                + &format!("  kubectl drainplan forecast{files}{}\n", self.cluster_flags)
        });
        texts.map(|text| table::paragraph(&visible_line(text), width)).chain(command).chain(upgrade).collect()
    }

    /// Returns the last lines: what was corrected, and how many budgets block.
    fn summary(&self, width: usize) -> String {
        let fixed = self.findings.iter().filter(|found| found.fixed);
        let fixed: BTreeSet<String> =
            fixed.map(|found| format!("{}/{}", found.namespace, found.name)).collect();
        let fixed = Some(Vec::from_iter(fixed).join(", ")).filter(|names| !names.is_empty());
        let fixed = fixed.map_or_default(|names| format!("corrected: {}\n", visible_line(&names)));
        let now = self.blocked_now.iter().map(|of| (&*of.namespace, &*of.name, of.file.as_deref()));
        let blocking = self.left().map(Found::budget).chain(now).collect::<BTreeSet<_>>().len();
        let fixable = self
            .left()
            .filter(|found| found.is_correctable)
            .map(Found::budget)
            .collect::<BTreeSet<_>>()
            .len();
        let unchecked = self.not_checked.len();
        let all = count(self.budgets, "PDB");
        let result = match (blocking, self.budgets.saturating_sub(unchecked)) {
            (1.., _) => Some(format!("{blocking} of {all} will block a drain")),
            (0, 0) if unchecked > 0 => None,
            (0, 0) if self.unreadable + self.unchecked_sources.len() > 0 => {
                Some("no PDB was checked".to_owned())
            }
            (0, 0) => Some("no PDB was found".to_owned()),
            (0, checked) if !self.accepted.is_empty() => Some(format!("{} checked", count(checked, "PDB"))),
            (0, _) if self.is_by_name => Some("no PDB that you have named blocks a drain".to_owned()),
            (0, checked) => Some(format!("{} checked, and none blocks a drain", count(checked, "PDB"))),
        };
        let sources: Vec<&str> = self.unchecked_sources.iter().map(String::as_str).collect();
        let parts = [
            result,
            (fixable > 0).then(|| {
                format!(
                    "`kubectl drainplan doctor --fix{}{}` corrects {fixable} of them",
                    self.selection, self.cluster_flags
                )
            }),
            (!self.accepted.is_empty())
                .then(|| format!("the findings of {} are accepted", count(self.accepted.len(), "PDB"))),
            (unchecked > 0).then(|| format!("{} not checked", count(unchecked, "PDB"))),
            (self.unreadable > 0)
                .then(|| format!("{} in the files (see above)", count(self.unreadable, "error"))),
            (!sources.is_empty())
                .then(|| format!("not checked: {}; run doctor on the cluster for these", sources.join(", "))),
        ];
        let line = parts.into_iter().flatten().collect::<Vec<_>>().join("; ");
        // A line break would cut the command.
        fixed + &table::fitted(&line, if fixable > 0 { usize::MAX } else { width })
    }

    /// Counts the workloads that may lose requests.
    fn remarks(&self, width: usize) -> String {
        if self.remarks.is_empty() {
            return String::new();
        }
        let workloads = count(self.remarks.len(), "workload");
        table::paragraph(
            &format!("{workloads} without a preStop pause may lose requests (-o yaml lists them)."),
            width,
        )
    }
}

fn in_file(file: Option<&str>, message: &str) -> String {
    file.map_or_else(|| message.to_owned(), |file| format!("{file}: {message}"))
}

/// Lists at most `most` statements about budgets.
fn statements(
    all: &BTreeSet<Statement>,
    title: &'static str,
    most: usize,
    width: usize,
    flags: &str,
) -> String {
    let mut table = Table::new(&["NAMESPACE", "BUDGET", title], width);
    for Statement { namespace, name, reason, message, remedy, command, file, .. } in all.iter().take(most) {
        table.row(vec![namespace.clone(), name.clone(), (*reason).to_owned()]);
        table.sentence(&in_file(file.as_deref(), message));
        table.step(
            &Remedy::other(remedy).by(command.clone()),
            &ClusterFlags { kubectl: flags.to_owned(), ..ClusterFlags::default() },
        );
    }
    if let Some(more) = all.len().checked_sub(most).filter(|more| *more > 0) {
        table.sentence(&format!("and {more} more (-o json lists all)"));
    }
    table.render()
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
