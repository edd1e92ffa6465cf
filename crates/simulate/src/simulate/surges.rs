//! The patches by which pods move.

use super::call::Response;
use super::server::refused;
use super::state::WorldState;
use super::trace::TraceEvent;
use crate::memory::Permission;
use crate::planner::PodPatch;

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

fn has_changed() -> Response {
    Response::Refused(refused(409, "Conflict", "the object has changed"))
}
