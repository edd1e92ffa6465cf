//! `kubectl drainplan suspend`.

use drainplan_model::api::names::STATE;
use drainplan_model::api::{DrainPlan, NodePhase, NodeStatus, Wording, words};
use drainplan_model::cluster::GitManager;

use crate::cli::args::Global;
use crate::cli::steps::change_plan;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::Outcome;

pub async fn run(global: &Global, name: &str) -> anyhow::Result<Outcome> {
    let plan = change_plan::suspend(global, name, true).await?;
    let flags = global.connection.cluster_flags();
    let ordered = work_may_go_on(&plan).unwrap_or_default();
    let draining = drains_wait(&plan, &Layout::new(global).wording()).unwrap_or_default();
    let end = GitManager::of_metadata(&plan.metadata).map_or_else(
        || format!("`kubectl delete drainplan {name}{flags}` ends it, and uncordons the nodes that it is draining."),
        |GitManager { tool, .. }| format!("To end it, remove it from git: if you delete it here, {tool} starts it anew."),
    );
    Ok(Outcome::success(format!(
        "plan {name} is suspended: no more pods are evicted, and no more maintenance is requested.\n{ordered}{draining}\
         `kubectl drainplan resume {name}{flags}` continues it. {end}\n"
    )))
}

fn in_phase(plan: &DrainPlan, phase: NodePhase) -> impl Iterator<Item = &NodeStatus> {
    plan.status.iter().flat_map(|status| &status.nodes).filter(move |node| node.phase == phase)
}

/// Says what becomes of the nodes whose drain a suspension interrupts. Their deadlines keep running.
fn drains_wait(plan: &DrainPlan, wording: &Wording) -> Option<String> {
    let draining = || in_phase(plan, NodePhase::Draining);
    let first = draining().filter_map(|node| Some(node.deadline.as_ref()?.0)).min()?;
    let names: Vec<&str> = draining().map(|node| node.name.as_str()).collect();
    Some(format!(
        "If the suspension lasts beyond the drain deadline ({}), the plan removes its cordon from {}.\n",
        wording.time(first),
        words::list(&names)
    ))
}

/// Names the nodes whose maintenance a suspension may no longer prevent.
fn work_may_go_on(plan: &DrainPlan) -> Option<String> {
    let names: Vec<&str> = in_phase(plan, NodePhase::Maintenance).map(|node| node.name.as_str()).collect();
    (!names.is_empty()).then(|| {
        format!(
            "The label {STATE} is removed from {}. A reboot or other work that has begun there goes on, so the cordon stays.\n\
             A deletion of the plan waits for a requested reboot or upgrade, at most until the node's deadline.\n",
            words::list(&names)
        )
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_suspension_names_the_deadline_that_ends_a_cordon() {
        let node = json!({"name": "a", "phase": "Draining", "podsLeft": 1, "podsEvicted": 0, "deadline": "2030-06-01T10:17:00Z"});
        let plan = json!({"metadata": {}, "spec": {"nodes": {"names": ["a"]}}, "status": {"nodes": [node]}});
        let said = drains_wait(
            &serde_json::from_value(plan).unwrap(),
            &Wording::new(None, "2030-06-01T10:16:00Z".parse().unwrap()),
        );
        assert!(
            said.as_ref().is_some_and(|said| said.contains(":17 ") && said.ends_with(" from a.\n")),
            "{said:?}"
        );
    }
}
