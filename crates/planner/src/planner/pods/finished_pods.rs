//! Finished pods stay on their node, so that their logs stay too. This file has the exception: finished pods because of which the
//! disruption controller cannot compute a budget. `kubectl drain` evicts them, and so frees the other pods of that budget.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_explain::explain::{Judgement, Treatment, Wait};
use drainplan_model::api::{Outlook, PodPolicy, Reason};
use drainplan_model::cluster::{BudgetKey, Pdb, Text};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::messages;

/// Lets the finished pods leave that alone keep others on the node. `pods` has all pods of the node.
pub fn evict_obstacles(ctx: &Context<'_>, policy: &PodPolicy, pods: &mut [JudgedPod]) {
    let failing: BTreeSet<BudgetKey> = pods.iter().filter_map(failing_budget).cloned().collect();
    for key in failing {
        let Some(budget) = ctx.cluster.budget(&key) else { continue };
        let Some(mut obstacles) = removable_obstacles(ctx, policy, budget, pods) else { continue };
        let mut first_order = i32::MAX;
        for judged in pods.iter_mut().filter(|judged| failing_budget(judged) == Some(&key)) {
            first_order = first_order.min(judged.judgement.order);
            await_obstacles(judged);
        }
        for judged in pods.iter_mut() {
            let Some(mut judgement) = obstacles.remove(&judged.pod.uid) else { continue };
            // It must not wait for a pod that waits for it.
            Arc::make_mut(&mut judgement).order = first_order;
            judged.judgement = judgement;
        }
    }
}

/// Returns the budget that a pod waits for, if it cannot be computed.
fn failing_budget(judged: &JudgedPod) -> Option<&BudgetKey> {
    let wait = judged.judgement.wait.as_ref()?;
    if wait.reason == Reason::BudgetSyncFailed { judged.judgement.spends.first() } else { None }
}

/// Judges the pods because of which a budget cannot be computed, if all are on this node, have finished, and may be evicted.
/// The keys are their UIDs.
fn removable_obstacles(
    ctx: &Context<'_>,
    policy: &PodPolicy,
    budget: &Pdb,
    pods: &[JudgedPod],
) -> Option<BTreeMap<Text, Arc<Judgement>>> {
    let mut finished = BTreeMap::new();
    for JudgedPod { pod, .. } in pods {
        if pod.namespace == budget.namespace && pod.finished_by_itself() {
            finished.insert(&pod.name, pod);
        }
    }
    if finished.is_empty() || budget::requires_all(budget) {
        return None;
    }
    let like_kubectl = PodPolicy { is_command: true, ..policy.clone() };
    let mut obstacles = BTreeMap::new();
    for (name, _) in budget::unscaled_pods(ctx.cluster, budget) {
        let pod = *finished.get(&name)?;
        let judgement = ctx.explainer.judgement(pod, &like_kubectl);
        if judgement.treatment != Treatment::Evict {
            return None;
        }
        obstacles.insert(pod.uid.clone(), judgement);
    }
    (!obstacles.is_empty()).then_some(obstacles)
}

fn await_obstacles(judged: &mut JudgedPod) {
    let Some(wait) = judged.judgement.wait.clone() else { return };
    judged.set_wait(Wait {
        outlook: Outlook::MayClear,
        remedy: messages::finished_pods_first(&wait.remedy),
        ..wait
    });
}
