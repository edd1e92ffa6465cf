//! The preflight of a plan that waits for a window or a signal, so that its status says today what would fail then.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::SignedDuration;

use super::{preflight, set_up};
use crate::api::{DrainPlan, DrainPlanSpec, NodeReason, PlanWarning, StallReason, WarningReason, after};
use crate::cluster::Text;
use crate::planner::cache::known_rehearsal::{KnownRehearsal, Obstacle};
use crate::planner::context::Context;
use crate::planner::draft::{PlanDraft, Stall};
use crate::planner::gates::hold::Ends;
use crate::planner::messages;
use crate::planner::pods::evictable_pods::JudgedPod;
use crate::planner::state::plan_state::KnownPlan;

/// So many nodes are checked at once, with this pause between them: 5,000 nodes in 17 minutes. A new spec has the short pause.
const AT_ONCE: usize = 50;
const PAUSE: SignedDuration = SignedDuration::from_secs(10);
const SHORT_PAUSE: SignedDuration = SignedDuration::from_millis(1);

/// Keeps the warnings of the rehearsal up to date.
pub fn warn(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    if draft.is_preflight() {
        return;
    }
    let written = draft.plan.status.iter().flat_map(|status| &status.warnings);
    let written: Vec<PlanWarning> = written.filter(|warning| warning.is_of_rehearsal()).cloned().collect();
    draft.state.warnings.retain(|warning| !warning.is_of_rehearsal());
    let known = ctx.cache.rehearsals.remove(draft.uid());
    // A warning lasts through the runs of a repeating plan, so that it is no news after each of them.
    let is_wanted = waits(draft) || (draft.repeats() && !written.is_empty());
    let is_invalid = matches!(draft.stalled, Some(Stall(StallReason::InvalidSpec, _)));
    if !is_wanted || is_invalid || !ctx.settings.rehearses {
        return;
    }
    let generation = draft.plan.metadata.generation;
    let mut known = known
        .filter(|known| known.generation == generation)
        .unwrap_or_else(|| KnownRehearsal { generation, ..KnownRehearsal::default() });
    if ctx.now >= known.due {
        check_next(draft, ctx, &mut known);
    }
    if !known.left.is_empty() {
        ctx.wake(known.due);
    }
    draft.state.warnings.extend(known.warnings.clone().unwrap_or(written));
    ctx.cache.rehearsals.insert(draft.uid().to_owned(), known);
}

fn waits(draft: &PlanDraft<'_>) -> bool {
    if draft.state.finished.is_some() {
        draft.repeats() && draft.is_between_runs()
    } else {
        draft.stands_by() || draft.is_scheduled()
    }
}

/// Checks the next nodes as a new plan with `preflightOnly` would, and sums up after the last ones.
fn check_next(draft: &PlanDraft<'_>, ctx: &mut Context<'_>, known: &mut KnownRehearsal) {
    let spec = DrainPlanSpec { preflight_only: true, ..draft.plan.spec.clone() };
    let plan = Arc::new(DrainPlan { metadata: draft.plan.metadata.clone(), spec, status: None });
    let new = KnownPlan { plan, state: Arc::default() };
    let mut trial = PlanDraft::of(&new);
    trial.hooks.templates.clone_from(&draft.hooks.templates);
    // A plan that runs once does not return to the nodes that it has finished.
    if !draft.repeats() {
        (trial.state.nodes, trial.state.unlisted) =
            (draft.state.nodes.clone(), Arc::clone(&draft.state.unlisted));
    }
    let joined_by = if draft.repeats() { None } else { draft.state.started_at };
    trial.selection = ctx.cache.selections.select(draft.plan, ctx.cluster, joined_by);
    trial.remaining = ctx.cache.selections.remaining(draft.plan, &trial.state.unlisted);

    if known.left.is_empty() {
        known.left = trial.pending_nodes().cloned().collect();
    }
    // A drain takes room and pods away for a while. That is no obstacle of the next run.
    let is_disturbed = !ctx.taken.holders.is_empty() && known.warnings.is_some();
    for name in known.left.split_off(known.left.len().saturating_sub(AT_ONCE)) {
        if is_disturbed && (ctx.taken.holders.contains_key(&name) || !known.blocked.contains_key(&name)) {
            continue;
        }
        let found = obstacles(&trial, ctx, &name);
        if found.is_empty() {
            known.blocked.remove(&name);
        } else {
            known.blocked.insert(name, found);
        }
    }
    if known.left.is_empty() {
        known.blocked.retain(|name, _| trial.is_pending(name));
        let nodes: Vec<Text> = trial.pending_nodes().cloned().collect();
        let warnings =
            summary(&known.blocked, nodes.len()).into_iter().chain(set_up::warnings(draft.plan, ctx, &nodes));
        known.warnings = Some(
            warnings.map(|(reason, message)| PlanWarning { reason: reason.to_string(), message }).collect(),
        );
    }
    known.due = after(ctx.now, if known.warnings.is_some() { PAUSE } else { SHORT_PAUSE });
}

