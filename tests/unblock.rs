//! `unblock --dry-run` and its forecast, on the dumps of `tests/dumps/unblock/`.

use super::upgrades::says;

#[test]
fn only_a_volume_for_several_nodes_allows_a_second_pod() {
    says(
        "unblock --dry-run --from unblock/host-data.json --delete-emptydir-data",
        3,
        &["stays blocked", "hostPath volume v"],
    );
    says(
        "unblock --dry-run --from unblock/inline-disk.json",
        3,
        &["stays blocked", "cannot be used on two nodes"],
    );
    says("unblock --dry-run --from unblock/shared-volume.json", 0, &["can start first for 1 workload"]);
}

#[test]
fn a_restart_is_offered_with_its_cost_until_both_have_allowed_it() {
    let label = "kubectl label namespace d drainplan.dev/allow-delete=true";
    says(
        "unblock --dry-run --from unblock/hub.json",
        3,
        &["--restart", "the workload is down for about", label],
    );
    says("unblock --dry-run --restart --from unblock/hub.json", 3, &[label]);
    says(
        "unblock --dry-run --from unblock/hub.json unblock/label.yaml",
        3,
        &["kubectl drainplan unblock --restart"],
    );
    says(
        "unblock --dry-run --restart --from unblock/hub.json unblock/label.yaml",
        0,
        &["restart of 1 pod under PDB hub"],
    );
}

#[test]
fn no_restart_is_offered_for_data_on_the_node() {
    let printed = says(
        "unblock --dry-run --restart --from unblock/host-data.json unblock/label.yaml",
        3,
        &["cannot be restarted"],
    );
    assert!(!printed.contains("if you accept"), "{printed}");
}

#[test]
fn the_forecast_simulates_restarts() {
    let forecast = "forecast --provider eks --from unblock/hub.json";
    says(
        &format!("{forecast} unblock/label.yaml --unblock"),
        3,
        &["stays blocked with unblock", "unblock --restart"],
    );
    says(&format!("{forecast} --unblock --restart"), 3, &["drainplan.dev/allow-delete=true"]);
    says(
        &format!("{forecast} unblock/label.yaml --unblock --restart"),
        0,
        &["would succeed", "d/hub would be restarted"],
    );
}
