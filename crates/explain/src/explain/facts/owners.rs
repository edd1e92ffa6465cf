//! The owners of pods: how many pods they want and have, and how messages name them.

use std::sync::Arc;

use drainplan_model::cluster::{Cluster, OwnerRef, Pdb, Pod, Scale, Text, Workload, WorkloadKind};

use crate::budget::{self, DesiredReplicas};
use crate::explain::messages::{self, count};
use crate::memory::Anomaly;

/// An owner of pods that a budget selects. A Deployment stands for its ReplicaSets.
pub struct Owner<'a> {
    pub kind: Text,
    pub name: Text,
    pub uid: Text,
    /// How many pods the owner wants, where that is known.
    pub replicas: Option<i32>,
    /// The owner's scale could not be read.
    pub unread: bool,
    /// Why the owner cannot create pods, in its own words.
    pub failure: Option<&'a Text>,
    /// The owner's pods that the budget selects, by name.
    pub pods: Vec<&'a Pod>,
}

impl Owner<'_> {
    /// `Deployment web`.
    pub fn name(&self) -> String {
        format!("{} {}", self.kind, self.name)
    }
    /// `Deployment web (3 replicas)`.
    pub fn with_replicas(&self) -> String {
        match self.replicas {
            Some(replicas) => format!("{} ({})", self.name(), count(replicas, "replica")),
            // Without a scale only the pods that exist count.
            None => format!("{} (no scale; {} here)", self.name(), count(self.pods.len(), "pod")),
        }
    }
    /// `Deployment web (3 replicas, of which the budget selects 1)`.
    pub fn with_selected_replicas(&self, cluster: &Cluster, budget: &Pdb) -> String {
        let selected = self.pods.iter().filter(|pod| !pod.finished()).count();
        let leaves_out = |of: &&Arc<Workload>| {
            !budget.selects(&of.template_labels)
                && usize::try_from(of.replicas).is_ok_and(|replicas| selected < replicas)
        };
        match cluster.workload(&self.uid).filter(leaves_out) {
            Some(workload) => {
                let own = self.name();
                let wants = count(workload.replicas, "replica");
                format!("{own} ({wants}, of which the PDB selects {selected})")
            }
            None => self.with_replicas(),
        }
    }
    /// Whether the budget selects fewer pods of the owner than it wants. Only then [`Self::shortage`] is worth its time.
    pub fn may_lack_pods(&self) -> bool {
        let alive = self.pods.iter().filter(|pod| !pod.finished() && !pod.terminating()).count();
        self.replicas.and_then(|replicas| usize::try_from(replicas).ok()).is_some_and(|wants| alive < wants)
    }
    /// Returns how many pods the owner has and wants, when it has fewer. Pods that the budget does not select count too,
    /// finished and terminating ones do not.
    pub fn shortage(&self, cluster: &Cluster) -> Option<Shortage> {
        let namespace = &self.pods.first()?.namespace;
        let wants = usize::try_from(self.replicas?).ok()?;
        let has = alive(cluster, namespace, &self.uid).count();
        (has < wants).then_some(Shortage { has, wants })
    }
}

/// The numbers of an owner that has fewer pods than it wants.
#[derive(Clone, Copy)]
pub struct Shortage {
    has: usize,
    wants: usize,
}

impl Shortage {
    pub fn missing(self) -> usize {
        self.wants.saturating_sub(self.has)
    }
    /// `Deployment web has 2 of 3 pods`.
    pub fn of(self, owner: &Owner<'_>) -> String {
        format!("{} has {} of {} pods", owner.name(), self.has, self.wants)
    }
}

/// The numbers of an owner that has more pods than it wants.
pub struct Surplus {
    /// The uid of the owner.
    pub owner: Text,
    wants: i32,
    has: usize,
    pub anomaly: Arc<Anomaly>,
}

impl Surplus {
    /// `ReplicaSet web-7d of Deployment web is scaling down from 2 to 1 pod`.
    pub fn of(&self, cluster: &Cluster, owner: &OwnerRef) -> String {
        let wants = count(self.wants, "pod");
        format!("{} is scaling down from {} to {wants}", with_parent(cluster, owner), self.has)
    }
}

/// Returns the numbers of an owner when it has more pods than it wants.
pub fn surplus(cluster: &Cluster, namespace: &Text, owner: &OwnerRef) -> Option<Surplus> {
    let wants = replicas(cluster, owner, cluster.workload(&owner.uid).map(AsRef::as_ref))?;
    let alive = || alive(cluster, namespace, &owner.uid);
    let has = alive().count();
    usize::try_from(wants).is_ok_and(|wants| wants < has).then(|| {
        let mut pods: Vec<Text> = alive().map(|pod| pod.name.clone()).collect();
        pods.sort();
        let owner = owner.uid.clone();
        Surplus { owner: owner.clone(), wants, has, anomaly: Arc::new(Anomaly::Surplus { owner, pods }) }
    })
}

