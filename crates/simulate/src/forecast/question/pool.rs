//! The pools of a cluster, and the settings with which each is upgraded.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::{IntOrPercent, Nodes};
use drainplan_model::cluster::{Cluster, Node, Pod, ZONE};
use drainplan_planner::planner::selects;
use jiff::Timestamp;

use super::plan::Assumptions;
use super::providers::Provider;
use super::strategies::{self, Choice, LONGEST, Planned, PoolSettings, SHRINKS};
use super::strategy::{AtLimit, NewNodes, Strategy, Successor};
use crate::simulate::karpenter_timeout;

/// How long a new node takes until it is Ready. No provider documents that.
const JOIN: Duration = Duration::from_mins(3);
/// The name of the pool of the nodes that lack the label of the chosen provider.
const UNNAMED: &str = "(no label)";

/// A cluster whose pools are about to be upgraded.
#[derive(Debug, Clone)]
pub struct UpgradeQuestion {
    pub cluster: Cluster,
    pub now: Timestamp,
    /// `None` asks the labels of each node.
    pub provider: Option<Provider>,
    /// What files say about the pools. It overrides the defaults of their providers.
    pub settings: Vec<PoolSettings>,
    pub changes: Changes,
    /// The time of a maintenance is that of a new node here.
    pub assumptions: Assumptions,
}

/// What the command line says. It overrides the files.
#[derive(Debug, Clone, Default)]
#[allow(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub struct Changes {
    pub nodes: Option<Nodes>,
    pub strategy: Option<Choice>,
    pub forces: bool,
    pub concurrency: Option<IntOrPercent>,
    pub timeout: Option<Duration>,
    pub pause: Option<Duration>,
    /// Whether `kubectl drainplan unblock` runs during the upgrade. That is no setting of the provider.
    pub unblocks: bool,
    /// Whether it runs with `--restart`.
    pub restarts: bool,
    /// Whether `--ignore` or `-n` may set findings aside. A pool with a known cause can then still pass.
    pub has_excuses: bool,
}

impl Changes {
    /// Whether all is as the provider's defaults say.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.nodes.is_none()
            && self.strategy.is_none()
            && !self.forces
            && self.concurrency.is_none()
            && self.timeout.is_none()
            && self.pause.is_none()
    }
}

/// The nodes that one upgrade replaces. Times are in seconds.
pub struct Pool<'q> {
    pub name: &'q str,
    pub provider: Provider,
    pub strategy: Strategy,
    /// What a file says about it.
    pub settings: Option<PoolSettings>,
    /// Whether a plan of Terraform leaves its nodes alone.
    pub is_kept: bool,
    /// The attribute whose change makes it count.
    pub changed_attribute: Option<String>,
    /// After so many seconds Terraform gives up its upgrade.
    pub patience: Option<i64>,
    /// What the simulation leaves out.
    pub gaps: Vec<String>,
    /// By name.
    pub nodes: Vec<&'q Arc<Node>>,
    /// The same with those that are not selected. The newest of them shows what new nodes are like.
    pub members: Vec<&'q Arc<Node>>,
    pub at_once: usize,
    /// The largest number that is likely while nobody has given the real one.
    pub most_at_once: usize,
    /// Whether the budgets of a NodePool say how many nodes Karpenter takes.
    pub follows_budgets: bool,
    pub join: i64,
}

