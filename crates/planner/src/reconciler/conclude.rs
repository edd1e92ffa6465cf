//! The last step of the [`Reconciler`]: it takes in the outcomes of its requests.

use std::sync::Arc;

use drainplan_explain::memory::{JobView, Permission, Right, UnreportedEviction};
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::{self, Scale, Text, WireObject};
use foldhash::HashSet;
use jiff::Timestamp;
use kube::core::Status;

use super::attempts;
use super::budget_changes::outcome_allows_eviction;
use super::lease_handover::LeaseHandover;
use super::outcome::{EventBatch, EvictionAnswer, Failure, Now, Outcome};
use super::plans::PlansRead;
use super::refusals;
use super::state::Reconciler;
use super::status_writes::nodes_with_evictions;
use super::tasks::Task;
use crate::planner::{Evict, NodeChange, left_cordoned};

impl Reconciler {
    /// Takes in the outcome of a request. Returns events to publish.
    pub fn conclude(&mut self, outcome: Outcome, now: Now) -> Option<EventBatch> {
        self.timer.soon(now.steady);
        if outcome_allows_eviction(&self.cluster, &outcome) {
            self.timer.at_once(now.steady);
        }
        self.in_progress = self.in_progress.saturating_sub(1);
        match outcome {
            Outcome::HandedOver => self.handover = LeaseHandover::default(),
            Outcome::Status { uid, counted, events, result } => {
                self.status_writes.end(&uid, result.as_ref().ok(), &self.plans, now.steady);
                let plan = self.end_task(Task::Status(uid), result, now)?;
                self.count_evictions(&plan, &counted);
                self.plans.written(Arc::clone(&plan));
                return Some(EventBatch { plan: Some(plan), events });
            }
            Outcome::Finalizer { uid, result } => {
                if let Some(plan) = self.end_task(Task::Finalizer(uid), result, now).flatten() {
                    self.plans.written(plan);
                }
            }
            Outcome::MarkedEnded { uid, result } => {
                if let Some(plan) = self.end_task(Task::MarkEnded(uid), result, now).flatten() {
                    self.plans.written(plan);
                }
            }
            Outcome::Node { name, change, result } => {
                self.claims.remove(&name);
                if change.is_claim() {
                    refusals::record_cordon(&mut self.memory, &name, &result, now.wall);
                }
                let patched = self.end_task(Task::Node(name.to_string()), result, now)?;
                return self.node_patched(&name, change, patched, now);
            }
            Outcome::Plans(result) => {
                let listed = self.end_task(Task::Plans, result, now);
                if let (Some(listed), PlansRead::Reading(known)) = (listed, &self.plans_read) {
                    self.plans.reread(listed, known);
                    self.plans_read = PlansRead::Yes;
                    self.pod_watch.start_leading(now.steady);
                }
            }
            Outcome::Scale { owner, scale } => self.scale_read(owner, scale, now),
            Outcome::Permission { right, namespace, answer } => {
                self.permission_checked(right, namespace, answer, now);
            }
            Outcome::Deletion { deletion, result } => {
                self.end_task(Task::Delete(deletion.uid.clone()), result, now)?;
                let plan = deletion.plan.and_then(|uid| self.plans.by_uid(&uid).cloned());
                if plan.is_some() {
                    self.memory.evictions.deleted(deletion.uid, deletion.node, deletion.owner);
                }
                return Some(EventBatch { plan, events: deletion.events });
            }
            Outcome::PodPatched { patch, result } => {
                attempts::answered(&mut self.memory.attempts, &patch, result.as_ref().err(), now.wall);
                self.end_task(Task::Surge(patch.uid.clone()), result, now)?;
                let plan = patch.plan.and_then(|uid| self.plans.by_uid(&uid).cloned());
                return Some(EventBatch { plan, events: patch.events });
            }
            Outcome::Probe { probe, at, verdict } => {
                let verdict = self.end_task(Task::Probe(Arc::clone(&probe)), verdict, now)?;
                self.memory.probes.record(probe, verdict, at, now.wall);
            }
            Outcome::Job { name, view } => {
                // The planner decides when to ask again.
                self.tasks.succeed(&Task::Job(name.clone()));
                let view = view.unwrap_or_else(|failure| JobView::Unknown(failure.message));
                self.memory.jobs.record(name, view, now.wall);
            }
            Outcome::Listed { node, since, pods } => self.pods_listed(&node, since, pods, now),
            Outcome::Eviction { eviction, answer } => self.eviction_answered(&eviction, answer, now),
        }
        None
    }

    fn end_task<T>(&mut self, task: Task, result: Result<T, Failure>, now: Now) -> Option<T> {
        self.end_task_as(task, result.is_ok(), now);
        result.ok()
    }

