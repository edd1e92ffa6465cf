//! Starts the replacement of a pod before its eviction.
//!
//! One patch hands the pod from its ReplicaSet to its Deployment. The pod goes on serving, and the ReplicaSet creates a replacement. The
//! budget then counts one more healthy pod, but expects no more than before, so it allows an eviction. The opposite patch hands the pod back.
//!
//! A move has no owner. [`decide`] follows from the cluster, so plans and all helpers choose the same pods, and continue each other's moves.
//!
//! | file | content |
//! | --- | --- |
//! | `scene.rs` | the input, and the report |
//! | `nodes.rs` `karpenter.rs` | which nodes are leaving |
//! | `wanted.rs` | which of their pods need a move |
//! | `begin.rs` `end.rs` | which moves begin and end now |
//! | `plans.rs` | what a plan adds |

mod begin;
mod end;
mod karpenter;
mod nodes;
pub mod plans;
mod scene;
mod wanted;

use std::sync::Arc;

use jiff::Timestamp;

use crate::cluster::{Node, Pod, PodPhase};
use crate::explain::Explainer;
use crate::memory::Attempts;
use crate::planner::context::Context;
use crate::planner::decision::helper::{HelpedWorkload, Helper, HelperMode};
use crate::planner::decision::pod_patch::PodPatch;
use crate::planner::draft::plan::PlanDraft;
use scene::{LeavingNode, Report, Scene, Stage};

/// What to do now.
#[derive(Debug, Default)]
pub struct Moves {
    pub patches: Vec<PodPatch>,
    /// By namespace and name.
    pub workloads: Vec<HelpedWorkload>,
    /// When time alone changes something.
    pub wake_at: Option<Timestamp>,
}

/// Decides which moves end, and which ones a helper begins.
#[must_use]
pub fn decide(explainer: &Explainer<'_>, attempts: &Attempts, helper: Option<&Helper>) -> Moves {
    with_nodes(&Scene::new(explainer, attempts, helper), Vec::new())
}

/// Decides the same for the helper of this process and for its plans together.
pub fn decide_with_plans(ctx: &Context<'_>, drafts: &[PlanDraft<'_>]) -> Moves {
    let helper = ctx.settings.helper.as_ref();
    if !ctx.mode.knows_all_plans && helper.is_none() {
        return Moves::default();
    }
    let of_plans = drafts.iter().flat_map(|draft| plans::nodes(draft, ctx)).collect();
    with_nodes(&Scene::new(&ctx.explainer, &ctx.memory.attempts, helper), of_plans)
}

fn with_nodes<'a>(scene: &Scene<'_, 'a>, mut nodes: Vec<LeavingNode<'a>>) -> Moves {
    let ((patches, report), wake_at) = scene.clock.watch(|| {
        if let Some(helper) = scene.helper.filter(|helper| helper.mode == HelperMode::Move) {
            nodes.extend(nodes::of_others(scene, helper));
            nodes.extend(karpenter::awaited_nodes(scene, helper));
        }
        let mut report = Report::default();
        let wanted = wanted::on(scene, &nodes, &mut report);
        let mut patches = end::moves(scene, &wanted, &mut report);
        let begun = begin::moves(scene, &nodes, &wanted, &patches, &mut report);
        patches.extend(begun);
        (patches, report)
    });
    Moves { patches, workloads: report.into_workloads(), wake_at }
}

/// Returns the workloads that a helper would move, or could not, if each of these nodes were drained in turn.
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
        selected.map(|node| nodes::with_pods(&scene, helper, node, Stage::Cordoned)).collect();
    // A pod that is still starting will be Ready at the time of the drain.
    for pod in nodes.iter_mut().flat_map(|on| &mut on.pods) {
        if !pod.ready && pod.just_starting(scene.clock.now()) {
            *pod = Arc::new(Pod { ready: true, phase: PodPhase::Running, ..Pod::clone(pod) });
        }
    }
    let mut report = Report::default();
    wanted::on(&scene, &nodes, &mut report);
    report.into_workloads()
}
