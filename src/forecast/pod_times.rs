//! How long the pods of a workload take to start and to stop.

use std::cell::RefCell;
use std::time::Duration;

use foldhash::HashMap;

use super::question::Assumptions;
use crate::cluster::{Cluster, Pod, Text};
use crate::simulate::PodTimes;

/// How long a pod takes to be Ready if no pod of its workload ever was.
const DEFAULT_STARTUP: Duration = Duration::from_secs(20);
/// How long an operator takes to move a pod.
const OPERATOR: Duration = Duration::from_mins(1);

/// Finds out the times of pods. What it has learnt of a workload, it does not learn again.
pub struct Learner<'a> {
    cluster: &'a Cluster,
    assumptions: &'a Assumptions,
    startups: RefCell<HashMap<Text, Duration>>,
}

impl<'a> Learner<'a> {
    pub fn new(cluster: &'a Cluster, assumptions: &'a Assumptions) -> Self {
        Self { cluster, assumptions, startups: RefCell::default() }
    }

    /// Returns how long pods like this one take.
    pub fn times(&self, pod: &Pod) -> PodTimes {
        let workload = self.cluster.workload_of(pod).map(|owner| owner.uid.clone());
        let startup = match &workload {
            None => DEFAULT_STARTUP,
            Some(uid) => *self
                .startups
                .borrow_mut()
                .entry(uid.clone())
                .or_insert_with(|| self.startup(uid).unwrap_or(DEFAULT_STARTUP)),
        };
        let seen = workload.and_then(|uid| self.assumptions.seen.longest(&uid));
        let grace = Duration::from_secs(u64::from(pod.grace_seconds));
        let termination = self.assumptions.termination.or(seen).unwrap_or(grace);
        PodTimes {
            startup,
            termination: termination.min(grace.max(Duration::from_secs(1))),
            operator: OPERATOR,
        }
    }

    /// Returns how long a pod of the workload takes from its binding until it is Ready. The slower half of the pods counts.
    fn startup(&self, workload: &str) -> Option<Duration> {
        let seen = self.cluster.pods_of(workload).filter_map(|pod| pod.startup_seconds);
        let mut seen: Vec<u16> = seen.collect();
        seen.sort_unstable();
        // The median of the slower half: a few pods that lost Ready for a while since then do not count.
        let typical = *seen.get(seen.len() * 3 / 4).or(seen.last())?;
        // A status has whole seconds, so equal times differ by one. Their mean is exact on average.
        let equal: Vec<u32> =
            seen.into_iter().filter(|seconds| seconds.abs_diff(typical) <= 1).map(u32::from).collect();
        Some(Duration::from_secs(equal.iter().sum::<u32>().into()) / u32::try_from(equal.len()).ok()?)
    }
}
