//! `kubectl drainplan unblock`: the real decision about moves and restarts. Its watches are never late, and its requests arrive at once.

use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;

use super::call::Response;
use super::components::RunningHelper;
use super::state::{Event, WorldState};
use super::store::StoredChange;
use super::{karpenter, surges};
use crate::cluster::Object;
use crate::explain::{Clock, Explainer};
use crate::memory::{Attempts, Memory};
use crate::planner::{Helper, Moves, decide_moves};
use crate::reconciler::attempts;

/// How long it collects changes.
const REACTION: Duration = Duration::from_secs(1);

/// Starts a helper in place of the present one, which is killed. `None` only kills that one.
pub(super) fn set(world: &mut WorldState, helper: Option<Helper>) {
    world.helper = helper.map(|helper| RunningHelper {
        helper,
        attempts: Attempts::default(),
        due: None,
        has_delay: false,
    });
    wake_at(world, world.now);
}

/// Lets the helper look soon, if something has changed that it reads.
pub(super) fn notice_changes(world: &mut WorldState) {
    let Some(running) = &world.helper else { return };
    let is_read = |namespace: &str| running.helper.namespaces.contains(world.store.cluster(), namespace);
    let matters = |change: &StoredChange| match change {
        StoredChange::Applied(object) | StoredChange::Deleted(object) => match &**object {
            Object::Pod(pod) => running.has_delay || is_read(&pod.namespace) || pod.was_evicted,
            Object::Pdb(budget) => is_read(&budget.namespace),
            _ => true,
        },
        StoredChange::PlanApplied(_) | StoredChange::PlanDeleted(_) => false,
    };
    if world.store.changes().iter().any(matters) {
        wake_at(world, world.later(REACTION));
    }
}

fn wake_at(world: &mut WorldState, at: Timestamp) {
    if let Some(running) = world.helper.as_mut().filter(|running| running.due.is_none_or(|due| at < due)) {
        running.due = Some(at);
        world.at(at, Event::Helper);
    }
}

/// Carries out one decision.
pub(super) fn work(world: &mut WorldState) {
    let now = world.now;
    let Some(mut running) = world.helper.take_if(|running| running.due.is_some_and(|due| due <= now)) else {
        return;
    };
    let claims = world.karpenter.as_ref().map(|model| Arc::new(karpenter::view(model, world)));
    let of_copy = std::mem::replace(&mut world.store.cluster_mut().karpenter, claims);
    let cluster = world.store.cluster();
    running.attempts.expire(cluster, now);
    let (memory, clock) = (Memory::default(), Clock::new(now));
    let explainer = Explainer::new(cluster, &memory, &clock, &world.settings.thresholds);
    let Moves { patches, deletions, workloads, wake_at: next, .. } =
        decide_moves(&explainer, &running.attempts, Some(&running.helper));
    drop(explainer);
    world.store.cluster_mut().karpenter = of_copy;
    for patch in patches {
        attempts::sent(&mut running.attempts, &patch, now);
        if surges::patch_pod(world, None, Box::new(patch.clone())) {
            attempts::answered(&mut running.attempts, &patch, None, now);
        }
    }
    for deletion in &deletions {
        if let Response::Turn(pod) = surges::list_siblings(world, deletion) {
            surges::delete_pod(world, None, deletion, Some(&pod));
        }
    }
    running.due = None;
    running.has_delay = workloads.iter().any(|workload| workload.delay.is_some());
    world.helper = Some(running);
    if let Some(at) = next {
        wake_at(world, at);
    }
}
