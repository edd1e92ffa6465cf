//! Reads the admission webhooks, the autoscalers, the quotas and the load balancers. A drain works without them, so a missing permission is no error.

use std::collections::BTreeMap;
use std::future::ready;
use std::time::Duration;

use drainplan_model::cluster::{
    Admission, Autoscaler, Autoscalers, Intermediaries, LoadBalancer, Quota, RevisionService, Selector,
    Unread, Webhook,
};
use futures::StreamExt as _;
use futures::future::try_join_all;
use futures::stream::{self, BoxStream};
use k8s_openapi::api::admissionregistration::v1::{
    MutatingWebhookConfiguration, ValidatingWebhookConfiguration,
};
use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscaler;
use k8s_openapi::api::core::v1::{ResourceQuota, Service};
use kube::api::ListParams;
use kube::runtime::WatchStreamExt as _;
use kube::runtime::watcher::{self, Config, Event, watcher};
use kube::{Api, Client, Resource, ResourceExt as _};
use serde::de::DeserializeOwned;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use super::call::{REQUEST_TIMEOUT, with_timeout};
use super::connection::url_path::segment;
use super::observation::Observation;

/// How often the webhooks are read without a change of their configurations, because their Services may have changed.
const INTERVAL: Duration = Duration::from_mins(1);
/// How long changes are collected.
const COALESCE: Duration = Duration::from_millis(50);
/// The same for quotas. Each new pod changes one, and each change makes the controller judge all pods again.
const QUOTA_INTERVAL: Duration = Duration::from_secs(10);

/// Reads the autoscalers once; `None` if they cannot be listed.
pub async fn read_autoscalers(api: Api<HorizontalPodAutoscaler>) -> Option<Autoscalers> {
    let listed = with_timeout(REQUEST_TIMEOUT, api.list(&ListParams::default())).await.ok()?;
    Some(listed.iter().filter_map(Autoscaler::of).collect())
}

/// Returns the webhooks that see new pods or evictions, one for each Service.
///
/// # Errors
/// When their configurations or a Service cannot be read.
pub async fn webhooks(client: &Client) -> Result<Vec<Webhook>, kube::Error> {
    let mutating = Api::<MutatingWebhookConfiguration>::all(client.clone());
    let validating = Api::<ValidatingWebhookConfiguration>::all(client.clone());
    let all = ListParams::default();
    let (mutating, validating) = tokio::try_join!(mutating.list(&all), validating.list(&all))?;
    let services = Webhook::services(mutating.items, validating.items);
    let reads = services.into_iter().map(|((namespace, service), name)| async move {
        let (Ok(in_path), Ok(service)) = (segment(&namespace), segment(&service)) else { return Ok(None) };
        let service = Api::<Service>::namespaced(client.clone(), in_path).get_opt(service).await?;
        let servers = service.as_ref().and_then(Selector::of_service);
        Ok::<_, kube::Error>(servers.map(|servers| Webhook {
            name: name.into(),
            namespace: namespace.into(),
            servers,
        }))
    });
    Ok(try_join_all(reads).await?.into_iter().flatten().collect())
}

/// What matters of the objects of one watch, by their uids.
struct Entries<K, T> {
    entry: fn(&K) -> Option<T>,
    known: BTreeMap<String, T>,
    listed: BTreeMap<String, T>,
    /// Whether the first list has ended or failed.
    was_tried: bool,
    /// Whether a list has succeeded, and the API server has not taken the permission away since.
    is_listed: bool,
}

impl<K: Resource, T: Clone + PartialEq> Entries<K, T> {
    fn new(entry: fn(&K) -> Option<T>) -> Self {
        Self { entry, known: BTreeMap::new(), listed: BTreeMap::new(), was_tried: false, is_listed: false }
    }

    /// Takes in an event. Returns false if nothing has changed that matters, as after new metrics of an autoscaler.
    fn take_in(&mut self, event: watcher::Result<Event<K>>) -> bool {
        match event {
            Ok(Event::Init) => {
                self.listed.clear();
                false
            }
            Ok(Event::InitApply(object)) => {
                self.listed.extend(object.uid().zip((self.entry)(&object)));
                false
            }
            Ok(Event::InitDone) => {
                self.known = std::mem::take(&mut self.listed);
                (self.was_tried, self.is_listed) = (true, true);
                true
            }
            Ok(Event::Apply(object)) => {
                let before = self.known.remove(&object.uid().unwrap_or_default());
                let now = (self.entry)(&object);
                self.known.extend(object.uid().zip(now.clone()));
                before != now
            }
            Ok(Event::Delete(object)) => self.known.remove(&object.uid().unwrap_or_default()).is_some(),
            Err(error) => {
                self.was_tried = true;
                if is_forbidden(&error) {
                    self.known.clear();
                    self.is_listed = false;
                }
                true
            }
        }
    }
}

fn is_forbidden(error: &watcher::Error) -> bool {
    use watcher::Error::{InitialListFailed, WatchError, WatchFailed, WatchStartFailed};
    match error {
        InitialListFailed(kube::Error::Api(status))
        | WatchStartFailed(kube::Error::Api(status))
        | WatchFailed(kube::Error::Api(status))
        | WatchError(status) => status.is_forbidden(),
        _ => false,
    }
}

