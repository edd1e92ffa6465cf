//! Whether the volumes that move may be more than nodes can attach (`nodevolumelimits`).
//!
//! The limits are in CSINode objects, which drainplan does not read. It assumes that a node takes a few volumes of each driver, or as
//! many as the fullest node of its instance type has. Below that number the real limit does not matter.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::cluster::{Cluster, Node, Pod, Text};
use foldhash::{HashMap, HashSet};

use super::reach::{Reach, is_tied_to};

const INSTANCE_TYPE: &str = "node.kubernetes.io/instance-type";
/// Each kind of pods costs a look at all nodes. Further kinds count as beyond the limits.
const MAX_KINDS: usize = 128;

/// Numbers of volumes by driver.
type Counts = BTreeMap<Text, usize>;

/// Returns how many volumes of a driver any node is assumed to take. Small machines of Azure have few data disks.
fn least_limit(driver: &str) -> usize {
    if driver == "disk.csi.azure.com" { 4 } else { 7 }
}

/// Counts the volumes of pods. Those for several nodes at once are file shares, which are not attached.
fn count<'p>(cluster: &Cluster, pods: impl Iterator<Item = &'p Pod>) -> Counts {
    let claims = pods.filter(|pod| !pod.finished()).flat_map(Pod::claim_keys);
    let volumes = claims.filter_map(|claim| cluster.volumes.of_claim(&claim)).filter(|of| !of.shared);
    let volumes: BTreeSet<_> = volumes.filter_map(|of| Some((of.driver.as_ref()?, &of.name))).collect();
    let mut counts = Counts::new();
    for (driver, _) in volumes {
        *counts.entry(driver.clone()).or_default() += 1;
    }
    counts
}

/// The volumes of the nodes. Each node is counted again only when its pods have changed, or a volume.
#[derive(Debug, Default)]
pub struct VolumeCounts(HashMap<Text, ((u64, u64), Counts)>);

impl VolumeCounts {
    /// Returns how many more volumes of a driver each node is assumed to take, in the order of the nodes.
    fn free(&mut self, cluster: &Cluster, driver: &Text) -> Vec<usize> {
        if self.0.len() > cluster.node_count() {
            self.0.retain(|name, _| cluster.node(name).is_some());
        }
        let used =
            cluster.nodes().map(|node| (node.labels.get(INSTANCE_TYPE), self.on(cluster, node, driver)));
        let used: Vec<_> = used.collect();
        let mut limits = HashMap::default();
        for (instance_type, volumes) in &used {
            let limit = limits.entry(*instance_type).or_insert_with(|| least_limit(driver));
            *limit = (*limit).max(*volumes);
        }
        used.iter().map(|(of, volumes)| limits.get(of).map_or(0, |limit| limit - volumes)).collect()
    }

    fn on(&mut self, cluster: &Cluster, node: &Node, driver: &Text) -> usize {
        let revision = (cluster.room_revision_of(&node.name), cluster.volumes.revision());
        if self.0.get(&node.name).is_none_or(|(known, _)| *known != revision) {
            let counts = count(cluster, cluster.pods_on(&node.name).map(AsRef::as_ref));
            self.0.insert(node.name.clone(), (revision, counts));
        }
        self.0.get(&node.name).and_then(|(_, counts)| counts.get(driver)).copied().unwrap_or(0)
    }
}

/// Pods that need the same number of volumes of a driver, and can use the same nodes.
struct Kind {
    driver: Text,
    volumes: usize,
    /// For each node that they can use: how many other volumes must arrive there before one of these pods no longer fits.
    margins: Vec<Option<usize>>,
    /// The number of these nodes, and the sum of their margins.
    nodes: usize,
    margin: usize,
    /// The indexes of the kinds that can use some of these nodes for the same driver.
    rivals: Vec<usize>,
    /// How many of the pods move, and the first of them.
    moving: usize,
    first: Option<Arc<Pod>>,
}

/// The volumes of the pods that move, and the nodes that are left for them.
pub struct AttachLimits<'a> {
    cluster: &'a Cluster,
    away: HashSet<Text>,
    /// The names of all nodes; empty until there is a kind.
    names: Vec<&'a Text>,
    free: HashMap<Text, Vec<usize>>,
    kinds: Vec<Kind>,
    indexes: HashMap<(Text, usize, Reach<'a>), usize>,
    /// A pod that moves, and was of one kind too many.
    uncounted: Option<Arc<Pod>>,
}

impl<'a> AttachLimits<'a> {
    /// Begins without pods that move. The nodes `away` take none.
    pub fn new(cluster: &'a Cluster, away: impl IntoIterator<Item = Text>) -> Self {
        Self {
            cluster,
            away: away.into_iter().collect(),
            names: Vec::new(),
            free: HashMap::default(),
            kinds: Vec::new(),
            indexes: HashMap::default(),
            uncounted: None,
        }
    }

