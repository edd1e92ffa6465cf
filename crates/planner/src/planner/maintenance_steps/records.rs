//! Advances the records of all nodes before the first plan has its turn. No plan needs to exist for that.
//!
//! One look can find several things. Say a failed node has been well for ten minutes under its cordon. It is `Well`, and it `MayRecover`,
//! so the patch of this decision uncordons it. The next decision reads that it is `OnTrial`, and looks at it as at any watched node.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::{MaintenanceState, WaitFor, after, names};
use drainplan_model::cluster::{Claim, Node, Text};
use jiff::Timestamp;

use super::look::watch::{self, Finding};
use super::look::{late_boot, recovery};
use super::{lost_records, soak, write};
use crate::planner::context::{Context, SoakEnd, Unhealthy};
use crate::planner::cordon::failed::{self, Recovered};
use crate::planner::cordon::node_patch::Patch;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::gates::earlier_jobs;
use crate::planner::health::comparison::Health;
use crate::planner::maintenance::marks;
use crate::planner::maintenance::next::{Effect, Evidence};
use crate::planner::maintenance::record::{FailureKind, NodeRecord, Watch, WorkResult, short};
use crate::planner::maintenance::status::Conclusion;
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::as_stored;

/// Beside the first one of each plan, late failures cordon at most one of so many nodes. They may be a whole cluster that still serves.
const NODES_PER_CORDON: usize = 5;

/// What the decision has to do about a node.
enum Attention {
    /// Each decision looks at the node.
    Always,
    /// Nothing happens unless the node or its pods change.
    Rest,
    /// The same, until this time.
    RestUntil(Timestamp),
    /// Plans wait for the node.
    Hold(Unhealthy),
    /// The same, and the node fails if it may be cordoned.
    Broken(FailureKind, Unhealthy),
}

/// The maintenance of one node during a decision.
struct Followed<'a> {
    node: &'a Node,
    record: NodeRecord,
}

/// Finds the nodes that hold plans. Returns the patches of the records that have changed.
pub fn follow_all(ctx: &mut Context<'_>) -> Vec<Request> {
    let mut patches = Vec::new();
    if !ctx.mode.knows_all_plans {
        return patches;
    }

    let canaries: Vec<_> = soak::observed(ctx).collect();
    let mut broken = Vec::new();
    for (node, stored) in due_records(ctx, canaries.iter().map(|(_, name, _)| *name)) {
        let mut record = NodeRecord::clone(&stored);
        lost_records::complete_from_status(ctx, node, &mut record);
        for (known, _, state) in canaries.iter().filter(|(_, name, _)| **name == node.name) {
            soak::restore(ctx, node, &mut record, known, state);
        }
        let mut followed = Followed { node, record };
        let (attention, recovered) = followed.advance(ctx);
        let mut is_soaking = false;
        for (plan, end) in soak::follow(ctx, &mut followed.record) {
            is_soaking |= end != SoakEnd::Passed;
            ctx.found.soaks.entry(plan).or_default().insert(node.name.clone(), end);
        }
        let patch = match recovered {
            Some(recovered) => Some(failed::lift(node, &recovered, ctx.now)),
            None => store(node, &stored, &followed.record),
        };
        if let Some(failure) = &followed.record.failure {
            ctx.found.failures.insert(node.name.clone(), failure.clone());
        }
        let is_busy = patch.is_some() || followed.record.failure.is_some() || is_soaking;
        match attention {
            Attention::Rest if !is_busy => _ = ctx.cache.records.due.remove(&node.name),
            Attention::RestUntil(at) if !is_busy => ctx.cache.records.rest(&node.name, at),
            Attention::Always | Attention::Rest | Attention::RestUntil(_) => {}
            Attention::Hold(unhealthy) => _ = ctx.found.unhealthy.insert(node.name.clone(), unhealthy),
            Attention::Broken(kind, unhealthy) => {
                ctx.found.unhealthy.insert(node.name.clone(), unhealthy.clone());
                broken.push((followed, kind, unhealthy));
            }
        }
        patches.extend(patch);
    }
    for name in &ctx.cache.records.unreadable {
        if let Some(failure) = ctx.cluster.node(name).and_then(|node| marks::failure_without_record(node)) {
            ctx.found.failures.insert(name.clone(), failure);
        }
    }
    // Nodes fail one by one, because each failure counts for the next. Only the first patch of a node is sent.
    if let Some(cordon) =
        broken.into_iter().find_map(|(followed, kind, unhealthy)| followed.fail(ctx, kind, &unhealthy))
    {
        patches.insert(0, cordon);
    }
    patches
}

