//! Which moves end now. These rules hold for every move, whoever has begun it.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_explain::explain::{Need, Owners};
use drainplan_explain::scheduler::may_get_new_node;
use drainplan_model::api::after;
use drainplan_model::cluster::{Move, Mover, NODE_POOL, Node, Pod, PodKey, PodPhase, Startup, Text};
use jiff::{SignedDuration, Timestamp};

use super::scene::{Report, Scene, WantedMove};
use super::{karpenter, wanted};
use crate::planner::decision::helper::HelperMode;
use crate::planner::decision::pod_patch::{MoveEnd, MoveStep, PodPatch};
use crate::planner::messages;

/// How long a replacement may crash, find no node, or be refused.
const PATIENCE: SignedDuration = SignedDuration::from_mins(2);
/// How long it may take to be Ready, unless its workload usually takes more than half of that.
const START_LIMIT: SignedDuration = SignedDuration::from_mins(10);
/// How long Karpenter has to begin the drain of a drifted node.
const KARPENTER_LIMIT: SignedDuration = SignedDuration::from_mins(10);
/// A drainer that waits for a budget tries again within this time.
const NEXT_EVICTION: SignedDuration = SignedDuration::from_secs(15);
/// How long the PDB of a move by the controller stays open without an eviction.
const OPEN_LIMIT: SignedDuration = SignedDuration::from_mins(10);
/// How long an unused moving pod stays beside an autoscaler that counts memory.
const UNUSED_LIMIT: SignedDuration = SignedDuration::from_mins(1);
/// The same once that autoscaler has added a replica. It adds the next one after 15 s, and `kubectl drain` tries again after 5 s.
const GROWING_LIMIT: SignedDuration = SignedDuration::from_secs(8);

/// Returns the patches that end moves or remove deletion costs which are no longer needed, and why these moves end.
pub fn moves(
    scene: &Scene<'_, '_>,
    wanted: &[WantedMove<'_, '_>],
    report: &mut Report,
) -> (Vec<PodPatch>, Vec<(PodKey, MoveEnd)>) {
    let cluster = scene.cluster;
    let mut by_set: BTreeMap<&Text, Vec<(&Arc<Pod>, &Move)>> = BTreeMap::new();
    for pod in cluster.moving_pods().filter(|pod| scene.may_change(pod)) {
        let Some(record) = pod.moving.as_deref() else { continue };
        by_set.entry(&record.replica_set_uid).or_default().push((pod, record));
    }
    let (mut patches, mut endings) = (Vec::new(), Vec::new());
    for mut pods in by_set.into_values() {
        pods.sort_by_key(|(pod, record)| (!pod.is_active(), record.since));
        for (place, (pod, record)) in pods.iter().enumerate() {
            let extra = Extra { scene, pod, record, place, all: pods.len() };
            extra.report(report);
            let need = wanted.iter().find(|it| it.pod.uid == pod.uid).map(|it| it.need);
            if let Some(end) = extra.end(need) {
                patches.push(extra.patch(end.clone()));
                endings.push((pod.key(), end));
            }
        }
    }
    for pod in cluster.pods_deleted_first().filter(|pod| scene.may_change(pod)) {
        let is_awaited = Owners::of(cluster, pod).is_some_and(|Owners { set, deployment }| {
            cluster.has_surplus(set)
                || set.replicas > deployment.replicas
                || patches.iter().any(|patch: &PodPatch| patch.place.0 == deployment.uid)
        });
        if !is_awaited {
            patches.push(scene.patch(pod, MoveStep::DeleteFirst(false)));
        }
    }
    (patches, endings)
}

/// A pod that has left its ReplicaSet.
struct Extra<'e, 'a> {
    scene: &'e Scene<'e, 'a>,
    pod: &'a Pod,
    record: &'a Move,
    /// Its place among all such pods of the ReplicaSet, the oldest move first.
    place: usize,
    all: usize,
}

