//! What the model of Karpenter remembers and reports.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::cluster::{Machine, Node, Pod, REMOVAL_TAINTS, Text};
use drainplan_planner::planner::PoolBudget;
use foldhash::HashMap;
use jiff::Timestamp;

use super::setup::Delay;

/// The taint of a node that Karpenter has taken.
pub(super) const DISRUPTED: &str = REMOVAL_TAINTS[1];

/// How Karpenter answers a drift, beyond what its NodePools and NodeClaims say.
#[derive(Debug, Clone, Copy)]
pub struct Drift {
    /// How long a machine with the present image takes to join.
    pub joins: Delay,
    /// How many nodes it takes at once. `None` follows the budgets of each NodePool that is known, and has no limit for the others.
    pub at_once: Option<usize>,
    /// Replaces the `terminationGracePeriod` of all nodes.
    pub timeout: Option<Duration>,
    /// The wait between the end of a drain and the end of the machine.
    pub pause: Duration,
}

/// What Karpenter knows, and what it is doing.
#[derive(Debug)]
pub(super) struct KarpenterState {
    pub drift: Drift,
    pub drifted: BTreeMap<Text, Timestamp>,
    /// The drifted nodes that it has not taken, in the order in which it tries them.
    pub waiting: Vec<Text>,
    /// When it takes each of them, whatever holds it.
    pub expiring: BTreeSet<(Timestamp, Text)>,
    pub awaits_expiry_until: Timestamp,
    /// In the order of their start.
    pub commands: Vec<(Arc<Node>, Stage)>,
    pub pools: BTreeMap<Text, PoolState>,
    /// The pods for whose replacements it counts on a node, by that node.
    pub expected: BTreeMap<Text, Vec<Arc<Pod>>>,
    /// How many machines it has started.
    pub machines: usize,
    /// When it looks for a node to take, unless only a change of the cluster can give it one.
    pub next_poll: Option<Timestamp>,
    pub last_poll: Timestamp,
    pub due: Option<Timestamp>,
    /// Whether its NodeClaims have changed since the processes were told.
    pub has_news: bool,
    pub reports: Vec<Report>,
}

/// The replacement of one node.
#[derive(Debug)]
pub(super) enum Stage {
    Starting {
        machine: Machine,
        joins: Delay,
    },
    Draining(Drain),
    /// The node is empty, and its machine ends at this time.
    Ending(Timestamp),
}

#[derive(Debug)]
pub(super) struct Drain {
    pub began: Timestamp,
    pub deadline: Option<Timestamp>,
    /// All pods that the node had to lose.
    pub pods: Vec<Arc<Pod>>,
    /// Until then it does nothing, unless its node or one of its PDBs changes.
    pub idle_until: Timestamp,
    pub has_forced: bool,
}

/// What has changed in a NodePool, and its budgets.
#[derive(Debug, Default)]
pub(super) struct PoolState {
    /// The zones in which it can start machines.
    pub zones: BTreeSet<Text>,
    pub nodes: usize,
    /// How much more than at the start its nodes have of each resource that it limits.
    pub added: HashMap<Text, i128>,
    pub budgets: Vec<PoolBudget>,
    /// The node that has ended last. A pool without nodes gets one like it for a Pending pod.
    pub last_ended: Option<Node>,
}

/// Something that Karpenter has done to a node.
#[derive(Debug, Clone)]
pub enum Report {
    DrainBegan(Text),
    /// These pods, of all that the node had to lose, are about to end although their budget or their annotation forbids it.
    Forces {
        node: Text,
        began: Timestamp,
        pods: Vec<Arc<Pod>>,
        forced: Vec<Arc<Pod>>,
    },
    DrainEnded(Text),
    MachineEnded,
}

/// What keeps Karpenter from a node.
#[derive(Debug, Clone)]
pub enum Hold {
    /// The Node has the annotation `do-not-disrupt`.
    Node,
    /// Its NodeClaim has never been initialized.
    Uninitialized,
    /// A pod has the annotation `do-not-disrupt`.
    Pod(Arc<Pod>),
    Budget(Arc<Pod>),
    /// Karpenter's own scheduler finds no place for the pod.
    Unplaceable(Arc<Pod>, Unplaceable),
    /// A disruption budget of the NodePool allows no node, ever.
    PoolBudget,
    /// These nodes use up that budget.
    UnreadyNodes(Vec<Text>),
    /// The NodePool may not have more of this resource.
    Limit(Text),
    /// The NodePool is not Ready, so it starts no machine.
    UnreadyPool,
    /// A new machine takes longer than Karpenter waits.
    SlowMachine,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unplaceable {
    /// Its spec or a CSI volume names the node.
    Tied,
    /// It selects a label, or does not tolerate a taint, of the NodePool's new nodes.
    Selector,
    /// Its volumes, its topology spread or its affinity to other pods allow no zone of the NodePool.
    Topology,
    /// The requirements of the NodePool allow no machine that is large enough.
    Size,
    ResourceClaims,
    /// It must run beside the pod of a DaemonSet, which a node that is only planned lacks.
    DaemonSet,
}
