//! What holds the other plans for the nodes of a reboot. Most of it does not hold the reboot, so a person should know.

use drainplan_model::api::{DrainPlan, DrainPlanSpec, Message, NodeReason, Problem, compose};
use jiff::Timestamp;
use kube::ResourceExt as _;

use crate::cli::read::plans::excluded_until;

/// Says why another plan may not work now, and what that means for the reboot.
pub fn warning(other: &DrainPlan, reboot: &DrainPlanSpec, now: Timestamp) -> Option<Problem> {
    let status = other.status.as_ref();
    let mut states = Vec::new();
    let mut consequence = "That does not delay this reboot";
    if let Some(failed) = status.and_then(|status| status.stopped_by.first()) {
        states.push(compose!(
            "is stalled, because node {} failed its maintenance ({})",
            failed.name,
            failed.cause
        ));
        consequence = "This reboot may give more nodes the same update";
    } else if let Some(waiting) = status.and_then(|status| status.waiting_for.as_ref())
        && waiting.known_reason() == Some(NodeReason::AwaitingEarlierNode)
    {
        states.push("waits for a node that may have a bad update".into());
        consequence = "If this reboot includes that node, its other nodes wait until that node is healthy";
    }
    for check in other.spec.checks.iter().filter(|check| !reboot.checks.contains(check)) {
        states.push(compose!("awaits the check {} between nodes", check.name));
    }
    if other.spec.suspend {
        states.push("is suspended".into());
    }
    if let Some(end) = excluded_until(&other.spec, now) {
        states.insert(0, compose!("is in an exclusion until {}", end));
    }
    if states.is_empty() {
        return None;
    }
    let text = compose!(
        "plan {} for these nodes {}. {consequence}.",
        other.name_any(),
        Message::list(&states, Clone::clone)
    );
    Some(Problem::warning(NodeReason::AwaitingOtherPlan, text))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn about(suspend: bool, status: &Value) -> Option<String> {
        let other: DrainPlan = serde_json::from_value(json!({
            "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "weekly"},
            "spec": {"nodes": {"names": ["a", "b"]}, "suspend": suspend}, "status": status,
        }))
        .unwrap();
        warning(&other, &other.spec, Timestamp::UNIX_EPOCH).map(|problem| problem.message.whole())
    }

    #[test]
    fn a_suspension_does_not_hold_the_reboot() {
        assert_eq!(about(false, &Value::Null), None);
        assert_eq!(
            about(true, &Value::Null).unwrap(),
            "plan weekly for these nodes is suspended. That does not delay this reboot."
        );
    }

    #[test]
    fn an_unhealthy_watched_node_may_hold_the_reboot() {
        let status = json!({"waitingFor": {"reason": "AwaitingEarlierNode", "message": "a is not Ready", "since": "1970-01-01T00:00:00Z"}});
        let warning = about(false, &status).unwrap();
        assert!(warning.contains("its other nodes wait"), "{warning}");
    }
}