/// The pods of an owner that are neither finished nor terminating, whatever budget selects them.
pub fn alive<'a>(
    cluster: &'a Cluster,
    namespace: &'a Text,
    owner: &str,
) -> impl Iterator<Item = &'a Arc<Pod>> {
    let here = cluster.pods_of(owner).filter(move |pod| pod.namespace == *namespace);
    here.filter(|pod| !pod.finished() && !pod.terminating())
}

/// The program that creates and deletes the pods of an owner.
pub fn controller_of(cluster: &Cluster, uid: &Text, name: &str) -> String {
    if cluster.workload(uid).is_some() || cluster.job(uid).is_some() {
        return "kube-controller-manager".to_owned();
    }
    format!("the controller of {name}")
}

/// Returns the owners of a budget's pods by kind and name, and the pods without an owner.
pub fn of_budget<'a>(cluster: &'a Cluster, budget: &'a Pdb) -> (Vec<Owner<'a>>, Vec<&'a Pod>) {
    let mut owners = Vec::<Owner<'a>>::new();
    let mut unowned = Vec::new();
    for pod in budget::selected(cluster, budget) {
        let Some(reference) = pod.owner.as_deref() else {
            unowned.push(&**pod);
            continue;
        };
        let (top, workload) = top(cluster, reference);
        if let Some(known) = owners.iter_mut().find(|known| known.uid == top.uid) {
            known.pods.push(pod);
        } else {
            let failure = cluster.workload(&reference.uid).and_then(|of| of.replica_failure.as_ref());
            owners.push(Owner {
                kind: top.kind.clone(),
                name: top.name.clone(),
                uid: top.uid.clone(),
                replicas: replicas(cluster, top, workload),
                unread: budget::desired_replicas(cluster, &top.api_version, &top.kind, &top.uid)
                    == DesiredReplicas::Unread,
                failure: workload.and_then(|workload| workload.replica_failure.as_ref()).or(failure),
                pods: vec![pod],
            });
        }
    }
    owners.sort_by(|a, b| (&a.kind, &a.name).cmp(&(&b.kind, &b.name)));
    (owners, unowned)
}

/// Returns the Deployment of a ReplicaSet, and any other owner itself: what people have written.
pub fn top<'a>(cluster: &'a Cluster, reference: &'a OwnerRef) -> (&'a OwnerRef, Option<&'a Workload>) {
    let workload = cluster.workload(&reference.uid).map(AsRef::as_ref);
    let above = workload.and_then(|workload| workload.owner.as_deref());
    match above.and_then(|above| cluster.workload(&above.uid).map(|deployment| (above, deployment))) {
        Some((above, deployment)) => (above, Some(deployment)),
        None => (reference, workload),
    }
}

/// The owner as people know it: `Deployment web` or `Rollout web` for each of its ReplicaSets.
pub fn top_name(cluster: &Cluster, owner: &OwnerRef) -> String {
    let (top, workload) = top(cluster, owner);
    let set = workload.filter(|workload| workload.kind == WorkloadKind::ReplicaSet);
    let top = set.and_then(|set| set.owner.as_deref()).unwrap_or(top);
    format!("{} {}", top.kind, top.name)
}

/// `ReplicaSet web-7d of Deployment web`.
pub fn with_parent(cluster: &Cluster, owner: &OwnerRef) -> String {
    let own = format!("{} {}", owner.kind, owner.name);
    let top = top_name(cluster, owner);
    if own == top { own } else { format!("{own} of {top}") }
}

/// Returns how many pods an owner wants, where that is known.
pub fn replicas(cluster: &Cluster, owner: &OwnerRef, workload: Option<&Workload>) -> Option<i32> {
    match (workload, cluster.scale(&owner.uid)) {
        (Some(workload), _) => Some(workload.replicas),
        (None, Some(Scale::Replicas { replicas, .. })) => Some(*replicas),
        _ => None,
    }
}

/// Why an owner creates no pod, in its own words or those of its ReplicaSets.
pub fn failure<'a>(cluster: &'a Cluster, owner: &OwnerRef) -> Option<&'a str> {
    let own = cluster.workload(&owner.uid).and_then(|of| of.replica_failure.as_deref());
    own.or_else(|| cluster.replica_sets_of(&owner.uid).filter_map(|set| set.replica_failure.as_deref()).min())
}

/// The remedy where several budgets select the same pods and an operator writes one of them: it would write it again.
pub fn keep_operators_budget(budgets: &[&Pdb], pods: &str) -> Option<String> {
    let (operated, others): (Vec<&Pdb>, Vec<&Pdb>) =
        budgets.iter().partition(|budget| budget.operator.is_some());
    let (first, owner) = operated.first().and_then(|budget| Some((budget, budget.operator.as_ref()?)))?;
    let owner = format!("{} {}", owner.kind, owner.name);
    Some(if others.is_empty() {
        format!("ask the team that runs the operator of {owner} why it writes several PDBs for {pods}")
    } else {
        let selectors = if others.len() == 1 { "its selector" } else { "their selectors" };
        format!(
            "delete {}, or exclude {pods} from {selectors}: the operator of {owner} needs {}",
            messages::list(&others, |budget| messages::budget(budget)),
            messages::budget(first)
        )
    })
}
