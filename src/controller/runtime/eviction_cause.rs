//! Why evictions were refused, as `drainplan_eviction_requests_total` counts it.

use std::borrow::Cow;

use drainplan_explain::explain::reason_of_answer;
use drainplan_model::api::Reason;
use drainplan_planner::reconciler::EvictionAnswer;
use kube::core::Status;

use crate::controller::process::metrics::EvictionCause;
use crate::controller::transport::call::CallError;

/// Returns the labels `code` and `cause` of an eviction request. `signals_operator`: the budget allows no eviction, and the
/// request was sent for the pod's operator to see.
pub fn labels(
    answer: &Result<EvictionAnswer, CallError>,
    signals_operator: bool,
) -> (Cow<'static, str>, EvictionCause) {
    match code_and_cause(answer) {
        (code, EvictionCause::BudgetExhausted) if signals_operator => (code, EvictionCause::AwaitingOperator),
        labels => labels,
    }
}

fn code_and_cause(answer: &Result<EvictionAnswer, CallError>) -> (Cow<'static, str>, EvictionCause) {
    match answer {
        Ok(EvictionAnswer::Accepted) => (Cow::Borrowed("201"), EvictionCause::None),
        // The read before the eviction found no such pod: counted as the 404 that the eviction would have got.
        Ok(EvictionAnswer::PodNotFound | EvictionAnswer::AlreadyTerminating) => {
            (Cow::Borrowed("404"), EvictionCause::PodGone)
        }
        Ok(EvictionAnswer::Refused(status)) => (code_label(status.code), cause(status)),
        Err(CallError::NotSent) | Ok(EvictionAnswer::NotSent) => {
            (Cow::Borrowed("error"), EvictionCause::NotSent)
        }
        Err(CallError::Timeout(_) | CallError::LeaseLost) => {
            (Cow::Borrowed("timeout"), EvictionCause::NoAnswer)
        }
        Err(CallError::Kube(_)) | Ok(EvictionAnswer::Unanswered(_)) => {
            (Cow::Borrowed("error"), EvictionCause::NoAnswer)
        }
    }
}

/// Whether the server has no such pod, or no such namespace. A 404 also comes from an admission webhook, for a PDB that was just
/// deleted, and from a server whose Eviction API is switched off.
pub fn is_pod_gone(status: &Status) -> bool {
    let missing_kind = status.details.as_ref().filter(|it| !it.name.is_empty()).map(|it| &*it.kind);
    status.code == 404
        && matches!(missing_kind, Some("pods" | "namespaces"))
        && cause(status) != EvictionCause::AdmissionDenied
}

/// Returns the code if it is an HTTP status: an admission webhook may answer with any number.
fn code_label(code: u16) -> Cow<'static, str> {
    if (100..600).contains(&code) { Cow::Owned(code.to_string()) } else { Cow::Borrowed("error") }
}

fn cause(status: &Status) -> EvictionCause {
    let causes = status.details.iter().flat_map(|details| &details.causes);
    let causes: Vec<_> = causes.map(|cause| (cause.reason.as_str(), cause.message.as_str())).collect();
    match reason_of_answer(status.code, &status.message, &causes) {
        Reason::BudgetExhausted => EvictionCause::BudgetExhausted,
        Reason::BudgetStale => EvictionCause::BudgetStale,
        Reason::BudgetRefused => EvictionCause::BudgetRefused,
        Reason::MultipleBudgets => EvictionCause::MultipleBudgets,
        Reason::NamespaceTerminating => EvictionCause::NamespaceTerminating,
        Reason::AdmissionDenied => EvictionCause::AdmissionDenied,
        Reason::AdmissionUnavailable => EvictionCause::AdmissionUnavailable,
        Reason::Forbidden => EvictionCause::Forbidden,
        Reason::ApiThrottled => EvictionCause::ApiThrottled,
        _ if status.code == 409 => EvictionCause::PodChanged,
        _ => EvictionCause::ServerError,
    }
}

#[cfg(test)]
mod tests {
    use drainplan_planner::reconciler::Failure;
    use serde_json::json;

    use super::*;

    /// Returns a refusal with at most one cause, given as reason and message.
    fn refused(code: u16, message: &str, cause: Option<(&str, &str)>) -> EvictionAnswer {
        let causes: Vec<_> =
            cause.iter().map(|(reason, message)| json!({"reason": reason, "message": message})).collect();
        let details = json!({"causes": causes});
        let status =
            json!({"status": "Failure", "code": code, "message": message, "reason": "", "details": details});
        EvictionAnswer::Refused(serde_json::from_value(status).unwrap())
    }

