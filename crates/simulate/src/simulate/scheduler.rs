//! The scheduler. It puts pods where [`drainplan_explain::scheduler`] lets them fit, and acts with a delay.

use std::cmp::Reverse;
use std::sync::Arc;

use drainplan_explain::scheduler::{Fit, Misfit, Scene};
use drainplan_model::cluster::{Placement, Pod, PodKey, Text};
use foldhash::HashSet;

use super::owners::remove_pod;
use super::state::{Event, Origin, WorldState};
use super::{admission, new_nodes};

/// On how many nodes room is sought in advance. The scheduler itself tries all.
const ROOMIEST: usize = 100;

/// Wakes the scheduler.
pub(super) fn wake_scheduler(world: &mut WorldState) {
    if !world.scheduling && !world.unbound.is_empty() {
        world.scheduling = true;
        let wait = world.random_delay("scheduler", world.timing.scheduler);
        world.after(wait, Event::Schedule);
    }
}

pub(super) fn schedule(world: &mut WorldState) {
    world.scheduling = false;
    if !world.scheduler_up {
        return;
    }
    let cluster = world.store.cluster();
    let unbound = world.unbound.iter().filter_map(|key| cluster.pod(key));
    let mut waiting: Vec<Arc<Pod>> = unbound.filter(|pod| !pod.terminating()).cloned().collect();
    waiting.sort_by_key(|pod| (Reverse(pod.priority()), pod.created, pod.key()));
    // The pods of an owner are alike: if one finds no node, neither does the next.
    let mut hopeless: HashSet<(Text, *const Placement)> = HashSet::default();
    for pod in waiting {
        let is_unplaceable = world.origin == Origin::Copy && admission::is_unplaceable(world, &pod);
        let alike = match (&pod.owner, &pod.placement) {
            (Some(owner), Some(placement)) if pod.claims.is_empty() && !is_unplaceable => {
                Some((owner.uid.clone(), Arc::as_ptr(placement)))
            }
            _ => None,
        };
        let is_hopeless = is_unplaceable || alike.as_ref().is_some_and(|alike| hopeless.contains(alike));
        match if is_hopeless { Choice::Preempt(Vec::new()) } else { choose(world, &pod) } {
            Choice::Node(node) => {
                world.unbound.remove(&pod.key());
                world.assumed.insert(pod.uid.clone(), Some(node.clone()));
                world.room.place(&pod, &node);
                let wait = world.random_delay("bind", world.timing.scheduler);
                world.after(wait, Event::Bind { key: pod.key(), uid: pod.uid.clone(), node });
                continue;
            }
            Choice::Preempt(victims) => preempt(world, &victims),
        }
        hopeless.extend(alike);
        if pod.unschedulable.is_none() {
            let nodes = world.store.cluster().node_count();
            let message = format!("0/{nodes} nodes are available for this pod.");
            world.store.edit_pod(&pod.key(), |pod| pod.unschedulable = Some(message.into()));
            new_nodes::order(world, &pod);
        }
    }
}

/// Deletes pods without asking their budgets, and notes those that would have refused.
fn preempt(world: &mut WorldState, victims: &[Arc<Pod>]) {
    let cluster = world.store.cluster();
    for budget in victims.iter().flat_map(|victim| cluster.budgets_of(victim)) {
        let lost = victims
            .iter()
            .filter(|victim| victim.ready && cluster.budgets_of(victim).any(|of| of.uid == budget.uid));
        if lost.count() > usize::try_from(budget.status.disruptions_allowed).unwrap_or(0) {
            world.preempted.insert(budget.key());
        }
    }
    for victim in victims {
        remove_pod(world, victim);
    }
}

/// Lets the autoscaler add nodes until a pod has one. Older pods may take the first ones.
pub(super) fn grow_for(world: &mut WorldState, key: &PodKey) {
    let Some(pod) = world.store.cluster().pod(key).cloned() else { return };
    while world.unbound.contains(key)
        && !admission::is_unplaceable(world, &pod)
        && new_nodes::add_for(world, &pod)
    {
        let waiting = world.unbound.len();
        schedule(world);
        if world.unbound.len() == waiting {
            return;
        }
    }
}

