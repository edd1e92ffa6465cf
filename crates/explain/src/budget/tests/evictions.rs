//! The verdict, and how many evictions may be sent.

use drainplan_model::cluster::{BudgetKey, Deletion, PodKey, PodPhase};

use super::*;
use crate::budget::{Cause, MAX_DISRUPTED_PODS};
use crate::memory::{Evictions, InFlight};

fn cause(cluster: &Cluster, name: &str) -> (u16, Cause) {
    let verdict = answer(cluster, name);
    (verdict.code, verdict.cause)
}

fn reported(pods: usize, edit: impl FnOnce(&mut Pdb)) -> Cluster {
    let mut cluster = stateful_set(i32::try_from(pods).expect("few pods"), pods);
    let mut budget = report(&mut cluster, max_unavailable("1"));
    edit(&mut budget);
    cluster.apply_budget(budget);
    cluster
}

#[test]
fn no_budget_protects_pending_finished_and_terminating_pods() {
    let mut cluster = reported(3, |budget| budget.status.disruptions_allowed = 0);
    assert_eq!(cause(&cluster, "db-0"), (429, Cause::Exhausted));
    for phase in [PodPhase::Pending, PodPhase::Succeeded, PodPhase::Failed] {
        change(&mut cluster, "db-0", |pod| pod.phase = phase);
        assert_eq!(cause(&cluster, "db-0"), (201, Cause::NotCounted), "{phase:?}");
        assert_eq!(answer(&cluster, "db-0").budgets, []);
    }
    change(&mut cluster, "db-0", |pod| pod.phase = PodPhase::Unknown);
    assert_eq!(cause(&cluster, "db-0"), (429, Cause::Exhausted));
    change(&mut cluster, "db-0", |pod| {
        pod.deletion = Some(Deletion { at: NOW, grace_seconds: 30, cut_short: true });
    });
    assert_eq!(cause(&cluster, "db-0"), (201, Cause::NotCounted));
    change(&mut cluster, "db-1", |pod| pod.labels = labels(&[]));
    assert_eq!(cause(&cluster, "db-1"), (201, Cause::NoBudget));
}

#[test]
fn one_budget_decides() {
    let cluster = reported(3, |_| ());
    assert_eq!(cause(&cluster, "db-0"), (201, Cause::Allowed));
    assert_eq!(answer(&cluster, "db-0").budgets, ["web".into()]);
    let cluster = reported(3, |budget| {
        budget.status.disruptions_allowed = 0;
        budget.status.sync_failed = Some("why".into());
    });
    assert_eq!(cause(&cluster, "db-0"), (429, Cause::SyncFailed));
    let cluster = reported(3, |budget| budget.status.disruptions_allowed = -1);
    assert_eq!(cause(&cluster, "db-0"), (403, Cause::NegativeAllowance));
    let many = |count: usize| {
        reported(3, |budget| {
            budget.status.disrupted_pods = (0..count).map(|n| (format!("p{n}").into(), NOW)).collect();
        })
    };
    assert_eq!(cause(&many(MAX_DISRUPTED_PODS), "db-0"), (201, Cause::Allowed));
    assert_eq!(cause(&many(MAX_DISRUPTED_PODS + 1), "db-0"), (403, Cause::TooManyDisruptedPods));
}

#[test]
fn an_unobserved_spec_is_checked_after_readiness_and_before_the_allowance() {
    let mut cluster = reported(3, |budget| (budget.generation, budget.status.disruptions_allowed) = (2, -1));
    assert_eq!(cause(&cluster, "db-0"), (429, Cause::StillProcessing));
    change(&mut cluster, "db-0", |pod| pod.ready = false);
    assert_eq!(cause(&cluster, "db-0"), (201, Cause::UnhealthyOfHealthyBudget));
}

#[test]
fn unready_pods_follow_the_unhealthy_pod_eviction_policy() {
    for (policy, healthy, desired, expected) in [
        (UnhealthyPolicy::AlwaysAllow, 0, 3, (201, Cause::UnhealthyAlwaysAllowed)),
        (UnhealthyPolicy::IfHealthyBudget, 2, 3, (429, Cause::Exhausted)),
        (UnhealthyPolicy::IfHealthyBudget, 3, 3, (201, Cause::UnhealthyOfHealthyBudget)),
        (UnhealthyPolicy::IfHealthyBudget, 0, 0, (429, Cause::Exhausted)),
        (UnhealthyPolicy::Other, 3, 3, (201, Cause::UnhealthyOfHealthyBudget)),
        (UnhealthyPolicy::Other, 2, 3, (429, Cause::Exhausted)),
    ] {
        let mut cluster = reported(3, |budget| {
            budget.unhealthy_policy = policy;
            budget.status.current_healthy = healthy;
            budget.status.desired_healthy = desired;
            budget.status.disruptions_allowed = 0;
        });
        change(&mut cluster, "db-0", |pod| pod.ready = false);
        assert_eq!(cause(&cluster, "db-0"), expected, "{policy:?} {healthy} of {desired}");
    }
    // With no pod wanted the allowance decides.
    let mut cluster = reported(3, |budget| budget.status.desired_healthy = 0);
    change(&mut cluster, "db-0", |pod| pod.ready = false);
    assert_eq!(cause(&cluster, "db-0"), (201, Cause::Allowed));
}

