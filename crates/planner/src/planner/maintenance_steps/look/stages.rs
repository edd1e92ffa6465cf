//! How far has the work on a node come? Its stages are load balancers, the Job, the awaited work, the return, and the last Job.
//!
//! Say a plan waits for a reboot, and another member of the control plane is down. The stage is `Work`, and the gate is an [`Obstacle`],
//! so nobody is called. When the gate opens, the tools get the label. After the boot the stage is `NotReady`, and then `NodePods`.
//! A started Job is a request as the label is, and waits for the same obstacles.

use drainplan_model::api::{
    JobPhase, JobStep, Message, NodeReason, NodeSignal, NodeStage, Problem, Then, WaitFor, WarningReason,
    after, compose, names,
};
use drainplan_model::cluster::{Claim, Node, Pod};
use jiff::{SignedDuration, Timestamp};

use super::awaited_work::AwaitedWork;
use super::return_check::{self, NotHealthy};
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::hold::{Hold, Moment};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates;
use crate::planner::maintenance::request::{self, WorkRequest};
use crate::planner::maintenance_steps::begun::{self, has_started_job, is_job_to_come};
use crate::planner::maintenance_steps::subject::{Call, Subject, reboot_delay};
use crate::planner::messages::{self, remedies};
use crate::planner::needs::selection::{fault_on, shows};
use crate::planner::node_step::jobs::{self, Unfinished};
use crate::planner::node_step::step::Step;
use crate::planner::pods::judge;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::next_second;
use crate::planner::stored::{self, keepers, marks};

/// A node never starts again for a shorter wait. The heartbeats of a control plane, for example, delay every attempt.
const USUAL_WAIT: SignedDuration = SignedDuration::from_mins(1);

/// The progress of a maintenance, with a sentence.
pub enum Progress {
    Over(String),
    Waiting(NodeStage, Option<NodeReason>, Message),
    /// A Job has failed.
    Failed(NodeStage, Message),
    /// The request could be given now, but the work would not have enough time.
    TooLate,
}

/// The progress of the work, and what may be done for it now.
pub struct Report {
    pub progress: Progress,
    pub call: Call,
    /// Whether a closed gate, or a pod that another drain would remove, holds back the request.
    pub is_gated: bool,
}

impl From<Progress> for Report {
    fn from(progress: Progress) -> Self {
        Self { progress, call: Call::Nobody, is_gated: false }
    }
}

/// How far a maintenance has come. The sentences say what the plan waits for, or which work was done.
enum Stage {
    /// The time is unknown until the node has the label for load balancers.
    LeavingLoadBalancers(Option<Timestamp>),
    Job,
    Work(NodeStage, Message),
    NotReady(String),
    NodePods(String),
    /// The work is done, and the machine may stay off.
    Finished(String),
}

/// Why no request may be given now.
enum Obstacle {
    Uncordoned,
    Suspended,
    Pods,
    Gate(Hold),
    /// The node gets its claim and its marks first.
    Unmarked,
    /// A gate has taken back the label for so long that a reboot could miss the deadline. The request holds its slot until then.
    TooLate,
}

