//! Budgets that never allow an eviction, or cannot be computed.

use super::*;

#[test]
fn two_budgets_on_one_pod_are_refused() {
    let world = World::new()
        .deployment("web", 3)
        .budget("web", "maxUnavailable: 1")
        .budget("chart", "minAvailable: 1");
    world.waits(
        "web-7d-0",
        Reason::MultipleBudgets,
        Outlook::NeverClears,
        "2 PDBs select this pod: shop/chart and shop/web. The Eviction API refuses every pod with more than one \
         PDB (500).",
        "keep one of shop/chart and shop/web: delete the others, or exclude this pod from their selectors",
    );
    assert_eq!(world.judge("web-7d-0").verdict.code, 500);
}

#[test]
fn a_running_job_makes_a_budget_uncomputable() {
    let world = World::new()
        .deployment("web", 2)
        .pod("cleanup-x", Some(owner("batch/v1", "Job", "cleanup")))
        .budget("web", "minAvailable: 50%");
    for pod in ["web-7d-0", "cleanup-x"] {
        world.waits(
            pod,
            Reason::BudgetSyncFailed,
            Outlook::MayClear,
            "PDB shop/web (minAvailable 50%) allows no eviction, because the disruption controller cannot compute \
             it: “jobs.batch does not implement the scale subresource”. Cause: cleanup-x on node-a (Job cleanup).",
            "wait until Job cleanup ends, then delete it (or set its ttlSecondsAfterFinished), or append to \
             matchExpressions of PDB shop/web: {key: batch.kubernetes.io/job-name, operator: DoesNotExist}, {key: \
             job-name, operator: DoesNotExist}",
        );
    }
}

#[test]
fn a_finished_job_makes_a_budget_uncomputable_until_deleted() {
    let world = || {
        World::new()
            .deployment("web", 1)
            .pod("archive-x", Some(owner("batch/v1", "Job", "archive")))
            .change("archive-x", |pod| pod.phase = PodPhase::Succeeded)
            .budget("web", "maxUnavailable: 1")
    };
    world().waits(
        "web-7d-0",
        Reason::BudgetSyncFailed,
        Outlook::NeverClears,
        "PDB shop/web (maxUnavailable 1) allows no eviction, because the disruption controller cannot compute it: \
         “jobs.batch does not implement the scale subresource”. Cause: archive-x on node-a (Job archive, finished).",
        "delete Job archive, or append to matchExpressions of PDB shop/web: {key: \
         batch.kubernetes.io/job-name, operator: DoesNotExist}, {key: job-name, operator: \
         DoesNotExist}",
    );
    let outlook = |finished, ttl_seconds| {
        let mut world = world();
        world.cluster.apply_job(Job {
            retries_left: None,
            retries_per_index: None,
            namespace: "shop".into(),
            name: "archive".into(),
            uid: "Job-archive".into(),
            finished,
            ttl_seconds,
            parallelism: 1,
        });
        world.judge("web-7d-0").wait.map(|wait| wait.outlook)
    };
    assert_eq!(outlook(true, None), Some(Outlook::NeverClears));
    assert_eq!(outlook(true, Some(60)), Some(Outlook::MayClear));
    // A pod has failed, and the Job creates another.
    assert_eq!(outlook(false, None), Some(Outlook::MayClear));
}

/// A Job has lost one of its pods, and will start another.
#[test]
fn a_running_job_replaces_its_pods() {
    let reason = |parallelism| {
        let importer = || Some(owner("batch/v1", "Job", "import"));
        let mut world = World::new().pod("import-a", importer()).pod("import-b", importer());
        world.cluster.apply_job(Job {
            retries_left: None,
            retries_per_index: None,
            namespace: "shop".into(),
            name: "import".into(),
            uid: "Job-import".into(),
            finished: false,
            ttl_seconds: None,
            parallelism,
        });
        world.budget("import", "minAvailable: 2").reason("import-a")
    };
    assert_eq!(reason(2), Some(Reason::BudgetNeverAllows));
    assert_eq!(reason(3), Some(Reason::BudgetExhausted));
}

#[test]
fn daemon_set_pods_make_a_budget_uncomputable() {
    let world = World::new()
        .deployment("web", 1)
        .pod("agent-x", Some(owner("apps/v1", "DaemonSet", "agent")))
        .budget("web", "maxUnavailable: 1");
    world.waits(
        "web-7d-0",
        Reason::BudgetSyncFailed,
        Outlook::NeverClears,
        "PDB shop/web (maxUnavailable 1) allows no eviction, because the disruption controller cannot compute it: \
         “daemonsets.apps does not implement the scale subresource”. Cause: agent-x on node-a (DaemonSet agent).",
        "exclude the pods of DaemonSet agent from the selector of PDB shop/web, or in PDB shop/web write \
         minAvailable: 1 instead of maxUnavailable: 1",
    );
}

