//! The requests that processes send to the API server. They take time, and can time out.

use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::memory::Permission;
use drainplan_model::api::names::FIELD_MANAGER;
use drainplan_model::api::{DrainPlan, DrainPlanStatus};
use drainplan_model::cluster::{Object, Pod, Scale};
use drainplan_planner::planner::{Evict, Request};
use drainplan_planner::reconciler::{EvictionAnswer, Failure, ObservedPlan, Outcome};
use jiff::Timestamp;
use kube::core::ObjectMeta;
use serde_json::Value;

use super::call::{Call, CallKind, Response};
use super::operators::operator_denies;
use super::process_stop::{release_lease, stop_if_answered};
use super::server::{self, Refused, unrelated_refusal};
use super::state::{Event, Origin, WorldState};
use super::surges;
use super::trace::TraceEvent;

/// The timeout of a request. It is shorter than the real one, so that short scenarios reach it. It ends earlier with the lease.
const CALL_LIMIT: Duration = Duration::from_secs(5);
/// The timeout of an eviction, which admission webhooks may delay.
const EVICTION_LIMIT: Duration = Duration::from_secs(30);

/// Starts a request of a process.
pub(super) fn begin(world: &mut WorldState, process: usize, request: Request) {
    let Some(life) = world.processes.get(process).map(|process| process.life) else { return };
    if matches!(request, Request::HandOverLease { .. }) {
        release_lease(world, process);
        return deliver_outcome(world, process, life, Outcome::HandedOver);
    }
    if let Some(what) = target(&request) {
        world.record(TraceEvent::Requested { process, what });
    }
    if let Request::Evict(eviction) = &request {
        world.record(TraceEvent::EvictionSent { process, eviction: eviction.clone() });
    }
    let call = Call {
        process,
        life,
        stage: match &request {
            Request::Evict(evict) => u32::from(!evict.check_first),
            Request::Delete(deletion) => u32::from(deletion.quorums.is_empty()),
            _ => 0,
        },
        listed: None,
        request,
        sent: world.now,
        in_transit: false,
        abandoned: false,
    };
    let id = world.next_call;
    world.next_call += 1;
    world.calls.insert(id, call);
    send_request(world, id);
}

/// Sends the next request of a call. A process that is not the leader any more does not send it.
fn send_request(world: &mut WorldState, id: u64) {
    let Some(call) = world.calls.get(&id) else { return };
    let kind = call.kind();
    let stage = call.stage;
    let process = call.process;
    // Every process reads scales. Other requests are for the leader.
    let left = match kind {
        CallKind::Scale => Some(Duration::MAX),
        _ => world.leader_time_left(process),
    };
    let Some(left) = left else {
        world.after(Duration::ZERO, Event::NotSent(id));
        return;
    };
    let limit = if kind == CallKind::Evict { EVICTION_LIMIT } else { CALL_LIMIT };
    // As in the controller, a server that is only slow causes no timeout.
    let limit = limit.max(3 * world.timing.request.most);
    world.after(left.min(limit), Event::TimeOut(id, stage));
    let travels = world.random_delay("request", world.timing.request);
    #[cfg(any(test, feature = "faults"))]
    let Some(travels) = super::faults::disturb_request(world, id, travels) else { return };
    if let Some(call) = world.calls.get_mut(&id) {
        call.in_transit = true;
    }
    world.after(travels, Event::Arrive(id));
}

/// Lets a request arrive at the API server.
pub(super) fn arrive(world: &mut WorldState, id: u64) {
    let Some(call) = world.calls.get_mut(&id) else { return };
    call.in_transit = false;
    let process = call.process;
    let life = call.life;
    world.count_step();
    #[cfg(any(test, feature = "faults"))]
    let response = super::faults::disturb_response(world, id, process, serve);
    #[cfg(not(any(test, feature = "faults")))]
    let response = Some(serve(world, id));
    if !world.is_running(process, life) || world.calls.get(&id).is_none_or(|call| call.abandoned) {
        world.calls.remove(&id);
    } else if let Some(response) = response {
        let travels = world.random_delay("answer", world.timing.request);
        world.after(travels, Event::Response(id, Box::new(response)));
    }
}

