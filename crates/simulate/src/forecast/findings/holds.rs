//! The sentences about nodes that Karpenter does not take, and about pods that nobody evicts.

use drainplan_model::api::words::{count, instant, list};
use drainplan_model::api::{Command, Message, NodeReason, Problem, Reason, Remedy, names};
use drainplan_model::cluster::{Cluster, Pod, RestartPolicy};
use jiff::Timestamp;

use crate::forecast::answer::plan::span;
use crate::forecast::courses::causes::Found;
use crate::forecast::question::pool::Pool;
use crate::forecast::question::strategy::NoDrain;
use crate::simulate::{Hold, Unplaceable};

/// The reason of nodes that have Karpenter's annotation.
const NODE_PROTECTED: &str = "NodeProtected";
/// The reason of nodes that a setting of their NodePool holds.
const HELD_BY_POOL: &str = "HeldByNodePool";

/// Describes a hold by the culprit with this name. `held` names the nodes of `found`.
pub fn describe(
    (cluster, now): (&Cluster, Timestamp),
    pool: &Pool<'_>,
    hold: &Hold,
    name: &str,
    found: &Found,
    held: &str,
) -> Problem {
    let (reason, text, remedy) = match hold {
        Hold::Node => {
            let removal = format!("{}-", names::DO_NOT_DISRUPT);
            let command = found
                .nodes
                .first()
                .map(|node| Command::kubectl(["annotate", &format!("node/{node}"), &removal]));
            let text = format!("The annotation {} keeps Karpenter away from {held}", names::DO_NOT_DISRUPT);
            (NODE_PROTECTED, text, Remedy::other("remove it from each node that may be replaced").by(command))
        }
        Hold::Uninitialized => (
            NodeReason::NodeNotReady.as_str(),
            format!(
                "Karpenter does not replace {held}, because it replaces only nodes with an initialized NodeClaim"
            ),
            Remedy::run("see what each lacks, or delete it", Command::kubectl(["describe", "nodeclaims"])),
        ),
        Hold::UnreadyPool => (
            HELD_BY_POOL,
            format!("{name} is not Ready, so it starts no machine for {held}"),
            Remedy::run("see why", Command::kubectl(["describe", &format!("nodepool/{}", pool.name)])),
        ),
        Hold::Pod(pod) => {
            let limit = found.nodes.first().and_then(|node| pool.timeout_of(cluster, node));
            of_protection(cluster, pod, name, held, limit)
        }
        Hold::Budget(pod) => {
            let text = format!("PDB {name} allows no eviction, so Karpenter does not begin to drain {held}");
            let budgets = Command::drainplan(["budgets", "-n", &pod.namespace]);
            (
                Reason::BudgetExhausted.as_str(),
                text,
                Remedy::run("let the PDB allow an eviction, or repair its pods", budgets),
            )
        }
        Hold::Unplaceable(_, why) => of_unplaceable(*why, name, held),
        Hold::PoolBudget => (
            HELD_BY_POOL,
            format!("spec.disruption.budgets of {name} never allows a node for a drift"),
            Remedy::run(
                "allow at least one node at some time, or limit that budget to other reasons",
                edit(pool),
            ),
        ),
        Hold::Limit(resource) => (
            HELD_BY_POOL,
            format!(
                "spec.limits.{resource} of {name} allows no new machine, which Karpenter starts before it drains {held}"
            ),
            Remedy::run("raise that limit", edit(pool)),
        ),
        Hold::UnreadyNodes(unready) => (
            NodeReason::NodeNotReady.as_str(),
            format!(
                "Karpenter disrupts {} of this pool at once, and counts those that are not Ready: {}",
                count(pool.at_once, "node"),
                list(unready)
            ),
            Remedy::other("repair or delete these nodes, or raise the disruption budget of the NodePool"),
        ),
        Hold::SlowMachine => (
            HELD_BY_POOL,
            format!("A new node takes {} to join, and Karpenter gives up after 10m", span(pool.join)),
            Remedy::other("let new nodes join sooner"),
        ),
    };
    let claims = &cluster.intermediaries().node_claims;
    let is_kept = found.nodes.iter().all(|node| pool.timeout_of(cluster, node).is_none())
        || !matches!(hold, Hold::Pod(_));
    let expiry = found
        .nodes
        .iter()
        .filter_map(|node| claims.get(node)?.expires_at)
        .min()
        .filter(|at| is_kept && now < *at);
    let expiry =
        expiry.map(|at| format!(". From {} on, expireAfter begins a drain all the same", instant(at)));
    Problem::error(reason, Message::from(text + &expiry.unwrap_or_default()).with(remedy))
}

