//! Two drainers empty the nodes of a pool while two helpers start replacements first: the controller, and `kubectl drainplan unblock`.
//! Meanwhile Deployments roll out, scale and break, and in half of the clusters each helper is killed after each of its patches.

use std::collections::VecDeque;
use std::time::Duration;

use drainplan_model::cluster::{Amount, Text};
use drainplan_planner::planner::{Helper, MoveStep, Settings};
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, NewPods, ScenarioStep, Timing, TraceEvent, WorkloadSetup, World,
};
use jiff::{SignedDuration, Timestamp};

use super::chance::Chance;
use super::run::{START, later};
use super::year::cluster;

const RETRY: Duration = Duration::from_secs(5);
const DRAIN_LIMIT: Duration = Duration::from_mins(15);
/// After the drains one more node stays cordoned for twice this time. In the second half hardly a move may begin.
const SETTLING: Duration = Duration::from_hours(1);
/// How long a pod may stay outside of a ReplicaSet that wants no pods.
const REACTION: SignedDuration = SignedDuration::from_secs(30);

/// A Deployment, and what has happened to it.
struct App {
    key: String,
    uid: Text,
    /// How many Ready pods its PDBs promise with so many replicas.
    promise: fn(i32) -> i32,
    /// Its new pods fail, so no drain has to get it off a node.
    is_broken: bool,
    /// The Ready pods and the replicas after the last step.
    last: (i32, i32),
    /// The fewest Ready pods that a scale-down explains, until it has all its pods again.
    lowest_scale: i32,
    overdue_since: Option<Timestamp>,
}

/// A drainer that works like `kubectl drain`, with the node and the deadline of its present drain.
type Drainer = Option<(String, Timestamp)>;

struct Run {
    world: World,
    apps: Vec<App>,
    kills: bool,
    /// At the next removal, the Deployment grows and this node is uncordoned, so that the ReplicaSet keeps the pod.
    reprieved: Option<&'static str>,
    hand_overs: Vec<Timestamp>,
    removals: usize,
}

/// Runs so many clusters from a seed on. Returns the figures, or the first broken promise.
pub fn run(first: u64, clusters: u64) -> Result<String, String> {
    let (mut moves, mut removals) = (0, 0);
    for seed in first..first + clusters {
        let run = play(seed)
            .map_err(|why| format!("FAILED {why}\nagain: make simulate NAME=moves CLUSTERS=1 SEED={seed}"))?;
        moves += run.hand_overs.len();
        removals += run.removals;
    }
    let figures = format!(
        "{clusters} clusters from seed {first} on: {moves} moves have begun, and {removals} ended in a removal"
    );
    if removals == 0 && clusters >= 10 { Err(figures + ", so too little was tested") } else { Ok(figures) }
}

fn play(seed: u64) -> Result<Run, String> {
    let chance = &mut Chance::new(seed);
    let mut nodes: VecDeque<String> =
        (0..chance.number(2, 4)).map(|number| format!("old-{number}")).collect();
    let mut run = Run::draw(chance, seed, nodes.make_contiguous());
    if chance.percent(50) {
        for node in &nodes {
            run.world.apply(ScenarioStep::Cordon(node.clone()));
        }
    }
    let mut drainers: [Drainer; 2] = [None, None];
    while !nodes.is_empty() || drainers.iter().any(Option::is_some) {
        for drainer in &mut drainers {
            if drainer.is_none() && chance.percent(50) {
                *drainer = nodes.pop_front().map(|node| (node, later(run.world.now(), DRAIN_LIMIT)));
            }
            run.drain(drainer, chance)?;
            run.pass(RETRY / 2)?;
        }
        if chance.percent(4) {
            run.disturb(chance);
        }
    }
    run.kills = false;
    run.world.apply(ScenarioStep::Cordon("new-0".to_owned()));
    run.pass(SETTLING)?;
    let settled = run.world.now();
    run.pass(SETTLING)?;
    // The controller repeats a move that nobody has used once in that hour, for each pod.
    let repeats = run.hand_overs.iter().filter(|at| **at > settled).count();
    if repeats > run.world.store().cluster().pod_count("new-0") {
        return Err(format!("pods are still handed over {repeats} times an hour"));
    }
    run.world.apply(ScenarioStep::Uncordon("new-0".to_owned()));
    run.reprieved = Some("new-1");
    run.world.apply(ScenarioStep::Cordon("new-1".to_owned()));
    run.pass(Duration::from_mins(2))?;
    run.world.apply(ScenarioStep::Uncordon("new-1".to_owned()));
    run.pass(Duration::from_mins(2))?;
    let cluster = run.world.store().cluster();
    let left = cluster.moving_pods().chain(cluster.pods_deleted_first()).next().map(|pod| pod.name.clone());
    left.map_or(Ok(run), |pod| Err(format!("{pod} has the marks of a move, although no node is cordoned")))
}

