//! What `/livez` and `/readyz` answer, and how old the view of the cluster is.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// The controller does not decide on an older view of the cluster. A working watch receives something every 15 s.
const MAX_VIEW_AGE: Duration = Duration::from_secs(25);
/// A replica is not ready after a watch has failed for this long. A restarting API server is back earlier.
const MAX_OUTAGE: Duration = Duration::from_secs(10);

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
struct State {
    last_turn: Instant,
    /// Why the watches have not started yet.
    waiting_for: Option<String>,
    watches: BTreeMap<&'static str, WatchState>,
    /// Why the lease can be neither read nor written.
    lease_error: Option<String>,
    /// The longest outage of a watch that works again.
    outage: Duration,
    /// The kinds that a command may not list.
    forbidden: Vec<&'static str>,
}

#[derive(Debug)]
struct WatchState {
    /// Whether the first list is complete.
    is_listed: bool,
    /// How many objects a list in progress has brought. `None` when the list is complete.
    objects: Option<usize>,
    /// When the server last sent something, if only a bookmark.
    received_at: Instant,
    /// When the watch last did anything, if only fail.
    active_at: Instant,
    /// The last error, until the server sends something again.
    error: Option<String>,
}

impl WatchState {
    /// The last error, to follow the kind: ` (connection refused)`.
    fn reason(&self) -> String {
        self.error.as_ref().map_or(String::new(), |error| format!(" ({error})"))
    }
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
        let (lease_error, forbidden) = (None, Vec::new());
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
            let (watch, now) = (state.watches.get_mut(kind)?, Instant::now());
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

    /// Returns the longest outage of a watch that works again, once.
    #[must_use]
    pub fn take_outage(&self) -> Option<Duration> {
        let outage = self.with_state(|state| std::mem::take(&mut state.outage));
        (!outage.is_zero()).then_some(outage)
    }

    /// Returns the age of the view of the cluster if it is too old for decisions.
    #[must_use]
    pub fn stale_view(&self) -> Option<Duration> {
        let oldest =
            self.with_state(|state| state.watches.values().map(|watch| watch.received_at.elapsed()).max());
        oldest.filter(|age| *age > MAX_VIEW_AGE)
    }

    /// Whether everything was listed once. An error says what is missing.
    ///
    /// # Errors
    /// `waiting for: Pod (4500 so far)`
    pub fn lists(&self) -> Result<(), String> {
        self.with_state(|state| {
            let unlisted = state.watches.iter().filter(|(_, watch)| !watch.is_listed);
            let progress = |watch: &WatchState| match watch.objects {
                None | Some(0) => String::new(),
                Some(objects) => format!(" ({objects} so far)"),
            };
            let unlisted: Vec<_> = unlisted
                .map(|(kind, watch)| format!("{kind}{}{}", progress(watch), watch.reason()))
                .collect();
            if unlisted.is_empty() { Ok(()) } else { Err(format!("waiting for: {}", unlisted.join(", "))) }
        })
    }

    /// Whether this replica could work as the leader. An error says why not.
    pub(in crate::controller) fn readiness(&self, shutdown: &CancellationToken) -> Result<(), String> {
        if shutdown.is_cancelled() {
            return Err("shutting down".to_owned());
        }
        if let Some(reason) = self.with_state(|state| state.waiting_for.clone()) {
            return Err(reason);
        }
        self.lists()?;
        self.with_state(|state| {
            // Watches that fail for the same reason are named together.
            let mut stale: BTreeMap<String, (Vec<&str>, Duration)> = BTreeMap::new();
            for (kind, watch) in &state.watches {
                let limit = if watch.error.is_some() { MAX_OUTAGE } else { MAX_VIEW_AGE };
                let age = watch.received_at.elapsed();
                if age > limit {
                    let (kinds, oldest) = stale.entry(watch.reason()).or_default();
                    kinds.push(kind);
                    *oldest = age.max(*oldest);
                }
            }
            let stale: Vec<_> = stale
                .iter()
                .map(|(reason, (kinds, age))| format!("{} for {} s{reason}", kinds.join(", "), age.as_secs()))
                .collect();
            if !stale.is_empty() {
                return Err(format!("not in sync: {}", stale.join("; ")));
            }
            state.lease_error.clone().map_or(Ok(()), Err)
        })
    }

    /// Whether the process works. An error says what hangs. An unreachable API server is no reason to restart.
    pub(in crate::controller) fn liveness(&self) -> Result<(), String> {
        let limit = self.0.max_silence;
        let (silence, hanging) = self.with_state(|state| {
            let hangs = |watch: &WatchState| state.waiting_for.is_none() && watch.active_at.elapsed() > limit;
            let hanging = state.watches.iter().find(|(_, watch)| hangs(watch));
            let hanging = hanging.map(|(kind, watch)| (*kind, watch.active_at.elapsed()));
            (state.last_turn.elapsed(), hanging)
        });
        let expected = format!("expected every {} s", limit.as_secs());
        if silence > limit {
            return Err(format!("the main loop has not run for {} s, {expected}", silence.as_secs()));
        }
        match hanging {
            Some((kind, silence)) => {
                Err(format!("the {kind} watch has done nothing for {} s, {expected}", silence.as_secs()))
            }
            None => Ok(()),
        }
    }

