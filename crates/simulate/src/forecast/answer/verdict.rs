//! The result of a forecast in one word, and what it leaves out.

use serde::Serialize;

/// What a forecast promises. The worst comes first, and a certain verdict before an uncertain one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Verdict {
    /// A provider deletes a node that has data on its disk.
    LosesData,
    /// It fails in each case.
    Fails,
    /// Karpenter never takes some nodes.
    LeavesNodes,
    /// The provider deletes pods that have not left in time.
    ForcesPods,
    /// It succeeds in some cases that are possible, and not in others.
    MayFail,
    /// An object that could change the verdict was not read.
    Unknown,
    /// All that matters was read, and the worst case fits.
    Succeeds,
}

/// Something that the forecast ignores. Programs read its JSON, so its keys stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NotChecked {
    pub reason: &'static str,
    /// How many pods it concerns.
    pub pods: usize,
    pub message: String,
}
