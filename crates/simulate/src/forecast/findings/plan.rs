//! What the course of a plan shows.

use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase, NodeReason, Problem, WarningReason};
use drainplan_planner::planner::{Calendar, impact_as_problems, refused_losses, remedies, selects};
use jiff::Timestamp;
use kube::ResourceExt;

use super::gaps;
use super::unread::absent_kinds;
use crate::forecast::answer::plan::{Assumed, BudgetForecast, Forecast, NoRoom, NodeForecast, Wait};
use crate::forecast::answer::verdict::Verdict;
use crate::forecast::courses::plan::{Course, NodeCourse, WaitCourse, maintenance};
use crate::forecast::question::plan::Question;

pub fn report(
    plan: &DrainPlan,
    question: &Question,
    course: Course,
    budgets: Vec<BudgetForecast>,
) -> Forecast {
    let maintenance = maintenance(plan, question).map(|setup| setup.takes.as_secs());
    let is_other = |other: &&DrainPlan| {
        let has_ended = other.status.as_ref().is_some_and(DrainPlanStatus::run_has_ended);
        other.name_any() != question.plan && !other.spec.suspend && !other.spec.preflight_only && !has_ended
    };
    let other_plans = question.plans.iter().filter(is_other).map(ResourceExt::name_any).collect();
    let not_checked = gaps::of(&question.cluster, plan, &course);
    let starts_at = course.started_at;
    let ends_at = course.ended_at;
    let calendar = Calendar::of(&plan.spec).ok().filter(|calendar| !calendar.is_always_open());
    let window = calendar.and_then(|calendar| calendar.open_at(starts_at?));
    let closes_at = window.and_then(|window| window.closes);
    let mut nodes: Vec<NodeForecast> =
        course.nodes.into_iter().map(|(name, course)| node(name, course, ends_at)).collect();
    // Causes come before their consequences, because readers show only the first blocked nodes.
    nodes.sort_by_cached_key(|node| {
        let is_consequence = node.reason.as_deref() == Some(NodeReason::PlanEnded.as_str());
        (node.blocked, is_consequence, node.starts_at, node.name.clone())
    });
    let mut warnings = course.warnings;
    // `faster_by` has the present saving.
    warnings.retain(|warning| warning.known_reason() != Some(WarningReason::FasterOrder));
    let (refused, problems) = impact(plan, question, &nodes);
    Forecast {
        plan: plan.name_any(),
        result: Verdict::Unknown,
        unread: Vec::new(),
        now: question.now,
        starts_at,
        ends_at,
        message: course.message,
        warnings,
        impact: Problem::to_impact(&problems),
        problems: [refused, problems].concat(),
        errors: course.errors.into_values().collect(),
        not_checked,
        seconds: ends_at.zip(starts_at).map(|(end, start)| end.duration_since(start).as_secs()),
        fits_window: window.map(|_| closes_at.is_none_or(|closes| ends_at.is_some_and(|end| end <= closes))),
        window_closes_at: closes_at,
        nodes,
        budgets,
        faster_by: Vec::new(),
        enough_nodes: None,
        cordon_limit: None,
        advice_stopped_early: false,
        no_room_for: course
            .without_room
            .into_iter()
            .map(|((namespace, owner), unplaced)| NoRoom {
                namespace: namespace.to_string(),
                owner,
                pods: unplaced.pods,
                from: unplaced.since,
                until: unplaced.until,
                seconds: unplaced.total.as_secs(),
            })
            .collect(),
        assumed: Assumed {
            termination_seconds: question.assumptions.termination.map(|time| time.as_secs()),
            maintenance_seconds: maintenance,
            other_plans,
            absent_kinds: absent_kinds(&question.cluster),
        },
        slowest: None,
        slowest_declined: None,
    }
}

fn node(name: String, course: NodeCourse, plan_ends: Option<Timestamp>) -> NodeForecast {
    let blocked = course.phase != Some(NodePhase::Done) && course.phase != Some(NodePhase::Skipped);
    let (reason, message) =
        if blocked || course.started_at.is_none() { (course.reason, course.message) } else { (None, None) };
    NodeForecast {
        name,
        starts_at: course.started_at,
        ends_at: course.ended_at,
        blocked,
        deletes_pods: course.deletes_pods,
        reason,
        message,
        waits: course.waits.into_iter().map(|of| wait(of, plan_ends)).collect(),
    }
}

fn wait(of: WaitCourse, plan_ends: Option<Timestamp>) -> Wait {
    Wait {
        from: of.from,
        until: of.until.or(plan_ends).unwrap_or(of.from),
        reason: of.cause.reason,
        budget: of.cause.budget.map(|(namespace, name)| format!("{namespace}/{name}")),
        pods: of.pods,
        message: of.message,
    }
}

/// Returns the losses that the plan refuses, and the impact of the nodes that are still to be drained. If no node needs maintenance yet,
/// any of them may.
fn impact(plan: &DrainPlan, question: &Question, nodes: &[NodeForecast]) -> (Vec<Problem>, Vec<Problem>) {
    let Question { cluster, settings, now, .. } = question;
    let selected = cluster.nodes().filter(|node| selects(&plan.spec.nodes, node));
    let selected: Vec<&str> = selected.map(|node| &*node.name).collect();
    let coming =
        nodes.iter().filter(|node| node.ends_at.is_none_or(|end| end.as_second() >= now.as_second()));
    let coming = coming.filter(|node| node.blocked || node.reason.is_none()).map(|node| node.name.as_str());
    let coming = if nodes.is_empty() { selected.clone() } else { coming.collect() };
    // A later run takes the other nodes, and one paste should cover them too.
    let in_any_run = if plan.spec.repeats() { selected } else { coming.clone() };
    let mut refused =
        Vec::from_iter(refused_losses(cluster, &plan.spec, in_any_run, settings, *now).into_values());
    for problem in &mut refused {
        remedies::for_manager(plan, problem);
    }
    (refused, impact_as_problems(cluster, &plan.spec, coming, settings, *now))
}
