//! Suspicious states of budgets and owners, and when each was first seen.
//!
//! A healthy cluster leaves such a state within moments. One that lasts is reported.

use drainplan_model::cluster::{BudgetKey, Text};
use foldhash::HashMap;
use jiff::Timestamp;

/// A state that should not last. A changed state counts as a new one, because some controller is working on it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Anomaly {
    /// The status of a budget differs from the expected one.
    Stale {
        /// The budget.
        budget: BudgetKey,
        /// The generation and the numbers that it reports.
        reported: [i64; 5],
    },
    /// An owner has too many pods.
    Surplus {
        /// Its uid.
        owner: Text,
        /// The pods it has, by name.
        pods: Vec<Text>,
    },
    /// An owner has too few pods, and none is starting.
    Short {
        /// Its uid.
        owner: Text,
        /// The pods it has, by name.
        pods: Vec<Text>,
    },
}

/// When each present anomaly was first seen. A new leader starts without any.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FirstSeen {
    first_seen: HashMap<Anomaly, Timestamp>,
}

impl FirstSeen {
    /// Replaces the present anomalies. Those that were there before keep their time.
    pub fn update(&mut self, anomalies: Vec<Anomaly>, now: Timestamp) {
        let before = std::mem::take(&mut self.first_seen);
        let since = |anomaly: &Anomaly| before.get(anomaly).copied().unwrap_or(now);
        self.first_seen = anomalies.into_iter().map(|anomaly| (since(&anomaly), anomaly)).map(swap).collect();
    }
    /// Returns since when an anomaly has been present.
    #[must_use]
    pub fn since(&self, anomaly: &Anomaly) -> Option<Timestamp> {
        self.first_seen.get(anomaly).copied()
    }
}

fn swap<A, B>((a, b): (A, B)) -> (B, A) {
    (b, a)
}

#[cfg(test)]
mod tests {
    use jiff::SignedDuration;

    use super::*;

    #[test]
    fn dates_an_anomaly_that_returns_anew() {
        let now = Timestamp::constant(1_800_000_000, 0);
        let at = |seconds| now + SignedDuration::from_secs(seconds);
        let short = |pods: &[&str]| Anomaly::Short {
            owner: "uid-web".into(),
            pods: pods.iter().map(|name| Text::from(*name)).collect(),
        };
        let mut anomalies = FirstSeen::default();
        anomalies.update(vec![short(&["a"])], at(0));
        anomalies.update(vec![short(&["a"])], at(10));
        assert_eq!(anomalies.since(&short(&["a"])), Some(at(0)));
        anomalies.update(vec![short(&["b"])], at(20));
        assert_eq!((anomalies.since(&short(&["a"])), anomalies.since(&short(&["b"]))), (None, Some(at(20))));
        anomalies.update(vec![], at(30));
        anomalies.update(vec![short(&["b"])], at(40));
        assert_eq!(anomalies.since(&short(&["b"])), Some(at(40)));
    }
}
