//! When to decide, and which requests may go out: takes in events and the results of requests, calls the planner, and queues the next
//! requests.
//!
//! This is the pure half of the control loop. The controller and the simulation put in observations and the outcomes of requests, and take
//! out the next requests. A request is never sent twice at the same time: each is in progress, waits for its next time, or is free.

pub mod attempts;
mod budget_changes;
mod conclude;
mod eviction_pace;
mod expectations;
mod lease_handover;
mod outcome;
mod plans;
mod random;
mod refusals;
mod request_tasks;
mod scale_reads;
mod state;
mod status_writes;
mod tasks;
#[cfg(test)]
mod tests;
mod timing;
mod watch_freshness;

use std::time::Duration;

use budget_changes::{allows_eviction, scales_to_check};
use drainplan_explain::memory::{ExpectedCourse, FirstSeen, Heartbeats, Memory};
use drainplan_model::cluster::{self, Claim, Cluster, ObservedObject, OwnerRef, Text};
use eviction_pace::EvictionPace;
use foldhash::{HashMap, HashSet};
use kube::core::ObjectMeta;
use lease_handover::{Handover, LeaseHandover};
pub use outcome::{EventBatch, EvictionAnswer, Failure, Now, Outcome};
use plans::PlansRead;
pub use plans::{ObservedPlan, PlanChange, PlanStore};
pub use random::Random;
pub use refusals::{causes, message};
use request_tasks::task_of;
use scale_reads::ScaleReads;
pub use state::Reconciler;
use status_writes::{StatusWrites, When, evicted_pods};
use tasks::{Task, Tasks};
use timing::{DecisionTimer, TaintRateLimit};
use watch_freshness::WatchFreshness;

use crate::planner::{
    Cache, Decision, Decisions, Evict, HelperMode, NodeChange, Plans, Request, Settings, StatusWrite,
    announce, decide,
};

impl Reconciler {
    /// Creates a reconciler that knows only this cluster, which is mostly an empty one. The seed spreads the retries.
    #[must_use]
    pub fn new(cluster: Cluster, settings: Settings, seed: u64) -> Self {
        Self {
            cluster,
            memory: Memory::default(),
            plans: PlanStore::default(),
            cache: Cache::default(),
            settings,
            plans_read: PlansRead::No,
            handover: LeaseHandover::default(),
            timer: DecisionTimer::default(),
            pod_watch: WatchFreshness::default(),
            interrupted_watches: HashSet::default(),
            tasks: Tasks::default(),
            random: Random::new(seed),
            requests: Vec::new(),
            in_progress: 0,
            taint_rate: TaintRateLimit::default(),
            eviction_pace: EvictionPace::default(),
            scale_reads: ScaleReads::default(),
            status_writes: StatusWrites::default(),
            claims: HashMap::default(),
            owners_of_evictions: HashMap::default(),
        }
    }

    /// Returns the observed cluster.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns what this process remembers of its own requests.
    #[must_use]
    pub fn memory(&self) -> &Memory {
        &self.memory
    }

    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the observed plans.
    #[must_use]
    pub fn plans(&self) -> &PlanStore {
        &self.plans
    }

    /// Whether every kind of object was listed once. Before that there are no decisions.
    #[must_use]
    pub fn synced(&self) -> bool {
        self.plans.is_listed() && self.cluster.not_listed().next().is_none()
    }

    /// Decides ever more seldom while nothing changes, and no time that the planner awaits has come. A forecast so skips idle time.
    pub fn skip_idle_time(&mut self) {
        self.timer.skips_idle_time = true;
    }

    /// Returns when to decide next.
    #[must_use]
    pub fn decide_at(&self) -> Duration {
        self.timer.next()
    }

    /// Takes over the nodes of commands whose process is gone, by their uids.
    pub fn take_over(&mut self, ended_commands: HashSet<String>) {
        self.settings.ended_commands = ended_commands;
    }

