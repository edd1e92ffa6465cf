//! Pods that the plan does not evict: its rules, and labels, annotations and Jobs of the pods.
//!
//! The treatment of DaemonSet pods and mirror pods follows `kubectl drain` (`pkg/drain/filters.go`).

use drainplan_model::api::{
    Loss, Outlook, PlanDuration, PodAction, PodPolicy, PodRule, Remedy, after, compose, names,
};
use drainplan_model::cluster::{Cluster, Job, Pod, Protection, RestartPolicy, System};
use jiff::SignedDuration;

use super::case::Case;
use crate::explain::clock::Clock;
use crate::explain::judgement::{Explanation, Treatment};
use crate::explain::losses::{self, PodLoss};
use crate::explain::messages;
use crate::explain::selection::{self, rule_with_action};
use crate::explain::snapshot::Snapshot;

/// The label that says how a drain treats a pod (Cluster API).
pub const DRAIN_LABEL: &str = names::DRAIN;

/// Returns the action for a pod, and its order.
pub fn action(snapshot: Snapshot<'_>, pod: &Pod, policy: &PodPolicy) -> (PodAction, i32) {
    let cluster = snapshot.cluster;
    if is_of_plan_job(snapshot, pod) {
        // An eviction would fail the Job of a plan, and the logs of a finished one are still needed.
        return (if pod.finished() { PodAction::Skip } else { PodAction::AwaitCompletion }, 0);
    }
    let of_rule = rule_with_action(cluster, pod, policy).and_then(|rule| rule.action);
    let action = of_rule.unwrap_or_else(|| action_without_rule(cluster, pod));
    let order = selection::order(cluster, pod, policy);
    let is_awaited = (action == PodAction::Evict && asks_to_complete(cluster, pod, policy))
        || (action != PodAction::Skip && job_without_retry(cluster, pod, policy).is_some());
    (if is_awaited { PodAction::AwaitCompletion } else { action }, order)
}

fn action_without_rule(cluster: &Cluster, pod: &Pod) -> PodAction {
    match pod.labels.get(DRAIN_LABEL).map(AsRef::as_ref) {
        Some("skip") => PodAction::Skip,
        Some("wait-completed") => PodAction::AwaitCompletion,
        // Where a budget selects the pod, the eviction is how it has its say.
        _ if belongs_to_its_node(pod) && cluster.budgets_of(pod).next().is_none() => PodAction::Skip,
        _ => PodAction::Evict,
    }
}

/// Whether a rule says that an operator moves a pod.
#[must_use]
pub fn has_operator_rule(cluster: &Cluster, pod: &Pod, policy: &PodPolicy) -> bool {
    rule_with_action(cluster, pod, policy).is_some_and(|rule| rule.action == Some(PodAction::AwaitOperator))
}

/// Whether a known operator, or a rule, says that the PDB of a pod changes during the drain, or that the pod is moved.
#[must_use]
pub fn expects_operator(cluster: &Cluster, pod: &Pod, policy: &PodPolicy) -> bool {
    System::adapts_budget_of(pod) || has_operator_rule(cluster, pod, policy)
}

/// Returns for how long a rule waits until a pod has finished, if the pod is evicted afterwards.
#[must_use]
pub fn completion_limit<'p>(cluster: &Cluster, pod: &Pod, policy: &'p PodPolicy) -> Option<&'p PlanDuration> {
    let limit = rule_with_action(cluster, pod, policy)?.completion_limit()?;
    (!asks_to_complete(cluster, pod, policy) && job_without_retry(cluster, pod, policy).is_none())
        .then_some(limit)
}

/// Returns the Job that an eviction would make fail, unless the user has said what to do with its pod. The rule of the chart is about
/// Jobs that can retry, and `AwaitOperator` is about budgets.
fn job_without_retry<'c>(cluster: &'c Cluster, pod: &Pod, policy: &PodPolicy) -> Option<&'c Job> {
    let job = cluster.job_that_fails_with(pod)?;
    let decides = |rule: &PodRule| !rule.is_for_jobs() && rule.action != Some(PodAction::AwaitOperator);
    (!policy.is_command && !rule_with_action(cluster, pod, policy).is_some_and(decides)).then_some(job)
}

