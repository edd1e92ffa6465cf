//! Draws clusters with temporary faults.

use std::fmt;
use std::time::Duration;

use drainplan_model::api::{Eviction, PodPolicy, Unbudgeted};
use drainplan_model::cluster::{Amount, UnhealthyPolicy};
use drainplan_planner::planner::Settings;
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, NodeSetup, OwnerKind, ScenarioStep, Template, Timing, WorkloadSetup, World,
};

use super::super::chance::Chance;
use super::super::operators;
use super::super::run::{START, later};

/// Interval between two observations, from which the controller learns what lasts.
pub const LOOKS: Duration = Duration::from_secs(5);
/// Time from the check to the end. It is longer than any delay.
pub const RECOVERY: Duration = Duration::from_mins(20);
/// All faults end this long after the check.
const AILING: Duration = Duration::from_mins(3);
/// Number of nodes with room for all pods.
const SPARES: u32 = 6;

/// Everything that determines the messages and the events after them.
#[derive(Debug, Clone)]
pub struct Scenario {
    seed: u64,
    nodes: Vec<NodeSetup>,
    workloads: Vec<WorkloadSetup>,
    budgets: Vec<BudgetSetup>,
    /// All faults, with their time.
    acts: Vec<(Duration, ScenarioStep)>,
    pub policy: PodPolicy,
    /// When the messages about all pods are recorded.
    pub asked: Duration,
}

/// Returns a cluster from a seed.
pub fn scenario(seed: u64) -> Scenario {
    let mut chance = Chance::new(seed);
    let nodes: Vec<NodeSetup> = (0..chance.number(1, 4))
        .map(|number| {
            let capacity = u32::try_from(chance.number(3, 12)).unwrap_or(3);
            NodeSetup::new(&format!("node-{number}"), "old", capacity)
        })
        .collect();
    let mut workloads: Vec<WorkloadSetup> =
        (0..chance.number(1, 4)).map(|number| workload(&mut chance, number)).collect();
    let mut budgets = budgets(&mut chance, &workloads);
    let operated = chance.percent(15).then(|| operators::workload(&mut chance, 0));
    let operated = operated.filter(operators::moves_pods);
    let asked = if chance.percent(60) { chance.millis(500, 20_000) } else { chance.millis(20_000, 200_000) };
    let policy = if chance.percent(80) {
        let evict = Some(Eviction::Evict);
        PodPolicy { unmanaged: evict, empty_dir: evict, ..PodPolicy::default() }
    } else {
        PodPolicy::default()
    };
    let unbudgeted = chance.percent(25).then_some(Unbudgeted::OneAtATime);
    let policy = PodPolicy { unbudgeted, ..policy };
    let mut acts = Vec::new();
    for _ in 0..chance.number(0, 6) {
        acts.extend(ailment(&mut chance, &nodes, &workloads, asked));
    }
    if let Some(of) = workloads.iter().find(|of| of.kind == OwnerKind::Custom { has_scale: false })
        && of.replicas > 1
        && chance.percent(30)
    {
        // One of its pods is terminating and may not be replaced. Then the budget stays exhausted.
        budgets.retain(|budget| !budget.apps.is_empty() && !budget.apps.contains(&of.name));
        let mut budget = BudgetSetup::max_unavailable("shop", &of.name, 1);
        (budget.max_unavailable, budget.min_available) = (None, Some(Amount::Int(of.replicas - 1)));
        budgets.push(budget);
        let at = asked.saturating_sub(chance.millis(50, 1_000));
        acts.push((at, ScenarioStep::Scale(of.key(), of.replicas - 1)));
    }
    if let Some(operated) = operated {
        acts.extend(drained(&nodes, &operated, asked + AILING));
        // A budget over the whole namespace would be a second one for its pods.
        budgets.retain(|budget| !budget.apps.is_empty());
        workloads.push(operated);
    }
    // Without a controller manager, changes take no effect and dead kubelets are not noticed. Both would happen after
    // the check, and not be a recovery.
    if acts.iter().any(|(_, act)| matches!(act, ScenarioStep::ManagerStops)) {
        acts.retain(|(_, act)| !matches!(act, ScenarioStep::Scale(..) | ScenarioStep::KubeletDies(_)));
    }
    Scenario { seed, nodes, workloads, budgets, acts, policy, asked }
}

