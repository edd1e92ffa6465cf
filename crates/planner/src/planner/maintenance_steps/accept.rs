//! `kubectl drainplan resume --accept`: a person takes the nodes that hold a plan as they are.

use drainplan_model::api::{DrainPlan, MaintenanceState, Message, NodeStage, WaitFor, compose, names};
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;
use serde_json::Value;

use crate::planner::cordon::failed::{self, Recovered};
use crate::planner::cordon::node_patch::Patch;
use crate::planner::cordon::results;
use crate::planner::gates::{earlier_jobs, stops};
use crate::planner::health::comparison::faults;
use crate::planner::health::{admission, size};
use crate::planner::maintenance::marks::is_about_to_reboot;
use crate::planner::maintenance::next::{Effect, Evidence};
use crate::planner::maintenance::record::{Baseline, Failure, FailureKind, NodeRecord, Reach};
use crate::planner::maintenance::status::Conclusion;
use crate::planner::needs::selection::{fault_on, selects};
use crate::planner::stored::keepers::{self, Keeper};
use crate::planner::stored::seconds::as_stored;

/// A node that holds a plan, and what accepting it does.
#[derive(Debug)]
pub struct Acceptance {
    pub node: String,
    pub problem: Message,
    /// What becomes of the node, as a sentence.
    pub effect: String,
    /// A JSON patch that tests the resourceVersion; `None` if the node cannot be accepted now.
    pub patch: Option<Value>,
}

impl Acceptance {
    /// Returns `None` unless the node holds the plan. `plans` are all plans of the cluster.
    #[must_use]
    pub fn of(plan: &DrainPlan, plans: &[DrainPlan], node: &Node, now: Timestamp) -> Option<Self> {
        let mut record = NodeRecord::on(node).ok()??;
        let awaited = if record.is_in_work() { awaited_pods(plan, node) } else { None };
        let is_awaited = awaited.is_some();
        let problem = awaited.map(Message::from).or_else(|| problem(plan, node, &record))?;
        record.accepted = true;
        let resize = size::accepted(node, &record, as_stored(now).0);
        let changes = admission::accepted(node, &record, as_stored(now).0).map(Box::new);
        let has_loss = resize.is_some() || changes.is_some();
        record.resize = resize.or(record.resize);
        record.accepted_changes = changes.or(record.accepted_changes);
        let (mut effect, patch) = match Claim::on(node) {
            Some(claim) if !is_awaited => {
                (format!("it cannot be accepted while {} works on it", claim.plan), None)
            }
            None if let Some(job) = earlier_jobs::at_work(plans, &node.name) => {
                (format!("it cannot be accepted while Job {}/{} runs", job.namespace, job.name), None)
            }
            _ => {
                if record.is_in_work() && !is_awaited {
                    record.settle((Conclusion::None, false), now, |_, _| {});
                }
                let (effect, patch) = accept(plans, node, record, now);
                (effect, Some(patch))
            }
        };
        if has_loss && patch.is_some() {
            effect += ". That also accepts the same loss on the other nodes of the plan";
        }
        Some(Self { node: node.name.to_string(), problem, effect, patch: patch.map(Patch::into_json) })
    }
}

/// Says what a node in maintenance lacks, if its work is done and it is Ready.
fn awaited_pods(plan: &DrainPlan, node: &Node) -> Option<String> {
    let listed = plan.status.as_ref()?.nodes.iter().find(|listed| *listed.name == *node.name)?;
    let is_worse = listed.known_stage() == Some(NodeStage::AwaitingNodePods)
        && listed.maintenance.as_ref()?.well_since.is_none();
    if is_worse { listed.message.clone() } else { None }
}

