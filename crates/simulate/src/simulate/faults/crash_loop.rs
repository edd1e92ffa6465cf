//! Pods whose container is in a crash loop for a while.

use std::time::Duration;

use drainplan_model::cluster::{ContainerTrouble, PodKey, Text};

use crate::simulate::components::PodStep;
use crate::simulate::state::{Event, WorldState};

/// Puts a pod into a crash loop for a while.
pub(super) fn fail_pod(world: &mut WorldState, key: &PodKey, uid: &Text, wait: Duration) {
    let Some(state) = world.pods.get_mut(uid) else { return };
    if state.failing || !world.store.pod_of(key, uid).is_some_and(|pod| pod.ready && !pod.terminating()) {
        return;
    }
    state.failing = true;
    let looping = ContainerTrouble {
        restarts: 3,
        waiting: Some("CrashLoopBackOff".into()),
        ..ContainerTrouble::default()
    };
    world.store.edit_pod(key, |pod| {
        pod.ready = false;
        pod.trouble = Some(Box::new(looping));
    });
    world.count_fault("pod crashes");
    world.after(wait, Event::Pod { key: key.clone(), uid: uid.clone(), step: PodStep::Recover });
}

/// Ends the crash loop of a pod. It is Ready again if it still `lives`.
pub fn recover_pod(world: &mut WorldState, key: &PodKey, uid: &Text, lives: bool) {
    if let Some(state) = world.pods.get_mut(uid) {
        state.failing = false;
    }
    world.store.edit_pod(key, |pod| {
        pod.trouble =
            Some(Box::new(ContainerTrouble { restarts: 3, waiting: None, ..ContainerTrouble::default() }));
        pod.ready |= lives;
    });
}

/// Breaks or repairs the pods that stay on a node. They do not restart meanwhile, so that the clock can jump.
pub(super) fn set_node_pods_broken(world: &mut WorldState, node: &str, is_broken: bool) {
    let pods: Vec<_> = world.store.cluster().pods_on(node).filter(|pod| pod.stays()).cloned().collect();
    for pod in pods {
        let Some(state) = world.pods.get_mut(&pod.uid).filter(|state| state.failing != is_broken) else {
            continue;
        };
        state.failing = is_broken;
        world.store.edit_pod(&pod.key(), |pod| pod.ready = !is_broken);
    }
}
