//! The room on the nodes: what their pods request together, and which node has the most left.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::scheduler::{Load, Rank};
use drainplan_model::cluster::{Node, Pod, Resources, Text};
use foldhash::HashMap;

use super::karpenter_state::DISRUPTED;

/// The resources of which a full pool has run out.
const SCARCE: [&str; 2] = ["cpu", "memory"];

/// What the pods of each node request, with those that are about to be bound.
#[derive(Debug, Default)]
pub struct Room {
    nodes: HashMap<Text, NodeRoom>,
    /// The nodes in the order in which the scheduler tries them.
    order: BTreeSet<(Rank, Text)>,
    /// The same without those that are cordoned or have Karpenter's taint. EKS cordons a whole node group at once.
    open: BTreeSet<(Rank, Text)>,
    /// For each scarce resource, how many open nodes have each amount left.
    amounts_left: [BTreeMap<i128, usize>; SCARCE.len()],
    /// The pods that count, by uid.
    placed: HashMap<Text, Placed>,
    /// The lowest priority that a pod has had. Only pods with a higher one can preempt.
    pub lowest_priority: Option<i32>,
}

#[derive(Debug, Default)]
struct NodeRoom {
    rank: Rank,
    avoided: usize,
    is_cordoned: bool,
    allocatable: Resources,
    load: Load,
    /// What `amounts_left` counts of this node.
    left: Option<[i128; SCARCE.len()]>,
}

#[derive(Debug)]
struct Placed {
    node: Text,
    pod: Arc<Pod>,
}

impl Room {
    /// Takes in a node that is new or has changed.
    pub fn update_node(&mut self, node: &Node) {
        let room = self.nodes.entry(node.name.clone()).or_default();
        room.avoided = node.avoiding_taints();
        room.is_cordoned = node.unschedulable || node.taints.iter().any(|taint| *taint.key == *DISRUPTED);
        room.allocatable = node.allocatable.clone();
        self.sort(&node.name);
    }

    /// Forgets a node.
    pub fn remove_node(&mut self, name: &Text) {
        if let Some(room) = self.nodes.remove(name) {
            self.order.remove(&(room.rank, name.clone()));
            self.open.remove(&(room.rank, name.clone()));
            self.count_left(room.left, None);
        }
    }

    /// Counts a pod on a node, or no longer if it has finished.
    pub fn update_pod(&mut self, pod: &Arc<Pod>) {
        match &pod.node {
            Some(node) if !pod.finished() => self.place(pod, node),
            Some(_) => self.remove_pod(&pod.uid),
            None => {}
        }
    }

    /// Counts a pod on a node, unless it counts already.
    pub fn place(&mut self, pod: &Arc<Pod>, node: &Text) {
        if self.placed.contains_key(&pod.uid) {
            return;
        }
        self.change(node, pod, 1);
        self.lowest_priority = Some(self.lowest_priority.unwrap_or(i32::MAX).min(pod.priority()));
        self.placed.insert(pod.uid.clone(), Placed { node: node.clone(), pod: Arc::clone(pod) });
    }

    /// Counts a pod no longer.
    pub fn remove_pod(&mut self, uid: &str) {
        if let Some(Placed { node, pod }) = self.placed.remove(uid)
            && self.nodes.contains_key(&node)
        {
            self.change(&node, &pod, -1);
        }
    }

    /// Returns the names of the nodes with their load, those with the most room first. A cordoned node is among them only if the pod
    /// tolerates that.
    pub fn roomiest(&self, pod: &Pod) -> impl Iterator<Item = (&Text, &Load)> + use<'_> {
        let order = if may_use_closed(pod) { &self.order } else { &self.open };
        order.iter().filter_map(|(_, name)| Some((name, &self.nodes.get(name)?.load)))
    }

    /// Whether the pod requests more than any open node has left. In a full pool, that saves a look at each node for each Pending pod.
    pub fn is_too_large(&self, pod: &Pod) -> bool {
        let Some(placement) = &pod.placement else { return false };
        let exceeds = |(name, amounts): (&&str, &BTreeMap<i128, usize>)| {
            let most = amounts.last_key_value().map_or(0, |(most, _)| *most);
            i128::from(placement.requests.amount(name)) > most.max(0)
        };
        SCARCE.iter().zip(&self.amounts_left).any(exceeds) && !may_use_closed(pod)
    }

    fn change(&mut self, node: &Text, pod: &Pod, sign: i32) {
        self.nodes.entry(node.clone()).or_default().load.count(pod, sign);
        self.sort(node);
    }

    fn sort(&mut self, node: &Text) {
        let Some(room) = self.nodes.get_mut(node) else { return };
        let rank = (room.avoided, room.load.share(&room.allocatable));
        let old = (std::mem::replace(&mut room.rank, rank), node.clone());
        if old.0 != rank {
            self.order.remove(&old);
        }
        self.order.insert((rank, node.clone()));
        self.open.remove(&old);
        let before = room.left.take();
        if !room.is_cordoned {
            self.open.insert((rank, node.clone()));
            room.left = Some(SCARCE.map(|name| room.load.left(&room.allocatable, name)));
        }
        let now = room.left;
        self.count_left(before, now);
    }

    fn count_left(&mut self, before: Option<[i128; SCARCE.len()]>, now: Option<[i128; SCARCE.len()]>) {
        for (amounts, amount) in self.amounts_left.iter_mut().zip(now.into_iter().flatten()) {
            *amounts.entry(amount).or_default() += 1;
        }
        for (amounts, amount) in self.amounts_left.iter_mut().zip(before.into_iter().flatten()) {
            match amounts.get_mut(&amount) {
                Some(nodes) if *nodes > 1 => *nodes -= 1,
                _ => _ = amounts.remove(&amount),
            }
        }
    }
}

fn may_use_closed(pod: &Pod) -> bool {
    pod.tolerates_cordon() || pod.tolerates_karpenter()
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::Placement;

    use super::*;

    fn cpus(count: i64) -> Resources {
        Resources::new([("cpu".into(), count * 1000)])
    }

    fn pod(uid: &str, count: i64) -> Arc<Pod> {
        let placement = Some(Arc::new(Placement { requests: cpus(count), ..Placement::default() }));
        Arc::new(Pod { uid: uid.into(), placement, ..Pod::default() })
    }

    #[test]
    fn a_pod_is_too_large_only_while_no_open_node_has_its_room() {
        let node = |name: &str| Node { name: name.into(), allocatable: cpus(4), ..Node::default() };
        let mut room = Room::default();
        let largest = |room: &Room| (0..9).rfind(|count| !room.is_too_large(&pod("new", *count)));
        room.update_node(&node("a"));
        room.update_node(&node("b"));
        room.place(&pod("on a", 1), &"a".into());
        assert_eq!(largest(&room), Some(4));
        room.place(&pod("on b", 3), &"b".into());
        assert_eq!(largest(&room), Some(3));
        room.update_node(&Node { unschedulable: true, ..node("a") });
        assert_eq!(largest(&room), Some(1));
        room.remove_pod("on b");
        assert_eq!(largest(&room), Some(4));
        room.remove_node(&"b".into());
        assert_eq!(largest(&room), Some(0));
    }
}
