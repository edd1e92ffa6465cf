//! What the controller remembers of its own requests and observations.
//!
//! A restart loses it. Only gaps of the watches and the time of the last eviction of an owner are used for longer than some minutes.

mod anomalies;
mod attempts;
mod checks;
mod departed;
mod evictions;
mod expectations;
mod heartbeats;
mod jobs;
mod permissions;
mod watch_gaps;

pub use anomalies::{Anomaly, FirstSeen};
pub use attempts::{Attempts, Place, Setback};
pub use checks::{CheckAnswer, CheckAnswers, CheckQuery, ObjectsQuery, Sample, Template};
pub use departed::Departed;
use drainplan_model::cluster::{Cluster, News, Text};
pub use evictions::{Evictions, InFlight, Refusal, Repeat, UnreportedEviction};
pub use expectations::{ExpectedCourse, Saving, Terminations};
use foldhash::HashMap;
pub use heartbeats::{Heartbeat, Heartbeats};
use jiff::{SignedDuration, Timestamp};
pub use jobs::{JobView, JobViews};
pub use permissions::{Permission, Permissions, Right};
pub use watch_gaps::WatchGaps;

/// A refused cordon is tried again earlier than this.
const REFUSED_CORDON_LIMIT: SignedDuration = SignedDuration::from_mins(1);

/// What the controller remembers.
#[derive(Debug, Clone, Default)]
pub struct Memory {
    /// Evictions that were sent, and refusals.
    pub evictions: Evictions,
    /// The permission to delete pods, by namespace.
    pub delete_permissions: Permissions,
    /// When each anomaly was first seen.
    pub first_seen: FirstSeen,
    /// The permission to evict pods, by namespace.
    pub permissions: Permissions,
    /// The moves of pods that this process has begun.
    pub attempts: Attempts,
    /// The permission to patch pods, by namespace.
    pub surge_permissions: Permissions,
    /// Why the API server last refused to cordon a node, and when, by the name of the node.
    pub refused_cordons: HashMap<Text, (Timestamp, String)>,
    /// Since when each of these refusals was a denial, and no outage.
    pub denied_cordons: HashMap<Text, Timestamp>,
    /// Times without a working watch.
    pub watch_gaps: WatchGaps,
    /// How long deleted pods took to be gone.
    pub terminations: Terminations,
    /// Pods that are gone, and whose replacements may not have a node yet.
    pub departed: Departed,
    /// How the plans will go, by their uids. A simulation beside the main loop says so.
    pub expected: HashMap<String, ExpectedCourse>,
    /// The results of checks, and the state of the templates of Jobs.
    pub probes: CheckAnswers,
    /// What was last seen of the Jobs of plans.
    pub jobs: JobViews,
    /// `None` where nothing reads them, as in a command or a simulation.
    pub heartbeats: Option<Heartbeats>,
    /// How far the machine's clock is ahead of the API server's, if they are minutes apart.
    pub clock_skew: Option<SignedDuration>,
    /// The fields of a status that the CRD lacks or refuses, such as `nodes.maintenance.taints`.
    pub unstored_fields: Vec<String>,
}

impl Memory {
    /// Returns what is known about a permission.
    pub fn permissions_to(&mut self, right: Right) -> &mut Permissions {
        match right {
            Right::Evict => &mut self.permissions,
            Right::Surge => &mut self.surge_permissions,
            Right::Delete => &mut self.delete_permissions,
        }
    }

    /// Removes outdated entries.
    pub fn expire(&mut self, now: Timestamp) {
        self.evictions.expire(now);
        self.departed.expire(now);
        self.probes.expire(now);
        self.jobs.expire(now);
        self.refused_cordons.retain(|_, (at, _)| *at + REFUSED_CORDON_LIMIT > now);
        self.denied_cordons.retain(|node, _| self.refused_cordons.contains_key(node));
        for right in [Right::Evict, Right::Surge, Right::Delete] {
            self.permissions_to(right).expire(now);
        }
    }

    /// Reads the news of the cluster since the last call.
    pub fn catch_up(&mut self, cluster: &mut Cluster) {
        for news in cluster.take_news() {
            match news {
                News::PodLeaving { uid } => self.evictions.pod_gone(&uid),
                News::PodDeleted(pod) => {
                    self.evictions.pod_gone(&pod.uid);
                    self.departed.add(pod);
                }
                News::PodBound { node } => self.evictions.pod_bound(&node),
                News::PodReady { namespace } => self.evictions.pod_ready(&namespace),
                News::BudgetApplied(budget) => self.evictions.budget_changed(&budget),
            }
        }
    }
}
