//! The warning while kured runs on the nodes of a plan for reboots. Neither knows when the other takes a node down.

use crate::api::{Problem, WaitFor, WarningReason};
use crate::cluster::DaemonSet;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection::selects;

pub fn problem(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    let spec = &draft.plan.spec;
    let is_wanted = spec.wait_for() == WaitFor::Reboot && (draft.repeats() || draft.state.finished.is_none());
    if !is_wanted {
        return None;
    }
    let shares_nodes = |kured: &&DaemonSet| {
        let mut nodes =
            ctx.cluster.pods_of(&kured.uid).filter_map(|pod| ctx.cluster.node(pod.node.as_ref()?));
        nodes.any(|node| selects(&spec.nodes, node))
    };
    // Its chart puts the name of the release before its own.
    let all = ctx.cluster.daemon_sets().filter(|it| it.name.split('-').any(|word| word == "kured"));
    all.filter(shares_nodes).min_by_key(|it| (&it.namespace, &it.name)).map(|kured| {
        Problem::warning(
            WarningReason::KuredRuns.as_str(),
            messages::kured_runs(&kured.namespace, &kured.name),
        )
    })
}
