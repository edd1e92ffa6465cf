//! How long the pods of a workload take to start, as far as their statuses show it.
//!
//! A status only says since when a pod is Ready, and that time is renewed whenever the pod was not Ready for a moment. So pods on
//! different nodes that agree are believed, and one pod that differs from the others is not.

use std::sync::Arc;
use std::time::Duration;

use drainplan_model::cluster::{Cluster, Pod, Startup};

/// A longer time shows nothing.
const LONGEST: u16 = 6 * 3600;
/// Pods that are Ready in the same minute, and later than this, have probably been Ready before.
const UNLIKELY: u16 = 3600;
const PROBE_PERIOD: u16 = 10;
/// How long a pod is expected to take if no pod of its workload was ever Ready.
const DEFAULT: Duration = Duration::from_secs(20);
/// How long a pod without a startup probe takes at most, if no pod shows its time.
const SLOWEST_GUESS: Duration = Duration::from_mins(5);

/// The times from the binding of a pod until it is Ready.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StartTimes {
    pub fastest: Duration,
    pub usual: Duration,
    pub slowest: Duration,
    /// The pods do not show one time, so `slowest` may be far too long.
    pub is_guess: bool,
    /// The least that a pod needs, if each of these times may be that of a renewed Ready.
    at_least: Option<Duration>,
}

#[derive(Clone, Copy)]
struct Sample<'p> {
    pod: &'p Pod,
    seconds: u16,
    /// What the pod and its neighbours on the node make of it.
    alone: Startup,
}

impl StartTimes {
    /// Learns from the pods of one workload.
    pub fn of<'p>(cluster: &Cluster, pods: impl Iterator<Item = &'p Arc<Pod>>) -> Self {
        let pods: Vec<&Arc<Pod>> = pods.collect();
        let Self { fastest, usual, slowest, is_guess, at_least } = Self::by_statuses(cluster, &pods);
        // No pod is Ready before its probes begin, whatever an earlier template has allowed.
        let delay = seconds(pods.iter().map(|pod| pod.startup_delay).min().unwrap_or(0));
        let [fastest, usual, slowest] = [fastest, usual, slowest].map(|time| time.max(delay));
        Self { fastest, usual, slowest, is_guess, at_least: at_least.map(|time| time.max(delay)) }
    }

    /// Takes the time that the user has given, unless the pods show theirs.
    pub fn or_given(self, given: Option<Duration>) -> Self {
        let Some((given, at_least)) = given.zip(self.at_least) else { return self };
        let time = given.max(at_least);
        Self { fastest: time, usual: time, slowest: time, is_guess: false, at_least: None }
    }

    fn by_statuses(cluster: &Cluster, pods: &[&Arc<Pod>]) -> Self {
        let (mut samples, mut probe_limit) = (Vec::new(), 0);
        for pod in pods {
            probe_limit = probe_limit.max(pod.startup_limit);
            let sample = pod.startup_seconds.zip(Startup::of(cluster, pod));
            samples.extend(sample.map(|(seconds, alone)| Sample { pod, seconds, alone }));
        }
        samples.sort_by_key(|sample| sample.seconds);
        let shown = samples.get(..samples.partition_point(|it| it.seconds <= LONGEST)).unwrap_or_default();
        let confirmed = || shown.iter().filter(|it| is_confirmed(it, shown));
        // Kubelets that restart together make the pods of one rollout agree. So do slow workloads that start together, and the worst case counts both.
        let is_own_time =
            |it: &&Sample<'_>| it.alone.seen().is_some() || !Startup::is_renewed_by_kubelet(cluster, it.pod);
        let agreeing: Vec<u16> = confirmed().filter(is_own_time).map(|it| it.seconds).collect();
        let mut plausible: Vec<u16> = shown.iter().filter_map(|sample| sample.alone.seen()).collect();
        for _ in 0..plausible.len().div_ceil(10) {
            if let [_, .., second, last] = plausible[..]
                && !agree(second, last)
            {
                plausible.pop();
            }
        }
        let (believed, usual) = if agreeing.is_empty() {
            (&plausible, plausible.len().saturating_sub(1) / 2)
        } else {
            (&agreeing, agreeing.len() * 3 / 4)
        };
        let (Some(&fastest), Some(&usual), Some(&last)) =
            (believed.first(), believed.get(usual), believed.last())
        else {
            return Self::guess(&samples, shown, probe_limit);
        };
        // The latest start may show how long a pod takes with the data that it has today.
        let latest = shown.iter().max_by_key(|it| it.pod.created);
        let grown = latest.filter(|it| it.seconds <= it.pod.startup_limit);
        let longest = if agreeing.is_empty() { shown.last() } else { confirmed().next_back() };
        let longer = grown.into_iter().chain(longest).map(|it| it.seconds);
        let slowest = plausible.last().copied().into_iter().chain(longer).fold(last, u16::max);
        let (fastest, is_guess) =
            (seconds(fastest).min(mean_around(usual, believed)), !agree(usual, slowest));
        let is_one_event =
            plausible.is_empty() && shown.array_windows().all(|[one, other]| are_ready_together(one, other));
        let at_least = if is_one_event {
            Some(Self::guess(&samples, shown, probe_limit).fastest)
        } else {
            is_guess.then_some(fastest)
        };
        Self { fastest, usual: mean_around(usual, believed), slowest: seconds(slowest), is_guess, at_least }
    }

    /// The containers and probes of the pods show only the least time.
    fn guess(samples: &[Sample<'_>], shown: &[Sample<'_>], probe_limit: u16) -> Self {
        let least = samples.iter().filter_map(|sample| match sample.alone {
            Startup::AtLeast(least) if least <= LONGEST => Some(seconds(least)),
            _ => None,
        });
        let usual = least.clone().max().unwrap_or(DEFAULT);
        let limit = if probe_limit > 0 { seconds(probe_limit) } else { SLOWEST_GUESS };
        let slowest = shown.last().map_or(limit, |longest| limit.max(seconds(longest.seconds))).max(usual);
        let fastest = least.min().unwrap_or_default();
        Self { fastest, usual, slowest, is_guess: true, at_least: Some(fastest) }
    }
}

