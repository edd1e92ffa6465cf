//! The responses of the simulated API server.

use std::sync::Arc;

use drainplan_explain::budget::{self, Cause};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, names};
use drainplan_model::cluster::{PodKey, Scale};
use drainplan_planner::planner::Evict;
use jiff::Timestamp;
use kube::core::response::{StatusCause, StatusDetails};
use kube::core::{ObjectMeta, Status};
use serde_json::Value;

use super::store::{Store, whole_second};

/// The API server's refusal of a request.
pub type Refused = Box<Status>;

/// Returns an error without details.
pub fn refused(code: u16, reason: &str, message: impl Into<String>) -> Refused {
    Box::new(Status { code, reason: reason.to_owned(), message: message.into(), ..Status::default() })
}

fn not_found(what: &str, name: &str) -> Refused {
    refused(404, "NotFound", format!("{what} \"{name}\" not found"))
}

/// Writes the status of a plan, unless the plan has changed since it was read. Absent fields are removed.
pub fn write_status(
    store: &mut Store,
    read: &DrainPlan,
    status: DrainPlanStatus,
) -> Result<Arc<DrainPlan>, Refused> {
    let plan = as_read(store, &read.metadata)?;
    if plan.status.as_ref() == Some(&status) {
        return Ok(plan);
    }
    let metadata = plan.metadata.clone();
    let spec = plan.spec.clone();
    Ok(store.put_plan(DrainPlan { metadata, spec, status: Some(status) }))
}

/// Returns a status as the API server keeps it: times have whole seconds.
pub fn as_kept(status: &DrainPlanStatus) -> Result<DrainPlanStatus, Refused> {
    let wire = serde_json::to_value(status).and_then(serde_json::from_value);
    wire.map_err(|error| refused(422, "Invalid", error.to_string()))
}

/// Sets or removes the finalizer of a plan, unless the plan has changed since it was read. Returns `None` if that
/// deletes it.
pub fn set_finalizer(
    store: &mut Store,
    read: &ObjectMeta,
    present: bool,
) -> Result<Option<Arc<DrainPlan>>, Refused> {
    let mut plan = match as_read(store, read) {
        Ok(plan) => Arc::unwrap_or_clone(plan),
        Err(status) if status.code == 404 => return Ok(None),
        Err(status) => return Err(status),
    };
    if present && plan.metadata.deletion_timestamp.is_some() {
        return Err(refused(422, "Invalid", "no new finalizers can be added if the object is being deleted"));
    }
    let finalizers = plan.metadata.finalizers.get_or_insert_default();
    finalizers.retain(|finalizer| finalizer != names::FINALIZER);
    if present {
        finalizers.push(names::FINALIZER.to_owned());
    }
    Ok(Some(store.put_plan(plan)))
}

/// Annotates a plan as ended, unless it has changed since it was read.
pub fn mark_ended(
    store: &mut Store,
    read: &ObjectMeta,
    value: String,
) -> Result<Option<Arc<DrainPlan>>, Refused> {
    let mut plan = Arc::unwrap_or_clone(as_read(store, read)?);
    plan.metadata.annotations.get_or_insert_default().insert(names::ENDED.to_owned(), value);
    Ok(Some(store.put_plan(plan)))
}

fn as_read(store: &Store, read: &ObjectMeta) -> Result<Arc<DrainPlan>, Refused> {
    let name = read.name.clone().unwrap_or_default();
    let plan = store.plan(&name).ok_or_else(|| not_found("drainplans.drainplan.dev", &name))?;
    if plan.metadata.resource_version != read.resource_version {
        return Err(refused(
            409,
            "Conflict",
            "the object has been modified; please apply your changes to it",
        ));
    }
    Ok(Arc::clone(plan))
}

/// Patches a node by a JSON patch.
pub fn patch_node(store: &mut Store, name: &str, patch: &Value, manager: &str) -> Result<(), Refused> {
    let node = store.cluster().node(name).ok_or_else(|| not_found("nodes", name))?;
    let patched = node.patched(patch, manager).map_err(|why| refused(422, "Invalid", why))?;
    if patched != **node {
        store.put_node(patched);
    }
    Ok(())
}

/// Returns the uids of the pods of a node.
pub fn list_pods(store: &Store, node: &str) -> Vec<String> {
    store.cluster().pods_on(node).map(|pod| pod.uid.to_string()).collect()
}

/// Returns the uid of a pod, and whether it is terminating.
pub fn look(store: &Store, key: &PodKey) -> Option<(String, bool)> {
    store.cluster().pod(key).map(|pod| (pod.uid.to_string(), pod.terminating()))
}

/// Returns the scale of an owner.
pub fn read_scale(store: &Store, owner: &str) -> Scale {
    store.cluster().scale(owner).cloned().unwrap_or(Scale::Gone)
}

