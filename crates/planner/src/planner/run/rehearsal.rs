//! The preflight of a plan that waits for a window or a signal, so that its status says today what would fail then.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::explain::Wait;
use drainplan_explain::memory::ExpectedCourse;
use drainplan_model::api::{
    CheckResult, DrainPlan, DrainPlanSpec, NodeReason, Problem, StallReason, WarningReason, after,
};
use drainplan_model::cluster::{Node, Pod, Text};
use jiff::{SignedDuration, Timestamp};

use super::preflight;
use crate::planner::cache::known_rehearsal::{KnownRehearsal, Obstacle};
use crate::planner::cache::long_preflight::CheckedNode;
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::draft::findings::Stall;
use crate::planner::draft::foreseen::Foreseen;
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::impact::Impact;
use crate::planner::draft::node_health::NodeHealth;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::pods::impact::workload_name;
use crate::planner::pods::prospects::{self, Prospect};
use crate::planner::pods::refused_losses::RefusedLosses;
use crate::planner::stored::plan_state::KnownPlan;
use crate::planner::warnings::set_up;
use crate::planner::{gates, messages};

/// So many nodes are checked at once, with this pause between them: 5,000 nodes in 17 minutes. A new spec has the short pause.
const AT_ONCE: usize = 50;
const PAUSE: SignedDuration = SignedDuration::from_secs(10);
const SHORT_PAUSE: SignedDuration = SignedDuration::from_millis(1);

/// Goes on with the rehearsal, and returns the result of its last complete pass.
pub fn foresee(draft: &PlanDraft<'_>, ctx: &mut Context<'_>) -> Foreseen {
    let written = draft.plan.status.as_ref().map_or_default(Foreseen::as_written);

    let known = ctx.cache.rehearsals.remove(draft.uid());
    // A warning lasts through the runs of a repeating plan, so that it is no news after each of them.
    let is_wanted = draft.is_waiting() || (draft.repeats() && written.warnings().next().is_some());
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
        foreseen.problems.retain(|it| !it.is_impact());
    } else if foreseen.failure().is_none() {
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
    let failure = Problem {
        message: messages::found_by_simulation(&course.blocked, draft.name()),
        ..messages::would_be_blocked(course.blocked.len(), draft.pending_count())
    };
    foreseen.add_failure(failure, course.causes.clone(), |cause| {
        cause.message = messages::simulated_cause(cause);
    });
}

/// Returns a plan like this one that has not started, and only checks its nodes.
pub fn as_preflight(plan: &DrainPlan) -> KnownPlan {
    let spec = DrainPlanSpec { preflight_only: true, ..plan.spec.clone() };
    let plan = Arc::new(DrainPlan { metadata: plan.metadata.clone(), spec, status: None });
    KnownPlan { plan, state: Arc::default() }
}

