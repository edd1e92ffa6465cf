//! The pools in the JSON of `terraform show`, and what a plan does to their nodes.

use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;
use serde_json::value::RawValue;

use super::error::PoolFileError;
use super::settings::{Change, Keys, Planned, PoolSettings, SHRINKS};
use super::{aks, eks, gke};
use crate::forecast::question::providers::Provider;
use crate::forecast::question::strategy::{Strategy, Successor};

const EVICTS: &str =
    "the plan adds a taint with the effect NoExecute, which evicts pods whatever their PDBs say";
const DELETES_CLUSTER: &str = "the plan deletes the whole cluster";
const ABSENT: Keys<'static> = Keys(&Value::Null);

/// The output of `terraform show`. It may be huge, so only the resources that the forecast knows become values.
#[derive(Deserialize, Default)]
#[serde(default)]
struct Shown<'t> {
    format_version: Option<String>,
    errored: bool,
    #[serde(borrow)]
    values: Option<State<'t>>,
    resource_changes: Option<Vec<Found<'t>>>,
    deferred_changes: Vec<Deferred<'t>>,
}

#[derive(Deserialize)]
struct State<'t> {
    #[serde(borrow)]
    root_module: Module<'t>,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct Module<'t> {
    #[serde(borrow)]
    resources: Vec<Found<'t>>,
    child_modules: Vec<Self>,
}

#[derive(Deserialize)]
struct Deferred<'t> {
    #[serde(borrow)]
    resource_change: Found<'t>,
}

/// A resource with its values in a state, or with its change in a plan.
#[derive(Deserialize)]
struct Found<'t> {
    mode: String,
    r#type: String,
    #[serde(borrow, alias = "change")]
    values: Option<&'t RawValue>,
}

