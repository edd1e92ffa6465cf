//! How EKS updates and deletes a managed node group.

use drainplan_model::api::IntOrPercent;

use super::settings::{Change, Keys, PoolSettings, unknown};
use crate::forecast::question::providers::Provider;
use crate::forecast::question::strategy::{AtLimit, NewNodes, Strategy, Successor};

const UPDATE: &str = "https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html";
const DELETION: &str = "https://docs.aws.amazon.com/eks/latest/userguide/delete-managed-node-group.html";

/// The keys of Terraform that decide which pods fit on a node.
pub const NODE_KEYS: [&str; 5] = ["instance_types", "ami_type", "subnet_ids", "labels", "taint"];

/// The keys of a group, and those of a cluster, whose change replaces no node.
pub const HARMLESS: &[&str] = &[
    "force_update_version",
    "labels",
    "node_repair_config",
    "resources",
    "scaling_config",
    "status",
    "tags",
    "tags_all",
    "taint",
    "timeouts",
    "update_config",
];
pub const HARMLESS_IN_CLUSTER: &[&str] = &[
    "access_config",
    "enabled_cluster_log_types",
    "tags",
    "tags_all",
    "timeouts",
    "upgrade_policy",
    "vpc_config.public_access_cidrs",
];

pub fn default() -> Strategy {
    Strategy {
        common_percent: Some((33, "Terraform's module")),
        most_at_once: Some(100),
        timeout: Provider::Eks.timeout(),
        at_limit: AtLimit::Fails,
        pause: 60,
        fails_for_returning_pods: true,
        // It may add up to two nodes for each zone, but promises only one.
        ..Strategy::new("default", NewNodes::InEachZone, UPDATE)
    }
}

/// EKS does not say whether this strategy waits for each new node. The forecast assumes that it does.
pub fn minimal() -> Strategy {
    Strategy { name: "minimal", new_nodes: NewNodes::AfterEach, ..default() }
}

pub fn forced(strategy: Strategy) -> Strategy {
    Strategy { at_limit: AtLimit::ForcesPods, fails_for_returning_pods: false, ..strategy }
}

pub fn deletion(successor: Successor) -> Strategy {
    Strategy { timeout: Some(5 * 60), ..Strategy::of_deletion(successor, DELETION) }
}

pub fn read(pool: Keys<'_>) -> PoolSettings {
    let issues =
        pool.at("health.issues").items().flat_map(|issue| [issue.text("code"), issue.text("message")]);
    let sick = ["DEGRADED", "CREATE_FAILED", "DELETE_FAILED"];
    PoolSettings::new(Provider::Eks, pool.text("nodegroupName"), of_pool(pool)).sick_in(
        &sick,
        pool.text("status"),
        issues,
    )
}

fn of_pool(pool: Keys<'_>) -> Result<Strategy, String> {
    let strategy = match pool.text("updateConfig.updateStrategy") {
        "" | "DEFAULT" => default(),
        "MINIMAL" => minimal(),
        _ => return Err(unknown("updateConfig.updateStrategy")),
    };
    let at_once = match pool.number("updateConfig.maxUnavailablePercentage")? {
        Some(percent) => IntOrPercent::Percent(format!("{percent}%")),
        None => IntOrPercent::Int(pool.number("updateConfig.maxUnavailable")?.map_or(1, i32::from)),
    };
    let strategy = Strategy { at_once, common_percent: None, ..strategy };
    Ok(if pool.is_true("forceUpdateVersion") { forced(strategy) } else { strategy })
}

/// Terraform updates the nodes before it changes `update_config`.
pub fn of_update(change: Change<'_>) -> Result<Strategy, String> {
    let mut pool = change.before.0.clone();
    json_patch::merge(
        &mut pool,
        &serde_json::json!({"force_update_version": change.after.is_true("forceUpdateVersion")}),
    );
    of_pool(Keys(&pool))
}
