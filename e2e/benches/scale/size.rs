//! The size of a measured cluster.

/// The size of a cluster.
#[derive(Clone, Copy)]
pub struct Size {
    pub nodes: usize,
    pub pods: usize,
}
