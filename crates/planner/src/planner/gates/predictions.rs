//! `pace.awaitCapacity` for pods with another scheduler, or with claims whose devices are counted.
//!
//! The model of requests predicts their room, and each run tests that. It begins with one node, and each node whose pods are bound allows
//! one more beside it. After the first pod that finds no node against the prediction, they count as unmodelled for the rest of the run.

use std::sync::Arc;

use drainplan_explain::budget::scaled_owner;
use drainplan_explain::scheduler::{self, Vacancies};
use drainplan_model::api::{Predictions, Problem, WarningReason};
use drainplan_model::cluster::{Cluster, Node, Pod};
use jiff::SignedDuration;

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::moving_pods::{on_their_way, would_leave};

/// A refused pod is often bound at the next attempt, such as when the device of a deleted pod is free.
const REFUSED: SignedDuration = SignedDuration::from_secs(5);
/// Some schedulers do not say that they refuse a pod.
const UNANSWERED: SignedDuration = SignedDuration::from_mins(1);

/// The next value of `status.predictions`, and what the plan has to say about room.
pub struct RoomForecast {
    pub predictions: Option<Predictions>,
    pub warning: Option<Problem>,
}

/// Whether a run can predict the room for a pod, and test that. A plan follows only the replacements of owners with a scale.
pub fn is_predictable(cluster: &Cluster, pod: &Pod) -> bool {
    scheduler::is_predictable(cluster, pod) && scaled_owner(cluster, pod).is_some()
}

/// Whether predictable pods count as modelled. The search for room does not wait for the nodes of other plans.
pub fn are_trusted(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    draft.state.predictions.as_ref().is_none_or(|predictions| !predictions.failed)
        && ctx.taken.holders.values().all(|holder| holder.uid == draft.uid())
}

/// Whether the start of a node with these pods tests the predictions.
pub fn are_tested_by(draft: &PlanDraft<'_>, ctx: &Context<'_>, pods: &[Arc<Pod>]) -> bool {
    draft.plan.spec.awaits_capacity()
        && pods.iter().any(|pod| is_predictable(ctx.cluster, pod))
        && are_trusted(draft, ctx)
}

/// Returns why a node with these pods has to wait.
pub fn awaited(draft: &PlanDraft<'_>, ctx: &Context<'_>, pods: &[Arc<Pod>]) -> Option<String> {
    let Predictions { open, confirmed, .. } = draft.state.predictions.as_ref()?;
    let is_full = open.len() > usize::try_from(*confirmed).unwrap_or(0);
    (is_full && are_tested_by(draft, ctx, pods)).then(|| messages::awaiting_predicted(open))
}

/// Returns the predictions with that for a node that starts. `room` has placed its pods.
pub fn with_node(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: &[Arc<Pod>],
    room: &Vacancies<'_>,
) -> Predictions {
    let mut predictions = draft.state.predictions.clone().unwrap_or_default();
    predictions.open.push(node.name.to_string());
    expect_no_room(predictions, ctx, pods.iter().filter(|pod| !room.has_placed(pod)))
}

/// Adds that no room is predicted for these pods, so that their replacements cannot prove the predictions wrong.
pub fn expect_no_room<'a>(
    mut predictions: Predictions,
    ctx: &Context<'_>,
    pods: impl Iterator<Item = &'a Arc<Pod>>,
) -> Predictions {
    if predictions.failed {
        return predictions;
    }
    let without_room = &mut predictions.without_room;
    let predictable = pods.filter(|pod| is_predictable(ctx.cluster, pod));
    without_room.extend(predictable.filter_map(|pod| Some(scaled_owner(ctx.cluster, pod)?.uid.to_string())));
    without_room.sort();
    without_room.dedup();
    predictions
}

/// Compares the predictions with the replacements.
pub fn compare(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> RoomForecast {
    let mut predictions = match draft.state.predictions.clone() {
        Some(predictions) if !predictions.failed => predictions,
        predictions => return RoomForecast { predictions, warning: None },
    };
    let mut warning = None;
    predictions.without_room.retain(|uid| draft.state.moved.contains_key(uid.as_str()));
    if let Some(pod) = mispredicted(draft, ctx, &predictions) {
        let text = messages::mispredicted(pod);
        warning = Some(
            Problem::warning(WarningReason::CapacityUnknown, text)
                .about([format!("{}/{}", pod.namespace, pod.name)]),
        );
        predictions = Predictions { failed: true, ..Predictions::default() };
    } else if !predictions.open.is_empty() && are_all_bound(draft, ctx) {
        for name in std::mem::take(&mut predictions.open) {
            let pods = ctx.cluster.node(&name).map_or_default(|node| would_leave(draft, ctx, node));
            if !pods.iter().any(|pod| is_predictable(ctx.cluster, pod)) {
                predictions.confirmed = predictions.confirmed.saturating_add(1);
            } else if draft.state.in_progress().any(|(other, _)| **other == name) {
                predictions.open.push(name);
            }
        }
    }
    RoomForecast { predictions: Some(predictions), warning }
}

/// Returns a replacement that should have a node by now.
fn mispredicted<'a>(
    draft: &PlanDraft<'_>,
    ctx: &Context<'a>,
    predictions: &Predictions,
) -> Option<&'a Arc<Pod>> {
    let owners = draft.state.moved.values().filter(|owner| {
        ctx.cluster.count_pods_of(&owner.uid).unbound > 0
            && !predictions.without_room.contains(&owner.uid)
            // A workload may have had more pods than room all along.
            && ctx.cluster.count_pods_of(&owner.uid).placed < owner.ready_before
    });
    let unbound = owners
        .flat_map(|owner| ctx.cluster.pods_of(&owner.uid))
        .filter(|pod| pod.node.is_none() && !pod.terminating());
    unbound.filter(|pod| is_predictable(ctx.cluster, pod)).find(|pod| {
        let patience = if pod.finds_no_node() { REFUSED } else { UNANSWERED };
        pod.created
            .and_then(|created| created.checked_add(patience).ok())
            .is_some_and(|due| !ctx.waits_until(due))
    })
}

fn are_all_bound(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let mut moving = draft.state.moved.values().map(|owner| on_their_way(ctx, owner));
    moving.all(|pods| pods.is_some_and(|pods| !pods.iter().any(|pod| is_predictable(ctx.cluster, pod))))
}
