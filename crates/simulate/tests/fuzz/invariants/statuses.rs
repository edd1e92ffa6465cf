//! Invariant 1, and other rules for statuses: a finished plan stays finished, and a Done node was empty.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, NodePhase, NodeStatus, PlanPhase, PodAction, PodRule,
};
use drainplan_model::cluster::{Cluster, Pod, Text};
use drainplan_planner::planner::selects;
use drainplan_simulate::simulate::{TraceEvent, World};
use jiff::Timestamp;

use super::windows::opened;
use crate::coverage::rules;
use crate::scenario::CONTROLLER_NAMESPACE;
use crate::verdict::{Verdict, hold};

rules! {
    FROM_STATUS = "deadlines count from status";
    PACE = "1 no more nodes in progress than maxConcurrentNodes";
    FINAL = "a finished plan stays finished";
    EMPTY = "a node is Done, or in maintenance, only when it is empty";
    NEXT = "a run starts when a window opens after the previous run";
    LOOKS = "2 a preflight starts no node";
    LIFE = "a node changes its phase only as the table of transitions allows";
    EXPLAINED = "a node in progress has a stage, and a plan with pending nodes says what they wait for";
    COMPLETED = "a plan is Completed only when no node is left or has failed";
}

#[derive(Default)]
pub struct Statuses {
    /// When a list has shown that the node has no pod to evict, by name. The node may no longer exist.
    empty: BTreeMap<Text, Timestamp>,
    /// When a list has shown that the only node of the cluster has only the controller left. That stays through a reboot or an upgrade.
    has_only_controller: Option<Timestamp>,
    /// When each node of each plan was started, by uid.
    started: BTreeMap<(String, String), Timestamp>,
}

impl Statuses {
    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        match fact {
            TraceEvent::Listed { node } => {
                let pods = must_leave(world, node);
                let is_only_node = world.store().cluster().node_count() == 1;
                if pods.is_empty() {
                    self.empty.insert(node.clone(), world.now());
                } else if is_only_node && pods.iter().all(|pod| *pod.namespace == *CONTROLLER_NAMESPACE) {
                    self.has_only_controller = Some(world.now());
                }
                Ok(())
            }
            TraceEvent::StatusWritten { before, plan, .. } => {
                self.written(world, before.as_ref().and_then(|plan| plan.status.as_ref()), plan)
            }
            _ => Ok(()),
        }
    }

    fn written(&mut self, world: &World, before: Option<&DrainPlanStatus>, plan: &DrainPlan) -> Verdict {
        let Some(status) = &plan.status else { return Ok(()) };
        let name = plan.metadata.name.as_deref().unwrap_or_default();
        let (now, limit) = (in_progress_of(status), max_concurrent(world, plan, status));
        // The limit may fall below the present number of nodes in progress.
        let most = limit.max(before.map_or(0, in_progress_of));
        hold(PACE, now <= most, || {
            format!("{name} has {now} nodes in progress, and {limit} may be: {:?}", status.nodes)
        })?;
        self.starts(plan, status, name)?;
        let waits =
            !status.run_has_ended() && status.node_counts.as_ref().is_some_and(|counts| counts.pending > 0);
        let has_stages = status.nodes.iter().all(|node| node.stage.is_some() == in_progress(node.phase));
        // Between its runs, a standing plan says what the nodes that need it wait for.
        let has_no_run = status.started_at.is_none() || status.run_has_ended();
        let may_wait = has_no_run && status.needs.as_ref().is_some_and(|needs| needs.needed > 0);
        let is_explained =
            has_stages && if status.waiting_for.is_some() { waits || may_wait } else { !waits };
        hold(EXPLAINED, is_explained || plan.metadata.deletion_timestamp.is_some(), || {
            format!("{name}: {status:?}")
        })?;
        let is_known =
            |reason: &str| drainplan_model::api::ProblemReason::of_all_kinds().any(|it| it == reason);
        hold(EXPLAINED, status.problems().iter().all(|it| is_known(&it.reason)), || {
            format!("{name} has a problem with an unknown reason: {:?}", status.problems)
        })?;
        let looks = plan.spec.preflight_only && before.is_none_or(|before| before.started_at.is_none());
        hold(LOOKS, !looks || status.started_at.is_none(), || format!("{name} was started"))?;
        hold(COMPLETED, !completes(before, status) || all_well(status), || {
            format!("{name} is Completed, and its nodes are {:?}", phases(status))
        })?;
        if let Some(before) = before {
            if before.run.unwrap_or(1) == status.run.unwrap_or(1) {
                still_ended(before, status, name)?;
                for (node, from, to) in transitions(before, status) {
                    hold(LIFE, from.successors().contains(&to), || {
                        format!("{name}: {node} was {from:?} and is {to:?}")
                    })?;
                }
            } else {
                hold(NEXT, begins_anew(plan, before, status), || {
                    format!(
                        "{name}: run {:?} began at {:?}, after {:?}",
                        status.run, status.started_at, before.last_run
                    )
                })?;
            }
            for node in newly_empty(before, status) {
                let started = node.1;
                let mut empty = self.empty.get(&Text::from(node.0)).copied();
                if plan.spec.awaits_restart() {
                    empty = empty.max(self.has_only_controller);
                }
                hold(
                    EMPTY,
                    empty.is_some_and(|empty| started.is_none_or(|started| empty >= started)),
                    || format!("{name} calls {} empty, started {started:?}, shown empty {empty:?}", node.0),
                )?;
            }
        }
        Ok(())
    }

    /// Checks that a deadline counts from the first start time.
    fn starts(&mut self, plan: &DrainPlan, status: &DrainPlanStatus, name: &str) -> Verdict {
        let uid = plan.metadata.uid.clone().unwrap_or_default();
        // A node that another plan claimed first is Pending again, and gets a new start time.
        let drains = |uid: &str| status.nodes.iter().any(|node| node.uid == uid && in_progress(node.phase));
        self.started.retain(|(of, node), _| *of != uid || drains(node));
        for node in status.nodes.iter().filter(|node| in_progress(node.phase)) {
            let Some(started) = node.started_at.as_ref().map(|time| time.0) else { continue };
            let first = *self.started.entry((uid.clone(), node.uid.clone())).or_insert(started);
            hold(FROM_STATUS, first == started, || {
                format!("{name}: {} was started at {first}, but the status says {started}", node.name)
            })?;
        }
        Ok(())
    }
}

