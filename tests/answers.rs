//! Questions about the dumps of `tests/dumps/answers/`, to which all commands must give the same answer.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use serde_json::{Value, json};

use super::upgrades::says;

/// Writes a dump with changed objects under a new name, and returns the flag that reads it.
fn variant(dump: &str, name: &str, change: impl FnOnce(&mut Vec<Value>)) -> String {
    let text = std::fs::read_to_string(format!("{}/tests/dumps/{dump}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let mut dump: Value = serde_json::from_str(&text).unwrap();
    change(dump["items"].as_array_mut().unwrap());
    let file = format!("{}/answers-{name}.json", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&file, dump.to_string()).unwrap();
    format!("--from {file}")
}

fn merge(objects: &mut [Value], kind: &str, patch: &Value) {
    objects.iter_mut().filter(|it| it["kind"] == kind).for_each(|it| json_patch::merge(it, patch));
}

#[test]
fn unblock_promises_no_move_that_a_quota_or_an_anti_affinity_prevents() {
    let with_quota = |hard: &str| {
        let quota = json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"namespace": "d", "name": "cap"},
            "spec": {"hard": {"pods": hard}}, "status": {"used": {"pods": "4"}}});
        variant("answers/eighty-percent.json", hard, |objects| objects.push(quota))
    };
    says(
        &format!("unblock --dry-run {}", with_quota("4")),
        3,
        &["✗ d/gate", "ResourceQuota cap has no room"],
    );
    says(&format!("unblock --dry-run {}", with_quota("5")), 0, &["✓ d/gate"]);

    for (key, code, text) in [
        ("kubernetes.io/os", 3, "one replica for each kubernetes.io/os"),
        ("kubernetes.io/hostname", 0, "✓ d/gate"),
    ] {
        let term = json!({"topologyKey": key, "labelSelector": {}});
        let apart = json!({"spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}});
        let from = variant("answers/eighty-percent.json", "apart", |objects| merge(objects, "Pod", &apart));
        says(&format!("unblock --dry-run {from}"), code, &[text]);
    }
}

#[test]
fn unblock_names_the_pods_that_it_leaves_to_an_operator() {
    says("unblock --dry-run --from verdicts/database.json", 0, &["are left to their operators"]);
}

#[test]
fn status_says_when_karpenter_deletes_a_blocked_pod() {
    says("status --from answers/auto-mode-stuck.json", 3, &["Karpenter deletes the pod at", "22:01"]);
    let unlimited = json!({"spec": {"terminationGracePeriod": null}});
    let from = variant("answers/auto-mode-stuck.json", "unlimited", |objects| {
        merge(objects, "NodeClaim", &unlimited);
    });
    assert!(!says(&format!("status {from}"), 3, &["NeverClears"]).contains("Karpenter deletes"));
}

#[test]
fn a_report_for_teams_has_nothing_of_its_author() {
    let from = variant("slow.json", "report", |_| ());
    let printed =
        says(&format!("forecast {from} -o markdown"), 3, &["kubectl patch", "the next sync reverts a patch"]);
    assert!(!printed.contains(env!("CARGO_TARGET_TMPDIR")), "{printed}");
    says(
        "forecast --from answers/eighty-percent.json --unblock -o markdown",
        0,
        &["## Namespace d", "would be moved by unblock"],
    );
}

#[test]
fn an_unknown_operator_that_writes_the_budget_of_a_deployment_is_not_awaited() {
    let from = "--from answers/eighty-percent.json";
    let owner = "KnativeServing serving owns that PDB";
    says(&format!("unblock --dry-run {from}"), 0, &["✓ d/gate"]);
    for command in ["doctor", "explain n1", "forecast"] {
        let printed = says(&format!("{command} {from}"), 3, &[owner]);
        assert!(!printed.contains("doctor --fix") && !printed.contains("kubectl patch"), "{printed}");
    }
}

#[test]
fn a_node_is_blocked_if_its_budget_cannot_spare_all_tied_pods() {
    for command in ["explain n1", "explain n1 -n d", "forecast --nodes n1"] {
        let command = format!("{command} --from answers/broker-and-controller.json");
        let printed = says(&command, 3, &["can run only on this node", "broker-0 and voter-0"]);
        assert!(!printed.contains("allow 2 unavailable"), "{printed}");
    }
    says("unblock --dry-run --from answers/broker-and-controller.json", 3, &["can run only on one node"]);
}

#[test]
fn a_pending_pod_comes_before_a_guess_about_an_operator() {
    let cause = ["finds no node for virt-launcher-vm-b", "didn't match Pod's node affinity"];
    let printed = says("status --from answers/vm-cpu-stuck.json", 3, &cause);
    assert!(!printed.contains("probably"), "{printed}");
}

#[test]
fn no_remedy_adds_a_replica_to_what_must_not_run_twice() {
    for command in ["explain n1", "forecast --all", "doctor"] {
        let printed = says(&format!("{command} --from unblock/hub.json"), 3, &["maxUnavailable"]);
        for advice in ["2 replicas", "two replicas", "second replica"] {
            assert!(!printed.contains(advice), "{printed}");
        }
    }
}

#[test]
fn no_remedy_takes_the_majority_of_a_stateful_set() {
    let printed = says("forecast --from answers/quorum-advice.json", 3, &["--pools", "--termination"]);
    assert!(!printed.contains("maxUnavailable"), "{printed}");
}

#[test]
fn a_message_names_the_rollout_and_not_its_replica_set() {
    let from = variant("answers/eighty-percent.json", "rollout", |objects| {
        objects.retain(|it| it["kind"] != "Deployment");
        let owner = json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout", "name": "gate", "uid": "r", "controller": true});
        merge(objects, "ReplicaSet", &json!({"metadata": {"ownerReferences": [owner]}}));
        merge(objects, "PodDisruptionBudget", &json!({"metadata": {"ownerReferences": null}}));
    });
    says(&format!("unblock --dry-run {from}"), 3, &["Rollout gate is not a Deployment"]);
}

#[test]
fn budgets_marks_one_that_blocks_only_at_the_minimum_of_its_autoscaler() {
    says("budgets -A --from hpa-day.json", 3, &["NeverAllows(later)"]);
}
