//! Sends the requests by which pods move.

use k8s_openapi::api::core::v1::Pod;
use kube::api::{Patch, PatchParams};
use kube::core::Status;
use kube::{Api, Client};

use crate::planner::PodPatch;

/// Patches a pod as it is now, unless it has changed since the decision.
pub async fn patch_pod(client: &Client, patch: &PodPatch, manager: &str) -> Result<(), kube::Error> {
    let pods: Api<Pod> = Api::namespaced(client.clone(), &patch.pod.namespace);
    let present = pods.get_metadata(&patch.pod.name).await?;
    let Some(change) = patch.merge_patch(&present.metadata) else {
        let changed = Status::failure(&format!("pod {} has changed", patch.pod.name), "Conflict");
        return Err(kube::Error::Api(changed.with_code(409).boxed()));
    };
    let params = PatchParams { field_manager: Some(manager.to_owned()), ..PatchParams::default() };
    pods.patch_metadata(&patch.pod.name, &params, &Patch::Merge(change)).await.map(drop)
}
