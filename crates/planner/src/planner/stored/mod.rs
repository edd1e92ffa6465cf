//! What survives a restart? The state in the status of each plan, and the marks on each Node.
//!
//! A [`Claim`](drainplan_model::cluster::Claim) says which plan works on a node, and [`keepers`] who else wants it cordoned. `maintenance/` has the request for its work, and
//! the record of its last maintenance.

pub mod fields;
pub mod jobs;
pub mod keepers;
pub mod last_result;
pub mod marks;
pub mod plan_state;
pub mod seconds;
