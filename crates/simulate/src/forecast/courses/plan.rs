//! Runs the simulation, and records when each node starts and ends and what it waits for.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::time::Duration;

use drainplan_explain::explain::has_operator_rule;
use drainplan_model::api::{
    Canary, Check, DrainPlan, DrainPlanStatus, JobStep, NeedState, NodeNames, NodePhase, NodeReason,
    NodeSignal, NodeStatus, PlanPhase, PlanWarning, Problem, Reason, StallReason, WaitFor, WarningReason,
    condition,
};
use drainplan_model::cluster::{BudgetKey, Cluster, Devices, Text};
use drainplan_planner::planner::{ListedMaintenance, Settings, selects};
use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;

use super::limits::{self, Bounded, Limit};
use super::resolution::{self, TICKS_PER_NODE};
use crate::forecast::question::plan::Question;
use crate::forecast::question::pod_times::Learner;
use crate::simulate::{Delay, Drift, MaintenanceSetup, TraceEvent, Work, World};

/// How long a maintenance takes if none was seen.
const MAINTENANCE: Duration = Duration::from_mins(5);
/// A plan whose status has not changed for so long, although a window is open and its pauses are over, does not end.
const STUCK: SignedDuration = SignedDuration::from_hours(24);
/// A plan that could not start for so long does not end. Nobody corrects it in a simulation.
const STALLED: SignedDuration = SignedDuration::from_mins(1);
/// A shorter wait is not worth mentioning.
const SHORTEST_WAIT: SignedDuration = SignedDuration::from_secs(2);
/// How long after the end of the plan its last pods may take to find a node.
const SETTLING: SignedDuration = SignedDuration::from_secs(10);
/// The first rehearsal of the largest cluster has ended by then.
const REHEARSAL: SignedDuration = SignedDuration::from_mins(10);
/// A plan that has not ended by then does not end.
const HORIZON: SignedDuration = SignedDuration::from_hours(24 * 400);

/// Sees the cluster at first and after each event, with what has happened, and may end the simulation.
pub type Watch<'a> = &'a mut dyn FnMut(&World, &[TraceEvent]) -> ControlFlow<()>;

/// What will happen.
#[derive(Debug, Clone, Default)]
pub struct Course {
    pub started_at: Option<Timestamp>,
    /// `None` if the plan does not end.
    pub ended_at: Option<Timestamp>,
    /// Why the plan does not end.
    pub message: Option<String>,
    pub nodes: BTreeMap<String, NodeCourse>,
    /// The largest number of nodes in progress.
    pub most_nodes: usize,
    /// How many nodes an autoscaler adds.
    pub new_nodes: usize,
    /// The risks that the plan takes.
    pub warnings: Vec<PlanWarning>,
    /// The last form of each error that has held nodes, by its reason and objects.
    pub errors: BTreeMap<(String, Vec<String>), Problem>,
    /// The pods that have waited for an operator or an extra replica: reason, namespace and name.
    pub awaited: BTreeSet<(Reason, String, String)>,
    /// Why the next node has not started yet, one reason after the other: no node was in progress, or the cluster had no room.
    pauses: Vec<WaitCourse>,
    /// The nodes of which the last status had only the names: done, failed and skipped ones.
    names: [NodeNames; 3],
    /// Pods that found no node for a while, by their workload.
    pub without_room: BTreeMap<(Text, String), Unplaced>,
}

/// What will happen to a node.
#[derive(Debug, Clone, Default)]
pub struct NodeCourse {
    pub started_at: Option<Timestamp>,
    pub ended_at: Option<Timestamp>,
    pub phase: Option<NodePhase>,
    pub reason: Option<String>,
    pub message: Option<String>,
    pub waits: Vec<WaitCourse>,
    pub deletes_pods: bool,
}

/// A time in which pods of a node wait for one reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WaitCourse {
    pub from: Timestamp,
    /// `None` while it lasts.
    pub until: Option<Timestamp>,
    pub cause: WaitCause,
    pub pods: usize,
    pub message: String,
}

