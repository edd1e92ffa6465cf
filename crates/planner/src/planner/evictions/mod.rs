//! Which pods are evicted now? All plans share the budgets, the taints of the next nodes, and their deadlocks.

pub mod choose;
pub mod deadlock;
pub mod pending_taint;
pub mod webhooks;
