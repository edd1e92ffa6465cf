//! The forecast of an upgrade, as people and programs read it. Programs read its JSON, so its keys stay.

use drainplan_planner::planner::HelpedWorkload;
use jiff::Timestamp;
use serde::Serialize;

use super::objects::PoolProblem;
use super::verdict::{NotChecked, Verdict};
use crate::forecast::question::providers::Provider;

/// How the next upgrade of each pool would go.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct UpgradeForecast {
    /// The time of the forecast.
    pub now: Timestamp,
    pub inputs: UpgradeInputs,
    /// That of the worst pool, except those that a plan of Terraform leaves alone.
    pub result: Verdict,
    /// Whether each pool succeeds or does not count. The exit code says the same.
    pub passes: bool,
    /// The namespace whose problems alone are shown and counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub namespace: Option<String>,
    /// The worst comes first.
    pub pools: Vec<PoolForecast>,
    /// What may change the answer, and what the forecast cannot judge.
    pub not_checked: Vec<NotChecked>,
    /// The kinds of which the files have no object. The cluster is taken to have none either.
    pub absent_kinds: Vec<&'static str>,
    pub effort: Effort,
}

/// What a forecast has cost. It is the same on each machine.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Effort {
    pub simulations: u64,
    /// Those of all nodes of a pool.
    pub whole_simulations: u64,
    pub events: u64,
}

impl Effort {
    pub(crate) fn add(&mut self, is_whole: bool, events: u64) {
        self.simulations += 1;
        self.whole_simulations += u64::from(is_whole);
        self.events += events;
    }
}

/// What a forecast was made from, for a reader who has not made it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct UpgradeInputs {
    /// The context, or the files.
    pub cluster: String,
    /// The files of `--pools`, and those of `--with`.
    pub pools: Vec<String>,
    pub with: Vec<String>,
    /// The flags that change what is assumed.
    pub flags: Vec<String>,
}

/// Why the result of a pool does not change the exit code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Excuse {
    /// All its findings are accepted.
    Accepted,
    /// None of its findings is in the selected namespace.
    OtherNamespaces,
    /// The plan of Terraform does not replace its nodes.
    NotInPlan,
}

/// How the next upgrade of one pool would go.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PoolForecast {
    pub name: String,
    pub provider: Provider,
    pub result: Verdict,
    /// The result in a few words.
    pub summary: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_counted: Option<Excuse>,
    /// The attribute of the pool or its cluster whose update by Terraform may replace the nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changed_attribute: Option<String>,
    /// From the start until the last machine has ended, or until the failure.
    pub seconds: i64,
    /// The same in the slowest case that ends as well.
    pub slowest_seconds: i64,
    /// In the order of their drains. Those that are not drained come last.
    pub nodes: Vec<NodeUpgrade>,
    /// The errors are the causes of the result. The warnings say what even a successful upgrade costs.
    pub problems: Vec<PoolProblem>,
    /// What lets the upgrade fail only in some cases.
    pub doubts: Vec<PoolProblem>,
    /// What was not read, and could change the result.
    pub unread: Vec<PoolProblem>,
    /// The problems of these three kinds that the user has accepted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub accepted: Vec<PoolProblem>,
    /// How the upgrade would go with `kubectl drainplan unblock`, if that frees any PDB.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with_unblock: Option<HelpedUpgrade>,
    pub assumed: AssumedUpgrade,
}

/// An upgrade during which replacements start first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct HelpedUpgrade {
    pub result: Verdict,
    pub seconds: i64,
    pub slowest_seconds: i64,
    /// The workloads that stay blocked.
    pub blocked: Vec<HelpedWorkload>,
}

/// What would happen to a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeUpgrade {
    pub name: String,
    pub result: NodeResult,
    /// The seconds from the start of the upgrade until the drain begins, and until it ends.
    pub starts_after: Option<i64>,
    pub ends_after: Option<i64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub enum NodeResult {
    Replaced,
    /// Its drain does not end in time, or never.
    Fails,
    /// It is replaced, but only after pods were deleted.
    Forced,
    Untouched,
    /// The upgrade has failed at another node.
    NotReached,
}

/// The settings of the provider with which a pool was simulated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AssumedUpgrade {
    pub strategy: &'static str,
    /// Whether a file has the settings of the pool.
    pub from_file: bool,
    /// How many nodes are drained at once.
    pub concurrency: usize,
    pub join_seconds: i64,
    /// `None` for Karpenter, whose limit is in each NodeClaim.
    pub timeout_seconds: Option<i64>,
    pub pause_seconds: i64,
    /// The same in sentences.
    pub text: String,
    /// Where the provider documents its steps.
    pub source: &'static str,
}

impl PoolForecast {
    /// Returns the problems that keep the upgrade from succeeding in each case.
    pub(crate) fn findings(&self) -> impl Iterator<Item = &PoolProblem> {
        self.problems.iter().filter(|it| it.is_error()).chain(&self.doubts).chain(&self.unread)
    }

    pub(crate) fn passes(&self) -> bool {
        self.result == Verdict::Succeeds || self.not_counted.is_some()
    }

    pub(crate) fn is_upgraded(&self) -> bool {
        self.not_counted != Some(Excuse::NotInPlan)
    }

    /// Takes some problems out. If no finding is left, the pool has an excuse.
    fn take(&mut self, excuse: Excuse, mut is_meant: impl FnMut(&PoolProblem) -> bool) -> Vec<PoolProblem> {
        let had_findings = self.findings().next().is_some();
        let lists = [&mut self.problems, &mut self.doubts, &mut self.unread];
        let taken = lists.map(|list| list.extract_if(.., |it| is_meant(it)).collect::<Vec<_>>()).concat();
        if had_findings && self.findings().next().is_none() {
            self.not_counted.get_or_insert(excuse);
        }
        taken
    }
}

impl UpgradeForecast {
    /// Whether each pool would be upgraded in each case, without force and without a loss.
    #[must_use]
    pub fn succeeds(&self) -> bool {
        self.result == Verdict::Succeeds
    }

    /// Leaves out the problems of other namespaces, and those of the nodes. What was not read could hide a problem of any namespace.
    pub fn narrow(&mut self, namespace: &str) {
        for pool in &mut self.pools {
            let unread = pool.unread.clone();
            pool.take(Excuse::OtherNamespaces, |it| {
                it.object.namespace.as_deref() != Some(namespace) && !unread.contains(it)
            });
            if let Some(helped) = &mut pool.with_unblock {
                helped.blocked.retain(|workload| *workload.namespace == *namespace);
            }
        }
        self.namespace = Some(namespace.to_owned());
        self.sum_up();
    }

    /// Sets aside the problems that the user has accepted.
    pub fn accept(&mut self, mut is_accepted: impl FnMut(&PoolProblem) -> bool) {
        for pool in &mut self.pools {
            pool.accepted = pool.take(Excuse::Accepted, &mut is_accepted);
        }
        self.sum_up();
    }

    pub(crate) fn sum_up(&mut self) {
        self.pools.sort_by_key(|pool| (!pool.is_upgraded(), pool.passes(), pool.result));
        let results = self.pools.iter().filter(|pool| pool.is_upgraded()).map(|pool| pool.result);
        self.result = results.min().unwrap_or(Verdict::Succeeds);
        self.passes = self.pools.iter().all(PoolForecast::passes);
    }
}