/// Returns the records to look at. A canary without one gets an empty record.
fn due_records<'a>(
    ctx: &Context<'a>,
    canaries: impl Iterator<Item = &'a Text>,
) -> Vec<(&'a Node, Arc<NodeRecord>)> {
    let known = &ctx.cache.records;
    let mut names: BTreeSet<&Text> = canaries.filter(|name| !known.unreadable.contains(*name)).collect();
    names.extend(&known.due);
    let nodes = names.into_iter().filter_map(|name| ctx.cluster.node(name));
    nodes.map(|node| (&**node, known.all.get(&node.name).cloned().unwrap_or_default())).collect()
}

impl Followed<'_> {
    fn see(&mut self, ctx: &Context<'_>, evidence: Evidence) {
        self.record
            .see(evidence, ctx.now, |record, effect| write::record::apply(ctx, self.node, record, effect));
    }

    /// Makes a transition that may lift the cordon, and returns the record for that patch. Until then the node keeps its state.
    fn see_recovery(
        &mut self,
        ctx: &Context<'_>,
        evidence: Evidence,
        lift: impl FnOnce(&mut NodeRecord),
    ) -> Option<Recovered> {
        let lifts = |effect| matches!(effect, Effect::ReturnToService | Effect::Free | Effect::BeginTrial);
        let mut record = self.record.clone();
        let effect = record.see(evidence, ctx.now, |record, effect| {
            if lifts(effect) { lift(record) } else { write::record::apply(ctx, self.node, record, effect) }
        });
        if !lifts(effect) {
            self.record = record;
            return None;
        }
        let is_by_itself = effect == Effect::ReturnToService;
        if is_by_itself {
            record.result = Some(WorkResult::Succeeded);
        }
        Some(Recovered { record, is_by_itself })
    }

    /// Looks at the node. Also returns the record with which its cordon is lifted, if that is due.
    fn advance(&mut self, ctx: &mut Context<'_>) -> (Attention, Option<Recovered>) {
        let node = self.node;
        let is_free = Claim::on(node).is_none()
            && !ctx.taken.holders.contains_key(&node.name)
            && earlier_jobs::at_work(ctx.all_plans(), &node.name).is_none();
        if self.record.is_in_work() {
            // Somebody has removed the claim and the request.
            if is_free {
                write::record::settle(ctx, node, &mut self.record, (Conclusion::None, false));
            }
            return (unattended(ctx, node, &self.record).map_or(Attention::Always, Attention::Hold), None);
        }
        if is_free && recovery::is_retried_in_service(ctx, node, &self.record) {
            self.see(ctx, Evidence::RetriedInService);
        }
        match self.record.state() {
            MaintenanceState::Failed | MaintenanceState::Recovering if is_free => {
                let recovered = self.follow_failure(ctx);
                (self.follow_watch(ctx), recovered)
            }
            MaintenanceState::Unfinished if is_free && late_boot::has_come(ctx, node, &self.record) => {
                self.follow_late_boot(ctx)
            }
            MaintenanceState::Unfinished if is_free && late_boot::is_ruled_out(ctx, node, &self.record) => {
                let lift = |record: &mut NodeRecord| write::record::expect_no_boot(node, record);
                (Attention::Always, self.see_recovery(ctx, Evidence::RuledOut, lift))
            }
            _ => (self.follow_watch(ctx), None),
        }
    }

    fn follow_failure(&mut self, ctx: &Context<'_>) -> Option<Recovered> {
        let node = self.node;
        let author = ctx.plan_named(&self.record.failure.as_ref()?.plan).map(|known| &known.plan.spec);
        recovery::note_machine(author, node, &mut self.record);
        if let Some(retry) = recovery::successful_retry(ctx, node, self.record.failure.as_ref()?) {
            return self.see_recovery(ctx, Evidence::Retried, |record| {
                write::record::retry(ctx, &retry.spec, node, record);
            });
        }
        self.see(ctx, recovery::under_cordon(ctx, author, node, self.record.failure.as_ref()?));
        let author = author?;
        let chance = recovery::chance_to_recover(ctx, author, node, self.record.failure.as_ref()?)?;
        self.see_recovery(ctx, chance, |record| write::record::watch_anew(ctx, author, node, record))
    }

    fn follow_late_boot(&mut self, ctx: &mut Context<'_>) -> (Attention, Option<Recovered>) {
        if !late_boot::is_watched(&self.record) {
            self.see(ctx, Evidence::BootedLate);
        }
        let attention = self.follow_watch(ctx);
        if matches!(attention, Attention::Hold(_) | Attention::Broken(..)) {
            return (attention, None);
        }
        let recovered =
            late_boot::check(ctx, &self.record).and_then(|check| self.see_recovery(ctx, check, |_| {}));
        ctx.found.booted.insert(self.node.name.clone(), recovered.is_some());
        (Attention::Always, recovered)
    }

    fn follow_watch(&mut self, ctx: &Context<'_>) -> Attention {
        let node = self.node;
        let Some(mut watch) = self.record.watch.clone() else {
            self.see(ctx, Evidence::NotWatched);
            return Attention::Rest;
        };
        if watch::is_retired(node, &self.record) && !self.is_canary(ctx) {
            self.see(ctx, Evidence::Retired);
            return Attention::Rest;
        }
        if !keepers::is_left(node) {
            self.record.baseline.ignore_labels_and_taints();
        }
        // The field may have been switched off to get past a pod.
        if watch.unhealthy_since.is_some()
            && ctx.plan_named(&self.record.plan).is_some_and(|it| it.plan.spec.ignores_node_pods())
        {
            self.record.baseline.ignore_pods();
        }
        let booted_before = watch.booted_at;
        let finding = watch::look(ctx, node, &self.record, &mut watch);
        if watch.booted_at != booted_before
            && let Some(failure) = &mut self.record.failure
        {
            failure.note_boot();
        }
        let has_excused_pod = watch::has_excused_pod(ctx, &watch);
        if note_cordon(node, &mut watch) {
            self.see(ctx, Evidence::Uncordoned);
            return Attention::Rest;
        }
        // A node that is not worse may still have to show that it is healthy.
        let look = if watch.unhealthy_since.is_some() {
            Evidence::Worse
        } else {
            Evidence::Healthy { until: Timestamp::MAX }
        };
        self.record.watch = Some(watch);
        self.see(ctx, look);
        // Neither a trial nor the watch ends while a pod does not count.
        let is_healthy = matches!(finding, Finding::Healthy | Finding::HealthyForNow) && !has_excused_pod;
        if let Some(trial) = recovery::in_service(ctx, node, &self.record, is_healthy) {
            self.see(ctx, trial);
        }
        let until = self.record.watched_until.unwrap_or_default();
        if is_healthy {
            let is_awaited = ctx.now >= until && self.is_canary(ctx);
            self.see(ctx, Evidence::Healthy { until: if is_awaited { Timestamp::MAX } else { until } });
        }
        match finding {
            Finding::Healthy => Attention::RestUntil(until),
            Finding::HealthyForNow => Attention::Always,
            Finding::Unhealthy(unhealthy) => Attention::Hold(unhealthy),
            Finding::Broken(kind, unhealthy) => Attention::Broken(kind, unhealthy),
        }
    }

    /// Returns the patch that fails a broken node, unless it has to stay in service.
    fn fail(mut self, ctx: &Context<'_>, kind: FailureKind, unhealthy: &Unhealthy) -> Option<Request> {
        let may_cordon = may_cordon(ctx, self.node, &self.record, unhealthy);
        let is_canary = self.is_canary(ctx);
        let effect = self.record.see(Evidence::Broken { may_cordon }, ctx.now, |record, effect| {
            if effect == Effect::Cordon {
                write::failure::add_late(ctx, self.node, record, (kind, unhealthy), is_canary);
            }
        });
        (effect == Effect::Cordon).then(|| failed::leave_cordoned(ctx, self.node, &self.record))
    }

    fn is_canary(&self, ctx: &Context<'_>) -> bool {
        self.record.soaks.values().any(|soak| !soak.passed)
            || ctx.plans.iter().any(|known| known.observes(self.node))
    }
}

