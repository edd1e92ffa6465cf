//! The state of all nodes, pods and budgets, as the page draws it.

use std::collections::BTreeMap;

use drainplan_model::api::{DrainPlanStatus, NodePhase, Outlook, Reason, WaitingPod};
use drainplan_model::cluster;
use serde::Serialize;

use crate::simulate::World;

/// The state of the cluster.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct State {
    pub nodes: Vec<Node>,
    /// Pods that the scheduler finds no node for.
    pub unplaced: Vec<Pod>,
    pub budgets: Vec<Budget>,
}

#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Node {
    pub name: String,
    pub cordoned: bool,
    /// The phase in the plan, if the plan has the node.
    pub phase: Option<NodePhase>,
    pub pods: Vec<Pod>,
}

#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Pod {
    pub name: String,
    pub state: PodState,
    /// Whether waiting helps, if the pod cannot be evicted.
    pub waits: Option<Outlook>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub enum PodState {
    Ready,
    Starting,
    Failing,
    Stopping,
    Finished,
}

/// A budget, with the numbers in its status.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Budget {
    pub name: String,
    pub expected: i32,
    pub healthy: i32,
    pub desired: i32,
    pub allowed: i32,
    /// Why the disruption controller cannot compute the budget.
    pub failed: Option<String>,
}

impl State {
    /// Returns the state of a simulated cluster. `status` is that of the plan.
    #[must_use]
    pub fn of(world: &World, status: &DrainPlanStatus) -> Self {
        let cluster = world.store().cluster();
        let waits: BTreeMap<&str, Outlook> =
            waiting(status).map(|pod| (pod.pod.as_str(), pod.outlook)).collect();
        let view = |pod: &cluster::Pod| Pod {
            name: pod.name.to_string(),
            state: state(pod),
            waits: waits.get(&*pod.name).copied(),
        };
        let phases = phases(status);
        let nodes = cluster.nodes().map(|node| Node {
            name: node.name.to_string(),
            cordoned: node.unschedulable,
            phase: phases.get(&*node.name).copied(),
            pods: cluster.pods_on(&node.name).map(|pod| view(pod)).collect(),
        });
        let mut unplaced: Vec<Pod> = world.unplaced().map(|pod| view(pod)).collect();
        unplaced.sort_by(|a, b| a.name.cmp(&b.name));
        let mut budgets: Vec<Budget> = cluster.budgets().map(|budget| Budget::of(budget)).collect();
        budgets.sort_by(|a, b| a.name.cmp(&b.name));
        Self { nodes: nodes.collect(), unplaced, budgets }
    }
}

fn state(pod: &cluster::Pod) -> PodState {
    if pod.terminating() {
        PodState::Stopping
    } else if pod.finished() {
        PodState::Finished
    } else if pod.ready {
        PodState::Ready
    } else if pod.has_failed_container() {
        PodState::Failing
    } else {
        PodState::Starting
    }
}

impl Budget {
    fn of(budget: &cluster::Pdb) -> Self {
        let status = &budget.status;
        Self {
            name: budget.name.to_string(),
            expected: status.expected_pods,
            healthy: status.current_healthy,
            desired: status.desired_healthy,
            allowed: status.disruptions_allowed,
            failed: status.sync_failed.as_ref().map(ToString::to_string),
        }
    }
}

/// Returns the phases of the nodes. A status has only the names of some nodes that have ended.
pub fn phases(status: &DrainPlanStatus) -> BTreeMap<&str, NodePhase> {
    let named = [
        (NodePhase::Done, &status.more_done),
        (NodePhase::Failed, &status.more_failed),
        (NodePhase::Skipped, &status.more_skipped),
    ];
    let named = named.into_iter().flat_map(|(phase, names)| names.iter().map(move |name| (&**name, phase)));
    named.chain(status.nodes.iter().map(|node| (&*node.name, node.phase))).collect()
}

/// Returns the pods whose eviction has to wait. Pods of other nodes count only if they can never be evicted.
pub fn waiting(status: &DrainPlanStatus) -> impl Iterator<Item = &WaitingPod> {
    let pods = status.nodes.iter().flat_map(|node| node.waiting().map(move |pod| (node.phase, pod)));
    let matters = |(phase, pod): &(NodePhase, &WaitingPod)| {
        pod.reason != Reason::Terminating.as_str()
            && (phase.is_in_progress() || pod.outlook == Outlook::NeverClears)
    };
    pods.filter(matters).map(|(_, pod)| pod)
}
