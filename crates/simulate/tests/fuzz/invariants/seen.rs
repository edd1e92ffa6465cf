//! Counts events and states, to see what the invariants were checked on.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase};
use drainplan_simulate::simulate::TraceEvent;
use jiff::Timestamp;

use super::statuses::transitions;

#[derive(Default)]
pub struct Seen {
    pub counts: BTreeMap<String, u64>,
    /// When each plan has ended.
    pub finished: BTreeMap<String, Timestamp>,
}

impl Seen {
    pub fn count(&mut self, now: Timestamp, fact: &TraceEvent) {
        match fact {
            TraceEvent::Evicted { code, charged, .. } => {
                let cost = if charged.is_some() { ", charged" } else { "" };
                self.one(format!("eviction answered {code}{cost}"));
            }
            TraceEvent::NodePatched { change, .. } => {
                let change = format!("{change:?}");
                self.one(format!("node patched: {}", change.split(' ').next().unwrap_or_default()));
            }
            TraceEvent::Deleted { .. } => self.one("pod deleted at a deadline".to_owned()),
            TraceEvent::PodPatched { patch, .. } => self.one(format!("move of a pod: {}", patch.step.name())),
            TraceEvent::StatusWritten { before, plan, .. } => {
                self.written(now, before.as_ref().and_then(|plan| plan.status.as_ref()), plan);
            }
            _ => {}
        }
    }

    /// Counts an event.
    pub fn one(&mut self, what: String) {
        *self.counts.entry(what).or_default() += 1;
    }

    fn written(&mut self, now: Timestamp, before: Option<&DrainPlanStatus>, plan: &DrainPlan) {
        let Some(status) = &plan.status else { return };
        let (old, new) = (told(before), told(Some(status)));
        for what in new.difference(&old) {
            self.one(what.clone());
        }
        let same_run = before.filter(|before| before.run == status.run);
        for (_, from, to) in same_run.into_iter().flat_map(|before| transitions(before, status)) {
            self.one(format!("transition: {from:?} to {to:?}"));
        }
        if status.finished_at.is_some() && before.is_none_or(|before| before.finished_at.is_none()) {
            let name = plan.metadata.name.clone().unwrap_or_default();
            self.finished.insert(name, now);
        }
    }
}

/// Returns phases and reasons of a status, without names.
fn told(status: Option<&DrainPlanStatus>) -> BTreeSet<String> {
    let mut told = BTreeSet::new();
    let Some(status) = status else { return told };
    told.extend(status.notes.yielded.iter().map(|_| "node gave way".to_owned()));

    told.extend(status.phase.map(|phase| format!("plan {phase:?}")));
    told.extend(status.waiting_for.iter().map(|waiting| format!("next node waits: {}", waiting.reason)));
    for node in &status.nodes {
        let reason = node.reason.as_deref().unwrap_or("");
        if node.phase != NodePhase::Draining {
            told.insert(format!("node {:?} {reason}", node.phase));
        }
        told.extend(node.stage.iter().map(|stage| format!("stage: {stage}")));
        told.extend(node.waiting.iter().map(|pod| format!("pod waits: {}", pod.reason)));
    }
    told
}
