//! Kubelets and machines, and the controllers that act when a node is silent or gone.

use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::{NodePhase, NodeStatus};
use drainplan_model::cluster::{JOB_FINALIZER, Node, Pod, PodKey, PodPhase, Running, Taint, Text};
use jiff::Timestamp;

use super::case::Doubt;
use super::components::{Kubelet, PodState, PodStep, WorkStep};
use super::setup::Delay;
use super::state::{Event, WorldState};
use super::store::whole_second;

/// The taint of a node whose kubelet does not report.
const UNREACHABLE: &str = "node.kubernetes.io/unreachable";
/// The taint of a node whose kubelet reports that it is not Ready.
const NOT_READY: &str = "node.kubernetes.io/not-ready";
/// The finalizers that only wait for the end of their pod.
const PASSING_FINALIZERS: [&str; 3] =
    [JOB_FINALIZER, "kueue.x-k8s.io/managed", "workflows.argoproj.io/status"];
/// How often to check whether the controller manager runs again.
const AGAIN: Duration = Duration::from_secs(5);
/// How long after a reboot a pod still shows its old status.
const STALE: Duration = Duration::from_millis(1500);

pub(super) fn work_later(world: &mut WorldState, node: &Node, wait: Duration, step: WorkStep) {
    world.after(wait, Event::Work { node: node.name.clone(), uid: node.uid.clone(), step });
}

/// Shuts a machine down. `step` describes how it comes back after `away`.
pub(super) fn go_down(world: &mut WorldState, name: &str, away: Duration, step: WorkStep) {
    let Some(node) = world.store.cluster().node(name).cloned() else { return };
    silence(world, name);
    work_later(world, &node, away, step);
}

/// Starts a machine again. The kubelet reports the new boot and that it is not Ready yet in one write.
pub(super) fn comes_back(world: &mut WorldState, node: &Node, upgraded: bool, well: Delay) {
    world.boots += 1;
    let boot = format!("boot-{}", world.boots + 1);
    let now = whole_second(world.now);
    let at_once = well == Delay::After(Duration::ZERO);
    let version =
        upgraded.then(|| target_version(world, &node.name).unwrap_or_else(|| format!("v1.38.0-{boot}")));
    #[cfg(any(test, feature = "faults"))]
    let kernel = world.faults.kernels.remove(&*node.name);
    revive_as(world, &node.name, |node| {
        #[cfg(any(test, feature = "faults"))]
        if let Some(kernel) = kernel {
            node.kernel_version = kernel.into();
        }
        node.boot_id = boot.as_str().into();
        if let Some(version) = version {
            node.kubelet_version = version.into();
        }
        if !at_once {
            node.ready = "False".into();
            node.unready_since = Some(now);
        }
    });
    if let (Delay::After(wait), false) = (well, at_once) {
        work_later(world, node, wait, WorkStep::Well);
    }
    let pods: Vec<Arc<Pod>> = world.store.cluster().pods_on(&node.name).cloned().collect();
    for pod in pods.iter().filter(|pod| pod.phase == PodPhase::Running) {
        restart_pod(world, pod);
    }
}

/// Returns the version that the plan of a node in maintenance upgrades to.
fn target_version(world: &WorldState, node: &str) -> Option<String> {
    let is_ours = |of: &NodeStatus| of.name == node && of.phase == NodePhase::Maintenance;
    let mut plans = world.store.plans();
    let plan = plans.find(|plan| plan.status.iter().flat_map(|status| &status.nodes).any(is_ours))?;
    plan.spec.target_version().map(|version| version.to_string())
}

/// Gives new containers to a pod that has stayed on its node during a reboot.
pub(super) fn restart_pod(world: &mut WorldState, pod: &Pod) {
    if pod.stays()
        && let Some(state) = world.pods.get_mut(&pod.uid)
    {
        state.rebooted = true;
        pod_later(world, pod, Delay::After(STALE), PodStep::Restart);
    }
}

/// Starts or stops a pod on its node.
pub(super) fn update_pod(world: &mut WorldState, pod: &Pod) {
    if pod.node.is_none() {
        return;
    }
    let Some(state) = world.pods.get_mut(&pod.uid) else { return };
    let starts = !state.begun;
    let ends = pod.terminating() && !state.ending;
    state.begun = true;
    state.ending |= ends;
    let template = Arc::clone(&state.template);
    if starts && !pod.terminating() {
        pod_later(world, pod, template.starts, PodStep::Start);
    }
    if ends {
        pod_later(world, pod, world.time_to_stop(pod, &template), PodStep::End);
    }
}

