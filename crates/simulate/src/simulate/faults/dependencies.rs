//! Pods that are Ready only while another workload answers, such as a log shipper and its store.

use drainplan_model::cluster::{ContainerTrouble, PodKey, PodPhase, Text};

use super::pending::{Dependency, FaultEvent};
use crate::simulate::components::PodStep;
use crate::simulate::setup::Span;
use crate::simulate::state::{Event, WorldState};
use crate::simulate::store::whole_second;

/// How long a readiness probe takes to notice a change.
const PROBE: Span = Span::millis(1000, 30_000);

pub(super) fn add(world: &mut WorldState, workload: String, needed: &str) {
    world.faults.dependencies.insert(workload, Dependency { needed: needed.to_owned(), is_met: true });
    probe_dependants(world, needed);
}

/// Whether the pods of a workload have what they need to be Ready.
pub fn has_its_dependency(world: &WorldState, workload: Option<&str>) -> bool {
    workload.and_then(|it| world.faults.dependencies.get(it)).is_none_or(|dependency| dependency.is_met)
}

/// Lets the pods that need a workload notice that it has lost its last Ready pod, or has one again.
pub fn probe_dependants(world: &mut WorldState, needed: &str) {
    if world.faults.dependencies.values().all(|dependency| dependency.needed != needed) {
        return;
    }
    let answers = world.pods_of(needed).iter().any(|pod| pod.ready && !pod.terminating());
    let mut dependants = Vec::new();
    for (workload, dependency) in &mut world.faults.dependencies {
        if dependency.needed == needed && dependency.is_met != answers {
            dependency.is_met = answers;
            dependants.push(workload.clone());
        }
    }
    let pods: Vec<_> = dependants.iter().flat_map(|workload| world.pods_of(workload)).collect();
    for pod in pods {
        let wait = world.random_delay("probe", PROBE);
        world.after(wait, Event::Fault(FaultEvent::Probe(pod.key(), pod.uid.clone())));
    }
}

pub(super) fn probe(world: &mut WorldState, key: PodKey, uid: Text) {
    let Some(pod) = world.pod(&key, &uid).filter(|pod| pod.phase == PodPhase::Running) else { return };
    let Some(state) = world.pods.get(&uid) else { return };
    if has_its_dependency(world, state.owner.as_deref()) {
        world.after(std::time::Duration::ZERO, Event::Pod { key, uid, step: PodStep::Ready });
    } else if pod.ready {
        let trouble =
            ContainerTrouble { unready_since: Some(whole_second(world.now)), ..ContainerTrouble::default() };
        world.store.edit_pod(&key, |pod| {
            pod.ready = false;
            pod.trouble = Some(Box::new(trouble));
        });
    }
}
