//! What the model of Karpenter reads from a NodePool, and how it drains. `e2e/neighbours/karpenter` asks the real one.

use super::upgrades::{drain_seconds, pool, problems};
use super::*;
use crate::forecast::upgrade::{PoolForecast, Provider};

const NODES: [&str; 3] = ["a", "b", "c"];

/// Returns three nodes that are so full that each needs a new machine.
fn full() -> Objects {
    pool(Provider::Karpenter).service("web", &NODES.repeat(8), 5)
}

fn with_pool(node_pool: &Value) -> PoolForecast {
    full().change("NodePool", "main", node_pool).upgraded()
}

#[test]
fn the_smallest_budget_for_a_drift_counts_while_its_schedule_applies() {
    // The forecast begins on a Friday at 08:00.
    let closed = |schedule, duration| json!([{"nodes": "100%"}, {"nodes": "0", "schedule": schedule, "duration": duration}]);
    for (budgets, minutes) in [
        (json!([{"nodes": "100%"}]), Some(3)),
        (json!([]), Some(3)),
        (json!([{"nodes": "100%"}, {"nodes": "1"}]), Some(9)),
        (json!([{"nodes": "0", "reasons": ["Empty"]}]), Some(3)),
        (json!([{"nodes": "0", "reasons": ["Empty", "Drifted"]}]), None),
        (closed("0 7 * * mon-fri", "3h"), Some(123)),
        (closed("0 7 1 * fri", "3h"), Some(123)),
        (closed("0 9 * * *", "3h"), Some(3)),
        (closed("@daily", "24h"), None),
        (closed("no schedule", "1h"), None),
    ] {
        let pool = with_pool(&json!({"spec": {"disruption": {"budgets": budgets}}}));
        let takes = (pool.result == Verdict::Succeeds).then_some(pool.seconds / 60);
        assert_eq!(takes, minutes, "{budgets}: {pool:#?}");
    }
}

#[test]
fn only_a_static_pool_needs_room_in_its_limits_for_one_more_node() {
    let status = json!({"resources": {"cpu": "12", "nodes": "3"}});
    for (spec, verdict) in [
        (json!({"limits": {"cpu": "12"}}), Verdict::Succeeds),
        (json!({"limits": {"cpu": "11"}}), Verdict::LeavesNodes),
        (json!({"replicas": 3, "limits": {"nodes": 4}}), Verdict::Succeeds),
        (json!({"replicas": 3, "limits": {"nodes": 3}}), Verdict::LeavesNodes),
    ] {
        let pool = with_pool(&json!({"spec": spec, "status": status}));
        assert_eq!(pool.result, verdict, "{spec}: {pool:#?}");
    }
}

#[test]
fn a_pool_that_is_not_ready_starts_no_machine() {
    let pool = with_pool(&json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}}));
    assert!(pool.result == Verdict::LeavesNodes && problems(&pool).contains("is not Ready"), "{pool:#?}");
}

#[test]
fn a_node_stays_if_karpenters_scheduler_finds_no_place_for_a_pod() {
    let beside_agent =
        json!({"labelSelector": {"matchLabels": {"app": "agent"}}, "topologyKey": "kubernetes.io/hostname"});
    for (spec, said) in [
        (json!({"resourceClaims": [{"name": "gpu"}]}), "resource claims"),
        (json!({"nodeSelector": {"kubernetes.io/hostname": "a"}}), "can run only there"),
        (json!({"nodeSelector": {"by-hand": "true"}}), "labels or the taints of new nodes"),
        (
            json!({"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [beside_agent]}}}),
            "DaemonSet",
        ),
    ] {
        let objects = pool(Provider::Karpenter).daemon_set("agent", &["a"], 1).service("job", &["a"], 5);
        let objects = objects.change("Node", "a", &json!({"metadata": {"labels": {"by-hand": "true"}}}));
        let objects = objects.change(
            "DaemonSet",
            "agent",
            &json!({"spec": {"template": {"spec": {"nodeSelector": {"by-hand": "true"}}}}}),
        );
        let pool = objects.change("Pod", "job-0", &json!({"spec": spec})).upgraded();
        assert!(pool.result == Verdict::LeavesNodes && problems(&pool).contains(said), "{pool:#?}");
    }
}

#[test]
fn critical_pods_leave_after_the_others() {
    let slow = json!({"terminationGracePeriodSeconds": 100, "containers": [{"lifecycle": {"preStop": {"sleep": {"seconds": 58}}}}]});
    for (priority, minutes) in [(0, 1), (2_000_000_000, 2)] {
        let objects = pool(Provider::Karpenter).service("dns", &["a"], 5).service("web", &["a"], 5);
        let objects = objects.change("Pod", "", &json!({"spec": slow})).change(
            "Pod",
            "dns",
            &json!({"spec": {"priority": priority}}),
        );
        assert_eq!(drain_seconds(&objects.upgraded(), "a") / 60, minutes);
    }
}

#[test]
fn a_node_that_expires_within_a_day_is_drained_whatever_holds_it() {
    for (lasts, verdict) in [("720h", Verdict::LeavesNodes), ("3h", Verdict::Fails), ("1h", Verdict::Fails)] {
        let claim = json!({"metadata": {"creationTimestamp": time(-7200)}, "spec": {"expireAfter": lasts, "terminationGracePeriod": null}});
        let objects =
            pool(Provider::Karpenter).service("db", &["b"], 5).budget("db", &json!({"maxUnavailable": 0}));
        let pool = objects.grace_period("1h").change("NodeClaim", "", &claim).upgraded();
        assert_eq!(pool.result, verdict, "{pool:#?}");
    }
}

#[test]
fn a_plan_meets_the_same_budgets() {
    for (nodes, verdict) in [("1", Verdict::Succeeds), ("0", Verdict::Fails)] {
        let label = drainplan_model::api::names::REPLACEMENT_REQUIRED;
        let drifted = json!({"metadata": {"labels": {label: "true"}}});
        let budgets = json!({"spec": {"disruption": {"budgets": [{"nodes": nodes}]}}});
        let objects =
            pool(Provider::Karpenter).service("web", &NODES, 5).budget("web", &json!({"maxUnavailable": 1}));
        let objects = objects.change("Node", "", &drifted).change("NodePool", "main", &budgets);
        let selector = json!({"matchLabels": {"karpenter.sh/nodepool": "main"}});
        let answer = forecast(
            &objects.ask(&json!({"nodes": {"selector": selector, "when": [{"label": label}]}, "afterDrain": {"waitFor": "Replacement"}})),
        )
        .unwrap();
        assert_eq!(answer.result, verdict, "{answer:#?}");
    }
}

#[test]
fn no_place_is_sought_for_a_pod_that_cannot_be_evicted() {
    for (budget, verdict) in [
        (json!({"maxUnavailable": 0}), Verdict::ForcesPods),
        (json!({"minAvailable": 1}), Verdict::LeavesNodes),
    ] {
        let claims = json!({"spec": {"resourceClaims": [{"name": "gpu"}]}});
        let objects = pool(Provider::Karpenter).service("model", &["a"], 5).change("Pod", "model", &claims);
        assert_eq!(
            objects.budget("model", &budget).grace_period("1h").upgraded().result,
            verdict,
            "{budget}"
        );
    }
}
