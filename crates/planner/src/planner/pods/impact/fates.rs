//! What a run does to each pod of a node.

use super::drain::Drain;
use super::outage;
use crate::api::{OnNodeTimeout, Outlook, Reason};
use crate::budget;
use crate::cluster::{Pod, RestartPolicy};
use crate::explain::{Treatment, Wait, allows_deletions, restart_cost};
use crate::planner::messages::fates::Fate;
use crate::planner::messages::pod_message;

/// Returns the fate of a pod; `None` if the run leaves the pod alone.
pub fn of(drain: &Drain<'_, '_>, pod: &Pod) -> Option<Fate> {
    let Drain { cluster, explainer, policy, .. } = drain;
    let judgement = explainer.judge_with_node(pod, policy);
    if judgement.treatment == Treatment::Ignore {
        return None;
    }
    if judgement.is_restarted {
        return Some(Fate::Restarted(restart_cost(cluster, pod)));
    }
    if judgement.moved_by_surge {
        return Some(Fate::Moved);
    }
    let awaits_operator = judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::AwaitingOperator);
    let is_lasting = |wait: &Wait| {
        wait.outlook == Outlook::NeverClears
            || wait.reason == Reason::BudgetNeverAllows
            || (awaits_operator && budget::blocks_as_single_instance(cluster, pod))
    };
    if let Some(wait) = judgement.wait.filter(is_lasting).or_else(|| explainer.wait_at_minimum(pod, policy)) {
        let is_deleted = deletes_at_deadline(drain, pod)
            && judgement.treatment == Treatment::Evict
            && wait.reason != Reason::ReturnsToNode;
        return Some(if is_deleted { Fate::Deleted } else { Fate::Blocks(pod_message(&wait, false)) });
    }
    Some(if awaits_operator {
        Fate::LeftToOperator
    } else if pod.restart_policy == RestartPolicy::Always {
        outage::of(drain, pod).map_or(Fate::Evicted, Fate::Down)
    } else if drain.loses_work(pod) {
        Fate::CutOff
    } else {
        return None;
    })
}

/// Whether the plan deletes a pod that is still there at the deadline of its node.
pub fn deletes_at_deadline(drain: &Drain<'_, '_>, pod: &Pod) -> bool {
    drain.spec.on_node_timeout() == OnNodeTimeout::DeletePods
        && allows_deletions(drain.cluster, &pod.namespace)
}
