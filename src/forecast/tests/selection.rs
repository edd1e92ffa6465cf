//! What rules and the selection of nodes change in a forecast.

use serde_json::json;

use super::{Objects, forecast, over};

#[test]
fn an_operator_that_only_a_rule_shows_reacts() {
    let lone =
        || Objects::nodes(&["a", "b"]).service("db", &["a"], 5).budget("db", &json!({"minAvailable": 1}));
    let mut spec = over(&["a"]);
    assert_eq!(forecast(&lone().ask(&spec)).unwrap().blocked_nodes(), 1);
    spec["pods"] = json!({"rules": [{"action": "AwaitOperator"}]});
    assert_eq!(forecast(&lone().ask(&spec)).unwrap().blocked_nodes(), 0);
}

#[test]
fn a_node_that_is_left_out_has_a_reason() {
    let mut objects = Objects::nodes(&["a", "b"]);
    objects.0[0]["spec"] = json!({"unschedulable": true});
    let mut spec = over(&["a", "b"]);
    spec["nodes"]["whenCordoned"] = json!("Skip");
    let nodes = forecast(&objects.ask(&spec)).unwrap().nodes;
    let reason = |name| nodes.iter().find(|node| node.name == name).unwrap().reason.as_deref();
    assert_eq!((reason("a"), reason("b")), (Some("CordonedByOther"), None));
}