/// What pods wait for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct WaitCause {
    pub reason: String,
    /// Namespace and name of the budget that is the cause.
    pub budget: Option<(String, String)>,
}

/// Pods without a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Unplaced {
    /// The largest number at the same time.
    pub pods: usize,
    pub since: Timestamp,
    pub until: Option<Timestamp>,
    /// The sum of the times with at least one such pod. The present one is added when it ends.
    pub total: SignedDuration,
    /// When the latest of these times began.
    latest: Timestamp,
}

/// Runs the plan to its end.
pub fn run(question: &Question, plan: &DrainPlan) -> Result<Course, Limit> {
    run_watched(question, plan, &mut |_, _| ControlFlow::Continue(()))
}

/// Runs the plan to its end, or until `watch` ends it.
pub fn run_watched(question: &Question, plan: &DrainPlan, watch: Watch<'_>) -> Result<Course, Limit> {
    run_within(limits::bound(&question.cluster, plan, question.now)?, question, plan, watch)
}

/// Runs the plan on a copy of the cluster of the question.
pub fn run_within(
    Bounded { cluster, max_steps }: Bounded,
    question: &Question,
    plan: &DrainPlan,
    watch: Watch<'_>,
) -> Result<Course, Limit> {
    let mut world = world(question, cluster, false);
    let mut steps = 0..max_steps;
    let mut step =
        |world: &mut World, until| steps.next().map(|_| world.step(until)).ok_or(Limit::Steps(max_steps));
    let already_unplaced: BTreeSet<Text> = world.unplaced().map(|pod| pod.uid.clone()).collect();
    let until = question.now + HORIZON;
    let mut course = Course::default();
    // The status of a plan that waits is not written again before its window opens.
    let mut next_window = plan.status.as_ref().and_then(awaited_window);
    let mut changed_at = question.now;
    let mut stalled_since = plan.status.as_ref().is_some_and(cannot_start).then_some(question.now);
    let canary_soak = plan.spec.canary().map_or_default(Canary::soak);
    let stuck_after = STUCK.saturating_add(plan.spec.soak()).saturating_add(canary_soak);
    let stuck_after = stuck_after.saturating_add(plan.spec.idle_timeout().value());
    let stuck_after =
        stuck_after.saturating_add(plan.spec.checks.iter().map(Check::duration).max().unwrap_or_default());
    let signals = plan.spec.nodes.when.iter().map(NodeSignal::duration);
    let stuck_after = stuck_after.saturating_add(signals.max().unwrap_or_default());
    let earlier_run = plan.status.as_ref().and_then(DrainPlanStatus::ended_run).map(|last| last.run);
    let mut goes_on = watch(&world, &[]).is_continue();
    while goes_on && step(&mut world, until)? {
        let is_stuck = world.now().duration_since(changed_at) > stuck_after && next_window.is_none();
        if is_stuck || stalled_since.is_some_and(|since| world.now().duration_since(since) > STALLED) {
            break;
        }
        if let Some(next) = next_window {
            world.skip_to(until.min(next));
        }
        let trace = world.take_trace();
        goes_on = watch(&world, &trace).is_continue();
        for event in trace {
            let TraceEvent::StatusWritten { plan, .. } = event else { continue };
            if plan.name_any() != question.plan {
                continue;
            }
            let Some(status) = plan.status.as_ref() else { continue };
            // Between two runs the question is about the next one.
            let is_earlier = status.finished_at.is_none() && earlier_run == Some(status.current_run());
            if !is_earlier {
                course.record(status, world.store().cluster(), world.now());
                course.record_unplaced(&world, &already_unplaced);
            }
            if status.run_has_ended() && !is_earlier {
                course.end(status, world.now());
                course.add_unstarted(&question.cluster, &plan, status);
                course.add_dead(status);
                // The last node has just been uncordoned.
                let settled = world.now() + SETTLING;
                while step(&mut world, settled)? {
                    world.take_trace();
                }
                course.record_unplaced(&world, &already_unplaced);
                course.without_room.retain(|_, unplaced| unplaced.lasts());
                return Ok(course);
            }
            changed_at = world.now();
            stalled_since = cannot_start(status).then(|| stalled_since.unwrap_or(changed_at));
            next_window = awaited_window(status);
        }
    }
    let plan = world.store().plans().find(|plan| plan.name_any() == question.plan);
    let status = plan.and_then(|plan| plan.status.as_ref());
    course.message = status.and_then(why_it_does_not_end);
    let ready = status.and_then(|status| status.condition(condition::READY));
    if ready.is_some_and(|ready| ready.reason == condition::NOTHING_NEEDED) {
        course.message = status.and_then(|status| Some(status.needs.as_ref()?.to_string()));
        course.started_at = Some(question.now);
        course.ended_at = Some(question.now);
    }
    Ok(course)
}

