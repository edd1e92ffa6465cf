//! The life of a node: pending, draining, in maintenance, done.

pub mod canary;
pub mod control_plane;
pub mod daemon_budgets;
pub mod deletions;
pub mod gates;
pub mod health;
pub mod in_progress;
pub mod judge;
pub mod known_pods;
pub mod long_preflight;
pub mod maintenance;
pub mod moved_owners;
pub mod node_pods;
pub mod not_back;
pub mod operators;
pub mod plan_end;
pub mod preflight;
pub mod release;
pub mod returning_pods;
pub mod start;
pub mod staying_pods;
pub mod surge;
pub mod vanished;
pub mod volumes;
