//! Whether the cluster can spare one more node while others are away.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::cluster::{Cluster, Node, Placement, Pod, Resources, Text};
use foldhash::{HashMap, HashSet};

use super::fit::{Fit, Misfit};
use super::load::{Load, Rank};
use super::neighbours::{Moves, Scene};
use super::reach::{ANYWHERE, Reach};
use super::replacements::is_certain;
use super::shortage::{Lack, Room, Shortage};
use super::unknown::uses_devices;

/// Checking a pod against other orders of arrival costs a look at each node and at each pod that moves. There are so many looks.
const MAX_LOOKS: usize = 100_000;
/// So many pods are checked in a cluster of any size.
const MIN_CHECKED: usize = 16;

/// The loads of the nodes. Each is counted again only when its pods have changed.
#[derive(Debug, Default)]
pub struct Loads(HashMap<Text, (u64, Rank, Arc<Load>)>);

impl Loads {
    fn of(&mut self, cluster: &Cluster, node: &Node) -> (Rank, Arc<Load>) {
        let revision = cluster.room_revision_of(&node.name);
        if let Some((_, rank, load)) = self.0.get(&node.name).filter(|(known, ..)| *known == revision) {
            return (*rank, Arc::clone(load));
        }
        let load = Arc::new(Load::of(cluster.pods_on(&node.name).map(AsRef::as_ref)));
        let rank = load.rank(node);
        self.0.insert(node.name.clone(), (revision, rank, Arc::clone(&load)));
        (rank, load)
    }
}

/// A node that takes pods.
struct Open<'a> {
    node: &'a Node,
    /// The load of the pods that are there.
    present: Arc<Load>,
    /// The same with those that arrive.
    load: Arc<Load>,
    rank: Rank,
}

/// The size of a pod, and its uid.
type BySize = (i64, Text);

/// The room that is left when the pods of the nodes that are away have found another.
///
/// Like the scheduler it spreads pods over the nodes with the most room. No pod preempts another.
pub struct Vacancies<'a> {
    cluster: &'a Cluster,
    /// By name.
    nodes: Vec<Open<'a>>,
    /// The indexes of those that are not away, in the order in which the scheduler tries them.
    order: BTreeSet<(Rank, usize)>,
    moves: Moves,
    /// The pods that have found a node, with its index.
    placed: BTreeMap<BySize, (Arc<Pod>, usize)>,
    /// What these pods request together.
    arriving: Load,
    /// The nodes that are away, as they will be when they are back.
    returning: Vec<(Node, Load)>,
    /// What a node has, to compare the sizes of pods.
    measure: Resources,
}

impl<'a> Vacancies<'a> {
    /// Finds nodes for `pods` while the nodes `away` take none. Those in `returning` will take pods again.
    pub fn new(
        cluster: &'a Cluster,
        loads: &mut Loads,
        away: &BTreeSet<Text>,
        returning: &[&Node],
        pods: &[Arc<Pod>],
    ) -> Self {
        if loads.0.len() > cluster.node_count() {
            loads.0.retain(|name, _| cluster.node(name).is_some());
        }
        let open = cluster.nodes().filter(|node| !away.contains(&node.name)).map(|node| {
            let (rank, load) = loads.of(cluster, node);
            Open { node, present: Arc::clone(&load), load, rank }
        });
        let nodes: Vec<Open<'a>> = open.collect();
        let mut vacancies = Self {
            cluster,
            order: nodes.iter().map(|open| open.rank).zip(0..).collect(),
            nodes,
            moves: pods.iter().map(|pod| (pod.uid.clone(), None)).collect(),
            placed: BTreeMap::new(),
            arriving: Load::default(),
            returning: Vec::new(),
            measure: returning.first().map_or_default(|node| node.allocatable.clone()),
        };
        for node in returning {
            vacancies.expect_back(node);
        }
        for pod in vacancies.smallest_first(pods.iter()) {
            vacancies.place(&pod);
        }
        vacancies
    }

    /// Returns a pod that would have no node if `pods` left this one too, and that has one when the others are back.
    ///
    /// Budgets decide in which order pods arrive. With `in_any_order` a pod also counts if the others could use up all its gaps.
    pub fn lacking(&mut self, node: &Node, pods: &[Arc<Pod>], in_any_order: bool) -> Option<Arc<Pod>> {
        self.shortage(node, pods, in_any_order).map(|shortage| shortage.pod)
    }

