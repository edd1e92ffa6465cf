//! `forecast` and `doctor` on the dumps of `tests/dumps/`: three nodes of a provider, with one difficulty each.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::process::Command;

use serde_json::{Value, json};

/// Returns the exit code, and all that was printed as one line.
pub fn run(command: &str) -> (i32, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-drainplan"))
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/dumps"))
        .env_clear()
        .args(command.split(' '))
        .output()
        .unwrap();
    let printed = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
    (output.status.code().unwrap(), printed.split_whitespace().collect::<Vec<_>>().join(" "))
}

#[track_caller]
pub fn says(command: &str, code: i32, texts: &[&str]) -> String {
    let (exit, printed) = run(command);
    assert!(exit == code && texts.iter().all(|text| printed.contains(text)), "exit {exit}: {printed}");
    printed
}

#[test]
fn doctor_judges_at_the_minimum_and_points_to_the_forecast() {
    let texts = ["whenever HorizontalPodAutoscaler web is at its minimum", "forecast --from hpa-day.json"];
    says("doctor --from hpa-day.json", 3, &texts);
    says("doctor --from slow.json", 0, &["forecast --from slow.json"]);
    says("forecast --from hpa-day.json", 3, &["may fail", "raise minReplicas"]);
}

#[test]
fn slow_pods_fail_on_eks_and_the_remedy_is_possible_there() {
    let texts =
        ["fails at the first node, when a drain has taken 15m", "In PDB d/jvm write maxUnavailable: 2"];
    let printed = says("forecast --from slow.json", 3, &texts);
    assert!(!printed.contains("timeout"), "{printed}");
    says("forecast --from slow.json --provider aks", 0, &["AKS", "succeeds"]);
    says("forecast --from slow.json --provider eks --timeout 30m", 0, &["more than 30m"]);
}

#[test]
fn eks_adds_room_in_each_zone_first() {
    says("forecast --from full.json", 0, &["1 node pool would succeed"]);
    says("forecast --from spread.json", 0, &["1 node pool would succeed"]);
}

#[test]
fn workloads_that_lose_all_ready_pods_are_named_with_their_cause() {
    let texts = [
        "Deployment d/loose would be down for 10s in the upgrade, because its PDB lets all replicas go at once",
        "Deployment d/api would be down for 10s in the upgrade, because its replicas run on one node and have no PDB",
    ];
    assert!(!says("forecast --from unprotected.json", 0, &texts).contains("d/web"));
    let of_plan = says("forecast --from unprotected.json --nodes n1,n2,n3 --wait-for Deletion", 0, &[]);
    assert!(!of_plan.contains("no room"), "{of_plan}");
}

#[test]
fn a_plan_that_waits_for_deletions_counts_the_time_that_it_names() {
    let texts = [", 15m ", "counts 5m for the maintenance", "at its minimum"];
    says("forecast --from hpa-day.json --nodes n1,n2,n3 --wait-for Deletion", 0, &texts);
}

#[test]
fn karpenter_leaves_the_node_of_a_protected_pod() {
    let texts = ["leaves 1 node untouched", "Pod d/keep-r-0 of Deployment d/keep blocks node n1"];
    says("forecast --from karpenter.json", 3, &texts);
}

#[test]
fn programs_get_a_result_for_each_pool_and_node() {
    let report: Value = serde_json::from_str(&says("forecast --from slow.json -o json", 3, &[])).unwrap();
    let pool = &report["pools"][0];
    assert_eq!(json!([pool["name"], pool["provider"], pool["result"]]), json!(["ng", "EKS", "Fails"]));
    let first = json!({"name": "n1", "result": "Fails", "startsAfter": 180, "endsAfter": 1080});
    assert_eq!((&pool["nodes"][0], &pool["nodes"][2]["result"]), (&first, &json!("NotReached")));
    assert_eq!((&pool["seconds"], &pool["assumed"]["timeoutSeconds"]), (&json!(1080), &json!(900)));
    assert_eq!(pool["problems"][0]["reason"], "BudgetExhausted");
}

#[test]
fn flags_that_no_provider_has_are_refused() {
    says("forecast --from full.json --provider eks --nodes n1,n7", 1, &["there is no node n7"]);
    for flags in [
        "--provider ec2",
        "--provider eks --wait-for Reboot",
        "--provider eks -l a=b",
        "--provider eks --strategy blue-green",
    ] {
        let (exit, printed) = run(&format!("forecast --from full.json {flags}"));
        assert!(matches!(exit, 1 | 2) && printed.contains("rror"), "{flags}: exit {exit}: {printed}");
    }
}

#[test]
fn a_selector_alone_means_a_plan_and_leads_to_the_provider() {
    says(
        "forecast --from slow.json -l eks.amazonaws.com/nodegroup=ng --timeout 1h",
        0,
        &["add --provider eks"],
    );
    let of_plan = says("forecast --from unprotected.json --nodes n1 --wait-for Deletion", 0, &[]);
    assert!(!of_plan.contains("--provider"), "{of_plan}");
}

#[test]
fn a_dump_without_pdbs_is_not_taken_for_a_cluster_without_them() {
    let mut dump: Value = serde_json::from_str(include_str!("dumps/slow.json")).unwrap();
    dump["items"].as_array_mut().unwrap().retain(|object| object["kind"] != "PodDisruptionBudget");
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/without-pdbs.json");
    std::fs::write(file, dump.to_string()).unwrap();
    says(&format!("forecast --from {file}"), 3, &["have no PDB at all"]);
}

#[test]
fn explain_offers_unblock_before_a_change_of_the_budget() {
    let (_, printed) = run("explain --all --from verdicts/blocked.json");
    assert!(
        printed.to_lowercase().contains("run kubectl drainplan unblock during the drain, or in pdb"),
        "{printed}"
    );
}
