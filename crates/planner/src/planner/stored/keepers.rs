//! Who wants a node to stay cordoned, besides the plan or command that has claimed it. A claim leaves their marks on the node.

use std::collections::BTreeMap;

use drainplan_model::api::{NodeSignal, names, visible_line};
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::last_result::{Outcome, Record};

/// The annotations that name the keepers.
pub const MARKS: [&str; 4] =
    [names::WAS_CORDONED, names::KEPT_CORDONED, names::LEFT_CORDONED, names::CORDON_DETAILS];
/// How many bytes of these annotations a status copies for one node.
const MAX_COPY: usize = 1024;

/// One reason for a cordon. A node can have several: for example, the repair of a node with a failing disk can fail.
#[derive(Debug, Clone, PartialEq)]
pub enum Keeper<'a> {
    /// A plan has left the node cordoned after a maintenance that has not succeeded.
    Failure { plan: &'a str, since: Timestamp },
    /// A plan keeps the node out for these entries of its `nodes.when`. The list is empty if they are unknown.
    Signal { plan: &'a str, since: Timestamp, signals: Vec<NodeSignal> },
    /// A plan keeps the node cordoned because its spec says so. Only the details have the time.
    Plan { plan: &'a str, since: Option<Timestamp> },
    /// `kubectl drainplan drain` has cordoned the node.
    Command,
    /// A person or another program wants the cordon, or nothing says whose it is.
    Foreign,
}

/// The annotation [`names::CORDON_DETAILS`].
#[derive(Default, Serialize, Deserialize)]
pub struct Details {
    pub since: Timestamp,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub signals: Vec<NodeSignal>,
    /// The boot ID at which the agent has asked for a reboot that has not come.
    #[serde(default, rename = "rebootingFrom", skip_serializing_if = "Option::is_none")]
    pub rebooting_from: Option<String>,
    /// Whether the plan that has left the node cordoned gave it up without a result, as it does during a suspension.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unfinished: bool,
}

impl Details {
    pub fn on(node: &Node) -> Option<Self> {
        serde_json::from_str(node.annotations.get(names::CORDON_DETAILS)?).ok()
    }
}

/// Whether a node is cordoned, or is about to get back the cordon that an autoscaler has lifted.
pub fn is_cordoned(node: &Node) -> bool {
    node.unschedulable || has_lost_cordon(node)
}

/// Whether the cordon of a plan has gone together with the taint of an autoscaler.
pub fn has_lost_cordon(node: &Node) -> bool {
    !node.unschedulable
        && node.annotations.contains_key(names::REMOVAL_SEEN)
        && !node.has_removal_taint()
        && has_plan(node)
}

/// Whether the marks of a node name a plan that works on it, or that keeps it cordoned.
pub fn has_plan(node: &Node) -> bool {
    [names::CLAIM, names::KEPT_CORDONED, names::LEFT_CORDONED]
        .iter()
        .any(|key| node.annotations.contains_key(*key))
}

/// Returns the keepers of a node's cordon, the most telling one first.
pub fn of(node: &Node) -> Vec<Keeper<'_>> {
    let mut keepers = Vec::new();
    if !is_cordoned(node) {
        return keepers;
    }
    if let Some(plan) = node.annotations.get(names::LEFT_CORDONED) {
        keepers.push(Keeper::Failure { plan, since: since(node, plan) });
    }
    if let Some(plan) = node.annotations.get(names::KEPT_CORDONED) {
        keepers.push(kept_by(node, plan));
    }
    let is_claimed = Claim::on(node).is_some();
    match node.annotations.get(names::WAS_CORDONED).map(AsRef::as_ref) {
        _ if node.cordon.foreign || node.cordon.applied => keepers.push(Keeper::Foreign),
        Some(names::BY_DRAIN) => keepers.push(Keeper::Command),
        Some(_) => keepers.push(Keeper::Foreign),
        None if !is_claimed && node.cordon.command => keepers.push(Keeper::Command),
        None if !is_claimed && keepers.is_empty() => keepers.push(Keeper::Foreign),
        None => {}
    }
    keepers
}

/// Whether the node stays cordoned if its claim is given up.
pub fn exist(node: &Node) -> bool {
    !of(node).is_empty()
}

fn since(node: &Node, plan: &str) -> Timestamp {
    let since = Details::on(node).map(|details| details.since);
    since.or_else(|| Some(Record::on(node, plan)?.at)).unwrap_or_default()
}

/// Without the details, the result of a standing plan says why it keeps the node.
fn kept_by<'a>(node: &Node, plan: &'a str) -> Keeper<'a> {
    match (Details::on(node), Record::on(node, plan)) {
        (Some(Details { since, signals, .. }), _) if !signals.is_empty() => {
            Keeper::Signal { plan, since, signals }
        }
        (None, Some(Record { result: Outcome::KeptOut, at, .. })) => {
            Keeper::Signal { plan, since: at, signals: Vec::new() }
        }
        (None, Some(Record { result: Outcome::MaintenanceFailed, at, .. })) => {
            Keeper::Failure { plan, since: at }
        }
        (details, _) => Keeper::Plan { plan, since: details.map(|details| details.since) },
    }
}

/// Returns the annotations that name the keepers without the help of field managers. A status stores them, because a Node that
/// registers again has lost both.
pub fn as_annotations(node: &Node) -> BTreeMap<String, String> {
    let foreign = (names::WAS_CORDONED, "true");
    let mut copy = BTreeMap::new();
    for keeper in of(node) {
        match keeper {
            Keeper::Foreign => copy.extend([foreign]),
            Keeper::Command => copy.extend([(names::WAS_CORDONED, names::BY_DRAIN)]),
            Keeper::Failure { .. } | Keeper::Signal { .. } | Keeper::Plan { .. } => {
                let keys = MARKS.into_iter().chain([names::LAST_RESULT]);
                copy.extend(keys.filter_map(|key| Some((key, &**node.annotations.get(key)?))));
            }
        }
    }
    // No plan writes such values, and a status must be safe to print.
    let is_forged = copy.values().any(|value| visible_line(value) != *value);
    if is_forged || copy.values().map(|value| value.len()).sum::<usize>() > MAX_COPY {
        copy = [foreign].into();
    }
    copy.into_iter().map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

/// Whether somebody has uncordoned a claimed node and cordoned it again. Pods may have arrived in between.
pub fn was_cordoned_anew(node: &Node) -> bool {
    node.cordon.foreign && !node.cordon.applied && !node.annotations.contains_key(names::WAS_CORDONED)
}

/// Whether a plan has kept or left the node cordoned.
pub fn include_a_plan(node: &Node) -> bool {
    is_left(node) || (is_cordoned(node) && node.annotations.contains_key(names::KEPT_CORDONED))
}

/// Whether a plan has left the node cordoned after a maintenance that has not succeeded.
pub fn is_left(node: &Node) -> bool {
    is_cordoned(node) && node.annotations.contains_key(names::LEFT_CORDONED)
}

/// Whether a plan keeps the node cordoned, as its spec says.
pub fn is_kept_by(node: &Node, plan: &str) -> bool {
    is_cordoned(node) && node.annotations.get(names::KEPT_CORDONED).is_some_and(|by| **by == *plan)
}
