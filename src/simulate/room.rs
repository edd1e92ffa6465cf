//! The room on the nodes: what their pods request together, and which node has the most left.

use std::collections::BTreeSet;
use std::sync::Arc;

use foldhash::HashMap;

use crate::cluster::{Node, Placement, Pod, Resources, Text};

/// The resources that decide which node has the most room (`plugins/noderesources: LeastAllocated`).
const WEIGHED: [&str; 2] = ["cpu", "memory"];
/// The resource that each pod needs one of.
const PODS: &str = "pods";

/// What the pods of each node request, with those that are about to be bound.
#[derive(Debug, Default)]
pub struct Room {
    nodes: HashMap<Text, NodeRoom>,
    /// The nodes in the order in which the scheduler tries them.
    order: BTreeSet<(Rank, Text)>,
    /// The pods that count, by uid.
    placed: HashMap<Text, Placed>,
}

/// A node with a lower rank is tried first: the number of its taints `PreferNoSchedule`, then its load.
type Rank = (usize, i64);

#[derive(Debug, Default)]
struct NodeRoom {
    rank: Rank,
    avoided: usize,
    allocatable: Resources,
    /// A single request may be the largest 64-bit number.
    used: HashMap<Text, i128>,
    pods: i64,
}

#[derive(Debug)]
struct Placed {
    node: Text,
    placement: Option<Arc<Placement>>,
}

impl Room {
    /// Takes in a node that is new or has changed.
    pub fn update_node(&mut self, node: &Node) {
        let room = self.nodes.entry(node.name.clone()).or_default();
        room.avoided = node.taints.iter().filter(|taint| &*taint.effect == "PreferNoSchedule").count();
        room.allocatable = node.allocatable.clone();
        self.sort(&node.name);
    }

    /// Forgets a node.
    pub fn remove_node(&mut self, name: &Text) {
        if let Some(room) = self.nodes.remove(name) {
            self.order.remove(&(room.rank, name.clone()));
        }
    }

    /// Counts a pod on a node, or no longer if it has finished.
    pub fn update_pod(&mut self, pod: &Pod) {
        match &pod.node {
            Some(node) if !pod.finished() => self.place(pod, node),
            Some(_) => self.remove_pod(&pod.uid),
            None => {}
        }
    }

    /// Counts a pod on a node, unless it counts already.
    pub fn place(&mut self, pod: &Pod, node: &Text) {
        if self.placed.contains_key(&pod.uid) {
            return;
        }
        let placement = pod.placement.clone();
        self.change(node, placement.as_deref(), 1);
        self.placed.insert(pod.uid.clone(), Placed { node: node.clone(), placement });
    }

    /// Counts a pod no longer.
    pub fn remove_pod(&mut self, uid: &str) {
        if let Some(Placed { node, placement }) = self.placed.remove(uid) {
            self.change(&node, placement.as_deref(), -1);
        }
    }

    /// Returns the names of all nodes, those with the most room first.
    pub fn roomiest(&self) -> impl Iterator<Item = &Text> {
        self.order.iter().map(|(_, name)| name)
    }

    /// Whether a node has room for one more pod with these requests.
    pub fn fits(&self, node: &str, placement: Option<&Placement>) -> bool {
        let Some(room) = self.nodes.get(node) else { return false };
        let limit = room.allocatable.amount(PODS);
        let requests = placement.into_iter().flat_map(|placement| placement.requests.iter());
        (limit == 0 || (room.pods + 1) * 1000 <= limit)
            && requests.filter(|(_, amount)| *amount > 0).all(|(name, amount)| {
                room.used.get(name).copied().unwrap_or(0) + i128::from(amount)
                    <= room.allocatable.amount(name).into()
            })
    }

    fn change(&mut self, node: &Text, placement: Option<&Placement>, sign: i64) {
        let room = self.nodes.entry(node.clone()).or_default();
        room.pods += sign;
        for (name, amount) in placement.into_iter().flat_map(|placement| placement.requests.iter()) {
            *room.used.entry(name.clone()).or_default() += i128::from(sign) * i128::from(amount);
        }
        self.sort(node);
    }

    fn sort(&mut self, node: &Text) {
        let Some(room) = self.nodes.get_mut(node) else { return };
        let rank = (room.avoided, room.load());
        let old = (std::mem::replace(&mut room.rank, rank), node.clone());
        if old.0 != rank {
            self.order.remove(&old);
        }
        self.order.insert((rank, node.clone()));
    }
}

impl NodeRoom {
    /// Returns how full the node is, in thousandths.
    fn load(&self) -> i64 {
        let share = |name: &&str| {
            let used = self.used.get(*name).copied().unwrap_or(0);
            (used * 1000).checked_div(i128::from(self.allocatable.amount(name)))
        };
        let shares: Vec<i128> = WEIGHED.iter().filter_map(share).collect();
        let mean = shares.iter().sum::<i128>().checked_div(i128::try_from(shares.len()).unwrap_or(1));
        mean.and_then(|mean| i64::try_from(mean).ok()).unwrap_or(self.pods)
    }
}
