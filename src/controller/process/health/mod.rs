//! The health of the process. Its tasks report to one [`Health`]. The probes read it, and so does the gate against old views.

mod probes;
mod stale_view;
mod state;
#[cfg(test)]
mod tests;

pub(crate) use stale_view::MAX_VIEW_AGE;
pub use state::Health;
