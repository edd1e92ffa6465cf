//! Gets pods past the PDBs that never allow their eviction: by a move where the pod can run twice, and otherwise by a restart.
//!
//! A move starts the replacement first. One patch hands the pod from its ReplicaSet to its Deployment. The pod goes on serving, and the
//! ReplicaSet creates a replacement. The budget then counts one more healthy pod, but expects no more than before, so it allows an eviction.
//! The opposite patch hands the pod back. A restart deletes the pod while all other pods of its budgets are available.
//!
//! [`decide`] follows from the cluster, so plans and all helpers choose the same pods, and continue each other's moves.
//!
//! | file | content |
//! | --- | --- |
//! | `scene.rs` | the input, and the report |
//! | `nodes.rs` `karpenter.rs` | which nodes are being emptied |
//! | `wanted.rs` | which of their pods need a move or a restart, and for how long a move is wanted |
//! | `begin.rs` `end.rs` | which moves begin and end now |
//! | `room.rs` | whether their replacements fit |
//! | `restarts.rs` | which pods are marked and deleted now |
//! | `plans.rs` | what a plan adds |

mod begin;
mod end;
mod karpenter;
mod nodes;
pub mod plans;
mod restarts;
mod room;
mod scene;
mod wanted;

use std::cell::OnceCell;
use std::sync::Arc;

use drainplan_explain::explain::{Explainer, Owners};
use drainplan_explain::memory::Attempts;
use drainplan_explain::scheduler::may_get_new_node;
use drainplan_model::api::{Loss, PodPolicy};
use drainplan_model::cluster::{Node, Pod, PodKey, PodPhase, Text};
use jiff::Timestamp;
pub use karpenter::{KarpenterHold, holds as karpenter_holds};
use room::Room;
use scene::{LeavingNode, Report, Scene, Stage};

use super::deadline;
use crate::planner::context::Context;
use crate::planner::decision::helper::{Focus, HelpedWorkload, Helper, HelperMode};
use crate::planner::decision::pod_deletion::PodDeletion;
use crate::planner::decision::pod_patch::{MoveEnd, PodPatch};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

/// What to do now.
#[derive(Debug, Default)]
pub struct Moves {
    pub patches: Vec<PodPatch>,
    pub deletions: Vec<PodDeletion>,
    /// The pods whose moves end, and why. Their replacements may need a patch first.
    pub endings: Vec<(PodKey, MoveEnd)>,
    /// By namespace and name.
    pub workloads: Vec<HelpedWorkload>,
    /// The nodes that are being emptied, and have pods that may need help.
    pub nodes: Vec<Text>,
    /// When time alone changes something.
    pub wake_at: Option<Timestamp>,
}

/// Decides which moves end, and which moves and restarts a helper begins.
#[must_use]
pub fn decide(explainer: &Explainer<'_>, attempts: &Attempts, helper: Option<&Helper>) -> Moves {
    with_nodes(&Scene::new(explainer, attempts, helper), Vec::new(), Vec::new())
}

/// Decides the same for a part of the cluster.
#[must_use]
pub fn decide_within(
    explainer: &Explainer<'_>,
    attempts: &Attempts,
    helper: &Helper,
    focus: Option<&Focus>,
) -> Moves {
    with_nodes(&Scene { focus, ..Scene::new(explainer, attempts, Some(helper)) }, Vec::new(), Vec::new())
}

/// Decides the same for the helper of this process and for its plans together, with the deletions at the deadlines of these plans.
pub fn decide_with_plans(ctx: &Context<'_>, drafts: &[PlanDraft<'_>]) -> Moves {
    let helper = ctx.settings.helper.as_ref();
    if !ctx.mode.knows_all_plans && helper.is_none() {
        return Moves::default();
    }
    let of_plans = drafts.iter().flat_map(|draft| plans::nodes(draft, ctx)).collect();
    let overdue = drafts.iter().flat_map(|draft| deadline::deletions(draft, ctx)).collect();
    let policies = ctx.mode.knows_all_plans.then(|| drafts.iter().map(|it| (it.uid(), &it.policy)).collect());
    let scene = Scene { plans: policies, ..Scene::new(&ctx.explainer, &ctx.memory.attempts, helper) };
    with_nodes(&scene, of_plans, overdue)
}

