//! No node is started against `pace.awaitReplacements`, `pace.soak` or `pace.maxUnhealthyNodes`, judged by what the
//! process knew.

use std::collections::BTreeMap;

use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase, NodeStatus};
use drainplan_model::cluster::{Claim, Cluster, Node, Pod};
use drainplan_simulate::simulate::{TraceEvent, World};
use jiff::Timestamp;

use super::fastest;
use super::moved::missing_pods;
use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    REPLACEMENTS = "no node is started before evicted pods are replaced";
    SOAK = "no node is started before pace.soak has passed";
    HEALTH = "no node is started while more nodes are unhealthy than pace.maxUnhealthyNodes";
}

#[derive(Default)]
pub struct Gates {
    /// When the last node of a plan was done, by the plan's uid.
    done: BTreeMap<String, Timestamp>,
}

impl Gates {
    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        match fact {
            TraceEvent::StatusWritten { plan, .. } => {
                let uid = plan.metadata.uid.clone().unwrap_or_default();
                let done = plan.status.iter().flat_map(|status| &status.nodes);
                let done = done.filter(|node| node.phase == NodePhase::Done && !node.is_up_to_date());
                if let Some(last) = done.filter_map(|node| node.finished_at.as_ref()).map(|at| at.0).max() {
                    self.done.insert(uid, last);
                }
                Ok(())
            }
            TraceEvent::Decided { process, moment, decisions } => {
                let Some(decider) = world.processes().get(*process) else { return Ok(()) };
                let cluster = decider.reconciler().cluster();
                for plan in decider.reconciler().plans().view().readable {
                    let mut of = decisions.plans.iter();
                    let of = of.find(|decision| Some(&decision.uid) == plan.metadata.uid.as_ref());
                    fastest::evictions(cluster, &plan, of.map_or(&[], |decision| &decision.requests))?;
                    let Some(status) = of.and_then(|decision| decision.status.as_ref()) else { continue };
                    for node in started(plan.status.as_ref(), status) {
                        self.starts(cluster, &plan, status, node, moment.wall)?;
                        fastest::capacity(cluster, &plan, status, &node.name)?;
                    }
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn starts(
        &self,
        cluster: &Cluster,
        plan: &DrainPlan,
        status: &DrainPlanStatus,
        node: &NodeStatus,
        now: Timestamp,
    ) -> Verdict {
        let name = plan.metadata.name.as_deref().unwrap_or_default();
        let uid = plan.metadata.uid.clone().unwrap_or_default();
        // A node in maintenance may be in any state.
        let handed = |other: &Node| {
            status.nodes.iter().any(|of| of.phase == NodePhase::Maintenance && *of.uid == *other.uid)
        };
        let others = cluster.nodes().filter(|other| *other.name != *node.name && !handed(other));
        let unhealthy = others.filter(|other| is_unhealthy(other)).count();
        let limit = plan.spec.max_unhealthy_nodes(cluster.nodes().count());
        hold(HEALTH, unhealthy <= limit, || {
            format!("{name} starts {} while {unhealthy} others are unhealthy, and {limit} may be", node.name)
        })?;
        if let Some(done) = self.done.get(&uid) {
            hold(SOAK, now.duration_since(*done) >= plan.spec.soak(), || {
                format!("{name} starts {} at {now}, and the one before was done at {done}", node.name)
            })?;
        }
        if plan.spec.awaits_replacements() {
            let moved = plan.status.iter().flat_map(|status| &status.moved);
            for owner in moved {
                let missing = missing_pods(cluster, plan, owner);
                if missing == 0 {
                    continue;
                }
                let waits = pending_for_us(cluster, plan, &owner.uid)
                    || unready_on_sick_nodes(cluster, plan, &owner.uid) >= missing
                    || fastest::may_pass(cluster, plan, owner, &node.name);
                hold(REPLACEMENTS, waits, || {
                    format!("{name} starts {} while {owner:?} is short of Ready pods", node.name)
                })?;
            }
        }
        Ok(())
    }
}

fn is_unhealthy(node: &Node) -> bool {
    &*node.ready != "True" || !node.pressure.is_empty()
}

/// Returns the nodes that a decision starts.
fn started<'s>(
    before: Option<&'s DrainPlanStatus>,
    after: &'s DrainPlanStatus,
) -> impl Iterator<Item = &'s NodeStatus> {
    let drains = |node: &&NodeStatus| node.phase == NodePhase::Draining;
    let known = move |node: &NodeStatus| {
        let mut old = before.into_iter().flat_map(|status| &status.nodes).filter(drains);
        old.any(|old| old.uid == node.uid)
    };
    after.nodes.iter().filter(drains).filter(move |node| !known(node))
}

/// Counts the pods that are not Ready on nodes whose fault the plan repairs. Only the drain of its node may help such a pod.
fn unready_on_sick_nodes(cluster: &Cluster, plan: &DrainPlan, owner: &str) -> usize {
    let is_signal =
        |kind: &str| plan.spec.nodes.when.iter().any(|signal| signal.condition.as_deref() == Some(kind));
    let is_sick = |node: &Node| {
        node.conditions.iter().any(|condition| &*condition.status == "True" && is_signal(&condition.kind))
    };
    let unready = cluster.pods_of(owner).filter(|pod| !pod.ready && !pod.terminating());
    let nodes = unready.filter_map(|pod| cluster.node(pod.node.as_ref()?));
    nodes.filter(|node| is_sick(node)).count()
}

/// Whether a replacement has no node, and fits on none that the plan does not hold.
fn pending_for_us(cluster: &Cluster, plan: &DrainPlan, owner: &str) -> bool {
    let ours = |node: &Node| {
        let held = Claim::on(node).is_some_and(|claim| Some(claim.uid) == plan.metadata.uid.as_deref());
        let kept = node.annotations.get(drainplan_model::api::names::KEPT_CORDONED);
        let drains = plan.status.iter().flat_map(|status| &status.nodes).any(|of| {
            *of.name == *node.name && matches!(of.phase, NodePhase::Draining | NodePhase::Maintenance)
        });
        held || drains || kept.map(AsRef::as_ref) == plan.metadata.name.as_deref()
    };
    let may = |pod: &Pod, node: &Node| {
        let placement = pod.placement.as_ref();
        let open = !node.unschedulable || placement.is_some_and(|placement| placement.tolerates_cordon());
        open && &*node.ready == "True" && placement.is_none_or(|placement| placement.admits(node)) && {
            let hard = node.taints.iter().any(|taint| matches!(&*taint.effect, "NoSchedule" | "NoExecute"));
            placement.is_some() || !hard
        }
    };
    let mut pods = cluster.pods_of(owner).filter(|pod| pod.node.is_none() && !pod.terminating());
    pods.any(|pod| !cluster.nodes().any(|node| !ours(node) && may(pod, node)))
}
