//! The strategies that are not the default of their provider.

use super::upgrades::{NODES, blocked, only_pool, pool, problems, results};
use super::*;
use crate::forecast::upgrade::{
    self, Choice, Excuse, NodeResult, PoolForecast, Provider, UpgradeQuestion, read_pools,
};

fn with_file(objects: Objects, file: &Value) -> UpgradeQuestion {
    let question = objects.question();
    UpgradeQuestion { settings: read_pools(&file.to_string(), question.now).unwrap(), ..question }
}

fn eks(update: &Value) -> Value {
    json!({"nodegroup": {"nodegroupName": "main", "updateConfig": update}})
}

fn gke(settings: &Value) -> Value {
    json!([{"name": "main", "config": {"machineType": "e2"}, "upgradeSettings": settings}])
}

fn aks(settings: &Value) -> Value {
    json!([{"name": "main", "vmSize": "D4", "upgradeSettings": settings}])
}

fn plan(kind: &str, actions: &[&str], before: &Value, after: &Value) -> Value {
    let change = json!({"actions": actions, "before": before, "after": after});
    json!({"format_version": "1.2", "resource_changes": [{"mode": "managed", "type": kind, "change": change}]})
}

/// Each node has so many pods of one workload, of which one may be away. A node has room for eight.
fn web(provider: Provider, pods: usize, startup: i64) -> Objects {
    pool(provider).service("web", &NODES.repeat(pods), startup).budget("web", &json!({"maxUnavailable": 1}))
}

fn starts(pool: &PoolForecast) -> Vec<i64> {
    pool.nodes.iter().filter_map(|node| node.starts_after).collect()
}

#[test]
fn the_minimal_strategy_of_eks_has_no_room_for_the_pods_of_its_first_node() {
    let minimal = eks(&json!({"maxUnavailable": 1, "updateStrategy": "MINIMAL"}));
    let one_each = only_pool(&with_file(web(Provider::Eks, 1, 5), &minimal));
    assert_eq!((one_each.result, starts(&one_each)[0]), (Verdict::Succeeds, 0), "{one_each:#?}");
    let two_each = only_pool(&with_file(web(Provider::Eks, 2, 5), &minimal));
    assert!(
        two_each.result == Verdict::Fails
            && problems(&two_each).contains("no new one comes before the drain"),
        "{two_each:#?}"
    );
    let default = only_pool(&with_file(web(Provider::Eks, 2, 5), &eks(&json!({"maxUnavailable": 1}))));
    assert_eq!(default.result, Verdict::Succeeds);
}

#[test]
fn force_deletes_what_would_fail() {
    for provider in [Provider::Eks, Provider::Aks] {
        let mut question = blocked(provider).question();
        question.changes.forces = true;
        assert_eq!(only_pool(&question).result, Verdict::ForcesPods, "{provider:?}");
    }
}

#[test]
fn an_upgrade_in_place_needs_room_on_the_other_nodes() {
    for (provider, file) in [
        (Provider::Gke, gke(&json!({"maxUnavailable": 1}))),
        (Provider::Aks, aks(&json!({"maxSurge": "0", "maxUnavailable": "1"}))),
    ] {
        let roomy = only_pool(&with_file(web(provider, 2, 5), &file));
        assert_eq!((roomy.result, starts(&roomy)[0]), (Verdict::Succeeds, 0), "{roomy:#?}");
        let pool = only_pool(&with_file(web(provider, 8, 5), &file));
        assert!(pool.result <= Verdict::MayFail && problems(&pool).contains("no new one comes"), "{pool:#?}");
    }
}

#[test]
fn gke_takes_the_sum_of_both_numbers_at_once() {
    let one_zone = json!({"metadata": {"labels": {"topology.kubernetes.io/zone": "z"}}});
    let objects = web(Provider::Gke, 1, 5).change("Node", "", &one_zone);
    let pool = only_pool(&with_file(objects, &gke(&json!({"maxSurge": 2, "maxUnavailable": 1}))));
    assert_eq!(starts(&pool), [0, 180, 180], "{pool:#?}");
}

#[test]
fn blue_green_on_gke_waits_as_long_as_its_soak() {
    let with_soak = |objects, soak: &str| {
        let policy = json!({"standardRolloutPolicy": {"batchPercentage": 0.3}, "nodePoolSoakDuration": soak});
        only_pool(&with_file(objects, &gke(&json!({"strategy": "BLUE_GREEN", "blueGreenSettings": policy}))))
    };
    // The nine pods need 27 minutes together.
    let slow = || web(Provider::Gke, 3, 180);
    let long = with_soak(slow(), "3600s");
    assert!(long.result == Verdict::Succeeds && (5200..5500).contains(&long.seconds), "{long:#?}");
    let short = with_soak(slow(), "600s");
    assert!(
        short.result == Verdict::MayFail && problems(&short).contains("waits only for the soak times"),
        "{short:#?}"
    );
    assert_eq!(with_soak(blocked(Provider::Gke), "3600s").result, Verdict::ForcesPods);
}

