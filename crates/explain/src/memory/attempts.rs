//! The moves of pods that this process has begun. Each pod stores its own move, so these only bound the next attempts.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::after;
use drainplan_model::cluster::{Cluster, Node, Pod, PodKey, Text};
use jiff::{SignedDuration, Timestamp};

/// How often the move of the same pod may fail.
const MAX_FAILURES: u8 = 3;
/// How long the pods of a Deployment on a node are left alone after a failure.
const PAUSE: SignedDuration = SignedDuration::from_mins(5);
/// The same after each move that nobody has used. The last one repeats.
const PAUSES_WHEN_UNUSED: [i64; 5] = [10, 20, 40, 80, 160];
/// How long a failure counts while its node is in service. A plan uncordons the node between its attempts.
const REMEMBERED: SignedDuration = SignedDuration::from_hours(1);
/// How long a patch that the watch does not show may still have an effect.
const ON_ITS_WAY: SignedDuration = SignedDuration::from_mins(1);

/// The uid of a Deployment, and the name of a node.
pub type Place = (Text, Text);

/// The attempts for each Deployment and node.
#[derive(Debug, Clone, Default)]
pub struct Attempts {
    tried: BTreeMap<Place, Tried>,
    /// The pods that were handed over, and that the watch still shows in their ReplicaSet, by uid.
    unseen: BTreeMap<Text, Unseen>,
    /// The pods that this process may have handed over, or has adopted, by uid. Those have a place whose replacement was in trouble when
    /// they were last seen.
    own: BTreeMap<Text, Option<Place>>,
    /// Those of them that this process hands back. The watch shows them as moving for a moment longer.
    ending: BTreeSet<Text>,
}

#[derive(Debug, Clone)]
struct Unseen {
    pod: PodKey,
    deployment: Text,
    until: Timestamp,
}

#[derive(Debug, Clone, Default)]
struct Tried {
    /// How often the move of each pod has failed, and when that last counted, by uid.
    counts: BTreeMap<Text, (u8, Timestamp)>,
    failure: Option<(Timestamp, String)>,
    /// The fewest nodes that have awaited a drain since the first failure.
    fewest_nodes: Option<usize>,
    unused: Unused,
}

/// The moves that have ended because no drainer came.
#[derive(Debug, Clone, Copy, Default)]
struct Unused {
    times: usize,
    retry_at: Option<Timestamp>,
    /// What was last seen to be left of the drains in the node's pool.
    left_in_pool: usize,
}

/// Why no move begins now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Setback<'a> {
    pub failed_at: Timestamp,
    pub why: &'a str,
    /// `None` if no attempt is left.
    pub retry_at: Option<Timestamp>,
}

impl Attempts {
    /// Records that the patch which hands a pod over is on its way.
    pub fn sent(&mut self, pod: &PodKey, uid: &Text, deployment: &Text, now: Timestamp) {
        let unseen =
            Unseen { pod: pod.clone(), deployment: deployment.clone(), until: after(now, ON_ITS_WAY) };
        self.unseen.insert(uid.clone(), unseen);
        self.adopt(uid);
    }

    /// Records that this process continues a move that another one has begun.
    pub fn adopt(&mut self, uid: &Text) {
        self.own.insert(uid.clone(), None);
        self.ending.remove(uid);
    }

    /// Records that this patch has had no effect.
    pub fn withdrawn(&mut self, uid: &str) {
        self.unseen.remove(uid);
    }

    /// Records that a pod was handed over.
    pub fn begun(&mut self, place: Place) {
        self.tried.entry(place).or_default();
    }

    /// Records that this process hands a pod back, and so knows why.
    pub fn ended(&mut self, uid: &Text) {
        self.ending.insert(uid.clone());
    }

    /// Records why the move of a pod has failed. The next one waits. A hand-back that is repeated counts once.
    pub fn failed(&mut self, place: Place, uid: &Text, why: String, now: Timestamp) {
        let tried = self.tried.entry(place).or_default();
        let (count, counted_at) = tried.counts.entry(uid.clone()).or_insert((1, now));
        if now >= after(*counted_at, PAUSE) {
            (*count, *counted_at) = (count.saturating_add(1), now);
        }
        tried.failure = Some((now, why));
    }

    /// Records that no drainer has used a move. The next one waits longer each time.
    pub fn unused(&mut self, place: Place, now: Timestamp) {
        let unused = &mut self.tried.entry(place).or_default().unused;
        if unused.retry_at.is_none_or(|at| at <= now) {
            let minutes = PAUSES_WHEN_UNUSED.into_iter().take(unused.times.saturating_add(1)).max();
            let retry_at = minutes.map(|minutes| after(now, SignedDuration::from_mins(minutes)));
            *unused = Unused { times: unused.times.saturating_add(1), retry_at, left_in_pool: 0 };
        }
    }

    /// Forgets the attempts for a Deployment and a node.
    pub fn forgive(&mut self, place: &Place) {
        self.tried.remove(place);
    }

    /// Forgets all attempts.
    pub fn forgive_all(&mut self) {
        self.tried.clear();
    }

    /// Whether a pod of the Deployment was handed over, and the watch does not show that yet.
    #[must_use]
    pub fn is_unseen(&self, deployment: &str) -> bool {
        self.unseen.values().any(|unseen| *unseen.deployment == *deployment)
    }

