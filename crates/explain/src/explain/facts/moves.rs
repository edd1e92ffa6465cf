//! Whether a pod needs a replacement that starts first, and whether it can have one. Plans, `unblock` and forecasts all ask here.

use std::sync::Arc;

use drainplan_model::api::words::{count, list};
use drainplan_model::api::{Loss, NodeFate, after, names};
use drainplan_model::cluster::{Cluster, Pdb, Pod, PodKey, PodPhase, Selector, Text, Workload};
use jiff::{SignedDuration, Timestamp};

use super::budget::BudgetDetails;
use super::{owners, unready};
use crate::budget;
use crate::explain::clock::Clock;
use crate::explain::losses::losses;
use crate::explain::messages;
use crate::scheduler::{gathers_against, is_tied_to, may_get_new_node, repels_twin};

/// A pod that has not been Ready for so long is not expected to recover.
const UNREADY_FOR_GOOD: SignedDuration = SignedDuration::from_mins(10);

/// Why the replacement of a pod has to start first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// No eviction can ever succeed, so its ReplicaSet has to remove the pod.
    Removal,
    /// Its budget allows an eviction only with one more healthy pod.
    ExtraPod,
    /// It is the only pod of its Deployment, and has no budget.
    OnlyPod,
    /// Its budget lets the pods of the node go, but not in time.
    Speed,
}

/// A ResourceQuota that refuses the replacement of a pod, for as long as that pod exists.
#[derive(Debug, Clone)]
pub struct FullQuota {
    name: Text,
    pub why: String,
    pub remedy: String,
}

impl FullQuota {
    /// Whether this quota is the cause in a text that says why a replacement does not start. The text may quote the API server.
    #[must_use]
    pub fn is_cause_in(&self, text: &str) -> bool {
        text.contains(&self.why) || text.contains(&format!("exceeded quota: {},", self.name))
    }
}

/// The owners between which a pod can move.
#[derive(Debug, Clone, Copy)]
pub struct Owners<'a> {
    pub set: &'a Arc<Workload>,
    pub deployment: &'a Arc<Workload>,
}

impl<'a> Owners<'a> {
    #[must_use]
    pub fn of(cluster: &'a Cluster, pod: &Pod) -> Option<Self> {
        Some(Self { set: cluster.replica_set_of(pod)?, deployment: cluster.deployment_of(pod)? })
    }

    /// Whether the Deployment wants pods of another ReplicaSet.
    #[must_use]
    pub fn is_in_rollout(self, cluster: &Cluster) -> bool {
        cluster.replica_sets_of(&self.deployment.uid).any(|set| set.replicas > 0 && set.uid != self.set.uid)
    }

