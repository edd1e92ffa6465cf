//! The messages that wait for the receiver. They keep their order, but those about single nodes give way to all others.

use std::collections::VecDeque;

use super::message::ChatMessage;

/// How many messages of each kind may wait.
pub const MAX_QUEUED: usize = 100;
/// How many messages about single nodes may stay ahead of another one.
const MAX_AHEAD: usize = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Routine,
    Important,
}

#[derive(Default)]
pub struct Queue(VecDeque<(Kind, ChatMessage)>);

impl Queue {
    /// Returns false if there is no room.
    pub fn push(&mut self, kind: Kind, message: ChatMessage) -> bool {
        if kind == Kind::Important && self.count(Kind::Routine) > MAX_AHEAD {
            self.0.retain(|(kind, _)| *kind == Kind::Important);
        }
        let has_room = self.count(kind) < MAX_QUEUED;
        if has_room {
            self.0.push_back((kind, message));
        }
        has_room
    }

    pub fn pop(&mut self) -> Option<(Kind, ChatMessage)> {
        self.0.pop_front()
    }

    pub fn count(&self, wanted: Kind) -> usize {
        self.0.iter().filter(|(kind, _)| *kind == wanted).count()
    }
}
