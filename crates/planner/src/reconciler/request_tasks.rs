//! The task that each request belongs to.

use std::sync::Arc;

use drainplan_model::cluster::{Cluster, Text};
use kube::core::ObjectMeta;

use super::tasks::Task;
use crate::planner::Request;

/// Returns the task of a request, and the version of the object that the request changes. `None` for requests that are queued where
/// they are made.
pub fn task_of(
    request: &Request,
    plan: Option<&ObjectMeta>,
    cluster: &Cluster,
) -> Option<(Task, Option<Text>)> {
    Some(match request {
        Request::AddFinalizer(_) | Request::RemoveFinalizer(_) => {
            let uid = plan.and_then(|plan| plan.uid.clone()).unwrap_or_default();
            (Task::Finalizer(uid), plan.and_then(|plan| plan.resource_version.as_deref().map(Text::from)))
        }
        Request::MarkEnded { plan, .. } => (
            Task::MarkEnded(plan.uid.clone().unwrap_or_default()),
            plan.resource_version.as_deref().map(Text::from),
        ),
        Request::PatchNode { node, change, .. } => {
            // Another kind of change may have an effect where the last one had none.
            let kind = std::mem::discriminant(change);
            let version = cluster.node(node).map(|node| format!("{} {kind:?}", node.resource_version).into());
            (Task::Node(node.to_string()), version)
        }
        Request::ListPods { node, .. } => (Task::List(node.to_string()), None),
        Request::Evict(evict) => (Task::Evict(evict.uid.clone()), None),
        // Each pod is deleted once, unless that has no effect.
        Request::Delete(deletion) => (Task::Delete(deletion.uid.clone()), Some(deletion.uid.clone())),
        Request::PatchPod(patch) => (Task::Surge(patch.uid.clone()), Some(patch.step.name().into())),
        Request::Probe { probe, .. } => (Task::Probe(Arc::clone(probe)), None),
        Request::Job(request) => (Task::Job(request.job.name.clone()), None),
        Request::WriteStatus(_)
        | Request::ListPlans
        | Request::ReadScale { .. }
        | Request::CheckPermission { .. }
        | Request::HandOverLease { .. } => return None,
    })
}
