//! What a cloud provider or Karpenter does to a cluster. No controller of drainplan takes part.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::cluster::{BudgetKey, Cluster, Node, Object, Pdb, Pod, PodPhase, RestartPolicy, Text};
use drainplan_planner::planner::{Focus, Helper};
use jiff::Timestamp;

use super::case::{Doubt, Doubts};
use super::components::Refusal;
use super::karpenter_state::{Drift, Hold, Report};
use super::machines::{self, evict, terminate_node};
use super::setup::Delay;
use super::store::StoredChange;
use super::world::{World, concerns_controllers, handle, react_to};
use super::{admission, helper, karpenter, karpenter_holds, node_images};

impl World {
    /// Changes the image of a NodePool whose budget allows so many nodes at once. Exactly these nodes have then drifted.
    pub fn drift(&mut self, nodes: &[Text], joins: Delay, budget: usize) {
        self.drift_with(nodes, Drift { joins, at_once: Some(budget), timeout: None, pause: Duration::ZERO });
    }

    /// Lets exactly these nodes drift, in this order.
    pub(crate) fn drift_with(&mut self, nodes: &[Text], drift: Drift) {
        karpenter::drift(&mut self.state, nodes, drift);
    }

    /// Returns what Karpenter has done since the last call.
    pub(crate) fn take_reports(&mut self) -> Vec<Report> {
        self.state.karpenter.as_mut().map_or_default(|model| std::mem::take(&mut model.reports))
    }

    /// Returns what keeps Karpenter from a node, when nothing changes any more.
    pub(crate) fn holds_of(&self, node: &Node) -> Vec<Hold> {
        karpenter::holds(&self.state, node)
    }

    /// Lets Karpenter delete the pods that its drains would await for ever. Returns the nodes of these drains.
    pub(crate) fn end_endless_drains(&mut self) -> Vec<Text> {
        karpenter::end_endless_drains(&mut self.state)
    }

    /// Handles the next event before `until`, and shows each changed pod to `watch`. Returns false if there is none.
    pub(crate) fn step_watching(
        &mut self,
        until: Timestamp,
        mut watch: impl FnMut(&Cluster, &Pod, Timestamp),
    ) -> bool {
        let world = &mut self.state;
        // The methods below only change objects. The components learn of that here.
        let mut with_controllers = true;
        if world.store.changes().is_empty() {
            let Some(event) = world.next_event(until) else { return false };
            with_controllers = concerns_controllers(&event);
            handle(world, event);
        }
        for change in world.store.changes() {
            if let StoredChange::Applied(object) | StoredChange::Deleted(object) = change
                && let Object::Pod(pod) = &**object
            {
                watch(world.store.cluster(), pod, world.now);
            }
        }
        react_to(world, with_controllers);
        world.trace.clear();
        true
    }

    /// Returns when the cluster changes by itself; `None` if it never does.
    pub(crate) fn next_event_at(&self) -> Option<Timestamp> {
        if !self.state.store.changes().is_empty() {
            return Some(self.state.now);
        }
        self.state.queue.first_key_value().map(|((at, _), _)| *at)
    }

    /// Whether a doubt comes true. Ask only where that makes a difference.
    pub(crate) fn assumes(&self, doubt: Doubt) -> bool {
        self.state.assumes(doubt)
    }

    /// Returns the budgets of which the scheduler has preempted more pods than they allow.
    pub(crate) fn preempted(&self) -> impl Iterator<Item = &BudgetKey> {
        self.state.preempted.iter()
    }

    /// Whether all goes as well as it can.
    pub(crate) fn is_best_case(&self) -> bool {
        self.state.case.is_best
    }

    /// Returns the doubts that have made a difference so far.
    pub(crate) fn doubts_met(&self) -> Doubts {
        self.state.doubts_met.get()
    }

    /// Returns how long pods like this one take to start and to stop in this case.
    pub(crate) fn times_of(&self, pod: &Pod) -> [Duration; 2] {
        let world = &self.state;
        let Some(state) = world.pods.get(&pod.uid) else { return [Duration::ZERO; 2] };
        [world.time_to_start(pod, &state.template), world.time_to_stop(pod, &state.template)].map(|time| {
            match time {
                Delay::After(time) => time,
                Delay::Never => Duration::MAX,
            }
        })
    }

