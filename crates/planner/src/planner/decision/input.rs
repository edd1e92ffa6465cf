//! The input of a decision, besides the cluster.

use std::sync::Arc;

use drainplan_explain::explain::Thresholds;
use drainplan_model::api::{DrainPlan, IntOrPercent, names};
use drainplan_model::cluster::leases::published;
use drainplan_model::cluster::{PodKey, Text};
use foldhash::HashSet;
use jiff::SignedDuration;
use k8s_openapi::api::coordination::v1::Lease;
use kube::core::ObjectMeta;

use super::helper::Helper;

/// The plans of a cluster, as last observed.
#[derive(Debug, Clone, Default)]
pub struct Plans {
    pub readable: Vec<Arc<DrainPlan>>,
    /// Plans that this version cannot read. They keep their nodes until they are deleted.
    pub unreadable: Vec<Arc<UnreadablePlan>>,
    /// The uids of plans whose status was written a moment ago. A new report can wait.
    pub just_reported: HashSet<String>,
    /// The uids of plans whose status is being written. Even an urgent status has to wait for that.
    pub being_written: HashSet<String>,
    /// The nodes in progress in those statuses, each after the uid of its plan.
    pub nodes_being_written: Vec<(String, Text)>,
}

/// A plan of which only the metadata can be read.
#[derive(Debug, Clone, PartialEq)]
pub struct UnreadablePlan {
    pub metadata: ObjectMeta,
    /// The error.
    pub why: String,
}

impl UnreadablePlan {
    #[must_use]
    pub fn name(&self) -> &str {
        self.metadata.name.as_deref().unwrap_or_default()
    }

    #[must_use]
    pub fn uid(&self) -> &str {
        self.metadata.uid.as_deref().unwrap_or_default()
    }

    /// Whether the plan is being deleted. Its nodes are uncordoned then.
    #[must_use]
    pub fn is_being_deleted(&self) -> bool {
        self.metadata.deletion_timestamp.is_some()
    }

    /// Returns the message for the owner of the plan.
    #[must_use]
    pub fn message(&self) -> String {
        let name = self.name();
        let why = &self.why;
        if self.is_being_deleted() {
            return format!(
                "this version of the controller cannot read plan {name} ({why}). The plan is being deleted, so its nodes \
                 are uncordoned, except those in maintenance"
            );
        }
        format!(
            "this version of the controller cannot read plan {name}: {why}. Its nodes stay as they are. Use the version \
             that wrote the plan, correct the field with kubectl edit drainplan {name} (add --subresource=status for a \
             field of the status), or delete the plan, which uncordons its nodes"
        )
    }
}

/// Waiting times and limits. They are arguments, so that tests need no waiting.
#[derive(Debug, Clone)]
#[allow(clippy::struct_excessive_bools, reason = "independent switches")]
pub struct Settings {
    pub thresholds: Thresholds,
    /// How many pending nodes a decision checks beyond the first ones in order.
    pub lookahead: usize,
    /// How long a plan with nodes in progress pauses after it has found no node to start. The controller never pauses. A forecast does,
    /// because these searches take most of its time.
    pub search_pause: SignedDuration,
    /// How many pending nodes get the taint that keeps new pods away; at least twice as many as may be in progress.
    pub upcoming: usize,
    /// How many nodes that are done a status lists. It has the names of the others.
    pub listed_done: usize,
    /// How many of all nodes may be cordoned for plans at the same time; at least one.
    pub max_cordoned_nodes: IntOrPercent,
    /// How long a new pod that is not Ready is not evicted: it may become Ready at any moment.
    pub new_pod_delay: SignedDuration,
    /// The pod that this controller runs in; `None` outside the cluster.
    pub own_pod: Option<PodKey>,
    /// The namespace in which plans run their Jobs. No drain evicts the pods of these Jobs.
    pub jobs_namespace: Option<String>,
    /// Whether a person runs the only plan with `kubectl drainplan drain`. `decision/mode.rs` lists what that changes.
    pub is_command: bool,
    /// The uids of earlier commands whose process is gone. This command takes over their nodes before their claims end.
    pub ended_commands: HashSet<String>,
    /// Whether all checks count as passing, without a request. A forecast cannot know their future.
    pub assumes_checks_pass: bool,
    /// Whether waiting plans are rehearsed. A forecast runs them instead.
    pub rehearses: bool,
    /// Whether no plan is run, and nothing that plans have left behind is removed.
    pub is_read_only: bool,
    /// Set if replacements start first in the drains of others too.
    pub helper: Option<Helper>,
}

impl Settings {
    /// Returns the settings that a controller has published, and the defaults for the others.
    #[must_use]
    pub fn of_leases(leases: &[Lease]) -> Self {
        let mut settings = Self::default();
        if let Some(text) = published(leases, names::MAX_CORDONED_NODES)
            && let Ok(limit) = text.parse()
        {
            settings.max_cordoned_nodes = limit;
        }
        if let Some(namespace) = published(leases, names::JOBS_IN)
            && !namespace.is_empty()
        {
            settings.jobs_namespace = Some(namespace.to_owned());
        }
        settings
    }

    /// Returns how many of so many nodes all plans together may cordon.
    #[must_use]
    pub fn max_cordoned(&self, all: usize) -> usize {
        // Deleted nodes may be among the cordoned ones, so a limit of all nodes is no limit.
        let limit = self.max_cordoned_nodes.of(all).filter(|limit| *limit < all);
        limit.map_or(usize::MAX, |limit| limit.max(1))
    }
}

impl Default for Settings {
    fn default() -> Self {
        let seconds = SignedDuration::from_secs;
        let max_cordoned_nodes = IntOrPercent::Percent("100%".to_owned());
        Self {
            thresholds: Thresholds::default(),
            lookahead: 50,
            search_pause: SignedDuration::ZERO,
            upcoming: 10,
            listed_done: 100,
            max_cordoned_nodes,
            new_pod_delay: seconds(30),
            own_pod: None,
            jobs_namespace: Some(names::JOBS_NAMESPACE.to_owned()),
            is_command: false,
            ended_commands: HashSet::default(),
            assumes_checks_pass: false,
            rehearses: true,
            is_read_only: false,
            helper: None,
        }
    }
}
