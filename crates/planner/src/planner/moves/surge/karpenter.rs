//! The drifted nodes that only a PDB keeps Karpenter from. It taints no such node, so the move has to come first.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::budget::holds_for_karpenter;
use drainplan_explain::explain::Need;
use drainplan_model::api::names;
use drainplan_model::cluster::{Cluster, Machine, NODE_POOL, Node, Pod, Text};
use jiff::Timestamp;

use super::nodes;
use super::scene::{LeavingNode, Scene, Stage};
use crate::planner::decision::helper::Helper;
use crate::planner::windows::pool_budget::PoolBudget;

/// What keeps Karpenter from beginning with a node.
pub enum KarpenterHold<'c> {
    /// The Node has the annotation `do-not-disrupt`.
    Node,
    /// A pod has it, until this time.
    Pod(&'c Arc<Pod>, Timestamp),
    Budget(&'c Arc<Pod>),
}

/// Returns these holds (`controllers/state/statenode.go`). If the drain of the node `has_limit`, its pods hold nothing.
pub fn holds<'c>(
    cluster: &'c Cluster,
    node: &'c Node,
    has_limit: bool,
    now: Timestamp,
) -> impl Iterator<Item = KarpenterHold<'c>> {
    let of_pod = move |pod: &'c Arc<Pod>| match pod.kept_from_karpenter_until(now) {
        Some(until) => Some(KarpenterHold::Pod(pod, until)),
        None => holds_for_karpenter(cluster, pod).then_some(KarpenterHold::Budget(pod)),
    };
    let is_annotated = node.annotations.get(names::DO_NOT_DISRUPT).is_some_and(|value| &**value == "true");
    let pods = cluster.pods_on(&node.name).take_while(move |_| !has_limit);
    is_annotated.then_some(KarpenterHold::Node).into_iter().chain(pods.filter_map(of_pod))
}

/// Returns as many of these nodes as the budgets of their NodePools allow now.
pub fn awaited_nodes<'a>(scene: &Scene<'_, 'a>, helper: &Helper) -> Vec<LeavingNode<'a>> {
    let cluster = scene.cluster;
    let Some(karpenter) = &cluster.karpenter else { return Vec::new() };
    let mut room: BTreeMap<&Text, usize> = BTreeMap::new();
    let mut drifted: Vec<(&Arc<Node>, &Machine)> = Vec::new();
    for (name, machine) in karpenter.joined.iter().filter(|(_, machine)| machine.drifted_since.is_some()) {
        if *room.entry(&machine.pool).or_insert_with(|| room_in(scene, &machine.pool)) > 0 {
            drifted.extend(cluster.node(name).map(|node| (node, machine)));
        }
    }
    let has_move = |node: &Node| cluster.moving_pods().any(|pod| pod.node.as_ref() == Some(&node.name));
    drifted.sort_by_cached_key(|(node, machine)| (!has_move(node), machine.drifted_since));
    let mut awaited = Vec::new();
    for (node, machine) in drifted {
        if let Some(room) = room.get_mut(&machine.pool).filter(|room| **room > 0)
            && helper.nodes.matches(&node.labels)
            && is_candidate(scene, node, machine)
        {
            let leaving = nodes::with_pods(scene, helper, node, Stage::Drifted);
            // A node that stays blocked is still reported, but takes no turn.
            let verdict = can_be_freed(scene, &leaving);
            *room -= usize::from(verdict == Some(true));
            awaited.extend(
                verdict.map(|is_freed| if is_freed { leaving } else { only_obstacles(scene, leaving) }),
            );
        }
    }
    awaited
}

/// Returns how many more nodes of a pool Karpenter may disrupt now. It is 0 if the NodePool was not read.
pub fn room_in(scene: &Scene<'_, '_>, pool: &Text) -> usize {
    let cluster = scene.cluster;
    let Some(karpenter) = &cluster.karpenter else { return 0 };
    let Some(budgets) = karpenter.budgets.get(pool) else { return 0 };
    let is_counted = |node: &&Arc<Node>| {
        node.labels.get(NODE_POOL) == Some(pool)
            && karpenter.joined.get(&node.name).is_none_or(|machine| machine.unready.is_none())
    };
    let count = |(all, taken): (usize, usize), node: &Arc<Node>| {
        (all + 1, taken + usize::from(node.has_removal_taint() || !node.is_ready()))
    };
    let (size, taken) = cluster.nodes().filter(is_counted).fold((0, 0), count);
    let allowed = budgets.iter().map(PoolBudget::of).filter_map(|budget| {
        scene.clock.changes_at(Some(budget.applies_until(scene.clock.now())?));
        Some(budget.nodes_of(size))
    });
    allowed.min().unwrap_or(usize::MAX).saturating_sub(taken)
}

/// Whether Karpenter would take a node if no PDB held it. With a drain limit it does so in any case.
fn is_candidate(scene: &Scene<'_, '_>, node: &Node, machine: &Machine) -> bool {
    let can_pass = |hold| match hold {
        KarpenterHold::Node => false,
        KarpenterHold::Pod(_, until) => scene.clock.has_come(until),
        KarpenterHold::Budget(_) => true,
    };
    machine.unready.is_none()
        && machine.drain_limit.is_none()
        && !node.is_leaving()
        && holds(scene.cluster, node, false, scene.clock.now()).all(can_pass)
}

/// Whether a move can open each PDB that holds a node for good; `None` if none holds it.
fn can_be_freed(scene: &Scene<'_, '_>, leaving: &LeavingNode<'_>) -> Option<bool> {
    let cluster = scene.cluster;
    let verdict = |pod: &Arc<Pod>| {
        if scene.explainer.need(pod, &scene.policy).is_some() && !pod.tolerates_karpenter() {
            return Some(leaving.pods.contains(pod) && has_turn(scene, leaving, pod) == Some(true));
        }
        let is_shut =
            || cluster.budgets_of(pod).any(|of| scene.explainer.budget_state(of).best_case.never_allows);
        (holds_for_karpenter(cluster, pod) && is_shut()).then_some(false)
    };
    let may_need_help = |pod: &&Arc<Pod>| scene.focus.is_none_or(|focus| focus.includes(cluster, pod));
    cluster.pods_on(&leaving.node.name).filter(may_need_help).filter_map(verdict).min()
}

/// Whether earlier attempts allow the move of a pod now; `None` if it can have no move on such a node.
fn has_turn(scene: &Scene<'_, '_>, leaving: &LeavingNode<'_>, pod: &Pod) -> Option<bool> {
    let need = scene.explainer.need(pod, &scene.policy).filter(|need| *need == Need::ExtraPod)?;
    let owners = super::wanted::may_begin(scene, leaving, pod, need).ok()?;
    let place = (owners.deployment.uid.clone(), leaving.node.name.clone());
    let setback = scene.attempts.setback(&place, scene.clock.now());
    scene.clock.changes_at(setback.and_then(|setback| setback.retry_at));
    Some(setback.is_none() || pod.moving.is_some())
}

/// Leaves out the pods whose move would begin in vain.
fn only_obstacles<'a>(scene: &Scene<'_, 'a>, mut leaving: LeavingNode<'a>) -> LeavingNode<'a> {
    let mut pods = std::mem::take(&mut leaving.pods);
    pods.retain(|pod| has_turn(scene, &leaving, pod) != Some(true));
    LeavingNode { pods, ..leaving }
}