#[test]
fn several_budgets_answer_500_and_a_terminating_namespace_403() {
    let mut cluster = reported(3, |_| ());
    cluster.apply_budget(Pdb { name: "all".into(), ..min_available("1") });
    let verdict = answer(&cluster, "db-0");
    assert_eq!((verdict.code, verdict.cause), (500, Cause::SeveralBudgets));
    assert_eq!(verdict.budgets, ["all".into(), "web".into()]);
    // Two budgets do not matter to a pod that none holds.
    change(&mut cluster, "db-0", |pod| pod.phase = PodPhase::Pending);
    assert_eq!(cause(&cluster, "db-0"), (201, Cause::NotCounted));
    cluster.apply_namespace(terminating_namespace());
    assert_eq!(cause(&cluster, "db-0"), (403, Cause::NamespaceTerminating));
}

fn send(evictions: &mut Evictions, name: &str) {
    let key = PodKey { namespace: "shop".into(), name: name.into() };
    let web = BudgetKey { namespace: "shop".into(), name: "web".into() };
    evictions.sent(InFlight {
        pod: key,
        uid: format!("uid-{name}").into(),
        node: "node-a".into(),
        owner: None,
        budgets: vec![web],
        accepted: None,
    });
}

fn allowed(cluster: &Cluster, evictions: &Evictions) -> i32 {
    let key = BudgetKey { namespace: "shop".into(), name: "web".into() };
    state(cluster, evictions, cluster.budget(&key).expect("the budget"), &[], NOW).evictions_allowed
}

#[test]
fn the_smaller_allowance_less_evictions_in_flight_may_be_sent() {
    let (mut cluster, mut evictions) = (stateful_set(6, 6), Evictions::default());
    report(&mut cluster, max_unavailable("4"));
    assert_eq!(allowed(&cluster, &evictions), 4);
    send(&mut evictions, "db-0");
    assert_eq!(allowed(&cluster, &evictions), 3);
    // The pod's event comes before the budget's: the eviction counts once.
    change(&mut cluster, "db-0", |pod| {
        pod.deletion = Some(Deletion { at: NOW, grace_seconds: 30, cut_short: true });
    });
    evictions.pod_gone("uid-db-0");
    assert_eq!(allowed(&cluster, &evictions), 3);
    // A pod is not Ready any more, and the reported numbers are older.
    change(&mut cluster, "db-1", |pod| pod.ready = false);
    assert_eq!(allowed(&cluster, &evictions), 2);
    // The budget's event shows the eviction.
    let mut budget = report(&mut cluster, max_unavailable("4"));
    budget.status.disrupted_pods.insert("db-0".into(), NOW);
    evictions.accepted("uid-db-0", NOW);
    evictions.budget_changed(&budget);
    cluster.apply_budget(budget);
    assert_eq!(allowed(&cluster, &evictions), 2);
}

#[test]
fn no_eviction_is_sent_that_the_server_would_refuse() {
    let over = |edit: fn(&mut Pdb)| allowed(&reported(3, edit), &Evictions::default());
    assert_eq!(over(|_| ()), 1);
    assert_eq!(over(|budget| budget.generation = 2), 0);
    assert_eq!(over(|budget| budget.status.disruptions_allowed = -1), 0);
    assert_eq!(over(|budget| budget.status.disruptions_allowed = 0), 0);
    assert_eq!(over(|budget| budget.status.disruptions_allowed = 3), 1, "recomputed 1");
    assert_eq!(over(|budget| budget.min_available = Some(amount("x"))), 1);
}

#[test]
fn the_reported_allowance_decides_when_the_scale_is_unread() {
    let (mut cluster, mut evictions) = (Cluster::new(), Evictions::default());
    cluster.apply_pod(pod("a", Some(owner("example.com/v1", "Shard", "a", "a"))));
    let mut budget = max_unavailable("1");
    budget.status.disruptions_allowed = 2;
    cluster.apply_budget(budget);
    assert_eq!(allowed(&cluster, &evictions), 2);
    send(&mut evictions, "a");
    assert_eq!(allowed(&cluster, &evictions), 1);
}

#[test]
fn an_eviction_in_flight_counts_once_its_pod_has_become_ready() {
    let (mut cluster, mut evictions) = (stateful_set(6, 6), Evictions::default());
    report(&mut cluster, max_unavailable("2"));
    change(&mut cluster, "db-0", |pod| pod.ready = false);
    evictions.sent(InFlight {
        pod: PodKey { namespace: "shop".into(), name: "db-0".into() },
        uid: "uid-db-0".into(),
        node: "node-a".into(),
        owner: None,
        budgets: vec![],
        accepted: None,
    });
    assert_eq!(allowed(&cluster, &evictions), 1);
    // The server may have seen the pod Ready, and then the budget has paid for it.
    change(&mut cluster, "db-0", |pod| pod.ready = true);
    assert_eq!(allowed(&cluster, &evictions), 1);
    evictions.accepted("uid-db-0", NOW);
    assert_eq!(allowed(&cluster, &evictions), 1);
}