impl Run {
    fn draw(chance: &mut Chance, seed: u64, nodes: &[String]) -> Self {
        let settings = Settings {
            helper: Some(Helper { is_unattended: true, ..Helper::default() }),
            ..Settings::default()
        };
        let mut world = World::new(START, Timing::default(), settings, seed);
        for name in nodes.iter().map(String::as_str).chain(["new-0", "new-1", "new-2"]) {
            world.add_node(&cluster::node(name, "workers"));
        }
        let mut apps = Vec::new();
        for number in 0..chance.number(2, 4) {
            let name = format!("app{number}");
            let mut workload = WorkloadSetup::deployment("shop", &name, chance.int(1, 4));
            workload.placed = (0..workload.replicas).filter_map(|_| chance.pick(nodes).cloned()).collect();
            workload.max_surge = if chance.percent(50) { 1 } else { 2 };
            workload.template.ready = Delay::After(chance.millis(500, 30_000));
            workload.template.empty_dir = chance.percent(20);
            let mut budget = BudgetSetup::max_unavailable("shop", &name, 0);
            let promise: fn(i32) -> i32 = match chance.number(0, 3) {
                0 => {
                    (budget.max_unavailable, budget.min_available) =
                        (None, Some(Amount::Text("100%".into())));
                    |replicas| replicas
                }
                1 => {
                    workload.template.empty_dir = false;
                    world.add_budget(&BudgetSetup { name: format!("{name}-too"), ..budget.clone() });
                    |replicas| replicas
                }
                2 => {
                    (budget.max_unavailable, budget.min_available) = (None, Some(Amount::Int(1)));
                    |replicas| replicas.min(1)
                }
                _ => |replicas| replicas,
            };
            world.add_budget(&budget);
            let (key, last) = (workload.key(), (workload.replicas, workload.replicas));
            world.add_workload(workload);
            let uid = world
                .store()
                .cluster()
                .workloads()
                .find(|it| *it.name == name)
                .expect("it is there")
                .uid
                .clone();
            apps.push(App {
                key,
                uid,
                promise,
                is_broken: false,
                last,
                lowest_scale: i32::MAX,
                overdue_since: None,
            });
        }
        world.run(later(START, Duration::from_mins(15)));
        world.add_process();
        // Without a sign of a real drain, the controller has no pod deleted.
        let has_two_budgets = world.store().budgets().count() > apps.len();
        world.set_helper((chance.percent(70) || has_two_budgets).then(Helper::default));
        Self { world, apps, kills: chance.percent(50), reprieved: None, hand_overs: Vec::new(), removals: 0 }
    }