fn serve(world: &mut WorldState, id: u64) -> Response {
    let Some(call) = world.calls.get(&id) else { return Response::Pods(Vec::new()) };
    let process = call.process;
    let stage = call.stage;
    let sent = call.sent;
    if let Request::WriteStatus(write) = &call.request {
        // A forecast needs no rounded times, and converts nothing.
        let is_copy = world.origin == Origin::Copy;
        let status = if is_copy { Ok(write.status.clone()) } else { server::as_kept(&write.status) };
        let read = Arc::clone(&write.plan);
        return status.map_or_else(Response::Refused, |status| write_status(world, process, &read, status));
    }
    let (request, listed) = (call.request.clone(), call.listed.clone());
    match request {
        Request::WriteStatus(_) => Response::Plan(None),
        Request::AddFinalizer(plan) => finalizer(server::set_finalizer(&mut world.store, &plan, true)),
        Request::RemoveFinalizer(plan) => finalizer(server::set_finalizer(&mut world.store, &plan, false)),
        Request::MarkEnded { plan, value } => finalizer(server::mark_ended(&mut world.store, &plan, value)),
        Request::PatchNode { node, change, patch } => {
            let before = world.store.cluster().node(&node).cloned();
            if let Err(status) = server::patch_node(&mut world.store, &node, &patch, FIELD_MANAGER) {
                return Response::Refused(status);
            }
            let after = world.store.cluster().node(&node).cloned();
            if let (Some(before), Some(after)) = (before, after.clone()) {
                world.record(TraceEvent::NodePatched { process, change, before, after });
            }
            Response::Node(after.map(|node| Box::new(Object::Node((*node).clone()).into())))
        }
        Request::ListPods { node, .. } => {
            let pods = server::list_pods(&world.store, &node);
            world.record(TraceEvent::Listed { node });
            Response::Pods(pods)
        }
        Request::ListPlans => {
            Response::Plans(world.store.plans().cloned().map(ObservedPlan::Readable).collect())
        }
        Request::ReadScale { owner, .. } => Response::Scale(server::read_scale(&world.store, &owner.uid)),
        Request::CheckPermission { .. } => Response::Permission(world.permission.clone()),
        Request::Delete(deletion) if stage == 0 => surges::list_siblings(world, &deletion),
        Request::Delete(deletion) => surges::delete(world, process, &deletion, listed.as_ref()),
        Request::PatchPod(patch) => surges::carry_out(world, process, patch),
        Request::Evict(eviction) if stage == 0 => Response::Pod(server::look(&world.store, &eviction.pod)),
        Request::Evict(eviction) => evict(world, process, eviction, sent),
        #[cfg(any(test, feature = "faults"))]
        Request::Probe { probe, .. } => Response::Verdict(super::faults::answer(world, &probe)),
        #[cfg(any(test, feature = "faults"))]
        Request::Job(request) => Response::Job(super::faults::step_job(world, &request)),
        #[cfg(not(any(test, feature = "faults")))]
        Request::Probe { .. } | Request::Job(_) => Response::Refused(unrelated_refusal(403)),
        // This is not a request to the API server.
        Request::HandOverLease { .. } => Response::Pods(Vec::new()),
    }
}

fn write_status(
    world: &mut WorldState,
    process: usize,
    read: &DrainPlan,
    status: DrainPlanStatus,
) -> Response {
    let before = world.store.plan(read.metadata.name.as_deref().unwrap_or_default()).cloned();
    let written = server::write_status(&mut world.store, read, status);
    if let Ok(plan) = &written {
        world.record(TraceEvent::StatusWritten { process, before, plan: Arc::clone(plan) });
    }
    written.map_or_else(Response::Refused, |plan| Response::Plan(Some(plan)))
}

