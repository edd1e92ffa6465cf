//! Draws the spec of a plan.

use drainplan_simulate::simulate::NodeSetup;
use jiff::SignedDuration;
use serde_json::{Value, json};

use super::chance::Chance;
use super::operators;
use super::run::START;

/// The node label for two zones.
pub const ZONE: &str = "zone";
/// Returns the spec of a plan over some of the nodes.
pub fn spec(chance: &mut Chance, nodes: &[NodeSetup]) -> Value {
    let selector = json!({"selector": {"matchLabels": {"pool": "old"}}});
    let mut names: Vec<&str> =
        nodes.iter().filter(|_| chance.percent(70)).map(|node| node.name.as_str()).collect();
    if chance.percent(5) {
        names.push("no-such-node");
    }
    let by_selector = names.is_empty() || chance.percent(40);
    let then = if chance.percent(70) { "Uncordon" } else { "KeepCordoned" };
    let mut spec = json!({
        "nodes": if by_selector { selector } else { json!({"names": names}) },
        "timeouts": {"node": format!("{}s", chance.number(5, 60))},
        "afterDrain": {"then": then},
    });
    if chance.percent(40) {
        let percent = chance.percent(50);
        spec["pace"]["maxConcurrentNodes"] =
            if percent { json!(format!("{}%", chance.number(20, 100))) } else { json!(chance.number(1, 4)) };
    }
    if chance.percent(20) {
        spec["pace"]["topologyKey"] = json!(ZONE);
    }
    gates(chance, &mut spec);
    if chance.percent(15) {
        spec["timeouts"]["plan"] = json!(format!("{}s", chance.number(10, 120)));
    }
    if chance.percent(30) {
        spec["onNodeTimeout"] = json!("KeepCordoned");
    } else if chance.percent(15) {
        spec["onNodeTimeout"] = json!("DeletePods");
        spec["timeouts"]["termination"] = json!(format!("{}s", chance.number(2, 30)));
    }
    if chance.percent(20) {
        spec["maxFailedNodes"] = json!(chance.number(0, 2));
    }
    if chance.percent(5) {
        spec["suspend"] = json!(true);
    }
    if chance.percent(10) {
        spec["afterDrain"]["awaitVolumesDetached"] = json!(false);
    }
    if chance.percent(20) {
        spec["timeouts"]["idle"] = json!(format!("{}s", chance.number(2, 60)));
    }
    if by_selector && chance.percent(20) {
        spec["nodes"]["whenNone"] = json!("Complete");
    }
    let mut pods = json!({});
    for field in ["unmanaged", "emptyDir"] {
        if chance.percent(50) {
            pods[field] = json!("Evict");
        }
    }
    if chance.percent(15) {
        pods["unbudgeted"] = json!("OneAtATime");
        pods["unbudgetedWait"] = json!(format!("{}s", chance.number(1, 20)));
    }
    if chance.percent(20) {
        let actions = ["Evict", "Evict", "Skip", "AwaitCompletion"];
        let rules: Vec<Value> = (0..chance.number(1, 3))
            .map(|number| {
                let action = chance.pick(&actions).copied().unwrap_or("Evict");
                let app = json!({"matchLabels": {"app": format!("app-{number}")}});
                json!({"podSelector": app, "action": action, "order": chance.int(0, 4) - 2})
            })
            .collect();
        pods["rules"] = json!(rules);
    }
    if chance.percent(15) {
        pods["gracePeriodSeconds"] = json!(chance.number(1, 20));
    }
    spec["pods"] = pods;
    operators::patience(chance, &mut spec);
    if chance.percent(20) {
        hours(chance, &mut spec);
    }
    if chance.percent(8) {
        spec["preflightOnly"] = json!(true);
    }
    spec
}

/// Adds conditions for the start of a node.
fn gates(chance: &mut Chance, spec: &mut Value) {
    if chance.percent(40) {
        spec["pace"]["awaitReplacements"] = json!(false);
    }
    if chance.percent(35) {
        spec["pace"]["order"] = json!("Fastest");
    }
    if chance.percent(30) {
        spec["pace"]["awaitCapacity"] = json!(chance.percent(70));
    }
    if chance.percent(15) {
        spec["pace"]["soak"] = json!(format!("{}s", chance.number(0, 15)));
    }
    if chance.percent(10) {
        spec["pace"]["canary"] =
            json!({"nodes": chance.number(1, 2), "soak": format!("{}s", chance.number(0, 10))});
    }
    if chance.percent(20) {
        let percent = chance.percent(50);
        spec["pace"]["maxUnhealthyNodes"] =
            if percent { json!(format!("{}%", chance.number(0, 60))) } else { json!(chance.number(0, 2)) };
    }
}

/// Maximum node timeout of a plan with windows, in seconds. The schema refuses shorter windows.
pub const IN_WINDOW: u64 = 25;

/// Adds windows that open every minute, and an exclusion.
fn hours(chance: &mut Chance, spec: &mut Value) {
    if chance.percent(75) {
        let window =
            json!({"schedule": "* * * * *", "duration": format!("{}s", chance.number(IN_WINDOW, 55))});
        spec["windows"] = json!([window]);
        spec["timeouts"]["node"] = json!(format!("{}s", chance.number(5, IN_WINDOW)));
        if spec["timeouts"].get("idle").is_some() {
            spec["timeouts"]["idle"] = json!(format!("{}s", chance.number(2, IN_WINDOW)));
        }
    }
    if chance.percent(50) {
        let after = |seconds| START + SignedDuration::from_secs(i64::try_from(seconds).unwrap_or(0));
        let begins = chance.number(20, 60);
        let ends = begins + chance.number(1, 40);
        spec["exclusions"] = json!([{"start": after(begins).to_string(), "end": after(ends).to_string()}]);
    }
    if chance.percent(40) {
        spec["onWindowEnd"] = json!("Finish");
    }
    if spec.get("windows").is_some() && chance.percent(50) {
        spec["repeat"] = json!("EachWindow");
        spec["afterDrain"]["then"] = json!("Uncordon");
        spec["onNodeTimeout"] = json!("Uncordon");
    }
}