/// Whether a plan, or one of its runs, completes with this status.
fn completes(before: Option<&DrainPlanStatus>, status: &DrainPlanStatus) -> bool {
    let last = status.last_run.as_ref().filter(|last| {
        last.phase == PlanPhase::Completed && before.and_then(|before| before.last_run.as_ref()) != Some(last)
    });
    status.phase == Some(PlanPhase::Completed) || last.is_some()
}

/// Whether the next run may start: the previous one has ended, and a window has opened since. Invariant 18 judges a standing plan.
fn begins_anew(plan: &DrainPlan, before: &DrainPlanStatus, status: &DrainPlanStatus) -> bool {
    let Some(last) = &before.last_run else { return false };
    // Without nodes the run has not started yet.
    let opened = |at: Timestamp| {
        plan.spec.is_standing() || opened(plan, at).is_some_and(|opened| opened > last.finished_at.0)
    };
    let run = before.run.unwrap_or(1);
    last.run == run
        && status.run == Some(run + 1)
        && before.last_run == status.last_run
        && !before.nodes.iter().any(|node| in_progress(node.phase))
        && status.started_at.as_ref().is_none_or(|at| opened(at.0))
}

/// Returns how many nodes the plan may have in progress.
fn max_concurrent(world: &World, plan: &DrainPlan, status: &DrainPlanStatus) -> usize {
    if !plan.spec.nodes.when.is_empty() {
        let selected = world.store().cluster().nodes().filter(|node| selects(&plan.spec.nodes, node));
        return plan.spec.max_concurrent_nodes(selected.count());
    }
    let total = status.node_counts.as_ref().map_or(0, |counts| counts.total);
    plan.spec.max_concurrent_nodes(usize::try_from(total).unwrap_or(0))
}

fn in_progress_of(status: &DrainPlanStatus) -> usize {
    status.nodes.iter().filter(|node| in_progress(node.phase)).count()
}

fn in_progress(phase: NodePhase) -> bool {
    matches!(phase, NodePhase::Draining | NodePhase::Maintenance)
}

fn all_well(status: &DrainPlanStatus) -> bool {
    phases(status).values().all(|phase| matches!(phase, NodePhase::Done | NodePhase::Skipped))
}

/// Returns the phase of every node, including nodes that are only in a list of names.
fn phases(status: &DrainPlanStatus) -> BTreeMap<&str, NodePhase> {
    let more = [
        (&status.more_done, NodePhase::Done),
        (&status.more_failed, NodePhase::Failed),
        (&status.more_skipped, NodePhase::Skipped),
    ];
    let named = more.into_iter().flat_map(|(names, phase)| names.iter().map(move |name| (&**name, phase)));
    named.chain(status.nodes.iter().map(|node| (node.name.as_str(), node.phase))).collect()
}

