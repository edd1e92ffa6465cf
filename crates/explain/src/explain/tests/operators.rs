//! Pods that operators move, and pods that may be deleted without an eviction.

use super::*;

fn custom(group: &str, kind: &str, name: &str) -> OwnerRef {
    owner(&format!("{group}/v1"), kind, name)
}

/// A database whose operator owns a budget over the one primary, `db-0`.
fn database() -> World {
    let cluster = custom("pg.example.dev", "Cluster", "db");
    let mut world = World::new();
    for name in ["db-0", "db-1", "db-2"] {
        world = world.pod(name, Some(cluster.clone()));
    }
    let replica = |pod: &mut Pod| pod.labels = labels(&[("app", "replica")]);
    let replicas = Scale::Replicas { uid: cluster.uid.clone(), replicas: 3 };
    world.cluster.record_scale(cluster.uid.clone(), replicas);
    world = world.change("db-1", replica).change("db-2", replica);
    world.budget("web", "minAvailable: 1").change_budget(|budget| budget.operator = Some(Arc::new(cluster)))
}

#[test]
fn an_operator_moves_the_pods_of_its_own_budget() {
    let world = database();
    world.waits(
        "db-0",
        Reason::AwaitingOperator,
        Outlook::MayClear,
        "PDB shop/web (minAvailable 1 of 1) allows no eviction. The operator of Cluster db probably moves this pod itself \
         when it sees the cordon or the eviction request.",
        "wait for the operator of Cluster db; if the pod stays, read its status: kubectl describe cluster.pg.example.dev/db -n \
         shop",
    );
    world.goes("db-1");
    // Without the role the pod is evicted like any other.
    world.change("db-0", |pod| pod.labels = labels(&[("app", "replica")])).goes("db-0");
}

#[test]
fn a_primary_names_the_replicas_that_cannot_take_over() {
    let pending = |pod: &mut Pod| (pod.ready, pod.node) = (false, None);
    database().change("db-1", |pod| pod.ready = false).change("db-2", pending).waits(
        "db-0",
        Reason::AwaitingOperator,
        Outlook::MayClear,
        "PDB shop/web (minAvailable 1 of 1) allows no eviction. The operator of Cluster db probably moves this pod itself \
         when it sees the cordon or the eviction request. No other instance can take over now: db-1 is not Ready and db-2 has no node.",
        "wait for the operator of Cluster db; if the pod stays, read its status: kubectl describe cluster.pg.example.dev/db -n shop",
    );
}

/// No remedy tells people to change a budget that an operator writes.
#[test]
fn no_remedy_changes_a_budget_of_an_operator() {
    let kinds = [
        "minAvailable: 1",
        "minAvailable: 2",
        "minAvailable: 100%",
        "maxUnavailable: 0",
        "maxUnavailable: 1",
        "maxUnavailable: 1.5%",
        "",
    ];
    let operator = Arc::new(custom("pg.example.dev", "Cluster", "db"));
    let mut said = 0;
    for field in kinds {
        for (scale, broken) in [(true, false), (true, true), (false, false), (false, true)] {
            let mut world = database().budget("web", field);
            if !scale {
                let none =
                    Scale::NoScale("clusters.pg.example.dev does not implement the scale subresource".into());
                world.cluster.record_scale(operator.uid.clone(), none);
                world = world.budget("web", field);
            }
            if broken {
                world = world.crashing("db-0").budget("web", field);
            }
            world = world.change_budget(|budget| budget.operator = Some(Arc::clone(&operator)));
            let Some(wait) = world.judge("db-0").wait else { continue };
            let changes = ["in PDB", "Available: ", "Unavailable: ", "AlwaysAllow", "allow more", "selector"];
            let told = changes.iter().find(|change| wait.remedy.contains(**change));
            assert_eq!(told, None, "{field}, {scale}, {broken}: {}", wait.remedy);
            assert_ne!(wait.outlook, Outlook::NeverClears, "{field}: {}", wait.message);
            assert_eq!(world.findings(), [], "{field}");
            said += 1;
        }
    }
    assert!(said > 15, "only {said} wait");
}

