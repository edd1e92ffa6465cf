//! Reads ResourceSlices and ResourceClaims. Without them plans are only slower, so neither a missing right nor an old cluster is an error.

use std::time::Duration;

use futures::stream::{self, BoxStream, StreamExt as _, TryStreamExt as _};
use kube::api::{ApiResource, DynamicObject, GroupVersionKind};
use kube::runtime::watcher::{self, Config, Event};
use kube::{Api, Client};
use serde_json::json;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tokio_util::sync::CancellationToken;

use super::observation::Observation;
use crate::cluster::{DeviceObjects, Devices};

/// How long changes are collected. Each report costs a look at all pods.
const COALESCE: Duration = Duration::from_millis(500);
/// How long the lists may take, and the pause after they have failed.
const PATIENCE: Duration = Duration::from_mins(1);

/// The objects, and the watches that keep them current.
struct Watch {
    objects: DeviceObjects,
    events: BoxStream<'static, watcher::Result<(&'static str, Event<DynamicObject>)>>,
    complete_lists: usize,
}

impl Watch {
    /// Returns when both kinds are listed.
    async fn start(client: &Client) -> anyhow::Result<Self> {
        let watches = DeviceObjects::KINDS.map(|kind| {
            let resource = ApiResource::from_gvk(&GroupVersionKind::gvk("resource.k8s.io", "v1", kind));
            watcher::watcher(Api::all_with(client.clone(), &resource), Config::default())
                .map_ok(move |event| (kind, event))
                .boxed()
        });
        let mut watch = Self {
            objects: DeviceObjects::default(),
            events: stream::select_all(watches).boxed(),
            complete_lists: 0,
        };
        while watch.complete_lists < DeviceObjects::KINDS.len() {
            timeout(PATIENCE, watch.next()).await??;
        }
        Ok(watch)
    }

    /// Takes in one event. A watcher lists again only after an error, and the first error ends this watch.
    async fn next(&mut self) -> anyhow::Result<()> {
        match self.events.try_next().await? {
            Some((kind, Event::InitApply(object) | Event::Apply(object))) => {
                self.objects.apply(kind, &json!(object));
            }
            Some((_, Event::Delete(object))) => self.objects.delete(&json!(object)),
            Some((_, Event::InitDone)) => self.complete_lists += 1,
            Some((_, Event::Init)) => {}
            None => anyhow::bail!("the watch has ended"),
        }
        Ok(())
    }

    /// Reports each change, until something fails.
    async fn report(
        &mut self,
        sender: &mpsc::Sender<Observation>,
        were_read: &CancellationToken,
    ) -> anyhow::Result<()> {
        loop {
            sender.send(Observation::Devices(self.objects.count())).await?;
            were_read.cancel();
            self.next().await?;
            let until = Instant::now() + COALESCE;
            while let Ok(taken) = timeout_at(until, self.next()).await {
                taken?;
            }
        }
    }
}

/// Reads the devices once.
pub async fn read(client: &Client) -> Devices {
    Watch::start(client).await.map(|mut watch| watch.objects.count()).unwrap_or_default()
}

/// Whether the cluster lacks the kinds, or the controller lacks the rights.
fn is_refusal(error: &anyhow::Error) -> bool {
    matches!(error.downcast_ref(), Some(watcher::Error::InitialListFailed(kube::Error::Api(status))) if matches!(status.code, 403 | 404))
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
        let (mut has_failed, mut refusals) = (false, 0_u64);
        loop {
            match Watch::start(&client).await {
                Ok(mut watch) => {
                    refusals = 0;
                    let _ = watch.report(&sender, &were_read).await;
                    let _ = sender.send(outdated(watch.objects.count().published)).await;
                    sleep(COALESCE * 10).await;
                }
                Err(error) => {
                    were_read.cancel();
                    if !std::mem::replace(&mut has_failed, true) {
                        tracing::info!(%error, "cannot read ResourceSlices and ResourceClaims; nodes whose pods have claims go one at a time");
                    }
                    // One refusal can come from an API server that is starting. After two, no further node is to wait for its devices.
                    refusals += u64::from(is_refusal(&error));
                    if refusals == 2 {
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
