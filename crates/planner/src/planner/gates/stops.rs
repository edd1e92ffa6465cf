//! Routine work waits while a node is worse than before its maintenance. This file says which plans wait for which nodes.

use drainplan_model::api::{
    DrainPlan, MaintenanceState, Message, NodePhase, NodeReason, Problem, StopEnd, StoppingNode,
    WarningReason, WorseNode, after, compose,
};
use drainplan_model::cluster::{Claim, Node, Text};

use super::canary;
use crate::planner::context::{Context, Unhealthy};
use crate::planner::draft::findings::Stop;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::health::comparison::Health;
use crate::planner::maintenance::marks::failed_spec;
use crate::planner::maintenance::record::{Failure, FailureKind, MAX_CAUSE, NodeRecord, QUIET};
use crate::planner::maintenance::stop::{Prospect, WayOut};
use crate::planner::messages::remedies::Rollback;
use crate::planner::messages::{self, remedies};
use crate::planner::needs::selection::{fault_on, selects};
use crate::planner::stored::last_result;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::as_stored;

/// Finds the nodes that a plan waits for, the failed ones first. Also returns a warning about the failures that it passes over.
pub fn find(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> (Vec<Stop>, Option<String>) {
    let mut stops = Vec::new();
    let mut older = Vec::new();
    let mut tolerated = Vec::new();
    for (name, failure) in &ctx.found.failures {
        let Some(node) = ctx.cluster.node(name) else { continue };
        match of_failure(draft, ctx, node, failure) {
            Some(_) if is_answer_to(draft, failure.at) => older.push(name),
            Some(stop) => stops.push(stop),
            None if failure.is_tolerated() && failure.plan == draft.name() => tolerated.push(name),
            None => {}
        }
    }
    stops.sort_by_key(|stop| !stop.stalls());

    for (name, unhealthy) in &ctx.found.unhealthy {
        let Some(stop) = ctx.cluster.node(name).and_then(|node| of_watch(draft, ctx, node, unhealthy)) else {
            continue;
        };

        stops.push(stop);
    }
    // A plan that takes the failed node itself has a warning about its cordon.
    if draft.plan.spec.nodes.names.len() == 1 {
        older.clear();
    }

    let passed_over =
        messages::failures_passed_over(&older, true).or(messages::failures_passed_over(&tolerated, false));
    (stops, passed_over)
}

/// Names the selected nodes whose record cannot be read.
pub fn unreadable_records(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    let nodes: Vec<&Text> =
        ctx.cache.records.unreadable.iter().filter(|name| is_selected(draft, ctx, name)).collect();
    Some(Problem::error(WarningReason::RecordUnreadable, messages::records_unreadable(&nodes)?).on(&nodes))
}

fn is_selected(draft: &PlanDraft<'_>, ctx: &Context<'_>, name: &str) -> bool {
    ctx.cluster.node(name).is_some_and(|node| selects(&draft.plan.spec.nodes, node))
}

/// Whether a person has created the plan for one run, after something had happened.
fn is_answer_to(draft: &PlanDraft<'_>, event: jiff::Timestamp) -> bool {
    !draft.repeats()
        && draft.plan.metadata.creation_timestamp.as_ref().is_some_and(|created| created.0 >= event)
}

/// Whether the routine work of a plan could do to other nodes what somebody has done to this one.
pub fn is_concerned(plan: &DrainPlan, node: &Node, record: Option<&NodeRecord>, only_pods: bool) -> bool {
    let spec = &plan.spec;
    let is_ignored = only_pods && node.is_ready() && spec.ignores_node_pods();
    // The maintenance may have removed the label by which its plan has selected the node.
    let has_worked_on_it =
        record.zip(plan.metadata.name.as_ref()).is_some_and(|(it, name)| it.has_work_of(name));
    spec.has_routine_work() && (selects(&spec.nodes, node) || has_worked_on_it) && !is_ignored
}

/// Whether a failure stops a plan.
pub fn applies(plan: &DrainPlan, node: &Node, record: Option<&NodeRecord>, failure: &Failure) -> bool {
    let is_own = failed_spec(plan, node, failure).is_some();
    failure.stops_plan(is_own, |only_pods| is_concerned(plan, node, record, only_pods))
}

fn of_failure(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, failure: &Failure) -> Option<Stop> {
    let spec = &draft.plan.spec;
    let record = ctx.cache.records.all.get(&node.name).map(AsRef::as_ref);
    let failed_spec = failed_spec(draft.plan, node, failure);
    let has_recovered =
        failed_spec.is_some() && failure.wait_ends_at(spec).is_some_and(|at| !ctx.waits_until(at));
    if has_recovered || !applies(draft.plan, node, record, failure) {
        return None;
    }
    let is_edited = spec.repeats()
        && failed_spec.is_some_and(|old| !old.is_empty() && !last_result::same_digests(spec).contains(&old));
    let is_being_retried = is_edited && Claim::on(node).is_some_and(|claim| claim.uid == draft.uid());
    let stop = if failure.state == MaintenanceState::OnTrial || is_being_retried {
        let until = failure.trial_ends_at();
        waiting(
            &node.name,
            until.map_or(Ends::ByItself, Ends::At),
            messages::awaiting_retried(&node.name, until),
        )
    } else {
        stalling(draft, ctx, describe(draft, ctx, node, failure))
    };
    Some(Stop { spares_faults: failure.stops_routine_work(), may_be_retried: is_edited, ..stop })
}

/// Says what has failed, and how its stop ends.
fn describe(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, failure: &Failure) -> StoppingNode {
    let author = ctx.plan_named(&failure.plan).map(|known| &known.plan.spec);
    let own = (failure.plan == draft.name()).then_some(&draft.plan.spec);
    let WayOut { end, recovers_at, prospect } = failure.way_out(author, own);
    let holder =
        ctx.taken.holders.get(&node.name).filter(|holder| !holder.is_command && holder.name != failure.plan);
    let problem = Health::of(ctx, node, &failure.baseline).problem(ctx);
    let is_late = ctx.came_back_late(&node.name);
    let prospect = match prospect {
        Prospect::RolledBack if !ctx.is_rolled_back(&node.name) => Prospect::MayBeUndone,
        other => other,
    };
    StoppingNode {
        name: node.name.to_string(),
        plan: messages::bounded(failure.plan.clone(), MAX_CAUSE),
        failed_at: as_stored(failure.at),
        cause: messages::bounded(failure.cause.clone(), MAX_CAUSE),
        problem: problem.map(|problem| problem.cause(MAX_CAUSE)),
        retried_by: holder.map(|holder| messages::bounded(holder.name.clone(), MAX_CAUSE)),
        ends_by: end.to_string(),
        outlook: if is_late { messages::CAME_BACK_LATE } else { messages::outlook(prospect) }.to_owned(),
        recovers_at: recovers_at.map(as_stored),
    }
}

/// Returns the stop for a node that has failed. A plan that ends with its run says elsewhere how to retry it.
pub fn stalling(draft: &PlanDraft<'_>, ctx: &Context<'_>, failed: StoppingNode) -> Stop {
    let mut message = messages::stopped_by(&failed);
    if draft.repeats() || draft.state.started_at.is_none() {
        let author = ctx.plan_named(&failed.plan).map(|known| &*known.plan);
        let failure = ctx.found.failures.get(failed.name.as_str());
        let update = ctx
            .cache
            .records
            .all
            .get(failed.name.as_str())
            .and_then(|it| messages::failed_update(it.last_failure.as_ref()?));
        message = compose!(
            "{}. {}{}",
            message,
            update.map(|update| format!("The node failed with {update}. ")),
            failed.outlook
        );
        let is_settled = failed.problem.is_none() && failed.retried_by.is_none();
        message.remedies = if is_settled && ctx.came_back_late(&failed.name) {
            remedies::accept_late_node(draft.name())
        } else {
            let rollback = if ctx.has_lost_update(&failed.name) {
                Rollback::Seen
            } else if failure.is_some_and(Failure::was_booted_by_hand) {
                Rollback::Booted
            } else if failure.is_some_and(|it| it.kind == FailureKind::Undone) {
                Rollback::Possible
            } else {
                Rollback::NoSign
            };
            remedies::end_stop(draft.name(), author, &failed, rollback)
        };
    }
    let stop = waiting(&failed.name, Ends::ByChange, message);
    Stop { failed: Some(failed), ..stop }
}

fn of_watch(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, unhealthy: &Unhealthy) -> Option<Stop> {
    let record = ctx.cache.records.all.get(&node.name)?;
    if !is_concerned(draft.plan, node, Some(record), unhealthy.only_pods) {
        return None;
    }
    // A node stays unhealthy beyond its deadline if too many others have failed to cordon it too.
    if ctx.now >= unhealthy.fails_at && is_answer_to(draft, unhealthy.since) {
        return None;
    }
    let ends = Ends::by_itself_if(ctx.waits_until(after(unhealthy.fails_at, QUIET)));
    let fails_at = Some(unhealthy.fails_at).filter(|at| ctx.now < *at);
    Some(waiting(
        &node.name,
        ends,
        messages::awaiting_watched(&node.name, &record.plan, &unhealthy.cause, fails_at),
    ))
}

fn waiting(node: &str, ends: Ends, message: impl Into<Message>) -> Stop {
    let hold = Hold {
        is_upcoming: false,
        delays_workers: false,
        ..Hold::new(NodeReason::AwaitingEarlierNode, Scope::Plan, ends, message)
    };
    Stop { node: node.into(), hold, failed: None, spares_faults: true, may_be_retried: false }
}

/// Whether a person has ordered this work on a node that was worse already.
pub fn is_repair(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let is_worse =
        ctx.found.failures.contains_key(&node.name) || ctx.found.unhealthy.contains_key(&node.name);
    is_worse
        && ctx.cache.records.all.get(&node.name).is_some_and(|record| {
            is_answer_to(draft, record.failure.as_ref().map_or(record.ordered_at, |it| it.at))
        })
}

/// Returns the first stop that a node has to wait for.
pub fn stop_of<'d>(draft: &'d PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<&'d Stop> {
    if draft.findings.stops.is_empty() || is_repair(draft, ctx, node) {
        return None;
    }
    let has_fault = fault_on(&draft.plan.spec, node).is_some();
    // A node that has failed has the update already, so trying it again spreads nothing.
    let has_failed = ctx.found.failures.contains_key(&node.name);
    draft.findings.stops.iter().find(|stop| {
        let allows_retry = stop.may_be_retried || !stop.stalls();
        let is_spared = (has_fault && stop.spares_faults) || (has_failed && allows_retry);
        !is_spared
    })
}