/// Evicts a pod as `eviction.go: Create` does it; returns whether that was charged to a budget.
///
/// A wrong uid is found out only by the deletion at the end, after the budget was charged.
pub fn evict(
    store: &mut Store,
    eviction: &Evict,
    own_grace_seconds: i64,
    now: Timestamp,
) -> Result<bool, Refused> {
    let key = &eviction.pod;
    let pod = store.cluster().pod(key).cloned().ok_or_else(|| not_found("pods", &key.name))?;
    let verdict = budget::verdict(store.cluster(), &pod);
    let charged = match verdict.cause {
        Cause::NotCounted
        | Cause::NoBudget
        | Cause::UnhealthyAlwaysAllowed
        | Cause::UnhealthyOfHealthyBudget => false,
        Cause::Allowed => {
            charge(store, key, now);
            true
        }
        other => return Err(why_not(store, other, key)),
    };
    if pod.uid != eviction.uid {
        return Err(refused(
            409,
            "Conflict",
            format!(
                "the UID in the precondition ({}) does not match the UID in record ({})",
                eviction.uid, pod.uid
            ),
        ));
    }
    store.evict_pod(key, eviction.grace_period_seconds.unwrap_or(own_grace_seconds), now);
    Ok(charged)
}

/// `checkAndDecrement`.
fn charge(store: &mut Store, key: &PodKey, now: Timestamp) {
    let Some(pod) = store.cluster().pod(key) else { return };
    let Some(mut budget) = store.cluster().budgets_of(pod).next().map(|budget| (**budget).clone()) else {
        return;
    };
    budget.status.disruptions_allowed -= 1;
    budget.status.disrupted_pods.insert(key.name.clone(), whole_second(now));
    store.put_budget(budget);
}

fn why_not(store: &Store, cause: Cause, key: &PodKey) -> Refused {
    let names: Vec<&str> = store
        .cluster()
        .pod(key)
        .into_iter()
        .flat_map(|pod| store.cluster().budgets_of(pod))
        .map(|budget| &*budget.name)
        .collect();
    let name = names.first().copied().unwrap_or_default();
    let budget_says = |code, reason: &str, retry_after_seconds, why: String| {
        let cause = StatusCause { reason: "DisruptionBudget".to_owned(), message: why, field: String::new() };
        let details = details(cause, retry_after_seconds);
        let message = "Cannot evict pod as it would violate the pod's disruption budget.".to_owned();
        let status = Status { code, reason: reason.to_owned(), message, ..Status::default() };
        Box::new(Status { details: Some(details), ..status })
    };
    match cause {
        Cause::SeveralBudgets => refused(
            500,
            "",
            "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.",
        ),
        Cause::StillProcessing => budget_says(
            429,
            "TooManyRequests",
            10,
            format!("The disruption budget {name} is still being processed by the server."),
        ),
        Cause::NegativeAllowance | Cause::TooManyDisruptedPods => budget_says(
            403,
            "Forbidden",
            0,
            format!("The disruption budget {name} does not allow evicting pods currently"),
        ),
        Cause::NamespaceTerminating => {
            let cause = StatusCause {
                reason: "NamespaceTerminating".to_owned(),
                message: String::new(),
                field: String::new(),
            };
            let details = details(cause, 0);
            Box::new(Status {
                details: Some(details),
                ..*refused(403, "Forbidden", "the namespace is being terminated")
            })
        }
        _ => budget_says(
            429,
            "TooManyRequests",
            0,
            format!("The disruption budget {name} does not allow evicting pods currently"),
        ),
    }
}

fn details(cause: StatusCause, retry_after_seconds: u32) -> StatusDetails {
    StatusDetails {
        name: String::new(),
        group: String::new(),
        kind: String::new(),
        uid: String::new(),
        causes: vec![cause],
        retry_after_seconds,
    }
}

/// Returns a refusal that the request has not caused.
pub(super) fn unrelated_refusal(code: u16) -> Refused {
    let (reason, message) = match code {
        403 => {
            ("Forbidden", "pods is forbidden: User \"drainplan\" cannot create resource \"pods/eviction\"")
        }
        409 => ("Conflict", "the object has been modified"),
        422 => ("Invalid", "ValidatingAdmissionPolicy 'keep' with binding 'keep' denied request: not now"),
        429 => ("TooManyRequests", "too many requests, please try again later"),
        500 => ("InternalError", "failed calling webhook \"keep.example.com\": connection refused"),
        _ => ("ServiceUnavailable", "the server is currently unable to handle the request"),
    };
    Box::new(Status { code, reason: reason.to_owned(), message: message.to_owned(), ..Status::default() })
}
