//! The pods of one node, and why each waits.

use std::cmp::Reverse;
use std::sync::{Arc, OnceLock};

use drainplan_explain::budget;
use drainplan_explain::explain::{Judgement, Treatment, Wait};
use drainplan_explain::memory::Memory;
use drainplan_model::api::{Message, Outlook, PodPolicy, Reason, WaitingPod, compose};
use drainplan_model::cluster::{Cluster, OwnerRef, Pod, Text};

use crate::planner::messages;

/// The pods that must leave a node, by namespace and name.
#[derive(Debug, Clone, Default)]
pub struct EvictablePods {
    pub pods: Vec<JudgedPod>,
    /// More pods, of which only the numbers are kept.
    others: PodNumbers,
}

/// How many pods must leave, how many of them are terminating, and how many would be evicted.
#[derive(Debug, Clone, Copy, Default)]
pub struct PodNumbers {
    pub left: usize,
    pub terminating: usize,
    pub evicted: usize,
}

/// A pod, and why it waits.
#[derive(Debug, Clone)]
pub struct JudgedPod {
    pub pod: Arc<Pod>,
    pub judgement: Arc<Judgement>,
    /// The pod is held, and will be deleted at the deadline of the node.
    pub is_deleted_at_deadline: bool,
}

impl EvictablePods {
    /// Returns the pods of a node that must leave.
    pub fn new(pods: Vec<JudgedPod>) -> Self {
        Self { pods, others: PodNumbers::default() }
    }

    /// Returns pods of which only the numbers are known.
    pub fn counted(numbers: PodNumbers) -> Self {
        Self { pods: Vec::new(), others: numbers }
    }

    /// Whether the API server has answered all questions about these pods: permissions, and scales of owners.
    pub fn is_complete(&self, cluster: &Cluster, memory: &Memory) -> bool {
        let was_read = |(_, owner): &(Text, OwnerRef)| cluster.scale(&owner.uid).is_some();
        let is_complete = |JudgedPod { pod, judgement, .. }: &JudgedPod| {
            memory.permissions.of(&pod.namespace).is_some()
                && (!judgement.moved_by_surge || memory.surge_permissions.of(&pod.namespace).is_some())
                && (!judgement.is_restarted || memory.delete_permissions.of(&pod.namespace).is_some())
                && judgement.unread_scales.iter().all(was_read)
        };
        self.to_evict().all(is_complete)
    }

    /// Returns how many pods must leave.
    pub fn left(&self) -> usize {
        self.others.left + self.pods.len()
    }

    /// Returns how many pods would be evicted.
    pub fn evictions(&self) -> usize {
        let is_evicted = |judged: &&JudgedPod| judged.judgement.treatment == Treatment::Evict;
        self.others.evicted + self.pods.iter().filter(is_evicted).count()
    }

    /// Returns the pods that the plan has yet to evict.
    pub fn to_evict(&self) -> impl Iterator<Item = &JudgedPod> {
        self.pods
            .iter()
            .filter(|judged| judged.judgement.treatment == Treatment::Evict && !judged.pod.terminating())
    }

    /// Counts the pods.
    pub fn numbers(&self, memory: &Memory) -> PodNumbers {
        let is_terminating =
            |judged: &&JudgedPod| judged.pod.terminating() || memory.evictions.is_deleted(&judged.pod.uid);
        PodNumbers {
            left: self.left(),
            terminating: self.others.terminating + self.pods.iter().filter(is_terminating).count(),
            evicted: self.evictions(),
        }
    }

    /// Keeps only the numbers of pods that do not wait.
    pub fn forget_others(&mut self, memory: &Memory) {
        let all = self.numbers(memory);
        self.pods.retain(|judged| judged.judgement.wait.is_some());
        let kept = self.numbers(memory);
        self.others = PodNumbers {
            left: all.left - kept.left,
            terminating: all.terminating - kept.terminating,
            evicted: all.evicted - kept.evicted,
        };
    }

    /// Returns the pod with a uid.
    pub fn find(&self, uid: &str) -> Option<&JudgedPod> {
        self.pods.iter().find(|judged| *judged.pod.uid == *uid)
    }

    /// Returns the pods that wait.
    pub fn waiting(&self) -> impl Iterator<Item = &JudgedPod> {
        self.pods.iter().filter(|judged| judged.judgement.wait.is_some())
    }

    /// Returns the waiting pod that matters most.
    pub fn worst(&self) -> Option<&JudgedPod> {
        self.waiting().min_by_key(|judged| judged.rank())
    }

    /// Returns waiting pods that time alone may not free.
    pub fn held(&self) -> impl Iterator<Item = (&Pod, &Wait)> {
        let waits =
            self.pods.iter().filter_map(|judged| Some((&*judged.pod, judged.judgement.wait.as_ref()?)));
        waits.filter(|(_, wait)| wait.outlook != Outlook::WillClear)
    }

    /// Returns the pods whose replacements start first.
    pub fn surged(&self) -> impl Iterator<Item = &JudgedPod> {
        self.pods.iter().filter(|judged| judged.awaits_surge())
    }

    /// Returns the pods that block the start of the node: they never leave by themselves, or nobody may evict them.
    pub fn blocking(&self, policy: &PodPolicy) -> impl Iterator<Item = &JudgedPod> {
        let skips_node = !policy.evicts_others();
        self.pods.iter().filter(move |judged| {
            let wait = judged.judgement.wait.as_ref();
            (skips_node && judged.never_clears()) || wait.is_some_and(|wait| wait.reason == Reason::Forbidden)
        })
    }

