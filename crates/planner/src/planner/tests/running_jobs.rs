//! The rule of the chart's plan that gives a running Job ten minutes.

use drainplan_model::cluster::{Protection, RestartPolicy, Running};

use super::rehearsal::weekly;
use super::*;

/// Returns `spec.pods` of the chart's plan.
pub fn pods_of_chart() -> Value {
    let text = include_str!("../../../../../charts/drainplan/reboot-plan.yaml");
    let json = drainplan_model::cluster::yaml_documents(text).next().unwrap().unwrap();
    serde_json::from_str::<Value>(&json).unwrap()["pods"].clone()
}

pub fn backup() -> Pod {
    let owner = OwnerRef { api_version: "batch/v1".into(), kind: "Job".into(), ..owner("backup") };
    Pod {
        labels: Labels::new([(names::JOB_NAME.into(), "backup".into())]),
        restart_policy: RestartPolicy::Never,
        owner: Some(Arc::new(owner)),
        running: Running { since: Running::seconds(START), ..Running::default() },
        ..pod("backup-0", "backup", Some("a"))
    }
}

fn draining(job: Pod) -> World {
    let spec = over(&["a"], &json!({"pods": pods_of_chart(), "timeouts": {"node": "30m"}}));
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &spec);
    world.cluster.apply_pod(job);
    world.run(None);
    world
}

pub fn protected(annotation: &str, value: &str, lasts: Option<SignedDuration>) -> Pod {
    let protection = Protection {
        annotation: annotation.into(),
        value: value.into(),
        lasts,
        for_karpenter: None,
        since: Some(START),
    };
    Pod { protection: Some(Box::new(protection)), ..backup() }
}

#[test]
fn the_other_pods_stay_until_the_job_has_ended_or_has_had_ten_minutes() {
    for (finishes, evicted) in [(true, vec!["web-0"]), (false, vec!["backup-0", "web-0"])] {
        let mut world = draining(backup());
        world.after(599);
        assert!(world.cordoned("a") && world.evicted.is_empty());
        if finishes {
            world.set_pod("backup-0", |pod| (pod.phase, pod.ready) = (PodPhase::Succeeded, false));
        }
        world.after(1);
        assert_eq!(world.evicted, evicted);
    }
}

#[test]
fn a_job_that_is_protected_or_skipped_stays_so() {
    let labels = backup().labels.with("cluster.x-k8s.io/drain", Some("wait-completed"));
    for job in [
        protected(names::DO_NOT_DISRUPT, "true", None),
        protected("cluster-autoscaler.kubernetes.io/safe-to-evict", Protection::ON_COMPLETION, None),
        Pod { labels, ..backup() },
    ] {
        let mut world = draining(job);
        world.after(1200);
        assert!(!world.evicted.contains(&"backup-0".to_owned()));
    }
    let world = draining(protected(names::DO_NOT_DISRUPT, "2h", Some(SignedDuration::from_hours(2))));
    assert!(!world.cordoned("a"), "the node could not be empty in time");
}

#[test]
fn the_impact_names_a_job_that_has_run_for_longer_than_the_rule_waits() {
    let mut world = weekly(&json!({"pods": pods_of_chart(), "timeouts": {"node": "30m"}, "windows": null}));
    world.cluster.apply_pod(backup());
    world.after(599);
    assert!(world.status("p").impact.is_empty());
    world.after(1);
    assert!(world.status("p").impact[0].message.contains("Job shop/backup"));
}

#[test]
fn a_job_hides_no_blocker_from_the_rehearsal() {
    let spec = json!({"pods": pods_of_chart(), "timeouts": {"node": "30m"}});
    let mut world = weekly(&spec).service("db", &["a", "b"], Some(("maxUnavailable", 1)));
    world.cluster.apply_pod(backup());
    world.crash("db-1");
    world.report_budgets();
    world.run(None);
    assert!(world.status("p").problems().iter().any(|it| it.reason == "BudgetUnhealthy" && it.is_on("a")));
}

#[test]
fn the_upgrade_of_the_chart_that_adds_the_rule_is_no_retry() {
    for before in [json!(null), json!({"unbudgeted": "OneAtATime"})] {
        let mut world = super::recovery::failed(&json!({"pods": before, "timeouts": {"node": "30m"}}));
        world.require_reboot("a");
        world.edit_plan("p", |plan| {
            plan.spec.pods = serde_json::from_value(pods_of_chart()).unwrap();
            plan.metadata.generation = Some(2);
        });
        world.after(60);
        assert!(!world.claimed("a"));
    }
}