/// Cordons all nodes and requests evictions, so that operators move all pods that they will ever move.
fn drained(nodes: &[NodeSetup], operated: &WorkloadSetup, from: Duration) -> Vec<(Duration, ScenarioStep)> {
    let cordons = nodes.iter().map(|node| (from, ScenarioStep::Cordon(node.name.clone())));
    let pods = usize::try_from(operated.replicas).unwrap_or(1);
    let rounds = (1..12_u32).map(|round| from + Duration::from_mins(1) * round);
    let asks =
        rounds.flat_map(|at| (0..pods).map(move |pod| (at, ScenarioStep::EvictPod(operated.key(), pod))));
    cordons.chain(asks).collect()
}

fn workload(chance: &mut Chance, number: u64) -> WorkloadSetup {
    let name = format!("app-{number}");
    let kind = match chance.number(0, 19) {
        0..=6 => OwnerKind::Deployment,
        7 => OwnerKind::ReplicaSet,
        8..=10 => OwnerKind::StatefulSet { parallel: chance.percent(50) },
        11 | 12 => OwnerKind::Job,
        13 | 14 => OwnerKind::DaemonSet,
        15 | 16 => OwnerKind::Custom { has_scale: chance.percent(60) },
        17 | 18 => OwnerKind::Nobody,
        _ => OwnerKind::Kubelet,
    };
    let mut template = Template::new(&name);
    template.ready = Delay::After(chance.millis(50, 40_000));
    template.terminates = Delay::After(chance.millis(20, 10_000));
    template.empty_dir = chance.percent(10);
    template.spread = chance.percent(10);
    if kind == OwnerKind::Job && chance.percent(60) {
        template.completes = Delay::After(chance.millis(5_000, 300_000));
    }
    WorkloadSetup { kind, template, ..WorkloadSetup::deployment("shop", &name, chance.int(1, 5)) }
}

fn budgets(chance: &mut Chance, workloads: &[WorkloadSetup]) -> Vec<BudgetSetup> {
    let mut budgets = Vec::new();
    for workload in workloads {
        if chance.percent(80) {
            budgets.push(budget(chance, vec![workload.name.clone()], workload.replicas, &workload.name));
        }
        if chance.percent(6) {
            let name = format!("{}-again", workload.name);
            budgets.push(budget(chance, vec![workload.name.clone()], workload.replicas, &name));
        }
    }
    if chance.percent(25) {
        // A budget over several owners, or over the whole namespace.
        let some = workloads.iter().filter(|_| chance.percent(60)).map(|of| of.name.clone()).collect();
        let pods = workloads.iter().map(|of| of.replicas).sum();
        budgets.push(budget(chance, some, pods, "wide"));
    }
    budgets
}

fn budget(chance: &mut Chance, apps: Vec<String>, pods: i32, name: &str) -> BudgetSetup {
    let mut budget = BudgetSetup::max_unavailable("shop", name, 1);
    budget.apps = apps;
    let most = u32::try_from(pods).unwrap_or(1) + 1;
    let percent = |chance: &mut Chance| Amount::Text(format!("{}%", chance.number(0, 100)).into());
    match chance.number(0, 19) {
        0..=5 => {}
        6..=8 => budget.max_unavailable = Some(Amount::Int(0)),
        9..=11 => budget.max_unavailable = Some(percent(chance)),
        12 => budget.max_unavailable = None,
        13..=15 => (budget.max_unavailable, budget.min_available) = (None, Some(percent(chance))),
        _ => {
            (budget.max_unavailable, budget.min_available) = (None, Some(Amount::Int(chance.int(0, most))));
        }
    }
    if chance.percent(30) {
        budget.unhealthy_policy = UnhealthyPolicy::AlwaysAllow;
    }
    budget
}

