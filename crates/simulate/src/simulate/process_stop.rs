//! Stops processes of the controller: crashes and graceful stops, with their effect on the lease.

use std::time::Duration;

use super::process::Process;
use super::setup::Span;
use super::state::{Event, WorldState};

/// How long a process that is stopping waits for responses.
const MAX_RESPONSE_WAIT: Duration = Duration::from_secs(5);
/// The interval at which a process without the lease checks it.
pub(super) const LEASE_CHECK_INTERVAL: Duration = Duration::from_secs(2);

/// Lets the lease expire, because its holder does not renew it any more.
pub(super) fn let_lease_expire(world: &mut WorldState) {
    world.lease.act_until = Some(world.later(world.timing.lease_act));
    let free = world.random_delay("lease", Span { least: Duration::ZERO, most: LEASE_CHECK_INTERVAL });
    world.after(world.timing.lease + free, Event::LeaseFree(world.lease.epoch));
}

/// Releases the lease of a process that keeps running, for another replica.
pub(super) fn release_lease(world: &mut WorldState, process: usize) {
    if !world.holds_lease(process) || world.lease.act_until.is_some() {
        return;
    }
    world.lease.left_until = Some(world.later(world.timing.lease));
    if world.is_cut_off(process) {
        // It cannot release the lease without a connection.
        let_lease_expire(world);
        world.lease.act_until = Some(world.now);
        return;
    }
    world.lease.act_until = Some(world.now);
    let look = world.random_delay("lease", Span { least: Duration::ZERO, most: LEASE_CHECK_INTERVAL });
    world.after(look, Event::LeaseFree(world.lease.epoch));
}

pub(super) fn crash(world: &mut WorldState, process: usize, back: Duration) {
    let held = world.holds_lease(process);
    let Some(crashed) = world.processes.get_mut(process).filter(|process| process.alive) else { return };
    crashed.end();
    world.count_fault("process killed");
    world.after(back, Event::Start(process));
    if held && world.lease.act_until.is_none() {
        let_lease_expire(world);
    }
}

/// Stops a process gracefully and starts it again after `back`. Returns false if it is stopping already.
pub(super) fn end_process(world: &mut WorldState, process: usize, back: Duration) -> bool {
    let ends = |process: &&mut Process| process.alive && process.back.is_none();
    let Some(ending) = world.processes.get_mut(process).filter(ends) else { return false };
    ending.back = Some(back);
    let life = ending.life;
    world.after(MAX_RESPONSE_WAIT, Event::StopWaiting { process, life });
    stop_if_answered(world, process);
    true
}

/// Ends a stopping process when all its requests are answered, and releases its lease.
pub(super) fn stop_if_answered(world: &mut WorldState, process: usize) {
    let Some(leaving) = world.processes.get(process).filter(|leaving| leaving.back.is_some()) else {
        return;
    };
    let life = leaving.life;
    if world.calls.values().any(|call| call.is_awaited_by(process, life)) {
        return;
    }
    let held = world.holds_lease(process) && !world.is_cut_off(process);
    leave(world, process, life);
    if held {
        world.lease.act_until = Some(world.now);
        let look = world.random_delay("lease", Span { least: Duration::ZERO, most: LEASE_CHECK_INTERVAL });
        world.after(look, Event::LeaseFree(world.lease.epoch));
    }
}

/// Ends a stopping process. Unanswered requests may still take effect, so its lease is not released but expires.
pub(super) fn leave(world: &mut WorldState, process: usize, life: u32) {
    if !world.is_running(process, life) {
        return;
    }
    let held = world.holds_lease(process) && world.lease.act_until.is_none();
    let Some(leaving) = world.processes.get_mut(process) else { return };
    let Some(back) = leaving.back.take() else { return };
    leaving.end();
    world.after(back, Event::Start(process));
    if held {
        let_lease_expire(world);
    }
}
