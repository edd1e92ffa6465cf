//! Finds the problems of the budgets in a live cluster.

use std::collections::BTreeMap;

use jiff::Timestamp;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::Api;
use kube::api::ListParams;

use super::manifests::{self, Budgets};
use super::pre_stop::Unpaused;
use super::present_blockers::Present;
use super::repairs::{self, Diagnosis};
use super::report::DoctorReport;
use crate::cli::args::{Global, Scope};
use crate::cli::read::live::Live;
use crate::cli::read::request_errors;
use crate::cluster::Cluster;
use crate::controller::transport::connection::url_path::segment;

/// The budgets at one instant, and their problems that block drains.
pub struct Examination {
    pub budgets: Budgets,
    pub diagnoses: Vec<Diagnosis>,
}

impl Examination {
    /// Reads the budgets, and finds their problems.
    pub async fn of(live: &Live, scope: &Scope, cluster: &Cluster) -> anyhow::Result<Self> {
        let budgets = read_budgets(live, scope).await?;
        let diagnoses = repairs::diagnose(cluster, &budgets, Timestamp::now());
        Ok(Self { budgets, diagnoses })
    }

    /// Returns the report about the examined cluster.
    pub fn report(&self, global: &Global, cluster: &Cluster, remarks: Vec<Unpaused>) -> DoctorReport {
        let known = self.budgets.keys().filter_map(|key| cluster.budget(key));
        let present = Present::of(cluster, known, &self.diagnoses, Timestamp::now());
        let mut report = DoctorReport::default();
        report.cluster_flags = global.connection.cluster_flags();
        report.budgets = self.budgets.len();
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

/// Reads the budgets as they are written. A [`Cluster`] keeps too little of them for a patch or a backup.
async fn read_budgets(live: &Live, scope: &Scope) -> anyhow::Result<Budgets> {
    let api: Api<PodDisruptionBudget> = match scope {
        Scope::All => Api::all(live.once()),
        Scope::One(namespace) => Api::namespaced(live.once(), &segment(namespace)?),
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
