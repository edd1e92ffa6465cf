//! One chat message about a plan, before it gets the format of a service.

use drainplan_model::api::words::{count, span};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, NeedState, NodePhase, NodeStatus, Problem, compose};

use crate::planner::maintenance::record::Requester;

/// How many bytes the names of nodes may have at the end of a run. They fill one line of a message.
const MAX_NAMES: usize = 360;

/// What has happened to a plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    /// What follows the name of the plan, such as "has failed".
    pub verb: &'static str,
    /// The problems in one line.
    pub sentence: String,
    /// What the message is about. The worst comes first.
    pub problems: Vec<Problem>,
}

impl Notice {
    pub(super) fn new(verb: &'static str, problems: Vec<Problem>) -> Self {
        let sentences: Vec<String> = problems.iter().map(|problem| problem.to_message().whole()).collect();
        Self { verb, sentence: sentences.join("; "), problems }
    }
}

/// Says which nodes a run will take, and who or what has asked for that.
pub fn start_of_run(plan: &DrainPlan, status: &DrainPlanStatus) -> Option<Problem> {
    let summary = format!("{} to drain", count(status.node_counts.as_ref()?.total, "node"));
    let due: Vec<_> = status
        .needs
        .iter()
        .flat_map(|needs| &needs.nodes)
        .filter(|need| need.state <= NeedState::Due)
        .collect();
    let with_cause = due.iter().find(|need| !need.cause.is_empty());
    let need = with_cause.map(|need| format!("node {} needs maintenance for its {}", need.name, need.cause));
    let text = Requester::of(plan).map(|requester| requester.to_string()).or(need);
    Some(
        Problem::info("Running", text.unwrap_or_default())
            .titled(summary)
            .on(due.iter().map(|need| &need.name)),
    )
}

/// Says what a completed run has done, and to which nodes.
pub fn end_of_run(plan: &DrainPlan, status: &DrainPlanStatus) -> Option<Problem> {
    let counts = status.node_counts.as_ref()?;
    let end = status.finished_at.as_ref().or(status.ended_run().map(|run| &run.finished_at));
    let took = status
        .started_at
        .as_ref()
        .zip(end)
        .map(|(start, end)| format!(" in {}", span(end.0.duration_since(start.0))));
    let done: Vec<&NodeStatus> = status.nodes.iter().filter(|node| node.phase == NodePhase::Done).collect();
    let summary = format!(
        "{counts}{}{}",
        took.unwrap_or_default(),
        new_version(plan, status, &done).unwrap_or_default()
    );
    Some(done_nodes(status).unwrap_or_else(|| Problem::info("Completed", "")).titled(summary))
}

/// Names the nodes that a run has done, as far as they fit.
pub fn done_nodes(status: &DrainPlanStatus) -> Option<Problem> {
    let listed = status.nodes.iter().filter(|node| node.phase == NodePhase::Done).map(|node| &*node.name);
    let mut names: Vec<&str> = listed.chain(status.more_done.iter().map(AsRef::as_ref)).collect();
    let (all, mut bytes) = (names.len(), 0);
    // A message drops the domain that all nodes share.
    let domain = status.problems.as_ref().map_or("", |problems| &problems.node_domain);
    names.retain(|name| {
        bytes += name.strip_suffix(domain).unwrap_or(name).len() + ", ".len();
        bytes <= MAX_NAMES
    });
    let more = (all > names.len()).then(|| format!(" and {} more", all - names.len()));
    (all > 0).then(|| Problem::info("Completed", compose!("done: {}{}", names.join(", "), more)).on(names))
}

/// Names the version that the run has given its nodes, if the status knows that all have the same one.
fn new_version(plan: &DrainPlan, status: &DrainPlanStatus, done: &[&NodeStatus]) -> Option<String> {
    let first = done.first()?.update.as_ref().filter(|update| update.before != update.after)?;
    let is_same =
        done.iter().all(|node| node.update.as_ref().is_some_and(|update| update.after == first.after));
    (is_same && status.more_done.is_empty())
        .then(|| format!(", now on {} {}", plan.spec.updated_part(), first.after))
}