fn events<K>(client: &Client) -> BoxStream<'static, watcher::Result<Event<K>>>
where
    K: Resource<DynamicType = ()> + Clone + DeserializeOwned + std::fmt::Debug + Send + 'static,
{
    let api = Api::<K>::all(client.clone());
    let start = move || watcher(api.clone(), Config::default()).boxed();
    let events = stream::unfold((start(), start), |(mut watch, start)| async move {
        let event = watch.next().await?;
        // When its permission is back, the old watch would only report changes. A new one begins with a list.
        let watch = if event.as_ref().is_err_and(is_forbidden) { start() } else { watch };
        Some((event, (watch, start)))
    });
    events.default_backoff().boxed()
}

/// Sends the intermediaries to the main loop whenever they change, until it has ended. Cancels `were_read` after the first attempt.
pub async fn watch(
    client: Client,
    sender: mpsc::Sender<Observation>,
    were_read: CancellationToken,
) -> anyhow::Result<()> {
    let mutating =
        events::<MutatingWebhookConfiguration>(&client).filter_map(|event| ready(event.ok().map(drop)));
    let validating =
        events::<ValidatingWebhookConfiguration>(&client).filter_map(|event| ready(event.ok().map(drop)));
    let mut changes = stream::select(mutating, validating);
    let mut scalers = events::<HorizontalPodAutoscaler>(&client);
    let mut autoscalers = Entries::new(Autoscaler::of);
    let mut services = events::<Service>(&client);
    let mut special_services = Entries::new(|service| {
        Some((LoadBalancer::of(service), RevisionService::of(service))).filter(|found| *found != (None, None))
    });
    let mut quota_events = events::<ResourceQuota>(&client);
    let mut quotas = Entries::new(|quota: &ResourceQuota| Quota::of(&serde_json::to_value(quota).ok()?));
    let mut quota_turn = tokio::time::interval(QUOTA_INTERVAL);
    quota_turn.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let mut has_new_quotas = false;
    let mut sent = Intermediaries::default();
    let mut lacked_quotas = false;
    let mut reading = tokio::time::interval(INTERVAL);
    reading.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let mut known_webhooks = Vec::new();
    let mut has_failed = false;
    let mut webhooks_tried = false;
    loop {
        tokio::select! {
            () = sender.closed() => return Ok(()),
            Some(()) = changes.next(), if webhooks_tried => {
                reading.reset_after(COALESCE);
                continue;
            }
            Some(event) = scalers.next() => {
                if !autoscalers.take_in(event) {
                    continue;
                }
            }
            Some(event) = services.next() => {
                if !special_services.take_in(event) {
                    continue;
                }
            }
            Some(event) = quota_events.next() => {
                has_new_quotas |= quotas.take_in(event);
                continue;
            }
            _ = quota_turn.tick(), if has_new_quotas => has_new_quotas = false,
            _ = reading.tick() => {
                webhooks_tried = true;
                match with_timeout(REQUEST_TIMEOUT, webhooks(&client)).await {
                    Ok(read) => (known_webhooks, has_failed) = (read, false),
                    Err(error) if !std::mem::replace(&mut has_failed, true) => {
                        tracing::warn!(%error, "cannot read the admission webhooks; their pods may be evicted together with others");
                    }
                    Err(_) => {}
                }
            }
        }
        let present = Intermediaries {
            webhooks: known_webhooks.clone(),
            autoscalers: autoscalers.known.values().cloned().collect(),
            load_balancers: special_services.known.values().filter_map(|(it, _)| it.clone()).collect(),
            revision_services: special_services.known.values().filter_map(|(_, it)| it.clone()).collect(),
            admission: Admission { quotas: quotas.known.values().cloned().collect(), ..Admission::default() },
            ..Intermediaries::default()
        };
        if present != sent {
            sent = present.clone();
            let _ = sender.send(Observation::Intermediaries(present)).await;
        }
        let lacks_quotas = quotas.was_tried && !quotas.is_listed;
        if lacks_quotas != std::mem::replace(&mut lacked_quotas, lacks_quotas) {
            let kinds = lacks_quotas.then(|| Quota::PLURAL.to_owned()).into_iter().collect();
            let _ = sender.send(Observation::Unread(Unread { kinds, ..Unread::default() })).await;
        }
        if webhooks_tried && autoscalers.was_tried && special_services.was_tried && quotas.was_tried {
            were_read.cancel();
        }
    }
}

#[cfg(test)]
mod tests {
    use kube::core::{ObjectMeta, Status};

    use super::*;

    #[test]
    fn forgets_its_objects_only_when_the_permission_is_taken_away() {
        for (code, reason, is_listed) in [(403, "Forbidden", false), (500, "InternalError", true)] {
            let mut entries = Entries::new(|_: &ResourceQuota| Some(()));
            let metadata = ObjectMeta { uid: Some("cap".to_owned()), ..ObjectMeta::default() };
            let quota = ResourceQuota { metadata, ..ResourceQuota::default() };
            for event in [Event::Init, Event::InitApply(quota), Event::InitDone] {
                entries.take_in(Ok(event));
            }
            let status = Status { code, reason: reason.to_owned(), ..Status::default() };
            entries.take_in(Err(watcher::Error::WatchStartFailed(kube::Error::Api(Box::new(status)))));
            assert_eq!((entries.is_listed, !entries.known.is_empty()), (is_listed, is_listed), "{reason}");
        }
    }
}