#[test]
fn blue_green_on_aks_fails_at_the_limit_of_a_drain() {
    for (objects, result) in
        [(web(Provider::Aks, 8, 5), Verdict::Succeeds), (blocked(Provider::Aks), Verdict::Fails)]
    {
        let mut question = objects.question();
        question.changes.strategy = Some(Choice::BlueGreen);
        let pool = only_pool(&question);
        assert_eq!(pool.result, result, "{pool:#?}");
        assert!(starts(&pool)[1] - starts(&pool)[0] >= 15 * 60, "{pool:#?}");
    }
}

#[test]
fn aks_goes_on_beside_a_quarantined_node_and_soaks_after_each() {
    let settings = json!({"maxSurge": "1", "drainTimeoutInMinutes": 5, "nodeSoakDurationInMinutes": 10, "undrainableNodeBehavior": "Cordon"});
    let pool = only_pool(&with_file(blocked(Provider::Aks), &aks(&settings)));
    assert_eq!(
        results(&pool),
        [("a", NodeResult::Replaced), ("b", NodeResult::Fails), ("c", NodeResult::Replaced)]
    );
    assert_eq!(
        (pool.result, pool.summary.as_str()),
        (Verdict::Fails, "fails, and leaves 1 node quarantined")
    );
    assert_eq!(starts(&pool), [180, 960, 1440]);
}

#[test]
fn a_pool_that_terraform_replaces_or_rotates_loses_guarded_pods() {
    let group = json!({"node_group_name": "main"});
    let [old, new] = ["Managed", "Ephemeral"].map(|disk| json!({"name": "main", "os_disk_type": disk}));
    for (provider, file, result) in [
        (Provider::Eks, plan("aws_eks_node_group", &["create", "delete"], &group, &group), Verdict::Succeeds),
        (
            Provider::Eks,
            plan("aws_eks_node_group", &["delete", "create"], &group, &group),
            Verdict::ForcesPods,
        ),
        (
            Provider::Gke,
            plan("google_container_node_pool", &["create", "delete"], &old, &old),
            Verdict::ForcesPods,
        ),
        (
            Provider::Aks,
            plan("azurerm_kubernetes_cluster_node_pool", &["update"], &old, &new),
            Verdict::ForcesPods,
        ),
    ] {
        let pool = only_pool(&with_file(web(provider, 2, 5), &file));
        assert_eq!(pool.result, result, "{file}: {pool:#?}");
    }
}

#[test]
fn the_deletion_of_a_pool_does_not_succeed_if_its_pods_find_no_node() {
    let file = plan("aws_eks_node_group", &["delete"], &json!({"node_group_name": "main"}), &Value::Null);
    let pool = only_pool(&with_file(pool(Provider::Eks).service("web", &NODES, 5), &file));
    assert_eq!(
        (pool.result, pool.summary.as_str()),
        (Verdict::Fails, "leaves pods of 1 workload without a node")
    );
}

#[test]
fn what_cannot_be_followed_is_unknown() {
    let [old, new] =
        ["m5.large", "m5.small"].map(|kind| json!({"node_group_name": "main", "instance_types": [kind]}));
    for (provider, file) in [
        (Provider::Gke, gke(&json!({"strategy": "SHORT_LIVED"}))),
        (
            Provider::Gke,
            gke(&json!({"strategy": "BLUE_GREEN", "blueGreenSettings": {"autoscaledRolloutPolicy": {}}})),
        ),
        (Provider::Aks, aks(&json!({"maxSurge": "secret"}))),
        (Provider::Eks, json!([eks(&json!({"maxUnavailable": 1})), eks(&json!({"maxUnavailable": 2}))])),
        (Provider::Eks, plan("aws_eks_node_group", &["create", "delete"], &old, &new)),
    ] {
        let pool = only_pool(&with_file(web(provider, 1, 5), &file));
        assert_eq!(
            (pool.result, pool.unread[0].reason.as_str()),
            (Verdict::Unknown, "SettingUnknown"),
            "{file}"
        );
        assert!(!format!("{pool:?}").contains("secret"));
    }
}

#[test]
fn flags_override_the_file() {
    let file = aks(&json!({"maxSurge": "2", "drainTimeoutInMinutes": 5, "nodeSoakDurationInMinutes": 1}));
    let mut question = with_file(web(Provider::Aks, 1, 5), &file);
    (question.changes.timeout, question.changes.strategy) =
        (Some(Duration::from_mins(9)), Some(Choice::InPlace));
    let assumed = only_pool(&question).assumed;
    assert_eq!(
        (assumed.strategy, assumed.concurrency, assumed.timeout_seconds, assumed.pause_seconds),
        ("in place", 2, Some(540), 60)
    );
}

#[test]
fn a_pool_that_a_plan_keeps_does_not_count() {
    let group = |version: &str| json!({"node_group_name": "main", "version": version});
    for (version, excuse) in [("1.33", Some(Excuse::NotInPlan)), ("1.34", None)] {
        let file = plan("aws_eks_node_group", &["update"], &group("1.33"), &group(version));
        let report = upgrade::forecast(&with_file(blocked(Provider::Eks), &file), &OneByOne).unwrap();
        assert_eq!((report.passes, report.pools[0].not_counted), (excuse.is_some(), excuse));
        assert_eq!(report.pools[0].result, Verdict::Fails);
    }
}

