//! How the nodes of a pool are replaced, as a value. `strategies/` has the values of each provider.

use drainplan_model::api::IntOrPercent;

/// When a provider adds nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NewNodes {
    /// One in each zone comes first. Then all old nodes are cordoned, and each deleted one is replaced.
    InEachZone,
    /// None comes first. All old nodes are cordoned, and each deleted one is replaced before the next drain.
    AfterEach,
    /// One zone follows the other. So many old nodes at a time return with a new image, and each other one gets a new node first.
    BeforeEach { in_place: InPlace, is_awaited: bool },
    /// Some come first. Each drained node returns with a new image, and the additional nodes are drained last.
    Temporary,
    /// None comes first. Each node returns with a new image.
    Never,
    /// An old node waits for a new one only if the other nodes lack room. Its drain begins only while nothing protects its pods.
    WhenNeeded,
    /// All old nodes are cordoned, and drained in batches. They end together, so many seconds after the last batch.
    Pool { successor: Successor, soak: i64 },
}

/// When the pool comes that takes the place of another one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Successor {
    Before,
    After,
    Never,
}

/// What a provider does when the drain of a node reaches its time limit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AtLimit {
    Fails,
    /// The node stays cordoned, and the others go on while no more nodes than these are blocked. The upgrade fails all the same.
    Quarantines {
        most: IntOrPercent,
    },
    ForcesPods,
    /// The next batch begins, and the drain goes on until the old pool ends. No document promises that a batch is awaited at all.
    GoesOn,
}

/// Why nobody evicts the pods before their machine ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NoDrain {
    pub why: &'static str,
    pub remedy: &'static str,
}

/// The steps of an upgrade, with their numbers. Times are in seconds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Strategy {
    /// The provider's own word for it.
    pub name: &'static str,
    pub new_nodes: NewNodes,
    /// How many nodes are drained at once. A share is rounded up, and is at least one node.
    pub at_once: IntOrPercent,
    /// While the real number is unknown: the percentage that a common tool sets instead, and that tool.
    pub common_percent: Option<(usize, &'static str)>,
    /// The provider drains no more nodes at once, whatever these say.
    pub most_at_once: Option<usize>,
    pub no_drain: Option<NoDrain>,
    /// How long the drain of a node may take. Karpenter reads that from each NodeClaim.
    pub timeout: Option<i64>,
    pub at_limit: AtLimit,
    /// The wait after each drain, or after each batch.
    pub pause: i64,
    /// How users get a longer limit, if they can.
    pub longer_timeout: Option<&'static str>,
    /// Whether the provider counts a pod that comes back to its cordoned node as a failure.
    pub fails_for_returning_pods: bool,
    pub source: &'static str,
}

/// How many of the nodes in progress get no new node first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InPlace {
    All,
    AtMost(usize),
}

impl InPlace {
    /// Returns how many of so many nodes that is.
    pub fn of(self, nodes: usize) -> usize {
        match self {
            Self::All => nodes,
            Self::AtMost(most) => most.min(nodes),
        }
    }
}

impl Strategy {
    /// Returns the values that most strategies share: one node at a time, and no pause.
    pub(crate) fn new(name: &'static str, new_nodes: NewNodes, source: &'static str) -> Self {
        Self {
            name,
            new_nodes,
            at_once: IntOrPercent::Int(1),
            common_percent: None,
            most_at_once: None,
            no_drain: None,
            timeout: None,
            at_limit: AtLimit::ForcesPods,
            pause: 0,
            longer_timeout: None,
            fails_for_returning_pods: false,
            source,
        }
    }

    /// Returns the steps in which all nodes of a pool end at once.
    pub(crate) fn of_deletion(successor: Successor, source: &'static str) -> Self {
        let name = if successor == Successor::Never { "deletion" } else { "replacement" };
        Self { at_once: percent(100), ..Self::new(name, NewNodes::Pool { successor, soak: 0 }, source) }
    }

    /// Returns these steps with the numbers of another strategy, as far as they mean the same in both.
    pub(crate) fn with_numbers_of(&self, other: Option<&Self>) -> Self {
        let has_batches = |of: &Self| matches!(of.new_nodes, NewNodes::Pool { .. });
        match other {
            Some(other) if other.name == self.name => other.clone(),
            Some(other) if !has_batches(self) && !has_batches(other) => {
                Self { name: self.name, new_nodes: self.new_nodes, ..other.clone() }
            }
            _ => self.clone(),
        }
    }

    pub(crate) fn adds_nodes_first(&self) -> bool {
        match self.new_nodes {
            NewNodes::InEachZone | NewNodes::Temporary | NewNodes::WhenNeeded => true,
            NewNodes::AfterEach | NewNodes::Never => false,
            NewNodes::BeforeEach { in_place, .. } => in_place != InPlace::All,
            NewNodes::Pool { successor, .. } => successor == Successor::Before,
        }
    }

    pub(crate) fn drains(&self) -> bool {
        self.no_drain.is_none()
    }
}

pub(crate) fn percent(percent: u8) -> IntOrPercent {
    IntOrPercent::Percent(format!("{percent}%"))
}
