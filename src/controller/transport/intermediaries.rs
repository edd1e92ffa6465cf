//! Reads the admission webhooks and the autoscalers. A drain works without them, so a missing permission is no error.

use std::collections::BTreeMap;
use std::future::ready;
use std::time::Duration;

use futures::StreamExt as _;
use futures::stream::{self, BoxStream};
use k8s_openapi::api::admissionregistration::v1::{
    MutatingWebhookConfiguration, RuleWithOperations, ValidatingWebhookConfiguration, WebhookClientConfig,
};
use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscaler;
use k8s_openapi::api::core::v1::Service;
use kube::api::ListParams;
use kube::runtime::WatchStreamExt as _;
use kube::runtime::watcher::{Config, Event, watcher};
use kube::{Api, Client, Resource, ResourceExt as _};
use serde::de::DeserializeOwned;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use super::call::{REQUEST_TIMEOUT, with_timeout};
use super::connection::url_path::segment;
use super::observation::Observation;
use crate::cluster::{Intermediaries, Operator, Requirement, Selector, Text, Webhook};

/// How often the webhooks are read without a change of their configurations: their Services are not watched.
const INTERVAL: Duration = Duration::from_mins(1);
/// How long changes are collected.
const COALESCE: Duration = Duration::from_millis(50);

/// Reads webhooks and autoscalers once. What cannot be read is left out.
pub async fn read(client: &Client) -> Intermediaries {
    let (api, all) = (Api::<HorizontalPodAutoscaler>::all(client.clone()), ListParams::default());
    let (webhooks, autoscalers) = tokio::join!(
        with_timeout(REQUEST_TIMEOUT, webhooks(client)),
        with_timeout(REQUEST_TIMEOUT, api.list(&all))
    );
    let entry = |of: HorizontalPodAutoscaler| Some((target(&of)?, of.name_any().into()));
    let autoscalers = autoscalers.into_iter().flatten().filter_map(entry).collect();
    Intermediaries { webhooks: webhooks.unwrap_or_default(), autoscalers }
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
    let mutating = mutating.into_iter().filter_map(|configuration| configuration.webhooks).flatten();
    let validating = validating.into_iter().filter_map(|configuration| configuration.webhooks).flatten();
    let services: BTreeMap<(String, String), String> = mutating
        .filter_map(|webhook| service(webhook.name, &webhook.rules?, webhook.client_config))
        .chain(validating.filter_map(|webhook| service(webhook.name, &webhook.rules?, webhook.client_config)))
        .collect();
    let mut webhooks = Vec::new();
    for ((namespace, service), name) in services {
        let (Ok(in_path), Ok(service)) = (segment(&namespace), segment(&service)) else { continue };
        let service = Api::<Service>::namespaced(client.clone(), &in_path).get_opt(&service).await?;
        let labels = service.and_then(|service| service.spec?.selector).unwrap_or_default();
        let has = |(key, value): (String, String)| Requirement {
            key: key.into(),
            operator: Operator::In,
            values: vec![value.into()],
        };
        if !labels.is_empty() {
            let servers = Selector { requirements: labels.into_iter().map(has).collect() };
            webhooks.push(Webhook { name: name.into(), namespace: namespace.into(), servers });
        }
    }
    Ok(webhooks)
}

/// Returns namespace and name of a webhook's Service, with the name of the webhook, if it sees new pods or evictions.
fn service(
    name: String,
    rules: &[RuleWithOperations],
    client: WebhookClientConfig,
) -> Option<((String, String), String)> {
    let has = |list: &Option<Vec<String>>, wanted: &[&str]| {
        list.iter().flatten().any(|value| value == "*" || wanted.contains(&value.as_str()))
    };
    let sees_pods = |rule: &RuleWithOperations| {
        has(&rule.api_groups, &[""])
            && has(&rule.operations, &["CREATE"])
            && has(&rule.resources, &["pods", "pods/eviction", "pods/*", "*/*"])
    };
    let service = client.service.filter(|_| rules.iter().any(sees_pods))?;
    Some(((service.namespace, service.name), name))
}

/// Returns the Deployment that an autoscaler scales down, with its namespace.
fn target(autoscaler: &HorizontalPodAutoscaler) -> Option<(Text, Text)> {
    let spec = &autoscaler.spec;
    let policy =
        spec.behavior.as_ref().and_then(|behavior| behavior.scale_down.as_ref()?.select_policy.as_deref());
    let scales_down = spec.scale_target_ref.kind == "Deployment" && policy != Some("Disabled");
    scales_down.then(|| {
        (autoscaler.namespace().unwrap_or_default().into(), spec.scale_target_ref.name.as_str().into())
    })
}

/// The target and the name of each autoscaler, by its uid.
#[derive(Default)]
struct Autoscalers {
    known: BTreeMap<String, ((Text, Text), Text)>,
    listed: BTreeMap<String, ((Text, Text), Text)>,
}

impl Autoscalers {
    /// Takes in an event. Returns false if `known` is as before, as after new metrics.
    fn take_in(&mut self, event: Event<HorizontalPodAutoscaler>) -> bool {
        let uid = |autoscaler: &HorizontalPodAutoscaler| autoscaler.uid().unwrap_or_default();
        let entry = |of: &HorizontalPodAutoscaler| Some((target(of)?, Text::from(of.name_any())));
        match event {
            Event::Init => self.listed.clear(),
            Event::InitApply(autoscaler) => {
                self.listed.extend(entry(&autoscaler).map(|it| (uid(&autoscaler), it)));
            }
            Event::InitDone => {
                self.known = std::mem::take(&mut self.listed);
                return true;
            }
            Event::Apply(autoscaler) => {
                let (before, now) = (self.known.remove(&uid(&autoscaler)), entry(&autoscaler));
                self.known.extend(now.clone().map(|it| (uid(&autoscaler), it)));
                return before != now;
            }
            Event::Delete(autoscaler) => return self.known.remove(&uid(&autoscaler)).is_some(),
        }
        false
    }
}

fn events<K>(client: &Client) -> BoxStream<'static, kube::runtime::watcher::Result<Event<K>>>
where
    K: Resource<DynamicType = ()> + Clone + DeserializeOwned + std::fmt::Debug + Send + 'static,
{
    watcher(Api::<K>::all(client.clone()), Config::default()).default_backoff().boxed()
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
    let (mut autoscalers, mut sent) = (Autoscalers::default(), Intermediaries::default());
    let mut reading = tokio::time::interval(INTERVAL);
    reading.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let (mut known_webhooks, mut has_failed) = (Vec::new(), false);
    let (mut webhooks_tried, mut autoscalers_tried) = (false, false);
    loop {
        tokio::select! {
            () = sender.closed() => return Ok(()),
            Some(()) = changes.next(), if webhooks_tried => {
                reading.reset_after(COALESCE);
                continue;
            }
            Some(event) = scalers.next() => {
                if event.is_ok_and(|event| !autoscalers.take_in(event)) {
                    continue;
                }
                autoscalers_tried = true;
            }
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
        };
        if present != sent {
            sent = present.clone();
            let _ = sender.send(Observation::Intermediaries(present)).await;
        }
        if webhooks_tried && autoscalers_tried {
            were_read.cancel();
        }
    }
}
