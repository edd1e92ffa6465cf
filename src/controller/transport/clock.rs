//! The time of decisions. A machine can boot with a clock that is hours wrong.

use jiff::{SignedDuration, Timestamp};
use tokio::sync::watch;
use tokio::time::Instant;

/// A smaller difference changes nothing.
const MAX_SKEW: SignedDuration = SignedDuration::from_mins(2);

/// The machine's clock, or the API server's if the two are minutes apart. Clones share the state.
#[derive(Clone, Default)]
pub struct Clock {
    /// The server's time is kept beside the steady clock, so that a jump of the machine's clock shows at once.
    server: watch::Sender<Option<(Timestamp, Instant)>>,
}

impl Clock {
    /// Takes in the header `Date` of a response that has just arrived.
    pub fn observe(&self, date: &[u8]) {
        let Ok(time) = jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(date) else { return };
        // The header has whole seconds. The time must not move back and forth with its rounding.
        if self.server_time().is_none_or(|known| known.duration_since(time).abs().as_secs() >= 5) {
            self.server.send_replace(Some((time, Instant::now())));
            if let Some(skew) = self.skew() {
                tracing::warn!(
                    "this machine's clock differs from the API server's by {} s; no node starts",
                    skew.as_secs()
                );
            }
        }
    }

    pub fn now(&self) -> Timestamp {
        self.skew().and(self.server_time()).unwrap_or_else(Timestamp::now)
    }

    /// Returns how far the machine's clock is ahead, if the difference matters.
    pub fn skew(&self) -> Option<SignedDuration> {
        let skew = Timestamp::now().duration_since(self.server_time()?);
        if skew.abs() > MAX_SKEW { Some(skew) } else { None }
    }

    fn server_time(&self) -> Option<Timestamp> {
        let (time, seen_at) = (*self.server.borrow())?;
        time.checked_add(seen_at.elapsed()).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn follows_the_server_only_while_the_clocks_are_minutes_apart() {
        let clock = Clock::default();
        clock.observe(b"yesterday");
        assert_eq!(clock.skew(), None);
        clock.observe(b"Sat, 01 Jan 2000 00:00:00 GMT");
        tokio::time::advance(std::time::Duration::from_secs(7)).await;
        assert_eq!(clock.now().to_string(), "2000-01-01T00:00:07Z");
        assert!(clock.skew().unwrap().is_positive());
        clock.observe(Timestamp::now().strftime("%a, %d %b %Y %T GMT").to_string().as_bytes());
        assert_eq!(clock.skew(), None);
    }
}