/// Returns what would keep a node from being drained, each cause once. A node that is not Ready has other reports.
fn obstacles(trial: &PlanDraft<'_>, ctx: &Context<'_>, name: &Text) -> Vec<Obstacle> {
    if !ctx.cluster.node(name).is_some_and(|node| node.is_ready()) {
        return Vec::new();
    }
    let Some(checked) = preflight::check(trial, ctx, name) else { return Vec::new() };
    let pods = checked.pods.iter().flat_map(|pods| &pods.pods).filter(|judged| {
        judged.never_clears()
            || judged.needs_repair()
            || (judged.is_single_instance(ctx.cluster) && !judged.is_deleted_at_deadline)
    });
    let mut found: Vec<Obstacle> = pods.filter_map(|judged| of_pod(ctx, judged)).collect();
    let hold = checked.hold;
    if hold.reason.fails_preflight()
        && hold.ends > Ends::ByItself
        && (found.is_empty() || hold.reason != NodeReason::Blocked)
    {
        found.push(Obstacle {
            cause: hold.reason.to_string(),
            advice: format!("node {name}: {}", hold.message),
        });
    }
    found.sort_by(|a, b| a.cause.cmp(&b.cause));
    found.dedup_by(|a, b| a.cause == b.cause);
    found
}

/// Names the workload of the pod, so that a rollout changes no status.
fn of_pod(ctx: &Context<'_>, JudgedPod { pod, judgement, .. }: &JudgedPod) -> Option<Obstacle> {
    let wait = judgement.wait.as_ref()?;
    let budgets: Vec<&str> = wait.budgets.iter().map(AsRef::as_ref).collect();
    let (kind, name) =
        ctx.cluster.workload_of(pod).map_or(("pod", &pod.name), |owner| (&*owner.kind, &owner.name));
    Some(Obstacle {
        cause: messages::cause(wait.reason.as_str(), &pod.namespace, &budgets),
        advice: messages::would_stay(&format!("{kind} {}/{name}", pod.namespace), wait),
    })
}

fn summary(blocked: &BTreeMap<Text, Vec<Obstacle>>, all: usize) -> Option<(WarningReason, String)> {
    if blocked.is_empty() {
        return None;
    }
    let mut causes: BTreeMap<&str, (usize, &str)> = BTreeMap::new();
    for Obstacle { cause, advice } in blocked.values().flatten() {
        let (nodes, example) = causes.entry(cause).or_insert((0, advice));
        (*nodes, *example) = (*nodes + 1, advice.as_str().min(example));
    }
    let mut causes = Vec::from_iter(causes);
    causes.sort_by_key(|(_, (nodes, _))| std::cmp::Reverse(*nodes));
    Some((WarningReason::NodesWouldBlock, messages::would_be_blocked(blocked.len(), all, &causes)))
}
