//! The impact of the nodes that were checked so far.

use std::collections::{BTreeMap, BTreeSet};

use crate::api::{ImpactKind, PlanWarning};
use crate::planner::messages;

/// The objects that suffer, by what happens to them.
#[derive(Debug, Clone, Default)]
pub struct Impact(BTreeMap<ImpactKind, BTreeSet<String>>);

impl Impact {
    pub fn insert(&mut self, kind: ImpactKind, name: String) {
        self.0.entry(kind).or_default().insert(name);
    }

    /// Adds the impact of another node.
    pub fn add(&mut self, other: Self) {
        for (kind, names) in other.0 {
            self.0.entry(kind).or_default().extend(names);
        }
    }

    /// Returns one line for each kind, with a count, examples and the remedy.
    pub fn lines(&self) -> Vec<PlanWarning> {
        let mut lines = Vec::new();
        for (kind, names) in &self.0 {
            let message = messages::impact(*kind, &Vec::from_iter(names));
            lines.push(PlanWarning { reason: kind.to_string(), message: messages::bounded(message, 2048) });
        }
        lines
    }
}
