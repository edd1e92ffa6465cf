//! How much two statuses differ, and so how urgent a write is.

use std::collections::BTreeMap;

use drainplan_model::api::{
    BudgetStatus, DrainPlanStatus, NeedState, Needs, NodeNeed, NodePhase, Problem, ProblemReason,
};
use foldhash::HashMap;

use super::conditions;
use super::status::phase;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::pods::moved_owners;
use crate::planner::stored::plan_state::PlanState;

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

/// Lists what the next decision reads back and must not miss, of a status or of a [`PlanState`]. The arguments are the parts for which
/// the two have different names.
macro_rules! read_back {
    ($plan:expr, $notes:expr, $nodes:expr, $awaited:ident, $finished:ident, $last:ident) => {{
        let nodes = $nodes.map(|(name, node)| {
            let pods = (
                &node.returned,
                &node.tolerating,
                &node.$awaited,
                &node.switchovers_since,
                &node.deleting_since,
            );
            (name, (node.phase, &node.started_at, &node.uid, &node.maintenance, node.canary, pods))
        });
        let times = (
            &$plan.started_at,
            (&$plan.$finished, &$notes.new_nodes),
            &$plan.idle_since,
            &$notes.checks_from,
            &$plan.awaiting_checks_since,
            &$notes.awaiting_turn_since,
        );
        let lists = (
            &$notes.yielded,
            &$notes.unanswered,
            &$plan.surges,
            &$plan.jobs,
            &$notes.worse_nodes,
            $notes.predictions.as_ref().map(|predictions| predictions.failed),
        );
        (
            $plan.run,
            $plan.$last.as_ref().map(|last| last.run),
            times,
            lists,
            nodes.collect::<BTreeMap<_, _>>(),
        )
    }};
}

fn read_back(status: &DrainPlanStatus) -> impl PartialEq {
    let started =
        status.nodes.iter().filter(|node| node.phase != NodePhase::Pending).map(|node| (&node.name, node));
    (status.phase, read_back!(status, status.notes, started, awaiting_operators, finished_at, last_run))
}

fn read_back_of(state: &PlanState) -> impl PartialEq {
    read_back!(state, state, state.nodes.iter(), awaited, finished, last)
}

/// Returns the signals whose time is running. One that clears must be forgotten before it comes back.
fn observed(needs: Option<&Needs>) -> impl Iterator<Item = &NodeNeed> {
    needs.into_iter().flat_map(|needs| &needs.nodes).filter(|node| node.state == NeedState::Observed)
}

/// Returns the work that the run has cut off. Only its pods show that, and they are about to go.
fn cut_off(of_run: &[Problem]) -> impl Iterator<Item = &String> {
    of_run.iter().filter(|it| it.has(ProblemReason::WorkCutOff)).flat_map(|it| &it.objects)
}

/// Whether the new status has something that the next decision reads back. [`compare`] says the same about two statuses.
pub fn is_urgent(draft: &PlanDraft<'_>) -> bool {
    draft.plan.status.as_ref().and_then(|status| status.phase) != Some(phase(draft))
        || read_back_of(&draft.state) != read_back_of(draft.written)
        || observed(draft.targets.needs.as_ref().map(|needs| &needs.status))
            .ne(observed(draft.plan.status.as_ref().and_then(|old| old.needs.as_ref())))
        || cut_off(&draft.state.warnings).ne(cut_off(&draft.written.warnings))
        || draft.state.moved.keys().any(|owner| !moved_owners::is_written(draft, owner))
}

/// Compares two statuses. Budget numbers alone are not worth a write.
#[must_use]
pub fn compare(old: Option<&DrainPlanStatus>, new: &DrainPlanStatus) -> StatusChange {
    let Some(old) = old else { return StatusChange::Now };
    let has_other_signals = observed(old.needs.as_ref()).ne(observed(new.needs.as_ref()));
    if (old.moved != new.moved && awaits_more_pods(old, new))
        || has_other_signals
        || cut_off(&old.notes.run_problems).ne(cut_off(&new.notes.run_problems))
        || read_back(old) != read_back(new)
    {
        StatusChange::Now
    } else if has_same_report(old, new) && conditions::are_stored(&old.conditions, &new.conditions) {
        StatusChange::None
    } else {
        StatusChange::Soon
    }
}

/// Whether the new status lists a further owner, or more Ready pods of one.
fn awaits_more_pods(old: &DrainPlanStatus, new: &DrainPlanStatus) -> bool {
    let listed: HashMap<&str, i32> =
        old.moved.iter().map(|owner| (owner.uid.as_str(), owner.ready_before)).collect();
    new.moved
        .iter()
        .any(|owner| listed.get(owner.uid.as_str()).is_none_or(|ready| *ready < owner.ready_before))
}

/// Compares all but the conditions and the numbers of budgets.
fn has_same_report(old: &DrainPlanStatus, new: &DrainPlanStatus) -> bool {
    // The pattern makes the compiler ask for each new field.
    macro_rules! are_equal {
        ($($field:ident)*) => {{
            let DrainPlanStatus { $($field,)* conditions: _, budgets: _ } = old;
            $(*$field == new.$field)&&*
        }};
    }
    let is_same = |(a, b): (&BudgetStatus, &BudgetStatus)| {
        (&a.namespace, &a.name, a.waiting_pods) == (&b.namespace, &b.name, b.waiting_pods)
    };
    are_equal!(
        observed_generation phase run started_at suspended_at finished_at last_run earlier_runs idle_since missing_nodes expected_end next_window
        progress blocked_on waiting_for needs warnings checks awaiting_checks_since lost_canaries jobs node_counts pod_counts nodes more_done
        more_failed more_skipped surges moved problems columns impact would_block stopped_by notes
    ) && old.budgets.len() == new.budgets.len()
        && old.budgets.iter().zip(&new.budgets).all(is_same)
}
