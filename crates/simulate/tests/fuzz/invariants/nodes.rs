//! Invariant 5: changes of nodes. And a status is written before a node is changed.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{
    CanaryPhase, DrainPlan, NodePhase, NodeReason, NodeStatus, OnNodeTimeout, Then, names,
};
use drainplan_model::cluster::{Claim, Node, Taint, Text};
use drainplan_planner::planner::NodeChange;
use drainplan_simulate::simulate::{ScenarioStep, TraceEvent, World};
use jiff::{SignedDuration, Timestamp};

use super::evictions::holder;
use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    LEFT_BEHIND = "5 nothing of drainplan is left on a node";
    FOREIGN = "5 cordons of others stay as they were";
    AHEAD = "the status is written before a node changes";
    WELL = "a node that is not Ready after maintenance stays cordoned";
}

/// The labels of others that a node has during its maintenance.
const MARK_LABELS: [&str; 2] = [names::NO_REMEDIATION, names::NO_LOAD_BALANCERS];

/// Who has cordoned a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum By {
    Us,
    Others,
    /// Unknown, because somebody has removed the annotations. Or a command, which leaves none.
    Unknown,
}

/// Maximum duration of a request. The state may have changed since the decision, and writes to a node and to a status
/// have no order.
const UNDER_WAY: SignedDuration = SignedDuration::from_secs(5);

pub struct Nodes {
    /// Who has cordoned each node, by its uid.
    cordoned: BTreeMap<Text, By>,
    /// The uids of nodes whose annotations somebody has removed. Nothing says any more which labels are ours.
    stripped: BTreeSet<Text>,
    /// Until when a status called a node Draining or Maintenance, by the uids of plan and node.
    said_until: BTreeMap<(String, String, NodePhase), Timestamp>,
}

