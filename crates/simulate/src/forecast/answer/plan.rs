//! The forecast of a plan, as people and programs read it.

use std::collections::BTreeMap;

use drainplan_model::api::words::list;
use drainplan_model::api::{PlanWarning, Problem};
use jiff::{SignedDuration, Timestamp};
use serde::Serialize;

use super::verdict::{NotChecked, Verdict};

/// When a plan will be done, and what holds it up. Programs read its JSON, so its keys stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Forecast {
    pub plan: String,
    pub result: Verdict,
    /// The time of the forecast.
    pub now: Timestamp,
    pub starts_at: Option<Timestamp>,
    /// `None` if the plan does not end.
    pub ends_at: Option<Timestamp>,
    /// Why the plan does not end.
    pub message: Option<String>,
    /// From the start to the end.
    pub seconds: Option<i64>,
    /// Whether the plan ends in the window in which it starts; `None` without windows.
    pub fits_window: Option<bool>,
    /// When that window closes.
    pub window_closes_at: Option<Timestamp>,
    /// In the order of their start. Blocked ones come last.
    pub nodes: Vec<NodeForecast>,
    /// The budgets that nodes wait on, those that cost the most time first.
    pub budgets: Vec<BudgetForecast>,
    /// Changes of the plan that save time. Each saving counts from the plan as it is.
    pub faster_by: Vec<FasterBy>,
    /// With `pace.order: Fastest`, more nodes at once than these do not make the plan end earlier.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enough_nodes: Option<usize>,
    /// The limit `--max-cordoned-nodes` of the controller, if it keeps the plan from taking more nodes at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cordon_limit: Option<usize>,
    /// Whether changes were not tried, because their simulations take too long.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub advice_stopped_early: bool,
    pub no_room_for: Vec<NoRoom>,
    /// The risks that the plan takes in order to go on.
    pub warnings: Vec<PlanWarning>,
    /// What the run costs even if it succeeds.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub impact: Vec<PlanWarning>,
    /// The same, with all objects that suffer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<Problem>,
    /// What has held nodes during the simulation.
    #[serde(skip)]
    pub errors: Vec<Problem>,
    /// What the cluster has that may change the answer, and that the forecast cannot judge.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_checked: Vec<NotChecked>,
    /// What was not read, and could change the result.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unread: Vec<Problem>,
    pub assumed: Assumed,
    /// The other end of the range, unless the plan does not end.
    pub slowest: Option<Slowest>,
    /// Why that end is missing, if its simulation has met a limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slowest_declined: Option<String>,
}

/// How the plan ends in the worst case: pods start slowly and use their whole grace period, and all that is in doubt goes wrong.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Slowest {
    /// `None` if the plan does not end then.
    pub ends_at: Option<Timestamp>,
    pub seconds: Option<i64>,
    pub fits_window: Option<bool>,
    pub blocked_nodes: usize,
    /// Why a node is blocked then or has its pods deleted, why the plan does not end, or what its new machines risk.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
}

impl Forecast {
    /// Sums up both ends of the range, and what was not read.
    pub(crate) fn verdict(&self) -> Verdict {
        let is_bad = |ends_at: Option<Timestamp>, fits_window, blocked| {
            ends_at.is_none() || fits_window == Some(false) || blocked > 0
        };
        let is_slowest_bad = |slowest: &Slowest| {
            is_bad(slowest.ends_at, slowest.fits_window, slowest.blocked_nodes) || slowest.message.is_some()
        };
        if is_bad(self.ends_at, self.fits_window, self.blocked_nodes())
            || self.warnings.iter().any(PlanWarning::foresees_failure)
            || (self.nodes.is_empty() && self.problems.iter().any(Problem::is_error))
        {
            Verdict::Fails
        } else if self.describe_deletions().is_some() {
            Verdict::ForcesPods
        } else if self.slowest.as_ref().is_some_and(is_slowest_bad) {
            Verdict::MayFail
        } else if self.slowest.is_none() || !self.unread.is_empty() {
            Verdict::Unknown
        } else {
            Verdict::Succeeds
        }
    }

