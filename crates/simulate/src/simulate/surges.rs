//! Moves of pods with an extra replica.

use super::call::Response;
use super::server::refused;
use super::state::WorldState;
use super::trace::TraceEvent;
use super::workloads::set_scale;
use crate::api::names;
use crate::memory::Permission;
use crate::planner::SurgeChange;

/// Carries out a step. The API server refuses it if the object has changed.
pub(super) fn carry_out(world: &mut WorldState, process: usize, change: SurgeChange) -> Response {
    if world.permission != Permission::Granted {
        return Response::Refused(refused(403, "Forbidden", "deployments.apps is forbidden"));
    }
    let has_changed =
        || Response::Refused(refused(422, "Invalid", "testing path /spec/replicas value failed"));
    match &change {
        SurgeChange::Scale { uid, from, to, .. } => {
            let owner = world.owners.iter().find(|(_, owner)| owner.deployment.as_ref() == Some(uid));
            let Some(key) = owner.map(|(key, _)| key.clone()) else { return has_changed() };
            if world.store.cluster().workload(uid).is_none_or(|deployment| deployment.replicas != *from) {
                return has_changed();
            }
            set_scale(world, &key, *to, Some(&change));
        }
        SurgeChange::Mark { pod, uid, delete_first } => {
            if world.store.pod_of(pod, uid).is_none() {
                return Response::Refused(refused(404, "NotFound", "the pod is gone"));
            }
            let cost = if *delete_first { names::DELETED_FIRST } else { 0 };
            world.store.edit_pod(pod, |pod| pod.deletion_cost = cost);
        }
    }
    world.record(TraceEvent::Surged { process, change });
    Response::Surged
}
