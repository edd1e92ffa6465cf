//! The data that an upgrade deletes with the disks of its nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::explain::losses::losses;
use drainplan_explain::explain::{Clock, PodLoss};
use drainplan_explain::scheduler::is_local_to;
use drainplan_model::api::words::{list, plural};
use drainplan_model::api::{ImpactKind, Loss, Message, NodeFate, Problem, Remedy};
use drainplan_model::cluster::{Cluster, Node, PersistentVolume, Pod, Text};
use jiff::Timestamp;

use crate::forecast::answer::objects::{ObjectName, PoolProblem};
use crate::forecast::question::pool::Pool;

const HOSTNAME: &str = "kubernetes.io/hostname";

/// The bound PersistentVolumes that only one node can use, by the name of that node.
pub struct LocalVolumes<'c>(BTreeMap<&'c Text, Vec<&'c PersistentVolume>>);

impl<'c> LocalVolumes<'c> {
    pub fn of(cluster: &'c Cluster) -> Self {
        let by_host: BTreeMap<&Text, &Node> =
            cluster.nodes().filter_map(|node| Some((node.labels.get(HOSTNAME)?, &**node))).collect();
        let mut volumes: BTreeMap<&Text, Vec<_>> = BTreeMap::new();
        for volume in cluster.volumes.persistent().filter(|volume| volume.claim.is_some() && !volume.released)
        {
            let mut named = volume.nodes.iter().flat_map(|term| {
                term.labels
                    .requirements
                    .iter()
                    .flat_map(|wanted| &wanted.values)
                    .chain(term.names.iter().flatten())
            });
            let node = named.find_map(|name| {
                let node = by_host.get(name).copied().or(cluster.node(name).map(AsRef::as_ref))?;
                is_local_to(volume, node).then_some(node)
            });
            if let Some(node) = node {
                volumes.entry(&node.name).or_default().push(volume);
            }
        }
        Self(volumes)
    }

    /// Returns one error for each workload with data on the nodes of a pool, and one for each claim that no moving pod uses.
    pub fn problems(&self, cluster: &Cluster, pool: &Pool<'_>, now: Timestamp) -> Vec<PoolProblem> {
        let mut found: BTreeMap<ObjectName, (BTreeSet<String>, BTreeSet<&Text>)> = BTreeMap::new();
        for node in &pool.nodes {
            let of_pods = on_node(cluster, node, now).filter_map(|(pod, loss)| match loss {
                PodLoss::NodeData(volumes) => Some((ObjectName::of_workload(cluster, pod), volumes)),
                _ => None,
            });
            let others = self.0.get(&node.name).into_iter().flatten().filter_map(|volume| {
                let claim = volume.claim.as_ref()?;
                let settles = |pod: &Arc<Pod>| {
                    pod.claim_keys().any(|own| own == *claim)
                        && (pod.is_ephemeral(claim) || !(pod.stays() || pod.is_pinned() || pod.finished()))
                };
                if cluster.pods_on(&node.name).any(settles) {
                    return None;
                }
                let object = ObjectName::new("PersistentVolumeClaim", Some(&claim.namespace), &claim.name);
                Some((
                    object,
                    vec![format!(
                        "PersistentVolume {} (claim {}/{})",
                        volume.name, claim.namespace, claim.name
                    )],
                ))
            });
            for (object, volumes) in of_pods.chain(others) {
                let (all, nodes) = found.entry(object).or_default();
                all.extend(volumes);
                nodes.insert(&node.name);
            }
        }
        let describe = |(object, (volumes, nodes)): (ObjectName, (BTreeSet<String>, BTreeSet<&Text>))| {
            let title = format!(
                "{object} loses its data when {} deletes {} {}",
                pool.provider.name(),
                plural(nodes.len(), "node", "nodes"),
                list(&Vec::from_iter(&nodes))
            );
            let remedy =
                "move the data to a volume that other nodes can use, or to another pool, before the upgrade";
            let message = Message::from(list(&Vec::from_iter(volumes))).with(Remedy::other(remedy));
            PoolProblem::new(
                object,
                Problem::error(ImpactKind::DataLeftBehind, message).titled(title).on(nodes),
            )
        };
        found.into_iter().map(describe).collect()
    }
}

/// Returns what the pods of a node lose with it.
fn on_node<'c>(
    cluster: &'c Cluster,
    node: &'c Node,
    now: Timestamp,
) -> impl Iterator<Item = (&'c Pod, PodLoss)> {
    let clock = Clock::new(now);
    cluster.pods_on(&node.name).flat_map(move |pod| {
        losses(cluster, pod, true, NodeFate::Deleted, &clock).into_iter().map(move |loss| (&**pod, loss))
    })
}

/// Returns one note for each workload whose emptyDir volumes the upgrade of a pool deletes. No provider asks first, and most such volumes
/// are caches, so these notes change no verdict.
pub fn deleted_empty_dirs(cluster: &Cluster, pool: &Pool<'_>, now: Timestamp) -> Vec<PoolProblem> {
    let mut found: BTreeMap<ObjectName, BTreeSet<String>> = BTreeMap::new();
    let all = pool.nodes.iter().flat_map(|node| on_node(cluster, node, now));
    for (pod, loss) in all.filter(|(_, loss)| loss.kind() == Loss::EmptyDir) {
        let paths = found.entry(ObjectName::of_workload(cluster, pod)).or_default();
        paths.extend(loss.details().into_iter().map(str::to_owned));
    }
    let describe = |(workload, paths): (ObjectName, BTreeSet<String>)| {
        let paths = Vec::from_iter(paths).join(", ");
        let text = format!("{workload} would lose the data in its emptyDir volumes: {paths}");
        PoolProblem::new(workload, Problem::info(ImpactKind::DataDeleted, text))
    };
    found.into_iter().map(describe).collect()
}
