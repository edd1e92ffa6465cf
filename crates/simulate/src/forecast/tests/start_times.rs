//! Which times to start a forecast believes.

use super::*;
use crate::forecast::question::start_times::StartTimes;

/// Returns the fastest, the usual and the slowest seconds of pods on these nodes that took these seconds.
fn times(pods: &[(&str, i64)], spec: &Value) -> [u64; 3] {
    let nodes: Vec<&str> = pods.iter().map(|(node, _)| *node).collect();
    let mut objects = Objects::nodes(&["a", "b", "c"]).service("web", &nodes, 0).change("Pod", "web", spec);
    for (number, (_, seconds)) in pods.iter().enumerate() {
        let condition =
            |kind, at: i64| json!({"type": kind, "status": "True", "lastTransitionTime": time(at - 100_000)});
        let status =
            json!({"status": {"conditions": [condition("PodScheduled", 0), condition("Ready", *seconds)]}});
        objects = objects.change("Pod", &format!("web-{number}"), &status);
    }
    let cluster = objects.ask(&over(&[])).cluster;
    let StartTimes { fastest, usual, slowest, .. } = StartTimes::of(&cluster, cluster.pods_of("web"));
    [fastest, usual, slowest].map(|time| time.as_secs())
}

#[test]
fn pods_on_different_nodes_that_agree_are_believed() {
    for (pods, expected) in [
        (&[("a", 7200), ("b", 7500)][..], [7200, 7500, 7500]),
        (&[("a", 500), ("b", 10), ("c", 10)], [10, 10, 10]),
        (&[("a", 10), ("b", 660), ("c", 660)], [660, 660, 660]),
        (&[("a", 500), ("b", 10)], [10, 10, 500]),
        (&[("a", 1500), ("b", 2400), ("c", 500)], [500, 500, 2400]),
        (&[("a", 90)], [90, 90, 90]),
        (&[("a", 900), ("a", 900)], [0, 0, 900]),
        (&[("a", 30_000), ("b", 30_000)], [0, 0, 300]),
    ] {
        assert_eq!(times(pods, &json!({})), expected, "{pods:?}");
    }
}

#[test]
fn a_restart_of_all_kubelets_counts_only_in_the_worst_case() {
    let times = |objects: Objects| {
        let probe = json!({"spec": {"containers": [{"readinessProbe": {"initialDelaySeconds": 3, "periodSeconds": 1}}]}});
        let cluster = objects.change("Pod", "", &probe).ask(&over(&[])).cluster;
        let StartTimes { usual, slowest, .. } = StartTimes::of(&cluster, cluster.pods_of("web"));
        [usual, slowest].map(|time| time.as_secs())
    };
    let on = ["a", "b"];
    let late = || Objects::nodes(&on).service("web", &on, 400).service("db", &on, 401);
    assert_eq!(times(late()), [4, 400]);
    assert_eq!(times(late().service("agent", &on, 4)), [4, 400], "one pod of each node has stayed Ready");
    assert_eq!(
        times(late().service("agent", &on, 4).service("dns", &on, 4)),
        [400, 400],
        "most have stayed Ready"
    );

    let all = ["a", "b", "c"];
    let condition = |kind, at| json!({"type": kind, "status": "True", "lastTransitionTime": time(at)});
    let quick =
        json!({"status": {"conditions": [condition("PodScheduled", -7200), condition("Ready", -7196)]}});
    let mixed = Objects::nodes(&all).service("web", &all, 400).service("db", &on, 401);
    assert_eq!(times(mixed.change("Pod", "web-2", &quick)), [4, 400], "one quick pod hides no slow ones");
}

#[test]
fn without_a_time_the_startup_probe_gives_the_limit() {
    let probe =
        json!({"spec": {"containers": [{"startupProbe": {"periodSeconds": 20, "failureThreshold": 60}}]}});
    assert_eq!(times(&[("a", 30_000)], &probe), [0, 0, 1200]);
}
