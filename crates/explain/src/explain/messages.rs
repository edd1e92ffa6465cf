//! How messages name things.

use drainplan_model::api::Message;
use drainplan_model::api::words::{self, list_first};
pub use drainplan_model::api::words::{MAX_NAMES, count};
use drainplan_model::cluster::{Amount, Operator, Pdb, Pod, Requirement, Selector};

use crate::budget::Computed;

/// The longest message, in bytes.
const MAX_MESSAGE: usize = 600;
/// The longest quotation, in bytes.
const MAX_QUOTE: usize = 240;

/// `a, b and c`, or `a, b, c and 2 more`.
pub fn list<T>(items: &[T], mut name: impl FnMut(&T) -> String) -> String {
    let named: Vec<String> = items.iter().take(MAX_NAMES).map(&mut name).collect();
    list_first(&named, items.len())
}

/// A text of another program, in quotation marks and on one line.
pub fn quote(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    format!("“{}”", words::shorten(line, MAX_QUOTE))
}

/// The scheduler's message about a pod, without the part about preemption.
pub fn quote_scheduler(text: &str) -> String {
    quote(text.split(" preemption: ").next().unwrap_or(text))
}

/// A message that is short enough for a status.
pub fn shorten(message: impl Into<Message>) -> Message {
    message.into().shortened(MAX_MESSAGE)
}

/// A pod and its node: `web-0 on node-a`.
pub fn pod(pod: &Pod) -> String {
    match &pod.node {
        Some(node) => format!("{} on {node}", pod.name),
        None => pod.name.to_string(),
    }
}

/// A budget as `namespace/name`.
pub fn budget(budget: &Pdb) -> String {
    format!("{}/{}", budget.namespace, budget.name)
}

/// The field of a budget as it is written: `minAvailable: 3`.
pub fn field(budget: &Pdb) -> String {
    match (&budget.max_unavailable, &budget.min_available) {
        (Some(amount), _) => format!("maxUnavailable: {}", self::amount(amount)),
        (None, Some(amount)) => format!("minAvailable: {}", self::amount(amount)),
        (None, None) => "neither minAvailable nor maxUnavailable".to_owned(),
    }
}

/// The field of a budget with the number of its pods: `minAvailable 3 of 3`, `minAvailable 50% of 6 = 3`.
pub fn field_of_pods(budget: &Pdb, computed: &Computed) -> String {
    let numbers = &computed.numbers;
    let (field, amount, pods) = match (&budget.max_unavailable, &budget.min_available) {
        // The controller reads maxUnavailable first.
        (Some(amount), _) => {
            ("maxUnavailable", amount, numbers.expected_pods.saturating_sub(numbers.desired_healthy))
        }
        (None, Some(amount)) => ("minAvailable", amount, numbers.desired_healthy),
        (None, None) => return self::field(budget),
    };
    let expected = numbers.expected_pods;
    match amount {
        _ if computed.sync_error.is_some() || !computed.unread_scales.is_empty() => {
            format!("{field} {}", self::amount(amount))
        }
        Amount::Int(_) => format!("{field} {} of {expected}", self::amount(amount)),
        Amount::Text(text) => format!("{field} {text} of {expected} = {pods}"),
    }
}

fn amount(amount: &Amount) -> String {
    match amount {
        Amount::Int(number) => number.to_string(),
        Amount::Text(text) => text.to_string(),
    }
}

/// A selector as kubectl writes it: `app=web,tier in (a,b),!canary`.
pub fn selector(selector: &Selector) -> String {
    let requirement = |requirement: &Requirement| {
        let key = &requirement.key;
        let values = requirement.values.join(",");
        match (requirement.operator, requirement.values.len()) {
            (Operator::In, 1) => format!("{key}={values}"),
            (Operator::In, _) => format!("{key} in ({values})"),
            (Operator::NotIn, _) => format!("{key} notin ({values})"),
            (Operator::Exists, _) => key.to_string(),
            (Operator::DoesNotExist, _) => format!("!{key}"),
        }
    };
    let all: Vec<String> = selector.requirements.iter().map(requirement).collect();
    if all.is_empty() { "everything".to_owned() } else { words::shorten(all.join(","), MAX_QUOTE) }
}
