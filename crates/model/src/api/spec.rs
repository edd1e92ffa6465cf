//! The spec of a `DrainPlan`. `migration/spec.rs` reads it.

use kube::{CustomResource, KubeSchema};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::migration::schema;
use super::{
    AfterDrain, Check, DrainPlanStatus, Exclusion, IntOrPercent, Jobs, Nodes, OnWindowEnd, Pace,
    PlanDuration, PodPolicy, Repeat, Window, enum_values, replacement, signals,
};

/// The spec says which nodes to drain, when and how fast, and what happens to the nodes afterwards.
#[derive(CustomResource, KubeSchema, Debug, Clone, Default, PartialEq, Serialize)]
#[kube(
    group = "drainplan.dev",
    version = "v1alpha1",
    kind = "DrainPlan",
    shortname = "dp",
    status = "DrainPlanStatus",
    derive = "PartialEq",
    doc = "A DrainPlan drains nodes for maintenance. Its status says which PodDisruptionBudget (PDB) blocks which pod, and why.",
    validation = Rule::new("!has(oldSelf.status) || !has(oldSelf.status.finishedAt) || self.spec == oldSelf.spec")
        .message("the plan has ended and its spec cannot change: delete the plan and create a new one"),
    validation = Rule::new("!has(self.spec.preflightOnly) || !self.spec.preflightOnly || \
        (has(oldSelf.spec.preflightOnly) && oldSelf.spec.preflightOnly) || \
        !has(oldSelf.status) || !has(oldSelf.status.startedAt)")
        .message("the plan has started, so preflightOnly is too late: to suspend the plan, set suspend: true"),
    // Dashboards evaluate these paths with their own libraries, which differ in unions and other rare syntax.
    printcolumn(name = "Phase", type_ = "string", json_path = ".status.columns.phase"),
    printcolumn(name = "Nodes", type_ = "string", json_path = ".status.columns.nodes", description = "Number of nodes that are done, number of all nodes of the plan, and number of failed nodes"),
    printcolumn(name = "Waiting", type_ = "integer", json_path = ".status.podCounts.waiting", description = "Pods that cannot be evicted now"),
    printcolumn(name = "Blocked On", type_ = "string", json_path = ".status.blockedOn", description = "PodDisruptionBudgets or reasons that block the waiting pods"),
    printcolumn(name = "ETA", type_ = "string", json_path = ".status.expectedEnd", description = "When the plan will end if nothing changes"),
    printcolumn(name = "Next Node", type_ = "string", json_path = ".status.columns.nextNode", description = "Why the next node does not start, or when its window opens"),
    printcolumn(name = "Age", type_ = "date", json_path = ".metadata.creationTimestamp"),
    printcolumn(name = "Next Window", type_ = "string", json_path = ".status.nextWindow", priority = 1),
    printcolumn(name = "Message", type_ = "string", json_path = ".status.conditions[?(@.type==\"Ready\")].message", priority = 1)
)]
#[serde(rename_all = "camelCase")]
#[schemars(transform = enum_values::describe, transform = schema::spec)]
#[x_kube(validation = Rule::new("!(has(self.afterDrain) && has(self.handOff))").message(schema::BOTH_AFTER_DRAIN))]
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
    .message("atMost of a rule is a part of timeouts.node, and the eviction follows it: set a longer timeouts.node, or a shorter atMost in pods.rules"))]
#[x_kube(validation = super::window::one_day_field())]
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
#[x_kube(validation = Rule::new("!has(self.nodes.maxSignalled) || (has(self.repeat) && self.repeat == 'WhenNeeded') || \
        (has(self.nodes.when) && self.nodes.when.exists(signal, !has(signal.label)))")
    .message(signals::NO_SIGNALS))]
