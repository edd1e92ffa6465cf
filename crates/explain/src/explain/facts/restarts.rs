//! When a pod may be deleted past its PDBs: only while it is the only one of their pods that is down.

use drainplan_model::api::words::span;
use drainplan_model::api::{Command, names};
use drainplan_model::cluster::{Cluster, Pod, PreStop, Selector, Startup, Text};
use jiff::{SignedDuration, Timestamp};

use crate::explain::clock::Clock;
use crate::scheduler::is_tied_to;

/// What the other pods of one PDB must be like when a pod is deleted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Quorum {
    /// The name of the PDB.
    pub budget: Text,
    pub selector: Selector,
    /// How many of them must be available.
    pub others: usize,
    /// For how long a pod is Ready before it is available.
    pub min_ready_seconds: u32,
}

impl Quorum {
    /// Whether enough of the PDB's `pods` are available without the pod with this uid, and no other one is marked.
    pub fn holds_without<'p>(&self, uid: &str, pods: impl Iterator<Item = &'p Pod>, clock: &Clock) -> bool {
        let others: Vec<&Pod> = pods.filter(|other| *other.uid != *uid && other.is_active()).collect();
        others.iter().all(|other| other.restart_mark.is_none())
            && others.iter().filter(|other| self.is_available(other, clock)).count() >= self.others
    }

    #[must_use]
    pub fn is_available(&self, pod: &Pod, clock: &Clock) -> bool {
        let since = i64::from(pod.running.ready_since) + i64::from(self.min_ready_seconds);
        let has_lasted = || Timestamp::from_second(since).is_ok_and(|since| clock.has_come(since));
        pod.ready && pod.is_active() && (self.min_ready_seconds == 0 || has_lasted())
    }
}

/// Why it is not the turn of a pod yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AwaitedSibling {
    /// Such as `pod shop/db-0 is not Ready`.
    pub why: String,
    /// Whether time alone is expected to help.
    pub will_pass: bool,
}

/// The restart of a pod that no eviction and no move can free.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Restart {
    /// Why the pod cannot be restarted, whoever allows it.
    pub obstacle: Option<String>,
    /// Whether a rule or a flag allows it.
    pub is_allowed: bool,
    /// Whether its namespace does.
    pub is_labelled: bool,
    /// What it costs, such as `its workload is down for about 40s`.
    pub cost: String,
}

impl Restart {
    /// Whether the restart comes when it is the pod's turn.
    #[must_use]
    pub fn is_granted(&self) -> bool {
        self.obstacle.is_none() && self.is_allowed && self.is_labelled
    }
}

/// Whether the label of a namespace allows the deletion of its pods.
#[must_use]
pub fn allows_deletions(cluster: &Cluster, namespace: &str) -> bool {
    let labels = cluster.namespace(namespace).map(|namespace| &namespace.labels);
    labels.and_then(|labels| labels.get(names::ALLOW_DELETE)).is_some_and(|value| &**value == "true")
}

/// Returns the command that gives a namespace that label.
#[must_use]
pub fn deletion_consent(namespace: &str) -> Command {
    Command::kubectl([
        "label",
        "namespace",
        namespace,
        &format!("{}=true", names::ALLOW_DELETE),
        "--overwrite",
    ])
}

/// Says for how long the workload of a pod lacks that pod.
#[must_use]
pub fn cost(cluster: &Cluster, pod: &Pod) -> String {
    let node = pod.node.as_ref().and_then(|name| cluster.node(name));
    let awaits_its_node = node.is_some_and(|node| is_tied_to(cluster, pod, node));
    let replicas = || cluster.workload_of(pod).into_iter().flat_map(|owner| cluster.pods_of(&owner.uid));
    let wanted = pod.owner.as_ref().and_then(|owner| cluster.workload(&owner.uid)).map(|it| it.replicas);
    let pause = if let PreStop::Pause(seconds) = pod.pre_stop { seconds } else { 0 };
    let time = match Startup::usual(cluster, replicas().map(AsRef::as_ref)) {
        _ if awaits_its_node => "until the node is back".to_owned(),
        Some(start) => format!("for about {}", span(start + SignedDuration::from_secs(i64::from(pause) + 1))),
        None => "until the new pod is Ready".to_owned(),
    };
    let is_only_pod = wanted.map_or_else(|| replicas().nth(1).is_none(), |replicas| replicas == 1);
    if is_only_pod {
        format!("the workload is down {time}")
    } else {
        format!("the workload is short of one pod {time}")
    }
}
