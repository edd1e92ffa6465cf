//! Plays an upgrade in which a whole pool takes the place of another one: blue-green, or a pool that Terraform deletes.
//!
//! With two batches and a soak of an hour, the new nodes join after 180 s, and all old nodes are cordoned. The first batch is drained
//! until 300 s, and the second until 420 s. All old machines end at 4,020 s.

use drainplan_model::cluster::Text;

use super::cloud::Cloud;
use super::drain::Drain;
use super::limits::Limit;
use super::upgrade::Run;
use crate::forecast::answer::objects::ObjectName;
use crate::forecast::question::pool::seconds;
use crate::forecast::question::strategies::LONGEST;
use crate::forecast::question::strategy::{AtLimit, Successor};

struct Upgrade<'u, 'r> {
    cloud: Cloud<'u, 'r>,
    /// In the order in which they ask for evictions.
    drains: Vec<(Text, Drain)>,
}

/// Plays the upgrade to its end.
pub fn run(run: &mut Run<'_>, successor: Successor, soak: i64) -> Result<(), Limit> {
    let (nodes, at_once, strategy) = (run.order(), run.trial.at_once, &run.pool.strategy);
    let Some(cloud) = Cloud::new(run) else { return Ok(()) };
    let mut upgrade = Upgrade { cloud, drains: Vec::new() };
    let timeout = strategy.timeout.unwrap_or_default();
    let is_lenient = strategy.at_limit == AtLimit::GoesOn;

    if successor == Successor::Before {
        upgrade.add_pool()?;
    }
    upgrade.cloud.cordon_all();
    for batch in nodes.chunks(at_once.max(1)) {
        let (began, is_latest_first) = (upgrade.cloud.now, upgrade.cloud.is_latest_first());
        for node in batch {
            let drain =
                upgrade.cloud.begin_drain(&node.name, if is_lenient { seconds(LONGEST) } else { timeout });
            let place = if is_latest_first { 0 } else { upgrade.drains.len() };
            upgrade.drains.splice(place..place, drain.map(|drain| (node.name.clone(), drain)));
        }
        if !(is_lenient && is_latest_first) {
            let is_of_batch = |(name, _): &(Text, Drain)| batch.iter().any(|node| node.name == *name);
            upgrade.drain(began + timeout, |drains| !drains.iter().any(is_of_batch))?;
        }
        upgrade.wait(strategy.pause)?;
        if !upgrade.cloud.goes_on {
            return Ok(());
        }
    }
    upgrade.wait(soak)?;
    for (node, drain) in std::mem::take(&mut upgrade.drains) {
        upgrade.cloud.end_drain(&node, &drain);
    }
    for node in nodes {
        upgrade.cloud.end_machine(&node.name);
    }
    if successor == Successor::After {
        upgrade.add_pool()?;
        upgrade.cloud.run.course.ended = upgrade.cloud.now;
    }
    while upgrade.cloud.goes_on
        && let Some(next) = upgrade.cloud.next_change()
    {
        upgrade.cloud.pass_time(next)?;
    }
    if successor == Successor::Never {
        let cluster = run.world.store().cluster();
        let new = run
            .world
            .unplaced()
            .filter(|pod| !pod.stays() && run.before.pod(&pod.key()).is_none_or(|old| old.node.is_some()));
        run.course.stranded = new.map(|pod| ObjectName::of_workload(cluster, pod)).collect();
    }
    Ok(())
}

impl Upgrade<'_, '_> {
    fn add_pool(&mut self) -> Result<(), Limit> {
        for node in self.cloud.run.order() {
            self.cloud.order_replacement(node);
        }
        self.cloud.await_nodes()
    }

    fn wait(&mut self, time: i64) -> Result<(), Limit> {
        if time == 0 { Ok(()) } else { self.drain(self.cloud.now + time, |_| false) }
    }

    /// Lets the drains go on until a second, or until those that are left no longer matter.
    fn drain(&mut self, until: i64, is_done: impl Fn(&[(Text, Drain)]) -> bool) -> Result<(), Limit> {
        loop {
            self.drains.retain_mut(|(node, drain)| self.cloud.advance_drain(node, drain));
            let cloud = &mut self.cloud;
            if cloud.now >= until || !cloud.goes_on || is_done(&self.drains) {
                return Ok(());
            }
            let of_drains = self.drains.iter().map(|(_, drain)| drain.next_step(cloud.run.world, cloud.now));
            cloud.pass_time(of_drains.chain(cloud.next_change()).fold(until, i64::min))?;
        }
    }
}
