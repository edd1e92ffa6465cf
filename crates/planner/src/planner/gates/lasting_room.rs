//! A node that takes no pods again starts only if its pods fit on the other nodes, or on one that an autoscaler adds.
//!
//! Say a plan keeps `a`, `b` and `c` cordoned. The pods of `a` and `b` move to `c`, and `c` waits until somebody uncordons or adds a node.
//!
//! Nothing shows whether the autoscaler will really add a node. So a node that starts for that reason is done only when its pods have one.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::scheduler::{Vacancies, gets_new_node};
use drainplan_model::api::{Message, NodeReason, NodeSignal};
use drainplan_model::cluster::{Cluster, Node, Pod, System, Text};

use super::spare_room;
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::claimant::Claimant;
use crate::planner::needs::selection::{fault_on, shows};
use crate::planner::pods::moving_pods::would_leave;
use crate::planner::pods::stranded::MAX_NODES;
use crate::planner::stored::plan_state::NodeState;

/// The status has room for so many awaited workloads. Meanwhile no further node counts on an autoscaler.
const MAX_AWAITED: usize = 1000;

/// The gate for one plan in one decision. The room is counted when the first node asks for it.
#[derive(Default)]
pub struct LastingRoom<'a> {
    vacancies: Option<Vacancies<'a>>,
    /// The nodes that pass only with a new node from an autoscaler.
    relying: BTreeSet<Text>,
}

impl<'a> LastingRoom<'a> {
    /// Holds a node whose pods would be left without one.
    pub fn hold(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        node: &Node,
        moment: Moment,
    ) -> Option<Hold> {
        if moment == Moment::Preflight {
            return foresee(draft, ctx, node);
        }
        let message = self.refusal(draft, ctx, node)?;
        Some(Hold {
            is_upcoming: false,
            ..Hold::new(NodeReason::AwaitingCapacity, Scope::Node, ends(draft, ctx), message)
        })
    }

    /// Gives room to the pods of a node that is about to be started.
    pub fn take(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) {
        // Otherwise the first count finds this node among those in progress.
        if let Some(vacancies) = &mut self.vacancies {
            vacancies.take(node, &needing_room(draft, ctx, node));
        }
    }

    /// Returns `maintenance.awaitedPods` for a node that is about to be started.
    pub fn awaited_pods(
        &self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'_>,
        node: &Node,
    ) -> BTreeMap<String, i32> {
        if !self.relying.contains(&node.name) {
            return BTreeMap::new();
        }
        let placed = |uid: &Text| (uid.to_string(), ctx.cluster.count_pods_of(uid).placed);
        needing_room(draft, ctx, node)
            .iter()
            .filter_map(|pod| owner_of(ctx.cluster, pod))
            .map(placed)
            .collect()
    }