impl Nodes {
    pub fn new(world: &World) -> Self {
        let cordoned = world.store().cluster().nodes().filter(|node| node.unschedulable);
        let cordoned = cordoned.map(|node| (node.uid.clone(), By::Others)).collect();
        Self { cordoned, stripped: BTreeSet::new(), said_until: BTreeMap::new() }
    }

    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        match fact {
            TraceEvent::NodePatched { change, before, after, .. } => {
                self.patched(world, change, before, after)
            }
            TraceEvent::CommandPatched { before, after } => self.follow_cordon(before, after, By::Unknown),
            TraceEvent::StepApplied(act) => {
                self.acted(world, act);
                Ok(())
            }
            TraceEvent::StatusWritten { before: Some(before), plan, .. } => {
                let uid = plan.metadata.uid.clone().unwrap_or_default();
                let said =
                    |of: &&NodeStatus| matches!(of.phase, NodePhase::Draining | NodePhase::Maintenance);
                for record in before.status.iter().flat_map(|status| &status.nodes).filter(said) {
                    let of = (uid.clone(), record.uid.clone(), record.phase);
                    self.said_until.insert(of, world.now());
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn acted(&mut self, world: &World, act: &ScenarioStep) {
        let (ScenarioStep::Cordon(name)
        | ScenarioStep::Uncordon(name)
        | ScenarioStep::Veto(name)
        | ScenarioStep::StripAnnotations(name)) = act
        else {
            return;
        };
        let Some(node) = world.store().cluster().node(name) else { return };
        let by = match act {
            ScenarioStep::StripAnnotations(_) => By::Unknown,
            _ => By::Others,
        };
        self.stripped.extend((by == By::Unknown).then(|| node.uid.clone()));
        if !node.unschedulable {
            self.cordoned.remove(&node.uid);
        } else if !matches!(act, ScenarioStep::Cordon(_)) {
            self.cordoned.insert(node.uid.clone(), by);
        } else {
            self.cordoned.entry(node.uid.clone()).or_insert(by);
        }
    }

    fn follow_cordon(&mut self, before: &Node, after: &Node, by: By) -> Verdict {
        let lifted = if after.unschedulable { None } else { self.cordoned.remove(&after.uid) };
        if after.unschedulable && !before.unschedulable {
            // A Node that has registered again gets back the cordon of a person.
            let is_restored = after.annotations.contains_key(names::WAS_CORDONED);
            self.cordoned.insert(after.uid.clone(), if is_restored { By::Others } else { by });
        }
        hold(FOREIGN, lifted != Some(By::Others), || {
            format!("somebody else has cordoned {before:?}, which becomes {after:?}")
        })
    }

    fn patched(&mut self, world: &World, change: &NodeChange, before: &Node, after: &Node) -> Verdict {
        let name = &after.name;
        hold(FOREIGN, foreign(before) == foreign(after), || {
            format!("{name}: taints or labels have changed, from {before:?} to {after:?}")
        })?;
        self.follow_cordon(before, after, By::Us)?;
        // A canary keeps the marks for autoscalers. The final check shows that they are removed later.
        let is_canary = holder_of(world, before).is_none_or(|plan| plan.spec.canary().is_some());
        let unmarked = |node: &Node| if is_canary { unclaimed(node) } else { unmarked(node) };
        match change {
            NodeChange::Claim { .. } => self.claimed(world, after),
            NodeChange::AnnounceMaintenance { .. } => self.announced(world, before, after),
            NodeChange::AddMarks { .. } | NodeChange::ClaimAgain { .. } => self.in_maintenance(world, after),
            NodeChange::UncordonEarly => {
                hold(WELL, before.is_ready() && after.labels.get(names::STATE).is_none(), || {
                    format!("{name} was {before:?}, and is {after:?}")
                })?;
                self.in_maintenance(world, after)
            }
            NodeChange::Uncordon => {
                hold(LEFT_BEHIND, !after.unschedulable && unmarked(after), || {
                    format!("{name} is uncordoned as {after:?}")
                })?;
                let uncordoned = before.unschedulable && !after.unschedulable;
                let ill = before.labels.get(names::STATE).is_some() && &*before.ready != "True";
                hold(WELL, !(uncordoned && ill), || format!("{name} was {before:?}"))
            }
            NodeChange::LeaveCordoned { .. } => {
                let left = after.unschedulable && after.annotations.contains_key(names::LEFT_CORDONED);
                // The status says which nodes were not back at their deadline.
                let statuses = world.store().plans().filter_map(|plan| record(plan, after));
                let is_of_other = Claim::on(after).is_some();
                let ill = !before.is_ready()
                    || is_of_other
                    || before.annotations.contains_key(names::ORDER)
                    || before.labels.get(names::STATE).is_some()
                    || statuses.into_iter().any(has_failed_maintenance)
                    || holder_of(world, before).is_none_or(|plan| has_failed_job(plan, name));
                hold(LEFT_BEHIND, left && ill && (is_of_other || unmarked(after)), || {
                    format!("{name} is left cordoned as {after:?}")
                })
            }
            NodeChange::KeepCordoned { .. } => {
                let kept = !after.unschedulable || after.annotations.contains_key(names::KEPT_CORDONED);
                hold(LEFT_BEHIND, kept && unmarked(after), || format!("{name} is kept as {after:?}"))?;
                let plan = holder_of(world, before);
                hold(LEFT_BEHIND, plan.is_none_or(|plan| may_keep(plan, after)), || {
                    format!(
                        "{name} is kept cordoned, which the plan does not want: {:?}",
                        plan.map(|plan| &plan.spec)
                    )
                })
            }
            NodeChange::Release => {
                hold(LEFT_BEHIND, unmarked(after), || format!("{name} is uncordoned as {after:?}"))
            }
            NodeChange::AddPendingTaint => {
                hold(LEFT_BEHIND, marked(after) && Claim::on(after).is_none(), || {
                    format!("{name} is to be avoided until its claim, and is {after:?}")
                })
            }
            NodeChange::AddDrainingTaints => {
                let has_both = after.taints.iter().filter(|taint| is_ours(taint)).count() == 2;
                hold(
                    LEFT_BEHIND,
                    has_both
                        && (Claim::on(after).is_some()
                            || after.annotations.contains_key(names::KEPT_CORDONED)),
                    || format!("{name} is to be avoided while a plan has it cordoned, and is {after:?}"),
                )
            }
            NodeChange::RemovePendingTaint => {
                hold(LEFT_BEHIND, !marked(after), || format!("{name} is not to be avoided, and is {after:?}"))
            }
            NodeChange::GuardCordon | NodeChange::DropStaleAnnotation | NodeChange::Record { .. } => Ok(()),
            NodeChange::FollowDrift => hold(LEFT_BEHIND, before.unschedulable == after.unschedulable, || {
                format!("a drift makes {after:?} of {before:?}")
            }),
            NodeChange::DropStaleLabel | NodeChange::WithdrawLabel => {
                hold(LEFT_BEHIND, after.labels.get(names::STATE).is_none(), || {
                    format!("{name} is in maintenance without a plan, and is {after:?}")
                })
            }
        }
    }

    /// Checks that a claimed node has a status that says so, and that the plan has its finalizer.
    fn claimed(&self, world: &World, node: &Node) -> Verdict {
        let name = &node.name;
        hold(AHEAD, node.unschedulable && Claim::on(node).is_some() && !marked(node), || {
            format!("{name} is claimed and cordoned by one and the same patch: {node:?}")
        })?;
        // A slow patch may arrive after the plan is deleted. The final check shows whether the claim was removed.
        let Some(plan) = holder(world, name) else { return Ok(()) };
        let written = record(plan, node);
        let drained = written.is_some_and(|written| written.phase == NodePhase::Draining);
        hold(AHEAD, drained || self.said(world, plan, node, NodePhase::Draining), || {
            format!("{name} is claimed, and the status says {written:?}")
        })?;
        let held = plan.metadata.finalizers.iter().flatten().any(|finalizer| finalizer == names::FINALIZER);
        hold(AHEAD, held || !drained, || format!("{name} is claimed by a plan without our finalizer"))
    }

    /// Whether a recent status had the node in this phase.
    fn said(&self, world: &World, plan: &DrainPlan, node: &Node, phase: NodePhase) -> bool {
        let uid = plan.metadata.uid.clone().unwrap_or_default();
        let until = self.said_until.get(&(uid, node.uid.to_string(), phase));
        until.is_some_and(|until| world.now().duration_since(*until) < UNDER_WAY)
    }

    /// Checks that the label of maintenance appears only after the status has recorded the node's state.
    fn announced(&self, world: &World, before: &Node, node: &Node) -> Verdict {
        let name = &node.name;
        let told = node.labels.get(names::STATE).is_some() && Claim::on(node).is_some();
        hold(AHEAD, told && before.unschedulable == node.unschedulable, || {
            format!("{name} is in maintenance, and that makes {node:?} of {before:?}")
        })?;
        self.in_maintenance(world, node)
    }

    /// Checks that the status has a node in maintenance.
    fn in_maintenance(&self, world: &World, node: &Node) -> Verdict {
        let name = &node.name;
        let Some(plan) = holder(world, name) else { return Ok(()) };
        let written = record(plan, node);
        let maintenance = written.is_some_and(|written| written.phase == NodePhase::Maintenance);
        hold(AHEAD, maintenance || self.said(world, plan, node, NodePhase::Maintenance), || {
            format!("{name} is marked for its maintenance, and the status says {written:?}")
        })
    }

    /// Checks at the end that no node carries anything of drainplan.
    pub fn judge_the_end(&self, world: &World) -> Verdict {
        for node in world.store().cluster().nodes() {
            let name = &node.name;
            let is_clean = if is_observed(world, node) { unclaimed(node) } else { unmarked(node) };
            hold(LEFT_BEHIND, is_clean, || format!("{name} is left as {node:?}"))?;
            hold(LEFT_BEHIND, !node.taints.iter().any(|taint| taint.key.starts_with(names::PREFIX)), || {
                format!("{name} is left with taints {:?}", node.taints)
            })?;
            let has_label = MARK_LABELS.iter().any(|label| node.labels.get(label).is_some());
            hold(LEFT_BEHIND, !has_label || self.stripped.contains(&node.uid), || {
                format!("{name} is left as {node:?}")
            })?;
            let by = self.cordoned.get(&node.uid).copied();
            hold(LEFT_BEHIND, by != Some(By::Us) || is_marked_as_kept(node), || {
                format!("{name} was cordoned by us and is left so, without a word: {node:?}")
            })?;
            hold(FOREIGN, node.unschedulable || by.is_none(), || {
                format!("{name} was cordoned by {by:?} and is not cordoned any more: {node:?}")
            })?;
        }
        for plan in world.store().plans() {
            let ended = plan.status.as_ref().is_some_and(|status| status.finished_at.is_some());
            let held =
                plan.metadata.finalizers.iter().flatten().any(|finalizer| finalizer == names::FINALIZER);
            hold(LEFT_BEHIND, !(ended && held), || {
                format!("plan {:?} has ended and keeps its finalizer", plan.metadata.name)
            })?;
        }
        Ok(())
    }
}

/// Whether the node is a canary of a run that has not ended, for example because it is stalled.
fn is_observed(world: &World, node: &Node) -> bool {
    world.store().plans().any(|plan| {
        plan.status.as_ref().is_some_and(|status| !status.run_has_ended())
            && record(plan, node).is_some_and(|record| record.canary == Some(CanaryPhase::Observed))
    })
}

/// Whether the node has no claim and no related annotation.
fn unmarked(node: &Node) -> bool {
    let marks = [names::MARKS, names::SCALE_DOWN_DISABLED, names::DO_NOT_DISRUPT];
    // A worse node keeps autoscalers away.
    let is_worse = node
        .annotations
        .get(names::MAINTENANCE)
        .is_some_and(|record| record.contains("\"failure\"") || record.contains("unhealthySince"));
    unclaimed(node) && (is_worse || marks.iter().all(|mark| !node.annotations.contains_key(*mark)))
}

/// Whether the node has no claim, and no label or taint of drainplan.
fn unclaimed(node: &Node) -> bool {
    let has_claim = [names::CLAIM, names::ORDER, names::REBOOTING]
        .iter()
        .any(|name| node.annotations.contains_key(*name))
        || (!node.unschedulable && node.annotations.contains_key(names::WAS_CORDONED));
    node.labels.get(names::STATE).is_none() && !marked(node) && !has_claim
}

fn marked(node: &Node) -> bool {
    node.taints.iter().any(is_ours)
}

fn is_ours(taint: &Taint) -> bool {
    matches!(&*taint.key, names::PENDING_TAINT | names::DRAINING_TAINT)
}

/// Returns the taints and labels of others.
fn foreign(node: &Node) -> (Vec<&Taint>, Vec<(&Text, &Text)>) {
    let taints = node.taints.iter().filter(|taint| !is_ours(taint));
    let is_ours = |key: &str| key.starts_with(names::PREFIX) || MARK_LABELS.contains(&key);
    (taints.collect(), node.labels.iter().filter(|(key, _)| !is_ours(key)).collect())
}

fn has_failed_job(plan: &DrainPlan, node: &str) -> bool {
    let mut jobs = plan.status.iter().flat_map(|status| &status.jobs);
    jobs.any(|job| job.node == node && job.phase == drainplan_model::api::JobPhase::Failed)
}

fn has_failed_maintenance(record: &NodeStatus) -> bool {
    let reason = record.reason.as_deref().and_then(NodeReason::parse);
    reason.is_some_and(NodeReason::is_failed_maintenance)
}

fn record<'p>(plan: &'p DrainPlan, node: &Node) -> Option<&'p NodeStatus> {
    let status = plan.status.as_ref()?;
    status.nodes.iter().find(|record| *record.name == *node.name && *record.uid == *node.uid)
}

fn holder_of<'w>(world: &'w World, node: &Node) -> Option<&'w DrainPlan> {
    let claim = Claim::on(node)?;
    world.store().plans().find(|plan| plan.metadata.uid.as_deref() == Some(claim.uid)).map(AsRef::as_ref)
}

