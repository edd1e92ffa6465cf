//! The numbers in a status.

use std::collections::BTreeMap;

use drainplan_explain::budget::Numbers;
pub use drainplan_model::api::words::number;
use drainplan_model::api::{
    BudgetNumbers, BudgetStatus, NodeCounts, NodePhase, NodeReason, NodeStatus, Outlook, PodCounts, Reason,
};
use drainplan_model::cluster::{BudgetKey, Text};

use crate::planner::context::Context;
use crate::planner::decision::output::Waits;
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::stored::plan_state::NodeState;

/// Counts the nodes by phase.
pub fn nodes(draft: &PlanDraft<'_>) -> NodeCounts {
    let of = |phase| number(draft.state.count(phase));
    let pending = draft.pending_count();
    let blocked = draft.waiting.holds.values().filter(|hold| hold.reason == NodeReason::Blocked).count();
    NodeCounts {
        total: number(pending + draft.state.node_count()),
        pending: number(pending),
        draining: of(NodePhase::Draining),
        maintenance: of(NodePhase::Maintenance),
        done: of(NodePhase::Done),
        failed: of(NodePhase::Failed),
        skipped: of(NodePhase::Skipped),
        blocked: number(blocked),
    }
}

/// Returns the waiting pods of nodes that are in progress or blocked. A preflight counts all nodes.
fn waiting<'r>(draft: &'r PlanDraft<'_>) -> impl Iterator<Item = &'r JudgedPod> {
    let is_blocked = |name: &Text| {
        draft.is_preflight()
            || draft.waiting.holds.get(name).is_some_and(|hold| hold.reason == NodeReason::Blocked)
    };
    let counts = move |name: &Text| {
        draft.state.nodes.get(name).map_or_else(|| is_blocked(name), NodeState::is_in_progress)
    };
    draft.pods.iter().filter(move |(name, _)| counts(name)).flat_map(|(_, pods)| pods.waiting())
}

/// Counts the waiting pods by reason and outlook.
pub fn waits(draft: &PlanDraft<'_>) -> Waits {
    let mut waits = Waits::new();
    if draft.state.finished.is_none() {
        for wait in waiting(draft).filter_map(|judged| judged.judgement.wait.as_ref()) {
            *waits.entry((wait.reason, wait.outlook)).or_default() += 1;
        }
    }
    waits
}

/// Returns the nodes that have ended. Their pods are no longer checked, so the listed ones count.
fn ended(nodes: &[NodeStatus]) -> impl Iterator<Item = &NodeStatus> {
    nodes.iter().filter(|node| node.phase.has_ended())
}

/// Counts the pods of a plan.
pub fn pods(draft: &PlanDraft<'_>, nodes: &[NodeStatus]) -> PodCounts {
    let evicted = draft.state.nodes.values().map(|state| state.evicted);
    let evicted = evicted.chain(draft.state.yielded.iter().map(|node| node.pods_evicted));
    let evicted = evicted.chain(draft.state.unanswered.iter().map(|node| node.pods_evicted));
    let evicted = evicted.fold(draft.state.unlisted.evicted, i32::saturating_add);
    let mut counts = PodCounts { evicted, waiting: 0, terminating: 0 };
    let mut count = |is_terminating: bool| {
        let counted = if is_terminating { &mut counts.terminating } else { &mut counts.waiting };
        *counted = counted.saturating_add(1);
    };
    for judged in waiting(draft) {
        count(judged.pod.terminating());
    }
    for pod in ended(nodes).flat_map(|node| &node.waiting) {
        count(pod.known_reason().is_some_and(Reason::is_terminating));
    }
    let not_listed: i32 = ended(nodes).fold(0, |sum, node| sum.saturating_add(node.more_waiting));
    PodCounts { waiting: counts.waiting.saturating_add(not_listed), ..counts }
}

