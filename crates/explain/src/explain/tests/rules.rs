//! Rules of the plan, and labels and annotations of pods.

use drainplan_model::cluster::{NodeTerm, Placement, Protection, RestartPolicy, Toleration};
use serde_json::{Value, json};

use super::*;

fn ruled(rules: &Value) -> World {
    let mut world = World::new().stateful_set("web", 2);
    world.policy = serde_json::from_value(json!({"rules": rules})).unwrap();
    world
}

fn labelled(world: World, pod: &str, pairs: &[(&str, &str)]) -> World {
    let labels = labels(pairs);
    world.change(pod, |pod| pod.labels = labels)
}

#[test]
fn the_first_matching_rule_decides() {
    let rules = json!([
        {"podSelector": {"matchLabels": {"tier": "cache"}}, "action": "Skip"},
        {"namespaceSelector": {"matchExpressions": [{"key": "team", "operator": "In", "values": ["a"]}]},
         "podSelector": {"matchExpressions": [{"key": "app", "operator": "Exists"}]}, "action": "Evict", "order": 7},
        {"action": "AwaitCompletion"},
    ]);
    let mut world = labelled(ruled(&rules), "web-1", &[("tier", "cache"), ("app", "web")]);
    assert_eq!(world.judge("web-1").treatment, Treatment::Ignore);
    let wait = world.judge("web-0").wait.unwrap();
    assert_eq!(wait.reason, Reason::AwaitingCompletion, "the namespace has no label");
    let labels = labels(&[("team", "a")]);
    world.cluster.apply_namespace(Namespace { name: "shop".into(), labels, ..Namespace::default() });
    let judgement = world.judge("web-0");
    assert_eq!((judgement.treatment, judgement.order, judgement.wait), (Treatment::Evict, 7, None));
}

#[test]
fn the_cluster_api_label_decides_when_no_rule_matches() {
    let label = "cluster.x-k8s.io/drain";
    let world = labelled(World::new().stateful_set("web", 3), "web-0", &[(label, "skip")]);
    let mut world = labelled(world, "web-1", &[(label, "wait-completed")]);
    assert_eq!(world.judge("web-0").treatment, Treatment::Ignore);
    let wait = world.judge("web-1").wait.unwrap();
    assert_eq!((wait.reason, wait.outlook), (Reason::AwaitingCompletion, Outlook::NeverClears));
    assert!(wait.message.to_string().contains("restarts its containers"), "{}", wait.message);
    world = world.change("web-1", |pod| pod.restart_policy = RestartPolicy::OnFailure);
    assert_eq!(world.judge("web-1").wait.unwrap().outlook, Outlook::MayClear);
    world.policy = serde_json::from_value(json!({"rules": [{"action": "Evict"}]})).unwrap();
    world.goes("web-0");
    world.goes("web-1");
}

fn protected(value: &str, lasts: Option<SignedDuration>) -> Protection {
    let annotation = "karpenter.sh/do-not-disrupt".into();
    Protection { annotation, value: value.into(), lasts, for_karpenter: None, since: None }
}

#[test]
fn an_annotation_protects_a_pod_unless_the_plan_ignores_it() {
    let mut world = World::new()
        .stateful_set("web", 2)
        .change("web-0", |pod| pod.protection = Some(Box::new(protected("true", None))));
    world.waits(
        "web-0",
        Reason::Protected,
        Outlook::NeverClears,
        "The annotation karpenter.sh/do-not-disrupt: “true” protects this pod, and the plan honours that.",
        "once eviction is safe, remove the annotation from this pod (and from the pod template, for new pods), or add a rule for it with allow: [Protected] to spec.pods.rules",
    );
    world.policy.protected = Some(drainplan_model::api::Protected::Ignore);
    world.goes("web-0");
}

#[test]
fn a_temporary_protection_ends() {
    let hour = |started: Option<i64>| {
        World::new().stateful_set("web", 2).change("web-0", move |pod| {
            pod.created = Some(ago(7200));
            let protection = protected("1h", Some(SignedDuration::from_hours(1)));
            pod.protection = Some(Box::new(Protection { since: started.map(ago), ..protection }));
        })
    };
    let world = hour(Some(600));
    let judgement = world.judge("web-0");
    let wait = judgement.wait.unwrap();
    assert_eq!((wait.reason, wait.outlook), (Reason::Protected, Outlook::WillClear));
    assert!(wait.message.to_string().contains("until 2026-12-01T10:50:00Z"), "{}", wait.message);
    assert_eq!(judgement.changes_at, Some(NOW + SignedDuration::from_mins(50)));
    hour(Some(3600)).goes("web-0");
    assert_eq!(hour(None).judge("web-0").wait.unwrap().outlook, Outlook::MayClear, "it has not started");
}

#[test]
fn pods_without_a_budget_are_evicted_one_at_a_time() {
    let mut world = World::new().stateful_set("web", 3);
    world.policy =
        serde_json::from_value(json!({"unbudgeted": "OneAtATime", "unbudgetedWait": "1m"})).unwrap();
    world.goes("web-0");
    let mut world = world.change("web-1", |pod| (pod.ready, pod.created) = (false, Some(ago(20))));
    let judgement = world.judge("web-0");
    let wait = judgement.wait.unwrap();
    assert_eq!((wait.reason, wait.outlook), (Reason::AwaitingReplacement, Outlook::WillClear));
    for part in
        ["StatefulSet web", "waits for web-1 on node-a to be Ready", "until 2026-12-01T10:00:40Z", "1m"]
    {
        assert!(wait.message.to_string().contains(part), "{}", wait.message);
    }
    assert_eq!(judgement.changes_at, Some(NOW + SignedDuration::from_secs(40)));
    world.goes("web-1");
    world = world.change("web-1", |pod| pod.created = Some(ago(60)));
    world.goes("web-0");
    // The new pod does not exist yet.
    world = world.without("web-1");
    world.goes("web-0");
    world.memory().evictions.owner_evicted("StatefulSet-web".into(), ago(1));
    assert_eq!(world.judge("web-0").wait.unwrap().reason, Reason::AwaitingReplacement);
}