    /// Whether any such patch is on its way.
    #[must_use]
    pub fn any_unseen(&self) -> bool {
        !self.unseen.is_empty()
    }

    /// Whether this process may have handed the pod over, or has adopted it.
    #[must_use]
    pub fn is_own(&self, uid: &str) -> bool {
        self.own.contains_key(uid)
    }

    /// Whether this process has begun to move the pods of a Deployment from a node.
    #[must_use]
    pub fn has_begun(&self, place: &Place) -> bool {
        self.tried.contains_key(place)
    }

    /// Returns why earlier failures forbid the next attempt.
    #[must_use]
    pub fn setback(&self, place: &Place, now: Timestamp) -> Option<Setback<'_>> {
        let tried = self.tried.get(place)?;
        let (failed_at, why) = tried.failure.as_ref()?;
        let has_attempt = tried.counts.values().all(|(count, _)| *count < MAX_FAILURES);
        let retry_at = has_attempt.then(|| after(*failed_at, PAUSE));
        retry_at.is_none_or(|at| now < at).then_some(Setback { failed_at: *failed_at, why, retry_at })
    }

    /// Returns until when the next move waits, because no drainer has used the last one.
    #[must_use]
    pub fn pause_when_unused(&self, place: &Place, now: Timestamp) -> Option<Timestamp> {
        self.tried.get(place)?.unused.retry_at.filter(|at| now < *at)
    }

    /// Forgets what no longer matters. The attempts count anew each time an upgrade is one node further, because the cause may have gone
    /// with that node.
    pub fn expire(&mut self, cluster: &Cluster, now: Timestamp) {
        self.unseen.retain(|uid, unseen| {
            let pod = cluster.pod(&unseen.pod).filter(|pod| pod.uid == *uid);
            now < unseen.until && pod.is_some_and(|pod| pod.moving.is_none() && pod.is_active())
        });
        self.follow_own(cluster, now);
        self.ending.retain(|uid| self.own.contains_key(uid));
        let awaited =
            std::cell::LazyCell::new(|| cluster.nodes().filter(|node| awaits_drain(cluster, node)).count());
        self.tried.retain(|(_, name), tried| {
            let Some(node) = cluster.node(name) else { return false };
            tried.counts.retain(|uid, _| cluster.pods_on(name).any(|pod| pod.uid == *uid));
            tried.unused.follow(cluster, node);
            let Some((failed_at, _)) = tried.failure else { return awaits_drain(cluster, node) };
            if awaits_drain(cluster, node) {
                if tried.fewest_nodes.is_some_and(|fewest| *awaited < fewest) && cluster.has_drain_sign(name)
                {
                    tried.counts.clear();
                }
                tried.fewest_nodes = Some(tried.fewest_nodes.map_or(*awaited, |fewest| fewest.min(*awaited)));
                return true;
            }
            now < after(failed_at, REMEMBERED)
        });
    }

    /// Forgets the moves that have ended. Another helper may have ended one, and that is a failure only if its replacement was in trouble.
    fn follow_own(&mut self, cluster: &Cluster, now: Timestamp) {
        if self.own.is_empty() {
            return;
        }
        let moving: BTreeMap<&Text, &Pod> = cluster.moving_pods().map(|pod| (&pod.uid, &**pod)).collect();
        for (uid, trouble) in std::mem::take(&mut self.own) {
            match (moving.get(&uid), trouble) {
                (Some(pod), _) => drop(self.own.insert(uid, place_in_trouble(cluster, pod))),
                (None, _) if self.unseen.contains_key(&uid) => drop(self.own.insert(uid, None)),
                (None, Some(place))
                    if !self.ending.contains(&uid)
                        && cluster.pods_on(&place.1).any(|pod| pod.uid == uid && pod.is_active()) =>
                {
                    self.failed(place, &uid, "its replacement did not start".to_owned(), now);
                }
                (None, _) => {}
            }
        }
    }
}

impl Unused {
    /// Ends the pause when a cordoned node of the pool loses a pod or is deleted. The drainer may be next at this node then.
    fn follow(&mut self, cluster: &Cluster, node: &Node) {
        if self.retry_at.is_none() {
            return;
        }
        let cordoned = cluster.nodes_with_drain_sign().filter(|other| other.pool() == node.pool());
        let left = cordoned.map(|other| 1 + cluster.pod_count(&other.name)).sum();
        if left < self.left_in_pool {
            self.retry_at = None;
        }
        self.left_in_pool = left;
    }
}

/// Returns the place of a pod that has left its ReplicaSet, if a new pod of that ReplicaSet is refused, crashes or finds no node.
fn place_in_trouble(cluster: &Cluster, pod: &Pod) -> Option<Place> {
    let set = cluster.replica_set_of(pod)?;
    let is_in_trouble = set.replica_failure.is_some()
        || cluster.pods_of(&set.uid).any(|new| new.is_failing() || new.finds_no_node());
    is_in_trouble.then(|| Some((cluster.deployment_of(pod)?.uid.clone(), pod.node.clone()?)))?
}

fn awaits_drain(cluster: &Cluster, node: &Node) -> bool {
    let machine = cluster.karpenter.as_ref().and_then(|karpenter| karpenter.joined.get(&node.name));
    node.is_leaving() || machine.is_some_and(|machine| machine.drifted_since.is_some())
}
