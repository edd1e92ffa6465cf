//! Where can a pod run? The filters of kube-scheduler, for forecasts and for plans.
//!
//! It follows `pkg/scheduler/framework/plugins` of Kubernetes v1.37.2 with the default profile. `make scheduler-parity` compares
//! both. Of the nodes that fit, the real scheduler prefers some for reasons that are not known here.
//!
//! | file | content |
//! | --- | --- |
//! | `fit.rs` | [`Fit`]: whether a pod fits a node, and which pods it would preempt |
//! | `load.rs` | what the pods of a node use together |
//! | `neighbours.rs` | affinity, anti-affinity and topology spread |
//! | `replacements.rs` | which pods of a node would find no other |
//! | `vacancies.rs` | whether the cluster can spare one more node while others are away |

mod fit;
mod load;
mod neighbours;
mod replacements;
#[cfg(test)]
mod tests;
mod vacancies;

pub use fit::{Fit, Misfit, Preemption};
pub use load::{Load, Rank};
pub use neighbours::{Moves, Scene};
pub use replacements::{is_tied_to, without_other_node};
pub use vacancies::{Loads, Vacancies};
