//! The verdicts of all nodes of a plan together.

use std::collections::BTreeMap;

use drainplan_model::api::words::number;
use drainplan_model::api::{DrainPlan, Message, NeedState, Needs, NodeNeed};
use drainplan_model::cluster::{Claim, Text};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::verdict::{Judge, Verdict};
use super::watched::{Watched, WatchedNode};
use crate::planner::stored::last_result::{self, Record};
use crate::planner::stored::plan_state::PlanState;

/// How many nodes a status lists, and how many places of these the nodes that are kept out have for certain.
const MAX_LISTED: usize = 100;
const KEPT_OUT_FIRST: usize = 20;

/// What the nodes of a plan need at one instant.
#[derive(Debug, Default)]
pub struct Survey {
    pub status: Needs,
    /// How many nodes the selector matches.
    pub selected: usize,
    /// The nodes that a run may take.
    pub wanted: BTreeMap<Text, Wanted>,
    /// The nodes that count for `nodes.maxSignalled`: those with a condition or a taint, and those that are kept out.
    pub faulty: Vec<Text>,
    pub kept_out: Vec<Text>,
    /// The nodes whose maintenance has not ended their need.
    pub unhelped: Vec<Text>,
    /// The records that have to be written, because a person has uncordoned a node, or its signal has cleared since.
    pub records: Vec<(Text, Record)>,
    /// When time alone changes a verdict.
    pub changes_at: Option<Timestamp>,
    /// Whether the time of the decision is a part of the result, so that the next decision cannot reuse it.
    pub is_momentary: bool,
}

/// A node that a run may take.
#[derive(Debug)]
pub struct Wanted {
    /// When its signal has held for long enough, if that is still to come.
    pub ripe_at: Option<Timestamp>,
    /// Its fault has come back, so it is drained and kept out.
    pub has_returned: bool,
}

/// Why a standing plan has no run.
pub struct Standby {
    pub reason: &'static str,
    pub message: Message,
    pub until: Option<Timestamp>,
}

impl Survey {
    /// Judges the nodes by the status that is written.
    pub fn of(
        plan: &DrainPlan,
        written: &PlanState,
        is_preflight: bool,
        watched: &Watched,
        now: Timestamp,
    ) -> Self {
        let judged = |trusts_faults| Self::judged(plan, written, is_preflight, watched, now, trusts_faults);
        let survey = judged(true);
        // A false alarm clears node by node. The last nodes that show it must last anew, or they would be drained for it.
        let limit = number(plan.spec.max_signalled(survey.selected));
        let before =
            plan.status.as_ref().and_then(|status| status.needs.as_ref()).map_or(0, |old| old.signalled);
        if before > limit && survey.status.signalled <= limit { judged(false) } else { survey }
    }

    fn judged(
        plan: &DrainPlan,
        written: &PlanState,
        is_preflight: bool,
        watched: &Watched,
        now: Timestamp,
        trusts_faults: bool,
    ) -> Self {
        let spec = &plan.spec;
        let none = Needs::default();
        let old = plan.status.as_ref().and_then(|status| status.needs.as_ref()).unwrap_or(&none);
        let listed: BTreeMap<&str, &NodeNeed> = old.nodes.iter().map(|node| (&*node.name, node)).collect();
        let judge = Judge {
            spec,
            causes: spec.nodes.when.iter().map(ToString::to_string).collect(),
            digests: last_result::same_digests(spec),
            unlisted_since: old.unlisted_since.as_ref().map(|at| at.0),
            now,
        };
        let mut survey = Self { selected: watched.selected.len(), ..Self::default() };
        let mut verdicts = Vec::new();
        for (name, node) in &watched.nodes {
            let known = if trusts_faults || !node.has_fault { listed.get(&**name).copied() } else { None };
            let verdict = judge.of(node, known);
            survey.count(is_preflight, &judge, node, verdict.as_ref());
            let Some(mut verdict) = verdict else { continue };
            let state = if written.finished.is_none() { written.node(name) } else { None };
            let is_ours =
                Claim::on(&node.node).is_some_and(|claim| plan.metadata.uid.as_deref() == Some(claim.uid));
            if is_ours || state.as_ref().is_some_and(|state| state.is_in_progress()) {
                verdict.state = NeedState::InProgress;
                verdict.until = None;
            } else if state.is_some() && !spec.is_standing() {
                // This run is finished with the node, so others need its place in the list more.
                verdict.is_timed = false;
            }
            verdicts.push((node, verdict));
        }
        survey.status = list(&judge, verdicts);
        survey.status.signalled = number(survey.faulty.len());
        survey
    }