/// Keeps room for the replacements of all these pods, not on the node `leaving`, and returns its nodes. If they do not all fit, none
/// of them has room kept.
pub(super) fn reserve(world: &mut WorldState, pods: &[Arc<Pod>], leaving: &Text) -> Option<Vec<Text>> {
    let mut nodes = Vec::new();
    for pod in pods {
        release(world, pod);
    }
    for pod in pods {
        let Some(node) = roomy_node(world, pod, leaving) else { break };
        world.room.place(&Arc::new(Pod { uid: reservation(pod), ..Pod::clone(pod) }), &node);
        world.reserved.insert(reservation(pod));
        world.assumed.insert(pod.uid.clone(), Some(node.clone()));
        nodes.push(node);
    }
    let do_all_fit = nodes.len() == pods.len();
    for pod in pods {
        world.assumed.remove(&pod.uid);
        if !do_all_fit {
            release(world, pod);
        }
    }
    do_all_fit.then_some(nodes)
}

/// Returns a node other than `leaving` for a pod, unless the roomiest nodes that it may use are full. Then the others are hardly worth a look.
pub(super) fn roomy_node(world: &WorldState, pod: &Pod, leaving: &str) -> Option<Text> {
    if world.room.is_too_large(pod) {
        return None;
    }
    let cluster = world.store.cluster();
    let fit = Fit::new(Scene { cluster, moves: &world.assumed, drained: None }, pod);
    let nodes = world
        .room
        .roomiest(pod)
        .filter(|(name, _)| ***name != *leaving)
        .filter_map(|(name, load)| Some((name, fit.misfit(cluster.node(name)?, load))));
    let mut usable =
        nodes.filter(|(_, misfit)| matches!(misfit, None | Some(Misfit::Resources))).take(ROOMIEST);
    usable.find(|(_, misfit)| misfit.is_none()).map(|(name, _)| name.clone())
}

/// Frees the room that is kept for the replacement of a pod.
pub(super) fn release(world: &mut WorldState, pod: &Pod) {
    if !world.reserved.is_empty()
        && let Some(uid) = world.reserved.take(&reservation(pod))
    {
        world.room.remove_pod(&uid);
    }
}

fn reservation(pod: &Pod) -> Text {
    format!("room for {}", pod.uid).into()
}

/// What the scheduler does for a pod.
enum Choice {
    Node(Text),
    /// No node fits. The pod waits, perhaps until these pods are gone.
    Preempt(Vec<Arc<Pod>>),
}

/// Chooses the best node: without a taint PreferNoSchedule if possible, and with the most room.
fn choose(world: &WorldState, pod: &Pod) -> Choice {
    let cluster = world.store.cluster();
    let mut fit = Fit::new(Scene { cluster, moves: &world.assumed, drained: None }, pod);
    let nodes = || world.room.roomiest(pod).filter_map(|(name, load)| Some((cluster.node(name)?, load)));
    if !world.room.is_too_large(pod)
        && let Some((node, _)) = nodes().find(|(node, load)| {
            fit.misfit(node, load).is_none() && !admission::exceeds_disks(world, pod, node)
        })
    {
        return Choice::Node(node.name.clone());
    }
    if world.room.lowest_priority.is_none_or(|lowest| pod.priority() <= lowest) {
        return Choice::Preempt(Vec::new());
    }
    let cheapest = nodes().filter_map(|(node, load)| fit.preemption(node, load)).min_by_key(|of| of.cost);
    Choice::Preempt(cheapest.into_iter().flat_map(|of| of.victims).cloned().collect())
}

/// Binds a pod to the node that the scheduler has chosen, even if that was cordoned meanwhile.
pub(super) fn bind(world: &mut WorldState, key: &PodKey, uid: &Text, node: Text) {
    world.assumed.remove(uid);
    let unbound = world.pod(key, uid).is_some_and(|pod| pod.node.is_none() && !pod.terminating());
    if !unbound {
        return world.room.remove_pod(uid);
    }
    if world.store.cluster().node(&node).is_none() {
        world.room.remove_pod(uid);
        world.unbound.insert(key.clone());
        wake_scheduler(world);
        return;
    }
    world.count_step();
    world.store.edit_pod(key, |pod| {
        pod.node = Some(node);
        pod.unschedulable = None;
    });
}
