//! Lets all nodes of a pool drift, and records what the model of Karpenter does.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use drainplan_model::cluster::Text;
use jiff::Timestamp;

use super::causes::{self, Drainer, Overdue};
use super::limits::Limit;
use super::upgrade::Run;
use crate::forecast::answer::upgrade::{NodeResult, NodeUpgrade};
use crate::simulate::{Delay, Drift, Report};

/// Plays the upgrade until nothing changes any more.
pub fn run(run: &mut Run<'_>) -> Result<(), Limit> {
    let pool = run.pool;
    let time = |seconds: i64| Duration::from_secs(seconds.unsigned_abs());
    let drift = Drift {
        joins: Delay::After(time(pool.join)),
        at_once: (!pool.follows_budgets).then_some(run.trial.at_once),
        timeout: pool.strategy.timeout.map(time),
        pause: time(pool.strategy.pause),
    };
    let names: Vec<Text> = run.order().iter().map(|node| node.name.clone()).collect();
    run.world.drift_with(&names, drift);
    // When each drain has begun, and its result so far.
    let mut drains: BTreeMap<Text, (i64, NodeResult)> = BTreeMap::new();
    loop {
        if run.world.next_event_at().is_none() {
            let endless = run.world.end_endless_drains();
            if endless.is_empty() {
                break;
            }
            drains
                .iter_mut()
                .filter(|(node, _)| endless.contains(node))
                .for_each(|(_, it)| it.1 = NodeResult::Fails);
        }
        run.step(Timestamp::MAX)?;
        let now = run.seconds(run.world.now());
        for report in run.world.take_reports() {
            match report {
                Report::DrainBegan(node) => drop(drains.insert(node, (now, NodeResult::Replaced))),
                Report::Forces { node, began, pods, forced } => {
                    if let Some((_, result @ NodeResult::Replaced)) = drains.get_mut(&node) {
                        *result = NodeResult::Forced;
                    }
                    let seconds = now - run.seconds(began);
                    let overdue =
                        Overdue { node: &node, pods: &pods, left: &forced, seconds, by: Drainer::Karpenter };
                    causes::of_drain(&mut run.course.causes, run.before, run.world, &overdue);
                    for pod in &forced {
                        run.course.outages.force(run.world.store().cluster(), pod);
                    }
                }
                Report::DrainEnded(node) => {
                    let Some((began, result)) = drains.remove(&node) else { continue };
                    if !run.end_drain(&node, result, began, now) {
                        return Ok(());
                    }
                }
                Report::MachineEnded => run.course.ended = now,
            }
        }
    }
    leave_the_rest(run);
    Ok(())
}

/// Records the nodes that Karpenter has never taken, and why.
fn leave_the_rest(run: &mut Run<'_>) {
    let drained: BTreeSet<String> = run.course.nodes.iter().map(|node| node.name.clone()).collect();
    for node in run.order().iter().filter(|node| !drained.contains(&*node.name)) {
        causes::of_untouched(&mut run.course.causes, run.before, run.world, &node.name);
        let (name, result) = (node.name.to_string(), NodeResult::Untouched);
        run.course.nodes.push(NodeUpgrade { name, result, starts_after: None, ends_after: None });
    }
}
