//! Nodes that need a reboot, and that no plan would reboot. No status can tell of them, because their plan may be deleted.

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{DrainPlan, Message, Problem, Remedy, WaitFor, compose, names};
use drainplan_model::cluster::{Cluster, Node, Text};

use crate::planner::messages::remedies;
use crate::planner::needs::selection::{selects, shows};

/// The nodes with the label of the reboot component that no plan for reboots selects.
#[derive(Debug, Default)]
pub struct Unplanned {
    pub nodes: Vec<Text>,
    /// Whether there are such nodes, and no repeating plan for reboots exists although one is required.
    pub lacks_plan: bool,
}

impl Unplanned {
    pub fn of<'p>(
        cluster: &Cluster,
        plans: impl IntoIterator<Item = &'p DrainPlan>,
        requires_plan: bool,
    ) -> Self {
        let plans: Vec<&DrainPlan> = plans.into_iter().filter(|plan| is_for_reboots(plan)).collect();
        let needing = cluster.nodes().filter(|node| node.labels.get(names::REBOOT_REQUIRED).is_some());
        let left = needing.filter(|node| !plans.iter().any(|plan| takes(plan, node)));
        let mut nodes: Vec<Text> = left.map(|node| node.name.clone()).collect();
        nodes.sort();
        let has_plan = plans.iter().any(|plan| plan.spec.repeats());
        Self { lacks_plan: requires_plan && !has_plan && !nodes.is_empty(), nodes }
    }

    /// Returns an error if the plan is missing, and otherwise a warning about the nodes.
    #[must_use]
    pub fn problem(&self) -> Option<Problem> {
        let reboot = remedies::reboot(self.nodes.first()?);
        let number = self.nodes.len();
        let summary = format!("{} {} a reboot", count(number, "node"), plural(number, "needs", "need"));
        let problem = if self.lacks_plan {
            let message = compose!("no repeating plan for reboots exists, so nothing reboots {}", list(&self.nodes))
                .with(Remedy::other(
                    "create the plan (Helm: reboot.plan.enabled=true). If you reboot only by hand, give the controller \
                     --require-reboot-plan=false (Helm: reboot.requirePlan=false)",
                ));
            Problem::error("NoRebootPlan", message.with(reboot))
        } else {
            let message: Message = compose!("no plan for reboots selects {}", list(&self.nodes));
            let select = Remedy::other("change the labels of these nodes, or nodes.selector of a plan");
            Problem::warning("NotSelected", message.with(select).with(reboot))
        };
        Some(problem.titled(summary).on(self.nodes.iter().take(Problem::MAX_NODES)))
    }
}

/// A plan that replaces the labelled machines ends their need too.
fn is_for_reboots(plan: &DrainPlan) -> bool {
    let spec = &plan.spec;
    let has_label =
        spec.nodes.when.iter().any(|signal| signal.label.as_deref() == Some(names::REBOOT_REQUIRED));
    let has_work = (spec.wait_for() == WaitFor::Reboot && spec.has_routine_work())
        || (has_label && spec.has_maintenance());
    has_work && !plan.has_ended() && !spec.preflight_only && plan.metadata.deletion_timestamp.is_none()
}

fn takes(plan: &DrainPlan, node: &Node) -> bool {
    let nodes = &plan.spec.nodes;
    selects(nodes, node) && (nodes.when.is_empty() || nodes.when.iter().any(|signal| shows(node, signal)))
}