/// Returns the failures that the controller's rehearsal would foresee for a plan that has nothing to do now.
pub fn rehearse(question: &Question, plan: &DrainPlan) -> Result<Vec<PlanWarning>, Limit> {
    let Bounded { cluster, max_steps } = limits::bound(&question.cluster, plan, question.now)?;
    let mut world = world(question, cluster, true);
    for _ in 0..max_steps {
        if !world.step(question.now + REHEARSAL) {
            let plans = world.store().plans().filter(|plan| plan.name_any() == question.plan);
            let warnings = plans.flat_map(|plan| &plan.status).flat_map(|status| &status.warnings);
            return Ok(warnings.filter(|warning| warning.foresees_failure()).cloned().collect());
        }
        world.take_trace();
    }
    Err(Limit::Steps(max_steps))
}

fn awaited_window(status: &DrainPlanStatus) -> Option<Timestamp> {
    if status.phase == Some(PlanPhase::Scheduled) { Some(status.next_window.as_ref()?.0) } else { None }
}

/// Returns a simulated cluster with the plans and a controller in it.
fn world(question: &Question, mut cluster: Cluster, rehearses: bool) -> World {
    // No simulated driver publishes devices, so no node may wait for one.
    cluster.set_devices(Devices { published: None, is_outdated: false, ..cluster.devices().clone() });
    let learner = Learner::new(&question.cluster, &question.assumptions, question.now);
    let shortest = shortest_maintenance(question);
    // Why later nodes are not started does not matter before it is their turn, and the course knows the nodes that are done.
    let settings = Settings {
        lookahead: 0,
        search_pause: resolution::search_pause(shortest),
        listed_done: 0,
        assumes_checks_pass: true,
        rehearses,
        ..question.settings.clone()
    };
    let timing = resolution::timing(&cluster, shortest);
    let lost_to_ticks = timing.tick * TICKS_PER_NODE;
    let mut world = World::of_cluster(
        question.now,
        timing,
        settings,
        cluster,
        question.assumptions.case.clone(),
        |pod| learner.times(pod),
    );
    // A preflight of another plan changes nothing, but never ends.
    let matters = |plan: &&DrainPlan| plan.name_any() == question.plan || !plan.spec.preflight_only;
    drift(question, &mut world);
    for plan in question.plans.iter().filter(matters) {
        let mut plan = plan.clone();
        if let Some(mut setup) = maintenance(&plan, question) {
            setup.takes = setup.takes.saturating_sub(lost_to_ticks);
            world.set_maintenance(&plan.name_any(), setup);
        }
        if plan.name_any() == question.plan {
            // The question is what happens if it runs.
            plan.spec.suspend = false;
            plan.spec.preflight_only = false;
        }
        replace_jobs(&mut plan);
        let policy = plan.spec.pod_policy();
        world.add_operators(|cluster, pod| {
            let is_operated =
                has_operator_rule(cluster, pod, &policy) && cluster.budgets_of(pod).next().is_some();
            is_operated.then(|| learner.times(pod).operator)
        });
        world.add_plan(plan);
    }
    world.add_process();
    world
}

