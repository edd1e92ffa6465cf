//! Faults of watches: events are late, lost or repeated.

use std::time::Duration;

use jiff::Timestamp;

use crate::cluster::Text;
use crate::simulate::process::{Message, Stream, Watch};
use crate::simulate::state::{Event, WorldState};
use crate::simulate::store::StoredChange;
use crate::simulate::watches::watch;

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
        self.uid().filter(|_| ends)
    }
}
