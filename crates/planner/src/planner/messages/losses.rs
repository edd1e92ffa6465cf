//! Sentences about the losses that a plan does not allow.

use std::collections::BTreeSet;

use drainplan_model::api::words::{count, plural, shorten};
use drainplan_model::api::{Loss, Message, Problem, Reason, Remedy, visible_line};

/// The bytes of a comment above a rule.
const MAX_COMMENT: usize = 500;

/// So many workloads would suffer a loss. Unless one of them `stays`, their pods may finish, or their protection may end.
pub fn refused(loss: Loss, workloads: usize, stays: bool, lines: Vec<String>) -> Problem {
    let (have, are) = (plural(workloads, "has", "have"), plural(workloads, "is", "are"));
    let (reason, noun, what, which) = match loss {
        Loss::EmptyDir => (
            Reason::LocalData,
            "workload",
            format!("{have} emptyDir volumes, whose data a drain deletes"),
            "the workloads that may lose this data",
        ),
        Loss::NodeData => (
            Reason::LocalData,
            "workload",
            format!("{have} data in hostPath or local volumes, which new pods would not get"),
            "the workloads that may lose this data",
        ),
        Loss::Unmanaged => (
            Reason::Unmanaged,
            "pod",
            format!("{have} no controller that would create a new one"),
            "the pods that may be lost",
        ),
        Loss::Protected | Loss::Restart => (
            Reason::Protected,
            "workload",
            format!("{are} protected from evictions"),
            "the workloads that may be evicted nevertheless",
        ),
    };
    let instead = match loss {
        Loss::EmptyDir => "give data that matters a PersistentVolume. Then keep",
        Loss::NodeData => {
            "move data that matters to volumes that other nodes can use, or for a reboot tie its pod to the node with a nodeSelector \
             for kubernetes.io/hostname. Then keep"
        }
        Loss::Unmanaged | Loss::Protected | Loss::Restart => "keep",
    };
    let text = format!("{instead} the rules of {which}, and add them to spec.pods.rules");
    let remedy = Remedy { lines, ..Remedy::edit_plan(text) };
    let message = Message::from(format!("{} {what}", count(workloads, noun))).with(remedy);
    if stays { Problem::error(reason, message) } else { Problem::warning(reason, message) }
}

/// Returns the comment in YAML that says for which workload a rule is, and what that workload loses.
pub fn comment(workload: &str, details: &BTreeSet<String>, has_rule: bool, also: Option<&str>) -> String {
    let details = Vec::from_iter(details.iter().map(String::as_str)).join(", ");
    let what = if details.is_empty() { workload.to_owned() } else { format!("{workload}: {details}") };
    let note = match also {
        Some(other) => format!(" (the rule also selects {other}, which has the same labels)"),
        None if has_rule => String::new(),
        None => " (give it a label, so that a rule can select it)".to_owned(),
    };
    visible_line(&format!("# {}{note}", shorten(what, MAX_COMMENT))).into_owned()
}