impl<'s> Subject<'s, '_> {
    /// Finds the stage of the node, and runs the Job of that stage.
    pub fn report(self, step: &mut Step) -> Report {
        let arrived = self.arrived_pods(step);
        let stage = self.stage(step);
        step.state.set_paused(self.is_paused(step, &stage));
        if !matches!(stage, Stage::NodePods(_)) {
            step.state.maintenance.ready_since = None;
            step.state.maintenance.well_since = None;
        }
        let Report { progress, call, is_gated } = match stage {
            Stage::LeavingLoadBalancers(until) => {
                let reason = NodeReason::LeavingLoadBalancers;
                let message = messages::leaving_load_balancers(until);
                Progress::Waiting(NodeStage::LeavingLoadBalancers, Some(reason), message).into()
            }
            Stage::Job => self.run_job(step, &arrived),
            Stage::Work(stage, awaited) => self.await_work(step, &arrived, stage, awaited),
            Stage::NotReady(event) => {
                let message = messages::not_ready(&event, &self.node.ready);
                Progress::Waiting(NodeStage::AwaitingReady, None, message.into()).into()
            }
            Stage::NodePods(event) => self.await_pods(&mut step.state, &event).into(),
            Stage::Finished(event) => Progress::Over(event).into(),
        };
        if call != Call::Nobody && !self.is_requested(step) && self.is_too_late() {
            self.warn_of_new_start(step);
            return Progress::TooLate.into();
        }
        let (stage, mut reason, mut awaited) = match self.after_return(step, progress) {
            Progress::Waiting(stage, reason, awaited) => (stage, reason, awaited),
            Progress::Over(event) if let Some(fault) = self.remaining_fault() => (
                NodeStage::AwaitingRecovery,
                Some(NodeReason::AwaitingRecovery),
                messages::fault_remains(&event, fault).into(),
            ),
            Progress::Failed(stage, why) if self.awaits_claim() => (stage, None, why),
            end => return end.into(),
        };
        if !arrived.is_empty() && stage != NodeStage::AwaitingNodePods && self.node.unschedulable {
            reason = Some(NodeReason::PodsArrived);
            awaited = messages::pods_arrived(&arrived, begun::is_possible(self.node, step), &awaited);
        }
        Report { progress: Progress::Waiting(stage, reason, awaited), call, is_gated }
    }

    fn is_requested(self, step: &Step) -> bool {
        step.state.maintenance.ordered.is_some() || WorkRequest::on(self.node).is_some()
    }

    /// Whether waits have used most of the time, so that a healthy machine could miss the deadline. A later deadline would let the work
    /// outlast its window.
    fn is_too_late(self) -> bool {
        let Self { spec, ctx, node, deadline, .. } = self;
        if ctx.memory.refused_cordons.contains_key(&node.name) {
            return false;
        }
        let for_load_balancers = spec.leave_load_balancers().unwrap_or_default();
        let for_work = spec.maintenance_timeout().value().saturating_sub(for_load_balancers);
        let left = deadline.duration_since(ctx.now);
        for_work.saturating_sub(left) > left.max(USUAL_WAIT)
    }

    fn warn_of_new_start(self, step: &mut Step) {
        let warning = messages::started_again(&self.node.name, &self.spec.maintenance_timeout());
        step.warning = Some(Problem::warning(WarningReason::StartedAgain, warning).on([&self.node.name]));
    }

    /// Whether the reboot component has a request that it has not acted on. Other tools do not record their start.
    fn has_unused_request(self, step: &Step) -> bool {
        step.state.maintenance.ordered == Some(WaitFor::Reboot)
            && self.node.annotations.contains_key(names::REBOOT_AGENT)
            && request::begun_in_boot(self.node).is_none()
            && !has_started_job(step)
    }

    /// Returns the fault that delays the uncordon of a node that is back. An uncordon by a person ends that wait.
    fn remaining_fault(self) -> Option<&'s NodeSignal> {
        let will_uncordon =
            self.spec.then() == Some(Then::Uncordon) && (self.node.unschedulable || self.awaits_claim());
        if will_uncordon { fault_on(self.spec, self.node) } else { None }
    }

    fn stage(self, step: &mut Step) -> Stage {
        let Self { draft, spec, node, .. } = self;
        let job = step.job(JobStep::Maintenance);
        let awaits_job = match job.map(|job| job.phase) {
            None => spec.job(JobStep::Maintenance).is_some(),
            Some(JobPhase::Pending | JobPhase::Running | JobPhase::Failed) => true,
            Some(JobPhase::Interrupted) => !step.state.has_awaited_restart(spec, node),
            Some(JobPhase::Succeeded | JobPhase::Cancelled) => false,
        };
        let mut work =
            AwaitedWork::on(draft.name(), spec, node, &step.state, job.is_some_and(|job| job.complete));
        if !work.is_done() && self.accepts_refusal() {
            // The node has shown nothing about the update.
            step.state.canary = None;
            work = AwaitedWork::Done("the machine needed no reboot".to_owned());
        }
        if !work.is_done()
            && let Some(leaving) = self.leaving_load_balancers(&mut step.state)
        {
            return leaving;
        }
        if awaits_job {
            return Stage::Job;
        }
        match work {
            AwaitedWork::Missing(stage, awaited) => Stage::Work(stage, awaited),
            AwaitedWork::Done(event) if !spec.expects_return() => Stage::Finished(event),
            AwaitedWork::Done(event) if node.is_ready() => Stage::NodePods(event),
            AwaitedWork::Done(event) => Stage::NotReady(event),
        }
    }

    /// Whether the reboot component has declined, and the plan has taken the node only because of that component's label.
    fn accepts_refusal(self) -> bool {
        let Self { draft, spec, node, .. } = self;
        let mut other_signals =
            spec.nodes.when.iter().filter(|it| it.label.as_deref() != Some(names::REBOOT_REQUIRED));
        request::is_declined(node)
            && spec.wait_for() == WaitFor::Reboot
            && (spec.reboots_if_required() || draft.plan.reboots_if_required())
            && !other_signals.any(|signal| shows(node, signal))
    }

    /// Whether a suspension holds back work that has not visibly begun.
    fn is_paused(self, step: &Step, stage: &Stage) -> bool {
        self.spec.suspend
            && match stage {
                Stage::LeavingLoadBalancers(_) => true,
                Stage::Job => !has_started_job(step),
                Stage::Work(..) => self.node.is_ready() && !step.state.has_rebooted(self.node),
                Stage::NotReady(_) | Stage::NodePods(_) | Stage::Finished(_) => false,
            }
    }

    fn obstacle(self, arrived: &[String]) -> Option<Obstacle> {
        let Self { draft, spec, ctx, node, .. } = self;
        if Claim::on(node).is_none_or(|claim| claim.uid != draft.uid())
            || !marks::missing(spec, node).is_empty()
            || keepers::was_cordoned_anew(node)
        {
            Some(Obstacle::Unmarked)
        } else if !node.unschedulable {
            Some(Obstacle::Uncordoned)
        } else if spec.suspend {
            Some(Obstacle::Suspended)
        } else if !arrived.is_empty() {
            Some(Obstacle::Pods)
        } else {
            gates::hold(draft, ctx, node, Moment::Maintenance).map(Obstacle::Gate)
        }
    }

    /// Whether the node is `Pending` again at its deadline, because the obstacle says nothing against its machine.
    fn is_gated(self, obstacle: Option<&Obstacle>, arrived: &[String]) -> bool {
        match obstacle {
            Some(Obstacle::Gate(_) | Obstacle::TooLate) => true,
            // A failure would stop a standing plan until a person acts, and another drain removes the pods.
            Some(Obstacle::Pods | Obstacle::Unmarked) => self.spec.is_standing() && !arrived.is_empty(),
            Some(Obstacle::Uncordoned | Obstacle::Suspended) | None => false,
        }
    }

    /// Runs the Job that does the maintenance. It starts when the Node has its request.
    fn run_job(self, step: &mut Step, arrived: &[String]) -> Report {
        let Self { draft, spec, ctx, node, deadline } = self;
        let is_due = is_job_to_come(spec, step);
        let obstacle = if is_due || !node.unschedulable { self.obstacle(arrived) } else { None };
        let is_gated = is_due && self.is_gated(obstacle.as_ref(), arrived);
        let call = if is_due && obstacle.is_none() { Call::Job } else { Call::Nobody };
        let may_start = call == Call::Job && WorkRequest::on(node) == self.request(step, call);
        let unfinished = match jobs::run(draft, ctx, step, JobStep::Maintenance, deadline, may_start) {
            Ok(()) => Unfinished::Waiting("the plan no longer has a Job for the maintenance".into()),
            Err(Unfinished::Waiting(why)) => Unfinished::Waiting(self.explain(obstacle, why).1),
            Err(failure) => failure,
        };
        Report { progress: behind(NodeStage::MaintenanceJob, unfinished), call, is_gated }
    }

    /// Calls the tools by the label, and waits for their work.
    fn await_work(
        self,
        step: &mut Step,
        arrived: &[String],
        stage: NodeStage,
        mut awaited: Message,
    ) -> Report {
        let node = self.node;
        let mut reason = None;
        if !node.is_ready() {
            awaited = compose!("{}, and {}", messages::node_not_ready(&node.ready), awaited);
        } else if request::is_declined(node) && !self.spec.always_reboots() {
            // A Job may have scheduled the reboot itself, so that refusal calls nobody.
            if !has_started_job(step) {
                reason = Some(NodeReason::RebootDeclined);
            }
            awaited = messages::reboot_declined(&awaited);
        } else if let Some(why) = reboot_delay(node) {
            awaited = compose!("{}; the reboot is delayed: {why}", awaited);
        } else if request::begun_in_boot(node).is_some() {
            awaited = compose!("{}; the reboot component has asked the machine to reboot", awaited);
        }
        if begun::must_not_be_repeated(node, step) || self.keeps_label(&step.state) {
            return Progress::Waiting(stage, reason, awaited).into();
        }
        let mut obstacle = self.obstacle(arrived);
        if obstacle.is_none() && self.has_unused_request(step) && self.is_too_late() {
            self.warn_of_new_start(step);
            obstacle = Some(Obstacle::TooLate);
        }
        let is_gated = self.is_gated(obstacle.as_ref(), arrived) && request::begun_in_boot(node).is_none();
        let call = if obstacle.is_none() { Call::Tools } else { Call::Nobody };
        let (reason, awaited) = self.explain(obstacle, awaited);
        Report { progress: Progress::Waiting(stage, reason, awaited), call, is_gated }
    }

    fn explain(self, obstacle: Option<Obstacle>, awaited: Message) -> (Option<NodeReason>, Message) {
        match obstacle {
            Some(Obstacle::Uncordoned) => (
                Some(NodeReason::UncordonedByHand),
                messages::uncordoned_in_maintenance(&self.node.name, &awaited),
            ),
            Some(Obstacle::Suspended) => (
                None,
                compose!("{}: the plan is suspended", awaited).with(remedies::resume(self.draft.name())),
            ),
            Some(Obstacle::Gate(hold)) => (Some(hold.reason), compose!("{}: {}", awaited, hold.message)),
            Some(Obstacle::TooLate) => (None, messages::too_late_for_reboot(self.deadline)),
            Some(Obstacle::Pods | Obstacle::Unmarked) | None => (None, awaited),
        }
    }

    /// Runs the last Job when the node is back. Its failure also counts if the node has become unhealthy again.
    fn after_return(self, step: &mut Step, progress: Progress) -> Progress {
        let is_back = matches!(progress, Progress::Over(_));
        if !is_back && step.job(JobStep::AfterReturn).is_none() {
            return progress;
        }
        match jobs::run(self.draft, self.ctx, step, JobStep::AfterReturn, self.deadline, is_back) {
            Err(job) if is_back || matches!(job, Unfinished::Failed(_)) => {
                behind(NodeStage::AfterReturnJob, job)
            }
            Ok(()) | Err(_) => progress,
        }
    }

    /// Counts the pods that a drain would remove from the node now, and returns their names. A cordon does not keep every pod away.
    fn arrived_pods(self, step: &mut Step) -> Vec<String> {
        if step.state.maintenance.uncordoned_early {
            return Vec::new();
        }
        let mut pods = judge::pods_of(self.node, self.ctx, self.draft);
        // The pod of a deleted DaemonSet has been there all along.
        pods.pods.retain(|judged| {
            judged.pod.daemon_set().is_none()
                && !step.jobs.iter().any(|job| stored::jobs::owns(job, &judged.pod))
        });
        // The plan does not evict them, so none of them waits.
        step.pods = Some(EvictablePods::counted(pods.numbers(self.ctx.memory)));
        pods.pods.iter().map(|judged| format!("{}/{}", judged.pod.namespace, judged.pod.name)).collect()
    }

    /// Returns the wait for load balancers to drop the node. It counts from when the node has the label for that.
    fn leaving_load_balancers(self, state: &mut NodeState) -> Option<Stage> {
        let time = self.spec.leave_load_balancers()?;
        if state.maintenance.ordered.is_some() {
            return None;
        }
        let has_label = marks::missing(self.spec, self.node).is_empty();
        let until = state.excluded_since(has_label, self.ctx.now).map(|since| after(since, time));
        if until.is_some_and(|until| !self.ctx.waits_until(until)) {
            return None;
        }
        Some(Stage::LeavingLoadBalancers(until))
    }

    /// Waits for the pods of a node that is Ready after its maintenance.
    fn await_pods(self, state: &mut NodeState, event: &str) -> Progress {
        let Self { draft, spec, ctx, node, .. } = self;
        let may_uncordon =
            spec.then() == Some(Then::Uncordon) && state.maintenance.inherited_cordon.is_empty();
        // The record comes back with the claim. Without it, nothing would watch the node.
        if (!may_uncordon || state.has_requested_restart()) && self.awaits_claim() {
            let message =
                format!("{event}; waits until the Node object has its cordon and its annotations again");
            return Progress::Waiting(NodeStage::AwaitingRegistration, None, message.into());
        }
        state.maintenance.ready_since.get_or_insert_with(|| next_second(ctx.now));
        if ctx.cache.records.all.get(&node.name).is_some_and(|record| record.is_in_work() && record.accepted)
        {
            return_check::accept(node, state);
        }
        if !spec.awaits_node_pods() {
            // The field may have been switched off to get past a pod.
            state.maintenance.node_pods.clear();
            state.maintenance.devices.clear();
            state.maintenance.capacity = None;
        }
        let time = return_check::settling(node, state);
        let Err(problem) = return_check::check_stable(ctx, node, state, time) else {
            let ready = if spec.wait_for() == WaitFor::Release { "" } else { ", and the node is Ready" };
            return Progress::Over(format!("{event}{ready}"));
        };
        if may_uncordon && matches!(problem, NotHealthy::NotReady(_)) && !state.maintenance.uncordoned_early {
            state.maintenance.uncordoned_early =
                self.remaining_fault().is_none() && is_needed_by_evicted_pods(draft, ctx, node);
        }
        let message =
            messages::awaiting_node_pods(event, &problem.describe(time), state.maintenance.uncordoned_early);
        Progress::Waiting(NodeStage::AwaitingNodePods, Some(NodeReason::AwaitingNodePods), message)
    }
}

/// Returns the progress of a node that cannot go on because of a Job.
fn behind(stage: NodeStage, job: Unfinished) -> Progress {
    match job {
        Unfinished::Waiting(why) => Progress::Waiting(stage, Some(NodeReason::AwaitingJob), why),
        Unfinished::Failed(why) => Progress::Failed(stage, why),
    }
}

/// Whether the replacement of an evicted pod finds no other node than this one. The node's own pods may need it, as they need DNS.
fn is_needed_by_evicted_pods(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let mut pods = draft.state.moved.keys().flat_map(|owner| ctx.cluster.pods_of(owner));
    pods.any(|pod| pod.finds_no_node() && !pod.terminating() && fits(pod, node))
}

fn fits(pod: &Pod, node: &Node) -> bool {
    pod.placement.as_deref().cloned().unwrap_or_default().admits(node)
}