fn problem(plan: &DrainPlan, node: &Node, record: &NodeRecord) -> Option<Message> {
    if let Some(failure) = record.failure.as_ref().filter(|it| stops::applies(plan, node, Some(record), it)) {
        let now = match failure.state {
            _ if record.came_back_late(node) => "it came back late, with the same kernel; ",
            MaintenanceState::RolledBack if record.is_rolled_back(node) => {
                "it is back on its earlier version; "
            }
            MaintenanceState::RolledBack => "somebody has booted it, and may have undone the update; ",
            MaintenanceState::Recovering => "it is healthy now; ",
            MaintenanceState::OnTrial if failure.healthy_since.is_some() => "it is healthy now; ",
            _ => "",
        };
        return Some(compose!("{now}its maintenance failed at {} ({})", failure.at, failure.cause));
    }
    let since = record.unhealthy_since()?;
    stops::is_concerned(plan, node, Some(record), false)
        .then(|| compose!("it has been unhealthy since {}", since))
}

/// Returns what becomes of the node, as a sentence and as a patch.
fn accept<'n>(
    plans: &[DrainPlan],
    node: &'n Node,
    mut record: NodeRecord,
    now: Timestamp,
) -> (String, Patch<'n>) {
    let why = if node.unschedulable { reason_for_cordon(plans, node, &record) } else { None };
    let failure = record.failure.clone();
    let evidence = Evidence::Accepted { must_stay_cordoned: why.is_some() };
    let effect = record.see(evidence, now, |record, effect| carry_out(node, record, effect));
    if effect == Effect::ForgetBaseline {
        let effect = "the plan no longer waits for its pods, resources, labels, taints and conditions";
        return (effect.to_owned(), store(node, &record));
    }
    if effect == Effect::EndStop {
        return (format!("it stays cordoned, because {}", why.unwrap_or_default()), store(node, &record));
    }
    if !node.unschedulable {
        let mut patch = store(node, &record);
        if let Some(failure) = failure {
            results::forget_return(&mut patch, node, &failure.plan);
        }
        return ("it stays in service".to_owned(), patch);
    }
    let effect = match keepers::of(node).iter().find(|keeper| !matches!(keeper, Keeper::Failure { .. })) {
        Some(keeper) => format!("it stays cordoned, because {keeper}"),
        None => "it is uncordoned".to_owned(),
    };
    (effect, failed::without_failure(node, &Recovered { record, is_by_itself: false }, now))
}

fn carry_out(node: &Node, record: &mut NodeRecord, effect: Effect) {
    let failure = record.failure.take();
    if effect == Effect::ForgetBaseline {
        let startup_taints = node.startup_taints().map(Into::into).collect();
        record.baseline = Baseline { startup_taints, ..Baseline::default() };
        record.failure = failure.map(|it| Failure { baseline: record.baseline.clone(), ..it });
        return;
    }
    record.watch = None;
    record.soaks.values_mut().for_each(|soak| soak.passed = true);
    if effect == Effect::EndStop {
        record.failure =
            failure.map(|it| Failure { stops: Reach::NoPlan, kind: FailureKind::Accepted, ..it });
    }
}

fn reason_for_cordon(plans: &[DrainPlan], node: &Node, record: &NodeRecord) -> Option<String> {
    let is_done = match &record.failure {
        // Such a failure stops all plans only if its work was seen to begin.
        Some(failure) if failure.kind == FailureKind::Unknown => {
            failure.stops == Reach::AllPlans && node.is_ready()
        }
        Some(failure) => failure.work_done,
        None => !keepers::is_left(node),
    };
    if is_about_to_reboot(node) || (!is_done && record.kind.is_none_or(WaitFor::restarts)) {
        return Some("its reboot or upgrade may still come".to_owned());
    }
    let mut concerned = plans.iter().filter(|plan| selects(&plan.spec.nodes, node));
    let signal = concerned.find_map(|plan| Some(fault_on(&plan.spec, node)?.to_string()));
    let fault = signal.or_else(|| Some(format!("condition {}", faults(plans.iter(), node).first()?)))?;
    Some(format!("it has the {fault}"))
}

fn store<'n>(node: &'n Node, record: &NodeRecord) -> Patch<'n> {
    let mut patch = Patch::of(node);
    patch.annotate_json(names::MAINTENANCE, record);
    patch
}
