//! Sets the conditions of nodes that Kubernetes defines for maintenance, so that people and programs that do not know
//! drainplan see what happens to a node.
//!
//! They follow from the claim, the label and the taint of a node, which decisions set. No decision reads them, so nothing
//! depends on the permission to write them. Only the finalizer of a plan waits for them, for a minute at most: without it the
//! controller may be removed, and nobody would clear them.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::{DrainPlan, Then, names};
use drainplan_model::cluster::{Claim, Cluster, Node, Text};
use drainplan_planner::planner::ListedMaintenance;
use drainplan_planner::planner::{Decision, Request, has_drained_label, has_pending_taint, selects};
use drainplan_planner::reconciler::{Failure, PlanStore};
use foldhash::HashMap;
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::task::{JoinError, JoinSet};
use tokio::time::{Instant, sleep_until};

use super::api_worker::ApiWorker;

const PLANNED: &str = "MaintenancePlanned";
const DRAINING: &str = "DrainInProgress";
const DRAINED: &str = "Drained";
const MAINTENANCE: &str = "MaintenanceInProgress";

/// How long a write may take to show in the watch. After that it is repeated.
const REPEAT: Duration = Duration::from_secs(10);
/// How often the API server may accept the same write. After that a webhook or another program is known to undo it.
const MAX_ACCEPTED: u32 = 3;
/// The first and the longest pause after a failed write.
const FIRST_PAUSE: Duration = Duration::from_secs(1);
const LONGEST_PAUSE: Duration = Duration::from_mins(5);
/// How long no condition is added after the permission was missing.
const FORBIDDEN: Duration = Duration::from_mins(10);
/// How long the finalizer of a plan waits for conditions.
const MAX_HOLD: Duration = Duration::from_mins(1);

/// The names of conditions.
type Conditions = BTreeSet<&'static str>;

/// Writes the conditions of nodes when they change.
#[derive(Default)]
pub struct NodeConditions {
    writes: JoinSet<(Text, Result<(), Failure>)>,
    /// The last write to each node that has a mark of drainplan, or may still get one by that write.
    last: HashMap<Text, Write>,
    forbidden_since: Option<Instant>,
    /// Until when the finalizer of each plan waits, by uid. `None` when that time has passed.
    holds: HashMap<String, Option<Instant>>,
    /// When time alone changes something.
    wake_at: Option<Instant>,
}

/// The attempts to give a node these conditions.
struct Write {
    conditions: Conditions,
    state: WriteState,
    accepted: u32,
    failures: u32,
}

/// The state of the last attempt.
#[derive(Clone, Copy)]
enum WriteState {
    Sent,
    Accepted { repeat_at: Instant },
    Failed { repeat_at: Instant, is_forbidden: bool },
}

/// What to do about the conditions of a node.
enum Next {
    Nothing,
    /// Wait for a response, or until this time.
    Wait(Option<Instant>),
    /// Try again at this time. No finalizer waits for a missing permission.
    Forbidden(Instant),
    Write(Conditions, Vec<Value>),
}

impl NodeConditions {
    /// Compares the conditions of the nodes with what the plans do there, and writes the differences.
    pub fn update(&mut self, cluster: &Cluster, plans: &PlanStore, worker: &ApiWorker) {
        let mut nodes = cluster.marked_nodes().peekable();
        if nodes.peek().is_none() && self.last.is_empty() {
            return;
        }
        let plans = plans.view().readable;
        let mut kept = HashMap::default();
        for node in nodes {
            match self.next(node, &plans) {
                Next::Nothing | Next::Wait(None) => {}
                Next::Wait(Some(at)) | Next::Forbidden(at) => self.wake(at),
                Next::Write(conditions, changes) => self.send(&node.name, conditions, changes, worker),
            }
            kept.extend(self.last.remove_entry(&node.name));
        }
        self.last.retain(|name, write| cluster.node(name).is_some_and(|node| write.is_under_way(node)));
        self.last.extend(kept);
    }

