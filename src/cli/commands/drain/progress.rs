//! What `drain` prints while it works: nodes, evictions, and why pods wait. The lines that scripts look for are those of kubectl.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use drainplan_model::api::{DrainPlanStatus, Message, NodePhase, NodeReason, NodeStatus, PodPolicy};
use drainplan_model::cluster::PodKey;
use jiff::Timestamp;

use crate::cli::show::frame::Subject;
use crate::cli::show::problem_lines::Waits;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::warn;
use crate::cli::terminal::screen::Screen;
use crate::controller::command::DrainEvent;

/// What was printed so far.
#[allow(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Progress {
    layout: Layout,
    status: DrainPlanStatus,
    waits: Waits,
    screen: Option<Screen>,
    is_silent: bool,
    pub is_interrupted: bool,
    /// The nodes that were cordoned before the command.
    were_cordoned: BTreeSet<String>,
    /// The nodes whose cordon was reported.
    cordoned: BTreeSet<String>,
    /// The nodes that were started and are not done.
    draining: BTreeSet<String>,
    /// The evicted pods whose end was not reported, with their nodes.
    leaving: BTreeMap<PodKey, String>,
    /// Whether pods are deleted instead of evicted.
    deletes: bool,
    /// Whether a node can be drained while a pod is still terminating.
    skips_pods: bool,
}

impl Progress {
    pub fn new(layout: Layout, were_cordoned: BTreeSet<String>, policy: &PodPolicy) -> Self {
        Self {
            layout,
            status: DrainPlanStatus::default(),
            waits: Waits::default(),
            screen: None,
            is_silent: false,
            is_interrupted: false,
            were_cordoned,
            cordoned: BTreeSet::new(),
            draining: BTreeSet::new(),
            leaving: BTreeMap::new(),
            deletes: policy.deletes_pods,
            skips_pods: policy.skip_terminating_after.is_some(),
        }
    }

    /// Returns the last status of the plan.
    pub fn status(&self) -> &DrainPlanStatus {
        &self.status
    }

    /// Returns the lines about a change.
    pub fn take_in(&mut self, news: DrainEvent, now: Timestamp) -> String {
        match news {
            DrainEvent::Cordoned(node) => self.cordon(&node),
            DrainEvent::Uncordoned(node) => {
                self.cordoned.remove(&node);
                format!("node/{node} uncordoned\n")
            }
            DrainEvent::Evicted { .. } if self.screen.is_some() && !self.skips_pods => String::new(),
            DrainEvent::Evicted { pod, node } => {
                let verb = if self.deletes { "deleting" } else { "evicting" };
                let line = format!("{verb} pod {}/{} from {node}\n", pod.namespace, pod.name);
                self.leaving.insert(pod, node);
                line
            }
            DrainEvent::Gone(pod) => self.leaving.remove(&pod).map_or_default(|_| self.gone(&pod)),
            DrainEvent::Status(status) => {
                let before = std::mem::replace(&mut self.status, *status);
                // The losses were named before the drain.
                let risks = self.status.notes.run_problems.iter().filter(|it| it.warning_reason().is_some());
                for risk in risks
                    .filter(|it| before.notes.run_problems.iter().all(|old| old.identity() != it.identity()))
                {
                    warn(&self.layout.line(&risk.message));
                }
                self.nodes(&before) + &self.waits(now)
            }
        }
    }

    /// Returns the line about a cordon, once for each node.
    fn cordon(&mut self, node: &str) -> String {
        let already = if self.were_cordoned.contains(node) { "already " } else { "" };
        if self.cordoned.insert(node.to_owned()) {
            format!("node/{node} {already}cordoned\n")
        } else {
            String::new()
        }
    }

    fn gone(&self, pod: &PodKey) -> String {
        format!("pod/{} {}\n", pod.name, if self.deletes { "deleted" } else { "evicted" })
    }

