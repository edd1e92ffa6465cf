//! What a run does to the pods of one workload, in words for its team.

use drainplan_model::api::PlanDuration;
use drainplan_model::api::words::local_instant;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::impact::Outage;

/// What a run does to a pod. The worst comes first.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// The pod keeps its node from being drained, with the cause and the remedy.
    Blocks(String),
    /// No eviction can succeed, so the pod is deleted at the deadline.
    Deleted,
    /// It has the cost in words.
    Restarted(String),
    Down(Outage),
    CutOff,
    Moved,
    LeftToOperator,
    /// The pod runs to completion, and the run waits for its end.
    Awaited,
    Evicted,
}

impl Fate {
    /// Whether the team should act before the run.
    pub fn is_warning(&self) -> bool {
        matches!(self, Self::Blocks(_) | Self::Deleted | Self::Restarted(_))
    }

    pub fn sentence(&self, workload: &str) -> String {
        const DECIDE: &str =
            "To decide that yourself, let the PDB allow an eviction, as with maxUnavailable: 1.";
        match self {
            Self::Blocks(why) => format!("{workload} blocks the run: {why}"),
            Self::Deleted => {
                format!(
                    "The run cannot evict the pods of {workload}, so it deletes them at the deadline of their node. {DECIDE}"
                )
            }
            Self::Restarted(cost) => format!(
                "The run restarts the pods of {workload} one at a time, because their PDB allows no eviction; {cost}. {DECIDE}"
            ),
            Self::Down(why) => {
                format!(
                    "The run evicts the pods of {workload}, which may then have no Ready pod for a while ({}).",
                    why.cause()
                )
            }
            Self::CutOff => format!("The run evicts the pods of {workload} even if they have not finished."),
            Self::Moved => format!(
                "The run moves the pods of {workload}: it starts each replacement first, and removes a Ready pod only when the new one is Ready."
            ),
            Self::LeftToOperator => {
                format!("The run waits until an operator has moved the pods of {workload}.")
            }
            Self::Awaited => format!("The run waits for the end of the pods of {workload}."),
            Self::Evicted => format!("The run evicts the pods of {workload} when their PDBs allow it."),
        }
    }
}

pub const ALL_EVICTED: &str = "The run evicts pods of this namespace when their PDBs allow it.";

/// Says when a plan drains. `None` is now.
pub fn run_begins(plan: &str, at: Option<Timestamp>, zone: Option<&TimeZone>) -> String {
    match at {
        Some(at) => format!("Plan {plan} drains nodes from {}.", local_instant(at, zone)),
        None => format!("Plan {plan} is draining nodes now."),
    }
}

pub fn loses_data(what: &str) -> String {
    format!("The pods lose the data in {what}.")
}

pub fn deleted_after(timeout: &PlanDuration) -> String {
    format!("A pod that is still on its node after {timeout} is deleted, whatever its PDB says.")
}
