//! Sentences about nodes and plans, made from plain values. Those about pods come from `explain`.

mod checks_and_jobs;
pub mod fates;
pub mod impact;
mod karpenter;
pub mod losses;
mod maintenance;
mod needs;
mod other_plans;
mod outage;
mod problems;
mod rehearsal;
pub mod remedies;
mod room;
mod stops;
mod surge;
mod versions;

use std::borrow::Cow;

pub use checks_and_jobs::*;
use drainplan_explain::explain::Wait;
use drainplan_explain::memory::{ExpectedCourse, Saving};
pub use drainplan_model::api::words::*;
use drainplan_model::api::{
    LastRun, Message, Nodes, Outlook, PlanDuration, PlanPhase, Remedy, RemedyKind, WaitingPod, compose,
    names, visible_line,
};
use drainplan_model::cluster::{Pdb, Pod};
use jiff::{SignedDuration, Timestamp};
pub use karpenter::*;
pub use maintenance::*;
pub use needs::*;
pub use other_plans::*;
pub use outage::*;
pub use problems::*;
pub use rehearsal::*;
pub use room::*;
pub use stops::*;
pub use surge::*;
pub use versions::*;

const NEXT_PLAN: &str = "once the node has failed, only a new plan or the next run takes it";

// --- plans ---

/// A plan that had ended is back without its status.
pub fn restored(plan: &str) -> Message {
    let text =
        Message::from("the plan had ended before it was restored, so it starts nothing. You can delete it");
    text.with(remedies::run_restored(plan))
}

/// The CRD lacks these fields of a status. `is_needed` says that the state of a node is among them.
pub fn outdated_crd(fields: &[String], is_needed: bool) -> Message {
    let paths: Vec<String> = fields.iter().map(|field| format!("status.{field}")).collect();
    let result = if is_needed { "so no node starts" } else { "so the status is incomplete" };
    let text = format!(
        "the CRD drainplans.drainplan.dev is older than the controller, and does not store {}, {result}",
        list(&paths)
    );
    Message::from(text).with(Remedy::other(
        "apply crds/drainplan.yaml of the controller's version with kubectl apply --server-side --force-conflicts, or let the chart install the CRD",
    ))
}

/// The plan selects no node.
pub fn no_nodes(nodes: &Nodes) -> Message {
    let text = if nodes.selector.is_some() {
        compose!(
            "nodes.selector matches no node: correct the selector, label the nodes, or set nodes.whenNone: Complete"
        )
    } else {
        compose!("there is no node named {}: correct nodes.names", list(&nodes.names))
    };
    text.with(remedies::list_nodes())
}

/// Some names in the spec match no node. Each may have a suggestion behind it.
pub fn nodes_missing(names: &[String]) -> String {
    format!(
        "{} in nodes.names {} no node: {}. Correct nodes.names, or create the node; the plan waits until then",
        count(names.len(), "name"),
        plural(names.len(), "matches", "match"),
        list(names)
    )
}

/// The plan selects more nodes than a status can hold.
pub fn too_many_nodes(selected: usize, limit: usize) -> String {
    format!(
        "the plan selects {selected} nodes and the limit is {limit}: write several plans, each for a part of the nodes"
    )
}

/// No window is open.
pub fn awaiting_window(only_exclusions: bool, opens: Option<Timestamp>) -> Message {
    match opens {
        Some(opens) if only_exclusions => compose!("an exclusion is in force until {}", opens),
        Some(opens) => compose!("no window is open; the next one opens at {}", opens),
        None => "no window is open, and none will ever open: correct windows and exclusions".into(),
    }
}

/// How a plan will go that waits for its window; `None` if nothing is known.
pub fn expected_course(plan: &str, course: &ExpectedCourse) -> Option<Message> {
    let end = course.ends_at?;
    let fits = if course.fits_window == Some(false) {
        compose!("the plan will not fit that window, and end at {}", end)
    } else {
        compose!("the plan will end at {}", end)
    };
    Some(if course.blocked.is_empty() {
        fits
    } else {
        compose!("{}, and will not drain {}", fits, list(&course.blocked)).with(remedies::forecast(plan))
    })
}

