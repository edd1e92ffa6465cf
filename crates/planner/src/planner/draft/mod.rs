//! What has this decision found out about one plan so far? [`plan`] has the whole draft, and the other files have its parts.

pub mod evictable_pods;
pub mod findings;
pub mod foreseen;
pub mod hold;
pub mod impact;
pub mod node_health;
pub mod parts;
pub mod plan;
