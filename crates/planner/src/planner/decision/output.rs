//! The output of a decision.

use std::collections::BTreeMap;

use drainplan_explain::memory::{Anomaly, Right};
use drainplan_model::api::{DrainPlanStatus, Outlook, Reason};
use drainplan_model::cluster::{OwnerRef, Text};
use jiff::Timestamp;

use super::helper::HelpedWorkload;
use super::request::Request;

/// What to do for one plan.
#[derive(Debug, Clone, PartialEq)]
pub struct Decision {
    /// The name of the plan.
    pub plan: String,
    /// The uid of the plan.
    pub uid: String,
    /// The new status; `None` if the plan is being deleted, or if the status is postponed. The requests rely only on the status that is
    /// already written.
    pub status: Option<DrainPlanStatus>,
    /// The requests to send, in this order, without waiting for the responses.
    pub requests: Vec<Request>,
    /// How many pods wait, by reason; `None` if the pods were not checked this time.
    pub waits: Option<Waits>,
}

/// How many pods wait, by reason and outlook. A status lists only some of these pods.
pub type Waits = BTreeMap<(Reason, Outlook), usize>;

/// What to do for all plans, and when to decide again if nothing happens.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Decisions {
    /// One decision for each readable plan, and for each unreadable one whose finalizer can be removed.
    pub plans: Vec<Decision>,
    /// Patches for nodes that no plan holds any more, and for the moves of pods, which have no owner.
    pub cleanup: Vec<Request>,
    /// Patches that add or remove the taint of pending nodes. They are sent at a limited rate.
    pub taints: Vec<Request>,
    /// Owners whose scale is needed to compute a budget, with their namespaces.
    pub scales: Vec<(Text, OwnerRef)>,
    /// Permissions that are unknown or denied, with their namespaces; `None` is the whole cluster.
    pub permissions: Vec<(Right, Option<Text>)>,
    /// States that should pass within moments. The controller remembers when it first saw each.
    pub anomalies: Vec<Anomaly>,
    /// The workloads whose replacements start first, or would have to.
    pub helped: Vec<HelpedWorkload>,
    /// Whether a plan that moves pods has a new spec, so that earlier attempts no longer count.
    pub renews_attempts: bool,
    /// When time alone changes something.
    pub wake_at: Option<Timestamp>,
}
