//! Metrics of the present course of each plan: its window, its run, the stages of its nodes, and its problems.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use drainplan_model::api::{DrainPlan, DrainPlanStatus, ProblemReason, ProblemSeverity};
use drainplan_planner::planner::{Calendar, Open};
use jiff::Timestamp;
use prometheus_client::encoding::{DescriptorEncoder, EncodeMetric as _};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Unit;

/// A plan that has not ended, and does more than a preflight.
struct Active<'p> {
    name: &'p str,
    status: &'p DrainPlanStatus,
    window: Option<Open>,
}

pub fn encode(plans: &[Arc<DrainPlan>], now: Timestamp, encoder: &mut DescriptorEncoder<'_>) -> fmt::Result {
    let plans: Vec<Active<'_>> = plans.iter().filter_map(|plan| active(plan, now)).collect();
    let mut by_plan = |name, help, unit, value: &dyn Fn(&Active<'_>) -> Option<i64>| {
        let mut family = encoder.encode_descriptor(name, help, unit, MetricType::Gauge)?;
        for plan in &plans {
            if let Some(value) = value(plan) {
                ConstGauge::new(value).encode(family.encode_family(&[("plan", plan.name)])?)?;
            }
        }
        Ok(())
    };
    let seconds = Some(&Unit::Seconds);
    let help = "When the current or the next window of a plan opens.";
    by_plan("plan_window_start_timestamp", help, seconds, &|plan| Some(plan.window?.opens?.as_second()))?;
    let help = "When the current or the next window of a plan closes.";
    by_plan("plan_window_end_timestamp", help, seconds, &|plan| Some(plan.window?.closes?.as_second()))?;
    by_plan("plan_run", "The number of the run of a plan, while that run goes on.", None, &|plan| {
        let is_in_run = plan.status.started_at.is_some() && !plan.status.run_has_ended();
        is_in_run.then(|| plan.status.current_run().into())
    })?;
    encode_stages(&plans, encoder)?;
    encode_problems(&plans, encoder)
}

fn active(plan: &DrainPlan, now: Timestamp) -> Option<Active<'_>> {
    if plan.has_ended() || plan.spec.preflight_only {
        return None;
    }
    let status = plan.status.as_ref()?;
    let calendar = Calendar::of(&plan.spec).ok().filter(|calendar| !calendar.is_always_open());
    let (open, next) = calendar.map_or_default(|calendar| calendar.around(now));
    Some(Active { name: plan.metadata.name.as_deref()?, status, window: open.or(next) })
}

fn encode_stages(plans: &[Active<'_>], encoder: &mut DescriptorEncoder<'_>) -> fmt::Result {
    let help = "The value is 1 for each node in progress, with its stage.";
    let mut family = encoder.encode_descriptor("node_stage", help, None, MetricType::Gauge)?;
    for plan in plans {
        // Whoever may write a status can write any text there.
        for node in
            plan.status.nodes.iter().filter(|node| drainplan_model::api::syntax::is_subdomain(&node.name))
        {
            let Some(stage) = node.known_stage() else { continue };
            let labels = [("node", &*node.name), ("stage", stage.as_str()), ("plan", plan.name)];
            ConstGauge::new(1_i64).encode(family.encode_family(&labels)?)?;
        }
    }
    Ok(())
}

fn encode_problems(plans: &[Active<'_>], encoder: &mut DescriptorEncoder<'_>) -> fmt::Result {
    let help = "The number of errors and warnings in the status of a plan that has not ended.";
    let mut family = encoder.encode_descriptor("plan_problems", help, None, MetricType::Gauge)?;
    for plan in plans {
        let mut counts: BTreeMap<(ProblemSeverity, &str), i64> = BTreeMap::new();
        for problem in plan.status.problems().iter().filter(|it| it.severity != ProblemSeverity::Info) {
            let reason = ProblemReason::of_all_kinds().find(|known| problem.has(known)).unwrap_or("Other");
            *counts.entry((problem.severity, reason)).or_default() += 1;
        }
        for ((severity, reason), count) in counts {
            let severity = format!("{severity:?}");
            let labels = [("plan", plan.name), ("severity", &severity), ("reason", reason)];
            ConstGauge::new(count).encode(family.encode_family(&labels)?)?;
        }
    }
    Ok(())
}
