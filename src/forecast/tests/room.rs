//! Nodes that wait for room.

use serde_json::json;

use super::{Objects, forecast};

#[test]
fn a_node_that_waits_for_room_beside_another_one_shows_that_wait() {
    let objects = ["a", "b", "c"]
        .into_iter()
        .fold(Objects::nodes(&["a", "b", "c"]), |objects, node| objects.service(node, &[node; 4], 5));
    let spec = json!({"nodes": {"names": ["a", "b"]}, "afterDrain": {"waitFor": "Release"},
        "pace": {"maxConcurrentNodes": 2, "awaitCapacity": true, "awaitReplacements": false}});
    let nodes = forecast(&objects.ask(&spec)).unwrap().nodes;
    let for_room = |node: usize| -> i64 {
        let waits = nodes[node].waits.iter().filter(|wait| wait.reason == "AwaitingCapacity");
        waits.map(|wait| wait.until.duration_since(wait.from).as_secs()).sum()
    };
    assert_eq!(for_room(0), 0);
    assert!((295..=305).contains(&for_room(1)), "the maintenance of a takes 300 s: {nodes:#?}");
}
