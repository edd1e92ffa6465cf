//! Invariant 4: deadlines are met.

use std::collections::BTreeMap;

use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase, OnNodeTimeout};
use drainplan_model::cluster::Claim;
use drainplan_planner::planner::Decisions;
use drainplan_simulate::simulate::{TraceEvent, World};
use jiff::{SignedDuration, Timestamp};

use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    KEPT = "4 a node leaves its phase at the first decision after its deadline";
    IN_TIME = "4 a decision is made at every deadline";
}
/// Maximum delay of a decision.
const MAX_DELAY: SignedDuration = SignedDuration::from_millis(50);
/// A controller that decides so late was away.
const AWAY: SignedDuration = SignedDuration::from_secs(30);

#[derive(Default)]
pub struct Deadlines {
    /// The last decision of each process, which start of the process made it, and the next deadline that it knew.
    awaited: BTreeMap<usize, (Timestamp, u32, Timestamp)>,
}

impl Deadlines {
    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        let TraceEvent::Decided { process, moment, decisions } = fact else { return Ok(()) };
        let Some(decider) = world.processes().get(*process) else { return Ok(()) };
        let now = moment.wall;
        if let Some((decided, life, deadline)) = self.awaited.remove(process) {
            // A new leader reads the plans first.
            let acted = life == decider.life() && world.led_since(*process) <= decided;
            let late = acted && now > deadline + MAX_DELAY;
            hold(IN_TIME, !late, || {
                format!("process {process} knew of a deadline at {deadline} and decides at {now}")
            })?;
        }
        for plan in &decider.reconciler().plans().view().readable {
            if plan.metadata.deletion_timestamp.is_some() {
                continue;
            }
            for (node, phase, deadline) in deadlines(plan) {
                // A maintenance fails only when the node has its claim again, so that the node can stay cordoned.
                let lacks_claim = decider.reconciler().cluster().node(node).is_some_and(|node| {
                    Claim::on(node).map(|claim| claim.uid) != plan.metadata.uid.as_deref()
                });
                if deadline > now && still(decisions, plan, node, phase) {
                    let awaited = self.awaited.entry(*process).or_insert((now, decider.life(), deadline));
                    awaited.2 = awaited.2.min(deadline);
                } else if deadline <= now && !(phase == NodePhase::Maintenance && lacks_claim) {
                    let is_ready =
                        decider.reconciler().cluster().node(node).is_some_and(|node| node.is_ready());
                    let late = now.duration_since(deadline);
                    let may_extend = if phase == NodePhase::Draining { late > AWAY } else { is_ready };
                    let is_excused = may_extend && is_extended(decisions, plan, node, late);
                    hold(KEPT, is_excused || !still(decisions, plan, node, phase), || {
                        format!(
                            "{node} of {:?} had to leave {phase:?} at {deadline}, and {now} is decided to go on",
                            plan.metadata.name
                        )
                    })?;
                }
            }
        }
        Ok(())
    }
}

/// Returns the nodes in progress by a plan's status, with their deadlines by its present spec.
fn deadlines(plan: &DrainPlan) -> impl Iterator<Item = (&str, NodePhase, Timestamp)> {
    let (drained, back) = (plan.spec.node_timeout().value(), plan.spec.maintenance_timeout().value());
    let deletes = plan.spec.on_node_timeout() == OnNodeTimeout::DeletePods;
    let status = plan.status.as_ref().filter(|status| status.finished_at.is_none());
    status.into_iter().flat_map(|status| &status.nodes).filter_map(move |node| {
        let course = node.maintenance.as_ref();
        let resumed_at = course.and_then(|course| course.resumed_at.as_ref());
        let (since, timeout) = match node.phase {
            // The pods that are left at the deadline are deleted.
            NodePhase::Draining if deletes => {
                (node.deleting_since.as_ref()?, plan.spec.termination_timeout().value())
            }
            // The time begins anew after a suspension.
            _ if course.is_some_and(|course| course.paused) && !plan.spec.suspend => return None,
            NodePhase::Draining => (resumed_at.or(node.started_at.as_ref())?, drained),
            NodePhase::Maintenance => (resumed_at.or(node.drained_at.as_ref())?, back),
            _ => return None,
        };
        Some((node.name.as_str(), node.phase, since.0.checked_add(timeout).ok()?))
    })
}

/// Whether a node gets its time anew. Only a controller that was away may do that a second time.
fn is_extended(decisions: &Decisions, plan: &DrainPlan, node: &str, late: SignedDuration) -> bool {
    let decision = decisions.plans.iter().find(|decision| plan.metadata.uid.as_ref() == Some(&decision.uid));
    let before = resumed_at(plan.status.as_ref(), node);
    resumed_at(decision.and_then(|decision| decision.status.as_ref()), node) > before
        && (before.is_none() || late > AWAY)
}

fn resumed_at(status: Option<&DrainPlanStatus>, node: &str) -> Option<Timestamp> {
    Some(status?.nodes.iter().find(|of| of.name == node)?.maintenance.as_ref()?.resumed_at.as_ref()?.0)
}

fn still(decisions: &Decisions, plan: &DrainPlan, node: &str, phase: NodePhase) -> bool {
    let decision = decisions.plans.iter().find(|decision| plan.metadata.uid.as_ref() == Some(&decision.uid));
    let status = decision.and_then(|decision| decision.status.as_ref());
    status.is_some_and(|status| status.nodes.iter().any(|of| of.name == node && of.phase == phase))
}
