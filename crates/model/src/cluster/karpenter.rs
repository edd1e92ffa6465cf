//! What Karpenter's objects say about a node.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use super::{Node, Pod, REMOVAL_TAINTS, Text, go_duration};
use crate::api::words::shorten;
use crate::api::{IntOrPercent, after, names};

/// The label with the name of a node's NodePool.
pub const NODE_POOL: &str = "karpenter.sh/nodepool";

const GRACE_PERIOD: &str = "/spec/terminationGracePeriod";

/// The object by which Karpenter manages one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeClaim {
    /// `spec.terminationGracePeriod`: how long a drain may take before Karpenter deletes the remaining pods.
    pub termination_grace_period: Option<SignedDuration>,
    /// When `spec.expireAfter` ends. Karpenter then drains the node, whatever holds it.
    pub expires_at: Option<Timestamp>,
    /// When the `terminationGracePeriod` of its deletion ends. Karpenter deletes each pod so early that the pod has stopped by then.
    pub drain_ends_at: Option<Timestamp>,
    /// When it was created, if it is still not initialized. Karpenter replaces no such node.
    pub uninitialized_since: Option<Timestamp>,
    pub has_drifted: bool,
}

impl NodeClaim {
    pub const GROUP: &str = "karpenter.sh";
    pub const KIND: &str = "NodeClaim";

    /// Reads a claim, with the name of its node; `None` if it has no node yet.
    #[must_use]
    pub fn of(object: &Value) -> Option<(Text, Self)> {
        let node = object.pointer("/status/nodeName")?.as_str()?;
        let expiry = time(object, "/metadata/creationTimestamp").zip(duration(object, "/spec/expireAfter"));
        let drain = time(object, "/metadata/deletionTimestamp").zip(duration(object, GRACE_PERIOD));
        let claim = Self {
            drain_ends_at: drain.map(|(deleted, limit)| after(deleted, limit)),
            termination_grace_period: duration(object, GRACE_PERIOD),
            uninitialized_since: is_not(object, "Initialized")
                .then(|| time(object, "/metadata/creationTimestamp").unwrap_or_default()),
            has_drifted: status_of(object, "Drifted") == Some("True"),
            expires_at: expiry.map(|(created, lasts)| after(created, lasts)),
        };
        Some((node.into(), claim))
    }
}

/// How many bytes of a sentence of Karpenter are kept.
const MAX_MESSAGE: usize = 256;

/// What Karpenter says about its nodes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Karpenter {
    /// The NodeClaims that have a node, by the name of that node.
    pub joined: BTreeMap<Text, Machine>,
    /// The others.
    pub joining: Vec<Machine>,
    /// The disruption budgets of each NodePool that could be read.
    pub budgets: BTreeMap<Text, Vec<NodeBudget>>,
    /// Why Karpenter has last left a node alone, by the name of the node.
    pub blocked_nodes: BTreeMap<Text, Refusal>,
    /// The same for all nodes of a NodePool.
    pub blocked_pools: BTreeMap<Text, Refusal>,
}

/// The state of one NodeClaim.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Machine {
    /// The name of the NodeClaim.
    pub claim: Text,
    pub node: Option<Text>,
    pub pool: Text,
    pub created: Timestamp,
    /// Since when the condition Drifted is True.
    pub drifted_since: Option<Timestamp>,
    /// Why the NodeClaim is not initialized. Karpenter replaces no such node, and evicts no pod for it.
    pub unready: Option<String>,
    /// Its `terminationGracePeriod`. With one, no PDB keeps Karpenter from beginning its drain.
    pub drain_limit: Option<SignedDuration>,
}

/// How many nodes of a pool may be disrupted at once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeBudget {
    pub nodes: IntOrPercent,
    /// A cron schedule in UTC, and for how long the budget then applies. Without one, it always does.
    pub times: Option<(String, SignedDuration)>,
}

/// An Event with the reason `DisruptionBlocked`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    pub at: Timestamp,
    pub message: String,
}

impl Karpenter {
    /// The field selector of the Events that [`Self::add_event`] reads.
    pub const EVENTS: &str = "reason=DisruptionBlocked";

    pub fn add_claim(&mut self, machine: Machine) {
        match machine.node.clone() {
            Some(node) => drop(self.joined.insert(node, machine)),
            None => self.joining.push(machine),
        }
    }

    /// Takes in an Event, unless a later one about its object is known, or it only tells of a hold or of a consolidation.
    pub fn add_event(&mut self, event: &Value) {
        let all = match text(event, "/involvedObject/kind") {
            Some("Node") => &mut self.blocked_nodes,
            Some("NodePool") => &mut self.blocked_pools,
            _ => return,
        };
        let (Some(name), Some(message)) = (text(event, "/involvedObject/name"), text(event, "/message"))
        else {
            return;
        };
        let Some(at) = time(event, "/lastTimestamp") else { return };
        let is_about_hold = message.starts_with("Disruption is blocked through the");
        // A NodePool has an Event for each reason that its budgets forbid.
        let is_about_others = message.contains("for disruption reason") && !message.contains("Drifted");
        if !is_about_hold && !is_about_others && all.get(name).is_none_or(|known| known.at < at) {
            all.insert(name.into(), Refusal { at, message: shorten(message.to_owned(), MAX_MESSAGE) });
        }
    }

