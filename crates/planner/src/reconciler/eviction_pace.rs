//! How many evictions are sent at the same time: as many as the API server answers quickly.
//!
//! Each eviction is three writes for the server, and perhaps a call of a webhook. Hundreds at once keep a small server busy
//! for so long that it gives up on some of them.

use std::time::Duration;

use drainplan_model::cluster::{BudgetKey, Text};
use foldhash::HashMap;

/// The limit at the start, the lowest and the highest one.
const FIRST: usize = 20;
const LEAST: usize = 2;
const MOST: usize = 1000;
/// Only quicker answers raise the limit above the first one.
const QUICK: Duration = Duration::from_millis(500);
/// An answer that takes longer is slow. Until it comes, the eviction leaves its place to another one: a webhook may be dead.
const SLOW: Duration = Duration::from_secs(2);
/// The pause between two evictions of a budget: for each eviction in progress, at least, and at most.
const PAUSE_PER_EVICTION: Duration = Duration::from_millis(25);
const MIN_PAUSE: Duration = Duration::from_millis(100);
const MAX_PAUSE: Duration = Duration::from_millis(500);

/// The limit of evictions without an answer.
#[derive(Debug)]
pub struct EvictionPace {
    limit: usize,
    /// The evictions without an answer, by the uid of the pod.
    sent: HashMap<Text, SentEviction>,
    /// When the limit was last reduced.
    reduced: Option<Duration>,
}

#[derive(Debug)]
struct SentEviction {
    at: Duration,
    /// The budgets whose status it changes.
    budgets: Vec<BudgetKey>,
}

impl Default for EvictionPace {
    fn default() -> Self {
        Self { limit: FIRST, sent: HashMap::default(), reduced: None }
    }
}

impl EvictionPace {
    /// Returns until when an eviction that changes these budgets has to wait, if it has to. An answer may come earlier.
    pub fn wait_until(&self, budgets: &[BudgetKey], now: Duration) -> Option<Duration> {
        let shares_budget = |sent: &&SentEviction| sent.budgets.iter().any(|budget| budgets.contains(budget));
        let last_of_budget = self.sent.values().filter(shares_budget).map(|sent| sent.at).max();
        let same_budget = last_of_budget.map(|at| at + self.budget_pause());
        let leave_place = self.sent.values().map(|sent| sent.at + SLOW).filter(|at| *at > now);
        let no_place = if leave_place.clone().count() < self.limit { None } else { leave_place.min() };
        same_budget.filter(|at| *at > now).max(no_place)
    }

    /// Returns how long an eviction without an answer holds back others of its budget.
    ///
    /// The API server writes each eviction into the status of the budget. If two write at the same time, one of them waits for
    /// half a second before it tries again. With few evictions in progress a write is short, and a late answer is usually due to a
    /// webhook.
    fn budget_pause(&self) -> Duration {
        let in_progress = u32::try_from(self.sent.len()).unwrap_or(u32::MAX);
        PAUSE_PER_EVICTION.saturating_mul(in_progress).clamp(MIN_PAUSE, MAX_PAUSE)
    }

    /// An eviction is sent.
    pub fn sent(&mut self, pod: Text, budgets: Vec<BudgetKey>, now: Duration) {
        self.sent.insert(pod, SentEviction { at: now, budgets });
    }

    /// An eviction was not sent after all.
    pub fn not_sent(&mut self, pod: &str) {
        self.sent.remove(pod);
    }

