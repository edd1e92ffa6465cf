//! The order in which pods leave a node, and pods that are left or awaited.

use super::*;

fn draining(changes: &Value, services: &[(&str, &[&str])]) -> World {
    let mut world = World::new().node("a");
    for (name, nodes) in services {
        world = world.service(name, nodes, None);
    }
    world = world.plan("p", &over(&["a"], changes));
    for _ in 0..3 {
        world.step();
    }
    world
}

fn order(name: &str, order: i32) -> Value {
    json!({"podSelector": {"matchLabels": {"app": name}}, "action": "Evict", "order": order})
}

#[test]
fn evicts_pods_of_a_lower_order_first() {
    let rules = all_at_once(&json!({"pods": {"rules": [order("db", 5), order("proxy", -1)]}}));
    let mut world = draining(&rules, &[("db", &["a"]), ("proxy", &["a", "a"]), ("web", &["a"])]);
    assert_eq!(evictions(&world.step()), ["proxy-0", "proxy-1"]);
    assert_eq!(evictions(&world.step()).len(), 0, "they are still going");
    let waiting = world.node_status("p", "a").waiting.iter().find(|pod| pod.pod == "web-0").unwrap().clone();
    assert_eq!(waiting.reason, "AwaitingOrder");
    assert!(waiting.message.contains("proxy-0 and proxy-1"), "{}", waiting.message);
    world.replace_going(None);
    assert_eq!(evictions(&world.step()), ["web-0"]);
    world.replace_going(None);
    assert_eq!(evictions(&world.step()), ["db-0"]);
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn a_blocked_pod_of_a_later_order_blocks_the_node() {
    let rules = json!({"pods": {"rules": [order("bare", 5)]}});
    let mut world = World::new().node("a").service("web", &["a"], None);
    world.cluster.apply_pod(Pod { owner: None, ..pod("bare", "bare", Some("a")) });
    world = world.plan("p", &over(&["a"], &rules));
    world.run(None);
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("Blocked"));
    assert!(world.evicted.is_empty() && world.changes.is_empty());
}

#[test]
fn skips_pods_and_awaits_completion() {
    let rules = json!({"pods": {"rules": [
        {"podSelector": {"matchLabels": {"app": "agent"}}, "action": "Skip"},
        {"podSelector": {"matchLabels": {"app": "job"}}, "action": "AwaitCompletion"},
    ]}});
    let mut world = World::new().node("a").service("agent", &["a"], None).service("web", &["a"], None);
    let job = Pod {
        restart_policy: drainplan_model::cluster::RestartPolicy::Never,
        ..pod("job-0", "job", Some("a"))
    };
    world.cluster.apply_pod(job.clone());
    world = world.plan("p", &over(&["a"], &rules));
    world.run(None);
    assert_eq!(world.evicted, ["web-0"]);
    assert_eq!(world.node_status("p", "a").waiting[0].reason, "AwaitingCompletion");
    world.cluster.apply_pod(Pod { phase: PodPhase::Succeeded, ready: false, ..job });
    world.run(None);
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 1));
}

#[test]
fn one_at_a_time_moves_pods_without_a_budget_singly() {
    let policy = json!({"pods": {"unbudgeted": "OneAtATime"}, "timeouts": {"node": "1h"}});
    let mut world = draining(&policy, &[("web", &["a", "a", "a"]), ("api", &["a", "b"])]);
    assert_eq!(evictions(&world.step()), ["api-0", "web-0"], "of each owner one");
    assert_eq!(evictions(&world.step()).len(), 0);
    world.replace_going(Some("b"));
    assert_eq!(evictions(&world.step()), ["web-1"]);
    world.replace_going(None);
    assert_eq!(evictions(&world.step()).len(), 0, "its replacement is not there");
    world.wait(120);
    assert_eq!(evictions(&world.step()), ["web-2"], "but is not awaited for ever while another pod is Ready");
}

