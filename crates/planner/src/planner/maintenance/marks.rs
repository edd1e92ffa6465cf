//! The one reader of a node's record. The marks of a cordon correct it, because a person can lift the cordon or remove the record.
//!
//! | the Node has | it is read as |
//! | --- | --- |
//! | `maintenance` | that record, without a failure that an uncordon has ended |
//! | `left-cordoned` without a failure in a record | a failure that stops its own plan, and for which all DaemonSet pods count |
//! | `kept-cordoned`, no `cordon-details`, and a `last-result` that says `MaintenanceFailed` | the same |
//! | the label `state` or the marks for other programs, without the annotation `order` | a maintenance that was requested |

use drainplan_model::api::{DrainPlan, MaintenanceState, migration, names, syntax};
use drainplan_model::cluster::{Node, Text};
use jiff::Timestamp;

use super::next::{Effect, Evidence};
use super::record::{Baseline, Failure, NodeRecord, Reach, SETTLING};
use super::request::{self, WorkRequest};
use crate::planner::stored::keepers::{self, Details, Keeper};
use crate::planner::stored::last_result::{Outcome, Record};
use crate::planner::stored::marks::{has_drained_label, show_maintenance};

/// A longer annotation is not read. No record that the controller writes is so long.
const MAX_BYTES: usize = 32 * 1024;

/// The annotation is too long, or is no record.
#[derive(Debug, Clone, Copy)]
pub struct Unreadable;

impl NodeRecord {
    /// Reads the record of a node. An uncordon by a person has ended the failure, whether or not the annotation says so yet.
    pub fn on(node: &Node) -> Result<Option<Self>, Unreadable> {
        let stored = node.annotations.get(names::MAINTENANCE).map(|text| Self::parse(text)).transpose()?;
        let (marked, is_unfinished) = (marked_failure(node), unfinished_by(node).is_some());
        let mut record = match (stored, &marked) {
            (Some(record), _) => record,
            (None, Some(marked)) if !is_unfinished => Self { plan: marked.plan.clone(), ..Self::default() },
            (None, _) => return Ok(None),
        };
        let needs_cordon = record.state() == MaintenanceState::Unfinished
            || record.failure.as_ref().is_some_and(Failure::needs_cordon);
        let evidence = match marked {
            None if needs_cordon => Evidence::NotLeftCordoned,
            Some(_) if record.failure.is_none() => Evidence::LeftCordoned { is_unfinished },
            _ => return Ok(Some(record)),
        };
        record.is_stale = evidence == Evidence::NotLeftCordoned;
        record.see(evidence, Timestamp::default(), |record, effect| {
            if effect != Effect::None {
                record.failure = marked;
            }
        });
        Ok(Some(record))
    }

    /// Reads the text of the annotation.
    pub fn parse(text: &str) -> Result<Self, Unreadable> {
        if text.len() > MAX_BYTES {
            return Err(Unreadable);
        }
        let migrated = || serde_json::from_value(migration::record(text)?).ok();
        let record: Self = serde_json::from_str(text).ok().or_else(migrated).ok_or(Unreadable)?;
        let is_valid = |failure: &Failure| syntax::is_subdomain(&failure.plan) && failure.state.is_failure();
        if syntax::is_subdomain(&record.plan) && record.failure.as_ref().is_none_or(is_valid) {
            Ok(record)
        } else {
            Err(Unreadable)
        }
    }
}

/// Returns what the marks of a cordon alone say about a failure.
fn marked_failure(node: &Node) -> Option<Failure> {
    keepers::of(node).into_iter().find_map(|keeper| match keeper {
        Keeper::Failure { plan, since } => Some(Failure {
            state: MaintenanceState::Failed,
            plan: plan.to_owned(),
            at: since,
            cause: "the node is kept cordoned".to_owned(),
            baseline: Baseline::unknown(),
            recovers_after: Some(SETTLING),
            ..Failure::default()
        }),
        _ => None,
    })
}

/// Returns the failure of a node whose record is unreadable. Nobody knows what has failed, so it stops all plans.
pub fn failure_without_record(node: &Node) -> Option<Failure> {
    Some(Failure { stops: Reach::AllPlans, ..marked_failure(node)? })
}

/// Whether plans wait for a node. An unreadable record of a node that was left cordoned may say so.
pub fn holds_plans(node: &Node) -> bool {
    match NodeRecord::on(node) {
        Ok(record) => record.is_some_and(|record| record.holds_plans()),
        Err(Unreadable) => keepers::is_left(node),
    }
}

/// Returns the digest of the spec with which a plan has failed on a node, if it has.
pub fn failed_spec(plan: &DrainPlan, node: &Node, failure: &Failure) -> Option<String> {
    let name = plan.metadata.name.as_deref()?;
    // The record has only the first failure of a node, but each plan stores its own last result.
    match Record::on(node, name) {
        Some(last) if last.result == Outcome::MaintenanceFailed => Some(last.spec),
        _ => (failure.plan == name).then(|| failure.spec.clone()),
    }
}

/// Whether the claim of a node has got as far as the maintenance. The marks tell of it even without a request.
pub fn was_in_maintenance(node: &Node) -> bool {
    WorkRequest::on(node).is_some() || has_drained_label(node) || show_maintenance(node)
}

/// Returns the annotation of a node whose record follows from nothing else.
pub fn only_source(node: &Node) -> Option<&Text> {
    let text = node.annotations.get(names::MAINTENANCE)?;
    if keepers::include_a_plan(node) { None } else { Some(text) }
}

/// Returns the plan that has left the node cordoned without having seen its maintenance succeed or fail.
pub fn unfinished_by(node: &Node) -> Option<&str> {
    let plan = node.annotations.get(names::LEFT_CORDONED)?;
    if keepers::is_cordoned(node) && Details::on(node)?.unfinished { Some(plan) } else { None }
}

/// Whether the agent has asked for a reboot that has not come, under this claim or under one that has failed.
pub fn is_about_to_reboot(node: &Node) -> bool {
    let earlier = Details::on(node).and_then(|details| details.rebooting_from);
    earlier.as_deref() == Some(&*node.boot_id) || request::is_rebooting(node)
}
