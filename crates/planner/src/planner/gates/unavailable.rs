//! Nodes that somebody else works on, or keeps cordoned.

use drainplan_model::api::{Message, NodeReason, after, compose};
use drainplan_model::cluster::{Cluster, FOREIGN_DRAIN, Node, Pod, REMOVAL_TAINTS};
use jiff::Timestamp;

use super::{earlier_jobs, kured, slots};
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages::{self, remedies};
use crate::planner::needs::claimant::Claimant;
use crate::planner::stored::keepers::Keeper;

/// The condition by which other programs announce their maintenance.
const FOREIGN_MAINTENANCE: &str = "MaintenanceInProgress";

/// Holds a node that somebody else works on, or keeps cordoned. A foreign cordon counts only until the plan has taken the node.
pub fn held_by_others(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, moment: Moment) -> Option<Hold> {
    if moment == Moment::Rehearsal {
        // Other plans have deadlines, a node that is being removed needs nothing, and a cordon is the will of a person.
        let has_lasted = ctx.has_lasted(node.condition_since(FOREIGN_MAINTENANCE).unwrap_or(Timestamp::MIN));
        let idle = draft.plan.spec.idle_timeout().value();
        let upgrade = upgrading_pod(ctx.cluster, node)
            .filter(|pod| pod.created.is_none_or(|at| after(at, idle) <= ctx.now));
        let maintenance = if has_lasted { foreign_maintenance(draft, node) } else { None };
        let message = maintenance.or_else(|| upgrade.map(being_upgraded))?;
        return Some(Hold::new(NodeReason::ClaimedByOther, Scope::Unavailable, Ends::Uncertain, message));
    }
    if moment == Moment::Choice
        && let Some(hold) = kured::hold(draft)
    {
        return Some(hold);
    }
    if moment != Moment::Maintenance && ctx.found.booted.contains_key(&node.name) {
        return Some(Hold::new(
            NodeReason::AwaitingEarlierNode,
            Scope::Node,
            Ends::ByItself,
            messages::BOOT_IS_CHECKED,
        ));
    }
    match claimed(draft, ctx, node, moment) {
        None if moment != Moment::Maintenance => cordoned(draft, node).or_else(|| with_job(draft, ctx, node)),
        hold => hold,
    }
}

/// Holds a node whose machine the Job of another plan may be changing. The gate "Jobs" waits for the plan's own Jobs.
fn with_job(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let job = earlier_jobs::at_work(ctx.others(draft.uid()).map(|known| &*known.plan), &node.name)?;
    let ends = Ends::by_itself_if(!job.is_overdue());
    Some(Hold::new(NodeReason::ClaimedByOther, Scope::Unavailable, ends, earlier_jobs::changes_machine(job)))
}

/// Holds a node that another plan has claimed, or that another tool removes or maintains.
fn claimed(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, moment: Moment) -> Option<Hold> {
    let message = match ctx.taken.holders.get(&node.name) {
        _ if moment == Moment::Maintenance => {
            let removal = if draft.plan.spec.expects_return() { removal(node) } else { None };
            removal.or_else(|| upgrading_pod(ctx.cluster, node).map(being_upgraded))?
        }
        Some(_) if slots::may_take_over(draft, ctx, node) => work_of_others(draft, ctx, node)?,
        // The plan of such an order may be deleted, and this plan may have its name.
        Some(by) if by.uid != draft.uid() && ctx.found.abandoned_requests.contains(&node.name) => {
            slots::earlier_request(ctx, &node.name)
        }
        Some(by) if by.uid != draft.uid() => messages::held_by(&by.name, by.is_command).into(),
        _ if ctx.mode.protects_cluster => work_of_others(draft, ctx, node)?,
        _ => return None,
    };
    let ends = Ends::by_itself_if(ctx.will_be_released(&node.name));
    Some(Hold::new(NodeReason::ClaimedByOther, Scope::Unavailable, ends, message))
}

fn removal(node: &Node) -> Option<Message> {
    let mut taints = node.taints.iter().map(|taint| &*taint.key);
    taints
        .find(|key| REMOVAL_TAINTS.contains(key) || *key == FOREIGN_DRAIN)
        .map(|key| messages::taken_away(key).into())
}

fn work_of_others(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Message> {
    let upgrade = || upgrading_pod(ctx.cluster, node).map(being_upgraded);
    removal(node).or_else(|| foreign_maintenance(draft, node)).or_else(upgrade)
}

/// Returns the pod with which system-upgrade-controller works on a node.
pub fn upgrading_pod<'c>(cluster: &'c Cluster, node: &Node) -> Option<&'c Pod> {
    let pods = cluster.pods_on(&node.name).filter(|pod| pod.upgrades_its_machine());
    pods.min_by_key(|pod| (pod.created, &pod.name)).map(AsRef::as_ref)
}

fn being_upgraded(pod: &Pod) -> Message {
    compose!("system-upgrade-controller works on this node with pod {}/{}", pod.namespace, pod.name)
        .with(remedies::look_at_pod(pod))
}

fn foreign_maintenance(draft: &PlanDraft<'_>, node: &Node) -> Option<Message> {
    let is_signal = draft
        .plan
        .spec
        .nodes
        .when
        .iter()
        .any(|signal| signal.condition.as_deref() == Some(FOREIGN_MAINTENANCE));
    (node.maintenance.get(FOREIGN_MAINTENANCE) == Some(&false) && !is_signal)
        .then(|| compose!("another tool maintains this node: it has the condition {FOREIGN_MAINTENANCE}"))
}

/// Holds a node that somebody else keeps cordoned, if the plan leaves such nodes alone. It is skipped when no other node is left.
pub fn cordoned(draft: &PlanDraft<'_>, node: &Node) -> Option<Hold> {
    let message = match (Claimant { plan: draft.plan, node }).yields_to()? {
        Keeper::Foreign | Keeper::Command => messages::cordoned_by_other().into(),
        keeper => compose!("{keeper}, so this plan leaves the node alone")
            .with(remedies::look_at_node(&node.name))
            .with(remedies::uncordon(&node.name)),
    };
    Some(Hold::new(NodeReason::CordonedByOther, Scope::Unavailable, Ends::Never, message))
}
