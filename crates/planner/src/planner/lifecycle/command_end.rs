//! When a command gives up a node before its deadline, which may be never.
//!
//! `kubectl drain` repeats an eviction only after the answer 429, and ends with any other. So does a command, after some more tries.

use drainplan_explain::budget::Cause;
use drainplan_explain::explain::Treatment;
use drainplan_explain::memory::Refusal;
use drainplan_model::api::{Message, Outlook, Reason, after};
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::messages;

/// How often an eviction is sent that the server refuses (4xx): that takes 3 s.
const TRIES: u32 = 3;
/// The same if the server fails (5xx): that takes half a minute. The drain may be moving a webhook that the server needs.
const TRIES_AFTER_ERRORS: u32 = 6;
/// For so long a command repeats a cordon that the server denies. A server that is starting denies everything for a moment.
const DENIED_CORDON: SignedDuration = SignedDuration::from_secs(3);
/// How long a command holds back an eviction that the server would accept by a wrong status of the budget.
const PATIENCE: SignedDuration = SignedDuration::from_mins(2);

/// Whether a command gives up a node because the server keeps denying its cordon. It waits for the end of an outage.
pub fn is_cordon_denied(ctx: &Context<'_>, node: &str) -> bool {
    let times = ctx.memory.denied_cordons.get(node).zip(ctx.memory.refused_cordons.get(node));
    ctx.mode.gives_up_early && times.is_some_and(|(first, (last, _))| after(*first, DENIED_CORDON) <= *last)
}

/// Returns why a command ends the drain of a node that it started at `since`: no pod is left whose eviction can succeed.
pub fn reason(ctx: &Context<'_>, since: Timestamp, pods: &EvictablePods) -> Option<Message> {
    // A pod that waits for its turn shares the fate of the earlier ones.
    let mut earlier = pods.pods.iter().filter(|judged| {
        judged.judgement.wait.as_ref().is_none_or(|wait| wait.reason != Reason::AwaitingOrder)
    });
    if !ctx.mode.gives_up_early {
        return None;
    }
    let first = earlier.clone().next()?;
    let impatient_at = after(since, PATIENCE);
    ctx.wake(impatient_at);
    let is_hopeless = |judged: &JudgedPod| is_hopeless(ctx, judged, ctx.now >= impatient_at);
    earlier.all(is_hopeless).then(|| messages::given_up(pods.pods.len(), &first.describe(true)))
}

fn is_hopeless(ctx: &Context<'_>, judged: &JudgedPod, is_impatient: bool) -> bool {
    let JudgedPod { pod, judgement, .. } = judged;
    if pod.terminating() {
        return false;
    }
    let Some(wait) = judgement.wait.as_ref() else { return false };
    let verdict = &judgement.verdict;
    let is_wrongly_allowed =
        verdict.code == 201 && matches!(wait.reason, Reason::BudgetShrunk | Reason::BudgetStale);
    let has_failed = |refusal: &Refusal| match refusal.code {
        0 | 429 => false,
        500.. => refusal.times >= TRIES_AFTER_ERRORS,
        _ => refusal.times >= TRIES,
    };
    wait.reason != Reason::NamespaceTerminating
        && (judgement.treatment == Treatment::Refuse
            || (verdict.cause == Cause::SeveralBudgets && wait.outlook != Outlook::WillClear)
            || ctx.memory.permissions.denied(&pod.namespace)
            || ctx.memory.evictions.refusal(&pod.uid).is_some_and(has_failed)
            || (is_impatient && (is_wrongly_allowed || verdict.code == 403)))
}
