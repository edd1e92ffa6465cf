//! When a plan may work: the union of its windows, less its exclusions.
//!
//! A window is open from its start until its duration has elapsed. Windows that touch or overlap count as one. Without windows
//! the plan may always work. Nothing here reads a clock: each function gets the instant.

mod pattern;
mod schedule;
#[cfg(test)]
mod tests;

use drainplan_model::api::{DrainPlanSpec, after};
use jiff::{SignedDuration, Timestamp};
pub use schedule::Schedule;

/// How many windows that touch each other are joined. A weekend of windows of one minute has 2,880.
const LONGEST_CHAIN: usize = 3_000;
/// A start or an end that is more than a century away is not searched.
const SIGHT: SignedDuration = SignedDuration::from_hours(100 * 366 * 24);
/// How many openings within exclusions are skipped before the search for the next one ends.
const MOST_EXCLUDED: usize = 20_000;

/// A time during which the plan may work.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Open {
    /// Its first instant; `None` if it is too far away.
    pub opens: Option<Timestamp>,
    /// The first instant after it; `None` if it is too far away.
    pub closes: Option<Timestamp>,
}

/// When a plan may work.
#[derive(Debug, Clone)]
pub struct Calendar {
    windows: Vec<Window>,
    /// In order, without overlaps.
    exclusions: Vec<(Timestamp, Timestamp)>,
    longest_chain: usize,
}

/// The end of an open time.
enum End {
    /// No window is open.
    Past,
    At(Timestamp),
    OutOfSight,
}

#[derive(Debug, Clone)]
struct Window {
    schedule: Schedule,
    duration: SignedDuration,
}

impl Calendar {
    /// Reads a plan's windows and exclusions.
    ///
    /// # Errors
    /// Names the window that is invalid, and why.
    pub fn of(spec: &DrainPlanSpec) -> Result<Self, String> {
        let mut windows = Vec::new();
        for (at, window) in spec.windows.iter().enumerate() {
            let schedule = Schedule::parse(&window.schedule, window.time_zone.as_deref());
            let schedule = schedule.map_err(|problem| {
                format!("windows[{at}] with schedule {:?} is invalid: {problem}", window.schedule)
            })?;
            windows.push(Window { schedule, duration: window.duration.value() });
        }
        let exclusions = spec.exclusions.iter().map(|exclusion| (exclusion.start.0, exclusion.end.0));
        Ok(Self { windows, exclusions: merged(exclusions), longest_chain: LONGEST_CHAIN })
    }

    /// Whether the plan may always work.
    #[must_use]
    pub fn is_always_open(&self) -> bool {
        self.windows.is_empty() && self.exclusions.is_empty()
    }

    /// Whether there are windows, and not exclusions only.
    #[must_use]
    pub fn has_windows(&self) -> bool {
        !self.windows.is_empty()
    }

    /// Whether an exclusion covers an instant.
    #[must_use]
    pub fn excludes(&self, at: Timestamp) -> bool {
        self.excluded(at).is_some()
    }

    /// Returns the open time around an instant, if there is one.
    #[must_use]
    pub fn open_at(&self, at: Timestamp) -> Option<Open> {
        if self.excluded(at).is_some() {
            return None;
        }
        let closes = match self.windows_end(at) {
            End::Past => return None,
            End::At(end) => Some(end),
            End::OutOfSight => None,
        };
        let opens = self.windows_open(at);
        let before = self.exclusions.iter().map(|(_, end)| *end).filter(|end| *end <= at).max();
        let after = self.exclusions.iter().map(|(start, _)| *start).filter(|start| *start > at).min();
        Some(Open { opens: opens.max(before), closes: earlier(closes, after) })
    }

    /// Returns the open time around an instant, if there is one, and the next open time.
    #[must_use]
    pub fn around(&self, at: Timestamp) -> (Option<Open>, Option<Open>) {
        match self.open_at(at) {
            Some(open) => (Some(open), self.following(&open)),
            None => (None, self.next_from(at)),
        }
    }

    /// Returns the next open time after another one.
    #[must_use]
    pub fn following(&self, open: &Open) -> Option<Open> {
        self.next_from(open.closes?)
    }

    /// Returns the first open time that starts at an instant or later. The instant before must not be open.
    fn next_from(&self, at: Timestamp) -> Option<Open> {
        let mut from = at;
        for _ in 0..MOST_EXCLUDED {
            if let Some((_, end)) = self.excluded(from) {
                from = end;
            }
            if let Some(open) = self.open_at(from) {
                return Some(Open { opens: Some(from), ..open });
            }
            if self.excluded(from).is_none() {
                from = self.windows.iter().filter_map(|window| window.schedule.first(from)).min()?;
            }
        }
        None
    }

    /// Returns the exclusion that contains an instant.
    fn excluded(&self, at: Timestamp) -> Option<(Timestamp, Timestamp)> {
        self.exclusions.iter().copied().find(|(start, end)| *start <= at && at < *end)
    }

    /// Returns when the windows close that are open at an instant.
    fn windows_end(&self, at: Timestamp) -> End {
        if self.windows.is_empty() {
            return End::OutOfSight;
        }
        let mut end = at;
        for _ in 0..self.longest_chain {
            let ends = self.windows.iter().filter_map(|window| {
                let opening = window.schedule.last(end)?;
                Some(after(opening, window.duration))
            });
            match ends.max().filter(|later| *later > end) {
                Some(later) if later.duration_since(at) > SIGHT => return End::OutOfSight,
                Some(later) => end = later,
                None if end == at => return End::Past,
                None => return End::At(end),
            }
        }
        End::OutOfSight
    }

    /// Returns when the windows opened that are open at an instant; `None` if that is too far away.
    fn windows_open(&self, at: Timestamp) -> Option<Timestamp> {
        let mut start = at;
        for _ in 0..self.longest_chain {
            let opening = self.windows.iter().filter_map(|window| {
                // The earliest opening whose window lasts until then: windows that touch count as one.
                let reach = start.saturating_sub(window.duration).unwrap_or(Timestamp::MIN);
                window.schedule.first(reach).filter(|opening| *opening <= start)
            });
            match opening.min().filter(|earlier| *earlier < start) {
                Some(earlier) if at.duration_since(earlier) > SIGHT => return None,
                Some(earlier) => start = earlier,
                None => return (!self.windows.is_empty()).then_some(start),
            }
        }
        None
    }
}

fn earlier(a: Option<Timestamp>, b: Option<Timestamp>) -> Option<Timestamp> {
    a.into_iter().chain(b).min()
}

/// Sorts time spans and joins those that touch or overlap. A span that ends before it starts is left out.
fn merged(spans: impl Iterator<Item = (Timestamp, Timestamp)>) -> Vec<(Timestamp, Timestamp)> {
    let mut spans: Vec<_> = spans.filter(|(start, end)| start < end).collect();
    spans.sort_unstable();
    let mut merged: Vec<(Timestamp, Timestamp)> = Vec::new();
    for (start, end) in spans {
        match merged.last_mut() {
            Some((_, last)) if start <= *last => *last = end.max(*last),
            _ => merged.push((start, end)),
        }
    }
    merged
}