/// Returns the budgets that waiting pods are blocked by.
pub fn budgets(draft: &PlanDraft<'_>, ctx: &Context<'_>, nodes: &[NodeStatus]) -> Vec<BudgetStatus> {
    let mut waits: Vec<BudgetKey> = Vec::new();
    for judged in waiting(draft) {
        let Some(wait) = &judged.judgement.wait else { continue };
        if wait.reason.is_about_budgets() {
            let namespace = &judged.pod.namespace;
            let key = |name: &Text| BudgetKey { namespace: namespace.clone(), name: name.clone() };
            waits.extend(wait.budgets.iter().map(key));
        }
    }
    for pod in ended(nodes).flat_map(NodeStatus::waiting) {
        if pod.known_reason().is_some_and(Reason::is_about_budgets) {
            let namespace = Text::from(pod.namespace.as_str());
            let key = |name: &String| BudgetKey { namespace: namespace.clone(), name: name.as_str().into() };
            waits.extend(pod.budgets.iter().map(key));
        }
    }
    waits.sort_unstable();
    let by_budget = waits.chunk_by(|a, b| a == b);
    by_budget.filter_map(|waits| budget(ctx, waits.first()?, number(waits.len()))).collect()
}

fn budget(ctx: &Context<'_>, key: &BudgetKey, waiting_pods: i32) -> Option<BudgetStatus> {
    let budget = ctx.cluster.budget(key)?;
    let numbers = convert(&ctx.explainer.budget_state(budget).computed.numbers);
    let reported = convert(&Numbers::reported(budget));
    Some(BudgetStatus {
        namespace: key.namespace.to_string(),
        name: key.name.to_string(),
        numbers,
        reported: (reported != numbers).then_some(reported),
        waiting_pods,
    })
}

fn convert(numbers: &Numbers) -> BudgetNumbers {
    BudgetNumbers {
        expected_pods: numbers.expected_pods,
        current_healthy: numbers.current_healthy,
        desired_healthy: numbers.desired_healthy,
        disruptions_allowed: numbers.disruptions_allowed,
    }
}

/// Names the worst budget, of equal ones that with the most waiting pods, and how many other causes there are: `shop/web +2`. Another reason that needs more
/// than time stands first if no budget is as bad: `LocalData +1`.
pub fn blocked_on(budgets: &[BudgetStatus], nodes: &[NodeStatus]) -> Option<String> {
    let mut reasons: BTreeMap<Reason, Outlook> = BTreeMap::new();
    let mut outlooks: BTreeMap<(&String, &String), Outlook> = BTreeMap::new();
    for pod in nodes.iter().flat_map(NodeStatus::waiting).filter(|pod| pod.outlook != Outlook::WillClear) {
        match pod.known_reason() {
            Some(reason) if reason.is_about_budgets() && !pod.budgets.is_empty() => {
                for budget in &pod.budgets {
                    let worst = outlooks.entry((&pod.namespace, budget)).or_insert(pod.outlook);
                    *worst = pod.outlook.max(*worst);
                }
            }
            Some(Reason::AwaitingOrder) | None => {}
            Some(reason) => {
                let worst = reasons.entry(reason).or_insert(pod.outlook);
                *worst = pod.outlook.max(*worst);
            }
        }
    }
    let of_budgets = outlooks.values().max().copied();
    let worst = reasons.iter().rev().max_by_key(|(_, outlook)| **outlook);
    let outlook = |budget: &BudgetStatus| outlooks.get(&(&budget.namespace, &budget.name)).copied();
    let most = budgets.iter().rev().max_by_key(|budget| (outlook(budget), budget.waiting_pods));
    let name = match worst.filter(|(_, outlook)| most.is_none() || Some(**outlook) > of_budgets) {
        Some((reason, _)) => reason.to_string(),
        None => most.map(|most| format!("{}/{}", most.namespace, most.name))?,
    };
    // Beside a lasting cause, a PDB that will allow its evictions blocks nothing.
    let lasting = outlooks.len() + reasons.len();
    Some(match if lasting > 0 { lasting } else { budgets.len() } - 1 {
        0 => name,
        more => format!("{name} +{more}"),
    })
}
