//! What the files of each tool say about a pool.

use drainplan_model::api::IntOrPercent;
use serde_json::{Value, json};

use super::*;
use crate::forecast::question::strategy::AtLimit;

fn read(text: &str) -> Result<Vec<PoolSettings>, PoolFileError> {
    read_pools(text, jiff::Timestamp::constant(1_800_000_000, 0))
}

fn updated(kind: &str, before: &Value, change: &Value, unknown: &Value) -> PoolSettings {
    let mut after = before.clone();
    json_patch::merge(&mut after, change);
    let change = json!({"actions": ["update"], "before": before, "after": after, "after_unknown": unknown});
    let plan = json!({"format_version": "1.2", "resource_changes": [{"mode": "managed", "type": kind, "change": change}]});
    read(&plan.to_string()).unwrap().remove(0)
}

#[test]
fn eks_is_updated_with_the_old_numbers_and_the_new_force() {
    let before = json!({"node_group_name": "a", "version": "1.33", "force_update_version": null,
        "update_config": [{"max_unavailable": 0, "max_unavailable_percentage": 33, "update_strategy": ""}]});
    let change =
        json!({"version": "1.34", "force_update_version": true, "update_config": [{"max_unavailable": 1}]});
    let strategy = updated("aws_eks_node_group", &before, &change, &json!({})).strategy.unwrap();
    assert_eq!(
        (strategy.at_once, strategy.at_limit),
        (IntOrPercent::Percent("33%".into()), AtLimit::ForcesPods)
    );
}

#[test]
fn only_some_changes_replace_the_nodes() {
    let eks = json!({"node_group_name": "a", "launch_template": [{"version": "3"}], "scaling_config": [{"desired_size": 3}]});
    let gke = json!({"name": "a", "node_config": [{"machine_type": "e2", "labels": {}, "disk_size_gb": 50}]});
    let config = |disk: u8, team: &str| json!({"node_config": [{"machine_type": "e2", "labels": {"team": team}, "disk_size_gb": disk}]});
    let aks = json!({"default_node_pool": [{"name": "a", "orchestrator_version": "1.33", "zones": null}]});
    let pool = |version: &str| json!({"default_node_pool": [{"name": "a", "orchestrator_version": version, "zones": []}]});
    let none = json!({});
    for (kind, before, change, unknown, planned) in [
        (
            "aws_eks_node_group",
            &eks,
            json!({"tags": {"a": "b"}}),
            &json!({"launch_template": [{}]}),
            Planned::Keeps,
        ),
        (
            "aws_eks_node_group",
            &eks,
            json!({"launch_template": [{}]}),
            &json!({"launch_template": [{"version": true}]}),
            Planned::Replaces,
        ),
        ("aws_eks_node_group", &eks, json!({}), &json!({"release_version": true}), Planned::Replaces),
        ("aws_eks_node_group", &eks, json!({"scaling_config": [{"desired_size": 4}]}), &none, Planned::Keeps),
        (
            "aws_eks_node_group",
            &eks,
            json!({"scaling_config": [{"desired_size": 2}]}),
            &none,
            Planned::Replaces,
        ),
        ("aws_eks_node_group", &eks, json!({}), &json!({"taint": true}), Planned::Replaces),
        (
            "aws_eks_node_group",
            &eks,
            json!({}),
            &json!({"scaling_config": [{"desired_size": true}]}),
            Planned::Replaces,
        ),
        ("aws_eks_node_group", &eks, json!({"a_key_of_next_year": true}), &none, Planned::Replaces),
        ("google_container_node_pool", &gke, config(50, "b"), &none, Planned::Keeps),
        ("google_container_node_pool", &gke, config(99, "b"), &none, Planned::Replaces),
        ("azurerm_kubernetes_cluster", &aks, pool("1.33"), &none, Planned::Keeps),
        ("azurerm_kubernetes_cluster", &aks, pool("1.34"), &none, Planned::Replaces),
    ] {
        assert_eq!(updated(kind, before, &change, unknown).planned, Some(planned), "{kind}: {change}");
    }
}

