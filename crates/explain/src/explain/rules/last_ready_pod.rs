//! The last Ready pod of a workload without a budget stays while a replacement has failed, because its own would fail too. It also
//! stays while a replacement is slow, unless the user has limited that wait.

use drainplan_model::api::{Command, CountsOn, Message, Outlook, Remedy, compose};
use drainplan_model::cluster::{Node, OwnerRef, Pod, RestartPolicy, Workload};

use super::case::Case;
use crate::explain::facts::unready::{self, Unready};
use crate::explain::facts::{owners, stateful_sets};
use crate::explain::judgement::Explanation;
use crate::explain::messages;
use crate::scheduler::{fits_when_back, gets_new_node, may_get_new_node};

/// Explains such a pod. `has_time` says that a missing pod is not overdue yet.
pub fn explain(case: &Case<'_, '_>, has_time: bool) -> Option<Explanation> {
    let (cluster, pod) = (case.snapshot.cluster, case.pod);
    if pod.restart_policy != RestartPolicy::Always || !works(case, pod) {
        return None;
    }
    let (owner, workload) = owners::top(cluster, pod.owner.as_ref()?);
    let wants =
        usize::try_from(owners::replicas(cluster, owner, workload)?).ok().filter(|wants| *wants > 1)?;
    let others = || owners::alive(cluster, &pod.namespace, &owner.uid).filter(|other| other.uid != pod.uid);
    if others().any(|other| works(case, other)) {
        return None;
    }
    let failing = others().filter(|other| other.is_failing() || is_in_crash_loop(case, other));
    let is_patient = case.policy.unbudgeted_wait.is_none();
    let slow = others().filter(|other| is_patient && !other.ready && can_start(case, other));
    let mut outlook = Outlook::MayClear;
    let (cause, remedy) = match failing.min_by_key(|other| &other.name) {
        Some(other) => of_failing(case, other),
        None if let Some(other) =
            others().filter(|other| fits_no_node(case, other, has_time)).min_by_key(|it| &it.name) =>
        {
            of_homeless(other)
        }
        None if others().count() + 1 < wants
            && let Some(missing) = of_missing(case, owner, workload, has_time) =>
        {
            missing
        }
        None => {
            let other = slow.min_by_key(|other| &other.name)?;
            if Unready::of(&case.snapshot, other) == Unready::Starting || (has_time && other.node.is_none()) {
                outlook = Outlook::WillClear;
                of_starting(other)
            } else {
                of_slow(case, other)
            }
        }
    };
    Some(Explanation {
        outlook,
        message: compose!(
            "No PDB selects this pod, but it is the last Ready pod of {} {}, and {}. The plan keeps it until another pod works \
             (spec.pods.unbudgeted: OneAtATime).",
            owner.kind,
            owner.name,
            cause
        ),
        remedy,
    })
}

fn works(case: &Case<'_, '_>, pod: &Pod) -> bool {
    pod.ready
        && !pod.terminating()
        && !case.snapshot.memory.evictions.is_in_flight(&pod.uid)
        && !is_in_crash_loop(case, pod)
}

/// A crashing container without a probe is Ready between its crashes.
fn is_in_crash_loop(case: &Case<'_, '_>, pod: &Pod) -> bool {
    pod.crash_loop_until().is_some_and(|until| !case.snapshot.clock.has_come(until))
}

/// Whether the scheduler finds no node for a pod, and the end of a drain will not bring one. An autoscaler has the time of a replacement
/// to add one, because its pool may have a fixed size.
fn fits_no_node(case: &Case<'_, '_>, pod: &Pod, has_time: bool) -> bool {
    let cluster = case.snapshot.cluster;
    let is_drained = |node: &Node| node.unschedulable || case.pod.node.as_ref() == Some(&node.name);
    let counts = |node: &Node| match case.policy.counts_on {
        CountsOn::All => is_drained(node),
        CountsOn::Returning => is_drained(node) && (!node.unschedulable || node.is_borrowed()),
        CountsOn::None => false,
    };
    pod.finds_no_node()
        && !cluster.nodes().any(|node| counts(node) && fits_when_back(cluster, pod, node))
        && !(has_time && may_get_new_node(cluster, pod))
}

/// Whether a pod has a node, or can get one while this node is cordoned.
fn can_start(case: &Case<'_, '_>, pod: &Pod) -> bool {
    !pod.finds_no_node() || gets_new_node(case.snapshot.cluster, pod, |_| true)
}

fn of_starting(pod: &Pod) -> (Message, Remedy) {
    let remedy = "nothing to change: wait for that pod; spec.pods.unbudgetedWait would limit the wait";
    (compose!("{} is still starting", messages::pod(pod)), Remedy::wait(remedy).or_edit_plan())
}

fn of_slow(case: &Case<'_, '_>, pod: &Pod) -> (Message, Remedy) {
    let cause =
        compose!("{} is not Ready ({})", messages::pod(pod), unready::problem(case.snapshot.cluster, pod));
    let look = Command::on_object("describe", "pod", &pod.namespace, &pod.name);
    let text = format!("limit the wait with spec.pods.unbudgetedWait, or find out what {} lacks", pod.name);
    (cause, Remedy::run(text, look).or_edit_plan())
}

fn of_homeless(pod: &Pod) -> (Message, Remedy) {
    let cause = compose!("{} fits no node, not even one that a drain will give back", messages::pod(pod));
    let look = Command::on_object("describe", "pod", &pod.namespace, &pod.name);
    (cause, Remedy::run(format!("give {} a node; its events say what the nodes lack", pod.name), look))
}

fn of_failing(case: &Case<'_, '_>, pod: &Pod) -> (Message, Remedy) {
    let cause = compose!("{} fails ({})", messages::pod(pod), unready::problem(case.snapshot.cluster, pod));
    let look = Command::on_object("describe", "pod", &pod.namespace, &pod.name);
    (cause, Remedy::run(format!("repair {}, whose events say why it fails", pod.name), look))
}

fn of_missing(
    case: &Case<'_, '_>,
    owner: &OwnerRef,
    workload: Option<&Workload>,
    has_time: bool,
) -> Option<(Message, Remedy)> {
    let cluster = case.snapshot.cluster;
    // A StatefulSet creates the missing pod when the earlier ones have a node, and have started.
    let earlier = workload.map_or_default(|set| stateful_sets::awaited_to_create(cluster, set));
    let is_in_line = earlier.iter().any(|pod| !pod.terminating());
    let cause = match owners::failure(cluster, owner) {
        Some(why) => compose!("no replacement is created: {}", messages::quote(why)),
        None if has_time || is_in_line => return None,
        None => "no replacement is created".into(),
    };
    let look = Command::kubectl(["events", "-n", &case.pod.namespace, "--types=Warning"]);
    let text =
        format!("let {} {} create its pods again; the events say what prevents that", owner.kind, owner.name);
    Some((cause, Remedy::run(text, look)))
}
