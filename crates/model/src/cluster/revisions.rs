//! Counts changes, so that what was found out about a namespace or a node can be reused until something in it changes.

use foldhash::HashMap;

use super::Text;

/// The number of the last change under each name.
#[derive(Debug, Default, Clone)]
pub(super) struct Revisions {
    last: u64,
    names: HashMap<Text, u64>,
    /// The same for all other names.
    everywhere: u64,
}

impl Revisions {
    /// Counts a change under a name.
    pub(super) fn changed(&mut self, name: &Text) {
        self.last += 1;
        match self.names.get_mut(name) {
            Some(revision) => *revision = self.last,
            None => drop(self.names.insert(name.clone(), self.last)),
        }
    }

    /// Counts a change that concerns all names.
    pub(super) fn changed_everywhere(&mut self) {
        self.last += 1;
        self.everywhere = self.last;
        self.names.clear();
    }

    /// Forgets a name whose object was deleted.
    pub(super) fn forget(&mut self, name: &str) {
        self.names.remove(name);
        // Otherwise a name that is forgotten twice would seem unchanged.
        self.last += 1;
        self.everywhere = self.last;
    }

    /// Returns the number of the last change.
    pub(super) fn last(&self) -> u64 {
        self.last
    }

    /// Returns the number of the last change under a name.
    pub(super) fn of(&self, name: &str) -> u64 {
        self.names.get(name).copied().unwrap_or(self.everywhere)
    }
}