fn evict(world: &mut WorldState, process: usize, eviction: Evict, sent: Timestamp) -> Response {
    let looked = eviction.check_first;
    let cluster = world.store.cluster();
    let pod = cluster.pod(&eviction.pod).cloned();
    let was_evicted = |pod: &Pod| {
        cluster.budgets_of(pod).any(|budget| budget.status.disrupted_pods.contains_key(&pod.name))
    };
    let healthy = pod.as_ref().is_some_and(|pod| pod.ready && !pod.terminating() && !was_evicted(pod));
    let budget = pod.as_ref().and_then(|pod| cluster.budgets_of(pod).next().map(|budget| budget.key()));
    let grace = world.pods.get(&eviction.uid).map_or(30, |state| state.template.grace_seconds);
    let reborn = pod.as_ref().is_some_and(|pod| pod.uid != eviction.uid);
    // The API server calls admission webhooks before it checks the budget.
    let denied = if world.permission == Permission::Granted {
        operator_denies(world, &eviction)
    } else {
        Some(unrelated_refusal(403))
    };
    let result = match denied {
        Some(denied) => Err(denied),
        None => server::evict(&mut world.store, &eviction, grace, world.now),
    };
    let code = result.as_ref().map_or_else(|status| status.code, |_| 201);
    let charged = result.as_ref().is_ok_and(|charged| *charged).then_some(budget).flatten();
    world.record(TraceEvent::Evicted { process, eviction, sent, code, charged, healthy, reborn, looked });
    result.map_or_else(Response::Refused, |_| Response::Evicted)
}

/// Lets a response arrive at its process.
pub(super) fn deliver_response(world: &mut WorldState, id: u64, response: Response) {
    let Some(call) = world.calls.get_mut(&id) else { return };
    if call.abandoned {
        world.calls.remove(&id);
        return;
    }
    if let (Request::Evict(eviction), Response::Pod(Some((uid, terminating))), 0) =
        (&call.request, &response, call.stage)
        && eviction.is_about(Some(uid), *terminating)
    {
        call.stage = 1;
        send_request(world, id);
        return;
    }
    if let Response::Turn(pod) = response {
        (call.stage, call.listed) = (1, Some(pod));
        send_request(world, id);
        return;
    }
    let Some(call) = world.calls.remove(&id) else { return };
    world.count_step();
    finish_call(world, call, response);
}

/// Lets a request time out. It may still arrive at the API server.
pub(super) fn time_out(world: &mut WorldState, id: u64, stage: u32) {
    let Some(call) = world.calls.get_mut(&id) else { return };
    if call.stage != stage || call.abandoned {
        return;
    }
    call.abandoned = true;
    let process = call.process;
    let life = call.life;
    let request = call.request.clone();
    if !call.in_transit {
        world.calls.remove(&id);
    }
    let failure = Failure { code: None, message: "no response from the API server in time".to_owned() };
    fail_request(world, process, life, request, failure);
}

/// Reports that a request was not sent because the lease has ended.
pub(super) fn not_sent(world: &mut WorldState, id: u64) {
    let Some(Call { process, life, request, .. }) = world.calls.remove(&id) else { return };
    if let Request::Evict(eviction) = request {
        deliver_outcome(
            world,
            process,
            life,
            Outcome::Eviction { eviction, answer: EvictionAnswer::NotSent },
        );
    } else {
        let failure = Failure { code: None, message: "this process is not the leader any more".to_owned() };
        fail_request(world, process, life, request, failure);
    }
}

