//! The limits of a simulation. Its memory and time follow from the objects that exist, never from a number in one of them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use drainplan_model::api::{DrainPlan, visible_line};
use drainplan_model::cluster::{Cluster, Node, OwnerRef, Pod, Scale, Text, Workload};
use drainplan_planner::planner::selects;
use jiff::Timestamp;

/// How many pods that are wanted and do not exist a simulation creates, for all workloads together.
const MAX_MISSING_PODS: u64 = 5_000;
/// How many events a simulation handles: some in any case, and more for each node and pod. A day without a change has about
/// 3,000 events, and the move of a pod about 30.
const STEPS: u64 = 200_000;
const STEPS_PER_NODE: u64 = 5_000;
const STEPS_PER_POD: u64 = 200;
/// When a simulation may start: from 1970 until 9000. Times end with the year 9999.
const STARTS: Range<Timestamp> = Timestamp::UNIX_EPOCH..Timestamp::constant(221_845_392_000, 0);

/// The limit that a forecast would exceed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Limit {
    #[error(
        "{workload} lacks {missing} pods, and a forecast simulates at most {MAX_MISSING_PODS} missing pods of all workloads together"
    )]
    MissingPods {
        /// Kind, namespace and name.
        workload: String,
        missing: u64,
    },
    #[error("its simulation has not ended after {0} steps")]
    Steps(u64),
    #[error("a forecast cannot start at {0}")]
    Start(Timestamp),
}

/// A copy of a cluster that is small enough to be simulated.
pub struct Bounded {
    pub cluster: Cluster,
    pub max_steps: u64,
}

/// A workload as people know it: a Deployment stands for its ReplicaSets.
struct Demand<'a> {
    namespace: &'a Text,
    owner: &'a OwnerRef,
    pods: Vec<&'a Arc<Pod>>,
}

/// Copies a cluster. If too many pods are missing, the workloads that lack the most keep the pods that they have. That must not
/// matter to the plan.
pub fn bound(cluster: &Cluster, plan: &DrainPlan, now: Timestamp) -> Result<Bounded, Limit> {
    // A node in progress stays in its plan, whatever becomes of its labels.
    let listed = plan.status.iter().flat_map(|status| &status.nodes);
    let started: BTreeSet<&str> =
        listed.filter(|node| node.phase.is_in_progress()).map(|node| node.name.as_str()).collect();
    bound_for(cluster, |node| started.contains(&*node.name) || selects(&plan.spec.nodes, node), now)
}

/// Copies a cluster like [`bound`], for the drain of some nodes.
pub fn bound_for(
    cluster: &Cluster,
    is_drained: impl Fn(&Node) -> bool,
    now: Timestamp,
) -> Result<Bounded, Limit> {
    if !STARTS.contains(&now) {
        return Err(Limit::Start(now));
    }
    let mut demands: Vec<(u64, Demand<'_>)> =
        demands(cluster).map(|demand| (demand.missing(cluster), demand)).collect();
    demands.sort_by_key(|(missing, demand)| (*missing, demand.namespace, &demand.owner.name));
    let mut added = 0;
    let fitting = demands.iter().take_while(|(missing, _)| {
        let fits = added + missing <= MAX_MISSING_PODS;
        added += if fits { *missing } else { 0 };
        fits
    });
    let fitting = fitting.count();
    let mut copy = cluster.clone();
    if fitting < demands.len() {
        let reach = Reach::of(cluster, is_drained);
        for (missing, demand) in demands.iter().skip(fitting).rev() {
            if demand.pods.iter().any(|pod| reach.includes(cluster, pod)) {
                return Err(Limit::MissingPods { workload: demand.name(), missing: *missing });
            }
            demand.keep_present_pods(&mut copy);
        }
    }
    let nodes = count(cluster.node_count());
    let pods = count(cluster.pod_count_of_all()) + added;
    Ok(Bounded { cluster: copy, max_steps: STEPS + STEPS_PER_NODE * nodes + STEPS_PER_POD * pods })
}

/// Returns the workloads that have pods. The simulation creates no pods for others, because it has no model for them.
fn demands(cluster: &Cluster) -> impl Iterator<Item = Demand<'_>> {
    let mut demands: BTreeMap<&Text, Demand<'_>> = BTreeMap::new();
    for pod in cluster.pods() {
        let Some(owner) = cluster.workload_of(pod) else { continue };
        let new = || Demand { namespace: &pod.namespace, owner, pods: Vec::new() };
        demands.entry(&owner.uid).or_insert_with(new).pods.push(pod);
    }
    demands.into_values()
}

