//! The time of a canary. Its health is that of any watched node.

use drainplan_model::api::{Canary, after};
use drainplan_model::cluster::{Node, Text};
use jiff::Timestamp;

use super::look::watch;
use super::write::record::watch_for;
use super::write::work::{self, Work};
use crate::planner::context::{Context, SoakEnd};
use crate::planner::maintenance::next::{Effect, Evidence};
use crate::planner::maintenance::record::{Failure, NodeRecord, Soak};
use crate::planner::stored::plan_state::{KnownPlan, NodeState};

/// Returns the canaries that are done, and that their plans wait for.
pub fn observed<'a>(
    ctx: &Context<'a>,
) -> impl Iterator<Item = (&'a KnownPlan, &'a Text, &'a NodeState)> + use<'a> {
    let plans = ctx.plans.iter().filter(|known| {
        known.is_active() && known.plan.spec.canary().is_some() && known.plan.spec.expects_return()
    });
    let nodes =
        plans.flat_map(|known| known.state.nodes.iter().map(move |(name, state)| (known, name, state)));
    nodes.filter(|(.., state)| state.is_observed() && state.was_done())
}

/// Gives a canary its soak if only a status knows of it, for example because its Node has registered again.
pub fn restore(
    ctx: &Context<'_>,
    node: &Node,
    record: &mut NodeRecord,
    known: &KnownPlan,
    state: &NodeState,
) {
    let name = known.plan.metadata.name.clone().unwrap_or_default();
    let Some(soak) = work::soak_of(&known.plan.spec, state) else { return };
    if record.is_in_work() || record.soaks.get(&name).is_some_and(|stored| stored.since >= soak.since) {
        return;
    }
    if record.plan.is_empty() {
        let work = Work { spec: &known.plan.spec, state, claim: &known.claim_for(state) };
        *record = work.end(ctx, node, None, (state.conclusion(), false));
    }
    if record.watch.is_none() {
        record.see(Evidence::Soaking, ctx.now, |record, effect| {
            if effect == Effect::WatchCanary {
                watch_for(ctx, node, record, soak.time);
            }
        });
    }
    record.soaks.insert(name, soak);
}

/// Advances the soaks of a node. Returns their ends, by plan.
pub fn follow(ctx: &Context<'_>, record: &mut NodeRecord) -> Vec<(String, SoakEnd)> {
    let mut soaks = std::mem::take(&mut record.soaks);
    let mut ends = Vec::new();
    for (plan, soak) in &mut soaks {
        if !soak.passed
            && let Some(known) = ctx.plan_named(plan)
        {
            soak.time = known.plan.spec.canary().map_or_default(Canary::soak);
        }
        let end = match passes_at(record, soak) {
            _ if soak.passed => SoakEnd::Passed,
            Some(at) if ctx.waits_until(at) => SoakEnd::At(at),
            Some(_) => SoakEnd::Passed,
            None => SoakEnd::Unknown,
        };
        soak.passed = end == SoakEnd::Passed;
        ends.push((plan.clone(), end));
    }
    record.soaks = soaks;
    ends
}

/// Returns when a canary passes if it stays healthy. Its soak begins anew after each restart, and each time that it was worse.
fn passes_at(record: &NodeRecord, soak: &Soak) -> Option<Timestamp> {
    if record.is_in_work() || record.failure.as_ref().is_some_and(Failure::needs_cordon) {
        return None;
    }
    // Only a person ends the watch before the soak.
    let Some(watch) = record.watch.as_ref() else { return Some(Timestamp::MIN) };
    if watch.unhealthy_since.is_some() {
        return None;
    }
    let setbacks = watch.pods.values().filter_map(|pod| pod.crashed_at).chain(watch.recovered_at);
    let mut since = setbacks.fold(soak.since, Timestamp::max);
    if watch::crashes(watch) == 0 {
        // Crashes soon fail the node, but daily rollouts could renew a long soak for ever.
        since = since.min(after(soak.since, record.timeout));
    }
    Some(after(since, soak.time))
}
