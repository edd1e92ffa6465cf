//! May this node start now? Each gate answers for one cause, and [`table`] has their order.

pub mod canary;
pub mod capacity;
pub mod check_queries;
pub mod checks;
pub mod control_plane;
pub mod daemon_budgets;
pub mod health;
pub mod protection;
pub mod replacements;
pub mod table;
pub mod unmodelled_pods;
