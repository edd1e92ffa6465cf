//! The faults that are still to come.

use std::collections::BTreeMap;
use std::time::Duration;

use super::scenario::{CallFault, ScenarioStep};
use crate::cluster::Text;
use crate::simulate::call::CallKind;

/// An event that only a scenario causes.
#[derive(Debug)]
pub enum FaultEvent {
    Step(ScenarioStep),
    /// A partition ends.
    Heal {
        process: usize,
        life: u32,
    },
    /// A volume is detached.
    Detach(Text),
}

/// The faults that wait for a request.
#[derive(Debug, Default)]
pub struct PendingFaults {
    /// The faults of the next requests of each kind.
    pub(super) calls: Vec<(CallKind, CallFault)>,
    /// The faults of requests on their way to the API server, by call.
    pub(super) on_arrival: BTreeMap<u64, CallFault>,
    /// After how many requests the leader dies, and when it starts again.
    pub(super) crash_after: Option<(u32, Duration)>,
}
