//! How AKS upgrades and deletes a node pool, and how Terraform cycles one.

use drainplan_model::api::IntOrPercent;
use drainplan_model::cluster::Node;

use super::settings::{Change, Keys, PoolSettings, unknown};
use crate::forecast::question::providers::Provider;
use crate::forecast::question::strategy::{AtLimit, NewNodes, NoDrain, Strategy, Successor, percent};

const ROLLING: &str = "https://learn.microsoft.com/azure/aks/upgrade-aks-node-pools-rolling";
const BLUE_GREEN: &str = "https://learn.microsoft.com/azure/aks/blue-green-node-pool-upgrade";
const SPOT: &str = "https://learn.microsoft.com/azure/aks/spot-node-pool#upgrade-a-spot-node-pool";
const TERRAFORM: &str = "https://registry.terraform.io/providers/hashicorp/azurerm/latest/docs/resources/kubernetes_cluster_node_pool";
const FINAL_SOAK: i64 = 60 * 60;
const NEW_POOL_FIRST: &str =
    "add a pool with another name first, and empty the old nodes with kubectl drainplan drain";

/// The keys of Terraform that decide which pods fit on a node.
pub const NODE_KEYS: [&str; 6] =
    ["vm_size", "zones", "max_pods", "node_labels", "node_taints", "only_critical_addons_enabled"];
/// The keys for which Terraform creates a temporary pool, and deletes the old one.
const CYCLE_KEYS: [&str; 16] = [
    "snapshot_id",
    "vm_size",
    "zones",
    "max_pods",
    "os_disk_size_gb",
    "os_disk_type",
    "kubelet_config",
    "kubelet_disk_type",
    "linux_os_config",
    "vnet_subnet_id",
    "pod_subnet_id",
    "fips_enabled",
    "host_encryption_enabled",
    "node_public_ip_enabled",
    "only_critical_addons_enabled",
    "ultra_ssd_enabled",
];

/// The keys of a pool, and those of a cluster, whose change replaces no node.
pub const HARMLESS: &[&str] = &[
    "auto_scaling_enabled",
    "max_count",
    "min_count",
    "node_count",
    "node_labels",
    "node_taints",
    "tags",
    "temporary_name_for_rotation",
    "timeouts",
    "upgrade_settings",
];
pub const HARMLESS_IN_CLUSTER: &[&str] = &[
    "api_server_access_profile.authorized_ip_ranges",
    "auto_scaler_profile",
    "default_node_pool",
    "sku_tier",
    "tags",
    "timeouts",
    "upgrade_override",
];

pub fn surge() -> Strategy {
    Strategy {
        // This is the default of maxSurge in the reference of the API. The guide says one node, which is the same up to ten nodes.
        at_once: percent(10),
        timeout: Provider::Aks.timeout(),
        at_limit: AtLimit::Fails,
        // Terraform replaces a pool, or its cluster, whose limit was set by a command. Nothing shows whether it manages this one.
        longer_timeout: Some(
            "raise the drain timeout where the pool is defined; in Terraform that is drain_timeout_in_minutes",
        ),
        ..Strategy::new("surge", NewNodes::Temporary, ROLLING)
    }
}

pub fn in_place() -> Strategy {
    Strategy { name: "in place", new_nodes: NewNodes::Never, at_once: IntOrPercent::Int(1), ..surge() }
}

pub fn blue_green() -> Strategy {
    Strategy {
        name: "blue-green",
        new_nodes: NewNodes::Pool { successor: Successor::Before, soak: FINAL_SOAK },
        pause: 15 * 60,
        longer_timeout: Some("raise drainTimeoutInMinutes in upgradeSettingsBlueGreen of the pool"),
        source: BLUE_GREEN,
        ..surge()
    }
}

pub fn forced(strategy: Strategy) -> Strategy {
    without_drain(strategy, "A forced upgrade of AKS ignores PDBs", "upgrade without force")
}

/// Some pages of AKS say instead that a PDB can fail the deletion.
pub fn deletion(successor: Successor) -> Strategy {
    let strategy = Strategy::of_deletion(successor, TERRAFORM);
    without_drain(strategy, "Terraform deletes a pool of AKS without a drain", NEW_POOL_FIRST)
}

fn without_drain(strategy: Strategy, why: &'static str, remedy: &'static str) -> Strategy {
    let (no_drain, timeout) = (Some(NoDrain { why, remedy }), Provider::Aks.timeout());
    Strategy { no_drain, timeout, at_limit: AtLimit::ForcesPods, ..strategy }
}

