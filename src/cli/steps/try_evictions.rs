//! Sends dry-run evictions to the API server, to include admission webhooks and permissions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use backon::{ConstantBuilder, Retryable as _};
use drainplan_explain::memory::Right;
use drainplan_explain::memory::{Memory, Refusal, Repeat};
use drainplan_model::cluster::{Pod, PodKey, Text};
use futures::{StreamExt as _, stream};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::Pod as WirePod;
use k8s_openapi::api::policy::v1::Eviction;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{DeleteOptions, ObjectMeta, Preconditions};
use kube::api::PostParams;
use kube::core::Status;
use kube::{Api, Client};

use crate::cli::read::live::Live;
use crate::cli::show::explain_report::Verified;
use crate::controller::transport::permissions;

/// How many evictions are sent at the same time.
const MAX_PARALLEL: usize = 8;
/// How often, and with which pause, a rate-limited request is sent.
const MAX_ATTEMPTS: usize = 5;
const PAUSE: Duration = Duration::from_secs(1);

/// Sends a dry-run eviction for each pod. Refusals go into `memory`, so that the report explains them.
pub async fn all(
    live: &Live,
    pods: &[Arc<Pod>],
    memory: &mut Memory,
) -> anyhow::Result<BTreeMap<PodKey, Verified>> {
    let client = live.once();
    let requests = stream::iter(pods.to_vec()).map(|pod| {
        let client = client.clone();
        async move {
            let response = dry_run(client, &pod).await;
            response
                .with_context(|| {
                    format!("cannot send a dry-run eviction of pod {}/{}", pod.namespace, pod.name)
                })
                .map(|response| (pod, response))
        }
    });
    let responses: Vec<_> = requests.buffer_unordered(MAX_PARALLEL).collect().await;
    let mut verified = BTreeMap::new();
    for response in responses {
        let (pod, response) = response?;
        let Some(status) = response else {
            let reason = String::new();
            let message = String::new();
            verified.insert(pod.key(), Verified { code: 201, reason, message });
            continue;
        };
        verified.insert(
            pod.key(),
            Verified { code: status.code, reason: status.reason.clone(), message: status.message.clone() },
        );
        // A pod that was deleted in the meantime waits for nothing.
        if !status.is_not_found() {
            memory.evictions.refused(refusal(&pod, &status));
        }
    }
    // A response 403 can also have another cause.
    let refused = verified.iter().filter(|(_, response)| response.code == 403);
    check_permissions(live, memory, Right::Evict, refused.map(|(key, _)| key.namespace.clone()).collect())
        .await?;
    Ok(verified)
}

/// Checks the permission that takes pods off their nodes, in some namespaces.
pub async fn check_permissions(
    live: &Live,
    memory: &mut Memory,
    right: Right,
    namespaces: BTreeSet<Text>,
) -> anyhow::Result<()> {
    for namespace in namespaces {
        let permission = permissions::check(&live.once(), right, Some(&namespace)).await;
        let permission = permission
            .with_context(|| format!("cannot check the permission to evict pods in namespace {namespace}"))?;
        memory.permissions.record(Some(namespace), permission, Timestamp::now());
    }
    Ok(())
}

/// Sends a dry-run eviction. Returns the refusal, or `None` when the API server would evict the pod.
async fn dry_run(client: Client, pod: &Pod) -> Result<Option<Status>, kube::Error> {
    let api: Api<WirePod> = Api::namespaced(client, &pod.namespace);
    let params = PostParams { dry_run: true, ..PostParams::default() };
    let preconditions = Preconditions { uid: Some(pod.uid.to_string()), resource_version: None };
    let eviction = Eviction {
        metadata: ObjectMeta { name: Some(pod.name.to_string()), ..ObjectMeta::default() },
        delete_options: Some(DeleteOptions {
            preconditions: Some(preconditions),
            ..DeleteOptions::default()
        }),
    };
    let send = || api.create_subresource("eviction", &pod.name, &params, &eviction);
    let response: Result<Status, kube::Error> = send
        .retry(ConstantBuilder::new().with_delay(PAUSE).with_max_times(MAX_ATTEMPTS - 1))
        .when(|error| matches!(error, kube::Error::Api(status) if is_rate_limited(status)))
        .await;
    match response {
        Ok(_) => Ok(None),
        Err(kube::Error::Api(status)) => Ok(Some(*status)),
        Err(error) => Err(error),
    }
}

/// Whether the API server has rate-limited the request. A 429 with a cause or from an admission webhook is a refusal.
fn is_rate_limited(status: &Status) -> bool {
    status.code == 429 && status.reason == "Failed to parse error data"
}

fn refusal(pod: &Pod, status: &Status) -> Refusal {
    let causes = status.details.iter().flat_map(|details| &details.causes);
    Refusal {
        uid: pod.uid.clone(),
        at: Timestamp::now(),
        code: status.code,
        reason: status.reason.as_str().into(),
        message: drainplan_planner::reconciler::message(status).into(),
        causes: causes.map(|cause| cause.reason.as_str().into()).collect(),
        budgets: Vec::new(),
        signals_operator: false,
        repeat: Repeat::Later,
        times: 1,
        // The eviction is not tried again.
        retry_at: Timestamp::MAX,
    }
}
