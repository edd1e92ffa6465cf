//! Which moves begin now.

use std::collections::BTreeMap;

use drainplan_explain::explain::Need;
use drainplan_model::api::names;
use drainplan_model::cluster::{Move, Mover, Text};

use super::room::Room;
use super::scene::{Report, Scene, Stage, WantedMove};
use crate::planner::decision::pod_patch::{MoveStep, PodPatch};
use crate::planner::messages;

/// Returns the patches that hand pods to their Deployments. `ended` has the other patches of this decision.
pub fn moves(
    scene: &Scene<'_, '_>,
    wanted: &[WantedMove<'_, '_>],
    ended: &[PodPatch],
    room: &mut Room<'_, '_>,
    report: &mut Report,
) -> Vec<PodPatch> {
    let mut by_deployment: BTreeMap<&Text, Vec<&WantedMove<'_, '_>>> = BTreeMap::new();
    for it in wanted {
        by_deployment.entry(&it.owners.deployment.uid).or_default().push(it);
    }
    for patch in ended {
        by_deployment.remove(&patch.place.0);
    }
    let mut slots: BTreeMap<&Text, usize> =
        by_deployment.iter().map(|(uid, pods)| (*uid, free_slots(scene, pods))).collect();
    let mut patches = Vec::new();
    for it in wanted.iter().filter(|it| it.pod.moving.is_none()) {
        let Some(free) = slots.get_mut(&it.owners.deployment.uid).filter(|free| **free > 0) else { continue };
        let lacks_room = || (!room.take(it.pod)).then(|| messages::NO_ROOM_FOR_MOVE.to_owned());
        if let Some(why) = delay(scene, it).or_else(lacks_room) {
            report.of(scene.cluster, it.pod).delay.get_or_insert(why);
        } else if let Some(step) = hand_over(scene, it) {
            *free -= 1;
            patches.push(scene.patch(it.pod, step));
        }
    }
    patches
}

/// Returns how many more of these pods of one Deployment may be handed over now.
fn free_slots(scene: &Scene<'_, '_>, pods: &[&WantedMove<'_, '_>]) -> usize {
    let cluster = scene.cluster;
    let Some(&&WantedMove { pod, owners, .. }) = pods.first() else { return 0 };
    // Only a complete ReplicaSet shows that all earlier moves are known, and that their replacements have room.
    let is_settled =
        owners.has_all(cluster, |pod| pod.node.is_some()) || owners.set.replica_failure.is_some();
    if !is_settled || scene.attempts.is_unseen(&owners.deployment.uid) {
        return 0;
    }
    // Karpenter begins with a drifted node as soon as the budget allows one eviction.
    let useful = pods.iter().filter(|it| it.on.stage != Stage::Drifted).count().max(1);
    let most = usize::try_from(owners.deployment.surge.max).unwrap_or(usize::MAX).min(useful);
    let free = most.saturating_sub(cluster.extra_pods_of(&owners.deployment.uid).count());
    // The search for room does not know where replacements that exclude each other go.
    let has_rules = pod.placement.as_ref().is_some_and(|of| !of.apart.is_empty() || !of.spread.is_empty());
    if has_rules { free.min(1) } else { free }
}

/// Returns why a move has to wait, apart from room.
fn delay(scene: &Scene<'_, '_>, it: &WantedMove<'_, '_>) -> Option<String> {
    if let Some(setback) = scene.attempts.setback(&it.place(), scene.clock.now()) {
        scene.clock.changes_at(setback.retry_at);
        return Some(messages::setback(&setback).whole());
    }
    let pause = scene.attempts.pause_when_unused(&it.place(), scene.clock.now());
    if let Some(until) = pause.filter(|_| scene.is_unattended() && it.on.plan.is_none()) {
        scene.clock.changes_at(Some(until));
        return Some(messages::pause_when_unused(until).whole());
    }
    it.owners.refusal(scene.cluster)
}

fn hand_over(scene: &Scene<'_, '_>, it: &WantedMove<'_, '_>) -> Option<MoveStep> {
    let set = it.owners.set;
    let record = Move {
        pod_uid: it.pod.uid.clone(),
        replica_set: set.name.clone(),
        replica_set_uid: set.uid.clone(),
        pod_template_hash: it.pod.labels.get(names::TEMPLATE_HASH).cloned(),
        since: jiff::Timestamp::from_second(scene.clock.now().as_second()).ok()?,
        replicas: set.replicas,
        awaits_karpenter: it.on.stage == Stage::Drifted,
        for_speed: it.need == Need::Speed,
        by: it
            .on
            .plan
            .clone()
            .map(Mover::Plan)
            .or_else(|| scene.is_unattended().then_some(Mover::Controller)),
    };
    Some(MoveStep::HandOver { record, deployment: set.owner.clone()? })
}
