//! One round of the container: it reads the files of the agent, decides, and writes its own files.

use std::io::{ErrorKind, Result};
use std::path::Path;
use std::time::{Duration, Instant};

use super::decision::{self, Facts, Order, Step};
use super::probe;
use super::system::{Attempt, Need, System};
use crate::controller::reboot_agent::shared::{
    self, ASKED, BUSY, DECLINED, ORDERED, REBOOT, REQUIRED, UNKNOWN,
};

/// The file in the state which says that a reboot has begun, and when.
pub const BEGUN: &str = "rebooting";
const UNANSWERED: &str = "the sentinel has not answered yet";
const OVERDUE: Duration = Duration::from_mins(10);

pub struct Rounds<'a> {
    shared: &'a Path,
    state: &'a Path,
    interval: Duration,
    next_look: Option<Instant>,
    was_asked: bool,
    /// The problems of the last look.
    found: Vec<String>,
    /// The problem of the last attempt to reboot.
    refused: Option<String>,
    reported: String,
}

impl<'a> Rounds<'a> {
    pub fn new(shared: &'a Path, state: &'a Path, interval: Duration) -> Self {
        Self {
            shared,
            state,
            interval,
            next_look: None,
            was_asked: false,
            found: vec![UNANSWERED.to_owned()],
            refused: None,
            reported: UNANSWERED.to_owned(),
        }
    }

    pub fn next(&mut self, machine: &mut impl System, now: impl Fn() -> Instant) -> Result<()> {
        let is_asked = self.has(ASKED);
        if !is_asked {
            shared::set(self.shared, DECLINED, false)?;
        }
        if (is_asked && !self.was_asked) || self.next_look.is_none_or(|at| now() >= at) {
            // A command may take minutes.
            self.report()?;
            self.look(machine, is_asked)?;
            // Counted from the end, so that a slow command does not run all the time.
            self.next_look = Some(now() + self.interval);
            self.report()?;
        }
        self.was_asked = is_asked;
        self.follow_order(machine)?;
        self.report()
    }

    fn has(&self, file: &str) -> bool {
        self.shared.join(file).symlink_metadata().is_ok()
    }

    fn look(&mut self, machine: &mut impl System, is_asked: bool) -> Result<()> {
        let (need, problems) = machine.look();
        self.found = problems;
        if need == Need::Unknown {
            return Ok(());
        }
        shared::set(self.shared, REQUIRED, need == Need::Yes)?;
        shared::set(self.shared, DECLINED, need == Need::No && is_asked)?;
        shared::set(self.shared, UNKNOWN, false)
    }

    fn follow_order(&mut self, machine: &mut impl System) -> Result<()> {
        let order = match (self.has(REBOOT), self.has(ORDERED)) {
            (true, _) => Order::Recorded,
            (false, true) => Order::Announced,
            (false, false) => Order::None,
        };
        let facts = Facts {
            order,
            needs_reboot: self.has(REQUIRED),
            has_begun: self.state.join(BEGUN).exists(),
            obstacles: if order == Order::None { Vec::new() } else { machine.obstacles() },
        };
        match decision::next(&facts) {
            Step::Idle => shared::write(self.shared, BUSY, ""),
            Step::Reset => {
                self.refused = None;
                shared::set(self.state, BEGUN, false)?;
                shared::write(self.shared, BUSY, "")
            }
            Step::Delay(why) => {
                shared::write(self.shared, BUSY, &why)?;
                shared::set(self.shared, REBOOT, false)
            }
            Step::Allow => shared::set(self.shared, BUSY, false),
            Step::Reboot => self.reboot(machine),
            Step::Wait => shared::set(self.shared, REBOOT, false),
        }
    }

    fn reboot(&mut self, machine: &mut impl System) -> Result<()> {
        shared::set(self.shared, BUSY, false)?;
        // The agent takes its request back by removing the same file, and only one of the two can succeed.
        match std::fs::remove_file(self.shared.join(REBOOT)) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            result => result?,
        }
        // Written first, because the shutdown may end this container before the command returns.
        shared::set(self.state, BEGUN, true)?;
        tracing::info!("rebooting the machine");
        self.refused = match machine.reboot() {
            Attempt::Begun => None,
            Attempt::Hangs(problem) => Some(problem),
            Attempt::Failed(problem) => {
                shared::set(self.state, BEGUN, false)?;
                Some(problem)
            }
        };
        Ok(())
    }

    /// Writes the problems for the probe, and new ones into the log too.
    fn report(&mut self) -> Result<()> {
        let mut problems: Vec<&str> = self.found.iter().chain(&self.refused).map(String::as_str).collect();
        if self.state.join(BEGUN).metadata().is_ok_and(|file| probe::age(&file) > OVERDUE) {
            problems.push("the machine has not rebooted ten minutes after the reboot command; delete this pod to try again");
        }
        let text = problems.join("\n");
        if text != self.reported {
            for problem in problems {
                tracing::warn!("{problem}");
            }
            self.reported = text;
        }
        shared::write(self.state, probe::MACHINE, &self.reported)
    }
}