/// Checks the next nodes as a new plan with `preflightOnly` would, and sums up after the last ones.
fn check_next(draft: &PlanDraft<'_>, ctx: &mut Context<'_>, known: &mut KnownRehearsal) {
    let new = as_preflight(draft.plan);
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
    let before: Vec<&Problem> = before.iter().map(|it| &it.problem).chain(&known.inherited.causes).collect();
    let Some(node) = ctx.cluster.node(&name).filter(|node| is_rehearsed(trial, ctx, node)) else { return };
    let Some(mut checked) = preflight::check(trial, ctx, &name) else { return };
    // The first hold ends a preflight, and must not hide the pods without room.
    if let Some(pods) = checked.pods.as_mut().filter(|_| checked.hold.reason == NodeReason::Blocked) {
        gates::blocked_pods::without_room(trial, ctx, node, pods);
    }
    let mut found = obstacles(trial, ctx, &name, &checked, &before, wait);
    checked.impact.lost_work.retain(|workload| {
        let mut lasting = ctx
            .cluster
            .pods_on(&name)
            .filter(|pod| !pod.finished() && !prospects::ends_in_time(ctx, pod, wait));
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

/// A node that is not Ready counts if it has been so for long, the next run would take it, and nobody has cordoned it. A
/// standing plan has its own report.
fn is_rehearsed(trial: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let is_wanted = trial.targets.needs.as_ref().is_none_or(|needs| needs.wanted.contains_key(&node.name));
    node.is_ready()
        || (is_wanted && !node.unschedulable && ctx.has_lasted(node.unready_since.unwrap_or(Timestamp::MIN)))
}

/// Returns what would keep a node from being drained, with one example for each PDB, or else for each workload. `before` are the causes of the last pass.
fn obstacles(
    trial: &PlanDraft<'_>,
    ctx: &Context<'_>,
    name: &Text,
    checked: &CheckedNode,
    before: &[&Problem],
    until_window: SignedDuration,
) -> Vec<Obstacle> {
    // What a drain in progress may have caused is gone before the next run, unless it was there before.
    let is_old = |obstacle: &Obstacle| before.iter().any(|old| old.cause() == obstacle.problem.cause());
    let mut found: Vec<Obstacle> = Vec::new();
    let mut has_held_pods = false;
    for judged in checked.pods.iter().flat_map(|pods| &pods.pods) {
        let (wait, may_be_of_drain) = match prospects::of(trial, ctx, judged, until_window) {
            Some(Prospect::Stays(wait)) => (wait, false),
            Some(Prospect::NeedsRepair(wait)) => (wait, is_being_moved(ctx, judged)),
            Some(Prospect::EndsInTime) => {
                has_held_pods = true;
                continue;
            }
            Some(Prospect::Deleted) | None => continue,
        };
        has_held_pods = true;
        let obstacle = of_pod(trial, ctx, &judged.pod, &wait);
        let is_same = |other: &&mut Obstacle| {
            other.problem.cause() == obstacle.problem.cause()
                && (other.workload == obstacle.workload || !obstacle.problem.objects.is_empty())
        };
        match found.iter_mut().find(is_same) {
            Some(known) => known.refused.extend(obstacle.refused),
            None if may_be_of_drain && !is_old(&obstacle) => {}
            None => found.push(obstacle),
        }
    }
    let hold = &checked.hold;
    if !hold.reason.fails_preflight() || hold.ends <= Ends::ByItself {
        return found;
    }
    let mut obstacle = of_hold(name, hold);
    if hold.reason != NodeReason::Blocked {
        found.extend(Some(obstacle).filter(|it| ctx.taken.holders.is_empty() || is_old(it)));
        return found;
    }
    let stranded = checked.pods.as_ref().map_or_default(|pods| prospects::stranded(trial, ctx, pods));
    if !has_held_pods {
        if let Some((pod, wait)) = stranded.first() {
            obstacle.problem.reason = wait.reason.to_string();
            obstacle.problem.objects = messages::budgets_of(wait.reason, &pod.namespace, &wait.budgets);
        }
        found.push(obstacle);
    }
    for obstacle in stranded.into_iter().map(|(pod, wait)| of_pod(trial, ctx, pod, wait)) {
        if found.iter().all(|other| other.problem.cause() != obstacle.problem.cause()) {
            found.push(obstacle);
        }
    }
    found
}

fn of_pod(trial: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Arc<Pod>, wait: &Wait) -> Obstacle {
    let workload = workload_name(ctx.cluster, pod);
    let has_losses = !ctx.explainer.judgement(pod, &trial.policy).refused.is_empty();
    Obstacle {
        problem: messages::would_stay(&pod.namespace, &workload, wait),
        workload,
        would_move: would_move(trial, ctx, pod),
        refused: Vec::from_iter(has_losses.then(|| Arc::clone(pod))),
    }
}

/// Whether `pods.surge` would free a pod, and the plan lacks that setting.
fn would_move(trial: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Pod) -> bool {
    let (explainer, policy) = (&ctx.explainer, &trial.policy);
    !policy.surges()
        && explainer.refused_losses(pod, policy).is_empty()
        && explainer.need(pod, policy).is_some_and(|need| explainer.movable(pod, policy, need).is_ok())
}

fn of_hold(name: &Text, hold: &Hold) -> Obstacle {
    let is_of_node = matches!(hold.scope, Scope::Unavailable | Scope::Node);
    let message = if is_of_node { messages::of_nodes(&[name], &hold.message) } else { hold.message.clone() };
    let problem = Problem::error(hold.reason, message);
    Obstacle { problem, workload: String::new(), would_move: false, refused: Vec::new() }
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
    let obstacles = || known.blocked.values().flatten();
    let mut foreseen = Foreseen::default();
    if !known.blocked.is_empty() {
        let failure = messages::would_be_blocked(known.blocked.len(), nodes.len());
        foreseen.add_failure(failure, by_cause(&known.blocked), |cause| {
            let mut refused = RefusedLosses::default();
            for pod in obstacles().filter(|it| it.problem.cause() == cause.cause()).flat_map(|it| &it.refused)
            {
                refused.add(ctx.cluster, pod, &ctx.explainer.refused_losses(pod, &draft.policy));
            }
            refused.add_rules_to(&mut cause.message, ctx.cluster, draft.name());
            messages::remedies::for_manager(draft.plan, cause);
        });
        let of_workloads = obstacles().filter(|it| it.problem.objects.is_empty() && !it.workload.is_empty());
        foreseen
            .add_workloads(of_workloads.map(|it| (it.problem.reason.clone(), it.workload.clone())).collect());
        let movable: BTreeSet<&String> =
            obstacles().filter(|it| it.would_move).map(|it| &it.workload).collect();
        foreseen.problems.extend(messages::moves_would_help(&Vec::from_iter(movable)));
    }
    if known.unseen.is_empty() {
        known.inherited = Foreseen::default();
    } else {
        foreseen.keep_causes_of(&known.inherited);
    }
    foreseen.problems.extend(set_up::problems(draft.plan, ctx, nodes));
    foreseen.problems.extend(hopeless_check(draft, ctx));
    foreseen.add_impact(&std::mem::take(&mut known.impact), draft.name());
    for problem in &mut foreseen.problems {
        problem.foreseen = true;
    }
    foreseen
}

/// Returns the first check that does not pass, and that time alone will not help.
fn hopeless_check(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    let mut checks = draft.findings.hooks.checks.iter().map(|(check, _)| check);
    let check = checks.find(|check| {
        matches!(check.result, CheckResult::NoObjects | CheckResult::Forbidden)
            || (check.result.is_bad() && check.since.as_ref().is_some_and(|since| ctx.has_lasted(since.0)))
    })?;
    Some(Problem::error(
        WarningReason::CheckCannotPass,
        messages::check_cannot_pass(&check.name, &check.message),
    ))
}

/// Returns one problem for each cause, with all its nodes. The most frequent is first.
fn by_cause(blocked: &BTreeMap<Text, Box<[Obstacle]>>) -> Vec<Problem> {
    let mut causes: BTreeMap<_, (&Obstacle, Vec<&Text>)> = BTreeMap::new();
    for (node, obstacles) in blocked {
        for obstacle in obstacles {
            let (example, nodes) = causes.entry(obstacle.problem.cause()).or_insert((obstacle, Vec::new()));
            // The example must not depend on where its pod runs.
            *example = std::cmp::min_by_key(*example, obstacle, |it| &it.workload);
            nodes.extend((nodes.last() != Some(&node)).then_some(node));
        }
    }
    let mut causes = Vec::from_iter(causes.into_values());
    causes.sort_by_key(|(_, nodes)| std::cmp::Reverse(nodes.len()));
    let problem = |(Obstacle { problem, .. }, nodes): (&Obstacle, Vec<&Text>)| {
        problem
            .clone()
            .titled(messages::would_block(problem, &nodes))
            .on(nodes.iter().take(Problem::MAX_NODES))
    };
    causes.into_iter().map(problem).collect()
}
