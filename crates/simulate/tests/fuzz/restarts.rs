//! Two plans, and a drainer beside `unblock --restart`, empty a pool at the same time. Its tenants have PDBs that allow nothing, and some
//! have a priority. Meanwhile the controller has stale watches and slow requests, and in half of the clusters each process is killed after
//! each of its writes to a pod.
//!
//! The judge knows only pods: a tenant never lacks two of them, and loses a Ready one only by a move or by an allowed restart.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::{DrainPlan, PlanPhase};
use drainplan_model::cluster::{ObjectKind, Text};
use drainplan_planner::planner::{Helper, MoveStep, Settings};
use drainplan_simulate::simulate::{
    BudgetSetup, CallFault, CallKind, Delay, NodeSetup, OwnerKind, ScenarioStep, Stream, Timing, TraceEvent,
    WorkloadSetup, World,
};
use serde_json::json;

use super::chance::Chance;
use super::run::{START, later};

const OLD: [&str; 3] = ["old-0", "old-1", "old-2"];
/// The node of the drainer. Each other old node has its own plan.
const DRAINED: &str = "old-2";
const RETRY: Duration = Duration::from_secs(5);
const LIMIT: Duration = Duration::from_mins(50);
/// The simulated namespace without the label that allows deletions.
const UNLABELLED: &str = "back";

struct Tenant {
    setup: WorkloadSetup,
    /// The nodes of its Ready pods after the last step, by their uids.
    ready: BTreeMap<Text, Text>,
}

struct Run {
    world: World,
    tenants: Vec<Tenant>,
    kills: bool,
    /// The uids of the pods that were handed to their Deployments, and of those that were restarted.
    moved: BTreeSet<Text>,
    restarted: BTreeSet<Text>,
}

/// Runs so many clusters from a seed on. Returns the figures, or the first broken promise.
pub fn run(first: u64, clusters: u64) -> Result<String, String> {
    let (mut moves, mut restarts) = (0, 0);
    for seed in first..first + clusters {
        let run = play(seed).map_err(|why| {
            format!("FAILED {why}\nagain: make simulate NAME=restarts CLUSTERS=1 SEED={seed}")
        })?;
        moves += run.moved.len();
        restarts += run.restarted.len();
    }
    let figures = format!(
        "{clusters} clusters from seed {first} on: {restarts} pods were restarted, and {moves} moved"
    );
    if restarts == 0 && clusters >= 10 { Err(figures + ", so too little was tested") } else { Ok(figures) }
}

fn unblock() -> Helper {
    Helper { restarts: true, ..Helper::default() }
}

/// Returns a plan for one node. One in four has no rule, and deletes the pods at an early deadline.
fn plan(node: &str, chance: &mut Chance) -> DrainPlan {
    let mut spec = json!({"nodes": {"names": [node]}, "afterDrain": {"then": "KeepCordoned"}, "pace": {"awaitCapacity": false},
        "pods": {"surge": "WhenBlocked", "whenBlocked": "EvictOthers", "rules": [{"allow": ["Restart"]}]}, "timeouts": {"node": "30m"}});
    if chance.percent(25) {
        let changes = json!({"pods": {"rules": null}, "onNodeTimeout": "DeletePods", "timeouts": {"node": "8m", "termination": "30m"}});
        json_patch::merge(&mut spec, &changes);
    }
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": node}, "spec": spec});
    serde_json::from_value(plan).expect("a plan")
}

fn play(seed: u64) -> Result<Run, String> {
    let chance = &mut Chance::new(seed);
    let has_room = chance.percent(70);
    let mut run = Run::draw(chance, seed, has_room);
    let plans: Vec<DrainPlan> = OLD[..2].iter().map(|node| plan(node, chance)).collect();
    for mut plan in plans {
        // The last resort does not look for room.
        if !has_room {
            plan.spec.on_node_timeout = None;
        }
        run.world.apply(ScenarioStep::CreatePlan(Box::new(plan)));
    }
    run.world.apply(ScenarioStep::Cordon(DRAINED.to_owned()));
    let (calm_from, end) = (later(run.world.now(), Duration::from_mins(12)), later(run.world.now(), LIMIT));
    let has_ended = |world: &World| world.store().plans().all(|plan| plan.has_ended());
    while run.world.now() < end && !(has_ended(&run.world) && run.pods_on(DRAINED).is_empty()) {
        for pod in run.world.store().cluster().pods_on(DRAINED).cloned().collect::<Vec<_>>() {
            run.world.apply(ScenarioStep::EvictByName(pod.key(), pod.uid.clone()));
            run.judge()?;
        }
        if chance.percent(10) && run.world.now() < calm_from {
            run.disturb(chance);
        }
        run.pass(RETRY)?;
    }
    let left: Vec<String> = OLD.iter().flat_map(|node| run.pods_on(node)).collect();
    if has_room && !left.is_empty() {
        return Err(format!("{left:?} are still on old nodes"));
    }
    let is_blocked = run.tenants.iter().any(|tenant| tenant.setup.namespace == UNLABELLED);
    let has_failed =
        |plan: &&Arc<DrainPlan>| plan.status.as_ref().and_then(|it| it.phase) != Some(PlanPhase::Completed);
    if let Some(plan) = run.world.store().plans().find(|plan| has_room && !is_blocked && has_failed(plan)) {
        return Err(format!("plan {:?} has not completed", plan.metadata.name));
    }
    run.world.apply(ScenarioStep::Uncordon(DRAINED.to_owned()));
    run.world.set_helper(None);
    run.pass(Duration::from_mins(3))?;
    let cluster = run.world.store().cluster();
    let marked = cluster.moving_pods().chain(cluster.pods_deleted_first()).chain(cluster.marked_pods());
    let marked = marked.map(|pod| pod.name.clone()).next().filter(|_| has_ended(&run.world));
    marked.map_or(Ok(run), |pod| Err(format!("{pod} has the marks of a move or a restart after all drains")))
}

