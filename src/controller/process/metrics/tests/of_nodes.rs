//! The series of single nodes, and of windows.

use drainplan_model::api::names;
use drainplan_model::cluster::{Cluster, Labels, Node};

use super::*;

const SINCE: &str = "2027-01-01T00:00:00Z";

/// Returns the chart's plan while node `a` reboots. Its window is open in the first hour of each year.
pub fn rebooting() -> Arc<DrainPlan> {
    let plan = json!({"metadata": {"name": "drainplan-reboot", "uid": "u"},
        "spec": {"repeat": "WhenNeeded", "afterDrain": {"waitFor": "Reboot"},
            "nodes": {"selector": {"matchLabels": {"pool": "workers"}}, "when": [{"label": names::REBOOT_REQUIRED}]},
            "windows": [{"schedule": "0 0 1 1 *", "duration": "1h"}]},
        "status": {"phase": "Running", "run": 7, "startedAt": SINCE,
            "nodes": [{"name": "a", "phase": "Maintenance", "stage": "AwaitingReboot", "podsLeft": 0, "podsEvicted": 0}],
            "problems": {"items": [{"reason": "FromTheFuture\"", "severity": "Warning"}, {"reason": "AwaitingReboot", "severity": "Info"}]}}});
    Arc::new(serde_json::from_value(plan).unwrap())
}

fn node(name: &str, pool: &str, since: Option<&str>) -> Node {
    let labels = [("pool", pool), (names::REBOOT_REQUIRED, "true")];
    let mut node = Node {
        name: name.into(),
        kernel_version: "6.8.0-1024-aws".into(),
        kubelet_version: "v1.35.1-eks-5d632ec".into(),
        labels: Labels::new(labels.map(|(key, value)| (key.into(), value.into()))),
        ..Node::default()
    };
    node.annotations.extend(since.map(|since| (names::REBOOT_REQUIRED_SINCE.into(), since.into())));
    node
}

fn scrape(nodes: impl IntoIterator<Item = Node>) -> String {
    let mut cluster = Cluster::default();
    for node in nodes {
        cluster.apply_node(node);
    }
    let metrics = leader_with(&[rebooting()]);
    metrics.update_successes(&cluster, None);
    metrics.encode().unwrap()
}

#[test]
fn each_node_says_what_it_needs_and_since_when() {
    let patched =
        Node { labels: Labels::default(), kernel_version: "6.9\"} 1\nx".into(), ..node("c", "", None) };
    let text = scrape([node("a", "workers", Some(SINCE)), node("b", "other", None), patched]);
    let needs: Vec<&str> = text.lines().filter(|line| line.starts_with("drainplan_node_need")).collect();
    assert_eq!(
        needs,
        [
            r#"drainplan_node_need_timestamp_seconds{node="a",work="Reboot",plan="drainplan-reboot"} 1798761600"#,
            r#"drainplan_node_need_timestamp_seconds{node="b",work="Reboot",plan=""} NaN"#
        ]
    );
    assert!(
        text.contains(r#"drainplan_node_versions{node="c",kernel="6.9",kubelet="v1.35.1-eks-5d632ec"} 1"#)
    );
}

#[test]
fn a_plan_shows_its_window_its_run_and_its_problems() {
    let text = scrape([]);
    let of_plan =
        |name: &str| sample(&text, &format!(r#"drainplan_plan_{name}{{plan="drainplan-reboot"}}"#)).unwrap();
    let (start, end) = (of_plan("window_start_timestamp_seconds"), of_plan("window_end_timestamp_seconds"));
    assert_eq!([end - start, of_plan("run")].map(|number| number.to_string()), ["3600", "7"]);
    assert!(end > Timestamp::now().as_duration().as_secs_f64());
    let stage = r#"drainplan_node_stage{node="a",stage="AwaitingReboot",plan="drainplan-reboot"}"#;
    assert_eq!(series(&text, "drainplan_node_stage"), [stage].into());
    let problem = r#"drainplan_plan_problems{plan="drainplan-reboot",severity="Warning",reason="Other"}"#;
    assert_eq!(series(&text, "drainplan_plan_problems"), [problem].into());
}

#[test]
fn five_thousand_nodes_that_all_need_a_reboot_fit_into_two_megabytes() {
    let record = json!({"plan": "p", "claim": "", "routine": true, "spec": "", "timeout": "1h", "state": "Ended",
        "orderedAt": SINCE, "earlierSuccess": SINCE, "before": {"kernel": "", "kubelet": ""}, "baseline": {}});
    let text = scrape((0..5000).map(|number| {
        let name =
            format!("ip-10-0-{}-{}.eu-central-1.compute.internal", 10 + number / 100, 100 + number % 100);
        let mut node = node(&name, "workers", Some(SINCE));
        node.annotations.insert(names::MAINTENANCE.into(), record.to_string().into());
        node
    }));
    for metric in ["versions", "need_timestamp_seconds", "last_success_timestamp_seconds"] {
        assert_eq!(series(&text, &format!("drainplan_node_{metric}")).len(), 5000, "{metric}");
    }
    assert!(text.len() < 2_000_000, "{}", text.len());
}
