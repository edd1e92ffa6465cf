//! `pods.rules[].allow`, and the rules that previews print.

use drainplan_model::api::PodRule;
use drainplan_model::cluster::Protection;

use super::losses::{evicted, host_data, with_database};
use super::*;
use crate::planner::refused_losses;

type Edit = fn(&mut Pod);

fn protect(pod: &mut Pod) {
    let (annotation, value) = (names::DO_NOT_DISRUPT.into(), "true".into());
    pod.protection =
        Some(Box::new(Protection { annotation, value, lasts: None, for_karpenter: None, since: None }));
}

/// Each loss, and what gives it to a pod.
pub const LOSSES: [(&str, Edit); 4] = [
    ("EmptyDir", |pod| pod.local_volumes = empty_dirs(&["tmp"])),
    ("NodeData", |pod| pod.local_volumes = host_data()),
    ("Unmanaged", |pod| pod.owner = None),
    ("Protected", protect),
];

#[test]
fn a_rule_allows_only_its_losses_and_only_for_its_pods() {
    for (loss, edit) in LOSSES {
        for ((allowed, _), app) in LOSSES.into_iter().flat_map(|it| [(it, "db"), (it, "web")]) {
            let rule = json!({"podSelector": {"matchLabels": {"app": app}}, "allow": [allowed]});
            let mut world = with_database(&json!({"pods": {"rules": [rule]}}));
            world.set_pod("db-0", edit);
            assert_eq!(!evicted(world).is_empty(), allowed == loss && app == "db", "{loss}: {rule}");
        }
    }
}

#[test]
fn the_lists_of_all_rules_add_up_and_hide_no_action() {
    let both = [json!({"allow": ["EmptyDir"]}), json!({"allow": ["Protected"]})];
    for (last, is_evicted) in [("Evict", true), ("Skip", false)] {
        let rules = [&both[..], &[json!({"action": last})]].concat();
        let mut world = with_database(&json!({"pods": {"rules": rules}}));
        world.set_pod("db-0", protect);
        world.set_pod("db-0", |pod| pod.local_volumes = empty_dirs(&["tmp"]));
        world.run(Some("b"));
        assert_eq!((world.phase("p"), !world.evicted.is_empty()), (PlanPhase::Completed, is_evicted));
    }
}

#[test]
fn the_order_comes_from_the_first_rule_that_has_one() {
    let rules = json!([{"action": "Evict"}, {"podSelector": {"matchLabels": {"app": "db"}}, "order": 1}]);
    let world = with_database(&json!({"pods": {"rules": rules}})).service("web", &["a"], None);
    assert_eq!(evicted(world), ["web-0", "db-0"]);
}

#[test]
fn a_skipped_pod_blocks_only_a_node_that_is_deleted() {
    for (loss, edit) in LOSSES {
        for (wait_for, allow, starts) in
            [("Reboot", vec![], true), ("Deletion", vec![], false), ("Deletion", vec![loss], true)]
        {
            let rules = json!([{"action": "Skip", "allow": allow}]);
            let mut world =
                with_database(&json!({"afterDrain": {"waitFor": wait_for}, "pods": {"rules": rules}}));
            world.set_pod("db-0", edit);
            world.run(None);
            assert_eq!(
                (world.announced("a"), world.evicted.len()),
                (starts, 0),
                "{loss}, {wait_for}, {allow:?}"
            );
        }
    }
}

#[test]
fn a_preflight_has_the_rule_before_the_consent_and_the_impact_after_it() {
    let problems = |pods: Value| {
        let mut world =
            with_database(&json!({"pods": pods, "preflightOnly": true})).service("web", &["a"], None);
        world.set_pod("db-0", |pod| pod.local_volumes = empty_dirs(&["tmp", "prometheus"]));
        world.run(None);
        world.status("p").problems().to_vec()
    };
    let before = problems(json!({}));
    let lines = &before.iter().find(|it| it.reason == "LocalData").unwrap().message.remedies[0].lines;
    assert_eq!(lines[0], "# ReplicaSet shop/db: /prometheus, /tmp");
    assert!(before.iter().all(|it| it.reason != "DataDeleted"));

    let after = problems(json!({"rules": rules_in(lines)}));
    assert!(after.iter().all(|it| !it.is_error()), "{after:#?}");
    let listed = after.iter().find(|it| it.reason == "DataDeleted").unwrap();
    assert_eq!(listed.objects, ["ReplicaSet shop/db (/prometheus, /tmp)"]);
}

