//! The invariants of the architecture page, checked after every step against the true state of the cluster.
//!
//! A process cannot know events that its watches have not delivered. So "after a suspension" means: at the time of the
//! decision, the suspension was older than the oldest missing event ([`Process::behind_since`]). A process knows its
//! own writes at once.
//!
//! [`Process::behind_since`]: drainplan_simulate::simulate::Process::behind_since

mod budgets;
mod deadlines;
mod deadlock;
mod deletions;
mod evictions;
mod fastest;
mod gaps;
mod gates;
mod hooks;
mod machines;
mod maintenance;
mod moved;
mod neighbours;
mod nodes;
mod operators;
mod own_pod;
mod pace;
mod requests;
mod seen;
mod signals;
mod statuses;
mod surge;
mod windows;

use budgets::Budgets;
use deadlines::Deadlines;
use deadlock::Deadlocks;
use deletions::Deletions;
use drainplan_simulate::simulate::{TraceEvent, World};
use evictions::Evictions;
use gates::Gates;
use hooks::Hooks;
pub use machines::Machines;
use maintenance::Maintenance;
use moved::Moved;
use neighbours::Neighbours;
use nodes::Nodes;
use operators::Operators;
use own_pod::OwnPods;
use pace::Pace;
use requests::Requests;
use seen::Seen;
use signals::Signals;
use statuses::Statuses;
use surge::Surges;

use crate::observer::{Observer, describe};
use crate::promises::{self, Sight};
use crate::verdict::{Verdict, Violation, Wrong};

/// Checks all invariants after every step.
pub struct Checker {
    /// The version of the store at the last check.
    version: u64,
    budgets: Budgets,
    deadlines: Deadlines,
    deadlocks: Deadlocks,
    deletions: Deletions,
    evictions: Evictions,
    gates: Gates,
    pub machines: Machines,
    moved: Moved,
    maintenance: Maintenance,
    neighbours: Neighbours,
    nodes: Nodes,
    operators: Operators,
    hooks: Hooks,
    own_pods: OwnPods,
    pace: Pace,
    pub observer: Observer,
    requests: Requests,
    signals: Signals,
    statuses: Statuses,
    surges: Surges,
    pub seen: Seen,
    /// The last events, to find the cause of a violation.
    pub trace: Vec<String>,
    pub tracing: bool,
}

impl Checker {
    /// Creates the checks. All plans together may cordon at most `most_cordoned` nodes. Nothing but the controller changes an
    /// `undisturbed` cluster.
    pub fn new(world: &World, most_cordoned: Option<u32>, undisturbed: bool) -> Self {
        Self {
            version: 0,
            budgets: Budgets::default(),
            deadlines: Deadlines::default(),
            deadlocks: Deadlocks::default(),
            deletions: Deletions::default(),
            evictions: Evictions::default(),
            gates: Gates::default(),
            machines: Machines::new(world, false),
            moved: Moved::default(),
            maintenance: Maintenance::default(),
            neighbours: Neighbours::default(),
            nodes: Nodes::new(world),
            operators: Operators::default(),
            hooks: Hooks::default(),
            own_pods: OwnPods::default(),
            pace: Pace::new(most_cordoned),
            observer: Observer::new(Sight::Late),
            requests: Requests::default(),
            signals: Signals::default(),
            statuses: Statuses::default(),
            surges: Surges::new(undisturbed),
            seen: Seen::default(),
            trace: Vec::new(),
            tracing: false,
        }
    }

    /// Checks the result of the last step.
    pub fn look(&mut self, world: &mut World) -> Result<(), Violation> {
        let facts = world.take_trace();
        let verdict = self.judge(world, &facts);
        verdict.map_err(|Wrong(invariant, message)| Self::violation(world, invariant, message))
    }

    fn judge(&mut self, world: &World, facts: &[TraceEvent]) -> Verdict {
        // A plan also allows deletions while nothing in the cluster changes.
        self.deletions.follow(world);
        for fact in facts {
            if self.tracing {
                self.trace.extend(describe(world.now(), fact));
            }
            self.seen.count(world.now(), fact);
            self.observer.see(world, fact)?;
            self.evictions.judge(world, fact)?;
            self.budgets.judge(world, fact)?;
            self.moved.judge(world, fact)?;
            self.gates.judge(world, fact)?;
            self.nodes.judge(world, fact)?;
            self.neighbours.judge(world, fact)?;
            self.signals.judge(world, fact)?;
            self.operators.judge(world, fact)?;
            self.hooks.judge(world, fact)?;
            self.statuses.judge(world, fact)?;
            self.surges.judge(world, fact)?;
            self.deletions.judge(world, fact)?;
            self.maintenance.judge(world, fact)?;
            self.machines.judge(world, fact)?;
            gaps::judge(world, fact)?;
            windows::judge(world, fact)?;
            self.own_pods.judge(world, fact, &mut self.seen)?;
            self.pace.judge(world, fact)?;
            self.requests.judge(world, fact)?;
            self.deadlocks.judge(world, fact)?;
            self.deadlines.judge(world, fact)?;
        }
        if world.store().version() != self.version {
            self.version = world.store().version();
            self.budgets.count(world);
            self.evictions.follow(world);
            self.pace.follow(world);
            self.deadlocks.follow(world, &mut self.seen);
            self.surges.follow(world)?;
        }
        Ok(())
    }

    /// Checks the final state, when all plans have ended.
    pub fn look_at_the_end(&mut self, world: &World) -> Result<(), Violation> {
        let verdict = self.nodes.judge_the_end(world).and_then(|()| Surges::judge_the_end(world));
        let verdict = verdict.and_then(|()| self.hooks.judge_the_end());
        verdict.map_err(|Wrong(invariant, message)| Self::violation(world, invariant, message))
    }

    pub fn violation(world: &World, invariant: &'static str, message: String) -> Violation {
        Violation { invariant, message, at: world.now(), step: world.steps() }
    }
}

/// Returns the rules of all judges.
pub fn all_rules() -> Vec<&'static str> {
    [
        budgets::RULES,
        deadlines::RULES,
        deadlock::RULES,
        deletions::RULES,
        evictions::RULES,
        fastest::RULES,
        gaps::RULES,
        gates::RULES,
        hooks::RULES,
        machines::RULES,
        maintenance::RULES,
        moved::RULES,
        neighbours::RULES,
        nodes::RULES,
        operators::RULES,
        own_pod::RULES,
        pace::RULES,
        promises::RULES,
        requests::RULES,
        signals::RULES,
        statuses::RULES,
        surge::RULES,
        windows::RULES,
    ]
    .concat()
}
