//! Nodes with pods that their operators have to move, and nodes of machines that are failing.

use drainplan_explain::memory::Refusal;
use drainplan_model::api::Outlook;
use drainplan_model::cluster::{Namespace, Scale};

use super::*;

/// A webhook's words.
const DENIED: &str = "admission webhook \"vm.example.dev\" denied the request: it migrates";

impl World {
    /// A virtual machine with a disk on node a.
    pub(super) fn machine(self, name: &str) -> Self {
        self.operated(name, "a", Box::new(["disk".into()]))
    }

    /// A pod under a budget without room that its operator owns.
    fn operated(mut self, name: &str, node: &str, claims: Box<[Text]>) -> Self {
        let operator = Arc::new(OwnerRef {
            api_version: "vm.example.dev/v1".into(),
            kind: "Machine".into(),
            name: name.into(),
            uid: format!("machine-{name}").into(),
        });
        let none = Scale::NoScale("machines.vm.example.dev does not implement the scale subresource".into());
        self.cluster.record_scale(operator.uid.clone(), none);
        let own = Some(Arc::clone(&operator));
        self.cluster.apply_pod(Pod { owner: own.clone(), claims, ..pod(name, name, Some(node)) });
        self.cluster.apply_budget(Pdb { operator: own, ..pdb(name, "minAvailable", 1) });
        self.report_budgets();
        self
    }

    /// The budget answers, and what it says is kept.
    pub(super) fn refuse(&mut self, evict: &Evict) {
        self.answered(evict, "Cannot evict pod as it would violate the pod's disruption budget.", true);
    }

    fn answered(&mut self, evict: &Evict, message: &str, signals_operator: bool) {
        let causes = if signals_operator { vec!["DisruptionBudget".into()] } else { Vec::new() };
        self.evicted.push(format!("{} refused", evict.pod.name));
        self.catch_up();
        self.memory.evictions.refused(Refusal {
            uid: evict.uid.clone(),
            at: self.now,
            code: 429,
            reason: "TooManyRequests".into(),
            message: message.into(),
            causes,
            budgets: Vec::new(),
            signals_operator,
            repeat: drainplan_explain::memory::Repeat::Seldom,
            times: 1,
            retry_at: self.now + SignedDuration::from_secs(30),
        });
    }

    /// The operator's webhook has denied the eviction of a pod.
    pub(super) fn denied(&mut self, name: &str) {
        let pod = self
            .cluster
            .pod(&drainplan_model::cluster::PodKey { namespace: "shop".into(), name: name.into() });
        let pod = pod.unwrap().clone();
        let evict = Evict {
            pod: pod.key(),
            uid: pod.uid.clone(),
            node: "a".into(),
            spends: Vec::new(),
            signals_operator: true,
            owner: None,
            grace_period_seconds: None,
            check_first: false,
        };
        self.answered(&evict, DENIED, false);
    }

    pub(super) fn steps(&mut self, steps: usize) {
        for _ in 0..steps {
            self.step();
        }
    }

    pub(super) fn says(&self, pod: &str) -> (String, Outlook) {
        let waiting = self.node_status("p", "a").waiting.iter().find(|of| of.pod == pod);
        let waiting = waiting.unwrap_or_else(|| panic!("{pod} does not wait"));
        (waiting.reason.clone(), waiting.outlook)
    }
}

/// Two pods of a service and a virtual machine on node a.
fn world(changes: &Value) -> World {
    let mut changes = all_at_once(changes);
    changes["timeouts"] = json!({"node": "1h"});
    World::new()
        .node("a")
        .node("b")
        .service("web", &["a", "a"], None)
        .machine("vm")
        .plan("p", &over(&["a"], &changes))
}

#[test]
fn pods_behind_an_operator_are_no_error() {
    let mut world = world(&json!({}));
    world.steps(5);
    assert_eq!(world.says("web-0"), ("AwaitingOrder".to_owned(), Outlook::MayClear));
    let problems = world.status("p").problems();
    assert!(!problems.iter().any(drainplan_model::api::Problem::is_error), "{problems:#?}");
}

