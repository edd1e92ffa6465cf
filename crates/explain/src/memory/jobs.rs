//! What was last seen of the Jobs of plans.

use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

/// The state of a Job, as the response to a request shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum JobView {
    /// The Job exists, and was never started.
    Created {
        namespace: String,
        uid: String,
        /// Whether its pod is bound to the drained node.
        is_on_node: bool,
    },
    /// The Job has not ended. The text says why its pod does not run.
    Running(Option<String>),
    Succeeded,
    /// It has succeeded with the termination message `complete`.
    Complete,
    /// `how` has the exit code. `is_cut_off`: a signal or a shutdown has ended the pod, not its program.
    Failed {
        how: String,
        is_cut_off: bool,
    },
    /// It has ended for good, and none of its containers has ever started. The text says why.
    NotStarted(String),
    /// Somebody has deleted the Job.
    Deleted,
    /// The Job is gone, or has ended and will be removed.
    Settled,
    /// The Job is being deleted, and its pod may still run.
    Stopping,
    /// The request has failed, with this error.
    Unknown(String),
}

/// The last view of each Job and its time, by the name of the Job.
#[derive(Debug, Clone, Default)]
pub struct JobViews(HashMap<String, (Timestamp, JobView)>);

impl JobViews {
    /// Returns the last view of a Job.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&JobView> {
        self.0.get(name).map(|(_, view)| view)
    }

    /// Returns the time of that view.
    #[must_use]
    pub fn seen_at(&self, name: &str) -> Option<Timestamp> {
        self.0.get(name).map(|(at, _)| *at)
    }

    /// Records a view.
    pub fn record(&mut self, name: String, view: JobView, now: Timestamp) {
        self.0.insert(name, (now, view));
    }

    /// Forgets the Jobs that no plan has asked for in ten minutes.
    pub(super) fn expire(&mut self, now: Timestamp) {
        self.0.retain(|_, (at, _)| now.duration_since(*at) < SignedDuration::from_mins(10));
    }
}
