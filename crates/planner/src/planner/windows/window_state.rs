//! Whether a plan may work at one instant.

use drainplan_model::api::after;
use jiff::{SignedDuration, Timestamp};

use super::calendar::{Calendar, Open};

/// How much of `timeouts.node` may be missing at the end of a window: 5 %, at most this.
const MAX_GRACE: SignedDuration = SignedDuration::from_secs(30);

/// The windows of a plan at one instant.
#[derive(Debug, Clone, Copy, Default)]
pub struct WindowState {
    /// Whether the plan has windows or exclusions.
    pub limited: bool,
    /// Whether the plan has exclusions and no windows.
    pub only_exclusions: bool,
    /// Whether an exclusion covers this instant.
    pub is_excluded: bool,
    /// The open time around this instant.
    pub open: Option<Open>,
    /// The next open time.
    pub next: Option<Open>,
}

impl WindowState {
    /// Reads the calendar.
    pub fn at(now: Timestamp, calendar: &Calendar) -> Self {
        let (open, next) = calendar.around(now);
        Self {
            limited: !calendar.is_always_open(),
            only_exclusions: !calendar.has_windows(),
            is_excluded: calendar.excludes(now),
            open,
            next,
        }
    }

    /// Returns when this state changes.
    pub fn changes(&self) -> impl Iterator<Item = Timestamp> + use<> {
        let closes = self.open.and_then(|open| open.closes);
        closes.into_iter().chain(self.next_opens())
    }

    /// Whether nodes may be started.
    pub fn is_open(&self) -> bool {
        self.open.is_some()
    }

    /// Whether no window is open, now or later.
    pub fn is_never_open(&self) -> bool {
        self.open.is_none() && self.next.is_none()
    }

    /// Whether a window is open that never closes, so that no window opens again.
    pub fn never_closes(&self) -> bool {
        self.open.is_some_and(|open| open.closes.is_none()) && self.next.is_none() && self.limited
    }

    /// Returns when the next window opens.
    pub fn next_opens(&self) -> Option<Timestamp> {
        self.next.and_then(|next| next.opens)
    }

    /// Returns how long a plan may idle. The time begins anew in each window, so it has to fit into one.
    pub fn idle_time(&self, timeout: SignedDuration) -> SignedDuration {
        match self.open.and_then(length) {
            Some(length) if length < timeout => length / 2,
            _ => timeout,
        }
    }

    /// Whether the open window, or else the next, has at least this length.
    pub fn lasts(&self, time: SignedDuration) -> bool {
        self.open.or(self.next).and_then(length).is_none_or(|length| length >= time)
    }

    /// Whether a drain with this timeout would be cut off by the end of the next window, even if it began at once.
    pub fn next_cuts_off(&self, timeout: SignedDuration) -> bool {
        self.next.and_then(length).is_some_and(|length| length <= timeout)
    }

    /// Returns when an idle plan ends. The end of a window would stop the idle time, so a small rest is waived then.
    pub fn idle_until(&self, since: Timestamp, timeout: SignedDuration) -> Timestamp {
        let until = after(since, timeout);
        let earlier = until.saturating_sub(grace(timeout)).unwrap_or(until);
        match self.open.and_then(|open| open.closes) {
            Some(closes) if earlier < closes && closes <= until => earlier,
            _ => until,
        }
    }
}

/// A window may be exactly as long as the timeout, and no decision falls on its first instant.
pub fn grace(timeout: SignedDuration) -> SignedDuration {
    (timeout / 20).min(MAX_GRACE)
}

fn length(open: Open) -> Option<SignedDuration> {
    Some(open.closes?.duration_since(open.opens?))
}
