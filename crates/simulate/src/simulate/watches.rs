//! Watches: one ordered stream of events for each kind and process, with delays.

use std::sync::Arc;
use std::time::Duration;

use drainplan_model::cluster::{Object, ObjectEvent, ObjectKind};
use drainplan_planner::reconciler::{ObservedPlan, PlanChange};
use jiff::Timestamp;

use super::calls::send_requests;
use super::karpenter;
use super::owners::owner_objects;
use super::process::{Message, Stream, Watch};
use super::state::{Event, WorldState, within};
use super::store::StoredChange;

/// How many delivered events can be repeated.
const REPEATABLE: usize = 8;

/// Sends a change to the watches of all processes.
pub(super) fn broadcast(world: &mut WorldState, change: &StoredChange) {
    let stream = stream_of(change);
    for process in 0..world.processes.len() {
        let broken = watch(world, process, stream).is_none_or(|watch| watch.broken_since.is_some());
        if !broken {
            send(world, process, stream, Message::Changed(change.clone()));
        }
    }
}

pub(super) fn watch(world: &mut WorldState, process: usize, stream: Stream) -> Option<&mut Watch> {
    world.processes.get_mut(process)?.watches.get_mut(&stream)
}

pub(super) fn send(world: &mut WorldState, process: usize, stream: Stream, message: Message) {
    let now = world.now;
    let span = world.timing.watch;
    let Some(life) = world.processes.get(process).map(|process| process.life) else { return };
    let Some(watch) = watch(world, process, stream) else { return };
    let delay = within(&mut watch.random, span);
    let at = later(now, delay).max(watch.last).max(watch.stalled_until);
    watch.last = at;
    watch.pending.push_back((now, message));
    world.at(at, Event::Deliver { process, life, stream });
}

/// Delivers the next event of a watch.
pub(super) fn deliver(world: &mut WorldState, process: usize, life: u32, stream: Stream) {
    let now = world.now;
    if !world.is_running(process, life) {
        return;
    }
    let Some(watch) = watch(world, process, stream) else { return };
    if watch.stalled_until > now {
        let at = watch.stalled_until;
        world.at(at, Event::Deliver { process, life, stream });
        return;
    }
    let Some((at, message)) = watch.pending.pop_front() else { return };
    if matches!(message, Message::Changed(_)) {
        watch.delivered.push_back((at, message.clone()));
        if watch.delivered.len() > REPEATABLE {
            watch.delivered.pop_front();
        }
    }
    if matches!(message, Message::CaughtUp) {
        watch.is_interrupted = false;
        watch.caught_up_at = Some(now);
    }
    world.count_step();
    take_in(world, process, stream, message);
}

fn take_in(world: &mut WorldState, process: usize, stream: Stream, message: Message) {
    let moment = world.clocks(process);
    let Some(process_) = world.processes.get_mut(process) else { return };
    match stream {
        _ if matches!(message, Message::CaughtUp) => {
            process_.reconciler.watch_caught_up(stream.kind(), moment);
        }
        Stream::Plans => {
            let Some(change) = plan_change(message) else { return };
            process_.reconciler.observe_plan(change, moment);
        }
        Stream::Objects(kind) => {
            let Some(change) = object_change(kind, message) else { return };
            process_.reconciler.observe(change, moment);
        }
    }
    send_requests(world, process);
}

/// Starts a watch again with a list.
pub(super) fn relist(world: &mut WorldState, process: usize, life: u32, stream: Stream) {
    if !world.is_running(process, life) {
        return;
    }
    if world.is_cut_off(process) {
        world.after(Duration::from_secs(1), Event::Relist { process, life, stream });
        return;
    }
    // The process starts the list itself, so this event has no delay.
    if stream == Stream::Plans {
        karpenter::tell(world, process);
    }
    take_in(world, process, stream, Message::Listing);
    let listed = listed(world, stream).into_iter().map(Message::Listed);
    let mut list: Vec<Message> = listed.chain([Message::Complete]).collect();
    let Some(watch) = watch(world, process, stream) else { return };
    list.extend(watch.is_interrupted.then_some(Message::CaughtUp));
    let behind_since = watch.broken_since.take();
    watch.pending.clear();
    watch.delivered.clear();
    for message in list {
        send(world, process, stream, message);
    }
    // Until the list arrives, the process knows as little as before.
    if let (Some(since), Some(watch)) = (behind_since, self::watch(world, process, stream)) {
        watch.pending.iter_mut().for_each(|(at, _)| *at = since);
    }
}

