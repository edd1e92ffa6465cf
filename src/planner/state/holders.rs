//! Which plan holds which node.

use std::sync::Arc;

use foldhash::HashSet;
use jiff::SignedDuration;
use kube::ResourceExt as _;

use super::claims::Claim;
use super::node_patch;
use super::plan_state::{KnownPlan, NodeState};
use crate::api::{NodePhase, names};
use crate::cluster::{Node, Text};
use crate::planner::context::{Context, Holder, PastDrain};
use crate::planner::decision::Decision;
use crate::planner::input::{Plans, UnreadablePlan};
use crate::planner::request::{NodeChange, Request};

/// How long the release of a node may take, with retries.
const RELEASE_TIME: SignedDuration = SignedDuration::from_mins(1);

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
    ctx.without_deadline = remaining.map(|plan| plan.uid().to_owned()).collect();
    let readable = plans.iter().filter_map(|known| known.plan.uid());
    let known: HashSet<String> = readable.chain(ctx.without_deadline.iter().cloned()).collect();
    for node in ctx.cluster.marked_nodes() {
        if node.unschedulable && node_patch::is_left_cordoned(node) {
            ctx.cordoned.insert(node.name.clone());
        }
        let Some(claim) = Claim::on(node) else {
            cleanup.extend(node_patch::drop_stale_annotation(node));
            continue;
        };
        let is_held = match claim.expires {
            Some(expires) => {
                ctx.wake(expires);
                ctx.without_deadline.insert(claim.uid.to_owned());
                expires > ctx.now && !ctx.settings.ended_commands.contains(claim.uid)
            }
            None => !ctx.mode.knows_all_plans,
        };
        if is_held || known.contains(claim.uid) {
            let is_command = claim.expires.is_some();
            let holder = Holder { uid: claim.uid.to_owned(), name: claim.plan.to_owned(), is_command };
            ctx.claimed.entry(claim.uid.to_owned()).or_default().push(node.name.clone());
            ctx.holders.insert(node.name.clone(), holder);
        } else {
            cleanup.push(node_patch::patch(node, node_patch::uncordon(claim.plan, node)));
        }
    }
    for known @ KnownPlan { plan, state } in plans {
        let Some(uid) = plan.uid() else { continue };
        find_overdue_releases(ctx, known, &uid);
        let members = state.control_plane_members.filter(|_| known.is_active());
        ctx.control_plane_members = ctx.control_plane_members.max(members.unwrap_or(0));
        for (node, state) in &state.nodes {
            let holder =
                || Holder { uid: uid.clone(), name: plan.name_any(), is_command: ctx.mode.claims_expire };
            if let Some(at) = state.drained_at.filter(|_| state.phase == NodePhase::Done) {
                ctx.drained.entry(state.uid.clone()).or_default().push(PastDrain { by: holder(), at });
            } else if state.is_in_progress() {
                ctx.holders.entry(node.clone()).or_insert_with(holder);
                if plan.spec.has_maintenance() {
                    count_outage(ctx, node, state);
                }
            }
        }
    }
    ctx.cordoned.extend(ctx.holders.keys().cloned());
    let is_stale = |node: &&Arc<Node>| {
        let has_marks = node_patch::has_drained_label(node) || node.annotations.contains_key(names::MARKS);
        let is_canary =
            || !node_patch::has_drained_label(node) && plans.iter().any(|known| known.observes(node));
        has_marks && !ctx.holders.contains_key(&node.name) && !is_canary()
    };
    let stale = ctx.cluster.marked_nodes().filter(is_stale).filter(|node| Claim::on(node).is_none());
    cleanup.extend(stale.map(|node| node_patch::patch(node, NodeChange::DropStaleLabel)));
    if !ctx.mode.knows_all_plans {
        // A command changes only its own nodes: somebody may be working on the others.
        return Vec::new();
    }
    cleanup
}

/// Adds the nodes that a plan starts with a status that is being written. Otherwise an older plan could take the last place
/// under a limit that all plans share.
pub fn add_unwritten(ctx: &mut Context<'_>, plans: &[KnownPlan], nodes: &[(String, Text)]) {
    for (uid, node) in nodes {
        if ctx.holders.contains_key(node) {
            continue;
        }
        let mut plans = plans.iter().map(|known| &known.plan);
        let Some(plan) = plans.find(|plan| plan.metadata.uid.as_ref() == Some(uid)) else { continue };
        ctx.start(
            node,
            Holder { uid: uid.clone(), name: plan.name_any(), is_command: ctx.mode.claims_expire },
        );
        ctx.going_down.extend(plan.spec.has_maintenance().then(|| node.clone()));
    }
}

/// Records that the pods of a node in progress are down, or will be.
fn count_outage(ctx: &mut Context<'_>, node: &Text, state: &NodeState) {
    ctx.going_down.insert(node.clone());
    if state.phase == NodePhase::Maintenance {
        ctx.in_maintenance.insert(node.clone());
    }
    if ctx.cluster.node(node).is_none() {
        for key in state.maintenance.node_pods.keys() {
            *ctx.vanished_pods.entry(key.clone()).or_default() += 1;
        }
    }
}

/// Finds the nodes that a plan should have released long ago.
fn find_overdue_releases(ctx: &mut Context<'_>, KnownPlan { plan, state }: &KnownPlan, uid: &str) {
    let deleted = plan.metadata.deletion_timestamp.as_ref().map(|time| time.0);
    let plan_ended = deleted.or(state.finished.map(|(at, _)| at));
    let due = |node: &Text| {
        let plan_ended = plan_ended.filter(|_| !state.outlives_plan(&plan.spec, node));
        let ended = state.nodes.get(node).and_then(|node| node.finished_at).or(plan_ended)?;
        Some((node.clone(), ended.saturating_add(RELEASE_TIME).ok()?))
    };
    let due: Vec<_> = ctx.claimed.get(uid).into_iter().flatten().filter_map(due).collect();
    for (node, at) in due {
        if !ctx.is_before(at) {
            ctx.overdue_releases.insert(node);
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