fn edit(pool: &Pool<'_>) -> Command {
    Command::kubectl(["edit", &format!("nodepool/{}", pool.name)])
}

fn of_protection(
    cluster: &Cluster,
    pod: &Pod,
    workload: &str,
    held: &str,
    limit: Option<i64>,
) -> (&'static str, String, Remedy) {
    let who = match &pod.owner {
        Some(_) if cluster.pod(&pod.key()).is_some() => {
            format!("Pod {}/{} of {workload}", pod.namespace, pod.name)
        }
        Some(_) => format!("A pod of {workload}"),
        None => format!("Pod {}/{}", pod.namespace, pod.name),
    };
    let end = limit
        .map(|limit| format!(". Karpenter deletes it within the terminationGracePeriod of {}", span(limit)));
    let text = format!(
        "{who} blocks {held}, because it has the annotation {}{}",
        names::DO_NOT_DISRUPT,
        end.unwrap_or_default()
    );
    let remedy = if pod.restart_policy == RestartPolicy::Always {
        "remove the annotation from the pod and its template, or delete the pod at a good time after the node has drifted"
    } else {
        "wait until the pod has finished, or remove the annotation"
    };
    (Reason::Protected.as_str(), text, Remedy::other(remedy))
}

fn of_unplaceable(why: Unplaceable, workload: &str, held: &str) -> (&'static str, String, Remedy) {
    let (reason, need, remedy) = match why {
        Unplaceable::Tied => (
            Reason::ReturnsToNode,
            "can run only there",
            "move the data of such a pod, or accept its loss and delete the node",
        ),
        Unplaceable::Selector => (
            Reason::ReplacementPending,
            "does not accept the labels or the taints of new nodes",
            "add the label to the template of the NodePool, or change the pod's selector and tolerations",
        ),
        Unplaceable::Topology => (
            Reason::ReplacementPending,
            "fits no zone of the NodePool, by its volumes, its topology spread or its affinity to other pods",
            "let the NodePool use the zone that the pod needs, or make that rule a preferred one",
        ),
        Unplaceable::Size => (
            Reason::ReplacementPending,
            "does not fit the machines that the NodePool allows, beside today's DaemonSets",
            "let the NodePool use larger machines, or lower the requests",
        ),
        Unplaceable::ResourceClaims => (
            Reason::ReplacementPending,
            "has resource claims, which Karpenter does not schedule by default",
            "delete such a node yourself when it has drifted",
        ),
        Unplaceable::DaemonSet => (
            Reason::ReplacementPending,
            "must run beside the pod of a DaemonSet, which a planned node lacks",
            "make that pod affinity a preferred one",
        ),
    };
    let text = format!("Karpenter finds no place for a pod of {workload} on {held}, because the pod {need}");
    (reason.as_str(), text, Remedy::other(remedy))
}

/// Describes the pods of a workload that Karpenter leaves on a node.
pub fn of_tolerating_pods(workload: &str, held: &str) -> Problem {
    let text = format!(
        "The pods of {workload} tolerate the taint karpenter.sh/disrupted, so Karpenter does not evict them. They end with {held}, \
         whatever their PDB says"
    );
    let remedy = Remedy::other("let these pods tolerate only the taints that they need");
    Problem::error(Reason::ReturnsToNode, Message::from(text).with(remedy))
}

/// Describes the pods of a workload in a pool whose nodes are not drained.
pub fn of_undrained_pods(NoDrain { why, remedy }: NoDrain, workload: &str, held: &str) -> Problem {
    let text = format!("{why}, so the pods of {workload} end with {held}, whatever their PDB says");
    Problem::error("NotDrained", Message::from(text).with(Remedy::other(remedy)))
}
