//! What a command or the controller has not read of a cluster.

use std::collections::BTreeSet;

/// The gaps in a copy of a cluster. A verdict has to consult them before it calls anything fine.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Unread {
    /// The kinds that could not be listed, by their plurals.
    pub kinds: BTreeSet<String>,
    /// Why objects of files were skipped.
    pub objects: Vec<String>,
    /// The plurals of the kinds of which files have no object; `None` for a cluster and for its dump, which lack nothing by chance.
    pub absent_from_files: Option<Vec<&'static str>>,
}

impl Unread {
    /// Whether the kind with this plural could not be listed.
    #[must_use]
    pub fn lacks(&self, plural: &str) -> bool {
        self.kinds.contains(plural)
    }
}
