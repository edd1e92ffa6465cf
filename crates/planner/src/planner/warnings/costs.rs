//! What a run has cost although it may have succeeded. These problems are no warnings, so they cause no Event.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::api::{Command, MovedOwner, Problem, ProblemReason};
use drainplan_model::cluster::{Cluster, Pod, RestartPolicy};
use jiff::Timestamp;

use crate::planner::context::Context;
use crate::planner::messages;
use crate::planner::pods::impact::{has_own_work, workload_name};
use crate::planner::stored::plan_state::PlanState;

/// Names all work that the run has cut off, if the evictions since the last status have added some.
pub fn cut_off_work(state: &PlanState, ctx: &Context<'_>) -> Option<Problem> {
    let mut evicted = Vec::new();
    for (node, _) in state.in_progress() {
        let uids: BTreeSet<_> = ctx.memory.evictions.unreported_of(node).map(|it| &it.pod).collect();
        if !uids.is_empty() {
            let pods = ctx.cluster.pods_on(node).filter(|pod| has_own_work(pod) && !pod.finished_by_itself());
            evicted.extend(
                pods.filter(|pod| uids.contains(&pod.uid)).map(|pod| workload_name(ctx.cluster, pod)),
            );
        }
    }
    if evicted.is_empty() {
        return None;
    }
    let known =
        state.warnings.iter().filter(|it| it.has(ProblemReason::WorkCutOff)).flat_map(|it| &it.objects);
    let all = Vec::from_iter(known.cloned().chain(evicted).collect::<BTreeSet<_>>());
    Some(Problem::warning(ProblemReason::WorkCutOff, messages::impact::work_cut_off(&all)).about(all))
}

/// Names the workloads that the run has evicted, and that have all their replicas on one node: those of an earlier problem, and
/// those that have just moved.
pub fn shared_nodes(
    state: &PlanState,
    ctx: &Context<'_>,
    earlier: Option<&Problem>,
    moved: &[Arc<MovedOwner>],
) -> Option<Problem> {
    let run = state.started_at?..=state.finished.map_or(Timestamp::MAX, |(at, _)| at);
    let cluster = ctx.cluster;
    if !ctx.mode.mentions_spec || cluster.node_count() < 2 {
        return None;
    }
    let is_shared = |pod: &&Arc<Pod>| {
        pod.created.is_some_and(|at| run.contains(&at)) && has_all_replicas_beside_it(cluster, pod)
    };
    let evicted = moved.iter().filter(|owner| owner.evicted > 0);
    let mut pods: Vec<&Arc<Pod>> =
        evicted.filter_map(|owner| cluster.pods_of(&owner.uid).find(is_shared)).collect();
    if let Some(earlier) = earlier {
        let shared = earlier.nodes.iter().flat_map(|node| cluster.pods_on(node)).filter(is_shared);
        pods.extend(shared.filter(|pod| earlier.objects.contains(&workload_name(cluster, pod))));
    }
    let shared: BTreeSet<&str> = pods.iter().filter_map(|pod| pod.node.as_deref()).collect();
    let workloads: BTreeMap<_, _> =
        pods.iter().map(|pod| (workload_name(cluster, pod), restart(cluster, pod))).collect();
    let (workloads, restarts): (Vec<_>, Vec<_>) = workloads.into_iter().unzip();
    let message = messages::impact::replicas_share_node(&workloads, restarts.into_iter().flatten().next())?;
    Some(Problem::warning(ProblemReason::ReplicasShareNode, message).on(shared).about(workloads))
}

/// Returns the command that replaces the pods of a workload one by one.
fn restart(cluster: &Cluster, pod: &Pod) -> Option<Command> {
    let owner = cluster.workload_of(pod).filter(|it| matches!(&*it.kind, "Deployment" | "StatefulSet"))?;
    let kind = owner.kind.to_lowercase();
    Some(Command::kubectl(["rollout", "restart", &format!("{kind}/{}", owner.name), "-n", &pod.namespace]))
}

fn has_all_replicas_beside_it(cluster: &Cluster, pod: &Pod) -> bool {
    let Some(owner) = cluster.workload_of(pod) else { return false };
    let replicas = || cluster.pods_of(&owner.uid).filter(|it| !it.terminating() && !it.finished());
    pod.restart_policy == RestartPolicy::Always
        && !pod.stays()
        && pod.node.is_some()
        && replicas().nth(1).is_some()
        && replicas().all(|it| it.node == pod.node)
}
