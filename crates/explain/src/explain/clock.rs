//! The time of a decision.

use std::cell::Cell;

use jiff::Timestamp;

/// The time of a decision. It notes when its answers change, so that nobody has to ask again before.
#[derive(Debug)]
pub struct Clock {
    now: Timestamp,
    /// The earliest time at which an answer changes.
    changes_at: Cell<Option<Timestamp>>,
}

impl Clock {
    #[must_use]
    pub fn new(now: Timestamp) -> Self {
        Self { now, changes_at: Cell::new(None) }
    }

    #[must_use]
    pub fn now(&self) -> Timestamp {
        self.now
    }

    /// Whether a time has come.
    pub fn has_come(&self, at: Timestamp) -> bool {
        self.changes_at(Some(at));
        at <= self.now
    }

    /// Notes that an answer changes at this time, if that is in the future.
    pub fn changes_at(&self, at: Option<Timestamp>) {
        let known = self.changes_at.get();
        self.changes_at
            .set(known.into_iter().chain(at.filter(|at| *at > self.now && *at < Timestamp::MAX)).min());
    }

    /// Returns a result, and when time alone changes it.
    pub fn watch<T>(&self, compute: impl FnOnce() -> T) -> (T, Option<Timestamp>) {
        let before = self.changes_at.take();
        let result = compute();
        let until = self.changes_at.get();
        self.changes_at(before);
        (result, until)
    }
}
