//! Whether a plan may work now, and why not.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::memory::{Sample, Template};
use drainplan_model::api::{BrokenNode, CheckStatus, JobStep, Message, StallReason, StoppingNode};
use drainplan_model::cluster::{Cluster, Text};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::hold::Hold;
use super::node_health::NodeHealth;
use crate::planner::messages;
use crate::planner::needs::selection;
use crate::planner::needs::survey::Standby;
use crate::planner::windows::window_state::WindowState;

/// Whether a plan may work now.
#[derive(Default)]
pub struct Findings {
    pub window: WindowState,
    pub hooks: HookResults,
    pub health: NodeHealth,
    /// The failed and the unhealthy watched nodes that the plan waits for.
    pub stops: Vec<Stop>,
    pub new_nodes: NewNodeHealth,
    pub kured: Option<Kured>,
    /// The nodes whose pods a run would leave without one, once a preflight has asked.
    pub without_room: OnceCell<BTreeMap<Text, Message>>,
    /// Why a canary that is done has not passed.
    pub canary: Option<Message>,
    /// Why a standing plan starts no run.
    pub standby: Option<Standby>,
    /// Why the plan can do nothing at all.
    pub stalled: Option<Stall>,
    /// Why the plan ends early. It still waits for nodes in maintenance.
    pub ending: Option<Message>,
}

/// How the nodes do that have taken the place of deleted ones.
#[derive(Default)]
pub struct NewNodeHealth {
    /// Why the next node has to wait for one of them.
    pub awaited: Option<Message>,
    /// Those that stall the plan.
    pub unhealthy: Vec<Text>,
    /// The broken ones that have drifted themselves, as after a revert. Karpenter may take them out of turn.
    pub reverted: Vec<Text>,
    /// The next value of `status.newNodes.unhealthySince`.
    pub unhealthy_since: BTreeMap<String, Time>,
    /// The next value of `status.newNodes.broken`.
    pub broken: Option<BrokenNode>,
    /// Since when each node with the present image is healthy.
    pub healthy_since: Vec<(Timestamp, Text)>,
}

/// What it means that kured runs on nodes of a plan, with a sentence about that.
#[derive(Clone)]
pub enum Kured {
    /// The plan starts no node.
    Holds(Message),
    /// The plan only warns.
    Runs(Message),
}

/// What is known about the checks and the templates of a plan.
#[derive(Default)]
pub struct HookResults {
    /// The result of each check in the order of the spec, with the answer if it is recent.
    pub checks: Vec<(CheckStatus, Option<Sample>)>,
    /// Whether a check or a template has had no answer yet.
    pub lacks_answers: bool,
    /// What the usable templates say about their Jobs.
    pub templates: Vec<(JobStep, Arc<Template>)>,
    /// Why a template is not known to be usable.
    pub template: Option<Hold>,
    /// What a person has to correct in a template.
    pub wrong_template: Option<String>,
    /// What the plan waits for, if only its checks keep it from going on.
    pub awaited: Option<Message>,
    /// Which Job the plan waits for after its last node.
    pub last_job: Option<Message>,
}

/// A node that may have got a bad update.
pub struct Stop {
    pub node: Text,
    pub hold: Hold,
    /// The failure, as the status lists it. Without one the plan only waits.
    pub failed: Option<StoppingNode>,
    /// Whether work for a fault goes on.
    pub spares_faults: bool,
    /// Whether the plan may try failed nodes again.
    pub may_be_retried: bool,
}

impl Stop {
    /// Whether it ends the run, and stalls the plan.
    pub fn stalls(&self) -> bool {
        self.failed.is_some()
    }
}

/// Why a plan can do nothing at all, and a sentence about that.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Stall(pub StallReason, pub Message);

impl Stall {
    /// Returns a stall if the spec names nodes that do not exist.
    pub fn nodes_missing(cluster: &Cluster, names: &BTreeSet<String>) -> Option<Self> {
        if names.is_empty() {
            return None;
        }
        let mut names: Vec<String> = names.iter().cloned().collect();
        // Suggestions are searched only for the names that the message shows.
        for name in names.iter_mut().take(messages::MAX_NAMES) {
            if let Some(similar) = selection::suggestion(cluster, name) {
                *name = format!("{name} (did you mean {similar}?)");
            }
        }
        Some(Self(StallReason::NodesMissing, messages::nodes_missing(&names).into()))
    }
}
