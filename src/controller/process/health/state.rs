//! What the main loop, the watches and the lease have reported.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

/// The state of the process, reported by its tasks. Clones share it.
#[derive(Clone, Debug)]
pub struct Health(Arc<Inner>);

#[derive(Debug)]
struct Inner {
    /// After this time without a sign of life, the main loop or a watch hangs.
    max_silence: Duration,
    state: Mutex<State>,
}

#[derive(Debug)]
pub(super) struct State {
    pub(super) last_turn: Instant,
    /// Why the watches have not started yet.
    pub(super) waiting_for: Option<String>,
    pub(super) watches: BTreeMap<&'static str, WatchState>,
    /// Why the lease can be neither read nor written.
    pub(super) lease_error: Option<String>,
    /// The longest outage of a watch that works again.
    pub(super) outage: Duration,
    /// The kinds that a command may not list.
    pub(super) forbidden: Vec<&'static str>,
}

#[derive(Debug)]
pub(super) struct WatchState {
    /// Whether the first list is complete.
    pub(super) is_listed: bool,
    /// How many objects a list in progress has brought. `None` when the list is complete.
    pub(super) objects: Option<usize>,
    /// When the server last sent something, if only a bookmark.
    pub(super) received_at: Instant,
    /// When the watch last did anything, if only fail.
    pub(super) active_at: Instant,
    /// The last error, until the server sends something again.
    pub(super) error: Option<String>,
}

impl Health {
    /// Returns the health of a main loop and of watches for these kinds. Each has to show a sign of life every
    /// `max_silence`.
    #[must_use]
    pub fn new(max_silence: Duration, kinds: impl IntoIterator<Item = &'static str>) -> Self {
        let now = Instant::now();
        let new =
            || WatchState { is_listed: false, objects: None, received_at: now, active_at: now, error: None };
        let watches = kinds.into_iter().map(|kind| (kind, new())).collect();
        let outage = Duration::ZERO;
        let lease_error = None;
        let forbidden = Vec::new();
        let state = State { last_turn: now, waiting_for: None, watches, lease_error, outage, forbidden };
        Self(Arc::new(Inner { max_silence, state: Mutex::new(state) }))
    }

    /// Reports that the main loop works.
    pub fn loop_active(&self) {
        self.with_state(|state| state.last_turn = Instant::now());
    }

    /// Reports why the watches cannot start yet, or `None` when they can.
    pub fn set_waiting_for(&self, reason: Option<String>) {
        self.with_state(|state| {
            let now = Instant::now();
            state.waiting_for = reason;
            state.watches.values_mut().for_each(|watch| watch.active_at = now);
        });
    }

    /// Reports why this replica can neither read nor write the lease, or `None` when it can.
    pub fn set_lease_error(&self, error: Option<String>) {
        self.with_state(|state| state.lease_error = error);
    }

    /// Reports that the first list of a kind is complete.
    pub fn watch_listed(&self, kind: &str) {
        self.with_watch(kind, |watch| watch.is_listed = true);
    }

    /// Reports how many objects a list has brought so far, or `None` when it is complete.
    pub fn watch_listing(&self, kind: &str, objects: Option<usize>) {
        self.with_watch(kind, |watch| watch.objects = objects);
    }

    /// Reports that a watch works.
    pub fn watch_active(&self, kind: &str) {
        self.with_watch(kind, |watch| watch.active_at = Instant::now());
    }

    /// Reports that the server has sent something on a watch. Returns the length of the outage if the watch had failed. Until a list
    /// is complete, the view stays old.
    #[must_use]
    pub fn watch_received(&self, kind: &str) -> Option<Duration> {
        self.with_state(|state| {
            let watch = state.watches.get_mut(kind)?;
            let now = Instant::now();
            if watch.objects.is_some() {
                watch.active_at = now;
                return None;
            }
            let before = std::mem::replace(&mut watch.received_at, now);
            watch.active_at = now;
            watch.error.take()?;
            state.outage = state.outage.max(now - before);
            Some(now - before)
        })
    }

    /// Reports that a watch has failed and is retried.
    pub fn watch_failed(&self, kind: &str, error: String) {
        self.with_watch(kind, |watch| {
            watch.active_at = Instant::now();
            watch.error = Some(error);
        });
    }

    /// Reports that the user of a command may not list a kind.
    pub fn list_forbidden(&self, kind: &'static str) {
        self.with_state(|state| state.forbidden.push(kind));
    }

    /// Returns the kinds that the user of a command may not list.
    #[must_use]
    pub fn forbidden_kinds(&self) -> Vec<&'static str> {
        self.with_state(|state| state.forbidden.clone())
    }

    fn with_watch(&self, kind: &str, update: impl FnOnce(&mut WatchState)) {
        self.with_state(|state| {
            if let Some(watch) = state.watches.get_mut(kind) {
                update(watch);
            }
        });
    }

    /// Returns the time without a sign of life after which the main loop or a watch hangs.
    pub(super) fn max_silence(&self) -> Duration {
        self.0.max_silence
    }

    pub(super) fn with_state<T>(&self, act: impl FnOnce(&mut State) -> T) -> T {
        act(&mut self.0.state.lock().unwrap_or_else(PoisonError::into_inner))
    }
}