    /// Returns the lines about the nodes that have changed. The status lists only the first nodes that are done.
    fn nodes(&mut self, earlier: &DrainPlanStatus) -> String {
        let before: BTreeMap<&str, &NodeStatus> =
            earlier.nodes.iter().map(|node| (node.name.as_str(), node)).collect();
        // The live view has the nodes that wait.
        let is_news = |node: &&NodeStatus| self.screen.is_none() || node.phase.has_ended();
        let lines = self
            .status
            .nodes
            .iter()
            .filter(is_news)
            .filter_map(|node| line(before.get(node.name.as_str()).copied(), node, &self.layout));
        let mut text: String = lines.collect();
        let is_done = |status: &DrainPlanStatus, name: &String| {
            status.more_done.has(name)
                || status.nodes.iter().any(|node| node.name == *name && node.phase == NodePhase::Done)
        };
        let done: Vec<String> = self.draining.extract_if(.., |name| is_done(&self.status, name)).collect();
        for name in done {
            text += &self.cordon(&name);
            let left: Vec<_> = self.leaving.extract_if(.., |_, node| *node == name).collect();
            let skipped = |pod: &PodKey| {
                format!(
                    "pod {}/{} is still terminating, and is skipped (--skip-wait-for-delete-timeout)\n",
                    pod.namespace, pod.name
                )
            };
            text.extend(
                left.iter().map(|(pod, _)| if self.skips_pods { skipped(pod) } else { self.gone(pod) }),
            );
            text.extend(["node/", &name, " drained\n"]);
        }
        let draining = self.status.nodes.iter().filter(|node| node.phase == NodePhase::Draining);
        self.draining.extend(draining.map(|node| node.name.clone()));
        text
    }

    /// Returns the lines that are due without a change. `silence` is how long the API server has not answered, and the last error.
    pub fn tick(&mut self, silence: Option<(Duration, Option<String>)>, now: Timestamp) -> String {
        let was_silent = std::mem::replace(&mut self.is_silent, silence.is_some());
        match silence {
            Some((silence, error)) if !was_silent => {
                format!(
                    "no answer from the API server for {} s{}: no pod is evicted until it answers\n",
                    silence.as_secs(),
                    last_error(error.as_deref())
                )
            }
            None if was_silent => "the API server answers again\n".to_owned(),
            _ => self.waits(now),
        }
    }

    /// Explains the pods that wait, or shows everything in the live view.
    fn waits(&mut self, now: Timestamp) -> String {
        let doubt = self.is_silent.then(|| Message::from("the API server does not answer"));
        let subject = Subject {
            plan: None,
            status: &self.status,
            doubt: doubt.as_ref(),
            is_interrupted: self.is_interrupted,
        };
        let Some(screen) = &mut self.screen else {
            return self.waits.explain_new(&self.status, now, &subject.pen(&self.layout));
        };
        screen.draw(|size| subject.draw_live(&self.layout.live(size, now)));
        String::new()
    }

    /// Shows the pods in a live view, instead of a line for each.
    pub fn on(self, screen: Option<Screen>) -> Self {
        Self { screen, ..self }
    }

    /// Leaves the last picture of the live view on the terminal.
    pub fn end(mut self, now: Timestamp) {
        if self.screen.is_some() {
            self.waits(now);
        }
        self.screen.into_iter().for_each(Screen::keep);
    }
}

/// Quotes the last error of the watches, such as rejected credentials.
pub fn last_error(error: Option<&str>) -> String {
    error.map_or_default(|error| format!(" (last error: {error})"))
}

/// Returns the line about a node whose phase has changed.
fn line(before: Option<&NodeStatus>, node: &NodeStatus, layout: &Layout) -> Option<String> {
    let phase = before.map(|before| before.phase);
    let name = &node.name;
    let message = layout.line(&node.said().unwrap_or_default());
    if phase == Some(node.phase) {
        let has_new_reason =
            node.reason.is_some() && before.is_some_and(|before| before.reason != node.reason);
        return has_new_reason.then(|| format!("node/{name}: {message}\n"));
    }
    Some(match node.phase {
        NodePhase::Draining | NodePhase::Done => return None,
        NodePhase::Pending => format!("node/{name} waits: {message}\n"),
        NodePhase::Failed if node.has(NodeReason::TimedOut) && !node.waiting.is_empty() => {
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
