//! One thing goes wrong on a patch day, and nobody answers drainplan. The outcome is judged with what only the simulation knows: how many
//! nodes a bad update has reached, and whether a person is needed although nothing is broken any more.

mod day;
mod incident;

use std::fmt::Write as _;

use day::Day;
use incident::Incident;

use crate::observer::Observer;
use crate::promises::Sight;

/// Plays each incident with so many seeds. Returns a table of the outcomes, as an error if one is wrong.
pub fn run(first: u64, seeds: u64) -> Result<String, String> {
    let mut table = format!("{seeds} days of each incident, from seed {first} on\n");
    table += "incident                most nodes harmed   days that need a person in vain";
    let mut wrong = String::new();
    let only = std::env::var("ONLY").unwrap_or_default();
    for incident in Incident::ALL.into_iter().filter(|it| format!("{it:?}").contains(&only)) {
        let name = format!("{incident:?}");
        let (mut most, mut in_vain) = (0, 0);
        for seed in first..first + seeds {
            let again = format!("make simulate NAME=incidents DAYS=1 SEED={seed} ONLY={name} TRACE=chat");
            let mut observer = Observer::new(Sight::Timely);
            let outcome = Day::new(incident, seed)
                .play(&mut observer)
                .map_err(|why| format!("{why}\nagain: {again}"))?;
            observer.print_digest(&format!("{name} {seed}"));
            let needs_person_in_vain = !incident.lasts() && !outcome.is_finished;
            most = outcome.harmed.max(most);
            in_vain += usize::from(needs_person_in_vain);
            if outcome.harmed > incident.limit()
                || needs_person_in_vain
                || (incident.lasts() && !outcome.is_stalled)
            {
                let _ = write!(wrong, "\nwrong: {again}");
            }
        }
        if most < incident.limit() {
            let _ = write!(wrong, "\n{name} has never shown its harm, so it has tested nothing");
        }
        let _ = write!(table, "\n{name:<23} {most:>17} {in_vain:>33}");
    }
    if wrong.is_empty() { Ok(table) } else { Err(table + &wrong) }
}