#[test]
fn a_kind_without_scale_makes_a_budget_uncomputable() {
    let store = owner("db.example.dev/v1", "Store", "kv");
    let mut world = World::new().pod("kv-0", Some(store.clone())).pod("kv-1", Some(store.clone()));
    let message = "stores.db.example.dev does not implement the scale subresource";
    world.cluster.record_scale(store.uid, Scale::NoScale(message.into()));
    world = world.budget("web", "maxUnavailable: 1");
    world.waits(
        "kv-0",
        Reason::BudgetSyncFailed,
        Outlook::NeverClears,
        "PDB shop/web (maxUnavailable 1) allows no eviction, because the disruption controller cannot compute it: \
         “stores.db.example.dev does not implement the scale subresource”. Cause: kv-0 on node-a (Store kv) and kv-1 \
         on node-a (Store kv).",
        "in PDB shop/web write minAvailable: 1 instead of maxUnavailable: 1, or add the scale subresource to the \
         kind Store",
    );
    // The remedy keeps the amount as it is, but at most one less than the number of pods.
    for (asked, number) in [
        ("minAvailable: 50%", 1),
        ("minAvailable: 100%", 1),
        ("maxUnavailable: 0", 1),
        ("maxUnavailable: 100%", 0),
    ] {
        world = world.budget("web", asked);
        let wait = world.judge("kv-0").wait.expect("it waits");
        assert!(
            wait.remedy.starts_with(&format!("in PDB shop/web write minAvailable: {number} ")),
            "{asked}"
        );
    }
    // The scale is unread, as with files: only the controller's message tells.
    let world = World::new().pod("kv-0", Some(owner("db.example.dev/v1", "Store", "kv")));
    let world = world.budget("web", "maxUnavailable: 1").change_budget(|budget| {
        budget.status.sync_failed = Some(message.into());
    });
    let wait = world.judge("kv-0").wait.expect("it waits");
    assert_eq!((wait.reason, wait.outlook), (Reason::BudgetSyncFailed, Outlook::NeverClears));
}

#[test]
fn orphaned_pods_make_a_budget_uncomputable() {
    let world =
        World::new().deployment("web", 1).pod("orphan-x", Some(owner("apps/v1", "StatefulSet", "orphan")));
    let mut world = world;
    world.cluster.record_scale("StatefulSet-orphan".into(), Scale::Gone);
    world.budget("web", "maxUnavailable: 1").waits(
        "web-7d-0",
        Reason::BudgetSyncFailed,
        Outlook::MayClear,
        "PDB shop/web (maxUnavailable 1) allows no eviction, because the disruption controller cannot compute it: \
         “found no controllers for pod \"orphan-x\"”. Cause: orphan-x on node-a (StatefulSet orphan).",
        "StatefulSet orphan is gone: delete the pods that it left behind",
    );
}

#[test]
fn a_past_sync_failure_needs_a_new_sync() {
    let world =
        World::new().deployment("web", 3).budget("web", "maxUnavailable: 1").change_budget(|budget| {
            budget.status.disruptions_allowed = 0;
            budget.status.sync_failed =
                Some("no matches for kind \"Member\" in version \"x.example.dev/v1\"".into());
        });
    world.waits(
        "web-7d-0",
        Reason::BudgetSyncFailed,
        Outlook::MayClear,
        "PDB shop/web (maxUnavailable 1 of 3) allows no eviction, because the disruption controller cannot \
         compute it: “no matches for kind \"Member\" in version \"x.example.dev/v1\"”. The cause is gone by now.",
        "annotate PDB shop/web, so that the disruption controller tries again",
    );
}

