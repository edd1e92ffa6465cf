//! The Kubernetes Events of plans: which object each one is about, and how often teams get one.

use std::time::Duration;

use drainplan_model::api::{DrainPlan, EventReason};
use drainplan_model::cluster::{BudgetKey, Cluster, PodKey};
use drainplan_planner::planner::{PlanEvent, Severity, Subject, UnreadablePlan};
use drainplan_planner::reconciler::EventBatch;
use foldhash::HashMap;
use k8s_openapi::api::core::v1::ObjectReference;
use kube::{Resource as _, ResourceExt as _};
use tokio::time::Instant;

use super::events::{Publisher, Series};

/// Minimum time between two events with the same reason on the same pod or budget.
const COOLDOWN: Duration = Duration::from_mins(5);

/// Publishes that a plan cannot be read.
pub fn publish_unreadable(publisher: &Publisher, plan: &UnreadablePlan) {
    let regarding = ObjectReference {
        name: plan.metadata.name.clone(),
        uid: plan.metadata.uid.clone(),
        resource_version: plan.metadata.resource_version.clone(),
        api_version: Some(DrainPlan::api_version(&()).into_owned()),
        kind: Some(DrainPlan::kind(&()).into_owned()),
        ..ObjectReference::default()
    };
    let event = PlanEvent {
        subject: Subject::Plan,
        severity: Severity::Warning,
        reason: EventReason::Unreadable.as_str(),
        action: if plan.is_being_deleted() { "Uncordon" } else { "Wait" },
        note: plan.message(),
    };
    publisher.publish(regarding, event);
}

/// Publishes the events of one outcome. When the plan is gone, only events on its nodes, pods and budgets are published.
pub fn publish(
    publisher: &Publisher,
    cluster: &Cluster,
    cooldown: &mut EventCooldown,
    EventBatch { plan, events }: EventBatch,
) {
    for event in events {
        if event.subject == Subject::Plan {
            let plan = plan.as_ref().map(|plan| plan.name_any());
            tracing::info!(plan, reason = event.reason, "{}", event.note);
        }
        let regarding = match &event.subject {
            Subject::Plan => plan.as_ref().map(|plan| plan.object_ref(&())),
            Subject::Node { .. } | Subject::Workload { .. } => reference_to(cluster, &event.subject),
            // A pod without a grace period is gone before the answer to its deletion arrives.
            Subject::Pod { namespace, name } if event.action == "Delete" => {
                let gone =
                    || ObjectReference { uid: None, ..reference("v1", "Pod", Some(namespace), name, "") };
                Some(reference_to(cluster, &event.subject).unwrap_or_else(gone))
            }
            // A wait is told again and again, but each deletion is news.
            _ if event.action == "Delete" => reference_to(cluster, &event.subject),
            Subject::Pod { .. } | Subject::Budget { .. } => reference_to(cluster, &event.subject)
                .filter(|object| cooldown.allows(object.uid.as_deref().unwrap_or_default(), event.reason)),
        };
        if let Some(regarding) = regarding {
            publisher.publish(regarding, event);
        }
    }
}

/// Returns the reference to a node or a workload, or to a pod or a budget that exists.
pub fn reference_to(cluster: &Cluster, subject: &Subject) -> Option<ObjectReference> {
    Some(match subject {
        Subject::Plan => return None,
        Subject::Node { name, uid } => reference("v1", "Node", None, name, uid),
        Subject::Workload { namespace, owner } => {
            reference(&owner.api_version, &owner.kind, Some(namespace), &owner.name, &owner.uid)
        }
        Subject::Pod { namespace, name } => {
            let key = PodKey { namespace: namespace.as_str().into(), name: name.as_str().into() };
            reference("v1", "Pod", Some(namespace), name, &cluster.pod(&key)?.uid)
        }
        Subject::Budget { namespace, name } => {
            let key = BudgetKey { namespace: namespace.as_str().into(), name: name.as_str().into() };
            reference("policy/v1", "PodDisruptionBudget", Some(namespace), name, &cluster.budget(&key)?.uid)
        }
    })
}

/// Publishes that a controller with `--read-only` does not run a plan.
pub fn publish_not_run(publisher: &Publisher, plan: &DrainPlan) {
    let note = "This plan does not run, because the controller is read-only (--read-only). Install drainplan without readOnly to run \
                plans.";
    let subject = Subject::Plan;
    let severity = Severity::Warning;
    let event = PlanEvent {
        subject,
        severity,
        reason: EventReason::ReadOnly.as_str(),
        action: "Wait",
        note: note.to_owned(),
    };
    publisher.publish(plan.object_ref(&()), event);
}

/// Publishes or renews an event about a lasting state of a budget or a workload.
pub fn renew(publisher: &Publisher, cluster: &Cluster, event: PlanEvent, series: Series) {
    if let Some(regarding) = reference_to(cluster, &event.subject) {
        publisher.renew(regarding, event, series);
    }
}

fn reference(
    api_version: &str,
    kind: &str,
    namespace: Option<&String>,
    name: &str,
    uid: &str,
) -> ObjectReference {
    ObjectReference {
        api_version: Some(api_version.to_owned()),
        kind: Some(kind.to_owned()),
        namespace: namespace.cloned(),
        name: Some(name.to_owned()),
        uid: Some(uid.to_owned()),
        ..ObjectReference::default()
    }
}

/// Limits events on pods and budgets to one in five minutes for each object and reason.
#[derive(Default)]
pub struct EventCooldown {
    published: HashMap<(String, &'static str), Instant>,
}

impl EventCooldown {
    /// Whether an event may be published now. If so, the cooldown starts.
    fn allows(&mut self, uid: &str, reason: &'static str) -> bool {
        let now = Instant::now();
        self.published.retain(|_, at| now.duration_since(*at) < COOLDOWN);
        let key = (uid.to_owned(), reason);
        let is_allowed = !self.published.contains_key(&key);
        if is_allowed {
            self.published.insert(key, now);
        }
        is_allowed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn allows_one_event_in_five_minutes_for_each_object_and_reason() {
        let mut cooldown = EventCooldown::default();
        assert!(cooldown.allows("uid-a", "BudgetNeverAllows"));
        assert!(!cooldown.allows("uid-a", "BudgetNeverAllows"));
        assert!(cooldown.allows("uid-a", "BudgetUnhealthy"), "another reason");
        assert!(cooldown.allows("uid-b", "BudgetNeverAllows"), "another object");
        let moment = Duration::from_millis(1);
        tokio::time::advance(COOLDOWN.saturating_sub(moment)).await;
        assert!(!cooldown.allows("uid-a", "BudgetNeverAllows"), "not yet");
        tokio::time::advance(moment).await;
        assert!(cooldown.allows("uid-a", "BudgetNeverAllows"));
        assert_eq!(cooldown.published.len(), 1, "old entries are removed");
    }
}
