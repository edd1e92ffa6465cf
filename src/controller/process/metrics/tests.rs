//! The text that a scrape returns.

use std::collections::BTreeSet;

use drainplan_model::api::{DrainPlanStatus, Outlook, Reason};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::*;

mod of_nodes;
mod page;

/// Returns the value of a series.
fn sample(text: &str, series: &str) -> Option<f64> {
    text.lines().find_map(|line| line.strip_prefix(series)?.trim().parse().ok())
}

/// Returns the series of a metric without their values.
fn series<'t>(text: &'t str, metric: &str) -> BTreeSet<&'t str> {
    let of_metric = |line: &&str| line.starts_with(&format!("{metric}{{"));
    text.lines().filter(of_metric).filter_map(|line| Some(line.rsplit_once(' ')?.0)).collect()
}

fn ago(seconds: i64) -> String {
    (Timestamp::now() - SignedDuration::from_secs(seconds)).to_string()
}

fn plan(name: &str, status: &Value) -> Arc<DrainPlan> {
    let plan = json!({
        "apiVersion": "drainplan.dev/v1alpha1",
        "kind": "DrainPlan",
        "metadata": {"name": name, "uid": format!("uid-{name}")},
        "spec": {"nodes": {"names": ["n"]}, "afterDrain": {"then": "Uncordon"}},
        "status": status,
    });
    Arc::new(serde_json::from_value(plan).unwrap())
}

/// Returns a running plan that drains node `n`. `waiting` has the pods there with the reason and the start of each wait;
/// pod `web` waits for budget `of-web`.
fn running(name: &str, waiting: &[(&str, &str, String)]) -> Arc<DrainPlan> {
    let pods = waiting.iter().map(|(pod, reason, since)| {
        json!({"namespace": "shop", "pod": pod, "budgets": [format!("of-{pod}")], "reason": reason,
            "outlook": "WillClear", "message": "", "since": since})
    });
    let node = json!({"name": "n", "phase": "Draining", "podsLeft": 1, "podsEvicted": 0,
        "waiting": pods.collect::<Vec<_>>()});
    let counts = json!({"total": 3, "pending": 2, "draining": 1, "maintenance": 0, "done": 0, "failed": 0,
        "skipped": 0, "blocked": 1});
    plan(name, &json!({"phase": "Running", "nodeCounts": counts, "nodes": [node]}))
}

/// Returns the metrics of a leader with these plans.
fn leader_with(plans: &[Arc<DrainPlan>]) -> Metrics {
    let metrics = Metrics::new();
    metrics.set_leader(true);
    show(&metrics, plans);
    metrics
}

fn show(metrics: &Metrics, plans: &[Arc<DrainPlan>]) {
    metrics.set_plans(plans.to_vec(), &HashMap::default());
}

const EXHAUSTED: (Reason, Outlook) = (Reason::BudgetExhausted, Outlook::WillClear);

#[test]
fn counters_start_at_zero() {
    let metrics = Metrics::new();
    let series = "drainplan_eviction_requests_total{code=\"429\",cause=\"BudgetExhausted\"}";
    assert_eq!(sample(&metrics.encode().unwrap(), series), Some(0.0));
    metrics.clone().eviction("429".into(), EvictionCause::BudgetExhausted);
    assert_eq!(sample(&metrics.encode().unwrap(), series), Some(1.0));
}

#[test]
fn a_phase_without_plans_is_zero_again() {
    let metrics = leader_with(&[running("a", &[]), running("b", &[])]);
    let text = metrics.encode().unwrap();
    assert_eq!(sample(&text, "drainplan_plans{phase=\"Running\"}"), Some(2.0));
    show(&metrics, &[running("a", &[])]);
    let text = metrics.encode().unwrap();
    assert_eq!(sample(&text, "drainplan_plans{phase=\"Running\"}"), Some(1.0));
    assert_eq!(sample(&text, "drainplan_plans{phase=\"Failed\"}"), Some(0.0));
}

#[test]
fn counts_a_transition_when_a_replica_becomes_leader() {
    let metrics = Metrics::new();
    for is_leader in [true, true, false, false, true] {
        metrics.set_leader(is_leader);
    }
    let text = metrics.encode().unwrap();
    assert_eq!(sample(&text, "drainplan_leader_transitions_total"), Some(2.0));
    assert_eq!(sample(&text, "drainplan_leader"), Some(1.0));
}

