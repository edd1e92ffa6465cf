//! The steps of one decision, in the order of `docs/development/architecture.md`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::explain::{Clock, FollowUp};
use drainplan_explain::memory::{Memory, Right};
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::Cluster;
use jiff::Timestamp;
use kube::ResourceExt as _;

use super::cache::Cache;
use super::context::Context;
use super::decision::input::{Plans, Settings};
use super::decision::output::{Decision, Decisions};
use super::decision::pod_patch::{MoveStep, PodPatch};
use super::decision::request::Request;
use super::draft::parts::Preflight;
use super::draft::plan::PlanDraft;
use super::evictions::pending_taint::{self, Taints};
use super::evictions::{choose, deadlock, webhooks};
use super::lifecycle::{drift, holders, release, results};
use super::maintenance_steps::records;
use super::moves::surge;
use super::order::turns;
use super::pods::{deletions, moved_owners};
use super::report::{counts, status, urgency};
use super::run::advance::advance;
use super::run::in_progress;
use super::stored::plan_state::KnownPlan;

/// Decides what to do now, for all plans: they share the budgets.
#[must_use]
pub fn decide(
    plans: &Plans,
    cluster: &Cluster,
    memory: &Memory,
    now: Timestamp,
    settings: &Settings,
    cache: &mut Cache,
) -> Decisions {
    // Read what earlier decisions have left behind: the statuses, and the claims on the nodes.
    let by_age = oldest_first(plans);
    let (known, has_changed) = cache.read_plans(&by_age);
    let clock = Clock::new(now);
    let mut ctx = Context::begin(cluster, memory, &known, &clock, now, settings, cache);
    if has_changed {
        // A budget does not count an owner whose last pod was evicted, and would then allow too much.
        ctx.explainer.set_moved(moved_owners::of_all(&by_age));
    }
    let mut cleanup = holders::find_holders(&mut ctx, &known, &plans.unreadable);
    holders::add_unwritten(&mut ctx, &known, &plans.nodes_being_written);

    // Advance the record on each Node.
    let records = records::follow_all(&mut ctx);

    // Advance each plan: its nodes in progress, and then those that may start.
    let mut drafts = advance_plans(&mut ctx, &known);
    let mut questions = open_questions(&ctx, &drafts);

    // Choose the pods to move, to delete and to evict.
    let taints = taint_next_nodes(&ctx, &mut drafts, &cleanup);
    let moves = surge::decide_with_plans(&ctx, &drafts);
    ctx.wake(moves.wake_at.unwrap_or_default());
    cleanup.extend(patch_pods(&mut ctx, moves.patches, &mut questions));
    for deletion in moves.deletions {
        let of_plan = drafts.iter_mut().find(|draft| deletion.plan.as_deref() == Some(draft.uid()));
        of_plan
            .map_or(&mut cleanup, |draft| &mut draft.actions.requests)
            .push(Request::Delete(Box::new(deletion)));
    }
    choose_evictions(&mut ctx, &mut drafts);

    // Report.
    let actions = drafts.iter_mut().map(|draft| &mut draft.actions).collect();
    let records = results::defer_records(actions, records, cleanup.iter().chain(&taints.patches));
    cleanup.extend(records);
    let drift = drift::follow(&ctx, &drafts, &plans.unreadable, cleanup.iter().chain(&taints.patches));
    cleanup.extend(drift.patches);
    add_awaited_scales(&ctx, &drafts, &mut questions);
    let decisions = Decisions {
        plans: report(&ctx, drafts, plans, &taints, &drift.holders),
        cleanup,
        taints: taints.patches,
        scales: questions.scales,
        permissions: questions.permissions,
        anomalies: questions.anomalies,
        helped: moves.workloads,
        renews_attempts: known.iter().any(|it| it.has_new_spec() && it.plan.spec.pod_policy().surges()),
        wake_at: ctx.wake_at.get(),
    };
    ctx.end(cache);
    decisions
}

fn oldest_first(plans: &Plans) -> Vec<&Arc<DrainPlan>> {
    let mut sorted: Vec<_> = plans.readable.iter().collect();
    sorted.sort_by_key(|plan| (plan.creation_timestamp(), plan.name_any()));
    sorted
}

/// Advances the plans in the order of their turns. Returns their drafts, the oldest first.
fn advance_plans<'p>(ctx: &mut Context<'_>, plans: &'p [KnownPlan]) -> Vec<PlanDraft<'p>> {
    let mut by_age = BTreeMap::new();
    for (age, plan) in turns::in_turn(plans, ctx.cluster) {
        by_age.insert(age, advance(ctx, plan));
    }
    by_age.into_values().collect()
}

/// Returns what the controller has to find out about the pods that were judged.
fn open_questions(ctx: &Context<'_>, drafts: &[PlanDraft<'_>]) -> FollowUp {
    let judged = drafts.iter().flat_map(|draft| draft.pods.values()).flat_map(|pods| &pods.pods);
    let mut questions = ctx.explainer.follow_up(judged.map(|judged| (&*judged.pod, &*judged.judgement)));
    questions.permissions.extend(deletions::permissions(drafts, ctx));
    questions.anomalies.sort();
    questions
}

