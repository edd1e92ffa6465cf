//! Sentences about what would fail if a waiting plan ran now.

use crate::api::words::{count, list, plural, shorten};
use crate::api::{ImpactKind, Reason, names};
use crate::cluster::Text;
use crate::explain::Wait;

/// How many causes a warning explains, and with how many bytes each.
const MAX_CAUSES: usize = 3;
const MAX_ADVICE: usize = 600;

/// Says what to change about a workload whose pod would stay on its node.
pub fn would_stay(workload: &str, wait: &Wait) -> String {
    let what = match wait.reason {
        Reason::LocalData => ", whose emptyDir data an eviction deletes",
        Reason::Unmanaged => ", which no controller would replace",
        _ => "",
    };
    format!("{workload}{what}: {}", wait.remedy)
}

/// Nodes would be blocked. Each cause has its number of nodes, and an example with the remedy.
pub fn would_be_blocked(blocked: usize, all: usize, causes: &[(&str, (usize, &str))]) -> String {
    let mut sentences = vec![format!("{blocked} of {} would be blocked", count(all, "node"))];
    for (cause, (nodes, advice)) in causes.iter().take(MAX_CAUSES) {
        let advice = shorten(advice.trim_end_matches('.').to_owned(), MAX_ADVICE);
        sentences.push(format!("On {} the cause is {cause}. For {advice}", count(*nodes, "node")));
    }
    let others: Vec<&str> = causes.iter().skip(MAX_CAUSES).map(|(cause, _)| *cause).collect();
    if !others.is_empty() {
        sentences.push(format!("kubectl drainplan explain --all also explains {}", list(&others)));
    }
    sentences.join(". ")
}

/// A plan waits for a label with the prefix of drainplan that does not exist.
pub fn unknown_label(key: &str) -> String {
    let nearest = if key.contains("/st") { names::STATE } else { names::REBOOT_REQUIRED };
    format!(
        "drainplan sets no label {key}, so the plan may wait for ever. The nearest label is {nearest}: correct spec.nodes"
    )
}

/// Nodes lack the sign of a working agent.
pub fn no_reboot_agent(nodes: &[&Text], all: usize) -> String {
    format!(
        "{} of {} {} no working reboot agent ({}), so nothing would ask for a reboot or do one. Install or upgrade the reboot \
         component (Helm: components.reboot=true), or check its pods: kubectl -n drainplan-reboot get pods -o wide",
        nodes.len(),
        count(all, "node"),
        plural(nodes.len(), "has", "have"),
        list(nodes)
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
pub fn orders_no_reboot() -> String {
    "the plan drains the nodes that need a reboot, but requests none: set afterDrain.waitFor: Reboot"
        .to_owned()
}

/// Says what a run costs these objects, and how to avoid that.
pub fn impact(kind: ImpactKind, names: &[&String]) -> String {
    let examples = list(names);
    let workloads = count(names.len(), "workload");
    match kind {
        ImpactKind::WorkloadDown => format!(
            "{workloads} will have no Ready pod for a while: {examples}. Run a second replica with a PDB, set pods.surge: Singletons \
             in a plan, or add nodes"
        ),
        ImpactKind::WorkLost => format!(
            "the running work of {workloads} will be lost: {examples}. To let such pods finish, give a plan a rule with the action \
             AwaitCompletion in pods.rules"
        ),
        ImpactKind::LoadBalancerTarget => format!(
            "nodes will reboot while they are targets of {}: {examples}. Set afterDrain.leaveLoadBalancers, such as 3m",
            count(names.len(), "LoadBalancer Service")
        ),
    }
}

/// No node has the label that should group the nodes.
pub fn unknown_topology_key(key: &str) -> String {
    format!("no selected node has the label {key}, so all nodes count as one zone: correct pace.topologyKey")
}

/// A check cannot pass, whatever the state of its objects is.
pub fn check_cannot_pass(name: &str, why: &str) -> String {
    format!("check {name} would hold the first node: {why}")
}