    /// Lets the helper of this process treat the moves that it finds as its own, except those of plans. Their helper may have been killed.
    pub fn adopt_moves(&mut self) {
        let Some(helper) = &self.settings.helper else { return };
        for pod in self.cluster.moving_pods() {
            let node = pod.node.as_ref().and_then(|name| self.cluster.node(name));
            if node.is_some_and(|node| helper.nodes.matches(&node.labels) && Claim::on(node).is_none())
                && helper.namespaces.contains(&self.cluster, &pod.namespace)
            {
                self.memory.attempts.adopt(&pod.uid);
            }
        }
    }

    /// Whether a patch of the helper is on its way, or a pod of its namespaces has a deletion cost or the mark of a restart. A ReplicaSet
    /// may delete another pod than the expected one, so a helper that ends waits for these too.
    #[must_use]
    pub fn has_traces_of_help(&self) -> bool {
        let Some(helper) = &self.settings.helper else { return false };
        let mut marked = self.cluster.pods_deleted_first().chain(self.cluster.marked_pods());
        self.memory.attempts.any_unseen()
            || marked
                .any(|pod| !pod.terminating() && helper.namespaces.contains(&self.cluster, &pod.namespace))
    }

    /// Changes what the helper of this process does.
    pub fn set_helper_mode(&mut self, mode: HelperMode, now: Now) {
        self.settings.helper.iter_mut().for_each(|helper| helper.mode = mode);
        self.timer.soon(now.steady);
    }

    /// Decides again within milliseconds.
    pub fn decide_soon(&mut self, now: Now) {
        self.timer.soon(now.steady);
    }

    /// Decides again at this time or earlier, after the usual pause.
    pub fn decide_by(&mut self, at: Duration, now: Now) {
        if at <= now.steady { self.timer.soon(now.steady) } else { self.timer.no_later_than(at) }
    }

    // --- 1. observe ---

    /// Takes in an event from a watch. Returns the object that it was about.
    pub fn observe(&mut self, event: cluster::ObjectEvent, now: Now) -> Option<ObservedObject> {
        self.pod_watch.observe(&event, now.steady);
        self.timer.end_idle_time();
        if let Some((owner, took)) = expectations::termination(&self.cluster, &event, now.wall) {
            self.memory.terminations.record(&owner, took);
        }
        let observed = self.update_cluster(event, now);
        if observed.as_ref().is_none_or(|observed| {
            timing::matters(&self.cluster, &self.plans, self.settings.helper.is_some(), observed)
        }) {
            if self.plans.any_in_progress() {
                self.timer.soon(now.steady);
            } else {
                self.timer.while_idle(self.cluster.node_count(), now.steady);
            }
            if observed.as_ref().is_some_and(|observed| allows_eviction(&self.cluster, observed)) {
                self.timer.at_once(now.steady);
            }
        }
        observed
    }

    /// Takes in a change from the watch of plans.
    pub fn observe_plan(&mut self, change: PlanChange, now: Now) {
        self.plans.observe(change);
        self.timer.end_idle_time();
        self.timer.soon(now.steady);
    }

    /// Takes in how the plans will go, by their uids.
    pub fn expect(&mut self, mut courses: HashMap<String, ExpectedCourse>, now: Now) {
        expectations::keep_similar(&self.memory.expected, &mut courses, now.wall);
        self.memory.expected = courses;
        self.timer.soon(now.steady);
    }

    /// Takes in the signs of life of the control plane.
    pub fn observe_heartbeats(&mut self, heartbeats: Heartbeats, now: Now) {
        self.memory.heartbeats = Some(heartbeats);
        self.timer.soon(now.steady);
    }

    /// Takes in how far the machine's clock is ahead of the API server's, for the next decision.
    pub fn set_clock_skew(&mut self, skew: Option<jiff::SignedDuration>) {
        self.memory.clock_skew = skew;
    }

    /// Takes in the version of the API server, and the fields of a status that it does not store.
    pub fn observe_server(&mut self, version: Option<Text>, unstored_fields: Vec<String>, now: Now) {
        self.cluster.server_version = version;
        self.memory.unstored_fields = unstored_fields;
        self.timer.soon(now.steady);
    }

