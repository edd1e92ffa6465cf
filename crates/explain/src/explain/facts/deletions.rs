//! Terminating pods: whether they are gone in time, and what to do when they are not.
//!
//! A kubelet confirms the end of a pod's containers. Where none does, the pod garbage collection of
//! kube-controller-manager may delete the pod (`pkg/controller/podgc/gc_controller.go`).

use std::collections::BTreeSet;

use drainplan_model::api::{Command, Message, Remedy, compose};
use drainplan_model::cluster::{Cluster, Deletion, JOB_FINALIZER, Node, OUT_OF_SERVICE, Pod, Text};
use jiff::Timestamp;

use crate::explain::judgement::Thresholds;
use crate::explain::messages;
use crate::explain::snapshot::Snapshot;

/// Why no kubelet confirms the end of a terminating pod.
pub enum Unconfirmed<'a> {
    /// The kubelet does not report.
    Silent(&'a Node),
    /// The node is not Ready and has the taint [`OUT_OF_SERVICE`]: garbage collection deletes the pod.
    OutOfService(&'a Node),
    /// The node is gone: garbage collection deletes the pod.
    NodeGone(&'a str),
}

pub fn unconfirmed<'a>(cluster: &'a Cluster, pod: &'a Pod) -> Option<Unconfirmed<'a>> {
    pod.deletion?;
    let name = pod.node.as_deref()?;
    match cluster.node(name) {
        Some(node) if node.is_out_of_service() && &*node.ready != "True" => {
            Some(Unconfirmed::OutOfService(node))
        }
        Some(node) => (&*node.ready == "Unknown").then_some(Unconfirmed::Silent(node)),
        None => cluster.knows_all_nodes().then_some(Unconfirmed::NodeGone(name)),
    }
}

/// Why a terminating pod needs more than time to be gone.
pub enum Delay<'a> {
    /// Finalizers keep the object.
    Finalizers,
    /// The kubelet of this node does not report.
    SilentKubelet(&'a Text),
    /// The pod should have been gone before.
    Overdue(Timestamp),
}

/// Returns why a terminating pod needs more than time. The pod's own wait is `MayClear` in the same cases.
pub fn delay<'a>(snapshot: &Snapshot<'a>, pod: &'a Pod) -> Option<Delay<'a>> {
    let deletion = pod.deletion?;
    if is_held_by_finalizers(snapshot, pod) {
        return Some(Delay::Finalizers);
    }
    match unconfirmed(snapshot.cluster, pod) {
        Some(Unconfirmed::Silent(node)) => Some(Delay::SilentKubelet(&node.name)),
        Some(Unconfirmed::OutOfService(_) | Unconfirmed::NodeGone(_)) => {
            (!pod.finalizers.is_empty()).then_some(Delay::Finalizers)
        }
        None => {
            let overdue_at = overdue_at(deletion, snapshot.thresholds);
            snapshot.clock.has_come(overdue_at).then_some(Delay::Overdue(overdue_at))
        }
    }
}

/// Whether the containers have ended, and finalizers keep the object. Their controllers get as much time as a kubelet gets.
pub fn is_held_by_finalizers(snapshot: &Snapshot<'_>, pod: &Pod) -> bool {
    let Some(deletion) = pod.deletion else { return false };
    deletion.grace_seconds == 0
        && !pod.finalizers.is_empty()
        && snapshot.clock.has_come(overdue_at(deletion, snapshot.thresholds))
}

/// Returns when a terminating pod is overdue.
pub fn overdue_at(deletion: Deletion, thresholds: &Thresholds) -> Timestamp {
    deletion.at.checked_add(thresholds.overdue).unwrap_or(Timestamp::MAX)
}

/// A terminating pod, and when it is gone: `web-0 on node-a (terminating, gone by …)`.
pub fn describe(snapshot: &Snapshot<'_>, pod: &Pod) -> Message {
    match (pod.deletion, unusual_end(snapshot, pod)) {
        (Some(_), Some(end)) => compose!("{} (terminating, {})", messages::pod(pod), end),
        (Some(deletion), None) => {
            compose!("{} (terminating, gone by {})", messages::pod(pod), deletion.at)
        }
        (None, _) => messages::pod(pod).into(),
    }
}

/// How a terminating pod ends, unless its kubelet confirms the end in time.
fn unusual_end(snapshot: &Snapshot<'_>, pod: &Pod) -> Option<Message> {
    Some(match delay(snapshot, pod) {
        Some(Delay::Finalizers) => {
            let names = messages::list(&pod.finalizers, ToString::to_string);
            let kept_by = if pod.finalizers.len() == 1 { "kept by finalizer" } else { "kept by finalizers" };
            compose!("{kept_by} {names}")
        }
        Some(Delay::SilentKubelet(node)) => compose!("but the kubelet of {node} does not report"),
        Some(Delay::Overdue(since)) => compose!("overdue since {}", since),
        None => {
            unconfirmed(snapshot.cluster, pod)?;
            "deleted by pod garbage collection".into()
        }
    })
}

/// The remedy for several terminating pods: for each the same as in its own wait.
pub fn remedy(snapshot: &Snapshot<'_>, pods: &[&Pod]) -> String {
    let mut silent = BTreeSet::new();
    let mut others = BTreeSet::new();
    for pod in pods {
        match delay(snapshot, pod) {
            Some(Delay::SilentKubelet(node)) => {
                silent.insert(node);
            }
            Some(Delay::Finalizers) => {
                others.insert(remove_finalizers(pod));
            }
            Some(Delay::Overdue(_)) => {
                others.insert(check_kubelet(pod));
            }
            None => {}
        }
    }
    let silent: Vec<&Text> = silent.into_iter().collect();
    let back = (!silent.is_empty()).then(|| bring_back(&silent).text);
    let all: Vec<String> = back.into_iter().chain(others).collect();
    let more = all.len().saturating_sub(messages::MAX_NAMES);
    let more = (more > 0).then(|| format!("the same for {more} more"));
    all.into_iter().take(messages::MAX_NAMES).chain(more).collect::<Vec<_>>().join("; ")
}

/// The same remedy, with its command if only silent kubelets hold the pods.
pub fn next_step(snapshot: &Snapshot<'_>, pods: &[&Pod]) -> Remedy {
    let are_silent = pods.iter().all(|pod| matches!(delay(snapshot, pod), Some(Delay::SilentKubelet(_))));
    let node = if are_silent { pods.first().and_then(|pod| pod.node.as_ref()) } else { None };
    Remedy::other(remedy(snapshot, pods)).by(bring_back(node.as_slice()).command)
}

/// The remedy for nodes whose kubelets do not report.
pub fn bring_back(nodes: &[&Text]) -> Remedy {
    let text = format!(
        "bring {} back; or, once the machine is confirmed to be off, give its node the taint {OUT_OF_SERVICE}",
        messages::list(nodes, ToString::to_string)
    );
    let taint = format!("{OUT_OF_SERVICE}=nodeshutdown:NoExecute");
    Remedy::other(text).by(nodes.first().map(|node| Command::kubectl(["taint", "node", node, &taint])))
}

/// The remedy for a pod whose finalizers keep the object.
pub fn remove_finalizers(pod: &Pod) -> String {
    if !pod.has_foreign_finalizer() {
        return format!(
            "check that kube-controller-manager runs: its Job controller removes {JOB_FINALIZER}"
        );
    }
    let names = messages::list(&pod.finalizers, ToString::to_string);
    let (finalizers, it) =
        if pod.finalizers.len() == 1 { ("finalizer", "it") } else { ("finalizers", "them") };
    format!(
        "find out why the controller of {finalizers} {names} does not remove {it}; if its work is done, remove {it} from \
         metadata.finalizers of pod {}/{}",
        pod.namespace, pod.name
    )
}

/// The remedy for an overdue pod.
pub fn check_kubelet(pod: &Pod) -> String {
    match &pod.node {
        Some(node) => {
            format!(
                "check the kubelet and the container runtime of {node}: the containers of {} do not end",
                pod.name
            )
        }
        None => "check that kube-controller-manager runs".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::Taint;

    use super::*;
    use crate::explain::clock::Clock;
    use crate::memory::Memory;

    /// Returns how a pod ends at the time when it should be gone, and whether that needs more than time.
    fn end(cluster: &Cluster, pod: &Pod) -> (Option<String>, bool) {
        let memory = Memory::default();
        let thresholds = Thresholds::default();
        let clock = Clock::new(Timestamp::UNIX_EPOCH);
        let snapshot = Snapshot {
            cluster,
            memory: &memory,
            clock: &clock,
            thresholds: &thresholds,
            jobs_namespace: None,
        };
        (unusual_end(&snapshot, pod).map(|end| end.whole()), delay(&snapshot, pod).is_some())
    }

    fn cluster(node: Option<(&str, bool)>) -> (Cluster, Pod) {
        let mut cluster = Cluster::new();
        cluster.apply_node(Node { name: "other".into(), ready: "True".into(), ..Node::default() });
        if let Some((ready, tainted)) = node {
            let taint = Taint { key: OUT_OF_SERVICE.into(), effect: "NoExecute".into(), ..Taint::default() };
            let taints = if tainted { vec![taint] } else { Vec::new() };
            cluster.apply_node(Node { name: "a".into(), ready: ready.into(), taints, ..Node::default() });
        }
        let deletion = Deletion { at: Timestamp::UNIX_EPOCH, grace_seconds: 30, cut_short: true };
        let pod =
            Pod { name: "web-0".into(), node: Some("a".into()), deletion: Some(deletion), ..Pod::default() };
        (cluster, pod)
    }

    #[test]
    fn the_state_of_the_node_tells_who_ends_a_pod() {
        let collected = Some("deleted by pod garbage collection".to_owned());
        let silent = Some("but the kubelet of a does not report".to_owned());
        let table = [
            (Some(("True", false)), None),
            (Some(("True", true)), None),
            (Some(("False", false)), None),
            (Some(("False", true)), collected.clone()),
            (Some(("Unknown", false)), silent.clone()),
            (Some(("Unknown", true)), collected.clone()),
            (None, collected),
        ];
        for (node, expected) in table {
            let (cluster, pod) = cluster(node);
            let needs_help = expected == silent;
            assert_eq!(end(&cluster, &pod), (expected, needs_help), "{node:?}");
            assert_eq!(end(&cluster, &Pod { deletion: None, ..pod.clone() }).0, None);
            assert_eq!(end(&cluster, &Pod { node: None::<Text>, ..pod }).0, None);
        }
    }

    #[test]
    fn nodes_that_could_not_be_listed_do_not_count_as_gone() {
        let (mut cluster, pod) = cluster(None);
        cluster.mark_nodes_incomplete();
        assert_eq!(end(&cluster, &pod), (None, false));
    }
}