/// Lets Karpenter replace the drifted nodes of the plans that wait for it.
fn drift(question: &Question, world: &mut World) {
    let plans: Vec<&DrainPlan> =
        question.plans.iter().filter(|plan| plan.spec.method().follows_drift).collect();
    let Some(setup) = plans.first().and_then(|plan| maintenance(plan, question)) else { return };
    // Only a controller that runs has put the drift into a label.
    let claims = &question.cluster.intermediaries().node_claims;
    let drifted = question.cluster.nodes().filter(|node| {
        node.needs_replacement() || claims.get(&node.name).is_some_and(|claim| claim.has_drifted)
    });
    let selected = drifted.filter(|node| plans.iter().any(|plan| selects(&plan.spec.nodes, node)));
    let names: Vec<Text> = selected.map(|node| node.name.clone()).collect();
    world.drift_with(
        &names,
        Drift { joins: Delay::After(setup.takes), at_once: None, timeout: None, pause: Duration::ZERO },
    );
}

/// Returns the time of the shortest maintenance of all plans that go on; zero if one has none.
fn shortest_maintenance(question: &Question) -> Duration {
    let going_on = question.plans.iter().filter(|plan| !plan.has_ended());
    going_on
        .map(|plan| maintenance(plan, question).map(|setup| setup.takes))
        .min()
        .flatten()
        .unwrap_or_default()
}

/// Whether the plan does not start before a person corrects it, or before its nodes change. Windows still change its status.
fn cannot_start(status: &DrainPlanStatus) -> bool {
    let is_invalid =
        status.started_at.is_none() && matches!(status.phase, Some(PlanPhase::Invalid | PlanPhase::NoNodes));
    let reason = status.stall();
    let is_busy = status.nodes.iter().any(|node| node.phase.is_in_progress());
    let is_not_needed =
        status.condition(condition::READY).is_some_and(|ready| {
            [condition::NOTHING_NEEDED, condition::AWAITING_DRIFT].contains(&&*ready.reason)
        }) && status.needs.iter().flat_map(|needs| &needs.nodes).all(|node| node.state == NeedState::KeptOut);
    is_invalid
        || is_not_needed
        || matches!(reason, Some(StallReason::NodeNotBack | StallReason::NewNodeUnhealthy))
        || (reason == Some(StallReason::TooManySignals) && !is_busy)
}

fn why_it_does_not_end(status: &DrainPlanStatus) -> Option<String> {
    status
        .condition(condition::STALLED)
        .or_else(|| status.condition(condition::READY))
        .map(|condition| condition.message.clone())
}

/// Treats the Job of a maintenance as somebody who works on the node and releases it. The other Jobs take no time.
fn replace_jobs(plan: &mut DrainPlan) {
    if plan.spec.job(JobStep::Maintenance).is_some() {
        if plan.spec.wait_for() == WaitFor::Nothing {
            plan.spec.after_drain.get_or_insert_default().wait_for = Some(WaitFor::Release);
        }
        plan.spec.after_drain.get_or_insert_default().has_simulated_job = true;
    }
    plan.spec.jobs = None;
    plan.status.iter_mut().for_each(|status| status.jobs.clear());
}

/// Returns how the nodes of a plan are maintained, if the plan waits for that.
pub fn maintenance(plan: &DrainPlan, question: &Question) -> Option<MaintenanceSetup> {
    let work = match plan.spec.wait_for() {
        WaitFor::Nothing if plan.spec.job(JobStep::Maintenance).is_none() => return None,
        WaitFor::Nothing | WaitFor::Release => Work::Release,
        WaitFor::Reboot => Work::Reboot,
        WaitFor::Upgrade => Work::Upgrade,
        WaitFor::Deletion | WaitFor::Replacement => Work::Delete,
    };
    let nodes = plan.status.iter().flat_map(|status| &status.nodes);
    let took = nodes.filter(|node| node.phase == NodePhase::Done).filter_map(|node| {
        if plan.spec.method().adds_nodes_first {
            return time_to_join(question, plan, node);
        }
        // The simulation adds the waits for load balancers and for the node's pods.
        let ended = ListedMaintenance(node).returning_since().or(node.finished_at.as_ref().map(|at| at.0))?;
        let took = ended.duration_since(node.work_from(plan.spec.leave_load_balancers())?);
        Duration::try_from(took).ok()
    });
    let mut seen: Vec<Duration> = took.collect();
    seen.sort_unstable();
    let seen = seen.get(seen.len() / 2).copied();
    // Whoever has written a shorter timeout knows the machines better than this guess.
    let allowed = plan.spec.maintenance_timeout().value().unsigned_abs();
    let guess = if allowed > MAINTENANCE { MAINTENANCE } else { allowed / 2 };
    let takes = question.assumptions.maintenance.or(seen).unwrap_or(guess);
    let at_once = Delay::After(Duration::ZERO);
    Some(MaintenanceSetup { begins: at_once, work, takes, well: at_once })
}

