//! Invariants 12 and 13: each Job runs once and none is left out, and no node is started before the checks allow it.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{
    DrainPlan, JobPhase, JobStatus, JobStep, NodePhase, NodeReason, NodeStatus, PlanPhase,
};
use drainplan_model::cluster::{Claim, Node};
use drainplan_planner::planner::NodeChange;
use drainplan_simulate::simulate::{ScenarioStep, TraceEvent, World};
use jiff::Timestamp;
use kube::ResourceExt as _;

use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    ONCE = "12 a Job runs once for each start of a node";
    LEFT_OUT = "12 no Job is left out";
    IN_ORDER = "12 the Jobs of a node run one after the other, and its pods stay away from its maintenance";
    ALONE = "12 no plan starts a node while the Job for its maintenance runs, also after its deadline";
    CHECKED = "13 a plan goes on only when its checks have passed after their time";
}

/// A plan's name, and a node.
type Key = (String, String);

#[derive(Default)]
pub struct Hooks {
    /// The Jobs since the last start of each node, and when they end or are stopped.
    started: BTreeMap<Key, BTreeMap<JobStep, Timestamp>>,
    /// Nodes whose `beforeDrain` is not undone.
    owed: BTreeSet<Key>,
    /// When each plan has last released a node that was done.
    released: BTreeMap<String, Timestamp>,
    /// Since when each failing query fails.
    failing: BTreeMap<String, Timestamp>,
}