impl Run {
    fn draw(chance: &mut Chance, seed: u64, has_room: bool) -> Self {
        let mut world = World::new(START, Timing::default(), Settings::default(), seed);
        for name in OLD {
            world.add_node(&NodeSetup::new(name, "old", 16));
        }
        world.add_node(&NodeSetup::new("new", "new", if has_room { 64 } else { 5 }));
        let mut bystander = WorkloadSetup::deployment("other", "bystander", 3);
        bystander.placed = vec!["new".to_owned(); 3];
        let mut setups = vec![bystander];
        for number in 0..chance.number(2, 5) {
            let namespace = if chance.percent(10) { UNLABELLED } else { "shop" };
            let mut setup = WorkloadSetup::deployment(namespace, &format!("app{number}"), chance.int(1, 3));
            match chance.number(0, 3) {
                0 => {}
                1 => setup.max_surge = 0,
                _ => setup.kind = OwnerKind::StatefulSet { parallel: chance.percent(50) },
            }
            setup.placed =
                (0..setup.replicas).filter_map(|_| Some((*chance.pick(&OLD)?).to_owned())).collect();
            setup.template.ready = Delay::After(chance.millis(500, 20_000));
            setup.template.terminates = Delay::After(chance.millis(100, 5_000));
            setup.template.priority = if chance.percent(40) { 100 } else { 0 };
            setups.push(setup);
        }
        for setup in &mut setups {
            // A pod that came to an old node would be evicted again, and an eviction asks for no room.
            setup.template.node_selector = Some(("pool".to_owned(), "new".to_owned()));
            world.add_budget(&BudgetSetup::max_unavailable(&setup.namespace, &setup.name, 0));
            world.add_workload(setup.clone());
        }
        world.run(later(START, Duration::from_mins(15)));
        world.add_process();
        world.set_helper(Some(unblock()));
        let tenants = setups.into_iter().map(|setup| Tenant { setup, ready: BTreeMap::new() }).collect();
        Self { world, tenants, kills: chance.percent(50), moved: BTreeSet::new(), restarted: BTreeSet::new() }
    }

    /// Returns the pods on a node that a move or a restart can free.
    fn pods_on(&self, node: &str) -> Vec<String> {
        let pods = self.world.store().cluster().pods_on(node);
        pods.filter(|pod| *pod.namespace != *UNLABELLED).map(|pod| pod.name.to_string()).collect()
    }

    fn disturb(&mut self, chance: &mut Chance) {
        let time = chance.millis(500, 20_000);
        let kind = if chance.percent(50) { CallKind::Delete } else { CallKind::Surge };
        self.world.apply(match chance.number(0, 4) {
            0 | 1 => ScenarioStep::WatchStalls(0, Stream::Objects(ObjectKind::Pod), time),
            2 => ScenarioStep::Call(kind, CallFault::ResponseLost),
            // A request may outlast the mark that it relies on.
            _ => ScenarioStep::Call(kind, CallFault::Slow(time * 5)),
        });
    }

    fn pass(&mut self, time: Duration) -> Result<(), String> {
        let until = later(self.world.now(), time);
        while self.world.step(until) {
            self.judge()?;
        }
        Ok(())
    }

    fn judge(&mut self) -> Result<(), String> {
        for fact in self.world.take_trace() {
            let process = match fact {
                TraceEvent::PodPatched { process, patch } => {
                    self.moved.extend(matches!(patch.step, MoveStep::HandOver { .. }).then_some(patch.uid));
                    process
                }
                TraceEvent::Deleted { pod, .. } if *pod.namespace == *UNLABELLED => {
                    return Err(format!("{} is deleted in a namespace that does not allow it", pod.name));
                }
                TraceEvent::Deleted { process, pod, .. } => {
                    self.restarted.insert(pod.uid.clone());
                    process
                }
                _ => continue,
            };
            match process.filter(|_| self.kills) {
                Some(process) => self.world.apply(ScenarioStep::Crash(process, Duration::from_secs(1))),
                None if self.kills => self.world.set_helper(Some(unblock())),
                None => {}
            }
        }
        let now = self.world.now();
        for Tenant { setup, ready: before } in &mut self.tenants {
            let pods = self.world.store().cluster().pods_in(&setup.namespace);
            let pods = pods.filter(|pod| pod.labels.get("app").is_some_and(|app| **app == *setup.name));
            let ready = pods.filter(|pod| pod.ready && !pod.terminating());
            let ready: BTreeMap<Text, Text> =
                ready.filter_map(|pod| Some((pod.uid.clone(), pod.node.clone()?))).collect();
            let lacks = setup.replicas - i32::try_from(ready.len()).unwrap_or(0);
            for (uid, node) in before.iter().filter(|(uid, _)| !ready.contains_key(*uid)) {
                if lacks > i32::from(self.restarted.contains(uid)) {
                    return Err(format!(
                        "{} lacks {lacks} pods at {now}, after it has lost {uid} on {node}",
                        setup.key()
                    ));
                }
            }
            *before = ready;
        }
        Ok(())
    }
}