/// Whether a plan waits without a limit for a pod that it would evict: the pod upgrades its machine, or has the annotation for which
/// cluster-autoscaler waits.
fn asks_to_complete(cluster: &Cluster, pod: &Pod, policy: &PodPolicy) -> bool {
    let is_annotated = pod.protection.as_ref().is_some_and(|it| it.ends_on_completion());
    is_awaited_upgrade(pod, policy)
        || (is_annotated && !losses::allows(cluster, pod, policy, Loss::Protected))
}

/// An eviction would leave the machine half upgraded. A command evicts what `kubectl drain` evicts.
fn is_awaited_upgrade(pod: &Pod, policy: &PodPolicy) -> bool {
    !policy.is_command && pod.upgrades_its_machine()
}

/// Whether a pod belongs to a Job of a plan. No rule overrides that, so it depends on the namespace, in which no tenant can write.
fn is_of_plan_job(snapshot: Snapshot<'_>, pod: &Pod) -> bool {
    snapshot.jobs_namespace == Some(&*pod.namespace)
        && pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "Job" && !owner.is_custom())
        && pod.labels.get(names::JOB).is_some()
}

/// Whether a custom controller would put the pod back on its cordoned node.
fn belongs_to_its_node(pod: &Pod) -> bool {
    is_of_custom_daemon_set(pod) || System::that_puts_back(pod).is_some()
}

/// Whether the owner of a pod is a custom resource of the kind DaemonSet, such as that of OpenKruise.
pub fn is_of_custom_daemon_set(pod: &Pod) -> bool {
    pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "DaemonSet" && owner.is_custom())
}

/// Returns what a pod loses by an action. A pod that is awaited ends by itself, and a terminating one ends in any case.
pub fn losses_by(snapshot: Snapshot<'_>, pod: &Pod, policy: &PodPolicy, action: PodAction) -> Vec<PodLoss> {
    if action == PodAction::AwaitCompletion || pod.terminating() {
        return Vec::new();
    }
    losses::losses(snapshot.cluster, pod, action != PodAction::Skip, policy.node_fate, snapshot.clock)
}

/// Returns what a drain does with a pod, and the losses for which it refuses the pod.
pub fn treatment(
    snapshot: Snapshot<'_>,
    pod: &Pod,
    policy: &PodPolicy,
    action: PodAction,
) -> (Treatment, Vec<PodLoss>) {
    let Snapshot { cluster, clock, .. } = snapshot;
    let of_daemon_set = pod.daemon_set().is_some() && losses::has_controller(cluster, pod);
    let is_finished = pod.finished_by_itself();
    if pod.mirror || of_daemon_set || (is_finished && !policy.is_command) || is_skipped(pod, policy, clock) {
        return (Treatment::Ignore, Vec::new());
    }
    let refused = losses::refused(cluster, pod, policy, losses_by(snapshot, pod, policy, action));
    let treatment = match action {
        _ if !refused.is_empty() => Treatment::Refuse,
        PodAction::Skip => Treatment::Ignore,
        PodAction::AwaitCompletion if !is_finished && !pod.terminating() => Treatment::Refuse,
        _ => Treatment::Evict,
    };
    (treatment, refused)
}

/// Whether a terminating pod is no longer awaited. kubectl counts whole seconds.
fn is_skipped(pod: &Pod, policy: &PodPolicy, clock: &Clock) -> bool {
    pod.deletion.zip(policy.skip_terminating_after).is_some_and(|(deletion, seconds)| {
        let wait = SignedDuration::from_secs(i64::from(seconds) + 1);
        clock.has_come(after(deletion.at, wait))
    })
}

