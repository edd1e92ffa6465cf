//! What is known about the maintenance of a node? The Node carries one record, so the answer outlives runs, plans and controllers.
//!
//! [`format`] is what is stored. [`work`] begins a record with the order, and continues it when the claim ends. [`follow`] advances
//! the records of all nodes in each decision, [`watch`] judges a node that is back, and [`health`] says what healthy means.
//! `gates/stops.rs` says which plans wait for which nodes.

pub mod devices;
pub mod follow;
pub mod format;
pub mod health;
pub mod watch;
pub mod work;
