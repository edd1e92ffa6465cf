//! How long the pods of a workload take to start and to stop.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use drainplan_model::cluster::{Cluster, Pod, PreStop, Text};
use foldhash::HashMap;
use jiff::Timestamp;

use super::plan::Assumptions;
use super::start_times::StartTimes;
use crate::simulate::{Extremes, PodTimes};

/// How long an operator takes to move a pod.
const OPERATOR: Duration = Duration::from_mins(1);
/// How long a pod takes from SIGTERM until it is gone, if nothing else is known. Most programs end at once, and the kubelet needs a
/// second to report that.
const DEFAULT_STOP: Duration = Duration::from_secs(2);
/// How long a preStop hook takes that is not a pause.
const DEFAULT_HOOK: Duration = Duration::from_secs(10);

/// Finds out the times of pods. What it has learnt of a workload, it does not learn again.
pub struct Learner<'a> {
    cluster: &'a Cluster,
    assumptions: &'a Assumptions,
    now: Timestamp,
    workloads: Mutex<HashMap<Text, Learnt>>,
}

/// What the present pods of a workload show.
#[derive(Clone, Copy)]
struct Learnt {
    start: StartTimes,
    /// One of them is terminating for longer than expected, so they may ignore SIGTERM.
    stops_slowly: bool,
}

impl<'a> Learner<'a> {
    pub fn new(cluster: &'a Cluster, assumptions: &'a Assumptions, now: Timestamp) -> Self {
        Self { cluster, assumptions, now, workloads: Mutex::default() }
    }

    /// Returns how long pods like this one take.
    pub fn times(&self, pod: &Pod) -> PodTimes {
        let Self { cluster, assumptions, .. } = self;
        let Learnt { start, stops_slowly } = self.learn(pod);
        let seen = cluster.workload_of(pod).and_then(|owner| assumptions.seen.mean(&owner.uid));
        let grace = Duration::from_secs(u64::from(pod.grace_seconds));
        let expected = if stops_slowly { grace } else { usual_termination(pod) };
        let within_grace = |time: Duration| time.min(grace.max(Duration::from_secs(1)));
        // The kubelet makes the pause of a hook, whatever time the user expects of other pods.
        let given = assumptions.termination.map(|given| match pod.pre_stop {
            PreStop::Pause(_) => given.max(usual_termination(pod)),
            PreStop::None | PreStop::Other => given,
        });
        let slowest_stop = within_grace(given.unwrap_or(Duration::MAX));
        // The replacement of a pod with a fixed name does not exist before the old one is gone.
        let awaits_volume = pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "ReplicaSet")
            && has_volume_for_one_node(cluster, pod);
        let slowest_start = start.slowest + if awaits_volume { slowest_stop } else { Duration::ZERO };
        PodTimes {
            startup: start.usual,
            termination: within_grace(given.or(seen).unwrap_or(expected)),
            operator: OPERATOR,
            extremes: Extremes {
                fastest_start: start.fastest,
                slowest_start,
                fastest_stop: within_grace(given.or(seen).unwrap_or(usual_termination(pod))),
                slowest_stop,
            },
        }
    }

    /// Whether the pods of this workload do not show how long they take to start.
    pub fn guesses_start(&self, pod: &Pod) -> bool {
        self.learn(pod).start.is_guess
    }

    fn learn(&self, pod: &Pod) -> Learnt {
        let cluster = self.cluster;
        let start = |times: StartTimes| times.or_given(self.assumptions.startup);
        let Some(uid) = cluster.workload_of(pod).map(|owner| &owner.uid) else {
            return Learnt {
                start: start(StartTimes::of(cluster, std::iter::empty())),
                stops_slowly: self.stops_slowly(pod),
            };
        };
        *self.workloads.lock().unwrap_or_else(PoisonError::into_inner).entry(uid.clone()).or_insert_with(
            || Learnt {
                start: start(StartTimes::of(cluster, cluster.pods_of(uid))),
                stops_slowly: cluster.pods_of(uid).any(|pod| self.stops_slowly(pod)),
            },
        )
    }

    /// Whether the containers of a deleted pod have run for more than twice the usual time.
    fn stops_slowly(&self, pod: &Pod) -> bool {
        let age = pod.deletion.map(|deletion| self.now.duration_since(deletion.requested_at()));
        let age = age.and_then(|age| Duration::try_from(age).ok());
        !pod.finished() && age.is_some_and(|age| age > 2 * usual_termination(pod))
    }
}

/// Whether a pod has a volume that only one node can use at a time.
pub fn has_volume_for_one_node(cluster: &Cluster, pod: &Pod) -> bool {
    pod.lasting_claims().any(|claim| cluster.volumes.of_claim(&claim).is_some_and(|volume| !volume.shared))
}

/// Returns how long a pod takes to stop if its programs end when they get SIGTERM.
fn usual_termination(pod: &Pod) -> Duration {
    DEFAULT_STOP
        + match pod.pre_stop {
            PreStop::None => Duration::ZERO,
            PreStop::Other => DEFAULT_HOOK,
            PreStop::Pause(seconds) => Duration::from_secs(seconds.into()),
        }
}
