//! `nodes.when`: the signs by which a node asks for a plan.

use std::fmt;

use jiff::SignedDuration;
use kube::KubeSchema;
use serde::{Deserialize, Serialize};

use super::{DurationOrZero, name_rules, syntax};

/// The taints that Kubernetes sets for the condition Ready.
const DEAD_TAINTS: [&str; 2] = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];

const ONE_KIND: &str = "set exactly one of condition, taint and label";
const ONLY_CONDITION: &str = "status and contains belong to a condition, and value to a taint or a label";
const DEAD: &str = "no eviction ends on a node that is not Ready, so a plan cannot repair it: see docs/troubleshooting/drain-stuck.md#pods-stuck-in-terminating";
const STATUS: &str = "status must be \"True\", \"False\" or \"Unknown\"";
const ONE_TYPE: &str =
    "condition is one type of condition, such as KernelDeadlock; write its status in the field status";
pub(super) const ENDLESS: &str =
    "repeat: WhenNeeded must know which nodes need maintenance: set nodes.when or afterDrain.kubeletVersion";
pub(super) const NO_SIGNALS: &str =
    "nodes.maxSignalled counts the nodes with a condition or a taint of nodes.when: set one";

/// A condition, a taint or a label that says that a node needs maintenance.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("[has(self.condition), has(self.taint), has(self.label)].exists_one(is_set, is_set)").message(ONE_KIND))]
#[x_kube(validation = Rule::new("has(self.condition) ? !has(self.value) : !has(self.status) && !has(self.contains)")
    .message(ONLY_CONDITION))]
#[x_kube(validation = Rule::new(format!("!(has(self.condition) && self.condition == 'Ready') && \
    !(has(self.taint) && self.taint in {DEAD_TAINTS:?})")).message(DEAD))]
#[x_kube(validation = Rule::new("!has(self.status) || self.status in ['True', 'False', 'Unknown']").message(STATUS))]
#[x_kube(validation = Rule::new("!has(self.condition) || !self.condition.matches('[=,]')").message(ONE_TYPE))]
pub struct NodeSignal {
    /// Type of a node condition, such as KernelDeadlock. The type Ready is refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 317))]
    pub condition: Option<String>,
    /// The status that the condition must have, in quotes: "True", "False" or "Unknown". Default: "True".
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 7))]
    pub status: Option<String>,
    /// A text that the reason or the message of the condition must contain, such as Reboot. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 128))]
    pub contains: Option<String>,
    /// Key of a taint on the node, with any effect. The taints that Kubernetes puts on dead nodes are refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 317), transform = name_rules::label_key)]
    pub taint: Option<String>,
    /// Key of a label on the node, such as drainplan.dev/reboot-required.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 317), transform = name_rules::label_key)]
    pub label: Option<String>,
    /// The value that the taint or the label must have. Default: any value.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 63), transform = name_rules::label_value)]
    pub value: Option<String>,
    /// How long the condition, taint or label must last before the plan drains the node. Default: 5m for a condition or a taint, and 0s for
    /// a label.
    #[serde(default, rename = "for", skip_serializing_if = "Option::is_none")]
    pub for_: Option<DurationOrZero>,
}

impl NodeSignal {
    /// Whether it reports a fault of the node. A label reports work to do, which all nodes may have at once.
    #[must_use]
    pub fn is_fault(&self) -> bool {
        self.label.is_none()
    }

    /// Returns the status of the condition that counts.
    #[must_use]
    pub fn status(&self) -> &str {
        self.status.as_deref().unwrap_or("True")
    }

    /// Returns how long the condition, taint or label must have lasted.
    #[must_use]
    pub fn duration(&self) -> SignedDuration {
        let default = if self.is_fault() { SignedDuration::from_mins(5) } else { SignedDuration::ZERO };
        self.for_.as_ref().map_or(default, DurationOrZero::value)
    }

    pub(super) fn problem(&self) -> Option<&'static str> {
        let kinds = [&self.condition, &self.taint, &self.label].into_iter().flatten().count();
        let is_misplaced = match self.condition {
            Some(_) => self.value.is_some(),
            None => self.status.is_some() || self.contains.is_some(),
        };
        let is_dead = self.condition.as_deref() == Some("Ready")
            || self.taint.as_deref().is_some_and(|taint| DEAD_TAINTS.contains(&taint));
        let is_key = self.taint.iter().chain(&self.label).all(|key| syntax::is_label_key(key));
        let problems = [
            (kinds != 1 || self.condition.as_deref() == Some(""), ONE_KIND),
            (is_misplaced, ONLY_CONDITION),
            (is_dead, DEAD),
            (!["True", "False", "Unknown"].contains(&self.status()), STATUS),
            (!is_key, "a taint or a label is named by its key, such as example.com/disk-failing"),
            (self.condition.as_ref().is_some_and(|kind| kind.contains(['=', ','])), ONE_TYPE),
            (
                !self.value.as_deref().is_none_or(syntax::is_label_value),
                "value is one value of a label or a taint, without an effect, such as failing",
            ),
        ];
        problems.into_iter().find_map(|(applies, problem)| applies.then_some(problem))
    }
}

/// Writes it as messages name it: `condition KernelDeadlock`, `taint example.com/disk=failing`.
impl fmt::Display for NodeSignal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (kind, name) in [("condition", &self.condition), ("taint", &self.taint), ("label", &self.label)] {
            name.iter().try_for_each(|name| write!(f, "{kind} {name}"))?;
        }
        let status = self.status.as_ref().filter(|status| *status != "True");
        status.or(self.value.as_ref()).iter().try_for_each(|value| write!(f, "={value}"))?;
        self.contains.iter().try_for_each(|text| write!(f, " with {text}"))
    }
}