#[test]
fn a_deleted_plan_loses_its_series() {
    let waits = |pods| Waits::from([(EXHAUSTED, pods)]);
    let (first, second) = (waits(4), waits(7));
    let plans = ["a", "b"].map(|name| running(name, &[(name, "BudgetExhausted", ago(60))]));
    let metrics = Metrics::new();
    metrics.set_leader(true);
    metrics.set_plans(plans.to_vec(), &HashMap::from_iter([("uid-a", &first), ("uid-b", &second)]));
    let text = metrics.encode().unwrap();
    assert_eq!(sample(&text, "drainplan_nodes{plan=\"a\",phase=\"Pending\"}"), Some(2.0));
    let waiting = |plan: &str| {
        let labels = "reason=\"BudgetExhausted\",outlook=\"WillClear\"";
        format!("drainplan_pods_waiting{{plan=\"{plan}\",{labels}}}")
    };
    assert_eq!(sample(&text, &waiting("a")), Some(4.0));
    assert_eq!(sample(&text, &waiting("b")), Some(7.0));
    assert_eq!(series(&text, "drainplan_nodes").len(), 2 * 6);

    metrics.set_plans(plans[1..].to_vec(), &HashMap::default());
    let text = metrics.encode().unwrap();
    assert!(!text.contains("plan=\"a\"") && !text.contains("of-a"), "{text}");
    assert_eq!(series(&text, "drainplan_nodes").len(), 6);
    assert_eq!(sample(&text, &waiting("b")), Some(7.0), "without new numbers the old ones stay");

    metrics.set_plans(plans[1..].to_vec(), &HashMap::from_iter([("uid-b", &Waits::new())]));
    assert_eq!(series(&metrics.encode().unwrap(), "drainplan_pods_waiting"), BTreeSet::new());
}

#[test]
fn only_the_leader_reports_on_plans() {
    let metrics = leader_with(&[running("a", &[("web", "BudgetExhausted", ago(60))])]);
    assert!(metrics.encode().unwrap().contains("of-web"));
    metrics.set_leader(false);
    // A decision was in progress when the lease was lost.
    show(&metrics, &[running("a", &[("web", "BudgetExhausted", ago(60))])]);
    let text = metrics.encode().unwrap();
    assert_eq!(sample(&text, "drainplan_plans{phase=\"Running\"}"), Some(0.0));
    assert!(!text.contains("BudgetExhausted\",outlook") && !text.contains("plan=\"a\""), "{text}");
    assert!(!text.contains("of-web"), "{text}");
}

#[test]
fn the_age_of_a_wait_is_computed_at_the_scrape() {
    let metrics = leader_with(&[running("a", &[("web", "BudgetExhausted", ago(90))])]);
    let text = metrics.encode().unwrap();
    let labels = "{reason=\"BudgetExhausted\",outlook=\"WillClear\"}";
    let age = sample(&text, &format!("drainplan_oldest_waiting_pod_seconds{labels}")).unwrap();
    assert!((90.0..600.0).contains(&age), "{age}");
    show(&metrics, &[running("a", &[])]);
    assert_eq!(series(&metrics.encode().unwrap(), "drainplan_oldest_waiting_pod_seconds"), BTreeSet::new());
}

fn blocking_seconds(text: &str, budget: &str) -> Option<f64> {
    sample(text, &format!("drainplan_budget_blocking_seconds{{namespace=\"shop\",budget=\"{budget}\"}}"))
}

#[test]
fn names_only_the_fifty_budgets_that_block_longest() {
    let since = |minutes: i64| ago(minutes * 60);
    let names: Vec<String> = (1..=60).map(|minutes| format!("web-{minutes}")).collect();
    let pods: Vec<_> =
        names.iter().zip(1..).map(|(name, minutes)| (&**name, "BudgetUnhealthy", since(minutes))).collect();
    // Two plans: the limit is 50 in total, not 50 per plan.
    let text = leader_with(&[running("a", &pods[..30]), running("b", &pods[30..])]).encode().unwrap();
    assert_eq!(series(&text, "drainplan_budget_blocking_seconds").len(), 50);
    assert_eq!(blocking_seconds(&text, "of-web-10"), None, "blocks for 10 minutes, and 50 others for longer");
    let age = blocking_seconds(&text, "of-web-11").unwrap();
    assert!((660.0..1200.0).contains(&age), "{age}");
    assert!(blocking_seconds(&text, "of-web-60").is_some());
}

