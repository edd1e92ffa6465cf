//! The person of the year, who knows nothing but the text of a chat message.

use drainplan::planner::Notice;

use super::cluster::nodes_in;
use super::happenings::Happening;

/// Returns what a message about a plan tells its reader to do.
pub fn reads(Notice { sentence, .. }: &Notice) -> Vec<Happening> {
    let mut actions = Vec::new();
    if sentence.contains("might break the next node") {
        actions.push(Happening::CorrectKernel);
        actions.push(Happening::CorrectVersion);
    }
    for workload in ["db", "queue"] {
        if sentence.contains(&format!("shop/{workload}")) {
            actions.push(Happening::AskTeam(workload));
        }
    }
    for part in sentence.split("; ") {
        if [
            "kubectl uncordon",
            "kubectl drainplan retry",
            "repair or delete",
            "until they are deleted, or uncordoned",
        ]
        .iter()
        .any(|remedy| part.contains(remedy))
        {
            actions.extend(nodes_in(part).map(|node| Happening::Repair(node.to_owned())));
        }
    }
    actions
}
