//! `kubectl drainplan resume --accept`: a person takes the nodes that hold a plan as they are.

use jiff::Timestamp;
use serde_json::Value;

use super::cordon::node_patch::Patch;
use super::cordon::{failed, results};
use super::gates::stops;
use super::needs::selection::{fault_on, selects};
use super::node_record::health::faults;
use super::node_record::recovery::Recovered;
use super::node_record::size;
use super::stored::claims::Claim;
use super::stored::keepers::{self, Keeper, is_about_to_reboot};
use super::stored::record::{Baseline, Failure, FailureKind, NodeRecord, Reach, State};
use super::stored::seconds::as_stored;
use crate::api::{DrainPlan, Message, NodeStage, WaitFor, compose, names};
use crate::cluster::Node;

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
        let awaited = awaited_pods(plan, node).filter(|_| record.is_in_work());
        let is_returning = awaited.is_some();
        let problem = awaited.map(Message::from).or_else(|| problem(plan, node, &record))?;
        record.accepted = true;
        let resize = size::accepted(node, &record, as_stored(now).0);
        let is_smaller = resize.is_some();
        record.resize = resize.or(record.resize);
        let (mut effect, patch) = if let Some(claim) = Claim::on(node).filter(|_| !is_returning) {
            (format!("it cannot be accepted while {} works on it", claim.plan), None)
        } else if is_returning {
            record.baseline = Baseline {
                startup_taints: node.startup_taints().map(Into::into).collect(),
                ..Baseline::default()
            };
            record.failure =
                record.failure.map(|failure| Failure { baseline: record.baseline.clone(), ..failure });
            (
                "the plan no longer waits for its pods, resources and conditions".to_owned(),
                Some(store(node, &record)),
            )
        } else {
            let (effect, patch) = end_stop(plans, node, record, now);
            (effect, Some(patch))
        };
        if is_smaller && patch.is_some() {
            effect += ". That also accepts the same loss on the other nodes of the plan";
        }
        Some(Self { node: node.name.to_string(), problem, effect, patch: patch.map(Patch::into_json) })
    }
}

/// Says what a node in maintenance lacks, if its work is done and it is Ready.
fn awaited_pods(plan: &DrainPlan, node: &Node) -> Option<String> {
    let listed = plan.status.as_ref()?.nodes.iter().find(|listed| *listed.name == *node.name)?;
    let is_worse = listed.stage.as_deref() == Some(NodeStage::AwaitingNodePods.as_str())
        && listed.maintenance.as_ref()?.well_since.is_none();
    listed.message.clone().filter(|_| is_worse)
}

fn problem(plan: &DrainPlan, node: &Node, record: &NodeRecord) -> Option<Message> {
    if let Some(failure) = record.failure.as_ref().filter(|it| stops::applies(plan, node, Some(record), it)) {
        let now = if record.came_back_late(node) {
            "it came back late, with the same kernel; "
        } else if failure.kind == Some(FailureKind::RolledBack) {
            "it is back on its earlier version; "
        } else if failure.stable.is_some() || failure.healthy_since.is_some() {
            "it is healthy now; "
        } else {
            ""
        };
        return Some(compose!("{now}its maintenance failed at {} ({})", failure.at, failure.cause));
    }
    let since = record.watch()?.unhealthy_since?;
    stops::is_concerned(plan, node, Some(record), false)
        .then(|| compose!("it has been unhealthy since {}", since))
}

fn end_stop<'n>(
    plans: &[DrainPlan],
    node: &'n Node,
    mut record: NodeRecord,
    now: Timestamp,
) -> (String, Patch<'n>) {
    record.state = State::Ended;
    record.soaks.values_mut().for_each(|soak| soak.passed = true);
    let failure = record.failure.take();
    if !node.unschedulable {
        let mut patch = store(node, &record);
        if let Some(failure) = failure {
            results::forget_return(&mut patch, node, &failure.plan);
        }
        return ("it stays in service".to_owned(), patch);
    }
    if let Some(why) = reason_for_cordon(plans, node, &record, failure.as_ref()) {
        record.failure =
            failure.map(|it| Failure { stops: Reach::NoPlan, kind: Some(FailureKind::Accepted), ..it });
        return (format!("it stays cordoned, because {why}"), store(node, &record));
    }
    let effect = match keepers::of(node).iter().find(|keeper| !matches!(keeper, Keeper::Failure { .. })) {
        Some(keeper) => format!("it stays cordoned, because {keeper}"),
        None => "it is uncordoned".to_owned(),
    };
    (effect, failed::without_failure(node, &Recovered { record, is_by_itself: false }, now))
}

fn reason_for_cordon(
    plans: &[DrainPlan],
    node: &Node,
    record: &NodeRecord,
    failure: Option<&Failure>,
) -> Option<String> {
    let is_done = match failure {
        // An earlier release has stopped all plans only for work that it had seen begin.
        Some(failure) if failure.kind.is_none() => failure.stops == Reach::AllPlans && node.is_ready(),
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
