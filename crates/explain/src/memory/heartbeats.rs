//! Signs of life of the control-plane nodes. They are fresher than the condition Ready, which is up to 50 s out of date.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::cluster::Text;
use jiff::Timestamp;

/// What the controller has last read about the members of the control plane.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Heartbeats {
    /// The node Leases, by the name of the node. A member without an entry was not read yet.
    pub leases: BTreeMap<Text, Heartbeat>,
    /// The members whose API server has left the endpoints of the Service `kubernetes`.
    pub without_endpoint: BTreeSet<Text>,
}

/// The state of a node's Lease.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Heartbeat {
    /// The node has no Lease, or the controller may not read it.
    Unavailable,
    /// No renewal was seen yet, and none is overdue.
    Awaited,
    /// The kubelet has renewed it after this time, by the controller's clock.
    After(Timestamp),
    /// The kubelet has missed a renewal.
    Overdue,
}