fn pod_later(world: &mut WorldState, pod: &Pod, after: Delay, step: PodStep) {
    if let Delay::After(wait) = after {
        world.after(wait, Event::Pod { key: pod.key(), uid: pod.uid.clone(), step });
    }
}

/// Does the next step of a pod, if its kubelet reports.
pub(super) fn step_pod(world: &mut WorldState, key: &PodKey, uid: &Text, step: PodStep) {
    let Some(pod) = world.pod(key, uid).cloned() else { return };
    let Some(state) = world.pods.get(uid).cloned() else { return };
    let kubelet = pod.node.as_ref().and_then(|node| world.kubelets.get_mut(node));
    if step != PodStep::Release {
        // A pod without its node has no kubelet.
        let Some(kubelet) = kubelet else { return };
        if kubelet.silent_since.is_some() {
            kubelet.parked.push((key.clone(), uid.clone(), step));
            return;
        }
    }
    world.count_step();
    let lives = !pod.terminating() && !pod.finished();
    let second = Running::seconds(world.now);
    match step {
        PodStep::Start if lives && pod.phase == PodPhase::Pending => {
            world.store.edit_pod(key, |pod| {
                pod.phase = PodPhase::Running;
                pod.running.since = second;
            });
            pod_later(world, &pod, world.time_to_start(&pod, &state.template), PodStep::Ready);
            pod_later(world, &pod, state.template.completes, PodStep::Complete);
        }
        PodStep::Restart if lives => {
            world.pods.insert(uid.clone(), PodState { rebooted: false, ..state.clone() });
            world.store.edit_pod(key, |pod| {
                pod.ready = false;
                pod.running =
                    Running { since: second.max(pod.running.since.saturating_add(1)), ready_since: 0 };
            });
            pod_later(world, &pod, world.time_to_start(&pod, &state.template), PodStep::Ready);
        }
        #[cfg(any(test, feature = "faults"))]
        PodStep::Ready if !super::faults::has_its_dependency(world, state.owner.as_deref()) => {}
        PodStep::Ready if lives && !state.failing && !state.rebooted && !pod.ready => {
            world.store.edit_pod(key, |pod| {
                pod.ready = true;
                pod.running.ready_since = second;
            });
            #[cfg(any(test, feature = "faults"))]
            super::faults::pod_is_ready(world, &pod);
        }
        #[cfg(any(test, feature = "faults"))]
        PodStep::Crash => super::faults::crash_pod(world, &pod),
        PodStep::Complete if lives => world.store.edit_pod(key, |pod| {
            pod.phase = PodPhase::Succeeded;
            pod.ready = false;
        }),
        #[cfg(any(test, feature = "faults"))]
        PodStep::Recover => super::faults::recover_pod(world, key, uid, lives),
        PodStep::End => {
            let now = world.now;
            world.store.end_pod(key, now);
            if let Some(release) = state.template.finalizer
                && !(has_unknown_finalizer(&pod) && world.assumes(Doubt::Finalizer))
            {
                pod_later(world, &pod, release, PodStep::Release);
            }
        }
        PodStep::Release => {
            let now = world.now;
            world.store.edit_pod(key, |pod| pod.finalizers = Box::default());
            if pod.deletion.is_some_and(|deletion| deletion.grace_seconds == 0) {
                world.store.end_pod(key, now);
            }
        }
        PodStep::Start | PodStep::Restart | PodStep::Ready | PodStep::Complete => {}
    }
}

fn has_unknown_finalizer(pod: &Pod) -> bool {
    pod.finalizers.iter().any(|finalizer| !PASSING_FINALIZERS.contains(&&**finalizer))
}

/// Adds the kubelet of a new node. It runs the pods that are bound to this name already.
pub(super) fn add_kubelet(world: &mut WorldState, node: &Text) {
    world.kubelets.insert(node.clone(), Kubelet::default());
    resume_pods(world, node);
}

