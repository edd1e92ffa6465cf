//! Runs the programs against files and against small servers on this machine.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test reports by failing")]

mod dump;
mod foreign_text;
mod kubeconfig;
mod plans;
mod support;
