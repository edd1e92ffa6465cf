//! What the [`Reconciler`] remembers between two decisions.

use drainplan_explain::memory::Memory;
use drainplan_model::cluster::{Cluster, Text};
use foldhash::{HashMap, HashSet};

use super::eviction_pace::EvictionPace;
use super::lease_handover::LeaseHandover;
use super::plans::{PlanStore, PlansRead};
use super::random::Random;
use super::scale_reads::ScaleReads;
use super::status_writes::StatusWrites;
use super::tasks::Tasks;
use super::timing::{DecisionTimer, TaintRateLimit};
use super::watch_freshness::WatchFreshness;
use crate::planner::{Cache, Request, Settings};

/// The bookkeeping of a controller.
#[derive(Debug)]
pub struct Reconciler {
    pub(super) cluster: Cluster,
    pub(super) memory: Memory,
    pub(super) plans: PlanStore,
    /// What the next decision can reuse.
    pub(super) cache: Cache,
    pub(super) settings: Settings,
    pub(super) plans_read: PlansRead,
    pub(super) handover: LeaseHandover,
    pub(super) timer: DecisionTimer,
    pub(super) pod_watch: WatchFreshness,
    /// The kinds whose watch has failed, and has not proved yet that it is current again.
    pub(super) interrupted_watches: HashSet<&'static str>,
    pub(super) tasks: Tasks,
    pub(super) random: Random,
    /// Requests that nobody has taken yet.
    pub(super) requests: Vec<Request>,
    /// How many requests were taken and have no outcome.
    pub(super) in_progress: usize,
    pub(super) taint_rate: TaintRateLimit,
    pub(super) eviction_pace: EvictionPace,
    pub(super) scale_reads: ScaleReads,
    pub(super) status_writes: StatusWrites,
    /// Nodes that are being claimed or tainted, with the uid of the plan. A taint belongs to no plan.
    pub(super) claims: HashMap<Text, Option<String>>,
    /// The direct owners, such as a ReplicaSet, of pods whose eviction has no answer, by the uid of the pod. The pod may
    /// be gone before the answer.
    pub(super) owners_of_evictions: HashMap<Text, Text>,
}
