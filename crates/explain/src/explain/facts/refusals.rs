//! The server's refusals of evictions, told apart by cause and message. The code alone says little: a webhook may answer with
//! any.

use drainplan_model::api::Reason;

use crate::memory::Refusal;

/// Who refused an eviction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// The budget, or the end of the namespace.
    BudgetOrNamespace,
    /// A webhook or a policy.
    AdmissionDenied,
    /// The server, because a webhook did not answer.
    AdmissionUnavailable,
    /// The server with 403 and no cause: perhaps a permission is missing.
    Forbidden,
    /// The server, because it has too much to do.
    ApiThrottled,
    /// The server for any other reason.
    ServerError,
}

impl Kind {
    pub fn of(refusal: &Refusal) -> Self {
        let caused_by = |name: &str| refusal.causes.iter().any(|cause| &**cause == name);
        Self::of_answer(refusal.code, &refusal.message, caused_by)
    }

    fn of_answer(code: u16, message: &str, caused_by: impl Fn(&str) -> bool) -> Self {
        if caused_by("DisruptionBudget") || caused_by("NamespaceTerminating") {
            Self::BudgetOrNamespace
        } else if message.contains("denied the request") || message.contains("denied request") {
            Self::AdmissionDenied
        } else if code == 500 && message.contains("failed calling webhook") {
            Self::AdmissionUnavailable
        } else if code == 403 {
            Self::Forbidden
        } else if code == 429 || (matches!(code, 409 | 504) && is_about_budget(message)) {
            Self::ApiThrottled
        } else {
            Self::ServerError
        }
    }
}

/// Whether the server gave up after its own retries on the budget's status.
fn is_about_budget(message: &str) -> bool {
    message.to_ascii_lowercase().contains("poddisruptionbudget")
}

/// Returns the reason that a failed eviction shows by itself, whatever else is known. `causes` are those of the Status, as
/// reason and message.
#[must_use]
pub fn reason_of_answer(code: u16, message: &str, causes: &[(&str, &str)]) -> Reason {
    let cause = |name: &str| causes.iter().find(|(reason, _)| *reason == name);
    match Kind::of_answer(code, message, |name| cause(name).is_some()) {
        Kind::BudgetOrNamespace => match cause("DisruptionBudget") {
            None => Reason::NamespaceTerminating,
            Some(_) if code == 403 => Reason::BudgetRefused,
            // `eviction.go: createTooManyRequestsError`, when the controller has not observed the budget's spec.
            Some((_, why)) if why.contains("still being processed") => Reason::BudgetStale,
            Some(_) => Reason::BudgetExhausted,
        },
        Kind::AdmissionDenied => Reason::AdmissionDenied,
        Kind::AdmissionUnavailable => Reason::AdmissionUnavailable,
        Kind::Forbidden => Reason::Forbidden,
        Kind::ApiThrottled => Reason::ApiThrottled,
        // `eviction.go: Create`, an error without a type.
        Kind::ServerError if code == 500 && message.contains("more than one PodDisruptionBudget") => {
            Reason::MultipleBudgets
        }
        Kind::ServerError => Reason::ServerError,
    }
}

/// Whether a webhook or a policy denied the eviction. Where an operator moves the pod, it has seen the request then.
#[must_use]
pub fn is_denied(refusal: &Refusal) -> bool {
    Kind::of(refusal) == Kind::AdmissionDenied
}

/// Returns the webhook or policy that denied a request, as the server names it.
pub fn guard(message: &str) -> Option<String> {
    let policy = between(message, "ValidatingAdmissionPolicy '", "'");
    let policy = policy.map(|name| format!("ValidatingAdmissionPolicy {name}"));
    let webhook = || between(message, "admission webhook \"", "\"").map(|name| format!("webhook {name}"));
    policy.or_else(webhook)
}

/// Returns the text between two others, unless it is empty.
pub fn between<'t>(text: &'t str, before: &str, after: &str) -> Option<&'t str> {
    let (_, rest) = text.split_once(before)?;
    rest.split_once(after).map(|(name, _)| name).filter(|name| !name.is_empty())
}
