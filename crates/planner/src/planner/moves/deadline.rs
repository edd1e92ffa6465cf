//! Deletes the pods that are left at the deadline of their node. `pods/deletions.rs` says which ones.

use drainplan_model::api::{EventReason, Reason};
use drainplan_model::cluster::{Pod, Text};

use crate::planner::context::Context;
use crate::planner::decision::event::{PlanEvent, Severity, Subject};
use crate::planner::decision::pod_deletion::PodDeletion;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::pods::deletions::{deadline, deletes, is_deleted};
use crate::planner::stored::plan_state::NodeState;

/// Whether a node that has reached its deadline gets the time to lose its pods by deletions. Otherwise it fails now.
pub fn goes_on(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    state: &mut NodeState,
    pods: &EvictablePods,
) -> bool {
    let is_leaving = |judged: &JudgedPod| judged.pod.terminating() || is_deleted(ctx, judged);
    // The API server has to confirm that the node is empty, and volumes may still be attached.
    let may_become_empty = pods.pods.is_empty() || pods.to_evict().any(|judged| !judged.never_clears());
    let has_work = pods.pods.iter().any(is_leaving) || (state.deleting_since.is_some() && may_become_empty);
    if !deletes(draft) || !draft.allows_evictions() || !has_work {
        return false;
    }
    state.deleting_since.get_or_insert(ctx.now);
    // Nobody waits for operators any more.
    state.awaited.clear();
    state.awaited_since = None;
    deadline(draft, state).is_some_and(|until| ctx.waits_until(until))
}

/// Returns the pods to delete from the nodes whose written status says so. A pod that can be evicted gets its eviction instead.
pub fn deletions(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<PodDeletion> {
    let is_deleting = |state: Option<&NodeState>| state.is_some_and(|state| state.deleting_since.is_some());
    let nodes = draft.actions.draining.iter().map(|draining| &draining.node);
    let nodes = nodes.filter(|name| {
        is_deleting(draft.written.nodes.get(*name)) && is_deleting(draft.state.nodes.get(*name))
    });
    let is_held = |judged: &&JudgedPod| {
        judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason != Reason::AwaitingOrder)
            && is_deleted(ctx, judged)
            && !ctx.memory.delete_permissions.denied(&judged.pod.namespace)
            && !ctx.memory.evictions.is_in_flight(&judged.pod.uid)
    };
    let of_node = |name| {
        let pods = draft.pods.get(name).into_iter().flat_map(EvictablePods::to_evict);
        pods.filter(is_held).map(move |judged| deletion(draft, ctx, name, judged))
    };
    nodes.flat_map(of_node).collect()
}

fn deletion(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text, judged: &JudgedPod) -> PodDeletion {
    let pod = &judged.pod;
    let mut events = overridden_budgets(draft, ctx, node, pod, judged.judgement.verdict.code);
    events.push(PlanEvent {
        subject: Subject::Pod { namespace: pod.namespace.to_string(), name: pod.name.to_string() },
        severity: Severity::Warning,
        reason: EventReason::PodDeleted.as_str(),
        action: "Delete",
        note: format!(
            "plan {} has deleted pod {}/{}, because it was still on node {node} at the deadline (onNodeTimeout: DeletePods)",
            draft.name(),
            pod.namespace,
            pod.name
        ),
    });
    PodDeletion {
        pod: pod.key(),
        uid: pod.uid.clone(),
        node: node.clone(),
        plan: Some(draft.uid().to_owned()),
        owner: None,
        quorums: ctx.explainer.quorums_at_deadline(pod, draft.state.started_at),
        is_restart: false,
        events,
    }
}

/// Returns an event for each budget that does not allow the eviction of a pod, and one for the plan.
fn overridden_budgets(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &str,
    pod: &Pod,
    code: u16,
) -> Vec<PlanEvent> {
    let budgets: Vec<_> = if code == 201 { Vec::new() } else { ctx.cluster.budgets_of(pod).collect() };
    let events = budgets.into_iter().flat_map(|budget| {
        let numbers = ctx.explainer.budget_state(budget).computed.numbers;
        let note = format!(
            "plan {} has deleted pod {}/{} at the deadline of node {node}, although PDB {} allowed no eviction: expected {}, healthy \
             {}, desired {}",
            draft.name(),
            pod.namespace,
            pod.name,
            budget.name,
            numbers.expected_pods,
            numbers.current_healthy,
            numbers.desired_healthy
        );
        let of_budget =
            Subject::Budget { namespace: budget.namespace.to_string(), name: budget.name.to_string() };
        let severity = Severity::Warning;
        let reason = EventReason::BudgetOverridden.as_str();
        let action = "Delete";
        [Subject::Plan, of_budget].map(|subject| PlanEvent {
            subject,
            severity,
            reason,
            action,
            note: note.clone(),
        })
    });
    events.collect()
}
