//! Chooses evictions for all plans, taints the next nodes, and resolves deadlocks.

pub mod choose;
pub mod controller_pod;
pub mod deadlock;
pub mod pending_taint;
pub mod webhooks;