/// The run would end sooner in the fastest order.
pub fn faster_order(saving: Saving) -> String {
    let [sooner, remaining] =
        [saving.seconds, saving.remaining].map(|seconds| span(SignedDuration::from_secs(seconds)));
    format!(
        "with pace.order: Fastest the plan would save {sooner} of the remaining {remaining}; you can set that field while the plan \
         runs"
    )
}

/// The rest of the window is too short for a node.
pub fn window_too_short(
    only_exclusions: bool,
    closes: Timestamp,
    needed: &PlanDuration,
    opens: Option<Timestamp>,
) -> Message {
    let (closing, opening) = if only_exclusions {
        ("an exclusion begins at", "it ends at")
    } else {
        ("the window closes at", "the next one opens at")
    };
    let next = opens.map(|opens| compose!("; {opening} {}", opens));
    compose!("{closing} {} and a node may take {needed} (timeouts.node){}", closes, next)
}

/// A repeated plan whose window never closes has no second run.
pub fn never_opens_again() -> String {
    "repeat: EachWindow starts a run when a window opens, but these windows never close: write windows with time between them"
        .to_owned()
}

/// A window is open.
pub fn window_open(closes: Option<Timestamp>) -> String {
    match closes {
        Some(closes) => format!("open until {}", instant(closes)),
        None => "open without an end".to_owned(),
    }
}

/// The last run has ended and the next one has not started.
pub fn between_runs(last: &LastRun, opens: Option<Timestamp>) -> String {
    let result = if last.phase == PlanPhase::Completed { "completed" } else { "failed" };
    let next = opens.map_or_else(String::new, |opens| format!("; the next run starts at {}", instant(opens)));
    format!("run {} {result}: {}{next}", last.run, last.message)
}

/// A canary has failed.
pub fn canary_ends_plan(node: &str) -> String {
    format!("the canary {node} did not stay healthy, so the plan drains no more nodes")
}

/// The plan has been idling for some time.
pub fn idles(until: Timestamp, why: &str) -> String {
    format!("no drain can begin, and the pending nodes fail at {} (timeouts.idle): {why}", instant(until))
}

/// Says what becomes of the blocked nodes of an idle plan.
pub fn blocked_nodes_fail(nodes: usize, at: Option<Timestamp>) -> Message {
    let Some(at) = at else { return "the window closes before timeouts.idle has passed".into() };
    let fail = plural(nodes, "fails", "fail");
    let their = plural(nodes, "its", "their");
    compose!("{} {fail} at {} unless {their} blockers are removed", count(nodes, "node"), at)
}

// --- nodes that are not started ---

/// The plan leaves a node alone that somebody else has cordoned.
pub fn cordoned_by_other() -> String {
    "somebody else has cordoned the node, so the plan leaves it alone (nodes.whenCordoned: Skip)".to_owned()
}

/// The plan takes a node that somebody else has cordoned.
pub fn maintains_cordoned(node: &str) -> String {
    format!(
        "somebody else has cordoned node {node}, perhaps for a repair, and the plan maintains it: nodes.whenCordoned: Skip leaves \
         such nodes alone"
    )
}

/// The API server has not answered all questions about the pods of the next node.
pub fn awaiting_answers() -> String {
    "waits until the API server has said whether the pods may be evicted".to_owned()
}

/// Other nodes come first.
pub fn awaiting_slot(limit: usize) -> String {
    format!(
        "not started yet, because {} {} drained at a time (pace.maxConcurrentNodes)",
        count(limit, "node"),
        plural(limit, "is", "are")
    )
}

/// A node is uncordoned to resolve a deadlock.
pub fn yields(node: &str, to: &str, replacement: &str) -> String {
    bounded(
        format!(
            "node {node} is uncordoned so that node {to} can be drained first: both wait for replacement {replacement}, which fits only nodes that are cordoned. Node {node} is drained after {to}"
        ),
        512,
    )
}

/// A node was uncordoned to resolve a deadlock, and the other node is still being drained.
pub fn yielded(to: &str) -> String {
    format!("waits until node {to} is finished: both need the same replacement")
}

/// Nodes with another value of the topology label come first.
pub fn awaiting_domain(key: &str, domain: &str, node: &str) -> String {
    let these = if domain.is_empty() {
        format!("nodes without the label {key}")
    } else {
        format!("nodes with {key}={domain}")
    };
    format!("{these} are finished first (pace.topologyKey), and {node} is still in progress")
}