#[x_kube(validation = Rule::new(replacement::needs_label()).message(replacement::NEEDS_LABEL))]
#[x_kube(validation = Rule::new(replacement::has_no_drain_fields()).message(replacement::NO_DRAIN_FIELDS))]
pub struct DrainPlanSpec {
    /// The nodes to drain. Set either selector or names.
    pub nodes: Nodes,
    /// If true, the plan starts no node, evicts no pod and requests no maintenance. See docs/reference/drainplan.md#suspend-a-plan.
    /// Default: false.
    #[serde(default, skip_serializing_if = "is_false")]
    pub suspend: bool,
    /// If true, the plan only checks whether its nodes can be drained, and writes the result to the status. Set the field to false to start
    /// the drain. Default: false.
    #[serde(default, skip_serializing_if = "is_false")]
    pub preflight_only: bool,
    /// How often the plan runs. A run is one pass over the nodes of the plan. Default: Once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repeat: Option<Repeat>,
    /// How many nodes to drain at once, and what to wait for before the next node is started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pace: Option<Pace>,
    /// Maintenance windows. The plan starts nodes only while a window is open. Default: at any time.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 20))]
    pub windows: Vec<Window>,
    /// Periods without maintenance, such as holidays. During an exclusion, the plan behaves as if no window were open.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 100))]
    pub exclusions: Vec<Exclusion>,
    /// What to do with nodes that are being drained when a window ends or an exclusion begins. Default: Uncordon.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_window_end: Option<OnWindowEnd>,
    /// Time limits for each node, and for the whole plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeouts: Option<Timeouts>,
    /// What to do with a node that still has pods after timeouts.node. Default: Uncordon; KeepCordoned if pods.whenBlocked is EvictOthers
    /// and repeat is not EachWindow.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_node_timeout: Option<OnNodeTimeout>,
    /// How many nodes may fail before the run ends early, as a number or a percentage, rounded down. With 1, the second failed node ends
    /// the run. A failed maintenance always ends the run. Default: 100%.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_failed_nodes: Option<IntOrPercent>,
    /// Which pods may be evicted, in which order, and how.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pods: Option<PodPolicy>,
    /// What happens to a node after its drain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after_drain: Option<AfterDrain>,
    /// Health checks on Kubernetes objects or on Prometheus. All checks must pass before the plan starts a node, and again after
    /// the last node. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    // With `x_kube` on a field, kube would apply the transforms of this struct to that field alone.
    #[schemars(length(max = 10), extend("x-kubernetes-list-type" = "map", "x-kubernetes-list-map-keys" = ["name"]))]
    pub checks: Vec<Check>,
    /// Jobs that prepare, maintain and test each node. Each value names a suspended CronJob in the controller's --jobs-namespace, which is
    /// the template of the Job. This field needs the component manifests/components/jobs. See docs/guides/maintenance.md#run-jobs.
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
    /// How long the drain of one node may take. onNodeTimeout says what happens then. Default: 15m.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<PlanDuration>,
    /// How long the plan may be idle before its pending nodes fail: no node is in progress, and no node can start. A value that you set
    /// must fit into each window. See docs/reference/drainplan.md#when-a-plan-idles. Default: the value of timeouts.node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub idle: Option<PlanDuration>,
    /// How long the plan waits for an operator to move its own pods, before it uncordons the node. See
    /// docs/reference/drainplan.md#pods-that-their-operators-move. Default: 5m.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub operator: Option<PlanDuration>,
    /// How long deleted pods may take to terminate with onNodeTimeout: DeletePods, counted from the deadline of their node. Default: 10m.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub termination: Option<PlanDuration>,
    /// How long the maintenance of one node may take, counted from when the node is empty. After that the run fails. Default: 1h.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub maintenance: Option<PlanDuration>,
    /// How long the plan waits for its checks to pass. After that the run fails. Waits in several windows add up. Default: 1h.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checks: Option<PlanDuration>,
    /// How long a run may take, including the time between its windows. After that the run fails. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<PlanDuration>,
}

/// What to do with a node that is not empty at its deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum OnNodeTimeout {
    /// Fail the node, and uncordon it unless it was cordoned before.
    #[default]
    #[serde(alias = "Return")]
    Uncordon,
    /// Fail the node, and leave it cordoned.
    #[serde(alias = "Keep")]
    KeepCordoned,
    /// Delete the remaining pods past their PodDisruptionBudgets, one pod of each budget at a time. The plan deletes pods only in
    /// namespaces with the label drainplan.dev/allow-delete=true. If the node still does not become empty, uncordon it. This value needs
    /// the component manifests/components/delete-pods. See docs/reference/drainplan.md#delete-the-pods-at-the-deadline.
    DeletePods,
}
