//! The expectations of a situation, from `expect.yaml`. An unknown key is an error.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{Context as _, ensure};
use drainplan_model::api::{NodePhase, PlanPhase};
use serde::Deserialize;
use serde_json::{Map, Value};

/// `expect.yaml`.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Expected {
    pub id: String,
    pub source: String,
    pub summary: String,
    /// The nodes to drain.
    pub nodes: Vec<String>,
    /// Fields of the plan's spec that differ from the defaults.
    #[serde(default)]
    pub plan: Map<String, Value>,
    /// Every testbed can do all of them.
    #[serde(default, rename = "needs")]
    _needs: Vec<Need>,
    #[serde(default)]
    pub before: Vec<String>,
    #[serde(default)]
    pub at_rest: Vec<PodExpectation>,
    #[serde(default)]
    pub budgets: Vec<BudgetExpectation>,
    #[serde(default)]
    pub later: Vec<Later>,
    #[serde(default)]
    pub end: Option<End>,
    #[serde(default)]
    pub variants: Vec<Variant>,
    #[serde(default)]
    pub note: Option<String>,
}

/// A feature that the situation needs from a testbed.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "camelCase")]
enum Need {
    StoppedControllerManager,
    DeadKubelet,
}

/// A later state.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Later {
    #[serde(rename = "do", default)]
    pub steps: Vec<String>,
    #[serde(default)]
    pub expect: Vec<PodExpectation>,
}

/// The same cluster under another plan.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variant {
    pub plan: Map<String, Value>,
    /// More steps before the plan is created.
    #[serde(default)]
    pub before: Vec<String>,
    /// Steps after the plan has judged the nodes.
    #[serde(default)]
    pub during: Vec<String>,
    pub end: End,
}

/// The expected output for a pod. Absent keys are not compared.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PodExpectation {
    pub pod: Which,
    #[serde(default)]
    pub verify: bool,
    #[serde(rename = "as", default)]
    pub subject: Option<String>,
    #[serde(default)]
    pub action: Option<String>,
    #[serde(default)]
    pub code: Option<u16>,
    #[serde(default)]
    pub budgets: Option<Vec<String>>,
    #[serde(default)]
    pub reason: Wanted,
    #[serde(default)]
    pub outlook: Wanted,
    #[serde(default)]
    pub mentions: Vec<Mention>,
}

/// Selects pods.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Which {
    pub namespace: String,
    /// The name, or the beginning of names.
    pub name: String,
    #[serde(default)]
    pub node: Option<String>,
    #[serde(default)]
    pub terminating: Option<bool>,
}

/// A text or number that a message must contain.
#[derive(Debug, Clone, Deserialize)]
#[serde(untagged)]
pub enum Mention {
    Number(i64),
    Text(String),
}

/// The expected numbers of a budget.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BudgetExpectation {
    pub namespace: String,
    pub name: String,
    pub expected_pods: Option<i64>,
    pub current_healthy: Option<i64>,
    pub desired_healthy: Option<i64>,
    pub disruptions_allowed: Option<i64>,
    #[serde(default)]
    pub sync_failed: bool,
    /// The exact list of problems, in any order.
    #[serde(default)]
    pub findings: Option<BTreeSet<String>>,
}

/// The expected end of a plan. Absent keys are not compared.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct End {
    #[serde(default)]
    pub plan: Option<PlanPhase>,
    #[serde(default)]
    pub nodes: BTreeMap<String, NodeEnd>,
    /// Pods that must be deleted, by uid. No others may be, except those in `left`.
    #[serde(default)]
    pub moved: Option<Vec<String>>,
    /// Pods that must still exist, by uid.
    #[serde(default)]
    pub stays: Option<Vec<String>>,
    /// The lowest and highest number of pods that still exist.
    #[serde(default)]
    pub left: BTreeMap<String, (usize, usize)>,
    /// Reasons that a status must have shown.
    #[serde(default)]
    pub reasons: Option<Vec<String>>,
    /// Texts in the messages with those reasons.
    #[serde(default)]
    pub mentions: Vec<Mention>,
    /// Number of accepted evictions.
    #[serde(default)]
    pub evictions: Option<usize>,
}

/// The expected end of a node.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodeEnd {
    #[serde(default)]
    pub phase: Option<NodePhase>,
    #[serde(default)]
    pub cordoned: Option<bool>,
    /// Whether the node was ever cordoned or written to, or a pod on it evicted.
    #[serde(default)]
    pub touched: Option<bool>,
}

/// A key that may be absent. Null is a value.
#[derive(Debug, Clone, Default)]
pub enum Wanted {
    #[default]
    Anything,
    Exactly(Option<String>),
}

impl<'de> Deserialize<'de> for Wanted {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Option::deserialize(deserializer).map(Self::Exactly)
    }
}

impl Expected {
    /// Reads `expect.yaml` in the directory of a situation.
    pub fn read(directory: &Path) -> anyhow::Result<Self> {
        let path = directory.join("expect.yaml");
        let text =
            std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        let expect: Self =
            serde_saphyr::from_str(&text).with_context(|| format!("cannot use {}", path.display()))?;
        expect.check().with_context(|| format!("cannot use {}", path.display()))?;
        ensure!(
            directory.file_name().is_some_and(|name| *name == *expect.id),
            "{} calls itself {}",
            path.display(),
            expect.id
        );
        Ok(expect)
    }

    /// Checks rules that the types cannot express.
    fn check(&self) -> anyhow::Result<()> {
        ensure!(!self.at_rest.is_empty(), "nothing is asked at rest");
        ensure!(!self.nodes.is_empty(), "no node is to be drained");
        for end in self.end.iter().chain(self.variants.iter().map(|variant| &variant.end)) {
            let strange: Vec<&String> = end.nodes.keys().filter(|node| !self.nodes.contains(node)).collect();
            ensure!(strange.is_empty(), "{strange:?} are not among the nodes to drain");
            let mut names = BTreeSet::new();
            let twice = end.entries().find(|name| !names.insert(*name));
            ensure!(twice.is_none(), "{twice:?} stands twice in moved, stays and left");
            ensure!(
                end.mentions.is_empty() || end.reasons.is_some(),
                "mentions without reasons, whose messages are meant"
            );
        }
        Ok(())
    }
}

impl End {
    /// Returns the names in `moved`, `stays` and `left`.
    pub fn entries(&self) -> impl Iterator<Item = &str> {
        let listed = self.moved.iter().chain(&self.stays).flatten();
        listed.chain(self.left.keys()).map(String::as_str)
    }
}
