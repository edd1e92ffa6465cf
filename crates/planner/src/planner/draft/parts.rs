//! The parts of a draft that the steps fill in.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::api::Problem;
use drainplan_model::cluster::Text;
use jiff::Timestamp;

use super::evictable_pods::EvictablePods;
use super::foreseen::Foreseen;
use super::hold::Hold;
use crate::planner::decision::request::Request;
use crate::planner::needs::selection::{RemainingNodes, Selection};
use crate::planner::needs::survey::Survey;

/// The nodes of a plan.
#[derive(Default)]
pub struct Targets {
    pub selection: Arc<Selection>,
    /// Which nodes need maintenance, with `nodes.when` or `repeat: WhenNeeded`.
    pub needs: Option<Arc<Survey>>,
    /// The selected nodes that are pending or listed in the status.
    pub remaining: Arc<RemainingNodes>,
    /// How many nodes the plan has, deleted ones included.
    pub total: usize,
}

/// The pods of the nodes that were checked.
pub type EvictableByNode = BTreeMap<Text, EvictablePods>;

/// What the pending nodes of a plan wait for.
#[derive(Default)]
pub struct Waiting {
    /// Why some pending nodes are not started.
    pub holds: BTreeMap<Text, Hold>,
    /// Why all other pending nodes are not started.
    pub others: Option<Hold>,
    /// The first node that waits to be started.
    pub next_node: Option<Text>,
    /// The next nodes that nothing blocks.
    pub upcoming: Vec<Text>,
    /// When the pending nodes fail, if the plan has been idling for some time.
    pub fails_at: Option<Timestamp>,
}

impl Waiting {
    /// Starts no node now, for this reason.
    pub fn hold_all(&mut self, hold: Hold) {
        self.holds.clear();
        self.others = Some(hold);
        self.upcoming.clear();
    }
}

/// What only the report needs.
#[derive(Default)]
pub struct Notes {
    pub preflight: Preflight,
    /// What a preflight or a rehearsal says about the next run.
    pub foreseen: Foreseen,
    /// The warnings about the spec and the present. Each decision derives them anew.
    pub problems: Vec<Problem>,
}

/// How far a preflight has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Preflight {
    #[default]
    NotRun,
    /// The API server has not answered all questions yet.
    Incomplete,
    Complete,
    /// The preflight ran recently; its status is reused.
    Reused,
}

/// What a plan does now.
#[derive(Default)]
pub struct Actions {
    /// The nodes to empty, in the order of the plan.
    pub draining: Vec<DrainingNode>,
    /// The uids of pods that are not evicted before the next status is written.
    pub pods_awaiting_status: BTreeSet<Text>,
    /// The nodes whose turn it is to be replaced by Karpenter.
    pub offered: Vec<Text>,
    pub requests: Vec<Request>,
}

/// A node to empty.
pub struct DrainingNode {
    pub node: Text,
    /// When the node was started.
    pub since: Timestamp,
    /// Whether evictions may begin: the node is claimed, and the next nodes have the pending taint or the node was started two
    /// seconds ago. Until then the node only keeps its place before nodes that were started later.
    pub is_prepared: bool,
}
