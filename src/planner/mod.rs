//! Decides what to do now: which node is next, which pods to evict, when to decide again.
//!
//! [`decide`] is total and deterministic: the same input gives the same output, whatever is in the [`Cache`]. What must survive a
//! restart is in the status of each plan and in the claims on nodes ([`state`]). A node is cordoned only after a written status
//! lists it, so the next leader knows about it.

mod advance;
pub mod agent;
mod cache;
mod context;
mod cordon;
mod decision;
mod draft;
mod event;
mod evictions;
mod gates;
mod input;
mod lifecycle;
mod messages;
mod mode;
mod needs;
mod node_record;
mod order;
mod pods;
mod report;
mod request;
mod state;
mod windows;

#[cfg(test)]
mod tests;

pub use cache::Cache;
pub use cordon::report::CordonedNode;
pub use cordon::rules::Claimant;
pub use decision::{Decision, Decisions, Waits};
pub use event::{PlanEvent, Severity, Subject};
pub(crate) use gates::predictions::is_predictable;
pub use input::{Plans, Settings, UnreadablePlan};
pub use lifecycle::set_up::has_agent as has_reboot_agent;
pub use lifecycle::warnings::of_spec as warnings_of_spec;
pub use messages::pod_message;
pub use pods::impact::of_nodes as impact_of;
pub use report::changes::{StatusChange, compare as compare_status};
pub use report::events::{between as events_between, left_cordoned};
pub use report::news::{Notice, notices, record as record_news};
pub use report::nodes::{Audit, Blocker as NodeBlocker, LastMaintenance, NodeReport, last_success};
pub use request::{Evict, JobAction, JobRequest, NodeChange, PodDeletion, Request, StatusWrite, SurgeChange};
pub use state::claims::Claim;
pub use state::marks::Mark;
#[doc(hidden)]
pub use state::node_patch::has_drained_label as is_announced;
pub use state::node_patch::{has_drained_label, has_pending_taint};
pub use state::plan_state::PlanState;
pub use state::selection::{selects, shows};
pub use windows::calendar::{Calendar, Open};

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;
use kube::ResourceExt as _;

