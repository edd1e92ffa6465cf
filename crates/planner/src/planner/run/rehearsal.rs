//! The preflight of a plan that waits for a window or a signal, so that its status says today what would fail then.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};

use super::preflight;
use crate::api::{
    CheckResult, DrainPlan, DrainPlanSpec, DrainPlanStatus, NodeReason, PlanWarning, Problem, Reason,
    StallReason, WarningReason, after,
};
use crate::budget;
use crate::cluster::{Node, Pod, Text};
use crate::explain::Wait;
use crate::memory::ExpectedCourse;
use crate::planner::cache::known_rehearsal::{KnownRehearsal, Obstacle};
use crate::planner::cache::long_preflight::CheckedNode;
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::draft::findings::Stall;
use crate::planner::draft::foreseen::{Foreseen, Impact};
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::node_health::NodeHealth;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::pods::deletions;
use crate::planner::pods::impact::workload_name;
use crate::planner::pods::refused_losses::RefusedLosses;
use crate::planner::stored::plan_state::KnownPlan;
use crate::planner::warnings::set_up;
use crate::planner::{gates, messages};

/// So many nodes are checked at once, with this pause between them: 5,000 nodes in 17 minutes. A new spec has the short pause.
const AT_ONCE: usize = 50;
const PAUSE: SignedDuration = SignedDuration::from_secs(10);
const SHORT_PAUSE: SignedDuration = SignedDuration::from_millis(1);
/// How many causes a status names, and how many of them it explains.
const MAX_CAUSES: usize = 100;
const MAX_EXPLAINED: usize = 10;
/// The pauses of the kubelet before so many restarts add up to ten minutes.
const LASTING_RESTARTS: i32 = 7;

/// Goes on with the rehearsal, and returns the result of its last complete pass.
pub fn foresee(draft: &PlanDraft<'_>, ctx: &mut Context<'_>) -> Foreseen {
    let written = draft.plan.status.as_ref().map_or_default(as_written);

    let known = ctx.cache.rehearsals.remove(draft.uid());
    // A warning lasts through the runs of a repeating plan, so that it is no news after each of them.
    let is_wanted = draft.is_waiting() || (draft.repeats() && !written.warnings.is_empty());
    let is_invalid =
        matches!(draft.findings.stalled, Some(Stall(StallReason::InvalidSpec | StallReason::Restored, _)));
    if !is_wanted || is_invalid || !ctx.settings.rehearses {
        return Foreseen::default();
    }
    let generation = draft.plan.metadata.generation;
    let mut known = match known {
        Some(known) if known.generation == generation => known,
        None if !written.causes.is_empty() => KnownRehearsal {
            generation,
            inherited: written.clone().about_blocked_nodes(),
            unseen: ctx.taken.holders.keys().filter(|name| written.may_block(name)).cloned().collect(),
            ..KnownRehearsal::default()
        },
        _ => KnownRehearsal { generation, ..KnownRehearsal::default() },
    };
    if ctx.now >= known.due && !draft.findings.hooks.lacks_answers {
        check_next(draft, ctx, &mut known);
    }
    if !known.left.is_empty() || !known.unseen.is_empty() {
        ctx.wake(known.due);
    }
    let mut foreseen = known.result.clone().unwrap_or(written);

    if !draft.is_waiting() {
        foreseen.impact.clear();
    } else if !foreseen.problems.iter().any(|it| it.has(WarningReason::NodesWouldBlock)) {
        add_simulated_failure(draft, ctx, &mut foreseen);
    }
    ctx.cache.rehearsals.insert(draft.uid().to_owned(), known);
    foreseen
}

/// Adds the failure that only the simulation of the whole run has found, such as a lack of room after the first nodes.
fn add_simulated_failure(draft: &PlanDraft<'_>, ctx: &Context<'_>, foreseen: &mut Foreseen) {
    let is_current = |course: &&ExpectedCourse| {
        course.generation == draft.plan.metadata.generation && draft.state.started_at.is_none()
    };
    let Some(course) = ctx.memory.expected.get(draft.uid()).filter(is_current) else { return };
    if course.blocked.is_empty() {
        return;
    }
    let reason = WarningReason::NodesWouldBlock;
    let summary = messages::would_be_blocked(course.blocked.len(), draft.pending_count());
    let problem =
        Problem::error(reason, messages::found_by_simulation(&course.blocked, draft.name())).titled(summary);
    foreseen.warnings.push(problem.to_warning());
    let explain = |cause: &Problem| Problem { message: messages::simulated_cause(cause), ..cause.clone() };
    let causes = course.causes.iter().take(MAX_EXPLAINED).map(explain);
    foreseen.problems.extend([problem].into_iter().chain(causes).map(|it| Problem { foreseen: true, ..it }));
    foreseen.causes = course.causes.iter().take(MAX_CAUSES).map(messages::cause_of_problem).collect();
    foreseen.unexplained = course.causes.len().saturating_sub(MAX_EXPLAINED);
}

