//! Pods whose protection ends by itself, but too late for the deadline of their node.

use jiff::SignedDuration;

use crate::api::{Outlook, Reason};
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::evictable_pods::EvictablePods;

/// How long the eviction and the end of a pod take beside its grace period.
const MARGIN: SignedDuration = SignedDuration::from_secs(5);

/// Returns why a node that starts now would miss its deadline. It can start later, when the protection ends soon enough.
pub fn obstacle(draft: &PlanDraft<'_>, ctx: &Context<'_>, pods: &mut EvictablePods) -> Option<String> {
    let (mut first, mut count, timeout) = (None, 0, draft.plan.spec.node_timeout());
    for judged in &mut pods.pods {
        let wait = judged.judgement.wait.as_ref().filter(|wait| wait.reason == Reason::Protected);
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
    let first = first.filter(|_| !draft.policy.evicts_others())?;
    Some(messages::blocked(count, &first))
}
