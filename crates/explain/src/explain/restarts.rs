//! What the [`Explainer`] says about deleting the pods of a PDB one at a time.

use std::sync::Arc;

use drainplan_model::api::words::list;
use drainplan_model::api::{Loss, NodeFate, PodPolicy};
use drainplan_model::cluster::{Pdb, Pod, RestartPolicy, Text, Workload};
use jiff::Timestamp;

use super::explainer::Explainer;
use super::facts::moves::{Need, Owners, RETURNS_TO_NODE};
use super::facts::owners;
use super::facts::restarts::{self, AwaitedSibling, Quorum, Restart};
use super::judgement::Treatment;
use super::losses::{self, PodLoss};
use crate::scheduler::is_tied_to;

impl Explainer<'_> {
    /// Returns the restart of a pod with this need; `None` if an eviction or a move can free the pod, now or later.
    #[must_use]
    pub fn restart(&self, pod: &Pod, policy: &PodPolicy, need: Need) -> Option<Restart> {
        let can_move = || policy.surges() && self.movable(pod, policy, need).is_ok();
        if pod.moving.is_some() || !self.is_held_for_good(pod) || can_move() {
            return None;
        }
        self.restart_if_held(pod, policy)
    }

    /// Returns the restart that a pod would get if its PDBs never allowed an eviction; `None` for a pod that runs once.
    #[must_use]
    pub fn restart_if_held(&self, pod: &Pod, policy: &PodPolicy) -> Option<Restart> {
        if pod.restart_policy != RestartPolicy::Always {
            return None;
        }
        let cluster = self.cluster();
        let node = pod.node.as_ref().and_then(|name| cluster.node(name));
        let is_tied = |pod: &Pod| node.is_some_and(|node| is_tied_to(cluster, pod, node));
        Some(Restart {
            obstacle: self.obstacle_to_restart(pod, policy, is_tied),
            is_allowed: losses::allows(cluster, pod, policy, Loss::Restart),
            is_labelled: restarts::allows_deletions(cluster, &pod.namespace),
            cost: restarts::cost(cluster, pod),
        })
    }

    /// Whether the PDBs of a pod allow no eviction even when all their pods are healthy.
    fn is_held_for_good(&self, pod: &Pod) -> bool {
        let mut budgets = self.cluster().budgets_of(pod);
        let Some(budget) = budgets.next() else { return false };
        let best = &self.budget_state(budget).best_case;
        budgets.next().is_some()
            || budget.status.sync_failed.is_some()
            || best.neither_field
            || best.healthy <= best.required
    }

    fn obstacle_to_restart(
        &self,
        pod: &Pod,
        policy: &PodPolicy,
        is_tied: impl Fn(&Pod) -> bool,
    ) -> Option<String> {
        let cluster = self.cluster();
        let Some(owner) = pod.owner.as_ref().filter(|_| losses::has_controller(cluster, pod)) else {
            return Some("no controller would create the pod again".to_owned());
        };
        if let Some(loss) = self.refused_losses(pod, policy).pop() {
            return Some(match &loss {
                PodLoss::Protected(annotation) => format!("the pod is protected by {annotation}"),
                PodLoss::EmptyDir(_) => format!(
                    "the pod would lose the emptyDir data in {}, which allow: [EmptyDir] or --delete-emptydir-data gives up",
                    list(&loss.details())
                ),
                _ => format!("the pod would lose the data in {}", list(&loss.details())),
            });
        }
        if self.treatment(pod, policy) != Treatment::Evict {
            return Some("a label of the pod keeps drains from evicting it".to_owned());
        }
        if pod.tolerates_cordon() {
            return Some(RETURNS_TO_NODE.to_owned());
        }
        let workload = cluster.workload(&owner.uid);
        if workload.is_some_and(|workload| self.is_in_rollout(pod, workload)) {
            return Some(format!(
                "{} is in a rollout, which has to end first",
                owners::top_name(cluster, owner)
            ));
        }
        if let Some(why) = workload.and_then(|workload| workload.replica_failure.as_deref()) {
            return Some(format!("its {} cannot create a new pod (“{why}”)", owner.kind));
        }
        if !is_tied(pod) {
            return None;
        }
        if policy.node_fate != NodeFate::Returns {
            return Some("the pod can run only on its node, and no plan expects that node back".to_owned());
        }
        let mut siblings = cluster.budgets_of(pod).flat_map(|budget| cluster.pods_selected_by(budget));
        let other =
            siblings.find(|it| it.uid != pod.uid && it.node == pod.node && it.is_active() && is_tied(it))?;
        Some(format!("pod {} can run only on this node too, so both would be down", other.name))
    }

    /// Whether the controller of a pod replaces pods itself. It takes the next one at the same moment as a restart would.
    fn is_in_rollout(&self, pod: &Pod, workload: &Workload) -> bool {
        let cluster = self.cluster();
        let is_old = |other: &Arc<Pod>| {
            other.revision().zip(workload.update_revision.as_ref()).is_some_and(|(own, new)| own != new)
        };
        Owners::of(cluster, pod).is_some_and(|owners| owners.is_in_rollout(cluster))
            || (workload.ordinals.rolls && cluster.pods_of(&workload.uid).any(is_old))
    }

    /// Returns what each PDB of a pod must keep when that pod is deleted. Unready pods that were created before `excused_before` do not
    /// count, as long as a majority is left.
    #[must_use]
    pub fn quorums(&self, pod: &Pod, excused_before: Option<Timestamp>) -> Vec<Quorum> {
        let cluster = self.cluster();
        let quorum = |budget: &Arc<Pdb>| {
            let pods = || cluster.pods_selected_by(budget);
            let expected = self.expected_pods(budget);
            let is_excused = |other: &&Arc<Pod>| {
                let is_old =
                    other.created.zip(excused_before).is_some_and(|(created, limit)| created < limit);
                other.uid != pod.uid && other.is_active() && !other.ready && is_old
            };
            let others = expected.saturating_sub(1);
            let fewer = others.saturating_sub(pods().filter(is_excused).count());
            let waits =
                pods().filter_map(|other| Some(cluster.min_ready_seconds(&cluster.workload_of(other)?.uid)));
            Quorum {
                budget: budget.name.clone(),
                selector: budget.selector.clone().unwrap_or_default(),
                others: if fewer * 2 > expected { fewer } else { others },
                min_ready_seconds: waits.max().unwrap_or(0),
            }
        };
        cluster.budgets_of(pod).map(quorum).collect()
    }

    /// Returns the quorums of a pod that is deleted at the deadline of a run. A pod that is not Ready is part of none.
    #[must_use]
    pub fn quorums_at_deadline(&self, pod: &Pod, run_began: Option<Timestamp>) -> Vec<Quorum> {
        if pod.ready { self.quorums(pod, run_began) } else { Vec::new() }
    }

    /// Returns how many pods a PDB has when all is well. Kubernetes forgets a workload whose last pod is gone, and this number does not.
    fn expected_pods(&self, budget: &Pdb) -> usize {
        let cluster = self.cluster();
        let state = self.budget_state(budget);
        let is_counted = |uid: &Text| state.uncounted.iter().any(|it| it.owner.uid == *uid);
        let absent = cluster.scaled_up.of_namespace(&budget.namespace).filter(|uid| !is_counted(uid));
        let absent =
            absent.filter_map(|uid| cluster.workload(uid)).filter(|it| budget.selects(&it.template_labels));
        let known = absent.fold(state.best_case.healthy, |sum, it| sum.saturating_add(it.replicas));
        let known = usize::try_from(known).unwrap_or(0);
        if state.best_case.unread_scales.is_empty() {
            return known;
        }
        let present = cluster.pods_selected_by(budget).filter(|pod| !pod.finished()).count();
        known.max(present).max(usize::try_from(budget.status.expected_pods).unwrap_or(0))
    }

    /// Returns why a pod may not be deleted now, as far as the watches show.
    #[must_use]
    pub fn awaited_sibling(&self, pod: &Pod, quorums: &[Quorum]) -> Option<AwaitedSibling> {
        let (cluster, clock) = (self.cluster(), self.clock());
        cluster.budgets_of(pod).zip(quorums).find_map(|(budget, quorum)| {
            let others = cluster.pods_selected_by(budget).map(AsRef::as_ref).filter(|it| it.uid != pod.uid);
            let (evicted, others): (Vec<&Pod>, Vec<&Pod>) =
                others.partition(|other| self.memory().evictions.is_in_flight(&other.uid));
            if quorum.holds_without(&pod.uid, others.iter().copied(), clock) {
                return None;
            }
            let is_leaving = |other: &&Pod| other.terminating() || other.restart_mark.is_some();
            let leaving = others.iter().copied().find(is_leaving).or(evicted.first().copied());
            let unavailable =
                others.iter().filter(|other| other.is_active() && !quorum.is_available(other, clock));
            let unavailable = unavailable.min_by_key(|other| other.ready || self.is_starting(other));
            let (why, will_pass) = match (unavailable, leaving) {
                (Some(other), _) if other.ready => (
                    format!("pod {}/{} has not been Ready for minReadySeconds", other.namespace, other.name),
                    true,
                ),
                (Some(other), _) => (self.not_ready(other), self.is_starting(other)),
                (None, Some(other)) => {
                    (format!("pod {}/{} is being replaced", other.namespace, other.name), true)
                }
                (None, None) => {
                    let details = self.examined(budget);
                    let will_be_created = details.owners.iter().all(|owner| owner.failure.is_none());
                    (format!("a pod of PDB {} is missing", budget.name), will_be_created)
                }
            };
            Some(AwaitedSibling { why, will_pass })
        })
    }
}
