//! Simulations with one change each. Several may run before their results are needed, which changes no result.

use drainplan_model::api::words::count;
use drainplan_model::api::{DrainPlan, IntOrPercent, NodeOrder, NodePhase};
use drainplan_model::cluster::Pdb;
use jiff::Timestamp;
use kube::ResourceExt as _;

use super::workers::{Progress, Workers};
use crate::forecast::courses::plan::{Course, run};
use crate::forecast::question::plan::Question;

/// No trial begins after so much work, which takes about ten seconds of a core. See [`Trials::work_of`].
pub const MAX_WORK: usize = 600_000;
/// A decision costs as much without any node in progress as these nodes add.
const BASE_NODES: usize = 20;

/// A change that may save time.
#[derive(Debug, Clone, PartialEq)]
pub enum Trial {
    /// This budget replaces the one with its name.
    Budget(Box<Pdb>),
    /// The fastest order, with so many nodes at once.
    Fastest(usize),
}

/// The numbers by which two courses are compared.
#[derive(Debug, Clone, Copy)]
pub struct Summary {
    pub ended_at: Option<Timestamp>,
    /// The largest number of nodes in progress.
    pub most_nodes: usize,
    done: usize,
    /// How many pods wait for a node at some time.
    without_room: usize,
}

impl Summary {
    pub fn of(course: &Course) -> Self {
        Self {
            ended_at: course.ended_at,
            most_nodes: course.most_nodes,
            done: course.nodes.values().filter(|node| node.phase == Some(NodePhase::Done)).count(),
            without_room: course.without_room.values().map(|unplaced| unplaced.pods).sum(),
        }
    }

    /// Returns how many seconds this course ends before another one; `None` if a node or a pod is worse off.
    pub fn saving_over(self, other: Self) -> Option<i64> {
        let is_safe = self.done >= other.done && self.without_room <= other.without_room;
        if !is_safe {
            return None;
        }
        Some(other.ended_at?.duration_since(self.ended_at?).as_secs())
    }
}

/// The trials of one forecast. Each runs at most once.
pub struct Trials<'a> {
    question: &'a Question,
    plan: &'a DrainPlan,
    workers: &'a dyn Workers,
    /// How many nodes the plan has, and how many nodes and pods it moves.
    nodes: usize,
    pub objects: usize,
    /// A trial has no summary if its simulation has met a limit.
    results: Vec<(Trial, Option<Summary>)>,
    /// The trials whose results were used. Only their work counts, so that the advice does not depend on the workers.
    used: Vec<Trial>,
    /// Whether a trial was left out for its cost.
    pub has_stopped: bool,
}

impl<'a> Trials<'a> {
    pub fn new(
        question: &'a Question,
        plan: &'a DrainPlan,
        course: &Course,
        workers: &'a dyn Workers,
    ) -> Self {
        let objects = course.nodes.keys().map(|node| 1 + question.cluster.pod_count(node)).sum();
        Self {
            question,
            plan,
            workers,
            nodes: course.nodes.len(),
            objects,
            results: Vec::new(),
            used: Vec::new(),
            has_stopped: false,
        }
    }

    /// Returns how many trials run at once.
    pub fn at_once(&self) -> usize {
        self.workers.count()
    }

    /// Runs trials together whose results will probably be needed. A single worker gains nothing by such a guess.
    pub fn prepare(&mut self, mut trials: Vec<Trial>) {
        let mut work = self.work();
        trials.retain(|trial| {
            let may_begin = work < MAX_WORK;
            work = work.saturating_add(self.work_of(trial));
            may_begin
        });
        if self.at_once() > 1 {
            self.run(trials);
        }
    }

    /// Whether the trial has run.
    pub fn has(&self, trial: &Trial) -> bool {
        self.results.iter().any(|(known, _)| known == trial)
    }

    /// Returns the result of a trial, and runs it first if necessary.
    pub fn get(&mut self, trial: &Trial) -> Option<Summary> {
        if !self.used.contains(trial) {
            if self.work() >= MAX_WORK {
                self.has_stopped = true;
                return None;
            }
            self.used.push(trial.clone());
        }
        self.run(vec![trial.clone()]);
        self.results.iter().find(|(known, _)| known == trial)?.1
    }

    fn work(&self) -> usize {
        self.used.iter().map(|trial| self.work_of(trial)).fold(0, usize::saturating_add)
    }

    /// Each pod and each node causes some decisions, and each decision looks at the nodes in progress.
    fn work_of(&self, trial: &Trial) -> usize {
        let at_once = match trial {
            Trial::Fastest(nodes) => *nodes,
            Trial::Budget(_) => self.plan.spec.max_concurrent_nodes(self.nodes),
        };
        self.objects.saturating_mul(BASE_NODES + at_once.min(self.nodes))
    }

    fn run(&mut self, mut trials: Vec<Trial>) {
        trials.retain(|trial| !self.has(trial));
        if trials.is_empty() {
            return;
        }
        let question = self.question;
        let plan = self.plan;
        self.workers.report(Progress::Advice(trials.iter().map(|trial| self.describe(trial)).collect()));
        let summaries = self.workers.map(&trials, |trial| simulate(question, plan, trial));
        self.results.extend(trials.into_iter().zip(summaries));
    }

    fn describe(&self, trial: &Trial) -> String {
        match trial {
            Trial::Budget(budget) => format!("budget {}/{}", budget.namespace, budget.name),
            Trial::Fastest(nodes) if self.plan.spec.is_fastest() => {
                format!("{} at once", count(*nodes, "node"))
            }
            Trial::Fastest(nodes) => format!("Fastest with {}", count(*nodes, "node")),
        }
    }
}

fn simulate(question: &Question, plan: &DrainPlan, trial: &Trial) -> Option<Summary> {
    let course = match trial {
        Trial::Budget(budget) => {
            let mut question = question.clone();
            question.cluster.apply_budget(Pdb::clone(budget));
            run(&question, plan)
        }
        Trial::Fastest(nodes) => {
            let (question, plan) = in_fastest_order(question, plan, Some(i32::try_from(*nodes).ok()?));
            run(&question, &plan)
        }
    };
    Some(Summary::of(&course.ok()?))
}

/// Returns the question and its plan with the fastest order, and with another number of nodes at once if one is given.
pub fn in_fastest_order(question: &Question, plan: &DrainPlan, nodes: Option<i32>) -> (Question, DrainPlan) {
    let mut plan = plan.clone();
    let pace = plan.spec.pace.get_or_insert_default();
    pace.order = Some(NodeOrder::Fastest);
    if let Some(nodes) = nodes {
        pace.max_concurrent_nodes = Some(IntOrPercent::Int(nodes));
    }
    let mut question = question.clone();
    if let Some(own) = question.plans.iter_mut().find(|other| other.name_any() == plan.name_any()) {
        own.clone_from(&plan);
    }
    (question, plan)
}
