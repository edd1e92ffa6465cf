//! A node that a plan waits for, with the questions that both the look and the writer ask about it.

use drainplan_model::api::{DrainPlanSpec, names};
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;

use super::begun::has_started_job;
use crate::planner::context::Context;
use crate::planner::draft::hold::Moment;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::maintenance::request::{self, WorkRequest};
use crate::planner::node_step::step::Step;
use crate::planner::stored::keepers;
use crate::planner::stored::marks::has_drained_label;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::as_stored;
use crate::planner::{gates, messages};

/// How many bytes of the reason for a delayed reboot a status shows.
const MAX_DELAY: usize = 400;

/// Who gets a request with the next patch.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Call {
    Nobody,
    Job,
    /// The reboot agent and the tools of users, which read the label.
    Tools,
}

/// What the step of a node in maintenance reads.
#[derive(Clone, Copy)]
pub struct Subject<'s, 'a> {
    pub draft: &'s PlanDraft<'s>,
    /// The spec of the plan, with the `waitFor` that was requested.
    pub spec: &'s DrainPlanSpec,
    pub ctx: &'s Context<'a>,
    pub node: &'s Node,
    pub deadline: Timestamp,
}

impl Subject<'_, '_> {
    /// Whether the node has lost its claim, and can get it back. It does not fail before that, because only a claim leaves a cordon.
    pub fn awaits_claim(self) -> bool {
        Claim::on(self.node).is_none_or(|claim| claim.uid != self.draft.uid())
            && !self.ctx.memory.refused_cordons.contains_key(&self.node.name)
    }

    /// Whether the node has the label, and keeps it. Pods that arrive do not remove it, because they may be those of the tool.
    pub fn keeps_label(self, state: &NodeState) -> bool {
        let is_cordoned = self.node.unschedulable && !keepers::was_cordoned_anew(self.node);
        has_drained_label(self.node)
            && is_cordoned
            && !self.spec.suspend
            && !state.maintenance.uncordoned_early
            && !self.must_withdraw_delayed()
    }

    /// Whether a gate has closed while the reboot component waits for a lock. It records its start, so the label can still be taken back.
    fn must_withdraw_delayed(self) -> bool {
        self.node.annotations.contains_key(names::REBOOT_DELAYED)
            && request::begun_in_boot(self.node).is_none()
            && gates::hold(self.draft, self.ctx, self.node, Moment::Maintenance).is_some()
    }

    pub fn claim(self, state: &NodeState) -> String {
        let since = state.started_at.or(state.drained_at).unwrap_or_default();
        match Claim::on(self.node) {
            Some(claim) => claim.to_string(),
            None => Claim::value(self.draft.name(), self.draft.uid(), self.draft.state.run, since, None),
        }
    }

    /// Returns the request that the Node should have.
    pub fn request(self, step: &Step, call: Call) -> Option<WorkRequest> {
        let is_requested = step.state.maintenance.ordered.is_some();
        if !is_requested && call == Call::Nobody {
            return None;
        }
        Some(WorkRequest {
            claim: self.claim(&step.state),
            kind: self.spec.wait_for(),
            boot_id: step.state.boot_id.clone(),
            kubelet_version: step.state.kubelet_version.clone(),
            deadline: as_stored(self.deadline).0,
            by_job: has_started_job(step) || (call == Call::Job && !is_requested),
            inherited: false,
        })
    }
}

/// Returns what the reboot component waits for, such as a lock.
pub fn reboot_delay(node: &Node) -> Option<String> {
    Some(messages::bounded(node.annotations.get(names::REBOOT_DELAYED)?.to_string(), MAX_DELAY))
}

/// Whether a person has lifted the cordon of a claimed node.
pub fn is_uncordoned_by_hand(node: &Node, state: &NodeState) -> bool {
    !keepers::is_cordoned(node) && Claim::on(node).is_some() && !state.maintenance.uncordoned_early
}
