//! How finely a forecast follows time. Decisions take most of a simulation, so a large cluster gets fewer of them.

use std::ops::RangeInclusive;
use std::time::Duration;

use drainplan_model::cluster::Cluster;
use jiff::SignedDuration;

use crate::simulate::{Span, Timing};

/// How long a decision takes for each pod of the cluster, and in all. A longer decision takes in more changes at once, which keeps
/// the simulation of a large cluster fast. It also adds about six times its length to each node.
const DECISION_PER_POD: Duration = Duration::from_micros(50);
const DECISION: RangeInclusive<Duration> = Duration::from_millis(10)..=Duration::from_millis(200);
/// Taints follow the searches, and a window may close meanwhile.
const MAX_SEARCH_PAUSE: SignedDuration = SignedDuration::from_secs(3);
/// From so many pods on, the controller decides only at ticks.
pub const MANY_PODS: usize = 2_000;
/// A maintenance lasts at least so many ticks. Longer ticks save little, and delay each wave of evictions.
const TICKS_PER_MAINTENANCE: u32 = 150;
const MAX_TICK: Duration = Duration::from_secs(2);
/// Each step of a node waits for the write before it, and so for a tick. The simulated maintenance is shorter by these waits.
pub const TICKS_PER_NODE: u32 = 7;

/// Returns the times of the control plane, without any chance in them. Changes that come together lead to one decision.
pub fn timing(cluster: &Cluster, maintenance: Duration) -> Timing {
    let pods = u32::try_from(cluster.pod_count_of_all()).unwrap_or(u32::MAX);
    let exactly = |millis| Span::millis(millis, millis);
    Timing {
        watch: exactly(2),
        request: exactly(3),
        controller: exactly(10),
        write: exactly(5),
        scheduler: exactly(20),
        decision: (DECISION_PER_POD * pods).clamp(*DECISION.start(), *DECISION.end()),
        tick: tick(cluster.pod_count_of_all(), maintenance),
        ..Timing::default()
    }
}

fn tick(pods: usize, maintenance: Duration) -> Duration {
    if pods < MANY_PODS { Duration::ZERO } else { MAX_TICK.min(maintenance / TICKS_PER_MAINTENANCE) }
}

/// Returns a hundredth of a maintenance. A node that waits for room starts at most so much later than in the controller.
pub fn search_pause(maintenance: Duration) -> SignedDuration {
    SignedDuration::try_from(maintenance / 100).unwrap_or_default().min(MAX_SEARCH_PAUSE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_large_cluster_with_a_maintenance_has_ticks() {
        for (pods, seconds, millis) in
            [(1_999, 300, 0), (2_000, 0, 0), (2_000, 30, 200), (2_000, 3_600, 2_000)]
        {
            assert_eq!(tick(pods, Duration::from_secs(seconds)), Duration::from_millis(millis));
        }
    }
}
