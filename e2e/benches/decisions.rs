//! Measures decisions while 20 nodes are drained at once, with 500 and with 5,000 nodes of 30 pods.
//!
//! One pod of every service is starting, so that all pods on the nodes wait for their budgets and are explained. Between two
//! decisions one pod changes. The fastest order is also measured with free slots, for which the full cluster can spare no node.

use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use drainplan_explain::memory::Permission;
use drainplan_model::api::DrainPlan;
use drainplan_model::api::names::CLAIM;
use drainplan_model::cluster::{Cluster, ObjectEvent, ObjectKind, WireObject};
use drainplan_planner::planner::{Request, Settings};
use drainplan_planner::reconciler::{Failure, Now, ObservedPlan, Outcome, PlanChange, Reconciler};
use harness::large::objects;
use jiff::{SignedDuration, Timestamp};
use objects::{REPLICAS, node_name, owner, pod, replica_set};
use serde_json::{Value, json};

const PODS_PER_NODE: usize = 30;
const DRAINING: usize = 20;
const FREE: usize = 5;
const DECISIONS: usize = 1_000;

fn main() -> ExitCode {
    match measure() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("bench: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn measure() -> Result<()> {
    let sizes: Vec<usize> = std::env::args().filter_map(|size| size.parse().ok()).collect();
    for nodes in if sizes.is_empty() { vec![500, 5_000] } else { sizes } {
        for (order, slots) in [("ByName", DRAINING), ("Fastest", DRAINING), ("Fastest", DRAINING + FREE)] {
            let (p50, p99) = times(nodes, &json!({"maxConcurrentNodes": slots, "order": order}))?;
            println!(
                "{nodes} nodes, {} pods, {order}, {slots} slots: a decision takes {p50:.2} ms (p50), {p99:.2} ms (p99); most memory so far: {}",
                nodes * PODS_PER_NODE,
                most_memory()?
            );
        }
    }
    Ok(())
}

/// Returns the median and the 99th percentile, in milliseconds.
fn times(nodes: usize, pace: &Value) -> Result<(f64, f64)> {
    let mut bench = Bench::loaded(nodes, pace)?;
    bench.settle()?;
    let mut times = Vec::new();
    for number in 0..DECISIONS {
        bench.change_a_pod(number);
        times.push(bench.decide()?);
    }
    let plans = bench.reconciler.plans().view().readable;
    let counts = plans.first().and_then(|plan| plan.status.as_ref()?.node_counts.as_ref());
    ensure!(
        counts.is_some_and(|counts| usize::try_from(counts.draining) == Ok(DRAINING)),
        "nodes: {counts:?}"
    );
    times.sort_unstable();
    let at = |percent: usize| times.get(times.len() * percent / 100).copied().unwrap_or_default();
    Ok((at(50).as_secs_f64() * 1000.0, at(99).as_secs_f64() * 1000.0))
}

fn most_memory() -> Result<String> {
    let status = std::fs::read_to_string("/proc/self/status")?;
    Ok(status.lines().find_map(|line| line.strip_prefix("VmHWM:")).context("no VmHWM")?.trim().to_owned())
}

struct Bench {
    reconciler: Reconciler,
    nodes: usize,
    start: Instant,
}

impl Bench {
    fn loaded(nodes: usize, pace: &Value) -> Result<Self> {
        let mut bench = Self {
            reconciler: Reconciler::new(Cluster::with_news(), Settings::default(), 1),
            nodes,
            start: Instant::now(),
        };
        let now = bench.now();
        let since = now.wall - SignedDuration::from_secs(60);
        let text = |at: Timestamp| at.strftime("%Y-%m-%dT%H:%M:%SZ").to_string();
        // A pod is not evicted while it may become Ready.
        let (since, starting) = (text(since), text(now.wall + SignedDuration::from_mins(5)));
        let pods = nodes * PODS_PER_NODE;
        let mut names: Vec<String> = (0..nodes).map(node_name).collect();
        names.sort();
        for (number, name) in names.iter().enumerate() {
            bench.list(ObjectKind::Node, &node(name, number, &since).to_string());
        }
        for number in 0..pods.div_ceil(REPLICAS) {
            bench.list(ObjectKind::ReplicaSet, &replica_set(number));
            bench.list(ObjectKind::PodDisruptionBudget, &budget(number).to_string());
        }
        for number in 0..pods {
            let pod = pod(number, number % REPLICAS != 0, nodes);
            // Pods that are Ready are older than the start of the drain.
            let created = if number % REPLICAS == 0 { &starting } else { "2026-11-30T01:02:03Z" };
            bench.list(ObjectKind::Pod, &pod.replace("2026-11-30T01:02:03Z", created));
        }
        for kind in ObjectKind::ALL {
            bench.reconciler.observe(ObjectEvent::ListCompleted(kind), now);
        }
        let plan = plan(&names, &since, pace)?;
        for change in [PlanChange::Listing, PlanChange::Listed(plan), PlanChange::Complete] {
            bench.reconciler.observe_plan(change, now);
        }
        Ok(bench)
    }

    fn now(&self) -> Now {
        Now { wall: Timestamp::now(), steady: self.start.elapsed() }
    }

    fn list(&mut self, kind: ObjectKind, object: &str) {
        let now = self.now();
        self.reconciler.observe(ObjectEvent::Listed(WireObject::decode(kind, object)), now);
    }

    fn change_a_pod(&mut self, number: usize) {
        // This step and the number of pods have no common factor, so the pods are visited in a scattered order.
        let changed = number * 7919 % (self.nodes * PODS_PER_NODE) / REPLICAS * REPLICAS + 1;
        let restarts = format!("\"restartCount\": {}", number + 1);
        let pod = pod(changed, true, self.nodes).replace("\"restartCount\": 0", &restarts);
        let object = WireObject::decode(ObjectKind::Pod, &pod);
        let now = self.now();
        self.reconciler.observe(ObjectEvent::Applied(object), now);
    }

    /// Decides until all questions are answered and the status is written.
    fn settle(&mut self) -> Result<()> {
        for _ in 0..10 {
            self.decide()?;
        }
        Ok(())
    }

    /// Decides, and answers the requests. Returns the time of the decision.
    fn decide(&mut self) -> Result<Duration> {
        let now = self.now();
        let start = Instant::now();
        let decisions = self.reconciler.decide(true, now);
        if let Some(decisions) = decisions {
            self.reconciler.follow(decisions, start.elapsed(), now);
        }
        let took = start.elapsed();
        for request in self.reconciler.take_requests() {
            if let Some(outcome) = self.answer(request)? {
                self.reconciler.conclude(outcome, now);
            }
        }
        Ok(took)
    }

    fn answer(&self, request: Request) -> Result<Option<Outcome>> {
        let refused = || Failure { code: Some(409), message: "not in this benchmark".to_owned() };
        Ok(match request {
            Request::ListPlans => {
                let plans = self.reconciler.plans().view().readable;
                Some(Outcome::Plans(Ok(plans.into_iter().map(ObservedPlan::Readable).collect())))
            }
            Request::CheckPermission { right, namespace } => {
                Some(Outcome::Permission { right, namespace, answer: Ok(Permission::Granted) })
            }
            Request::WriteStatus(write) => {
                let mut plan = DrainPlan::clone(&write.plan);
                let version = plan.metadata.resource_version.as_deref().unwrap_or("1").parse::<u64>()?;
                plan.metadata.resource_version = Some((version + 1).to_string());
                // As the server keeps it: times have whole seconds.
                plan.status = serde_json::from_value(serde_json::to_value(write.status)?)?;
                let uid = plan.metadata.uid.clone().context("a plan without a uid")?;
                Some(Outcome::Status {
                    uid,
                    counted: write.counted,
                    events: write.events,
                    result: Ok(Arc::new(plan)),
                })
            }
            Request::PatchNode { node, change, .. } => {
                Some(Outcome::Node { name: node, change, result: Err(refused()) })
            }
            // Nobody answers: the benchmark has no server.
            _ => None,
        })
    }
}

fn node(name: &str, number: usize, since: &str) -> Value {
    let draining = number < DRAINING;
    let pending = (DRAINING..DRAINING * 3).contains(&number);
    // The others have room for the pods of the draining nodes, and for half a node more.
    let gaps = (DRAINING * 2 + 1) * PODS_PER_NODE / 2;
    let pods = PODS_PER_NODE + if (100..100 + gaps / 5).contains(&number) { 5 } else { 0 };
    json!({
        "metadata": {"name": name, "uid": format!("uid-{name}"), "resourceVersion": "7",
            "creationTimestamp": "2026-11-30T01:02:03Z",
            "labels": {"kubernetes.io/hostname": name, "kubernetes.io/arch": "amd64", "kubernetes.io/os": "linux",
                "node.kubernetes.io/instance-type": "m5.4xlarge", "topology.kubernetes.io/region": "eu-central-1",
                "topology.kubernetes.io/zone": format!("eu-central-{}", number % 3),
                "node-role": "worker"},
            "annotations": if draining {
                json!({CLAIM: format!("kernel/uid-plan/1/{since}")})
            } else {
                json!({"volumes.kubernetes.io/controller-managed-attach-detach": "true"})
            }},
        "spec": {"unschedulable": draining, "taints": if pending {
            json!([{"key": "drainplan.dev/pending", "effect": "PreferNoSchedule"}])
        } else {
            json!([])
        }},
        "status": {"allocatable": {"cpu": format!("{pods}00m"), "memory": "32Gi", "pods": "110"},
            "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"bootID": "b", "kubeletVersion": "v1.37.2"}},
    })
}

fn budget(number: usize) -> Value {
    let (namespace, _) = owner(number * REPLICAS);
    json!({
        "metadata": {"namespace": namespace, "name": format!("service-{number}"), "uid": format!("uid-pdb-{number}"),
            "resourceVersion": "7", "generation": 1},
        "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": format!("service-{number}")}}},
        "status": {"observedGeneration": 1, "expectedPods": REPLICAS, "currentHealthy": REPLICAS - 1,
            "desiredHealthy": REPLICAS - 1, "disruptionsAllowed": 0,
            "conditions": [{"type": "DisruptionAllowed", "status": "False", "reason": "InsufficientPods"}]},
    })
}

fn plan(names: &[String], since: &str, pace: &Value) -> Result<ObservedPlan> {
    let node = |name: &String| {
        json!({"name": name, "uid": format!("uid-{name}"), "phase": "Draining", "startedAt": since,
        "podsLeft": 0, "podsTerminating": 0, "podsEvicted": 0})
    };
    let plan = json!({
        "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": "kernel", "uid": "uid-plan", "generation": 1, "resourceVersion": "7",
            "creationTimestamp": "2026-12-01T07:00:00Z", "finalizers": ["drainplan.dev/nodes"]},
        "spec": {"nodes": {"selector": {"matchLabels": {"node-role": "worker"}}}, "afterDrain": {"then": "Uncordon"},
            "pace": pace, "pods": {"emptyDir": "Evict"}, "timeouts": {"node": "1h"}},
        "status": {"phase": "Running", "observedGeneration": 1, "startedAt": since,
            "nodes": names.iter().take(DRAINING).map(node).collect::<Vec<_>>()},
    });
    Ok(ObservedPlan::Readable(Arc::new(serde_json::from_value(plan)?)))
}
