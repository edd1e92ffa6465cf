//! What is asked: the cluster, and a plan or the pools with the steps of their providers. `pod_times.rs` learns what the cluster does not tell.

pub mod overlay;
pub mod plan;
pub mod pod_times;
pub mod pool;
pub mod providers;
pub mod start_times;
pub mod strategies;
pub mod strategy;
