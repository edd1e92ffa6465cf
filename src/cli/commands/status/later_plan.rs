//! The status of a plan knows only its own runs. A `reboot` by hand and a `retry` are plans of their own, and may be the later news.

use console::Style;
use drainplan_model::api::{DrainPlan, PlanPhase, WaitFor};
use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;

use crate::cli::show::headline;
use crate::cli::show::problems::{Pen, text_of};
use crate::cli::terminal::layout::Layout;

/// For so long a reboot by hand is news.
const NEWS: SignedDuration = SignedDuration::from_hours(7 * 24);

/// Returns the plan for reboots whose run has ended last, if that plan runs only once.
pub fn reboot<'p>(plans: &[&'p DrainPlan], now: Timestamp) -> Option<&'p DrainPlan> {
    let end = |plan: &DrainPlan| {
        let status = plan.status.as_ref()?;
        Some(status.finished_at.as_ref().or(status.last_run.as_ref().map(|last| &last.finished_at))?.0)
    };
    let reboots = plans.iter().copied().filter(|plan| plan.spec.wait_for() == WaitFor::Reboot);
    let last = reboots.max_by_key(|plan| end(plan))?;
    (last.has_ended() && now.duration_since(end(last)?) < NEWS).then_some(last)
}

/// Returns the last plan that `retry` has made from one that has ended.
pub fn retry<'p>(plans: &[&'p DrainPlan], failed: &DrainPlan) -> Option<&'p DrainPlan> {
    let name = failed.name_any();
    let start = format!("{}-retry", name.rsplit_once("-retry").map_or(&*name, |(first, _)| first));
    let is_number = |end: &str| end.strip_prefix('-').is_some_and(|digits| digits.parse::<u16>().is_ok());
    let is_retry = |name: &str| name.strip_prefix(&start).is_some_and(|end| end.is_empty() || is_number(end));
    let retries = plans.iter().copied().filter(|plan| is_retry(&plan.name_any()));
    let later = retries
        .filter(|plan| plan.name_any() != name && plan.creation_timestamp() >= failed.creation_timestamp());
    later.max_by_key(|plan| plan.creation_timestamp())
}

/// Whether a retry waits for its window.
pub fn waits(retry: &DrainPlan) -> bool {
    retry.status.as_ref().is_some_and(|status| status.phase == Some(PlanPhase::Scheduled))
}

/// Says in one sentence what such a plan has done.
pub fn text(plan: &DrainPlan, layout: &Layout) -> String {
    let pen = Pen { layout, wording: layout.wording() };
    let state = if waits(plan) {
        "will retry the failed nodes in its window"
    } else {
        "works on the failed nodes again"
    };
    let sentence =
        headline::of_ended(plan, &pen.wording).unwrap_or_else(|| format!("{} {state}", plan.name_any()));
    text_of(&pen.prose("", &Style::new(), &sentence))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn plan(name: &str, created: &str, status: &Value) -> DrainPlan {
        let spec = json!({"nodes": {"names": ["a"]}, "afterDrain": {"waitFor": "Reboot"}});
        let metadata = json!({"name": name, "creationTimestamp": format!("2027-01-{created}T00:00:00Z")});
        serde_json::from_value(json!({"metadata": metadata, "spec": spec, "status": status})).unwrap()
    }

    #[test]
    fn a_reboot_by_hand_is_news_until_the_next_run_or_for_a_week() {
        let run = |end| json!({"lastRun": {"run": 1, "phase": "Completed", "finishedAt": end}});
        let by_hand =
            plan("by-hand", "04", &json!({"phase": "Completed", "finishedAt": "2027-01-04T12:00:00Z"}));
        for (end, now, is_news) in [
            ("2027-01-02T22:00:00Z", "2027-01-05T00:00:00Z", true),
            ("2027-01-09T22:00:00Z", "2027-01-10T00:00:00Z", false),
            ("2027-01-02T22:00:00Z", "2027-01-12T00:00:00Z", false),
        ] {
            let weekly = plan("weekly", "01", &run(end));
            assert_eq!(reboot(&[&by_hand, &weekly], now.parse().unwrap()).is_some(), is_news, "{end} {now}");
        }
    }

    #[test]
    fn a_name_that_only_begins_like_a_retry_is_none() {
        let all = [("k", "01"), ("k-retrying", "02"), ("k-retry-gpu", "03")];
        let all = all.map(|(name, created)| plan(name, created, &json!({})));
        assert!(retry(&all.each_ref(), &all[0]).is_none());
    }

    #[test]
    fn the_last_retry_follows_each_earlier_one() {
        let all = [("k", "01"), ("k-retry", "02"), ("k-retry-2", "03"), ("other", "04")];
        let all = all.map(|(name, created)| plan(name, created, &json!({})));
        let found = all.each_ref().map(|failed| retry(&all.each_ref(), failed).map(DrainPlan::name_any));
        assert_eq!(
            found.each_ref().map(Option::as_deref),
            [Some("k-retry-2"), Some("k-retry-2"), None, None]
        );
    }
}