    fn refusal(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> Option<Message> {
        if !applies_to(draft, ctx, node) {
            return None;
        }
        let vacancies = self.vacancies.get_or_insert_with(|| {
            let away = ctx.taken.holders.keys().cloned().collect();
            let loads = &mut ctx.cache.known_capacity.borrow_mut().loads;
            Vacancies::new(ctx.cluster, loads, &away, &[node], &spare_room::moving(draft, ctx))
        });
        let pods = needing_room(draft, ctx, node);
        let mut shortage = vacancies.stranded(node, &pods, |_| false)?;
        let awaited = draft.state.in_progress().map(|(_, state)| state.maintenance.awaited_pods.len());
        if awaited.sum::<usize>() < MAX_AWAITED {
            let stays = |other: &Node| other.name != node.name && stays_in_service(draft, ctx, other);
            let Some(left) = vacancies.stranded(node, &pods, |pod| gets_new_node(ctx.cluster, pod, stays))
            else {
                self.relying.insert(node.name.clone());
                return None;
            };
            shortage = left;
        }
        Some(messages::no_room_for_good(&shortage, draft.plan.spec.expects_new_nodes()))
    }
}

/// Whether a node takes pods now, and the plan is not going to drain it.
fn stays_in_service(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let when = &draft.plan.spec.nodes.when;
    let is_wanted = when.is_empty() || when.iter().any(|signal| shows(node, signal));
    !(node.is_leaving()
        || ctx.taken.holders.contains_key(&node.name)
        || (is_wanted && draft.is_pending(&node.name)))
}

/// Returns the uid of the owner that replaces a pod, also during a rollout.
fn owner_of<'c>(cluster: &'c Cluster, pod: &'c Pod) -> Option<&'c Text> {
    cluster
        .deployment_of(pod)
        .map(|deployment| &deployment.uid)
        .or(pod.owner.as_ref().map(|owner| &owner.uid))
}

/// Says which replacement an empty node still waits for, if the node has counted on an autoscaler.
pub fn missing_node(ctx: &Context<'_>, node: &Node, state: &NodeState) -> Option<Message> {
    let cluster = ctx.cluster;
    let mut short = state.maintenance.awaited_pods.iter().filter(|(uid, before)| {
        let wanted = cluster.workload(uid).map_or(**before, |workload| workload.replicas.min(**before));
        cluster.count_pods_of(uid).placed < wanted
    });
    short.find_map(|(uid, _)| {
        if let Some(pod) = cluster.pods_of(uid).find(|pod| pod.node.is_none() && !pod.terminating()) {
            return Some(messages::awaits_new_node(Some(pod)));
        }
        // Other owners do not say how many pods they want, so they get a short time to create one.
        let has_left = |pod: &Arc<Pod>| owner_of(cluster, pod).is_some_and(|owner| **owner == **uid);
        let is_coming =
            cluster.workload(uid).is_some() || ctx.memory.departed.of_node(&node.name).any(has_left);
        is_coming.then(|| messages::awaits_new_node(None))
    })
}

/// Returns the pods that the plan would evict, and those that are restarting. A restarting pod stands in for its replacement until that has a node.
fn needing_room(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Vec<Arc<Pod>> {
    let cluster = ctx.cluster;
    let terminating = cluster.pods_on(&node.name).filter(|pod| pod.terminating());
    let restarting = terminating
        .chain(ctx.memory.departed.of_node(&node.name))
        .filter(|pod| cluster.owner_lacks_pods(pod));
    // The storage pod that each node has of its own gets no replacement elsewhere.
    let moving = restarting.cloned().chain(would_leave(draft, ctx, node));
    moving.filter(|pod| System::per_node_resource(pod).is_none()).collect()
}

/// Holds a node in a preflight if the run would hold it, after the nodes before it have sent their pods to the others.
fn foresee(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let when = &draft.plan.spec.nodes.when;
    if !applies_to(draft, ctx, node) || (!when.is_empty() && when.iter().all(NodeSignal::is_fault)) {
        return None;
    }
    // A plan with signals takes only a few of the nodes that it selects.
    let message = if when.is_empty() && draft.pending_count() <= MAX_NODES {
        draft.findings.without_room.get_or_init(|| refusals_of_run(draft, ctx)).get(&node.name).cloned()
    } else {
        LastingRoom::default().refusal(draft, ctx, node)
    }?;
    Some(Hold::new(NodeReason::Blocked, Scope::Unavailable, ends(draft, ctx), message))
}

fn refusals_of_run(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> BTreeMap<Text, Message> {
    let mut room = LastingRoom::default();
    let mut refusals = BTreeMap::new();
    let nodes = draft.pending_nodes().filter_map(|name| ctx.cluster.node(name));
    for node in nodes.filter(|node| applies_to(draft, ctx, node)) {
        match room.refusal(draft, ctx, node) {
            Some(message) => drop(refusals.insert(node.name.clone(), message)),
            // The run expects a new node in the place of a deleted one.
            None if draft.plan.spec.expects_new_nodes() => {}
            None => room.take(draft, ctx, node),
        }
    }
    refusals
}

/// Whether the node stays cordoned or is deleted. The pods of a node with a fault are no better off where they are.
fn applies_to(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let spec = &draft.plan.spec;
    let returns = spec.nodes_return() && Claimant { plan: draft.plan, node }.may_uncordon();
    !returns && ctx.mode.protects_cluster && !spec.may_strand_pods() && fault_on(spec, node).is_none()
}

fn ends(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Ends {
    if ctx.will_release_any() {
        Ends::ByItself
    } else if draft.plan.spec.expects_new_nodes() {
        Ends::Uncertain
    } else {
        Ends::ByChange
    }
}
