//! `kubectl drainplan unblock`: the real decision about moves and restarts. Its watches are never late, and its requests arrive at once.

use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::explain::{Clock, Explainer};
use drainplan_explain::memory::{Attempts, Memory};
use drainplan_model::cluster::{Cluster, Object, Text};
use drainplan_planner::planner::{Focus, Helper, Moves, decide_moves_within};
use drainplan_planner::reconciler::attempts;
use jiff::Timestamp;

use super::call::Response;
use super::components::RunningHelper;
use super::state::{Event, WorldState};
use super::store::StoredChange;
use super::{karpenter, surges};

/// How long it collects changes.
const REACTION: Duration = Duration::from_secs(1);

/// Starts a helper in place of the present one, which is killed. `None` only kills that one.
pub(super) fn set(world: &mut WorldState, helper: Option<Helper>, focus: Option<Focus>) {
    world.helper = helper.map(|helper| RunningHelper {
        helper,
        focus,
        attempts: Attempts::default(),
        due: None,
        has_delay: false,
    });
    wake_at(world, world.now);
}

/// Lets the helper look soon, if something has changed that it reads.
pub(super) fn notice_changes(world: &mut WorldState) {
    let Some(running) = &mut world.helper else { return };
    let mut is_news = false;
    for change in world.store.changes() {
        if let StoredChange::Applied(object) | StoredChange::Deleted(object) = change {
            is_news |= running.takes_in(world.store.cluster(), object);
        }
    }
    if is_news {
        wake_at(world, world.later(REACTION));
    }
}

impl RunningHelper {
    /// Notes the nodes that a changed object concerns. Returns whether the helper has to look.
    fn takes_in(&mut self, cluster: &Cluster, object: &Object) -> bool {
        let is_read = |namespace: &str| self.helper.namespaces.contains(cluster, namespace);
        match (object, &mut self.focus) {
            (Object::Pod(pod), None) => self.has_delay || is_read(&pod.namespace) || pod.was_evicted,
            (Object::Pdb(budget), None) => is_read(&budget.namespace),
            (Object::Pod(pod), Some(focus)) => {
                let is_new = |node: &&Text| !focus.nodes.contains(*node) && has_work(cluster, focus, node);
                let node = pod.node.as_ref().filter(is_new).cloned();
                let has_new_node = node.is_some_and(|node| focus.nodes.insert(node));
                has_new_node || self.has_delay || focus.includes(cluster, pod)
            }
            (Object::Pdb(budget), Some(focus)) => {
                let known = cluster.budget(&budget.key()).filter(|_| focus.budgets.contains(&budget.key()));
                let pods = known.into_iter().flat_map(|budget| cluster.pods_selected_by(budget));
                focus.nodes.extend(pods.filter_map(|pod| pod.node.clone()));
                known.is_some()
            }
            (Object::Node(node), Some(focus)) => {
                let is_helped = has_work(cluster, focus, &node.name);
                focus.nodes.extend(is_helped.then(|| node.name.clone()));
                true
            }
            _ => true,
        }
    }
}

/// Whether a node is cordoned or tainted, and has a pod that may need help.
fn has_work(cluster: &Cluster, focus: &Focus, node: &str) -> bool {
    cluster.has_drain_sign(node) && cluster.pods_on(node).any(|pod| focus.includes(cluster, pod))
}

fn wake_at(world: &mut WorldState, at: Timestamp) {
    if let Some(running) = world.helper.as_mut().filter(|running| running.due.is_none_or(|due| at < due)) {
        running.due = Some(at);
        world.at(at, Event::Helper);
    }
}

/// Carries out one decision.
pub(super) fn work(world: &mut WorldState) {
    let now = world.now;
    let Some(mut running) = world.helper.take_if(|running| running.due.is_some_and(|due| due <= now)) else {
        return;
    };
    let claims = world.karpenter.as_ref().map(|model| {
        let Some(focus) = &running.focus else { return karpenter::view(model, world, model.drifted.keys()) };
        let cluster = world.store.cluster();
        let pods = focus
            .budgets
            .iter()
            .filter_map(|key| cluster.budget(key))
            .flat_map(|it| cluster.pods_selected_by(it));
        karpenter::view(model, world, pods.filter_map(|pod| pod.node.as_ref()))
    });
    let of_copy = std::mem::replace(&mut world.store.cluster_mut().karpenter, claims.map(Arc::new));
    let cluster = world.store.cluster();
    running.attempts.expire(cluster, now);
    let (memory, clock) = (Memory::default(), Clock::new(now));
    let explainer = Explainer::new(cluster, &memory, &clock, &world.settings.thresholds);
    let Moves { patches, deletions, workloads, nodes, wake_at: next, .. } =
        decide_moves_within(&explainer, &running.attempts, &running.helper, running.focus.as_ref());
    drop(explainer);
    world.store.cluster_mut().karpenter = of_copy;
    for patch in patches {
        attempts::sent(&mut running.attempts, &patch, now);
        if surges::patch_pod(world, None, Box::new(patch.clone())) {
            attempts::answered(&mut running.attempts, &patch, None, now);
        }
    }
    for deletion in &deletions {
        if let Response::Turn(pod) = surges::list_siblings(world, deletion) {
            surges::delete_pod(world, None, deletion, Some(&pod));
        }
    }
    if let Some(focus) = &mut running.focus {
        focus.nodes = nodes.into_iter().collect();
    }
    running.due = None;
    running.has_delay = workloads.iter().any(|workload| workload.delay.is_some());
    world.helper = Some(running);
    if let Some(at) = next {
        wake_at(world, at);
    }
}
