//! An impact that a successful run has had is no news any more.
//!
//! Say two workloads have one replica. `status.reported` gets the entry `WorkloadDown 5f0c…` on Friday, with a checksum of their names.
//! After the run on Saturday, `status` leaves that impact out. A third such workload changes the checksum, and so brings it back.

use std::hash::Hasher as _;

use drainplan_model::api::{DrainPlanStatus, ImpactKind, PlanPhase, Problem, ReportedProblem};
use jiff::Timestamp;

use crate::planner::stored::seconds::as_stored;

/// Returns the kind of an entry about an impact. The entry for the chat has no checksum.
pub fn kind_of(entry: &ReportedProblem) -> Option<ImpactKind> {
    ImpactKind::parse(entry.cause.split(' ').next()?)
}

fn with_checksum(status: &DrainPlanStatus, kind: ImpactKind) -> String {
    let mut hasher = fnv::FnvHasher::default();
    for object in status.problems().iter().filter(|it| it.has(kind)).flat_map(|it| &it.objects) {
        hasher.write(object.as_bytes());
    }
    format!("{kind} {:016x}", hasher.finish())
}

/// Notes since when each kind of impact has had its present objects.
pub fn remember(status: &DrainPlanStatus, reported: &mut Vec<ReportedProblem>, now: Timestamp) {
    if status.finished_at.is_some() {
        return;
    }
    for kind in status.problems().iter().filter_map(Problem::impact_kind) {
        let cause = with_checksum(status, kind);
        if reported.iter().all(|entry| entry.cause != cause) {
            reported.retain(|entry| kind_of(entry) != Some(kind) || entry.cause == kind.as_str());
            reported.push(ReportedProblem { node: String::new(), cause, at: as_stored(now) });
        }
    }
}

/// Whether an impact has not changed since the last run that has completed with some nodes.
#[must_use]
pub fn is_usual_impact(status: &DrainPlanStatus, kind: ImpactKind) -> bool {
    let runs = status.runs();
    let success = runs.iter().find(|run| run.phase == PlanPhase::Completed && run.node_counts.done > 0);
    let cause = with_checksum(status, kind);
    success.is_some_and(|run| {
        status.notes.reported.iter().any(|it| it.cause == cause && it.at < run.finished_at)
    })
}
