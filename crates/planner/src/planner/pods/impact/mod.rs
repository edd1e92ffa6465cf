//! What a run costs even if it succeeds. Preflight, rehearsal, forecast and `drain --dry-run` all ask [`of_node`].

mod drain;
mod fates;
mod outage;

use drainplan_explain::explain::{Clock, Explainer, PodLoss};
use drainplan_explain::memory::Memory;
use drainplan_model::api::{DrainPlanSpec, Problem, WaitFor};
use drainplan_model::cluster::{Cluster, Node, Pod, RestartPolicy, System, Text};
use jiff::Timestamp;

use self::drain::Drain;
pub use self::drain::{has_own_work, is_hook_of_chart};
pub use self::fates::fate;
use crate::planner::decision::input::Settings;
use crate::planner::draft::impact::Impact;
use crate::planner::messages::impact::drain_lacks_room;
use crate::planner::needs::selection::matcher;
use crate::planner::stored::marks::NO_LOAD_BALANCERS;

/// Returns each kind of impact that the drain of these nodes would have, with all objects that suffer.
pub fn problems<'n>(
    cluster: &Cluster,
    spec: &DrainPlanSpec,
    nodes: impl IntoIterator<Item = &'n str>,
    settings: &Settings,
    now: Timestamp,
) -> Vec<Problem> {
    let memory = Memory::default();
    let clock = Clock::new(now);
    let explainer = Explainer::new(cluster, &memory, &clock, &settings.thresholds)
        .with_jobs_in(settings.jobs_namespace.as_deref());
    let mut impact = Impact::default();
    for node in nodes.into_iter().filter_map(|name| cluster.node(name)) {
        impact.add(of_node(cluster, &explainer, spec, settings, node));
    }
    impact.problems()
}

/// Returns an error for each named node that a command could not empty for lack of room. A plan finds them in its preflight.
pub fn without_room(
    cluster: &Cluster,
    spec: &DrainPlanSpec,
    settings: &Settings,
    now: Timestamp,
) -> Vec<Problem> {
    let memory = Memory::default();
    let clock = Clock::new(now);
    let explainer = &Explainer::new(cluster, &memory, &clock, &settings.thresholds);
    let is_selected = &matcher(&spec.nodes);
    let mut problems = Vec::new();
    for node in spec.nodes.names.iter().filter_map(|name| cluster.node(name)) {
        let drain =
            Drain { cluster, explainer, spec, settings, policy: spec.pod_policy(), node, is_selected };
        if drain.policy.deletes_pods {
            continue;
        }
        let budgets = drain.stranded_budgets();
        if !budgets.is_empty() {
            problems.push(drain_lacks_room(&node.name, budgets));
        }
    }
    problems
}

/// Returns what the drain and the maintenance of one node would cost, also when other nodes of the run have sent it their pods.
pub fn of_node(
    cluster: &Cluster,
    explainer: &Explainer<'_>,
    spec: &DrainPlanSpec,
    settings: &Settings,
    node: &Node,
) -> Impact {
    let is_selected = &matcher(&spec.nodes);
    let drain = Drain { cluster, explainer, spec, settings, policy: spec.pod_policy(), node, is_selected };
    let mut impact = Impact::default();
    for pod in drain.running_pods() {
        impact.unchecked_systems.extend(unchecked_system(spec, pod));
        if is_under_check(cluster, spec, pod) && drain.may_meet_sibling(pod) {
            impact.sharing_members.insert(workload_name(cluster, pod));
        }
        if pod.ready && explainer.would_not_recreate(pod) && drain.evicts(pod) {
            impact.not_recreated.insert(workload_name(cluster, pod));
        }
        impact.restarted.extend(drain.cost_of_restart(pod).map(|cost| (workload_name(cluster, pod), cost)));
        for loss in drain.losses(pod) {
            match loss {
                PodLoss::EmptyDir(_) if !is_hook_of_chart(pod) => {
                    let paths = impact.deleted_data.entry(workload_name(cluster, pod)).or_default();
                    paths.extend(loss.details().into_iter().map(Text::from));
                }
                PodLoss::NodeData(_) => drop(impact.leaving_data.insert(workload_name(cluster, pod))),
                // The outages name a pod without a controller.
                PodLoss::EmptyDir(_) | PodLoss::Unmanaged | PodLoss::Protected(_) => {}
            }
        }
        if pod.restart_policy != RestartPolicy::Always {
            if drain.loses_work(pod) {
                impact.lost_work.insert(workload_name(cluster, pod));
            }
        } else if let Some(why) = outage::of(&drain, pod) {
            impact.insert_outage(workload_name(cluster, pod), why);
        }
    }
    impact.preempted = drain.preempted().iter().map(|pod| workload_name(cluster, pod)).collect();
    let left_over = drain.left_over();
    impact.lacks_room = left_over.iter().any(|pod| drain.could_go_elsewhere(pod));
    let helped = left_over.iter().filter(|pod| drain.counts_on_new_node(pod));
    impact.awaiting_new_nodes = helped.map(|pod| workload_name(cluster, pod)).collect();
    if spec.wait_for() == WaitFor::Reboot
        && spec.leave_load_balancers().is_none()
        && NO_LOAD_BALANCERS.on(node).is_none()
    {
        for balancer in &cluster.intermediaries().load_balancers {
            if balancer.local_targets.is_none()
                || cluster.pods_on(&node.name).any(|pod| balancer.sends_to(pod))
            {
                impact.load_balancers.insert(format!("{}/{}", balancer.namespace, balancer.name));
            }
        }
    }
    impact
}

/// Names the system of a pod and its ready check, if the plan lacks such a check.
fn unchecked_system(spec: &DrainPlanSpec, pod: &Pod) -> Option<String> {
    let system = System::of_member(pod)?;
    let check = system.check.as_ref().filter(|check| !check.is_among(&spec.checks))?;
    Some(format!("{} (manifests/checks/{})", system.name, check.file))
}

/// Whether a check of the plan is about the system of a pod, or reads the custom resource that runs it.
fn is_under_check(cluster: &Cluster, spec: &DrainPlanSpec, pod: &Pod) -> bool {
    if let Some(check) = System::of_member(pod).and_then(|system| system.check.as_ref()) {
        return check.is_among(&spec.checks);
    }
    let Some(owner) = &pod.owner else { return false };
    let owner = cluster.workload(&owner.uid).and_then(|set| set.owner.as_ref()).unwrap_or(owner);
    let mut checked = spec.checks.iter().filter_map(|check| check.objects.as_ref());
    owner.is_custom()
        && checked.any(|it| {
            *it.api_version == *owner.api_version
                && *it.kind == *owner.kind
                && it.namespace.as_ref().is_none_or(|namespace| **namespace == *pod.namespace)
                && it.name.as_ref().is_none_or(|name| **name == *owner.name)
        })
}

/// Names the workload of a pod, so that a rollout changes no status.
pub fn workload_name(cluster: &Cluster, pod: &Pod) -> String {
    match cluster.workload_of(pod) {
        Some(owner) => format!("{} {}/{}", owner.kind, pod.namespace, owner.name),
        None => format!("pod {}/{}", pod.namespace, pod.name),
    }
}