    /// Takes the removal of finalizers out of decisions, as long as conditions of released nodes are being written.
    pub fn hold_finalizers(&mut self, decisions: &mut [Decision], cluster: &Cluster, plans: &PlanStore) {
        let has_finalizer = |uid: &str| {
            let finalizers = plans.metadata_of(uid).and_then(|plan| plan.finalizers.as_ref());
            finalizers.is_some_and(|all| all.iter().any(|finalizer| finalizer == names::FINALIZER))
        };
        self.holds.retain(|uid, _| has_finalizer(uid));
        let is_removal = |request: &Request| matches!(request, Request::RemoveFinalizer(_));
        for decision in decisions.iter_mut().filter(|decision| decision.requests.iter().any(is_removal)) {
            let Some(node) = self.unfinished(cluster, &plans.view().readable) else { return };
            let now = Instant::now();
            let hold = self.holds.entry(decision.uid.clone()).or_insert(Some(now + MAX_HOLD));
            if hold.take_if(|until| *until <= now).is_some() {
                tracing::warn!(plan = decision.plan, node = %node.name,
                    "the conditions of a node were not written within {} s; the plan no longer waits for that",
                    MAX_HOLD.as_secs());
            }
            if let Some(until) = *hold {
                decision.requests.retain(|request| !is_removal(request));
                // A watch that is late, or a write that had no effect, wakes nobody.
                self.wake(until.min(now + REPEAT));
            }
        }
    }

    /// Returns when a write has ended, or a pause is over. A decision should follow.
    pub async fn changed(&mut self) {
        let wake_at = self.wake_at;
        tokio::select! {
            Some(ended) = self.writes.join_next() => self.conclude(ended),
            () = sleep_until(wake_at.unwrap_or_else(Instant::now)), if wake_at.is_some() => self.wake_at = None,
            else => std::future::pending().await,
        }
    }

    fn wake(&mut self, at: Instant) {
        self.wake_at = Some(self.wake_at.map_or(at, |earlier| earlier.min(at)));
    }

    /// Returns a node whose conditions are still to be written, unless the finalizer of the plan that has claimed it sees to that.
    fn unfinished<'a>(&self, cluster: &'a Cluster, plans: &[Arc<DrainPlan>]) -> Option<&'a Arc<Node>> {
        let written = self.last.keys().filter_map(|name| cluster.node(name));
        cluster.marked_nodes().chain(written).find(|node| {
            Claim::on(node).is_none_or(|claim| claim.expires.is_some())
                && matches!(self.next(node, plans), Next::Wait(_) | Next::Write(..))
        })
    }

    fn next(&self, node: &Node, plans: &[Arc<DrainPlan>]) -> Next {
        let last = self.last.get(&node.name);
        // One write at a time: the API server could carry out two in any order.
        if let Some(write) = last.filter(|write| write.is_under_way(node)) {
            return Next::Wait(write.repeat_at());
        }
        let Some((plan, wanted)) = wanted(node, plans).filter(|(_, wanted)| !has(node, wanted)) else {
            return Next::Nothing;
        };
        let may_add = self.forbidden_since.is_none_or(|since| since.elapsed() >= FORBIDDEN);
        if !may_add && unwanted(node, &wanted).next().is_none() {
            return Next::Nothing;
        }
        match last.filter(|write| write.conditions == wanted) {
            Some(write) if write.accepted >= MAX_ACCEPTED => Next::Nothing,
            Some(&Write { state: WriteState::Failed { repeat_at, is_forbidden }, .. })
                if repeat_at > Instant::now() =>
            {
                if is_forbidden {
                    Next::Forbidden(repeat_at)
                } else {
                    Next::Wait(Some(repeat_at))
                }
            }
            _ => {
                let changes = changes(node, plan, &wanted, Timestamp::now());
                Next::Write(wanted, changes)
            }
        }
    }

    fn send(&mut self, node: &Text, conditions: Conditions, changes: Vec<Value>, worker: &ApiWorker) {
        let same = self.last.get(node).filter(|write| write.conditions == conditions);
        let (accepted, failures) = same.map_or((0, 0), |write| (write.accepted, write.failures));
        if accepted + 1 == MAX_ACCEPTED {
            tracing::warn!(%node, "a webhook or another program undoes the conditions of a node; this is the last attempt");
        }
        self.last.insert(node.clone(), Write { conditions, state: WriteState::Sent, accepted, failures });
        let name = node.clone();
        let worker = worker.clone();
        self.writes.spawn(async move {
            let result = worker.patch_conditions(&name, changes).await;
            (name, result)
        });
    }

    fn conclude(&mut self, ended: Result<(Text, Result<(), Failure>), JoinError>) {
        let (node, result) = match ended {
            Ok(ended) => ended,
            Err(error) => {
                tracing::warn!(%error, "a write of the conditions of a node has ended abnormally");
                let sent = self.last.values_mut().filter(|write| matches!(write.state, WriteState::Sent));
                return sent.for_each(|write| write.fail(false));
            }
        };
        match &result {
            Ok(()) => self.forbidden_since = None,
            Err(Failure { code: Some(403), message }) => {
                if self.forbidden_since.is_none() {
                    tracing::warn!(
                        "no permission to patch nodes/status: conditions such as {DRAINING} are neither set nor cleared, \
                         and plans work without them. Apply manifests/cluster-role.yaml: {message}"
                    );
                }
                self.forbidden_since = Some(Instant::now());
            }
            // The node was deleted.
            Err(Failure { code: Some(404), .. }) => {}
            Err(failure) => {
                tracing::warn!(%node, message = failure.message, "cannot write the conditions of a node; retrying");
            }
        }
        let Some(write) = self.last.get_mut(&node) else { return };
        match result {
            Ok(()) => write.accept(),
            Err(failure) => write.fail(failure.code == Some(403)),
        }
    }
}

