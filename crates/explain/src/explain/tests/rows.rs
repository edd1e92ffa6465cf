//! The rows of e2e/reasons.yaml that no end-to-end case can show.

use drainplan_model::cluster::RestartPolicy;

use super::*;
use crate::explain::rows::{self as table, Row, Said};

/// Lets the plan start replacements first. The Deployment has one replica, and its first pod has left the ReplicaSet.
fn surging(mut world: World) -> World {
    let key = drainplan_model::cluster::PodKey { namespace: "shop".into(), name: "web-7d-0".into() };
    let pod = Pod::clone(world.cluster.pod(&key).unwrap());
    let [set, deployment] = [world.cluster.replica_set_of(&pod), world.cluster.deployment_of(&pod)]
        .map(|of| Workload::clone(of.unwrap()));
    let record = drainplan_model::cluster::Move {
        pod_uid: pod.uid.clone(),
        replica_set: set.name.clone(),
        replica_set_uid: set.uid.clone(),
        pod_template_hash: None,
        since: jiff::Timestamp::UNIX_EPOCH,
        replicas: set.replicas,
        awaits_karpenter: false,
        for_speed: false,
        by: None,
    };
    world.cluster.apply_pod(Pod { owner: set.owner.clone(), moving: Some(Box::new(record)), ..pod });
    let surge = drainplan_model::cluster::Surge { max: 1, ..deployment.surge };
    world.cluster.apply_workload(Workload { replicas: 1, surge, ..deployment });
    world.cluster.apply_workload(Workload { replicas: 1, ..set });
    world.policy = serde_json::from_value(serde_json::json!({"surge": "WhenBlocked"})).unwrap();
    world
}

/// Lets the plan and the namespace allow restarts.
fn restarting(mut world: World) -> World {
    let labels = drainplan_model::cluster::Labels::new([(
        drainplan_model::api::names::ALLOW_DELETE.into(),
        "true".into(),
    )]);
    world.cluster.apply_namespace(drainplan_model::cluster::Namespace {
        name: "shop".into(),
        labels,
        ..Default::default()
    });
    world.policy = drainplan_model::api::PodPolicy::allowing(&[drainplan_model::api::Loss::Restart]);
    world
}

/// Lets one operator own all budgets, which it has just written.
fn just_written(mut world: World) -> World {
    let operator = Some(Arc::new(owner("storage.example.dev/v1", "Cluster", "main")));
    let budgets: Vec<Pdb> = world.cluster.budgets().map(|budget| Pdb::clone(budget)).collect();
    for budget in budgets {
        world.cluster.apply_budget(Pdb { operator: operator.clone(), spec_since: Some(NOW), ..budget });
    }
    world
}

/// Returns a Deployment with two replicas and no budget, whose pods leave one at a time.
fn one_at_a_time() -> World {
    let mut world = World::new().deployment("web", 2);
    world.policy = serde_json::from_value(serde_json::json!({"unbudgeted": "OneAtATime"})).unwrap();
    world
}

/// Returns the pod `web-0`, protected as its JSON says.
fn protected(changes: &serde_json::Value, restart_policy: RestartPolicy) -> World {
    let mut json = serde_json::json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "web-0"}});
    json_patch::merge(&mut json, changes);
    let mut files = drainplan_model::cluster::Files::default();
    files.add_object_of("pod.json", 1, &json.to_string());
    let protection = files.finish().0.pods().next().unwrap().protection.clone();
    World::new()
        .stateful_set("web", 1)
        .change("web-0", |pod| (pod.protection, pod.restart_policy) = (protection, restart_policy))
}

/// For each row a world and its waiting pod.
fn worlds() -> Vec<(&'static str, World, &'static str)> {
    let web = || World::new().deployment("web", 3).budget("web", "maxUnavailable: 1");
    let creating = || World::new().deployment("web", 2).creating("web-7d-1", 40);
    let on_completion = serde_json::json!({"metadata": {"annotations": {"cluster-autoscaler.kubernetes.io/safe-to-evict": "on-completion"}}});
    let responders = serde_json::json!({"spec": {"evictionResponders": [{"name": "imperative-eviction.k8s.io/evictor"}, {"name": "example.com/migrate"}]}});
    vec![
        ("Protected/NeverClears/responder", protected(&responders, RestartPolicy::Always), "web-0"),
        ("AwaitingCompletion/MayClear/annotation", protected(&on_completion, RestartPolicy::Never), "web-0"),
        ("AwaitingReplacement/MayClear", one_at_a_time().crashing("web-7d-1"), "web-7d-0"),
        (
            "BudgetRefused/MayClear/negative",
            web().change_budget(|budget| budget.status.disruptions_allowed = -1),
            "web-7d-0",
        ),
        ("BudgetExhausted/MayClear/creating", creating().budget("web", "maxUnavailable: 1"), "web-7d-0"),
        ("AwaitingSurge/MayClear", surging(creating()).budget("web", "minAvailable: 1"), "web-7d-0"),
        (
            "AwaitingRestart/MayClear",
            restarting(
                World::new().stateful_set("web", 2).crashing("web-1").budget("web", "maxUnavailable: 0"),
            ),
            "web-0",
        ),
        ("MultipleBudgets/WillClear", just_written(web().budget("again", "maxUnavailable: 0")), "web-7d-0"),
        ("Forbidden/MayClear", refused::before_the_authorizer_is_asked(), "web-0"),
        (
            "BudgetSyncFailed/NeverClears/misspelt",
            World::new().stateful_set("web", 2).budget("web", "maxUnavailable: 1.5%"),
            "web-0",
        ),
    ]
}

#[test]
fn rows_without_a_case_are_shown_by_unit_tests() {
    let mut rows = table::all().expect("the file can be read");
    rows.retain(|_, row| row.unit.is_some());
    for (name, world, pod) in worlds() {
        let row: Row = rows.remove(name).unwrap_or_else(|| panic!("no row {name} that a unit test decides"));
        let wait = world.judge(pod).wait.expect("the pod waits");
        let remedy = Some(wait.next_step().to_string());
        let said = Said {
            reason: wait.reason.to_string(),
            outlook: format!("{:?}", wait.outlook),
            budgets: wait.budgets.iter().map(ToString::to_string).collect(),
            message: wait.message.whole(),
            remedy,
        };
        assert_eq!(row.compare(&said), Ok(()), "{name}");
    }
    assert!(rows.is_empty(), "no unit test decides {:?}", rows.keys());
}