#[test]
fn other_pods_wait_for_the_operator() {
    let mut world = world(&json!({}));
    world.steps(5);
    assert!(world.cordoned("a"));
    assert_eq!(world.evicted, ["vm refused"], "it is asked once, and nobody else");
    assert_eq!(world.node_status("p", "a").awaiting_operators, ["uid-vm"]);
    assert_eq!(world.says("vm"), ("AwaitingOperator".to_owned(), Outlook::MayClear));
    assert_eq!(world.says("web-0"), ("AwaitingOrder".to_owned(), Outlook::MayClear));
    // Half a minute later it is asked again, and its webhook answers.
    world.wait(30);
    assert_eq!(evictions(&world.step()), ["vm"]);
    world.denied("vm");
    assert_eq!(evictions(&world.step()).len(), 0, "the status has to say first that nobody is awaited");
    assert_eq!(evictions(&world.step()), ["web-0", "web-1"]);
    assert!(world.node_status("p", "a").awaiting_operators.is_empty());
    // A new process knows of no answer, and holds nobody back again.
    world.catch_up();
    world.memory.evictions = drainplan_explain::memory::Evictions::default();
    world.replace_going(Some("b"));
    assert_eq!(evictions(&world.step()), ["vm"]);
    // The machine has migrated, and its old pod has finished.
    let old =
        world.cluster.pod(&drainplan_model::cluster::PodKey { namespace: "shop".into(), name: "vm".into() });
    let old = Pod { phase: PodPhase::Succeeded, ready: false, ..Pod::clone(old.unwrap()) };
    world.cluster.apply_pod(old);
    world.run(Some("b"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn a_changed_budget_counts_as_a_reaction() {
    let key = BudgetKey { namespace: "shop".into(), name: "vm".into() };
    let mut gone = world(&json!({}));
    gone.steps(5);
    gone.cluster.delete_budget(&key);
    assert_eq!(evictions(&gone.step()).len(), 0);
    assert_eq!(evictions(&gone.step()), ["vm", "web-0", "web-1"], "whatever the budget has answered before");

    let mut written = world(&json!({}));
    written.steps(5);
    written.wait(10);
    let budget = Pdb::clone(written.cluster.budget(&key).unwrap());
    written.cluster.apply_budget(Pdb { spec_since: Some(written.now), generation: 2, ..budget });
    written.report_budgets();
    written.steps(1);
    assert_eq!(evictions(&written.step()), ["web-0", "web-1"]);
}

#[test]
fn uncordons_a_node_whose_operator_does_not_react() {
    let mut world = world(&json!({}));
    world.steps(5);
    // Whoever begins to act at that moment asks first.
    world.wait(301);
    world.catch_up();
    world.memory.evictions = drainplan_explain::memory::Evictions::default();
    assert_eq!(evictions(&world.step()), ["vm"]);
    world.steps(3);
    let node = world.node_status("p", "a");
    assert_eq!((node.phase, node.reason.as_deref()), (NodePhase::Pending, Some("Blocked")));
    let message = node.message.clone().unwrap();
    for part in
        ["an operator did not move its pod within 5m (timeouts.operator)", "pod shop/vm (AwaitingOperator)"]
    {
        assert!(message.contains(part), "{message}");
    }
    let waits = |pod: &str| {
        let waiting = node.waiting.iter().find(|waiting| waiting.pod == pod);
        waiting.map(|waiting| waiting.message.clone()).unwrap()
    };
    assert!(waits("vm").contains("why it did not react"), "{}", waits("vm"));
    assert!(!waits("vm").contains("ait for the operator"), "{}", waits("vm"));
    assert!(!world.cordoned("a") && !world.claimed("a"));
    assert_eq!(world.evicted, ["vm refused", "vm refused"]);
    world.wait(59);
    world.steps(5);
    assert!(!world.cordoned("a"), "nothing has changed");
    // A change of the budget, or of the plan, is worth another try.
    let mut edited = World {
        has_busy_jobs: false,
        chat: vec![],
        answer: None,
        template: world.template.clone(),
        cluster: world.cluster.clone(),
        memory: world.memory.clone(),
        plans: world.plans.clone(),
        settings: world.settings.clone(),
        evicted: Vec::new(),
        changes: Vec::new(),
        now: world.now,
    };
    edited.edit_plan("p", |plan| plan.metadata.generation = Some(2));
    edited.steps(3);
    assert!(edited.cordoned("a"));
    let key = BudgetKey { namespace: "shop".into(), name: "vm".into() };
    let budget = Pdb::clone(world.cluster.budget(&key).unwrap());
    world.cluster.apply_budget(Pdb { spec_since: Some(world.now), generation: 2, ..budget });
    world.report_budgets();
    world.steps(3);
    assert!(world.cordoned("a"));
}

/// A storage operator reacts when the other pods are gone, also those without a claim.
#[test]
fn all_pods_leave_before_a_storage_pod() {
    let world = World::new().node("a").node("b").service("web", &["a", "a"], None);
    let spec = over(&["a"], &all_at_once(&json!({"timeouts": {"node": "1h"}})));
    let mut world = world.operated("engine", "a", Box::default()).plan("p", &spec);
    world.steps(5);
    assert_eq!(world.evicted, ["engine refused", "web-0", "web-1"]);
    assert_eq!(world.node_status("p", "a").awaiting_operators_since, None, "it cannot have reacted yet");
    world.wait(301);
    world.steps(2);
    assert!(world.cordoned("a"));
    world.replace_going(Some("b"));
    world.wait(1);
    world.steps(2);
    assert!(world.node_status("p", "a").awaiting_operators_since.is_some());
    world.wait(299);
    world.steps(3);
    assert!(world.cordoned("a"));
    world.wait(2);
    world.steps(3);
    assert!(!world.cordoned("a"));
}

#[test]
fn a_slow_operator_gets_twice_the_time() {
    let world = World::new().node("a").operated("engine-a", "a", Box::default());
    let mut world = world.plan("p", &over(&["a"], &json!({"timeouts": {"node": "1h"}})));
    world.steps(5);
    world.after(301);
    assert!(!world.cordoned("a"));
    assert!(
        world.message_of("a").contains("The next try is at 2027-01-15T08:06:01Z"),
        "{}",
        world.message_of("a")
    );
    world.after(60);
    world.after(599);
    assert!(world.cordoned("a"));
    world.cluster.delete_budget(&BudgetKey { namespace: "shop".into(), name: "engine-a".into() });
    world.run(None);
    assert_eq!(world.node_status("p", "a").phase, NodePhase::Done);
}

#[test]
fn two_nodes_that_have_failed_in_their_second_try_still_keep_the_others_untouched() {
    let nodes = ["a", "b", "c"];
    let world = nodes.iter().fold(World::new(), |world, node| {
        world.node(node).operated(&format!("engine-{node}"), node, Box::default())
    });
    let mut world =
        world.node("plain").plan("p", &over(&["a", "b", "c", "plain"], &json!({"timeouts": {"node": "8m"}})));
    for _ in 0..45 {
        world.after(60);
    }
    assert_eq!(
        nodes.map(|node| world.state(node)),
        ["Failed TimedOut", "Failed TimedOut", "Failed NotTried"]
    );
    let claimed = world.changes.iter().filter(|(_, change)| change.is_claim()).map(|(node, _)| node.as_str());
    assert_eq!(claimed.collect::<Vec<_>>(), ["a", "b", "plain", "a", "b"]);
}

#[test]
fn evict_others_evicts_all_other_pods() {
    let failing = json!({"pods": {"whenBlocked": "EvictOthers"}});
    let held = |changes: &Value| {
        let mut changes = changes.clone();
        changes["timeouts"] = json!({"node": "10m"});
        let world = World::new().node("a").node("b");
        let world =
            world.service("web", &["a", "a"], None).service("db", &["a"], Some(("maxUnavailable", 0)));
        let mut world = world.machine("vm").plan("p", &over(&["a"], &all_at_once(&changes)));
        world.steps(6);
        world
    };
    let untouched = held(&json!({}));
    assert!(untouched.evicted.is_empty() && !untouched.cordoned("a"));
    let mut world = held(&failing);
    assert!(world.cordoned("a"));
    world.evicted.sort();
    assert_eq!(world.evicted, ["vm refused", "web-0", "web-1"]);
    assert_eq!(world.says("db-0"), ("BudgetNeverAllows".to_owned(), Outlook::NeverClears));
    world.replace_going(Some("b"));
    world.wait(600);
    world.steps(3);
    let node = world.node_status("p", "a");
    assert_eq!((node.phase, node.reason.as_deref()), (NodePhase::Failed, Some("TimedOut")));
    assert!(world.cordoned("a"), "a machine that is failing does not go back into service by itself");
}

/// An order does not keep pods on a failing machine behind one that can never go.
#[test]
fn with_evict_others_no_pod_waits_for_a_blocked_one() {
    let rules = json!([{"podSelector": {"matchLabels": {"app": "web"}}, "action": "Evict", "order": 5}]);
    let changes = json!({"pods": {"whenBlocked": "EvictOthers", "rules": rules}});
    let world = World::new().node("a").service("web", &["a"], None);
    let mut world =
        world.service("db", &["a"], Some(("maxUnavailable", 0))).plan("p", &over(&["a"], &changes));
    world.steps(4);
    assert_eq!(world.evicted, ["web-0"]);
}

#[test]
fn the_time_of_operators_stops_while_the_plan_is_suspended() {
    let mut world = world(&json!({}));
    world.steps(5);
    let message = world.node_status("p", "a").message.clone().unwrap();
    assert!(message.ends_with("for an operator to move 1 pod (timeouts.operator)"), "{message}");
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    world.steps(2);
    world.wait(600);
    world.steps(2);
    world.edit_plan("p", |plan| plan.spec.suspend = false);
    world.steps(5);
    assert!(world.cordoned("a"), "the operator gets its whole time after the suspension");
    world.wait(301);
    world.steps(5);
    assert!(!world.cordoned("a"));
}

#[test]
fn deleted_pods_do_not_wait_for_their_operators() {
    let mut world = World::new().node("a").node("spare").machine("vm");
    let labels = Labels::new([(names::ALLOW_DELETE.into(), "true".into())]);
    world.cluster.apply_namespace(Namespace { name: "shop".into(), labels, ..Namespace::default() });
    world.memory.delete_permissions.record(None, Permission::Granted, START);
    let changes = json!({"onNodeTimeout": "DeletePods", "timeouts": {"node": "60s", "operator": "10m"}});
    let mut world = world.plan("p", &over(&["a"], &changes));
    world.steps(6);
    assert_eq!(world.node_status("p", "a").awaiting_operators, ["uid-vm"]);
    world.wait(60);
    world.steps(6);
    let node = world.node_status("p", "a");
    assert_eq!((node.reason.as_deref(), &*node.awaiting_operators), (Some("DeletingPods"), &[][..]));
}

/// Each new pod counts as a change, so the node would be cordoned and uncordoned without end.
#[test]
fn a_node_is_released_three_times_at_most() {
    let mut world = world(&json!({}));
    let replace = |world: &mut World, number: i32| {
        let old = world
            .cluster
            .pod(&drainplan_model::cluster::PodKey { namespace: "shop".into(), name: "vm".into() });
        world.cluster.apply_pod(Pod { uid: format!("vm-{number}").into(), ..Pod::clone(old.unwrap()) });
        world.steps(5);
    };
    for number in 1..=3 {
        replace(&mut world, number);
        assert!(world.cordoned("a"), "start {number}");
        world.wait(300 << (number - 1));
        world.steps(5);
        assert_eq!((world.cordoned("a"), world.status("p").notes.unanswered[0].times), (false, number));
    }
    replace(&mut world, 4);
    assert!(!world.cordoned("a"));
    let message = world.node_status("p", "a").message.clone().unwrap();
    assert!(message.contains("That was the third time"), "{message}");
    world.edit_plan("p", |plan| plan.metadata.generation = Some(2));
    world.steps(5);
    assert!(world.cordoned("a"));
}

#[test]
fn a_wait_for_an_operator_is_an_error_only_after_its_time() {
    let has_error =
        |world: &World| world.status("p").problems().iter().any(drainplan_model::api::Problem::is_error);
    for is_preflight in [true, false] {
        let spec = over(&["a"], &json!({"preflightOnly": is_preflight, "timeouts": {"node": "1h"}}));
        let mut world = World::new().node("a").operated("engine", "a", Box::default()).plan("p", &spec);
        world.run(None);
        assert!(!has_error(&world));
        world.after(301);
        assert_eq!(has_error(&world), !is_preflight);
    }
}