fn as_written(status: &DrainPlanStatus) -> Foreseen {
    Foreseen {
        warnings: status.warnings.iter().filter(|warning| warning.is_of_rehearsal()).cloned().collect(),
        causes: status.would_block.clone(),
        unexplained: status.would_block.len().saturating_sub(MAX_EXPLAINED),
        impact: status.impact.clone(),
        problems: status.problems().iter().filter(|problem| problem.foreseen).cloned().collect(),
    }
}

/// Checks the next nodes as a new plan with `preflightOnly` would, and sums up after the last ones.
fn check_next(draft: &PlanDraft<'_>, ctx: &mut Context<'_>, known: &mut KnownRehearsal) {
    let spec = DrainPlanSpec { preflight_only: true, ..draft.plan.spec.clone() };
    let plan = Arc::new(DrainPlan { metadata: draft.plan.metadata.clone(), spec, status: None });
    let new = KnownPlan { plan, state: Arc::default() };
    let mut trial = PlanDraft::of(&new);
    trial.findings.hooks.templates.clone_from(&draft.findings.hooks.templates);
    trial.findings.hooks.template.clone_from(&draft.findings.hooks.template);
    trial.findings.health = NodeHealth::among(ctx.cluster, &draft.plan.spec, |node| {
        node.unhealthy_since().is_some_and(|since| ctx.has_lasted(since))
            && !ctx.taken.holders.contains_key(&node.name)
    });
    let opens = if draft.findings.window.is_open() { None } else { draft.findings.window.next_opens() };
    let wait = opens.map_or_default(|at| ctx.now.duration_until(at));
    trial.targets.needs.clone_from(&draft.targets.needs);
    // A plan that runs once does not return to the nodes that it has finished.
    if !draft.repeats() {
        trial.state.nodes.clone_from(&draft.state.nodes);
        trial.state.unlisted = Arc::clone(&draft.state.unlisted);
    }
    let joined_by = if draft.repeats() { None } else { draft.state.started_at };
    trial.targets.selection = ctx.cache.selections.select(draft.plan, ctx.cluster, joined_by);
    trial.targets.remaining = ctx.cache.selections.remaining(draft.plan, &trial.state.unlisted);

    if known.left.is_empty() {
        known.left = trial.pending_nodes().cloned().collect();
        known.impact = Impact::default();
        known.unseen.retain(|name| ctx.taken.holders.contains_key(name) && trial.is_pending(name));
    }
    for name in known.left.split_off(known.left.len().saturating_sub(AT_ONCE)) {
        // A node that a plan holds keeps its last result.
        if !ctx.taken.holders.contains_key(&name) {
            check_node(&trial, ctx, known, name, wait);
        }
    }
    if known.left.is_empty() {
        known.blocked.retain(|name, _| trial.is_pending(name));
        let nodes: Vec<Text> = trial.pending_nodes().cloned().collect();
        known.result = Some(sum_up(draft, ctx, known, &nodes));
    } else {
        // The next nodes have other pods, so these judgements would only fill the cache.
        ctx.explainer.forget();
    }
    known.due = after(ctx.now, if known.result.is_none() { SHORT_PAUSE } else { PAUSE });
}

/// Stores the obstacles and the impact of a node. `wait` is the time until the next window.
fn check_node(
    trial: &PlanDraft<'_>,
    ctx: &Context<'_>,
    known: &mut KnownRehearsal,
    name: Text,
    wait: SignedDuration,
) {
    let before = known.blocked.remove(&name).unwrap_or_default();
    let before: Vec<&String> = before.iter().map(|it| &it.cause).chain(&known.inherited.causes).collect();
    let Some(node) = ctx.cluster.node(&name).filter(|node| is_rehearsed(trial, ctx, node)) else { return };
    let Some(mut checked) = preflight::check(trial, ctx, &name) else { return };
    let mut found = obstacles(trial, ctx, &name, &checked, &before, wait);
    checked.impact.lost_work.retain(|workload| {
        let mut lasting =
            ctx.cluster.pods_on(&name).filter(|pod| !pod.finished() && !ends_in_time(ctx, pod, wait));
        lasting.any(|pod| workload_name(ctx.cluster, pod) == *workload)
    });
    let is_left_alone = matches!(checked.hold.reason, NodeReason::UpToDate | NodeReason::CordonedByOther);
    if !is_left_alone && let Some(hold) = gates::hold(trial, ctx, node, Moment::Rehearsal) {
        found.push(of_hold(&name, &hold));
    }
    if !found.is_empty() {
        known.blocked.insert(name, found.into());
    }
    known.impact.add(checked.impact);
}

