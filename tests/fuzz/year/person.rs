//! The person of the year, who knows nothing but the text of a chat message.

use drainplan::planner::Notice;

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
        if ["kubectl uncordon", "repair or delete", "until they are deleted, or uncordoned"]
            .iter()
            .any(|remedy| part.contains(remedy))
        {
            actions.extend(nodes_in(part).map(|node| Happening::Repair(node.to_owned())));
        }
    }
    actions
}

fn nodes_in(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '-');
    words.filter(|word| ["worker-", "scaled-", "control-"].iter().any(|pool| word.starts_with(pool)))
}
