//! One drain in one random cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use drainplan_model::api::{DrainPlan, Problem, WaitFor, names};
use drainplan_model::cluster::{NODE_POOL, Text};
use drainplan_planner::planner::{Helper, Settings, impact_as_problems, selects};
use drainplan_simulate::forecast::upgrade::{self, Changes, Provider, UpgradeQuestion};
use drainplan_simulate::forecast::{Assumptions, OneByOne};
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, MaintenanceSetup, NodeSetup, OwnerKind, ScenarioStep, Timing, Work, WorkloadSetup,
    World,
};
use serde_json::json;

use super::judge::{JOB, LOSSES, Watched};
use super::ways::{PLAN, Way, moves_pods};
use crate::chance::Chance;
use crate::observer::Observer;
use crate::promises::Sight;
use crate::run::{START, later};

const ROOMY: u32 = 32;
/// The time for a run, and for the pods to settle after it.
const RUN: Duration = Duration::from_hours(6);
const SETTLING: Duration = Duration::from_mins(5);
/// The time for a drain without a plan in the cluster, and between two rounds of its evictions.
const DRAIN: Duration = Duration::from_mins(10);
const RETRY: Duration = Duration::from_secs(5);

pub struct Trial {
    world: World,
    chance: Chance,
    way: Way,
    plan: DrainPlan,
    nodes: Vec<String>,
    workloads: Vec<Watched>,
    has_room: bool,
    preview: Vec<Problem>,
}

impl Trial {
    /// Draws clusters until one has a node for each pod.
    pub fn draw(seed: u64, way: Way, plan: &DrainPlan) -> Self {
        let mut chance = Chance::new(seed);
        loop {
            let settings =
                Settings { helper: (way == Way::Helper).then(Helper::default), ..Settings::default() };
            let mut world = World::new(START, Timing::default(), settings, seed);
            let has_room = chance.percent(40) || way.needs_shut_budgets();
            let nodes: Vec<String> = (0..chance.number(2, 5)).map(|number| format!("n{number}")).collect();
            for name in &nodes {
                let cpus = if has_room { ROOMY } else { *chance.pick(&[3, 4, 6]).expect("a size") };
                world.add_node(&node(name, cpus, plan));
            }
            let setups: Vec<_> =
                (0..chance.number(2, 5)).map(|number| workload(&mut chance, number, &nodes)).collect();
            for setup in &setups {
                world.add_workload(setup.clone());
                add_budgets(&mut world, &mut chance, way, setup);
            }
            world.run(later(START, Duration::from_mins(6)));
            if world.store().pods().all(|pod| pod.ready) {
                let workloads = setups.into_iter().map(|setup| Watched::new(&world, setup)).collect();
                let (plan, preview) = (plan.clone(), Vec::new());
                return Self { world, chance, way, plan, nodes, workloads, has_room, preview };
            }
        }
    }

    /// Runs the drain. Returns how many pods it has moved, or the first broken promise.
    pub fn play(mut self) -> Result<usize, String> {
        match self.way {
            Way::Provider => self.ask_provider()?,
            Way::Helper => self.help_drainer()?,
            Way::Command => self.run_command()?,
            Way::Plan | Way::Move | Way::Deadline => self.run_plan()?,
        }
        Ok(self.workloads.iter().map(Watched::stopped_pods).sum())
    }

    fn ask_provider(&self) -> Result<(), String> {
        let question = UpgradeQuestion {
            cluster: self.world.store().cluster().clone(),
            now: self.world.now(),
            provider: Some(Provider::Gke),
            settings: Vec::new(),
            changes: Changes::default(),
            assumptions: Assumptions::default(),
        };
        let report = upgrade::forecast(&question, &OneByOne).map_err(|why| why.to_string())?;
        let problems = report.pools.iter().flat_map(|pool| &pool.problems);
        let preview: Vec<Problem> = problems.map(|it| it.problem.clone()).collect();
        for workload in &self.workloads {
            workload.data().into_iter().try_for_each(|loss| workload.is_foreseen(loss, &preview))?;
        }
        Ok(())
    }