    fn end_task_as(&mut self, task: Task, has_succeeded: bool, now: Now) {
        if has_succeeded {
            self.tasks.succeed(&task);
        } else {
            self.tasks.fail(task, now.steady, &mut self.random);
        }
    }

    /// Takes in a patched node. If the node stays cordoned, somebody has to know, even if the plan is gone by now.
    fn node_patched(
        &mut self,
        name: &str,
        change: NodeChange,
        patched: Box<WireObject>,
        now: Now,
    ) -> Option<EventBatch> {
        // The node may have been deleted before this answer.
        self.cluster.node(name).filter(|known| patched.uid() == &*known.uid)?;
        self.update_cluster(cluster::ObjectEvent::Patched(*patched), now);
        let NodeChange::LeaveCordoned { plan } = change else { return None };
        let events = left_cordoned(&plan, self.cluster.node(name)?);
        Some(EventBatch { plan: self.plans.by_name(&plan).cloned(), events })
    }

    /// Records the scale of an owner. If it could not be read, it is read again after a while.
    fn scale_read(&mut self, owner: Text, scale: Scale, now: Now) {
        let task = Task::Scale(owner.to_string());
        self.end_task_as(task, !matches!(scale, Scale::Unreadable(_)), now);
        self.scale_reads.add(owner.clone(), now.steady);
        self.cluster.record_scale(owner, scale);
    }

    /// Records a permission. A denied one is checked again after a while.
    fn permission_checked(
        &mut self,
        right: Right,
        namespace: Option<Text>,
        answer: Result<Permission, Failure>,
        now: Now,
    ) {
        let task = Task::Permission(right, namespace.as_ref().map_or_default(ToString::to_string));
        let permission = answer.unwrap_or(Permission::Unanswered);
        self.end_task_as(task, permission == Permission::Granted, now);
        self.memory.permissions_to(right).record(namespace, permission, now.wall);
    }

    /// Confirms that a node is empty. If the list has pods that the watch has not brought yet, it is requested again later.
    fn pods_listed(&mut self, node: &str, since: Timestamp, pods: Result<Vec<String>, Failure>, now: Now) {
        let task = Task::List(node.to_owned());
        let known: HashSet<&str> = self.cluster.pods_on(node).map(|pod| &*pod.uid).collect();
        let are_known = pods.is_ok_and(|pods| pods.iter().all(|uid| known.contains(uid.as_str())));
        if are_known {
            self.memory.evictions.confirm_empty(node, since);
        }
        self.end_task_as(task, are_known, now);
    }

    /// The evictions that a written status counts are not counted again.
    fn count_evictions(&mut self, plan: &DrainPlan, counted: &HashSet<UnreportedEviction>) {
        let Some(status) = &plan.status else { return };
        let nodes = nodes_with_evictions(status);
        self.memory.evictions.reported(counted, |node| nodes.contains(node));
    }

    /// Records the answer to an eviction. Each answer keeps the pod from being evicted again at once, because the watch may be behind.
    fn eviction_answered(&mut self, evict: &Evict, answer: EvictionAnswer, now: Now) {
        let uid = &evict.uid;
        let owner = self.owners_of_evictions.remove(uid);
        let task = Task::Evict(uid.clone());
        // The request is over, whatever the answer. `refusals` decides when a refused eviction is tried again.
        self.tasks.succeed(&task);
        match &answer {
            EvictionAnswer::NotSent => self.eviction_pace.not_sent(uid),
            answer => self.eviction_pace.answered(uid, refusals::is_overloaded(answer), now.steady),
        }
        let refused = match answer {
            EvictionAnswer::Accepted => {
                self.memory.evictions.accepted(uid, now.wall);
                if let Some(owner) = owner {
                    self.memory.evictions.owner_evicted(owner, now.wall);
                }
                return;
            }
            EvictionAnswer::PodNotFound => {
                self.memory.evictions.withdrawn(uid);
                self.cluster.pod_not_found(&evict.pod, uid);
                self.memory.catch_up(&mut self.cluster);
                return;
            }
            EvictionAnswer::AlreadyTerminating => {
                return self.memory.evictions.already_terminating(uid, now.wall);
            }
            EvictionAnswer::NotSent => {
                self.memory.evictions.withdrawn(uid);
                // Only our own rate limit or lease was in the way, so the pause does not grow.
                return self.tasks.fail(task, now.steady, &mut self.random);
            }
            EvictionAnswer::Refused(status) => *status,
            EvictionAnswer::Unanswered(failure) => Status { message: failure.message, ..Status::default() },
        };
        refusals::record(&self.cluster, &mut self.memory, &mut self.random, evict, &refused, now.wall);
    }
}