#[test]
fn a_state_has_pools_in_each_module_and_none_in_data_sources() {
    let resource = |mode: &str, name: &str| json!({"mode": mode, "type": "aws_eks_node_group", "values": {"node_group_name": name}});
    let inner = json!({"child_modules": [{"resources": [resource("managed", "deep")]}]});
    let state = json!({"format_version": "1.0", "values": {"root_module": {"resources": [resource("data", "seen")], "child_modules": [inner]}}});
    let pools = read(&state.to_string()).unwrap();
    assert_eq!(pools.iter().map(|pool| (&*pool.name, pool.planned)).collect::<Vec<_>>(), [("deep", None)]);
}

#[test]
fn the_outputs_of_a_loop_may_be_in_one_file() {
    let text = "\u{feff}{\"nodegroup\": {\"nodegroupName\": \"a\"}}\r\n{\"nodegroup\": {\"nodegroupName\": \"b\"}}\r\n";
    assert_eq!(read(text).unwrap().len(), 2);
}

#[test]
fn the_override_of_aks_counts_until_its_end() {
    for (until, gaps) in [("2020-01-01T00:00:00Z", 0), ("2040-01-01T00:00:00+00:00", 1)] {
        let cluster = json!({"agentPoolProfiles": [{"name": "a"}], "upgradeSettings": {"overrideSettings": {"forceUpgrade": true, "until": until}}});
        assert_eq!(read(&cluster.to_string()).unwrap()[0].gaps.len(), gaps);
    }
}

#[test]
fn a_file_of_another_kind_names_the_command_and_nothing_of_its_content() {
    for (text, command) in [
        ("name: secret\n", "gcloud container node-pools list"),
        ("", "terraform show -json"),
        ("[]", "az aks nodepool list"),
        (r#"{"kind": "secret"}"#, "aws eks describe-nodegroup"),
        (r#"{"nodegroups": ["secret"]}"#, "aws eks describe-nodegroup"),
        (r#"{"version": 4, "lineage": "secret"}"#, "terraform show -json"),
        (r#"{"format_version": "1.2", "errored": true}"#, "terraform plan"),
        (r#"{"format_version": "1.2", "resource_changes": []}"#, "aws_eks_node_group"),
    ] {
        let error = read(text).unwrap_err().to_string();
        assert!(error.contains(command) && !error.contains("secret"), "{error}");
    }
}

#[test]
fn a_cluster_of_aks_decides_for_all_its_pools() {
    let cluster = |mode: &str| {
        json!({"default_node_pool": [{"name": "system"}], "network_profile": [{"network_plugin_mode": mode}],
        "upgrade_override": [{"force_upgrade_enabled": true}]})
    };
    let resource = |kind: &str, action: &str, before: Value, after: Value| json!({"mode": "managed", "type": kind, "change": {"actions": [action], "before": before, "after": after}});
    let plan = json!({"format_version": "1.2",
        "resource_changes": [resource("azurerm_kubernetes_cluster_node_pool", "no-op", json!({"name": "user"}), json!({"name": "user"}))],
        "deferred_changes": [{"resource_change": resource("azurerm_kubernetes_cluster", "update", cluster(""), cluster("overlay"))}]});
    let pools = read(&plan.to_string()).unwrap();
    assert_eq!(
        pools.iter().map(|pool| (pool.planned, pool.gaps.len())).collect::<Vec<_>>(),
        [Planned::Keeps, Planned::Keeps, Planned::ChangesCluster].map(|planned| (Some(planned), 1))
    );
}

#[test]
fn the_pools_inside_a_cluster_of_gke_are_told_by_their_names() {
    let before = json!({"node_pool": [{"name": "a", "version": "1"}, {"name": "b", "version": "2"}]});
    let dropped = updated(
        "google_container_cluster",
        &before,
        &json!({"node_pool": [{"name": "b", "version": "2"}]}),
        &json!({}),
    );
    assert_eq!((&*dropped.name, dropped.strategy.unwrap().name), ("a", "deletion"));
}

#[test]
fn a_pool_of_single_machines_has_no_size() {
    let pools = json!([{"name": "a", "vmSize": "", "virtualMachinesProfile": {"scale": {}}}]);
    assert_eq!(read(&pools.to_string()).unwrap()[0].name, "a");
}
