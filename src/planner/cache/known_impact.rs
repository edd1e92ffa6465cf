//! The impact of the nodes that were checked so far.

use std::collections::{BTreeMap, BTreeSet};

use crate::api::{ImpactKind, Problem};
use crate::planner::messages::{self, Outage};

/// The objects that suffer, by what happens to them.
#[derive(Debug, Clone, Default)]
pub struct Impact {
    objects: BTreeMap<ImpactKind, BTreeSet<String>>,
    outages: BTreeSet<Outage>,
}

impl Impact {
    pub fn insert(&mut self, kind: ImpactKind, name: String) {
        self.objects.entry(kind).or_default().insert(name);
    }

    pub fn insert_outage(&mut self, workload: &str, why: Outage) {
        self.insert(ImpactKind::WorkloadDown, format!("{workload} ({})", why.words().0));
        self.outages.insert(why);
    }

    /// Adds the impact of another node.
    pub fn add(&mut self, other: Self) {
        self.outages.extend(other.outages);
        for (kind, names) in other.objects {
            self.objects.entry(kind).or_default().extend(names);
        }
    }

    /// Returns one problem for each kind, with all its objects.
    pub fn problems(&self) -> Vec<Problem> {
        self.objects
            .iter()
            .map(|(kind, names)| messages::impact(*kind, names.iter().cloned().collect(), &self.outages))
            .collect()
    }
}
