//! The drains of providers and of Karpenter that would get the same answers again. A refused pod waits for its own PDB.

use drainplan_model::cluster::{BudgetKey, Object, Text};
use foldhash::{HashMap, HashSet};

#[derive(Debug, Default)]
pub(super) struct IdleDrains {
    /// The nodes on which nothing has changed since the last requests.
    nodes: HashSet<Text>,
    /// The nodes with a refused pod, by the PDB that has refused it.
    by_budget: HashMap<BudgetKey, Vec<Text>>,
    /// Those whose pod a webhook has refused. Any pod may serve that webhook.
    by_webhook: Vec<Text>,
}

impl IdleDrains {
    pub fn contains(&self, node: &str) -> bool {
        self.nodes.contains(node)
    }

    /// Notes that a drain has sent all its requests.
    pub fn add(&mut self, node: &Text) {
        self.nodes.insert(node.clone());
    }

    /// Notes that a pod of a node was refused by this PDB, or else by a webhook.
    pub fn refused(&mut self, node: &Text, budget: Option<BudgetKey>) {
        let waiting = budget.map_or(&mut self.by_webhook, |key| self.by_budget.entry(key).or_default());
        if waiting.last() != Some(node) {
            waiting.push(node.clone());
        }
    }

    /// Wakes the drains that a changed object may concern.
    pub fn wake_for(&mut self, object: &Object) {
        if self.nodes.is_empty() {
            return;
        }
        let (own, waiting) = match object {
            Object::Pod(pod) => (pod.node.as_ref(), std::mem::take(&mut self.by_webhook)),
            Object::Node(node) => (Some(&node.name), Vec::new()),
            Object::Pdb(budget) => (None, self.by_budget.remove(&budget.key()).unwrap_or_default()),
            _ => return,
        };
        for node in waiting.iter().chain(own) {
            self.nodes.remove(node);
        }
    }
}
