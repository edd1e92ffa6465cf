//! The objects of a real cluster leave some things open. A case says how one simulation decides them.

use std::collections::BTreeSet;
use std::time::Duration;

use drainplan_model::cluster::Text;

/// Something that may be worse than expected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Doubt {
    /// New pods take their longest time to be Ready.
    SlowStart,
    /// Pods use their whole grace period.
    SlowStop,
    /// The replacement of a broken pod is broken too, and so is a pod that is late with its start.
    BrokenReplacement,
    /// A quota, a webhook, a deleted claim, an untried template or an unknown owner stops each replacement that it might.
    Admission,
    /// A pod finds no node if only the real scheduler knows what it needs.
    Scheduling,
    /// Nobody removes the finalizer of a pod. In the forecast of a plan, no pod ends on a node that is not Ready either.
    Finalizer,
    /// No operator moves a pod, unless that operator is known to do so.
    Operator,
    /// Only a NodePool that was read adds nodes for Pending pods, because the limits of other autoscalers cannot be read.
    Autoscaler,
    /// New nodes lack the labels that only some nodes of the pool have, have all taints of the newest one, and its smallest instance type.
    NewNodes,
    /// Among drains that wait for the same budget, the latest one gets each eviction.
    Order,
}

impl Doubt {
    pub const ALL: [Self; 10] = [
        Self::Finalizer,
        Self::Scheduling,
        Self::Admission,
        Self::Operator,
        Self::Autoscaler,
        Self::NewNodes,
        Self::BrokenReplacement,
        Self::SlowStop,
        Self::SlowStart,
        Self::Order,
    ];
}

/// A set of doubts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Doubts(u16);

impl Doubts {
    pub const ALL: Self = Self(u16::MAX);

    #[must_use]
    pub fn has(self, doubt: Doubt) -> bool {
        self.with(doubt) == self
    }

    #[must_use]
    pub fn with(self, doubt: Doubt) -> Self {
        Self(self.0 | 1 << doubt as u16)
    }

    #[must_use]
    pub fn without(self, doubt: Doubt) -> Self {
        Self(self.0 & !(1 << doubt as u16))
    }

    pub fn iter(self) -> impl Iterator<Item = Doubt> {
        Doubt::ALL.into_iter().filter(move |doubt| self.has(*doubt))
    }
}

/// What a simulation assumes. The default is what is expected.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Case {
    /// The doubts that come true.
    pub doubts: Doubts,
    /// If it is set, only the pods of these owners are slow. Fast neighbours leave a slow workload the least time between two drains.
    pub slow_owners: Option<BTreeSet<Text>>,
    /// Pods start and stop in their shortest times and leave in the best order, running Jobs end in time, and new nodes are large.
    pub is_best: bool,
}

impl Case {
    /// Returns the case in which all doubts come true.
    #[must_use]
    pub fn worst() -> Self {
        Self { doubts: Doubts::ALL, ..Self::default() }
    }
}

/// How far the times of a pod may be from the expected ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Extremes {
    pub fastest_start: Duration,
    pub slowest_start: Duration,
    pub fastest_stop: Duration,
    pub slowest_stop: Duration,
}
