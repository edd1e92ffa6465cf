//! What each provider does to a pool. `tests/upgrades.rs` of the plugin has whole dumps.

use std::collections::BTreeSet;

use drainplan_model::api::IntOrPercent;

use super::*;
use crate::forecast::upgrade::{
    self, Changes, NoUpgradeForecast, NodeResult, PoolForecast, PoolProblem, Provider, UpgradeQuestion,
};

pub(super) const NODES: [&str; 3] = ["a", "b", "c"];

/// Returns three nodes of a provider, each in a zone of its own.
pub(super) fn pool(provider: Provider) -> Objects {
    let mut objects = Objects::nodes(&NODES);
    objects
        .0
        .push(json!({"apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": {"name": "main"}}));
    NODES.iter().fold(objects, |objects, node| {
        let labels = json!({provider.pool_label(): "main", "topology.kubernetes.io/zone": node});
        objects.change("Node", node, &json!({"metadata": {"labels": labels}}))
    })
}

/// Returns a pool whose node `b` has a pod that can never be evicted.
pub(super) fn blocked(provider: Provider) -> Objects {
    pool(provider).service("db", &["b"], 5).budget("db", &json!({"maxUnavailable": 0}))
}

fn do_not_disrupt(value: &str) -> Value {
    json!({"metadata": {"annotations": {"karpenter.sh/do-not-disrupt": value}}})
}

impl Objects {
    pub(super) fn question(self) -> UpgradeQuestion {
        let Question { mut cluster, now, assumptions, .. } = self.ask(&over(&[]));
        // These objects are all that the cluster has.
        cluster.unread.absent_from_files = None;
        UpgradeQuestion {
            cluster,
            now,
            provider: None,
            settings: Vec::new(),
            changes: Changes::default(),
            assumptions,
        }
    }

    pub(super) fn upgraded(self) -> PoolForecast {
        only_pool(&self.question())
    }

    pub(super) fn grace_period(mut self, period: &str) -> Self {
        self.0.extend(NODES.map(|node| {
            json!({"apiVersion": "karpenter.sh/v1", "kind": "NodeClaim", "metadata": {"name": node},
                "spec": {"terminationGracePeriod": period}, "status": {"nodeName": node}})
        }));
        self
    }
}

pub(super) fn only_pool(question: &UpgradeQuestion) -> PoolForecast {
    let [pool] = upgrade::forecast(question, &OneByOne).unwrap().pools.try_into().unwrap();
    pool
}

pub(super) fn results(pool: &PoolForecast) -> Vec<(&str, NodeResult)> {
    pool.nodes.iter().map(|node| (node.name.as_str(), node.result)).collect()
}

pub(super) fn drain_seconds(pool: &PoolForecast, name: &str) -> i64 {
    let node = pool.nodes.iter().find(|node| node.name == name).unwrap();
    node.ends_after.unwrap() - node.starts_after.unwrap()
}

pub(super) fn problems(pool: &PoolForecast) -> String {
    pool.problems.iter().chain(&pool.doubts).map(|problem| problem.to_message().whole() + "\n").collect()
}

#[test]
fn each_provider_ends_a_blocked_drain_in_its_own_way() {
    use NodeResult::{Fails, Forced, NotReached, Replaced, Untouched};
    let stopped = [("a", Replaced), ("b", Fails), ("c", NotReached)];
    for (provider, result, nodes, minutes) in [
        (Provider::Eks, Verdict::Fails, stopped, Some(15)),
        (Provider::Aks, Verdict::Fails, stopped, Some(30)),
        (Provider::Gke, Verdict::ForcesPods, [("a", Replaced), ("b", Forced), ("c", Replaced)], Some(60)),
        (
            Provider::Karpenter,
            Verdict::LeavesNodes,
            [("a", Replaced), ("c", Replaced), ("b", Untouched)],
            None,
        ),
    ] {
        let pool = blocked(provider).upgraded();
        assert_eq!((pool.result, results(&pool)), (result, nodes.to_vec()), "{pool:#?}");
        assert_eq!(minutes.map(|_| drain_seconds(&pool, "b") / 60), minutes, "{pool:#?}");
        assert!(problems(&pool).contains("PDB shop/db write maxUnavailable: 1"), "{pool:#?}");
    }
}

