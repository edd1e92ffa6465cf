//! All end-to-end cases, with one file for each theme.

mod bad_updates;
mod budget_messages;
mod budget_warning;
mod case;
mod chat;
mod checks;
mod command_limits;
mod dashboard;
mod dead_nodes;
mod deletions;
mod delicate_pods;
mod drain_command;
mod dump;
mod endings;
mod fastest;
mod fleet;
mod forecasts;
mod gates;
mod gitops;
mod jobs;
mod least_privilege;
mod library;
mod longhorn;
mod losses;
mod machines_return;
mod maintenance;
mod manual;
mod metrics;
mod missing_room;
mod network;
mod new_plans;
mod notifications;
mod operators;
mod other_controllers;
mod other_drains;
mod overdue_messages;
mod own_pod;
mod ownership;
mod pace;
mod paste;
mod pod_gc;
mod pods;
mod prometheus;
mod quorum;
mod reboots;
mod recorded;
mod rehearsal;
mod released;
mod remedies;
mod removal;
mod restart;
mod rights;
mod rules;
mod runs;
mod same_as_kubectl;
mod schema_refusals;
mod server_refusals;
mod shared_limits;
mod shared_nodes;
mod slow_server;
mod spellings;
mod standing;
mod storm;
mod support;
mod surge;
mod team_questions;
mod tenants;
mod terminal;
mod unblock;
mod versions;
mod waiting_pod_messages;
mod windows;
mod within_budgets;
mod wrong_assumptions;

use anyhow::{Result, bail};
use case::Case;

use crate::runner::Test;

/// Returns all cases.
pub fn tests() -> Result<Vec<Test>> {
    let themes = [
        server_refusals::cases(),
        wrong_assumptions::cases(),
        within_budgets::cases(),
        gitops::cases(),
        waiting_pod_messages::cases(),
        forecasts::cases(),
        missing_room::cases(),
        fastest::cases(),
        pods::cases(),
        overdue_messages::cases(),
        own_pod::cases(),
        ownership::cases(),
        dead_nodes::cases(),
        deletions::cases(),
        drain_command::cases(),
        command_limits::cases(),
        endings::cases(),
        restart::cases(),
        budget_messages::cases(),
        reboots::cases(),
        shared_nodes::cases(),
        schema_refusals::cases(),
        released::cases(),
        removal::cases(),
        rights::cases(),
        least_privilege::cases(),
        pace::cases(),
        gates::cases(),
        pod_gc::cases(),
        rules::cases(),
        runs::cases(),
        shared_limits::cases(),
        versions::cases(),
        windows::cases(),
        maintenance::cases(),
        manual::cases(),
        other_drains::cases(),
        losses::cases(),
        machines_return::cases(),
        quorum::cases(),
        metrics::cases(),
        operators::cases(),
        longhorn::cases(),
        network::cases(),
        slow_server::cases(),
        spellings::cases(),
        standing::cases(),
        rehearsal::cases(),
        budget_warning::cases(),
        tenants::cases(),
        team_questions::cases(),
        dump::cases(),
        bad_updates::cases(),
        remedies::cases(),
        library::cases(),
        storm::cases(),
        surge::cases(),
        unblock::cases(),
        delicate_pods::cases(),
        other_controllers::cases(),
        same_as_kubectl::cases(),
        checks::cases(),
        prometheus::cases(),
        dashboard::cases(),
        jobs::cases(),
        terminal::cases(),
        new_plans::cases(),
        notifications::cases(),
    ];
    let mut all: Vec<Case> = themes.into_iter().flatten().collect();
    all.sort_by_key(|case| case.name);
    if let Some([case, _]) = all.array_windows().find(|[first, second]| first.name == second.name) {
        bail!("two cases have the name {}", case.name);
    }
    Ok(all.into_iter().enumerate().map(|(place, case)| case.into_test(format!("e2e-{place:03}"))).collect())
}
