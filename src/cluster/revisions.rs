//! Counts changes, so that what was found out about a namespace can be reused until something in it changes.

use foldhash::HashMap;

use super::Text;

/// The number of the last change in each namespace.
#[derive(Debug, Default, Clone)]
pub(super) struct Revisions {
    last: u64,
    namespaces: HashMap<Text, u64>,
    /// The same for all other namespaces.
    everywhere: u64,
}

impl Revisions {
    /// Counts a change in a namespace.
    pub(super) fn changed(&mut self, namespace: &Text) {
        self.last += 1;
        match self.namespaces.get_mut(namespace) {
            Some(revision) => *revision = self.last,
            None => drop(self.namespaces.insert(namespace.clone(), self.last)),
        }
    }

    /// Counts a change that concerns all namespaces.
    pub(super) fn changed_everywhere(&mut self) {
        self.last += 1;
        self.everywhere = self.last;
        self.namespaces.clear();
    }

    /// Forgets a namespace that was deleted.
    pub(super) fn forget(&mut self, namespace: &str) {
        self.namespaces.remove(namespace);
        // Otherwise a namespace that is forgotten twice would seem unchanged.
        self.last += 1;
        self.everywhere = self.last;
    }

    /// Returns the number of the last change in a namespace.
    pub(super) fn of(&self, namespace: &str) -> u64 {
        self.namespaces.get(namespace).copied().unwrap_or(self.everywhere)
    }
}