/// Notes the boot in which a node is unhealthy and left cordoned. Returns whether a person has uncordoned it in such a boot.
///
/// An uncordon accepts only a problem that was known. A machine that has recovered or rebooted meanwhile stays watched.
fn note_cordon(node: &Node, watch: &mut Watch) -> bool {
    let known = watch.left_in_boot.take();
    if watch.unhealthy_since.is_none() {
        return false;
    }
    let boot = Some(short(&node.boot_id));
    let is_accepted = boot == known && !keepers::is_cordoned(node);
    if keepers::is_left(node) {
        watch.left_in_boot = boot;
    }
    is_accepted
}

/// Returns the problem of a node that no plan waits for any more, and whose watch has not begun. It also returns the problem of a
/// watched node that has a new request, until the work of that request begins.
fn unattended(ctx: &Context<'_>, node: &Node, record: &NodeRecord) -> Option<Unhealthy> {
    let state = ctx.plan_named(&record.plan).and_then(|known| known.state.nodes.get(&node.name));
    let is_still_watched = record.watched_until.is_some() && record.is_in_work() && !record.begun;
    let is_awaited = state.is_some_and(NodeState::is_in_progress) && !is_still_watched;
    if is_awaited || !record.kind.is_some_and(WaitFor::restarts) {
        return None;
    }
    let health = Health::of(ctx, node, &record.baseline);
    Some(health.unhealthy(
        health.problem(ctx)?,
        as_stored(ctx.now).0,
        after(record.ordered_at, record.timeout),
    ))
}