impl UpgradeQuestion {
    /// Returns the pools, by provider and name.
    pub(crate) fn pools(&self) -> Vec<Pool<'_>> {
        let has_own_nodes = self.cluster.nodes().any(|node| Provider::of(node) == self.provider);
        let mut pools: BTreeMap<(Provider, &str), [Vec<&Arc<Node>>; 2]> = BTreeMap::new();
        for node in self.cluster.nodes() {
            let Some(provider) = self.provider.or_else(|| Provider::of(node)) else { continue };
            let is_meant = match &self.changes.nodes {
                Some(nodes) => selects(nodes, node),
                None if has_own_nodes && self.provider.is_some() => Provider::of(node) == self.provider,
                None => self.provider.is_none() || !self.cluster.is_control_plane(&node.name),
            };
            let own = provider.pool_of(node).or_else(|| Provider::of(node)?.pool_of(node));
            let [nodes, members] = pools.entry((provider, own.map_or(UNNAMED, AsRef::as_ref))).or_default();
            nodes.extend(is_meant.then_some(node));
            members.extend((is_meant || own.is_some()).then_some(node));
        }
        pools.retain(|_, [nodes, _]| !nodes.is_empty());
        pools
            .into_iter()
            .map(|((provider, name), [nodes, members])| self.pool(provider, name, nodes, members))
            .collect()
    }

    fn pool<'q>(
        &self,
        provider: Provider,
        name: &'q str,
        nodes: Vec<&'q Arc<Node>>,
        members: Vec<&'q Arc<Node>>,
    ) -> Pool<'q> {
        let mut settings = self.settings_of(provider, name, members.len());
        let strategy = self.strategy(provider, settings.as_mut(), nodes.first().map(|node| &***node));
        let node_pool = if provider == Provider::Karpenter && self.changes.concurrency.is_none() {
            self.cluster.intermediaries().node_pools.get(name)
        } else {
            None
        };
        let of_budgets = node_pool.map(|pool| {
            let lasting = pool.budgets.iter().filter(|budget| budget.times.is_none());
            lasting.filter_map(|budget| budget.nodes.rounded_up(members.len())).min().unwrap_or(usize::MAX)
        });
        let most = strategy.most_at_once.map_or(nodes.len(), |limit| limit.min(nodes.len()));
        let bounded = |number: usize| number.min(most).max(1);
        let at_once = bounded(of_budgets.or(strategy.at_once.rounded_up(nodes.len())).unwrap_or(1));
        let common = strategy.common_percent.map_or(0, |(percent, _)| (nodes.len() * percent).div_ceil(100));
        let is_own = |it: &&PoolSettings| it.provider == provider || provider == Provider::Karpenter;
        let cluster =
            self.settings.iter().filter(is_own).find(|it| it.planned == Some(Planned::ChangesCluster));
        let change = settings.as_ref().filter(|it| it.planned == Some(Planned::Replaces)).or(cluster);
        let unknown = settings.iter().filter_map(|it| it.strategy.as_ref().err());
        let gaps: BTreeSet<&String> =
            unknown.chain(settings.iter().chain(cluster).flat_map(|it| &it.gaps)).collect();
        Pool {
            is_kept: change.is_none() && self.settings.iter().any(|it| it.planned.is_some()),
            changed_attribute: change.and_then(|it| it.changed_attribute.clone()),
            patience: change.filter(|_| provider != Provider::Karpenter).and_then(|it| it.patience),
            gaps: gaps.into_iter().cloned().collect(),
            name,
            provider,
            at_once,
            most_at_once: bounded(common).max(at_once),
            follows_budgets: node_pool.is_some(),
            strategy,
            settings,
            nodes,
            members,
            join: seconds(self.assumptions.maintenance.unwrap_or(JOIN)),
        }
    }

    /// Returns what the files say about a pool. A plan counts before a state, and a change before none.
    fn settings_of(&self, provider: Provider, name: &str, nodes: usize) -> Option<PoolSettings> {
        let all = self.settings.iter().filter(|it| it.provider == provider && it.name == name && it.exists());
        let mut settings = all.clone().max_by_key(|it| it.planned)?.clone();
        if all.clone().any(|other| other.planned == settings.planned && other.strategy != settings.strategy) {
            settings.strategy = Err(
                "the files have several pools with this name; name only those of this cluster".to_owned(),
            );
        }
        settings.sickness = all.clone().find_map(|it| it.sickness.clone());
        settings.gaps = all.flat_map(|it| it.gaps.clone()).collect();
        if settings.most_nodes.is_some_and(|most| most < nodes)
            && !settings.gaps.iter().any(|gap| gap == SHRINKS)
        {
            settings.disturb(SHRINKS);
        }
        // The pods of this pool would count on the nodes of the other one.
        let has_nodes = |it: &PoolSettings| {
            self.cluster.nodes().any(|node| it.provider.pool_of(node).is_some_and(|own| **own == it.name))
        };
        let is_removed = |it: &&PoolSettings| {
            let ends_first =
                |of: &Strategy| matches!(of.new_nodes, NewNodes::Pool { .. }) && !of.adds_nodes_first();
            it.name != name && it.strategy.as_ref().is_ok_and(ends_first) && has_nodes(it)
        };
        if let Some(other) = self.settings.iter().find(is_removed) {
            settings.gaps.push(format!(
                "the plan also deletes pool {}, and the forecast simulates each pool alone",
                other.name
            ));
        }
        let is_created = |it: &PoolSettings| it.provider == provider && it.planned == Some(Planned::Creates);
        if let Ok(Strategy {
            new_nodes: NewNodes::Pool { successor: successor @ Successor::Never, .. }, ..
        }) = &mut settings.strategy
            && self.settings.iter().any(is_created)
        {
            // Terraform does not wait for the one before it begins the other.
            *successor = Successor::After;
            settings.gaps.push(
                "the plan also creates a pool, and the forecast takes its nodes to be like the old ones"
                    .to_owned(),
            );
        }
        Some(settings)
    }

    /// Lays the files over the defaults, and the flags over the files.
    fn strategy(
        &self,
        provider: Provider,
        settings: Option<&mut PoolSettings>,
        node: Option<&Node>,
    ) -> Strategy {
        let changes = &self.changes;
        let chosen = changes.strategy.and_then(|choice| strategies::chosen(provider, choice));
        let of_file = settings.and_then(|settings| {
            if let Some(chosen) = &chosen {
                settings.strategy = Ok(chosen.with_numbers_of(settings.strategy.as_ref().ok()));
            }
            settings.strategy.clone().ok()
        });
        let mut strategy = of_file.or(chosen).unwrap_or_else(|| strategies::default(provider));
        if let Some(node) = node {
            strategy = strategies::for_node(provider, strategy, node);
        }
        if changes.forces {
            strategy = strategies::forced(provider, strategy);
        }
        if let Some(at_once) = &changes.concurrency {
            (strategy.at_once, strategy.common_percent) = (at_once.clone(), None);
        }
        strategy.pause = changes.pause.map_or(strategy.pause, seconds);
        strategy.timeout = changes.timeout.map(seconds).or(strategy.timeout);
        strategy
    }
}

