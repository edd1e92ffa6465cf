//! Which pods the drain of one node stops, and where they can go.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::explain::{
    Explainer, PodLoss, Treatment, completion_limit, expects_operator, losses, restart_cost,
};
use drainplan_explain::scheduler::{
    Reach, gets_new_node, is_tied_to, may_get_new_node, preempted_among, without_node_among,
};
use drainplan_model::api::{DrainPlanSpec, Loss, NodeSignal, Outlook, PodPolicy, Reason};
use drainplan_model::cluster::{BudgetKey, Cluster, Node, Pdb, Pod, PodPhase, RestartPolicy, System};

use crate::planner::decision::input::Settings;
use crate::planner::pods::moving_pods::nodes_afterwards;
use crate::planner::pods::stranded::MAX_NODES;

/// The drain of one node.
pub struct Drain<'a, 'e> {
    pub cluster: &'a Cluster,
    pub explainer: &'a Explainer<'e>,
    pub spec: &'a DrainPlanSpec,
    pub settings: &'a Settings,
    pub policy: PodPolicy,
    pub node: &'a Node,
    pub is_selected: &'a dyn Fn(&Node) -> bool,
}

impl Drain<'_, '_> {
    /// Returns the pods that run on the node, and do not belong to it.
    pub fn running_pods(&self) -> impl Iterator<Item = &Pod> {
        let pods = self.cluster.pods_on(&self.node.name).map(AsRef::as_ref);
        pods.filter(|pod| !pod.stays() && !pod.terminating() && pod.phase == PodPhase::Running)
    }

    /// Whether the pod is stopped. Otherwise it stays, blocks the node, or is moved without a break.
    pub fn evicts(&self, pod: &Pod) -> bool {
        let judgement = self.explainer.judge(pod, &self.policy);
        let is_spared = judgement.wait.is_some_and(|wait| {
            wait.outlook == Outlook::NeverClears
                || wait.is_for_failed_replacement()
                || matches!(
                    wait.reason,
                    Reason::AwaitingOperator | Reason::AwaitingCompletion | Reason::BudgetNeverAllows
                )
        });
        judgement.treatment == Treatment::Evict && !judgement.moved_by_surge && !is_spared
    }

    /// Says what the restart of a pod costs, if it gets one.
    pub fn cost_of_restart(&self, pod: &Pod) -> Option<String> {
        if !self.policy.restarts() || !self.explainer.judge(pod, &self.policy).is_restarted {
            return None;
        }
        Some(restart_cost(self.cluster, pod))
    }

    /// Returns the pods of the same workload that are Ready or about to be, with the pod itself.
    pub fn replicas<'s>(&'s self, pod: &'s Pod) -> impl Iterator<Item = &'s Pod> {
        let pods =
            self.cluster.workload_of(pod).into_iter().flat_map(|owner| self.cluster.pods_of(&owner.uid));
        pods.map(AsRef::as_ref).filter(|pod| {
            !pod.terminating() && !pod.finished() && (pod.ready || self.explainer.is_starting(pod))
        })
    }

    /// Whether the same run may take the node of a pod. Faults take their nodes one by one, and seldom.
    pub fn takes_node_of(&self, pod: &Pod) -> bool {
        let Some(node) = pod.node.as_ref().and_then(|name| self.cluster.node(name)) else { return false };
        let when = &self.spec.nodes.when;
        let is_for_faults = !when.is_empty() && when.iter().all(NodeSignal::is_fault);
        node.name == self.node.name || (!is_for_faults && (self.is_selected)(node))
    }

    /// Whether no selected node takes pods after the run, and no new machine takes its place. A plan with signals takes only a few of
    /// the nodes that it selects.
    pub fn retires_all_nodes(&self) -> bool {
        !self.spec.nodes_return() && !self.spec.expects_new_nodes() && self.spec.nodes.when.is_empty()
    }

    /// Whether the run would start this node in the hope that an autoscaler adds a node for a pod.
    pub fn counts_on_new_node(&self, pod: &Pod) -> bool {
        if self.retires_all_nodes() && !self.spec.may_strand_pods() {
            gets_new_node(self.cluster, pod, |node| !node.is_leaving() && !(self.is_selected)(node))
        } else {
            may_get_new_node(self.cluster, pod)
        }
    }

    /// Whether the replacement of a pod may run beside another replica.
    pub fn can_join_sibling(&self, pod: &Pod) -> bool {
        let mut avoided = pod.placement.iter().flat_map(|placement| &placement.apart);
        !is_tied_to(self.cluster, pod, self.node) && !avoided.any(|term| term.pods.matches(&pod.labels))
    }

    /// Whether the run may find the pod and another replica on one node.
    pub fn may_meet_sibling(&self, pod: &Pod) -> bool {
        let can_join = self.can_join_sibling(pod);
        let mut siblings = self.replicas(pod).filter(|other| other.uid != pod.uid);
        siblings.any(|other| other.node == pod.node || (can_join && self.takes_node_of(other)))
    }

    /// Whether only a lack of resources can keep the replacement of a pod from the other nodes.
    pub fn could_go_elsewhere(&self, pod: &Pod) -> bool {
        let reach = Reach::of(self.cluster, pod);
        self.can_join_sibling(pod)
            && self.cluster.nodes().any(|node| node.name != self.node.name && reach.selects(node))
    }

