//! What the planner reads from the API objects: the status of each plan, the claims on nodes, the selected nodes.

pub mod claims;
pub mod holders;
pub mod marks;
pub mod node_patch;
pub mod plan_state;
pub mod record;
pub mod seconds;
pub mod selection;
