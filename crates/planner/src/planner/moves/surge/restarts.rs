//! Which pods are marked and deleted now. [`PodDeletion`] says why at most one pod of a PDB is down through that.

use std::collections::BTreeSet;

use drainplan_explain::budget;
use drainplan_explain::explain::Quorum;
use drainplan_model::api::words::list;
use drainplan_model::api::{EventReason, NodeFate, after};
use drainplan_model::cluster::{BudgetKey, Claim, Pod};
use jiff::{SignedDuration, Timestamp};

use super::room::Room;
use super::scene::{Report, Scene, WantedRestart};
use crate::planner::decision::event::{PlanEvent, Severity, Subject};
use crate::planner::decision::helper::HelperMode;
use crate::planner::decision::pod_deletion::PodDeletion;
use crate::planner::decision::pod_patch::{MoveStep, PodPatch};
use crate::planner::messages;

/// After this time anybody removes a mark. Its owner may have been killed.
const MARK_LIMIT: SignedDuration = SignedDuration::from_mins(1);

/// Returns the restarts that could begin now, at most one for each PDB, and reports why the others wait.
pub fn due(
    scene: &Scene<'_, '_>,
    wanted: &[WantedRestart<'_, '_>],
    room: &mut Room<'_, '_>,
    report: &mut Report,
) -> Vec<PodDeletion> {
    let mut turns = Turns::default();
    let mut due = Vec::new();
    let (marked, others): (Vec<_>, Vec<_>) = wanted.iter().partition(|it| it.pod.restart_mark.is_some());
    for it in marked.into_iter().chain(others) {
        if !turns.is_free(scene, it.pod) {
            continue;
        }
        let quorums = scene.explainer.quorums(it.pod, None);
        let returns = it.on.policy.node_fate == NodeFate::Returns;
        let lacks_room =
            || (!room.take_place_of(it.pod, returns)).then(|| messages::NO_ROOM_FOR_RESTART.to_owned());
        let why = scene.explainer.awaited_sibling(it.pod, &quorums).map(|it| it.why).or_else(lacks_room);
        let delay = &mut report.of(scene.cluster, it.pod).delay;
        if let Some(why) = why {
            delay.get_or_insert(why);
        } else {
            *delay = None;
            turns.take(scene, it.pod);
            due.push(restart(scene, it, quorums));
        }
    }
    due
}

fn restart(
    scene: &Scene<'_, '_>,
    WantedRestart { pod, on, cost }: &WantedRestart<'_, '_>,
    quorums: Vec<Quorum>,
) -> PodDeletion {
    let budgets: Vec<&str> = quorums.iter().map(|quorum| &*quorum.budget).collect();
    let namespace = pod.namespace.to_string();
    let plan = Claim::on(on.node).filter(|_| on.plan.is_some()).map(|claim| claim.plan);
    let note =
        messages::restarted(plan, &format!("{namespace}/{}", pod.name), &on.node.name, &list(&budgets), cost);
    let of_budgets =
        budgets.iter().map(|name| Subject::Budget { namespace: namespace.clone(), name: (*name).to_owned() });
    let of_pod = Subject::Pod { namespace: namespace.clone(), name: pod.name.to_string() };
    let subjects = on.plan.iter().map(|_| Subject::Plan).chain([of_pod]).chain(of_budgets);
    let reason = EventReason::PodRestarted.as_str();
    let event = |subject| PlanEvent {
        subject,
        severity: Severity::Warning,
        reason,
        action: "Delete",
        note: note.clone(),
    };
    let events = subjects.map(event).collect();
    PodDeletion {
        pod: pod.key(),
        uid: pod.uid.clone(),
        node: on.node.name.clone(),
        plan: on.plan.as_deref().map(str::to_owned),
        owner: on.plan.as_ref().and_then(|_| budget::scaled_owner(scene.cluster, pod)).map(|owner| owner.uid),
        quorums,
        is_restart: true,
        events,
    }
}

/// Returns the patches that set and remove marks, and those of the `wanted` deletions whose pods have their turn.
pub fn in_turn(scene: &Scene<'_, '_>, wanted: Vec<PodDeletion>) -> (Vec<PodPatch>, Vec<PodDeletion>) {
    let cluster = scene.cluster;
    let withdrawn = cluster.marked_pods().filter(|pod| scene.may_change(pod) && must_withdraw(scene, pod));
    let mut patches: Vec<PodPatch> = withdrawn.map(|pod| scene.patch(pod, MoveStep::Mark(None))).collect();
    let mut turns = Turns::default();
    let mut deletions = Vec::new();
    for deletion in wanted {
        let Some(pod) = cluster.pod(&deletion.pod) else { continue };
        if deletion.quorums.is_empty() {
            deletions.push(deletion);
            continue;
        }
        let is_next =
            turns.is_free(scene, pod) && scene.explainer.awaited_sibling(pod, &deletion.quorums).is_none();
        if !is_next || patches.iter().any(|patch| patch.uid == pod.uid) {
            continue;
        }
        turns.take(scene, pod);
        if pod.restart_mark.is_some() {
            deletions.push(deletion);
        } else {
            patches.push(scene.patch(pod, MoveStep::Mark(Some(scene.clock.now()))));
        }
    }
    (patches, deletions)
}

/// Whether a pod loses its mark: the mark is old, the helper ends, or a pod of the same PDB has one too and comes first by name.
fn must_withdraw(scene: &Scene<'_, '_>, pod: &Pod) -> bool {
    let Scene { cluster, clock, .. } = *scene;
    let since = Timestamp::from_second(pod.restart_mark.unwrap_or(0).into()).unwrap_or_default();
    let is_old = clock.has_come(after(since, MARK_LIMIT)) || since > after(clock.now(), MARK_LIMIT);
    let mut earlier =
        cluster.marked_pods().filter(|other| other.namespace == pod.namespace && other.name < pod.name);
    is_old
        || scene.helper.is_some_and(|helper| helper.mode != HelperMode::Move)
        || earlier.any(|other| cluster.budgets_of(pod).any(|budget| budget.selects(&other.labels)))
}

/// The PDBs of which a pod has its turn in this decision.
#[derive(Default)]
struct Turns(BTreeSet<BudgetKey>);

impl Turns {
    fn is_free(&self, scene: &Scene<'_, '_>, pod: &Pod) -> bool {
        scene.cluster.budgets_of(pod).all(|budget| !self.0.contains(&budget.key()))
    }

    fn take(&mut self, scene: &Scene<'_, '_>, pod: &Pod) {
        self.0.extend(scene.cluster.budgets_of(pod).map(|budget| budget.key()));
    }
}
