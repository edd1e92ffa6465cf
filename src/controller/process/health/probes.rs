//! What `/livez` and `/readyz` answer.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio_util::sync::CancellationToken;

use super::stale_view::MAX_VIEW_AGE;
use super::state::{Health, WatchState};

/// A replica is not ready after a watch has failed for this long. A restarting API server is back earlier.
const MAX_OUTAGE: Duration = Duration::from_secs(10);

impl WatchState {
    /// The last error, to follow the kind: ` (connection refused)`.
    fn reason(&self) -> String {
        self.error.as_ref().map_or(String::new(), |error| format!(" ({error})"))
    }
}

impl Health {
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
        let limit = self.max_silence();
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
}
