//! Which pods of the leaving nodes need a move or a restart. A move lasts for as long as the same rule wants it.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::explain::{Need, Owners, PodLoss, Restart, Treatment};
use drainplan_model::api::{Loss, PodPolicy, after};
use drainplan_model::cluster::{BudgetKey, Claim, Move, Mover, Node, Pod, Startup, Text};
use jiff::SignedDuration;

use super::scene::{LeavingNode, Report, Scene, Stage, Wanted, WantedMove, WantedRestart};
use crate::planner::decision::helper::HelpedRestart;
use crate::planner::decision::pod_patch::MoveEnd;
use crate::planner::messages;

/// A pod and its node.
type Placed<'w, 'a> = (&'w LeavingNode<'a>, &'w Arc<Pod>);

/// Returns the pods that need help and can get it, and reports the others.
pub fn on<'w, 'a>(
    scene: &Scene<'_, 'a>,
    nodes: &'w [LeavingNode<'a>],
    report: &mut Report,
) -> Wanted<'w, 'a> {
    let mut wanted = Wanted::default();
    for ((on, pod), need) in needs(scene, nodes) {
        let workload = report.of(scene.cluster, pod);
        workload.held_pods += 1;
        let losses = scene.explainer.losses(pod, &on.policy);
        let empty_dirs =
            losses.iter().filter(|loss| loss.kind() == Loss::EmptyDir).flat_map(PodLoss::details);
        workload.empty_dirs.extend(empty_dirs.map(str::to_owned));
        let why = match may_begin(scene, on, pod, need) {
            Ok(owners) => {
                workload.deletes |= need == Need::Removal;
                wanted.moves.push(WantedMove { pod, on, need, owners });
                continue;
            }
            Err(why) => why,
        };
        match restart(scene, on, pod, need) {
            Some(Restart { obstacle: None, is_allowed, is_labelled, cost }) => {
                if is_allowed && is_labelled {
                    wanted.restarts.push(WantedRestart { pod, on, cost: cost.clone() });
                } else {
                    workload.obstacle.get_or_insert_with(|| why.clone());
                }
                let (needs_flag, needs_label) = (!is_allowed, !is_labelled);
                workload.restart.get_or_insert(HelpedRestart { cause: why, cost, needs_flag, needs_label });
            }
            Some(Restart { obstacle: Some(also), is_allowed: true, .. }) if also != why => {
                workload.obstacle.get_or_insert(format!("{why}; and it cannot be restarted: {also}"));
            }
            _ => drop(workload.obstacle.get_or_insert(why)),
        }
    }
    wanted.moves.sort_by_key(|it| (it.on.stage, it.need, &it.on.node.name, &it.pod.namespace, &it.pod.name));
    // A pod that is down already goes first, because the others wait for it.
    wanted
        .restarts
        .sort_by_key(|it| (it.pod.ready, it.on.stage, &it.on.node.name, &it.pod.namespace, &it.pod.name));
    wanted
}

/// Returns the pods that cannot leave without help, or not in time.
fn needs<'w, 'a>(scene: &Scene<'_, 'a>, nodes: &'w [LeavingNode<'a>]) -> Vec<(Placed<'w, 'a>, Need)> {
    let mut needs = Vec::new();
    // The nodes that are being emptied share the allowance of a budget. In a preview, each node has it for itself.
    let mut queues: BTreeMap<(BudgetKey, Option<&Text>), Vec<Placed<'w, 'a>>> = BTreeMap::new();
    for on in nodes {
        for pod in &on.pods {
            if let Some(need) = scene.explainer.need(pod, &on.policy) {
                needs.push(((on, pod), need));
            } else if pod.ready
                && on.stage != Stage::Drifted
                && let Some(budget) = scene.cluster.budgets_of(pod).next()
            {
                let alone = (on.stage == Stage::Previewed).then_some(&on.node.name);
                queues.entry((budget.key(), alone)).or_default().push((on, pod));
            }
        }
    }
    for ((budget, _), queue) in queues {
        if is_slow(scene, &budget, &queue) {
            needs.extend(queue.into_iter().map(|placed| (placed, Need::Speed)));
        }
    }
    needs
}

