//! Which risks should a user know of? None of them holds a node.

pub mod costs;
pub mod extra_replicas;
pub mod karpenter;
pub mod node_start;
pub mod selected_nodes;
pub mod set_up;
pub mod spec;
pub mod unhealthy;
pub mod versions;
pub mod workloads_not_back;
