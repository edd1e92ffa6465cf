//! The live view of `drain` and `status --watch`: [`frame`] says what it shows, and [`screen`] draws it.

pub(super) mod answers;
pub(super) mod frame;
pub(super) mod layout;
pub(super) mod nodes;
pub(super) mod problems;
pub(super) mod screen;
pub(super) mod verdict;