#[test]
fn a_new_reason_does_not_reset_how_long_a_budget_blocks() {
    let web = |reason, since| running("a", &[("web", reason, since)]);
    let metrics = leader_with(&[web("BudgetExhausted", ago(7200))]);
    // Another reason for a second now; the budget still blocks the pod.
    show(&metrics, &[web("ReplacementPending", ago(1))]);
    let age = blocking_seconds(&metrics.encode().unwrap(), "of-web").unwrap();
    assert!((7200.0..8000.0).contains(&age), "{age}");
    // An admission webhook blocks the pod now, and no budget.
    show(&metrics, &[web("AdmissionDenied", ago(1))]);
    assert_eq!(blocking_seconds(&metrics.encode().unwrap(), "of-web"), None);
    show(&metrics, &[web("BudgetExhausted", ago(1))]);
    let age = blocking_seconds(&metrics.encode().unwrap(), "of-web").unwrap();
    assert!(age < 600.0, "the earlier wait is over: {age}");
    show(&metrics, &[running("a", &[])]);
    assert_eq!(blocking_seconds(&metrics.encode().unwrap(), "of-web"), None);
}

#[test]
fn pods_of_nodes_that_have_ended_do_not_wait() {
    for (phase, is_blocking) in [("Pending", true), ("Draining", true), ("Failed", false), ("Done", false)] {
        let mut status =
            serde_json::to_value(running("a", &[("web", "BudgetNeverAllows", ago(60))]).status.clone())
                .unwrap();
        status["nodes"][0]["phase"] = json!(phase);
        let text = leader_with(&[plan("a", &status)]).encode().unwrap();
        assert_eq!(blocking_seconds(&text, "of-web").is_some(), is_blocking, "{phase}");
        status["finishedAt"] = json!(ago(0));
        assert_eq!(
            blocking_seconds(&leader_with(&[plan("a", &status)]).encode().unwrap(), "of-web"),
            None,
            "{phase}"
        );
    }
}

#[test]
fn pods_of_a_preflight_do_not_wait() {
    let mut preflight = DrainPlan::clone(&running("a", &[("web", "BudgetNeverAllows", ago(60))]));
    preflight.spec.preflight_only = true;
    let text = leader_with(&[Arc::new(preflight)]).encode().unwrap();
    assert_eq!(blocking_seconds(&text, "of-web"), None);
    assert_eq!(series(&text, "drainplan_oldest_waiting_pod_seconds"), BTreeSet::new());
    assert_eq!(series(&text, "drainplan_nodes").len(), 6);
}

#[test]
fn the_buckets_of_drain_durations_range_from_seconds_to_hours() {
    let metrics = Metrics::new();
    for seconds in [3, 20 * 60, 3 * 3600, 24 * 3600] {
        metrics.node_drained(Duration::from_secs(seconds));
    }
    let text = metrics.encode().unwrap();
    let within =
        |le: &str| sample(&text, &format!("drainplan_node_drain_duration_seconds_bucket{{le=\"{le}\"}}"));
    assert_eq!([within("1.0"), within("5.0"), within("1800.0")], [Some(0.0), Some(1.0), Some(2.0)]);
    assert_eq!([within("14400.0"), within("+Inf")], [Some(3.0), Some(4.0)]);
}

/// Parses one line of the OpenMetrics text format, strictly.
fn parse(line: &str) -> (String, Vec<(String, String)>, f64) {
    let name = |text: &str| {
        let is_valid =
            |at: usize, c: char| c.is_ascii_alphabetic() || c == '_' || (at > 0 && c.is_ascii_digit());
        assert!(!text.is_empty() && text.chars().enumerate().all(|(at, c)| is_valid(at, c)), "{line}");
        text.to_owned()
    };
    let Some((series, rest)) = line.split_once('{') else {
        let (series, value) = line.split_once(' ').unwrap();
        return (name(series), Vec::new(), value.parse().unwrap());
    };
    let (labels, value) = rest.rsplit_once("} ").unwrap_or_else(|| panic!("{line}"));
    let labels = labels.split("\",").map(|label| {
        let (label, value) = label.split_once("=\"").unwrap_or_else(|| panic!("{line}"));
        (name(label), value.trim_end_matches('"').to_owned())
    });
    (name(series), labels.collect(), value.parse().unwrap())
}

