//! The rules of `nodes.when` that concern other fields of the spec too.

use super::signals::{ENDLESS, NO_SIGNALS};
use super::{DrainPlanSpec, Repeat};

/// The most entries of `nodes.when`.
const MAX_SIGNALS: usize = 10;

impl DrainPlanSpec {
    /// Returns what is wrong with `nodes.when`. The schema refuses the same, but a plan in a file has not passed the schema.
    #[must_use]
    pub fn signal_problem(&self) -> Option<String> {
        let mut signals = self.nodes.when.iter().enumerate();
        let problem =
            signals.find_map(|(index, signal)| Some(format!("nodes.when[{index}]: {}", signal.problem()?)));
        let is_endless = self.repeat == Some(Repeat::WhenNeeded)
            && self.nodes.when.is_empty()
            && self.target_version().is_none();
        problem
            .or_else(|| {
                (self.nodes.when.len() > MAX_SIGNALS)
                    .then(|| format!("nodes.when has more than {MAX_SIGNALS} entries"))
            })
            .or_else(|| is_endless.then(|| ENDLESS.to_owned()))
            .or_else(|| {
                (self.nodes.max_signalled.is_some() && !self.nodes.watches_faults() && !self.is_standing())
                    .then(|| NO_SIGNALS.to_owned())
            })
    }
}