#[test]
fn each_provider_upgrades_full_nodes() {
    let everywhere = NODES.repeat(8);
    for provider in Provider::ALL {
        let objects = pool(provider).service("web", &everywhere, 20);
        let pool = objects.budget("web", &json!({"maxUnavailable": 1})).upgraded();
        assert_eq!((pool.result, problems(&pool).as_str()), (Verdict::Succeeds, ""), "{provider:?}");
        assert!(NODES.iter().all(|node| drain_seconds(&pool, node) >= 7 * 20), "{pool:#?}");
    }
}

#[test]
fn the_number_that_is_advised_for_a_slow_budget_is_the_smallest_that_works() {
    let slow = |allowed: i32| {
        let objects = pool(Provider::Eks).service("jvm", &NODES.repeat(7), 420);
        objects.budget("jvm", &json!({"maxUnavailable": allowed})).upgraded()
    };
    assert!(problems(&slow(1)).contains("write maxUnavailable: 3"), "{:#?}", slow(1));
    assert_eq!((slow(2).result, slow(3).result), (Verdict::Fails, Verdict::Succeeds));
}

#[test]
fn the_one_finding_of_a_slow_budget_advises_enough_for_each_pool() {
    for pods in [[8, 4, 4], [4, 8, 8]] {
        let nodes = Vec::from_iter(NODES.into_iter().zip(pods).flat_map(|(node, pods)| vec![node; pods]));
        let label = json!({"metadata": {"labels": {Provider::Eks.pool_label(): "other"}}});
        let objects = pool(Provider::Eks).service("jvm", &nodes, 420).change("Node", "a", &label);
        let question = objects.budget("jvm", &json!({"maxUnavailable": 1})).question();
        let report = upgrade::forecast(&question, &OneByOne).unwrap();
        let advised = |problem: &PoolProblem| problem.message.remedies[0].text.clone();
        let of_pools: BTreeSet<String> = report.pools.iter().map(|pool| advised(&pool.problems[0])).collect();
        let [(_, told)] = &report.outline(true).errors[..] else { panic!("{report:#?}") };
        assert_eq!((of_pools.len(), Some(&advised(told))), (2, of_pools.last()), "{report:#?}");
    }
}

#[test]
fn a_number_that_helps_only_one_pool_says_so() {
    for (pods, helped) in [([8, 1, 4], "main"), ([4, 1, 8], "other")] {
        let nodes = Vec::from_iter(NODES.into_iter().zip(pods).flat_map(|(node, pods)| vec![node; pods]));
        let label = json!({"metadata": {"labels": {Provider::Eks.pool_label(): "other"}}});
        let objects = pool(Provider::Eks).service("jvm", &nodes, 420).change("Node", "a", &label);
        let question = objects.budget("jvm", &json!({"maxUnavailable": 1})).question();
        let mut report = upgrade::forecast(&question, &OneByOne).unwrap();
        let hopeless = report.pools.iter_mut().find(|pool| pool.name != helped).unwrap();
        hopeless.problems[0].advised_allowance = None;
        hopeless.problems[0].problem.message.remedies =
            vec![drainplan_model::api::Remedy::other("add a new pool")];
        let [(_, told)] = &report.outline(true).errors[..] else { panic!("{report:#?}") };
        let [number, other] = &told.message.remedies[..] else { panic!("{told:#?}") };
        assert!(
            number.text.contains(&format!("pool {helped}")) && other.text == "add a new pool",
            "{told:#?}"
        );
    }
}

