//! The answer of a closed gate. It says all that the rest of the planner needs to know about the gate.

use drainplan_model::api::{Message, NodeReason};
use jiff::Timestamp;

/// Why a node may not go on now.
#[derive(Debug, Clone, PartialEq)]
pub struct Hold {
    pub reason: NodeReason,
    pub message: Message,
    pub scope: Scope,
    pub ends: Ends,
    /// Whether the node is still one of the next ones, which get the pending taint.
    pub is_upcoming: bool,
    /// Whether the workers of an upgrade wait, if the node belongs to the control plane.
    pub delays_workers: bool,
    /// Whether the plans that come later in turn must not prolong the wait.
    pub keeps_turn: bool,
    /// The message for a node that fails with this hold, if `message` would no longer be true.
    pub if_failed: Option<Message>,
}

/// Which nodes a hold is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// The node only waits for its turn. A hold of the whole plan says more, and replaces this one.
    Turn,
    /// The node itself cannot be taken. The status lists it, and the plan goes on with the others.
    Unavailable,
    /// Only this node waits, for example for other nodes. Later nodes may pass it.
    Node,
    /// The plan waits for room or for pods. Another node may fit, but not one that has to come later, such as one of the next zone.
    NodeAndLater,
    /// All nodes wait for the same thing.
    Plan,
}

/// How a hold ends. The best prospect comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ends {
    /// At this time, if nothing goes wrong.
    At(Timestamp),
    /// By a deadline that the awaited objects cannot move. Without such a deadline the plan could wait for ever.
    ByItself,
    /// Perhaps not without help. The plan idles, and fails its pending nodes in the end.
    Uncertain,
    /// When somebody changes something. The plan idles, and is Stalled if no node has a better prospect.
    ByChange,
    /// The node fails as soon as no other node has a better prospect.
    Never,
}

/// When a gate is asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Moment {
    /// A preflight checks a node.
    Preflight,
    /// The plan waits, and its node has passed the preflight. What would hold the node in the next run?
    Rehearsal,
    /// The plan chooses its next nodes.
    Choice,
    /// The node is one of the next, and no slot is free. The answer only explains its wait.
    Queue,
    /// A slot is free for the node.
    Start,
    /// The node is empty, and its maintenance would begin, or be requested.
    Maintenance,
}

impl Hold {
    pub fn new(reason: NodeReason, scope: Scope, ends: Ends, message: impl Into<Message>) -> Self {
        Self {
            reason,
            message: message.into(),
            scope,
            ends,
            is_upcoming: true,
            delays_workers: true,
            keeps_turn: false,
            if_failed: None,
        }
    }
}

impl Ends {
    /// Returns the time of the end, if it is known.
    pub fn at(self) -> Option<Timestamp> {
        if let Self::At(at) = self { Some(at) } else { None }
    }

    /// Returns `ByItself` if the awaited thing has a deadline, and `Uncertain` if not.
    pub fn by_itself_if(has_deadline: bool) -> Self {
        if has_deadline { Self::ByItself } else { Self::Uncertain }
    }
}
