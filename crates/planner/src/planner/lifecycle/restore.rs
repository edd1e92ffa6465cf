//! A plan that has ended stays ended, also if a backup brings it back without its status. An annotation outlasts the backup.

use drainplan_model::api::names;
use kube::ResourceExt as _;

use crate::planner::context::Context;
use crate::planner::decision::request::Request;
use crate::planner::stored::plan_state::KnownPlan;

/// Returns the request that annotates a plan which has ended. The removal of its finalizer comes first, because each patch tests
/// the resourceVersion.
pub fn mark_end(known: &KnownPlan, ctx: &Context<'_>) -> Option<Request> {
    let is_due = known.plan.has_ended() && !known.has_finalizer() && !known.is_being_deleted();
    if !is_due || !ctx.mode.knows_all_plans {
        return None;
    }
    let value = format!("{}/{}", known.name(), known.uid());
    let is_marked = known.plan.annotations().get(names::ENDED) == Some(&value);
    (!is_marked).then(|| Request::MarkEnded { plan: Box::new(known.plan.metadata.clone()), value })
}
