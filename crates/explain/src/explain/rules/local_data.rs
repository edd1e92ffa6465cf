//! Pods that would lose the data that they keep on their node.

use super::case::Case;
use super::selection::rule;
use crate::api::{CountsOn, Eviction, Message, Outlook, PodAction, PodPolicy, PodRule, Remedy, compose};
use crate::cluster::{Cluster, LocalKind, LocalVolume, Pod, Text};
use crate::explain::facts::local_data::data_left_behind;
use crate::explain::judgement::{Explanation, Treatment};
use crate::explain::messages;

/// The data of a pod that a drain may not give up.
pub struct KeptData<'p> {
    pub empty_dirs: Vec<&'p Text>,
    /// The other volumes, in words.
    pub others: Vec<String>,
}

impl KeptData<'_> {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.empty_dirs.is_empty() && self.others.is_empty()
    }
}

/// Returns the data that keeps a pod on its node. A plan gives up the other volumes by a rule, and a command by its flag for emptyDir.
#[must_use]
pub fn kept_data<'p>(cluster: &Cluster, pod: &'p Pod, policy: &PodPolicy) -> KeptData<'p> {
    let is_kept = |volume: &&LocalVolume| match policy.empty_dir() {
        Eviction::Refuse => true,
        Eviction::IfMarkedSafe => volume.kind != LocalKind::SafeEmptyDir,
        Eviction::Evict => false,
    };
    let is_allowed = || {
        if policy.is_command {
            policy.empty_dir() == Eviction::Evict
        } else {
            rule(cluster, pod, policy).is_some_and(PodRule::accepts_losses)
        }
    };
    let mut others = data_left_behind(cluster, pod, policy.deletes_nodes);
    if !others.is_empty() && is_allowed() {
        others.clear();
    }
    KeptData { empty_dirs: pod.empty_dirs().filter(is_kept).map(|volume| &volume.name).collect(), others }
}

/// An eviction deletes data of the pod, or leaves it behind.
pub fn local_data(case: &Case<'_, '_>) -> Option<Explanation> {
    if case.treatment != Treatment::Refuse || case.action == PodAction::AwaitCompletion {
        return None;
    }
    let KeptData { empty_dirs, others } = kept_data(case.snapshot.cluster, case.pod, case.policy);
    let deleted = (!empty_dirs.is_empty()).then(|| of_empty_dirs(case.policy, &empty_dirs));
    let left = (!others.is_empty()).then(|| of_others(case.policy, &others));
    let (message, remedy) = match (left, deleted) {
        (Some((left, remedy)), Some((deleted, _))) if case.policy.is_command => {
            (compose!("{} {}", left, deleted), remedy)
        }
        (Some((left, remedy)), Some((deleted, also))) => (
            compose!("{} {}", left, deleted),
            Remedy { text: format!("{}; also, {}", remedy.text, also.text), ..remedy },
        ),
        (left, deleted) => left.or(deleted)?,
    };
    Some(Explanation { outlook: Outlook::NeverClears, message, remedy })
}

fn with_flag() -> Remedy {
    Remedy::other(
        "if all pods on its nodes may lose such data, run the drain again with --delete-emptydir-data",
    )
}

fn of_empty_dirs(policy: &PodPolicy, volumes: &[&Text]) -> (Message, Remedy) {
    let (refused, remedy) = if policy.is_command {
        ("this drain does not do that without --delete-emptydir-data", with_flag())
    } else if policy.empty_dir == Some(Eviction::IfMarkedSafe) {
        (
            "no annotation marks that as safe (spec.pods.emptyDir: IfMarkedSafe)",
            Remedy::other(
                "if the pod may lose this data, list each such volume in its annotation \
                 cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes, with commas between them",
            ),
        )
    } else {
        (
            "the plan does not allow that (spec.pods.emptyDir: Refuse)",
            Remedy::edit_plan(
                "if all pods on the plan's nodes may lose such data, set spec.pods.emptyDir: Evict in the plan",
            ),
        )
    };
    let message = compose!(
        "An eviction deletes the data in this pod's emptyDir {} {}, and {refused}.",
        if volumes.len() == 1 { "volume" } else { "volumes" },
        messages::list(volumes, ToString::to_string),
    );
    (message, remedy)
}

fn of_others(policy: &PodPolicy, volumes: &[String]) -> (Message, Remedy) {
    const ELSEWHERE: &str = "its replacement can start on another node, without that data";
    const MOVE: &str = "move the data to a volume that other nodes can use";
    let (loss, keep) = if policy.deletes_nodes {
        ("that data is deleted with the node", MOVE)
    } else if policy.counts_on == CountsOn::None {
        (ELSEWHERE, MOVE)
    } else {
        (
            ELSEWHERE,
            "tie the pod to its node with a nodeSelector for kubernetes.io/hostname, or move the data to a volume that other nodes can use",
        )
    };
    let (refused, remedy) = if policy.is_command {
        ("This drain does not allow that without --delete-emptydir-data", with_flag())
    } else {
        let allow = "if the pod may lose this data, add a rule for it with action: Evict at the top of spec.pods.rules";
        ("No rule in spec.pods.rules allows that", Remedy::other(format!("{keep}; {allow}")).or_edit_plan())
    };
    let volumes = messages::list(volumes, ToString::to_string);
    (compose!("This pod keeps data on its node, in {}, and {loss}. {refused}.", volumes), remedy)
}