/// The plan waits for the pod to finish.
pub fn awaiting_completion(case: &Case<'_, '_>) -> Option<Explanation> {
    let pod = case.pod;
    if case.action != PodAction::AwaitCompletion || pod.terminating() {
        return None;
    }
    if is_of_plan_job(case.snapshot, pod) {
        return Some(Explanation {
            outlook: Outlook::MayClear,
            message: "This pod belongs to a Job of a DrainPlan, and an eviction would fail that Job."
                .to_owned()
                .into(),
            remedy: Remedy::wait(format!(
                "nothing to change: wait until the pod has finished; to evict it now, remove its label {}",
                names::JOB
            )),
        });
    }
    if is_awaited_upgrade(pod, case.policy) {
        return Some(Explanation {
            outlook: Outlook::MayClear,
            message: "system-upgrade-controller works on the machine with this pod, and an eviction would interrupt that.".into(),
            remedy: Remedy::wait("nothing to change: wait until the pod has finished; to end it now, delete its Job"),
        });
    }
    if let Some(protection) = &pod.protection
        && asks_to_complete(case.snapshot.cluster, pod, case.policy)
    {
        return Some(awaited_by_annotation(pod, protection));
    }
    if let Some(job) = job_without_retry(case.snapshot.cluster, pod, case.policy) {
        return Some(Explanation {
            outlook: Outlook::MayClear,
            message: compose!(
                "Job {} has no retry left for its pods on this node, so an eviction would make it fail. The plan waits until this pod has \
                 finished, at most for spec.timeouts.node.",
                job.name
            ),
            remedy: Remedy::wait(
                "wait until the pod has finished, with a longer spec.timeouts.node if needed; if the Job may fail, add a rule for its pods \
                 with action: Evict at the top of spec.pods.rules",
            )
            .or_edit_plan(),
        });
    }
    if let Some(limit) = completion_limit(case.snapshot.cluster, pod, case.policy) {
        return Some(Explanation {
            outlook: Outlook::WillClear,
            message: compose!(
                "The plan waits until this pod has finished or is deleted, and evicts it {limit} after the start of its node \
                 (atMost in spec.pods.rules)."
            ),
            remedy: Remedy::wait(
                "nothing to change: wait for the pod; to evict it sooner, lower atMost of the rule",
            )
            .or_edit_plan(),
        });
    }
    let waits = format!(
        "The plan does not evict this pod, but waits until it finishes (spec.pods.rules, or the label {DRAIN_LABEL})"
    );
    Some(if pod.restart_policy == RestartPolicy::Always {
        Explanation {
            outlook: Outlook::NeverClears,
            message: compose!("{waits}. It never finishes: restartPolicy Always restarts its containers."),
            remedy: Remedy::edit_plan(if case.policy.is_command {
                format!(
                    "change the rule in spec.pods.rules, or the label {DRAIN_LABEL}, that matches this pod"
                )
            } else {
                format!(
                    "change the rule in spec.pods.rules, or the label {DRAIN_LABEL}, that matches this pod; if its controller \
                     deletes it after the cordon, give the rule a limit such as atMost: 10m"
                )
            }),
        }
    } else {
        Explanation {
            outlook: Outlook::MayClear,
            message: compose!("{waits}."),
            remedy: Remedy::wait("nothing to change: wait until the pod has finished; to evict it now, change the rule or the label").or_edit_plan(),
        }
    })
}

fn awaited_by_annotation(pod: &Pod, Protection { annotation, value, .. }: &Protection) -> Explanation {
    let waits = format!(
        "The annotation {annotation}: {} asks to wait until this pod has finished, and the plan honours that",
        messages::quote(value)
    );
    let evict = "remove the annotation from this pod, or add a rule for it with allow: [Protected] to spec.pods.rules";
    if pod.restart_policy == RestartPolicy::Always {
        return Explanation {
            outlook: Outlook::NeverClears,
            message: compose!("{waits}. It never finishes: restartPolicy Always restarts its containers."),
            remedy: Remedy::other(evict).or_edit_plan(),
        };
    }
    let remedy = format!("nothing to change: wait until the pod has finished; to evict it now, {evict}");
    Explanation {
        outlook: Outlook::MayClear,
        message: compose!("{waits}."),
        remedy: Remedy::wait(remedy).or_edit_plan(),
    }
}
