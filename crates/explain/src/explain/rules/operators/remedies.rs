//! What helps while a pod waits for its operator, and after that wait has timed out.

use drainplan_model::api::{Command, Remedy};
use drainplan_model::cluster::{Cluster, OwnerRef, Pod, System};

use crate::budget;

/// Returns the remedy while the operator may still react.
pub fn wait_for(owner: Option<&OwnerRef>, pod: &Pod) -> Remedy {
    let look = where_to_look(owner, &pod.namespace);
    Remedy::wait(format!(
        "wait for {}{}; if the pod stays, {}",
        operator_name(owner),
        ignored_cordon(pod),
        look.text
    ))
    .by(look.command)
}

/// Returns the remedy after an operator has not reacted in time. A single instance keeps its own remedy.
pub fn after_timeout(cluster: &Cluster, pod: &Pod) -> Option<Remedy> {
    if budget::blocks_as_single_instance(cluster, pod) {
        return None;
    }
    if let Some(release) = KnownRelease::of(pod) {
        return Some(release.remedy);
    }
    let owner = budget::operator(cluster, cluster.budgets_of(pod).next()?, pod);
    let look = where_to_look(owner, &pod.namespace);
    let text = format!(
        "once {} is repaired, or if it needs more time, raise spec.timeouts.operator to try this node again at once; to find out why \
         it did not react{}, {}",
        operator_name(owner),
        ignored_cordon(pod),
        look.text
    );
    Some(Remedy { text, ..look })
}

/// Says in brackets when the operator of a pod does nothing, if that is known.
fn ignored_cordon(pod: &Pod) -> String {
    System::of_member(pod)
        .and_then(|system| system.ignores_cordon)
        .map_or_default(|when| format!(" ({when})"))
}

/// The way in which a known operator lets one pod go.
pub struct KnownRelease {
    /// A sentence that says when.
    pub when: &'static str,
    /// What helps if the pod stays.
    pub remedy: Remedy,
}

impl KnownRelease {
    pub fn of(pod: &Pod) -> Option<Self> {
        let release = System::of_member(pod)?.release.as_ref()?;
        let selector = format!("{}={}", release.node_label, pod.node.as_ref()?);
        let list = Command::kubectl(["get", release.resource, "-n", &pod.namespace, "-l", &selector]);
        Some(Self { when: release.when, remedy: Remedy::run(release.remedy, list) })
    }
}

/// Returns a name such as `the operator of Cluster db`. No owner is known if only a rule of the plan tells of the operator.
pub fn operator_name(owner: Option<&OwnerRef>) -> String {
    let Some(owner) = owner else { return "the operator of this pod".to_owned() };
    if owner.is_custom() {
        format!("the operator of {} {}", owner.kind, owner.name)
    } else {
        format!("the operator that assigns roles in {} {}", owner.kind, owner.name)
    }
}

/// Points to the custom resource of an operator, or else to its log.
fn where_to_look(owner: Option<&OwnerRef>, namespace: &str) -> Remedy {
    match owner {
        Some(owner) if owner.is_custom() => {
            // Several groups may have the same kind, such as Cluster.
            let (group, _) = owner.api_version.split_once('/').unwrap_or_default();
            let kind = format!("{}.{group}", owner.kind.to_lowercase());
            Remedy::run("read its status", Command::on_object("describe", &kind, namespace, &owner.name))
        }
        _ => Remedy::other("look at the log of that operator"),
    }
}
