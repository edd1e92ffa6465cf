//! `pace.canary`: the first nodes go alone, and the others start when these have stayed well for a time.
//!
//! In an upgrade the control plane goes before all workers, and shows little about them. So it has one canary of its own.

use jiff::{SignedDuration, Timestamp};

use super::control_plane;
use super::hold::{Ends, Hold, Scope};
use crate::api::{Canary, CanaryPhase, DrainPlanSpec, NodePhase, NodeReason, WarningReason, after};
use crate::cluster::{Node, Text};
use crate::planner::context::{Context, Unhealthy};
use crate::planner::cordon::keepers;
use crate::planner::draft::PlanDraft;
use crate::planner::lifecycle::transition::{self, Next};
use crate::planner::lifecycle::vanished;
use crate::planner::messages;
use crate::planner::node_record::format::{NodeRecord, State, WorkResult};
use crate::planner::node_record::health::Health;
use crate::planner::node_record::work::Work;
use crate::planner::node_record::{follow, watch};
use crate::planner::pods::daemon_pods::{self, NotHealthy};
use crate::planner::state::plan_state::NodeState;

/// After so many canaries that were deleted, the plan tries no other. It would update all nodes as canaries, and observe none.
const MAX_LOST: usize = 3;
/// How long the cordon of a failed canary is tried.
const CORDON_TIME: SignedDuration = SignedDuration::from_secs(30);

/// Returns the canaries in a phase. Another node takes the place of one that was not drained.
fn in_phase<'r>(
    draft: &'r PlanDraft<'_>,
    phase: CanaryPhase,
) -> impl Iterator<Item = (&'r Text, &'r NodeState)> {
    let counts = |state: &NodeState| state.is_in_progress() || state.was_done();
    draft.state.nodes.iter().filter(move |(_, state)| state.canary == Some(phase) && counts(state))
}

/// Whether all canaries that are observed together have been started.
pub fn are_started(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let Some(canary) = draft.plan.spec.canary() else { return false };
    let observed = || in_phase(draft, CanaryPhase::Observed);
    observed().count() >= canary.nodes()
        || observed().any(|(name, _)| control_plane::goes_first(draft, ctx, name))
}

/// Whether a node becomes a canary if it is started now.
pub fn is_needed(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text) -> bool {
    let group = |name| control_plane::goes_first(draft, ctx, name);
    draft.plan.spec.canary().is_some() && passed(draft, ctx).all(|name| group(name) != group(node))
}

/// Returns the canaries that have passed. One with an earlier target version shows nothing about the present one.
fn passed<'r>(draft: &'r PlanDraft<'_>, ctx: &'r Context<'_>) -> impl Iterator<Item = &'r Text> {
    let target = draft.plan.spec.target_version();
    let counts = move |name: &&Text| {
        target
            .zip(ctx.cluster.node(name))
            .is_none_or(|(target, node)| target.is_reached_by(&node.kubelet_version))
    };
    in_phase(draft, CanaryPhase::Passed).map(|(name, _)| name).filter(counts)
}

/// Whether a canary is still to be chosen.
pub fn is_chosen_next(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let is_worker = |name: &Text| !control_plane::goes_first(draft, ctx, name);
    let has_passed = passed(draft, ctx).any(is_worker);
    draft.plan.spec.canary().is_some() && !has_passed && !are_started(draft, ctx)
}

/// Whether a node would show less than others as a canary: a pod that is broken already is not observed.
pub fn is_doubtful(ctx: &Context<'_>, node: &str) -> bool {
    ctx.cluster.pods_on(node).any(|pod| pod.stays_unready())
}