    /// The drainer evicts only pods with a PDB, so each pod that leaves has had help. It decides about emptyDir volumes, unless two PDBs
    /// refuse each of its evictions.
    fn help_drainer(&mut self) -> Result<(), String> {
        for workload in &mut self.workloads {
            let pods = self.world.pods_of(&workload.setup.key());
            if pods.iter().all(|pod| self.world.store().cluster().budgets_of(pod).count() == 1) {
                workload.allowed.insert("EmptyDir");
            }
        }
        self.world.add_process();
        self.world.apply(ScenarioStep::Cordon("n0".to_owned()));
        let end = later(self.world.now(), DRAIN);
        while self.world.now() < end {
            let cluster = self.world.store().cluster();
            let guarded = cluster.pods_on("n0").filter(|pod| cluster.budgets_of(pod).next().is_some());
            for pod in guarded.cloned().collect::<Vec<_>>() {
                self.world.apply(ScenarioStep::EvictByName(pod.key(), pod.uid.clone()));
            }
            self.world.run(later(self.world.now(), RETRY));
            self.look()?;
        }
        Ok(())
    }

    fn run_command(&mut self) -> Result<(), String> {
        self.plan.spec.pods.get_or_insert_default().is_command = true;
        self.write_rules();
        // As `kubectl drain`, the command waits for no Job.
        for workload in &mut self.workloads {
            workload.allowed.insert(JOB);
        }
        self.world.apply(ScenarioStep::Drain(Box::new(self.plan.clone()), DRAIN));
        let end = later(self.world.now(), DRAIN);
        while self.world.step(end) {
            self.look()?;
            self.workloads.iter().try_for_each(|workload| self.loses_one_node(&workload.setup))?;
        }
        Ok(())
    }

    fn loses_one_node(&self, workload: &WorkloadSetup) -> Result<(), String> {
        let cluster = self.world.store().cluster();
        let pods = self.world.pods_of(&workload.key());
        let leaving = pods.iter().filter(|pod| pod.terminating() && cluster.budgets_of(pod).next().is_none());
        let nodes: BTreeSet<_> = leaving.map(|pod| &pod.node).collect();
        if workload.kind == OwnerKind::Deployment && nodes.len() > 1 {
            return Err(format!("{} loses the pods of {} nodes at once", workload.key(), nodes.len()));
        }
        Ok(())
    }

    fn run_plan(&mut self) -> Result<(), String> {
        if self.way == Way::Plan && self.chance.percent(30) {
            self.add_idle_autoscaler();
        }
        self.write_rules();
        self.begin_plan();
        let mut observer = Observer::new(Sight::Timely);
        let mut until = later(self.world.now(), RUN);
        while self.world.step(until) {
            observer.look(&mut self.world).map_err(|why| why.to_string())?;
            self.look()?;
            self.workloads.iter().try_for_each(|workload| self.keeps_ready_pod(workload))?;
            let status = self.world.store().plan(PLAN).and_then(|plan| plan.status.as_ref());
            if status.is_some_and(|status| status.finished_at.is_some() || status.run_has_ended()) {
                until = until.min(later(self.world.now(), SETTLING));
            }
        }
        let is_accepted = |workload: &&Watched| {
            // A skipped pod stops with its node, and a tied one needs the node whose deletion its rule allows.
            workload.is_skipped || (workload.setup.template.tied && workload.allowed.contains("NodeData"))
        };
        let counted = self.workloads.iter().filter(|workload| !is_accepted(workload));
        let mut pods = counted.flat_map(|workload| self.world.pods_of(&workload.setup.key()));
        match pods.find(|pod| pod.node.is_none()) {
            Some(pod) if !self.plan.spec.nodes.watches_faults() => {
                Err(format!("pod {} is left without a node", pod.name))
            }
            _ => Ok(()),
        }
    }

