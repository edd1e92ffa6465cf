//! Which plan holds which node.

use std::sync::Arc;

use drainplan_model::api::{NodePhase, names};
use drainplan_model::cluster::{Claim, Node, Text};
use foldhash::HashSet;
use jiff::SignedDuration;
use kube::ResourceExt as _;

use crate::planner::context::{Context, Holder, PastDrain};
use crate::planner::cordon::release::{self, Ending};
use crate::planner::cordon::{autoscaler, node_patch};
use crate::planner::decision::input::{Plans, UnreadablePlan};
use crate::planner::decision::output::Decision;
use crate::planner::decision::request::Request;
use crate::planner::maintenance::marks::{holds_plans, unfinished_by};
use crate::planner::maintenance::request::WorkRequest;
use crate::planner::maintenance_steps::claim_end;
use crate::planner::stored::plan_state::{KnownPlan, NodeState};
use crate::planner::stored::{keepers, marks};

/// How long the release of a node may take, with retries.
const RELEASE_TIME: SignedDuration = SignedDuration::from_mins(1);

/// A kubelet can write any request on its Node. A plan idles, and so calls a person, instead of waiting longer than this for one.
const LONGEST_WAIT: SignedDuration = SignedDuration::from_hours(24);

/// Finds out which plan holds which node. Returns patches for nodes that no plan holds any more.
///
/// If the statuses of two plans name a node that has no claim, the older plan holds the node.
pub fn find_holders(
    ctx: &mut Context<'_>,
    plans: &[KnownPlan],
    unreadable: &[Arc<UnreadablePlan>],
) -> Vec<Request> {
    let mut cleanup = Vec::new();
    let remaining = unreadable.iter().filter(|plan| !plan.is_being_deleted());
    ctx.found.without_deadline = remaining.map(|plan| plan.uid().to_owned()).collect();
    let readable = plans.iter().filter_map(|known| known.plan.uid());
    let known: HashSet<String> = readable.chain(ctx.found.without_deadline.iter().cloned()).collect();
    for node in ctx.cluster.marked_nodes() {
        if keepers::include_a_plan(node) {
            ctx.taken.cordoned.insert(node.name.clone());
        }
        if let Some(plan) = unfinished_by(node) {
            ctx.found.unfinished.entry(plan.to_owned()).or_default().push(node.name.clone());
        }
        count_request(ctx, plans, node);
        let Some(claim) = Claim::on(node) else { continue };
        let is_held = match claim.expires {
            Some(expires) => {
                ctx.wake(expires);
                ctx.found.without_deadline.insert(claim.uid.to_owned());
                expires > ctx.now && !ctx.settings.ended_commands.contains(claim.uid)
            }
            None => !ctx.mode.knows_all_plans,
        };
        if is_held || known.contains(claim.uid) {
            let is_command = claim.expires.is_some();
            let holder = Holder { uid: claim.uid.to_owned(), name: claim.plan.to_owned(), is_command };
            ctx.found.claimed.entry(claim.uid.to_owned()).or_default().push(node.name.clone());
            ctx.taken.holders.insert(node.name.clone(), holder);
        } else {
            cleanup.extend(release_orphan(ctx, node, claim));
        }
    }
    for known @ KnownPlan { plan, state } in plans {
        let Some(uid) = plan.uid() else { continue };
        find_overdue_releases(ctx, known, &uid);
        if state.finished.is_none() {
            ctx.found.control_plane_members =
                ctx.found.control_plane_members.max(state.control_plane_members.unwrap_or(0));
        }
        for (node, state) in &state.nodes {
            let holder =
                || Holder { uid: uid.clone(), name: plan.name_any(), is_command: ctx.mode.claims_expire };
            if state.phase == NodePhase::Done
                && let Some(at) = state.drained_at
            {
                ctx.found.drained.entry(state.uid.clone()).or_default().push(PastDrain { by: holder(), at });
            } else if state.is_in_progress() {
                ctx.taken.holders.entry(node.clone()).or_insert_with(holder);
                if plan.spec.has_maintenance() || state.has_requested_restart() {
                    count_outage(ctx, node, state);
                }
            }
        }
    }
    for node in ctx.cluster.marked_nodes().filter(|node| Claim::on(node).is_none()) {
        if !ctx.taken.holders.contains_key(&node.name) {
            cleanup.extend(clean_up(ctx, plans, node));
        }
    }
    ctx.taken.cordoned.extend(ctx.taken.holders.keys().cloned());
    if !ctx.mode.knows_all_plans {
        // A command changes only its own nodes: somebody may be working on the others.
        return Vec::new();
    }
    cleanup
}

/// Counts a node as down whose reboot or upgrade may still come, whatever has become of its plan.
fn count_request(ctx: &mut Context<'_>, plans: &[KnownPlan], node: &Node) {
    let is_awaited = plans.iter().any(|known| known.is_active() && known.state.is_in_maintenance(&node.name));
    if !is_awaited && let Some(request) = WorkRequest::outstanding(node, ctx.now) {
        ctx.wake(request.deadline);
        ctx.taken.going_down.insert(node.name.clone());
        ctx.taken.in_maintenance.insert(node.name.clone());
        ctx.found.abandoned_requests.push(node.name.clone());
        if ctx.now.duration_until(request.deadline) > LONGEST_WAIT {
            ctx.found.overdue_releases.insert(node.name.clone());
        }
    }
}