    /// Returns why the controller with this uid cannot create its missing pod.
    pub(crate) fn refusal_of(&self, owner: &str) -> Option<&Refusal> {
        self.state.admissions.refused.get(owner).map(|(refusal, _)| refusal)
    }

    /// Returns why the API server refuses the eviction of a pod before it asks a budget.
    pub(crate) fn refusal_of_eviction(&self, pod: &Pod) -> Option<Refusal> {
        admission::of_eviction(&self.state, pod)
    }

    /// Adds the Ready node `new`, with its DaemonSet pods, and the static pods that `model` has in another cluster.
    pub(crate) fn add_node_like(&mut self, cluster: &Cluster, model: &Node, new: &Node) {
        let pods = node_images::staying_pods(cluster, model, new);
        node_images::add_node_like(&mut self.state, new, pods, &new.name);
    }

    /// Keeps new pods away from a node.
    pub(crate) fn cordon(&mut self, name: &str) {
        let world = &mut self.state;
        world.store.edit_node(name, |node| node.unschedulable = true);
        if let Some(node) = world.store.cluster().node(name) {
            world.room.update_node(node);
        }
    }

    /// Replaces a budget.
    pub(crate) fn change_budget(&mut self, budget: Pdb) {
        self.state.store.put_budget(budget);
    }

    /// Lets the pods of a node succeed that run to completion.
    pub(crate) fn finish_jobs_on(&mut self, node: &str) {
        let store = &mut self.state.store;
        let running = store.cluster().pods_on(node).filter(|pod| pod.restart_policy != RestartPolicy::Always);
        for key in
            running.filter(|pod| pod.phase == PodPhase::Running).map(|pod| pod.key()).collect::<Vec<_>>()
        {
            store.edit_pod(&key, |pod| (pod.phase, pod.ready) = (PodPhase::Succeeded, false));
        }
    }

    /// Returns the pods that a drain takes from a node, in the order of their evictions.
    pub(crate) fn pods_to_evict(&self, node: &str) -> Vec<Arc<Pod>> {
        // A pod that has finished goes at once, unless something holds its object.
        let takes_time = |pod: &Pod| !pod.finished() || pod.terminating() || pod.has_foreign_finalizer();
        let pods = self.store().cluster().pods_on(node).filter(|pod| !pod.stays() && takes_time(pod));
        let mut pods: Vec<Arc<Pod>> = pods.cloned().collect();
        machines::sort_for_eviction(&self.state, &mut pods);
        pods
    }

    /// Asks for the eviction of a pod. Returns whether the API server accepts it.
    pub(crate) fn evict(&mut self, pod: &Pod) -> bool {
        evict(&mut self.state, pod)
    }

    /// Notes that the drain of a node has sent all its requests.
    pub(crate) fn rest_drain(&mut self, node: &Text) {
        self.state.idle_drains.add(node);
    }

    /// Whether these requests would get the same answers again.
    pub(crate) fn is_drain_idle(&self, node: &str) -> bool {
        self.state.idle_drains.contains(node)
    }

    /// Starts `kubectl drainplan unblock` for the pods of some PDBs.
    pub(crate) fn help(&mut self, settings: Helper, budgets: Arc<BTreeSet<BudgetKey>>) {
        let nodes = self.store().cluster().nodes_with_drain_sign().map(|node| node.name.clone()).collect();
        helper::set(&mut self.state, Some(settings), Some(Focus { budgets, nodes }));
    }

    /// Deletes a pod, whatever its budget says.
    pub(crate) fn delete_pod(&mut self, pod: &Pod) {
        self.state.store.delete_pod(&pod.key(), pod.grace_seconds.into(), self.state.now);
    }

    /// Switches a machine off. Its Node and all pods that are still on it are gone at once.
    pub(crate) fn terminate_node(&mut self, name: &str) {
        terminate_node(&mut self.state, name);
    }
}

/// Returns how long Karpenter lets the drain of a node take.
pub(crate) fn karpenter_timeout(cluster: &Cluster, node: &Node) -> Option<Duration> {
    karpenter_holds::timeout(cluster, None, node)
}
