//! Waits that follow from the other pods of a node, or from earlier evictions. One pod alone does not show them.

use drainplan_model::api::{Message, Outlook, Reason, Remedy, RemedyKind, compose};
use drainplan_model::cluster::{Cluster, Pdb, Pod};
use jiff::Timestamp;

use super::facts::{owners, unready};
use super::judgement::{Explanation, Wait};
use super::messages;
use super::rules::{self, SKIP};

fn wait(
    cluster: &Cluster,
    pod: &Pod,
    (reason, outlook): (Reason, Outlook),
    message: impl Into<Message>,
    remedy: Remedy,
) -> Wait {
    let budgets = cluster.budgets_of(pod).map(|budget| budget.name.clone()).collect();
    Wait::new(reason, budgets, Explanation { outlook, message: message.into(), remedy })
}

/// Pods of a lower order leave the node first. The controller's own pod has no order and goes last.
pub fn awaits_lower_order(
    cluster: &Cluster,
    pod: &Pod,
    order: Option<i32>,
    earlier: &[(&Pod, i32, Option<Outlook>)],
) -> Option<Wait> {
    let first = earlier.iter().map(|(_, order, _)| *order).min()?;
    let outlook = earlier.iter().filter_map(|(.., outlook)| *outlook).max().unwrap_or(Outlook::WillClear);
    let pods = messages::count(earlier.len(), "pod");
    let names = messages::list(earlier, |(pod, ..)| pod.name.to_string());
    let blocked: Vec<&Pod> =
        earlier.iter().filter(|(.., of)| *of == Some(outlook)).map(|(pod, ..)| *pod).collect();
    let remedy = if outlook == Outlook::WillClear {
        Remedy::wait("nothing to change: wait until the earlier pods are gone")
    } else {
        Remedy::other(format!(
            "follow the remedy of {}",
            messages::list(&blocked, |pod| pod.name.to_string())
        ))
    };
    let (message, otherwise) = match order {
        Some(order) => (
            format!(
                "This pod has order {order}, and {pods} with a lower order (lowest: {first}) must be gone first: {names}."
            ),
            ", or change the orders in spec.pods.rules",
        ),
        None => (
            format!(
                "The controller runs in this pod, so it is evicted last, and {pods} must be gone first: {names}."
            ),
            "",
        ),
    };
    let remedy = Remedy { text: remedy.text + otherwise, offers_plan_edit: order.is_some(), ..remedy };
    Some(wait(cluster, pod, (Reason::AwaitingOrder, outlook), message, remedy))
}

/// The operators of other pods have not reacted to the drain yet.
pub fn awaits_operators(cluster: &Cluster, pod: &Pod, silent: &[&Pod]) -> Wait {
    let names = messages::list(silent, |pod| pod.name.to_string());
    let message = format!(
        "The operators that move {names} have not reacted to the drain yet. The other pods of the node wait for them, at most \
         for spec.timeouts.operator."
    );
    let remedy = "nothing to change for this pod: wait until the operators have reacted; if one does not, the node is uncordoned. If an \
                  operator needs the other pods gone first, set spec.pods.whenBlocked: EvictOthers";
    wait(
        cluster,
        pod,
        (Reason::AwaitingOrder, Outlook::MayClear),
        message,
        Remedy::wait(remedy).or_edit_plan(),
    )
}

