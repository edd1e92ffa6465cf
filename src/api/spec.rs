//! The spec of a `DrainPlan`. `deprecated/read.rs` reads it.

use kube::{CustomResource, KubeSchema};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::deprecated::schema;
use super::{
    AfterDrain, Check, DrainPlanStatus, Exclusion, IntOrPercent, Jobs, Nodes, OnWindowEnd, Pace,
    PlanDuration, PodPolicy, Repeat, Window, enum_values, signals,
};

/// Which nodes to drain, when, how fast, and what happens to them afterwards.
#[derive(CustomResource, KubeSchema, Debug, Clone, PartialEq, Serialize)]
#[kube(
    group = "drainplan.dev",
    version = "v1alpha1",
    kind = "DrainPlan",
    shortname = "dp",
    status = "DrainPlanStatus",
    derive = "PartialEq",
    doc = "Drains nodes for maintenance, and reports for each waiting pod which PodDisruptionBudget it waits on and why.",
    validation = Rule::new(format!("!has(oldSelf.status) || !has(oldSelf.status.finishedAt) || ({})",
        schema::same_spec::<DrainPlanSpec>()))
        .message("the plan has ended and its spec cannot change: delete the plan and create a new one"),
    validation = Rule::new("!has(self.spec.preflightOnly) || !self.spec.preflightOnly || \
        (has(oldSelf.spec.preflightOnly) && oldSelf.spec.preflightOnly) || \
        !has(oldSelf.status) || !has(oldSelf.status.startedAt)")
        .message("the plan has started, so preflightOnly is too late: to pause the plan, set suspend: true"),
    printcolumn(name = "Phase", type_ = "string", json_path = ".status.phase"),
    printcolumn(name = "Nodes", type_ = "string", json_path = ".status.progress", description = "Nodes that are done, of all nodes of the plan"),
    printcolumn(name = "Waiting", type_ = "integer", json_path = ".status.podCounts.waiting", description = "Pods that cannot be evicted now"),
    printcolumn(name = "Blocked On", type_ = "string", json_path = ".status.blockedOn", description = "PodDisruptionBudgets or reasons that these pods wait on"),
    printcolumn(name = "ETA", type_ = "string", json_path = ".status.expectedEnd", description = "When the plan will end if nothing changes"),
    printcolumn(name = "Next Node", type_ = "string", json_path = ".status.waitingFor.reason", description = "Why the next node does not start"),
    printcolumn(name = "Age", type_ = "date", json_path = ".metadata.creationTimestamp"),
    printcolumn(name = "Next Window", type_ = "string", json_path = ".status.nextWindow", priority = 1),
    printcolumn(name = "Message", type_ = "string", json_path = ".status.conditions[?(@.type==\"Ready\")].message", priority = 1)
)]
#[serde(rename_all = "camelCase")]
#[schemars(transform = enum_values::describe, transform = schema::spec)]
#[x_kube(validation = Rule::new("!(has(self.afterDrain) && has(self.handOff))").message(schema::BOTH_AFTER_DRAIN))]
#[x_kube(validation = Rule::new("!has(self.handOff) || has(self.handOff.then) || \
        (has(self.handOff.until) && self.handOff.until != 'Drained')")
    .message("handOff.then is required: set KeepCordoned or Uncordon"))]
#[x_kube(validation = Rule::new("has(self.handOff) || has(self.afterDrain) && (has(self.afterDrain.then) || \
        (has(self.afterDrain.waitFor) && self.afterDrain.waitFor != 'Nothing'))")
    .message("afterDrain.then is required: set KeepCordoned or Uncordon"))]
// Invalid durations are refused by their own rule.
#[x_kube(validation = Rule::new("!has(self.windows) || (has(self.onWindowEnd) && self.onWindowEnd == 'Finish') || \
        self.windows.all(w, !w.duration.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(w.duration) >= \
        (has(self.timeouts) && has(self.timeouts.node) && self.timeouts.node.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') \
        ? duration(self.timeouts.node) : duration('15m')))")
    .message("a window is shorter than timeouts.node, so no node would ever be started: set a longer window, a shorter timeouts.node, or onWindowEnd: Finish"))]
#[x_kube(validation = Rule::new("!has(self.windows) || !has(self.timeouts) || !has(self.timeouts.idle) || \
        !self.timeouts.idle.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || self.windows.all(w, \
        !w.duration.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(w.duration) >= duration(self.timeouts.idle))")
    .message("a window is shorter than timeouts.idle, which counts anew in each window: set a longer window, or a shorter timeouts.idle"))]
#[x_kube(validation = Rule::new("!has(self.afterDrain) || !has(self.afterDrain.leaveLoadBalancers) || \
        !self.afterDrain.leaveLoadBalancers.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self.afterDrain.leaveLoadBalancers) < \
        (has(self.timeouts) && has(self.timeouts.maintenance) && self.timeouts.maintenance.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') \
        ? duration(self.timeouts.maintenance) : \
        has(self.timeouts) && has(self.timeouts.handOff) && self.timeouts.handOff.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') \
        ? duration(self.timeouts.handOff) : duration('1h'))")
    .message("afterDrain.leaveLoadBalancers is a part of timeouts.maintenance: set a longer timeouts.maintenance"))]
#[x_kube(validation = Rule::new("!has(self.pods) || !has(self.pods.rules) || self.pods.rules.all(r, !has(r.atMost) || \
        !r.atMost.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(r.atMost) < \
        (has(self.timeouts) && has(self.timeouts.node) && self.timeouts.node.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') \
        ? duration(self.timeouts.node) : duration('15m')))")
    .message("atMost of a rule is a part of timeouts.node, and the eviction follows it: set a longer timeouts.node"))]