    fn labels_of(answer: &Result<EvictionAnswer, CallError>) -> (String, &'static str) {
        let (code, cause) = labels(answer, false);
        (code.into_owned(), cause.as_str())
    }

    #[test]
    fn only_a_missing_pod_or_namespace_shows_that_the_pod_is_gone() {
        let pod = json!({"kind": "pods", "name": "web-1"});
        for (message, details, is_gone) in [
            ("pods \"web-1\" not found", pod.clone(), true),
            ("namespaces \"shop\" not found", json!({"kind": "namespaces", "name": "shop"}), true),
            (
                "poddisruptionbudgets.policy \"web\" not found",
                json!({"kind": "poddisruptionbudgets", "name": "web"}),
                false,
            ),
            ("the server could not find the requested resource", json!({}), false),
            ("404 page not found", json!(null), false),
            ("admission webhook \"guard.example.com\" denied the request: no", pod, false),
        ] {
            let status = json!({"status": "Failure", "code": 404, "message": message, "details": details});
            assert_eq!(is_pod_gone(&serde_json::from_value(status).unwrap()), is_gone, "{message}");
        }
    }

    #[test]
    fn counts_every_answer_by_code_and_cause() {
        let violates = "Cannot evict pod as it would violate the pod's disruption budget.";
        let budget = |why: &'static str| Some(("DisruptionBudget", why));
        let behind = budget("The disruption budget web is still being processed by the server.");
        let short = budget("The disruption budget web needs 3 healthy pods and has 3 currently");
        let two = "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.";
        let namespace = Some(("NamespaceTerminating", "namespace shop is being terminated"));
        let webhook = "admission webhook \"guard.example.com\" denied the request: not now";
        let policy =
            "pods \"web-1\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no";
        let rbac = "pods \"web-1\" is forbidden: User \"x\" cannot create resource \"pods/eviction\"";
        let dead =
            "Internal error occurred: failed calling webhook \"guard.example.com\": connection refused";
        let changed = "Operation cannot be fulfilled on poddisruptionbudgets.policy \"web\": the object has been modified";
        let uid =
            "Operation cannot be fulfilled on Pod \"web-1\": the UID in the precondition (a) does not match";
        for (answer, code, cause) in [
            (Ok(EvictionAnswer::Accepted), "201", "none"),
            (Ok(EvictionAnswer::PodNotFound), "404", "PodGone"),
            (Ok(EvictionAnswer::AlreadyTerminating), "404", "PodGone"),
            (Ok(refused(429, violates, short)), "429", "BudgetExhausted"),
            (Ok(refused(429, violates, behind)), "429", "BudgetStale"),
            (
                Ok(refused(403, violates, budget("pdb disruptions allowed is negative"))),
                "403",
                "BudgetRefused",
            ),
            (Ok(refused(500, two, None)), "500", "MultipleBudgets"),
            (Ok(refused(403, "forbidden", namespace)), "403", "NamespaceTerminating"),
            (Ok(refused(429, webhook, None)), "429", "AdmissionDenied"),
            (Ok(refused(422, policy, None)), "422", "AdmissionDenied"),
            (Ok(refused(500, dead, None)), "500", "AdmissionUnavailable"),
            (Ok(refused(403, rbac, None)), "403", "Forbidden"),
            (Ok(refused(429, "too many requests, please try again later", None)), "429", "ApiThrottled"),
            (Ok(refused(409, changed, None)), "409", "ApiThrottled"),
            (Ok(refused(409, uid, None)), "409", "PodChanged"),
            (Ok(refused(500, "etcdserver: leader changed", None)), "500", "ServerError"),
            (Ok(refused(60_000, "a webhook's own idea", None)), "error", "ServerError"),
            (Err(CallError::NotSent), "error", "NotSent"),
            (Err(CallError::Timeout(std::time::Duration::from_secs(5))), "timeout", "NoAnswer"),
            (
                Err(CallError::Kube(Box::new(kube::Error::LinesCodecMaxLineLengthExceeded))),
                "error",
                "NoAnswer",
            ),
            (
                Ok(EvictionAnswer::Unanswered(Failure { code: None, message: String::new() })),
                "error",
                "NoAnswer",
            ),
        ] {
            assert_eq!(labels_of(&answer), (code.to_owned(), cause), "{answer:?}");
        }
        let expected = [(short, "AwaitingOperator"), (behind, "BudgetStale")];
        for (why, cause) in expected {
            assert_eq!(labels(&Ok(refused(429, violates, why)), true).1.as_str(), cause);
        }
    }
}
