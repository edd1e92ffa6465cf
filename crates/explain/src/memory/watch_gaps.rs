//! Times without a working watch, for example while the API server was down.
//!
//! No node can be drained then, so deadlines are extended by these times.

use jiff::{SignedDuration, Timestamp};

/// How many gaps are remembered.
const MAX_GAPS: usize = 100;

/// The gaps, oldest first. They do not overlap.
#[derive(Debug, Clone, Default)]
pub struct WatchGaps(Vec<(Timestamp, Timestamp)>);

impl WatchGaps {
    /// Records a gap that has ended.
    pub fn record(&mut self, mut from: Timestamp, until: Timestamp) {
        // Several watches fail together, and each reports its own gap.
        while let Some((earlier, _)) = self.0.pop_if(|(_, end)| *end >= from) {
            from = from.min(earlier);
        }
        if self.0.len() == MAX_GAPS {
            self.0.remove(0);
        }
        self.0.push((from, until));
    }

    /// Returns the total length of the gaps since a time.
    #[must_use]
    pub fn since(&self, start: Timestamp) -> SignedDuration {
        let spans = self.0.iter().filter(|(_, until)| *until > start);
        spans.map(|(from, until)| until.duration_since(start.max(*from))).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_overlapping_gaps_once() {
        let at = |second| Timestamp::from_second(second).unwrap();
        let mut gaps = WatchGaps::default();
        for (from, until) in [(10, 20), (100, 130), (95, 131), (120, 132)] {
            gaps.record(at(from), at(until));
        }
        for (start, seconds) in [(0, 47), (15, 42), (50, 37), (122, 10), (132, 0)] {
            assert_eq!(gaps.since(at(start)).as_secs(), seconds, "since {start}");
        }
        (0..1000).for_each(|hour| gaps.record(at(hour * 3600 + 200), at(hour * 3600 + 201)));
        assert_eq!(gaps.since(at(0)).as_secs(), i64::try_from(MAX_GAPS).unwrap());
    }
}
