//! `doctor --fix`: shows the changes of budgets, and makes them.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Context as _;
use drainplan_model::api::names::COMMAND_FIELD_MANAGER;
use drainplan_model::api::{Finding, shell_word, visible_line};
use drainplan_model::cluster::BudgetKey;
use drainplan_simulate::forecast::upgrade::ObjectName;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::Api;
use kube::api::{Patch, PatchParams};
use serde_json::{Value, json};

use super::examination::Examination;
use super::repairs::Diagnosis;
use super::{backup, report};
use crate::cli::args::{Doctor, Global};
use crate::cli::read::accepted::Accepted;
use crate::cli::read::live::Live;
use crate::cli::terminal::output::{self, say_on_stderr};
use crate::controller::transport::connection::url_path::segment;

/// An annotation that a budget has for a moment.
const COMPUTE_AGAIN: &str = "drainplan.dev/compute-again";

/// The changes that correct the problems of an examination.
pub struct Fix<'a> {
    examination: &'a Examination,
    /// The merge patch of each budget that changes.
    pub patches: BTreeMap<&'a BudgetKey, &'a Value>,
    /// The budgets whose overlap the patch of another budget corrects. Their numbers may be outdated: before Kubernetes 1.38,
    /// the disruption controller computes only one budget of a changed pod (`disruption.go: getPdbForPod`).
    pub neglected: Vec<&'a BudgetKey>,
    /// The budgets that stay as they are, because nobody has agreed that an only pod goes down.
    spared: BTreeSet<&'a BudgetKey>,
}

impl<'a> Fix<'a> {
    pub fn of(examination: &'a Examination, arguments: &Doctor, accepted: &Accepted) -> Self {
        let is_unseen = arguments.yes && arguments.names.is_empty();
        let open = examination.diagnoses.iter().filter(|found| {
            let budget =
                ObjectName::new(ObjectName::BUDGET, Some(&found.budget.namespace), &found.budget.name);
            !accepted.accepts(&budget, found.problem.finding.as_str())
        });
        let risky = open.clone().filter(|found| is_unseen && found.frees_only_pod);
        let spared: BTreeSet<&BudgetKey> = risky.map(|found| &found.budget).collect();
        let diagnoses = open.filter(|found| !spared.contains(&found.budget));
        let mut patches: BTreeMap<&BudgetKey, &Value> = BTreeMap::new();
        for diagnosis in diagnoses.clone() {
            if let Some(patch) = &diagnosis.patch {
                patches.insert(&diagnosis.budget, patch);
            }
        }
        let mut neglected = Vec::new();
        for diagnosis in diagnoses {
            let overlap_ends = diagnosis.problem.finding == Finding::Overlaps && diagnosis.is_correctable;
            if overlap_ends && !patches.contains_key(&diagnosis.budget) {
                neglected.push(&diagnosis.budget);
            }
        }
        Self { examination, patches, neglected, spared }
    }

    pub fn is_empty(&self) -> bool {
        self.patches.is_empty()
    }

    /// Says which budgets stay as they are, and how to correct them all the same.
    pub fn show_spared(&self, global: &Global) {
        let changed = self.examination.diagnoses.iter().filter(|found| found.patch.is_some());
        let changed: BTreeSet<&BudgetKey> = changed.map(|found| &found.budget).collect();
        for key in self.spared.intersection(&changed) {
            let name = format!("{}/{}", key.namespace, key.name);
            let command = format!(
                "kubectl drainplan doctor --fix --yes -n {} {}{}",
                shell_word(&key.namespace),
                shell_word(&name),
                global.connection.cluster_flags()
            );
            say_on_stderr(&format!(
                "PDB {} stays as it is, because its correction lets the only pod of a workload go down.\n  \
                 Name the PDB to accept that:\n    {}\n",
                visible_line(&name),
                visible_line(&command)
            ));
        }
    }

    /// Shows each change, with the problems of its budget.
    pub fn show(&self) {
        let Examination { budgets, diagnoses } = self.examination;
        for (&key, &patch) in &self.patches {
            let of_budget: Vec<&Diagnosis> = diagnoses.iter().filter(|found| found.budget == *key).collect();
            say_on_stderr(&report::difference(key, patch, budgets.get(key), &of_budget));
        }
    }

    /// Asks whether to make the changes.
    pub fn confirm(&self) -> anyhow::Result<bool> {
        output::confirm(&format!("change {}?", report::count(self.patches.len(), "PDB")))
    }

    /// Writes a backup, and changes the budgets.
    pub async fn apply(&self, global: &Global, live: &Live) -> anyhow::Result<()> {
        // Nothing is changed unless the API server accepts every patch.
        for (key, patch) in &self.patches {
            patch_budget(live, key, patch, Mode::DryRun).await?;
        }
        let file = backup::write(&self.patches, &self.examination.budgets)?;
        say_on_stderr(&format!(
            "the present PDBs are in {file}: kubectl drainplan doctor --restore {file}{} takes the changes back\n",
            global.connection.cluster_flags()
        ));
        for (key, patch) in &self.patches {
            patch_budget(live, key, patch, Mode::Write).await?;
        }
        for key in &self.neglected {
            compute_again(live, key).await?;
        }
        Ok(())
    }
}

/// Has the disruption controller compute a budget. Any change does that, so this adds an annotation and removes it.
async fn compute_again(live: &Live, key: &BudgetKey) -> anyhow::Result<()> {
    for value in [json!("true"), Value::Null] {
        let patch = json!({"metadata": {"annotations": {COMPUTE_AGAIN: value}}});
        patch_budget(live, key, &patch, Mode::Write).await?;
    }
    Ok(())
}

/// What the API server does with a patch that it accepts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mode {
    DryRun,
    Write,
}

async fn patch_budget(live: &Live, key: &BudgetKey, patch: &Value, mode: Mode) -> anyhow::Result<()> {
    let api: Api<PodDisruptionBudget> = Api::namespaced(live.once(), &key.namespace);
    let params = PatchParams {
        field_manager: Some(COMMAND_FIELD_MANAGER.into()),
        dry_run: mode == Mode::DryRun,
        ..PatchParams::default()
    };
    let patched = api.patch(segment(&key.name)?, &params, &Patch::Merge(patch)).await;
    let failure = match mode {
        Mode::DryRun => "nothing was changed: the API server does not accept the change of",
        Mode::Write => "cannot change",
    };
    patched.with_context(|| format!("{failure} PDB {}/{}", key.namespace, key.name))?;
    Ok(())
}