/// Holds a node until the canaries have passed.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    draft.plan.spec.canary()?;
    if draft.state.lost_canaries.len() >= MAX_LOST && in_phase(draft, CanaryPhase::Observed).next().is_none()
    {
        let message = messages::canaries_lost(&draft.state.lost_canaries);
        let if_failed = Some(messages::no_canary_passed(&draft.state.lost_canaries));
        return Some(Hold {
            if_failed,
            ..Hold::new(NodeReason::AwaitingCanary, Scope::Plan, Ends::ByChange, message)
        });
    }
    let observed: Vec<&Text> = in_phase(draft, CanaryPhase::Observed).map(|(name, _)| name).collect();
    let joins = || !are_started(draft, ctx) && !control_plane::goes_first(draft, ctx, &node.name);
    let waits = !observed.is_empty() && !joins();
    let message = waits.then(|| messages::awaiting_canary(&observed, draft.canary.as_deref()))?;
    // A worker is the canary if no member of the control plane could be started. The other workers then do not wait for the members.
    let delays_workers = observed.iter().any(|name| ctx.cluster.is_control_plane(name));
    let passes_at = |(name, state)| passes_at(&draft.plan.spec, ctx, name, state).unwrap_or(Timestamp::MAX);
    let ends = match in_phase(draft, CanaryPhase::Observed).map(passes_at).max() {
        Some(at) if ctx.now < at && at < Timestamp::MAX && are_started(draft, ctx) => Ends::At(at),
        _ => Ends::by_itself_if(are_started(draft, ctx)),
    };
    Some(Hold { delays_workers, ..Hold::new(NodeReason::AwaitingCanary, Scope::Plan, ends, message) })
}

/// Returns when a canary passes if it stays well; `None` while it is in progress or not well.
fn passes_at(spec: &DrainPlanSpec, ctx: &Context<'_>, name: &Text, state: &NodeState) -> Option<Timestamp> {
    let earliest = state.finished_at.map(|_| soaked_at(spec, state))?;
    if !spec.expects_return() {
        return Some(earliest);
    }
    let well_since = state.maintenance.well_since.as_ref()?.0;
    Some(earliest.max(after(well_since, soak(spec, ctx.cluster.node(name)?, state))))
}

/// Returns how long a canary must stay well.
fn soak(spec: &DrainPlanSpec, node: &Node, state: &NodeState) -> SignedDuration {
    let soak = spec.canary().map_or(SignedDuration::ZERO, Canary::soak);
    soak.max(daemon_pods::settling(node, state))
}

/// Observes the canaries that are done. They pass together, or one fails at its deadline.
pub fn observe(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if draft.plan.spec.canary().is_none() {
        return;
    }
    if draft.has_new_spec() {
        draft.state.lost_canaries.clear();
    }
    let observed = in_phase(draft, CanaryPhase::Observed);
    let observed: Vec<(Text, NodeState)> =
        observed.map(|(name, state)| (name.clone(), state.clone())).collect();
    let mut all_pass = true;
    for (name, mut state) in observed {
        if state.is_in_progress() {
            all_pass = false;
            continue;
        }
        if let Err(why) = check(&draft.plan.spec, ctx, &name, &mut state) {
            all_pass = false;
            if let Some(failure) = wait_or_fail(draft, ctx, &name, &mut state, &why) {
                transition::apply(&mut draft.state, &name, state, failure, ctx.now);
                continue;
            }
        }
        if state.canary.is_none() {
            lose(draft, &name);
        }
        draft.state.nodes.insert(name, state);
    }
    lose_skipped(draft);
    if all_pass && are_started(draft, ctx) {
        draft.state.lost_canaries.clear();
        let is_observed =
            |state: &&mut NodeState| state.canary == Some(CanaryPhase::Observed) && state.was_done();
        for state in draft.state.nodes.values_mut().filter(is_observed) {
            state.canary = Some(CanaryPhase::Passed);
        }
    }
}

/// Finds the canaries that were deleted during a maintenance from which they should have returned.
fn lose_skipped(draft: &mut PlanDraft<'_>) {
    let expects_return = draft.plan.spec.expects_return();
    let nodes = draft.state.nodes.iter_mut();
    let skipped = nodes.filter(|(_, state)| {
        expects_return && state.phase == NodePhase::Skipped && state.drained_at.is_some()
    });
    let lost: Vec<Text> =
        skipped.filter_map(|(name, state)| state.canary.take().map(|_| name.clone())).collect();
    for name in lost {
        lose(draft, &name);
    }
}

/// Records a canary that was deleted before it had passed.
fn lose(draft: &mut PlanDraft<'_>, name: &str) {
    draft.state.lost_canaries.push(name.to_owned());
    draft.state.warn(WarningReason::CanaryLost, messages::canary_lost(name));
}

