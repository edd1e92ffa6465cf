//! Updates that break machines, and clouds that delete the Node of a machine that is off.

use std::time::Duration;

use drainplan_model::cluster::{ContainerTrouble, Node, Pod, Running};

use super::scenario::Update;
use crate::simulate::components::{NodeStep, PodStep};
use crate::simulate::setup::MaintenanceSetup;
use crate::simulate::state::{Event, WorldState};

/// The pause between a crash of a container and its next start.
const BACK_OFF: Duration = Duration::from_secs(15);

impl WorldState {
    pub(in crate::simulate) fn set_update(&mut self, plan: &str, update: Update) {
        self.faults.updates.insert(plan.to_owned(), update);
    }

    pub(in crate::simulate) fn is_broken(&self, node: &str) -> bool {
        self.faults.broken.contains_key(node)
    }

    pub(in crate::simulate) fn is_in_service(&self, node: &str, counts: impl Fn(&Pod) -> bool) -> bool {
        let cluster = self.store.cluster();
        let runs = |pod: &Pod| pod.ready && self.pods.get(&pod.uid).is_some_and(|state| !state.rebooted);
        cluster.node(node).is_some_and(|node| node.is_ready())
            && !self.is_silent(node)
            && cluster.pods_on(node).filter(|pod| pod.stays() && counts(pod)).all(|pod| runs(pod))
    }
}

/// Applies the update of a plan to a machine that goes down. Returns when it registers again, if its Node is deleted.
pub fn update_machine(
    world: &mut WorldState,
    node: &Node,
    plan: &str,
    setup: &MaintenanceSetup,
) -> Option<Duration> {
    let update = world.faults.updates.get(plan).copied()?;
    if let Some(after) = update.crashes_after {
        world.count_fault("machine broken by an update");
        world.faults.broken.insert(node.name.clone(), after);
    }
    update.deletes_node.then(|| {
        world.after(setup.takes / 2, Event::Node(Box::new(NodeStep::Delete(node.name.to_string()))));
        setup.takes
    })
}

/// Lets a pod crash later, if it runs on a broken machine.
pub fn pod_is_ready(world: &mut WorldState, pod: &Pod) {
    let broken = pod.node.as_ref().and_then(|node| world.faults.broken.get(node));
    if let Some(after) = broken.copied()
        && pod.stays()
    {
        world.after(after, Event::Pod { key: pod.key(), uid: pod.uid.clone(), step: PodStep::Crash });
    }
}

/// Crashes the container of a pod, and starts it again after a pause.
pub fn crash_pod(world: &mut WorldState, pod: &Pod) {
    let (restarts, now) = (pod.restarts() + 1, world.now.as_second());
    world.store.edit_pod(&pod.key(), |pod| {
        pod.ready = false;
        let previous_run = Some(now - i64::from(pod.running.since));
        pod.running = Running::default();
        let waiting = Some("CrashLoopBackOff".into());
        pod.trouble =
            Some(Box::new(ContainerTrouble { restarts, waiting, unready_since: None, previous_run }));
    });
    world.after(BACK_OFF, Event::Pod { key: pod.key(), uid: pod.uid.clone(), step: PodStep::Restart });
}