    /// Returns the pods that the ReplicaSet counts.
    pub fn active_pods(self, cluster: &'a Cluster) -> impl Iterator<Item = &'a Arc<Pod>> {
        cluster.pods_of(&self.set.uid).filter(|pod| pod.is_active())
    }

    /// Whether the ReplicaSet has as many pods as it wants, and all pass a test.
    pub fn has_all(self, cluster: &'a Cluster, test: impl Fn(&Pod) -> bool) -> bool {
        let wanted = usize::try_from(self.set.replicas).unwrap_or(0);
        self.active_pods(cluster).count() == wanted && self.active_pods(cluster).all(|pod| test(pod))
    }

    /// Returns why the ReplicaSet cannot create a pod that it lacks.
    #[must_use]
    pub fn refusal(self, cluster: &Cluster) -> Option<String> {
        let why = self.set.replica_failure.as_deref()?;
        if self.has_all(cluster, |_| true) {
            return None;
        }
        Some(format!("its ReplicaSet cannot create a new pod (“{why}”)"))
    }

    /// Returns the quota that would refuse the replacement of a pod. Its numbers may be some seconds old, so only previews and remedies ask.
    #[must_use]
    pub fn full_quota(cluster: &Cluster, pod: &Pod, clock: &Clock) -> Option<FullQuota> {
        let quotas = &cluster.intermediaries().admission.quotas;
        let full = Vec::from_iter(quotas.iter().filter(|quota| quota.exceeded_by_twin(pod, &[]).is_some()));
        if full.is_empty() {
            return None;
        }
        let pods = cluster.pods_in(&pod.namespace).map(AsRef::as_ref);
        let replaced: Vec<&Pod> = pods.filter(|other| Self::counts_twice(cluster, other, clock)).collect();
        full.into_iter().find_map(|quota| {
            let entry = quota.exceeded_by_twin(pod, &replaced)?;
            Some(FullQuota {
                name: quota.name.clone(),
                why: format!(
                    "ResourceQuota {} has no room for a replacement beside the pod ({entry})",
                    quota.name
                ),
                remedy: format!(
                    "raise {entry} in ResourceQuota {}/{}, so that one more pod fits",
                    quota.namespace, quota.name
                ),
            })
        })
    }

    /// Whether a quota counts both a pod that is leaving and its replacement. It counts no pod whose grace period has ended.
    fn counts_twice(cluster: &Cluster, pod: &Pod, clock: &Clock) -> bool {
        let is_leaving = pod.deletion.map_or(pod.moving.is_some(), |deletion| !clock.has_come(deletion.at));
        is_leaving
            && !pod.finished()
            && Owners::of(cluster, pod).is_some_and(|owners| owners.has_all(cluster, |_| true))
    }

    /// Returns why a replacement does not start by itself.
    #[must_use]
    pub fn trouble(self, cluster: &Cluster) -> Option<String> {
        self.refusal(cluster).or_else(|| {
            let pod = self.active_pods(cluster).find(|pod| pod.is_failing() || pod.finds_no_node())?;
            Some(format!("pod {} is not Ready ({})", pod.name, unready::cause(cluster, pod)?))
        })
    }

    /// Whether a pod has been Ready for the `minReadySeconds` of the Deployment.
    pub fn is_available(self, pod: &Pod, clock: &Clock) -> bool {
        let wait = self.deployment.min_ready_seconds;
        let since = Timestamp::from_second(i64::from(pod.running.ready_since) + i64::from(wait));
        pod.ready && (wait == 0 || since.is_ok_and(|since| clock.has_come(since)))
    }
}

/// Whether a running pod is not Ready, and will not be without a repair.
pub fn is_unready_for_good(pod: &Pod, clock: &Clock) -> bool {
    let since = pod.trouble.as_ref().and_then(|trouble| trouble.unready_since);
    !pod.ready
        && pod.phase == PodPhase::Running
        && (pod.is_failing() || since.is_some_and(|since| clock.has_come(after(since, UNREADY_FOR_GOOD))))
}

/// Returns how many pods of a budget will not be healthy without a repair, or without a node that nobody adds.
pub fn broken(cluster: &Cluster, details: &BudgetDetails<'_>, clock: &Clock) -> i32 {
    let failing =
        details.unhealthy.failing.iter().filter(|pod| pod.is_failing() || is_unready_for_good(pod, clock));
    let pending =
        details.unhealthy.unschedulable.iter().filter(|pod| has_no_node_for_good(cluster, pod, clock));
    i32::try_from(failing.count() + pending.count()).unwrap_or(i32::MAX)
}

fn has_no_node_for_good(cluster: &Cluster, pod: &Pod, clock: &Clock) -> bool {
    let has_waited = || pod.created.is_some_and(|created| clock.has_come(after(created, UNREADY_FOR_GOOD)));
    pod.finds_no_node() && (!may_get_new_node(cluster, pod) || has_waited())
}

/// Returns the owners of a pod, or why the pod and its Deployment allow no move.
pub fn owners<'a>(cluster: &'a Cluster, pod: &Pod, clock: &Clock) -> Result<Owners<'a>, String> {
    let Some(owner) = &pod.owner else { return Err("the pod has no controller".to_owned()) };
    let name = || owners::top_name(cluster, owner);
    let Some(owners) = Owners::of(cluster, pod) else {
        return Err(format!("{} is not a Deployment", name()));
    };
    if owners.is_in_rollout(cluster) {
        return Err(format!("{} is in a rollout, which has to end first", name()));
    }
    if owners.deployment.surge.max == 0 {
        return Err(format!("{} has the strategy Recreate, or maxSurge: 0", name()));
    }
    // A replacement that runs has answered these questions.
    if pod.moving.is_none()
        && let Some(why) =
            volume_without_twin(cluster, pod, clock).or_else(|| no_place(cluster, pod, owners, clock))
    {
        return Err(why);
    }
    if pod.deletion_cost != 0 && !pod.is_deleted_first() {
        return Err(format!(
            "the pod has a deletion cost of its own ({}), and the move would overwrite it",
            names::DELETION_COST
        ));
    }
    let mut services = cluster.intermediaries().revision_services.iter();
    if let Some(service) =
        services.find(|it| it.namespace == pod.namespace && it.selector.matches(&pod.labels))
    {
        return Err(format!(
            "Service {} selects the label {}, which a move removes",
            service.name,
            names::TEMPLATE_HASH
        ));
    }
    Ok(owners)
}

