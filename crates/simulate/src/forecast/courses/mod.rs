//! What happens in one simulation. `plan.rs` follows the controller, and `rolling.rs`, `batches.rs` and `drift.rs` play a provider.

pub mod batches;
pub mod causes;
mod cloud;
pub mod drain;
pub mod drift;
pub mod limits;
pub mod new_node;
pub mod outages;
pub mod plan;
pub mod resolution;
pub mod rolling;
pub mod upgrade;
