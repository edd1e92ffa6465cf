//! The workloads of each namespace that want pods. No pod leads to one that has none yet.

use std::collections::BTreeSet;

use super::Text;
use super::workload::Workload;

/// Their namespaces and uids. The ReplicaSets of a Deployment are left out.
#[derive(Debug, Clone, Default)]
pub struct ScaledUp(BTreeSet<(Text, Text)>);

impl ScaledUp {
    pub fn update(&mut self, workload: &Workload) {
        if workload.replicas > 0 && workload.owner.as_ref().is_none_or(|owner| &*owner.kind != "Deployment") {
            self.0.insert((workload.namespace.clone(), workload.uid.clone()));
        } else {
            self.remove(workload);
        }
    }

    pub fn remove(&mut self, workload: &Workload) {
        self.0.remove(&(workload.namespace.clone(), workload.uid.clone()));
    }

    /// Returns the uids of those in a namespace.
    pub fn of_namespace<'a>(&'a self, namespace: &'a Text) -> impl Iterator<Item = &'a Text> {
        let from = self.0.range((namespace.clone(), Text::default())..);
        from.take_while(move |(of, _)| of == namespace).map(|(_, uid)| uid)
    }
}