#[test]
fn budgets_that_require_all_pods_never_allow_an_eviction() {
    let said = |replicas, field: &str| {
        let wait = World::new().deployment("web", replicas).budget("web", field).judge("web-7d-0").wait;
        let wait = wait.expect("it waits");
        assert_eq!((wait.reason, wait.outlook), (Reason::BudgetNeverAllows, Outlook::NeverClears), "{field}");
        format!("{}\n{}", wait.message, wait.remedy)
    };
    assert_eq!(
        said(1, "minAvailable: 1"),
        "PDB shop/web (minAvailable 1 of 1) can never allow an eviction: it requires 1 healthy pod, and \
         Deployment web (1 replica) can have 1 at most.\nin PDB shop/web write maxUnavailable: 1 instead of \
         minAvailable: 1 (its only pod is then down while it is replaced), or run at least 2 replicas"
    );
    assert_eq!(
        said(3, "minAvailable: 3"),
        "PDB shop/web (minAvailable 3 of 3) can never allow an eviction: it requires 3 \
         healthy pods, and Deployment web (3 replicas) can have 3 at most.\nin PDB \
         shop/web write maxUnavailable: 1 instead of minAvailable: 3, or run at least 4 \
         replicas"
    );
    assert_eq!(
        said(2, "minAvailable: 100%"),
        "PDB shop/web (minAvailable 100% of 2 = 2) can never allow an eviction: it \
         requires 2 healthy pods, and Deployment web (2 replicas) can have 2 at most.\nin \
         PDB shop/web write maxUnavailable: 1 instead of minAvailable: 100%"
    );
    assert_eq!(
        said(1, "minAvailable: 80%"),
        "PDB shop/web (minAvailable 80% of 1 = 1) can never allow an eviction: it requires 1 healthy pod, and \
         Deployment web (1 replica) can have 1 at most.\nin PDB shop/web write maxUnavailable: 1 instead of \
         minAvailable: 80% (its only pod is then down while it is replaced)"
    );
    assert_eq!(
        said(6, "maxUnavailable: 0"),
        "PDB shop/web (maxUnavailable 0 of 6) can never allow an eviction: it requires \
         6 healthy pods, and Deployment web (6 replicas) can have 6 at most.\nin PDB \
         shop/web write maxUnavailable: 1 instead of maxUnavailable: 0"
    );
    assert_eq!(
        said(3, "minAvailable: 5"),
        "PDB shop/web (minAvailable 5 of 3) can never allow an eviction: it requires 5 \
         healthy pods, and Deployment web (3 replicas) can have 3 at most.\nin PDB \
         shop/web write maxUnavailable: 1 instead of minAvailable: 5, or run at least 6 \
         replicas"
    );
    assert_eq!(
        said(3, ""),
        "PDB shop/web has neither minAvailable nor maxUnavailable, so it can never allow an eviction.\nwrite \
         maxUnavailable: 1 in PDB shop/web"
    );
}

#[test]
fn all_owners_of_a_budget_are_named() {
    let mut world = World::new().stateful_set("a", 1).stateful_set("b", 1).pod("bare", None);
    world.policy.unmanaged = Some(Eviction::Evict);
    world.budget("web", "minAvailable: 3").waits(
        "a-0",
        Reason::BudgetNeverAllows,
        Outlook::NeverClears,
        "PDB shop/web (minAvailable 3 of 3) can never allow an eviction: it requires 3 \
         healthy pods, and StatefulSet a (1 replica), StatefulSet b (1 replica) and 1 pod \
         without a controller can have 3 at most.",
        "in PDB shop/web write maxUnavailable: 1 instead of minAvailable: 3",
    );
}

#[test]
fn a_budget_over_pods_without_controllers_counts_none() {
    let mut world = World::new().pod("one", None).pod("two", None);
    world.policy.unmanaged = Some(Eviction::Evict);
    let world = world.budget("web", "maxUnavailable: 1");
    world.waits(
        "one",
        Reason::BudgetCountsNone,
        Outlook::NeverClears,
        "PDB shop/web (maxUnavailable 1 of 0) allows no eviction: it counts the replicas of controllers, and its \
         pods have no controller (one and two).",
        "in PDB shop/web write minAvailable: 1 instead of maxUnavailable: 1",
    );
    // The same with unready pods.
    let world = world.crashing("one").crashing("two");
    assert_eq!(world.judge("one").wait.map(|wait| wait.reason), Some(Reason::BudgetCountsNone));
}

#[test]
fn a_workload_without_pods_may_still_give_a_budget_its_count() {
    let mut world = World::new().pod("lone", None).budget("web", "maxUnavailable: 1");
    world.policy.unmanaged = Some(Eviction::Evict);
    let outlook = |world: &World| world.judge("lone").wait.unwrap().outlook;
    assert_eq!(outlook(&world), Outlook::NeverClears);
    world.cluster.apply_workload(workload(WorkloadKind::StatefulSet, "web", 1, None));
    assert_eq!(outlook(&world), Outlook::MayClear);
}

