//! Runs the programs against files and against small servers on this machine.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test reports by failing")]

#[path = "programs/foreign_text.rs"]
mod foreign_text;
#[path = "programs/kubeconfig.rs"]
mod kubeconfig;
#[path = "programs/plans.rs"]
mod plans;
#[path = "programs/support.rs"]
mod support;
