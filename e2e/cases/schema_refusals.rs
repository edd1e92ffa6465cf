//! Plans that the schema refuses, with their error messages.

mod signals;
mod wrong;

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::{DrainPlan, PlanPhase, syntax};
use harness::CaseEnv;
use kube::api::{ApiResource, DeleteParams, DynamicObject, Patch, PatchParams, PostParams};
use kube::core::Status;
use kube::{Api, Client};
use serde_json::{Map, Value, json};
use wrong::{MAY_BE_ZERO, Wrong, merge, spec, wrong};

use super::case::{Case, shared};
use super::support::TIMEOUT;

pub fn cases() -> Vec<Case> {
    vec![shared!(schema_refuses_wrong_plans)]
}

/// Returns a plan whose only error is its selector.
fn selector(selector: &Value, says: &str) -> Wrong {
    wrong(json!({"nodes": {"names": null, "selector": selector}}), says)
}

fn requirement(operator: &str, values: &Value, says: &str) -> Wrong {
    selector(&json!({"matchExpressions": [{"key": "pool", "operator": operator, "values": values}]}), says)
}

/// Returns so many names of nodes.
fn limit(at_most: &str, says: &str) -> Wrong {
    wrong(json!({"pods": {"rules": [{"action": "AwaitCompletion", "atMost": at_most}]}}), says)
}

fn version(wait_for: &str, version: &str, says: &str) -> Wrong {
    wrong(json!({"afterDrain": {"waitFor": wait_for, "kubeletVersion": version}}), says)
}

fn many(count: usize) -> Vec<String> {
    (0..count).map(|number| format!("node-{number}")).collect()
}

