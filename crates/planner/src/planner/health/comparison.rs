//! Does a node lack something that worked before its maintenance? [`Health::of`] is the only answer, and does not ask for the cause.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{DrainPlan, DrainPlanSpec, Message, Remedy};
use drainplan_model::cluster::{Cluster, Node, Pod, Text};
use jiff::Timestamp;

use super::{admission, devices, size};
use crate::planner::context::{Context, Unhealthy};
use crate::planner::maintenance::record::{Baseline, Stable, short};
use crate::planner::messages::{self, remedies};
use crate::planner::needs::selection::{selects, shows, watched_faults};
use crate::planner::stored::seconds::next_second;

/// The conditions of node-problem-detector that a bad kernel can cause.
const FAULTS: [&str; 2] = ["ReadonlyFilesystem", "KernelDeadlock"];
/// How many conditions of a node a baseline remembers.
const MAX_CONDITIONS: usize = 16;

/// How a node compares with its baseline.
pub struct Health<'a> {
    node: Text,
    /// Why the node cannot take pods.
    pub machine: Option<String>,
    /// The pods that it should have, by their keys. `None` is a pod that does not exist.
    pub pods: BTreeMap<String, Option<&'a Pod>>,
    /// The devices, CPUs and memory of which it has too little.
    resources: Vec<String>,
    is_smaller: bool,
    /// Whether `machine` is a change that a person can accept for all nodes.
    is_changed: bool,
    /// The command that undoes that change.
    undo: Option<Remedy>,
}

impl<'a> Health<'a> {
    pub fn of(ctx: &Context<'a>, node: &Node, baseline: &Baseline) -> Self {
        let cluster = ctx.cluster;
        if !node.is_ready() {
            let machine = Some(messages::node_not_ready(&node.ready));
            return Self {
                node: node.name.clone(),
                machine,
                pods: BTreeMap::new(),
                resources: Vec::new(),
                is_smaller: false,
                is_changed: false,
                undo: None,
            };
        }
        let mut pods: BTreeMap<String, Option<&Pod>> =
            baseline.pods.iter().map(|key| (key.clone(), None)).collect();
        for (key, pod) in staying_pods(cluster, node) {
            if pods.contains_key(&key) || (baseline.all_pods && !pod.finished()) {
                pods.insert(key, Some(pod));
            }
        }
        pods.retain(|key, pod| is_ready(*pod) || is_wanted(cluster, node, key, pod.is_some()));
        let mut resources = Vec::from_iter(size::missing(ctx, node, baseline));
        let is_smaller = !resources.is_empty();
        resources.extend(devices::missing(cluster, node, &baseline.devices));
        let fault = unusable(node, baseline).or_else(|| new_fault(ctx, node, baseline));
        let change = if fault.is_none() { admission::first_change(ctx, node, baseline) } else { None };
        Self {
            node: node.name.clone(),
            is_changed: change.is_some(),
            undo: change.as_ref().and_then(|change| change.remedy(&node.name)),
            machine: fault.or(change.map(|change| change.describe())),
            pods,
            resources,
            is_smaller,
        }
    }

    pub fn is_good(&self) -> bool {
        self.machine.is_none() && self.resources.is_empty() && self.pods.values().all(|pod| is_ready(*pod))
    }

    /// Whether the node lacks only pods that were created after `since`, and are starting as usual.
    pub fn lacks_only_pods_since(&self, since: Timestamp, now: Timestamp) -> bool {
        let is_fine = |pod: &Pod| pod.ready || (pod.created > Some(since) && pod.just_starting(now));
        self.machine.is_none()
            && self.resources.is_empty()
            && self.pods.values().all(|pod| pod.is_some_and(is_fine))
    }

    /// Whether a pod has been failing at some time from `since` on, or the machine has shrunk. No start looks like that.
    pub fn is_broken(&self, since: Timestamp) -> bool {
        let fails =
            |pod: &&Pod| pod.is_failing() || pod.crash_loop_until().is_some_and(|until| until > since);
        self.is_smaller || self.pods.values().flatten().any(fails)
    }

    /// Returns the problem for the plans that wait.
    pub fn unhealthy(&self, cause: Message, since: Timestamp, fails_at: Timestamp) -> Unhealthy {
        let only_pods = self.machine.is_none();
        let has_static_pods =
            self.pods.iter().all(|(key, pod)| is_ready(*pod) || daemon_set_of(key).is_some());
        let only_daemon_sets = only_pods && self.resources.is_empty() && has_static_pods;
        Unhealthy { cause, only_pods, only_daemon_sets, since, fails_at }
    }

    /// Says what is wrong, if anything is.
    pub fn problem(&self, ctx: &Context<'_>) -> Option<Message> {
        if self.is_good() {
            return None;
        }
        let mut lacking: Vec<_> = self.pods.iter().filter(|(_, pod)| !is_ready(**pod)).collect();
        // A failing pod tells more than those that wait for it.
        lacking.sort_by_key(|(_, pod)| !pod.is_some_and(Pod::is_failing));
        let first = lacking.iter().find_map(|(_, pod)| **pod);
        let mut problems = Vec::new();
        for (key, pod) in lacking {
            problems.push(match pod {
                Some(pod) => ctx.explainer.not_ready(pod),
                None => messages::pod_missing(key),
            });
        }
        problems.extend_from_slice(&self.resources);
        problems.extend(self.machine.clone());
        let look = first.map(remedies::look_at_pod).or_else(|| self.undo.clone());
        let look = look.unwrap_or_else(|| remedies::look_at_node(&self.node));
        let accept = match ctx.cache.records.all.get(&self.node) {
            Some(record) if self.is_smaller => Some(remedies::accept_resize(&record.plan)),
            Some(record) if self.is_changed => Some(remedies::accept_change(&record.plan)),
            _ => None,
        };
        Some([look].into_iter().chain(accept).fold(messages::list(&problems).into(), Message::with))
    }

