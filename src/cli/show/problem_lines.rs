//! The lines about problems, where no live view is possible. Each one is explained once.

use drainplan_model::api::{DrainPlanStatus, Outlook, Problem, ProblemSeverity};
use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

use super::problems::Pen;

/// How long pods wait before it is worth a line, if waiting may help. Most of these waits are over within moments.
const WORTH_A_LINE: SignedDuration = SignedDuration::from_secs(5);

/// The waits that were explained, by their reason and their budgets or nodes, and whether as an error.
#[derive(Default)]
pub struct Waits(HashMap<(String, Vec<String>), bool>);

impl Waits {
    /// Returns the lines about the waits that are new, or have become worse.
    pub fn explain_new(&mut self, status: &DrainPlanStatus, now: Timestamp, pen: &Pen<'_>) -> String {
        self.explain(status.problems().iter().filter(|it| is_of_pods(it) && has_lasted(status, it, now)), pen)
    }

    /// Returns the lines about the other errors and warnings that are new.
    pub fn explain_others(&mut self, status: &DrainPlanStatus, pen: &Pen<'_>) -> String {
        self.explain(
            status.problems().iter().filter(|it| !is_of_pods(it) && it.severity != ProblemSeverity::Info),
            pen,
        )
    }

    fn explain<'p>(&mut self, problems: impl Iterator<Item = &'p Problem>, pen: &Pen<'_>) -> String {
        let mut new = Vec::new();
        for problem in problems {
            let subjects = if is_of_pods(problem) { &problem.objects } else { &problem.nodes };
            let key = (problem.reason.clone(), subjects.clone());
            if self.0.get(&key) < Some(&problem.is_error()) {
                self.0.insert(key, problem.is_error());
                new.push(problem.clone());
            }
        }
        pen.all(&new)
    }
}

fn has_lasted(status: &DrainPlanStatus, problem: &Problem, now: Timestamp) -> bool {
    let pods = status.nodes.iter().filter(|node| problem.is_on(&node.name)).flat_map(|node| &node.waiting);
    pods.filter(|pod| pod.reason == problem.reason)
        .any(|pod| pod.outlook == Outlook::NeverClears || now.duration_since(pod.since.0) >= WORTH_A_LINE)
}

fn is_of_pods(problem: &Problem) -> bool {
    !problem.foreseen && problem.pod_reason().is_some()
}
