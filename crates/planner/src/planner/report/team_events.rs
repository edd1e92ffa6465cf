//! Events for the teams that own the pods and budgets in the way, in their namespaces.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{
    DrainPlanStatus, NodePhase, NodeReason, NodeStatus, Outlook, Reason, RemedyKind, WaitingPod,
};

use crate::planner::decision::event::{PlanEvent, Severity, Subject};
use crate::planner::messages;

/// How many events about pods, and how many about budgets, one decision publishes.
const MAX_EVENTS: usize = 20;

/// Whether somebody should know that a pod waits: it waits for more than time.
///
/// A pod that its operator moves needs nobody, unless it blocks its node. Neither does a pod that waits for its turn: the earlier pod is
/// the cause.
pub fn holds_up(node: &NodeStatus, pod: &WaitingPod) -> bool {
    let goes_on = node.phase == NodePhase::Draining || node.has(NodeReason::PreflightOnly);
    let is_routine = match pod.known_reason() {
        Some(Reason::AwaitingOperator) => pod.remedy_kind != Some(RemedyKind::Other),
        Some(Reason::AwaitingOrder) => true,
        _ => false,
    };
    pod.outlook != Outlook::WillClear && !(goes_on && is_routine)
}

/// A pod that holds up a draining or pending node.
struct Blocker<'s> {
    node: &'s NodeStatus,
    pod: &'s WaitingPod,
}

/// Returns the events about pods and budgets that begin to hold up the plan.
pub fn between(
    plan: &str,
    before: &BTreeMap<&str, &NodeStatus>,
    new: &DrainPlanStatus,
) -> impl Iterator<Item = PlanEvent> {
    let old: Vec<Blocker<'_>> = before.values().flat_map(|node| blockers(node)).collect();
    let now: Vec<Blocker<'_>> = new.nodes.iter().flat_map(blockers).collect();
    let pods = on_pods(plan, &old, &now);
    pods.into_iter().take(MAX_EVENTS).chain(on_budgets(plan, &old, &now).into_iter().take(MAX_EVENTS))
}

fn blockers(node: &NodeStatus) -> impl Iterator<Item = Blocker<'_>> {
    let is_open = matches!(node.phase, NodePhase::Draining | NodePhase::Pending);
    let is_blocker = move |pod: &&WaitingPod| is_open && holds_up(node, pod);
    node.waiting().filter(is_blocker).map(move |pod| Blocker { node, pod })
}

impl<'s> Blocker<'s> {
    fn key(&self) -> (&'s str, &'s str, &'s str) {
        (&self.pod.namespace, &self.pod.pod, &self.pod.reason)
    }

    /// Returns the budgets that are the reason: namespace, name, reason.
    fn budgets(&self) -> impl Iterator<Item = (&'s str, &'s str, &'s str)> {
        let pod = self.pod;
        let about_budgets = pod.known_reason().is_some_and(Reason::is_about_budgets);
        let budgets = if about_budgets { &pod.budgets[..] } else { &[] };
        budgets.iter().map(move |name| (pod.namespace.as_str(), name.as_str(), pod.reason.as_str()))
    }

    fn effect(&self, plan: &str) -> String {
        match self.node.phase {
            NodePhase::Draining => format!("plan {plan} drains node {}, but", self.node.name),
            _ => format!("plan {plan} cannot drain node {}:", self.node.name),
        }
    }
}

fn on_pods(plan: &str, old: &[Blocker<'_>], now: &[Blocker<'_>]) -> Vec<PlanEvent> {
    let reported: BTreeSet<_> = old.iter().map(Blocker::key).collect();
    let new = now.iter().filter(|blocker| !reported.contains(&blocker.key()));
    let event = |blocker: &Blocker<'_>| {
        let pod = blocker.pod;
        let subject = Subject::Pod { namespace: pod.namespace.clone(), name: pod.pod.clone() };
        let note = format!("{} this pod cannot be evicted: {}", blocker.effect(plan), pod.message);
        let cause = messages::budget_blocks_node(pod, &blocker.node.name);
        warning(subject, &pod.reason, messages::led_by(cause, note))
    };
    new.filter_map(event).collect()
}

/// Returns one event for each budget and reason. It quotes the message of one pod.
fn on_budgets(plan: &str, old: &[Blocker<'_>], now: &[Blocker<'_>]) -> Vec<PlanEvent> {
    let reported: BTreeSet<_> = old.iter().flat_map(Blocker::budgets).collect();
    let mut blockers: BTreeMap<(&str, &str, &str), Vec<&Blocker<'_>>> = BTreeMap::new();
    for blocker in now {
        for budget in blocker.budgets().filter(|budget| !reported.contains(budget)) {
            blockers.entry(budget).or_default().push(blocker);
        }
    }
    let event = |((namespace, name, reason), blockers): ((&str, &str, &str), Vec<&Blocker<'_>>)| {
        let first = blockers.first()?;
        let subject = Subject::Budget { namespace: namespace.to_owned(), name: name.to_owned() };
        let pods = messages::count(blockers.len(), "pod");
        let verb = if blockers.len() == 1 { "waits" } else { "wait" };
        let effect = first.effect(plan);
        let pod = first.pod;
        let note = format!("{effect} {pods} {verb} for this PDB; {}: {}", pod.pod, pod.message);
        let held = format!("node {}", first.node.name);
        let cause = messages::budget_blocks(Reason::parse(reason)?, &[format!("{namespace}/{name}")], &held);
        warning(subject, reason, messages::led_by(cause, note))
    };
    blockers.into_iter().filter_map(event).collect()
}

fn warning(subject: Subject, reason: &str, note: String) -> Option<PlanEvent> {
    let reason = Reason::parse(reason)?.as_str();
    Some(PlanEvent { subject, severity: Severity::Warning, reason, action: "Wait", note })
}
