//! Explains the pods and budgets of a cluster at one instant.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::{Arc, LazyLock, OnceLock};

use drainplan_model::api::{Loss, Message, Outlook, PodAction, PodPolicy, Reason, names};
use drainplan_model::cluster::{BudgetKey, Cluster, OwnerRef, Pdb, Pod, SameAs, Text};
use foldhash::HashMap;
use jiff::Timestamp;

use super::cache::{Cache, Present, Revision, Validity};
use super::clock::Clock;
use super::facts::budget::BudgetDetails;
use super::facts::moves::Need;
use super::facts::restarts::{Restart, allows_deletions};
use super::facts::{stateful_sets, unready};
use super::findings::{self, BudgetProblem};
use super::judgement::{Explanation, Judgement, Thresholds, Treatment, Wait};
use super::losses::{self, PodLoss};
use super::rules::case::Case;
use super::snapshot::Snapshot;
use super::{messages, missing_pods, node_waits, remarks, rules};
use crate::budget::{self, BudgetState, Cause, Moved, Verdict};
use crate::memory::{Anomaly, Memory, Refusal, Right};

/// How many budgets a wait names: any number may select a pod.
const MAX_BUDGETS: usize = 10;

/// A budget in detail, and when time alone changes that.
type KnownDetails<'a> = (Rc<BudgetDetails<'a>>, Option<Timestamp>);

/// Explains the pods and budgets of a cluster at one instant.
pub struct Explainer<'a> {
    snapshot: Snapshot<'a>,
    /// The namespaces with evictions in flight or refused, as [`Evictions::namespaces`] describes them.
    ///
    /// [`Evictions::namespaces`]: crate::memory::Evictions::namespaces
    evictions: HashMap<&'a Text, Option<u64>>,
    cache: RefCell<Cache>,
    namespaces: RefCell<HashMap<SameAs<str>, Present>>,
    /// Budgets of this decision that block a pod.
    details: RefCell<HashMap<BudgetKey, KnownDetails<'a>>>,
    /// Budgets that were only looked at. Their anomalies hold no pod.
    examined: RefCell<HashMap<BudgetKey, KnownDetails<'a>>>,
    /// The anomalies of the judgements that were reused.
    anomalies: RefCell<BTreeSet<Arc<Anomaly>>>,
    /// The uids of the workloads for which [`Self::would_preempt`] is true.
    pub(super) preempting: OnceCell<BTreeSet<Text>>,
}

/// What the controller needs to judge pods better next time.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct FollowUp {
    /// Owners whose scale is needed and unknown, with their namespace.
    pub scales: Vec<(Text, OwnerRef)>,
    /// Permissions that are unknown or denied, with their namespaces; `None` is the whole cluster.
    pub permissions: Vec<(Right, Option<Text>)>,
    /// Anomalies of the budgets that block pods. The controller remembers since when it sees each.
    pub anomalies: Vec<Anomaly>,
}

impl<'a> Explainer<'a> {
    /// Returns an explainer for a reader who has sent no request, such as a command. It has the default thresholds.
    #[must_use]
    pub fn without_memory(cluster: &'a Cluster, clock: &'a Clock) -> Self {
        static DEFAULTS: LazyLock<(Memory, Thresholds)> = LazyLock::new(Default::default);
        let (memory, thresholds) = &*DEFAULTS;
        Self::new(cluster, memory, clock, thresholds)
    }

    #[must_use]
    pub fn new(
        cluster: &'a Cluster,
        memory: &'a Memory,
        clock: &'a Clock,
        thresholds: &'a Thresholds,
    ) -> Self {
        Self {
            snapshot: Snapshot {
                cluster,
                memory,
                clock,
                thresholds,
                jobs_namespace: Some(names::JOBS_NAMESPACE),
            },
            evictions: memory.evictions.namespaces(),
            cache: RefCell::default(),
            namespaces: RefCell::default(),
            details: RefCell::default(),
            examined: RefCell::default(),
            anomalies: RefCell::default(),
            preempting: OnceCell::new(),
        }
    }

    /// Looks for the Jobs of plans in this namespace instead of `drainplan-jobs`. With `None` no pod belongs to a plan.
    #[must_use]
    pub fn with_jobs_in(mut self, namespace: Option<&'a str>) -> Self {
        self.snapshot.jobs_namespace = namespace;
        self
    }

