//! Sentences about what would fail if a waiting plan ran now.

use drainplan_explain::explain::Wait;
use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{Message, Problem, ProblemReason, Reason, Remedy, WarningReason, compose, names};
use drainplan_model::cluster::Text;

use super::problems::{budgets_of, these_nodes};
use super::remedies;

/// How many causes a warning explains, and with how many bytes each.
const MAX_CAUSES: usize = 3;
const MAX_ADVICE: usize = 600;
/// How many PDBs a condition names.
const MAX_BLOCKERS: usize = 20;

/// Returns the problem of a workload whose pod would stay on its node. It names no pod, so that a rollout changes no status.
pub fn would_stay(namespace: &str, workload: &str, wait: &Wait) -> Problem {
    let message = match wait.reason {
        Reason::BudgetNeverAllows => wait.message.clone(),
        Reason::LocalData => compose!("{workload}: {}", wait.message),
        Reason::AwaitingReplacement => {
            compose!("{workload} has only one Ready pod, and its replacements fail")
        }
        Reason::Unmanaged => compose!("{workload} has no controller that would replace it"),
        _ => compose!("{workload} cannot leave its node"),
    };
    let message = message.with(remedies::for_pod(wait.next_step(), wait.reason, namespace, &wait.budgets));
    Problem {
        objects: budgets_of(wait.reason, namespace, &wait.budgets),
        ..Problem::error(wait.reason.as_str(), message)
    }
}

/// Offers the one change of the plan that frees several workloads. A single PDB is corrected by one command.
pub fn moves_would_help(workloads: &[&String]) -> Option<Problem> {
    if workloads.len() < 2 {
        return None;
    }
    let message = compose!(
        "{} could leave without a change of a PDB, if the replacements started first",
        list(workloads)
    );
    let remedy = Remedy::edit_plan("set spec.pods.surge: WhenBlocked, and components.surge in the chart");
    Some(Problem::info(ProblemReason::MovesWouldHelp, message.with(remedy)))
}

/// The summary about one cause.
pub fn would_block(Problem { reason, objects, .. }: &Problem, nodes: &[&Text]) -> String {
    let (number, nodes) = (nodes.len(), these_nodes(nodes));
    if !objects.is_empty() {
        format!("PDB {} would block {nodes} ({reason})", list(objects))
    } else if Reason::parse(reason).is_some() {
        format!("pods would block {nodes} ({reason})")
    } else if number == 1 {
        // The message of a gate is short.
        String::new()
    } else {
        format!("{nodes} could not start ({reason})")
    }
}

/// The problem that sums up all causes.
pub fn would_be_blocked(blocked: usize, all: usize) -> Problem {
    let summary = format!("{blocked} of {} would be blocked", count(all, "node"));
    Problem::error(WarningReason::NodesWouldBlock, "").titled(summary)
}

/// Only the simulation of the whole run has found that these nodes stay.
pub fn found_by_simulation(nodes: &[String], plan: &str) -> Message {
    compose!("a simulation of the run has not emptied {}", list(nodes)).with(remedies::forecast(plan))
}

/// One of the causes that the simulation has found.
pub fn simulated_cause(Problem { reason, objects, .. }: &Problem) -> Message {
    if objects.is_empty() {
        compose!("pods would block a node during the run ({reason})")
    } else {
        compose!("PDB {} would block a node during the run ({reason})", list(objects))
    }
}

/// Adds to the summary what blocks the nodes. `omitted` more causes have no name.
pub fn blocked_by(summary: &str, names: &[&str], omitted: usize) -> String {
    if names.is_empty() {
        return summary.to_owned();
    }
    let (named, others) = names.split_at(names.len().min(MAX_BLOCKERS));
    match others.len() + omitted {
        0 => format!("{summary}, by {}", named.join(", ")),
        more => format!("{summary}, by {}, and {more} more; see status.wouldBlock", named.join(", ")),
    }
}

