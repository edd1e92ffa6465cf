//! Pods that a plan would move or restart, and cannot.

use std::sync::Arc;

use drainplan_explain::explain::{Owners, Wait, awaits_eviction};
use drainplan_explain::scheduler::ExtraRoom;
use drainplan_model::api::{Message, NodeFate, Outlook, RemedyKind};
use drainplan_model::cluster::{Node, Pod};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

/// Explains pods whose move has failed, or whose move or restart cannot begin.
pub fn explain_failures(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, pods: &mut EvictablePods) {
    let cluster = ctx.cluster;
    let has_no_move = |judged: &JudgedPod| {
        let is_to_move = judged.judgement.moved_by_surge && judged.awaits_surge();
        let owners = if is_to_move { Owners::of(cluster, &judged.pod)? } else { return None };
        cluster.extra_pods_of(&owners.deployment.uid).next().is_none().then_some(owners)
    };
    if !pods.pods.iter().any(|judged| has_no_move(judged).is_some() || judged.awaits_restart()) {
        return;
    }
    let is_emptied = |other: &Node| other.name == node.name || ctx.taken.holders.contains_key(&other.name);
    let (emptied, open): (Vec<Arc<Node>>, Vec<_>) =
        cluster.nodes().cloned().partition(|other| is_emptied(other));
    let mut room = ExtraRoom::new(cluster, &open);
    let is_awaited =
        |pod: &Pod| pods.find(&pod.uid).is_some_and(|it| it.awaits_surge() || it.awaits_restart());
    for pod in emptied.iter().flat_map(|node| cluster.pods_on(&node.name)) {
        if awaits_eviction(pod) && pod.moving.is_none() && !is_awaited(pod) {
            room.reserve(pod);
        }
    }
    for judged in &mut pods.pods {
        let would_preempt = |pod: &Pod| ctx.explainer.would_preempt(pod);
        let returns = draft.policy.node_fate == NodeFate::Returns;
        if judged.awaits_restart()
            && (would_preempt(&judged.pod) || !room.take_place_of(&judged.pod, returns))
        {
            explain_lack_of_room(judged);
        }
        let Some(owners) = has_no_move(judged) else { continue };
        let setback =
            ctx.memory.attempts.setback(&(owners.deployment.uid.clone(), node.name.clone()), ctx.now);
        ctx.wake(setback.and_then(|setback| setback.retry_at).unwrap_or_default());
        let full_quota = Owners::full_quota(cluster, &judged.pod, ctx.explainer.clock());
        let mut lacks_room = || {
            if draft.is_preflight() {
                // It has its own search for room on nodes.
                return full_quota.as_ref().map(|quota| quota.why.clone());
            }
            let fits = !would_preempt(&judged.pod) && room.take(&judged.pod);
            (!fits).then(|| messages::NO_ROOM_FOR_MOVE.to_owned())
        };
        let why = setback.as_ref().map(messages::setback);
        let Some(why) = why.or_else(|| owners.refusal(cluster).or_else(&mut lacks_room).map(Message::from))
        else {
            continue;
        };
        let by_budget = judged.judgement.has_budget.then(|| {
            let wait = ctx.explainer.judge(&judged.pod, &draft.policy.without_help()).wait?;
            Some(match full_quota.filter(|quota| quota.is_cause_in(&why.whole())) {
                Some(quota) => Wait {
                    remedy: format!("{}, or let the PDB allow an eviction", quota.remedy),
                    remedy_kind: RemedyKind::Other,
                    command: None,
                    ..wait
                },
                None => wait,
            })
        });
        if let Some(mut wait) = by_budget.unwrap_or_else(|| Some(ctx.explainer.stays_single(&judged.pod))) {
            wait.message = messages::surge_failed(&wait.message, &why);
            // The moving pod is being removed. That must not look as if this pod was about to leave.
            wait.outlook = Outlook::NeverClears;
            judged.set_wait(wait);
        }
    }
}

fn explain_lack_of_room(judged: &mut JudgedPod) {
    let Some(wait) = judged.judgement.wait.clone() else { return };
    judged.set_wait(Wait {
        outlook: Outlook::NeverClears,
        message: messages::restart_lacks_room(&wait.message),
        remedy: "add or uncordon a node that fits this pod".to_owned(),
        remedy_kind: RemedyKind::Other,
        ..wait
    });
}
