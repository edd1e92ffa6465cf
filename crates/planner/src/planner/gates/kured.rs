//! kured on the nodes of a plan for reboots. Neither knows when the other takes a node down, so a repeating plan waits until kured is gone.

use drainplan_model::api::{Message, NodeReason, Problem, ProblemReason, WaitFor, WarningReason};
use drainplan_model::cluster::{DaemonSet, Node, Text};

use crate::planner::agent::has_component;
use crate::planner::context::Context;
use crate::planner::draft::findings::Kured;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection::selects;

/// Looks for kured on the nodes of a plan. Without the reboot component, kured may be the tool that reboots the drained nodes.
pub fn find(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Kured> {
    let spec = &draft.plan.spec;
    if spec.wait_for() != WaitFor::Reboot || !draft.continues() {
        return None;
    }
    let mut found = None;
    for kured in daemon_sets(ctx) {
        let shared =
            || ctx.cluster.nodes().filter(|node| selects(&spec.nodes, node) && runs_on(ctx, kured, node));
        if draft.repeats() && shared().any(|node| has_component(ctx.cluster, node)) {
            return Some(Kured::Holds(messages::kured_holds(&kured.namespace, &kured.name)));
        }
        if found.is_none() && shared().next().is_some() {
            found = Some(Kured::Runs(messages::kured_runs(&kured.namespace, &kured.name)));
        }
    }
    found
}

/// Returns the DaemonSets of kured that have nodes, by name.
fn daemon_sets<'c>(ctx: &Context<'c>) -> Vec<&'c DaemonSet> {
    let mut all: Vec<_> = ctx.cluster.daemon_sets().filter(|it| it.runs_kured && it.desired > 0).collect();
    all.sort_by_key(|it| (&it.namespace, &it.name));
    all
}

/// A node has no pod for a moment while the DaemonSet is rolled out.
fn runs_on(ctx: &Context<'_>, kured: &DaemonSet, node: &Node) -> bool {
    let has_pod = || {
        ctx.cluster
            .pods_on(&node.name)
            .any(|pod| pod.daemon_set().is_some_and(|owner| owner.uid == kured.uid))
    };
    kured.wants(node, false) || (kured.wants(node, true) && has_pod())
}

/// Returns why the plan starts no node.
pub fn why_held<'d>(draft: &'d PlanDraft<'_>) -> Option<&'d Message> {
    if let Some(Kured::Holds(why)) = &draft.findings.kured { Some(why) } else { None }
}

/// Holds all nodes. The plan does not idle, because no node should fail for a move that takes days. [`problem`] tells of the wait.
pub fn hold(draft: &PlanDraft<'_>) -> Option<Hold> {
    let hold = Hold::new(NodeReason::ClaimedByOther, Scope::Plan, Ends::ByItself, why_held(draft)?.clone());
    Some(Hold { is_upcoming: false, ..hold })
}

pub fn problem(draft: &PlanDraft<'_>) -> Option<Problem> {
    let reason = WarningReason::KuredRuns.as_str();
    Some(match draft.findings.kured.clone()? {
        Kured::Holds(why) if !draft.plan.spec.suspend => Problem::error(reason, why),
        Kured::Holds(why) | Kured::Runs(why) => Problem::warning(reason, why),
    })
}

/// Names the nodes that kured has cordoned before it was removed. Only kured would have uncordoned them.
pub fn left_cordons(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    let spec = &draft.plan.spec;
    if spec.wait_for() != WaitFor::Reboot || !draft.repeats() {
        return None;
    }
    let all = daemon_sets(ctx);
    let left = ctx.cluster.nodes_with_drain_sign().filter(|node| {
        node.cordon.kured
            && selects(&spec.nodes, node)
            && !ctx.taken.holders.contains_key(&node.name)
            && !all.iter().any(|kured| runs_on(ctx, kured, node))
    });
    let names: Vec<&Text> = left.map(|node| &node.name).collect();
    let problem = Problem::error(ProblemReason::CordonedByKured, messages::cordoned_by_kured(&names)?);
    Some(problem.on(names.iter().take(Problem::MAX_NODES)))
}
