//! `status.problems`: all that a person is told about a plan. The terminal and the chat only lay these values out.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::lenient;
use super::maintenance_status::PlanWarning;
use super::message::Message;
use super::problem_reasons::ProblemReason;
use super::reasons::ImpactKind;
use super::visible::visible_line;
use super::words::{MAX_NAMES, number, shorten};

/// The bytes of one text in a status.
const MAX_TEXT: usize = 1024;

/// How much a problem matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub enum ProblemSeverity {
    /// The problem blocks the plan or its next run, and waiting may not help.
    Error,
    /// The plan goes on, but somebody should know.
    Warning,
    /// Nobody has to do anything.
    Info,
}

/// One thing that a person should know. Its reason, nodes and objects identify it; its sentences may change.
#[derive(JsonSchema, Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Problem {
    /// The kind of the problem, as one word. docs/reference/reasons.md lists all reasons.
    pub reason: String,
    /// How much the problem matters.
    pub severity: ProblemSeverity,
    /// Names of the nodes that have the problem. A status lists at most 50.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<String>,
    /// The PodDisruptionBudgets, checks or workloads that the problem is about. A status lists at most 10.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub objects: Vec<String>,
    /// Since when the problem exists, if that is known.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub since: Option<Time>,
    /// Whether the problem is about the next run.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub foreseen: bool,
    /// The problem in a few words. The field is absent if the text is short.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub summary: String,
    #[serde(flatten)]
    pub message: Message,
}

impl Problem {
    /// How many nodes of a problem a status lists.
    #[doc(hidden)]
    pub const MAX_NODES: usize = 50;
    /// How many objects of a problem a status lists.
    #[doc(hidden)]
    pub const MAX_OBJECTS: usize = 10;

    #[doc(hidden)]
    pub fn new(severity: ProblemSeverity, reason: impl AsRef<str>, message: impl Into<Message>) -> Self {
        Self {
            reason: reason.as_ref().to_owned(),
            severity,
            nodes: Vec::new(),
            objects: Vec::new(),
            since: None,
            foreseen: false,
            summary: String::new(),
            message: message.into(),
        }
    }

    #[doc(hidden)]
    pub fn error(reason: impl AsRef<str>, message: impl Into<Message>) -> Self {
        Self::new(ProblemSeverity::Error, reason, message)
    }

    #[doc(hidden)]
    pub fn warning(reason: impl AsRef<str>, message: impl Into<Message>) -> Self {
        Self::new(ProblemSeverity::Warning, reason, message)
    }

    #[doc(hidden)]
    pub fn info(reason: impl AsRef<str>, message: impl Into<Message>) -> Self {
        Self::new(ProblemSeverity::Info, reason, message)
    }

    #[doc(hidden)]
    #[must_use]
    pub fn on(self, nodes: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        Self { nodes: nodes.into_iter().map(|name| name.as_ref().to_owned()).collect(), ..self }
    }

    #[doc(hidden)]
    #[must_use]
    pub fn about(self, objects: impl IntoIterator<Item = String>) -> Self {
        Self { objects: objects.into_iter().collect(), ..self }
    }

    #[doc(hidden)]
    #[must_use]
    pub fn titled(self, summary: String) -> Self {
        Self { summary, ..self }
    }

    /// Whether the problem is a part of the impact.
    #[must_use]
    pub fn is_impact(&self) -> bool {
        ImpactKind::parse(&self.reason).is_some()
    }

    #[must_use]
    pub fn is_error(&self) -> bool {
        self.severity == ProblemSeverity::Error
    }

    /// Whether the problem is an error, or becomes one unless it ends by itself. Meanwhile no end of the run is promised.
    #[doc(hidden)]
    #[must_use]
    pub fn is_trouble(&self) -> bool {
        self.is_error() || self.has(ProblemReason::NodeUnhealthy)
    }

    /// Whether the problem has this reason.
    #[doc(hidden)]
    pub fn has(&self, reason: impl AsRef<str>) -> bool {
        self.reason == reason.as_ref()
    }

    #[must_use]
    pub fn is_on(&self, node: &str) -> bool {
        self.nodes.iter().any(|name| name == node)
    }

    /// Whether the problem is one of the causes of the warning `NodesWouldBlock`.
    #[doc(hidden)]
    #[must_use]
    pub fn is_foreseen_cause(&self) -> bool {
        self.foreseen && self.is_error() && self.warning_reason().is_none()
    }

    /// Returns what stays the same for as long as the problem lasts.
    #[must_use]
    pub fn identity(&self) -> (&str, &[String], &[String]) {
        (&self.reason, &self.nodes, &self.objects)
    }

    /// Returns what problems on different nodes have in common: the reason, and the first objects.
    #[doc(hidden)]
    #[must_use]
    pub fn cause(&self) -> (&str, &[String]) {
        (&self.reason, self.objects.get(..MAX_NAMES).unwrap_or(&self.objects))
    }

