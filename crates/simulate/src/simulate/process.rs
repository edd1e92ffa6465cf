//! The controller's processes, their watches and the lease that they share.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use drainplan_explain::memory::ExpectedCourse;
use drainplan_model::cluster::{ObjectKind, PodKey, Text};
use drainplan_planner::reconciler::{Now, Random, Reconciler};
use jiff::Timestamp;

use super::store::StoredChange;

/// One process of the controller.
#[derive(Debug)]
pub struct Process {
    pub(super) life: u32,
    pub(super) alive: bool,
    pub(super) started: Timestamp,
    pub(super) reconciler: Reconciler,
    pub(super) watches: BTreeMap<Stream, Watch>,
    /// The end of a partition from the API server.
    pub(super) cut_off_until: Option<Timestamp>,
    /// Set while it is stopping: when it is started again after its end.
    pub(super) back: Option<Duration>,
    /// The time of its next decision.
    pub(super) deciding_at: Option<Timestamp>,
    /// The pod that it runs in.
    pub(super) pod: Option<(PodKey, Text)>,
    /// No pod is free to start it in.
    pub(super) waits_for_pod: bool,
}

impl Process {
    pub(super) fn end(&mut self) {
        self.alive = false;
        self.watches.clear();
        self.cut_off_until = None;
        self.back = None;
    }

    /// Gives each plan an expected end, as the controller's forecast does. A real forecast would take as long as the whole
    /// simulation. This one has a fraction of a second too, and moves every 20 s.
    pub(super) fn make_up_forecasts(&mut self, now: Now) {
        const FIRST: Duration = Duration::new(3600, 123_456_789);
        let later = Duration::from_mins(2 * (now.steady.as_secs() / 20));
        let ends_at = self.started.checked_add(FIRST + later).ok();
        let course = |uid| (uid, ExpectedCourse { ends_at, ..ExpectedCourse::default() });
        let courses = self.reconciler.plans().versions().into_keys().map(course).collect();
        self.reconciler.expect(courses, now);
    }

    /// Returns the reconciler.
    #[must_use]
    pub fn reconciler(&self) -> &Reconciler {
        &self.reconciler
    }
    /// Returns how often it was started.
    #[must_use]
    pub fn life(&self) -> u32 {
        self.life
    }
    /// Returns the pod that it runs in.
    #[must_use]
    pub fn pod(&self) -> Option<&PodKey> {
        self.pod.as_ref().map(|(key, _)| key)
    }
    /// Whether it is running.
    #[must_use]
    pub fn is_alive(&self) -> bool {
        self.alive
    }
    /// Returns since when one of its watches is behind; `now` when none is.
    #[must_use]
    pub fn behind_since(&self, now: Timestamp) -> Timestamp {
        self.watches.values().map(|watch| watch.behind_since(now)).min().unwrap_or(now)
    }
    /// Returns a watch that has failed, and has not delivered yet what it missed.
    #[must_use]
    pub fn interrupted_watch(&self) -> Option<Stream> {
        self.watches.iter().find_map(|(stream, watch)| watch.is_interrupted.then_some(*stream))
    }
}

/// The lease, which decides which process is the leader.
#[derive(Debug, Default)]
pub struct Lease {
    /// The process, and how often it was started. A restarted process does not hold the lease any more.
    pub(super) holder: Option<(usize, u32)>,
    /// How often the holder has changed.
    pub(super) epoch: u64,
    /// Since when the holder is the leader.
    pub(super) since: Option<Timestamp>,
    /// When a holder that cannot renew the lease stops being the leader.
    pub(super) act_until: Option<Timestamp>,
    /// Until when the holder does not take the lease again.
    pub(super) left_until: Option<Timestamp>,
}

/// The objects of a watch.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stream {
    Plans,
    Objects(ObjectKind),
}

impl Stream {
    /// All values.
    pub fn all() -> impl Iterator<Item = Self> {
        ObjectKind::ALL.into_iter().map(Self::Objects).chain([Self::Plans])
    }

    pub(super) fn kind(self) -> &'static str {
        match self {
            Self::Plans => "DrainPlan",
            Self::Objects(kind) => kind.name(),
        }
    }
}

/// One watch of one process.
#[derive(Debug)]
pub struct Watch {
    /// Events that have not arrived yet, with the time of the change.
    pub(super) pending: VecDeque<(Timestamp, Message)>,
    /// When the last of these events arrives.
    pub(super) last: Timestamp,
    /// Events are lost since then, until the next list.
    pub(super) broken_since: Option<Timestamp>,
    /// Whether the process has noticed a failure, and the watch has not caught up since.
    pub(super) is_interrupted: bool,
    /// When it last caught up.
    pub(super) caught_up_at: Option<Timestamp>,
    /// No event arrives before this time.
    pub(super) stalled_until: Timestamp,
    pub(super) delivered: VecDeque<(Timestamp, Message)>,
    pub(super) random: Random,
}

#[derive(Debug, Clone)]
pub(super) enum Message {
    Listing,
    Listed(StoredChange),
    Complete,
    Changed(StoredChange),
    /// The messages before this one contain all that an interrupted watch had missed.
    CaughtUp,
}

impl Watch {
    pub(super) fn new(now: Timestamp, random: Random) -> Self {
        Self {
            pending: VecDeque::new(),
            last: now,
            broken_since: Some(now),
            is_interrupted: false,
            caught_up_at: None,
            stalled_until: now,
            delivered: VecDeque::new(),
            random,
        }
    }

    /// Returns since when this watch is behind; `now` when it is not.
    #[must_use]
    pub fn behind_since(&self, now: Timestamp) -> Timestamp {
        let pending = self.pending.front().map(|(at, _)| *at);
        self.broken_since.into_iter().chain(pending).min().unwrap_or(now)
    }
}
