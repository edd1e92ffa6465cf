//! What the rules know about the things around a pod: its budget, its owner, other pods.

pub mod budget;
pub mod deletions;
pub mod moves;
pub mod owners;
pub mod refusals;
pub mod restarts;
pub mod stateful_sets;
pub mod storage;
pub mod unready;
