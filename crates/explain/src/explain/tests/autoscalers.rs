//! Budgets that block only when an autoscaler is at its minimum.

use drainplan_model::api::{Finding, Surge};

use super::*;

impl World {
    fn at_minimum(&self, pod: &str) -> Option<(String, String)> {
        let (thresholds, memory, clock) = (Thresholds::default(), self.present_memory(), Clock::new(NOW));
        let explainer = Explainer::new(&self.cluster, &memory, &clock, &thresholds);
        let pod = self.cluster.pod(&key(pod)).unwrap();
        let wait = explainer.wait_at_minimum(pod, &self.policy)?;
        let problems = explainer.problems(self.cluster.budgets_of(pod).next().unwrap());
        assert_eq!(problems.iter().map(|of| of.finding).collect::<Vec<_>>(), [Finding::NeverAllows]);
        Some((wait.message.whole(), wait.remedy))
    }
}

#[test]
fn a_budget_that_blocks_at_night_is_found_by_day_and_holds_no_pod_then() {
    let world = World::new().deployment("web", 5).autoscaler("web", 2).budget("web", "minAvailable: 2");
    let (message, remedy) = world.at_minimum("web-7d-0").unwrap();
    assert_eq!(
        message,
        "PDB shop/web (minAvailable: 2) allows no eviction whenever HorizontalPodAutoscaler web is at its minimum: the PDB then \
         requires 2 healthy pods, and can have 2 at most."
    );
    assert_eq!(
        remedy,
        "in PDB shop/web write maxUnavailable: 1 instead of minAvailable: 2, or raise minReplicas of HorizontalPodAutoscaler web to \
         at least 3"
    );
    world.goes("web-7d-0");
}

#[test]
fn only_the_numbers_at_the_minimum_decide() {
    for (field, minimum, blocks) in [
        ("minAvailable: 2", 3, false),
        ("minAvailable: 3", 2, true),
        ("minAvailable: 80%", 4, true),
        ("minAvailable: 80%", 5, false),
        ("maxUnavailable: 1", 1, false),
        ("maxUnavailable: 10%", 1, false),
    ] {
        let world = World::new().deployment("web", 10).autoscaler("web", minimum).budget("web", field);
        assert_eq!(world.at_minimum("web-7d-0").is_some(), blocks, "{field} at {minimum}");
    }
}

#[test]
fn the_other_workloads_of_a_budget_count() {
    let world = World::new().deployment("web", 5).deployment("api", 1).autoscaler("web", 2);
    assert_eq!(world.budget("web", "minAvailable: 2").at_minimum("web-7d-0"), None);
}

#[test]
fn more_replicas_are_asked_of_the_autoscaler_and_only_up_to_its_maximum() {
    let remedy = |replicas: i32| {
        let world = World::new().deployment("web", replicas).autoscaler("web", 2);
        world.budget("web", &format!("minAvailable: {replicas}")).judge("web-7d-0").wait.unwrap().remedy
    };
    assert!(remedy(2).ends_with(", or raise minReplicas of HorizontalPodAutoscaler web to at least 3"));
    assert!(remedy(10).ends_with("instead of minAvailable: 10"), "{}", remedy(10));
}

#[test]
fn a_plan_that_deletes_pods_or_cannot_surge_is_judged_as_such() {
    let mut world = World::new().deployment("web", 5).autoscaler("web", 2).budget("web", "minAvailable: 2");
    world.policy.surge = Some(Surge::WhenBlocked);
    assert!(world.at_minimum("web-7d-0").is_some(), "this Deployment allows no extra replica");
    world.policy.deletes_pods = true;
    assert_eq!(world.at_minimum("web-7d-0"), None);
}