fn with_nodes<'a>(
    scene: &Scene<'_, 'a>,
    mut nodes: Vec<LeavingNode<'a>>,
    mut deletions: Vec<PodDeletion>,
) -> Moves {
    let (moves, wake_at) = scene.clock.watch(|| {
        if let Some(helper) = scene.helper.filter(|helper| helper.mode == HelperMode::Move) {
            nodes.extend(nodes::of_others(scene, helper));
            nodes.extend(karpenter::awaited_nodes(scene, helper));
        }
        let mut report = Report::default();
        let wanted = wanted::on(scene, &nodes, &mut report);
        let (mut patches, endings) = end::moves(scene, &wanted.moves, &mut report);
        let open = OnceCell::new();
        let mut room = Room::new(scene.explainer, &nodes, &wanted, &open);
        let begun = begin::moves(scene, &wanted.moves, &patches, &mut room, &mut report);
        patches.extend(begun);
        deletions.extend(restarts::due(scene, &wanted.restarts, &mut room, &mut report));
        let (marks, deletions) = restarts::in_turn(scene, deletions);
        patches.extend(marks);
        let nodes = nodes.iter().filter(|on| !on.pods.is_empty()).map(|on| on.node.name.clone()).collect();
        Moves { patches, deletions, endings, workloads: report.into_workloads(), nodes, wake_at: None }
    });
    Moves { wake_at, ..moves }
}

/// Returns the workloads that a helper would move or restart, or could not, if each of these nodes were drained in turn.
#[must_use]
pub fn preview<'a>(
    explainer: &Explainer<'a>,
    helper: &Helper,
    nodes: impl Iterator<Item = &'a Node>,
) -> Vec<HelpedWorkload> {
    let attempts = Attempts::default();
    let scene = Scene::new(explainer, &attempts, Some(helper));
    let selected = nodes.filter(|node| helper.nodes.matches(&node.labels));
    let mut nodes: Vec<LeavingNode<'_>> =
        selected.map(|node| nodes::with_pods(&scene, helper, node, Stage::Previewed)).collect();
    // A pod that is still starting will be Ready at the time of the drain.
    for pod in nodes.iter_mut().flat_map(|on| &mut on.pods) {
        if !pod.ready && pod.just_starting(scene.clock.now()) {
            *pod = Arc::new(Pod { ready: true, phase: PodPhase::Running, ..Pod::clone(pod) });
        }
    }
    let mut report = Report::default();
    let wanted = wanted::on(&scene, &nodes, &mut report);
    let cluster = scene.cluster;
    for pod in wanted.moves.iter().map(|it| it.pod) {
        if let Some(quota) = Owners::full_quota(cluster, pod, scene.clock) {
            report.of(cluster, pod).obstacle.get_or_insert(quota.why);
        }
    }
    // A drainer may add room, but only nodes like the present ones.
    for pod in wanted.moves.iter().map(|it| it.pod).chain(wanted.restarts.iter().map(|it| it.pod)) {
        let selects_none =
            pod.placement.as_ref().is_some_and(|of| !cluster.nodes().any(|node| of.selects(node)));
        if selects_none && cluster.knows_all_nodes() && !may_get_new_node(cluster, pod) {
            report.of(cluster, pod).obstacle.get_or_insert_with(|| messages::SELECTS_NO_NODE.to_owned());
        }
    }
    let drainer = PodPolicy::allowing(&Loss::BY_EVICTION);
    for (pods, _) in nodes.iter().flat_map(|on| explainer.held_by_ties(on.node, &drainer)) {
        for pod in pods.into_iter().filter(|pod| helper.namespaces.contains(cluster, &pod.namespace)) {
            let workload = report.of(cluster, pod);
            workload.held_pods += 1;
            workload.obstacle.get_or_insert_with(|| messages::TOO_MANY_TIED.to_owned());
        }
    }
    report.into_workloads()
}