/// Returns the patch that stores a record, unless the node has it. What the marks of a cordon say need not be stored.
fn store(node: &Node, stored: &NodeRecord, record: &NodeRecord) -> Option<Request> {
    let mut patch = Patch::of(node);
    if record.watch.is_some() && record.holds_plans() {
        patch.keep_autoscalers_away();
    }
    if stored == record && !record.is_stale && patch.is_empty() {
        return None;
    }
    let value = record.to_json();
    patch.annotate(names::MAINTENANCE, &value);
    Some(patch.into_request(NodeChange::Record { value }))
}

/// Whether a watched node may fail now. Otherwise it stays in service, and holds the plans.
fn may_cordon(ctx: &Context<'_>, node: &Node, record: &NodeRecord, unhealthy: &Unhealthy) -> bool {
    let failures = &ctx.found.failures;
    // Otherwise the retry of the first failed node would make the next one the first.
    if record.watch.as_ref().is_some_and(|watch| watch.undone)
        && recovery::awaits_retry(ctx, node, unhealthy.since)
    {
        return false;
    }
    let is_first = !failures.values().any(|other| other.plan == record.plan && other.stalls_a_plan());
    let has_room = node.unschedulable || failures.len() < ctx.cluster.node_count() / NODES_PER_CORDON;
    record.failure.is_some() || is_first || (has_room && !unhealthy.only_daemon_sets)
}
