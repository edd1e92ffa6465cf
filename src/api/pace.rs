//! `spec.pace`: how many nodes a plan drains at once, and what it waits for between them.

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
    /// How many nodes may be in progress at once: a number, or a percentage of the selected nodes, rounded down and at
    /// least 1. More than 200 counts as 200, with a warning. Default: 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_concurrent_nodes: Option<IntOrPercent>,
    /// Key of a node label, such as topology.kubernetes.io/zone. All nodes with one value are finished before nodes with
    /// the next value are started. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 317))]
    #[x_kube(validation = Rule::new("self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')")
        .message("must be the key of a node label, such as topology.kubernetes.io/zone"))]
    pub topology_key: Option<String>,
    /// Minimum time between the end of a node that is done and the start of the next node. Default: 0s; 10m if nodes.when has a
    /// condition or a taint.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub soak: Option<DurationOrZero>,
    /// Start no node while more nodes of the cluster than this are unhealthy: not Ready, or with memory, disk or PID
    /// pressure. A number, or a percentage of all nodes, rounded up. Default: 10%.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_unhealthy_nodes: Option<IntOrPercent>,
    /// Start no node while a Deployment or another owner of pods that the plan evicted has fewer available pods than before.
    /// A pod is available when it has been Ready for minReadySeconds. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_replacements: Option<bool>,
    /// Start no node while its pods would find no room, but will when the nodes in progress are back. So maxConcurrentNodes
    /// is only a ceiling. Default: false; with order: Fastest it is true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub await_capacity: Option<bool>,
    /// Which node is next. Default: ByName.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order: Option<NodeOrder>,
    /// Nodes that go first and alone. The others start when these have stayed well for a time. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub canary: Option<Canary>,
    /// Take the only control-plane node, or one of only two etcd members, although the API server is down during its
    /// maintenance. Default: false.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allow_control_plane_outage: Option<bool>,
}

/// Which node is next.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum NodeOrder {
    /// In the order of nodes.names, or of the names that the selector matches.
    ByName,
    /// The node that its budgets let become empty soonest. A replacement that starts as usual holds back only its own owner.
    Fastest,
}

/// Nodes that go first and alone.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Canary {
    /// How many nodes go first. Default: 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1, max = 50))]
    pub nodes: Option<i32>,
    /// How long they must stay Ready with their DaemonSet pods and static pods, without a restart. Default: 1h.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub soak: Option<DurationOrZero>,
}

impl Canary {
    /// Returns how many nodes go first.
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.nodes.and_then(|nodes| usize::try_from(nodes).ok()).unwrap_or(1).max(1)
    }

    /// Returns how long they must stay well.
    #[must_use]
    pub fn soak(&self) -> SignedDuration {
        self.soak.as_ref().map_or(SignedDuration::from_hours(1), DurationOrZero::value)
    }
}
