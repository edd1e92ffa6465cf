//! Finished pods of a Job that the budget of a Deployment selects.

use super::*;

/// Drains node a. Each pod of the Job has its node and its phase.
fn drain(job: &[(&str, PodPhase)], rules: &Value) -> World {
    let mut world = World::new().node("a").node("b").service("web", &["a", "b"], Some(("maxUnavailable", 1)));
    let owner = Arc::new(OwnerRef { api_version: "batch/v1".into(), kind: "Job".into(), ..owner("export") });
    let of_job = |name: &str, app, node, phase| Pod {
        owner: Some(Arc::clone(&owner)),
        phase,
        ready: phase == PodPhase::Running,
        ..pod(name, app, Some(node))
    };
    world.cluster.apply_pod(of_job("harmless", "export", "a", PodPhase::Succeeded));
    for (number, (node, phase)) in job.iter().enumerate() {
        world.cluster.apply_pod(of_job(&format!("export-{number}"), "web", node, *phase));
    }
    world.report_budgets();
    world = world.plan("p", &over(&["a"], &json!({"pods": {"rules": rules}})));
    world.run(None);
    world
}

#[test]
fn finished_pods_leave_if_they_alone_block_the_node() {
    let world = drain(&[("a", PodPhase::Succeeded), ("a", PodPhase::Failed)], &json!([]));
    assert_eq!(world.evicted, ["export-0", "export-1", "web-0"]);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn they_stay_if_their_eviction_frees_nothing() {
    for other in [("b", PodPhase::Succeeded), ("b", PodPhase::Running), ("a", PodPhase::Running)] {
        let world = drain(&[("a", PodPhase::Succeeded), other], &json!([]));
        assert!(!world.evicted.iter().any(|pod| pod == "export-0"), "{other:?}");
    }
}

#[test]
fn they_stay_if_no_pod_of_their_budget_has_to_leave() {
    let skip = json!([{"podSelector": {"matchLabels": {"app": "web"}}, "action": "Skip"}]);
    let world = drain(&[("a", PodPhase::Succeeded)], &skip);
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 0));
}