/// The pause after the last node is not over.
pub fn awaiting_soak(node: Option<&str>, since: Timestamp, until: Timestamp) -> Message {
    let what = node.map_or_else(|| "the last run".to_owned(), |node| format!("node {node}"));
    compose!("{what} was done at {}; the next drain begins at {} (pace.soak)", since, until)
}

/// Adds why these replacements hold back all nodes, also in the fastest order.
pub fn unusual_start(awaiting: &Message) -> Message {
    compose!("{}; a replacement that is overdue or in trouble delays all nodes", awaiting)
}

/// Pods on the nodes in progress will use a budget for a long time.
pub fn long_queue(budget: &Pdb) -> String {
    format!(
        "pods on the nodes in progress will need PDB {}/{} for more than half of timeouts.node (pace.order: Fastest)",
        budget.namespace, budget.name
    )
}

/// Adds to the message of a protected pod that its node cannot wait for the end of the protection.
pub fn protected_too_long(message: &Message, timeout: &PlanDuration) -> Message {
    compose!(
        "{} The protection ends too late, because the drain of the node may take only {timeout} (timeouts.node).",
        message
    )
}

/// The status cannot hold more owners of moved pods.
pub fn too_many_moved(owners: usize) -> String {
    format!("pods of {} are being moved, and the status has no space for more", count(owners, "owner"))
}

/// Some pods cannot be evicted. `first` is a sentence about one of them.
pub fn blocked(pods: usize, first: &Message) -> Message {
    let blocked = format!("not started: {} cannot be evicted", count(pods, "pod"));
    if pods == 1 { compose!("{blocked}: {}", first) } else { compose!("{blocked}; first {}", first) }
}

/// The node was uncordoned because an operator did not move its pod. `pod` is a sentence about that pod.
pub fn operator_timed_out(
    pod: &Message,
    at: Timestamp,
    timeout: SignedDuration,
    next: Option<Timestamp>,
) -> Message {
    let again = next.map_or_else(
        || {
            "That was the third time, so the node is started again only when the spec of the plan changes"
                .into()
        },
        |next| compose!("The next try is at {}, with twice the time", next),
    );
    compose!(
        "uncordoned at {}: an operator did not move its pod within {timeout:#} (timeouts.operator). {}; {}",
        at,
        again,
        pod
    )
}

/// A node gets no try, because its operator has not reacted on these nodes.
pub fn not_tried(silent: &[&str]) -> String {
    format!(
        "not tried, because the same operator still blocks its pods on {}; the next run or a retry begins with the untried nodes",
        list(silent)
    )
}

/// The evictions from a node end Jobs for good.
pub fn jobs_fail(node: &str, jobs: &[String]) -> String {
    format!(
        "the drain of node {node} makes {} fail for good, because no retry is left (backoffLimit, podFailurePolicy): {}",
        count(jobs.len(), "Job"),
        list(jobs)
    )
}

/// A command gives up a node that it has begun to drain.
pub fn given_up(pods: usize, first: &Message) -> Message {
    compose!("{} cannot be evicted: {}", count(pods, "pod"), first)
}

/// A command leaves pods on a drained node.
pub fn came_back(node: &str, pods: &[String]) -> String {
    format!(
        "new pods have come back to node {node} despite the cordon. Like kubectl drain, this command leaves them there: {}",
        list(pods)
    )
}

/// Another plan or command holds the node.
pub fn held_by(name: &str, is_command: bool) -> String {
    if is_command {
        format!("reserved by `kubectl drainplan drain` of {name}")
    } else {
        format!("reserved by plan {name}")
    }
}

/// Another tool is about to remove the node.
pub fn taken_away(taint: &str) -> String {
    format!("another tool is removing this node: it has the taint {taint}")
}

// --- nodes that are being drained ---

/// Formats the pods that are left: `2 pods left, 1 waiting; first shop/web-0 (BudgetExhausted)`. As in `podCounts`, terminating
/// pods do not count as waiting.
pub fn left(pods: usize, waiting: usize, first: Option<&WaitingPod>) -> String {
    let left = format!("{} left", count(pods, "pod"));
    match first {
        Some(first) if waiting == 0 => {
            format!("{left}; first {}/{} ({})", first.namespace, first.pod, first.reason)
        }
        Some(first) => {
            format!("{left}, {waiting} waiting; first {}/{} ({})", first.namespace, first.pod, first.reason)
        }
        None => left,
    }
}

