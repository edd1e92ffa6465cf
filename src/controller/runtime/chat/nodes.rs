//! The optional messages about each node of a plan that reboots.

use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase, NodeStatus, WaitFor};
use drainplan_planner::planner::ListedMaintenance;

use super::message::ChatMessage;

/// The flags for these messages. An empty text sends nothing.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct NodeMessages {
    /// Send this text when a plan for reboots begins to drain a node. %s stands for the name of the node
    #[arg(long = "message-template-drain", value_name = "TEXT")]
    pub drain: Option<String>,
    /// Send this text when a plan requests the reboot of a node
    #[arg(long = "message-template-reboot", value_name = "TEXT")]
    pub reboot: Option<String>,
    /// Send this text when a node is back from its reboot
    #[arg(long = "message-template-uncordon", value_name = "TEXT")]
    pub uncordon: Option<String>,
}

impl NodeMessages {
    /// Returns the messages about a status that was written. `plan` has the status before.
    pub(super) fn between(&self, plan: &DrainPlan, status: &DrainPlanStatus) -> Vec<ChatMessage> {
        let mut messages = Vec::new();
        if plan.spec.wait_for() != WaitFor::Reboot {
            return messages;
        }
        let earlier = plan.status.iter().flat_map(|old| &old.nodes);
        let in_progress: Vec<&NodeStatus> = earlier.filter(|node| node.phase.is_in_progress()).collect();
        // A node that returns makes room for the next one, so it comes first.
        let steps: [(_, Step); 3] =
            [(&self.uncordon, returns), (&self.drain, begins), (&self.reboot, reboots)];
        for (template, happens) in steps {
            let Some(template) = template.as_ref().filter(|text| !text.trim().is_empty()) else { continue };
            for node in &status.nodes {
                if happens(in_progress.iter().copied().find(|old| old.name == node.name), node) {
                    messages.push(ChatMessage::of_template(&filled(template, &node.name)));
                }
            }
        }
        messages
    }

    /// Returns the message of a template that is a JSON object, about a node that does not exist. The return of a node comes first,
    /// because a program that receives it has the least to do.
    pub(super) fn example_in_json(&self) -> Option<ChatMessage> {
        let templates = [&self.uncordon, &self.drain, &self.reboot].into_iter().flatten();
        let mut texts = templates.map(|template| filled(template, "drainplan-test"));
        let text = texts.find(|text| serde_json::from_str::<serde_json::Map<_, _>>(text).is_ok())?;
        Some(ChatMessage::of_template(&text))
    }
}

/// Whether a node has just taken a step. The first argument is its earlier state, if it was in progress.
type Step = fn(Option<&NodeStatus>, &NodeStatus) -> bool;

fn begins(old: Option<&NodeStatus>, new: &NodeStatus) -> bool {
    old.is_none() && new.phase.is_in_progress()
}

fn reboots(old: Option<&NodeStatus>, new: &NodeStatus) -> bool {
    let is_requested = |node: &NodeStatus| ListedMaintenance(node).was_requested();
    new.phase == NodePhase::Maintenance && is_requested(new) && !old.is_some_and(is_requested)
}

fn returns(old: Option<&NodeStatus>, new: &NodeStatus) -> bool {
    // A machine that needs no reboot any more is done without one.
    let has_rebooted = ListedMaintenance(new).has_rebooted();
    new.phase == NodePhase::Done && has_rebooted && old.is_some_and(|old| old.phase == NodePhase::Maintenance)
}

/// Replaces the verbs of Go that print a name as it is.
fn filled(template: &str, node: &str) -> String {
    let fill = |part: &str| {
        ["%s", "%v", "%[1]s"].iter().fold(part.to_owned(), |text, verb| text.replace(verb, node))
    };
    template.split("%%").map(fill).collect::<Vec<_>>().join("%")
}