#[test]
fn every_metric_has_a_help_text_and_a_type() {
    let metrics = leader_with(&[running("a", &[("web", "BudgetExhausted", ago(60))])]);
    metrics.api_request(&Method::GET, Some(200), Duration::ZERO);
    let text = metrics.encode().unwrap();
    assert!(text.ends_with("\n# EOF\n"));
    let (mut helped, mut typed, mut seen) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for line in text.lines().filter(|line| *line != "# EOF") {
        if let Some(help) = line.strip_prefix("# HELP ") {
            let (family, words) = help.split_once(' ').unwrap();
            assert!(words.len() > 10 && words.ends_with('.'), "{line}");
            assert!(helped.insert(family), "twice: {line}");
        } else if let Some(of_type) = line.strip_prefix("# TYPE ") {
            assert!(typed.insert(of_type.split_once(' ').unwrap().0), "twice: {line}");
        } else if !line.starts_with("# UNIT ") {
            let (series, labels, value) = parse(line);
            let suffixes = ["_bucket", "_sum", "_count", "_total", "_info", ""];
            let stems = suffixes.iter().filter_map(|suffix| series.strip_suffix(suffix));
            let family = stems.into_iter().find(|stem| typed.contains(stem));
            assert!(family.is_some_and(|family| helped.contains(family)), "no HELP and TYPE before {line}");
            assert!(value >= 0.0, "{line}");
            assert!(seen.insert((series, labels)), "twice: {line}");
        }
    }
    assert!(helped.len() > 15 && helped == typed, "{helped:?} {typed:?}");
}

#[test]
fn counts_answers_and_failures_by_method_and_code() {
    let metrics = Metrics::new();
    for (method, code) in
        [(Method::POST, Some(201)), (Method::POST, Some(429)), (Method::POST, Some(429)), (Method::GET, None)]
    {
        metrics.api_request(&method, code, Duration::ZERO);
    }
    let text = metrics.encode().unwrap();
    for (series, count) in [
        ("drainplan_api_requests_total{method=\"POST\",code=\"201\"}", 1.0),
        ("drainplan_api_requests_total{method=\"POST\",code=\"429\"}", 2.0),
        ("drainplan_api_requests_total{method=\"GET\",code=\"error\"}", 1.0),
        ("drainplan_api_request_seconds_count{method=\"POST\"}", 3.0),
    ] {
        assert_eq!(sample(&text, series), Some(count), "{series} in {text}");
    }
}

#[test]
fn records_the_drain_of_a_node_once_in_each_run() {
    let status = |nodes: &[(&str, Option<&str>)]| -> DrainPlanStatus {
        let nodes = nodes.iter().map(|(uid, drained_at)| {
            json!({"name": uid, "uid": uid, "phase": "Done", "podsLeft": 0, "podsEvicted": 0,
                "startedAt": "2026-12-01T10:00:00Z", "drainedAt": drained_at})
        });
        serde_json::from_value(json!({"nodes": nodes.collect::<Vec<_>>()})).unwrap()
    };
    let ten = Some("2026-12-01T10:10:00Z");
    let new = status(&[("a", ten), ("b", None)]);
    assert_eq!(drain_durations(None, &new), [Duration::from_mins(10)]);
    assert_eq!(drain_durations(Some(&status(&[("a", None)])), &new), [Duration::from_mins(10)]);
    assert!(drain_durations(Some(&new), &new).is_empty(), "recorded before");
    let next = status(&[("a", Some("2026-12-01T10:00:05Z"))]);
    assert_eq!(drain_durations(Some(&new), &next), [Duration::from_secs(5)], "another run");
    let set_back = status(&[("a", Some("2026-12-01T09:59:00Z"))]);
    assert!(drain_durations(None, &set_back).is_empty(), "the clock was set back");
}
