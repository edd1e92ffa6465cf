//! Records why an eviction was refused, and when to try again.

use std::time::Duration;

use drainplan_explain::explain::reason_of_answer;
use drainplan_explain::memory::{Memory, Refusal, Repeat};
use drainplan_model::api::{Reason, after};
use drainplan_model::cluster::{BudgetKey, Cluster, Text, WireObject};
use jiff::{SignedDuration, Timestamp};
use kube::core::Status;

use super::outcome::{EvictionAnswer, Failure};
use super::random::Random;
use super::tasks::{doubled, jittered};
use crate::planner::Evict;

/// The first and the longest wait after a refusal.
const FIRST_WAIT: Duration = Duration::from_secs(1);
const LONGEST_WAIT: Duration = Duration::from_mins(1);
/// The longest wait after a refusal by a webhook with 429, or by a budget that is not known here. With its jitter it is below the
/// 5 s of `kubectl drain`.
const LONGEST_WAIT_UNKNOWN: Duration = Duration::from_secs(4);
/// The first and the longest wait for pods that their operators move. Each request may start work there.
const FIRST_WAIT_OPERATOR: Duration = Duration::from_secs(30);
const LONGEST_WAIT_OPERATOR: Duration = Duration::from_mins(5);

/// Records a refusal. The pod is tried again when one of its budgets changes, or after a while.
pub fn record(
    cluster: &Cluster,
    memory: &mut Memory,
    random: &mut Random,
    evict: &Evict,
    status: &Status,
    now: Timestamp,
) {
    // RBAC names no cause.
    if status.code == 403 && causes(status).all(str::is_empty) {
        memory.permissions.forget_granted(&evict.pod.namespace);
    }
    let earlier = memory.evictions.refusal(&evict.uid).filter(|earlier| earlier.code == status.code);
    let times = earlier.map_or(1, |refusal| refusal.times.saturating_add(1));
    let retry = Retry::of(cluster, evict, status);
    let refusal = Refusal {
        uid: evict.uid.clone(),
        at: now,
        code: status.code,
        reason: Text::from(status.reason.as_str()),
        message: message(status).into(),
        causes: causes(status).map(Text::from).collect(),
        times,
        retry_at: after(now, retry.wait(status, times, random)),
        repeat: retry.repeat,
        signals_operator: retry.signals_operator,
        budgets: retry.budgets,
    };
    if is_in_doubt(status) {
        memory.evictions.in_doubt(refusal);
    } else {
        memory.evictions.refused(refusal);
    }
}

/// How a refused eviction is repeated. That depends on who has refused it.
struct Retry {
    repeat: Repeat,
    /// The budgets whose change is worth another attempt.
    budgets: Vec<BudgetKey>,
    /// Whether a budget has refused a request that was meant for the operator of the pod.
    signals_operator: bool,
}

impl Retry {
    fn of(cluster: &Cluster, evict: &Evict, status: &Status) -> Self {
        let signals_operator = evict.signals_operator && is_of_budget(status);
        let is_denied = reason(status) == Reason::AdmissionDenied;
        let repeat = if signals_operator || (is_denied && evict.signals_operator) {
            Repeat::Seldom
        } else if is_denied && status.code == 429 {
            Repeat::WhenPodIsReady
        } else {
            Repeat::Later
        };
        // A changed budget does not change the answer of a webhook or an operator.
        let pod = if is_denied || signals_operator { None } else { cluster.pod(&evict.pod) };
        let budgets =
            pod.into_iter().flat_map(|pod| cluster.budgets_of(pod)).map(|budget| budget.key()).collect();
        Self { repeat, budgets, signals_operator }
    }

    /// Returns the wait after so many refusals in a row. The server may ask for a longer one.
    fn wait(&self, status: &Status, times: u32, random: &mut Random) -> SignedDuration {
        let is_of_unknown_budget = self.budgets.is_empty() && is_of_budget(status);
        let (first, longest) = match self.repeat {
            Repeat::Seldom => (FIRST_WAIT_OPERATOR, LONGEST_WAIT_OPERATOR),
            Repeat::Later if !is_of_unknown_budget => (FIRST_WAIT, LONGEST_WAIT),
            Repeat::Later | Repeat::WhenPodIsReady => (FIRST_WAIT, LONGEST_WAIT_UNKNOWN),
        };
        let retry_after = status.details.as_ref().map_or(0, |details| details.retry_after_seconds);
        let asked = Duration::from_secs(u64::from(retry_after)).min(longest.max(LONGEST_WAIT));
        let wait = jittered(doubled(first, times, longest), random).max(asked);
        SignedDuration::try_from(wait).unwrap_or(SignedDuration::ZERO)
    }
}

fn is_of_budget(status: &Status) -> bool {
    causes(status).any(|cause| cause == "DisruptionBudget")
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
    let failure = result.as_ref().err().filter(|failure| !failure.has_changed());
    match failure {
        Some(failure) => _ = memory.refused_cordons.insert(node.clone(), (now, failure.message.clone())),
        None => _ = memory.refused_cordons.remove(node),
    }
    if failure.is_some_and(Failure::is_denial) {
        memory.denied_cordons.entry(node.clone()).or_insert(now);
    } else {
        memory.denied_cordons.remove(node);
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
    use drainplan_model::cluster::PodKey;

    use super::*;

    fn eviction() -> Evict {
        Evict {
            pod: PodKey::default(),
            uid: "web-0".into(),
            node: "a".into(),
            spends: Vec::new(),
            signals_operator: false,
            owner: None,
            grace_period_seconds: None,
            check_first: false,
        }
    }

    #[test]
    fn an_eviction_with_an_unknown_outcome_counts_against_its_budget() {
        let budget = BudgetKey { namespace: "shop".into(), name: "web".into() };
        let evict = Evict { spends: vec![budget.clone()], ..eviction() };
        for (code, counted) in [(0, 1), (500, 1), (503, 1), (504, 1), (429, 0), (403, 0)] {
            let mut memory = Memory::default();
            let now = Timestamp::UNIX_EPOCH;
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

    #[test]
    fn asks_a_webhook_again_as_often_as_kubectl_and_when_a_pod_is_ready() {
        let pod = PodKey { namespace: "shop".into(), name: "web-0".into() };
        let message = "admission webhook \"zones\" denied the request: 1 pod is not ready".to_owned();
        let status = Status { code: 429, message, ..Status::default() };
        let now = Timestamp::UNIX_EPOCH;
        for (signals_operator, pauses) in
            [(false, [4..5, 4..5, 1..2]), (true, [300..360, 300..360, 300..360])]
        {
            let evict = Evict { pod: pod.clone(), signals_operator, ..eviction() };
            let mut memory = Memory::default();
            for _ in 0..10 {
                memory.evictions.sent(evict.in_flight());
                record(&Cluster::new(), &mut memory, &mut Random::new(1), &evict, &status, now);
            }
            for (namespace, pause) in ["", "other", "shop"].into_iter().zip(pauses) {
                memory.evictions.pod_ready(&namespace.into());
                let seconds = memory.evictions.refusal("web-0").unwrap().retry_at.as_second();
                assert!(pause.contains(&seconds), "{signals_operator} {namespace}: {seconds}");
            }
        }
    }

    /// A patch that no longer fits and a policy that denies it have the same code.
    #[test]
    fn remembers_why_a_node_is_not_cordoned() {
        let mut memory = Memory::default();
        let node = Text::from("a");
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
