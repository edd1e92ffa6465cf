//! The year: the shipped plans run together for 52 weeks, and a person does only what their chat messages say.
//!
//! The invariants of the fuzzer say what must never happen. The year also checks that the work gets done.

pub mod cluster;
mod fine;
mod happenings;
mod judge;
mod kernels;
mod mishaps;
mod person;
mod rules;
mod windows;

use drainplan_model::api::{NodePhase, PlanPhase, names};
use drainplan_simulate::simulate::{TraceEvent, World};
use happenings::{DAY, Happening, Year};
use jiff::{SignedDuration, Timestamp};
use judge::{Figures, Judge};

use crate::observer::{Observer, chat, describe};
use crate::promises::{self, Sight};
use crate::verdict::{Verdict, Wrong};

/// For so long the clock runs as usual before it may jump again.
const AWAKE: SignedDuration = SignedDuration::from_secs(45);
/// A run with so many weeks must have tested each rule.
const LONG_RUN: u64 = 10 * 52;

/// Simulates years from a seed on. Returns their figures, or the first broken promise.
pub fn run(first: u64, years: u64, weeks: u64) -> Result<String, String> {
    let mut figures = Figures::default();
    for seed in first..first + years {
        let mut year = Year::new(seed, weeks);
        let mut observer = Observer::new(Sight::Timely);
        play(&mut year, &mut observer, &mut Judge::new(&mut figures)).map_err(
            |Wrong(promise, message)| {
                format!(
                    "{promise}: {message} (at {}; make simulate NAME=year YEARS=1 WEEKS={weeks} SEED={seed} TRACE=chat)",
                    year.world.now()
                )
            },
        )?;
        observer.print_digest(&format!("year {seed}"));
    }
    let rules = crate::coverage::table(&[rules::RULES, promises::RULES].concat(), years * weeks >= LONG_RUN)?;
    Ok(format!("{years} times {weeks} weeks from seed {first} on keep the promises\n{figures}\n{rules}"))
}

fn play(year: &mut Year, observer: &mut Observer, judge: &mut Judge<'_>) -> Verdict {
    while year.world.now() < year.end {
        year.let_happen();
        let until = year.world.now() + AWAKE;
        let mut is_active = true;
        while is_active {
            is_active = year.world.step(until);
            for fact in observer.look(&mut year.world)? {
                follow(year, judge, &fact)?;
            }
        }
        judge.look(year)?;
        let mut next = next_announced(&year.world);
        for (plan, window) in windows::coming(year) {
            let eve = window.opens - windows::EVE;
            if year.world.now() < eve {
                next = next.min(eve);
            } else {
                judge.fine.ask(year, &plan, window);
                year.start_backup();
                next = next.min(window.opens);
            }
        }
        let next = next.min(year.next_happening());
        year.world.skip_to(next);
    }
    Ok(())
}

fn follow(year: &mut Year, judge: &mut Judge<'_>, fact: &TraceEvent) -> Verdict {
    if year.trace == "all"
        && let Some(line) = describe(year.world.now(), fact)
    {
        println!("{line}");
    }
    judge.fact(year, fact)?;
    year.follow(fact);
    let TraceEvent::StatusWritten { before: Some(before), plan, .. } = fact else { return Ok(()) };
    let name = plan.metadata.name.as_deref().expect("a name");
    for notice in chat(before, plan) {
        year.log(|| format!("{name} {}: {}", notice.verb, notice.sentence));
        judge.message(year, plan, &notice)?;
        if notice.verb == "has completed" {
            year.risk_power_cut();
        }
        for action in person::reads(&notice) {
            // The cause is corrected before an uncordon lets the plan go on.
            let is_uncordon = matches!(action, Happening::Repair(_));
            year.after(DAY + SignedDuration::from_mins(is_uncordon.into()), action);
        }
    }
    Ok(())
}

/// Returns the next time at which a status says that its plan acts. The controller would decide every 30 s until then.
fn next_announced(world: &World) -> Timestamp {
    let mut records =
        world.store().cluster().nodes().filter_map(|node| node.annotations.get(names::MAINTENANCE));
    let has_unhealthy =
        records.any(|record| ["healthySince", "\"stable\""].iter().any(|key| record.contains(key)));
    let mut next = world.now() + if has_unhealthy { SignedDuration::from_mins(10) } else { DAY };
    for status in world.store().plans().filter_map(|plan| plan.status.as_ref()) {
        let needs = status.needs.iter().flat_map(|needs| &needs.nodes).map(|need| &need.until);
        let waits = status.waiting_for.iter().flat_map(|wait| [&wait.until, &wait.fails_at]);
        let draining = status.nodes.iter().filter(|node| node.phase == NodePhase::Draining);
        let deadlines = draining.map(|node| &node.deadline);
        let times = needs.chain(waits).chain(deadlines).chain([&status.next_window]).flatten().map(|at| at.0);
        next = times.fold(next, Timestamp::min);
        if status.phase == Some(PlanPhase::Running) {
            let is_in_maintenance = status.node_counts.as_ref().is_some_and(|counts| counts.maintenance > 0);
            next = next.min(world.now() + SignedDuration::from_mins(if is_in_maintenance { 0 } else { 4 }));
        }
    }
    next
}
