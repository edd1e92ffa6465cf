//! What was last found out about things that no watch shows: the checks of plans, and the templates of their Jobs.

use std::sync::Arc;

use drainplan_model::api::{CheckResult, after};
use drainplan_model::cluster::Placement;
use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

/// A question that no watch answers. Plans that ask the same share the answer.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum CheckQuery {
    /// Is an expression true for all these objects?
    Objects(ObjectsQuery),
    /// Is the result of a PromQL query empty?
    Query(String),
    /// Can a Job be made from the CronJob with this name?
    Template(String),
}

/// Some objects, and what must be true for them.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct ObjectsQuery {
    pub api_version: String,
    pub kind: String,
    pub namespace: Option<String>,
    pub name: Option<String>,
    /// A label selector as in a URL; empty for all objects.
    pub labels: String,
    pub expression: String,
}

/// The answer to a query.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckAnswer {
    pub result: CheckResult,
    /// One sentence.
    pub message: String,
    /// What a usable template says about its Job.
    pub template: Option<Arc<Template>>,
}

/// Where the Job of a template runs.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Template {
    /// Whether the Job runs on the drained node.
    pub on_node: bool,
    /// The node selector and the node affinity of the pod.
    pub placement: Option<Arc<Placement>>,
    /// The field `os.name` of the pod.
    pub os: Option<String>,
}

impl CheckAnswer {
    /// Creates an answer.
    pub fn new(result: CheckResult, message: impl Into<String>) -> Self {
        Self { result, message: message.into(), template: None }
    }
}

/// The last answer to a query, with its times.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sample {
    pub verdict: CheckAnswer,
    /// When the question was asked. The answer is about this time or a later one.
    pub asked_at: Timestamp,
    pub answered_at: Timestamp,
    /// When the first answer arrived of those in a row that have this result.
    pub since: Timestamp,
}

impl Sample {
    /// Returns when the answer says nothing about the present any more.
    #[must_use]
    pub fn outdated_at(&self) -> Timestamp {
        after(self.asked_at, SignedDuration::from_mins(2))
    }
}

/// The last answer to each query.
#[derive(Debug, Clone, Default)]
pub struct CheckAnswers(HashMap<Arc<CheckQuery>, Sample>);

impl CheckAnswers {
    /// Returns the last answer.
    #[must_use]
    pub fn get(&self, query: &CheckQuery) -> Option<&Sample> {
        self.0.get(query)
    }

    /// Records an answer. After a gap nobody knows what happened meanwhile, so the result counts as new.
    pub fn record(
        &mut self,
        query: Arc<CheckQuery>,
        verdict: CheckAnswer,
        asked_at: Timestamp,
        now: Timestamp,
    ) {
        let goes_on = |last: &&Sample| last.verdict.result == verdict.result && now < last.outdated_at();
        let since = self.get(&query).filter(goes_on).map_or(now, |last| last.since);
        self.0.insert(query, Sample { verdict, asked_at, answered_at: now, since });
    }

    /// Forgets the queries that no plan has asked for in ten minutes.
    pub(super) fn expire(&mut self, now: Timestamp) {
        self.0.retain(|_, sample| now.duration_since(sample.answered_at) < SignedDuration::from_mins(10));
    }
}
