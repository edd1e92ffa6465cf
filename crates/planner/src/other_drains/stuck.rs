//! One thing that holds drains of others, and the events about it.

use std::sync::Arc;

use drainplan_explain::explain::Wait;
use drainplan_model::api::words::{count, plural};
use drainplan_model::api::{Message, Outlook, Problem, Reason, compose};
use drainplan_model::cluster::{BudgetKey, DrainSign, Node, Pod, Text};
use jiff::Timestamp;

use crate::planner::{PlanEvent, Severity, Subject, Waits, budget_blocks, led_by, message_of_wait};

/// How many pods of one blocker, and their nodes, get an event. A budget may hold a pod on each of 500 cordoned nodes.
const MAX_PODS: usize = 5;

/// What pods wait for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Blocker {
    Budget(BudgetKey),
    /// The end of the pods on this node that no budget holds.
    Node(Text),
}

/// A pod that waits on a marked node.
#[derive(Debug, Clone)]
pub struct HeldPod {
    pub node: Arc<Node>,
    pub sign: DrainSign,
    pub pod: Arc<Pod>,
    pub wait: Wait,
}

/// The pods that wait for one blocker.
#[derive(Debug, Clone)]
pub struct Stuck {
    pub blocker: Blocker,
    /// Since when they wait without progress.
    pub since: Timestamp,
    /// The pods with the worst outlook, the worst one first.
    pub first: Vec<HeldPod>,
    /// The numbers of all these pods, and of their nodes.
    pub pods: usize,
    pub nodes: usize,
    /// The pods by reason and outlook. A pod with several budgets counts only for the first one.
    pub waits: Waits,
    last_node: Option<Text>,
}

impl Blocker {
    /// Returns what a pod on this node waits for.
    #[must_use]
    pub fn all_of(node: &Node, pod: &Pod, wait: &Wait) -> Vec<Self> {
        if !wait.reason.is_about_budgets() || wait.budgets.is_empty() {
            return vec![Self::Node(node.name.clone())];
        }
        let key = |name: &Text| BudgetKey { namespace: pod.namespace.clone(), name: name.clone() };
        wait.budgets.iter().map(key).map(Self::Budget).collect()
    }
}

impl HeldPod {
    /// Says what was seen on the node. It does not guess who drains it, or whether anybody still does.
    fn seen(&self) -> String {
        let node = &self.node.name;
        let sign = &self.sign;
        match sign {
            DrainSign::DrainTaint(_) | DrainSign::Condition => {
                format!("Node {node} is being drained, but not by drainplan ({sign})")
            }
            _ if self.wait.reason == Reason::ReturnsToNode => {
                format!("Node {node} is cordoned, but not by drainplan")
            }
            DrainSign::Taint(_) => format!("Node {node} has the {sign}, and no pod on it can be evicted"),
            DrainSign::Cordon => {
                format!("Node {node} is cordoned, but not by drainplan, and no pod on it can be evicted")
            }
        }
    }

    /// Says why the pod waits, and what to change.
    #[must_use]
    pub fn sentence(&self) -> String {
        self.message().whole()
    }

    fn message(&self) -> Message {
        let Self { pod, wait, .. } = self;
        compose!(
            "{}. Pod {}/{} waits: {}",
            self.seen(),
            pod.namespace,
            pod.name,
            message_of_wait(wait, false)
        )
    }

    fn warning(&self, blocker: &Blocker, subject: Subject, note: String) -> PlanEvent {
        let reason = self.wait.reason.as_str();
        let note = match blocker {
            Blocker::Budget(key) => {
                let budget = [format!("{}/{}", key.namespace, key.name)];
                led_by(budget_blocks(self.wait.reason, &budget, &format!("node {}", self.node.name)), note)
            }
            Blocker::Node(_) => note,
        };
        PlanEvent { subject, severity: Severity::Warning, reason, action: "Explain", note }
    }
}

impl Stuck {
    /// Creates it without pods.
    #[must_use]
    pub fn new(blocker: Blocker, since: Timestamp) -> Self {
        Self { blocker, since, first: Vec::new(), pods: 0, nodes: 0, waits: Waits::new(), last_node: None }
    }

    /// Adds a pod. The pods of one node must follow each other.
    pub fn add(&mut self, node: &Arc<Node>, sign: &DrainSign, pod: &Arc<Pod>, wait: &Wait) {
        self.pods += 1;
        self.nodes += usize::from(self.last_node.replace(node.name.clone()).as_ref() != Some(&node.name));
        let is_counted_here = match &self.blocker {
            Blocker::Budget(budget) => wait.budgets.first() == Some(&budget.name),
            Blocker::Node(_) => true,
        };
        if is_counted_here {
            *self.waits.entry((wait.reason, wait.outlook)).or_default() += 1;
        }
        let place = self.first.partition_point(|held| held.wait.outlook >= wait.outlook);
        if place < MAX_PODS {
            let node = Arc::clone(node);
            let pod = Arc::clone(pod);
            self.first.insert(place, HeldPod { node, sign: sign.clone(), pod, wait: wait.clone() });
            self.first.truncate(MAX_PODS);
        }
    }

    /// Whether somebody has to change something. A pod that may finish by itself does not make its budget any better.
    #[must_use]
    pub fn is_lasting(&self) -> bool {
        let lasts = |wait: &Wait| {
            wait.outlook == Outlook::NeverClears
                || matches!(wait.reason, Reason::BudgetNeverAllows | Reason::ReturnsToNode)
        };
        self.first.iter().any(|held| lasts(&held.wait))
    }

    /// Says how many pods wait, and why the first one does.
    #[must_use]
    pub fn sentence(&self) -> Option<String> {
        Some(self.problem()?.message.whole())
    }

    /// Returns the same with its times and commands.
    #[must_use]
    pub fn problem(&self) -> Option<Problem> {
        let first = self.first.first()?;
        let new = if self.is_lasting() { Problem::error } else { Problem::info };
        if let Blocker::Node(_) = self.blocker {
            return Some(new(first.wait.reason.as_str(), first.message()));
        }
        let nodes =
            if self.nodes == 1 { String::new() } else { format!(" on {}", count(self.nodes, "node")) };
        let message = compose!(
            "{}. {}{nodes} {} for this PDB; {}: {}",
            first.seen(),
            count(self.pods, "pod"),
            plural(self.pods, "waits", "wait"),
            first.pod.name,
            message_of_wait(&first.wait, false)
        );
        Some(new(first.wait.reason.as_str(), message))
    }

    /// Returns the event on the budget, and then those on each of the first pods and on its node.
    pub fn events(&self) -> impl Iterator<Item = PlanEvent> {
        let on_budget = match (&self.blocker, self.first.first().zip(self.sentence())) {
            (Blocker::Budget(key), Some((first, note))) => {
                let namespace = key.namespace.to_string();
                let name = key.name.to_string();
                Some(first.warning(&self.blocker, Subject::Budget { namespace, name }, note))
            }
            _ => None,
        };
        on_budget.into_iter().chain(self.first.iter().flat_map(|held| {
            let HeldPod { node, pod, .. } = held;
            let on_node = Subject::Node { name: node.name.to_string(), uid: node.uid.to_string() };
            let on_pod = Subject::Pod { namespace: pod.namespace.to_string(), name: pod.name.to_string() };
            [on_node, on_pod].map(|subject| held.warning(&self.blocker, subject, held.sentence()))
        }))
    }
}