impl<'q> Pool<'q> {
    /// Returns how long the drain of a node may take in each case; `None` if there is no limit.
    pub fn timeout_of(&self, cluster: &Cluster, node: &str) -> Option<i64> {
        match self.strategy {
            Strategy { at_limit: AtLimit::GoesOn, new_nodes: NewNodes::Pool { soak, .. }, pause, .. } => {
                Some(pause + soak)
            }
            _ => {
                self.strategy.timeout.or_else(|| karpenter_timeout(cluster, cluster.node(node)?).map(seconds))
            }
        }
    }

    /// Whether drains can run at the same time, and take evictions from each other.
    pub fn has_parallel_drains(&self) -> bool {
        self.most_at_once > 1 || self.strategy.at_limit == AtLimit::GoesOn
    }

    /// Returns a node of each zone that gets a new node before the first drain. If not all zones do, any may, so they follow the
    /// order of a trial from its end.
    pub fn first_new_nodes(&self, at_once: usize, order: Option<&[&'q Arc<Node>]>) -> Vec<&'q Arc<Node>> {
        let mut zones = BTreeSet::new();
        let mut of_zones: Vec<&Arc<Node>> = order
            .unwrap_or(&self.nodes)
            .iter()
            .rev()
            .copied()
            .filter(|node| zones.insert(zone(node)))
            .collect();
        if order.is_none() {
            of_zones.sort_by_key(|node| zone(node));
        }
        let number = match self.strategy.new_nodes {
            NewNodes::InEachZone => of_zones.len().max(at_once),
            NewNodes::Temporary => at_once,
            _ => 0,
        };
        of_zones.into_iter().cycle().take(number).collect()
    }
}

/// Returns the pods that have to leave, each with the place of its node in the pool.
pub fn moving_pods<'c>(cluster: &'c Cluster, pool: &'c Pool<'_>) -> impl Iterator<Item = (usize, &'c Pod)> {
    let on_nodes = pool
        .nodes
        .iter()
        .enumerate()
        .flat_map(|(place, node)| cluster.pods_on(&node.name).map(move |pod| (place, &**pod)));
    on_nodes.filter(|(_, pod)| !pod.stays() && !pod.finished() && !pod.terminating())
}

pub fn zone(node: &Node) -> &str {
    node.labels.get(ZONE).map_or("", AsRef::as_ref)
}

pub fn seconds(time: Duration) -> i64 {
    i64::try_from(time.min(LONGEST).as_secs()).unwrap_or(i64::MAX)
}