/// Adds the first of so many causes to that summary, for `status.warnings`.
pub fn with_causes(summary: &str, explained: &[&Problem], causes: usize) -> String {
    let mut sentences = vec![summary.to_owned()];
    sentences.extend(explained.iter().take(MAX_CAUSES).map(|cause| cause.to_message().line(MAX_ADVICE)));
    let more = causes.saturating_sub(explained.len().min(MAX_CAUSES));
    sentences.extend((more > 0).then(|| format!("status.wouldBlock has {}", count(more, "more cause"))));
    sentences.join("; ")
}

/// A plan waits for a label with the prefix of drainplan that does not exist.
pub fn unknown_label(key: &str) -> String {
    let nearest = if key.contains("/st") { names::STATE } else { names::REBOOT_REQUIRED };
    format!(
        "drainplan sets no label {key}, so the plan may wait for ever. The nearest label is {nearest}: correct spec.nodes"
    )
}

/// Nodes lack the sign of a working agent.
pub fn no_reboot_agent(nodes: &[&Text], all: usize) -> Message {
    compose!(
        "{} of {} {} no working reboot component ({}), so nothing would ask for a reboot or do one",
        nodes.len(),
        count(all, "node"),
        plural(nodes.len(), "has", "have"),
        list(nodes)
    )
    .with(remedies::check_reboot_component())
}

/// Nodes lack an agent, and none works on their architecture.
pub fn no_agent_for_architecture(nodes: &[&Text], architecture: &str) -> Message {
    compose!(
        "the reboot component does not work on {}, so nothing would reboot {}. Publish the image for that architecture too, and check the chart's \
         value image.architectures",
        architecture,
        list(nodes)
    )
    .with(remedies::check_reboot_component())
}

/// kured reboots the same nodes.
pub fn kured_runs(namespace: &str, name: &str) -> Message {
    compose!("DaemonSet {namespace}/{name} runs on nodes of this plan, so kured may reboot a second node at the same time")
        .with(remedies::leave_kured(namespace))
}

/// kured keeps a repeating plan from starting.
pub fn kured_holds(namespace: &str, name: &str) -> Message {
    compose!(
        "kured still runs (DaemonSet {namespace}/{name}), so the plan starts no node until kured is removed"
    )
    .with(remedies::leave_kured(namespace))
}

/// kured is gone, and its cordons are not.
pub fn cordoned_by_kured(nodes: &[&Text]) -> Option<Message> {
    let remedy = remedies::uncordon(nodes.first()?);
    let them = plural(nodes.len(), "it", "them");
    Some(
        compose!(
            "kured has cordoned {} and no longer runs there, so nothing will uncordon {them}",
            list(nodes)
        )
        .with(remedy),
    )
}

/// A plan waits for reboots that the component would not do.
pub fn reboot_unknown(nodes: usize, all: usize) -> String {
    format!(
        "drainplan knows of nothing that would reboot {nodes} of {}. Unless a tool of yours or your provider does that, set \
         jobs.maintenance, or use the reboot component with the label {} or with afterDrain.reboot: Always",
        count(all, "node"),
        names::REBOOT_REQUIRED
    )
}

/// A plan drains the nodes that need a reboot, and does nothing else.
pub fn requests_no_reboot() -> String {
    "the plan drains the nodes that need a reboot, but requests none: set afterDrain.waitFor: Reboot"
        .to_owned()
}

/// No node has the label that should group the nodes.
pub fn unknown_topology_key(key: &str) -> String {
    format!("no selected node has the label {key}, so all nodes count as one zone: correct pace.topologyKey")
}

/// Nobody has checked that the namespaces have room for moves.
pub const QUOTAS_UNREAD: &str = "the ResourceQuotas cannot be listed, and a full one would refuse the replacement of a pod that the plan \
                                 moves: allow list and watch on resourcequotas, as the ClusterRole of this release does";

/// A check does not pass, and time alone will not change that.
pub fn check_cannot_pass(name: &str, why: &str) -> String {
    format!("check {name} would block the first node: {why}")
}