/// Returns the next patch of a node whose plan is gone. The claim of a plan holds the node until that patch has ended it.
fn release_orphan(ctx: &mut Context<'_>, node: &Node, claim: Claim<'_>) -> Option<Request> {
    let release = claim_end::of_orphan(ctx, node, claim);
    if matches!(release.ending, Ending::Outstanding | Ending::InDoubt) {
        let holder = Holder { uid: claim.uid.to_owned(), name: claim.plan.to_owned(), is_command: false };
        ctx.taken.holders.insert(node.name.clone(), holder);
    }
    if release.ending == Ending::InDoubt {
        ctx.found.overdue_releases.insert(node.name.clone());
    }
    release.patch(&[])
}

/// Returns the next patch of a node that has marks, but no claim and no plan.
fn clean_up(ctx: &mut Context<'_>, plans: &[KnownPlan], node: &Node) -> Option<Request> {
    if let Some(request) = WorkRequest::on(node)
        && let Some(claim) = Claim::parse(&request.claim)
    {
        return release_orphan(ctx, node, claim);
    }
    if let Some(patch) = autoscaler::guard_cordon(node) {
        return Some(patch);
    }
    let has_stale_marks = node.annotations.contains_key(names::MARKS)
        && !plans.iter().any(|known| known.observes(node))
        && !holds_plans(node);
    if has_stale_marks || marks::has_drained_label(node) {
        return Some(node_patch::drop_stale_label(node));
    }
    release::drop_stale_marks(node)
}

/// Adds the nodes that a plan starts with a status that is being written. Otherwise an older plan could take the last place
/// under a limit that all plans share.
pub fn add_unwritten(ctx: &mut Context<'_>, plans: &[KnownPlan], nodes: &[(String, Text)]) {
    for (uid, node) in nodes {
        if ctx.taken.holders.contains_key(node) {
            continue;
        }
        let mut plans = plans.iter().map(|known| &known.plan);
        let Some(plan) = plans.find(|plan| plan.metadata.uid.as_ref() == Some(uid)) else { continue };
        ctx.start(
            node,
            Holder { uid: uid.clone(), name: plan.name_any(), is_command: ctx.mode.claims_expire },
        );
        ctx.taken.going_down.extend(plan.spec.has_maintenance().then(|| node.clone()));
    }
}

/// Records that the pods of a node in progress are down, or will be.
fn count_outage(ctx: &mut Context<'_>, node: &Text, state: &NodeState) {
    ctx.taken.going_down.insert(node.clone());
    if state.phase == NodePhase::Maintenance {
        ctx.taken.in_maintenance.insert(node.clone());
    }
    if ctx.cluster.node(node).is_none() {
        for key in state.baseline().pods {
            *ctx.found.vanished_pods.entry(key).or_default() += 1;
        }
    }
}

/// Finds the nodes that a plan should have released long ago.
fn find_overdue_releases(ctx: &mut Context<'_>, KnownPlan { plan, state }: &KnownPlan, uid: &str) {
    let deleted = plan.metadata.deletion_timestamp.as_ref().map(|time| time.0);
    let plan_ended = deleted.or(state.finished.map(|(at, _)| at));
    let due = |node: &Text| {
        let plan_ended = if state.outlives_plan(&plan.spec, node) { None } else { plan_ended };
        let ended = state.nodes.get(node).and_then(|node| node.finished_at).or(plan_ended)?;
        Some((node.clone(), ended.saturating_add(RELEASE_TIME).ok()?))
    };
    let due: Vec<_> = ctx.found.claimed.get(uid).into_iter().flatten().filter_map(due).collect();
    for (node, at) in due {
        if !ctx.waits_until(at) && !ctx.found.abandoned_requests.contains(&node) {
            ctx.found.overdue_releases.insert(node);
        }
    }
}

/// Removes the finalizer from unreadable plans that are being deleted and hold no node.
pub fn release_unreadable(ctx: &Context<'_>, plans: &Plans) -> Vec<Decision> {
    let claims = || ctx.cluster.marked_nodes().filter_map(|node| Claim::on(node));
    let is_free = |plan: &&Arc<UnreadablePlan>| {
        plan.is_being_deleted()
            && plan.metadata.finalizers.iter().flatten().any(|finalizer| finalizer == names::FINALIZER)
            && claims().all(|claim| claim.uid != plan.uid())
    };
    let decision = |plan: &Arc<UnreadablePlan>| Decision {
        plan: plan.name().to_owned(),
        uid: plan.uid().to_owned(),
        status: None,
        requests: vec![Request::RemoveFinalizer(Box::new(plan.metadata.clone()))],
        waits: None,
    };
    plans.unreadable.iter().filter(is_free).map(decision).collect()
}
