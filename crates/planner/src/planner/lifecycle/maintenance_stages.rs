//! The stages of a maintenance: load balancers, the Job, the awaited work, the return, and the last Job.
//!
//! A started Job and the label `state=drained` are orders. Both wait for the same precondition: see [`Obstacle`].

use jiff::{SignedDuration, Timestamp};

use super::awaited_work::AwaitedWork;
use super::jobs::{self, Unfinished};
use super::return_check::{self, NotHealthy};
use super::step::Step;
use crate::api::{
    DrainPlanSpec, JobPhase, JobStep, Message, NodeReason, NodeSignal, NodeStage, Problem, Then, WaitFor,
    WarningReason, after, compose, names,
};
use crate::cluster::{Node, Pod};
use crate::planner::context::Context;
use crate::planner::cordon::claim::{self, Wanted};
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::hold::{Hold, Moment};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates;
use crate::planner::messages::{self, remedies};
use crate::planner::needs::selection::{fault_on, shows};
use crate::planner::node_record::work;
use crate::planner::pods::judge;
use crate::planner::stored::claims::Claim;
use crate::planner::stored::marks::{self, has_drained_label};
use crate::planner::stored::order::{self, Order};
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::record::{NodeRecord, State};
use crate::planner::stored::seconds::{as_stored, next_second};
use crate::planner::stored::{self, keepers};

/// How many bytes of the reason for a delayed reboot a status shows.
const MAX_DELAY: usize = 400;
/// A node never starts again for a shorter wait. The heartbeats of a control plane, for example, delay every attempt.
const USUAL_WAIT: SignedDuration = SignedDuration::from_mins(1);

/// The progress of a maintenance, with a sentence.
pub enum Progress {
    Over(String),
    Waiting(NodeStage, Option<NodeReason>, Message),
    /// A Job has failed.
    Failed(NodeStage, Message),
    /// The order could be given now, but the work would not have enough time.
    TooLate,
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

/// Why no order may be given now.
enum Obstacle {
    Uncordoned,
    Suspended,
    Pods,
    Gate(Hold),
    /// The node gets its claim and its marks first.
    Unmarked,
    /// A gate has taken back the label for so long that a reboot could miss the deadline. The order holds its slot until then.
    TooLate,
}

/// Who gets an order with the next patch.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Call {
    Nobody,
    Job,
    /// The reboot agent and the tools of users, which read the label.
    Tools,
}

/// What the step of a node in maintenance reads.
#[derive(Clone, Copy)]
pub struct Maintenance<'s, 'a> {
    pub draft: &'s PlanDraft<'s>,
    /// The spec of the plan, with the `waitFor` that was ordered.
    pub spec: &'s DrainPlanSpec,
    pub ctx: &'s Context<'a>,
    pub node: &'s Node,
    pub deadline: Timestamp,
}