/// Names a volume that a twin of the pod on another node could not use, or in which it would find no data.
fn volume_without_twin(cluster: &Cluster, pod: &Pod, clock: &Clock) -> Option<String> {
    let losses = losses(cluster, pod, true, NodeFate::Deleted, clock);
    if let Some(data) = losses.iter().find(|loss| loss.kind() == Loss::NodeData) {
        return Some(format!("a second pod would serve without the data in {}", list(&data.details())));
    }
    volume_for_one_node(cluster, pod)
}

/// Whether the Deployment of a pod must not have a second replica, by its strategy or its volumes.
#[must_use]
pub fn runs_only_once(cluster: &Cluster, pod: &Pod) -> bool {
    cluster
        .deployment_of(pod)
        .is_some_and(|of| of.surge.recreates || volume_for_one_node(cluster, pod).is_some())
}

fn volume_for_one_node(cluster: &Cluster, pod: &Pod) -> Option<String> {
    let is_shared = |claim: &PodKey| {
        let volume = cluster.volumes.of_claim(claim);
        volume.is_some_and(|volume| volume.shared && (!volume.has_one_writer || pod.only_reads(claim)))
    };
    if let Some(claim) = pod.lasting_claims().find(|claim| !is_shared(claim)) {
        return Some(format!(
            "the volume of PersistentVolumeClaim {} cannot be used on two nodes",
            claim.name
        ));
    }
    pod.has_exclusive_disk
        .then(|| "the disk that the pod names in spec.volumes cannot be used on two nodes".to_owned())
}

/// Says why the replacement of a pod would not run on another node, or not on a suitable one.
fn no_place(cluster: &Cluster, pod: &Pod, owners: Owners<'_>, clock: &Clock) -> Option<String> {
    let node = pod.node.as_ref().and_then(|name| cluster.node(name));
    if let Some(node) = node.filter(|node| is_tied_to(cluster, pod, node)) {
        return Some(format!("the pod can run only on node {}", node.name));
    }
    if pod.tolerates_cordon() {
        return Some(RETURNS_TO_NODE.to_owned());
    }
    if cluster.extra_pods_of(&owners.deployment.uid).next().is_some() {
        return None;
    }
    if let Some(pending) =
        owners.active_pods(cluster).find(|other| has_no_node_for_good(cluster, other, clock))
    {
        return Some(format!("pod {} finds no node, and neither would a replacement", pending.name));
    }
    if let Some(key) = repels_twin(cluster, pod) {
        return Some(format!(
            "its anti-affinity allows one replica for each {key}, and each has one already"
        ));
    }
    gathers_against(cluster, pod).map(|key| {
        format!(
            "all replicas could end up with the same {key}, because their topology spread counts the moving pod; add matchLabelKeys: \
             [{}] to that constraint",
            names::TEMPLATE_HASH
        )
    })
}

/// Why neither a move nor a restart frees the node of a pod.
pub const RETURNS_TO_NODE: &str = "the pod tolerates the cordon, so the new pod may run on the same node";

/// Returns why one of its budgets forbids the move of a pod.
pub fn obstacle_of_budget(
    cluster: &Cluster,
    details: &BudgetDetails<'_>,
    (owners, need): (Owners<'_>, Need),
    pod: &Pod,
    clock: &Clock,
) -> Option<String> {
    let budget: &Pdb = details.budget;
    let name = || messages::budget(budget);
    if budget.selector.as_ref().is_some_and(Selector::reads_template_hash) {
        return Some(format!(
            "PDB {} selects the label {}, which a move removes",
            name(),
            names::TEMPLATE_HASH
        ));
    }
    if !budget.selects(&owners.set.template_labels) {
        return Some(format!("PDB {} would not select the replacement", name()));
    }
    let best = &details.state.best_case;
    let may_open = budget.status.sync_failed.is_none() && !best.neither_field;
    let others = details.owners.iter().filter(|owner| owner.uid != owners.deployment.uid);
    let mut others = others.flat_map(|owner| &owner.pods).chain(&details.unowned);
    let may_be_taken =
        |other: &&&Pod| other.is_active() && budget::verdict(cluster, other).budgets.len() == 1;
    if let Some(other) = others.find(|other| may_open && may_be_taken(other)) {
        return Some(format!(
            "PDB {} also selects pod {} of another workload, which a drain could evict instead",
            name(),
            other.name
        ));
    }
    // Its own replacement may be among them, and has its time.
    let broken = if pod.moving.is_some() { 0 } else { broken(cluster, details, clock) };
    let needs_all = need == Need::Removal || best.healthy.saturating_sub(broken) < best.required;
    (pod.ready && broken > 0 && needs_all).then(|| {
        format!("PDB {} has {}, which one more pod does not make up for", name(), count(broken, "broken pod"))
    })
}
