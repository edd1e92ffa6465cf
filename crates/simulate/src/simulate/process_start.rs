//! How processes of the controller start, take the lease and decide.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::cluster::{Cluster, Pod, PodKey, PodPhase, Text};
use drainplan_planner::planner::{Decisions, Settings};
use drainplan_planner::reconciler::Reconciler;

use super::calls::send_requests;
use super::process::{Process, Stream, Watch};
use super::process_stop::{LEASE_CHECK_INTERVAL, crash, end_process};
use super::setup::Span;
use super::state::{Event, Origin, Reuse, WorldState};
use super::trace::TraceEvent;

/// Where a process is started.
pub enum ProcessPlace {
    /// On a machine outside the cluster.
    OutsideCluster,
    /// In this pod. `same` means that the process was in it before.
    InPod { pod: PodKey, same: bool },
    /// Not yet: no pod is free.
    NoPodYet,
}

/// Finds a pod for a process: its own if that is running, else one without a process.
pub(super) fn find_process_pod(world: &mut WorldState, process: usize) -> ProcessPlace {
    let Some(controller_workload) = world.controller_workload.clone() else {
        return ProcessPlace::OutsideCluster;
    };
    let is_running = |pod: &Pod| pod.phase == PodPhase::Running && !pod.terminating();
    let own = world.processes.get(process).and_then(|process| process.pod.clone());
    if let Some((key, uid)) = own
        && world.pod(&key, &uid).is_some_and(|pod| is_running(pod))
    {
        return ProcessPlace::InPod { pod: key, same: true };
    }
    let taken = |uid: &Text| {
        world.processes.iter().any(|process| process.pod.as_ref().is_some_and(|(_, of)| of == uid))
    };
    let free =
        world.pods_of(&controller_workload).into_iter().find(|pod| is_running(pod) && !taken(&pod.uid));
    let Some(process) = world.processes.get_mut(process) else { return ProcessPlace::NoPodYet };
    process.pod = free.as_ref().map(|pod| (pod.key(), pod.uid.clone()));
    process.waits_for_pod = free.is_none();
    free.map_or(ProcessPlace::NoPodYet, |pod| ProcessPlace::InPod { pod: pod.key(), same: false })
}

/// Stops the process of a pod that is terminating or gone, and starts processes in a new pod.
pub(super) fn pod_changed_for_process(world: &mut WorldState, pod: &Pod, gone: bool) {
    if world.controller_workload.is_none() {
        return;
    }
    let runs_there = |process: &super::Process| process.pod.as_ref().is_some_and(|(_, uid)| *uid == pod.uid);
    if let Some(process) = world.processes.iter().position(runs_there) {
        // A silent kubelet does not stop its containers.
        let silent = pod.node.as_ref().is_some_and(|node| world.is_silent(node));
        if gone && let Some(stopped) = world.processes.get_mut(process) {
            stopped.pod = None;
        }
        if gone && !silent {
            crash(world, process, Duration::ZERO);
        } else if pod.terminating() && !silent {
            end_process(world, process, Duration::ZERO);
        }
    }
    if !gone && pod.phase == PodPhase::Running {
        let waiting: Vec<usize> = world
            .processes
            .iter()
            .enumerate()
            .filter(|(_, process)| process.waits_for_pod)
            .map(|(process, _)| process)
            .collect();
        for process in waiting {
            start_process(world, process);
        }
    }
}

/// Adds a process of the controller and starts it.
pub(super) fn add_process(world: &mut WorldState) {
    let process = world.processes.len();
    world.processes.push(Process {
        life: 0,
        alive: false,
        started: world.now,
        reconciler: Reconciler::new(Cluster::new(), world.settings.clone(), 0),
        watches: BTreeMap::new(),
        cut_off_until: None,
        back: None,
        deciding_at: None,
        pod: None,
        waits_for_pod: false,
    });
    start_process(world, process);
}

