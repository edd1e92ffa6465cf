//! The retries of a Job, as its spec and status tell them.

use serde_json::{Value, json};

use super::{Cluster, ObjectEvent, ObjectKind, WireObject};

fn retries(spec: &Value, status: &Value) -> (Option<u32>, Option<u32>) {
    let job = json!({"metadata": {"namespace": "shop", "name": "export", "uid": "1"}, "spec": spec, "status": status});
    let mut cluster = Cluster::new();
    cluster.observe(ObjectEvent::Applied(WireObject::decode(ObjectKind::Job, &job.to_string())));
    let job = cluster.job("1").unwrap();
    (job.retries_left, job.retries_per_index)
}

#[test]
fn failed_pods_use_up_the_retries() {
    let failed = json!({"failed": 1, "uncountedTerminatedPods": {"failed": ["a"]}});
    assert_eq!(retries(&json!({}), &json!({})), (Some(6), None));
    assert_eq!(retries(&json!({"backoffLimit": 3}), &failed), (Some(1), None));
    assert_eq!(retries(&json!({"backoffLimit": 1}), &failed), (Some(0), None));
    assert_eq!(retries(&json!({"backoffLimitPerIndex": 2}), &failed), (None, Some(2)));
}

#[test]
fn the_first_rule_that_can_match_an_evicted_pod_decides() {
    let ignore = json!({"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]});
    let fail = |operator, code| json!({"action": "FailJob", "onExitCodes": {"operator": operator, "values": [code]}});
    for (rules, left) in [
        (json!([ignore, fail("NotIn", 0)]), None),
        (json!([fail("NotIn", 0), ignore]), Some(0)),
        (json!([fail("In", 143)]), Some(0)),
        (json!([fail("In", 42)]), Some(6)),
    ] {
        assert_eq!(retries(&json!({"podFailurePolicy": {"rules": rules}}), &json!({})).0, left, "{rules}");
    }
}
