//! What the other plans of the cluster take from this one: the pods of its workloads, and its slots.
//!
//! Plans are advanced in the order of [`crate::planner::order::turns`]. A node that only this gate holds keeps its turn: later plans
//! start nothing that would prolong its wait.

use drainplan_explain::budget::scaled_owner;
use drainplan_model::api::{Message, MovedOwner, NodeReason};
use drainplan_model::cluster::{Node, OwnerRef, Text};
use foldhash::HashMap;
use kube::ResourceExt as _;

use super::{replacements, slots};
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection::selects;
use crate::planner::pods::moved_owners;
use crate::planner::stored::plan_state::KnownPlan;

/// The work of the other plans, as far as it concerns one plan.
#[derive(Default)]
pub struct OtherPlans {
    /// The holds of nodes that run a pod of an owner, by the uid of the owner.
    workloads: HashMap<Text, Hold>,
    /// The nodes of this plan that other repeating plans have in progress, each with the name of its plan.
    in_progress: Vec<(Text, String)>,
}

impl OtherPlans {
    /// Looks at the nodes and the evictions of all other plans.
    pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Self {
        let mut others = Self::default();
        for other in ctx.others(draft.uid()) {
            let uid = other.plan.uid().unwrap_or_default();
            let name = other.plan.name_any();
            for (node, holder) in &ctx.taken.holders {
                // A command can claim a Node that has registered again during its maintenance.
                if holder.uid != uid && !other.state.is_in_maintenance(node) {
                    continue;
                }
                if draft.repeats() && other.plan.spec.repeats() && is_ours(draft, ctx, node) {
                    others.in_progress.push((node.clone(), name.clone()));
                }
                let is_draining =
                    !ctx.taken.in_maintenance.contains(node) && !ctx.found.overdue_releases.contains(node);
                if draft.plan.spec.awaits_replacements() && is_draining {
                    others.add_pods(ctx, &name, node);
                }
            }
            if draft.plan.spec.awaits_replacements() {
                others.add_replacements(draft, ctx, other);
                if let Some(next) = ctx.taken.next_in_turn.get(&uid) {
                    others.add_pods(ctx, &name, next);
                }
            }
        }
        others
    }

    /// Adds the workloads whose pods another plan is about to evict.
    fn add_pods(&mut self, ctx: &Context<'_>, plan: &str, node: &Text) {
        for (namespace, owner) in owners_on(ctx, node) {
            self.workloads
                .entry(owner.uid.clone())
                .or_insert_with(|| waiting(true, messages::other_plan_evicts(plan, node, namespace, &owner)));
        }
    }

    /// Adds the workloads that have not recovered from the evictions of another plan.
    fn add_replacements(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'_>, other: &KnownPlan) {
        if other.state.moved.is_empty() {
            return;
        }
        let overdue_at = replacements::overdue_at(&other.state, ctx);
        let is_in_time = other.state.in_progress().next().is_some() || ctx.waits_until(overdue_at);
        for (owner, awaited) in replacements::short_owners(draft, ctx, &other.state) {
            // A status lists its owners for ever after its run, also if they lose pods for other reasons.
            let is_broken =
                other.plan.spec.repeats() && has_unready_replacement(ctx, other, owner, overdue_at);
            if is_in_time || other.is_active() || is_broken {
                moved_owners::becoming_available(ctx, &owner.uid).for_each(|at| ctx.wake(at));
                let plan = format!("plan {}", other.plan.name_any());
                let hold = waiting(is_in_time, replacements::describe(ctx, &plan, owner, awaited));
                self.workloads.entry(owner.uid.as_str().into()).or_insert(hold);
            }
        }
    }

    /// Holds a node of a plan that has `own` nodes in progress.
    pub fn hold(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, own: usize) -> Option<Hold> {
        if !self.workloads.is_empty() {
            let holds = owners_on(ctx, &node.name).filter_map(|(_, owner)| self.workloads.get(&owner.uid));
            if let Some(worst) = holds.max_by_key(|hold| hold.ends) {
                return Some(worst.clone());
            }
        }
        if let Some((first, plan)) = self.in_progress.first()
            && own + self.in_progress.len() >= draft.slots()
        {
            let will_end = self.in_progress.iter().any(|(node, _)| ctx.will_be_released(node));
            let message = messages::slot_of_other_plan(plan, first, draft.slots());
            let nodes = self.in_progress.iter().map(|(node, _)| node);
            return Some(waiting(will_end, slots::with_release(ctx, message, nodes)));
        }
        for other in ctx.others(draft.uid()) {
            if let Some(next) =
                other.plan.metadata.uid.as_ref().and_then(|uid| ctx.taken.next_in_turn.get(uid))
                && draft.repeats()
                && other.plan.spec.repeats()
                && selects(&other.plan.spec.nodes, node)
            {
                return Some(waiting(true, messages::turn_of_other_plan(&other.plan.name_any(), next)));
            }
        }
        None
    }
}

fn waiting(has_deadline: bool, message: impl Into<Message>) -> Hold {
    let hold =
        Hold::new(NodeReason::AwaitingOtherPlan, Scope::Node, Ends::by_itself_if(has_deadline), message);
    Hold { keeps_turn: has_deadline, ..hold }
}

/// Whether a plan selects a node, or has just maintained it. A Node that has vanished during its maintenance has no labels, and may be
/// any plan's.
fn is_ours(draft: &PlanDraft<'_>, ctx: &Context<'_>, name: &Text) -> bool {
    let record = ctx.cache.records.all.get(name);
    // The work of the other plan may hide that ours has broken the machine.
    let is_in_doubt = record.is_some_and(|record| record.is_in_work() && record.has_work_of(draft.name()));
    is_in_doubt || ctx.cluster.node(name).is_none_or(|node| selects(&draft.plan.spec.nodes, node))
}

/// Returns the owners of the pods that a drain would move, each with its namespace.
fn owners_on<'c>(ctx: &'c Context<'_>, node: &'c Text) -> impl Iterator<Item = (&'c str, OwnerRef)> {
    let pods = ctx.cluster.pods_on(node).filter(|pod| !pod.stays() && !pod.finished() && !pod.terminating());
    pods.filter_map(|pod| Some((&*pod.namespace, scaled_owner(ctx.cluster, pod)?)))
}

/// Whether a pod that was created during a run is not Ready.
fn has_unready_replacement(
    ctx: &Context<'_>,
    plan: &KnownPlan,
    owner: &MovedOwner,
    until: jiff::Timestamp,
) -> bool {
    let run = plan.state.started_at..=Some(until);
    ctx.cluster.pods_of(&owner.uid).any(|pod| !pod.ready && !pod.finished() && run.contains(&pod.created))
}