impl Hooks {
    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        let now = world.now();
        match fact {
            TraceEvent::JobStarted { plan, job, ends_at } => {
                return self.job_started(world, plan, job, *ends_at);
            }
            TraceEvent::StatusWritten { before: Some(before), plan, .. } => {
                return self.written(now, before, plan);
            }
            TraceEvent::NodePatched { change, before, after, .. } => {
                return self.patched(world, change, before, after);
            }
            TraceEvent::StepApplied(ScenarioStep::SetFailing(query, true)) => {
                _ = self.failing.entry(query.clone()).or_insert(now);
            }
            TraceEvent::StepApplied(ScenarioStep::SetFailing(query, false)) => _ = self.failing.remove(query),
            TraceEvent::StepApplied(ScenarioStep::CreatePlan(plan)) => {
                _ = self.released.remove(&plan.name_any());
            }
            TraceEvent::StepApplied(ScenarioStep::DeleteJobs) => {
                self.started.values_mut().flat_map(BTreeMap::values_mut).for_each(|end| *end = now.min(*end));
            }
            _ => {}
        }
        Ok(())
    }

    fn job_started(&mut self, world: &World, plan: &str, job: &JobStatus, ends_at: Timestamp) -> Verdict {
        let key = (plan.to_owned(), job.node.clone());
        let of_node = self.started.entry(key.clone()).or_default();
        hold(IN_ORDER, of_node.values().all(|end| *end <= world.now()), || {
            format!("{job:?} starts beside {of_node:?}")
        })?;
        hold(ONCE, of_node.insert(job.step, ends_at).is_none(), || format!("{job:?} starts again"))?;
        let undoes =
            world.store().plan(plan).is_some_and(|plan| plan.spec.job(JobStep::AfterReturn).is_some());
        match job.step {
            JobStep::BeforeDrain if undoes => drop(self.owed.insert(key)),
            JobStep::AfterReturn => drop(self.owed.remove(&key)),
            _ => {}
        }
        Ok(())
    }

    fn written(&mut self, now: Timestamp, before: &DrainPlan, plan: &DrainPlan) -> Verdict {
        let Some(status) = &plan.status else { return Ok(()) };
        let key = |node: &str| (plan.name_any(), node.to_owned());
        for job in status.jobs.iter().filter(|job| job.phase == JobPhase::Failed) {
            if job.step == JobStep::BeforeDrain {
                // The plan has reported the Job, and deletes it if it runs. The other Jobs go on.
                let of_node = self.started.entry(key(&job.node)).or_default();
                of_node.entry(job.step).and_modify(|end| *end = now.min(*end));
            }
            if job.step == JobStep::AfterReturn {
                self.owed.remove(&key(&job.node));
            }
        }
        let old = |name: &str| before.status.iter().flat_map(|old| &old.nodes).find(|node| node.name == name);
        for node in &status.nodes {
            let was = old(&node.name).map(|old| old.phase);
            if node.phase == NodePhase::Draining && was != Some(NodePhase::Draining) {
                hold(LEFT_OUT, !self.owed.contains(&key(&node.name)), || {
                    format!("{} starts without afterReturn", node.name)
                })?;
                hold(ALONE, !self.is_maintained(&node.name, now), || {
                    format!("{} starts beside {:?}", node.name, self.started)
                })?;
                self.started.remove(&key(&node.name));
                self.goes_on(plan, node.started_at.as_ref().map_or(now, |at| at.0), now)?;
            } else if node.phase == NodePhase::Done && was.is_some_and(NodePhase::is_in_progress) {
                self.is_done(now, plan, node)?;
            }
        }
        let completes = |plan: &DrainPlan| {
            plan.status.as_ref().is_some_and(|status| status.phase == Some(PlanPhase::Completed))
        };
        if completes(plan) && !completes(before) && !plan.spec.repeats() && status.last_run.is_none() {
            self.goes_on(plan, status.finished_at.as_ref().map_or(now, |at| at.0), now)?;
        }
        Ok(())
    }

    /// Whether the Job of any plan for the maintenance of a node runs.
    fn is_maintained(&self, node: &str, now: Timestamp) -> bool {
        let mut of_node = self.started.iter().filter(|((_, name), _)| name == node);
        of_node.any(|(_, ends)| ends.get(&JobStep::Maintenance).is_some_and(|end| *end > now))
    }

    fn is_done(&self, now: Timestamp, plan: &DrainPlan, node: &NodeStatus) -> Verdict {
        if node.message.as_deref() == Some("the Node object was deleted") {
            return Ok(());
        }
        let started = self.started.get(&(plan.name_any(), node.name.clone()));
        let has_ended =
            |step: &JobStep| started.and_then(|started| started.get(step)).is_some_and(|end| *end <= now);
        // A node whose signal has returned is only drained.
        let is_kept_out = node.reason.as_deref() == Some(NodeReason::SignalReturned.as_str());
        let missing = JobStep::ALL
            .into_iter()
            .filter(|step| !is_kept_out || *step == JobStep::BeforeDrain)
            .filter(|step| plan.spec.job(*step).is_some())
            .find(|step| !has_ended(step));
        hold(LEFT_OUT, missing.is_none(), || format!("{} is done without {missing:?}", node.name))
    }

    /// `decided` is the time of the decision, cut to whole seconds.
    fn goes_on(&self, plan: &DrainPlan, decided: Timestamp, now: Timestamp) -> Verdict {
        let Some(released) = self.released.get(&plan.name_any()).filter(|at| **at < decided) else {
            return Ok(());
        };
        plan.spec.checks.iter().try_for_each(|check| {
            let earliest = *released + check.duration();
            let has_failed_since = self.failing.get(&check.name).is_some_and(|since| *since < earliest);
            hold(CHECKED, now >= earliest && !has_failed_since, || {
                format!("{check:?}, released at {released}, {:?}", self.failing)
            })
        })
    }

    fn patched(&mut self, world: &World, change: &NodeChange, before: &Node, after: &Node) -> Verdict {
        let claim = Claim::on(after).or_else(|| Claim::on(before));
        let plan = claim.and_then(|claim| {
            world.store().plan(claim.plan).filter(|plan| plan.uid().as_deref() == Some(claim.uid))
        });
        let Some(plan) = plan else { return Ok(()) };
        let started = self.started.get(&(plan.name_any(), after.name.to_string()));
        let end = |step| started.and_then(|started| started.get(&step)).copied();
        match change {
            NodeChange::Claim { .. } if plan.spec.job(JobStep::BeforeDrain).is_some() => {
                let is_prepared = end(JobStep::BeforeDrain).is_some_and(|end| end <= world.now());
                hold(LEFT_OUT, is_prepared, || {
                    format!("{} is cordoned before beforeDrain has ended", after.name)
                })
            }
            NodeChange::Uncordon | NodeChange::UncordonEarly | NodeChange::AnnounceMaintenance { .. } => {
                let nodes = plan.status.iter().flat_map(|status| &status.nodes);
                if nodes.into_iter().any(|node| *node.name == *after.name && node.phase == NodePhase::Done) {
                    self.released.insert(plan.name_any(), world.now());
                }
                let is_running = end(JobStep::Maintenance).is_some_and(|end| end > world.now());
                hold(IN_ORDER, !is_running, || format!("{change:?} on {} while its Job runs", after.name))
            }
            _ => Ok(()),
        }
    }

    pub fn judge_the_end(&self) -> Verdict {
        hold(LEFT_OUT, self.owed.is_empty(), || format!("no afterReturn has followed for {:?}", self.owed))
    }
}