/// Returns how long the first node took to join that has come during the turn of another one.
fn time_to_join(question: &Question, plan: &DrainPlan, replaced: &NodeStatus) -> Option<Duration> {
    let turn = replaced.started_at.as_ref()?.0..replaced.finished_at.as_ref()?.0;
    let selected = question.cluster.nodes().filter(|node| selects(&plan.spec.nodes, node));
    let joined = selected.filter_map(|node| node.created).filter(|at| turn.contains(at)).min()?;
    Duration::try_from(joined.duration_since(turn.start)).ok()
}

impl Course {
    fn record(&mut self, status: &DrainPlanStatus, cluster: &Cluster, now: Timestamp) {
        self.started_at = self.started_at.or(status.started_at.as_ref().map(|at| at.0));
        for problem in status.problems().iter().filter(|it| it.is_error() && !it.foreseen) {
            // A node that fails in the simulation has not failed yet.
            if !status.nodes.iter().any(|node| node.phase == NodePhase::Failed && problem.is_on(&node.name)) {
                self.errors.insert((problem.reason.clone(), problem.objects.clone()), problem.clone());
            }
        }
        self.warnings.clone_from(&status.warnings);
        // A simulated maintenance removes no label.
        self.warnings.retain(|warning| warning.known_reason() != Some(WarningReason::NeedRemains));
        if self.new_nodes > 0 {
            // The assumed nodes have no real names.
            self.warnings.retain(|warning| warning.known_reason() != Some(WarningReason::NodesAddedLater));
        }
        let in_progress = status.nodes.iter().filter(|node| node.phase.is_in_progress()).count();
        self.most_nodes = self.most_nodes.max(in_progress);
        let is_idle = in_progress == 0;
        for node in &status.nodes {
            let known = self.nodes.entry(node.name.clone()).or_default();
            if !is_idle && node.phase == NodePhase::Draining && known.phase != Some(NodePhase::Draining) {
                let ended = |wait: WaitCourse| WaitCourse { until: wait.until.or(Some(now)), ..wait };
                known.waits.extend(std::mem::take(&mut self.pauses).into_iter().map(ended));
            }
            known.record(node, now);
            self.awaited.extend(node.waiting().filter_map(|pod| {
                let mut reasons =
                    [Reason::AwaitingOperator, Reason::AwaitingSurge, Reason::AwaitingRestart].into_iter();
                Some((
                    reasons.find(|reason| reason.as_str() == pod.reason)?,
                    pod.namespace.clone(),
                    pod.pod.clone(),
                ))
            }));
        }
        let lacks_room = |pause: &WaitCourse| pause.cause.reason == NodeReason::AwaitingCapacity.as_str();
        let pause = pause(status, cluster, now).filter(|pause| is_idle || lacks_room(pause));
        let present = self.pauses.last().filter(|last| last.until.is_none());
        if present.map(|present| &present.cause) != pause.as_ref().map(|pause| &pause.cause) {
            for last in self.pauses.iter_mut().filter(|last| last.until.is_none()) {
                last.until = Some(now);
            }
            self.pauses.extend(pause);
        }
        let ended = [
            (NodePhase::Done, &status.more_done),
            (NodePhase::Failed, &status.more_failed),
            (NodePhase::Skipped, &status.more_skipped),
        ];
        for ((phase, names), known) in ended.into_iter().zip(&mut self.names) {
            for name in names.added_to(known) {
                match self.nodes.get_mut(name) {
                    Some(node) if node.phase == Some(phase) => {}
                    Some(node) => node.end(phase, now),
                    None => self.nodes.entry(name.to_owned()).or_default().phase = Some(phase),
                }
            }
            known.clone_from(names);
        }
    }