    /// Sends the evictions of one drainer. It uncordons its node when that is empty, and sometimes gives up earlier.
    fn drain(&mut self, drainer: &mut Drainer, chance: &mut Chance) -> Result<(), String> {
        let Some((node, deadline)) = drainer.clone() else { return Ok(()) };
        self.world.apply(ScenarioStep::Cordon(node.clone()));
        let cluster = self.world.store().cluster();
        let pods: Vec<_> = cluster.pods_on(&node).cloned().collect();
        let is_late = self.world.now() >= deadline;
        let is_broken = |uid: &Text| self.apps.iter().any(|app| app.uid == *uid && app.is_broken);
        if let Some(pod) = pods
            .iter()
            .find(|pod| is_late && cluster.deployment_of(pod).is_some_and(|of| !is_broken(&of.uid)))
        {
            return Err(format!("{} is still on {node} after 15 minutes", pod.name));
        }
        if pods.is_empty() || is_late || chance.percent(1) {
            self.world.apply(ScenarioStep::Uncordon(node));
            *drainer = None;
            return Ok(());
        }
        for pod in pods.iter().filter(|pod| !pod.terminating()) {
            self.world.apply(ScenarioStep::EvictByName(pod.key(), pod.uid.clone()));
            self.judge()?;
        }
        Ok(())
    }

    /// Lets a team or an autoscaler change a Deployment.
    fn disturb(&mut self, chance: &mut Chance) {
        let place = usize::try_from(chance.number(0, self.apps.len() as u64 - 1)).unwrap_or(0);
        let Some(app) = self.apps.get_mut(place).filter(|app| !app.is_broken) else { return };
        self.world.apply(match chance.number(0, 4) {
            0 | 1 => ScenarioStep::RollDeployment(app.key.clone()),
            2 | 3 => {
                let replicas = chance.int(0, 5);
                app.lowest_scale = app.lowest_scale.min(replicas).min(app.last.1);
                ScenarioStep::Scale(app.key.clone(), replicas)
            }
            _ => {
                app.is_broken = true;
                ScenarioStep::FailNewPods(
                    app.key.clone(),
                    chance.pick(&[NewPods::Crash, NewPods::LackImage]).copied(),
                )
            }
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
            let TraceEvent::PodPatched { process, patch } = fact else { continue };
            self.removals += usize::from(patch.step.name() == "removed");
            if patch.step.name() == "removed"
                && let Some(app) = self.apps.iter().find(|app| app.uid == patch.place.0)
                && let Some(node) = self.reprieved.take()
            {
                self.world.apply(ScenarioStep::Scale(app.key.clone(), app.last.1 + 1));
                self.world.apply(ScenarioStep::Uncordon(node.to_owned()));
            }
            if let MoveStep::HandOver { deployment, .. } = &patch.step {
                self.hand_overs.push(self.world.now());
                let cluster = self.world.store().cluster();
                let most = cluster.workload(&deployment.uid).map_or(0, |of| of.surge.max as usize);
                if cluster.extra_pods_of(&deployment.uid).count() > most {
                    return Err(format!("the move of {} begins beyond maxSurge", patch.pod.name));
                }
            }
            if self.kills {
                match process {
                    Some(process) => self.world.apply(ScenarioStep::Crash(process, Duration::from_secs(1))),
                    None => self.world.set_helper(Some(Helper::default())),
                }
            }
        }
        let (cluster, now) = (self.world.store().cluster(), self.world.now());
        for app in &mut self.apps {
            let replicas = cluster.workload(&app.uid).map_or(0, |of| of.replicas);
            let ready = cluster.count_pods_of(&app.uid).ready;
            let promised = (app.promise)(replicas.min(app.lowest_scale));
            if ready < app.last.0 && ready < promised {
                return Err(format!(
                    "{} has fallen to {ready} Ready pods at {now}, and its PDB promises {promised}",
                    app.key
                ));
            }
            if ready == replicas
                && cluster.pods_of(&app.uid).all(|pod| pod.ready && pod.is_active() && pod.moving.is_none())
            {
                app.lowest_scale = i32::MAX;
            }
            app.last = (ready, replicas);
            let old = cluster
                .extra_pods_of(&app.uid)
                .find(|pod| cluster.replica_set_of(pod).is_none_or(|set| set.replicas == 0));
            app.overdue_since = old.map(|_| app.overdue_since.unwrap_or(now));
            if let Some(pod) = old
                && app.overdue_since.is_some_and(|since| now.duration_since(since) > REACTION)
            {
                return Err(format!("{} has outlived its ReplicaSet at {now}", pod.name));
            }
        }
        Ok(())
    }
}
