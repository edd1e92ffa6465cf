//! What the step of a node in progress may change. It can only read the rest of the plan.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{JobStatus, JobStep, Problem};
use drainplan_model::cluster::Text;

use crate::planner::decision::request::Request;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::parts::DrainingNode;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::moves::returning_pods::Refilled;
use crate::planner::stored::plan_state::NodeState;

/// One node in one decision.
#[derive(Default)]
pub struct Step {
    pub name: Text,
    pub state: NodeState,
    /// The Jobs of this node.
    pub jobs: Vec<JobStatus>,
    /// How many starts of nodes have had Jobs.
    pub job_attempts: i32,
    pub requests: Vec<Request>,
    /// Its pods, if the step has judged them.
    pub pods: Option<EvictablePods>,
    /// Its place in the order of evictions, if it takes part in them.
    pub draining: Option<DrainingNode>,
    /// The uids of pods that are not evicted before the next status is written.
    pub pods_awaiting_status: BTreeSet<Text>,
    /// The drained nodes to which its pods have moved.
    pub refilled: BTreeMap<Text, Refilled>,
    /// Whether Karpenter may take the node now.
    pub is_offered: bool,
    pub warning: Option<Problem>,
}

impl Step {
    /// Returns a Job of the node.
    pub fn job(&self, step: JobStep) -> Option<&JobStatus> {
        self.jobs.iter().find(|job| job.step == step)
    }

    /// Patches the node. The plan gets its finalizer first.
    pub fn patch(&mut self, draft: &PlanDraft<'_>, patch: Request) {
        if self.ensure_finalizer(draft) {
            self.requests.push(patch);
        }
    }

    /// Whether the plan has the finalizer. Asks for it if not.
    pub fn ensure_finalizer(&mut self, draft: &PlanDraft<'_>) -> bool {
        let is_asked = || {
            draft
                .actions
                .requests
                .iter()
                .chain(&self.requests)
                .any(|request| matches!(request, Request::AddFinalizer(_)))
        };
        if !draft.known.has_finalizer() && !is_asked() {
            self.requests.push(Request::AddFinalizer(Box::new(draft.plan.metadata.clone())));
        }
        draft.known.has_finalizer()
    }
}