/// Starts a process with new watches, unless it has no pod yet.
pub(super) fn start_process(world: &mut WorldState, process: usize) {
    let seed = world.random("jitter").split(&process.to_string()).draw();
    if world.processes.get(process).is_none_or(|process| process.alive) {
        return;
    }
    let (own_pod, inherits) = match find_process_pod(world, process) {
        ProcessPlace::OutsideCluster => (None, true),
        ProcessPlace::InPod { pod, same } => (Some(pod), same),
        ProcessPlace::NoPodYet => return,
    };
    let now = world.now;
    let settings = Settings { own_pod, ..world.settings.clone() };
    let streams = world.random("watch").split(&process.to_string());
    let Some(started) = world.processes.get_mut(process) else { return };
    started.life += 1;
    started.alive = true;
    started.started = now;
    let is_copy = world.origin == Origin::Copy;
    let known = if is_copy { world.store.cluster().copy_with_news() } else { Cluster::with_news() };
    started.reconciler = Reconciler::new(known, settings, seed);
    started.deciding_at = None;
    let life = started.life;
    let is_known = |stream: &Stream| is_copy && *stream != Stream::Plans;
    let watch = |stream: Stream| {
        let mut watch = Watch::new(now, streams.split(&format!("{stream:?} {life}")));
        if is_known(&stream) {
            watch.broken_since = None;
        }
        (stream, watch)
    };
    started.watches = Stream::all().map(watch).collect();
    for stream in Stream::all().filter(|stream| !is_known(stream)) {
        world.after(Duration::ZERO, Event::Relist { process, life, stream });
    }
    let held_before = world.lease.holder.is_some_and(|(holder, before)| holder == process && before != life);
    if held_before && inherits {
        let look = world.random_delay("lease", Span { least: Duration::ZERO, most: LEASE_CHECK_INTERVAL });
        let epoch = world.lease.epoch;
        world.after(world.timing.lease_inherited + look, Event::LeaseInherited { process, life, epoch });
    }
    send_requests(world, process);
    if world.lease.holder.is_none() {
        take_lease(world, process);
    }
}

/// Lets a process decide, if it is the time of its next decision.
pub(super) fn decide(world: &mut WorldState, process: usize, life: u32) {
    if !world.is_running(process, life) {
        return;
    }
    let moment = world.clocks(process);
    let ending = world.processes.get(process).is_none_or(|process| process.back.is_some());
    let is_leader = world.leader_time_left(process).is_some() && !ending;
    let reuse = world.reuse;
    let Some(deciding) = world.processes.get_mut(process) else { return };
    if deciding.deciding_at != Some(world.now) {
        return;
    }
    deciding.deciding_at = None;
    if reuse == Reuse::Nothing {
        deciding.reconciler.clear_cache();
    }
    if world.origin == Origin::Empty {
        deciding.make_up_forecasts(moment);
    } else {
        deciding.reconciler.skip_idle_time();
    }
    if let Some(decisions) = deciding.reconciler.decide(is_leader, moment) {
        if world.origin == Origin::Copy {
            // Nobody checks the decisions of a forecast.
            deciding.reconciler.follow(decisions, world.timing.decision, moment);
        } else {
            let decisions = Arc::new(decisions);
            deciding.reconciler.follow(Decisions::clone(&decisions), world.timing.decision, moment);
            world.record(TraceEvent::Decided { process, moment, decisions });
        }
    }
    send_requests(world, process);
}

fn take_lease(world: &mut WorldState, process: usize) {
    world.lease.holder = world.processes.get(process).map(|leader| (process, leader.life));
    world.lease.epoch += 1;
    world.lease.act_until = None;
    world.lease.left_until = None;
    world.lease.since = Some(world.now);
    world.record(TraceEvent::Leads { process });
    let moment = world.clocks(process);
    if let Some(leader) = world.processes.get_mut(process) {
        leader.reconciler.decide_soon(moment);
    }
    send_requests(world, process);
}

/// Gives an expired lease to a process that reaches the API server.
pub(super) fn lease_free(world: &mut WorldState, epoch: u64) {
    if world.lease.epoch != epoch || world.lease.act_until.is_none() {
        return;
    }
    let can_lead = |process: &usize| {
        world.processes.get(*process).is_some_and(|process| process.alive && process.cut_off_until.is_none())
    };
    let left = world.lease.left_until.is_some_and(|until| until > world.now);
    let holder = world.lease.holder.map(|(process, _)| process);
    let others = (0..world.processes.len()).filter(|process| Some(*process) != holder);
    let last_resort = if left { None } else { holder };
    let next = others.chain(last_resort).find(can_lead);
    match next {
        Some(process) => {
            world.count_fault("another process leads");
            take_lease(world, process);
        }
        None => world.after(LEASE_CHECK_INTERVAL, Event::LeaseFree(epoch)),
    }
}

/// Gives the lease of a crashed process to its successor in the same pod.
pub(super) fn lease_inherited(world: &mut WorldState, process: usize, life: u32, epoch: u64) {
    if world.lease.epoch == epoch && world.is_running(process, life) && !world.is_cut_off(process) {
        world.count_fault("a process takes its predecessor's lease");
        take_lease(world, process);
    }
}