#[test]
fn a_namespace_answers_only_for_its_own_problems_and_for_what_was_not_read() {
    for (namespace, is_whole, passes) in [("shop", true, false), ("mail", true, true), ("mail", false, false)]
    {
        let mut question = blocked(Provider::Eks).question();
        question.cluster.unread.objects.extend((!is_whole).then(|| "a PDB".to_owned()));
        let mut report = upgrade::forecast(&question, &OneByOne).unwrap();
        report.narrow(namespace);
        assert_eq!((report.passes, report.result), (passes, Verdict::Fails), "{report:#?}");
    }
}

#[test]
fn a_plan_that_takes_nodes_away_does_not_pass() {
    let group = |desired: u8, most: u8| json!({"node_group_name": "main", "scaling_config": [{"desired_size": desired, "max_size": most}]});
    let mut tainted = group(3, 6);
    tainted["taint"] = json!([{"key": "old", "effect": "NO_EXECUTE"}]);
    for (actions, after, passes) in [
        (&["create", "delete"][..], group(1, 6), false),
        (&["update"], group(3, 2), false),
        (&["update"], tainted, false),
        (&["update"], group(3, 3), true),
    ] {
        let file = plan("aws_eks_node_group", actions, &group(3, 6), &after);
        let report = upgrade::forecast(&with_file(web(Provider::Eks, 1, 5), &file), &OneByOne).unwrap();
        assert_eq!(report.passes, passes, "{after}");
    }
}

#[test]
fn two_deleted_pools_do_not_count_on_each_other() {
    let deletion =
        |name: &str| plan("aws_eks_node_group", &["delete"], &json!({"node_group_name": name}), &Value::Null);
    let other = json!({"metadata": {"labels": {Provider::Eks.pool_label(): "other"}}});
    for (file, passes) in
        [(json!([deletion("other")]), true), (json!([deletion("other"), deletion("main")]), false)]
    {
        let question = with_file(web(Provider::Eks, 1, 5).change("Node", "c", &other), &file);
        assert_eq!(upgrade::forecast(&question, &OneByOne).unwrap().passes, passes, "{file}");
    }
}

#[test]
fn the_files_of_another_provider_do_not_pass() {
    let mut question = with_file(blocked(Provider::Eks), &eks(&json!({})));
    question.provider = Some(Provider::Gke);
    assert!(upgrade::forecast(&question, &OneByOne).is_err());
}

#[test]
fn a_plan_that_only_creates_forgets_or_abandons_a_pool_passes() {
    let (main, abandoned) = (json!({"name": "main"}), json!({"name": "main", "deletion_policy": "ABANDON"}));
    for (actions, before, after) in [
        (&["create"][..], &Value::Null, &json!({"name": "new"})),
        (&["forget"], &main, &Value::Null),
        (&["delete"], &abandoned, &Value::Null),
    ] {
        let file = plan("google_container_node_pool", actions, before, after);
        assert!(
            upgrade::forecast(&with_file(blocked(Provider::Gke), &file), &OneByOne).unwrap().passes,
            "{file}"
        );
    }
}

#[test]
fn a_change_of_the_cluster_counts_for_the_pools_that_terraform_does_not_know() {
    for (key, passes) in [("tags", true), ("version", false)] {
        let file = plan("aws_eks_cluster", &["update"], &json!({key: "1"}), &json!({key: "2"}));
        let report = upgrade::forecast(&with_file(blocked(Provider::Karpenter), &file), &OneByOne).unwrap();
        assert_eq!(report.passes, passes, "{key}");
    }
}

#[test]
fn an_upgrade_that_outlasts_terraform_may_fail() {
    for (timeouts, result) in [(Value::Null, Verdict::MayFail), (json!({"update": "3h"}), Verdict::Succeeds)]
    {
        let group =
            |version: &str| json!({"node_group_name": "main", "version": version, "timeouts": timeouts});
        let mut question = with_file(
            web(Provider::Eks, 1, 5),
            &plan("aws_eks_node_group", &["update"], &group("1"), &group("2")),
        );
        question.changes.pause = Some(Duration::from_mins(25));
        let pool = only_pool(&question);
        assert_eq!(
            (pool.result, problems(&pool).contains("gives up after 1h")),
            (result, timeouts.is_null())
        );
    }
}

#[test]
fn a_cause_that_may_be_set_aside_saves_a_large_cluster_no_random_order() {
    let objects =
        web(Provider::Eks, 2, 400).service("db", &["b"], 5).budget("db", &json!({"maxUnavailable": 0}));
    let mut question = objects.service("bystander", &vec!["elsewhere"; 5_000], 1).question();
    let mut simulations = |has_excuses| {
        question.changes.has_excuses = has_excuses;
        upgrade::forecast(&question, &OneByOne).unwrap().effort.whole_simulations
    };
    assert!(simulations(true) > simulations(false));
}