impl<'s> Maintenance<'s, '_> {
    /// Does what the stage of a node asks for, and patches the node if it goes on waiting.
    pub fn advance(self, step: &mut Step) -> Progress {
        let arrived = self.arrived_pods(step);
        let stage = self.stage(step);
        step.state.maintenance.paused = self.is_paused(step, &stage);
        if !matches!(stage, Stage::NodePods(_)) {
            step.state.maintenance.ready_since = None;
            step.state.maintenance.well_since = None;
        }
        let (progress, call) = match stage {
            Stage::LeavingLoadBalancers(until) => {
                let reason = NodeReason::LeavingLoadBalancers;
                let message = messages::leaving_load_balancers(until);
                (Progress::Waiting(NodeStage::LeavingLoadBalancers, Some(reason), message), Call::Nobody)
            }
            Stage::Job => self.run_job(step, &arrived),
            Stage::Work(stage, awaited) => self.await_work(step, &arrived, stage, awaited),
            Stage::NotReady(event) => {
                let message = messages::not_ready(&event, &self.node.ready);
                (Progress::Waiting(NodeStage::AwaitingReady, None, message.into()), Call::Nobody)
            }
            Stage::NodePods(event) => (self.await_pods(&mut step.state, &event), Call::Nobody),
            Stage::Finished(event) => (Progress::Over(event), Call::Nobody),
        };
        if call != Call::Nobody && !self.is_ordered(step) && self.is_too_late() {
            self.warn_of_new_start(step);
            return Progress::TooLate;
        }
        let (stage, reason, awaited) = match self.after_return(step, progress) {
            Progress::Waiting(stage, reason, awaited) => (stage, reason, awaited),
            Progress::Over(event) if let Some(fault) = self.remaining_fault() => (
                NodeStage::AwaitingRecovery,
                Some(NodeReason::AwaitingRecovery),
                messages::fault_remains(&event, fault).into(),
            ),
            Progress::Failed(stage, why) if self.awaits_claim() => (stage, None, why),
            end => return end,
        };
        if self.ctx.now < self.deadline || self.awaits_claim() {
            self.patch(step, call);
        }
        if arrived.is_empty() || stage == NodeStage::AwaitingNodePods || !self.node.unschedulable {
            return Progress::Waiting(stage, reason, awaited);
        }
        let has_begun = has_drained_label(self.node) || has_started_job(step);
        Progress::Waiting(
            stage,
            Some(NodeReason::PodsArrived),
            messages::pods_arrived(&arrived, has_begun, &awaited),
        )
    }

    fn is_ordered(self, step: &Step) -> bool {
        step.state.maintenance.ordered.is_some() || Order::on(self.node).is_some()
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

    /// Whether the reboot component has an order that it has not acted on. Other tools do not record their start.
    fn has_unused_order(self, step: &Step) -> bool {
        step.state.maintenance.ordered == Some(WaitFor::Reboot)
            && self.node.annotations.contains_key(names::REBOOT_AGENT)
            && order::begun_in_boot(self.node).is_none()
            && !has_started_job(step)
    }

    /// Whether the node has lost its claim, and can get it back. It does not fail before that, because only a claim leaves a cordon.
    pub fn awaits_claim(self) -> bool {
        Claim::on(self.node).is_none_or(|claim| claim.uid != self.draft.uid())
            && !self.ctx.memory.refused_cordons.contains_key(&self.node.name)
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
            Some(JobPhase::Interrupted) => !step.state.has_restarted(spec, node),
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
        order::is_declined(node)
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

    /// Runs the Job that does the maintenance. It starts when the Node has its order.
    fn run_job(self, step: &mut Step, arrived: &[String]) -> (Progress, Call) {
        let Self { draft, spec, ctx, node, deadline } = self;
        let is_due = is_job_to_come(spec, step);
        let obstacle = if is_due || !node.unschedulable { self.obstacle(arrived) } else { None };
        step.is_gated = is_due && self.is_gated(obstacle.as_ref(), arrived);
        let call = if is_due && obstacle.is_none() { Call::Job } else { Call::Nobody };
        let may_start = call == Call::Job && Order::on(node) == self.order(step, call);
        let unfinished = match jobs::run(draft, ctx, step, JobStep::Maintenance, deadline, may_start) {
            Ok(()) => Unfinished::Waiting("the plan no longer has a Job for the maintenance".into()),
            Err(Unfinished::Waiting(why)) => Unfinished::Waiting(self.explain(obstacle, why).1),
            Err(failure) => failure,
        };
        (behind(NodeStage::MaintenanceJob, unfinished), call)
    }

    /// Calls the tools by the label, and waits for their work.
    fn await_work(
        self,
        step: &mut Step,
        arrived: &[String],
        stage: NodeStage,
        mut awaited: Message,
    ) -> (Progress, Call) {
        let node = self.node;
        let mut reason = None;
        if !node.is_ready() {
            awaited = compose!("{}, and {}", messages::node_not_ready(&node.ready), awaited);
        } else if order::is_declined(node) && !self.spec.always_reboots() {
            // A Job may have scheduled the reboot itself, so that refusal calls nobody.
            if !has_started_job(step) {
                reason = Some(NodeReason::RebootDeclined);
            }
            awaited = messages::reboot_declined(&awaited);
        } else if let Some(why) = reboot_delay(node) {
            awaited = compose!("{}; the reboot is delayed: {why}", awaited);
        } else if order::begun_in_boot(node).is_some() {
            awaited = compose!("{}; the reboot agent has asked the machine to reboot", awaited);
        }
        // A second label would make a tool repeat a reboot that has begun.
        let has_begun =
            (step.state.has_restart_order() && !node.is_ready()) || step.job(JobStep::AfterReturn).is_some();
        if has_begun || self.keeps_label(&step.state) {
            return (Progress::Waiting(stage, reason, awaited), Call::Nobody);
        }
        let mut obstacle = self.obstacle(arrived);
        if obstacle.is_none() && self.has_unused_order(step) && self.is_too_late() {
            self.warn_of_new_start(step);
            obstacle = Some(Obstacle::TooLate);
        }
        step.is_gated = self.is_gated(obstacle.as_ref(), arrived) && order::begun_in_boot(node).is_none();
        let call = if obstacle.is_none() { Call::Tools } else { Call::Nobody };
        let (reason, awaited) = self.explain(obstacle, awaited);
        (Progress::Waiting(stage, reason, awaited), call)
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

    /// Whether the node has the label, and keeps it. Pods that arrive do not remove it, because they may be those of the tool.
    fn keeps_label(self, state: &NodeState) -> bool {
        let is_cordoned = self.node.unschedulable && !keepers::was_cordoned_anew(self.node);
        has_drained_label(self.node)
            && is_cordoned
            && !self.spec.suspend
            && !state.maintenance.uncordoned_early
            && !self.must_withdraw_delayed()
    }

    /// Whether a gate has closed while the reboot component waits for a lock. It records its start, so the label can still be taken back.
    fn must_withdraw_delayed(self) -> bool {
        self.node.annotations.contains_key(names::REBOOT_DELAYED)
            && order::begun_in_boot(self.node).is_none()
            && gates::hold(self.draft, self.ctx, self.node, Moment::Maintenance).is_some()
    }

    fn claim(self, state: &NodeState) -> String {
        let since = state.started_at.or(state.drained_at).unwrap_or_default();
        match Claim::on(self.node) {
            Some(claim) => claim.to_string(),
            None => Claim::value(self.draft.name(), self.draft.uid(), self.draft.state.run, since, None),
        }
    }

    /// Returns the order that the Node should have.
    fn order(self, step: &Step, call: Call) -> Option<Order> {
        let is_ordered = step.state.maintenance.ordered.is_some();
        if !is_ordered && call == Call::Nobody {
            return None;
        }
        Some(Order {
            claim: self.claim(&step.state),
            kind: self.spec.wait_for(),
            boot_id: step.state.boot_id.clone(),
            kubelet_version: step.state.kubelet_version.clone(),
            deadline: as_stored(self.deadline).0,
            by_job: has_started_job(step) || (call == Call::Job && !is_ordered),
            inherited: false,
        })
    }

    /// Returns the record that the Node should have beside its order.
    fn record(self, step: &Step, order: &Order) -> Option<NodeRecord> {
        let work = work::Work { spec: self.spec, state: &step.state, claim: &order.claim };
        let mut record = work.record(self.ctx, self.node, self.ctx.record_of(self.node).ok()?);
        if has_started_job(step) {
            record.state = State::Begun;
        }
        Some(record)
    }

    /// Adds the next patch of the node. Each relies on the status that is written.
    fn patch(self, step: &mut Step, call: Call) {
        let Self { draft, spec, ctx, node, .. } = self;
        let Some(written) = draft.written.nodes.get(&node.name) else { return };
        if *written.uid != *node.uid || Claim::on(node).is_some_and(|claim| claim.uid != draft.uid()) {
            return;
        }
        // After a restart, the old deadline would fail a node that has just got its order.
        if written.maintenance.resumed_at != step.state.maintenance.resumed_at {
            return;
        }
        let order = self.order(step, call);
        let wanted = Wanted {
            claim: self.claim(&step.state),
            marks: marks::missing(spec, node),
            record: order.as_ref().and_then(|order| self.record(step, order)),
            order,
            insists: spec.always_reboots(),
            has_label: call == Call::Tools || self.keeps_label(written),
        };
        if let Some(patch) = claim::maintain(ctx.mode, node, written, wanted) {
            step.patch(draft, patch);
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
        if marks::missing(self.spec, self.node).is_empty() {
            state.maintenance.excluded_since.get_or_insert_with(|| next_second(self.ctx.now));
        }
        let until = state.maintenance.excluded_since.as_ref().map(|since| after(since.0, time));
        if until.is_some_and(|until| !self.ctx.is_before(until)) {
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
        if (!may_uncordon || state.has_restart_order()) && self.awaits_claim() {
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

/// Returns what the reboot component waits for, such as a lock.
pub fn reboot_delay(node: &Node) -> Option<String> {
    Some(messages::bounded(node.annotations.get(names::REBOOT_DELAYED)?.to_string(), MAX_DELAY))
}

/// Whether the plan has a Job for the maintenance that has not started.
pub fn is_job_to_come(spec: &DrainPlanSpec, step: &Step) -> bool {
    spec.job(JobStep::Maintenance).is_some()
        && step.job(JobStep::Maintenance).is_none_or(|job| job.phase == JobPhase::Pending)
}

/// Whether the Job for the maintenance has been started.
pub fn has_started_job(step: &Step) -> bool {
    step.job(JobStep::Maintenance).is_some_and(|job| job.uid.is_some())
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
