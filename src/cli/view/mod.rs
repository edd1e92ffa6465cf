//! The live view of `drain` and `status --watch`: [`frame`] says what it shows, and [`screen`] draws it.

pub(super) mod frame;
pub(super) mod screen;
pub(super) mod times;
