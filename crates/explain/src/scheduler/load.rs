//! What the pods of a node use together.

use drainplan_model::cluster::{HostPort, Node, Pod, Resources, Text, value_of};

/// The resources that decide which node has the most room (`noderesources: LeastAllocated`).
const WEIGHED: [&str; 2] = ["cpu", "memory"];
/// The resource that each pod needs one of.
const PODS: &str = "pods";

/// The scheduler prefers a node with a lower rank: the number of its taints `PreferNoSchedule`, then how full it is.
pub type Rank = (usize, i64);

/// What some pods use together.
#[derive(Debug, Clone, Default)]
pub struct Load {
    /// By name. A single request may be the largest 64-bit number.
    used: Vec<(Text, i128)>,
    pods: i64,
    ports: Vec<HostPort>,
}

impl Load {
    /// Returns the load of pods. Finished ones use nothing.
    pub fn of<'p>(pods: impl Iterator<Item = &'p Pod>) -> Self {
        let mut load = Self::default();
        pods.filter(|pod| !pod.finished()).for_each(|pod| load.count(pod, 1));
        load
    }

    /// Counts a pod (1), or no longer (-1).
    pub fn count(&mut self, pod: &Pod, sign: i32) {
        self.pods += i64::from(sign);
        let Some(placement) = &pod.placement else { return };
        for (name, amount) in placement.requests.iter() {
            let change = i128::from(sign) * i128::from(amount);
            let at = self.used.partition_point(|(other, _)| other < name);
            match self.used.get_mut(at).filter(|(other, _)| other == name) {
                Some((_, used)) => *used += change,
                None => self.used.insert(at, (name.clone(), change)),
            }
        }
        for port in &placement.ports {
            if sign > 0 {
                self.ports.push(port.clone());
            } else if let Some(at) = self.ports.iter().position(|used| used == port) {
                self.ports.swap_remove(at);
            }
        }
    }

    /// Whether one of these ports is in use.
    pub(super) fn uses_any(&self, ports: &[HostPort]) -> bool {
        ports.iter().any(|port| self.ports.iter().any(|used| used.collides(port)))
    }

    /// Whether one more pod with these requests fits. A node without a number of pods takes any number.
    #[must_use]
    pub fn leaves_room(&self, allocatable: &Resources, requests: &Resources) -> bool {
        let limit = allocatable.amount(PODS);
        (limit == 0 || (self.pods + 1) * 1000 <= limit)
            && requests
                .iter()
                .filter(|(_, amount)| *amount > 0)
                .all(|(name, amount)| i128::from(amount) <= self.left(allocatable, name))
    }

    /// Returns how much of a resource is left.
    #[must_use]
    pub fn left(&self, allocatable: &Resources, name: &str) -> i128 {
        i128::from(allocatable.amount(name)) - self.used(name)
    }

    /// Returns how much of a resource the pods request.
    pub(super) fn used(&self, name: &str) -> i128 {
        value_of(&self.used, name).copied().unwrap_or(0)
    }

    /// Returns the rank of a node with this load.
    #[must_use]
    pub fn rank(&self, node: &Node) -> Rank {
        (node.avoiding_taints(), self.share(&node.allocatable))
    }

    /// Returns how full a node is, in thousandths. Without amounts it is the number of pods.
    #[must_use]
    pub fn share(&self, allocatable: &Resources) -> i64 {
        let share = |name: &&str| (self.used(name) * 1000).checked_div(i128::from(allocatable.amount(name)));
        let shares = WEIGHED.iter().filter_map(share);
        let (sum, count) = shares.fold((0_i128, 0), |(sum, count), share| (sum + share, count + 1));
        let mean = sum.checked_div(count);
        mean.and_then(|mean| i64::try_from(mean).ok()).unwrap_or(self.pods)
    }
}
