//! Which pods must leave a node, can they, and are their replacements back?

pub mod accepted_returns;
pub mod controller_pod;
pub mod cordoned_out;
pub mod deletions;
pub mod failed_surges;
pub mod finished_pods;
pub mod impact;
pub mod judge;
pub mod load_balancers;
pub mod moved_owners;
pub mod moving_pods;
pub mod prospects;
pub mod refused_losses;
pub mod silent_operators;
pub mod stranded;
pub mod volumes;
mod workload_rule;