impl Write {
    /// Whether it has no response yet, or the watch may still show it.
    fn is_under_way(&self, node: &Node) -> bool {
        match self.state {
            WriteState::Sent => true,
            WriteState::Accepted { repeat_at } => repeat_at > Instant::now() && !has(node, &self.conditions),
            WriteState::Failed { .. } => false,
        }
    }

    fn repeat_at(&self) -> Option<Instant> {
        match self.state {
            WriteState::Sent => None,
            WriteState::Accepted { repeat_at } | WriteState::Failed { repeat_at, .. } => Some(repeat_at),
        }
    }

    fn accept(&mut self) {
        self.accepted += 1;
        self.state = WriteState::Accepted { repeat_at: Instant::now() + REPEAT };
    }

    fn fail(&mut self, is_forbidden: bool) {
        let pause = FIRST_PAUSE.saturating_mul(2_u32.saturating_pow(self.failures)).min(LONGEST_PAUSE);
        self.failures = self.failures.saturating_add(1);
        self.state = WriteState::Failed { repeat_at: Instant::now() + pause, is_forbidden };
    }
}

/// Returns the conditions that a node should have, and the plan that is the reason. `None` means that they stay.
fn wanted<'a>(node: &'a Node, plans: &'a [Arc<DrainPlan>]) -> Option<(&'a str, Conditions)> {
    if let Some(claim) = Claim::on(node) {
        let plan = plans.iter().find(|plan| plan.metadata.uid.as_deref() == Some(claim.uid));
        let is_command = claim.expires.is_some();
        let conditions: &[&str] = match plan {
            None if is_command => &[],
            None if !node.unschedulable && node.annotations.contains_key(names::ORDER) => &[MAINTENANCE],
            None if !node.unschedulable => &[],
            None => return None,
            Some(_) if has_drained_label(node) && !node.unschedulable => &[MAINTENANCE],
            Some(_) if has_drained_label(node) => &[DRAINED, MAINTENANCE],
            Some(plan) if node.annotations.contains_key(names::ORDER) || is_returning(node, plan) => {
                &[MAINTENANCE]
            }
            Some(plan) if has_maintenance(plan) => &[PLANNED, DRAINING],
            Some(_) => &[DRAINING],
        };
        return Some((claim.plan, conditions.iter().copied().collect()));
    }
    let annotation = |name| node.annotations.get(name).map(AsRef::as_ref);
    if let Some(plan) = annotation(names::KEPT_CORDONED).or_else(|| annotation(names::LEFT_CORDONED)) {
        let known = plans.iter().find(|of| of.metadata.name.as_deref() == Some(plan));
        // Without a status that says so, only the condition itself is left to tell.
        let is_drained = known.and_then(|plan| is_drained(node, plan));
        let is_drained =
            node.unschedulable && is_drained.unwrap_or_else(|| node.maintenance.contains_key(DRAINED));
        return Some((plan, is_drained.then_some(DRAINED).into_iter().collect()));
    }
    let will_maintain = |plan: &&Arc<DrainPlan>| has_maintenance(plan) && selects(&plan.spec.nodes, node);
    let next = if has_pending_taint(node) { plans.iter().find(will_maintain) } else { None };
    let name = next.and_then(|plan| plan.metadata.name.as_deref()).unwrap_or_default();
    Some((name, next.map(|_| PLANNED).into_iter().collect()))
}