fn finish_call(world: &mut WorldState, call: Call, response: Response) {
    let Call { process, life, request, .. } = call;
    let outcome = match (request, response) {
        (Request::Evict(eviction), response) => {
            let answer = match response {
                Response::Evicted => EvictionAnswer::Accepted,
                Response::Refused(status) if status.code != 404 => EvictionAnswer::Refused(status),
                Response::Pod(Some((uid, _))) if *uid == *eviction.uid => EvictionAnswer::AlreadyTerminating,
                _ => EvictionAnswer::PodNotFound,
            };
            Outcome::Eviction { eviction, answer }
        }
        (request, Response::Refused(status)) => {
            let message = format!("{} ({})", status.message, status.code);
            fail_request(world, process, life, request, Failure { code: Some(status.code), message });
            return;
        }
        (Request::WriteStatus(write), Response::Plan(Some(plan))) => Outcome::Status {
            uid: write.plan.metadata.uid.clone().unwrap_or_default(),
            counted: write.counted,
            events: write.events,
            result: Ok(plan),
        },
        (Request::AddFinalizer(plan) | Request::RemoveFinalizer(plan), Response::Plan(written)) => {
            let uid = plan.uid.clone().unwrap_or_default();
            Outcome::Finalizer { uid, result: Ok(written) }
        }
        (Request::MarkEnded { plan, .. }, Response::Plan(written)) => {
            Outcome::MarkedEnded { uid: plan.uid.clone().unwrap_or_default(), result: Ok(written) }
        }
        (Request::PatchNode { node: name, change, .. }, Response::Node(Some(node))) => {
            Outcome::Node { name, change, result: Ok(node) }
        }
        (Request::ListPods { node, since }, Response::Pods(pods)) => {
            Outcome::Listed { node, since, pods: Ok(pods) }
        }
        (Request::ListPlans, Response::Plans(plans)) => Outcome::Plans(Ok(plans)),
        (Request::CheckPermission { right, namespace }, Response::Permission(permission)) => {
            Outcome::Permission { right, namespace, answer: Ok(permission) }
        }
        (Request::Delete(deletion), Response::Deleted) => Outcome::Deletion { deletion, result: Ok(()) },
        (Request::PatchPod(patch), Response::Surged) => Outcome::PodPatched { patch, result: Ok(()) },
        (Request::ReadScale { owner, .. }, Response::Scale(scale)) => {
            Outcome::Scale { owner: owner.uid, scale }
        }
        (Request::Probe { probe, at }, Response::Verdict(verdict)) => {
            Outcome::Probe { probe, at, verdict: Ok(verdict) }
        }
        (Request::Job(request), Response::Job(view)) => {
            Outcome::Job { name: request.job.name, view: Ok(view) }
        }
        (request, _) => {
            let failure = Failure { code: None, message: "unexpected response".to_owned() };
            fail_request(world, process, life, request, failure);
            return;
        }
    };
    deliver_outcome(world, process, life, outcome);
}

fn fail_request(world: &mut WorldState, process: usize, life: u32, request: Request, failure: Failure) {
    let outcome = match request {
        Request::WriteStatus(write) => Outcome::Status {
            uid: write.plan.metadata.uid.clone().unwrap_or_default(),
            counted: write.counted,
            events: write.events,
            result: Err(failure),
        },
        Request::AddFinalizer(plan) | Request::RemoveFinalizer(plan) => {
            let uid = plan.uid.clone().unwrap_or_default();
            Outcome::Finalizer { uid, result: Err(failure) }
        }
        Request::MarkEnded { plan, .. } => {
            Outcome::MarkedEnded { uid: plan.uid.clone().unwrap_or_default(), result: Err(failure) }
        }
        Request::PatchNode { node: name, change, .. } => Outcome::Node { name, change, result: Err(failure) },
        Request::ListPods { node, since } => Outcome::Listed { node, since, pods: Err(failure) },
        Request::ListPlans => Outcome::Plans(Err(failure)),
        Request::CheckPermission { right, namespace } => {
            Outcome::Permission { right, namespace, answer: Err(failure) }
        }
        Request::Delete(deletion) => Outcome::Deletion { deletion, result: Err(failure) },
        Request::PatchPod(patch) => Outcome::PodPatched { patch, result: Err(failure) },
        Request::ReadScale { owner, .. } => {
            Outcome::Scale { owner: owner.uid, scale: Scale::Unreadable(failure.message.into()) }
        }
        Request::Evict(eviction) => {
            Outcome::Eviction { eviction, answer: EvictionAnswer::Unanswered(failure) }
        }
        Request::Probe { probe, at } => Outcome::Probe { probe, at, verdict: Err(failure) },
        Request::Job(request) => Outcome::Job { name: request.job.name, view: Err(failure) },
        Request::HandOverLease { .. } => Outcome::HandedOver,
    };
    deliver_outcome(world, process, life, outcome);
}