    /// Counts a pod that needs another node.
    pub fn add(&mut self, counts: &mut VolumeCounts, pod: &Arc<Pod>) {
        for index in self.kinds_of(counts, pod) {
            let first = match index.and_then(|index| self.kinds.get_mut(index)) {
                Some(kind) => {
                    kind.moving += 1;
                    &mut kind.first
                }
                None => &mut self.uncounted,
            };
            first.get_or_insert_with(|| Arc::clone(pod));
        }
    }

    /// Takes a node away.
    pub fn close(&mut self, node: &Node) {
        self.away.insert(node.name.clone());
        let Ok(position) = self.names.binary_search(&&node.name) else { return };
        for kind in &mut self.kinds {
            if let Some(margin) = kind.margins.get_mut(position).and_then(Option::take) {
                kind.nodes -= 1;
                kind.margin -= margin;
            }
        }
    }

    /// Returns the pods that a limit may keep from every node if `pods` left this one too, in whatever order they arrive: those
    /// among `pods`, and one of each kind among the pods that move already.
    pub fn at_risk(
        &mut self,
        counts: &mut VolumeCounts,
        node: &Node,
        pods: &[Arc<Pod>],
    ) -> (Vec<Arc<Pod>>, Vec<Arc<Pod>>) {
        let of_pods: Vec<_> = pods.iter().map(|pod| self.kinds_of(counts, pod)).collect();
        let mut arriving: Vec<usize> = self.kinds.iter().map(|kind| kind.moving * kind.volumes).collect();
        for index in of_pods.iter().flatten().flatten() {
            if let Some((volumes, kind)) = arriving.get_mut(*index).zip(self.kinds.get(*index)) {
                *volumes += kind.volumes;
            }
        }
        let position = self.names.binary_search(&&node.name).ok();
        let is_at_risk = |kind: &Kind| {
            let here = position.and_then(|position| *kind.margins.get(position)?);
            let volumes: usize = kind.rivals.iter().filter_map(|index| arriving.get(*index)).sum();
            // Without any node to go to, the limits are not the trouble.
            kind.nodes > usize::from(here.is_some())
                && volumes >= kind.margin - here.unwrap_or(0) + kind.volumes
        };
        let is_risky = |index: &Option<usize>| index.and_then(|at| self.kinds.get(at)).is_none_or(is_at_risk);
        let own = pods.iter().zip(&of_pods).filter(|(_, kinds)| kinds.iter().any(is_risky));
        let moving = self.kinds.iter().filter_map(|kind| {
            let first = kind.first.as_ref()?;
            if is_at_risk(kind) { Some(first) } else { None }
        });
        (own.map(|(pod, _)| Arc::clone(pod)).collect(), moving.chain(&self.uncounted).cloned().collect())
    }

    /// Returns the index of a pod's kind for each of its drivers; `None` for a kind too many.
    fn kinds_of(&mut self, counts: &mut VolumeCounts, pod: &Pod) -> Vec<Option<usize>> {
        let cluster = self.cluster;
        let is_tied = |name: &Text| cluster.node(name).is_some_and(|node| is_tied_to(cluster, pod, node));
        if pod.claims.is_empty() || pod.node.as_ref().is_some_and(is_tied) {
            return Vec::new();
        }
        let index = |(driver, volumes): (Text, usize)| {
            let key = (driver, volumes, Reach::of(cluster, pod));
            if !self.indexes.contains_key(&key) && self.kinds.len() < MAX_KINDS {
                self.indexes.insert(key.clone(), self.kinds.len());
                self.add_kind(counts, &key.0, volumes, &key.2);
            }
            self.indexes.get(&key).copied()
        };
        count(cluster, std::iter::once(pod)).into_iter().map(index).collect()
    }

    fn add_kind(&mut self, counts: &mut VolumeCounts, driver: &Text, volumes: usize, reach: &Reach<'a>) {
        let cluster = self.cluster;
        if self.names.is_empty() {
            self.names = cluster.nodes().map(|node| &node.name).collect();
        }
        let free = self.free.entry(driver.clone()).or_insert_with(|| counts.free(cluster, driver));
        let margins = cluster.nodes().zip(&*free).map(|(node, free)| {
            (reach.is_open(node) && !self.away.contains(&node.name))
                .then(|| (free + 1).saturating_sub(volumes))
        });
        let margins: Vec<Option<usize>> = margins.collect();
        let index = self.kinds.len();
        let mut rivals = vec![index];
        for (other_index, other) in self.kinds.iter_mut().enumerate() {
            if other.driver == *driver && other.margins.iter().zip(&margins).any(|(a, b)| a.and(*b).is_some())
            {
                other.rivals.push(index);
                rivals.push(other_index);
            }
        }
        let nodes = margins.iter().flatten().count();
        let margin = margins.iter().flatten().sum();
        let driver = driver.clone();
        self.kinds.push(Kind { driver, volumes, margins, nodes, margin, rivals, moving: 0, first: None });
    }
}