/// Returns a fault that is present at the check, and the act that ends it.
fn ailment(
    chance: &mut Chance,
    nodes: &[NodeSetup],
    workloads: &[WorkloadSetup],
    asked: Duration,
) -> Vec<(Duration, ScenarioStep)> {
    let at = chance.millis(0, u64::try_from(asked.as_millis()).unwrap_or(0));
    let until = asked + chance.millis(0, u64::try_from(AILING.as_millis()).unwrap_or(0));
    let (Some(workload), Some(node)) = (chance.pick(workloads), chance.pick(nodes)) else {
        return Vec::new();
    };
    let (workload, node) = (workload.key(), node.name.clone());
    match chance.number(0, 11) {
        0..=5 => vec![(at, ScenarioStep::PodFails(workload, chance.count(0, 4), until.saturating_sub(at)))],
        6 => vec![(at, ScenarioStep::DeletePod(workload, chance.count(0, 4)))],
        // Often its controller has not reacted yet at the check.
        7 => {
            let just = asked.saturating_sub(chance.millis(0, 15));
            let at = if chance.percent(50) { just } else { at };
            vec![(at, ScenarioStep::Scale(workload, chance.int(0, 5)))]
        }
        8 => vec![(at, ScenarioStep::ManagerStops), (until, ScenarioStep::ManagerStarts)],
        9 => vec![(at, ScenarioStep::SchedulerStops), (until, ScenarioStep::SchedulerStarts)],
        // The pods must already be unready at the check, not become unready later.
        10 if asked > at + Timing::default().unreachable => {
            vec![(at, ScenarioStep::KubeletDies(node.clone())), (until, ScenarioStep::KubeletReturns(node))]
        }
        _ => vec![(at, ScenarioStep::Cordon(node))],
    }
}

impl Scenario {
    /// Returns the cluster at the start, with all planned events.
    pub fn world(&self) -> World {
        let mut world = World::new(START, Timing::default(), Settings::default(), self.seed);
        for node in &self.nodes {
            world.add_node(node);
        }
        // These nodes exist from the start, because a DaemonSet has one pod per node.
        for number in 0..SPARES {
            let name = format!("spare-{number}");
            world.add_node(&NodeSetup { cordoned: true, ..NodeSetup::new(&name, "old", 30) });
            world.schedule(later(START, self.asked + AILING), ScenarioStep::Uncordon(name));
        }
        for workload in &self.workloads {
            world.add_workload(workload.clone());
        }
        for budget in &self.budgets {
            world.add_budget(budget);
        }
        for (at, act) in &self.acts {
            world.schedule(later(START, *at), act.clone());
        }
        world.schedule(later(START, self.asked + AILING), ScenarioStep::FaultsStop);
        world
    }

    /// Returns the smallest scenario for which `like` is true.
    pub fn shrunk(&self, like: impl Fn(&Self) -> bool) -> Self {
        let mut best = self.clone();
        loop {
            let smaller = best.parts().into_iter().find(|smaller| like(smaller));
            match smaller {
                Some(smaller) => best = smaller,
                None => return best,
            }
        }
    }

    /// Returns all scenarios with one part less.
    fn parts(&self) -> Vec<Self> {
        let mut parts = Vec::new();
        let mut without = |count: usize, change: &dyn Fn(&mut Self, usize)| {
            for at in 0..count {
                let mut less = self.clone();
                change(&mut less, at);
                parts.push(less);
            }
        };
        without(self.acts.len(), &|of, at| drop(of.acts.remove(at)));
        without(self.workloads.len(), &|of, at| drop(of.workloads.remove(at)));
        without(self.budgets.len(), &|of, at| drop(of.budgets.remove(at)));
        without(self.nodes.len(), &|of, at| drop(of.nodes.remove(at)));
        let many = |at: usize| self.workloads.get(at).is_some_and(|of| of.replicas > 1);
        let fewer = (0..self.workloads.len()).filter(|at| many(*at)).collect::<Vec<_>>();
        without(fewer.len(), &|of, at| of.workloads[fewer[at]].replicas -= 1);
        parts
    }
}

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "seed {}, asked after {:?}, {:?}", self.seed, self.asked, self.policy)?;
        self.nodes.iter().try_for_each(|node| writeln!(f, "node     {node:?}"))?;
        self.workloads.iter().try_for_each(|workload| writeln!(f, "workload {workload:?}"))?;
        self.budgets.iter().try_for_each(|budget| writeln!(f, "budget   {budget:?}"))?;
        let mut acts: Vec<_> = self.acts.iter().collect();
        acts.sort_by_key(|(at, _)| *at);
        acts.into_iter().try_for_each(|(at, act)| writeln!(f, "at {:>7.3} s {act:?}", at.as_secs_f64()))
    }
}