/// Whether the pod of a Job will probably have ended after the wait, because it has not run for that long yet. Other owners, such as
/// the runners of a CI system, always have some pods.
fn ends_in_time(ctx: &Context<'_>, pod: &Pod, wait: SignedDuration) -> bool {
    let is_younger = |created| ctx.now.duration_since(created) < wait;
    let is_of_job = pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "Job" && !owner.is_custom());
    is_of_job && !wait.is_zero() && pod.created.is_some_and(is_younger)
}

/// A node that is not Ready counts if it has been so for long, the next run would take it, and nobody has cordoned it. A
/// standing plan has its own report.
fn is_rehearsed(trial: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let is_wanted = trial.targets.needs.as_ref().is_none_or(|needs| needs.wanted.contains_key(&node.name));
    node.is_ready()
        || (is_wanted && !node.unschedulable && ctx.has_lasted(node.unready_since.unwrap_or(Timestamp::MIN)))
}

/// Returns what would keep a node from being drained, with one example for each cause.
fn obstacles(
    trial: &PlanDraft<'_>,
    ctx: &Context<'_>,
    name: &Text,
    checked: &CheckedNode,
    before: &[&String],
    until_window: SignedDuration,
) -> Vec<Obstacle> {
    // What a drain in progress may have caused is gone before the next run, unless it was there before.
    let counts =
        |cause: &str, may_be_of_drain: bool| !may_be_of_drain || before.iter().any(|old| *old == cause);
    let mut found: Vec<Obstacle> = Vec::new();
    let mut has_held_pods = false;
    for judged in checked.pods.iter().flat_map(|pods| &pods.pods) {
        let judged = &in_its_turn(trial, ctx, judged);
        let Some(wait) = &judged.judgement.wait else { continue };
        if wait.reason == Reason::Protected && ends_in_time(ctx, &judged.pod, until_window) {
            has_held_pods = true;
            continue;
        }
        let is_lasting = judged.never_clears()
            || (judged.is_single_instance(ctx.cluster) && !judged.is_deleted_at_deadline);
        let needs_repair = judged.needs_repair()
            && (wait.reason != Reason::BudgetUnhealthy || stays_broken(ctx, &judged.pod));
        if !is_lasting && !needs_repair && !has_lacked_room(ctx, judged) {
            continue;
        }
        has_held_pods = true;
        let pod = &judged.pod;
        let budgets: Vec<&str> = wait.budgets.iter().map(AsRef::as_ref).collect();
        let cause = messages::cause(wait.reason.as_str(), &pod.namespace, &budgets);
        let refused = (!judged.judgement.refused.is_empty()).then(|| Arc::clone(pod));
        if let Some(known) = found.iter_mut().find(|other| other.cause == cause) {
            known.refused.extend(refused);
        } else if counts(&cause, !is_lasting && is_being_moved(ctx, judged)) {
            let workload = workload_name(ctx.cluster, pod);
            let problem = messages::would_stay(&pod.namespace, &workload, wait);
            let would_move = would_move(trial, ctx, pod);
            found.push(Obstacle { cause, workload, problem, would_move, refused: Vec::from_iter(refused) });
        }
    }
    for obstacle in
        checked.pods.iter().flat_map(|pods| &pods.pods).filter_map(|of| at_minimum(trial, ctx, of))
    {
        if found.iter().all(|other| other.cause != obstacle.cause) {
            found.push(obstacle);
        }
    }
    let hold = &checked.hold;
    let cause = hold.reason.as_str();
    let is_own_cause = if hold.reason == NodeReason::Blocked {
        !has_held_pods
    } else {
        counts(cause, !ctx.taken.holders.is_empty())
    };
    if hold.reason.fails_preflight() && hold.ends > Ends::ByItself && is_own_cause {
        let mut obstacle = of_hold(name, hold);
        if let Some((pod, wait)) = stranded(checked) {
            let budgets: Vec<&str> = wait.budgets.iter().map(AsRef::as_ref).collect();
            obstacle.cause = messages::cause(wait.reason.as_str(), &pod.namespace, &budgets);
            obstacle.problem.objects = messages::budgets_of(wait.reason, &pod.namespace, &wait.budgets);
        }
        found.push(obstacle);
    }
    found
}

