//! When an outage of the API server ends a drain. The planner cannot end it, because nothing is decided during an outage.

use std::time::Duration;

use drainplan_model::api::{DrainPlanStatus, NodePhase};
use jiff::Timestamp;
use tokio::time::Instant;

use crate::cli::args::timeout::Timeout;
use crate::controller::process::health::{Health, MAX_VIEW_AGE};

/// How long a command without `--timeout` waits for an API server that does not answer.
const MAX_SILENCE: Duration = Duration::from_mins(5);

/// Returns how long the API server may be silent.
pub fn patience(timeout: &Timeout) -> Duration {
    timeout.0.as_ref().map_or(MAX_SILENCE, |timeout| timeout.value().unsigned_abs())
}

/// The present outage. It lasts until all watches work at the same time.
#[derive(Default)]
pub struct Outage {
    noticed: Option<Instant>,
}

impl Outage {
    /// Looks at the watches. Returns why the drain has to end now, if it has to.
    pub fn ends_drain(
        &mut self,
        health: &Health,
        timeout: &Timeout,
        status: &DrainPlanStatus,
        now: Timestamp,
    ) -> Option<String> {
        let silence = health.stale_view();
        if silence.is_none() && health.watch_error().is_none() {
            self.noticed = None;
            return None;
        }
        let length = self.noticed.get_or_insert_with(Instant::now).elapsed().max(silence.unwrap_or_default());
        if length > patience(timeout).max(MAX_VIEW_AGE) {
            return Some(format!("the API server has not answered for {} s", length.as_secs()));
        }
        let longest = timeout.0.as_ref()?.value().saturating_mul(2);
        let mut draining = status.nodes.iter().filter(|node| node.phase == NodePhase::Draining);
        let late = draining
            .find(|node| node.started_at.as_ref().is_some_and(|at| now.duration_since(at.0) >= longest))?;
        Some(format!(
            "the API server does not answer, and node {} is not drained after twice --timeout={timeout}",
            late.name
        ))
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::api::NodeStatus;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

    use super::*;

    /// Returns after how many seconds a drain ends, and why. `failing` names the watch that fails in each second.
    async fn end(timeout: &str, failing: impl Fn(i64) -> Option<&'static str>) -> Option<(i64, String)> {
        let node = NodeStatus {
            name: "a".to_owned(),
            phase: NodePhase::Draining,
            started_at: Some(Time(Timestamp::UNIX_EPOCH)),
            ..NodeStatus::default()
        };
        let status = DrainPlanStatus { nodes: vec![node], ..DrainPlanStatus::default() };
        let health = Health::new(Duration::MAX, ["Node", "Pod"]);
        let mut outage = Outage::default();
        for second in 0..1000 {
            for kind in ["Node", "Pod"] {
                if failing(second) == Some(kind) {
                    health.watch_failed(kind, "connection refused".to_owned());
                } else {
                    let _ = health.watch_received(kind);
                }
            }
            let now = Timestamp::from_second(second).unwrap();
            if let Some(reason) = outage.ends_drain(&health, &timeout.parse().unwrap(), &status, now) {
                return Some((second, reason));
            }
            tokio::time::advance(Duration::from_secs(1)).await;
        }
        None
    }

    #[tokio::test(start_paused = true)]
    async fn an_outage_that_lasts_ends_the_drain_also_if_the_watches_take_turns() {
        let ended = |second| Some((second, format!("the API server has not answered for {second} s")));
        assert_eq!(end("90s", |_| Some("Pod")).await, ended(91));
        let in_turns = |second| Some(if second % 10 < 5 { "Pod" } else { "Node" });
        assert_eq!(end("90s", in_turns).await, ended(91));
        assert_eq!(end("0", in_turns).await, ended(301));
    }

    #[tokio::test(start_paused = true)]
    async fn short_outages_end_the_drain_after_twice_its_timeout() {
        let often = |second| (second % 20 != 10).then_some("Pod");
        let (second, reason) = end("90s", often).await.unwrap();
        assert!(second == 180 && reason.contains("node a is not drained after twice"), "{second}: {reason}");
        assert_eq!(end("0", often).await, None);
        assert_eq!(end("90s", |_| None).await, None, "the planner ends this drain");
    }
}