    /// Records the pods that lost their node and found no other.
    fn record_unplaced(&mut self, world: &World, already: &BTreeSet<Text>) {
        self.new_nodes = world.new_nodes();
        let mut present: BTreeMap<(Text, String), usize> = BTreeMap::new();
        for pod in world.unplaced().filter(|pod| !already.contains(&pod.uid)) {
            let owner = world.store().cluster().workload_of(pod);
            let name = owner.map_or_else(
                || format!("Pod {}", pod.name),
                |owner| format!("{} {}", owner.kind, owner.name),
            );
            *present.entry((pod.namespace.clone(), name)).or_default() += 1;
        }
        let now = self.ended_at.map_or(world.now(), |end| end.min(world.now()));
        for (owner, unplaced) in &mut self.without_room {
            if !present.contains_key(owner) && unplaced.until.is_none() {
                unplaced.until = Some(now);
                unplaced.total += now.duration_since(unplaced.latest);
            }
        }
        for (owner, pods) in present {
            let new = Unplaced { pods, since: now, until: None, total: SignedDuration::ZERO, latest: now };
            let unplaced = self.without_room.entry(owner).or_insert(new);
            unplaced.pods = unplaced.pods.max(pods);
            if unplaced.until.take().is_some() {
                unplaced.latest = now;
            }
        }
    }

    /// Adds the nodes that a plan has not started when it ends early. Its status only counts them.
    fn add_unstarted(&mut self, cluster: &Cluster, plan: &DrainPlan, status: &DrainPlanStatus) {
        if status.node_counts.as_ref().is_none_or(|counts| counts.pending == 0) {
            return;
        }
        let started = status.started_at.as_ref().map(|at| at.0);
        let timeout = plan.spec.timeouts.as_ref().and_then(|timeouts| timeouts.plan.as_ref());
        let took = self.ended_at.zip(started).map(|(end, start)| end.duration_since(start));
        let why = match timeout.filter(|timeout| took >= Some(timeout.value())) {
            Some(timeout) => format!("it takes longer than {timeout} (timeouts.plan)"),
            None => "other nodes have failed".to_owned(),
        };
        let is_needed = |name: &str| status.needs.as_ref().is_none_or(|needs| needs.node(name).is_some());
        let selected =
            cluster.nodes().filter(|node| selects(&plan.spec.nodes, node) && node.created <= started);
        for node in selected.filter(|node| is_needed(&node.name)) {
            let course = self.nodes.entry(node.name.to_string()).or_default();
            if !course.phase.is_some_and(NodePhase::has_ended) && course.reason.is_none() {
                course.reason = Some(NodeReason::PlanEnded.to_string());
                course.message = Some(format!("the plan ends before this node is drained: {why}"));
            }
        }
    }

    /// Adds the nodes that need a standing plan, and that no run takes because they are not Ready.
    fn add_dead(&mut self, status: &DrainPlanStatus) {
        let needs = status.needs.iter().flat_map(|needs| &needs.nodes);
        for need in needs.filter(|need| need.state == NeedState::NotReady) {
            self.nodes.entry(need.name.clone()).or_insert_with(|| NodeCourse {
                reason: Some(NodeReason::NodeNotReady.to_string()),
                message: Some("the node needs maintenance, but is not Ready: repair or delete it".to_owned()),
                ..NodeCourse::default()
            });
        }
    }

    fn end(&mut self, status: &DrainPlanStatus, now: Timestamp) {
        let last_run = status.ended_run().map(|run| run.finished_at.0);
        self.ended_at = status.finished_at.as_ref().map(|at| at.0).or(last_run).or(Some(now));
        for node in self.nodes.values_mut() {
            for wait in &mut node.waits {
                wait.until.get_or_insert(now);
            }
            node.waits.retain(|wait| {
                wait.until.is_some_and(|until| until.duration_since(wait.from) >= SHORTEST_WAIT)
            });
        }
    }
}