use crate::api::DrainPlan;
use crate::cluster::Cluster;
use crate::explain::{Clock, Explainer};
use crate::memory::Memory;
use context::{Cached, Context, Found, Taken};
use draft::PlanDraft;
use evictions::{choose, deadlock, pending_taint, webhooks};
use lifecycle::release;
use mode::Mode;
use pods::{deletions, moved_owners, surge};
use report::{changes, counts, status};
use state::holders;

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
    // The oldest plan comes first.
    let mut ordered: Vec<&Arc<DrainPlan>> = plans.readable.iter().collect();
    ordered.sort_by_key(|plan| (plan.creation_timestamp(), plan.name_any()));
    let (known, has_changed) = cache.read_plans(&ordered);
    cache.known_pods.begin_decision();

    let clock = Clock::new(now);
    let explainer = Explainer::new(cluster, memory, &clock, &settings.thresholds)
        .with_jobs_in(settings.jobs_namespace.as_deref());
    let mut ctx = Context {
        cluster,
        memory,
        plans: &known,
        explainer: explainer.reusing(std::mem::take(&mut cache.explained)),
        cache: Cached {
            selections: std::mem::take(&mut cache.selections),
            known_pods: RefCell::new(std::mem::take(&mut cache.known_pods)),
            known_capacity: RefCell::new(std::mem::take(&mut cache.known_capacity)),
            preflights: std::mem::take(&mut cache.preflights),
            rehearsals: std::mem::take(&mut cache.rehearsals),
            needs: std::mem::take(&mut cache.needs),
            daemon_budgets: RefCell::default(),
            records: std::mem::take(&mut cache.records),
            broken_daemon_sets: RefCell::default(),
        },
        settings,
        mode: Mode::of(settings),
        now,
        found: Found::default(),
        taken: Taken { surging: surge::in_progress(&known), ..Taken::default() },
        wake_at: memory.evictions.next_expiry().into(),
    };
    if has_changed {
        // A budget does not count an owner whose last pod was evicted, and would then allow too much.
        ctx.explainer.set_moved(moved_owners::of_all(&ordered));
    }

    let mut cleanup = holders::find_holders(&mut ctx, &known, &plans.unreadable);
    holders::add_unwritten(&mut ctx, &known, &plans.nodes_being_written);
    let records = node_record::follow::follow_all(&mut ctx);
    cleanup.extend(surge::restore(&ctx, &known));
    let in_turn = order::turns::in_turn(&known, cluster).into_iter();
    let by_age: BTreeMap<usize, _> =
        in_turn.map(|(age, known)| (age, advance::advance(&mut ctx, known))).collect();
    let mut drafts: Vec<PlanDraft<'_>> = by_age.into_values().collect();
    let judged = drafts.iter().flat_map(|draft| draft.pods.values()).flat_map(|pods| &pods.pods);
    let mut follow_up = ctx.explainer.follow_up(judged.map(|judged| (&*judged.pod, &*judged.judgement)));
    follow_up.permissions.extend(deletions::permissions(&drafts, &ctx));
    let avoided: Vec<_> = drafts.iter().map(|draft| pending_taint::avoided_nodes(&ctx, draft)).collect();
    let taints = pending_taint::compare(&ctx, &drafts, &avoided, &cleanup);
    for (draft, avoided) in drafts.iter_mut().zip(&avoided) {
        pending_taint::hold_back_evictions(&ctx, draft, avoided);
    }
    webhooks::hold_back(&ctx, &mut drafts);
    choose::evict_pods(&mut ctx, &mut drafts);
    deadlock::resolve(&ctx, &mut drafts);
    let records = needs::standing::defer_records(&mut drafts, records, cleanup.iter().chain(&taints.patches));
    cleanup.extend(records);
    if !taints.left_over {
        for draft in &mut drafts {
            release::remove_finalizer(draft, &ctx);
        }
    }

    let awaited: Vec<_> = drafts.iter().flat_map(|draft| moved_owners::scales_to_read(draft, &ctx)).collect();
    let mut decisions: Vec<Decision> =
        drafts.into_iter().map(|draft| to_decision(draft, &ctx, plans)).collect();
    if !taints.left_over {
        decisions.extend(holders::release_unreadable(&ctx, plans));
    }
    for owner in awaited {
        if !follow_up.scales.contains(&owner) {
            follow_up.scales.push(owner);
        }
    }
    follow_up.anomalies.sort();
    cache.explained = ctx.explainer.into_cache();
    cache.selections = ctx.cache.selections;
    cache.known_pods = ctx.cache.known_pods.into_inner();
    cache.known_capacity = ctx.cache.known_capacity.into_inner();
    cache.preflights = ctx.cache.preflights;
    cache.rehearsals = ctx.cache.rehearsals;
    cache.needs = ctx.cache.needs;
    cache.records = ctx.cache.records;
    Decisions {
        plans: decisions,
        cleanup,
        taints: taints.patches,
        scales: follow_up.scales,
        permissions: follow_up.permissions,
        anomalies: follow_up.anomalies,
        wake_at: ctx.wake_at.get(),
    }
}

/// Returns the decision for one plan, with its status.
fn to_decision(draft: PlanDraft<'_>, ctx: &Context<'_>, plans: &Plans) -> Decision {
    let is_postponed = plans.being_written.contains(draft.uid())
        || (plans.just_reported.contains(draft.uid()) && !changes::is_urgent(&draft));
    Decision {
        plan: draft.name().to_owned(),
        uid: draft.uid().to_owned(),
        status: if is_postponed { None } else { status::of(&draft, ctx) },
        waits: (draft.preflight != draft::Preflight::Reused).then(|| counts::waits(&draft)),
        requests: draft.requests,
    }
}