    /// Takes in that the watch of a kind may miss changes. There are no decisions until it has caught up.
    pub fn watch_interrupted(&mut self, kind: &'static str) {
        self.interrupted_watches.insert(kind);
    }

    /// Whether a watch may miss changes, so that there are no decisions.
    #[must_use]
    pub fn is_interrupted(&self) -> bool {
        !self.interrupted_watches.is_empty()
    }

    /// Takes in that the watch of a kind has delivered all changes that it had missed.
    pub fn watch_caught_up(&mut self, kind: &'static str, now: Now) {
        self.interrupted_watches.remove(kind);
        self.timer.soon(now.steady);
    }

    /// Records that the cluster could not be watched for a while.
    pub fn record_watch_gap(&mut self, length: Duration, now: Now) {
        let from = now.wall.checked_sub(length).unwrap_or(now.wall);
        self.memory.watch_gaps.record(from, now.wall);
        self.timer.soon(now.steady);
    }

    fn update_cluster(&mut self, event: cluster::ObjectEvent, now: Now) -> Option<ObservedObject> {
        let observed = self.cluster.observe(event);
        self.memory.catch_up(&mut self.cluster);
        if let Some(observed) = &observed {
            self.read_scales(scales_to_check(&self.cluster, observed), now);
        }
        observed
    }

    // --- 2. decide ---

    /// Decides, if this process is the leader, its view is recent and has no gap, and everything was listed once.
    /// [`Self::follow`] must be next.
    pub fn decide(&mut self, may_decide: bool, now: Now) -> Option<Decisions> {
        self.timer.begin(now.steady);
        if !may_decide {
            self.plans_read = PlansRead::No;
            // The next leader measures anomalies from its start, even if it is this process.
            self.memory.first_seen = FirstSeen::default();
            (self.memory.probes, self.memory.jobs) = Default::default();
            self.clear_cache();
        }
        let is_current = self.synced() && !self.is_interrupted();
        if !may_decide || self.handover.is_releasing() || !is_current || !self.has_read_plans(now) {
            return None;
        }
        self.memory.expire(now.wall);
        self.memory.attempts.expire(&self.cluster, now.wall);
        self.tasks.forget_old(now.steady);
        if self.settings.is_read_only {
            return Some(Decisions::default());
        }
        let plans = Plans {
            just_reported: self.status_writes.recent(now.steady),
            being_written: self.status_writes.in_progress(),
            nodes_being_written: self.status_writes.nodes_in_progress(),
            ..self.plans.view()
        };
        Some(decide(&plans, &self.cluster, &self.memory, now.wall, &self.settings, &mut self.cache))
    }

    /// Forgets what the next decision could reuse. It is the same then, and takes longer.
    pub fn clear_cache(&mut self) {
        self.cache.clear();
    }

    /// Whether the plans were read since this process last could not decide. Asks for them if not.
    fn has_read_plans(&mut self, now: Now) -> bool {
        if self.plans_read != PlansRead::Yes && self.tasks.begin(Task::Plans, now.steady) {
            self.plans_read = PlansRead::Reading(self.plans.versions());
            self.requests.push(Request::ListPlans);
        }
        self.wake_for_retries(now);
        self.plans_read == PlansRead::Yes
    }

    fn wake_for_retries(&mut self, now: Now) {
        if let Some(at) = self.tasks.next(now.steady) {
            self.timer.no_later_than(at);
        }
    }

    // --- 3. follow: turn decisions into requests ---

