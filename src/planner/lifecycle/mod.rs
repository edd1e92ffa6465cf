//! What happens to a node? It starts, is drained, is maintained, and is released.

mod awaited_work;
pub mod command_end;
pub mod drain;
mod early_reboot;
pub mod in_progress;
pub mod job_requests;
pub mod jobs;
pub mod maintenance;
mod maintenance_stages;
pub mod plan_end;
pub mod preflight;
pub mod rehearsal;
pub mod release;
pub mod repeated;
pub mod set_up;
pub mod start;
pub mod step;
pub mod transition;
pub mod vanished;
pub mod versions;
pub mod volumes;
pub mod warnings;
