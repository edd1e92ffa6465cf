//! The rate limit of `--kube-api-qps`.
//!
//! Watches and the lease do not count. A watch is a single long request, and a lease renewal must not wait behind the
//! requests that need the lease.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep, sleep_until};

/// Limit of requests per second, with a burst of twice as many. The default has no limit. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct RateLimit {
    bucket: Option<Arc<Bucket>>,
}

/// A token bucket that stores a time instead of tokens.
#[derive(Debug)]
struct Bucket {
    /// Time that one request uses up: 10 ms at 100 requests per second.
    per_request: Duration,
    /// Time that a full burst uses up.
    burst: Duration,
    /// All time before this instant is used up.
    used_until: Mutex<Instant>,
}

impl RateLimit {
    /// Returns a limit of so many requests per second; 0 means unlimited.
    #[must_use]
    pub fn per_second(requests: u32) -> Self {
        let Some(per_request) = Duration::from_secs(1).checked_div(requests) else { return Self::default() };
        let burst = per_request * requests * 2;
        let now = Instant::now();
        let used_until = Mutex::new(now.checked_sub(burst).unwrap_or(now));
        Self { bucket: Some(Arc::new(Bucket { per_request, burst, used_until })) }
    }

    /// Waits until so many requests may be sent, in the order of the calls. Returns false after `timeout` if the wait would
    /// be longer.
    pub async fn wait(&self, requests: u32, timeout: Duration) -> bool {
        let Some(bucket) = &self.bucket else { return true };
        let start = bucket.reserve(requests, Instant::now() + timeout);
        match start {
            // Even a sleep until now takes a millisecond or two, and more in a busy process.
            Some(start) if start <= Instant::now() => {}
            Some(start) => sleep_until(start).await,
            None => sleep(timeout).await,
        }
        start.is_some()
    }
}

impl Bucket {
    /// Reserves time for so many requests. Returns when they may be sent, or `None` if that is after `deadline`.
    fn reserve(&self, requests: u32, deadline: Instant) -> Option<Instant> {
        let now = Instant::now();
        let mut used_until = self.used_until.lock().unwrap_or_else(PoisonError::into_inner);
        let start = now.checked_sub(self.burst).map_or(*used_until, |full| full.max(*used_until));
        let end = start + self.per_request * requests;
        if end > deadline {
            return None;
        }
        *used_until = end;
        Some(end.max(now))
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;

    use super::*;

    const TIMEOUT: Duration = Duration::from_secs(3);

    /// Returns after how many seconds each of `count` requests may be sent.
    async fn waits(rate_limit: &RateLimit, count: usize) -> Vec<f32> {
        let start = Instant::now();
        let mut waits = Vec::new();
        for _ in 0..count {
            assert!(rate_limit.wait(1, TIMEOUT).await);
            waits.push(start.elapsed().as_secs_f32());
        }
        waits
    }

    #[tokio::test(start_paused = true)]
    async fn allows_a_burst_of_twice_the_limit() {
        tokio::time::advance(Duration::from_mins(1)).await;
        let rate_limit = RateLimit::per_second(2);
        assert_eq!(waits(&rate_limit, 6).await, [0.0, 0.0, 0.0, 0.0, 0.5, 1.0]);
        sleep(Duration::from_secs(1)).await;
        assert_eq!(
            waits(&rate_limit, 3).await,
            [0.0, 0.0, 0.5],
            "after a second without requests two are free"
        );
        sleep(Duration::from_mins(1)).await;
        assert_eq!(
            waits(&rate_limit.clone(), 5).await,
            [0.0, 0.0, 0.0, 0.0, 0.5],
            "never more than the burst"
        );
    }

    #[tokio::test(start_paused = true)]
    async fn a_request_that_would_wait_too_long_gives_up_and_uses_nothing() {
        tokio::time::advance(Duration::from_mins(1)).await;
        let rate_limit = RateLimit::per_second(1);
        let start = Instant::now();
        assert!(rate_limit.wait(2, TIMEOUT).await && start.elapsed().is_zero());
        assert!(!rate_limit.wait(4, TIMEOUT).await);
        assert_eq!(start.elapsed(), TIMEOUT, "without a wait the caller would retry at once");
        assert!(rate_limit.wait(2, TIMEOUT).await && start.elapsed() == TIMEOUT);
    }

    /// A timer would delay each eviction, even if its time has passed.
    #[tokio::test]
    async fn a_request_within_the_limit_starts_no_timer() {
        let rate_limit = RateLimit::per_second(100);
        assert_eq!(rate_limit.wait(1, TIMEOUT).now_or_never(), Some(true));
    }

    #[tokio::test(start_paused = true)]
    async fn without_a_limit_no_request_waits() {
        for rate_limit in [RateLimit::default(), RateLimit::per_second(0)] {
            assert_eq!(waits(&rate_limit, 1000).await, vec![0.0; 1000]);
        }
    }
}
