//! Evictions that the controller has sent, and refusals that it has received.

mod empty_nodes;
mod expiry;
mod history;
mod in_flight;
mod state;
mod unreported;

pub use state::{Evictions, InFlight, Refusal, Repeat, UnreportedEviction};
