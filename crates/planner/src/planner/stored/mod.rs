//! What survives a restart? The state in the status of each plan, and the marks on each Node.
//!
//! [`claims`] says which plan works on a node, [`keepers`] who else wants it cordoned, and [`order`] whether a maintenance may still come.
//! [`record`] has its last maintenance, which only [`reader`] reads from a Node.

pub mod claims;
pub mod jobs;
pub mod keepers;
pub mod last_result;
pub mod marks;
pub mod order;
pub mod plan_state;
pub mod reader;
pub mod record;
pub mod seconds;
