//! What the [`Explainer`] says about starting the replacement of a pod first.

use drainplan_model::api::words::list;
use drainplan_model::api::{Loss, NodeFate, PodPolicy, Reason, Surge};
use drainplan_model::cluster::{Claim, Node, Pdb, Pod, PodPhase};

use super::explainer::Explainer;
use super::facts::moves::{self, Need, Owners};
use super::judgement::{Treatment, Wait};
use super::losses::{self, PodLoss};
use crate::budget;

/// Returns the rules for the pods on a node that somebody else drains, and may delete. That drainer decides about emptyDir volumes, but
/// knows nothing about other data.
#[must_use]
pub fn policy_of_helper() -> PodPolicy {
    PodPolicy {
        surge: Some(Surge::WhenBlocked),
        is_command: true,
        node_fate: NodeFate::Deleted,
        ..PodPolicy::allowing(&[Loss::EmptyDir, Loss::Unmanaged])
    }
}

impl<'a> Explainer<'a> {
    /// Returns why a pod cannot leave unless its replacement starts first. The answer stays the same while it moves.
    #[must_use]
    pub fn need(&self, pod: &Pod, policy: &PodPolicy) -> Option<Need> {
        let (cluster, clock) = (self.cluster(), self.clock());
        let is_dying = cluster.namespace(&pod.namespace).is_some_and(|namespace| namespace.terminating)
            || cluster.replica_set_of(pod).is_some_and(|set| set.replicas == 0);
        if !pod.is_active() || pod.phase == PodPhase::Pending || is_dying {
            return None;
        }
        let budgets: Vec<&Pdb> = cluster.budgets_of(pod).map(AsRef::as_ref).collect();
        let need = match budgets[..] {
            [] => {
                let is_single = cluster.deployment_of(pod).is_some_and(|of| of.replicas == 1);
                (policy.surge == Some(Surge::Singletons) && pod.ready && is_single).then_some(Need::OnlyPod)
            }
            _ if !pod.ready => {
                let is_held = !budget::verdict(cluster, pod).cause.evicts();
                (is_held && moves::is_unready_for_good(pod, clock)).then_some(Need::Removal)
            }
            [budget] => self.need_under(budget),
            _ => Some(Need::Removal),
        };
        // An operator that owns the budget or the pod moves the pod itself.
        if need.is_some() && budgets.iter().any(|budget| budget::operator(cluster, budget, pod).is_some()) {
            return None;
        }
        need
    }

    /// Returns the need of a Ready pod under one budget.
    fn need_under(&self, budget: &'a Pdb) -> Option<Need> {
        let state = self.budget_state(budget);
        let best = &state.best_case;
        let is_unknown = state.computed.sync_error.is_some() || !best.unread_scales.is_empty();
        if best.neither_field || (is_unknown && budget.status.sync_failed.is_some()) {
            return Some(Need::Removal);
        }
        if is_unknown || !best.absent.is_empty() {
            return None;
        }
        if best.healthy < best.required {
            return Some(Need::Removal);
        }
        let healthy = state.computed.numbers.current_healthy;
        let has_extra = self.cluster().moving_pods().next().is_some();
        let broken = if healthy < best.healthy || has_extra {
            moves::broken(self.cluster(), &self.examined(budget), self.clock())
        } else {
            0
        };
        (best.healthy.saturating_sub(broken) <= best.required).then_some(Need::ExtraPod)
    }

    /// Returns the owners between which a pod can move.
    ///
    /// # Errors
    /// Says what forbids the move.
    pub fn movable(&self, pod: &Pod, policy: &PodPolicy, need: Need) -> Result<Owners<'a>, String> {
        let cluster = self.cluster();
        let owners = moves::owners(cluster, pod, self.clock())?;
        let obstacle = cluster.budgets_of(pod).find_map(|budget| {
            moves::obstacle_of_budget(cluster, &self.examined(budget), (owners, need), pod, self.clock())
                .or_else(|| self.guarded_sibling(budget, pod, policy))
        });
        obstacle.map_or(Ok(owners), Err)
    }

    /// Names a pod that only this budget keeps from a drainer. A move opens the budget for all its pods.
    fn guarded_sibling(&self, budget: &Pdb, pod: &Pod, policy: &PodPolicy) -> Option<String> {
        let cluster = self.cluster();
        let is_exposed = |other: &Pod| {
            // A plan guards the pods of its own nodes.
            let is_of_plan = |node: &Node| Claim::on(node).is_some_and(|claim| claim.expires.is_none());
            let node = other.node.as_ref().and_then(|name| cluster.node(name));
            node.is_some_and(|node| node.is_leaving() && !is_of_plan(node))
                && cluster.budgets_of(other).count() == 1
        };
        let others =
            cluster.pods_selected_by(budget).filter(|other| other.uid != pod.uid && other.is_active());
        others.filter(|other| is_exposed(other)).find_map(|other| {
            let losses = losses::losses(cluster, other, true, NodeFate::Deleted, self.clock());
            let what =
                losses::refused(cluster, other, policy, losses).into_iter().find_map(|loss| match loss {
                    PodLoss::Protected(annotation) => Some(format!("is protected by {annotation}")),
                    PodLoss::NodeData(volumes) => Some(format!("has data in {}", list(&volumes))),
                    PodLoss::EmptyDir(_) | PodLoss::Unmanaged => None,
                })?;
            Some(format!("the move would let a drain evict pod {}, which {what}", other.name))
        })
    }

    /// Whether a helper would move a pod with this need.
    #[must_use]
    pub fn gets_help(&self, pod: &Pod, need: Need) -> bool {
        let policy = policy_of_helper();
        self.treatment(pod, &policy) == Treatment::Evict && self.movable(pod, &policy, need).is_ok()
    }

    /// Names `unblock` first in the remedy of a pod that it would free. Git reverts a patch of a PDB.
    pub fn offer_help(&self, pod: &Pod, wait: &mut Wait) {
        let is_lasting = matches!(
            wait.reason,
            Reason::MultipleBudgets
                | Reason::BudgetSyncFailed
                | Reason::BudgetNeverAllows
                | Reason::BudgetUnhealthy
        );
        if is_lasting && self.need(pod, &policy_of_helper()).is_some_and(|need| self.gets_help(pod, need)) {
            wait.remedy = format!("{UNBLOCK}, or {}", wait.remedy);
        }
    }
}

/// The first part of such a remedy.
pub const UNBLOCK: &str = "run kubectl drainplan unblock during the drain";
