//! When the scales of owners are read again.

use std::time::Duration;

use drainplan_model::cluster::Text;
use foldhash::HashMap;

/// How often a scale is read again that a decision waits for.
const PAUSE: Duration = Duration::from_secs(5);

/// When the scale of each owner was last read, by uid.
#[derive(Debug, Default)]
pub struct ScaleReads(HashMap<Text, Duration>);

impl ScaleReads {
    /// Records that a scale was read.
    pub fn add(&mut self, owner: Text, now: Duration) {
        self.0.retain(|_, read| *read + PAUSE > now);
        self.0.insert(owner, now);
    }

    /// Returns when to read a scale again that was read a moment ago.
    pub fn again(&self, owner: &str, now: Duration) -> Option<Duration> {
        self.0.get(owner).map(|read| *read + PAUSE).filter(|again| *again > now)
    }
}