/// Returns the nodes whose phase differs. A node that a status does not name is Pending.
pub fn transitions<'s>(
    before: &'s DrainPlanStatus,
    after: &'s DrainPlanStatus,
) -> Vec<(&'s str, NodePhase, NodePhase)> {
    let (old, new) = (phases(before), phases(after));
    let names: BTreeSet<&str> = old.keys().chain(new.keys()).copied().collect();
    let phase = |phases: &BTreeMap<&str, NodePhase>, name| phases.get(name).copied().unwrap_or_default();
    names
        .into_iter()
        .map(|name| (name, phase(&old, name), phase(&new, name)))
        .filter(|(_, from, to)| from != to)
        .collect()
}

/// Returns a status without the workloads that are not back. They are followed after the end of their plan.
fn result_of(status: &DrainPlanStatus) -> DrainPlanStatus {
    let mut result = DrainPlanStatus { moved: Vec::new(), ..status.clone() };
    result.notes.reported.clear();
    result.warnings.retain(|warning| warning.reason != "WorkloadNotBack");
    if let Some(problems) = &mut result.problems {
        problems.items.retain(|problem| problem.reason != "WorkloadNotBack");
    }
    result
}

fn still_ended(before: &DrainPlanStatus, after: &DrainPlanStatus, name: &str) -> Verdict {
    hold(FINAL, before.finished_at.is_none() || result_of(before) == result_of(after), || {
        format!("{name} was finished and is written again")
    })?;
    hold(FINAL, before.started_at.is_none() || before.started_at == after.started_at, || {
        format!("{name} was started at {:?}, now {:?}", before.started_at, after.started_at)
    })?;
    let now = phases(after);
    for (node, phase) in phases(before) {
        let ended = matches!(phase, NodePhase::Done | NodePhase::Failed | NodePhase::Skipped);
        // The exceptions: an evicted pod has moved to a node that was drained, a watched node has not stayed well, or a Job has failed
        // after the node was deleted.
        let has_pods = |of: &NodeStatus| {
            of.name == node && of.reason.as_deref() == Some("PodsArrived") && of.pods_left > 0
        };
        let has_broken = |of: &NodeStatus| {
            of.name == node && matches!(of.reason.as_deref(), Some("CanaryFailed" | "FailedAfterReturn"))
        };
        let fails_later =
            phase == NodePhase::Done && after.nodes.iter().any(|of| has_pods(of) || has_broken(of));
        let has_bad_job =
            |of: &NodeStatus| of.name == node && of.reason.as_deref() == Some("MaintenanceJobFailed");
        let fails_later = fails_later || after.nodes.iter().any(has_bad_job);
        hold(FINAL, !ended || fails_later || now.get(node) == Some(&phase), || {
            format!("{name}: {node} was {phase:?} and is {:?}", now.get(node))
        })?;
    }
    Ok(())
}

/// Returns name and start of each node that has become Done by a drain, or has started maintenance.
fn newly_empty<'s>(
    before: &DrainPlanStatus,
    after: &'s DrainPlanStatus,
) -> Vec<(&'s str, Option<Timestamp>)> {
    let empty = |phase: Option<&NodePhase>| matches!(phase, Some(NodePhase::Done | NodePhase::Maintenance));
    let then = phases(before);
    let new = after.nodes.iter().filter(|node| empty(Some(&node.phase)) && !node.is_up_to_date());
    let new = new.filter(|node| !empty(then.get(node.name.as_str())));
    new.map(|node| (node.name.as_str(), node.started_at.as_ref().map(|time| time.0))).collect()
}

/// Returns the pods that a drain must evict: not those of DaemonSets, no mirror pods, no finished pods.
fn must_leave<'w>(world: &'w World, node: &str) -> Vec<&'w Pod> {
    let cluster = world.store().cluster();
    cluster
        .pods_on(node)
        .filter(|pod| !pod.mirror && !pod.finished_by_itself() && !has_action(world, pod, PodAction::Skip))
        .filter(|pod| !belongs_to_node(cluster, pod))
        .map(AsRef::as_ref)
        .collect()
}

/// Whether a DaemonSet or the imitated Longhorn keeps a pod on each node, also on a cordoned one.
pub fn belongs_to_node(cluster: &Cluster, pod: &Pod) -> bool {
    pod.owner.as_ref().is_some_and(|owner| {
        cluster.daemon_set(&owner.uid).is_some() || &*owner.kind == "BackingImageManager"
    })
}

/// Whether a plan has a rule with this action for the pod.
pub fn has_action(world: &World, pod: &Pod, action: PodAction) -> bool {
    let app = pod.labels.get("app").map(AsRef::as_ref);
    let of = |rule: &&PodRule| {
        let selector = rule.pod_selector.as_ref();
        selector.and_then(|selector| selector.match_labels.get("app")).map(String::as_str) == app
    };
    let mut policies = world.store().plans().map(|plan| plan.spec.pod_policy());
    policies.any(|policy| policy.rules.iter().find(of).is_some_and(|rule| rule.action == Some(action)))
}
