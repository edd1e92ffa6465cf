//! All closed gates of a plan in one line.

use std::borrow::Cow;

use crate::api::NodeReason;
use crate::planner::draft::hold::{Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::messages::groups::group;

/// Says why pending nodes are not started. Nodes that wait for their turn are left out while others are in progress.
pub fn summary(draft: &PlanDraft<'_>) -> String {
    let is_idle = draft.state.in_progress().next().is_none();
    let is_shown = |hold: &Hold| hold.scope != Scope::Turn || (is_idle && !draft.is_preflight());
    // Thousands of nodes may wait for their turn.
    let others = draft.waiting.others.iter().any(is_shown).then(|| draft.holds());
    let listed = others.is_none().then_some(&draft.waiting.holds);
    let holds = others.into_iter().flatten().chain(listed.into_iter().flatten());
    let reasons = holds.filter(|(_, why)| is_shown(why)).map(|(name, Hold { reason, message, .. })| {
        let pods = draft.pods.get(name).filter(|_| *reason == NodeReason::Blocked);
        let blocker = pods.and_then(|pods| {
            let by_operator = || pods.pods.iter().find(|judged| judged.is_moved_by_operator());
            pods.blocking(&draft.policy)
                .min_by_key(|judged| judged.rank())
                .or_else(by_operator)
                .or_else(|| pods.worst().filter(|judged| !judged.awaits_surge()))
        });
        let why = blocker.and_then(|blocker| {
            let wait = blocker.judgement.wait.as_ref()?;
            let budgets: Vec<&str> = wait.budgets.iter().map(AsRef::as_ref).collect();
            let cause = messages::cause(wait.reason.as_str(), &blocker.pod.namespace, &budgets);
            Some(format!("{reason} ({cause})"))
        });
        (&**name, why.map_or_else(|| Cow::Borrowed(message), |why| Cow::Owned(why.into())))
    });
    group(reasons, 0)
}
