//! `kubectl drainplan create` and `retry`: plans from [`flags`], or from a plan that has failed.

pub(super) mod create;
pub(super) mod flags;
pub(super) mod retry;
