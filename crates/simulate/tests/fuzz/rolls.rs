//! A NodePool gets a new image, and a plan says when the model of Karpenter replaces each node. These promises hold beside those of
//! `promises.rs`, also if the controller crashes:
//!
//! 1. While the window is closed or the plan is suspended, Karpenter takes no node.
//! 2. A good image reaches all nodes, and the plan itself evicts no pod.
//! 3. After the first node with a bad image has joined, only the old nodes in progress are lost, and the status names the cause.
//! 4. A revert heals the pool without a command, also outside of the window.
//! 5. A deleted plan leaves no hold.

use std::collections::BTreeSet;
use std::time::Duration;

use drainplan_model::api::{DrainPlanStatus, StallReason, names};
use drainplan_model::cluster::{NODE_POOL, Node, Text};
use drainplan_planner::planner::Settings;
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, NodeSetup, OwnerKind, PlanEdit, ScenarioStep, Timing, TraceEvent, WorkloadSetup,
    World,
};
use jiff::Timestamp;
use serde_json::json;

use crate::chance::Chance;
use crate::observer::{Observer, chat};
use crate::promises::Sight;
use crate::run::{START, later};
use crate::scenario::plan;

const PLAN: &str = "images";
const JOINS: Delay = Delay::After(Duration::from_secs(45));
/// The window opens so long after the start, and stays open for so long.
const HOURS: Duration = Duration::from_hours(3);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Image {
    Good,
    NeverJoins,
    BreaksDaemonSet,
}

struct Roll {
    world: World,
    observer: Observer,
    chance: Chance,
    image: Image,
    /// How many nodes the plan and the NodePool allow at once.
    pace: usize,
    /// The nodes with the first image, and all nodes that were ever seen.
    old: BTreeSet<Text>,
    seen: BTreeSet<Text>,
    /// The nodes with a bad image.
    bad: BTreeSet<Text>,
    /// How many old nodes there were when the first of them joined.
    old_at_first_bad: Option<usize>,
    /// All that the status has said.
    said: BTreeSet<String>,
}

/// Rolls so many pools from a seed on. Returns a summary, or the first seed that breaks a promise.
pub fn run(first: u64, pools: u64) -> Result<String, String> {
    let mut stopped = 0;
    for seed in first..first + pools {
        let mut roll = Roll::draw(seed);
        let image = roll.image;
        roll.judge().map_err(|why| {
            format!(
                "FAILED {image:?}: {why}\n{:#?}\nagain: make simulate NAME=karpenter CLUSTERS=1 SEED={seed} TRACE=chat",
                roll.problems()
            )
        })?;
        stopped += usize::from(!roll.bad.is_empty());
    }
    if stopped == 0 && pools > 10 {
        return Err("FAILED no node with a bad image has joined".to_owned());
    }
    Ok(format!("{pools} pools from seed {first} on; in {stopped} of them a new node has stopped the roll"))
}

fn ensure(holds: bool, why: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(why.to_owned()) }
}

impl Roll {
    fn draw(seed: u64) -> Self {
        let mut chance = Chance::new(seed);
        let mut world = World::new(START, Timing::default(), Settings::default(), seed);
        let nodes = chance.int(4, 7);
        for number in 0..nodes {
            let mut node = NodeSetup::new(&format!("old-{number}"), "default", 4);
            node.labels.push((NODE_POOL.to_owned(), "default".to_owned()));
            world.add_node(&node);
        }
        let mut logs =
            WorkloadSetup { kind: OwnerKind::DaemonSet, ..WorkloadSetup::deployment("system", "logs", 1) };
        logs.template.requests = 0;
        let mut web =
            WorkloadSetup::deployment("shop", "web", nodes * if chance.percent(70) { 4 } else { 2 });
        web.template.ready = Delay::After(chance.millis(1000, 20_000));
        web.template.empty_dir = chance.percent(30);
        world.add_workload(logs);
        world.add_workload(web);
        if chance.percent(70) {
            world.add_budget(&BudgetSetup::max_unavailable("shop", "web", chance.int(1, 3)));
        }
        world.drift(&[], JOINS, 1);
        world.add_process();
        let image =
            *chance.pick(&[Image::Good, Image::NeverJoins, Image::BreaksDaemonSet]).expect("an image");
        let old: BTreeSet<Text> = world.store().cluster().nodes().map(|node| node.name.clone()).collect();
        let pace = if chance.percent(70) { 1 } else { 2 };
        let (observer, seen) = (Observer::new(Sight::Timely), old.clone());
        Self {
            world,
            observer,
            chance,
            image,
            pace,
            old,
            seen,
            bad: BTreeSet::new(),
            old_at_first_bad: None,
            said: BTreeSet::new(),
        }
    }

