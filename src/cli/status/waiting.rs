//! The waiting pods of a status, grouped by their cause.

use std::collections::BTreeMap;

use crate::api::{DrainPlanStatus, Outlook, WaitingPod};

/// How many pods of a group are named.
const MAX_PODS: usize = 3;

/// Pods that wait for the same reason and the same budgets.
pub struct WaitingGroup<'s> {
    pub reason: &'s str,
    /// Namespace and name of each budget.
    pub budgets: Vec<String>,
    /// The pods and their nodes.
    pub pods: Vec<(&'s WaitingPod, &'s str)>,
}

impl<'s> WaitingGroup<'s> {
    /// Returns the waiting pods of a status by group. The worst groups come first.
    pub fn all(status: &'s DrainPlanStatus) -> Vec<Self> {
        type Pods<'s> = Vec<(&'s WaitingPod, &'s str)>;
        let mut groups: BTreeMap<(&str, Vec<String>, Option<Outlook>), Pods<'_>> = BTreeMap::new();
        for node in &status.nodes {
            for pod in &node.waiting {
                let budgets =
                    pod.budgets.iter().map(|budget| format!("{}/{budget}", pod.namespace)).collect();
                // A budget is one cause. Without one, pods with another outlook wait for something else.
                let outlook = pod.budgets.is_empty().then_some(pod.outlook);
                groups.entry((&pod.reason, budgets, outlook)).or_default().push((pod, &node.name));
            }
        }
        let group = |((reason, budgets, _), pods)| Self { reason, budgets, pods };
        let mut groups: Vec<Self> = groups.into_iter().map(group).collect();
        groups
            .sort_by_key(|group| std::cmp::Reverse((group.worst().map(|pod| pod.outlook), group.pods.len())));
        groups
    }

    /// Returns the first pod with the worst outlook.
    pub fn worst(&self) -> Option<&'s WaitingPod> {
        self.pods.iter().rev().map(|(pod, _)| *pod).max_by_key(|pod| pod.outlook)
    }

    /// Returns since when the first of the pods waits.
    pub fn since(&self) -> Option<jiff::Timestamp> {
        self.pods.iter().map(|(pod, _)| pod.since.0).min()
    }

    /// Counts the pods: `2 pods`.
    pub fn count(&self) -> String {
        if self.pods.len() == 1 { "1 pod".to_owned() } else { format!("{} pods", self.pods.len()) }
    }

    /// Names the first pods and their nodes.
    pub fn names(&self) -> String {
        let named = self.pods.iter().take(MAX_PODS);
        let mut names: Vec<String> =
            named.map(|(pod, node)| format!("{}/{} on {node}", pod.namespace, pod.pod)).collect();
        if self.pods.len() > MAX_PODS {
            names.push(format!("{} more", self.pods.len() - MAX_PODS));
        }
        names.join(", ")
    }
}
