//! How GKE upgrades and deletes a node pool.

use drainplan_model::api::IntOrPercent;
use drainplan_model::cluster::Node;

use super::settings::{Change, Keys, PoolSettings, unknown};
use crate::forecast::question::providers::Provider;
use crate::forecast::question::strategy::{AtLimit, InPlace, NewNodes, NoDrain, Strategy, Successor};

const UPGRADE: &str = "https://cloud.google.com/kubernetes-engine/docs/concepts/node-pool-upgrade-strategies";
const DELETION: &str =
    "https://cloud.google.com/kubernetes-engine/docs/how-to/node-pools#deleting_a_node_pool";
const POOL_SOAK: i64 = 60 * 60;
/// All soak times of a blue-green upgrade together end after this time.
const LONGEST_SOAK: i64 = 7 * 24 * POOL_SOAK;

/// The keys of Terraform that decide which pods fit on a node.
pub const NODE_KEYS: [&str; 6] = [
    "node_config.machine_type",
    "node_config.guest_accelerator",
    "node_config.labels",
    "node_config.taint",
    "node_locations",
    "max_pods_per_node",
];
/// The keys of a pool, and those of a cluster, whose change replaces no node.
pub const HARMLESS: &[&str] = &[
    "autoscaling",
    "deletion_policy",
    "instance_group_urls",
    "managed_instance_group_urls",
    "management",
    "node_config.effective_taints",
    "node_config.labels",
    "node_config.resource_manager_tags",
    "node_config.tags",
    "node_config.taint",
    "node_count",
    "node_drain_config",
    "timeouts",
    "upgrade_settings",
];
pub const HARMLESS_IN_CLUSTER: &[&str] = &[
    "deletion_protection",
    "effective_labels",
    "maintenance_policy",
    "master_authorized_networks_config",
    "min_master_version",
    "node_pool",
    "resource_labels",
    "terraform_labels",
    "timeouts",
];

pub fn surge(max_surge: u16, max_unavailable: u16) -> Strategy {
    let in_place = if max_surge == 0 { InPlace::All } else { InPlace::AtMost(max_unavailable.into()) };
    Strategy {
        at_once: IntOrPercent::Int(i32::from(max_surge) + i32::from(max_unavailable)),
        most_at_once: Some(100),
        timeout: Provider::Gke.timeout(),
        longer_timeout: Some("use a blue-green upgrade, in which GKE can wait for more than an hour"),
        ..Strategy::new(
            if max_surge == 0 { "in place" } else { "surge" },
            NewNodes::BeforeEach { in_place, is_awaited: true },
            UPGRADE,
        )
    }
}

pub fn blue_green() -> Strategy {
    Strategy {
        timeout: Provider::Gke.timeout(),
        at_limit: AtLimit::GoesOn,
        longer_timeout: Some(
            "raise nodePoolSoakDuration of the pool; in Terraform that is node_pool_soak_duration",
        ),
        ..Strategy::new(
            "blue-green",
            NewNodes::Pool { successor: Successor::Before, soak: POOL_SOAK },
            UPGRADE,
        )
    }
}

pub fn deletion(successor: Successor, pool: Keys<'_>) -> Result<Strategy, String> {
    let strategy = Strategy::of_deletion(successor, DELETION);
    if pool.is_true("nodeDrainConfig.respectPdbDuringNodePoolDeletion") {
        let timeout = pool.seconds("nodeDrainConfig.pdbTimeoutDuration")?.or(Provider::Gke.timeout());
        return Ok(Strategy { timeout, ..strategy });
    }
    let no_drain = NoDrain {
        why: "GKE deletes a pool without evictions",
        remedy: "add the new pool first, and empty the old nodes with kubectl drainplan drain",
    };
    Ok(Strategy { no_drain: Some(no_drain), timeout: Provider::Gke.timeout(), ..strategy })
}

pub fn for_node(mut strategy: Strategy, node: &Node) -> Strategy {
    if let NewNodes::BeforeEach { is_awaited, .. } = &mut strategy.new_nodes {
        *is_awaited = node.labels.get("cloud.google.com/gke-spot").is_none_or(|it| **it != *"true");
        // Nobody can choose the settings of Autopilot.
        if node.name.starts_with("gk3-") {
            (strategy.common_percent, strategy.most_at_once) = (Some((100, "Autopilot")), Some(20));
        }
    }
    strategy
}

pub fn read(pool: Keys<'_>) -> PoolSettings {
    let settings = PoolSettings::new(Provider::Gke, pool.text("name"), of_pool(pool));
    let reasons = pool.at("conditions").items().map(|condition| condition.text("message"));
    PoolSettings { gaps: Vec::from_iter(gap(pool)), ..settings }.sick_in(
        &["ERROR", "RUNNING_WITH_ERROR"],
        pool.text("status"),
        reasons,
    )
}

fn of_pool(pool: Keys<'_>) -> Result<Strategy, String> {
    let settings = pool.at("upgradeSettings");
    match settings.text("strategy") {
        "BLUE_GREEN" => of_blue_green(settings.at("blueGreenSettings")),
        "" | "SURGE" | "NODE_POOL_UPDATE_STRATEGY_UNSPECIFIED" => {
            // The API leaves out a number that is 0.
            let (max_surge, max_unavailable) =
                (settings.number("maxSurge")?, settings.number("maxUnavailable")?);
            let max_surge = max_surge.unwrap_or(max_unavailable.is_none().into());
            Ok(surge(max_surge, max_unavailable.unwrap_or(0)))
        }
        _ => Err(unknown("upgradeSettings.strategy")),
    }
}

fn of_blue_green(settings: Keys<'_>) -> Result<Strategy, String> {
    if settings.at("autoscaledRolloutPolicy").is_set() {
        return Err(
            "the forecast cannot follow autoscaledRolloutPolicy, in which the autoscaler decides".to_owned()
        );
    }
    let policy = settings.at("standardRolloutPolicy");
    let nodes = IntOrPercent::Int(policy.number("batchNodeCount")?.map_or(1, i32::from));
    let soak = settings.seconds("nodePoolSoakDuration")?.unwrap_or(POOL_SOAK).min(LONGEST_SOAK);
    Ok(Strategy {
        new_nodes: NewNodes::Pool { successor: Successor::Before, soak },
        at_once: policy.share("batchPercentage")?.unwrap_or(nodes),
        pause: policy.seconds("batchSoakDuration")?.unwrap_or(0),
        ..blue_green()
    })
}

/// Names a setting whose effect on an upgrade GKE does not document.
fn gap(pool: Keys<'_>) -> Option<String> {
    let key = ["pdbTimeoutDuration", "graceTerminationDuration"]
        .into_iter()
        .find(|key| pool.at("nodeDrainConfig").at(key).is_set())?;
    Some(format!("the forecast does not know what nodeDrainConfig.{key} changes in an upgrade"))
}

/// Terraform upgrades the nodes before it changes `upgrade_settings`.
pub fn of_update(change: Change<'_>) -> Result<Strategy, String> {
    of_pool(change.before)
}

/// A maximum is for the pool or for each zone, and the other one is 0.
pub fn most_nodes(change: Change<'_>) -> Option<usize> {
    let zones = change.before.at("node_locations").items().count().max(1);
    let of_zones = change.lowered("autoscaling.max_node_count").map(|most| most.saturating_mul(zones));
    of_zones.into_iter().chain(change.lowered("autoscaling.total_max_node_count")).find(|most| *most > 0)
}