    /// Describes the pods that block the start of the node.
    pub fn blocked(&self, policy: &PodPolicy) -> Option<Message> {
        let first = self.blocking(policy).min_by_key(|judged| judged.rank())?;
        Some(messages::blocked(self.blocking(policy).count(), &first.describe(false)))
    }

    /// Returns a pod that blocks the node because its PDB never allows an eviction, unless the plan could move that pod.
    pub fn held_by_shut_budget(&self, policy: &PodPolicy) -> Option<&Arc<Pod>> {
        let is_shut = |judged: &&JudgedPod| {
            !judged.judgement.moved_by_surge
                && judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::BudgetNeverAllows)
        };
        self.blocking(policy).find(is_shut).map(|judged| &judged.pod)
    }

    /// Describes the pods that are left at the deadline of the node.
    pub fn timed_out(&self) -> Message {
        let first = self.worst().map(|judged| judged.describe(true));
        messages::timed_out(self.pods.len(), first)
    }
}

/// Returns a key that is lowest for the wait that matters most: by its outlook, then causes before their effects.
fn rank(reason: Reason, outlook: Outlook) -> impl Ord + Copy {
    (Reverse(outlook), reason == Reason::Terminating, reason == Reason::AwaitingOrder)
}

/// Returns the [`rank`] of a pod in a status.
pub fn rank_in_status(pod: &WaitingPod) -> impl Ord + Copy + use<> {
    rank(pod.known_reason().unwrap_or(Reason::ServerError), pod.outlook)
}

impl JudgedPod {
    /// Returns the [`rank`] of its wait.
    pub fn rank(&self) -> impl Ord + Copy + use<> {
        self.judgement.wait.as_ref().map(|wait| rank(wait.reason, wait.outlook))
    }

    /// Changes why the pod waits.
    pub fn set_wait(&mut self, wait: Wait) {
        let judgement = Arc::make_mut(&mut self.judgement);
        judgement.wait = Some(wait);
        judgement.text = OnceLock::new();
    }

    /// Whether the replacement of the pod starts first.
    pub fn awaits_surge(&self) -> bool {
        self.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::AwaitingSurge)
            && !self.never_clears()
    }

    /// Whether the pod is restarted when the other pods of its PDBs are available.
    pub fn awaits_restart(&self) -> bool {
        self.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::AwaitingRestart)
            && !self.never_clears()
    }

    /// Whether the pod waits until somebody repairs something, and the plan does not delete it.
    pub fn needs_repair(&self) -> bool {
        use Reason::{
            BudgetStale, BudgetUnhealthy, KubeletUnreachable, ReplacementMissing, TerminatingOverdue,
        };
        let (Some(wait), false) = (&self.judgement.wait, self.is_deleted_at_deadline) else { return false };
        wait.is_for_failed_replacement()
            || (wait.reason == Reason::AwaitingRestart && wait.outlook == Outlook::MayClear)
            || matches!(
                wait.reason,
                BudgetStale | BudgetUnhealthy | KubeletUnreachable | ReplacementMissing | TerminatingOverdue
            )
    }

    /// Whether only its budget's numbers, or nothing, keeps the pod from being evicted.
    pub fn is_free(&self) -> bool {
        self.judgement.wait.as_ref().is_none_or(|wait| !wait.reason.keeps_pod())
    }

    /// Whether the pod's budget waits for a replacement with pod affinity, which may find a node only when other pods have moved.
    pub fn may_wait_for_neighbours(&self) -> bool {
        self.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::ReplacementPending)
            && self.pod.placement.as_ref().is_some_and(|placement| !placement.near.is_empty())
    }

    /// Whether the pod is the only instance of a database, and its operator may never move it.
    pub fn is_single_instance(&self, cluster: &Cluster) -> bool {
        self.is_moved_by_operator() && budget::blocks_as_single_instance(cluster, &self.pod)
    }

    /// Whether an eviction would cost a loss that nobody has allowed, work, or the only pod of a Deployment. Karpenter does not know that.
    pub fn must_be_spared(&self) -> bool {
        let is_only_pod = |wait: &Wait| wait.reason == Reason::AwaitingSurge && !self.judgement.has_budget;
        self.judgement.treatment == Treatment::Refuse || self.judgement.wait.as_ref().is_some_and(is_only_pod)
    }

    /// Whether the pod never leaves by itself.
    pub fn never_clears(&self) -> bool {
        self.judgement.wait.as_ref().is_some_and(|wait| wait.outlook == Outlook::NeverClears)
    }

    /// Whether the eviction request tells an operator to move the pod, although the budget allows no eviction.
    pub fn is_moved_by_operator(&self) -> bool {
        let wait = self.judgement.wait.as_ref();
        wait.is_some_and(|wait| wait.reason == Reason::AwaitingOperator)
            && self.judgement.treatment == Treatment::Evict
            && !self.pod.terminating()
    }

    /// Returns a sentence about the pod and its blocker.
    pub fn describe(&self, node_has_ended: bool) -> Message {
        let name = format!("pod {}/{}", self.pod.namespace, self.pod.name);
        match &self.judgement.wait {
            Some(wait) => {
                compose!("{name} ({}): {}", wait.reason.as_str(), messages::of_wait(wait, node_has_ended))
            }
            None => name.into(),
        }
    }
}
