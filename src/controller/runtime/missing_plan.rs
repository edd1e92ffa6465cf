//! When the chat hears that nodes need a reboot while no repeating plan for reboots exists.

use std::time::Duration;

/// An install labels its first nodes before it has created the plan.
const PATIENCE: Duration = Duration::from_mins(10);

#[derive(Default)]
pub struct MissingPlan {
    since: Option<Duration>,
    is_told: bool,
}

impl MissingPlan {
    /// Returns true once for each time that the plan has been missing for long. `now` is the steady clock.
    pub fn is_news(&mut self, is_missing: bool, now: Duration) -> bool {
        if !is_missing {
            *self = Self::default();
            return false;
        }
        let has_lasted = now >= *self.since.get_or_insert(now) + PATIENCE;
        has_lasted && !std::mem::replace(&mut self.is_told, true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plan_that_stays_missing_has_one_message() {
        let mut missing = MissingPlan::default();
        let looks = [(0, true), (9, true), (10, true), (600, true), (601, false), (602, true), (612, true)];
        let news = looks
            .into_iter()
            .filter(|(minute, is_missing)| missing.is_news(*is_missing, Duration::from_mins(*minute)));
        assert_eq!(news.map(|(minute, _)| minute).collect::<Vec<_>>(), [10, 612]);
    }
}
