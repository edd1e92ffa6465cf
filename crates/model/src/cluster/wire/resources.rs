//! Requests of containers and amounts of nodes as the API server sends them.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::{Error, IgnoredAny, Visitor};
use serde::{Deserialize, Deserializer};
use smol_str::SmolStr;

use super::lifecycle::{Lifecycle, Probe};
use super::meta::or_default;
use super::node_features::SecurityContext;
use crate::cluster::interner::Interner;
use crate::cluster::{HostPort, Resources, Specified, quantity};

/// Amounts by the name of the resource.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(transparent)]
pub(super) struct Amounts(BTreeMap<String, Quantity>);

/// An amount in thousandths.
#[derive(Debug, Clone, Copy, Default)]
struct Quantity(i64);

impl<'de> Deserialize<'de> for Quantity {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct TextOrNumber;
        impl Visitor<'_> for TextOrNumber {
            type Value = Quantity;

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("a quantity such as 250m")
            }
            fn visit_str<E: Error>(self, text: &str) -> Result<Quantity, E> {
                // The API server refuses other texts. Without an amount, the resource does not count.
                Ok(Quantity(quantity(text).unwrap_or(0)))
            }
            fn visit_u64<E: Error>(self, whole: u64) -> Result<Quantity, E> {
                Ok(Quantity(i64::try_from(whole).unwrap_or(i64::MAX).saturating_mul(1000)))
            }
            fn visit_i64<E: Error>(self, whole: i64) -> Result<Quantity, E> {
                Ok(Quantity(whole.saturating_mul(1000)))
            }
            fn visit_f64<E: Error>(self, number: f64) -> Result<Quantity, E> {
                self.visit_str(&number.to_string())
            }
        }
        deserializer.deserialize_any(TextOrNumber)
    }
}

/// The resources of a container or of a whole pod.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct Required {
    #[serde(deserialize_with = "or_default")]
    requests: Amounts,
    #[serde(deserialize_with = "or_default")]
    pub(super) limits: Limits,
}

/// Which limits a pod or a container has.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct Limits {
    pub(super) pids: Option<IgnoredAny>,
    cpu: Option<Quantity>,
    memory: Option<Quantity>,
}