    /// Adds a pod of cluster-autoscaler that never adds a node, on a small node that the plan leaves in service.
    fn add_idle_autoscaler(&mut self) {
        self.world.add_node(&NodeSetup::new("system", "system", 2));
        let mut autoscaler = WorkloadSetup::deployment("kube-system", "cluster-autoscaler", 1);
        (autoscaler.placed, autoscaler.template.requests) = (vec!["system".to_owned()], 2);
        self.world.add_workload(autoscaler);
        self.world.run(later(self.world.now(), RETRY));
    }

    /// Gives some workloads a rule, and then asks for the preview of the plan.
    fn write_rules(&mut self) {
        let Self { chance, plan, .. } = self;
        let has_rules = moves_pods(plan) && chance.percent(70);
        // A plan for Karpenter cannot skip pods, and the observer expects an empty node for each reboot by the component.
        let may_skip = plan.spec.method().evicts && !plan.spec.reboots_if_required();
        for workload in self.workloads.iter_mut().filter(|_| has_rules) {
            let mut rule = json!({"podSelector": {"matchLabels": {"app": workload.setup.name}}});
            let allowed: Vec<_> = LOSSES.into_iter().filter(|_| chance.percent(35)).collect();
            if !allowed.is_empty() {
                rule["allow"] = json!(allowed);
                workload.allowed.extend(allowed);
            }
            match chance.number(0, 3) {
                0 => {
                    (rule["action"], rule["order"]) = (json!("Evict"), json!(10));
                    workload.allowed.insert(JOB);
                }
                1 if may_skip && workload.setup.kind != OwnerKind::Job => {
                    rule["action"] = json!("Skip");
                    workload.is_skipped = true;
                }
                _ if rule["allow"].is_null() => continue,
                _ => {}
            }
            let rule = serde_json::from_value(rule).expect("a rule");
            plan.spec.pods.get_or_insert_default().rules.insert(0, rule);
        }
        let cluster = self.world.store().cluster();
        let nodes = cluster.nodes().filter(|node| selects(&plan.spec.nodes, node)).map(|node| &*node.name);
        self.preview = impact_as_problems(cluster, &plan.spec, nodes, &Settings::default(), self.world.now());
    }

    /// Applies the plan, and gives its nodes the need that it waits for.
    fn begin_plan(&mut self) {
        let Self { world, chance, nodes, .. } = self;
        let spec = &self.plan.spec;
        let work = match spec.wait_for() {
            WaitFor::Reboot => Work::Reboot,
            WaitFor::Upgrade => Work::Upgrade,
            WaitFor::Deletion | WaitFor::Replacement => Work::Delete,
            WaitFor::Release | WaitFor::Nothing => Work::Release,
        };
        // Nobody promises that a deleted node gets a successor.
        let well =
            if work == Work::Delete && chance.percent(50) { Delay::Never } else { Delay::millis(5_000) };
        let begins = if spec.reboots_if_required() { Delay::Never } else { Delay::millis(1_000) };
        world.set_maintenance(PLAN, MaintenanceSetup { begins, work, takes: Duration::from_mins(1), well });
        if spec.method().follows_drift {
            world.drift(&[], Delay::millis(45_000), 1);
        }
        world.add_process();
        world.apply(ScenarioStep::CreatePlan(Box::new(self.plan.clone())));
        world.run(later(
            world.now(),
            Duration::from_millis(if spec.method().follows_drift { 30_000 } else { 0 }),
        ));
        let Some(signal) = spec.nodes.when.first() else { return };
        if let Some(condition) = &signal.condition {
            world.apply(ScenarioStep::SetCondition(nodes[0].clone(), condition.clone(), true));
        } else if signal.label.as_deref() == Some(names::REBOOT_REQUIRED) {
            for node in nodes {
                world.apply(ScenarioStep::RequireReboot(node.clone()));
            }
        } else {
            world.drift(
                &nodes.iter().map(|node| Text::from(&**node)).collect::<Vec<_>>(),
                Delay::millis(45_000),
                1,
            );
        }
    }