impl Demand<'_> {
    fn name(&self) -> String {
        visible_line(&format!("{} {}/{}", self.owner.kind, self.namespace, self.owner.name)).into_owned()
    }

    /// Returns how many pods each controller has, by its uid, and how many they have together.
    fn present(&self) -> (BTreeMap<&Text, i32>, i32) {
        let mut present: BTreeMap<&Text, i32> = BTreeMap::new();
        for pod in &self.pods {
            let Some(controller) = &pod.owner else { continue };
            *present.entry(&controller.uid).or_default() += i32::from(!pod.terminating() && !pod.finished());
        }
        let all = present.values().sum();
        (present, all)
    }

    /// Returns how many more pods the workload wants, or its ReplicaSets if they want more.
    fn missing(&self, cluster: &Cluster) -> u64 {
        let missing = |uid: &Text, has: i32| {
            let wants = match (cluster.workload(uid), cluster.scale(uid)) {
                (Some(workload), _) => workload.replicas,
                (None, Some(Scale::Replicas { replicas, .. })) => *replicas,
                _ => 0,
            };
            u64::try_from(wants.saturating_sub(has)).unwrap_or(0)
        };
        let (present, all) = self.present();
        let of_controllers: u64 = present.into_iter().map(|(uid, has)| missing(uid, has)).sum();
        of_controllers.max(missing(&self.owner.uid, all))
    }

    /// Lets the workload want as many pods as it has.
    fn keep_present_pods(&self, cluster: &mut Cluster) {
        let (present, all) = self.present();
        for (uid, replicas) in present.into_iter().chain([(&self.owner.uid, all)]) {
            if let Some(workload) = cluster.workload(uid) {
                cluster.apply_workload(Workload { replicas, ..Workload::clone(workload) });
            } else if let Some(Scale::Replicas { uid: reported, .. }) = cluster.scale(uid) {
                cluster.record_scale(uid.clone(), Scale::Replicas { uid: reported.clone(), replicas });
            }
        }
    }
}

/// The nodes of a plan, and the budgets of their pods.
struct Reach<'a> {
    nodes: BTreeSet<&'a Text>,
    budgets: BTreeSet<(&'a Text, &'a Text)>,
}

impl<'a> Reach<'a> {
    fn of(cluster: &'a Cluster, is_drained: impl Fn(&Node) -> bool) -> Self {
        let nodes: BTreeSet<&Text> =
            cluster.nodes().filter(|node| is_drained(node)).map(|node| &node.name).collect();
        let budgets =
            nodes.iter().flat_map(|node| cluster.pods_on(node)).flat_map(|pod| cluster.budgets_of(pod));
        let budgets = budgets.map(|budget| (&budget.namespace, &budget.name)).collect();
        Self { nodes, budgets }
    }

    /// Whether the plan evicts the pod, or another pod of its budget.
    fn includes(&self, cluster: &Cluster, pod: &Pod) -> bool {
        pod.node.as_ref().is_some_and(|node| self.nodes.contains(node))
            || cluster.budgets_of(pod).any(|budget| self.budgets.contains(&(&budget.namespace, &budget.name)))
    }
}

fn count(number: usize) -> u64 {
    u64::try_from(number).unwrap_or(u64::MAX)
}
