//! `kubectl drainplan create`, `reboot` and `retry`: plans from [`flags`], or from a plan that has failed.

pub(super) mod create;
pub(super) mod flags;
mod other_plans;
mod preview;
pub(super) mod reboot;
pub(super) mod retry;