/// Continues all pods of a node, as a kubelet does after its start.
fn resume_pods(world: &mut WorldState, node: &Text) {
    let pods: Vec<Arc<Pod>> = world.store.cluster().pods_on(node).cloned().collect();
    for pod in pods {
        let Some(state) = world.pods.get(&pod.uid).cloned() else { continue };
        let template = &state.template;
        if pod.terminating() {
            if pod.deletion.is_some_and(|deletion| deletion.grace_seconds > 0) {
                pod_later(world, &pod, world.time_to_stop(&pod, template), PodStep::End);
            }
        } else if pod.phase == PodPhase::Pending {
            pod_later(world, &pod, template.starts, PodStep::Start);
        } else if !pod.ready && !state.failing {
            pod_later(world, &pod, world.time_to_start(&pod, template), PodStep::Ready);
        }
    }
}

pub(super) fn silence(world: &mut WorldState, node: &str) {
    let now = world.now;
    let wait = world.timing.unreachable;
    let Some((node, kubelet)) = world.kubelets.get_key_value(node) else { return };
    if kubelet.silent_since.is_some() {
        return;
    }
    let node = node.clone();
    if let Some(kubelet) = world.kubelets.get_mut(&node) {
        kubelet.silent_since = Some(now);
    }
    world.count_fault("kubelet dies");
    world.after(wait, Event::Unreachable { node, since: now, evict: false });
}

/// Lets a kubelet report that its node is Ready, with other changes in the same write.
pub(super) fn revive_as(world: &mut WorldState, node: &Text, more: impl FnOnce(&mut Node)) {
    let Some(kubelet) = world.kubelets.get_mut(node) else { return };
    kubelet.silent_since = None;
    let parked = std::mem::take(&mut kubelet.parked);
    for (key, uid, step) in parked {
        world.after(Duration::ZERO, Event::Pod { key, uid, step });
    }
    world.store.edit_node(node, |node| {
        node.ready = "True".into();
        node.unready_since = None;
        node.taints.retain(|taint| ![UNREACHABLE, NOT_READY].contains(&&*taint.key));
        more(node);
    });
    resume_pods(world, node);
}

/// The node lifecycle controller sets a silent node to Unknown. Later it deletes the pods. Budgets do not apply (
/// `node_lifecycle_controller.go`, `taint_eviction.go`).
pub(super) fn unreachable(world: &mut WorldState, node: &Text, since: Timestamp, evict: bool) {
    let silent = world.kubelets.get(node).is_some_and(|kubelet| kubelet.silent_since == Some(since));
    if !silent {
        return;
    }
    if !world.manager_up {
        world.after(AGAIN, Event::Unreachable { node: node.clone(), since, evict });
        return;
    }
    world.count_step();
    let now = world.now;
    let pods: Vec<Arc<Pod>> = world.store.cluster().pods_on(node).cloned().collect();
    if evict {
        for pod in pods {
            if pod.mirror || is_daemon_pod(world, &pod) {
                continue;
            }
            let grace = world.pods.get(&pod.uid).map_or(30, |state| state.template.grace_seconds);
            world.store.delete_pod(&pod.key(), grace, now);
        }
        return;
    }
    world.store.edit_node(node, |node| {
        node.ready = "Unknown".into();
        node.unready_since = Some(whole_second(now));
        let taint = Taint { key: UNREACHABLE.into(), value: Text::default(), effect: "NoExecute".into() };
        node.taints.push(taint);
    });
    for pod in &pods {
        world.store.edit_pod(&pod.key(), |pod| pod.ready = false);
    }
    let wait = world.timing.unreachable_eviction;
    world.after(wait, Event::Unreachable { node: node.clone(), since, evict: true });
}

/// Whether the pod belongs to a DaemonSet, so that it stays on an unreachable node.
fn is_daemon_pod(world: &WorldState, pod: &Pod) -> bool {
    pod.owner.as_ref().is_some_and(|owner| world.store.cluster().daemon_set(&owner.uid).is_some())
}

/// Deletes the pods of a deleted node (`gc_controller.go: gcOrphaned`).
pub(super) fn collect_garbage(world: &mut WorldState, node: &Text) {
    if world.store.cluster().node(node).is_some() {
        return;
    }
    if !world.manager_up {
        world.after(AGAIN, Event::Garbage(node.clone()));
        return;
    }
    let now = world.now;
    let pods: Vec<PodKey> = world.store.cluster().pods_on(node).map(|pod| pod.key()).collect();
    for key in pods {
        world.count_step();
        world.store.delete_pod(&key, 0, now);
    }
}
