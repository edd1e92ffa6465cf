//! `spec.pace`: how many nodes a plan drains at once, and what it waits for between them.

use std::sync::LazyLock;

use jiff::SignedDuration;
use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{DurationOrZero, IntOrPercent};

/// How many nodes to drain at once, and what to wait for before the next node is started.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("!has(self.maxConcurrentNodes) || (type(self.maxConcurrentNodes) == int ? \
        self.maxConcurrentNodes > 0 : !self.maxConcurrentNodes.matches('^0+%$'))")
    .message("pace.maxConcurrentNodes must be at least 1, or a percentage above 0%; to start no node, set suspend: true"))]
pub struct Pace {
    /// How many nodes the plan may drain or maintain at once, at most 200. The value is a number, or a percentage of the selected nodes. A
    /// percentage is rounded down, but allows at least 1 node. Default: 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_concurrent_nodes: Option<IntOrPercent>,
    /// Key of a node label that divides the nodes into groups. With topology.kubernetes.io/zone, the plan finishes one zone before it
    /// starts the next. Nodes without the label form one group. Blocked nodes and other plans do not delay the next group. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 317))]
    #[x_kube(validation = Rule::new("self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')")
        .message("must be the key of a node label, such as topology.kubernetes.io/zone"))]
    pub topology_key: Option<String>,
    /// How long the plan pauses after a node is done, before it starts the next node. Default: 0s; 10m if nodes.when has a
    /// condition or a taint.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub soak: Option<DurationOrZero>,
    /// How many nodes of the whole cluster may be unhealthy. While more nodes are, the plan starts no node. A node is unhealthy if it is
    /// not Ready, or has memory, disk or PID pressure. The value is a number, or a percentage of all nodes, rounded up. The next node and
    /// the plan's nodes in maintenance do not count. Default: 10%.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_unhealthy_nodes: Option<IntOrPercent>,
    /// If true, the next node waits until each workload has as many available pods as before its pods were evicted. The pods of Jobs do not
    /// count. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_replacements: Option<bool>,
    /// If true, a node waits if its pods do not fit on the other nodes now, but will fit when the nodes in progress are back. A node that
    /// stays cordoned or is deleted always waits for capacity, unless you write false. See docs/reference/drainplan.md#free-capacity.
    /// Default: false; true with order: Fastest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_capacity: Option<bool>,
    /// How the plan chooses the next node. Default: ByName.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order: Option<NodeOrder>,
    /// Tests the maintenance on a few nodes first, in each run. See docs/reference/drainplan.md#canaries. Default: one node without a soak
    /// for reboots, upgrades and maintenance Jobs, unless the plan is only for faults.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub canary: Option<Canary>,
    /// If true, the plan may take the only node with an API server, or an etcd member of at most two. The API server is down during the
    /// maintenance of that node. See docs/reference/drainplan.md#control-planes. Default: false.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allow_control_plane_outage: Option<bool>,
}

/// Which node is next.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum NodeOrder {
    /// Follow the order of nodes.names. With nodes.selector, sort the nodes by name, and take those with the primary of a database
    /// last.
    ByName,
    /// Choose the node that PodDisruptionBudgets allow to be drained soonest. A replacement pod that starts normally delays only
    /// the nodes with pods of its own workload.
    Fastest,
}

/// Nodes that go first and alone.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Canary {
    /// How many nodes are canaries. With 0, no node goes alone. Default: 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 0, max = 50))]
    pub nodes: Option<i32>,
    /// How long each canary must stay healthy before the other nodes start. A restart of one of its DaemonSet pods or static pods begins
    /// this time anew. Default: 1h.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub soak: Option<DurationOrZero>,
}

impl Canary {
    /// Returns one canary that passes as soon as it is back.
    pub(super) fn without_soak() -> &'static Self {
        static CANARY: LazyLock<Canary> = LazyLock::new(|| Canary { nodes: None, soak: "0s".parse().ok() });
        &CANARY
    }

    /// Returns how many nodes go first.
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.nodes.and_then(|nodes| usize::try_from(nodes).ok()).unwrap_or(1)
    }

    /// Returns how long they must stay well.
    #[must_use]
    pub fn soak(&self) -> SignedDuration {
        self.soak.as_ref().map_or(SignedDuration::from_hours(1), DurationOrZero::value)
    }
}
