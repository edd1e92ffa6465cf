//! A plan as one row of `list` and `status`.

use drainplan_model::api::{Columns, DrainPlan, PlanPhase, WaitingFor};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::ResourceExt as _;
use serde::Serialize;

/// The main fields of a plan. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanSummary {
    pub name: String,
    pub phase: Option<PlanPhase>,
    pub progress: Option<String>,
    pub pods_waiting: i32,
    pub blocked_on: Option<String>,
    pub expected_end: Option<Time>,
    pub waiting_for: Option<WaitingFor>,
    pub created_at: Option<Time>,
    /// What a table shows in place of the phase and of the reason of the wait.
    #[serde(skip)]
    pub columns: Columns,
}

impl PlanSummary {
    pub fn of(plan: &DrainPlan) -> Self {
        let status = plan.status.clone().unwrap_or_default();
        Self {
            name: plan.name_any(),
            phase: status.phase,
            progress: status.progress,
            pods_waiting: status.pod_counts.map_or(0, |counts| counts.waiting),
            blocked_on: status.blocked_on,
            expected_end: status.expected_end,
            waiting_for: status.waiting_for,
            created_at: plan.creation_timestamp(),
            columns: status.columns.unwrap_or_default(),
        }
    }
}