/// Returns a pod that blocks its node, because the replacements that its budget would wait for find no room.
fn stranded(checked: &CheckedNode) -> Option<(&Pod, &Wait)> {
    let pods = checked.pods.as_ref().filter(|_| checked.hold.reason == NodeReason::Blocked)?;
    let mut waits =
        pods.pods.iter().filter_map(|judged| Some((&*judged.pod, judged.judgement.wait.as_ref()?)));
    waits.find(|(_, wait)| wait.reason == Reason::ReplacementPending)
}

/// Whether `pods.surge` would free a pod, and the plan lacks that setting.
fn would_move(trial: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Pod) -> bool {
    let (explainer, policy) = (&ctx.explainer, &trial.policy);
    !policy.surges()
        && explainer.refused_losses(pod, policy).is_empty()
        && explainer.need(pod, policy).is_some_and(|need| explainer.movable(pod, policy, need).is_ok())
}

/// Returns the budget that would hold a pod if the run met its autoscaler at the minimum, as a run at night does.
fn at_minimum(trial: &PlanDraft<'_>, ctx: &Context<'_>, judged: &JudgedPod) -> Option<Obstacle> {
    let pod = &judged.pod;
    let wait = ctx.explainer.wait_at_minimum(pod, &trial.policy)?;
    if deletions::deletes(trial) && deletions::is_deleted(ctx, judged) {
        return None;
    }
    let budgets: Vec<&str> = wait.budgets.iter().map(AsRef::as_ref).collect();
    let workload = workload_name(ctx.cluster, pod);
    Some(Obstacle {
        cause: messages::cause(wait.reason.as_str(), &pod.namespace, &budgets),
        problem: messages::would_stay(&pod.namespace, &workload, &wait),
        workload,
        would_move: false,
        refused: Vec::new(),
    })
}

fn of_hold(name: &Text, hold: &Hold) -> Obstacle {
    let cause = hold.reason.as_str();
    let is_of_node = matches!(hold.scope, Scope::Unavailable | Scope::Node);
    let message = if is_of_node { messages::of_nodes(&[name], &hold.message) } else { hold.message.clone() };
    let problem = Problem::error(cause, message);
    Obstacle {
        cause: cause.to_owned(),
        workload: String::new(),
        problem,
        would_move: false,
        refused: Vec::new(),
    }
}

/// Returns a pod as it would be judged when the pods before it have left.
fn in_its_turn(trial: &PlanDraft<'_>, ctx: &Context<'_>, judged: &JudgedPod) -> JudgedPod {
    let mut judged = judged.clone();
    if judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::AwaitingOrder) {
        judged.judgement = ctx.explainer.judgement(&judged.pod, &trial.policy);
    }
    judged
}

/// Whether the budget of a pod has had a broken pod for long. A crashing pod may be Ready in between, so its restarts count too.
fn stays_broken(ctx: &Context<'_>, pod: &Pod) -> bool {
    let is_broken = |pod: &Pod| {
        let since = pod.trouble.as_ref().and_then(|trouble| trouble.unready_since).or(pod.created);
        !pod.ready && (pod.restarts() >= LASTING_RESTARTS || since.is_none_or(|at| ctx.has_lasted(at)))
    };
    let mut selected = ctx.cluster.budgets_of(pod).flat_map(|budget| budget::selected(ctx.cluster, budget));
    selected.any(|pod| is_broken(pod))
}

/// Whether the budget of a pod has waited for long for a pod that finds no node.
fn has_lacked_room(
    ctx: &Context<'_>,
    JudgedPod { pod, judgement, is_deleted_at_deadline }: &JudgedPod,
) -> bool {
    let mut selected = ctx.cluster.budgets_of(pod).flat_map(|budget| budget::selected(ctx.cluster, budget));
    judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::ReplacementPending)
        && !is_deleted_at_deadline
        && selected.any(|pod| pod.finds_no_node() && pod.created.is_none_or(|at| ctx.has_lasted(at)))
}

