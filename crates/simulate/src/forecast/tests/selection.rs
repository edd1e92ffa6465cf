//! What rules and the selection of nodes change in a forecast.

use serde_json::json;

use super::{Objects, forecast, over};
use crate::forecast::Verdict;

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

#[test]
fn a_standing_plan_takes_the_nodes_that_need_it_now() {
    let spec = json!({"nodes": {"names": ["a", "b"], "when": [{"condition": "Sick"}], "maxSignalled": 1}, "repeat": "WhenNeeded",
        "afterDrain": {"then": "KeepCordoned"}});
    let with_sick = |nodes: usize| {
        let mut objects = Objects::nodes(&["a", "b"]);
        for node in objects.0.iter_mut().take(nodes) {
            node["status"]["conditions"]
                .as_array_mut()
                .unwrap()
                .push(json!({"type": "Sick", "status": "True"}));
        }
        forecast(&objects.ask(&spec)).unwrap()
    };
    let idle = with_sick(0);
    assert_eq!((idle.seconds, idle.message.as_deref()), (Some(0), Some("no node needs maintenance")));
    let one = with_sick(1);
    assert_eq!(one.nodes.iter().map(|node| (&*node.name, node.blocked)).collect::<Vec<_>>(), [("a", false)]);
    assert!(one.starts_at.unwrap().duration_since(one.now).as_secs() >= 300, "the signal has to last");
    let all = with_sick(2);
    assert!(all.ends_at.is_none() && all.message.unwrap().contains("nodes.maxSignalled allows 1"));
}

#[test]
fn a_standing_plan_without_work_fails_if_a_budget_would_block_its_next_run() {
    let spec = json!({"nodes": {"selector": {"matchExpressions": [{"key": "spare", "operator": "DoesNotExist"}]},
        "when": [{"label": "example.com/reboot"}]}, "repeat": "WhenNeeded", "afterDrain": {"waitFor": "Reboot"}});
    // The rehearsal takes 50 nodes at a time, and begins with the last ones.
    let names: Vec<String> = (0..120).map(|number| format!("n{number:03}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let under = |budget| {
        forecast(&Objects::nodes(&names).service("db", &["n000"], 5).budget("db", &budget).ask(&spec))
            .unwrap()
    };
    let blocked = under(json!({"minAvailable": 1}));
    assert_eq!(blocked.result, Verdict::Fails);
    assert!(blocked.warnings.iter().any(|it| it.message.contains("shop/db")), "{:?}", blocked.warnings);
    assert_eq!(under(json!({"maxUnavailable": 1})).result, Verdict::Succeeds);
}

#[test]
fn a_standing_plan_without_work_fails_if_nothing_would_ever_label_its_nodes() {
    for (label, warning) in
        [("drainplan.dev/reboot-required", "NoRebootAgent"), ("drainplan.dev/reboot-requird", "UnknownLabel")]
    {
        let spec = json!({"nodes": {"names": ["a", "b"], "when": [{"label": label}]}, "repeat": "WhenNeeded",
            "afterDrain": {"waitFor": "Reboot"}});
        let answer = forecast(&Objects::nodes(&["a", "b"]).ask(&spec)).unwrap();
        assert_eq!(answer.result, Verdict::Fails, "{label}");
        assert_eq!(Vec::from_iter(answer.warnings.iter().map(|it| it.reason.as_str())), [warning]);
    }
}

#[test]
fn a_label_that_the_simulation_does_not_remove_is_no_warning() {
    let spec = json!({"nodes": {"names": ["a", "b", "c"], "when": [{"label": "reboot"}]}, "repeat": "WhenNeeded",
        "afterDrain": {"waitFor": "Reboot"}});
    let mut objects = Objects::nodes(&["a", "b", "c"]);
    objects.0.iter_mut().for_each(|node| node["metadata"]["labels"]["reboot"] = json!("yes"));
    let answer = forecast(&objects.ask(&spec)).unwrap();
    assert!(answer.nodes.len() == 3 && answer.warnings.is_empty(), "{:?}", answer.warnings);
}