#[test]
fn a_pod_that_would_return_to_its_node_is_blocked() {
    let tolerates = |pod: &mut Pod| {
        let cordon = Toleration {
            key: "node.kubernetes.io/unschedulable".into(),
            exists: true,
            ..Toleration::default()
        };
        let names = Some(vec!["node-a".into()]);
        let terms = vec![NodeTerm { names, ..NodeTerm::default() }];
        let placement = Placement { tolerations: vec![cordon], terms, ..Placement::default() };
        pod.placement = Some(Arc::new(placement));
    };
    let world = World::new().stateful_set("web", 2).change("web-0", tolerates);
    let wait = world.judge("web-0").wait.unwrap();
    assert_eq!((wait.reason, wait.outlook), (Reason::ReturnsToNode, Outlook::NeverClears));
    assert!(wait.message.to_string().contains("return to node-a"), "{}", wait.message);
    assert!(wait.remedy.contains("StatefulSet web"), "{}", wait.remedy);
    // Another node admits the pod, or the pod does not tolerate the cordon.
    let anywhere = |pod: &mut Pod| {
        let mut placement = Placement::clone(pod.placement.as_ref().unwrap());
        placement.terms.clear();
        pod.placement = Some(Arc::new(placement));
    };
    let kept = |pod: &mut Pod| {
        let mut placement = Placement::clone(pod.placement.as_ref().unwrap());
        placement.tolerations.clear();
        pod.placement = Some(Arc::new(placement));
    };
    // Temporary reasons come later.
    for budget in ["maxUnavailable: 1", "minAvailable: 2"] {
        let held = World::new().stateful_set("web", 3).change("web-0", tolerates).crashing("web-1");
        assert_eq!(held.budget("web", budget).reason("web-0"), Some(Reason::ReturnsToNode), "{budget}");
    }
    world.change("web-0", anywhere).goes("web-0");
    World::new().stateful_set("web", 2).change("web-0", tolerates).change("web-0", kept).goes("web-0");
}

/// Only when all nodes are known is it certain that no other node admits a pod.
#[test]
fn unknown_nodes_may_admit_a_pod() {
    let tolerations = vec![Toleration { exists: true, ..Toleration::default() }];
    let placement = Placement { tolerations, ..Placement::default() };
    let world = World::new().stateful_set("web", 2);
    let mut world = world.change("web-0", |pod| pod.placement = Some(Arc::new(placement)));
    world.goes("web-0");
    world.cluster.apply_node(Node { name: "node-b".into(), ready: "False".into(), ..Node::default() });
    let wait = world.judge("web-0").wait.expect("the other node is not Ready");
    assert_eq!((wait.reason, wait.outlook), (Reason::ReturnsToNode, Outlook::MayClear));
    assert!(wait.remedy.starts_with("bring node-b back, or "), "{}", wait.remedy);
    world.cluster.delete_node("node-b");
    let wait = world.judge("web-0").wait.expect("there is only one node");
    assert_eq!((wait.reason, wait.outlook), (Reason::ReturnsToNode, Outlook::NeverClears));
    world.cluster.mark_nodes_incomplete();
    world.goes("web-0");
}

#[test]
fn a_temporary_protection_does_not_hide_a_budget_that_never_allows() {
    let hour = Protection { since: Some(ago(60)), ..protected("1h", Some(SignedDuration::from_hours(1))) };
    let world =
        World::new().stateful_set("web", 2).change("web-0", |pod| pod.protection = Some(Box::new(hour)));
    let said = |world: &World| {
        let wait = world.judge("web-0").wait.expect("it waits");
        (wait.reason, wait.outlook, wait.remedy.contains("write maxUnavailable: 1"))
    };
    assert_eq!(said(&world), (Reason::Protected, Outlook::WillClear, false));
    let world = world.budget("web", "maxUnavailable: 0");
    assert_eq!(said(&world), (Reason::Protected, Outlook::NeverClears, true));
}

#[test]
fn a_temporary_protection_does_not_hide_a_lasting_refusal() {
    let hour = protected("1h", Some(SignedDuration::from_hours(1)));
    let world = World::new().pod("lone", None).change("lone", |pod| {
        (pod.created, pod.protection) = (Some(ago(60)), Some(Box::new(hour)));
        pod.local_volumes = empty_dirs(&["cache"]);
    });
    let wait = world.judge("lone").wait.expect("it waits");
    assert_eq!((wait.reason, wait.outlook), (Reason::Protected, Outlook::NeverClears));
    assert_eq!(
        wait.remedy,
        "once eviction is safe, remove the annotation from this pod, or add a rule for it with allow: [Protected] to spec.pods.rules; \
         also delete the pod by hand, run it by a Deployment or another controller, or add a rule for it with allow: [Unmanaged] to spec.pods.rules; also if the pod may lose this data, add a rule for it with allow: [EmptyDir] to spec.pods.rules"
    );
}