/// Whether the plan may leave the node cordoned, now or a moment ago.
fn may_keep(plan: &DrainPlan, node: &Node) -> bool {
    let because = |record: &NodeStatus, reason: NodeReason| record.reason.as_deref() == Some(reason.as_str());
    let keeps = plan.spec.then() == Some(Then::KeepCordoned);
    if plan.metadata.deletion_timestamp.is_some()
        && plan.spec.nodes.watches_faults()
        && node.conditions.iter().any(|it| &*it.status == "True")
    {
        return true;
    }
    record(plan, node).is_none_or(|record| match record.phase {
        NodePhase::Done => keeps || because(record, NodeReason::SignalReturned),
        NodePhase::Failed if because(record, NodeReason::MaintenanceNotBegun) => {
            plan.spec.on_node_timeout() == OnNodeTimeout::KeepCordoned
                || plan
                    .spec
                    .nodes
                    .when
                    .iter()
                    .any(|signal| signal.is_fault() && drainplan_planner::planner::shows(node, signal))
        }
        // The Job after a drain that has timed out may fail while this patch is on its way.
        NodePhase::Failed
            if because(record, NodeReason::MaintenanceJobFailed) && record.drained_at.is_none() =>
        {
            keeps || plan.spec.on_node_timeout() == OnNodeTimeout::KeepCordoned
        }
        NodePhase::Failed if has_failed_maintenance(record) || because(record, NodeReason::PodsArrived) => {
            keeps
        }
        NodePhase::Failed => {
            because(record, NodeReason::TimedOut)
                && plan.spec.on_node_timeout() == OnNodeTimeout::KeepCordoned
        }
        _ => false,
    })
}

/// Whether the node has an annotation that says why it stays cordoned.
pub fn is_marked_as_kept(node: &Node) -> bool {
    [names::KEPT_CORDONED, names::LEFT_CORDONED].iter().any(|mark| node.annotations.contains_key(*mark))
}
