//! Sets the conditions of nodes that Kubernetes defines for maintenance, so that people and programs that do not know
//! drainplan see what happens to a node.
//!
//! They follow from the claim, the label and the taint of a node, which decisions set. No decision reads them, so nothing
//! depends on the permission to write them.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use foldhash::HashMap;
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::api_worker::ApiWorker;
use crate::api::{DrainPlan, Then, WaitFor, names};
use crate::cluster::{Cluster, Node, Text};
use crate::planner::{Claim, has_pending_taint, is_announced, selects};
use crate::reconciler::{Failure, PlanStore};

const PLANNED: &str = "MaintenancePlanned";
const DRAINING: &str = "DrainInProgress";
const DRAINED: &str = "Drained";
const MAINTENANCE: &str = "MaintenanceInProgress";

/// How long a write may take to show in the watch. After that it is repeated.
const REPEAT: Duration = Duration::from_mins(1);
/// How long nothing is written after the permission was missing.
const FORBIDDEN: Duration = Duration::from_mins(10);

/// The names of conditions.
type Conditions = BTreeSet<&'static str>;

/// Writes the conditions of nodes when they change.
#[derive(Default)]
pub struct NodeConditions {
    writes: JoinSet<(Text, Result<(), Failure>)>,
    /// What was last written to each node, and when.
    written: HashMap<Text, (Conditions, Instant)>,
    forbidden_since: Option<Instant>,
}

impl NodeConditions {
    /// Compares the conditions of the nodes with what the plans do there, and writes the differences.
    pub fn update(&mut self, cluster: &Cluster, plans: &PlanStore, worker: &ApiWorker) {
        self.end_writes();
        if self.forbidden_since.is_some_and(|since| since.elapsed() < FORBIDDEN) {
            return;
        }
        self.written.retain(|_, (_, at)| at.elapsed() < REPEAT);
        let mut nodes = cluster.marked_nodes().peekable();
        if nodes.peek().is_none() {
            return;
        }
        let plans = plans.view().readable;
        for node in nodes {
            let Some((plan, wanted)) = wanted(node, &plans) else { continue };
            let is_written = self.written.get(&node.name).is_some_and(|(written, _)| *written == wanted);
            let changes = changes(node, plan, &wanted, Timestamp::now());
            if changes.is_empty() || is_written {
                continue;
            }
            self.written.insert(node.name.clone(), (wanted, Instant::now()));
            let (name, worker) = (node.name.clone(), worker.clone());
            self.writes.spawn(async move {
                let result = worker.patch_conditions(&name, changes).await;
                (name, result)
            });
        }
    }

    fn end_writes(&mut self) {
        while let Some(ended) = self.writes.try_join_next() {
            match ended {
                Ok((_, Ok(()))) => self.forbidden_since = None,
                Ok((_, Err(Failure { code: Some(403), message }))) => {
                    if self.forbidden_since.is_none() {
                        tracing::warn!(
                            "no permission to patch nodes/status: nodes get no conditions such as {DRAINING}, and plans \
                             work without them. Apply manifests/cluster-role.yaml: {message}"
                        );
                    }
                    self.forbidden_since = Some(Instant::now());
                }
                // The node was deleted.
                Ok((_, Err(Failure { code: Some(404), .. }))) => {}
                Ok((node, Err(failure))) => {
                    tracing::warn!(%node, message = failure.message, "cannot write the conditions of a node; retrying");
                }
                Err(error) => {
                    tracing::warn!(%error, "a write of the conditions of a node has ended abnormally");
                }
            }
        }
    }
}

/// Returns the conditions that a node should have, and the plan that is the reason. `None` means that they stay.
fn wanted<'a>(node: &'a Node, plans: &'a [Arc<DrainPlan>]) -> Option<(&'a str, Conditions)> {
    if let Some(claim) = Claim::on(node) {
        let plan = plans.iter().find(|plan| plan.metadata.uid.as_deref() == Some(claim.uid));
        let is_command = claim.expires.is_some();
        let conditions: &[&str] = match plan {
            None if is_command => &[],
            None => return None,
            Some(_) if is_announced(node) => &[DRAINED, MAINTENANCE],
            Some(plan) if has_maintenance(plan) => &[PLANNED, DRAINING],
            Some(_) => &[DRAINING],
        };
        return Some((claim.plan, conditions.iter().copied().collect()));
    }
    let annotation = |name| node.annotations.get(name).map(AsRef::as_ref);
    if let Some(plan) = annotation(names::KEPT_CORDONED).or_else(|| annotation(names::LEFT_CORDONED)) {
        let is_drained =
            is_drained(node, plans.iter().find(|of| of.metadata.name.as_deref() == Some(plan))?)?;
        return Some((plan, is_drained.then_some(DRAINED).into_iter().collect()));
    }
    let will_maintain = |plan: &&Arc<DrainPlan>| has_maintenance(plan) && selects(&plan.spec.nodes, node);
    let next = plans.iter().filter(|_| has_pending_taint(node)).find(will_maintain);
    let name = next.and_then(|plan| plan.metadata.name.as_deref()).unwrap_or_default();
    Some((name, next.map(|_| PLANNED).into_iter().collect()))
}