/// Operators have to move some pods first.
pub fn awaiting_operators(pods: usize, deadline: Timestamp) -> Message {
    compose!(
        "waits until {} for {} to move {} (timeouts.operator)",
        deadline,
        plural(pods, "an operator", "operators"),
        count(pods, "pod")
    )
}

/// Another plan has drained the node before.
pub fn drained_again(plan: &str, at: Option<Timestamp>) -> Message {
    if let Some(at) = at {
        compose!("plan {plan} drained this node at {}; it is drained again", at)
    } else {
        compose!("plan {plan} has kept this node cordoned; it is drained again")
    }
}

/// Somebody deleted the Node object during the drain.
pub fn node_deleted(node: &str, pods: usize) -> String {
    let deleted = format!("node {node} was deleted while it was being drained");
    if pods == 0 {
        return deleted;
    }
    format!(
        "{deleted}; {} {} still bound to it. The pod garbage collector of kube-controller-manager deletes {} 40 to 80 s after \
         the node",
        count(pods, "pod"),
        plural(pods, "is", "are"),
        plural(pods, "it", "them")
    )
}

/// The node was not empty at its deadline. `first` is a sentence about a pod that waits.
pub fn timed_out(pods: usize, first: Option<Message>) -> Message {
    let left = format!("{} left at the deadline", count(pods, "pod"));
    match first {
        _ if pods == 0 => {
            "no pod was seen on the node at the deadline, but the API server had not confirmed that"
                .to_owned()
                .into()
        }
        Some(first) => compose!("{left}: {}", first),
        None => compose!("{left}: nothing blocked them, but they were still there"),
    }
}

/// Somebody has ended the drain.
pub fn uncordoned_by_hand(node: &str) -> String {
    format!("somebody uncordoned node {node} while it was being drained, so the drain was cancelled")
}

/// A gate holds an empty node.
pub fn maintenance_waits(why: &Message) -> Message {
    compose!("the node is empty, and its maintenance waits: {}", why)
}

/// The API server does not let the plan cordon a node.
pub fn cordon_refused(why: &str) -> String {
    format!("the node could not be cordoned: {why}")
}

/// The claim of a deleted plan or of a killed command is still on a node.
pub fn claim_remains(owner: &str) -> String {
    format!(
        "the controller has not yet removed the reservation of {owner}, which no longer exists; the log of the controller says if the API server refuses that"
    )
}

/// Volumes are still attached to a node without pods.
pub fn volumes_attached(attached: &[String]) -> String {
    format!(
        "no pods left, but {} {} still attached: {}. The kubelet unmounts a volume before it is detached. If this lasts, check \
         the CSI driver, or write afterDrain.awaitVolumesDetached: false",
        count(attached.len(), "volume"),
        plural(attached.len(), "is", "are"),
        list(attached)
    )
}

/// Volumes are attached to a node although nothing uses them.
pub fn attachments_unused(node: &str, unused: &[String]) -> String {
    format!(
        "node {node} has {} that no pod uses: {}. The plan does not wait for unused attachments. If one stays, check the log of its \
         CSI driver",
        count(unused.len(), "attached volume"),
        list(unused)
    )
}

/// The node has no pods, and the replacement of one may come back.
pub fn may_return(owner: Option<&str>, until: Timestamp) -> Message {
    compose!(
        "no pods are left, but the pods of {} tolerate the cordon and may come back. The node waits until they are on other \
         nodes, at most until {}",
        owner.unwrap_or("an owner"),
        until
    )
}

/// The replacement of an evicted pod runs on a node that was drained.
pub fn refilled(pod: &Pod, from: &str) -> String {
    format!(
        "the node was drained, but pod {}/{} tolerates the cordon and has moved here from {from}. Add or uncordon a node for it, \
         or remove its toleration of node.kubernetes.io/unschedulable, and drain this node again",
        pod.namespace, pod.name
    )
}

// --- pods that are deleted at the deadline ---

