//! When Longhorn lets go of a node. The simulation and the cases on control planes share these rules.
//!
//! This is an imitation by the source of longhorn-manager: `canDeleteInstanceManagerPDB` and `shouldEvictReplica`. It has one disk for
//! each node, and replaces no failed replica by one on another node.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};

/// The setting `node-drain-policy`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DrainPolicy {
    /// The default.
    BlockIfContainsLastReplica,
    AllowIfReplicaIsStopped,
    AlwaysAllow,
    BlockForEviction,
    BlockForEvictionIfContainsLastReplica,
}

impl DrainPolicy {
    pub const ALL: [Self; 5] = [
        Self::BlockIfContainsLastReplica,
        Self::AllowIfReplicaIsStopped,
        Self::AlwaysAllow,
        Self::BlockForEviction,
        Self::BlockForEvictionIfContainsLastReplica,
    ];
}

/// What Longhorn sees of a node.
#[derive(Debug, Clone, Default)]
pub struct StorageNode {
    pub is_cordoned: bool,
    /// Whether the pod of its instance manager runs. Replicas and rebuilds need that pod.
    pub runs: bool,
    pub has_budget: bool,
    /// The claims of its pods.
    pub claims: Vec<String>,
}

type Nodes = BTreeMap<String, StorageNode>;

/// The volumes of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Longhorn {
    policy: DrainPolicy,
    /// How long the rebuild or the copy of a replica takes.
    copy_takes: SignedDuration,
    volumes: Vec<Volume>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Volume {
    claim: String,
    /// The node that uses the volume.
    attached_to: Option<String>,
    /// By node.
    replicas: BTreeMap<String, Replica>,
    /// The node whose replica is being copied away, and the end of that copy.
    eviction: Option<(String, Timestamp)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Replica {
    Healthy,
    Failed,
    RebuildsUntil(Timestamp),
}

impl Longhorn {
    #[must_use]
    pub fn new(policy: DrainPolicy, copy_takes: SignedDuration) -> Self {
        Self { policy, copy_takes, volumes: Vec::new() }
    }

    /// Adds the volume of a claim, with a healthy replica on each of these nodes.
    #[must_use]
    pub fn with_volume(mut self, claim: &str, nodes: &[impl AsRef<str>]) -> Self {
        let replicas = nodes.iter().map(|node| (node.as_ref().to_owned(), Replica::Healthy)).collect();
        self.volumes.push(Volume { claim: claim.to_owned(), attached_to: None, replicas, eviction: None });
        self
    }

    /// Lets replicas fail, rebuild and move.
    pub fn advance(&mut self, nodes: &Nodes, now: Timestamp) {
        for volume in &mut self.volumes {
            volume.attach(nodes);
            volume.rebuild(nodes, now, self.copy_takes);
            volume.evict(self.policy, nodes, now, self.copy_takes);
        }
    }

    /// Whether the instance manager of a node should have its PDB.
    #[must_use]
    pub fn protects(&self, nodes: &Nodes, name: &str) -> bool {
        let Some(node) = nodes.get(name).filter(|node| node.runs) else { return false };
        let keeps_node = |volume: &Volume| {
            node.claims.contains(&volume.claim)
                || (volume.replicas.contains_key(name) && self.needs_replica(volume, nodes, name))
        };
        !node.is_cordoned || (node.has_budget && self.volumes.iter().any(keeps_node))
    }

    fn needs_replica(&self, volume: &Volume, nodes: &Nodes, name: &str) -> bool {
        match self.policy {
            DrainPolicy::AlwaysAllow => false,
            DrainPolicy::BlockForEviction => true,
            DrainPolicy::AllowIfReplicaIsStopped => {
                volume.attached_to.is_some() && !volume.has_twin(nodes, name)
            }
            DrainPolicy::BlockIfContainsLastReplica | DrainPolicy::BlockForEvictionIfContainsLastReplica => {
                !volume.has_twin(nodes, name)
            }
        }
    }
}

impl Volume {
    /// A volume is detached from one node before it is attached to the next, however fast its pod is replaced.
    fn attach(&mut self, nodes: &Nodes) {
        let user =
            nodes.iter().find(|(_, node)| node.claims.contains(&self.claim)).map(|(name, _)| name.clone());
        self.attached_to = if self.attached_to.is_none() || self.attached_to == user { user } else { None };
    }

    /// Returns the nodes with a healthy replica.
    fn healthy<'v>(&'v self, nodes: &'v Nodes) -> impl Iterator<Item = (&'v String, &'v StorageNode)> {
        nodes.iter().filter(|(name, _)| self.replicas.get(*name) == Some(&Replica::Healthy))
    }

    /// Whether a PDB protects a healthy replica on another node.
    fn has_twin(&self, nodes: &Nodes, of: &str) -> bool {
        self.healthy(nodes).any(|(name, node)| name != of && node.has_budget)
    }

    /// A replica that is down while another one takes writes has to be rebuilt.
    fn rebuild(&mut self, nodes: &Nodes, now: Timestamp, takes: SignedDuration) {
        if self.attached_to.is_none() || !self.healthy(nodes).any(|(_, node)| node.runs) {
            return;
        }
        for (name, replica) in &mut self.replicas {
            *replica = match *replica {
                _ if !nodes.get(name).is_some_and(|node| node.runs) => Replica::Failed,
                Replica::Failed => Replica::RebuildsUntil(now + takes),
                Replica::RebuildsUntil(end) if now < end => *replica,
                Replica::RebuildsUntil(_) | Replica::Healthy => Replica::Healthy,
            };
        }
    }

    /// Copies a replica from a cordoned node to one without a replica. An uncordon cancels the copy.
    fn evict(&mut self, policy: DrainPolicy, nodes: &Nodes, now: Timestamp, takes: SignedDuration) {
        let must_leave = |name: &str| match policy {
            DrainPolicy::BlockForEviction => true,
            DrainPolicy::BlockForEvictionIfContainsLastReplica => !self.has_twin(nodes, name),
            _ => false,
        };
        let from = nodes
            .iter()
            .find(|(name, node)| node.is_cordoned && self.replicas.contains_key(*name) && must_leave(name));
        let to = nodes
            .iter()
            .find(|(name, node)| node.runs && !node.is_cordoned && !self.replicas.contains_key(*name));
        let begun = self.eviction.take();
        let Some(((from, _), (to, _))) = from.zip(to) else { return };
        let end = begun.filter(|(node, _)| node == from).map_or(now + takes, |(_, end)| end);
        if now < end {
            self.eviction = Some((from.clone(), end));
        } else {
            self.replicas.remove(from);
            self.replicas.insert(to.clone(), Replica::Healthy);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_replica_stops_only_while_its_volume_changes_nodes() {
        let mut longhorn = Longhorn::new(DrainPolicy::AllowIfReplicaIsStopped, SignedDuration::ZERO)
            .with_volume("data", &["a"]);
        let protected = ["b", "b", "c", "c"].map(|user| {
            let node = |name: &str| StorageNode {
                is_cordoned: name == "a",
                runs: true,
                has_budget: true,
                claims: Vec::from_iter((name == user).then(|| "data".to_owned())),
            };
            let nodes = Nodes::from(["a", "b", "c"].map(|name| (name.to_owned(), node(name))));
            longhorn.advance(&nodes, Timestamp::UNIX_EPOCH);
            longhorn.protects(&nodes, "a")
        });
        assert_eq!(protected, [true, true, false, true]);
    }
}