/// A StatefulSet creates its pods alike, so an operator has set the label of a role.
#[test]
fn an_operator_moves_the_role_that_a_budget_selects() {
    let role = |of: &'static str| move |pod: &mut Pod| pod.labels = labels(&[("app", "web"), ("role", of)]);
    let set = || {
        World::new().stateful_set("web", 2).change("web-0", role("primary")).change("web-1", role("replica"))
    };
    let about = |world: World, key: &str, value: &str| {
        let is = |(key, value): (&str, &str)| Requirement {
            key: key.into(),
            operator: Operator::In,
            values: vec![value.into()],
        };
        let selector = Selector { requirements: [("app", "web"), (key, value)].map(is).into() };
        let selected = |budget: &mut Pdb| budget.selector = Some(selector);
        let world = world.budget("web", "minAvailable: 100%").change_budget(selected);
        let budget = Pdb::clone(world.cluster.budgets().next().expect("it is there"));
        world.reported(budget)
    };
    about(set(), "role", "primary").waits(
        "web-0",
        Reason::AwaitingOperator,
        Outlook::MayClear,
        "PDB shop/web (minAvailable 100% of 2 = 2) allows no eviction. It selects a role among the pods of \
         StatefulSet web, and an operator probably gives that role to another pod when it sees the cordon or the eviction \
         request.",
        "wait for the operator that assigns roles in StatefulSet web; if the pod stays, look at the log of that operator",
    );
    assert_eq!(about(set(), "role", "primary").findings(), []);
    // No role: the name of a pod, a label that all pods have, the label of a single pod.
    let name = "statefulset.kubernetes.io/pod-name";
    let named = |of: &'static str| move |pod: &mut Pod| pod.labels = labels(&[("app", "web"), (name, of)]);
    let one =
        World::new().stateful_set("web", 2).change("web-0", named("web-0")).change("web-1", named("web-1"));
    assert_eq!(about(one, name, "web-0").reason("web-0"), Some(Reason::BudgetNeverAllows));
    let all = set().change("web-1", role("primary"));
    assert_eq!(about(all, "role", "primary").reason("web-0"), Some(Reason::BudgetNeverAllows));
    let alone = World::new().stateful_set("web", 1).change("web-0", role("primary"));
    let alone = about(alone, "role", "primary");
    assert_eq!(alone.reason("web-0"), Some(Reason::BudgetNeverAllows));
    // With a volume it is a database, and Zalando's operator moves such a pod.
    let wait = alone
        .change("web-0", |pod| pod.claims = Box::new(["data".into()]))
        .judge("web-0")
        .wait
        .expect("it waits");
    assert!(
        wait.reason == Reason::AwaitingOperator && wait.message.to_string().contains("only one instance"),
        "{wait:?}"
    );
}

/// A custom resource with a scale is a workload like a Deployment.
#[test]
fn an_operator_moves_pods_of_kinds_without_scale() {
    let world = |kind: &str, scale: Option<Scale>| {
        let of = custom("storage.example.dev", kind, "im");
        let mut world = World::new().pod("im-0", Some(of.clone()));
        if let Some(scale) = scale {
            world.cluster.record_scale(of.uid, scale);
        }
        world.budget("web", "minAvailable: 1")
    };
    let none = || Some(Scale::NoScale("managers does not implement the scale subresource".into()));
    world("Manager", none()).waits(
        "im-0",
        Reason::AwaitingOperator,
        Outlook::MayClear,
        "PDB shop/web (minAvailable 1 of 1) allows no eviction. The operator of Manager im probably moves this pod itself \
         when it sees the cordon or the eviction request.",
        "wait for the operator of Manager im; if the pod stays, read its status: kubectl describe manager.storage.example.dev/im \
         -n shop",
    );
    assert_eq!(world("Manager", none()).findings(), []);
    let scaled = |kind: &str| Some(Scale::Replicas { uid: format!("{kind}-im").into(), replicas: 1 });
    let wait = world("CloneSet", scaled("CloneSet")).judge("im-0").wait.expect("it waits");
    assert_eq!((wait.reason, wait.outlook), (Reason::BudgetNeverAllows, Outlook::NeverClears));
    // A budget over some of the pods selects a role.
    let of = custom("storage.example.dev", "CloneSet", "im");
    let other = world("CloneSet", scaled("CloneSet")).pod("im-1", Some(of));
    let other = other.change("im-1", |pod| pod.labels = labels(&[("app", "other")]));
    assert_eq!(other.reason("im-0"), Some(Reason::AwaitingOperator));
    // The owner of a Deployment does not matter.
    let owned = Some(custom("web.example.dev", "Site", "web"));
    let mut site = World::new().deployment("web", 2);
    site.cluster.apply_workload(workload(WorkloadKind::Deployment, "web", 2, owned));
    assert_eq!(site.budget("web", "minAvailable: 2").reason("web-7d-0"), Some(Reason::BudgetNeverAllows));
}