/// Returns what the next node of a running plan waits for.
fn pause(status: &DrainPlanStatus, cluster: &Cluster, now: Timestamp) -> Option<WaitCourse> {
    if status.phase != Some(PlanPhase::Running) {
        return None;
    }
    let waiting = status.waiting_for.as_ref()?;
    // Between two nodes the status lists only those owners whose replacements are awaited.
    let awaits_replacements = waiting.known_reason() == Some(NodeReason::AwaitingReplacements);
    let owner = if awaits_replacements { status.moved.first() } else { None };
    let budget = owner.and_then(|owner| Some((owner.namespace.clone(), owner.budget.clone()?)));
    // A budget that keeps no pod refuses nothing, so the wait is the plan's own.
    let budget = budget.filter(|(namespace, name)| {
        let key = BudgetKey { namespace: namespace.as_str().into(), name: name.as_str().into() };
        cluster.budget(&key).is_some_and(|budget| budget.status.desired_healthy > 0)
    });
    let cause = WaitCause { reason: waiting.reason.clone(), budget };
    Some(WaitCourse { from: now, until: None, cause, pods: 0, message: waiting.message.clone() })
}

impl Unplaced {
    fn lasts(&self) -> bool {
        self.until.is_none() || self.total >= SHORTEST_WAIT / 2
    }
}

impl NodeCourse {
    /// Ends the node, of which the status has only the name.
    fn end(&mut self, phase: NodePhase, now: Timestamp) {
        self.phase = Some(phase);
        self.ended_at.get_or_insert(now);
        for wait in self.waits.iter_mut().filter(|wait| wait.until.is_none()) {
            wait.until = Some(now);
        }
    }

    fn record(&mut self, node: &NodeStatus, now: Timestamp) {
        self.phase = Some(node.phase);
        // The last start counts: a node may have been given back and started again.
        self.started_at = node.started_at.as_ref().map(|at| at.0).or(self.started_at);
        self.ended_at = node.finished_at.as_ref().map(|at| at.0);
        self.deletes_pods |= node.deleting_since.is_some();
        self.reason.clone_from(&node.reason);
        self.message.clone_from(&node.message);
        self.record_waits(node, now);
    }

    fn record_waits(&mut self, node: &NodeStatus, now: Timestamp) {
        let mut present: BTreeMap<WaitCause, (usize, &str)> = BTreeMap::new();
        for pod in node.waiting() {
            let reason = pod.known_reason();
            if reason == Some(Reason::Terminating) {
                continue;
            }
            let budget =
                if reason.is_some_and(Reason::is_about_budgets) { pod.budgets.first() } else { None };
            let budget = budget.map(|budget| (pod.namespace.clone(), budget.clone()));
            let cause = WaitCause { reason: pod.reason.clone(), budget };
            present.entry(cause).or_insert((0, &pod.message)).0 += 1;
        }
        if node.phase.is_in_progress()
            && let Some(reason @ (NodeReason::LeavingLoadBalancers | NodeReason::AwaitingNodePods)) =
                node.known_reason()
        {
            let cause = WaitCause { reason: reason.to_string(), budget: None };
            present.insert(cause, (0, node.message.as_deref().unwrap_or_default()));
        }
        for wait in self.waits.iter_mut().filter(|wait| wait.until.is_none()) {
            match present.remove(&wait.cause) {
                // As many pods as before wait on.
                Some((pods, _)) if pods >= wait.pods => wait.pods = pods,
                // One of them was evicted. The others wait for the next time.
                Some((pods, message)) => {
                    wait.until = Some(now);
                    present.insert(wait.cause.clone(), (pods, message));
                }
                None => wait.until = Some(now),
            }
        }
        self.waits.extend(present.into_iter().map(|(cause, (pods, message))| WaitCourse {
            from: now,
            until: None,
            cause,
            pods,
            message: message.to_owned(),
        }));
    }
}