/// Whether a drain in progress may have taken a pod from the same workload. Nobody knows what a command evicts.
fn is_being_moved(ctx: &Context<'_>, judged: &JudgedPod) -> bool {
    let Some(owner) = &judged.judgement.owner else { return !ctx.taken.holders.is_empty() };
    let mut running = ctx.plans.iter().filter(|known| known.state.finished.is_none());
    ctx.taken.holders.values().any(|holder| holder.is_command)
        || running.any(|known| known.state.moved.contains_key(&*owner.uid))
}

/// Returns the result of a pass over these nodes.
fn sum_up(draft: &PlanDraft<'_>, ctx: &Context<'_>, known: &mut KnownRehearsal, nodes: &[Text]) -> Foreseen {
    let (causes, mut blockers): (Vec<&str>, Vec<Problem>) = by_cause(&known.blocked).into_iter().unzip();
    for (cause, blocker) in causes.iter().zip(&mut blockers).take(MAX_EXPLAINED) {
        let mut refused = RefusedLosses::default();
        let obstacles = known.blocked.values().flatten().filter(|obstacle| obstacle.cause == *cause);
        for pod in obstacles.flat_map(|obstacle| &obstacle.refused) {
            refused.add(ctx.cluster, pod, &ctx.explainer.refused_losses(pod, &draft.policy));
        }
        refused.add_rules_to(&mut blocker.message, ctx.cluster, draft.name());
        messages::remedies::for_manager(draft.plan, blocker);
    }
    let mut foreseen = Foreseen {
        unexplained: causes.len().saturating_sub(MAX_EXPLAINED),
        causes: causes.into_iter().take(MAX_CAUSES).map(str::to_owned).collect(),
        ..Foreseen::default()
    };
    if !blockers.is_empty() {
        let summary = messages::would_be_blocked(known.blocked.len(), nodes.len());
        let reason = WarningReason::NodesWouldBlock.as_str();
        foreseen.warnings.push(PlanWarning {
            reason: reason.to_owned(),
            message: messages::with_causes(&summary, &blockers),
        });
        foreseen.problems.push(Problem::error(reason, "").titled(summary));
        foreseen.problems.extend(blockers.into_iter().take(MAX_EXPLAINED));
        let movable = known.blocked.values().flatten().filter(|obstacle| obstacle.would_move);
        let movable: BTreeSet<&String> = movable.map(|obstacle| &obstacle.workload).collect();
        foreseen.problems.extend(messages::moves_would_help(&Vec::from_iter(movable)));
    }
    if known.unseen.is_empty() {
        known.inherited = Foreseen::default();
    } else {
        foreseen.keep_causes_of(&known.inherited);
        foreseen.causes.truncate(MAX_CAUSES);
    }
    let mut checks = draft.findings.hooks.checks.iter().map(|(check, _)| check);
    let check = checks.find(|check| {
        matches!(check.result, CheckResult::NoObjects | CheckResult::Forbidden)
            || (check.result.is_bad() && check.since.as_ref().is_some_and(|since| ctx.has_lasted(since.0)))
    });
    let check = check.map(|it| {
        Problem::error(WarningReason::CheckCannotPass, messages::check_cannot_pass(&it.name, &it.message))
    });
    for problem in set_up::problems(draft.plan, ctx, nodes).into_iter().chain(check) {
        foreseen.warnings.push(problem.to_warning());
        foreseen.problems.push(problem);
    }
    foreseen.add_impact(&std::mem::take(&mut known.impact), draft.name());
    for problem in &mut foreseen.problems {
        problem.foreseen = true;
    }
    foreseen
}

/// Returns each cause with one problem for all its nodes, the most frequent first.
fn by_cause(blocked: &BTreeMap<Text, Box<[Obstacle]>>) -> Vec<(&str, Problem)> {
    let mut causes: BTreeMap<&str, (&Obstacle, Vec<&Text>)> = BTreeMap::new();
    for (node, obstacles) in blocked {
        for obstacle in obstacles {
            let (example, nodes) = causes.entry(&obstacle.cause).or_insert((obstacle, Vec::new()));
            // The example must not depend on where its pod runs.
            *example = std::cmp::min_by_key(*example, obstacle, |it| &it.workload);
            nodes.push(node);
        }
    }
    let mut causes = Vec::from_iter(causes);
    causes.sort_by_key(|(_, (_, nodes))| std::cmp::Reverse(nodes.len()));
    let problem = |example: &Problem, nodes: Vec<&Text>| {
        example
            .clone()
            .titled(messages::would_block(example, &nodes))
            .on(nodes.iter().take(Problem::MAX_NODES))
    };
    causes.into_iter().map(|(cause, (example, nodes))| (cause, problem(&example.problem, nodes))).collect()
}