/// Returns why a canary that is done has not passed.
fn check(spec: &DrainPlanSpec, ctx: &Context<'_>, name: &Text, state: &mut NodeState) -> Result<(), String> {
    let until = soaked_at(spec, state);
    let soaked = || if ctx.is_before(until) { Err(messages::canary_soaks(until)) } else { Ok(()) };
    if !spec.expects_return() {
        // The machine may be off or gone as planned, so only the time counts.
        return soaked();
    }
    let Some(node) = vanished::follow(spec, ctx, name, state) else {
        if state.maintenance.removal_announced {
            // An autoscaler has removed the empty node. The next one becomes a canary.
            state.canary = None;
            return Ok(());
        }
        state.maintenance.well_since = None;
        return Err("its Node object was deleted".to_owned());
    };
    if ctx.now >= deadline(spec, state) && is_blameless(ctx, name) {
        return Ok(());
    }
    let time = soak(spec, &node, state);
    daemon_pods::check_stable(ctx, &node, state, time).map_err(|mut problem| {
        if let NotHealthy::Settling { until: well_at, .. } = &mut problem {
            *well_at = until.max(*well_at);
        }
        problem.describe(time)
    })?;
    // The pods were Ready for some seconds before the node was done.
    soaked()
}

/// Returns when a canary passes at the earliest.
fn soaked_at(spec: &DrainPlanSpec, state: &NodeState) -> Timestamp {
    let soak = spec.canary().map_or(SignedDuration::ZERO, Canary::soak);
    after(state.finished_at.unwrap_or_default(), soak)
}

fn deadline(spec: &DrainPlanSpec, state: &NodeState) -> Timestamp {
    after(soaked_at(spec, state), spec.maintenance_timeout().value())
}

/// Whether the watch holds nothing against a node. The rollout of a DaemonSet begins its soak anew, but must not fail it.
fn is_blameless(ctx: &Context<'_>, name: &Text) -> bool {
    let Some(record) = ctx.cache.records.all.get(name) else { return false };
    matches!(&record.state, State::Watched(watch) if watch::crashes(watch) == 0)
        && !ctx.found.unhealthy.contains_key(name)
}

/// Fails the record of a canary that has reached its deadline, and the status follows the record. Returns the failure for the status
/// if the Node cannot be changed.
fn wait_or_fail(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    name: &Text,
    state: &mut NodeState,
    why: &str,
) -> Option<Next> {
    let deadline = deadline(&draft.plan.spec, state);
    draft.canary.get_or_insert_with(|| format!("{name}: {why}"));
    if ctx.is_before(deadline) {
        return None;
    }
    if let Some(node) = ctx.cluster.node(name).filter(|node| *node.uid == *state.uid) {
        if keepers::is_left(node) {
            state.maintenance.left_cordoned = true;
            return Some(failure(&draft.plan.spec, name, state, why));
        }
        let known = ctx.plan_named(draft.name())?;
        // The canary of an earlier release has no record, and neither has a Node that has registered again.
        let work = Work { spec: &draft.plan.spec, state, claim: &known.claim_for(state) };
        let stored = NodeRecord::on(node).ok().flatten();
        let record = match stored {
            Some(record) if record.claim == work.claim => record,
            other => work.record(ctx, node, other),
        };
        let only_pods = Health::of(ctx.cluster, node, &record.baseline).machine.is_none();
        let unhealthy = Unhealthy { cause: why.to_owned(), only_pods, since: deadline, fails_at: deadline };
        // A controller that was away at the deadline still tries once.
        draft.requests.push(follow::fail(ctx, node, record, WorkResult::FailedLater, &unhealthy));
        if ctx.is_before(after(deadline, CORDON_TIME)) {
            return None;
        }
        state.maintenance.left_cordoned = node.unschedulable;
    }
    Some(failure(&draft.plan.spec, name, state, why))
}

fn failure(spec: &DrainPlanSpec, name: &str, state: &NodeState, why: &str) -> Next {
    let message =
        messages::canary_failed(&spec.maintenance_timeout(), name, state.maintenance.left_cordoned, why);
    Next::Fail(NodeReason::CanaryFailed, message)
}