    /// Answers like [`Self::lacking`], with the amounts.
    pub fn shortage(&mut self, node: &Node, pods: &[Arc<Pod>], in_any_order: bool) -> Option<Shortage> {
        self.search(node, pods, in_any_order, |this, pod, had_room| had_room || this.fits_later(pod))
    }

    /// Returns a pod that might have no node if `pods` left this one for good, and that `gets_new_node` does not expect one for.
    pub fn stranded(
        &mut self,
        node: &Node,
        pods: &[Arc<Pod>],
        gets_new_node: impl Fn(&Pod) -> bool,
    ) -> Option<Shortage> {
        self.search(node, pods, true, |this, pod, _| {
            !pod.tolerates_cordon()
                && (is_certain(this.cluster, pod) || !this.may_fit(pod))
                && !gets_new_node(pod)
        })
    }

    /// Whether an open node has the labels and the resources for a pod whose other needs are not known for certain.
    fn may_fit(&self, pod: &Pod) -> bool {
        let reach = Reach::of(self.cluster, pod);
        let requests = &pod.placement.as_deref().unwrap_or(&ANYWHERE).requests;
        let is_counted = !uses_devices(self.cluster, pod);
        self.open().any(|(_, open)| {
            reach.is_open(open.node)
                && (!is_counted || open.load.leaves_room(&open.node.allocatable, requests))
        })
    }

    /// Returns the first pod without a node that counts. `counts` also learns whether the pod had found room on this node.
    fn search(
        &mut self,
        node: &Node,
        pods: &[Arc<Pod>],
        in_any_order: bool,
        counts: impl Fn(&Self, &Pod, bool) -> bool,
    ) -> Option<Shortage> {
        let lifted = self.close(node, pods);
        let arriving = self.smallest_first(pods.iter().chain(lifted.iter().map(|(pod, _)| pod)));
        let had_room = |pod: &Pod| lifted.iter().any(|(other, _)| other.uid == pod.uid);
        let lacking = arriving.iter().find(|pod| !self.place(pod) && counts(self, pod, had_room(pod)));
        let lacking = lacking.map(|pod| Shortage { pod: Arc::clone(pod), lack: self.lack(pod, &arriving) });
        let lacking =
            lacking.or_else(|| in_any_order.then(|| self.at_risk(|pod| counts(self, pod, false))).flatten());

        for pod in &arriving {
            self.lift(pod);
        }
        for pod in pods {
            self.moves.remove(&pod.uid);
        }
        self.order.extend(self.entry_of(node));
        for (pod, index) in &lifted {
            self.put(pod, *index);
        }
        lacking
    }

    /// Lets `pods` leave a node. [`Self::shortage`] expects it back.
    pub fn take(&mut self, node: &Node, pods: &[Arc<Pod>]) {
        let lifted = self.close(node, pods);
        for pod in self.smallest_first(pods.iter().chain(lifted.iter().map(|(pod, _)| pod))) {
            self.place(&pod);
        }
        if !node.unschedulable {
            self.expect_back(node);
        }
    }

    /// Whether a pod that has left its node has found another.
    #[must_use]
    pub fn has_placed(&self, pod: &Pod) -> bool {
        self.moves.get(&pod.uid).is_some_and(Option::is_some)
    }

    /// Takes a node away. Returns the pods that have to find a node again, with the one that they had.
    fn close(&mut self, node: &Node, pods: &[Arc<Pod>]) -> Vec<(Arc<Pod>, usize)> {
        let index = self.entry_of(node).map(|(_, index)| index);
        let lifted: Vec<_> = self.placed.values().filter(|(_, at)| Some(*at) == index).cloned().collect();
        for (pod, _) in &lifted {
            self.lift(pod);
        }
        if let Some(entry) = self.entry_of(node) {
            self.order.remove(&entry);
        }
        self.moves.extend(pods.iter().map(|pod| (pod.uid.clone(), None)));
        lifted
    }

    /// Returns a pod that has found a node, but might not if it came last.
    fn at_risk(&self, counts: impl Fn(&Pod) -> bool) -> Option<Shortage> {
        let checked = (MAX_LOOKS / (self.nodes.len() + self.placed.len()).max(1)).max(MIN_CHECKED);
        // The largest pod is the first of the unlike ones, and mostly the answer.
        let largest = self.placed.values().next_back().map(|(pod, _)| pod);
        let others = std::iter::once_with(|| self.unlike_pods().take(checked).skip(1)).flatten();
        // Where a pod has room whatever arrives, a smaller one has room too.
        let mut safe: Vec<&Arc<Pod>> = Vec::new();
        for pod in largest.into_iter().chain(others) {
            if safe.iter().any(|other| is_at_most(pod, other) && self.group(pod) == self.group(other)) {
                continue;
            }
            let fit = self.fit(pod);
            // The roomiest nodes come first, so a large cluster is seldom read to its end.
            let mut tight = requests(pod)
                .filter_map(|(name, size)| {
                    Some((name, self.room(&fit, pod, (name, size), self.arriving.used(name))?))
                })
                .peekable();
            if tight.peek().is_none() {
                safe.push(pod);
            } else if let Some((name, room)) = tight.find(|(_, room)| !room.keeps_a_gap())
                && counts(pod)
            {
                return Some(Shortage { pod: Arc::clone(pod), lack: Lack::Resource(room.amounts(name)) });
            }
        }
        None
    }