    fn judge(&mut self) -> Result<(), String> {
        let (opens, all) = (later(START, HOURS), self.old.len());
        let schedule = opens.strftime("%M %H * * *").to_string();
        let mut spec = json!({
            "nodes": {"selector": {"matchLabels": {NODE_POOL: "default"}}, "when": [{"label": names::REPLACEMENT_REQUIRED}]},
            "repeat": "WhenNeeded",
            "windows": [{"schedule": schedule, "duration": "3h"}],
            "pace": {"maxConcurrentNodes": self.pace},
            "timeouts": {"maintenance": "10m"},
            "pods": {"rules": [{"podSelector": {"matchLabels": {"app": "web"}}, "allow": ["EmptyDir"]}]},
            "afterDrain": {"waitFor": "Replacement"},
        });
        let has_canary = self.chance.percent(40);
        if has_canary {
            spec["pace"]["canary"] = json!({"soak": "10m"});
        }
        self.world.apply(ScenarioStep::CreatePlan(Box::new(plan(PLAN, &spec))));
        self.run_until(later(START, Duration::from_mins(5)))?;
        let joins = if self.image == Image::NeverJoins { Delay::Never } else { JOINS };
        self.world.drift(&Vec::from_iter(self.old.clone()), joins, self.pace);
        self.run_until(opens - Duration::from_secs(1))?;
        ensure(
            self.old_nodes() == all && self.all(|node| !node.has_removal_taint()),
            "Karpenter has not waited for the window",
        )?;

        for _ in 0..self.chance.number(0, 3) {
            let at = later(opens, self.chance.millis(0, 600_000));
            self.world.schedule(at, ScenarioStep::Crash(0, self.chance.millis(1000, 20_000)));
        }
        if self.chance.percent(15) {
            return self.judge_deletion(opens);
        }
        if self.image == Image::Good && self.chance.percent(40) {
            self.judge_suspension(opens)?;
        }
        // A revert may also come after the window.
        let until = later(opens, if self.chance.percent(50) { HOURS * 2 / 3 } else { HOURS * 2 });
        self.run_until(until)?;
        match self.image {
            Image::Good => ensure(self.old_nodes() == 0, "old nodes are left")?,
            Image::NeverJoins => {
                ensure(
                    self.said.iter().any(|text| text.contains("NodeClaim new-")),
                    "no status has named the NodeClaim",
                )?;
            }
            Image::BreaksDaemonSet => {
                let lost = self.old_at_first_bad.ok_or("no new node has joined")? - self.old_nodes();
                ensure(
                    lost <= if has_canary { 1 } else { self.pace },
                    &format!("{lost} old nodes were lost"),
                )?;
                let is_stalled = self.status().stall() == Some(StallReason::NewNodeUnhealthy);
                ensure(
                    is_stalled && self.problems().iter().any(|text| text.contains("system/logs")),
                    "the status lacks the cause",
                )?;
            }
        }
        self.judge_revert()
    }

    fn judge_suspension(&mut self, opens: Timestamp) -> Result<(), String> {
        let at = later(opens, Duration::from_mins(12));
        let pause = later(opens, self.chance.millis(0, 300_000));
        self.run_until(pause)?;
        self.world.apply(ScenarioStep::EditPlan(PLAN.to_owned(), PlanEdit::Suspend(true)));
        // The node that Karpenter has taken goes on, and so may one that it takes while the controller is down.
        self.run_until(at)?;
        let before = self.old_nodes();
        self.run_until(later(at, Duration::from_mins(20)))?;
        ensure(
            self.old_nodes() == before && self.all(|node| !node.unschedulable),
            "the suspension has not stopped the roll",
        )?;
        self.world.apply(ScenarioStep::EditPlan(PLAN.to_owned(), PlanEdit::Suspend(false)));
        Ok(())
    }