/// Whether somebody works on the nodes of a plan when they are empty.
fn has_maintenance(plan: &DrainPlan) -> bool {
    plan.spec.wait_for() != WaitFor::Nothing || plan.spec.then() == Some(Then::KeepCordoned)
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

/// Returns the entries of a strategic merge patch. Conditions of others stay as they are.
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
    let ours = node.maintenance.iter().filter(|(_, is_ours)| **is_ours).map(|(name, _)| name);
    let removed = ours.filter(|name| !wanted.contains(&***name));
    added.chain(removed.map(|name| json!({"type": &**name, "$patch": "delete"}))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::{Labels, Taint};

    const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);

    fn plan(name: &str, after_drain: &Value, nodes: &Value) -> Arc<DrainPlan> {
        let plan = json!({
            "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
            "metadata": {"name": name, "uid": format!("uid-{name}")},
            "spec": {"nodes": {"names": ["a"]}, "afterDrain": after_drain},
            "status": {"observedGeneration": 1, "nodes": nodes},
        });
        Arc::new(serde_json::from_value(plan).unwrap())
    }

    fn node(annotations: &[(&str, &str)]) -> Node {
        let annotations = annotations.iter().map(|(key, value)| (Text::from(*key), Text::from(*value)));
        Node { name: "a".into(), annotations: annotations.collect(), ..Node::default() }
    }

    fn names(node: &Node, plans: &[Arc<DrainPlan>]) -> Option<Vec<&'static str>> {
        wanted(node, plans).map(|(_, conditions)| conditions.into_iter().collect())
    }

    #[test]
    fn conditions_follow_the_phases_of_a_node() {
        let reboot = [plan("p", &json!({"waitFor": "Reboot"}), &json!([]))];
        let rehearsal = [plan("p", &json!({"then": "Uncordon"}), &json!([]))];
        let claim = [(names::CLAIM, "p/uid-p/1/2027-01-15T08:00:00Z")];
        let mut next = node(&[]);
        next.taints = vec![Taint { key: names::PENDING_TAINT.into(), ..Taint::default() }];
        assert_eq!(names(&next, &reboot), Some(vec![PLANNED]));
        assert_eq!(names(&next, &rehearsal), Some(vec![]), "no maintenance follows");
        assert_eq!(names(&node(&claim), &reboot), Some(vec![DRAINING, PLANNED]));
        assert_eq!(names(&node(&claim), &rehearsal), Some(vec![DRAINING]));
        let mut empty = node(&claim);
        empty.labels = Labels::new([(names::STATE.into(), names::DRAINED.into())]);
        assert_eq!(names(&empty, &reboot), Some(vec![DRAINED, MAINTENANCE]));
        assert_eq!(names(&node(&[]), &reboot), Some(vec![]));
    }

    #[test]
    fn a_node_that_stays_cordoned_is_drained_only_if_it_was_emptied() {
        let kept = node(&[(names::KEPT_CORDONED, "p")]);
        let then = json!({"then": "KeepCordoned"});
        let listed = |drained: Value| {
            let mut node = json!({"name": "a", "phase": "Done", "podsLeft": 0, "podsEvicted": 0});
            if !drained.is_null() {
                node["drainedAt"] = drained;
            }
            [plan("p", &then, &json!([node]))]
        };
        assert_eq!(names(&kept, &listed(json!("2027-01-15T08:00:00Z"))), Some(vec![DRAINED]));
        assert_eq!(names(&kept, &listed(Value::Null)), Some(vec![]), "its deadline came first");
        assert_eq!(names(&kept, &[]), None, "the plan is gone, and the conditions stay");
    }

    #[test]
    fn one_patch_sets_and_clears_conditions_and_leaves_those_of_others() {
        let mut node = node(&[]);
        node.maintenance = [(DRAINING.into(), true), (PLANNED.into(), false)].into();
        let patch = changes(&node, "p", &[DRAINED, PLANNED].into(), NOW);
        assert_eq!(patch.len(), 2, "{patch:?}");
        assert_eq!(
            (&patch[0]["type"], &patch[0]["message"]),
            (&json!(DRAINED), &json!("DrainPlan p has drained this node"))
        );
        assert_eq!(patch[1], json!({"type": DRAINING, "$patch": "delete"}));
        assert_eq!(changes(&node, "p", &[DRAINING].into(), NOW), Vec::<Value>::new());
    }
}
