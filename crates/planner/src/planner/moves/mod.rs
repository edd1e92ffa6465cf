//! How do the pods of a draining node leave it, and which of them wait for others?

pub mod balanced_pods;
pub mod deadline;
pub mod last_pods;
pub mod node_by_node;
pub mod operators;
pub mod owners;
pub mod recreated_owners;
pub mod returning_pods;
pub mod surge;
pub mod switchovers;