pub fn for_node(strategy: Strategy, node: &Node) -> Strategy {
    let is_spot = node.labels.get("kubernetes.azure.com/scalesetpriority").is_some_and(|it| **it == *"spot");
    if !is_spot || matches!(strategy.new_nodes, NewNodes::Pool { .. }) {
        return strategy;
    }
    without_drain(
        Strategy { name: "Spot", new_nodes: NewNodes::Never, source: SPOT, ..strategy },
        "AKS does not drain a Spot pool",
        "empty these nodes with kubectl drainplan drain first, or move the workload to a regular pool",
    )
}

pub fn read(pool: Keys<'_>) -> PoolSettings {
    let (state, reason) = (pool.text("provisioningState"), pool.text("status.provisioningError.message"));
    PoolSettings::new(Provider::Aks, pool.text("name"), of_pool(pool)).sick_in(
        &["Failed"],
        state,
        [reason].into_iter(),
    )
}

fn of_pool(pool: Keys<'_>) -> Result<Strategy, String> {
    match pool.text("upgradeStrategy") {
        "" | "Rolling" => of_rolling(pool.at("upgradeSettings")),
        "BlueGreen" => of_blue_green(pool.at("upgradeSettingsBlueGreen")),
        _ => Err(unknown("upgradeStrategy")),
    }
}

fn of_rolling(settings: Keys<'_>) -> Result<Strategy, String> {
    // Beside a surge, maxUnavailable is only for the case that the cloud has no machines.
    let strategy = match (settings.amount("maxSurge")?, settings.amount("maxUnavailable")?) {
        (Some(at_once), _) => Strategy { at_once, ..surge() },
        (None, Some(at_once)) => Strategy { at_once, ..in_place() },
        (None, None) => surge(),
    };
    let at_limit = match settings.text("undrainableNodeBehavior") {
        "" | "Schedule" => AtLimit::Fails,
        "Cordon" => AtLimit::Quarantines {
            most: settings.amount("maxBlockedNodes")?.unwrap_or(strategy.at_once.clone()),
        },
        _ => return Err(unknown("undrainableNodeBehavior")),
    };
    Ok(Strategy {
        timeout: drain_timeout(settings)?,
        pause: settings.minutes("nodeSoakDurationInMinutes")?.unwrap_or(0),
        at_limit,
        ..strategy
    })
}

fn of_blue_green(settings: Keys<'_>) -> Result<Strategy, String> {
    let default = blue_green();
    let soak = settings.minutes("finalSoakDurationInMinutes")?.unwrap_or(FINAL_SOAK);
    Ok(Strategy {
        new_nodes: NewNodes::Pool { successor: Successor::Before, soak },
        at_once: settings.amount("drainBatchSize")?.unwrap_or(default.at_once.clone()),
        timeout: drain_timeout(settings)?,
        pause: settings.minutes("batchSoakDurationInMinutes")?.unwrap_or(default.pause),
        ..default
    })
}

fn drain_timeout(settings: Keys<'_>) -> Result<Option<i64>, String> {
    Ok(settings.minutes("drainTimeoutInMinutes")?.filter(|limit| *limit > 0).or(Provider::Aks.timeout()))
}

/// Terraform sends the version and the settings in one request.
pub fn of_update(change: Change<'_>) -> Result<Strategy, String> {
    if CYCLE_KEYS.iter().any(|key| change.may_set(key)) {
        let cycle = Strategy { name: "rotation", ..Strategy::of_deletion(Successor::Before, TERRAFORM) };
        return Ok(without_drain(cycle, "Terraform rotates this pool without a drain", NEW_POOL_FIRST));
    }
    let is_unknown = change.may_set("upgrade_settings") && !change.sets("upgrade_settings");
    of_pool(if is_unknown { change.before } else { change.after })
}

/// Names the override of a cluster, which lets its upgrades ignore PDBs until a time.
pub fn gap_of_cluster(cluster: Keys<'_>, now: jiff::Timestamp) -> Option<String> {
    let overrides = [
        (cluster.at("upgradeOverride"), "forceUpgradeEnabled", "effectiveUntil"),
        (cluster.at("upgradeSettings.overrideSettings"), "forceUpgrade", "until"),
    ];
    let is_on = overrides.into_iter().any(|(keys, force, until)| {
        keys.is_true(force) && !keys.text(until).parse().is_ok_and(|until: jiff::Timestamp| until < now)
    });
    is_on.then(|| {
        "the cluster forces its upgrades past the PDBs for a time; forecast --provider aks --force simulates that"
            .to_owned()
    })
}
