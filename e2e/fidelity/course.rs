//! The course of a drain, real or simulated.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use std::time::Duration;

use drainplan_model::api::DrainPlanStatus;
use jiff::Timestamp;

use super::drains::Drain;

/// The compared values.
#[derive(Debug, Default)]
pub struct Course {
    /// The phase in which the plan ended.
    pub ended: String,
    /// Phase and reason of each node at the end.
    pub nodes: BTreeMap<String, String>,
    /// Number of evicted pods, by workload and node.
    pub moved: BTreeMap<String, usize>,
    /// Reasons of waiting pods, by workload. Which one of several equal pods is evicted first depends on their random
    /// names.
    pub reasons: BTreeSet<String>,
    /// Those of the reasons that were gone again before a status had to be written.
    pub brief: BTreeSet<String>,
    /// From the plan's creation to its last status.
    pub took: Duration,
    /// When each node started and ended, in seconds from the start of the plan.
    pub times: BTreeMap<String, Times>,
}

/// When a node started and ended.
pub type Times = (Option<i64>, Option<i64>);

/// Returns when something started and ended, in seconds from the start of the plan.
pub fn seconds(of: [Option<Timestamp>; 2], plan: Option<Timestamp>) -> Times {
    let [start, end] = of.map(|time| Some(time?.duration_since(plan?).as_secs()));
    (start, end)
}

impl Course {
    /// Reads the last status of a plan. Removes `prefix` from the names of nodes.
    pub fn of(last: &DrainPlanStatus, prefix: &str, took: Duration) -> Self {
        let short = |node: &str| node.strip_prefix(prefix).unwrap_or(node).to_owned();
        let mut course = Self { took, ended: format!("{:?}", last.phase), ..Self::default() };
        for node in &last.nodes {
            let reason = node.reason.as_deref().unwrap_or("-");
            course.nodes.insert(short(&node.name), format!("{:?} {reason}", node.phase));
            let [start, end, plan] =
                [&node.started_at, &node.finished_at, &last.started_at].map(|time| Some(time.as_ref()?.0));
            course.times.insert(short(&node.name), seconds([start, end], plan));
        }
        course
    }

    /// Returns the nodes that were not drained.
    pub fn not_drained(&self) -> BTreeSet<String> {
        let ends = self.nodes.iter().filter(|(_, end)| !end.starts_with("Done"));
        ends.map(|(node, _)| node.clone()).collect()
    }

    /// Returns these nodes without those that have timed out. Nothing shows beforehand that a pod will never end.
    pub fn foreseeably_not_drained(&self) -> BTreeSet<String> {
        let mut nodes = self.not_drained();
        nodes.retain(|node| self.nodes.get(node).is_none_or(|end| !end.contains("TimedOut")));
        nodes
    }

    /// Counts an evicted pod.
    pub fn moved(&mut self, workload: &str, node: &str) {
        *self.moved.entry(format!("{workload} from {node}")).or_default() += 1;
    }

    /// Returns the differences between two courses.
    pub fn differences(&self, other: &Self) -> Vec<String> {
        let brief: BTreeSet<&String> = self.brief.union(&other.brief).collect();
        let lasting = |course: &Self| -> BTreeSet<String> {
            course.reasons.iter().filter(|reason| !brief.contains(reason)).cloned().collect()
        };
        let differs = [
            differ("the plan ended", &self.ended, &other.ended),
            differ("nodes ended", &self.nodes, &other.nodes),
            differ("pods were moved", &self.moved, &other.moved),
            differ("reasons", &lasting(self), &lasting(other)),
        ];
        differs.into_iter().flatten().collect()
    }

    /// Describes the course in a few words.
    pub fn describe(&self) -> String {
        let mut ends: BTreeMap<&str, usize> = BTreeMap::new();
        for end in self.nodes.values() {
            *ends.entry(end.trim_end_matches(" -")).or_default() += 1;
        }
        let ends: Vec<String> = ends.into_iter().map(|(end, count)| format!("{count} {end}")).collect();
        let reasons: BTreeSet<&str> =
            self.reasons.iter().filter_map(|said| said.split(' ').next_back()).collect();
        let reasons: Vec<&str> = reasons.into_iter().collect();
        format!("{}; {} moved; {}", ends.join(", "), self.moved.values().sum::<usize>(), reasons.join(" "))
    }
}

/// Returns the reasons of the waiting pods in a status, by workload.
pub fn reasons(drain: &Drain, status: &DrainPlanStatus) -> BTreeSet<String> {
    let waiting = status.nodes.iter().flat_map(|node| &node.waiting);
    waiting.map(|pod| format!("{} {}", drain.workload_of(&pod.pod), pod.reason)).collect()
}

fn differ<T: PartialEq + Debug>(what: &str, real: &T, virtual_: &T) -> Option<String> {
    (real != virtual_).then(|| format!("{what}: really {real:?}\n        and virtually {virtual_:?}"))
}
