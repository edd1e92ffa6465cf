//! The tables about the present of a plan: needs, checks, Jobs and waiting pods.

use drainplan_model::api::words::span;
use drainplan_model::api::{Command, DrainPlan, DrainPlanStatus, NeedState, Remedy};
use drainplan_planner::planner::remedies;

use crate::cli::show::problems::Pen;
use crate::cli::terminal::table::{self, Table};

/// Lists the nodes that need maintenance, or that it keeps out.
pub fn needs(pen: &Pen<'_>, status: &DrainPlanStatus) -> String {
    if status.finished_at.is_some() {
        return String::new();
    }
    let Some(needs) = &status.needs else { return String::new() };
    let mut table = Table::new(&["NEEDED BY", "STATE", "CAUSE", "AGE", "UNTIL"], pen.layout.width);
    // Nodes that need a person come first, so that a patch day does not hide them.
    let mut nodes: Vec<_> = needs.nodes.iter().collect();
    nodes.sort_by_key(|node| node.state == NeedState::Due);
    for node in nodes {
        table.row(vec![
            pen.wording.node(&node.name).to_owned(),
            format!("{:?}", node.state),
            if node.cause.is_empty() { "-".to_owned() } else { node.cause.clone() },
            span(pen.wording.now.duration_since(node.since.0)),
            node.until.as_ref().map_or_else(|| "-".to_owned(), |at| pen.wording.time(at.0)),
        ]);
    }
    if needs.unlisted_since.is_some() {
        table.step(&Remedy::run("list all nodes", Command::drainplan(["nodes"])), &pen.layout.flags);
    }
    table.render()
}

/// Lists the checks and their results. An idle plan does not evaluate them.
pub fn checks(pen: &Pen<'_>, plan: &DrainPlan, status: &DrainPlanStatus) -> String {
    let mut table = Table::new(&["CHECK", "RESULT", "SINCE"], pen.layout.width);
    for name in plan.spec.checks.iter().map(|check| check.name.clone()) {
        let Some(check) = status.checks.iter().find(|check| check.name == name) else {
            table.row(vec![name, "not evaluated now".to_owned(), "-".to_owned()]);
            continue;
        };
        let since = check.since.as_ref().map_or_else(|| "-".to_owned(), |at| pen.wording.time(at.0));
        table.row(vec![name, format!("{:?}", check.result), since]);
        table.sentence(&check.message);
    }
    table.render()
}

/// Lists the Jobs of the nodes in progress.
pub fn jobs(pen: &Pen<'_>, status: &DrainPlanStatus) -> String {
    let mut table = Table::new(&["JOB", "NODE", "PHASE", "SINCE"], pen.layout.width);
    for job in &status.jobs {
        let node = pen.wording.node(&job.node).to_owned();
        table.row(vec![job.name.clone(), node, format!("{:?}", job.phase), pen.wording.time(job.since.0)]);
    }
    table.render()
}

/// Lists each waiting pod that the status has.
pub fn waiting(pen: &Pen<'_>, status: &DrainPlanStatus) -> String {
    let first = if status.run_has_ended() { "NOT EVICTED" } else { "WAITING" };
    let mut table = Table::new(&[first, "NODE", "REASON", "PDB", "OUTLOOK", "SINCE"], pen.layout.width);
    for node in &status.nodes {
        for pod in &node.waiting {
            table.row(vec![
                format!("{}/{}", pod.namespace, pod.pod),
                pen.wording.node(&node.name).to_owned(),
                pod.reason.clone(),
                table::names(&pod.budgets),
                format!("{:?}", pod.outlook),
                pen.wording.time(pod.since.0),
            ]);
        }
        if node.more_waiting > 0 {
            table.sentence(&format!("and {} more", node.more_waiting));
            table.step(&remedies::explain_node(&node.name), &pen.layout.flags);
        }
    }
    table.render()
}
