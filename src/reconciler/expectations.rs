//! What simulations learn from, and what they have found out.

use std::time::Duration;

use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

use crate::cluster::{Cluster, ObjectEvent, ObjectKind, PodKey, Text};
use crate::memory::ExpectedCourse;

/// A smaller change of an expected end is not reported, unless it is more than a tenth of the time until then.
const LEAST_CHANGE: SignedDuration = SignedDuration::from_secs(60);

/// Keeps the expected ends that have hardly changed, so that no status is written for them.
pub fn keep_similar(
    known: &HashMap<String, ExpectedCourse>,
    new: &mut HashMap<String, ExpectedCourse>,
    now: Timestamp,
) {
    for (uid, course) in new {
        let known = known.get(uid).and_then(|known| known.ends_at).filter(|end| *end > now);
        if let (Some(known), Some(end)) = (known, course.ends_at)
            && end.duration_since(known).abs() < LEAST_CHANGE.min(known.duration_since(now) / 10)
        {
            course.ends_at = Some(known);
        }
    }
}

/// Returns how long a pod took to be gone after its deletion, and its workload. The cluster must still have the pod.
pub fn termination(cluster: &Cluster, event: &ObjectEvent, now: Timestamp) -> Option<(Text, Duration)> {
    let ObjectEvent::Deleted(object) = event else { return None };
    if object.kind != ObjectKind::Pod {
        return None;
    }
    let meta = object.meta();
    let key = PodKey { namespace: meta.namespace.as_str().into(), name: meta.name.as_str().into() };
    let pod = cluster.pod(&key).filter(|pod| *pod.uid == *meta.uid)?;
    let (deletion, owner) = (pod.deletion.filter(|deletion| deletion.cut_short)?, cluster.workload_of(pod)?);
    let took = Duration::try_from(now.duration_since(deletion.requested_at())).unwrap_or(Duration::ZERO);
    Some((owner.uid.clone(), took))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_only_ends_that_differ_much() {
        let at = |second| Timestamp::from_second(second).unwrap();
        let course = |end| {
            HashMap::from_iter([(
                "p".to_owned(),
                ExpectedCourse { ends_at: Some(at(end)), ..ExpectedCourse::default() },
            )])
        };
        for (known, new, reported) in
            [(6000, 6059, 6000), (6000, 6060, 6060), (200, 219, 200), (200, 220, 220), (0, 5, 5)]
        {
            let mut courses = course(new);
            keep_similar(&course(known), &mut courses, at(0));
            assert_eq!(courses["p"].ends_at, Some(at(reported)), "{known} and {new}");
        }
    }
}