fn add_awaited_scales(ctx: &Context<'_>, drafts: &[PlanDraft<'_>], questions: &mut FollowUp) {
    for draft in drafts {
        for owner in moved_owners::scales_to_read(draft, ctx) {
            if !questions.scales.contains(&owner) {
                questions.scales.push(owner);
            }
        }
    }
}

/// Keeps replacements off the nodes that are next. Evictions wait a moment for these taints.
fn taint_next_nodes(ctx: &Context<'_>, drafts: &mut [PlanDraft<'_>], cleanup: &[Request]) -> Taints {
    let avoided: Vec<_> = drafts.iter().map(|draft| pending_taint::avoided_nodes(ctx, draft)).collect();
    let taints = pending_taint::compare(ctx, drafts, &avoided, cleanup);
    for (draft, avoided) in drafts.iter_mut().zip(&avoided) {
        pending_taint::hold_back_evictions(
            ctx,
            &draft.waiting.upcoming,
            avoided,
            &mut draft.actions.draining,
        );
    }
    taints
}

/// Returns the requests for the patches that are known to be allowed, and asks about the others.
fn patch_pods(ctx: &mut Context<'_>, patches: Vec<PodPatch>, questions: &mut FollowUp) -> Vec<Request> {
    let Memory { delete_permissions, surge_permissions, .. } = ctx.memory;
    // Either right is enough to remove a mark.
    let is_to_delete = |patch: &PodPatch| match patch.step {
        MoveStep::Mark(since) => since.is_some() || !delete_permissions.denied(&patch.pod.namespace),
        _ => false,
    };
    let is_returning =
        |patch: &&PodPatch| matches!(patch.step, MoveStep::HandBack { .. } | MoveStep::DeleteFirst(_));
    ctx.taken.returning.extend(patches.iter().filter(is_returning).map(|patch| patch.place.0.clone()));
    let (marks, moves): (Vec<_>, Vec<_>) = patches.into_iter().partition(is_to_delete);
    let mut allowed = Vec::new();
    for (right, permissions, patches) in
        [(Right::Surge, surge_permissions, moves), (Right::Delete, delete_permissions, marks)]
    {
        let unknown = permissions.to_check(patches.iter().map(|patch| &patch.pod.namespace));
        questions.permissions.extend(unknown.into_iter().map(|namespace| (right, namespace)));
        let is_allowed =
            |namespace: &str| permissions.of(namespace).is_some() && !permissions.denied(namespace);
        allowed.extend(patches.into_iter().filter(|patch| is_allowed(&patch.pod.namespace)));
    }
    allowed.into_iter().map(|patch| Request::PatchPod(Box::new(patch))).collect()
}

fn choose_evictions(ctx: &mut Context<'_>, drafts: &mut [PlanDraft<'_>]) {
    let delays = webhooks::delays(ctx, drafts);
    for draft in drafts.iter_mut() {
        webhooks::hold_back(ctx, &delays, &draft.actions.draining, &mut draft.pods);
    }
    let by_plan = choose::evict_pods(ctx, drafts);
    for (draft, evictions) in drafts.iter_mut().zip(by_plan) {
        draft.actions.requests.extend(evictions);
    }
    if let Some(found) = deadlock::find(ctx, drafts)
        && let Some(draft) = drafts.get_mut(found.plan)
    {
        in_progress::resolve_deadlock(draft, ctx, &found);
    }
}

/// Returns the decision for each plan. No plan loses its finalizer while a taint is left over, or while it is one of the `holding` plans.
fn report(
    ctx: &Context<'_>,
    drafts: Vec<PlanDraft<'_>>,
    plans: &Plans,
    taints: &Taints,
    holding: &BTreeSet<String>,
) -> Vec<Decision> {
    let mut decisions = Vec::new();
    for mut draft in drafts {
        if holding.contains(draft.name()) {
            draft.actions.requests.extend(release::add_finalizer(&draft));
        } else if !taints.left_over {
            draft.actions.requests.extend(release::remove_finalizer(&draft, ctx));
        }
        decisions.push(to_decision(draft, ctx, plans));
    }
    if !taints.left_over {
        decisions.extend(holders::release_unreadable(ctx, plans));
    }
    decisions
}

/// Returns the decision for one plan, with its status.
fn to_decision(draft: PlanDraft<'_>, ctx: &Context<'_>, plans: &Plans) -> Decision {
    let is_postponed = plans.being_written.contains(draft.uid())
        || (plans.just_reported.contains(draft.uid()) && !urgency::is_urgent(&draft));
    Decision {
        plan: draft.name().to_owned(),
        uid: draft.uid().to_owned(),
        status: if is_postponed { None } else { status::of(&draft, ctx) },
        waits: if draft.notes.preflight == Preflight::Reused { None } else { Some(counts::waits(&draft)) },
        requests: draft.actions.requests,
    }
}
