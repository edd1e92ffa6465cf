//! Is a node as healthy as before its maintenance, and what is its next record? The answer outlives runs, plans and controllers.
//!
//! [`work`] begins a record with the order, and continues it when the claim ends. [`health`] says when a node is worse than before, [`watch`]
//! judges one that is back, and [`soak`] times a canary. A [`failure`] ends by a [`recovery`], or when a person accepts the node.
//! A [`late_boot`] ends a request that its plan has given up.
//! `lifecycle/records.rs` asks them in each decision, and `gates/stops.rs` says which plans wait for which nodes.

pub mod daemon_pods;
pub mod devices;
pub mod failure;
pub mod health;
pub mod late_boot;
pub mod recovery;
pub mod released;
pub mod size;
pub mod soak;
pub mod watch;
pub mod work;
