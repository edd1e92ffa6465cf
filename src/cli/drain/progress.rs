//! What `drain` prints while it works: nodes, evictions, and why pods wait.

use std::collections::BTreeMap;
use std::time::Duration;

use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

use crate::api::{DrainPlanStatus, NodePhase, NodeReason, NodeStatus, Outlook};
use crate::cli::status::WaitingGroup;
use crate::cli::table::Table;
use crate::controller::command::News;

/// How long pods wait before it is worth a line, if waiting may help. Most of these waits are over within moments.
const WORTH_A_LINE: SignedDuration = SignedDuration::from_secs(5);
/// After this time the same wait is shown again.
const REPEAT: SignedDuration = SignedDuration::from_mins(1);

/// What was printed so far.
pub struct Progress {
    width: usize,
    status: DrainPlanStatus,
    /// When each group of waiting pods was last shown, by reason and budgets.
    shown: HashMap<(String, Vec<String>), Timestamp>,
    is_silent: bool,
}

impl Progress {
    pub fn new(width: usize) -> Self {
        Self { width, status: DrainPlanStatus::default(), shown: HashMap::default(), is_silent: false }
    }

    /// Returns the lines about a change.
    pub fn take_in(&mut self, news: News, now: Timestamp) -> String {
        match news {
            News::Evicted { pod, node } => {
                format!("evicting pod {}/{} from {node}\n", pod.namespace, pod.name)
            }
            News::Status(status) => {
                let before: BTreeMap<&str, &NodeStatus> =
                    self.status.nodes.iter().map(|node| (node.name.as_str(), node)).collect();
                let lines = status
                    .nodes
                    .iter()
                    .filter_map(|node| line(before.get(node.name.as_str()).copied(), node));
                let lines: String = lines.collect();
                self.status = *status;
                lines + &self.waits(now)
            }
        }
    }

    /// Returns the lines that are due without a change. `silence` is how long the API server has not answered.
    pub fn tick(&mut self, silence: Option<Duration>, now: Timestamp) -> String {
        let was_silent = std::mem::replace(&mut self.is_silent, silence.is_some());
        match silence {
            Some(silence) if !was_silent => {
                format!(
                    "no answer from the API server for {} s: no pod is evicted until it answers\n",
                    silence.as_secs()
                )
            }
            None if was_silent => "the API server answers again\n".to_owned(),
            _ => self.waits(now),
        }
    }

    /// Explains the pods that wait, each reason once a minute.
    fn waits(&mut self, now: Timestamp) -> String {
        let mut text = String::new();
        let groups = WaitingGroup::all(&self.status);
        let key = |group: &WaitingGroup<'_>| (group.reason.to_owned(), group.budgets.clone());
        self.shown.retain(|known, at| *at + REPEAT > now || groups.iter().any(|group| key(group) == *known));
        for group in groups {
            let Some(worst) = group.worst() else { continue };
            let is_short = worst.outlook != Outlook::NeverClears
                && group.since().is_some_and(|since| since + WORTH_A_LINE > now);
            if is_short || self.shown.get(&key(&group)).is_some_and(|at| *at + REPEAT > now) {
                continue;
            }
            self.shown.insert(key(&group), now);
            let waiting = format!("waiting for {} ({}): {}\n", group.count(), group.reason, group.names());
            text.push_str(&waiting);
            let mut table = Table::new(&[], self.width);
            table.sentence(&worst.message);
            text.push_str(&table.render());
        }
        text
    }
}

/// Returns the line about a node whose phase has changed.
fn line(before: Option<&NodeStatus>, node: &NodeStatus) -> Option<String> {
    let phase = before.map(|before| before.phase);
    let (name, message) = (&node.name, node.message.as_deref().unwrap_or_default());
    if phase == Some(node.phase) {
        let has_new_reason =
            node.reason.is_some() && before.is_some_and(|before| before.reason != node.reason);
        return has_new_reason.then(|| format!("node/{name}: {message}\n"));
    }
    let pods =
        if node.pods_evicted == 1 { "1 pod".to_owned() } else { format!("{} pods", node.pods_evicted) };
    Some(match node.phase {
        NodePhase::Draining => format!("node/{name} draining\n"),
        NodePhase::Done => format!("node/{name} drained: {pods} evicted\n"),
        NodePhase::Pending => format!("node/{name} waits: {message}\n"),
        NodePhase::Failed
            if node.reason.as_deref() == Some(NodeReason::TimedOut.as_str()) && !node.waiting.is_empty() =>
        {
            let mut left: Vec<String> =
                node.waiting().map(|pod| format!("{}/{} ({})", pod.namespace, pod.pod, pod.reason)).collect();
            let others = usize::try_from(node.pods_left).unwrap_or(0).saturating_sub(left.len());
            left.extend((others > 0).then(|| format!("{others} more")));
            format!("node/{name} not drained in time; left: {}\n", left.join(", "))
        }
        NodePhase::Failed | NodePhase::Skipped | NodePhase::Maintenance => {
            format!("node/{name} not drained: {message}\n")
        }
    })
}
