//! Why a pod waits: [`explain`] asks [`budget`] whether the Eviction API allows its eviction, [`scheduler`] where it can run, and
//! [`memory`] what the controller has done already.
//!
//! This crate is an inner part of `drainplan`.

pub mod budget;
pub mod explain;
pub mod memory;
pub mod scheduler;