fn listed(world: &WorldState, stream: Stream) -> Vec<StoredChange> {
    let cluster = world.store.cluster();
    let object = |object: Object| StoredChange::Applied(Arc::new(object));
    let kind = match stream {
        Stream::Plans => return world.store.plans().cloned().map(StoredChange::PlanApplied).collect(),
        Stream::Objects(kind) => kind,
    };
    match kind {
        ObjectKind::Node => cluster.nodes().map(|node| object(Object::Node((**node).clone()))).collect(),
        ObjectKind::Namespace => {
            world.store.namespaces().map(|namespace| object(Object::Namespace(namespace.clone()))).collect()
        }
        ObjectKind::Pod => world.store.pods().map(|pod| object(Object::Pod(Arc::clone(pod)))).collect(),
        ObjectKind::PodDisruptionBudget => {
            world.store.budgets().map(|budget| object(Object::Pdb((**budget).clone()))).collect()
        }
        ObjectKind::VolumeAttachment => {
            world.store.attachments().into_iter().map(|of| object(Object::VolumeAttachment(of))).collect()
        }
        _ => owner_objects(world).into_iter().filter(|owner| owner.kind() == kind).map(object).collect(),
    }
}

/// Returns the watch that reports a change.
fn stream_of(change: &StoredChange) -> Stream {
    match change {
        StoredChange::Applied(object) | StoredChange::Deleted(object) => Stream::Objects(object.kind()),
        StoredChange::PlanApplied(_) | StoredChange::PlanDeleted(_) => Stream::Plans,
    }
}

fn later(now: Timestamp, wait: Duration) -> Timestamp {
    jiff::SignedDuration::try_from(wait)
        .ok()
        .and_then(|wait| now.checked_add(wait).ok())
        .unwrap_or(Timestamp::MAX)
}

fn plan_change(message: Message) -> Option<PlanChange> {
    let seen = |change: StoredChange| match change {
        StoredChange::PlanApplied(plan) | StoredChange::PlanDeleted(plan) => {
            Some(ObservedPlan::Readable(plan))
        }
        StoredChange::Applied(_) | StoredChange::Deleted(_) => None,
    };
    Some(match message {
        Message::Listing => PlanChange::Listing,
        Message::Listed(change) => PlanChange::Listed(seen(change)?),
        Message::Complete => PlanChange::Complete,
        Message::CaughtUp => return None,
        Message::Changed(StoredChange::PlanDeleted(plan)) => PlanChange::Deleted {
            name: plan.metadata.name.clone().unwrap_or_default(),
            uid: plan.metadata.uid.clone(),
        },
        Message::Changed(change) => PlanChange::Applied(seen(change)?),
    })
}

fn object_change(kind: ObjectKind, message: Message) -> Option<ObjectEvent> {
    let raw = |change: StoredChange| match change {
        StoredChange::Applied(object) | StoredChange::Deleted(object) => Some(Object::clone(&object).into()),
        StoredChange::PlanApplied(_) | StoredChange::PlanDeleted(_) => None,
    };
    Some(match message {
        Message::Listing => ObjectEvent::ListStarted(kind),
        Message::Listed(change) => ObjectEvent::Listed(raw(change)?),
        Message::Complete => ObjectEvent::ListCompleted(kind),
        Message::CaughtUp => return None,
        Message::Changed(StoredChange::Deleted(object)) => {
            ObjectEvent::Deleted(raw(StoredChange::Deleted(object))?)
        }
        Message::Changed(change) => ObjectEvent::Applied(raw(change)?),
    })
}
