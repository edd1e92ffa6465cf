//! When a disruption budget of a NodePool applies, and what it allows (`karpenter/pkg/apis/v1/nodepool.go`).

use drainplan_model::api::{IntOrPercent, after};
use drainplan_model::cluster::NodeBudget;
use jiff::{SignedDuration, Timestamp};

use super::calendar::Schedule;

/// A disruption budget. It applies for some time after each match of a schedule, or always.
#[derive(Debug)]
pub struct PoolBudget {
    nodes: IntOrPercent,
    times: Option<(Vec<Schedule>, SignedDuration)>,
}

impl PoolBudget {
    /// Reads the schedule of a budget. Karpenter allows nothing under one that it cannot read.
    #[must_use]
    pub fn of(NodeBudget { nodes, times }: &NodeBudget) -> Self {
        let Some((pattern, duration)) = times else { return Self { nodes: nodes.clone(), times: None } };
        let parse = |pattern: &str| Schedule::parse(pattern, None).ok();
        // With both fields of days, cron takes the days of either.
        let either_day = || match pattern.split_whitespace().collect::<Vec<_>>()[..] {
            [minute, hour, day, month, weekday] => Some(vec![
                parse(&format!("{minute} {hour} {day} {month} *"))?,
                parse(&format!("{minute} {hour} * {month} {weekday}"))?,
            ]),
            _ => None,
        };
        match parse(pattern).map(|schedule| vec![schedule]).or_else(either_day) {
            Some(schedules) => Self { nodes: nodes.clone(), times: Some((schedules, *duration)) },
            None => Self { nodes: IntOrPercent::Int(0), times: None },
        }
    }

    /// Returns how many nodes of a pool of this size it allows.
    #[must_use]
    pub fn nodes_of(&self, size: usize) -> usize {
        self.nodes.rounded_up(size).unwrap_or(0)
    }

    /// Returns until when the budget applies at least; `None` if it does not apply now.
    #[must_use]
    pub fn applies_until(&self, now: Timestamp) -> Option<Timestamp> {
        let Some((schedules, duration)) = &self.times else { return Some(Timestamp::MAX) };
        let began = schedules.iter().filter_map(|schedule| schedule.last(now)).max()?;
        Some(after(began, *duration)).filter(|until| now < *until)
    }
}
