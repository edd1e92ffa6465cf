//! Runs the trials of upgrades. Each worker has one copy of the cluster, which goes back to its start for the next trial.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use drainplan_explain::explain::{Clock, Explainer, Need};
use drainplan_model::api::names;
use drainplan_model::cluster::{BudgetKey, Cluster, NODE_POOL, Node, Pdb, Pod, Text};
use drainplan_planner::planner::{Helper, has_foreign_hold};

use super::workers::{Progress, Workers};
use crate::forecast::answer::upgrade::Effort;
use crate::forecast::courses::causes::Causes;
use crate::forecast::courses::limits::{self, Bounded, Limit};
use crate::forecast::courses::new_node::Image;
use crate::forecast::courses::upgrade::{Course, Run, Trial};
use crate::forecast::courses::{batches, drift, resolution, rolling};
use crate::forecast::question::pod_times::Learner;
use crate::forecast::question::pool::{Pool, UpgradeQuestion};
use crate::forecast::question::providers::Provider;
use crate::forecast::question::strategy::NewNodes;
use crate::simulate::Rewindable;

/// How many pods the whole simulations may move that only make an answer more precise. A large cluster has none of them.
pub const SPARE_PODS: usize = 5_000;

pub struct Simulator<'q> {
    pub question: &'q UpgradeQuestion,
    pub workers: &'q dyn Workers,
    pub learner: Learner<'q>,
    /// The cluster at the start, with budgets that are up to date.
    pub before: Arc<Cluster>,
    pools: &'q [Pool<'q>],
    idle: Mutex<Vec<Rewindable>>,
    effort: Mutex<Effort>,
    max_steps: u64,
}

impl<'q> Simulator<'q> {
    /// Prepares the upgrades of these pools.
    pub fn new(
        question: &'q UpgradeQuestion,
        pools: &'q [Pool<'q>],
        workers: &'q dyn Workers,
    ) -> Result<Self, Limit> {
        let learner = Learner::new(&question.cluster, &question.assumptions, question.now);
        let (world, max_steps) = new_world(question, pools, &learner)?;
        let (before, idle) = (Arc::clone(world.before()), Mutex::new(vec![world]));
        Ok(Self { question, workers, learner, before, pools, idle, effort: Mutex::default(), max_steps })
    }

    pub fn effort(&self) -> Effort {
        *lock(&self.effort)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns a copy of the cluster, and how many steps a simulation of it may take.
fn new_world(
    question: &UpgradeQuestion,
    pools: &[Pool<'_>],
    learner: &Learner<'_>,
) -> Result<(Rewindable, u64), Limit> {
    let names: BTreeSet<&Text> = pools.iter().flat_map(|pool| &pool.nodes).map(|node| &node.name).collect();
    let Bounded { mut cluster, max_steps } =
        limits::bound_for(&question.cluster, |node| names.contains(&node.name), question.now)?;
    for pool in pools.iter().filter(|pool| pool.provider == Provider::Karpenter) {
        pool.nodes.iter().for_each(|node| cluster.apply_node(as_karpenter_sees(node, pool.name)));
    }
    let timing = resolution::timing(&cluster, Duration::ZERO);
    Ok((Rewindable::new(question.now, timing, cluster, |pod| learner.times(pod)), max_steps))
}

/// The trials of one pool.
pub struct PoolTrials<'q> {
    pub simulator: &'q Simulator<'q>,
    pub cluster: &'q Cluster,
    pub pool: &'q Pool<'q>,
    /// The helper that runs during the trials, and the PDBs whose pods may need it.
    pub helper: Option<(Helper, Arc<BTreeSet<BudgetKey>>)>,
    /// If it is set, the caller only asks for the verdict, and which of these PDBs still hold the upgrade.
    pub asked: Option<&'q BTreeSet<BudgetKey>>,
    image: Option<Image<'q>>,
}

impl<'q> PoolTrials<'q> {
    pub fn new(simulator: &'q Simulator<'q>, pool: &'q Pool<'q>) -> Self {
        let image = Image::of(&simulator.before, pool, simulator.question.now);
        Self { simulator, cluster: &simulator.before, pool, helper: None, asked: None, image }
    }

    /// Returns how many whole simulations [`SPARE_PODS`] allows.
    pub fn spare(&self) -> usize {
        SPARE_PODS / self.cluster.pod_count_of_all().max(1)
    }

    /// Whether the helper would move or restart a pod that its PDB holds.
    pub fn gets_help(&self, pod: &Pod) -> bool {
        let Some((helper, _)) = &self.helper else { return false };
        let clock = Clock::new(self.simulator.question.now);
        let explainer = Explainer::without_memory(self.cluster, &clock);
        let restart = || explainer.restart_if_held(pod, &helper.policy_to_delete());
        explainer.gets_help(pod, Need::ExtraPod) || restart().is_some_and(|it| it.is_granted())
    }

    /// Runs several trials to their ends, on all workers.
    pub fn run_all(&self, trials: &[Trial<'_>], budgets: &[Pdb]) -> Result<Vec<Course>, Limit> {
        self.simulator.workers.map(trials, |trial| self.run(trial, budgets, &|_| false)).into_iter().collect()
    }

    /// Upgrades the pool with some changed budgets, until its end or until the causes that it has found are enough.
    pub fn run(
        &self,
        trial: &Trial<'_>,
        budgets: &[Pdb],
        is_enough: &dyn Fn(&Causes) -> bool,
    ) -> Result<Course, Limit> {
        let Self { simulator, pool, cluster: before, .. } = *self;
        let ended = simulator.effort().simulations;
        simulator.workers.report(Progress::Upgrade { pool: pool.name.to_owned(), ended });
        let idle = lock(&simulator.idle).pop();
        let mut copy = match idle {
            Some(copy) => copy,
            None => new_world(simulator.question, simulator.pools, &simulator.learner)?.0,
        };
        let world = copy.begin(trial.case.clone());
        if let Some((helper, helped)) = self.helper.clone() {
            world.help(helper, helped);
        }
        for budget in budgets {
            world.change_budget(budget.clone());
        }
        if trial.case.is_best {
            pool.nodes.iter().for_each(|node| world.finish_jobs_on(&node.name));
        }
        let (start, steps, image) = (world.now(), 0..simulator.max_steps, self.image.as_ref());
        let mut run =
            Run { pool, trial, before, image, world, start, steps, is_enough, course: Course::default() };
        match pool.strategy.new_nodes {
            NewNodes::WhenNeeded => drift::run(&mut run)?,
            NewNodes::Pool { successor, soak } => batches::run(&mut run, successor, soak)?,
            _ => rolling::run(&mut run)?,
        }
        lock(&simulator.effort).add(trial.is_whole(), run.steps.start);
        let course = Course {
            autoscaled_nodes: run.world.new_nodes(),
            preempted: run.world.preempted().cloned().collect(),
            doubts_met: run.world.doubts_met(),
            ..run.course
        };
        lock(&simulator.idle).push(copy);
        Ok(course)
    }
}

/// Returns a node with the label of its pool, and without the hold of a plan, which the plan lifts in time.
fn as_karpenter_sees(node: &Node, pool: &str) -> Node {
    let mut seen = node.clone();
    if !node.is_of_karpenter() {
        seen.labels = node.labels.with(NODE_POOL, Some(pool));
    }
    if !has_foreign_hold(node) {
        seen.annotations.remove(names::DO_NOT_DISRUPT);
    }
    seen
}
