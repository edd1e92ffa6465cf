//! The changes that the controller has to hear of.

use std::sync::Arc;

use super::{Pdb, Pod, Text};

/// A change of a pod or a budget that the controller compares with its own requests.
#[derive(Debug, Clone)]
pub enum News {
    /// A pod is terminating, or another one has taken its name.
    PodLeaving { uid: Text },
    /// A pod is gone, and this was its last state.
    PodDeleted(Arc<Pod>),
    /// A pod was bound to a node, or is seen there for the first time.
    PodBound { node: Text },
    /// A pod has become Ready.
    PodReady { namespace: Text },
    /// A budget is new or has changed.
    BudgetApplied(Arc<Pdb>),
}