    /// Names the nodes on which the plan deletes pods without asking their PDBs.
    #[must_use]
    pub fn describe_deletions(&self) -> Option<String> {
        let nodes: Vec<&String> =
            self.nodes.iter().filter(|node| node.deletes_pods).map(|node| &node.name).collect();
        (!nodes.is_empty()).then(|| {
            format!(
                "the plan deletes the pods that are left at the deadline of {} (onNodeTimeout: DeletePods)",
                list(&nodes)
            )
        })
    }

    /// Returns why the plan fails in the worst case, if it does so only there.
    #[must_use]
    pub fn worst_failure(&self) -> Option<&str> {
        if self.result == Verdict::MayFail { self.slowest.as_ref()?.message.as_deref() } else { None }
    }

    /// Returns how many nodes are not drained when the plan ends.
    #[must_use]
    pub fn blocked_nodes(&self) -> usize {
        self.nodes.iter().filter(|node| node.blocked).count()
    }
}

/// What cannot be known.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Assumed {
    /// How long pods take to stop; `None`: as long as their preStop hook and a moment.
    pub termination_seconds: Option<u64>,
    /// How long the maintenance of a node takes, if the plan waits for it.
    pub maintenance_seconds: Option<u64>,
    /// Plans that run at the same time, and may be in the way.
    pub other_plans: Vec<String>,
    /// The kinds of which the files have no object.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub absent_kinds: Vec<&'static str>,
}

/// What will happen to a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeForecast {
    pub name: String,
    pub starts_at: Option<Timestamp>,
    pub ends_at: Option<Timestamp>,
    /// The plan ends before the node is drained.
    pub blocked: bool,
    /// The plan deletes the pods that are left at its deadline (`onNodeTimeout: DeletePods`).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub deletes_pods: bool,
    /// Why the node is blocked or is left out, as one word and as a sentence.
    pub reason: Option<String>,
    pub message: Option<String>,
    pub waits: Vec<Wait>,
}

impl NodeForecast {
    #[must_use]
    pub fn seconds(&self) -> Option<i64> {
        Some(self.ends_at?.duration_since(self.starts_at?).as_secs())
    }

    /// Returns the seconds for which it waits for each cause.
    #[must_use]
    pub fn seconds_by_cause(&self) -> BTreeMap<&str, i64> {
        let mut sums = BTreeMap::new();
        for wait in &self.waits {
            *sums.entry(wait.cause()).or_default() += wait.until.duration_since(wait.from).as_secs();
        }
        sums
    }
}

/// A time in which pods of a node wait.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Wait {
    pub from: Timestamp,
    pub until: Timestamp,
    pub reason: String,
    /// Namespace and name of the budget, if the pods have one.
    pub budget: Option<String>,
    pub pods: usize,
    pub message: String,
}

impl Wait {
    /// Returns the budget, or else the reason.
    pub(crate) fn cause(&self) -> &str {
        self.budget.as_ref().unwrap_or(&self.reason)
    }
}

/// A budget that nodes wait on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BudgetForecast {
    pub namespace: String,
    pub name: String,
    /// How long at least one node waits on it.
    pub seconds: i64,
    pub faster_by: Vec<FasterBy>,
}

/// A change that saves time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FasterBy {
    /// The field to write, such as `maxUnavailable: 2`.
    pub change: String,
    /// By how much the plan ends earlier.
    pub seconds: i64,
}

/// Pods that find no node for a while, or at all.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NoRoom {
    pub namespace: String,
    /// Kind and name of their workload.
    pub owner: String,
    /// The largest number at the same time.
    pub pods: usize,
    pub from: Timestamp,
    /// `None` if they find none until the plan ends.
    pub until: Option<Timestamp>,
    /// How long they wait for a node, without the times between.
    pub seconds: i64,
}

impl NoRoom {
    /// Says how long they wait for a node.
    #[must_use]
    pub fn how_long(&self) -> String {
        self.until.map_or_else(|| "until another node fits".to_owned(), |_| span(self.seconds))
    }
}

/// Formats seconds, such as `1h 4m`. Seconds are left out of longer times.
#[must_use]
pub fn span(seconds: i64) -> String {
    drainplan_model::api::words::span(SignedDuration::from_secs(seconds))
}
