//! Wrong standing plans.

use serde_json::{Value, json};

use super::wrong::{MAY_BE_ZERO, Wrong, wrong};

/// Returns a plan whose only error is its entry of `nodes.when`.
fn signal(signal: &Value, says: &str) -> Wrong {
    wrong(json!({"nodes": {"when": [signal]}}), says)
}

pub fn wrong_signals() -> Vec<Wrong> {
    const DEAD: &str = "no eviction ends on a node that is not Ready, so a plan cannot repair it";
    const ONE_KIND: &str = "set exactly one of condition, taint and label";
    const MISPLACED: &str = "status and contains belong to a condition, and value to a taint or a label";
    const ENDLESS: &str = "set nodes.when or afterDrain.kubeletVersion";
    const NO_SIGNALS: &str = "nodes.maxSignalled counts the nodes with a condition or a taint of nodes.when";
    const KEY: &str = "must be a label key: up to 63 letters";
    let long = "x".repeat(400);
    let limit = |when: Value, limit: Value, says: &str| {
        wrong(json!({"nodes": {"when": when, "maxSignalled": limit}}), says)
    };
    vec![
        signal(&json!({"condition": "Ready", "status": "False"}), DEAD),
        signal(&json!({"taint": "node.kubernetes.io/unreachable"}), DEAD),
        signal(&json!({"taint": "node.kubernetes.io/not-ready"}), DEAD),
        signal(&json!({"condition": "Sick", "taint": "sick"}), ONE_KIND),
        signal(&json!({"for": "1m"}), ONE_KIND),
        signal(&json!({"condition": "Sick=True"}), "one type of condition"),
        signal(&json!({"taint": "sick", "value": "yes:NoSchedule"}), "must be a label value"),
        signal(&json!({"label": "sick", "contains": "Reboot"}), MISPLACED),
        signal(&json!({"taint": "sick", "status": "True"}), MISPLACED),
        signal(&json!({"condition": "Sick", "value": "yes"}), MISPLACED),
        signal(&json!({"condition": "Sick", "status": "Maybe"}), r#"must be "True", "False" or "Unknown""#),
        signal(&json!({"condition": "Sick", "status": "Certainly"}), "may not be more than 7"),
        signal(&json!({"condition": ""}), "be at least 1 char"),
        signal(&json!({"condition": "Sick", "contains": long}), "may not be more than 128"),
        signal(&json!({"condition": "Sick", "for": "a while"}), MAY_BE_ZERO),
        signal(&json!({"taint": "a b"}), KEY),
        signal(&json!({"label": "a b"}), KEY),
        signal(&json!({"label": "sick", "value": long}), "may not be more than 63"),
        wrong(json!({"nodes": {"when": vec![json!({"label": "sick"}); 11]}}), "must have at most 10 items"),
        wrong(json!({"repeat": "WhenNeeded"}), ENDLESS),
        wrong(json!({"repeat": "WhenNeeded", "nodes": {"when": []}}), ENDLESS),
        limit(json!([{"label": "sick"}]), json!(1), NO_SIGNALS),
        limit(Value::Null, json!(1), NO_SIGNALS),
        limit(json!([{"condition": "Sick"}]), json!("101%"), "or a percentage up to 100%"),
    ]
}
