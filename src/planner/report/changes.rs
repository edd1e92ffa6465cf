//! How much two statuses differ, and so how urgent a write is.

use std::collections::BTreeMap;

use foldhash::HashSet;

use super::conditions;
use super::status::phase;
use crate::api::{DrainPlanStatus, NodePhase};
use crate::planner::draft::PlanDraft;
use crate::planner::state::plan_state::PlanState;

/// How urgent it is to write a status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum StatusChange {
    /// Nothing has changed that is worth a write.
    None,
    /// The report has changed: write it after a pause of one second, or of a few for a large one.
    Soon,
    /// A phase or another field has changed that the planner reads back: write it at once.
    Now,
}

/// Whether the new status has something that the next decision reads back. [`compare`] says the same about two statuses.
pub fn is_urgent(draft: &PlanDraft<'_>) -> bool {
    draft.plan.status.as_ref().and_then(|status| status.phase) != Some(phase(draft))
        || read_back_of(&draft.state) != read_back_of(&draft.written)
        || draft.state.moved.keys().any(|owner| !draft.written.moved.contains_key(owner))
}

/// Compares two statuses. Budget numbers alone are not worth a write.
#[must_use]
pub fn compare(old: Option<&DrainPlanStatus>, new: &DrainPlanStatus) -> StatusChange {
    let Some(old) = old else { return StatusChange::Now };
    if (old.moved != new.moved && has_new_owners(old, new)) || read_back(old) != read_back(new) {
        StatusChange::Now
    } else if report(old) == report(new) && conditions::are_stored(&old.conditions, &new.conditions) {
        StatusChange::None
    } else {
        StatusChange::Soon
    }
}

fn has_new_owners(old: &DrainPlanStatus, new: &DrainPlanStatus) -> bool {
    let listed: HashSet<&str> = old.moved.iter().map(|owner| owner.uid.as_str()).collect();
    new.moved.iter().any(|owner| !listed.contains(owner.uid.as_str()))
}

/// Returns what the next decision reads back and must not miss.
fn read_back(status: &DrainPlanStatus) -> impl PartialEq {
    let started = status.nodes.iter().filter(|node| node.phase != NodePhase::Pending);
    let nodes: BTreeMap<_, _> = started
        .map(|node| {
            (
                &node.name,
                (
                    node.phase,
                    &node.started_at,
                    (&node.returned, &node.tolerating),
                    &node.awaiting_operators,
                    &node.deleting_since,
                    (&node.uid, &node.maintenance, node.canary),
                ),
            )
        })
        .collect();
    let last_run = status.last_run.as_ref().map(|last| last.run);
    let times = (&status.started_at, &status.finished_at, &status.idle_since);
    let left_out = (&status.yielded, &status.unanswered, &status.surges);
    let hooks = (&status.checks_from, &status.awaiting_checks_since, &status.jobs);
    (status.phase, status.run, last_run, times, left_out, hooks, nodes)
}

/// Returns the same as [`read_back`], without the phase.
fn read_back_of(state: &PlanState) -> impl PartialEq {
    let nodes = state.nodes.iter().map(|(name, node)| {
        let returns = (&node.returned, &node.tolerating);
        (
            name,
            (
                node.phase,
                node.started_at,
                returns,
                &node.awaited,
                node.deleting_since,
                (&node.uid, &node.maintenance, node.canary),
            ),
        )
    });
    let last_run = state.last.as_ref().map(|last| last.run);
    let times = (state.started_at, state.finished, state.idle_since);
    let left_out = (&state.yielded, &state.unanswered, &state.surges);
    let hooks = (state.checks_from, state.awaiting_checks_since, &state.jobs);
    (state.run, last_run, times, left_out, hooks, nodes.collect::<Vec<_>>())
}

/// Returns everything but the conditions and the numbers of budgets.
fn report(status: &DrainPlanStatus) -> impl PartialEq {
    let DrainPlanStatus {
        observed_generation,
        phase,
        run,
        started_at,
        suspended_at,
        finished_at,
        last_run,
        earlier_runs,
        preflight_at,
        idle_since,
        missing_nodes,
        expected_end,
        next_window,
        progress,
        blocked_on,
        control_plane_members,
        warnings,
        checks,
        checks_from,
        awaiting_checks_since,
        awaited_checks_seconds,
        jobs,
        job_attempts,
        node_counts,
        pod_counts,
        conditions: _,
        nodes,
        more_done,
        more_failed,
        more_skipped,
        yielded,
        unanswered,
        surges,
        moved,
        budgets,
    } = status;
    let budgets = budgets.iter().map(|budget| (&budget.namespace, &budget.name, budget.waiting_pods));
    (
        (observed_generation, phase, run, started_at, suspended_at, finished_at, last_run, preflight_at),
        (idle_since, missing_nodes, expected_end, next_window, progress, blocked_on, node_counts, pod_counts),
        (
            nodes,
            more_done,
            more_failed,
            more_skipped,
            yielded,
            unanswered,
            surges,
            moved,
            control_plane_members,
            warnings,
        ),
        (
            checks,
            checks_from,
            awaiting_checks_since,
            awaited_checks_seconds,
            jobs,
            job_attempts,
            earlier_runs,
        ),
        budgets.collect::<Vec<_>>(),
    )
}