#[x_kube(validation = Rule::new("!has(self.repeat) || self.repeat != 'EachWindow' || (has(self.windows) && size(self.windows) > 0)")
    .message("repeat: EachWindow needs windows"))]
#[x_kube(validation = Rule::new("!has(self.repeat) || self.repeat != 'EachWindow' || \
        !(has(self.afterDrain) && has(self.afterDrain.then) && self.afterDrain.then == 'KeepCordoned')")
    .message("repeat: EachWindow drains the same nodes in each run: set afterDrain.then: Uncordon"))]
#[x_kube(validation = Rule::new("!has(self.repeat) || self.repeat != 'EachWindow' || \
        !(has(self.handOff) && has(self.handOff.then) && self.handOff.then == 'KeepCordoned')")
    .message("repeat: EachWindow drains the same nodes in each run: set handOff.then: Uncordon"))]
#[x_kube(validation = Rule::new("!has(self.repeat) || self.repeat != 'EachWindow' || \
        !(has(self.onNodeTimeout) && self.onNodeTimeout in ['KeepCordoned', 'Keep'])")
    .message("repeat: EachWindow drains the same nodes in each run: set onNodeTimeout: Uncordon"))]
#[x_kube(validation = Rule::new("!has(self.repeat) || self.repeat != 'WhenNeeded' || (has(self.nodes.when) && size(self.nodes.when) > 0) || \
        (has(self.afterDrain) && has(self.afterDrain.kubeletVersion))")
    .message(signals::ENDLESS))]
pub struct DrainPlanSpec {
    /// The nodes to drain: set either selector or names.
    pub nodes: Nodes,
    /// While true, no node is started and no pod is evicted. Deadlines of nodes in progress still apply. Default: false.
    #[serde(default, skip_serializing_if = "is_false")]
    pub suspend: bool,
    /// Check all nodes and their pods, write the result to the status, and change nothing else. Set it to false to start
    /// the drain. Default: false.
    #[serde(default, skip_serializing_if = "is_false")]
    pub preflight_only: bool,
    /// How often the plan runs. Default: Once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repeat: Option<Repeat>,
    /// How many nodes to drain at once, and what to wait for before the next node is started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pace: Option<Pace>,
    /// When nodes may be started and pods evicted. Default: at any time.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 20))]
    pub windows: Vec<Window>,
    /// Periods in which no node is started and no pod is evicted, also when a window is open.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 100))]
    pub exclusions: Vec<Exclusion>,
    /// What to do with nodes that are being drained when a window ends or an exclusion begins. Default: Uncordon.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_window_end: Option<OnWindowEnd>,
    /// How long nodes, operators, maintenance and the whole plan may take.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeouts: Option<Timeouts>,
    /// What to do with a node that is not empty at its deadline. Its phase is Failed either way. Default: Uncordon;
    /// KeepCordoned with pods.whenBlocked: EvictOthers, which is meant for a machine that is failing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_node_timeout: Option<OnNodeTimeout>,
    /// How many nodes may fail: a number, or a percentage of the selected nodes, rounded down. One more failed node ends
    /// the plan at once. A node whose maintenance fails always ends the plan. Default: 100%.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_failed_nodes: Option<IntOrPercent>,
    /// Which pods may be evicted, in which order, and how.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pods: Option<PodPolicy>,
    /// What happens to a node when it is empty.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after_drain: Option<AfterDrain>,
    /// Conditions on objects and on Prometheus that must hold before each node, and after the last one. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    // With `x_kube` on a field, kube would apply the transforms of this struct to that field alone.
    #[schemars(length(max = 10), extend("x-kubernetes-list-type" = "map", "x-kubernetes-list-map-keys" = ["name"]))]
    pub checks: Vec<Check>,
    /// Jobs that prepare, maintain and test each node. Needs manifests/components/jobs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub jobs: Option<Jobs>,
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde asks for a reference")]
fn is_false(value: &bool) -> bool {
    !value
}

/// How long nodes, operators, maintenance and the whole plan may take.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("!(has(self.maintenance) && has(self.handOff))").message(schema::BOTH_TIMEOUTS))]
pub struct Timeouts {
    /// Time from a node's start until the node must be empty. Default: 15m.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<PlanDuration>,
    /// How long the plan may idle, with no node in progress and none that can be started, before its pending nodes fail. Default: the
    /// value of timeouts.node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub idle: Option<PlanDuration>,
    /// How long operators that move their own pods may take to react to a node's cordon. Without a reaction the node is
    /// uncordoned. Default: 5m.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub operator: Option<PlanDuration>,
    /// With onNodeTimeout: DeletePods, time from the node's deadline until its deleted pods must be gone. Default: 10m.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub termination: Option<PlanDuration>,
    /// Time from when a node is empty until its maintenance must have ended, as afterDrain.waitFor defines it. Default:
    /// 1h.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub maintenance: Option<PlanDuration>,
    /// How long the plan may wait for its checks before a node, or after the last one. Then it fails. Default: 1h.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checks: Option<PlanDuration>,
    /// Time from the plan's start until the plan must have ended. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<PlanDuration>,
}

/// What to do with a node that is not empty at its deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum OnNodeTimeout {
    /// Uncordon the node, unless it was cordoned before the plan started it.
    #[default]
    #[serde(alias = "Return")]
    Uncordon,
    /// Leave the node cordoned.
    #[serde(alias = "Keep")]
    KeepCordoned,
    /// The last resort: delete the pods that are still there, whatever their PodDisruptionBudgets say, and uncordon the node if that
    /// does not help either. Only in namespaces with the label drainplan.dev/allow-delete=true, and never pods that the plan does not
    /// evict. Needs manifests/components/delete-pods.
    DeletePods,
}
