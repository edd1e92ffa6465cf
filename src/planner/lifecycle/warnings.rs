//! What a plan says about its spec, when it starts a node, and when a run ends. A preflight gives the first two in advance.

use std::sync::Arc;

use super::volumes;
use crate::api::{
    DrainPlanSpec, IntOrPercent, NodePhase, PlanPhase, PlanWarning, Then, WaitFor, WarningReason,
};
use crate::cluster::{Node, Text};
use crate::planner::context::Context;
use crate::planner::cordon::keepers::{self, Keeper};
use crate::planner::cordon::rules::Claimant;
use crate::planner::draft::PlanDraft;
use crate::planner::gates::daemon_budgets;
use crate::planner::messages;
use crate::planner::pods::evictable_pods::EvictablePods;
use crate::planner::pods::load_balancers;
use crate::planner::state::plan_state::{KnownPlan, PlanState, Warning};
use crate::planner::state::selection::{self, selects};
use crate::planner::windows::calendar::Calendar;

/// How many windows get a warning. A status needs room for the other warnings.
const MAX_WINDOWS: usize = 3;

/// Returns the warnings about fields that do not mean what they seem to, for a plan with so many nodes.
#[must_use]
pub fn of_spec(spec: &DrainPlanSpec, selected: usize) -> Vec<Warning> {
    let windows = Calendar::warnings(spec).take(MAX_WINDOWS);
    let mut warnings: Vec<_> =
        windows.map(|warning| (WarningReason::ScheduleMatchesEitherDay, warning)).collect();
    let most = DrainPlanSpec::MAX_CONCURRENT_NODES;
    let written = spec.pace.as_ref().and_then(|pace| pace.max_concurrent_nodes.as_ref());
    if let Some(written) = written.filter(|written| written.of(selected) > Some(most)) {
        let written = match written {
            IntOrPercent::Int(number) => &number.to_string(),
            IntOrPercent::Percent(text) => text,
        };
        let warning = format!(
            "pace.maxConcurrentNodes is {written}, but a plan has at most {most} nodes in progress: lower it, or write several plans"
        );
        warnings.push((WarningReason::ConcurrencyLimited, warning));
    }
    warnings
}

