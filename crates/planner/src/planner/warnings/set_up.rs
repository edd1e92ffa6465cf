//! Would anything label and reboot the nodes of a plan? If not, the plan would wait for ever, and look healthy.

use drainplan_model::api::{DrainPlan, DrainPlanSpec, JobStep, Problem, WaitFor, WarningReason, names};
use drainplan_model::cluster::{Cluster, Quota, Text};

use crate::planner::context::Context;
use crate::planner::gates::maintainable::has_agent;
use crate::planner::messages;

/// Returns the warnings about a plan with these nodes.
pub fn problems(plan: &DrainPlan, ctx: &Context<'_>, nodes: &[Text]) -> Vec<Problem> {
    let mut warnings = of_reboots(plan, ctx, nodes);
    if let Some(key) = plan.spec.topology_key()
        && !nodes.is_empty()
        && nodes.iter().filter_map(|name| ctx.cluster.node(name)).all(|node| node.labels.get(key).is_none())
    {
        warnings
            .push(Problem::warning(WarningReason::UnknownTopologyKey, messages::unknown_topology_key(key)));
    }
    if ctx.cluster.unread.lacks(Quota::PLURAL) && plan.spec.pod_policy().surges() {
        warnings.push(Problem::warning(WarningReason::QuotasUnread, messages::QUOTAS_UNREAD));
    }
    warnings
}

/// Whether a label is meant to be one of ours. Without a prefix, it may also be one that a tool of the user sets.
fn is_mistyped(plan: &DrainPlan, cluster: &Cluster, key: &str) -> bool {
    if names::REBOOT_REQUIRED.strip_prefix(names::PREFIX) == Some(key) {
        return !has_rebooted_a_node(plan)
            && cluster.nodes().any(|node| node.annotations.contains_key(names::REBOOT_AGENT))
            && cluster.nodes().all(|node| node.labels.get(key).is_none());
    }
    key.starts_with("drainp")
        && key.contains('/')
        && ![names::REBOOT_REQUIRED, names::REPLACEMENT_REQUIRED, names::STATE].contains(&key)
}

fn of_reboots(plan: &DrainPlan, ctx: &Context<'_>, nodes: &[Text]) -> Vec<Problem> {
    let spec = &plan.spec;
    if let Some(key) = labels(spec).find(|key| is_mistyped(plan, ctx.cluster, key)) {
        return vec![Problem::error(WarningReason::UnknownLabel, messages::unknown_label(key))];
    }
    let is_on_label = labels(spec).any(|key| key == names::REBOOT_REQUIRED);
    let has_job = spec.job(JobStep::Maintenance).is_some();
    let up = nodes.iter().filter_map(|name| ctx.cluster.node(name)).filter(|node| node.is_ready());
    let mut warnings = Vec::new();
    if is_on_label || (spec.always_reboots() && !has_job) {
        let without: Vec<&Text> =
            up.filter(|node| !has_agent(ctx.cluster, node, ctx.now)).map(|node| &node.name).collect();
        if !without.is_empty() {
            let message = match unserved_architecture(ctx, &without) {
                Some(architecture) => messages::no_agent_for_architecture(&without, architecture),
                None => messages::no_reboot_agent(&without, nodes.len()),
            };
            warnings.push(
                Problem::error(WarningReason::NoRebootAgent, message)
                    .on(without.iter().take(Problem::MAX_NODES)),
            );
        }
        if !spec.has_maintenance() {
            warnings.push(Problem::warning(WarningReason::RebootUnknown, messages::requests_no_reboot()));
        }
    } else if spec.wait_for() == WaitFor::Reboot && !has_job && !has_rebooted_a_node(plan) {
        let unknown = up.filter(|node| node.labels.get(names::REBOOT_REQUIRED).is_none()).count();
        if unknown > 0 {
            warnings.push(Problem::warning(
                WarningReason::RebootUnknown,
                messages::reboot_unknown(unknown, nodes.len()),
            ));
        }
    }
    warnings
}

/// Returns the architecture that these nodes share, if agents work only on others.
fn unserved_architecture<'a>(ctx: &Context<'a>, nodes: &[&Text]) -> Option<&'a Text> {
    let architecture = |name: &str| ctx.cluster.node(name)?.labels.get("kubernetes.io/arch");
    let shared = architecture(nodes.first()?)?;
    let mut served = ctx.cluster.nodes().filter(|node| has_agent(ctx.cluster, node, ctx.now)).peekable();
    (nodes.iter().all(|name| architecture(name) == Some(shared))
        && served.peek().is_some()
        && served.all(|node| architecture(&node.name) != Some(shared)))
    .then_some(shared)
}

/// Returns the keys of the labels that a node must have.
fn labels(spec: &DrainPlanSpec) -> impl Iterator<Item = &str> {
    let selected = spec.nodes.selector.iter().flat_map(|selector| selector.match_labels.keys());
    spec.nodes.when.iter().filter_map(|signal| signal.label.as_ref()).chain(selected).map(String::as_str)
}

/// Whether a tool of the user has shown that it follows the orders of the plan.
fn has_rebooted_a_node(plan: &DrainPlan) -> bool {
    let Some(status) = &plan.status else { return false };
    let earlier = status.earlier_runs.iter().chain(&status.last_run).map(|run| &run.node_counts);
    earlier.chain(&status.node_counts).any(|counts| counts.done > 0)
}