    /// Returns the summary and the message as one message.
    #[must_use]
    pub fn to_message(&self) -> Message {
        let mut whole = Message::join([self.summary.as_str().into(), self.message.clone()], ": ");
        whole.remedies.clone_from(&self.message.remedies);
        whole
    }

    /// Returns the problem as `status.warnings` and `status.impact` have it.
    #[doc(hidden)]
    #[must_use]
    pub fn to_warning(&self) -> PlanWarning {
        PlanWarning { reason: self.reason.clone(), message: self.to_message().line(MAX_TEXT) }
    }

    /// Returns an impact as `status.impact` has it, with one entry for each kind.
    #[doc(hidden)]
    #[must_use]
    pub fn to_impact(problems: &[Self]) -> Vec<PlanWarning> {
        let of_kind = |problems: &[Self]| {
            let lines: Vec<String> = problems.iter().map(|it| it.to_message().line(MAX_TEXT)).collect();
            let reason = problems.first()?.reason.clone();
            Some(PlanWarning { reason, message: shorten(lines.join("; "), MAX_TEXT) })
        };
        problems.chunk_by(|a, b| a.reason == b.reason).filter_map(of_kind).collect()
    }

    /// Shortens the problem for a status.
    #[doc(hidden)]
    #[must_use]
    pub fn bounded(mut self) -> Self {
        self.nodes.truncate(Self::MAX_NODES);
        self.objects.truncate(Self::MAX_OBJECTS);
        for text in self.objects.iter_mut().chain([&mut self.summary]) {
            *text = shorten(visible_line(text).into_owned(), MAX_TEXT);
        }
        Self { message: self.message.bounded(MAX_TEXT), ..self }
    }

    /// Estimates the bytes of the problem as JSON.
    #[doc(hidden)]
    #[must_use]
    pub fn size(&self) -> usize {
        let names: usize = self.nodes.iter().chain(&self.objects).map(|name| name.len() + 3).sum();
        160 + names + self.summary.len() + self.message.size()
    }
}

impl From<&PlanWarning> for Problem {
    fn from(warning: &PlanWarning) -> Self {
        let is_error = warning.holds_plan() || warning.foresees_failure();
        let severity = if is_error { ProblemSeverity::Error } else { ProblemSeverity::Warning };
        Self {
            foreseen: warning.is_of_rehearsal(),
            ..Self::new(severity, &warning.reason, warning.message.as_str())
        }
    }
}

/// The problems of a plan.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Problems {
    /// Up to 20 problems. The worst is listed first.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub items: Vec<Problem>,
    /// Number of problems that are not listed.
    #[serde(default)]
    pub omitted: i32,
    /// The domain that the names of all nodes share, such as .eu-central-1.compute.internal. Clients leave it out of sentences.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub node_domain: String,
}

impl Problems {
    #[doc(hidden)]
    pub const MAX_ITEMS: usize = 20;
    #[doc(hidden)]
    pub const MAX_BYTES: usize = 32 * 1024;

    /// Keeps the worst problems that fit into a status. Those of one severity keep their order.
    #[doc(hidden)]
    pub fn worst_of(mut all: Vec<Problem>) -> Self {
        all.sort_by_key(|problem| problem.severity);
        let total = all.len();
        let mut bytes = 0;
        let fits = |problem: &Problem| {
            bytes += problem.size();
            bytes <= Self::MAX_BYTES
        };
        let items: Vec<Problem> =
            all.into_iter().take(Self::MAX_ITEMS).map(Problem::bounded).take_while(fits).collect();
        Self { omitted: number(total - items.len()), items, node_domain: String::new() }
    }
}

/// Returns the domain that all names end with, including its first dot. An IP address has none.
pub(crate) fn shared_domain<'n>(mut names: impl Iterator<Item = &'n str>) -> &'n str {
    let domain = names.next().and_then(|first| first.get(first.find('.')?..)).unwrap_or_default();
    let is_shared = domain.contains(char::is_alphabetic) && names.all(|name| name.ends_with(domain));
    if is_shared { domain } else { "" }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_status_keeps_the_worst_and_counts_the_others() {
        let large = Problem::info("Large", "x".repeat(5000)).on(vec!["n".repeat(253); 5000]);
        let mut all = vec![large; 30];
        all.push(Problem::error("Worst", "it is broken"));
        let kept = Problems::worst_of(all);
        assert_eq!((kept.items[0].reason.as_str(), kept.items.len(), kept.omitted), ("Worst", 3, 28));
        assert!(serde_json::to_string(&kept).unwrap().len() <= Problems::MAX_BYTES);
    }

    #[test]
    fn only_a_domain_of_all_nodes_is_shared() {
        for (names, domain) in
            [("a.eu.lan b.eu.lan", ".eu.lan"), ("a.eu.lan a.us.lan", ""), ("a.lan b", ""), ("10.0.0.1", "")]
        {
            assert_eq!(shared_domain(names.split(' ')), domain);
        }
    }
}