/// A container in the spec of a pod.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct ContainerSpec {
    #[serde(deserialize_with = "or_default")]
    resources: Required,
    /// `Always` for an init container that runs beside the others.
    #[serde(deserialize_with = "or_default")]
    restart_policy: SmolStr,
    pub(super) readiness_probe: Option<Probe>,
    pub(super) startup_probe: Option<Probe>,
    #[serde(deserialize_with = "or_default")]
    pub(super) lifecycle: Lifecycle,
    #[serde(deserialize_with = "or_default")]
    ports: Vec<Port>,
    #[serde(deserialize_with = "or_default")]
    restart_policy_rules: Vec<RestartRule>,
    #[serde(deserialize_with = "or_default")]
    volume_mounts: Vec<Mount>,
    #[serde(deserialize_with = "or_default")]
    security_context: SecurityContext,
    host_cgroup_namespace: Option<bool>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct RestartRule {
    #[serde(deserialize_with = "or_default")]
    action: SmolStr,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Mount {
    #[serde(deserialize_with = "or_default")]
    name: SmolStr,
    #[serde(rename = "mountPath", deserialize_with = "or_default")]
    pub(super) path: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(super) sub_path: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(super) read_only: bool,
    #[serde(deserialize_with = "or_default")]
    bind_mount_options: Vec<SmolStr>,
}

impl ContainerSpec {
    pub(super) fn mounts_of(&self, volume: &str) -> impl Iterator<Item = &Mount> {
        self.volume_mounts.iter().filter(move |mount| mount.name == volume)
    }

    /// Whether it runs only on nodes that declare a feature (`component-helpers/nodedeclaredfeatures`).
    pub(super) fn needs_node_feature(&self) -> bool {
        self.restart_policy_rules.iter().any(|rule| rule.action == "RestartAllContainers")
            || self.volume_mounts.iter().any(|mount| !mount.bind_mount_options.is_empty())
            || self.security_context.needs_node_feature()
            || self.host_cgroup_namespace.is_some()
    }
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Port {
    #[serde(rename = "hostPort", deserialize_with = "or_default")]
    number: i32,
    #[serde(deserialize_with = "or_default")]
    protocol: SmolStr,
    #[serde(rename = "hostIP", deserialize_with = "or_default")]
    address: SmolStr,
}

/// Returns which amounts each container has, or the whole pod.
pub(super) fn specified<'a>(
    containers: impl Iterator<Item = &'a ContainerSpec>,
    pod: &Required,
) -> Specified {
    let of = |Required { requests, limits }: &Required| {
        let requested = |name| requests.0.contains_key(name);
        Specified::new([requested("cpu"), requested("memory"), limits.cpu.is_some(), limits.memory.is_some()])
    };
    let of_each = containers.map(|container| of(&container.resources)).reduce(Specified::and);
    of_each.unwrap_or_default().or(of(pod))
}

/// Returns the ports of the node that the containers and the sidecars use.
pub(super) fn host_ports(
    containers: &[ContainerSpec],
    init: &[ContainerSpec],
    interner: &mut Interner,
) -> Vec<HostPort> {
    let sidecars = init.iter().filter(|container| container.restart_policy == "Always");
    let ports = containers.iter().chain(sidecars).flat_map(|container| &container.ports);
    let read = |Port { number, protocol, address }: &Port| HostPort {
        number: *number,
        protocol: interner.text(if protocol.is_empty() { "TCP" } else { protocol }),
        address: (!matches!(address.as_str(), "" | "0.0.0.0")).then(|| interner.text(address)),
    };
    ports.filter(|port| port.number > 0).map(read).collect()
}

impl Amounts {
    pub(super) fn read(self, interner: &mut Interner) -> Resources {
        Resources::new(self.0.into_iter().map(|(name, amount)| (interner.text(&name), amount.0)))
    }

    /// Returns what some containers request together.
    pub(super) fn sum<'a>(containers: impl Iterator<Item = &'a Required>) -> Self {
        let mut sum = Self::default();
        containers.for_each(|container| sum.add(&container.requests));
        sum
    }

    /// Raises the requests of a pod to what its running containers still hold while they are resized.
    pub(super) fn hold<'a>(&mut self, running: impl Iterator<Item = &'a Required>) {
        self.at_least(&Self::sum(running));
    }

    fn add(&mut self, other: &Self) {
        for (name, amount) in &other.0 {
            let sum = self.0.entry(name.clone()).or_default();
            sum.0 = sum.0.saturating_add(amount.0);
        }
    }

    fn at_least(&mut self, other: &Self) {
        for (name, amount) in &other.0 {
            let most = self.0.entry(name.clone()).or_default();
            most.0 = most.0.max(amount.0);
        }
    }
}

/// Returns what the scheduler reserves for a pod (`component-helpers/resource: PodRequests`): the containers together, or
/// an init container if that needs more. Amounts of the whole pod go before those of its containers.
pub(super) fn requests(
    containers: &[ContainerSpec],
    init: &[ContainerSpec],
    pod: &Required,
    overhead: &Amounts,
) -> Amounts {
    let mut sum = Amounts::sum(containers.iter().map(|container| &container.resources));
    // An init container runs beside the sidecars that were started before it.
    let mut sidecars = Amounts::default();
    let mut peak = Amounts::default();
    for container in init {
        let mut beside = sidecars.clone();
        beside.add(&container.resources.requests);
        if container.restart_policy == "Always" {
            sidecars = beside.clone();
        }
        peak.at_least(&beside);
    }
    sum.add(&sidecars);
    sum.at_least(&peak);
    sum.0.extend(pod.requests.0.iter().map(|(name, amount)| (name.clone(), *amount)));
    sum.add(overhead);
    sum
}