    /// Reuses what the last decision has found out.
    #[must_use]
    pub fn reusing(mut self, mut cache: Cache) -> Self {
        cache.begin_decision();
        self.cache = RefCell::new(cache);
        self
    }

    /// Returns what the next decision can reuse.
    #[must_use]
    pub fn into_cache(self) -> Cache {
        self.cache.into_inner()
    }

    /// Frees the memory of all judgements so far. Those that are needed again are made again.
    pub fn forget(&mut self) {
        self.cache.get_mut().forget();
    }

    /// Returns the judgement of a pod for a drain with this policy. The next decision can reuse it.
    #[must_use]
    pub fn judgement(&self, pod: &Arc<Pod>, policy: &PodPolicy) -> Arc<Judgement> {
        let present = self.present(&pod.namespace);
        let key = (self.cache.borrow_mut().policy(policy), SameAs(Arc::clone(pod)));
        let known = self.cache.borrow_mut().judgements().get(&key, present);
        let is_same =
            |(anomaly, since): &(Arc<Anomaly>, Timestamp)| self.snapshot.seen_since(anomaly) == *since;
        if let Some((known, _)) = known.filter(|(known, _)| known.anomalies.iter().all(is_same)) {
            self.anomalies
                .borrow_mut()
                .extend(known.anomalies.iter().map(|(anomaly, _)| Arc::clone(anomaly)));
            return known;
        }
        let judgement = Arc::new(self.judge(pod, policy));
        let revision = if judgement.follows_from_namespace { present.revision } else { None };
        let validity = Validity { revision, since: present.now, until: judgement.changes_at };
        let mut cache = self.cache.borrow_mut();
        cache.judgements().insert(key, Arc::clone(&judgement), present.decision, validity);
        judgement
    }

    /// Returns what a drain does with the pod, and why the pod waits if it does.
    #[must_use]
    pub fn judge(&self, pod: &Pod, policy: &PodPolicy) -> Judgement {
        let (judgement, changes_at) = self.snapshot.clock.watch(|| self.judge_now(pod, policy));
        Judgement { changes_at, ..judgement }
    }

    /// Returns what a drain with this policy does with a pod now.
    #[must_use]
    pub fn treatment(&self, pod: &Pod, policy: &PodPolicy) -> Treatment {
        let (action, _) = rules::action(self.snapshot, pod, policy);
        rules::treatment(self.snapshot, pod, policy, action).0
    }

    /// Returns what a pod loses in a drain with this policy, whether that is allowed or not. The wait of a rule may end in an eviction.
    #[must_use]
    pub fn losses(&self, pod: &Pod, policy: &PodPolicy) -> Vec<PodLoss> {
        let (action, _) = rules::action(self.snapshot, pod, policy);
        let is_evicted_later = rules::completion_limit(self.snapshot.cluster, pod, policy).is_some();
        rules::losses_by(self.snapshot, pod, policy, if is_evicted_later { PodAction::Evict } else { action })
    }

    /// Returns those of its losses that the policy does not allow.
    #[must_use]
    pub fn refused_losses(&self, pod: &Pod, policy: &PodPolicy) -> Vec<PodLoss> {
        losses::refused(self.snapshot.cluster, pod, policy, self.losses(pod, policy))
    }

