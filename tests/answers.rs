//! Questions about the dumps of `tests/dumps/answers/`, to which all commands must give the same answer.

use super::upgrades::says;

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
    for command in ["explain n1", "forecast --nodes n1"] {
        let command = format!("{command} --from answers/broker-and-controller.json");
        let printed = says(&command, 3, &["can run only on this node", "broker-0 and voter-0"]);
        assert!(!printed.contains("allow 2 unavailable"), "{printed}");
    }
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
