//! The changes that the controller has to hear of.

use std::sync::Arc;

use super::{Pdb, Text};

/// A change of a pod or a budget that the controller compares with its own requests.
#[derive(Debug, Clone)]
pub enum News {
    /// A pod is terminating or gone.
    PodLeaving { uid: Text },
    /// A pod was bound to a node, or is seen there for the first time.
    PodBound { node: Text },
    /// A pod has become Ready.
    PodReady { namespace: Text },
    /// A budget is new or has changed.
    BudgetApplied(Arc<Pdb>),
}
