//! The requests by which pods are moved and restarted.

use std::sync::Arc;

use drainplan_explain::explain::Quorum;
use drainplan_explain::memory::Permission;
use drainplan_model::cluster::Pod;
use drainplan_planner::planner::{PodDeletion, PodPatch};

use super::call::Response;
use super::server::{refused, unrelated_refusal};
use super::state::WorldState;
use super::trace::TraceEvent;

/// Carries out a patch of the controller.
pub(super) fn carry_out(world: &mut WorldState, process: usize, patch: Box<PodPatch>) -> Response {
    if world.permission != Permission::Granted {
        return Response::Refused(refused(403, "Forbidden", "pods is forbidden"));
    }
    if patch_pod(world, Some(process), patch) { Response::Surged } else { has_changed() }
}

/// Patches a pod, unless it has changed. Returns whether it did.
pub(super) fn patch_pod(world: &mut WorldState, process: Option<usize>, patch: Box<PodPatch>) -> bool {
    let Some(patched) = world.pod(&patch.pod, &patch.uid).and_then(|pod| patch.applied_to(pod)) else {
        return false;
    };
    world.store.put_pod(patched);
    world.record(TraceEvent::PodPatched { process, patch });
    true
}

/// Lists the pods of each quorum of a deletion.
pub(super) fn list_siblings(world: &WorldState, deletion: &PodDeletion) -> Response {
    let is_kept = |quorum: &Quorum| {
        let listed = world.store.cluster().pods_matching(&deletion.pod.namespace, &quorum.selector);
        deletion.is_allowed_by(quorum, &Vec::from_iter(listed.iter().map(|pod| &***pod)), world.now)
    };
    let pod =
        world.store.pod_of(&deletion.pod, &deletion.uid).filter(|_| deletion.quorums.iter().all(is_kept));
    pod.map_or_else(has_changed, |pod| Response::Turn(Arc::clone(pod)))
}

/// Carries out a deletion of the controller.
pub(super) fn delete(
    world: &mut WorldState,
    process: usize,
    deletion: &PodDeletion,
    listed: Option<&Arc<Pod>>,
) -> Response {
    if world.permission != Permission::Granted {
        return Response::Refused(unrelated_refusal(403));
    }
    delete_pod(world, Some(process), deletion, listed)
}

/// Deletes a pod, unless it has changed since it was `listed`.
pub(super) fn delete_pod(
    world: &mut WorldState,
    process: Option<usize>,
    deletion: &PodDeletion,
    listed: Option<&Arc<Pod>>,
) -> Response {
    let Some(pod) = world.store.pod_of(&deletion.pod, &deletion.uid).cloned() else {
        return Response::Refused(refused(404, "NotFound", "the pod is gone"));
    };
    if listed.is_some_and(|listed| !Arc::ptr_eq(listed, &pod)) {
        return has_changed();
    }
    let grace = world.pods.get(&pod.uid).map_or(30, |state| state.template.grace_seconds);
    let now = world.now;
    world.store.delete_pod(&deletion.pod, grace, now);
    world.record(TraceEvent::Deleted { process, pod, is_restart: deletion.is_restart });
    Response::Deleted
}

fn has_changed() -> Response {
    Response::Refused(refused(409, "Conflict", "the object has changed"))
}