    fn judge_revert(&mut self) -> Result<(), String> {
        let old = self.old_nodes();
        self.image = Image::Good;
        self.world.drift(&Vec::from_iter(self.bad.clone()), JOINS, self.pace);
        self.run_until(later(self.world.now(), Duration::from_mins(30)))?;
        ensure(self.old_nodes() == old, "an old node was lost after the revert")?;
        ensure(self.all(|node| !self.bad.contains(&node.name)), "a bad node is left")?;
        ensure(
            self.all(|node| !node.unschedulable && !node.needs_replacement() && !has_hold(node)),
            "a node is not back in service",
        )?;
        ensure(
            self.status().problems().iter().all(|problem| !problem.is_error()),
            "the status still has an error",
        )
    }

    fn judge_deletion(&mut self, opens: Timestamp) -> Result<(), String> {
        let at = later(opens, self.chance.millis(0, 600_000));
        self.run_until(at)?;
        self.world.apply(ScenarioStep::DeletePlan(PLAN.to_owned()));
        while self.world.store().plan(PLAN).is_some() {
            ensure(self.world.now() < later(at, Duration::from_mins(15)), "the plan is not deleted")?;
            self.run_until(later(self.world.now(), Duration::from_millis(100)))?;
        }
        ensure(
            self.all(|node| !has_hold(node) && !node.unschedulable),
            "the plan has left a hold or a cordon",
        )
    }

    fn run_until(&mut self, until: Timestamp) -> Result<(), String> {
        while self.world.step(until) {
            for fact in self.observer.look(&mut self.world).map_err(|wrong| wrong.to_string())? {
                if let TraceEvent::StatusWritten { before, plan, .. } = &fact {
                    let evicted = plan.status.as_ref().and_then(|status| status.pod_counts.as_ref());
                    ensure(evicted.is_none_or(|counts| counts.evicted == 0), "the plan has evicted a pod")?;
                    self.said.extend(self.problems());
                    if let Some(before) = before
                        && std::env::var_os("TRACE").is_some()
                    {
                        for notice in chat(before, plan) {
                            println!("{} {}: {}", self.world.now(), notice.verb, notice.sentence);
                        }
                    }
                }
            }
            self.install_image();
        }
        Ok(())
    }

    /// Breaks the DaemonSet's pod on each node that has joined with the bad image.
    fn install_image(&mut self) {
        for node in self.world.store().cluster().nodes() {
            if self.seen.insert(node.name.clone()) && self.image == Image::BreaksDaemonSet {
                self.bad.insert(node.name.clone());
            }
        }
        if !self.bad.is_empty() {
            self.old_at_first_bad = self.old_at_first_bad.or(Some(self.old_nodes()));
        }
        for name in &self.bad {
            if self.world.store().cluster().pods_on(name).any(|pod| pod.stays() && pod.ready) {
                self.world.apply(ScenarioStep::SetNodePodsBroken(name.to_string(), true));
            }
        }
    }

    fn old_nodes(&self) -> usize {
        self.old.iter().filter(|name| self.world.store().cluster().node(name).is_some()).count()
    }

    fn all(&self, holds: impl Fn(&Node) -> bool) -> bool {
        self.world.store().cluster().nodes().all(|node| holds(node))
    }

    fn status(&self) -> DrainPlanStatus {
        self.world.store().plan(PLAN).and_then(|plan| plan.status.clone()).unwrap_or_default()
    }

    fn problems(&self) -> Vec<String> {
        self.status()
            .problems()
            .iter()
            .map(|problem| format!("{}: {}", problem.reason, problem.to_message().whole()))
            .collect()
    }
}

fn has_hold(node: &Node) -> bool {
    [names::HELD_BY, names::DO_NOT_DISRUPT].iter().any(|key| node.annotations.contains_key(*key))
}