    fn with_watch(&self, kind: &str, update: impl FnOnce(&mut WatchState)) {
        self.with_state(|state| {
            if let Some(watch) = state.watches.get_mut(kind) {
                update(watch);
            }
        });
    }

    fn with_state<T>(&self, act: impl FnOnce(&mut State) -> T) -> T {
        act(&mut self.0.state.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn health() -> Health {
        Health::new(Duration::from_mins(1), ["DrainPlan", "Pod"])
    }

    #[tokio::test(start_paused = true)]
    async fn ready_when_all_kinds_are_listed_and_in_sync() {
        let (health, shutdown) = (health(), CancellationToken::new());
        let readiness = || health.readiness(&shutdown).unwrap_err();
        health.set_waiting_for(Some("cannot reach the server".to_owned()));
        assert_eq!(readiness(), "cannot reach the server");
        health.set_waiting_for(None);
        assert_eq!(readiness(), "waiting for: DrainPlan, Pod");
        health.watch_listing("Pod", Some(4500));
        assert_eq!(readiness(), "waiting for: DrainPlan, Pod (4500 so far)");
        health.watch_listing("Pod", None);
        health.watch_failed("Pod", "pods is forbidden".to_owned());
        health.watch_listed("DrainPlan");
        assert_eq!(readiness(), "waiting for: Pod (pods is forbidden)");
        health.watch_listed("Pod");
        assert_eq!(health.watch_received("Pod"), Some(Duration::ZERO));
        health.set_lease_error(Some("no lease".to_owned()));
        assert_eq!(readiness(), "no lease");
        health.set_lease_error(None);
        assert_eq!(health.readiness(&shutdown), Ok(()));

        // A silent watch is accepted for 25 s, a failed one for 10 s.
        tokio::time::advance(Duration::from_secs(11)).await;
        assert_eq!((health.readiness(&shutdown), health.watch_received("DrainPlan")), (Ok(()), None));
        health.watch_failed("Pod", "connection refused".to_owned());
        assert_eq!(readiness(), "not in sync: Pod for 11 s (connection refused)");
        health.watch_failed("DrainPlan", "connection refused".to_owned());
        tokio::time::advance(Duration::from_secs(11)).await;
        assert_eq!(readiness(), "not in sync: DrainPlan, Pod for 22 s (connection refused)");
        assert_eq!(health.watch_received("DrainPlan"), Some(Duration::from_secs(11)));
        assert_eq!(health.stale_view(), None);
        tokio::time::advance(Duration::from_secs(4)).await;
        assert_eq!(health.stale_view(), Some(Duration::from_secs(26)));
        assert_eq!(health.watch_received("Pod"), Some(Duration::from_secs(26)));
        assert_eq!((health.stale_view(), health.readiness(&shutdown)), (None, Ok(())));
        assert_eq!((health.take_outage(), health.take_outage()), (Some(Duration::from_secs(26)), None));
        tokio::time::advance(Duration::from_secs(22)).await;
        assert_eq!(health.watch_received("Pod"), None);
        assert_eq!(readiness(), "not in sync: DrainPlan for 26 s");
    }

    #[tokio::test(start_paused = true)]
    async fn the_view_stays_old_until_the_list_is_complete() {
        let health = health();
        tokio::time::advance(Duration::from_secs(26)).await;
        health.watch_listing("Pod", Some(0));
        for kind in ["DrainPlan", "Pod"] {
            assert_eq!(health.watch_received(kind), None);
        }
        assert_eq!(health.stale_view(), Some(Duration::from_secs(26)));
        health.watch_listing("Pod", None);
        assert_eq!((health.watch_received("Pod"), health.stale_view()), (None, None));
    }

    #[tokio::test(start_paused = true)]
    async fn alive_while_the_main_loop_and_all_watches_are_active() {
        let health = health();
        tokio::time::advance(Duration::from_secs(61)).await;
        let silent = "the main loop has not run for 61 s, expected every 60 s";
        assert_eq!(health.liveness(), Err(silent.to_owned()));
        health.loop_active();
        health.watch_failed("Pod", "connection refused".to_owned());
        let hanging = "the DrainPlan watch has done nothing for 61 s, expected every 60 s";
        assert_eq!(health.liveness(), Err(hanging.to_owned()));
        health.watch_active("DrainPlan");
        assert_eq!(health.liveness(), Ok(()));
    }

    #[tokio::test]
    async fn not_ready_during_the_shutdown() {
        let health = Health::new(Duration::from_mins(1), []);
        let shutdown = CancellationToken::new();
        assert_eq!(health.readiness(&shutdown), Ok(()));
        shutdown.cancel();
        assert_eq!(health.readiness(&shutdown), Err("shutting down".to_owned()));
    }
}