#[test]
fn a_pod_without_a_controller_is_blocked_when_all_scales_are_zero() {
    let mut world = World::new().stateful_set("web", 1).pod("lone", None);
    world.policy.unmanaged = Some(Eviction::Evict);
    world.cluster.apply_workload(workload(WorkloadKind::StatefulSet, "web", 0, None));
    let world = world.budget("web", "maxUnavailable: 0");
    world.waits(
        "lone",
        Reason::BudgetCountsNone,
        Outlook::NeverClears,
        "PDB shop/web (maxUnavailable 0 of 0) allows no eviction: it counts the replicas of controllers, and \
         these add up to 0: StatefulSet web (0 replicas), and no controller for lone.",
        "in PDB shop/web write minAvailable: 0 instead of maxUnavailable: 0",
    );
    assert_eq!(world.reason("web-0"), Some(Reason::OwnerScalingDown));
}

#[test]
fn an_invalid_amount_never_clears() {
    for field in ["maxUnavailable: 1.5%", "maxUnavailable: x", "minAvailable: %", "minAvailable: -1"] {
        let wait = World::new().stateful_set("web", 3).budget("web", field).judge("web-0").wait;
        let wait = wait.expect("it waits");
        assert_eq!((wait.reason, wait.outlook), (Reason::BudgetSyncFailed, Outlook::NeverClears), "{field}");
        let written = field.split(':').next().unwrap_or_default();
        let remedy = format!(
            "in PDB shop/web write a number of pods, such as {written}: 1, or a whole percentage, such as {written}: \
             \"50%\""
        );
        assert_eq!(wait.remedy, remedy, "{field}");
    }
}

#[test]
fn a_budget_that_selects_some_pods_of_an_owner_says_so() {
    let mut world = World::new().deployment("web", 3);
    let other = labels(&[("app", "other")]);
    for (kind, name, of) in [
        (WorkloadKind::ReplicaSet, "web-7d", Some(owner("apps/v1", "Deployment", "web"))),
        (WorkloadKind::Deployment, "web", None),
    ] {
        let template_labels = other.clone();
        world.cluster.apply_workload(Workload { template_labels, ..workload(kind, name, 3, of) });
    }
    for pod in ["web-7d-1", "web-7d-2"] {
        let labels = other.clone();
        world = world.change(pod, |pod| pod.labels = labels);
    }
    // The budget selects a pod of another owner too, so it is not about a role.
    let world = world.stateful_set("db", 1).budget("web", "maxUnavailable: 1");
    let wait = world.judge("web-7d-0").wait.expect("it waits");
    assert_eq!(
        wait.message.to_string(),
        "PDB shop/web (maxUnavailable 1 of 4) can never allow an eviction: it requires 3 healthy pods, and Deployment web \
         (3 replicas, of which the PDB selects 1) and StatefulSet db (1 replica) can have 2 at most."
    );
}

#[test]
fn an_uncomputable_budget_that_requires_all_pods_has_two_remedies() {
    let said = |field: &str| {
        let job = Some(owner("batch/v1", "Job", "report"));
        let world = World::new().stateful_set("web", 2).pod("report-x", job).budget("web", field);
        let wait = world.judge("web-0").wait.expect("it waits");
        assert_eq!(wait.reason, Reason::BudgetSyncFailed);
        (wait.outlook, wait.remedy.contains("; also write maxUnavailable: 1 instead of"))
    };
    assert_eq!(said("maxUnavailable: 1"), (Outlook::MayClear, false));
    for field in ["maxUnavailable: 0", "maxUnavailable: 0%", "minAvailable: 100%"] {
        assert_eq!(said(field), (Outlook::NeverClears, true), "{field}");
    }
}

#[test]
fn a_workload_without_pods_may_still_fill_a_shared_budget() {
    let mut world = World::new().deployment("web", 2).budget("web", "minAvailable: 2");
    let outlook = |world: &World| world.judge("web-7d-0").wait.unwrap().outlook;
    assert_eq!(outlook(&world), Outlook::NeverClears);
    let web = world.cluster.workloads().find(|workload| &*workload.name == "web").unwrap();
    let late = Workload { name: "late".into(), uid: "late".into(), ..Workload::clone(web) };
    world.cluster.apply_workload(late.clone());
    assert_eq!(outlook(&world), Outlook::MayClear);
    world.cluster.apply_workload(Workload { replicas: 0, ..late });
    assert_eq!(outlook(&world), Outlook::NeverClears);
}
