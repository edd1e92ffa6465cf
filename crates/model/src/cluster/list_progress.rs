//! Which kinds have been listed, and what is known about the lists in progress.

use std::collections::{BTreeMap, BTreeSet};

use foldhash::HashSet;

use super::{ObjectKind, PodKey, Text};

/// An object that cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BadObject {
    pub kind: ObjectKind,
    pub namespace: Text,
    pub name: Text,
    /// The decoder's message.
    pub why: String,
}

/// The state of the lists that watches begin with.
#[derive(Debug, Clone, Default)]
pub(super) struct ListProgress {
    /// Kinds whose first list is complete.
    pub(super) complete: BTreeSet<ObjectKind>,
    /// For each list in progress, the known objects that it has not contained so far: namespace and name, or the uid
    /// for owners.
    pub(super) missing: BTreeMap<ObjectKind, HashSet<PodKey>>,
    /// Nodes that were patched since their last list began. Only these can be newer than the list shows them.
    pub(super) patched_nodes: HashSet<Text>,
    /// Objects that could not be read the last time.
    pub(super) bad: BTreeMap<(ObjectKind, PodKey), BadObject>,
}