impl<'a> Extra<'_, 'a> {
    /// Returns its owners, while it still belongs to its Deployment.
    fn owners(&self) -> Option<Owners<'a>> {
        Owners::of(self.scene.cluster, self.pod).filter(|owners| owners.set.owner == self.pod.owner)
    }

    /// Returns the youngest pods of the ReplicaSet, one for each move. While it lacks pods, some of these are not created yet.
    fn replacements(&self, owners: Owners<'a>) -> Vec<&'a Arc<Pod>> {
        let mut pods: Vec<&Arc<Pod>> = owners.active_pods(self.scene.cluster).collect();
        let missing = usize::try_from(owners.set.replicas).unwrap_or(0).saturating_sub(pods.len());
        pods.sort_by_key(|pod| (Reverse(pod.created), pod.ready, Reverse(&pod.name)));
        pods.truncate(self.all.saturating_sub(missing));
        pods
    }

    fn report(&self, report: &mut Report) {
        let ready = self
            .owners()
            .map_or(0, |owners| self.replacements(owners).iter().filter(|pod| pod.ready).count());
        let workload = report.of(self.scene.cluster, self.pod);
        workload.extra_pods += 1;
        workload.allows_eviction |= budget::verdict(self.scene.cluster, self.pod).cause.evicts();
        workload.ready_pods += usize::from(self.place < ready);
        if self.place >= ready {
            workload.delay = self.owners().and_then(|owners| owners.trouble(self.scene.cluster));
        }
    }

    /// Returns why the pod goes back now. It has a `need` if this process wants its move.
    fn end(&self, need: Option<Need>) -> Option<MoveEnd> {
        let is_removed = need == Some(Need::Removal);
        let Scene { cluster, helper, attempts, .. } = *self.scene;
        let is_current = |owners: &Owners<'_>| owners.set.replicas > 0 && !owners.is_in_rollout(cluster);
        let Some(owners) = self.owners().filter(is_current) else { return Some(MoveEnd::Rollout) };
        if self.pod.finished() {
            return Some(MoveEnd::Surplus);
        }
        // The pods of a deleted node are about to be deleted too.
        let node = cluster.node(self.pod.node.as_ref()?)?;
        if is_removed && node.is_leaving() && self.is_replaced(owners) {
            return Some(MoveEnd::Removal);
        }
        if let Some(why) = self.failure(owners) {
            return Some(MoveEnd::Failed(why));
        }
        let end = match helper.map(|helper| helper.mode) {
            Some(HelperMode::HandBackAll) => Some(MoveEnd::Stop),
            Some(HelperMode::HandBackOwn) if attempts.is_own(&self.pod.uid) => Some(MoveEnd::Stop),
            _ if u32::try_from(self.place).is_ok_and(|place| place >= owners.deployment.surge.max) => {
                Some(MoveEnd::Surplus)
            }
            _ if !node.is_leaving() => self.end_in_service(node),
            _ => None,
        };
        let is_unwanted =
            || need.is_none().then(|| wanted::why_not(self.scene, node, self.pod, self.record))?;
        let end = match end.or_else(is_unwanted) {
            None if is_removed => return None,
            None => return self.unused(owners),
            // No drainer may use such a move.
            Some(end @ MoveEnd::Forbidden(_)) => return Some(end),
            Some(end) => end,
        };
        // A budget still allows its eviction for a moment after the ReplicaSet has deleted the surplus pod. So a drainer gets its turn first.
        let is_drained = |pod: &Arc<Pod>| {
            pod.node.as_ref().and_then(|name| cluster.node(name)).is_some_and(|node| node.is_leaving())
        };
        let has_drainer =
            cluster.pods_of(&owners.deployment.uid).any(|pod| pod.is_active() && is_drained(pod));
        let awaits_drainer = has_drainer && self.is_open_for(owners, NEXT_EVICTION) == Some(false);
        if awaits_drainer { self.unused(owners) } else { Some(end) }
    }

    /// Returns why the move ends although it is wanted: a drainer has had the time to evict a pod.
    fn unused(&self, owners: Owners<'a>) -> Option<MoveEnd> {
        let is_open_for = |time| self.is_open_for(owners, time) == Some(true);
        // Such an autoscaler adds replicas for as long as a moving pod stays.
        if self.scene.cluster.autoscaler_of(owners.deployment).is_some_and(|it| it.counts_memory) {
            let limit = if owners.set.replicas > self.record.replicas { GROWING_LIMIT } else { UNUSED_LIMIT };
            return is_open_for(limit).then(|| MoveEnd::Failed(messages::UNUSED_MOVE.to_owned()));
        }
        let is_unattended = self.record.by == Some(Mover::Controller) && !self.record.awaits_karpenter;
        (is_unattended && is_open_for(OPEN_LIMIT)).then_some(MoveEnd::Unused)
    }

    /// Whether the ReplicaSet would delete this pod, and no other. It deletes Pending pods first, and then those that are not Ready.
    fn is_replaced(&self, owners: Owners<'a>) -> bool {
        let Scene { cluster, clock, .. } = *self.scene;
        owners.has_all(cluster, |other| {
            if self.pod.ready { owners.is_available(other, clock) } else { other.phase == PodPhase::Running }
        })
    }

    /// Whether a replacement has been Ready for so long; `None` if none is Ready.
    fn is_open_for(&self, owners: Owners<'a>, time: SignedDuration) -> Option<bool> {
        let ready = self.replacements(owners).into_iter().filter(|pod| pod.ready);
        let since = Timestamp::from_second(ready.map(|pod| pod.running.ready_since).max()?.into()).ok()?;
        Some(self.scene.clock.has_come(after(since, time)))
    }

    /// Returns why a pod on a node that takes pods goes back.
    fn end_in_service(&self, node: &Node) -> Option<MoveEnd> {
        if !self.record.awaits_karpenter {
            return Some(MoveEnd::Uncordon);
        }
        let is_busy =
            || node.labels.get(NODE_POOL).is_some_and(|pool| karpenter::room_in(self.scene, pool) == 0);
        let has_ended = self.scene.clock.has_come(after(self.record.since, KARPENTER_LIMIT));
        has_ended.then(|| {
            if is_busy() { MoveEnd::Postponed } else { MoveEnd::Failed(messages::NOT_TAKEN.to_owned()) }
        })
    }

    /// Returns why a replacement will not be Ready.
    fn failure(&self, owners: Owners<'a>) -> Option<String> {
        let Scene { cluster, clock, explainer, .. } = *self.scene;
        let pods = || cluster.pods_of(&owners.deployment.uid);
        let replacements = self.replacements(owners);
        // A quota counts a terminating pod until it is gone.
        if let Some(why) = owners.refusal(cluster)
            && self.place >= replacements.len()
            && !pods().any(|pod| pod.terminating())
            && clock.has_come(after(self.record.since, PATIENCE))
        {
            return Some(why);
        }
        let has_failed = |pod: &&Arc<Pod>| {
            let limit = if pod.is_failing() || (pod.finds_no_node() && !may_get_new_node(cluster, pod)) {
                PATIENCE
            } else {
                let usual = Startup::usual(cluster, pods().map(AsRef::as_ref)).unwrap_or_default();
                START_LIMIT.max(usual.saturating_mul(2))
            };
            let unready_since = pod.trouble.as_ref().and_then(|trouble| trouble.unready_since);
            let since = if pod.is_failing() { None } else { unready_since };
            since
                .or(pod.created)
                .is_some_and(|since| clock.has_come(after(since.max(self.record.since), limit)))
        };
        // Each failed replacement ends one move, the youngest first.
        let failed = replacements
            .into_iter()
            .filter(|pod| !pod.ready)
            .filter(has_failed)
            .nth(self.all - 1 - self.place)?;
        Some(match failed.unschedulable.as_deref() {
            Some(why) if failed.finds_no_node() => messages::no_room(&failed.name, why),
            _ => format!("the new {}", explainer.not_ready(failed)),
        })
    }

    /// Returns the patch for an end. A replacement first gets the lowest deletion cost, or else the ReplicaSet might delete any of its pods.
    fn patch(&self, end: MoveEnd) -> PodPatch {
        let scene = self.scene;
        let owners = if matches!(end, MoveEnd::Removal | MoveEnd::Rollout) { None } else { self.owners() };
        let replacement = owners.and_then(|owners| {
            let pod = *self.replacements(owners).get(self.all - 1 - self.place)?;
            (pod.deletion_cost == 0 && self.pod.is_active()).then_some(pod)
        });
        match replacement {
            Some(pod) => scene.patch(pod, MoveStep::DeleteFirst(true)),
            None => scene.patch(self.pod, MoveStep::HandBack { record: self.record.clone(), end }),
        }
    }
}
