//! Finds the problems of the budgets in a live cluster.

use std::collections::BTreeMap;

use anyhow::bail;
use drainplan_model::api::shell_word;
use drainplan_model::api::words::list;
use drainplan_model::cluster::{BudgetKey, Cluster};
use jiff::Timestamp;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::Api;
use kube::api::ListParams;

use super::pre_stop::Unpaused;
use super::present_blockers::Present;
use super::providers;
use super::repairs::{self, Diagnosis};
use super::report::DoctorReport;
use crate::cli::args::{Global, Scope};
use crate::cli::read::live::Live;
use crate::cli::read::manifests::{self, Budgets};
use crate::cli::read::request_errors;
use crate::controller::transport::connection::url_path::segment;

/// The budgets at one instant, and their problems that block drains.
pub struct Examination {
    pub budgets: Budgets,
    pub diagnoses: Vec<Diagnosis>,
}

impl Examination {
    /// Reads the budgets, or only those with these names, and finds their problems.
    pub async fn of(live: &Live, scope: &Scope, names: &[String], cluster: &Cluster) -> anyhow::Result<Self> {
        let mut budgets = read_budgets(live, scope).await?;
        if !names.is_empty() {
            let named: Vec<BudgetKey> =
                names.iter().map(|name| find(&budgets, name)).collect::<Result<_, _>>()?;
            budgets.retain(|key, _| named.contains(key));
        }
        let diagnoses = repairs::diagnose(cluster, &budgets, Timestamp::now());
        Ok(Self { budgets, diagnoses })
    }

    /// Returns the report about the examined cluster.
    pub fn report(
        &self,
        global: &Global,
        names: &[String],
        cluster: &Cluster,
        remarks: Vec<Unpaused>,
        now: Timestamp,
    ) -> DoctorReport {
        let known = self.budgets.keys().filter_map(|key| cluster.budget(key));
        let present = Present::of(cluster, known, &self.diagnoses, now);
        let mut report = DoctorReport::default();
        report.cluster_flags = global.connection.cluster_flags();
        let namespace = global.namespace.iter().flat_map(|namespace| ["-n", namespace]);
        for word in namespace.chain(names.iter().map(String::as_str)) {
            report.selection.extend([" ", &shell_word(word)]);
        }
        report.budgets = self.budgets.len();
        report.is_by_name = !names.is_empty();
        report.upgrade_hint = providers::hint(cluster).map(|hint| (hint, String::new()));
        if cluster.unread.lacks("horizontalpodautoscalers") {
            let note = "Not checked: whether a PDB blocks at the minimum of a HorizontalPodAutoscaler. They could not be listed.";
            report.notes.push(note.to_owned());
        }
        report.add(&self.diagnoses, present, remarks, &BTreeMap::new());
        report
    }

    /// Returns the problems that a later examination no longer finds.
    pub fn fixed_in(self, later: &Self) -> Vec<Diagnosis> {
        self.diagnoses.into_iter().filter(|diagnosis| !later.has(diagnosis)).collect()
    }

    fn has(&self, wanted: &Diagnosis) -> bool {
        self.diagnoses
            .iter()
            .any(|found| found.budget == wanted.budget && found.problem.finding == wanted.problem.finding)
    }
}

/// Returns the budget that `NAME` or `NAMESPACE/NAME` means.
fn find(budgets: &Budgets, name: &str) -> anyhow::Result<BudgetKey> {
    let whole = |key: &BudgetKey| format!("{}/{}", key.namespace, key.name);
    let found: Vec<&BudgetKey> =
        budgets.keys().filter(|key| *key.name == *name || whole(key) == name).collect();
    match found.as_slice() {
        [only] => Ok((*only).clone()),
        [] => bail!("there is no PDB {name}; kubectl get pdb -A lists them"),
        _ => {
            let names: Vec<String> = found.into_iter().map(whole).collect();
            bail!("several PDBs have the name {name}: write one of {}", list(&names))
        }
    }
}

/// Reads the budgets as they are written. A [`Cluster`] keeps too little of them for a patch or a backup.
async fn read_budgets(live: &Live, scope: &Scope) -> anyhow::Result<Budgets> {
    let api: Api<PodDisruptionBudget> = match scope {
        Scope::All => Api::all(live.once()),
        Scope::One(namespace) => Api::namespaced(live.once(), segment(namespace)?),
    };
    let listed = api.list(&ListParams::default()).await;
    let listed =
        listed.map_err(|error| request_errors::listing("poddisruptionbudgets", live.server(), error))?;
    let mut budgets = Budgets::new();
    for budget in &listed.items {
        let object = serde_json::to_value(budget)?;
        budgets.insert(manifests::key(&object), object);
    }
    Ok(budgets)
}
