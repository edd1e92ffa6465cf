//! Where can a pod run? The filters of kube-scheduler, for forecasts and for plans.
//!
//! It follows `pkg/scheduler/framework/plugins` of Kubernetes v1.37.2 with the default profile. `make case NAME="--slow kube_scheduler"` compares
//! both. Of the nodes that fit, the real scheduler prefers some for reasons that are not known here.
//!
//! | file | content |
//! | --- | --- |
//! | `attach_limits.rs` | whether the volumes that move may be more than nodes can attach |
//! | `extra_room.rs` | whether the replacement of a pod that is moved or restarted fits |
//! | `fit.rs` | [`Fit`]: whether a pod fits a node, and which pods it would preempt |
//! | `growth.rs` | the nodes that an autoscaler may add for a pod |
//! | `load.rs` | what the pods of a node use together |
//! | `neighbours.rs` | affinity, anti-affinity and topology spread |
//! | `reach.rs` | the nodes that a pod can use, whatever runs there |
//! | `replacements.rs` | which pods of a node would find no other, or would preempt others |
//! | `shortage.rs` | why a pod may find no node, with the amounts |
//! | `unknown.rs` | what the real scheduler checks for a pod, and this model does not |
//! | `vacancies.rs` | whether the cluster can spare one more node while others are away |

mod attach_limits;
mod extra_room;
mod fit;
mod growth;
mod load;
mod neighbours;
mod reach;
mod replacements;
mod shortage;
#[cfg(test)]
mod tests;
mod unknown;
mod vacancies;

pub use attach_limits::{AttachLimits, VolumeCounts};
pub use extra_room::{ExtraRoom, gathers_against, repels_twin};
pub use fit::{Fit, Misfit, Preemption};
pub use growth::{gets_new_node, may_get_new_node, new_nodes_for};
pub use load::{Load, Rank};
pub use neighbours::{Moves, Scene};
pub use reach::{Reach, is_local_to, is_tied_to};
pub use replacements::{fits_when_back, preempted_among, without_node_among, without_other_node};
pub use shortage::{Lack, Scarce, Shortage};
pub use unknown::{is_predictable, unmodelled};
pub use vacancies::{Loads, Vacancies};