#[test]
fn unblock_that_helps_only_one_pool_says_so() {
    let label = json!({"metadata": {"labels": {Provider::Eks.pool_label(): "other"}}});
    let objects =
        pool(Provider::Eks).service("db", &["a", "b"], 5).deployment("db", 2).change("Node", "a", &label);
    let question = objects.budget("db", &json!({"maxUnavailable": 0})).question();
    let offer = |not_helped: &str| {
        let mut report = upgrade::forecast(&question, &OneByOne).unwrap();
        for pool in report.pools.iter_mut().filter(|pool| pool.name == not_helped) {
            pool.problems[0].problem.message.remedies.remove(0);
        }
        let [(_, told)] = &report.outline(true).errors[..] else { panic!("{report:#?}") };
        told.message.remedies[0].text.clone()
    };
    let text = "let replacements start first during the upgrade";
    assert_eq!(offer("none"), text);
    assert_eq!(offer("main"), format!("{text}, which is enough only for pool other"));
    assert_eq!(offer("other"), format!("{text}, which is enough only for pool main"));
}

/// Returns a pool with workloads that each have four slow pods on each node.
fn slow_workloads(names: &[&str]) -> Objects {
    names.iter().fold(pool(Provider::Eks), |objects, name| {
        objects.service(name, &NODES.repeat(4), 420).budget(name, &json!({"maxUnavailable": 1}))
    })
}

#[test]
fn one_trial_answers_for_all_slow_budgets_that_it_shows() {
    let partial_trials = |names: &[&str]| {
        let effort = upgrade::forecast(&slow_workloads(names).question(), &OneByOne).unwrap().effort;
        effort.simulations - effort.whole_simulations
    };
    assert!(partial_trials(&["api", "jvm"]) < 2 * partial_trials(&["api"]));
}

#[test]
fn the_limit_that_another_slow_budget_has_reached_is_not_the_time_of_a_remedy() {
    let said = problems(&slow_workloads(&["api", "jvm"]).upgraded());
    assert!(said.matches("write maxUnavailable: 2").count() == 2 && !said.contains("takes 15m"), "{said}");
}

#[test]
fn causes_on_nodes_after_the_failure_are_named_too() {
    let objects = blocked(Provider::Eks).service("queue", &["c"], 5);
    let said = problems(&objects.budget("queue", &json!({"minAvailable": 1})).upgraded());
    assert!(said.find("shop/db").unwrap() < said.find("shop/queue").unwrap(), "{said}");
}

#[test]
fn a_grace_period_lets_karpenter_force_what_it_would_not_touch() {
    let protected =
        || pool(Provider::Karpenter).service("db", &["b"], 5).change("Pod", "db-0", &do_not_disrupt("true"));
    assert_eq!(protected().upgraded().result, Verdict::LeavesNodes);
    for objects in [protected(), blocked(Provider::Karpenter)] {
        let pool = objects.grace_period("2h").upgraded();
        assert_eq!(pool.result, Verdict::ForcesPods, "{pool:#?}");
        assert!((7100..7300).contains(&drain_seconds(&pool, "b")), "{pool:#?}");
    }
}

#[test]
fn only_karpenter_reads_its_annotation() {
    let with = |provider| pool(provider).change("Node", "a", &do_not_disrupt("true")).upgraded();
    assert_eq!(with(Provider::Eks).result, Verdict::Succeeds);
    let pool = with(Provider::Karpenter);
    assert_eq!(results(&pool).last(), Some(&("a", NodeResult::Untouched)));
    assert!(problems(&pool).contains("keeps Karpenter away from node a"), "{pool:#?}");
}

#[test]
fn nobody_is_told_to_remove_the_hold_of_a_plan() {
    let held = json!({"metadata": {"annotations": {"karpenter.sh/do-not-disrupt": "true", "drainplan.dev/held-by": "images"}}});
    let pool = pool(Provider::Karpenter).change("Node", "a", &held).upgraded();
    assert!(pool.result == Verdict::Succeeds && !problems(&pool).contains("annotate"), "{pool:#?}");
}

