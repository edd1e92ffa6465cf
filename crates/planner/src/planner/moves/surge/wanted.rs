//! Which pods of the leaving nodes need a move.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::SignedDuration;

use super::scene::{LeavingNode, Report, Scene, Stage, Wanted};
use crate::api::{Eviction, Loss, PodPolicy, after};
use crate::cluster::{BudgetKey, Pod, Startup, Text};
use crate::explain::{Need, Owners, PodLoss, Treatment};
use crate::planner::messages;

/// A pod and its node.
type Placed<'w, 'a> = (&'w LeavingNode<'a>, &'w Arc<Pod>);

/// Returns the pods that need a move and can have one, in the order in which every helper takes them.
pub fn on<'w, 'a>(
    scene: &Scene<'_, 'a>,
    nodes: &'w [LeavingNode<'a>],
    report: &mut Report,
) -> Vec<Wanted<'w, 'a>> {
    let cluster = scene.cluster;
    let mut needs: Vec<(Placed<'w, 'a>, Need)> = Vec::new();
    // The nodes that are being emptied share the allowance of a budget. Each other node will have it for itself.
    let mut queues: BTreeMap<(BudgetKey, Option<&Text>), Vec<Placed<'w, 'a>>> = BTreeMap::new();
    for on in nodes {
        for pod in &on.pods {
            if let Some(need) = scene.explainer.need(pod, &on.policy) {
                needs.push(((on, pod), need));
            } else if pod.ready
                && on.stage != Stage::Drifted
                && let Some(budget) = cluster.budgets_of(pod).next()
            {
                let alone = (on.stage != Stage::Emptied).then_some(&on.node.name);
                queues.entry((budget.key(), alone)).or_default().push((on, pod));
            }
        }
    }
    for ((budget, _), queue) in queues {
        if is_slow(scene, &budget, &queue) {
            needs.extend(queue.into_iter().map(|placed| (placed, Need::Speed)));
        }
    }
    let mut wanted = Vec::new();
    for ((on, pod), need) in needs {
        let workload = report.of(cluster, pod);
        workload.held_pods += 1;
        match movable(scene, on, pod, need) {
            Ok(owners) => {
                workload.deletes |= need == Need::Removal;
                wanted.push(Wanted { pod, on, need, owners });
            }
            Err(why) => drop(workload.obstacle.get_or_insert(why)),
        }
    }
    wanted.sort_by_key(|it| (it.on.stage, it.need, &it.on.node.name, &it.pod.namespace, &it.pod.name));
    wanted
}

/// Returns the owners of a pod, or what forbids its move from this node.
pub fn movable<'a>(
    scene: &Scene<'_, 'a>,
    on: &LeavingNode<'_>,
    pod: &Pod,
    need: Need,
) -> Result<Owners<'a>, String> {
    let owners = scene.explainer.movable(pod, need)?;
    if on.is_of_plan {
        return Ok(owners);
    }
    if scene.explainer.treatment(pod, &on.policy) != Treatment::Evict {
        return Err(messages::kept_from_move(&scene.explainer.refused_losses(pod, &on.policy)));
    }
    if need == Need::Removal && on.stage == Stage::Drifted {
        return Err(messages::NO_REMOVAL_IN_SERVICE.to_owned());
    }
    if need == Need::Removal && has_kept_data(scene, pod) {
        return Err(messages::NO_REMOVAL_WITH_DATA.to_owned());
    }
    Ok(owners)
}

/// Whether the deletion of a pod would cost local data, and nobody has allowed that.
pub fn has_kept_data(scene: &Scene<'_, '_>, pod: &Pod) -> bool {
    let policy = PodPolicy {
        empty_dir: Some(Eviction::IfMarkedSafe),
        rules: Vec::new(),
        ..PodPolicy::clone(&scene.policy)
    };
    let is_data = |loss: &PodLoss| matches!(loss.kind(), Loss::EmptyDir | Loss::NodeData);
    !scene.helper.is_some_and(|helper| helper.deletes_data)
        && scene.explainer.refused_losses(pod, &policy).iter().any(is_data)
}

/// Whether a budget needs more than half of the time limit to let these pods go. Once they have got help, they keep it.
fn is_slow(scene: &Scene<'_, '_>, budget: &BudgetKey, queue: &[Placed<'_, '_>]) -> bool {
    let cluster = scene.cluster;
    let Some(((_, first), budget)) = queue.first().zip(cluster.budget(budget)) else { return false };
    if queue.len() < 2 {
        return false;
    }
    let state = scene.explainer.budget_state(budget);
    let best = &state.best_case;
    let at_once = usize::try_from(best.healthy.saturating_sub(best.required)).unwrap_or(0);
    if at_once == 0 || queue.len() <= at_once || !best.unread_scales.is_empty() {
        return false;
    }
    let has_begun = |(on, pod): &Placed<'_, '_>| {
        let place = cluster.deployment_of(pod).map(|of| (of.uid.clone(), on.node.name.clone()));
        pod.moving.is_some() || place.is_some_and(|place| scene.attempts.has_begun(&place))
    };
    let waits = i32::try_from((queue.len() - 1) / at_once).unwrap_or(i32::MAX);
    let limit = queue.iter().map(|(on, _)| on.limit).min().unwrap_or(SignedDuration::MAX);
    let longest_start = limit / 2 / waits;
    let siblings = || cluster.workload_of(first).into_iter().flat_map(|owner| cluster.pods_of(&owner.uid));
    // The new pods show the truth if the old ones do not.
    let is_late = |pod: &Arc<Pod>| {
        let is_starting =
            !pod.ready && pod.is_active() && pod.node.is_some() && pod.just_starting(scene.clock.now());
        is_starting && pod.created.is_some_and(|created| scene.clock.has_come(after(created, longest_start)))
    };
    queue.iter().any(has_begun)
        || Startup::usual(cluster, siblings().map(AsRef::as_ref)).is_some_and(|start| start > longest_start)
        || siblings().any(is_late)
}
