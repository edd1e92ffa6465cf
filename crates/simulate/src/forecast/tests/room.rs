//! Nodes that wait for room.

use serde_json::json;

use super::{Objects, forecast};

#[test]
fn a_node_that_waits_for_room_beside_another_one_shows_that_wait() {
    let objects = ["a", "b", "c"]
        .into_iter()
        .fold(Objects::nodes(&["a", "b", "c"]), |objects, node| objects.service(node, &[node; 4], 5));
    let spec = json!({"nodes": {"names": ["a", "b"]}, "afterDrain": {"waitFor": "Release"},
        "pace": {"maxConcurrentNodes": 2, "awaitCapacity": true, "awaitReplacements": false},
        "pods": {"unbudgeted": "AllAtOnce"}});
    let nodes = forecast(&objects.ask(&spec)).unwrap().nodes;
    let for_room = |node: usize| -> i64 {
        let waits = nodes[node].waits.iter().filter(|wait| wait.reason == "AwaitingCapacity");
        waits.map(|wait| wait.until.duration_since(wait.from).as_secs()).sum()
    };
    assert_eq!(for_room(0), 0);
    assert!((295..=305).contains(&for_room(1)), "the maintenance of a takes 300 s: {nodes:#?}");
}

#[test]
fn a_pod_that_is_terminating_does_not_hide_the_room_on_its_node() {
    let mut objects = Objects::nodes(&["a", "b", "c", "d"]).service("web", &["a", "b", "c"], 5);
    let apart = json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
        {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}]}});
    for pod in objects.0.iter_mut().filter(|object| object["kind"] == "Pod") {
        pod["spec"]["affinity"] = apart.clone();
    }
    let spec = json!({"nodes": {"names": ["a", "b", "c", "d"]}, "afterDrain": {"waitFor": "Release"},
        "pace": {"maxConcurrentNodes": 3, "awaitCapacity": true, "awaitReplacements": false}});
    let answer = forecast(&objects.ask(&spec)).unwrap();
    assert_eq!(answer.no_room_for, []);
    assert!(answer.seconds.unwrap() >= 4 * 300, "the cluster can spare one node at a time: {answer:#?}");
}