    /// Queues the requests of a decision, unless they are in progress or wait after a failure.
    pub fn follow(&mut self, decisions: Decisions, took: Duration, now: Now) {
        self.timer.done(now.steady, took);
        if let Some(at) = decisions.wake_at {
            let wait = Duration::try_from(at.duration_since(now.wall)).unwrap_or(Duration::ZERO);
            self.timer.after(wait, now.steady);
        }
        let own_pod = lease_handover::pod_to_evict(&decisions);
        match self.handover.update(own_pod.as_ref(), now.steady) {
            Handover::None => {}
            Handover::Finish { until } => return self.finish(decisions, own_pod, until, now),
            Handover::GiveUp => {
                if let Some(pod) = own_pod {
                    self.memory.evictions.lease_handed_over(pod);
                }
                self.timer.soon(now.steady);
            }
        }
        self.memory.first_seen.update(decisions.anomalies, now.wall);
        if decisions.renews_attempts {
            self.memory.attempts.forgive_all();
        }
        for request in decisions.cleanup {
            self.queue(None, request, now);
        }
        for request in decisions.taints {
            if let Some(at) = self.taint_rate.wait_until(now.steady) {
                self.timer.no_later_than(at);
                break;
            }
            if self.queue(None, request, now) {
                self.taint_rate.count(now.steady);
            }
        }
        for decision in decisions.plans {
            self.follow_plan(decision, now);
        }
        self.read_scales(decisions.scales, now);
        for (right, namespace) in decisions.permissions {
            let name = namespace.as_ref().map_or_default(ToString::to_string);
            if self.tasks.begin(Task::Permission(right, name), now.steady) {
                self.requests.push(Request::CheckPermission { right, namespace });
            }
        }
        self.wake_for_retries(now);
    }

    /// Returns the queued requests. Each must come back as an [`Outcome`].
    pub fn take_requests(&mut self) -> Vec<Request> {
        self.in_progress += self.requests.len();
        std::mem::take(&mut self.requests)
    }

    fn follow_plan(&mut self, mut decision: Decision, now: Now) {
        self.write_status(&mut decision, now);
        let Some(plan) = self.plans.metadata_of(&decision.uid).cloned() else { return };
        for request in decision.requests {
            if !self.is_outdated(&decision.uid, &request) {
                self.queue(Some(&plan), request, now);
            }
        }
    }

    /// Before the lease is released, only statuses are written. A handover is tried once for each pod: a replica that does not take the
    /// lease would not take it the next time.
    fn finish(&mut self, decisions: Decisions, own_pod: Option<Text>, until: Duration, now: Now) {
        let mut is_complete = true;
        for mut decision in decisions.plans {
            let had_to_wait = self.status_writes.skip_pause(&decision.uid);
            is_complete &= decision.status.is_some() || !had_to_wait;
            self.write_status(&mut decision, now);
        }
        if !is_complete {
            // Otherwise the plans could take turns in pausing.
            self.status_writes.skip_all_pauses();
            return self.timer.soon(now.steady);
        }
        if !self.requests.is_empty() || self.in_progress > 0 {
            return self.timer.no_later_than(until);
        }
        if let Some(pod) = own_pod {
            self.memory.evictions.lease_handed_over(pod.clone());
            self.handover = LeaseHandover::Releasing;
            self.requests.push(Request::HandOverLease { pod });
        }
    }

    /// Queues the statuses that count more evictions than the written ones. The next leader could not count them.
    pub fn report_evictions(&mut self, now: Now) {
        self.status_writes.skip_all_pauses();
        let Some(decisions) = self.decide(true, now) else { return };
        for mut decision in decisions.plans {
            let written = self.plans.by_uid(&decision.uid).and_then(|plan| plan.status.as_ref());
            if evicted_pods(decision.status.as_ref()) > evicted_pods(written) {
                self.write_status(&mut decision, now);
            }
        }
    }

