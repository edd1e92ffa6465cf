//! Faults of requests: they are lost, delayed or refused, or the leader dies before their response.

use std::time::Duration;

use super::scenario::CallFault;
use crate::simulate::call::{CallKind, Response};
use crate::simulate::process_stop::crash;
use crate::simulate::server::unrelated_refusal;
use crate::simulate::state::WorldState;

/// Returns how long a request travels with its fault; `None` when it is lost.
pub fn disturb_request(world: &mut WorldState, id: u64, travels: Duration) -> Option<Duration> {
    let (kind, process) = world.calls.get(&id).map(|call| (call.kind(), call.process))?;
    let fault = if world.is_cut_off(process) { Some(CallFault::Lost) } else { take_fault(world, kind) };
    match fault {
        None => Some(travels),
        Some(CallFault::Lost) => None,
        Some(CallFault::Slow(wait)) => Some(travels + wait),
        Some(fault) => {
            world.faults.on_arrival.insert(id, fault);
            Some(travels)
        }
    }
}

fn take_fault(world: &mut WorldState, kind: CallKind) -> Option<CallFault> {
    let at = world.faults.calls.iter().position(|(of, _)| *of == kind)?;
    let (_, fault) = world.faults.calls.remove(at);
    let what = match fault {
        CallFault::Lost => "lost",
        CallFault::ResponseLost => "response lost",
        CallFault::Slow(_) => "slow",
        CallFault::Refused(_) => "refused",
        CallFault::Misreported(_) => "done and reported as failed",
    };
    world.count_fault(&format!("call {kind:?} {what}"));
    Some(fault)
}

/// Returns the response to a request with its fault; `None` when the response is lost.
pub fn disturb_response(
    world: &mut WorldState,
    id: u64,
    process: usize,
    serve: fn(&mut WorldState, u64) -> Response,
) -> Option<Response> {
    let fault = world.faults.on_arrival.remove(&id);
    let response = match fault {
        Some(CallFault::Refused(code)) => Response::Refused(unrelated_refusal(code)),
        _ => serve(world, id),
    };
    let response = match fault {
        Some(CallFault::Misreported(code)) => Response::Refused(unrelated_refusal(code)),
        _ => response,
    };
    crash_if_due(world, process);
    (fault != Some(CallFault::ResponseLost) && !world.is_cut_off(process)).then_some(response)
}

/// Kills the leader after a number of requests.
fn crash_if_due(world: &mut WorldState, process: usize) {
    let Some((left, back)) = world.faults.crash_after else { return };
    if world.leader() != Some(process) {
        return;
    }
    if left > 1 {
        world.faults.crash_after = Some((left - 1, back));
    } else {
        world.faults.crash_after = None;
        crash(world, process, back);
    }
}
