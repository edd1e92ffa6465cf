//! The handover of the lease: this process finishes its requests and stops being the leader.

use std::time::Duration;

use drainplan_model::cluster::Text;

use crate::planner::{Decisions, Request};

/// How long to wait for responses. If they take longer, the lease is not handed over.
const MAX_WAIT: Duration = Duration::from_secs(5);

/// The progress of a handover.
#[derive(Debug, Default)]
pub enum LeaseHandover {
    #[default]
    NotWanted,
    /// Only statuses are written, so that another replica can evict the controller's own pod with this uid.
    Finishing { pod: Text, since: Duration },
    /// The lease is being released.
    Releasing,
}

/// What to do about a handover.
#[derive(Debug, PartialEq, Eq)]
pub enum Handover {
    /// Go on as usual.
    None,
    /// Only write statuses, at most until this time.
    Finish { until: Duration },
    /// Go on as usual: the requests took too long.
    GiveUp,
}

impl LeaseHandover {
    /// Whether the lease is being released.
    pub fn is_releasing(&self) -> bool {
        matches!(self, Self::Releasing)
    }

    /// Takes in a decision: `pod` is the uid of the controller's own pod, if the lease is to be handed over for it.
    pub fn update(&mut self, pod: Option<&Text>, now: Duration) -> Handover {
        let Some(pod) = pod else {
            *self = Self::NotWanted;
            return Handover::None;
        };
        let since = match self {
            Self::Finishing { pod: known, since } if known == pod => *since,
            _ => now,
        };
        let until = since + MAX_WAIT;
        if now >= until {
            *self = Self::NotWanted;
            return Handover::GiveUp;
        }
        *self = Self::Finishing { pod: pod.clone(), since };
        Handover::Finish { until }
    }
}

/// Returns the uid of the controller's own pod, if another replica has to evict it.
pub fn pod_to_evict(decisions: &Decisions) -> Option<Text> {
    let mut requests = decisions.plans.iter().flat_map(|decision| &decision.requests);
    requests.find_map(|request| match request {
        Request::HandOverLease { pod } => Some(pod.clone()),
        _ => None,
    })
}
