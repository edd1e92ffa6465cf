//! `forecast` on the dumps of `tests/dumps/` in which a careless plan would lose data, or leave pods without a node.

use super::upgrades::says;

#[test]
fn the_last_worker_waits_unless_the_plan_accepts_pods_without_a_node() {
    let texts =
        ["n3 - - - blocked", "it would stay cordoned after its drain", "spec.pace.awaitCapacity: false"];
    let printed = says("forecast --from workers.json -f keep-cordoned.yaml", 3, &texts);
    assert!(!printed.contains("no room on other nodes"), "{printed}");
    assert!(!printed.contains("NO ROOM FOR") && printed.matches("- blocked").count() == 1, "{printed}");
    says("forecast --from workers.json --nodes n1,n2 --then KeepCordoned", 0, &["will be done"]);
    let accepting =
        "forecast --from workers.json --nodes n1,n2,n3 --then KeepCordoned --set pace.awaitCapacity=false";
    says(accepting, 0, &["will be done", "NO ROOM FOR"]);
}

#[test]
fn each_database_on_a_host_path_blocks_its_node_until_a_rule_gives_it_up() {
    let command = "forecast --from workers-host-data.json --nodes n1";
    let texts = ["2 pods cannot be evicted", "d/mysql-r-0", "(/usr/local/mysql/data)", "allow: [NodeData]"];
    says(command, 3, &texts);
    says(&format!("{command} --delete-emptydir-data"), 3, &texts);
    let texts = ["2 workloads can start on another node, without the data"];
    says(&format!("{command} --set pods.rules=[{{\"allow\":[\"NodeData\"]}}]"), 0, &texts);
    says("forecast --from workers-host-data.json --nodes n2", 0, &["will be done"]);
}

#[test]
fn karpenter_gets_no_node_with_a_local_volume() {
    let texts = [
        "PersistentVolume pv0 (claim data-0)",
        "PersistentVolume pv2 (claim data-2)",
        "deleted with the node",
    ];
    let printed = says("forecast --from karpenter-disk-drifted.json -f new-images.yaml", 3, &texts);
    assert_eq!(printed.matches("- blocked").count(), 3, "{printed}");
}

#[test]
fn karpenter_adds_no_node_to_a_node_group_of_eks() {
    let texts = ["n3 - - - blocked", "pod acme/addon-", "matches no other node"];
    let printed = says("forecast --from fixed-group.json -f old-pool.yaml", 3, &texts);
    assert!(!printed.contains("the autoscaler"), "{printed}");
}

#[test]
fn a_rule_for_the_order_gives_up_no_data() {
    let texts = ["n1 - - - blocked", "# Deployment d/store: hostPath volume v (/srv/store)"];
    says("forecast --from store.json -f order.yaml", 3, &texts);
    says("forecast --from store.json --nodes n2", 0, &["will be done"]);
}

#[test]
fn a_rule_frees_one_workload_with_an_empty_dir() {
    let printed =
        says("forecast --from scratch.json -f allow.yaml", 3, &["n1 - - - blocked", "d/proxy (/tmp)"]);
    assert_eq!(printed.matches("- blocked").count(), 1, "{printed}");
}

#[test]
fn the_printed_rule_frees_its_workload_and_no_other() {
    let rule = "{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: d}}, podSelector: {matchLabels: {app: metrics}}, \
                allow: [EmptyDir]}";
    let listed = format!("# Deployment d/metrics: /prometheus - {rule}");
    let printed = says("forecast --from scratch.json --nodes n1", 3, &[&listed]);
    assert!(!printed.contains("emptyDir: Evict") && !printed.contains("proxy"), "{printed}");
    let pasted = format!("--set pods.rules=[{}]", rule.replace(' ', "\t"));
    says(&format!("forecast --from scratch.json --nodes n1 {pasted}"), 0, &["will be done"]);
    says(&format!("forecast --from scratch.json --nodes n2 {pasted}"), 3, &["# Deployment d/proxy: /tmp"]);
}

#[test]
fn a_plan_without_work_fails_its_forecast_if_its_next_run_would() {
    says(
        "forecast --from scratch.json -f idle.yaml",
        3,
        &["Its next run would fail", "d/metrics: /prometheus"],
    );
}

#[test]
fn rules_that_a_second_key_would_drop_are_an_error() {
    says("forecast --from scratch.json -f twice.yaml", 1, &["line 9 repeats the key rules"]);
}

#[test]
fn the_page_of_a_forecast_has_the_rule_too() {
    let listed = "<pre># Deployment d/metrics: /prometheus - {namespaceSelector:";
    says("forecast --from scratch.json --nodes n1 -o html", 3, &[listed]);
}

#[test]
fn an_upgrade_names_the_empty_dirs_that_it_deletes_and_still_succeeds() {
    let printed =
        says("forecast --from scratch.json", 0, &["would succeed", "emptyDir volumes of 2 workloads"]);
    assert!(!printed.contains("/prometheus"), "{printed}");
    says(
        "forecast --from scratch.json --all",
        0,
        &["Deployment d/metrics would lose the data in its emptyDir volumes: /prometheus"],
    );
}

#[test]
fn an_autoscaler_does_not_count_for_a_pool_whose_nodes_all_leave() {
    let printed = says(
        "forecast --from retired-pool.json -f retired-pool.yaml",
        3,
        &["n2 - - - blocked", "might then find no node"],
    );
    assert!(!printed.contains("from the autoscaler"), "{printed}");
    says("forecast --from retired-pool.json --nodes n1 --then KeepCordoned", 0, &["will be done"]);
}