/// Holds a node for one that has failed, or that is unhealthy during its watch.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let stop = stop_of(draft, ctx, node)?;
    let is_canary = draft.state.nodes.get(&stop.node).is_some_and(NodeState::is_observed);
    if is_canary
        && draft.is_pending(&node.name)
        && let Some(hold) = canary::hold(draft, ctx, node)
    {
        return Some(hold);
    }
    Some(stop.hold.clone())
}

/// Says why none of these nodes can start before a failure has ended, if that is so.
fn stops_all<'n>(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    names: impl Iterator<Item = &'n Text>,
) -> Option<Message> {
    let first = draft.findings.stops.first().filter(|stop| stop.stalls())?;
    let mut nodes = names.filter_map(|name| ctx.cluster.node(name));
    if nodes.any(|node| stop_of(draft, ctx, node).is_none_or(|stop| !stop.stalls())) {
        return None;
    }
    let others: Vec<&Text> =
        draft.findings.stops.iter().skip(1).filter(|stop| stop.stalls()).map(|stop| &stop.node).collect();
    Some(messages::with_more_failures(&first.hold.message, &others))
}

/// Says why a plan without a run is stalled, unless that run could take a node.
pub fn prevents_run(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Message> {
    if draft.state.started_at.is_some() && draft.state.finished.is_none() {
        return None;
    }
    if let Some(needs) = &draft.targets.needs {
        stops_all(draft, ctx, needs.wanted.keys())
    } else {
        let failed =
            draft.findings.stops.iter().map(|stop| &stop.node).filter(|name| is_selected(draft, ctx, name));
        stops_all(
            draft,
            ctx,
            failed.filter(|name| ctx.cluster.node(name).is_some_and(|node| node.is_ready())),
        )
    }
}

/// Says why a run ends although nodes are left, if it does.
pub fn ends_run(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Message> {
    if draft.findings.stops.is_empty() {
        return None;
    }
    let draining = draft.state.nodes.iter().filter(|(_, state)| state.phase == NodePhase::Draining);
    let mut left = draft.pending_nodes().chain(draining.map(|(name, _)| name)).peekable();
    if left.peek().is_some() { stops_all(draft, ctx, left) } else { None }
}

/// Returns the stop for the second worse node in a row that was deleted, unless the plan has it.
pub fn of_loss(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Stop> {
    let Some(WorseNode { name, lost_at: Some(at), stops: true, .. }) = draft.state.worse_nodes.first() else {
        return None;
    };
    if draft.findings.stops.iter().any(|stop| *stop.node == **name) {
        return None;
    }
    let failed = StoppingNode {
        name: name.clone(),
        plan: draft.name().to_owned(),
        failed_at: at.clone(),
        cause: "the node was unhealthy, and was deleted".to_owned(),
        problem: Some("its Node object is gone".to_owned()),
        retried_by: None,
        ends_by: StopEnd::Acceptance.to_string(),
        outlook: messages::SECOND_IN_A_ROW.to_owned(),
        recovers_at: None,
    };
    Some(stalling(draft, ctx, failed))
}