#[test]
fn a_limit_cordons_the_node_and_then_evicts_within_the_budget() {
    let rule = |limit: Value| json!({"pods": {"rules": [{"action": "AwaitCompletion", "atMost": limit}]}});
    let servers = || World::new().node("a").service("game", &["a", "a", "b"], Some(("maxUnavailable", 1)));
    let mut world = servers().plan("p", &over(&["a"], &rule(Value::Null)));
    world.run(None);
    assert!(!world.cordoned("a") && world.node_status("p", "a").waiting[0].message.contains("atMost: 10m"));

    let mut world = servers().plan("p", &over(&["a"], &rule(json!("40s"))));
    world.run(None);
    world.after(39);
    assert!(world.cordoned("a") && world.evicted.is_empty());
    assert_eq!(world.decide().wake_at, Some(START + SignedDuration::from_secs(40)));
    assert_eq!(world.node_status("p", "a").waiting[0].outlook, drainplan_model::api::Outlook::WillClear);
    world.after(1);
    assert_eq!(world.evicted, ["game-0"]);

    let strict = World::new().node("a").service("game", &["a"], Some(("maxUnavailable", 0)));
    let mut world = strict.plan("p", &over(&["a"], &rule(json!("40s"))));
    world.run(None);
    let pod = &world.node_status("p", "a").waiting[0];
    assert_eq!(pod.outlook, drainplan_model::api::Outlook::MayClear);
    assert!(pod.message.contains("That eviction would have to wait: "), "{}", pod.message);
}

#[test]
fn a_rule_tells_of_an_operator_that_no_owner_shows() {
    let lone = |pods: Value| {
        let mut world = World::new().node("a").service("web", &["a"], None);
        let labels = Labels::new([("app".into(), "spilo".into())]);
        world.cluster.apply_workload(Workload {
            kind: WorkloadKind::StatefulSet,
            template_labels: labels,
            ..workload("db", 1)
        });
        let owner = Some(Arc::new(OwnerRef { kind: "StatefulSet".into(), ..owner("db") }));
        world.cluster.apply_pod(Pod { owner, ..pod("db-0", "db", Some("a")) });
        world.cluster.apply_budget(pdb("db", "minAvailable", 1));
        world.report_budgets();
        let spec = json!({"pods": pods, "timeouts": {"node": "1h"}});
        let mut world = world.plan("p", &over(&["a"], &spec));
        world.run(None);
        world
    };
    let world = lone(json!({}));
    let remedy = world.node_status("p", "a").waiting[0].remedy.clone().unwrap();
    assert!(!world.cordoned("a") && remedy.contains("add a rule with the action AwaitOperator"), "{remedy}");

    for moves in [true, false] {
        let mut world = lone(
            json!({"rules": [{"podSelector": {"matchLabels": {"app": "db"}}, "action": "AwaitOperator"}]}),
        );
        assert_eq!((world.cordoned("a"), world.evicted.as_slice()), (true, &["db-0 refused".to_owned()][..]));
        if moves {
            world.cluster.delete_pod(&machines::key("db-0"));
        }
        world.after(300);
        let expected = if moves { "Done -" } else { "Pending Blocked" };
        assert_eq!((world.state("a").as_str(), world.cordoned("a")), (expected, false));
    }
}

#[test]
fn one_at_a_time_waits_for_a_pending_replacement_only_beside_an_autoscaler() {
    for (label, evicted) in [("zone", &["web-1"][..]), ("karpenter.sh/nodepool", &[])] {
        let mut world = draining(&json!({"pods": {"unbudgeted": "OneAtATime"}}), &[("web", &["a", "a"])]);
        world.add_label("a", label, "x");
        assert_eq!(evictions(&world.step()), ["web-0"]);
        let now = world.now;
        world.set_pod("web-0", |old| {
            *old = Pod {
                uid: "new".into(),
                created: Some(now),
                ready: false,
                unschedulable: Some("full".into()),
                ..pod("web-0", "web", None)
            };
        });
        assert_eq!(evictions(&world.step()), evicted);
    }
}
