//! Looks at the marked nodes in rounds, and remembers since when each wait lasts. A new leader starts without that memory.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::time::Duration;

use drainplan_explain::explain::{Clock, Explainer, Thresholds};
use drainplan_explain::memory::{Anomaly, Memory};
use drainplan_model::cluster::{Cluster, OwnerRef, Pod, Text};
use foldhash::{HashMap, HashSet};
use jiff::Timestamp;

use super::marked_node::MarkedNode;
use super::stuck::{Blocker, Stuck};
use crate::reconciler::Now;

/// Time between the starts of two rounds.
const PAUSE: Duration = Duration::from_secs(10);
/// How many nodes and pods one step looks at, apart from those of its last node. Decisions wait for it, some milliseconds.
const STEP: usize = 500;
/// How long a node must be without a pod that could be evicted, if its sign alone does not mean a drain.
const QUIET: Duration = Duration::from_mins(1);
/// How long a wait that time may resolve must last without progress.
const PATIENCE: Duration = Duration::from_mins(5);
/// How many blockers are followed at the same time. Those that are known keep their place.
const MAX_BLOCKERS: usize = 1000;

/// The survey of all marked nodes.
#[derive(Default)]
pub struct Survey {
    started: Option<Duration>,
    /// Marked nodes that this round has not looked at yet, the next one last.
    left: Vec<Text>,
    round: Round,
    last: Round,
    /// Only the anomalies of budgets.
    memory: Memory,
}

/// What one round has found.
#[derive(Default)]
struct Round {
    /// Since when each node looks drained, by its uid.
    drained: HashMap<Text, Duration>,
    blockers: BTreeMap<Blocker, Followed>,
    /// How many of the blockers the round before did not have.
    new: usize,
    anomalies: Vec<Anomaly>,
}

struct Followed {
    stuck: Stuck,
    since: Duration,
    /// The uids of the pods that have to leave. If one of them has left, the drain goes on.
    awaited: HashSet<Text>,
    has_progressed: bool,
}

/// What one step leads to.
#[derive(Default)]
pub struct Surveyed {
    /// How many nodes it has looked at.
    pub visited: usize,
    /// Scales that make the next judgements exact.
    pub scales: Vec<(Text, OwnerRef)>,
    /// At the end of a round, the waits to report, the oldest first.
    pub result: Option<Vec<Stuck>>,
}

impl Survey {
    /// Returns when the next step is due. Without marked nodes only a change of a node matters.
    #[must_use]
    pub fn next_step(&self, cluster: &Cluster, now: Now) -> Option<Duration> {
        if !self.left.is_empty() {
            return Some(now.steady);
        }
        let has_work = cluster.nodes_with_drain_sign().next().is_some() || !self.last.drained.is_empty();
        has_work.then(|| self.started.map_or(now.steady, |started| started + PAUSE))
    }

    /// Looks at the next nodes, if it is time.
    pub fn step(&mut self, cluster: &Cluster, now: Now) -> Surveyed {
        let mut surveyed = Surveyed::default();
        if self.next_step(cluster, now).is_none_or(|due| now.steady < due) {
            return surveyed;
        }
        if self.left.is_empty() {
            self.started = Some(now.steady);
            self.left = cluster.nodes_with_drain_sign().rev().map(|node| node.name.clone()).collect();
        }
        let thresholds = Thresholds::default();
        let clock = Clock::new(now.wall);
        let explainer = Explainer::new(cluster, &self.memory, &clock, &thresholds).with_jobs_in(None);
        let mut work = 0;
        let mut nodes = Vec::new();
        while work < STEP
            && let Some(name) = self.left.pop()
        {
            surveyed.visited += 1;
            work += 1;
            let Some(node) = cluster.node(&name).and_then(|node| MarkedNode::of(cluster, &explainer, node))
            else {
                continue;
            };
            work += node.judged + self.round.add(&self.last, cluster, &node, now);
            nodes.push(node);
        }
        let judged = nodes.iter().flat_map(|node| &node.waiting).map(|(pod, judgement)| (&***pod, judgement));
        let follow_up = explainer.follow_up(judged);
        surveyed.scales = follow_up.scales;
        surveyed.scales.retain(|(_, owner)| cluster.scale(&owner.uid).is_none());
        self.round.anomalies.extend(follow_up.anomalies);
        drop(explainer);
        surveyed.result = self.left.is_empty().then(|| self.complete(now));
        surveyed
    }

