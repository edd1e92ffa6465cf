//! Terminating pods and namespaces.

use drainplan_model::api::{Message, Outlook, Remedy, compose};
use drainplan_model::cluster::{Deletion, OUT_OF_SERVICE, Pod};
use jiff::Timestamp;

use super::case::Case;
use crate::budget::Cause;
use crate::explain::facts::deletions::{self, Unconfirmed};
use crate::explain::facts::refusals;
use crate::explain::judgement::Explanation;
use crate::explain::messages;

/// The pod garbage collection, as messages name it.
const COLLECTION: &str = "the pod garbage collection of kube-controller-manager";

/// The namespace is being deleted: the server refuses every eviction in it.
pub fn namespace_terminating(case: &Case<'_, '_>) -> Option<Explanation> {
    let refused = case
        .refusal
        .is_some_and(|refusal| refusal.causes.iter().any(|cause| &**cause == "NamespaceTerminating"));
    // A terminating pod has a reason that says more.
    if case.pod.terminating() || (case.verdict.cause != Cause::NamespaceTerminating && !refused) {
        return None;
    }
    let name = &case.pod.namespace;
    let namespace = case.snapshot.cluster.namespace(name);
    let remaining = namespace.and_then(|namespace| namespace.content_remaining.as_ref());
    let message = format!(
        "Namespace {name} is being deleted: the server refuses evictions in it (403), and the namespace controller"
    );
    Some(match remaining {
        None => Explanation {
            outlook: Outlook::WillClear,
            message: compose!("{message} deletes this pod."),
            remedy: Remedy::wait(format!("nothing to change: wait until namespace {name} is gone")),
        },
        Some(why) => Explanation {
            outlook: Outlook::MayClear,
            message: compose!(
                "{message}, which deletes its pods, reports a problem: {}.",
                messages::quote(why)
            ),
            remedy: Remedy::other(match refusals::guard(why) {
                Some(guard) => {
                    format!("ask the team that runs {guard} to allow the deletion of namespace {name}")
                }
                None => format!("remove what blocks the deletion of namespace {name}"),
            }),
        },
    })
}

/// The containers have ended (grace period 0), and finalizers keep the object.
pub fn finalizer_holds(case: &Case<'_, '_>) -> Option<Explanation> {
    let pod = case.pod;
    let deletion = pod.deletion?;
    if !deletions::is_held_by_finalizers(&case.snapshot, pod) {
        return None;
    }
    let names = messages::list(&pod.finalizers, ToString::to_string);
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "Deleted at {} with grace period 0, but the object is kept by {} {names}.",
            deletion.at,
            if pod.finalizers.len() == 1 { "finalizer" } else { "finalizers" },
        ),
        remedy: Remedy::other(deletions::remove_finalizers(pod)),
    })
}

/// No kubelet confirms that the containers have ended.
pub fn kubelet_unreachable(case: &Case<'_, '_>) -> Option<Explanation> {
    let pod = case.pod;
    let by = Message::from(pod.deletion?.at);
    Some(match deletions::unconfirmed(case.snapshot.cluster, pod)? {
        Unconfirmed::Silent(node) => Explanation {
            outlook: Outlook::MayClear,
            message: compose!(
                "This pod should be gone by {}, but the kubelet of {} does not report (Ready is Unknown), so nobody confirms \
                 that its containers have ended.",
                by,
                node.name
            ),
            remedy: deletions::bring_back(&[&node.name]),
        },
        Unconfirmed::OutOfService(node) => garbage_collected(
            pod,
            compose!(
                "This pod should be gone by {}. Its node {} is not Ready (Ready is {}) and has the taint {OUT_OF_SERVICE}, so \
                 {COLLECTION} marks the pod Failed and deletes it within 20 s.",
                by,
                node.name,
                node.ready
            ),
        ),
        Unconfirmed::NodeGone(node) => garbage_collected(
            pod,
            compose!(
                "This pod should be gone by {}. Its node {node} does not exist any more, so {COLLECTION} marks the pod Failed \
                 and deletes it 40 to 80 s after the node.",
                by
            ),
        ),
    })
}

/// Garbage collection deletes the pod, but does not remove its finalizers.
fn garbage_collected(pod: &Pod, message: Message) -> Explanation {
    if pod.finalizers.is_empty() {
        let remedy = "nothing to change: wait for the pod garbage collection; if it takes longer, check that \
                      kube-controller-manager runs";
        return Explanation { outlook: Outlook::WillClear, message, remedy: Remedy::wait(remedy) };
    }
    let names = messages::list(&pod.finalizers, ToString::to_string);
    Explanation {
        outlook: Outlook::MayClear,
        message: compose!("{} After that its finalizers still keep the object: {names}.", message),
        remedy: Remedy::other(deletions::remove_finalizers(pod)),
    }
}

/// The pod is terminating, and still has time.
pub fn terminating(case: &Case<'_, '_>) -> Option<Explanation> {
    let (deletion, overdue_at) = deletion(case)?;
    (!case.snapshot.clock.has_come(overdue_at)).then(|| Explanation {
        outlook: Outlook::WillClear,
        message: compose!(
            "Terminating, and should be gone by {} (grace period {} s).",
            deletion.at,
            deletion.grace_seconds
        ),
        remedy: Remedy::wait("nothing to change: wait until its containers have ended"),
    })
}

/// The pod should be gone.
pub fn terminating_overdue(case: &Case<'_, '_>) -> Option<Explanation> {
    let (deletion, overdue_at) = deletion(case)?;
    let pod = case.pod;
    let overdue = compose!(
        "Terminating, and overdue since {}: the grace period of {} s ended at {}",
        overdue_at,
        deletion.grace_seconds,
        deletion.at
    );
    let message = match pod.node.as_deref() {
        None => compose!(
            "{}. The pod has no node, so {COLLECTION} has to delete it, which it tries every 20 s.",
            overdue
        ),
        Some(node) => compose!(
            "{}, and the kubelet of {node} has not confirmed that its containers have ended.{}",
            overdue,
            taint_without_effect(case).unwrap_or_default()
        ),
    };
    Some(Explanation {
        outlook: Outlook::MayClear,
        message,
        remedy: Remedy::other(deletions::check_kubelet(pod)),
    })
}

/// Returns the deletion of a terminating pod, and when the pod is overdue.
fn deletion(case: &Case<'_, '_>) -> Option<(Deletion, Timestamp)> {
    let deletion = case.pod.deletion?;
    Some((deletion, deletions::overdue_at(deletion, case.snapshot.thresholds)))
}

/// A sentence about an out-of-service taint on a node that is Ready.
fn taint_without_effect(case: &Case<'_, '_>) -> Option<String> {
    let node = case.snapshot.cluster.node(case.pod.node.as_ref()?)?;
    (node.is_out_of_service() && &*node.ready == "True").then(|| {
        format!(
            " The taint {OUT_OF_SERVICE} of {} has no effect while its kubelet reports (Ready is True).",
            node.name
        )
    })
}
