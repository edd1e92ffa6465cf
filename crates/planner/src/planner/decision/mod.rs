//! What goes into a decision, and what comes out?

pub mod event;
pub mod helper;
pub mod input;
pub mod mode;
pub mod output;
pub mod pod_deletion;
pub mod pod_patch;
pub mod request;