    /// An eviction was answered, or will never be. Each quick answer raises the limit; a slow one, and a server that has too much
    /// to do, halve it. Only such a server lowers it below the first one: a webhook is slow however few evictions are sent.
    pub fn answered(&mut self, pod: &str, is_overloaded: bool, now: Duration) {
        let Some(SentEviction { at, .. }) = self.sent.remove(pod) else { return };
        if is_overloaded || now >= at + SLOW {
            // The others of the same time tell nothing new.
            if self.reduced.is_none_or(|reduced| reduced <= at) {
                let least = if is_overloaded { LEAST } else { self.limit.min(FIRST) };
                self.limit = (self.limit / 2).max(least);
                self.reduced = Some(now);
            }
        } else if now < at + QUICK || self.limit < FIRST {
            self.limit = (self.limit + 1).min(MOST);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(milliseconds: u64) -> Duration {
        Duration::from_millis(milliseconds)
    }

    fn budget(name: &str) -> Vec<BudgetKey> {
        vec![BudgetKey { namespace: "shop".into(), name: name.into() }]
    }

    /// Sends as many evictions as possible.
    fn send_all(pace: &mut EvictionPace, now: Duration) -> Vec<Text> {
        let mut pods = Vec::new();
        while pace.wait_until(&[], now).is_none() {
            let pod = Text::from(format!("{now:?} {}", pods.len()));
            pace.sent(pod.clone(), Vec::new(), now);
            pods.push(pod);
        }
        pods
    }

    #[test]
    fn doubles_with_each_round_of_quick_answers_and_halves_once_for_each_slow_one() {
        let mut pace = EvictionPace::default();
        let answer = |pace: &mut EvictionPace, sent, answered, is_overloaded| {
            let pods = send_all(pace, sent);
            for pod in &pods {
                pace.answered(pod, is_overloaded, answered);
            }
            pods.len()
        };
        assert_eq!(answer(&mut pace, at(0), at(10), false), 20);
        assert_eq!(answer(&mut pace, at(10), at(20), false), 40);
        assert_eq!(answer(&mut pace, at(20), at(3000), false), 80);
        assert_eq!(answer(&mut pace, at(3000), at(3010), true), 40);
        assert_eq!(answer(&mut pace, at(3010), at(3020), false), 20);
    }

    /// A webhook may need longer than a quick answer, always.
    #[test]
    fn slow_webhooks_do_not_hold_back_evictions_for_good() {
        let mut pace = EvictionPace::default();
        for (begin, took, is_overloaded, sent) in [
            (0, 10, true, 20),
            (100, 10, true, 10),
            (1000, 700, false, 5),
            (2000, 2500, false, 10),
            (5000, 2500, false, 10),
        ] {
            let pods = send_all(&mut pace, at(begin));
            assert_eq!(pods.len(), sent, "after {begin} ms");
            for pod in &pods {
                pace.answered(pod, is_overloaded, at(begin + took));
            }
        }
        assert_eq!(pace.limit, 10);
    }

    #[test]
    fn evictions_that_were_not_sent_leave_their_places_and_say_nothing_about_the_server() {
        let mut pace = EvictionPace::default();
        for pod in send_all(&mut pace, at(0)) {
            pace.not_sent(&pod);
        }
        assert_eq!(send_all(&mut pace, at(5000)).len(), 20);
    }

    #[test]
    fn evictions_that_a_webhook_holds_up_leave_their_places() {
        let mut pace = EvictionPace::default();
        assert_eq!(send_all(&mut pace, at(0)).len(), 20);
        assert_eq!((pace.wait_until(&[], at(1999)), pace.wait_until(&[], at(2000))), (Some(at(2000)), None));
        assert_eq!(send_all(&mut pace, at(2000)).len(), 20);
    }

    #[test]
    fn evictions_of_one_budget_follow_each_other() {
        let mut pace = EvictionPace::default();
        pace.sent("web-1".into(), budget("web"), at(0));
        assert_eq!(pace.wait_until(&budget("web"), at(10)), Some(at(100)));
        assert_eq!(pace.wait_until(&budget("api"), at(10)), None);
        // A webhook may hold up the first one.
        assert_eq!(pace.wait_until(&budget("web"), at(100)), None);
        pace.answered("web-1", false, at(20));
        assert_eq!(pace.wait_until(&budget("web"), at(20)), None);
    }

    #[test]
    fn a_busy_server_gets_more_time_for_each_eviction_of_a_budget() {
        for (in_progress, pause) in [(4, 100), (10, 250), (20, 500), (200, 500)] {
            let mut pace = EvictionPace { limit: MOST, ..EvictionPace::default() };
            for name in (0..in_progress).map(|number| format!("web-{number}")) {
                pace.sent(name.as_str().into(), budget(&name), at(0));
            }
            assert_eq!(
                pace.wait_until(&budget("web-0"), at(10)),
                Some(at(pause)),
                "{in_progress} in progress"
            );
        }
    }
}
