//! Reading status fields that another version of the controller, or a person, wrote in a form that this version does not
//! know.
//!
//! - Most fields are a report, and the next decision writes them again. An unreadable one counts as absent, so that it
//!   does not stop the plan.
//! - An unreadable time also counts as absent. Its clock then starts again, once, so its timeout still ends.
//! - An unreadable `finishedAt` still means that the plan has ended.
//! - An unknown phase of a node could mean anything, so the whole plan counts as unreadable.
//! - So does a plan whose `notes` are no JSON, because without them it would forget a bad update.

use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

/// Reads a value; `None` if it is absent or unreadable.
pub fn value<'de, D: Deserializer<'de>, T: DeserializeOwned>(from: D) -> Result<Option<T>, D::Error> {
    let value = Option::<Value>::deserialize(from)?;
    Ok(value.and_then(|value| serde_json::from_value(value).ok()))
}

/// Reads a list without its unreadable items.
pub fn list<'de, D: Deserializer<'de>, T: DeserializeOwned>(from: D) -> Result<Vec<T>, D::Error> {
    let values = Option::<Vec<Value>>::deserialize(from)?.unwrap_or_default();
    Ok(values.into_iter().filter_map(|value| serde_json::from_value(value).ok()).collect())
}

/// Reads an optional time; 1970 if it is unreadable.
pub fn optional_time<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Time>, D::Error> {
    let value = Option::<Value>::deserialize(from)?;
    Ok(value.map(|value| serde_json::from_value(value).unwrap_or(Time(Timestamp::UNIX_EPOCH))))
}

/// Reads a required time; 1970 if it is absent or unreadable.
pub fn time<'de, D: Deserializer<'de>>(from: D) -> Result<Time, D::Error> {
    Ok(value(from)?.unwrap_or(Time(Timestamp::UNIX_EPOCH)))
}

/// Whether a number is left out when it is written.
#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde asks for a reference")]
pub fn is_zero(value: &i32) -> bool {
    *value == 0
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::api::DrainPlanStatus;

    /// Times that the schema accepts and this program cannot read.
    const UNREADABLE: [&str; 2] = ["9999-12-31T23:59:59Z", "2026-12-31T00:00:00.1234567890123Z"];

    #[test]
    fn unreadable_times_are_absent_and_an_ended_plan_stays_ended() {
        for time in UNREADABLE {
            let status: DrainPlanStatus = serde_json::from_value(json!({
                "startedAt": time, "finishedAt": time, "idleSince": time,
                "nodes": [{"name": "a", "phase": "Draining", "startedAt": time, "deadline": time,
                    "drainedAt": time, "finishedAt": time, "podsLeft": 1, "podsEvicted": 0,
                    "waiting": [{"namespace": "shop", "pod": "web-0", "reason": "BudgetExhausted",
                        "outlook": "WillClear", "message": "wait", "since": time}]}],
                "conditions": [{"type": "Ready", "status": "True", "reason": "Completed", "message": "",
                    "lastTransitionTime": time}],
            }))
            .unwrap();
            assert_eq!((&status.started_at, &status.idle_since), (&None, &None));
            assert!(status.finished_at.is_some());
            let [node] = status.nodes.as_slice() else { panic!("{status:?}") };
            let times = [&node.started_at, &node.deadline, &node.drained_at, &node.finished_at];
            assert_eq!(times, [&None; 4]);
            assert!(node.waiting.is_empty() && status.conditions.is_empty());
        }
    }

    #[test]
    fn drops_unknown_report_fields_but_refuses_an_unknown_node_phase() {
        let status: DrainPlanStatus = serde_json::from_value(json!({
            "phase": "Resting", "progress": 5, "nodeCounts": {"total": 1}, "budgets": ["shop/web"],
            "nextWindow": "2026-12-31T00:00:00Z", "moreDone": ["b"],
        }))
        .unwrap();
        assert_eq!((status.phase, &status.progress, &status.node_counts), (None, &None, &None));
        assert_eq!((status.budgets.len(), status.more_done.len()), (0, 1));
        let node = json!({"name": "a", "phase": "Cooling", "podsLeft": 1, "podsEvicted": 0});
        let unknown = serde_json::from_value::<DrainPlanStatus>(json!({"nodes": [node]}));
        assert!(unknown.unwrap_err().to_string().contains("unknown variant `Cooling`"));
        let cut = serde_json::from_value::<DrainPlanStatus>(json!({"notes": r#"{"worseNodes":["#}));
        assert!(cut.unwrap_err().to_string().contains("status.notes"));
    }
}
