//! The requests that write one event to the API server.

use jiff::Timestamp;
use k8s_openapi::api::events::v1::Event;
use kube::api::{Patch, PatchParams, PostParams};
use kube::{Api, Client};
use serde_json::json;

use super::queued::QueuedEvent;
use super::series::Series;
use crate::controller::transport::call::{CallError, REQUEST_TIMEOUT, with_timeout};
use crate::controller::transport::rate_limit::RateLimit;

const FORBIDDEN: u16 = 403;
const NOT_FOUND: u16 = 404;
const ALREADY_EXISTS: u16 = 409;

/// A client for events.
#[derive(Clone)]
pub struct Writer {
    pub client: Client,
    /// The name of this replica.
    pub instance: String,
    pub rate_limit: RateLimit,
}

impl Writer {
    /// Creates or renews an event.
    pub async fn write(&self, queued: &QueuedEvent) -> Result<(), CallError> {
        let api = Api::<Event>::namespaced(self.client.clone(), queued.namespace());
        let event = queued.to_object(&self.instance, Timestamp::now());
        match queued.series {
            Some(series) => self.renew(&api, event, series).await,
            None => self.call(api.create(&PostParams::default(), &event)).await,
        }
    }

    /// Renews an event, which an earlier leader may have created. Without the permission to patch, it is created again once it has expired.
    async fn renew(&self, api: &Api<Event>, mut event: Event, series: Series) -> Result<(), CallError> {
        let name = format!("drainplan-{:016x}", series.id);
        // The API server refuses a series of one.
        let patch = json!({"series": {"count": series.count.max(2), "lastObservedTime": event.event_time}});
        let patched = self.call(api.patch(&name, &PatchParams::default(), &Patch::Merge(patch))).await;
        let Err(patch_error) = patched else { return Ok(()) };
        if !matches!(patch_error.code(), Some(FORBIDDEN | NOT_FOUND)) {
            return Err(patch_error);
        }

        event.metadata.name = Some(name);
        event.metadata.generate_name = None;
        let created = self.call(api.create(&PostParams::default(), &event)).await;
        match created {
            // The event exists, so the refused patch is the real problem.
            Err(error) if error.code() == Some(ALREADY_EXISTS) => Err(patch_error),
            other => other,
        }
    }

    /// Sends a request. The rate limit and the request have one timeout together.
    async fn call(&self, request: impl Future<Output = Result<Event, kube::Error>>) -> Result<(), CallError> {
        let limited = async {
            if !self.rate_limit.wait(1, REQUEST_TIMEOUT).await {
                // The rate limit leaves no room. The timeout below reports that.
                std::future::pending::<()>().await;
            }
            request.await.map(drop)
        };
        with_timeout(REQUEST_TIMEOUT, Box::pin(limited)).await
    }
}