fn deliver_outcome(world: &mut WorldState, process: usize, life: u32, outcome: Outcome) {
    if !world.is_running(process, life) {
        return;
    }
    if let Outcome::Eviction { eviction, answer } = &outcome {
        let accepted = matches!(answer, EvictionAnswer::Accepted);
        world.record(TraceEvent::EvictionConcluded { process, eviction: eviction.clone(), accepted });
    }
    let moment = world.clocks(process);
    if let Some(concluding) = world.processes.get_mut(process) {
        concluding.reconciler.conclude(outcome, moment);
    }
    send_requests(world, process);
    stop_if_answered(world, process);
}

/// Starts the requests that a process wants to send, and schedules its next decision.
pub(super) fn send_requests(world: &mut WorldState, process: usize) {
    let Some(attended) = world.processes.get_mut(process) else { return };
    let life = attended.life;
    let requests = attended.reconciler.take_requests();
    let decide_at = next_tick(attended.reconciler.decide_at(), world.timing.tick);
    let started = attended.started;
    for request in requests {
        begin(world, process, request);
    }
    let wait = jiff::SignedDuration::try_from(decide_at).unwrap_or(jiff::SignedDuration::MAX);
    let at = started.saturating_add(wait).unwrap_or(Timestamp::MAX).max(world.now);
    let Some(attended) = world.processes.get_mut(process) else { return };
    if attended.deciding_at != Some(at) {
        attended.deciding_at = Some(at);
        world.at(at, Event::Decide { process, life });
    }
}

/// Rounds a time up to a multiple of `tick`.
fn next_tick(time: Duration, tick: Duration) -> Duration {
    match time.as_nanos().checked_next_multiple_of(tick.as_nanos()).map(u64::try_from) {
        Some(Ok(nanos)) => Duration::from_nanos(nanos),
        _ => time,
    }
}

/// Returns the object and version that a request changes or lists, such as `node a at version 7`.
fn target(request: &Request) -> Option<String> {
    let plan = |plan: &ObjectMeta| {
        let name = plan.name.as_deref();
        let version = plan.resource_version.as_deref();
        format!("plan {} at version {}", name.unwrap_or_default(), version.unwrap_or_default())
    };
    Some(match request {
        Request::WriteStatus(write) => format!("status of {}", plan(&write.plan.metadata)),
        Request::AddFinalizer(of) | Request::RemoveFinalizer(of) => format!("finalizers of {}", plan(of)),
        Request::MarkEnded { plan: of, .. } => format!("end of {}", plan(of)),
        Request::PatchNode { node, patch, .. } => {
            let version = patch.pointer("/0/value").and_then(Value::as_str).unwrap_or_default();
            format!("node {node} at version {version}")
        }
        Request::Evict(eviction) => format!("eviction of {}", eviction.uid),
        Request::ListPods { node, .. } => format!("pods of {node}"),
        Request::Delete(deletion) => format!("deletion of {}", deletion.uid),
        Request::PatchPod(patch) => format!("{} {}", patch.uid, patch.step.name()),
        Request::ListPlans
        | Request::ReadScale { .. }
        | Request::CheckPermission { .. }
        | Request::Probe { .. }
        | Request::Job(_)
        | Request::HandOverLease { .. } => {
            return None;
        }
    })
}

fn finalizer(written: Result<Option<Arc<DrainPlan>>, Refused>) -> Response {
    written.map_or_else(Response::Refused, Response::Plan)
}