#[test]
fn an_uncomputable_budget_of_an_operator_says_why() {
    let sync_failed = "clusters.pg.example.dev \"db\" not found";
    let world = database().change_budget(|budget| {
        (budget.status.disruptions_allowed, budget.status.sync_failed) = (0, Some(sync_failed.into()));
    });
    let wait = world.judge("db-0").wait.expect("it waits");
    assert_eq!(wait.reason, Reason::AwaitingOperator);
    let why = format!(
        "PDB shop/web (minAvailable 1 of 1) allows no eviction, because the disruption controller cannot compute it: \
         “{sync_failed}”. The operator of Cluster db probably moves this pod itself"
    );
    assert!(wait.message.to_string().starts_with(&why), "{}", wait.message);
}

#[test]
fn the_answer_of_an_operator_is_quoted() {
    let mut world = database();
    let words = "admission webhook \"guard.example.dev\" denied the request: evacuation is on its way";
    world.memory().evictions.refused(crate::memory::Refusal {
        uid: "uid-db-0".into(),
        message: words.into(),
        ..refused::refusal(429, "", "", &[])
    });
    let wait = world.judge("db-0").wait.expect("it waits");
    assert_eq!(wait.reason, Reason::AwaitingOperator);
    assert!(wait.message.to_string().ends_with(&format!("Its answer: “{words}”.")), "{}", wait.message);
}

#[test]
fn the_operators_budget_is_kept_when_budgets_overlap() {
    let world = database().budget("mine", "maxUnavailable: 1");
    let wait = world.judge("db-0").wait.expect("it waits");
    let remedy =
        "delete shop/mine, or exclude this pod from its selector: the operator of Cluster db needs shop/web";
    assert_eq!((wait.reason, &*wait.remedy), (Reason::MultipleBudgets, remedy));
    let (_, _, remedy) = world.findings().pop().expect("they overlap");
    assert!(remedy.starts_with("delete shop/mine, or exclude these pods from its selector"), "{remedy}");
}

#[test]
fn a_blocked_pod_that_may_finish_may_clear() {
    let job = |pod: &mut Pod| pod.restart_policy = drainplan_model::cluster::RestartPolicy::OnFailure;
    let world = || World::new().deployment("web", 2).change("web-7d-0", job);
    let two = world().budget("web", "maxUnavailable: 1").budget("again", "maxUnavailable: 1");
    for (world, reason) in [
        (world().budget("web", "maxUnavailable: 0"), Reason::BudgetNeverAllows),
        (world().budget("web", "maxUnavailable: 1.5%"), Reason::BudgetSyncFailed),
        (two, Reason::MultipleBudgets),
    ] {
        let wait = world.judge("web-7d-0").wait.expect("it waits");
        assert_eq!((wait.reason, wait.outlook), (reason, Outlook::MayClear));
        assert!(wait.message.to_string().ends_with(" It may finish by itself."), "{}", wait.message);
        let other = world.judge("web-7d-1").wait.expect("it waits");
        assert_eq!((other.reason, other.outlook), (reason, Outlook::NeverClears));
    }
}

#[test]
fn a_blocked_pod_beyond_the_scale_may_clear() {
    let scaled = |kind: WorkloadKind, name: &str, replicas| {
        let mut world = match kind {
            WorkloadKind::StatefulSet => World::new().stateful_set("web", 3).crashing("web-1"),
            _ => World::new().deployment("web", 3),
        };
        let known = world.cluster.workloads().find(|of| *of.name == *name).expect("it is there").clone();
        world.cluster.apply_workload(Workload { replicas, ..Workload::clone(&known) });
        world.budget("web", "maxUnavailable: 0")
    };
    let deployment = scaled(WorkloadKind::ReplicaSet, "web-7d", 2);
    let wait = deployment.judge("web-7d-0").wait.expect("it waits");
    assert_eq!((wait.reason, wait.outlook), (Reason::BudgetNeverAllows, Outlook::MayClear));
    let said = "ReplicaSet web-7d of Deployment web is scaling down from 3 to 2 pods, so its controller may delete \
                this pod.";
    assert!(wait.message.to_string().ends_with(said), "{}", wait.message);
    let set = scaled(WorkloadKind::StatefulSet, "web", 2);
    let outlook = |pod: &str| set.judge(pod).wait.map(|wait| wait.outlook);
    // A StatefulSet deletes the pods with the highest ordinals.
    assert_eq!(outlook("web-0"), Some(Outlook::NeverClears));
    assert_eq!(outlook("web-2"), Some(Outlook::MayClear));
}