    /// Returns Karpenter's latest reason for leaving a node alone, unless it is older than `since`.
    #[must_use]
    pub fn refusal(&self, node: &Node, since: Option<Timestamp>) -> Option<&Refusal> {
        let of_pool = node.labels.get(NODE_POOL).and_then(|pool| self.blocked_pools.get(pool));
        self.blocked_nodes
            .get(&node.name)
            .into_iter()
            .chain(of_pool)
            .filter(|refusal| Some(refusal.at) >= since)
            .max_by_key(|refusal| refusal.at)
    }
}

impl Machine {
    /// Reads a NodeClaim.
    #[must_use]
    pub fn of(object: &Value) -> Option<Self> {
        let conditions = object.pointer("/status/conditions").and_then(Value::as_array);
        let condition = |kind| conditions?.iter().find(|found| text(found, "/type") == Some(kind));
        let is_true = |found: &&Value| text(found, "/status") == Some("True");
        let created = time(object, "/metadata/creationTimestamp")?;
        let drift = condition("Drifted").filter(is_true);
        let mut steps = ["Launched", "Registered", "Initialized"].into_iter().map(condition);
        let unready = steps.find(|found| !found.as_ref().is_some_and(is_true)).map(|found| {
            let message = found.and_then(|found| text(found, "/message")).unwrap_or_default();
            shorten(message.to_owned(), MAX_MESSAGE)
        });
        Some(Self {
            claim: text(object, "/metadata/name")?.into(),
            node: text(object, "/status/nodeName").map(Text::from),
            pool: text(object, "/metadata/labels/karpenter.sh~1nodepool").unwrap_or_default().into(),
            created,
            drifted_since: drift.map(|found| time(found, "/lastTransitionTime").unwrap_or(created)),
            unready,
            drain_limit: duration(object, GRACE_PERIOD),
        })
    }
}

fn text<'v>(object: &'v Value, path: &str) -> Option<&'v str> {
    object.pointer(path)?.as_str().filter(|text| !text.is_empty())
}

/// Whether an object has this condition, and it is not True.
pub(super) fn is_not(object: &Value, kind: &str) -> bool {
    status_of(object, kind).is_some_and(|status| status != "True")
}

/// Returns the status of a condition.
pub(super) fn status_of<'o>(object: &'o Value, kind: &str) -> Option<&'o str> {
    let mut conditions = object.pointer("/status/conditions")?.as_array()?.iter();
    text(conditions.find(|found| text(found, "/type") == Some(kind))?, "/status")
}

fn duration(object: &Value, path: &str) -> Option<SignedDuration> {
    go_duration::parse(text(object, path)?)
}

fn time(object: &Value, path: &str) -> Option<Timestamp> {
    text(object, path)?.parse().ok()
}

impl Node {
    /// Whether it has the label of nodes whose NodeClaim has drifted.
    #[must_use]
    pub fn needs_replacement(&self) -> bool {
        self.labels.get(names::REPLACEMENT_REQUIRED).is_some()
    }

    /// Returns since when its NodeClaim has drifted.
    #[must_use]
    pub fn replacement_required_since(&self) -> Option<Timestamp> {
        let since = self.annotations.get(names::REPLACEMENT_REQUIRED_SINCE)?;
        if self.labels.get(names::REPLACEMENT_REQUIRED).is_some() { since.parse().ok() } else { None }
    }

    /// Whether Karpenter has created the node.
    #[must_use]
    pub fn is_of_karpenter(&self) -> bool {
        self.labels.get(NODE_POOL).is_some()
    }
}

impl Pod {
    /// Whether it tolerates the taint of a node that Karpenter drains. Karpenter evicts no such pod.
    #[must_use]
    pub fn tolerates_karpenter(&self) -> bool {
        let [_, disrupted] = REMOVAL_TAINTS;
        self.placement.as_ref().is_some_and(|placement| placement.tolerates(disrupted, "", "NoSchedule"))
    }

    /// Returns when its annotation `do-not-disrupt` ends, if that is still in force. Only Karpenter's own annotation counts.
    #[must_use]
    pub fn kept_from_karpenter_until(&self, now: Timestamp) -> Option<Timestamp> {
        let protection = self.protection.as_ref()?;
        if self.finished() || self.terminating() {
            return None;
        }
        let lasts = protection.for_karpenter?;
        let until = protection.since.map_or(Timestamp::MAX, |since| after(since, lasts));
        (now < until).then_some(until)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn claim(conditions: &Value) -> Machine {
        let metadata = json!({"name": "c", "creationTimestamp": "2027-01-01T00:00:00Z", "labels": {NODE_POOL: "default"}});
        Machine::of(&json!({"metadata": metadata, "status": {"conditions": conditions}})).unwrap()
    }

    #[test]
    fn a_claim_tells_its_drift_and_the_first_step_that_it_lacks() {
        let is_true =
            |kind| json!({"type": kind, "status": "True", "lastTransitionTime": "2027-01-02T00:00:00Z"});
        let waiting = claim(
            &json!([is_true("Launched"), {"type": "Registered", "status": "Unknown", "message": "no Node"}]),
        );
        assert_eq!(
            (waiting.unready.as_deref(), waiting.drifted_since, &*waiting.pool),
            (Some("no Node"), None, "default")
        );
        let drifted = claim(&json!(["Launched", "Registered", "Initialized", "Drifted"].map(is_true)));
        assert_eq!((drifted.unready, drifted.drifted_since), (None, "2027-01-02T00:00:00Z".parse().ok()));
        assert_eq!(claim(&json!("nonsense")).unready.as_deref(), Some(""));
    }
}