/// What comes before a pod in the sequence of its node.
#[derive(Clone, Copy)]
pub enum Earlier<'a> {
    /// The switchovers of these budgets, which are awaited until a time.
    Switchovers(&'a [String], Timestamp),
    /// The restart of instances after a switchover, which may take until a time.
    Restart(Timestamp),
    /// The move of another pod of the same database.
    Replica,
    /// The removal of the node from the load balancer of this Service, which may take until a time.
    LoadBalancer(&'a str, Timestamp),
    /// The pod that owns it.
    Owner(&'a Pod),
    /// The pods that may need it.
    Users(&'a [&'a Pod]),
}

/// A pod waits for its turn. Whatever holds an earlier pod is reported with that pod.
pub fn awaits_turn(cluster: &Cluster, pod: &Pod, earlier: Earlier<'_>, outlook: Outlook) -> Wait {
    let message = match earlier {
        Earlier::Switchovers(budgets, until) => compose!(
            "An operator is switching over to another primary, and may run on this node. The other pods wait until PDB {} selects \
             a Ready pod on another node, at most until {}.",
            messages::list(budgets, Clone::clone),
            until
        ),
        Earlier::Restart(until) => compose!(
            "The database has just switched over, and its PDB waits for instances that restart as replicas. They have until {}.",
            until
        ),
        Earlier::Replica => {
            "This replica leaves the node before its primary. No PDB selects it, so it waits until the replica before it has moved."
                .into()
        }
        Earlier::LoadBalancer(service, until) => compose!(
            "The load balancer of Service {service} sends requests to this pod's node. The pod stays until {}, so that the load \
             balancer can remove the node first (spec.afterDrain.leaveLoadBalancers).",
            until
        ),
        Earlier::Owner(owner) => compose!("This pod belongs to pod {}, which must be gone first.", owner.name),
        Earlier::Users(users) => compose!(
            "Storage pods and system-node-critical pods leave last, because other pods may need them. {} must be gone first: {}.",
            messages::count(users.len(), "pod"),
            messages::list(users, |pod| pod.name.to_string())
        ),
    };
    let remedy = Remedy::wait("nothing to change for this pod: wait for its turn");
    wait(cluster, pod, (Reason::AwaitingOrder, outlook), messages::shorten(message), remedy)
}

/// The replacements of other pods of the node start first, and have no node yet.
pub fn awaits_surge(cluster: &Cluster, pod: &Pod, moved: &[&Pod]) -> Wait {
    let names = messages::list(moved, |pod| pod.name.to_string());
    let message = format!(
        "The plan starts replacements for {names} first (spec.pods.surge). The other pods of the node wait until the new pods \
         are scheduled."
    );
    let remedy = "nothing to change: if no node has room for the new pods, this node is uncordoned";
    wait(cluster, pod, (Reason::AwaitingOrder, Outlook::WillClear), message, Remedy::wait(remedy))
}

/// The replacement of the pod did not start, and its eviction would leave its Deployment without a pod.
pub fn stays_single(cluster: &Cluster, pod: &Pod) -> Wait {
    let message = "This is the only pod of its Deployment, so the plan does not evict it (spec.pods.surge: Singletons).";
    let remedy = "remove the cause, or set spec.pods.surge: WhenBlocked, which evicts such pods";
    wait(
        cluster,
        pod,
        (Reason::AwaitingSurge, Outlook::NeverClears),
        message.to_owned(),
        Remedy::other(remedy).or_edit_plan(),
    )
}

/// The pod is the last Ready one of an admission webhook.
pub fn serves_webhook(cluster: &Cluster, pod: &Pod, webhook: &str) -> Wait {
    let message = format!(
        "This is the last Ready pod of the admission webhook {webhook}. It is evicted when the other pods of its node are gone and \
         their replacements exist, so that the webhook sees them."
    );
    let remedy =
        "nothing to change: wait for the other pods; to avoid the wait, run this webhook on two nodes";
    wait(
        cluster,
        pod,
        (Reason::AwaitingOrder, Outlook::WillClear),
        messages::shorten(message),
        Remedy::wait(remedy),
    )
}

/// An admission webhook has no Ready pod for a moment.
pub fn awaits_webhook(cluster: &Cluster, pod: &Pod, webhook: &str) -> Wait {
    let message = format!(
        "The only pod of the admission webhook {webhook} is being replaced. Other pods wait for that, at most for 2 minutes, so \
         that the webhook sees their replacements."
    );
    let remedy = "nothing to change: wait for the webhook; to avoid the wait, run it on two nodes";
    wait(
        cluster,
        pod,
        (Reason::AwaitingOrder, Outlook::WillClear),
        messages::shorten(message),
        Remedy::wait(remedy),
    )
}

/// The plan deletes pods at the deadline of a node, and the controller may not.
pub fn deletion_forbidden(cluster: &Cluster, pod: &Pod, user: &str) -> Wait {
    let who = if user.is_empty() { "the user of the controller".to_owned() } else { format!("user {user}") };
    let message = format!(
        "The plan deletes pods that are left at the deadline of their node (spec.onNodeTimeout: DeletePods), but {who} may not \
         delete pods in namespace {}.",
        pod.namespace
    );
    let remedy = "install the component manifests/components/delete-pods (Helm: components.deletePods=true), or set \
                  spec.onNodeTimeout: Uncordon";
    wait(
        cluster,
        pod,
        (Reason::Forbidden, Outlook::NeverClears),
        message,
        Remedy::other(remedy).or_edit_plan(),
    )
}

/// The pod's operator did not react to the last drain in time, and the node was uncordoned.
pub fn operator_timed_out(cluster: &Cluster, pod: &Pod, wait: &mut Wait) {
    if wait.reason == Reason::AwaitingOperator
        && let Some(remedy) = rules::after_timeout(cluster, pod)
    {
        wait.message = messages::shorten(compose!(
            "{} The operator did not react within spec.timeouts.operator, so the node was uncordoned.",
            wait.message
        ));
        wait.remedy = remedy.text;
        wait.command = remedy.command;
        wait.remedy_kind = RemedyKind::Other;
        wait.offers_plan_edit = true;
    }
}

/// The controller's own pod waits for another replica that can take over.
pub fn awaits_replica(cluster: &Cluster, pod: &Pod, coming: &[(&Pod, Timestamp)]) -> Wait {
    let message = format!(
        "The controller runs in this pod, and hands over to another replica before its eviction. Terminating or starting: {}.",
        messages::list(coming, |(pod, _)| messages::pod(pod)),
    );
    let remedy = "nothing to change: wait until another replica is Ready; if none becomes Ready, the controller evicts itself";
    wait(cluster, pod, (Reason::AwaitingOrder, Outlook::WillClear), message, Remedy::wait(remedy))
}

/// The controller's own pod stays, because it would find no other node.
pub fn controller_stays(cluster: &Cluster, pod: &Pod, outlook: Outlook) -> Wait {
    let message = "The controller runs in this pod, and no other replica is Ready on another node. The pod fits on no other Ready \
                   and uncordoned node. After an eviction the controller could not start again, and nobody would uncordon this \
                   node.";
    let remedy = "add or uncordon a node for the controller, or run two replicas on different nodes; to leave the pod where it \
                  is, write a rule with action Skip in spec.pods.rules";
    wait(
        cluster,
        pod,
        (Reason::ReturnsToNode, outlook),
        message.to_owned(),
        Remedy::other(remedy).or_edit_plan(),
    )
}

/// Pods of the same owner have come back to the node since it was cordoned, although they may run elsewhere.
pub fn comes_back(cluster: &Cluster, pod: &Pod) -> Option<Wait> {
    let owner = pod.owner.as_ref()?;
    let node = pod.node.as_ref()?;
    let owner = owners::top_name(cluster, owner);
    let (why, change) = if pod.tolerates_cordon() {
        ("they tolerate node.kubernetes.io/unschedulable", format!("remove that toleration from {owner}"))
    } else {
        ("their scheduler ignores the cordon", format!("make the scheduler of {owner} choose another node"))
    };
    let message = format!(
        "Two pods of {owner} have come back to {node} since it was cordoned: {why}. This pod is not evicted, because it would \
         come back too."
    );
    let remedy = Remedy::other(format!("{change}; {SKIP}")).or_edit_plan();
    let what = (Reason::ReturnsToNode, Outlook::MayClear);
    Some(wait(cluster, pod, what, messages::shorten(message), remedy))
}

/// A budget has more pods without another node than it can `spare`. Pods that are `tied` to their node fit no new node either.
pub fn stranded(budget: &Pdb, pods: &[&Pod], spare: usize, tied: bool) -> Wait {
    let name = messages::budget(budget);
    let names = messages::list(pods, |pod| pod.name.to_string());
    let allow = format!("let PDB {name} allow {} unavailable pods", pods.len());
    let (outlook, why, remedy) = if tied {
        let why = "can run only on this node, because of their volumes or their node selector";
        let remedy = match budget.operator {
            Some(_) => Remedy::other("move these pods to other nodes"),
            None => Remedy::edit_budget(format!("{allow}, or move these pods to other nodes")),
        };
        (Outlook::NeverClears, why, remedy)
    } else {
        let otherwise = if budget.operator.is_some() { String::new() } else { format!(", or {allow}") };
        let remedy = format!(
            "add or uncordon a node that fits these pods{otherwise}; if an autoscaler adds a node, the plan succeeds"
        );
        (Outlook::MayClear, "would find no other node", Remedy::other(remedy))
    };
    let message = format!(
        "PDB {name} allows {} to be unavailable, but the replacements of {} {why}: {names}.",
        messages::count(spare, "pod"),
        messages::count(pods.len(), "pod"),
    );
    let reason = Reason::ReplacementPending;
    let budgets = vec![budget.name.clone()];
    Wait::new(reason, budgets, Explanation { outlook, message: messages::shorten(message), remedy })
}

/// The other nodes have too little room, so the pods of a budget go first.
pub fn awaits_room(cluster: &Cluster, pod: &Pod, budget: &Pdb) -> Wait {
    let message = format!(
        "The other nodes have too little free capacity for all pods of this node. So the plan evicts the pods of PDB {} first. \
         This pod keeps running until enough of their replacements are scheduled.",
        messages::budget(budget)
    );
    let remedy = "add or uncordon a node if these replacements stay Pending; to evict this pod anyway, set spec.pods.whenBlocked: EvictOthers";
    wait(
        cluster,
        pod,
        (Reason::AwaitingOrder, Outlook::MayClear),
        message,
        Remedy::other(remedy).or_edit_plan(),
    )
}

/// The node was started while the replacement of another pod of the owner was starting.
pub fn awaits_replacement(cluster: &Cluster, pod: &Pod, replacement: &Pod, is_starting: bool) -> Wait {
    let (outlook, awaited, remedy) = if is_starting {
        (
            Outlook::WillClear,
            messages::pod(replacement).into(),
            Remedy::wait("nothing to change: wait for the replacement"),
        )
    } else {
        (
            Outlook::MayClear,
            unready::with_problem(cluster, replacement),
            Remedy::other(unready::repair(cluster, &[replacement]))
                .by(unready::describe_first(cluster, &[replacement])),
        )
    };
    let message = compose!(
        "The plan has moved another pod of this workload from an earlier node. This pod keeps running until the replacement of the \
         other pod is available (spec.pace.awaitReplacements): {}.",
        awaited
    );
    wait(cluster, pod, (Reason::AwaitingReplacement, outlook), messages::shorten(message), remedy)
}

/// A command takes the pods of a workload without a budget from one node at a time.
pub fn awaits_sibling(cluster: &Cluster, pod: &Pod, sibling: &Pod) -> Wait {
    let workload = pod.owner.as_ref().map_or_default(|owner| owners::top_name(cluster, owner));
    let awaited = if sibling.ready || sibling.terminating() {
        format!("has left node {}", sibling.node.as_deref().unwrap_or_default())
    } else {
        "is Ready, because no other pod would be".to_owned()
    };
    let message = format!(
        "No PDB limits the drain of {workload}, so it loses the pods of one node at a time. This pod waits until {} {awaited}.",
        messages::pod(sibling)
    );
    let remedy = Remedy::wait("nothing to change: wait for that pod");
    wait(cluster, pod, (Reason::AwaitingReplacement, Outlook::WillClear), message, remedy)
}
