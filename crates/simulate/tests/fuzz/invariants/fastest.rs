//! What `pace.order: Fastest` and `pace.awaitCapacity` promise, judged by what the process knew.

use std::sync::Arc;

use drainplan_model::api::{DrainPlan, DrainPlanStatus, MovedOwner, Then, WaitFor};
use drainplan_model::cluster::{Cluster, Node, Pod};
use drainplan_planner::planner::Request;
use jiff::Timestamp;

use super::moved::is_short;
use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    SECOND_POD = "no pod is evicted before the replacements from earlier nodes are Ready";
    CAPACITY = "no node is started whose pods need the room of a node in progress";
}

/// Whether a node may start although an owner is short of pods: its new pods are well, and it has no pod on the node or has got a
/// Ready one in this run.
pub fn may_pass(cluster: &Cluster, plan: &DrainPlan, owner: &MovedOwner, node: &str) -> bool {
    let pods = || cluster.pods_of(&owner.uid).filter(|pod| !pod.terminating() && !pod.finished());
    let new = || pods().filter(|pod| is_of_run(plan, pod));
    plan.spec.is_fastest()
        && new().all(|pod| pod.ready || (pod.node.is_some() && !pod.has_failed_container()))
        && (new().any(|pod| pod.ready) || !pods().any(|pod| pod.ready && pod.node.as_deref() == Some(node)))
}

fn is_of_run(plan: &DrainPlan, pod: &Pod) -> bool {
    pod.created >= plan.status.as_ref().and_then(|status| Some(status.started_at.as_ref()?.0))
}

/// Checks the evictions of a decision.
pub fn evictions(cluster: &Cluster, plan: &DrainPlan, requests: &[Request]) -> Verdict {
    if !plan.spec.is_fastest() || !plan.spec.awaits_replacements() {
        return Ok(());
    }
    let Some(status) = plan.status.as_ref() else { return Ok(()) };
    for eviction in requests.iter().filter_map(Request::evicts).filter(|of| !of.signals_operator) {
        let owner = status.moved.iter().find(|owner| eviction.owner.as_deref() == Some(&owner.uid));
        let node = status.nodes.iter().find(|node| *node.name == *eviction.node);
        let is_ready = cluster.pod(&eviction.pod).is_some_and(|pod| pod.ready);
        let Some((owner, node)) = owner.filter(|owner| is_ready && is_short(cluster, plan, owner)).zip(node)
        else {
            continue;
        };
        let since: Option<Timestamp> = node.started_at.as_ref().map(|at| at.0);
        let awaited = cluster.pods_of(&owner.uid).find(|pod| {
            let is_elsewhere = pod.node.as_ref().is_some_and(|on| *on != eviction.node);
            is_elsewhere
                && !pod.ready
                && !pod.terminating()
                && !pod.finished()
                && is_of_run(plan, pod)
                && pod.created < since
        });
        hold(SECOND_POD, awaited.is_none(), || {
            format!("{:?} is evicted before {awaited:?} is Ready", eviction.pod)
        })?;
    }
    Ok(())
}

/// Checks the start of a node by counting CPUs: only for pods that fit any node, and that the plan surely evicts.
pub fn capacity(cluster: &Cluster, plan: &DrainPlan, status: &DrainPlanStatus, node: &str) -> Verdict {
    let spec = &plan.spec;
    let has_rules = spec.pods.as_ref().is_some_and(|pods| !pods.rules.is_empty());
    if !spec.awaits_capacity()
        || spec.then() != Some(Then::Uncordon)
        || spec.wait_for() == WaitFor::Deletion
        || has_rules
    {
        return Ok(());
    }
    let cpu = |pod: &Arc<Pod>| pod.placement.as_ref().map_or(0, |placement| placement.requests.amount("cpu"));
    let is_plain = |pod: &&Arc<Pod>| {
        let is_free =
            pod.placement.as_ref().is_some_and(|of| of.labels.requirements.is_empty() && of.apart.is_empty());
        let is_replica = pod.owner.as_ref().is_some_and(|owner| cluster.workload(&owner.uid).is_some());
        is_free
            && is_replica
            && pod.ready
            && !pod.terminating()
            && pod.empty_dirs().next().is_none()
            && pod.protection.is_none()
    };
    let free = |node: &Node| {
        let used: i64 = cluster.pods_on(&node.name).filter(|pod| !pod.finished()).map(cpu).sum();
        (node.allocatable.amount("cpu") - used).max(0)
    };
    let needed: i64 = cluster.pods_on(node).filter(is_plain).map(cpu).sum();
    let was_in_progress = |other: &Node| {
        let is_in_progress = |status: &DrainPlanStatus| {
            status.nodes.iter().any(|of| *of.uid == *other.uid && of.phase.is_in_progress())
        };
        plan.status.as_ref().is_some_and(is_in_progress) && is_in_progress(status)
    };
    let others = || cluster.nodes().filter(|other| &*other.name != node);
    let room: i64 = others().filter(|other| !was_in_progress(other)).map(|other| free(other)).sum();
    let helps = |other: &&Arc<Node>| {
        let is_tainted = other
            .taints
            .iter()
            .any(|taint| !taint.key.contains("kubernetes.io/") && &*taint.effect != "PreferNoSchedule");
        was_in_progress(other) && !other.is_cordoned_by_others() && !is_tainted && free(other) >= needed
    };
    let returning = others().find(helps);
    hold(CAPACITY, needed <= room || returning.is_none(), || {
        format!("{node} starts with {needed} of CPU, the others have {room}, and {returning:?} comes back")
    })
}
