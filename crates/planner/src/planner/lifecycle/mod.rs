//! What happens to a node? It is drained, maintained, released and watched.
//!
//! 1. `run/start.rs` takes a pending node whose gates are open.
//! 2. The node gets one [`step`] in each decision: first of [`drain`], and then of [`maintenance`]. A step returns what is
//!    next, and only [`transition`] applies that.
//! 3. The planner only requests a reboot. The component on the machine carries it out, by the rules of [`super::agent`].
//! 4. [`release`] ends the claim, and [`records`] watches the node from then on.
//!
//! The other files are special cases of these steps.

pub mod awaited_work;
pub mod canary_watch;
pub mod command_end;
pub mod drain;
pub mod early_reboot;
pub mod holders;
pub mod job_requests;
pub mod jobs;
pub mod late_failures;
pub mod losses;
pub mod maintenance;
pub mod maintenance_stages;
pub mod no_work;
pub mod records;
pub mod release;
pub mod repeated;
pub mod results;
pub mod return_check;
pub mod step;
pub mod transition;
pub mod vanished;
