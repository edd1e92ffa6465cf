//! The pods that wait now: one problem for each reason and budget.

use std::cmp::Reverse;

use drainplan_explain::explain::Wait;
use drainplan_model::api::{Loss, NodePhase, Outlook, Problem, ProblemSeverity, Problems, Reason, compose};
use drainplan_model::cluster::{Cluster, Pod, Text};
use foldhash::HashMap;

use crate::planner::context::Context;
use crate::planner::draft::hold::Scope;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages::{self, remedies};
use crate::planner::pods::refused_losses::RefusedLosses;

/// How many waits are listed that end by themselves.
const MAX_HARMLESS: usize = 5;

/// The reason, whether waiting helps, the namespace with its budgets if they are the cause, and whether the pods keep data on their node.
type Cause<'a> = (Reason, bool, Option<(&'a Text, &'a [Text])>, bool);

/// The pods that share a cause, and the worst of them.
struct Group<'a> {
    pod: &'a Pod,
    wait: &'a Wait,
    pods: usize,
    nodes: Vec<&'a Text>,
    refused: RefusedLosses<'a>,
}

/// Adds the worst causes, and returns how many others there are.
pub fn add(draft: &PlanDraft<'_>, ctx: &Context<'_>, all: &mut Vec<Problem>) -> usize {
    let mut groups: Vec<_> = by_cause(draft, ctx.cluster).into_iter().collect();
    groups.sort_unstable_by_key(|(cause, group)| {
        (Reverse(group.wait.outlook), cause.0 == Reason::AwaitingOrder, Reverse(group.nodes.len()), *cause)
    });
    let lasting = groups.iter().filter(|(_, group)| group.wait.outlook != Outlook::WillClear).count();
    let listed = (lasting + MAX_HARMLESS).min(Problems::MAX_ITEMS);
    let plan = ctx.mode.mentions_spec.then(|| draft.name());
    all.extend(groups.iter().take(listed).map(|(_, group)| group.to_problem(ctx.cluster, plan)));
    groups.len().saturating_sub(listed)
}

fn by_cause<'d>(draft: &'d PlanDraft<'_>, cluster: &'d Cluster) -> HashMap<Cause<'d>, Group<'d>> {
    let mut groups: HashMap<Cause<'d>, Group<'d>> = HashMap::default();
    for (node, pods) in &draft.pods {
        let is_draining = draft.state.nodes.get(node).is_some_and(|state| state.phase == NodePhase::Draining);
        let is_held = draft
            .waiting
            .holds
            .get(node)
            .is_some_and(|hold| hold.scope == Scope::Unavailable || draft.is_preflight());
        if !is_draining && !is_held {
            continue;
        }
        for judged in pods.waiting() {
            let Some(wait) = &judged.judgement.wait else { continue };
            let will_clear = wait.is_routine();
            if will_clear && !is_draining {
                continue;
            }
            let pod = &*judged.pod;
            let budgets = wait.reason.is_about_budgets().then_some((&pod.namespace, wait.budgets.as_slice()));
            let refused = &judged.judgement.refused;
            let has_data = refused.iter().any(|loss| loss.kind() == Loss::NodeData);
            let new = || Group { pod, wait, pods: 0, nodes: Vec::new(), refused: RefusedLosses::default() };
            let group = groups.entry((wait.reason, will_clear, budgets, has_data)).or_insert_with(new);
            group.refused.add(cluster, pod, refused);
            if wait.outlook > group.wait.outlook {
                group.pod = pod;
                group.wait = wait;
            }
            group.pods += 1;
            if group.nodes.last() != Some(&node) {
                group.nodes.push(node);
            }
        }
    }
    groups
}

impl Group<'_> {
    fn to_problem(&self, cluster: &Cluster, plan: Option<&str>) -> Problem {
        let Self { pod, wait, .. } = self;
        let mut message = compose!("pod {}/{}: {}", pod.namespace, pod.name, wait.message);
        let severity = if wait.is_routine() { ProblemSeverity::Info } else { ProblemSeverity::Error };
        if wait.outlook != Outlook::WillClear {
            let remedy = remedies::for_pod(wait.next_step(), wait.reason, &pod.namespace, &wait.budgets);
            message.remedies.insert(0, remedy);
            if let Some(plan) = plan {
                self.refused.add_rules_to(&mut message, cluster, plan);
            }
        }
        let objects = messages::budgets_of(wait.reason, &pod.namespace, &wait.budgets);
        let summary = messages::pods_wait(wait.reason, wait.is_routine(), self.pods, &objects, &self.nodes);
        Problem { objects, summary, ..Problem::new(severity, wait.reason.as_str(), message) }.on(&self.nodes)
    }
}
