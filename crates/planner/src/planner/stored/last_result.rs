//! What a repeating plan has last done with a node. It is stored on the Node, so that it survives runs, restarts and the plan itself.

use std::collections::BTreeMap;
use std::hash::Hasher as _;

use drainplan_model::api::{DrainPlanSpec, NodePhase, NodeReason, migration, names};
use drainplan_model::cluster::Node;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::plan_state::NodeState;

/// How many plans a node remembers.
const MAX_PLANS: usize = 10;

/// The entry of one plan in the annotation [`names::LAST_RESULT`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Record {
    pub result: Outcome,
    pub at: Timestamp,
    /// When the node was last back in service. A failed drain keeps it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub back: Option<Timestamp>,
    /// The version of the kubelet then.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub version: String,
    /// The [`digest`] of the spec whose drain or maintenance has failed.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub spec: String,
    /// Whether the node is kept out with pods on it, because its drain has failed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub undrained: bool,
    /// How many requests in a row the plan has withdrawn.
    #[serde(default, skip_serializing_if = "is_default")]
    pub withdrawn: u8,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// How the work on a node has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Done,
    DrainFailed,
    MaintenanceFailed,
    KeptOut,
    /// A person has uncordoned the node, and its conditions and taints have not cleared since.
    Uncordoned,
    /// A person has uncordoned the node, and they have cleared since.
    UncordonedAndCleared,
}

impl Outcome {
    /// Whether the plan has left the node cordoned.
    pub fn keeps_out(self) -> bool {
        matches!(self, Self::KeptOut | Self::MaintenanceFailed)
    }
}

/// Reads the records of all plans. Text that is no record counts as none.
pub fn all(node: &Node) -> BTreeMap<String, Record> {
    let text = node.annotations.get(names::LAST_RESULT);
    text.and_then(|text| serde_json::from_str(text).ok()).unwrap_or_default()
}

impl Record {
    /// Reads the record of a plan.
    pub fn on(node: &Node, plan: &str) -> Option<Self> {
        all(node).remove(plan)
    }

    /// Returns a record with only a result.
    pub fn new(result: Outcome, at: Timestamp) -> Self {
        Self {
            result,
            at,
            back: None,
            version: String::new(),
            spec: String::new(),
            undrained: false,
            withdrawn: 0,
        }
    }

    /// Returns the record of a node that is back in service.
    pub fn done(node: &Node, at: Timestamp) -> Self {
        Self { back: Some(at), version: node.kubelet_version.to_string(), ..Self::new(Outcome::Done, at) }
    }

    /// Returns the record for a node that has ended at a time; `None` if the plan has given it up without a result.
    pub fn of(
        spec: &DrainPlanSpec,
        (state, at): (&NodeState, Timestamp),
        node: &Node,
        stays_cordoned: bool,
        before: Option<Self>,
    ) -> Option<Self> {
        let earlier = before.as_ref().map_or(0, |before| before.withdrawn);
        let withdrawn = if state.is_withdrawn() { earlier.saturating_add(1) } else { 0 };
        Some(if state.maintenance_failed() {
            Self { spec: digest(spec), ..Self::new(Outcome::MaintenanceFailed, at) }
        } else if state.ended_by(NodeReason::UncordonedByHand) {
            Self::new(Outcome::Uncordoned, at)
        } else if stays_cordoned && state.phase == NodePhase::Failed {
            Self {
                undrained: true,
                withdrawn,
                spec: digest(spec),
                back: before.and_then(|before| before.back),
                ..Self::new(Outcome::KeptOut, at)
            }
        } else if stays_cordoned {
            Self::new(Outcome::KeptOut, at)
        } else if state.was_done() {
            Self::done(node, at)
        } else if state.phase == NodePhase::Failed {
            Self {
                result: Outcome::DrainFailed,
                withdrawn,
                at,
                spec: digest(spec),
                ..before.unwrap_or(Self::new(Outcome::DrainFailed, at))
            }
        } else {
            return None;
        })
    }

    /// Whether no success of the plan can have written it. Times have whole seconds, so a quick success may have the same one.
    pub fn awaits_success(&self) -> bool {
        match self.result {
            Outcome::DrainFailed | Outcome::MaintenanceFailed => true,
            Outcome::Done => self.back.is_none(),
            Outcome::KeptOut | Outcome::Uncordoned | Outcome::UncordonedAndCleared => false,
        }
    }

    /// Returns the annotation with this record, and with those of the other plans.
    pub fn beside_others(self, node: &Node, plan: &str) -> String {
        let mut others: Vec<_> = all(node).into_iter().filter(|(other, _)| other != plan).collect();
        others.sort_by_key(|(_, record)| std::cmp::Reverse(record.at));
        others.truncate(MAX_PLANS - 1);
        let records: BTreeMap<_, _> = others.into_iter().chain([(plan.to_owned(), self)]).collect();
        serde_json::to_string(&records).unwrap_or_default()
    }
}

/// Returns when the drain of a node has failed, if that is the last result of a plan.
pub fn failed_drain(node: &Node, plan: &str) -> Option<Timestamp> {
    // Each decision asks about all pending nodes, and few have failed.
    let text = node.annotations.get(names::LAST_RESULT)?;
    if !text.contains("DrainFailed") && !text.contains("undrained") {
        return None;
    }
    let record = Record::on(node, plan)?;
    (record.result == Outcome::DrainFailed || record.undrained).then_some(record.at)
}

/// Returns a short text that changes with the spec. Stopping and resuming a plan corrects nothing, so it does not count.
pub fn digest(spec: &DrainPlanSpec) -> String {
    let spec = DrainPlanSpec { suspend: false, preflight_only: false, ..spec.clone() };
    let mut hasher = fnv::FnvHasher::default();
    hasher.write(&serde_json::to_vec(&spec).unwrap_or_default());
    format!("{:016x}", hasher.finish())
}

/// Returns the digests that count as this spec. An upgrade of the chart must retry no failed node.
pub fn same_digests(spec: &DrainPlanSpec) -> Vec<String> {
    std::iter::once(spec).chain(&migration::earlier_specs(spec)).map(digest).collect()
}
