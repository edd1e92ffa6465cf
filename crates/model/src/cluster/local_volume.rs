//! The volumes of a pod that keep data on the disk of its node.

use super::Text;

/// An emptyDir volume, or a `hostPath` volume with data.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct LocalVolume {
    pub name: Text,
    /// The directory on the node for a `hostPath` volume. Otherwise the paths at which containers mount the volume, with commas.
    pub path: Text,
    pub kind: LocalKind,
}

/// What a [`LocalVolume`] is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum LocalKind {
    EmptyDir,
    /// An emptyDir volume that an annotation marks as safe to lose.
    SafeEmptyDir,
    HostPath,
}

impl LocalVolume {
    /// Creates a volume whose path is its name below the root.
    #[must_use]
    pub fn named(name: &str, kind: LocalKind) -> Self {
        Self { name: name.into(), path: format!("/{name}").into(), kind }
    }
}
