//! The windows of the plans for reboots.

use drainplan_model::api::{DrainPlan, WaitFor};
use drainplan_planner::planner::Calendar;
use jiff::{SignedDuration, Timestamp};

use super::happenings::Year;

/// The year stops jumping so long before a window.
pub const EVE: SignedDuration = SignedDuration::from_mins(2);

#[derive(Clone, Copy)]
pub struct Window {
    pub opens: Timestamp,
    pub closes: Timestamp,
}

/// Returns the next window of each plan for reboots, also of one that was deleted by mistake.
pub fn coming(year: &Year) -> Vec<(DrainPlan, Window)> {
    if year.unpatched.is_empty() {
        return Vec::new();
    }
    let plans = year.world.store().plans().map(|plan| &**plan).chain(&year.deleted);
    let window = |plan: &DrainPlan| {
        let (None, Some(next)) = Calendar::of(&plan.spec).ok()?.around(year.world.now()) else { return None };
        Some((plan.clone(), Window { opens: next.opens?, closes: next.closes? }))
    };
    plans.filter(|plan| is_for_reboots(plan)).filter_map(window).collect()
}

pub fn is_for_reboots(plan: &DrainPlan) -> bool {
    plan.spec.wait_for() == WaitFor::Reboot && !plan.spec.nodes.watches_faults()
}