/// Returns the warnings about the spec of a plan in this cluster.
pub fn of_plan(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Warning> {
    let last_run = draft.plan.status.as_ref().filter(|_| draft.is_between_runs());
    let of_last_run = last_run.and_then(|status| usize::try_from(status.node_counts.as_ref()?.total).ok());
    let selected = draft.targets.needs.as_ref().map(|needs| needs.selected);
    let selected = selected.or(of_last_run).unwrap_or(draft.targets.total);
    let mut warnings = of_spec(&draft.plan.spec, selected);
    if draft.plan.spec.max_concurrent_nodes(selected).min(selected) > ctx.max_cordoned() {
        warnings
            .push((WarningReason::ConcurrencyLimited, messages::limited_by_controller(ctx.max_cordoned())));
    }
    warnings.extend(of_templates(draft));
    warnings
}

/// Keeps the warnings about the spec up to date: they end when it is corrected.
pub fn about_spec(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let warnings = of_plan(draft, ctx);
    draft.state.warnings.retain(|old| match WarningReason::parse(&old.reason) {
        Some(WarningReason::JobRunsElsewhere) if draft.findings.hooks.template.is_some() => true,
        Some(
            WarningReason::ScheduleMatchesEitherDay
            | WarningReason::ConcurrencyLimited
            | WarningReason::JobRunsElsewhere,
        ) => warnings.iter().any(|(_, message)| *message == old.message),
        _ => true,
    });
    draft.state.warn_of(warnings);
    about_order(draft.known, ctx, &mut draft.state);
}

/// Says once in a run what the fastest order would save. The status keeps the hint, until the plan has that order or a failure.
fn about_order(known: &KnownPlan, ctx: &Context<'_>, state: &mut PlanState) {
    let is_hint = |warning: &PlanWarning| warning.reason == WarningReason::FasterOrder.as_str();
    let has_failure = state.count(NodePhase::Failed) > 0
        || state.finished.is_some_and(|(_, phase)| phase == PlanPhase::Failed);
    if known.plan.spec.is_fastest() || has_failure {
        state.warnings.retain(|warning| !is_hint(warning));
    } else if let Some(saving) = ctx.memory.expected.get(known.uid()).and_then(|course| course.fastest_saves)
        && saving.run == state.run
        && state.started_at.is_some()
        && state.finished.is_none()
        && !state.warnings.iter().any(is_hint)
    {
        state.warn(WarningReason::FasterOrder, messages::faster_order(saving));
    }
}

/// Returns the warnings about templates that would change another machine than the drained one.
fn of_templates(draft: &PlanDraft<'_>) -> impl Iterator<Item = Warning> {
    draft.findings.hooks.templates.iter().filter_map(|(step, template)| {
        let field = template.host_access.filter(|_| template.on_node.is_none())?;
        let name = draft.plan.spec.job(*step)?;
        Some((WarningReason::JobRunsElsewhere, messages::job_runs_elsewhere(name, *step, field)))
    })
}

/// Names the nodes that have joined too late for a run that ends. A plan that has its nodes deleted expects new ones, and a standing
/// plan takes them at once.
pub fn added_later(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Warning> {
    let spec = &draft.plan.spec;
    if spec.nodes.selector.is_none()
        || spec.is_standing()
        || spec.wait_for() == WaitFor::Deletion
        || !ctx.mode.mentions_spec
    {
        return None;
    }
    let is_left_out = |node: &&Arc<Node>| {
        node.created > draft.state.started_at
            && draft.state.node(&node.name).is_none()
            && selects(&spec.nodes, node)
            && draft.targets.needs.as_ref().is_none_or(|needs| needs.wanted.contains_key(&node.name))
            && !selection::is_up_to_date(spec, node)
    };
    let later: Vec<&Text> = ctx.cluster.nodes().filter(is_left_out).map(|node| &node.name).collect();
    (!later.is_empty())
        .then(|| (WarningReason::NodesAddedLater, messages::nodes_added_later(&later, spec.repeats())))
}

/// Returns the warnings about a node with these pods.
pub fn of(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: Option<&EvictablePods>,
) -> Vec<Warning> {
    let budgets = daemon_budgets::warnings(draft, ctx, node).into_iter();
    let mut warnings: Vec<_> =
        budgets.map(|warning| (WarningReason::DaemonSetBudgetExceeded, warning)).collect();
    let evicted = || pods.into_iter().flat_map(EvictablePods::to_evict);
    let jobs = evicted().filter_map(|judged| ctx.cluster.job_that_fails_with(&judged.pod));
    let mut jobs: Vec<String> = jobs.map(|job| format!("{}/{}", job.namespace, job.name)).collect();
    jobs.sort();
    jobs.dedup();
    if !jobs.is_empty() {
        warnings.push((WarningReason::JobFails, messages::jobs_fail(&node.name, &jobs)));
    }
    let unmoved = evicted().filter_map(|judged| ctx.explainer.unmoved_singleton(&judged.pod, &draft.policy));
    warnings.extend(unmoved.map(|warning| (WarningReason::SingletonEvicted, warning)));
    if let Some(warning) = volumes::warning(&draft.plan.spec, ctx.cluster, node) {
        warnings.push((WarningReason::UnusedAttachment, warning));
    }
    if let Some(warning) = load_balancers::warning(draft, ctx, node, pods) {
        warnings.push((WarningReason::NoTimeForLoadBalancers, warning));
    }
    if ctx.mode.annotates_cordons {
        warnings.extend(of_cordon(draft, node));
    }
    warnings
}

/// Says what becomes of the cordon that a node has before its drain.
fn of_cordon(draft: &PlanDraft<'_>, node: &Node) -> Option<Warning> {
    let spec = &draft.plan.spec;
    let keeper = keepers::of(node).into_iter().next()?;
    let uncordons = spec.then() == Some(Then::Uncordon) && Claimant { plan: draft.plan, node }.may_uncordon();
    let (reason, condition) = match keeper {
        Keeper::Failure { .. } => (WarningReason::WasLeftCordoned, " and the node is healthy"),
        Keeper::Signal { plan, .. } | Keeper::Plan { plan } if plan == draft.name() => return None,
        Keeper::Signal { .. } => (WarningReason::WasKeptCordoned, " and the signal has cleared"),
        Keeper::Plan { .. } | Keeper::Command if uncordons => (WarningReason::WasKeptCordoned, ""),
        Keeper::Plan { .. } | Keeper::Command | Keeper::Foreign => {
            return spec
                .has_maintenance()
                .then(|| (WarningReason::CordonedByOther, messages::maintains_cordoned(&node.name)));
        }
    };
    let fate = if uncordons {
        format!("this plan uncordons the node if the plan's work succeeds{condition}")
    } else {
        "the node stays cordoned after this plan".to_owned()
    };
    Some((
        reason,
        messages::bounded(format!("before the drain of node {}: {keeper}; {fate}", node.name), 1024),
    ))
}