#[test]
fn karpenter_waits_for_a_protection_that_ends() {
    let mut pod = do_not_disrupt("3h");
    pod["status"] = json!({"startTime": time(-7200)});
    let pool = pool(Provider::Karpenter).service("job", &["a"], 5).change("Pod", "job-0", &pod).upgraded();
    // The empty nodes have gone by then, so a new one must join.
    assert!(pool.result == Verdict::Succeeds && (3780..3800).contains(&pool.seconds), "{pool:#?}");
}

#[test]
fn a_pod_on_a_dead_node_never_ends() {
    let dead = json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}});
    let pool = pool(Provider::Eks).service("web", &["a"], 5).change("Node", "a", &dead).upgraded();
    assert!(pool.result == Verdict::Fails && problems(&pool).contains("not Ready"), "{pool:#?}");
}

#[test]
fn each_pool_has_its_own_verdict_and_the_worst_comes_first() {
    let other = json!({"metadata": {"labels": {Provider::Eks.pool_label(): "stateful"}}});
    let unlabelled = json!({"metadata": {"labels": {Provider::Eks.pool_label(): null}}});
    let objects = blocked(Provider::Eks).change("Node", "b", &other).change("Node", "c", &unlabelled);
    let report = upgrade::forecast(&objects.question(), &OneByOne).unwrap();
    let pools: Vec<_> = report.pools.iter().map(|pool| (pool.name.as_str(), pool.result)).collect();
    assert_eq!(pools, [("stateful", Verdict::Fails), ("main", Verdict::Succeeds)]);
    assert_eq!(report.headline(), "1 of 2 node pools would fail its next upgrade");
    assert!(report.not_checked[0].message.starts_with("1 node (c) is in no pool"), "{report:#?}");
}

#[test]
fn nodes_without_a_provider_need_its_name() {
    let mut question = Objects::nodes(&NODES).question();
    assert_eq!(upgrade::forecast(&question, &OneByOne), Err(NoUpgradeForecast::NoPool));
    question.provider = Some(Provider::Gke);
    assert_eq!(only_pool(&question).nodes.len(), 3);
}

#[test]
fn extreme_settings_end() {
    for (provider, time) in
        Provider::ALL.into_iter().flat_map(|of| [(of, Duration::ZERO), (of, Duration::MAX)])
    {
        let mut question = blocked(provider).question();
        let concurrency = Some(IntOrPercent::Int(i32::MAX));
        question.changes =
            Changes { concurrency, timeout: Some(time), pause: Some(time), ..Changes::default() };
        question.assumptions.maintenance = Some(time);
        assert_ne!(only_pool(&question).result, Verdict::Succeeds, "{provider:?} with {time:?}");
    }
}

#[test]
fn an_upgrade_that_has_begun_is_noted_and_keeps_its_cause() {
    let objects = blocked(Provider::Eks).change("Node", "b", &json!({"spec": {"unschedulable": true}}));
    let report = upgrade::forecast(&objects.question(), &OneByOne).unwrap();
    assert!(problems(&report.pools[0]).contains("shop/db"), "{report:#?}");
    assert!(report.not_checked[0].message.contains("a drain is on 1 node (b)"), "{report:#?}");
}

#[test]
fn a_remedy_names_no_time_while_another_cause_remains() {
    let objects = blocked(Provider::Eks).service("jvm", &NODES.repeat(7), 420);
    let said = problems(&objects.budget("jvm", &json!({"maxUnavailable": 1})).upgraded());
    assert!(said.contains("write maxUnavailable: 3, with which its pods leave pool main in time"), "{said}");
}

#[test]
fn a_drain_that_is_late_because_of_the_node_before_says_so() {
    let objects = pool(Provider::Eks).service("jvm", &["a", "b", "b"], 540);
    let said = problems(&objects.budget("jvm", &json!({"maxUnavailable": 1})).upgraded());
    assert!(said.contains("node b has 2 of them, which also wait for those of other nodes"), "{said}");
}

