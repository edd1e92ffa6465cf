//! What simulations learn from, and what they have found out.

use std::time::Duration;

use drainplan_explain::memory::ExpectedCourse;
use drainplan_model::cluster::{Cluster, ObjectEvent, ObjectKind, PodKey, Text};
use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

/// A smaller change of an expected end is not reported, unless it is more than a tenth of the time until then.
const LEAST_CHANGE: SignedDuration = SignedDuration::from_secs(60);
/// The time of a deletion has whole seconds. On average the request came so much later.
const ROUNDING: SignedDuration = SignedDuration::from_millis(500);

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

/// Returns the workload of a deleted pod that has stopped, and how long the pod took. The cluster must not have the event yet.
///
/// The kubelet confirms the stop by a second deletion, with a grace period of 0. The API server then overwrites `deletionTimestamp` with
/// the present time (`rest/delete.go: BeforeDelete`), so only the state before that update has the time of the first request.
pub fn termination(cluster: &Cluster, event: &ObjectEvent, now: Timestamp) -> Option<(Text, Duration)> {
    let object = match event {
        ObjectEvent::Applied(object) if object.deletion_grace_period() == Some(0) => object,
        ObjectEvent::Deleted(object) => object,
        _ => return None,
    };
    if object.kind() != ObjectKind::Pod {
        return None;
    }
    let key = PodKey { namespace: object.namespace().into(), name: object.name().into() };
    let pod = cluster.pod(&key).filter(|pod| *pod.uid == *object.uid())?;
    let deletion = pod.deletion.filter(|deletion| deletion.cut_short && deletion.grace_seconds > 0)?;
    // A pod on a dead node outlasts its grace period, which says nothing about its workload.
    let grace = SignedDuration::from_secs(deletion.grace_seconds);
    let took = (now.duration_since(deletion.requested_at()) - ROUNDING).clamp(SignedDuration::ZERO, grace);
    Some((cluster.workload_of(pod)?.uid.clone(), took.unsigned_abs()))
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::WireObject;
    use serde_json::json;

    use super::*;

    /// Returns a running pod with this `deletionTimestamp` and grace period.
    fn deleted(at: i64, grace: i64) -> WireObject {
        let pod = json!({
            "metadata": {
                "namespace": "shop", "name": "db-0", "uid": "db-0",
                "deletionTimestamp": Timestamp::from_second(at).unwrap(), "deletionGracePeriodSeconds": grace,
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "db", "controller": true}],
            },
            "status": {"phase": "Running", "containerStatuses": [{"name": "db", "state": {"running": {}}}]},
        });
        WireObject::decode(ObjectKind::Pod, &pod.to_string())
    }

    #[test]
    fn measures_each_stop_once_from_the_first_request() {
        use ObjectEvent::{Applied, Deleted};
        for (what, now, events, millis) in [
            (
                "the confirmation moves the time",
                120,
                vec![Applied(deleted(120, 0)), Deleted(deleted(120, 0))],
                19_500,
            ),
            (
                "an older API server keeps it",
                120,
                vec![Applied(deleted(100, 0)), Deleted(deleted(100, 0))],
                19_500,
            ),
            (
                "no confirmation is seen",
                120,
                vec![Applied(deleted(130, 30)), Deleted(deleted(120, 0))],
                19_500,
            ),
            ("the node was dead", 9000, vec![Applied(deleted(9000, 0))], 30_000),
            ("the controller's clock is behind", 90, vec![Applied(deleted(120, 0))], 0),
        ] {
            let mut cluster = Cluster::new();
            let mut seen = Vec::new();
            for event in std::iter::once(Applied(deleted(130, 30))).chain(events) {
                seen.extend(termination(&cluster, &event, Timestamp::from_second(now).unwrap()));
                cluster.observe(event);
            }
            assert_eq!(seen, [("db".into(), Duration::from_millis(millis))], "{what}");
        }
    }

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
