//! The report of `explain` about many pods: the verdict, and then each cause once, with its remedy.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{Message, Outlook, Problem, ProblemSeverity, Reason, compose};
use drainplan_planner::planner::remedies;

use super::explain_report::{ExplainReport, PodReport};
use super::explain_table;
use super::problems::Pen;
use crate::cli::terminal::table::paragraph;

/// How many causes are shown.
const MAX_CAUSES: usize = 20;

/// Whether waiting helps, the reason, and what else pods must share: the remedy for their data, or their namespace with its budgets.
type Cause<'r> = (Reverse<Option<Outlook>>, Reason, Option<(&'r str, &'r [String])>);

pub fn text(report: &ExplainReport, pen: &Pen<'_>) -> String {
    let mut causes: BTreeMap<Cause<'_>, Vec<&PodReport>> = BTreeMap::new();
    for pod in &report.pods {
        if let Some(reason) = pod.reason.and_then(Reason::parse) {
            causes.entry(cause_of(pod, reason)).or_default().push(pod);
        }
    }
    let mut causes = Vec::from_iter(causes);
    causes.sort_by_key(|((outlook, ..), pods)| (*outlook, Reverse(pods.len())));
    let waiting = causes.iter().map(|(_, pods)| pods.len()).sum();
    let mut text = paragraph(&explain_table::summary(report, waiting), pen.layout.width);
    let shown = causes.iter().take(MAX_CAUSES);
    let mut problems: Vec<Problem> =
        shown.filter_map(|((_, reason, _), pods)| problem(*reason, pods)).collect();
    let others: usize = causes.iter().skip(MAX_CAUSES).map(|(_, pods)| pods.len()).sum();
    if others > 0 {
        let more = format!("other causes block {} (-o yaml shows them)", count(others, "more pod"));
        problems.push(Problem::info("More", more));
    }
    if !problems.is_empty() {
        text.push('\n');
        text += &pen.all(&problems);
    }
    text + &explain_table::plans(report, pen.layout.width)
}

fn cause_of(pod: &PodReport, reason: Reason) -> Cause<'_> {
    let budgets: &[String] = if reason.is_about_budgets() { &pod.eviction.budgets } else { &[] };
    let shared = match reason {
        Reason::LocalData => pod.step.as_ref().map(|step| (step.text.as_str(), budgets)),
        Reason::Unmanaged | Reason::Terminating => None,
        _ => Some((&*pod.namespace, budgets)),
    };
    (Reverse(pod.outlook), reason, shared)
}

fn problem(reason: Reason, pods: &[&PodReport]) -> Option<Problem> {
    // The longest message has all that holds these pods.
    let example = *pods.iter().rev().max_by_key(|pod| pod.said.size())?;
    let (namespace, number) = (&example.namespace, pods.len());
    let these = count(number, "pod");
    let budgets: Vec<String> =
        example.eviction.budgets.iter().map(|name| format!("{namespace}/{name}")).collect();
    let (summary, mut message) = match reason {
        Reason::LocalData => {
            (format!("{these} would lose the data in emptyDir or hostPath volumes"), workloads(pods))
        }
        Reason::Unmanaged => (format!("nothing would replace {these}"), workloads(pods)),
        _ if reason.is_about_budgets() && !budgets.is_empty() => {
            let blocks = plural(budgets.len(), "blocks", "block");
            (format!("PDB {} {blocks} {these}", list(&budgets)), with_example(pods, example))
        }
        _ => (format!("{these} {}", plural(number, "waits", "wait")), with_example(pods, example)),
    };
    let will_clear = example.outlook == Some(Outlook::WillClear);
    if let Some(step) = example.step.clone().filter(|step| !will_clear || step.command.is_some()) {
        message = message.with(remedies::for_pod(step, reason, namespace, &example.eviction.budgets));
    }
    let severity = if will_clear { ProblemSeverity::Info } else { ProblemSeverity::Error };
    let outlook = example.outlook.map_or_default(|outlook| format!(", {outlook:?}"));
    Some(Problem::new(severity, reason, message).titled(format!("{summary} ({reason}{outlook})")).bounded())
}

/// Names the pods with their nodes, and gives the message of one of them.
fn with_example(pods: &[&PodReport], example: &PodReport) -> Message {
    let name = |pod: &PodReport| match &pod.node {
        Some(node) => format!("{}/{} on {node}", pod.namespace, pod.name),
        None => format!("{}/{}", pod.namespace, pod.name),
    };
    let others: Vec<String> =
        pods.iter().filter(|pod| !std::ptr::eq(**pod, example)).map(|pod| name(pod)).collect();
    let like = (!others.is_empty()).then(|| format!(" (like {})", list(&others)));
    compose!("{}{}: {}", name(example), like, example.said)
}

/// Names the workloads of some pods, those with the most pods first.
fn workloads(pods: &[&PodReport]) -> Message {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for pod in pods {
        *counts.entry(&pod.workload).or_default() += 1;
    }
    let mut counts = Vec::from_iter(counts);
    counts.sort_by_key(|(_, pods)| Reverse(*pods));
    Message::list(
        &counts,
        |(name, pods)| if *pods > 1 { compose!("{name} ({pods})") } else { Message::from(*name) },
    )
}
