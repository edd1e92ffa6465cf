//! Evictions that the server refuses for a reason other than the budget.

use drainplan_model::api::{Outlook, Reason, Remedy, compose};

use super::case::Case;
use super::{restart, surge};
use crate::explain::facts::refusals::{Kind, between, guard, reason_of_answer};
use crate::explain::judgement::{Explanation, Treatment};
use crate::explain::messages::quote;
use crate::memory::{Permission, Refusal};

/// Returns the last refusal if it is of this kind.
fn refusal<'a>(case: &Case<'_, 'a>, kind: Kind) -> Option<&'a Refusal> {
    case.refusal.filter(|refusal| Kind::of(refusal) == kind)
}

/// A permission is missing.
pub fn forbidden(case: &Case<'_, '_>) -> Option<Explanation> {
    read_forbidden(case).or_else(|| eviction_forbidden(case))
}

/// The controller has no permission to evict the pod, or the server has just answered 403 and has not been asked why.
fn eviction_forbidden(case: &Case<'_, '_>) -> Option<Explanation> {
    let memory = case.snapshot.memory;
    let pod = case.pod;
    // An eviction without an answer may be lost, and cannot be sent again without the permission.
    let is_leaving = memory.evictions.is_deleted(&pod.uid)
        || (memory.evictions.is_in_flight(&pod.uid) && !memory.permissions.denied(&pod.namespace));
    if case.treatment != Treatment::Evict || pod.terminating() || is_leaving {
        return None;
    }
    match memory.permissions.of(&pod.namespace) {
        Some(Permission::Denied { user, why }) => {
            let (who, whom) = if user.is_empty() {
                ("The user of the controller".to_owned(), "it".to_owned())
            } else {
                (format!("User {user}"), format!("user {user}"))
            };
            let why = if why.is_empty() { String::new() } else { format!(": {}", quote(why)) };
            let (verb, resource, request) = if case.policy.deletes_pods {
                ("delete", "pods", "deletion")
            } else {
                ("create", "pods/eviction", "eviction")
            };
            Some(Explanation {
                outlook: Outlook::NeverClears,
                message: compose!(
                    "{who} may not {verb} {resource} in namespace {} (SelfSubjectAccessReview{why}), so the server refuses \
                     every {request} there (403).",
                    pod.namespace
                ),
                remedy: Remedy::other(format!("grant {whom} the verb {verb} on {resource} (API group \"\")")),
            })
        }
        Some(Permission::Granted | Permission::Unanswered) => {
            surge::forbidden(case).or_else(|| restart::forbidden(case))
        }
        None => {
            let refusal = refusal(case, Kind::Forbidden)?;
            Some(Explanation {
                outlook: Outlook::MayClear,
                message: compose!("The server forbids the eviction (403): {}.", quote(&refusal.message)),
                remedy: Remedy::other(
                    "grant the user in this message the verb create on pods/eviction (API group \"\")",
                ),
            })
        }
    }
}

/// The pod has to be read right before its eviction, and the server forbids that.
fn read_forbidden(case: &Case<'_, '_>) -> Option<Explanation> {
    let message = &refusal(case, Kind::Forbidden)?.message;
    message.contains("cannot get resource \"pods\"").then(|| Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "The pod must be read before its eviction, but the server forbids that (403): {}.",
            quote(message)
        ),
        remedy: Remedy::other("grant the user in this message the verb get on pods (API group \"\")"),
    })
}

/// A webhook or a policy denied the eviction.
pub fn admission_denied(case: &Case<'_, '_>) -> Option<Explanation> {
    let refusal = refusal(case, Kind::AdmissionDenied)?;
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!("Admission denied the eviction ({}): {}.", refusal.code, quote(&refusal.message)),
        remedy: Remedy::other(match guard(&refusal.message) {
            Some(guard) => {
                format!("ask the team that runs {guard} to move this pod, or to allow its eviction")
            }
            None => "ask the team that runs this webhook or policy to move the pod, or to allow its eviction"
                .to_owned(),
        }),
    })
}

/// A webhook did not answer.
pub fn admission_unavailable(case: &Case<'_, '_>) -> Option<Explanation> {
    let refusal = refusal(case, Kind::AdmissionUnavailable)?;
    let service = match between(&refusal.message, "failed calling webhook \"", "\"") {
        Some(name) => format!("the service of webhook {name}"),
        None => "the webhook's service".to_owned(),
    };
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "The server could not call an admission webhook for evictions ({}): {}.",
            refusal.code,
            quote(&refusal.message)
        ),
        remedy: Remedy::other(format!("repair {service}, or set failurePolicy: Ignore in its configuration")),
    })
}

/// The server has too much to do.
pub fn api_throttled(case: &Case<'_, '_>) -> Option<Explanation> {
    let refusal = refusal(case, Kind::ApiThrottled)?;
    Some(Explanation {
        outlook: Outlook::WillClear,
        message: compose!(
            "The API server is too busy for the eviction ({}): {}.",
            refusal.code,
            quote(&refusal.message)
        ),
        remedy: Remedy::wait(
            "nothing to change: drainplan tries again; if it lasts, check the load of the API server",
        ),
    })
}

/// The server refused for any other reason, or did not answer.
pub fn server_error(case: &Case<'_, '_>) -> Option<Explanation> {
    let refusal = refusal(case, Kind::ServerError).or_else(|| refusal(case, Kind::Forbidden))?;
    // An operator that replaces its budgets has two for a moment. The next try tells whether the second one is still there.
    if refusal.times < 2 && reason_of_answer(refusal.code, &refusal.message, &[]) == Reason::MultipleBudgets {
        return None;
    }
    let quoted = quote(&refusal.message);
    if refusal.code == 0 {
        return Some(Explanation {
            outlook: Outlook::MayClear,
            message: compose!("The server did not answer the eviction request: {quoted}."),
            remedy: Remedy::wait(
                "nothing to change: drainplan tries again; if it lasts, check the API server, its admission webhooks \
                     and the network",
            ),
        });
    }
    let reason = if refusal.reason.is_empty() { String::new() } else { format!(" {}", refusal.reason) };
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!("The server refused the eviction ({}{reason}): {quoted}.", refusal.code),
        remedy: Remedy::other("look for this error in the log of the API server"),
    })
}
