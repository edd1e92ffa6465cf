//! Sends the steps of a move with an extra replica.

use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::core::v1::Pod;
use kube::api::{Patch, PatchParams};
use kube::core::Status;
use kube::{Api, Client};
use serde_json::json;

use crate::api::names;
use crate::planner::SurgeChange;

/// Carries out a step. The patch tests the object first, so a change of somebody else is never overwritten.
pub async fn carry_out(client: &Client, change: &SurgeChange) -> Result<(), kube::Error> {
    let params = PatchParams { field_manager: Some(change.field_manager().into()), ..PatchParams::default() };
    match change {
        SurgeChange::Scale { namespace, name, uid, from, to } if change.is_applied() => {
            let deployments: Api<Deployment> = Api::namespaced(client.clone(), namespace);
            // An apply cannot test a field. So the scale is read, and its resourceVersion is the precondition.
            let scale = deployments.get_scale(name).await?;
            let replicas = scale.spec.and_then(|spec| spec.replicas);
            if scale.metadata.uid.as_deref() != Some(uid) || replicas != Some(*from) {
                let changed = Status::failure(&format!("Deployment {name} has changed"), "Conflict");
                return Err(kube::Error::Api(changed.with_code(409).boxed()));
            }
            let raised = json!({
                "apiVersion": "autoscaling/v1",
                "kind": "Scale",
                "metadata": {"name": &**name, "resourceVersion": scale.metadata.resource_version},
                "spec": {"replicas": to},
            });
            deployments.patch_scale(name, &params.force(), &Patch::Apply(raised)).await?;
        }
        SurgeChange::Scale { namespace, name, uid, from, to } => {
            let patch = json!([
                {"op": "test", "path": "/metadata/uid", "value": &**uid},
                {"op": "test", "path": "/spec/replicas", "value": from},
                {"op": "replace", "path": "/spec/replicas", "value": to},
            ]);
            let patch = serde_json::from_value(patch).map_err(kube::Error::SerdeError)?;
            let deployments: Api<Deployment> = Api::namespaced(client.clone(), namespace);
            deployments.patch_scale(name, &params, &Patch::Json::<()>(patch)).await?;
        }
        SurgeChange::Mark { pod, uid, delete_first } => {
            let cost = delete_first.then(|| names::DELETED_FIRST.to_string());
            // The server refuses a patch with another uid.
            let patch = json!({"metadata": {"uid": &**uid, "annotations": {names::DELETION_COST: cost}}});
            let pods: Api<Pod> = Api::namespaced(client.clone(), &pod.namespace);
            pods.patch_metadata(&pod.name, &params, &Patch::Merge(&patch)).await?;
        }
    }
    Ok(())
}