/// A type of resource that has pools.
struct Resource {
    kind: &'static str,
    /// For a cluster: its own keys whose change replaces no node.
    cluster: Option<&'static [&'static str]>,
    /// The block in which a cluster has pools.
    inline_pools: Option<&'static str>,
    /// Such keys of a pool. Each other key counts.
    harmless: &'static [&'static str],
    /// How many minutes Terraform waits for an update by default.
    patience: i64,
    read: fn(Keys<'_>) -> PoolSettings,
    update: fn(Change<'_>) -> Result<Strategy, String>,
    deletion: fn(Successor, Keys<'_>) -> Result<Strategy, String>,
    node_keys: &'static [&'static str],
    taints: &'static str,
    /// The keys with the number of its nodes.
    sizes: &'static [&'static str],
    /// Returns the new maximum of its nodes, if that gets smaller.
    most_nodes: fn(Change<'_>) -> Option<usize>,
}

const EKS: Resource = Resource {
    kind: "aws_eks_node_group",
    cluster: None,
    inline_pools: None,
    harmless: eks::HARMLESS,
    patience: 60,
    read: eks::read,
    update: eks::of_update,
    deletion: |successor, _| Ok(eks::deletion(successor)),
    node_keys: &eks::NODE_KEYS,
    taints: "taint",
    sizes: &["scaling_config.desired_size"],
    most_nodes: |change| change.lowered("scaling_config.max_size"),
};
const GKE: Resource = Resource {
    kind: "google_container_node_pool",
    cluster: None,
    inline_pools: None,
    harmless: gke::HARMLESS,
    patience: 120,
    read: gke::read,
    update: gke::of_update,
    deletion: gke::deletion,
    node_keys: &gke::NODE_KEYS,
    taints: "node_config.taint",
    sizes: &["node_count", "initial_node_count"],
    most_nodes: gke::most_nodes,
};
const AKS: Resource = Resource {
    kind: "azurerm_kubernetes_cluster_node_pool",
    cluster: None,
    inline_pools: None,
    harmless: aks::HARMLESS,
    patience: 60,
    read: aks::read,
    update: aks::of_update,
    deletion: |successor, _| Ok(aks::deletion(successor)),
    node_keys: &aks::NODE_KEYS,
    taints: "node_taints",
    sizes: &["node_count"],
    most_nodes: |change| change.lowered("max_count").filter(|most| *most > 0),
};
const RESOURCES: [Resource; 6] = [
    Resource { kind: "aws_eks_cluster", cluster: Some(eks::HARMLESS_IN_CLUSTER), ..EKS },
    Resource {
        kind: "google_container_cluster",
        cluster: Some(gke::HARMLESS_IN_CLUSTER),
        inline_pools: Some("node_pool"),
        patience: 90,
        ..GKE
    },
    Resource {
        kind: "azurerm_kubernetes_cluster",
        cluster: Some(aks::HARMLESS_IN_CLUSTER),
        inline_pools: Some("default_node_pool"),
        patience: 90,
        ..AKS
    },
    EKS,
    GKE,
    AKS,
];

/// Returns `None` for the output of another tool.
pub fn read(text: &RawValue, now: Timestamp) -> Option<Result<Vec<PoolSettings>, PoolFileError>> {
    let file = serde_json::from_str::<Shown<'_>>(text.get()).ok().filter(|it| it.format_version.is_some())?;
    Some(if file.errored { Err(PoolFileError::FailedPlan) } else { pools(file, now) })
}

fn pools(file: Shown<'_>, now: Timestamp) -> Result<Vec<PoolSettings>, PoolFileError> {
    let mut pools = Vec::new();
    // The override of a cluster of AKS holds for all its pools, which are resources of their own.
    let mut overrides = None;
    let mut modules = Vec::from_iter(file.values.map(|state| state.root_module));
    while let Some(module) = modules.pop() {
        modules.extend(module.child_modules);
        for (resource, values) in known(module.resources.into_iter())? {
            pools.extend(resource.pools(Keys(&values)).map(resource.read));
            overrides = overrides.or(aks::gap_of_cluster(Keys(&values), now));
        }
    }
    let deferred = file.deferred_changes.into_iter().map(|later| later.resource_change);
    for (resource, change) in known(file.resource_changes.into_iter().flatten().chain(deferred))? {
        let [before, after, unknown, actions] =
            ["before", "after", "after_unknown", "actions"].map(|key| Keys(&change).at(key));
        let actions: Vec<&str> = actions.items().filter_map(|action| action.0.as_str()).collect();
        let is_abandoned = actions.contains(&"delete") && before.text("deletion_policy") == "ABANDON";
        let actions = if is_abandoned || actions.contains(&"forget") { &["no-op"] } else { &actions[..] };
        let change = Change { before, after, unknown };
        pools.extend(
            resource.planned(change, actions).into_iter().chain(resource.of_cluster(change, actions)),
        );
        overrides = overrides.or(aks::gap_of_cluster(after, now));
    }
    for pool in pools.iter_mut().filter(|pool| pool.provider == Provider::Aks) {
        pool.gaps.extend(overrides.clone());
    }
    if pools.is_empty() {
        return Err(PoolFileError::OtherResources);
    }
    Ok(pools)
}

fn known<'t>(all: impl Iterator<Item = Found<'t>>) -> Result<Vec<(&'static Resource, Value)>, PoolFileError> {
    let managed = all.filter(|found| found.mode == "managed");
    let known =
        managed.filter_map(|found| RESOURCES.iter().find(|it| it.kind == found.r#type).zip(found.values));
    known
        .map(|(resource, text)| {
            Ok((resource, serde_json::from_str(text.get()).map_err(|_| PoolFileError::NoPools)?))
        })
        .collect()
}

impl Resource {
    fn pools<'v>(&self, resource: Keys<'v>) -> impl Iterator<Item = Keys<'v>> {
        let own = (self.cluster.is_none() && resource.is_set()).then_some(resource);
        own.into_iter().chain(self.inline_pools.map_or(ABSENT, |block| resource.at(block)).items())
    }

    /// Returns after how many seconds Terraform gives up an update.
    fn patience(&self, whole: Change<'_>) -> i64 {
        whole.after.seconds("timeouts.update").ok().flatten().unwrap_or(self.patience * 60)
    }

    /// Returns what the plan does to an existing cluster as a whole.
    fn of_cluster(&self, whole: Change<'_>, actions: &[&str]) -> Option<PoolSettings> {
        let harmless = self.cluster.filter(|_| whole.before.is_set())?;
        let changed_attribute = whole.first_change_except(harmless).filter(|_| actions == ["update"]);
        let counts = changed_attribute.is_some() || actions.contains(&"delete");
        if !counts {
            return Some(PoolSettings { planned: Some(Planned::KeepsCluster), ..(self.read)(ABSENT) });
        }
        Some(PoolSettings {
            planned: Some(Planned::ChangesCluster),
            changed_attribute,
            patience: Some(self.patience(whole)),
            gaps: if actions == ["update"] {
                Vec::from_iter(whole.other_nodes(self.node_keys))
            } else {
                vec![DELETES_CLUSTER.to_owned()]
            },
            ..(self.read)(ABSENT)
        })
    }

    /// Returns the pools of one resource of a plan.
    fn planned(&self, whole: Change<'_>, actions: &[&str]) -> Vec<PoolSettings> {
        if !whole.before.is_set() {
            let created = |pool| PoolSettings { planned: Some(Planned::Creates), ..(self.read)(pool) };
            return self.pools(whole.after).map(created).collect();
        }
        let old: Vec<Keys<'_>> = self.pools(whole.before).collect();
        let new: Vec<Keys<'_>> = self.pools(whole.after).collect();
        let unknown: Vec<Keys<'_>> = self.pools(whole.unknown).collect();
        let is_inline = self.inline_pools == Some("node_pool");
        let of_pool = |before: &Keys<'_>| {
            let place = new.iter().position(|after| !is_inline || after.text("name") == before.text("name"));
            let part = |pools: &[_]| place.and_then(|place| pools.get(place)).copied().unwrap_or(ABSENT);
            let change = Change { before: *before, after: part(&new), unknown: part(&unknown) };
            let is_dropped =
                actions == ["update"] && place.is_none() && whole.unknown.at("node_pool").0 != true;
            self.planned_pool(change, if is_dropped { &["delete"] } else { actions }, self.patience(whole))
        };
        old.iter().map(of_pool).collect()
    }

    fn planned_pool(&self, change: Change<'_>, actions: &[&str], patience: i64) -> PoolSettings {
        let mut pool = PoolSettings { planned: Some(Planned::Keeps), ..(self.read)(change.before) };
        let deletion = |successor| Some((self.deletion)(successor, change.before));
        let strategy = match actions {
            ["no-op" | "read"] => return pool,
            ["update"] => {
                pool.patience = Some(patience);
                pool.changed_attribute = change.first_change_except(self.harmless);
                pool.changed_attribute.is_some().then(|| (self.update)(change))
            }
            ["delete"] => deletion(Successor::Never),
            ["delete", "create"] => deletion(Successor::After),
            ["create", "delete"] => deletion(Successor::Before),
            _ => Some(Err("the forecast does not know the action that the plan has for it".to_owned())),
        };
        if let Some(strategy) = strategy {
            (pool.strategy, pool.planned) = (strategy, Some(Planned::Replaces));
            if change.after.is_set() {
                pool.gaps.extend(change.other_nodes(self.node_keys));
            }
        }
        if self.sizes.iter().any(|key| change.lowered(key).is_some()) {
            pool.disturb(SHRINKS);
        }
        if actions == ["update"]
            && let Some(key) = self.sizes.iter().chain([&self.taints]).find(|key| change.is_unknown(key))
        {
            pool.disturb(&format!("the plan changes {key} to a value that only the apply will show"));
        }
        if change.adds_eviction(self.taints) {
            pool.disturb(EVICTS);
        }
        PoolSettings { most_nodes: (self.most_nodes)(change), ..pool }
    }
}
