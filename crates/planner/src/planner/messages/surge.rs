//! Sentences about pods that move with an extra replica.

use jiff::Timestamp;

use crate::api::words::count;
use crate::api::{Message, SurgedDeployment, compose};

/// Adds to the message of a waiting pod why it did not move with an extra replica.
pub fn surge_failed(message: &Message, at: Timestamp, why: &str, retry_at: Option<Timestamp>) -> Message {
    let next =
        retry_at.map_or_else(|| "It is not tried again".into(), |at| compose!("The next try is at {}", at));
    compose!(
        "{} The move with an extra replica (spec.pods.surge) failed at {}: {why}. {}.",
        message,
        at,
        next
    )
}

/// A pod begins to move.
pub fn surge_begins(plan: &str, surge: &SurgedDeployment) -> String {
    let SurgedDeployment { namespace, name, pod, replicas, .. } = surge;
    let more = count(usize::try_from(*replicas).unwrap_or(0) + 1, "replica");
    format!(
        "plan {plan} moves pod {namespace}/{pod} with an extra replica: Deployment {name} runs {more} instead of {replicas} until \
         the new pod is Ready"
    )
}

/// A pod did not move.
pub fn surge_ended(plan: &str, surge: &SurgedDeployment, why: &str) -> String {
    let SurgedDeployment { namespace, name, pod, .. } = surge;
    format!(
        "plan {plan} could not move pod {namespace}/{pod} with an extra replica of Deployment {name}: {why}"
    )
}

/// Somebody else has changed the scale meanwhile.
pub fn scaled_by_others(autoscaler: Option<&str>, deployment: &str, replicas: i32) -> String {
    let who = autoscaler.map_or_else(
        || "somebody else".to_owned(),
        |name| format!("HorizontalPodAutoscaler {name} probably"),
    );
    format!(
        "{who} has scaled Deployment {deployment} to {}, and the plan does not change that",
        count(replicas, "replica")
    )
}

/// The Deployment has the extra replica, and does not say whose it is.
pub fn scale_not_recorded(deployment: &str, replicas: i32) -> String {
    format!(
        "the managedFields of Deployment {deployment} do not say who has added a replica, so it is scaled back to {replicas}. \
         Check whether an admission webhook removes managedFields"
    )
}

/// The scheduler finds no node for the new pod.
pub fn no_room(pod: &str, why: &str) -> String {
    format!(
        "the scheduler finds no node for the new pod {pod} (“{}”)",
        why.split(" preemption: ").next().unwrap_or(why)
    )
}

/// The ReplicaSet cannot create the new pod.
pub fn no_new_pod(why: &str) -> String {
    format!("its ReplicaSet cannot create a new pod (“{why}”)")
}