    fn judge_now(&self, pod: &Pod, policy: &PodPolicy) -> Judgement {
        let Snapshot { cluster, memory, .. } = self.snapshot;
        let verdict = if policy.deletes_pods {
            Verdict { code: 201, cause: Cause::NoBudget, budgets: Vec::new() }
        } else {
            budget::verdict(cluster, pod)
        };
        let (action, order) = rules::action(self.snapshot, pod, policy);
        let (treatment, refused) = rules::treatment(self.snapshot, pod, policy, action);
        let budgets: Vec<&Pdb> = cluster.budgets_of(pod).map(AsRef::as_ref).collect();
        let spends = if verdict.cause.depends_on_disruptions_allowed() { budgets.as_slice() } else { &[] };
        let mut judgement = Judgement {
            treatment,
            refused,
            wait: None,
            spends: spends.iter().map(|budget| budget.key()).collect(),
            order,
            owner: budget::scaled_owner(cluster, pod),
            has_budget: !budgets.is_empty(),
            moved_by_surge: false,
            is_restarted: false,
            unread_scales: Vec::new(),
            text: OnceLock::new(),
            changes_at: None,
            anomalies: Vec::new(),
            follows_from_namespace: true,
            verdict,
        };
        if treatment == Treatment::Ignore {
            return judgement;
        }
        for budget in spends {
            judgement.unread_scales.extend_from_slice(&self.budget_state(budget).best_case.unread_scales);
        }
        let refusal = memory.evictions.refusal(&pod.uid);
        let blocked_by = self.budget_that_blocks(pod, &judgement.verdict, refusal);
        let mut overlapping = Vec::new();
        if judgement.verdict.cause == Cause::SeveralBudgets {
            overlapping.extend(budgets.iter().take(MAX_BUDGETS).map(|budget| self.examined(budget)));
        }
        let is_helped =
            || cluster.deployment_of(pod).is_some_and(|of| cluster.extra_pods_of(&of.uid).next().is_some());
        let is_ours = treatment == Treatment::Evict && action != PodAction::AwaitOperator;
        let may_move = is_ours && (policy.surges() || is_helped());
        let may_restart = is_ours && (policy.surges() || (judgement.has_budget && policy.restarts()));
        let need = (may_move || may_restart).then(|| self.need(pod, policy)).flatten();
        let restart = need.filter(|_| may_restart).and_then(|need| self.restart(pod, policy, need));
        // Without `pods.surge`, a move is the better offer.
        let restart = restart.filter(|restart| restart.is_allowed || policy.surges());
        let is_granted = restart.as_ref().is_some_and(Restart::is_granted);
        let awaited_sibling =
            is_granted.then(|| self.awaited_sibling(pod, &self.quorums(pod, None))).flatten();
        let case = Case {
            surge: need.filter(|_| may_move).map(|need| (need, self.movable(pod, policy, need))),
            restart: restart.as_ref(),
            awaited_sibling: awaited_sibling.as_ref(),
            overlapping: &overlapping,
            snapshot: self.snapshot,
            pod,
            policy,
            action,
            treatment,
            refused: &judgement.refused,
            verdict: &judgement.verdict,
            refusal,
            blocked_by: blocked_by.map(|budget| self.details(budget)),
        };
        let wait = rules::explain(&case).map(|(reason, found)| {
            let budgets = judgement.verdict.budgets.iter().take(MAX_BUDGETS).cloned().collect();
            Wait::new(reason, budgets, Explanation { message: messages::shorten(found.message), ..found })
        });
        let anomalies = case.budget().into_iter().flat_map(BudgetDetails::anomalies);
        judgement.anomalies =
            anomalies.map(|anomaly| (Arc::clone(anomaly), self.snapshot.seen_since(anomaly))).collect();
        judgement.follows_from_namespace = rules::follows_from_namespace(&case, wait.is_some());
        judgement.moved_by_surge = policy.surges() && rules::is_moved_by_surge(&case);
        judgement.is_restarted = rules::granted_restart(&case).is_some();
        judgement.wait = wait;
        judgement
    }

