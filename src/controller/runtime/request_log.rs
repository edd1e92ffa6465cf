//! The log lines about requests and their outcomes.

use drainplan_explain::memory::{Permission, Right};
use drainplan_model::cluster::{Cluster, Scale};
use drainplan_planner::planner::Request;
use drainplan_planner::reconciler::{EvictionAnswer, Failure, Outcome, PlanStore, Reconciler};

/// Logs a request that patches a node, evicts a pod or hands over the lease.
pub fn log_request(request: &Request) {
    match request {
        Request::PatchNode { node, change, .. } => tracing::info!(%node, ?change, "patching node"),
        Request::Evict(eviction) => {
            tracing::info!(pod = %eviction.pod.name, namespace = %eviction.pod.namespace,
                        node = %eviction.node, uid = %eviction.uid, "evicting");
        }
        Request::HandOverLease { .. } => {
            tracing::info!("handing over to another replica: a node is empty except for this replica's pod");
        }
        _ => {}
    }
}

/// Logs an outcome, before the reconciler has recorded it.
pub fn log_outcome(outcome: &Outcome, reconciler: &Reconciler) {
    if !is_known(outcome, reconciler.cluster()) {
        log(outcome, reconciler.plans());
    }
}

/// Whether the outcome says the same as the one before. Scales are read again and again.
fn is_known(outcome: &Outcome, cluster: &Cluster) -> bool {
    let Outcome::Scale { owner, scale } = outcome else { return false };
    cluster.scale(owner) == Some(scale)
}

/// Logs an outcome if the request has failed.
fn log(outcome: &Outcome, plans: &PlanStore) {
    let plan = |uid: &str| plans.name_of(uid).unwrap_or("(deleted)").to_owned();
    match outcome {
        Outcome::Status { uid, result: Err(failure), .. } => {
            log_failure("writing the status of a plan", &plan(uid), failure);
        }
        Outcome::Finalizer { uid, result: Err(failure) } => {
            log_failure("changing the finalizers of a plan", &plan(uid), failure);
        }
        Outcome::MarkedEnded { uid, result: Err(failure) } => {
            log_failure("annotating a plan that has ended", &plan(uid), failure);
        }
        Outcome::Node { name, result: Err(failure), .. } => log_failure("patching a node", name, failure),
        Outcome::Listed { node, pods: Err(failure), .. } => {
            log_failure("listing the pods of a node", node, failure);
        }
        Outcome::Job { name, view: Err(failure) } => log_failure("a request for a Job", name, failure),
        Outcome::Plans(Err(failure)) => log_failure("listing the plans", "all", failure),
        Outcome::Scale { owner, scale: Scale::Unreadable(why) } => {
            tracing::warn!(%owner, %why, "cannot read the scale of an owner; using what the budget reports");
        }
        Outcome::Permission { right, namespace, answer: Ok(Permission::Denied { user, .. }) } => {
            let namespace = namespace.as_deref();
            match right {
                Right::Evict => tracing::warn!(%user, namespace, "no permission to create pods/eviction"),
                Right::Delete => tracing::warn!(%user, namespace, "no permission to mark and delete pods"),
                Right::Surge => {
                    tracing::warn!(%user, namespace, "no permission to patch pods");
                }
            }
        }
        Outcome::Permission { namespace, answer: Err(failure), .. } => {
            let namespace = namespace.as_deref().unwrap_or("all namespaces");
            log_failure("checking a permission", namespace, failure);
        }
        Outcome::Deletion { deletion, result } => match result {
            Ok(()) => tracing::warn!(pod = %deletion.pod.name, namespace = %deletion.pod.namespace,
                restart = deletion.is_restart, "pod deleted past its PDBs"),
            Err(failure) => log_failure("deleting a pod", &deletion.pod.name, failure),
        },
        Outcome::PodPatched { patch, result } => match result {
            Ok(()) => {
                tracing::info!(pod = %patch.pod.name, namespace = %patch.pod.namespace, step = patch.step.name(), "pod patched for its move or restart");
            }
            Err(failure) => log_failure("patching a pod for its move or restart", &patch.pod.name, failure),
        },
        Outcome::Eviction { eviction, answer: EvictionAnswer::Refused(status) }
            if eviction.signals_operator =>
        {
            tracing::info!(pod = %eviction.pod.name, namespace = %eviction.pod.namespace, code = status.code,
                "eviction refused as expected; the pod's operator sees the request and moves the pod");
        }
        Outcome::Eviction { eviction, answer: EvictionAnswer::Refused(status) } => {
            tracing::warn!(pod = %eviction.pod.name, namespace = %eviction.pod.namespace, code = status.code,
                message = status.message, "eviction refused");
        }
        Outcome::Eviction { eviction, answer: EvictionAnswer::Unanswered(failure) } => {
            tracing::warn!(pod = %eviction.pod.name, namespace = %eviction.pod.namespace,
                message = failure.message, "eviction without a response");
        }
        _ => {}
    }
}

fn log_failure(action: &str, object: &str, failure: &Failure) {
    if failure.has_changed() {
        tracing::debug!(
            object,
            message = failure.message,
            "{action}: it has changed meanwhile; deciding again"
        );
    } else {
        tracing::warn!(object, message = failure.message, "{action} failed; retrying");
    }
}
