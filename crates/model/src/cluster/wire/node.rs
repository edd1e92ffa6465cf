//! Nodes and namespaces as the API server sends them.

use serde::Deserialize;
use smol_str::SmolStr;

use super::meta::{Condition, Meta, OURS, condition, or_default, writers};
use super::resources::Amounts;
use crate::api::{Capacity, names};
use crate::cluster::interner::Interner;
use crate::cluster::{Cordon, MAINTENANCE_CONDITIONS, Namespace, Node, NodeCondition, Taint, Text};

/// The conditions of a node under pressure (`kubelet/eviction: helpers.go`).
const PRESSURE: [&str; 3] = ["MemoryPressure", "DiskPressure", "PIDPressure"];

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WireNode {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: Spec,
    #[serde(deserialize_with = "or_default")]
    status: Status,
    #[serde(skip)]
    cordon: Cordon,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Spec {
    #[serde(deserialize_with = "or_default")]
    unschedulable: bool,
    #[serde(deserialize_with = "or_default")]
    taints: Vec<WireTaint>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct WireTaint {
    key: SmolStr,
    #[serde(deserialize_with = "or_default")]
    value: SmolStr,
    effect: SmolStr,
    #[serde(rename = "timeAdded")]
    added: Option<SmolStr>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Status {
    #[serde(deserialize_with = "or_default")]
    conditions: Vec<Condition>,
    #[serde(deserialize_with = "or_default")]
    allocatable: Amounts,
    #[serde(deserialize_with = "or_default")]
    capacity: Amounts,
    #[serde(deserialize_with = "or_default")]
    node_info: NodeInfo,
    #[serde(deserialize_with = "or_default")]
    volumes_in_use: Vec<Text>,
    #[serde(deserialize_with = "or_default")]
    addresses: Vec<Address>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Address {
    address: SmolStr,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct NodeInfo {
    #[serde(rename = "bootID")]
    boot_id: SmolStr,
    kubelet_version: SmolStr,
    kernel_version: SmolStr,
}

impl Node {
    /// Reads one node, for a program that keeps no copy of the cluster.
    pub fn from_json(json: &str) -> serde_json::Result<Self> {
        Ok(WireNode::decode(json)?.into_node(&mut Interner::default()))
    }
}

impl WireNode {
    /// Decodes a node. The managed fields are decoded only for a cordoned node.
    pub(super) fn decode(json: &str) -> serde_json::Result<Self> {
        let node = serde_json::from_str::<Self>(json)?;
        if !node.spec.unschedulable {
            return Ok(node);
        }
        let writers = writers(json, |spec| spec.unschedulable);
        let applied = writers.iter().any(|writer| writer.operation == "Apply");
        let cordon =
            writers.iter().fold(Cordon::default(), |cordon, writer| cordon.with_manager(&writer.manager));
        let taint = node.spec.taints.iter().find(|taint| taint.key == "node.kubernetes.io/unschedulable");
        let since = taint.and_then(|taint| taint.added.as_ref()?.parse().ok());
        Ok(Self { cordon: Cordon { applied, since, ..cordon }, ..node })
    }
    pub(super) fn into_node(self, interner: &mut Interner) -> Node {
        let Self { metadata, spec, status, cordon } = self;
        let ready = condition(&status.conditions, "Ready").map_or("Unknown", |found| &found.status);
        let is_true =
            |name: &&&str| condition(&status.conditions, name).is_some_and(|found| found.status == "True");
        let pressure = PRESSURE.iter().filter(is_true).map(|name| interner.text(name)).collect();
        let set_by_us = |name: &&str| {
            let found = condition(&status.conditions, name)?;
            let is_ours = found.reason == names::CONDITION_REASON;
            (is_ours || found.status == "True").then(|| (interner.text(name), is_ours))
        };
        let maintenance = MAINTENANCE_CONDITIONS.iter().filter_map(set_by_us).collect();
        let others = status
            .conditions
            .iter()
            .filter(|found| found.kind != "Ready" && found.reason != names::CONDITION_REASON);
        let conditions = others.map(|found| NodeCondition {
            kind: interner.text(&found.kind),
            status: interner.text(&found.status),
            text: interner.text(&format!("{}\n{}", found.reason, found.message)),
            since: found.since,
        });
        let conditions = conditions.collect();
        let mut taint = |taint: WireTaint| Taint {
            key: interner.text(&taint.key),
            value: interner.text(&taint.value),
            effect: interner.text(&taint.effect),
        };
        let taints = spec.taints.into_iter().map(&mut taint).collect();
        let is_mark = |key: &str| [names::DO_NOT_DISRUPT, names::SCALE_DOWN_DISABLED].contains(&key);
        let ours = metadata.annotations.kept.iter().filter(|(key, _)| key.starts_with(OURS) || is_mark(key));
        let annotations = ours.map(|(key, value)| (interner.text(key), value.as_str().into())).collect();
        let unready = condition(&status.conditions, "Ready").filter(|found| found.status != "True");
        let capacity = status.capacity.read(interner);
        let mut node = Node {
            name: interner.text(&metadata.name),
            uid: metadata.uid("Node"),
            resource_version: metadata.resource_version.as_str().into(),
            created: metadata.creation_timestamp,
            labels: metadata.labels(interner),
            annotations,
            annotated: metadata.annotations.any,
            unschedulable: spec.unschedulable,
            cordon,
            taints,
            allocatable: status.allocatable.read(interner),
            ready: interner.text(ready),
            unready_since: unready.and_then(|found| found.since),
            capacity: Capacity {
                cpus: capacity.amount("cpu") / 1000,
                memory: capacity.amount("memory") / 1000,
            },
            pressure,
            maintenance,
            conditions,
            boot_id: status.node_info.boot_id.into(),
            kubelet_version: interner.text(&status.node_info.kubelet_version),
            kernel_version: interner.text(&status.node_info.kernel_version),
            volumes_in_use: status.volumes_in_use.into(),
            addresses: Box::default(),
        };
        if node.has_api_role() {
            node.addresses = status.addresses.into_iter().map(|it| it.address.into()).collect();
        }
        node
    }
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WireNamespace {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    status: NamespaceStatus,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct NamespaceStatus {
    #[serde(deserialize_with = "or_default")]
    phase: SmolStr,
    #[serde(deserialize_with = "or_default")]
    conditions: Vec<Condition>,
}

impl WireNamespace {
    pub(super) fn into_namespace(self, interner: &mut Interner) -> Namespace {
        let Self { metadata, status } = self;
        // Objects that could not be deleted are not reported as remaining (`pkg/controller/namespace/deletion`), so the
        // failures come first.
        let remaining = [
            "NamespaceDeletionContentFailure",
            "NamespaceDeletionDiscoveryFailure",
            "NamespaceDeletionGroupVersionParsingFailure",
            "NamespaceContentRemaining",
            "NamespaceFinalizersRemaining",
        ]
        .into_iter()
        .filter_map(|kind| condition(&status.conditions, kind))
        .find(|found| found.status == "True");
        Namespace {
            labels: metadata.labels(interner),
            name: interner.text(&metadata.name),
            // Admission checks the phase (`admission/plugin/namespace/lifecycle: Admit`).
            terminating: status.phase == "Terminating",
            content_remaining: remaining.map(|found| found.message.as_str().into()),
        }
    }
}