    /// Queues a write of the status, if it has changed enough.
    fn write_status(&mut self, decision: &mut Decision, now: Now) {
        let Some(mut status) = decision.status.take() else {
            return self
                .status_writes
                .due(&decision.uid, now.steady)
                .map_or((), |due| self.timer.no_later_than(due));
        };
        let Some(plan) = self.plans.by_uid(&decision.uid).cloned() else { return };
        match self.status_writes.when(&decision.uid, &plan, &status, now.steady) {
            When::Now => {}
            When::Later(at) => return self.timer.no_later_than(at),
            When::Never => return,
        }
        if !self.tasks.begin(Task::Status(decision.uid.clone()), now.steady) {
            return;
        }
        let events = announce(&plan, &mut status, now.wall);
        self.status_writes.begin(decision.uid.clone(), &status);
        let counted = self.memory.evictions.unreported();
        let write = StatusWrite { plan, status, counted, events };
        self.requests.push(Request::WriteStatus(Box::new(write)));
    }

    /// Whether a request in progress has overtaken the decision.
    fn is_outdated(&self, uid: &str, request: &Request) -> bool {
        let writes = &self.status_writes;
        match request {
            // The status that is being written ends the node, or no longer lists the owner.
            Request::Evict(Evict { node, owner, .. }) => {
                writes.ends_node(uid, node)
                    || owner.as_ref().is_some_and(|owner| writes.drops_owner(uid, owner))
            }
            Request::PatchNode { node, change, .. } if change.is_claim() => writes.ends_node(uid, node),
            Request::Delete(deletion) => writes.ends_node(uid, &deletion.node),
            // A claim or a taint may still succeed, and then the plan must exist.
            Request::RemoveFinalizer(_) => self.claims.values().any(|by| by.iter().all(|plan| plan == uid)),
            _ => false,
        }
    }

    /// Queues a request of a plan, or of none. Returns false if it is in progress or has to wait.
    fn queue(&mut self, plan: Option<&ObjectMeta>, mut request: Request, now: Now) -> bool {
        // The next decision chooses again, for what the cluster is like then.
        let wait_until = |evict: &Evict| self.eviction_pace.wait_until(&evict.spends, now.steady);
        if let Some(until) = request.evicts().and_then(wait_until) {
            self.timer.no_later_than(until);
            return false;
        }
        let Some((task, version)) = task_of(&request, plan, &self.cluster) else { return false };
        if !self.tasks.begin_for(task, version, now.steady) {
            return false;
        }
        match &mut request {
            Request::PatchNode { node, change, .. }
                if change.is_claim() || *change == NodeChange::AddPendingTaint =>
            {
                self.claims.insert(node.clone(), plan.and_then(|plan| plan.uid.clone()));
            }
            Request::ListPods { node, since } => self.memory.evictions.check_empty(node.clone(), *since),
            Request::Evict(evict) => self.prepare_eviction(evict, now),
            Request::PatchPod(patch) => attempts::sent(&mut self.memory.attempts, patch, now.wall),
            _ => {}
        }
        self.requests.push(request);
        true
    }

    fn prepare_eviction(&mut self, evict: &mut Evict, now: Now) {
        evict.check_first = self.pod_watch.must_check(&self.cluster, &self.memory, evict, now.steady);
        let owner = self.cluster.pod(&evict.pod).and_then(|pod| pod.owner.as_ref());
        self.owners_of_evictions.extend(owner.map(|owner| (evict.uid.clone(), owner.uid.clone())));
        self.memory.evictions.sent(evict.in_flight());
        self.eviction_pace.sent(evict.uid.clone(), evict.spends.clone(), now.steady);
    }

    /// Reads the scales of owners. Known ones are read again after a pause.
    pub fn read_scales(&mut self, owners: Vec<(Text, OwnerRef)>, now: Now) {
        for (namespace, owner) in owners {
            let is_known = self.cluster.scale(&owner.uid).is_some();
            match self.scale_reads.again(&owner.uid, now.steady) {
                Some(again) if is_known => self.timer.no_later_than(again),
                _ => self.read_scale(namespace, owner, now),
            }
        }
    }

    fn read_scale(&mut self, namespace: Text, owner: OwnerRef, now: Now) {
        if self.tasks.begin(Task::Scale(owner.uid.to_string()), now.steady) {
            self.requests.push(Request::ReadScale { namespace, owner });
        }
    }

    // --- 4. conclude: see conclude.rs ---
}
