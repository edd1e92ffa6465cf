//! Pods that are not Ready: whether time helps, and what is wrong with them.

use std::collections::BTreeSet;

use drainplan_model::api::{Command, Message, Remedy, after, compose};
use drainplan_model::cluster::{Cluster, ContainerTrouble, Pod};
use jiff::Timestamp;

use crate::explain::messages::{self, count, list};
use crate::explain::snapshot::Snapshot;

/// Whether time helps a pod that is not Ready.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Unready {
    /// No: the scheduler finds no node for the pod.
    Unschedulable,
    /// Yes: the pod is starting.
    Starting,
    /// No: the pod needs repair, or its node does.
    Failing,
}

impl Unready {
    pub fn of(snapshot: &Snapshot<'_>, pod: &Pod) -> Self {
        if pod.finds_no_node() {
            Self::Unschedulable
        } else if is_young_and_well(snapshot, pod) && !snapshot.cluster.is_on_unready_node(pod) {
            Self::Starting
        } else {
            Self::Failing
        }
    }
}

/// Whether a pod was created a short time ago, and no container has restarted or fails to start.
fn is_young_and_well(snapshot: &Snapshot<'_>, pod: &Pod) -> bool {
    let until = |created: Timestamp| created.saturating_add(snapshot.thresholds.starting);
    let young = || {
        pod.created.is_some_and(|created| !snapshot.clock.has_come(until(created).unwrap_or(Timestamp::MAX)))
    };
    let failing = pod.trouble.as_ref().is_some_and(|trouble| {
        trouble.restarts > 0 || trouble.waiting.as_deref().is_some_and(ContainerTrouble::is_failure)
    });
    !failing && young()
}

/// Whether the kubelet has been creating a container of the pod for longer than usual. Only the pod's events show whether an image
/// is large, or a volume will never be mounted.
pub fn is_slow_to_create(snapshot: &Snapshot<'_>, pod: &Pod) -> bool {
    let creating =
        pod.trouble.as_ref().filter(|trouble| trouble.waiting.as_deref() == Some(ContainerTrouble::CREATING));
    let since = creating.and_then(|trouble| trouble.unready_since.or(pod.created));
    let until = |since: Timestamp| after(since, snapshot.thresholds.stale);
    since.is_some_and(|since| snapshot.clock.has_come(until(since)))
}

/// The remedy for a pod whose containers are not created.
pub fn read_events(pod: &Pod) -> Remedy {
    let text = format!(
        "a slow image pull ends by itself, but FailedMount, FailedAttachVolume and FailedCreatePodSandBox may need repair, so read \
         the events of {}",
        pod.name
    );
    Remedy::run(text, Command::on_object("describe", "pod", &pod.namespace, &pod.name))
}

/// A pod, its node and its problem: `web-0 on node-a (CrashLoopBackOff, 5 restarts)`.
pub fn with_problem(cluster: &Cluster, pod: &Pod) -> Message {
    compose!("{} ({})", messages::pod(pod), problem(cluster, pod))
}

/// The problem of a pod that is not Ready.
pub fn problem(cluster: &Cluster, pod: &Pod) -> Message {
    let since = pod.trouble.as_ref().and_then(|trouble| trouble.unready_since);
    match (of_containers(pod), since) {
        (Some(trouble), Some(since)) => compose!("{trouble}, not Ready since {}", since),
        _ => cause(cluster, pod).map_or_else(|| duration(pod), Message::from),
    }
}

fn of_containers(pod: &Pod) -> Option<String> {
    let trouble = pod.trouble.as_ref()?;
    let restarts = (trouble.restarts > 0).then(|| count(trouble.restarts, "restart"));
    let parts: Vec<String> = trouble.waiting.iter().map(ToString::to_string).chain(restarts).collect();
    (!parts.is_empty()).then(|| parts.join(", "))
}

/// Why a pod is not Ready, if it or its node shows that.
pub fn cause(cluster: &Cluster, pod: &Pod) -> Option<String> {
    if let Some(trouble) = of_containers(pod) {
        return Some(trouble);
    }
    let node = pod.node.as_ref().and_then(|name| cluster.node(name));
    match node {
        Some(node) => (!node.is_ready()).then(|| "its node is not Ready".to_owned()),
        None => (pod.node.is_some() && cluster.knows_all_nodes())
            .then(|| "its node is gone, so pod garbage collection deletes it".to_owned()),
    }
}

/// Since when a pod is not Ready.
fn duration(pod: &Pod) -> Message {
    match (pod.trouble.as_ref().and_then(|trouble| trouble.unready_since), pod.created) {
        (Some(since), _) => compose!("not Ready since {}", since),
        (None, Some(created)) => compose!("not Ready, created {}", created),
        (None, None) => "not Ready".into(),
    }
}

/// Returns the command that shows what is wrong with the first of these pods, or with its node.
pub fn describe_first(cluster: &Cluster, pods: &[&Pod]) -> Option<Command> {
    let pod = pods.first()?;
    Some(match pod.node.as_deref() {
        Some(node) if is_problem_of_node(cluster, pod) => Command::kubectl(["describe", "node", node]),
        _ => Command::on_object("describe", "pod", &pod.namespace, &pod.name),
    })
}

/// The remedy for pods that are not Ready: repair them, or bring their nodes back.
pub fn repair(cluster: &Cluster, pods: &[&Pod]) -> String {
    let (on_ill_nodes, others): (Vec<&Pod>, Vec<&Pod>) =
        pods.iter().partition(|pod| is_problem_of_node(cluster, pod));
    let nodes: BTreeSet<&str> = on_ill_nodes.iter().filter_map(|pod| pod.node.as_deref()).collect();
    let nodes: Vec<&str> = nodes.into_iter().collect();
    let bring = (!nodes.is_empty()).then(|| format!("bring {} back", list(&nodes, ToString::to_string)));
    let repair = (!others.is_empty()).then(|| format!("repair {}", list(&others, |pod| messages::pod(pod))));
    repair.into_iter().chain(bring).collect::<Vec<_>>().join(", and ")
}

/// Whether the pod's node is not Ready, and the pod has no problem of its own.
fn is_problem_of_node(cluster: &Cluster, pod: &Pod) -> bool {
    let own = pod.trouble.as_ref().is_some_and(|trouble| trouble.restarts > 0 || trouble.waiting.is_some());
    cluster.is_on_unready_node(pod) && !own
}

/// The remedy for pods for which the scheduler finds no node.
pub fn give_a_node(pods: &[&Pod]) -> String {
    let names = list(pods, |pod| pod.name.to_string());
    format!(
        "give {names} a node: add one that fits, uncordon one that no plan drains, or relax the pod's affinity, topology spread, selector or requests"
    )
}