fn seconds(seconds: u16) -> Duration {
    Duration::from_secs(seconds.into())
}

fn are_ready_together(one: &Sample<'_>, other: &Sample<'_>) -> bool {
    one.pod.running.ready_since.abs_diff(other.pod.running.ready_since) <= 60
}

/// Whether two times differ by at most a quarter, and the period of a usual probe.
fn agree(one: u16, other: u16) -> bool {
    one.abs_diff(other) <= one.min(other) / 4 + PROBE_PERIOD
}

/// Whether a pod on another node agrees. The samples are sorted.
fn is_confirmed(sample: &Sample<'_>, all: &[Sample<'_>]) -> bool {
    let first =
        all.partition_point(|other| other.seconds < sample.seconds && !agree(other.seconds, sample.seconds));
    let mut near = all.iter().skip(first).take_while(|other| agree(other.seconds, sample.seconds));
    // Pods that have lost and regained Ready together, as with their database, agree too. They are closer at the end than at the start.
    let is_common_event = |other: &Sample<'_>| {
        let apart = other.pod.running.ready_since.abs_diff(sample.pod.running.ready_since);
        let have_met =
            u32::from(other.seconds.abs_diff(sample.seconds)) > apart.saturating_add(PROBE_PERIOD.into());
        are_ready_together(sample, other) && (sample.seconds > UNLIKELY || have_met)
    };
    near.any(|other| other.pod.node != sample.pod.node && !is_common_event(other))
}

/// A status has whole seconds, so equal times differ by one. Their mean is exact on average.
fn mean_around(typical: u16, all: &[u16]) -> Duration {
    let equal = all.iter().filter(|other| other.abs_diff(typical) <= 1);
    equal.clone().copied().map(seconds).sum::<Duration>()
        / u32::try_from(equal.count()).unwrap_or(u32::MAX).max(1)
}
