//! Faults of watches: events are late, lost or repeated.

use std::time::Duration;

use drainplan_model::cluster::Text;
use jiff::Timestamp;

use super::pending::FaultEvent;
use super::processes::partition;
use crate::simulate::process::{Message, Stream, Watch};
use crate::simulate::setup::Span;
use crate::simulate::state::{Event, WorldState};
use crate::simulate::store::StoredChange;
use crate::simulate::watches::{send, watch};

/// How long a watch waits between two attempts.
const BACKOFF: Span = Span { least: Duration::from_millis(200), most: Duration::from_secs(5) };

pub(super) fn stall_watch(world: &mut WorldState, process: usize, stream: Stream, wait: Duration) {
    let until = world.later(wait);
    if let Some(watch) = watch(world, process, stream) {
        watch.stall(until);
        world.count_fault("watch events late");
    }
}

pub(super) fn break_watch(world: &mut WorldState, process: usize, stream: Stream, wait: Duration) {
    let now = world.now;
    let Some(life) = world.processes.get(process).map(|process| process.life) else { return };
    let Some(watch) = watch(world, process, stream) else { return };
    if watch.broken_since.is_some() {
        return;
    }
    watch.broken_since = Some(watch.behind_since(now));
    watch.pending.clear();
    world.count_fault("watch broken, events missed");
    world.after(wait, Event::Relist { process, life, stream });
}

/// Lets a watch fail. After a while it continues from its last version.
pub(super) fn fail_watch(world: &mut WorldState, process: usize, stream: Stream, wait: Duration) {
    let Some(life) = world.processes.get(process).map(|process| process.life) else { return };
    interrupt(world, process, stream);
    stall_watch(world, process, stream, wait);
    world.after(wait, Event::Fault(FaultEvent::Resume { process, life, stream }));
}

/// Ends the failure of a watch. It has caught up when the events until now have arrived.
pub(super) fn resume_watch(world: &mut WorldState, process: usize, life: u32, stream: Stream) {
    let now = world.now;
    if !world.is_running(process, life) {
        return;
    }
    // A broken watch catches up by its list.
    let continues = |watch: &&mut Watch| watch.is_interrupted && watch.broken_since.is_none();
    let Some(until) = watch(world, process, stream).filter(continues).map(|watch| watch.stalled_until) else {
        return;
    };
    if until > now {
        world.at(until, Event::Fault(FaultEvent::Resume { process, life, stream }));
    } else {
        send(world, process, stream, Message::CaughtUp);
    }
}

/// Takes the API server away from all processes. Afterwards it knows none of their versions, and each watch lists again when its
/// own backoff is over.
pub(super) fn restart_server(world: &mut WorldState, away: Duration) {
    world.count_fault("API server restarted");
    for process in 0..world.processes.len() {
        partition(world, process, away);
        for stream in Stream::all() {
            let wait = away + world.random_delay("backoff", BACKOFF);
            interrupt(world, process, stream);
            break_watch(world, process, stream, wait);
        }
    }
}

/// Lets a process notice that a watch has failed.
fn interrupt(world: &mut WorldState, process: usize, stream: Stream) {
    let Some(process) = world.processes.get_mut(process) else { return };
    let Some(watch) = process.watches.get_mut(&stream) else { return };
    watch.is_interrupted = true;
    watch.pending.retain(|(_, message)| !matches!(message, Message::CaughtUp));
    process.reconciler.watch_interrupted(stream.kind());
}

pub(super) fn repeat_watch(world: &mut WorldState, process: usize, stream: Stream, events: usize) {
    let now = world.now;
    let Some(life) = world.processes.get(process).map(|process| process.life) else { return };
    let Some(watch) = watch(world, process, stream) else { return };
    if watch.broken_since.is_some() {
        return;
    }
    let skip = watch.delivered.len().saturating_sub(events);
    // A watch does not repeat events of objects that it has reported as deleted.
    let gone: Vec<Text> = watch.delivered.iter().filter_map(|(_, message)| message.ended()).collect();
    let lasts = |(_, message): &&(Timestamp, Message)| message.uid().is_some_and(|uid| !gone.contains(&uid));
    let again: Vec<(Timestamp, Message)> = watch.delivered.iter().skip(skip).filter(lasts).cloned().collect();
    // They arrive before the events that are still pending.
    for message in again.iter().rev() {
        watch.pending.push_front(message.clone());
    }
    for _ in &again {
        world.at(now, Event::Deliver { process, life, stream });
        world.count_fault("watch events repeated");
    }
}

impl Watch {
    /// Delays all events until a time.
    pub(super) fn stall(&mut self, until: Timestamp) {
        self.stalled_until = self.stalled_until.max(until);
    }
}

impl Message {
    /// Returns the uid of its object.
    fn uid(&self) -> Option<Text> {
        let (Self::Listed(change) | Self::Changed(change)) = self else { return None };
        match change {
            StoredChange::Applied(object) | StoredChange::Deleted(object) => Some(object.uid()),
            StoredChange::PlanApplied(plan) | StoredChange::PlanDeleted(plan) => {
                plan.metadata.uid.as_deref().map(Text::from)
            }
        }
    }

    /// Returns the uid of its object if that was deleted.
    fn ended(&self) -> Option<Text> {
        let ends = matches!(self, Self::Changed(StoredChange::Deleted(_) | StoredChange::PlanDeleted(_)));
        if ends { self.uid() } else { None }
    }
}