    /// Returns since when the node is healthy without a restart. The checksum also shows restarts that no decision has seen.
    pub fn stable(&self, before: Option<Stable>, now: Timestamp) -> Option<Stable> {
        if !self.is_good() {
            return None;
        }
        let mut checksum = 0;
        for pod in self.pods.values().flatten() {
            checksum +=
                i64::from(pod.running.since) + i64::from(pod.running.ready_since) + i64::from(pod.restarts());
        }
        let unchanged = before.filter(|before| before.checksum == checksum);
        Some(unchanged.unwrap_or(Stable { since: next_second(now).0, checksum }))
    }
}

/// Whether a node is healthy in the eyes of a plan.
pub fn is_healthy(ctx: &Context<'_>, spec: &DrainPlanSpec, node: &Node, mut baseline: Baseline) -> bool {
    if spec.ignores_node_pods() {
        baseline.ignore_pods();
    }
    Health::of(ctx, node, &baseline).is_good()
}

fn is_ready(pod: Option<&Pod>) -> bool {
    pod.is_some_and(|pod| pod.ready)
}

/// Returns the DaemonSet pods and static pods of a node, by keys that stay the same when a pod is created anew.
pub fn staying_pods<'a>(cluster: &'a Cluster, node: &Node) -> BTreeMap<String, &'a Pod> {
    let mut pods: BTreeMap<String, &Pod> = BTreeMap::new();
    for pod in cluster.pods_on(&node.name).filter(|pod| !pod.terminating()) {
        let key = match pod.daemon_set() {
            _ if pod.mirror => format!("{}/pod/{}", pod.namespace, pod.name),
            Some(owner) => daemon_set_key(&pod.namespace, &owner.name),
            None => continue,
        };
        // A DaemonSet that rolls out with maxSurge has two pods here.
        let best = pods.entry(key).or_insert(pod);
        if (pod.ready, pod.created) > (best.ready, best.created) {
            *best = pod;
        }
    }
    pods
}

/// Returns the key of a DaemonSet's pods.
pub fn daemon_set_key(namespace: &str, name: &str) -> String {
    format!("{namespace}/daemonset/{name}")
}

/// Returns the namespace and the name in the key of a DaemonSet.
fn daemon_set_of(key: &str) -> Option<(&str, &str)> {
    key.split_once("/daemonset/")
}

/// Says why a Ready node cannot take pods.
fn unusable(node: &Node, baseline: &Baseline) -> Option<String> {
    if node.lacks_network() {
        return Some("the node has the condition NetworkUnavailable".to_owned());
    }
    if node.lacks_etcd_vote() {
        return Some("the node has the condition EtcdIsVoter=False".to_owned());
    }
    let new = node.startup_taints().find(|key| !baseline.startup_taints.iter().any(|old| old == key))?;
    Some(format!("the node has the taint {new}"))
}

/// Whether a node should still have a pod. Only a DaemonSet can say that it should not.
fn is_wanted(cluster: &Cluster, node: &Node, key: &str, has_pod: bool) -> bool {
    let Some((namespace, name)) = daemon_set_of(key) else { return true };
    cluster.daemon_set_named(namespace, name).is_some_and(|set| set.wants(node, has_pod))
}

/// Whether a pod is Ready, and is not between two crashes.
pub fn works_steadily(pod: &Pod, now: Timestamp) -> bool {
    pod.ready && pod.crash_loop_until().is_none_or(|until| until <= now)
}

/// Returns the types of the conditions that show a fault of a node: to everybody, or to one of these plans.
pub fn faults<'p>(plans: impl Iterator<Item = &'p DrainPlan>, node: &'p Node) -> Vec<&'p str> {
    let mut faults: Vec<&str> = true_conditions(node).filter(|kind| FAULTS.contains(kind)).collect();
    for nodes in plans.filter_map(watched_faults) {
        let shown = nodes.when.iter().filter(|signal| shows(node, signal) && selects(nodes, node));
        faults.extend(shown.filter_map(|signal| signal.condition.as_deref()));
    }
    faults
}

fn true_conditions(node: &Node) -> impl Iterator<Item = &str> {
    node.conditions.iter().filter(|found| &*found.status == "True").map(|found| &*found.kind)
}

/// Returns the conditions for a baseline. A later plan may treat any that is True as its fault.
pub fn present_conditions(ctx: &Context<'_>, node: &Node) -> Vec<String> {
    let pressure = node.pressure.iter().map(AsRef::as_ref);
    let all = pressure.chain(faults(ctx.all_plans(), node)).chain(true_conditions(node));
    all.take(MAX_CONDITIONS).map(short).collect::<BTreeSet<_>>().into_iter().collect()
}

fn new_fault(ctx: &Context<'_>, node: &Node, baseline: &Baseline) -> Option<String> {
    let old = baseline.conditions.as_ref()?;
    let new = faults(ctx.all_plans(), node).into_iter().find(|kind| !old.contains(&short(kind)))?;
    Some(format!("the node has the condition {new}"))
}
