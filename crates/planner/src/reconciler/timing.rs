//! When to decide next, and how often taints may change.

use std::collections::VecDeque;
use std::time::Duration;

use drainplan_model::cluster::{Cluster, ObjectKind, ObservedObject};

use super::PlanStore;

/// How long changes are collected before a decision.
const COALESCE: Duration = Duration::from_millis(1);
/// The shortest pause between two decisions, unless a budget allows an eviction again.
const MIN_PAUSE: Duration = Duration::from_millis(5);
/// How many times longer than the decision this pause is, up to a limit. A budget that allows an eviction then seldom has to
/// wait until another decision has been made.
const PAUSE_FACTOR: u32 = 8;
const MAX_LONGER_PAUSE: Duration = Duration::from_millis(50);
/// The pause while no plan is in progress, for each node: 250 ms with 5,000 nodes, of which one changes all the time.
const IDLE_PAUSE_PER_NODE: Duration = Duration::from_micros(50);
/// The longest pause between two decisions.
const MAX_PAUSE: Duration = Duration::from_secs(30);
/// The same in a forecast, where no change can be missed.
const MAX_IDLE_PAUSE: Duration = Duration::from_hours(24);
/// How many taints may change within a second. Every client that watches nodes receives each change.
const TAINTS_PER_SECOND: usize = 5;

/// Whether a change may lead to another decision. While no plan is in progress, only the nodes matter, the moves of pods, and for a helper
/// the drains of others.
pub fn matters(cluster: &Cluster, plans: &PlanStore, has_helper: bool, observed: &ObservedObject) -> bool {
    let has_moves = || {
        cluster
            .pods_deleted_first()
            .chain(cluster.moving_pods())
            .chain(cluster.marked_pods())
            .next()
            .is_some()
    };
    let has_drains = || {
        let mut machines = cluster.karpenter.iter().flat_map(|karpenter| karpenter.joined.values());
        cluster.nodes_with_drain_sign().chain(cluster.marked_nodes()).any(|node| node.is_leaving())
            || machines.any(|machine| machine.drifted_since.is_some())
    };
    // A node's heartbeat changes nothing that is read.
    observed.changed
        && (observed.kind == ObjectKind::Node
            || plans.any_in_progress()
            || has_moves()
            || (has_helper && has_drains()))
}

/// The time of the next decision.
#[derive(Debug)]
pub struct DecisionTimer {
    next: Duration,
    /// When the last decision was made, and how long it took.
    last: Duration,
    took: Duration,
    /// The longest pause before the next decision.
    max_pause: Duration,
    /// Whether that pause doubles with each decision for which nothing has changed.
    pub skips_idle_time: bool,
}

impl Default for DecisionTimer {
    fn default() -> Self {
        Self {
            next: MAX_PAUSE,
            last: Duration::ZERO,
            took: Duration::ZERO,
            max_pause: MAX_PAUSE,
            skips_idle_time: false,
        }
    }
}

impl DecisionTimer {
    /// Returns when to decide next.
    pub fn next(&self) -> Duration {
        self.next
    }

    /// Decides at `at`, or earlier.
    pub fn no_later_than(&mut self, at: Duration) {
        self.next = self.next.min(at);
    }

    /// Decides within milliseconds. The pause after a decision is at least as long as the decision took.
    pub fn soon(&mut self, now: Duration) {
        let pause = (self.took * PAUSE_FACTOR).clamp(MIN_PAUSE, MAX_LONGER_PAUSE).max(self.took);
        let rested = self.last + self.took + pause;
        self.no_later_than(rested.max(now + COALESCE));
    }

    /// Decides like [`Self::soon`] while no plan is in progress, but less often in a large cluster.
    pub fn while_idle(&mut self, nodes: usize, now: Duration) {
        let pause = IDLE_PAUSE_PER_NODE * u32::try_from(nodes).unwrap_or(u32::MAX);
        self.soon(now.max(self.last + pause));
    }

    /// Decides at once, because a budget may allow an eviction. Even then there is a pause as long as the last decision took.
    pub fn at_once(&mut self, now: Duration) {
        self.no_later_than((self.last + self.took * 2).max(now));
    }

    /// Decides when time alone changes something.
    pub fn after(&mut self, wait: Duration, now: Duration) {
        self.no_later_than(now + wait.clamp(MIN_PAUSE, self.max_pause));
    }

    /// An object has changed, so the idle time is over.
    pub fn end_idle_time(&mut self) {
        self.max_pause = MAX_PAUSE;
    }

    /// A decision begins.
    pub fn begin(&mut self, now: Duration) {
        if self.skips_idle_time {
            self.max_pause = self.max_pause.saturating_mul(2).min(MAX_IDLE_PAUSE);
        }
        self.next = now + self.max_pause;
    }

    /// A decision was made.
    pub fn done(&mut self, now: Duration, took: Duration) {
        self.last = now;
        self.took = took;
    }
}

/// Rate limiter for taint patches.
#[derive(Debug, Default)]
pub struct TaintRateLimit {
    /// The times of the last patches, oldest first.
    times: VecDeque<Duration>,
}

impl TaintRateLimit {
    /// Returns when the next patch may be sent, if it has to wait.
    pub fn wait_until(&self, now: Duration) -> Option<Duration> {
        if self.times.len() != TAINTS_PER_SECOND {
            return None;
        }
        let oldest = self.times.front()?;
        Some(*oldest + Duration::from_secs(1)).filter(|at| *at > now)
    }

    /// Counts a patch.
    pub fn count(&mut self, now: Duration) {
        self.times.push_back(now);
        if self.times.len() > TAINTS_PER_SECOND {
            self.times.pop_front();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limits_taints_within_any_second() {
        let mut limit = TaintRateLimit::default();
        let at = Duration::from_millis;
        for time in [0, 0, 300, 400, 900] {
            assert_eq!(limit.wait_until(at(time)), None);
            limit.count(at(time));
        }
        assert_eq!(limit.wait_until(at(999)), Some(at(1000)));
        limit.count(at(1000));
        limit.count(at(1000));
        assert_eq!((limit.wait_until(at(1299)), limit.wait_until(at(1300))), (Some(at(1300)), None));
    }

    #[test]
    fn a_large_idle_cluster_gets_fewer_decisions() {
        let next = |nodes, now| {
            let mut timer = DecisionTimer::default();
            timer.while_idle(nodes, Duration::from_millis(now));
            timer.next().as_millis()
        };
        assert_eq!([next(50, 10), next(5000, 10), next(5000, 900)], [11, 251, 901]);
    }
}
