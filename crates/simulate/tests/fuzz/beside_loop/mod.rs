//! Reboots the same cluster by the chart's plan, and by a plain loop of `kubectl drain` and reboot. No update is bad, so the plan has no
//! reason to do worse:
//!
//! 1. No workload is without a Ready pod for more than twice as long as under the loop, plus two minutes.
//! 2. If the loop finishes unharmed, the plan finishes too, and never asks for a person.
//!
//! These are all exceptions, with their rules in the manual:
//!
//! | exception | rule |
//! | --- | --- |
//! | The time for which a person has paused the plan is not counted. | `docs/reference/drainplan.md#suspend-a-plan`: a node in progress stays cordoned. |
//! | The second point does not apply if the loop has taken all pods of a workload with several replicas. | `docs/reference/drainplan.md#the-last-ready-pod`: the plan keeps the last Ready pod. |

mod script;
mod site;

use std::collections::BTreeMap;
use std::time::Duration;

use drainplan_model::api::DrainPlanStatus;
use script::Script;
use site::{PLAN, Site};

use crate::observer::Observer;
use crate::promises::Sight;
use crate::run::later;
use crate::verdict::Wrong;

/// How often the loop repeats an eviction, and the workloads are looked at.
const TICK: Duration = Duration::from_secs(5);
const PATCH_DAY: Duration = Duration::from_hours(5);
const MARGIN: Duration = Duration::from_mins(2);

/// What a patch day has cost.
#[derive(Default)]
struct Outcome {
    /// For how long each workload had no Ready pod.
    outages: BTreeMap<String, Duration>,
    /// Why a person had to act.
    call: Option<String>,
}

/// Compares so many clusters from a seed on. Returns a summary, or the seeds at which the plan does worse.
pub fn compare(first: u64, clusters: u64) -> Result<String, String> {
    let (mut by_plan, mut by_loop, mut unharmed) = (Duration::ZERO, Duration::ZERO, 0);
    let mut wrong = Vec::new();
    for seed in first..first + clusters {
        let again = format!("again: make simulate NAME=beside-loop CLUSTERS=1 SEED={seed} TRACE=chat");
        let (theirs, replicated) = with_loop(seed);
        let ours = with_plan(seed).map_err(|why| format!("FAILED {why}\n{again}"))?;
        for (workload, time) in &ours.outages {
            let other = theirs.outages.get(workload).copied().unwrap_or_default();
            if *time > other * 2 + MARGIN {
                wrong.push(format!(
                    "FAILED {workload} is down for {time:?}, and {other:?} under the loop\n{again}"
                ));
            }
        }
        if theirs.call.is_none() && !replicated.iter().any(|it| theirs.outages.contains_key(it)) {
            unharmed += 1;
            wrong.extend(ours.call.map(|why| format!("FAILED only the plan needs a person: {why}\n{again}")));
        }
        by_plan += ours.outages.values().sum::<Duration>();
        by_loop += theirs.outages.values().sum::<Duration>();
    }
    if unharmed == 0 && clusters > 1 {
        wrong.push(
            "FAILED the loop has never finished unharmed, so the second point was not tested".to_owned(),
        );
    }
    let summary = format!(
        "{clusters} clusters from seed {first} on: workloads were down for {} s under the plan, and {} s under the loop, which \
         finished {unharmed} unharmed",
        by_plan.as_secs(),
        by_loop.as_secs()
    );
    if wrong.is_empty() { Ok(summary) } else { Err(format!("{}\n{summary}", wrong.join("\n"))) }
}

/// Also returns the workloads that only an impatient drain takes down.
fn with_loop(seed: u64) -> (Outcome, Vec<String>) {
    let mut site = Site::draw(seed);
    let mut outcome = Outcome::default();
    let mut script = Script::new(site.begin_patch_day());
    let end = later(site.world.now(), PATCH_DAY);
    while site.world.now() < end {
        script.step(&mut site);
        site.act();
        site.world.run(later(site.world.now(), TICK));
        outcome.count(&site);
    }
    outcome.call = site.unfinished();
    (outcome, site.replicated())
}

fn with_plan(seed: u64) -> Result<Outcome, Wrong> {
    let mut site = Site::draw(seed);
    site.install_drainplan();
    let mut observer = Observer::new(Sight::Timely);
    let mut outcome = Outcome::default();
    site.begin_patch_day();
    let end = later(site.world.now(), PATCH_DAY);
    while site.world.now() < end {
        site.act();
        let until = later(site.world.now(), TICK);
        while site.world.step(until) {
            let facts = observer.look(&mut site.world)?;
            site.trace(&facts);
        }
        let plan = site.world.store().plan(PLAN).expect("the plan");
        if !plan.spec.suspend {
            outcome.count(&site);
        }
        outcome.call = outcome.call.or(plan.status.as_ref().and_then(blamed_node));
    }
    outcome.call = outcome.call.or(site.unfinished());
    observer.print_digest(&format!("site {seed}"));
    Ok(outcome)
}

/// Returns what a status says about a node that its update may have broken.
fn blamed_node(status: &DrainPlanStatus) -> Option<String> {
    let failed = status.stopped_by.first().map(|node| format!("{} has failed: {}", node.name, node.cause));
    let lost = status.notes.worse_nodes.iter().find(|node| node.lost_at.is_some());
    failed.or(lost.map(|node| format!("{} counts as lost", node.name)))
}

impl Outcome {
    fn count(&mut self, site: &Site) {
        for workload in site.without_ready_pod() {
            *self.outages.entry(workload).or_default() += TICK;
        }
    }
}
