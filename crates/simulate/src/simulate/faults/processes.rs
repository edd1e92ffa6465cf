//! Faults of the controller's processes: partitions, and a leader that is stopped.

use std::time::Duration;

use super::pending::FaultEvent;
use crate::simulate::calls::send_requests;
use crate::simulate::process::Stream;
use crate::simulate::process_stop::{crash, end_process, let_lease_expire};
use crate::simulate::state::{Event, WorldState};

/// Stops the leader gracefully, so that it releases the lease.
pub(super) fn stop_leader(world: &mut WorldState, back: Duration) {
    let Some(process) = world.leader() else { return };
    if world.is_cut_off(process) {
        // It cannot release the lease without a connection.
        crash(world, process, back);
        return;
    }
    if end_process(world, process, back) {
        world.count_fault("leader ended gracefully");
    }
}

pub(super) fn partition(world: &mut WorldState, process: usize, wait: Duration) {
    let until = world.later(wait);
    let Some(cut) = world.processes.get_mut(process).filter(|process| process.alive) else { return };
    if cut.cut_off_until.is_some() {
        return;
    }
    cut.cut_off_until = Some(until);
    let life = cut.life;
    for stream in Stream::all() {
        if let Some(watch) = world.processes.get_mut(process).and_then(|cut| cut.watches.get_mut(&stream)) {
            watch.stall(until);
        }
    }
    world.count_fault("process cut off");
    world.at(until, Event::Fault(FaultEvent::Heal { process, life }));
    if world.holds_lease(process) && world.lease.act_until.is_none() {
        let_lease_expire(world);
    }
}

/// Ends a partition. A leader whose lease is still free renews it.
pub(super) fn heal(world: &mut WorldState, process: usize, life: u32) {
    if !world.is_running(process, life) {
        return;
    }
    if let Some(healed) = world.processes.get_mut(process) {
        healed.cut_off_until = None;
    }
    if world.holds_lease(process) && world.lease.act_until.is_some() {
        // It renews the lease before another process has taken it.
        world.lease.act_until = None;
        world.lease.since = Some(world.now);
        world.lease.epoch += 1;
        let moment = world.clocks(process);
        if let Some(leader) = world.processes.get_mut(process) {
            leader.reconciler.decide_soon(moment);
        }
        send_requests(world, process);
    }
}