    /// Returns what to ask the server, and which anomalies to remember, after these pods were judged.
    #[must_use]
    pub fn follow_up<'p>(&self, judged: impl Iterator<Item = (&'p Pod, &'p Judgement)> + Clone) -> FollowUp {
        let is_evicted = |(pod, judgement): &(&Pod, &Judgement)| {
            judgement.treatment == Treatment::Evict && !pod.terminating()
        };
        let evicted = judged.clone().filter(is_evicted);
        let surged = evicted.clone().filter(|(_, judgement)| judgement.moved_by_surge);
        let restarted = evicted.clone().filter(|(_, judgement)| judgement.is_restarted);
        let memory = self.snapshot.memory;
        let delete = memory.delete_permissions.to_check(restarted.map(|(pod, _)| &pod.namespace));
        let delete = delete.into_iter().map(|namespace| (Right::Delete, namespace));
        let evict = memory.permissions.to_check(evicted.map(|(pod, _)| &pod.namespace));
        let surge = memory.surge_permissions.to_check(surged.map(|(pod, _)| &pod.namespace));
        let evict = evict.into_iter().map(|namespace| (Right::Evict, namespace));
        let surge = surge.into_iter().map(|namespace| (Right::Surge, namespace));
        let unread = judged.flat_map(|(_, judgement)| &judgement.unread_scales);
        let scales: BTreeMap<&Text, &(Text, OwnerRef)> =
            unread.map(|unread| (&unread.1.uid, unread)).collect();
        let mut anomalies = self.anomalies.take();
        anomalies.extend(self.details.borrow().values().flat_map(|(budget, _)| budget.anomalies().cloned()));
        FollowUp {
            scales: scales.into_values().cloned().collect(),
            permissions: evict.chain(surge).chain(delete).collect(),
            anomalies: anomalies.into_iter().map(Arc::unwrap_or_clone).collect(),
        }
    }

    /// Replaces the owners whose pods plans evict.
    pub fn set_moved(&mut self, moved: impl IntoIterator<Item = Moved>) {
        self.cache.get_mut().set_moved(moved);
    }

    /// Returns the numbers of a budget, and how many evictions may be sent now.
    #[must_use]
    pub fn budget_state(&self, budget: &Pdb) -> Arc<BudgetState> {
        let Snapshot { cluster, memory, clock, .. } = self.snapshot;
        let key = budget.key();
        let present = self.present(&budget.namespace);
        if let Some((known, until)) = self.cache.borrow_mut().budgets().get(&key, present) {
            clock.changes_at(until);
            return known;
        }
        let mut cache = self.cache.borrow_mut();
        let moved = cache.moved(&budget.namespace);
        let state = Arc::new(budget::state(cluster, &memory.evictions, budget, moved, clock.now()));
        let until = state.computed.recheck_at;
        clock.changes_at(until);
        let validity = Validity { revision: present.revision, since: present.now, until };
        cache.budgets().insert(key, Arc::clone(&state), present.decision, validity);
        state
    }

    #[must_use]
    pub fn cluster(&self) -> &'a Cluster {
        self.snapshot.cluster
    }

    #[must_use]
    pub fn clock(&self) -> &'a Clock {
        self.snapshot.clock
    }

    pub(super) fn memory(&self) -> &'a Memory {
        self.snapshot.memory
    }

    /// Returns the time of the decision.
    #[must_use]
    pub fn now(&self) -> Timestamp {
        self.snapshot.clock.now()
    }

    /// Returns what changes with everything that decides why pods of a namespace wait. `None` while an eviction is
    /// refused there.
    #[must_use]
    pub fn revision(&self, namespace: &Text) -> Option<Revision> {
        self.present(namespace).revision
    }

    /// Returns the state of a namespace in this decision.
    fn present(&self, namespace: &Text) -> Present {
        let mut known = self.namespaces.borrow_mut();
        *known.entry(SameAs(Arc::clone(namespace))).or_insert_with(|| {
            let Snapshot { cluster, memory, clock, .. } = self.snapshot;
            let cache = self.cache.borrow();
            let is_denied =
                memory.permissions.denied(namespace) || memory.surge_permissions.denied(namespace);
            let evictions =
                if is_denied { None } else { self.evictions.get(namespace).copied().unwrap_or(Some(0)) };
            let revision = evictions
                .map(|evictions| (cluster.revision(namespace), cache.moved_since(namespace), evictions));
            Present { decision: cache.decision(), revision, now: clock.now() }
        })
    }

    /// Returns the problems of a budget, whether it blocks a pod now or not.
    #[must_use]
    pub fn problems(&self, budget: &Pdb) -> Vec<BudgetProblem> {
        let known = self.snapshot.cluster.budget(&budget.key());
        known.map_or_else(Vec::new, |budget| findings::problems(&self.snapshot, &self.details(budget)))
    }

    /// Returns why a pod would wait for ever in a later drain with this policy, while its autoscaler is at the minimum.
    #[must_use]
    pub fn wait_at_minimum(&self, pod: &Pod, policy: &PodPolicy) -> Option<Wait> {
        let cluster = self.snapshot.cluster;
        cluster.autoscaler_over(pod)?;
        let budget = cluster.budgets_of(pod).next()?;
        let found = rules::blocks_at_minimum(cluster, &self.examined(budget))?;
        let leaves_otherwise = policy.deletes_pods
            || pod.terminating()
            || budget::operator(cluster, budget, pod).is_some()
            || rules::has_operator_rule(cluster, pod, policy)
            || (policy.surges() && self.movable(pod, policy, Need::ExtraPod).is_ok())
            || (losses::allows(cluster, pod, policy, Loss::Restart)
                && allows_deletions(cluster, &pod.namespace));
        (self.treatment(pod, policy) == Treatment::Evict && !leaves_otherwise)
            .then(|| Wait::new(Reason::BudgetNeverAllows, vec![budget.name.clone()], found))
    }

    /// Returns one sentence about a pod that does not wait.
    #[must_use]
    pub fn remark(&self, pod: &Pod, judgement: &Judgement) -> String {
        remarks::remark(self.snapshot.cluster, pod, judgement)
    }

    /// Returns why a pod waits for `earlier` pods of its node, with their orders and outlooks. The controller's own pod has
    /// no order and goes last.
    #[must_use]
    pub fn behind(
        &self,
        pod: &Pod,
        order: Option<i32>,
        earlier: &[(&Pod, i32, Option<Outlook>)],
    ) -> Option<Wait> {
        node_waits::awaits_lower_order(self.snapshot.cluster, pod, order, earlier)
    }

    /// Returns why a pod waits for operators that have not reacted to the drain yet.
    #[must_use]
    pub fn behind_operators(&self, pod: &Pod, silent: &[&Pod]) -> Wait {
        node_waits::awaits_operators(self.snapshot.cluster, pod, silent)
    }

    /// Returns why a pod waits for its turn in the sequence of its node.
    pub fn awaits_turn(&self, pod: &Pod, earlier: node_waits::Earlier<'_>, outlook: Outlook) -> Wait {
        node_waits::awaits_turn(self.snapshot.cluster, pod, earlier, outlook)
    }

    /// Explains pods of a budget whose replacements find no other node.
    #[must_use]
    pub fn stranded(&self, budget: &Pdb, pods: &[&Pod], spare: usize, tied: bool) -> Wait {
        node_waits::stranded(budget, pods, spare, tied)
    }

    /// Explains a pod that waits for the replacement of a pod from an earlier node.
    #[must_use]
    pub fn behind_replacement(&self, pod: &Pod, replacement: &Pod) -> Wait {
        node_waits::awaits_replacement(self.snapshot.cluster, pod, replacement, self.is_starting(replacement))
    }

    /// Explains a pod without a budget that waits for a pod of its workload on another node.
    #[must_use]
    pub fn behind_sibling(&self, pod: &Pod, sibling: &Pod) -> Wait {
        node_waits::awaits_sibling(self.snapshot.cluster, pod, sibling)
    }

    /// Explains a pod that waits until the replacements of a budget have found room.
    #[must_use]
    pub fn behind_budget(&self, pod: &Pod, budget: &Pdb) -> Wait {
        node_waits::awaits_room(self.snapshot.cluster, pod, budget)
    }

    /// Returns why a pod waits until the new pods of others have found a node.
    #[must_use]
    pub fn behind_surge(&self, pod: &Pod, moved: &[&Pod]) -> Wait {
        node_waits::awaits_surge(self.snapshot.cluster, pod, moved)
    }

    /// Returns why the last Ready pod of an admission webhook waits for the others.
    #[must_use]
    pub fn serves_webhook(&self, pod: &Pod, webhook: &str) -> Wait {
        node_waits::serves_webhook(self.snapshot.cluster, pod, webhook)
    }

    /// Returns why a pod waits until an admission webhook has a pod again.
    #[must_use]
    pub fn behind_webhook(&self, pod: &Pod, webhook: &str) -> Wait {
        node_waits::awaits_webhook(self.snapshot.cluster, pod, webhook)
    }

    /// Returns why the only pod of a Deployment is not evicted after its move has failed.
    #[must_use]
    pub fn stays_single(&self, pod: &Pod) -> Wait {
        node_waits::stays_single(self.snapshot.cluster, pod)
    }

    /// Returns a sentence about the only pod of a Deployment, if it is evicted although the plan starts such replacements first.
    #[must_use]
    pub fn unmoved_singleton(&self, pod: &Pod, policy: &PodPolicy) -> Option<String> {
        let need = self.need(pod, policy).filter(|need| *need == Need::OnlyPod)?;
        let why = self.movable(pod, policy, need).err()?;
        Some(format!(
            "pod {}/{} is evicted, and its Deployment has no other; its replacement cannot start first: {why}",
            pod.namespace, pod.name
        ))
    }

    /// Returns why a plan that deletes pods at a deadline cannot be followed.
    #[must_use]
    pub fn deletion_forbidden(&self, pod: &Pod, user: &str) -> Wait {
        node_waits::deletion_forbidden(self.snapshot.cluster, pod, user)
    }

    /// Changes the wait of a pod whose operator did not react to the last drain in time.
    pub fn operator_timed_out(&self, pod: &Pod, wait: &mut Wait) {
        node_waits::operator_timed_out(self.snapshot.cluster, pod, wait);
    }

    /// Returns why the controller's own pod waits for another replica.
    #[must_use]
    pub fn awaits_replica(&self, pod: &Pod, coming: &[(&Pod, Timestamp)]) -> Wait {
        node_waits::awaits_replica(self.snapshot.cluster, pod, coming)
    }

    /// Returns why the controller's own pod stays: it would find no other node.
    #[must_use]
    pub fn indispensable(&self, pod: &Pod, outlook: Outlook) -> Wait {
        node_waits::controller_stays(self.snapshot.cluster, pod, outlook)
    }

    /// Returns why a pod is left alone after others of its owner have come back to the node.
    #[must_use]
    pub fn came_back(&self, pod: &Pod) -> Option<Wait> {
        node_waits::comes_back(self.snapshot.cluster, pod)
    }

    /// Describes what an owner lacks that has fewer Ready pods than wanted.
    #[must_use]
    pub fn lacks(&self, owner: &OwnerRef, wanted: i32) -> Message {
        missing_pods::describe(&self.snapshot, owner, wanted)
    }

    /// Describes the problem of a pod that is not Ready: `CrashLoopBackOff, 5 restarts`.
    #[must_use]
    pub fn problem(&self, pod: &Pod) -> Message {
        unready::problem(self.snapshot.cluster, pod)
    }

    /// Says that a pod is not Ready, and why: `pod shop/web-0 is not Ready (CrashLoopBackOff, 5 restarts)`.
    #[must_use]
    pub fn not_ready(&self, pod: &Pod) -> String {
        let cause = unready::cause(self.snapshot.cluster, pod);
        let cause = cause.map_or_default(|cause| format!(" ({cause})"));
        format!("pod {}/{} is not Ready{cause}", pod.namespace, pod.name)
    }

    /// Whether a pod is young, and nothing is wrong with it or its node.
    #[must_use]
    pub fn is_starting(&self, pod: &Pod) -> bool {
        unready::Unready::of(&self.snapshot, pod) == unready::Unready::Starting
    }

    /// Whether the StatefulSet of a pod would not create it again, because an earlier pod is not Ready.
    #[must_use]
    pub fn would_not_recreate(&self, pod: &Pod) -> bool {
        stateful_sets::would_not_recreate(&self.snapshot, pod)
    }

    /// Whether time alone gives an owner this many Ready pods.
    #[must_use]
    pub fn will_have(&self, owner: &OwnerRef, wanted: i32) -> bool {
        missing_pods::are_starting(&self.snapshot, owner, wanted)
    }

    fn details(&self, budget: &'a Pdb) -> Rc<BudgetDetails<'a>> {
        self.details_in(&self.details, budget)
    }

    pub(super) fn examined(&self, budget: &'a Pdb) -> Rc<BudgetDetails<'a>> {
        self.details_in(&self.examined, budget)
    }

    fn details_in(
        &self,
        known: &RefCell<HashMap<BudgetKey, KnownDetails<'a>>>,
        budget: &'a Pdb,
    ) -> Rc<BudgetDetails<'a>> {
        let key = budget.key();
        let clock = self.snapshot.clock;
        if let Some((known, until)) = known.borrow().get(&key) {
            clock.changes_at(*until);
            return Rc::clone(known);
        }
        let (details, until) =
            clock.watch(|| Rc::new(BudgetDetails::new(&self.snapshot, budget, self.budget_state(budget))));
        known.borrow_mut().insert(key, (Rc::clone(&details), until));
        details
    }

    /// Returns the one budget that does not allow the pod's eviction now.
    fn budget_that_blocks(&self, pod: &Pod, verdict: &Verdict, refusal: Option<&Refusal>) -> Option<&'a Pdb> {
        let Snapshot { cluster, memory, clock, .. } = self.snapshot;
        let budget = cluster.budgets_of(pod).next()?;
        // The reported allowance may be stale, or used up by evictions in flight.
        let is_allowed = || {
            let has_refused = refusal.is_some_and(|refusal| {
                !clock.has_come(refusal.retry_at)
                    && !refusal.signals_operator
                    && refusal.causes.iter().any(|cause| &**cause == "DisruptionBudget")
            });
            memory.evictions.is_in_flight(&pod.uid)
                || (self.budget_state(budget).evictions_allowed > 0 && !has_refused)
        };
        let blocks = verdict.cause.depends_on_disruptions_allowed()
            && !(verdict.cause == Cause::Allowed && is_allowed());
        blocks.then_some(budget)
    }
}