/// Adds to the message of a waiting pod that it will be deleted.
pub fn deleted_at_deadline(message: &Message) -> Message {
    compose!(
        "{} At the deadline of the node the plan deletes this pod (spec.onNodeTimeout: DeletePods).",
        message
    )
}

/// Adds to the message of a waiting pod why it is not deleted yet, although its deadline has passed.
pub fn deletion_waits(message: &Message, why: &str) -> Message {
    compose!("{} Its deletion (spec.onNodeTimeout: DeletePods) waits for its turn, because {why}.", message)
}

/// Adds to the message of a waiting pod that it will not be deleted.
pub fn not_deleted_at_deadline(message: &Message, namespace: &str) -> Message {
    compose!(
        "{} At the deadline of the node the plan does not delete this pod (spec.onNodeTimeout: DeletePods), because namespace \
         {namespace} has no label {}=true.",
        message, names::ALLOW_DELETE
    ).with(remedies::allow_deletions(namespace))
}

// --- pods ---

/// Formats a reason with its first budgets: `BudgetNeverAllows of shop/web`.
pub fn cause(reason: &str, budgets: &[String]) -> String {
    let named = budgets.get(..MAX_NAMES).unwrap_or(budgets);
    if named.is_empty() { reason.to_owned() } else { format!("{reason} of {}", named.join(" and ")) }
}

/// Formats the reason of a waiting pod with its budgets.
pub fn cause_of(pod: &WaitingPod) -> String {
    let budgets =
        pod.known_reason().map_or_default(|reason| budgets_of(reason, &pod.namespace, &pod.budgets));
    cause(&pod.reason, &budgets)
}

/// Names several pods, with the message of the first one.
pub fn of_pods(pods: &[&WaitingPod], name: impl Fn(&WaitingPod) -> String) -> String {
    let Some(first) = pods.first() else { return String::new() };
    let named: Vec<String> = pods.iter().take(MAX_NAMES).map(|pod| name(pod)).collect();
    let names = format!("{}: {}", count(pods.len(), "pod"), list_first(&named, pods.len()));
    match pods.len() {
        1 => format!("{names}: {}", first.message),
        _ => format!("{names}; {}/{}: {}", first.namespace, first.pod, first.message),
    }
}

/// Extends the remedy for a budget that only finished pods of the same node keep from being computed.
pub fn finished_pods_first(remedy: &str) -> String {
    format!("a drain evicts the finished pods first; if the PDB stays broken, {remedy}")
}

/// Returns the remedy of a pod. Waiting helps no more once the node has ended.
pub fn remedy(wait: &Wait, node_has_ended: bool) -> Remedy {
    match wait.outlook {
        Outlook::WillClear if node_has_ended => {
            Remedy::edit_plan("more time may help: write longer timeouts in the next plan")
        }
        _ if node_has_ended && wait.offers_plan_edit => {
            Remedy { text: format!("{}; {NEXT_PLAN}", wait.remedy), ..wait.next_step() }
        }
        _ => wait.next_step(),
    }
}

/// Returns the message of a pod with its remedy.
pub fn of_wait(wait: &Wait, node_has_ended: bool) -> Message {
    let remedy = Some(remedy(wait, node_has_ended)).filter(|remedy| !remedy.text.is_empty());
    remedy.into_iter().fold(wait.message.clone(), Message::with)
}

/// Joins the message and the remedy of a pod.
#[must_use]
pub fn pod_message(wait: &Wait, node_has_ended: bool) -> String {
    of_wait(wait, node_has_ended).whole()
}

/// Adapts advice to a node that has ended. No change of the spec starts it again, and an ended plan refuses each change.
pub fn for_next_plan(advice: &Message) -> Message {
    let mut advice = advice.clone();
    for remedy in advice.remedies.iter_mut().filter(|remedy| remedy.kind == RemedyKind::EditPlan) {
        remedy.command = None;
    }
    advice.with(Remedy::wait(NEXT_PLAN))
}

/// Shortens a text to `limit` bytes. Every message of a status passes through here, so control characters in foreign texts are escaped.
pub fn bounded(text: String, limit: usize) -> String {
    match visible_line(&text) {
        Cow::Borrowed(_) => shorten(text, limit),
        Cow::Owned(escaped) => shorten(escaped, limit),
    }
}
