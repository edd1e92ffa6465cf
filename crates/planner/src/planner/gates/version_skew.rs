//! Workers that wait for the upgrade of the control plane. No kubelet may be newer than an API server.

use std::sync::Arc;

use drainplan_model::api::{NeedState, NodeReason, WaitFor};
use drainplan_model::cluster::{Node, Text};
use kube::ResourceExt as _;

use super::control_plane;
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection::{self, selects};
use crate::planner::stored::plan_state::{KnownPlan, NodeState};

/// Holds a worker that would get ahead of the control plane. `member` is a control-plane node that this plan upgrades first.
pub fn hold(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    member: Option<&Text>,
    moment: Moment,
) -> Option<Hold> {
    if ctx.cluster.is_control_plane(&node.name) {
        return None;
    }
    if let Some(member) = member {
        let ends = Ends::by_itself_if(control_plane::is_recovering(draft, ctx));
        return Some(Hold::new(
            NodeReason::AwaitingControlPlane,
            Scope::Plan,
            ends,
            messages::awaiting_control_plane(member),
        ));
    }
    // A preflight counts on the other plans.
    let other_plan = if moment == Moment::Preflight { None } else { behind_other_plan(draft, ctx) };
    other_plan
        .or_else(|| too_new(draft, ctx))
        .or_else(|| ahead_of_server(draft, ctx, node))
        .or_else(|| behind_failed_job(draft, ctx))
}

/// Holds a worker while another upgrade has control-plane nodes to do.
fn behind_other_plan(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    if draft.plan.spec.wait_for() != WaitFor::Upgrade {
        return None;
    }
    let members = || ctx.cluster.control_plane_nodes();
    let mut others = ctx.others(draft.uid()).filter(|other| will_run(other) && !other.is_preflight());
    let (other, member) =
        others.find_map(|other| Some((other, members().find(|member| will_upgrade(other, member))?)))?;
    let is_stalled = other.plan.status.as_ref().is_some_and(|status| status.stalled_reason().is_some());
    let obstacle = other.plan.spec.suspend.then_some("suspended").or(is_stalled.then_some("stalled"));
    // Two plans that can both start none of their members would wait for each other.
    let may_wait_for_us = members().any(|member| draft.is_pending(&member.name))
        && !members().any(|member| ctx.will_be_released(&member.name));
    let message = messages::awaiting_other_upgrade(&other.plan.name_any(), &member.name, obstacle);
    let ends = Ends::by_itself_if(obstacle.is_none() && !may_wait_for_us);
    Some(Hold::new(NodeReason::AwaitingControlPlane, Scope::Plan, ends, message))
}

/// Holds a worker whose target version has a higher minor version than the kubelet of a control-plane node.
fn too_new(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    let target = draft.plan.spec.target_version()?;
    // A preflight counts on all plans that would upgrade the member far enough, also on itself.
    let will_catch_up = |member: &Node| {
        ctx.plans.iter().filter(|known| will_run(known) && will_upgrade(known, member)).any(|known| {
            known
                .plan
                .spec
                .target_version()
                .is_none_or(|other| !target.has_higher_minor_than(&other.to_string()))
        })
    };
    let is_behind = |member: &&Arc<Node>| {
        target.has_higher_minor_than(&member.kubelet_version)
            && !(draft.is_preflight() && (draft.is_pending(&member.name) || will_catch_up(member)))
    };
    let member = ctx.cluster.control_plane_nodes().find(is_behind)?;
    let ends = if control_plane::is_recovering(draft, ctx) { Ends::ByItself } else { Ends::ByChange };
    let message = messages::target_too_new(target, &member.name, &member.kubelet_version);
    Some(Hold::new(NodeReason::AwaitingControlPlane, Scope::Plan, ends, message))
}

/// Does the same by the version of the API server, if no member of the control plane is a Node. A node that is ahead already may get
/// a patch.
fn ahead_of_server(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let target = draft.plan.spec.target_version()?;
    let server = ctx.cluster.server_version.as_ref()?;
    if ctx.cluster.control_plane_nodes().next().is_some() {
        return None;
    }
    let gets_ahead =
        target.has_higher_minor_than(server) && target.has_higher_minor_than(&node.kubelet_version);
    let message = || messages::newer_than_server(target, server);
    gets_ahead.then(|| Hold::new(NodeReason::AwaitingControlPlane, Scope::Plan, Ends::ByChange, message()))
}

/// Holds a worker while a control-plane node is below the target version, and its last Job has failed or was withdrawn.
fn behind_failed_job(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    let spec = &draft.plan.spec;
    let target = spec.target_version()?;
    let behind = ctx.cluster.control_plane_nodes().filter(|member| !selection::is_up_to_date(spec, member));
    // A preflight counts on its own plan, which takes the member first.
    let mut behind = behind.filter(|member| !(draft.is_preflight() && draft.is_pending(&member.name)));
    let (member, plan) = behind.find_map(|member| Some((member, plan_of_failed_job(draft, ctx, member)?)))?;
    let message = messages::member_not_upgraded(target, &member.name, &member.kubelet_version, &plan);
    let ends = if ctx.will_be_released(&member.name) { Ends::ByItself } else { Ends::ByChange };
    Some(Hold::new(NodeReason::AwaitingControlPlane, Scope::Plan, ends, message))
}

/// Returns the plan whose Job has failed on a node, unless a later one has succeeded. The node's record outlasts that plan, but only
/// a status knows of a Job before the drain.
fn plan_of_failed_job(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<String> {
    let record = ctx
        .cache
        .records
        .all
        .get(&node.name)
        .filter(|it| matches!(it.kind, Some(WaitFor::Upgrade | WaitFor::Nothing)));
    if let Some(record) = record.filter(|it| it.is_incomplete()) {
        return Some(record.plan.clone());
    }
    let has_failed = |state: &NodeState| {
        let is_of_job = state.ended_by(NodeReason::JobFailed)
            || state.ended_by(NodeReason::MaintenanceJobFailed)
            || (state.is_withdrawn() && record.is_some());
        is_of_job && state.finished_at > record.and_then(|it| it.finished_at)
    };
    if draft.state.nodes.get(&node.name).is_some_and(has_failed) {
        return Some(draft.name().to_owned());
    }
    let other =
        ctx.others(draft.uid()).find(|other| other.state.nodes.get(&node.name).is_some_and(has_failed))?;
    Some(other.plan.name_any())
}

/// Whether a plan is in a run, or starts one as soon as a node needs it.
fn will_run(known: &KnownPlan) -> bool {
    known.is_active() || (known.plan.spec.is_standing() && known.plan.metadata.deletion_timestamp.is_none())
}

/// Whether a plan upgrades a node now, or has yet to.
fn will_upgrade(KnownPlan { plan, state }: &KnownPlan, node: &Node) -> bool {
    let need = plan.status.as_ref().and_then(|status| status.needs.as_ref()?.node(&node.name));
    let is_needed = need.map_or(plan.spec.nodes.when.is_empty(), |need| need.state <= NeedState::Observed);
    let is_pending = || {
        selects(&plan.spec.nodes, node)
            && (plan.spec.is_standing()
                || state.started_at.is_none_or(|started| node.created <= Some(started)))
            && is_needed
            && !selection::is_up_to_date(&plan.spec, node)
    };
    plan.spec.wait_for() == WaitFor::Upgrade
        && match state.node(&node.name) {
            Some(node) if state.finished.is_none() => node.is_in_progress(),
            _ => is_pending(),
        }
}
