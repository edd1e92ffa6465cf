//! What a forecast is about.

use std::time::Duration;

use drainplan_explain::memory::Terminations;
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::Cluster;
use drainplan_planner::planner::Settings;
use jiff::Timestamp;

use crate::simulate::Case;

/// A plan and the cluster that it is about to drain.
#[derive(Debug, Clone)]
pub struct Question {
    pub cluster: Cluster,
    /// All plans of the cluster, because they share nodes and budgets.
    pub plans: Vec<DrainPlan>,
    /// The name of the plan that the question is about.
    pub plan: String,
    pub now: Timestamp,
    pub settings: Settings,
    pub assumptions: Assumptions,
}

/// What the cluster does not tell.
#[derive(Debug, Clone, Default)]
pub struct Assumptions {
    /// How long pods take to stop. `None`: as long as pods of the same workload took, or else their preStop hook and a moment.
    pub termination: Option<Duration>,
    /// How long the pods of those workloads take to be Ready whose own pods do not show it.
    pub startup: Option<Duration>,
    /// What was seen of deleted pods.
    pub seen: Terminations,
    /// How long the maintenance of a node takes. `None`: as long as for the nodes that the plan has done already, or else five
    /// minutes.
    pub maintenance: Option<Duration>,
    /// How the simulation of a plan decides what the objects leave open.
    pub case: Case,
}
