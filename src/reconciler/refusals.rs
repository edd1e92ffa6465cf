//! Records why an eviction was refused, and when to try again.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use kube::core::Status;

use super::outcome::{EvictionAnswer, Failure};
use super::random::Random;
use super::tasks::{doubled, jittered};
use crate::api::Reason;
use crate::cluster::{Cluster, Text, WireObject};
use crate::explain::reason_of_answer;
use crate::memory::{Memory, Refusal};
use crate::planner::Evict;

/// The first and the longest wait after a refusal.
const FIRST_WAIT: Duration = Duration::from_secs(1);
const LONGEST_WAIT: Duration = Duration::from_mins(1);
/// The longest wait after a refusal by a budget that is not known here, so that no event tells when it has room again.
const LONGEST_WAIT_UNKNOWN: Duration = Duration::from_secs(5);
/// The same after a refusal by a webhook, and for pods that their operators move. Each request is work for a webhook and may have effects there.
const FIRST_WAIT_DENIED: Duration = Duration::from_secs(30);
const LONGEST_WAIT_DENIED: Duration = Duration::from_mins(5);

/// Records a refusal. The pod is tried again when one of its budgets changes, or after a while.
pub fn record(
    cluster: &Cluster,
    memory: &mut Memory,
    random: &mut Random,
    evict: &Evict,
    status: &Status,
    now: Timestamp,
) {
    let times = memory.evictions.refusal(&evict.uid).map_or(1, |refusal| refusal.times.saturating_add(1));
    if status.code == 403 && !causes(status).any(|cause| !cause.is_empty()) {
        memory.permissions.forget_granted(&evict.pod.namespace);
    }
    // The budget has refused a request that was meant for the operator of the pod.
    let signals_operator = evict.signals_operator && causes(status).any(|cause| cause == "DisruptionBudget");
    let is_denied = signals_operator || reason(status) == Reason::AdmissionDenied;
    // A changed budget does not change the answer of a webhook or an operator.
    let pod = cluster.pod(&evict.pod).filter(|_| !is_denied);
    let budgets: Vec<_> =
        pod.into_iter().flat_map(|pod| cluster.budgets_of(pod)).map(|budget| budget.key()).collect();
    let is_unknown = budgets.is_empty() && causes(status).any(|cause| cause == "DisruptionBudget");
    let (first, longest) = match (is_denied, is_unknown) {
        (true, _) => (FIRST_WAIT_DENIED, LONGEST_WAIT_DENIED),
        (false, true) => (FIRST_WAIT, LONGEST_WAIT_UNKNOWN),
        (false, false) => (FIRST_WAIT, LONGEST_WAIT),
    };
    let retry_after = status.details.as_ref().map_or(0, |details| details.retry_after_seconds);
    let backoff = jittered(doubled(first, times, longest), random);
    let wait = backoff.max(Duration::from_secs(u64::from(retry_after)).min(longest.max(LONGEST_WAIT)));
    let wait = SignedDuration::try_from(wait).unwrap_or(SignedDuration::ZERO);
    let refusal = Refusal {
        uid: evict.uid.clone(),
        at: now,
        code: status.code,
        reason: Text::from(status.reason.as_str()),
        message: message(status).into(),
        causes: causes(status).map(Text::from).collect(),
        budgets,
        signals_operator,
        times,
        retry_at: now.saturating_add(wait).unwrap_or(Timestamp::MAX),
    };
    if is_in_doubt(status) {
        memory.evictions.in_doubt(refusal);
    } else {
        memory.evictions.refused(refusal);
    }
}

/// Whether the pod may be evicted all the same: there was no answer, or an error without a known cause.
fn is_in_doubt(status: &Status) -> bool {
    (status.code == 0 || status.code >= 500) && reason(status) == Reason::ServerError
}

/// Records whether a node could be cordoned. The status says why not.
pub fn record_cordon(
    memory: &mut Memory,
    node: &Text,
    result: &Result<Box<WireObject>, Failure>,
    now: Timestamp,
) {
    match result {
        Err(failure) if !failure.has_changed() => {
            memory.refused_cordons.insert(node.clone(), (now, failure.message.clone()));
        }
        _ => drop(memory.refused_cordons.remove(node)),
    }
}

/// Returns what the server says. About a budget, its name and numbers are in the cause.
#[must_use]
pub fn message(status: &Status) -> &str {
    let causes = status.details.iter().flat_map(|details| &details.causes);
    let mut of_budget =
        causes.filter(|cause| cause.reason == "DisruptionBudget" && !cause.message.is_empty());
    of_budget.next().map_or(&status.message, |cause| &cause.message)
}

/// Returns the causes of a refusal, such as `DisruptionBudget`.
pub fn causes(status: &Status) -> impl Iterator<Item = &str> {
    status.details.iter().flat_map(|details| &details.causes).map(|cause| cause.reason.as_str())
}

/// Whether the API server has too much to do, or does not answer.
pub fn is_overloaded(answer: &EvictionAnswer) -> bool {
    match answer {
        EvictionAnswer::Unanswered(_) => true,
        EvictionAnswer::Refused(status) => status.code == 504 || reason(status) == Reason::ApiThrottled,
        _ => false,
    }
}

/// Returns the reason that the refusal shows by itself. A webhook or an admission policy may use any code.
pub fn reason(status: &Status) -> Reason {
    let causes = status.details.iter().flat_map(|details| &details.causes);
    let causes: Vec<_> = causes.map(|cause| (cause.reason.as_str(), cause.message.as_str())).collect();
    reason_of_answer(status.code, &status.message, &causes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::{BudgetKey, PodKey};

    #[test]
    fn an_eviction_with_an_unknown_outcome_counts_against_its_budget() {
        let budget = BudgetKey { namespace: "shop".into(), name: "web".into() };
        let evict = Evict {
            pod: PodKey::default(),
            uid: "web-0".into(),
            node: "a".into(),
            spends: vec![budget.clone()],
            signals_operator: false,
            owner: None,
            grace_period_seconds: None,
            check_first: false,
        };
        for (code, counted) in [(0, 1), (500, 1), (503, 1), (504, 1), (429, 0), (403, 0)] {
            let (mut memory, now) = (Memory::default(), Timestamp::UNIX_EPOCH);
            memory.evictions.sent(evict.in_flight());
            record(
                &Cluster::new(),
                &mut memory,
                &mut Random::new(1),
                &evict,
                &Status { code, ..Status::default() },
                now,
            );
            assert_eq!(memory.evictions.of_budget(&budget), counted, "{code}");
            memory.expire(now + SignedDuration::from_secs(2));
            assert_eq!(memory.evictions.of_budget(&budget), 0, "{code}");
        }
    }

    /// A patch that no longer fits and a policy that denies it have the same code.
    #[test]
    fn remembers_why_a_node_is_not_cordoned() {
        let (mut memory, node) = (Memory::default(), Text::from("a"));
        for (code, message, is_refused) in [
            (422, "ValidatingAdmissionPolicy 'x' with binding 'x' denied request: not now (422)", true),
            (422, "the server rejected our request due to an error in our request (422)", false),
            (409, "the object has been modified (409)", false),
            (403, "nodes \"a\" is forbidden (403)", true),
        ] {
            let failure = Failure { code: Some(code), message: message.to_owned() };
            record_cordon(&mut memory, &node, &Err(failure), Timestamp::UNIX_EPOCH);
            assert_eq!(memory.refused_cordons.contains_key("a"), is_refused, "{message}");
        }
        memory.expire(Timestamp::UNIX_EPOCH + SignedDuration::from_mins(2));
        assert!(memory.refused_cordons.is_empty());
    }
}
