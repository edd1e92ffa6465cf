//! Whether a workload loses all its Ready pods during a run.
//!
//! Replicas that are apart today need not stay so: the first drain may put them together, and the next one evicts them all. Nobody
//! knows what the scheduler will choose, so each workload is named to which that can happen. `make simulate NAME=impacts` compares this with runs.

use std::collections::BTreeSet;

use drainplan_explain::budget;
use drainplan_explain::explain::runs_only_once;
use drainplan_explain::scheduler::is_tied_to;
use drainplan_model::api::{Loss, PlanDuration};
use drainplan_model::cluster::{Pod, SingleInstance, Startup};

use super::drain::Drain;
use crate::planner::messages::impact::Outage;
use crate::planner::pods::stranded::MAX_NODES;

/// Replicas on more nodes are not expected to gather.
const MAX_GATHERING: usize = 8;

/// Says why the workload of a pod may have no Ready pod for a while, if that is so.
pub fn of(drain: &Drain<'_, '_>, pod: &Pod) -> Option<Outage> {
    if !pod.ready {
        return None;
    }
    if has_protecting_budget(drain, pod) {
        let is_moved = budget::single_instance(drain.cluster, pod).is_some()
            && SingleInstance::of(pod) == SingleInstance::Moves;
        return is_moved.then_some(Outage::OneInstance);
    }
    if drain.loses(pod, Loss::Unmanaged) {
        return Some(Outage::NoController);
    }
    let nodes = nodes_of_workload(drain, pod)?;
    if !drain.evicts(pod) {
        return None;
    }
    if nodes == 1 || drain.retires_all_nodes() {
        // A plan that retires all nodes leaves these pods the last one. On their way there, they may still be down.
        let leaves_room = drain.retires_all_nodes() && !drain.spec.may_strand_pods();
        if is_tied_to(drain.cluster, pod, drain.node) {
            return (!leaves_room).then_some(Outage::Tied);
        }
        if !drain.without_room(&[pod]).is_empty() {
            if !leaves_room {
                return Some(Outage::NoRoom);
            }
            let takes_turns = drain.policy.one_at_a_time().is_some() && at_once(drain) == 1;
            if takes_turns && drain.replicas(pod).nth(1).is_some() {
                return None;
            }
        }
    }
    if drain.replicas(pod).nth(1).is_none() {
        let can_surge = drain.cluster.workload_of(pod).is_some_and(|owner| &*owner.kind == "Deployment")
            && !drain.loses(pod, Loss::NodeData)
            && !runs_only_once(drain.cluster, pod);
        return Some(if can_surge { Outage::OneReplica } else { Outage::OneFixedReplica });
    }
    leave_together(drain, pod, nodes)
}

/// Says why several replicas, on so many nodes, may be down at the same time.
fn leave_together(drain: &Drain<'_, '_>, pod: &Pod, nodes: usize) -> Option<Outage> {
    let spec = drain.spec;
    let at_once = at_once(drain);
    let can_gather = nodes == 1 || (nodes <= MAX_GATHERING && drain.can_join_sibling(pod));
    if !can_gather {
        let is_not_awaited = !spec.awaits_replacements() && nodes <= MAX_GATHERING;
        return if at_once >= nodes {
            Some(Outage::SeveralNodes)
        } else {
            is_not_awaited.then_some(Outage::NotAwaited)
        };
    }
    if !drain.policy.deletes_pods && drain.cluster.budgets_of(pod).next().is_some() {
        return Some(Outage::LaxBudget);
    }
    let is_slow =
        |wait: &PlanDuration| Startup::usual(drain.cluster, drain.replicas(pod)) >= Some(wait.value());
    Some(match drain.policy.one_at_a_time() {
        None if nodes == 1 => Outage::OnOneNode,
        None if at_once >= nodes => Outage::SeveralNodes,
        None => Outage::Gathers,
        Some(_) if drain.policy.unbudgeted_wait.as_ref().is_some_and(is_slow) => Outage::SlowStart,
        Some(_) if at_once > 1 && !spec.awaits_capacity() => Outage::SeveralNodes,
        Some(_) => Outage::LittleRoom,
    })
}

/// Returns on how many nodes the workload of a pod runs; `None` if one of its pods is safe from the run.
fn nodes_of_workload(drain: &Drain<'_, '_>, pod: &Pod) -> Option<usize> {
    let most = if drain.retires_all_nodes() && drain.cluster.node_count() <= MAX_NODES {
        MAX_NODES
    } else {
        at_once(drain).max(MAX_GATHERING)
    };
    let mut nodes = BTreeSet::new();
    for replica in drain.replicas(pod) {
        nodes.insert(&replica.node);
        if nodes.len() > most || !drain.takes_node_of(replica) {
            return None;
        }
    }
    Some(nodes.len())
}

/// Returns how many nodes may be in progress at most.
fn at_once(drain: &Drain<'_, '_>) -> usize {
    let named = drain.spec.nodes.names.len();
    let all = drain.cluster.node_count();
    drain
        .spec
        .max_concurrent_nodes(if named == 0 { all } else { named })
        .min(drain.settings.max_cordoned(all))
}

fn has_protecting_budget(drain: &Drain<'_, '_>, pod: &Pod) -> bool {
    let mut budgets = drain.cluster.budgets_of(pod);
    !drain.policy.deletes_pods
        && budgets.any(|budget| drain.explainer.budget_state(budget).best_case.required > 0)
}
