//! The waits between the attempts of a watch.

use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::time::Duration;

use drainplan_planner::reconciler::Random;
use tokio::time::Instant;

/// Waiting times between retries: 0.2 s, 0.4 s, … 4 s, each up to a quarter longer at random. (kube's own backoff may
/// double a wait at random, which would be too long here.)
pub struct Backoff {
    random: Random,
    failures: u32,
    last_failure: Option<Instant>,
}

impl Backoff {
    const FIRST: Duration = Duration::from_millis(200);
    const LONGEST: Duration = Duration::from_secs(4);
    /// After this time without a failure the waits start from the first again.
    const RESET: Duration = Duration::from_secs(15);

    pub fn new() -> Self {
        let seed = RandomState::new().build_hasher().finish();
        Self { random: Random::new(seed), failures: 0, last_failure: None }
    }

    /// Returns how long to wait after a failure now.
    pub fn next(&mut self) -> Duration {
        let now = Instant::now();
        if self.last_failure.replace(now).is_none_or(|last| now.duration_since(last) > Self::RESET) {
            self.failures = 0;
        }
        self.failures = self.failures.saturating_add(1);
        let doubled = Self::FIRST.saturating_mul(2_u32.saturating_pow((self.failures - 1).min(10)));
        let wait = doubled.min(Self::LONGEST);
        let jitter = u32::try_from(self.random.below(250)).unwrap_or(0);
        wait + wait * jitter / 1000
    }

    /// Whether the last failure was the first one since the reset.
    pub fn is_first(&self) -> bool {
        self.failures == 1
    }
}
