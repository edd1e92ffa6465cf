//! Events: the wording of each of the [`changes`] between two statuses. So there is an event exactly when something has changed.

use drainplan_model::api::{
    DrainPlanStatus, EventReason, JobPhase, JobStatus, NodePhase, NodeReason, NodeStatus, PlanPhase,
    StallReason, WaitingPod, WarningReason, condition,
};
use drainplan_model::cluster::Node;

use super::changes::{self, Change};
use super::conditions::ENDING;
use super::team_events;
use crate::planner::decision::event::{PlanEvent, Severity, Subject};
use crate::planner::maintenance::status::ListedMaintenance;
use crate::planner::messages;

/// Returns the events between two statuses of a plan.
#[must_use]
pub fn between(plan: &str, old: Option<&DrainPlanStatus>, new: &DrainPlanStatus) -> Vec<PlanEvent> {
    for_changes(plan, old, new, &changes::between(old, new))
}

/// The order reads best: the start of the plan, nodes that have ended, nodes that start, the end of the plan.
pub fn for_changes(
    plan: &str,
    old: Option<&DrainPlanStatus>,
    new: &DrainPlanStatus,
    changes: &[Change<'_>],
) -> Vec<PlanEvent> {
    let (mut start, mut nodes, mut end) = (Vec::new(), Vec::new(), Vec::new());
    for change in changes {
        let part = match change {
            Change::Phase(PlanPhase::Running | PlanPhase::Suspended) => &mut start,
            Change::Phase(_) | Change::Warning(..) | Change::Stalled(_) | Change::Idles(_) => &mut end,
            _ => &mut nodes,
        };
        part.extend(for_change(plan, old, new, change));
    }
    let before = changes::nodes_by_name(old);
    let teams = team_events::between(plan, &before, new);
    start.into_iter().chain(nodes).chain(teams).chain(end).collect()
}

fn for_change(
    plan: &str,
    old: Option<&DrainPlanStatus>,
    new: &DrainPlanStatus,
    change: &Change<'_>,
) -> Vec<PlanEvent> {
    let warning = |reason, action, note| vec![on_plan(Severity::Warning, reason, action, note)];
    let on_node = |node: &NodeStatus, reason, action, note: String| {
        on_plan_and_node(&node.name, &node.uid, (Severity::Warning, reason, action), &note)
    };
    match change {
        Change::DeletingPods(node) => {
            on_node(node, EventReason::DeletingPods.as_str(), "Delete", with_message(node))
        }
        Change::Obstacle(node, reason) => on_node(node, reason.as_str(), "Wait", with_message(node)),
        Change::NodePhase { node, from } => of_node_phase(plan, new, node, *from),
        Change::NodeBlocked(node) => {
            on_node(node, EventReason::NodeBlocked.as_str(), "Wait", why_blocked(node))
        }
        Change::DeadNodes(dead) => {
            warning(NodeReason::NodeNotReady.as_str(), "Skip", messages::dead_nodes(dead).unwrap_or_default())
        }
        Change::Recovered(node) => {
            vec![on_plan(
                Severity::Normal,
                EventReason::NodeRecovered.as_str(),
                "Uncordon",
                messages::stop_has_ended(&node.name),
            )]
        }
        Change::Yielded(node) => on_plan_and_node(
            &node.name,
            &node.uid,
            (Severity::Warning, EventReason::NodeYielded.as_str(), "Uncordon"),
            &node.message,
        ),
        Change::CheckHolds(check) => {
            warning(NodeReason::AwaitingCheck.as_str(), "Wait", messages::checks_failing(check, &[]).whole())
        }
        Change::Job(job) => Vec::from_iter(of_job(job)),
        Change::GivenUp(node) => of_given_up_node(old, new, node),
        Change::HeldByOther { message, nodes } => {
            let note =
                format!("{}: {}: {message}", messages::count(nodes.len(), "node"), messages::list(nodes));
            vec![on_plan(Severity::Normal, NodeReason::ClaimedByOther.as_str(), "Wait", note)]
        }
        Change::PodsWait { node, reason, pods } => {
            let name = |pod: &WaitingPod| format!("{}/{}", pod.namespace, pod.pod);
            let note = format!("node {}: {}", node.name, messages::of_pods(pods, name));
            let cause = pods.first().and_then(|pod| messages::budget_blocks_node(pod, &node.name));
            warning(reason.as_str(), "Wait", messages::led_by(cause, note))
        }
        Change::Phase(phase) => Vec::from_iter(of_phase(new, *phase)),
        // Warning events are forwarded as alerts, and a slower order is no fault.
        Change::Warning(reason @ WarningReason::FasterOrder, message) => {
            vec![on_plan(Severity::Normal, reason.as_str(), "Drain", message.clone())]
        }
        Change::Warning(reason, message) => warning(reason.as_str(), "Drain", message.clone()),
        Change::Stalled(reason) => {
            let note = new.condition(condition::STALLED).map_or_default(|it| it.message.clone());
            let cause = if *reason == StallReason::AllBlocked { budget_blocks_plan(new) } else { None };
            warning(reason.as_str(), "Wait", messages::led_by(cause, note))
        }
        Change::Idles(reason) => {
            let note = new
                .waiting_for
                .as_ref()
                .and_then(|it| Some(messages::idles(it.fails_at.as_ref()?.0, &it.message)));
            let cause = if *reason == NodeReason::Blocked { budget_blocks_plan(new) } else { None };
            warning(reason.as_str(), "Wait", messages::led_by(cause, note.unwrap_or_default()))
        }
    }
}

/// Returns the events about a node that stays cordoned after maintenance.
#[must_use]
pub fn left_cordoned(plan: &str, node: &Node) -> Vec<PlanEvent> {
    let note = messages::left_cordoned(&node.name, plan, &node.ready).whole();
    on_plan_and_node(
        &node.name,
        &node.uid,
        (Severity::Warning, EventReason::NodeLeftCordoned.as_str(), "KeepCordoned"),
        &note,
    )
}

fn on_plan_and_node(
    name: &str,
    uid: &str,
    (severity, reason, action): (Severity, &'static str, &'static str),
    note: &str,
) -> Vec<PlanEvent> {
    let node = Subject::Node { name: name.to_owned(), uid: uid.to_owned() };
    // A node that nobody has seen has no uid and gets no event.
    let subjects = [Some(Subject::Plan), (!uid.is_empty()).then_some(node)];
    let event = |subject| PlanEvent { subject, severity, reason, action, note: note.to_owned() };
    subjects.into_iter().flatten().map(event).collect()
}

fn on_plan(severity: Severity, reason: &'static str, action: &'static str, note: String) -> PlanEvent {
    PlanEvent { subject: Subject::Plan, severity, reason, action, note }
}

fn of_phase(status: &DrainPlanStatus, phase: PlanPhase) -> Option<PlanEvent> {
    let ready = status.condition(condition::READY);
    let stands_by = status.needs.is_some()
        && ready.is_some_and(|ready| ready.reason != NodeReason::AwaitingWindow.as_str());
    let (severity, reason, action) = match phase {
        PlanPhase::Scheduled if !stands_by => {
            (Severity::Normal, EventReason::AwaitingWindow.as_str(), "Wait")
        }
        PlanPhase::Running => (Severity::Normal, EventReason::Running.as_str(), "Drain"),
        PlanPhase::Suspended => (Severity::Normal, EventReason::Suspended.as_str(), "Suspend"),
        PlanPhase::Completed => (Severity::Normal, EventReason::Completed.as_str(), "Drain"),
        PlanPhase::Failed => (Severity::Warning, EventReason::Failed.as_str(), "Drain"),
        // A standing plan without a run has nothing to announce, and a stall has its own event.
        PlanPhase::Scheduled
        | PlanPhase::Invalid
        | PlanPhase::NoNodes
        | PlanPhase::Pending
        | PlanPhase::Checked => return None,
    };
    let note = ready.map_or_default(|ready| ready.message.clone());
    let is_blocked = status.stall() == Some(StallReason::AllBlocked);
    let cause = if phase == PlanPhase::Failed || is_blocked { budget_blocks_plan(status) } else { None };
    Some(on_plan(severity, reason, action, messages::led_by(cause, note)))
}

/// Names the PDB, if the worst problem of the run is that one holds pods.
fn budget_blocks_plan(status: &DrainPlanStatus) -> Option<String> {
    let worst = status.problems().iter().find(|problem| problem.is_error() && !problem.foreseen)?;
    let reason = worst.pod_reason().filter(|reason| reason.is_about_budgets())?;
    messages::budget_blocks(reason, &worst.objects, "the plan")
}

fn with_message(node: &NodeStatus) -> String {
    format!("node {}: {}", node.name, node.message.as_deref().unwrap_or_default())
}

fn of_node_phase(
    plan: &str,
    status: &DrainPlanStatus,
    new: &NodeStatus,
    from: Option<NodePhase>,
) -> Vec<PlanEvent> {
    let reason = new.reason.as_deref().unwrap_or_default();
    let message = new.message.as_deref().unwrap_or_default();
    let name = &new.name;
    let (kind, note) = match new.phase {
        NodePhase::Draining => {
            let deadline = new.deadline.as_ref().map_or_default(|at| messages::instant(at.0));
            let need = status.needs.as_ref().and_then(|needs| needs.node(name));
            let cause = need.map_or_default(|need| format!(" ({})", need.cause));
            let note = format!("plan {plan} drains node {name}{cause} until {deadline}; {message}");
            ((Severity::Normal, EventReason::NodeDraining.as_str(), "Cordon"), note)
        }
        NodePhase::Maintenance => (
            (Severity::Normal, EventReason::NodeInMaintenance.as_str(), "Wait"),
            format!("node {name} is {}", messages::in_progress(new).whole()),
        ),
        NodePhase::Done if new.boot_id.is_some() || from == Some(NodePhase::Maintenance) => (
            (Severity::Normal, EventReason::NodeMaintenanceEnded.as_str(), "Uncordon"),
            format!("maintenance of node {name} is over: {message}"),
        ),
        NodePhase::Done => {
            let pods = messages::count(new.pods_evicted, "pod");
            (
                (Severity::Normal, EventReason::NodeDrained.as_str(), "Drain"),
                format!("node {name} is drained: {pods} left it"),
            )
        }
        NodePhase::Failed => {
            let cause = new.worst_pod().and_then(|pod| messages::budget_blocks_node(pod, name));
            let note = format!("node {name} failed ({reason}): {message}");
            ((Severity::Warning, EventReason::NodeFailed.as_str(), "Drain"), messages::led_by(cause, note))
        }
        NodePhase::Skipped => {
            let note = format!("node {name} is skipped ({reason}): {message}");
            ((Severity::Warning, EventReason::NodeSkipped.as_str(), "Skip"), note)
        }
        NodePhase::Pending => return Vec::new(),
    };
    on_plan_and_node(name, &new.uid, kind, &note)
}

fn why_blocked(node: &NodeStatus) -> String {
    if node.has(NodeReason::Blocked)
        && let Some(pod) = node.worst_pod()
        && let Some(cause) = messages::budget_blocks_node(pod, &node.name)
    {
        return format!("{cause} Pod {}/{} would wait: {}", pod.namespace, pod.pod, pod.message);
    }
    with_message(node)
}

/// A Job starts or ends. The event remains when the status no longer lists the Job.
fn of_job(job: &JobStatus) -> Option<PlanEvent> {
    let the_job = format!("Job {}/{} ({})", job.namespace, job.name, job.step);
    let (severity, reason, note) = match job.phase {
        JobPhase::Running => {
            (Severity::Normal, EventReason::JobStarted.as_str(), format!("{the_job} starts"))
        }
        JobPhase::Succeeded => {
            (Severity::Normal, EventReason::JobSucceeded.as_str(), format!("{the_job} has succeeded"))
        }
        JobPhase::Failed => {
            (Severity::Warning, EventReason::JobFailed.as_str(), messages::ended_job(job).whole())
        }
        JobPhase::Pending | JobPhase::Interrupted | JobPhase::Cancelled => return None,
    };
    Some(on_plan(severity, reason, "RunJob", format!("node {}: {note}", job.node)))
}

fn of_given_up_node(
    old: Option<&DrainPlanStatus>,
    new: &DrainPlanStatus,
    node: &NodeStatus,
) -> Vec<PlanEvent> {
    let has_new_last_run = old.is_some_and(|old| old.last_run != new.last_run);
    let closed = new.conditions.iter().find(|it| it.type_ == condition::WINDOW_OPEN && it.status == "False");
    let ready = new.condition(condition::READY);
    // The status does not show the other causes, such as a signal that has cleared.
    let why = match closed {
        _ if new.finished_at.is_some() || has_new_last_run => Some("the plan has ended"),
        _ if ready.is_some_and(|ready| ready.reason == ENDING) => Some("the plan is ending"),
        _ if new.phase == Some(PlanPhase::Suspended) => Some("the plan is suspended"),
        closed => closed.map(|closed| closed.message.as_str()),
    };
    let why = why.map_or_default(|why| format!(": {why}"));
    let (kind, verb) = if ListedMaintenance(node).may_stay_cordoned() {
        ((Severity::Normal, EventReason::NodeGivenUp.as_str(), "Skip"), "given up")
    } else {
        ((Severity::Normal, EventReason::NodeUncordoned.as_str(), "Uncordon"), "uncordoned")
    };
    let before = if node.phase == NodePhase::Maintenance { "maintenance was over" } else { "it was empty" };
    let note = format!("node {} is {verb} before {before}{why}", node.name);
    on_plan_and_node(&node.name, &node.uid, kind, &note)
}
