//! How do the pods of a node leave it, and which of them wait for others?

pub mod accepted_returns;
pub mod daemon_pods;
pub mod deletions;
pub mod evictable_pods;
pub mod finished_pods;
pub mod impact;
pub mod judge;
pub mod last_pods;
pub mod load_balancers;
pub mod moved_owners;
pub mod moving_pods;
pub mod operators;
pub mod recreated_owners;
pub mod returning_pods;
pub mod stranded;
pub mod surge;
pub mod switchovers;
