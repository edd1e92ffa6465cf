//! What a run costs even if it succeeds. Preflight, rehearsal, forecast and `drain --dry-run` all ask [`of_node`].

use jiff::Timestamp;

use super::moving_pods::{nodes_afterwards, nodes_return};
use super::stranded::MAX_NODES;
use crate::api::{DrainPlanSpec, ImpactKind, Outlook, PlanWarning, PodPolicy, Problem, Reason, WaitFor};
use crate::cluster::{Cluster, Node, Pod, PodPhase, RestartPolicy};
use crate::explain::{Clock, Explainer, Treatment};
use crate::memory::Memory;
use crate::planner::cache::known_impact::Impact;
use crate::planner::input::Settings;
use crate::planner::messages::Outage;
use crate::planner::state::marks::NO_LOAD_BALANCERS;
use crate::planner::state::selection::matcher;
use crate::scheduler::{is_tied_to, without_node_among};

/// Returns one line for each kind of impact that the drain of these nodes would have.
pub fn of_nodes<'n>(
    cluster: &Cluster,
    spec: &DrainPlanSpec,
    nodes: impl IntoIterator<Item = &'n str>,
    settings: &Settings,
    now: Timestamp,
) -> Vec<PlanWarning> {
    problems(cluster, spec, nodes, settings, now).iter().map(Problem::to_warning).collect()
}

/// Returns the same with all objects that suffer.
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
        impact.add(of_node(cluster, &explainer, spec, node));
    }
    impact.problems()
}

/// Returns what the drain and the maintenance of one node would cost now.
pub fn of_node(cluster: &Cluster, explainer: &Explainer<'_>, spec: &DrainPlanSpec, node: &Node) -> Impact {
    let drain = Drain { cluster, explainer, spec, policy: spec.pod_policy(), node };
    let mut impact = Impact::default();
    for pod in cluster.pods_on(&node.name) {
        if pod.stays() || pod.terminating() || pod.phase != PodPhase::Running {
            continue;
        }
        if pod.restart_policy != RestartPolicy::Always {
            if drain.evicts(pod) && !is_hook_of_chart(pod) {
                impact.insert(ImpactKind::WorkLost, workload_name(cluster, pod));
            }
        } else if let Some(why) = drain.outage(pod) {
            impact.insert_outage(&workload_name(cluster, pod), why);
        }
    }
    if spec.wait_for() == WaitFor::Reboot
        && spec.leave_load_balancers().is_none()
        && NO_LOAD_BALANCERS.on(node).is_none()
    {
        for balancer in &cluster.intermediaries().load_balancers {
            if balancer.local_targets.is_none()
                || cluster.pods_on(&node.name).any(|pod| balancer.sends_to(pod))
            {
                impact.insert(
                    ImpactKind::LoadBalancerTarget,
                    format!("{}/{}", balancer.namespace, balancer.name),
                );
            }
        }
    }
    impact
}

/// Whether the pod applies the chart's plan. It still runs during the first rehearsal of that plan, and ends seconds later.
fn is_hook_of_chart(pod: &Pod) -> bool {
    pod.labels.get("app.kubernetes.io/name").is_some_and(|name| &**name == "drainplan-reboot-plan")
}

/// Names the workload of a pod, so that a rollout changes no status.
pub fn workload_name(cluster: &Cluster, pod: &Pod) -> String {
    match cluster.workload_of(pod) {
        Some(owner) => format!("{} {}/{}", owner.kind, pod.namespace, owner.name),
        None => format!("pod {}/{}", pod.namespace, pod.name),
    }
}

/// The drain of one node.
struct Drain<'a, 'e> {
    cluster: &'a Cluster,
    explainer: &'a Explainer<'e>,
    spec: &'a DrainPlanSpec,
    policy: PodPolicy,
    node: &'a Node,
}

impl Drain<'_, '_> {
    /// Whether the pod is stopped. Otherwise it stays, blocks the node, or is moved without a break.
    fn evicts(&self, pod: &Pod) -> bool {
        let judgement = self.explainer.judge(pod, &self.policy);
        let is_spared = judgement.wait.is_some_and(|wait| {
            wait.outlook == Outlook::NeverClears
                || matches!(
                    wait.reason,
                    Reason::AwaitingOperator | Reason::AwaitingCompletion | Reason::BudgetNeverAllows
                )
        });
        judgement.treatment == Treatment::Evict && !judgement.moved_by_surge && !is_spared
    }

    /// Says why the workload of a pod would have no Ready pod for a while, if that is so.
    fn outage(&self, pod: &Pod) -> Option<Outage> {
        if !pod.ready || self.has_protecting_budget(pod) {
            return None;
        }
        let Some(owner) = self.cluster.workload_of(pod) else {
            return if self.evicts(pod) { Some(Outage::NoController) } else { None };
        };
        let mut pods = self.cluster.pods_of(&owner.uid);
        let has_pod_elsewhere = pods.any(|other| other.node != pod.node && self.serves(other));
        if (has_pod_elsewhere && self.keeps_a_node(&owner.uid)) || !self.evicts(pod) {
            return None;
        }
        if is_tied_to(self.cluster, pod, self.node) {
            Some(Outage::Tied)
        } else if self.finds_no_room(pod) {
            Some(Outage::NoRoom)
        } else if has_pod_elsewhere {
            None
        } else if self.cluster.pods_of(&owner.uid).any(|other| other.uid != pod.uid && self.serves(other)) {
            Some(Outage::OnOneNode)
        } else {
            Some(Outage::OneReplica)
        }
    }

    fn has_protecting_budget(&self, pod: &Pod) -> bool {
        let mut budgets = self.cluster.budgets_of(pod);
        !self.policy.deletes_pods
            && budgets.any(|budget| self.explainer.budget_state(budget).best_case.required > 0)
    }

    fn serves(&self, pod: &Pod) -> bool {
        !pod.terminating() && !pod.finished() && (pod.ready || self.explainer.is_starting(pod))
    }

    /// Whether no selected node takes pods after the run. A plan with signals takes only a few of the nodes that it selects.
    fn retires_all_nodes(&self) -> bool {
        !nodes_return(self.spec) && self.spec.nodes.when.is_empty()
    }

    /// Whether a node of the workload is in service after the run. In a large cluster that is taken for granted.
    fn keeps_a_node(&self, owner: &str) -> bool {
        if !self.retires_all_nodes() || self.cluster.node_count() > MAX_NODES {
            return true;
        }
        let is_selected = matcher(&self.spec.nodes);
        let mut nodes = self.cluster.pods_of(owner).filter_map(|pod| self.cluster.node(pod.node.as_ref()?));
        nodes.any(|node| !is_selected(node))
    }

    fn finds_no_room(&self, pod: &Pod) -> bool {
        if self.cluster.node_count() > MAX_NODES || !self.cluster.knows_all_nodes() {
            return false;
        }
        let mut candidates = nodes_afterwards(self.cluster);
        if self.retires_all_nodes() {
            let is_selected = matcher(&self.spec.nodes);
            candidates.retain(|node| !is_selected(node));
        }
        !without_node_among(self.cluster, self.node, &[pod], &candidates).is_empty()
    }
}