#[test]
fn the_advice_is_not_larger_than_needed_when_nodes_share_a_budget() {
    let with = |allowed: i32| {
        let objects = pool(Provider::Eks).service("jvm", &NODES.repeat(7), 200);
        let mut question = objects.budget("jvm", &json!({"maxUnavailable": allowed})).question();
        question.changes.concurrency = Some(IntOrPercent::Int(3));
        only_pool(&question)
    };
    let least = (1..21).find(|allowed| with(*allowed).result == Verdict::Succeeds).unwrap();
    let said = problems(&with(1));
    assert!(least > 2 && said.contains(&format!("write maxUnavailable: {least},")), "{least}: {said}");
    let patch =
        format!(r#"kubectl patch pdb/jvm -n shop --type merge -p '{{"spec":{{"maxUnavailable":{least}}}}}'"#);
    assert!(said.contains(&patch), "{said}");
}

#[test]
fn a_workload_that_is_down_already_has_no_outage() {
    let down = json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}});
    let pool = pool(Provider::Gke).service("web", &["a"], 5).change("Pod", "web-0", &down).upgraded();
    assert_eq!(problems(&pool), "");
}

#[test]
fn the_drains_of_karpenter_do_not_count_on_the_same_room() {
    let names: Vec<String> = (10..40).map(|number| format!("n{number}")).collect();
    let nodes: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut objects = Objects::nodes(&nodes);
    for (number, node) in nodes.repeat(5).iter().enumerate() {
        objects = objects.service(&format!("app{number}"), &[node], 5);
    }
    let mut question = objects.question();
    (question.provider, question.changes.concurrency) =
        (Some(Provider::Karpenter), Some(IntOrPercent::Int(15)));
    let report = upgrade::forecast(&question, &OneByOne).unwrap();
    let reasons: Vec<&str> = report.not_checked.iter().map(|gap| gap.reason).collect();
    assert!(report.succeeds() && reasons.is_empty(), "no pod has waited for a node: {report:#?}");
}

/// Runs the jobs from the last to the first, so that each simulation follows other ones.
struct Backwards;

impl Workers for Backwards {
    fn count(&self) -> usize {
        1
    }

    fn run(&self, jobs: usize, work: &(dyn Fn(usize) + Sync)) {
        (0..jobs).rev().for_each(work);
    }
}

#[test]
fn the_upgrade_of_one_pool_leaves_no_trace_in_that_of_the_next() {
    let nodes = ["a", "b", "c", "d", "e", "f"];
    for provider in Provider::ALL {
        let mut objects = Objects::nodes(&nodes).daemon_set("agent", &nodes, 3);
        for (node, pool) in nodes.iter().zip(["one", "two", "three"].iter().cycle()) {
            objects =
                objects.change("Node", node, &json!({"metadata": {"labels": {provider.pool_label(): pool}}}));
        }
        let broken = json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}});
        let objects = objects
            .service("jvm", &nodes.repeat(4), 280)
            .service("web", &nodes, 5)
            .service("db", &["b"], 5)
            .change("Pod", "web-3", &broken);
        let one = json!({"maxUnavailable": 1});
        let question = objects
            .budget("jvm", &one)
            .budget("web", &one)
            .budget("db", &json!({"minAvailable": 1}))
            .question();
        assert_eq!(
            upgrade::forecast(&question, &OneByOne),
            upgrade::forecast(&question, &Backwards),
            "{provider:?}"
        );
    }
}

#[test]
fn the_names_of_the_nodes_decide_nothing() {
    for (pods, seconds, verdict) in
        [(4, 200, Verdict::Succeeds), (5, 200, Verdict::MayFail), (6, 200, Verdict::Fails)]
    {
        for fullest in NODES {
            let on = [&NODES[..], &[fullest].repeat(pods - 1)].concat();
            let objects = pool(Provider::Eks).service("jvm", &on, seconds);
            let pool = objects.budget("jvm", &json!({"maxUnavailable": 1})).upgraded();
            assert_eq!(pool.result, verdict, "{pods} pods on {fullest}: {pool:#?}");
        }
    }
}

