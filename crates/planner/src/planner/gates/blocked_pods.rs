//! Nodes with pods that would keep them from becoming empty in time.

use drainplan_explain::explain::{Wait, losses};
use drainplan_model::api::{Loss, Message, NodeReason, Outlook, Reason};
use drainplan_model::cluster::{Node, Pod};
use jiff::SignedDuration;

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::{judge, silent_operators, stranded};

/// How long the eviction and the end of a pod take beside its grace period.
const MARGIN: SignedDuration = SignedDuration::from_secs(5);

/// Judges the pods of a node. Holds the node for a pod that never leaves, whose operator has not reacted, or that is protected for too long.
pub fn hold(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    judged: &mut Option<EvictablePods>,
) -> Option<Hold> {
    let pods = judged.insert(judge::pods_of(node, ctx, draft));
    let unanswered = silent_operators::unanswered(draft, ctx, node, pods);
    let protected = protected(draft, ctx, pods);
    stranded::mark_tied(draft, ctx, node, pods);
    let single = single_instance(draft, ctx, pods);
    if let Some(message) = pods.blocked(&draft.policy).or(unanswered).or(protected).or(single) {
        return Some(blocked(ctx, message));
    }
    let silent = silent_operators::silent_elsewhere(draft, ctx, node, pods)?;
    // Nothing is known against the pods of this node.
    *pods = EvictablePods::counted(pods.numbers(ctx.memory));
    let message = Message::from(messages::not_tried(&silent));
    Some(Hold { reason: NodeReason::NotTried, if_failed: Some(message.clone()), ..blocked(ctx, message) })
}

/// Names a database with one instance in a preflight. A real plan tries its node, because some operators accept the downtime.
fn single_instance(draft: &PlanDraft<'_>, ctx: &Context<'_>, pods: &EvictablePods) -> Option<Message> {
    if !draft.is_preflight() {
        return None;
    }
    let mut singles = pods
        .waiting()
        .filter(|judged| judged.is_single_instance(ctx.cluster) && !judged.is_deleted_at_deadline);
    let first = singles.next()?;
    Some(messages::blocked(1 + singles.count(), &first.describe(false)))
}

/// Holds a node whose budgets would wait for replacements that find no room.
pub fn without_room(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: &mut EvictablePods,
) -> Option<Hold> {
    if draft.plan.spec.method().adds_nodes_first {
        // Karpenter brings the room.
        return None;
    }
    stranded::check(draft, ctx, node, pods).map(|message| blocked(ctx, message))
}

fn blocked(ctx: &Context<'_>, message: impl Into<Message>) -> Hold {
    let ends = if ctx.mode.gives_up_early { Ends::Never } else { Ends::ByChange };
    Hold::new(NodeReason::Blocked, Scope::Unavailable, ends, message)
}

/// Returns why a node that starts now would miss its deadline. It can start later, when the protection ends soon enough.
fn protected(draft: &PlanDraft<'_>, ctx: &Context<'_>, pods: &mut EvictablePods) -> Option<Message> {
    let mut first = None;
    let mut count = 0;
    let timeout = draft.plan.spec.node_timeout();
    // The protection also blocks the eviction that follows the `atMost` of a rule.
    let is_protected = |pod: &Pod, wait: &Wait| match wait.reason {
        Reason::AwaitingCompletion => {
            wait.outlook == Outlook::WillClear
                && !losses::allows(ctx.cluster, pod, &draft.policy, Loss::Protected)
        }
        reason => reason == Reason::Protected,
    };
    for judged in &mut pods.pods {
        let wait = judged.judgement.wait.as_ref().filter(|wait| is_protected(&judged.pod, wait));
        let Some((wait, until)) = wait.zip(judged.pod.protected_until()) else { continue };
        let leaves_in =
            (SignedDuration::from_secs(judged.pod.grace_seconds.into()) + MARGIN).min(timeout.value() / 2);
        let earliest = until.saturating_sub(timeout.value() - leaves_in).unwrap_or(ctx.now);
        if earliest > ctx.now {
            ctx.wake(earliest);
            let mut wait = wait.clone();
            wait.outlook = wait.outlook.max(Outlook::MayClear);
            wait.message = messages::protected_too_long(&wait.message, &timeout);
            judged.set_wait(wait);
            count += 1;
            first.get_or_insert_with(|| judged.describe(false));
        }
    }
    if draft.policy.evicts_others() { None } else { Some(messages::blocked(count, &first?)) }
}