    fn complete(&mut self, now: Now) -> Vec<Stuck> {
        self.last = std::mem::take(&mut self.round);
        self.memory.first_seen.update(std::mem::take(&mut self.last.anomalies), now.wall);
        let mut due = Vec::new();
        for Followed { stuck, since, has_progressed, .. } in self.last.blockers.values_mut() {
            // During an upgrade a budget may be exhausted for hours, while one of its pods after the other leaves.
            if *has_progressed && !stuck.is_lasting() {
                stuck.since = now.wall;
                *since = now.steady;
            }
            if stuck.is_lasting() || *since + PATIENCE <= now.steady {
                due.push(stuck.clone());
            }
        }
        due.sort_by_key(|stuck| stuck.since);
        due
    }
}

impl Round {
    /// Takes in a node. Returns how many more pods that had to look at.
    fn add(&mut self, last: &Self, cluster: &Cluster, marked: &MarkedNode<'_>, now: Now) -> usize {
        if !marked.looks_drained() {
            return 0;
        }
        let drained_since = last.drained.get(&marked.node.uid).copied().unwrap_or(now.steady);
        self.drained.insert(marked.node.uid.clone(), drained_since);
        if !marked.sign.means_drain() && now.steady < drained_since + QUIET {
            return 0;
        }
        let mut work = 0;
        for (pod, wait) in marked.waits() {
            for blocker in Blocker::all_of(marked.node, pod, wait) {
                let before = last.blockers.get(&blocker);
                let followed = match self.blockers.entry(blocker) {
                    Entry::Occupied(known) => known.into_mut(),
                    Entry::Vacant(_)
                        if before.is_none() && last.blockers.len() + self.new >= MAX_BLOCKERS =>
                    {
                        continue;
                    }
                    Entry::Vacant(place) => {
                        self.new += usize::from(before.is_none());
                        let followed = Followed::new(place.key().clone(), before, cluster, now);
                        work += followed.awaited.len();
                        place.insert(followed)
                    }
                };
                followed.stuck.add(marked.node, &marked.sign, pod, wait);
            }
        }
        work
    }
}

impl Followed {
    fn new(blocker: Blocker, before: Option<&Self>, cluster: &Cluster, now: Now) -> Self {
        let awaited = awaited(cluster, &blocker);
        let (wall, since): (Timestamp, Duration) =
            before.map_or((now.wall, now.steady), |before| (before.stuck.since, before.since));
        let has_progressed = before.is_some_and(|before| !before.awaited.is_subset(&awaited));
        Self { stuck: Stuck::new(blocker, wall), since, awaited, has_progressed }
    }
}

/// Returns the uids of a budget's pods that are still to be evicted from any marked node, or those of a node's terminating pods.
fn awaited(cluster: &Cluster, blocker: &Blocker) -> HashSet<Text> {
    match blocker {
        Blocker::Budget(key) => {
            let is_marked = |pod: &Pod| pod.node.as_ref().is_some_and(|node| cluster.has_drain_sign(node));
            let pods = cluster.budget(key).into_iter().flat_map(|budget| cluster.pods_selected_by(budget));
            pods.filter(|pod| !pod.terminating() && is_marked(pod)).map(|pod| pod.uid.clone()).collect()
        }
        Blocker::Node(name) => {
            cluster.pods_on(name).filter(|pod| pod.terminating()).map(|pod| pod.uid.clone()).collect()
        }
    }
}
