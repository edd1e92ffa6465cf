//! The budgets that people can change in the lab.

use std::collections::BTreeSet;

use drainplan_explain::budget::seems_operated;
use drainplan_model::api::ClusterFlags;
use drainplan_model::cluster::{BudgetKey, Cluster};
use jiff::Timestamp;
use serde::Serialize;

use super::request::Change;
use crate::forecast::upgrade::UpgradeForecast;
use crate::forecast::{Forecast, Unavailable, patch};

/// How many of the budgets that only cost time get a slider. Each budget that blocks a node gets one.
const MAX_SLOW_SLIDERS: usize = 5;

/// A budget that blocks a node, costs time, or was changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Slider {
    pub namespace: String,
    pub name: String,
    /// How many pods the budget expects.
    pub pods: i32,
    /// How many of them may be unavailable at once, in the simulation and in the real cluster.
    pub unavailable: i32,
    pub real: i32,
    /// `maxUnavailable` or `minAvailable`.
    pub field: &'static str,
    /// Whether an operator writes the budget, and would undo a patch.
    pub is_operated: bool,
}

/// Changes budgets, and returns the commands that would do the same. The budget of an operator gets no command.
pub fn change(cluster: &mut Cluster, changes: &[Change], now: Timestamp) -> Vec<String> {
    let apply = |Change { namespace, name, unavailable }: &Change| {
        let budget = cluster.budget(&key(namespace, name))?.clone();
        let present =
            Unavailable::of(cluster, &budget, now).filter(|present| present.allowed != *unavailable)?;
        cluster.apply_budget(present.allow(&budget, *unavailable).1);
        if seems_operated(cluster, &budget) {
            return None;
        }
        let (field, value) = present.field(&budget, *unavailable);
        patch(&budget, field, value).line(&ClusterFlags::default())
    };
    changes.iter().filter_map(apply).collect()
}

/// Returns the sliders of these budgets, and of the changed ones. `cluster` is without the changes.
pub fn sliders(
    cluster: &Cluster,
    budgets: Vec<BudgetKey>,
    changes: &[Change],
    now: Timestamp,
) -> Vec<Slider> {
    let slider = |key: BudgetKey| {
        let budget = cluster.budget(&key)?;
        let unavailable = Unavailable::of(cluster, budget, now)?;
        let change = changes.iter().find(|it| it.namespace == *key.namespace && it.name == *key.name);
        Some(Slider {
            namespace: key.namespace.to_string(),
            name: key.name.to_string(),
            pods: unavailable.pods,
            unavailable: change.map_or(unavailable.allowed, |it| it.unavailable.clamp(0, unavailable.pods)),
            real: unavailable.allowed,
            field: unavailable.field(budget, 0).0,
            is_operated: seems_operated(cluster, budget),
        })
    };
    let mut seen = BTreeSet::new();
    let all = budgets.into_iter().chain(changes.iter().map(|change| key(&change.namespace, &change.name)));
    all.filter(|key| seen.insert(key.clone())).filter_map(slider).collect()
}

pub fn of_plan(forecast: &Forecast) -> Vec<BudgetKey> {
    // A budget that a blocked node still waits for at its end matters more than one that costs time.
    let blocked = forecast.nodes.iter().filter(|node| node.blocked).flat_map(|node| {
        let end = node.waits.iter().map(|wait| wait.until).max();
        node.waits.iter().filter(move |wait| Some(wait.until) == end)
    });
    let blocking: Vec<BudgetKey> =
        blocked.filter_map(|wait| BudgetKey::parse(wait.budget.as_deref()?)).collect();
    let slow = forecast.budgets.iter().map(|budget| key(&budget.namespace, &budget.name));
    let slow: Vec<BudgetKey> = slow.filter(|key| !blocking.contains(key)).take(MAX_SLOW_SLIDERS).collect();
    [blocking, slow].concat()
}

pub fn of_upgrade(forecast: &UpgradeForecast) -> Vec<BudgetKey> {
    let problems = forecast.pools.iter().flat_map(|pool| pool.problems.iter().chain(&pool.doubts));
    problems.filter_map(|problem| problem.object.budget()).collect()
}

fn key(namespace: &str, name: &str) -> BudgetKey {
    BudgetKey { namespace: namespace.into(), name: name.into() }
}