    /// Whether the plan may evict a pod at all. The pod may still wait for its turn, or for its budget.
    pub fn may_evict(&self, pod: &Pod) -> bool {
        self.explainer.treatment(pod, &self.policy) == Treatment::Evict
    }

    /// Returns what a pod loses, unless the plan refuses one of its losses and so keeps the pod.
    pub fn losses(&self, pod: &Pod) -> Vec<PodLoss> {
        let losses = self.explainer.losses(pod, &self.policy);
        if losses::refused(self.cluster, pod, &self.policy, losses.clone()).is_empty() {
            losses
        } else {
            Vec::new()
        }
    }

    /// Whether a pod has a loss of this kind.
    pub fn loses(&self, pod: &Pod, loss: Loss) -> bool {
        self.losses(pod).iter().any(|it| it.kind() == loss)
    }

    /// Whether a pod that runs to completion is likely to be stopped before its end. One that has outlasted the wait of its rule is.
    pub fn loses_work(&self, pod: &Pod) -> bool {
        if !has_own_work(pod) {
            return false;
        }
        let Some(limit) = completion_limit(self.cluster, pod, &self.policy) else { return self.evicts(pod) };
        let age = self.explainer.now().as_second() - i64::from(pod.running.since);
        age >= limit.value().as_secs() && self.explainer.refused_losses(pod, &self.policy).is_empty()
    }

    /// Returns the pods for which only a new node has room, if the scheduler sees the small ones first.
    pub fn left_over(&self) -> Vec<&Pod> {
        self.without_room(&self.moving_pods())
    }

    /// Returns the pods of other nodes that would be preempted. Those with a negative priority exist to give way.
    pub fn preempted(&self) -> Vec<Arc<Pod>> {
        if self.running_pods().all(|pod| pod.priority() <= 0) {
            return Vec::new();
        }
        let Some(candidates) = self.candidates() else { return Vec::new() };
        let mut victims = preempted_among(self.cluster, self.node, &self.moving_pods(), &candidates);
        victims.retain(|pod| pod.priority() >= 0 && !pod.terminating());
        victims
    }

    /// Returns the pods whose replacements look for another node, in the order of the scheduler.
    fn moving_pods(&self) -> Vec<&Pod> {
        let moves = |pod: &&Pod| {
            pod.restart_policy == RestartPolicy::Always
                && !is_tied_to(self.cluster, pod, self.node)
                && self.may_evict(pod)
        };
        let mut pods: Vec<&Pod> = self.running_pods().filter(moves).collect();
        pods.sort_by_key(|pod| {
            (Reverse(pod.priority()), pod.placement.as_ref().map(|it| it.requests.amount("cpu")))
        });
        pods
    }

    /// Returns the budgets that have more pods without room than they can spare, even beside an autoscaler.
    pub fn stranded_budgets(&self) -> Vec<String> {
        let mut by_budget: BTreeMap<BudgetKey, (&Pdb, Vec<&Pod>)> = BTreeMap::new();
        for pod in self.running_pods().filter(|pod| pod.ready && self.evicts(pod)) {
            if let Some(budget) = self.cluster.budgets_of(pod).next()
                && !expects_operator(self.cluster, pod, &self.policy)
            {
                by_budget.entry(budget.key()).or_insert((budget, Vec::new())).1.push(pod);
            }
        }
        by_budget.retain(|_, (budget, pods)| {
            let spare = self.explainer.spare_pods(budget);
            let is_stranded = |pod: &&Pod| !may_get_new_node(self.cluster, pod);
            0 < spare
                && spare < pods.len()
                && spare < self.without_room(pods).into_iter().filter(is_stranded).count()
        });
        by_budget.keys().map(|key| format!("{}/{}", key.namespace, key.name)).collect()
    }

    /// Returns those pods that find no other node.
    pub fn without_room<'p>(&self, pods: &[&'p Pod]) -> Vec<&'p Pod> {
        let search =
            |candidates: Vec<Arc<Node>>| without_node_among(self.cluster, self.node, pods, &candidates);
        self.candidates().map_or_default(search)
    }

    /// Returns the nodes that can take pods; `None` where room is taken for granted: in a large cluster, and if Karpenter makes it first.
    fn candidates(&self) -> Option<Vec<Arc<Node>>> {
        if self.cluster.node_count() > MAX_NODES
            || !self.cluster.knows_all_nodes()
            || self.spec.method().adds_nodes_first
        {
            return None;
        }
        let mut candidates = nodes_afterwards(self.cluster);
        if self.retires_all_nodes() {
            candidates.retain(|node| !(self.is_selected)(node));
        }
        Some(candidates)
    }
}

/// Whether a pod runs to completion, so that an eviction loses what it has done.
pub fn has_own_work(pod: &Pod) -> bool {
    pod.restart_policy != RestartPolicy::Always && !is_hook_of_chart(pod) && !System::runs(pod)
}

/// Whether the pod applies the chart's plan. It still runs during the first rehearsal of that plan, and ends seconds later.
pub fn is_hook_of_chart(pod: &Pod) -> bool {
    pod.labels.get("app.kubernetes.io/name").is_some_and(|name| &**name == "drainplan-reboot-plan")
}
