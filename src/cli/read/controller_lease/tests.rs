use drainplan_model::api::names;
use drainplan_model::cluster::leases::published;
use serde_json::json;

use super::find::{NAMESPACE, trusted};
use super::renewal::LEASE;
use super::*;

#[test]
fn takes_no_flag_from_the_lease_of_a_tenant() {
    let lease = |namespace: &str| -> Lease {
        serde_json::from_value(
            json!({"metadata": {"namespace": namespace, "annotations": {names::JOBS_IN: namespace}}}),
        )
        .unwrap()
    };
    for (namespaces, believed) in
        [(&[NAMESPACE, "shop"][..], Some(NAMESPACE)), (&["ops", "shop"], None), (&["ops"], Some("ops"))]
    {
        assert_eq!(
            published(&trusted(namespaces.iter().copied().map(lease).collect()), names::JOBS_IN),
            believed
        );
    }
}

#[test]
fn notices_a_lease_that_nobody_renews() {
    let lease = |renewed: &str| -> Lease {
        serde_json::from_value(json!({"metadata": {"namespace": "drainplan-system", "name": LEASE},
            "spec": {"leaseDurationSeconds": 15, "renewTime": renewed, "holderIdentity": "a"}}))
        .unwrap()
    };
    let now: Timestamp = "2026-12-05T22:10:00Z".parse().unwrap();
    let old = lease("2026-12-05T22:00:00.000000Z");
    let problem = why_not_running(std::slice::from_ref(&old), now).unwrap().to_string();
    assert!(
        problem.contains("drainplan-system/drainplan-controller was last renewed at 2026-12-05T22:00:00Z")
    );
    assert_eq!(why_not_running(&[old, lease("2026-12-05T22:09:30.000000Z")], now), None);
    assert!(why_not_running(&[], now).unwrap().to_string().contains("there is no Lease"));
}