#[test]
fn a_waiting_plan_has_the_rules_of_all_its_nodes() {
    let mut world = rehearsal::weekly(&json!({})).service("db", &["a"], None).service("web", &["b"], None);
    for pod in ["db-0", "web-0"] {
        world.set_pod(pod, |pod| pod.local_volumes = empty_dirs(&["tmp"]));
    }
    world.after(60);
    let problem = world.status("p").problems().iter().find(|it| it.reason == "LocalData").unwrap();
    assert_eq!(rules_in(&problem.message.remedies[0].lines).len(), 2);
}

fn rules_in(lines: &[String]) -> Vec<PodRule> {
    let json = drainplan_model::cluster::yaml_documents(&lines.join("\n")).next().unwrap().unwrap();
    serde_json::from_str(&json).unwrap()
}

/// Returns the lines for `db`, whose pods have an emptyDir volume and the first labels, beside a workload with the second ones.
fn lines_for(own: &[(&str, &str)], other: &[(&str, &str)]) -> Vec<String> {
    let mut world = World::new().node("a").service("db", &["a", "a"], None).service("web", &["a"], None);
    let labels = |pairs: &[(&str, &str)]| {
        Labels::new(pairs.iter().map(|(key, value)| ((*key).into(), (*value).into())))
    };
    for name in ["db-0", "db-1"] {
        world.set_pod(name, |pod| {
            (pod.labels, pod.local_volumes) = (labels(own).with("member", Some(name)), empty_dirs(&["tmp"]));
        });
    }
    world.set_pod("web-0", |pod| pod.labels = labels(other));
    let spec = serde_json::from_value(over(&["a"], &json!({}))).unwrap();
    let problems = refused_losses(&world.cluster, &spec, ["a"], &world.settings, world.now);
    problems.into_values().next().unwrap().message.remedies.remove(0).lines
}

#[test]
fn a_printed_rule_selects_one_workload_by_labels_that_last() {
    let selector = |own: &[(&str, &str)], other: &[(&str, &str)]| {
        json!(rules_in(&lines_for(own, other))[0].pod_selector)
    };
    let chart = [("app", "db"), ("helm.sh/chart", "db-1.2"), ("pod-template-hash", "5d4f"), ("tier", "data")];
    assert_eq!(selector(&chart, &[("app", "web")]), json!({"matchLabels": {"app": "db"}}));
    assert_eq!(selector(&chart[1..], &[]), json!({"matchLabels": {"tier": "data"}}));
    assert_eq!(selector(&chart, &[("app", "db")]), json!({"matchLabels": {"app": "db", "tier": "data"}}));
    assert_eq!(
        selector(&chart[..1], &[("app", "db"), ("backup", "true")]),
        json!({"matchLabels": {"app": "db"}, "matchExpressions": [{"key": "backup", "operator": "DoesNotExist"}]})
    );
    for value in ["no", "1e3", "", "a}, allow: [NodeData]\n#"] {
        assert_eq!(selector(&[("app", value)], &[]), json!({"matchLabels": {"app": value}}));
    }
}

#[test]
fn a_preview_says_when_no_rule_is_exact() {
    let same = [("app", "db")];
    assert!(lines_for(&same, &same)[0].contains("also selects ReplicaSet shop/web"));
    assert_eq!(
        lines_for(&[], &[]),
        ["# ReplicaSet shop/db: /tmp (give it a label, so that a rule can select it)"]
    );
}
