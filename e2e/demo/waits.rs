//! A summary of all waiting pods: for which budget, and why.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{DrainPlanStatus, NodePhase, Outlook};

use super::screen::{Colour, paint, say, wrap};

/// Maximum width of a message.
const WIDTH: usize = 110;

/// Pods that waited for the same budget with the same reason.
struct Wait {
    outlook: Outlook,
    pods: BTreeSet<String>,
    /// One of the pods, and its message.
    example: String,
    /// The node of that pod.
    node: String,
    /// Whether they still waited when their node ended.
    never_evicted: bool,
}

/// Prints the summary.
pub fn print(statuses: &[DrainPlanStatus]) {
    let mut waits: BTreeMap<(String, String), Wait> = BTreeMap::new();
    for node in statuses.iter().flat_map(|status| &status.nodes) {
        for pod in node.waiting.iter().filter(|pod| !pod.budgets.is_empty()) {
            let budget = format!("{}/{}", pod.namespace, pod.budgets.join(", "));
            let wait = waits.entry((budget, pod.reason.clone())).or_insert_with(|| Wait {
                outlook: pod.outlook,
                pods: BTreeSet::new(),
                example: format!("{} on {}: {}", pod.pod, node.name, pod.message),
                node: node.name.clone(),
                never_evicted: false,
            });
            wait.pods.insert(pod.pod.clone());
            // The message is longer while the budget's status is out of date.
            let message = format!("{} on {}: {}", pod.pod, node.name, pod.message);
            if message.len() < wait.example.len() {
                wait.example = message;
            }
            wait.never_evicted |= node.phase == NodePhase::Failed;
        }
    }
    say!("{}", paint(Colour::Faint, "waiting pods, by budget and reason"));
    // Waits that end by themselves come first.
    let mut waits: Vec<_> = waits.iter().collect();
    waits.sort_by_key(|((budget, _), wait)| (wait.never_evicted, &wait.node, budget.clone()));
    for ((budget, reason), wait) in waits {
        let colour = if wait.outlook == Outlook::WillClear { Colour::Yellow } else { Colour::Red };
        let pods = wait.pods.len();
        say!(
            "  {}  {}  {:<11}  {pods} {}{}",
            paint(Colour::Bold, &format!("{budget:<17}")),
            paint(colour, &format!("{reason:<17}")),
            format!("{:?}", wait.outlook),
            if pods == 1 { "pod" } else { "pods" },
            if wait.never_evicted { " not evicted" } else { " waited, then evicted" },
        );
        for line in wrap(&wait.example, WIDTH) {
            say!("      {line}");
        }
    }
}
