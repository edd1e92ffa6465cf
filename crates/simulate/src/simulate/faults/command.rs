//! `kubectl drainplan drain`: the real planner with a plan that only this process knows. Its watches are never late.

use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::memory::{Memory, Permission};
use drainplan_model::api::{DrainPlan, names};
use drainplan_planner::planner::{Cache, Plans, Request, Settings, decide};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::pending::FaultEvent;
use crate::simulate::server;
use crate::simulate::state::{Event, WorldState};
use crate::simulate::trace::TraceEvent;

/// The pause between two decisions.
const INTERVAL: Duration = Duration::from_millis(500);

/// Starts a command.
pub(super) fn start(world: &mut WorldState, mut plan: Box<DrainPlan>, killed_after: Duration) {
    world.count_fault("command started");
    plan.metadata.uid = Some(world.store.new_uid("command").to_string());
    plan.metadata.creation_timestamp = Some(Time(world.now));
    plan.spec.pods.get_or_insert_default().is_command = true;
    let mut memory = Box::<Memory>::default();
    memory.permissions.record(None, Permission::Granted, world.now);
    step(world, plan, memory, world.later(killed_after));
}

/// Carries out one decision of a command.
pub(super) fn step(
    world: &mut WorldState,
    mut plan: Box<DrainPlan>,
    mut memory: Box<Memory>,
    killed_at: Timestamp,
) {
    if world.now >= killed_at || (plan.has_ended() && plan.metadata.finalizers.is_none()) {
        return;
    }
    let plans = Plans { readable: vec![Arc::new(*plan.clone())], ..Plans::default() };
    let settings = Settings { is_command: true, ..Settings::default() };
    let decisions =
        decide(&plans, world.store.cluster(), &memory, world.now, &settings, &mut Cache::default());
    for decision in decisions.plans {
        plan.status = decision.status.and_then(|status| server::as_kept(&status).ok());
        for request in decision.requests {
            carry_out(world, &mut plan, &mut memory, request);
        }
    }
    world.after(INTERVAL, Event::Fault(FaultEvent::Command { plan, memory, killed_at }));
}

fn carry_out(world: &mut WorldState, plan: &mut DrainPlan, memory: &mut Memory, request: Request) {
    world.count_step();
    match request {
        Request::AddFinalizer(_) => plan.metadata.finalizers = Some(vec![names::FINALIZER.to_owned()]),
        Request::RemoveFinalizer(_) => plan.metadata.finalizers = None,
        Request::ListPods { node, since } => {
            memory.evictions.check_empty(node.clone(), since);
            memory.evictions.confirm_empty(&node, since);
        }
        // The next decision repeats a refused request.
        Request::Evict(eviction) => _ = server::evict(&mut world.store, &eviction, 30, world.now),
        Request::PatchNode { node, patch, .. } => {
            let before = world.store.cluster().node(&node).cloned();
            _ = server::patch_node(&mut world.store, &node, &patch, names::COMMAND_FIELD_MANAGER);
            if let Some((before, after)) = before.zip(world.store.cluster().node(&node).cloned()) {
                world.record(TraceEvent::CommandPatched { before, after });
            }
        }
        _ => {}
    }
}