/// Whether a node is still in maintenance without the label: it was uncordoned early, or has registered again.
fn is_returning(node: &Node, plan: &DrainPlan) -> bool {
    let listed =
        plan.status.iter().flat_map(|status| &status.nodes).find(|listed| *listed.name == *node.name);
    listed.is_some_and(|listed| ListedMaintenance(listed).may_lack_label())
}

/// Whether somebody works on the nodes of a plan when they are empty.
fn has_maintenance(plan: &DrainPlan) -> bool {
    plan.spec.has_maintenance() || plan.spec.then() == Some(Then::KeepCordoned)
}

/// Whether the status of a plan says that it has drained a node; `None` if it says nothing about the node.
fn is_drained(node: &Node, plan: &DrainPlan) -> Option<bool> {
    let status = plan.status.as_ref()?;
    match status.nodes.iter().find(|listed| *listed.name == *node.name) {
        Some(listed) => Some(listed.drained_at.is_some()),
        None if status.more_done.has(&node.name) => Some(true),
        None => status.more_failed.has(&node.name).then_some(false),
    }
}

/// Whether a node has these conditions, and no other one of drainplan.
fn has(node: &Node, wanted: &Conditions) -> bool {
    wanted.iter().all(|name| node.maintenance.contains_key(*name)) && unwanted(node, wanted).next().is_none()
}

/// Returns the conditions that the node should no longer have: those of drainplan, and anybody's `Drained` while pods are evicted.
fn unwanted<'a>(node: &'a Node, wanted: &'a Conditions) -> impl Iterator<Item = &'a str> {
    let ours = node
        .maintenance
        .iter()
        .filter(|(name, is_ours)| **is_ours || (***name == *DRAINED && wanted.contains(DRAINING)));
    ours.map(|(name, _)| &**name).filter(|name| !wanted.contains(name))
}

/// Returns the entries of a strategic merge patch. Other conditions stay as they are.
fn changes(node: &Node, plan: &str, wanted: &Conditions, now: Timestamp) -> Vec<Value> {
    let added = wanted.iter().filter(|name| !node.maintenance.contains_key(**name)).map(|name| {
        let message = match *name {
            PLANNED => format!("DrainPlan {plan} will drain this node for maintenance"),
            DRAINING => format!("DrainPlan {plan} is draining this node"),
            DRAINED => format!("DrainPlan {plan} has drained this node"),
            _ => format!("DrainPlan {plan} waits for the maintenance of this node"),
        };
        let now = now.strftime("%Y-%m-%dT%H:%M:%SZ").to_string();
        json!({"type": name, "status": "True", "reason": names::CONDITION_REASON, "message": message,
            "lastHeartbeatTime": now, "lastTransitionTime": now})
    });
    added.chain(unwanted(node, wanted).map(|name| json!({"type": name, "$patch": "delete"}))).collect()
}

#[cfg(test)]
mod tests;