    fn look(&mut self) -> Result<(), String> {
        for workload in &mut self.workloads {
            workload.look(&self.world);
            for loss in workload.losses(&self.world) {
                if !workload.allowed.contains(loss) {
                    return Err(format!(
                        "{} has lost {loss}, which nobody has allowed",
                        workload.setup.key()
                    ));
                }
                if self.way != Way::Helper {
                    workload.is_foreseen(loss, &self.preview)?;
                }
            }
        }
        Ok(())
    }

    fn keeps_ready_pod(&self, workload: &Watched) -> Result<(), String> {
        let Watched { setup, is_skipped, .. } = workload;
        let is_replicated = setup.kind == OwnerKind::Deployment && setup.replicas > 1;
        let is_evicted = self.way != Way::Deadline
            && self.plan.spec.method().evicts
            && moves_pods(&self.plan)
            && !is_skipped;
        let is_down = || !self.world.pods_of(&setup.key()).iter().any(|pod| pod.ready && !pod.terminating());
        if self.has_room && is_replicated && is_evicted && is_down() {
            return Err(format!("{} has no Ready pod", setup.key()));
        }
        Ok(())
    }
}

/// Returns a node that the plan selects.
fn node(name: &str, cpus: u32, plan: &DrainPlan) -> NodeSetup {
    let mut node = NodeSetup::new(name, "workers", cpus);
    let mut labels = BTreeMap::from_iter(node.labels);
    labels.extend(plan.spec.nodes.selector.iter().flat_map(|selector| selector.match_labels.clone()));
    assert_eq!(labels.contains_key(NODE_POOL), plan.spec.method().follows_drift);
    node.labels = labels.into_iter().collect();
    node
}

fn workload(chance: &mut Chance, number: u64, nodes: &[String]) -> WorkloadSetup {
    let mut workload = WorkloadSetup::deployment("shop", &format!("app-{number}"), chance.int(1, 3));
    let template = &mut workload.template;
    template.requests = if chance.percent(25) { 2 } else { 1 };
    let longest_start = if chance.percent(25) { 300_000 } else { 30_000 };
    template.ready = Delay::After(chance.millis(500, longest_start));
    match chance.number(0, 14) {
        0 | 1 => template.empty_dir = true,
        2 => template.host_data = true,
        3 => {
            (template.host_data, template.tied, template.requests) = (true, true, 0);
            workload.kind = OwnerKind::StatefulSet { parallel: true };
            workload.placed = (0..workload.replicas).filter_map(|_| chance.pick(nodes).cloned()).collect();
        }
        4 => template.protected = true,
        5 => {
            template.empty_dir = chance.percent(50);
            workload.kind = OwnerKind::Nobody;
        }
        6..9 => {
            template.retries = chance.pick(&[0, 0, 1, 2]).copied();
            template.completes = Delay::After(chance.millis(480_000, 2_400_000));
            workload.kind = OwnerKind::Job;
        }
        _ => {}
    }
    workload
}

fn add_budgets(world: &mut World, chance: &mut Chance, way: Way, workload: &WorkloadSetup) {
    if matches!(workload.kind, OwnerKind::Job | OwnerKind::Nobody) {
        return;
    }
    if way.needs_shut_budgets() {
        let budget = BudgetSetup::max_unavailable("shop", &workload.name, 0);
        world.add_budget(&budget);
        if chance.percent(30) {
            world.add_budget(&BudgetSetup { name: format!("{}-too", workload.name), ..budget });
        }
    } else if chance.percent(25) {
        world.add_budget(&BudgetSetup::max_unavailable("shop", &workload.name, 1));
    }
}
