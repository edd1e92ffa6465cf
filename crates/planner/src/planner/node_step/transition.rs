//! The changes of a node's phase. Steps return a [`Next`], and only [`apply`] carries it out.

use drainplan_model::api::{Message, NodePhase, NodeReason, NodeStage, UnansweredNode, YieldedNode};
use drainplan_model::cluster::Text;
use jiff::Timestamp;

use crate::planner::stored::plan_state::{NodeState, PlanState};

/// What becomes of a node.
pub enum Next {
    /// Its drain begins.
    Start(NodeStage),
    /// It stays in its phase.
    Stay(Wait),
    /// It is empty, and its maintenance begins.
    Maintain(Wait),
    /// The plan is finished with it. The sentence says how its maintenance has ended.
    Done(Option<Message>),
    /// It needs no upgrade, and is done without a start.
    UpToDate(String),
    /// It stays cordoned, because its fault has outlasted a maintenance, or has come back.
    KeepOut(String),
    Fail(NodeReason, Message),
    /// Its Node object is gone, or somebody else has cordoned it. A machine that needs no reboot is done instead.
    Skip(NodeReason, Message),
    /// It is Pending again.
    Requeue(Requeue),
}

/// What a node in progress waits for.
pub struct Wait {
    pub stage: NodeStage,
    pub reason: Option<NodeReason>,
    pub message: Option<Message>,
}

/// Why a node is Pending again. Pending nodes have no state, so the status remembers two of the causes in lists of their own.
pub enum Requeue {
    /// The window has closed, the plan ends, a pod cannot move, the target version has changed, or the node is no longer the plan's.
    GivenUp,
    Deadlock(YieldedNode),
    SilentOperator(UnansweredNode),
}

impl Wait {
    /// An empty message means that the stage says all.
    pub fn new(stage: NodeStage, reason: impl Into<Option<NodeReason>>, message: impl Into<Message>) -> Self {
        Self { stage, reason: reason.into(), message: Some(message.into()).filter(|it| !it.is_empty()) }
    }
}

/// Puts a node into the state of its plan, in its next phase.
pub fn apply(plan: &mut PlanState, name: &Text, mut node: NodeState, next: Next, now: Timestamp) {
    let waiting = |phase, Wait { stage, reason, message }| (phase, Some(stage), reason, message);
    let (phase, stage, reason, message) = match next {
        Next::Start(stage) => (NodePhase::Draining, Some(stage), None, None),
        Next::Stay(wait) => waiting(node.phase, wait),
        Next::Maintain(wait) => waiting(NodePhase::Maintenance, wait),
        Next::Done(message) => (NodePhase::Done, None, None, message),
        Next::Fail(reason, message) => (NodePhase::Failed, None, Some(reason), Some(message)),
        Next::UpToDate(message) => (NodePhase::Done, None, Some(NodeReason::UpToDate), Some(message.into())),
        Next::KeepOut(message) => {
            (NodePhase::Done, None, Some(NodeReason::SignalReturned), Some(message.into()))
        }
        Next::Skip(reason @ NodeReason::UpToDate, message) => {
            (NodePhase::Done, None, Some(reason), Some(message))
        }
        Next::Skip(reason, message) => (NodePhase::Skipped, None, Some(reason), Some(message)),
        Next::Requeue(why) => {
            remember(plan, name, why);
            (NodePhase::Pending, None, None, None)
        }
    };
    debug_assert!(
        phase == node.phase || node.phase.successors().contains(&phase),
        "{:?} → {phase:?}",
        node.phase
    );
    if node.phase == NodePhase::Pending && reason != Some(NodeReason::NodeGone) {
        node.evicted = plan.restart(name);
        node.started_at = phase.is_in_progress().then_some(now);
    }
    node.finished_at = phase.has_ended().then_some(now);
    node.phase = phase;
    node.stage = stage;
    node.reason = reason;
    node.message = message;
    if phase == NodePhase::Pending {
        plan.nodes.remove(name);
    } else {
        plan.replace_done(name, node);
    }
}

fn remember(plan: &mut PlanState, name: &str, why: Requeue) {
    match why {
        Requeue::GivenUp => {}
        Requeue::Deadlock(node) => {
            plan.yielded.retain(|other| other.name != name);
            plan.yielded.push(node);
        }
        Requeue::SilentOperator(node) => {
            plan.unanswered.retain(|other| other.name != name);
            plan.unanswered.push(node);
        }
    }
}
