//! The budget of an operator waits for replacements that can run only on the drained node. Rook then replaces its budget.

use drainplan_model::api::words::capitalized;
use drainplan_model::api::{Outlook, compose};

use super::remedies::{operator_name, wait_for};
use crate::explain::judgement::Explanation;
use crate::explain::messages;
use crate::explain::rules::budget_numbers::name;
use crate::explain::rules::case::Case;
use crate::explain::rules::plan::expects_operator;
use crate::scheduler::is_tied_to;

/// Explains the wait of a pod under such a budget.
pub fn explain(case: &Case<'_, '_>) -> Option<Explanation> {
    let cluster = case.snapshot.cluster;
    let details = case.budget_by_numbers()?;
    let owner =
        details.budget.operator.as_deref().filter(|_| expects_operator(cluster, case.pod, case.policy))?;
    let node = cluster.node(case.pod.node.as_ref()?)?;
    let pending = &details.unhealthy.unschedulable;
    if pending.is_empty() || details.recovers() {
        return None;
    }
    if !pending.iter().all(|pod| is_tied_to(cluster, pod, node)) {
        return None;
    }
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "{} allows no eviction without {}, which can run only on this node. {} probably changes the PDB when it sees the drain.",
            name(details),
            messages::list(pending, |pod| pod.name.to_string()),
            capitalized(&operator_name(Some(owner))),
        ),
        remedy: wait_for(Some(owner), case.pod),
    })
}