    /// Returns what pods share that can use the same nodes.
    fn group<'p>(&self, pod: &'p Pod) -> (Reach<'a>, Option<&'p Text>) {
        let placement = pod.placement.as_deref().unwrap_or(&ANYWHERE);
        let has_neighbours = !placement.near.is_empty()
            || !placement.apart.is_empty()
            || !placement.spread.is_empty()
            || self.cluster.has_avoiding_pods(&pod.namespace);
        // Affinity and spread depend on labels, which the pods of an owner share.
        let owner = if has_neighbours { pod.owner.as_ref() } else { None };
        (Reach::of(self.cluster, pod), owner.map(|owner| &owner.uid))
    }

    /// Returns one of each kind of the placed pods. Of those that can use the same nodes the largest comes first, and all such
    /// first ones come before the second largest.
    fn unlike_pods(&self) -> impl Iterator<Item = &Arc<Pod>> {
        let mut requests: HashMap<_, HashSet<&Resources>> = HashMap::default();
        let mut unlike = Vec::new();
        for (pod, _) in self.placed.values().rev() {
            let placement = pod.placement.as_deref().unwrap_or(&ANYWHERE);
            let seen = requests.entry(self.group(pod)).or_default();
            if seen.insert(&placement.requests) {
                unlike.push((seen.len(), pod));
            }
        }
        unlike.sort_by_key(|(place, _)| *place);
        unlike.into_iter().map(|(_, pod)| pod)
    }

    /// Returns why a pod has found no node. It is one of the `arriving` ones.
    fn lack(&self, pod: &Pod, arriving: &[Arc<Pod>]) -> Lack {
        let fit = self.fit(pod);
        let empty = Load::default();
        let usable = self.open().map(|(_, open)| open).filter(|open| fit.misfit(open.node, &empty).is_none());
        let usable: Vec<&Open<'_>> = usable.collect();
        if usable.is_empty() {
            let closest = self.open().filter_map(|(_, open)| fit.misfit(open.node, &empty)).max();
            return Lack::Node(closest.unwrap_or(Misfit::Cordon));
        }
        let is_scarce = |(name, size): &(&Text, i128)| {
            usable.iter().all(|open| open.load.left(&open.node.allocatable, name) < *size)
        };
        let scarce = requests(pod).find(is_scarce).and_then(|(name, size)| {
            let mut room = self.room(&fit, pod, (name, size), i128::MAX)?;
            let later = arriving
                .iter()
                .filter(|other| other.uid != pod.uid && !self.placed.contains_key(&self.size(other)));
            later.for_each(|other| room.add_pod(request(other, name)));
            Some(room.amounts(name))
        });
        let closest = || usable.iter().filter_map(|open| fit.misfit(open.node, &open.load)).max();
        scarce.map_or_else(|| Lack::Node(closest().unwrap_or(Misfit::Resources)), Lack::Resource)
    }

    /// Counts a resource on the nodes that a pod can use; `None` as soon as they can give up `enough` and still take the pod.
    fn room(&self, fit: &Fit<'_>, pod: &Pod, (name, size): (&Text, i128), enough: i128) -> Option<Room> {
        let mut room = Room::for_pod(size);
        let empty = Load::default();
        let mut is_usable = vec![false; self.nodes.len()];
        for (index, open) in self.open().filter(|(_, open)| fit.misfit(open.node, &empty).is_none()) {
            *is_usable.get_mut(index)? = true;
            room.add_node(open.present.left(&open.node.allocatable, name));
            if room.surplus >= enough {
                return None;
            }
        }
        let others = self
            .placed
            .values()
            .filter(|(other, at)| is_usable.get(*at) == Some(&true) && other.uid != pod.uid);
        others.for_each(|(other, _)| room.add_pod(request(other, name)));
        Some(room)
    }

    /// Returns the nodes that are not away with their indexes, the roomiest first.
    fn open(&self) -> impl Iterator<Item = (usize, &Open<'a>)> {
        self.order.iter().filter_map(|(_, index)| Some((*index, self.nodes.get(*index)?)))
    }

    fn expect_back(&mut self, node: &Node) {
        // A terminating pod is gone by then, and keeps no pod away by its anti-affinity.
        for pod in self.cluster.pods_on(&node.name).filter(|pod| pod.terminating()) {
            self.moves.entry(pod.uid.clone()).or_default();
        }
        let stays = |pod: &&Pod| !self.moves.contains_key(&pod.uid);
        let load = Load::of(self.cluster.pods_on(&node.name).map(AsRef::as_ref).filter(stays));
        self.returning.push((node.back_in_service(), load));
    }

    fn fits_later(&self, pod: &Pod) -> bool {
        // A machine that reboots lists no devices, and the pod may accept other kinds than it has now.
        if let Some(placement) = pod.placement.as_deref()
            && let Some(requests) = placement.requests.with_devices(None)
        {
            return self.fits_later(&Pod {
                placement: Some(Arc::new(Placement { requests, ..placement.clone() })),
                ..pod.clone()
            });
        }
        let fit = self.fit(pod);
        self.returning.iter().any(|(node, load)| fit.misfit(node, load).is_none())
    }

    fn fit<'s>(&'s self, pod: &'s Pod) -> Fit<'s> {
        Fit::new(Scene { cluster: self.cluster, moves: &self.moves, drained: None }, pod)
    }

    /// Puts a pod on the best node that it fits. Returns whether there is one.
    fn place(&mut self, pod: &Arc<Pod>) -> bool {
        let fit = self.fit(pod);
        let found = self.open().find(|(_, open)| fit.misfit(open.node, &open.load).is_none());
        let found = found.map(|(index, _)| index);
        found.inspect(|index| self.put(pod, *index)).is_some()
    }

    fn put(&mut self, pod: &Arc<Pod>, index: usize) {
        self.count(pod, index, 1);
        self.moves.insert(pod.uid.clone(), self.nodes.get(index).map(|open| open.node.name.clone()));
        self.placed.insert(self.size(pod), (Arc::clone(pod), index));
    }

    fn lift(&mut self, pod: &Pod) {
        if let Some((_, index)) = self.placed.remove(&self.size(pod)) {
            self.count(pod, index, -1);
            self.moves.insert(pod.uid.clone(), None);
        }
    }

    fn count(&mut self, pod: &Pod, index: usize, sign: i32) {
        let Some(open) = self.nodes.get_mut(index) else { return };
        self.arriving.count(pod, sign);
        self.order.remove(&(open.rank, index));
        Arc::make_mut(&mut open.load).count(pod, sign);
        open.rank = open.load.rank(open.node);
        self.order.insert((open.rank, index));
    }

    /// Returns the entry of a node in `order`.
    fn entry_of(&self, node: &Node) -> Option<(Rank, usize)> {
        let index = self.nodes.binary_search_by(|open| open.node.name.cmp(&node.name)).ok()?;
        Some((self.nodes.get(index)?.rank, index))
    }

    /// Returns the largest share of a node that a pod requests, in thousandths.
    fn size(&self, pod: &Pod) -> BySize {
        let requests = pod.placement.iter().flat_map(|placement| placement.requests.iter());
        let shares =
            requests.map(|(name, amount)| amount.saturating_mul(1000) / self.measure.amount(name).max(1));
        (shares.max().unwrap_or(0), pod.uid.clone())
    }

    fn smallest_first<'p>(&self, pods: impl Iterator<Item = &'p Arc<Pod>>) -> Vec<Arc<Pod>> {
        let mut pods: Vec<Arc<Pod>> = pods.cloned().collect();
        pods.sort_by_cached_key(|pod| self.size(pod));
        pods
    }
}

/// Returns the resources that a pod needs, with their amounts.
fn requests(pod: &Pod) -> impl Iterator<Item = (&Text, i128)> {
    let requests = pod.placement.iter().flat_map(|placement| placement.requests.iter());
    requests.filter(|(_, amount)| *amount > 0).map(|(name, amount)| (name, amount.into()))
}

fn request(pod: &Pod, resource: &str) -> i128 {
    pod.placement.as_ref().map_or(0, |placement| placement.requests.amount(resource).into())
}

/// Whether a pod requests no more of any resource than another one.
fn is_at_most(pod: &Pod, other: &Pod) -> bool {
    requests(pod).all(|(name, size)| size <= request(other, name))
}
