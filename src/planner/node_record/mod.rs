//! What is known about the maintenance of a node? The Node carries one record, so the answer outlives runs, plans and controllers.
//!
//! [`format`] is what is stored. [`work`] begins a record with the order, and continues it when the claim ends. [`follow`] advances
//! the records of all nodes in each decision. [`health`] says when a node is worse than before, [`watch`] judges one that is back, and
//! [`soak`] times a canary. A [`failure`] ends by a [`recovery`], or when a person decides to [`accept`] the node.
//! `gates/stops.rs` says which plans wait for which nodes.

pub mod accept;
pub mod devices;
pub mod failure;
pub mod follow;
pub mod format;
pub mod health;
pub mod recovery;
pub mod released;
pub mod soak;
pub mod watch;
pub mod work;
