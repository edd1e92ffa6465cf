//! Which nodes does a plan select, and which of them need it? `nodes.when` and the target version say it.
//!
//! [`watched`] finds the nodes with a signal, [`verdict`] judges each by its last result and the time, and [`survey`] sums that up.
//! [`claimant`] says which cordons of others a plan respects. `docs/reference/drainplan.md#standing-plans` has the rules.

pub mod claimant;
pub mod selection;
pub mod survey;
pub mod verdict;
pub mod watched;