/// Returns the owners of a pod, or what forbids its move under a policy.
fn movable<'a>(
    scene: &Scene<'_, 'a>,
    policy: &PodPolicy,
    pod: &Pod,
    need: Need,
) -> Result<Owners<'a>, String> {
    let owners = scene.explainer.movable(pod, policy, need)?;
    if scene.explainer.treatment(pod, policy) != Treatment::Evict {
        return Err(messages::kept_from_move(&scene.explainer.refused_losses(pod, policy)));
    }
    Ok(owners)
}

/// Returns the owners of a pod, or why this process does not move it from this node.
pub fn may_begin<'a>(
    scene: &Scene<'_, 'a>,
    on: &LeavingNode<'_>,
    pod: &Pod,
    need: Need,
) -> Result<Owners<'a>, String> {
    if on.plan.is_some() {
        let owners = scene.explainer.movable(pod, &on.policy, need)?;
        return if on.policy.surges() { Ok(owners) } else { Err(messages::PLAN_MOVES_NO_POD.to_owned()) };
    }
    let owners = movable(scene, &on.policy, pod, need)?;
    let why = match on.stage {
        _ if need != Need::Removal => return Ok(owners),
        Stage::Drifted => messages::NO_DELETION_IN_SERVICE,
        Stage::Held if scene.is_unattended() => messages::NO_REMOVAL_WITHOUT_DRAIN,
        _ if !scene.explainer.refused_losses(pod, &scene.policy_to_delete).is_empty() => {
            messages::NO_REMOVAL_WITH_DATA
        }
        _ => return Ok(owners),
    };
    Err(why.to_owned())
}

/// Returns the restart of a pod that has no move.
fn restart(scene: &Scene<'_, '_>, on: &LeavingNode<'_>, pod: &Pod, need: Need) -> Option<Restart> {
    let policy = if on.plan.is_some() { &on.policy } else { &scene.policy_to_delete };
    let mut restart = scene.explainer.restart(pod, policy, need)?;
    if on.stage == Stage::Drifted {
        restart.obstacle.get_or_insert_with(|| messages::NO_DELETION_IN_SERVICE.to_owned());
    }
    // During a drain the pod waits for such a sibling, and its row says so.
    if on.stage == Stage::Previewed && restart.obstacle.is_none() && pod.ready {
        let awaited = scene.explainer.awaited_sibling(pod, &scene.explainer.quorums(pod, None));
        restart.obstacle = awaited.filter(|sibling| !sibling.will_pass).map(|sibling| sibling.why);
    }
    Some(restart)
}

/// Returns why whoever has begun a move would not want it now. A helper cannot know that of a plan that still has the node.
pub fn why_not(scene: &Scene<'_, '_>, node: &Node, pod: &Pod, record: &Move) -> Option<MoveEnd> {
    let is_helped =
        || scene.helper.is_some_and(|helper| helper.namespaces.contains(scene.cluster, &pod.namespace));
    let policy = match &record.by {
        Some(Mover::Plan(uid)) => {
            let has_node = Claim::on(node).is_some_and(|claim| *claim.uid == **uid);
            let policy = if has_node { Some(*scene.plans.as_ref()?.get(&**uid)?) } else { None };
            let Some(policy) = policy.filter(|policy| policy.surges()) else {
                return Some(MoveEnd::Unwanted(messages::PLAN_HAS_ENDED));
            };
            policy
        }
        Some(Mover::Controller) if scene.plans.is_some() && !is_helped() => {
            return Some(MoveEnd::Unwanted(messages::NAMESPACE_HAS_LEFT));
        }
        Some(Mover::Controller) | None => &scene.policy,
    };
    // A pod that is unready for a while keeps its move.
    let when_ready = || scene.explainer.need(&Pod { ready: true, ..pod.clone() }, policy);
    let for_speed = record.for_speed && scene.cluster.budgets_of(pod).next().is_some();
    match scene.explainer.need(pod, policy).or_else(when_ready).or(for_speed.then_some(Need::Speed)) {
        Some(need) => movable(scene, policy, pod, need).err().map(MoveEnd::Forbidden),
        None => Some(MoveEnd::Unwanted(messages::NEED_HAS_ENDED)),
    }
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