    fn count(
        &mut self,
        is_preflight: bool,
        judge: &Judge<'_>,
        node: &WatchedNode,
        verdict: Option<&Verdict>,
    ) {
        let name = &node.node.name;
        let spec = judge.spec;
        let is_kept_out = verdict.is_some_and(|verdict| verdict.state == NeedState::KeptOut);
        self.kept_out.extend(is_kept_out.then(|| name.clone()));
        self.faulty
            .extend((node.has_fault || (is_kept_out && spec.nodes.watches_faults())).then(|| name.clone()));
        if let Some(record) = judge.next_record(node) {
            self.records.push((name.clone(), record));
            self.is_momentary = true;
        }
        let Some(verdict) = verdict else { return };
        self.is_momentary |= verdict.is_new;
        self.unhelped.extend(verdict.remains_at.filter(|at| *at <= judge.now).map(|_| name.clone()));
        let changes = verdict.until.into_iter().chain(verdict.remains_at).filter(|at| judge.now < *at);
        self.changes_at = changes.chain(self.changes_at).min();
        // A standing plan starts its run when the signal has lasted. Another plan has only this run, and waits in it.
        let is_awaited = verdict.state == NeedState::Observed && (!spec.is_standing() || is_preflight);
        if verdict.state == NeedState::Due || is_awaited {
            self.wanted
                .insert(name.clone(), Wanted { ripe_at: verdict.until, has_returned: verdict.has_returned });
        }
    }
}

/// Counts the nodes, and lists the most important ones.
fn list(judge: &Judge<'_>, mut verdicts: Vec<(&WatchedNode, Verdict)>) -> Needs {
    let needed = || verdicts.iter().map(|(_, verdict)| verdict).filter(|verdict| verdict.state.is_needed());
    let mut needs = Needs {
        needed: number(needed().count()),
        oldest_since: needed().map(|verdict| verdict.since).min().map(Time),
        ..Needs::default()
    };
    verdicts.sort_by_key(|(_, verdict)| verdict.since);
    let mut kept_out = 0;
    let mut rank = |verdict: &Verdict| match verdict.state {
        NeedState::KeptOut => {
            kept_out += 1;
            if kept_out <= KEPT_OUT_FIRST { 0 } else { 3 }
        }
        NeedState::InProgress | NeedState::Due | NeedState::Observed if verdict.is_timed => 1,
        _ => 2,
    };
    let mut ranked: Vec<_> =
        verdicts.into_iter().map(|(node, verdict)| (rank(&verdict), node, verdict)).collect();
    ranked.sort_by_key(|(rank, ..)| *rank);
    needs.kept_out = number(kept_out);
    let unlisted = ranked.split_off(ranked.len().min(MAX_LISTED));
    let untimed = unlisted.iter().filter(|(.., verdict)| verdict.state.is_needed() && !verdict.is_timed);
    needs.unlisted_since = untimed.map(|(.., verdict)| verdict.since).min().map(Time);
    let entry = |(_, node, verdict): (i32, &WatchedNode, Verdict)| NodeNeed {
        name: node.node.name.to_string(),
        state: verdict.state,
        cause: judge.cause(node, verdict.signal),
        since: Time(verdict.since),
        until: verdict.until.map(Time),
        transition: verdict.transition.map(Time),
    };
    needs.nodes = ranked.into_iter().map(entry).collect();
    needs.nodes.sort_by(|a, b| (a.state, a.since.0, &a.name).cmp(&(b.state, b.since.0, &b.name)));
    needs
}