#[test]
fn a_new_node_has_the_pods_that_its_daemon_sets_want_today() {
    for (cpu, verdict) in [("500m", Verdict::Succeeds), ("3800m", Verdict::Fails)] {
        let template = json!({"spec": {"template": {"spec": {"containers": [{"resources": {"requests": {"cpu": cpu}}}]}}}});
        let objects =
            pool(Provider::Eks).daemon_set("agent", &NODES, 3).change("DaemonSet", "agent", &template);
        let pool = objects.service("web", &NODES, 5).budget("web", &json!({"maxUnavailable": 1})).upgraded();
        assert_eq!(pool.result, verdict, "{pool:#?}");
    }
}

#[test]
fn what_only_the_real_cluster_can_tell_is_a_doubt() {
    let gang = json!({"spec": {"schedulingGroup": {}}});
    let finalizer = json!({"metadata": {"finalizers": ["example.com/backup"]}});
    for (change, said) in [(gang, "is scheduled in a group"), (finalizer, "example.com/backup")] {
        let objects = pool(Provider::Eks).service("web", &NODES, 5).change("Pod", "web", &change);
        let pool = objects.budget("web", &json!({"maxUnavailable": 1})).upgraded();
        assert!(pool.result == Verdict::MayFail && problems(&pool).contains(said), "{pool:#?}");
    }
}

#[test]
fn a_pod_that_is_pending_without_a_known_cause_stays_so() {
    let status = json!({"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}]});
    for (age, verdict) in [(10, Verdict::Succeeds), (3600, Verdict::Fails)] {
        let pending = json!({"metadata": {"creationTimestamp": time(-age)}, "spec": {"nodeName": null}, "status": status});
        let objects = pool(Provider::Eks).service("web", &NODES, 5).change("Pod", "web-0", &pending);
        let pool = objects.budget("web", &json!({"maxUnavailable": 1})).upgraded();
        assert_eq!(pool.result, verdict, "{pool:#?}");
    }
}

#[test]
fn a_kind_that_could_not_be_listed_counts_only_if_it_could_change_the_verdict() {
    for (kind, verdict) in [
        ("resourcequotas", Verdict::Unknown),
        ("validatingwebhookconfigurations", Verdict::Unknown),
        ("persistentvolumes", Verdict::Succeeds),
        ("nodepools", Verdict::Succeeds),
    ] {
        let objects = pool(Provider::Eks).service("web", &NODES, 5);
        let mut question = objects.budget("web", &json!({"maxUnavailable": 1})).question();
        question.cluster.unread.kinds.insert(kind.to_owned());
        assert_eq!(only_pool(&question).result, verdict, "{kind}");
    }
}

#[test]
fn unblock_gets_a_deployment_through_unless_it_must_not_run_twice() {
    for provider in [Provider::Eks, Provider::Gke, Provider::Aks, Provider::Karpenter] {
        let objects = || {
            pool(provider)
                .service("cart", &["a"], 10)
                .deployment("cart", 1)
                .budget("cart", &json!({"minAvailable": 1}))
        };
        let recreated =
            objects().change("Deployment", "cart", &json!({"spec": {"strategy": {"type": "Recreate"}}}));
        for (objects, can_move) in [(objects(), true), (recreated, false)] {
            let mut question = objects.question();
            let alone = only_pool(&question);
            assert_ne!(alone.result, Verdict::Succeeds, "{provider:?}");
            assert_eq!(problems(&alone).contains("kubectl drainplan unblock"), can_move, "{alone:#?}");
            question.changes.unblocks = true;
            let helped = only_pool(&question);
            assert_eq!(helped.result == Verdict::Succeeds, can_move, "{helped:#?}");
            assert_eq!(problems(&helped).contains("stays blocked with unblock"), !can_move, "{helped:#?}");
        }
    }
}

#[test]
fn a_blocked_pod_names_only_nodes_that_exist() {
    let pool = blocked(Provider::Aks).upgraded();
    let named = &pool.problems[0].nodes;
    assert!(!named.is_empty() && named.iter().all(|node| NODES.contains(&node.as_str())), "{named:?}");
}