/// Returns plans with wrong selectors of nodes, except for impossible names.
fn wrong_selectors() -> Vec<Wrong> {
    const EMPTY: &str = "an empty selector selects all nodes: to drain them all, set matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]";
    const VALUES: &str = "operators In and NotIn need values";
    const NO_VALUES: &str = "operators Exists and DoesNotExist take no values";
    let long = "x".repeat(400);
    let labels: Map<String, Value> = many(65).into_iter().map(|name| (name, json!("x"))).collect();
    let requirements: Vec<Value> =
        many(65).iter().map(|name| json!({"key": name, "operator": "Exists"})).collect();
    vec![
        selector(&json!({}), EMPTY),
        selector(&json!({"matchLabels": {}, "matchExpressions": []}), EMPTY),
        selector(&json!({"matchLabels": labels}), "must have at most 64 items"),
        selector(&json!({"matchExpressions": requirements}), "must have at most 64 items"),
        selector(&json!({"matchExpressions": [{"key": "", "operator": "Exists"}]}), "be at least 1 char"),
        selector(
            &json!({"matchExpressions": [{"key": long, "operator": "Exists"}]}),
            "may not be more than 317",
        ),
        requirement("In", &json!([]), VALUES),
        requirement("NotIn", &Value::Null, VALUES),
        requirement("Exists", &json!(["x"]), NO_VALUES),
        requirement("DoesNotExist", &json!(["x"]), NO_VALUES),
        requirement("Is", &json!(["x"]), r#"supported values: "In", "NotIn", "Exists", "DoesNotExist""#),
        requirement("In", &json!(many(257)), "must have at most 256 items"),
        requirement("In", &json!([long]), "may not be more than 63"),
    ]
}

const ZERO: &str = "must be a duration above zero, such as 15m";
const DURATION: &str = "must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or 1h30m";
const NUMBER: &str = "must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%";
const THEN: &str = "afterDrain.then is required: set KeepCordoned or Uncordon";

fn wrong_plans() -> Vec<Wrong> {
    let long = "x".repeat(400);
    let label = json!({"matchLabels": {"pool": "workers"}});

    let mut table = vec![
        wrong(json!({"nodes": {"names": null}}), "nodes.selector or nodes.names is required"),
        wrong(json!({"nodes": {"names": []}}), "nodes.selector or nodes.names is required"),
        wrong(
            json!({"nodes": {"selector": label}}),
            "nodes.selector and nodes.names exclude each other: set one of them",
        ),
        wrong(
            json!({"nodes": {"whenNone": "Complete"}}),
            "nodes.whenNone needs nodes.selector: a name without a node is taken for a typing mistake",
        ),
        wrong(
            json!({"nodes": {"names": null, "selector": label, "whenNone": "Wait"}}),
            r#"supported values: "Stall", "Complete""#,
        ),
        wrong(json!({"nodes": {"whenCordoned": "Wait"}}), r#"supported values: "Drain", "Skip""#),
        wrong(json!({"nodes": {"names": ["a", "a"]}}), "Duplicate value"),
        wrong(json!({"nodes": {"names": [""]}}), "be at least 1 char"),
        wrong(json!({"nodes": {"names": [long]}}), "may not be more than 253"),
        wrong(json!({"nodes": {"names": many(5001)}}), "must have at most 5000 items"),
        wrong(json!({"nodes": null}), "Required value"),
    ];
    table.extend(impossible_names());
    table.extend(wrong_selectors());
    table.extend(rules_of_pods());
    table.extend([
        wrong(json!({"afterDrain": null}), THEN),
        wrong(json!({"afterDrain": {"then": null, "waitFor": "Nothing"}}), THEN),
        wrong(json!({"afterDrain": {"then": "Reboot"}}), r#"supported values: "KeepCordoned", "Uncordon""#),
        wrong(
            json!({"afterDrain": {"waitFor": "Monday"}}),
            r#"supported values: "Nothing", "Release", "Reboot", "Upgrade", "Deletion""#,
        ),
        wrong(
            json!({"onNodeTimeout": "Delete"}),
            r#"supported values: "Uncordon", "KeepCordoned", "DeletePods""#,
        ),
        wrong(json!({"pods": {"unmanaged": "Delete"}}), r#"supported values: "Refuse", "Evict""#),
        wrong(json!({"pods": {"emptyDir": "Delete"}}), r#"supported values: "Refuse", "Evict""#),
        wrong(json!({"pods": {"whenBlocked": "Wait"}}), r#"supported values: "SkipNode", "EvictOthers""#),
        wrong(json!({"pods": {"surge": "Always"}}), r#"supported values: "Never", "WhenBlocked""#),
        wrong(json!({"pods": {"gracePeriodSeconds": 0}}), "should be greater than or equal to 1"),
        wrong(json!({"pods": {"protected": "Maybe"}}), r#"supported values: "Honor", "Ignore""#),
        wrong(json!({"pods": {"daemonSetBudgets": "Maybe"}}), r#"supported values: "Honor", "Ignore""#),
        wrong(json!({"pods": {"unbudgeted": "Two"}}), r#"supported values: "AllAtOnce", "OneAtATime""#),
        wrong(json!({"pods": {"unbudgetedWait": "0s"}}), ZERO),
        wrong(json!({"pods": {"unbudgetedWait": "soon"}}), DURATION),
        wrong(json!({"pods": {"rules": [{"action": "Delete"}]}}), r#""Evict", "Skip", "AwaitCompletion""#),
        wrong(json!({"pods": {"rules": [{"action": "Evict", "order": 1001}]}}), "less than or equal to 1000"),
        wrong(
            json!({"pods": {"rules": vec![json!({"action": "Evict"}); 501]}}),
            "must have at most 500 items",
        ),
        wrong(
            json!({"pods": {"rules": [{"allow": ["Data"]}]}}),
            r#""EmptyDir", "NodeData", "Unmanaged", "Protected""#,
        ),
        wrong(json!({"pods": {"rules": [{"allow": vec!["EmptyDir"; 9]}]}}), "must have at most 8 items"),
        wrong(json!({"pods": {"rules": [{"podSelector": {}, "allow": []}]}}), "this rule has no effect"),
        wrong(json!({"maxFailedNodes": "1000%"}), "may not be more than 4"),
        wrong(json!({"pace": {"maxUnhealthyNodes": "1000%"}}), "may not be more than 4"),
        wrong(json!({"pace": {"maxConcurrentNodes": 0}}), "pace.maxConcurrentNodes must be at least 1"),
        wrong(json!({"pace": {"topologyKey": "not a label"}}), "must be the key of a node label"),
        wrong(json!({"pace": {"maxConcurrentNodes": "0%"}}), "pace.maxConcurrentNodes must be at least 1"),
        wrong(json!({"pace": {"awaitReplacements": "no"}}), "must be of type boolean"),
        wrong(json!({"pace": {"awaitCapacity": "no"}}), "must be of type boolean"),
        wrong(json!({"pace": {"order": "fastest"}}), r#"supported values: "ByName", "Fastest""#),
        wrong(json!({"pace": {"soak": "a while"}}), MAY_BE_ZERO),
        wrong(json!({"pace": {"soak": "99999h99999h99999h99999h"}}), "may not be more than 20"),
        wrong(json!({"suspend": "yes"}), "must be of type boolean"),
    ]);
    table.extend(wrong_maintenance());
    table.extend(wrong_checks_and_jobs());
    table.extend(wrong_windows());
    table.extend(signals::wrong_signals());
    table.extend(wrong_old_spellings());
    for number in [json!(-1), json!(3_000_000_000_i64), json!("101%"), json!("5"), json!("%"), json!("-1%")] {
        table.push(wrong(json!({"maxFailedNodes": number}), NUMBER));
        table.push(wrong(json!({"pace": {"maxConcurrentNodes": number}}), NUMBER));
        table.push(wrong(json!({"pace": {"maxUnhealthyNodes": number}}), NUMBER));
    }
    for field in ["node", "idle", "operator", "termination", "maintenance", "handOff", "checks", "plan"] {
        for (text, says) in [
            ("15", DURATION),
            ("1d", DURATION),
            ("-5m", DURATION),
            ("1.5h", DURATION),
            ("", DURATION),
            ("1m1m1m1m1m", DURATION),
            ("0s", ZERO),
            ("0h0m", ZERO),
            ("99999h99999h99999h99999h", "may not be more than 20"),
        ] {
            table.push(wrong(json!({"timeouts": {field: text}}), says));
        }
    }
    table
}

/// Returns a plan whose only error is in the objects of a check.
fn objects(changes: Value, says: &str) -> Wrong {
    let mut objects = json!({"apiVersion": "v1", "kind": "Node"});
    merge(&mut objects, changes);
    wrong(json!({"checks": [{"name": "c", "objects": objects, "expression": "true"}]}), says)
}

fn wrong_checks_and_jobs() -> Vec<Wrong> {
    const EITHER: &str = "a check needs either objects and expression, or query";
    let check = |check: Value, says: &str| wrong(json!({"checks": [check]}), says);
    let eleven: Vec<Value> = many(11).iter().map(|name| json!({"name": name, "query": "up"})).collect();
    let mut table = vec![
        check(json!({"name": "c"}), EITHER),
        check(json!({"name": "c", "query": "up", "expression": "true"}), EITHER),
        check(json!({"name": "C", "query": "up"}), "should match"),
        check(json!({"name": "c", "query": "x".repeat(2049)}), "may not be more than 2048"),
        check(json!({"name": "c", "expression": "x".repeat(1025)}), "may not be more than 1024"),
        check(json!({"name": "c", "query": "up", "for": "2 min"}), MAY_BE_ZERO),
        wrong(json!({"checks": eleven}), "must have at most 10 items"),
        wrong(json!({"checks": vec![json!({"name": "c", "query": "up"}); 2]}), "Duplicate value"),
        objects(json!({"kind": "Secret"}), "a check may not read Secrets or ConfigMaps"),
        objects(json!({"name": "a", "selector": {}}), "objects.name and objects.selector exclude each other"),
        objects(json!({"name": ""}), "be at least 1 char"),
    ];
    table.extend(
        ["apiVersion", "kind", "namespace"].map(|field| objects(json!({field: "../x"}), "should match")),
    );
    let steps = ["beforeDrain", "maintenance", "afterReturn"];
    table.extend(steps.map(|step| wrong(json!({"jobs": {step: "other/template"}}), "should match")));
    table
}

/// Returns new plans with old names.
fn wrong_old_spellings() -> Vec<Wrong> {
    let hand_off = |hand_off: Value| json!({"afterDrain": null, "handOff": hand_off});
    let mut repeated = each_window(json!({"handOff": {"then": "KeepCordoned"}}));
    repeated["afterDrain"] = Value::Null;
    let mut table = vec![
        wrong(json!({"handOff": {"then": "KeepCordoned"}}), "set only afterDrain"),
        wrong(json!({"timeouts": {"handOff": "1h", "maintenance": "1h"}}), "set only timeouts.maintenance"),
        wrong(hand_off(json!({"then": "Uncordon"})), "handOff is an old name: write afterDrain"),
        wrong(json!({"timeouts": {"handOff": "1h"}}), "write timeouts.maintenance"),
        wrong(json!({"onWindowEnd": "Return"}), "write onWindowEnd: Uncordon"),
        wrong(json!({"onNodeTimeout": "Return"}), "write onNodeTimeout: Uncordon"),
        wrong(json!({"onNodeTimeout": "Keep"}), "write onNodeTimeout: KeepCordoned"),
        wrong(
            hand_off(json!({"until": "Reboot"})),
            r#""Drained", "Released", "Rebooted", "Upgraded", "Deleted""#,
        ),
        wrong(hand_off(json!({"then": "Keep"})), r#"supported values: "KeepCordoned", "Uncordon""#),
        wrong(repeated, "set handOff.then: Uncordon"),
        wrong(each_window(json!({"onNodeTimeout": "Keep"})), "set onNodeTimeout: Uncordon"),
    ];
    for (until, says) in [
        ("Drained", "write afterDrain.waitFor: Nothing"),
        ("Released", "write afterDrain.waitFor: Release"),
        ("Rebooted", "write afterDrain.waitFor: Reboot"),
        ("Upgraded", "write afterDrain.waitFor: Upgrade"),
        ("Deleted", "write afterDrain.waitFor: Deletion"),
    ] {
        table.push(wrong(hand_off(json!({"until": until})), says));
    }
    table
}

/// Returns plans with impossible names of nodes and labels.
fn impossible_names() -> Vec<Wrong> {
    const NODE: &str = "must be a node name: lower-case letters, digits, dashes and dots, with a letter or digit at both ends, such as node-1.example";
    const KEY: &str = "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname";
    const VALUE: &str = "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers";
    let mut table = Vec::new();
    for name in ["Node-1", "node_1", "-node", "node.", "a..b", "a b", "a/b", "*"] {
        assert!(!syntax::is_subdomain(name), "{name}");
        table.push(wrong(json!({"nodes": {"names": [name]}}), NODE));
    }
    let prefix = format!("{}/pool", ["a"; 128].join("."));
    let long = "x".repeat(64);
    for key in ["a b", "-a", "a/b/c", "/a", "a/", "A.example/a", "*", &prefix, &long] {
        assert!(!syntax::is_label_key(key), "{key}");
        table.push(selector(&json!({"matchLabels": {key: "x"}}), KEY));
        table.push(selector(&json!({"matchExpressions": [{"key": key, "operator": "Exists"}]}), KEY));
    }
    for value in ["a b", "-a", "a.", "a/b", "*"] {
        assert!(!syntax::is_label_value(value), "{value}");
        table.push(selector(&json!({"matchLabels": {"pool": value}}), VALUE));
        table.push(requirement("In", &json!([value]), VALUE));
    }
    table.push(selector(&json!({"matchLabels": {"pool": long}}), "may not be more than 63"));
    table
}

/// Returns specs with unusual but valid names of nodes, labels and time zones.
fn odd_names() -> Vec<Value> {
    let (name, part) = (["a"; 127].join("."), "x".repeat(63));
    assert!(syntax::is_subdomain(&name) && syntax::is_label_key(&format!("{name}/{part}")));
    vec![
        spec(json!({"nodes": {"names": ["1", "ip-10-0-0-1.eu-west-1.compute.internal", name]}})),
        spec(json!({"nodes": {"names": null, "selector": {
            "matchLabels": {format!("{name}/{part}"): part, "a_B.c-1": "", "kubernetes.io/os": "v1.2_3-X"},
            "matchExpressions": [{"key": "node.kubernetes.io/X", "operator": "In", "values": ["", "1", part]}],
        }}})),
        spec(json!({"windows": (["utc", "Europe/berlin", "Etc/GMT+5", "America/Argentina/Salta"]
            .map(|zone| json!({"schedule": "0 22 * * *", "duration": "1h", "timeZone": zone})))})),
    ]
}

fn wrong_maintenance() -> Vec<Wrong> {
    const NO_EFFECT: &str = "Karpenter drains and deletes these nodes";
    let replacing = |mut spec: Value| {
        let when = json!([{"label": "drainplan.dev/replacement-required"}]);
        merge(
            &mut spec,
            json!({"nodes": {"when": when}, "afterDrain": {"waitFor": "Replacement", "then": "Uncordon"}}),
        );
        spec
    };
    vec![
        wrong(
            json!({"afterDrain": {"waitFor": "Replacement", "then": "Uncordon"}}),
            "only nodes that have drifted",
        ),
        wrong(replacing(json!({"pods": {"whenBlocked": "EvictOthers"}})), NO_EFFECT),
        wrong(replacing(json!({"pods": {"rules": [{"action": "Skip"}]}})), NO_EFFECT),
        wrong(replacing(json!({"pace": {"order": "Fastest"}})), NO_EFFECT),
        wrong(json!({"pace": {"canary": {"nodes": -1}}}), "should be greater than or equal to 0"),
        wrong(json!({"pace": {"canary": {"nodes": 51}}}), "should be less than or equal to 50"),
        wrong(json!({"pace": {"canary": {"soak": "a while"}}}), MAY_BE_ZERO),
        wrong(json!({"pace": {"canary": {"soak": "99999h99999h99999h99999h"}}}), "may not be more than 20"),
        wrong(
            json!({"pods": {"rules": [{"action": "Evict", "atMost": "1m"}]}}),
            "set action: AwaitCompletion",
        ),
        limit("15m", "set a longer timeouts.node"),
        limit("0s", ZERO),
        limit("1d", DURATION),
        limit("99999h99999h99999h99999h", "may not be more than 20"),
        version("Reboot", "v1.35.2", "set afterDrain.waitFor: Upgrade"),
        wrong(
            json!({"afterDrain": {"waitFor": "Upgrade", "reboot": "Always"}}),
            "set afterDrain.waitFor: Reboot",
        ),
        wrong(json!({"afterDrain": {"waitFor": "Reboot", "reboot": "always"}}), "afterDrain.reboot"),
        version("Upgrade", "1.35", "must be a whole version"),
        version("Upgrade", &format!("1.35.2+{}", "a".repeat(60)), "may not be more than 63"),
        wrong(
            json!({"afterDrain": {"then": "Uncordon", "leaveLoadBalancers": "30s"}}),
            "applies before a maintenance: set afterDrain.waitFor",
        ),
        wrong(
            json!({"afterDrain": {"waitFor": "Reboot", "leaveLoadBalancers": "30"}}),
            "afterDrain.leaveLoadBalancers",
        ),
        wrong(
            json!({"afterDrain": {"waitFor": "Reboot", "leaveLoadBalancers": "99999h99999h99999h99999h"}}),
            "may not be more than 20",
        ),
        wrong(
            json!({"afterDrain": {"waitFor": "Reboot", "leaveLoadBalancers": "1h"}}),
            "set a longer timeouts.maintenance",
        ),
        wrong(
            json!({"afterDrain": {"waitFor": "Reboot", "leaveLoadBalancers": "30s"}, "timeouts": {"maintenance": "15s"}}),
            "set a longer timeouts.maintenance",
        ),
    ]
}

fn wrong_windows() -> Vec<Wrong> {
    const FIELDS: &str =
        "must be five cron fields (minute, hour, day of month, month, day of week), such as 0 22 * * SAT";
    const ZONE: &str = "must be an IANA time zone, such as Europe/Berlin or UTC";
    const SHORT: &str = "a window is shorter than timeouts.node, so no node would ever be started: set a longer window, a shorter timeouts.node, or onWindowEnd: Finish";
    const ENDS: &str = "the end of an exclusion must be after its start";
    let window = |changes: Value| {
        let mut window = json!({"schedule": "0 22 * * SAT", "duration": "6h"});
        merge(&mut window, changes);
        json!({"windows": [window]})
    };
    let exclusion = |start: &str, end: &str| json!({"exclusions": [{"start": start, "end": end}]});
    let mut table = vec![
        wrong(window(json!({"schedule": null})), "Required value"),
        wrong(window(json!({"duration": null})), "Required value"),
        wrong(window(json!({"schedule": "0 ".repeat(60)})), "may not be more than 100"),
        wrong(window(json!({"duration": "0s"})), "must be a duration above zero, such as 15m"),
        wrong(window(json!({"duration": "10m"})), SHORT),
        wrong(
            json!({"timeouts": {"node": "2h"}, "windows": [{"schedule": "0 22 * * *", "duration": "1h"}]}),
            SHORT,
        ),
        wrong(
            json!({"timeouts": {"idle": "2h"}, "windows": [{"schedule": "0 22 * * *", "duration": "1h"}]}),
            "a window is shorter than timeouts.idle, which counts anew in each window: set a longer window, or a shorter timeouts.idle",
        ),
        wrong(json!({"onWindowEnd": "Stop"}), r#"supported values: "Uncordon", "Finish""#),
        wrong(json!({"repeat": "Daily"}), r#"supported values: "Once", "EachWindow""#),
        wrong(json!({"repeat": "EachWindow"}), "repeat: EachWindow needs windows"),
        wrong(each_window(json!({"afterDrain": {"then": "KeepCordoned"}})), "set afterDrain.then: Uncordon"),
        wrong(each_window(json!({"onNodeTimeout": "KeepCordoned"})), "set onNodeTimeout: Uncordon"),
        wrong(exclusion("2027-01-01T00:00:00Z", "2027-01-01T00:00:00Z"), ENDS),
        wrong(exclusion("2027-01-01T00:00:00Z", "2026-12-31T00:00:00Z"), ENDS),
        wrong(exclusion("2027-01-01T00:00:00Z", "9999-12-31T23:59:59Z"), "between the years 1000 and 9999"),
        wrong(exclusion("2027-01-02", "2027-01-01"), ENDS),
        wrong(exclusion("2027-02-30", "2027-03-03"), "date-time"),
        wrong(exclusion("2027-01-01", "later"), "date-time"),
        wrong(exclusion("tomorrow", "2026-12-31T00:00:00Z"), "date-time"),
        wrong(
            json!({"windows": vec![json!({"schedule": "0 22 * * *", "duration": "1h"}); 21]}),
            "must have at most 20 items",
        ),
        wrong(
            json!({"exclusions": vec![json!({"start": "2027-01-01T00:00:00Z", "end": "2027-01-02T00:00:00Z"}); 101]}),
            "must have at most 100 items",
        ),
    ];
    for schedule in ["", "@reboot", "0 22 * *", "0 22 * * SAT *", "0 22 5#2 * *", "TZ=UTC 22 * * *"] {
        table.push(wrong(window(json!({"schedule": schedule})), FIELDS));
    }
    for (schedule, meant) in [
        ("0 22 1-7 * SAT", "0 22 * * SAT#1"),
        (" 30  3 8-14 1,7 2 ", "30 3 * 1,7 2#2"),
        ("0 0 15,16,17 * mon-fri", "0 0 * * mon#3"),
        ("0 0 22-28 * 7", "0 0 * * 7#4"),
        ("0 0 25-31 * SUN", "0 0 * * SUN#L"),
    ] {
        table.push(wrong(window(json!({"schedule": schedule})), &format!("you probably mean \"{meant}\"")));
    }
    for zone in ["", "Europe Berlin", "../etc", "+01:00", "Europe/", "Europe/Berln", "Local"] {
        table.push(wrong(window(json!({"timeZone": zone})), ZONE));
    }
    table
}

fn each_window(changes: Value) -> Value {
    let windows = json!([{"schedule": "0 22 * * SAT", "duration": "6h"}]);
    let mut spec = json!({"repeat": "EachWindow", "windows": windows, "afterDrain": {"then": "Uncordon"}});
    merge(&mut spec, changes);
    spec
}

/// Returns plans with wrong selectors in pods.rules.
fn rules_of_pods() -> Vec<Wrong> {
    let mut table = Vec::new();
    for of in ["namespaceSelector", "podSelector", "checks"] {
        let mut rule = |selector: Value, says: &str| {
            table.push(match of {
                "checks" => objects(json!({"selector": selector}), says),
                _ => wrong(json!({"pods": {"rules": [{"action": "Skip", of: selector}]}}), says),
            });
        };
        let nine = (0..9).map(|number| (format!("key-{number}"), json!("x")));
        rule(json!({"matchLabels": nine.clone().collect::<Map<_, _>>()}), "must have at most 8 items");
        rule(json!({"matchLabels": {"app": "-x"}}), "must be a label value: up to 63 letters");
        rule(json!({"matchLabels": {"-app": "x"}}), "must be a label key: up to 63 letters");
        let keys: Vec<Value> = nine.map(|(key, _)| json!({"key": key, "operator": "Exists"})).collect();
        rule(json!({"matchExpressions": keys}), "must have at most 8 items");
        let mut expression = |key: &str, operator: &str, values: Value, says: &str| {
            rule(json!({"matchExpressions": [{"key": key, "operator": operator, "values": values}]}), says);
        };
        expression("-app", "Exists", json!([]), "key in body should match");
        expression(
            &format!("{}/a", "x".repeat(254)),
            "Exists",
            json!([]),
            "must be a label key: up to 63 letters",
        );
        expression("app", "Is", json!(["x"]), r#""In", "NotIn", "Exists", "DoesNotExist""#);
        expression("app", "In", json!([]), "operators In and NotIn need values");
        expression("app", "Exists", json!(["x"]), "operators Exists and DoesNotExist take no values");
        expression("app", "In", json!(vec!["x"; 17]), "must have at most 16 items");
        expression("app", "In", json!(["-x"]), "values[0] in body should match");
    }
    table
}

/// Returns an API for plans that sends any content.
fn untyped(client: Client) -> Api<DynamicObject> {
    Api::all_with(client, &ApiResource::erase::<DrainPlan>(&()))
}

async fn create(
    api: &Api<DynamicObject>,
    name: &str,
    spec: &Value,
) -> Result<Result<DynamicObject, Box<Status>>> {
    let plan: DynamicObject = serde_json::from_value(json!({
        "apiVersion": "drainplan.dev/v1alpha1",
        "kind": "DrainPlan",
        "metadata": {"name": name},
        "spec": spec,
    }))?;
    match api.create(&PostParams::default(), &plan).await {
        Ok(created) => Ok(Ok(created)),
        Err(kube::Error::Api(status)) => Ok(Err(status)),
        Err(error) => bail!("the server could not be asked about {spec}: {error}"),
    }
}

/// The schema refuses every wrong field with its message, and any change of a finished plan.
async fn schema_refuses_wrong_plans(env: CaseEnv) -> Result<()> {
    let api = untyped(env.client());
    let mut faults = Vec::new();
    let mut said = BTreeSet::new();
    let mut fields = BTreeSet::new();
    for wrong in wrong_plans() {
        let Err(status) = create(&api, &env.named("wrong"), &wrong.spec).await? else {
            faults.push(format!("accepted: {}", wrong.spec));
            api.delete(&env.named("wrong"), &DeleteParams::default()).await?;
            continue;
        };
        // Kubernetes 1.30 says “longer”.
        let message = status.message.replace("may not be longer than", "may not be more than");
        if status.code != 422 || !message.contains(&wrong.says) {
            let line = format!("{} instead of \"{}\" for {}", status.message, wrong.says, wrong.spec);
            faults.push(format!("{}: {line}", status.code));
        }
        for cause in status.details.iter().flat_map(|details| &details.causes) {
            said.insert(cause.message.clone());
            fields.insert(without_numbers(&cause.field));
        }
    }

    for spec in odd_names() {
        match create(&api, &env.named("odd"), &spec).await? {
            Ok(_) => drop(api.delete(&env.named("odd"), &DeleteParams::default()).await?),
            Err(status) => faults.push(format!("refused: {spec}: {}", status.message)),
        }
    }

    // Every rule of the schema must have refused a plan above: each message was seen, and each limited field was
    // refused.
    let schema = spec_schema()?;
    let mut rules = Rules::default();
    rules.collect("spec", &schema);
    for sentence in &rules.sentences {
        if !said.iter().any(|message| message.contains(sentence)) {
            faults.push(format!("no plan was refused with: {sentence}"));
        }
    }
    for field in rules.bounded.difference(&fields) {
        faults.push(format!("no plan was refused for {field}"));
    }
    ensure!(faults.is_empty(), "{}", faults.join("\n"));
    ensure!(rules.sentences.len() >= 8, "only {} sentences found in the schema", rules.sentences.len());

    a_plan_that_has_ended(&env, &api).await
}

/// The spec of an ended plan cannot change; its metadata can.
async fn a_plan_that_has_ended(env: &CaseEnv, api: &Api<DynamicObject>) -> Result<()> {
    const FROZEN: &str =
        "the plan has ended and its spec cannot change: delete the plan and create a new one";
    let nodes = env.nodes(["a"], 10).await?;
    let plan = env
        .plan(
            "ended",
            json!({"nodes": {"names": nodes}, "suspend": true, "afterDrain": {"then": "Uncordon"}}),
        )
        .await?;
    plan.change(json!({"suspend": false})).await.context("a plan that has not ended was changed")?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    for change in
        [json!({"suspend": true}), json!({"timeouts": {"node": "2m"}}), json!({"nodes": {"names": ["x"]}})]
    {
        match plan.change(change.clone()).await {
            Err(kube::Error::Api(status)) if status.code == 422 && status.message.contains(FROZEN) => {}
            Err(error) => bail!("{error} instead of \"{FROZEN}\" for the change {change}"),
            Ok(_) => bail!("the ended plan took the change {change}"),
        }
    }
    let label = json!({"metadata": {"labels": {"team": "platform"}}});
    let labelled = api.patch(&plan.name, &PatchParams::default(), &Patch::Merge(label)).await;
    labelled.context("a label on an ended plan")?;
    Ok(())
}

fn spec_schema() -> Result<Value> {
    let crd = serde_json::to_value(drainplan_model::api::crd())?;
    crd.pointer("/spec/versions/0/schema/openAPIV3Schema/properties/spec")
        .cloned()
        .context("no schema of the spec")
}

/// All checks of a schema.
#[derive(Default)]
struct Rules {
    /// The messages of the CEL rules.
    sentences: BTreeSet<String>,
    /// The fields with limits, patterns or a list of values.
    bounded: BTreeSet<String>,
}

impl Rules {
    fn collect(&mut self, path: &str, schema: &Value) {
        const LIMITS: [&str; 9] = [
            "enum",
            "minimum",
            "maximum",
            "maxLength",
            "minLength",
            "maxItems",
            "minItems",
            "maxProperties",
            "pattern",
        ];
        let rules = schema.get("x-kubernetes-validations").and_then(Value::as_array);
        for rule in rules.into_iter().flatten() {
            self.sentences.extend(rule.get("message").and_then(Value::as_str).map(ToOwned::to_owned));
        }
        if LIMITS.iter().any(|limit| schema.get(limit).is_some()) {
            self.bounded.insert(path.to_owned());
        }
        for (name, property) in schema.get("properties").and_then(Value::as_object).into_iter().flatten() {
            self.collect(&format!("{path}.{name}"), property);
        }
        for inner in ["items", "additionalProperties"] {
            if let Some(inner) = schema.get(inner) {
                self.collect(&format!("{path}[]"), inner);
            }
        }
    }
}

/// Removes list indexes: `spec.nodes.names[3]` becomes `spec.nodes.names[]`.
fn without_numbers(field: &str) -> String {
    let mut text = String::new();
    let mut inside = false;
    for letter in field.chars() {
        inside = (inside || letter == '[') && letter != ']';
        if !inside || letter == '[' {
            text.push(letter);
        }
    }
    text
}
