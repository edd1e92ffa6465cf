//! The lines about waiting pods, where no live view is possible. Each wait is explained once.

use foldhash::HashSet;
use jiff::{SignedDuration, Timestamp};

use super::status::WaitingGroup;
use super::table::Table;
use crate::api::{DrainPlanStatus, Outlook};

/// How long pods wait before it is worth a line, if waiting may help. Most of these waits are over within moments.
const WORTH_A_LINE: SignedDuration = SignedDuration::from_secs(5);

/// The waits that were explained, by reason, budgets and outlook.
#[derive(Default)]
pub struct Waits(HashSet<(String, Vec<String>, Outlook)>);

impl Waits {
    /// Returns the lines about the waits that are new.
    pub fn explain_new(&mut self, status: &DrainPlanStatus, now: Timestamp, width: usize) -> String {
        let mut text = String::new();
        for group in WaitingGroup::all(status) {
            let Some(worst) = group.worst() else { continue };
            let is_short = worst.outlook != Outlook::NeverClears
                && group.since().is_some_and(|since| now.duration_since(since) < WORTH_A_LINE);
            if is_short || !self.0.insert((group.reason.to_owned(), group.budgets.clone(), worst.outlook)) {
                continue;
            }
            let mut table = Table::new(&[], width);
            table.sentence(&worst.message);
            text.extend([
                format!("waiting for {} ({}): {}\n", group.count(), group.reason, group.names()),
                table.render(),
            ]);
        }
        text
    }
}
