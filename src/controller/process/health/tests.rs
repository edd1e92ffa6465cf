//! Probes and the age of the view, after the reports of the tasks.

use std::time::Duration;

use tokio_util::sync::CancellationToken;

use super::*;

fn health() -> Health {
    Health::new(Duration::from_mins(1), ["DrainPlan", "Pod"])
}

#[tokio::test(start_paused = true)]
async fn ready_when_all_kinds_are_listed_and_in_sync() {
    let (health, shutdown) = (health(), CancellationToken::new());
    let readiness = || health.readiness(&shutdown).unwrap_err();
    health.set_waiting_for(Some("cannot reach the server".to_owned()));
    assert_eq!(readiness(), "cannot reach the server");
    health.set_waiting_for(None);
    assert_eq!(readiness(), "waiting for: DrainPlan, Pod");
    health.watch_listing("Pod", Some(4500));
    assert_eq!(readiness(), "waiting for: DrainPlan, Pod (4500 so far)");
    health.watch_listing("Pod", None);
    health.watch_failed("Pod", "pods is forbidden".to_owned());
    health.watch_listed("DrainPlan");
    assert_eq!(readiness(), "waiting for: Pod (pods is forbidden)");
    health.watch_listed("Pod");
    assert_eq!(health.watch_received("Pod"), Some(Duration::ZERO));
    health.set_lease_error(Some("no lease".to_owned()));
    assert_eq!(readiness(), "no lease");
    health.set_lease_error(None);
    assert_eq!(health.readiness(&shutdown), Ok(()));

    // A silent watch is accepted for 25 s, a failed one for 10 s.
    tokio::time::advance(Duration::from_secs(11)).await;
    assert_eq!((health.readiness(&shutdown), health.watch_received("DrainPlan")), (Ok(()), None));
    health.watch_failed("Pod", "connection refused".to_owned());
    assert_eq!(readiness(), "not in sync: Pod for 11 s (connection refused)");
    health.watch_failed("DrainPlan", "connection refused".to_owned());
    tokio::time::advance(Duration::from_secs(11)).await;
    assert_eq!(readiness(), "not in sync: DrainPlan, Pod for 22 s (connection refused)");
    assert_eq!(health.watch_received("DrainPlan"), Some(Duration::from_secs(11)));
    assert_eq!(health.stale_view(), None);
    tokio::time::advance(Duration::from_secs(4)).await;
    assert_eq!(health.stale_view(), Some(Duration::from_secs(26)));
    assert_eq!(health.watch_received("Pod"), Some(Duration::from_secs(26)));
    assert_eq!((health.stale_view(), health.readiness(&shutdown)), (None, Ok(())));
    assert_eq!((health.take_outage(), health.take_outage()), (Some(Duration::from_secs(26)), None));
    tokio::time::advance(Duration::from_secs(22)).await;
    assert_eq!(health.watch_received("Pod"), None);
    assert_eq!(readiness(), "not in sync: DrainPlan for 26 s");
}

#[tokio::test(start_paused = true)]
async fn the_view_stays_old_until_the_list_is_complete() {
    let health = health();
    tokio::time::advance(Duration::from_secs(26)).await;
    health.watch_listing("Pod", Some(0));
    for kind in ["DrainPlan", "Pod"] {
        assert_eq!(health.watch_received(kind), None);
    }
    assert_eq!(health.stale_view(), Some(Duration::from_secs(26)));
    health.watch_listing("Pod", None);
    assert_eq!((health.watch_received("Pod"), health.stale_view()), (None, None));
}

#[tokio::test(start_paused = true)]
async fn alive_while_the_main_loop_and_all_watches_are_active() {
    let health = health();
    tokio::time::advance(Duration::from_secs(61)).await;
    let silent = "the main loop has not run for 61 s, expected every 60 s";
    assert_eq!(health.liveness(), Err(silent.to_owned()));
    health.loop_active();
    health.watch_failed("Pod", "connection refused".to_owned());
    let hanging = "the DrainPlan watch has done nothing for 61 s, expected every 60 s";
    assert_eq!(health.liveness(), Err(hanging.to_owned()));
    health.watch_active("DrainPlan");
    assert_eq!(health.liveness(), Ok(()));
}

#[tokio::test]
async fn not_ready_during_the_shutdown() {
    let health = Health::new(Duration::from_mins(1), []);
    let shutdown = CancellationToken::new();
    assert_eq!(health.readiness(&shutdown), Ok(()));
    shutdown.cancel();
    assert_eq!(health.readiness(&shutdown), Err("shutting down".to_owned()));
}
