//! Reads ResourceSlices and ResourceClaims. Without them plans are only slower, so neither a missing right nor an old cluster is an error.

use std::time::Duration;

use drainplan_model::cluster::{DeviceObjects, Devices};
use kube::Client;
use kube::runtime::watcher::{self, Config};
use serde_json::Value;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::observation::Observation;
use super::optional_kinds::{self, PATIENCE, Store};

/// How long changes are collected. Each report costs a look at all pods.
const COALESCE: Duration = Duration::from_millis(500);

type Watch = optional_kinds::Watch<DeviceObjects>;

impl Store for DeviceObjects {
    fn apply(&mut self, kind: &str, object: &Value) {
        Self::apply(self, kind, object);
    }

    fn delete(&mut self, object: &Value) {
        Self::delete(self, object);
    }
}

async fn start(client: &Client) -> anyhow::Result<Watch> {
    let source = |kind| (kind, optional_kinds::api(client, "resource.k8s.io", kind), Config::default());
    Watch::start(DeviceObjects::KINDS.map(source)).await
}

/// Reports each change, until something fails.
async fn report(watch: &mut Watch, sender: &mpsc::Sender<Observation>) -> anyhow::Result<()> {
    loop {
        sender.send(Observation::Devices(watch.objects.count())).await?;
        watch.next().await?;
        watch.collect(COALESCE).await?;
    }
}

/// Returns a watch that has lasted for a moment, because the right to list is not the right to watch.
async fn connect(
    client: &Client,
    sender: &mpsc::Sender<Observation>,
    were_read: &CancellationToken,
) -> anyhow::Result<Watch> {
    let mut watch = start(client).await?;
    // The start of the controller waits only for the lists.
    if !were_read.is_cancelled() {
        sender.send(Observation::Devices(watch.objects.count())).await?;
        were_read.cancel();
    }
    watch.collect(COALESCE).await?;
    Ok(watch)
}

/// Reads the devices once.
pub async fn read(client: &Client) -> Devices {
    start(client).await.map_or_default(|mut watch| watch.objects.count())
}

/// Whether the cluster lacks the kinds, or the controller lacks the rights.
fn is_refusal(error: &anyhow::Error) -> bool {
    use watcher::Error::{InitialListFailed, WatchFailed, WatchStartFailed};
    let Some(InitialListFailed(cause) | WatchStartFailed(cause) | WatchFailed(cause)) = error.downcast_ref()
    else {
        return false;
    };
    matches!(cause, kube::Error::Api(status) if matches!(status.code, 403 | 404))
}

/// Sends the devices to the main loop whenever they change, until it has ended. While they are not known, none is free.
///
/// Cancels `were_read` after the first attempt.
pub async fn watch(
    client: Client,
    sender: mpsc::Sender<Observation>,
    were_read: CancellationToken,
) -> anyhow::Result<()> {
    let outdated =
        |published| Observation::Devices(Devices { published, is_outdated: true, ..Devices::default() });
    let watching = async {
        let _ = sender.send(outdated(None)).await;
        let mut has_failed = false;
        let mut has_watched = false;
        let mut refusals = 0_u64;
        loop {
            match connect(&client, &sender, &were_read).await {
                Ok(mut watch) => {
                    has_watched = true;
                    let began = Instant::now();
                    let is_refused = report(&mut watch, &sender).await.is_err_and(|error| is_refusal(&error));
                    // A slow API server refuses a watch only after `connect` has returned it.
                    refusals = if is_refused && began.elapsed() < PATIENCE { refusals + 1 } else { 0 };
                    let (kept, pause) = if refusals < 2 {
                        (watch.objects.count().published, COALESCE * 10)
                    } else {
                        (None, PATIENCE)
                    };
                    let _ = sender.send(outdated(kept)).await;
                    sleep(pause).await;
                }
                Err(error) => {
                    were_read.cancel();
                    let is_first_failure = !std::mem::replace(&mut has_failed, true);
                    if is_first_failure {
                        tracing::info!(%error, "cannot read ResourceSlices and ResourceClaims; nodes whose pods have claims go one at a time");
                    }
                    // One refusal can come from an API server that is starting. After two, no further node is to wait for its devices.
                    refusals += u64::from(is_refusal(&error));
                    if refusals == 2 || (is_first_failure && !has_watched) {
                        let _ = sender.send(outdated(None)).await;
                    }
                    sleep(PATIENCE).await;
                }
            }
        }
    };
    tokio::select! {
        () = sender.closed() => Ok(()),
        never = watching => never,
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, Mutex};

    use http::{Request, Response};
    use kube::client::Body;
    use serde_json::json;

    use super::*;

    /// Gives the lists and the watches each pair of codes for five minutes. Returns what was reported in these times, without repetitions.
    async fn reports(codes: &[(u16, u16)]) -> Vec<Vec<&'static str>> {
        reports_with_errors_after(10, codes).await
    }

    async fn reports_with_errors_after(delay_ms: u64, codes: &[(u16, u16)]) -> Vec<Vec<&'static str>> {
        let present = Arc::new(Mutex::new(codes[0]));
        let served = Arc::clone(&present);
        let service = tower::service_fn(move |request: Request<Body>| {
            let is_watch = request.uri().to_string().contains("watch=true");
            let (of_list, of_watch) = *served.lock().unwrap();
            let code = if is_watch { of_watch } else { of_list };
            let (milliseconds, body) = match (code, is_watch) {
                (200, true) => (10_000, String::new()),
                (200, false) => (0, json!({"metadata": {"resourceVersion": "1"}, "items": []}).to_string()),
                _ => (delay_ms, json!({"kind": "Status", "status": "Failure", "code": code}).to_string()),
            };
            async move {
                sleep(Duration::from_millis(milliseconds)).await;
                Response::builder().status(code).body(Body::from(body.into_bytes()))
            }
        });
        let (sender, mut receiver) = mpsc::channel(100);
        tokio::spawn(watch(Client::new(service, "default"), sender, CancellationToken::new()));
        let mut all = Vec::new();
        for pair in codes {
            *present.lock().unwrap() = *pair;
            sleep(PATIENCE * 5).await;
            let mut reports = Vec::new();
            while let Ok(Observation::Devices(devices)) = receiver.try_recv() {
                reports.push(match (devices.published, devices.is_outdated) {
                    (None, _) => "none",
                    (Some(_), true) => "kept",
                    (Some(_), false) => "current",
                });
            }
            reports.dedup();
            all.push(reports);
        }
        all
    }

    #[tokio::test(start_paused = true)]
    async fn keeps_the_last_slices_through_an_outage() {
        let reports = reports(&[(200, 200), (500, 500), (200, 200)]).await;
        assert_eq!(reports[1..], [["kept"], ["current"]]);
    }

    #[tokio::test(start_paused = true)]
    async fn forgets_the_slices_when_either_right_is_lost() {
        for refusal in [(403, 403), (404, 404), (200, 403)] {
            assert_eq!(reports(&[(200, 200), refusal]).await[1], ["kept", "none"], "{refusal:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn keeps_no_slices_that_it_could_never_watch() {
        assert_eq!(reports(&[(200, 403)]).await, [["none", "current", "none"]]);
    }

    #[tokio::test(start_paused = true)]
    async fn forgets_the_slices_when_a_slow_server_refuses_the_watch() {
        let reports = reports_with_errors_after(2000, &[(200, 403)]).await;
        assert_eq!(reports[0][..7], ["none", "current", "kept", "current", "none", "current", "none"]);
    }
}
